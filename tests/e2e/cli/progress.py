#!/usr/bin/env python3
"""A long command shows its progress on a terminal, and `explain` prints its diagnosis before it tries changes.

tests/e2e/cli/progress.py BUILD
"""

import os
import pty
import re
import select
import shlex
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(sys.argv[1]).resolve() / "slotscope")
TIMEOUT = 120  # seconds; only a failing test waits that long

CLUSTER = 'local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true } c:client { rate = 2000 }\n'
FILES = {
    "endless.lua": CLUSTER + 'while true do wait "1s" end',
    "crash.lua": CLUSTER + 'wait "1s" c.n1:kill() wait "20s"',
    "reshard.lua": CLUSTER + 'wait "1s" c:reshard { from = c.n1, to = c.n2, slots = 100 } wait "5s"',
}


def watch(line: str, pattern: str) -> str:
    """Returns what the command shows on a terminal until the pattern appears, or until it ends."""
    ours, theirs = pty.openpty()
    shown = ""
    with subprocess.Popen([PROGRAM, *shlex.split(line)], stdout=theirs, stderr=theirs, start_new_session=True) as child:
        os.close(theirs)
        try:
            while not re.search(pattern, shown) and select.select([ours], [], [], TIMEOUT)[0]:
                shown += os.read(ours, 4096).decode(errors="replace")
        except OSError:
            pass  # the command has ended
        os.killpg(child.pid, signal.SIGKILL)
    os.close(ours)
    return shown


class Progress(unittest.TestCase):
    def test_commands_count_their_work(self) -> None:
        for line, pattern in {
            "explain endless.lua --at 10h": r"\d+ of 36000 s simulated, about \d+ s left",
            "fork endless.lua --at 10h --do 'c.n1:kill()'": r"\d+ of 36000 s simulated",
            "drill endless.lua --during": r"undisturbed run: \d+ s simulated",
            "drill reshard.lua --during --faults source --seeds 1..500": r"\d+ of 1000 runs",
            "odds endless.lua --when 'lost > 0'": r"\d+ s simulated",
            "odds crash.lua --when 'lost > 0'": r"\d+ of \d+00 runs, .*about \d+ s left",
            "page endless.lua --player player -o endless.html": r"\d+ s simulated",
            "shrink crash.lua --when 'failovers > 0'": r"\d+ of at most 10000 runs",
        }.items():
            with self.subTest(line):
                self.assertRegex(watch(line, pattern), pattern)

    def test_the_diagnosis_precedes_the_changes(self) -> None:
        shown = watch("explain crash.lua --try-changes", "changes tried|checking the changes")
        self.assertRegex(shown, r"(?s)So far: .*(changes tried|checking the changes)")
        self.assertNotIn("What would have helped", shown)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for name, content in FILES.items():
            Path(name).write_text(content)
        unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
