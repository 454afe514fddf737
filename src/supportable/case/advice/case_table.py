"""Makes the table of what a vendor's support may demand in a stored case, after all that was recorded in it.

It has the rows of `table.py`, one for each kind of demand, such as "remove" or "refer". There they are for a new case; here they follow the
record. A removal that depends on failed efforts and a suspicion, for example, is allowed once both are recorded.
"""

from supportable.case.advice.advice import find_act
from supportable.case.advice.support_process import make_situation
from supportable.case.advice.table import DemandTable, list_rows, tabulate
from supportable.case.duties.actions import act_words
from supportable.case.log.case_file import CaseFile
from supportable.case.short_texts import one_line


def make_case_table(case: CaseFile, demand: str = "") -> DemandTable:
    """Rule on each kind of demand, or on one, by the policy that the case was opened under."""
    component = case.component if case.has_component else None
    components = case.components if component else ()
    situation = make_situation(case.policy, case.verdict, case.answer, component, components, case.duties)
    # Most rules hold only while a case is open, so a closed one shows its last state.
    state = case.ledger.state._replace(is_open=True, end="")
    acts = [find_act(demand, case.duties, case.component)] if demand else []
    table = tabulate(situation, list_rows(situation._replace(is_case=True), state, acts))
    if demand and not table.known:
        action = act_words(acts[0], case.component)
        table = table._replace(headline=f"No rule is known on whether support may {action}", sources=())
    moment = "as it stands" if case.ledger.state.is_open else "as it stood when it was closed"
    return table._replace(headline=one_line(f"{table.headline} (case {case.id}, {moment})"), notes=() if demand else table.notes)
