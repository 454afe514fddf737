"""Finds the events that no transaction of this database causes: silent nodes, expiring tokens, and what happens to support cases.

The notifier calls the `scan_` functions at intervals. A node that has not reported for three days is found by every scan, but must be
announced only once. So each event is stored in one transaction with a *mark*: a note in the database that says it was seen.
"""

from collections.abc import Iterator, Mapping
from datetime import timedelta
from hashlib import sha256
from urllib.parse import quote

from supportable.case import erasure, summaries
from supportable.case.output import brief
from supportable.case.stores.store import CaseRow, CaseStore
from supportable.formatting.words import day_in_words
from supportable.serve import clock
from supportable.serve.config import Settings
from supportable.serve.storage import events, keys, ownership, people, reports
from supportable.serve.storage.answers import owner_label
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import CASE_ASSIGNED, CASE_LATE, NODE_MISSING, NODE_SILENT, TOKEN_EXPIRING, Event
from supportable.serve.storage.names import missing_members
from supportable.serve.storage.readings import system_id_of

TOKEN_NOTICE = timedelta(days=14)
_ENABLED, _MISSING_SINCE = "enabled at", "missing since"
_REPLACE_IT = "Create a new token and give it to the programs that use this one."
_TOKEN_WORDS = {
    "send": ("sending evidence", "Create a new token and install it on the nodes that use this one."),
    "enrol": ("enrolling nodes", "Create a new token if more nodes will be enrolled. Enrolled nodes have their own."),
    "metrics": ("the metrics", f"{_REPLACE_IT} Alerts on the metrics stop without it."),
    "calendar": ("the calendar", "Create a new subscription link and subscribe to it, or the calendar is no longer updated."),
    "audit": ("the audit log", _REPLACE_IT),
}
"""What each kind of token is for, and what to do when it expires."""


def enable(database: Database) -> None:
    """Record since when there are notifications. Cases that were handed over earlier are not announced."""
    database.begin()
    if not events.load_mark(database, _ENABLED):
        events.set_mark(database, _ENABLED, clock.now())


def announce_once(database: Database, kind: str, current: Mapping[tuple[str, ...], Event]) -> None:
    """Record the events whose key is new, and forget the keys that are gone.

    `current` has an event for all that is wrong now, by a key that stays the same while it lasts: for a silent node, its deployment, its
    name and the time of its last report.
    """
    event_by_digest = {sha256(ascii(key).encode()).hexdigest()[:32]: event for key, event in current.items()}
    announced_keys = events.load_marks(database, kind)
    events.record(database, (event for key, event in event_by_digest.items() if key not in announced_keys))
    events.set_marks(database, kind, dict.fromkeys(event_by_digest, ""))


def date_in_words(moment: str) -> str:
    """Return the local date of a timestamp, for a message."""
    return day_in_words(clock.day_of(moment))


def scan_nodes(database: Database, silent_after: timedelta) -> None:
    """Record the nodes that have fallen silent since the last scan, or have now been waited for long enough."""
    database.begin()
    silent: dict[tuple[str, ...], Event] = {}
    for node, heard_at in reports.list_silent(database, since=clock.now(-silent_after)).items():
        doubt = f"Its last report arrived on {date_in_words(heard_at)}, so the answer may be out of date."
        event = _node_event(NODE_SILENT, node, "stopped reporting", doubt, "Check its timer and its token.", last_report=heard_at)
        silent[node.deployment, node.node, heard_at] = event
    announce_once(database, NODE_SILENT, silent)
    announce_once(database, NODE_MISSING, _missing_nodes(database, silent_after))


def _missing_nodes(database: Database, silent_after: timedelta) -> dict[tuple[str, ...], Event]:
    """Return the events for the members of reporting clusters that have had `silent_after` to send a first report, and sent none.

    This also marks since when each member is missing.
    """
    members = {f"{system_id_of(member.deployment)} {member.node}": member for member in missing_members(database)}
    noticed = events.load_marks(database, _MISSING_SINCE)
    since = {key: noticed.get(key, clock.now()) for key in members}
    events.set_marks(database, _MISSING_SINCE, since)
    lines = ("Other nodes of this cluster report, but what only this one knows is not checked.", "Set up its daily report.")
    overdue = [key for key in members if since[key] < clock.now(-silent_after)]
    return {(key,): _node_event(NODE_MISSING, members[key], "has never reported", *lines) for key in overdue}


def _node_event(kind: str, node: reports.ClusterNode, news: str, *lines: str, **details: str) -> Event:
    return Event(
        kind=kind,
        name=node.name,
        owner=owner_label(node.owner),
        summary=f"node {node.node} {news}",
        lines=lines,
        path=events.system_path("", node.deployment),
        details={"node": node.node, **details},
        system=system_id_of(node.deployment),
    )


def scan_tokens(database: Database, settings: Settings) -> None:
    """Record the tokens that are about to expire, or that expired while the server was stopped. Any kind may be used unattended."""
    database.begin()
    expiring: dict[tuple[str, ...], Event] = {}
    for token in keys.list_expiring(database, before=clock.now(TOKEN_NOTICE)):
        expiring[(token.digest,)] = _token_event(token, people.by_account(database, token.account), settings)
    announce_once(database, TOKEN_EXPIRING, expiring)


def _token_event(token: keys.ExpiringToken, holder: people.Person | None, settings: Settings) -> Event:
    """`holder` is `None` for a token of the operator or of a system."""
    purpose, remedy = _TOKEN_WORDS.get(token.may, ("the API", _REPLACE_IT))
    verb = "expires" if token.ends_at > clock.now() else "expired"
    path, system = "/access", ""
    if token.deployment:
        path, system = events.system_path("", token.deployment), system_id_of(token.deployment)
    owner = token.owner
    holders_owners = holder.who(settings.grants).owners if holder else None
    if holders_owners and len(holders_owners) == 1 and not (owner or token.deployment_name):
        # The token reaches only this owner's systems, so it is that team's news.
        (owner,) = holders_owners
    return Event(
        kind=TOKEN_EXPIRING,
        name=token.deployment_name or token.name,
        owner=owner_label(owner),
        summary=f"a token for {purpose} {verb} on {date_in_words(token.ends_at)}",
        lines=(f"Token: {token.name}, of {holder.name}" if holder else f"Token: {token.name}", remedy),
        path=path,
        details={"token": token.name, "expires": token.ends_at},
        system=system,
        person=holder.name if holder else "",
    )


def scan_cases(database: Database, store: CaseStore) -> None:
    """Record the cases that were handed over since the last scan, and those that have become late.

    The cases are read before the database is locked. A request that opens a case holds that lock until the case has its owner.
    """
    rows = summaries.list_cases(store)
    cursors = events.load_marks(database, CASE_ASSIGNED)  # How many entries of each case's log have been scanned.
    enabled_at = events.load_mark(database, _ENABLED)
    changed: list[CaseRow] = []
    handovers: list[Event] = []
    for row in rows:
        cursor = int(cursors.get(row.case, 0))
        if row.number > cursor and row.last_at >= enabled_at:
            changed.append(row)
            handovers += _handovers(store, row, cursor, enabled_at)
    database.begin()
    if events.load_marks(database, CASE_ASSIGNED) != cursors:
        return  # Another scan came first.
    owners = {case: owner_label(owner) for case, owner in ownership.by_case(database).items()}
    events.record(database, (event._replace(owner=owners.get(event.case, "")) for event in handovers))
    events.set_marks(database, CASE_ASSIGNED, cursors | {row.case: str(row.number) for row in changed})
    late = (row for row in rows if brief.matches_filters(row.summary, clock.today(), owner=None, is_open=True, late=True))
    late_events: dict[tuple[str, ...], Event] = {}
    for row in late:
        late_events[row.case, row.summary["next"]["until"]] = _late_event(row, owners.get(row.case, ""))
    announce_once(database, CASE_LATE, late_events)


def _case_event(kind: str, row: CaseRow, summary: str, *lines: str, **details: str) -> Event:
    return Event(
        kind=kind,
        name=f"Case {row.case}",
        owner="",
        summary=summary,
        lines=(f"Issue: {row.summary.get('title', '')}", *lines),
        path=f"/cases/{quote(row.case, safe='')}",
        details={"case": row.case, **details},
        case=row.case,
    )


def _handovers(store: CaseStore, row: CaseRow, cursor: int, since: str) -> Iterator[Event]:
    """Yield an event for each entry after the cursor that gives a case to somebody. In a case's log, "owner" means that person."""
    for entry in erasure.refill_emptied_events(store.events(row.case))[cursor : row.number]:
        assignee, by = str(entry.body.get("owner") or ""), str(entry.body.get("person") or "")
        to_self = assignee.casefold() == by.casefold()
        is_opened_for_another = entry.kind == "opened" and not to_self
        is_reassigned = entry.kind == "recorded" and entry.body.get("what") == "owner"
        is_handover = is_opened_for_another or is_reassigned
        if is_handover and assignee and entry.at >= since:
            lines = [f"By: {by}"] if by else []
            event = _case_event(CASE_ASSIGNED, row, f"handed over to {assignee}", *lines, assignee=assignee, by=by)
            yield event._replace(person="" if to_self else assignee)


def _late_event(row: CaseRow, owner: str) -> Event:
    step, assignee = row.summary["next"], str(row.summary.get("owner") or "")
    lines = [f"Waiting for: {step['words']}"]
    if assignee:
        lines.append(f"Assigned to: {assignee}")
    event = _case_event(CASE_LATE, row, f"late, was due on {day_in_words(step['until'])}", *lines, assignee=assignee, due=step["until"])
    return event._replace(owner=owner, person=assignee)
