"""Prints a digest of the API in a rustdoc JSON file, which ignores comments, line numbers and rustdoc's ids."""

import hashlib
import json
import sys
from pathlib import Path

IGNORED = {"crate_id", "docs", "links", "span"}
# Rustdoc does not fix the order of these lists.
UNORDERED = {"impls", "implementations", "items"}

crate = json.loads(Path(sys.argv[1]).read_text())


def name(item_id):
    """The path of an item, or the name of a member."""
    path = crate["paths"].get(str(item_id))
    return "::".join(path["path"]) if path else crate["index"].get(str(item_id), {}).get("name")


def canonical(value, key=None):
    """A value with its members written out, and names in place of the other ids. Every number is an id."""
    if isinstance(value, dict):
        return {key: canonical(part, key) for key, part in value.items() if key not in IGNORED}
    if isinstance(value, list):
        parts = [canonical(part, key) for part in value]
        return sorted(parts, key=json.dumps) if key in UNORDERED else parts
    if type(value) is not int:
        return value
    is_member = key != "id" and str(value) in crate["index"] and str(value) not in crate["paths"]
    return canonical(crate["index"][str(value)]) if is_member else name(value)


items = sorted(json.dumps(canonical(item)) for item in crate["index"].values() if item["crate_id"] == 0)
print(hashlib.sha256("\n".join(items).encode()).hexdigest())
