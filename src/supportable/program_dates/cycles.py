"""Finds the cycles that a version belongs to, such as 8.5 for Tomcat 8.5.100, and the cycle to move to."""

from collections.abc import Sequence

from supportable.program_dates.records import Cycle, NoDay, Numbers, ProductCycles, ProgramMatch, ProgramProduct, begins_with


def find_cycles(match: ProgramMatch, cycles: Sequence[Cycle], day: str) -> list[Cycle]:
    """Return the cycles that a name may stand for. A label in the name chooses among those of its version."""
    candidates = _find_by_numbers(match, cycles, day)
    labelled_cycles = [cycle for cycle in candidates if match.label in cycle.labels]
    # Beside a row for `2012 R2`, a user's row for `2012` means what it says.
    exact_cycles = [cycle for cycle in candidates if cycle.is_from_table and not cycle.label and cycle.name == match.version]
    return labelled_cycles or exact_cycles or candidates


def _find_by_numbers(match: ProgramMatch, cycles: Sequence[Cycle], day: str) -> list[Cycle]:
    """Return the longest cycles that have the version, or else all that the version covers: PHP 7 covers 7.0 to 7.4."""
    numbers = {cycle: match.product.read_numbers(cycle.name) for cycle in cycles}
    covered = [cycle for cycle in cycles if begins_with(numbers[cycle], match.numbers)]
    longest = max((start for start in numbers.values() if begins_with(match.numbers, start)), key=len, default=None)
    if longest is None:
        return covered
    fitting = [cycle for cycle in cycles if numbers[cycle] == longest]
    # A catch-all row, such as Jenkins's `2`, does not keep 2.100 in support after 2.346 has ended.
    later = [cycle for cycle in cycles if begins_with(numbers[cycle], longest) and numbers[cycle] > match.numbers]
    if any(cycle.last_day < day for cycle in later) and any(cycle.last_day >= day for cycle in fitting):
        return covered
    return fitting


def find_older_cycle(match: ProgramMatch, life_cycle: ProductCycles) -> list[Cycle]:
    """Return a cycle without a day for a version that is older than all listed ones, if the oldest of them is over."""
    oldest = min(life_cycle.cycles, key=lambda cycle: match.product.read_numbers(cycle.name), default=None)
    if oldest is None or oldest.last_day >= life_cycle.as_of:
        return []
    return [] if match.numbers > match.product.read_numbers(oldest.name) else [_make_ended_cycle(match, named_like=oldest)]


def find_cycle_between(match: ProgramMatch, life_cycle: ProductCycles, day: str) -> list[Cycle]:
    """Return a cycle without a day for an unlisted version, if a later one of its series has ended, and no earlier one is supported."""
    ended_later = []
    for cycle in life_cycle.cycles:
        numbers = match.product.read_numbers(cycle.name)
        # Java's releases are all one series, in which the short-term ones end before the next.
        is_in_series = not cycle.is_long_term if match.product.drops_leading_one else numbers[:1] == match.numbers[:1]
        # A user's contract for one release says nothing of its neighbours.
        if not is_in_series or cycle.is_from_table:
            continue
        has_ended = cycle.last_day < day
        if numbers < match.numbers and not has_ended:
            return []
        if numbers > match.numbers and has_ended:
            ended_later.append(cycle)
    return [_make_ended_cycle(match, named_like=ended_later[0])] if ended_later else []


def _make_ended_cycle(match: ProgramMatch, named_like: Cycle) -> Cycle:
    """Return the cycle of an unlisted version, with as many numbers as a listed one has: 8.11 for Elasticsearch 8.11.4."""
    length = len(match.product.read_numbers(named_like.name))
    return Cycle(".".join(map(str, match.numbers[:length])), NoDay.OVER)


def may_be_later(match: ProgramMatch, life_cycle: ProductCycles) -> bool:
    """Return whether a version covers the newest cycle, and so may be one that came out after the data: GitLab 19."""
    last = max(life_cycle.cycles, key=lambda cycle: match.product.read_numbers(cycle.name))
    newest = match.product.read_numbers(last.name)
    return len(match.numbers) < len(newest) and begins_with(newest, match.numbers) and not last.is_from_table


def choose_target(product: ProgramProduct, current: Cycle, cycles: Sequence[Cycle], day: str) -> str | None:
    """Return the later release that lasts longest, a long-term or stable one if any. It outlasts the day and the current one."""
    later = [cycle for cycle in cycles if product.read_numbers(cycle.name) > product.read_numbers(current.name)]
    lasting = [cycle for cycle in later if cycle.last_day > max(day, current.last_day)]
    if not lasting:
        return None
    sure = [cycle for cycle in lasting if not cycle.is_doubted(day)]

    def rank(cycle: Cycle) -> tuple[bool, str, Numbers]:
        numbers = product.read_numbers(cycle.name)
        is_stable = product.has_even_stable and numbers[-1] % 2 == 0
        # An open cycle can be counted on only until its day of doubt.
        return cycle.is_long_term or is_stable, cycle.doubted_from or cycle.last_day, numbers

    best = max(sure or lasting, key=rank)
    return f"{product.title} {best.label or best.name}"
