"""The tables of a vocabulary: mistakes are reported with their line, and a user's entries count like the shipped ones."""

import json
import pickle
import re
import shutil
from pathlib import Path

import pyarrow as pa
import pytest
import yaml

from arrow_tables import row_of
from command_runs import without_verdicts
from schema_checks import validator
from shipped import shipped_packs
from supportable.authoring.checks.default_flaws import default_flaws
from supportable.authoring.commands.lint import policy_lint
from supportable.errors import PackError
from supportable.facts import derived
from supportable.facts.catalogue import PROCESS
from supportable.facts.deployment import Item, Listing, deployment_of, derive, values_of
from supportable.facts.fact import Known
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.derived import with_derived
from supportable.policy.engine.templates import placeholders_of
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.packs import load_pack
from supportable.policy.parsing.parse_vocabulary import TABLES, parse_vocabularies
from supportable.policy.tables.defaults import defaults
from supportable.policy.tables.products import find_expiry_phrase, minor_release_rules

ROOT = Path(__file__).parents[3]
REASONS = "says: a, why: b, source: c"
TABLE_KEYS = ("involved", *TABLES)


def tables(text, pack="acme"):
    """The tables of a pack with this vocabulary."""
    files = [(f"{pack}/pack.yaml", f"pack: {pack}\nissuer: {pack}\n".encode()), (f"{pack}/vocabulary.yaml", text.encode())]
    return {key: pickle.loads(data) for key, data in parse_vocabularies([files])[0].tables}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtual: true}}, builds: workload.build}}]", "`builds` needs `ask_for`"),
        ("known_releases: [{name: a, newest: b, source: c, fields: nodes.virtual, ranges: [{below: '2'}]}]", "is not a version field"),
        (
            "current_builds: [{shows: workload.service_pack, source: c, fields: workload.build, ranges: [{below: x}]}]",
            "invalid version range",
        ),
        (f"defaults: [{{{REASONS}}}]", "`assume` must be a mapping"),
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtuel: true}}}}]", "unknown field `nodes.virtuel`"),
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtual: maybe}}}}]", "`maybe` is not `true` or `false`"),
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtual: []}}}}]", "takes one plain value"),
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtual: {{from: 1, to: 2}}}}}}]", "a range requires an integer field"),
        (f"defaults: [{{{REASONS}, assume: {{nodes: none}}}}]", "cannot be assumed"),
        (f"defaults: [{{{REASONS}, assume: {{contracts.until: none}}}}]", "cannot be assumed"),
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtual: true}}, rank: first}}]", "`rank` must be a whole number"),
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtual: true}}, if_so: d}}]", "`if_so` needs a `question`"),
        (f"defaults: [{{{REASONS}, assume: {{nodes.virtual: true}}, when: {{same: nodes.domain}}}}]", "one node at a time"),
        ("defaults: [{says: a, why: b, assume: {nodes.virtual: true}}]", "`source` is missing"),
        ("fewest_nodes: [{one_for_each: nodes.virtual, nodes: 3}]", "is not an integer field"),
        ("derived: [{then: {cluster.sbd: true}, why: a}]", "`when` is missing"),
        ("derived: [{when: {any: [{cluster.links: 1}, {nodes.virtual: true}]}, then: {cluster.sbd: true}, why: a}]", "must test one field"),
        ("derived: [{when: {some: {nodes: {nodes.virtual: true}}}, then: {nodes.cloud: none}, why: a}]", "must test one field"),
        ("derived: [{when: {cluster.links: 1}, then: {workload.replicas: {value_of: cluster.links}}, why: a}]", "cannot be copied"),
        ("derived: [{when: {cluster.links: 1}, then: {cluster.sbd: {divide: cluster.links, by: cluster.links}}, why: a}]", "be divided"),
        ("derived: [{when: {cluster.links: 1}, then: {workload.replicas: {divide: cluster.links}}, why: a}]", "`by` is missing"),
        ("involved: {nodes.os.release: {family: windos}}", "is not a family"),
        ("questions: [{id: a, text: b, why: c}]", "any requirement would answer"),
        ("questions: [{id: a, text: '{nodes.os}', why: c, reads: [cluster.sbd]}]", "unknown placeholder"),
        ("questions: [{id: a, text: b, why: c, reads: [cluster.sdb]}]", "unknown field"),
        ("not_covered: [{field: cluster.sbd, text: '{}'}]", "unknown placeholder"),
        ("procedures: [{field: cluster.sbd, how: a, source: b, title: '{release}'}]", "unknown placeholder"),
        ("procedures: [{field: cluster.sbd, how: a, source: b, when: always}]", "unknown key `when`"),
        ("new_system_settings: [{set: {cluster.links: 2}, how: a, source: b}]", "is not a node setting"),
        ("choices: [{field: nodes.cloud, values: [asure]}]", "is not a value"),
        ("choices: [{field: nodes.os.release, values: [rhel-9], families: [rhel]}]", "are mutually exclusive"),
        ("candidates: [{field: nodes.cloud}]", "named values"),
        ("cluster_services: [{id: pacemakr}]", "is not a value"),
        ("impossible: [{}]", "`when` is missing"),
    ],
)
def test_a_mistake_is_one_problem_with_its_line(text, message):
    """It is reported when the vocabulary is read, not when an answer needs the table."""
    with pytest.raises(PackError) as raised:
        tables(f"# a comment\n{text}\n")

    assert [(message in problem.message, problem.place[:2]) for problem in raised.value.problems] == [(True, ("acme/vocabulary.yaml", 2))]


@pytest.mark.parametrize(
    ("other", "clashes"),
    [
        ("assume: {cluster.sbd: false}", True),
        ("assume: {cluster.sbd: false}, when: {cluster.links: {at_most: 2}}", True),
        ("assume: {cluster.sbd: false}, when: {cluster.links: 1}", False),
        ("assume: {cluster.sbd: false}, rank: 1", False),
        ("assume: {nodes.virtual: false}", False),
    ],
)
def test_defaults_of_two_packs_clash_unless_rank_or_condition_separates_them(other, clashes):
    """Two defaults for the same field clash if both can apply at equal rank, because the order of the packs would then decide."""
    own = tables(f"defaults: [{{{REASONS}, assume: {{cluster.sbd: true}}, when: {{cluster.links: {{at_least: 2}}}}}}]")["defaults"]
    others = tables(f"defaults: [{{{REASONS}, {other}}}]", "bolt")["defaults"]

    assert bool(list(default_flaws("acme", [*own, *others]))) == clashes


def test_shipped_defaults_do_not_clash():
    """The check includes the base pack, which cannot be passed to `policy lint`."""
    assert [flaw for folder in SHIPPED.iterdir() for flaw in default_flaws(folder.name, defaults())] == []


def test_facts_are_derived_to_a_fixed_point_for_deployments_and_fleets(monkeypatch):
    """A rule reads what a later rule adds, also across the deployment and its nodes."""
    rules = tables("""
derived:
  - {when: {nodes.saved_state: true}, then: {cluster.sbd: true}, why: third}
  - {when: {cluster.workgroup: {is_not: false}}, then: {nodes.saved_state: true}, why: second}
  - {when: {cluster.links: {at_least: 2, at_most: 3}}, then: {cluster.workgroup: true}, why: first}
""")["derived"]
    monkeypatch.setattr(derived, "ranked_table", lambda key: tuple(rules))
    monkeypatch.setattr(PROCESS, "catalogue", PROCESS.catalogue.copy())
    node = {"nodes.virtual": Known(True)}
    nodes = {"nodes": Listing(tuple(Item(name, node, values_of(node)) for name in "ab"), True, "")}
    fleet = [deployment_of(f"d{links}", {"cluster.links": Known(links)}, nodes) for links in (1, 2, 4)]

    rows = with_derived(pa.RecordBatch.from_pylist([row_of(deployment) for deployment in fleet], schema_of())).to_pylist()

    assert [derive(deployment).values.get("cluster.sbd") for deployment in fleet] == [None, True, None]
    assert [row["cluster.sbd"] for row in rows] == [None, True, None]


@pytest.mark.system("writes several full reports")
@without_verdicts()
def test_a_default_of_a_users_pack_overrides_a_shipped_one(command, tmp_path):
    """A user's default without a rank takes precedence over the built-in defaults."""
    pack = shutil.copytree(SHIPPED / "hpe-serviceguard", tmp_path / "hpe-serviceguard")
    (pack / "vocabulary" / "ours.yaml").write_text("defaults: [{says: our own racks, assume: {nodes.virtual: false}, why: b, source: c}]")
    (tmp_path / "a.yaml").write_text("deployment: a\ncluster: {service: pacemaker}\nnodes: [{name: a, os: RHEL 9}, {name: b, os: RHEL 9}]")

    done = command("check", tmp_path / "a.yaml", "--pack", pack, "--as-of", "2026-12-18", "--format", "json")

    assumed = json.loads(done.stdout)["answer"]["assumed"]
    assert [entry["text"] for entry in assumed if "nodes.virtual" in entry["fields"]] == ["our own racks"]


@pytest.mark.parametrize(("line", "expected"), [("", True), ("life_cycle: false\n", False)])
def test_the_subject_marks_a_life_cycle_pack_only_without_the_key(tmp_path, line, expected):
    """Packs that were written before the key existed keep their meaning."""
    pack = shutil.copytree(SHIPPED / "xcp-ng-lifecycle", tmp_path / "xcp-ng-lifecycle", ignore=shutil.ignore_patterns("vocabulary"))
    (pack / "pack.yaml").write_text((pack / "pack.yaml").read_text().replace("life_cycle: true\n", line))

    assert load_pack(pack).life_cycle is expected


@pytest.mark.system("writes several full reports")
def test_built_in_tables_conform_to_the_schema():
    """An editor that validates against the pack schema reports no errors for them."""
    valid = validator("pack")
    for path in sorted(SHIPPED.glob("*/vocabulary/*.yaml")):
        written = {key: value for key, value in yaml.load(path.read_text(), yaml.CSafeLoader).items() if key in TABLE_KEYS}
        assert not written or [error.message for error in valid.iter_errors(written)] == [], path


def test_the_reference_names_every_table_and_its_examples_load():
    """`docs/packs/vocabulary.md` mentions every table, and each of its YAML examples of a table is a valid vocabulary."""
    text = (ROOT / "docs" / "packs/vocabulary.md").read_text()
    blocks = [block for block in re.findall(r"```yaml\n(.*?)```", text, re.DOTALL) if block.partition(":")[0] in TABLE_KEYS]

    assert [key for key in TABLE_KEYS if f"`{key}`" not in text] == []
    assert blocks
    assert all(map(tables, blocks))


def test_every_end_of_support_message_has_a_wording_for_plans():
    """Without one, a plan would quote the rule instead of naming what reaches end of support."""
    rules = [rule for pack in shipped_packs() for rule in (*pack.clauses, *pack.topic_rules) if "end" in placeholders_of(rule.failed)]

    assert len(rules) > 40
    # Plans do not look ahead to the end of a minor release.
    assert {rule.id for rule in rules if not find_expiry_phrase(rule.id)} == minor_release_rules()


def test_a_tier_that_depends_on_an_unknown_question_is_an_error(tmp_path):
    """Otherwise a typo in `provided` would grant the tier unconditionally."""
    folder = shutil.copytree(SHIPPED / "postgresql-lifecycle", tmp_path / "postgresql-lifecycle", ignore=shutil.ignore_patterns("vocab*"))
    head = folder / "pack.yaml"
    head.write_text(head.read_text().replace("    level: unsupported\n", "    level: unsupported\n    provided: life-cycle-hypervizor\n"))

    assert "life-cycle-hypervizor`, but no question has that id" in " ".join(policy_lint([str(folder)], [], "2026-12-26").report.split())
