"""What a text only mentions, plans or says of one part never makes a yes, and harmless remarks never cost one."""

import pytest

from prerequisites import INPUTS
from supportable import Advisor, read_files
from supportable.ask.deployments.reading import parse
from supportable.search.query import TEXT_MAX

ADVISOR = Advisor()
DAY = {"as_of": "2026-12-30", "known": "2026-12-30"}
FCI = "SQL Server 2022 FCI on Windows Server 2022"
SAP = (INPUTS / "second-application" / "sap-database-on-smb.yaml").read_text("utf-8")


def ask(words):
    return ADVISOR.ask(words, **DAY).answer


def check(text):
    return ADVISOR.check(read_files({"system.yaml": text.encode()}), **DAY).answer


@pytest.mark.parametrize(
    "remark",
    [
        "storage is unsupported",
        "nobody certified the hardware",
        "we forgot to pay for support",
        "we did not buy licenses",
        "one node has the latest version",
        "sites are far away",
        "test build",
    ],
)
def test_a_fault_in_plain_words_is_quoted_and_prevents_a_yes(remark):
    answer = ask(f"{FCI}, {remark}. Is this supported?")

    assert answer.status == "open"
    assert answer.not_understood == (remark,)


@pytest.mark.parametrize(
    "remark",
    [
        "my boss says the cluster is unsupported",
        "I forgot to mention that the hardware is almost new",
        "I know nothing about storage",
        "nothing fancy about the storage",
        "we replaced a bad disk",
        "one node is active",
        "one node runs the application",
        "data on hard disks",
    ],
)
def test_the_same_words_about_something_harmless_keep_the_yes(remark):
    assert ask(f"{FCI}, {remark}. Is this supported?").status == "supported"


def test_hard_disks_may_be_any_disks_but_spinning_ones_are_not():
    hana = "SAP HANA on SLES for SAP 15 SP7 Pacemaker in Azure"

    assert ask(f"{hana}, log volume on hard disks").status == "open"
    assert ask(f"{hana}, on spinning disks").status == "open"
    assert ask(f"{hana}, the old system had HDDs").status == "open"
    assert ask(f"{hana}, installation media on an HDD").status == "open"
    assert ask(f"{hana}, log volume sits on cheap spinning disks").status == "not-supported"


def test_nodes_on_one_host_are_virtual_machines():
    assert parse(f"{FCI}, all nodes on one host").deployment.values["cluster.nodes_share_host"] is True


def test_another_product_of_the_defender_family_is_not_the_antivirus():
    assert "uses.antivirus" in parse("Exchange SE with Defender").deployment.values
    assert "uses.antivirus" not in parse("Exchange SE with Defender for Identity").deployment.values


def test_a_safeguard_is_in_doubt_unless_its_words_affirm_it():
    doubted = [
        "fencing is on the to-do list",
        "we still have to set up STONITH",
        "fencing will be configured",
        "we could ignore fencing",
        "with broken fencing",
        "we have fencing, but it is broken",
        "fence_ipmilan is planned",
        "good luck instead of fencing",
        "ELS is under discussion",
    ]
    affirmed = [
        "fencing was tested last week",
        "fencing configured by our consultant",
        "we plan to build the cluster with fencing",
        "fencing enabled, but the runbook is missing",
        "fencing enabled. It will be audited next month",
        "covered by ELS",
        "we have ELS until the summer",
    ]

    assert [words for words in (*doubted, *affirmed) if parse(f"RHEL 7.9 cluster, {words}").deployment.unclear_inputs] == doubted


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("words", "quoted", "reply"),
    [
        ("RHEL 9 Pacemaker cluster, fencing is missing", "fencing is missing", "fencing: yes"),
        ("Can I run a RHEL 9 Pacemaker cluster and add fencing later?", "add fencing later", "fencing: yes"),
        ("2 node Hyper-V 2022 cluster, we lost the disk witness", "we lost the disk witness", "disk witness"),
        ("SQL Server 2016 SP3 on Windows Server 2019, should we buy ESU?", "should we buy ESU", "Extended Security Updates"),
    ],
)
def test_a_doubt_is_quoted_and_the_printed_reply_settles_it(words, quoted, reply):
    advice = ADVISOR.ask(words, **DAY)

    assert (advice.answer.status, advice.answer.findings) == ("open", ())
    assert f"`{quoted}`" in advice.answer.headline
    assert f"`{reply}`" in " ".join(advice.render().split())
    assert ask(f"{words}, {reply}").status == "supported"


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("system", "remark", "status"),
    [
        ("a RHEL 9 Pacemaker cluster with fencing", "The support contract ended last year.", "open"),
        ("a RHEL 9 Pacemaker cluster with fencing", "Our contract with Red Hat ended.", "open"),
        ("a 2 node Hyper-V 2022 cluster", "Quorum is just the two hosts.", "limited"),
        ("an Exchange SE DAG on Windows Server 2022 on vSphere 8", "The VMs get their RAM on demand.", "not-supported"),
        ("an Exchange SE DAG on Windows Server 2022 on vSphere 8", "The RAM grows and shrinks.", "open"),
        ("a SQL Server 2022 AG on Windows Server 2022 in Azure", "The witness is on a premium file share.", "open"),
    ],
)
def test_a_remark_in_everyday_words_can_withhold_the_yes(system, remark, status):
    assert ask(f"Is {system} supported?").status == "supported"
    assert ask(f"Is {system} supported? {remark}").status == status


def test_a_yes_says_how_it_read_a_safeguard_beside_unread_words():
    answer = ask("RHEL 9 Pacemaker cluster with SBD. The racks are in Frankfurt.")

    assert answer.status == "supported"
    assert "Read as in place today: `SBD`." in answer.details and "`The racks are in Frankfurt`" in answer.headline


@pytest.mark.parametrize("words", ["fencing is not there yet", "we never got round to fencing", "fencing absent"])
def test_no_reply_suggests_leaving_out_a_negation(words):
    text = " ".join(ADVISOR.ask(f"RHEL 9 Pacemaker cluster, {words}", **DAY).render().split())

    assert "[Fine]" not in text
    assert "without it" not in text and "without them" not in text


@pytest.mark.parametrize("nodes", [2, 3])
def test_an_edition_that_the_design_needs_is_a_condition(nodes):
    file = f"workload: SQL Server 2022 FCI\nos: Windows Server 2022\ncluster: WSFC\nnodes: {nodes}\n"

    for answer in (ask(f"{FCI}, {nodes} nodes"), check(file)):
        assert answer.status == "supported"
        assert ("if it is Enterprise edition" in answer.headline) == (nodes == 3)


def test_an_edition_of_either_product_is_asked_for_only_if_it_matters():
    assert ask(f"{FCI}, Standard edition, 3 nodes").questions[0].fields == ("workload.edition",)
    assert ask(f"{FCI}, Standard edition, 2 nodes").status == "supported"


def test_the_rules_of_an_application_reach_its_database():
    unknown_storage = SAP.replace(", storage: SMB share", "")
    group = unknown_storage.replace("failover cluster instance", "availability group")

    assert [problem.rule for problem in check(SAP).findings] == ["azure-sap-scenarios.database-storage"]
    assert check(unknown_storage).status == "open"
    assert check(group).status == "supported"
    assert check(group.replace("SAP NetWeaver", "Exchange")).status == "open"
    assert "Exchange Server 2019 ended" in check(group.replace("SAP NetWeaver", "Exchange 2019")).headline


def test_a_configuration_only_replica_beside_two_is_the_third():
    group = "workload: {release: SQL Server 2022, edition: Standard, topology: AG, replicas: 2}\nos: RHEL 9\ncluster: Pacemaker\n"
    third = "uses: [configuration-only replica]\n"

    assert check(f"{group}{third}nodes: 3\n").status == "supported"
    assert check(f"{group}{third}nodes: 2\n").status == "not-supported"
    assert check(f"{group}nodes: 3\n").status == "not-supported"


def test_a_proposed_upgrade_is_not_the_present_system():
    advice = ADVISOR.ask("We run SQL Server 2017 on Windows Server 2019. Can we upgrade the OS to 2025?", **DAY)

    assert advice.answer.status == "not-supported"
    assert "Upgrade SQL Server 2017 first. What you run today is supported until 12 October 2027." in advice.answer.details
    assert "Act now" not in advice.render() and not advice.answer.next_steps


def test_a_supported_proposal_does_not_hide_a_present_problem():
    answer = ask("We run SQL Server 2014 SP3 on Windows Server 2019 and want to upgrade to SQL Server 2022. Is that supported?")

    assert any("What you run today has a problem" in note for note in answer.details)


def test_the_saved_file_of_an_upgrade_has_its_target():
    advice = ADVISOR.ask("We want to upgrade our 2 node RAC on 12.2 SE2 to 19c SE2, still supported?", **DAY)

    assert advice.answer.status == check(advice.deployment_file()).status == "not-supported"


@pytest.mark.system("tries many systems")
def test_the_end_of_a_release_that_was_only_tried_is_no_problem():
    answer = ask("Can the nodes of a SQL Server FCI run on different ESXi versions?")

    assert "different versions of ESXi" in answer.headline
    assert not any(problem.last_day for problem in answer.findings)


def test_the_reply_on_a_minor_release_names_the_offer_that_extends_it():
    words = "When does support for RHEL 9.4 end?"

    assert "Extended Life Cycle (paid): until 30 April 2030 (planned date)." in ask(words).details
    assert ask(f"{words} ELC").headline == "RHEL 9.4 has fixes until 30 April 2030 (planned date), with Extended Life Cycle"


def test_an_end_date_needs_no_operating_system():
    answer = ask("MySQL 8.0 EOL date")

    assert "30 April 2026" in answer.headline and not answer.questions


def test_a_long_question_is_called_too_long():
    assert ask(FCI + " " * TEXT_MAX + "on floppies").details == ("No verdict: the question is too long. Shorten it to 4,000 characters.",)
