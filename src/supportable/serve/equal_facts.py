"""Takes the names out of stored deployments, so that a pass judges those with equal facts only once.

Deployments may differ in their names, the host names of their nodes, the files that their facts came from, and texts that no rule reads.
All of these are replaced by placeholders. The host names are put back into the answer.
"""

from __future__ import annotations

import json
import marshal
import re
from collections.abc import Mapping, Sequence
from hashlib import sha256
from typing import Any, NamedTuple

from supportable.answer.headline import count_conditionals
from supportable.facts.fact import QUESTION, USER_INPUT
from supportable.facts.fields import FIELDS, TOPICS
from supportable.fleet.engines.row_digests import RowDigester
from supportable.policy.clauses import Pack
from supportable.policy.topics import with_all_topics
from supportable.serve.storage.summaries import Summary, summary_from_json

_MARK = "8q0z7"
"""Every placeholder contains this. It stays the same at the start of a sentence."""
_FILES = [[_MARK, None, None]]
_NODE = re.compile(rf"([nN])ode(\d+)Of{_MARK}")
"""A host name at the start of a sentence is capitalised."""
_HOST_NAME = re.compile(r"[\w.-]*\w")


class Anonymous(NamedTuple):
    """A stored deployment with placeholders, and the host names that they stand for."""

    plain: dict[str, Any]
    hosts: tuple[str, ...]

    @property
    def key(self) -> bytes:
        """A digest that is the same for deployments with equal facts."""
        # Later versions of the format record which objects are shared.
        return sha256(marshal.dumps(self.plain, 2)).digest()

    @property
    def known(self) -> str:
        """The stored form."""
        return json.dumps(self.plain)

    def named(self, summary: Summary, text: str) -> Summary | None:
        """Return the summary of its answer, whose JSON is `text`, with the host names; `None` if it shows another placeholder."""

        def host(found: re.Match[str]) -> str:
            name = self.hosts[int(found[2])]
            return name if found[1] == "n" else name[0].upper() + name[1:]

        if _MARK not in text:
            return summary
        text = _NODE.sub(host, text)
        return None if _MARK in text else summary_from_json(text)


class EqualFacts:
    """Made from packs with all their dates."""

    def __init__(self, packs: Sequence[Pack]) -> None:
        digester = RowDigester([with_all_topics(pack) for pack in packs])
        unread = {name for name, field in FIELDS.items() if field.kind == "text" and name not in digester.columns}
        self._replaced = (unread | digester.compared) - TOPICS.keys()

    def anonymous(self, known: str) -> Anonymous | None:
        """Return a stored deployment with placeholders, unless it seems to have one. Equal texts stay equal, and others stay different."""
        if _MARK in known:
            return None
        plain = json.loads(known)
        deployment, hosts, texts = plain["deployment"], dict[str, int](), dict[str, int]()
        if not plain["waivers"] and deployment["name"] != QUESTION:
            deployment["name"] = _MARK
        _replace(deployment["facts"], self._replaced, texts)
        for name, listing in deployment["listings"].items():
            listing["sources"] = listing["sources"] and _FILES
            for item in listing["items"]:
                _replace(item["facts"], self._replaced if name == "nodes" else set(), texts)
                if name == "nodes" and _is_host_name(item["name"]):
                    item["name"] = f"node{hosts.setdefault(item['name'], len(hosts))}Of{_MARK}"
        for words in plain["words"]:
            words[-1] = [USER_INPUT if words[-1][0] == USER_INPUT else _MARK, None, None]
        plain |= {"read": [], "unread": [], "more_unread": 0, "silent": [], "unrecognised": [], "nobody_knows": []}
        return Anonymous(plain, tuple(hosts))


def _is_host_name(name: str) -> bool:
    """Whether a name makes no difference to the sentences that it stands in."""
    return bool(_HOST_NAME.fullmatch(name)) and not count_conditionals(f"{name} ".replace("-", " ").replace(".", " "))


def _replace(facts: Mapping[str, dict[str, Any]], fields: set[str], texts: dict[str, int]) -> None:
    for name, fact in facts.items():
        fact["sources"] = fact["sources"] and _FILES
        if name in fields and "known" in fact:
            fact["known"] = f"{_MARK}{texts.setdefault(fact['known'], len(texts))}"
