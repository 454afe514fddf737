"""Reads `pcs quorum config`, which also ends `pcs config`: the quorum device and its heuristics.

    Device:
      Model: net
        algorithm: ffsplit
        host: arbiter
      Heuristics:
        mode: on

No sample was available; the format follows `quorum_config_to_str()` in ClusterLabs/pcs (pcs/quorum.py, 0.9 to 0.12). The output can be
empty and has no end marker, so a missing device is not reported as absent.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.parsing.completeness import Line, LineChecker, numbered
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import ABSENT, Observation, Source

_AGAIN = "run `pcs quorum config` again and save its output"
# Recognises text that starts with options of votequorum(5), or with a device that has a model.
_TYPICAL_START = re.compile(
    r"\A\s{0,80}(?:(?:Options:\r?\n\s{0,80})?(?:auto_tie_breaker|last_man_standing(?:_window)?|wait_for_all): "
    r"|Device:\r?\n(?:[^\n]{0,300}\n){0,4}?\s{0,80}Model: )"
)
_PAIR = re.compile(r"[\w-]{1,80}: .{1,400}")
_TITLE = re.compile("Options:|Device:|Heuristics:")
# The only device model requires both (corosync-qdevice(8)), so text without them is truncated.
_REQUIRED_OPTIONS = ("algorithm: ", "host: ")
_HEURISTICS = {"mode: on": True, "mode: sync": True, "mode: off": False}


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts about the quorum device. Raise `UnreadableEvidence` if an unrecognised line prevented a conclusion."""
    checker = LineChecker(evidence.name, _AGAIN)
    yield from quorum_device_facts(numbered(lines_of(evidence, _AGAIN)), evidence.name, checker)
    checker.raise_if_unrecognised()


def quorum_device_facts(lines: Sequence[Line], file: str, checker: LineChecker | None = None) -> Iterator[ReaderOutput]:
    """Yield what the options show, and the facts about a quorum device.

    That a device has no heuristics is reported only if a `checker` is given and recognises every line.
    """
    line_of = {text.strip(): number for number, text in lines}
    options: dict[str, tuple[str, int]] = {}
    for text, number in line_of.items():
        name, _, setting = text.partition(": ")
        options[f"quorum.{name}"] = (setting, number)
    yield from read_setting_signs("corosync", options, file)

    def has_line(start: str) -> bool:
        return any(text.startswith(start) for text in line_of)

    device_line = line_of.get("Device:")
    if device_line is None or not has_line("Model: "):
        return
    yield Observation("cluster.quorum_devices", 1, Source(file, device_line, "Device"))
    if "Heuristics:" in line_of:
        for text, is_on in _HEURISTICS.items():
            if text in line_of:
                yield Observation("cluster.quorum_device_heuristics", is_on, Source(file, line_of[text], "Heuristics, mode"))
    elif checker is not None and all(map(has_line, _REQUIRED_OPTIONS)) and checker.all_match(lines, _PAIR, _TITLE):
        yield Observation("cluster.quorum_device_heuristics", ABSENT, Source(file, device_line, "Device, no Heuristics"))


READER = Reader(name="pcs-quorum-config", reads="the output of `pcs quorum config`", recognises=head_has(_TYPICAL_START), read=read)
