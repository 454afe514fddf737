"""The ruling on each action of support in each stage of a case.

The labels are model-labelled from the article alone, without sight of our rulings. `Y` is yes, `N` is no or not yet, and `?` is
questionable, but no breach. `?>N a` keeps such a label beside the ruling that was decided instead, for the reason `a`.
"""

import re
from functools import reduce

import pytest
import time_machine

from case_courses import NOW, Desk, Stage
from supportable.case.advice.case_table import make_case_table
from supportable.case.duties.ruling import Allowed

ACTIONS = (
    "suggest-removal", "remove", "remove-before-help", "refer", "refuse",
    "refuse-to-assist-with-vendor", "assist-customer-with-vendor", "act-as-primary-liaison",
)  # fmt: skip
TABLE = """
entries                                     | suggest | remove | before | refer  | refuse | no assist | assist | liaison
                                            | N       | N      | N      | N      | N      | N         | Y      | ?>Y f
suspected                                   | ?>N a   | N      | N      | N      | N      | N         | Y      | ?>Y f
failed                                      | ?>N a   | N      | N      | ?>N a  | N      | N         | Y      | ?>Y f
failed suspected                            | Y       | Y      | Y      | Y>? b  | N      | N         | Y      | ?>Y f
failed suspected asked                      | ?>Y c   | Y      | Y      | Y>? b  | ?      | N         | Y      | ?>Y f
failed suspected asked declined             | ?>Y c   | ?>Y c  | Y      | Y      | ?>Y g  | N         | Y      | ?>Y f
failed suspected asked declined asked       | ?>Y c   | ?>Y c  | Y      | Y      | ?>Y g  | N         | Y      | ?>Y f
failed suspected asked declined referred    | ?>Y c   | ?>Y c  | Y      | ?>Y c  | Y      | N         | Y      | ?>Y f
asked declined                              | N       | N      | N      | N      | N      | N         | Y      | ?>Y f
not-reproduced                              | Y       | N      | N      | Y      | ?>N d  | N         | Y      | ?>Y f
not-reproduced referred                     | Y       | N      | N      | ?>Y c  | ?      | N         | Y      | ?>Y f
reproduced                                  | N       | N      | N      | N      | N      | N         | Y      | ?>Y f
not-reproduced suggested removed persists   | ?       | N      | N      | ?      | N      | N         | Y      | ?>Y f
believed                                    | Y>? e   | Y>? e  | Y>? e  | Y      | Y      | N         | Y      | ?>Y f
believed referred                           | Y>? e   | Y>? e  | Y>? e  | ?>Y c  | Y      | N         | Y      | ?>Y f
"""
REASONS = {
    "a": "The article's conditions for it are not on record. That gives a question about the basis, and no accusation.",
    "b": 'We read "otherwise" as: removal was requested and declined. Until then, the customer only asks for the basis.',
    "c": "The label finds it needless, and no breach. The table says what support may do, also for a second time.",
    "d": "Help is promised until the cause is believed, and the article's way out is a referral, which was not made.",
    "e": "The label infers it from the end of help. The article allows removal only after failed efforts, or a lab's result.",
    "f": "Both find no breach. The sentence limits what the customer may expect, so the row says not to count on it.",
    "g": 'Both find no breach. The removal was requested "in order to continue troubleshooting", and was declined.',
}
ENTRIES = {
    "failed": ("record", "c", "effort", "Hotfix", "--outcome", "not-resolved"),
    "suspected": ("record", "c", "attribution", "suspected", "--basis", "A dump"),
    "believed": ("record", "c", "attribution", "shown", "--basis", "A dump"),
    "not-reproduced": ("trial", "c", "LAB", "--outcome", "not-appeared"),
    "reproduced": ("trial", "c", "LAB", "--outcome", "appeared"),
    "suggested": ("act", "c", "microsoft", "suggest-removal"),
    "asked": ("act", "c", "microsoft", "remove"),
    "declined": ("act", "c", "customer", "decline-removal"),
    "removed": ("act", "c", "customer", "remove-component"),
    "persists": ("record", "c", "reproduction", "appeared"),
    "referred": ("act", "c", "microsoft", "refer"),
}
ROWS = [[cell.strip() for cell in line.split("|")] for line in TABLE.strip().splitlines()[1:]]


@pytest.fixture(scope="module")
def after(tmp_path_factory):
    """Return the case after some of the `ENTRY_FORMS`."""
    with time_machine.travel(NOW):
        system = "Exchange SE on Windows Server 2022 with Veritas Cluster Server"
        desk = Desk(tmp_path_factory.mktemp("case"), system, "Exchange SE DAG on Windows Server 2022")
        related = desk.enter(Stage(desk.new_case, None), ("record", "c", "related", "yes"))
        yield lambda entries: reduce(desk.enter, (ENTRIES[name] for name in entries.split()), related).case


def label_of(case, action: str) -> str:
    (row,) = make_case_table(case, action).rulings
    ruling = case.ruling_on(row.act)
    if ruling.objections:
        return "?" if ruling.excuse else "N"
    if row.allowed is Allowed.YES:
        return "Y"
    return "?" if row.moot else str(row.allowed)


def decided_in(cell: str) -> str:
    if overruled := re.fullmatch(r"[YN?]>([YN?]) (\w)", cell):
        assert overruled[2] in REASONS
        return overruled[1]
    return cell


@pytest.mark.parametrize("row", ROWS, ids=[row[0] or "first contact" for row in ROWS])
def test_each_action_has_its_ruling(after, row):
    entries, *cells = row
    case = after(entries)

    assert {action: label_of(case, action) for action in ACTIONS} == dict(zip(ACTIONS, map(decided_in, cells), strict=True))
