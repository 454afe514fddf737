"""`policy import-dates` makes the files of endoflife.date into entries for the table of programs. Names and dates are invented."""

import json
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.authoring.commands.imports import import_dates
from supportable.errors import SupportableError
from supportable.facts.catalogue import Scope
from supportable.policy.vocabularies import open_scope
from supportable.products.ends import judge_match
from supportable.products.standings import Standing
from supportable.program_dates.labels import Labels, make_cycle
from supportable.program_dates.own_dates import table_in_use

TODAY = "2027-01-05"
WINDOWS = "windows-server-2022"


def product(title, name, *releases, **keys) -> str:
    """Return a product file. A release is its name and its `eol`, and perhaps further keys."""
    entries = [{"releaseCycle": cycle, "eol": end, **dict(*more)} for cycle, end, *more in releases]
    head = {"title": title, "category": "server-app", "permalink": f"/{name}", **keys, "releases": entries}
    return f"---\n{json.dumps(head, indent=1)}\n---\n\nA description.\n"


FILES = {
    "tomcat.md": product("Apache Tomcat", "tomcat", ("9.0", "2026-01-31"), ("8.5", "2029-12-31")),
    "php.md": product("PHP", "php", ("7.4", "2023-01-31")),
    "jenkins.md": product("Jenkins", "jenkins", ("2", False, {"releaseLabel": "Regular"}), ("2.568", False), ("2.346", "2022-09-07")),
    "hashicorp-vault.md": product("Hashicorp Vault", "hashicorp-vault", ("1.15", "2024-10-31"), alternate_urls=["/vault"]),
    "log.md": product("Acme Log4k", "log4k", ("2", False), ("2.12", "2021-12-14")),
    "bus.md": product("Bus Runtime", "bus", ("4.9-lts", "2028-02-29"), ("4.9", "2026-02-28", {"releaseLabel": "4.9 Edge"})),
    "studio.md": product(
        "Acme Studio",
        "acme-studio",
        ("17.2", False, {"codename": "2022"}),
        ("17.0", "2023-07-11", {"codename": "2022"}),
        ("14.0", "2025-10-14", {"codename": "2015"}),
    ),
    "robot.md": product("Robot 2", "robot-2", ("jazzy", "2029-05-31"), ("foxy", "2023-06-20"), ("R2020", True)),
    "versions.md": product("Acme Versions", "acme-versions", ("1.14", False), ("1.9", True), alternate_urls=["/avn", "/mssql"]),
    "flux.md": product("Flux", "flux", ("2.0", "2024-05-13"), tags="cncf", alternate_urls=["/fluxcd"]),
    "ssl.md": product("AcmeSSL", "acmessl", ("3.0", "2026-09-07"), identifiers=[{"repology": "acmessl"}]),
    "wall.md": product("WallOS", "wallos", ("7.2", "2026-09-30"), category="os"),
    "rhel.md": product("Red Hat Enterprise Linux", "rhel", ("9", "2020-01-01"), category="os"),
    "broken.md": product("Broken", "broken", ("1", "soon")),
    "empty.md": "",
    "ours.csv": "Product,Release,End of support\nAcmeSSL,1.1,2030-01-31\n.NET,4.8,2026-01-31\n.NET,6,2031-01-31\nJava,8,2030-12-31\n"
    "Nexus,2,none\n",
}


def import_files(folder: Path, files) -> str:
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")
    return import_dates([folder / name for name in files], folder / "own", TODAY)


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    folder = tmp_path_factory.mktemp("programs")
    return folder / "own", import_files(folder, FILES)


@pytest.fixture(scope="module")
def table(imported):
    return Scope().run(open_scope, [imported[0]]).run(table_in_use)


def judge(table, name, system=WINDOWS, version=""):
    """Return the last day if one date counts, and otherwise the standing; `None` if the name is not recognised."""
    match = table.match(name, version)
    support = match and judge_match(table, match, system, TODAY)
    if support and support.standing in (Standing.SUPPORTED, Standing.ENDED):
        return support.end.last_day or support.end.day.value
    return support and support.standing.value


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        # An imported date outranks ours, under all our names. Ours stay for the other releases.
        ("Tomcat 9", "2026-01-31"),
        ("Apache Tomcat 8.5 Tomcat8 (remove only)", "2029-12-31"),
        ("Tomcat 7.0.109", "2021-03-31"),
        ("Tomcat 8", "which-version"),
        # So does a row of a table, also beside a file for the same product.
        ("Microsoft .NET Runtime - 6.0.36 (x64)", "2031-01-31"),
        (".NET Framework 4.8", "2026-01-31"),
        ("Java 8", "2030-12-31"),
        ("JRE 1.7", "2022-07-31"),
        ("AcmeSSL 1.1.1w (x64)", "2030-01-31"),
        ("AcmeSSL 3.0.13", "2026-09-07"),
        # An ordinary word in a table is the user's own application.
        ("Nexus 2 (x64)", "open"),
        ("Sonatype Nexus Repository 2.14", "2025-06-30"),
        # Catch-all rows.
        ("Jenkins 2.100", "ended"),
        ("Jenkins 2.100 Regular", None),
        ("Log4k 2.8", "undated"),
        ("Log4k 2", "which-version"),
        ("Log4k 2.24.1", "open"),
        # Labels and code names.
        ("Bus Runtime 4.9.16", "which-version"),
        ("Bus Runtime 4.9.16 LTS", "2028-02-29"),
        ("bus runtime 4.9 edge", "2026-02-28"),
        ("Acme Studio 2015", "2025-10-14"),
        ("Acme Studio 2022", "which-version"),
        ("Acme Studio 2022 17.0.4", "2023-07-11"),
        ("Robot 2 Foxy (x64)", "2023-06-20"),
        ("Robot 2 R2020", "ended"),
        ("Other Studio 2015", None),
        # Further names, and files without any date.
        ("avn 1.9.7", "ended"),
        ("Acme Versions 1.14", "open"),
        ("mssql 1.9", None),
        # An ordinary word needs its vendor, and an import loosens none of our names.
        ("Flux 2.0", None),
        ("Altair Flux 2.0", None),
        ("CNCF Flux 2.0", "2024-05-13"),
        ("FluxCD 2.0.1", "2024-05-13"),
        ("Vault 1", None),
        # Nothing is concluded about a release that the file lacks.
        ("Acme Versions 1.2", None),
    ],
)
def test_a_name_gets_its_date(table, name, expected):
    assert judge(table, name) == expected


def test_an_imported_file_says_nothing_about_the_packages_of_a_distribution(table):
    assert judge(table, "PHP 7.4.33", "rhel-8") == "whose-package"
    assert judge(table, "php-cli", "rhel-8", "7.4.33-2.module+el8.10.0+22485+a3539972") == "2029-05-31"
    assert judge(table, "AcmeSSL 3.0.13", "ubuntu-24.04") == "whose-package"
    assert judge(table, "AcmeSSL 1.1.1", "ubuntu-24.04") == "2030-01-31"


def test_the_summary_names_what_was_skipped(imported):
    folder, report = imported

    assert "imported 12 products of endoflife.date" in report and "after their vendor's: Flux\n" in report
    assert "skipped: broken.md:" in report and "skipped: empty.md:" in report and "built in: rhel\n" in report
    assert [file.name for file in (folder / "clauses").iterdir()] == ["ours-csv.yaml"]


def test_nothing_is_written_if_no_file_can_be_used(tmp_path):
    with pytest.raises(SupportableError, match="is not a date: `soon`"):
        import_files(tmp_path, {name: FILES[name] for name in ("broken.md", "empty.md")})

    assert not (tmp_path / "own").exists()


def test_a_reply_of_the_api_gives_the_same_entry_as_the_file(tmp_path):
    """It follows `ProductDetails` in api_v1/openapi.yml 1.2.1, and has its own date."""
    releases = [{"name": "2.0", "label": "2.0", "codename": None, "isLts": False, "isEol": True, "eolFrom": "2024-05-13"}]
    identifiers = [{"type": "repology", "id": "fluxcd"}, {"type": "cpe", "id": "cpe:2.3:a:weave:flux2"}]
    result = {"name": "flux", "label": "Flux", "aliases": ["fluxcd"], "tags": ["cncf"], "identifiers": identifiers, "releases": releases}
    import_files(tmp_path, {"reply.json": json.dumps({"generated_at": "2026-12-01T00:00:00+00:00", "result": result})})
    table = Scope().run(open_scope, [tmp_path / "own"]).run(table_in_use)

    assert [judge(table, name) for name in ("Flux 2.0", "Weave Flux 2.0", "fluxcd 2.0")] == [None, "2024-05-13", "2024-05-13"]
    assert judge(table, "fluxcd 2.0", "rhel-9") == "whose-package"
    assert judge_match(table, table.match("fluxcd 2.0"), WINDOWS, TODAY).end.as_of == "2026-12-01"


@pytest.mark.system("compiles a pack, and checks a fleet")
def test_a_fleet_is_judged_by_them_but_not_its_places(command, imported, tmp_path):
    rows = {
        "wall,WallOS 7.2.11,,": "act-now",
        "repo,Windows Server 2022,avn 1.9.7,": "act-now",
        "esb,Windows Server 2022,Bus Runtime 4.9.16,": "unknown",
        "files,Windows Server 2022,,Acme Studio 2015": "fine",
    }
    (tmp_path / "servers.csv").write_text("\n".join(["Host,Operating system,Software,Location", *rows]))
    words = (tmp_path / "servers.csv", "--pack", imported[0], "--as-of", TODAY)

    command("fleet", "check", *words, "--answers", tmp_path / "answers.csv")
    answers = {line.partition(",")[0]: line.rpartition(",")[2] for line in (tmp_path / "answers.csv").read_text().splitlines()[1:]}

    assert answers == {row.partition(",")[0]: group for row, group in rows.items()}
    assert "`4.9-lts` or `4.9 Edge`" in " ".join(command("fleet", "explain", words[0], "esb", *words[1:]).stdout.split())


@settings(max_examples=200, derandomize=True)
@given(st.text("aR.-_ 0129é{}²", max_size=24), st.text(max_size=30))
def test_a_label_is_found_after_a_name_and_no_text_is_an_error(label, other):
    cycle = make_cycle(label, "")
    labels = Labels({"acme": [cycle]})
    found = [labelled.label for labelled in labels.find(f"Acme {label}")]
    list(labels.find(other))

    assert set(found) <= {label} and (found or not (cycle.label and label.isascii() and label.isalpha()))
