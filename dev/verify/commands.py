"""Which end-to-end classes use a command of the jar."""

import re
from collections import defaultdict
from pathlib import Path

# ArchitectureTest checks that the operator uses nothing in these folders.
COMMANDS = ("src/main/java/dev/shardwright/cli/", "src/main/resources/dev/shardwright/command-line/")
# A test runs a command through Main, with java -jar, or through the launcher of the kubectl plugin, which needs the jar.
RUNS_COMMAND = r"\bMain\b|(?<![\w-])-jar\b|SHARDWRIGHT_JAR|shardwright\.jar"
QUALIFIED_NAME = re.compile(r"\b((?:[a-z]\w*\.)+)([A-Z]\w*|\*)")


def users_of_commands(clone: Path, code: dict[Path, str], loaded_by_junit: set[str]) -> set[str]:
    """Resolves names by package: unit tests of the commands have helpers with the same names as the harness."""
    names = [re.sub(r"^src/main/(java|resources)/", "", path).rstrip("/") for path in COMMANDS]
    # This also finds the declaration of a package, whose classes a test can use without an import.
    use = re.compile("|".join([RUNS_COMMAND, *(name.replace("/", "[./]") + r"\b" for name in names)]))
    packages = {file: "".join(part + "." for part in file.relative_to(clone).parts[3:-1]) for file in code}
    used_by: dict[tuple[str, str], set[Path]] = defaultdict(set)
    for file, text in code.items():
        neighbours = {(packages[file], name) for name in re.findall(r"\b[A-Z]\w*", text)}
        for name in neighbours.union(QUALIFIED_NAME.findall(text)):
            used_by[name].add(file)
    users: set[Path] = set()
    found = {file for file, text in code.items() if use.search(text)}
    while found:
        users |= found
        found = {user for file in found for name in (file.stem, "*") for user in used_by[packages[file], name]} - users
    if any(packages[file] + file.stem in loaded_by_junit for file in users):
        users = set(code)
    return {file.stem for file in users if file.is_relative_to(clone / "src/e2e")}
