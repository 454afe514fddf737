"""Searching the rules: results, their annotations, and the index."""

import json
import re
from pathlib import Path

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from prerequisites import library, require
from shipped import shipped_packs
from supportable import Advisor, SupportableError
from supportable.errors import PackError
from supportable.policy.cache import Cache
from supportable.policy.packs import load_pack
from supportable.policy.question import PolicyQuery
from supportable.search.index import Index
from supportable.search.ranking import search

pytestmark = pytest.mark.quick

ADVISOR = Advisor()
DAY = {"as_of": "2026-12-18", "known": "2026-12-18"}
AGREEMENT = """\
document: terms
applies: always
clauses:
  - id: terms.tape
    kind: statement
    says: Nodes may be backed up to tape.
    section: "1"
    words: may be backed up to tape
    asked:
    - Is a {} allowed?
    stance: allowed
"""


def clauses(words, **options):
    return [rule.clause for rule in ADVISOR.search(words, **{**DAY, **options})]


@pytest.fixture
def ours(tmp_path):
    """A user's pack with one rule."""
    (tmp_path / "ours" / "clauses").mkdir(parents=True)
    (tmp_path / "ours" / "pack.yaml").write_text(
        "pack: ours\nissuer: contoso\nsubject: our agreement\nrevision: '1'\ntiers: [{id: ok, label: ok, level: full, why: it says so}]\n"
        "documents: [{id: terms, title: Terms, address: terms.txt, revision: '1', retrieved: '2026-01-01', confidence: full}]\n"
    )
    (tmp_path / "ours" / "clauses" / "terms.yaml").write_text(AGREEMENT.format("frobnicator"))
    return tmp_path / "ours"


def index_of(folders, cache, vectors=None):
    return Index(folders, Cache(cache), vectors)


def found(index, words):
    return [rule.clause for rule in search(index, words, PolicyQuery(), limit=3).rules]


@pytest.mark.sampled(one_in=4)
@settings(max_examples=150)
@given(
    st.text(max_size=60)
    | st.lists(st.sampled_from(['"', "*", "(", ")", ":", "^", "-", "+", "AND", "OR", "NOT", "NEAR(", "says:", "{", " ", "DAG"])).map(
        "".join
    )
)
@example("")
@example("\0\ud800 witness")
@example("9" * 5_000)
@example("KB 810986 " * 1_000)
@example("クラスターはサポートされていますか")
@example(" ".join(f"word{number}" for number in range(1_000)))
def test_any_text_is_a_valid_query(text):
    """Nothing that is typed reaches SQLite as an operator."""
    assert len(ADVISOR.search(text, limit=4, **DAY)) <= 4


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("text", ["", '"', "NEAR(a b) OR *", "x " * 3_000, "Поддерживается ли кластер?"])
def test_ask_replies_to_any_text_and_never_with_supported(text):
    """A meaningless text gets an undecided reply."""
    answer = ADVISOR.ask(text, **DAY).answer

    assert (answer.kind, answer.status) == ("rules", "open")


@pytest.mark.parametrize(
    ("words", "clause"),
    [
        ("S2D RAID controller", "storage-spaces-direct.no-raid-or-san"),
        ("Datenbankverfügbarkeitsgruppe witness DFS", "exchange-manage-dags.witness-not-on-dfs"),
        ("stonith disabled RHEL", "article-2881341.fencing-enabled"),
        ("precondition", "kb810986.removal-is-no-precondition"),
    ],
)
def test_aliases_and_synonyms_find_the_rule(words, clause):
    """The expected rule is among the first three results."""
    assert clause in clauses(words, limit=3)


def test_the_subject_outweighs_the_names():
    """Rules that merely name the release or the product rank below those on the other words."""
    replication = ADVISOR.search("Exchange SE with vSphere Replication", limit=3, **DAY)

    assert sum("replication" in rule.clause for rule in replication) >= 2
    assert "before-installing-failover-clustering.no-wow" in clauses("availability groups 32-bit WOW64", limit=3)


@pytest.mark.parametrize("release", ["Exchange SE", "Exchange 2016", "SQL Server 2012", "RHEL 9", "Windows Server 2022"])
def test_a_life_cycle_rule_is_shown_only_when_it_is_asked_for(release):
    """It names every release, and is no answer to a question on another subject."""
    life_cycles = {clause.id for pack in shipped_packs() if pack.life_cycle for clause in pack.clauses}

    def shows_life_cycle(words):
        return not life_cycles.isdisjoint(clauses(words, limit=3))

    subjects = ("antivirus", "backup", "snapshots", "IPv6", "replication", "quorum")

    assert [subject for subject in subjects if shows_life_cycle(f"{release} {subject}")] == []
    assert shows_life_cycle(f"{release} end of life")


def test_a_release_finds_its_table_and_shows_its_row():
    """The text of a life-cycle rule names no release, so the match comes from its table."""
    best = ADVISOR.search("RHEL 7 end of life", **DAY)[0]

    assert (best.clause, best.rows) == ("endoflife-rhel.within-life-cycle", ("RHEL 7: until 30 June 2024",))


def test_a_rule_for_another_product_is_demoted_and_marked_not_hidden():
    """Windows clusters may have their witness on a NAS; Exchange may not."""
    rules = {rule.clause: rule for rule in ADVISOR.search("Exchange witness on a NAS or a router with USB", limit=30, **DAY)}
    other, own = rules["file-share-witness.outside-the-domain"], rules["exchange-manage-dags.witness-windows"]

    assert (other.applies, other.notes, own.applies) == (False, ("does not apply to Exchange Server",), True)
    assert ADVISOR.search("witness on a NAS or a router with USB", **DAY)[0].applies is None


def test_search_respects_dates():
    """A source that is newer than the evaluation date is marked; one that was not yet published is omitted."""
    then = ADVISOR.search("SQL Server on Linux fencing", as_of="2009-06-30", known="2026-12-18")[0]

    assert any(re.fullmatch(r"its source was published 1\d years after the date asked about", note) for note in then.notes)
    assert then.clause not in clauses("SQL Server on Linux fencing", known="2009-06-30")


def test_issuers_and_the_limit_narrow_the_result():
    """Results can be filtered by an issuer's display name and cut to a limit, which must be positive."""
    assert {rule.issuer for rule in ADVISOR.search("fencing", issuers=["SUSE"], **DAY)} == {"suse"}
    assert clauses("fencing", limit=3) == clauses("fencing")[:3]
    with pytest.raises(SupportableError):
        ADVISOR.search("fencing", limit=0)


def test_every_rule_that_somebody_would_ask_about_has_example_questions():
    """Every clause has example questions, except the "not yet released" clauses of imported life cycles."""
    assert [
        clause.id for pack in shipped_packs() for clause in pack.clauses if not clause.asked and not clause.id.endswith(".not-out")
    ] == []


def test_example_questions_do_not_affect_evaluation(ours):
    """A pack loaded for evaluation omits them, however the list is indented, and retains the keys that follow."""
    (whole,), (lean,) = load_pack(ours).clauses, load_pack(ours, examples=False).clauses

    assert (whole.asked, lean) == (("Is a frobnicator allowed?",), whole._replace(asked=()))


def test_an_unknown_stance_is_refused_with_its_line(ours):
    """An invalid stance raises `PackError` with the file and line, like any other mistake in a pack."""
    (ours / "clauses" / "terms.yaml").write_text(AGREEMENT.replace("stance: allowed", "stance: fine"))

    with pytest.raises(PackError, match=r"terms\.yaml:11"):
        load_pack(ours)


def test_the_index_is_cached_and_follows_its_packs(ours, tmp_path):
    """The index is a single file, which is rebuilt only when a pack changes."""
    cache = tmp_path / "cache"
    assert found(index_of([ours], cache), "frobnicator") == ["terms.tape"]
    (file,) = cache.iterdir()
    written = file.stat().st_mtime_ns
    assert found(index_of([ours], cache), "frobnicator") == ["terms.tape"] and file.stat().st_mtime_ns == written

    (ours / "clauses" / "terms.yaml").write_text(AGREEMENT.format("gizmo"))

    assert (found(index_of([ours], cache), "frobnicator"), found(index_of([ours], cache), "gizmo")) == ([], ["terms.tape"])
    assert len(list(cache.iterdir())) == 1


@pytest.mark.parametrize("damage", [lambda data: b"", lambda data: b"no database" * 99, lambda data: data[:5000]])
def test_a_damaged_index_is_built_again(ours, tmp_path, damage):
    """An empty, invalid or truncated index file does not affect the results."""
    found(index_of([ours], tmp_path / "cache"), "tape")
    (file,) = (tmp_path / "cache").iterdir()
    file.write_bytes(damage(file.read_bytes()))

    assert found(index_of([ours], tmp_path / "cache"), "tape") == ["terms.tape"]


def test_search_works_without_a_cache_and_where_none_can_be_written(ours):
    """Without a writable cache folder, the index is built in memory."""
    assert found(index_of([ours], None), "tape") == found(index_of([ours], ours / "pack.yaml" / "cache"), "tape") == ["terms.tape"]


def test_the_command_searches_a_users_pack_too(command, ours):
    """Results include stance and source, no match exits with 3, and `explain WORD` still works."""
    best = json.loads(command("search", "frobnicator", "--pack", ours, "--format", "json").stdout)["rules"][0]
    nothing = command("search", "frobnicator")

    assert (best["clause"], best["stance"], best["document"]) == ("terms.tape", "allowed", "Terms")
    assert (nothing.returncode, nothing.stdout[:15]) == (3, "No rule matches")
    assert "kb810986.removal-is-no-precondition" in command("explain", "precondition").stdout


@pytest.fixture
def model():
    """The folder of a downloaded model."""
    hf_hub_download = library("huggingface_hub").hf_hub_download
    name = "Xenova/all-MiniLM-L6-v2"
    try:
        hf_hub_download(name, "onnx/model.onnx")
        return Path(hf_hub_download(name, "tokenizer.json")).parent
    except OSError as error:
        return require(None, f"the model {name} cannot be downloaded ({type(error).__name__}): run once with network access")


@pytest.mark.system("needs an embedding model")
def test_embeddings_rank_the_rule_with_the_same_meaning_first(ours, model, tmp_path):
    """A real embedding model distinguishes two rules that keyword search cannot."""
    sites = "  - {id: terms.sites, kind: statement, says: Nodes may stand in distant cities and countries., section: '2', words: cities}\n"
    (ours / "clauses" / "terms.yaml").write_text(AGREEMENT.format("frobnicator") + sites)
    words = "nodes for archiving copies of our data on cartridges", "nodes in Tokyo and London"

    assert len({found(index_of([ours], None), text)[0] for text in words}) == 1
    assert [found(index_of([ours], tmp_path / "cache", model), text)[0] for text in words] == ["terms.tape", "terms.sites"]


@pytest.mark.system("needs ONNX Runtime")
def test_a_folder_without_a_model_is_reported(ours, tmp_path):
    """Searching with such a folder raises an error that says that the model cannot be loaded."""
    with pytest.raises(SupportableError, match="cannot be loaded"):
        found(index_of([ours], None, tmp_path), "tape")


@pytest.mark.parametrize(
    ("words", "rule"),
    [
        ("Are availability groups supported in containers?", "sql-linux-dxenterprise.partner"),
        ("Can I run an Always On availability group in Docker containers with SQL Server 2019?", "kb4047326.containers"),
        ("We have SQL Server 2022 and want an Always On availability group. It would run in a container.", "kb4047326.containers"),
        ("Are contained availability groups supported?", "contained-availability-groups.releases"),
        ("Can I create an availability group without a cluster?", "read-scale-availability-groups.from-2017"),
        ("Does Web edition support Always On availability groups?", "sql-server-2019-editions.not-web"),
    ],
)
def test_the_word_that_sets_a_question_apart_outweighs_those_of_many_rules(words, rule):
    """General rules on availability groups do not push it out, and a container is not a contained group."""
    assert rule in clauses(words, limit=3)
