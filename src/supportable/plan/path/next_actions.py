"""Lists what the rollout search can do next at a point, each action with the point that it leads to and its cost.

An action is a deployment-wide change, such as enabling fencing; a rolling change over nodes in the same state; or a validation run.
`RolloutOptions` allow more: trying the work on one pilot node, several deployment-wide changes in one step, or a cutover to new machines.
Actions that break a compatibility rule are left out.

The words, which `tasks.py` defines:

- A *task* changes one field, for the whole deployment or on nodes. Its `number` identifies it; its *position* is its place in one
  of those two lists.
- Its *stations* are the values that it can reach, counted from 1. Its *progress* is the station reached, or 0; its *goal* the one to reach.
- A *detour* is a temporary task: it is not needed in the end, and only prepares other tasks, which make it obsolete.
- A *node state* is the progress of each task on a node. A *point* has the progress of the whole, the number of nodes in each state,
  and `records` of the changes so far, of which some await a validation run.
"""

from collections import Counter
from collections.abc import Iterator, Sequence

from supportable.plan.path import actions
from supportable.plan.path.simulation import Simulation
from supportable.plan.path.tasks import NodeState, RolloutPoint, RolloutTask, Violations

KINDS_MAX = 3
"""Up to this many node states are handled separately; with more, work is rolled over all nodes that need it."""

PARTS_MAX = 2
"""A pilot node is split off only while its group has fewer states than this."""

Candidate = tuple[actions.Action, RolloutPoint, actions.RolloutCost]
"""An action, the point that it leads to, and its cost."""

_VALIDATION_RUN = actions.Action()


class NextActions:
    """The possible actions for one set of tasks. `whole_goal` and `goals_by_group` are the progress that the rollout must reach."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation, self.tasks = simulation, simulation.tasks
        self.whole_goal = tuple(task.aim for task in self.tasks.whole)
        # The nodes of a group need the same work, so the first stands for all.
        first_nodes = [names[0] for names in self.tasks.groups]
        self.goals_by_group = [tuple(task.aim if node in task.nodes else 0 for task in self.tasks.on_nodes) for node in first_nodes]
        self._next_states_cache: dict[NodeState, tuple[NodeState, ...]] = {}

    def is_node_done(self, state: NodeState) -> bool:
        return has_reached(state.progress, self.goals_by_group[state.group])

    def list_at(self, point: RolloutPoint, options: actions.RolloutOptions) -> Iterator[Candidate]:
        """Yield the candidates. Their order decides between routes of equal cost."""
        yield from self._whole_changes(point, options)
        if options.second_machines:
            yield from self._cutover(point)
        yield from self._node_changes(point, options)
        if point.records.open and self.tasks.run is not None:
            after = point._replace(records=actions.after_validation(point.records))
            violations = self.simulation.evaluate(after)
            if not violations.broken:
                yield _VALIDATION_RUN, after, _cost_of_step(violations)

    # Changes that take one step.

    def _whole_changes(self, point: RolloutPoint, options: actions.RolloutOptions) -> Iterator[Candidate]:
        changes_by_task = []
        for position, (task, progress) in enumerate(zip(self.tasks.whole, point.whole, strict=True)):
            stations_ahead = range(progress + 1, len(task.stations) + 1)
            if stations_ahead and not self._is_obsolete(task, point) and self._has_prerequisites(task, point):
                changes_by_task.append([(position, station) for station in stations_ahead])
        candidates = [actions.Action(whole=(change,)) for changes in changes_by_task for change in changes]
        if options.joint:
            candidates += [actions.Action(whole=changes) for changes in actions.list_joint_changes(changes_by_task)]
        for action in candidates:
            yield from self._try_single_step(point, action, outages=0)

    def _is_obsolete(self, task: RolloutTask, point: RolloutPoint) -> bool:
        """Whether a deployment-wide detour is obsolete, because the work that it prepares is done."""
        if not task.obsolete_after:
            return False
        begun = [other.number for other, station in zip(self.tasks.whole, point.whole, strict=True) if station]
        return not task.obsolete_after.isdisjoint(begun)

    def _has_prerequisites(self, task: RolloutTask, point: RolloutPoint) -> bool:
        """Whether the tasks that must precede a task are done, deployment-wide and on every node."""
        if not task.after:
            return True
        for other, station in zip(self.tasks.whole, point.whole, strict=True):
            if other.number in task.after and station < other.aim:
                return False
        positions = [position for position, other in enumerate(self.tasks.on_nodes) if other.number in task.after]
        for state, _ in point.nodes:
            goal = self.goals_by_group[state.group]
            if any(state.progress[position] < goal[position] for position in positions):
                return False
        return True

    def _cutover(self, point: RolloutPoint) -> Iterator[Candidate]:
        """Yield the action that does all remaining work at once."""
        whole = tuple((position, goal) for position, goal in enumerate(self.whole_goal) if point.whole[position] < goal)
        parts = [
            actions.Action(old=state, new=NodeState(state.group, self.goals_by_group[state.group]), node_count=count)
            for state, count in point.nodes
            if not self.is_node_done(state)
        ]
        if parts:
            outages = sum(part.node_count for part in parts if self.simulation.takes_out(part))
            yield from self._try_single_step(point, _merge_parts(parts)._replace(whole=whole, together=True), outages)

    def _try_single_step(self, point: RolloutPoint, action: actions.Action, outages: int) -> Iterator[Candidate]:
        after = self.simulation.after(point, action)
        violations = self.simulation.evaluate(after)
        if violations.broken:
            self.simulation.record_broken_rules(violations, action)
        else:
            yield action, after, _cost_of_step(violations, outages)

    # Changes node by node.

    def _node_changes(self, point: RolloutPoint, options: actions.RolloutOptions) -> Iterator[Candidate]:
        pending = {state: count for state, count in point.nodes if self._has_work(state)}
        if len(pending) > KINDS_MAX:
            for action in self._actions_over_all_states(pending):
                yield from self._try_rolling(point, action)
            return
        states_per_group = Counter(state.group for state, _ in point.nodes)
        for state, count in pending.items():
            may_split = options.pilots and count > 1 and states_per_group[state.group] < PARTS_MAX
            # All nodes, only a pilot, or all but one.
            sizes = dict.fromkeys((count, 1, count - 1) if may_split else (count,))
            for new in self._next_states(state):
                for size in sizes:
                    yield from self._try_rolling(point, actions.Action(old=state, new=new, node_count=size))
                if options.pilots:
                    yield from self._work_during_outage(point, actions.Action(old=state, new=new, node_count=1))

    def _has_work(self, state: NodeState) -> bool:
        """Whether the nodes in a state have a task to finish, or a detour that they may take."""
        if not self.is_node_done(state):
            return True
        node = self.tasks.groups[state.group][0]
        return any(task.is_detour and node in task.nodes for task in self.tasks.on_nodes)

    def _try_rolling(self, point: RolloutPoint, action: actions.Action) -> Iterator[Candidate]:
        """Yield a rolling change as it is and, if there is anything to validate, with a validation run after each node."""
        variants = [action]
        records = actions.after_work(point.records, self.simulation.tasks_advanced_by(action), self.tasks)
        if records.open and self.tasks.run is not None:
            variants.append(_merge_parts([part._replace(run_each=True) for part in action.parts]))
        for variant in variants:
            after, total = point, actions.RolloutCost()
            for part in variant.parts:
                cost = self.simulation.roll(after, part)
                if cost is None:
                    break
                after, total = self.simulation.after(after, part), total.plus(cost)
            else:
                yield variant, after, total

    def _work_during_outage(self, point: RolloutPoint, action: actions.Action) -> Iterator[Candidate]:
        """Yield outages of one node during which a deployment-wide change, or a setting on all other nodes, is made."""
        if not self.simulation.takes_out(action):
            return
        with_node_out = actions.move_node(point, old=action.old, new=None)
        on_leaving = self.simulation.evaluate(with_node_out)
        if on_leaving.broken:
            return
        nested_candidates = list(self._whole_changes(with_node_out, actions.RolloutOptions()))
        for setting in self._list_online_changes(with_node_out):
            variants = list(self._try_rolling(with_node_out, setting))
            nested_candidates += variants[:1]  # Validate after each node only if the change is not allowed without.
        for nested, after_nested, nested_cost in nested_candidates:
            with_node_back = actions.move_node(after_nested, old=None, new=action.old)
            after = self.simulation.after(with_node_back, action)
            on_rejoining = self.simulation.evaluate(after)
            if not on_rejoining.broken:
                cost_of_outage = _cost_of_step(on_leaving, outages=1).plus(_cost_of_step(on_rejoining))
                yield action._replace(inside=(nested,)), after, nested_cost.plus(cost_of_outage)

    def _list_online_changes(self, point: RolloutPoint) -> Iterator[actions.Action]:
        """Yield each task that needs no outage, on all nodes that need it, whatever their state."""
        for position, task in enumerate(self.tasks.on_nodes):
            if task.takes_out:
                continue
            parts = []
            for state, count in point.nodes:
                new = NodeState(state.group, actions.with_station(state.progress, position, task.aim))
                if new in self._next_states(state):
                    parts.append(actions.Action(old=state, new=new, node_count=count))
            if parts:
                yield _merge_parts(parts)

    def _actions_over_all_states(self, counts: dict[NodeState, int]) -> Iterator[actions.Action]:
        """Yield each set of work that some node can get, as a rolling change over all nodes that can get it."""
        work_sets = []
        for state in counts:
            for new in self._next_states(state):
                work = [(position, station) for position, station in enumerate(new.progress) if station != state.progress[position]]
                work_sets.append(tuple(work))
        for work_set in dict.fromkeys(work_sets):
            targets = dict(work_set)
            parts = []
            for state, count in counts.items():
                progress = tuple(max(station, targets.get(position, 0)) for position, station in enumerate(state.progress))
                new = NodeState(state.group, progress)
                if new in self._next_states(state):
                    parts.append(actions.Action(old=state, new=new, node_count=count))
            yield _merge_parts(parts)

    # What one visit to a node can do.

    def _next_states(self, state: NodeState) -> tuple[NodeState, ...]:
        """Return the other states that a node can reach in one visit: single settings, or sets of work while it is offline."""
        if state not in self._next_states_cache:
            self._next_states_cache[state] = tuple(dict.fromkeys(self._find_next_states(state)))
        return self._next_states_cache[state]

    def _find_next_states(self, state: NodeState) -> Iterator[NodeState]:
        node = self.tasks.groups[state.group][0]
        stations_now = list(zip(self.tasks.on_nodes, state.progress, strict=True))
        begun = {task.number for task, station in stations_now if station}
        # For each task: the stations at which the visit may leave it, and the one if the visit does all that is needed.
        reachable, all_work_done = [], []
        for task, station in stations_now:
            is_obsolete = task.is_detour and not task.obsolete_after.isdisjoint(begun)
            can_advance = node in task.nodes and not is_obsolete
            furthest = len(task.stations) if can_advance else station
            reachable.append(range(station, furthest + 1))
            all_work_done.append(station if task.is_detour else furthest)
        for progress in actions.candidate_sets(reachable, state.progress, tuple(all_work_done)):
            if progress != state.progress and self._fits_one_visit(state, progress):
                yield NodeState(state.group, progress)

    def _fits_one_visit(self, state: NodeState, new: tuple[int, ...]) -> bool:
        """Whether one visit may take a node from a state to the progress `new`."""
        old, goal = state.progress, self.goals_by_group[state.group]
        advanced = [task for task, before, after in zip(self.tasks.on_nodes, old, new, strict=True) if before != after]
        numbers = {task.number for task in advanced}
        # What must precede a task is done already, or in the same visit.
        stations = zip(self.tasks.on_nodes, new, goal, strict=True)
        unfinished = {task.number for task, station, goal_station in stations if station < goal_station}
        if any(not unfinished.isdisjoint(task.after) for task in advanced):
            return False
        # Tasks are combined only to share an outage.
        if len(advanced) != 1 and not any(task.takes_out for task in advanced):
            return False
        # A detour is pointless in the same visit as the work that it prepares.
        return all(numbers.isdisjoint(task.obsolete_after) for task in advanced)


def _cost_of_step(violations: Violations, outages: int = 0) -> actions.RolloutCost:
    """Return the cost of one step. It is below the target level if it leaves a requirement unmet."""
    return actions.RolloutCost(below=int(bool(violations.blocking)), interruptions=outages, steps=1)


def has_reached(progress: Sequence[int], goal: Sequence[int]) -> bool:
    """Whether every task is at its goal. A goal of 0 means that the task need not be done."""
    return all(station == goal_station or not goal_station for station, goal_station in zip(progress, goal, strict=True))


def _merge_parts(parts: Sequence[actions.Action]) -> actions.Action:
    """Return one action that does the same work on nodes in several states."""
    return parts[0]._replace(then=tuple(parts[1:]))
