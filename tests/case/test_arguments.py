"""The commands of a case read demands, parties, fields and vendors as the other commands do."""

import json

import pytest

from supportable.ask.demands.whole_text import read_whole_demand

DAY = "--as-of 2026-12-30"
SYSTEM = "Exchange SE on Windows Server 2022 with SIOS LifeKeeper."


@pytest.mark.parametrize(
    ("text", "demand"),
    [
        ("Microsoft told us to go and talk to SIOS.", "refer"),
        ("Support told us to contact the vendor.", "refer"),
        ("Can Microsoft make us remove it?", "remove"),
        ("Microsoft will not help until we uninstall it.", "remove-before-help"),
        ("They want us to reproduce it without LifeKeeper.", "reproduce"),
        ("We were told to uninstall it.", "remove"),
        ("Microsoft refuses to help.", "refuse"),
        ("The latest update is installed, and IPv6 is disabled.", None),
        ("We want to upgrade.", None),
    ],
)
def test_only_what_support_said_is_a_demand(text, demand):
    assert read_whole_demand(f"{SYSTEM} {text}") == demand


def test_advise_reads_the_demand_in_its_text(typed):
    told = typed(f"case advise '{SYSTEM} Microsoft told us to go and talk to SIOS.' {DAY}")

    assert told.stdout == typed(f"case advise '{SYSTEM}' --demand refer {DAY}").stdout
    assert "The demand was read as: go to the vendor" in told.stderr


def test_a_case_takes_a_vendors_name_and_the_keys_of_a_file(typed, systems):
    typed(f"case open veritas.yaml --name m --issue Hangs --related yes {DAY}")

    assert typed("case next m --party Microsoft").stdout == typed("case next m --party support-provider").stdout
    assert typed("case next m --party nobody").returncode == 2
    assert "Windows Server 2025, was" in typed("case evidence m 'nodes.os=Windows Server 2025' virtual=no").stdout


def test_the_vendor_of_a_case_is_that_of_the_application(typed, systems):
    opened = json.loads(typed(f"case open single.yaml --issue Hangs {DAY} --format json").stdout)

    assert opened["case"]["opening"]["issuer"] == "postgresql"
