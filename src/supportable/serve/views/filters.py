"""Puts a filter of the list of systems into words, and finds the options of the filter form. A filter is the query of the list's URL.

>>> describe_filters({"owner": "Contoso", "ends": "90d", "fleet": "f1"}, {"f1": "Berlin"})
{'owner': 'Owner: Contoso', 'ends': 'Support ends within 90 days', 'fleet': 'Fleet: Berlin'}
"""

from collections.abc import Callable, Iterable, Mapping

from supportable.answer.groups import Group
from supportable.facts.dates import MONTHS, is_date
from supportable.formatting.numbers import many
from supportable.formatting.words import day_in_words
from supportable.serve.storage import selection
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.summaries import END, PRODUCT, RISK, STATUSES
from supportable.serve.use_cases import systems
from supportable.serve.web.calls import Call

CHOICES_MAX = 500
_ACCEPTED = {"no": "Without accepted risks", "yes": "Only accepted risks"}


def _ends_in_words(ends: str) -> str:
    """Describe the period in which support ends.

    >>> [_ends_in_words(ends) for ends in ("30d", "2027-10-12", "2027-10", "2027")]
    ['within 30 days', 'on 12 October 2027', 'in October 2027', 'in 2027']
    """
    if ends.endswith("d"):
        return f"within {ends[:-1]} days"
    if is_date(ends):
        return f"on {day_in_words(ends)}"
    if len(ends) > len("2027"):
        year, month = ends[:4], int(ends[5:7])
        return f"in {MONTHS[month - 1]} {year}"
    return f"in {ends}"


def _owner_in_words(owner: str) -> str:
    return "No owner" if owner == NO_OWNER else owner


def describe_filters(filters: Mapping[str, str], fleet_names: Mapping[str, str]) -> dict[str, str]:
    """Return a label for each part of a filter. A part that has none here, such as `product`, is shown by its value."""
    group = Group(filters["group"]).label if "group" in filters else ""
    period = _ends_in_words(filters["ends"]) if "ends" in filters else ""
    owner = filters.get("owner", "")
    fleet = filters.get("fleet", "")
    ids = filters.get("ids", "").split(",")
    labels = {
        "group": group,
        "status": STATUSES.get(filters.get("status", ""), ""),
        "ends": f"Support ends {period}",
        "fleet": f"Fleet: {fleet_names.get(fleet, fleet)}",
        "owner": _owner_in_words(owner) if owner == NO_OWNER else f"Owner: {owner}",
        "name": f"Name: {filters.get('name')}",
        "seen": f"Last seen: {systems.SEEN.choices.get(filters.get('seen', ''))}",
        "accepted": _ACCEPTED.get(filters.get("accepted", ""), ""),
        "ids": f"{many(len(ids))} selected",
        "kept": "Saved deployments",
        "change": f"Change: {filters.get('change')}",
        "plan": "In one line of the plan",
        "run": "Changed in the same run",
    }
    return {name: labels.get(name, value) for name, value in filters.items()}


def list_filter_options(call: Call, filters: Mapping[str, str], fleet_names: Mapping[str, str]) -> dict[str, dict[str, str]]:
    """Return the options of each list in the filter form: the values among the visible systems, and the one that is selected."""
    visible = systems.make_selection(call, {})._replace(every_row="fleet" in filters)

    def values_in_use(kind: str) -> Iterable[str]:
        return selection.list_filter_values(call.database, visible, kind, CHOICES_MAX)

    def options(name: str, values: Iterable[str], label: Callable[[str], str] = str) -> dict[str, str]:
        selected = [filters[name]] if filters.get(name) else []
        return {value: label(value) for value in (*values, *selected)}

    months = [day[:7] for day in values_in_use(END)]
    return {
        "status": dict(STATUSES),
        "owner": options("owner", values_in_use("owner"), _owner_in_words),
        "product": options("product", values_in_use(PRODUCT)),
        "problem": options("problem", values_in_use(RISK)),
        "ends": options("ends", ("30d", "90d", "365d", *months), _ends_in_words),
        "seen": dict(systems.SEEN.choices),
        "accepted": {"no": "leave out", "yes": "only these"},
        "fleet": dict(fleet_names),
    }
