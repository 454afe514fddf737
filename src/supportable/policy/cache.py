"""Caches parsed and compiled packs between runs, so that most runs need neither YAML nor the parser.

A pack's *calendar* says which of its clauses are in force on a date. A *form* is the pack compiled with one such set of clauses.
Its *precheck* is a few conditions that can show, without loading the pack, that none of its clauses applies (`engine/prechecks.py`).
"""

import marshal
import os
import sys
from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from pathlib import Path
from pickle import loads
from typing import Any

from supportable.facts import vocabulary
from supportable.facts.catalogue import per_catalogue
from supportable.facts.dates import NO_DATE
from supportable.facts.fields import FIELDS, TOPICS
from supportable.facts.shared_names import displaced_names
from supportable.files.cache import PARSER_FOLDERS, PREBUILT, CacheEntries, dumps, fingerprint
from supportable.policy.engine.clauses import Pack, PackCalendar, calendar_of, select
from supportable.policy.engine.compile import Compiled, compile_pack, compile_source, load_function, with_matrices
from supportable.policy.engine.prechecks import PackPrechecks, build_prechecks
from supportable.policy.engine.topics import StoredRules, UnloadedRules
from supportable.policy.folders.pack_files import SHIPPED

_FOLDERS = ("", "/clauses", "/matrices", "/topics")
_PRECHECK_FOLDERS = ("", "/clauses")
"""The subfolders of a built-in pack that its precheck depends on. For a user's pack all count, so that its mistakes are reported."""
_SHIPPED_PREFIX = f"{SHIPPED}{os.sep}"
_PYTHON = (sys.implementation.cache_tag, *sys.version_info[3:])
"""Interpreters that have this in common read each other's marshalled code."""


class _SortedSet:
    """Is unpickled as a `frozenset`. The order of a set depends on addresses, and a build must give the same bytes every time."""

    def __init__(self, members: frozenset[object]) -> None:
        self.members = sorted(members, key=repr)

    def __reduce__(self) -> tuple[object, ...]:
        return frozenset, (self.members,)


def _save_compiled(entries: CacheEntries, name: str, compiled: Compiled, extra: object) -> None:
    """Store a compiled pack without its topic rules. Marshalled code is specific to a Python version, so the source is stored too."""
    constants = {key: _SortedSet(value) if isinstance(value, frozenset) else value for key, value in compiled.constants.items()}
    entries.save(f"{name}-source", compiled.source)
    entries.save(name, (compiled.pack._replace(topic_rules=()), constants, _PYTHON, marshal.dumps(compiled.code), extra))


def _load_compiled(entries: CacheEntries, name: str) -> tuple[Compiled, Any] | None:
    """Return an entry's compiled pack and its extra data, or `None`."""
    try:
        pack, constants, python, marshalled, extra = entries.load(name)
        if python != _PYTHON:
            marshalled = marshal.dumps(compile_source(entries.load(f"{name}-source")))
            entries.save(name, (pack, constants, _PYTHON, marshalled, extra))
        code = marshal.loads(marshalled)  # noqa: S302 - only from a trusted file
        return Compiled(pack=pack, code=code, constants=constants, run=load_function(code, constants)), extra
    except Exception:  # a missing or damaged entry can raise anything, and is simply rebuilt
        return None


def _parse_pack(folder: Path, *, asked: bool = False) -> Pack:
    # Imported lazily for fast startup: most runs find every pack in the cache.
    from supportable.policy.packs import load_pack

    return load_pack(folder, examples=False, asked=asked)


def _pickled_rules(pack: Pack) -> list[tuple[tuple[str, ...], bytes]]:
    return [(rule.required_topics, dumps(rule)) for rule in pack.topic_rules]


def _topic_rules(entries: CacheEntries, folder: Path) -> UnloadedRules:
    rules = entries.load(f"{folder.name}-topics")
    if rules is None:
        rules = _pickled_rules(_parse_pack(folder))
        entries.save(f"{folder.name}-topics", rules)
    return [(uses, partial(loads, data)) for uses, data in rules]


def _with_topic_rules(pack: Pack, count: int, entries: CacheEntries, folder: Path) -> Pack:
    return pack._replace(topic_rules=StoredRules(count, partial(_topic_rules, entries, folder.absolute()))) if count else pack


class Cache:
    """Packs on disk: for each, the whole pack, its calendar, its topic rules, and a compiled form per set of clauses in force.

    A compiled form has the rows of all dates, so it serves every date with the same clauses. The prechecks of packs that were used
    together are stored too. An instance checks a pack's files only once, and keeps the forms that it has loaded.
    """

    def __init__(self, folder: Path | None) -> None:
        self.folder = folder
        self._seen: dict[str, str] = {}
        self._entries: dict[object, CacheEntries] = {}
        self._calendars: dict[CacheEntries, PackCalendar] = {}
        self._forms: dict[tuple[CacheEntries, str], Compiled] = {}

    def compiled(self, folder: Path, documents: tuple[str, ...], as_of: str, known: str) -> Compiled:
        """Return a pack narrowed to documents and dates, and compiled."""
        with _scope_for(folder):
            entries = self.entries((folder,))
            calendar, whole = self._calendar(folder)
            in_force, set_aside = calendar.in_force(documents, as_of, known)
            name = f"{folder.name}-{fingerprint((in_force, [left_out for left_out, _ in set_aside]))}"
            form = self._forms.get((entries, name))
            if form is None and (cached := _load_compiled(entries, name)):
                stored, topic_rule_count = cached
                form = stored._replace(pack=_with_topic_rules(stored.pack, topic_rule_count, entries, folder))
            elif form is None:
                whole = whole or self.whole(folder)
                form = compile_pack(select(whole, documents, as_of, known)._replace(matrices=whole.matrices, set_aside=()))
                _save_compiled(entries, name, form, len(whole.topic_rules))
            self._forms[entries, name] = form
            form = form._replace(pack=form.pack._replace(set_aside=set_aside))
            return with_matrices(form, tuple([matrix.on(as_of, known) for matrix in form.pack.matrices]))

    def whole(self, folder: Path) -> Pack:
        """Return a pack with all its dates and without examples."""
        with _scope_for(folder):
            entries, name = self.entries((folder,)), f"{folder.name}-whole"
            if cached := entries.load(name):
                stored, topic_rule_count = cached
                return _with_topic_rules(stored, topic_rule_count, entries, folder)
            pack = self._parse_or_reuse(folder)
            if self.folder is not None and pack.topic_rules:
                entries.save(f"{folder.name}-topics", _pickled_rules(pack))
            entries.save(name, (pack._replace(topic_rules=()), len(pack.topic_rules)))
            return pack

    def _parse_or_reuse(self, folder: Path) -> Pack:
        if folder.parent != SHIPPED or not displaced_names():
            return _parse_pack(folder)
        from supportable.policy.built_in_packs import load_with_displaced_fields

        # Renaming a field in the usual entry is faster than parsing.
        return load_with_displaced_fields(folder.name, partial(self.whole, folder))

    def with_example_questions(self, folder: Path) -> Pack:
        """Return a pack for the search index, which is built again whenever a user's pack changes."""
        load_pack = partial(_parse_pack, folder, asked=True)
        if folder.parent != SHIPPED or self.folder == PREBUILT:
            return load_pack()
        with _scope_for(folder):
            entries, name = self.entries((folder,)), f"{folder.name}-asked"
            pack: Pack | None = entries.load(name)
            if pack is None:
                pack = load_pack()
                entries.save(name, pack)
        return pack

    def calendar(self, folders: Sequence[Path]) -> PackCalendar:
        """Return the dates on which the clauses in force change in any of these packs."""
        calendars = [self._calendar(folder)[0] for folder in folders]
        as_of = {day for calendar in calendars for day in calendar.as_of}
        known = {day for calendar in calendars for day in calendar.known}
        return PackCalendar(documents=(), clauses=(), as_of=tuple(sorted(as_of)), known=tuple(sorted(known)))

    def load_prechecks(self, folders: Sequence[Path], as_of: str, known: str) -> PackPrechecks | None:
        """Return the stored prechecks of these packs in folder order, or `None` if they were not used together before."""
        entries = self.entries(folders, shipped_parts=_PRECHECK_FOLDERS)
        days = entries.load("heads")
        cached = _load_compiled(entries, _prechecks_name(days, as_of, known)) if isinstance(days, PackCalendar) else None
        if cached is None:
            return None
        conditions, (prechecks, calendars) = cached
        # The reasons why clauses are set aside name the date, so they are written anew for it.
        for index, calendar in calendars.items():
            _, set_aside = calendar.in_force((), as_of, known)
            precheck = prechecks[index]
            prechecks[index] = precheck._replace(pack=precheck.pack._replace(set_aside=set_aside))
        return PackPrechecks(tuple(prechecks), conditions)

    def save_prechecks(self, folders: Sequence[Path], as_of: str, known: str) -> None:
        """Store the prechecks of packs for these dates."""
        if self.folder is None:
            return
        entries, days = self.entries(folders, shipped_parts=_PRECHECK_FOLDERS), self.calendar(folders)
        selected = [self.compiled(folder, (), as_of, known).pack for folder in folders]
        calendars = {}
        for index, pack in enumerate(selected):
            if pack.set_aside:
                calendar, _ = self._calendar(folders[index])
                calendars[index] = calendar.keep_not_in_force(as_of, known)
        prechecks, conditions = build_prechecks(selected)
        entries.save("heads", days)
        _save_compiled(entries, _prechecks_name(days, as_of, known), conditions, (list(prechecks), calendars))

    def entries(
        self, folders: Sequence[Path], built_from: Sequence[Path] = (), *, shipped_parts: tuple[str, ...] = _FOLDERS
    ) -> CacheEntries:
        """Return the entries that are made from these packs; with `built_from`, also from the files there and from all vocabularies."""
        vocabularies = [loaded.digest for loaded in vocabulary.all_vocabularies()] if built_from else []
        # Added values can change how a pack compiles, so runs with and without them have entries of their own.
        variant = tuple(dict.fromkeys(added.pack for added in vocabulary.added_vocabularies()))
        extra_inputs = (_catalogue_stamp(), *vocabularies)
        key = (*map(str, folders), *built_from, shipped_parts, variant, extra_inputs)
        if key not in self._entries:
            pack_paths = []
            for folder in map(str, map(Path.absolute, folders)):
                pack_paths += [folder + part for part in (shipped_parts if folder.startswith(_SHIPPED_PREFIX) else _FOLDERS)]
            sources = [*PARSER_FOLDERS, *pack_paths, *map(str, built_from)]
            self._entries[key] = CacheEntries(self.folder, sources, extra_inputs, variant=variant, seen=self._seen)
        return self._entries[key]

    def _calendar(self, folder: Path) -> tuple[PackCalendar, Pack | None]:
        """Return the calendar of a pack's clauses, and the whole pack if it had to be loaded for that."""
        with _scope_for(folder):
            entries, whole = self.entries((folder,)), None
        calendar = self._calendars.get(entries) or entries.load(folder.name)
        if not isinstance(calendar, PackCalendar):
            whole = self.whole(folder)
            undated = calendar_of(whole._replace(matrices=()))
            calendar = undated._replace(as_of=(*undated.as_of, NO_DATE), with_dated_tables=calendar_of(whole).with_dated_tables)
            entries.save(folder.name, calendar)
        self._calendars[entries] = calendar
        return calendar, whole


def _scope_for(folder: Path) -> AbstractContextManager[None]:
    """Hide the added vocabularies from a built-in pack that they do not affect, to use its usual entries."""
    if vocabulary.added_vocabularies() and folder.parent == SHIPPED:
        from supportable.policy.built_in_packs import built_in_packs_are_unaffected

        if built_in_packs_are_unaffected():
            return vocabulary.use_only(())
    return nullcontext()


def _prechecks_name(days: PackCalendar, as_of: str, known: str) -> str:
    return "heads-{}-{}".format(*days.period(as_of, known))


@per_catalogue
def _catalogue_stamp() -> str:
    """Return a fingerprint of the parts of the catalogue that affect compilation."""
    fields = (*FIELDS.values(), *(topic for topic in TOPICS.values() if topic.kind != "boolean"))
    # A table can take its rows from the releases in any vocabulary.
    dated = [loaded.digest for loaded in vocabulary.all_vocabularies() if vocabulary.RELEASE_DATES in dict(loaded.tables)]
    return fingerprint([dated, *displaced_names(), *((field.name, field.kind, field.families, field.none_is) for field in fields)])
