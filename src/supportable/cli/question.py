"""The shared options `--document`, `--pack`, `--as-of` and `--known`, and the `PolicyQuery` built from them.

That query, the "question", says which rules to apply. A *pack* is a folder of one vendor's rules. There are two dates: `--as-of 2030-01-01`
asks about support on that day, and `--known 2024-01-01` uses only what the vendors had published by that day.
"""

from __future__ import annotations

import argparse
import os
import time
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from supportable.cli import identifiers
from supportable.cli.terminal import parse_date, today
from supportable.errors import UsageError
from supportable.policy.question import PolicyQuery

if TYPE_CHECKING:
    from supportable.policy.engine.clauses import Pack


def question_arguments(
    parser: argparse.ArgumentParser,
    *,
    by_document: bool = True,
    as_of: str = "the date to check for (default: today)",
    known: str = "use only documents published by this date (default: today)",
) -> None:
    """Add the arguments that `question_of` reads; `as_of` and `known` are what their help says."""
    if by_document:
        parser.add_argument(
            "--document",
            type=identifiers.document,
            action="append",
            default=[],
            metavar="ID",
            help="use only this document (repeatable)",
        )
    else:
        parser.set_defaults(document=[])
    parser.add_argument("--pack", action="append", default=[], metavar="DIR", help="also use the policy pack in DIR (repeatable)")
    parser.add_argument("--as-of", metavar="DATE", help=as_of)
    parser.add_argument("--known", metavar="DATE", help=known)


def vocabulary_argument(parser: argparse.ArgumentParser) -> None:
    """Add `--pack` to a command that judges nothing; `packs_of` then makes the pack's products known."""
    parser.add_argument(
        "--pack", action="append", default=[], metavar="DIR", help="also load the products and fields of the pack in DIR (repeatable)"
    )


def question_of(options: argparse.Namespace, *, known_words: Sequence[str] = ()) -> PolicyQuery:
    """Return the question that the arguments ask; `known_words` are what `--known` takes beside a date."""
    from supportable.files.cache import cache_folder

    packs = packs_of(options)
    as_of = parse_date(options.as_of) if options.as_of else today()
    known = _parse_known(options.known, known_words) if options.known else today()
    now = "" if options.as_of else time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    return PolicyQuery(documents=tuple(options.document), packs=packs, as_of=as_of, known=known, now=now, cache=cache_folder(os.environ))


def packs_of(options: argparse.Namespace) -> tuple[Path | str, ...]:
    """Return the additional packs: those installed by `policy update` and those named by `--pack`.

    This also loads the products and fields that they define, so call it before any file about a system is read.
    """
    from supportable.policy.folders.updates import updated_packs, updates_folder
    from supportable.policy.vocabularies import load_vocabularies

    packs = (*updated_packs(updates_folder(os.environ), options.pack), *options.pack)
    load_vocabularies(packs)
    return packs


def packs_today() -> list[Pack]:
    """Return the default packs with the rules in effect today."""
    from supportable.files.cache import cache_folder
    from supportable.policy.load import compiled_packs

    packs = packs_of(argparse.Namespace(pack=[]))
    return [pack.pack for pack in compiled_packs(PolicyQuery(packs=packs, as_of=today(), known=today(), cache=cache_folder(os.environ)))]


def _parse_known(text: str, words: Sequence[str]) -> str:
    if text in words:
        return text
    try:
        return parse_date(text)
    except UsageError as error:
        raise UsageError(error.message, hint=", or ".join([str(error.hint), *(f"`{word}`" for word in words)])) from None
