#!/usr/bin/env python3
"""Runs scenarios on virtual nodes and on real servers, and prints in how many runs each `report` was not 0.

A scenario reports whether a defect occurred, and then expects its repair to work. The exit status is 1 if an expectation failed.
The servers run in a network namespace of their own. Redis 7.0 is that of Debian. For any other profile, the operand `redis` or
`valkey` is the server, and its own command line tool must be in the same folder.
"""

import argparse
import json
import queue
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "bin"))

from real_release import SYSTEM_SERVER, release_of
from real_trial import Outcome, Trial, enter_namespace


def run_virtual(scenario: Path, profile: str, options: argparse.Namespace) -> list[Outcome]:
    with tempfile.TemporaryDirectory() as folder:
        command = [options.slotscope, "sweep", scenario, "--profile", profile, "--seeds", f"1..{options.seeds}", "-o", folder]
        command += [word for setting in options.set for word in ("--set", setting)]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1):
            sys.exit(done.stderr)
        rows = map(json.loads, Path(folder, "results.jsonl").read_text().splitlines())
        return [Outcome(row["reports"], [] if row["end"] == "held" else [row["why"]]) for row in rows]


def programs_of(profile: str, options: argparse.Namespace) -> tuple[str, str]:
    """Returns the server of this version, and its command-line client."""
    if profile.split(".")[:2] == ["redis-7", "0"]:
        return str(SYSTEM_SERVER), "redis-cli"
    if profile.startswith("valkey"):
        return str(options.valkey), str(options.valkey.with_name("valkey-cli"))
    return str(options.redis), str(options.redis.with_name("redis-cli"))


def chosen_releases(options: argparse.Namespace) -> list[str]:
    """Returns the releases of the three servers, or of those that --profile selects. Exits if one is of another line."""
    releases = []
    for profile in options.profile or ("redis-7.0", "redis", "valkey"):
        server, cli = programs_of(profile, options)
        advice = f"name the server of {profile} with {'VALKEY' if profile.startswith('valkey') else 'REDIS'}=PROGRAM"
        for program in (server, cli):
            if not shutil.which(program):
                sys.exit(f"there is no program {program}; {advice}")
        releases.append(release_of(server))
        if options.profile and not f"{releases[-1]}.".startswith(f"{profile}."):
            sys.exit(f"{server} is {releases[-1]}; {advice}")
    return releases


def run_real(scenario: Path, profile: str, options: argparse.Namespace) -> list[Outcome]:
    server, cli = programs_of(profile, options)
    networks: queue.SimpleQueue[int] = queue.SimpleQueue()
    for number in range(options.jobs):
        networks.put(1 + number)

    def run(number: int) -> Outcome:
        network = networks.get()
        try:
            with tempfile.TemporaryDirectory() as folder:
                outcome = Trial(server, cli, Path(folder), network).run(scenario, options.set)
                if options.keep and (outcome.failures or any(outcome.reports.values())):
                    Path(folder, "outcome.txt").write_text(f"{outcome}\n")
                    shutil.copytree(folder, options.keep / f"{scenario.stem}.{profile}.{number}", dirs_exist_ok=True)
                return outcome
        finally:
            networks.put(network)

    with ThreadPoolExecutor(options.jobs) as pool:
        return list(pool.map(run, range(options.trials)))


def rate(outcomes: list[Outcome], name: str) -> str:
    values = [outcome.reports[name] for outcome in outcomes if name in outcome.reports]
    return f"{sum(map(bool, values))} of {len(values)}"


def compare(scenario: Path, profile: str, options: argparse.Namespace) -> bool:
    virtual, real = run_virtual(scenario, profile, options), run_real(scenario, profile, options)
    for name in dict.fromkeys(name for outcome in virtual + real for name in outcome.reports):
        print(f"{scenario.stem:20} {profile:13} {name:16} simulated {rate(virtual, name):>10}   real {rate(real, name):>10}", flush=True)
    for side, outcomes in (("simulated", virtual), ("real", real)):
        for text, count in Counter(outcome.failures[0] for outcome in outcomes if outcome.failures).items():
            print(f"FAILED {scenario.stem} {profile}, in {count} of {len(outcomes)} {side} runs: {text}", flush=True)
    return not any(outcome.failures for outcome in virtual + real)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=int, default=200, help="simulated runs of each scenario and version")
    parser.add_argument("--trials", type=int, default=20, help="real runs of each scenario and version")
    parser.add_argument("--jobs", type=int, default=10, help="real clusters at once")
    parser.add_argument("--profile", action="append", help="only the server of this profile; can be repeated")
    parser.add_argument("--set", action="append", default=[], metavar="NAME=VALUE", help="a setting of the scenarios")
    parser.add_argument("--keep", type=Path, help="a folder for the servers' files after a defect or a failure")
    for operand in ("slotscope", "redis", "valkey"):
        parser.add_argument(operand, type=lambda path: Path(path).absolute())
    parser.add_argument("scenarios", nargs="+", type=Path)
    options = parser.parse_args()
    if min(options.seeds, options.trials, options.jobs) < 1 or options.jobs > 255:
        parser.error("--seeds, --trials and --jobs must be at least 1, and --jobs at most 255")
    for path in (options.slotscope, *options.scenarios):
        if not path.is_file():
            parser.error(f"there is no file {path}")
    profiles = chosen_releases(options)
    enter_namespace()
    results = [compare(scenario, profile, options) for scenario in options.scenarios for profile in profiles]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
