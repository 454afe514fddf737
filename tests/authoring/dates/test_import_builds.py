"""Importing builds from the lists of dbatools and Microsoft. The builds here are invented."""

import json

import pytest

from supportable.authoring.dates.commands import merge_source
from supportable.authoring.dates.source import read_source
from supportable.errors import SupportableError
from supportable.policy.folders.pack_files import SHIPPED

PACKS = [SHIPPED / "microsoft-sql-server-clusters", SHIPPED / "microsoft-exchange-clusters"]
ROWS = [
    {"Version": "16.0.100", "Name": "2022"},
    {"Version": "16.0.1000", "SP": "RTM"},
    {"Version": "16.0.1900"},
    {"Version": "16.0.4900", "Retired": True},
    {"Version": "16.0.4901", "CU": "CU90", "ReleaseDate": "2030-01-01T00:00:00"},
    {"Version": "16.0.4905"},
]
DBATOOLS = json.dumps({"LastUpdated": "2030-01-02T00:00:00", "Data": ROWS})
EXCHANGE = "\ufeffProduct Name,Build Number,Date,KB\r\nExchange SE CU9 (2030H1),15.02.9000.004,1/2/2030,KB1\r\n"


@pytest.fixture
def update(tmp_path):
    def run(text, installed=()):
        (tmp_path / "source").write_bytes(text.encode())
        return merge_source(read_source(str(tmp_path / "source")), PACKS, installed, today="2030-01-03", confirmed=False)

    return run


@pytest.mark.parametrize(
    ("text", "added"),
    [(DBATOOLS, [("RTM + patch", "GDR"), ("CU90", ""), ("CU90", ""), ("CU90 + patch", "")]), (EXCHANGE, [("CU9", "")])],
    ids=["sql", "exchange"],
)
def test_new_builds_are_added_once(update, text, added):
    """Previews are left out, and a second import changes nothing."""
    first = update(text)

    assert [(new.build.update, new.build.branch) for new in first.new_builds] == added
    assert update(text, first.replacements).replacements == first.replacements


def test_an_update_of_exchange_is_named_by_its_label(update):
    latest = {"name": "15.2.9000.7", "date": "2030-01-02"}
    release = {"name": "subscription", "label": "Subscription Edition CU9 SU1", "releaseDate": "2025-07-01", "eolFrom": None}
    reply = {"generated_at": "2030-01-02", "result": {"name": "msexchange", "releases": [{**release, "latest": latest}]}}

    assert [new.build.update for new in update(json.dumps(reply)).new_builds] == ["CU9 SU1"]


def test_a_source_without_our_newest_build_changes_nothing(update):
    """It neither removes builds nor makes the table look newer."""
    assert update(json.dumps({"LastUpdated": "2030-01-02", "Data": ROWS[:2]})).replacements == []


def test_a_damaged_list_is_refused(update):
    """No part of it is used."""
    for text in (DBATOOLS[:-9], DBATOOLS.replace('"CU90"', "9"), DBATOOLS.replace("16.0.4905", "x"), EXCHANGE[:-9], EXCHANGE[:36]):
        with pytest.raises(SupportableError, match="cut off or malformed"):
            update(text)
