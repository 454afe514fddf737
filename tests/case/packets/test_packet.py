"""Packets through the real command: reproducible, anonymised, and written atomically."""

import json
import re
import resource
import subprocess
import sys
import zipfile
from hashlib import sha256
from pathlib import Path

import jsonschema
import pytest

from supportable.authoring.showing.schemas import schema
from supportable.case.packets.packet_files import MAX_DESCRIPTION, MAX_SUMMARY, TO_FILL

LAB = Path(__file__).parents[2] / "scenarios" / "cases" / "lab.yaml"
EVIDENCE = """\
deployment: Fabrikam Mail
workload: {product: exchange-server, release: "2007", edition: enterprise}
cluster: {service: veritas-cluster-server, name: fabmail, geographically_dispersed: false}
hardware: {vendor: Fabrikam Labs, model: mail.fabrikam.example special}
nodes:
  - {name: FABEX1.corp.fabrikam.example, os: {release: windows-server-2003, edition: enterprise}, domain: corp.fabrikam.example}
  - {name: FABEX2, os: {release: windows-server-2003, edition: enterprise}, ad_site: Paris-HQ, hba: card of FABEX2}
contracts:
  - {name: Woodgrove premier 4711, party: hardware-vendor}
  - {name: Litware gold, party: cluster-vendor}
"""
NAMES = ("fabrikam", "fabmail", "fabex1", "fabex2", "paris-hq", "woodgrove", "hunter2", "ann.lee", "bob", "10.20.30.40", "northwind")
STEPS = (
    (
        "record",
        "effort",
        "restart had on FABEX1",
        "--outcome",
        "not-resolved",
        "--text",
        "login ann.lee@fabrikam.example password: hunter2",
    ),
    ("record", "effort", "restart had on fabex1", "--outcome", "not-resolved", "--text", "again, from 10.20.30.40"),
    (
        "record",
        "attribution",
        "suspected",
        "--basis",
        "FABEX2.corp.fabrikam.example writes to \\\\fabex1.northwind.net\\share, says bob@fabex2",
    ),
    ("record", "note", "Fabrikam has a contract: Woodgrove premier 4711; https://bob:hunter2@fabmail.fabrikam.example/ FABEX1_old"),
    ("record", "deadline", "hardware-vendor", "tell-Woodgrove", "2026-12-01"),
    ("act", "hardware-vendor", "help-troubleshoot", "Woodgrove looked"),
    ("act", "support-provider", "request-removal", "of fabmail"),
    ("act", "customer", "decline-removal", "says Bob <bob@fabrikam.example>"),
)


@pytest.fixture(scope="module")
def run_case(command, tmp_path_factory):
    """Create a case with names and secrets in its text, paths and evidence; return a function that runs `case` on its store."""
    place = tmp_path_factory.mktemp("packets")
    folder = place / "fabrikam-FABEX1"
    folder.mkdir()
    (folder / "FABEX2.corp.fabrikam.example.yaml").write_text(EVIDENCE)
    (place / "dump-of-fabex1.txt").write_text("dump")
    store = place / "cases.sqlite"

    def run(*arguments: object, **environment: str) -> subprocess.CompletedProcess[str]:
        return command("case", *arguments, "--store", store, **environment)

    title = "Failover of FABEX1 in Fabrikam Mail hangs, ann.lee@fabrikam.example has the dump"
    done = run("open", folder, "--issue", title, "--related", "yes", "--document", "KB810986", "--as-of", "2009-03-02")
    assert done.returncode == 0, done.stderr
    for verb, *rest in STEPS:
        done = run(verb, "fabrikam-mail-1", *rest)
        assert done.returncode == 0, (rest, done.stderr)
    dump = place / "dump-of-fabex1.txt"
    trial = ("trial", "fabrikam-mail-1", LAB, "--role", "reference", "--environment", "lab like fabmail", "--file", dump)
    assert run(*trial, "--outcome", "not-appeared", "--count", "29").returncode == 0
    assert run(*trial, "--outcome", "no-outcome", "--reason", "FABEX1 was away").returncode == 0
    return run


def packet_members(run_case, target: Path, *more: object, to: str = "cluster-vendor", **environment: str) -> dict[str, bytes]:
    """Create a packet and return its members by name."""
    done = run_case("packet", "fabrikam-mail-1", "--to", to, "-o", target, *more, **environment)
    assert done.returncode == 0, done.stderr
    with zipfile.ZipFile(target) as file:
        return {name: file.read(name) for name in file.namelist()}


def test_the_same_case_gives_the_same_bytes(run_case, tmp_path):
    """A packet is byte-identical in another folder, time zone and locale, and does not reveal when or where it was made."""
    (tmp_path / "there").mkdir()
    first, second = tmp_path / "one.zip", tmp_path / "there" / "two.zip"
    packet_members(run_case, first, TZ="UTC", LANG="C.UTF-8")
    members = packet_members(run_case, second, TZ="Pacific/Auckland", LANG="de_DE.UTF-8", PYTHONHASHSEED="7", COLUMNS="40")

    assert first.read_bytes() == second.read_bytes()
    assert list(members) == ["packet.html", "details.html", "packet.json", "tsanet.json", "MANIFEST.json"]
    with zipfile.ZipFile(first) as file:
        assert {member.date_time for member in file.infolist()} == {(1980, 1, 1, 0, 0, 0)}
    assert str(tmp_path).encode() not in first.read_bytes()


@pytest.mark.parametrize("to", ["cluster-vendor", "storage-vendor", "customer"])
def test_a_packet_contains_no_identifying_names(run_case, tmp_path, to):
    """It has no name, secret or email address from facts, free text, file names, source locations or the case id."""
    members = packet_members(run_case, tmp_path / "p.zip", to=to)
    whole = b"\n".join(members.values()).decode().casefold()

    assert [name for name in NAMES if re.search(rf"(?<![a-z0-9]){re.escape(name)}", whole)] == []
    assert re.findall(r"[\w.+-]@\w*", whole) == []


def test_a_packet_says_what_happened_and_what_is_left_out(run_case, tmp_path):
    """It has the trials and their decision, the clauses, all parties' duties and counts of omitted data, but no compliance report."""
    members = packet_members(run_case, tmp_path / "p.zip")
    packet = json.loads(members["packet.json"])

    jsonschema.Draft202012Validator(json.loads(schema("packet"))).validate(packet)
    assert packet["case"]["state"]["efforts"] == "failed" and packet["case"]["state"]["reproduction"] == "not-reproduced"
    assert [duty["act"] for duty in packet["referral"]["possible"]] == ["refer-to-cluster-vendor"] * 2
    assert {duty["party"] for duty in packet["duties"]} == {"support-provider", "customer"}
    assert [trial["outcome"] for trial in packet["trials"]] == ["not-reproduced"]
    assert packet["trials"][0]["attempts"][1]["reason"] == "node-1 was away"
    assert packet["left_out"]["events"] == 2
    assert {"cluster.name", "hardware.vendor", "nodes.ad_site", "nodes.hba"} <= {field["field"] for field in packet["left_out"]["fields"]}
    assert not {"cluster.name", "nodes.hba"} & {fact["field"] for fact in packet["deployment"]["facts"]}
    assert {"node-1", "node-2"} == {fact["item"] for fact in packet["deployment"]["facts"] if fact["field"] == "nodes.os.release"}
    whole = b"".join(members.values())
    assert b"against the policy" not in whole and b"objection" not in whole
    assert b"29 trials" in members["packet.html"] and b"refer-otherwise" in members["details.html"]


def test_a_recorded_referral_is_cited_with_its_clause(run_case, command, tmp_path):
    """Once the customer is referred, the packet names the act and the clause that was in force for it."""
    exported, store = tmp_path / "case.jsonl", tmp_path / "copy.sqlite"
    assert run_case("export", "fabrikam-mail-1", "-o", exported).returncode == 0
    command("case", "import", exported, "--store", store)
    command("case", "act", "fabrikam-mail-1", "support-provider", "refer-to-cluster-vendor", "as told", "--store", store)
    command("case", "close", "fabrikam-mail-1", "--end", "referred", "--store", store)
    target = tmp_path / "p.zip"
    assert command("case", "packet", "fabrikam-mail-1", "--to", "cluster-vendor", "-o", target, "--store", store).returncode == 0
    with zipfile.ZipFile(target) as file:
        packet = json.loads(file.read("packet.json"))

    recorded = packet["referral"]["recorded"]
    assert [referral["text"] for referral in recorded] == ["as told"]
    assert [clause["clause"] for clause in recorded[0]["clauses"]] == ["kb810986.refer-when-not-reproduced", "kb810986.refer-otherwise"]
    assert packet["duties"] == [] and packet["case"]["state"]["end"] == "referred"


def test_the_manifest_has_the_members_hashes_and_the_receipt(run_case, tmp_path):
    """The manifest lists the SHA-256 of every other member, and a receipt that `verify` accepts."""
    members = packet_members(run_case, tmp_path / "p.zip")
    manifest = json.loads(members["MANIFEST.json"])

    assert {member["name"]: member["sha256"] for member in manifest["members"]} == {
        name: sha256(data).hexdigest() for name, data in members.items() if name != "MANIFEST.json"
    }
    receipt = f"{manifest['receipt']['number']}:{manifest['receipt']['digest']}"
    assert run_case("verify", "fabrikam-mail-1", "--receipt", receipt).returncode == 0


def test_the_request_has_the_fields_and_limits_of_tsanet(run_case, command, tmp_path):
    """The request has exactly TSANet's fields, with empty contact details and texts truncated to its length limits."""
    store, target = tmp_path / "long.sqlite", tmp_path / "p.zip"
    command("case", "open", LAB, "--issue", "\U0001f4e7 hangs " * 2000, "--name", "long", "--document", "KB810986", "--store", store)
    assert command("case", "packet", "long", "--to", "cluster-vendor", "-o", target, "--store", store).returncode == 0
    with zipfile.ZipFile(target) as file:
        long = json.loads(file.read("tsanet.json"))
    request = json.loads(packet_members(run_case, tmp_path / "q.zip")["tsanet.json"])

    for fields in (request, long):
        assert len(fields["problemSummary"].encode("utf-16-le")) // 2 <= MAX_SUMMARY
        assert len(fields["problemDescription"].encode("utf-16-le")) // 2 <= MAX_DESCRIPTION
        assert fields["submitterContactDetails"] == {"name": "", "email": "", "phone": ""}
        assert all(fields[name] == "" for name in TO_FILL if "." not in name)
    assert set(request) == {
        "documentId", "internalCaseNumber", "receiverInternalCaseNumber", "problemSummary", "problemDescription", "priority", "adminNote",
        "escalationInstructions", "submitterContactDetails", "customFields", "internalNotes", "testSubmission",
    }  # fmt: skip
    assert long["problemSummary"].endswith("...")


def test_the_name_mapping_is_a_separate_private_file(run_case, tmp_path):
    """The mapping resolves the pseudonyms, is readable only by its owner and is not in the packet; `--keep-names` retains names."""
    names = tmp_path / "names.json"
    members = packet_members(run_case, tmp_path / "p.zip", "--mapping", names)
    mapping = {entry["name"]: entry["pseudonym"] for entry in json.loads(names.read_text())["names"]}
    plain = b"".join(packet_members(run_case, tmp_path / "q.zip", "--keep-names").values())

    assert mapping["FABEX1"] == "node-1" and mapping["FABEX2"] == "node-2" and mapping["fabmail"] == "cluster-1"
    assert mapping["corp.fabrikam.example"] == mapping["fabrikam"] and "Litware gold" not in mapping
    assert names.stat().st_mode & 0o077 == 0 and len(members) == 5
    assert b"FABEX1" in plain and b"hunter2" not in plain and b"ann.lee" not in plain


def assert_refused(done: subprocess.CompletedProcess[str], words: str) -> None:
    """Assert that the command failed with a short error and no other output."""
    assert done.returncode in (1, 2) and done.stdout == "" and "Traceback" not in done.stderr
    assert words in done.stderr and len(done.stderr.splitlines()) <= 3


def test_invalid_input_is_refused_in_one_sentence(run_case, tmp_path):
    """Nothing is written for an unknown party, the provider itself, an unknown case, an existing file or a missing folder."""
    existing = tmp_path / "there.zip"
    existing.write_bytes(b"mine")
    ask = ("packet", "fabrikam-mail-1", "--to", "cluster-vendor", "-o")
    assert_refused(
        run_case("packet", "fabrikam-mail-1", "--to", "cluster-vender", "-o", tmp_path / "a.zip"), "did you mean `cluster-vendor`?"
    )
    assert_refused(
        run_case("packet", "fabrikam-mail-1", "--to", "support-provider", "-o", tmp_path / "a.zip"), "`support-provider` is not a packet"
    )
    assert_refused(run_case("packet", "no-such-case", "--to", "customer", "-o", tmp_path / "a.zip"), "no-such-case")
    assert_refused(run_case(*ask, existing), "already exists")
    assert_refused(run_case(*ask, tmp_path / "no" / "a.zip"), "is not an existing folder")
    assert_refused(run_case(*ask, tmp_path), "is a folder")
    assert_refused(run_case(*ask, tmp_path / "a.zip", "--mapping", tmp_path / "a.zip"), "specified twice")
    assert_refused(run_case(*ask, tmp_path / "a.zip", "--mapping", tmp_path / "b.json", "--keep-names"), "cannot be used with")
    assert_refused(run_case(*ask, tmp_path / "a.zip", "--mapping", existing), "already exists")

    assert sorted(path.name for path in tmp_path.iterdir()) == ["there.zip"] and existing.read_bytes() == b"mine"
    assert run_case(*ask, existing, "--force").returncode == 0 and zipfile.is_zipfile(existing)


def test_a_full_disk_leaves_nothing(run_case, tmp_path):
    """Neither packet nor mapping is written, existing files are unchanged, and one sentence reports the error."""
    files = [(tmp_path / "names.json", 10), (tmp_path / "packet.zip", 50_000)]
    (tmp_path / "packet.zip").write_bytes(b"before")
    program = (
        "import sys; from pathlib import Path; from supportable.files.save import save_files; "
        "from supportable.errors import SupportableError\n"
        "try: save_files([(Path(name), b'x' * int(size)) for name, size in zip(sys.argv[1::2], sys.argv[2::2])], True)\n"
        "except SupportableError as error: print(error)"
    )
    arguments = [str(part) for file in files for part in file]
    done = subprocess.run(
        [sys.executable, "-c", program, *arguments],
        capture_output=True, text=True, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (20_000, 20_000)),
    )  # fmt: skip

    assert "cannot be written" in done.stdout and done.stderr == ""
    assert [path.name for path in tmp_path.iterdir()] == ["packet.zip"] and (tmp_path / "packet.zip").read_bytes() == b"before"
