"""An exported case is imported completely, and a modified one is refused."""

import json
from hashlib import sha256
from random import Random

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from case_logs import AT, log_of
from supportable.case.log.events import chain_event, to_line
from supportable.case.stores.files import ImportResult, export_case, import_case
from supportable.case.stores.places import open_store
from supportable.case.stores.store import verify_case
from supportable.errors import CaseFileError, Place, StoreError

PLACE = Place("case.jsonl")
DATA = {sha256(data).hexdigest(): data for data in (b"pack", bytes(range(256)), b"")}


def add_case(store, case="c"):
    opening = chain_event([], case, AT, "opened", {"contents": sorted(DATA)})
    log = log_of(case, 4, (opening,))
    store.append(log, {"title": "moved"}, DATA)
    return log


@pytest.fixture(scope="module")
def lines(tmp_path_factory):
    store = open_store(str(tmp_path_factory.mktemp("exported") / "cases.sqlite"))
    add_case(store)
    exported = list(export_case(store, "c"))
    store.close()
    return exported


def test_a_case_is_transferred_completely(store, lines, server, tmp_path, opened):
    """From either store into either: events, contents and the lines of the export are identical."""
    add_case(store)
    exported = list(export_case(store, "c"))
    assert exported == lines
    for place in (str(tmp_path / "other.sqlite"), server.new_database()):
        other = opened(place)
        assert import_case(other, exported, PLACE, lambda events, _: {"events": len(events)}) == ImportResult("c", 5, was_there=False)
        assert other.events("c") == store.events("c")
        assert {digest: other.content(digest) for digest in other.contents_of("c")} == DATA
        assert other.cases()[0].summary == {"events": 5}
        assert list(export_case(other, "c")) == exported
        assert verify_case(other, "c", *reversed(store.head("c"))) == []


def test_an_export_is_json_lines(lines):
    """An export is valid JSON Lines: a header, then the contents, then the events."""
    read = [json.loads(line) for line in lines]

    assert read[0] == {
        "format": "supportable case",
        "version": 1,
        "case": "c",
        "events": 5,
        "head": read[-1]["digest"],
        "contents": sorted(DATA),
    }
    assert [line["content"] for line in read[1:4]] == sorted(DATA)
    assert [line["number"] for line in read[4:]] == [1, 2, 3, 4, 5]


def test_importing_the_same_case_twice_changes_nothing(store, lines):
    """An existing case with the same events is reported as such."""
    import_case(store, lines, PLACE)
    before = store.cases()

    assert import_case(store, [line + "\n" for line in lines], PLACE) == ImportResult("c", 5, was_there=True)
    assert store.cases() == before


@pytest.mark.parametrize(
    ("kept", "message"),
    [
        (lambda log: log_of("c", 2, log[:2], "other"), "4 there, 5 here; both begin with the same 2 events"),
        (lambda log: (*log, chain_event(log, "c", AT, "closed", {})), "6 there, 5 here; both begin with the same 5 events"),
        (lambda log: log_of("c", 1), "1 there, 5 here; no event is the same"),
    ],
)
def test_a_different_case_with_the_same_id_is_refused(store, lines, opened, tmp_path, kept, message):
    """An existing case with other events is unchanged."""
    log = add_case(opened(str(tmp_path / "other.sqlite")))
    store.append(kept(log))
    before = store.events("c")

    with pytest.raises(CaseFileError) as caught:
        import_case(store, lines, PLACE)
    assert str(caught.value).startswith(f"case.jsonl:1: the store has a case `c` with other events: {message}\nhint: nothing was changed")
    assert store.events("c") == before


def test_a_later_export_of_the_same_case_continues_it(store, lines, opened, tmp_path):
    """A file that begins with the stored events adds the others, with their contents."""
    log = add_case(opened(str(tmp_path / "other.sqlite")))
    store.append(log[:2])

    assert import_case(store, lines, PLACE) == ImportResult("c", 5, was_there=False, before=2)
    assert store.events("c") == log
    assert verify_case(store, "c") == []


@pytest.mark.sampled(one_in=5)
@settings(max_examples=150, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.data())
def test_a_modified_export_is_refused_or_imports_identically(tmp_path, lines, data):
    """Removing, duplicating, moving, truncating or editing a line gives an error with a line number, or has no effect on the case."""
    touched = list(lines)
    where = data.draw(st.integers(0, len(lines) - 1))
    way = data.draw(st.sampled_from(["remove", "double", "move", "cut", "change", "end"]))
    if way == "remove":
        del touched[where]
    elif way == "end":
        del touched[max(1, where) :]
    elif way == "double":
        touched.insert(data.draw(st.integers(0, len(lines))), touched[where])
    elif way == "move":
        touched.insert(data.draw(st.integers(0, len(lines) - 1)), touched.pop(where))
    else:
        at = data.draw(st.integers(0, len(touched[where]) - 1))
        new = "" if way == "cut" else data.draw(st.sampled_from('0a1"{}[],: \\\x00é'))
        touched[where] = touched[where][:at] + new + ("" if way == "cut" else touched[where][at + 1 :])
    store = open_store(str(tmp_path / f"{sha256(chr(10).join(touched).encode()).hexdigest()}.sqlite"))
    try:
        import_case(store, touched, PLACE)
        assert sorted(export_case(store, "c")) == sorted(lines)
    except CaseFileError as error:
        assert all(problem.place is not None and problem.place.line is not None for problem in error.problems)
        assert store.cases() == ()
    finally:
        store.close()


def test_all_problems_are_reported_with_their_lines(store, lines):
    """A single import reports every invalid line."""
    touched = [*lines[:2], "nonsense", lines[3].replace("base64", "base32"), "", '{"case":"c"}', *lines[6:]]
    with pytest.raises(CaseFileError) as caught:
        import_case(store, touched, PLACE)

    assert [str(problem) for problem in caught.value.problems] == [
        "case.jsonl:3: not JSON: expecting value",
        "case.jsonl:4: a content has the fields `content` and `base64`, both strings",
        "case.jsonl:5: the line is empty",
        "case.jsonl:6: an event needs `number`",
    ]
    assert store.cases() == ()


def test_hash_chain_problems_are_reported_at_the_lines_of_their_events(store, lines):
    """A missing or modified event is reported at its line in the file."""
    touched = [*lines[:5], lines[5].replace('"rate":0.05', '"rate":0.06'), *lines[7:]]
    with pytest.raises(CaseFileError) as caught:
        import_case(store, touched, PLACE)

    assert [str(problem) for problem in caught.value.problems] == [
        "case.jsonl:1: 5 events are declared in the header, but the file has 4",
        "case.jsonl:6: event 2 of case `c` was changed: its hash does not match its content",
        "case.jsonl:7: event 3 is missing before event 4 of case `c`",
    ]


@pytest.mark.parametrize(
    ("written", "message"),
    [
        ([], "case.jsonl:1: the file is empty, not an exported case"),
        (["{}"], "case.jsonl:1: not an exported case: the first line does not name the format `supportable case`"),
        ([to_line(log_of("c", 1)[0])], "case.jsonl:1: not an exported case"),
        (
            ['{"format":"supportable case","version":3}'],
            "case.jsonl:1: format version 3 of an exported case, this program knows",
        ),
        (['{"format":"supportable case","version":1}'], "case.jsonl:1: the first line of an exported case has these fields: `format`"),
        (["\ud800"], "case.jsonl:1: not JSON"),
    ],
)
def test_a_file_that_is_not_an_export_is_refused(store, written, message):
    """A file that is not an exported case, or is from a later version, gives a single error."""
    with pytest.raises(CaseFileError) as caught:
        import_case(store, written, PLACE)

    assert str(caught.value).startswith(message)
    assert len(caught.value.problems) == 1


def test_a_case_with_missing_content_is_not_exported(store, place):
    """An export that could not be imported again fails at export time."""
    from case_logs import tamper

    add_case(store)
    tamper(place, "DELETE FROM {schema}contents")

    with pytest.raises(StoreError, match="no content has the digest"):
        list(export_case(store, "c"))


def test_a_large_case_round_trips(store, tmp_path, opened):
    """A case with 2,000 events and random binary content is unchanged after export and import."""
    data = Random(1).randbytes(300_000)
    digest = sha256(data).hexdigest()
    log = log_of("c", 2000, (chain_event([], "c", AT, "opened", {"snapshot": digest}),))
    store.append(log, None, {digest: data})
    other = opened(str(tmp_path / "other.sqlite"))
    import_case(other, export_case(store, "c"), PLACE)

    assert other.events("c") == log
    assert other.content(digest) == data
