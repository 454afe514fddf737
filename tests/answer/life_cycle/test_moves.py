"""The fix for an end of support names a release, and keeps all else that its pack says."""

from supportable import Advisor


def test_only_the_move_of_a_fix_is_replaced():
    """A pack without a `move` loses no sentence."""
    facts = {"application": "MariaDB 10.5", "os": "Debian 13", "cluster": "none"}
    [problem] = Advisor().check(facts, as_of="2026-12-28").answer.findings
    own = problem._replace(fix="Open a ticket, e.g. by mail. Attach the report.", move="")

    assert problem.fix.count("Move ") == 1 and "MariaDB 12.3" in problem.fix and "Enterprise subscription" in problem.fix
    assert own.with_move("Move to MariaDB 12.3.").fix == f"Move to MariaDB 12.3. {own.fix}"
