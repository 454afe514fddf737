"""Exports a selection of systems as a file. CSV is written to disk and sent from there, so that list is never held in memory."""

import csv
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack
from functools import partial
from typing import IO

from starlette.responses import Response, StreamingResponse

from supportable.formatting.spreadsheet import escape_formula
from supportable.serve import clock
from supportable.serve.storage import acceptances, selection
from supportable.serve.storage.acceptances import AcceptedRisks
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.groups import Cutoffs
from supportable.serve.storage.selection import AnsweredSystem, Selection
from supportable.serve.use_cases import plans
from supportable.serve.web.calls import Call, download
from supportable.serve.work import tasks

COLUMNS = (
    "name", "owner", "status", "product", "system", "nodes", "node_names", "next_end", "what_ends", "problems", "fixes", "conditions",
    "question", "headline", "fleet", "judged_for", "last_seen", "group", "cause", "accepted",
)  # fmt: skip


class _LineEcho:
    """A target for `csv.writer` that returns each line."""

    def write(self, line: str) -> str:
        return line


def csv_file(call: Call, chosen: Selection, name: str) -> Response:
    """Return the systems as CSV, with the byte order mark that spreadsheets need to detect UTF-8."""
    cutoffs, risks = chosen.cutoffs, AcceptedRisks(call.database, clock.today())

    def lines() -> Iterator[str]:
        writer = csv.writer(_LineEcho())
        yield "\ufeff" + writer.writerow(COLUMNS)
        for system in selection.list_systems(call.database, chosen):
            yield writer.writerow(map(escape_formula, _cells(system, cutoffs, risks)))

    return _spool(call, lines(), f"{name}.csv")


def write_in_background(call: Call, chosen: Selection, *, kind: str, notes: Sequence[str]) -> tuple[bytes | None, str]:
    """Return a file of `work/selection_files.py`, `None` while it is being written, and the progress in words."""
    packed_plans = None
    if kind == "plan":
        packed_plans = plans.find_packed_plans(call, chosen)
        if packed_plans is None:
            return None, plans.begin_plan(call, chosen)
    cache_key = (kind, *plans.make_cache_key(call, chosen), tuple(notes), tuple(acceptances.list_all(call.database)))
    database, question = call.console.folder.database, call.console.question()
    task = partial(tasks.write_selection, database, chosen, question, kind=kind, notes=notes, packed_plans=packed_plans)
    return call.console.report(cache_key, task), call.console.begin_report(cache_key, task)[1].text


def _cells(system: AnsweredSystem, cutoffs: Cutoffs, risks: AcceptedRisks) -> tuple[str, ...]:
    """Return a system's cells, in the order of `COLUMNS`."""
    summary = system.summary
    row = summary.row(cutoffs.soon, overdue=cutoffs.describe_overdue(system.seen_by, system.seen_at))
    day, what = summary.endings[0] if summary.endings else ("", "")
    owner = "" if system.owner == NO_OWNER else system.owner
    fixes = dict.fromkeys(problem.fix for problem in summary.problems if problem.fix)
    accepted = risks.describe(system.id, system.owner, summary.problems)
    last_seen = clock.day_of(system.seen_at) if system.seen_at else ""
    return (
        system.name,
        owner,
        summary.label,
        summary.product,
        summary.system,
        str(summary.nodes or ""),
        " ".join(system.node_names),
        day,
        what,
        "\n".join(problem.words for problem in summary.problems),
        "\n".join(fixes),
        "\n".join(summary.conditions),
        next(iter(summary.questions), ""),
        summary.headline,
        system.fleet_name,
        system.day,
        last_seen,
        row.group.label,
        row.text,
        "\n".join(f"{problem} {note}" for problem, note in accepted.items()),
    )


def _spool(call: Call, pieces: Iterable[str], name: str) -> Response:
    """Return a download through a temporary file, so that a slow client holds no database lock and errors precede the first byte."""
    with ExitStack() as stack:
        file = stack.enter_context(tempfile.TemporaryFile(dir=call.console.folder.scratch))
        file.writelines(piece.encode() for piece in pieces)
        stack.pop_all()  # Nothing failed, so the file stays open. `_chunks` closes it.
    empty = download("", name)
    headers = {"content-disposition": empty.headers["content-disposition"], "content-length": str(file.tell())}
    return StreamingResponse(_chunks(file), headers=headers, media_type=empty.media_type)


def _chunks(file: IO[bytes]) -> Iterator[bytes]:
    with file:
        file.seek(0)
        while chunk := file.read(1 << 16):
            yield chunk
