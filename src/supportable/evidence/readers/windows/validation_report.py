"""Reads the files that `Test-Cluster` saves: the result in `Validation Data*.xml`, and only the name and date of the report for people.

Each file gives one `ValidationRun`. Its result is a number made of the bits in `_ResultBits`: 9 is "completed" and "warnings".

No sample was available. The elements and bits follow Microsoft's module AzStackHci.EnvironmentChecker. The Windows collector writes those
elements alone, with the name and time of their file. `evidence/concluding/validations.py` turns the runs into facts.
"""

import re
from collections.abc import Iterator, Mapping
from datetime import date
from enum import IntFlag

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.parsing.xml import Element, read_xml
from supportable.evidence.readers.reader import Evidence, Reader, ValidationRun
from supportable.facts.fact import Source

REPORT_NAME = re.compile(r"(Validation Report [0-9]{4}\.[0-9]{2}\.[0-9]{2} At [0-9.]{8})\.(?:html?|mht|xml)")
_TITLE = re.compile(r">\s{0,20}(?:Failover Cluster|Storage Spaces Direct[^<>\n]{0,40}) Validation Report\s{0,20}<", re.IGNORECASE)
_ROOT = re.compile(r"\s*(?:<\?[^<>]*>\s*)*<Report[\s>]")
_TIME = re.compile(r"([0-9]{4}[.-][0-9]{2}[.-][0-9]{2})(?:(?:T| At )([0-9]{2}[.:][0-9]{2}[.:][0-9]{2}))?")
_NOT_RUN = re.compile("not |cancel")
_NOT_SELECTED = re.compile("not run|cancel")
_MAIN_CATEGORIES = (
    re.compile("network communication|ip configuration|^(validate )?network$"),
    re.compile("disk|storage"),
    re.compile("system configuration|active directory configuration|operating system version|required services"),
)
"""Words in the titles of tests of the network, the storage and the system configuration. The tests of the inventory only list things."""
_NOT_READ = (
    "the result of this validation report is not read: open the report and add `cluster: {validation: passed}`"
    " (or `passed-with-warnings`, `failed`) to a deployment file"
)


class _ResultBits(IntFlag):
    COMPLETED = 1
    UNSELECTED_TESTS = 2
    FAILURES = 4
    WARNINGS = 8
    CANCELLED = 16
    NOT_APPLICABLE = 64


def recognises(evidence: Evidence) -> bool:
    """Match a file with a result, with the name that Windows gives a report, or with its title."""
    head = evidence.head.replace("\xa0", " ")
    return _is_data_file(evidence) or REPORT_NAME.fullmatch(evidence.name.rpartition("/")[2]) is not None or _TITLE.search(head) is not None


def _is_data_file(evidence: Evidence) -> bool:
    head = evidence.head
    return _ROOT.match(head) is not None and (' FileName="Validation ' in head or "<ValidationResult" in evidence.text)


def read(evidence: Evidence) -> Iterator[ValidationRun]:
    """Yield the run. For a user's own file without a result, also raise `UnreadableEvidence` to explain how to provide it."""
    file = evidence.name.rpartition("/")[2]
    report_name = REPORT_NAME.fullmatch(file)
    report = read_xml(evidence._replace(text=evidence.text.lstrip())) if _is_data_file(evidence) else Element("Report", {}, 1)
    # Only our collector writes `FileName` and `FileDate`.
    collected_name = report.get("FileName")
    name = collected_name or (report_name[1] if report_name else file)
    # Copying a file may change its date, but not its name.
    time = time_in(name) or time_in(report.get("FileDate") or "")
    run = _with_result(ValidationRun(short_printable_text(name) or "a report", time, Source(evidence.name, 1, "file name")), report)
    yield run
    if run.result is None and not collected_name:
        raise UnreadableEvidence(_NOT_READ, Place(evidence.name), "pass the deployment file together with the other evidence")


def _with_result(run: ValidationRun, report: Element) -> ValidationRun:
    channel = report.child("Channel")
    value = report.at("Channel", "ValidationResult", "Value")
    if channel is None or value is None or not re.fullmatch(r"[0-9]{1,9}", value.text.strip()):
        return run
    code = int(value.text)
    tests = dict(_tests(channel))
    failed_tests = frozenset(title for title, result in tests.items() if "fail" in result)
    with_result = [title for title, result in tests.items() if result]
    passed_tests = frozenset(title for title in with_result if not _NOT_RUN.search(tests[title])) - failed_tests
    if code & _ResultBits.FAILURES and not failed_tests:
        # The results are in another language, so any of the tests may have failed.
        failed_tests, passed_tests = passed_tests, frozenset()
    is_partial = bool(code & _ResultBits.UNSELECTED_TESTS) or not code & _ResultBits.COMPLETED or len(tests) == 1
    return run._replace(
        source=Source(run.source.file, value.line, "ValidationResult"),
        result=_outcome(code),
        is_partial=is_partial,
        is_spot_check=is_partial and not _has_main_categories(tests),
        passed_tests=passed_tests,
        failed_tests=failed_tests,
    )


def _tests(channel: Element) -> Iterator[tuple[str, str]]:
    """Yield the title and result of each test in lower case. A title has only its words, because the collector replaces punctuation."""
    for test in channel.children:
        title, result = test.at("Title", "Value"), test.at("ResultDescription", "Value")
        if test.child("SummaryChannel") is not None and title is not None and result is not None:
            yield re.sub(r"[\W_]+", " ", title.text).strip().casefold(), result.text.strip().casefold()


def _has_main_categories(tests: Mapping[str, str]) -> bool:
    """Return whether a test of each main category was selected. One that was not applicable counts: not every cluster shares disks."""
    selected = [title for title, result in tests.items() if result and not _NOT_SELECTED.search(result)]
    validating = [title for title in selected if not title.startswith("list ")]
    return all(any(map(category.search, validating)) for category in _MAIN_CATEGORIES)


def _outcome(code: int) -> str | None:
    """Return the result of a run. Unselected tests do not prevent a pass: `Test-Cluster` reports them even if none was left out."""
    if code & _ResultBits.CANCELLED:
        return "cancelled"
    if code & _ResultBits.FAILURES:
        return "failed"
    harmless = code & (_ResultBits.WARNINGS | _ResultBits.NOT_APPLICABLE | _ResultBits.UNSELECTED_TESTS)
    if code - harmless != _ResultBits.COMPLETED:
        return None
    return "passed-with-warnings" if code & _ResultBits.WARNINGS else "passed"


def time_in(text: str) -> str:
    """Return the date in a text, with its time if it has one, or an empty string.

    >>> time_in("Validation Report 2026.03.04 At 10.11.12"), time_in("2026-03-04"), time_in("2026.13.04")
    ('2026-03-04T10:11:12', '2026-03-04', '')
    """
    match = _TIME.search(text)
    if match is None:
        return ""
    try:
        day = date.fromisoformat(match[1].replace(".", "-")).isoformat()
    except ValueError:
        return ""
    return f"{day}T{match[2].replace('.', ':')}" if match[2] else day


READER = Reader(name="validation-report", reads="the date and result of a `Test-Cluster` report", recognises=recognises, read=read)
