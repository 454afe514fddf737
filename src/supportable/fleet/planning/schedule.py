"""Merges the upgrade plans of a fleet into a schedule of jobs.

A *configuration* is a group of systems with the same facts. Its plan has *tasks*: steps with a due date. Tasks with the same steps and
date make one *job*, so if three configurations need the same upgrade by the same day, the schedule lists it once, with all their systems.
A cluster that needs work both now and later appears in two jobs. An upgrade of hosts is one job for all their guests (virtual machines).
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.fleet.answered import KEYS_MAX, STATUSES, NameCounts, SharedHostUpgrade, rank_counts, share_hosts
from supportable.fleet.planning.configuration_plans import ConfigurationPlan
from supportable.fleet.planning.tasks import Task
from supportable.formatting.words import joined, printable
from supportable.plan.output.step_summary import StepSummary

NAMED_MAX = 50_000
"""The number of deployments that the HTML report names. Beyond it, a configuration keeps only examples."""


class Configuration(NamedTuple):
    """A configuration with its plan, deployment count, example keys and counts by label."""

    plan: ConfigurationPlan
    deployments: int
    keys: Sequence[str]
    groups: Mapping[str, int]


class Job(NamedTuple):
    """Steps shared by several deployments, with their due date (`None`: now) and total `hours`."""

    by: str | None
    steps: tuple[str, ...]
    how: tuple[str, ...]
    why: NameCounts
    deployments: int
    keys: tuple[str, ...]
    groups: NameCounts
    hours: int
    all_keys: tuple[str, ...] = ()
    checks: tuple[str, ...] = ()
    checklists: tuple[StepSummary, ...] = ()
    """The steps in order. A step appears again if its instructions differ between systems. Their resulting status is left out."""
    hosts: SharedHostUpgrade | None = None
    """If the job upgrades hypervisor hosts: those hosts and their guests."""
    waiting: NameCounts = ()
    """The releases that hosts must have first, with the number of guests that wait for each."""
    early_ends: tuple[str, ...] = ()
    """For the last upgrade of hosts: the support that still ends too early."""


_TaskPairs = Sequence[tuple[Task, Configuration]]
"""Tasks, each with the configuration whose plan has it."""


def list_jobs(configurations: Iterable[Configuration]) -> tuple[Job, ...]:
    """Return the work in the order in which it is due, with all steps of each system."""
    return _group_tasks([(task, configuration) for configuration in configurations for task in configuration.plan.tasks])


def list_work(configurations: Iterable[Configuration]) -> tuple[Job, ...]:
    """Return the schedule for people: hosts get one job for each release and target, which is due as early as any guest needs it."""
    return _group_tasks([(task, configuration) for configuration in configurations for task in configuration.plan.work])


def _group_tasks(pairs: _TaskPairs) -> tuple[Job, ...]:
    pairs_by_job: dict[object, list[tuple[Task, Configuration]]] = {}
    # A job takes its date from its first task, so the earliest must come first.
    for task, configuration in sorted(pairs, key=lambda pair: (pair[0].by or "", pair[0].is_on_hosts_of_guest)):
        titles = tuple(step.title for step in task.steps)
        release_or_date = task.hosts.release if task.hosts else task.by
        pairs_by_job.setdefault((release_or_date, titles), []).append((task, configuration))
    return tuple(map(_make_job, sorted(pairs_by_job.values(), key=_urgency_sort_key)))


def _urgency_sort_key(pairs: _TaskPairs) -> tuple[object, ...]:
    """Return the sort key of a job: by date, then hosts first, fixes before routine work, the worst status, the most systems."""
    first_task, _ = pairs[0]
    # Guests wait for their hosts, and hosts get their upgrades in the order of the releases.
    hosts_first = (first_task.hosts is None, first_task.hosts.release if first_task.hosts else "")
    is_routine = not any(task.fixes_problem for task, _ in pairs)
    worst_status = 0 if first_task.by else min(STATUSES.index(configuration.plan.status) for _, configuration in pairs)
    deployments = sum(configuration.deployments for _, configuration in pairs)
    return first_task.by or "", hosts_first, is_routine, worst_status, -deployments, first_task.hours


def _make_job(pairs: _TaskPairs) -> Job:
    checks: list[str] = []
    instructions: list[str] = []
    all_keys: list[str] = []
    owners, awaited_releases = Counter[str](), Counter[str]()
    deployments = hours = 0
    for task, configuration in pairs:
        checks += task.checks
        instructions += [f"{step.instructions} Impact: {step.impact}.".lstrip() for step in task.steps]
        all_keys += configuration.keys
        deployments += configuration.deployments
        hours += task.hours * configuration.deployments
        if not task.is_on_hosts_of_guest:  # The owners of guests do not upgrade the hosts.
            owners.update(configuration.groups)
        if task.waits_for:
            awaited_releases[task.waits_for] += configuration.deployments

    first_task, _ = pairs[0]
    example_keys = _list_example_keys(configuration for _, configuration in pairs)
    job = Job(
        by=first_task.by,
        steps=tuple(dict.fromkeys(step.title for step in first_task.steps)),
        how=tuple(dict.fromkeys(checks + instructions)),
        checks=tuple(dict.fromkeys(checks)),
        checklists=tuple(_list_variants(pairs)),
        why=count_systems_by_text((task.why, configuration.deployments) for task, configuration in pairs),
        deployments=deployments,
        keys=tuple(example_keys),
        groups=rank_counts(owners),
        hours=hours,
        all_keys=tuple(sorted(all_keys)),
        waiting=rank_counts(awaited_releases),
    )
    return _add_hosts(job, pairs) if first_task.hosts else job


def _add_hosts(job: Job, pairs: _TaskPairs) -> Job:
    """Return the job for hosts with its guests, and with the one reason that most systems give for its date."""
    reasons = count_systems_by_text((task.why[:1], configuration.deployments) for task, configuration in pairs if task.by == job.by)
    systems = [(task.hosts, configuration.deployments, configuration.keys) for task, configuration in pairs if task.hosts]
    early_ends: list[str] = []
    for task, configuration in pairs:
        if _is_last_on_hosts(task, configuration.plan) and configuration.plan.hosts_end_early:
            early_ends += configuration.plan.early_ends
    main_reason = tuple((text, job.deployments) for text, _ in reasons[:1])
    return job._replace(why=main_reason, hosts=share_hosts(systems), early_ends=tuple(dict.fromkeys(early_ends)))


def _is_last_on_hosts(task: Task, plan: ConfigurationPlan) -> bool:
    later_tasks = plan.work[plan.work.index(task) + 1 :]
    return not any(later.hosts for later in later_tasks)


def _list_variants(pairs: _TaskPairs) -> Iterator[StepSummary]:
    """Yield the steps of a job. Where the instructions differ, each heading says for which systems it is."""
    for same_step_of_each_task in zip(*(task.steps for task, _ in pairs), strict=True):
        variants: dict[object, tuple[StepSummary, list[Configuration]]] = {}
        for step, (_, configuration) in zip(same_step_of_each_task, pairs, strict=True):
            _, configurations = variants.setdefault((step.heading, step.checklist, step.guide), (step._replace(after=""), []))
            configurations.append(configuration)
        for step, configurations in variants.values():
            yield step._replace(heading=f"For {_name_systems(configurations)}: {step.heading}") if len(variants) > 1 else step


def _list_example_keys(configurations: Iterable[Configuration]) -> list[str]:
    return sorted(key for configuration in configurations for key in configuration.keys[:KEYS_MAX])[:KEYS_MAX]


def _name_systems(configurations: Sequence[Configuration]) -> str:
    keys = _list_example_keys(configurations)
    others = sum(configuration.deployments for configuration in configurations) - len(keys)
    return printable(joined([*keys, f"{others} more"] if others else keys))


def count_scheduled(configurations: Iterable[Configuration]) -> int:
    """Return the number of deployments that have a task."""
    return sum(configuration.deployments for configuration in configurations if configuration.plan.tasks)


def list_waiting_problems(configurations: Sequence[Configuration]) -> tuple[tuple[str, int, str], ...]:
    """Return the problems whose plan depends on an open question, with a count and an example key, largest first."""
    counts = Counter[str]()
    example_keys: dict[str, str] = {}
    for configuration in configurations:
        if configuration.plan.waiting:
            problems = " ".join(dict.fromkeys(configuration.plan.waiting))
            counts[problems] += configuration.deployments
            example_keys.setdefault(problems, configuration.keys[0])
    return tuple((text, count, example_keys[text]) for text, count in rank_counts(counts))


def without_plan(configurations: Iterable[Configuration]) -> dict[str, list[str]]:
    """Return the keys of the deployments that need a change and have no steps, by what stands in the way."""
    keys: dict[str, list[str]] = {}
    for configuration in configurations:
        plan = configuration.plan
        reasons = plan.obstacles if plan.outcome == "no way" else plan.waiting
        if reasons:
            keys.setdefault(" ".join(dict.fromkeys(reasons)), []).extend(configuration.keys)
    return {reason: sorted(keys[reason]) for reason in sorted(keys)}


def count_systems_by_text(texts: Iterable[tuple[Iterable[str], int]]) -> NameCounts:
    """Return each text with the number of deployments that it applies to, largest first."""
    counts = Counter[str]()
    for sentences, count in texts:
        counts.update(dict.fromkeys(sentences, count))
    return rank_counts(counts)
