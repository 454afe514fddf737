"""Redundant words do not prevent "supported", but similar significant ones do. Dates and kinds of nodes are found anywhere."""

import json

import pytest

from schema_checks import validator
from supportable import Advisor
from supportable.ask.context.relevance import changes_meaning
from supportable.ask.deployments.reading import parse
from supportable.language.words import is_everyday, word_list

DAY = "2026-12-18"
ADVISOR = Advisor()
DAG = "Exchange SE DAG on Windows Server 2022"


def answer(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY).answer


@pytest.mark.parametrize(
    "words",
    [
        f"We have an {DAG} with eight members. Is eight allowed?",
        f"Our {DAG} has .NET 4.8. Are we supported if we leave .NET as it is?",
        f"I am not an expert. Is an {DAG} a supported pairing?",
        f"We run an {DAG} in Frankfurt. Is that supported?",
        "Is a SQL Server 2022 Always On group on Windows Server 2022 supported?",
    ],
)
def test_repetitions_and_everyday_words_keep_the_answer_supported(words):
    """A repetition, a negation about the writer, a town and an everyday word do not affect the answer."""
    assert answer(words).status == "supported"


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    "words",
    [
        f"Can an {DAG} with two members have two witnesses?",
        f"Our {DAG} has a file share witness. We do not use it. Is that supported?",
        f"Is an {DAG} supported on a goat?",
        f"Is zorblax supported with an {DAG}?",
        "There are two realms after the merger. I want a SQL Server 2022 FCI with a node in each. Supported?",
        "We have a production and a DMZ domain. I want a SQL 2022 FCI with one node there and one here. Supported?",
        "We have a blue and a green subnet. I want a Windows Server 2022 file server cluster with one node there and one here. Supported?",
        f"Can I defragment an {DAG}?",
    ],
)
def test_words_that_only_look_redundant_prevent_supported(words):
    """This covers the same count of something else, a negation that refers back, a platform, and unknown words."""
    assert answer(words).status != "supported"


def test_a_word_is_listed_once():
    listed = [word for name in ("frame", "plain", "parts", "everyday") for word in word_list(name)]

    assert len(listed) == len(set(listed))


def test_forms_of_everyday_words_need_no_entry_and_words_for_faults_have_none():
    assert is_everyday("apparently getting worried")
    assert list(filter(is_everyday, ("damaged", "flooded", "overdue", "stalled", "wonky"))) == []


def test_no_everyday_word_is_a_negation_count_or_comparison():
    """Everyday words are ignored in a question, so none of them may change its meaning."""
    assert [word for word in sorted(word_list("everyday")) if changes_meaning(word) and not word.startswith("un")] == []


@pytest.mark.parametrize(
    ("words", "day"),
    [
        ("In March 2021, was RHEL 7 supported?", "2021-03-31"),
        ("On 1 February 2022, could Exchange 2016 run on Server Core?", "2022-02-01"),
        ("In 2020, did Red Hat support RHEL 7?", "2020-12-31"),
        ("Exchange 2019 CU9 DAG, May 2021: supported?", "2021-05-31"),
        ("Was .NET 4.7.2 still permitted in November 2019?", "2019-11-30"),
        ("We built it in March 2021. Is RHEL 7 supported?", ""),
        ("RHEL 7 cluster installed in March 2021", ""),
    ],
)
def test_the_date_may_be_anywhere_in_a_question(words, day):
    """A time before the verb or in a note is the question's date; one that dates the system is not."""
    assert parse(words, DAY).day == day


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("words", "problem"),
    [
        ("SQL 2019 FCI, node1 Win2019, node2 Win2022, long term", "different releases"),
        ("May a SLE HA cluster run for good with one node on 15 SP6 with LTSS and the other on 15 SP7?", "different service packs"),
        ("The active node of our SQL Server 2022 FCI is at CU20. The passive one stays at CU15 for good. OK?", "different updates"),
        (f"One server of our {DAG} is in east.example.com and one in west.example.com. Is that supported?", "different domains"),
        (f"We have one forest with two child domains. I would like an {DAG} with a member in each. Can I do that?", "different domains"),
        ("Does Red Hat support a cluster with one node on RHEL 9.6 and one on RHEL 9.8?", "the nodes run RHEL 9.6 and RHEL 9.8"),
        ("May a RHEL 9 cluster have nodes in Frankfurt and Dublin?", "several sites"),
    ],
)
def test_two_kinds_of_nodes_are_found_however_far_apart_they_are_mentioned(words, problem):
    """Releases, updates, domains and towns that are given for some nodes and for the others are a difference between nodes."""
    found = answer(words)

    assert any(problem in text for text in (found.headline, *found.not_covered))


@pytest.mark.parametrize(
    ("words", "tried"),
    [
        ("May SQL Server 2025 run on SLES?", "SLES 1"),
        ("RHEL HA in Proxmox VE guests?", "RHEL 1"),
        ("Exchange 2007 SP1 SCC in June 2009?", "202"),
    ],
)
def test_a_release_that_was_only_tried_internally_is_not_named(words, tried):
    """An answer for any release names the series, and never a release that did not exist on its date."""
    found = answer(words)

    assert tried not in " ".join((found.headline, found.ends or "", *(fine.text for fine in found.fine if "SQL" not in fine.text)))


def test_support_by_other_vendors_does_not_answer_for_the_named_one():
    """A question to the hypervisor's vendor reports that its documents do not cover the case, although others do."""
    found = answer("Does Nutanix support a Windows Server 2022 file server cluster in guests of AHV?")

    assert found.status == "not-covered" and "the vendor of Nutanix AHV" in found.not_covered[0]
    assert answer("Windows Server 2022 file server cluster in guests of AHV").status == "supported"


@pytest.mark.system("validates a full report")
def test_a_topic_assumption_conforms_to_the_schema():
    """The schema of `check` allows an assumption that has no fields."""
    found = json.loads(ADVISOR.ask("SQL 2022 FCI on vSphere 8 with RDMs", as_of=DAY, known=DAY).render("json"))

    assert [] in [assumed["fields"] for assumed in found["answer"]["assumed"]]
    validator("verdict").validate(found)


@pytest.mark.parametrize(
    "words",
    [
        "How do I add disks to Storage Spaces Direct on Windows Server 2022?",
        "We want a clustered SMB share for Windows clients on Linux",
        "Exchange SE DAG on Linux",
        "DHCP failover cluster on Linux",
        "Exchange SE DAG, four members, on Linux",
        "Will Exchange 2016 ever work with our new forest? We cannot go to Exchange SE on Windows Server 2022 yet.",
    ],
)
def test_a_supported_answer_is_never_about_something_else(words):
    """A how-to question, a client's system and a release that the question is not about never give "supported"."""
    assert answer(words).status != "supported"


@pytest.mark.parametrize(
    ("words", "field"),
    [
        ("SLES 15 SP7 cluster with a standby in the DR site", "nodes.live_migration"),
        ("Windows Server 2022 cluster, managed from my PC", "cluster.sbd"),
    ],
)
def test_an_abbreviation_is_not_mistaken_for_the_singular_of_another(words, field):
    """DR is not DRS, and a PC is not `pcs`."""
    read = ADVISOR.ask(words, as_of=DAY, known=DAY).judgement.deployment

    assert field not in {name for part in read.parsed_phrases for name, _ in part.values}
    assert read.values["cluster.service"] == ("mscs" if "Windows" in words else "pacemaker")


def test_alternative_releases_are_not_a_mixed_cluster():
    """A list that is quoted from a page and a question about another release describe no nodes."""
    found = answer("The page says a cluster needs Windows Server 2012 or 2012 R2. Does a cluster work on 2019 and on 2022, too?")

    assert "cluster-rolling-upgrade.next-release" not in [finding.clause for finding in found.findings]
