"""Recognises deployment files and waiver files by their top-level keys, without parsing them."""

import re
from collections.abc import Callable, Iterable

# What may stand before `{key: `: spaces, comments and `---`.
_FLOW_START = re.compile(r"(?:\s|#[^\n]*+|---)*+(?=\{(?:\s|#[^\n]*+)*+[A-Za-z][\w .-]{0,80}:\s)")
# A bracket, a comment, or a word that is a key if a colon follows.
_FLOW_TOKEN = re.compile(r"""[][{}]|(?<!\S)#[^\n]*|(?P<key>"[^"\n]*"|'[^'\n]*'|\w[\w .'-]*+)(?P<colon>\s*+:)?""")
# The first key of a JSON object, or a YAML key at the start of a line.
_TOP_KEY = re.compile(r"""(?m)\A\s*\{\s*["'](\w+)["']\s*:|^["']?(\w+)["']?\s*:(?!\S)""")


def top_key_test(keys: Iterable[str]) -> Callable[[str], bool]:
    """Return a function that tests whether the start of a file has one of these top-level keys.

    In YAML, any top-level key counts, in block or flow style. In JSON only the first key counts, because the output of other
    programs uses the same words further on.

    >>> test = top_key_test(["nodes"])
    >>> test("a: 1\\nnodes: []"), test("{a: 1, nodes: []}"), test("{a: {nodes: []}}"), test('{"a": 1, "nodes": []}')
    (True, True, False, False)
    """
    names = set(keys)

    def test(head: str) -> bool:
        if "\0" in head or head.lstrip().startswith("<"):
            return False
        if any((key[1] or key[2]) in names for key in _TOP_KEY.finditer(head)):
            return True
        return "{" in head and not names.isdisjoint(_flow_keys(head))

    return test


def _flow_keys(head: str) -> list[str]:
    """Return the top-level keys of a flow mapping. Its first key must be unquoted, which rules out JSON."""
    start = _FLOW_START.match(head)
    if start is None:
        return []
    keys, depth = [], 0
    for token in _FLOW_TOKEN.finditer(head, start.end()):
        if token[0] in ("{", "["):
            depth += 1
        elif token[0] in ("}", "]"):
            depth -= 1
        if depth == 0:
            break
        if depth == 1 and token["colon"]:
            keys.append(token["key"].strip("\"' "))
    return keys
