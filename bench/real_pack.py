"""Compare the compiled requirements of a built-in pack with zen-engine: `python bench/real_pack.py [PACK]`.

Both are first checked against the reference evaluator on the pack's examples and on the typical systems. They are then timed in turns, on
the typical systems to which the pack certainly applies. Each gets its input already converted to the form that it prefers.
"""

import sys
from collections.abc import Callable, Sequence
from statistics import median
from time import process_time
from typing import Any, NamedTuple

import zen
from zen_formulas import expression_of, facts_of, implications

from supportable.authoring.commands.work_lists import load_systems
from supportable.authoring.testing.examples import example_deployment
from supportable.facts.deployment import Deployment
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.policy.engine.clauses import Pack, fields_read, select
from supportable.policy.engine.compile import CODE_FALSE, CODE_UNKNOWN, compile_pack, listings_of
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.packs import load_pack
from supportable.verdict.judge import judge

PACK, DAY = "microsoft-sql-server-clusters", "2026-12-18"
GOAL = 10
ROUNDS, WARM_UP_CALLS = 51, 10


class Engine(NamedTuple):
    """`call` is timed on what `prepare` makes of a deployment. `truths` reads its result."""

    name: str
    prepare: Callable[[Deployment], Any]
    call: Callable[[Any], Any]
    truths: Callable[[Any], list[Truth]]


def own_engine(pack: Pack) -> Engine:
    """Return the compiled clauses. A clause with any other code than these two cannot fail."""
    run = compile_pack(pack).run
    truths = {CODE_FALSE: FALSE, CODE_UNKNOWN: UNKNOWN}
    return Engine(
        name="compiled clauses",
        prepare=lambda deployment: (deployment.values, listings_of(deployment)),
        call=lambda prepared: run(*prepared),
        truths=lambda result: [truths.get(code, TRUE) for code in result.outcomes],
    )


def zen_engine(pack: Pack) -> Engine:
    """Return zen-engine with the pack's formulas."""
    expression = zen.compile_expression(expression_of(pack))
    fields = {field for clause in pack.clauses for field in fields_read(clause, pack.matrices)}
    truths = {(True, False): TRUE, (False, True): FALSE, (False, False): UNKNOWN}
    return Engine(
        name="zen-engine",
        prepare=lambda deployment: facts_of(deployment, fields),
        call=expression.evaluate,
        truths=lambda flags: [truths[pair] for pair in zip(flags[::2], flags[1::2], strict=True)],
    )


def require_agreement(engines: Sequence[Engine], pack: Pack, deployments: Sequence[Deployment]) -> None:
    """End the run if an engine differs from the reference evaluator."""
    matrices = {matrix.id: matrix for matrix in pack.matrices}
    conditions = implications(pack)
    for deployment in deployments:
        expected = [evaluate(condition, deployment, matrices).truth for condition in conditions]
        for engine in engines:
            if engine.truths(engine.call(engine.prepare(deployment))) != expected:
                sys.exit(f"{engine.name} and the reference evaluator differ on {dict(deployment.values)}")


def seconds(engine: Engine, deployments: Sequence[Deployment]) -> float:
    """Return the processor time for all deployments, after some calls that bring the engine back into the processor's caches."""
    inputs = [engine.prepare(deployment) for deployment in deployments]
    for prepared in inputs[:WARM_UP_CALLS]:
        engine.call(prepared)
    started = process_time()
    for prepared in inputs:
        engine.call(prepared)
    return process_time() - started


def main(name: str = PACK) -> None:
    """Compare, measure and print."""
    whole = select(load_pack(SHIPPED / name), (), DAY, DAY)
    pack = whole._replace(clauses=tuple(clause for clause in whole.clauses if clause.kind == "requirement"), topic_rules=())
    own, peer = own_engine(pack), zen_engine(pack)
    typical = [system.deployment for system in load_systems()]
    examples = [example_deployment(example) for clause in pack.clauses for example in clause.examples]
    require_agreement((own, peer), pack, typical + examples)
    compiled = [compile_pack(pack)]
    timed = [deployment for deployment in typical if judge(deployment, compiled)[0].surely_applies]
    ratio = median(seconds(peer, timed) / seconds(own, timed) for _ in range(ROUNDS))
    print(f"{pack.id}: {len(pack.clauses)} requirements, checked on {len(typical + examples)} systems and timed on {len(timed)}")
    print(f"{ratio:.1f} times as fast as zen-engine (goal {GOAL}: {'met' if ratio >= GOAL else 'missed'})")


if __name__ == "__main__":
    main(*sys.argv[1:2])
