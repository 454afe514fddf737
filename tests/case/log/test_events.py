"""The log of a case is tamper-evident: every change, removal and insertion is detected."""

import math
from hashlib import sha256

import pytest
from hypothesis import given
from hypothesis import strategies as st

from supportable.case.log import events
from supportable.case.log.events import Event, canonical_json, chain_event, check_log, event_of, parse_strict_json, to_line
from supportable.errors import EventError, Place

AT = "2026-11-25T15:46:00Z"
TEXTS = st.text(st.characters(exclude_categories=["Cs"]), max_size=8)
PLAIN = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | TEXTS,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(TEXTS, inner, max_size=3),
    max_leaves=8,
)
BODIES = st.dictionaries(TEXTS, PLAIN, max_size=3)
KINDS = st.sampled_from(["opened", "acted", "tried"])


def from_line(text: str, place: Place | None = None) -> Event:
    """Parse the output of `to_line`. The digest is not verified; see `check_log`."""
    try:
        return event_of(parse_strict_json(text))
    except EventError as error:
        raise EventError(error.message, place) from None


def log_of(*written: tuple[str, dict], case: str = "case-1") -> tuple[Event, ...]:
    log: tuple[Event, ...] = ()
    for kind, body in written:
        # Every other event has separately hashed text.
        salt = "salt" if len(log) % 2 else ""
        log += (chain_event(log, case, AT, kind, body, salt, tuple(body)),)
    return log


LOGS = st.lists(st.tuples(KINDS, BODIES), min_size=1, max_size=6).map(lambda written: log_of(*written))


@given(PLAIN)
def test_the_canonical_form_is_a_fixed_point(value):
    """Serialising, parsing and serialising again gives the same bytes and the same value."""
    assert canonical_json(parse_strict_json(canonical_json(value))) == canonical_json(value)
    assert parse_strict_json(canonical_json(value)) == value


@pytest.mark.sampled(one_in=5)
@given(st.dictionaries(TEXTS, PLAIN, min_size=2, max_size=5), st.randoms())
def test_the_canonical_form_does_not_depend_on_the_order_of_keys(value, random):
    """Two mappings that are equal have the same bytes."""
    pairs = list(value.items())
    random.shuffle(pairs)

    assert canonical_json(dict(pairs)) == canonical_json(value)


@given(st.floats(allow_nan=False, allow_infinity=False))
def test_floats_round_trip_exactly(rate):
    """A float is restored bit for bit, including negative zero."""
    back = parse_strict_json(canonical_json({"rate": rate}))["rate"]

    assert math.copysign(1, back) == math.copysign(1, rate)
    assert back.hex() == rate.hex()


@pytest.mark.parametrize(
    ("value", "said"),
    [
        (math.nan, "not a finite number"),
        ({"a": [math.inf]}, "`a` is not a finite number"),
        ({1: "x"}, "a key that is not a string"),
        ({"a": {None: 1}}, "a key that is not a string"),
        ({"a": b"bytes"}, "`a` is a bytes"),
        ({"a": {1, 2}}, "`a` is a set"),
        ({"a": "\ud800"}, "half of a surrogate pair"),
        ({"\udc80": 1}, "a key that is not a string"),
        ({"a": 1 << 2000}, "more than 1024 bits"),
    ],
)
def test_values_that_json_cannot_round_trip_are_refused(value, said):
    """A value that JSON would change or could not represent raises `EventError`."""
    with pytest.raises(EventError, match=said):
        canonical_json(value)


@pytest.mark.parametrize("depth", range(60, 68))
def test_an_accepted_event_can_be_verified_and_read(depth):
    """At any nesting depth, a body is either rejected or produces an event that verifies and survives a round trip."""
    body: dict = {}
    for _ in range(depth):
        body = {"in": body}
    try:
        event = chain_event([], "c", AT, "tried", body)
    except EventError:
        assert depth >= 62
        return
    assert depth < 64
    assert check_log([event]) == []
    assert from_line(to_line(event)) == event


def test_an_event_that_cannot_be_hashed_never_verifies():
    """An event without a canonical form is reported as changed, even if its digest is empty."""
    event = Event("c", 1, AT, "tried", {"rate": math.nan}, "", "")

    assert "was changed" in check_log([event])[0].message
    assert not events.has_valid_hashes(event)


def test_excessive_nesting_is_refused():
    """The nesting limit is below that of Python's parser."""
    value: list = []
    value.append(value)

    with pytest.raises(EventError, match="nested more than 64 levels deep"):
        canonical_json(value)


@pytest.mark.sampled(one_in=5)
@given(LOGS)
def test_a_log_as_appended_has_no_problems(log):
    """An unmodified log verifies, also against the receipt of each of its events."""
    assert check_log(log) == []
    for event in log:
        assert check_log(log, event.digest) == []
        assert check_log(log, event.digest, event.number) == []


def test_a_digest_can_be_recomputed_from_the_line():
    """The digest is the SHA-256 of the line without its digest field, so anyone can verify it without this program."""
    (event,) = log_of(("opened", {"rate": 0.05, "title": "Zürich"}))
    rest = to_line(event).replace(f'"digest":"{event.digest}",', "")

    assert sha256(rest.encode()).hexdigest() == event.digest


OTHERS = {
    "case": TEXTS,
    "number": st.integers() | st.booleans() | st.floats(),
    "at": TEXTS | st.just("2026-11-25T15:46:01Z"),
    "kind": TEXTS,
    "body": BODIES,
    "previous": TEXTS | st.just("0" * 64),
    "digest": TEXTS | st.just("0" * 64),
}


@pytest.mark.sampled(one_in=10)
@given(LOGS, st.data())
def test_any_change_to_any_field_is_detected(log, data):
    """Changing one field of one event to any other value is detected, and the first problem names that event."""
    place = data.draw(st.integers(0, len(log) - 1))
    field = data.draw(st.sampled_from(tuple(OTHERS)))
    old = getattr(log[place], field)
    new = data.draw(OTHERS[field].filter(lambda value: type(value) is not type(old) or not same(value, old)))
    changed = (*log[:place], log[place]._replace(**{field: new}), *log[place + 1 :])
    problems = check_log(changed)

    assert problems
    assert f"event {place + 1} of case" in problems[0].message
    assert "was changed" in problems[0].message


def test_erasing_text_preserves_the_hash_chain():
    """An event verifies after its text is erased, but not if the text is replaced."""
    log = log_of(("opened", {"rate": 0.05}), ("recorded", {"text": "Ann called", "files": ["a.txt"], "rate": 0}), ("tried", {}))
    line = parse_strict_json(to_line(log[1]))
    erased = from_line(canonical_json({name: line[name] for name in line if name not in ("salt", "texts")}).decode())
    other = log[1]._replace(body={**log[1].body, "text": "Bob called"})

    assert "Ann" not in canonical_json(line["body"]).decode()
    assert erased.body == {"text": "[removed]", "files": [], "rate": 0}
    assert check_log((log[0], erased, log[2]), log[-1].digest, 3) == []
    assert (
        check_log((log[0], other, log[2]))[0].message == "event 2 of case `case-1` was changed: its text does not match the recorded hash"
    )


def test_an_old_format_event_can_be_emptied():
    """An event without separately hashed text loses its whole body, which is valid only if a later event records the erasure."""
    log = log_of(("opened", {"title": "Ann's mail"}), case="c")
    log += (chain_event(log, "c", AT, "removed", {"emptied": [1]}),)
    emptied = (log[0]._replace(body={}), log[1])

    assert check_log(emptied, log[0].digest, 1) == []
    assert "was changed" in check_log(emptied[:1])[0].message


def same(first: object, other: object) -> bool:
    return canonical_json(first) == canonical_json(other)


@pytest.mark.sampled(one_in=10)
@given(LOGS, st.data())
def test_any_removal_is_detected(log, data):
    """Removing events is detected by the hash chain or, at the end of the log, by the receipt's digest or count."""
    start = data.draw(st.integers(0, len(log) - 1))
    end = data.draw(st.integers(start + 1, len(log)))
    left = log[:start] + log[end:]
    head, count = log[-1].digest, len(log)

    assert check_log(left, head)
    assert check_log(left, count=count)
    assert check_log(left, head, count)
    if end < len(log):
        numbers = f"event {start + 1} is" if end == start + 1 else f"events {start + 1} to {end} are"
        assert check_log(left)[0].message == f"{numbers} missing before event {end + 1} of case `case-1`"


@pytest.mark.sampled(one_in=10)
@given(LOGS, BODIES, st.data())
def test_any_insertion_is_detected(log, body, data):
    """An inserted event is detected, even if it is correctly chained to its predecessor."""
    place = data.draw(st.integers(0, len(log) - 1))
    forged = chain_event(log[:place], "case-1", "2026-11-26T00:00:00Z", "acted", body)
    with_insertion = (*log[:place], forged, *log[place:])

    assert check_log(with_insertion)
    assert check_log(with_insertion, log[-1].digest, len(log))


@pytest.mark.sampled(one_in=10)
@given(LOGS, st.data())
def test_any_duplication_or_swap_is_detected(log, data):
    """Duplicating an event at any position, or swapping two events, fails verification."""
    place, other = data.draw(st.integers(0, len(log) - 1)), data.draw(st.integers(0, len(log)))
    assert check_log((*log[:other], log[place], *log[other:]))

    if other < len(log) and place != other:
        swapped = list(log)
        swapped[place], swapped[other] = swapped[other], swapped[place]
        assert check_log(swapped)


@pytest.mark.sampled(one_in=10)
@given(LOGS, BODIES, st.data())
def test_a_rewritten_log_is_detected_by_any_later_receipt(log, body, data):
    """A log that was rewritten from one event on is detected by a receipt for that event or a later one."""
    place = data.draw(st.integers(0, len(log) - 1))
    rewritten = log[:place]
    for event in log[place:]:
        rewritten += (chain_event(rewritten, event.case, "2026-11-26T00:00:00Z", event.kind, body),)

    assert check_log(rewritten) == []
    for event in log[place:]:
        assert check_log(rewritten, event.digest)
        assert check_log(rewritten, event.digest, event.number)


def test_an_event_of_another_case_is_detected():
    """An event from another case is reported even if its hashes are consistent."""
    (first,) = log_of(("opened", {}))
    second = chain_event([first._replace(case="case-2")], "case-2", AT, "acted", {})

    assert [str(problem) for problem in check_log((first, second))] == [
        "event 2 of case `case-2` belongs to case `case-2`, but the log belongs to case `case-1`"
    ]


@pytest.mark.sampled(one_in=10)
@given(LOGS)
def test_an_event_round_trips_through_a_line(log):
    """Writing and reading a line preserves the event, and the line contains no newline."""
    for event in log:
        assert from_line(to_line(event)) == event
        assert to_line(from_line(to_line(event))) == to_line(event)
        assert "\n" not in to_line(event)


GOOD = to_line(log_of(("opened", {"a": 1}))[0])


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("", "not JSON: expecting value"),
        ("[]", "an event must be a mapping"),
        (GOOD[:-5], "not JSON: "),
        (GOOD.replace('"kind"', '"sort"'), "an event needs `kind`"),
        (GOOD.replace('"number":1', '"number":1.0'), "`number` of an event is not an integer"),
        (GOOD.replace('"number":1', '"number":true'), "`number` of an event is not an integer"),
        (GOOD.replace('{"a":1}', "[]"), "`body` of an event is not a mapping"),
        (GOOD.replace('{"a":1}', '{"a":1,"a":2}'), "the key `a` appears twice"),
        (GOOD.replace('{"a":1}', '{"a":NaN}'), "`NaN` is not a valid JSON number"),
        (GOOD.replace('{"a":1}', '{"a":1e999}'), "`a` is not a finite number"),
        (GOOD.replace('{"a":1}', '{"a":"\\ud800"}'), "half of a surrogate pair"),
        (GOOD.replace('{"a":1}', '{"a":' + "[" * 100_000), "not JSON: "),
        (GOOD.replace('{"a":1}', '{"a":' + "9" * 5000 + "}"), "not JSON: "),
        (GOOD.replace('{"a":1}', '{"a":1},"b":2'), "unknown field `b` of an event"),
    ],
)
def test_a_line_that_is_not_an_event_is_rejected_with_its_location(line, said):
    """Any line gives either an event or a one-sentence error with its location."""
    with pytest.raises(EventError) as caught:
        from_line(line, Place("case.jsonl", 3))

    assert str(caught.value).startswith("case.jsonl:3: ")
    assert said in str(caught.value)


@given(st.text() | st.binary().map(lambda raw: raw.decode("utf-8", "surrogateescape")))
def test_any_line_gives_an_event_or_an_event_error(text):
    """Arbitrary text, including invalid UTF-8, never raises any other exception."""
    try:
        from_line(text)
    except EventError:
        pass


@pytest.mark.parametrize(
    ("case", "at", "kind", "body", "said"),
    [
        ("", AT, "opened", {}, "its case must be 1 to 200 characters"),
        ("a\nb", AT, "opened", {}, "its case must be 1 to 200 characters"),
        ("a\0b", AT, "opened", {}, "its case must be 1 to 200 characters"),
        ("c", AT, " ", {}, "its kind must be 1 to 200 characters"),
        ("c", "2026-11-25", "opened", {}, "`2026-11-25` is not a UTC time"),
        ("c", "2026-02-30T00:00:00Z", "opened", {}, "is not a UTC time"),
        ("c", "2026-11-25T15:46:00+01:00", "opened", {}, "is not a UTC time"),
        ("c", AT, "opened", {"rate": math.nan}, "`rate` is not a finite number"),
    ],
)
def test_an_event_that_cannot_be_stored_is_refused(case, at, kind, body, said):
    """Names, times and bodies are validated before an event is hashed."""
    with pytest.raises(EventError, match=said):
        chain_event([], case, at, kind, body)


def test_an_event_copies_its_body():
    """Changing the mapping afterwards does not change the event."""
    body = {"efforts": ["restart"]}
    event = chain_event([], "c", AT, "opened", body)
    body["efforts"].append("removal")

    assert check_log([event]) == []
    assert event.body == {"efforts": ["restart"]}


def test_a_log_continues_only_its_own_case():
    """An event for another case is refused."""
    with pytest.raises(EventError, match="it belongs to case `c`, but the log belongs to case `case-1`"):
        chain_event(log_of(("opened", {})), "c", AT, "acted", {})


def test_the_digest_is_stable_across_versions():
    """Existing logs depend on the canonical form, so this precomputed digest must never change."""
    (event,) = log_of(("opened", {"rate": 0.05, "n": 3, "words": "Zürich", "open": None, "big": 1e22, "list": [True]}))

    assert event.digest == "250bd05a2c6feed9f24184ec5fee18a98ad584fa62ba3029bf215b0cdcaebdfc"
    assert events.canonical_json(1e22) == b"1e+22"
