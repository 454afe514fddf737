r"""Reads what `Test-Cluster` prints at the console: the result, and the date in the name of the report.

    Test Result:
    ClusterConditionallyApproved
    Test report file path: C:\Temp\Validation Report 2026.10.05 At 08.12.40.htm

This gives a run on 2026-10-05 that passed with warnings.

The format follows published transcripts in English. None of them shows a failed run; its words are from scripts that evaluate the result.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ValidationRun, head_has
from supportable.evidence.readers.windows.validation_report import REPORT_NAME, time_in
from supportable.facts.fact import Observation, Source

# Recognises text with the line that introduces the result, and a result.
_RESULT = re.compile(
    r"Test Result:\s{1,80}((?:[A-Z][A-Za-z]{3,40},\s{0,40}){0,8}(?:Cluster|Had)[A-Z][A-Za-z]{3,40}(?:,\s{0,40}\w{4,40}){0,8})"
)
_RESULT_BY_APPROVAL = {"ClusterApproved": "passed", "ClusterConditionallyApproved": "passed-with-warnings"}
_FAILED = "ClusterNotApproved"
_PARTIAL = "HadUnselectedTests"
_FAILED_TEST = re.compile(r"The test (?:has )?failed")
# The options `-Include` and `-Ignore`, in a prompt or in the output's name.
_SELECTION = re.compile(r"Test-Cluster[^\n]{0,300}[ _]-I(?:nc|gn)", re.IGNORECASE)
_AGAIN = "run `Test-Cluster` with all tests and save its output"


def read(evidence: Evidence) -> Iterator[Observation | ValidationRun]:
    """Yield the last run. Raise `UnreadableEvidence` if it shows neither a failure nor that a complete validation passes."""
    text = "\n".join(lines_of(evidence, _AGAIN))
    runs = list(_RESULT.finditer(text))
    if not runs:
        raise UnreadableEvidence("it contains no result", Place(evidence.name, 1), _AGAIN)
    last_run = runs[-1]
    source = Source(evidence.name, text.count("\n", 0, last_run.start(1)) + 1, "Test-Cluster")
    yield Observation("cluster.service", "mscs", source)
    flags = re.findall(r"\w+", last_run[1])
    output_of_last_run = text[runs[-2].end() if len(runs) > 1 else 0 : last_run.start()]
    # A plain `Test-Cluster` reports unselected tests, too. They matter if the user chose them, or if one of them may have failed before.
    may_hide_failure = _SELECTION.search(f"{evidence.name}\n{output_of_last_run}") or _FAILED in text or _FAILED_TEST.search(text)
    decisive_flags = flags
    if not may_hide_failure:
        decisive_flags = [flag for flag in flags if flag != _PARTIAL]
    if _FAILED in flags:
        result = "failed"
    elif len(decisive_flags) == 1 and decisive_flags[0] in _RESULT_BY_APPROVAL and not _FAILED_TEST.search(output_of_last_run):
        result = _RESULT_BY_APPROVAL[decisive_flags[0]]
    else:
        raise UnreadableEvidence(_explain_doubt(flags), Place(evidence.name, source.line), _AGAIN)
    # The console wraps the path at any space.
    report = REPORT_NAME.search(" ".join(text[last_run.end() : last_run.end() + 2000].split()))
    name = report[1] if report else ""
    yield ValidationRun(name, time_in(name), source, result, is_partial=_PARTIAL in flags)


def _explain_doubt(flags: list[str]) -> str:
    if _PARTIAL in flags and all(flag in (*_RESULT_BY_APPROVAL, _PARTIAL) for flag in flags):
        return f"this validation left out some tests (`{_PARTIAL}`), so it does not show that a complete one passes"
    return "this result does not show that the validation passed: open the report, and set `cluster.validation` in a deployment file"


READER = Reader(name="validation-result", reads="the result that `Test-Cluster` prints", recognises=head_has(_RESULT), read=read)
