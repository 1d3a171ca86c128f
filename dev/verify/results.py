"""The stored results of one commit, and their page. ClassResults writes the same files for end-to-end classes."""

import json
import time
from dataclasses import dataclass
from pathlib import Path

LONGEST_NOTE = 200
OUTCOMES = ("failed", "skipped", "passed", "not run")


@dataclass(frozen=True)
class Result:
    name: str
    outcome: str = "not run"
    seconds: int = 0
    node_starts: int = 0
    fixed_wait_seconds: int = 0
    notes: tuple[str, ...] = ()

    @property
    def is_done(self) -> bool:
        return self.outcome in ("passed", "skipped")


@dataclass(frozen=True)
class Results:
    """One file for each check and class, so that the folders of several machines can be copied into one."""

    folder: Path

    def read(self, name: str) -> Result:
        earlier = len(list(self.folder.glob(f"{name}.*.failed")))
        notes = [f"earlier failures: {earlier}"] if earlier else []
        try:
            stored = json.loads((self.folder / f"{name}.json").read_text())
        except (FileNotFoundError, ValueError):
            return Result(name, notes=tuple(notes))
        outcome = next((word for word in ("failed", "passed", "skipped") if stored.get(word)), "not run")
        skipped = stored.get("skipped", [])
        notes += stored.get("failed", [])[:1]
        notes += [f"{skipped.count(reason)} skipped: {reason}" for reason in sorted(set(skipped))]
        seconds, starts, waits = (int(stored.get(key, 0)) for key in ("seconds", "nodeStarts", "fixedWaitSeconds"))
        return Result(name, outcome, seconds, starts, waits, tuple(notes))

    def store(self, name: str, seconds: float, failure: str | None) -> None:
        outcome = {"failed": [failure]} if failure else {"passed": 1}
        (self.folder / f"{name}.json").write_text(json.dumps({"seconds": round(seconds), **outcome}) + "\n")

    def keep_failure(self, name: str) -> None:
        """Call it before a repetition. The page then shows a test that passes only sometimes."""
        if self.read(name).outcome == "failed":
            (self.folder / f"{name}.json").rename(self.folder / f"{name}.{time.time_ns()}.failed")

    def counts(self, names: list[str]) -> str:
        outcomes = [self.read(name).outcome for name in names]
        return ", ".join(f"{outcomes.count(outcome)} {outcome}" for outcome in OUTCOMES)

    def write_page(self, names: list[str]) -> Path:
        results = sorted(map(self.read, names), key=lambda one: (OUTCOMES.index(one.outcome), -one.seconds, one.name))
        verdict = "is verified" if all(one.is_done for one in results) else "is not verified"
        lines = [
            f"# Commit {self.folder.name} {verdict}",
            "",
            f"{self.counts(names)}. Node starts: {sum(one.node_starts for one in results)}.",
            "Several classes run at the same time, so their minutes add up to more than the run took.",
            "",
            "| check or class | result | minutes | node starts | minutes in fixed waits | notes |",
            "|---|---|---|---|---|---|",
            *map(row, results),
        ]
        page = self.folder / "results.md"
        page.write_text("\n".join(lines) + "\n")
        return page


def row(result: Result) -> str:
    notes = "; ".join(" ".join(note.split())[:LONGEST_NOTE] for note in result.notes)
    cells = [
        result.name,
        result.outcome,
        minutes(result.seconds),
        str(result.node_starts or ""),
        minutes(result.fixed_wait_seconds),
        notes.replace("|", "\\|").replace("<", "&lt;"),
    ]
    return "| " + " | ".join(cells) + " |"


def minutes(seconds: int) -> str:
    return f"{seconds / 60:.1f}" if seconds else ""
