#!/usr/bin/env python3
"""Compares the simulated terminal with the real command line tool: output, prompts and exit statuses.

Without --server, it compares with the recordings of all releases. terminal_case.py describes the cases.
"""

import argparse
import difflib
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "bin"))

from real_release import release_of
from terminal_case import read_case, transcript
from terminal_real import play_real
from terminal_virtual import play_virtual

HERE = Path(__file__).parent
RECORDED = sorted(path.stem.partition(".")[2] for path in HERE.glob("recorded/tutorial.*.txt"))


def compare(case: Path, profile: str, options: argparse.Namespace) -> bool:
    lines, recording = read_case(case, profile), HERE / "recorded" / f"{case.stem}.{profile}.txt"
    with tempfile.TemporaryDirectory() as folder:
        real = transcript(play_real(lines, options.server.absolute(), Path(folder))) if options.server else recording.read_bytes().decode()
        if options.record:
            recording.write_text(real)
        exchanges = play_virtual(lines, options.build / "slotscope", profile, Path(folder))
    differences = list(difflib.unified_diff(real.split("\n"), transcript(exchanges).split("\n"), "real", "simulated", lineterm=""))
    printed, verdict = sum(each.output.count("\n") for each in exchanges), "DIFFERENT" if differences else "equal"
    print(f"{case.stem}, {profile}: {len(exchanges)} lines typed, {printed} printed: {verdict}", *differences, sep="\n", flush=True)
    return not differences


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--case", choices=sorted(path.stem for path in HERE.glob("cases/*.txt")))
    parser.add_argument("--server", type=Path, help="a real server; its tool is beside it, or on the PATH")
    parser.add_argument("--record", action="store_true", help="keep the output of the real tool")
    options = parser.parse_args()
    if options.record and not options.server:
        parser.error("--record requires --server")
    cases = sorted(HERE.glob(f"cases/{options.case or '*'}.txt"))
    profiles = [release_of(options.server.absolute())] if options.server else RECORDED
    results = [compare(case, profile, options) for case in cases for profile in profiles]
    print(f"terminal: {sum(results)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
