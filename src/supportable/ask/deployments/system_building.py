"""Builds the deployment of one system from the statements of a question and from what they imply.

A statement is a run of words with the facts that it gives. In "3 node RHEL 9 cluster without fencing", statements give the node count,
the operating system and the lack of fencing; Pacemaker is implied. Each fact becomes an observation, as if a file had stated it, and
the observations are assembled into a deployment. A "mix" is a statement that gives different nodes different values.
"""

from collections.abc import Collection, Iterator, Sequence
from itertools import chain, cycle
from typing import NamedTuple

from supportable.answer.coverage.topics import make_condition
from supportable.answer.parts import Assumption
from supportable.ask.context.conflicts import SystemStatements
from supportable.ask.context.half_read import find_facts_in_doubt
from supportable.ask.context.unrecognised import UnreadWords, sort_unread_words
from supportable.ask.deployments.confirmed_assumptions import RepeatedCondition
from supportable.ask.deployments.node_count import NodeCount, count_nodes
from supportable.ask.deployments.unnamed_releases import make_release_condition
from supportable.ask.statements.extracting import TextReading
from supportable.ask.text.text_form import TextForm
from supportable.evidence.phrases.choosing import Statement, is_clustered
from supportable.evidence.phrases.implied import Candidates, Implications, implied_by
from supportable.evidence.phrases.matching import Fields
from supportable.evidence.phrases.phrase_index import phrases_for
from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, QUESTION, USER_INPUT, NameList, Observation, ParsedPhrase, Source, UnclearInput
from supportable.facts.field_names import HYPERVISOR_VERSION, ORDINARY_PARTS, OS_RELEASE, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS, family_of
from supportable.facts.programs import Program
from supportable.facts.single_server import says_no_cluster
from supportable.language.phrases import MOST_NODES, NODE_COUNTS
from supportable.names.descriptions import describe_choices, describe_values
from supportable.names.parsing import mentions_in
from supportable.names.secondary import is_secondary
from supportable.names.written import OTHER
from supportable.products.catalogue import find_generated_product, find_product
from supportable.redaction.text import redact

_ReadItem = Observation | NameList | ParsedPhrase | UnclearInput


class AskedSystem(NamedTuple):
    """One system that a question is about. `label` tells it from the alternatives: "RHEL 8" in "SQL Server 2022 on RHEL 8 or RHEL 9".

    `candidates` are the values to try for unstated fields, and `conditions` the implied facts that a "supported" answer must name. With
    `product_rule_ids`, the question may be about one product by itself, and these are the rules for that product.
    """

    deployment: Deployment
    label: str = ""
    candidates: Candidates = {}  # noqa: RUF012 - never changed
    conditions: tuple[Assumption, ...] = ()
    product_rule_ids: tuple[str, ...] | None = None


class _SourcedFacts(NamedTuple):
    """Facts with the words that state them, or with the reason why they are implied."""

    words: str
    facts: Fields


class _StatementFacts(NamedTuple):
    """A statement with those of its facts that no other statement overrides."""

    statement: Statement
    facts: Fields


def build_system(
    reading: TextReading,
    system: SystemStatements,
    unread: tuple[str, ...],
    unreleased: Collection[str],
    repeated: Sequence[RepeatedCondition],
    programs: Sequence[Program],
) -> tuple[AskedSystem, UnreadWords]:
    """Return the system that some statements describe, and the words that they leave unrecognised.

    `reading` covers the whole text, and `system` has its statements about this system. `unread` are words that are already known to
    be unread, and `repeated` the conditions of an earlier answer that the question repeats. `programs` were taken out of the text.
    """
    count = count_nodes(reading, system.statements)
    mixes = [statement for statement in system.statements if statement.node_variants]
    stated = list(_list_stated(system.statements, reading.known_facts))
    confirmed = [_SourcedFacts(clause.words, clause.facts) for clause in repeated if clause.facts]
    named_facts = [entry.facts for entry in stated]
    named_facts += [kind for statement in mixes for kind in statement.node_variants]
    named_facts += [entry.facts for entry in confirmed]

    implied = _infer(reading, system, named_facts, count, unreleased)
    inferred = _list_implied_facts(implied, names_a_system=bool(any(named_facts) or implied.candidates or count.number))
    nodes = _name_nodes(count, mixes, named_facts + [entry.facts for entry in inferred])
    if reading.form is not TextForm.QUESTION:
        # In a description, as in a file, a program's facts follow from its being listed, and raise no question of their own.
        stated = [entry for entry in stated if not entry.statement.component]
    sourced_facts = [_SourcedFacts(reading.written(*statement.span), facts) for statement, facts in stated]
    sourced_facts += confirmed + inferred
    unknown = [program for program in programs if not (find_product(program.name) or find_generated_product(program.name))]
    stated_fields = (field for entry in sourced_facts for field, value in entry.facts.items() if value is not ABSENT)
    has_application = any(field.startswith("workload.") for field in stated_fields)
    if unknown and reading.words and not reading.known_facts and not has_application:
        # "WebLogic 14.1.1 on RHEL 8" names its application, so nobody need assume that it has none.
        sourced_facts.append(_SourcedFacts(unknown[0].name, {WORKLOAD_PRODUCT: OTHER}))

    read_items: list[_ReadItem] = list(_list_nodes(reading, nodes, count, sourced_facts))
    for entry in sourced_facts:
        read_items += _observe(entry.words, entry.facts, nodes, implied=entry in inferred)
    for statement in mixes:
        read_items += _observe_kinds(reading.written(*statement.span), statement.node_variants, nodes)
    read_items = _with_components(read_items, reading, system.statements)

    unrecognised = _find_unrecognised(reading, system, implied, count)
    read_items += _record_unrecognised(reading, [*unread, *unrecognised.blocking_words], named_facts)
    read_items += _list_doubts(reading, system, sourced_facts, confirmed)

    clauses_alone = [entry.alone for entry, _ in implied.entries if entry.alone is not None]
    built_system = AskedSystem(
        deployment=assemble(QUESTION, [*read_items, *programs])._replace(from_question=True),
        label=_join_label(system.label),
        candidates=implied.candidates,
        conditions=(*_assume_implied_version(stated), *_assume_provisos(implied)),
        product_rule_ids=tuple(chain.from_iterable(clauses_alone)) if clauses_alone else None,
    )
    return built_system, unrecognised


def _list_stated(statements: Sequence[Statement], known_facts: Fields) -> Iterator[_StatementFacts]:
    """Yield each statement with the facts that it is the first to give. Phrases of the vocabulary come before other statements.

    What a statement only implies is dropped if any statement gives that field explicitly. Node counts are left to `count_nodes`.
    """
    explicit = set(known_facts)
    for statement in statements:
        explicit.update(statement.fields, *statement.node_variants)
    given_fields = set(NODE_COUNTS)
    for statement in sorted(statements, key=lambda statement: statement.phrase is None):
        facts = {field: value for field, value in statement.implied.items() if field not in explicit}
        facts.update(statement.fields)
        new = {field: value for field, value in facts.items() if field not in given_fields}
        if new:
            given_fields |= new.keys() - {ORDINARY_PARTS}
            yield _StatementFacts(statement, new)


def _infer(
    reading: TextReading, system: SystemStatements, named_facts: Sequence[Fields], count: NodeCount, unreleased: Collection[str]
) -> Implications:
    """Return what the vocabulary infers from the named facts, such as Pacemaker for a cluster on RHEL."""
    named_fields = {field for facts in named_facts for field in facts}
    open_families = {field: families for field, families in reading.families.items() if field not in named_fields}
    nodes = count.number
    if nodes is None and MOST_NODES in reading.cues:
        nodes = 2
    return implied_by(
        reading.text,
        [*named_facts, reading.known_facts],
        open_families,
        entries=phrases_for("implied", reading.text.stems),
        clustered=is_clustered(system.statements, reading.cues, reading.known_facts),
        nodes=nodes,
        unreleased=unreleased,
    )


def _list_implied_facts(implied: Implications, *, names_a_system: bool) -> list[_SourcedFacts]:
    added = [_SourcedFacts(entry.because, facts) for entry, facts in implied.entries if facts]
    values = [value for _, facts in added for value in facts.values()]
    if not names_a_system and all(value is ABSENT for value in values):
        # Words that name no system do not say what it lacks.
        return []
    return added


def _name_nodes(count: NodeCount, mixes: Sequence[Statement], facts: Sequence[Fields]) -> tuple[str, ...]:
    """Return the nodes that get the facts. A cluster of unknown size has one of each kind, and at least two."""
    if count.number:
        size = count.number
    elif mixes:
        size = max(2, *(len(statement.node_variants) for statement in mixes))
    elif any(map(says_no_cluster, facts)):
        size = 1
    else:
        size = 2
    return tuple(f"node {number}" for number in range(1, size + 1))


def _list_nodes(
    reading: TextReading, nodes: tuple[str, ...], count: NodeCount, sourced_facts: Sequence[_SourcedFacts]
) -> Iterator[NameList]:
    """Yield the nodes as a complete list if the words count them, or say that there is no cluster."""
    if count.statement:
        words = reading.written(*count.statement.span)
    elif len(nodes) == 1:
        words = next((words for words, facts in sourced_facts if says_no_cluster(facts)), "")
    else:
        return
    yield NameList("nodes", nodes, Source(USER_INPUT, place=words))


def _observe(words: str, facts: Fields, nodes: Sequence[str], *, implied: bool) -> Iterator[_ReadItem]:
    """Yield an observation for each fact, on every node if it is a fact of nodes, and then a record of how the words were read."""
    source = Source(USER_INPUT, None, words)
    for field, value in facts.items():
        yield from (Observation(field, value, source, item) for item in _list_owners(field, nodes))
    yield ParsedPhrase(words, describe_values(facts), tuple(facts.items()), source, implied)


def _observe_kinds(words: str, kinds: Sequence[Fields], nodes: Sequence[str]) -> Iterator[_ReadItem]:
    """Like `_observe`, for a mix: the nodes take its kinds in turn."""
    source = Source(USER_INPUT, None, words)
    for node, kind in zip(nodes, cycle(kinds), strict=False):
        yield from (Observation(field, value, source, node) for field, value in kind.items() if FIELDS[field].listing)
    yield ParsedPhrase(words, " and ".join(map(describe_values, kinds)), tuple(kinds[0].items()), source)


def _list_owners(field: str, nodes: Sequence[str]) -> Sequence[str | None]:
    """Return who gets a fact: the system itself (`None`), every node, or the first item of another list."""
    listing = FIELDS[field].listing
    if listing is None:
        return (None,)
    if listing == "nodes":
        return nodes
    return (f"{listing.removesuffix('s')} 1",)


def _with_components(read_items: Sequence[_ReadItem], reading: TextReading, statements: Sequence[Statement]) -> list[_ReadItem]:
    """Add the third-party components to the observations, described by their kind instead of the facts they imply."""
    components = {reading.written(*statement.span): statement.component for statement in statements if statement.component}
    kept: list[_ReadItem] = []
    for item in read_items:
        is_replaced = isinstance(item, ParsedPhrase) and item.typed in components
        if not is_replaced:
            kept.append(item)
    for words, entry in components.items():
        source = Source(USER_INPUT, None, words)
        kept += [*entry.resolved.observations(source), entry.interpretation(words, source)]
    return kept


def _find_unrecognised(reading: TextReading, system: SystemStatements, implied: Implications, count: NodeCount) -> UnreadWords:
    """Return the words that no statement or inference accounts for, and the node counts that were not used."""
    accounted = system.recognised.union(*(implied.context.accounted_for(entry) for entry, _ in implied.entries))
    doubtful = (*system.doubtful, *count.unused)
    return sort_unread_words(reading, system._replace(recognised=accounted, doubtful=doubtful))


def _record_unrecognised(reading: TextReading, unrecognised: Sequence[str], named_facts: Sequence[Fields]) -> list[ParsedPhrase]:
    """Return an interpretation without facts for each unrecognised phrase, and one for operating systems that conflict."""
    if not _are_of_one_family(reading, named_facts):
        unrecognised = [*unrecognised, "two operating systems"]
    whole_text = Source(USER_INPUT, place=redact(reading.words))
    has_system = OS_RELEASE in reading.families or any(OS_RELEASE in facts for facts in named_facts)
    records = []
    for words in dict.fromkeys(unrecognised):
        choices = "" if has_system else _describe_possible_releases(words)
        records.append(ParsedPhrase(words, choices, (), whole_text, field=OS_RELEASE if choices else ""))
    return records


def _describe_possible_releases(words: str) -> str:
    """Return the releases that words may mean, if they only name an operating system that has no rules but its end dates."""
    names = mentions_in(words)
    if names.mentions or names.unread_spans or len(names.ambiguities) != 1:
        return ""
    meanings = names.ambiguities[0].meanings
    return describe_choices(meanings) if OS_RELEASE in meanings[0] and is_secondary(meanings[0]) else ""


def _are_of_one_family(reading: TextReading, named_facts: Sequence[Fields]) -> bool:
    """Return whether each family named without a release agrees with the releases that are named."""
    for field, families in reading.families.items():
        stated = {family_of(facts[field], field) for facts in named_facts if field in facts}
        if stated and not stated >= {family_of(family[-1], field) for family in families}:
            return False
    return True


def _list_doubts(
    reading: TextReading, system: SystemStatements, sourced_facts: Sequence[_SourcedFacts], confirmed: Sequence[_SourcedFacts]
) -> Iterator[UnclearInput]:
    """Yield a doubt for words that were only half read, with the facts that they might state, unless one of these is confirmed."""
    confirmed_fields = {field for entry in confirmed for field in entry.facts}
    for span, possible_facts, reason in find_facts_in_doubt(reading, system.statements):
        if confirmed_fields.isdisjoint(possible_facts):
            quoted = redact(reading.written(*span))
            # The doubt gets the same source as the fact that these words did give: a fact from any other source would settle it.
            place = next((words for words, facts in sourced_facts if not facts.keys().isdisjoint(possible_facts)), quoted)
            yield UnclearInput(tuple(possible_facts), reason, Source(USER_INPUT, None, place), tuple(possible_facts.items()), quoted)


def _join_label(parts: Sequence[str]) -> str:
    if len(parts) < 2:
        return "".join(parts)
    return f"{parts[0]} ({', '.join(parts[1:])})"


def _assume_implied_version(stated: Sequence[_StatementFacts]) -> Iterator[Assumption]:
    """Yield the hosts' version as a condition if a phrase only suggests it: "vCenter 8" gives "the hosts also run version 8"."""
    for statement, facts in stated:
        if HYPERVISOR_VERSION in facts and HYPERVISOR_VERSION not in statement.fields:
            text = f"the hosts also run version {facts[HYPERVISOR_VERSION]}"
            yield make_release_condition(HYPERVISOR_VERSION, text)


def _assume_provisos(implied: Implications) -> Iterator[Assumption]:
    """Yield a condition for each inference that the vocabulary makes only `provided` that something is true."""
    for entry, facts in implied.entries:
        if entry.provided:
            yield make_condition(entry.provided, why="The question does not say so.", fields=tuple(facts))
