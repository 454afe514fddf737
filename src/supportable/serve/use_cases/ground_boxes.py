"""The tick boxes for the grounds that a vendor's support gave for a demand, in the console and on the browser's page."""

from collections.abc import Iterable, Mapping
from typing import Any

from supportable.case.duties.grounds import GROUNDS, describe_grounds
from supportable.facts.component import CLUSTER_SERVICE
from supportable.serve.web.inputs import Input

_ANY_PRODUCT = CLUSTER_SERVICE._replace(product="the product")
GROUND_BOXES = tuple(Input(ground, describe_grounds([ground], _ANY_PRODUCT).capitalize(), "flag") for ground in GROUNDS)


def list_ticked(given: Mapping[str, Any]) -> list[str]:
    """Return the grounds whose boxes are ticked in a request."""
    return [ground for ground in GROUNDS if given[ground]]


def tick(grounds: Iterable[str]) -> dict[str, str]:
    """Return the inputs that tick the boxes of some grounds."""
    return dict.fromkeys(grounds, "true")
