"""The variants of the applications' code, each of which is built once."""

import re
from dataclasses import dataclass
from pathlib import Path

VERSION = "3.20.3"
PROPERTIES = "src/main/resources/application.properties"
INCOMING = ["orders", "refunds", "quotes", "legacy"]
# The members that use each channel. Any other channel is only configured.
MEMBERS = {
    "events": '@Channel("events") Emitter<String> events;\n  void announce(@Observes StartupEvent start) { events.send("started"); }',
    "audit-log": 'static final String AUDIT = "audit-log";\n  @Channel(AUDIT) MutinyEmitter<String> audit;\n'
    '  void record(@Observes StartupEvent start) { audit.sendAndForget("started"); }',
    "payments": '@Channel("payments") KafkaTransactions<String> payments;\n  void pay(@Observes StartupEvent start) {\n'
    '    payments.withTransaction(tx -> { tx.send("paid"); return Uni.createFrom().voidItem(); }).await().indefinitely();\n  }',
    "ticks": '@Outgoing("ticks") Multi<String> tick() { return Multi.createFrom().item("tick"); }',
    "orders": '@Incoming("orders") void ship(String order) { Log.info("received orders"); }',
    "refunds": '@Incoming("refunds") void refund(String order) { Log.info("received refunds"); throw new IllegalStateException(); }',
    # These two are joined by a channel in memory.
    "quotes": '@Incoming("quotes") @Outgoing("pricing") String quote(String order) { Log.info("received quotes"); return order; }',
    "prices": '@Incoming("pricing") @Outgoing("prices") String price(String quote) { return quote; }',
}
IMPORTS = {
    "io.quarkus.logging": ["Log"],
    "io.quarkus.runtime": ["StartupEvent"],
    "io.smallrye.common.annotation": ["Identifier"],
    "io.smallrye.mutiny": ["Multi", "Uni"],
    "io.smallrye.reactive.messaging": ["ClientCustomizer", "MutinyEmitter"],
    "io.smallrye.reactive.messaging.kafka.transactions": ["KafkaTransactions"],
    "jakarta.enterprise.context": ["ApplicationScoped"],
    "jakarta.enterprise.event": ["Observes"],
    "jakarta.enterprise.inject": ["Produces"],
    "java.util": ["Map"],
    "org.eclipse.microprofile.config": ["Config"],
    "org.eclipse.microprofile.reactive.messaging": ["Channel", "Emitter", "Incoming", "Outgoing"],
}


def prefix(channel: str) -> str:
    return f"mp.messaging.{'incoming' if channel in INCOMING else 'outgoing'}.{channel}"


def bean(declaration: str, *members: str) -> str:
    body = "\n  ".join([f"@ApplicationScoped\npublic class {declaration} {{", *members])
    imports = [f"import {package}.{name};" for package, names in IMPORTS.items() for name in names if re.search(rf"\b{name}\b", body)]
    return "\n".join(["package shop;", *imports, body, "}\n"])


def maps(entries: dict[str, str]) -> str:
    method = '@Produces @Identifier("{}") Map<String, Object> settings{}() {{ return Map.of({}); }}'
    return bean("Tuning", *(method.format(name, index, entries[name]) for index, name in enumerate(entries)))


def customizer(statement: str) -> str:
    signature = "public Map<String, Object> customize(String channel, Config config, Map<String, Object> settings)"
    return bean("Tuning implements ClientCustomizer<Map<String, Object>>", f"{signature} {{", f"  {statement}", "  return settings;", "}")


@dataclass
class Build:
    name: str
    # The channels that name their connector, and those that Quarkus attaches to it.
    configured: list[str]
    implicit: list[str]
    # The source of a bean that changes settings, and the property that selects it.
    tuning: str = ""
    selection: str = ""

    def channels(self) -> list[str]:
        return self.configured + self.implicit

    def files(self) -> dict[str, str]:
        """Returns the project, with the properties that the build depends on."""
        connectors = "".join(f"{prefix(channel)}.connector=smallrye-kafka\n" for channel in self.configured)
        return {
            "pom.xml": Path(__file__).with_name("pom.xml").read_text().replace("NAME", self.name).replace("VERSION", VERSION),
            PROPERTIES: connectors + self.selection,
            "src/main/java/shop/Shop.java": bean("Shop", *(MEMBERS[channel] for channel in self.channels() if channel in MEMBERS)),
        } | ({"src/main/java/shop/Tuning.java": self.tuning} if self.tuning else {})


BUILDS = [
    Build("unused", ["events", "ticks", "orders", "legacy", "archive"], []),
    Build("implicit", [], ["audit-log", "orders", "quotes", "prices"]),
    Build("transactions", ["events", "refunds"], ["payments"]),
    Build("letters", ["refunds", "audit-log", "payments"], ["ticks"]),
    Build("maps", ["events", "ticks"], ["orders"], maps({"events": '"acks", "all"', "orders": '"isolation.level", "read_committed"'})),
    Build("selected", ["events", "quotes", "prices"], [], maps({"fast": '"acks", "0"'}), f"{prefix('events')}.kafka-configuration=fast\n"),
    Build("replaced", ["events", "orders"], ["ticks"], maps({"default-kafka-broker": '"retries", 7'})),
    Build("customized", ["events", "orders"], ["ticks"], customizer('if (channel.equals("events")) settings.put("acks", "0");')),
]
