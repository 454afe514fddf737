"""`supportable explain --why-not full cluster.yaml`: which of the vendors' rules would have to change for a system to reach that level?

Exits with 3 if no document covers the system, and otherwise with 0.
"""

import argparse

from supportable.cli.given_system import spell_arguments
from supportable.cli.question import read_policy_query
from supportable.cli.terminal import MET, NOTHING, print_report, width
from supportable.errors import require_choice

LEVELS = ("full", "limited")


def arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments that `explain --why-not` has beside those of `explain`."""
    parser.add_argument(
        "--why-not", metavar="LEVEL", help="show which rules would have to change for the deployment at PATH to reach LEVEL"
    )
    parser.add_argument("--format", metavar="FORMAT", default="text", help="with --why-not: text or json (default: text)")


def run(options: argparse.Namespace) -> int:
    """Print the rule changes that would reach the level."""
    from supportable.policy.engine.clauses import Level
    from supportable.waivers import why_not

    require_choice(options.why_not, LEVELS, "support level")
    require_choice(options.format, why_not.FORMATS, "format")
    result = why_not.why_not(options.words, Level[options.why_not.upper()], read_policy_query(options))
    print_report(why_not.render(result, options.format, width(), spell_arguments(options.words, options)))
    return MET if result.is_covered else NOTHING
