"""Says whether a server, a cluster or a whole inventory is supported, by whom, what is wrong, and what to do.

>>> from supportable import Advisor
>>> Advisor().ask("RHEL 9 HA cluster without fencing", as_of="2026-12-18").answer.headline
'Not supported by Red Hat: Fencing (STONITH) is disabled'

What one document says, strictly:

>>> from supportable import judge, load_packs, read_evidence
>>> import tempfile, pathlib
>>> file = pathlib.Path(tempfile.mkdtemp()) / "mail.yaml"
>>> _ = file.write_text('''
... deployment: mail
... workload: {product: exchange-server, release: "2007"}
... cluster: {service: veritas-cluster-server}
... ''')
>>> verdict = judge(read_evidence(file).deployment, load_packs(), documents="KB810986")[0]
>>> verdict.level.word, verdict.label
('limited', 'will try to help')
>>> verdict.failed[0].clause.id
'kb810986.own-cluster-service'
>>> [str(read.fact.sources[0]) for read in verdict.failed[0].facts][1]
'mail.yaml:4 (cluster.service)'
"""

import sys

# The Python of an old node gets this far, so it must be able to parse this file.
if sys.version_info < (3, 14):  # noqa: UP036
    sys.exit(
        "supportable needs Python 3.14 or later; to collect on this machine, run the script"
        " that `supportable collect --shell > collect.sh` writes on another one."
    )

from typing import TYPE_CHECKING

from supportable import errors
from supportable.policy.vocabularies import load_shipped

if TYPE_CHECKING:
    from supportable.advisor import Advice, Advisor
    from supportable.answer.answer import Answer
    from supportable.answer.caveats import EndKind
    from supportable.answer.focus import Focus, Result
    from supportable.answer.groups import Group
    from supportable.answer.judgement import Judgement
    from supportable.answer.parts import Rule
    from supportable.answer.stack_row import Layer, RowStatus
    from supportable.answer.status import ReplyKind, Status, Subject
    from supportable.ask.demands.kinds import Demand
    from supportable.ask.follow_up.next_question import NextQuestion
    from supportable.authoring.showing.pack_values import pack_values
    from supportable.case.advice.advice import DemandAdvice
    from supportable.case.advice.table import DemandTable
    from supportable.case.duties.ruling import Allowed
    from supportable.change.make import CheckedChange, check_change
    from supportable.change.parts import Effect, Permission, Shift
    from supportable.errors import SupportableError
    from supportable.evidence.plain_values import deployment_from
    from supportable.evidence.read import Reading, read_evidence, read_files
    from supportable.facts.deployment import Deployment
    from supportable.facts.fact import Absence, Absent, Known, Unknown
    from supportable.lookup.coverage import Coverage
    from supportable.lookup.fields import FoundField
    from supportable.lookup.rules import RuleDetails
    from supportable.lookup.versions import Versions
    from supportable.plan.library import UpgradePlan, plan_upgrade
    from supportable.policy.engine.clauses import Basis, Level, Pack
    from supportable.policy.engine.fixes import Impact
    from supportable.policy.load import load_packs, prepare
    from supportable.support_case import Case, CaseEntry
    from supportable.verdict.judge import Finding, Verdict
    from supportable.verdict.library import judge, judge_prepared

_HOMES = {
    "Absence": "facts.fact",
    "Absent": "facts.fact",
    "Advice": "advisor",
    "Advisor": "advisor",
    "Allowed": "case.duties.ruling",
    "Answer": "answer.answer",
    "Basis": "policy.engine.clauses",
    "Impact": "policy.engine.fixes",
    "Case": "support_case",
    "CaseEntry": "support_case",
    "CheckedChange": "change.make",
    "Coverage": "lookup.coverage",
    "Demand": "ask.demands.kinds",
    "DemandAdvice": "case.advice.advice",
    "DemandTable": "case.advice.table",
    "Deployment": "facts.deployment",
    "Effect": "change.parts",
    "EndKind": "answer.caveats",
    "Finding": "verdict.judge",
    "Focus": "answer.focus",
    "FoundField": "lookup.fields",
    "Group": "answer.groups",
    "Judgement": "answer.judgement",
    "Known": "facts.fact",
    "Layer": "answer.stack_row",
    "Level": "policy.engine.clauses",
    "NextQuestion": "ask.follow_up.next_question",
    "Pack": "policy.engine.clauses",
    "Permission": "change.parts",
    "Reading": "evidence.read",
    "ReplyKind": "answer.status",
    "Result": "answer.focus",
    "RowStatus": "answer.stack_row",
    "Rule": "answer.parts",
    "RuleDetails": "lookup.rules",
    "Shift": "change.parts",
    "Status": "answer.status",
    "Subject": "answer.status",
    "SupportableError": "errors",
    "Unknown": "facts.fact",
    "UpgradePlan": "plan.library",
    "Verdict": "verdict.judge",
    "Versions": "lookup.versions",
    "check_change": "change.make",
    "deployment_from": "evidence.plain_values",
    "judge": "verdict.library",
    "judge_prepared": "verdict.library",
    "load_packs": "policy.load",
    "pack_values": "authoring.showing.pack_values",
    "plan_upgrade": "plan.library",
    "prepare": "policy.load",
    "read_evidence": "evidence.read",
    "read_files": "evidence.read",
}

__all__ = [
    "Absence",
    "Absent",
    "Advice",
    "Advisor",
    "Allowed",
    "Answer",
    "Basis",
    "Case",
    "CaseEntry",
    "CheckedChange",
    "Coverage",
    "Demand",
    "DemandAdvice",
    "DemandTable",
    "Deployment",
    "Effect",
    "EndKind",
    "Finding",
    "Focus",
    "FoundField",
    "Group",
    "Impact",
    "Judgement",
    "Known",
    "Layer",
    "Level",
    "NextQuestion",
    "Pack",
    "Permission",
    "Reading",
    "ReplyKind",
    "Result",
    "RowStatus",
    "Rule",
    "RuleDetails",
    "Shift",
    "Status",
    "Subject",
    "SupportableError",
    "Unknown",
    "UpgradePlan",
    "Verdict",
    "Versions",
    "check_change",
    "deployment_from",
    "judge",
    "judge_prepared",
    "load_packs",
    "pack_values",
    "plan_upgrade",
    "prepare",
    "read_evidence",
    "read_files",
]

# Every module may count on the catalogue of fields.
try:
    load_shipped()
except errors.SupportableError as error:
    # Somebody has edited a built-in vocabulary. No command has started yet that could show the message.
    sys.exit(f"supportable: {error}")


def __getattr__(name: str) -> object:
    """Import a public name when it is first used: the command must start fast."""
    if name in ("ask", "check"):
        raise AttributeError(f"module `supportable` has no function `{name}`; call `supportable.Advisor().{name}(...)`")
    if name not in _HOMES:
        raise AttributeError(f"module `supportable` has no attribute `{name}`")
    from importlib import import_module

    return getattr(import_module(f"supportable.{_HOMES[name]}"), name)


def __dir__() -> list[str]:
    """List the public names too, for completion."""
    return sorted({*globals(), *__all__})
