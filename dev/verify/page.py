"""Writes results.md."""

from pathlib import Path

from history import History
from results import Result, Results

LONGEST_NOTE = 200
OUTCOMES = ("failed", "skipped", "passed", "not run")


def write_page(history: History, checks: list[str], classes: list[str]) -> Path:
    results = sorted(map(history.read, checks + classes), key=lambda one: (-one.seconds, one.name))
    slowest = [one for one in results if one.name in classes and one.seconds][:10]
    paragraphs = [
        f"# Commit {history.own.commit} {verdict(results, history.own.commit)}",
        f"{counts(results)}. Node starts: {sum(one.node_starts for one in results)}.",
        "## Wall time",
        "Minutes of all runs, also of stopped and failed ones. The times of several machines are added.",
        table(["commit", "checks", "end-to-end classes", "both"], wall_times(history.since_oldest(results))),
        "## The ten slowest classes",
        "Several classes run at the same time, so their minutes add up to more than the run took.",
        table(
            ["class", "minutes", "node starts", "minutes in fixed waits"], [[one.name, *costs(one)] for one in slowest]
        ),
        "## All results",
        "A result of another commit counts because its inputs are the same, or by the judgement of a person (KEEP).",
        table(
            ["check or class", "result", "minutes", "node starts", "minutes in fixed waits", "ran on", "notes"],
            [row(one) for outcome in OUTCOMES for one in results if one.outcome == outcome],
        ),
    ]
    page = history.own.folder / "results.md"
    page.write_text("\n\n".join(paragraphs) + "\n")
    return page


def verdict(results: list[Result], commit: str) -> str:
    if not all(one.is_done for one in results):
        return "is not verified"
    if judged := sum(one.is_judged for one in results):
        return f"is partly verified: KEEP accepts {judged} of {len(results)} results whose inputs have changed"
    if kept := sum(one.commit != commit for one in results):
        return f"is verified, with {kept} of {len(results)} results from other commits with the same inputs"
    return "is verified"


def counts(results: list[Result]) -> str:
    return ", ".join(f"{sum(one.outcome == outcome for one in results)} {outcome}" for outcome in OUTCOMES)


def wall_times(commits: list[Results]) -> list[list[str]]:
    rows = [(one.commit, one.wall_seconds("checks"), one.wall_seconds("classes")) for one in commits]
    rows.append(("total", sum(one[1] for one in rows), sum(one[2] for one in rows)))
    return [
        [name, minutes(checks), minutes(classes), minutes(checks + classes) or "none recorded"]
        for name, checks, classes in rows
    ]


def row(result: Result) -> list[str]:
    notes = "; ".join(" ".join(note.split())[:LONGEST_NOTE] for note in result.notes)
    ran_on = result.commit + (" (KEEP)" if result.is_judged else "")
    return [result.name, result.outcome, *costs(result), ran_on, notes.replace("|", "\\|").replace("<", "&lt;")]


def costs(result: Result) -> list[str]:
    return [minutes(result.seconds), str(result.node_starts or ""), minutes(result.fixed_wait_seconds)]


def table(titles: list[str], rows: list[list[str]]) -> str:
    return "\n".join("| " + " | ".join(cells) + " |" for cells in [titles, ["---"] * len(titles), *rows])


def minutes(seconds: float) -> str:
    return f"{seconds / 60:.1f}" if seconds else ""
