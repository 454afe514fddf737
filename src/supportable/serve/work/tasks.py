"""The tasks that the server runs in a worker process (`workers.py`) for one deployment (a cluster or machine) or one support case.

The `read_...` tasks parse untrusted input, and most others return `ReportTexts`. A `Reading` is the facts that were read of a deployment.
Each task may start a new process, so each imports only what it needs.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Any

from supportable.answer.make import answer_of
from supportable.checking.check import check_reading, interpret_remarks
from supportable.checking.instances import keep_worst_instance
from supportable.errors import ContradictionError, SupportableError, UsageError
from supportable.evidence.opening.stray_inventories import how_to_check
from supportable.evidence.plain_values import deployment_from
from supportable.evidence.read import Reading, read_files
from supportable.policy.question import PolicyQuery
from supportable.report.rendering import render
from supportable.serve.storage.knowledge import StoredEvidence, evidence_to_json, has_facts

if TYPE_CHECKING:
    from supportable.case.mail.mail_facts import MailFacts
    from supportable.change.plan_request.requested import RequestedPlan
    from supportable.plan.model.option_values import AllowedValues
    from supportable.serve.storage.selection import Selection

UNPACKED_MAX = 512 * 1024 * 1024
UNNAMED_DEPLOYMENT = "\0"
"""The placeholder name of a deployment whose evidence does not name it."""
OPEN_QUESTIONS = "left open"
"""An additional format of a plan: its questions and assumptions as JSON, for the forms that answer them."""
ReportTexts = Mapping[str, str]
"""The text of one report in each format."""


def read_uploads(files: Sequence[tuple[str, Path | bytes]], query: PolicyQuery) -> str:
    """Return the facts in uploaded files, in their stored form."""
    contents = [(name, file.read_bytes() if isinstance(file, Path) else file) for name, file in files]
    reading = read_files(contents, name=UNNAMED_DEPLOYMENT, bytes_max=UNPACKED_MAX)
    if not has_facts(reading.deployment):
        refuse_several_systems(reading)
    return evidence_to_json(StoredEvidence(interpret_remarks(keep_worst_instance(reading, query)), printed_at=reading.asides.printed_at))


def refuse_several_systems(reading: Reading) -> None:
    """Raise `UsageError` if the files, which gave no facts, are an inventory or of several clusters."""
    if reading.has_several_clusters:
        raise UsageError(reading.unread[0].reason)
    for file in reading.inventories:
        raise UsageError(f"`{file}` is an inventory of many systems", None, how_to_check(file))


def read_values(values: Mapping[str, Any]) -> str:
    """Return the facts in plain values, in their stored form."""
    return evidence_to_json(StoredEvidence(Reading(deployment_from(values, name=UNNAMED_DEPLOYMENT), (), ())))


def read_mail(name: str, mail: Path | bytes) -> MailFacts:
    """Return what an uploaded or pasted mail says."""
    from supportable.case.mail.mail import read_mail
    from supportable.case.mail.mail_facts import read_mail_facts

    return read_mail_facts(read_mail(mail.read_bytes() if isinstance(mail, Path) else mail, name))


def plan(
    reading: Reading,
    query: PolicyQuery,
    *,
    until: str,
    path: bool,
    in_place: bool = False,
    ignore_unread: bool = False,
    want: AllowedValues | None = None,
    requested: RequestedPlan | None = None,
) -> ReportTexts:
    """Return the plan for a deployment."""
    from supportable.plan import make
    from supportable.plan.output import formats
    from supportable.plan.stages.request import Request

    request = Request(until=until or None, path=path, in_place=in_place, ignore_unread=ignore_unread, want=want or {})
    try:
        planned = requested.plan(reading, request, query) if requested else make.plan(reading, request, query)
    except ContradictionError as error:
        raise SupportableError(f"{error.headline}\n{error.message}", None, error.hint) from None
    report = {form: formats.render(planned, form) for form in ("html", "json")}
    questions = [[entry["text"], entry["fields"], entry["how"]] for entry in json.loads(report["json"])["advice"]["questions"]]
    assumptions = [entry._replace(value=None) for entry in planned.advice.last.assumed]
    report[OPEN_QUESTIONS] = json.dumps([questions, assumptions])
    return report


def plan_selection(address: Path | str, selection: Selection, query: PolicyQuery) -> tuple[str, bytes]:
    """Return the page of the plan for a selection of the systems in a database, and the plans for its workbook."""
    from supportable.serve.work import selection_plan

    return selection_plan.plan_selection(address, selection, query)


def write_selection(
    address: Path | str, selection: Selection, query: PolicyQuery, *, kind: str, notes: Sequence[str], packed_plans: bytes | None
) -> bytes:
    """Return a file about a selection of the systems in a database."""
    from supportable.serve.work import selection_files

    return selection_files.write_selection(address, selection, query, kind=kind, notes=notes, packed_plans=packed_plans)


def timeline(reading: Reading, query: PolicyQuery) -> ReportTexts:
    """Return the timeline of a deployment."""
    from supportable.timeline import make

    history = make.timeline_of(reading, query)
    return {form: make.render(history, form) for form in ("html", "json")}


def rehearsal(store: str, case: str, *, component: str, cache: Path | None) -> ReportTexts:
    """Return a page with every course that a support case can take under the vendor's policy."""
    from supportable.case.loading import load_case
    from supportable.case.log import date_input
    from supportable.case.output import html
    from supportable.case.rehearsal import rehearsal_setup
    from supportable.case.stores.places import open_store

    with closing(open_store(store)) as case_store:
        loaded = load_case(case_store, case, cache).view_for(component)
    return {"html": html.Report(0, date_input.local_time).rehearsal(rehearsal_setup.rehearse_case(loaded))}


def import_case(store: str, upload: Path) -> str:
    """Import an exported case, and return its id."""
    from supportable.case import casework
    from supportable.case.stores.places import open_store

    with closing(open_store(store)) as case_store:
        # Messages name the file as it was sent.
        return casework.import_case(case_store, upload.replace(upload.name)).case


def verdicts(reading: Reading, query: PolicyQuery, *, full: bool, overdue: str) -> ReportTexts:
    """Return the report of `check`; with `full`, its page has the outcome of every rule."""
    judgement = check_reading(reading, query)
    # If nothing at all is known, the answer asks which system is meant.
    answer = judgement.answer or answer_of(judgement)
    judgement = judgement._replace(answer=answer.with_overdue(overdue))
    return {form: render(judgement, form, full=full) for form in ("html", "json")}


def waiver_letter(reading: Reading, query: PolicyQuery, *, clause: str) -> str:
    """Return the letter that asks a vendor for a written exception to the rule with the id `clause`."""
    from supportable.policy.engine.clauses import Level
    from supportable.waivers import why_not

    return why_not.request(clause, reading, Level.FULL, query).text
