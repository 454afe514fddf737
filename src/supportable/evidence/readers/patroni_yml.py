"""Reads `patroni.yml`: the cluster name, this machine's member name, and the PostgreSQL release.

The keys follow Patroni's docs/yaml_configuration.rst, and the tests run the real program. The file is read line by line, so that redacted
copies work too. The release comes from `bin_dir`, because a data directory keeps its name after an upgrade.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from supportable.evidence.readers.machines import machine_name, plain_words
from supportable.evidence.readers.patronictl import patroni
from supportable.evidence.readers.reader import Evidence, Found, Hint, Reader
from supportable.evidence.readers.signs import release_numbered
from supportable.evidence.readers.texts import lines_of, plain
from supportable.facts.fact import THIS_MACHINE, Observation, Source

_SECTIONS = re.compile(rb"(?m)^(scope|restapi|bootstrap|postgresql):(?:\s|$)")
_SETTING = re.compile(r"""(scope|name|[ \t]{0,12}bin_dir):[ \t]{1,40}(["']?)([\w./-]{1,200})\2(?:[ \t]{1,80}#.*)?[ \t]{0,80}""")
_NUMBERED = re.compile(r"(?:postgres(?:ql)?|pgsql|pg)[/-]?([0-9]{1,2}(?:\.[0-9]{1,2})?)/")


def recognises(evidence: Evidence) -> bool:
    """Match text with two of Patroni's own top-level keys, of which one is `scope` or `restapi`."""
    keys = set(_SECTIONS.findall(plain(evidence.head)))
    return len(keys) > 1 and not keys.isdisjoint((b"scope", b"restapi"))


def read(evidence: Evidence) -> Iterator[Found]:
    """Yield the configuration."""
    yield from patroni(Source(evidence.name, 1, "Patroni configuration"))
    for number, line in enumerate(lines_of(evidence, "collect `patroni.yml` again"), 1):
        if (setting := _SETTING.fullmatch(line)) is None:
            continue
        key, value = setting[1].strip(), setting[3]
        source = Source(evidence.name, number, key)
        if key == "scope" and (name := plain_words(value)):
            yield Observation("cluster.name", name, source)
        elif key == "name" and (name := machine_name(value)):
            yield Hint("nodes", name, source, THIS_MACHINE)
        elif key == "bin_dir" and (found := _NUMBERED.search(value)) and (release := release_numbered("postgresql-*", found[1])):
            yield Observation("workload.release", release, source, written=value)


READER = Reader(name="patroni-yml", reads="the configuration file of Patroni", recognises=recognises, read=read)
