"""Checks the packs against an independent transcription of Microsoft's tables of operating systems for SQL Server."""

import pytest

from shipped import shipped_packs
from supportable.authoring.testing.examples import example_deployment
from supportable.errors import Place
from supportable.facts.fields import FIELDS
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.policy.engine.clauses import Example, Level, select
from supportable.verdict.pack_runs import outcome_of

# Without a day the clauses on life cycles are set aside.
PACKS = [select(pack) for pack in shipped_packs() if pack.issuer == "microsoft"]
REQUIREMENTS = [(pack, clause) for pack in PACKS for clause in pack.clauses if clause.kind == "requirement"]
HOLDS, FAILS, UNKNOWN, NOT_APPLICABLE = 2, 0, 1, 3
NEWEST = next(family for family in FIELDS["workload.release"].families if "sql-server-2022" in family)[-1]

# A line is a row of KB 2681562, a column a release of SQL Server with its last service pack. Y is supported, - is not.
WINDOWS = """
                        2025 2022 2019 2017 2016/3 2014/3 2012/4 2008-r2/3 2008/4
windows-server-2025     Y    Y    Y    -    -      -      -      -         -
windows-server-2022     Y    Y    Y    Y    -      -      -      -         -
windows-server-2019     Y    Y    Y    Y    Y      Y      Y      -         -
windows-server-2016     -    Y    Y    Y    Y      Y      Y      -         -
windows-server-2012-r2  -    -    -    Y    Y      Y      Y      Y         Y
windows-server-2012     -    -    -    Y    Y      Y      Y      Y         Y
"""
# The same for Linux, with service pack or minor release, and the latest cumulative update: ? is left open.
LINUX = """
               2025 2022 2019 2017
rhel-10        Y    -    -    -
rhel-9         Y    Y    -    -
rhel-8         -    Y    Y    Y
rhel-7/9       -    -    Y    Y
sles-16        -    -    -    -
sles-15/7      -    ?    Y    -
sles-15/4      -    Y    Y    -
sles-12/5      -    -    Y    Y
ubuntu-24.04   Y    -    -    -
ubuntu-22.04   Y    Y    -    -
ubuntu-20.04   -    Y    Y    -
ubuntu-18.04   -    -    Y    Y
oracle-linux-9 -    -    -    -
"""


def pairs(grid: str) -> list[tuple[str, str, str]]:
    """Return the system, the release and the vendor's mark for each cell."""
    head, *rows = (line.split() for line in grid.strip().splitlines())
    return [(system, release, cell) for system, *cells in rows for release, cell in zip(head, cells, strict=True)]


def outcomes(text: str) -> dict[str, tuple[int, Level]]:
    """Return the outcome of each Microsoft requirement for a one-line deployment, with the level that a failure caps at."""
    tree, problems = parse_yaml_tree(text, "short.yaml")
    assert problems == []
    deployment = example_deployment(Example("holds", tree, Place("short.yaml")))
    return {
        clause.id: (outcome_of(clause, deployment, pack.matrices), next(tier.level for tier in pack.tiers if tier.id == clause.caps))
        for pack, clause in REQUIREMENTS
    }


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("topology", ["failover-cluster-instance", "availability-group"])
@pytest.mark.parametrize(("system", "release", "cell"), pairs(WINDOWS))
def test_exactly_the_excluded_windows_releases_are_unsupported(system, release, cell, topology):
    """The pair of releases decides for any topology, and no general list of systems lets an excluded pair pass."""
    release, _, service_pack = release.partition("/")
    found = outcomes(
        f"{{workload: {{product: sql-server, release: sql-server-{release}, service_pack: {service_pack or 0}, topology: {topology}}}, "
        f"cluster: {{service: mscs}}, nodes: [{{os: {{release: {system}}}}}, {{os: {{release: {system}}}}}]}}"
    )
    failed = {name: level for name, (outcome, level) in found.items() if outcome == FAILS}

    assert found["kb2681562.windows-releases"][0] == (HOLDS if cell == "Y" else FAILS)
    assert (Level.UNSUPPORTED in failed.values()) is (cell == "-"), failed


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("system", "release", "cell"), pairs(LINUX))
def test_each_distribution_is_judged_by_the_table_of_its_release(system, release, cell):
    """Listed pairs hold, excluded pairs fail, and pairs newer than the table are unknown and never pass."""
    system, _, update = system.partition("/")
    updates = f", service_pack: {update or 0}, minor_release: {update or 0}"
    found = outcomes(
        f"{{workload: {{product: sql-server, release: sql-server-{release}, cumulative_update: 31, topology: availability-group}}, "
        f"cluster: {{service: pacemaker}}, nodes: [{{os: {{release: {system}{updates}}}}}]}}"
    )

    assert found["sql-linux-installation.platforms"][0] == {"Y": HOLDS, "-": FAILS, "?": UNKNOWN}[cell]
    assert (found["sql-linux-installation.updates"][0] == HOLDS) is (cell == "Y"), "an update answers for a pair that the table leaves open"


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("release", ["sql-server-2016", "sql-server-2022", NEWEST])
@pytest.mark.parametrize(
    ("topology", "role", "supported"),
    [
        ("failover-cluster-instance", "member-server", True),
        ("failover-cluster-instance", "domain-controller", False),
        ("failover-cluster-instance", "read-only-domain-controller", False),
        ("failover-cluster-instance", "stand-alone-server", False),
        ("availability-group", "member-server", True),
        ("availability-group", "domain-controller", False),
        ("availability-group", "read-only-domain-controller", False),
        ("availability-group", "stand-alone-server", False),
    ],
)
def test_an_excluded_domain_role_is_unsupported(release, topology, role, supported):
    """One node with such a role is enough on every release, and workgroup nodes cannot be mixed with domain members."""
    nodes = ", ".join(f"{{domain_role: {node_role}, os: {{release: windows-server-2019}}}}" for node_role in ("member-server", role))
    found = outcomes(
        f"{{workload: {{product: sql-server, release: {release}, topology: {topology}}}, cluster: {{service: mscs}}, nodes: [{nodes}]}}"
    )

    assert (Level.UNSUPPORTED not in [level for outcome, level in found.values() if outcome == FAILS]) is supported


@pytest.mark.parametrize("topology", ["failover-cluster-instance", "availability-group"])
@pytest.mark.parametrize(("service", "system"), [("mscs", "windows-server-2022"), ("pacemaker", "rhel-9")])
def test_the_newest_release_has_the_rules_of_the_previous_one(service, system, topology):
    """If a requirement omitted the next release, any configuration of it would pass."""

    def applicable_clauses(release: str) -> set[str]:
        found = outcomes(
            f"{{workload: {{product: sql-server, release: {release}, edition: standard, cumulative_update: 1, topology: {topology}}}, "
            f"cluster: {{service: {service}}}, nodes: [{{virtual: true, hypervisor: hyper-v, os: {{release: {system}}}}}]}}"
        )
        return {name for name, (outcome, _) in found.items() if outcome != NOT_APPLICABLE}

    assert applicable_clauses("sql-server-2022") <= applicable_clauses(NEWEST)
