"""Every course of a case has a next step and an end, and agrees with its findings and with KB 810986.

In every state of a case, the table, the objections, the letters, the next step, the rehearsal and the listed duties agree on what support
may do. A removal changes none of the article's duties, and no objection rests on our reading. Support is accused of a breach exactly
where the article's sentences give one. The order of its consecutive acts never decides that, and where it may refuse all help, nothing
is a breach.

`CASE_TEXTS=FILE` writes each distinct step and paragraph of a letter to a file, to be read beside the article.
"""

import json
import os
import re
from collections.abc import Iterator
from functools import cache, reduce
from itertools import combinations, permutations
from pathlib import Path

import pytest
import time_machine

from case_courses import DAY, NOW, Desk, Stage, Words, walk_states
from cases import objections
from supportable.case.advice.case_table import make_case_table
from supportable.case.duties.actions import ACT_BY_DEMAND, CUSTOMER, PROVIDER, REMOVAL_REQUESTS, act_for
from supportable.case.duties.objections import AGAINST, NOT_MET
from supportable.case.duties.rules import CaseState, after_act
from supportable.case.duties.ruling import Allowed, Excuse, ruling_on
from supportable.case.letters.letter import write_letter
from supportable.case.letters.letter_due import OBJECTION, choose_letter, letters_due
from supportable.case.log.command_types import CloseCase, PerformAct
from supportable.case.log.commands import make_event
from supportable.case.log.compliance import find_compliance_problems, group_duties_by_party
from supportable.case.rehearsal.exploration import moves

pytestmark = pytest.mark.system("a sweep")

DAG = "Exchange SE DAG on Windows Server 2022"
FCI = "SQL Server 2022 Enterprise FCI on Windows Server 2022"
RHEL = "RHEL 9.6 Pacemaker cluster with fencing"
UNDER_THE_ARTICLE = {
    "veritas": ("Exchange SE on Windows Server 2022 with Veritas InfoScale", DAG),
    "unnamed": ("Exchange SE on Windows Server 2022 with a third-party cluster service", DAG),
    "ended": ("Exchange 2019 CU15 on Windows Server 2019 with SIOS LifeKeeper", "Exchange 2019 CU15 DAG on Windows Server 2019"),
}
SYSTEMS = {
    **UNDER_THE_ARTICLE,
    "own cluster": (DAG, DAG),
    "antivirus": (f"{FCI} with Sophos", FCI),
    "storage": (f"{FCI} with DataKeeper", FCI),
    "module": (f"{RHEL} and DRBD", RHEL),
}
"""Each system, with a fully supported lab for it."""
SUPPORTS_ACTS = (*ACT_BY_DEMAND.values(), "suggest-removal", "end-help", "refuse-to-assist-with-vendor")
SURPRISES = (
    *(("act", "c", PROVIDER, act) for act in (*ACT_BY_DEMAND.values(), "suggest-removal", "end-help")),
    ("act", "c", CUSTOMER, "engage-vendor"),
    ("record", "c", "reproduction", "appeared"),
)
COURSES = [*((name, ()) for name in SYSTEMS), *(("veritas", surprise) for surprise in SURPRISES)]
STATES_IN_SAMPLE = 400
REFER = "refer-to-cluster-vendor"
APPEARED = "in a fully supported environment"

LETTER_OF = {
    (CUSTOMER, "decline-removal"): "decline",
    (CUSTOMER, "engage-vendor"): "engage",
    (PROVIDER, "request-removal"): "removal",
    (PROVIDER, "suggest-removal"): "removal",
    (PROVIDER, "request-reproduction"): "reproduction",
}
CLAIMS = {
    r"seen nothing|You did not say": {"none"},
    r"told us that": {"grounds"},
    r"(?:The|told us that the|note that the) issue (?:could not be reproduced|did not appear)": {"not-appeared", "not-reproduced"},
    r"also appeared": {"appeared"},
    r"found that .* may be the cause": {"suspected"},
    r"believed? that [^.]* is the cause|told us that an incompatibility": {"shown", "believed"},
    r"without success|steps failed|told us that less drastic": {"not-resolved", "efforts-failed"},
    r"referred us": {"refer", "refer-to-vendor"},
    r"asked us to remove": {"request-removal"},
    r"suggested that we remove": {"suggest-removal"},
    r"You decided to keep": {"decline-removal", "removal-declined"},
    r"We have removed": {"remove-component"},
    r"declined the case": {"rejected"},
}
"""What a letter may state as a fact, each with the words of the commands that record it."""


def typed_words(stage: Stage) -> set[str]:
    return {word for command in stage.course for word in command}


def results_in_lab(stage: Stage) -> set[str]:
    return {attempt.outcome for attempt in stage.case.ledger.attempts}


def allowed_by_the_article(stage: Stage) -> set[str]:
    """Return what support may do. This is written from the article's sentences, and uses no pack."""
    state, allowed = stage.case.ledger.state, set()
    results = results_in_lab(stage)
    if results == {"not-appeared"} or (not results and "not-reproduced" in typed_words(stage)):
        allowed |= {REFER, "suggest-removal"}
    if state.efforts == "failed" and state.attribution in ("suspected", "shown"):
        allowed |= {"request-removal", "suggest-removal", "require-removal-for-help"}
        if state.removal_stage == "declined":
            allowed |= {REFER, "end-help", "refuse-help"}
    if state.attribution == "shown":
        allowed |= {REFER, "end-help", "refuse-help"}
    return allowed & {REFER} if state.removal_stage == "done" else allowed


def suggested_acts(stage: Stage) -> Iterator[tuple[str, str]]:
    for verb, _, *rest in stage.suggested:
        if verb == "refer" or ACT_BY_DEMAND["refer"] in rest:
            yield PROVIDER, stage.case.component.referral
        elif verb == "act":
            yield rest[0], rest[1]


def check_step(stage: Stage) -> Iterator[str]:
    case, state = stage.case, stage.case.ledger.state
    acts = list(suggested_acts(stage))
    against_component = {case.component.referral, "request-removal", "suggest-removal", "remove-component", "engage-vendor"}
    if state.attribution == "unrelated" and any(act in against_component for _, act in acts):
        yield "the step pursues a component that was ruled out"
    blames = any(words[2:4] in (("attribution", "suspected"), ("attribution", "shown")) for words in stage.suggested)
    if blames and (state.test_without == "appears" or "appeared" in results_in_lab(stage)):
        yield "the step blames a component without which the issue appears"
    for party, act in acts:
        if party == PROVIDER and ruling_on(case.duties, state, act, case.component).objections:
            yield f"`advise` objects to the suggested {act}"
        if party == PROVIDER and act in against_component and not is_rehearsed(act, state, case.duties):
            yield f"`rehearse` lacks the suggested {act}"


def is_rehearsed(act: str, state: CaseState, duties) -> bool:
    # A step ignores an earlier demand that was not allowed.
    return any(move.what == act for move, _ in moves(state._replace(done=state.done - {(PROVIDER, act)}), duties))


def check_step_by_article(stage: Stage) -> Iterator[str]:
    case, state = stage.case, stage.case.ledger.state
    allowed = allowed_by_the_article(stage)
    for act in sorted(allowed):
        if objections(case.duties, state, PROVIDER, act, case.component):
            yield f"the case objects to {act}, which the article allows"
    for party, act in suggested_acts(stage):
        if party == PROVIDER and act not in {*allowed, "help-troubleshoot", "assist-customer-with-vendor"}:
            yield f"the step is {act}, which the article does not allow"
    if stage.suggested[0][0] == "arrived" and stage.step.party == PROVIDER:
        yield "support is made the liaison with the vendor"
    is_undetermined = state.attribution in ("unknown", "suspected") and state.removal_stage != "done"
    if is_undetermined and not any(words[0] == "trial" for words in (*stage.suggested, *stage.offered)):
        yield "support may reproduce the issue, but no command records that"
    is_settled = state.attribution == "unrelated" or state.efforts == "resolved"
    if "appeared" in results_in_lab(stage) and not is_settled and APPEARED not in stage.step.words:
        yield "the step omits that the issue appeared in the lab"
    follows_removal = len(stage.course) > 1 and "remove-component" in stage.course[-2]
    is_cured = follows_removal and not {"resolved", "not-appeared"}.isdisjoint(stage.course[-1])
    if is_cured and stage.suggested[0][0] == "close" and not state.has_other_vendor and state.related != "no":
        yield "a removal that resolved the issue does not lead to the vendor"


def check_letters(stage: Stage, texts: dict[str, Stage], *, by_article: bool) -> Iterator[str]:
    letters = letters_due(stage.case)
    yield from check_offered_letters(stage, letters)
    for due in letters:
        paragraphs = [" ".join(part[0]) for part in write_letter(stage.case, due).parts]
        for paragraph in paragraphs:
            texts.setdefault(f"{due.kind}: {paragraph}", stage)
        text = " ".join(paragraphs)
        for claim, entries in CLAIMS.items():
            if entries.isdisjoint(typed_words(stage)) and re.search(claim, text):
                yield f"the {due.kind} asserts what nobody recorded: {claim}"
        if "appeared" in results_in_lab(stage) and f"also appeared {APPEARED}" not in text:
            yield f"the {due.kind} omits that the issue appeared in the lab"
        if by_article and due.kind == OBJECTION and due.act in allowed_by_the_article(stage):
            yield f"a letter objects to {due.act}, which the article allows"


def check_offered_letters(stage: Stage, due_letters) -> Iterator[str]:
    """Whoever must act next is offered their own letter, and it can be written."""
    if stage.step is None:
        return
    case = stage.case
    kinds = {**LETTER_OF, (PROVIDER, case.component.referral): "referral"}
    needed = {kinds[act] for act in suggested_acts(stage) if act in kinds and act[0] == stage.step.party}
    is_turned_away = stage.course and "rejected" in stage.course[-1] and "engage-vendor" in typed_words(stage)
    if is_turned_away and case.ledger.state.efforts != "resolved":
        needed.add("return")
    offered = {words[3] for words in stage.suggested if words[0] == "letter"}
    for kind in sorted(needed - offered):
        yield f"the step does not offer the {kind} letter"
    for kind in sorted(offered - {due.kind for due in due_letters}):
        if choose_letter(case, kind).due is None:
            yield f"the offered {kind} letter cannot be written"


def check_removal(stage: Stage) -> Iterator[str]:
    closes = any(words[0] == "close" for words in stage.suggested)
    if closes and stage.case.ledger.state.removal_stage == "done" and (CUSTOMER, "restore-component") not in suggested_acts(stage):
        yield "the case ends with its component silently removed"


def find_dead_ends(stages: list[Stage]) -> list[Stage]:
    """Return the stages from which the next steps, with any outcomes, never close the case."""
    waiting = [stage for stage in stages if not stage.was_followed]
    can_end = set(waiting)
    while waiting:
        earlier = set(waiting.pop().origins) - can_end
        can_end |= earlier
        waiting += earlier
    return [stage for stage in stages if stage not in can_end]


def check_commands_agree(desk: Desk, system: str, *, is_under_article: bool) -> Iterator[str]:
    """Compare what `advise` and `rehearse` print for the system with the rulings of its case."""
    options = ("--as-of", DAY, "--known", DAY, "--format", "json")
    case, rehearsal = desk.new_case, json.loads(desk.run("rehearse", system, *options))
    possible = {request["act"]: request["possible"] for request in rehearsal["asked"]}
    if is_under_article:
        # `advise` rules on first contact. The article allows this later, on both grounds.
        assert possible.pop("require-removal-for-help")
    worst = (rehearsal["worst"] or {"end": ""})["end"]
    if worst.startswith("resolved"):
        yield "the worst outcome is a solution"
    for demand in ACT_BY_DEMAND if system != DAG else ("refuse", "update"):
        act = act_for(ACT_BY_DEMAND[demand], case.component)
        advised = json.loads(desk.run("advise", system, "--demand", demand, *options))["advice"]["allowed"]
        if advised != ruling_on(case.duties, CaseState(related="yes"), act, case.component).allowed:
            yield f"`advise` and the case disagree on {act}"
        if (advised, possible.get(act)) in ((Allowed.NO, True), (Allowed.YES, False)):
            yield f"`advise` and `rehearse` disagree on {act}"
        if demand == "refuse" and (advised == Allowed.YES) != ("refuse" in worst):
            yield "`advise` and `rehearse` disagree on a refusal"


def check_stages(stages: list[Stage], surprise: Words, texts: dict[str, Stage], *, by_article: bool) -> Iterator[tuple[str, Stage]]:
    for stage in stages:
        if surprise and not any(words[:3] == surprise[:3] for words in stage.course):
            continue  # The course without a surprise has this stage too.
        faults = list(check_letters(stage, texts, by_article=by_article))
        if stage.step:
            texts.setdefault(f"step of {stage.step.party}: {stage.step.words} [{describe(stage.suggested)}]", stage)
            faults += check_step(stage)
            faults += check_removal(stage)
            faults += check_step_by_article(stage) if by_article else ()
        yield from ((fault, stage) for fault in faults)
    yield from (("no step leads to an end", stage) for stage in find_dead_ends(stages))


def describe(commands) -> str:
    return "; ".join(" ".join((verb, *rest)) for verb, _, *rest in commands)


@time_machine.travel(NOW)
def test_every_course_of_a_case_keeps_the_laws(sweep, tmp_path_factory):
    """Each kind of fault is reported once, with the shortest course that shows it."""
    faults: dict[str, str] = {}
    texts: dict[str, Stage] = {}
    for name, surprise in sweep.of(COURSES, sample=2, key=lambda course: " ".join((course[0], *course[1]))):
        system, lab = SYSTEMS[name]
        desk = Desk(tmp_path_factory.mktemp("case"), system, lab)
        stages = desk.explore(surprise, STATES_IN_SAMPLE if sweep.is_sampled and not sweep.matching else None)
        found = list(check_stages(stages, surprise, texts, by_article=name in UNDER_THE_ARTICLE))
        if not surprise:
            found += [(fault, stages[0]) for fault in check_commands_agree(desk, system, is_under_article=name in UNDER_THE_ARTICLE)]
        for fault, stage in found:
            faults.setdefault(f"{name}: {fault}", describe(stage.course))
        sweep.report(f"cases: {' '.join((name, *surprise[2:]))}: {len(stages)} states, {len(found)} faults")
    if file := os.environ.get("CASE_TEXTS"):
        Path(file).write_text("".join(f"{text}\t{describe(texts[text].course)}\n" for text in sorted(texts)))

    assert not faults, "\n".join(f"{fault}\n    after: {course}" for fault, course in faults.items())


STORED = Path(__file__).parents[1] / "kb810986" / "stored-32a89f70.jsonl.xz"
ASKED, REMOVED = ("act", "c", PROVIDER, "request-removal"), ("act", "c", CUSTOMER, "remove-component")
STATES = (
    ([], *([("record", "c", "effort", "update", "--outcome", outcome)] for outcome in ("not-resolved", "resolved"))),
    ([], *([("trial", "c", "LAB", "--vouched-by", "Eva", "--outcome", outcome)] for outcome in ("appeared", "not-appeared"))),
    (
        [],
        [("act", "c", PROVIDER, "suggest-removal")],
        [ASKED],
        [ASKED, ("act", "c", CUSTOMER, "decline-removal")],
        [ASKED, REMOVED],
        *([ASKED, REMOVED, ("record", "c", "reproduction", outcome)] for outcome in ("appeared", "not-appeared")),
    ),
    ([], *([("record", "c", "attribution", cause, "--basis", "a dump")] for cause in ("suspected", "shown", "unrelated"))),
)
"""The efforts, the lab, the stage of the removal and the cause."""
REOPENED = [("close", "c", "--end", "resolved"), ("reopen", "c", "--why", "It is back")]
INFERRED = ("kb810986.refer-when-believed", "kb810986.goes-on-after-removal")
"""The article states neither a referral after the belief, nor a duty to go on after a removal."""
LETTERS = {"refer": "referral", "remove": "removal", "suggest-removal": "removal", "reproduce": "reproduction"}
"""The engineer's letter for each row of the table."""


def check_agreement(stage: Stage, *, by_article: bool) -> Iterator[str]:
    """Compare each place with the table. Outside the article, "depends" can be a permission from a doubtful text."""
    case, state = stage.case, stage.case.ledger.state
    rows = make_case_table(case).rulings
    provider = next(side for side in case.next_acts() if side.party == PROVIDER)
    offers = {
        "the step": {act for party, act in suggested_acts(stage) if party == PROVIDER},
        "the rehearsal": {move.what for move, _ in moves(state._replace(done=frozenset()), case.duties) if move.party == PROVIDER},
        "the list of duties": {duty.clause.act for duty in provider.now if duty.clause.modality == "may" and not duty.replaced},
    }
    allowed = [row for row in rows if row.allowed or (not by_article and "second-hand text" in row.text)]
    for row in rows:
        yield from (f"{place} has {row.demand}, and the table not" for place in offers if row.act in offers[place] and row not in allowed)
        yield from check_recorded_demand(stage, row, by_article=by_article)
    for kind in dict.fromkeys(LETTERS.values()):
        acts = {row.act for row in allowed if LETTERS.get(row.demand) == kind}
        due = choose_letter(case, kind).due
        if (due is None and any(row.allowed for row in rows if row.act in acts)) or (due is not None and not acts):
            yield f"the table and the {kind} letter disagree"
        if by_article and acts:
            yield from (f"{place} lacks the {kind}" for place in offers if place != "the step" and acts.isdisjoint(offers[place]))
    remove = next((row for row in rows if row.demand == "remove"), None)
    if remove and remove.text.startswith("Done") != (state.removal_stage == "done"):
        yield "the table does not show whether the removal is done"


def check_recorded_demand(stage: Stage, row, *, by_article: bool) -> Iterator[str]:
    """Record the demand of a row, and compare what the case says of it."""
    case = stage.case
    log = (*case.log, make_event(case.log, case.duties, PerformAct(PROVIDER, row.act, NOW), NOW, component=case.component))
    problems = find_compliance_problems(log, case.duties, "", component=case.component)
    held = [problem.objection for problem in problems if problem.number == len(log)]
    is_owed = case.ruling_on(row.act).excuse is not Excuse.NO_HELP_OWED
    if (row.allowed is Allowed.NO and is_owed and not held) or (held and row.allowed in (Allowed.YES, Allowed.UNKNOWN)):
        yield f"the table and the objections disagree on {row.demand}"
    if any(objection.clause.our_reading or objection.clause.id in INFERRED for objection in held):
        yield f"an objection to {row.demand} rests on our reading"
    if by_article and row.allowed is Allowed.UNKNOWN and row.demand != "update":
        yield f"the article has no rule on {row.demand}"
    if row.allowed and row.demand in LETTERS and case.ledger.state.attribution == "unrelated":
        yield f"the table allows {row.demand} for a product that was ruled out"


def check_accusations(stage: Stage, *, has_ended: bool) -> Iterator[str]:
    """Compare the breaches with the article's sentences, before and after a referral. This uses no pack.

    The article does not extend a product's life cycle: once Exchange has ended, no help is owed, and nothing is a breach.
    """
    state = stage.case.ledger.state
    has_grounds = state.efforts == "failed" and state.attribution in ("suspected", "shown")
    is_cleared = state.attribution == "unrelated" or state.test_without == "appears" or state.reproduction == "reproduced"
    has_help_ended = has_ended or state.attribution == "shown"
    may_wait = has_grounds and state.removal_stage in ("requested", "declined")
    went_with_removal = state.test_without == "gone" and state.removal_stage == "done" and not is_cleared
    may_refer = (has_grounds and state.removal_stage != "done") or (state.reproduction == "not-reproduced" and not is_cleared)
    for is_referred in (False, True):
        may_stop = has_help_ended or may_wait or went_with_removal or (is_referred and may_refer)
        is_breach = dict.fromkeys((act_for(act, stage.case.component) for act in SUPPORTS_ACTS), False) | {
            "require-removal-for-help": not (has_grounds or has_help_ended),
            "refuse-help": not may_stop,
            "end-help": not may_stop,
            "refuse-to-assist-with-vendor": not has_ended,
            "act-as-primary-liaison": False,
        }
        now = after_act(state, PROVIDER, REFER) if is_referred else state
        for act, expected in is_breach.items():
            ruling = ruling_on(stage.case.duties, now, act, stage.case.component)
            is_refusal = act in ("refuse-help", "end-help")
            if ruling.is_forbidden != expected or (is_refusal and ruling.compliance_problems and not expected):
                yield f"{act} is {'not ' if expected else ''}held against support{' after a referral' if is_referred else ''}"
        for act in (REFER,) if has_ended else (REFER, "refuse-help"):
            if is_cleared and ruling_on(stage.case.duties, now, act, stage.case.component).allowed:
                yield f"{act} is a plain yes, although the product was cleared"


def check_duties_after_removal(stage: Stage) -> Iterator[str]:
    """Apart from asking for it, the same is owed and allowed as without the removal, with and without a referral."""
    for is_referred in (False, True):
        state = stage.case.ledger.state._replace(has_other_vendor=is_referred)
        before, after = (
            {
                (side.party, duty.clause.modality, duty.clause.act)
                for side in group_duties_by_party(state._replace(removal_stage=removal), stage.case.duties)
                for duty in side.now
                if duty.clause.act not in REMOVAL_REQUESTS or duty.clause.modality != "may"
            }
            for removal in ("none", "done")
        )
        yield from (f"a removal changes whether the {' '.join(duty)}" for duty in sorted(before ^ after))


def check_reopened(stage: Stage) -> Iterator[str]:
    state = stage.case.ledger.state
    if state.efforts == "resolved" or state.test_without == "gone":
        yield "a reopened case relies on the finding that closed it"


def find_disagreements(folder: Path, system: str | Path, lab: str, *, by_article: bool) -> tuple[int, dict[str, str]]:
    """Return the number of states, and each kind of fault with a course that shows it."""
    desk = Desk(folder, system, lab)
    stages = walk_states(desk, ([[("record", "c", "related", "yes")]], *STATES))
    solved = [stage for stage in stages if stage.case.ledger.state.efforts == "resolved"]
    reopened = [reduce(desk.enter, REOPENED, stage) for stage in solved]
    found = [(fault, stage) for stage in reopened for fault in check_reopened(stage)]
    for stage in (*stages, *reopened):
        found += [(fault, stage) for fault in check_agreement(stage, by_article=by_article)]
        if by_article:
            found += [(fault, stage) for fault in check_accusations(stage, has_ended=system == UNDER_THE_ARTICLE["ended"][0])]
        if by_article and stage.case.ledger.state.removal_stage == "none":
            found += [(fault, stage) for fault in check_duties_after_removal(stage)]
    return len(stages) + len(reopened), {fault: describe(stage.course) for fault, stage in reversed(found)}


@time_machine.travel(NOW)
@pytest.mark.parametrize("system", [UNDER_THE_ARTICLE["veritas"][0], STORED], ids=["new", "stored"])
def test_all_places_agree_in_every_state_under_the_article(system, sweep, tmp_path):
    count, faults = find_disagreements(tmp_path, system, DAG, by_article=True)
    sweep.report(f"states under the article: {count}, {len(faults)} kinds of fault")

    assert count > 300
    assert not faults, "\n".join(f"{fault}\n    after: {course}" for fault, course in faults.items())


@time_machine.travel(NOW)
def test_all_places_agree_in_every_state_of_other_cases(sweep, tmp_path_factory):
    faults = []
    for name in sweep.of(sorted(SYSTEMS.keys() - {"veritas", "own cluster"}), sample=1):
        count, found = find_disagreements(tmp_path_factory.mktemp("case"), *SYSTEMS[name], by_article=name in UNDER_THE_ARTICLE)
        faults += [f"{name}: {fault}\n    after: {course}" for fault, course in found.items()]
        sweep.report(f"states of {name}: {count}, {len(found)} kinds of fault")

    assert not faults, "\n".join(faults)


REMARKS = ("refer-to-vendor", "request-removal", "refuse-help")
"""One mail can say all three: "Remove it, or ask its vendor. We cannot go on." """
RUNS = (*combinations(SUPPORTS_ACTS, 2), REMARKS)


def find_accusations(case, acts, *, then_close: bool = False) -> set[str]:
    """Record acts of support, and return those that `conduct` calls a breach. Closing the case adds the promises that were broken."""
    commands = [PerformAct(PROVIDER, act_for(act, case.component), NOW) for act in acts]
    log = case.log
    closing = [CloseCase("unresolved", PROVIDER, NOW)] if then_close else []
    for command in (*commands, *closing):
        log = (*log, make_event(log, case.duties, command, NOW, component=case.component))
    problems = find_compliance_problems(log, case.duties, DAY, component=case.component)
    of_these_acts = [problem.objection for problem in problems if not 0 < problem.number <= len(case.log)]
    return {objection.act for objection in of_these_acts if objection.party == PROVIDER and objection.label in (AGAINST, NOT_MET)}


@pytest.fixture(scope="module")
def states_by_system(tmp_path_factory):
    """Return a function that gives the states of a case for a system, for issues that are and are not related to its vendor."""

    @cache
    def list_states(name: str) -> list[Stage]:
        related = [[("record", "c", "related", answer)] for answer in ("yes", "no")]
        return walk_states(Desk(tmp_path_factory.mktemp("case"), *SYSTEMS[name]), (related, *STATES))

    return list_states


def name_course(stage: Stage) -> str:
    return describe(stage.course)


@time_machine.travel(NOW)
@pytest.mark.parametrize("name", ["veritas", "ended", "module"])
def test_the_order_of_supports_acts_never_decides_whether_there_is_a_breach(name, states_by_system, sweep):
    faults: dict[str, str] = {}
    related = [stage for stage in states_by_system(name) if stage.case.ledger.state.related == "yes"]
    for stage in sweep.of(related, sample=24, key=name_course, kind=lambda stage: stage.case.ledger.state.removal_stage):
        for run in RUNS:
            results = {frozenset(find_accusations(stage.case, order)) for order in permutations(run)}
            if len(results) > 1:
                faults.setdefault(" and ".join(run), name_course(stage))

    assert not faults, "\n".join(f"the order of {run} matters\n    after: {course}" for run, course in faults.items())


@time_machine.travel(NOW)
@pytest.mark.parametrize("name", ["veritas", "ended", "module"])
def test_where_refusing_all_help_is_allowed_no_act_is_a_breach(name, states_by_system, sweep):
    """Where only the article's own promise of troubleshooting has ended, its promise of assistance with the vendor still stands."""
    faults: dict[str, str] = {}
    may_refuse = [stage for stage in states_by_system(name) if stage.case.ruling_on("refuse-help").allowed]
    for stage in sweep.of(may_refuse, sample=40, key=name_course, kind=lambda stage: stage.case.ledger.state.related):
        accused = find_accusations(stage.case, SUPPORTS_ACTS, then_close=True)
        is_assistance_owed = name == "veritas" and stage.case.ledger.state.related == "yes"
        expected = {"refuse-to-assist-with-vendor", "assist-customer-with-vendor"} if is_assistance_owed else set()
        for act in accused ^ expected:
            faults.setdefault(f"{act} is {'a' if act in accused else 'no'} breach", name_course(stage))

    assert may_refuse
    assert not faults, "\n".join(f"{fault}\n    after: {course}" for fault, course in faults.items())
