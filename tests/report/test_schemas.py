"""The published schemas accept the command's output and valid user files, and reject invalid ones."""

import datetime
import json
from contextlib import suppress
from copy import deepcopy
from pathlib import Path

import jsonschema
import pytest
import yaml

import supportable
from judgements import full, undecided
from prerequisites import INPUTS
from schema_checks import validator
from supportable.authoring.showing.schemas import deployment_schema, pack_schema, schema
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.readers.written.deployment_file import READER
from supportable.facts.fact import ParsedPhrase
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.report import json as json_report

BESIDE = ("upkeep.yaml", "systems.yaml", "scope.yaml", "life-cycle-products.yaml", "life-cycle-overrides.yaml", "ordinary-names.yaml")
BESIDE += ("help-examples.yaml",)
"""What lies beside the policies and no verdict reads."""
PACKS = sorted(
    path
    for path in (Path(supportable.__file__).parent / "packs").rglob("*.yaml")
    if (path.name not in BESIDE and path.parent.name != "cases") or path.parent.name == "vocabulary"
)


def without_duplicate_properties(part, seen: set[str]):
    """Return a schema without repeated identical properties. Descriptions are ignored in the comparison if they are strings."""
    if isinstance(part, list):
        return [without_duplicate_properties(entry, seen) for entry in part]
    if not isinstance(part, dict):
        return part
    reduced = {
        key: "" if key == "description" and isinstance(entry, str) else without_duplicate_properties(entry, seen)
        for key, entry in part.items()
    }
    if isinstance(reduced.get("properties"), dict):
        different = {json.dumps(entry): key for key, entry in reduced["properties"].items()}
        reduced["properties"] = {key: reduced["properties"][key] for text, key in different.items() if text not in seen}
        seen.update(different)
    return reduced


VERDICT, DEPLOYMENT, PACK = validator("verdict"), validator("deployment"), validator("pack")


def as_json(value):
    """Convert parsed YAML to the value that an editor validates, in which dates are strings."""
    if isinstance(value, dict):
        return {str(key): as_json(child) for key, child in value.items()}
    if isinstance(value, list):
        return [as_json(child) for child in value]
    return value.isoformat() if isinstance(value, datetime.date) else value


def refused(made: jsonschema.Draft202012Validator, value: object) -> bool:
    return next(made.iter_errors(value), None) is not None


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("name", ["deployment", "pack", "verdict", "packet", "plan"])
def test_each_schema_is_valid_and_self_contained(name):
    """Each schema conforms to the 2020-12 meta-schema, has a URN as its id, and has no external references."""
    made = json.loads(schema(name))

    jsonschema.Draft202012Validator.check_schema(without_duplicate_properties(made, set()))
    assert made["$id"] == f"urn:supportable:{name}:1"
    assert schema(name).count("://") == schema(name).count("https://json-schema.org/draft/2020-12/schema")
    assert schema(name) == schema(name) and schema(name).endswith("\n")


def test_every_json_report_matches_the_verdict_schema(judgement):
    """This holds for each of the sample judgements."""
    VERDICT.validate(json.loads(json_report.render(judgement)))


def edited(change) -> dict:
    document = json.loads(json_report.render(undecided()))
    change(document)
    return document


@pytest.mark.parametrize(
    "change",
    [
        lambda document: document.update(extra=1),
        lambda document: document.pop("unread"),
        lambda document: document.update(schema="supportable/verdict/2"),
        lambda document: document["verdicts"][0].update(level="full"),
        lambda document: document["verdicts"][0].update(applies=False),
        lambda document: document["verdicts"][0].update(worst="poor"),
        lambda document: document["verdicts"][0].update(worst=None),
        lambda document: document["verdicts"][0]["findings"][0].pop("caps"),
        lambda document: document["verdicts"][0]["findings"][0].update(outcome=True),
        lambda document: document["verdicts"][0]["findings"][0].update(party="customer"),
        lambda document: document["verdicts"][0]["findings"][1].update(outcome="true"),
        lambda document: document["verdicts"][0]["findings"][0]["facts"][0].pop("sources"),
        lambda document: document["verdicts"][0]["findings"][0]["facts"][0]["sources"][0].update(line=0),
    ],
)
def test_the_verdict_schema_is_strict(change):
    """It rejects extra and missing keys, a level that conflicts with its range, and a field from another kind of clause."""
    assert refused(VERDICT, edited(change))


def test_contract_deployments_are_deployment_files():
    """Every deployment in the contract validates against the deployment file schema."""
    cases = INPUTS / "kb810986-cases.yaml"
    written = [case["deployment"] for case in yaml.safe_load(cases.read_text(encoding="utf-8"))]

    assert written
    for entry in written:
        DEPLOYMENT.validate(as_json(entry))


ACCEPTED = (
    "workload: {release: 2003}",
    'workload: {release: "2003"}',
    "workload: {release: 5.5, service_pack: none}",
    'workload: {service_pack: "3", build: 15.2}',
    "workload: {service_pack: 3, build: 15.1.2375.7}",
    "cluster: none",
    "cluster: {service: none, witness: none}",
    "cluster: {witness: {os: {release: windows-server-2008}}, have_quorum: true, name: 7}",
    "cluster: {fencing_enabled: none}",
    "nodes: none",
    "nodes: []",
    "nodes: {partial: true, items: [{name: A}]}",
    "nodes: [{name: A, os: {release: rhel-9}, virtual: false}, {os: none}]",
    "contracts: [{party: cluster-vendor, until: 2027-01-31}, {until: none}]",
    "changes: none",
    "deployment: mail",
    "{application: SQL Server 2017 Enterprise, os: Windows Server 2022, cluster: Windows Failover Clustering, nodes: 2}",
)
REFUSED = (
    "workload: {relase: 2003}",
    "workload: {release: 2004}",
    "workload: {service_pack: -1}",
    "workload: {service_pack: two}",
    "workload: [release]",
    "cluster: {service: msc}",
    "cluster: {have_quorum: maybe}",
    "hardware: {listed: maybe}",
    "nodes: {items: [{name: A}]}",
    "nodes: {partial: true, items: none}",
    "nodes: [[A]]",
    "nodes: [{nam: A}]",
    "contracts: [{until: someday}]",
    "deployment: [a]",
)


@pytest.mark.parametrize("text", ACCEPTED)
def test_the_deployment_schema_accepts_what_the_reader_reads(text):
    """A file that the deployment reader accepts also validates against the schema."""
    READER.read(Evidence("sample.yaml", text))

    DEPLOYMENT.validate(as_json(yaml.safe_load(text)))


@pytest.mark.parametrize("text", REFUSED)
def test_the_deployment_schema_refuses_what_the_reader_refuses(text):
    """A file that the deployment reader rejects, or leaves partly unread, also fails schema validation."""
    with suppress(supportable.SupportableError):
        found = READER.read(Evidence("sample.yaml", text))
        assert any(isinstance(entry, ParsedPhrase) and not entry.values for entry in found)

    assert refused(DEPLOYMENT, as_json(yaml.safe_load(text)))


def test_every_field_is_in_the_deployment_schema():
    """Each catalogue field has a property whose description gives its meaning and how to find it."""
    made = deployment_schema()
    for name, field in FIELDS.items():
        node = made["properties"]
        *groups, last = name.split(".")
        for number, group in enumerate(groups):
            kinds = node[group]["anyOf"]
            node = kinds[0]["items"]["properties"] if number == 0 and group in LISTINGS else kinds[0]["properties"]
        assert field.meaning in node[last]["description"] and field.collect in node[last]["description"]


@pytest.mark.system("validates all built-in packs")
def test_the_built_in_packs_are_valid():
    """Every file of every built-in pack validates against the schema for editors."""
    assert len(PACKS) > 100
    assert [path for path in PACKS if refused(PACK, as_json(yaml.load(path.read_bytes(), yaml.CSafeLoader)))] == []


def test_the_pack_schema_refuses_what_the_parser_refuses():
    """A misspelt key, an unknown field, kind, value or operator, or a requirement without its cap is refused."""
    condition = {"all": [{"workload.release": {"at_most": "2007"}}, {"every": {"nodes": {"nodes.os.release": ["rhel-8", "rhel-9"]}}}]}
    clause = {"id": "d.a", "kind": "requirement", "applies": "always", "requires": condition, "caps": "x", "says": "s"}
    good = {"document": "D", "clauses": [{**clause, "section": "1", "words": "w", "examples": {"holds": []}}]}
    assert not refused(PACK, good)

    for change in (
        lambda clause: clause.pop("caps"),
        lambda clause: clause.update(kind="rule"),
        lambda clause: clause.update(cap="x"),
        lambda clause: clause.update(requires={"workload.relase": "2007"}),
        lambda clause: clause.update(requires={"workload.release": "2004"}),
        lambda clause: clause.update(requires={"workload.release": {"atleast": "2003"}}),
        lambda clause: clause.update(requires={"workload.product": {"at_least": "exchange-server"}}),
        lambda clause: clause.update(requires={"all": []}),
        lambda clause: clause.update(requires="sometimes"),
        lambda clause: clause.update(examples={"holds": [{"clustr": "none"}]}),
        lambda clause: clause.update(party="anybody"),
    ):
        bad = deepcopy(good)
        change(bad["clauses"][0])
        assert refused(PACK, bad)


def test_the_pack_schema_names_every_field():
    """Every field can be used in a condition and as a table column."""
    made = pack_schema()["$defs"]

    assert set(FIELDS) <= set(made["condition"]["anyOf"][1]["properties"])
    assert set(FIELDS) <= set(made["matrix"]["properties"]["rows"]["items"]["properties"])


def test_decided_verdicts_are_valid_too():
    """The schema requires a decided verdict to have no deciding facts."""
    document = json.loads(json_report.render(full()))
    VERDICT.validate(document)

    document["verdicts"][0]["deciding"] = ["cluster.service"]
    assert refused(VERDICT, document)
