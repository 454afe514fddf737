"""Running the collector's commands: successes, failures and time-outs, and that all commands are read-only."""

import os
import re
import time
from pathlib import Path

import pytest

from supportable.evidence.collectors.fetched import FetchResult
from supportable.evidence.collectors.fetching import collection_context, fetch
from supportable.evidence.collectors.items import CollectorItem, Copy, RunCommand
from supportable.evidence.collectors.linux import ITEMS
from supportable.evidence.readers.linux.machine_value import FIRMWARE
from supportable.evidence.readers.naming.hypervisors import AZURE_CHASSIS
from supportable.facts.fields import FIELDS

# Every command line of the table, with the manual that says that it only asks.
REVIEWED = {
    "cibadmin --query": "cibadmin(8), --query",
    "crm_mon --output-as=xml -1": "crm_mon(8), --one-shot",
    "crm_mon --as-xml": "crm_mon(8) of Pacemaker 1.1, --as-xml",
    "crm_node --name": "crm_node(8), --name",
    "pcs status": "pcs(8)",
    "pcs config": "pcs(8), config [show]",
    "corosync-quorumtool -s": "corosync-quorumtool(8), -s; without -e, -v and -f",
    "corosync-cmapctl": "corosync-cmapctl(8): without options it lists keys; -s, -d and -p change",
    "corosync-cfgtool -s": "corosync-cfgtool(8), -s",
    "hastatus -sum": "Cluster Server Administrator's Guide, querying status",
    "cmviewcl -v -f line": "Managing Serviceguard, reviewing cluster and package status",
    "lcdstatus -e": "SIOS, short status display",
    "ip -details address show": "ip-address(8), show",
    "dlm_tool ls": "lists the lockspaces; sos report runs it too",
    "lsblk --inverse --pairs --output KNAME,TYPE,FSTYPE PATHS": "lsblk(8)",
    "find -H PATHS -maxdepth 1 -type f -name '*.[lmn]df' -printf '%F\\n'": "find(1); without -delete, -exec and -fprintf",
    "vmware-toolbox-cmd stat raw text session": "prints statistics; sos report runs it too",
    "crsctl status resource -t": "prints the status",
    "uname -a": "uname(1)",
    "systemd-detect-virt": "systemd-detect-virt(1)",
    "virt-what": "virt-what(1)",
    "dpkg-query --show '--showformat=${db:Status-Abbrev} ${Package} ${Version} ${Architecture}\\n'": "dpkg-query(1), --show",
    "rpm -qa": "rpm(8), query",
    "pveversion -v": "prints versions",
    "pvecm status": "prints the local view of the cluster",
    "patronictl version": "patronictl --help; without a cluster's name it connects to nothing",
    "patronictl -c FILE list": "patronictl --help; reads the configuration store",
    "postgres --version": "prints its version and ends",
    "mariadbd --version": "prints its version and ends",
    "mysqld --version": "as above",
    "hostname -I": "hostname(1)",
    "crsctl query crs activeversion": "a query",
    "olsnodes -s -t": "lists nodes",
    "opatch lspatches": "lists patches, and writes its own log",
    "HDB version": "prints its version",
    "SAPHanaSR-showAttr": "prints attributes of the CIB",
    "clpstat --long": "prints the status",
}
SECRET_FILES = ("authkey", "shadow", "id_rsa", "/etc/pki", "/var/lib/pcsd", "keytab", "/etc/pacemaker")


def asked(items: list[CollectorItem], root: Path = Path("/"), limit_s: float | None = None, path: str = "") -> list[FetchResult]:
    """What these items bring here."""
    where = collection_context({"PATH": path or os.environ["PATH"]}, limit_s, root)
    return list(fetch(items, where, lambda _: None))


def item(*ways: RunCommand | Copy, limit_s: int = 20) -> CollectorItem:
    return CollectorItem("a test", (), ways, limit_s)


def sh(script: str, file: str = "a.txt", answers: tuple[int, ...] = (0,)) -> RunCommand:
    return RunCommand(file, ("sh", "-c", script), answers)


def test_all_items_are_read_only():
    """Every command was reviewed, no file contains keys, every field is in the catalogue, and every name is unique."""
    ways = [way for entry in ITEMS for way in entry.ways]
    files = [way.path for way in ways if isinstance(way, Copy)]
    queries = [way.stdin or way.command[-1] for entry in ITEMS if entry.login for way in entry.ways]

    assert {way.how for entry in ITEMS if not entry.login for way in entry.ways if isinstance(way, RunCommand)} == set(REVIEWED)
    assert {statement.split()[0].upper() for query in queries for statement in query.rstrip(";").split(";")} == {"SELECT", "SHOW"}
    assert not [entry.needs for at, entry in enumerate(ITEMS) if entry.needs not in ("", *(earlier.name for earlier in ITEMS[:at]))]
    assert not [path for path in files for secret in SECRET_FILES if secret in path]
    assert all(re.fullmatch(r"(/[\w.*-]+)+", path) for path in files)
    assert not [field for entry in ITEMS for field in entry.field_names if field not in FIELDS]
    assert all(entry.why and entry.ways and 0 < entry.limit_s <= 60 for entry in ITEMS)
    names = [sorted({way.name for way in entry.ways}) for entry in ITEMS]
    assert len({name for group in names for name in group}) == sum(len(group) for group in names)


def test_readers_know_every_value_of_the_firmware_that_is_collected():
    """What `collect` copies from the firmware, the reader of these values takes by the same name. Earlier bundles have two more."""
    copied = {Path(way.path).name for entry in ITEMS for way in entry.ways if isinstance(way, Copy) and "/dmi/id/" in way.path}

    assert copied == set(FIRMWARE) - {"bios_version", "bios_date"}


@pytest.mark.parametrize(("tag", "taken"), [(AZURE_CHASSIS, True), ("INVENTORY-4711", False)])
def test_an_asset_tag_is_taken_only_where_it_names_a_cloud(tag: str, taken: bool, tmp_path):
    """The tags of other machines are private to their owner."""
    (tmp_path / "tag").write_text(tag + "\n")
    (found,) = asked([item(Copy("/tag", only=AZURE_CHASSIS))], tmp_path)

    assert (found.data is not None) == taken
    assert "4711" not in str(found)


def test_the_first_successful_alternative_is_used():
    """If a command is missing, fails or prints nothing, the next is tried; after a success, no further command runs."""
    (found,) = asked([item(RunCommand("a.txt", ("no-such-command",)), sh("echo no >&2; exit 3"), sh(""), sh("echo yes"), sh("echo never"))])

    assert found.data == b"yes\n" and found.entry.outcome == "collected" and found.entry.name == "commands/a.txt"
    assert found.entry.exit_code == 0 and found.entry.size == 4


def test_each_failure_has_a_reason():
    """Missing, failed (with its redacted first words), forbidden, no output and too long are distinguished."""
    entries = [
        result.entry
        for result in asked(
            [
                item(RunCommand("a.txt", ("no-such-command",)), Copy("/no/such/file")),
                item(sh("echo 'login failed, password=geheim' >&2; echo partial; exit 7")),
                item(sh("echo 'Permission denied' >&2; exit 4")),
                item(sh("true")),
                item(sh("head -c 17000000 /dev/zero")),
                item(Copy("/dev")),
                item(sh("kill -9 $$")),
            ]
        )
    ]

    assert [entry.outcome for entry in entries] == ["not-here", "failed", "not-permitted", "failed", "too-large", "failed", "failed"]
    assert entries[0].how == "`no-such-command` or /no/such/file"
    assert "failed with exit code 7: login failed, password=[secret]" in entries[1].reason
    assert all(entry.reason for entry in entries)


def test_a_nonzero_exit_code_is_accepted_if_the_item_allows_it():
    """`systemd-detect-virt` writes `none` and ends with 1; another code is still a failure."""
    kept, lost = asked([item(sh("echo none; exit 1", answers=(0, 1))), item(sh("echo none; exit 2", "b.txt", (0, 1)))])

    assert (kept.data, kept.entry.exit_code, lost.data) == (b"none\n", 1, None)


@pytest.mark.system("waits for a time limit")
def test_a_hanging_command_is_killed_with_its_children_and_collection_continues(tmp_path):
    """At the time limit the process group is killed, the item's alternatives are skipped, and the next item runs."""
    mark = tmp_path / "pids"
    hanging = sh(f"sleep 300 & echo $! > {mark}; sleep 300")
    started = time.monotonic()
    found = asked([item(hanging, sh("echo other form")), item(sh("echo next", "b.txt"))], limit_s=1)

    assert [result.entry.outcome for result in found] == ["timed-out", "collected"]
    assert "reached its time limit of 1 s" in found[0].entry.reason
    assert time.monotonic() - started < 60
    child = int(mark.read_text())
    for _ in range(100):
        if not Path(f"/proc/{child}").exists() or "\nState:\tZ" in Path(f"/proc/{child}/status").read_text():
            break
        time.sleep(0.05)
    else:
        pytest.fail("the child of the command that hung is still there")


def test_a_file_replaces_a_failed_command_and_both_are_reported(tmp_path):
    """The file on disk is collected, and the manifest names the command that it replaces."""
    (tmp_path / "cib.xml").write_text("<cib/>")
    found = asked([item(RunCommand("cib.xml", ("sh", "-c", "exit 102")), Copy("/cib.xml"))], root=tmp_path)

    assert [(result.entry.name, result.entry.outcome) for result in found] == [
        ("files/cib.xml", "collected"),
        ("commands/cib.xml", "failed"),
    ]
    assert found[1].entry.reason.endswith("failed with exit code 102; `/cib.xml` was collected instead")


def test_a_pattern_takes_each_file_and_a_pipe_never_blocks(tmp_path):
    """Each file gets one entry, in order, and reading never waits for a writer."""
    (tmp_path / "bonding").mkdir()
    for name in ("bond1", "bond0"):
        (tmp_path / "bonding" / name).write_text(f"{name}: mode\n")
    os.mkfifo(tmp_path / "bonding" / "pipe")
    found = asked([item(Copy("/bonding/*")), item(Copy("/none/*"))], root=tmp_path)

    assert [(result.entry.name, result.entry.outcome) for result in found] == [
        ("files/bonding/bond0", "collected"),
        ("files/bonding/bond1", "collected"),
        ("files/bonding/pipe", "failed"),
        ("files/none/*", "not-here"),
    ]


def test_commands_run_in_a_plain_environment(monkeypatch):
    """Neither the user's language nor the user's settings change an answer, and nothing can be typed."""
    where = collection_context({"PATH": os.environ["PATH"], "LANG": "de_DE.UTF-8", "CIB_file": "/tmp/other.xml", "HOME": "/home/ann"})
    (found,) = fetch([item(sh("env; cat"))], where, lambda _: None)
    names = {line.partition("=")[0] for line in (found.data or b"").decode().splitlines()}

    assert {"PATH", "LC_ALL", "COLUMNS"} <= names and not names & {"LANG", "CIB_file"}
