"""Parses `pack.yaml`, `clauses/*.yaml` and `matrices/*.yaml` into a pack: the rules of one vendor.

A *clause* is one cited rule of a document; `docs/packs/language.md` describes its keys. Each `Keys` table lists what a mapping may
contain, for the parser and for the JSON Schema. Mistakes are added to `problems`, and parsing continues, to report all.
"""

from collections.abc import Iterable, Sequence

from supportable.facts.conditions import All, Always, Condition
from supportable.facts.fields import FIELDS
from supportable.facts.truth import UNKNOWN
from supportable.files.yaml_checks import Problems, check_keys, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlNode
from supportable.policy.engine.clauses import (
    CONFIDENCES,
    KINDS,
    MODALITIES,
    PARTIES,
    STANCES,
    Citation,
    Clause,
    NoRule,
    Offer,
    Pack,
    YieldsTo,
)
from supportable.policy.engine.documents import Document
from supportable.policy.engine.life_cycle_rules import is_life_cycle
from supportable.policy.engine.templates import PLACEHOLDERS, unknown_placeholders
from supportable.policy.parsing import parse_values, shapes
from supportable.policy.parsing.parse_conditions import parse_condition
from supportable.policy.parsing.parse_documents import DOCUMENT, PERIOD, parse_document, parse_effective
from supportable.policy.parsing.parse_entries import table_entries
from supportable.policy.parsing.parse_examples import EXAMPLES, examples_of
from supportable.policy.parsing.parse_fixes import BESIDE_FIX, parse_effects, parse_fixes_for
from supportable.policy.parsing.parse_matrices import ParsedMatrices, parse_matrices
from supportable.policy.parsing.parse_tiers import CASE_CONDITION_NAMES, TIER, parse_case_conditions, parse_tier
from supportable.policy.tables.release_dates import DatedRelease

WORDS_MAX = 12
_PRECEDENCE_RULES = ("later-document", "narrower-subject", "supersedes")

PACK_FILE: shapes.Keys = {
    "pack": shapes.required(shapes.TEXT),
    "issuer": shapes.required(shapes.TEXT),
    "subject": shapes.required(shapes.TEXT),
    "life_cycle": shapes.described(shapes.FLAG, "whether all its clauses give end-of-support dates"),
    "release_pages": shapes.described(shapes.by_name(shapes.TEXT), "the issuer's page with the dates of each release"),
    "revision": shapes.required(shapes.TEXT),
    "tiers": shapes.required(shapes.described(shapes.entries(TIER), "best first")),
    "documents": shapes.required(shapes.entries(DOCUMENT)),
}
"""The keys of `pack.yaml`."""

_YIELDS_TO: shapes.Keys = {
    "clause": shapes.required(shapes.TEXT),
    "rule": shapes.required(shapes.choice(_PRECEDENCE_RULES)),
    "why": shapes.required(shapes.TEXT),
}
_OFFER: shapes.Keys = {
    "name": shapes.required(shapes.TEXT),
    "lifts": shapes.ANY_TEXTS,
    "bought": shapes.required(shapes.CONDITION),
    "included": shapes.TEXT,
    "covers": shapes.TEXT,
}
_PASSAGE: shapes.Keys = {"document": shapes.TEXT, "section": shapes.required(shapes.TEXT), "words": shapes.required(shapes.TEXT)}
CLAUSE: shapes.Keys = {
    "id": shapes.required(shapes.TEXT),
    "kind": shapes.required(shapes.choice(KINDS)),
    "applies": shapes.CONDITION,
    "requires": shapes.CONDITION,
    "caps": shapes.described(shapes.TEXT, "the tier that applies if the clause does not hold"),
    "says": shapes.required(shapes.described(shapes.TEXT, "what the document says, in your own words")),
    "why": shapes.ANY_TEXT,
    "section": shapes.required(shapes.TEXT),
    "words": shapes.required(shapes.described(shapes.TEXT, "at most twelve words of the document")),
    "sentences": shapes.ANY_TEXTS,
    "confidence": shapes.choice(CONFIDENCES),
    "party": shapes.choice(PARTIES),
    "modality": shapes.choice(MODALITIES),
    "act": shapes.ANY_TEXT,
    "layer": shapes.ANY_TEXT,
    "when": CASE_CONDITION_NAMES,
    "until": CASE_CONDITION_NAMES,
    "documents": shapes.ANY_TEXTS,
    "yields_to": shapes.entries(_YIELDS_TO),
    "effective": shapes.mapping(PERIOD),
    "examples": shapes.mapping(EXAMPLES),
    "failed": shapes.described(shapes.TEXT, "the problem if the requirement fails, with placeholders for values"),
    "fix": shapes.described(shapes.TEXT, "how to fix it, with commands where the platform's documents give them"),
    "move": shapes.described(shapes.TEXT, "the beginning of a life cycle's fix, which the answer replaces with the releases to move to"),
    **BESIDE_FIX,
    "answers": shapes.ANY_TEXTS,
    "offer": shapes.mapping(_OFFER),
    "stance": shapes.described(shapes.choice(STANCES), "the label beside the rule in search results"),
    "asked": shapes.described(shapes.ANY_TEXTS, "example questions that this clause answers, as users would ask them"),
    "component": shapes.described(shapes.ANY_TEXTS, "the kinds of third-party component that it is about"),
    "brief": shapes.described(shapes.TEXT, "what support will and will not do about such a component, in one line for the answer"),
    "in_short": shapes.described(shapes.TEXT, "a shorter `says` of a duty or a statement, for the table of rulings"),
    "act_aliases": shapes.ANY_TEXTS,
    "level_words": shapes.described(shapes.TEXT, "a quotation that sets the level, where `words` does not"),
    "evaluated_by": shapes.described(shapes.ANY_TEXTS, "the clauses that evaluate what this statement restates"),
    "cannot_work": shapes.described(shapes.mapping(_PASSAGE), "the passage by which the product cannot work if the requirement fails"),
    "our_reading": shapes.described(shapes.FLAG, "whether a duty is inferred rather than stated in its quotation"),
    "life_cycle": shapes.described(shapes.FLAG, "whether it says when support for a release begins or ends"),
}
NEEDED_BY_KIND = {
    "requirement": ("requires", "caps"),
    "recommendation": ("requires",),
    "duty": ("party", "modality", "act"),
    "responsibility": ("party", "layer"),
    "include": ("documents",),
}
"""The further keys that a clause of each kind must have."""

_NO_RULE: shapes.Keys = {"sentence": shapes.required(shapes.TEXT), "reason": shapes.required(shapes.TEXT)}
CLAUSE_FILE: shapes.Keys = {
    "document": shapes.required(shapes.TEXT),
    "applies": shapes.described(shapes.CONDITION, "what the whole document is about; the clauses add to it"),
    "clauses": shapes.required(shapes.several(shapes.Shape({"$ref": "#/$defs/clause"}))),
    "no_rule": shapes.described(shapes.entries(_NO_RULE), "the sentences that contain no rule, each with the reason"),
}


def parse_pack(
    head: YamlNode,
    clause_files: Iterable[YamlNode],
    matrix_files: Iterable[YamlNode],
    problems: Problems,
    releases: Sequence[DatedRelease] = (),
) -> Pack | None:
    """Return the pack, adding any errors to `problems`. It must not be used if there are any. `releases` are those that it dates."""
    if not isinstance(head, YamlMapping):
        problems.add("a pack file must be a mapping", head.place, "start with `pack: NAME`")
        return None
    check_keys(head, PACK_FILE, problems)
    tiers = tuple(parse_tier(entry, problems) for entry in parse_values.tables_of(head, "tiers", problems))
    documents = tuple(parse_document(entry, problems) for entry in parse_values.tables_of(head, "documents", problems))
    known_documents = {document.id: document for document in documents}
    tables = parse_matrices(matrix_files, releases, problems)
    is_life_cycle_pack = _is_life_cycle(head, problems)
    clauses: list[Clause] = []
    no_rules: list[NoRule] = []
    for file in clause_files:
        file_clauses, file_no_rules = _parse_clause_file(file, known_documents, tables, problems)
        clauses += file_clauses
        no_rules += file_no_rules
    if is_life_cycle_pack:
        clauses = [clause._replace(life_cycle=True) for clause in clauses]
    return Pack(
        id=parse_values.text_of(head, "pack", problems),
        issuer=parse_values.text_of(head, "issuer", problems),
        subject=parse_values.text_of(head, "subject", problems),
        revision=parse_values.text_of(head, "revision", problems),
        tiers=tiers,
        documents=documents,
        clauses=tuple(clauses),
        matrices=tables.matrices,
        matrix_citations=tables.citations,
        row_sentences=tables.sentences,
        no_rules=tuple(no_rules),
        life_cycle=is_life_cycle_pack,
        release_pages=parse_values.text_pairs_of(head, "release_pages", problems),
    )


def _is_life_cycle(head: YamlMapping, problems: Problems) -> bool:
    if head.get("life_cycle") is None:
        # Packs that were written before the key existed say so in their subject.
        return "life cycle" in parse_values.text_or_empty(head, "subject").casefold()
    return parse_values.flag_of(head, "life_cycle", problems)


def _parse_clause_file(
    file: YamlNode, documents: dict[str, Document], tables: ParsedMatrices, problems: Problems
) -> tuple[list[Clause], list[NoRule]]:
    """Return the clauses of one document, and its sentences that contain no rule."""
    if not isinstance(file, YamlMapping):
        problems.add("a clause file must be a mapping", file.place, "start with `document: NAME`")
        return [], []
    check_keys(file, CLAUSE_FILE, problems)
    document = parse_values.text_of(file, "document", problems)
    if document and document not in documents:
        problems.add(f"unknown document `{document}`", file.place, typo_hint(document, documents, "documents are defined in `pack.yaml`"))
    confidence = documents[document].confidence if document in documents else "full"
    document_scope = _parse_optional_condition(file, "applies", problems)
    clauses = []
    for entry in parse_values.tables_of(file, "clauses", problems):
        clause = _parse_clause(entry, document, confidence, document_scope, problems)
        if entry.get("life_cycle") is None:
            clause = clause._replace(life_cycle=is_life_cycle(clause, tables.matrices, tables.life_cycles))
        clauses.append(clause)
    no_rules = []
    for entry in table_entries(file, "no_rule", _NO_RULE, problems):
        no_rules.append(
            NoRule(document, parse_values.text_of(entry, "sentence", problems), parse_values.text_of(entry, "reason", problems))
        )
    return clauses, no_rules


def _parse_clause(entry: YamlMapping, document: str, confidence: str, document_scope: Condition | None, problems: Problems) -> Clause:
    check_keys(entry, CLAUSE, problems)
    kind = parse_values.choice_of(entry, "kind", KINDS, problems)
    for key in NEEDED_BY_KIND.get(kind, ()):
        if entry.get(key) is None:
            problems.add(f"a {kind} needs `{key}`", entry.place, f"add `{key}:` to this clause")
    words = short_quotation(entry, "words", parse_values.text_of(entry, "words", problems), problems)
    level_words = short_quotation(entry, "level_words", parse_values.text_or_empty(entry, "level_words"), problems)
    applies = _parse_applies(entry, document_scope, problems)
    effects = parse_effects(entry, problems)
    return Clause(
        id=parse_values.text_of(entry, "id", problems),
        kind=kind,
        applies=applies,
        requires=_parse_optional_condition(entry, "requires", problems),
        caps=parse_values.optional_text(entry, "caps"),
        says=parse_values.text_of(entry, "says", problems),
        why=parse_values.text_or_empty(entry, "why"),
        citation=Citation(
            document=document,
            section=parse_values.text_of(entry, "section", problems),
            words=words,
            sentences=tuple(parse_values.texts_of(entry, "sentences", problems)),
        ),
        confidence=parse_values.optional_choice(entry, "confidence", CONFIDENCES, problems, default=confidence),
        place=entry.place,
        party=parse_values.optional_choice(entry, "party", PARTIES, problems),
        modality=parse_values.optional_choice(entry, "modality", MODALITIES, problems),
        act=parse_values.text_or_empty(entry, "act"),
        layer=parse_values.text_or_empty(entry, "layer"),
        when=parse_case_conditions(entry, "when", problems),
        until=parse_case_conditions(entry, "until", problems),
        documents=tuple(parse_values.texts_of(entry, "documents", problems)),
        yields_to=tuple(_parse_yields_to(table, problems) for table in table_entries(entry, "yields_to", _YIELDS_TO, problems)),
        examples=examples_of(entry, problems),
        dates=parse_effective(entry, problems),
        failed=template_of(entry, "failed", problems),
        fix=" ".join(filter(None, (parse_values.optional_text(entry, "move"), template_of(entry, "fix", problems)))),
        move=parse_values.text_or_empty(entry, "move"),
        effects=effects,
        fix_for=parse_fixes_for(entry, effects, problems),
        answers=tuple(parse_values.texts_of(entry, "answers", problems)),
        offer=_parse_offer(entry, problems),
        stance=parse_values.optional_choice(entry, "stance", STANCES, problems),
        asked=tuple(parse_values.texts_of(entry, "asked", problems)),
        components=tuple(parse_values.texts_of(entry, "component", problems)),
        in_short=parse_values.text_or_empty(entry, "in_short"),
        brief=parse_values.text_or_empty(entry, "brief"),
        act_aliases=tuple(parse_values.texts_of(entry, "act_aliases", problems)),
        level_words=level_words,
        evaluated_by=tuple(parse_values.texts_of(entry, "evaluated_by", problems)),
        cannot_work=_parse_cannot_work(entry, document, problems),
        our_reading=parse_values.flag_of(entry, "our_reading", problems),
        life_cycle=parse_values.flag_of(entry, "life_cycle", problems),
    )


def _parse_applies(entry: YamlMapping, document_scope: Condition | None, problems: Problems) -> Condition:
    """Return the condition under which a clause applies: that of its whole document, and its own."""
    own_scope = _parse_optional_condition(entry, "applies", problems)
    scopes = tuple(scope for scope in (document_scope, own_scope) if scope is not None)
    if not scopes:
        problems.add("a clause needs `applies`", entry.place, "write the condition, here or for the whole document, or `applies: always`")
    return scopes[0] if len(scopes) == 1 else All(scopes)


def _parse_optional_condition(table: YamlMapping, key: str, problems: Problems) -> Condition | None:
    node = table.get(key)
    return None if node is None else parse_condition(node, problems)


def short_quotation(entry: YamlMapping, key: str, words: str, problems: Problems) -> str:
    """Return a quotation, reporting it if it is too long."""
    length = len(words.split())
    if length > WORDS_MAX:
        message = f"a quotation of {length} words; at most {WORDS_MAX} are allowed"
        problems.add(message, place_of(entry, key), "quote the words that state the rule")
    return words


def _parse_cannot_work(entry: YamlMapping, document: str, problems: Problems) -> Citation | None:
    """Parse `cannot_work: {document, section, words}`; the document defaults to the clause's own."""
    passage = parse_values.mapping_of(entry, "cannot_work", problems)
    if passage is None:
        return None
    check_keys(passage, _PASSAGE, problems)
    words = short_quotation(passage, "words", parse_values.text_of(passage, "words", problems), problems)
    return Citation(parse_values.optional_text(passage, "document") or document, parse_values.text_of(passage, "section", problems), words)


def _parse_offer(entry: YamlMapping, problems: Problems) -> Offer | None:
    """Parse an offer of extended support: `offer: {name: ..., lifts: [CLAUSE], bought: CONDITION}`."""
    offer = entry.get("offer")
    if offer is None:
        return None
    if not isinstance(offer, YamlMapping):
        problems.add("`offer` must be a mapping", offer.place, "write `offer: {name: ..., lifts: [CLAUSE], bought: {FIELD: VALUE}}`")
        return None
    check_keys(offer, _OFFER, problems)
    bought = offer.get("bought")
    if bought is None:
        problems.add("`bought` is missing", offer.place, "write the condition: `bought: {FIELD: VALUE}`")
    condition = parse_condition(bought, problems) if bought is not None else Always(UNKNOWN)
    name, lifts = parse_values.text_of(offer, "name", problems), tuple(parse_values.texts_of(offer, "lifts", problems))
    covers = parse_values.optional_text(offer, "covers")
    return Offer(
        name, lifts, condition, included=parse_values.text_or_empty(offer, "included"), covers="" if covers == "unknown" else covers
    )


def template_of(entry: YamlMapping, key: str, problems: Problems, *, also: tuple[str, ...] = ()) -> str:
    """Return a sentence template, reporting unknown placeholders. `also` are those that the caller fills in, with their braces."""
    text = parse_values.text_or_empty(entry, key)
    for placeholder in unknown_placeholders(text):
        if f"{{{placeholder}}}" in also:
            continue
        hint = typo_hint(placeholder, (*FIELDS, *PLACEHOLDERS), f"use a field, or one of {', '.join(PLACEHOLDERS)}")
        problems.add(f"`{{{placeholder}}}` is not a known placeholder", place_of(entry, key), hint)
    return text


def _parse_yields_to(entry: YamlMapping, problems: Problems) -> YieldsTo:
    rule = parse_values.choice_of(entry, "rule", _PRECEDENCE_RULES, problems)
    return YieldsTo(parse_values.text_of(entry, "clause", problems), rule, parse_values.text_of(entry, "why", problems))
