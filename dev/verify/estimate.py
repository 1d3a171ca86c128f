"""make estimate: lists the checks and classes of a level in this checkout, with their minutes."""

import argparse
from pathlib import Path

from suite import ALL, read_suite
from times import Times


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--level", default=ALL)
    names = read_suite(Path()).level(parser.parse_args().level)
    times = Times(Path())
    for name in sorted(names, key=times.share, reverse=True):
        print(f"{times.share(name) / 60:5.1f} min  {name}{'' if name in times.recorded else ' (not recorded)'}")
    print(times.estimate(names))


if __name__ == "__main__":
    main()
