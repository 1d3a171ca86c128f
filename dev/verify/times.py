"""The committed times of checks and classes, for estimates and shards."""

from dataclasses import astuple, dataclass
from pathlib import Path

from suite import read_list

FILE = "dev/verify/times.txt"
MEAN = "mean"


def is_class(name: str) -> bool:
    return name.endswith("Test")


@dataclass(frozen=True)
class Time:
    seconds: int
    at_a_time: float  # How many classes ran meanwhile, on average and with this one.
    source: str

    @property
    def share(self) -> float:
        """The seconds by which it makes a run longer."""
        return self.seconds / self.at_a_time


class Times:
    def __init__(self, checkout: Path) -> None:
        self.file = checkout / FILE
        rows = [line.split(maxsplit=3) for line in read_list(self.file)]
        self.recorded = {name: Time(int(seconds), float(count), source) for name, seconds, count, source in rows}
        self.mean = self.recorded[MEAN].share if MEAN in self.recorded else 0

    def share(self, name: str) -> float:
        """The mean is that of classes, and says nothing about a check."""
        if name in self.recorded:
            return self.recorded[name].share
        return self.mean if is_class(name) else 0

    def estimate(self, names: list[str]) -> str:
        if not self.recorded:
            return f"No estimate: {FILE} has no times."
        unrecorded = [name for name in names if name not in self.recorded]
        text = (
            f"Estimate: {sum(map(self.share, names)) / 3600:.1f} hours on two cores, without the first builds. "
            f"{sum(map(is_class, unrecorded))} of {sum(map(is_class, names))} classes have no recorded time, "
            f"and count with the mean of {self.mean / 60:.1f} min."
        )
        checks = ", ".join(name for name in unrecorded if not is_class(name))
        return f"{text} These checks have none, and are not counted: {checks}." if checks else text

    def divide(self, names: list[str], machines: int) -> list[list[str]]:
        """Gives the longest to the machine with the least work. Each machine must come to the same result."""
        shards: list[list[str]] = [[] for _ in range(machines)]
        for name in sorted(names, key=self.share, reverse=True):
            min(shards, key=lambda shard: (sum(map(self.share, shard)), len(shard))).append(name)
        return [[name for name in names if name in shard] for shard in shards]

    def write(self, times: dict[str, Time]) -> None:
        comments = [line for line in self.file.read_text().splitlines() if line.startswith("#")]
        rows = ["{:<36} {:>5} {:>6.2f}  {}".format(name, *astuple(times[name])) for name in sorted(times)]
        self.file.write_text("\n".join(comments + rows) + "\n")
