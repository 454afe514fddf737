"""`upkeep.yaml`: every mistake is reported with its location, and the built-in files have none."""

import shutil

from shipped import shipped_packs
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.packs import load_upkeep
from supportable.policy.parsing.upkeep import parse_upkeep, source_of

WRONG = """\
kept_in:
  - {document: KB2681563, repository: sql-docs, path: ../up, commit: main}
looked_for:
  - {text: a page, day: 2026-13-01, about: {nodes.os.relase: rhel-9}, clauses: [nothing], differs: workload.release}
"""


def test_every_mistake_is_reported_at_once():
    """This covers unknown names, and invalid repositories, paths, commits, dates and fields."""
    problems = Problems()
    tree, _ = parse_yaml_tree(WRONG, "upkeep.yaml")
    parse_upkeep(tree, next(pack for pack in shipped_packs() if pack.id == "microsoft-sql-server-clusters"), problems)

    assert [problem.place.line for problem in problems] == [2] * 4 + [4] * 4
    assert "did you mean `KB2681562`?" in str(problems[0])


def test_the_built_in_upkeep_files_are_valid():
    """Every file loads, and none repeats what an address already gives."""
    for pack in shipped_packs():
        upkeep = load_upkeep(SHIPPED / pack.id, pack)
        plain = [source.document for source in upkeep.kept_in if not source.branch and not source.parts]
        assert [name for name in plain if "github.com" in pack.document(name).address] == []


def test_a_github_address_gives_the_source_of_the_text():
    """Repository, commit and path are read from it."""
    pack = next(pack for pack in shipped_packs() if pack.id == "microsoft-sql-server-clusters")
    source = source_of(pack.document("KB2681562"), load_upkeep(SHIPPED / pack.id, pack))

    assert source is not None
    assert (source.repository, source.commit[:7]) == ("MicrosoftDocs/SupportArticles-docs", "19e6edc")
    assert source.path == "support/sql/database-engine/install/windows/use-sql-server-in-windows.md"


def test_an_invalid_upkeep_file_fails_lint(command, tmp_path):
    """Errors are reported with their location, also for a user's own pack."""
    shutil.copytree(SHIPPED / "red-hat-sap-ha", tmp_path / "own")
    (tmp_path / "own" / "upkeep.yaml").write_text(WRONG)
    run = command("policy", "lint", tmp_path / "own")

    assert run.returncode == 1 and "own/upkeep.yaml:2:" in run.stderr and "own/upkeep.yaml:4:" in run.stderr
