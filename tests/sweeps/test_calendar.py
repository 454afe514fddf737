"""Every output names the same first deadline; the status gets worse only after it and after a warning, and "Next" cures it.

The stacks are the plain ones, and each minor release with each offer. Each is followed from today to the day on which it loses support.
"""

import csv
import json
import re
from collections import Counter
from datetime import datetime
from functools import cache, partial
from itertools import product
from typing import NamedTuple

import pytest
import yaml

from judgements import answer_in_context
from shipped import shipped_packs
from stacks import DAY, list_stacks
from supportable import Advisor, read_files
from supportable.answer.evaluation.context import context_among_many
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.output.stack_words import describe_stack
from supportable.facts.dates import NO_DATE, add_days, next_date
from supportable.formatting.words import day_in_words
from supportable.policy.load import prepare
from supportable.policy.tables.products import all_minor_releases
from supportable.policy.tables.release_dates import releases_of

pytestmark = pytest.mark.system("a sweep")

ADVISOR = Advisor()
OFFER = "nodes.os.extended_support"
KEYS = ("application", "type", "cluster", "os", "storage", OFFER)
EXTENSIONS = {"RHEL 7.9": "ELS", "RHEL 8.10": "ELS", "SLES 1": "LTSS", "Windows Server 2016": "ESU", "Ubuntu": "Ubuntu Pro"}
KNOWN_VIOLATIONS = {
    # The packs know only SLES 16.0. Once it has ended, the answer asks for the minor release, without a warning.
    "SAP S/4HANA, Pacemaker, SLES for SAP 16",
}
PLAN_DATE = re.compile(r"(?:By|needed until|finished by|next upgrade before) (\d{1,2} [A-Z][a-z]+ \d{4})")


class Case(NamedTuple):
    """The values of `KEYS`, and the number of nodes."""

    application: str
    topology: str
    cluster: str
    system: str
    storage: str = ""
    offer: str = ""
    nodes: int = 2

    @property
    def name(self):
        return ", ".join(filter(None, self[:-1]))

    @property
    def text(self):
        lines = [f"{key}: {value}" for key, value in zip(KEYS, self[:-1], strict=True) if value]
        return "\n".join(("deployment: stack", f"nodes: {self.nodes}", *lines))

    @property
    def question(self):
        offer = {"": "", "none": " without extended support"}.get(self.offer, f" with {self.offer}")
        cluster = "single server" if self.cluster == "none" else f"{self.cluster} cluster, {self.nodes} nodes"
        parts = (self.application.replace("other", ""), self.topology, self.system + offer, cluster, self.storage)
        return ", ".join(filter(None, parts))


def list_cases():
    """Return the stacks with each offer for their system."""
    cases = []
    for stack in list_stacks():
        facts = yaml.safe_load(stack.lines)
        cluster = facts.get("cluster", "WSFC" if facts["os"].startswith("Windows") else "")
        cluster = cluster["service"] if isinstance(cluster, dict) else cluster
        case = Case(facts.get("application", ""), facts.get("type", ""), cluster, facts["os"], facts.get("storage", ""), "", facts["nodes"])
        cases += [case, *(case._replace(offer=offer) for start, offer in EXTENSIONS.items() if case.system.startswith(start))]
        if case.system == "RHEL 9.6":
            cases.append(case._replace(offer="EUS"))
    for minors in all_minor_releases():
        designs, offers = [("other", "")], [""]
        if minors.offers:
            designs += [("SAP S/4HANA", ""), ("SAP HANA 2.0 SPS07", "HANA system replication")]
            offers += ["none", "EUS", "E4S", "ELC"]
        numbers = [release.row for release in releases_of([minors.document], own=()) if release.out <= DAY]
        for design, number, offer in product(designs, numbers, offers):
            cases.append(Case(*design, "Pacemaker", f"{minors.name} {number}", offer=offer))
    return sorted(set(cases))


@cache
def todays_context():
    return partial(context_among_many, packs=prepare(shipped_packs(), as_of=DAY, known=DAY), memory=SharedCache())


@cache
def glance(case):
    """Return today's answer without next steps, which are most of the work for a system that has ended."""
    return answer_in_context(read_files({"stack.yaml": case.text}).deployment, todays_context(), as_of=DAY)


@cache
def check(case, day):
    return ADVISOR.check(read_files({"stack.yaml": case.text}), as_of=day, known=DAY).answer


def find_last_day(case, run):
    """Return the last supported day by the timeline."""
    periods = json.loads(run("timeline", case, DAY, "--from", DAY, "--format", "json"))["answers"]
    return next((add_days(period["from"], -1) for period in periods if period["status"] != "supported"), None)


def check_course(case, last):
    """Yield what is wrong with the answers of today and of the days around the end."""
    today, before = check(case, DAY), check(case, warning_day(last))
    if check(case, last).status != "supported" or check(case, next_date(last)).status == "supported":
        yield f"check does not change after {last}, as the timeline does"
    if (before.until, before.group) != (last, "ends-soon"):
        yield f"shortly before {last}: {before.group} until {before.until}"
    if today.until != last:
        text = " ".join(ADVISOR.check(read_files({"stack.yaml": case.text}), as_of=DAY, known=DAY).render().split())
        if "if you keep updating" not in text or (today.until or NO_DATE) < last:
            yield f"promises {today.until}, but lasts until {last}"
    if not any(step.day == last for step in before.next_steps[:1]):
        yield f"the first next step is not for {last}"


def check_cure(case, last):
    """Yield the ends that remain after the steps for a day. Where no later release is out yet, there is nothing to follow."""
    steps = [step for step in check(case, warning_day(last)).next_steps if step.day == last]
    if not steps or not all(step.targets for step in steps):
        return
    facts = {field: value for step in steps for field, value in step.targets[0].facts}
    if "nodes.os.release" in facts:
        case = case._replace(system=re.sub(r"(?<=\d)(\.\d0?| SP\d)$", "", case.system), offer="")
    if "workload.release" in facts:
        case = case._replace(application=facts["workload.release"])
    after = ADVISOR.check(read_files({"stack.yaml": case.text}), as_of=next_date(last), known=DAY, answers=facts).answer
    yield from (f"the next step leaves: {problem.text}" for problem in after.findings if problem.last_day)


def check_purchase(case):
    """Yield what a purchase makes worse than none, or changes for another product."""
    if case.offer in ("", "none"):
        return
    bought, plain = glance(case), glance(case._replace(offer="none"))
    if plain.status == "supported" and (bought.status != "supported" or (bought.until or NO_DATE) < (plain.until or "")):
        yield f"{bought.status} until {bought.until}, but without the purchase supported until {plain.until}"
    without = {row.product: row for row in plain.stack}
    for new in bought.stack:
        old = without.get(new.product, new)
        if new.layer == "operating-system" and new.status == "supported" and not new.until:
            yield f"{new.product} has no date"
        if new.vendor != bought.stack[-1].vendor and new.status == old.status and new.until != old.until:
            yield f"the purchase moves the end of {new.product}"


def compare_outputs(case, day, run):
    """Yield the outputs that name another first deadline than `check`."""
    answer = check(case, day)
    if answer.until:
        date = day_in_words(answer.until)
        if date not in answer.headline or not any(date in row.bare_status for row in describe_stack(answer)):
            yield f"on {day}, the headline or the rows lack {date}"
    asked = ADVISOR.ask(case.question, as_of=day, known=DAY).answer
    if asked.until != answer.until:
        yield f"on {day}, ask names {asked.until} and check {answer.until}"
    printed = PLAN_DATE.findall(" ".join(run("plan", case, day).split()))
    first = min((datetime.strptime(words, "%d %B %Y").date().isoformat() for words in printed), default=None)
    if first != answer.until:
        yield f"on {day}, plan names {first} and check {answer.until}"


def compare_fleet(cases, day, command, folder):
    """Yield each case whose row, or whose first entry in the forecast, differs from `check`. Each is its own owner."""
    inventory, answers, dates = folder / "all.csv", folder / f"{day}.jsonl", ("--as-of", day, "--known", DAY)
    with inventory.open("w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file)
        writer.writerow(("host", "cluster", "owner", "application", "workload.topology", "cluster.service", "os", "storage", OFFER))
        for number, case in enumerate(cases):
            name = f"s{number}"
            if case.nodes == 1:
                writer.writerow((name, "", name, *case[:-1]))
            else:
                writer.writerows((f"{name}n{node}", name, name, *case[:-1]) for node in range(case.nodes))
    report = json.loads(command("fleet", "check", inventory, "--answers", answers, "--format", "json", *dates).stdout)
    rows = {row["key"]: row for row in map(json.loads, answers.read_text("utf-8").splitlines())}
    for number, case in enumerate(cases):
        row, answer = rows[f"s{number}"], check(case, day)
        listed = min((loss["day"] for loss in report["losses"] if f'"s{number}"' in json.dumps(loss)), default=None)
        if not row["until"] == listed == answer.until:
            yield case, f"on {day}, a fleet has {row['until']} and lists {listed}; check names {answer.until}"
    if Counter(report["answers"]["by_group"]) != Counter(check(case, day).group for case in cases):
        yield cases[0], f"on {day}, its fleet has other groups than check"


def warning_day(last):
    return max(DAY, add_days(last, -30))


def test_the_laws_hold(sweep, command, tmp_path):
    def run(name, case, day, *options):
        path = tmp_path / "stack.yaml"
        path.write_text(case.text, encoding="utf-8")
        return command(name, path, "--as-of", day, "--known", DAY, *options).stdout

    found, by_day, followed = {}, {}, set()
    for case in sweep.of(list_cases(), sample=10, key=lambda case: case.name):
        found[case] = list(check_purchase(case))
        # One stack stands for all with the same first end. Without an application, each system is followed.
        kind = (glance(case).ends, case.system if case.application == "other" else "")
        if glance(case).status != "supported" or kind in followed:
            continue
        followed.add(kind)
        days = {DAY}
        if last := find_last_day(case, run):
            found[case] += [*check_course(case, last), *check_cure(case, last)]
            days.add(warning_day(last))
        for day in sorted(days):
            found[case] += compare_outputs(case, day, run)
            by_day.setdefault(day, []).append(case)
    # Each day of a fleet takes a second, so only the nearest are tried.
    for day, cases in sorted(by_day.items())[: 8 if sweep.is_whole else 2]:
        for case, violation in compare_fleet(cases, day, command, tmp_path):
            found[case].append(violation)

    broken = {case.name: violations for case, violations in found.items() if violations}
    sweep.report(f"calendar: {len(broken)} of {len(found)} stacks break a law; {len(followed)} were followed to their end")
    assert broken.keys() == KNOWN_VIOLATIONS & {case.name for case in found}, "\n".join(map(str, broken.items()))
    assert len(followed) >= sweep.at_least(1)
