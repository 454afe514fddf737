"""Makes the reply of a tool fit for an AI assistant: small enough for its context, and with hints that name tools instead of commands.

A reply is a dictionary. It is sent twice, as structured content and as the same JSON in a text, because clients read one or the other.
So every size here counts both copies.
"""

import json
import re
from collections.abc import Collection, Mapping
from typing import Any

Reply = dict[str, Any]

REPLY_BYTES_MAX = 3_800
"""The size limit for both copies in bytes. The rest of 4 KB is left for the protocol's envelope."""
TEXT_MAX = 900
"""The most characters of one string."""
FULL = "pass full: true"
_ITEMS_MAX = 99
"""The most items that a truncated list keeps."""

_COMMAND = re.compile(r"`supportable ([a-z]+)[^`]*`")
_OPTION = re.compile(r"`--([a-z]+)[^`]*`")
_TOOLS = {
    "facts": "find_fields", "search": "search_rules", "ask": "search_rules", "explain": "get_rule", "policy": "coverage",
    "plan": "plan", "case": "support_process",
}  # fmt: skip
"""The tool for each command. Any other command becomes `check`."""
_ARGUMENTS = {"issuer": "`vendor`", "kind": "`kind` and `maker`"}
"""The tools' arguments for the options that have another name there."""


def as_text(reply: object) -> str:
    """Return compact JSON."""
    return json.dumps(reply, ensure_ascii=False, separators=(",", ":"))


def tidy_reply(value: Any, longest: int | None = TEXT_MAX) -> Any:
    """Return plain values without empty members, with tool names in place of commands, and with long strings truncated.

    >>> tidy_reply({"hint": "All fields: `supportable facts --fields`", "fix": None, "met": False, "rows": ()})
    {'hint': 'All fields: `find_fields`', 'met': False}
    """
    if isinstance(value, Mapping):
        return {tidy_reply(key): tidy_reply(member, longest) for key, member in value.items() if member not in (None, "", (), [], {})}
    if isinstance(value, list | tuple):
        return [tidy_reply(item, longest) for item in value]
    if not isinstance(value, str):
        return value
    if not value.isascii():
        # JSON can encode an unpaired surrogate, but UTF-8 cannot.
        value = value.encode(errors="replace").decode()
    if "`" in value:
        value = _COMMAND.sub(lambda match: f"`{_TOOLS.get(match[1], 'check')}`", value)
        value = _OPTION.sub(lambda match: _ARGUMENTS.get(match[1], f"`{match[1]}`"), value)
    return value if longest is None or len(value) <= longest else f"{value[:longest]}…"


def truncate_to_fit(
    reply: Reply, *, first: Collection[str] = (), before_all: str = "", room: int | None = REPLY_BYTES_MAX, how: str = FULL
) -> Reply:
    """Return a tidied reply with its lists truncated to fit `room`. `more` counts the omitted items, and says `how` to get them.

    Each list gets one item, then the lists in `first` get all of theirs, then the others take turns.
    The list `before_all` gets all its items before any other gets one.

    >>> truncate_to_fit({"rows": ["a" * 50] * 4}, room=400)["more"]
    {'rows': 2, 'how': 'pass full: true'}
    """
    full_reply: Reply = tidy_reply(reply, longest=room and TEXT_MAX)  # Without a limit on the room, strings stay whole too.
    if room is None or size_of(full_reply) <= room:
        return full_reply
    lists = {key: value for key, value in full_reply.items() if isinstance(value, list)}
    empty_lists: Reply = {key: [] for key in lists}
    largest_more = {**dict.fromkeys(lists, _ITEMS_MAX), "how": how}
    room_for_items = room - size_of({**full_reply, **empty_lists, "more": largest_more})
    kept_counts = _count_fitting_items(lists, room_for_items, first, before_all)

    truncated = full_reply | {key: items[: kept_counts[key]] for key, items in lists.items()}
    truncated = {key: value for key, value in truncated.items() if value != []}
    omitted = {key: len(items) - kept_counts[key] for key, items in lists.items() if len(items) > kept_counts[key]}
    if omitted:
        truncated["more"] = {**omitted, "how": how}
    return truncated


def _count_fitting_items(lists: Mapping[str, list[Any]], room: int, first: Collection[str], before_all: str) -> dict[str, int]:
    """Return how many items each list keeps. A list ends at its first item that does not fit; the others go on."""

    def priority(turn: tuple[str, int]) -> tuple[bool, bool, bool, int]:
        key, index = turn
        return key != before_all, index > 0, key not in first, index

    turns = [(key, index) for key, items in lists.items() for index in range(min(len(items), _ITEMS_MAX))]
    kept_counts = dict.fromkeys(lists, 0)
    for key, index in sorted(turns, key=priority):
        if index > kept_counts[key]:
            continue
        size = size_of(lists[key][index])
        if size <= room:
            kept_counts[key] += 1
            room -= size
    return kept_counts


def size_of(value: object) -> int:
    """Return the bytes that a value takes in both copies of a reply."""
    text = as_text(value)
    return len(text.encode()) + len(as_text(text).encode())
