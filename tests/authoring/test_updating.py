"""Updating packs from a file: newer packs apply at once, and an update that this version cannot read is refused entirely."""

import re
import shutil

import pytest

from supportable.authoring.commands.updating import update_packs
from supportable.errors import SupportableError
from supportable.facts.dates import add_days
from supportable.policy.folders.pack_files import SHIPPED, revision_of
from supportable.policy.folders.updates import updated_packs

NAME, OTHER = "red-hat-rhel-lifecycle", "suse-sle-lifecycle"
NEWER = f"{max(map(revision_of, SHIPPED.iterdir()))}.1"


@pytest.fixture
def release(tmp_path):
    """Return a newer release: one pack with a changed date and a later revision, and one unchanged pack."""
    packs = tmp_path / "release" / "supportable" / "packs"
    for name in (NAME, OTHER):
        shutil.copytree(SHIPPED / name, packs / name)
    revise(packs / NAME, NEWER)
    change(packs / NAME, "2032-05-31", "2033-05-31")
    change(packs / NAME, "2032-06-01", "2033-06-01")
    return tmp_path / "release"


def revise(folder, revision):
    """Give a pack another revision."""
    head = folder / "pack.yaml"
    head.write_text(re.sub(r"(?m)^revision: .*", f'revision: "{revision}"', head.read_text()))


def change(folder, old, new):
    """Replace a string in all YAML files of a pack."""
    for path in folder.rglob("*.yaml"):
        path.write_text(path.read_text().replace(old, new))


@pytest.fixture
def run_with_updates(command, tmp_path):
    """Return a function that runs the command with a folder of updates and gives the exit code and output."""

    def run(*arguments):
        done = command(*arguments, SUPPORTABLE_PACKS=str(tmp_path / "updates"))
        return done.returncode, done.stdout + done.stderr

    return run


def end_of_rhel_9(run_with_updates):
    """The reported end of support of RHEL 9."""
    return next(
        line for line in run_with_updates("ask", "RHEL 9 HA cluster on physical machines")[1].splitlines() if line.startswith("  RHEL 9 ")
    )


@pytest.mark.system("loads all packs again")
@pytest.mark.parametrize("form", ["folder", "whl", "tar.gz"])
def test_a_newer_pack_applies_as_soon_as_it_is_installed(release, run_with_updates, tmp_path, form):
    """The source is a folder, a wheel or an archive. A pack that is not newer is skipped, and `--undo` reverts."""
    source = release
    if form != "folder":
        kind = "zip" if form == "whl" else "gztar"
        made = shutil.make_archive(str(tmp_path / "made"), kind, release)
        source = tmp_path / f"supportable-99.{form}"
        shutil.move(made, source)
    assert "2032" in end_of_rhel_9(run_with_updates)

    code, text = run_with_updates("policy", "update", source)
    assert code == 0 and f"{NAME}: revision {revision_of(SHIPPED / NAME)}, now {NEWER}" in text and "1 pack skipped" in text
    assert "2033" in end_of_rhel_9(run_with_updates)
    assert f"updated to {NEWER}" in run_with_updates("doctor")[1]
    assert run_with_updates("policy", "update", "--undo")[0] == 0
    assert "2032" in end_of_rhel_9(run_with_updates)


def test_a_pack_that_this_version_does_not_understand_is_refused_and_nothing_changes(release, run_with_updates, tmp_path):
    """One sentence names the pack and what is unknown in it, and the hint gives the fix; the other pack is not installed either."""
    revise(release / "supportable" / "packs" / OTHER, NEWER)
    change(release / "supportable" / "packs" / OTHER, "nodes.os.service_pack", "nodes.os.moon_phase")
    code, text = run_with_updates("policy", "update", release)

    assert code == 1 and f"this version of supportable cannot load the pack `{OTHER}`" in text
    assert "moon_phase" in text and "install a newer version" in text and len(text.splitlines()) == 2
    assert not (tmp_path / "updates").exists()


def test_a_pack_with_a_failing_example_is_refused_for_that_reason(release, tmp_path):
    """The pack was parsed, so upgrading the program is not suggested."""
    table = release / "supportable" / "packs" / NAME / "vocabulary" / "rhel-releases.yaml"
    table.write_text(table.read_text().replace("2033-05-31", "2034-05-31"))
    with pytest.raises(SupportableError, match="fails its own examples") as raised:
        update_packs(release, tmp_path / "updates", today=NEWER[:10])

    assert "newer version" not in raised.value.hint and not (tmp_path / "updates").exists()


def test_an_older_program_says_that_a_pack_is_newer_than_itself(release, command, tmp_path):
    """The message comes before the errors about unknown keys, so that the user learns that the program is outdated."""
    folder = release / "supportable" / "packs" / NAME
    change(folder, "nodes.os.release", "nodes.os.moon_phase")
    (tmp_path / "cluster.yaml").write_text("cluster: Pacemaker\nos: RHEL 9\nnodes: [A, B]\n")
    run = command("check", tmp_path / "cluster.yaml", "--pack", folder)

    assert run.returncode == 1 and f"cannot load revision {NEWER} of the pack `{NAME}`" in run.stderr.splitlines()[1]


def test_an_upgraded_program_prefers_its_newer_built_in_packs(release):
    """An update is used only while it is newer than the built-in pack, and never alongside a named pack with the same name."""
    folder = release / "supportable" / "packs"
    assert updated_packs(folder) == (folder / NAME,)
    assert updated_packs(folder, [folder / NAME]) == ()
    revise(folder / NAME, "2000-01-01")
    assert updated_packs(folder) == updated_packs(folder / "none") == updated_packs(None) == ()


def test_a_source_without_packs_is_refused(run_with_updates, command, tmp_path):
    """The hint lists the accepted sources."""
    (tmp_path / "notes.txt").write_text("nothing")

    assert run_with_updates("policy", "update", tmp_path / "notes.txt")[0] == 2
    assert run_with_updates("policy", "update")[0] == run_with_updates("policy", "update", tmp_path, "--undo")[0] == 2
    assert "no folder for updates" in command("policy", "update", tmp_path).stderr


@pytest.mark.system("works on all built-in packs")
def test_an_update_can_define_a_release_that_another_of_its_packs_uses(run_with_updates, tmp_path):
    """The order in which the packs are read does not matter, and the vocabulary is installed with its pack."""
    owner, user = (shutil.copytree(SHIPPED / name, tmp_path / "new" / name) for name in ("xcp-ng-lifecycle", "patroni"))
    for pack in (owner, user):
        revise(pack, NEWER)
    (owner / "vocabulary" / "new.yaml").write_text("values: {nodes.os.release: [{family: acme, name: 'Acme {release}', releases: ['1']}]}")
    (user / "vocabulary" / "new.yaml").write_text("fields: {cluster.acme: {kind: name, meaning: x, like: nodes.os.release, from: acme-1}}")

    assert run_with_updates("policy", "update", tmp_path / "new")[0] == 0
    assert (tmp_path / "updates" / owner.name / "vocabulary" / "new.yaml").is_file()
    assert "Acme 1" in run_with_updates("ask", "Patroni on Acme 1")[1]


def test_an_answer_warns_when_its_policy_data_is_over_six_months_old(run_with_updates):
    """The warning is part of the headline, so it appears even with `--quiet`."""
    ask = ("ask", "RHEL 9 HA cluster on physical machines", "--quiet", "--as-of")

    assert "over six months old" in run_with_updates(*ask, add_days(NEWER[:10], 200))[1]
    assert "over six months old" not in run_with_updates(*ask, NEWER[:10])[1]
