"""Reads `/etc/sysconfig/sbd`. The number of disks applies only if other evidence shows that SBD is in use.

    SBD_DEVICE="/dev/sdb;/dev/sdc"
    SBD_WATCHDOG_DEV=/dev/watchdog

The real samples are from crmsh and Trento. A shell sources the file, so the last assignment wins. Semicolons separate the disks.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import ConditionalObservation, Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import Source

# Recognises text that sets one of SBD's variables.
_TYPICAL_LINE = re.compile(r"(?m)^SBD_(?:DEVICE|PACEMAKER|STARTMODE|WATCHDOG_DEV)=")
# Only a literal value: one with `$` or a backtick would take a shell to evaluate.
_DEVICES = re.compile(r"""SBD_DEVICE=(["']?)([^"'$`\\#]{0,2000})\1(?:[ \t]{1,80}#.*)?""")
_KNOWN_LINE = re.compile(r"#.*|[A-Z][A-Z_]{1,60}=.*|")
_SIMPLE_VALUE = re.compile(r"""([A-Z][A-Z_]{1,60})=(["']?)([\w,/.-]{0,200})\2(?:[ \t]{1,80}#.*)?""")
_IF_SBD_IS_USED = (("cluster.sbd", (True,)),)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield what the settings show, and the number of disks."""
    lines = [line.strip() for line in lines_of(evidence, "collect `/etc/sysconfig/sbd` again")]
    settings: dict[str, tuple[str, int]] = {}
    device_line: int | None = None
    for number, line in enumerate(lines, 1):
        if assignment := _SIMPLE_VALUE.fullmatch(line):
            name, _quote, text = assignment.groups()
            settings[name] = (text, number)
        if "SBD_DEVICE=" in line and not line.startswith("#"):
            device_line = number
    yield from read_setting_signs("sbd", settings, evidence.name)

    if device_line is None:
        # A missing variable means no disks only in the file itself, not in an excerpt, and only if every line is recognised.
        is_original_file = evidence.name.endswith(("sysconfig/sbd", "default/sbd"))
        if is_original_file and all(map(_KNOWN_LINE.fullmatch, lines)):
            yield from count_sbd_disks(None, Source(evidence.name, 1, "no SBD_DEVICE"))
    elif devices := _DEVICES.fullmatch(lines[device_line - 1]):
        yield from count_sbd_disks(devices[2], Source(evidence.name, device_line, "SBD_DEVICE"))


def count_sbd_disks(devices: str | None, source: Source) -> Iterator[ConditionalObservation]:
    """Yield the number of disks in the value of `SBD_DEVICE`, which is `None` if the complete configuration lacks it."""
    paths = (devices or "").split(";")
    disks = [path.strip() for path in paths if path.strip()]
    # A repeated path is ambiguous: it can be one disk, or two with masked names.
    if len(set(disks)) == len(disks):
        yield ConditionalObservation("cluster.sbd_devices", len(disks), source, needs=_IF_SBD_IS_USED, from_absence=devices is None)


READER = Reader(name="sysconfig-sbd", reads="the file `/etc/sysconfig/sbd`", recognises=head_has(_TYPICAL_LINE), read=read)
