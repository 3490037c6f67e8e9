#!/usr/bin/env python3
"""An independent judge agrees with every output of run, explain, sweep and drill, in random runs.

The judge knows only the replies to its own requests (prober.c, findings.py). No output may reassure where it finds harm,
and none may report harm that it does not find (comparison.py). THOROUGH=1 plays 300 runs.
"""

import argparse
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

import comparison
import random_cases
from comparison import extract, says
from findings import Findings, Json, Range, probe

SAMPLE_RUNS, THOROUGH_RUNS = 11, 300
# The seconds for which a copy runs on. It stops as soon as it serves, so a predicted recovery can get much longer.
HORIZON, RECOVERY_HORIZON, NO_HORIZON = 70, 600, 8


def read_lines(folder: Path) -> list[Json]:
    return [json.loads(line) for line in (folder / "results.jsonl").read_text().splitlines()]


def horizon_for(outlook: str | None) -> int:
    return {"recovers": RECOVERY_HORIZON, "stays": HORIZON}.get(outlook or "", NO_HORIZON)


class Trial:
    """Plays one case with the program and with the prober, in a folder of its own."""

    def __init__(self, options: argparse.Namespace, number: int) -> None:
        self.program, self.prober = options.program.resolve(), options.build.resolve() / "prober"
        self.has_outcomes = self.program.parent == self.prober.parent  # those of release 1.4 are compared by their other fields
        self.case = random_cases.generate(number)
        self.folder = Path(tempfile.mkdtemp(prefix=f"slotscope-judge-{number}-"))
        self.scenario = self.folder / "case.lua"
        self.disagreements: list[tuple[str, str]] = []
        self.harms: Counter[str] = Counter()

    def run(self, command: str, *arguments: object) -> subprocess.CompletedProcess[str]:
        seed = self.case.number
        seeds = ["--seeds", f"{seed}..{seed}", "--jobs", "1"] if command in ("sweep", "drill") else ["--seed", str(seed)]
        words = [str(self.program), command, str(self.scenario), *seeds, *map(str, arguments)]
        done = subprocess.run(words, capture_output=True, text=True, check=False, cwd=self.folder)
        if done.returncode not in (0, 1):
            raise RuntimeError(f"{shlex.join(words)} has the exit status {done.returncode}: {done.stderr.strip()}")
        return done

    def read(self, name: str) -> Json:
        document: Json = json.loads((self.folder / name).read_text())
        return document

    def note(self, output: str, done: subprocess.CompletedProcess[str], statement: str, found: Iterable[tuple[str, str]]) -> None:
        for kind, text in found:
            quoted = f"\n    {statement}" if statement else ""
            self.disagreements.append((f"{output} {kind}", f"{text}{quoted}\n    {shlex.join(done.args)}"))

    def judge(self, outlook: str | None, since: float = 0, fault: str | None = None) -> Findings:
        settings = [f"fault={fault}"] if fault else []
        found = Findings(probe(self.prober, self.scenario, self.case.number, horizon_for(outlook), settings), since)
        harms = {
            "unserved slots": found.down.least,
            "an outage": found.longest_outage.least,
            "missing keys": found.missing_keys.least,
            "evictions": found.evicted.least,
            "an open slot": found.open_slots.least,
            "a failed operation": len(found.operations_that("failed")),
        }
        self.harms.update([name for name, amount in harms.items() if amount > 0] or ["no harm"])
        return found

    def check_run(self) -> None:
        run = self.run("run", "--story", "--measures", "measures.json")
        explain = self.run("explain", "--json", "diagnosis.json")
        sweep = self.run("sweep", "-o", "sweep")
        measures, diagnosis, (line,) = self.read("measures.json"), self.read("diagnosis.json"), read_lines(self.folder / "sweep")
        if self.has_outcomes and not all("outcome" in each for each in (measures, diagnosis, line)):
            raise RuntimeError("an output has no outcome")
        found = self.judge(diagnosis.get("outcome", diagnosis["clusters"][0]).get("outlook"))
        if found.replies["events"] != line["measures"]["events"]:
            raise RuntimeError(f"the prober has played another run: {found.replies['events']} events, not {line['measures']['events']}")

        summary, story = extract("summary", run.stdout), extract("closing paragraph", run.stdout)
        headline, so_far = " ".join(explain.stdout.partition("\n\n")[0].split()), extract("so far", explain.stdout)
        self.note("the summary", run, summary, comparison.compare_summary(summary, found))
        self.note("the story", run, story, comparison.compare_story(story, found))
        self.note("--measures", run, "", comparison.compare_json(measures, measures["all"], found))
        self.note("explain", explain, headline, comparison.compare_explanation(headline, explain.returncode, diagnosis, found))
        self.note("explain's summary", explain, so_far, comparison.compare_summary(so_far, found))
        self.note("explain --json", explain, "", comparison.compare_json(diagnosis, diagnosis, found))
        self.note("sweep", sweep, "", comparison.compare_json(line, line["measures"], found))

    def check_drill(self) -> None:
        drill = self.run("drill", *self.case.drill, "-o", "drill", "--json", "verdict.json", "--junit", "junit.xml")
        is_during, lines = "--during" in self.case.drill, read_lines(self.folder / "drill")
        all_reasons: list[dict[str, Range]] = []
        for line in lines:
            if line["end"] == "skipped":
                continue
            if line["end"] not in ("held", "failed"):
                raise RuntimeError(f"a run of {shlex.join(drill.args)} has no result: {line}")
            outcome = line["outcome"] if self.has_outcomes else line.get("outcome", {})
            fault = outcome.get("injected") or line.get("reports", {}).get("fault") or line["set"]["fault"]
            found = self.judge(outcome.get("outlook"), outcome.get("from_s", line["at"]), fault)
            all_reasons.append(comparison.reasons_to_fail(found, fault, line["at"], is_during, self.case.has_slow_link))
            self.note("a run of drill", drill, f"fault={fault}", comparison.compare_drill_line(line, found, all_reasons[-1]))

        verdicts = {
            "exit status": drill.returncode == 0,
            "last line": says("survives", drill.stdout),
            "--json": self.read("verdict.json")["verdict"] == "survives",
            "--junit": ElementTree.parse(self.folder / "junit.xml").find(".//failure") is None,
        }
        for output, survives in verdicts.items():
            self.note(f"drill's {output}", drill, "", comparison.compare_survival(survives, all_reasons))
        if len({*verdicts.values(), all(line["end"] != "failed" for line in lines)}) > 1:
            self.note("drill", drill, "", [("contradicts itself", f"{verdicts}, and its runs end as {[line['end'] for line in lines]}")])

    def play(self) -> "Trial":
        self.scenario.write_text(self.case.source)
        try:
            if self.case.drill:
                self.check_drill()
            else:
                self.check_run()
        except (RuntimeError, OSError, KeyError) as error:
            self.disagreements.append(("the case cannot be judged", repr(error)))
        if not self.disagreements:
            shutil.rmtree(self.folder)
        return self


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the folder with the programs")
    parser.add_argument("--program", type=Path, help="the slotscope to test, by default that in the folder")
    parser.add_argument("--runs", type=int, default=THOROUGH_RUNS if os.environ.get("THOROUGH") else SAMPLE_RUNS)
    parser.add_argument("--first", type=int, default=1, help="the number of the first run")
    parser.add_argument("--jobs", type=int, default=1, help="how many runs are played at once")
    options = parser.parse_args()
    if options.runs < 1 or options.jobs < 1:
        parser.error("--runs and --jobs must be positive")
    options.program = options.program or options.build / "slotscope"
    return options


def main() -> int:
    options = parse_arguments()
    kinds: Counter[str] = Counter()
    harms: Counter[str] = Counter()
    wrong = 0
    with ThreadPoolExecutor(options.jobs) as pool:
        for trial in pool.map(lambda number: Trial(options, number).play(), range(options.first, options.first + options.runs)):
            harms += trial.harms
            kinds.update({kind for kind, _ in trial.disagreements})
            for kind, text in trial.disagreements:
                print(f"run {trial.case.number}: {kind}: {text}")
            if trial.disagreements:
                wrong += 1
                again = [sys.argv[0], str(options.build), "--program", str(options.program), "--first", str(trial.case.number)]
                print(f"  Its files are in {trial.folder}. To repeat it: {shlex.join(again)} --runs 1\n", flush=True)
    for kind, count in sorted(kinds.items()):
        print(f"{count:5}  {kind}")
    print("The judge has found " + ", ".join(f"{name} in {count}" for name, count in sorted(harms.items())) + ".")
    print(f"{options.runs} runs, {wrong} with a disagreement")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
