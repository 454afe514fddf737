"""The options that say where the web console stores its data, and the commands `serve backup`, `restore`, `check` and `move`.

The data is in SQLite files in a folder (`--data`), or in PostgreSQL (`--database`). Support cases may be in a separate *store* (`--store`),
which the console shares with `supportable case`. A `Folder` holds all three places.
"""

import argparse
import os
from collections.abc import Mapping, Sequence
from pathlib import Path

from supportable.cli.terminal import MET, Command, print_report, settings
from supportable.errors import UsageError
from supportable.files.data_folder import databases_folder
from supportable.files.installation import shell_word
from supportable.files.moved import refuse_if_moved
from supportable.files.postgresql import SCHEMES, URL_FORM, without_password
from supportable.formatting.words import counted, day_in_words, printable
from supportable.serve import clock
from supportable.serve.storage.backup import (
    CheckedContents,
    check_backup,
    check_folder,
    move_to_postgresql,
    restore_backup,
    save_backup,
    with_last_store,
)
from supportable.serve.storage.backup_tokens import SavedToken
from supportable.serve.storage.folder import DATABASE, Folder
from supportable.serve.storage.schema import SCHEMA_STEPS

DATABASE_VARIABLE = "SUPPORTABLE_DATABASE"


def data_commands() -> Mapping[str, Command]:
    """Return the commands of `serve` that work on its data."""
    return {
        "backup": Command(
            "write the data and the tokens' hashes into one checked file, also while the console runs", _backup_arguments, _backup
        ),
        "restore": Command("check a backup, and restore it into an empty folder or database", _restore_arguments, _restore),
        "check": Command("check the data, and report whether the next start upgrades it", store_arguments, _check),
        "move": Command("copy a stopped console from SQLite into an empty PostgreSQL database", store_arguments, _move),
    }


def data_arguments(parser: argparse.ArgumentParser) -> None:
    """Add `--data` and `--database`."""
    parser.add_argument("--data", metavar="FOLDER", help="where the console stores its data (default: your data folder)")
    text = f"a PostgreSQL database for all data, postgresql://... (default: {DATABASE_VARIABLE}, or SQLite files in the data folder)"
    parser.add_argument("--database", metavar="URL", help=text)
    parser.set_defaults(store=None)


def store_arguments(parser: argparse.ArgumentParser) -> None:
    """Add `--data`, `--database` and `--store`."""
    data_arguments(parser)
    text = "where cases are stored: a file, or postgresql://... (default: with --database or --data, there; else as for `supportable case`)"
    parser.add_argument("--store", metavar="PLACE", help=text)


def read_data_folder(options: argparse.Namespace) -> Folder:
    """Return where the options and the environment say that the data is."""
    return _folder(options, _database_url(options))


def _database_url(options: argparse.Namespace) -> str:
    url = os.environ.get(DATABASE_VARIABLE, "") if options.database is None else str(options.database)
    if url and not url.startswith(SCHEMES):
        # The value is not repeated, because it may contain a password.
        name = DATABASE_VARIABLE if options.database is None else "`--database`"
        raise UsageError(f"{name} is not a PostgreSQL URL", hint=f"write `{URL_FORM}`; for SQLite, specify a folder with `--data`")
    return url


def _folder(options: argparse.Namespace, url: str) -> Folder:
    default_folder = databases_folder(os.environ)
    store = options.store or ""
    if not (store or options.data or url):
        # With the default folder, the console has the same cases as `supportable case`.
        store = os.environ.get("SUPPORTABLE_STORE", settings().store)
    path = absolute_path(options.data or default_folder)
    if not url:
        refuse_if_moved(path / DATABASE, f"`--database` or {DATABASE_VARIABLE}")
    if store and "://" not in store:
        store = str(absolute_path(store))
    return Folder(path, store, url)


def _with_last_used_store(options: argparse.Namespace, folder: Folder) -> Folder:
    """Return a folder with the case store that the console last used, so that no copy misses the cases."""
    return folder if options.store else with_last_store(folder)


def absolute_path(path: Path | str) -> Path:
    """Return a path with `~` expanded, independent of the working folder."""
    return Path(os.path.expanduser(path)).absolute()  # noqa: PTH111 - unlike `Path.expanduser` it does not raise for an unknown user


def folder_options(folder: Folder) -> list[str]:
    """Return the options that start a server on this data. They have no passwords, which libpq then reads from `~/.pgpass`."""
    places = {"data": str(folder.path), "database": folder.url, "store": folder.store}
    return [f"--{name}={without_password(place)}" for name, place in places.items() if place]


def repeated_options(options: argparse.Namespace) -> str:
    """Return `--data` and `--database` as they were given but without a password, to append to a suggested command."""
    places = {"data": options.data, "database": options.database}
    return "".join(f" --{name} {shell_word(without_password(place))}" for name, place in places.items() if place)


def _describe_contents(contents: CheckedContents) -> str:
    deployments, fleets = counted(contents.deployments, "deployment"), counted(contents.fleets, "fleet")
    return f"{deployments}, {fleets} and {counted(contents.cases, 'case')}, all intact"


def _backup_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("file", metavar="FILE", help="the zip to write; it has no sign-ins, packs or configuration")
    parser.add_argument("--force", action="store_true", help="replace an existing file")
    store_arguments(parser)


def _backup(options: argparse.Namespace) -> int:
    folder = _with_last_used_store(options, read_data_folder(options))
    contents = save_backup(folder, Path(options.file), replace=options.force)
    print_report(f"{options.file}: {_describe_contents(contents)}, from {folder.shown}\n")
    return MET


def _restore_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("file", metavar="FILE", help="a file that `supportable serve backup` wrote")
    parser.add_argument("--check", action="store_true", help="only check it, and list its tokens")
    text = "restore all tokens, also any that was revoked since the backup (default: only those of enrolled nodes)"
    parser.add_argument("--with-tokens", action="store_true", help=text)
    data_arguments(parser)


def _restore(options: argparse.Namespace) -> int:
    if options.check:
        backup = check_backup(Path(options.file))
        print_report(f"{options.file}: {_describe_contents(backup.contents)}; nothing was restored\n")
    else:
        folder = read_data_folder(options)
        backup = restore_backup(Path(options.file), folder, with_tokens=options.with_tokens)
        print_report(f"{folder.shown}: {_describe_contents(backup.contents)}.\n")
    print_report(_describe_tokens(backup.tokens, with_tokens=options.with_tokens, is_check=options.check))
    return MET


def _describe_tokens(tokens: Sequence[SavedToken], *, with_tokens: bool, is_check: bool) -> str:
    """Return the tokens by name, in a paragraph for those that are restored and one for the others."""
    if not tokens:
        return "The backup has no valid tokens. Create those that you need on the Account page.\n"
    restored = [token for token in tokens if token.node or with_tokens]
    left_out = [token for token in tokens if not (token.node or with_tokens)]
    lines = []
    if restored:
        which = counted(len(restored), "token") if with_tokens else f"the tokens of enrolled nodes ({len(restored):,})"
        heading = f"A restore brings back {which}:" if is_check else f"Restored {which}:"
        works = "would work" if is_check else "works"
        warning = f"Any that was revoked since the backup {works} again: revoke it again on the Account page."
        lines += ["", heading, *map(_token_line, restored), warning]
    if left_out:
        which = counted(len(left_out), "other token" if restored else "token")
        heading = f"A restore leaves out {which}:" if is_check else f"Did not restore {which}:"
        how = "add --with-tokens" if is_check else "restore again with --with-tokens, into an empty folder or database"
        lines += ["", heading, *map(_token_line, left_out)]
        if stopped := dict.fromkeys(f"{node} of {token.limited_to}" for token in left_out for node in token.shared_by):
            lines.append(printable(f"Without them, these nodes can no longer report: {', '.join(stopped)}."))
        lines += [f"Create new ones, or {how}.", "With that option, any that was revoked since the backup would work again."]
    lines.append("A node that enrolled after the backup must enrol again.")
    return "".join(f"{line}\n" for line in lines)


def _token_line(token: SavedToken) -> str:
    kind = f"{token.may} for {token.limited_to}" if token.limited_to and not token.node else token.may
    return printable(f"  {token.name} ({kind}; made by {token.person}; expires {day_in_words(clock.day_of(token.ends_at))})")


def _check(options: argparse.Namespace) -> int:
    folder = _with_last_used_store(options, read_data_folder(options))
    contents = check_folder(folder)
    upgrade = f"The next start {'' if folder.url else 'copies it, then '}upgrades it to schema {len(SCHEMA_STEPS)}"
    outlook = "No upgrade is needed" if contents.schema == len(SCHEMA_STEPS) else upgrade
    print_report(f"{folder.shown}: {_describe_contents(contents)}. {outlook}.\n")
    return MET


def _move(options: argparse.Namespace) -> int:
    if not (url := _database_url(options)):
        raise UsageError("no database to move to was given", hint=f"specify it with `--database {URL_FORM}`, or in {DATABASE_VARIABLE}")
    source = _with_last_used_store(options, _folder(options, ""))
    contents = move_to_postgresql(source, url)
    print_report(
        f"{source._replace(url=url).shown}: {_describe_contents(contents)}. Tokens and sign-ins remain valid.\n"
        f"Start the console with this database and without --store. For `supportable case`, pass the same URL as --store.\n"
        f"The files in {source.path} are kept, and marked as moved: commands refuse to use them.\n"
    )
    return MET
