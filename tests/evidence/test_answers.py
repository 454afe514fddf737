"""The answers for all real evidence, stored as golden files in `tests/evidence_answers/`.

`UPDATE_GOLDEN=1` regenerates them; check the changes against the evidence.
"""

import os
from pathlib import Path

import pytest

from citations import HINT, poorly_cited, reached
from evidence_table import PARTS, checked_bundles, table

GOLDEN_FOLDER = Path(__file__).parents[1] / "evidence_answers"


@pytest.mark.system("loads all packs again")
@pytest.mark.parametrize("name", PARTS)
@pytest.mark.recorded
def test_every_bundle_has_its_reviewed_answer(name, evidence_folder):
    """The facts and answers of all bundles match those that were reviewed against the evidence, and their rules can be confirmed."""
    judgements = checked_bundles(evidence_folder, *PARTS[name])
    found, kept = table(judgements), GOLDEN_FOLDER / f"{name}.txt"
    if os.environ.get("UPDATE_GOLDEN"):
        kept.write_text(found)

    assert found == kept.read_text(), f"{kept.name} differs; UPDATE_GOLDEN=1 rewrites it for review"
    assert not poorly_cited(clause for judgement in judgements.values() for clause in reached(judgement)), HINT


def test_every_evidence_folder_is_in_a_table(evidence_folder):
    """The only exception is `endoflife.date`, which contains product dates and no machine data."""
    folders = [folder for part in PARTS.values() for folder in part.folders]

    assert sorted(folders) == sorted(path.name for path in evidence_folder.iterdir() if path.is_dir() and path.name != "endoflife.date")
