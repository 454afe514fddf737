"""Cuts a text into pieces: names, releases, numbered updates, filler words and unknown words. `Piece` lists the kinds.

>>> from supportable.names.atoms import atoms
>>> from supportable.names.index import name_index
>>> text = AtomText(atoms("SQL Server Enterprise 2019 SP1 on Windows Server, Acme"), name_index(), None, prose=False)
>>> [(piece.kind, text.join(piece.first, piece.last)) for piece in Segmenter(text, series=()).pieces()][2:]
[('release', '2019'), ('numbered', 'sp1'), ('silent', 'on'), ('head', 'windowsserver'), ('unknown', 'acme')]

Positions count *atoms*: runs of letters, and numbers. A *series* is the releases of one product (`rhel-*`), and its *head* is the name
before their numbers (`RHEL`). A *sense* is a field with the value or series that a name stands for.

The longest piece wins, so `Windows Server Failover Cluster` does not mention Windows Server.
A release is recognised only after its product.
"""

import re
from collections.abc import Mapping, Sequence

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.names.index import Sense
from supportable.names.name_versions import read_version
from supportable.names.pieces import ATTACHED_FIELDS, STANDALONE_FIELDS, AtomText, Piece, PieceMeaning
from supportable.names.release_pieces import match_release
from supportable.names.single_values import find_implied

_NOT_IBM_POWER = ("fenc", "switch", "suppl", "outage", "fail", "loss", "off", "down", "cycl", "manag", "based", "cut", "plan", "sav")
"""Before these prefixes, `power` does not mean IBM Power."""
_MONTHS = frozenset({"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"})
_PATCH = re.compile(r"([a-z]{3})[a-z]{0,6}(?:20)?([0-9]{2})([sh]u(?:v[0-9])?)")
_PATCH_KINDS = ("su", "hu")
_NUMBERED_PATCH = re.compile(r"([sh]u[0-9]{1,2})")
"""The month, the year and the kind of update in `november2024suv2`."""

SeriesHeads = Sequence[tuple[int, tuple[Sense, ...]]]
"""The names that a release may follow: where each ends, and its series."""


class Segmenter:
    """Reads one text once, from left to right.

    Its only changing state is `series`: the series to which a number without a product belongs. `pieces` updates it after each piece.
    """

    def __init__(self, text: AtomText, series: tuple[Sense, ...]) -> None:
        self.text = text
        self.atoms = text.atoms
        self.index = text.index
        self.series = series

    def pieces(self) -> list[Piece]:
        """Return the pieces, which cover all atoms."""
        pieces: list[Piece] = []
        at = 0
        while at < len(self.atoms):
            piece = self._match_longest(at)
            if piece.kind == "build" and self._ends_with_other_program(pieces):
                piece = piece._replace(kind="unknown")
            # Remember the product for a later number: `SQL Server version 2019`. An unknown word ends that: `RHEL Acme 9`.
            if piece.kind in ("head", "release"):
                self.series = piece.senses
            elif piece.kind == "name":
                self.series = self._find_series_after(piece)
            elif piece.kind not in ("silent", "numbered"):
                self.series = ()

            if piece.kind == "release":
                # In `Windows Server Standard 2019`, the head `Windows Server` no longer stands for all its releases.
                for position, earlier in enumerate(pieces):
                    if earlier.kind == "head" and earlier.senses == piece.senses:
                        pieces[position] = earlier._replace(kind="silent")
            if piece.kind == "release" and len(piece.meanings) > 1:
                # `Windows Server 2012 Windows Server 2016 or 2019` becomes one piece with three meanings.
                while pieces and (pieces[-1].kind, pieces[-1].senses) == (piece.kind, piece.senses):
                    before = pieces.pop()
                    piece = piece._replace(first=before.first, meanings=(*before.meanings, *piece.meanings))
            pieces.append(piece)
            at = piece.last
        return pieces

    def _ends_with_other_program(self, pieces: Sequence[Piece]) -> bool:
        """Whether a version after these pieces is another program's. `SQL Server 2019 with Acme 9.0.98` is no SQL Server 2005."""
        last = next((piece for piece in reversed(pieces) if piece.kind != "silent"), None)
        if last is None:
            return False
        if last.kind == "unknown":
            return not self.atoms[last.first].is_number and any(piece.kind == "release" for piece in pieces)
        return any(meaning.fields.get("workload.product") == "other" for meaning in last.meanings)  # `Tomcat`

    def _find_series_after(self, name: Piece) -> tuple[Sense, ...]:
        """Return the series to which a number after this name would belong."""
        facts = name.meanings[0].fields
        if "workload.product" in facts or "workload.release" in facts:
            return self.index.series_by_head.get(self.text.join(name.first, name.last), ())
        if "real-application-clusters" in facts.values():
            # `RAC 12.2` has the releases of the database.
            return self.index.series_by_head["oracle"]
        # An edition or architecture may stand between a product and its release.
        is_attached = all(ATTACHED_FIELDS.issuperset(meaning.fields) for meaning in name.meanings)
        return self.series if is_attached else ()

    def _match_longest(self, at: int) -> Piece:
        """Return the longest piece that starts here. Of two that are equally long, the earlier attempt wins."""
        # In a list of programs, most words begin no name.
        if not self.series and not self.index.has_beginning(self.atoms[at].text):
            return self._match_build(at) or self._match_patch(at) or Piece("unknown", at, self._find_word_end(at))
        heads = self._list_heads(at)
        attempts = [
            self._match_release(at, heads),  # `RHEL 9`
            self._match_release(at, [(at, self.series)]),  # `2019`, whose product appeared earlier: `SQL Server Enterprise 2019`
            self._match_numbered(at),  # `SP1`
            self._match_name(at),  # `Pacemaker`
            self._match_word(at),  # `or later`
            self._match_head(at, heads),  # `Windows Server`
            self._match_build(at),  # `15.2.1544`
            self._match_patch(at),  # `Aug24SU`
        ]
        candidates = [piece for piece in attempts if piece is not None]
        if not candidates:
            return Piece("unknown", at, self._find_word_end(at))
        best = max(candidates, key=lambda candidate: candidate.last)
        if best.kind != "release" and self._is_pronoun(at):
            return Piece("silent", at, at + 1)
        is_long_head = best.kind == "head" and best.last > at + 1
        if is_long_head and self._match_word(at) is not None and self._match_longest(at + 1).last > best.last:
            # In `Microsoft Windows XP`, the head `Microsoft Windows` would cut the name `Windows XP`, so the vendor is passed over.
            return Piece("silent", at, at + 1)
        return best

    def _is_pronoun(self, at: int) -> bool:
        """Whether `my` is a pronoun here, as in `my SQL Server`, which is not MySQL."""
        if self.text.field is not None or self.atoms[at].text != "my":
            return False
        return self.text.join(at, at + 2) == "mysql" and self._find_word_end(at) == at + 1

    def _find_word_end(self, at: int) -> int:
        """Return the end of an unknown word, so that its tail is not matched: `PostgreSQL` is not SQL."""
        last = at + 1
        while last < len(self.atoms) and self.atoms[last].start == self.atoms[last - 1].end and not self.atoms[last].is_number:
            last += 1
        return at + 1 if self.atoms[at].is_number else last

    def _list_heads(self, at: int) -> SeriesHeads:
        """Return the heads that start here, longest first. A single letter is a head only without a space after it: `W2012`."""
        heads = []
        for last in self.text.list_ends(at):
            senses = self.index.series_by_head.get(self.text.join(at, last))
            if not senses:
                continue
            is_one_letter = last - at == 1 and len(self.atoms[at].text) == 1
            if is_one_letter and (last == len(self.atoms) or self.atoms[last].start > self.atoms[at].end):
                continue
            heads.append((last, senses))
        return heads

    def _match_release(self, at: int, heads: SeriesHeads) -> Piece | None:
        for last, series in heads:
            for sense in series:
                piece = match_release(self.text, sense, at, last)
                if piece is not None:
                    return piece
        return None

    def _match_numbered(self, at: int) -> Piece | None:
        """Match an update with a number of up to three digits, or `RTM` or "no service pack", which say that there is none."""
        for last in self.text.list_ends(at, 4):
            word = self.text.join(at, last)
            key = self.index.word_lists["numbered"].get(word)
            if key and self._is_update_number(last):
                end, number = last + 1, self.atoms[last]
                # `SP3a` is service pack 3, and `RU4v2` is rollup 4.
                if end < len(self.atoms) and len(self.atoms[end].text) == 1 and self.atoms[end].start == number.end:
                    is_reissue = self.atoms[end].text == "v" and self.text.join(end + 1, end + 2).isdigit()
                    end += 2 if is_reissue else 1
                return Piece("numbered", at, end, senses=((key, ""),), number=int(number.text))
            if self.index.word_lists["absent"].get(word) == "rtm":
                return Piece("numbered", at, last, senses=(("rtm", ""),))
            if self.index.word_lists["absent"].get(word) == "service_pack" and not self._is_update_number(last):
                return Piece("numbered", at, last, senses=(("service_pack", ""),), number=0)
        return None

    def _is_update_number(self, at: int) -> bool:
        """Whether there is a number of up to three digits here, as after `SP` or `CU`."""
        return at < len(self.atoms) and self.atoms[at].text.isdigit() and len(self.atoms[at].text) < 4

    def _match_name(self, at: int) -> Piece | None:
        """Match the name of a value, with its version. The senses of the text's own field hide all others."""
        for last in self.text.list_ends(at):
            name = self.text.join(at, last)
            if name == "power" and self.text.join(last, last + 1).startswith(_NOT_IBM_POWER):
                return None
            senses = self.index.values.get(name)
            if not senses:
                continue
            if senses[0][0] == "workload.edition" and self._ends_in_a_count(last):
                continue  # A shorter name, without the number, is tried next.
            fitting_senses = [sense for sense in senses if sense[0] == self.text.field]
            if not fitting_senses and not name.replace(".", "").isdigit():
                fitting_senses = self._list_senses_for_other_fields(senses, name, at)
            if fitting_senses:
                version, end = read_version(self.text, fitting_senses[0], name, last)
                meanings = tuple(self._make_meaning(sense, version) for sense in fitting_senses)
                return Piece(kind="name", first=at, last=end, meanings=meanings)
        return None

    def _list_senses_for_other_fields(self, senses: Sequence[Sense], name: str, at: int) -> list[Sense]:
        """Return the senses of a name that count although the text was not written for their field."""
        # A `weak` name, such as `nginx` or `manual`, counts only in a text that was written for its field.
        needs_own_field = name in self.index.word_lists["weak"] or name in self.index.word_lists["silent"]
        # `SQL 2019 AG`, written as the product; elsewhere it may be a company.
        if name in ("ag", "alwayson") and self.text.field == "workload.product" and "sql" in self.text.join(0, at):
            needs_own_field = False
        if needs_own_field:
            return [sense for sense in senses if sense[0] in ATTACHED_FIELDS]
        return [sense for sense in senses if sense[0] in ATTACHED_FIELDS or sense[0] in STANDALONE_FIELDS]

    def _ends_in_a_count(self, last: int) -> bool:
        """Whether a name would take the number of `Standard Edition 2 nodes`. In a sentence, a separate number may count anything."""
        number = self.atoms[last - 1]
        is_separate_number = number.is_number and number.start > self.atoms[last - 2].end
        return is_separate_number and (self.text.field is None or self.text.is_counted(last))

    def _make_meaning(self, sense: Sense, version: Mapping[str, Value | Absence]) -> PieceMeaning:
        field, value = sense
        return PieceMeaning({field: FIELDS[field].parse(value), **version}, find_implied(sense, self.index))

    def _match_word(self, at: int) -> Piece | None:
        """Match a keyword of `names/words.yaml`. Another product's name (`elsewhere`) takes its release with it."""
        for last in self.text.list_ends(at, 6):
            keyword = self.text.join(at, last)
            group = next((name for name in ("linux", "elsewhere", "open", "silent") if keyword in self.index.word_lists[name]), "")
            if group == "linux":
                return Piece("linux", at, last)  # `HA`
            if group == "elsewhere":
                # `VMware Tools 12.1`. The `r` is that of `R2`.
                while last < len(self.atoms) and (self.atoms[last].is_number or self.atoms[last].text == "r"):
                    last += 1
                return Piece("elsewhere", at, last)
            if group:
                # The list `open` gives the kind: `after` for `or later`, and `before` for `older than`.
                return Piece(self.index.word_lists["open"].get(keyword, "silent"), at, last)
        return None

    def _match_head(self, at: int, heads: SeriesHeads) -> Piece | None:
        """Match an operating system without a release, if the name is long enough to be unambiguous: `RHEL`, but not `Win`."""
        for last, series in heads:
            name = self.text.join(at, last)
            if series[0][0] == "nodes.os.release" and last - at + len(name) > 4 and name not in self.index.word_lists["silent"]:
                return Piece("head", at, last, senses=series)
        return None

    def _match_build(self, at: int) -> Piece | None:
        """Match a version number next to a release."""
        return Piece("build", at, at + 1) if "." in self.atoms[at].text else None

    def _match_patch(self, at: int) -> Piece | None:
        """Match a security or hotfix update that is named after its month, or numbered: `Aug26SU`, `November 2024 SUv2`, `SU2`."""
        if self.atoms[at].text[:3] not in _MONTHS and self.atoms[at].text not in _PATCH_KINDS:
            return None
        for last in self.text.list_ends(at, 6):
            name = self.text.join(at, last)
            if match := _PATCH.fullmatch(name) or _NUMBERED_PATCH.fullmatch(name):
                return Piece("patch", at, last, senses=(("".join(match.groups()), ""),))
        return None
