"""`supportable check`: its arguments, and the choice between its modes.

A *deployment* is one cluster or machine, read from the given files. `check cluster.yaml` says whether it is supported (`one.py`),
`check --each a.yaml b.yaml` gives one line for each (`each.py`), and `--change` compares before and after a change (`change.py`).
"""

import argparse
from collections.abc import Sequence
from pathlib import Path

from supportable.cli.fail_on import add_fail_on, refuse_fail_on_with
from supportable.cli.question import issuers_argument, policy_query_arguments, read_policy_query
from supportable.cli.terminal import outputs_argument, parse_output, settings
from supportable.errors import SupportableError, UsageError, require_choice
from supportable.policy.question import PolicyQuery
from supportable.report import FORMATS

_FORMAT_BY_SUFFIX = {
    ".txt": "text",
    ".json": "json",
    ".jsonl": "jsonl",
    ".md": "markdown",
    ".html": "html",
    ".sarif": "sarif",
    ".xml": "junit",
}
_FORMATS = (*FORMATS, "jsonl")
_LEVELS = ("full", "limited", "unsupported")


def arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    add = parser.add_argument
    add("paths", metavar="PATH", nargs="+", help="a deployment file, evidence file, folder, zip or tar; all form one deployment")
    policy_query_arguments(parser)
    add(
        "--change",
        action="append",
        default=[],
        metavar="CHANGE",
        help="compare with the system after this change: a product and release, a component, or FIELD=VALUE (repeatable)",
    )
    add_fail_on(
        parser,
        "0 supported without assumptions; 10 not supported, or limited; 11 supported with assumptions (see --accept-assumptions), "
        "ended unless extended, or undecided",
    )
    add("--require", metavar="LEVEL", default="full", help="the lowest level that passes: full, limited, unsupported (default: full)")
    add("--format", metavar="FORMAT", default="text", help=f"output format: {', '.join(_FORMATS)} (default: text)")
    outputs_argument(parser, "also write FILE, in the format of its extension, or FORMAT:FILE (repeatable)")
    issuers_argument(parser, "apply only this vendor's rules, such as microsoft (repeatable)")
    add("--full", action=argparse.BooleanOptionalAction, default=settings().full, help="also show all assumptions, facts and sources")
    add("--quiet", action="store_true", help="print one line")
    add("--report-wrong", metavar="FILE", help="write the facts and the answer without names, to report a wrong answer to the project")
    add(
        "--each",
        action="store_true",
        help="check each PATH as a separate deployment and print one line for each; PATH may be a pattern, such as '**/deployment.yaml'; "
        "every format but json and html can hold several",
    )
    add("--skip-unrelated", action="store_true", help="with --each, skip files that describe no deployment, such as Kubernetes manifests")
    add("--accept-assumptions", action="store_true", help="exit with 0 even if the answer depends on assumptions")
    add("--exit-zero", action="store_true", help="exit with 0 whatever the answer")


def run(options: argparse.Namespace) -> int:
    """Print the answer, write the requested files, and return the exit code."""
    outputs: list[tuple[str, Path]] = []
    try:
        for text in options.output:
            outputs.append(parse_output(text, _FORMAT_BY_SUFFIX))
        return _run(options, outputs)
    except BrokenPipeError:
        # The reader of the output has gone (`| head`). The check did not fail.
        raise
    except (SupportableError, OSError) as error:
        from supportable.cli.failed_reports import report_failure

        # Otherwise CI would take the report of an earlier run for the result.
        report_failure(error, options, outputs)
        raise


def _run(options: argparse.Namespace, outputs: Sequence[tuple[str, Path]]) -> int:
    query = read_policy_query(options)
    require_choice(options.require, _LEVELS, "level")
    require_choice(options.format, _FORMATS, "format")
    refuse_fail_on_with(options, {"--document": options.document, "--change": options.change})
    formats = {options.format} | {form for form, _ in outputs}
    if options.document and "jsonl" in formats:
        raise UsageError("`jsonl` has only answers, and `--document` gives none", hint="use `--format json` for the strict verdicts")

    # Each mode is imported when it is used, so that `--help` and the other modes start fast.
    if options.change:
        from supportable.cli.check import change

        return change.run(options, query, outputs)
    if options.each:
        from supportable.cli.check import each

        return each.run(options, query, outputs)
    if options.skip_unrelated:
        raise UsageError("`--skip-unrelated` needs `--each`")
    return _check_together(options, query, outputs)


def _check_together(options: argparse.Namespace, query: PolicyQuery, outputs: Sequence[tuple[str, Path]]) -> int:
    """Read all paths as one deployment. If they turn out to be several, `--fail-on` treats them as `--each` does."""
    from supportable.cli.check import one
    from supportable.evidence.read import read_evidence, read_for_gate

    reading = read_for_gate(options.paths) if options.fail_on else read_evidence(options.paths)
    if options.fail_on and reading.systems:
        from supportable.cli.check import each

        return each.run_on_reading(reading, options, query, outputs)
    return one.run(options.paths, reading, options, query, outputs)
