"""Names the columns of a header of two rows, in which a group such as `OS` spans several columns.

    Server | OS   |
    Server | Name | Version

This gives the columns `Server`, `OS Name` and `OS Version`.
"""

from collections.abc import Sequence

from supportable.fleet.inventory.columns.header_roles import guess_roles, is_about_other_thing
from supportable.fleet.inventory.columns.secret_columns import is_secret_column


def join_header_rows(upper: Sequence[str], lower: Sequence[str]) -> list[str] | None:
    """Return the names of the columns, or `None` if the lower row holds data.

    >>> join_header_rows(["Server", "OS", ""], ["Server", "Name", "Version"])
    ['Server', 'OS Name', 'OS Version']
    """
    if len(upper) != len(lower):
        return None
    groups = _find_groups(upper, lower)
    titled = [index for index, name in enumerate(upper) if name]
    ungrouped = [index for index in titled if index not in groups]
    if not groups or not ungrouped:
        return None
    # A title outside the groups is one cell merged over both rows. Excel gives it in both, CSV and OpenDocument only in the first.
    are_titles_repeated = all(lower[index] == upper[index] for index in ungrouped)
    if not are_titles_repeated and not _is_surely_lower_header(lower, ungrouped, groups):
        return None
    names = list(upper)
    for index, group in groups.items():
        is_unique = [*upper, *lower].count(lower[index]) == 1
        names[index] = _name_column(group, lower[index], is_unique=is_unique)
    return names


def _is_surely_lower_header(lower: Sequence[str], ungrouped: Sequence[int], groups: dict[int, str]) -> bool:
    """Whether a row that does not repeat the titles above it is part of the header, and no row of data whose name is missing."""
    if any(lower[index] for index in ungrouped):
        return False
    has_digits = any(map(str.isdigit, "".join(lower)))
    if has_digits or not guess_roles(lower):
        return False
    # Below `Password`, the cell might be a password, and would be shown as a column's name.
    return not any(map(is_secret_column, groups.values()))


def _find_groups(upper: Sequence[str], lower: Sequence[str]) -> dict[int, str]:
    """Return the group above each column that shares one with its neighbour."""
    groups: dict[int, str] = {}
    for index in range(1, len(upper)):
        left = index - 1
        group = groups.get(left, upper[left])
        continues_group = group and not upper[index]
        if continues_group and lower[left] and lower[index]:
            groups[left] = groups[index] = group
    return groups


def _name_column(group: str, name: str, *, is_unique: bool) -> str:
    """Return the lower title alone if it is clear without its group, or else both.

    `Software` above `Operating system` gives `Operating system`, and `General` above `Name` gives `Name`. `OS` above `Version` or `Name`
    gives `OS Version` or `OS Name`.
    """
    if is_secret_column(group) or is_secret_column(name):
        return f"{group} ({name})"  # Either part then marks the column as secret.
    full_name = f"{group} {name}"
    if not is_unique:
        return full_name
    # A role is what a well-known title stands for. `Name` and `Version` say too little without their group.
    roles = guess_roles([name]).keys()
    if roles - {"machine", "program", "version"} and not is_about_other_thing(group):
        return name
    if "machine" not in roles:
        return full_name
    group_has_meaning = guess_roles([group]) or guess_roles([full_name])
    return full_name if group_has_meaning else name
