"""A case follows KB 810986 from a forbidden demand to the packet, also on a release that has ended."""

import json
import random
import re
import zipfile

import pytest

from cases import FULL, at, duties, opened, recorded
from shipped import CACHE
from supportable.ask.system_description import read_description
from supportable.case.casework import CaseOpening, open_case
from supportable.case.duties.actions import CUSTOMER, PROVIDER, REMOVAL_REQUESTS
from supportable.case.duties.ruling import Allowed, ruling_on
from supportable.case.letters.letter_due import choose_letter
from supportable.case.log.command_types import CloseCase, PerformAct, RecordEntry, RecordTrials
from supportable.case.log.compliance import find_compliance_problems
from supportable.case.log.state import ledger_of
from supportable.case.stores.places import open_store
from supportable.policy.question import PolicyQuery

DAY = "2026-12-29"
LABS = {
    "Exchange SE on Windows Server 2022": "Exchange SE DAG on Windows Server 2022",
    "Exchange 2019 on Windows Server 2019": "Exchange 2019 CU15 DAG on Windows Server 2019",
    "Exchange 2003 on Windows Server 2003": (
        "Exchange 2003 Enterprise on MSCS on Windows Server 2003 Enterprise, in the Windows Catalog as a cluster"
    ),
}
COMPLYING = {
    "customer remove-component": REMOVAL_REQUESTS,
    "reproduction not-appeared": ("request-reproduction", "require-reproduction"),
    "customer engage-vendor": ("refer-to-cluster-vendor",),
    "--end unresolved": ("refuse-help", "end-help"),
}
"""The demands with which a command complies."""
ENTRIES = (
    *(PerformAct(PROVIDER, act, at(1)) for acts in COMPLYING.values() for act in acts),
    *(PerformAct(CUSTOMER, act, at(1)) for act in ("decline-removal", "remove-component", "restore-component")),
    *(RecordEntry("effort", PROVIDER, at(1), {"effort": "restart", "outcome": outcome}) for outcome in ("pending", "not-resolved")),
    *(
        RecordEntry("attribution", PROVIDER, at(1), {"attribution": cause, "basis": "a dump"})
        for cause in ("suspected", "shown", "unrelated")
    ),
    RecordTrials(FULL, "not-appeared", PROVIDER, at(1), 29),
)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("system", LABS)
def test_a_case_never_proposes_to_comply_with_a_forbidden_demand(system, tmp_path):
    """Whatever was recorded, such a step needs a demand that `advise` does not forbid. A proposed objection can be written."""
    question = PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)
    reading = read_description(f"{system} with Veritas Cluster Server", question)
    store = open_store(str(tmp_path / "cases.sqlite"))
    new = open_case(store, CaseOpening(reading, "Databases dismount", question, related="yes"), at(0))
    store.close()
    choices, objections, complied = random.Random(1), 0, 0
    for _ in range(200):
        entries = choices.choices(ENTRIES, k=choices.randint(1, 7))
        log = recorded(new.log, *entries, duties_of_case=new.duties)
        case = new._replace(log=log, ledger=ledger_of(log))
        step, state = case.next_step(), case.ledger.state
        for command, acts in COMPLYING.items():
            rulings = [ruling_on(case.duties, state, act, case.component) for act in acts if (PROVIDER, act) in state.done]
            if command in step.command + step.other_command:
                complied += 1
                assert {bool(ruling.compliance_problems) and ruling.allowed for ruling in rulings} != {Allowed.NO}, entries
        if step.is_objection:
            objections += 1
            assert choose_letter(case, "objection").due, entries

    assert complied and bool(objections) == ("SE" in system), "after the end of support, nothing is objected to"


@pytest.mark.system("a long scenario of cases")
@pytest.mark.parametrize("system", LABS)
def test_the_steps_lead_from_the_objection_to_a_short_packet(system, typed):
    """A lab of the same release counts. The summary has the basis, and cites only the article."""

    def step_after(line):
        return json.loads(typed(f"case {line} --format json").stdout)["case"]["next_step"]

    first = step_after(f"advise '{system} with Veritas Cluster Server' --demand remove-before-help --open --name c --as-of {DAY}")
    if "SE" in system:
        assert first["asks_for_grounds"]
        objection = step_after("record c grounds none")
        assert "is against that policy" in typed(objection["other_command"].removeprefix("supportable ")).stdout
    else:
        assert "On what terms can you help?" in " ".join(typed("case letter c").stdout.split())
    after_effort = step_after("record c effort 'moved the database' --outcome not-resolved")["command"]
    assert ("attribution suspected" if "SE" in system else "decline-removal") in after_effort
    # With both grounds, the demand is allowed, and waits for its answer.
    assert step_after("record c attribution suspected --basis 'had.exe holds the volume'")["command"].endswith("decline-removal")
    tried = typed(f"case trial c '{LABS[system]}' --role reference --outcome not-appeared --count 29").stdout
    assert ("apart from the end of support" in " ".join(tried.split())) == ("SE" not in system)
    assert json.loads(typed("case refer c --format json").stdout)["objections"] == []

    typed("case packet c -o packet.zip")
    page = zipfile.Path("packet.zip", "packet.html").read_text(encoding="utf-8")
    text = re.sub("<[^>]*>", " ", page.partition("<body")[2])
    assert len(text.split()) < 450 and set(re.findall(r"KB\d+", text)) == {"KB810986"}
    assert all(part in text for part in ("had.exe holds", "moved the database", "0 of 29 trials", system.partition(" on ")[2]))


@pytest.mark.system("a long scenario of cases")
@pytest.mark.parametrize(
    ("system", "lab"),
    [
        ("Exchange SE", "Exchange 2019 CU15 DAG on Windows Server 2019"),
        ("Exchange 2003", "Exchange 2003 Enterprise on MSCS on Windows Server 2003 Enterprise, not in the Windows Catalog"),
    ],
)
def test_an_ended_lab_counts_neither_for_a_current_system_nor_with_another_fault(system, lab, typed):
    """Only the end of support is set aside, and only where the system with the issue has reached it too."""
    typed(f"case open '{system} with Veritas Cluster Server' --name c --issue Hangs --as-of {DAY}")
    tried = typed(f"case trial c '{lab}' --role reference --outcome not-appeared --count 29 --format json")

    assert json.loads(tried.stdout)["case"]["state"]["reproduction"] == "none"


def test_a_duty_is_called_not_met_only_if_the_record_shows_it():
    """Nobody recorded whether the customer engaged the vendor. Both keep the kind that programs read."""
    acts = [PerformAct(PROVIDER, act, at(1)) for act in ("refer-to-cluster-vendor", "refuse-to-assist-with-vendor")]
    log = recorded(opened(), *acts, CloseCase("referred", PROVIDER, at(2)))
    labels = {held.act: held.label for _, _, held in find_compliance_problems(log, duties(), DAY) if held.kind == "not met"}

    assert (labels["engage-vendor"], labels["assist-customer-with-vendor"]) == ("not recorded", "not met")
