"""The summary of a support case: its title, status, next step and a few more fields, which the store keeps beside the log.

`supportable case list` reads only summaries, because loading a case means loading its whole policy. A summary is written with every new
entry, so that of an inactive case may come from an earlier version of this program. The functions here bring it up to date.
"""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from supportable.case.duties.answers import overall_of
from supportable.case.erasure import refill_emptied_events
from supportable.case.loading import latest_evidence, load_case
from supportable.case.log.case_file import CaseFile
from supportable.case.log.events import Event
from supportable.case.log.ledger import Ledger
from supportable.case.log.next_step import NextStep, next_step
from supportable.case.log.state import ledger_of
from supportable.case.log.timeline import opening_of
from supportable.case.printed_commands import with_store
from supportable.case.stores.store import CaseRow, CaseStore
from supportable.errors import SupportableError
from supportable.redaction.text import redact

SUMMARY_VERSION = 10
"""Raise it when a stored case can get another next step than the one in its summary."""


def summarise_case(case: CaseFile) -> dict[str, Any]:
    """Return the summary that lets case lists avoid reading the log."""
    # The next reader may reach the store by another path.
    step = case._replace(store="").next_step()
    return _build_summary(case.log, case.ledger, step, case.answer) | {"version": SUMMARY_VERSION}


def list_cases(store: CaseStore) -> tuple[CaseRow, ...]:
    """Return all cases for a list. Summaries written by an earlier version are rebuilt from the log."""
    rows = []
    for row in store.cases():
        row_summary = row.summary if "next" in row.summary else _summary_of_log(store.events(row.case))
        rows.append(row._replace(summary={**row_summary, "title": redact(row_summary["title"])}))
    return tuple(rows)


def is_outdated(row: CaseRow) -> bool:
    """Whether the next step of an open case was stored by an earlier version."""
    return row.summary.get("version") != SUMMARY_VERSION and row.summary["status"] == "open"


def with_present_step(store: CaseStore, row: CaseRow, cache: Path | None) -> CaseRow:
    """Return a row with the step that `case next` gives now, which an earlier version's summary may lack. A damaged case stays listed."""
    if not is_outdated(row):
        return row
    try:
        return row._replace(summary=summarise_case(load_case(store, row.case, cache)))
    except SupportableError:
        return row


def with_store_in_commands(store: CaseStore, row: CaseRow) -> CaseRow:
    """Return a row whose commands name the store as this user did."""
    step = row.summary["next"]
    if step is None:
        return row
    commands = {name: with_store(step[name], store.option) for name in ("command", "other_command") if name in step}
    options = [option | {"command": with_store(option["command"], store.option)} for option in step.get("options", ())]
    return row._replace(summary={**row.summary, "next": {**step, **commands, "options": options}})


def _summary_of_log(log: Sequence[Event]) -> dict[str, Any]:
    """Summarise a case without loading its policy. The next step is therefore never one that needs the policy's permission."""
    log = refill_emptied_events(log)
    ledger, answer = ledger_of(log), latest_evidence(log).get("answer")
    return _build_summary(log, ledger, next_step(log[0].case, ledger, (), answer), answer)


def _build_summary(log: Sequence[Event], ledger: Ledger, step: NextStep | None, answer: Mapping[str, Any] | None) -> dict[str, Any]:
    opening = opening_of(log)
    status: str | None = None
    overall: str | None = None
    if answer is not None:
        status, overall = answer["status"], overall_of(answer).shown
    return {
        "title": opening["title"],
        "deployment": opening["deployment"]["name"],
        "issuer": opening["issuer"],
        "level": latest_evidence(log)["verdict"]["level"],
        "answer": status,
        "overall": overall,
        "status": "open" if ledger.state.is_open else f"closed: {ledger.state.end}",
        **ledger.about.to_json(),
        "component": ledger.component.plain(),
        "next": step.plain() if step is not None else None,
    }
