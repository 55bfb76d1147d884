"""Observes the real Sarama, kafka-go and franz-go: main.py sample|all|record|broker|order [SEED | ADDRESS]."""

import csv
import json
import os
import re
import shutil
import socket
import subprocess
import sys
from pathlib import Path
from random import Random
from typing import Any

import generate

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TABLES = ROOT / "src/kafka/family"
BUILD = ROOT / "target/go-clients"
MODULES = {
    "sarama": "github.com/IBM/sarama",
    "kafka-go": "github.com/segmentio/kafka-go",
    "franz-go": "github.com/twmb/franz-go",
}
TAGS = {library: library.replace("-", "") for library in MODULES}
LISTED = (TABLES / "releases.txt").read_text().split()
RELEASES = {library: [name for name in LISTED if name.startswith(library)] for library in MODULES}
# The releases whose order is measured. 1.48.0, 1.61.1 and 1.62.0 changed how Sarama retries.
ORDER_RELEASES = [f"sarama-{number}" for number in ["1.47.0", "1.48.0", "1.60.1", "1.61.0", "1.61.1", "1.62.0"]]
Row = dict[str, Any]


def library_of(release: str) -> str:
    return release.rpartition("-")[0]


def version(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.rpartition("-")[2].split(".")))


def module(release: str) -> str:
    path = MODULES[library_of(release)]
    if version(release) < (1, 40):
        path = path.replace("IBM", "Shopify")
    return f"{path}@v{release.rpartition('-')[2]}"


def go(*arguments: str) -> str:
    environment = os.environ | {"CGO_ENABLED": "0"}
    return subprocess.check_output(["go", *arguments], cwd=HERE, env=environment, text=True)


def build(name: str, releases: list[str], *tags: str) -> Path:
    """Builds the driver. Releases keep the dependencies of go.mod, which are then compiled only once."""
    BUILD.mkdir(parents=True, exist_ok=True)
    for suffix in ("mod", "sum"):
        shutil.copy(HERE / f"go.{suffix}", BUILD / f"{name}.{suffix}")
    modfile = f"-modfile={BUILD / name}.mod"
    go("mod", "edit", modfile, *(f"-replace={MODULES[library_of(r)]}={module(r)}" for r in releases))
    selected = ",".join([*tags, *(TAGS[library_of(release)] for release in releases)])
    fast = ["-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w", "-buildvcs=false"]
    go("build", modfile, "-mod=mod", *fast, f"-tags={selected}", "-o", str(BUILD / name))
    return BUILD / name


def keys(release: str) -> dict[str, Row]:
    """The rows of the key table that are fields or options of this release."""
    with (TABLES / f"{library_of(release)}.tsv").open() as table:
        return {
            row["name"]: row
            for row in csv.DictReader(table, delimiter="\t")
            if "derived" not in row["flags"]
            and row["name"] != "MaxVersions"  # Its value is an object, which cannot be read back as text.
            and version(row["from"]) <= version(release)
            and (row["to"] == "newest" or version(release) <= version(row["to"]))
        }


def kafka_versions(release: str) -> list[str]:
    """The values of Sarama's `V…` constants."""
    if library_of(release) != "sarama":
        return []
    source = Path(json.loads(go("mod", "download", "-json", module(release)))["Dir"], "utils.go").read_text()
    return [numbers.replace(", ", ".") for numbers in re.findall(r"= newKafkaVersion\(([\d, ]+)\)", source)]


def requests(release: str, random: Random, count: int, usable: bool = False) -> list[Row]:
    table, versions, rows = keys(release), kafka_versions(release), []
    for _ in range(count):
        role, settings = generate.configuration(release, table, versions, random, usable)
        read = [key for key, row in table.items() if row["client"] in (role, "*") and key not in generate.TOPICS]
        rows.append({"release": release, "role": role, "settings": settings, "values": dict.fromkeys(read, "")})
    return rows


def observe(driver: Path, command: str, rows: list[Row]) -> list[Row]:
    """Runs the driver on requests of one release, and drops the values that equal the table's default."""
    lines = "\n".join(map(json.dumps, rows))
    with socket.socket() as closed:  # Bound but not listening, so connections are refused.
        closed.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{closed.getsockname()[1]}"
        output = subprocess.check_output([driver, command, address], input=lines, text=True, timeout=600)
    defaults = {key: row["default"].replace("<null>", "null") for key, row in keys(rows[0]["release"]).items()}
    observed = [json.loads(line) for line in output.splitlines()]
    for row in observed:
        if "values" in row:
            row["values"] = {key: value for key, value in row["values"].items() if value != defaults[key]}
    return observed


def on_the_wire(driver: Path, release: str, random: Random) -> list[Row]:
    candidates = requests(release, random, 200, usable=True)
    outcomes = zip(candidates, observe(driver, "construct", candidates), strict=True)
    return observe(driver, "wire", [row for row, outcome in outcomes if outcome["error"] is None][:40])


def recording(rows: list[Row], random: Random) -> list[Row]:
    """About 500 rows of one library: each error on each release, all wire rows, and accepted ones."""
    errors = {(row["release"], re.sub(r"-?\d[\d.hmnµs]*", "", row["error"])): row for row in rows if row["error"]}
    kept = [*errors.values(), *(row for row in rows if "wire" in row)]
    accepted = [row for row in rows if row["error"] is None and "wire" not in row]
    return sorted(kept + random.sample(accepted, 480 - len(kept)), key=lambda row: version(row["release"]))


def dump(rows: list[Row]) -> str:
    return "".join(json.dumps(row, separators=(",", ":"), ensure_ascii=False) + "\n" for row in rows)


def observe_order(release: str, address: str) -> Row:
    counts = subprocess.check_output([build(f"order-{release}", [release], "order"), "order", address], text=True, timeout=600)
    print(release, counts, end="", flush=True)
    return {"release": release, **json.loads(counts)}


def main(mode: str, argument: str) -> None:
    if mode == "order":
        (ROOT / "fixtures/families/sarama-order.jsonl").write_text(dump([observe_order(release, argument) for release in ORDER_RELEASES]))
        return
    newest = [releases[-1] for releases in RELEASES.values()]
    driver = build("newest", newest) if mode == "sample" else build("live", newest, "live")
    if mode == "broker":
        subprocess.run([driver, "broker", argument], check=True, timeout=300)
        return
    random, recorded = Random(argument), []
    for releases in RELEASES.values():
        count = 400 if mode == "sample" else 10_000 // len(releases) + 1
        rows = observe(driver, "construct", requests(releases[-1], random, count))
        if mode != "sample":
            for release in releases[:-1]:
                rows += observe(build(release, [release]), "construct", requests(release, random, count))
            rows += on_the_wire(driver, releases[-1], random)
            recorded += recording(rows, random)
        sys.stdout.write(dump(rows))
    if mode == "record":
        (ROOT / "fixtures/families/go.jsonl").write_text(dump(recorded))


if __name__ == "__main__":
    main(*sys.argv[1:])
