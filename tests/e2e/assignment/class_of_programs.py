#!/usr/bin/env python3
"""`slotscope grade` on a folder of programs, ten of which are broken in different ways.

    class_of_programs.py BUILD

The class has 12 programs, in the layouts of Moodle, Canvas and a plain folder. THOROUGH=1 makes it 60, and prints the time.
"""

import csv
import os
import pty
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import suppress
from pathlib import Path

from grading import CLIENTS, SLOTSCOPE, is_running

IS_THOROUGH = bool(os.environ.get("THOROUGH"))
# Each program notes its processes in the file that PIDS names, so that the test can find those that are left.
PRELUDE = """import os, signal, subprocess, sys, time
from wrong import *
def note(pid):
    with open(os.environ["PIDS"], "a") as file: print(pid, file=file)
note(os.getpid())
assert not os.path.exists("state"), "another run has used this folder"
open("state", "w").close()
"""
CORRECT = "Reference().run()"
CHILDREN = """for is_detached in (False, True):
    note(subprocess.Popen(["sleep", "600"], start_new_session=is_detached).pid)
"""
# The rest of my_client.py, the points of the stages, and a part of the feedback.
BROKEN = {
    "hangs": ("signal.signal(signal.SIGTERM, signal.SIG_IGN)\ntime.sleep(600)", "00000", "has not answered within 15 s"),
    "crashes": ("os.kill(os.getpid(), signal.SIGKILL)", "00000", "(signal 9)"),
    "floods": ("while True: print('debug')", "00000", "floods its output"),
    "logs": (f"for _ in range(400): sys.stderr.write('x' * 65536)\n{CORRECT}", "11111", "Passed."),
    "forks": (CHILDREN + CORRECT, "11111", "Passed."),
    "typo": ("Reference().run(", "00000", "SyntaxError"),
    "emptytag": ("EmptyTag().run()", "01111", "If the first hash tag is empty"),
    "noasking": ("NoAsking().run()", "11011", "without ASKING"),
    "nopause": ("NoPause().run()", "11101", "Pause at least 20 ms"),
    "repeats": ("RepeatsIncr().run()", "11110", "the counter is now 44"),
}


def write_program(folder: Path, number: int, name: str, rest: str) -> None:
    """The program has several modules, and Canvas has renamed its main file after a second upload."""
    prefix, main = [
        (f"{name}_{number}_assignsubmission_file/", "my_client.py"),
        (f"{name}_LATE_{number}_{{upload}}_", "my_client-1.py"),
        (f"{name}/src/", "my_client.py"),
    ][number % 3]
    reference = (CLIENTS / "reference.py").read_text(encoding="utf-8")
    files = {
        main: PRELUDE + rest + "\n",
        "wrong.py": (CLIENTS / "wrong.py").read_text(encoding="utf-8"),
        "reference.py": reference.replace('parents[4] / "scenarios/assignment/starter.py"', 'parent / "starter.py"'),
        "starter.py": (CLIENTS.parents[3] / "scenarios/assignment/starter.py").read_text(encoding="utf-8"),
    }
    for i, (file, text) in enumerate(files.items()):
        path = folder / (prefix.format(upload=90000 + 10 * number + i) + file)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")


class Programs(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        (self.folder / "tmp").mkdir()
        (self.folder / "pids").touch()
        self.environment = {**os.environ, "PIDS": str(self.folder / "pids"), "TMPDIR": str(self.folder / "tmp")}

    def start(self, *options: str, errors: int = subprocess.STDOUT, program: str = sys.executable) -> subprocess.Popen[str]:
        command = [SLOTSCOPE, "grade", "in", *options, "--", program, "my_client.py"]
        return subprocess.Popen(command, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE, stderr=errors, text=True)

    def finish(self, process: subprocess.Popen[str], status: int) -> str:
        output = process.communicate()[0]
        self.assertEqual(process.returncode, status, output)
        self.assertEqual([pid for pid in (self.folder / "pids").read_text().split() if is_running(int(pid))], [])
        self.assertEqual(list((self.folder / "tmp").iterdir()), [])
        return output

    def rows(self, name: str) -> list[dict[str, str]]:
        return list(csv.DictReader((self.folder / name).read_text(encoding="utf-8-sig").splitlines(keepends=True)))

    def test_a_class(self) -> None:
        programs = BROKEN | {
            f"correct{chr(97 + i // 26)}{chr(97 + i % 26)}": (CORRECT, "11111", "5 of 5") for i in range(50 if IS_THOROUGH else 2)
        }
        for number, (name, (rest, _, _)) in enumerate(programs.items(), 100):
            write_program(self.folder / "in", number, name, rest)
        accounts = [(name, number) for number, name in enumerate(programs, 100) if number % 3 == 1]
        table = "".join(f"{name},{number},A,\n" for name, number in [*accounts, ("absent", 7)])
        (self.folder / "class.csv").write_text(f"Student,ID,Section,Client (1)\n    Points Possible,,,10.00\n{table}")
        before, began = sorted((self.folder / "in").rglob("*")), time.monotonic()
        screen, terminal = pty.openpty()
        process = self.start("--course", "client", "--gradebook", "class.csv", errors=terminal)
        os.close(terminal)
        shown = b""
        with suppress(OSError), open(screen, "rb", buffering=0) as file:  # the end of a terminal is an error on Linux
            while part := file.read(4096):
                shown += part
        output = self.finish(process, 2)  # the table lacks the students of the other layouts
        if IS_THOROUGH:
            print(f"{len(programs)} programs: {time.monotonic() - began:.0f} s on {os.cpu_count()} cores, load {os.getloadavg()[1]:.1f}")

        self.assertIn(f"Running {len(programs)} programs with your rights", output)
        self.assertRegex(shown.decode(), rf"\d+ of {5 * len(programs)} stages, about \d+ s left")
        marks = {row["student"]: "".join(row[f"stage {i}"] for i in range(1, 6)) for row in self.rows("marks/marks.csv")}
        self.assertEqual(marks, {name: points for name, (_, points, _) in programs.items()} | {"absent": "00000"})
        for name, (_, _, feedback) in programs.items():
            self.assertIn(feedback, " ".join((self.folder / "marks" / name / "marks.txt").read_text(encoding="utf-8").split()))
        grades = {row["Student"]: float(row["Client (1)"]) for row in self.rows("marks/upload.csv")[1:]}
        self.assertEqual(grades, {name: 2 * marks[name].count("1") for name, _ in [*accounts, ("absent", 7)]})
        self.assertEqual(sorted((self.folder / "in").rglob("*")), before)

    def test_an_interruption_leaves_nothing(self) -> None:
        write_program(self.folder / "in", 99, "hangs", CHILDREN + BROKEN["hangs"][0])
        process = self.start("--course", "client", "--jobs", "2")
        while process.poll() is None and len((self.folder / "pids").read_text().split()) < 6:
            time.sleep(0.1)
        process.terminate()
        self.assertIn("no grades were written", self.finish(process, 128 + signal.SIGTERM))
        self.assertFalse((self.folder / "marks").exists())

    def test_missing_programs_and_mistakes_of_the_teacher(self) -> None:
        one_stage = (
            'local only = setting("stage", 0)\ncluster { primaries = 3, formed = true }\nstep "Echo"\nexpect(ask "a" == "a", "No echo.")'
        )
        (self.folder / "own.lua").write_text(one_stage)
        (self.folder / "whole.lua").write_text(one_stage.split("\n", 1)[1])
        (self.folder / "in").mkdir()
        for name in ("ann_1_9001_echo.py", "ben_2_9002_work.zip", "cem_3_9003_a.py", "cem_3_9004_b.py"):
            (self.folder / "in" / name).write_text("print(input())")
        output = self.finish(self.start("--course", "own.lua"), 2)
        self.assertRegex(output, "ben: .*no file like my_client.py(.|\n)*cem: .*several files could be my_client.py")
        points = [(row["student"], row["account"], row["points"]) for row in self.rows("marks/marks.csv")]
        self.assertEqual(points, [("ann", "1", "1"), ("ben", "2", "0"), ("cem", "3", "0")])
        self.assertIn("needs a scenario that grades programs", self.finish(self.start("--course", "clent"), 2))
        self.assertIn("does not run one stage alone", self.finish(self.start("--course", "whole.lua"), 2))
        self.assertIn("could not be started", self.finish(self.start("--course", "client", program="no-such-program"), 2))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
