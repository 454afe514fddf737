"""Reads Windows `systeminfo` in any language: host name, release, edition, build, architecture, domain, and hypervisor or hardware.

    Host Name:     N1
    OS Name:       Microsoft Windows Server 2019 Standard
    OS Version:    10.0.17763 N/A Build 17763

No sample can be redistributed (the public ones come from penetration tests); the format follows published output. In other languages the
labels are translated but keep their order, so lines are identified by position and value. The domain role is translated too and is then
skipped.
"""

import re
from collections.abc import Iterator
from itertools import pairwise

from supportable.evidence.readers.naming.hypervisors import observe_platform
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.other_systems import read_os_name
from supportable.evidence.readers.naming.windows_releases import DOMAIN_ROLE_WORDS, edition_in, observe_evaluation, windows_release_in
from supportable.evidence.readers.parsing.completeness import unwrapped_lines
from supportable.evidence.readers.parsing.texts import SourcedText, lines_of, observe_by_table
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import ABSENT, THIS_MACHINE, Observation, Source, UnclearInput, UnclearReason

_ENGLISH_OS_NAME = re.compile(r"(?:\A|\n)OS Name:[ \t]{2,60}Microsoft")
_ENGLISH_PAIR = re.compile(r"([A-Z][A-Za-z ()]{3,30}):[ \t]{1,60}(\S.{0,250})")
# A label, or an indented further value for the previous label.
_ENGLISH_LINE_START = re.compile(r"[A-Z][\w ()/-]{1,60}:|[ \t]+\S")
_IN_ANY_LANGUAGE = re.compile(
    r"\A\s{0,80}(?:[^\n:]{2,60}:[ \t]{1,60}[\w.-]{1,63}\r?\n|(?=[^\n]*\n[^\n]* [Bb]uild ))"
    # The maker's name may be in another alphabet, in any encoding. One letter of code page 866 reads as a space.
    r"[^\n:]{2,60}:[ \t]{1,60}(?:Microsoft[^\n]{0,10}|[^\x00-\x7f][^\x00-\x1f!-\x7f]{1,39}) Windows[^\n]{0,80}\n(?:[^\n:]{1,60}\n)?"
    r"[^\n:]{2,60}:[ \t]{1,60}[0-9]{1,2}\.[0-9]"
)
"""Name, system and version, which are the first three lines; the name may be cut off."""
# Lists that PowerShell prints can start with the same three values.
_POWERSHELL_LABEL = re.compile(r"(?m)^(?:OsName|Caption|WindowsProductName) +:")
_ANY_PAIR = re.compile(r"([^:\s][^:]{1,60}):[ \t]{1,60}(\S.{0,250})")
_ANY_LINE_START = re.compile(r"[^:\s][^:]{1,60}:|[ \t]+\S")
# "10.0.17763 Nicht zutreffend Build 17763"
_TRANSLATED_VERSION = re.compile(r"([0-9]{1,2}\.[0-9]{1,2}\.[0-9]{3,6}) (?:(Service Pack [0-9])\b)?[^0-9]{1,60} ([0-9]{3,6})")
_VERSION = re.compile(r"([0-9]{1,2}\.[0-9]{1,2}\.[0-9]{3,6}) (?:N/A|Service Pack ([0-9])) Build [0-9]{3,6}")
_NAME_OR_VERSION_LINE = re.compile(r"[^:]{2,60}:[ \t]{1,60}(?:Microsoft.{0,10} Windows|[0-9]{1,2}\.[0-9]\.[0-9]{4})")
_WRAPPED_REST = re.compile(r" ?\w[\w ]{0,60}")
_NARROWEST_MAIL = 70
_ARCHITECTURES = {"x64-based PC": "x64", "X86-based PC": "x86", "Itanium-based PC": "itanium", "ARM64-based PC": "arm64"}


def recognises(evidence: Evidence) -> bool:
    """Match text with a line `OS Name:` that names a system of Microsoft, or that starts with the same lines in another language."""
    head = evidence.head
    return _ENGLISH_OS_NAME.search(head) is not None or (
        _IN_ANY_LANGUAGE.match(head) is not None and _POWERSHELL_LABEL.search(head) is None
    )


def read(evidence: Evidence) -> Iterator[Observation | UnclearInput]:
    """Yield the facts about the machine."""
    lines = _unwrap_lines(lines_of(evidence, "run `systeminfo` again and save its output"))
    values = _english_values(lines, evidence.name) if _ENGLISH_OS_NAME.search(evidence.head) else _translated_values(lines, evidence.name)
    name = values.get("Host Name")
    machine = machine_name(name.text) if name is not None else THIS_MACHINE
    if name is not None and machine:
        yield Observation(field="nodes", value=machine, source=name.source, item=machine)
    yield from _os_facts(values, machine)
    role = values.get("OS Configuration")
    if role is not None and role.text.casefold() in DOMAIN_ROLE_WORDS:
        yield role.observe("nodes.domain_role", DOMAIN_ROLE_WORDS[role.text.casefold()], machine)
        yield from _domain(values.get("Domain"), role.text, machine)
    vendor, model = values.get("System Manufacturer"), values.get("System Model")
    yield from observe_platform(vendor, model, machine)
    yield from _credential_guard(lines, evidence.name, machine)


def _credential_guard(lines: list[str], file: str, machine: str) -> Iterator[Observation]:
    """Yield that Credential Guard runs, if it is among the services of virtualization-based security, which newer releases list."""
    label = ""
    for number, line in enumerate(map(str.strip, lines), 1):
        if ":" in line:
            label = line
        elif label == "Services Running:" and line == "Credential Guard":
            yield Observation("nodes.credential_guard", True, Source(file, number, "Services Running"), machine)


def _unwrap_lines(lines: list[str]) -> list[str]:
    """Rejoin the operating system name and version lines if email wrapped them."""
    joined_lines = list(lines)
    for index, (line, rest) in enumerate(pairwise(lines)):
        if _WRAPPED_REST.fullmatch(rest) and _NAME_OR_VERSION_LINE.match(line) and len(line) + len(rest.split()[0]) >= _NARROWEST_MAIL:
            joined_lines[index : index + 2] = f"{line.rstrip()} {rest.strip()}", ""
    return joined_lines


def _english_values(lines: list[str], file: str) -> dict[str, SourcedText]:
    values: dict[str, SourcedText] = {}
    for number, line in unwrapped_lines(lines, _ENGLISH_LINE_START):
        pair = _ENGLISH_PAIR.fullmatch(line.rstrip())
        if pair is not None:
            values.setdefault(pair[1], SourcedText(pair[2].strip(), Source(file, number, pair[1])))
    return values


def _translated_values(lines: list[str], file: str) -> dict[str, SourcedText]:
    """Return the values under their English labels: the first three lines, the architecture, and the two lines above it."""
    pairs: list[SourcedText] = []
    for number, line in unwrapped_lines(lines, _ANY_LINE_START):
        if match := _ANY_PAIR.fullmatch(line.rstrip()):
            pairs.append(SourcedText(match[2].strip(), Source(file, number, match[1])))
    lacks_host_name = bool(pairs) and " Windows" in pairs[0].text
    titles = ("OS Name", "OS Version") if lacks_host_name else ("Host Name", "OS Name", "OS Version")
    values = dict(zip(titles, pairs, strict=False))
    version = _TRANSLATED_VERSION.fullmatch(values["OS Version"].text) if "OS Version" in values else None
    if version is not None:
        values["OS Version"] = values["OS Version"]._replace(text=f"{version[1]} {version[2] or 'N/A'} Build {version[3]}")
    for index, pair in enumerate(pairs):
        if pair.text in _ARCHITECTURES and index > len(titles) + 1:
            values |= {"System Manufacturer": pairs[index - 2], "System Model": pairs[index - 1], "System Type": pair}
            break
    return values


def _os_facts(values: dict[str, SourcedText], machine: str) -> Iterator[Observation | UnclearInput]:
    caption, version, system_type = values.get("OS Name"), values.get("OS Version"), values.get("System Type")
    release = windows_release_in(caption.text) if caption is not None else None
    if caption is not None:
        yield from _release_and_edition(caption, release, machine)
    version_match = _VERSION.fullmatch(version.text) if version is not None else None
    if version is not None and version_match is not None and release is not None:
        yield Observation(field="nodes.os.build", value=version_match[1], source=version.source, item=machine)
        yield version.observe("nodes.os.service_pack", int(version_match[2] or 0), machine)
    yield from observe_by_table("nodes.os.architecture", _ARCHITECTURES, system_type, machine)


def _release_and_edition(caption: SourcedText, release: str | None, machine: str) -> Iterator[Observation | UnclearInput]:
    if release == "windows-server-2003":
        # 2003 R2 has the same name as 2003, and only another property distinguishes them.
        reason = "`systeminfo` does not distinguish Windows Server 2003 from 2003 R2"
        yield UnclearInput(("nodes.os.release",), reason, caption.source, item=machine, obstacle=UnclearReason.UNKNOWN_VALUE)
    elif release is None:
        yield from read_os_name(caption.text, caption.source, machine=machine)
    else:
        yield caption.observe("nodes.os.release", release, machine)
        yield from observe_evaluation(caption.text, caption.source)
    edition = edition_in(caption.text)
    if edition is not None:
        yield caption.observe("nodes.os.edition", edition, machine)


def _domain(domain: SourcedText | None, role: str, machine: str) -> Iterator[Observation]:
    words = short_printable_text(domain.text) if domain is not None else None
    if domain is None or words is None:
        return
    # A stand-alone machine shows its workgroup here.
    is_stand_alone = role.casefold().startswith("stand")
    yield Observation("nodes.domain", ABSENT if is_stand_alone else words.casefold(), domain.source, machine)


READER = Reader(name="systeminfo", reads="the output of `systeminfo` on Windows", recognises=recognises, read=read)
