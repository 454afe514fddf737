"""Ranks the rules for a text such as "Is a NAS ok for the witness of our DAG?".

1. Each rule gets a BM25 score for the text's words, names and synonyms. The subject is the words that name no product: "nas", "witness".
2. The best scores are weighted by whether a rule's scope (the products that it is for) fits the text, and whether it is in effect.
3. With a model for sentence vectors, similarity in meaning reorders them.

Rules for other products are demoted and marked, never hidden. Scores are not shown, because none separates "there is no rule" from a hit.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from heapq import nlargest
from typing import NamedTuple

from supportable.answer.parts import Rule
from supportable.answer.status import PROCESS
from supportable.errors import UsageError
from supportable.formatting.words import day_in_words
from supportable.policy.question import PolicyQuery
from supportable.search.documents import document_keys_in
from supportable.search.entries import IndexedRule
from supportable.search.index import Index
from supportable.search.query import TEXT_MAX, SearchQuery, query_of, with_product, words_of
from supportable.search.scope import SCOPE_FIELDS, SUBJECTS, ScopeFit, Values, compare_scope, values_in_words

CANDIDATES = 40
"""This many matches beyond the requested number are weighted."""
ROWS_MAX = 4

NAME_WORDS, SYNONYMS, PAIRS, NAMES = 0.7, 0.5, 0.3, 0.25
"""The weight of each group of terms, relative to 1 for other words. Names count less because the scope weights them again."""
ALIASES = 0.25
"""A product has many spellings, whose scores add up. At the weight of synonyms, rules that merely name it would outweigh the subject."""
BESIDE_SUBJECT = 0.5
"""In a short text with a subject: the factor on the words of a release, and on a rule that has no word of the subject."""

# Factors on the score of a rule.
OTHER_PRODUCT, OTHER_RELEASE = 0.55, 0.7
UNNAMED_SUBJECT, UNNAMED_FEATURE, UNNAMED_DETAIL, UNRELATED = 0.8, 0.8, 0.93, 0.7
NOT_IN_FORCE, OVERRULED = 0.7, 0.85
POINTER, PROCESS_IN_LONG_POST = 0.7, 0.7
NAMED_DOCUMENT = 1.5

MEANING = 2.0
"""The weight of vector similarity, relative to 1 for the best keyword match."""


class Hit(NamedTuple):
    """A search result, with its entry and its position in the index."""

    rule: Rule
    entry: IndexedRule
    number: int
    score: float


class SearchResult(NamedTuple):
    """The query, its hits, and the ids of the documents that it names."""

    query: SearchQuery
    hits: tuple[Hit, ...]
    documents: tuple[str, ...]

    @property
    def rules(self) -> tuple[Rule, ...]:
        """The rules, best first."""
        return tuple(hit.rule for hit in self.hits)


def search(index: Index, text: str, question: PolicyQuery, *, limit: int, issuers: Collection[str] = (), product: str = "") -> SearchResult:
    """Return up to `limit` rules for a text, of `issuers` alone if any are given; those for a `product` rank higher."""
    if limit < 1:
        raise UsageError(f"the limit is {limit}", hint="specify a limit of at least 1")
    document_keys = index.documents(document_keys_in(text[:TEXT_MAX]))
    documents = tuple(dict.fromkeys(document for _, document in document_keys))
    # The words that name a document, such as its number, are no search terms.
    query = query_of(text, without={word for key, _ in document_keys for word in words_of(key)})
    query = with_product(query, product) if product else query
    scores = _score_keywords(index, query)
    # A question about a document gets all its rules first. A story that cites one only gets them higher.
    head_start = 0.0 if query.is_long_post else max(scores.values(), default=1.0)
    scores |= {number: (head_start + scores.get(number, 0.0)) * NAMED_DOCUMENT for number in index.numbers_in(documents)}
    # A rule's vendor is known only once its entry is loaded, so with `issuers` every match is a candidate.
    candidate_count = len(scores) if issuers else limit + CANDIDATES
    candidates = nlargest(candidate_count, scores, key=lambda number: (scores[number], -number))
    has_terms = bool(query.words or query.name_words)
    hits = []
    for number, entry in index.entries(candidates).items():
        if entry.dates.known_on(question.known) and (not issuers or entry.rule.issuer in issuers):
            weight = _weigh_rule(entry, query, question) if has_terms else 1.0
            hits.append(Hit(entry.rule, entry, number, scores[number] * weight))
    similarities: dict[int, float] = {}
    if hits and not documents:
        similarities = index.similarities(query.text, (hit.number for hit in hits))
    results = (hit._replace(rule=complete_for_query(hit.entry, query, question)) for hit in _rank(hits, similarities)[:limit])
    return SearchResult(query, tuple(results), documents)


def _rank(hits: Sequence[Hit], similarities: Mapping[int, float]) -> list[Hit]:
    """Return the hits, best first. Each sentence is kept once, because revisions of a document repeat it."""
    top_score = max((hit.score for hit in hits), default=0.0)
    distinct: dict[str, Hit] = {}
    for hit in sorted(hits, key=lambda hit: (-hit.score - MEANING * top_score * similarities.get(hit.number, 0.0), hit.number)):
        distinct.setdefault(hit.rule.text, hit)
    return list(distinct.values())


def rules_of_documents(index: Index, documents: Collection[str], query: SearchQuery, question: PolicyQuery) -> list[Rule]:
    """Return every rule of some documents, in their order."""
    entries = index.entries(index.numbers_in(documents))
    return [complete_for_query(entry, query, question) for _, entry in sorted(entries.items()) if entry.dates.known_on(question.known)]


def complete_for_query(entry: IndexedRule, query: SearchQuery, question: PolicyQuery) -> Rule:
    """Complete a rule for a query and date: whether it applies, why it may not, and its matching rows."""
    fit = compare_scope(entry.scope, query.named_values)
    known_rows = (row for row in entry.rows if row.dates.known_on(question.known))
    rows = [row.text for row in known_rows if _is_row_about(row.values, query.named_values)]
    last_rows = [f"and {len(rows) - ROWS_MAX} more rows"] if len(rows) > ROWS_MAX + 1 else rows[ROWS_MAX:]
    notes = tuple(_list_notes(entry, fit, question.as_of))
    return entry.rule._replace(applies=fit.applies, notes=notes, rows=(*rows[:ROWS_MAX], *last_rows))


def _score_keywords(index: Index, query: SearchQuery) -> dict[int, float]:
    """Return the keyword score of each matching rule, by its number. Very common words count only if the text has no others."""
    words, name_words = index.without_common(query.words), index.without_common(query.name_words)
    scores = index.scores(words if words or name_words else (*query.words, *query.name_words))
    synonyms = index.without_common(query.synonyms)
    other_terms = [term for term in synonyms if term not in query.aliases]
    # Most words of a long post are not its subject.
    has_subject = bool(query.subject_words) and not query.is_long_post
    release_weight = NAME_WORDS * BESIDE_SUBJECT if has_subject else NAME_WORDS
    product_words = [word for word in name_words if word not in query.release_words]
    release_words = [word for word in name_words if word in query.release_words]
    aliases = [term for term in synonyms if term in query.aliases]
    for weight, terms, table in (
        (NAME_WORDS, product_words, "texts"),
        (release_weight, release_words, "texts"),
        (SYNONYMS, other_terms, "texts"),
        (ALIASES, aliases, "texts"),
        (PAIRS, query.pairs, "texts"),
        (NAMES, query.name_terms, "names"),
    ):
        for number, score in index.scores(terms, table).items():
            scores[number] = scores.get(number, 0.0) + weight * score
    if not has_subject:
        return scores
    subject_scores = index.scores((*query.subject_words, *other_terms))
    return {number: score if number in subject_scores else score * BESIDE_SUBJECT for number, score in scores.items()}


def _weigh_rule(entry: IndexedRule, query: SearchQuery, question: PolicyQuery) -> float:
    """Return the factor on a rule's score: 1, and less for each sign that the text is not about this rule."""
    fit = compare_scope(entry.scope, query.named_values)
    weight = 1.0
    if fit.other_product:
        weight = OTHER_PRODUCT
    elif fit.other_release:
        weight = OTHER_RELEASE
    for field in fit.unnamed_fields:
        weight *= UNNAMED_SUBJECT if field in SUBJECTS else UNNAMED_DETAIL
    # The text names products, and the rule is for none of them. One that excludes them is already demoted for that.
    is_unrelated = fit.unnamed_fields and not fit.matched_fields and not query.named_values.keys().isdisjoint(SCOPE_FIELDS)
    if is_unrelated and not fit.other_product:
        weight *= UNRELATED
    if entry.features:
        terms = set(words_of(" ".join((*query.words, *query.name_words, *query.synonyms))))
        if any(terms.isdisjoint(words_of(feature)) for feature in entry.features):
            weight *= UNNAMED_FEATURE
    # Support procedures are asked about in everyday words, and every long post has those.
    if query.is_long_post and entry.rule.stance == PROCESS and not fit.applies:
        weight *= PROCESS_IN_LONG_POST
    if entry.kind == "include":  # Such a rule only points to another document.
        weight *= POINTER
    if _is_overruled(entry, question.as_of):
        weight *= OVERRULED
    in_force = entry.dates.begun_by(question.as_of) and not entry.dates.over_by(question.as_of)
    return weight if in_force else weight * NOT_IN_FORCE


def _is_overruled(entry: IndexedRule, as_of: str) -> bool:
    return entry.overruled_from is not None and entry.overruled_from <= as_of


def _is_row_about(row: Values, named_values: Values) -> bool:
    """Whether a row is about a named value, and about no other in the columns that were named."""
    has_named_column = False
    for field, values in row.items():
        if field in named_values:
            if not any(value in values for value in named_values[field]):
                return False
            has_named_column = True
    return has_named_column


def _list_notes(entry: IndexedRule, fit: ScopeFit, as_of: str) -> Iterator[str]:
    """Yield the reasons why a rule may not hold for the named products or on the date."""
    if excluded := fit.other_product or fit.other_release:
        field = excluded[0][0]
        yield f"does not apply to {values_in_words(field, [value for name, value in excluded if name == field])}"
    if _is_overruled(entry, as_of):
        yield "a later document takes precedence where both apply"
    dates = entry.dates
    if dates.until is not None and dates.over_by(as_of):
        yield f"in effect until {day_in_words(dates.until)}"
    elif dates.since is not None and not dates.begun_by(as_of):
        yield f"in effect from {day_in_words(dates.since)}"
    elif not dates.known_on(as_of):
        yield f"its source was published {_years_after(as_of, dates.published or as_of)}after the date asked about"


def _years_after(day: str, published: str) -> str:
    """Return the full years between two dates in words. The later a text, the likelier it is that the rule of that day was another.

    >>> [_years_after("2022-03-12", published) for published in ("2023-01-31", "2023-04", "2025-10-15")]
    ['', 'a year ', '3 years ']
    """
    years = int(published[:4]) - int(day[:4]) - (published[4:] < day[4:])
    if years < 1:
        return ""
    return "a year " if years == 1 else f"{years} years "
