"""Records how long Streams processes nothing after a clean restart."""

import json
import subprocess
from pathlib import Path

from variants import ROOT, Variant, write_files

FIXTURE = ROOT / "fixtures/window/restarts.jsonl"


def record(variants: list[Variant], java: list[str], scratch: Path) -> None:
    cases = {
        one.variant: one.applied_files for one in variants if one.application == "streams" and one.variant in ("unchanged", "advised")
    }
    cases["advised-static"] = {name: text + "group.instance.id=orders-0\n" for name, text in cases["advised"].items()}
    for name, files in cases.items():
        write_files(scratch / name, files)
    output = subprocess.check_output([*java, "RestartedStreams", *cases], cwd=scratch)
    with FIXTURE.open("w") as fixture:
        for (name, files), wait_ms in zip(cases.items(), json.loads(output), strict=True):
            print(json.dumps({"variant": name, "applied_files": files, "wait_ms": wait_ms}), file=fixture)
            print("restart", name, f"{wait_ms} ms", sep="\t")
