"""Runs frameworks that keep less than their client's settings promise, and records or checks the outcomes.

    python3 -m caveats record|check
"""

import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from jvm import FLAGS, HERE, broker, classpath

RECORDING = HERE.parents[2] / "fixtures" / "wiring" / "caveats.tsv"
SMALLRYE = "io.smallrye.reactive:smallrye-reactive-messaging-kafka:4.28.0"
SPRING = "org.springframework.kafka:spring-kafka:"
IDEMPOTENT = "acks=all enable.idempotence=true"
# A program, its library and its arguments.
SCENARIOS = [
    ("Resend", SMALLRYE, IDEMPOTENT),
    ("Resend", SMALLRYE, f"{IDEMPOTENT} max.in.flight.requests.per.connection=1"),
    ("Resend", SMALLRYE, f"{IDEMPOTENT} max-inflight-messages=1"),
    ("Resend", SMALLRYE, f"{IDEMPOTENT} max-inflight-messages=1 waitForWriteCompletion=false"),
    ("Resend", SMALLRYE, "acks=all retries=0"),
    ("AutoCommit", f"{SPRING}2.2.15.RELEASE", ""),
    ("AutoCommit", f"{SPRING}2.3.14.RELEASE", ""),
    *(("Unfinished", f"{SPRING}3.3.10", kind) for kind in ("plain", "async", "stage")),
]


def run(program: str, library: str, arguments: str, address: str) -> str:
    """Compiles and runs a program, and returns the last line that it prints."""
    parts = dict(zip(("group", "name", "version"), library.split(":"), strict=True))
    options = [f"-Dlibrary.{part}={value}" for part, value in parts.items()]
    jars = classpath(f"caveats-{parts['name']}-{parts['version']}", "caveats/pom.xml", *options)
    with TemporaryDirectory() as classes:
        source = Path(__file__).with_name(f"{program}.java")
        subprocess.run(["javac", "-nowarn", "-proc:none", "-cp", jars, "-d", classes, source], check=True)
        command = ["java", *FLAGS, "-cp", f"{classes}:{jars}", program, address, *arguments.split()]
        result = subprocess.run(command, capture_output=True, text=True, timeout=180, check=False)
    if result.returncode != 0:
        sys.exit(result.stderr)
    return result.stdout.splitlines()[-1]


def main(mode: str) -> None:
    with broker() as address:
        text = "".join("\t".join([*scenario, run(*scenario, address)]) + "\n" for scenario in SCENARIOS)
    if mode == "record":
        RECORDING.write_text(text)
    elif text != RECORDING.read_text():
        sys.exit(f"the outcomes differ from {RECORDING.name}:\n{text}")


main(sys.argv[1])
