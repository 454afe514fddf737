"""Puts the notes on an answer's evidence into sentences, for every format."""

from collections.abc import Iterator, Sequence

from supportable.answer.answer import Answer
from supportable.answer.parts import EvidenceNotes
from supportable.facts.fact import NodeReport, ReportUse
from supportable.facts.field_names import NODES
from supportable.formatting.words import day_in_words, joined, printable, shortened

NAMED_MAX = 6
_REPORTS_MAX = 3
_SET_ASIDE_LABELS = {
    ReportUse.REPLACED: "Replaced by newer evidence",
    ReportUse.PARTLY_REPLACED: "Used only for what newer evidence does not show",
    ReportUse.WITHOUT_SETTINGS: "Outdated cluster settings were not used",
}


def describe_evidence(answer: Answer) -> Iterator[str]:
    """Yield when the evidence was collected, and what it lacks."""
    notes = answer.evidence
    if notes.collected_on:
        first, last = day_in_words(notes.collected_on[0]), day_in_words(notes.collected_on[-1])
        period = f"on {first}" if len(notes.collected_on) == 1 else f"between {first} and {last}"
        yield f"Evidence collected {period}."
    for use, label in _SET_ASIDE_LABELS.items():
        if reports := [report for report in notes.set_aside if report.use is use]:
            yield f"{label}: {_name_reports(reports)}."
    if notes.spare_copies:
        yield printable(f"Set aside for the live file: {joined(shortened(notes.spare_copies, _REPORTS_MAX, spare=1))}.")
    files = {"Not collected": notes.missing, "Too large to read": notes.too_large, "Collected but not fully read": notes.not_fully_read}
    for problem, names in files.items():
        if names:
            yield f"{problem}: {_list_some_names(names)}."
    yield from map(printable, notes.remedies[:NAMED_MAX])
    if notes.other_unread:
        count = "1 file was" if notes.other_unread == 1 else f"{notes.other_unread} files were"
        yield printable(f"{count} not fully read: {joined(shortened(notes.other_unread_names, _REPORTS_MAX, spare=1))}.")
    if notes.needs_login:
        yield "No database was queried: `supportable collect --login` may answer the questions about the application."
    is_asked = any(question.fields == (NODES,) for question in answer.questions)
    if notes.missing_nodes and not is_asked:
        yield f"Add the evidence of {_list_some_names(notes.missing_nodes)} to check the whole cluster."


def describe_reports(notes: EvidenceNotes) -> Iterator[str]:
    """Yield what belongs below the headline: the files and machines that were left out, and the age of a problem."""
    if notes.without_facts:
        yield printable(f"Not read: no fact was found in {_list_some_names(notes.without_facts)}.")
    non_members = sorted({report.machine for report in notes.set_aside if report.use is ReportUse.OUTSIDE}.union(notes.non_members))
    if len(non_members) == 1:
        yield f"The machine {non_members[0]} is not a member of this cluster, and was not checked."
    elif non_members:
        yield f"The machines {_list_some_names(non_members)} are not members of this cluster, and were not checked."
    if notes.problems_from:
        yield f"A problem rests on {_name_reports(notes.problems_from)}. If it was fixed since, collect the same evidence again."


def _name_reports(reports: Sequence[NodeReport]) -> str:
    names = []
    for report in sorted(reports, key=lambda report: (report.date, report.folder), reverse=True):
        # A packed report is known by its file, whose name begins like the folder in it.
        *parent_folders, name = report.folder.split("/")
        if parent_folders and parent_folders[-1].startswith(name):
            name = parent_folders[-1]
        elif parent_folders and name == report.machine:
            name = f"{parent_folders[-1]}/{name}"
        day = f" ({day_in_words(report.date)})" if report.date else ""
        names.append(printable(f"{name or report.machine}{day}"))
    return joined(shortened(list(dict.fromkeys(names)), _REPORTS_MAX, spare=1))


def _list_some_names(names: Sequence[str]) -> str:
    return joined(shortened(names, NAMED_MAX, spare=1))
