"""The shell and Ansible examples of "Before a change" stop a harmful change and let a harmless one through."""

import re
import subprocess
from pathlib import Path

import pytest
import yaml

from ansible_lab import run_playbook
from command_runs import environment
from real_cluster import COMMAND, SYSTEM

PAGE = Path(__file__).parents[2] / "docs" / "guide/before-a-change.md"
HARMLESS, HARMFUL = "9.9", "7.9"


def example(language: str) -> str:
    return re.search(rf"(?s)## In a script.*?```{language}\n(.*?)```", PAGE.read_text())[1]


@pytest.fixture
def folder(tmp_path, command):
    """A folder with `cluster.yaml`, and a `supportable` that runs the real one on a fixed date."""
    (tmp_path / "supportable").write_text(f'#!/bin/sh\nexec {COMMAND} "$@" --as-of 2026-12-27 --known 2026-12-27\n')
    (tmp_path / "supportable").chmod(0o755)
    assert command("init", PAGE.parents[2] / "examples/web-fixed", "-o", tmp_path / "cluster.yaml").returncode == 0
    return tmp_path


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize("release", [HARMLESS, HARMFUL])
def test_the_shell_example_upgrades_only_after_a_harmless_change(release, folder):
    """`dnf` is a function that prints its arguments."""
    script = 'dnf() { echo "dnf $*"; }\n' + example("sh").replace(HARMLESS, release)
    variables = environment(PATH=f"{folder}:{SYSTEM}")
    ran = subprocess.run(["sh", "-c", script], cwd=folder, env=variables, capture_output=True, text=True, check=False)

    assert (ran.returncode, "dnf -y" in ran.stdout) == ((0, True) if release == HARMLESS else (10, False)), ran


@pytest.mark.system("needs Ansible")
@pytest.mark.parametrize("release", [HARMLESS, HARMFUL])
def test_the_ansible_example_stops_every_host(release, folder):
    """Also in a dry run. The check runs once."""
    tasks = [*yaml.safe_load(example("yaml")), {"ansible.builtin.debug": {"msg": "upgrading"}}]
    ran = run_playbook(folder, {"n1": {}, "n2": {}}, {"vars": {"target_release": release}, "tasks": tasks}, "--check")

    assert (ran.returncode == 0, ran.stdout.count("upgrading")) == ((True, 2) if release == HARMLESS else (False, 0)), ran
    assert release == HARMLESS or '"rc": 10' in ran.stdout
