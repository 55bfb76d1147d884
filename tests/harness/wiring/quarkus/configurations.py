"""Generates the properties, profile and variables with which a build is started."""

import re
from random import Random

from .builds import INCOMING, MEMBERS, PROPERTIES, Build, prefix

CONNECTOR = "mp.messaging.connector.smallrye-kafka"
PRODUCER = {"acks": ["all", "all", "1", "0"], "enable.idempotence": ["false"], "retries": ["0", "5"], "max.in.flight.requests.per.connection": ["1", "5"]}
CONSUMER = {"isolation.level": ["read_committed", "read_committed", "read_uncommitted"], "enable.auto.commit": ["true", "false"]}


class Configuration:
    def __init__(self, build: Build, index: int) -> None:
        self.build, self.name = build, f"{build.name}{index}"
        self.random = Random(self.name)
        self.profile = self.random.choice(["prod", "prod", "staging"])
        self.has_variables = index % 5 == 4
        self.variables: dict[str, str] = {}
        # The channels that must send or receive a record before the application is stopped.
        self.awaited = {channel for channel in build.channels() if channel in MEMBERS}
        common = ["bootstrap.servers=${BROKERS}", f"group.id={self.name}", "auto.offset.reset=earliest", "heartbeat.interval.ms=200"]
        self.lines = [f"{CONNECTOR}.{line}" for line in common]
        for level in ["kafka", CONNECTOR]:
            # A transactional producer does not start without retries.
            self.add_some(level, PRODUCER | CONSUMER | {"retries": ["5"]}, 0.2)
        for channel in build.channels():
            self.add_channel(channel)

    def add_channel(self, channel: str) -> None:
        if channel == "payments":
            self.add_some(prefix(channel), {"transactional.id": [self.name], "retries": ["9"]}, 0.4)
        elif channel in self.build.configured or self.random.random() < 0.5:
            self.add_some(prefix(channel), CONSUMER if channel in INCOMING else PRODUCER, 0.25)
        if channel not in MEMBERS:
            kind = "Deserializer" if channel in INCOMING else "Serializer"
            self.lines.append(f"{prefix(channel)}.value.{kind.lower()}=org.apache.kafka.common.serialization.String{kind}")
        if channel == "refunds":
            self.lines.append(f"{prefix(channel)}.failure-strategy=dead-letter-queue")
            self.add_some(prefix(channel), {"acks": ["all", "0"]}, 0.15)
            self.add_some(f"{prefix(channel)}.dead-letter-queue", PRODUCER, 0.15)
            self.awaited.add("dead letters")
        if channel in ["ticks", "orders"] and channel in self.build.configured and self.random.random() < 0.3:
            profile = self.random.choice(["", "%prod.", "%staging."])
            self.lines.append(f"{profile}{prefix(channel)}.enabled=false")
            if profile in ["", f"%{self.profile}."]:
                self.awaited.remove(channel)

    def add_some(self, level: str, choices: dict[str, list[str]], probability: float) -> None:
        for key, values in choices.items():
            if self.random.random() < probability * (2.5 if key == "acks" else 1):
                self.add(f"{level}.{key}", values)

    def add(self, name: str, values: list[str]) -> None:
        value, other = self.random.choices(values, k=2)
        match self.random.choice(["plain", "plain", "profile", "placeholder", *["variable", "override"] * self.has_variables]):
            case "profile":
                self.lines.append(f"%{self.random.choice(['prod', 'staging'])}.{name}={other}")
            case "placeholder":
                variable = f"SHOP_SETTING_{len(self.lines)}"
                value = f"${{{variable}:{value}}}"
                if self.has_variables:
                    self.variables[variable] = other
            case "variable" | "override" as form:
                self.variables[re.sub(r"\W", "_", name).upper()] = other
                # Only a file can show that a name has hyphens.
                if form == "variable" and "-" not in name:
                    return
        self.lines.append(f"{name}={value}")

    def files(self) -> dict[str, str]:
        files = self.build.files()
        return files | {PROPERTIES: files[PROPERTIES] + "\n".join(self.lines) + "\n"}
