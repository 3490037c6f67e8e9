#!/usr/bin/env python3
"""A command that a signal interrupts states no conclusion, and its files say that they are incomplete.

tests/e2e/cli/interruptions.py BUILD
"""

import csv
import json
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable
from pathlib import Path

PROGRAM = str(Path(sys.argv[1]).resolve() / "slotscope")
TIMEOUT = 300  # seconds; only a failing test waits that long

CLUSTER = 'local c = cluster { primaries = 3, replicas = %d, node_timeout = "1s", formed = true }\n'
ENDLESS = 'for _ = 1, 999 do say "This fills the buffer of the output." end while true do wait "1s" end\n'
FILES = {
    "endless.lua": CLUSTER % 1 + 'c:client { rate = 10 } expect(true, "it has begun") c.n1:kill()\n' + ENDLESS,
    "waiting.lua": CLUSTER % 0 + 'wait "1h" expect(c:owner(0), "slot 0 is served")',
    "crash.lua": CLUSTER % 1 + 'wait "1s" c.n1:kill() wait "3s" report("draw", math.random(9))',
    "weak.lua": CLUSTER % 0,
    "failing.lua": CLUSTER % 0 + 'wait "2s"\n' * 300 + 'c.n1:kill() expect(c:owner(0), "slot 0 is served")',
}


def call(line: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([PROGRAM, *shlex.split(line)], capture_output=True, text=True, timeout=TIMEOUT, check=False)


def has_worker(pid: int) -> bool:
    children = Path(f"/proc/{pid}/task/{pid}/children")
    if not children.exists():
        raise unittest.SkipTest("this needs the lists of children in /proc")
    return children.read_text() != ""


def has_text(path: str, text: str) -> Callable[[int], bool]:
    return lambda _: Path(path).exists() and text in Path(path).read_text()


def read_ends(folder: str) -> list[list[str]]:
    """Returns the field `end` of all entries of results.jsonl, and of results.csv."""
    lines = Path(folder, "results.jsonl").read_text().splitlines()
    rows = list(csv.DictReader(Path(folder, "results.csv").read_text().splitlines(), strict=True))
    if any(None in row or None in row.values() for row in rows):
        raise ValueError("the rows of results.csv differ in length")
    return [[json.loads(line)["end"] for line in lines], [row["end"] for row in rows]]


class Interruptions(unittest.TestCase):
    def interrupt(self, line: str, is_ready: Callable[[int], bool], number: int = signal.SIGINT) -> str:
        """Signals the whole process group, as a terminal and timeout(1) do. Returns the output as one line."""
        words = [PROGRAM, *shlex.split(line)]
        with Path("out").open("w") as out, subprocess.Popen(words, stdout=out, stderr=out, start_new_session=True) as process:
            try:
                deadline = time.monotonic() + TIMEOUT
                while process.poll() is None and time.monotonic() < deadline and not is_ready(process.pid):
                    time.sleep(0.01)
                os.killpg(process.pid, number)
                status = process.wait(TIMEOUT)
            finally:
                process.kill()
        text = " ".join(Path("out").read_text().split())
        self.assertEqual(status, -number if number == signal.SIGKILL else 128 + number, text)
        return text

    def test_run(self) -> None:
        files = "--trace run.trace --json run.jsonl --measures run.json"
        text = self.interrupt("run endless.lua --level 1 " + files, has_text("out", "buffer"))
        self.assertIn("Incomplete: the run was interrupted.", text)
        self.assertIn("1 of 1 expectations passed before the interruption", text)
        self.assertEqual(call("run run.trace --json later.jsonl --measures later.json").returncode, 0)
        for name in ["run", "later"]:
            self.assertIs(json.loads(Path(name + ".jsonl").read_text().partition("\n")[0])["finished"], False)
            self.assertIs(json.loads(Path(name + ".json").read_text())["finished"], False)
        story, _, summary = call("run run.trace --story").stdout.partition("--- stopped")
        self.assertRegex(story, r"Incomplete: the run was interrupted.\s*$")
        self.assertIn("the same run", summary)

    def test_a_run_that_was_asked_to_stop_is_complete(self) -> None:
        self.assertNotIn("Incomplete", call("run endless.lua --until 1 --measures until.json").stdout)
        self.assertNotIn("finished", json.loads(Path("until.json").read_text()))

    def test_sweep(self) -> None:
        line = "sweep crash.lua --seeds 1..100000 --vary profile=redis-7.0,redis-8.6 --jobs 1 -o sweep"
        text = self.interrupt(line, has_text("sweep/results.jsonl", '"held"'), signal.SIGTERM)
        self.assertRegex(text, r"Incomplete: only \d+ of 200000 runs have finished")
        self.assertNotRegex(text, r"runs, \d+ passed")
        self.assertIn("Incomplete", call("merge sweep -o merged").stdout)
        for ends in read_ends("sweep") + read_ends("merged"):
            self.assertEqual((set(ends[:-1]), ends[-1]), ({"held"}, "incomplete"))

    def test_a_killed_sweep(self) -> None:
        self.interrupt("sweep crash.lua --seeds 1..100000 --jobs 1 -o killed", has_text("killed/results.jsonl", '"held"'), signal.SIGKILL)
        self.assertIn('"end":"incomplete"', Path("killed/results.jsonl").read_text())

    def test_a_finished_part_is_complete(self) -> None:
        self.assertIn("1 runs, 1 passed", call("sweep crash.lua --seeds 1..2 --shard 1/2 -o part").stdout)
        self.assertEqual(read_ends("part"), [["held"], ["held"]])

    def test_drill(self) -> None:
        """It has found a failure by then."""
        line = "drill weak.lua --seeds 1..10000 --jobs 1 -o drill --json drill.json --junit drill.xml"
        text = self.interrupt(line, has_text("drill/results.jsonl", '"failed"'))
        self.assertIn("Incomplete: the drill has not finished.", text)
        self.assertEqual(json.loads(Path("drill.json").read_text())["verdict"], "incomplete")
        self.assertIn("The drill has not finished", Path("drill.xml").read_text())
        self.assertEqual([ends[-1] for ends in read_ends("drill")], ["incomplete"] * 2)

    def test_odds(self) -> None:
        line = "odds crash.lua --when 'draw > 4' --jobs 1 -o odds --runs "
        for number in [signal.SIGINT, signal.SIGTERM]:
            text = self.interrupt(line + "100000", has_worker, number)
            self.assertIn("Incomplete", text)
            self.assertNotIn("never jumps", text)
            self.assertIs(json.loads(Path("odds/odds.json").read_text())["finished"], False)
        self.assertIn("odds.json is incomplete", call("render odds -o odds.png").stderr)
        self.assertEqual(call(line + "10").returncode, 0)
        self.assertIs(json.loads(Path("odds/odds.json").read_text())["finished"], True)
        self.assertIn("already contains results", call(line + "10").stderr)

    def test_shrink(self) -> None:
        self.assertNotIn("smallest", self.interrupt("shrink failing.lua --jobs 1 -o small.lua", has_worker))
        self.assertRegex(Path("small.lua").read_text(), "^-- Incomplete")
        self.assertEqual(call("run small.lua --quiet").returncode, 1)

    def test_serve(self) -> None:
        line = "serve waiting.lua --port 0 --ready-file ready.json --json serve.json --junit serve.xml"
        text = self.interrupt(line, has_text("ready.json", "pid"), signal.SIGTERM)
        self.assertIn("Incomplete: a signal has stopped the run.", text)
        self.assertIn("interrupted", json.loads(Path("serve.json").read_text())["problem"])
        self.assertRegex(Path("serve.xml").read_text(), '<failure message="interrupted')


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for name, content in FILES.items():
            Path(name).write_text(content)
        unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)  # prints the reason of a skip
