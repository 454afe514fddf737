"""Extracts what each phrase and name in a question states.

"SQL Server 2019 FCI on iSCSI" gives three *statements*: runs of tokens with their facts, here a release, a topology and a topic.
A *name* is that of a known product or release. A *phrase* is a pattern of words from a pack, with the facts that it sets.
A *cue* is a word that changes its neighbours, such as a negation. A *topic* is something that a system uses, such as BitLocker.
Positions and spans count tokens, unless they are called offsets.

`_read_in_passes` has the order in which the readers take their tokens. A text that only describes a system then gets the
features and ordinary parts that a file could list.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from supportable.ask.statements.feature_names import find_features, find_topics
from supportable.ask.statements.labelled import LabelReply, find_label_replies, labelled_values
from supportable.ask.statements.neighbours import doubt_bare_roles, find_bare_makers
from supportable.ask.statements.ordinary_parts import find_parts
from supportable.ask.statements.printed_names import find_printed_facts
from supportable.ask.statements.remaining_names import read_remaining_names
from supportable.ask.statements.software import find_products
from supportable.ask.text.bare_releases import with_family_names
from supportable.ask.text.text_form import TextForm, classify_text
from supportable.evidence.phrases.choosing import Cues, Span, Statement, choose_phrases, is_clustered, places_in, statement_of
from supportable.evidence.phrases.context import PhraseContext
from supportable.evidence.phrases.denials import apply_denials, turn_final_denials
from supportable.evidence.phrases.idioms import blank_spans, replace_idioms, text_of
from supportable.evidence.phrases.implied import Candidates
from supportable.evidence.phrases.matching import Fields, Match, TokenName, TokenText
from supportable.evidence.phrases.phrase_index import phrases_for
from supportable.evidence.phrases.usual_names import aliases_in, with_usual_name
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import (
    CLUSTER_SOFTWARE,
    HYPERVISOR,
    OS_RELEASE,
    QUORUM_DEVICES,
    REPLICATION,
    TOPOLOGY,
    VIRTUAL,
    WITNESS,
    WORKLOAD_PRODUCT,
)
from supportable.facts.fields import topics_in
from supportable.facts.scopes import ALWAYS
from supportable.language.phrases import DENIES_NEXT, DENIES_PREVIOUS, DOUBTING_CUES, OR_EARLIER, OR_LATER, SKIPS_CLAUSE, Phrase
from supportable.language.tokens import COMMA, STOP
from supportable.language.words import is_filler_word
from supportable.names.named_values import PRODUCT_FIELDS
from supportable.names.parsing import mentions_in

_GUESTS = ("vm", "guest", "virtual")
_THIRD_PARTY = "third-party"
_THIRD_PARTY_REPLICATION = (_THIRD_PARTY, "third-party-api")


class TextReading(NamedTuple):
    """The statements in a question, and what became of its other tokens. It has the question both as a string and as tokens."""

    words: str
    text: TokenText
    statements: tuple[Statement, ...]
    families: Candidates
    """The releases that a product without a release may mean, as "Windows" does."""
    cues: Cues
    recognised: frozenset[int]
    """The tokens that count as recognised."""
    doubtful: tuple[Span, ...]
    """The spans that stay unrecognised although they contain names or plain words."""
    skipped: tuple[Span, ...]
    """The clauses about something else."""
    unread: tuple[Span, ...]
    """The character offsets of the words that are not names."""
    explained: frozenset[int]
    """The tokens that were given a meaning. Small talk counts as recognised, but is not among them."""
    form: TextForm
    known_facts: Fields
    """What was known of the system beforehand."""
    rejected: tuple[Statement, ...] = ()
    """The alternatives that were not chosen. They are not among the statements."""

    def written(self, first: int, last: int) -> str:
        """Return some tokens as they are written."""
        return self.words[slice(*self.text.offsets(first, last))]


def read_statements(typed: str, known_facts: Fields | None = None) -> TextReading:
    """Return the statements in a question, in word order. A product's alias is replaced with its usual name if more is then understood."""
    best = _read_in_passes(typed, known_facts or {})
    for usual in aliases_in(best.text):
        # An earlier round may have changed the text.
        remaining = aliases_in(best.text).get(usual, ())
        aliases = [alias for alias in remaining if not _has_own_meaning(alias, best)]
        if not aliases:
            continue
        renamed = _read_in_passes(with_usual_name(best.words, best.text, usual, aliases), best.known_facts)
        # A reading is better if it gives more fields, fewer conflicts or fewer words left over, and is worse in none.
        gains = [new - old for new, old in zip(_score_reading(renamed), _score_reading(best), strict=True)]
        if min(gains) >= 0 and max(gains) > 0:
            best = renamed
    if best.form is TextForm.QUESTION:
        return best
    best = _with_features(best)
    best = _read_as_hosts(best)
    return _with_parts(best)


def _overlapping(statements: Iterable[Statement], first: int, last: int) -> list[Statement]:
    return [statement for statement in statements if statement.first < last and first < statement.last]


def _reaches_beyond(statement: Statement, positions: range) -> bool:
    return statement.first < positions.start or positions.stop < statement.last


def _positions_of(statements: Iterable[Statement]) -> set[int]:
    return places_in(statement.span for statement in statements)


def _positions_taken(phrase_matches: Iterable[tuple[Phrase, Match]]) -> set[int]:
    return {position for _, match in phrase_matches for position in match.taken}


def _has_own_meaning(alias: TokenName, reading: TextReading) -> bool:
    """Return whether an alias must stay, because here it gives further facts, is in doubt, or does not mean the product."""
    if any(first < alias.last and alias.first < last for first, last in (*reading.doubtful, *reading.skipped)):
        return True
    product = {**alias.implied, **alias.meanings[0]}
    for statement in _overlapping(reading.statements, alias.first, alias.last):
        if statement.component or statement.denied or statement.node_variants:
            return True
        if statement.phrase is None and topics_in(statement.fields):
            return True
        if statement.phrase is None:
            continue
        hides_it = statement.phrase.sets == () and statement.first <= alias.first and alias.last <= statement.last
        if hides_it or not statement.fields.items() <= product.items():
            return True
    return False


def _score_reading(reading: TextReading) -> tuple[int, int, int]:
    """Return the numbers of fields, conflicts and words left over, signed so that more is better."""
    kinds = [kind for statement in reading.statements for kind in (statement.fields, *statement.node_variants)]
    facts = {fact for kind in kinds for fact in kind.items()}
    fields = {field for field, _ in facts}
    conflicts = len(facts) - len(fields) + len(find_foreign_topologies(reading.statements, reading.text))
    return len(fields), -conflicts, -len(_unrecognised_positions(reading))


def find_foreign_topologies(statements: Sequence[Statement], tokenised: TokenText) -> list[Span]:
    """Return the spans of the kinds of cluster that belong to another product than those named."""
    products = {statement.fields[WORKLOAD_PRODUCT] for statement in statements if WORKLOAD_PRODUCT in statement.fields}
    foreign = []
    for statement in statements:
        if products and TOPOLOGY in statement.fields:
            alone = PhraseContext(tokenised, [{TOPOLOGY: statement.fields[TOPOLOGY]}], clustered=True)
            if alone.variants[0][WORKLOAD_PRODUCT] not in (ABSENT, *products):
                foreign.append((statement.first, statement.last))
    return foreign


def _unrecognised_positions(reading: TextReading) -> set[int]:
    """Return the tokens that are neither recognised nor plain words."""
    left = set()
    for position, token in enumerate(reading.text.tokens):
        if position in reading.recognised or is_filler_word(token.text):
            continue
        if any(start < token.end <= end for start, end in reading.unread):
            left.add(position)
    return left


class _PreparedText(NamedTuple):
    """A text that is ready for matching, with the phrases that may state something in it."""

    words: str
    text: TokenText
    phrases: Sequence[Phrase]
    makers: Sequence[Statement]
    """The third parties that are named without a product."""
    replaced: Sequence[Span]
    """The character offsets of the idioms and makers. No name is read there."""


def _prepare(typed: str, known_facts: Fields) -> _PreparedText:
    """Complete the names of releases, replace idioms with plain words, and set the bare names of makers aside."""
    tokenised = text_of(typed)
    phrases = phrases_for("phrases", tokenised.stems)
    typed_stems = tokenised.stems
    words = with_family_names(typed, tokenised, phrases)
    if words != typed:
        tokenised = text_of(words)
    tokenised, replaced = replace_idioms(words, tokenised, phrases)
    if not tokenised.stems <= typed_stems:
        phrases = phrases_for("phrases", tokenised.stems)
    if makers := find_bare_makers(words, tokenised, known_facts):
        # No phrase may take them for the cluster software.
        replaced += tokenised.list_offsets(_positions_of(makers))
        tokenised = TokenText(tokenised.tokens, mentions_in(blank_spans(words, replaced)))
    fact_phrases = [phrase for phrase in phrases if not (phrase.reads_as or phrase.release_of)]
    return _PreparedText(words, tokenised, fact_phrases, makers, replaced)


def _read_in_passes(typed: str, known_facts: Fields) -> TextReading:
    """Read a text in passes. The tokens that one pass takes are `hidden` from the later ones."""
    words, tokenised, phrases, makers, replaced = _prepare(typed, known_facts)
    phrase_matches, cues, context = choose_phrases(tokenised, phrases, known_facts)
    form = classify_text(words, tokenised, is_system_known=bool(known_facts))

    # 1. Clauses about something else.
    skipped = [_clause_from(tokenised, first) for first, _ in cues.get(SKIPS_CLAUSE, ())]
    hidden = places_in(skipped)

    # 2. Topics, by their ids or as an answer prints them.
    named_topics = [*find_topics(words, tokenised, form, phrase_matches), *find_printed_facts(words, tokenised, phrase_matches)]
    topics = _drop_hidden(named_topics, hidden)
    cues = _cues_outside(cues, _positions_of(topics))
    hidden |= _positions_of(topics)

    # 3. Third parties and their products: "Veeam".
    named_products = find_products(words, tokenised, form, phrase_matches)
    software = [statement for statement in named_products if not _overlapping(makers, *statement.span)]
    products = _drop_hidden([*makers, *software], hidden)
    hidden |= _positions_of(products)

    # 4. The packs' phrases: "no fencing".
    phrase_matches = [(phrase, match) for phrase, match in phrase_matches if hidden.isdisjoint(match.taken)]
    phrase_statements = [statement_of(phrase, match) for phrase, match in phrase_matches if not phrase.unknown]
    hidden |= _positions_taken(phrase_matches)
    cues = turn_final_denials(words, tokenised, cues, hidden)

    # 5. Values after a label: "replication mode asynchronous", or a reply to one of our questions, "label: value".
    replies = list(find_label_replies(words, tokenised))
    labelled = list(labelled_values(words, tokenised, hidden))
    labelled += [Statement(reply.first, reply.value_first, reply.fields) for reply in replies if reply.fields]
    hidden |= _positions_of(labelled)

    # 6. Names of products and releases: "RHEL 9".
    for cue in (OR_LATER, OR_EARLIER, DENIES_NEXT):
        hidden |= places_in(cues.get(cue, ()))
    statements = [*topics, *products, *labelled, *phrase_statements]
    remaining = read_remaining_names(words, tokenised, form, hidden=[*replaced, *tokenised.list_offsets(hidden)], earlier=statements)
    statements += remaining.statements

    statements.sort(key=lambda statement: statement.first)
    statements, without_opposite = apply_denials(statements, cues, tokenised)
    statements = _keep_replication(statements)
    statements = doubt_bare_roles(statements, remaining.names, words, tokenised, cues=cues, known_facts=known_facts)

    unknown = [(match.taken[0], match.taken[-1] + 1) for phrase, match in phrase_matches if phrase.unknown]
    doubtful = [*unknown, *remaining.ambiguous, *without_opposite, *remaining.of_other_machines]
    doubtful += [(reply.first, reply.last) for reply in replies if _is_unread(reply, statements, remaining.names, hidden)]
    # A negation that applies to nothing recognised is itself unrecognised.
    loose_denials = places_in(cues.get(DENIES_NEXT, ())) - _positions_taken(phrase_matches)
    explained = _positions_explained(statements, phrase_matches, context)
    # A cue that neither denies nor doubts counts as recognised by itself.
    harmless_cues = cues.keys() - {DENIES_NEXT, DENIES_PREVIOUS, *DOUBTING_CUES}
    harmless = places_in(span for cue in harmless_cues for span in cues[cue])
    return TextReading(
        words=words,
        text=tokenised,
        statements=tuple(statements),
        families=remaining.families,
        cues=cues,
        recognised=frozenset((hidden - loose_denials) | explained | harmless),
        doubtful=tuple(doubtful),
        skipped=tuple(dict.fromkeys(skipped)),
        unread=(*remaining.unread, *tokenised.list_offsets(loose_denials)),
        explained=frozenset(explained),
        form=form,
        known_facts=known_facts,
    )


def _drop_hidden(statements: Iterable[Statement], hidden: set[int]) -> list[Statement]:
    """Drop the statements that begin at a token which an earlier pass has taken."""
    return [statement for statement in statements if statement.first not in hidden]


def _positions_explained(
    statements: Sequence[Statement], phrase_matches: Sequence[tuple[Phrase, Match]], context: PhraseContext
) -> set[int]:
    explained: set[int] = set()
    for statement in statements:
        if statement.denied or statement.phrase is None:
            explained.update(range(*statement.span))
    for phrase, match in phrase_matches:
        explained.update(context.accounted_for(phrase))
        # Small talk only makes its words count as recognised, whatever stands around them.
        states_nothing = phrase.sets == () and not phrase.implies
        is_small_talk = states_nothing and phrase.when == ALWAYS and not phrase.near
        if not is_small_talk:
            explained.update(match.taken)
    return explained


def _keep_replication(statements: list[Statement]) -> list[Statement]:
    """Keep a third party's replication where the application's own is named too: both can run at once. A denial still counts."""
    if not any(statement.all_facts.get(REPLICATION) == _THIRD_PARTY for statement in statements):
        return statements

    def without_own(facts: Fields) -> Fields:
        if facts.get(REPLICATION) in _THIRD_PARTY_REPLICATION:
            return dict(facts)
        return {field: value for field, value in facts.items() if field != REPLICATION}

    kept = []
    for statement in statements:
        fields = statement.fields if statement.phrase else without_own(statement.fields)
        kept.append(statement._replace(fields=fields, implied=without_own(statement.implied)))
    return kept


def _is_unread(reply: LabelReply, statements: Sequence[Statement], names: Sequence[TokenName], taken: set[int]) -> bool:
    """Return whether neither the label of a reply nor its value gave a fact. Such words are never background."""
    is_label_read = not taken.isdisjoint(range(reply.first, reply.value_first))
    if is_label_read:
        return False
    for statement in _overlapping(statements, reply.first, reply.last):
        if statement.fields and not statement.component:
            return False
    return not any(name.first < reply.last and reply.first < name.last for name in names)


def _cues_outside(cues: Cues, positions: set[int]) -> Cues:
    outside = {}
    for cue, spans in cues.items():
        kept = [(first, last) for first, last in spans if first not in positions]
        if kept:
            outside[cue] = kept
    return outside


def _with_features(reading: TextReading) -> TextReading:
    """Add the features that a description names as a file would. Such a name replaces what was read from a part of it."""
    in_doubt = places_in((*reading.doubtful, *reading.skipped))
    for first, last, value in find_features(reading.words, reading.text, _unrecognised_positions(reading)):
        positions = range(first, last)
        inside = _overlapping(reading.statements, first, last)
        with_facts = [statement for statement in inside if statement.fields]
        is_cut = any(statement.denied or _reaches_beyond(statement, positions) for statement in with_facts)
        if not is_cut and in_doubt.isdisjoint(positions):
            reading = _replace_statements(reading, inside, Statement(first, last, value.stated, value.implied))
    return reading


def _with_parts(reading: TextReading) -> TextReading:
    """Add the ordinary parts that a description lists, unless another statement reaches into their words."""
    in_doubt = places_in((*reading.doubtful, *reading.skipped))
    for part in find_parts(reading.words, reading.text, reading.statements, reading.known_facts, _unrecognised_positions(reading)):
        positions = range(*part.span)
        inside = _overlapping(reading.statements, *part.span)
        is_cut = any(statement.component or _reaches_beyond(statement, positions) for statement in inside)
        if is_cut or not in_doubt.isdisjoint(positions):
            continue
        # `Azure Premium SSD` still names the cloud.
        products = {}
        for statement in inside:
            products.update({field: value for field, value in statement.fields.items() if field in PRODUCT_FIELDS})
        reading = _replace_statements(reading, inside, part._replace(fields={**products, **part.fields}))
    return reading


def _replace_statements(reading: TextReading, old: Sequence[Statement], new: Statement) -> TextReading:
    """Put one statement in the place of some others. Its tokens then count as recognised."""
    statements = [statement for statement in reading.statements if statement not in old]
    statements.append(new)
    statements.sort(key=lambda statement: statement.first)
    positions = range(*new.span)
    recognised, explained = reading.recognised.union(positions), reading.explained.union(positions)
    return reading._replace(statements=tuple(statements), recognised=recognised, explained=explained)


def _read_as_hosts(reading: TextReading) -> TextReading:
    """Read "vSphere 8 cluster", or a hypervisor's bare release, as physical hosts if nothing is named that would run on them."""
    fields = {*reading.families, *reading.known_facts}
    for statement in reading.statements:
        fields.update(statement.all_facts)
    has_guests = not fields.isdisjoint((OS_RELEASE, WORKLOAD_PRODUCT, TOPOLOGY, CLUSTER_SOFTWARE)) or _speaks_of_guests(reading)
    platform = next((statement for statement in reading.statements if HYPERVISOR in statement.fields), None)
    if platform is None or has_guests:
        return reading
    other_words = reading.words.replace(reading.written(platform.first, platform.last), "")
    is_bare_release = "nodes.hypervisor_version" in platform.fields and not reading.known_facts and not any(map(str.isalnum, other_words))
    names_hosts = not reading.known_facts and any(token.text == "hosts" for token in reading.text.tokens)
    if not is_bare_release and not names_hosts and not is_clustered(reading.statements, reading.cues):
        return reading
    hosts = platform._replace(fields={**platform.fields, "nodes.hypervisor_host": True, VIRTUAL: False})
    statements = [hosts if statement is platform else statement for statement in reading.statements]
    return reading._replace(statements=tuple(statements))


def _speaks_of_guests(reading: TextReading) -> bool:
    """Return whether a word names virtual machines. The `witness VM` of hosts is none of their guests."""
    of_witness = _positions_of(statement for statement in reading.statements if not {WITNESS, QUORUM_DEVICES}.isdisjoint(statement.fields))
    return any(token.stem in _GUESTS for index, token in enumerate(reading.text.tokens) if index not in of_witness)


def _clause_from(tokenised: TokenText, first: int) -> Span:
    ends = (position for position in range(first + 1, len(tokenised.tokens)) if tokenised.tokens[position].stem in (COMMA, STOP, "but"))
    return first, next(ends, len(tokenised.tokens))
