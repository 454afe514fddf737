"""The fix for an end of support names a release, and keeps all else that its pack says."""

from supportable import Advisor


def test_only_the_move_of_a_fix_is_replaced():
    """A pack without a `move` loses no sentence."""
    [problem] = Advisor().check({"os": "Debian 12", "cluster": "none"}, as_of="2026-12-28").answer.findings
    own = problem._replace(fix="Open a ticket, e.g. by mail. Attach the report.", move="")

    assert problem.fix.count("Move ") == 1 and "Debian 13" in problem.fix and "Debian LTS, while it lasts" in problem.fix
    assert own.with_move("Move to Debian 13.").fix == f"Move to Debian 13. {own.fix}"
