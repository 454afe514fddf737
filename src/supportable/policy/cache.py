"""The cache that keeps packs parsed and compiled between two runs of the command."""

from __future__ import annotations

import marshal
import os
from _pickle import loads  # the same function as in `pickle`, whose import is a twentieth of a check
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from types import CodeType
from typing import Any as Anything
from zlib import adler32, crc32

from supportable.facts import vocabulary
from supportable.facts.fields import FIELDS, TOPICS
from supportable.policy import packs
from supportable.policy.cache_files import code_states, dumps, only_mine, read_trusted, save, states
from supportable.policy.clauses import Calendar, Pack, TopicRule, calendar_of
from supportable.policy.compile import Compiled, load
from supportable.policy.relevance import Head, Heads, heads_of

_FOLDERS = ("", "/clauses", "/matrices", "/topics")
_Frozen = tuple[Pack, bytes, dict[str, object]]
_Forms = dict[object, bytes]


class _Pickled(Sequence[TopicRule]):
    """Rules about topics that are unpickled when first read, because most deployments state no topic."""

    def __init__(self, rules: Sequence[TopicRule]) -> None:
        self.count_of_rules, self.data = len(rules), dumps(tuple(rules))

    @cached_property
    def rules(self) -> tuple[TopicRule, ...]:
        return tuple(loads(self.data))

    def __len__(self) -> int:
        return self.count_of_rules

    def __iter__(self) -> Iterator[TopicRule]:
        return iter(self.rules)

    def __getitem__(self, place: Anything) -> Anything:
        return self.rules[place]

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Sequence) and self.rules == tuple(other)

    def __hash__(self) -> int:
        return hash(self.rules)


def _frozen(compiled: Compiled) -> _Frozen:
    rules = compiled.pack.topic_rules
    return compiled.pack._replace(topic_rules=_Pickled(rules) if rules else ()), marshal.dumps(compiled.code), compiled.constants


def _thawed(frozen: _Frozen) -> Compiled:
    pack, dumped, constants = frozen
    code: CodeType = marshal.loads(dumped)  # noqa: S302 - only from a file that is the user's own
    return Compiled(pack=pack, code=code, constants=constants, run=load(code, constants))


def _form(calendar: Calendar, forms: _Forms, documents: tuple[str, ...], as_of: str, known: str) -> Compiled | None:
    """Return the form of a pack that an entry holds for documents and dates, or `None`."""
    try:
        in_force, set_aside = calendar.in_force(documents, as_of, known)
        kept = forms.get((in_force, calendar.period(as_of, known)))
        made = _thawed(loads(kept)) if kept else None  # only from a file that is the user's own
        return made and made._replace(pack=made.pack._replace(set_aside=set_aside))
    except Exception:  # what is damaged can raise anything, and is only made anew
        return None


class Cache:
    """Compiled packs on disk, an entry for each pack folder, and one for the heads of all packs that a run had together.

    An entry holds the stamp of everything that goes into it (name, size and modification time of the files of its packs and of
    the code that compiles them), what dates decide, and one form for each set of documents and period between two dates that a run
    was about. An entry that is missing, foreign, damaged or of another stamp is made anew; that one cannot be written is no error.
    """

    def __init__(self, folder: Path | None) -> None:
        self.folder = folder
        self._states: dict[Path, object] = {}

    def load(self, folder: Path, documents: tuple[str, ...], as_of: str, known: str) -> Compiled | None:
        """Return what is kept of a pack folder, or `None`."""
        entry = self._read((folder,))
        return _form(*entry, documents, as_of, known) if entry else None

    def save(self, folder: Path, whole: Pack, documents: tuple[str, ...], as_of: str, known: str, compiled: Compiled) -> None:
        """Keep one compiled form of the pack `whole`, which was read after `load` had asked for it."""
        calendar = calendar_of(whole)
        in_force, _ = calendar.in_force(documents, as_of, known)
        self._write((folder,), calendar, (in_force, calendar.period(as_of, known)), _frozen(compiled))

    def whole(self, folder: Path) -> Pack:
        """Return a pack with all its dates and without examples, from its entry if that holds it."""
        entry = self._read((folder,))
        with suppress(Exception):  # as above
            if entry is not None and isinstance(kept := loads(entry[1]["whole"]), Pack):
                return kept
        pack = packs.load_pack(folder, examples=False)
        self._write((folder,), calendar_of(pack), "whole", pack)
        return pack

    def heads(self, folders: Sequence[Path], as_of: str, known: str) -> Heads | None:
        """Return the heads of packs, in the order of their folders, where a run had these packs together before, or `None`."""
        entry = self._read(folders)
        try:
            if entry is None:
                return None
            days, forms = entry
            kept: tuple[list[Head], _Frozen, dict[int, Calendar]] = loads(forms[days.period(as_of, known)])
            heads = kept[0]
            for place, calendar in kept[2].items():
                pack = heads[place].pack._replace(set_aside=calendar.in_force((), as_of, known)[1])
                heads[place] = heads[place]._replace(pack=pack)
            return Heads(tuple(heads), _thawed(kept[1]))
        except Exception:  # as above
            return None

    def save_heads(self, folders: Sequence[Path], as_of: str, known: str) -> None:
        """Keep the heads of packs whose forms for these dates are kept, all of them."""
        calendars, selected = [], []
        for folder in folders:
            entry = self._read((folder,))
            compiled = _form(*entry, (), as_of, known) if entry else None
            if entry is None or compiled is None:
                return
            calendars.append(entry[0])
            selected.append(compiled.pack)
        days = Calendar((), (), *(tuple(sorted({day for one in calendars for day in one[place]})) for place in (2, 3)))
        dated = {place: one.left_out(as_of, known) for place, one in enumerate(calendars) if selected[place].set_aside}
        heads, questions = heads_of(selected)
        self._write(folders, days, days.period(as_of, known), (list(heads), _frozen(questions), dated))

    def file_for(self, name: str, folders: Sequence[Path], built_from: Sequence[Path]) -> Path | None:
        """Return the file for something else that is built from packs and the files in `built_from`; `None` where nothing is kept.

        Its name holds the stamp, so it is never out of date, and whoever has it open is not disturbed by a newer one.
        """
        path, stamp = self._path(folders), self._stamp(folders)
        if path is None or stamp is None:
            return None
        digests = [added.digest for added in (*vocabulary.SHIPPED, *vocabulary.ADDED)]
        state = repr((stamp, digests, [states(str(folder)) for folder in built_from])).encode()
        return path.with_name(f"{name}-{path.stem.rpartition('-')[2]}.{crc32(state):08x}{adler32(state):08x}")

    def trusts(self, file: Path) -> bool:
        """Return whether a file of the cache exists, and only this user can have written it."""
        try:
            return only_mine(file.parent.stat()) and only_mine(file.stat())
        except OSError:
            return False

    def replace(self, file: Path, data: bytes) -> None:
        """Write a file that `file_for` named, and remove those of older stamps."""
        for older in file.parent.glob(f"{file.stem}.{'?' * len(file.suffix[1:])}"):
            with suppress(OSError):
                older.unlink()
        save(file, data)

    def _read(self, folders: Sequence[Path]) -> tuple[Anything, _Forms] | None:
        """Return what dates decide in these packs, and the forms that are kept of them; `None` where they changed since."""
        path, stamp = self._path(folders), self._stamp(folders)
        if path is None or stamp is None:
            return None
        kept = read_trusted(path)
        return kept[1:] if isinstance(kept, tuple) and kept[0] == stamp else None

    def _write(self, folders: Sequence[Path], dates: object, key: object, form: object) -> None:
        path, stamp = self._path(folders), self._stamp(folders)
        if path is None or stamp is None:
            return
        _, forms = self._read(folders) or (None, {})
        forms[key] = dumps(form)
        save(path, dumps((stamp, dates, forms)))

    def _stamp(self, folders: Sequence[Path]) -> object | None:
        """Return the stamp of packs as this run first found their files, `None` where nothing is kept of them."""
        if self.folder is None:
            return None
        try:
            for folder in folders:
                if folder not in self._states:
                    self._states[folder] = [states(place) for place in (f"{folder}{part}" for part in _FOLDERS)]
        except OSError:
            return None
        return code_states(), _catalogue_stamp(), [self._states[folder] for folder in folders]

    def _path(self, folders: Sequence[Path]) -> Path | None:
        if self.folder is None:
            return None
        name = folders[0].name if len(folders) == 1 else "heads"
        # Added values change how every pack compiles, so runs with and without them have entries of their own.
        parts = [*(str(one.absolute()) for one in folders), *dict.fromkeys(added.pack for added in vocabulary.ADDED)]
        return self.folder / f"{name}-{crc32(os.pathsep.join(parts).encode()):08x}.pack"


@vocabulary.per_catalogue
def _catalogue_stamp() -> tuple[int, int]:
    """Return the stamp of as much of the catalogue as decides how a pack is compiled."""
    fields = (*FIELDS.values(), *(topic for topic in TOPICS.values() if topic.kind != "boolean"))
    text = repr([(field.name, field.kind, field.families, field.none_is) for field in fields]).encode()
    return crc32(text), adler32(text)
