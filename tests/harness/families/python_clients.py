"""Drives the constructors of kafka-python and aiokafka."""

import ast
import asyncio
import importlib
import inspect
import logging
import socket
import ssl
import sys
import threading
import warnings
from pathlib import Path
from typing import Any

from driver import Observation, Row, Settings

# Where aiokafka keeps a value, if not in the attribute `_<keyword>` of the client.
AIOKAFKA_PRODUCER_STATE = {
    "acks": lambda producer: producer._sender._acks,
    "enable_idempotence": lambda producer: producer._txn_manager is not None,
}
# Values that the harness supplies, or that the client generates or negotiates.
NOT_COMPARED = {"bootstrap_servers", "client_id", "api_version", "ssl_context", "loop"}


class PythonClient:
    """One release of either library."""

    def __init__(self, family: str, directory: Path) -> None:
        sys.path.insert(0, str(directory))
        logging.disable()
        warnings.simplefilter("ignore")
        sys.unraisablehook = lambda _: None
        # Only constructors are observed, so their network threads never run.
        threading.Thread.start = lambda _: None  # type: ignore[method-assign,assignment]
        # The default address is localhost:9092. Replace it with a port that this process owns.
        self.socket = socket.socket()
        self.socket.bind(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self.socket.getsockname()[1]}"
        self.is_async = family == "aiokafka"
        package, prefix = ("aiokafka", "AIOKafka") if self.is_async else ("kafka", "Kafka")
        self.classes = {
            role: getattr(importlib.import_module(f"{package}.{role}"), prefix + name)
            for role, name in [("producer", "Producer"), ("consumer", "Consumer"), ("admin", "AdminClient")]
        }
        self.defaults = {role: self.read_defaults(role) for role in self.classes}
        self.clients: list[Any] = []

    def read_defaults(self, role: str) -> dict[str, Any]:
        if not self.is_async:
            return dict(self.classes[role].DEFAULT_CONFIG)
        parameters = inspect.signature(self.classes[role]).parameters.values()
        defaults = {one.name: one.default for one in parameters if one.kind != one.VAR_POSITIONAL}
        if role == "producer":
            defaults["acks"] = AIOKAFKA_PRODUCER_STATE["acks"](self.create(role, {}))
        return defaults

    def create(self, role: str, keywords: dict[str, Any]) -> Any:
        async def in_loop() -> Any:
            return self.classes[role](bootstrap_servers=self.address, **keywords)

        if self.is_async:
            return asyncio.run(in_loop())
        # With an api_version the constructor does not wait for a broker.
        client = self.classes[role](bootstrap_servers=self.address, **{"api_version": (2, 5), **keywords})
        self.clients.append(client)  # Closing it would wait for the threads.
        return client

    def observe(self, role: str, settings: Settings) -> Observation:
        keywords = {name: parse(text) for name, text in settings}
        try:
            client = self.create(role, keywords)
        except Exception as error:  # noqa: BLE001 (any failure is reported)
            return {"error": str(error), "exception": type(error).__name__}
        defaults, values = self.defaults[role], {}
        for name, value in self.state(role, client, keywords).items():
            if name in defaults and name not in NOT_COMPARED:
                actual = show(bool(value) if isinstance(defaults[name], bool) else value)
                if actual != show(defaults[name]):
                    values[name] = actual
        return {"values": values}

    def state(self, role: str, client: Any, keywords: dict[str, Any]) -> dict[str, Any]:
        if self.is_async:
            state = keywords | {name.removeprefix("_"): value for name, value in vars(client).items()}
            readers = AIOKAFKA_PRODUCER_STATE if role == "producer" else {}
            return state | {name: read(client) for name, read in readers.items()}
        state = dict(client.config)
        if role == "consumer":
            state["enable_auto_commit"] = client._coordinator.config["enable_auto_commit"]
        return state

    def rows(self) -> list[Row]:
        rows = []
        for role, defaults in self.defaults.items():
            rows += [self.row(role, name, default) for name, default in defaults.items()]
            ignored = getattr(self.classes[role], "DEPRECATED_CONFIGS", ())
            rows += [Row(name, role, "string", flags="ignored") for name in ignored]
        return rows

    def row(self, role: str, name: str, default: Any) -> Row:
        kind = {bool: "boolean", int: "integer", float: "integer"}.get(type(default), "string")
        flags = ""
        # An admin client connects in its constructor, so it is never created.
        if kind == "integer" and role != "admin":
            exception = self.observe(role, [(name, f'"{default}"')]).get("exception")
            flags = "type-checked" if exception == "TypeError" else ""
        return Row(name, role, kind, default="<null>" if name == "client_id" else show(default), flags=flags)


def parse(text: str) -> Any:
    """Read a Python literal. Any other text is a string."""
    if text == "SSLContext":
        return ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    try:
        return ast.literal_eval(text)
    except (ValueError, SyntaxError):
        return text


def show(value: Any) -> str:
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, str):
        return value if parse(value) == value else f'"{value}"'
    return str(value) if isinstance(value, int | float) else "<null>"
