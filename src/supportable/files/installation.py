"""Command lines that fit the way this copy was installed: from a wheel, as a checkout, or as the single file `supportable.pyz`."""

import os
import re
import shlex
import sys
from importlib.util import find_spec
from pathlib import Path

from supportable.errors import SupportableError

_ROOT = Path(__file__).parents[3]


def launch_command() -> list[str]:
    """Return the words that start this copy of the command again, from any folder."""
    loader = getattr(sys.modules.get("__main__"), "__loader__", None)
    single_file = getattr(loader, "archive", None)
    return [sys.executable, str(Path(single_file).absolute())] if single_file else [sys.executable, "-m", "supportable"]


def require_extra(extra: str, *modules: str, by: str) -> None:
    """Raise `SupportableError` if a module of an extra is missing. `by` is what needs it, such as "the console"."""
    for module in modules:
        if find_spec(module) is None:
            raise SupportableError(f"{by} needs the package `{module}`", hint=install_hint(extra))


def install_hint(extra: str) -> str:
    """Say how to install an extra (a group of optional dependencies): by a command, unless none can work for this Python."""
    if extra in ("vectors", "all") and sys.version_info >= (3, 15):
        return "install supportable with Python 3.14, because onnxruntime has no build for later versions"
    if not _can_add_libraries():
        create = f"{shell_word(sys.executable)} -m venv FOLDER"
        return f"pip cannot add libraries to this Python; create an environment with `{create}`, and run supportable in it"
    return f"run `{install_command(extra)}`"


def install_command(extra: str) -> str:
    """Return the shell command that installs the libraries of an extra for this copy.

    It never names `supportable[EXTRA]`: this project is in no index, so pip could fetch somebody else's package.
    """
    installer = ["uv", "pip", "install", "--python", sys.executable] if _needs_uv() else [sys.executable, "-m", "pip", "install"]
    is_checkout = (_ROOT / "src" / "supportable").is_dir() and (_ROOT / "pyproject.toml").is_file()
    targets = ["--editable", f"{_ROOT}[{extra}]"] if is_checkout and not _needs_uv() else sorted(_requirements(extra))
    return " ".join(map(shell_word, [*installer, *targets]))


def _needs_uv() -> bool:
    """Whether uv made this environment, which then has no pip."""
    venv_settings = Path(sys.prefix, "pyvenv.cfg")
    return find_spec("pip") is None and venv_settings.is_file() and b"\nuv = " in venv_settings.read_bytes()


def _can_add_libraries() -> bool:
    import sysconfig

    if find_spec("pip") is None:
        return _needs_uv()
    # A distribution marks its own Python, which pip then refuses to change (PEP 668).
    return sys.prefix != sys.base_prefix or not Path(sysconfig.get_path("stdlib"), "EXTERNALLY-MANAGED").is_file()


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
