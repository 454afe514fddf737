"""A user's pack keeps working when a release takes one of its names."""

import json
import re
import shutil
from pathlib import Path

import pytest
import yaml

from command_runs import json_answer
from running_console import Console
from supportable import deployment_from
from supportable.authoring.checks.shared_name_flaws import shared_name_flaws
from supportable.errors import PackError
from supportable.evidence.phrases.features import read_words
from supportable.facts.assembly import assemble
from supportable.facts.catalogue import BUILT_IN, Scope
from supportable.facts.conditions import Is
from supportable.facts.fact import Observation, Source
from supportable.facts.fields import FIELDS, TOPIC_PREFIX
from supportable.facts.shared_names import NEVER_DISPLACED
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.folders.updates import updated_packs
from supportable.policy.pack_copies import copy_pack, load_copy
from supportable.policy.vocabularies import load_vocabularies

EXAMPLES = Path(__file__).parents[2] / "examples"
SYSTEMS = ["orders.yaml", "web.yaml", "web", "half-upgraded.yaml", "exchange/dag.yaml", "file-server/today.yaml", "contoso-mail"]
COMPILES = pytest.mark.system("compiles the built-in packs again")
DAY = ("--as-of", "2027-01-05")
WINDOW, DISPLACED = "workload.hadr_peer_window", "workload.built_in.hadr_peer_window"
OUR_RULE = "db2-azure-fencing.peer-window"
HEAD = """\
pack: {name}
issuer: site
subject: house rules
revision: "1"
tiers:
  - {{id: supported, label: supported, level: full, why: w}}
  - {{id: refused, label: not supported, level: unsupported, why: w}}
documents:
  - {{id: {document}, title: t, address: a, revision: "1", retrieved: "2026-12-01", confidence: full}}
"""
DB2 = {
    "workload": {"product": "Db2 11.5.9", "topology": "db2-hadr"},
    "cluster": {"service": "db2-integrated-pacemaker", "fence_agent": "azure", "fencing_enabled": True, "quorum_devices": 0},
    "nodes": [{"name": name, "cloud": "azure", "os": "SLES 15 SP7"} for name in "ab"],
}


def write_pack(parent, vocabulary, name="site", document="terms"):
    folder = parent / name
    folder.mkdir()
    (folder / "pack.yaml").write_text(HEAD.format(name=name, document=document))
    (folder / "vocabulary.yaml").write_text(yaml.safe_dump(vocabulary, sort_keys=False))
    return folder


def write_window_pack(parent, definition, good, bad, *, name="site", document="terms", clause="terms.window"):
    """A pack with its own peer window, and a rule that demands the value `good`."""
    field = {**definition, "meaning": "the window", "label": "grace period"}
    folder = write_pack(parent, {"fields": {WINDOW: field}}, name, document)
    examples = {"holds": {"hadr_peer_window": good}, "fails": {"hadr_peer_window": bad}, "unknown": {}}
    rule = {"id": clause, "kind": "requirement", "says": "s", "section": "1", "words": "w", "requires": {WINDOW: good}, "caps": "refused"}
    rule |= {"failed": "The window breaks the house rule.", "fix": "Change it."}
    rule["examples"] = {kind: [{"workload": {"product": "ibm-db2", **facts}}] for kind, facts in examples.items()}
    (folder / "clauses").mkdir()
    clauses = {"document": document, "applies": {"workload.product": "ibm-db2"}, "clauses": [rule]}
    (folder / "clauses" / "terms.yaml").write_text(yaml.safe_dump(clauses))
    return folder


def write_db2(folder, **workload):
    (folder / "db2.yaml").write_text(yaml.safe_dump({**DB2, "workload": DB2["workload"] | workload}))
    return folder / "db2.yaml"


def define_again(field):
    entry = {"kind": field.kind, "meaning": "ours"}
    if field.ordered:
        return entry | {"families": {f"our-{name}": list(field.family(name)) for name in field.family_names}}
    return entry | {"values": list(field.values)} if field.kind == "name" else entry


def name_everything():
    topics = {}
    for name, topic in BUILT_IN.topics.items():
        topics[name.removeprefix(TOPIC_PREFIX)] = {"name": f"our {name}", **({"like": topic.like} if topic.like else {"kind": topic.kind})}
    return {"fields": {name: define_again(field) for name, field in BUILT_IN.fields.items()}, "topics": topics}


def name_all_values():
    fields = [field for field in BUILT_IN.fields.values() if field.values]
    return {"values": {field.name: [{"id": value, "name": f"Our {field.name} {value}"} for value in field.values] for field in fields}}


@COMPILES
@pytest.mark.parametrize("make_vocabulary", [name_everything, name_all_values])
def test_our_examples_keep_their_answers_beside_a_pack_with_all_our_names(tmp_path, make_vocabulary):
    pack = write_pack(tmp_path, make_vocabulary())

    for system in SYSTEMS:
        assert json_answer("check", EXAMPLES / system, *DAY, "--pack", pack) == json_answer("check", EXAMPLES / system, *DAY), system


@COMPILES
def test_a_shared_field_has_the_rules_and_keys_of_both(command, tmp_path):
    pack = write_window_pack(tmp_path, {"kind": "integer"}, 600, 1)

    shown = command("check", write_db2(tmp_path, grace_period=120), *DAY, "--pack", pack).stdout

    assert "breaks the house rule" in shown and "HADR_PEER_WINDOW is below" in shown


def test_shared_values_and_topics_keep_their_words(tmp_path):
    values = {"cluster.service": [{"id": "pacemaker", "name": "Housekeeper", "implies": {"cluster.sbd": True}}]}
    topics = {"gfs2": {"name": "the common disk", "means": {"cluster.own_disk": True}}}
    fields = {"cluster.own_disk": {"kind": "boolean", "meaning": "m"}}
    load_vocabularies([write_pack(tmp_path, {"values": values, "topics": topics, "fields": fields})])

    facts = deployment_from({"cluster": "Housekeeper", "uses": ["the common disk"]}).values

    assert (facts["cluster.service"], facts["cluster.sbd"], facts["uses.gfs2"]) == ("pacemaker", True, True)
    assert facts["cluster.own_disk"] is True and facts["cluster.resilient_storage"] is True


def test_a_users_word_stays_theirs_if_we_give_it_to_something_else(tmp_path):
    gfs2 = FIELDS["uses.gfs2"].meaning
    topics = {"own-disk": {"name": gfs2}, "own-memory": {"name": "own memory", "phrases": ["dynamic memory"]}}
    fields = {"workload.own_fence": {"kind": "boolean", "meaning": "m", "keys": ["stonith"]}}
    pack = write_pack(tmp_path, {"topics": topics, "fields": fields})
    load_vocabularies([pack])

    assert deployment_from({"uses": [gfs2]}).values.keys() >= {"uses.own-disk", "uses.gfs2"}
    assert deployment_from({"stonith": True}).values["workload.own_fence"] is True
    assert read_words("dynamic memory", {"nodes.os.release": "windows-server-2022"}).stated["uses.own-memory"] is True


@pytest.mark.parametrize(("own", "expected"), [(["9", "99"], ["9", "10", "99"]), (["99"], ["9", "10", "99"]), (["1"], ["1"])])
def test_shared_releases_keep_their_order(tmp_path, own, expected):
    family = {"family": "rhel", "name": "RHEL {release}", "releases": own}
    load_vocabularies([write_pack(tmp_path, {"values": {"nodes.os.release": [family]}})])

    releases = [release.removeprefix("rhel-") for release in FIELDS["nodes.os.release"].family("rhel")]

    assert (releases[:1] if own == ["1"] else releases[-3:]) == expected


def test_a_shared_family_keeps_the_users_name_for_it(tmp_path):
    family = {"family": "redhat", "prefix": "rhel-", "name": "Hat {release}", "releases": ["8", "9"]}
    derived = [{"when": {"nodes.os.release": {"family": "redhat"}}, "then": {"cluster.sbd": True}, "why": "w"}]
    load_vocabularies([write_pack(tmp_path, {"values": {"nodes.os.release": [family]}, "derived": derived})])

    assert deployment_from({"os": "Hat 9", "nodes": 2}).values["cluster.sbd"] is True


@pytest.fixture(scope="module")
def other_kind(tmp_path_factory):
    """A pack whose peer window is a name, where ours is a number."""
    return write_window_pack(tmp_path_factory.mktemp("packs"), {"kind": "name", "values": ["long", "short"]}, "long", "short")


def outcomes_of(done):
    verdicts = json.loads(done.stdout)["verdicts"]
    return {finding["clause"]: finding["outcome"] for verdict in verdicts for finding in verdict["findings"]}


@COMPILES
def test_with_another_kind_the_users_field_wins_and_our_rule_is_unchecked(command, tmp_path, other_kind):
    def check(**workload):
        return command("check", write_db2(tmp_path, **workload), *DAY, "--pack", other_kind, "--format", "json")

    usual = command("check", write_db2(tmp_path), *DAY, "--format", "json")
    good, bad, both = check(hadr_peer_window="long"), check(hadr_peer_window="short"), check(built_in={"hadr_peer_window": 120})

    assert (outcomes_of(good)["terms.window"], outcomes_of(bad)["terms.window"]) == ("true", "false")
    assert (outcomes_of(good)[OUR_RULE], outcomes_of(both)[OUR_RULE]) == ("unknown", "false")
    assert [json.loads(done.stdout)["answer"]["status"] for done in (usual, good)] == ["supported", "open"]


@COMPILES
def test_a_fleet_reads_the_users_field(command, tmp_path, other_kind):
    rows = ["name,product,os,workload.hadr_peer_window", "good,Db2 11.5,RHEL 9,long", "bad,Db2 11.5,RHEL 9,short"]
    (tmp_path / "fleet.csv").write_text("\n".join(rows))

    done = command("fleet", "check", tmp_path / "fleet.csv", *DAY, "--pack", other_kind)

    assert re.search(r"Act now +bad +The window breaks the house rule\nFine +good", done.stdout)


@COMPILES
def test_a_case_goes_on_without_the_folder_of_its_pack(command, tmp_path):
    pack = write_window_pack(tmp_path, {"kind": "boolean"}, True, False)
    store = ("--store", tmp_path / "cases")
    system = write_db2(tmp_path, hadr_peer_window=False)
    opened = command("case", "open", system, "--issue", "It stops", "--name", "one", "--issuer", "site", "--pack", pack, *DAY, *store)
    shutil.rmtree(pack)

    shown, verified = (command("case", verb, "one", *store) for verb in ("show", "verify"))

    assert (opened.returncode, shown.returncode, verified.returncode) == (0, 0, 0), opened.stderr + shown.stderr + verified.stderr
    assert "breaks the house rule" in shown.stdout


@pytest.mark.system("starts slow processes")
def test_the_console_reads_the_users_field(tmp_path, other_kind):
    with Console(tmp_path / "data", "--pack", str(other_kind)) as console:
        statuses = []
        for window in ("long", "short"):
            kept = console.keep(window, [("db2.yaml", write_db2(tmp_path, hadr_peer_window=window).read_bytes())])
            statuses.append(console.api.get(f"/deployments/{kept}").json()["answer"]["status"])

    assert statuses == ["open", "not-supported"]


def test_a_pack_may_have_the_name_of_one_of_ours(tmp_path):
    """From a feed, it stays in use although our revision is later, and a case can load its copy."""
    pack = write_window_pack(tmp_path, {"kind": "boolean"}, True, False, name="ibm-db2-clusters")

    assert updated_packs(tmp_path) == (pack,)
    assert load_copy(copy_pack(pack)).clauses[0].requires == Is(WINDOW, (True,))


def test_a_stored_copy_loads_without_its_folder(other_kind):
    """A case keeps its packs in this form."""
    scope = Scope()
    own = scope.run(load_copy, copy_pack(other_kind))
    ours = scope.run(load_copy, copy_pack(SHIPPED / "ibm-db2-clusters"))

    assert own.clauses[0].requires.values == ("long",)
    assert DISPLACED in repr(ours.clauses) and repr(WINDOW) not in repr(ours.clauses)


@pytest.mark.parametrize("update_first", [True, False])
def test_an_update_of_a_built_in_pack_may_take_a_name_too(tmp_path, update_first):
    update = shutil.copytree(SHIPPED / "ibm-db2-clusters", tmp_path / "ibm-db2-clusters")
    (update / "vocabulary" / "new.yaml").write_text(
        "fields: {workload.fresh: {kind: integer, meaning: m}}\nderived: [{when: {workload.fresh: 1}, then: {cluster.sbd: true}, why: w}]"
    )
    own = write_pack(tmp_path, {"fields": {name: {"kind": "boolean", "meaning": "m"} for name in (WINDOW, "workload.fresh")}})

    load_vocabularies([update, own] if update_first else [own, update])

    assert [FIELDS[name].kind for name in (WINDOW, DISPLACED, "workload.fresh")] == ["boolean", "integer", "boolean"]
    assert "cluster.sbd" not in deployment_from({"workload": {"fresh": True}}).values
    assert deployment_from({"workload": {"built_in": {"fresh": 1}}}).values["cluster.sbd"] is True


def test_a_reader_of_evidence_fills_the_field_of_its_kind(other_kind):
    load_vocabularies([other_kind])

    facts = assemble("a", [Observation(WINDOW, value, Source("a")) for value in (120, "long")]).values

    assert (facts[WINDOW], facts[DISPLACED]) == ("long", 120)


def test_our_topic_of_another_kind_does_not_count_as_unused(tmp_path):
    load_vocabularies([write_pack(tmp_path, {"topics": {"vmfs-version": {"name": "a VMFS version of our own"}}})])

    deployment = deployment_from({"uses": ["vmfs-version"]})

    assert deployment.values["uses.vmfs-version"] is True
    assert "uses.built-in-vmfs-version" in deployment.facts.keys() - deployment.values.keys()


@pytest.mark.parametrize("name", [f"{WINDOW}.seconds", "cluster.witness"])
def test_a_users_field_may_be_the_group_of_ours_or_lie_below_it(tmp_path, name):
    load_vocabularies([write_pack(tmp_path, {"fields": {name: {"kind": "integer", "meaning": "m"}}})])
    written = 3
    for key in reversed(name.split(".")):
        written = {key: written}

    assert deployment_from(written).values[name] == 3


@COMPILES
def test_no_example_becomes_supported_if_every_field_has_another_kind(tmp_path):
    names = [name for name in BUILT_IN.fields if name not in NEVER_DISPLACED]
    fields = {name: {"kind": "integer" if FIELDS[name].kind == "date" else "date", "meaning": "m"} for name in names}
    pack = write_pack(tmp_path, {"fields": fields})

    for system in SYSTEMS:
        assert json_answer("check", EXAMPLES / system, *DAY, "--pack", pack)["status"] != "supported", system


@pytest.mark.parametrize(
    "vocabulary",
    [{"fields": {WINDOW: {"kind": "integer", "meaning": "m"}}}, {"topics": {"gfs2": {"name": "n"}}}, {"values": {"nodes.cloud": ["aws"]}}],
)
def test_two_of_the_users_packs_may_not_define_one_name(tmp_path, vocabulary):
    one, two = (write_pack(tmp_path, vocabulary, name) for name in ("one", "two"))

    with pytest.raises(PackError, match=r"it is defined at one/|` is defined at one/"):
        load_vocabularies([one, two])
    load_vocabularies([one])
    with pytest.raises(PackError, match="in the pack `one`"):
        load_vocabularies([two])


@COMPILES
def test_the_ids_of_a_document_and_a_rule_may_be_ours(command, tmp_path):
    pack = write_window_pack(tmp_path, {"kind": "integer"}, 600, 1, document="db2-azure-fencing", clause=OUR_RULE)

    only_own = command("check", write_db2(tmp_path, hadr_peer_window=300), *DAY, "--pack", pack).stdout
    both = command("check", write_db2(tmp_path, hadr_peer_window=120), *DAY, "--pack", pack).stdout

    assert "breaks the house rule" in only_own and "HADR_PEER_WINDOW is below" not in only_own
    assert "breaks the house rule" in both and "HADR_PEER_WINDOW is below" in both


@pytest.mark.system("runs the whole lint")
def test_lint_notes_the_overlap(command, tmp_path, other_kind):
    same = write_pack(tmp_path, {"fields": {WINDOW: {"kind": "integer", "meaning": "m"}}, "values": {"nodes.cloud": ["aws"]}})

    joined = command("policy", "lint", same, "--notes", COLUMNS="300")
    load_vocabularies([other_kind])
    (displaced,) = shared_name_flaws("site")

    assert joined.returncode == 0
    assert f"`{WINDOW}` is built in too" in joined.stdout and "both packs apply: aws" in joined.stdout
    assert f"state the built-in one as `{DISPLACED}`" in displaced.hint
