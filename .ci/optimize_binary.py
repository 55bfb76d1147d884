#!/usr/bin/env python3
"""Builds the Linux binary of a release, optimised with a profile of its own runs.

The profile is recorded anew for each build, from the examples in this repository. Needs Python 3.11 and rustup.
"""

import argparse
import json
import os
import subprocess
import tempfile
import tomllib
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
ROLES = ("admin", "broker", "connect-worker", "connector", "consumer", "mirror-maker", "producer", "shared", "streams")

CHECK_ONE_FILE = ["check", f"{ROOT}/fixtures/shop/producer.properties", "--client", "3.9.1"]
# Commands that never run here are optimised for size.
WORKLOAD = (
    *[["check", "examples", "--format", "json"]] * 8,
    ["check", "examples", "--client", "3.9.1"],
    ["check", "programs", "--format", "json"],
    ["check", f"{ROOT}/fixtures", f"{ROOT}/tests/harness", f"{ROOT}/docs"],
    CHECK_ONE_FILE,
    ["guarantees", f"{ROOT}/fixtures"],
    ["effective", f"{ROOT}/fixtures/shop"],
    ["upgrade", f"{ROOT}/fixtures/shop", "--from", "2.8.2", "--to", "3.9.1"],
)


def write_files(directory: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")


def run_binary(binary: Path, arguments: list[str], directory: Path, profile: str) -> None:
    # The counters of a profile are not atomic, so it uses one thread.
    environment = os.environ | {"RAYON_NUM_THREADS": "1", "LLVM_PROFILE_FILE": profile}
    run = subprocess.run([binary, *arguments], cwd=directory, env=environment, capture_output=True, check=False)
    if run.returncode not in (0, 1):
        raise SystemExit(f"ackward {' '.join(arguments)}: exit {run.returncode}\n{run.stderr.decode()}")


def run_workload(binary: Path, work: Path) -> None:
    """Runs the binary on the examples of all rules, on the recorded programs and on the fixtures."""
    for path in ROOT.glob("rules/*/*.toml"):
        rule = tomllib.loads(path.read_text(encoding="utf-8"))
        for index, example in enumerate(rule.get("bad", []) + rule.get("good", [])):
            clients = {f"{role}.properties": example[role] for role in ROLES if role in example}
            write_files(work / "examples" / f"{path.stem}-{index}", example.get("files", clients))
    for path in ROOT.glob("fixtures/source-programs/*.jsonl"):
        for program in map(json.loads, path.read_text(encoding="utf-8").splitlines()):
            write_files(work / "programs" / f"{path.stem}-{program['name']}", program["files"])
    for arguments in WORKLOAD:
        run_binary(binary, arguments, work, "runs/%m.profraw")


def run_build(command: list[str], flags: list[str]) -> None:
    variables = {"CARGO_ENCODED_RUSTFLAGS": "\x1f".join(flags), "MIMALLOC_DEFINES": "MI_SKIP_COLLECT_ON_EXIT=1"}
    subprocess.run(command, cwd=ROOT, env=os.environ | variables, check=True)


def build(command: list[str], work: Path) -> None:
    subprocess.run(["rustup", "component", "add", "llvm-tools"], cwd=ROOT, check=True)
    libraries = subprocess.check_output(["rustc", "--print", "target-libdir"], cwd=ROOT, text=True)
    host = Path(libraries.strip()).parent
    binary, profdata = work / "target" / host.name / "dist/ackward", host / "bin/llvm-profdata"
    cargo = ["cargo", "build", "--locked", "--profile", "dist", "--target", host.name]

    run_build([*cargo, "--target-dir", f"{work}/target"], ["-Cprofile-generate"])
    run_workload(binary, work)
    subprocess.run([profdata, "merge", "--output", "workload.profdata", "runs"], cwd=work, check=True)
    run_build(command or cargo, [f"-Cprofile-use={work}/workload.profdata"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", type=Path, metavar="BINARY", help="only check that this binary runs the workload")
    parser.add_argument(
        "command",
        nargs=argparse.REMAINDER,
        help="the final build, with the dist profile and an explicit --target (default: cargo build)",
    )
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        if arguments.check:
            run_workload(arguments.check.resolve(), Path(work))
        else:
            build(arguments.command, Path(work))


if __name__ == "__main__":
    main()
