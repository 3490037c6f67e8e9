#!/usr/bin/env python3
"""The summary, --measures, sweep, explain and the view agree on outage, failed requests and discarded writes.

test_plot does the same for the plot. Usage: tests/e2e/cli/three_numbers.py BUILD
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
SENTENCE = re.compile(r"(?:no outage|outage ([\d.]+) s)(?:, still open)?; (\d+) of \d+ requests failed; (\d+) writes? discarded")
END_CARD = re.compile(r"Outage (?:none|([\d.]+) s) .*?(\d+) of \d+ requests.*?Lost writes (\d+)")
METRICS = re.compile(r"Outage ([\d.]+) ?s Served requests \d+ Waiting requests \d+ Failed requests (\d+) Discarded writes (\d+)")
ALARM = re.compile(r"split-brain|both writable|election has failed|at risk|writes? lost|keys? lost|refuses|seen by \d", re.IGNORECASE)
# What a slide leaves to its picture: the share of unserved slots, and the name of a directive.
DRAWN = re.compile(r"(, and|, but|;) (no slot|(at least )?\d+% of the slots|\d+ slots? accept).*| \(cluster-require-full-coverage yes\)")
PLANNED = ("manual-failover", "rolling-restart", "scale")
# The acknowledgements of the replaced primaries since they were cut off.
DISCARDED = {"one-way-6": 242, "split-12": 207}


def run(*arguments: object) -> str:
    done = subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(f"{arguments}: {done.stderr}")
    return done.stdout


def text_of(pdf: Path) -> str:
    return subprocess.run(["pdftotext", "-raw", pdf, "-"], capture_output=True, text=True, check=True).stdout


def numbers_in(text: str, pattern: re.Pattern[str] = SENTENCE) -> tuple[float, int, int]:
    found = pattern.search(" ".join(text.split()))
    if not found:
        sys.exit(f"the three numbers are not in: {text}")
    return round(float(found[1] or 0), 1), int(found[2]), int(found[3])


def numbers_of(row: dict[str, float], failed: str = "operations_failed") -> tuple[float, int, int]:
    return round(row["outage_s"], 1), int(row[failed]), int(row["discarded"])


def compare_episodes(story: str, slides: list[str]) -> list[str]:
    """Each episode and the verdict have a slide, in the same order. A migration has up to eight more, for its slot."""
    steps = re.findall(r"^ *\d+\.\d+ s  (.*(?:\n {9}.*)*)", story, re.MULTILINE)
    sentences = [DRAWN.sub("", " ".join(step.split()).split(". ")[0]) for step in steps]
    # The end card has the figures of the harm, so its caption is the cause, if there is one.
    verdict = re.findall(r"(?:The main cause|No request failed).*?\. ", " ".join(story.split()))[-1]
    sentences.append(re.sub(r" at [\d.]+ s", "", verdict))
    pages = (re.sub(r"\s", "", slide) for slide in slides)
    missing = [f"no slide says {text!r}" for text in sentences if not any(re.sub(r"\s", "", text) in page for page in pages)]
    migrations = sum(bool(re.search(r"\b(gives?|moves?)\b", text)) for text in sentences)
    return missing + ([] if len(slides) <= len(sentences) + 8 * migrations else [f"{len(slides)} slides for {len(sentences)} episodes"])


def check(scenario: Path, work: Path) -> list[str]:
    trace, pdf, document = work / "a.trace", work / "a.pdf", work / "a.json"
    story = run("run", scenario, "--story", "--trace", trace, "--measures", document)
    found = {"summary": numbers_in(story)}
    found["--measures"] = numbers_of(json.loads(document.read_text())["all"], "failed")
    run("sweep", scenario, "--seeds", "1..1", "--jobs", 1, "--timeout", 900, "-o", work / "sweep")
    swept = json.loads((work / "sweep/results.jsonl").read_text())["measures"]
    found["sweep"] = numbers_of(swept)
    found["explain"] = numbers_in(run("explain", scenario, "--json", document))
    found["explain --json"] = numbers_of(json.loads(document.read_text()))
    run("render", trace, "--at", "end", "--tab", "metrics", "-o", pdf)
    found["view"] = numbers_in(text_of(pdf).replace(",", ""), METRICS)
    run("render", trace, "-o", pdf)
    slides = text_of(pdf).split("\f")[:-1]
    found["end card"] = numbers_in(slides[-1].replace(",", ""), END_CARD)

    problems = [f"they disagree: {found}"] if len(set(found.values())) > 1 else []
    problems += compare_episodes(story, slides)
    if swept["discarded"] != DISCARDED.get(scenario.stem, 0):
        problems.append(f"{swept['discarded']} writes are discarded")
    if scenario.stem.startswith(PLANNED):
        run("render", trace, "--from", 0, "-o", pdf)
        shown = "".join(slides) + text_of(pdf).replace("Writes at risk\n0", "")
        problems += [f"a slide says {alarm!r}" for alarm in set(ALARM.findall(shown))]
        if found["sweep"] != (0, 0, 0) or swept["down"] >= 1:
            problems.append(f"planned work has an impact: {swept}")
    return problems


def main() -> int:
    # tests/support/depth.h describes the two variables.
    selected = [path for path in sorted(Path("tests/scenarios/plain").glob("*.lua")) if os.environ.get("SCENARIO", "") in str(path)]
    scenarios = [path for path in selected if str(path) not in os.environ.get("OMIT_SCENARIOS", "").split()]
    failures = 0
    for scenario in scenarios:
        with tempfile.TemporaryDirectory() as work:
            for problem in check(scenario, Path(work)):
                print(f"{scenario.stem}: {problem}")
                failures += 1
    print(f"three numbers: {len(scenarios)} scenarios, {failures} failures")
    return 1 if failures or not selected else 0


if __name__ == "__main__":
    sys.exit(main())
