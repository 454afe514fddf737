"""The behaviour of every case store, on SQLite and on PostgreSQL."""

import sqlite3
import subprocess
import sys
import time
from collections import Counter
from hashlib import sha256
from itertools import count
from pathlib import Path
from random import Random

import psycopg
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from case_logs import AT, TABLES, execute, log_of, tamper
from supportable.case.log.events import chain_event, check_log
from supportable.case.stores.places import default_store
from supportable.case.stores.store import verify_case
from supportable.errors import CaseConflict, StoreError, UnknownCase

WRITER = str(Path(__file__).with_name("writer.py"))
FRESH = (f"case {number}" for number in count())
TEXTS = st.text(st.characters(exclude_categories=["Cs"]), max_size=20)
BODIES = st.dictionaries(TEXTS, TEXTS | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | st.none(), max_size=4)


def writer(place: str, case: str, name: str, appends: int, size: int) -> subprocess.Popen[str]:
    return subprocess.Popen(
        [sys.executable, WRITER, place, case, name, str(appends), str(size)], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
    )


def test_appended_events_can_be_read_back(place, store, opened):
    """Events, summary and receipt are the same in the same store and after it was opened again."""
    log = log_of("c", 3)
    store.append(log[:2], {"title": "first"})
    store.append(log[2:])
    for reader in (store, opened(place)):
        assert reader.events("c") == log
        assert reader.head("c") == (3, log[-1].digest)
        assert verify_case(reader, "c") == []
        assert verify_case(reader, "c", log[0].digest, 1) == []
        (row,) = reader.cases()
        assert (row.case, row.first_at, row.last_at, row.number, row.summary) == ("c", AT, AT, 3, {"title": "first"})


@pytest.mark.sampled(one_in=5)
@settings(max_examples=30, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.lists(BODIES, min_size=1, max_size=5), st.integers(1, 3), BODIES)
def test_any_body_round_trips(store, bodies, piece, summary):
    """Bodies and summaries with any characters and numbers are read back unchanged, for any batch size."""
    case, log = next(FRESH), ()
    for body in bodies:
        log += (chain_event(log, case, AT, "tried", body),)
    for start in range(0, len(log), piece):
        store.append(log[start : start + piece], summary)

    assert store.events(case) == log
    assert check_log(store.events(case), *reversed(store.head(case))) == []
    assert next(row.summary for row in store.cases() if row.case == case) == summary


def test_reading_creates_nothing(place, store):
    """A store that nobody wrote to is empty, and is not created."""
    assert store.cases() == ()
    with pytest.raises(UnknownCase, match="unknown case `c`\nhint: it has no cases yet"):
        store.events("c")
    with pytest.raises(StoreError, match="no content has the digest"):
        store.content("0" * 64)

    if place.startswith("postgresql"):
        assert execute(place, "SELECT to_regnamespace('supportable')::text") == [(None,)]
    else:
        assert not Path(place).exists()


def test_an_unknown_case_is_reported_with_a_suggestion(store):
    """Every method that takes a case id suggests the closest existing id."""
    store.append(log_of("mail-2026-11", 1))
    for ask in (store.events, store.head, store.contents_of):
        with pytest.raises(UnknownCase, match="unknown case `mail-2026-12`\nhint: did you mean `mail-2026-11`"):
            ask("mail-2026-12")


def test_cases_are_listed_in_the_same_order_on_every_store(store):
    """The list is sorted by the code points of the ids, regardless of the database's locale."""
    names = ["b", "Z", "a", "ä", "z", "10", "9", "é", "_", "𝄞"]
    for name in names:
        store.append(log_of(name, 1), {"title": name})

    assert [row.case for row in store.cases()] == sorted(names)
    assert [row.summary["title"] for row in store.cases()] == sorted(names)


def test_listing_reads_no_events(place, store):
    """Listing works even if the events are missing."""
    store.append(log_of("c", 5))
    tamper(place, "DROP TABLE {schema}texts")
    tamper(place, "DROP TABLE {schema}events")

    assert [(row.case, row.number) for row in store.cases()] == [("c", 5)]


@pytest.mark.parametrize("known", [0, 2])
def test_the_second_of_two_writers_gets_a_conflict(place, store, opened, known):
    """The second of two writers who read the same log gets `CaseConflict`; events, summary and contents of the second are not stored."""
    start = log_of("c", known)
    if start:
        store.append(start)
    first, second = log_of("c", 1, start, "first"), log_of("c", 2, start, "second")
    other = opened(place)
    store.append(first[known:], {"by": "first"})
    data = b"of the second"
    digest = sha256(data).hexdigest()

    with pytest.raises(CaseConflict) as caught:
        other.append(second[known:], {"by": "second"}, {digest: data})

    assert f"event {known + 1} of case `c` was not saved: another writer changed the case first, which is at event {known + 1} now" in str(
        caught.value
    )
    assert "hint: review the case" in str(caught.value)
    assert other.events("c") == first
    assert other.cases()[0].summary == {"by": "first"}
    with pytest.raises(StoreError):
        other.content(digest)
    other.append(log_of("c", 1, first)[-1:])
    assert verify_case(store, "c") == []


def test_only_valid_parts_of_a_log_are_stored(store):
    """An empty list, a wrong hash, a gap and two cases at once are refused, and nothing is stored."""
    log, stranger = log_of("c", 4), log_of("d", 1)
    for wrong in ([], [log[0]._replace(kind="changed")], [log[0], log[2]], [log[1], log[0]], [log[0], *stranger], [log[2]]):
        with pytest.raises(StoreError):
            store.append(wrong)

    assert store.cases() == ()
    store.append(log[:1])
    with pytest.raises(StoreError, match="event 3 of case `c` cannot be saved: the store ends at event 1"):
        store.append(log[2:])


def test_contents_are_stored_with_the_events_that_reference_them(place, store):
    """A content is stored once, compressed, in the same transaction as its event, and belongs to every case that references it."""
    data = b"policy: " * 10_000
    digest = sha256(data).hexdigest()
    event = chain_event([], "c", AT, "opened", {"packs": {"kb810986": digest}, "evidence": "0" * 64})
    store.append([event], None, {digest: data})
    again = chain_event([], "d", AT, "opened", {"snapshot": f"sha256:{digest}"})
    store.append([again])
    store.append(log_of("e", 1), None, {digest: data})

    assert store.content(digest) == data
    assert store.contents_of("c") == store.contents_of("d") == (digest,)
    ((number, length),) = execute(place, "SELECT count(*), max(length(compressed)) FROM {schema}contents")
    assert number == 1
    assert length < len(data) / 10


def test_content_with_a_wrong_digest_is_refused(store):
    """An append fails and stores nothing if the data does not match its digest."""
    with pytest.raises(StoreError, match="the data has a different digest"):
        store.append(log_of("c", 1), None, {"0" * 64: b"x"})

    assert store.cases() == ()


def test_a_changed_or_lost_content_is_reported(place, store):
    """Content that is missing or no longer matches its digest is never returned, and `verify_case` reports it."""
    data = {sha256(text).hexdigest(): text for text in (b"one", b"two")}
    first, second = data
    store.append([chain_event([], "c", AT, "opened", {"contents": list(data)})], None, data)
    tamper(place, f"UPDATE {{schema}}contents SET compressed = (SELECT compressed FROM {{schema}}contents WHERE digest = '{first}')")
    tamper(place, f"DELETE FROM {{schema}}contents WHERE digest = '{first}'")

    with pytest.raises(StoreError, match=f"no content has the digest `{first}`"):
        store.content(first)
    with pytest.raises(StoreError, match=f"the content `{second}` was changed"):
        store.content(second)
    assert sorted(digest for problem in verify_case(store, "c") for digest in data if digest in problem.message) == sorted(data)


@pytest.mark.parametrize("table", TABLES)
@pytest.mark.parametrize("way", ["change", "remove", "replace"])
def test_the_database_itself_refuses_to_change_what_was_stored(place, store, table, way):
    """Triggers prevent direct SQL from accidentally updating, deleting or replacing stored rows."""
    digest = sha256(b"x").hexdigest()
    log = (chain_event([], "c", AT, "opened", {"content": digest}),)
    store.append(log, None, {digest: b"x"})
    replace = (
        "TRUNCATE {schema}%s CASCADE" if place.startswith("postgresql") else "INSERT OR REPLACE INTO {schema}%s SELECT * FROM {schema}%s"
    )
    statement = {"change": "UPDATE {schema}%s SET digest = ''", "remove": "DELETE FROM {schema}%s", "replace": replace}[way]

    with pytest.raises((sqlite3.Error, psycopg.Error), match="are only added"):
        execute(place, statement.replace("%s", table))
    assert store.events("c") == log
    assert verify_case(store, "c") == []


@pytest.mark.parametrize(
    "statement",
    ["DELETE FROM {schema}cases", "UPDATE {schema}cases SET number = 1", "UPDATE {schema}cases SET id = 'd', number = 9"],
)
def test_a_head_never_goes_back(place, store, statement):
    """Direct SQL cannot delete, rewind or rename the stored head of a case."""
    store.append(log_of("c", 2))

    with pytest.raises((sqlite3.Error, psycopg.Error), match="only"):
        execute(place, statement)
    assert store.head("c")[0] == 2


@pytest.mark.parametrize(
    ("statement", "message"),
    [
        ("UPDATE {schema}events SET body = '{}' WHERE number = 2", "event 2 of case `c` was changed"),
        ("UPDATE {schema}events SET at = '2026-11-25T15:46:01Z' WHERE number = 2", "event 2 of case `c` was changed"),
        ("DELETE FROM {schema}events WHERE number = 2", "event 2 is missing before event 3"),
        ("DELETE FROM {schema}events WHERE number = 3", "event 3 is missing at the end"),
        ("DELETE FROM {schema}events", "events 1 to 3 are missing at the end: the receipt is for event 3, the log is empty"),
        ("UPDATE {schema}events SET number = 7 WHERE number = 2", "event 2 is missing before event 3"),
    ],
)
def test_a_direct_change_to_the_database_is_detected(place, store, statement, message):
    """With all triggers removed, `verify_case` still finds and names the change."""
    store.append(log_of("c", 3))
    tamper(place, statement)

    assert message in "\n".join(str(problem) for problem in verify_case(store, "c"))


def test_an_event_inserted_directly_is_detected(place, store):
    """An event with a correct hash that was never appended is detected through the head."""
    log = log_of("c", 2)
    store.append(log[:1])
    values = ", ".join(f"'{part}'" for part in ("c", 2, AT, "tried", '{"number":2,"rate":0.05,"said":""}', log[1].previous, log[1].digest))
    tamper(place, f"INSERT INTO {{schema}}events VALUES ({values})")

    assert store.events("c") == log
    assert [problem.message for problem in verify_case(store, "c")] == ["event 2 of case `c` was never acknowledged: the store counts 1"]


def test_appending_is_refused_if_the_last_event_was_changed(place, store):
    """A store does not append unless its last event is still the one that it acknowledged."""
    log = log_of("c", 3)
    store.append(log[:2])
    tamper(place, "DELETE FROM {schema}events WHERE number = 2")

    with pytest.raises(StoreError, match="event 2 of case `c` is no longer the one that was acknowledged\nhint: "):
        store.append(log[2:])


@pytest.mark.parametrize("body", ["not JSON", "[]", '{"a":1,"a":2}', '{"a":NaN}'])
def test_an_invalid_body_is_reported(place, store, body):
    """A row that is not an event gives a sentence with the location, the event and the case."""
    store.append(log_of("c", 2))
    tamper(place, f"UPDATE {{schema}}events SET body = '{body}' WHERE number = 2")

    with pytest.raises(StoreError, match="event 2 of case `c` cannot be read"):
        store.events("c")
    tamper(place, f"UPDATE {{schema}}cases SET summary = '{body}', number = 3")
    with pytest.raises(StoreError, match="the summary of case `c` cannot be read"):
        store.cases()


def test_a_later_schema_is_refused_and_left_alone(place, store, opened):
    """A store that a later version wrote is neither read nor changed."""
    store.append(log_of("c", 1))
    name = "{schema}store" if place.startswith("postgresql") else "supportable_store"
    execute(place, f"UPDATE {name} SET version = 99")
    before = Path(place).read_bytes() if Path(place).exists() else b""

    with pytest.raises(StoreError, match="has schema 99, this program knows schemas up to 2\nhint: use the later version"):
        opened(place)
    for use in (store.cases, lambda: store.append(log_of("d", 1))):
        with pytest.raises(StoreError, match="has schema 99"):
            use()
    assert execute(place, "SELECT count(*) FROM {schema}cases") == [(1,)]
    assert before == (Path(place).read_bytes() if Path(place).exists() else b"")


def test_a_locked_store_says_so(place, store, opened):
    """A writer that times out gets an error, and succeeds once the other has finished."""
    log = log_of("c", 2)
    store.append(log[:1])
    impatient = opened(place, busy_s=0.2)
    if place.startswith("postgresql"):
        holder: psycopg.Connection | sqlite3.Connection = psycopg.connect(place)
        holder.execute("SELECT * FROM supportable.cases FOR UPDATE")
    else:
        holder = sqlite3.connect(place, isolation_level=None)
        holder.execute("BEGIN EXCLUSIVE")
    with pytest.raises(StoreError, match=r"is locked by another program \(waited 0.2 s\)\nhint: "):
        impatient.append(log[1:])
    holder.rollback()
    holder.close()

    impatient.append(log[1:])
    assert store.events("c") == log


def test_concurrent_writers_lose_nothing(place, opened):
    """Processes that start together on an empty store and retry after conflicts store each event exactly once."""
    writers = [writer(place, "c", name, 15, 2) for name in ("one", "two", "three")]
    message = [process.communicate(timeout=300) for process in writers]

    assert "".join(errors[-400:] for _, errors in message) == ""
    log = opened(place).events("c")
    assert Counter((event.body["by"], event.body["turn"], event.body["part"]) for event in log) == Counter(
        (name, turn, part) for name in ("one", "two", "three") for turn in range(15) for part in range(2)
    )
    assert verify_case(opened(place), "c") == []
    acknowledged = {int(line) for out, _ in message for line in out.split() if line.isdigit()}
    assert acknowledged == set(range(2, 91, 2))


@pytest.mark.system("starts slow processes")
def test_a_killed_writer_loses_no_acknowledged_event(place, opened):
    """After `kill -9` at each of 40 random moments, every acknowledged append is stored in full and the log verifies."""
    random, acknowledged = Random(3), 0
    for kill in range(40):
        process = writer(place, "c", f"writer {kill}", 0, 3)
        assert process.stdout is not None
        assert process.stdout.readline() == "ready\n"
        # Every other writer is killed while it opens the store, the rest while they append.
        if kill % 2:
            process.stdout.readline()
        time.sleep(random.uniform(0, 0.06))
        process.kill()
        out, errors = process.communicate()
        assert errors == ""
        # A line that the kill cut off was not acknowledged.
        lines = [line.strip() for line in out.splitlines(keepends=True) if line.endswith("\n")]
        acknowledged = max([acknowledged, *(int(line) for line in lines if line.isdigit())])
        store = opened(place)
        try:
            log = store.events("c")
        except UnknownCase:
            log = ()
        assert len(log) >= acknowledged
        assert len(log) % 3 == 0
        if log:
            assert verify_case(store, "c") == []
        store.close()

    assert acknowledged > 20


def test_the_default_store_is_in_the_data_folder_of_the_user():
    """`SUPPORTABLE_STORE` takes precedence, then `XDG_DATA_HOME` if it is absolute, then the home folder."""
    assert default_store({"SUPPORTABLE_STORE": "x.sqlite", "HOME": "/h"}) == "x.sqlite"
    assert default_store({"XDG_DATA_HOME": "/data", "HOME": "/h"}) == "/data/supportable/cases.sqlite"
    assert default_store({"XDG_DATA_HOME": "data", "HOME": "/h"}) == "/h/.local/share/supportable/cases.sqlite"
    assert default_store({"SUPPORTABLE_STORE": "", "HOME": "/h"}) == "/h/.local/share/supportable/cases.sqlite"
