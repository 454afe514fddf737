"""The team server warns before an update stream ends, and does not mail each system when it learns of such ends."""

import json
from datetime import datetime

import pytest
import time_machine

from stored_deployments import add_reading, renewal_of
from supportable import Advisor, read_files
from supportable.answer.endings import Ending
from supportable.serve.config import Settings
from supportable.serve.notify import routing
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.renewing import deployment_answers
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.outbox import MAIL
from supportable.serve.storage.summaries import CONDITIONAL, summary_of

pytestmark = pytest.mark.system("long sessions with a console")

SETTINGS = Settings(notifications=NotificationSettings((Recipient(MAIL, "all"),)))


@pytest.fixture
def folder(tmp_path):
    upgrade(Folder(tmp_path).database)
    return Folder(tmp_path)


def add_clusters(folder, systems):
    with open_database(folder.database) as database:
        for number, system in enumerate(systems):
            add_reading(
                database, f"c{number}", read_files({"a.yaml": f"deployment: c{number}\nos: {system}\ncluster: Pacemaker\nnodes: 2"})
            )
        database.commit()


def mails_on(day, folder):
    """Run the pass of a day, and return the items of each mail."""
    with time_machine.travel(datetime.fromisoformat(f"{day}T12").astimezone().timestamp()):
        renewal_of(folder, Advisor()).check()
        with open_database(folder.database) as database:
            routing.route(database, SETTINGS, "")
            payloads = database.rows("SELECT payload FROM outbox ORDER BY id")
            database.write("DELETE FROM outbox")
            database.commit()
    return [json.loads(payload)["data"]["items"] for (payload,) in payloads]


def test_reminders_come_before_eus_ends(folder):
    add_clusters(folder, ["RHEL 9.6 EUS", "RHEL 9.6", "RHEL 9.9"])

    for day, left in (("2026-12-31", 151), ("2027-03-02", 90), ("2027-05-01", 30)):
        [[item]] = mails_on(day, folder)
        assert item["summary"] == f"support ends in {left} days, on 31 May 2027"
        assert item["explanation"] == ["RHEL 9.6 reaches end of Extended Update Support."]


def test_a_routine_update_gets_one_reminder_30_days_before(folder):
    add_clusters(folder, ["Rocky Linux 9.8"])

    mails = [mails_on(day, folder) for day in ("2026-12-31", "2027-01-28", "2027-01-29", "2027-02-10")]

    assert list(map(len, mails)) == [0, 0, 1, 0]
    assert mails[2][0][0]["summary"] == "an update is due in 30 days, on 28 February 2027"


def test_an_upgrade_sends_one_mail_for_new_problems_and_one_for_new_dates(folder, monkeypatch):
    """Earlier versions stored all these clusters as supported until the end of their major release."""
    add_clusters(folder, ["RHEL 9.4 EUS", "RHEL 9.6 EUS", "RHEL 9.4", "RHEL 9.9", "Rocky Linux 9.8"] * 4)
    monkeypatch.setattr(deployment_answers, "BATCH", 3)

    def earlier_summary(*arguments):
        summary = summary_of(*arguments)
        endings = (Ending("2032-05-31", f"{summary.system} reaches end of support"),)
        return summary._replace(status=CONDITIONAL, problems=(), endings=endings, has_doubt=False)

    with monkeypatch.context() as earlier:
        earlier.setattr(deployment_answers, "summary_of", earlier_summary)
        assert mails_on("2026-12-30", folder) == []
    with open_database(folder.database) as database:
        database.write("UPDATE sources SET policy = 'earlier'")
        database.commit()

    assert [len(items) for items in mails_on("2026-12-31", folder)] == [4, 4]
    assert mails_on("2027-01-01", folder) == []
