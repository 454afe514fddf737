"""Reads and saves the token with which a node sends its evidence to a team server.

A new node may start with an *enrolment token* (`sup_enrol_...`). When it first reports, the server returns a token for this node alone,
which is saved in the token file and used from then on.
"""

import os
import re
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from supportable.errors import SupportableError, UsageError, reason_of
from supportable.files.decoding import secret_text
from supportable.files.save import save_files

TOKEN_FILE = "/etc/supportable/token"  # noqa: S105 - a path
TOKEN_VARIABLE = "SUPPORTABLE_TOKEN"  # noqa: S105 - a name
ENROLMENT_PREFIX = "sup_enrol_"
_TOKEN = re.compile(r"sup_[A-Za-z0-9_-]+")
_HINT = f"create one on the server's Account page; save it as {TOKEN_FILE}, or use `--token-file` or {TOKEN_VARIABLE}"


class Token(NamedTuple):
    """A token, and the file that holds or will hold the node's own."""

    secret: str
    file: Path

    @property
    def enrols(self) -> bool:
        return self.secret.startswith(ENROLMENT_PREFIX)


def read_token(token_file: str | None, environment: Mapping[str, str]) -> Token:
    """Return the token of a file that was named, else of the environment, else of the usual file.

    A node that has enrolled ignores an enrolment token in the environment.
    """
    file = Path(token_file or TOKEN_FILE)
    if token_file or not environment.get(TOKEN_VARIABLE):
        return _from_file(file)
    token = _validate(Token(environment[TOKEN_VARIABLE].strip(), file), TOKEN_VARIABLE)
    if token.enrols:
        with suppress(UsageError):
            saved_token = _from_file(file)
            return token if saved_token.enrols else saved_token
    return token


def _from_file(file: Path) -> Token:
    try:
        return _validate(Token(secret_text(file.read_bytes()), file), f"`{file}`")
    except OSError as error:
        raise UsageError(f"the token cannot be read from `{file}`: {reason_of(error)}", hint=_HINT) from None


def _validate(token: Token, source: str) -> Token:
    if not _TOKEN.fullmatch(token.secret):
        raise UsageError(f"{source} does not hold a token", hint=f"a token is one word that begins with `sup_`; {_HINT}")
    return token


def prepare_file(file: Path) -> None:
    """Make sure, before enrolling, that the node's own token can be saved."""
    with suppress(OSError):
        file.parent.mkdir(0o700, parents=True, exist_ok=True)
    if not os.access(file.parent, os.W_OK) or file.is_symlink() or (file.exists() and not file.is_file()):
        hint = "run this as root, or name an ordinary file with `--token-file`"
        raise UsageError(f"this node's own token cannot be saved as `{file}`", hint=hint)


def save_token(file: Path, secret: str) -> None:
    """Save the token that the server returned, readable only by this user."""
    if not _TOKEN.fullmatch(secret):
        raise SupportableError("the server's reply has no token for this node", hint="check the address")
    save_files([(file, f"{secret}\n".encode())], replace=True)
