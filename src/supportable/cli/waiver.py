"""`supportable waiver request CLAUSE PATH`: drafts a letter that asks a vendor for a waiver, a written exception to one rule (clause).

The letter goes to standard output or a file. If other rules also keep the system from being supported, standard error names them.
"""

import argparse
import sys
from pathlib import Path

from supportable.cli.question import policy_query_arguments, read_policy_query
from supportable.cli.terminal import MET, Command, print_report, write_draft
from supportable.cli.why_not import LEVELS
from supportable.errors import require_choice


def commands() -> dict[str, Command]:
    """Return the commands of this group."""
    return {"request": Command("write a letter that asks a vendor for an exception to one rule", _request_arguments, _request)}


def _request_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("clause", metavar="CLAUSE", help="the id of a blocking rule, as listed by `supportable explain --why-not`")
    parser.add_argument("paths", metavar="PATH", nargs="+", help="evidence of one deployment, as for `check`")
    parser.add_argument("--to", metavar="LEVEL", default="full", help="the level to request: full or limited (default: full)")
    policy_query_arguments(parser)
    parser.add_argument("-o", "--output", metavar="FILE", help="write the letter to FILE instead of standard output")


def _request(options: argparse.Namespace) -> int:
    from supportable.policy.engine.clauses import Level
    from supportable.waivers import why_not

    require_choice(options.to, LEVELS, "support level to request")
    letter = why_not.request(options.clause, options.paths, Level[options.to.upper()], read_policy_query(options))
    if options.output:
        write_draft(Path(options.output), letter.text)
    else:
        print_report(letter.text)
    if letter.others:
        sys.stderr.write(f"supportable: other blocking rules, not covered by this letter: {', '.join(letter.others)}\n")
    return MET
