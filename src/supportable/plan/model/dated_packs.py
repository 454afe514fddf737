"""Loads and compiles packs lazily, for the date of a plan and for later dates."""

from collections.abc import Collection, Iterator
from pathlib import Path

from supportable.facts.deployment import Deployment
from supportable.policy.cache import Cache
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import compiled_with_topics, with_topics
from supportable.policy.folders.pack_files import pack_folders
from supportable.policy.load import compiled_packs, narrow_packs
from supportable.policy.question import PolicyQuery
from supportable.verdict.pack_history import PackHistory


class PacksByDay:
    """A question's packs, including the clauses for the given topics, on its date and later."""

    def __init__(
        self, question: PolicyQuery, topics: Collection[str] = (), about: Deployment | None = None, cache: Cache | None = None
    ) -> None:
        """Packs that do not apply to the deployment `about` are not loaded into `today`."""
        self.question, self._topics = question, topics
        self._cache = cache or Cache(question.cache)
        self.today = compiled_with_topics(compiled_packs(question, about, self._cache), topics)
        self._folders = pack_folders(tuple(map(Path, question.packs)))
        if question.documents:
            documents = set(question.documents)
            self._folders = [folder for folder in self._folders if any(doc.id in documents for doc in self._cache.whole(folder).documents)]
        self._dated: dict[int, PackHistory] = {}

    def dated(self, issuers: Collection[str] | None = None) -> Iterator[PackHistory]:
        """Yield the packs of these issuers, or of all."""
        for position, compiled in enumerate(self.today):
            if issuers is None or compiled.pack.issuer in issuers:
                if position not in self._dated:
                    full_pack = self._cache.whole(self._folders[position])
                    document_ids = [doc.id for doc in full_pack.documents if doc.id in self.question.documents]
                    (selected_pack,) = narrow_packs([full_pack], document_ids)
                    pack = with_topics(selected_pack, self._topics)
                    self._dated[position] = PackHistory(pack, self._load_even_if_skipped(position), None, self.question.known)
                yield self._dated[position]

    def on(self, day: str, issuers: Collection[str] | None = None) -> list[Compiled]:
        """Return the packs of these issuers, or of all, as in effect on a date."""
        return [pack.base if day == self.question.as_of else pack.on(day) for pack in self.dated(issuers)]

    def _load_even_if_skipped(self, position: int) -> Compiled:
        """Return today's pack at this position, and load it if it was skipped as not applying to the deployment."""
        if self.today[position].skipped is None:
            return self.today[position]
        opened = self._cache.compiled(self._folders[position], self.question.documents, self.question.as_of, self.question.known)
        return compiled_with_topics([opened], self._topics)[0]
