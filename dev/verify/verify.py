"""make verify: runs the checks and end-to-end classes that have not yet passed on a commit. See dev/checks.md."""

import argparse
import contextlib
import fcntl
import os
import re
import signal
import subprocess
import sys
import time
from fnmatch import fnmatchcase
from pathlib import Path

from history import History
from inputs import Inputs
from page import counts, write_pages
from repository import check_out, find_commit, git
from results import HOME, Results
from suite import ALL, read_suite
from times import Times

# These would send the tests to another Kubernetes, or let a part of them count as the whole.
IGNORED_VARIABLES = {
    "CLUSTER", "KUBECONFIG", "MAKEFLAGS", "MAVEN_ARGS", "ELASTICSEARCH_VERSIONS", "TEST_ELASTICSEARCH_HOME",
    "TESTS", "WITHOUT", "SEED", "RUNS", "CONTENT_SEED", "CONTENT_STEPS",
}  # fmt: skip

# If this program is killed, the kernel sends HUP. Otherwise the check would go on beside the next make verify.
# Under nohup HUP is ignored, and bash cannot trap it until env has reset it.
END_WITH_PARENT = [
    "env", "--default-signal=HUP", "setpriv", "--pdeathsig", "HUP",
    "bash", "-c", 'trap "kill 0" HUP; env --default-signal=INT,QUIT bash -c "$1" & wait $!', "bash",
]  # fmt: skip


def resolve(variable: str, name: str) -> str:
    return find_commit(name) or sys.exit(f"{variable}={name}: this checkout has no such commit. See git log.")


def matching(names: list[str], variable: str, value: str) -> list[str]:
    patterns = value.replace(",", " ").split()
    for pattern in patterns:
        if not any(fnmatchcase(name, pattern) for name in names):
            sys.exit(f"{variable}: '{pattern}' is no check or class of this level. make estimate lists them.")
    return [name for name in names if any(fnmatchcase(name, pattern) for pattern in patterns)]


def select(names: list[str], shard: str, only: str, times: Times) -> list[str]:
    numbers = re.fullmatch(r"\s*(\d+)\s*/\s*(\d+)\s*", shard)
    if not numbers or not 1 <= int(numbers[1]) <= int(numbers[2]):
        sys.exit(f"SHARD={shard}: write the number of this machine and the number of machines, such as SHARD=1/2.")
    chosen = matching(names, "ONLY", only) or names
    if len(chosen) < int(numbers[1]):
        sys.exit(f"SHARD={shard}: nothing is left for this machine. Use at most {len(chosen)} machines.")
    return times.divide(chosen, int(numbers[2]))[int(numbers[1]) - 1]


def execute(command: str, clone: Path, log: Path, **variables: str) -> str | None:
    """Returns why the command has failed. An interruption ends all its processes."""
    environment = {key: value for key, value in os.environ.items() if key not in IGNORED_VARIABLES} | variables
    with log.open("a") as output:
        process = subprocess.Popen(
            [*END_WITH_PARENT, command],
            cwd=clone,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            start_new_session=True,
        )
    try:
        code = process.wait()
    except KeyboardInterrupt:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGTERM)
        process.wait()
        raise
    return f"exit code {code}, see {log.name}" if code else None


def rotation(clone: Path) -> str:
    """It depends only on the commit, so a repetition and each machine run the same part of a large matrix."""
    return git("-C", clone, "rev-list", "--count", "HEAD")


def run_check(name: str, command: str, clone: Path, results: Results) -> None:
    log = results.folder / f"{name}.log"
    print(f"{name}: running, with its output in {log}", flush=True)
    results.keep_failure(name)
    began = time.monotonic()
    failure = execute(command, clone, log, ROTATION=rotation(clone))
    results.store(name, time.monotonic() - began, failure)
    print(f"{name}: {failure or 'passed'}", flush=True)


def run_classes(names: list[str], clone: Path, results: Results) -> None:
    log = results.folder / "end-to-end.log"
    print(f"end-to-end classes: running {len(names)} on a new local Kubernetes, with their output in {log}", flush=True)
    for name in names:
        results.keep_failure(name)
    began = time.monotonic()
    try:
        # An interrupted test can leave a host stopped or cordoned.
        command = f"dev/cluster down && make e2e-full TESTS={','.join(names)}"
        failure = execute(command, clone, log, E2E_CLASS_RESULTS=str(results.folder), ROTATION=rotation(clone))
    finally:
        execute("dev/cluster down", clone, log)
    print(f"end-to-end classes: {failure or 'passed'}, after {(time.monotonic() - began) / 60:.0f} min", flush=True)


def verify(commit: str, options: argparse.Namespace) -> bool:
    folder = options.results.expanduser().resolve()
    keep = resolve("KEEP", options.keep) if options.keep else None
    if keep and (keep == commit or not (folder / keep[:8]).is_dir()):
        sys.exit(f"KEEP={options.keep}: name an earlier commit that has results in {folder}.")
    clone = HOME / "checkout"
    check_out(commit, clone)
    suite, times = read_suite(clone), Times(clone)
    checks, classes, names = suite.checks, suite.classes, suite.names
    level = suite.level(options.level)
    chosen = select(level, options.shard, options.only, times)
    # KEEP judges the passes of all levels, so REPEAT must reach them too.
    repeated = matching(names, "REPEAT", options.repeat)
    results = Results(folder / commit[:8])
    try:
        results.folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        sys.exit(f"RESULTS={folder}: {error.strerror}. Name a folder that you can write to.")
    for name in repeated:
        results.require_run(name)
    history = History(results)
    history.keep_passes(names, Inputs(clone), keep)
    left = [name for name in chosen if not history.read(name).is_done]
    print(f"Commit {commit[:8]}: {len(left)} of {len(chosen)} checks and classes are left to run.", flush=True)
    if left:
        print(times.estimate(left), flush=True)
    try:
        for name in left:
            if name in checks:
                with results.timing("checks"):
                    run_check(name, checks[name], clone, results)
        if left_classes := [name for name in left if name in classes]:
            with results.timing("classes"):
                run_classes(left_classes, clone, results)
    except KeyboardInterrupt:
        print("Stopped. The same command continues from here.")
    finally:
        pages = write_pages(history, suite)
    scope = "The whole commit" if options.level == ALL else f"The level {options.level}"
    print(f"{scope}: {counts([history.read(name) for name in level])}. See {pages[options.level]}")
    return all(history.read(name).is_done for name in chosen)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--commit", default="HEAD")
    parser.add_argument("--level", default=ALL)
    parser.add_argument("--shard", default="1/1")
    parser.add_argument("--only", default="")
    parser.add_argument("--keep", default="")
    parser.add_argument("--repeat", default="")
    parser.add_argument("--results", type=Path, default=HOME)
    options = parser.parse_args()
    commit = resolve("COMMIT", options.commit)
    if git("status", "--porcelain"):
        print("Changes that are not committed are not verified.")
    for stop in (signal.SIGTERM, signal.SIGHUP):
        # Under nohup, the end of the terminal must not stop the run.
        if signal.getsignal(stop) != signal.SIG_IGN:
            signal.signal(stop, signal.default_int_handler)
    HOME.mkdir(parents=True, exist_ok=True)
    with (HOME / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit("Another make verify runs on this machine. Wait for it, or stop it.")
        sys.exit(0 if verify(commit, options) else 1)


if __name__ == "__main__":
    main()
