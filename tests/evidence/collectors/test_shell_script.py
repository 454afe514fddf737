"""The script of `collect --shell` writes the same bundle as the Python collector, in dash, bash and BusyBox."""

import os
import re
import subprocess
import tempfile
import time
from contextlib import suppress
from pathlib import Path

import psutil
import pytest

import prerequisites
from collecting import Node, everything_in
from mock_nodes import CLUSTERS, PASSWORD, mock_cluster, program
from shell_collecting import SHELLS, assert_same_bundle, collect_by_script, facts_of, run_script, tools_of
from supportable.evidence.collectors.items import CollectorItem, Copy, RunCommand
from supportable.evidence.collectors.linux import ITEMS

pytestmark = pytest.mark.system("needs three shells and awks")


def item(*ways: RunCommand | Copy, **options) -> CollectorItem:
    return CollectorItem("a test", (), ways, **options)


def sh(script: str, file: str) -> RunCommand:
    return RunCommand(file, ("sh", "-c", script))


@pytest.fixture
def node(tmp_path):
    node = Node(tmp_path / "n1", "n1")
    node.real("sh", "sleep", "head", "env")
    return node


def test_the_script_passes_shellcheck(command):
    """As the command prints it: ASCII, with nothing left to fill in, and without Python or Perl."""
    script = command("collect", "--shell").stdout
    checked = subprocess.run([prerequisites.program("shellcheck"), "-"], input=script, capture_output=True, text=True, check=False)

    assert (checked.returncode, checked.stdout) == (0, "")
    assert script.isascii() and script.startswith("#!/bin/sh\n") and not re.search("@[A-Z_]+@|python|perl", script)


@pytest.mark.parametrize("product", CLUSTERS)
def test_both_collectors_write_the_same_bundle_on_every_mock_node(product, tmp_path):
    """Every entry of the manifest agrees, with the hash of its file. The shells take turns; one run is without `--login`."""
    nodes = mock_cluster(product, tmp_path)
    expected = [node.collect(login=True) for node in nodes]
    found = [collect_by_script(node, shell, "--login") for node, shell in zip(nodes, SHELLS, strict=False)]

    for by_script, by_python in zip(found, expected, strict=True):
        assert_same_bundle(by_script, by_python)
        assert not [word for word in PASSWORD.split() if word in everything_in(by_script)]
    assert facts_of(*(collection.place for collection in found)) == facts_of(*(collection.place for collection in expected))
    assert_same_bundle(collect_by_script(nodes[0], "busybox"), nodes[0].collect())


@pytest.mark.parametrize("shell", SHELLS)
def test_failures_are_recorded_alike(shell, node):
    """Alternatives, errors with secrets and quotes, limits, empty files, pipes, patterns and a refused login."""
    for name in ("b1", "b0", 'with "space"'):
        node.write(f"/bonding/{name}", f"{name}: mode")
    for number in range(66):
        node.write(f"/many/{number:02}", "")
    os.mkfifo(node.root / "bonding/pipe")
    node.write("/tag", "INVENTORY-4711\n")
    items = [
        item(
            RunCommand("a.txt", ("no-such-command",)),
            sh("echo no >&2; exit 3", "a.txt"),
            sh("", "a.txt"),
            sh("echo yes", "a.txt"),
            Copy("/tag"),
        ),
        item(RunCommand("b.txt", ("no-such-command",)), Copy("/no/such/file")),
        item(sh("printf '\\n  \"no\" \\\\ \\033, password=geheim \\nmore' >&2; echo partial; exit 7", "c.txt")),
        item(sh("echo 'Permission denied' >&2; exit 4", "d.txt")),
        item(sh("head -c 17000000 /dev/zero", "e.txt")),
        item(sh("exit 102", "f.txt"), Copy("/bonding/b0")),
        item(Copy("/bonding/[!b]*")),
        item(Copy("/none/*")),
        item(Copy("/many/*")),
        item(Copy("/tag", only="other")),
        item(sh("echo refused; exit 1", "g.txt"), sh("echo again", "g.txt"), login=True),
        item(sh("echo skipped", "h.txt"), needs="commands/g.txt"),
    ]

    assert_same_bundle(collect_by_script(node, shell, "--login", items=items), node.collect(login=True, items=items))


@pytest.mark.parametrize("shell", SHELLS)
def test_a_hanging_command_is_ended_with_its_children(shell, node):
    """Its alternative is skipped, the next item is collected, and no temporary file stays."""
    node.variables["TMPDIR"] = str(node.write("/tmp/other", "").parent)
    items = [item(sh("sleep 300 & echo $! > pid; sleep 300", "a.txt"), sh("echo other", "a.txt")), item(sh("echo next", "b.txt"))]
    entries = collect_by_script(node, shell, "--time-limit=2", items=items).manifest.items

    assert [entry.outcome for entry in entries] == ["timed-out", "collected"] and entries[0].reason.endswith("time limit of 2 s")
    assert [path.name for path in (node.root / "tmp").iterdir()] == ["other"]
    child, deadline = int((node.root / "pid").read_text()), time.monotonic() + 30
    with suppress(psutil.NoSuchProcess):
        while psutil.Process(child).status() != psutil.STATUS_ZOMBIE:
            assert time.monotonic() < deadline
            time.sleep(0.05)


@pytest.mark.parametrize(
    "awk",
    [
        None,
        "cat",
        'text=$(cat); case $text in *pcmk_host_map*) exit 2 ;; esac; printf "%s\\n" "$text" | exec REAL "$@"',
    ],
    ids=["missing", "redacts-nothing", "fails-on-one-item"],
)
def test_an_item_is_left_out_if_redaction_cannot_run(awk, tmp_path):
    """The manifest and the exit code say so."""
    node = mock_cluster("sql-server", tmp_path)[0]
    link = tools_of("dash", tmp_path) / "awk"
    real = link.resolve()
    link.unlink()
    if awk is not None:
        link.write_text(f"#!/bin/sh\n{awk.replace('REAL', str(real))}\n")
        link.chmod(0o755)
    collection = collect_by_script(node, "dash")
    left_out = {entry.name for entry in collection.manifest.with_outcome("failed") if "redaction could not run" in entry.reason}

    assert "geheim" not in everything_in(collection) and "commands/cib.xml" in left_out
    assert bool(collection.manifest.collected_items) == ("REAL" in (awk or ""))


def test_a_command_sees_only_its_own_variables(node):
    """Neither the token, nor the user's settings, nor another client's password."""
    node.variables |= {"SUPPORTABLE_TOKEN": "sup_x", "CIB_file": "/other.xml", "SQLCMDPASSWORD": PASSWORD, "PGHOST": "db", "LANG": "de_DE"}
    program(node, "psql", "", first="env")
    text = everything_in(collect_by_script(node, "bash", "--login", items=[item(RunCommand("a.txt", ("psql",)), login=True)]))

    assert set(re.findall(r"(?m)^(\w+)=", text)) - {"PWD", "OLDPWD", "SHLVL", "_"} == {"PATH", "HOME", "LC_ALL", "COLUMNS", "PGHOST"}


def test_oracle_homes_are_found_alike(tmp_path):
    """From the inventory, without the Grid home and a removed home; each home once."""
    node = mock_cluster("oracle-rac", tmp_path)[0]
    node.write("/etc/oratab", "+ASM1:/u01/app/19.0.0/grid:N\n")
    node.write("/etc/oraInst.loc", "inventory_loc=/inventory\r\n")
    homes = {"/grid": ' CRS="true"', "/old": ' REMOVED="T"', "/db one": "", "/broken": "", "/db2": ""}
    for home in homes:
        program(node, f"{home}/OPatch/opatch", f"{home}\n", first="exit 1" * (home == "/broken"))
    node.link("/same", node.root / "db2")
    listed = [f'<HOME NAME="h" LOC="{home}" TYPE="O"{flag}/>' for home, flag in {**homes, "/same": ""}.items()]
    node.write("/inventory/ContentsXML/inventory.xml", "".join(listed))
    items = [entry for entry in ITEMS if "opatch" in entry.name]
    found, expected = (made.manifest.items for made in (collect_by_script(node, "dash", items=items), node.collect(items=items)))

    assert {entry.name: entry.sha256 for entry in found} == {entry.name: entry.sha256 for entry in expected}
    assert [entry.outcome for entry in found] == ["collected", "collected", "failed"]


def test_root_runs_a_program_of_another_account_as_that_account():
    """A user who can replace a database's program must not gain root access through it."""
    prerequisites.require(os.geteuid() == 0, "only root can run a program as another account: run the tests as root")
    # Not below pytest's folder, which no other account may enter.
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)
        node = Node(Path(folder) / "n1", "n1")
        node.real("runuser")
        path = node.write("/usr/sap/PRD/HDB10/HDB", '#!/bin/sh\necho "uid=$(id -u)."\n')
        path.chmod(0o755)
        os.chown(path.parent.parent, 65534, 65534)

        assert "uid=65534." in everything_in(collect_by_script(node, "dash"))


def test_the_bundle_goes_to_the_current_folder_and_only_its_owner_can_read_it(tmp_path):
    """The summary names it, and says what `--login` would add."""
    ran = run_script(mock_cluster("patroni", tmp_path)[0], "dash")
    (bundle,) = tmp_path.glob("supportable-n1-*Z.tar.gz")

    assert ran.returncode == 0 and bundle.name in ran.stdout and "`--login` would add" in ran.stdout
    assert bundle.stat().st_mode & 0o777 == 0o600 and not list(tmp_path.glob(".*"))


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--lgoin", "unknown option `--lgoin`"),
        ("-o", "`-o` needs a value"),
        ("-o a.zip", "end the name with .tar.gz"),
        ("-o old.tar.gz", "already exists"),
        ("-o missing/a.tar.gz", "cannot be written"),
        ("--time-limit 0.5", "is not a time limit"),
        ("--token-file token", "needs `--send`"),
        ("--send http://supportable.invalid", "must begin with https://"),
        ("--send https://ann:secret@supportable.invalid", "without a user name"),
        ("--send http://127.0.0.1:1 --token-file missing", "the token cannot be read from `missing`"),
        ("--send http://127.0.0.1:1 --token-file old.tar.gz", "does not hold a token"),
    ],
)
def test_a_usage_error_is_reported_before_anything_runs(options, message, tmp_path):
    """With exit code 2 and a hint."""
    node = mock_cluster("proxmox-ve", tmp_path)[0]
    program(node, "curl", "")
    (tmp_path / "old.tar.gz").write_text("sup_a\nsup_b\n")
    ran = run_script(node, "dash", *options.split())

    assert ran.returncode == 2 and message in ran.stderr and "\nhint: " in ran.stderr and "secret" not in ran.stderr
    assert not (node.root / "ran").exists()
