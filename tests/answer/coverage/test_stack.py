"""The stack: a row for each product, who supports it, and what follows for the status and the headline."""

import json
import random
from functools import partial
from pathlib import Path

import pytest
import yaml

import supportable
from answer.systems import ADDED, DAY, SYSTEMS, deployment
from judgements import answer_in_context
from prerequisites import INPUTS
from schema_checks import validator
from shipped import shipped_packs
from supportable import Advisor, read_evidence
from supportable.answer.answer import Answer
from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.evaluation.context import context_among_many, context_of
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.judgement import Judgement
from supportable.answer.life_cycle.rules_alone import evaluate_life_cycles
from supportable.answer.make import answer_of
from supportable.answer.status import Status
from supportable.evidence.plain_values import deployment_from
from supportable.facts.deployment import derive
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.names import issuer_name
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE
from supportable.policy.load import prepare
from supportable.policy.tables.products import makers
from supportable.verdict.judge import judge

TYPICAL = Path(supportable.__file__).parent / "packs" / "systems.yaml"
LAYER_OF = {"workload.product": "application", "cluster.service": "cluster", "nodes.os.release": "operating-system"}
RHEL = {"cluster": "Pacemaker", "os": "RHEL 9", "nodes": ["a", "b"]}
WINDOWS = {"cluster": "Windows Failover Clustering", "os": "Windows Server 2022", "virtual": False, "nodes": ["a", "b"]}
OLD_SERVICEGUARD = RHEL | {"workload": "SQL Server 2022 availability group", "cluster": "Serviceguard 11.19", "virtual": False}
STARWIND = {"kind": "storage software", "product": "StarWind Mirror", "maker": "StarWind"}


def generated_systems():
    """Yield typical systems with further facts, and with one product replaced by any other."""
    drawn = random.Random(50)
    for _ in range(100):
        facts = dict(drawn.choice(list(SYSTEMS.values())))
        facts |= {field: drawn.choice(ADDED[field]) for field in drawn.sample(sorted(ADDED), 2)}
        field = drawn.choice([*LAYER_OF, "nodes.hypervisor", "nodes.cloud"])
        if field == "workload.product":
            facts = {name: value for name, value in facts.items() if not name.startswith("workload.")}
        if field in ("nodes.hypervisor", "nodes.cloud"):
            facts["nodes.virtual"] = True
        yield derive(deployment(facts | {field: drawn.choice(FIELDS[field].values)}))


@pytest.fixture(scope="module")
def packs():
    return prepare(shipped_packs(), as_of=DAY, known=DAY)


@pytest.fixture(scope="module")
def answered(packs):
    """The typical and the generated systems, each with its judgement and answer."""
    typical = [deployment_from(entry["facts"]) for entry in yaml.safe_load(TYPICAL.read_text())["systems"]]
    typical.append(deployment_from(OLD_SERVICEGUARD))
    judgements = [Judgement(made, judge(made, packs), DAY, DAY) for made in (*typical, *generated_systems())]
    return [(judgement, answer_of(judgement)) for judgement in judgements]


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


@pytest.fixture(scope="module")
def check(advisor):
    return lambda facts, **options: advisor.check(facts, as_of=DAY, **options).answer


def rows(answer: Answer) -> dict[str, tuple[str | None, str]]:
    return {row.product: (row.vendor, row.status) for row in answer.stack}


@pytest.mark.system("needs many answers")
def test_every_product_has_exactly_one_row(answered):
    """Each layer has as many rows as the system has products and releases in it."""
    for judgement, answer in answered:
        known = context_of(judgement).known
        views = [{**known.values, **node.values} for node in known.listing("nodes").items]
        for field, layer in LAYER_OF.items():
            products = {view.get(field, ABSENT) for view in views} - {ABSENT} - ({"other"} if layer == "application" else set())
            assert len(products) == sum(row.layer == layer for row in answer.stack), (answer.headline, layer)
        has_platform = any(view.get(field, ABSENT) is not ABSENT for view in views for field in ("nodes.hypervisor", "nodes.cloud"))
        assert has_platform == any(row.layer == "platform" for row in answer.stack), answer.headline
        assert len({(row.layer, row.product) for row in answer.stack}) == len(answer.stack)


@pytest.mark.system("needs many answers")
def test_a_supported_row_has_a_passed_rule_that_reads_its_product(answered):
    """The rule is its vendor's or that of `by`. What ships with the operating system may rest on a rule for that."""
    fields = {
        "application": {"workload.product", "workload.release", "workload.topology"},
        "cluster": {"cluster.service"},
        "operating-system": {"nodes.os.release"},
        "platform": {"nodes.hypervisor", "nodes.hypervisor_version", "nodes.cloud"},
    }
    seen = set()
    for judgement, answer in answered:
        context = context_of(judgement)
        outcomes = {judged.clause.id: judged for judged in apply_defaults(context).outcomes}
        outcomes |= {judged.clause.id: judged for judged in evaluate_life_cycles(context).outcomes if judged.code == CODE_TRUE}
        lifted = {passed.clause for passed in answer.fine}
        system_vendors = {row.vendor for row in answer.stack if row.layer == "operating-system"}
        for row in (row for row in answer.stack if row.status == "supported" and row.layer != "component"):
            assert row.clauses, row
            may_ship = row.layer in ("application", "cluster") and row.vendor in system_vendors and row.by is None
            for judged in (outcomes[clause] for clause in row.clauses):
                # A rule can fail for the whole system and pass for the nodes of one release.
                assert judged.code == CODE_TRUE or (judged.code == CODE_FALSE and judged.clause.id in lifted) or row.nodes, row
                assert issuer_name(judged.pack.issuer) == (row.by or row.vendor), row
                ships = may_ship and "nodes.os.release" in judged.fields
                assert ships or not fields[row.layer].isdisjoint(judged.fields), row
            seen.add((row.layer, row.by is not None))
    assert len(seen) >= 6


@pytest.mark.system("needs many answers")
def test_the_status_is_never_better_than_a_row(answered):
    """An unchecked application, cluster software or operating system also rules out "supported"."""
    allowed = {"not-supported": {"not-supported"}, "limited": {"not-supported", "limited"}, "open": set(Status) - {"supported"}}
    seen = set()
    for _, answer in answered:
        for row in answer.stack:
            seen.add(row.status)
            assert answer.status in allowed.get(row.status, set(Status)), (answer.headline, row)
            assert not (row.status == "not-checked" and row.layer.is_essential and answer.status == "supported"), (answer.headline, row)
    assert len(seen) == 5


@pytest.mark.system("needs many answers")
def test_the_headline_names_only_vendors_that_support_a_row(answered):
    """An involved vendor whose rules affirmed nothing is not named."""
    supported = [answer for _, answer in answered if answer.status == "supported"]
    for answer in supported:
        affirming = {row.by or row.vendor for row in answer.stack if row.status == "supported"}
        named = {issuer_name(issuer) for issuer in answer.supporting}
        assert named and named <= affirming and all(name in answer.headline for name in named), answer.headline
    assert any(set(answer.involved) - set(answer.supporting) for answer in supported)


@pytest.mark.system("needs many answers")
def test_one_of_many_systems_gets_the_same_headline(answered, packs):
    """Fleets and plans leave out the stack, but not what follows from it."""
    memory = SharedCache()
    for judgement, answer in answered:
        brief = answer_in_context(judgement.deployment, partial(context_among_many, packs=packs, memory=memory), as_of=DAY)
        assert (brief.status, brief.headline) == (answer.status, answer.headline)


@pytest.mark.parametrize(
    "facts",
    [
        RHEL | {"workload": "NFS"},
        RHEL | {"workload": "SAP NetWeaver", "os": "SLES 15 SP7"},
        RHEL | {"workload": "PostgreSQL 17", "cluster": "Patroni"},
        WINDOWS | {"workload": "Hyper-V"},
        WINDOWS | {"workload": "file server"},
        {"workload": "MariaDB 11.4 Galera Cluster", "os": "Ubuntu 24.04", "nodes": ["a", "b", "c"]},
        {"os": "Proxmox VE 9", "nodes": ["a", "b", "c"]},
    ],
)
def test_ordinary_good_clusters_are_supported(check, facts):
    """Every row of theirs is."""
    answer = check(facts)

    assert {answer.status, *(row.status for row in answer.stack)} == {"supported"}


def test_a_vendor_without_a_passed_rule_is_not_named(check):
    """HPE's rules need a version. Microsoft lists the product without one."""
    answer = check(OLD_SERVICEGUARD | {"cluster": "Serviceguard"})

    (cluster,) = (row for row in answer.stack if row.layer == "cluster")
    assert answer.headline.startswith("Supported by Microsoft and Red Hat")
    assert (cluster.vendor, cluster.by) == ("HPE", "Microsoft")


@pytest.mark.parametrize(
    ("change", "name", "headline"),
    [
        ({"workload": "Informix 11.7"}, "Informix 11.7", "Red Hat supports Pacemaker and RHEL 9, but no rule here covers Informix 11.7"),
        ({"cluster": "Zorblax HA"}, "Zorblax HA", "Red Hat supports RHEL 9, but no rule here covers Zorblax HA"),
        ({"os": "Zorblax 4"}, "Zorblax 4", "No rule here covers Zorblax 4"),
    ],
)
def test_an_unknown_product_is_not_covered(check, change, name, headline):
    """The headline begins with what is known, and the product is neither assumed away nor asked for."""
    answer = check(RHEL | change)

    assert (answer.status, answer.headline, rows(answer)[name]) == ("not-covered", headline, (None, "not-checked"))
    assert not LAYER_OF.keys() & {field for entry in (*answer.assumed, *answer.questions) for field in entry.fields}


@pytest.mark.parametrize("change", [{"os": "RHEL 9 zorblax"}, {"hypervisor": "zorblax"}, {"workload": {"topology": "zorblax"}}])
def test_any_other_unrecognised_word_leaves_the_answer_open(check, change):
    """The headline names it."""
    answer = check(RHEL | change)

    assert answer.status == "open" and "`zorblax`" in answer.headline


def test_an_unknown_component_is_shown_and_changes_nothing(check):
    """Nearly every server has one."""
    answer = check(WINDOWS | {"workload": "Hyper-V", "third_party": [STARWIND]})

    assert (answer.status, answer.stack[-1].kind, rows(answer)["StarWind Mirror"]) == (
        "supported",
        "storage-software",
        ("StarWind", "not-checked"),
    )


def test_each_release_has_its_own_row_and_status(check):
    """What ships with the operating system follows the worse of them."""
    answer = check(
        {"cluster": "mscs", "nodes": [{"name": "a", "os": "Windows Server 2008 R2"}, {"name": "b", "os": "Windows Server 2022"}]}
    )

    assert [(row.product, row.nodes, row.status, row.until) for row in answer.stack] == [
        ("Failover Clustering", None, "not-supported", None),
        ("Windows Server 2008 R2", ("a",), "not-supported", None),
        ("Windows Server 2022", ("b",), "supported", "2031-10-14"),
    ]


def test_a_finding_lowers_the_row_of_its_own_vendor_only(check):
    """Red Hat's rule on fencing says nothing about SQL Server."""
    answer = check(RHEL | {"workload": "SQL Server 2022", "cluster": {"service": "Pacemaker", "fencing_enabled": False}})

    assert rows(answer)["Pacemaker"] == ("Red Hat", "not-supported") and rows(answer)["RHEL 9"] == ("Red Hat", "supported")


@pytest.mark.parametrize(("day", "is_named"), [("2026-01-11", False), ("2026-01-12", True), ("2027-01-12", True)])
def test_an_end_of_support_within_a_year_is_in_the_headline(advisor, day, is_named):
    """Windows Server 2016 is in support until 12 January 2027."""
    answer = advisor.check(WINDOWS | {"workload": "file server", "os": "Windows Server 2016"}, as_of=day).answer

    assert answer.headline.startswith("Supported by Microsoft until 12 January 2027, when Windows Server 2016 ends") == is_named


def test_a_selected_vendor_need_not_cover_the_operating_system(check):
    """The rows of the vendors that were left out are not checked."""
    answer = check(RHEL | {"workload": "SQL Server 2022 availability group", "nodes": ["a", "b", "c"]}, issuers=["microsoft"])

    assert (answer.status, answer.supporting) == ("supported", ("microsoft",))


@pytest.mark.parametrize("issuer", ["microsoft", "oracle", "sap", "suse"])
@pytest.mark.parametrize("workload", ["file server", "SAP HANA", "none"])
def test_a_selected_vendor_supports_nothing_if_no_product_was_checked(check, workload, issuer):
    """Leaving out the vendor of every product does not make a system supported."""
    answer = check(RHEL | {"workload": workload, "virtual": False}, issuers=[issuer])

    assert answer.status != "supported" or any(row.status == "supported" for row in answer.stack)


@pytest.mark.parametrize(
    ("cluster", "issuers"),
    [
        ({"fencing_enabled": False}, {"red-hat", "suse", "canonical"}),
        ({"knet_transport": "sctp"}, {"red-hat"}),
        ({"fencing_enabled": True}, set()),
    ],
)
def test_a_problem_on_every_system_is_named_before_the_system_is_known(check, cluster, issuers):
    """The status stays open, and is not taken for an end of support."""
    answer = check({"cluster": {"service": "Pacemaker", **cluster}})

    assert (answer.status, answer.depends_on_purchase, {finding.issuer for finding in answer.findings}) == ("open", False, issuers)
    assert all(finding.text in answer.headline for finding in answer.findings[:1]) and answer.headline.endswith(answer.questions[0].text)


def test_a_problem_of_one_release_waits_for_the_system(check):
    """Red Hat refuses GFS2 only from RHEL 10 on."""
    facts = {"cluster": {"service": "Pacemaker", "resilient_storage": True}, "nodes": ["a", "b"]}

    assert check(facts | {"os": "RHEL 10"}).findings and not check(facts).findings


@pytest.mark.parametrize("system", ["RHEL 9", "SLES 15 SP7"])
def test_corosync_implies_pacemaker(check, system):
    """Nobody is asked for the cluster software after giving its configuration."""
    assert "Pacemaker" in rows(check(RHEL | {"cluster": {"stack": "corosync"}, "os": system}))


def test_a_stated_fact_that_no_rule_reads_is_listed_but_a_collected_one_is_not(advisor, tmp_path):
    """Collected files hold many facts that nobody meant to ask about."""
    (tmp_path / "corosync.conf").write_text("totem {\n  version: 2\n}\nquorum {\n  provider: corosync_votequorum\n  two_node: 1\n}\n")
    (tmp_path / "cluster.yaml").write_text("deployment: web\ncluster: {version: 2.1.7}\nos: RHEL 9\nnodes: [a, b]\n")

    advice = advisor.check(read_evidence([tmp_path]), as_of=DAY)

    assert advice.answer.not_judged == ("cluster.version",) and "cluster.two_node" in advice.judgement.deployment.values


@pytest.mark.system("writes every format")
def test_every_format_shows_the_stack_and_keeps_names_as_text(command, tmp_path):
    """A component's name is the user's text."""
    path = tmp_path / "cluster.yaml"
    facts = {"deployment": "hv", **WINDOWS, "workload": "Hyper-V", "third_party": [STARWIND | {"product": "<b>Star|Wind"}]}
    path.write_text(yaml.safe_dump(facts))
    written = {"text": "<b>Star|Wind", "html": "&lt;b&gt;Star|Wind", "junit": "&lt;b&gt;Star|Wind"}
    shown = {form: command("check", path, "--as-of", DAY, "--format", form).stdout for form in (*written, "markdown", "json", "sarif")}
    assert "Unchecked  <b>Star|Wind." in shown["text"] and "Passed" not in shown["text"]
    assert f"<dt>Unchecked</dt><dd><p>{written.pop('html')}." in shown["html"]
    assert "Unchecked: \\<b\\>Star|Wind." in shown["markdown"]
    shown["text"] = command("check", path, "--as-of", DAY, "--full").stdout
    assert f"Unchecked  {written.pop('text')}." in shown["text"]

    for form, name in written.items():
        assert name in shown[form] and "not checked: no rule here" in shown[form].lower(), form
    report = json.loads(shown["json"])
    validator("verdict").validate(report)
    assert json.loads(shown["sarif"])["runs"][0]["properties"]["answer"]["stack"] == report["answer"]["stack"]
    assert report["answer"]["fine"] and "Passed checks" in shown["text"]


def test_every_operating_system_has_a_vendor():
    """Otherwise its life cycle would lower no row."""
    systems = set(FIELDS["nodes.os.release"].values)

    assert {
        system for system in systems if not any(maker.issuer and fits(maker.when, {"nodes.os.release": system}) for maker in makers())
    } == set()


def test_a_reply_about_several_systems_has_only_their_shared_rows(advisor):
    """The releases that were tried are not the user's."""
    answer = advisor.ask("Is Pacemaker without fencing supported?", as_of=DAY).answer

    assert (answer.status, [row.product for row in answer.stack]) == ("not-supported", ["Pacemaker"])


@pytest.mark.system("starts slow processes")
def test_a_failed_rule_lowers_the_row_of_a_product_whose_pack_names_no_maker(process):
    """A user's pack needs no `makers`."""
    folder = INPUTS / "acme"
    rows = {}
    for name in ("strict", "lazy"):
        run = process("check", f"{name}.yaml", "--pack", "pack", "--as-of", DAY, "--format", "json", cwd=folder)
        rows[name] = json.loads(run.stdout)["answer"]["stack"][0]["status"]

    assert rows == {"strict": "supported", "lazy": "not-supported"}


@pytest.mark.parametrize(("version", "status"), [("9.9", "supported"), ("7.0", "not-checked")])
def test_a_release_that_its_vendors_table_lacks_is_not_supported_by_a_general_rule(advisor, version, status):
    """That all nodes have the same release says nothing about that release."""
    facts = {"cluster": {"service": "LifeKeeper", "version": version}, "os": "RHEL 9.4", "nodes": 2, "workload": "other"}

    assert advisor.check(facts, as_of=DAY).answer.stack[0].status == status


@pytest.mark.parametrize(("version", "is_supported"), [("19", True), ("12.2", False)])
def test_cluster_software_whose_version_fails_a_rule_is_not_supported_beside_its_vendors_database(advisor, version, is_supported):
    """The fix is to upgrade the cluster software."""
    cluster = {"service": "Oracle Clusterware", "version": version}
    facts = {"workload": "Oracle RAC 19c", "cluster": cluster, "os": "Oracle Linux 8", "nodes": 2}

    rows = advisor.check(facts, as_of=DAY).answer.stack

    assert [row.status == "supported" for row in rows] == [is_supported, is_supported, True]


def test_a_product_that_counts_as_other_keeps_its_name(advisor):
    """The rules know it only as another cluster service."""
    facts = {"cluster": {"service": "Keepalived"}, "os": "RHEL 9", "nodes": 2}

    assert advisor.check(facts, as_of=DAY).answer.stack[0].product == "Keepalived"


def test_no_row_is_supported_before_its_release():
    """The end of a life cycle lies ahead also on a date before it began."""
    answer = Advisor().check(RHEL | {"os": "RHEL 9"}, as_of="2021-01-01", known=DAY).answer

    assert answer.status == "not-covered"
    assert [row.status for row in answer.stack] == ["not-checked", "not-checked"]


def test_a_selected_vendor_is_not_asked_about_the_products_of_others(check):
    facts = {"workload": "SQL Server 2022 availability group", "os": "Windows Server 2022", "cluster": "WSFC", "hypervisor": "vSphere 8"}

    answer = check(facts | {"nodes": 2}, issuers=["vmware"])

    assert (answer.status, answer.supporting) == ("supported", ("broadcom",))
    assert {row.vendor for row in answer.stack if row.is_left_out} == {"Microsoft"}


def test_a_release_without_a_known_life_cycle_has_no_supported_row():
    facts = {"workload": "SQL Server 2014 SP3", "os": "Windows Server 2012 R2", "cluster": "WSFC", "nodes": 2}

    answer = Advisor().check(facts, as_of="2026-12-30", known="2020-01-01").answer

    assert answer.status == "not-covered"
    assert {row.status for row in answer.stack} == {"not-checked"}


def test_a_name_cannot_break_a_row_of_markdown(advisor):
    nodes = [{"name": "a|b", "os": "Windows Server 2022"}, {"name": "c", "os": "Windows Server 2025"}]

    page = advisor.check({"cluster": "Failover Clustering", "nodes": nodes}, as_of=DAY).render("markdown")

    rows = [line for line in page.splitlines() if line.startswith("|")]
    assert any("a\\|b" in row for row in rows) and not any("a|b" in row for row in rows)
