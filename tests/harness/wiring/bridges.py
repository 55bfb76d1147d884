"""Runs applications that send to a dynamic destination, and records or checks the acks of their producers.

    bridges.py record|check [VERSION]...
"""

import json
import re
import sys

from application import BINDERS, Application
from jvm import broker
from mistakes import STREAM, application
from record import FIXTURES, run_all

# The property, below spring.cloud.stream.kafka, that each application sets to "all".
PROPERTIES = {
    "unset": None,
    "class_name": "bindings.StreamBridge.producer.configuration.acks",
    "binder": "binder.producer-properties.acks",
    "defaults": "default.producer.configuration.acks",
}


def sender(name: str, version: str, key: str | None) -> Application:
    app = application(name, version, "kafka", {f"{STREAM}kafka.{key}": "all"} if key else {})
    send = 'return args -> bridge.send("notices-" + args.getSourceArgs().length, "started");'
    app.method("Application", "@Bean ApplicationRunner notices(StreamBridge bridge)", send)
    return app


def recording(app: Application, line: str) -> str:
    answer = json.loads(line)
    if "fails" in answer:
        sys.exit(f"{app.name} fails: {answer['fails']}")

    logs = "".join(construction["log"] for construction in answer["constructions"])
    [acks] = set(re.findall(r"\backs = (\S+)", logs))
    files = {"pom.xml": app.pom()} | app.resources() | app.sources()
    return json.dumps({"name": app.name, "acks": acks, "files": files}, separators=(",", ":")) + "\n"


def main(mode: str, *versions: str) -> None:
    with broker() as address:
        for version in versions or BINDERS:
            applications = [sender(name, version, key) for name, key in PROPERTIES.items()]
            answers = run_all(applications, version, address)
            text = "".join(recording(app, answers[app.name]) for app in applications)

            fixture = FIXTURES / "bridges" / f"spring-{version}.jsonl"
            if mode == "record":
                fixture.write_text(text)
            elif text != fixture.read_text():
                sys.exit(f"these runs differ from {fixture}:\n{text}")
            print(f"Spring Boot {version}: {mode}ed {len(applications)} applications", flush=True)


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1] not in ["record", "check"]:
        sys.exit(__doc__)
    main(*sys.argv[1:])
