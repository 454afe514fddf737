"""Works out where an action of the rollout search leads, and what it costs.

Upgrading two nodes in turn has four steps: each node leaves and rejoins. It costs two outages, and one step below the target level for
each of the four deployments in which a requirement is unmet. If one of them breaks a compatibility rule, the action is impossible.

The cost of a rolling change follows from at most six deployments, whatever the number of nodes, because clauses ask only "every", "some",
"the same" and "how many". A point is a state of the rollout: how far each task has come, and on how many nodes.
"""

from collections.abc import Iterable

from supportable.plan.path.actions import Action, RolloutCost, after_validation, after_work, move_node
from supportable.plan.path.tasks import ChangeRecords, NodeState, RolloutPoint, RolloutTask, RolloutTasks, Violations


class Simulation:
    """Tries actions on one set of tasks. `broken_rules` has each compatibility rule that an attempt broke, with its first action."""

    def __init__(self, tasks: RolloutTasks) -> None:
        self.tasks = tasks
        self.broken_rules: dict[int, Action] = {}
        self._work_cache: dict[tuple[tuple[int, ...], tuple[int, ...]], tuple[list[RolloutTask], bool]] = {}
        self._roll_costs: dict[object, RolloutCost | None] = {}

    def evaluate(self, point: RolloutPoint) -> Violations:
        """Return the unmet requirements and the broken compatibility rules at a point."""
        return self.tasks.evaluate(point.whole, frozenset(state for state, _ in point.nodes), point.node_count, point.records)

    def record_broken_rules(self, violations: Violations, action: Action) -> None:
        """Remember why an action is impossible, for the case that no order is found."""
        for number in violations.broken:
            self.broken_rules.setdefault(number, action)

    def after(self, point: RolloutPoint, action: Action) -> RolloutPoint:
        """Return the point that an action leads to, or one part of it."""
        whole, counts, records = list(point.whole), dict(point.nodes), point.records
        for part in action.parts if action.together else (action,):
            if part.old is not None and part.new is not None:
                counts[part.old] -= part.node_count
                counts[part.new] = counts.get(part.new, 0) + part.node_count
                records = after_work(records, self.tasks_advanced_by(part), self.tasks)
        for number, station in action.whole:
            whole[number] = station
            records = after_work(records, [self.tasks.whole[number]], self.tasks)
        is_validation_run = action.old is None and not action.whole
        if action.run_each or is_validation_run:
            records = after_validation(records)
        return RolloutPoint(tuple(whole), tuple(sorted((state, count) for state, count in counts.items() if count)), records)

    def tasks_advanced_by(self, action: Action) -> list[RolloutTask]:
        return self._work(action)[0]

    def takes_out(self, action: Action) -> bool:
        """Whether a rolling change takes its nodes offline."""
        return self._work(action)[1]

    def _work(self, action: Action) -> tuple[list[RolloutTask], bool]:
        assert action.old is not None and action.new is not None
        key = (action.old.progress, action.new.progress)
        if key not in self._work_cache:
            advanced = [task for task, before, after in zip(self.tasks.on_nodes, *key, strict=True) if before != after]
            self._work_cache[key] = (advanced, any(task.takes_out for task in advanced))
        return self._work_cache[key]

    # The cost of a rolling change.

    def roll(self, point: RolloutPoint, action: Action) -> RolloutCost | None:
        """Return the cost of a rolling change one node at a time, or `None` if it would break a compatibility rule."""
        assert action.old is not None and action.new is not None
        counts = dict(point.nodes)
        others = frozenset(counts) - {action.old, action.new}
        # Points that differ only in how many nodes are in each state have the same cost.
        surroundings = (others, counts[action.old] > action.node_count, action.new in counts, point.node_count)
        key = (point.whole, point.records, action.old, action.new, action.node_count, action.run_each, surroundings)
        # A cached cost would hide its deployments from `unmet_along`.
        if key not in self._roll_costs or self.tasks.unmet_seen is not None:
            self._roll_costs[key] = self._add_up_nodes(point, action, others, counts)
        return self._roll_costs[key]

    def _add_up_nodes(
        self, point: RolloutPoint, action: Action, others: frozenset[NodeState], counts: dict[NodeState, int]
    ) -> RolloutCost | None:
        """Return the sum of the costs of each node. `others` are the states of the nodes that the action neither leaves nor reaches."""
        assert action.old is not None and action.new is not None
        advanced = self.tasks_advanced_by(action)
        records, total = point.records, RolloutCost()
        costs: dict[tuple[bool, bool, ChangeRecords], RolloutCost | None] = {}
        for nodes_done in range(action.node_count):
            has_old_nodes = counts[action.old] > nodes_done + 1
            has_new_nodes = nodes_done > 0 or action.new in counts
            key = (has_old_nodes, has_new_nodes, records)
            if key not in costs:
                online = set(others)
                if has_old_nodes:
                    online.add(action.old)
                if has_new_nodes:
                    online.add(action.new)
                costs[key] = self._cost_of_one_node(point, action, frozenset(online), records)
            cost = costs[key]
            if cost is None:
                return None
            total = total.plus(cost)
            records = after_work(records, advanced, self.tasks)
            if action.run_each:
                records = after_validation(records)
        return total

    def _cost_of_one_node(
        self, point: RolloutPoint, action: Action, online: frozenset[NodeState], records: ChangeRecords
    ) -> RolloutCost | None:
        """Return the cost of changing one node, while the other nodes are in the states `online`."""
        assert action.new is not None
        node_count, takes_out = point.node_count, self.takes_out(action)
        steps: list[Violations] = []
        if takes_out:
            steps.append(self.tasks.evaluate(point.whole, online, node_count - 1, records))
        records = after_work(records, self.tasks_advanced_by(action), self.tasks)
        steps.append(self.tasks.evaluate(point.whole, online | {action.new}, node_count, records))
        if action.run_each:
            steps.append(self.tasks.evaluate(point.whole, online | {action.new}, node_count, after_validation(records)))
        for violations in steps:
            if violations.broken:
                self.record_broken_rules(violations, action)
                return None
        return RolloutCost(sum(1 for violations in steps if violations.blocking), int(takes_out), len(steps))

    # What is unmet on a route.

    def unmet_along(self, actions: Iterable[Action]) -> frozenset[int]:
        """Return the requirements that are unmet anywhere on a route.

        The results of the evaluations here are not used directly: `RolloutTasks.evaluate` adds each to `RolloutTasks.unmet_seen`.
        """
        point = self.tasks.start
        self.tasks.unmet_seen = set(self.evaluate(point).blocking)
        for action in actions:
            if not action.inside:
                point = self._evaluate_each_step(point, action)
                continue
            with_node_out = move_node(point, old=action.old, new=None)
            self.evaluate(with_node_out)
            for nested in action.inside:
                with_node_out = self._evaluate_each_step(with_node_out, nested)
            point = self.after(move_node(with_node_out, old=None, new=action.old), action)
            self.evaluate(point)
        unmet, self.tasks.unmet_seen = frozenset(self.tasks.unmet_seen), None
        return unmet

    def _evaluate_each_step(self, point: RolloutPoint, action: Action) -> RolloutPoint:
        if action.is_rolling:
            for part in action.parts:
                self.roll(point, part)
                point = self.after(point, part)
        else:
            point = self.after(point, action)
        self.evaluate(point)
        return point
