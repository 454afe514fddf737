"""Each kind of fencing, healthy and broken in one way, gets the right answer as the real `pcs`, `crm` and `crm_mon` print it.

The programs work on CIB files, without a cluster. So the fixes that start SBD are read but not run, and neither is the
watchdog timeout set with `pcs`, which refuses that without SBD.
"""

import os
import re
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from fenced_clusters import DISK, FAULTS, HEALTHY, NODES, POWER, VICTIM, Case, Design, list_cases, write_cib, write_corosync_conf
from prerequisites import program
from shipped import CACHE
from supportable.checking.check import check

pytestmark = pytest.mark.system("a sweep that needs pcs, crmsh and Pacemaker")

DAY = "2026-12-30"
RHEL, SLES = "RHEL 9.8", "SLES 15 SP7"
WITH_RULES_ON_SBD = (RHEL, SLES, "SLES 16.0")
SYSTEMS = (*WITH_RULES_ON_SBD, "Ubuntu 24.04", "Debian 13")
CONFIGURATIONS = ("pcs --corosync_conf corosync.conf config", "crm configure show")
STATUSES = ("pcs --corosync_conf corosync.conf status", "crm_mon -1", "crm_mon -1rR", "crm_mon -r --output-as=xml")
STARTING_SBD = ("no-daemon", "no-disk")


def run(command: str, cib: str, folder: Path) -> tuple[str, str]:
    """Run a command on a CIB file, and return its output and the CIB afterwards."""
    file = folder / "cib.xml"
    file.write_text(cib)
    (folder / "corosync.conf").write_text(write_corosync_conf())
    name, *words = shlex.split(command)
    options = ["-f", str(file)] if name == "pcs" else []
    environment = {**os.environ, "CIB_file": str(file), "HOME": str(folder), "PATH": "/usr/sbin:/usr/bin:/sbin:/bin"}
    done = subprocess.run(
        [program(name), *options, *words], cwd=folder, env=environment, input="", capture_output=True, text=True, timeout=120
    )
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout, file.read_text()


def judge(output: str, design: Design, system: str, folder: Path):
    files = {"output.txt": output, "system.yaml": f"os: {system}\nnodes: [{', '.join(NODES)}]\n"}
    if design.sbd_disk is not None:
        files["sbd"] = f'SBD_DEVICE="{design.sbd_disk}"\nSBD_PACEMAKER=yes\n'
    for name, text in files.items():
        (folder / name).write_text(text)
    return check([folder / name for name in files], as_of=DAY, known=DAY, cache=CACHE)


def list_problems(answer):
    return [*answer.findings, *(alike[0] for alike in answer.forbidden_elsewhere)]


def check_configurations(case: Case, folder: Path) -> Iterator[str]:
    cib = write_cib(case.design)
    outputs = {command: run(command, cib, folder)[0] for command in CONFIGURATIONS}
    for system in SYSTEMS:
        judgement = judge(cib, case.design, system, folder)
        answer, problems = judgement.answer, list_problems(judgement.answer)
        if not case.fault:
            if problems or (answer.status != "supported" and (case.design.sbd_disk is None or system in WITH_RULES_ON_SBD)):
                yield f"{system}: a false alarm: {answer.headline}"
        elif answer.group == "fine" or not problems:
            yield f"{system}: no problem: {answer.headline}"
        elif obstacle := FAULTS[case.fault].obstacle:
            found = judgement.deployment.nodes[1].values.get("nodes.fencing_obstacle")
            if found != obstacle or not any(VICTIM in problem.text for problem in problems):
                yield f"{system}: no node or another reason ({found}): {answer.headline}"
        if len({problem.text for problem in problems}) < len(problems):
            yield f"{system}: a problem is repeated: {answer.headline}"
        for command, output in outputs.items():
            other = judge(output, case.design, system, folder).answer
            if (other.status, other.headline) != (answer.status, answer.headline):
                yield f"{system}: `{command}` differs from the CIB: {other.headline}"


def check_statuses(case: Case, folder: Path) -> Iterator[str]:
    for command in STATUSES:
        output, _ = run(command, write_cib(case.design), folder)
        devices = [line for line in output.splitlines() if "stonith:" in line]
        is_visible = any(not re.search('kdump|dummy|disabled|target_role="Stopped"', line) for line in devices)
        for system in SYSTEMS:
            answer = judge(output, case.design, system, folder).answer
            if answer.group == "fine" and not is_visible:
                yield f"{system}: `{command}` is green without visible fencing: {answer.headline}"
            if not case.fault and list_problems(answer):
                yield f"{system}: `{command}` raises a false alarm: {answer.headline}"
            if not case.fault and is_visible and system in (RHEL, SLES) and answer.status != "supported":
                yield f"{system}: `{command}` lost its yes: {answer.headline}"


def fill_in(command: str, case: Case) -> str:
    """Replace the placeholders as the cluster's administrator would."""
    _, parameters = HEALTHY[case.kind].devices.get(POWER, ("", {}))
    parameter, hosts = next(iter(parameters.items()), ("", ""))
    words = {
        "NAME": "added",
        "AGENT": "fence_ipmilan",
        "OPTIONS": "ip=192.0.2.9",
        "DEVICE": POWER if POWER in case.design.devices else "watchdog",
        "NODE": VICTIM if "level" in command else ",".join(NODES),
        "PARAMETER": parameter,
        "HOSTS": hosts,
        "CONSTRAINT": f"ban-{POWER}-{NODES[0]}",
        "LEVEL": "2",
        "SECONDS": "10",
        "DISK": DISK,
    }
    command = re.sub(r"\b[A-Z]{4,}\b", lambda word: words[word[0]], command)
    # The agents are not installed here.
    if re.match(r"pcs stonith (create|update|level)", command):
        return f"{command} --force"
    return command.replace("crm configure primitive", "crm --force configure primitive")


def check_fixes(case: Case, folder: Path) -> Iterator[str]:
    cib = write_cib(case.design)
    for system in (RHEL, SLES):
        fix = " ".join(problem.fix for problem in judge(cib, case.design, system, folder).answer.findings[:1])
        # Tests of a device and the set-up of SBD act on real nodes.
        commands = re.findall(r"`((?:pcs|crm|cibadmin) (?!stonith fence|stonith sbd|cluster)[^`]+)`", fix)
        if case.fault in STARTING_SBD:
            if not re.search("sbd enable|enable sbd|Set SBD_DEVICE", fix):
                yield f"{system}: the fix does not start SBD: {fix}"
        elif not commands:
            yield f"{system}: no command: {fix}"
        for command in commands:
            if command == "pcs property set stonith-watchdog-timeout=SECONDS":
                continue
            _, changed = run(fill_in(command, case), cib, folder)
            if "AGENT" in command and "to its fencing levels" in fix:
                changed = changed.replace(f'devices="{POWER}"', 'devices="added"')
            after = judge(changed, case.design, system, folder).answer
            if after.status != "supported":
                yield f"{system}: `{command}` does not cure it: {after.headline}"


def test_every_rendering_gives_the_right_answer_and_every_fix_cures(sweep, tmp_path):
    cases = sweep.of(list_cases(), sample=2)
    violations = {}
    for case in cases:
        found = [*check_configurations(case, tmp_path), *check_statuses(case, tmp_path)]
        if case.fault:
            found += check_fixes(case, tmp_path)
        if found:
            violations[str(case)] = found

    sweep.report(f"fencing: {len(violations)} of {len(cases)} clusters break a law, in 7 forms on {len(SYSTEMS)} systems")
    assert not violations, "\n".join(f"{case}: {text}" for case, found in violations.items() for text in found)
