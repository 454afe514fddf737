"""Questions that need interpretation: dates, sums, ranges, changes, and mentions of things that the system does not have."""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from headline_rule import summary_of, without_quotation, without_yes_or_no
from supportable import Advisor
from supportable.ask.deployments.reading import parse

DAY = "2026-12-18"
ADVISOR = Advisor()


def answer(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY).answer


@pytest.mark.parametrize(
    ("words", "day"),
    [
        ("Will SQL 2019 be supported in 2028?", "2028-12-31"),
        ("Is SQL 2019 supported through February 2028?", "2028-02-29"),
        ("Is SQL 2019 supported after Q1 2027?", "2027-04-01"),
        ("Is SQL 2019 supported on March 1st, 2027?", "2027-03-01"),
        ("Will SQL 2019 be supported in January?", "2027-01-31"),
        ("Is SQL 2019 still supported next year?", "2027-12-31"),
        ("Can we keep SQL 2019 for another 18 months?", "2028-06-18"),
        ("Was Exchange 2016 supported in March 2024?", "2024-03-31"),
        ("May SQL 2022 run on Windows Server 2012 R2, in September 2023?", "2023-09-30"),
        ("Exchange 2010 SP1 DAG with vMotion in September 2011", "2011-09-30"),
        ("Exchange 2016 CU23, supported back on 2023-05-01?", "2023-05-01"),
        ("The audit covers 1 February 2024. We ran Exchange 2016. Was that supported then?", "2024-02-01"),
        ("We built it in March 2019 and left it in May 2024. Was Exchange 2016 supported?", ""),
        ("We built it in March 2019. Is Exchange 2016 supported?", ""),
        ("Is SQL 2019 supported in 2026?", ""),
        ("Is SQL 2019 supported on 31 February 2027?", ""),
        ("Were basic availability groups supported in 2016?", ""),
        ("Exchange 2016 DAG, installed in March 2019, still supported?", ""),
        ("Our lease runs until 2029. Is SQL 2019 supported?", ""),
    ],
)
def test_the_date_in_a_question_is_the_evaluation_date(words, day):
    """A time that includes today, refers to something else, could be a release number or is invalid leaves the date unchanged."""
    assert parse(words, DAY).day == day


def test_a_date_in_the_text_may_equal_the_evaluation_date():
    """The date is also recognised if `--as-of` is that same date."""
    words = "On 1 June 2024 we ran Exchange 2016 CU23. Was that supported then?"

    assert ADVISOR.ask(words, as_of="2024-06-01", known=DAY).answer.status == "supported"


@pytest.mark.system("writes several full reports")
def test_an_answer_for_another_date_names_it(command):
    """The command and the library use that date, and the headline and JSON show it."""
    words = "Was Exchange 2016 CU23 supported in March 2024?"
    report = json.loads(command("ask", words, "--as-of", DAY, "--known", DAY, "--format", "json").stdout)

    assert (report["as_of"], report["answer"]["status"]) == ("2024-03-31", "supported")
    assert report["answer"]["headline"] == answer(words).headline and answer(words).headline.startswith("Yes. As of 31 March 2024: ")


@pytest.mark.parametrize(
    ("words", "nodes"),
    [
        ("DAG with 10 servers in each of two datacenters", 20),
        ("DAG with 6 members per site, three sites", 18),
        ("A 16 member DAG, 8 members per site", 16),
        ("S2D with 10 nodes in Berlin and 7 in Munich", 17),
        ("Our S2D cluster has 16 nodes. Can I add two more?", 18),
        ("Our DAG has 16 members. Can we add another one?", 17),
        ("Our Hyper-V cluster has 14 hosts. We'd grow it to 20. Is that supported?", 20),
        ("Can an S2D cluster grow from 4 to 6 nodes?", 6),
        ("Our DAG has 20 members and a witness. Do we need two?", 20),
        ("An FCI with three nodes. Can I add two more disks?", 3),
        ("About 25 VMs, on two certified nodes with S2D.", 2),
        ("I patch two servers a night in our four-member DAG.", 4),
    ],
)
def test_nodes_are_added_up(words, nodes):
    """The cluster is evaluated at its total size; counts of other things do not change it."""
    assert len(parse(words).deployment.listing("nodes").items) == nodes


@pytest.mark.sampled(one_in=24)
@pytest.mark.parametrize(
    ("words", "plainly"),
    [
        ("Can we switch our Exchange SE DAG from a file share witness to a cloud witness?", "Exchange SE DAG with a cloud witness"),
        ("Can we replace the cloud witness of our Exchange SE DAG with a file share witness?", "Exchange SE DAG, file share witness"),
        ("Can we move SQL Server 2025 from SLES 15 to RHEL 9?", "SQL Server 2025 on RHEL 9"),
        ("Can we move SQL Server 2025 from RHEL 9 to SLES 15 SP7?", "SQL Server 2025 on SLES 15 SP7"),
        ("Can we move our RHEL 9 cluster from AWS to Azure?", "RHEL 9 cluster in Azure"),
        ("I know SQL 2025 is not supported on Server 2016. What about Server 2019?", "SQL 2025 on Windows Server 2019"),
        ("We decided against dynamic memory. Is Exchange SE supported on Hyper-V?", "Exchange SE on Hyper-V"),
        ("We have no budget for Enterprise. Can SQL 2022 Standard run a three-node FCI?", "SQL 2022 Standard FCI, 3 nodes"),
        ("SQL 2016 is out of support. Is SQL 2019 still supported?", "Is SQL 2019 still supported?"),
        ("Fencing was a problem, so we set stonith-enabled=false. Is this RHEL 9 cluster supported?", "RHEL 9 cluster, fencing off"),
        ("Can a RHEL 9 cluster use a qdevice instead of fencing?", "RHEL 9 cluster with a qdevice, without fencing"),
        ("We have no window before spring. Is SLES 15 SP7 still supported?", "Is SLES 15 SP7 still supported?"),
        ("SQL 2022 on Window Server 2025", "SQL 2022 on Windows Server 2025"),
        ("RHEL 9 cluster w/o STONITH?", "RHEL 9 cluster, fencing off"),
        ("Fencing kept resetting our RHEL 8.10 nodes, so we turned it off. Supported?", "RHEL 8.10 cluster, fencing off"),
        ("Windows Server 2025 cluster that has never been through Test-Cluster", "Windows Server 2025 cluster without validation"),
        ("We have two domains, with an Exchange SE server in each. Can they form a DAG?", "Exchange SE DAG in two domains"),
        (
            "We have one ESXi 8 host. Both nodes of a production SQL 2022 FCI would run on it. OK?",
            "production SQL 2022 FCI on ESXi 8, nodes on the same host",
        ),
        ("Windows Server 2025 cluster on PowerEdge R750s", "Windows Server 2025 cluster"),
        ("FSW on a Synology, 2022 cluster?", "Windows Server 2022 cluster, FSW on a Synology"),
        ("Is vSphere 9.1 a supported release?", "Is vSphere 9.1 still supported?"),
        ("OL8 nodes still supported?", "Is Oracle Linux 8 still supported?"),
        ("Isn't SQL 2022 supported on Server 2025?", "SQL 2022 on Windows Server 2025"),
        ("SQL 2022 on Windows Server 2019 or later", "SQL 2022 on Windows Server 2019, 2022 or 2025"),
    ],
)
def test_a_question_is_about_the_current_or_intended_system(words, plainly):
    """Former, rejected and merely mentioned systems are ignored; the answer is that of the plain question, and decided."""
    assert without_quotation(answer(words).headline) == without_yes_or_no(answer(plainly).headline)
    assert answer(words).status not in ("open", "not-covered")


@pytest.mark.parametrize(
    ("words", "plainly"),
    [
        ("I read that Exchange cannot use NFS. Is iSCSI supported for Exchange SE?", "Exchange SE on iSCSI"),
        ("I heard that GFS2 is dropped in RHEL 10. We run GFS2 on four RHEL 9 nodes. Supported?", "GFS2 on four RHEL 9 nodes"),
    ],
)
def test_reported_speech_never_reverses_the_answer(words, plainly):
    """The reply is the verdict of the plain question, or withholds it."""
    found = answer(words)

    assert answer(plainly).status == "supported"
    assert found.status in ("supported", "open") and not found.findings


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("words", "status"),
    [
        ("Does Broadcom support a RHEL 9 cluster with physical RDMs on vSphere 9.0?", "supported"),
        ("Does Red Hat support a RHEL 9 cluster with physical RDMs on vSphere 9.0?", "not-covered"),
        ("Is a RHEL 9 cluster with physical RDMs on vSphere 9.0 supported?", "not-covered"),
        ("Does Broadcom support a RHEL 9 cluster without fencing on vSphere 9.0?", "not-supported"),
    ],
)
def test_the_named_vendor_answers_if_only_another_has_no_rule(words, status):
    """The other vendor's lack of a rule is noted below the headline, and its prohibitions still apply."""
    assert answer(words).status == status
    assert status == "not-supported" or "RHEL 9 supported in guests on VMware vSphere 9.0?" in summary_of(answer(words))


def test_a_word_that_only_starts_with_a_known_name_states_nothing():
    """The word "PowerShell" is not parsed as the Power architecture."""
    assert "nodes.os.architecture" not in parse("Exchange SE with PowerShell", DAY).deployment.listing("nodes").items[0].values


def test_a_supported_answer_names_what_was_not_checked():
    """The user can see at once whether the question was misinterpreted."""
    assert answer("Can we move our RHEL 9 cluster from AWS to Azure?").headline.endswith("(not checked: `AWS`)")


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    "words",
    [
        "Our SQL 2022 FCI is Standard. Can it have three nodes like Enterprise?",
        "We have Windows Server 2022 Standard. Is S2D supported or is Datacenter needed?",
        "We run Windows Server 2016. Is Windows Server 2019 the minimum for SQL 2025?",
        "Our DAG is on Server 2019. Can the new member be on Server 2022?",
        "Our RHEL 9 cluster nodes are in AWS. Can a node be in Azure?",
        "I know a cloud witness is not supported for a DAG. Is that still true for Exchange SE?",
        "Our witness sits on DFS, which I know is not supported. Is a Windows 2022 cluster with iSCSI storage supported?",
        "We previously disabled fencing. Is our RHEL 9 cluster with a qdevice supported?",
        "The storage team won't give us anything but NFS. Can Exchange SE run on VMware with vMotion?",
        "Can we switch over our SQL 2022 FCI from Windows Server 2022 to RHEL 9?",
        "We upgraded our Exchange SE servers to Windows Server 2025. Supported?",
        "DAG with six members in Berlin, six in Munich and six in Hamburg",
        "Can we live migrate Exchange SE from VMware to Hyper-V?",
        "DAG with 10 members and 10 members",
        "SQL Server 2022 on Windows Server 2022 or older",
    ],
)
def test_nothing_that_the_system_has_is_ignored(words):
    """Something that remains in use, is only compared, or is done anyway prevents the answer "supported"."""
    assert answer(words).status != "supported"


@pytest.mark.parametrize(
    "words",
    [
        "We moved from vSphere 7 to 8.0. Is a Windows Server 2022 file cluster supported there?",
        "We went from XCP-ng 8.2 to 8.3. Is it still supported?",
        "Our scanner flags 15 SP6. The HANA cluster is on SLES for SAP 15 SP6. Are we still supported?",
    ],
)
def test_no_finding_is_about_a_release_that_the_system_does_not_have(words):
    """This covers a former host's release, and a system's service pack that could be mistaken for the product's."""
    assert not answer(words).findings


def test_the_operating_system_is_not_asked_for_if_it_cannot_change_the_answer():
    """A configuration that no document covers for any release is reported as not covered."""
    assert answer("SQL 2022 FCI on vSphere 9").status == "not-covered"


def test_a_question_about_mainstream_support_gets_both_dates():
    """After the first phase, support continues with limits (Microsoft's life-cycle data)."""
    found = answer("Is Windows Server 2019 still in mainstream support?")

    assert found.status == "limited" and "9 January 2024" in found.headline and found.until == "2029-01-09"


PARTS = (
    "from to move replace with instead of two 0 9999 more add nodes per site in each and May 2099 31 next year will . ? , RHEL 9 or later İ"
)


@pytest.mark.sampled(one_in=4)
@settings(max_examples=150)
@given(st.lists(st.sampled_from(PARTS.split()), max_size=12).map(" ".join))
def test_any_sequence_of_these_words_can_be_parsed(text):
    """Parsing never raises, and the date is either empty or a full ISO date."""
    assert len(parse(text, DAY).day) in (0, len(DAY))


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("words", "status", "in_headline"),
    [
        ("Does Red Hat support SQL 2022 AG on SLES", "not-covered", "Does Red Hat support this on SLES?"),
        ("Is Pacemaker on SLES supported by Red Hat?", "not-covered", "Does Red Hat support this on SLES?"),
        ("Does SUSE support SQL 2022 AG on RHEL 9", "not-covered", "Does SUSE support this on RHEL 9?"),
        ("Does Microsoft support Pacemaker on RHEL 9?", "not-covered", "Does Microsoft support this on RHEL 9?"),
        ("Does Microsoft support SQL 2022 AG on Ubuntu", "supported", "Ubuntu 22.04"),
        ("Does Red Hat support SQL 2022 AG?", "supported", "RHEL 8 or 9"),
        ("SQL 2022 AG on RHEL or SLES", "open", "supported with RHEL; undecided with SLES"),
        ("SQL 2022 AG on RHEL or Ubuntu", "supported", "RHEL or Ubuntu"),
        ("Red Hat cluster, RHEL 9 or SLES", "open", "not a verdict"),
    ],
)
def test_an_operating_system_that_is_named_is_never_dropped(words, status, in_headline):
    """A vendor's name implies its operating system only if no other is named, and one vendor's support does not imply another's."""
    found = answer(words)

    assert found.status == status and in_headline in found.headline
