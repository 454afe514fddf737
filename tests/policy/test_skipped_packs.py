"""Built-in packs that do not apply are not loaded, which changes no report. The cache of their heads detects every change."""

from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace

import pytest

from judgements import whole_decision
from shipped import shipped_packs
from supportable.answer.judgement import Judgement
from supportable.answer.steps.put_into_words import put_into_words
from supportable.authoring.testing.examples import example_deployment
from supportable.checking import check
from supportable.evidence.read import read_evidence
from supportable.facts.conditions import Matrix
from supportable.facts.dates import NO_DATE
from supportable.facts.truth import Truth
from supportable.policy import cache as cache_module
from supportable.policy import packs as pack_store
from supportable.policy.cache import Cache
from supportable.policy.engine.clauses import select
from supportable.policy.engine.compile import NOT_APPLICABLE, listings_of
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.engine.prechecks import build_prechecks
from supportable.policy.folders.pack_files import pack_folders
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.report.rendering import render
from supportable.verdict.judge import judge
from supportable.verdict.waivers import check_waivers
from two_packs import write_pack

ROOT = Path(__file__).parents[2]
STORIES = sorted((ROOT / "tests" / "scenarios").glob("*/evidence"))
REPORTED_STORIES = (
    "rhel-two-nodes-without-fencing",
    "exchange-2000-on-veritas-two-documents-disagree",
    "sql-server-on-pacemaker",
    "waivers",
)
DAYS = ("2026-11-25", "2026-11-25")
SILENT = """\
deployment: nobody-speaks-of-it
workload: {product: other}
cluster: {service: autostart}
nodes: none
"""


def question(cache: Path | None, *packs: Path) -> PolicyQuery:
    """Return a `Question` for the date of these tests."""
    return PolicyQuery(packs=packs, as_of=DAYS[0], known=DAYS[1], cache=cache)


@pytest.fixture(scope="module")
def cache(tmp_path_factory) -> Path:
    """A cache with the built-in packs."""
    folder = tmp_path_factory.mktemp("cache")
    compiled_packs(question(folder))
    return folder


@pytest.fixture
def pack(tmp_path, cache) -> Iterator[Path]:
    """Yield a modifiable pack with one clause about Exchange."""
    yield write_pack(tmp_path / "own", "vendor")
    for entry in (*cache.glob("vendor-pack-*"), *cache.glob("heads-*")):
        entry.unlink()


@pytest.mark.system("loads all packs again")
def test_a_built_in_pack_is_skipped_only_if_it_does_not_apply(cache):
    """For all scenarios and examples, a pack is skipped exactly if none of its clauses applies."""
    asked = [read_evidence([path]).deployment for path in STORIES]
    asked += [example_deployment(example) for pack in shipped_packs() for clause in pack.clauses for example in clause.examples[:1]]
    facts = [(deployment.values, listings_of(deployment)) for deployment in asked]
    packs = compiled_packs(question(cache))
    heads = build_prechecks([pack.pack for pack in packs])
    # Their clauses apply by a table, which a head leaves out.
    assert [head.pack.id for head in heads.packs if head.condition_range is None] == ["microsoft-lifecycle", "red-hat-rhel-minor-releases"]
    for number, fact in enumerate(facts):
        for compiled, head, silent in zip(packs, heads.packs, heads.find_skippable(*fact), strict=True):
            nothing = head.condition_range is not None and set(compiled.run(*fact).outcomes) == {NOT_APPLICABLE}
            # The tables of minor releases keep clauses out where the head, which leaves them out, cannot.
            assert silent == nothing or (nothing and compiled.pack.id.endswith("-minor-releases")), compiled.pack.id
            if silent and number < len(STORIES):
                tables = {table.id: table for table in compiled.pack.matrices}
                truths = {evaluate(clause.applies, asked[number], tables).truth for clause in compiled.pack.clauses}
                assert truths == {Truth.FALSE}


@pytest.mark.system("writes every format")
@pytest.mark.parametrize("story", REPORTED_STORIES)
def test_every_format_is_identical_whether_or_not_packs_are_skipped(cache, story, monkeypatch):
    """Skipping packs changes no report, and a text report loads none of them; with a waiver, no pack is skipped."""
    evidence = [ROOT / "tests" / "scenarios" / story / "evidence"]
    for _ in range(2):
        lazy = check.check(evidence, as_of=DAYS[0], known=DAYS[1], cache=cache)
    reading = read_evidence(evidence)
    packs = compiled_packs(question(cache))
    standings = check_waivers(
        reading.waivers, [pack.pack for pack in packs], reading.deployment.name, PolicyQuery(as_of=DAYS[0], known=DAYS[1])
    )
    plain = Judgement(reading.deployment, judge(reading.deployment, packs, standings), *DAYS, reading.read, reading.unread, standings)
    plain = plain._replace(answer=put_into_words(whole_decision(plain)))

    assert bool(reading.waivers) is not any(verdict.skipped_packs for verdict in lazy.verdicts)
    with monkeypatch.context() as patched:
        patched.delattr(Cache, "compiled")
        render(lazy, "text")
    for form in ("text", "json", "markdown", "html", "sarif", "junit"):
        assert render(lazy, form) == render(plain, form), form


def test_the_text_explains_why_no_pack_applies(cache, tmp_path):
    """An uncovered deployment gets the same report from packs that were not loaded."""
    file = tmp_path / "d.yaml"
    file.write_text(SILENT)
    _, lazy = (check.check([file], as_of=DAYS[0], known=DAYS[1], cache=cache) for _ in range(2))
    plain = check.check_reading(read_evidence([file]), question(cache), packs=compiled_packs(question(cache)))
    assert not any(verdict.applies for verdict in lazy.verdicts) and any(verdict.skipped_packs for verdict in lazy.verdicts)
    assert render(lazy, "text") == render(plain, "text")
    by_issuer = [render(judgement._replace(answer=None), "text") for judgement in (lazy, plain)]
    assert by_issuer[0] == by_issuer[1]
    assert "because of" in by_issuer[0]


def own_pack(cache: Path, pack: Path, about=None):
    """Return the test's pack as the command would load it."""
    return compiled_packs(question(cache, pack), about)[-1]


@pytest.fixture
def silent(tmp_path):
    """A deployment that no document covers."""
    (tmp_path / "d.yaml").write_text(SILENT)
    return read_evidence([tmp_path / "d.yaml"]).deployment


def test_a_skipped_pack_is_reconsidered_when_its_files_change(cache, pack, silent):
    """A skipped pack is evaluated again when one of its files is changed, added or removed."""
    assert [own_pack(cache, pack, silent).skipped is None for _ in range(2)] == [True, False]

    (pack / "clauses" / "one.yaml").write_text((pack / "clauses" / "one.yaml").read_text().replace("exchange-server", "other"))
    assert own_pack(cache, pack, silent).skipped is None
    assert judge(silent, [own_pack(cache, pack, silent)])[0].applies

    (pack / "clauses" / "one.yaml").rename(pack / "clauses" / "two.yml")
    assert [own_pack(cache, pack, silent).pack.clauses for _ in range(2)] == [(), ()]


def test_excluded_and_requested_documents_are_the_same_from_the_cache(cache, pack, silent):
    """A skipped pack reports what its dates exclude, and is evaluated if it has a document that was requested by name."""
    head = pack / "pack.yaml"
    old = next(line for line in head.read_text().splitlines() if "{id: VENDOR1" in line)
    head.write_text(head.read_text() + old.replace("VENDOR1", "OLD").replace("title", 'effective: {until: "2020-01-01"}, title') + "\n")
    made, closed, opened = own_pack(cache, pack, silent), own_pack(cache, pack, silent), own_pack(cache, pack)
    assert closed.skipped and made.pack.set_aside == closed.pack.set_aside == opened.pack.set_aside == (
        ("OLD", "ended on 2020-01-01, before 2026-11-25"),
    )

    asked = [compiled_packs(question(cache, pack)._replace(documents=("VENDOR1",)), silent) for _ in range(2)]
    assert [[(compiled.pack.id, compiled.pack.clauses) for compiled in found] for found in asked] == [
        [(made.pack.id, made.pack.clauses)]
    ] * 2


def test_a_pack_that_changes_while_it_is_read_is_read_again(cache, pack, monkeypatch):
    """A compiled pack is cached under the stamp that its files had before they were read."""
    load_pack = pack_store.load_pack

    def load_and_change(folder: Path, **options: bool):
        found = load_pack(folder, **options)
        (folder / "pack.yaml").write_text((folder / "pack.yaml").read_text().replace("a sample", "another sample"))
        return found

    with monkeypatch.context() as patched:
        patched.setattr(pack_store, "load_pack", load_and_change)
        assert own_pack(cache, pack).pack.subject == "a sample"
    assert own_pack(cache, pack).pack.subject == "another sample"


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("share", [0.0, 0.3, 0.6, 0.9])
@pytest.mark.parametrize("which", ["vendor-pack-*", "heads-*"])
def test_a_damaged_entry_is_rebuilt(cache, pack, silent, which, share):
    """After a cache entry of a pack or of the heads is truncated or blanked anywhere, the result still matches the files."""
    whole = own_pack(cache, pack)
    own_pack(cache, pack, silent)
    entries = {entry: entry.read_bytes() for entry in cache.glob(which)}
    assert entries
    for filled in (False, True):
        for entry, data in entries.items():
            entry.write_bytes(data[: int(len(data) * share)].ljust(len(data) if filled else 0, b"\0"))
        for _ in range(2):
            found = own_pack(cache, pack, silent)
            assert (found.skipped.open() if found.skipped else found).pack == whole.pack
        assert found.skipped


@pytest.mark.system("compiles all packs for several dates")
def test_cached_heads_agree_with_the_packs_on_each_date(cache, pack, silent):
    """On consecutive dates, the heads skip a pack exactly if it does not apply, and report what the date excludes."""
    head = pack / "pack.yaml"
    old = next(line for line in head.read_text().splitlines() if "{id: VENDOR1" in line)
    dated = 'effective: {from: "2019-01-01", until: "2020-01-01"}, title'
    head.write_text(head.read_text().replace(old, old.replace("title", dated)))
    days = ["2018-06-30", "2019-12-31", "2018-07-01", "2020-01-01", "2020-01-02", "2026-11-25"]
    for day in [*days, *days]:
        (*_, found) = compiled_packs(question(cache, pack)._replace(as_of=day, known=day), silent)
        (*_, plain) = compiled_packs(question(None, pack)._replace(as_of=day, known=day))
        assert found.pack.set_aside == plain.pack.set_aside
        assert (found.skipped.clauses if found.skipped else len(found.pack.clauses)) == len(plain.pack.clauses)
        assert len(plain.pack.clauses) == ("2019" < day <= "2020-01-01")
    assert found.skipped


def test_a_cached_pack_matches_select_on_every_date(cache):
    """With one cache and several dates, every pack equals the result of `select`, and its compiled code uses those tables."""
    pack_cache = Cache(cache)
    for folder in pack_folders():
        whole = pack_cache.whole(folder)
        for day in (DAYS[0], "2026-12-18", "2031-01-01", NO_DATE) if any(table.dated for table in whole.matrices) else ():
            found, wanted = pack_cache.compiled(folder, (), day, DAYS[1]), select(whole, (), day, DAYS[1])
            assert found.pack == wanted
            assert all(table in wanted.matrices for table in found.constants.values() if isinstance(table, Matrix))


def test_code_from_another_python_version_is_recompiled(cache, pack, monkeypatch):
    """Marshalled code is used only by the Python that wrote it; another recompiles the stored source once, without parsing the pack."""
    with monkeypatch.context() as other:
        other.setattr(cache_module, "_PYTHON", ("another",))
        other.setattr(cache_module, "marshal", SimpleNamespace(dumps=lambda _: b"not for this Python"))
        made = Cache(cache).compiled(pack, (), *DAYS)
    monkeypatch.delattr(pack_store, "load_pack")
    monkeypatch.delattr(cache_module, "compile_pack")
    found = Cache(cache).compiled(pack, (), *DAYS)
    monkeypatch.delattr(cache_module, "compile_source")

    assert found.code == made.code == Cache(cache).compiled(pack, (), *DAYS).code
