"""The wording of a quotation sets the level of its clause, and a statement forbids nothing that is not evaluated."""

from strategies import DOCUMENT
from supportable.authoring.checks.wording import NOT_EVALUATED, WRONG_LEVEL, unknown_evaluators, wording_flaws
from supportable.errors import Place
from supportable.facts.conditions import Always
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import Citation, Clause, Level, Pack, Tier, TopicRule

TIERS = (
    Tier("full", "covered", Level.FULL, ""),
    Tier("limited", "partly covered", Level.LIMITED, ""),
    Tier("none", "out", Level.UNSUPPORTED, ""),
)
ALLOWED = {
    "Dynamic disks aren't supported": {"none"},
    "Microsoft doesn\N{RIGHT SINGLE QUOTATION MARK}t support dynamic disks": {"none"},
    "When you change them, you lose support": {"none"},
    "Nodes must be in one domain": {"limited"},
    "Use one network adapter": {"limited", "advice"},
    "should only be used with three nodes": {"advice"},
    "This is possible but not recommended": {"advice"},
    "is not supported beyond commercially reasonable efforts": {"limited", "none"},
}


def pack_of(words, level="", **more):
    """Return a pack with one clause: a requirement that caps at `level`, a recommendation for "advice", else a statement."""
    kind = {"": "statement", "advice": "recommendation"}.get(level, "requirement")
    requires, caps = Always(FALSE) if level else None, level if kind == "requirement" else None
    clause = Clause("a.b", kind, Always(TRUE), requires, caps, "A rule.", "", Citation(DOCUMENT.id, "A", words), "full", Place("a"), **more)
    return Pack("a", "vendor", "", "1", TIERS, (DOCUMENT,), (clause,))


def kinds(*arguments, **more):
    """Return the kinds of flaw of such a pack."""
    return [flaw.kind for flaw in wording_flaws(pack_of(*arguments, **more), "error")]


def test_each_wording_allows_its_level_and_no_other():
    """Each quotation allows only the levels that its wording supports; `level_words` takes precedence over `words`."""
    levels = ("none", "limited", "advice")

    assert {words: {level for level in levels if not kinds(words, level)} for words in ALLOWED} == ALLOWED
    assert kinds("Dynamic disks", "none") == [WRONG_LEVEL]
    assert kinds("Dynamic disks", "none", level_words="Unsupported configurations") == []


def test_a_product_that_cannot_work_ends_support_whatever_the_verb():
    """With `cannot_work`, the only allowed level is unsupported."""
    passage = Citation(DOCUMENT.id, "B", "it cannot resolve a split brain")
    allowed = {level for level in ("none", "limited", "advice", "") if not kinds("should have three nodes", level, cannot_work=passage)}

    assert allowed == {"none"}


def test_a_statement_that_forbids_must_be_evaluated():
    """A statement that forbids by its quotation or stance needs `evaluated_by`, and the clauses listed there must exist."""
    assert kinds("MPIO is not supported") == kinds("Nodes must be alike") == kinds("MPIO", stance="not-allowed") == [NOT_EVALUATED]
    assert kinds("MPIO is supported") == kinds("You must restart it", stance="process") == []
    assert kinds("MPIO is not supported", evaluated_by=("a.c",)) == []
    assert [flaw.kind for _, flaw in unknown_evaluators([pack_of("MPIO", evaluated_by=("a.c",))])] == [NOT_EVALUATED]


def test_the_hint_names_the_level_that_fits_the_quotation():
    """Each mismatch has its own remedy."""
    remedies = {
        ("Nodes must be in one domain", "none"): "`level: limited` and `basis: requirement`",
        ("Dynamic disks aren't supported", "limited"): "`level: unsupported`",
        ("Dynamic disks aren't supported", "advice"): "`kind: requirement`",
        ("should only be used with three nodes", "none"): "`recommendation`",
    }
    for arguments, remedy in remedies.items():
        [flaw] = wording_flaws(pack_of(*arguments), "error")
        assert remedy in flaw.hint


def test_at_most_is_a_product_maximum():
    """It may end support, as "up to" may, unless it is only advice."""
    assert kinds("A cluster has at most 16 nodes", "none") == []
    assert kinds("A cluster should have at most 16 nodes", "none") == [WRONG_LEVEL]


def test_a_topic_rule_that_quotes_advice_does_not_lower_the_level():
    """Its own quotation counts, although that of its clause forbids."""
    pack = pack_of("MPIO is not supported")
    [clause] = pack.clauses
    rule = TopicRule("a.mpio", clause.id, ("uses.mpio",), (), Always(TRUE), Always(FALSE), None, "", "", "", clause.place)

    def flaws(words, caps):
        with_rule = pack._replace(topic_rules=(rule._replace(words=words, caps=caps),))
        return [flaw.kind for flaw in wording_flaws(with_rule, "error")]

    assert flaws("You should avoid MPIO", "none") == [WRONG_LEVEL]
    assert flaws("You should avoid MPIO", "full") == flaws("You must avoid MPIO", "limited") == []
