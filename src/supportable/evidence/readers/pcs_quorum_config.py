"""`pcs quorum config` -> observations about the quorum device.

In: one output, as `quorum_config_to_str()` of ClusterLabs/pcs writes it (pcs/quorum.py, 0.9 to 0.12); `pcs config` ends with the same
text. No sample was at hand. Out: that there is a device, and whether it has heuristics. What one would get wrong: without options and
device the command prints nothing, and nothing marks its end, so that an output without a device does not say that there is none.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.reader import Evidence, Reader
from supportable.evidence.readers.texts import lines_of, plain
from supportable.evidence.readers.understood import Line, Understanding, numbered
from supportable.facts.fact import ABSENT, Observation, Source

_AGAIN = "run `pcs quorum config` again and save its output"
# The options of votequorum(5) that pcs shows, or the model of a device.
_OPENS = re.compile(
    rb"\A\s{0,80}(?:(?:Options:\r?\n\s{0,80})?(?:auto_tie_breaker|last_man_standing(?:_window)?|wait_for_all): "
    rb"|Device:\r?\n(?:[^\n]{0,300}\n){0,4}?\s{0,80}Model: )"
)
_PAIR = re.compile(r"[\w-]{1,80}: .{1,400}")
_TITLE = re.compile("Options:|Device:|Heuristics:")
# Both are required of the only model that there is (corosync-qdevice(8)); without them the text breaks off.
_OF_MODEL = ("algorithm: ", "host: ")
_HEURISTICS = {"mode: on": True, "mode: sync": True, "mode: off": False}


def recognises(evidence: Evidence) -> bool:
    """Text that opens with options of votequorum, or with a device that has a model."""
    return _OPENS.match(plain(evidence.head)) is not None


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield what the text says of a device; raise `UnreadableEvidence` with a line that kept it from saying what there is not."""
    understanding = Understanding(evidence.name, _AGAIN)
    yield from quorum_device(numbered(lines_of(evidence, _AGAIN)), evidence.name, understanding)
    understanding.settle()


def quorum_device(lines: Sequence[Line], file: str, understanding: Understanding | None = None) -> Iterator[Observation]:
    """Yield what the lines say of a quorum device, and nothing where they have none.

    Without an `understanding` nothing is concluded from what does not stand there.
    """
    line_of = {text.strip(): number for number, text in lines}
    opened = line_of.get("Device:")
    if opened is None or not any(text.startswith("Model: ") for text in line_of):
        return
    yield Observation("cluster.quorum_devices", 1, Source(file, opened, "Device"))
    for text, on in _HEURISTICS.items():
        if "Heuristics:" in line_of and text in line_of:
            yield Observation("cluster.quorum_device_heuristics", on, Source(file, line_of[text], "Heuristics, mode"))
    model = all(any(text.startswith(option) for text in line_of) for option in _OF_MODEL)
    if "Heuristics:" not in line_of and model and understanding is not None and understanding.of(lines, _PAIR, _TITLE):
        yield Observation("cluster.quorum_device_heuristics", ABSENT, Source(file, opened, "Device, no Heuristics"))


READER = Reader(name="pcs-quorum-config", reads="the output of `pcs quorum config`", recognises=recognises, read=read)
