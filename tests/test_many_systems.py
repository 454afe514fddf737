"""Lists of many systems, and the gate that follows their groups."""

import json
import re
from itertools import product

import openpyxl
import pytest

from supportable import read_files

pytestmark = pytest.mark.system("judges fleets")

DAY = ("--as-of", "2026-12-30", "--known", "2026-12-30")
STACKS = {
    "act-now": ("Windows Server 2019", "SQL Server 2016"),
    "ends-soon": ("Windows Server 2016", "SQL Server 2019"),
    "unknown": ("Windows Server 2022", "SQL Server"),
    "fine": ("Windows Server 2022", "SQL Server 2022"),
}
GROUPS = list(STACKS)
HEADER = "Server,Cluster,OS,Application,Owner\n"
WAYS = {
    "check": "check all/it.yaml --require unsupported -o junit.xml",
    "each": "check --each all/good.yaml all/it.yaml",
    "folder": "check all",
    "each in a folder": "check --each all",
    "fleet": "fleet check all.csv",
    "duckdb": "fleet check all.csv --engine duckdb",
}


@pytest.fixture
def run(command, tmp_path):
    return lambda words: command(*words.split(), *DAY, cwd=tmp_path)


def save(folder, **groups):
    """Write a cluster of each name and group, as deployment files in `all` and as the inventory `all.csv`."""
    (folder / "all").mkdir(exist_ok=True)
    rows = []
    for name, group in groups.items():
        system, application = STACKS[group]
        (folder / f"all/{name}.yaml").write_text(f"deployment: {name}\nos: {system}\napplication: {application}\ncluster: WSFC\nnodes: 2\n")
        rows += [f"{name}{node},{name},{system},{application},DBA\n" for node in (1, 2)]
    (folder / "all.csv").write_text(HEADER + "".join(rows), encoding="utf-8")


# DuckDB takes seconds to plan its queries. The other ways stay whole, because few cases tell their gates apart.
@pytest.mark.parametrize("way", [pytest.param(way, marks=pytest.mark.swept(sample=2)) if way == "duckdb" else way for way in WAYS])
@pytest.mark.parametrize(("group", "fail_on"), list(product(GROUPS, GROUPS[:3])))
def test_the_exit_code_follows_the_group(run, tmp_path, way, group, fail_on):
    save(tmp_path, good="fine", it=group)
    fails = GROUPS.index(group) <= GROUPS.index(fail_on)

    done = run(f"{WAYS[way]} --fail-on {fail_on}")

    assert done.returncode == (10 if fails else 0), done.stdout + done.stderr
    assert ("1 Unknown system passed" in done.stderr) == (group == "unknown" and not fails)
    if way == "check":
        assert ("<failure" in (tmp_path / "junit.xml").read_text()) == fails


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("check all/it.yaml --exit-zero", 0),
        ("check --each all/it.yaml broken.yaml", 1),
        ("check all/it.yaml --document KB810986", 2),
        ("check all/it.yaml --change VMware", 2),
        ("fleet check all.csv --different 0", 2),
        ("check all.csv", 3),
    ],
)
def test_other_exit_codes_outrank_the_group(run, tmp_path, words, code):
    save(tmp_path, it="act-now")
    (tmp_path / "broken.yaml").write_text("deployment: a\nnodez: 2\n")

    assert run(f"{words} --fail-on unknown").returncode == code


def test_every_list_has_the_most_urgent_first(run, tmp_path):
    save(tmp_path, ash="fine", elm="unknown", fir="ends-soon", oak="act-now")
    page = run("fleet check all.csv --format html").stdout.partition('<table class="systems">')[2].partition("</table>")[0]
    fleet, each, folder = (run(words).stdout for words in ("fleet check all.csv", "check --each all", "check all"))

    for text in (page, fleet, each):
        assert re.findall(r"\b(?:ash|elm|fir|oak)\b", text) == ["oak", "fir", "elm", "ash"]
    assert each in folder and "all/fir.yaml: Ends soon  Windows Server 2016 ends on 12 January 2027\n" in each
    assert "Ends soon  fir  DBA  Windows Server 2016 ends on 12 January 2027\n" in fleet
    assert len(fleet.splitlines()) <= 20 and "8 of 8 rows read. Read `Cluster` as cluster" in fleet


def test_a_large_fleet_fits_in_sixty_lines_and_its_rows_add_up(run, tmp_path):
    systems = [f"{name}{minor}" for name in ("RHEL 8.", "RHEL 9.", "SLES 15 SP", "Acme ") for minor in range(1, 8)]
    systems += ["Windows Server 2016", "Windows Server 2022"]
    rows = [f"srv{number},,{systems[number % len(systems)]},,Team {number % 7}\n" for number in range(5000)]
    (tmp_path / "all.csv").write_text(HEADER + "".join(rows), encoding="utf-8")

    for option in ("", "--full"):
        text = run(f"fleet check all.csv {option}").stdout
        counts = re.findall(r"(?m)^(?:Act now|Ends soon|Unknown|Fine)  +(\d+(?: \d{3})?)", text)
        assert sum(int(count.replace(" ", "")) for count in counts) == 5000
        assert (len(text.splitlines()) <= 60) == ("other causes" in text) == (not option)
        assert re.search(r"166  Windows Server 2016 ends on 12 January 2027\n +srv\d+, .* and 163 more; 7 owners", text)


@pytest.mark.parametrize("form", ["text", "html", "ics"])
def test_a_forecast_names_its_systems_beside_their_owner(run, tmp_path, form):
    names = [f"erp-{letter}" for letter in "abcdefg"]
    save(tmp_path, **dict.fromkeys(names, "ends-soon"))

    text = re.sub(r"\r?\n ", "", run(f"fleet forecast all.csv --format {form}").stdout)

    assert all(name in text for name in (*names, "DBA"))


@pytest.mark.parametrize("name", ["plan", "timeline"])
def test_a_command_for_one_system_names_those_for_an_inventory(run, tmp_path, name):
    save(tmp_path, it="fine")
    (tmp_path / "all.csv").rename(tmp_path / "all/a.csv")

    hint = run(f"{name} all/a.csv").stderr

    assert "`supportable fleet plan all/a.csv`" in hint and "`supportable fleet forecast all/a.csv`" in hint


def described(name, node="", cluster=""):
    text = f"deployment: {name}\nos: RHEL 9\n"
    return text + (f"nodes: [{{name: {node}}}]\n" if node else "") + (f"cluster: {{name: {cluster}}}\n" if cluster else "")


TWO = {"a": described("a", "n1"), "b": described("b", "n2")}
UNFENCED = "cluster: {fencing_enabled: false}\n"


@pytest.mark.parametrize(
    ("files", "systems"),
    [
        (TWO, ["a", "b"]),
        ({"a": described("a"), "b": "deployment: b\nos: AIX 7.2\n"}, ["a", "b"]),
        ({"a": described("a"), "b": described("A")}, []),
        ({"a": described("a"), "b": "deployment: b\n" + UNFENCED}, []),
        ({"a": described("a"), "b": "os: RHEL 9\nnodes: 2\n"}, []),
        ({"a": described("a", "n1", "web"), "b": described("b", "n2", "web")}, []),
        ({"a": described("a", "n1", "web"), "b": described("b", "n1", "web")}, ["a", "b"]),
        (TWO | {"c": "deployment: b\n" + UNFENCED}, ["a", "b c"]),
        (TWO | {"c": "nodes: [{name: n1}]\n" + UNFENCED}, ["a c", "b"]),
        (TWO | {"c": UNFENCED}, ["a", "b", "c"]),
        ({"x/a": described("a"), "y/b": described("b"), "y/c": UNFENCED}, ["x/a", "y/b y/c"]),
    ],
)
def test_named_files_with_an_operating_system_are_different_systems(files, systems):
    """No file is lost, and their order makes no difference."""
    for names in (list(files), reversed(files)):
        reading = read_files({f"{name}.yaml": files[name] for name in names})

        assert [" ".join(sorted(file.removesuffix(".yaml") for file, _ in system.read)) for system in reading.systems] == systems
        assert reading.has_several_clusters == bool(systems)


def test_a_file_among_others_has_the_name_and_the_inferred_facts_that_it_has_alone():
    files = {"a.yaml": described("web") + "nodes: 2\n", "b.yaml": "deployment: erp\nos: Windows Server 2022\nnodes: 2\nnotes: old\n"}

    assert list(read_files(files).systems) == [read_files({name: text}) for name, text in files.items()]


def groups_and_notes(run, words):
    tree = json.loads(run(f"fleet check {words} --format json").stdout)
    return {system["key"]: system["group"] for system in tree["answers"]["each"]}, " ".join(tree["notes"])


def test_the_exact_release_is_used_unless_a_saved_mapping_leaves_it_out(run, tmp_path):
    header, row = "VM,OS according to the configuration file", "app,Microsoft Windows Server 2016 or later (64-bit)"
    (tmp_path / "a.csv").write_text(f"{header},Guest Detailed Data\n{row},\"prettyName='Windows Server 2016, 64-bit (Build 14393.7)'\"\n")
    columns = "{VM: nodes.name, OS according to the configuration file: {names: operating-systems}}"
    (tmp_path / "map.yaml").write_text(f"mapping: a\nrows: node\nkey: VM\ncolumns: {columns}\n")

    text = run("fleet check a.csv").stdout
    groups, notes = groups_and_notes(run, "a.csv --mapping map.yaml")

    assert "Ends soon  app" in text and "settings" not in text
    assert groups == {"app": "unknown"} and "Add `exact: " in notes


@pytest.mark.parametrize("case", [str.lower, str.upper])
def test_the_hosts_are_joined_in_any_letter_case(run, tmp_path, case):
    book = openpyxl.Workbook(write_only=True)
    for title, headers, row in (
        ("vInfo", ("VM", "Host", "OS according to the VMware Tools"), ("app", "esx1", "Windows Server 2022")),
        ("vHost", ("Host", "ESX Version"), ("esx1", "VMware ESXi 6.5.0")),
    ):
        sheet = book.create_sheet(title)
        sheet.append(list(map(case, headers)))
        sheet.append(row)
    book.save(tmp_path / "a.xlsx")

    assert groups_and_notes(run, "a.xlsx")[0] == {"app": "act-now"}


def test_a_second_version_column_and_a_build_with_its_revision_are_read(run, tmp_path):
    rows = "sql1,Windows Server 2022 (Build 20348.3328),SQL Server 2022,\nmail1,Windows Server 2019,,Exchange 2019\n"
    (tmp_path / "a.csv").write_text(f"Hostname,OS,SQL Version,Exchange Version\n{rows}")

    assert groups_and_notes(run, "a.csv")[0] == {"sql1": "fine", "mail1": "act-now"}


def test_an_ended_release_in_a_note_gives_unknown_and_only_the_release_is_quoted(run, tmp_path):
    ended = [
        "Exchange 2019 mailbox server",
        "SQL 2012 for ERP",
        "upgrade SQL Server 2014 to SQL Server 2022",
        "hosts a CentOS\N{NO-BREAK SPACE}7 guest",
    ]
    others = ["migrated from SQL Server 2012 last year", "upgraded SQL 2012 to SQL 2022", "SQL Server 2022 for reporting"]
    others += ["built in 2012", "SQL server installed 2012-03-04", "SQL box bought in 2014", "rack 7", "Office 2010 licences"]
    rows = [f"srv{number},Windows Server 2022,{text}\n" for number, text in enumerate(ended + others)]
    (tmp_path / "a.csv").write_text("Hostname,OS,Description\nold,CentOS 7,our last CentOS 7 machine\n" + "".join(rows), encoding="utf-8")

    groups, notes = groups_and_notes(run, "a.csv")

    assert groups.pop("old") == "act-now"
    assert [groups[f"srv{number}"] for number in range(len(rows))] == ["unknown"] * len(ended) + ["fine"] * len(others)
    assert "The releases in `Description` count too" in notes and "mailbox" not in notes
