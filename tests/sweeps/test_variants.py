"""The laws of `test_laws_on_variants.py` hold on every variant of the typical systems, and of one case of each case file.

`--matching .` takes all cases of the packs, which is seven times the work.
"""

from __future__ import annotations

import traceback

import pytest
import yaml

from plan_laws import escaped_faults
from supportable.errors import ContradictionError
from test_laws_on_variants import LAWS, case_of, checked, violations
from variants import Variant, distinct_variants, systems

pytestmark = pytest.mark.system("a sweep")

BATCHES = 8
"""This is the longest sweep, so several workers share it."""


def broken_laws(variant, folder):
    try:
        case = case_of(variant, folder)
        for law in LAWS.values():
            yield from violations(law, case)
    except ContradictionError as error:
        # A missing fact can make two others contradict each other. There is no plan then, and no yes.
        if checked(variant.write(folder)).status == "supported":
            yield f"check says supported, but: {error}"
    except Exception:  # One crash must not hide the other results of a long run.
        yield traceback.format_exc()


def test_a_file_that_contradicts_itself_needs_no_plan(tmp_path):
    text = "cluster: Pacemaker\nos: RHEL 9\nnodes: [{name: a, virtual: false, hypervisor: vmware}]\n"
    variant = Variant("physical-guest", "one-fact-less", text)

    with pytest.raises(ContradictionError):
        case_of(variant, tmp_path)
    assert not list(broken_laws(variant, tmp_path))


def test_no_plan_escapes_a_fault_of_a_system_as_it_is_written(sweep, tmp_path):
    written, found, faulty = systems(), [], 0
    for name in sweep.of(written, sample=30):
        variant = Variant(name, "unchanged", yaml.safe_dump(written[name], sort_keys=False))
        if any(problem.remedy and problem.remedy.effects.sets for problem in checked(variant.write(tmp_path)).findings):
            case = case_of(variant, tmp_path)
            found += [f"{name}: {text}" for text in escaped_faults(case.answer, case.planned)]
            faulty += 1

    sweep.report(f"variants: {len(found)} faults are only escaped, in {faulty} systems that a setting can cure")
    assert not found, "\n".join(found)


def list_representative_systems():
    chosen = {}
    for name in systems():
        origin = name.rpartition("-")[0]
        chosen.setdefault(name if origin == "typical" else origin, name)
    return list(chosen.values())


@pytest.fixture(scope="session")
def all_variants(sweep):
    names = systems() if sweep.matching else list_representative_systems()
    return list(distinct_variants(sweep.of(names, sample=1)))


@pytest.mark.parametrize("batch", [pytest.param(batch, marks=pytest.mark.xdist_group(f"variants {batch}")) for batch in range(BATCHES)])
def test_check_plan_and_change_agree(batch, all_variants, sweep, tmp_path):
    count = len(all_variants)
    variants = all_variants[count * batch // BATCHES : count * (batch + 1) // BATCHES]
    found = []
    for variant in variants:
        for text in broken_laws(variant, tmp_path):
            kept = tmp_path / f"{variant.name}.yaml"
            kept.write_text(variant.text, encoding="utf-8")
            found.append(f"{kept}: {text}")

    sweep.report(f"variants, batch {batch + 1} of {BATCHES}: {len(found)} violations in {len(variants)} files")
    assert all_variants
    assert not found, "\n".join(found)
