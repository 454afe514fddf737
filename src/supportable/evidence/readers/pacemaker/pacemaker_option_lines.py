"""Reads single Pacemaker option lines, as left by `| grep stonith` or printed by `crm_attribute --query`.

Examples are `stonith-enabled=false`, `stonith-enabled: false` and a CIB `nvpair`. No sample was available; the formats are those of the
complete outputs, which have their own readers. Nothing is inferred from missing options.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.pacemaker.pacemaker_options import PRINTED_DEFAULT, ignored_options, list_idle_defaults, option_facts
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import Observation, Source

_NAMES = (
    "stonith-enabled|fencing-enabled|no-quorum-policy|maintenance-mode|have-watchdog|stonith-watchdog-timeout|fencing-watchdog-timeout"
    "|dc-version|cluster-infrastructure|cluster-name|startup-fencing"
)
_OPTION = re.compile(rf"({_NAMES})(?:=|: ?)\"?([^\"\s]{{1,200}})\"?(?: \(default\))?(?: \\)?")
_PAIR = re.compile(rf"<nvpair (?=[^<>]{{0,300}}\bname=\"({_NAMES})\")(?=[^<>]{{0,300}}\bvalue=\"([^\"]{{0,200}})\")[^<>]{{1,400}}/>")
_ATTRIBUTE = re.compile(rf"scope=crm_config\s+name=({_NAMES}) value=(\S{{1,200}})")
_LINES_MAX = 40
"""Excerpts are short, so longer text is assumed to be another format."""
_FORMS = (_OPTION, _PAIR, _ATTRIBUTE)


def recognises(evidence: Evidence) -> bool:
    """Match some lines, of which one sets one of these options."""
    lines = evidence.head.split("\n")
    if len(lines) > _LINES_MAX:
        return False
    return any(form.fullmatch(line.strip()) for line in lines for form in _FORMS)


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the options. Conflicting lines are both yielded, so that the conflict is reported later."""
    options: list[tuple[re.Match[str], int]] = []
    for number, line in enumerate(lines_of(evidence, "run `pcs property config` or `crm configure show` and save the complete output"), 1):
        for form in _FORMS:
            if option := form.fullmatch(line.strip()):
                options.append((option, number))
    values = {match[1]: match[2] for match, _ in options}
    defaults = {match[1] for match, _ in options if match[0].endswith(PRINTED_DEFAULT)}
    # An option with two names (`stonith-enabled`, `fencing-enabled`) may be printed under both, of which only one is in effect.
    ignored_names = list_idle_defaults(values, defaults)
    ignored_names |= ignored_options(values.keys() - ignored_names, values.get("dc-version", ""))
    for match, number in options:
        name, text = match.groups()
        if name not in ignored_names:
            source = Source(evidence.name, number, name)
            yield from option_facts({name: (text, source)}, source, whole=False)


READER = Reader(
    name="pacemaker-option-lines", reads="single Pacemaker option lines, such as `| grep` output", recognises=recognises, read=read
)
