#!/usr/bin/env python3
"""Compares the stories of generated runs with their JSON traces, with real requests, and with runs that omit one fault.

It shares no code and no text with the story. With THOROUGH=1, it checks 1,000 runs.
"""

import argparse
import os
import sys
from collections import Counter
from pathlib import Path
from statistics import median

from corruptions import CASES, check_corruptions
from generate import generate
from review import Finding, check_tables, count_words, review, story_in
from runs import Simulator, harm_in
from timeline import Timeline

# The share of the findings that must pass. For any other measure, all must. A small sample varies more.
REQUIRED = {
    "long outages name an obstacle": 0.95,
    "verdicts name a decisive fault": 0.9,
    "verdicts name all decisive faults, up to two": 0.9 if os.environ.get("THOROUGH") else 0.75,
    "omitting a named fault changes the harm by over 5%": 0.85 if os.environ.get("THOROUGH") else 0.75,
    "tables match the nodes": 1,
}
# These runs are always checked. Each has a seed and a mix.
RARE_RUNS = [
    (20193, "compound"),  # It ends with a frozen primary that has requests in its sockets.
    (865, "any"),  # Three faults share the outage, and the third also loses keys.
    (1183, "any"),  # The second fault of the verdict has the longest obstacle.
    (1513, "any"),  # The harm is assessed between the FAIL mark and the next tick of the replicas.
    (1259, "any"),  # A node reopens a slot for a new peer, long after the migration has stopped.
    (1390, "any"),  # A primary loses its ID while no node has a majority.
    (800125, "any"),  # Two primaries wait after their restarts, and a migration moves a slot that its plan does not list.
    (800312, "any"),  # A replica is marked FAIL just before its promotion.
    (800321, "any"),  # The only running node has just started.
    (800415, "any"),  # The writes of a probe would fill a disk.
    (800419, "any"),  # The last node that has served shuts down while another one starts.
    (900176, "any"),  # A primary restarts with an empty append-only file.
    (900406, "any"),  # A client reloads an unchanged slot map shortly before a failover.
    (910491, "any"),  # The pause before a shutdown blocks MIGRATE, after an unrelated crash of the target.
]


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--first", type=int, default=612, help="the first seed")
    parser.add_argument("--runs", type=int, default=1000 if os.environ.get("THOROUGH") else 16)
    parser.add_argument("--cache", type=Path, help="a folder for the results that do not depend on the story")
    parser.add_argument("--baseline", type=Path, help="another slotscope program, to compare the number of words")
    return parser.parse_args()


def main() -> int:
    options = parse_arguments()
    simulator = Simulator(options.build / "slotscope", options.cache)
    checked, passed = Counter[str](), Counter[str]()
    words, baseline_words = [], []

    def tally(source: str, findings: list[Finding]) -> None:
        for finding in findings:
            checked[finding.measure] += 1
            passed[finding.measure] += finding.passed
            if not finding.passed:
                print(f'{source}: against "{finding.measure}": {finding.detail}', flush=True)

    for case in CASES:
        tally(case.name, list(check_corruptions(simulator, case)))
    sample = (generate(seed, "any") for seed in range(options.first, options.first + options.runs))
    for scenario in [*(generate(seed, mix) for seed, mix in RARE_RUNS), *sample]:
        command = (scenario.script(), "--story", "--level", "1")
        run, output = Timeline(simulator, scenario), simulator.run(*command)
        # An operation that hangs prolongs the run beyond the probes.
        is_on_time = f" {scenario.end:.3f} s of virtual time" in output
        story = story_in(output if is_on_time else simulator.run(*command, "--until", str(scenario.end)))
        tally(f"seed {scenario.seed}", [*check_tables(run), *review(run, story, harm_in(output))])
        words.append(count_words(story_in(output)))
        if options.baseline:
            baseline_words.append(count_words(story_in(Simulator(options.baseline, options.cache).cached(*command))))
    missed = [measure for measure in checked if passed[measure] < REQUIRED.get(measure, 1) * checked[measure]]
    for measure, total in checked.items():
        print(f"{'FAIL' if measure in missed else 'ok  '} {measure}: {passed[measure]} of {total} ({passed[measure] / total:.1%})")
    print(f"The median story has {median(words)} words" + (f", and the baseline's {median(baseline_words)}." if baseline_words else "."))
    unchecked = [measure for measure in REQUIRED if checked[measure] == 0]
    for measure in unchecked:
        print(f"FAIL {measure}: nothing was checked")
    return 1 if missed or unchecked else 0


if __name__ == "__main__":
    sys.exit(main())
