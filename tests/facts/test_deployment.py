"""Merging observations: agreement, disagreement, unnamed machines, and lists that do not match."""

import pytest

from supportable.facts.assembly import assemble
from supportable.facts.fact import ABSENT, THIS_MACHINE, Absent, Known, NameList, Observation, Source, Unknown

A, B = Source("b/a/one.xml", 3), Source("b/b/two.xml", 5)


def test_all_agreeing_sources_are_cited():
    """Two sources of one value make one known fact that names both."""
    made = assemble("d", [Observation("cluster.service", "mscs", A), Observation("cluster.service", "mscs", B)])

    assert made.fact("cluster.service") == Known("mscs", (A, B))


def test_disagreeing_sources_make_the_fact_unknown_and_are_both_named():
    """Neither source wins, and the reason cites both locations. Absence conflicting with a value is also a disagreement."""
    for value in ("pacemaker", ABSENT):
        fact = assemble("d", [Observation("cluster.service", "mscs", A), Observation("cluster.service", value, B)]).fact("cluster.service")

        assert isinstance(fact, Unknown)
        assert "one.xml:3" in fact.reason and "two.xml:5" in fact.reason and fact.sources == (A, B)


def test_versions_are_compared_numerically():
    """`15.01.2375.007` and `15.1.2375.7` are one version."""
    fact = assemble("d", [Observation("workload.build", "15.01.2375.007", A), Observation("workload.build", "15.1.2375.7", B)]).fact(
        "workload.build"
    )

    assert isinstance(fact, Known)


def test_absence_is_a_fact_and_missing_evidence_is_not():
    """An absent observation gives `Absent`; no observation gives `Unknown`."""
    made = assemble("d", [Observation("cluster.service", ABSENT, A)])

    assert made.fact("cluster.service") == Absent((A,))
    assert isinstance(made.fact("cluster.version"), Unknown)


def test_short_and_qualified_host_names_are_the_same_node():
    """`EXN1` and `exn1.contoso.local` are the same node."""
    made = assemble(
        "d", [Observation("nodes.virtual", True, A, "EXN1"), Observation("nodes.domain_role", "member-server", B, "exn1.contoso.local")]
    )

    assert [item.name for item in made.listing("nodes").items] == ["EXN1"]
    assert len(made.listing("nodes").items[0].facts) == 2


def test_an_unnamed_file_belongs_to_the_nearest_named_machine():
    """The nearest folder with exactly one named machine decides; with two equally near, the fact is unassigned."""
    named = [Observation("nodes.virtual", True, A, "EXN1"), Observation("nodes.virtual", True, B, "EXN2")]
    beside = Observation("nodes.domain_role", "member-server", Source("b/a/sub/three.xml", 1), THIS_MACHINE)
    between = Observation("nodes.domain_role", "member-server", Source("b/four.xml", 1), THIS_MACHINE)

    made = assemble("d", [*named, beside, between])

    assert made.listing("nodes").items[0].fact("nodes.domain_role") == Known("member-server", (beside.source,))
    assert made.unattributed == (between,)


@pytest.mark.parametrize(
    ("file", "owner"),
    [
        ("report/N1/sysinfo.txt", "n1"),
        ("report/n2.example.com/etc/os-release", "n2"),
        ("report/n2/sub/n1/os-release", "n1"),
        ("report/named/n2/os-release", "other"),
        ("report/sysinfo.txt", None),
        ("report/n1.txt", None),
        ("report/n3/sysinfo.txt", None),
    ],
)
def test_a_folder_named_after_a_node_identifies_its_files(file: str, owner: str | None):
    """Files belong to the innermost folder with a listed node's name, unless a file in it names another node."""
    unnamed = Observation("nodes.domain_role", "member-server", Source(file, 1), THIS_MACHINE)
    named = Observation("nodes.virtual", True, Source("report/named/n2/hostname.txt", 1), "other")
    made = assemble("d", [unnamed, NameList("nodes", ("n1", "n2"), Source("report/cib.xml", 1)), *([named] if owner == "other" else [])])
    owners = [item.name for item in made.listing("nodes").items if isinstance(item.fact("nodes.domain_role"), Known)]

    assert owners == ([owner] if owner else [])
    assert made.unattributed == (() if owner else (unnamed,))


def test_a_list_is_complete_only_if_all_sources_of_it_agree():
    """One list is complete; a conflicting list, or a machine that is not listed, makes it incomplete, with the reason."""
    first = NameList("nodes", ("a", "b"), A)

    assert assemble("d", [first]).listing("nodes").complete
    assert assemble("d", [first, NameList("nodes", ("B", "A.example"), B)]).listing("nodes").complete
    assert "disagree" in assemble("d", [first, NameList("nodes", ("a",), B)]).listing("nodes").reason
    assert "`c`" in assemble("d", [first, Observation("nodes.virtual", True, B, "c")]).listing("nodes").reason


def test_secrets_in_texts_do_not_become_facts():
    """A mail address or a password in a text field is replaced before it is a fact, in values and in reasons."""
    fact = assemble("d", [Observation("cluster.name", "a ops@example.com", A), Observation("cluster.name", "password: hunter2", B)]).fact(
        "cluster.name"
    )

    assert "ops@" not in repr(fact) and "hunter2" not in repr(fact)


def test_an_unnamed_file_adds_no_machine_to_a_list():
    """With several listed machines the fact is unassigned, with one it is that machine's, and with none it is an unnamed machine's."""
    beside = Observation("nodes.domain_role", "member-server", A, THIS_MACHINE)

    assert assemble("d", [beside, NameList("nodes", ("n1", "n2"), B)]).unattributed == (beside,)
    assert [item.name for item in assemble("d", [beside, NameList("nodes", ("n1",), B)]).listing("nodes").items] == ["n1"]
    assert [item.name for item in assemble("d", [beside]).listing("nodes").items] == ["(unnamed machine)"]
