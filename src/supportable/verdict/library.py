"""The library's functions for strict verdicts alone."""

from collections.abc import Iterable
from datetime import date

from supportable.evidence.system_arguments import System, as_reading
from supportable.facts.contracts import with_active_contracts
from supportable.facts.dates import NO_DATE
from supportable.files.arguments import Texts, as_day_or_period
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import Compiled
from supportable.policy.load import prepare
from supportable.verdict.judge import Verdict
from supportable.verdict.judge import judge as judge_deployment


def judge(
    deployment: System, packs: Pack | Iterable[Pack], *, documents: Texts = (), as_of: str | date = NO_DATE, known: str | date = NO_DATE
) -> tuple[Verdict, ...]:
    """Return one strict verdict per issuer.

    `documents` selects the clauses of these documents. `as_of` is the date to check for and `known` the publication cut-off. By
    default every publication counts, and date-dependent rules such as life cycles are skipped and listed in `set_aside`.
    """
    return judge_prepared(deployment, prepare(packs, documents, as_of, known), as_of=as_of)


def judge_prepared(deployment: System, packs: Compiled | Iterable[Compiled], *, as_of: str | date = NO_DATE) -> tuple[Verdict, ...]:
    """Return the verdicts of `judge` by the result of `prepare`, which is faster for many deployments.

    Contracts that ended before `as_of` do not count.
    """
    reading = as_reading("deployment", deployment)
    in_effect = with_active_contracts(reading.deployment, as_day_or_period("as_of", as_of, NO_DATE))
    return judge_deployment(in_effect, packs)
