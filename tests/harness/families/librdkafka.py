"""Drives the librdkafka of a confluent-kafka wheel through its C API, without the binding."""

import ctypes
import re
import struct
import tempfile
from ctypes import POINTER, c_char_p, c_int, c_size_t, c_void_p
from pathlib import Path

from driver import Observation, Row, Settings

UNKNOWN_PROPERTY = -2
CLIENTS = {"P": "producer", "C": "consumer", "*": "*"}
TYPES = {
    "integer": "integer",
    "float": "float",
    "boolean": "boolean",
    "enum value": "enum",
    "CSV flags": "flags",
    "string": "string",
    "pattern list": "string",
}
# Undocumented and without a default, so that neither the documentation nor a dump lists them.
UNLISTED = ["client.software.version", "group.instance.id"]
PARTITIONERS = ["random", "consistent", "consistent_random", "murmur2", "murmur2_random", "fnv1a", "fnv1a_random"]
SETTER = (c_int, [c_void_p, c_char_p, c_char_p, c_char_p, c_size_t])
DUMPER = (POINTER(c_char_p), [c_void_p, POINTER(c_size_t)])
SIGNATURES = {
    "conf_new": (c_void_p, []),
    "topic_conf_new": (c_void_p, []),
    "conf_set": SETTER,
    "topic_conf_set": SETTER,
    "conf_dump": DUMPER,
    "topic_conf_dump": DUMPER,
    "conf_set_log_cb": (None, [c_void_p, c_void_p]),
    "conf_properties_show": (None, [c_void_p]),
    "new": (c_void_p, [c_int, c_void_p, c_char_p, c_size_t]),
    "topic_new": (c_void_p, [c_void_p, c_char_p, c_void_p]),
    "destroy": (None, [c_void_p]),
    "topic_destroy": (None, [c_void_p]),
}


class Librdkafka:
    """One release of the library. Its clients are never given an address."""

    def __init__(self, directory: Path) -> None:
        # The oldest wheels leave it to the binding to load these.
        for dependency in ("libz-*", "libcrypto-*", "libssl-*"):
            for path in directory.rglob(dependency):
                ctypes.CDLL(str(path))
        self.lib = ctypes.CDLL(str(next(directory.rglob("librdkafka*.so*"))))
        for name, (result, arguments) in SIGNATURES.items():
            function = getattr(self.lib, f"rd_kafka_{name}")
            function.restype, function.argtypes = result, arguments
        self.error = ctypes.create_string_buffer(512)
        self.global_defaults = self.dump("conf", self.new_conf())
        self.topic_defaults = self.dump("topic_conf", self.lib.rd_kafka_topic_conf_new())
        self.conf_offset, self.topic_conf_offset = self.find_offsets()

    def new_conf(self) -> int:
        conf: int = self.lib.rd_kafka_conf_new()
        self.lib.rd_kafka_conf_set_log_cb(conf, None)
        return conf

    def set(self, conf: int, name: str, value: str) -> int:
        return int(self.lib.rd_kafka_conf_set(conf, name.encode(), value.encode(), self.error, 512))

    def dump(self, kind: str, conf: int) -> dict[bytes, bytes]:
        count = c_size_t()
        cells = getattr(self.lib, f"rd_kafka_{kind}_dump")(conf, ctypes.byref(count))[: count.value]
        return dict(zip(cells[::2], cells[1::2], strict=True))

    def find_offsets(self) -> tuple[int, int]:
        """Locate the configuration that a client and a topic embed, by a marker value.

        No function returns a topic's final configuration, nor a client's in the oldest releases.
        """
        marker = 765431

        def find(address: int) -> int:
            wanted = struct.pack("i", marker)
            return next(at for at in range(0, 8192, 4) if ctypes.string_at(address + at, 4) == wanted)

        conf, topic_conf = self.new_conf(), self.lib.rd_kafka_topic_conf_new()
        self.set(conf, "broker.address.ttl", str(marker))
        self.lib.rd_kafka_topic_conf_set(topic_conf, b"request.timeout.ms", b"%d" % marker, self.error, 512)
        in_conf, in_topic_conf = find(conf), find(topic_conf)
        client = self.lib.rd_kafka_new(0, conf, self.error, 512)
        topic = self.lib.rd_kafka_topic_new(client, b"t", topic_conf)
        offsets = find(client) - in_conf, find(topic) - in_topic_conf
        self.lib.rd_kafka_topic_destroy(topic)
        self.lib.rd_kafka_destroy(client)
        return offsets

    def observe(self, role: str, settings: Settings) -> Observation:
        conf = self.new_conf()
        for name, value in settings:
            if self.set(conf, name, value):
                return {"error": self.error.value.decode().strip(), "key": name}
        client = self.lib.rd_kafka_new(role == "consumer", conf, self.error, 512)
        if not client:
            return {"error": self.error.value.decode().strip()}
        topic = self.lib.rd_kafka_topic_new(client, b"t", None)
        if not topic:
            return {"topic_fails": True}
        of_topic = self.dump("topic_conf", topic + self.topic_conf_offset).items() - self.topic_defaults.items()
        changed = self.dump("conf", client + self.conf_offset).items() - self.global_defaults.items()
        changed |= {item for item in of_topic if item[0] not in self.global_defaults}
        values = {name.decode(): value.decode() for name, value in sorted(changed) if not is_pointer(value)}
        values.pop("client.software.version", None)
        return {"values": values}

    def documentation(self) -> str:
        libc = ctypes.CDLL(None)
        libc.fopen.restype = c_void_p
        with tempfile.NamedTemporaryFile("r") as file:
            stream = c_void_p(libc.fopen(file.name.encode(), b"w"))
            self.lib.rd_kafka_conf_properties_show(stream)
            libc.fclose(stream)
            return file.read()

    def rows(self) -> list[Row]:
        of_client, of_topic = self.documentation().split("## Topic configuration properties")
        rows = {row.name: row for row in self.documented(of_client, self.global_defaults, [])}
        for name in [*(name.decode() for name in self.global_defaults), *UNLISTED]:
            if name not in rows and self.set(self.new_conf(), name, "?") != UNKNOWN_PROPERTY:
                rows[name] = self.undocumented(name)
        global_names = set(rows)

        def scoped(name: str) -> str:
            return f"topic.{name}" if name in global_names else name

        for row in self.documented(of_topic, self.topic_defaults, ["topic"]):
            accepts = scoped(row.accepts) if row.type == "alias" else row.accepts
            rows[scoped(row.name)] = row._replace(name=scoped(row.name), accepts=accepts)
        accepted = [word for word in PARTITIONERS if not self.set(self.new_conf(), "partitioner", word)]
        rows["partitioner"] = rows["partitioner"]._replace(accepts=",".join(accepted))
        # The default lists build options, which say nothing about a release.
        rows["builtin.features"] = rows["builtin.features"]._replace(type="string", default="<null>")
        return list(rows.values())

    def documented(self, table: str, defaults: dict[bytes, bytes], scope: list[str]) -> list[Row]:
        rows = []
        for line in table.splitlines():
            cells = [cell.strip() for cell in line.split("|")]
            if len(cells) < 5 or cells[1] not in CLIENTS:
                continue
            name, client = cells[0], CLIENTS[cells[1]]
            if alias := re.search(r"Alias for `(.*?)`", line):
                rows.append(Row(name, "*", "alias", alias[1], flags=",".join(scope)))
                continue
            kind = TYPES.get(line.rpartition("*Type: ")[2].rstrip("* "), "callback")
            accepts = "" if kind == "boolean" else cells[2].replace(" ", "")
            default = "" if kind == "callback" else defaults.get(name.encode(), b"").decode()
            importance = next((cell for cell in cells if cell in ("high", "medium", "low")), "low")
            flags = ",".join(scope + ["deprecated"] * ("**DEPRECATED**" in line))
            rows.append(Row(name, client, kind, accepts, default or "<null>", importance, flags))
        return rows

    def undocumented(self, name: str) -> Row:
        """Infer a property's type from the error for a value that only a string accepts."""
        default = self.global_defaults.get(name.encode(), b"<null>").decode()
        kind, accepts = "string", ""
        if self.set(self.new_conf(), name, "-99"):
            bounds = re.search(r"range (\S+)", self.error.value.decode())
            kind, accepts = ("integer", bounds[1]) if bounds else ("boolean", "")
        return Row(name, "*", kind, accepts, default, "low", "hidden")


def is_pointer(value: bytes) -> bool:
    return value.startswith(b"0x") and len(value) > 7
