"""Reads `patroni.yml`: the cluster name, this machine's member name, and the PostgreSQL release.

    scope: shop
    name: db1
    postgresql:
      bin_dir: /usr/lib/postgresql/15/bin

This gives the cluster "shop", the member db1 and PostgreSQL 15. Other settings are looked up in the packs' tables.

The keys follow Patroni's docs/yaml_configuration.rst, and the tests run the real program. The file is read line by line, so that redacted
copies work too. The release comes from `bin_dir`, because a data directory keeps its name after an upgrade.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.databases.patronictl import observe_patroni
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.signs import read_setting_signs, release_for_version
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import ConditionalObservation, Evidence, Reader, ReaderOutput
from supportable.facts.fact import THIS_MACHINE, Observation, Source

_SECTIONS = re.compile(r"(?m)^(scope|restapi|bootstrap|postgresql):(?:\s|$)")
_SETTING = re.compile(r"""(scope|name|[ \t]{0,12}bin_dir):[ \t]{1,40}(["']?)([\w./-]{1,200})\2(?:[ \t]{1,80}#.*)?[ \t]{0,80}""")
_PAIR = re.compile(r"( {0,40})(\w{1,80}):(?: {1,40}([^\s#]{1,400}))?(?:[ \t].*)?")
_RELEASE_IN_PATH = re.compile(r"(?:postgres(?:ql)?|pgsql|pg)[/-]?([0-9]{1,2}(?:\.[0-9]{1,2})?)/")


def recognises(evidence: Evidence) -> bool:
    """Match text with two of Patroni's own top-level keys, of which one is `scope` or `restapi`."""
    keys = set(_SECTIONS.findall(evidence.head))
    return len(keys) > 1 and not keys.isdisjoint(("scope", "restapi"))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the configuration."""
    yield from observe_patroni(Source(evidence.name, 1, "Patroni configuration"))
    lines = lines_of(evidence, "collect `patroni.yml` again")
    yield from read_setting_signs("patroni", _section_settings(lines), evidence.name)
    for number, line in enumerate(lines, 1):
        if (setting := _SETTING.fullmatch(line)) is None:
            continue
        key, value = setting[1].strip(), setting[3]
        source = Source(evidence.name, number, key)
        if key == "scope" and (name := short_printable_text(value)):
            yield Observation("cluster.name", name, source)
        elif key == "name" and (name := machine_name(value)):
            yield ConditionalObservation("nodes", name, source, THIS_MACHINE)
        elif key == "bin_dir" and (match := _RELEASE_IN_PATH.search(value)):
            if release := release_for_version("postgresql-*", match[1]):
                yield Observation("workload.release", release, source, written=value)


def _section_settings(lines: Sequence[str]) -> dict[str, tuple[str, int]]:
    """Return the value and line of each key directly inside a top-level section, as `section.key`."""
    settings: dict[str, tuple[str, int]] = {}
    section, section_indent = "", ""
    for number, line in enumerate(lines, 1):
        if (pair := _PAIR.fullmatch(line.rstrip())) is None:
            continue
        indent, key, value = pair.groups("")
        if not indent:
            section, section_indent = key, ""
            continue
        # The section's first key shows how far its direct keys are indented.
        section_indent = section_indent or indent
        if indent == section_indent:
            settings[f"{section}.{key}"] = (value.strip("\"'"), number)
    return settings


READER = Reader(name="patroni-yml", reads="the configuration file of Patroni", recognises=recognises, read=read)
