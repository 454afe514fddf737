"""`policy update --dates`, with invented releases. Replies follow api_v1/openapi.yml 1.2.1 of endoflife.date, commit a70eca337600."""

import json
import shutil
import subprocess
from datetime import UTC, datetime
from functools import partial
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from prerequisites import program
from shipped import shipped_packs
from supportable.authoring.dates.commands import merge_source
from supportable.authoring.dates.merging import DifferenceKind
from supportable.authoring.dates.source import read_source
from supportable.errors import SupportableError
from supportable.facts.dates import next_date
from supportable.policy.folders.pack_files import SHIPPED, pack_folders, revision_of
from supportable.policy.tables.release_dates import source_dates
from supportable.verdict.waivers import accepted_digests

NOW = datetime.now(UTC).isoformat(timespec="seconds")
TODAY = NOW[:10]
OUT = next_date(max(source_dates().values()))
"""Invented releases come out after the last import, and have numbers that no real one will take soon."""
ON_HYPER_V = """\
workload: {release: SQL Server 2022, edition: Enterprise, topology: availability group}
cluster: {service: WSFC, witness: file share, validation: passed}
os: Windows Server 2022 Datacenter
nodes: 2
hypervisor: Hyper-V 2022
"""


def release(name, end, out=OUT, **more):
    """Return a `ProductRelease`."""
    ended = bool(end) and end < TODAY
    unread = {"codename": None, "isLts": False, "ltsFrom": None, "isMaintained": not ended, "latest": None}
    return {"name": name, "label": name, "releaseDate": out, "isEol": ended, "eolFrom": end, **unread, **more}


def reply(products, made=NOW, **more) -> bytes:
    """Return a `FullProductListResponse`."""
    unread = {"aliases": [], "category": "os", "tags": ["os"], "identifiers": [], "labels": {"eol": "Support"}}
    links = {"html": "https://example.com"}
    result = [{"name": name, "label": name, **unread, "links": links, "releases": releases} for name, releases in products.items()]
    return json.dumps({"schema_version": "1.2.1", "generated_at": made, "total": len(result), "result": result, **more}).encode()


CHANGES = {
    "sles": [release("16.9", "2038-11-30", isEoes=False, eoesFrom="2041-11-30"), release("27.0", "2037-11-30")],
    "postgresql": [release("39", "2041-11-13")],
    "esxi": [release("9.9", "2039-08-01", custom={"technicalGuidance": "2040-08-01"})],
    "mariadb": [release("11.9", "2036-02-29")],
    "rhel": [release("21", "2036-11-30")],
    "debian": [release("34", "2035-08-14")],
    "proxmox-ve": [release("20", "2040-08-31")],
    "windows-server": [
        release("2034", "2037-01-13", latest={"name": "10.0.30100", "date": None, "link": None}),
        release("26h2-ac", "2028-01-11"),
        release("2022", "2032-10-12", "2021-08-18"),
        release("2016", "2027-01-12", "2016-10-15", isEoes=False, eoesFrom="2030-02-12"),
    ],
    "mssqlserver": [release("16.0", "2033-01-11", "2022-11-16", label="2022", latest={"name": "16.0.4900.1 CU90", "date": "2026-12-01"})],
    "another-product": [],
}


class Api(BaseHTTPRequestHandler):
    """Answers with the statuses that the specification lists, and with a reply that breaks off."""

    def do_GET(self):
        """Answer by the path."""
        body = reply(CHANGES)
        status = {"/api/v1/products/full": 301, "/api/v1/products/full/": 200, "/cut": 200, "/busy": 429}.get(self.path, 404)
        self.send_response(status)
        self.send_header("Location", "/api/v1/products/full/")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[:500] if self.path == "/cut" else body)

    def log_message(self, *_):
        """Print nothing."""


@pytest.fixture(scope="module")
def address():
    with HTTPServer(("127.0.0.1", 0), Api) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.fixture(scope="module")
def home(tmp_path_factory):
    return tmp_path_factory.mktemp("dates")


@pytest.fixture(scope="module")
def run(process, home):
    return partial(process, SUPPORTABLE_PACKS=str(home / "packs"), SUPPORTABLE_CACHE=str(home / "cache"))


@pytest.fixture(scope="module")
def report(run, address) -> str:
    """The output of the one command that installs `CHANGES`."""
    done = run("policy", "update", "--dates", address, "--full")
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.fixture
def output(run, report, tmp_path):
    """Run a command on a deployment, with the installed dates."""

    def of(deployment, *words, **variables):
        (tmp_path / "cluster.yaml").write_text(deployment)
        return " ".join(run(*words, tmp_path / "cluster.yaml", **variables).stdout.split())

    return of


@pytest.fixture
def own_cache(home, report, tmp_path) -> dict[str, str]:
    """A copy of the cache for a test with other dates, which would replace the entries that the remaining tests need."""
    return {"SUPPORTABLE_CACHE": str(shutil.copytree(home / "cache", tmp_path / "cache"))}


@pytest.fixture
def saved(tmp_path):
    def save(data):
        (tmp_path / "reply.json").write_bytes(data)
        return str(tmp_path / "reply.json")

    return save


@pytest.mark.system("installs dates, which compiles all packs again")
def test_the_report_lists_what_changed_and_what_did_not(report):
    """New releases, moved dates, overrides and what was left out each have a section."""
    assert "PostgreSQL 39, end of support: 13 November 2041" in report
    assert "Windows Server 2022, end of support: 12 October 2032 (was 14 October 2031)" in report
    assert "8 January 2030; endoflife.date now says 12 February 2030" in report
    assert "Windows Server 26h2-ac" in report.partition("Left out")[2]
    assert "not signed" in report


@pytest.mark.system("installs dates, which compiles all packs again")
@pytest.mark.parametrize(
    ("deployment", "end"),
    [
        ("os: SLES 16.9", "30 November 2038"),
        ("os: SLES 16.9 for SAP", "30 November 2041"),
        ("workload: PostgreSQL 39", "13 November 2041"),
        ("os: ESXi 9.9", "1 August 2039"),
        ("workload: MariaDB 11.9", "29 February 2036"),
        ("os: RHEL 21", "30 November 2036"),
        ("os: Proxmox VE 20.1", "31 August 2040"),
        ("os: Windows Server 2034", "13 January 2037"),
    ],
)
def test_a_new_release_has_its_life_cycle_at_once(output, deployment, end):
    """Named and numbered releases need no other edit, and only the footer says that the dates are unsigned."""
    text = output(f"{deployment}\nnodes: 3\n", "check", "--as-of", max(OUT, TODAY))

    assert f"until {end}" in text and "installed from endoflife.date" in text
    assert "unsigned policy update" not in text and "--undo" not in text


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_new_release_joins_no_compatibility_table(output):
    """Microsoft's table of systems for SQL Server does not list it."""
    text = output(ON_HYPER_V.replace("Windows Server 2022", "Windows Server 2034"), "check", "--format", "json")

    assert json.loads(text)["answer"]["status"] == "not-covered"


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_new_major_release_does_not_pass_for_lack_of_rules(output):
    """None of SUSE's guides for clusters applies to it."""
    text = output("os: SLES 27.0\ncluster: Pacemaker\nnodes: 2\n", "check", "--format", "json")

    assert json.loads(text)["answer"]["status"] == "not-covered"


@pytest.mark.system("installs dates, which compiles all packs again")
@pytest.mark.usefixtures("report")
def test_a_new_release_of_windows_brings_its_build(run, tmp_path):
    """Some inventories show nothing else of the system."""
    (tmp_path / "fleet.csv").write_text("name,os\na,Microsoft Windows NT Server 10.0.30100\n")

    assert "2037-01-13" in run("fleet", "check", tmp_path / "fleet.csv", "--format", "json").stdout


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_waiver_outlasts_new_rows_in_its_table(output, tmp_path):
    """That holds for the digest that earlier versions showed, too."""
    pack = next(pack for pack in shipped_packs() if pack.id == "postgresql-lifecycle")
    rule = next(clause for clause in pack.clauses if clause.id.endswith(".within-life-cycle"))
    texts = dict.fromkeys(("reference", "approver", "reason"), "test")
    waiver = {"clause": rule.id, "issuer": pack.issuer, "granted": "2026-01-01", "until": "2099-01-01+00:00", **texts}
    for digest in (accepted_digests(rule, pack)[0], rule.digest):
        (tmp_path / "waivers.yaml").write_text(f"waivers:\n  - {json.dumps({**waiver, 'clause_digest': digest})}\n")
        text = output("workload: PostgreSQL 12\nnodes: 1\n", "check", "--format", "json", tmp_path / "waivers.yaml")

        assert json.loads(text)["answer"]["findings"] == []


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_new_cumulative_update_arrives_with_the_dates(report, output):
    """Its build is recognised, and the rule on updates that do not exist follows the table."""
    cluster = "workload: {product: SQL Server, version: 16.0.4900.1, topology: FCI}\nos: Windows Server 2022\nnodes: 2\ncluster: WSFC\n"
    answer = json.loads(output(cluster, "check", "--format", "json"))["answer"]

    assert "SQL Server 16.0.4900: CU90" in report
    assert (answer["status"], answer["update_level"]["installed"]["name"]) == ("supported", "CU90")


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_plan_can_end_on_a_new_release(output):
    """A minor release from the dates is a target for upgrades."""
    cluster = "os: SLES 16.0\nnodes: 3\nvirtual: no\ncluster: {service: Pacemaker, fencing_enabled: yes, fence_agent: fence_ipmilan}\n"

    assert "30 November 2038" in output(cluster, "plan", "--as-of", "2031-01-01")


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_plan_makes_the_move_that_check_names_although_no_table_lists_it(output):
    cluster, day = "application: PostgreSQL 18\ncluster: Patroni\nos: Debian 13\nnodes: 3\n", ("--as-of", "2029-12-31")

    assert "on Debian 34" in output(cluster, "check", *day)
    assert "on Debian 34" in output(cluster, "plan", *day)


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_moved_date_moves_in_every_output(output, run, tmp_path):
    """That includes the tables of Hyper-V hosts in other packs. What was known before stays."""
    commands = [("check", "--full"), ("check", "--format", "json"), ("check", "--format", "html"), ("plan",)]
    texts = [output(ON_HYPER_V, *words, "--as-of", "2032-01-01") for words in commands]
    texts.append(output(ON_HYPER_V, "timeline"))
    texts.append(run("ask", "When does support for Windows Server 2022 end?").stdout)
    (tmp_path / "fleet.csv").write_text("name,os\na,Windows Server 2022\n")
    texts.append(run("fleet", "check", tmp_path / "fleet.csv", "--format", "json").stdout)

    for text in texts:
        assert "October 2032" in text or "2032-10-1" in text
        assert "October 2031" not in text and "2031-10-1" not in text
    assert "14 October 2031" in output("os: Windows Server 2022\nnodes: 1\n", "check", "--known", "2026-08-01")


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_newer_pack_wins_and_undoing_the_dates_keeps_it(output, run, home, own_cache, tmp_path):
    """The dates are a layer of their own."""
    pack = shutil.copytree(SHIPPED / "postgresql-lifecycle", tmp_path / "postgresql-lifecycle")
    head, entries = pack / "pack.yaml", pack / "vocabulary" / "postgresql-releases.yaml"
    head.write_text(head.read_text().replace(f'\nrevision: "{revision_of(pack)}', f'\nrevision: "{revision_of(pack)}.1'))
    entries.write_text(entries.read_text() + '        - {release: "39", out: "2026-09-01", ends: {support: "2042-01-01"}}\n')
    shutil.copy(home / "packs.dates.json", tmp_path)
    own = {"SUPPORTABLE_PACKS": str(tmp_path / "packs"), **own_cache}

    assert "use their own: postgresql-lifecycle" in run("policy", "update", pack, **own).stdout
    assert "until 1 January 2042" in output("workload: PostgreSQL 39\nnodes: 1\n", "check", **own)
    assert run("policy", "update", "--dates", "--undo", **own).returncode == 0
    assert (tmp_path / "packs" / pack.name).is_dir() and not (tmp_path / "packs.dates.json").exists()


@pytest.mark.system("installs dates, which compiles all packs again")
@pytest.mark.parametrize(
    ("source", "reason"),
    [
        (b"", "is empty"),
        (b"<html>", "not JSON"),
        (b"[]", "not a reply"),
        (reply({}), "none of the products"),
        (reply(CHANGES)[:-2], "cut off"),
        (reply(CHANGES, total=400), "announces 400"),
        (reply({**CHANGES, "ubuntu": []}), "no list of releases"),
        (reply(CHANGES, "2026-01-01T00:00:00Z"), "older than"),
        (reply(CHANGES, "2999-01-01T00:00:00Z"), "after today"),
        (reply(CHANGES, None), "when it was made"),
        (reply({"rhel": [release("9", "soon")]}), "not a date"),
        (reply({"rhel": [release("9", None)]}), "--yes"),
        (reply({"rhel": [release("6", "2099-01-01")]}), "--yes"),
        ("/cut", "cut off"),
        ("/busy", "429"),
        ("/missing", "404"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
@pytest.mark.usefixtures("report")
def test_a_doubtful_source_changes_nothing(command, home, address, saved, source, reason):
    """The command says why, and the installed dates stay byte for byte."""
    file = home / "packs.dates.json"
    before = file.read_bytes()
    done = command(
        "policy", "update", "--dates", address + source if isinstance(source, str) else saved(source), SUPPORTABLE_DATES=str(file)
    )

    assert done.returncode == 1 and reason in " ".join(done.stderr.split())
    assert file.read_bytes() == before


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_doubtful_product_is_held_back_and_the_others_are_installed(run, saved, own_cache, tmp_path):
    """The exit code still fails, so that a scheduled job gets attention."""
    doubtful = {"ubuntu": [release("16.04", "2099-01-01"), release("40.04", "2045-01-01")]}
    source = saved(reply(CHANGES | doubtful))
    done = run("policy", "update", "--dates", source, "--full", SUPPORTABLE_DATES=str(tmp_path / "dates.json"), **own_cache)
    installed = (tmp_path / "dates.json").read_text()

    assert done.returncode == 1 and "Ubuntu were held back" in done.stderr and "--yes" in done.stderr
    held_back, _, updated = done.stdout.partition("\n\n")
    assert "PostgreSQL 39" in updated and "2041-11-13" in installed
    assert "Ubuntu 16.04" in held_back and "Ubuntu" not in updated and "ubuntu" not in installed


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("changed", "kind"),
    [
        (release("14", None, "2021-09-30"), DifferenceKind.END_REMOVED),
        (release("12", "2099-01-01", "2019-10-03"), DifferenceKind.REVIVED),
        (release("12", "2024-11-22", "2019-10-03"), DifferenceKind.MOVED),
        (release("39", None), DifferenceKind.NEW),
    ],
)
def test_a_change_is_made_once(saved, changed, kind):
    """A second run with the same reply, saved as PowerShell does, finds nothing to change or confirm."""
    data = read_source(saved(reply({"postgresql": [changed]}).decode().encode("utf-16")))
    first = merge_source(data, pack_folders(), (), today=TODAY, confirmed=True)
    second = merge_source(data, pack_folders(), first.replacements, today=TODAY, confirmed=False)

    assert first.differences[0].kind is kind
    assert second.replacements == first.replacements


def test_a_row_for_a_minor_release_is_no_new_release(saved):
    data = read_source(saved(reply({"rhel": [release("21", "2046-05-31"), release("21.2", "2037-05-31"), release("10.2", "2036-05-31")]})))
    differences = merge_source(data, pack_folders(), (), today=TODAY, confirmed=True).differences

    assert [difference.release for difference in differences if difference.kind is DifferenceKind.NEW] == ["21"]


@pytest.mark.system("installs dates, which compiles all packs again")
def test_a_confirmed_source_is_installed(output, run, saved, own_cache, tmp_path):
    """The rules on extended support still load when the support outlasts it, or has no end."""
    revived = {"msexchange": [release("2016", "2045-01-01", "2015-10-01")], "windows-server": [release("2016", None, "2016-10-15")]}
    own = {"SUPPORTABLE_DATES": str(tmp_path / "dates.json"), **own_cache}
    done = run("policy", "update", "--dates", saved(reply(revived)), "--yes", **own)

    assert "in support again" in done.stdout and "Removed end dates" in done.stdout, done.stderr
    # The heading shows both dates, and the installed ones are known only from today.
    days = ("--as-of", "2026-12-18", "--known", "2099-01-01")
    timeline = ("os: Windows Server 2016\nnodes: 1\nhypervisor: Hyper-V 2016\n", "timeline", *days)
    assert "until 12 January 2027" in output(*timeline)
    text = output(*timeline, **own)
    assert "Windows Server 2016 Microsoft supported" in text and "12 January 2027" not in text and "9999" not in text


def test_damaged_dates_are_ignored_and_can_be_removed(process, tmp_path):
    """They must not break the command that removes them."""
    (tmp_path / "packs.dates.json").write_text('["supportable/dates/1", "0", [["')

    assert "removed the installed dates" in process("policy", "update", "--undo", SUPPORTABLE_PACKS=str(tmp_path / "packs")).stdout


@pytest.mark.system("needs git")
def test_a_clone_is_read_at_its_last_commit(tmp_path):
    """Numbers stay as written, and a file without its end is refused."""

    def commit(text):
        (tmp_path / "products" / "vmware-esxi.md").write_text(text)
        for words in (["init"], ["add", "."], ["-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "Test"]):
            subprocess.run([program("git"), *words], cwd=tmp_path, check=True, capture_output=True)

    (tmp_path / "products").mkdir()
    text = "---\nreleases:\n  - {releaseCycle: 9.10, releaseDate: 2026-09-01, eol: 2039-08-01, technicalGuidance: false}\n---\n"
    commit(text)
    [cycle] = read_source(str(tmp_path)).products["esxi"]
    commit(text[:-4])

    assert (cycle.name, cycle.ends) == ("9.10", {"general-support": "2039-08-01", "technical-guidance": None})
    with pytest.raises(SupportableError, match="cut off"):
        read_source(str(tmp_path))


@pytest.mark.system("starts slow processes")
def test_packs_that_were_written_pass_their_examples_and_mutants(command, address, tmp_path):
    """`--into` leaves nothing to edit, although each release of vSphere has its own rules."""
    pack = shutil.copytree(SHIPPED / "broadcom-vsphere-lifecycle", tmp_path / "packs" / "broadcom-vsphere-lifecycle")

    assert "Wrote 1 pack" in command("policy", "update", "--dates", address, "--into", pack.parent).stdout
    assert revision_of(pack) > revision_of(SHIPPED / pack.name)
    mutated = command("policy", "mutate", pack)
    assert mutated.returncode == 0, mutated.stdout
