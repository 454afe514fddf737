"""Derives facts from known facts, by the rules in the packs' table `derived`.

One rule says: if `workload.topology` is `real-application-clusters`, then `workload.product` is `oracle-database`, because "only Oracle
Database has Real Application Clusters". The derived fact cites the sources of the topology, each with that reason appended. The reason
is also how `is_derived` recognises the fact later.

A stated fact takes precedence over a derived one. Verdicts use only facts that follow by definition; rules marked `usual` apply only to the
answer. `add_derived_facts` is the entry point. `whole` holds the deployment's own facts, and `nodes` those of each node.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import reduce
from operator import or_
from typing import NamedTuple

from supportable.facts import topic_fields
from supportable.facts.builds import VERSION, BuildLookup, build_numbers
from supportable.facts.catalogue import BUILT_IN, per_catalogue
from supportable.facts.conditions import Condition, Is, Present
from supportable.facts.fact import ABSENT, DISAGREE, Absence, Absent, Fact, Known, Source, Unknown, Value
from supportable.facts.field_names import IN_PROGRESS, NODE_LEVEL_FIELDS, ROLLING_UPGRADE
from supportable.facts.fields import FIELDS, TOPIC_PREFIX, TOPICS
from supportable.facts.node_releases import NODES_AGREE, add_agreed_levels
from supportable.facts.rolling_upgrades import FIELDS_OF_LAYER, follows_nodes, list_differing_layers, name_layers
from supportable.facts.rule_index import RuleIndex
from supportable.facts.shared_names import displaced_names
from supportable.facts.topic_fields import Facts
from supportable.facts.vocabulary import own_vocabularies, ranked_table

IS_LISTED = "it is among the third-party components"
"""The reason recorded when a listed component implies a fact. Stored deployments are matched against it, so it must not change."""


class NameLength(NamedTuple):
    """Where a derived fact takes its value from: the length of the name in a `field`, if that is `above` a limit."""

    field: str
    above: int

    def of(self, name: object) -> int | None:
        """Return the length of a name without its DNS domain, or `None` if it is within the limit."""
        length = len(str(name).partition(".")[0])
        return length if length > self.above else None


class Quotient(NamedTuple):
    """Where a derived fact takes its value from: one integer field divided by another, rounded down."""

    dividend: str
    divisor: str

    @staticmethod
    def of(dividend: object, divisor: object) -> int | None:
        if not isinstance(dividend, int) or not isinstance(divisor, int) or divisor == 0:
            return None
        return dividend // divisor


class DerivationRule(NamedTuple):
    """If all of `when` holds, `field` has `value`. `why` is a short phrase that completes "follows, because ...".

    `when` pairs each field with a condition on it. In a deployment-level rule, a condition on a node field needs one matching node.
    `value_of` is a field to copy the value from. `formerly` holds earlier wordings of `why`, which stored facts may still have.
    """

    field: str
    value: Value | Absence
    when: tuple[tuple[str, Condition], ...]
    why: str
    usual: bool
    value_of: str | None
    rank: int
    formerly: tuple[str, ...] = ()
    lookup: BuildLookup | None = None
    """The table of builds that gives the value, if it has one. The last condition is then that on the build."""
    length: NameLength | None = None
    quotient: Quotient | None = None


Clash = tuple[Is | Present, Is | Present]
"""Two facts of one machine that cannot both be true."""

CLASHES: tuple[Clash, ...] = (
    (Is("nodes.virtual", (False,)), Present("nodes.hypervisor")),
    (Is("nodes.virtual", (True,)), Is("nodes.hypervisor", (ABSENT,))),
)
IS_HOST = Is("nodes.hypervisor_host", (True,))


def derivation_rules() -> tuple[DerivationRule, ...]:
    """Return the rules by rank. If two rules set the same field, the first wins."""
    return (*ranked_table("derived"), *_link_topics_of_one_name())


@per_catalogue
def _link_topics_of_one_name() -> list[DerivationRule]:
    """Return rules by which a user's topic and a built-in one follow from each other, if they differ in id but are called the same."""
    own_topics = [topic for vocabulary in own_vocabularies() for topic in vocabulary.topics if topic.name not in BUILT_IN.topics]
    links = []
    for users_topic in own_topics:
        topic_id = TOPIC_PREFIX + "-".join(users_topic.meaning.lower().split())
        for built_in in BUILT_IN.topics.values():
            has_its_name = built_in.name == topic_id or built_in.meaning.lower() == users_topic.meaning.lower()
            if has_its_name and TOPICS[users_topic.name].kind == built_in.kind == "boolean" and built_in.name not in displaced_names():
                links += [_link(users_topic.name, built_in.name), _link(built_in.name, users_topic.name)]
    return links


def _link(topic: str, source: str) -> DerivationRule:
    return DerivationRule(topic, True, ((source, Is(source, (True,))),), topic_fields.BY_TOPIC, usual=False, value_of=None, rank=0)


def _list_certain_rules() -> list[DerivationRule]:
    """Return the rules that count without usual values."""
    return [*(rule for rule in derivation_rules() if not rule.usual), *_list_signs_of_layers()]


@per_catalogue
def _list_inputs_of_fields() -> list[tuple[str, set[str]]]:
    """Return each way in which a field follows by definition: the field, and those that it needs."""
    by_rules = [(rule.field, set(dict(rule.when))) for rule in _list_certain_rules()]
    return [*by_rules, *((field, {node_field}) for field, node_field in NODE_LEVEL_FIELDS.items())]


def _is_in_use(rule: DerivationRule, usual: bool) -> bool:
    if rule.usual:
        return usual
    # Beside usual values there may be assumed ones, and an assumption must not bring in the rules about a topic.
    return not (usual and rule.field in TOPICS)


def topics_from(fields: Iterable[str]) -> list[str]:
    """Return the topics among these fields, and those that may follow from their values."""
    return sorted(fields_from(fields) & TOPICS.keys())


def fields_from(fields: Iterable[str]) -> set[str]:
    """Return these fields, and those that may follow by definition from their values."""
    present = set(fields)
    present.update([displaced for name, displaced in displaced_names().items() if name in present & TOPICS.keys()])
    for field in [name for name in present if name in topic_fields.topic_definitions()]:
        present.update(setting.field for setting in topic_fields.topic_definitions()[field].values_if_used)
    while following := {field for field, inputs in _list_inputs_of_fields() if field not in present and inputs <= present}:
        present |= following
    return present


@per_catalogue
def list_fields_used() -> frozenset[str]:
    """Return the fields that `add_derived_facts` reads or changes without usual values, except `list_tested_texts`."""
    fields = {ROLLING_UPGRADE, VERSION, IS_HOST.field, *NODE_LEVEL_FIELDS}
    fields.update(*FIELDS_OF_LAYER.values(), (test.field for clash in CLASHES for test in clash))
    for definition in topic_fields.topic_definitions().values():
        fields.add(definition.topic)
        fields.update(setting.field for settings in (definition.sets, *definition.cases) for setting in settings)
    for rule in _list_certain_rules():
        fields.add(rule.field)
        fields.update(field for field, _ in rule.when if FIELDS[field].kind != "text" or field == rule.value_of)
    return frozenset(fields)


@per_catalogue
def list_tested_texts() -> Mapping[str, Sequence[DerivationRule]]:
    """Return the fields of free text that rules only test or measure, such as the cluster's name, each with those rules."""
    by_field: dict[str, list[DerivationRule]] = {}
    for rule in _list_certain_rules():
        for field in dict(rule.when).keys() - list_fields_used():
            by_field.setdefault(field, []).append(rule)
    return by_field


@per_catalogue
def _index_rules() -> RuleIndex[DerivationRule]:
    return RuleIndex([(rule, rule.when) for rule in derivation_rules()], _is_in_use)


def add_derived_facts(whole: Facts, nodes: Sequence[Facts], *, usual: bool = False, are_all_nodes: bool = False) -> bool:
    """Add derived facts in place and return whether anything changed.

    `usual` also adds typical values, and takes the known nodes for all of them.
    """
    # Usual values are added to a deployment whose contradictions are settled, and which may hold assumptions.
    changed = topic_fields.add_fields_of_topics(topic_fields.FactOwners(whole, nodes), dispute=not usual)
    for node in nodes:
        changed |= _dispute_clashes(node)
    if follows_nodes(whole.get(ROLLING_UPGRADE)):
        changed |= name_layers(whole, _list_upgraded_layers(whole, nodes))
    changed |= _apply_rules(whole, nodes, usual=usual)
    if (are_all_nodes or usual) and add_agreed_levels(whole, nodes):
        # The cluster now has the release on which its nodes agree, and more may follow from that.
        _apply_rules(whole, nodes, usual=usual)
        return True
    return changed


def _list_signs_of_layers() -> list[DerivationRule]:
    """Return the rules by which `cluster.rolling_upgrade: true` names what is upgraded although the nodes' versions are equal."""
    in_progress = (ROLLING_UPGRADE, Is(ROLLING_UPGRADE, (IN_PROGRESS,)))
    return [rule for rule in rules_by_field().get(ROLLING_UPGRADE, ()) if in_progress in rule.when]


def _list_upgraded_layers(whole: Facts, nodes: Sequence[Facts]) -> Iterator[object]:
    """Yield what a rolling upgrade is changing: a layer is the operating system or the application."""
    yield from list_differing_layers(_known_values(whole), [_known_values(node) for node in nodes])
    for rule in _list_signs_of_layers():
        signs = [(field, test) for field, test in rule.when if field != ROLLING_UPGRADE]
        if all(any(topic_fields.meets(facts, field, test) for facts in (whole, *nodes)) for field, test in signs):
            yield rule.value


def _known_values(facts: Facts) -> dict[str, Value]:
    return {field: fact.value for field, fact in facts.items() if isinstance(fact, Known)}


def _apply_rules(whole: Facts, nodes: Sequence[Facts], *, usual: bool) -> bool:
    """Apply the rules by rank, in place, and again while new facts satisfy conditions. Return whether any fact was added."""
    index = _index_rules()
    # An owner of facts is the deployment (number 0) or a node. Each has a bit mask of the conditions that its facts satisfy.
    owners = (whole, *nodes)
    masks = [index.mask_of(facts) for facts in owners]
    joint_mask = reduce(or_, masks)
    all_numbers = range(len(owners))
    changed, again = False, True
    while again:
        again, place = False, -1
        while ready := index.find_next(joint_mask, after=place, usual=usual):
            place, rule, bits = ready
            is_about_nodes = FIELDS[rule.field].listing
            targets = all_numbers[1:] if is_about_nodes else (0,)
            for target in targets:
                if not topic_fields.may_be_derived(owners[target].get(rule.field)):
                    continue
                # A node's fact follows from the deployment and that node. The deployment's may follow from any node.
                consulted = (0, target) if is_about_nodes else all_numbers
                fact = _derive_fact(rule, bits, [(owners[number], masks[number]) for number in consulted])
                if fact is None:
                    continue
                owners[target][rule.field] = fact
                changed = True
                if new_bits := index.mask_of({rule.field: fact}):
                    masks[target] |= new_bits
                    joint_mask |= new_bits
                    again = True
    return changed


def _derive_fact(rule: DerivationRule, bits: Sequence[int], owners: Sequence[tuple[Facts, int]]) -> Fact | None:
    """Return the fact that a rule derives, if some owner satisfies each condition.

    `bits` has the bit of each condition. `owners` pairs facts with their mask, and begins with the deployment's.
    """
    whole, _ = owners[0]
    value = rule.value
    if rule.lookup is not None:
        oldest, build = _find_oldest_build(rule.lookup.field, bits[-1], owners)
        value_from_build = rule.lookup.value(rule.field, build)
        version = whole.get(VERSION)
        if value_from_build is None or (isinstance(version, Known) and rule.lookup.gives_way(build, version.value)):
            return None
        # Only the owner of that build is cited.
        value, owners = value_from_build, (owners[0], owners[oldest])

    sources: dict[Source, None] = {}
    for (field, _), bit in zip(rule.when, bits, strict=True):
        for facts, mask in owners:
            if mask & bit:
                sources |= dict.fromkeys(topic_fields.with_reason(facts[field].sources, rule.why))
                break
        else:
            return None  # No owner satisfies this condition.

    if rule.length is not None:
        name = whole[rule.length.field]
        length = rule.length.of(name.value) if isinstance(name, Known) else None
        return None if length is None else Known(length, tuple(topic_fields.with_reason(name.sources, rule.why)))
    if rule.quotient is not None:
        return _derive_quotient(rule.quotient, whole, rule.why)
    if rule.value_of is not None:
        copied = whole[rule.value_of]
        value = copied.value if isinstance(copied, Known) else ABSENT
    return Absent(tuple(sources)) if isinstance(value, Absence) else Known(value, tuple(sources))


def _find_oldest_build(field: str, bit: int, owners: Sequence[tuple[Facts, int]]) -> tuple[int, Value]:
    """Return the oldest build that satisfies the condition with this bit, after the place of its owner."""
    builds = [(facts[field], place) for place, (facts, mask) in enumerate(owners) if mask & bit]
    _, place, build = min((build_numbers(fact.value), place, fact.value) for fact, place in builds if isinstance(fact, Known))
    return place, build


def _derive_quotient(fields: Quotient, facts: Facts, why: str) -> Fact | None:
    dividend, divisor = facts[fields.dividend], facts[fields.divisor]
    if not isinstance(dividend, Known) or not isinstance(divisor, Known):
        return None
    quotient = fields.of(dividend.value, divisor.value)
    sources = dict.fromkeys(topic_fields.with_reason((*dividend.sources, *divisor.sources), why))
    return None if quotient is None else Known(quotient, tuple(sources))


@per_catalogue
def rules_by_field() -> Mapping[str, Sequence[DerivationRule]]:
    """Return the rules that set each field, by rank."""
    by_field: dict[str, list[DerivationRule]] = {}
    for rule in derivation_rules():
        by_field.setdefault(rule.field, []).append(rule)
    return by_field


@per_catalogue
def reasons_for(field: str | None = None) -> tuple[str, ...]:
    """Return the texts with which the source of a derived fact may end, for one field or for any."""
    relevant_rules = derivation_rules() if field is None else rules_by_field().get(field, ())
    of_rules = (why for rule in relevant_rules for why in (rule.why, *rule.formerly))
    return tuple(dict.fromkeys((IS_LISTED, NODES_AGREE, topic_fields.BY_TOPIC, topic_fields.BY_UNUSED_TOPIC, *of_rules)))


def is_derived(field: str, fact: Fact) -> bool:
    """Return whether a fact was derived rather than observed."""
    reasons = reasons_for(field)
    if not fact.sources:
        return False
    return all((source.place or "").endswith(reasons) for source in fact.sources)


def follows_from_a_component(fact: Fact) -> bool:
    """Return whether a fact is known only because a third-party component is listed."""
    if not fact.sources:
        return False
    return all((source.place or "").startswith(IS_LISTED) for source in fact.sources)


def _dispute_clashes(node: Facts) -> bool:
    """Make both facts of each clash unknown, in place, as when a physical machine has a hypervisor. Return whether there was one."""
    changed = False
    for clash in CLASHES:
        first, second = clash
        if first.field not in node or second.field not in node:
            continue
        if not all(topic_fields.meets(node, test.field, test) for test in clash):
            continue
        # A host is a physical machine, and the hypervisor is what it runs.
        if topic_fields.meets(node, IS_HOST.field, IS_HOST):
            continue
        details = "; ".join(topic_fields.describe_stated_fact(test.field, node[test.field]) for test in clash)
        sources = tuple(dict.fromkeys((*node[first.field].sources, *node[second.field].sources)))
        for test in clash:
            node[test.field] = Unknown(f"{DISAGREE}: {details}", sources)
        changed = True
    return changed
