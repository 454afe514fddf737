"""What an input says of its system is never dropped, and no suggested reply contradicts it."""

from pathlib import Path

import pytest

from supportable import Advisor, read_files

ADVISOR = Advisor()
INPUTS = Path(__file__).parents[1] / "inputs" / "fitting-replies"
WINDOWS = "os: Windows Server 2019\ncluster: Windows Failover Clustering\nnodes: 2\n"
INSTANCE = f"application: SQL Server 2022 Standard FCI\n{WINDOWS}"


def check(*names, **texts):
    files = {name: (INPUTS / name).read_text() for name in names} | {f"a.{ending}": text for ending, text in texts.items()}
    return ADVISOR.check(read_files(files), as_of="2027-01-01")


def show(advice):
    return " ".join(advice.render().split())


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("role", ["role: application server", "roles: AD DS", "app: IIS", "workload: file server", "service: DHCP server"])
@pytest.mark.parametrize(
    "application", ["application: SQL Server 2014 Enterprise", "database: SQL Server 2014", "workload.release: sql-server-2014"]
)
def test_a_role_does_not_replace_the_application(application, role):
    for lines in (f"{application}\n{role}", f"{role}\n{application}"):
        answer = check(yaml=f"{WINDOWS}{lines}\n").answer
        assert answer.group == "act-now" and "SQL Server 2014" in answer.headline


@pytest.mark.parametrize(
    ("line", "may_run"),
    [
        ("description: SQL Server 2014 cluster for orders", True),
        ("notes: [Exchange 2019 mailbox server]", True),
        ("purpose: SQL 2012 for ERP", True),
        ("description: migrating from SQL Server 2012", True),
        ("description: upgraded to SQL Server 2014", True),
        ("description: upgraded SQL Server 2008 to 2014", True),
        ("description: migrated from Db2 9.7 to 10.5", True),
        ("description: formerly MySQL 5.6, now 5.7", True),
        ("description: migrated from SQL Server 2012 last year", False),
        ("description: migrated from SQL Server 2012 to 2 new hosts", False),
        ("description: upgraded SQL Server 2012 to 2022", False),
        ("description: upgraded SQL Server 2012 to SQL Server 2022", False),
        ("description: SQL Server 2022 for reporting, since 2016", False),
    ],
)
def test_an_ended_release_in_a_description_withholds_the_yes_unless_it_is_former(line, may_run):
    advice = check(yaml=f"{WINDOWS}{line}\n")

    assert advice.answer.group == ("unknown" if may_run else "fine")
    assert ("only mentioned; ended" in show(advice)) == may_run


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("sentence", "ended"),
    [
        ("Our Exchange 2019 DAG lost quorum last night.", "Exchange Server 2019"),
        ("We run SQL Server 2014 here.", "SQL Server 2014"),
        ("We are upgrading our Exchange 2019 DAG to Exchange SE.", "Exchange Server 2019"),
        ("Our Exchange 2019 DAG was migrated from Exchange 2013.", "Exchange Server 2019"),
        ("We run Exchange 2019.\nWe have bought Exchange SE.", "Exchange Server 2019"),
        ("We are upgrading PostgreSQL 12 to 16.", "PostgreSQL 12"),
        ("We upgraded from SQL Server 2012 to 2014.", "SQL Server 2014"),
        ("Our Exchange SE DAG lost quorum last night.", ""),
        ("We migrated from SQL Server 2012 last year.", ""),
        ("We upgraded from SQL Server 2012 to 2022.", ""),
    ],
)
def test_an_ended_release_above_pasted_output_withholds_the_yes(sentence, ended):
    ticket = f"{sentence}\n\n{(INPUTS / 'windows.txt').read_text()}"
    advice = check(txt=ticket)

    assert advice.answer.status == ("open" if ended else "supported")
    if ended:
        assert f"`workload.release: {ended}`" in show(advice) and "no application" not in show(advice)
        assert check(txt=ticket, yaml=f"workload.release: {ended}\n").answer.group == "act-now"


def test_a_shortened_table_keeps_its_product():
    answer = check("windows.txt", "exchange-table.txt").answer

    assert (answer.status, answer.stack[0].product, answer.questions[0].fields) == ("open", "Exchange Server", ("workload.release",))


def test_a_named_file_without_facts_stands_below_the_headline():
    assert check("windows.txt", "server-properties.txt").answer.notes == ("Not read: no fact was found in server-properties.txt.",)


def test_the_reply_to_a_missing_release_is_output():
    text = show(check("corosync.conf"))

    assert "Windows" not in text and "Run `cat /etc/os-release`, and add the output" in text


def test_clusterware_asks_for_its_database():
    advice = check("clusterware.txt")

    assert advice.answer.status == "open" and "`workload.product: Oracle Database`" in show(advice)
    assert check("clusterware.txt", yaml="workload.product: Oracle Database\n").answer.status == "open"
    assert check("clusterware.txt", yaml="application: Oracle Database 19c RAC\n").answer.status == "supported"


@pytest.mark.parametrize(("agent", "cloud"), [("azure-lb", "azure"), ("aws-vpc-move-ip", "aws"), ("gcp-vpc-move-vip", "google-cloud")])
def test_the_agent_of_a_cloud_shows_that_cloud(agent, cloud):
    advice = check(txt=(INPUTS / "azure-sbd.txt").read_text().replace("azure-lb", agent))

    assert advice.judgement.deployment.nodes[0].values["nodes.cloud"] == cloud


@pytest.mark.parametrize(
    ("domain", "group"), [("WORKGROUP", "act-now"), ("workgroup", "act-now"), ("none", "act-now"), ("corp.example", "fine")]
)
def test_a_workgroup_is_no_domain(domain, group):
    assert check(yaml=f"{INSTANCE}domain: {domain}\n").answer.group == group


@pytest.mark.parametrize(
    ("system", "value", "status"), [("RHEL 9", "none", "open"), ("RHEL 9", "Premium", "supported"), ("SLES 15 SP7", "none", "supported")]
)
def test_no_subscription_is_a_doubt_where_a_rule_needs_one(system, value, status):
    assert check(yaml=f"os: {system}\ncluster: Pacemaker\nnodes: 2\nsubscription: {value}\n").answer.status == status


def test_the_traps_stand_above_the_offer_to_accept_a_line():
    text = show(check(yaml=f"{INSTANCE}other_roles: [AD DS, DNS]\n"))

    assert text.index("No node is a domain controller") < text.index("accept_unchecked")


def test_acceptance_is_not_offered_where_a_doubt_would_remain():
    text = show(check(yaml=f"{INSTANCE}witness: file share\nwitness_path: DFS namespace\n"))

    assert "Is the witness share on DFS?" in text and "accept_unchecked" not in text and "witness is not on DFS" not in text
