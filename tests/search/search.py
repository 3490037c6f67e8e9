#!/usr/bin/env python3
"""Searches random histories for violations of the cluster's guarantees (docs/internals/testing.md).

Exit status: 0 if causes.txt lists the cause of every violation, 1 if not, 2 for bad input.
"""

import argparse
import json
import re
import shutil
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
CAUSES = HERE / "causes.txt"
CAUSE_ROW = re.compile(r"[a-z-]+ (allowed §[\d.]+ \S+/cluster-spec/#\S+|unspecified §[\d.]+|defect [a-z-]+)")
PROFILES = ["redis-7.0", "redis-8.6", "valkey-9.1"]
REPLICAS = ["1", "2"]
Run = dict[str, Any]


def read_verdicts() -> dict[str, str]:
    """The verdict on each cause. A cause is accepted only with a reference to where that behaviour is described."""
    rows = [line for line in CAUSES.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]
    for row in rows:
        if not CAUSE_ROW.fullmatch(row):
            print(f'{CAUSES}: "{row}" must have one of the three forms at the top of that file', file=sys.stderr)
            sys.exit(2)
    return {row.split()[0]: row.split()[1] for row in rows}


def causes_of(run: Run) -> list[str]:
    """The scenario reports its causes. Any other failure is a violated invariant, an error or a crash."""
    causes = [name for name in run.get("reports", {}) if name != "confirmed"]
    why = run.get("why", "")
    if run["end"] == "held" or why.partition(":")[0] in causes:
        return causes
    return [*causes, "unexplained-invariant" if why.startswith("invariant") else f"unexplained-{run['end']}"]


def sweep(options: argparse.Namespace, profile: str, folder: Path) -> list[Run]:
    seeds = f"{options.seed}..{options.seed + (options.count - 1) // len(REPLICAS)}"
    command = [options.program, "sweep", options.scenario, "--profile", profile, "--seeds", seeds]
    command += ["--vary", "replicas=" + ",".join(REPLICAS), "-o", folder]
    if options.resume and folder.exists():
        command.append("--resume")
    elif (folder / "sweep.json").exists():
        shutil.rmtree(folder)
    status = subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode
    if status not in (0, 1):
        sys.exit(2)
    return [json.loads(line) for line in (folder / "results.jsonl").read_text(encoding="utf-8").splitlines()]


def shrink(options: argparse.Namespace, arguments: list[str], run: Run, cause: str, path: Path) -> None:
    command = [options.program, "shrink", options.scenario, *arguments, "--runs", str(options.shrink), "-o", path]
    if cause in run.get("reports", {}):
        command += ["--when", f'"{cause}" > 0']
    if subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode != 0:
        print(f"    {path} could not be written")


def search(options: argparse.Namespace, profile: str, verdicts: dict[str, str]) -> bool:
    """Prints the groups of one profile, and returns whether all are explained."""
    folder = options.output / profile
    runs = sweep(options, profile, folder)
    groups: dict[str, list[Run]] = defaultdict(list)
    for run in runs:
        for cause in causes_of(run):
            groups[cause].append(run)
    passed = sum(run["end"] == "held" for run in runs)
    confirmed = sum(run.get("reports", {}).get("confirmed", 0) for run in runs)
    print(f"{profile}: {len(runs):,} histories with {confirmed:,} confirmed keys; {passed:,} without a violation")
    for cause, members in sorted(groups.items(), key=lambda group: -len(group[1])):
        run = min(members, key=lambda each: len(causes_of(each)))
        arguments = ["--seed", run["seed"], "--set", f"replicas={run['set']['replicas']}", "--set", f"profile={profile}"]
        verdict = verdicts.get(cause, "UNEXPLAINED")
        print(f"{len(members):7,}  {cause:24} {verdict:16} {' '.join(arguments)}", flush=True)
        if options.shrink > 0:
            shrink(options, arguments, run, cause, folder / f"{cause}.lua")
    return groups.keys() <= verdicts.keys()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the program slotscope")
    parser.add_argument("output", type=Path, help="gets a folder for each profile, which replaces an earlier one")
    parser.add_argument("--profile", help=f"any profile; default: {', '.join(PROFILES)}")
    parser.add_argument("--count", type=int, default=20000, help="histories for each profile; two for each seed")
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--shrink", type=int, default=800, help="runs for reducing one history of each group")
    parser.add_argument("--resume", action="store_true", help="continue an interrupted search")
    parser.add_argument("--scenario", type=Path, default=HERE / "history.lua")
    options = parser.parse_args()
    if options.count < 1:
        parser.error("--count must be at least 1")
    if not options.program.is_file():
        parser.error(f"{options.program} does not exist; run make")
    options.program = options.program.resolve()
    options.output.mkdir(parents=True, exist_ok=True)
    verdicts = read_verdicts()
    explained = [search(options, profile, verdicts) for profile in ([options.profile] if options.profile else PROFILES)]
    print(f"To repeat a history: slotscope run {options.scenario} OPTIONS")
    if options.shrink > 0:
        print(f"The reduced scenarios are {options.output}/PROFILE/CAUSE.lua")
    return 0 if all(explained) else 1


if __name__ == "__main__":
    sys.exit(main())
