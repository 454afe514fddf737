"""An output gives the same facts alone, beside a sentence, and beside each other output of its platform."""

from collections.abc import Iterator
from functools import cache
from itertools import permutations, product
from typing import NamedTuple

import pytest

from evidence_samples import SAMPLES
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import as_evidence
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.formats import FORMATS, PARAGRAPH_READERS

pytestmark = pytest.mark.system("a sweep")

LINUX, WINDOWS = "[root@n1 ~]# ", "PS C:\\> "
NEVER_PASTED = ("deployment_file", "waiver_file", "collected_manifest", "clixml", "exchange_setup_log", "validation_report")
ON_WINDOWS = ("windows", "powershell", "exchange", "sql_server_setup", "sp_blitz")
ON_BOTH = ("sql_server_version", "query_results", "vmx", "vmware_tools", "veritas_hastatus", "veritas_main_cf", "clpstat")
SHORT_OUTPUTS = {
    "uname -r": b"5.14.0-570.12.1.el9_6.x86_64\n",
    "rpm -q pacemaker": b"pacemaker-2.1.9-1.el9.x86_64\n",
    "hostname -f": b"n1.example.org\n",
}
NEED_AN_EMPTY_LINE = {("powershell_csv.0", "driverquery.1")}
"""Known misses: one CSV table directly below another."""
SENTENCES = ("Is this still supported?", "Here is the status:", "We moved it last week, and it runs well.", "Thanks,\nOperations team")


class Sample(NamedTuple):
    name: str
    module: str
    prompt: str
    command: str
    data: bytes

    def paste(self, has_prompt: bool) -> bytes:
        return f"{self.prompt}{self.command}\n".encode() * has_prompt + self.data


class Case(NamedTuple):
    name: str
    parts: tuple[bytes, ...]
    gap: bytes
    may_share_machine: bool = False


def list_samples() -> Iterator[Sample]:
    for form in FORMATS:
        if form.name in NEVER_PASTED:
            continue
        is_of_windows = not set(form.module.split(".")).isdisjoint(ON_WINDOWS)
        prompts = [LINUX, WINDOWS] if form.name in ON_BOTH else [WINDOWS if is_of_windows else LINUX]
        for prompt, (number, (file, data)) in product(prompts, enumerate(SAMPLES[form.name])):
            text = as_evidence(file, data).text.encode().strip(b"\r\n") + b"\n"
            # A pasted text has one encoding.
            text = text.replace(b' encoding="SJIS"', b"").decode("cp932" if b"SJIS" in text else "cp850").encode()
            yield Sample(f"{form.name}.{number}", form.name, prompt, f"cat {file}", text)
    for command, data in SHORT_OUTPUTS.items():
        yield Sample(command, "package_list" if command.startswith("rpm") else "command_value", LINUX, command, data)


def read_facts(text: bytes) -> set[str]:
    result = read_file(as_evidence("ticket.txt", text))
    return {repr(entry._replace(source=None)) for entry in result.records}


read_alone = cache(read_facts)


def list_pastes() -> Iterator[tuple[str, Sample, bytes]]:
    """Yield each sample with and without its prompt. A value such as `kvm` means nothing without one."""
    for sample, has_prompt in product(list_samples(), (True, False)):
        text = sample.paste(has_prompt)
        if read_alone(text):
            yield f"{sample.prompt * has_prompt}{sample.name}", sample, text


def find_violations(cases: list[Case]) -> list[str]:
    violations = []
    for case in cases:
        expected = set().union(*map(read_alone, case.parts))
        found = read_facts(case.gap.join(case.parts))
        if case.may_share_machine:
            # Output directly below that of a command may count as that machine's.
            expected, found = ({fact.replace("item=''", "item='n1'") for fact in facts} for facts in (expected, found))
        if found != expected:
            violations.append(f"{case.name}: lost {sorted(expected - found)[:1]}, invented {sorted(found - expected)[:1]}")
    return violations


def list_sentence_cases() -> Iterator[Case]:
    for (name, _, text), sentence, gap in product(list_pastes(), SENTENCES, (b"\n", b"")):
        line = f"{sentence}\n".encode()
        yield Case(f"{name} | {sentence!r} | gap {len(gap)}", (text, line), gap)
        if "\n" not in sentence:
            yield Case(f"{sentence!r} | {name} | gap {len(gap)}", (line, text), gap)


def can_be_told_apart(upper: Sample, lower: Sample) -> bool:
    """Without a prompt, `pcs stonith config` below `pcs config` is a section of it, and adds nothing."""
    above, below = (open_reader(sample.module).READER.name for sample in (upper, lower))
    return below not in PARAGRAPH_READERS.get(above, ())


def list_pair_cases() -> Iterator[Case]:
    for (upper_name, upper, upper_text), (lower_name, lower, lower_text) in permutations(list_pastes(), 2):
        if upper.prompt != lower.prompt or upper.module == lower.module:
            continue
        if lower_text != lower.data:
            yield Case(f"{upper_name} | {lower_name}", (upper_text, lower_text), b"")
        elif can_be_told_apart(upper, lower):
            yield Case(f"{upper_name} | {lower_name} | gap 1", (upper_text, lower_text), b"\n")
            if (upper.name, lower.name) not in NEED_AN_EMPTY_LINE:
                names_machine = upper_text != upper.data or upper.module == "ansible_facts"
                yield Case(f"{upper_name} | {lower_name} | gap 0", (upper_text, lower_text), b"", may_share_machine=names_machine)


@pytest.mark.parametrize(("neighbour", "list_cases"), [("a sentence", list_sentence_cases), ("an output", list_pair_cases)])
def test_an_output_keeps_its_facts_beside(neighbour, list_cases, sweep):
    cases = sweep.of(list_cases(), sample=500, key=lambda case: case.name)
    violations = find_violations(cases)
    sweep.report(f"neighbours: {len(violations)} of {len(cases)} texts have other facts beside {neighbour}")
    assert not violations, "\n".join(violations[:50])
