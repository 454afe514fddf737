"""Renders the why-not report as JSON, which `schema.json` describes.

It follows the strict verdicts, which assume nothing. Unchecked requirements (`look_first`) are listed apart from blocking ones
(`in_the_way`), because they may turn out to be met. A "standpoint" is a vendor, and a "reading" a change that would resolve a rule.
"""

import json
from collections.abc import Sequence
from typing import Any

from supportable.answer.judgement import Judgement
from supportable.evidence.output.formatting import format_fact
from supportable.facts.fact import FactUsed
from supportable.formatting.words import printable
from supportable.policy.engine.clauses import Level
from supportable.verdict.judge import Finding
from supportable.verdict.words import answer_for_programs, cite_clause
from supportable.waivers.rule_changes import BlockingRule, RuleChange, VendorBlockers, list_verdicts_at_level
from supportable.waivers.words import describe_edit, describe_rule_change

SCHEMA = "supportable/other-readings/1"


def render_json(judgement: Judgement, level: Level, vendors: Sequence[VendorBlockers]) -> str:
    """Return the report, with every fact and every clause."""
    at_level = [verdict.issuer for verdict in list_verdicts_at_level(judgement.verdicts, vendors)]
    standpoints = [_vendor_json(vendor) for vendor in vendors]
    tree = {
        "schema": SCHEMA,
        "deployment": printable(judgement.deployment.name),
        "level": level.word,
        "as_of": judgement.as_of,
        "known": judgement.known,
        "at_the_level": at_level,
        "standpoints": standpoints,
        "read": [{"file": printable(file), "reader": reader} for file, reader in judgement.read],
        "unread": [{"file": printable(file.file), "reason": printable(file.reason)} for file in judgement.unread],
    }
    return json.dumps(tree, indent=2, ensure_ascii=False) + "\n"


def _vendor_json(vendor: VendorBlockers) -> dict[str, Any]:
    verdict = vendor.verdict
    worst = verdict.worst.word if verdict.worst is not None else None
    best = verdict.best.word if verdict.best is not None else None
    together = [{"clause": change.clause.id, "reading": vendor.number_of(change)} for change in vendor.smallest_change_set]
    return {
        "issuer": verdict.issuer,
        "answer": answer_for_programs(verdict),
        "worst": worst,
        "best": best,
        "surely_applies": verdict.surely_applies,
        "in_the_way": [_blocker_json(blocker) for blocker in vendor.blocking],
        "together": together,
        "look_first": [_unchecked_json(finding) for finding in vendor.to_check],
    }


def _blocker_json(blocker: BlockingRule) -> dict[str, Any]:
    return {
        **_clause_json(blocker.finding),
        "leaves": {"tier": blocker.tier.id, "label": printable(blocker.tier.label), "level": blocker.tier.level.word},
        "facts": [_fact_json(read) for read in blocker.finding.facts],
        "readings": [_change_json(change, blocker.finding) for change in blocker.changes],
    }


def _unchecked_json(finding: Finding) -> dict[str, Any]:
    return {**_clause_json(finding), "missing": [_fact_json(read) for read in finding.missing], "error": finding.error or None}


def _clause_json(finding: Finding) -> dict[str, Any]:
    quote, place = cite_clause(finding.clause, finding.pack)
    return {"clause": finding.clause.id, "says": printable(finding.clause.says), "quote": quote or None, "place": place}


def _change_json(change: RuleChange, finding: Finding) -> dict[str, Any]:
    changes_wording = change.part in ("requires", "applies")
    edits = []
    for edit in change.edits:
        words = describe_edit(edit, change.part, finding.pack) if changes_wording else None
        edits.append({"kind": edit.kind, "steps": edit.steps, "table": edit.table or None, "row": edit.row or None, "words": words})
    return {
        "part": change.part,
        "words": describe_rule_change(change, finding.pack),
        "edits": edits,
        "also": list(change.also),
        "then_look_at": [_fact_json(read) for read in change.missing],
    }


def _fact_json(read: FactUsed) -> dict[str, Any]:
    return {
        "field": read.field,
        "item": None if read.item is None else printable(read.item),
        "value": format_fact(read.fact),
        "sources": [printable(str(source)) for source in read.fact.sources],
    }
