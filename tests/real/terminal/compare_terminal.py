#!/usr/bin/env python3
"""Compares the simulated terminal with the real command line tool: output, prompts and exit statuses.

Without --server, it compares with the recordings of all profiles. terminal_case.py describes the cases.
"""

import argparse
import difflib
import sys
import tempfile
from pathlib import Path

from terminal_case import read_case, transcript
from terminal_real import play_real
from terminal_virtual import play_virtual

HERE = Path(__file__).parent
PROFILES = ["redis-7.0", "redis-8.6", "valkey-9.1"]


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
    parser.add_argument("--profile", choices=PROFILES)
    parser.add_argument("--server", type=Path, help="the real server of that profile; its tool is beside it, or on the PATH")
    parser.add_argument("--record", action="store_true", help="keep the output of the real tool")
    options = parser.parse_args()
    if options.server and not options.profile or options.record and not options.server:
        parser.error("--record requires --server, which requires --profile")
    cases, profiles = sorted(HERE.glob(f"cases/{options.case or '*'}.txt")), [options.profile] if options.profile else PROFILES
    results = [compare(case, profile, options) for case in cases for profile in profiles]
    print(f"terminal: {sum(results)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
