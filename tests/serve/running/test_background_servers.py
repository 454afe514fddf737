"""Two servers on one PostgreSQL database evaluate and send only once, and answers do not flap if their policies or dates differ."""

from datetime import datetime

import pytest
import time_machine

from mail_server import MailServer, eventually
from postgresql_server import shared_server
from running_console import EXAMPLES
from stored_deployments import add_reading, renewal_of
from supportable.advisor import Advisor
from supportable.evidence.plain_values import deployment_from
from supportable.evidence.read import Reading, read_evidence
from supportable.serve import cooperation
from supportable.serve.config import Settings
from supportable.serve.cooperation import BackgroundLock
from supportable.serve.notify import notifier
from supportable.serve.notify.settings import MailServer as MailSettings
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.renewing import renewal
from supportable.serve.storage import events, outbox, selection
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.outbox import MAIL
from supportable.serve.storage.selection import Selection

pytestmark = pytest.mark.system("needs PostgreSQL")

WINDOWS_2016 = {"nodes": [{"name": "a", "os": {"release": "Windows Server 2016"}}], "cluster": {"service": "mscs"}}


@pytest.fixture
def folder(tmp_path):
    made = Folder(tmp_path, url=shared_server().new_database())
    upgrade(made.database)
    return made


@pytest.fixture
def database(folder):
    with open_database(folder.database) as opened:
        yield opened


@pytest.fixture
def start(folder, database, monkeypatch):
    """Start the renewal of a server with a given policy digest. The test runs its checks instead of the background thread."""
    advisor, started = Advisor(), []
    monkeypatch.setattr(renewal.Renewal, "_run", lambda _: None)

    def server(policy, days_ahead=0):
        monkeypatch.setattr(renewal, "policy_digest", lambda _: policy)
        started.append(renewal_of(folder, advisor, days_ahead))
        started[-1].start()
        return started[-1]

    server.advisor = advisor
    with time_machine.travel(datetime(2027, 1, 12, 12).astimezone().timestamp()):
        yield server
    for running in started:
        running.stop()


def take_turns(*servers):
    for server in servers * 2:
        server.check()
        server._lock.release()


def the_system(database):
    (system,) = selection.list_systems(database, Selection())
    return system


def test_the_most_recently_started_server_evaluates_and_the_other_delegates(database, start, monkeypatch):
    """A reading sent to the older server changes the owner at once and the answer later. It takes over if the newer server stops."""
    broken, fixed = (read_evidence([EXAMPLES / "file-server" / name]) for name in ("today.yaml", "fixed.yaml"))
    add_reading(database, "files", broken)
    database.commit()
    old, new = start("old"), start("new")
    old.check()
    assert [found.progress for found in old.pending()] == ["1 left"]
    take_turns(new, old)
    assert (the_system(database).policy, old.pending()) == ("new", [])

    add_reading(database, "files", fixed, owner="Blue", number=2)
    old.store_deployment(database, "files", start.advisor.check(fixed))
    database.commit()
    assert (the_system(database).owner, the_system(database).summary.status) == ("Blue", "not-supported")
    take_turns(old, new)
    assert [tuple(row) for row in database.rows("SELECT kind, cause FROM changes")] == [("changed", "facts"), ("better", "facts")]
    assert the_system(database).policy == "new"

    monkeypatch.setattr(cooperation, "TAKE_OVER_S", 0)
    old.check()
    assert the_system(database).policy == "old"


def test_the_date_only_moves_forward_and_one_server_judges_at_a_time(folder, database, start):
    """If support ends between the two servers' dates, the answer changes once. Nothing is evaluated while another holds the lock."""
    add_reading(database, "db", Reading(deployment_from(WINDOWS_2016), (), ()))
    database.commit()
    behind, other = start("same"), BackgroundLock(folder, "judging")
    assert other.acquire()
    behind.check()
    assert not database.rows("SELECT 1 FROM systems")
    other.release()
    take_turns(behind)

    take_turns(start("same", days_ahead=1), behind, start("same", days_ahead=-5))

    assert the_system(database).day == "2027-01-13"
    assert [tuple(row) for row in database.rows("SELECT cause FROM changes")] == [("day",)]


def test_a_delegating_server_shows_the_progress_and_failure_of_a_fleet(database, start):
    """Otherwise its pages would show an empty fleet or wait forever."""
    old, new = start("old"), start("new")
    database.write("INSERT INTO fleets VALUES ('local', 'f', 'f', '', '', 'not a mapping', '')")
    database.write("INSERT INTO fleet_files VALUES ('local', 'f', 'export', 'f.csv', 'digest', ?)", b"name\na\n")
    database.commit()
    old.check()
    assert old.pending() == [renewal.PendingCheck("f", "on another server")]

    new.check()
    eventually(new._finished_jobs)
    take_turns(new, old)

    (failure,), (own,) = old.pending(), new.pending()
    assert database.setting("judging failures").startswith('[[["local", "f", ""], '), "the form that earlier versions stored"
    assert failure.problems and [problem.message for problem in failure.problems] == [problem.message for problem in own.problems]


def test_only_one_server_sends_and_the_other_takes_over_when_it_stops(folder, database, monkeypatch):
    """Every message arrives once, also after the database dropped the connection that held the lock."""
    monkeypatch.setattr(notifier, "POLL_S", 0.05)

    def announce(name):
        events.record(database, [events.Event(events.NODE_SILENT, name, "Red", "silent", (), "/", {})])
        database.commit()
        eventually(lambda: not events.oldest(database, events.READY) and not outbox.counts(database)["pending"])

    with MailServer() as smtp:
        recipients = tuple(Recipient(MAIL, f"{name}@example.com") for name in "abcd")
        settings = Settings(
            notifications=NotificationSettings(recipients, MailSettings("127.0.0.1", smtp.port, "none", "s@example.com"), settle_hours=0)
        )
        first, second = notifier.Notifier(folder, settings), notifier.Notifier(folder, settings)
        try:
            first.start()
            announce("alone")
            second.start()
            announce("both")
            first.stop()
            announce("second")
            holders = "pg_locks l JOIN pg_database d ON d.oid = l.database WHERE locktype = 'advisory' AND datname = current_database()"
            assert database.rows(f"SELECT pg_terminate_backend(pid) FROM {holders}")
            announce("reconnected")
        finally:
            first.stop()
            second.stop()

    assert len(smtp.mails) == len({(mail.subject, *mail.to) for mail in smtp.mails}) == 16
