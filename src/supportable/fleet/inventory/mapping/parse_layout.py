"""Parse the keys of a mapping that describe the layout of the inventory: its format, its key, and the tables joined to it."""

from supportable.files.yaml_checks import Problems, check_keys, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlScalar, as_list
from supportable.fleet.inventory.mapping.model import MembersFile, SheetJoin
from supportable.fleet.inventory.mapping.yaml_values import pairs_at, word_at

ENCODINGS = ("utf-8", "windows-1252", "latin-1", "utf-16")
"""The encodings suggested in hints; any other that Python supports is also accepted."""


def parse_csv(tree: YamlMapping, problems: Problems) -> tuple[str | None, str | None]:
    """Return the delimiter and the encoding, as far as `csv: {delimiter: ";", encoding: utf-8}` states them."""
    delimiter, encoding = None, None
    for key, node in pairs_at(tree, "csv", problems):
        text = node.text if isinstance(node, YamlScalar) else ""
        if key.text == "delimiter":
            if text == "tab":
                delimiter = "\t"
            elif len(text) == 1 and text not in '"\r\n\0' and text.isascii():
                delimiter = text
            else:
                problems.add(f"`{text}` is not a delimiter", node.place, 'one character, such as ";", or `tab`')
        elif key.text == "encoding":
            if _is_encoding(text):
                encoding = text.lower()
            else:
                problems.add(f"`{text}` is not an encoding", node.place, typo_hint(text, ENCODINGS, f"such as {', '.join(ENCODINGS)}"))
        else:
            problems.add(f"unknown key `{key.text}`", key.place, "valid keys: delimiter, encoding")
    return delimiter, encoding


def _is_encoding(text: str) -> bool:
    try:
        return isinstance("a".encode(text), bytes)
    except LookupError, UnicodeError, ValueError:
        return False


def parse_dates(tree: YamlMapping, problems: Problems) -> str | None:
    """Return the order of day, month and year in the dates of the inventory: `dmy` for `DD.MM.YYYY`."""
    node = tree.get("dates")
    text = node.text if isinstance(node, YamlScalar) else ""
    order = "".join(dict.fromkeys(letter for letter in text.lower() if letter in "dmy"))
    if node is not None and order not in ("dmy", "mdy", "ymd"):
        problems.add(f"`{text}` is not a date format", node.place, "write `dates: DD.MM.YYYY`, `MM/DD/YYYY` or `YYYY-MM-DD`")
        return None
    return order or None


def parse_members(tree: YamlMapping, rows: str, problems: Problems) -> MembersFile | None:
    """Return the file that assigns machines to clusters."""
    node = tree.get("clusters")
    if node is None:
        return None
    if not isinstance(node, YamlMapping) or rows != "node":
        what = "must specify a file and two of its columns" if rows == "node" else "cannot be used with `rows: deployment`"
        problems.add(f"`clusters` {what}", node.place, "write `rows: node` and `clusters: {file: FILE, node: COLUMN, cluster: COLUMN}`")
        return None
    check_keys(node, ("file", "node", "cluster"), problems)
    return MembersFile(word_at(node, "file", problems), word_at(node, "node", problems), word_at(node, "cluster", problems), node.place)


def parse_join(tree: YamlMapping, problems: Problems) -> SheetJoin | None:
    """Return the second sheet that `join` names, with the two columns that link it to the first."""
    node = tree.get("join")
    if not isinstance(node, YamlMapping):
        if node is not None:
            problems.add("`join` needs a sheet and two columns", node.place, "write `join: {sheet: NAME, column: COLUMN, matches: COLUMN}`")
        return None
    check_keys(node, ("sheet", "column", "matches"), problems)
    return SheetJoin(word_at(node, "sheet", problems), word_at(node, "column", problems), word_at(node, "matches", problems), node.place)


def parse_key(tree: YamlMapping, problems: Problems) -> tuple[str, ...]:
    """Return the columns that identify a deployment."""
    node = tree.get("key")
    names = as_list(node)
    scalars = [name for name in names if isinstance(name, YamlScalar)]
    words = tuple(name.text for name in scalars if name.text)
    if not words or len(words) != len(names):
        problems.add("`key` is missing or is not a column name", (node or tree).place, "set `key` to a column name, or to a list of them")
    for twice in sorted({word for word in words if words.count(word) > 1}):
        problems.add(f"the column `{twice}` appears twice in `key`", (node or tree).place, "keep it once")
    return words
