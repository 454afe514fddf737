"""The files that commit 37ef321 wrote or accepted still open completely."""

import json
import re
import shutil
import zipfile
from pathlib import Path
from typing import Any

import pytest

from stored_results import lost
from supportable import Known, read_evidence
from supportable.cli import main

MADE = Path(__file__).parent / "37ef321"
REWORDED = {
    " did this: ": " action: ",
    "attribution suspected: the cluster": "the cluster",
    "` outcome open": "` is awaiting a result",
    "Happened:": "History:",
}
"""Sentences for people in a packet that have been reworded since. Everything else in it is compared exactly."""
OWN = ("--pack", "pack", "--document", "contoso-interoperability", "--as-of", "2026-01-01", "--known", "2026-01-01")


@pytest.fixture(autouse=True)
def copied(tmp_path, monkeypatch) -> Path:
    """Work in a copy of the stored files."""
    folder = tmp_path / "stored"
    shutil.copytree(MADE, folder)
    monkeypatch.chdir(folder)
    return folder


@pytest.fixture
def ask(capsys):
    """Run the command and return its JSON."""

    def asked(*words: str) -> Any:
        main([*words, "--format", "json"])
        printed = capsys.readouterr()
        assert printed.err == ""
        return json.loads(printed.out)

    return asked


def recorded(name: str) -> Any:
    """Return what the released version answered."""
    return json.loads((MADE / "answers" / f"{name}.json").read_text())


def apart_from_corrections(report: Any) -> Any:
    """Drop what follows today's reading of KB 810986: its duties' stages and sentences. Objections keep the rule that they rest on."""
    if isinstance(report, list):
        kept = [item for item in report if not (is_articles_rule(item) and ("modality" in item or item.get("kind") == "duty"))]
        return list(map(apart_from_corrections, kept))
    if is_articles_rule(report) and "kind" not in report:
        return {"clause": report["clause"]}
    return {key: apart_from_corrections(value) for key, value in report.items()} if isinstance(report, dict) else report


def is_articles_rule(item: Any) -> bool:
    return isinstance(item, dict) and str(item.get("clause")).startswith("kb810986.")


def check_case(ask, store: str, case: str, name: str = "") -> None:
    """Assert that a case has every event and the same state, matches its receipt, and can be continued if it was open."""
    then = recorded(f"{case}.{name or 'show'}")
    receipt = "{number}:{digest}".format(**then["case"]["receipt"])

    assert list(lost(then, ask("case", "show", case, "--store", store))) == []
    checked = ask("case", "verify", case, "--store", store, "--receipt", receipt)
    assert (checked["whole"], checked["problems"], checked["checked_against_receipt"]) == (True, [], True)
    if not then["case"]["state"]["open"]:
        return

    added = ask("case", "record", case, "note", "still there", "--store", store)
    assert added["case"]["receipt"]["number"] == then["case"]["receipt"]["number"] + 1
    assert ask("case", "verify", case, "--store", store, "--receipt", receipt)["whole"]


@pytest.mark.parametrize("case", ["contoso-mail-1", "counter"])
def test_a_store_in_sqlite_is_read_completely_and_remains_usable(ask, case):
    """Every report about a case is unchanged and has all its rules, and an open case accepts another event."""
    for question in (("next",), ("conduct", "--as-of", "2009-07-10"), ("verify",)):
        now = ask("case", question[0], case, *question[1:], "--store", "cases.sqlite")
        then = recorded(f"{case}.{question[0]}")
        assert list(lost(apart_from_corrections(then), now)) == []
        assert all(rule in json.dumps(now) for rule in re.findall(r'"kb810986\.[\w-]+"', json.dumps(then)))
    check_case(ask, "cases.sqlite", case)


def test_stored_trials_give_the_same_decision(ask):
    """The decision from the trials of a stored case is unchanged."""
    assert list(lost(recorded("counter.status"), ask("reproduce", "status", "counter", "--store", "cases.sqlite"))) == []


def test_a_store_in_postgresql_is_read_completely_and_remains_usable(ask, server):
    """A database dump from the released version works as a case store."""
    import psycopg

    url = server.new_database()
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute(Path("cases.postgresql.sql").read_bytes())

    assert {case["id"] for case in ask("case", "list", "--store", url)["cases"]} == {"contoso-mail-1", "counter"}
    check_case(ask, url, "contoso-mail-1", "postgresql")


def test_an_exported_case_is_imported_completely(ask, capsys):
    """It is imported into an empty store without loss, and exported again with the same bytes."""
    assert main(["case", "import", "counter.jsonl", "--store", "new.sqlite"]) == 0
    capsys.readouterr()
    assert main(["case", "export", "counter", "--store", "new.sqlite", "-o", "again.jsonl"]) == 0
    capsys.readouterr()

    assert Path("again.jsonl").read_bytes() == Path("counter.jsonl").read_bytes()
    check_case(ask, "new.sqlite", "counter")


def test_a_packet_has_the_same_content(ask, capsys):
    """The same case gives another vendor the same data under the same pseudonyms, and the old packet fits today's schema."""
    jsonschema = pytest.importorskip("jsonschema")
    ask("case", "packet", "contoso-mail-1", "--to", "cluster-vendor", "--store", "cases.sqlite", "-o", "new.zip", "--mapping", "new.json")
    with zipfile.ZipFile("packet.zip") as then, zipfile.ZipFile("new.zip") as now:
        assert set(then.namelist()) <= set(now.namelist())
        old = json.loads(then.read("packet.json"))
        for name in ("packet.json", "tsanet.json"):
            text = then.read(name).decode()
            for before, after in REWORDED.items():
                text = text.replace(before, after)
            assert list(lost(apart_from_corrections(json.loads(text)), json.loads(now.read(name)))) == []
    assert list(lost(json.loads(Path("packet-names.json").read_text()), json.loads(Path("new.json").read_text()))) == []

    main(["policy", "schema", "packet"])
    jsonschema.Draft202012Validator(json.loads(capsys.readouterr().out)).validate(old)


@pytest.mark.parametrize(("evidence", "renamed"), [("bundle.tar.gz", {"deployment": "contoso_mail"}), ("deployment.yaml", {})])
def test_evidence_gives_the_same_facts(ask, evidence, renamed):
    """Every fact of a collected bundle and of a deployment file is read, with its file and line. A bundle bears its cluster's name."""
    assert list(lost(recorded(evidence) | renamed, ask("facts", evidence))) == []


def values_of(kind: str, named: list[str]) -> list[Any]:
    """Return all listed values of a field, or sample values of its kind."""
    return named or {"boolean": [True, False], "integer": [3], "version": ["1.2.3"], "text": ["a text"], "date": ["2026-01-31"]}[kind]


def test_a_deployment_file_accepts_every_released_field_and_value():
    """Each field that could be written, with each of its values, is read as that value."""
    wrong = []
    for line in Path("fields.txt").read_text().splitlines():
        name, kind, *named = line.split()
        group, *path = name.split(".")
        for value in values_of(kind, named):
            tree: Any = value
            for part in reversed(path):
                tree = {part: tree}
            listed = group in ("nodes", "contracts", "changes", "components")
            Path("one.json").write_text(json.dumps({group: [{"name": "a", **tree}] if listed else tree}))
            deployment = read_evidence(["one.json"]).deployment
            fact = (deployment.listing(group).items[0] if listed else deployment).fact(name)
            if not isinstance(fact, Known) or fact.value != value:
                wrong.append((name, value, fact))

    assert wrong == []


def test_a_released_mapping_gives_the_same_rows():
    """A mapping that uses every key reproduces each value of the stored normal form."""
    parquet = pytest.importorskip("pyarrow.parquet")
    main(["fleet", "normalise", "inventory.csv", "--mapping", "mapping.yaml", "-o", "now.parquet"])
    then, now = (parquet.read_table(name) for name in ("normal.parquet", "now.parquet"))

    assert list(lost(then.to_pylist(), now.to_pylist())) == []


def test_a_fleet_in_the_normal_form_is_judged(ask):
    """An inventory that the released version normalised gives the same results as the inventory itself."""
    pytest.importorskip("pyarrow")
    asked = ("--document", "KB810986", "--as-of", "2009-06-30")
    stored, fresh = (
        ask("fleet", "check", *source, *asked) for source in (("normal.parquet",), ("inventory.csv", "--mapping", "mapping.yaml"))
    )

    assert stored["issuers"] == fresh["issuers"]


def test_released_waivers_and_packs_still_apply(ask):
    """The pack is applied, and so is the waiver of its clause, because the clause's digest is unchanged."""
    assert list(lost(recorded("waivers"), ask("check", "array.yaml", "waivers.yaml", *OWN, "--exit-zero"))) == []


def test_the_examples_of_a_released_pack_pass(capsys):
    """A pack from the released version has no problems."""
    assert main(["policy", "lint", "pack"]) == 0, capsys.readouterr().out


def test_a_cost_model_gives_the_same_costs(ask):
    """The weights, kinds of work, further steps and reasons of a `--cost` file are used."""
    then, now = recorded("prices"), ask("plan", "array.yaml", "--cost", "prices.yaml", *OWN)

    assert now["model"] == then["model"] == "contoso"
    assert [now["ways"][0][key] for key in ("cost", "price")] == [then["ways"][0][key] for key in ("cost", "price")]


def test_a_run_of_trials_can_be_resumed(ask):
    """A journal that ends after two of its trials is resumed, with the same result as before."""
    journal = Path("trials/journal.jsonl")
    lines = journal.read_text().splitlines(keepends=True)
    journal.write_text("".join(lines[:5]))
    journal.parent.chmod(0o700)
    now = ask("reproduce", "run", "lab.yaml", "-o", "trials")

    assert list(lost(recorded("trials"), now)) == []
    assert journal.read_text().startswith("".join(lines[:5]))
