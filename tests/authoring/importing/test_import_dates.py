"""Importing life-cycle dates: every input format, all errors reported at once, and a working pack."""

import json
import re
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from answer.systems import deployment
from supportable.authoring.commands.packs import run_examples
from supportable.authoring.importing.life_cycle_files import read_tree
from supportable.authoring.importing.life_cycle_packs import MADE_BY, pack_files
from supportable.authoring.importing.life_cycle_products import PRODUCTS
from supportable.authoring.importing.life_cycles import LifeCycle, ReleaseRow, parse_life_cycle
from supportable.facts.fields import FIELDS
from supportable.files.yaml_checks import Problems
from supportable.policy.engine.documents import DATES_UPDATED
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.packs import load_pack, parse_files

FILE = """\
---
title: Microsoft Exchange
permalink: /msexchange

releases:
  - releaseCycle: "subscription"
    eol: false
  - releaseCycle: "2016"
    releaseLabel: "2016 CU23"
    eol: 2025-10-14
  - releaseCycle: "4.0"
    eol: true
---

> Prose with a : colon, and `- dashes`.
"""
V1 = {
    "schema_version": "1.2.0",
    "generated_at": "2026-10-01T00:00:00+00:00",
    "result": {
        "name": "msexchange",
        "releases": [
            {"name": "subscription", "label": "Subscription Edition", "isEol": False, "eolFrom": None},
            {"name": "2016", "label": "2016", "isEol": True, "eolFrom": "2025-10-14"},
        ],
    },
}
OLD = [{"cycle": "subscription", "eol": False}, {"cycle": "2016", "eol": "2025-10-14", "support": "2020-10-13"}]
DEPLOYMENT = 'workload: {product: exchange-server, release: "2016", cumulative_update: 23}\ncluster: none\n'


@pytest.fixture
def sources(tmp_path):
    """Write the same product in each of the three input formats."""
    (tmp_path / "file.md").write_text(FILE)
    (tmp_path / "answer.json").write_text(json.dumps(V1, indent=1))
    (tmp_path / "msexchange.json").write_text(json.dumps(OLD))
    return tmp_path


def judged(command, pack, deployment, day):
    run = command("check", deployment, "--pack", pack, "--document", "endoflife-msexchange", "--as-of", day, "--format", "json")
    return run, json.loads(run.stdout)["verdicts"][0]


@pytest.mark.system("loads all packs again")
@pytest.mark.parametrize("name", ["file.md", "answer.json", "msexchange.json"])
def test_a_pack_from_any_format_decides_the_last_day_and_the_next(command, sources, name):
    """The release is supported on its end date and not on the day after, and the report names the row and the date."""
    pack, deployment = sources / "packs" / "microsoft-lifecycle", sources / "deployment.yaml"
    deployment.write_text(DEPLOYMENT)
    made = command("policy", "import-dates", sources / name, "-o", pack)
    assert made.returncode == 0, made.stderr

    run, verdict = judged(command, pack, deployment, "2025-10-14")
    assert (verdict["level"], run.returncode) == ("full", 0)
    run, verdict = judged(command, pack, deployment, "2025-10-15")
    assert (verdict["level"], run.returncode) == ("unsupported", 10)
    assert [finding["ended"] for finding in verdict["findings"]] == [
        [{"matrix": "endoflife-msexchange.releases", "row": "2016", "until": "2025-10-14", "item": None}]
    ]
    text = command("check", deployment, "--pack", pack, "--as-of", "2025-10-15", "--full").stdout
    assert "row 2016 of the table endoflife-msexchange.releases ended on 14 October 2025" in " ".join(text.split())
    assert command("policy", "lint", pack).returncode == 0
    assert command("policy", "mutate", pack).returncode == 0


@pytest.mark.system("works on all built-in packs")
def test_a_newer_pack_replaces_the_built_in_one(command, sources):
    """A changed end date applies if the pack has the same folder name; under another name the older pack still applies."""
    deployment = sources / "deployment.yaml"
    deployment.write_text(DEPLOYMENT)
    (sources / "moved.md").write_text(FILE.replace("2025-10-14", "2035-10-14"))
    levels = []
    for name in ("microsoft-lifecycle", "another-name"):
        assert command("policy", "import-dates", sources / "moved.md", "-o", sources / name).returncode == 0
        answer = json.loads(command("check", deployment, "--pack", sources / name, "--as-of", "2026-01-01", "--format", "json").stdout)
        levels.append(next(verdict["best"] for verdict in answer["verdicts"] if verdict["issuer"] == "microsoft"))

    assert levels == ["full", "unsupported"]


def test_a_month_ends_on_its_last_day_and_an_end_without_a_day_gets_none(tmp_path):
    """Only the first day of a month stands for the month, and only for a product that says so."""
    solaris = [{"cycle": "11.4", "eol": "2031-11-15"}, {"cycle": "11.2", "eol": True}, {"cycle": "10", "eol": "2020-02-01"}]
    life_cycles = []
    for name, releases in (("oracle-solaris", solaris), ("rhel", [{"cycle": "8", "eol": "2029-05-01"}])):
        (tmp_path / f"{name}.json").write_text(json.dumps(releases))
        life_cycles.append(parse_life_cycle(read_tree(tmp_path / f"{name}.json", Problems()), name, Problems()))

    assert [row.until for life_cycle in life_cycles for row in life_cycle.rows] == ["2031-11-15", "2020-02-29", "2029-05-01"]
    assert [(row.release, row.until) for row in life_cycles[0].undated] == [("oracle-solaris-11.2", None)]


def test_unknown_releases_are_reported_and_skipped(command, sources):
    """A release that is not a known value is reported with its line and gets no row."""
    run = command("policy", "import-dates", sources / "file.md", "-o", sources / "pack")

    assert "skipped: file.md:11:19: `4.0`: `4.0` is not a value of `workload.release`" in run.stdout
    assert '"4.0"' not in (sources / "pack" / "vocabulary" / "msexchange-releases.yaml").read_text()


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("---\ntitle", "title", "bad.md:1: there is no YAML front matter"),
        ("title: Microsoft Exchange", "title: [", "invalid YAML or JSON"),
        ("permalink: /msexchange", "permalink: /msexchangf", "bad.md:3:12: unknown product `msexchangf`"),
        ("    eol: 2025-10-14\n", "", "bad.md:8:5: `2016` has no `eol`"),
        ("2025-10-14", "2025-02-30", "bad.md:10:10: `eol` of `2016` is not a date: `2025-02-30`"),
        ("2025-10-14", "soon", "bad.md:10:10: `eol` of `2016` is not a date: `soon`"),
        ("2025-10-14", "[2025-10-14]", "bad.md:10:10: `eol` of `2016` is not a date: `a list`"),
        ('  - releaseCycle: "2016"\n    r', "  - r", "bad.md:8:5: a release has no `releaseCycle`"),
        ('releaseCycle: "4.0"\n    eol: true', 'releaseCycle: "2016"\n    eol: 2026-01-01', "duplicates an earlier release"),
        ("2025-10-14", "false", "no release in this file has an end"),
        ("releases:", "cycles:", "there are no releases"),
    ],
)
def test_a_mistake_is_reported_with_its_line_and_nothing_is_written(command, tmp_path, old, new, message):
    """Each error is one sentence with its location, and no folder is left behind."""
    assert old in FILE
    (tmp_path / "bad.md").write_text(FILE.replace(old, new, 1))
    run = command("policy", "import-dates", tmp_path / "bad.md", "-o", tmp_path / "pack")

    assert run.returncode == 1
    assert message in run.stderr and "hint: " in run.stderr and "Traceback" not in run.stderr
    assert sorted(path.name for path in tmp_path.iterdir()) == ["bad.md"]


def test_all_mistakes_of_all_files_are_reported_at_once(command, tmp_path):
    """Two mistakes in one file and one in another give three error messages."""
    (tmp_path / "one.md").write_text(FILE.replace("eol: 2025-10-14", "eol: soon").replace("eol: false", "eool: false"))
    (tmp_path / "two.md").write_text(FILE.replace("/msexchange", "/cpython"))
    run = command("policy", "import-dates", tmp_path / "one.md", tmp_path / "two.md", "-o", tmp_path / "pack")

    assert [line.split(".md:")[1].split(":")[0] for line in run.stderr.splitlines() if ".md:" in line] == ["6", "10", "3"]
    assert run.stderr.count("hint: ") == 3


def test_a_folder_that_was_not_imported_is_not_touched(command, sources):
    """A folder with other content is left unchanged; a previously imported pack is replaced."""
    own = sources / "own"
    own.mkdir()
    (own / "notes.txt").write_text("mine")
    refused = command("policy", "import-dates", sources / "file.md", "-o", own)
    assert (refused.returncode, [path.name for path in own.iterdir()]) == (2, ["notes.txt"])

    for text in (FILE, FILE.replace("2025-10-14", "2030-01-01")):
        (sources / "file.md").write_text(text)
        assert command("policy", "import-dates", sources / "file.md", "-o", sources / "pack").returncode == 0
    assert "2030-01-01" in (sources / "pack" / "vocabulary" / "msexchange-releases.yaml").read_text()
    assert sorted(path.name for path in sources.iterdir() if path.name.startswith(".")) == []


@pytest.mark.system("works on all built-in packs")
@pytest.mark.parametrize(
    "name", ["msexchange", "mssqlserver", "windows-server", "rhel", "sles", "ubuntu", "oracle-linux", "oracle-database"]
)
def test_the_real_files_give_packs_without_surviving_mutants(command, evidence_folder, tmp_path, name):
    """Each real file of a known product imports to a pack that passes lint and mutation testing."""
    source = evidence_folder / "endoflife.date" / "products" / f"{name}.md"
    assert command("policy", "import-dates", source, "-o", tmp_path / name).returncode == 0
    assert command("policy", "lint", tmp_path / name).returncode == 0
    mutated = command("policy", "mutate", tmp_path / name)
    assert mutated.returncode == 0, mutated.stdout


@pytest.mark.parametrize(
    ("name", "pack"),
    [("rhel", "red-hat-rhel-lifecycle"), ("sles", "suse-sle-lifecycle"), ("mssqlserver", "microsoft-sql-server-lifecycle")],
)
def test_the_built_in_packs_match_the_importers_output(evidence_folder, name, pack):
    """An imported pack is byte-identical to an import of the real file; publication dates are taken from the pack."""
    made = [path for path in (SHIPPED / pack).rglob("*.yaml") if path.read_text().startswith(MADE_BY)]
    shipped = {path.relative_to(SHIPPED / pack).as_posix(): path.read_text() for path in made}
    loaded = load_pack(SHIPPED / pack)
    days = {(table.id.partition(".")[2], row.id): row.dates.published for table in loaded.matrices for row in table.rows}
    life = parse_life_cycle(read_tree(evidence_folder / "endoflife.date" / "products" / f"{name}.md", Problems()), name, Problems())
    rows = tuple(row._replace(known=days["releases", row.cycle], extended_known=days.get(("additions", row.cycle))) for row in life.rows)

    retrieved = loaded.documents[0].retrieved
    imported = pack_files(pack, [life._replace(rows=rows)], retrieved, None, "commit a70eca337600 of 2026-08-22")
    imported["pack.yaml"] = imported["pack.yaml"].replace(f'\nrevision: "{retrieved}"', f'\nrevision: "{loaded.revision}"')
    releases = f"vocabulary/{name}-releases.yaml"
    if DATES_UPDATED in loaded.documents[0].revision:
        # This file now follows a later commit than the one at hand.
        del imported[releases], shipped[releases]
    elif name == "mssqlserver":
        # The cited override of SQL Server 2014's last security update.
        imported[releases] = imported[releases].replace("2027-07-12", "2027-07-08")
    elif name == "ubuntu":
        # The cited overrides follow the imported dates.
        shipped[releases] = re.sub(r'\[(\{[^}]*\}), \{until: "[-0-9]+", published: "2026-08-21"\}\]', r"\1", shipped[releases])

    assert imported == shipped


@pytest.mark.parametrize(
    ("system", "day", "expected"),
    [
        ("release: rhel-7", "2024-06-30", ("full", "full", [])),
        ("release: rhel-7", "2024-07-01", ("limited", "limited", ["7"])),
        ("release: rhel-7", "2029-06-01", ("unsupported", "unsupported", ["7"])),
        ("release: sles-15, service_pack: 5", "2024-12-31", ("full", "full", [])),
        ("release: sles-15, service_pack: 5", "2025-01-01", ("unsupported", "unsupported", ["15.5"])),
        ("release: sles-15", "2025-01-01", ("unsupported", "full", [])),
        ("release: sles-12", "2024-10-31", ("unsupported", "full", [])),
        ("release: sles-12", "2024-11-01", ("unsupported", "unsupported", [])),
        ("release: sles-16, service_pack: 0", "2026-01-01", ("full", "full", [])),
        ("release: sles-16, service_pack: 0", "2027-12-01", ("unsupported", "unsupported", ["16.0"])),
        ("release: sles-16", "2027-12-01", ("unsupported", "full", [])),
    ],
)
def test_a_linux_cluster_is_judged_by_the_life_cycle_of_its_release(command, tmp_path, system, day, expected):
    """An expired release is reported with its row; an unknown service pack leaves the verdict open unless all have expired."""
    (tmp_path / "cluster.yaml").write_text(f"nodes: [{{name: A, os: {{{system}}}}}, {{name: B, os: {{{system}}}}}]\n")
    documents = ("--document", "endoflife-rhel", "--document", "endoflife-sles")
    run = command("check", tmp_path / "cluster.yaml", *documents, "--as-of", day, "--format", "json")
    verdict = next(verdict for verdict in json.loads(run.stdout)["verdicts"] if verdict["best"] is not None)

    rows = sorted({row["row"] for finding in verdict["findings"] for row in finding.get("ended", ())})
    assert (verdict["worst"], verdict["best"], rows) == expected


def test_a_real_file_with_the_title_of_a_built_in_product_is_refused(command, evidence_folder, tmp_path):
    """One product is never mistaken for another."""
    text = (evidence_folder / "endoflife.date" / "products" / "ibm-aix.md").read_text("utf-8")
    (tmp_path / "ibm-i.md").write_text(text.replace("permalink: /ibm-aix", "permalink: /ibm-i"), "utf-8")
    run = command("policy", "import-dates", tmp_path / "ibm-i.md", "-o", tmp_path / "x")

    assert run.returncode == 1 and "unknown product `ibm-i`" in run.stderr


ONE_RELEASE = {
    "exchange-server": "2016",
    "sql-server": "sql-server-2016",
    "oracle-database": "oracle-database-19c",
    "postgresql": "postgresql-16",
    "mariadb": "mariadb-11.4",
    "ibm-db2": "ibm-db2-11.5",
    "mysql": "mysql-8.4",
    "sharepoint-server": "sharepoint-server-2019",
}


def _has_no_service_packs(product, release):
    """Whether a release has no service packs by definition, so that its file names none either."""
    facts = {"workload.product": product.workload, "workload.release": release} if product.workload else {"nodes.os.release": release}
    made = deployment(facts, nodes=("A",))
    return "workload.service_pack" in made.values or "nodes.os.service_pack" in made.listing("nodes").items[0].values


@st.composite
def life_cycles(draw):
    """Generate a life cycle for any product: known releases, some with service packs, at least one with an end-of-support date."""
    product = draw(st.sampled_from(list(PRODUCTS.values())))
    # A release belongs to its product: "2016" of SQL Server is no value, but a name that is understood as one.
    field, one_of_them = ("workload.release", ONE_RELEASE[product.workload]) if product.workload else ("nodes.os.release", None)
    values = [release for family in FIELDS[field].families if one_of_them is None or one_of_them in family for release in family]
    days = st.dates(date(1990, 1, 1), date(2040, 1, 1)).map(date.isoformat)
    rows = []
    for release in draw(st.lists(st.sampled_from(values), min_size=1, max_size=4, unique=True)):
        packs = [None] if _has_no_service_packs(product, release) else draw(st.lists(st.integers(0, 5), max_size=3, unique=True)) or [None]
        rows += [ReleaseRow(f"{release}-{pack}", release, pack, draw(days | st.none())) for pack in packs]
    if all(row.until is None for row in rows):
        rows[0] = rows[0]._replace(until=draw(days))
    return LifeCycle(product, tuple(rows), (), draw(st.none() | st.just("2026-01-01")))


@pytest.mark.swept(sample=30)
@pytest.mark.sampled(one_in=10)
@given(life_cycles())
def test_any_life_cycle_gives_a_valid_pack_whose_examples_pass(life):
    """For any rows, the pack type-checks and its examples pass, with a failing example on the day after each end of support."""
    files = pack_files("made", [life], "2026-11-25")
    pack = parse_files([(f"made/{name}", text.encode()) for name, text in files.items()], "made")

    assert run_examples(pack).problems == []
    ends = {row.until for row in life.rows if row.until is not None}
    fails = [example for clause in pack.clauses for example in clause.examples if example.kind == "fails"]
    assert {(date.fromisoformat(end) + timedelta(1)).isoformat() for end in ends} <= {example.as_of for example in fails}


@pytest.mark.parametrize(("oldest", "earlier"), [(6, [4, 5]), (5, [4]), (4, [])])
def test_only_releases_before_the_oldest_listed_one_count_as_earlier(oldest, earlier):
    row = ReleaseRow(str(oldest), f"oracle-linux-{oldest}", None, "2020-01-01")
    files = pack_files("made", [LifeCycle(PRODUCTS["oracle-linux"], (row,), (), None)], "2026-11-25")
    scope = files.get("clauses/oracle-linux-earlier.yaml", "").partition("clauses:")[0]

    assert [number for number in (4, 5, 6) if f"oracle-linux-{number}" in scope] == earlier


def test_importing_again_keeps_the_vocabulary_and_the_topics(command, sources, tmp_path):
    """The vocabulary and topics are written by hand, so a new import must not overwrite them."""
    pack = tmp_path / "pack"
    assert command("policy", "import-dates", tmp_path / "file.md", "-o", pack).returncode == 0
    handwritten = [pack / "vocabulary.yaml", pack / "vocabulary" / "values.yaml", pack / "topics" / "own.yaml"]
    for path in handwritten:
        path.parent.mkdir(exist_ok=True)
        path.write_text("# mine\n")

    assert command("policy", "import-dates", tmp_path / "file.md", "-o", pack).returncode == 0
    assert [path.read_text() for path in handwritten] == ["# mine\n"] * 3
