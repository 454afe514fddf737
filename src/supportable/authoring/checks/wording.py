"""Checks that a clause (a rule of a pack) lowers support as much as the vendor's words that it quotes, and no more.

    "Dynamic disks aren't supported"          must make a deployment unsupported
    "Nodes must be in one domain"             must limit support
    "This is possible but not recommended"    must be a recommendation, which changes no level

It also finds a `statement`, a clause that is only shown, whose words forbid something that no other clause evaluates.

The convention is in `docs/packs/language.md`, "Wording and level". Only the quotation is read, so a level that comes from elsewhere on
the page must be quoted in `level_words`, and a passage by which the product cannot work in `cannot_work`.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.authoring.checks.flaws import ERROR, Flaw, flaw_in
from supportable.files.yaml_checks import typo_hint
from supportable.policy.engine.clauses import Basis, Clause, Level, Pack, Tier, matrices_read
from supportable.policy.tables.defaults import normalise_wording

WRONG_LEVEL, NOT_EVALUATED = "level against the wording", "prohibition not evaluated"

_NOT = r"(?:\bnot|n't|\bno longer|\bnever|\bno|\bneither|\bnor|\bnone)\b"
# "unsupported", "aren't supported", "you lose support"
_NO_SUPPORT = re.compile(rf"\bun-?support|\bdesupport|{_NOT}(?: \S+){{0,3}} support|\b(?:los(?:e|es|s of)|voids?)\b.*\bsupport")
# Words that may justify "unsupported", because they speak of support or of a limit of the product: "certified", "at most", "not possible"
_SUPPORT_OR_LIMIT = re.compile(
    rf"support|certif|\bcannot\b|\bcan't\b|\bcan only\b|\bonly available\b|\bavailable only\b|\bimpossible\b|\bunavailable\b|\bremoved\b|"
    r"\bmaximum\b|\bat most\b|\bup to\b|\bcan have\b|\bintroduc|\bfails\b|\bonly accept|"
    r"\btechnology preview\b|\bnot included\b|\bcan \S+ only\b|\bis new in\b|\bstarting with\b|"
    rf"\bdiscontinued\b|{_NOT}(?: \S+){{0,2}} (?:possible|available|allowed|permitted|compatible|work)"
)
_MUST = re.compile(r"\bmust\b|\brequire[sd]?\b|\bmandatory\b|\bha(?:s|ve) to\b")
_ADVICE = re.compile(r"\bshould\b|\bshouldn't\b|\brecommend|\bbest practice|\badvis(?:e|able)|\bdiscourage|\bavoid\b|(?<!not )\bconsider\b")
# Words for a reduced grade of support: "commercially reasonable efforts"
_REDUCED_GRADE = re.compile(r"\breasonable\b|\bbest[- ]effort\b|\blimited\b")
_FORBIDDING_STANCES = ("not-allowed", "required", "limited")

_QUOTE = "or quote the words that set the level in `words` or `level_words`"
# The mismatches, each as the rest of a sentence that begins with the clause's id.
_STILL_SUPPORTED = "says that the product cannot work, but does not end support"
_BINDING = "is a recommendation, but its quotation is binding"
_ONLY_ADVICE = "lowers the level, but its quotation is advice"
_TOO_MILD = 'caps at limited support, but its quotation says "not supported"'
_TOO_STRICT = "makes a deployment unsupported, but its quotation does not say so"
_HINTS = {
    _STILL_SUPPORTED: "set `caps` to a tier with `level: unsupported`, or remove `cannot_work`",
    _BINDING: f"write `kind: requirement` and add `caps`, {_QUOTE}",
    _ONLY_ADVICE: f"make it a `recommendation` without `caps`, {_QUOTE}",
    _TOO_MILD: f"set `caps` to a tier with `level: unsupported`, {_QUOTE}",
    _TOO_STRICT: (
        'quote the words that end support, such as "not supported", in `words` or `level_words`; '
        'if the document only says "must", set `caps` to a tier with `level: limited` and `basis: requirement`'
    ),
}


def wording_flaws(pack: Pack, severity: str) -> Iterator[Flaw]:
    """Yield the flaws in the wording of a pack's clauses and topic rules.

    A topic rule evaluates a part of a clause for deployments that use something, such as MPIO.
    """
    lowering_rules = [rule for rule in pack.topic_rules if rule.caps and pack.tier(rule.caps).level is not Level.FULL]
    ids_with_rule = {rule.part_of for rule in pack.topic_rules}
    ids_with_lowering_rule = {rule.part_of for rule in lowering_rules}
    for clause in pack.clauses:
        if clause.kind == "statement" and clause.id not in ids_with_rule and _needs_evaluation(clause):
            hint = "make it a requirement, add a topic rule, name what evaluates it in `evaluated_by`, or give a step `stance: process`"
            message = f"`{clause.id}` forbids or requires something, but nothing evaluates it"
            yield flaw_in(clause, severity, NOT_EVALUATED, message, hint)
        elif mismatch := _find_mismatch(clause, pack, has_lowering_rule=clause.id in ids_with_lowering_rule):
            yield flaw_in(clause, severity, WRONG_LEVEL, f"`{clause.id}` {mismatch}", _HINTS[mismatch])
    for rule in lowering_rules:
        if _is_only_advice(normalise_wording(rule.words)):
            hint = "set `caps` to a tier with `level: full`, or quote the words that forbid it"
            yield flaw_in(rule, severity, WRONG_LEVEL, f"`{rule.id}` {_ONLY_ADVICE}", hint)


def unknown_evaluators(packs: Sequence[Pack]) -> Iterator[tuple[str, Flaw]]:
    """Yield, with its pack's id, a flaw for each name in `evaluated_by` that is no evaluated clause or topic rule of these packs."""
    known_ids: set[str] = set()
    for pack in packs:
        known_ids.update(clause.id for clause in pack.clauses if clause.judged)
        for rule in pack.topic_rules:
            known_ids.update((rule.id, rule.part_of))
    for pack in packs:
        for clause in pack.clauses:
            for name in clause.evaluated_by:
                if name not in known_ids:
                    message = f"`{clause.id}` has `{name}` in `evaluated_by`, but no evaluated clause has that id"
                    hint = typo_hint(name, known_ids, "use the id of a requirement")
                    yield pack.id, flaw_in(clause, ERROR, NOT_EVALUATED, message, hint)


def _is_binding(quotation: str) -> bool:
    return bool(_NO_SUPPORT.search(quotation) or _MUST.search(quotation))


def _is_only_advice(quotation: str) -> bool:
    return _ADVICE.search(quotation) is not None and not _is_binding(quotation)


def _needs_evaluation(statement: Clause) -> bool:
    """Whether a statement forbids or requires something, and does not say what takes care of that."""
    # A step of a process, such as "You must restart it", is no property of a deployment.
    if statement.evaluated_by or statement.stance == "process":
        return False
    has_other_purpose = statement.offer or statement.answers or statement.components
    if has_other_purpose:
        return False
    if statement.stance in _FORBIDDING_STANCES:
        return True
    texts = (normalise_wording(statement.citation.words), normalise_wording(statement.says))
    return any(_NO_SUPPORT.search(text) or re.search(r"\bmust\b", text) for text in texts)


def _find_mismatch(clause: Clause, pack: Pack, *, has_lowering_rule: bool) -> str | None:
    """Return how a clause's level differs from its quotation, or `None`. The first test that concerns the clause decides."""
    # A product that cannot work is unsupported, even if the document only says "should have three nodes".
    if clause.cannot_work is not None:
        ends_support = clause.caps is not None and pack.tier(clause.caps).level is Level.UNSUPPORTED
        return None if ends_support else _STILL_SUPPORTED
    quotation = normalise_wording(clause.level_words or clause.citation.words)
    if clause.kind == "recommendation":
        return _BINDING if _is_binding(quotation) and not _ADVICE.search(quotation) else None
    if (clause.caps or has_lowering_rule) and _is_only_advice(quotation):
        return _ONLY_ADVICE
    if clause.caps is None or clause.life_cycle:
        return None
    tier = pack.tier(clause.caps)
    if _names_grade(quotation, tier) or tier.level is Level.FULL:
        return None
    if tier.level is Level.LIMITED:
        return _TOO_MILD if _NO_SUPPORT.search(quotation) else None
    # The clause ends support. A table of what is supported justifies that, unless the document only says "must".
    is_support_table = matrices_read(clause) and not _MUST.search(quotation)
    return None if is_support_table or _SUPPORT_OR_LIMIT.search(quotation) else _TOO_STRICT


def _names_grade(quotation: str, tier: Tier) -> bool:
    """Whether a quotation itself names this grade, as "not supported beyond commercially reasonable efforts" names limited support."""
    if tier.basis is Basis.REQUIREMENT:
        return False
    return normalise_wording(tier.label) in quotation or (tier.level is Level.LIMITED and _REDUCED_GRADE.search(quotation) is not None)
