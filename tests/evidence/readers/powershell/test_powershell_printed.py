"""The reader of what PowerShell prints: lists and tables, by the rules for exported objects."""

import pytest

from evidence_samples import PRINTED, PRINTED_TABLE
from reading import said, table
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import text_of
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import ABSENT


def test_a_list_says_what_its_export_says():
    """Product, release, edition and update come from the same rules; no server is assumed to be a node."""
    found = said("powershell_printed", PRINTED)

    assert found["workload.release"] == "2016"
    assert found["workload.cumulative_update"] == 23
    assert not [field for field in found if field.startswith("nodes")]


def test_a_table_of_nodes_lists_them_all():
    """A node that is paused is a node."""
    assert said("powershell_printed", PRINTED_TABLE) == {"cluster.service": "mscs", "all nodes": ("hv01", "hv02")}


def test_an_unrecognised_row_leaves_the_list_incomplete():
    """One of the nodes may have stood there."""
    seen = read_file(Evidence("a", text_of(PRINTED_TABLE + b"hv03\n")))

    assert table(seen.records) == {"cluster.service": "mscs", "nodes of hv01": "hv01", "nodes of hv02": "hv02"}
    assert "line 7" in str(seen.reason)


@pytest.mark.parametrize(("written", "said_of_it"), [("", ABSENT), ("DAG1", "database-availability-group"), ("DAG...", None)])
def test_nothing_after_the_colon_is_nothing_and_dots_are_unknown(written: str, said_of_it: object):
    """PowerShell prints an empty value as nothing and cuts a long one."""
    text = f"Name : a\nAutoDatabaseMountDial : Lossless\nDatabaseAvailabilityGroup : {written}\n"

    assert table(read_file(Evidence("Get-MailboxServer", text)).records).get("workload.topology") == said_of_it


GROUP = """
Name                     : DAG1
Servers                  : {servers}
WitnessServer            : {witness}
DatacenterActivationMode : DagOnly
"""


@pytest.mark.parametrize(
    ("servers", "witness", "expected"),
    [
        ("{MBX02, MBX01}", "fs01.example.org", {"all nodes": ("MBX02", "MBX01"), "cluster.witness.is_member": False}),
        ("{MBX02, MBX01}", "mbx01.example.org", {"all nodes": ("MBX02", "MBX01"), "cluster.witness.is_member": True}),
        ("{A, B, C, D...}", "fs01", {"nodes of A": "A", "nodes of B": "B", "nodes of C": "C"}),
        ("{}", "", {}),
    ],
)
def test_a_group_lists_its_members_unless_the_list_is_truncated(servers: str, witness: str, expected: dict[str, object]):
    """PowerShell truncates long lists with dots; it is then unknown whether the witness is a member."""
    assert said("powershell_printed", GROUP.replace("{servers}", servers).replace("{witness}", witness)) == {
        "workload.topology": "database-availability-group",
        "cluster.dac_mode": True,
        **expected,
    }


def test_the_short_table_of_a_group_has_an_empty_column():
    """Operational servers are shown with `-Status` only."""
    text = "Name MemberServers OperationalServers\n---- ------------- ------------------\nDAG1 {EX1, EX2}\n"

    assert said("powershell_printed", text)["all nodes"] == ("EX1", "EX2")
