"""Rules for Exchange and SQL Server, each tested on all releases to which it applies."""

import re

import pytest

from headline_rule import summary_of
from shipped import shipped_packs
from supportable import Advisor

DAY = "2026-12-18"
ADVISOR = Advisor()


def answer(release, system="Windows Server 2022", *, day=DAY, cluster="none", **workload):
    product = "sql-server" if release.startswith("sql") else "exchange-server"
    facts = {"workload": {"product": product, "release": release, **workload}, "cluster": cluster, "nodes": [{"name": "a", "os": system}]}
    return ADVISOR.check(facts, as_of=day, known=DAY).answer


def failed(found):
    return {finding.clause for finding in found.findings}


@pytest.mark.parametrize("service", ["none", "mscs"])
@pytest.mark.parametrize("release", ["2010", "2013", "2016", "2019", "subscription-edition"])
def test_exchange_needs_a_writable_domain_controller(release, service):
    """Having only read-only domain controllers fails with a citation, with or without a cluster."""
    clause = "exchange-requirements.writable-domain-controller"

    assert clause in failed(answer(release, cluster={"service": service, "writable_domain_controller": False}))
    assert clause not in failed(answer(release))


@pytest.mark.parametrize(
    ("year", "system", "service", "most"),
    [
        (2017, "Windows Server 2022", "mscs", 3),
        (2019, "Windows Server 2022", "none", 5),
        (2025, "Windows Server 2022", "mscs", 5),
        (2022, "RHEL 9", "pacemaker", 3),
    ],
)
def test_synchronous_replicas_have_a_limit(year, system, service, most):
    """The last number that the vendor allows for a release and system passes, and the next fails."""
    group = {"cluster": {"service": service}, "topology": "availability-group"}
    within, beyond = (failed(answer(f"sql-server-{year}", system, **group, synchronous_replicas=number)) for number in (most, most + 1))

    assert [clause.partition(".")[2] for clause in beyond - within] == ["synchronous-replicas"]


@pytest.mark.parametrize(
    ("release", "field", "real", "invented"),
    [
        ("subscription-edition", "cumulative_update", 0, 99),
        ("subscription-edition", "service_pack", 0, 1),
        ("sql-server-2017", "cumulative_update", 31, 32),
        ("sql-server-2019", "cumulative_update", 32, 33),
        ("sql-server-2022", "cumulative_update", 20, 99),
        ("sql-server-2022", "service_pack", 0, 1),
    ],
)
def test_an_update_that_does_not_exist_is_never_supported(release, field, real, invented):
    """A real update is supported; for a nonexistent one the answer asks whether it exists."""
    good, bad = (answer(release, day="2025-09-01", **{field: update}) for update in (real, invented))

    assert (good.status, bad.status) == ("supported", "not-covered")
    assert "Is there such an update?" in " ".join(bad.not_covered)


@pytest.mark.parametrize(("day", "oldest"), [("2021-07-01", 9), ("2023-01-01", 11), ("2025-03-01", 14), ("2025-09-01", 14)])
def test_two_updates_of_exchange_2019_are_in_support_on_any_day(day, oldest):
    """Only the latest two cumulative updates are supported; the one before them fails exactly one clause."""
    good, bad = (answer("2019", "Windows Server 2019", day=day, cumulative_update=number) for number in (oldest, oldest - 1))

    assert (good.status, bad.status, len(bad.findings)) == ("supported", "not-supported", 1)


@pytest.mark.parametrize(("pack", "day", "end"), [(1, "2010-01-01", "14 April 2009"), (2, DAY, "14 July 2015")])
def test_an_expired_windows_service_pack_is_reported_with_its_date(pack, day, end):
    """Each service pack of Windows Server 2003 R2 has its own end-of-support date."""
    found = answer("sql-server-2008", f"Windows Server 2003 R2 SP{pack}", day=day)

    assert any(end in finding.text for finding in found.findings)


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("year", ["2016", "2017", "2019", "2022", "2025"])
def test_upgrade_answers_match_the_cited_clause(year):
    """Every source release that the cited sentence lists is accepted for an in-place upgrade, and SQL Server 2005 is not."""
    says = next(clause.says for pack in shipped_packs() for clause in pack.clauses if clause.id == f"sql-server-{year}-upgrades.in-place")
    sources = re.findall(r"20\d\d(?: R2)?(?: SP\d)?", says.partition(" from ")[2].partition(";")[0])

    def status(source):
        return ADVISOR.ask(f"Can I upgrade SQL Server {source} in place to SQL Server {year}?", as_of="2025-12-01").answer.status

    assert len(sources) >= 4
    assert [source for source in sources if status(source) == "not-supported"] == []
    assert status("2005") == "not-supported"


@pytest.mark.parametrize(("release", "system", "update"), [("2016", "Windows Server 2016", 24), ("2019", "Windows Server 2022", 16)])
def test_an_exchange_update_after_the_final_one_is_never_supported(release, system, update):
    """No table lists an update after the last one of a release."""
    assert answer(release, system, day="2025-09-01", cumulative_update=update).status != "supported"


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    "question",
    [
        "Does Exchange SE support a 5 TB mailbox?",
        "Is a 10 TB database on MBR supported with Exchange SE?",
        "Can I host the SSRS database on SQL Server 2022 on RHEL 9?",
    ],
)
def test_a_topic_rule_does_not_extend_beyond_its_clause(question):
    """The size of a database is not that of a mailbox or partition, and a missing service does not rule out its databases."""
    assert ADVISOR.ask(question, as_of=DAY, known=DAY).answer.status in ("open", "not-covered")


@pytest.mark.parametrize(("release", "update", "system"), [("2013", 24, "2012 R2"), ("2016", 24, "2016"), ("2019", 16, "2022")])
def test_a_nonexistent_update_is_not_reported_as_another_problem(release, update, system):
    """The answer asks whether there is such an update, and blames no table that ends before it."""
    found = answer(release, f"Windows Server {system}", day="2023-01-01", cumulative_update=update)

    assert not found.findings and "such an update" in found.headline


@pytest.mark.parametrize(("year", "last_day"), [(2014, "2024-07-09"), (2016, "2026-07-14")])
def test_paid_updates_extend_only_the_editions_for_which_they_are_sold(year, last_day):
    """Support for Express edition ends with its release, even with Extended Security Updates."""

    def status(edition, day):
        return answer(f"sql-server-{year}", "Windows Server 2019", day=day, edition=edition, extended_support="ESU").status

    assert (status("standard", DAY), status("express", DAY)) == ("supported", "not-supported")
    assert not answer(f"sql-server-{year}", "Windows Server 2019", day=last_day, edition="express").findings


@pytest.mark.parametrize(
    ("words", "title"),
    [
        ("SQL Server 2012 Standard FCI with 3 nodes", "Editions of SQL Server 2012"),
        ("SQL Server 2008 R2 Express FCI", "Editions of SQL Server 2012"),
        ("Exchange 2010 SP3 with NTFS compression", "Understanding Storage Configuration"),
    ],
)
def test_a_feature_restricted_in_later_releases_is_not_covered_without_its_document(words, title):
    """The headline names the missing document that would decide the question."""
    found = ADVISOR.ask(f"{words} on Windows Server 2012 R2", as_of="2019-03-01", known=DAY).answer

    assert found.status == "not-covered" and title in found.headline


@pytest.mark.parametrize(("day", "status"), [("2023-01-10", "supported"), ("2023-01-11", "not-supported")])
def test_coexistence_needs_a_currently_supported_update(day, status):
    """Exchange 2016 CU22 can coexist with 2019 until CU23 is its only supported update."""
    assert ADVISOR.ask("Can Exchange 2019 coexist with Exchange 2016 CU22?", as_of=day, known=DAY).answer.status == status


@pytest.mark.parametrize(
    ("year", "system", "last_without", "first_with"),
    [
        (2022, "RHEL 9", "2023-11-15", "2023-11-16"),
        (2025, "RHEL 10", "2026-01-28", "2026-01-29"),
        (2019, "Ubuntu 20.04", "2021-04-05", "2021-04-06"),
    ],
)
def test_a_distribution_is_supported_from_the_release_of_the_required_update(year, system, last_without, first_with):
    """Updates are assumed to be current only if the required one had been released."""
    before, then = (answer(f"sql-server-{year}", system, day=day) for day in (last_without, first_with))

    assert (failed(before), then.status) == ({"kb5122767.released"}, "supported")


def group(system, service, releases, **workload):
    nodes = [{"name": f"n{place}", "os": system, "workload_release": f"sql-server-{year}"} for place, year in enumerate(releases)]
    workload = {"product": "sql-server", "release": "sql-server-2022", "topology": "availability-group", **workload}
    facts = {"workload": workload, "cluster": {"service": service, "rolling_upgrade": "none"}, "nodes": nodes}
    return ADVISOR.check(facts, as_of=DAY, known=DAY).answer


@pytest.mark.parametrize("nodes", [2, 5, 8])
def test_each_replica_needs_its_own_node(nodes):
    """As many replicas as nodes are supported, and one more is not."""
    found = [group("Windows Server 2022", "mscs", [2022] * nodes, replicas=count).status for count in (nodes, nodes + 1)]

    assert found == ["supported", "not-supported"]


@pytest.mark.parametrize(("system", "service"), [("Windows Server 2022", "mscs"), ("RHEL 8", "pacemaker")])
def test_replicas_of_two_releases_are_not_supported(system, service):
    """Outside a rolling upgrade, replicas must run the same release under any cluster service."""
    assert group(system, service, [2019, 2022, 2022]).status == "not-supported"


def test_a_question_about_sles_shows_where_sql_server_runs():
    """SLES 16, which no release supports, is not assumed; the answer shows the table's service packs or the missing document."""
    any_release, newest = (ADVISOR.ask(f"SQL 2022 AG on {system}", as_of=DAY, known=DAY).answer for system in ("SLES", "SLES 15 SP7"))

    assert "SP1 to SP4" in summary_of(any_release)
    assert any("ends with SP4" in text for text in newest.looked_for)


def test_mount_points_are_not_covered_because_two_documents_conflict():
    """The policy rules them out and refers to the guide that supports them: the answer names both, and gives no yes or no."""
    found = ADVISOR.ask("SQL Server 2022 FCI with mount points", as_of=DAY, known=DAY).answer

    assert found.status == "not-covered"
    assert "support policy" in " ".join(found.not_covered) and "installation guide" in " ".join(found.not_covered)


@pytest.mark.parametrize(
    "stated", [{"edition": "developer", "production": True}, {"edition": "enterprise", "basic_availability_group": True}]
)
def test_an_edition_is_not_supported_outside_its_purpose(stated):
    """Developer edition is not for production, and basic groups belong to Standard edition."""
    assert group("Windows Server 2022", "mscs", [2022, 2022], **stated).status != "supported"


DAG = {"workload.product": "exchange-server", "workload.release": "subscription-edition", "cluster.service": "mscs"}
SQL = {"workload.product": "sql-server", "workload.release": "sql-server-2022", "cluster.service": "mscs"}
INSTANCE = {**SQL, "workload.topology": "failover-cluster-instance"}
GROUP = {**SQL, "workload.topology": "availability-group"}
WINDOWS = {"os": "Windows Server 2022"}
GUEST = {**WINDOWS, "hypervisor": "hyper-v"}


def checked(facts, node, count=2):
    return ADVISOR.check({**facts, "nodes": [{"name": f"n{number}", **node} for number in range(count)]}, as_of=DAY, known=DAY).answer


@pytest.mark.parametrize(
    ("usual", "node", "count", "field", "within", "beyond"),
    [
        (DAG, WINDOWS, 2, "workload.file_system", "refs", "other"),
        (DAG, WINDOWS, 2, "directory.newest_server_release", "windows-server-2012-r2", "windows-server-2012"),
        (DAG, GUEST, 2, "cluster.shared_storage", "none", "vhd-set"),
        ({**DAG, "cluster.service": "none"}, {**WINDOWS, "only_mailbox_role": True}, 1, "domain_role", "member-server", "workgroup"),
        (INSTANCE, WINDOWS, 2, "workload.file_system", "refs", "other"),
        (INSTANCE, WINDOWS, 2, "workload.instances", 50, 51),
        (INSTANCE, GUEST, 2, "cluster.shared_storage", "vhd-set", "none"),
        ({**INSTANCE, "cluster.shared_storage": "none"}, GUEST, 2, "cluster.storage_spaces_direct", True, False),
        ({**INSTANCE, "cluster.shared_storage": "none"}, GUEST, 2, "replication.mechanism", "third-party", "none"),
        ({**INSTANCE, "cluster.service": "pacemaker"}, {"os": "RHEL 9"}, 2, "workload.instances", 1, 2),
        (GROUP, WINDOWS, 2, "workload.synchronous_replicas", 2, 3),
        ({**GROUP, "workload.edition": "standard"}, WINDOWS, 3, "workload.synchronous_replicas", 2, 3),
    ],
)
def test_one_value_beyond_the_vendors_limit_prevents_support(usual, node, count, field, within, beyond):
    """A typical cluster is supported with a value that the vendor allows, and not with the next one."""

    def status(value):
        stated = ({**usual, field: value}, node) if "." in field else (usual, {**node, field: value})
        return checked(*stated, count).status

    assert status(within) == "supported"
    assert status(beyond) != "supported"


@pytest.mark.parametrize(
    ("facts", "node"),
    [
        ({**GROUP, "workload.replicas": 11}, {}),
        (GROUP, {"domain_role": "domain-controller"}),
        (INSTANCE, {"domain_role": "domain-controller"}),
        ({**INSTANCE, "cluster.writable_domain_controller": False}, {}),
        ({**INSTANCE, "workload.own_group": False}, {}),
    ],
)
def test_a_failure_on_every_windows_release_needs_no_release(facts, node):
    """The Windows cluster service is enough information if the Windows release cannot change the answer."""
    assert checked(facts, node, 11).status in ("limited", "not-supported")


LINUX = {"os": "RHEL 9"}


@pytest.mark.parametrize(
    ("facts", "node", "most"),
    [
        (INSTANCE, WINDOWS, 16),
        ({**INSTANCE, "workload.edition": "standard"}, WINDOWS, 2),
        ({**INSTANCE, "workload.edition": "standard", "cluster.service": "pacemaker"}, LINUX, 2),
    ],
)
def test_possible_owners_are_asked_for_above_the_node_limit(facts, node, most):
    """Above the node limit of its edition, an instance is supported only if its possible owners are stated and within the limit."""
    beyond = checked(facts, node, most + 1)

    assert checked(facts, node, most).status == "supported"
    assert (beyond.status, beyond.questions[0].fields) == ("open", ("workload.possible_owners",))
    assert checked({**facts, "workload.possible_owners": most}, node, most + 1).status == "supported"


@pytest.mark.parametrize(
    ("facts", "status"),
    [
        (INSTANCE, "not-supported"),
        ({**INSTANCE, "cluster.storage_spaces_direct": True}, "supported"),
        ({**INSTANCE, "replication.mechanism": "third-party"}, "not-covered"),
        ({**INSTANCE, "replication.mechanism": "third-party", "cluster.geographically_dispersed": True}, "supported"),
        (GROUP, "supported"),
    ],
)
def test_an_instance_can_use_local_disks_only_if_pooled_or_replicated(facts, status):
    """Direct-attached disks are never supported by themselves where the nodes have to share their storage."""
    assert checked(facts, {**WINDOWS, "data_storage": "direct-attached"}).status == status


@pytest.mark.parametrize(
    ("facts", "node", "status"),
    [
        (INSTANCE, {**WINDOWS, "data_compressed": True}, "not-supported"),
        (INSTANCE, {**WINDOWS, "data_encrypted_by_efs": True}, "not-supported"),
        ({**GROUP, "cluster.service": "pacemaker", "workload.file_system": "other"}, LINUX, "limited"),
        ({**SQL, "cluster.service": "none", "workload.file_system": "other"}, {"os": "Ubuntu 22.04"}, "limited"),
        ({**GROUP, "cluster.service": "pacemaker", "workload.release": "sql-server-2017"}, {"os": "RHEL 8"}, "supported"),
    ],
)
def test_a_clearly_documented_fact_gets_a_decided_answer(facts, node, status):
    """A stated fact on which a page is clear is neither open nor not covered."""
    assert checked(facts, node, 3).status == status


def test_workgroup_nodes_do_not_mix_with_domain_members():
    """The later page prohibits the mix, and the answer cites the earlier one as a contradiction; a typed question gets the same status."""
    nodes = [{"name": role, "domain_role": role, **WINDOWS} for role in ("member-server", "stand-alone-server")]
    mixed = ADVISOR.check({**GROUP, "nodes": nodes}, as_of=DAY, known=DAY).answer
    from_question = ADVISOR.ask("SQL Server 2022 AG with one node in a workgroup and the others in a domain", as_of=DAY, known=DAY).answer

    assert (mixed.status, from_question.status, len(mixed.contradictions)) == ("not-supported", "not-supported", 1)
    assert checked(GROUP, {**WINDOWS, "domain_role": "stand-alone-server"}).status == "supported"


CCR, SCC = "cluster-continuous-replication", "single-copy-cluster"


@pytest.mark.parametrize(
    ("topology", "count", "cluster", "node", "status"),
    [
        (CCR, 2, {"geographically_dispersed": True}, {}, "supported"),
        (SCC, 8, {}, {}, "supported"),
        (SCC, 9, {}, {}, "not-supported"),
        (CCR, 4, {}, {}, "limited"),
        (SCC, 2, {"validation": "failed"}, {}, "not-supported"),
        (CCR, 2, {}, {"data_storage": "network-attached"}, "not-supported"),
        (CCR, 2, {}, {"data_storage": "dynamic-virtual-disk"}, "not-covered"),
        (CCR, 2, {}, {"data_compressed": True}, "not-covered"),
        (CCR, 2, {"witness": {"kind": "cloud"}}, {}, "not-covered"),
    ],
)
def test_exchange_2007_on_windows_server_2008_depends_on_validation(topology, count, cluster, node, status):
    """There is no question about a catalogue that lists no such cluster; an uncovered point names a document."""
    workload = {"product": "exchange-server", "release": "2007", "topology": topology}
    nodes = [{"name": f"n{number}", "os": "Windows Server 2008", **node} for number in range(count)]
    found = ADVISOR.check({"workload": workload, "cluster": {"service": "mscs", **cluster}, "nodes": nodes}, as_of="2011-06-30", known=DAY)

    assert found.answer.status == status
    assert bool(found.answer.silent or found.answer.looked_for) is (status == "not-covered")


@pytest.mark.parametrize(
    ("release", "system", "day"),
    [
        ("2010", "Windows Server 2008 R2", "2015-01-01"),
        ("2013", "Windows Server 2012 R2", "2019-01-01"),
        ("subscription-edition", "Windows Server 2022", DAY),
    ],
)
def test_exchange_with_a_sql_server_edition_is_not_covered(release, system, day):
    """An edition that Exchange never had is not supported."""
    assert answer(release, system, day=day, edition="standard").status == "supported"
    assert answer(release, system, day=day, edition="web").status == "not-covered"


@pytest.mark.parametrize(("release", "day"), [("2003", "2015-01-01"), ("2007", "2018-01-01")])
def test_an_end_of_support_was_known_on_its_date(release, day):
    """An expired release is also reported as expired with only the data published by then."""
    facts = {"workload": {"product": "exchange-server", "release": release}, "cluster": "none"}

    assert "glo-lifecycle-dates.exchange" in failed(ADVISOR.check(facts, as_of=day, known=day).answer)


def test_coexistence_reports_that_the_older_release_has_expired():
    """A supported answer for two releases in one organisation says that one of them is out of support."""
    assert "ended on 14 October 2025" in summary_of(ADVISOR.ask("Can Exchange SE RTM coexist with Exchange 2019 CU15?", as_of=DAY).answer)
