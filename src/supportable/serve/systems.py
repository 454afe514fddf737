"""All systems, saved deployments and rows of fleets alike: the filter in an address -> a `Selection`; and one row of a fleet."""

from __future__ import annotations

import json
import re
from base64 import b64decode, urlsafe_b64encode
from collections.abc import Mapping
from functools import partial
from typing import Any

from supportable.answer.parts import OPEN
from supportable.evidence.read import Reading
from supportable.facts.fact import Source
from supportable.fleet.answers_compared import KINDS
from supportable.fleet.rows import doubted_deployment
from supportable.serve import clock, deployments, fleets
from supportable.serve.access.visibility import narrowed_owners, sees_deployment
from supportable.serve.console import WAIT_S
from supportable.serve.kept import selection, sources
from supportable.serve.kept.answers import NO_OWNER
from supportable.serve.kept.known import Knowledge, check_size
from supportable.serve.kept.selection import Selection, System
from supportable.serve.kept.summaries import KINDS_OF_OPEN, STATUSES
from supportable.serve.refusals import Refusal, not_found
from supportable.serve.renewal import Pending
from supportable.serve.web.calls import Call, address
from supportable.serve.web.inputs import Input
from supportable.serve.work import tasks

SOON_DAYS = 90
STATUS = Input(
    "status",
    "Status",
    choices=STATUSES,
    help="`supported-if` is a yes with conditions. `ended` and `in-support` are open answers that say more.",
)
OWNER = Input("owner", "Owner", help=f"The whole name; `{NO_OWNER}` for systems without one.")
FLEET = Input("fleet", "Fleet", help="The id of a fleet.")
CHANGE = Input("change", "Change", choices={kind: kind for kind in KINDS}, help="Systems for which such a change is recorded.")
RUN = Input("run", "Run", help="Systems whose answer changed in this run of the record of changes.")
FILTER = (
    STATUS,
    Input("problem", "Problem", help="The whole text of a finding."),
    Input("question", "Question", help="The whole text of the first question of an open answer, or of one that no document covers."),
    Input(
        "product", "Product", help="A product, release, operating system, cluster software or hypervisor, such as `Windows Server 2016`."
    ),
    Input("ends", "Support ends", help="A day (`2027-01-12`), a month (`2027-01`), a year, or so many days from today (`90d`)."),
    Input("ending", "What ends", help="The whole text of an end of support."),
    OWNER,
    FLEET,
    Input("kept", "Saved deployments only", "flag"),
    Input("name", "Name", most=200, help="The beginning of the name, in any case; `*` stands for anything."),
    CHANGE,
    RUN,
    Input("plan", "Line of a plan", help="With `fleet`: as the fleet's Plan page links to it."),
)
AFTER = Input("after", "The cursor of `next`", most=8_000)


def selected(call: Call, asked: Mapping[str, Any] | None = None) -> Selection:
    """Return the systems that a filter means, by default that of the address. Every selection is made here, from who asks."""
    given: dict[str, Any] = {field.name: (call.given if asked is None else asked).get(field.name) or "" for field in FILTER}
    owner, status, ends = given.pop("owner"), given.pop("status"), given.pop("ends")
    days = days_of(ends) if ends else None
    return Selection(call.who.tenant, owners=narrowed_owners(call.who, owner), statuses=(status,) if status else None, days=days, **given)


def selected_deployments(call: Call) -> Selection:
    """Return the saved deployments of the address: `name` is any part of one, and `open` all that programs get as open."""
    chosen = selected(call, {"kept": True, "status": call["status"], "name": call.given.get("name") and f"*{call['name']}"})
    return chosen._replace(statuses=KINDS_OF_OPEN) if call["status"] == OPEN else chosen


def filter_of(call: Call) -> dict[str, Any]:
    """Return the filter of the address, as links carry it on."""
    return {field.name: "true" if value is True else value for field in FILTER if (value := call.given.get(field.name))}


def days_of(ends: str) -> tuple[str, str]:
    """Return the first and last day that the filter `ends` means, as bounds for texts.

    >>> days_of("2027-02"), days_of("2027")
    (('2027-02-01', '2027-02-31'), ('2027-01-01', '2027-12-31'))
    """
    if re.fullmatch(r"[0-9]{1,4}d", ends):
        return clock.today(), clock.days_on(clock.today(), int(ends[:-1]))
    if not re.fullmatch(r"[12][0-9]{3}(-(0[1-9]|1[0-2])(-(0[1-9]|[12][0-9]|3[01]))?)?", ends):
        raise Refusal(
            422, f"`{ends}` is not a day, month or year", "for `ends`, write 2027-01-12, 2027-01, 2027, or 90d for the next 90 days"
        )
    return ends + "0000-01-01"[len(ends) :], ends + "0000-12-31"[len(ends) :]


def pending(call: Call, fleet: str = "", *, wait: bool = True) -> list[Pending]:
    """Return what is being judged or could not be, of all or of one fleet; work that has just begun is given a few seconds."""
    found = call.console.renewal.pending(call.who.tenant, wait_s=WAIT_S if wait else 0, database=call.database)
    if call.who.owners is not None:
        # Progress and errors tell of all owners' fleets and deployments.
        return [Pending("", "in progress")] if any(not work.problems for work in found) else []
    return [work for work in found if fleet in ("", work.fleet)]


def page_of(call: Call, chosen: Selection, limit: int) -> tuple[list[System], str]:
    """Return the systems after the cursor of the address, and the cursor of those that follow, if any."""
    found = list(selection.systems(call.database, chosen, after=from_cursor(call["after"], 3), limit=limit + 1))
    return found[:limit], cursor(*found[limit - 1].place) if found[limit:] else ""


def cursor(*place: str) -> str:
    """Return a place in a list as it stands in an address."""
    return urlsafe_b64encode(json.dumps(place).encode()).decode()


def from_cursor(text: str, length: int) -> list[str]:
    """Return what `cursor` was given, nothing for an empty text."""
    if not text:
        return []
    try:
        place = json.loads(b64decode(text, b"-_", validate=True))
        if isinstance(place, list) and len(place) == length and "".join(place).encode():
            return place
    except (ValueError, TypeError, RecursionError):
        pass
    raise Refusal(422, "`after` is no cursor", "follow `next` of the page before")


def path_of(system: System) -> str:
    """Return the address of the page of a system."""
    return address("deployments", system.deployment) if system.deployment else address("systems", system.id)


def load(call: Call) -> System:
    """Return the system of the address."""
    found = list(selection.systems(call.database, selected(call, {})._replace(ids=(call.part("system"),), every_row=True), limit=1))
    if not found:
        raise not_found("system")
    return found[0]


def knowledge_of(call: Call, system: System) -> Knowledge:
    """Return what is known of a system; the facts of a row of a fleet have its export as their source."""
    if system.deployment:
        return deployments.load(call, system.deployment).known
    export = fleets.load(call, system.fleet).files["export"][0]
    deployment = doubted_deployment(system.row, Source(export, None, f"key {system.name}"))
    check_size(len(listing.items) for listing in deployment.listings.values())
    return Knowledge(Reading(deployment, ((export, "export"),), ()))


def plan(call: Call, system: System) -> tasks.Report | None:
    """Return the plan for a system, `None` while it is worked out."""
    until, order = call.given.get("until", ""), bool(call.given.get("order"))
    if until and until <= clock.today():
        raise Refusal(422, f"{until} is not after today", "a plan leads to a later day")
    task = partial(tasks.plan, knowledge_of(call, system).reading, call.console.question(), until=until, path=order)
    return call.console.report(("plan", call.who.tenant, system.id, system.facts, until, order), task)


def kept_as(call: Call, system: System) -> str:
    """Return the id of the deployment that a system is, or that was made of it; empty where there is none."""
    found = system.deployment or sources.kept_from(call.database, call.who.tenant, system.id)
    return found if sees_deployment(call.database, call.who, found) else ""


def keep(call: Call, system: System) -> str:
    """Keep a row of a fleet as a deployment, unless that was done before, and return the deployment's id."""
    known = knowledge_of(call, system)
    call.database.begin()
    if found := kept_as(call, system):
        return found
    if sources.kept_from(call.database, call.who.tenant, system.id):
        raise Refusal(409, "this system was already saved as a deployment, which now has another owner", "ask an administrator")
    name = " ".join(system.name.split())[: deployments.NAME.most]
    if deployments.is_name_taken(call, name):
        name = f"{name[:70]} ({system.fleet_name[:40]})"
    owner = "" if system.owner == NO_OWNER else system.owner
    return deployments.keep_new(call, known, name=name, how="uploaded", owner=owner, origin=system.id).id
