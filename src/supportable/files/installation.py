"""Command lines that fit the way this copy was installed: from a wheel, as a checkout, or as the single file `supportable.pyz`."""

import os
import re
import shlex
import sys
from pathlib import Path

_ROOT = Path(__file__).parents[3]


def launch_command() -> list[str]:
    """Return the words that start this copy of the command again, from any folder."""
    archive = _single_file()
    return [sys.executable, archive] if archive else [sys.executable, "-m", "supportable"]


def install_command(extra: str) -> str:
    """Return the shell command that installs the libraries of an extra (a group of optional dependencies) for this copy.

    Pip does not know the single file, so it would fetch a package named `supportable` from the index: list the libraries instead.
    An environment that uv made has no pip.
    """
    from importlib.util import find_spec

    venv_settings = Path(sys.prefix, "pyvenv.cfg")
    needs_uv = find_spec("pip") is None and venv_settings.is_file() and b"\nuv = " in venv_settings.read_bytes()
    installer = ["uv", "pip", "install", "--python", sys.executable] if needs_uv else [sys.executable, "-m", "pip", "install"]
    if _single_file() or needs_uv:
        targets = sorted(_requirements(extra))
    elif (_ROOT / "src" / "supportable").is_dir() and (_ROOT / "pyproject.toml").is_file():
        targets = ["--editable", f"{_ROOT}[{extra}]"]
    else:
        targets = [f"supportable[{extra}]"]
    return " ".join(map(shell_word, [*installer, *targets]))


def shell_word(word: str) -> str:
    """Quote a word of a suggested command. On Windows, only double quotes work in both cmd.exe and PowerShell."""
    if sys.platform != "win32":
        return shlex.quote(word) if _can_be_shown(word) else _quote_with_escapes(word)
    return word if re.fullmatch(r"[\w.:/\\=+~-]+", word) else '"{}"'.format(word.replace('"', '""'))


def _can_be_shown(text: str) -> bool:
    # Messages escape control characters, and mark commands with backticks.
    return text.isprintable() and "`" not in text


def _quote_with_escapes(word: str) -> str:
    r"""Quote a word for bash, zsh or ksh so that it stays on one line.

    >>> print(_quote_with_escapes("it's\nnew"))
    $'it\x27s\x0anew'
    """
    pieces = []
    for character in word:
        if _can_be_shown(character) and character not in "'\\!":
            pieces.append(character)
        else:
            pieces += [f"\\x{byte:02x}" for byte in _encode(character)]
    return f"$'{''.join(pieces)}'"


def _encode(character: str) -> bytes:
    try:
        return os.fsencode(character)
    except UnicodeEncodeError:
        return b"?"  # JSON may have half of a surrogate pair, which no argument can hold.


def _single_file() -> str:
    """Return the path of `supportable.pyz` if the program runs from it, or else ""."""
    loader = getattr(sys.modules.get("__main__"), "__loader__", None)
    archive = getattr(loader, "archive", "")
    return str(Path(archive).absolute()) if archive else ""


def _requirements(extra: str) -> set[str]:
    """Return the requirements of an extra, including those of the extras that it names."""
    from importlib.metadata import requires

    requirements: set[str] = set()
    for line in requires("supportable") or ():
        # A line is `REQUIREMENT; extra == "NAME"`, and the requirement may be `supportable[OTHER,EXTRAS]`.
        requirement, _, marker = line.partition(";")
        if not re.search(rf"""extra == ["']{extra}["']""", marker):
            continue
        if nested := re.fullmatch(r"supportable\[(.*)\]", requirement.strip()):
            for other_extra in nested[1].split(","):
                requirements |= _requirements(other_extra)
        else:
            requirements.add(requirement.strip())
    return requirements
