"""The tests and the processes that they start see the same day, whatever the real one is."""

from datetime import date

from supportable.formatting.words import day_in_words
from supportable.policy.folders.pack_files import pack_folders, revision_of


def test_today_is_the_day_of_the_newest_pack(command, process):
    day = max(map(revision_of, pack_folders()))[:10]

    assert date.today().isoformat() == day
    for run in (command, process):
        assert run("ask", "RHEL 9 Pacemaker cluster").stdout.splitlines()[0].endswith(day_in_words(day))
