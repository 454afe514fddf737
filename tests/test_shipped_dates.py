"""The other tests see pinned dates (`tests/support/pinned_dates.py`). These judge the shipped ones, and the pinning itself."""

import re
import shutil

import pytest
import yaml

from command_runs import own_process, this_process
from fixed_day import clock_of_packs
from pinned_dates import (
    HOW_TO_PIN,
    PACKS,
    PINNED,
    PROGRAMS,
    ROOT,
    imported_files,
    is_copy_in_use,
    packs_with_other_dates,
    pin,
    pin_programs,
    shipped_python_path,
    with_pinned_dates,
    with_pinned_programs,
)
from supportable.authoring.sources.pack_heads import with_current_dates, with_next_revision
from supportable.policy.folders.entry_files import ReleaseFile, set_end
from supportable.program_dates.renewing import read_life_cycles, write_life_cycles

GENERATED = {"fields.md": "facts --fields --format markdown", "packs.md": "policy table"}


@pytest.mark.parametrize("page", GENERATED)
def test_a_generated_page_shows_the_shipped_packs(page):
    words = GENERATED[page].split()
    done = own_process(*words, PYTHONPATH=shipped_python_path(), **clock_of_packs(PACKS)) if is_copy_in_use() else this_process(*words)
    documented = (ROOT / "docs/generated" / page).read_text(encoding="utf-8")

    assert done.stdout == documented, f"run `supportable {GENERATED[page]} > docs/generated/{page}`"


def test_pinning_hides_only_what_an_import_wrote():
    """An edit by hand, such as a new name, would otherwise go untested."""
    shipped, pinned = imported_files(PACKS), imported_files(PINNED)
    assert shipped.keys() == pinned.keys(), f"run `{HOW_TO_PIN}`"
    for name, data in shipped.items():
        if data == pinned[name] or b"dates_from:" not in data:
            continue
        now, then = ReleaseFile(data.decode()), ReleaseFile(pinned[name].decode())
        was_imported = now.source != then.source
        then.source.update(now.source)
        for old, new in zip(then.entries, now.entries, strict=False):
            old.update({key: new[key] for key in ("out", "ends", "with") if key in new and was_imported})
        then.entries += now.entries[len(then.entries) :] if was_imported else []

        assert yaml.load(then.text, yaml.BaseLoader) == yaml.load(data, yaml.BaseLoader), f"{name} was edited; run `{HOW_TO_PIN}`"


def test_pinning_undoes_an_import_and_a_review_but_keeps_the_rules(tmp_path):
    name, packs, pinned = "broadcom-vsphere-lifecycle", tmp_path / "packs", tmp_path / "pinned"
    pack = shutil.copytree(PACKS / name, packs / name)
    head, releases = pack / "pack.yaml", pack / "vocabulary/products.yaml"
    pin([name], packs, pinned)
    before = with_pinned_dates(packs, pinned)
    assert packs_with_other_dates(packs, pinned) == []

    file = ReleaseFile(releases.read_text())
    set_end(file.entries[-1], "support", "2090-01-01", "2080-01-01")
    file.entries.append({"release": "99", "out": "2080-01-01"})
    releases.write_text(file.text)
    (pack / "clauses/vmware-esxi-99.yaml").write_text("the rules of the new release")
    (pack / "clauses/own.yaml").write_text("a rule by hand")
    documents = [document["id"] for document in yaml.safe_load(head.read_text())["documents"]]
    head.write_text(with_next_revision(with_current_dates(head.read_text(), dict.fromkeys(documents, "2080-01-01")), "2080-01-01"))

    assert packs_with_other_dates(packs, pinned) == [name]
    assert with_pinned_dates(packs, pinned) == before | {f"{name}/clauses/own.yaml": b"a rule by hand"}


def test_a_renewed_program_is_pinned_by_its_name_and_a_new_one_needs_no_pin(tmp_path):
    data, pinned = shutil.copytree(PROGRAMS, tmp_path / "data"), tmp_path / "pinned"
    pin_programs(["nginx", "tomcat", "rhel-9"], data, pinned)
    before = read_life_cycles((data / "cycles.yaml").read_text())
    renewed = {name: before["php"]._replace(as_of="2080-01-01") for name in ("nginx", "tomcat", "acme")}
    (data / "cycles.yaml").write_text(write_life_cycles(before | renewed))
    distributions = (data / "distributions.yaml").read_text()
    (data / "distributions.yaml").write_text(re.sub(r"(rhel-9:.*\n.*\n  as_of: ).*", r"\g<1>2080-01-01", distributions))

    pin_programs(["tomcat"], data, pinned)

    tested = with_pinned_programs(data, pinned)
    assert tested["cycles.yaml"] == write_life_cycles(before | renewed | {"nginx": before["nginx"]})
    assert tested["distributions.yaml"] == distributions != (data / "distributions.yaml").read_text()
