"""`supportable policy update` and `policy publish`: bring newer policy packs (folders of a vendor's rules) to an installation.

`publish` writes packs as a *feed*: a folder of static files, signed with the publisher's key. `update SOURCE` installs packs from a feed,
or unsigned from a wheel, an archive or a folder. `update --dates` installs only release and end dates, by default from endoflife.date.
"""

from __future__ import annotations

import argparse
import os
from pathlib import Path
from typing import TYPE_CHECKING

from supportable.authoring import feeds
from supportable.authoring.commands.packs import named_folders
from supportable.cli.terminal import MET, Command, print_report, today
from supportable.errors import UsageError
from supportable.policy.folders.installed_dates import dates_file
from supportable.policy.folders.updates import updated_packs, updates_folder, updates_folders

DAYS_MAX = 3650

if TYPE_CHECKING:
    from supportable.authoring.dates.commands import UpdateOutcome


def _update_arguments(parser: argparse.ArgumentParser) -> None:
    sources = "the address or folder of a signed feed; or, unsigned, a release of supportable (.whl), an archive or a folder with packs"
    parser.add_argument("file", metavar="SOURCE", nargs="?", help=sources)
    parser.add_argument("--trust", metavar="FINGERPRINT", default="", help="the publisher's key; needed the first time only")
    parser.add_argument("--distrust", metavar="FINGERPRINT", help="stop trusting a key")
    parser.add_argument("--undo", action="store_true", help="restore the built-in packs; with --dates, remove only the installed dates")
    dates = "install current releases and dates; SOURCE is endoflife.date's API (the default), a saved reply, or a clone"
    parser.add_argument("--dates", action="store_true", help=dates)
    parser.add_argument("--yes", action="store_true", help="with --dates: accept that an ended release is revived or an end is removed")
    parser.add_argument("--full", action="store_true", help="with --dates: list each release and date instead of a summary")
    parser.add_argument("--into", metavar="DIR", help="with --dates: write them into this pack or folder of packs instead")


def _update_dates(options: argparse.Namespace) -> UpdateOutcome:
    from supportable.authoring.dates.commands import UpdateOutcome, install_dates, undo_dates, write_dates
    from supportable.authoring.dates.source import DEFAULT_SOURCE, read_source

    undoes_with_place = options.undo and (options.file or options.into)
    if options.trust or options.distrust or undoes_with_place:
        raise UsageError("these options cannot be combined", hint="write `policy update --dates [SOURCE]`, or `--dates --undo` alone")
    source = DEFAULT_SOURCE if options.file is None else options.file
    if options.into:
        return write_dates(read_source(source), Path(options.into), today=today(), confirmed=options.yes, full=options.full)
    file = dates_file(os.environ)
    if file is None:
        raise UsageError("there is no place for updates", hint="set SUPPORTABLE_PACKS to a folder, or SUPPORTABLE_DATES to a file")
    if options.undo:
        return UpdateOutcome(undo_dates(file))
    updates = updated_packs(updates_folder(os.environ))
    return install_dates(read_source(source), file, updates, today=today(), confirmed=options.yes, full=options.full)


def _update(options: argparse.Namespace) -> int:
    from supportable.authoring.commands.updating import undo_updates, update_packs
    from supportable.authoring.dates.commands import undo_dates, unused_dates

    if options.dates:
        outcome = _update_dates(options)
        print_report(outcome.report)
        if outcome.error:
            raise outcome.error
        return MET
    if options.yes or options.into or options.full:
        raise UsageError("`--yes`, `--full` and `--into` need `--dates`", hint="write `policy update --dates [SOURCE]`")
    dates = dates_file(os.environ)
    folder = updates_folder(os.environ)
    if folder is None:
        raise UsageError("there is no folder for updates", hint="set SUPPORTABLE_PACKS, or use the packs directly with `--pack DIR`")
    actions = [action for action in (options.file, options.undo, options.distrust) if action]
    if len(actions) != 1 or (options.trust and not options.file):
        what = "these options cannot be combined" if options.undo or options.distrust else "no source given"
        raise UsageError(what, hint="write `policy update SOURCE`, or `--undo` or `--distrust` alone")
    if options.undo:
        reports = [undo_updates(place) for place in updates_folders(os.environ)]
        if dates is not None and dates.exists():
            print_report(undo_dates(dates))
        print_report(reports[0])
    elif options.distrust or options.trust or feeds.is_feed(options.file):
        feeds.require_libraries()
        from supportable.authoring.feeds.commands import distrust_key, update_from_feed

        if options.distrust:
            print_report(distrust_key(folder, options.distrust))
        else:
            print_report(update_from_feed(options.file, folder, trust=options.trust, today=today()))
    else:
        print_report(update_packs(Path(options.file), folder, today=today()))
    if unused := unused_dates(dates, updated_packs(folder)):
        print_report(unused)
    return MET


def _publish_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("names", metavar="PACK", nargs="*", help="a built-in pack or a pack folder (default: all built-in packs)")
    parser.add_argument("-o", "--output", metavar="FOLDER", required=True, help="the feed: a new folder, or the one published before")
    parser.add_argument("--key", metavar="FILE", required=True, help="the private key; SUPPORTABLE_KEY_PASSWORD holds its password, if any")
    parser.add_argument("--new-key", action="store_true", help="create the key first")
    parser.add_argument("--days", metavar="N", type=int, default=90, help="days until the feed expires (default: 90)")


def _publish(options: argparse.Namespace) -> int:
    if not 1 <= options.days <= DAYS_MAX:
        raise UsageError(f"a feed cannot expire after {options.days} days", hint=f"give `--days` a number from 1 to {DAYS_MAX}")
    feeds.require_libraries()
    from supportable.authoring.feeds.commands import SigningKey, publish_feed

    key = SigningKey(Path(options.key), os.environ.get("SUPPORTABLE_KEY_PASSWORD", ""), options.new_key)
    print_report(publish_feed(named_folders(options.names, ()), Path(options.output), key, days=options.days, today=today()))
    return MET


UPDATE = Command("install newer packs from a signed feed or a file, or current dates", _update_arguments, _update)
PUBLISH = Command("write packs as a signed feed of static files", _publish_arguments, _publish)
