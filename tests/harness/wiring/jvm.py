"""Resolves class paths and runs the broker."""

import os
import socket
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory

HERE = Path(__file__).resolve().parent
TARGET = HERE.parent / "target" / "wiring"
FLAGS = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.net.preferIPv4Stack=true"]
HOST = "127.0.0.1"


def classpath(name: str, pom: str, *options: str) -> str:
    """Returns the jars of a POM, which are cached under `name`."""
    file = TARGET / name / "classpath"
    if not file.exists() or file.stat().st_mtime < (HERE / pom).stat().st_mtime:
        goal = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath"
        maven = ["bash", "-o", "pipefail", "-c", '. ../maven.sh && maven "$@"', "maven"]
        environment = os.environ | {"MAVEN_OPTS": " ".join(FLAGS)}
        subprocess.run([*maven, "-f", pom, *options, f"-Dmdep.outputFile={file}", goal], cwd=HERE, env=environment, check=True)
        file.touch()
    return file.read_text()


def generated_classpath(pom: str) -> str:
    """Returns the jars of a POM that is given as text."""
    name = "generated-" + sha256(pom.encode()).hexdigest()[:12]
    file = TARGET / name / "pom.xml"
    if not file.exists():
        file.parent.mkdir(parents=True)
        file.write_text(pom)
    return classpath(name, str(file))


def is_listening(port: int) -> bool:
    with socket.socket() as connection:
        return connection.connect_ex((HOST, port)) == 0


@contextmanager
def broker(proxies: Sequence[tuple[int, int]] = ()) -> Iterator[str]:
    """Runs an empty broker on loopback and yields its address.

    Each of `proxies` adds a listener: the port that it advertises, then the one that it listens on.
    """
    java = ["java", *FLAGS, "-Xmx512m", "-cp", classpath("broker", "broker.xml")]
    with socket.create_server((HOST, 0)) as first, socket.create_server((HOST, 0)) as second:
        port, controller = first.getsockname()[1], second.getsockname()[1]
    ports = {"PLAINTEXT": (port, port), "CONTROLLER": (controller, controller)}
    ports |= {f"PROXIED{number}": pair for number, pair in enumerate(proxies)}
    advertised = ",".join(f"{name}://{HOST}:{outer}" for name, (outer, _) in ports.items())
    listeners = ",".join(f"{name}://{HOST}:{inner}" for name, (_, inner) in ports.items())
    protocols = ",".join(f"{name}:PLAINTEXT" for name in ports)
    with TemporaryDirectory(dir=TARGET) as directory, (TARGET / "broker" / "log").open("w") as log:
        settings = Path(directory, "server.properties")
        settings.write_text(f"""process.roles=broker,controller
node.id=1
listeners={listeners}
advertised.listeners={advertised}
listener.security.protocol.map={protocols}
controller.listener.names=CONTROLLER
controller.quorum.voters=1@{HOST}:{controller}
log.dirs={directory}/data
group.initial.rebalance.delay.ms=0
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
""")
        storage = ["kafka.tools.StorageTool", "format", "-t", "YWNrd2FyZC13aXJpbmctMQ", "-c", str(settings)]
        subprocess.run([*java, *storage], stdout=log, stderr=log, check=True)
        with subprocess.Popen([*java, "kafka.Kafka", str(settings)], stdout=log, stderr=log) as process:
            try:
                deadline = time.monotonic() + 180
                while not is_listening(port):
                    if process.poll() is not None or time.monotonic() > deadline:
                        sys.exit(f"the broker did not start: see {log.name}")
                    time.sleep(0.2)
                yield f"{HOST}:{port}"
            finally:
                process.kill()
