"""Classes of wrong answers, each tested over the whole catalogue, so that new releases are covered automatically."""

from collections.abc import Iterator
from itertools import product

import pytest

from answer.systems import DAY, SOURCE, SYSTEMS, deployment
from answer.test_knowledge import ADVISOR, NO, advice, sql_server
from shipped import shipped_packs
from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.evaluation.context import context_of
from supportable.answer.judgement import Judgement
from supportable.answer.make import answer_of
from supportable.authoring.testing.examples import example_deployment
from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment
from supportable.facts.fact import NameList, Observation
from supportable.facts.fields import FIELDS
from supportable.policy.load import prepare
from supportable.verdict.judge import judge

PAST = "2025-12-01"
RELEASE, SYSTEM = "workload.release", "nodes.os.release"
EXCHANGE, SQL_SERVER, *_ = RELEASES = [family for family in FIELDS[RELEASE].families if len(family) > 1]
WINDOWS, *_ = OF_SYSTEMS = [family for family in FIELDS[SYSTEM].families if len(family) > 1]
ALLOWED_SINCE = {
    "sap-ha-support.agents": "the example lacks a service pack of SLES 15 that brought the agents",
    "doc-sleha-upgrade.same-service-pack": "the example has service packs, which are not carried over",
    "almalinux-repositories.community-maintenance": "it only gives a note, on any release",
    "debian-pacemaker.community-maintenance": "it only gives a note, on any release",
    "rocky-linux-repositories.community-maintenance": "it only gives a note, on any release",
    "hana-systems.system": "the example has an unlisted minor release, which is not carried over",
    "hana-checks.minor-release": "the example has an unlisted minor release, which is not carried over",
    "hana-checks.stack": "SAP lists other stacks for each update of the operating system",
}
"""Requirements whose failing examples are no fault on the newest release, each with the reason."""
WITHOUT_END = {
    *("subscription-edition", "sharepoint-server-subscription", "sap-hana-2.0", "ibm-db2-12.1", "ibm-aix-7.2.5", "mysql-26.10"),
    *("sles-15", "sles-16", "oracle-linux-4", "oracle-linux-5", "oracle-linux-10"),
    *("oracle-solaris-11.0", "oracle-solaris-11.1", "oracle-solaris-11.2"),
}
"""Releases of which no pack has the last day. SLES has days for its service packs, and may get further ones. Those of Solaris are known
to have ended, which `life_cycle/test_dated_products.py` tests."""


def service_of(system):
    return "mscs" if system in WINDOWS else "pacemaker"


def answer(release, system=None, *, day=DAY, known=DAY):
    """Return the answer for an operating system release, or for a product release on a system that is supported on that date."""
    if release in FIELDS[SYSTEM].values:
        return advice({"release": release}, day=day, known=known, service=service_of(release)).answer
    workload = {"release": release, **({"product": "exchange-server"} if release in EXCHANGE else {})}
    system = system or ("windows-server-2019" if release in (*EXCHANGE, *SQL_SERVER) else "rhel-8")
    return advice({"release": system}, workload, day=day, known=known, service="none").answer


def on_release(example: Deployment, before: str, newest: str) -> Deployment:
    """Return the example's deployment on another release, with the usual cluster software if it specifies none."""
    nodes = example.listing("nodes").items
    service = service_of(nodes[0].values.get(SYSTEM))
    stated = [(None, {"cluster.service": service, **example.values}), *((node.name, node.values) for node in nodes)]
    gone = ("nodes.os.service_pack", "nodes.os.minor_release") if before in FIELDS[SYSTEM].values else ()
    facts = [
        Observation(field, newest if value == before else value, SOURCE, node)
        for node, values in stated
        for field, value in values.items()
        if field not in gone
    ]
    return assemble("moved", [NameList("nodes", tuple(node.name for node in nodes), SOURCE), *facts])


def faults() -> Iterator[tuple[str, Deployment]]:
    """Yield each example that fails its requirement on any date and states the operating system of its nodes."""
    # What Microsoft asks of one release is compared clause by clause in tests/policy.
    packs = [pack for pack in shipped_packs() if pack.issuer != "microsoft" and not pack.id.endswith("-lifecycle")]
    for clause in (clause for pack in packs for clause in pack.clauses if clause.kind == "requirement"):
        for made in (example_deployment(example) for example in clause.examples if example.kind == "fails" and not example.as_of):
            if set(made.listings) == {"nodes"} and any(SYSTEM in node.values for node in made.listing("nodes").items):
                yield clause.id, made


@pytest.mark.system("needs many answers")
def test_a_fault_on_one_release_is_not_supported_on_the_next(sweep):
    """A configuration that fails on the second-newest release of any product or system is not supported on the newest."""
    chosen = sweep.of(faults(), sample=300, key=lambda named: named[0])
    passed, moved = set(), 0
    for (clause, fault), (*_, before, newest) in product(chosen, (*RELEASES, *OF_SYSTEMS)):
        named = {fault.values.get(RELEASE), *(node.values.get(SYSTEM) for node in fault.listing("nodes").items)}
        if before in named and newest not in named:
            found = ADVISOR.check(on_release(fault, before, newest), as_of=DAY, known=DAY).answer
            moved += 1
            passed |= {clause} if found.status == "supported" else set()

    assert moved >= sweep.at_least(1)
    assert passed <= set(ALLOWED_SINCE)
    assert passed == set(ALLOWED_SINCE) or not sweep.is_whole


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("release", [family[-1] for family in RELEASES])
def test_no_default_breaks_a_clause_for_any_newest_release(release):
    """On the newest release of each system no default has to be withdrawn."""
    for *_, system in OF_SYSTEMS:
        found = advice({"release": system}, {"release": release}, nodes=3, service=service_of(system))

        assert apply_defaults(context_of(found.judgement)).unsolved == frozenset(), system


@pytest.mark.parametrize(
    ("older", "system"),
    [
        ("2016", "windows-server-2016"),
        ("sql-server-2022", "windows-server-2016"),
        ("sql-server-2022", "rhel-8"),
        ("oracle-database-19c", "sles-12"),
        ("postgresql-17", "windows-server-2019"),
        ("postgresql-15", "rhel-7"),
    ],
)
def test_support_for_one_release_on_a_system_does_not_extend_to_the_newest(older, system):
    """A list of supported systems never applies to all releases of its product at once."""
    newest = next(family[-1] for family in RELEASES if older in family)

    assert [any(" is supported on " in check.text for check in answer(release, system).fine) for release in (older, newest)] == [
        True,
        False,
    ]


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize(
    ("release", "topology"),
    [
        *product(SQL_SERVER, ["failover-cluster-instance"]),
        *product(SQL_SERVER[SQL_SERVER.index("sql-server-2012") :], ["availability-group"]),
    ],
)
def test_sql_server_is_never_supported_on_clustered_domain_controllers(release, topology):
    """Every release fails for that reason, on writable and read-only controllers and on old and new Windows releases."""
    for role, system in product(("domain-controller", "read-only-domain-controller"), ("Windows Server 2008 R2", "Windows Server 2019")):
        found = advice(system, sql_server(release.removeprefix("sql-server-"), topology), node={"domain_role": role}).answer

        assert found.status in NO and any("domain controller" in finding.text for finding in found.findings)


@pytest.mark.parametrize(
    ("system", "field", "first", "other"),
    [
        ("rhel-8", "minor_release", 8, 10),
        ("rhel-9", "minor_release", 6, 8),
        ("rhel-10", "minor_release", 0, 1),
        ("sles-15", "service_pack", 6, 7),
    ],
)
def test_nodes_of_two_minor_releases_are_never_supported(system, field, first, other):
    """A cluster is not supported on a mix of two minor releases, even on a date when each is supported alone."""

    def status(*minors):
        nodes = [{"name": f"n{place}", "os": {"release": system, field: minor}} for place, minor in enumerate(minors)]
        facts = {"workload": {"product": "other"}, "cluster": {"service": "pacemaker", "rolling_upgrade": "none"}, "nodes": nodes}
        return ADVISOR.check(facts, as_of=PAST, known=DAY).answer.status

    assert (status(first, first), status(other, other)) == ("supported", "supported")
    assert status(first, other) != "supported"


def test_life_cycles_alone_support_no_cluster():
    """Without documents on clusters, a typical cluster within its life cycle is not covered, and never supported."""
    packs = prepare([pack for pack in shipped_packs() if pack.id.endswith("-lifecycle")], as_of=DAY, known=DAY)
    for name in sorted(set(SYSTEMS) - {"exchange-2019"}):
        made = deployment(SYSTEMS[name])

        assert answer_of(Judgement(made, judge(made, packs), DAY, DAY)).status == "not-covered", name


@pytest.mark.system("needs many answers")
def test_every_release_expires_without_a_stated_service_pack():
    """Long after the end of support, the release alone is enough for the finding, for every product and system."""
    day = "2045-01-01"

    def ends(release):
        return [finding for finding in answer(release, "oracle-linux-10", day=day).findings if " ended " in finding.text]

    assert {release for family in (*RELEASES, *OF_SYSTEMS) for release in family if not ends(release)} == WITHOUT_END


@pytest.fixture(scope="module")
def findings():
    """The problems of each release of a product or system on a past date, according to today's policy data."""
    return {release: answer(release, day=PAST).findings for family in (*RELEASES, *OF_SYSTEMS) for release in family}


@pytest.mark.system("loads all packs again")
def test_an_earlier_cut_off_never_makes_an_expired_release_supported(findings, sweep):
    """For every product and system, an expired release is not supported by the data that was published on that date."""
    ended = [release for release, found in findings.items() if any(" ended " in finding.text for finding in found)]

    assert len(ended) > 40
    assert [release for release in sweep.of(ended, sample=20) if answer(release, day=PAST, known=PAST).status == "supported"] == []


@pytest.mark.system("answers for every ended release")
def test_every_extended_support_offer_appears_in_an_answer(findings):
    """Each extension in a pack appears as "unless you bought" in a finding of that vendor, for some release."""
    sold = {(pack.issuer, clause.offer.name) for pack in shipped_packs() for clause in pack.clauses if clause.offer}
    found = [entry for many in findings.values() for entry in many]

    assert {
        (issuer, name) for issuer, name in sold if any(finding.issuer == issuer and name in (finding.unless or "") for finding in found)
    } == sold


def test_no_hypervisor_is_mistaken_for_another():
    """On every supported RHEL, only the hypervisors on Red Hat's list pass, not others that are built on them."""
    passed = {
        hypervisor
        for hypervisor, system in product(FIELDS["nodes.hypervisor"].values, ("RHEL 8", "RHEL 9", "RHEL 10"))
        if advice(system, node={"hypervisor": hypervisor}).answer.status == "supported"
    }

    assert passed == {"vmware", "z-vm"}
    assert "on Red Hat's list" in advice("RHEL 9", node={"hypervisor": "vmware"}).answer.conditions_in_words


@pytest.mark.parametrize("release", ["2008-r2", "2012"])
def test_a_standard_edition_instance_is_not_supported_on_three_nodes(release):
    """If the possible owners are unstated, two nodes are supported and three are undecided, for every source page."""
    workload = {**sql_server(release, "failover-cluster-instance"), "edition": "standard"}
    found = [advice("Windows Server 2012", workload, nodes=count, day="2014-06-01").answer.status for count in (2, 3)]

    assert found[0] == "supported" != found[1]
