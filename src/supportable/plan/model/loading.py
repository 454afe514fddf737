"""Loads the shipped cost model, and a user's own prices over it."""

from pathlib import Path

from supportable.errors import CostFileError, SupportableError, reason_of
from supportable.facts.dates import NO_DATE
from supportable.facts.vocabulary import all_vocabularies
from supportable.files.cache import cached
from supportable.files.decoding import decode
from supportable.plan.model.cost_model import CostModel

_SHIPPED = Path(__file__).parents[1] / "cost_model.yaml"


def load_model(own: Path | None, day: str = NO_DATE, *, roadmap_day: str = "") -> CostModel:
    """Return the default cost model, overridden by the file `own`, for a date. Without a date, everything counts as released.

    Raise `CostFileError` with every problem in the file.
    """
    model = cached("cost-model", ("plan", "policy", "facts"), [vocabulary.digest for vocabulary in all_vocabularies()], _shipped_model)
    if own is None:
        return model.for_day(day, roadmap_day)
    try:
        text = decode(own.read_bytes())
    except OSError as error:
        raise SupportableError(f"`{own}` cannot be read: {reason_of(error)}", hint="specify a cost model file") from None
    return _parse_model(text, str(own), model).for_day(day, roadmap_day)


def _shipped_model() -> CostModel:
    from supportable.plan.model.from_packs import with_packs
    from supportable.plan.model.parse_cost_model import EMPTY_MODEL

    model = _parse_model(_SHIPPED.read_text(encoding="utf-8"), "plan/cost_model.yaml", EMPTY_MODEL)
    # The default is a read-only view, which cannot be pickled.
    return with_packs(model)._replace(unreleased_values={})


def _parse_model(text: str, name: str, base: CostModel) -> CostModel:
    from supportable.files import strict_yaml
    from supportable.files.yaml_checks import Problems
    from supportable.plan.model.parse_cost_model import parse_overrides

    tree, syntax_problems = strict_yaml.parse_yaml_tree(text, name)
    problems = Problems(syntax_problems)
    model = parse_overrides(tree, base, problems) if tree is not None and not problems else base
    if problems:
        raise CostFileError(problems)
    return model
