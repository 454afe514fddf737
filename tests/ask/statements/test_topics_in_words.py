"""Topics, unrecognised words, and questions that name no release."""

import os

import pytest

from headline_rule import summary_of
from shipped import shipped_packs
from supportable import Advisor
from supportable.ask.deployments.reading import deployment_of_words
from supportable.ask.reply import reply
from supportable.evidence.phrases.phrase_index import phrases_for
from supportable.facts.fields import TOPIC_PREFIX
from supportable.files.cache import cache_folder
from supportable.policy.engine.clauses import fields_in
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.search.index import index_for

DAY = "2026-12-18"
ADVISOR = Advisor()
YES = (
    "Exchange SE DAG on Windows Server 2025",
    "SQL Server 2022 FCI",
    "RHEL 9 cluster",
    "which SQL Server runs on Windows Server 2025",
    "Is Windows Server 2022 still supported",
)


def answer(words, known=DAY):
    return ADVISOR.ask(words, as_of=DAY, known=known).answer


def test_every_topic_in_a_phrase_is_read_by_a_built_in_clause():
    """No yes or no is given without a citation, so a topic that no clause reads would never be answered."""
    rules = [(rule, pack) for pack in shipped_packs() for rule in (*pack.clauses, *pack.topic_rules)]
    read = {field for rule, pack in rules for part in (rule.applies, rule.requires) for field in fields_in(part, pack.matrices)}
    read |= {topic for pack in shipped_packs() for rule in pack.topic_rules for topic in rule.unless_uses}
    stated = {field for phrase in phrases_for("phrases") for field, _ in phrase.sets or () if field.startswith(TOPIC_PREFIX)}

    assert stated and stated - read == set()


def test_a_topic_rule_does_not_apply_before_its_document_was_published():
    """With an earlier `known` date, it does not decide the same question."""
    words = "upgrade SQL 2019 to SQL 2025 on Windows Server 2022"
    rule = "sql-server-2025-upgrades.in-place.upgrade-from"

    assert rule in [passed.clause for passed in answer(words).fine]
    assert rule not in [passed.clause for passed in answer(words, known="2026-10-01").fine]


def test_not_using_an_excluded_feature_is_not_a_problem():
    """A negated topic does not count as used."""
    assert answer("Windows Server 2022 cluster, no dynamic disks").status == "supported"


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("more", ["with Frobnicator", "without DNS", "with different firmware", "built in 2011"])
@pytest.mark.parametrize("words", YES)
def test_unrecognised_words_prevent_supported(words, more):
    """Words that may be significant make a supported answer undecided, and the answer names them."""
    found = answer(f"{words} {more}")

    assert found.status == "open" and more.split()[-1] in " ".join(found.not_understood)


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("words", YES)
def test_small_talk_changes_nothing(words):
    """The answer is that of the question alone, which loads only the packs that its facts need."""
    found = answer(f"Hi all, my boss isn't sure about this: {words}? Thanks in advance!")
    question = PolicyQuery(as_of=DAY, known=DAY, cache=cache_folder(os.environ))
    alone = reply(words, question, packs=compiled_packs, index=index_for(question, {}), given={}).finish()

    assert (found.status, found.headline) == (
        "supported",
        f"{alone.answer.headline.removeprefix('Yes. ')} (not checked: `my boss isn't sure about this`)",
    )


def test_unrecognised_words_are_noted_in_the_saved_file():
    """The question's deployment is not "supported" either, and its file lists what it omits."""
    advice = ADVISOR.check(deployment_of_words("RHEL 9 cluster with Frobnicator"), as_of=DAY, known=DAY)

    assert advice.answer.status == "open"
    assert "  - unknown: Frobnicator" in advice.deployment_file()


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("Exchange SE on Windows Server 2025, 4-node DAG on VMware", "if Credential Guard is disabled"),
        ("Exchange SE DAG", "it runs on Windows Server 2019, 2022 or 2025"),
        ("How many nodes can an S2D cluster on Server 2022 have?", "Up to 16 nodes."),
        ("maximum nodes of a SQL 2022 Standard FCI on Server 2022", "Up to 2 nodes."),
        ("Windows Server 2008 R2 WSFC", "Not supported by Microsoft: Windows Server 2008 R2 ended"),
        ("RHEL 8 EOL date?", "until 31 May 2029"),
        ("which Exchange runs on Windows Server 2025", "Exchange Server 2019 (its support has ended)"),
        ("Exchange SE DAG which uses snapshots", "Not supported"),
        ("file server cluster with Windows Server 2019 and 2022 nodes", "only during a rolling upgrade"),
    ],
)
def test_the_summary_contains_what_was_asked_for(words, said):
    """A condition, a limit, a date or the undecided rule is in the headline or directly below it."""
    assert said in summary_of(answer(words))


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    "words",
    [
        "Exchange SE 32-bit on Server 2022",
        "SQL Server 2025 Web edition on Server 2022",
        "Exchange SE DAG with a disk witness",
        "Exchange SE DAG on CSV",
        "Exchange SE DAG on S2D",
        "SQL 2022 AG with one replica on Linux and one on Windows",
        "migrate from Exchange 2010 to Exchange SE",
        "RHEL 9 cluster with OCFS2",
        "RHEL 9 cluster, fencing doesn't work",
        "Is RHEL 8.2 still supported?",
        "SQL 2022 AG with asynchronous commit and automatic failover",
        "Windows Server 2022 cluster, hardware isn't certified",
        "Windows Server 2022 cluster on unsupported hardware",
        "Exchange SE DAG, we don't have a witness, 2 nodes",
        "which SQL Server runs on Windows Server 2025 as a domain controller cluster",
        "S2D with one disk per node on Server 2022",
        "Install Exchange SE directly on the Hyper-V host",
    ],
)
def test_familiar_words_in_an_unfamiliar_place_are_never_supported(words):
    """A negation, a location or a part of another kind of cluster is not ignored just because its words are known."""
    assert answer(words).status != "supported"


def test_a_system_without_a_release_is_recognised():
    """The headline does not list the name of the series as unrecognised."""
    assert "recognised" not in summary_of(answer("SQL Server 2022 on Windows"))
