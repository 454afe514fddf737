"""`supportable check --change`: compares a deployment before and after a change, such as a move to another release.

The exit code follows the effect: 0 if support gets better or stays the same, 10 if it gets worse, and 11 if that is unknown.
`ask` uses the same comparison for a question such as "Can I upgrade RHEL 8 to RHEL 9?".
"""

import argparse
from collections.abc import Sequence
from pathlib import Path

from supportable.answer.gate import answer_meets
from supportable.change.asked import AskedChange, cluster_asked
from supportable.change.make import FORMATS, CheckedChange, compare_change
from supportable.change.parts import Effect
from supportable.checking import check
from supportable.cli.terminal import MET, NOT_MET, UNDECIDED, colour, exit_code, print_report, width
from supportable.errors import UsageError
from supportable.evidence.read import Reading, read_evidence
from supportable.facts.deployment import Deployment
from supportable.facts.extras import NO_EXTRAS
from supportable.files.save import save_text
from supportable.formatting.words import printable
from supportable.policy.cache import Cache
from supportable.policy.engine.compile import Compiled
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.report.rendering import render

EXIT_CODES = {Effect.BETTER: MET, Effect.SAME: MET, Effect.WORSE: NOT_MET, Effect.UNKNOWN: UNDECIDED}


def run(options: argparse.Namespace, question: PolicyQuery, outputs: Sequence[tuple[str, Path]]) -> int:
    """Print the comparison, write the requested files, and return the exit code."""
    _refuse_other_options(options, [options.format, *(form for form, _ in outputs)])
    comparison = _compare(check.interpret_remarks(read_evidence(options.paths)), options.change, options, question)
    for form, path in outputs:
        save_text(path, _report(comparison, form, full=options.full))
    _print(comparison, options)
    return MET if options.exit_zero else EXIT_CODES[comparison.effect]


def run_for_question(asked_change: AskedChange, options: argparse.Namespace, question: PolicyQuery) -> int | None:
    """Print the comparison for `ask`. Return `None` instead unless the words name one cluster and all of them are recognised.

    The exit code is never better than that of the answer afterwards.
    """
    deployment = cluster_asked(asked_change, question.as_of)
    if deployment is None or options.format not in FORMATS or question.documents:
        return None
    try:
        comparison = _compare(Reading(deployment, read=(), unread=()), asked_change.changes, options, question)
    except UsageError:
        return None
    _print(comparison, options)
    afterwards = answer_meets(comparison.judgement, "full", accept_assumptions=options.accept_assumptions)
    if options.exit_zero:
        return MET
    code_of_effect = EXIT_CODES[comparison.effect]
    return exit_code(afterwards) if code_of_effect == MET else code_of_effect


def _compare(reading: Reading, changes: Sequence[str], options: argparse.Namespace, question: PolicyQuery) -> CheckedChange:
    # Usually only the policy packs that concern the deployment are loaded. But a waiver (a vendor's written exception) may be for any
    # rule, and an extra (such as a line about a server outside the cluster) may be about any release.
    needs_all = bool(reading.waivers) or reading.asides != NO_EXTRAS
    cache = Cache(question.cache)

    def packs_for(query: PolicyQuery, deployment: Deployment) -> list[Compiled]:
        return compiled_packs(query, None if needs_all else deployment, cache)

    return compare_change(reading, changes, question, packs_for, issuers=options.issuer)


def _report(comparison: CheckedChange, form: str, columns: int = 80, *, coloured: bool = False, full: bool) -> str:
    details = "\n" + render(comparison.judgement, form, columns, coloured) if full and form == "text" else ""
    return comparison.render(form, width=columns, colour=coloured) + details


def _print(comparison: CheckedChange, options: argparse.Namespace) -> None:
    if options.quiet:
        print_report(f"{printable(comparison.judgement.deployment.name)}: {printable(comparison.headline)}\n")
    else:
        print_report(_report(comparison, options.format, width(), coloured=colour(), full=options.full))


def _refuse_other_options(options: argparse.Namespace, forms: Sequence[str]) -> None:
    incompatible = {
        "--each": options.each,
        "--skip-unrelated": options.skip_unrelated,
        "--document": options.document,
        "--report-wrong": options.report_wrong,
        "--require": options.require != "full",
    }
    for name, is_given in incompatible.items():
        if is_given:
            raise UsageError(f"`{name}` cannot be used with `--change`", hint=f"omit `{name}`")
    for form in forms:
        if form not in FORMATS:
            raise UsageError(f"`--change` cannot be reported as {form}", hint=f"use {' or '.join(FORMATS)}")
