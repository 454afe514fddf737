"""Locates the user's data folder, usually `~/.local/share/supportable`. It holds support cases, the web console's data and policy updates.

On Windows it is below `USERPROFILE` in every shell, because Git for Windows sets `HOME` and PowerShell does not. Earlier versions followed
`HOME`, or `LOCALAPPDATA` for updates, and what they stored there is still used.
"""

import sys
from collections.abc import Mapping
from pathlib import Path

_BELOW_HOME = Path(".local", "share", "supportable")


def data_folder(environment: Mapping[str, str]) -> Path | None:
    """Return the folder for new data, or `None` if the environment names no home folder.

    >>> data_folder({"XDG_DATA_HOME": "/data"}).as_posix(), data_folder({"XDG_DATA_HOME": "data"})
    ('/data/supportable', None)
    """
    if _has_data_home(environment):
        return Path(environment["XDG_DATA_HOME"], "supportable")
    profile = environment.get("USERPROFILE") if sys.platform == "win32" else None
    home = profile or environment.get("HOME")
    return Path(home, _BELOW_HOME) if home else None


def earlier_folders(environment: Mapping[str, str]) -> list[Path]:
    """Return the other folders in which an earlier version may have stored data."""
    if sys.platform != "win32" or _has_data_home(environment):
        return []
    path_by_variable = {"HOME": _BELOW_HOME, "LOCALAPPDATA": Path("supportable")}
    return [Path(environment[variable], relative_path) for variable, relative_path in path_by_variable.items() if environment.get(variable)]


def databases_folder(environment: Mapping[str, str]) -> Path:
    """Return the folder of the SQLite databases: an earlier version's folder if it has one of them, or else the data folder."""
    for folder in earlier_folders(environment):
        if (folder / "cases.sqlite").is_file() or (folder / "console.sqlite").is_file():
            return folder
    return data_folder(environment) or Path.home() / _BELOW_HOME


def _has_data_home(environment: Mapping[str, str]) -> bool:
    # The XDG Base Directory Specification: a path that is not absolute is to be ignored.
    return environment.get("XDG_DATA_HOME", "").startswith("/")
