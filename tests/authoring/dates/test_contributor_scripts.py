"""The scripts behind `make dates` and `make program`, on invented sources and copies of the shipped files."""

import importlib
import json
import shutil

import pytest
import yaml

from pinned_dates import ROOT
from supportable.errors import SupportableError
from supportable.program_dates.loading import DATA
from supportable.program_dates.renewing import LOADER, read_life_cycles, write_life_cycles

DAY = "2061-01-02"


class Clone:
    """Stands for a git clone with one commit, in which every file has the same text."""

    def __init__(self, text, day=DAY):
        self.newest, self.day, self.text = (lambda: "0" * 40), (lambda _: day), (lambda *_: text)


@pytest.fixture
def script(monkeypatch):
    monkeypatch.syspath_prepend(ROOT / ".ci" / "dates")
    return importlib.import_module


@pytest.fixture
def data(tmp_path):
    return shutil.copytree(DATA, tmp_path / "data")


def stream(name, end="2062, 5, 31", kind="AppStreamType.stream", rhel=9):
    return f'AppStreamEntity(application_stream_name="{name}", application_stream_type={kind}, os_major={rhel}, end_date=date({end}))\n'


def read_entries(file):
    return {next(iter(entry["systems"])): entry for entry in yaml.load(file.read_text(), LOADER)}


def test_streams_are_added_and_moved_and_all_else_stays(script, data):
    file = data / "distributions.yaml"
    expected = read_entries(file)
    dated = [stream("NGINX 41.10"), stream("Redis 7"), stream("OpenJDK 1.8.0"), stream("PHP 41.0"), stream("PHP 41.0", "2063, 5, 31")]
    others = [stream("Python 3.11", kind="None"), stream("Ruby 41", kind="AppStreamType.rolling"), stream("Tomcat mod_jk connector")]
    source = "".join(["raise SystemExit\n", *dated, *others, stream(".NET 41.0"), stream("PHP 41.0", rhel=41)])

    report = script("red_hat").renew_distributions(Clone(source), file)

    for product, cycle in (("nginx", "41.10"), ("redis", "7.0"), ("redis", "7.2"), ("openjdk", "8"), ("php", "41.0")):
        expected["rhel-9"]["ships"][product][cycle] = "2062-05-31"
        assert f"rhel-9: {product} {cycle}: 2062-05-31" in report
    for system in ("rhel-8", "rhel-9", "rhel-10"):
        expected[system]["as_of"] = DAY
    assert read_entries(file) == expected and "rhel-41" in report


@pytest.mark.parametrize(
    "clone",
    [Clone(None), Clone(stream("PHP 8.2")[:-9]), Clone(stream("PHP 8.2", "soon")), Clone(stream("PHP 8.2"), "2020-01-01")],
    ids=["no file", "cut off", "no date", "older"],
)
def test_an_old_or_malformed_roadmap_changes_nothing(script, data, clone):
    with pytest.raises(SupportableError, match="nothing was changed"):
        script("red_hat").renew_distributions(clone, data / "distributions.yaml")

    assert (data / "distributions.yaml").read_bytes() == (DATA / "distributions.yaml").read_bytes()


def product_file(title, *cycles):
    releases = [{"releaseCycle": cycle, "releaseDate": "2060-01-01", "eol": "2062-05-31"} for cycle in cycles]
    return Clone(f"---\n{json.dumps({'title': title, 'permalink': '/queue', 'releases': releases})}\n---\n")


def test_a_program_gets_its_name_its_cycles_and_its_place_in_the_docs(script, data):
    adding = script("add_program")
    page = shutil.copy(adding.PAGE, data / "page.md")

    for name, title in (("acme-queue", "Acme Queue"), ("acme-cache", "Acme: Cache")):
        adding.write_program(*adding.read_program(name, "Acme", product_file(title, "2.10", "2.9")), data, page)

    text = (data / "cycles.yaml").read_text()
    added = read_life_cycles(text)["acme-queue"]
    assert write_life_cycles(read_life_cycles(text)) == text
    assert ([cycle.name for cycle in added.cycles], added.source, added.as_of) == (["2.10", "2.9"], "https://endoflife.date/queue", DAY)
    assert yaml.load((data / "products.yaml").read_text(), LOADER)["acme-cache"] == {"title": "Acme: Cache", "vendor": "Acme"}
    assert "Acme Queue, Acme: Cache |\n" in page.read_text()


@pytest.mark.parametrize(
    ("name", "clone", "message"),
    [
        ("acme", Clone(None), "has no file"),
        ("tomcat", product_file("Apache Tomcat", "9.0"), "already has dates"),
        ("debian", product_file("Debian", "13"), "already has dates"),
        ("acme", product_file("Acme", "spring"), "plain number"),
    ],
)
def test_a_program_that_cannot_be_added_is_refused(script, name, clone, message):
    with pytest.raises(SupportableError, match=message):
        script("add_program").read_program(name, "Acme", clone)


def test_a_promoted_program_keeps_its_names_and_is_no_longer_generated(script, data):
    adding = script("add_program")

    adding.write_program(
        *adding.read_program("ibm-i", "IBM", product_file("IBM iSeries", "7.3")), data, shutil.copy(adding.PAGE, data / "a")
    )

    entry = adding.read_entries(data / "products.yaml")["ibm-i"]
    assert entry["title"] == "IBM i" and entry["is_appliance"] and "ibm-i" not in adding.read_entries(data / adding.FILE)


def source_of(**categories):
    """Return a clone with a file for each product, whose name is also its title."""
    releases = [{"releaseCycle": "2.10", "releaseDate": "2060-01-01", "eol": "2062-05-31"}]
    files = {}
    for name, category in categories.items():
        entry = {"title": name.title(), "permalink": f"/{name}", "category": category, "releases": releases}
        files[f"products/{name}.md"] = f"---\n{json.dumps(entry)}\n---\n"
    clone = Clone(None)
    clone.text, clone.list_files = (lambda path, _: files[path]), (lambda *_: list(files))
    return clone


def test_names_are_generated_for_the_software_that_nothing_else_has(script, data):
    generating = script("generate_programs")
    source = source_of(quillbook="database", quillpad="app", harbor="server-app", quillphone="device", tomcat="server-app", debian="os")
    with pytest.raises(SupportableError, match="no longer in the source"):
        generating.generate_programs(source, data)
    generating.write_entries({}, data)

    generating.generate_programs(source, data)

    entries = generating.read_entries(data / generating.FILE)
    found = {name: (entry["title"], "is_only_named" in entry) for name, entry in entries.items()}
    assert found == {"harbor": ("Harbor (software)", False), "quillbook": ("Quillbook", False), "quillpad": ("Quillpad", True)}
    assert read_life_cycles((data / "cycles.yaml").read_text())["quillbook"].as_of == DAY
