"""compare.py LINUX WINDOWS.exe: compares the JSON of two builds on a copy of the fixtures, in several spellings."""

import difflib
import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

FIXTURES = ["inputs", "manual", "platform", "secrets", "shop"]


def answer(command: list[str], directory: Path) -> list[str]:
    done = subprocess.run(
        [*command, "--format", "json"], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True, check=False
    )
    if done.returncode not in (0, 1):
        sys.exit(f"{command} exits with {done.returncode}: {done.stderr.decode()}")
    return [f"exit {done.returncode}", *json.dumps(json.loads(done.stdout), indent=1).splitlines()]


def spellings(path: Path) -> list[str]:
    backslashes = str(path).replace("/", "\\")
    return [path.name, f".\\{path.name.upper()}\\", f"z:{backslashes}", f"Z:{path}", f"\\\\?\\Z:{backslashes}"]


def main() -> int:
    linux, windows = sys.argv[1:]
    passed = failed = 0
    for name in FIXTURES:
        # The copy is outside git, whose list of tracked files can hide a fault in the directory search.
        with tempfile.TemporaryDirectory() as scratch:
            path = Path(scratch, name).resolve()
            shutil.copytree(Path("fixtures", name), path)
            for command in ("check", "guarantees"):
                expected = answer([linux, command, name], path.parent)
                for spelling in spellings(path):
                    found = answer(["wine", windows, command, spelling], path.parent)
                    for line in difflib.unified_diff(expected, found, "Linux", f"{command} {spelling}", lineterm=""):
                        print(line)
                    passed += found == expected
                    failed += found != expected
    print(f"{passed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
