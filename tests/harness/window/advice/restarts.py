"""Measures how long Streams processes nothing after a clean restart."""

import json
import subprocess
from pathlib import Path

from variants import Variant, write_files

# The files of each case, by its name.
Cases = dict[str, dict[str, str]]

# A static member takes its own place at once. Any other waits for the old member's session to end.
STATIC = "advised-static"
LONGEST_PROMPT_WAIT_MS = 5000


def cases_of(variants: list[Variant]) -> Cases:
    cases = {
        one.variant: one.applied_files for one in variants if one.application == "streams" and one.variant in ("unchanged", "advised")
    }
    if cases:
        cases[STATIC] = {name: text + "group.instance.id=orders-0\n" for name, text in cases["advised"].items()}
    return cases


def measure(cases: Cases, java: list[str], scratch: Path) -> dict[str, int]:
    for name, files in cases.items():
        write_files(scratch / name, files)
    output = subprocess.check_output([*java, "RestartedStreams", *cases], cwd=scratch)
    waits = dict(zip(cases, json.loads(output), strict=True))
    for name, wait_ms in waits.items():
        print("restart", name, f"{wait_ms} ms", sep="\t")
    return waits


def wrong_waits(waits: dict[str, int]) -> list[str]:
    return [f"restart {name}: {wait_ms} ms" for name, wait_ms in waits.items() if (wait_ms <= LONGEST_PROMPT_WAIT_MS) != (name == STATIC)]


def write_fixture(fixture: Path, cases: Cases, waits: dict[str, int]) -> None:
    rows = [{"variant": name, "applied_files": files, "wait_ms": waits[name]} for name, files in cases.items()]
    fixture.write_text("".join(json.dumps(row) + "\n" for row in rows))
