"""Which results of other commits count for a commit."""

from dataclasses import replace

from inputs import Inputs
from repository import changed_files, find_commit, newest_first
from results import Result, Results


class History:
    def __init__(self, own: Results) -> None:
        """Not only ancestors count: a failure must outlast an amendment or a rebase of its commit."""
        folder = own.folder.parent
        stored = {one.name for one in folder.glob("[0-9a-f]" * 8) if find_commit(one.name)}
        others = [commit for commit in newest_first(*sorted(stored)) if commit in stored and commit != own.commit]
        self.own = own
        self.all = [own, *(Results(folder / commit) for commit in others)]

    def newest(self, name: str) -> Result:
        """Only this result can count, so no pass hides a later failure or a repetition that is still due."""
        return next((one for one in self.all if one.has_attempt(name)), self.own).read(name)

    def keep_passes(self, names: list[str], inputs: Inputs, keep: str | None) -> None:
        judged = {keep[:8], *newest_first(f"{keep}..{self.own.commit}")} if keep else set()
        for name in names:
            result = self.newest(name)
            if not result.is_done or self.own.accepted(result):
                continue
            accepted = {one.commit: found for one in reversed(self.all) if (found := one.accepted(result))}
            for commit, found in accepted.items():
                if not inputs.affect(name, changed_files(commit, self.own.commit)):
                    self.own.accept(found)
                    break
            else:
                if not judged.isdisjoint(accepted):
                    self.own.accept(replace(result, is_judged=True))

    def read(self, name: str) -> Result:
        result = self.own.accepted(self.newest(name)) or Result(name)
        failures = [one.commit for one in self.all for _ in range(one.failures(name))]
        if earlier := failures[1:] if result.outcome == "failed" else failures:
            note = f"earlier failures: {len(earlier)}, on {', '.join(dict.fromkeys(earlier))}"
            return replace(result, notes=(note, *result.notes))
        return result

    def since_oldest(self, results: list[Result]) -> list[Results]:
        """The commits from the oldest of these results to the own one."""
        commits = {one.commit for one in results}
        oldest = max((index for index, one in enumerate(self.all) if one.commit in commits), default=0)
        return self.all[oldest::-1]
