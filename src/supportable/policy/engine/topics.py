"""Turns the topic rules of a pack into clauses, for the topics that a deployment uses.

A *topic* is something that a system uses or does, such as BitLocker. It is *stated* if the evidence names it, or if it follows from a
field (`facts/topic_fields.py`). A rule becomes a clause only if all its topics are stated; otherwise every deployment would have a
thousand unknown findings. Any other topic that such a clause tests counts as unused.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import cached_property, lru_cache
from typing import Any

from supportable.facts.conditions import All, Always, Condition, Is, Not, Order, Present, holds, rewrite_condition
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Absence, Absent
from supportable.facts.fields import FIELDS, TOPIC_PREFIX, TOPICS
from supportable.facts.scopes import topic_test
from supportable.facts.topic_fields import UNSTATED
from supportable.facts.truth import FALSE
from supportable.policy.engine.clauses import Citation, Clause, Pack, TopicRule
from supportable.policy.engine.compile import Compiled, compile_pack, compile_when_run

_COMBINATIONS_MAX = 64
"""How many combinations of topics a pack keeps compiled."""


UnloadedRules = Sequence[tuple[tuple[str, ...], Callable[[], TopicRule]]]
"""For each rule, its topics and a function that loads it."""


class StoredRules(Sequence[TopicRule]):
    """The topic rules of a pack from the cache. They are loaded when first read, because most deployments state few topics or none."""

    def __init__(self, count: int, load: Callable[[], UnloadedRules]) -> None:
        self._count, self._load = count, load

    @cached_property
    def _unloaded(self) -> UnloadedRules:
        return self._load()

    @cached_property
    def _rules(self) -> tuple[TopicRule, ...]:
        return tuple([load() for _, load in self._unloaded])

    def about(self, stated: Collection[str]) -> list[TopicRule]:
        """Return the rules whose topics are all stated, without loading the others."""
        return [load() for uses, load in self._unloaded if all(map(stated.__contains__, uses))]

    def __len__(self) -> int:
        return self._count

    def __iter__(self) -> Iterator[TopicRule]:
        return iter(self._rules)

    def __getitem__(self, index: Any) -> Any:
        return self._rules[index]

    def __eq__(self, other: object) -> bool:
        return other is self or (isinstance(other, Sequence) and self._rules == tuple(other))

    def __hash__(self) -> int:
        return hash(self._rules)

    def __reduce__(self) -> tuple[object, ...]:
        return tuple, (self._rules,)


def topics_of(deployment: Deployment) -> frozenset[str]:
    """Return the topics that a deployment is stated to use or that follow from its fields, and those on which its sources disagree."""
    values = deployment.values
    return frozenset(name for name in TOPICS.keys() & deployment.facts.keys() if values.get(name) is not unused_value(name))


def unused_value(topic: str) -> bool | Absence:
    """Return the value of a topic that is not used."""
    return False if FIELDS[topic].kind == "boolean" else ABSENT


def with_unused(deployment: Deployment, topics: Iterable[str]) -> Deployment:
    """Return a deployment in which these topics are known to be unused, unless it states them."""
    unstated = [topic for topic in topics if topic not in deployment.facts]
    facts = {topic: Absent() if unused_value(topic) is ABSENT else UNSTATED for topic in unstated}
    return deployment.with_facts(facts) if facts else deployment


def topic_clauses(pack: Pack, stated: Collection[str]) -> tuple[Clause, ...]:
    """Return the clauses about these topics, as far as the clauses that they are part of are in the pack."""
    rules = pack.topic_rules.about(stated) if isinstance(pack.topic_rules, StoredRules) else pack.topic_rules
    selected = [rule for rule in rules if all(map(stated.__contains__, rule.required_topics))]
    return tuple(_make_clauses(pack, selected, stated))


def all_topic_clauses(pack: Pack) -> tuple[Clause, ...]:
    """Return every clause about a topic, with its conditions as they are written."""
    return tuple(_make_clauses(pack, pack.topic_rules, stated=None))


def with_topics(pack: Pack, stated: Collection[str]) -> Pack:
    """Return a pack with the clauses for these topics merged in, and no further topic rules."""
    return pack._replace(clauses=(*pack.clauses, *topic_clauses(pack, stated)), topic_rules=()) if stated else pack


def with_all_topics(pack: Pack) -> Pack:
    """Return a pack with all topic clauses merged in, for tools that show or compare clauses."""
    return pack._replace(clauses=(*pack.clauses, *all_topic_clauses(pack)), topic_rules=()) if pack.topic_rules else pack


def compiled_with_topics(packs: Iterable[Compiled], stated: Collection[str]) -> list[Compiled]:
    """Return compiled packs `with_topics`. Each deployment that they evaluate needs a value for these topics: see `with_unused`."""
    merged = [(compiled, with_topics(compiled.pack, stated)) for compiled in packs]
    return [compiled if len(pack.clauses) == len(compiled.pack.clauses) else compile_when_run(pack) for compiled, pack in merged]


def add_topic_packs(packs: Iterable[Compiled], deployment: Deployment) -> Sequence[Compiled]:
    """Return compiled packs, each followed by a small one with its clauses about the topics of a deployment, if it has any."""
    stated = topics_of(deployment)
    general = [compiled for compiled in packs if not is_topic_pack(compiled.pack)]
    if not stated:
        return general
    with_topic_packs = []
    for compiled in general:
        with_topic_packs.append(compiled)
        if compiled.pack.topic_rules:
            compile_topics = compiled.cached_result(_make_topic_compiler)
            topic_pack = compile_topics(stated)
            if topic_pack is not None:
                with_topic_packs.append(topic_pack)
    return with_topic_packs


def is_topic_pack(pack: Pack) -> bool:
    """Return whether a pack is one of the small ones that `add_topic_packs` adds."""
    return bool(pack.clauses and pack.clauses[0].part_of)


def compile_topic_pack(pack: Pack, clauses: Iterable[Clause]) -> Compiled:
    """Return a pack that has nothing but these clauses about topics."""
    return compile_pack(pack._replace(clauses=tuple(clauses), topic_rules=(), set_aside=(), looked_for=(), no_rules=()))


def _make_topic_compiler(pack: Pack) -> Callable[[frozenset[str]], Compiled | None]:
    """Return a function that compiles a pack's clauses about some topics, and remembers its latest results."""

    @lru_cache(maxsize=_COMBINATIONS_MAX)
    def compile_topics(stated: frozenset[str]) -> Compiled | None:
        clauses = topic_clauses(pack, stated)
        return compile_topic_pack(pack, clauses) if clauses else None

    return compile_topics


def _make_clauses(pack: Pack, rules: Sequence[TopicRule], stated: Collection[str] | None) -> Iterable[Clause]:
    """Yield a clause for each rule whose parent, the clause that it is `part_of`, is in the pack. `stated=None` leaves all topics open."""
    parents = {clause.id: clause for clause in pack.clauses} if rules else {}
    for rule in rules:
        parent = parents.get(rule.part_of)
        if parent is None:
            continue
        exceptions = rule.unless_uses
        if stated is not None:
            exceptions = tuple(topic for topic in exceptions if topic in stated)
        unless = [Not(topic_test(topic)) for topic in exceptions]
        # Square brackets mark a paraphrase, which is not shown as the words of the vendor.
        shared_words = f"[{parent.says}]" if rule.unquoted else parent.citation.words
        yield Clause(
            id=rule.id,
            kind="requirement" if rule.caps else "statement",
            applies=All((parent.applies, decide_unstated_topics(rule.applies, stated), *unless)),
            requires=rule.requires and decide_unstated_topics(rule.requires, stated),
            caps=rule.caps,
            says=parent.says,
            why=parent.why,
            citation=Citation(parent.citation.document, rule.section or parent.citation.section, rule.words or shared_words),
            confidence=parent.confidence,
            place=rule.place,
            yields_to=parent.yields_to,
            examples=rule.examples,
            digest=rule.digest,
            dates=parent.dates,
            failed=rule.failed,
            fix=rule.fix,
            effects=rule.effects,
            fix_for=rule.fix_for,
            part_of=parent.id,
            provided=rule.provided,
            checks=rule.checks,
            life_cycle=parent.life_cycle,
        )


def describe_ruling(clause: Clause) -> str:
    """Describe briefly whether a topic clause allows its topic."""
    if clause.requires == Always(FALSE):
        return "not allowed"
    return "allowed on a condition" if clause.requires is not None or clause.provided else "allowed"


def decide_unstated_topics(condition: Condition, stated: Collection[str] | None) -> Condition:
    """Return a condition in which unstated topics count as unused; unchanged if `stated` is `None`."""
    if stated is None:
        return condition

    def decide_unstated(node: Condition) -> Condition:
        if isinstance(node, (Is, Order, Present)) and node.field.startswith(TOPIC_PREFIX) and node.field not in stated:
            return Always(holds(node, unused_value(node.field)))
        return node

    return rewrite_condition(condition, decide_unstated)
