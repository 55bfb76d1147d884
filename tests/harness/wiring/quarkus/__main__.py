"""Runs the Quarkus applications, and records or checks their clients.

    python3 -m quarkus record|check
"""

import json
import os
import re
import shutil
import subprocess
import sys
import time

from clients import KEYS, Client, guarantees
from jvm import FLAGS, HERE, TARGET, broker, classpath

from .builds import BUILDS, INCOMING, PROPERTIES, VERSION
from .configurations import Configuration

FIXTURE = HERE.parents[2] / "fixtures" / "wiring" / f"quarkus-{VERSION}.jsonl"
WORK = TARGET / "quarkus"
CONFIGURATIONS = 5
PRODUCER = "org.apache.kafka.clients.producer"
LOG_LEVELS = {f"{PRODUCER}.KafkaProducer": "TRACE", "org.apache.kafka.clients": "INFO"}


def build_all() -> None:
    """Builds all variants in one run of Maven, unless they are up to date."""
    modules = "".join(f"<module>{build.name}</module>" for build in BUILDS)
    coordinates = "<groupId>shop</groupId><artifactId>all</artifactId><version>1</version><packaging>pom</packaging>"
    files = {f"{build.name}/{path}": text for build in BUILDS for path, text in build.files().items()}
    files["pom.xml"] = f"<project><modelVersion>4.0.0</modelVersion>{coordinates}<modules>{modules}</modules></project>"
    built = WORK / "built.json"
    if built.exists() and json.loads(built.read_text()) == files:
        return
    shutil.rmtree(WORK, ignore_errors=True)
    for path, text in files.items():
        (WORK / path).parent.mkdir(parents=True, exist_ok=True)
        (WORK / path).write_text(text)
    options = ["-Dquarkus.analytics.disabled=true", "-Dquarkus.devservices.enabled=false", "-Dquarkus.log.min-level=TRACE"]
    subprocess.run(["mvn", "-q", "-B", *options, "process-classes"], cwd=WORK, env=os.environ | {"MAVEN_OPTS": " ".join(FLAGS)}, check=True)
    built.write_text(json.dumps(files))


def channel_of(client_id: str) -> str:
    return "dead letters" if "dead-letter" in client_id else re.sub(r"^kafka-(producer|consumer)-", "", client_id)


def active_channels(log: str) -> set[str]:
    """Returns the channels whose producer has sent a record, or whose consumer has joined its group."""
    return set(map(channel_of, re.findall(r"clientId=([\w-]+).*(?:Attempting to append record|Successfully joined group)", log)))


def is_finished(application: Configuration, log: str) -> bool:
    has_received = all(f"received {channel}" in log for channel in application.awaited.intersection(INCOMING))
    return has_received and " started in " in log and application.awaited <= active_channels(log)


def start(application: Configuration, address: str) -> str:
    """Runs an application until it has used its channels, and returns its log."""
    directory = WORK / application.name
    (directory / "config").mkdir(parents=True, exist_ok=True)
    (directory / "config" / "application.properties").write_text(application.files()[PROPERTIES])
    levels = [f'-Dquarkus.log.category."{name}".level={level}' for name, level in LOG_LEVELS.items()]
    java = ["java", *FLAGS, *levels, "-jar", str(WORK / application.build.name / "target/quarkus-app/quarkus-run.jar")]
    environment = {"PATH": os.environ["PATH"], "BROKERS": address, "QUARKUS_PROFILE": application.profile} | application.variables
    log, deadline = directory / "log", time.monotonic() + 60
    with log.open("w") as output, subprocess.Popen(java, cwd=directory, env=environment, stdout=output, stderr=output) as process:
        try:
            while not is_finished(application, log.read_text()):
                if process.poll() is not None or time.monotonic() > deadline:
                    sys.exit(f"{application.name} fails: see {log}")
                time.sleep(0.2)
        finally:
            process.kill()
    return log.read_text()


def read_clients(log: str) -> list[Client]:
    found = []
    for kind, values in re.findall(r"(Producer|Consumer)Config values: *\n((?:\t.*\n)+)", log):
        role, logged = kind.lower(), dict(re.findall(r"\t(\S+) = (.*)", values))
        settings = {key: logged[key] for key in KEYS[role] if logged[key] != "null"}
        channel = channel_of(logged["client.id"])
        is_idle = channel not in active_channels(log)
        found.append(Client(role=role, source=channel, internal=is_idle, settings=settings, guarantees=guarantees(role, settings)))
    return sorted(found, key=json.dumps)


def recording(application: Configuration, log: str) -> str:
    inputs = {"name": application.name, "files": application.files(), "profile": application.profile, "variables": application.variables}
    return json.dumps({**inputs, "clients": read_clients(log)}, separators=(",", ":"))


def main(mode: str) -> None:
    build_all()
    applications = [Configuration(build, index) for index in range(CONFIGURATIONS) for build in BUILDS]
    with broker() as address:
        subprocess.run(["java", *FLAGS, "-cp", classpath("broker", "broker.xml"), str(HERE / "quarkus/Seed.java"), address, *INCOMING], check=True)
        lines = [recording(application, start(application, address)) for application in applications]
    if mode == "record":
        FIXTURE.write_text("\n".join(lines) + "\n")
    elif changed := set(lines) - set(FIXTURE.read_text().splitlines()):
        sys.exit("\n".join([f"these runs differ from {FIXTURE}:", *sorted(changed)]))
    print(f"Quarkus {VERSION}: {mode}ed {len(lines)} applications")


if __name__ == "__main__":
    if sys.argv[1:] not in [["record"], ["check"]]:
        sys.exit(__doc__)
    main(sys.argv[1])
