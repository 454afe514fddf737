"""`supportable collect`, and reading its bundles: the facts, missing items and modified files."""

import json
import os
import shutil
import tarfile
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.cli import main
from supportable.errors import EvidenceError
from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.collectors.collect import collect
from supportable.evidence.collectors.items import CollectorItem, Copy, RunCommand
from supportable.evidence.collectors.linux import ITEMS
from supportable.evidence.file_text import text_of
from supportable.evidence.layouts.manifest import SCHEMA, CollectedItem, Manifest, parse_manifest, write_manifest
from supportable.evidence.opening.walking import open_bundle
from supportable.evidence.read import read_evidence
from supportable.evidence.readers.gathered.collected_manifest import READER
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import Unknown

CIB = (
    '<cib have-quorum="1"><configuration><crm_config><cluster_property_set id="cib-bootstrap-options">'
    '<nvpair id="q" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>'
    '<nodes><node id="1" uname="n1" type="member"/><node id="2" uname="n2" type="member"/></nodes>'
    '<resources><primitive id="f" class="stonith" type="fence_x"><instance_attributes id="i">'
    '<nvpair id="p" name="passwd" value="geheim"/></instance_attributes></primitive></resources></configuration></cib>'
)
COROSYNC = "totem {\n  cluster_name: c\n  token: 5000\n}\nnodelist {\n  node {\n    name: n1\n  }\n  node {\n    name: n2\n  }\n}\n"
SYSINFO = "#####Cluster info:\n#####Cluster related packages:\npacemaker 2.0.1-1 - SUSE Linux Enterprise 15 x86_64\nArchitecture: x86_64\n"


def items(*more: CollectorItem) -> tuple[CollectorItem, ...]:
    cluster = CollectorItem("configuration", ("cluster.service",), (RunCommand("cib.xml", ("sh", "-c", f"echo '{CIB}'")),), cluster=True)
    machine = CollectorItem("packages", (), (RunCommand("sysinfo.txt", ("printf", "%s", SYSINFO)),))
    return (cluster, CollectorItem("corosync", (), (Copy("/etc/corosync/corosync.conf"),)), machine, *more)


def bundle(place: Path, host: str, root: Path, *more: CollectorItem) -> str:
    """Create a bundle for one node of a small cluster with the real collector."""
    corosync = root / "etc" / "corosync" / "corosync.conf"
    corosync.parent.mkdir(parents=True, exist_ok=True)
    corosync.write_text(COROSYNC)
    collect(str(place), host, 1_700_000_000, "2023-11-14T22:13:20Z", {"PATH": os.environ["PATH"]}, items=items(*more), root=root)
    return str(place)


def test_bundles_of_all_nodes_are_one_deployment(tmp_path):
    """Machine facts are assigned to the host in each manifest, although the cluster configuration lists all nodes."""
    places = [bundle(tmp_path / f"{host}.tar.gz", host, tmp_path / host) for host in ("n1", "n2")]
    reading = read_evidence(places)

    nodes = reading.deployment.listing("nodes")
    assert nodes.complete and [node.name for node in nodes.items] == ["n1", "n2"]
    assert all(node.facts["nodes.os.architecture"].value == "x64" for node in nodes.items)
    assert reading.deployment.unattributed == ()
    assert [name for name, fact in reading.deployment.facts.items() if isinstance(fact, Unknown)] == []
    assert reading.deployment.fact("cluster.token_timeout_ms").value == 5000
    kept = [member.data for place in places for member in open_bundle(Path(place)) if isinstance(member, LoadedFile)]
    assert len(kept) == 8 and not [data for data in kept if b"geheim" in data and b"schema" not in data]


@pytest.mark.parametrize("form", ["a.tar.gz", "a.zip", "a/"])
def test_every_bundle_format_gives_the_same_facts(form, tmp_path):
    """A tar, a zip and a folder are read in the same way, including their manifest."""
    place = bundle(f"{tmp_path}/{form}", "n1", tmp_path / "n1")
    reading = read_evidence([place])

    assert {reader for _, reader in reading.read} == {"collected-manifest", "pacemaker-cib", "corosync-conf", "crm-report"}
    assert reading.deployment.fact("cluster.fencing_enabled").value is True


def unpacked(tmp_path: Path) -> Path:
    bundle(f"{tmp_path}/a/", "n1", tmp_path / "n1")
    return tmp_path / "a"


def test_a_modified_file_is_reported_and_not_read(tmp_path):
    """None of its facts is used and the reason is reported; the other files are still read."""
    folder = unpacked(tmp_path)
    cib = folder / "commands" / "cib.xml"
    cib.write_text(cib.read_text().replace('"stonith-enabled" value="true"', '"stonith-enabled" value="false"'))
    reading = read_evidence([folder])

    assert "cluster.fencing_enabled" not in reading.deployment.facts
    assert reading.deployment.fact("cluster.token_timeout_ms").value == 5000
    assert [skipped.file for skipped in reading.unread] == ["a/commands/cib.xml"]
    assert "modified after collection" in reading.unread[0].reason
    assert "a/commands/cib.xml" not in [file for file, _ in reading.read]


def test_the_manifest_may_come_last(tmp_path):
    """A modified file is detected even if the bundle was repacked in another order."""
    folder = unpacked(tmp_path)
    (folder / "files" / "etc" / "corosync" / "corosync.conf").write_text(COROSYNC.replace("5000", "9000"))
    with tarfile.open(tmp_path / "b.tar.gz", "w:gz") as tar:
        for path in sorted((file for file in folder.rglob("*") if file.is_file()), key=lambda file: file.name == "MANIFEST.json"):
            tar.add(path, f"b/{path.relative_to(folder)}")
    reading = read_evidence([tmp_path / "b.tar.gz"])

    assert "cluster.token_timeout_ms" not in reading.deployment.facts
    assert [skipped.file for skipped in reading.unread] == ["b.tar.gz/b/files/etc/corosync/corosync.conf"]


def test_removed_and_added_files_are_reported_and_a_users_own_file_is_read(tmp_path):
    """Missing files and unlisted files in the bundle's folders are reported; a deployment file beside the manifest is used."""
    folder = unpacked(tmp_path)
    (folder / "commands" / "cib.xml").unlink()
    (folder / "commands" / "more.conf").write_text(COROSYNC.replace("5000", "9000"))
    (folder / "mine.yaml").write_text("hardware: {vendor: Contoso}\n")
    reading = read_evidence([folder])

    assert {skipped.file: skipped.reason.split(":")[0].split(",")[0] for skipped in reading.unread} == {
        "a/commands/cib.xml": "listed in `a/MANIFEST.json`",
        "a/commands/more.conf": "added after collection",
    }
    assert reading.deployment.fact("cluster.token_timeout_ms").value == 5000
    assert reading.deployment.fact("hardware.vendor").value == "Contoso"


def test_a_damaged_manifest_is_reported_and_the_rest_is_read(tmp_path):
    """Without its manifest, a bundle is read as ordinary files, and the manifest is reported as damaged."""
    folder = unpacked(tmp_path)
    manifest = folder / "MANIFEST.json"
    manifest.write_text(manifest.read_text()[:-20])
    reading = read_evidence([folder])

    assert reading.deployment.fact("cluster.fencing_enabled").value is True
    assert [(skipped.file, "truncated or damaged" in skipped.reason) for skipped in reading.unread] == [("a/MANIFEST.json", True)]


def test_facts_show_what_was_not_collected(tmp_path, capsys):
    """Each failed item is listed with its reason, and those that are not on the machine share one line."""
    failing = CollectorItem("x", (), (RunCommand("pcs_status.txt", ("sh", "-c", "echo broken >&2; exit 3")),))
    place = bundle(
        f"{tmp_path}/a.tar.gz", "n1", tmp_path / "n1", failing, CollectorItem("y", (), (RunCommand("v.txt", ("no-such-command",)),))
    )

    assert main(["facts", place]) == 0
    report = " ".join(capsys.readouterr().out.split())
    assert "a.tar.gz/n1/commands/pcs_status.txt: not collected: `sh -c" in report and "exit code 3: broken" in report
    assert "a.tar.gz/n1/MANIFEST.json: not found on the machine: `no-such-command`" in report
    assert main(["facts", place, "--format", "json"]) == 0
    assert len(json.loads(capsys.readouterr().out)["unread"]) == 2


def test_the_list_shows_every_command_and_file_before_anything_runs(tmp_path, capsys, monkeypatch):
    """`--list` shows every collection method of every item, as wrapped text and as JSON, and writes no bundle."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "80")
    assert main(["collect", "--list"]) == 0
    text = capsys.readouterr().out
    report = " ".join(text.split())
    assert main(["collect", "--list", "--format", "json"]) == 0
    rows = json.loads(capsys.readouterr().out)["items"]

    assert all(" ".join(way.how.split()) in report and entry.why in report for entry in ITEMS for way in entry.ways)
    assert [[way.partition(" (in ")[0] for way in row["ways"]] for row in rows] == [[way.how for way in entry.ways] for entry in ITEMS]
    assert max(map(len, text.splitlines())) <= 100 and list(tmp_path.iterdir()) == []


@pytest.mark.system("starts slow processes")
def test_the_command_collects_on_this_machine(tmp_path, capsys, monkeypatch):
    """It writes a bundle whose manifest verifies, gives a reason for each item not collected, and prints a JSON or text summary."""
    if shutil.which("uname") is None or os.name != "posix":
        pytest.skip("this is no Linux machine")
    monkeypatch.chdir(tmp_path)
    code = main(["collect", "--time-limit", "5", "--format", "json"])
    report = json.loads(capsys.readouterr().out)
    again = main(["collect", "-o", "b.zip", "--time-limit", "5"])
    text = capsys.readouterr().out

    kept = [entry for entry in report["items"] if entry["outcome"] == "collected"]
    assert code == again and code in (0, 3, 10)
    assert "commands/uname.txt" in [entry["name"] for entry in kept]
    assert all(entry["reason"] for entry in report["items"] if entry["outcome"] != "collected")
    assert report["bundle"].startswith("supportable-") and Path(report["bundle"]).is_file()
    assert "b.zip" in text and "Next steps" in text
    assert not [
        skipped for skipped in read_evidence([report["bundle"]]).unread if "hash" in skipped.reason or "listed in" in skipped.reason
    ]


@pytest.mark.parametrize(
    ("arguments", "hint"),
    [
        (["-o", "a.rar"], "end the name with .tar.gz"),
        (["--time-limit", "soon"], "write seconds"),
        (["--format", "html"], "one of text, json"),
        (["--windows", "-o", "a.zip"], "it prints a PowerShell script"),
        (["--script", "db2"], "patroni, galera"),
        (["--script", "patroni", "--windows"], "no script for `patroni` on Windows"),
        (["--script", "patroni", "-o", "a.zip"], "only prints commands"),
        (["-o", "no/such/folder.zip"], "create the folder first"),
    ],
)
def test_invalid_arguments_are_refused_before_anything_runs(arguments, hint, tmp_path, capsys, monkeypatch):
    """The command exits with 2, prints a hint and writes nothing."""
    monkeypatch.chdir(tmp_path)

    assert main(["collect", *arguments]) == 2
    assert hint in capsys.readouterr().err and list(tmp_path.iterdir()) == []


ENTRIES = st.builds(
    CollectedItem,
    st.sampled_from(["commands/a.txt", "files/b", "commands/c.xml"]),
    st.text(max_size=10),
    st.sampled_from(["collected", "failed", "not-here"]),
    st.text(max_size=10),
    st.one_of(st.none(), st.integers(0, 255)),
    st.floats(0, 100),
    st.integers(0, 10**9),
    st.text("0123456789abcdef", min_size=64, max_size=64),
    st.integers(0, 9),
)


@pytest.mark.sampled(one_in=5)
@given(st.lists(ENTRIES, max_size=3, unique_by=lambda entry: entry.name), st.text(max_size=12), st.data())
@settings(max_examples=60)
def test_a_manifest_round_trips_and_damage_gives_a_clear_error(entries, text, data):
    """A truncated or corrupted manifest is either read or rejected with a line number and a hint; nothing else is raised."""
    manifest = Manifest("supportable 1", "linux", text, text, "2026-11-25T23:40:00Z", tuple(entries))
    whole = write_manifest(manifest).encode()
    assert parse_manifest(whole.decode()) == manifest

    at = data.draw(st.integers(0, len(whole)))
    damaged = whole[:at] + data.draw(st.binary(max_size=4)) + whole[data.draw(st.integers(at, len(whole))) :]
    try:
        list(READER.read(Evidence("a/MANIFEST.json", text_of(damaged))))
    except EvidenceError as error:
        assert error.hint and error.place is not None and error.place.line


@pytest.mark.parametrize(
    "text",
    [
        "[]",
        '{"schema": "other"}',
        f'{{"schema": "{SCHEMA}", "host": 3}}',
        f'{{"schema": "{SCHEMA}", "items": [3]}}',
        f'{{"schema": "{SCHEMA}", "items": [{{"name": "a", "outcome": "collected", "sha256": "x"}}]}}',
        f'{{"schema": "{SCHEMA}", "items": [{{"name": "a", "outcome": "eaten"}}]}}',
        f'{{"schema": "{SCHEMA}", "items": [{{"name": "a", "outcome": "failed", "bytes": -1}}]}}',
        "[" * 100_000,
    ],
)
def test_an_invalid_manifest_is_refused(text):
    """Each kind of invalid manifest raises `EvidenceError` with a hint."""
    with pytest.raises(EvidenceError) as refused:
        list(READER.read(Evidence("MANIFEST.json", text)))
    assert refused.value.hint


def test_two_manifests_apply_to_their_own_folders(tmp_path):
    """In a folder of bundles, each manifest verifies only the files beside it and identifies its own machine."""
    for host in ("n1", "n2"):
        bundle(f"{tmp_path}/all-{host}/", host, tmp_path / host)
    (tmp_path / "all").mkdir()
    for host in ("n1", "n2"):
        (tmp_path / f"all-{host}").rename(tmp_path / "all" / host)
    (tmp_path / "all" / "n2" / "commands" / "cib.xml").write_text("<cib/>")
    reading = read_evidence([tmp_path / "all"])

    assert [skipped.file for skipped in reading.unread] == ["all/n2/commands/cib.xml"]
    assert all(node.facts["nodes.os.architecture"].value == "x64" for node in reading.deployment.listing("nodes").items)
