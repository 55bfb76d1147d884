"""Generates projects with a Spring Cloud Config repository. Each number is unique, so it identifies its document."""

import json
import re
from dataclasses import dataclass, field
from itertools import count
from random import Random
from typing import TypedDict

APPLICATIONS = ["orders", "orders-api", "ledger", "payment-service", "payment-gateway", "stock-level-sync"]
PROFILES = ["dev", "prod", "eu-west"]
PROFILE_SETS = [[], ["dev"], ["prod"], ["dev", "prod"], ["prod", "eu-west"], ["eu-west", "prod", "dev"]]
CONDITIONS = [*PROFILES, *PROFILES, "default", "!prod", "dev | eu-west", "prod & eu-west", "dev,prod"]
EXTENSIONS = ["yml", "yaml", "properties"]
SEARCH_PATHS = [
    [],
    [],
    [],
    ["{application}"],
    ["{application}"],
    ["{profile}"],
    ["shared"],
    ["shared", "services"],
    ["shared", "{application}"],
    ["{application}", "shared"],
    ["services/{application}", "{profile}"],
    ["{application}", "{application}/{profile}"],
    ["team-*"],
    ["services/*", "shared"],
]
# The Kafka setting of each property below `spring.kafka.ROLE`.
KEYS = {
    "producer": {"acks": "acks", "batch-size": "batch.size", "properties.linger.ms": "linger.ms", "retries": "retries"},
    "consumer": {"group-id": "group.id", "max-poll-records": "max.poll.records"},
}
PROPERTIES = [f"spring.kafka.{role}.{name}" for role, names in KEYS.items() for name in names]
RESOURCES = "src/main/resources"

Document = dict[str, str]


class Request(TypedDict):
    application: str
    profiles: list[str]


@dataclass
class Project:
    backend: str
    # The git backend's search paths, or the native backend's search locations.
    search: list[str]
    # How the module reads the server, if there is a module: `import` or `bootstrap`.
    module: str | None
    files: dict[str, str] = field(default_factory=dict)
    variables: dict[str, str] = field(default_factory=dict)
    requests: list[Request] = field(default_factory=list)


def yaml(document: Document, depth: int, indent: str = "") -> str:
    """Nests the first `depth` parts of each key."""
    text = ""
    children: dict[str, Document] = {}
    for key, value in document.items():
        head, _, rest = key.partition(".")
        if depth and rest:
            children.setdefault(head, {})[rest] = value
        else:
            text += f"{indent}{key}: {value if value.isalnum() else repr(value)}\n"
    return text + "".join(f"{indent}{key}:\n{yaml(child, depth - 1, indent + ' ')}" for key, child in children.items())


class Generator:
    def __init__(self, seed: int, module: str | None) -> None:
        self.random = Random(f"{module} {seed}")
        self.numbers = count(101)
        self.paths = SEARCH_PATHS[seed % len(SEARCH_PATHS)]
        self.names = self.random.sample(APPLICATIONS, 1 if module else self.random.randint(1, 3))
        self.project = Project("git", self.paths, module)

    def generate(self) -> Project:
        root = self.add_server()
        for name in self.names:
            self.add_application(root, name)
            self.project.requests += [Request(application=name, profiles=chosen) for chosen in self.random.sample(PROFILE_SETS, 3)]
        if self.project.module:
            self.add_module(self.names[0])
        return self.project

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def add_server(self) -> str:
        """Names the repository in a native server or in ackward.toml, and returns its directory."""
        project = self.project
        # Spring Boot rejects wildcards in class path locations.
        if "*" in "".join(self.paths) or self.chance(0.75):
            project.files["ackward.toml"] = f'[config-server]\ndirectory = "config"\nsearch-paths = {json.dumps(self.paths)}\n'
            return "config"
        project.backend = "native"
        project.search = ["classpath:/served", *(f"classpath:/served/{path}" for path in self.paths)]
        settings = {"spring.profiles.active": "native", "spring.cloud.config.server.native.search-locations": ",".join(project.search)}
        self.add_file(f"server/{RESOURCES}/application", [settings])
        return f"server/{RESOURCES}/served"

    def directory(self, root: str, name: str, paths: list[str]) -> str:
        path = self.random.choice(["", *paths, *paths]).format(application=name, profile=self.random.choice(PROFILES))
        return f"{root}/{path.replace('*', self.random.choice('ab'))}".rstrip("/")

    def add_application(self, root: str, name: str) -> None:
        """Adds a main file, which shows that the application and both clients exist, and random other files."""
        main = {"tuning.size": str(next(self.numbers))}
        main |= self.document([f"spring.kafka.{role}.{self.random.choice(list(keys))}" for role, keys in KEYS.items()])
        # Nothing else distinguishes the application `orders-api` from the profile `api` of `orders`.
        if any(name.startswith(f"{other}-") for other in self.names):
            main["spring.application.name"] = name
        directory = self.directory(root, name, [path for path in self.paths if "{profile}" not in path])
        is_nested = name in directory and self.chance(0.4)
        self.add_file(f"{directory}/{'application' if is_nested else name}", [main, *self.later_documents()])
        for _ in range(self.random.randint(4, 8) // len(self.names)):
            stem = self.random.choice(["application", name])
            if self.chance(0.55):
                stem += "-" + self.random.choice([*PROFILES, *PROFILES, "default"])
            path = f"{self.directory(root, name, self.paths)}/{stem}"
            for _ in range(2 if self.chance(0.25) else 1):
                self.add_file(path, [self.document(), *self.later_documents()])

    def add_module(self, name: str) -> None:
        own, identity = self.document(PROPERTIES), {"spring.application.name": name}
        if self.project.module == "bootstrap":
            self.add_file(f"module/{RESOURCES}/bootstrap", [identity])
        else:
            own |= identity | {"spring.config.import": self.random.choice(["configserver:", "optional:configserver:"])}
        self.add_file(f"module/{RESOURCES}/application", [own, *self.later_documents()])
        self.add_file(f"module/{RESOURCES}/application-prod", [self.document()])
        if self.chance(0.4):
            for key in self.random.sample(PROPERTIES, 2):
                self.project.variables[key.upper().replace(".", "_").replace("-", "")] = self.literal(key)

    def add_file(self, stem: str, documents: list[Document]) -> None:
        extension = self.random.choice(EXTENSIONS)
        if extension == "properties":
            text = "#---\n".join("".join(f"{key}={value}\n" for key, value in document.items()) for document in documents)
        else:
            text = "---\n".join(yaml(document, self.random.choice([0, 2, 3, 4])) for document in documents)
        self.project.files.setdefault(f"{stem}.{extension}", text)

    def later_documents(self) -> list[Document]:
        documents = [self.document() for _ in range(self.random.choice([0, 0, 0, 0, 1, 2]))]
        for document in documents:
            if self.chance(0.85):
                document["spring.config.activate.on-profile"] = self.random.choice(CONDITIONS)
        return documents

    def document(self, keys: list[str] | None = None) -> Document:
        document = {self.spelling(key): self.value(key) for key in keys or self.random.sample(PROPERTIES, self.random.randint(1, 3))}
        if self.chance(0.2):
            document[self.random.choice(["tuning.size", "tuning.limit"])] = str(next(self.numbers))
        return document

    def spelling(self, key: str) -> str:
        camel_case = re.sub("-(.)", lambda match: match[1].upper(), key)
        return self.random.choice([key, key, key, camel_case, key.replace("-", "_")])

    def literal(self, key: str) -> str:
        return self.random.choice(["0", "1", "all"]) if key.endswith("acks") else str(next(self.numbers))

    def value(self, key: str) -> str:
        literal = self.literal(key)
        if key.endswith("acks") or self.chance(0.8):
            return literal
        if key.endswith("group-id"):
            return "${spring.application.name}-" + literal
        return self.random.choice(["${tuning.size}", "${tuning.limit:" + literal + "}"])
