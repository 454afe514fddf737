"""Renders the check of a system (a `Judgement`) as JUnit XML, which CI servers show as test results.

Usually the first suite has the test case `answer`, for the system as a whole, and one case for each open question. Then each vendor has
a suite with its problems and passed checks. A case fails only if the check does not pass, and then `answer` always does.

With `full`, or for selected documents, the suites are the vendors' strict verdicts, which assume nothing. Each finding (the outcome of
one requirement or recommendation) is then a case. JUnit has no "unknown" result, so an undecided rule is a failure of type `unknown`.

There is no timestamp, so the output is deterministic.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple
from xml.etree import ElementTree

from supportable.answer.age import describe_dates_age
from supportable.answer.answer import Answer
from supportable.answer.gate import GateResult
from supportable.answer.judgement import Judgement, list_unchecked_sources
from supportable.answer.output.stack_words import describe_stack
from supportable.errors import SupportableError
from supportable.evidence.output.formatting import format_fact
from supportable.evidence.waiver import Waiver
from supportable.facts.fact import Source
from supportable.facts.fields import collect_hint
from supportable.formatting.words import printable
from supportable.report import alerts
from supportable.report.content import describe_advice_state, describe_subject
from supportable.report.sarif import JUDGED_KINDS
from supportable.report.sarif_locations import locate_error, locate_finding
from supportable.report.system_rows import make_row
from supportable.verdict.judge import Finding, Verdict
from supportable.verdict.words import answer_for_programs, cite_clause, describe_table_rows, describe_waiver_status, name_fact

Locate = Callable[[Finding | None], Source | None]
"""Gives the file and line for a finding, or for the answer as a whole."""


class CaseResult(NamedTuple):
    """The result of a test case: `tag` is failure, error, skipped, or empty for a pass."""

    tag: str
    kind: str
    message: str


_PASSED = CaseResult("", "", "")


def render(judgement: Judgement, full: bool = False, outcome: GateResult | None = None, places: Mapping[str, str] | None = None) -> str:
    """Return the XML document. `outcome` is the result behind the exit code, and `places` has the files' paths in the repository."""
    return render_suites(judgement.deployment.name, _list_suites(judgement, full, outcome, places or {}))


def _list_suites(judgement: Judgement, full: bool, outcome: GateResult | None, places: Mapping[str, str]) -> list[ElementTree.Element]:
    locate = partial(locate_finding, judgement, places=places)
    if judgement.empty or (alerts.is_answered(judgement) and not full):
        suites = list(_suites_of_answer(judgement, outcome or alerts.default_result(judgement), locate))
    else:
        suites = [_strict_suite(verdict, judgement, locate) for verdict in judgement.verdicts]
    return suites or [
        _suite("supportable", {}, (), ["no policy pack was selected", *_list_notes(judgement, list_unchecked_sources(judgement))])
    ]


def make_system_suite(
    name: str, judgement: Judgement, outcome: GateResult, places: Mapping[str, str], *, full: bool
) -> ElementTree.Element:
    """Return one suite with all cases of a system, for a report on several."""
    suites = _list_suites(judgement, full, outcome, places)
    cases = [case for suite in suites for case in suite.iter("testcase")]
    for case in cases:
        # Some viewers ignore suites, and merge the cases that have the same class and name.
        case.set("classname", f"{printable(name)}: {case.get('classname')}")
    properties = {}
    if answer := judgement.answer:
        row = make_row(answer)
        properties = _properties(judgement, answer.status, answer.headline) | {"group": row.group.value, "cause": row.text}
    return _suite(name, properties, cases, suites[0].findtext("system-out", "").splitlines())


def render_failure(path: str, error: SupportableError) -> str:
    """Return the document for a deployment that could not be checked."""
    return render_suites(path, [make_failed_suite("supportable", path, error)])


def make_failed_suite(name: str, path: str, error: SupportableError) -> ElementTree.Element:
    """Return the suite of a deployment that could not be checked: the case `answer` fails."""
    lines = str(error).splitlines()
    result = CaseResult("failure", "unknown", f"Could not be checked: {lines[0]}")
    case = _case(name, "answer", result, lines[1:], locate_error(path, error))
    return _suite(name, {}, [case], lines)


def render_suites(name: str, suites: Sequence[ElementTree.Element]) -> str:
    """Return the XML document with these suites."""
    root = ElementTree.Element("testsuites", {"name": printable(f"supportable: {name}")})
    for key in ("tests", "failures", "errors", "skipped"):
        root.set(key, str(sum(int(suite.get(key, "0")) for suite in suites)))
    root.extend(suites)
    ElementTree.indent(root)
    return '<?xml version="1.0" encoding="UTF-8"?>\n' + ElementTree.tostring(root, encoding="unicode") + "\n"


def _suites_of_answer(judgement: Judgement, outcome: GateResult, locate: Locate) -> Iterator[ElementTree.Element]:
    answer, all_alerts = judgement.answer, alerts.alerts_of(judgement)
    headline = answer.headline if answer is not None else alerts.NO_FACTS_TEXT
    properties = _properties(judgement, answer.status if answer is not None else "nothing", headline)
    worst = next((alert.level for alert in all_alerts if alert.level), "unknown")
    overall_result = _PASSED if outcome == GateResult.MET else CaseResult("failure", worst, headline)
    reasons = [alert.text for alert in all_alerts]
    if why_not_accepted := alerts.explain_not_passed(judgement, outcome):
        reasons.append(why_not_accepted)
    first_finding = all_alerts[0].finding if all_alerts else None
    cases = [_case("supportable", "answer", overall_result, reasons, locate(first_finding))]
    cases += [_alert_case(alert, outcome, locate) for alert in all_alerts if alert.problem is None]
    details = [*answer.details, *(row.sentence for row in describe_stack(answer))] if answer else []
    notes = [headline, *details, *_list_notes(alerts.with_involved_vendors(judgement), alerts.list_not_checked(judgement))]
    yield _suite("supportable", properties, cases, notes)
    if answer is None:
        return
    for verdict in judgement.verdicts:
        vendor_cases = []
        for alert in all_alerts:
            if alert.problem and alert.problem.issuer == verdict.issuer:
                vendor_cases.append(_alert_case(alert, outcome, locate))
        vendor_cases += _passed_cases(answer, verdict)
        if vendor_cases:
            yield _suite(verdict.issuer, properties, vendor_cases, [headline])


def _alert_case(alert: alerts.Alert, outcome: GateResult, locate: Locate) -> ElementTree.Element:
    result = CaseResult("skipped" if outcome == GateResult.MET else "failure", alert.level or "unknown", alert.text)
    if alert.problem is None:
        return _case("supportable", f"{alert.rule}: {alert.about}" if alert.about else alert.rule, result, alert.details, locate(None))
    places = []
    for place in alert.problem.where:
        if place.file:
            places.append(f"{place.file}:{place.line}" if place.line else place.file)
    classname = _class_of(alert.finding) if alert.finding else alert.problem.issuer
    return _case(classname, alert.rule, result, [*alert.details, *places], locate(alert.finding))


def _passed_cases(answer: Answer, verdict: Verdict) -> Iterator[ElementTree.Element]:
    """Yield a case for each passed or waived check."""
    failed = {problem.clause for problem in answer.findings}
    of_vendor = [check for check in answer.fine if check.issuer == verdict.issuer]
    passed = {check.clause: check for check in of_vendor if check.clause not in failed}
    if not passed:
        return
    for finding in verdict.opened_findings:
        if check := passed.get(finding.clause.id):
            result = CaseResult("skipped", "waiver", check.text) if check.by_waiver else _PASSED
            yield _case(_class_of(finding), check.clause, result)


def _strict_suite(verdict: Verdict, judgement: Judgement, locate: Locate) -> ElementTree.Element:
    # A waiver is a vendor's written exception to a rule. One that `leaves` a lower level of support does not excuse the failure.
    valid_waivers = [status.waiver for status in judgement.waivers if status.counts]
    excusing_waivers = {waiver.clause: waiver for waiver in valid_waivers if not waiver.leaves}
    cases = []
    for finding in verdict.findings:
        if finding.clause.kind not in JUDGED_KINDS:
            continue
        result = _result_of_finding(finding, excusing_waivers.get(finding.clause.id))
        if result.tag in ("failure", "error"):
            cases.append(_case(_class_of(finding), finding.clause.id, result, _explain_finding(finding), locate(finding)))
        else:
            cases.append(_case(_class_of(finding), finding.clause.id, result))
    notes = _list_notes(judgement, list_unchecked_sources(judgement))
    return _suite(verdict.issuer, _properties(judgement, answer_for_programs(verdict), verdict.label), cases, notes)


def _properties(judgement: Judgement, answer: str, label: str) -> dict[str, str]:
    return {"deployment": judgement.deployment.name, "as_of": judgement.as_of, "known": judgement.known, "answer": answer, "label": label}


def _suite(name: str, properties: Mapping[str, str], cases: Sequence[ElementTree.Element], notes: list[str]) -> ElementTree.Element:
    tags = [result.tag for case in cases for result in case]
    counts = {key: str(tags.count(tag)) for key, tag in (("failures", "failure"), ("errors", "error"), ("skipped", "skipped"))}
    suite = _element("testsuite", name=name, tests=str(len(cases)), **counts, time="0")
    if properties:
        ElementTree.SubElement(suite, "properties").extend([_element("property", name=key, value=text) for key, text in properties.items()])
    suite.extend(cases)
    ElementTree.SubElement(suite, "system-out").text = "\n".join(map(printable, notes))
    return suite


def _class_of(finding: Finding) -> str:
    return f"{finding.pack.issuer}.{finding.clause.citation.document}"


def _case(classname: str, name: str, result: CaseResult, details: Sequence[str] = (), source: Source | None = None) -> ElementTree.Element:
    case = _element("testcase", classname=classname, name=name, time="0")
    if result.tag == "skipped":
        case.append(_element("skipped", message=result.message))
    elif result.tag:
        failure = _element(result.tag, type=result.kind, message=result.message)
        # GitLab shows only the text, so that repeats the message.
        new_details = [line for line in details if line.rstrip(".") not in result.message]
        failure.text = "\n".join(map(printable, [result.message, *new_details]))
        case.append(failure)
        if source is not None:
            case.attrib.update(file=printable(source.file), line=str(source.line))
    return case


def _result_of_finding(finding: Finding, waiver: Waiver | None) -> CaseResult:
    clause = finding.clause
    if waiver is not None and finding.outcome in ("false", "unknown") and not finding.error:
        state = "failed" if finding.outcome == "false" else "not checked"
        message = f"{state}, by waiver {waiver.reference} of {waiver.issuer} until {waiver.until}: {clause.says}"
        return CaseResult("skipped", "waiver", message)
    if finding.error:
        return CaseResult("error", "clause-error", f"the rule could not be evaluated: {finding.error}")
    if finding.outcome == "not-applicable":
        return CaseResult("skipped", "not-applicable", "does not apply")
    if clause.kind == "recommendation":
        # A recommendation never lowers a level, so it does not fail a build either.
        if finding.outcome == "true":
            return _PASSED
        return CaseResult("skipped", finding.outcome, f"recommended, {describe_advice_state(finding)}: {clause.says}")
    tier = finding.pack.tier(clause.caps or "")
    if finding.outcome == "false":
        message = f"failed, support level {tier.level.word} ({tier.label}): {describe_subject(finding)}"
        return CaseResult("failure", tier.level.word, message)
    if finding.harmless:
        return CaseResult("skipped", "unknown", "not known whether it applies, but it cannot fail")
    if finding.outcome == "unknown":
        return CaseResult("failure", "unknown", f"not checked; if it fails, support level {tier.level.word} ({tier.label}): {clause.says}")
    return _PASSED


def _explain_finding(finding: Finding) -> list[str]:
    """Return the lines below a failure: the vendor's words, the facts with their sources, and what is missing."""
    quote, place = cite_clause(finding.clause, finding.pack)
    lines = [f'"{quote}"' if quote else finding.clause.says, place, *describe_table_rows(finding)]
    for read in finding.facts:
        lines.append(f"{name_fact(read)} = {format_fact(read.fact)}")
        lines += [f"  {source}" for source in read.fact.sources]
    for read in finding.missing:
        lines.append(f"missing: {name_fact(read)}")
        lines.append(f"  to find out: {collect_hint(read.field)}")
    return lines


def _list_notes(judgement: Judgement, unchecked: Sequence[tuple[str, str]]) -> list[str]:
    """Return the notes of a suite: unread files, what was not checked, the state of each waiver, and the age of the dates."""
    lines = [f"not read: {unread.file}: {unread.reason}" for unread in judgement.unread]
    lines += [f"not checked: {what}: {reason}" for what, reason in unchecked]
    lines += [
        f"waiver {waiver.waiver.reference} for {waiver.waiver.clause}: {describe_waiver_status(waiver, judgement.verdicts)}"
        for waiver in judgement.waivers
    ]
    dates_age = describe_dates_age(judgement.answer.policy_data) if judgement.answer else ""
    lines = lines or ["all input files were read"]
    return [*lines, dates_age] if dates_age else lines


def _element(tag: str, **attributes: str) -> ElementTree.Element:
    # `printable` leaves no control character, surrogate or noncharacter, which XML 1.0 forbids.
    return ElementTree.Element(tag, {name: printable(value) for name, value in attributes.items()})
