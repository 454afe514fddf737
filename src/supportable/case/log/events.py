"""The log of a support case: a chain of events with JSON bodies, in which each event holds the hash of the one before.

>>> body = {"title": "Eva's mail stops"}
>>> opening = chain_event((), "mail-1", "2026-11-25T15:46:00Z", "opened", body, salt="s3", erasable_fields=["title"])
>>> hashed_body(opening)["title"], texts_of(opening), check_log([opening])
('[removed]', {'title': "Eva's mail stops"}, [])

Names and free text are stored outside the chain. An event contains only their salted hashes, so they can be erased without invalidating it.

The chain reveals changed, removed and inserted events, but not a log that was truncated or rewritten from some event on. To detect those,
`check_log` needs a receipt: the number and hash of an event, saved elsewhere.
"""

import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime
from hashlib import sha256
from types import MappingProxyType
from typing import Any, NamedTuple

from supportable.errors import ErrorDetail, EventError, Place
from supportable.files.parse_errors import describe_parse_error

MAX_DEPTH = 64
"""The maximum nesting depth, far below the limit of Python's JSON parser on any machine."""

MAX_INTEGER_BITS = 1024
"""The maximum size of an integer, far below the 4,300 digits that Python refuses to parse."""

# 1 to 200 characters, without control characters or spaces at the ends: "Mail Hamburg".
_CASE_OR_KIND_NAME = re.compile(r"[^\s\x00-\x1f\x7f](?:[^\x00-\x1f\x7f]{0,198}[^\s\x00-\x1f\x7f])?")
_UTC_TIME = re.compile(r"\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}Z", re.ASCII)
_DIGEST = re.compile(r"[0-9a-f]{64}")


class Event(NamedTuple):
    """One entry in the log of a case. `digest` covers all other fields."""

    case: str
    number: int
    """From 1, without a gap."""
    at: str
    """UTC, `2026-11-25T15:46:00Z`."""
    kind: str
    body: Mapping[str, Any]
    """Plain JSON values."""
    previous: str
    """The digest of the previous event, or "" for the first."""
    digest: str
    """The hex SHA-256 of the `canonical_json` of the fields above, with the body as returned by `hashed_body`."""
    salt: str = ""
    """The salt of the text hashes. Empty if the event has no erasable text, or it has been erased."""
    text_hashes: Mapping[str, str] = MappingProxyType({})
    """For each erasable body field, the hash of the salt and the value."""


TEXT_HASHES_KEY = "sealed"
REMOVED_TEXT = "[removed]"
ERASURE_KIND = "removed"
"""The kind of an erasure event. `emptied` in its body lists the events that lost their whole body."""

_TYPE_BY_KEY = {"case": str, "number": int, "at": str, "kind": str, "body": dict, "previous": str, "digest": str}
"""The keys of a stored event with their types, in the order of the fields of `Event`."""


def canonical_json(value: object) -> bytes:
    """Return the canonical JSON of a value: keys sorted by code point, no spaces, UTF-8, floats as Python's `repr`.

    >>> canonical_json({"rate": 0.05, "b": [True, None, "Zürich"]}).decode()
    '{"b":[true,null,"Zürich"],"rate":0.05}'
    """
    return _encode_json(_copy_as_json(value, "value", MAX_DEPTH)).encode()


def parse_strict_json(text: str | bytes) -> Any:
    """Parse JSON strictly, rejecting duplicate keys, `NaN` and anything that `canonical_json` would reject."""
    try:
        return _copy_as_json(_STRICT_DECODER.decode(text if isinstance(text, str) else text.decode()), "value", MAX_DEPTH)
    except (ValueError, RecursionError) as error:
        reason = error.msg if isinstance(error, json.JSONDecodeError) else describe_parse_error(error)
        raise EventError(f"not JSON: {reason[:1].lower()}{reason[1:]}") from None


def hashed_body(event: Event) -> dict[str, Any]:
    """Return the body that an event's digest covers, with hashes in place of the erasable fields."""
    if not event.text_hashes:
        return dict(event.body)
    placeholders = {name: [] if isinstance(event.body.get(name), list) else REMOVED_TEXT for name in event.text_hashes}
    return {**event.body, **placeholders, TEXT_HASHES_KEY: dict(event.text_hashes)}


def texts_of(event: Event) -> dict[str, Any]:
    """Return the erasable fields of an event."""
    return {name: event.body.get(name) for name in event.text_hashes} if event.salt else {}


def with_texts(event: Event, salt: str, texts: Mapping[str, Any]) -> Event:
    """Rebuild a readable event from its hashed body and its separately stored text. If they do not fit, return the event as it is."""
    text_hashes = event.body.get(TEXT_HASHES_KEY)
    if not isinstance(text_hashes, Mapping) or not text_hashes:
        return event
    if not all(type(text_hash) is str and _DIGEST.fullmatch(text_hash) for text_hash in text_hashes.values()):
        return event
    if not text_hashes.keys() <= event.body.keys():
        return event
    # After an erasure there is no salt, and no text.
    if salt and text_hashes.keys() != texts.keys():
        return event
    body = {name: value for name, value in event.body.items() if name != TEXT_HASHES_KEY}
    return event._replace(body={**body, **texts}, salt=salt, text_hashes=dict(text_hashes))


def chain_event(
    log: Sequence[Event], case: str, at: str, kind: str, body: Mapping[str, Any], salt: str = "", erasable_fields: Collection[str] = ()
) -> Event:
    """Return the event that follows `log`. Only the last event of `log` is used.

    With an unguessable `salt`, the body fields named in `erasable_fields` are hashed separately so that they can be erased.
    """
    number, previous = (log[-1].number + 1, log[-1].digest) if log else (1, "")
    json_body = _copy_as_json(body, "body", MAX_DEPTH - 1)
    text_hashes: dict[str, str] = {}
    if salt:
        text_hashes = {name: _salted_hash(salt, json_body[name]) for name in erasable_fields if json_body.get(name)}
    event = Event(
        case=case,
        number=number,
        at=at,
        kind=kind,
        body=json_body,
        previous=previous,
        digest="",
        salt=salt if text_hashes else "",
        text_hashes=text_hashes,
    )
    problems = list(_find_format_problems(event))
    if log and log[-1].case != case:
        problems.append(f"it belongs to case `{case}`, but the log belongs to case `{log[-1].case}`")
    if problems:
        raise EventError(f"event {number} cannot be recorded: {'; '.join(problems)}")
    return event._replace(digest=_digest(event))


def has_valid_hashes(event: Event) -> bool:
    """Whether an event's digest and the hashes of its erasable fields match its content."""
    computed = _digest_or_empty(event)
    return computed != "" and event.digest == computed and not _modified_texts(event)


def _salted_hash(salt: str, value: Any) -> str:
    return sha256(canonical_json([salt, value])).hexdigest()


def _modified_texts(event: Event) -> list[str]:
    """Return the erasable fields that do not match their hashes."""
    return [name for name, value in texts_of(event).items() if _salted_hash(event.salt, value) != event.text_hashes[name]]


def check_log(
    events: Sequence[Event], head: str | None = None, count: int | None = None, places: Sequence[Place] | None = None
) -> list[ErrorDetail]:
    """Report every changed, removed or inserted event.

    `head` and `count` are a receipt: the digest and number of an event. The log may have grown since. `places` gives the source location of
    each event for error messages.
    """
    problems: list[ErrorDetail] = []
    erasures = [event for event in events if event.kind == ERASURE_KIND and has_valid_hashes(event)]
    emptied = {number for erasure in erasures for number in erasure.body.get("emptied", ())}
    expected, previous_digests = 1, {""}
    for position, event in enumerate(events):
        place = places[position] if places else None
        if event.number in emptied and not event.body:
            # An emptied event retains only its digest, which its neighbours and receipts confirm.
            computed = event.digest
        else:
            computed = _digest_or_empty(event)
        number = event.number
        faults: list[str] = []
        if not computed or event.digest != computed:
            # Ignore its content. Either digest may be the original, so accept both to avoid blaming the next event.
            number = expected
            faults.append("was changed: its hash does not match its content")
        else:
            faults.extend(f"was changed: its {name} does not match the recorded hash" for name in _modified_texts(event))
            if number > expected:
                missing = _name_events(expected, number - 1)
                problems.append(ErrorDetail(f"{missing} missing before event {number} of case `{event.case}`", place))
            faults.extend(_sequence_problems(event, expected, previous_digests, events[0].case))
        problems.extend(ErrorDetail(f"event {number} of case `{event.case}` {fault}", place) for fault in faults)
        expected, previous_digests = number + 1, {event.digest, computed}
    return problems + list(_receipt_problems(events, head, count))


def to_line(event: Event) -> str:
    """Serialise an event as one line of JSON, without a line ending."""
    fields = {**_hashed_fields(event), "digest": event.digest}
    if event.salt:
        fields |= {"salt": event.salt, "texts": texts_of(event)}
    return canonical_json(fields).decode()


def event_of(stored: object) -> Event:
    """Build an event from parsed JSON, rejecting missing, mistyped and unknown fields."""
    if not isinstance(stored, dict):
        raise EventError("an event must be a mapping")
    for name, kind in _TYPE_BY_KEY.items():
        if name not in stored:
            raise EventError(f"an event needs `{name}`")
        if type(stored[name]) is not kind:
            expected = {str: "a string", int: "an integer"}.get(kind, "a mapping")
            raise EventError(f"`{name}` of an event is not {expected}")
    for name in stored:
        if name not in _TYPE_BY_KEY and name not in ("salt", "texts"):
            raise EventError(f"unknown field `{name}` of an event")
    salt, texts = stored.get("salt", ""), stored.get("texts", {})
    if type(salt) is not str or type(texts) is not dict:
        raise EventError("`salt` of an event must be a string, and `texts` a mapping")
    event = with_texts(Event(*(stored[name] for name in _TYPE_BY_KEY)), salt, texts)
    if salt and not event.salt:
        raise EventError("the texts of an event do not match the hashes that it lists")
    return event


def _digest_or_empty(event: Event) -> str:
    """Compute the digest of an event, or "" if it has no canonical form. An empty digest is never valid."""
    try:
        return _digest(event)
    except EventError:
        return ""


def _digest(event: Event) -> str:
    return sha256(canonical_json(_hashed_fields(event))).hexdigest()


def _hashed_fields(event: Event) -> dict[str, Any]:
    fields = {"case": event.case, "number": event.number, "at": event.at, "kind": event.kind, "previous": event.previous}
    return {**fields, "body": hashed_body(event)}


def _find_format_problems(event: Event) -> Iterator[str]:
    """Yield the problems of an event in isolation."""
    for name, text in (("case", event.case), ("kind", event.kind)):
        if not _CASE_OR_KIND_NAME.fullmatch(text):
            yield f"its {name} must be 1 to 200 characters, without line breaks or leading and trailing spaces"
    if not is_time(event.at):
        yield f"`{event.at}` is not a UTC time such as 2026-11-25T15:46:00Z"


def is_time(text: str) -> bool:
    """Whether a string is a timestamp in the log's format: UTC, with seconds and `Z`."""
    if not _UTC_TIME.fullmatch(text):
        return False
    try:
        datetime.fromisoformat(text)
    except ValueError:
        return False
    return True


def _sequence_problems(event: Event, expected: int, previous_digests: set[str], case: str) -> Iterator[str]:
    """Yield the reasons why an event cannot be number `expected`, following an event with one of the `previous_digests`."""
    yield from (f"is not well formed: {reason}" for reason in _find_format_problems(event))
    if event.case != case:
        yield f"belongs to case `{event.case}`, but the log belongs to case `{case}`"
    if event.number < expected:
        yield f"is at the position of event {expected}: it was moved, inserted or copied"
    elif event.number == expected and event.previous not in previous_digests:
        if expected > 1:
            yield f"does not follow event {expected - 1}: one of them was replaced"
        else:
            yield "refers to an earlier event, but is the first"


def _receipt_problems(events: Sequence[Event], head: str | None, count: int | None) -> Iterator[ErrorDetail]:
    last = f"the log ends at event {events[-1].number}" if events else "the log is empty"
    if count is None:
        if head and all(event.digest != head for event in events):
            yield ErrorDetail(f"no event has the hash in the receipt, {head}: {last}")
    elif len(events) < count:
        yield ErrorDetail(f"{_name_events(len(events) + 1, count)} missing at the end: the receipt is for event {count}, {last}")
    elif head is not None:
        digest = events[count - 1].digest if count else ""
        if head != digest:
            yield ErrorDetail(f"event {count} does not match the receipt: its hash is not {head}")


def _name_events(first: int, last: int) -> str:
    return f"event {first} is" if first == last else f"events {first} to {last} are"


_encode_json = json.JSONEncoder(ensure_ascii=False, allow_nan=False, sort_keys=True, separators=(",", ":")).encode


def _copy_as_json(value: Any, where: str, levels_left: int) -> Any:
    """Copy a value using exact JSON types, rejecting anything that would not survive a round trip.

    `where` names the value in errors, and `levels_left` is how many more levels it may nest.
    """
    kind = type(value)
    if kind is str:
        if not value.isascii() and not _is_valid_unicode(value):
            raise EventError(f"`{where}` contains invalid Unicode (half of a surrogate pair)")
        return value
    if value is None or kind is bool:
        return value
    if kind is int:
        if value.bit_length() > MAX_INTEGER_BITS:
            raise EventError(f"`{where}` is an integer of more than {MAX_INTEGER_BITS} bits")
        return value
    if kind is float:
        if value - value != 0.0:  # True for NaN and the infinities.
            raise EventError(f"`{where}` is not a finite number")
        return value
    if levels_left == 0:
        raise EventError(f"`{where}` is nested more than {MAX_DEPTH} levels deep")
    if kind in (list, tuple):
        return [_copy_as_json(item, where, levels_left - 1) for item in value]
    if kind is dict or isinstance(value, Mapping):
        for key in value:
            if type(key) is not str or not (key.isascii() or _is_valid_unicode(key)):
                raise EventError(f"`{where}` has a key that is not a string: {key!r}")
        return {key: _copy_as_json(item, key, levels_left - 1) for key, item in value.items()}
    raise EventError(f"`{where}` is a {kind.__name__}, which JSON does not support")


def _is_valid_unicode(text: str) -> bool:
    try:
        text.encode()
    except UnicodeEncodeError:
        return False
    return True


def _without_duplicate_keys(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    members = dict(pairs)
    if len(members) != len(pairs):
        seen = [key for key, _ in pairs]
        raise ValueError(f"the key `{next(key for key in seen if seen.count(key) > 1)}` appears twice")
    return members


def _reject_constant(name: str) -> Any:
    raise ValueError(f"`{name}` is not a valid JSON number")


_STRICT_DECODER = json.JSONDecoder(object_pairs_hook=_without_duplicate_keys, parse_constant=_reject_constant)
