"""The moves by which a plan stops using a topic, or changes its quantity.

A topic is something that a deployment uses and that a vendor has rules about; its field starts with `uses.`. A move is the cost model's
entry for how one field is changed.
"""

from collections.abc import Collection, Iterable, Sequence

from supportable.facts.conditions import Condition, Is, Order
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.topic_spellings import fields_saying, fields_showing
from supportable.plan.model.cost_model import CostModel
from supportable.plan.model.quotients import quotients
from supportable.policy.engine.clauses import Pack, conditions_read
from supportable.policy.engine.topics import topics_of, unused_value
from supportable.policy.tables.moves import FieldMove

TOPIC_WORK = "change-of-use"
_UPGRADED_FROM_PREFIXES = {OS_RELEASE: "uses.os-upgrade-from", WORKLOAD_RELEASE: "uses.upgrade-from"}
"""For each release field, the prefix of the topics that say from which release it was last upgraded."""


def with_topic_moves(model: CostModel, topics: Collection[str], packs: Iterable[Pack]) -> CostModel:
    """Add a move for each topic that the model does not mention. The packs contain the clauses about these topics."""
    if not topics:
        return model
    conditions: list[Condition] = []
    for pack in packs:
        for clause in pack.clauses:
            if clause.part_of:
                conditions += conditions_read(clause, pack.matrices)
    compared = {condition.field for condition in conditions if isinstance(condition, Is | Order)}
    moves = {topic: _default_move(topic, compared=topic in compared) for topic in sorted(topics) if topic not in model.unchangeable}
    # A pack's move may name only the kind of work. It then gets general words for its step.
    untitled = {topic: move for topic, move in model.moves.items() if topic in topics and not move.does}
    moves_with_titles = {topic: move._replace(does=describe_any_fix(topic)) for topic, move in untitled.items()}
    return model._replace(moves={**moves, **model.moves, **moves_with_titles})


def without_guessed_numbers(model: CostModel, deployment: Deployment) -> CostModel:
    """Return a model that names no target for a quantity which must be a multiple of an unknown one. The rule's fix says what to do."""
    for dividend, divisor in quotients().values():
        move = model.moves.get(dividend)
        if move is not None and dividend in topics_of(deployment) and not isinstance(deployment.values.get(divisor), int):
            model = model._replace(moves={**model.moves, dividend: _default_move(dividend, compared=False)._replace(work=move.work)})
    return model


def with_origins_reset(model: CostModel, deployment: Deployment, failing: Collection[str]) -> CostModel:
    """Return a model in which an upgrade replaces what is known of the last one, unless that breaks a rule (`failing` fields).

    That a cluster came from Windows Server 2016 to 2019 is no obstacle on its way to 2022.
    """
    moves = dict(model.moves)
    for release, prefix in _UPGRADED_FROM_PREFIXES.items():
        origins = [topic for topic in sorted(topics_of(deployment)) if topic.startswith(prefix)]
        if origins and release in moves and not any(topic in failing for topic in origins):
            moves[release] = moves[release]._replace(resets=(*moves[release].resets, *origins))
    return model if moves == model.moves else model._replace(moves=moves)


def extend_kept_fields(keep: Sequence[str], deployment: Deployment) -> tuple[str, ...]:
    """Return the fields and topics in `keep`, each with the topic or fields by which the deployment states the same thing."""
    kept = list(keep)
    for topic in sorted(topics_of(deployment)):
        showing = fields_showing(topic, deployment)
        if topic in keep:
            kept += fields_saying(topic, deployment)
        elif not set(keep).isdisjoint(showing):
            kept.append(topic)
    return tuple(dict.fromkeys(kept))


def _default_move(topic: str, *, compared: bool) -> FieldMove:
    kind, name = FIELDS[topic].kind, FIELDS[topic].meaning
    if kind == "integer" and compared:
        return FieldMove(topic, TOPIC_WORK, does=f"Change the {name} to {{value}}")
    return FieldMove(topic, TOPIC_WORK, to=(unused_value(topic),), does=describe_any_fix(topic))


def describe_any_fix(topic: str) -> str:
    """Return the words for work on a topic whose pack has none. The step itself is the fix of the rule that fails."""
    return f'Meet the requirement for "{FIELDS[topic].meaning}"'
