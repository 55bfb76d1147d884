"""Types shared by the drivers of the real clients."""

from typing import Any, NamedTuple, Protocol

Settings = list[tuple[str, str]]
Observation = dict[str, Any]


class Row(NamedTuple):
    """One setting in one release: a line of a key table without its release range."""

    name: str
    client: str
    type: str
    accepts: str = ""
    default: str = "<null>"
    importance: str = "medium"
    flags: str = ""


class Driver(Protocol):
    """One release of a client library, loaded into this process."""

    def rows(self) -> list[Row]:
        """Describe every setting."""

    def observe(self, role: str, settings: Settings) -> Observation:
        """Create a client. Return its error, or the values that differ from the defaults."""
