"""Answers for many deployments share cached work, and equal the answers computed separately."""

import random
from functools import partial

from judgements import answer_in_context
from sampling import Part
from shipped import shipped_packs
from supportable.answer.evaluation.context import context_among_many
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.judgement import Judgement
from supportable.answer.make import answer_of
from supportable.facts.deployment import derive
from supportable.fleet.rows.normal_form import deployment_of_row
from supportable.policy.load import prepare
from supportable.verdict.judge import judge

DAY = "2026-12-18"
SYSTEMS = {"mscs": [f"windows-server-{release}" for release in ("2012-r2", 2016, 2019, 2022)], "pacemaker": ["rhel-7", "rhel-9", "sles-15"]}
PRODUCTS = [(None, None), ("other", None), *(("sql-server", f"sql-server-{release}") for release in (2016, 2019, 2022))]


def random_row(drawn: random.Random) -> dict:
    service = drawn.choice(list(SYSTEMS))
    node = {"nodes.os.release": drawn.choice(SYSTEMS[service]), "nodes.hypervisor": drawn.choice([None, "vmware", "hyper-v"])}
    nodes = [{"name": f"{drawn.choice('ab')}{at}", **node} for at in range(drawn.choice([1, 2, 2, 3, 33]))]
    nodes[-1] |= drawn.choice([{}, {}, {"nodes.domain_role": "domain-controller"}, {"nodes.os.release": drawn.choice(SYSTEMS[service])}])
    row = {"key": "a", "cluster.service": service, "nodes": nodes, "nodes|complete": drawn.random() < 0.5}
    row["workload.product"], row["workload.release"] = drawn.choice(PRODUCTS)
    return row | drawn.choice([{}, {"cluster.validation": "passed"}, {"cluster.geographically_dispersed": True}])


def test_a_batch_answer_omits_only_passed_checks_and_document_notes(part):
    """Regardless of what the shared cache holds, the answer agrees with that of `check`."""
    packs, memory, drawn = prepare(shipped_packs(), as_of=DAY, known=DAY), SharedCache(), random.Random(1)
    statuses = set()
    for row in part.of([random_row(drawn) for _ in range(120)], one_in=10):
        deployment = derive(deployment_of_row(row))
        alone = answer_of(Judgement(deployment, judge(deployment, packs), DAY, DAY))
        statuses.add(alone.status)
        among_many = answer_in_context(deployment, partial(context_among_many, packs=packs, memory=memory), as_of=DAY)

        outlook = among_many.outlook._replace(end_clauses=(), end_pages=())
        assert among_many._replace(fine=(), stack=(), outlook=outlook, unchecked_items=()) == alone._replace(
            fine=(),
            stack=(),
            not_judged=(),
            unchecked_items=(),
            silent=(),
            looked_for=(),
            contradictions=(),
            third_party=(),
            outlook=alone.outlook._replace(end_clauses=(), end_pages=()),
            traps=(),
            pitfall_faults=(),
            update_level=None,
        )
    assert part is Part.SAMPLE or statuses >= {"supported", "open", "not-supported"}
