"""Opens a stored support case from the advice on a demand, so that the user need not type its facts again.

The case gets the vendor and the third-party product of the advice, and its first entries record what support demanded. `at` is the present
time, and `opening.when` the time of the demand, if known.
"""

from supportable.case.advice.advice import DemandAdvice
from supportable.case.advice.related import state_before
from supportable.case.advice.table import DemandTable
from supportable.case.casework import CaseOpening, open_case, record_entry
from supportable.case.duties.actions import CUSTOMER, PROVIDER, is_burden
from supportable.case.log.case_file import CaseFile
from supportable.case.log.command_types import EntryDetails, PerformAct, RecordEntry
from supportable.case.stores.store import CaseStore
from supportable.errors import UsageError


def open_case_from(store: CaseStore, advice: DemandAdvice, opening: CaseOpening, at: str, entry_details: EntryDetails) -> CaseFile:
    """Open a case with the facts of the advice, and record the demand and its grounds at the time of the opening."""
    opening = _complete_opening(opening, advice, at)
    case = open_case(store, opening, at, entry_details)
    if state_before(advice.act).has_other_vendor:
        # An action such as refusing to assist with the product's maker shows that this maker is involved already.
        involved = RecordEntry("vendor", CUSTOMER, opening.when, {"text": case.component.vendor})
        case = record_entry(store, case, involved, at, entry_details=entry_details)
    case = record_entry(store, case, PerformAct(PROVIDER, advice.act, opening.when), at, entry_details=entry_details)
    if advice.grounds and is_burden(advice.act):
        grounds = RecordEntry("grounds", PROVIDER, opening.when, {"grounds": " ".join(advice.grounds)})
        case = record_entry(store, case, grounds, at, entry_details=entry_details)
    return case


def open_unclear_case(
    store: CaseStore, advice: DemandTable, support_words: str, opening: CaseOpening, at: str, entry_details: EntryDetails
) -> CaseFile:
    """Open a case that notes what support said, and records no demand. The case's next step then asks which demand it was."""
    opening = _complete_opening(opening, advice, at)._replace(has_unclear_demand=True)
    case = open_case(store, opening, at, entry_details)
    return record_entry(store, case, RecordEntry("note", CUSTOMER, opening.when, {"text": support_words}), at, entry_details=entry_details)


def _complete_opening(opening: CaseOpening, advice: DemandAdvice | DemandTable, at: str) -> CaseOpening:
    if advice.choices:
        names = ", ".join(choice.name for choice in advice.choices)
        raise UsageError("a case needs the product and the vendor of the demand", hint=f"choose among: {names}")
    return opening._replace(
        issue=opening.issue.strip(),
        may_lack_issue=True,
        issuer=advice.issuer,
        # The clock of whoever sent a mail may be ahead.
        when=min(opening.when or at, at),
        suspects=(advice.component,) if advice.component else (),
    )
