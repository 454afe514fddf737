"""Splits the values that a plan has chosen into tasks, and evaluates any deployment on the way to them.

A choice gives facts their target values. If n1 and n2 go to Windows Server 2019, that is one task, done node by node. The field's
`FieldMove` says which other facts the work resets. An unknown fact that the plan only checks has the expected value from the first step.

A task's stations are the values that it can reach. Its progress is a number: 0 before any work, and otherwise the station, counted from 1.

Clauses test nodes only with "every", "some", "same" and "count". A deployment is therefore determined by its kinds of nodes and their
total number, and sixteen nodes cost no more to evaluate than three.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.facts.deployment import Deployment, item_of
from supportable.facts.fact import ABSENT, Absence, Value, fact_for
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.plan.model.chosen_values import FactValue, apply_changes, with_chosen_values
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search import Choice
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import Listings, listings_of
from supportable.policy.tables.moves import FieldMove
from supportable.verdict.deciding import FactRef

Effects = Mapping[FactRef, FactValue]
"""The values that some work sets; `None` for those that it resets to unknown."""

CHANGE, VALIDATED_BY = "changes.change", "changes.validated_by"
"""The fields by which rules ask which kind of change was made, and which validation run followed it."""


class NodeState(NamedTuple):
    """The number of a node's group in `RolloutTasks.groups`, and the progress of each per-node task on it."""

    group: int
    progress: tuple[int, ...]


class RolloutTask(NamedTuple):
    """One task: changing a deployment-wide field, or a field on the `nodes` that need it."""

    number: int
    field: str
    move: FieldMove
    nodes: tuple[str, ...]
    stations: tuple[Mapping[str | None, Effects], ...]
    """The values that it can reach, each with its effects by node (`None`: deployment-wide). The last is the target."""
    takes_out: bool = False
    """Whether the node goes offline."""
    runs: bool = False
    is_detour: bool = False
    """Whether it is only a detour, which is obsolete once one of the tasks in `obsolete_after` is done."""
    obsolete_after: frozenset[int] = frozenset()
    after: frozenset[int] = frozenset()
    """The numbers of the tasks that must be done first."""

    @property
    def aim(self) -> int:
        """The progress that the task must reach; 0 for a detour, which need not be made."""
        return 0 if self.is_detour else len(self.stations)


class ChangeRecords(NamedTuple):
    """The kinds of change that were made so far, which rules may want to be followed by a validation run."""

    open: frozenset[str] = frozenset()
    run: frozenset[str] = frozenset()


class RolloutPoint(NamedTuple):
    """A state of the rollout with all nodes online: deployment-wide progress, node counts by state, and recorded changes."""

    whole: tuple[int, ...]
    nodes: tuple[tuple[NodeState, int], ...]
    records: ChangeRecords

    @property
    def node_count(self) -> int:
        return sum(count for _, count in self.nodes)


class Violations(NamedTuple):
    """The numbers of a deployment's unmet requirements, and of the compatibility rules that it would break."""

    blocking: tuple[int, ...]
    broken: tuple[int, ...]


class RolloutTasks:
    """The tasks between a deployment and a choice, and the intermediate deployments that they lead to.

    `evaluate` caches its results, and counts the new ones in `evaluation_count`. While `unmet_seen` is a set, it also adds the unmet
    requirements to it. `rule_numbers` are the numbers of the cost model's compatibility rules, which no intermediate deployment may break.
    """

    def __init__(self, space: SearchSpace, choice: Choice, variant: tuple[RolloutTask, ...] = ()) -> None:
        """A `variant` of the tasks, such as one with detours, replaces those that lead directly to the choice."""
        self.space = space
        self.choice = dict(choice)
        self.expected_facts = {fact_ref: value for fact_ref, value in choice.items() if self._is_only_checked(fact_ref)}
        self.base = with_chosen_values(space.deployment, self.expected_facts) if self.expected_facts else space.deployment
        requirement_set = space.requirement_set
        self.full_requirement_set = requirement_set
        if requirement_set.level is not Level.FULL:
            self.full_requirement_set = RequirementSet(requirement_set.packs, Level.FULL, requirement_set.named_issuers, space.model.rules)
        self.rule_numbers = requirement_set.rule_numbers
        self.recording = CHANGE in requirement_set.fields
        validation = space.model.moves.get(VALIDATED_BY)
        run_kinds = validation.to or () if validation else ()
        self.run = next((kind for kind in run_kinds if kind is not ABSENT), None)
        """The kind of validation run that a rollout can make, if any."""
        self._violations: dict[object, Violations] = {}
        self._whole_values_cache: dict[object, dict[str, Value | Absence]] = {}
        self._node_values_cache: dict[object, Mapping[str, Value | Absence]] = {}
        self.evaluation_count = 0
        self.unmet_seen: set[int] | None = None

        self.all_tasks = variant or tuple(self._make_tasks())
        self.whole = [task for task in self.all_tasks if not task.nodes]
        self.on_nodes = [task for task in self.all_tasks if task.nodes]
        self.groups = self._group_nodes()
        no_progress = (0,) * len(self.on_nodes)
        nodes = tuple((NodeState(number, no_progress), len(names)) for number, names in enumerate(self.groups))
        self.start = RolloutPoint((0,) * len(self.whole), nodes, ChangeRecords())

    # The tasks.

    def _is_only_checked(self, fact_ref: FactRef) -> bool:
        """Whether a fact is unknown, and is changed neither directly nor by a reset."""
        if self.space.current_value(fact_ref) is not None:
            return False
        field, _ = fact_ref
        return field in LISTINGS or not (self.space.is_set_by_plan(fact_ref) or self._is_reset(fact_ref))

    def _is_reset(self, fact_ref: FactRef) -> bool:
        """Whether the change of another fact of the choice resets this one."""
        return any(other != fact_ref and self._resets(other, fact_ref) and self._has_own_work(other) for other in self.choice)

    def _resets(self, changed_fact: FactRef, fact_ref: FactRef) -> bool:
        changed_field, changed_item = changed_fact
        field, item = fact_ref
        move = self.space.model.moves.get(changed_field)
        if move is None or field not in move.resets or self.space.exceptions.usual.get(fact_ref):
            return False
        if changed_item is None or item is None:
            return True
        # A change to one node resets nothing on another.
        return changed_item == item or FIELDS[changed_field].listing != FIELDS[field].listing

    def _has_own_work(self, fact_ref: FactRef) -> bool:
        """Whether a fact gets its value by work of its own, and not by a check or a reset."""
        field, _ = fact_ref
        if field in LISTINGS or (self.space.current_value(fact_ref) is None and not self.space.is_set_by_plan(fact_ref)):
            return False
        return not self._is_reset(fact_ref)

    def _make_tasks(self) -> Iterable[RolloutTask]:
        by_task: dict[tuple[str, object], list[FactRef]] = {}
        for fact_ref, value in self.choice.items():
            if self._has_own_work(fact_ref) and self.space.current_value(fact_ref) != value:
                field, _ = fact_ref
                # Outside the nodes, one task covers all items that get the same value.
                shared_value = None if FIELDS[field].listing == "nodes" else value
                by_task.setdefault((field, shared_value), []).append(fact_ref)
        fields = [field for field, _ in by_task]
        validation_move = self.space.model.moves.get(VALIDATED_BY)
        for number, fact_refs in enumerate(by_task.values()):
            field = fields[number]
            move = self.space.move(field) or FieldMove(field, "allowed")
            effects = self._effects_by_node(fact_refs)
            nodes = tuple(name for name in effects if name is not None)
            earlier_fields = set(move.after) - {field}
            earlier = [position for position, other in enumerate(fields) if other in earlier_fields]
            yield RolloutTask(
                number=number,
                field=field,
                move=move,
                nodes=nodes,
                stations=(effects,),
                takes_out=self.space.model.work[move.work].takes_node_out,
                runs=validation_move is not None and move.work == validation_move.work,
                after=frozenset(earlier),
            )

    def _effects_by_node(self, fact_refs: Iterable[FactRef]) -> Mapping[str | None, Effects]:
        by_node: dict[str | None, dict[FactRef, FactValue]] = {}
        for fact_ref in fact_refs:
            field, item = fact_ref
            node = item if FIELDS[field].listing == "nodes" else None
            effects = by_node.setdefault(node, {})
            effects.update(self.reset_by(fact_ref))
            effects[fact_ref] = self.choice[fact_ref]
        return by_node

    def unset(self) -> dict[FactRef, Value | Absence]:
        """Return the known values that the work resets and the choice leaves open. They may be restored."""
        fact_refs = []
        for task in self.all_tasks:
            for effects in task.stations[-1].values():
                fact_refs += [fact_ref for fact_ref, value in effects.items() if value is None]
        base_values = {fact_ref: self.base_value(fact_ref) for fact_ref in fact_refs if fact_ref[0] in self.space.requirement_set.fields}
        return {fact_ref: value for fact_ref, value in base_values.items() if value is not None}

    def base_value(self, fact_ref: FactRef) -> FactValue:
        """Return a fact's initial value, including the values expected from checks."""
        return self.expected_facts[fact_ref] if fact_ref in self.expected_facts else self.space.current_value(fact_ref)

    def reset_by(self, fact_ref: FactRef) -> dict[FactRef, FactValue]:
        """Return the facts that changing a fact resets, with their chosen values or `None`."""
        move = self.space.model.moves.get(fact_ref[0])
        if move is None:
            return {}
        values = {}
        for other in self.space.fact_refs_of(move.resets):
            if other != fact_ref and self._resets(fact_ref, other) and not self._has_own_work(other):
                values[other] = self.choice.get(other)
        return values

    # Node groups, and the values of each deployment.

    def _group_nodes(self) -> tuple[tuple[str, ...], ...]:
        """Group the names of nodes that no clause distinguishes, now or after any task."""
        relevant = {*self.full_requirement_set.fields, *(field for field, _ in self.choice)}
        fields = [field for field in relevant if field in FIELDS and FIELDS[field].listing == "nodes"]
        grouped: dict[object, list[str]] = {}
        for item in self.base.nodes:
            distinctions = []
            for field in fields:
                value = item.values.get(field)
                distinctions.append(None if value is None else self.full_requirement_set.equivalence_key(field, value))
            key = (tuple(distinctions), tuple(self._work_on(item.name)))
            grouped.setdefault(key, []).append(item.name)
        return tuple(map(tuple, grouped.values()))

    def _work_on(self, node: str) -> Iterable[tuple[int, int, str, FactValue]]:
        """Yield the task, station, field and value of everything that is set on a node."""
        for task in self.all_tasks:
            for position, station in enumerate(task.stations):
                effects = {**station.get(node, {}), **station.get(None, {})}
                for (field, owner), value in effects.items():
                    if owner == node:
                        yield task.number, position, field, value

    def effects(self, task: RolloutTask, station: int, name: str | None) -> Effects:
        """Return the values that a task sets at a station (counted from 1)."""
        return task.stations[station - 1].get(name, {}) if station else {}

    def _effects_in_order(
        self, deployment_progress: tuple[int, ...], node_progress: tuple[int, ...], name: str | None
    ) -> Iterable[Effects]:
        """Yield the effects of the completed tasks. Temporary ones come first, so that later resets override them."""
        progress = zip((*self.whole, *self.on_nodes), deployment_progress + node_progress, strict=True)
        done = [(task, station) for task, station in progress if station]
        done.sort(key=lambda entry: (not entry[0].is_detour, entry[0].number))
        for task, station in done:
            yield self.effects(task, station, name if task.nodes else None)

    def _node_values(self, state: NodeState, deployment_progress: tuple[int, ...]) -> Mapping[str, Value | Absence]:
        key = (state, deployment_progress)
        if key not in self._node_values_cache:
            group, progress = state
            name = self.groups[group][0]
            item = next(item for item in self.base.nodes if item.name == name)
            self._node_values_cache[key] = _apply_effects(item.values, self._effects_in_order(deployment_progress, progress, name), name)
        return self._node_values_cache[key]

    def evaluate(
        self, deployment_progress: tuple[int, ...], present: frozenset[NodeState], node_count: int, records: ChangeRecords
    ) -> Violations:
        """Evaluate a deployment with `node_count` nodes in these states."""
        key = (deployment_progress, present, node_count, records)
        violations = self._violations.get(key)
        if violations is None:
            unmet = self.space.list_unmet(*self._build_pack_inputs(deployment_progress, present, node_count, records))
            blocking = tuple(rule for rule in unmet if rule not in self.rule_numbers)
            broken = tuple(rule for rule in unmet if rule in self.rule_numbers)
            violations = self._violations[key] = Violations(blocking, broken)
            self.evaluation_count += 1
        if self.unmet_seen is not None:
            self.unmet_seen.update(violations.blocking)
        return violations

    def _build_pack_inputs(
        self, deployment_progress: tuple[int, ...], present: frozenset[NodeState], node_count: int, records: ChangeRecords
    ) -> tuple[Mapping[str, Value | Absence], Listings]:
        """Return an intermediate deployment in the form that compiled packs read."""
        states = sorted(present)
        furthest = self._furthest_stations([progress for _, progress in states])
        key = (deployment_progress, furthest)
        if key not in self._whole_values_cache:
            effects = self._effects_beyond_nodes(deployment_progress, furthest)
            self._whole_values_cache[key] = dict(_apply_effects(self.base.values, effects, None))
        listings = {name: listing for name, listing in listings_of(self.base).items() if name != "nodes"}
        for name in listings:
            items, complete = listings[name]
            names = [item.name for item in self.base.listing(name).items]
            item_values = (
                _apply_effects(values, self._effects_beyond_nodes(deployment_progress, furthest), item)
                for item, values in zip(names, items, strict=True)
            )
            listings[name] = (tuple(item_values), complete)
        if records != ChangeRecords():
            items, complete = listings.get("changes", ((), False))
            recorded = [values for _, values in self.recorded(records)]
            listings["changes"] = ((*items, *recorded), complete)
        if "nodes" in self.base.listings:
            nodes = [self._node_values(state, deployment_progress) for state in states]
            # Only their number matters, so copies of the first stand for all further nodes.
            nodes += nodes[:1] * (node_count - len(nodes))
            listings["nodes"] = (tuple(nodes), self.base.node_list.complete)
        return self._whole_values_cache[key], listings

    def _furthest_stations(self, progress_of_nodes: Sequence[tuple[int, ...]]) -> tuple[int, ...]:
        """Return how far each per-node task has come on any node. Its effects outside the nodes begin with the first."""
        if not progress_of_nodes:
            return (0,) * len(self.on_nodes)
        return tuple(max(stations) for stations in zip(*progress_of_nodes, strict=True))

    def _effects_beyond_nodes(self, deployment_progress: tuple[int, ...], furthest: tuple[int, ...]) -> Iterable[Effects]:
        """Yield the effects that may change something other than a node."""
        yield from self._effects_in_order(deployment_progress, (0,) * len(furthest), None)
        for task, station in zip(self.on_nodes, furthest, strict=True):
            if station:
                yield from task.stations[station - 1].values()

    def recorded(self, records: ChangeRecords) -> list[tuple[str, dict[str, Value | Absence]]]:
        """Return the items of `changes` that the rollout has recorded, with their names and values."""
        items: list[tuple[str, dict[str, Value | Absence]]] = []
        for kind in sorted(records.open | records.run):
            if kind in records.run:
                items.append((f"{kind}, validated during the rollout", {CHANGE: kind, VALIDATED_BY: self.run or ABSENT}))
            if kind in records.open:
                items.append((f"{kind}, during the rollout", {CHANGE: kind, VALIDATED_BY: ABSENT}))
        return items

    def deployment(
        self, deployment_progress: tuple[int, ...], nodes: Mapping[str, tuple[int, ...]], out: Iterable[str], records: ChangeRecords
    ) -> Deployment:
        """Return an intermediate deployment in the form that the reference evaluator reads."""
        new_values: dict[FactRef, FactValue] = {}
        offline = set(out)
        furthest = self._furthest_stations([stations for name, stations in nodes.items() if name not in offline])
        for effects in self._effects_beyond_nodes(deployment_progress, furthest):
            new_values.update({(field, item): value for (field, item), value in effects.items() if item not in nodes})
        for name, stations in nodes.items():
            for effects in self._effects_in_order(deployment_progress, stations, name):
                new_values.update({(field, item): value for (field, item), value in effects.items() if item == name})
        # During a rollout, a node keeps its own release until its turn.
        on_nodes = self.base_with({(field, item): value for (field, item), value in new_values.items() if item in nodes})
        resulting = self.base_with(new_values).with_nodes(node for node in on_nodes.nodes if node.name not in offline)
        if records == ChangeRecords():
            return resulting
        changes = resulting.listing("changes")
        items = list(changes.items)
        for name, values in self.recorded(records):
            items.append(item_of(name, {field: fact_for(value) for field, value in values.items()}))
        return resulting.with_listing("changes", changes._replace(items=tuple(items)))

    def base_with(self, new_values: Mapping[FactRef, FactValue]) -> Deployment:
        """Return the initial deployment with other values, where `None` is unknown."""
        chosen = {fact_ref: value for fact_ref, value in new_values.items() if value is not None}
        return with_chosen_values(self.base, chosen, [fact_ref for fact_ref in new_values if fact_ref not in chosen])


def _apply_effects(values: Mapping[str, Value | Absence], effects: Iterable[Effects], owner: str | None) -> Mapping[str, Value | Absence]:
    """Return the values of an item, or of the deployment if `owner` is `None`, after the effects on it."""
    changes = {field: value for effect in effects for (field, item), value in effect.items() if item == owner and field not in LISTINGS}
    return apply_changes(values, changes)
