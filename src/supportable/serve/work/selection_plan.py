"""The worker task that plans the changes for a filtered list of systems, and returns the plan as JSON for its page.

1. It loads the stored facts of each system, so rows of several fleets and saved deployments can be in one plan.
2. Systems with the same *configuration* (the facts that matter to a plan) are planned once.
3. It collects the systems of each *line* of the page: a job, a day on which jobs are due, or an entry of a list such as "Extended support".
4. It stores the systems of each line as a set, so that the line can link to them.

It also returns the plans themselves, packed. The server keeps them with the page, and gives them to the tasks that write its downloads.
"""

import json
import pickle
import zlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any, NamedTuple

from supportable.evidence.read import Reading
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Source
from supportable.facts.terms import Term
from supportable.fleet.planning.configuration_plans import ConfigurationPlan, Outcome, plan_configuration
from supportable.fleet.planning.configurations import FactCodes
from supportable.fleet.planning.make import CONFIGURATIONS_MAX
from supportable.fleet.planning.schedule import Configuration, Job, list_work
from supportable.fleet.planning.tasks import last_day
from supportable.fleet.reports import plan_words
from supportable.fleet.rows.normal_form import KEY, deployment_with_doubts, topics_among
from supportable.fleet.rows.terms import without_origin
from supportable.fleet.workbooks.system_names import NODE_VERSIONS
from supportable.formatting.numbers import many
from supportable.plan.make import Planning
from supportable.plan.schedule.due_dates import without_node_names
from supportable.plan.stages.request import Request
from supportable.policy.engine.topics import topics_of
from supportable.policy.question import PolicyQuery
from supportable.report.system_rows import describe_urgency
from supportable.serve.standing import Standing, groups_of
from supportable.serve.storage import selection, sources
from supportable.serve.storage.database import open_database
from supportable.serve.storage.knowledge import evidence_from_json
from supportable.serve.storage.selection import AnsweredSystem, Selection
from supportable.serve.storage.system_sets import set_id, store_sets
from supportable.serve.work.worker import report_progress

_REQUEST = Request(reasons=False)
_NAMES_SHOWN = 5

PageLine = tuple[str, ...]
"""The key of a line: `("due", day)`, `("job", the hosts' release or else the day, *titles of steps)`, or a list's heading and a text."""


class SelectedSystem(NamedTuple):
    """A selected system. For a deployment, `known` has its facts as JSON; a row of a fleet has its own."""

    system: AnsweredSystem
    known: str

    @property
    def reading(self) -> Reading:
        if self.known:
            return evidence_from_json(self.known).reading
        return Reading(deployment_with_doubts(self.system.row, Source("inventory")), (), ())

    @property
    def topics(self) -> frozenset[str]:
        """What the system uses or does, such as BitLocker."""
        return topics_of(self.reading.deployment) if self.known else frozenset(topics_among(self.system.row))


class SelectionPlans(NamedTuple):
    """The configurations with their plans, the systems of each, and the day until which support must last."""

    configurations: list[Configuration]
    groups: list[list[SelectedSystem]]
    until: str

    def with_members(self) -> Iterator[tuple[ConfigurationPlan, list[SelectedSystem]]]:
        return zip((configuration.plan for configuration in self.configurations), self.groups, strict=True)


def plan_members(members: Sequence[SelectedSystem], question: PolicyQuery) -> SelectionPlans:
    """Plan once for each configuration among some systems."""
    planning = Planning(_REQUEST, question, topics=sorted({topic for member in members for topic in member.topics}))
    groups = _group_by_configuration(members, planning)
    plans = []
    for number, group in enumerate(groups):
        report_progress(f"planning configuration {number + 1} of {len(groups)}")
        if number < CONFIGURATIONS_MAX:
            plans.append(_plan(group[0], planning))
        else:
            plans.append(ConfigurationPlan(Outcome.NOT_SEARCHED))
    configurations = [Configuration(plan, len(group), [group[0].system.name], {}) for plan, group in zip(plans, groups, strict=True)]
    return SelectionPlans(configurations, groups, planning.until)


def unpack_plans(packed: bytes, members: Sequence[SelectedSystem]) -> SelectionPlans | None:
    """Return the plans of a page, or `None` if the systems or their facts have changed since those were made."""
    digest, configurations, ids, until = pickle.loads(zlib.decompress(packed))  # noqa: S301 - written by our own process
    if digest != _digest_facts(members):
        return None
    by_id = {member.system.id: member for member in members}
    return SelectionPlans(configurations, [[by_id[system_id] for system_id in group] for group in ids], until)


def unpack_row_plans(packed: bytes, address: Path | str, fleet: str) -> dict[str, ConfigurationPlan]:
    """Return the plans of a fleet's page by the keys of its rows. A saved deployment may have other facts than its row, so it has none."""
    plans = unpack_plans(packed, load_members(address, Selection(fleet=fleet)))
    searched = [(plan, group) for plan, group in plans.with_members() if plan.outcome is not Outcome.NOT_SEARCHED] if plans else []
    return {member.system.row[KEY]: plan for plan, group in searched for member in group if not member.known}


def _digest_facts(members: Sequence[SelectedSystem]) -> bytes:
    facts = sorted((system.id, system.name, system.policy, system.facts, known) for system, known in members)
    return sha256(json.dumps(facts).encode()).digest()


def plan_selection(address: Path | str, system_filter: Selection, question: PolicyQuery) -> tuple[str, bytes]:
    """Return the page as JSON, and the packed plans. Each line of the page has the value of the filter `plan` that finds its systems."""
    members = load_members(address, system_filter)
    plans = plan_members(members, question)
    work = list_work(plans.configurations)
    due = {_line_of(job): last_day(job.due) or "" for job in work}
    members_by_line: dict[PageLine, list[SelectedSystem]] = {}
    for plan, group in plans.with_members():
        for line in dict.fromkeys(_lines_of(plan, due)):
            members_by_line.setdefault(line, []).extend(group)
    id_lists = ([member.system.id for member in of_line] for of_line in members_by_line.values())
    with open_database(address) as database:
        standing = groups_of(database, system_filter)
        database.buffer_large_write()
        store_sets(database, {set_id(ids): ids for ids in id_lists})
        database.commit()
    page = {**_summarise(plans.configurations, work, plans.until, standing), **_describe_sections(work, members_by_line)}
    ids_by_group = [[member.system.id for member in group] for group in plans.groups]
    packed_plans = zlib.compress(pickle.dumps((_digest_facts(members), plans.configurations, ids_by_group, plans.until)))
    return json.dumps(page), packed_plans


def load_members(address: Path | str, system_filter: Selection) -> list[SelectedSystem]:
    """Return the selected systems with their facts."""
    with open_database(address) as database:
        members = []
        for system in list(selection.list_systems(database, system_filter)):
            known = sources.load_deployment(database, system.deployment).known if system.deployment else ""
            members.append(SelectedSystem(system, known))
        return members


def _group_by_configuration(members: Sequence[SelectedSystem], planning: Planning) -> list[list[SelectedSystem]]:
    """Return the systems that share a plan, the largest group first.

    A waiver (a vendor's written exception) is about one system, so a system that has one is planned alone.
    """
    codes = FactCodes(planning.whole, planning.model, planning.topics)
    groups: dict[object, list[SelectedSystem]] = {}
    for number, member in enumerate(members):
        if number % 1_000 == 0:
            report_progress(f"{many(number)} read")
        reading = member.reading
        # A plan refers to nodes by position, so two clusters share one only if their older nodes come in the same places.
        versions = [str([node.values.get(field) for field in NODE_VERSIONS]) for node in reading.deployment.nodes]
        order = tuple(sorted(range(len(versions)), key=versions.__getitem__))
        configuration = (member.system.summary.status, order, codes.configuration(reading.deployment), _list_terms(reading.deployment))
        key = member.system.id if reading.waivers else configuration
        groups.setdefault(key, []).append(member)
    return sorted(groups.values(), key=len, reverse=True)


def _plan(member: SelectedSystem, planning: Planning) -> ConfigurationPlan:
    reading = member.reading
    if reading.waivers:
        planning = Planning(_REQUEST, planning.question, topics=planning.topics, only_for=reading)
    return plan_configuration(planning, without_node_names(reading.deployment).with_terms(_list_terms(reading.deployment)))


def _list_terms(deployment: Deployment) -> tuple[Term, ...]:
    node_names = [] if any(program.node for program in deployment.programs) else [node.name for node in deployment.nodes]
    return tuple(without_origin(term, node_names) for term in deployment.terms)


def _make_job_line(hosts_or_day: str | None, titles: Iterable[str]) -> PageLine:
    return "job", hosts_or_day or "", *dict.fromkeys(titles)


def _line_of(job: Job) -> PageLine:
    return _make_job_line(job.hosts.release if job.hosts else last_day(job.due), job.steps)


def _lines_of(plan: ConfigurationPlan, due: Mapping[PageLine, str]) -> Iterator[PageLine]:
    """Yield the lines of the page that a plan belongs to. `due` has the day of each job's line."""
    for task in plan.work:
        job = _make_job_line(task.hosts.release if task.hosts else last_day(task.due), task.titles)
        yield job
        yield "due", due[job]
    for section, texts in plan_words.list_entries(plan).items():
        yield from ((section, text) for text in texts)


def _summarise(configurations: Sequence[Configuration], jobs: Sequence[Job], until: str, standing: Standing) -> dict[str, Any]:
    """Return the top of the page. `standing` has how many of the systems are in each group, such as Act now."""
    others = plan_words.describe_other_systems(sum(each.deployments for each in configurations), configurations)
    return {
        "headline": standing.headline,
        "beside": [describe_urgency(standing.counts), *plan_words.describe_task_count(jobs), *others],
        "until": until,
    }


def _describe_work(job: Job) -> dict[str, Any]:
    return {
        "hosts": plan_words.relate_to_hosts(job),
        "checks": job.checks,
        "checklists": [(step.heading, step.reason or "", step.parts) for step in job.checklists],
    }


def _describe_sections(all_jobs: Sequence[Job], members_by_line: dict[PageLine, list[SelectedSystem]]) -> dict[str, Any]:
    """Return the body of the page: the jobs by day, and the lists."""

    def describe_line(line: PageLine, **details: object) -> dict[str, Any]:
        members = members_by_line[line]
        names = sorted(member.system.name for member in members)[:_NAMES_SHOWN]
        return {"plan": set_id([member.system.id for member in members]), "count": len(members), "names": names, **details}

    days = []
    for title, jobs in plan_words.group_by_due_date(all_jobs):
        due = last_day(jobs[0].due) or ""
        work = [describe_line(_line_of(job), steps=job.steps, why=plan_words.describe_reasons(job), **_describe_work(job)) for job in jobs]
        days.append(describe_line(("due", due), by=due, title=title, jobs=work))
    lists: dict[str, list[dict[str, Any]]] = {section: [] for section in plan_words.Section}
    largest_first = sorted(members_by_line, key=lambda line: -len(members_by_line[line]))
    for line in largest_first:
        kind, text, *_ = line
        if kind in lists:
            lists[kind].append(describe_line(line, text=text))
    return {"days": days, "lists": lists}
