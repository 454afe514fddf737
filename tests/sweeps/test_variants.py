"""The laws of `test_laws_on_variants.py` hold on every variant of the typical systems, and of one case of each case file.

`--matching .` takes all cases of the packs, which is seven times the work. Clusters whose nodes differ have a law of their own.
"""

import traceback
from functools import cache

import pytest
import yaml

from mixed_variants import answer_inventory, has_valid_parts, list_mixes, write_inventory
from plan_laws import escaped_faults
from supportable.answer.groups import Group
from supportable.errors import ContradictionError, SupportableError
from test_laws_on_variants import LAWS, case_of, checked, violations
from variants import DAY, Variant, distinct_variants, systems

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
    def make_variant(name):
        return Variant(name, "unchanged", yaml.safe_dump(systems()[name], sort_keys=False))

    @cache
    def has_curable_fault(name):
        answer = checked(make_variant(name).write(tmp_path))
        return any(problem.remedy and problem.remedy.effects.sets for problem in answer.findings)

    found, planned = [], 0
    for name in filter(has_curable_fault, sweep.of(systems(), sample=2, prefer=has_curable_fault)):
        case = case_of(make_variant(name), tmp_path)
        found += [f"{name}: {text}" for text in escaped_faults(case.answer, case.planned)]
        planned += bool(case.planned.advice.phases)

    sweep.report(f"variants: {len(found)} faults are only escaped, in {planned} plans for systems that a setting can cure")
    assert not found, "\n".join(found)
    assert planned >= sweep.at_least(1)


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


def group_files(mixes, folder):
    by_text = {}
    for mix in mixes:
        variant = mix.variant()
        if variant.text not in by_text:
            try:
                by_text[variant.text] = checked(variant.write(folder)).group
            except SupportableError:
                by_text[variant.text] = None
        yield mix.name, by_text[variant.text]


def group_rows(mixes, folder):
    answers = answer_inventory(write_inventory(mixes, folder / "servers.csv"), DAY)
    return {name: answer.group for name, answer in answers.items()}


@pytest.mark.parametrize("find_groups", [group_files, group_rows])
def test_a_mix_is_never_better_than_its_worst_part(find_groups, sweep, tmp_path):
    chosen = sweep.of(list_mixes(), sample=14, key=lambda mix: mix.name, kind=lambda mix: mix.kind, prefer=has_valid_parts)
    mixes = list(filter(has_valid_parts, chosen))
    groups = dict(find_groups([each for mix in mixes for each in (mix, *mix.list_parts())], tmp_path))
    urgency = [*Group, None].index
    found = []
    for mix in mixes:
        worst = min((groups[part.name] for part in mix.list_parts()), key=urgency)
        if urgency(groups[mix.name]) > urgency(worst):
            found.append(f"{mix.name} is {groups[mix.name] or 'refused'}, and a part {worst}: {mix.usual[:]}, {mix.last[:]}")

    sweep.report(f"variants, {find_groups.__name__}: {len(found)} of {len(mixes)} mixes are better than a part")
    assert sweep.matching or {mix.kind for mix in mixes} == {mix.kind for mix in chosen}
    assert len(set(groups.values())) > 2
    assert not found, "\n".join(found)
