"""Orders tasks into rolling stages, minimising steps below the target level, then node outages, then steps.

A two-node RHEL cluster without fencing, for example, gets its fencing device before fencing is enabled. The search is A* over points,
which say how far each task has come (`tasks.py`). `next_actions.py` lists the actions at a point, and `simulation.py` prices them.

The result is optimal among rolling stages; an order that alternates between nodes could be slightly shorter.
"""

from heapq import heappop, heappush

from supportable.plan.path.actions import Action, ActionOrder, RolloutCost, RolloutOptions, after_validation, trace_actions
from supportable.plan.path.next_actions import Candidate, NextActions, has_reached
from supportable.plan.path.simulation import Simulation
from supportable.plan.path.tasks import RolloutPoint, RolloutTasks

ACTIONS_MAX = 6_000
"""The most actions that one search considers before it completes the order greedily."""

ACTIONS_PER_EVALUATION = 5
"""Evaluating one deployment takes about as long as considering this many actions."""

NO_BOUND = 1 << 40
_PLAIN_ROLLING = RolloutOptions()


class RolloutSearch:
    """Searches the orders of one set of tasks. Several calls of `find_best` share their caches, and the list of broken rules."""

    def __init__(self, tasks: RolloutTasks) -> None:
        self.tasks = tasks
        self.simulation = Simulation(tasks)
        self._actions = NextActions(self.simulation)

    def find_best(self, options: RolloutOptions = _PLAIN_ROLLING, below: int = NO_BOUND, actions_max: int = ACTIONS_MAX) -> ActionOrder:
        """Return the best route with fewer than `below` steps below the level; its `actions` are `None` if there is none.

        After `actions_max` actions the search gives up or, without a bound, continues greedily.
        """
        start = self.tasks.start
        visited: set[RolloutPoint] = set()
        costs: dict[RolloutPoint, RolloutCost] = {start: RolloutCost()}
        predecessors: dict[RolloutPoint, tuple[RolloutPoint, Action]] = {}
        # By estimated total cost; then without nested work, which is easier to read; then the newest first.
        queue: list[tuple[RolloutCost, bool, int, RolloutPoint]] = [(self._least_remaining_cost(start), False, 0, start)]
        actions_tried, evaluations_before = 0, self.tasks.evaluation_count
        while queue:
            *_, point = heappop(queue)
            if point in visited:
                continue
            visited.add(point)
            if self._is_goal(point):
                return self._route(trace_actions(predecessors, point), costs[point], best=True)
            effort = actions_tried + ACTIONS_PER_EVALUATION * (self.tasks.evaluation_count - evaluations_before)
            if effort > actions_max:
                if below != NO_BOUND:
                    return ActionOrder(actions=None, cost=RolloutCost(below), is_optimal=False)
                return self._complete_greedily(trace_actions(predecessors, point), point, costs[point])
            for action, after, action_cost in self._actions.list_at(point, options):
                actions_tried += 1
                cost, is_nested = costs[point].plus(action_cost), bool(action.inside)
                if after in visited or cost.below >= below:
                    continue
                if after in costs:
                    _, known_action = predecessors[after]
                    if (cost, is_nested) >= (costs[after], bool(known_action.inside)):
                        continue
                costs[after], predecessors[after] = cost, (point, action)
                heappush(queue, (cost.plus(self._least_remaining_cost(after)), is_nested, -actions_tried, after))
        return self._route(None, RolloutCost(below), best=True)

    def _route(self, actions: tuple[Action, ...] | None, cost: RolloutCost, *, best: bool) -> ActionOrder:
        return ActionOrder(actions=actions, cost=cost, is_optimal=best, broken_rules=tuple(self.simulation.broken_rules.items()))

    def _is_goal(self, point: RolloutPoint) -> bool:
        """Whether all tasks are done, and recorded changes have been validated if that helps."""
        if not has_reached(point.whole, self._actions.whole_goal):
            return False
        return all(self._actions.is_node_done(state) for state, _ in point.nodes) and not self._would_validation_help(point)

    def _would_validation_help(self, point: RolloutPoint) -> bool:
        if not point.records.open or self.tasks.run is None:
            return False
        validated = self.simulation.evaluate(point._replace(records=after_validation(point.records)))
        return not validated.broken and len(validated.blocking) < len(self.simulation.evaluate(point).blocking)

    def _least_remaining_cost(self, point: RolloutPoint) -> RolloutCost:
        """Return a lower bound. A node that needs an outage takes at least two steps: it leaves, and rejoins with all its work done."""
        steps = sum(1 for station, goal_station in zip(point.whole, self._actions.whole_goal, strict=True) if station < goal_station)
        interruptions = 0
        for state, count in point.nodes:
            goal = self._actions.goals_by_group[state.group]
            stations = zip(self.tasks.on_nodes, state.progress, goal, strict=True)
            remaining = [task for task, station, goal_station in stations if station < goal_station]
            if any(task.takes_out for task in remaining):
                interruptions += count
                steps += 2 * count
            else:
                steps += len(remaining) * count
        return RolloutCost(interruptions=interruptions, steps=steps)

    def _complete_greedily(self, actions: tuple[Action, ...], point: RolloutPoint, cost: RolloutCost) -> ActionOrder:
        """Complete the actions that led to a point, once the search has reached its limit."""
        while not self._is_goal(point):
            possible = self._actions.list_at(point, RolloutOptions())
            # No mere validation.
            candidates = [(action, after, price) for action, after, price in possible if action.whole or action.node_count]
            if not candidates:
                return self._route(None, RolloutCost(), best=False)
            action, point, action_cost = min(candidates, key=_greedy_rank)
            actions += (action,)
            cost = cost.plus(action_cost)
        return self._route(actions, cost, best=False)


def _greedy_rank(candidate: Candidate) -> tuple[float, RolloutCost]:
    """Prefer the action with the smallest share of steps below the level."""
    _, _, cost = candidate
    return cost.below / cost.steps, cost
