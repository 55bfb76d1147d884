"""Reduces observations on standard input to the few that `cargo test` replays.

For each behaviour (an error message, or a value that the client chose itself) it keeps the shortest
configuration in every release that shows it.
"""

import json
import re
import sys

from driver import Observation


def behaviours(case: Observation) -> list[str]:
    if "error" in case:
        return [re.sub(r'"[^"]*"|-?\d+|(?<!Error): .*|=.*|argument .*', "", case["error"])]
    if "values" not in case:
        return ["topic fails"]
    given = {name for name, _ in case["settings"]}
    return [name for name in case["values"] if name not in given]


def main() -> None:
    shortest: dict[tuple[str, str], str] = {}
    for line in sys.stdin:
        case = json.loads(line)
        for behaviour in behaviours(case):
            key = (case["release"], behaviour)
            shortest[key] = min(shortest.get(key, line), line, key=len)
    sys.stdout.writelines(sorted(set(shortest.values())))


if __name__ == "__main__":
    main()
