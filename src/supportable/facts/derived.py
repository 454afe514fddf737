"""Adds the facts that follow from known facts, by the table `derived` of the vocabularies.

A fact that somebody gave wins over one that would follow. Only what follows by definition counts in a verdict; rules marked `usual` are
for the answer alone.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from supportable.facts.conditions import Condition, Is, Present
from supportable.facts.fact import ABSENT, DISAGREE, Absent, Fact, Known, Source, Unknown, Value, _Absent
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.facts.tuples import NamedTuple
from supportable.facts.vocabulary import per_catalogue, ranked

Facts = dict[str, Fact]


class Rule(NamedTuple):
    """Where all of `when` holds, `field` is `value`. `why` completes "follows, because ..." in a few words.

    `when` has conditions on one field each, with that field. In a rule about the whole deployment, one on a node's field asks for some
    such node. `value_of` names the field to take the value from.
    """

    field: str
    value: Value | _Absent
    when: tuple[tuple[str, Condition], ...]
    why: str
    usual: bool
    value_of: str | None
    rank: int


Clash = tuple[Is | Present, Is | Present]
"""Two facts of one machine that cannot both be true."""

CLASHES: tuple[Clash, ...] = (
    (Is("nodes.virtual", (False,)), Present("nodes.hypervisor")),
    (Is("nodes.virtual", (True,)), Is("nodes.hypervisor", (ABSENT,))),
)


def rules() -> tuple[Rule, ...]:
    """Return the rules by rank: where two would give a field a value, the first wins."""
    return ranked("derived")


@per_catalogue
def _with_inputs(usual: bool) -> list[tuple[Rule, frozenset[str]]]:
    return [(rule, frozenset(field for field, _ in rule.when)) for rule in rules() if usual or not rule.usual]


def to_fixed_point(apply: Callable[[Rule], bool], present: set[str], *, usual: bool = False) -> bool:
    """Apply the rules in rounds until nothing more follows; return whether anything did.

    `apply` returns whether a rule added something. `present` are the fields that are there: most rules test one that is not.
    """
    added_at: dict[str, int] = {}
    entries, step, again = _with_inputs(usual), 0, True
    while again:
        again = False
        for rule, inputs in entries:
            step += 1
            # After the first round a rule is tried only if one of its inputs was added since its last turn.
            last_turn = step - len(entries)
            if inputs <= present and (last_turn <= 0 or any(added_at.get(field, 0) >= last_turn for field in inputs)) and apply(rule):
                present.add(rule.field)
                added_at[rule.field], again = step, True
    return bool(added_at)


def conclude(whole: Facts, nodes: Sequence[Facts], *, usual: bool = False) -> bool:
    """Add what follows to these facts; return whether anything did. With `usual`, also what is only usual."""

    def apply(rule: Rule) -> bool:
        if FIELDS[rule.field].listing is None:
            return _apply(rule, whole, whole, nodes)
        return True in [_apply(rule, own, whole, (own,)) for own in nodes]

    clashed = [_clash(own, clash) for own in nodes for clash in CLASHES]
    return to_fixed_point(apply, set(whole).union(*nodes), usual=usual) or any(clashed)


def _apply(rule: Rule, target: Facts, whole: Mapping[str, Fact], nodes: Sequence[Facts]) -> bool:
    given = target.get(rule.field)
    # Sources that disagree are not overruled.
    if given is not None and (not isinstance(given, Unknown) or given.sources or given.disputed):
        return False
    rests_on: list[Fact] = []
    for field, test in rule.when:
        asked = (whole,) if FIELDS[field].listing is None else nodes
        found = next((facts[field] for facts in asked if _holds(test, field, facts)), None)
        if found is None:
            return False
        rests_on.append(found)
    sources = tuple(dict.fromkeys(_because(source, rule.why) for fact in rests_on for source in fact.sources))
    value = rule.value
    if rule.value_of is not None:
        taken = whole[rule.value_of]
        value = taken.value if isinstance(taken, Known) else ABSENT
    target[rule.field] = Absent(sources) if isinstance(value, _Absent) else Known(value, sources)
    return True


def _holds(test: Condition, field: str, facts: Mapping[str, Fact]) -> bool:
    fact = facts.get(field)
    return isinstance(fact, (Known, Absent)) and fits(test, {field: fact.value if isinstance(fact, Known) else ABSENT})


def follows(field: str, fact: Fact) -> bool:
    """Return whether a fact was not observed but added by a rule."""
    reasons = tuple(rule.why for rule in rules() if rule.field == field)
    return bool(reasons and fact.sources) and all((one.place or "").endswith(reasons) for one in fact.sources)


def _because(source: Source, why: str) -> Source:
    return source._replace(place=f"{source.place}: {why}" if source.place else why)


def _clash(own: Facts, clash: Clash) -> bool:
    if not all(_holds(test, test.field, own) for test in clash):
        return False
    told = "; ".join(_told(test.field, own[test.field]) for test in clash)
    sources = tuple(dict.fromkeys(source for test in clash for source in own[test.field].sources))
    for test in clash:
        own[test.field] = Unknown(f"{DISAGREE}: {told}", sources)
    return True


def _told(field: str, fact: Fact) -> str:
    value = "none" if not isinstance(fact, Known) else str(fact.value).lower() if isinstance(fact.value, bool) else fact.value
    where = f" in {fact.sources[0]}" if fact.sources else ""
    return f"`{field.partition('.')[2]}: {value}`{where}"
