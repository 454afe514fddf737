"""Each question form listed in `docs/reference/asking.md` gets the documented answer."""

import pytest

from headline_rule import summary_of, without_quotation
from supportable import Advisor
from supportable.ask.deployments.reading import parse, stated_facts

pytestmark = pytest.mark.quick

DAY = "2026-12-18"
ADVISOR = Advisor()
DAG = "Exchange SE DAG on Windows Server 2022"
CLUSTER = "Windows Server 2022 cluster"


def answer(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY).answer


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("words", "status", "said"),
    [
        # No release, a topic, no distribution, no hypervisor.
        ("SQL Server 2025 on Windows", "supported", "Windows Server 2019, 2022 or 2025"),
        ("S2D over iSCSI on Windows Server 2022", "not-supported", ""),
        ("upgrade SQL 2019 to 2022", "supported", ""),
        ("Pacemaker cluster with 3 nodes", "supported", "RHEL or SLES"),
        (f"{DAG} in VMs", "supported", "Hyper-V"),
        # Lists and ranges.
        ("SQL 2025 on Windows Server 2016 or 2019", "open", "not supported with Windows Server 2016; supported with Windows Server 2019"),
        ("SQL 2017 on Windows Server 2019 or later", "open", "not supported with Windows Server 2025"),
        ("SQL Server 2019 or later on Windows Server 2025", "supported", ""),
        ("SQL 2017 or 2019 on Windows Server 2022 or 2025", "open", "not supported with SQL Server 2017 (Windows Server 2025)"),
        # Limits and last days.
        ("How many nodes can a RHEL 9 cluster have?", "supported", "Up to 32 nodes"),
        (f"How many members can an {DAG} have?", "supported", "Up to 16 nodes"),
        ("RHEL 8 end of life?", "supported", "31 May 2029"),
        ("Is SQL Server 2019 still supported?", "supported", "January 2030"),
        ("Is Windows Server 2019 in mainstream support?", "limited", "9 January 2024"),
        # A vendor.
        ("Does Broadcom support a RHEL 9 cluster with physical RDMs on vSphere 9.0?", "supported", "Not covered by the other vendors"),
        ("Does Broadcom support a RHEL 9 cluster without fencing on vSphere 8?", "not-supported", "Red Hat"),
        # Times.
        ("Will SQL 2019 be supported in 2028?", "supported", "As of 31 December 2028"),
        ("Was Exchange 2016 CU23 supported in March 2024?", "supported", "As of 31 March 2024"),
        ("Is SQL 2019 still supported next year?", "supported", "As of 31 December 2027"),
        # Nodes that differ.
        ("SQL 2019 FCI, node1 Win2019, node2 Win2022", "open", "only during a rolling upgrade"),
        ("Exchange SE DAG, node1 Win2019, node2 Win2022", "not-supported", "Windows Server 2019 and Windows Server 2022"),
        ("RHEL cluster, node 1: RHEL 8, node 2: RHEL 9", "not-supported", "RHEL 8 and RHEL 9"),
        (f"{DAG}, one in east.example.com and one in west.example.com", "limited", "east.example.com and west.example.com"),
        ("RHEL 9 cluster in Frankfurt and Dublin", "not-covered", "several sites"),
        ("RHEL 9 cluster, one node in New York and one in San Jose", "not-covered", "several sites"),
    ],
)
def test_each_question_form_gets_its_verdict(words, status, said):
    """The reply is a verdict, and the point is in its headline or directly below."""
    found = answer(words)

    assert (found.kind, found.status) == ("verdict", status) and said in summary_of(found)


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("words", "plainly"),
    [
        (f"Do I need a witness for a two-member {DAG}?", f"two-member {DAG} without a witness"),
        ("Does a RHEL 9 cluster need fencing?", "RHEL 9 cluster without fencing"),
        ("Is fencing required in a RHEL 9 cluster?", "RHEL 9 cluster without fencing"),
        ("Exchange SE DAG members: must they run the same OS?", "Exchange SE DAG members with different operating systems"),
        (f"May an {DAG} be in Frankfurt and Dublin?", f"{DAG} in two sites"),
        (f"Can an {DAG} have more than 16 members?", f"{DAG} with 17 members"),
        ("Can a RHEL 9 cluster have more than 31 nodes?", "RHEL 9 cluster with 32 nodes"),
        # Changes.
        ("Can we move our RHEL 9 cluster from AWS to Azure?", "RHEL 9 cluster in Azure"),
        (f"Can a {CLUSTER} change from a disk witness to a cloud witness?", f"{CLUSTER} with a cloud witness"),
        (f"Can an {DAG} replace its file share witness with a cloud witness?", f"{DAG} with a cloud witness"),
        (f"We moved our {CLUSTER} from vSphere 7 to 8. Supported?", f"{CLUSTER} on vSphere 8"),
        # Greetings, addresses, typing mistakes, repetitions and small talk.
        (f"Hi all, quick question: is an {DAG} suported? See https://example.com/exchange-2010. Thanks, Priya", DAG),
        (f"Guten Morgen, kurze Frage: Wird eine {DAG} unterstützt? Vielen Dank im Voraus!", DAG),
        ("Hallo zusammen, läuft SQL Server 2017 auf Windows Server 2025? Viele Grüße", "SQL Server 2017 on Windows Server 2025"),
        ("RHEL 9 cluster, three nodes in London. Is the cluster on RHEL 9 in London supported?", "RHEL 9 cluster, three nodes"),
        # Stories.
        ("Our RHEL 9 cluster was built by a contractor. Fencing is disabled. Is that supported?", "RHEL 9 cluster without fencing"),
        ("We have SQL Server 2014 today. Is SQL Server 2022 supported on Windows Server 2025?", "SQL Server 2022 on Windows Server 2025"),
    ],
)
def test_a_question_form_gets_the_same_answer_as_the_plain_question(words, plainly):
    """Both are decided, with the same headline. That of a requirement says what happens without it."""
    found, plain = answer(words), answer(plainly)

    if found.about == "point" and found.findings:
        assert found.headline.startswith("Yes. ") and found.status == plain.status
        assert [problem.text for problem in found.findings] == [problem.text for problem in plain.findings]
    else:
        assert without_quotation(found.headline) == without_quotation(plain.headline)
    assert found.kind == "verdict" and found.status not in ("open", "not-covered")


@pytest.mark.parametrize(
    "words",
    [
        f"{DAG} with nine members in each site",
        f"{DAG}, 16 nodes, add two more",
        f"{DAG} with ten members in one site and eight in the other",
        f"{DAG} with six members in Berlin, six in Munich and six in Hamburg",
        f"Can our {DAG} with 12 members grow to 18?",
    ],
)
def test_node_counts_are_summed_before_evaluation(words):
    """Each question adds up to 18 nodes, which exceeds the limit of 16."""
    assert len(parse(words).deployment.listing("nodes").items) == 18
    assert "more than 16 members" in answer(words).headline


@pytest.mark.parametrize(
    ("words", "field"),
    [
        (f"{DAG} in Frankfurt with users in Dublin", "cluster.geographically_dispersed"),
        (f"{CLUSTER} in Frankfurt with the witness in Dublin", "cluster.geographically_dispersed"),
        (f"{DAG} in east.example.com with the witness in west.example.com", "nodes.domain"),
    ],
)
def test_the_location_of_something_else_does_not_make_nodes_differ(words, field):
    """The location of users or of a witness does not make a cluster geographically dispersed."""
    assert field not in stated_facts(parse(words).deployment)


def test_a_list_of_more_than_four_is_never_supported():
    """A list of more than four releases is not evaluated item by item, so it cannot be reported as supported."""
    assert answer("SQL Server 2014, 2016, 2017, 2019 or 2022 on Windows Server 2019").status != "supported"


def test_an_unrecognised_word_in_the_question_gets_the_closest_rules():
    """The reply lists rules instead of a verdict, and names the word."""
    found = answer(f"Is an {DAG} supported with Frobnicator?")

    assert (found.kind, found.status) == ("rules", "open") and "Frobnicator" in found.not_understood
