"""What make verify asks of Git, and its clone."""

import shutil
import subprocess
from functools import cache
from pathlib import Path

# Sources, and what Maven compiles from them. Maven alone would keep deleted resources, and after make jar it would keep
# tests that were compiled against the earlier product.
BUILDS = {
    ("pom.xml", "deploy/crds/", "src/main/"): ("classes", "generated-sources", "maven-status"),
    ("pom.xml", "deploy/crds/", "src/"): ("test-classes", "generated-test-sources"),
}


def git(*arguments: str | Path) -> str:
    return subprocess.run(["git", *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def find_commit(name: str) -> str | None:
    try:
        return git("rev-parse", "--quiet", "--verify", "--end-of-options", name + "^{commit}")
    except subprocess.CalledProcessError:
        return None


def newest_first(*revisions: str) -> list[str]:
    """The commits with their ancestors, named like the folders of results."""
    return [commit[:8] for commit in git("rev-list", "--date-order", *revisions, "--").split()]


@cache
def changed_files(one: str, other: str) -> list[str]:
    return git("diff-tree", "-r", "--name-only", "-z", one, other, "--").split("\0")[:-1]


def check_out(commit: str, clone: Path) -> None:
    """A clone of its own, so that edits during the run do not reach it. It keeps the classes of unchanged sources."""
    mark = next(clone.glob(".git/verifies-*"), None)
    before = None
    if mark:
        before = find_commit(mark.name.removeprefix("verifies-"))
        # After an interruption in the next steps, the clone is made again.
        mark.unlink()
    if not before:
        shutil.rmtree(clone, ignore_errors=True)
        git("clone", "--quiet", "--no-checkout", ".", clone)
    elif before != commit:
        git("-C", clone, "fetch", "--quiet", "--force", "--tags", "--update-shallow", Path.cwd(), commit)
        clean(clone, changed_files(before, commit))
    git("-C", clone, "checkout", "--quiet", "--force", "--detach", commit)
    (clone / ".git" / f"verifies-{commit}").touch()


def clean(clone: Path, changed: list[str]) -> None:
    kept = []
    for sources, folders in BUILDS.items():
        if not any(file.startswith(sources) for file in changed):
            kept += [f"--exclude=/{build}/{folder}" for build in ("target", "target/lint") for folder in folders]
    git("-C", clone, "clean", "--quiet", "-ffdx", *kept)
