"""Observes the real librdkafka, kafka-python and aiokafka, installed from their PyPI wheels."""

import argparse
import itertools
import json
import os
import subprocess
import sys
import traceback
from collections.abc import Callable
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

import generate
from driver import Driver, Row
from librdkafka import Librdkafka
from python_clients import PythonClient

ROOT = Path(__file__).resolve().parents[3]
TABLES = ROOT / "src/kafka/family"
WHEELS = Path(os.environ.get("ACKWARD_WHEELS", ROOT / "target/wheels-of-clients"))
# Clients are never closed, which is slow. Their process exits after this many.
BATCH = 100


def family_of(release: str) -> str:
    return release.rpartition("-")[0]


def load(release: str) -> Driver:
    family, _, number = release.rpartition("-")
    directory = WHEELS / release
    if not directory.exists():
        arguments = [f"{family}=={number}"]
        if family == "librdkafka":
            # Only the C library is used, so the wheel may be for another Python.
            python = "3.6" if number.startswith(("0.", "1.")) else "3.11"
            arguments = [f"confluent-kafka=={number}", "--no-deps", "--python-version", python]
        pip = [sys.executable, "-m", "pip", "install", "--quiet", "--no-compile", "--only-binary", ":all:"]
        subprocess.run([*pip, "--target", str(directory), *arguments], check=True, stdout=sys.stderr)
    return Librdkafka(directory) if family == "librdkafka" else PythonClient(family, directory)


def in_child(function: Callable[[], Any]) -> Any:
    """Run a function in a forked process, so that releases and their threads never mix."""
    reader, writer = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            with os.fdopen(writer, "w") as pipe:
                pipe.write(json.dumps(function()))
        except BaseException:  # noqa: BLE001 (any failure is reported)
            traceback.print_exc()
            os._exit(1)
        os._exit(0)
    os.close(writer)
    with os.fdopen(reader) as pipe:
        result = pipe.read()
    if status := os.waitpid(child, 0)[1]:
        raise ChildProcessError(f"wait status {status}")
    return json.loads(result)


def describe(release: str) -> list[Row]:
    return load(release).rows()


def write_table(family: str, releases: list[str]) -> None:
    """Write one line for each run of releases in which a setting does not change."""
    described = [{Row(*row) for row in in_child(partial(describe, release))} for release in releases]
    numbers = [release.rpartition("-")[2] for release in releases]
    runs = []
    for row in set().union(*described):
        for is_present, run in itertools.groupby(enumerate(row in rows for rows in described), lambda one: one[1]):
            places = [place for place, _ in run]
            if is_present:
                runs.append((row.name, places[0], row, places[-1]))
    lines = [[*Row._fields, "from", "to"]]
    for _, first, row, last in sorted(runs):
        lines.append([*row, numbers[first], "newest" if last == len(numbers) - 1 else numbers[last]])
    (TABLES / f"{family}.tsv").write_text("".join("\t".join(line) + "\n" for line in lines))


def observe(release: str, count: int, seed: int) -> None:
    driver, family = load(release), family_of(release)
    rows = [Row(*row) for row in in_child(driver.rows)]

    def line(number: int) -> str:
        random = Random(f"{seed} {release} {number}")
        role = random.choice(["producer", "consumer"])
        if family == "librdkafka":
            settings = generate.for_librdkafka(random, role, rows)
        else:
            settings = generate.for_python(random, family, role, rows)
        case = {"release": release, "role": role, "settings": settings}
        return json.dumps(case | driver.observe(role, settings), separators=(",", ":"))

    def batch(first: int) -> str:
        return "\n".join(map(line, range(first, min(first + BATCH, count))))

    for first in range(0, count, BATCH):
        print(in_child(partial(batch, first)), flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("tables", help="regenerate the key tables")
    observer = commands.add_parser("observe", help="print what clients do with random configurations")
    observer.add_argument("releases", nargs="*", help="releases or families (default: all)")
    observer.add_argument("--count", type=int, default=100, help="configurations per release")
    observer.add_argument("--seed", type=int, default=0)
    arguments = parser.parse_args()
    releases = (TABLES / "releases.txt").read_text().split()
    if arguments.command == "tables":
        for family, members in itertools.groupby(releases, family_of):
            write_table(family, list(members))
        return
    if unknown := set(arguments.releases) - {*releases, *map(family_of, releases)}:
        parser.error(f"unknown releases: {', '.join(sorted(unknown))}")
    for release in releases:
        if not arguments.releases or {release, family_of(release)} & set(arguments.releases):
            in_child(partial(observe, release, arguments.count, arguments.seed))


if __name__ == "__main__":
    main()
