"""Describes a price in points as duration, downtime and risk.

One point of effort is an hour of work, and one point of downtime about a quarter of an hour. Both are estimates from the cost model.
"""

from supportable.plan.model.cost_model import Price

HOURS_A_DAY = 8


def describe_estimate(price: Price, *, per: str = "", may_interrupt: bool = False) -> str:
    """Describe the duration, downtime and risk of some work. `per` is "node" or "host" if the price is per item.

    >>> describe_estimate(Price(effort=2, risk=2)), describe_estimate(Price(effort=24, downtime=3, risk=7))
    ('about 2 hours, no downtime, medium risk', 'about 3 days, up to an hour of downtime, high risk')
    """
    duration = describe_hours(price.effort) + (f" per {per}" if per else "")
    downtime = _describe_downtime(price.downtime)
    if may_interrupt and not price.downtime:
        downtime = "possible downtime"
    return f"{duration}, {downtime}, {_describe_risk(price.risk)}"


def describe_hours(hours: int) -> str:
    """Describe a number of working hours."""
    if hours < HOURS_A_DAY:
        return "about an hour" if hours <= 1 else f"about {hours} hours"
    days = round(hours / HOURS_A_DAY)
    return "about a day" if days == 1 else f"about {days:,} days"


def _describe_downtime(points: int) -> str:
    if not points:
        return "no downtime"
    if points == 1:
        return "brief downtime"
    return "up to an hour of downtime" if points <= 4 else "hours of downtime"


def _describe_risk(points: int) -> str:
    if points <= 1:
        return "low risk"
    return "medium risk" if points <= 4 else "high risk"
