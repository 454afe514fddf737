"""The files that a released commit wrote or accepted still open. `make.py` recorded them."""

import gzip
import json
import zipfile
from functools import cache
from pathlib import Path

import pytest
import time_machine

from command_runs import without_verdicts
from keep_waivers import read_digests
from stored_results import keys, lost, missing, of_evidence
from supportable import Known, deployment_from, load_packs
from supportable.files.settings import Settings, settings_of
from supportable.policy.folders.updates import is_signed, updated_packs

COMMITS = (
    *("6a6ff35", "38bc4d2b", "a02f2cf6", "6cdb5850", "cc02afd8", "0c9d3b25"),
    *("6d637e06", "75946d48", "32a89f70", "65e2464f", "994306c1", "82cdc4359", "a40c6c9e8"),
)
EARLIER = pytest.mark.system("`make test` runs only the last release")
RELEASES = [*(pytest.param(commit, marks=EARLIER) for commit in COMMITS[:-1]), COMMITS[-1]]
DAYS = ("--as-of", "2026-12-18", "--known", "2026-12-18")
SINCE_38BC4D2B = pytest.mark.parametrize("made", RELEASES[COMMITS.index("38bc4d2b") :], indirect=True)
SINCE_A02F2CF6 = pytest.mark.parametrize("made", RELEASES[COMMITS.index("a02f2cf6") :], indirect=True)
"""For what earlier commits did not record."""
SINCE_32A89F70 = pytest.mark.parametrize("made", RELEASES[COMMITS.index("32a89f70") :], indirect=True)
SINCE_82CDC4359 = pytest.mark.parametrize("made", RELEASES[COMMITS.index("82cdc4359") :], indirect=True)
SINCE_A40C6C9E8 = pytest.mark.parametrize("made", RELEASES[COMMITS.index("a40c6c9e8") :], indirect=True)
FACTS_BESIDE = {
    ("cluster.rolling_upgrade", "operating-system-and-workload"): {
        "nodes": [
            {"name": "a", "os": "Windows Server 2019", "app": "SQL Server 2019"},
            {"name": "b", "os": "Windows Server 2022", "app": "SQL Server 2022"},
        ]
    },
}
"""For a value that follows other facts, as it did when it was released: this one is read as whatever differs between the nodes."""


@pytest.fixture(scope="module", params=RELEASES)
def made(request) -> Path:
    """The folder of a released commit."""
    return Path(__file__).parent / request.param


@pytest.fixture(scope="module")
def recorded(made) -> dict:
    """What that commit accepted, and read from its files."""
    return record_of(made.name)


@cache
def record_of(commit: str) -> dict:
    return json.loads(gzip.decompress((Path(__file__).parent / commit / "recorded.json.gz").read_bytes()))


@pytest.fixture
def run(command, made, tmp_path):
    """Run a command in a folder with the stored files, and assert that it gives a result."""
    with zipfile.ZipFile(made / "stored.zip") as archive:
        archive.extractall(tmp_path)

    def output(*words: object) -> str:
        done = command(*words, cwd=tmp_path)
        assert done.returncode in (0, 10, 11), done.stderr
        return done.stdout

    return output


def test_a_deployment_accepts_every_released_field_and_value():
    """Each field of any released commit, with each of its values, is read as that value."""
    fields = {(name, *entry) for commit in COMMITS for name, entry in record_of(commit)["fields"].items()}
    samples = {"boolean": [True, False], "integer": [3], "version": ["1.2.3"], "text": ["a text"], "date": ["2026-01-31"]}
    wrong = []
    for name, kind, *values in sorted(fields):
        group, *path = name.split(".")
        listed = group in ("nodes", "contracts", "changes", "components", "third_party")
        for value in values or (["antivirus"] if name == "third_party.kind" else samples[kind]):
            tree = value
            for part in reversed(path):
                tree = {part: tree}
            needed = {"name": "a", "kind": "antivirus"} if group == "third_party" else {"name": "a"}
            written = {group: [needed | tree] if listed else tree}
            deployment = deployment_from(written | FACTS_BESIDE.get((name, value), {}))
            fact = (deployment.listing(group).items[0] if listed else deployment).fact(name)
            if not isinstance(fact, Known) or fact.value != value:
                wrong.append((name, value, fact))

    assert wrong == []


def test_every_released_topic_can_be_stated():
    """A deployment may list each topic id below `uses`, and it is recognised."""
    topics = {(name, *entry[:2]) for commit in COMMITS[1:] for name, entry in record_of(commit)["topics"].items()}
    unrecognised = []
    for topic, kind, *values in sorted(topics):
        name, value = topic.removeprefix("uses."), next(iter(values), "3")
        deployment = deployment_from({"uses": [name] if kind == "boolean" else {name: value}})
        if any(not words.values for words in deployment.parsed_phrases):
            unrecognised.append(topic)

    assert len(topics) > 100 and unrecognised == []


@without_verdicts()
def test_deployment_files_are_judged(recorded, run):
    """The examples of that commit, and the files that its `init` and `ask --keep` wrote."""
    statuses = recorded["statuses"]

    assert {name: json.loads(run("check", name, *DAYS, "--format", "json"))["answer"]["status"] for name in statuses} == statuses


def test_packs_load_and_waivers_keep_their_digests(made, run, tmp_path):
    """Packs that it shipped, imported or generated still load. A waiver names its rule by a digest, which the same text must keep."""
    for name in ("arrays", "dates", "terms"):
        assert json.loads(run("policy", "show", name, "--pack", name, "--format", "json"))
    folders = sorted((tmp_path / "packs").iterdir())
    copied = [pack for pack in load_packs(folders) if tmp_path / "packs" / pack.id in folders]
    digests = {clause.id: clause.digest for pack in copied for clause in pack.clauses}

    assert digests and digests.items() <= read_digests(made.name).items()


@SINCE_38BC4D2B
def test_a_pack_with_its_own_vocabulary_and_topics_passes_its_examples(run):
    """The sample pack of that commit, from which users start their own."""
    assert json.loads(run("policy", "lint", "examples/powerha", "--format", "json"))


@SINCE_38BC4D2B
@without_verdicts()
def test_a_waiver_file_applies(run):
    """The waiver of a built-in rule lifts the only problem of a deployment."""
    checked = json.loads(run("check", "examples/file-server/today.yaml", "waivers.yaml", *DAYS, "--format", "json"))

    assert checked["answer"]["findings"] == [] and "letter 2026-114" in json.dumps(checked["answer"])


@SINCE_38BC4D2B
@pytest.mark.usefixtures("run")
def test_settings_files_are_read(tmp_path):
    """The command's settings, and a server's with each kind of sign-in."""
    from supportable.serve.config import read_config

    team, proxy = read_config(tmp_path / "team.yaml"), read_config(tmp_path / "proxy.yaml")

    assert settings_of((tmp_path / "config.toml").read_text(), "config.toml") == Settings("never", 90, True, "cases.sqlite")
    assert (team.sign_in.groups_claims, len(team.grants), len(team.notifications.recipients)) == (("teams",), 3, 3)
    assert proxy.sign_in.groups_header == "X-E"


@SINCE_A02F2CF6
@pytest.mark.usefixtures("run")
def test_settings_for_oauth_and_chat_are_read(tmp_path):
    """An unknown key would be an error."""
    from supportable.serve.config import read_config

    notifications = read_config(tmp_path / "oauth.yaml").notifications

    assert (notifications.settle_hours, notifications.export_overdue_days, len(notifications.recipients)) == (5, 9, 1)


@SINCE_A02F2CF6
@pytest.mark.usefixtures("run")
def test_bundles_give_every_fact_that_they_gave(recorded, tmp_path):
    """Nodes keep running the collector that they were given: the command, the shell script or the PowerShell script."""
    now = {name: of_evidence(sorted((tmp_path / name).iterdir())) for name in recorded["bundles"]}

    assert all(recorded["bundles"].values()) and missing(recorded["bundles"], now) == []


@SINCE_A02F2CF6
@pytest.mark.usefixtures("run")
def test_a_signed_feed_is_installed(recorded, command, tmp_path):
    """Its key has the same fingerprint, and its pack counts as signed."""
    feed, updates = recorded["feed"], tmp_path / "updates"
    with time_machine.travel(feed["published"]):
        done = command("policy", "update", tmp_path / "feed", "--trust", feed["fingerprint"], SUPPORTABLE_PACKS=str(updates))

    assert done.returncode == 0, done.stderr
    assert [is_signed(pack) for pack in updated_packs(updates)] == [True]


def test_the_released_cost_model_is_still_valid(run):
    """The cost model of that commit, which users copy and edit, can still price a plan."""
    plan = json.loads(run("plan", "examples/file-server/today.yaml", "--cost", "prices.yaml", *DAYS, "--format", "json"))

    assert plan["ways"][0]["cost"] > 0


def test_the_released_mapping_gives_the_same_rows(run, tmp_path):
    """The mapping that `fleet init` proposed gives every value of the normal form that was stored with it."""
    from pyarrow.parquet import read_table

    from supportable.fleet.rows.normal_form import deployment_with_doubts

    run("fleet", "normalise", "examples/fleet/inventory.csv", "--mapping", "proposed.yaml", "-o", "now.parquet")
    then, now = (read_table(tmp_path / name).to_pylist() for name in ("proposed.parquet", "now.parquet"))
    for row in (*then, *now):
        # `|doubts` is a set of entries, to which new kinds may be added. An application has another mark now, which must read alike.
        unread = [words.typed for words in deployment_with_doubts(row).parsed_phrases if words.is_unread]
        marks = [mark for mark in (row["|doubts"] or "").split() if not mark.startswith("workload.product?")]
        row["|doubts"] = dict.fromkeys((*marks, *unread), True)

    assert len(then) == 5 and list(lost(then, now)) == []


@SINCE_32A89F70
@pytest.mark.system("judges two fleets")
def test_a_normalised_inventory_is_judged_like_its_source(run, tmp_path):
    """The normal form that was stored gives each system the answer that the inventory gives with its mapping."""
    run("fleet", "check", "proposed.parquet", "--answers", "stored.jsonl", *DAYS)
    run("fleet", "check", "examples/fleet/inventory.csv", "--mapping", "proposed.yaml", "--answers", "fresh.jsonl", *DAYS)
    stored, fresh = ((tmp_path / name).read_text("utf-8").splitlines() for name in ("stored.jsonl", "fresh.jsonl"))

    assert len(stored) == 5 and stored == fresh


@SINCE_82CDC4359
@without_verdicts()
def test_a_deployment_file_keeps_its_programs(run):
    rows = json.loads(run("check", "programs.yaml", *DAYS, "--format", "json"))["answer"]["stack"]

    programs = {row["product"]: row["program"] for row in rows if row.get("program")}
    assert programs == {"Apache Tomcat 8.5": "running", "MySQL 5.7": "installed", "PostgreSQL 11": "mentioned"}


@SINCE_82CDC4359
@pytest.mark.system("judges two fleets")
def test_a_normalised_inventory_keeps_its_programs(run, tmp_path):
    """One of them has its name from the mapping, and one is only mentioned in a note."""
    run("fleet", "check", "programs.parquet", "--answers", "stored.jsonl", *DAYS)
    run("fleet", "check", "programs.csv", "--mapping", "programs-mapping.yaml", "--answers", "fresh.jsonl", *DAYS)
    stored, fresh = ((tmp_path / name).read_text("utf-8").splitlines() for name in ("stored.jsonl", "fresh.jsonl"))

    assert stored == fresh
    assert {row["key"]: row["group"] for row in map(json.loads, stored)} == {"shop": "act-now", "wiki": "act-now", "mail": "unknown"}


@SINCE_A40C6C9E8
@without_verdicts()
def test_a_deployment_file_keeps_its_terms(run):
    answer = json.loads(run("check", "terms.yaml", *DAYS, "--format", "json"))["answer"]

    assert {row["paid"]["until"] for row in answer["stack"] if row.get("paid")} == {"2027-06-30", "2027-12-31"}
    assert run("check", "terms.yaml", *DAYS, "--fail-on", "act-now", "--accept-risks").count("RISK-114") == 1


@SINCE_A40C6C9E8
@pytest.mark.system("judges two fleets")
def test_a_normalised_inventory_keeps_its_terms_and_waivers(run, tmp_path):
    run("fleet", "check", "terms.parquet", "--answers", "stored.jsonl", *DAYS)
    run("fleet", "check", "terms.csv", "fleet-waivers.yaml", "--answers", "fresh.jsonl", *DAYS)
    stored, fresh = ((tmp_path / name).read_text("utf-8").splitlines() for name in ("stored.jsonl", "fresh.jsonl"))

    assert stored == fresh
    results = {row["key"]: (row["group"], row["until"]) for row in map(json.loads, stored)}
    assert results == {"paid": ("fine", "2027-06-30"), "risk": ("act-now", None), "letter": ("fine", "2027-06-30")}
    assert "RISK-114" in run("fleet", "check", "terms.parquet", *DAYS)


@pytest.mark.parametrize("name", ["mail-1", "mail-2"])
def test_the_released_case_store_and_export_are_read_completely(run, tmp_path, name):
    """A case with trials, and one that was reopened, corrected and erased: same events and state, and the old receipt verifies."""
    then = json.loads((tmp_path / f"{name}.json").read_text())
    run("case", "import", "mail-2.jsonl", "--store", "imported.sqlite")

    for store in ("cases.sqlite", "imported.sqlite")[: 1 + (name == "mail-2")]:
        now = json.loads(run("case", "show", name, "--store", store, "--format", "json"))
        assert set(keys(then)) <= set(keys(now))
        assert [event["digest"] for event in now["events"]] == [event["digest"] for event in then["events"]]
        assert {key: now["case"]["state"][key] for key in then["case"]["state"]} == then["case"]["state"]
        receipt = "{number}:{digest}".format(**then["case"]["receipt"])
        assert json.loads(run("case", "verify", name, "--store", store, "--receipt", receipt, "--format", "json"))["whole"]
