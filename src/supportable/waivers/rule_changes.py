"""Finds the clauses that block a support level, and the changes to each that would resolve it, smallest first.

A clause is one rule of a policy. If it requires service pack 2 and the deployment has 1, the clause could also allow 1, not apply to
this deployment, leave a milder level when it fails (its "cap"), or be waived. A verdict is the minimum of its caps, so every unmet
requirement with a cap below the level must change.

Each change is verified with the reference evaluator against all of the vendor's packs, including precedence. One under which no
requirement applies is discarded, because silence is not support. An unknown requirement gets no changes: its facts come first.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from supportable.facts.conditions import All, Condition, Matrix, Not
from supportable.facts.deployment import Deployment
from supportable.facts.fact import FactUsed
from supportable.policy.engine.clauses import Clause, Level, Pack, Tier
from supportable.policy.engine.compile import CODE_TRUE, CODE_UNKNOWN, NOT_APPLICABLE, Compiled, Outcomes, rank_outcomes
from supportable.verdict.judge import Finding, Verdict, judge
from supportable.verdict.pack_runs import evaluate_clause, judge_by_reference
from supportable.verdict.waivers import WaiverStatus, waive
from supportable.waivers.edits import RuleEdit, changed_value, cost_of
from supportable.waivers.rewording import REWORDINGS_MAX, Rewording, find_rewordings

CLAUSE_PARTS = ("requires", "applies", "caps", "waived")
"""The parts of a clause, in the order in which changes with equally many edits are listed.

Changing the requirement is the smallest concession for a vendor, followed by its scope and its cap.
"""


class RuleChange(NamedTuple):
    """A modified clause with its modified tables and the edits that produce them.

    `part` is one of `CLAUSE_PARTS`. `also` lists other blocking clauses that it resolves, and `missing` the facts needed to confirm that
    the clause is then met. `clause.applies` is the clause's own condition, without precedence.
    """

    part: str
    edits: tuple[RuleEdit, ...]
    clause: Clause
    tables: tuple[Matrix, ...] = ()
    also: tuple[str, ...] = ()
    missing: tuple[FactUsed, ...] = ()

    @property
    def waives(self) -> bool:
        return self.part == "waived"


class BlockingRule(NamedTuple):
    """An unmet requirement that blocks the level, the tier that it results in, and the changes that would resolve it."""

    finding: Finding
    tier: Tier
    changes: tuple[RuleChange, ...]


class VendorBlockers(NamedTuple):
    """One vendor that is, or may be, below the requested `level`.

    `smallest_change_set` resolves all blocking clauses. `to_check` has the unknown requirements that may block
    the level. `others` lists the blocking clauses for which no changes were requested.
    """

    verdict: Verdict
    level: Level
    blocking: tuple[BlockingRule, ...]
    smallest_change_set: tuple[RuleChange, ...]
    to_check: tuple[Finding, ...]
    others: tuple[str, ...] = ()

    def number_of(self, change: RuleChange) -> int:
        """Return the number under which a report lists a change among those of its clause."""
        changes = next(blocker.changes for blocker in self.blocking if blocker.finding.clause.id == change.clause.id)
        return changes.index(change) + 1


def find_blockers(
    deployment: Deployment, packs: Sequence[Compiled], level: Level, waivers: Sequence[WaiverStatus] = (), clause: str | None = None
) -> tuple[VendorBlockers, ...]:
    """Return the applicable vendors that may be below the level, in pack order. With `clause`, find changes for that one only."""
    blockers = []
    for verdict in judge(deployment, packs, waivers):
        surely_reaches_level = verdict.surely_applies and verdict.worst is not None and verdict.worst >= level
        if not verdict.applies or surely_reaches_level:
            continue
        vendor_packs = [waive(compiled, waivers).pack for compiled in packs if compiled.pack.issuer == verdict.issuer]
        blockers.append(_VendorSearch(verdict, vendor_packs, level).vendor_blockers(clause))
    return tuple(blockers)


def list_verdicts_at_level(verdicts: Iterable[Verdict], vendors: Sequence[VendorBlockers]) -> list[Verdict]:
    """Return the verdicts of the applicable vendors that `find_blockers` left out, because they give the level already."""
    below = {vendor.verdict.issuer for vendor in vendors}
    applicable = [verdict for verdict in verdicts if verdict.applies]
    return [verdict for verdict in applicable if verdict.issuer not in below]


def apply_rule_changes(packs: Iterable[Pack], changes: Iterable[RuleChange]) -> list[Pack]:
    """Apply changes to packs and recompute precedence."""
    edited_packs = list(packs)
    for change in changes:
        edited_packs = [_apply_change(pack, change) if _has_clause(pack, change.clause.id) else pack for pack in edited_packs]
    return edited_packs


def _is_level_reached(results: Sequence[tuple[Pack, Outcomes]], level: Level) -> bool:
    if not any(outcomes.applies for _, outcomes in results):
        return False
    return all(pack.tiers[outcomes.best].level >= level for pack, outcomes in results)


class _VendorSearch:
    """Finds and verifies the changes of one vendor's blocking clauses."""

    def __init__(self, verdict: Verdict, packs: Sequence[Pack], level: Level) -> None:
        self.verdict = verdict
        self.deployment = verdict.deployment
        self.packs = packs
        self.level = level
        self._unedited_outcomes: dict[int, Outcomes] = {}
        # These caps include waivers, so a waived clause does not block.
        self.cap_by_clause: dict[str, Tier] = {}
        for pack in packs:
            self.cap_by_clause |= {clause.id: pack.tier(clause.caps) for clause in pack.clauses if clause.caps is not None}
        self.failed = [finding for finding in verdict.failed if self._caps_below_level(finding)]

    def vendor_blockers(self, only_clause: str | None) -> VendorBlockers:
        """Return the blocking clauses with their changes; with `only_clause`, the others are merely named."""
        blocking = tuple(
            BlockingRule(finding, self.cap_by_clause[finding.clause.id], self._find_changes(finding))
            for finding in self.failed
            if only_clause in (None, finding.clause.id)
        )
        to_check = tuple(finding for finding in self.verdict.open if self._caps_below_level(finding))
        others = tuple(finding.clause.id for finding in self.failed if only_clause not in (None, finding.clause.id))
        together = self._choose_smallest_set(blocking, others)
        return VendorBlockers(self.verdict, self.level, blocking, together, to_check, others)

    def _caps_below_level(self, finding: Finding) -> bool:
        return self.cap_by_clause[finding.clause.id].level < self.level

    def _find_changes(self, finding: Finding) -> tuple[RuleChange, ...]:
        """Return the changes that resolve a finding: by number of edits, then by `CLAUSE_PARTS`, then by cost. The waiver is last."""
        pack, selected_clause = _find_clause(self.packs, finding.clause.id)
        tables = {matrix.id: matrix for matrix in pack.matrices}
        clause = selected_clause._replace(applies=_own_scope(selected_clause, {other.id for other in pack.clauses}))
        candidates = []
        if clause.requires is not None:
            for rewording in find_rewordings(clause.requires, desired=True, tables=tables, deployment=self.deployment):
                candidates.append(_make_change("requires", clause, rewording))
        for rewording in find_rewordings(clause.applies, desired=False, tables=tables, deployment=self.deployment):
            candidates.append(_make_change("applies", clause, rewording))
        candidates += _raise_cap(clause, pack, self.level)
        candidates.sort(key=lambda change: (len(change.edits), CLAUSE_PARTS.index(change.part), cost_of(change.edits)))

        distinct: dict[object, RuleChange] = {}
        for candidate in candidates:
            if change := self._verify(candidate):
                distinct.setdefault(_equivalence_key(change), change)
        waiver = RuleChange("waived", (RuleEdit("waived", steps=1),), clause._replace(caps=pack.tiers[0].id))
        return (*list(distinct.values())[:REWORDINGS_MAX], waiver)

    def _verify(self, change: RuleChange) -> RuleChange | None:
        """Try a change with the other blocking clauses waived. Return it with `also` and `missing`, or `None` if it fails."""
        others = [finding.clause.id for finding in self.failed if finding.clause.id != change.clause.id]
        results = self._judge([change], waived=others)
        if not _is_level_reached(results, self.level):
            return None
        codes = {clause.id: code for pack, outcomes in results for clause, code in zip(pack.clauses, outcomes.outcomes, strict=True)}
        also = tuple(name for name in others if codes[name] in (CODE_TRUE, NOT_APPLICABLE))
        if codes[change.clause.id] != CODE_UNKNOWN:
            return change._replace(also=also)
        pack, clause = _find_clause([edited_pack for edited_pack, _ in results], change.clause.id)
        applies, requires = evaluate_clause(clause, self.deployment, {matrix.id: matrix for matrix in pack.matrices})
        return change._replace(also=also, missing=tuple(dict.fromkeys([*applies.missing, *requires.missing])))

    def _judge(self, changes: Sequence[RuleChange], waived: Sequence[str]) -> list[tuple[Pack, Outcomes]]:
        """Evaluate the packs with changes applied and clauses waived. Results for unmodified packs are cached."""
        waived_ids = set(waived)
        results = []
        for number, pack in enumerate(apply_rule_changes(self.packs, changes)):
            if pack is self.packs[number]:
                if number not in self._unedited_outcomes:
                    self._unedited_outcomes[number], _ = judge_by_reference(pack, self.deployment)
                outcomes = self._unedited_outcomes[number]
            else:
                outcomes, _ = judge_by_reference(pack, self.deployment)
            best = pack.tiers[0].id
            clauses = tuple(clause._replace(caps=best) if clause.id in waived_ids else clause for clause in pack.clauses)
            with_waivers = pack._replace(clauses=clauses)
            # Waiving a clause changes its cap but not its outcome.
            results.append((with_waivers, rank_outcomes(with_waivers, outcomes.outcomes, outcomes.applies)))
        return results

    def _choose_smallest_set(self, blocking: Sequence[BlockingRule], others: Sequence[str]) -> tuple[RuleChange, ...]:
        """Choose for each clause the smallest change compatible with earlier choices, skipping clauses that those already resolve."""
        chosen: list[RuleChange] = []
        for number, blocker in enumerate(blocking):
            if any(blocker.finding.clause.id in change.also for change in chosen):
                continue
            later = [other.finding.clause.id for other in blocking[number + 1 :]]
            for change in blocker.changes:
                if _is_level_reached(self._judge([*chosen, change], waived=[*later, *others]), self.level):
                    chosen.append(change)
                    break
        return tuple(chosen)


def _has_clause(pack: Pack, clause_id: str) -> bool:
    return any(clause.id == clause_id for clause in pack.clauses)


def _find_clause(packs: Sequence[Pack], clause_id: str) -> tuple[Pack, Clause]:
    pack = next(pack for pack in packs if _has_clause(pack, clause_id))
    return pack, next(clause for clause in pack.clauses if clause.id == clause_id)


def _own_scope(clause: Clause, ids: Iterable[str]) -> Condition:
    """Return a clause's own scope, without the precedence conditions that `select` appends."""
    if any(precedence.clause in ids for precedence in clause.yields_to):
        assert isinstance(clause.applies, All)
        return clause.applies.parts[0]
    return clause.applies


def _make_change(part: str, clause: Clause, rewording: Rewording) -> RuleChange:
    condition = rewording.condition
    edited_clause = clause._replace(requires=condition) if part == "requires" else clause._replace(applies=condition)
    return RuleChange(part=part, edits=rewording.edits, clause=edited_clause, tables=tuple(rewording.tables.values()))


def _equivalence_key(change: RuleChange) -> object:
    """Return a key that identifies equivalent changes, such as the same value allowed by different tests."""
    values = tuple(changed_value(edit) for edit in change.edits)
    edits_table = any(edit.table for edit in change.edits)
    if edits_table or None in values:
        return change.part, change.edits
    return change.part, values


def _raise_cap(clause: Clause, pack: Pack, level: Level) -> list[RuleChange]:
    """Return the change that raises the cap to the next sufficient tier. The best level is excluded, because that is a waiver."""
    assert clause.caps is not None
    rank = pack.tier_rank(clause.caps)
    for steps in range(1, rank):
        tier = pack.tiers[rank - steps]
        if level <= tier.level < pack.tiers[0].level:
            return [RuleChange("caps", (RuleEdit("cap", steps),), clause._replace(caps=tier.id))]
    return []


def _apply_change(pack: Pack, change: RuleChange) -> Pack:
    """Return a pack with the changed clause and tables. Clauses that yield to that clause now yield to its new scope."""
    ids = {clause.id for clause in pack.clauses}
    own_scopes = {clause.id: _own_scope(clause, ids) for clause in pack.clauses}
    own_scopes[change.clause.id] = change.clause.applies
    new_clauses = [change.clause if clause.id == change.clause.id else clause for clause in pack.clauses]
    clauses = []
    for clause in new_clauses:
        prevailing = [Not(own_scopes[other.clause]) for other in clause.yields_to if other.clause in ids]
        clauses.append(clause._replace(applies=All((own_scopes[clause.id], *prevailing)) if prevailing else own_scopes[clause.id]))
    tables = {table.id: table for table in change.tables}
    return pack._replace(clauses=tuple(clauses), matrices=tuple(tables.get(matrix.id, matrix) for matrix in pack.matrices))
