"""A user's vocabulary reuses the cached built-in packs, unless it can change what they mean."""

from pathlib import Path

import pytest

from shipped import CACHE
from supportable import deployment_from
from supportable.facts import vocabulary
from supportable.facts.catalogue import SHIPPED, Family, Vocabulary
from supportable.facts.fields import FIELDS
from supportable.policy.built_in_packs import built_in_packs_are_unaffected
from supportable.policy.cache import Cache
from supportable.policy.engine.compile import listings_of
from supportable.policy.folders.pack_files import pack_folders, read_files
from supportable.policy.packs import parse_files
from supportable.policy.vocabularies import load_vocabularies
from supportable.verdict.pack_runs import judge_by_reference

POWERHA = Path(__file__).parents[2] / "examples" / "powerha"
DAY = "2026-12-18"
SYSTEM = "nodes.os.release"


@pytest.mark.sampled(one_in=8)
@pytest.mark.parametrize("folder", pack_folders(), ids=lambda folder: folder.name)
def test_a_reused_pack_is_what_parsing_again_gives(folder):
    """Its code also judges a release that was unknown when it was compiled."""
    load_vocabularies([POWERHA])
    deployment = deployment_from({"os": "AIX 7.3", "nodes": 2})
    parsed = parse_files(read_files(folder), folder.name, examples=False)
    reused = Cache(CACHE).whole(folder)
    compiled = Cache(CACHE).compiled(folder, (), DAY, DAY)
    expected, _ = judge_by_reference(compiled.pack, deployment)

    assert built_in_packs_are_unaffected()
    assert reused._replace(looked_for=parsed.looked_for, tested=parsed.tested) == parsed
    assert compiled.run(deployment.values, listings_of(deployment)) == expected


@pytest.mark.parametrize(
    ("family", "is_reused"),
    [
        (Family("workload.product", "", ("acme",)), True),
        (Family(SYSTEM, "acme", ("acme-1", "acme-2")), True),
        (Family(SYSTEM, "rhel", ("rhel-0", *FIELDS[SYSTEM].family("rhel"))), False),
        (Family("workload.product", "", ("none",)), False),
    ],
)
def test_only_new_products_leave_the_built_in_packs_alone(family, is_reused):
    """A rule on a family begins at its first release, and `none` is otherwise absence."""
    vocabulary.add_vocabularies([Vocabulary("ours", "1", families=(family,))])

    assert built_in_packs_are_unaffected() is is_reused


def test_dates_for_a_built_in_document_affect_the_built_in_packs():
    """Their tables take rows from these dates."""
    dated = next(shipped for shipped in SHIPPED if vocabulary.RELEASE_DATES in dict(shipped.tables))
    vocabulary.add_vocabularies([Vocabulary("ours", "1", tables=dated.tables)])

    assert not built_in_packs_are_unaffected()
