"""Which files can affect a check or class: all, except the test classes, pages and commands that it does not use."""

import re
from collections import defaultdict
from functools import cached_property
from pathlib import Path

from commands import COMMANDS, users_of_commands

TEST_OR_PAGE = re.compile(r"src/(?:e2e|test)/java/(?:.*/)?(\w+Test)\.java|(?:docs/(?:.*/)?|dev/)?([\w-]+\.md)")
COMMENT_LINES = re.compile(r"^ *(?://.*|/\*\*\s(?s:.*?)\*/)", re.MULTILINE)
NAME = re.compile(r"(?<![\w-])[\w-]+\.md\b|\b[A-Z]\w*")

# Code that lists pages, or computes the name of one, can read each of them.
COMPUTED_PAGE = re.compile(r'Path\.of\(\s*"docs(?![\w\s/",-]*\.md"\))|(?:"|%s)\.md"')
EACH_PAGE = "*.md"

# These only choose what runs, and where.
LISTS = ("dev/verify/guarantees.txt", "dev/verify/times.txt")

# For the checks that run only some classes: the file that names these. Each file can affect any other check.
SCRIPTS = {
    "simulate": "Makefile",
    "fuzz": "Makefile",
    "kubernetes": "dev/test-kubernetes",
    "argocd": "dev/argocd/test",
    "argocd-recovery": "dev/argocd/test",
    "demo-on-kind": ".ci/demo-twice",
}


class Inputs:
    def __init__(self, clone: Path) -> None:
        self.clone = clone

    def affect(self, name: str, files: list[str]) -> bool:
        if not files:
            return False
        changed = set()
        for file in files:
            if match := TEST_OR_PAGE.fullmatch(file):
                changed |= {match[1]} if match[1] else {match[2], EACH_PAGE}
            elif file.startswith(COMMANDS):
                # A script can run a command in ways that no pattern finds.
                if name in SCRIPTS or name in self.users_of_commands:
                    return True
            elif file not in LISTS:
                return True
        return name not in self.mentions or not changed.isdisjoint(self.reached_from(name))

    def reached_from(self, name: str) -> set[str]:
        reached: set[str] = set()
        found = {name} | {one.rpartition(".")[2] for one in self.loaded_by_junit}
        while found:
            reached |= found
            found = {other for one in found for other in self.mentions.get(one, ())} - reached
        return reached

    @cached_property
    def loaded_by_junit(self) -> set[str]:
        files = [*self.clone.glob("pom.xml"), *self.clone.glob("src/*/resources/META-INF/services/*")]
        return {name for file in files for name in re.findall(r"[\w.]*\.[A-Z]\w*", file.read_text())}

    @cached_property
    def users_of_commands(self) -> set[str]:
        return users_of_commands(self.clone, self.code, self.loaded_by_junit)

    @cached_property
    def code(self) -> dict[Path, str]:
        folders = [self.clone / "src" / name / "java" for name in ("e2e", "test", "bench")]
        files = [file for folder in folders for file in folder.rglob("*.java")]
        return {file: COMMENT_LINES.sub("", file.read_text()) for file in files}

    @cached_property
    def mentions(self) -> dict[str, set[str]]:
        """The classes and pages that each check and class names. Classes with the same simple name count as one."""
        mentions: dict[str, set[str]] = defaultdict(set)
        for check, script in SCRIPTS.items():
            if (self.clone / script).exists():
                text = (self.clone / script).read_text()
                recipe = re.search(rf"^{check}:.*(\n\t.*)+", text, re.MULTILINE)
                mentions[check] = set(re.findall(r"\w+Test\b", recipe[0] if recipe else text))
        for file, code in self.code.items():
            mentions[file.stem].update(NAME.findall(code))
            if COMPUTED_PAGE.search(code):
                mentions[file.stem].add(EACH_PAGE)
            if '@Tag("simulation")' in code:
                mentions["simulate"].add(file.stem)
        return mentions
