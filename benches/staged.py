#!/usr/bin/env python3
"""Compares the time of the hook under --staged and --tracked, and fails if --staged costs over a tenth more.

    benches/staged.py BINARY
"""

import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

LIMIT = 1.1
ROUNDS = 31
SETTINGS = "bootstrap.servers=kafka:9092\nacks=all\n"


def git(directory: Path, *arguments: str) -> None:
    identity = ["-c", "user.name=t", "-c", "user.email=t@example.invalid"]
    subprocess.run(["git", *identity, *arguments], cwd=directory, check=True)


def create_repository(directory: Path, services: int) -> None:
    """Gives each service a producer and nine other files. One change is staged, and one is not."""
    (directory / "ackward.toml").write_text('client = "3.9.1"\n')
    for number in range(services):
        service = directory / f"service-{number}"
        service.mkdir()
        (service / "producer.properties").write_text(SETTINGS)
        for page in range(9):
            (service / f"page-{page}.md").write_text("text\n")

    git(directory, "init", "-q")
    git(directory, "add", ".")
    git(directory, "commit", "-qm", "first")

    (directory / "service-0/producer.properties").write_text(SETTINGS + "linger.ms=5\n")
    git(directory, "add", ".")
    (directory / "service-1/producer.properties").write_text(SETTINGS + "linger.ms=9\n")


def seconds(binary: Path, directory: Path, flag: str) -> float:
    start = time.perf_counter()
    subprocess.run([binary, "check", flag, "--diff-base", "HEAD", "--quiet"], cwd=directory, check=True)
    return time.perf_counter() - start


def main() -> int:
    binary = Path(sys.argv[1]).resolve()

    worst = 0.0
    for services in (2, 50, 1000):
        with tempfile.TemporaryDirectory() as scratch:
            directory = Path(scratch)
            create_repository(directory, services)
            ratios = [seconds(binary, directory, "--staged") / seconds(binary, directory, "--tracked") for _ in range(ROUNDS)]

        ratio = statistics.median(ratios)
        print(f"{services} services: {ratio:.2f}")
        worst = max(worst, ratio)
    return 0 if worst <= LIMIT else 1


if __name__ == "__main__":
    sys.exit(main())
