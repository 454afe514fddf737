"""Names, values, collection methods and synonyms in vocabularies. Parsing does not alter the catalogue, so these share a process."""

import pickle
import re
from pathlib import Path

import pytest
import yaml

from schema_checks import validator
from supportable import deployment_from
from supportable.answer.notes.hints import how_to_find
from supportable.errors import PackError
from supportable.evidence.readers import READERS, open_reader
from supportable.facts import vocabulary
from supportable.facts.catalogue import Vocabulary
from supportable.facts.fields import FIELDS, LISTINGS, TOPICS
from supportable.policy.folders.pack_files import BASE, SHIPPED
from supportable.policy.parsing.parse_vocabulary import parse_vocabularies

FAMILY = "values: {nodes.os.release: [{family: acme, name: 'Acme {release}', %s}]}"
FIELD = "fields: {cluster.acme: {meaning: x, %s}}"


def parsed(text: str) -> Vocabulary:
    """The vocabulary of a pack with this one file."""
    return parse_vocabularies([[("acme/pack.yaml", b"{pack: acme, issuer: acme}"), ("acme/vocabulary.yaml", text.encode())]])[0]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("issuer: {full_name: Acme Inc}", "`name` is missing"),
        ("values: {nodes.cloud: [{id: a, aliases: [b]}]}", "`name` is missing"),
        ("values: {nodes.cloud: [[a]]}", "a text or a mapping"),
        ("values: {nodes.cloud: [{id: a, name: A, implies: {nodes.virtul: true}}]}", "unknown field `nodes.virtul`"),
        ("values: {nodes.cloud: [{id: a, name: A, implies: {nodes.virtual: perhaps}}]}", "is not `true` or `false`"),
        ("values: {nodes.cloud: [{id: a, name: A, implies: {nodes.virtual: [true]}}]}", "is missing or empty"),
        ("values: {nodes.hypervisor: [{id: a, built_on: kwm}]}", "`kwm` is not another value"),
        ("values: {nodes.hypervisor: [{id: a, built_on: a}]}", "`a` is not another value"),
        ("values: {nodes.os.release: [{family: acme, releases: ['1']}]}", "{release} in its name"),
        (FAMILY % "full_name: Acme, releases: ['1']", "{release} in its name"),
        (FAMILY % "releases: [{aliases: [one]}]", "`release` is missing"),
        (FAMILY % "releases: ['1'], minor_field: nodes.virtual", "not a field of the kind `integer`"),
        (FAMILY % "prefix: rhel-, releases: ['9', '9']", "`rhel-9` is already a value of `nodes.os.release`"),
        (FIELD % "kind: name, like: nodes.os.releas", "not a field with its own values"),
        (FIELD % "kind: name, like: cluster.acme", "not a field with its own values"),
        (FIELD % "kind: name, like: nodes.os.release, from: rhel-1", "`rhel-1` is not a release"),
        (FIELD % "kind: boolean, like: nodes.os.release", "has `values` if"),
        (FIELD % "kind: name, values: [{id: a, name: A, implies: {nodes.cloud: b}}]", "not a value of `nodes.cloud`"),
        (FIELD % "kind: name, values: [a], names: {'true': {name: A}}", "unknown key `true`"),
        (FIELD % "kind: boolean, defaulted: sometimes", "`true` or `false`"),
        (FIELD % "kind: boolean, collect: [{platform: linux}]", "`how` is missing"),
        (FIELD % "kind: boolean, collect: {how: x, platform: linus}", "unknown platform `linus`"),
        (FIELD % "kind: boolean, collect: {how: x, when: {nodes.colour: red}}", "unknown field `nodes.colour`"),
        ("synonyms: {fencing: []}", "needs synonyms"),
        ("synonyms: {fencing: ['?']}", "needs synonyms"),
        ("synonyms: [fencing]", "must be a mapping"),
        ("order: {fields: [cluster.sbd]}", "unknown key `order`"),
    ],
)
def test_a_mistake_is_reported_once_with_its_location(text, message):
    """The error names the file, and the failed pack leaves the catalogue unchanged."""
    before = (dict(FIELDS), dict(TOPICS), dict(LISTINGS))
    with pytest.raises(PackError) as raised:
        parsed(text)

    assert [problem.place.file for problem in raised.value.problems if message in problem.message] == ["acme/vocabulary.yaml"]
    assert (dict(FIELDS), dict(TOPICS), dict(LISTINGS)) == before


def test_the_examples_of_the_reference_are_valid():
    """A release has the names of its family unless it has its own, and its identifier has the prefix."""
    page = (Path(__file__).parents[3] / "docs" / "packs/vocabulary.md").read_text()
    values = parsed(next(block for block in re.findall(r"```yaml\n(.*?)```", page, re.S) if "acme-hv" in block))
    names = {name.value: name for name in pickle.loads(values.names)}

    assert [family.values for family in values.families] == [("acme-hv",), ("acme-classic", "acme-7", "acme-8")]
    assert names["acme-8"].spellings == ("Acme OS 8", "Acme OS 8", "Acme Octo")
    assert names["acme-*"].of_release("acme-7") == ("Acme OS 7", "Acme OS 7")


def test_like_copies_the_values_of_another_field():
    """A field inherits all values of the other field, or one family from a given release on, followed by its own values."""
    windows = FIELDS["nodes.os.release"].family("windows")

    assert FIELDS["nodes.workload_release"].families == FIELDS["workload.release"].families
    assert FIELDS["cluster.functional_level"].values == windows[windows.index("windows-server-2012-r2") :]
    assert FIELDS["cluster.witness.os.release"].family_names == ("windows", "windows-client", "other")
    assert FIELDS["nodes.program_file_system"].values == ("ntfs", "refs")


def test_the_order_lists_only_what_exists():
    """A misspelt entry in `order.yaml` would otherwise be silently ignored."""
    for key, listed in yaml.safe_load((BASE / "vocabulary" / "order.yaml").read_text())["order"].items():
        known = FIELDS if key == "fields" else FIELDS[key].family_names or FIELDS[key].values
        assert [name for name in known if name in listed] == listed


@pytest.mark.system("writes several full reports")
def test_built_in_fields_and_values_conform_to_the_schema():
    """Editors validate these files against the pack schema, so it must accept them."""
    valid = validator("pack")
    for path in (path for name in ("fields", "values", "order") for path in SHIPPED.glob(f"*/vocabulary/{name}.yaml")):
        valid.validate(yaml.safe_load(path.read_text()))


def test_each_collection_method_names_an_existing_reader():
    """Packs are parsed without loading the readers, so nothing else would detect a wrong name."""
    readers = {open_reader(module).READER.name for module in READERS}

    assert {way.read_by for _, ways in vocabulary.table("collect") for way in ways} - {""} <= readers


@pytest.mark.parametrize(
    ("facts", "powershell", "shell"),
    [
        ({}, True, True),
        ({"cluster": {"service": "pacemaker"}}, False, True),
        ({"nodes": [{"name": "a", "os": "Windows Server 2022"}, {"name": "b"}]}, True, False),
        ({"nodes": [{"name": "a", "os": "Azure Local"}]}, True, False),
        ({"nodes": [{"name": "a", "os": "Windows Server 2022"}, {"name": "b", "os": "RHEL 9"}]}, True, True),
    ],
)
def test_a_hint_has_commands_only_for_possible_platforms(facts, powershell, shell):
    """The nodes' operating systems select the commands or, failing that, the cluster service does."""
    hint = how_to_find("nodes.virtual", deployment_from({"deployment": "a", **facts}))

    assert ("Get-CimInstance" in hint, "systemd-detect-virt" in hint) == (powershell, shell)
