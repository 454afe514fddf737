"""The use cases of a case: what `supportable case` does. Joins the case of the core with the stores.

In: where cases are kept, a case or evidence, and what somebody did. Out: a `CaseFile`, which reports show.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from secrets import token_hex
from typing import Any, NamedTuple

from supportable.case.addressing import addressed, by_parties
from supportable.case.answers import answer_by, overall_of
from supportable.case.case_file import CaseFile, Owed
from supportable.case.causes import causes_of
from supportable.case.commands import Beside, Command, Forget, Record, begin, handle
from supportable.case.components import components_in
from supportable.case.events import Event, canonical
from supportable.case.forgetting import restored, without_texts
from supportable.case.judging import Contents, Policy, by_policy, duties_of, ends_of, judged, kept_deployment, kept_policy, question_of
from supportable.case.new_facts import suspect_ids, with_components
from supportable.case.next_step import Step, next_step
from supportable.case.rules import Duty
from supportable.case.state import Environment, Ledger, entries_of, ledger_of, reproduction_of, struck
from supportable.case.stores import files
from supportable.case.stores.places import default_store, open_store
from supportable.case.stores.store import CaseRow, CaseStore, Removal
from supportable.case.stores.store import verify_case as verify_kept
from supportable.errors import CaseConflict, CaseError, CaseFileError, Place, Problem, UsageError, reason_of
from supportable.evidence.read import Reading, read_evidence
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.deployment import Deployment
from supportable.facts.snapshot import plain_of
from supportable.facts.third_party import components_of
from supportable.policy import packs as pack_store
from supportable.policy.compile import Compiled
from supportable.policy.load import compiled_packs
from supportable.policy.pack_copies import copy_pack
from supportable.policy.pack_files import pack_folders
from supportable.policy.question import Question
from supportable.trials.decision import Decision
from supportable.verdict.judge import Verdict

__all__ = ["CaseFile", "CaseRow", "CaseStore", "default_store"]


class Opening(NamedTuple):
    """What a case is opened with; `issuer` is empty when only one speaks, `name` when the case may be named for its deployment.

    `suspects` are third-party components, by a name or whole; one that the evidence does not show is added to it.
    """

    paths: tuple[str, ...] | Reading
    issue: str
    question: Question
    related: str = "unknown"
    name: str = ""
    issuer: str = ""
    when: str = ""
    owner: str = ""
    priority: str = ""
    ticket: str = ""
    suspects: tuple[Component | str, ...] = ()


NOTHING_BESIDE = Beside()


def open_case(
    store: CaseStore, opening: Opening, at: str, beside: Beside = NOTHING_BESIDE, contents: Mapping[str, bytes] | None = None
) -> CaseFile:
    """Read evidence, judge it, and begin a case that keeps the deployment and the policy with the verdict."""
    reading = with_components(read_for_case(opening.paths), opening.suspects)
    deployment = reading.deployment
    every = compiled_packs(opening.question)
    policy, verdict = judged(deployment, opening.question, opening.issuer, every)
    folders = {folder.name: folder for folder in pack_folders(tuple(Path(one) for one in opening.question.packs))}
    copies = {one.pack.id: copy_pack(_folder_of(one.pack.id, folders)) for one in (*policy.compiled, *policy.others)}
    name = opening.name or _next_name(store, deployment.name)
    asked = {"documents": list(opening.question.documents), "as_of": opening.question.as_of, "known": opening.question.known}
    answer = answer_by(verdict, opening.question, policy.others, every=every, waivers=reading.waivers)
    body = {
        "title": opening.issue,
        "related": opening.related,
        "when": opening.when or at,
        "issuer": policy.issuer,
        "packs": _packs_kept(policy.compiled, copies),
        **({"other_packs": _packs_kept(policy.others, copies)} if policy.others else {}),
        **asked,
        **found_in(reading, verdict, answer),
        **({"suspects": suspect_ids(deployment, policy.issuer, opening.suspects)} if opening.suspects else {}),
        **{key: value for key in ("owner", "priority", "ticket") if (value := getattr(opening, key))},
    }
    if opening.name and any(row.case == opening.name for row in store.cases()):
        raise CaseError(f"case `{opening.name}` already exists", None, "choose another name, or omit it to have one generated")
    event = begin(name, at, body, token_hex(16), beside)
    case = _case_by((event,), [_Judged(deployment, verdict, answer)], policy)
    kept = {sha256(data).hexdigest(): data for data in (canonical(plain_of(deployment)), *copies.values())}
    store.append((event,), summary(case), {**kept, **(contents or {})})
    return case


def _packs_kept(packs: Iterable[Compiled], copies: Mapping[str, bytes]) -> list[dict[str, Any]]:
    return [{"id": one.pack.id, "revision": one.pack.revision, "digest": sha256(copies[one.pack.id]).hexdigest()} for one in packs]


def read_for_case(paths: Sequence[Path | str] | Reading) -> Reading:
    """Read evidence, unless it is read already; raise `CaseError` where no file of it was read."""
    reading = paths if isinstance(paths, Reading) else read_evidence(paths)
    is_from_words = bool(reading.deployment.words) and not reading.unread
    if not reading.read and not is_from_words:
        given = reading.deployment.name if isinstance(paths, Reading) else paths[0]
        file, reason = reading.unread[0] if reading.unread else (given, "it contains no files")
        raise CaseError(f"no deployment found: `{file}` was not read: {reason}", None, "specify evidence that `supportable facts` can read")
    return reading


def found_in(reading: Reading, verdict: Verdict, answer: Mapping[str, Any] | None) -> dict[str, Any]:
    """Return what a case keeps of evidence that was judged."""
    digest = sha256(canonical(plain_of(reading.deployment))).hexdigest()
    return {
        "deployment": {"name": reading.deployment.name, "digest": digest},
        "verdict": {**ends_of(verdict), "label": verdict.label},
        "answer": answer,
        "third_party": [component.plain() for component in components_of(reading.deployment, verdict.issuer)],
        "read": [list(one) for one in reading.read],
        "unread": [list(one) for one in reading.unread],
    }


def _folder_of(pack_id: str, folders: Mapping[str, Path]) -> Path:
    if pack_id in folders:
        return folders[pack_id]
    return next(folder for folder in folders.values() if pack_store.load_pack(folder, examples=False).id == pack_id)


def _next_name(store: CaseStore, deployment: str) -> str:
    stem = re.sub(r"[^a-z0-9]+", "-", deployment.lower()).strip("-")[:60] or "case"
    taken = [int(found[1]) for row in store.cases() if (found := re.fullmatch(rf"{re.escape(stem)}-(\d+)", row.case))]
    return f"{stem}-{max(taken, default=0) + 1}"


def summary(case: CaseFile) -> dict[str, Any]:
    """Return what lists show of a case without reading its log."""
    return _summary(case.log, case.ledger, case.next_step(), case.answer)


def listed(store: CaseStore) -> tuple[CaseRow, ...]:
    """Return all cases as lists show them; those that nobody wrote to since an earlier version are read for it."""
    rows = store.cases()
    return tuple(row if "next" in row.summary else row._replace(summary=_summary_of_log(store.events(row.case))) for row in rows)


def _summary_of_log(log: Sequence[Event]) -> dict[str, Any]:
    """Return what lists show of a case whose policy is not at hand: nothing that only the policy allows is named as next."""
    log = restored(log)
    ledger, answer = ledger_of(log), last_judged(log).get("answer")
    return _summary(log, ledger, next_step(log[0].case, ledger, (), answer), answer)


def _summary(log: Sequence[Event], ledger: Ledger, step: Step | None, answer: Mapping[str, Any] | None) -> dict[str, Any]:
    opening = log[0].body
    return {
        "title": opening["title"],
        "deployment": opening["deployment"]["name"],
        "issuer": opening["issuer"],
        "level": last_judged(log)["verdict"]["level"],
        "answer": answer["status"] if answer is not None else None,
        "overall": overall_of(answer).shown if answer is not None else None,
        "status": "open" if ledger.state.is_open else f"closed: {ledger.state.end}",
        **ledger.about._asdict(),
        "component": ledger.component.plain(),
        "next": step._asdict() if step is not None else None,
    }


def last_judged(log: Sequence[Event]) -> Mapping[str, Any]:
    """Return the body of the event with the last evidence that counts."""
    return _evidence_of(log)[-1]


def _evidence_of(log: Sequence[Event]) -> list[Mapping[str, Any]]:
    """Return what was judged, the opening first, then as it was added: each holds the facts of those before."""
    gone = struck(log)
    later = [event for event in log[1:] if event.kind == "judged" and event.number not in gone]
    return [log[0].body, *(event.body for event in later)]


def load_case(store: CaseStore, name: str, cache: Path | None) -> CaseFile:
    """Return a case, run by the policy it was opened under."""
    log = restored(store.events(name))
    return _case_of(store, log, kept_policy(store, log[0].body, cache))


def policy_of(store: Contents, case: CaseFile, cache: Path | None) -> Policy:
    """Return the policy that a case is run by, without opening its packs again."""
    return case.policy or kept_policy(store, case.opening, cache)


class _WithNew(NamedTuple):
    """The contents of a store with those that are about to be written."""

    store: Contents
    new: Mapping[str, bytes]

    def content(self, digest: str) -> bytes:
        return self.new[digest] if digest in self.new else self.store.content(digest)


def _grown(store: Contents, case: CaseFile, log: tuple[Event, ...]) -> CaseFile:
    """Return a case with a longer log, for the same component; where it has had new evidence, that decides anew what is owed."""
    if any(event.kind == "judged" for event in log):
        return _case_of(store, log, policy_of(store, case, None)).about(case.component)
    ledger = ledger_of(log, case.component)
    return case._replace(log=log, ledger=ledger, causes=causes_of(store, ledger))


def _case_of(store: Contents, log: tuple[Event, ...], policy: Policy) -> CaseFile:
    case = _case_by(log, [_by_evidence(store, log[0].body, found, policy) for found in _evidence_of(log)], policy)
    return case._replace(causes=causes_of(store, case.ledger))


def _case_by(log: tuple[Event, ...], judgements: Sequence[_Judged], policy: Policy) -> CaseFile:
    """Return a case for the component in focus, from what each of its pieces of evidence was judged as."""
    # An entry can always be about the cluster service, whoever makes it.
    components = {CLUSTER_SERVICE.id: CLUSTER_SERVICE} | {component.id: component for component in components_in(entries_of(log))}
    owed = []
    for component in components.values():
        duties = [duties_of(found.verdict, found.deployment, policy, found.answer, component) for found in judgements]
        if len(duties) > 1 and ledger_of(log, component).state.removal == "done":
            duties = [owed_after_removal(own, duties[0]) for own in duties]
        earlier = tuple((str(after["when"]), own) for own, after in zip(duties, _evidence_of(log)[1:], strict=False))
        owed.append(Owed(component, duties[-1], earlier))
    last, ledger = judgements[-1], ledger_of(log)
    case = CaseFile(log[0].case, log, last.deployment, last.verdict, (), ledger, last.answer, policy=policy, owed=tuple(owed))
    return case.about(ledger.component)


def owed_after_removal(duties: Sequence[Duty], first: Sequence[Duty]) -> tuple[Duty, ...]:
    """Return duties with what a removal was asked for as it was before the removal: it holds for what is there after it."""
    return (*(one for one in duties if "removal-done" not in one.clause.when), *(one for one in first if "removal-done" in one.clause.when))


class _Judged(NamedTuple):
    deployment: Deployment
    verdict: Verdict
    answer: Mapping[str, Any] | None


def _by_evidence(store: Contents, opening: Mapping[str, Any], found: Mapping[str, Any], policy: Policy) -> _Judged:
    deployment = kept_deployment(store, found["deployment"]["digest"])
    verdict = by_policy(deployment, policy)
    answer = found.get("answer")
    if "answer" not in found and (answer := answer_by(verdict, question_of(opening))) is not None:
        # Cases of before have no answer with them; their duties stay as the known facts alone decide them.
        answer.pop("duties_assumed", None)
    return _Judged(deployment, verdict, answer)


_TRIES = 20
"""How often a plain record is tried again where another writer is first."""


def add(
    store: CaseStore,
    case: CaseFile,
    command: Command,
    at: str,
    contents: Mapping[str, bytes] | None = None,
    beside: Beside = NOTHING_BESIDE,
) -> CaseFile:
    """Record what a command adds to a case, and return the case with it.

    Where another writer was first, a record is tried again; an act is not, because it may no longer be right.
    """
    for tried in range(_TRIES):
        try:
            return add_all(store, case, (command,), at, contents, beside)
        except CaseConflict:
            if not isinstance(command, Record) or tried == _TRIES - 1:
                raise
            case = _grown(store, case, restored(store.events(case.id)))
    raise AssertionError("the last try raises")


def add_all(
    store: CaseStore,
    case: CaseFile,
    commands: Iterable[Command],
    at: str,
    contents: Mapping[str, bytes] | None = None,
    beside: Beside = NOTHING_BESIDE,
) -> CaseFile:
    """Record what several commands add to a case, all or none, and return the case with them; files belong to the last."""
    log, every = case.log, list(commands)
    for number, command in enumerate(every, 1):
        case = addressed(case, command)
        with_it = beside if number == len(every) else Beside(beside.person)
        log = (*log, handle(log, case.duties, by_parties(case, command), at, token_hex(16), with_it, case.component))
    after = _grown(_WithNew(store, contents or {}), case, log)
    store.append(log[len(case.log) :], summary(after), contents)
    return after


def forget(store: CaseStore, case: CaseFile, command: Forget, at: str, removal: Removal, beside: Beside = NOTHING_BESIDE) -> CaseFile:
    """Remove texts from a case, and record that in the same moment."""
    log = (*without_texts(case.log, removal), handle(case.log, case.duties, command, at, token_hex(16), beside))
    after = case._replace(log=log, ledger=ledger_of(log, case.component))
    store.append(log[-1:], summary(after), None, removal)
    return after


def decisions(case: CaseFile) -> tuple[tuple[Environment, Decision], ...]:
    """Return for each environment of a case what its trials decide."""
    return reproduction_of(case.ledger)


class Verified(NamedTuple):
    """Whether a case is whole: its last event, every problem of its log, its contents and its verdict, and what was removed of it."""

    case: str
    number: int
    digest: str
    problems: tuple[Problem, ...]
    removed: tuple[Event, ...] = ()


def verify_case(store: CaseStore, name: str, receipt: str, cache: Path | None) -> Verified:
    """Check a case as it is kept, against a receipt (`NUMBER:DIGEST`) if one is given, and give its verdict anew."""
    count, digest = _receipt(receipt)
    problems = verify_kept(store, name, digest, count)
    number, head = store.head(name)
    removed: tuple[Event, ...] = ()
    if not problems:
        case = load_case(store, name, cache)
        then, now = last_judged(case.log)["verdict"], ends_of(case.verdict)
        problems += [
            Problem(f"the recomputed verdict has {end} `{now[end]}`, but the case recorded `{then[end]}`")
            for end in now
            if now[end] != then[end]
        ]
        removed = tuple(event for event in case.log if event.kind == "removed")
    return Verified(case=name, number=number, digest=head, problems=tuple(problems), removed=removed)


def _receipt(text: str) -> tuple[int | None, str | None]:
    if not text:
        return None, None
    found = re.fullmatch(r"([0-9]{1,9}):([0-9a-f]{64})", text.strip())
    if found is None:
        raise UsageError(f"`{text}` is not a receipt", None, "use NUMBER:DIGEST, as printed by `supportable case show`")
    return int(found[1]), found[2]


def export_case(store: CaseStore, name: str) -> str:
    """Return a whole case as lines of JSON: what it is, its contents, its events."""
    return "".join(f"{line}\n" for line in files.export_case(store, name))


def import_case(store: CaseStore, path: Path, cache: Path | None = None) -> files.Imported:
    """Keep an exported case, after everything in it was checked: all of it or nothing."""

    def summarise(events: Sequence[Event], contents: Mapping[str, bytes]) -> dict[str, Any]:
        log, kept = restored(events), _WithNew(store, contents)
        return summary(_case_of(kept, log, kept_policy(kept, log[0].body, cache)))

    try:
        with path.open(encoding="utf-8", errors="strict") as lines:
            return files.import_case(store, lines, Place(str(path)), summarise)
    except UnicodeDecodeError:
        raise CaseFileError([Problem("not an exported case: it is not a text file", Place(str(path)), _EXPORT_HINT)]) from None
    except OSError as error:
        raise UsageError(f"`{path}` cannot be read: {reason_of(error)}", None, _EXPORT_HINT) from None


_EXPORT_HINT = "specify a file written by `supportable case export`"


def store_at(where: str) -> CaseStore:
    """Open the place where cases are kept."""
    return open_store(where)
