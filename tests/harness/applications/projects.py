"""Seeded random multi-file projects for each application framework."""

import json
import re
from collections.abc import Callable
from random import Random
from typing import Any, NotRequired, TypedDict

Properties = dict[str, str | list[str]]
# A property name, its valid values, and values that are unusual or invalid.
Vocabulary = list[tuple[str, list[str], list[str]]]


class Project(TypedDict):
    files: dict[str, str]
    profiles: list[str]
    variables: NotRequired[dict[str, str]]


RESOURCES = "src/main/resources/"
SERVERS = ["a.test:9092", "b.test:9092,c.test:9092", "d.test:9093"]
NUMBERS = ["1", "2", "3", "5", "20", "100"]
PROTOCOLS = ["SSL", "PLAINTEXT"]
ACKS = ["all", "all", "1", "0", "-1"]
PRODUCER: Vocabulary = [
    ("acks", ACKS, ["2", ""]),
    ("enable.idempotence", ["true", "false"], ["yes", "TRUE"]),
    ("linger.ms", NUMBERS, ["", "5ms"]),
    ("retries", NUMBERS, ["0"]),
    ("compression.type", ["lz4", "gzip"], ["zip"]),
    ("buffer.memory", ["1048576", "2097152"], ["4294967296"]),
]
CONSUMER: Vocabulary = [
    ("auto.offset.reset", ["earliest", "latest", "none"], ["smallest", ""]),
    ("max.poll.records", NUMBERS, ["0"]),
    ("isolation.level", ["read_committed", "read_uncommitted"], ["READ_COMMITTED"]),
    ("enable.auto.commit", ["true", "false"], []),
    ("group.id", ["g1", "g2"], []),
]
COMMON: Vocabulary = [
    ("security.protocol", PROTOCOLS, []),
    ("ssl.enabled.protocols", ["TLSv1.2,TLSv1.3", "TLSv1.3"], []),
    ("ssl.endpoint.identification.algorithm", ["", "https"], []),
]
BOOTSTRAP: Vocabulary = [("bootstrap.servers", SERVERS, [])]


def under(prefix: str, vocabulary: Vocabulary) -> Vocabulary:
    return [(prefix + name, valid, odd) for name, valid, odd in vocabulary]


BOOT = under("spring.kafka.", [
    *[(role + "bootstrap-servers", SERVERS, [""]) for role in ("", "producer.", "consumer.")],
    *[(role + "security.protocol", PROTOCOLS, [""]) for role in ("", "producer.", "consumer.")],
    *[("producer.acks", ACKS, ["", "2"])] * 3,
    ("producer.retries", NUMBERS, ["", "0", "0x10", "1 0", "many"]),
    ("producer.batch-size", ["16KB", "1MB", "512", "64B"], ["32kb", "16 KB", "", "1.5MB", "8KB ", "3GB"]),
    ("producer.buffer-memory", ["32MB", "4GB"], ["32M"]),
    ("producer.compression-type", ["lz4", "gzip", "zstd"], [""]),
    ("producer.transaction-id-prefix", ["tx-"], [""]),
    ("consumer.group-id", ["g3", "g4"], []),
    ("consumer.auto-offset-reset", ["earliest", "latest"], ["", "EARLIEST"]),
    ("consumer.enable-auto-commit", ["true", "false", "off"], ["", "maybe", "true ", "1"]),
    ("consumer.fetch-max-wait", ["500", "2s", "PT1S", "300MS"], ["500 ", "", "1 s", "1.5s", "PT0.25S", "pt2s"]),
    ("consumer.max-poll-interval", ["10m", "1h"], ["soon"]),
    ("consumer.max-poll-records", NUMBERS, ["", "1e3"]),
    ("consumer.isolation-level", ["read_committed", "READ-COMMITTED", "readUncommitted"], ["", "committed"]),
    ("listener.ack-mode", ["record", "COUNT_TIME"], ["immediate", ""]),
    ("listener.concurrency", NUMBERS, ["auto"]),
    ("listener.poll-timeout", ["3s"], ["3 seconds"]),
    *under("properties.", PRODUCER + CONSUMER + COMMON + BOOTSTRAP),
    *under("producer.properties.", PRODUCER + COMMON + BOOTSTRAP + [("transactional.id", ["id-"], [])]),
    *under("consumer.properties.", CONSUMER + COMMON),
])
BINDING: Vocabulary = [
    *under("producer.configuration.", PRODUCER),
    ("producer.buffer-size", ["1024"], ["1KB"]),
    ("producer.batch-timeout", NUMBERS, []),
    ("producer.compression-type", ["snappy", "GZIP"], ["zip"]),
]
INPUT = [*under("consumer.configuration.", CONSUMER), ("consumer.start-offset", ["earliest", "latest"], ["none"])]
BINDER = under("spring.cloud.stream.", [
    *[("bindings.orders-in-0.group", ["g5"], [""]), ("default.group", ["g6"], [])] * 2,
    *under("kafka.binder.", [
        *[("brokers", [*SERVERS, "e.test", "localhost"], []), ("required-acks", ACKS, [])] * 3,
        ("default-broker-port", ["9094"], []),
        *[("transaction.transaction-id-prefix", ["binder-"], [""])] * 2,
        *under("transaction.", BINDING),
        *under("configuration.", PRODUCER + CONSUMER + COMMON + BOOTSTRAP),
        *under("producer-properties.", PRODUCER + BOOTSTRAP),
        *under("consumer-properties.", CONSUMER),
    ]),
    *under("kafka.default.", BINDING + INPUT),
    *under("kafka.bindings.orders-out-0.", BINDING),
    *under("kafka.bindings.orders-in-0.", INPUT),
])
QUARKUS: Vocabulary = [
    *under("kafka.", PRODUCER + CONSUMER + COMMON + BOOTSTRAP),
    *under("mp.messaging.connector.smallrye-kafka.", PRODUCER + CONSUMER + BOOTSTRAP),
    *under("mp.messaging.outgoing.out.", PRODUCER + COMMON + BOOTSTRAP),
    *under("mp.messaging.outgoing.tx.", PRODUCER[:3]),
    *under("mp.messaging.incoming.in.", CONSUMER + COMMON),
    ("mp.messaging.incoming.in.max_poll_records", NUMBERS, []),
    ("mp.messaging.incoming.in.failure-strategy", ["ignore", "fail"], ["dlq"]),
]
MICRONAUT: Vocabulary = [
    *under("kafka.", PRODUCER + CONSUMER + COMMON + BOOTSTRAP),
    *under("kafka.producers.orders.", PRODUCER + COMMON + BOOTSTRAP),
    *under("kafka.consumers.billing.", CONSUMER + COMMON),
]


class Writer:
    """Draws the documents of one project from a few names, so that they override each other often."""

    def __init__(self, random: Random, vocabulary: Vocabulary, size: int, spell: Callable[[str], str]) -> None:
        self.random, self.spell = random, spell
        self.names = random.sample(vocabulary, size)

    def properties(self, most: int = 4) -> Properties:
        found: Properties = {}
        for _ in range(self.random.randint(1, most)):
            index = self.random.randrange(len(self.names))
            name, valid, odd = self.names[index]
            value = self.random.choice(odd if odd and self.random.random() < 0.12 else valid)
            draw = self.random.random()
            if draw < 0.15:
                found[f"app.value-{index}"] = value
            elif draw < 0.3:
                found[self.spell(name)] = f"${{app.value-{index}:{value}}}"
            elif draw < 0.35:
                found[self.spell(name)] = f"${{app.value-{index}}}"
                found[f"app.value-{index}"] = f"${{UNSET:{value}}}"
            else:
                found[self.spell(name)] = value.split(",") if "," in value and draw < 0.7 else value
        return found


def render(path: str, documents: list[Properties], indexed: bool = True) -> str:
    if path.endswith(".properties"):
        return "#---\n".join(as_properties(document, indexed) for document in documents)
    return "---\n".join(as_yaml(nest(document), "") for document in documents)


def as_properties(document: Properties, indexed: bool) -> str:
    lines: list[str] = []
    for name, value in document.items():
        if isinstance(value, str):
            lines.append(f"{name}={value}\n")
        elif indexed:
            lines.extend(f"{name}[{index}]={item}\n" for index, item in enumerate(value))
        else:
            lines.append(f"{name}={','.join(value)}\n")
    return "".join(lines)


def nest(document: Properties) -> dict[str, Any]:
    root: dict[str, Any] = {}
    for name, value in document.items():
        *parents, last = re.findall(r"\[.*?\]|[^.\[]+", name)
        node = root
        for parent in parents:
            node = node.setdefault(parent, {})
        node[last] = value
    return root


def as_yaml(node: dict[str, Any], indent: str) -> str:
    def scalar(text: str | list[str]) -> str:
        return text if isinstance(text, str) and re.fullmatch(r"[\w.-]*", text) else json.dumps(text)

    return "".join(
        f"{indent}{scalar(name)}:" + (f"\n{as_yaml(value, indent + ' ')}" if isinstance(value, dict) else f" {scalar(value)}\n")
        for name, value in node.items()
    )


def some(random: Random, paths: list[str], most: int) -> list[str]:
    return random.sample(paths, random.randint(0, most))


def spring(random: Random) -> Project:
    def spell(name: str) -> str:
        draw = random.random()
        if draw < 0.12:
            return re.sub(r"-(?!out-|in-)([a-z])", lambda match: match[1].upper(), name)
        if draw < 0.17:
            return re.sub(r"-(?!out-|in-|0)", "_", name)
        return re.sub(r"(properties|configuration)\.(.*)", r"\1[\2]", name) if draw < 0.27 else name

    uses_binder = random.random() < 0.35
    writer = Writer(random, BOOT + BINDER * 2 if uses_binder else BOOT, random.randint(3, 12), spell)
    extensions = [".properties", ".properties", ".yml", ".yml", ".yaml"]
    directories = [RESOURCES] * 5 + [RESOURCES + "config/", "config/", ""]
    main = RESOURCES + "application" + random.choice(extensions)
    paths = [main] + [
        f"{random.choice(directories)}application{suffix}{random.choice(extensions)}"
        for suffix in some(random, ["", "", "-prod", "-prod", "-dev", "-eu", "-default"], 4)
    ]
    imports = some(random, ["kafka.properties", "more/shared.yml"], 2) if random.random() < 0.5 else []
    paths += [RESOURCES + name for name in imports + some(random, ["kafka-prod.properties"], min(1, len(imports)))]
    files = {path: [writer.properties() for _ in range(random.choice([1, 1, 2, 3]))] for path in paths}
    for path, documents in files.items():
        for index, document in enumerate(documents):
            add_spring_profiles(random, document, is_first=index == 0, is_specific="-" in path)
    for name in imports * random.randint(1, 2):
        path = random.choice([main, *paths])
        is_sibling = path.rpartition("/")[0] + "/" == RESOURCES
        location = random.choice(["classpath:", "optional:classpath:/", "" if is_sibling else "classpath:"]) + name
        document = random.choice(files[path])
        document["spring.config.import"] = f"{document.get('spring.config.import', '')},{location}".lstrip(",")
    if uses_binder:
        files[main][0] |= {f"spring.cloud.stream.bindings.orders-{end}-0.destination": "orders" for end in ("in", "out")}
    else:
        files[main][0] |= {"spring.kafka.producer.client-id": "p", "spring.kafka.consumer.group-id": "g"}
    profiles = random.choice([["default"], ["prod"], ["prod"], ["dev"], ["prod", "eu"], ["eu", "prod"]])
    project: Project = {"files": {path: render(path, documents) for path, documents in files.items()}, "profiles": profiles}
    if all(path.startswith(RESOURCES) for path in files) and random.random() < 0.3:
        project["variables"] = variables(random, writer.names)
    return project


def variables(random: Random, vocabulary: Vocabulary) -> dict[str, str]:
    """The environment of a container. It overrides properties of Spring Boot and fills placeholders."""
    found = {"TZ": "UTC"}
    for index, (name, valid, _) in random.sample(list(enumerate(vocabulary)), 3):
        target = name if name.startswith("spring.kafka.") and random.random() < 0.7 else f"app.value-{index}"
        found[target.upper().replace(".", "_").replace("-", "_" if len(vocabulary) % 2 else "")] = random.choice(valid)
    return found


def add_spring_profiles(random: Random, document: Properties, is_first: bool, is_specific: bool) -> None:
    conditions: list[str | list[str]] = [
        "prod", "prod", "dev", "eu", "default", "!dev", "!prod", "prod & eu", "dev | eu", "dev,prod", ["dev", "eu"],
        "prod & !eu", "(dev | prod) & !eu", "!(dev | eu)",
    ]
    if not is_first and random.random() < 0.8:
        is_specific = True
        if random.random() < 0.02:
            document["spring.profiles"] = "prod"
            return
        document["spring.config.activate.on-profile"] = random.choice(conditions)
    if random.random() < (0.015 if is_specific else 0.25):
        name = random.choice(["include", "group.prod", "group.prod", "group.eu", "active"])
        members: list[str | list[str]] = ["eu", "dev", "dev,eu", ["eu", "dev"]]
        document["spring.profiles." + name] = random.choice(members)


def quarkus(random: Random) -> Project:
    prefixes = [""] * 6 + ["%prod.", "%prod.", "%eu.", "%common.", "%prod,eu.", "%dev."]
    writer = Writer(random, QUARKUS, random.randint(6, 16), lambda name: random.choice(prefixes) + name)
    others = [".yaml", ".yml", "-prod.properties", "-prod.yaml", "-eu.properties", "-common.properties"]
    files = {f"config/application{suffix}": writer.properties(14) for suffix in [".properties", *some(random, others, 4)]}
    main = files["config/application.properties"]
    main["quarkus.application.name"] = "quarkus-probe"
    main["mp.messaging.outgoing.tx.transactional.id"] = "t"
    for channel in ("outgoing.out", "incoming.in"):
        name, value = random.choice([("topic", "orders"), ("connector", "smallrye-kafka")])
        main[f"mp.messaging.{channel}.{name}"] = value
    if random.random() < 0.4:
        main[random.choice(["", "%prod."]) + "quarkus.config.profile.parent"] = "common"
    if random.random() < 0.4:
        importer = random.choice([main, *files.values()])
        importer[random.choice(["", "%prod.", "%eu."]) + "quarkus.config.locations"] = "kafka.properties"
        for suffix in ["", *some(random, ["-prod", "-eu"], 1)]:
            files[f"kafka{suffix}.properties"] = writer.properties(8)
    profiles = random.choice([["prod"], ["prod"], ["eu"], ["prod", "eu"], ["eu", "prod"]])
    return {"files": {path: render(path, [found], indexed=False) for path, found in files.items()}, "profiles": profiles}


def micronaut(random: Random) -> Project:
    writer = Writer(random, MICRONAUT, random.randint(4, 12), str)
    suffixes = ["", *some(random, ["-prod", "-eu"], 2)]
    paths = [f"{RESOURCES}application{suffix}{random.choice(['.yml', '.properties'])}" for suffix in suffixes]
    files = {path: writer.properties(8) for path in paths}
    files[paths[0]] |= {
        "micronaut.application.name": "shop",
        "kafka.producers.orders.client.id": "p",
        "kafka.consumers.billing.group.id": "g",
    }
    profiles = random.choice([["prod"], ["prod", "eu"], ["eu", "prod"]])
    return {"files": {path: render(path, [found], indexed=False) for path, found in files.items()}, "profiles": profiles}


GENERATORS = {"spring": spring, "quarkus": quarkus, "micronaut": micronaut}
