"""Every sentence of an answer is true of the nodes that it names, and is attributed to a rule and a source that say it."""

from functools import cache
from itertools import combinations

import pytest

from shipped import shipped_packs
from supportable import Advisor

DAY = "2026-12-27"
ADVISOR = Advisor()
LIFE_CYCLES = {clause.id for pack in shipped_packs() if pack.life_cycle for clause in pack.clauses}

ENDED = (
    "Windows Server 2003 SP2", "Windows Server 2008 R2 SP1", "Windows Server 2012", "Debian 7", "Debian 10", "CentOS 6", "CentOS 7",
    "RHEL 5", "RHEL 7", "SLES 11 SP4", "SLES 12 SP5", "SLES 15 SP2", "Ubuntu 14.04", "Ubuntu 18.04",
)  # fmt: skip
CURRENT = ("Windows Server 2019", "Windows Server 2025", "RHEL 8", "RHEL 9", "SLES 15 SP7", "SLES 16", "Ubuntu 22.04", "Ubuntu 24.04")
"""Two releases of each family."""


def answer(facts):
    return ADVISOR.check(facts, as_of=DAY, known=DAY).answer


@cache
def answer_for(**systems):
    """Return the answer for machines with these names and operating systems."""
    nodes = [{"name": name, "os": system} for name, system in systems.items()]
    return answer({"workload": {"product": "other"}, "cluster": {"service": "none"}, "nodes": nodes})


def ends(found):
    """The fix is left out: it names a release for the whole cluster, which must take no other node back."""
    return {(finding.text, finding.last_day) for finding in found.findings if finding.clause in LIFE_CYCLES}


def offers(found):
    return {(finding.text, finding.unless) for finding in found.findings if finding.unless}


def dates(found):
    return {check for check in found.fine if check.clause in LIFE_CYCLES}


def test_two_ended_releases_each_get_their_own_sentence_and_date():
    """A problem that lies in the combination of the nodes stays one sentence."""
    found = answer({"cluster": "WSFC", "nodes": [{"name": "a", "os": "Windows Server 2008 R2 SP1"}, {"name": "b", "os": "Windows 2012"}]})

    assert [finding.text for finding in found.findings] == [
        "Support for Windows Server 2008 R2 on a ended on 14 January 2020.",
        "Support for Windows Server 2012 on b ended on 10 October 2023.",
        "There is no rolling upgrade from Windows Server 2012 or earlier, "
        "and the nodes run Windows Server 2008 R2 and Windows Server 2012.",
    ]
    assert [len(finding.where) for finding in found.findings[:2]] == [1, 1]


def test_another_node_never_changes_what_is_said_about_an_ended_release(part):
    """For any two releases, the ends of support are those of each machine alone."""
    wrong = {}
    for first, second in part.of(combinations((*ENDED, *CURRENT[::2]), 2), one_in=10):
        together, one, other = answer_for(a=first, b=second), answer_for(a=first), answer_for(b=second)
        different = ends(together) ^ (ends(one) | ends(other))
        # An offer is only named if it would help the whole deployment.
        not_sold = offers(together) - offers(one) - offers(other)
        if different or not_sold:
            wrong[first, second] = different, not_sold

    assert wrong == {}


def test_each_release_in_support_has_its_own_date_and_rule_and_the_earliest_ends_the_answer():
    """The passed checks are those of each machine alone."""
    for first, second in zip(CURRENT[::2], CURRENT[1::2], strict=True):
        together, *apart = answer_for(a=first, b=second), answer_for(a=first), answer_for(b=second)

        assert dates(together) == dates(apart[0]) | dates(apart[1])
        assert (together.until, together.ends) == min((alone.until, alone.ends) for alone in apart)


def test_nodes_with_the_same_release_share_a_sentence():
    """Three nodes with two releases give two ends of support."""
    found = answer_for(a="Debian 7", b="Debian 10", c="Debian 7")

    assert sorted(finding.last_day for finding in found.findings if finding.status == "not-supported") == ["2018-05-31", "2024-06-30"]


@pytest.mark.parametrize(
    ("facts", "words", "clause"),
    [
        ({"workload": "Exchange SE DAG"}, "Failover Clustering", "exchange-dag.failover-clustering"),
        ({"workload": "SQL Server 2022 FCI", "cloud": "Azure", "cluster": "WSFC"}, "as a guest", "windows-guests-on-hyper-v.releases"),
    ],
)
def test_a_passed_check_is_attributed_to_the_rule_that_says_it(facts, words, clause):
    """A rule that has the subject only in its scope, or that is mainly about something else, is not cited."""
    found = answer({**facts, "os": "Windows Server 2022", "nodes": ["a", "b"]})

    assert [check.clause for check in found.fine if words in check.text] == [clause]


@pytest.mark.parametrize(
    ("facts", "note"),
    [
        ({"os": "CentOS 7"}, "The date is known only from a secondary source."),
        ({"os": "Windows Server 2008 R2 SP1"}, "This rule is known only from an excerpt of the document."),
        ({"workload": "Exchange SE DAG", "cluster": {"witness": {"kind": "cloud"}}, "os": "Windows Server 2022"}, ""),
    ],
)
def test_an_objection_names_a_weak_source(facts, note):
    """The note is about the date if that has a weak source, else about the rule; the vendor's own page needs none."""
    assert answer({**facts, "nodes": ["a", "b"]}).findings[0].source_note == note


@pytest.mark.parametrize(("release", "is_said"), [("8.4", True), ("9.3", True), ("9.4", False), ("8.10", False)])
def test_the_headline_says_if_every_update_stream_of_a_minor_release_has_ended(release, is_said):
    """Update Services for SAP still run for RHEL 9.4."""
    found = answer({"cluster": "Pacemaker", "os": f"RHEL {release}", "nodes": ["a", "b"]})

    assert found.status == ("limited" if is_said else "supported")
    assert (f"All updates for RHEL {release} ended" in found.headline) == is_said


def test_the_end_of_all_updates_is_that_of_the_last_stream():
    """Standard updates for RHEL 8.4 ended in 2021, and Update Services for SAP in 2025."""
    found = answer({"cluster": "Pacemaker", "os": "RHEL 8.4", "nodes": ["a", "b"]})

    assert found.headline == "Limited support by Red Hat: All updates for RHEL 8.4 ended on 31 May 2025"


def test_an_objection_says_whether_its_rule_was_tested():
    """Text and JSON both say so. A case of its document makes the first rule fail; the second has no cases."""
    dag = {"workload": "Exchange SE DAG", "os": "Windows Server 2022", "nodes": 2, "witness": "cloud"}
    sbd = {"service": "Pacemaker", "os": "RHEL 9.8", "nodes": 2, "sbd_devices": 4, "sbd": True}
    tested, untested = (Advisor().check(facts, as_of="2026-12-27") for facts in (dag, sbd))

    assert "This rule was tested against its source." in tested.render(width=1000, full=True)
    assert "was not tested against" in untested.render(width=1000, full=True)
    assert [advice.plain()["findings"][0]["tested"] for advice in (tested, untested)] == [True, False]
