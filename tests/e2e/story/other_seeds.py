"""Plays a scenario with seeds that `slotscope explain` has not used, and decides by itself whether a change helps there."""

import json
import re
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

SEEDS = range(1001, 1021)
HARMS = ("outage", "failed", "lost")


class Outcome(NamedTuple):
    harms: dict[str, float]
    causes: dict[str, object]  # for each harm

    @staticmethod
    def of(figures: dict[str, Any], verdict: str = "") -> "Outcome":
        """Reads the figures of a run or a change, under their names in the JSON of `explain`."""
        lost, at_risk = (max(figures.get(key, 0) for key in keys) for keys in (("discarded", "lost_keys"), ("at_risk", "keys_at_risk")))
        harms = {"outage": figures["outage_s"], "failed": figures["operations_failed"], "lost": lost + at_risk + figures.get("evicted", 0)}
        undated = re.sub(r" at [\d.]+ s\b", "", verdict)
        causes = re.findall(r"(?:The main cause|The cause|The loss goes|Writes were lost because).*?\.(?= |$)", undated) or [""]
        of_outage = (causes[0], figures["outage_open"])
        return Outcome(harms, {"outage": of_outage, "failed": of_outage, "lost": causes[-1]})

    def reduces(self, before: "Outcome", harm: str) -> bool:
        return self.harms[harm] < 0.9 * before.harms[harm]


def play(program: Path, script: str, seed: int) -> Outcome | None:
    """Returns the outcome of `slotscope run`, or None if the script has failed."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "m.json"
        command = [str(program), "run", "-", "--seed", str(seed), "--story", "--measures", str(file)]
        done = subprocess.run(command, input=script, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            return None
        measured = json.loads(file.read_text())["all"]
    story, summary = " ".join(done.stdout.split()).split("--- summary")

    def largest(pattern: str) -> int:
        return max(map(int, re.findall(rf"(\d+) {pattern}", summary)), default=0)

    figures = {
        "outage_s": measured["outage_s"],
        "outage_open": "still open" in summary,
        "operations_failed": measured["failed"],
        "discarded": largest("(?:writes? discarded|keys? lost)"),
        "at_risk": largest("(?:keys? |writes? )?at risk"),
    }
    return Outcome.of(figures, story)


def play_seeds(program: Path, script: str) -> list[Outcome | None]:
    with ThreadPoolExecutor(2) as pool:
        return list(pool.map(lambda seed: play(program, script, seed), SEEDS))


def holds(original: Outcome, advised: Outcome, unchanged: list[Outcome | None], changed: list[Outcome | None]) -> bool:
    """Returns whether a harm that the change reduces in the original also falls in four fifths of the seeds that count.

    A seed counts if its unchanged run has that harm from the same cause. A change that no seed can check does not hold.
    """
    for harm in HARMS:
        counted = [
            bool(after and after.reduces(before, harm))
            for before, after in zip(unchanged, changed, strict=True)
            if before and before.harms[harm] > 0 and before.causes[harm] == original.causes[harm]
        ]
        if advised.reduces(original, harm) and counted and 5 * sum(counted) >= 4 * len(counted):
            return True
    return False
