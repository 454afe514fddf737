"""`supportable plan` from the user's side: whole outputs, refused input, and the cases with no change or no plan."""

import json
import os
import shlex
from pathlib import Path

import pytest

from shipped import CACHE, shipped_packs
from supportable import Advisor
from supportable.cli import main
from supportable.evidence.read import read_evidence
from supportable.facts.deployment import Listing, deployment_of
from supportable.facts.fact import Known
from supportable.plan.make import plan as planned
from supportable.plan.model.loading import load_model
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search import Planner
from supportable.plan.search.search_space import NO_POLICY_APPLIES, SearchSpace
from supportable.plan.search.want_pack import build_want_pack
from supportable.plan.stages.request import Request
from supportable.policy.engine.clauses import Level
from supportable.policy.load import prepare
from supportable.policy.question import PolicyQuery

ROOT = Path(__file__).parents[2]
SCENARIOS = ROOT / "tests" / "scenarios"
STORIES = sorted(path.parent for path in (SCENARIOS / "plans").glob("*/arguments.txt"))
FENCING = SCENARIOS / "rhel-two-nodes-without-fencing" / "evidence"
DATES = ["--as-of", "2026-11-25", "--known", "2026-11-25"]


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize("story", STORIES, ids=lambda path: path.name)
@pytest.mark.recorded
def test_the_plan_matches_its_golden_file(story, monkeypatch, capsys):
    """The plan of the scenario matches the reviewed output byte for byte, in lines of at most 80 columns."""
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.chdir(story)
    main(["plan", "evidence", *shlex.split((story / "arguments.txt").read_text())])
    text = capsys.readouterr().out

    kept = story / "plan.txt"
    if os.environ.get("UPDATE_GOLDEN"):
        kept.write_text(text)
    assert text == kept.read_text(), f"{kept.relative_to(ROOT)} differs; UPDATE_GOLDEN=1 rewrites it for review"
    assert all(len(line) <= 80 or line.replace("Guide", "", 1).lstrip().startswith("https://") for line in text.splitlines())


def run_plan(capsys, *arguments: object) -> tuple[int, str, str]:
    """Run `plan` and return its exit code, standard output and standard error."""
    code = main(["plan", *map(str, arguments)])
    return code, *capsys.readouterr()


def test_a_met_goal_gives_one_sentence_and_no_step(capsys):
    """If the level is already reached and lasts until the given date, nothing is planned and the exit code is 0."""
    evidence = SCENARIOS / "sles-cluster-fully-supported" / "evidence"
    days = shlex.split((evidence.parent / "arguments.txt").read_text())
    code, out, _ = run_plan(capsys, evidence, "--issuer", "suse", *days, "--until", "2025-12-31")

    assert code == 0
    assert "No change is needed until 31 December 2025, when SLES 15 SP6 reaches end of support." in " ".join(out.split())
    assert "1. " not in out


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--keep", "cluster.service", "--allow", "cluster.service=mscs"], "`cluster.service` is given to both `--keep` and `--allow`"),
        (["--keep", "cluster.servise"], "unknown field `cluster.servise`"),
        (["--allow", "cluster.service=msc"], "`msc` is not a value of `cluster.service`"),
        (["--allow", "cluster.service"], "`--allow cluster.service` has no value"),
        (["--issuer", "redhatt"], "`redhatt` is not a vendor"),
        (["--to", "unsupported"], "`unsupported` is not a target level"),
        (["--cost", "nowhere.yaml"], "`nowhere.yaml` cannot be read"),
    ],
)
def test_an_invalid_option_is_one_sentence_with_a_hint(capsys, arguments, message):
    """An invalid option is refused with a one-line error that names it, followed by a hint."""
    code, out, errors = run_plan(capsys, FENCING, *DATES, *arguments)

    assert code in (1, 2)
    assert out == ""
    assert message in errors.splitlines()[0]
    assert errors.splitlines()[1].startswith("hint: ")


def test_every_problem_of_a_cost_file_is_reported_with_its_location(capsys, tmp_path):
    """An unknown field, an unknown kind of work and an invalid price are reported at once, each with file, line and column."""
    cost = tmp_path / "cost.yaml"
    cost.write_text(
        "model: ours\nwork: {upgrade: {says: x, effort: many}}\n"
        "fields:\n  nodes.os.relaese: {work: upgrade}\n  nodes.dotnet: {work: upgrad}\n"
    )
    code, out, errors = run_plan(capsys, FENCING, *DATES, "--cost", cost)

    assert (code, out) == (1, "")
    for place in ("cost.yaml:2:35", "cost.yaml:4:3", "cost.yaml:5:24"):
        assert place in errors


def test_a_contradiction_in_the_evidence_stops_the_plan(capsys, tmp_path):
    """If two files disagree on a fact that a clause needs, the answer of `check` is shown, both are named and nothing is planned."""
    for number, value in enumerate(("true", "false")):
        text = (
            f"deployment: one\ncluster: {{service: pacemaker, fencing_enabled: {value}}}\nnodes: [{{name: a, os: {{release: rhel-9}}}}]\n"
        )
        (tmp_path / f"{number}.yaml").write_text(text)
    code, out, errors = run_plan(capsys, tmp_path / "0.yaml", tmp_path / "1.yaml", *DATES)
    checked = Advisor().check(read_evidence(sorted(tmp_path.glob("?.yaml"))), as_of=DATES[1], known=DATES[3]).answer

    assert (code, out.split()) == (1, checked.headline.split())
    assert "cannot plan because of a contradiction: `cluster.fencing_enabled`" in errors
    assert "0.yaml" in errors and "1.yaml" in errors


def test_two_lists_of_nodes_that_differ_stop_the_plan(capsys, tmp_path):
    """Conflicting node lists stop a plan, just as conflicting facts do."""
    for number, nodes in enumerate(("[{name: a}, {name: b}]", "[{name: a}]")):
        (tmp_path / f"{number}.yaml").write_text(f"deployment: one\ncluster: {{service: pacemaker}}\nnodes: {nodes}\n")
    code, out, errors = run_plan(capsys, tmp_path / "0.yaml", tmp_path / "1.yaml", *DATES, "--format", "json")

    assert (code, out) == (1, "")
    assert errors.index("Which operating system") < errors.index("cannot plan because of a contradiction: `nodes`")


def test_a_fact_that_dates_leave_unknown_is_a_question_not_a_contradiction(capsys):
    """If two sources together leave a fact unknown without contradicting each other, the plan asks for it."""
    story = SCENARIOS / "validation-that-changes-outlived"
    code, out, _ = run_plan(capsys, story / "evidence", *shlex.split((story / "arguments.txt").read_text()))

    assert code == 11
    assert "What is the most complete validation run after the change?" in out


@pytest.mark.parametrize("wish", [[], ["--want", "cluster.quorum_devices=1"]])
def test_nothing_is_planned_if_no_document_applies(capsys, tmp_path, wish):
    """A deployment is not changed just to make a document apply, regardless of `--want`; the exit code reports this."""
    bundle = tmp_path / "deployment.yaml"
    bundle.write_text(
        "deployment: small\nworkload: {product: other}\ncluster: {service: none, quorum_devices: 0}\n"
        "nodes: [{name: a, os: {release: azure-local}, virtual: false, hypervisor: none}]\n"
    )
    code, out, _ = run_plan(capsys, bundle, *DATES, *wish)

    assert code == 3
    assert "No document applies to this deployment" in out
    assert "1. " not in out


THIN = "deployment: thin\ncluster: {service: pacemaker, fencing_enabled: false}\nnodes: [{name: a}, {name: b}]\n"


def test_an_unknown_operating_system_is_asked_for_first(capsys, tmp_path):
    """Without an operating system there is only a question; with one, there is a plan for any application."""
    (tmp_path / "thin.yaml").write_text(THIN)
    code, out, _ = run_plan(capsys, tmp_path, *DATES)

    assert code == 11
    assert "Answer them and plan again" in out and "Which operating system do the nodes run?" in out
    assert "1. " not in out and "Result" not in out

    told = "nodes: [{name: a, os: {release: rhel-9}}, {name: b, os: {release: rhel-9}}]\n"
    (tmp_path / "thin.yaml").write_text(THIN.partition("nodes:")[0] + told)
    code, out, _ = run_plan(capsys, tmp_path / "thin.yaml", *DATES)
    assert code == 0 and "Result Supported by Red Hat until 31 May 2032" in " ".join(out.split())


def test_no_plan_assumes_a_node_has_another_os_family(tmp_path):
    """If one node's operating system is known, no plan puts another family on the other nodes."""
    (tmp_path / "thin.yaml").write_text(THIN.replace("name: a", "name: a, os: {release: rhel-8}") + "workload: {product: other}\n")
    made = planned([tmp_path / "thin.yaml"], Request(Level.FULL), PolicyQuery(as_of=DATES[1], known=DATES[3], cache=CACHE)).plan

    assert made.solutions
    assert {way.choice.get(("nodes.os.release", "b"), "rhel-9") for way in made.solutions} <= {"rhel-8", "rhel-9", "rhel-10"}


@pytest.mark.system("makes long plans")
def test_no_plan_leads_to_a_future_release(capsys):
    """Before the release date no plan leads to it, and the report gives that date; from that date on, a plan does."""
    story = SCENARIOS / "exchange-2003-on-listed-hardware" / "evidence"
    wish = ("--want", "workload.release=2010", "--known", "2026-11-25")
    before = run_plan(capsys, story, *wish, "--as-of", "2009-11-08")
    after = run_plan(capsys, story, *wish, "--as-of", "2009-11-09")

    assert before[0] == 10 and "Exchange Server 2010 is not released until 9 November 2009." in before[1]
    assert after[0] == 0 and "Migrate to Exchange Server 2010" in after[1]


def test_a_user_constraint_that_leaves_no_other_value_is_given_as_the_reason(capsys):
    """A field restricted to its current value is reported as the user's constraint, not as an unreleased value."""
    story = SCENARIOS / "exchange-2003-on-listed-hardware" / "evidence"
    wish = ("--want", "workload.release=2007", "--allow", "workload.release=2003", "--as-of", "2009-11-08", "--known", "2026-11-25")
    code, out, _ = run_plan(capsys, story, *wish)

    assert code == 10 and "You specified `--allow` for `workload.release`." in " ".join(out.split())
    assert "is not released until" not in " ".join(out.split())


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize(("day", "pack"), [("2009-04-28", 1), ("2009-04-29", 2)])
def test_no_plan_leads_to_a_future_service_pack(day, pack):
    """On each machine, a reset service pack gets a value that exists on the date of the plan."""
    story = SCENARIOS / "plans" / "exchange-2003-two-nodes-to-2007"
    want = {"workload.release": ("2007",), "nodes.os.release": ("windows-server-2008",)}
    made = planned(
        [story / "evidence"], Request(Level.FULL, ("microsoft",), want=want), PolicyQuery(as_of=day, known="2026-11-24", cache=CACHE)
    ).plan

    packs = {way.choice[("nodes.os.service_pack", name)] for way in made.solutions for name in ("EXN1", "EXN2")}
    assert max(packs) <= pack and made.solutions


def test_wanted_values_do_not_count_as_an_applicable_policy():
    """A choice that has the wanted values but to which no document applies reaches no level."""
    packs = prepare([pack for pack in shipped_packs() if pack.issuer == "suse"], as_of=DATES[1], known=DATES[3])
    small = {"cluster.service": Known("mscs"), "workload.product": Known("other")}
    requirement_set = RequirementSet([*packs, build_want_pack({"workload.product": ("other",)})], Level.FULL)
    planner = Planner(SearchSpace(requirement_set, deployment_of("small", small, {"nodes": Listing((), True)}), load_model(None)))

    assert planner.unmet_after({}) == [NO_POLICY_APPLIES]


def test_a_blocked_plan_names_the_clause_and_the_constraint(capsys):
    """The kept field is given as the reason, with the clause that needs another value; the exit code is "not met"."""
    code, out, _ = run_plan(capsys, FENCING, *DATES, "--issuer", "red-hat", "--keep", "cluster.fencing_enabled", "--full")

    assert code == 10
    assert "None of the changes that can be planned leads to full support by Red Hat" in " ".join(out.split())
    assert "You specified `--keep` for `cluster.fencing_enabled`." in out
    assert "article-2881341.fencing-enabled" in out
    assert "cluster.fencing_enabled is false: excluded by --keep" in out


def test_a_custom_cost_changes_the_plan(capsys, tmp_path):
    """If fencing devices are very expensive, the cheapest plan uses watchdog fencing instead."""
    cost = tmp_path / "cost.yaml"
    cost.write_text("model: ours\nwork: {dear: {says: too dear, licence: 1000}}\nfields: {cluster.fencing_devices: {work: dear}}\n")
    _, ours, _ = run_plan(capsys, FENCING, *DATES, "--issuer", "red-hat")
    _, theirs, _ = run_plan(capsys, FENCING, *DATES, "--issuer", "red-hat", "--cost", cost)

    assert "Set up fencing devices" in ours and "watchdog" not in ours
    assert "watchdog" in theirs and "Set up fencing devices" not in theirs


def test_the_same_question_gives_the_same_bytes_in_json(capsys):
    """The JSON is identical in two runs, and shows a proven plan whose step costs add up and which reaches full support."""
    first, second = (run_plan(capsys, FENCING, *DATES, "--issuer", "red-hat", "--format", "json")[1] for _ in range(2))
    tree = json.loads(first)

    assert first == second
    assert tree["proven"] is True
    assert tree["ways"][0]["cost"] == sum(step["cost"] for step in tree["ways"][0]["steps"])
    assert {verdict["worst"] for verdict in tree["ways"][0]["after"]} == {"full"}


def test_a_plan_applied_to_the_file_leads_to_the_level(capsys, tmp_path):
    """`--apply-to` writes only with `--yes` and preserves comments; planning again then finds nothing to change."""
    bundle = tmp_path / "deployment.yaml"
    bundle.write_text(
        "# Ours.\ndeployment: books\nworkload: {product: other}\ncluster:\n  {service: pacemaker, fencing_enabled: false, "
        "fencing_devices: 2, watchdog_fencing: false}  # off since the storage moved\nnodes:\n"
        "  - {name: a, os: {release: rhel-9}, fencing_device: true}\n  - {name: b, os: {release: rhel-9}, fencing_device: true}\n"
    )
    asking = [bundle, *DATES, "--document", "article-2881341"]
    first, told, _ = run_plan(capsys, *asking, "--apply-to", bundle)
    unchanged = bundle.read_text()
    run_plan(capsys, *asking, "--apply-to", bundle, "--yes")
    _, again, _ = run_plan(capsys, *asking)

    assert first == 0 and "+  {service: pacemaker, fencing_enabled: true" in told
    assert "nothing was written" in told and "fencing_enabled: false" in unchanged
    assert "fencing_enabled: true" in bundle.read_text() and "# off since the storage moved" in bundle.read_text()
    assert "No change is needed" in again


def test_a_free_text_file_is_changed_only_where_the_plan_applies(capsys, tmp_path):
    """A key with several facts is expanded if one changes; other text is preserved, and a new plan finds the level met."""
    bundle = tmp_path / "deployment.yaml"
    bundle.write_text(
        "deployment: shop\nworkload: File server   # since 2019\ncluster: {service: WSFC}\nnodes:\n"
        "  - {name: a, os: Windows Server 2012 R2 Standard, hypervisor: Hyper-V}\n"
        "  - name: b\n    os: Windows Server 2012 R2 Standard   # the older one\n    hypervisor: Hyper-V\n"
    )
    code, out, _ = run_plan(capsys, bundle, *DATES, "--apply-to", bundle, "--yes")
    new = bundle.read_text()

    assert code == 0 and "was written" in out
    assert "workload: File server   # since 2019\ncluster: {service: WSFC}\n" in new
    assert "{name: a, os: {release: windows-server-2025, edition: standard}, hypervisor: Hyper-V}" in new
    assert "os: {release: windows-server-2025, edition: standard}   # the older one" in new
    assert "No change is needed until 14 November 2034" in run_plan(capsys, bundle, *DATES)[1]


def test_a_plan_for_a_partial_node_list_is_applied_where_possible(capsys, tmp_path):
    """Changes to unnamed nodes are not written to the file; changes to the cluster are."""
    bundle = tmp_path / "deployment.yaml"
    bundle.write_text("cluster: {service: pacemaker, fencing: off}\nnodes: {partial: true, items: [{name: a, os: RHEL 9}]}\n")
    code, out, _ = run_plan(capsys, bundle, *DATES, "--apply-to", bundle, "--yes")

    assert code == 0 and "another node" not in " ".join(out.split()).replace("its services to another node", "")
    assert "fencing: true" in bundle.read_text() and bundle.read_text().count("name:") == 1


def test_the_priced_steps_say_what_they_leave_out_and_how_they_add_up(capsys):
    """The advice also updates the minor release, which no rule requires."""
    main(["plan", str(ROOT / "examples" / "web"), "--format", "markdown", "--full", *DATES])
    text = capsys.readouterr().out

    assert "The cheapest plan costs 30 points; updates that are made on the way are not listed here." in text
    assert "30 points: effort 8, downtime 2, risk 6" in text and "add up as effort + 2 x downtime + 3 x risk + licence" in text
