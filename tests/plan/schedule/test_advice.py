"""Plans for systems drawn from the catalogue: they stay supported, change only what is wrong, and assume usual values."""

from functools import cache
from random import Random

import pytest

from shipped import CACHE
from supportable.evidence.read import read_evidence
from supportable.facts.dates import add_days
from supportable.facts.fact import ABSENT
from supportable.plan import make
from supportable.plan.output import text
from supportable.plan.output.summary import summary_of
from supportable.plan.schedule.longest import GAIN_DAYS
from supportable.plan.schedule.scheduled_step import Site
from supportable.plan.stages.request import Request
from supportable.policy.question import PolicyQuery
from supportable.policy.tables.defaults import AS_REQUIRED, defaults

DAY = "2026-12-18"
SYSTEMS = 25

WINDOWS = ["windows-server-2008-r2", "windows-server-2012-r2", "windows-server-2016", "windows-server-2019", "windows-server-2022"]
LINUX = ["rhel-7", "rhel-8", "rhel-9", "sles-12", "sles-15"]
PRODUCTS = {
    "windows": [
        "{product: exchange-server, release: '2013'}",
        "{product: exchange-server, release: '2016', cumulative_update: 23}",
        "{product: exchange-server, release: '2019'}",
        "{product: sql-server, release: sql-server-2014, edition: standard}",
        "{product: sql-server, release: sql-server-2017, topology: availability-group}",
        "{product: sql-server, release: sql-server-2022}",
        "{product: file-server}",
        "{product: other}",
    ],
    "linux": ["{product: other}", "{product: sql-server, release: sql-server-2019}", "{product: sap-hana}"],
}
FAULTS = {
    "windows": ["", "", "domain_role: domain-controller", "virtual: true, hypervisor: hyper-v", "virtual: true, hypervisor: vmware"],
    "linux": ["", "", "live_migration: true, virtual: true, hypervisor: kvm", "virtual: true, hypervisor: vmware", "virtual: false"],
}
CLUSTERS = {
    "windows": ["{service: mscs}", "{service: mscs, validation: failed}"],
    "linux": ["{service: pacemaker}", "{service: pacemaker, fencing_enabled: false}", "{service: pacemaker, transport: udp}"],
}


def random_deployment(seed: int) -> str:
    """Return a deployment file for a random system from the catalogue, old or new, with or without a fault."""
    random = Random(seed)
    family = random.choice(["windows", "linux"])
    system = random.choice(WINDOWS if family == "windows" else LINUX)
    fault = random.choice(FAULTS[family])
    nodes = [
        f"  - {{name: n{number}, os: {{release: {system}}}{', ' + fault if fault else ''}}}" for number in range(random.choice([1, 2, 3]))
    ]
    head = [
        f"deployment: system {seed}",
        f"workload: {random.choice(PRODUCTS[family])}",
        f"cluster: {random.choice(CLUSTERS[family])}",
        "nodes:",
    ]
    return "\n".join([*head, *nodes]) + "\n"


@cache
def planning(until: str | None, day: str) -> make.Planning:
    return make.Planning(Request(until=until, reasons=False), PolicyQuery(as_of=day, known=DAY, cache=CACHE))


@pytest.fixture(scope="module")
def planned(tmp_path_factory):
    """Return a function that plans for the random system of a seed, optionally for a result that lasts until a date."""
    folder = tmp_path_factory.mktemp("systems")

    @cache
    def plan(seed: int, until: str | None = None):
        path = folder / f"{seed}.yaml"
        path.write_text(random_deployment(seed))
        return planning(until, DAY).plan(read_evidence([path]).deployment)

    return plan


def test_a_plan_lasts_as_long_as_requested_or_as_long_as_possible(planned, part):
    """The result keeps its status for three years, or a plan for one more quarter finds nothing that lasts that long."""
    short = 0
    for seed in part.of(range(SYSTEMS), one_in=5):
        made = planned(seed)
        last = made.advice.last
        if not made.plan.solutions or last.until is None or last.until >= made.basis.until:
            continue
        short += 1
        more = planned(seed, add_days(last.until, GAIN_DAYS)).advice.last
        assert more.until is not None and more.until < add_days(last.until, GAIN_DAYS), random_deployment(seed)
    assert short < SYSTEMS // 2


def test_a_plan_makes_only_required_changes_and_guesses_nothing(planned, part):
    """Every change of a known fact is required by a clause; open facts become questions, and no step guesses a value."""
    changes = 0
    for seed in part.of(range(SYSTEMS), one_in=5):
        for way in planned(seed).plan.solutions:
            for step in way.steps:
                assert step.kind != "look", (random_deployment(seed), step.field)
                assert step.kind != "change" or step.unmet_without, (random_deployment(seed), step.field)
                assert step.kind != "change" or ABSENT not in step.values, (random_deployment(seed), step.field)
                changes += step.kind == "change"
    assert changes >= part.at_least(SYSTEMS // 2)


def test_missing_facts_have_usual_values_after_a_plan(planned, part):
    """A fact that is neither stated nor set by a step has a default value, or one that the documents require."""
    counted = 0
    for seed in part.of(range(SYSTEMS), one_in=5):
        for way in planned(seed).plan.solutions:
            worked = {(step.field, owner) for step in way.steps for owner, _ in step.old}
            for slot in way.choice.keys() - worked:
                entries = [entry for entry in defaults() if slot[0] in entry.values]
                as_required = any(entry.values[slot[0]] is AS_REQUIRED for entry in entries)
                assert as_required or any(way.choice[slot] in entry.usual(slot[0]) for entry in entries), (random_deployment(seed), slot)
                counted += 1
    assert counted


def test_the_text_of_a_plan_fits_on_one_screen(planned, part):
    """A report of up to three steps has at most 48 lines of 100 columns, and one for its start. The answer and steps come first.

    A move to a new cluster has 12 more, for the data, the clients and the old nodes.
    """
    for seed in part.of(range(SYSTEMS), one_in=5):
        lines = [line for line in text.render(planned(seed), 100).splitlines() if not line.startswith("Current setup")]
        further = max(0, sum(len(phase.steps) + len(phase.instead) for phase in planned(seed).advice.phases) - 3)
        moves = any(step.site is Site.NEW_CLUSTER for phase in planned(seed).advice.phases for step in phase.steps)
        wrappable = [line for line in lines if not line.lstrip().removeprefix("Guide").lstrip().startswith("https://")]
        assert len(lines) <= 48 + 7 * further + 12 * moves and max(map(len, wrappable)) <= 100, random_deployment(seed)
        steps = [number for number, line in enumerate(lines) if line.startswith("  1. ")]
        assert bool(steps) is bool(planned(seed).plan.solutions), random_deployment(seed)
        if planned(seed).advice.short_time:
            # Extended support is then the first thing to do, and only it may delay the steps.
            start = next(number for number, line in enumerate(lines) if line.startswith("Time is short"))
            length = lines.index("", start) + 1 - start
            steps = [start, *(number - length for number in steps)]
        assert all(number < 8 for number in steps), random_deployment(seed)


def test_a_system_has_no_known_failure_after_its_plan(planned, part):
    """After all steps, no known fact fails: the answer is supported, or depends on a question."""
    for seed in part.of(range(SYSTEMS), one_in=5):
        made = planned(seed)
        if made.plan.solutions:
            assert made.advice.last.status not in ("limited", "not-supported"), random_deployment(seed)
        else:
            assert made.plan.met or made.plan.identity_checks or made.plan.conflict, random_deployment(seed)


@pytest.fixture
def advised(tmp_path):
    """Return a function that gives the plan summary for two identical nodes."""

    def plan_summary(workload: str, system: str, *, cluster: str = "WSFC", node: str = "virtual: false", day: str = DAY):
        nodes = ", ".join(f"{{name: {name}, os: {system}, {node}}}" for name in "ab")
        (tmp_path / "one.yaml").write_text(f"workload: {workload}\ncluster: {{service: {cluster}}}\nnodes: [{nodes}]\n")
        return summary_of(planning(None, day).plan(read_evidence([tmp_path / "one.yaml"]).deployment))

    return plan_summary


def titles(plan_summary) -> list[list[str]]:
    return [[step.title for step in phase.steps] for phase in plan_summary.phases]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("workload", "system", "cluster", "words"),
    [
        ("Exchange 2019 CU15", "Windows Server 2022", "WSFC", "installs over your CU15"),
        ("Exchange 2019", "Windows Server 2022", "WSFC", "only over CU14 or CU15"),
        ("Exchange 2010 SP3", "Windows Server 2008 R2", "WSFC", "interim servers with Exchange 2016 CU23"),
        ("Exchange SE", "Windows Server 2019", "WSFC", "Disable Credential Guard"),
        ("SQL Server 2019", "Windows Server 2019", "WSFC", "Upgrade a and b to Windows Server 2022, in place. Services fail over."),
        ("Hyper-V", "Windows Server 2016", "WSFC", "Build a new cluster on Windows Server 2025"),
        ("other", "RHEL 8.10", "pacemaker", "Build a new cluster on RHEL 10"),
        ("other", "SLES 12 SP5", "pacemaker", "Stop the whole cluster"),
    ],
)
def test_a_release_is_upgraded_by_the_vendors_method(advised, workload, system, cluster, words):
    """A step upgrades in place, node by node, via another release or to a new cluster as documented, and cites its source."""
    steps = [step for phase in advised(workload, system, cluster=cluster).phases for step in phase.steps]
    assert any(words in f"{step.heading} {step.how}" and step.source for step in steps)
    assert steps[-1].after.startswith("supported by")


@pytest.mark.parametrize("workload", ["Exchange SE", "{product: SQL Server 2022, topology: FCI}"])
def test_no_domain_controller_is_demoted_under_a_product_that_forbids_it(advised, workload):
    """The nodes are replaced with member servers instead."""
    plan_summary = advised(workload, "Windows Server 2022", node="domain_role: domain-controller")
    assert titles(plan_summary) == [["Replace a and b with a member server each"]]


@pytest.mark.parametrize("fault", ["virtual_machine_snapshots", "dynamic_memory", "saved_state"])
def test_a_derived_fact_is_not_assumed_away(advised, fault):
    """A machine on a hypervisor stays virtual, so the plan has a step that fixes its fault."""
    (phase,) = advised("Exchange SE", "Windows Server 2022", node=f"hypervisor: hyper-v, {fault}: true").phases
    assert [step.after.startswith("supported by") for step in phase.steps] == [True]


def test_a_current_failure_is_not_deferred_to_a_later_migration(advised):
    """The validation is due now, and the upgrade of the still supported release by its end-of-support date."""
    now, later, _ = advised("{product: SQL Server 2017, topology: FCI}", "Windows Server 2019", cluster="WSFC, validation: failed").phases
    assert [step.title for step in now.steps] == ["Run a full cluster validation and fix any failures"]
    assert later.title.startswith("By 12 October 2027")


def test_no_plan_migrates_to_a_system_that_ends_within_a_year(advised):
    """The product and the system are replaced in one migration, and each has an extended support offer that states its scope."""
    plan_summary = advised("{product: SQL Server 2016 SP3, topology: FCI}", "Windows Server 2016")
    assert titles(plan_summary) == [["Build a new cluster on Windows Server 2025 to replace a and b", "Migrate to SQL Server 2025"]]
    for offer, product in zip(plan_summary.urgent[1:], ("SQL Server 2016", "Windows Server 2016"), strict=True):
        assert f"for {product}" in offer and "security updates" in offer and " until " in offer


def test_an_offer_shows_only_what_the_pack_says_it_covers(advised):
    """The text comes from the offer's `covers`, not from its statement; `covers: unknown` refers the user to the vendor."""
    (offer,) = advised("other", "RHEL 7.9", cluster="pacemaker").offers
    assert offer.endswith("31 May 2029. It provides selected urgent fixes and troubleshooting, for the last minor release only.")
    (offer,) = advised("other", "SLES 15 SP5", cluster="pacemaker").offers
    assert offer.endswith("Ask SUSE what it covers.")


def test_a_setting_for_the_new_release_is_not_made_on_the_old_cluster(advised):
    """RHEL 7 keeps udpu; knet comes with the new cluster."""
    ((system, setting, cutover),) = titles(advised("other", "RHEL 7.9", cluster="pacemaker, transport: udpu"))
    assert system.startswith("Build a new cluster") and setting.startswith("On the new cluster") and setting.endswith("knet")
    assert cutover == "Migrate to the new cluster"


def test_extended_support_expires_and_does_not_extend_to_another_release(advised):
    """The migration is due on the last day of extended support, and leads to a release that is supported without it."""
    (phase,) = advised("other", "{release: RHEL 7.9, extended_support: els}", cluster="pacemaker").phases
    assert phase.title.startswith("By 31 May 2029")
    bought = "{product: SQL Server 2016 SP3, topology: FCI, extended_support: extended-security-updates}"
    assert titles(advised(bought, "Windows Server 2022")) == [["Upgrade to SQL Server 2022"]]


def test_extended_support_counts_before_it_begins(advised):
    """Nothing is due at the regular end of a release whose extension was bought, and the migration gains more than half a year."""
    bought = "extended_support: extended-security-updates"
    plan_summary = advised(f"{{product: SQL Server 2016 SP3, topology: FCI, {bought}}}", f"{{release: Windows Server 2016, {bought}}}")
    (phase,) = plan_summary.phases
    assert phase.title.startswith("By 17 July 2029") and phase.steps[0].title.startswith("Build a new cluster on Windows Server 2025")
    assert any(
        "Windows Server 2016 from 13 January 2027 until 8 January 2030" in offer for offer in (*plan_summary.urgent, *plan_summary.offers)
    )


def test_nodes_do_not_skip_a_release_to_catch_up(tmp_path):
    """Microsoft's rolling upgrade goes one release at a time, so the node that is ahead gives the others no way in place."""
    nodes = ", ".join(f"{{name: {name}, os: Windows Server {year}}}" for name, year in (("a", 2019), ("b", 2019), ("c", 2025)))
    (tmp_path / "one.yaml").write_text(f"workload: file-server\ncluster: WSFC\nvirtual: no\nnodes: [{nodes}]\n")
    (phase,) = summary_of(planning(None, DAY).plan(read_evidence([tmp_path / "one.yaml"]).deployment)).phases
    (step,) = phase.steps
    assert step.title == "Build a new cluster on Windows Server 2025 to replace a and b, and migrate"
    assert step.documented and "only one release at a time" in step.how
    (rolling,) = phase.instead
    assert rolling.title == "Upgrade a and b to Windows Server 2022" and "later release from the cluster: c." in rolling.how


def test_an_interim_update_is_offered_with_the_migration(advised):
    """A user who cannot migrate at once sees the smaller change that restores support, and for how long."""
    plan_summary = advised("{product: SQL Server 2016 SP2, topology: FCI}", "Windows Server 2019", day="2025-01-15")
    assert titles(plan_summary)[0] == ["Update to SQL Server 2016 SP3"]
    assert plan_summary.phases[1].title.startswith("By 14 July 2026")


def test_fencing_is_switched_on_only_when_each_node_has_its_device(advised):
    """Fencing without a device would stop the cluster's services."""
    (steps,) = titles(advised("SQL Server 2022", "RHEL 9.9", cluster="pacemaker, fencing_enabled: false, fencing_devices: 1"))
    assert len(steps) == 2 and steps[-1] == "Enable fencing"


def test_a_node_without_known_facts_is_replaced_with_the_others(tmp_path):
    """No plan assumes that it already has the new release."""
    (tmp_path / "one.yaml").write_text("workload: other\ncluster: {service: pacemaker}\nnodes: [{name: a, os: RHEL 8.10}, {name: b}]\n")
    (phase,) = summary_of(planning(None, DAY).plan(read_evidence([tmp_path / "one.yaml"]).deployment)).phases
    assert phase.title.startswith("By 31 May 2029") and "to replace a and b" in phase.steps[0].title


def summary_for(folder, facts: str):
    """Return the plan summary for facts whose node list is incomplete, as in a row of an export."""
    (folder / "one.yaml").write_text(facts)
    known = read_evidence([folder / "one.yaml"]).deployment
    return summary_of(planning(None, DAY).plan(known._replace(listings={"nodes": known.listing("nodes")._replace(complete=False)})))


def test_a_single_machine_is_not_replaced_by_a_cluster(tmp_path):
    """No step mentions a cluster or nodes."""
    plan_summary = summary_for(tmp_path, "workload: SQL Server 2014\nnodes: [{name: a, os: Windows Server 2012 R2}]\n")
    steps = [step for phase in plan_summary.phases for step in phase.steps]
    assert steps[0].title == "Build a new machine on Windows Server 2025 to replace a"
    assert not any(word in step.title + step.how + step.takes for step in steps for word in ("cluster", "node"))


def test_extended_support_is_offered_only_for_releases_for_which_it_is_on_sale(tmp_path):
    """Extended support for RHEL 6 ended in 2024; neither a RHEL 7 node nor an unknown one causes it to be offered again."""
    old = "{name: a, os: RHEL 6.10}"
    assert summary_for(tmp_path, f"nodes: [{old}]\n").offers == ()
    (offer,) = summary_for(tmp_path, f"nodes: [{old}, {{name: b, os: RHEL 7.9}}]\n").offers
    assert "for RHEL 7, available until 31 May 2029" in offer
