"""The PostgreSQL store with lost connections, wrong addresses, and passwords that must stay secret."""

import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from random import Random

import pytest

from case_logs import AT, execute, log_of
from postgresql_server import PASSWORD, USER, Server, programs
from supportable.case.log.events import chain_event
from supportable.case.stores.places import open_store
from supportable.case.stores.store import verify_case
from supportable.errors import StoreError, SupportableError, UsageError
from supportable.files.installation import install_command


@pytest.fixture
def own_server(server: Server) -> Iterator[Server]:
    """Start a durable server that the test may kill."""
    found = programs()
    assert found is not None
    running = Server(found, durable=True)
    yield running
    running.stop()


def append_with_retries(place: str, opened, seconds: float, can_fail: Callable[[], bool]) -> tuple[int, list[str]]:
    """Append events for `seconds`, and beyond that until an append fails or no failure can occur; reload the case after each failure.

    Return the last acknowledged event number and the error messages.
    """
    message, acknowledged, log, store = [], 0, (), None
    end = time.monotonic() + seconds
    while time.monotonic() < end or (not message and can_fail()):
        try:
            store = store or opened(place, 5.0)
            log = log or (store.events("c") if store.cases() else ())
            event = chain_event(log, "c", AT, "tried", {"number": len(log) + 1})
            store.append([event])
            log += (event,)
            acknowledged = event.number
        except StoreError as error:
            message.append(str(error))
            log = ()
            time.sleep(0.05)
    return acknowledged, message


def test_a_terminated_connection_loses_nothing(server, opened):
    """When sessions are terminated repeatedly, each error is clear, the store recovers and no acknowledged event is lost."""
    place = server.new_database()
    database = place.rpartition("/")[2]
    stop, random = threading.Event(), Random(5)

    def end_sessions() -> None:
        while not stop.wait(random.uniform(0.02, 0.15)):
            server.execute(f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{database}'")

    terminator = threading.Thread(target=end_sessions)
    terminator.start()
    try:
        acknowledged, message = append_with_retries(place, opened, 4, terminator.is_alive)
    finally:
        stop.set()
        terminator.join()
    store = opened(place)

    assert len(store.events("c")) >= acknowledged > 10
    assert verify_case(store, "c") == []
    for sentence in message:
        assert "connection to the server was lost\nhint: check the case: the last entry was saved completely or not at all" in sentence


def test_a_server_that_is_killed_loses_nothing(own_server, opened):
    """After the server is killed and restarted four times, the errors are clear and every acknowledged event is still stored."""
    place = own_server.new_database()
    last_acknowledged = 0

    def kill_and_start() -> None:
        for _ in range(4):
            time.sleep(0.7)
            own_server.kill()
            time.sleep(0.2)
            own_server.start()

    killer = threading.Thread(target=kill_and_start)
    killer.start()
    try:
        while killer.is_alive():
            acknowledged, message = append_with_retries(place, opened, 1, killer.is_alive)
            last_acknowledged = max(last_acknowledged, acknowledged)
            for sentence in message:
                assert "connection to the server was lost\n" in sentence or "cannot be reached" in sentence
    finally:
        killer.join()
    store = opened(place)

    assert len(store.events("c")) >= last_acknowledged > 10
    assert verify_case(store, "c") == []


def error_text(url: str) -> str:
    with pytest.raises(SupportableError) as caught:
        open_store(url, 2.0).close()
    assert "Traceback" not in str(caught.value)
    assert caught.value.hint
    chain: BaseException | None = caught.value
    message = ""
    while chain is not None and not chain.__suppress_context__:
        message += repr(chain) + str(chain)
        chain = chain.__cause__ or chain.__context__
    return message + repr(caught.value) + str(caught.value)


@pytest.mark.parametrize(
    "url",
    [
        "postgresql://eva:hush-hush@127.0.0.1:1/cases",
        "postgresql://eva:hush@hush@127.0.0.1:1/cases",
        "postgresql://eva:hush/hush@127.0.0.1:1/cases",
        "postgresql://eva:hush?hush@127.0.0.1:1/cases",
        "postgresql://eva:hush#hush@127.0.0.1:1/cases",
        "postgresql://eva:hush:hush@127.0.0.1:1/cases",
        "postgresql://eva:hush%zz@127.0.0.1:1/cases",
        "postgresql://eva:hush@127.0.0.1:port/cases",
        "postgresql://eva:hush@nowhere.invalid/cases",
        "postgresql://eva:hush@[::1/cases",
        "postgresql://127.0.0.1:1/cases?user=eva&password=hush",
        "postgresql://127.0.0.1:1/cases?user=eva&password=hush@hush",
        "postgresql://127.0.0.1:1/cases?password=hush&no_such_parameter=1",
        "postgres://eva:hush@127.0.0.1:1/cases?connect_timeout=hush",
    ],
)
@pytest.mark.usefixtures("server")
def test_no_password_reaches_a_message(url, refusing_port, monkeypatch):
    """For any invalid URL, no part of its password appears in the error."""

    def unknown_host(*_, **__):
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    monkeypatch.setattr(socket, "getaddrinfo", unknown_host)

    assert "hush" not in error_text(url.replace(":1/", f":{refusing_port}/"))


def test_a_refused_password_is_reported_without_it(server):
    """The server's reason is reported; the password that was tried, and the right one, are not."""
    message = error_text(f"postgresql://{USER}:wrong-one@127.0.0.1:{server.port}/postgres")

    assert f"postgresql://127.0.0.1:{server.port}/postgres: cannot be reached: password authentication failed for user" in message
    assert "wrong-one" not in message
    assert PASSWORD not in message
    assert 'database "none_such" does not exist' in error_text(server.url("none_such"))


def test_messages_of_an_open_store_hide_the_password(server, opened):
    """Errors after opening show only the host, port and database."""
    place = server.new_database()
    store = opened(place)
    with pytest.raises(StoreError) as caught:
        store.events("c")

    assert str(caught.value).startswith(f"postgresql://127.0.0.1:{server.port}/cases_")
    assert "s3cret" not in str(caught.value)
    assert "s3cret" not in repr(store)


def test_a_read_only_user_can_read_but_not_append(server, opened):
    """Database privileges apply: reading works, and appending fails with a hint and stores nothing."""
    place = server.new_database()
    opened(place).append(log_of("c", 2))
    execute(place, "DROP ROLE IF EXISTS reader")
    execute(place, "CREATE ROLE reader LOGIN PASSWORD 'reading'")
    execute(place, "GRANT USAGE ON SCHEMA supportable TO reader")
    execute(place, "GRANT SELECT ON ALL TABLES IN SCHEMA supportable TO reader")
    store = opened(f"postgresql://reader:reading@{place.rpartition('@')[2]}")

    assert verify_case(store, "c") == []
    with pytest.raises(StoreError, match="permission denied for this user\nhint: have its administrator grant"):
        store.append(log_of("d", 1))
    assert [row.case for row in store.cases()] == ["c"]
    execute(place, "DROP OWNED BY reader")
    execute(place, "DROP ROLE reader")


def test_modified_tables_are_reported(server, opened):
    """A dropped table or column is reported as damage in one sentence; other errors are attributed to the server."""
    place = server.new_database()
    store = opened(place)
    store.append(log_of("c", 1))
    execute(place, "ALTER TABLE supportable.events ADD CHECK (number < 2)")
    with pytest.raises(StoreError, match='the server reported an error: new row for relation "events" violates check constraint'):
        store.append(log_of("c", 2)[1:])
    execute(place, "ALTER TABLE supportable.events DROP COLUMN kind")
    with pytest.raises(StoreError, match='is damaged, or not a case store: column "kind" does not exist\nhint: do not change it'):
        store.events("c")
    assert store.head("c")[0] == 1


def test_a_database_that_cannot_hold_every_character_is_refused(server):
    """Cases need UTF-8; a database that would lose characters is refused before anything is stored."""
    assert "has the encoding LATIN1, but UTF8 is needed" in error_text(server.new_database("LATIN1"))


def test_synchronous_commit_is_enforced(server, opened):
    """The store overrides `synchronous_commit = off` in the database's settings."""
    place = server.new_database()
    server.execute(f"ALTER DATABASE {place.rpartition('/')[2]} SET synchronous_commit = off")
    store = opened(place)

    assert store._connection().execute("SHOW synchronous_commit").fetchone() == ("on",)


def test_a_missing_driver_is_reported_with_the_install_command():
    """Without psycopg, the error names the package and the hint gives the command that installs it."""
    program = (
        "import sys; sys.modules['psycopg'] = None\n"
        "from supportable.case.stores.places import open_store\n"
        "from supportable.errors import StoreError\n"
        "try: open_store('postgresql://h/d')\nexcept StoreError as error: print(error)"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)

    assert done.stderr == ""
    assert done.stdout == f"a store in PostgreSQL needs the package `psycopg`\nhint: run `{install_command('server')}`\n"


def test_a_bad_url_is_a_usage_error():
    """The hint lists the characters that must be escaped."""
    with pytest.raises(UsageError, match="the URL of the store cannot be read\nhint: write `postgresql://USER@HOST:PORT/DATABASE`"):
        open_store("postgresql://a@b@c/d")
