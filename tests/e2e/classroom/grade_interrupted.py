#!/usr/bin/env python3
"""`slotscope grade` keeps a teacher's corrections when it is killed, runs twice at once, or cannot write.

    grade_interrupted.py BUILD

THOROUGH=1 kills it 200 times instead of 20.
"""

import csv
import fcntl
import os
import random
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
KILLS, RACES = (200, 30) if os.environ.get("THOROUGH") else (20, 3)
STUDENTS = [f"s{number:02}" for number in range(12)]
Table = dict[str, dict[str, str]]


class Interrupted(unittest.TestCase):
    """In each round, every answer and the set of students change, so that every file is replaced."""

    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.marks = self.folder / "marks"
        self.corrections: dict[str, str] = {}
        (self.folder / "quiz.lua").write_text('exercise { "slots", question = "How many?", answer = 1 }\n')
        self.grade(0)
        self.correct("s00", "first")

    @staticmethod
    def answers(round_: int) -> dict[str, int]:
        return dict.fromkeys([*STUDENTS, f"late{round_}"], round_ % 2)

    def start(self, round_: int, size_limit: int | None = None) -> "subprocess.Popen[str]":
        def limit_size() -> None:
            if size_limit is not None:
                signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
                resource.setrlimit(resource.RLIMIT_FSIZE, (size_limit, size_limit))

        rows = "".join(f"{name},{round_},{answer}\n" for name, answer in self.answers(round_).items())
        (self.folder / f"{round_}.csv").write_text("name,round,slots\n" + rows)
        command = [str(PROGRAM), "grade", "quiz.lua", "--answers", f"{round_}.csv"]
        return subprocess.Popen(
            command, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, preexec_fn=limit_size
        )

    def grade(self, round_: int) -> str:
        process = self.start(round_)
        output = process.communicate()[0]
        self.assertEqual(process.returncode, 0, output)
        return output

    def table(self) -> Table:
        return {row["name"]: row for row in csv.DictReader((self.marks / "marks.csv").read_text().splitlines())}

    def correct(self, student: str, note: str) -> None:
        table = self.table()
        self.corrections[student] = table[student]["note"] = note
        with (self.marks / "marks.csv").open("w", newline="") as file:
            writer = csv.DictWriter(file, list(table[student]))
            writer.writeheader()
            writer.writerows(table.values())

    def files(self) -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in self.marks.rglob("*") if path.is_file()}

    def expect_corrections(self) -> None:
        self.assertEqual({name: row["note"] for name, row in self.table().items() if row["note"]}, self.corrections)

    def expect_complete(self, round_: int) -> None:
        """An old result that was taken for a correction would show here."""
        self.expect_corrections()
        answers = self.answers(round_)
        found = {name: (row["round"], row["points"]) for name, row in self.table().items()}
        self.assertEqual(found, {name: (str(round_), str(points)) for name, points in answers.items()})
        reports = {path.parent.name: path.read_text() for path in self.marks.glob("*/marks.txt")}
        self.assertCountEqual(reports, answers)
        for name, points in answers.items():
            self.assertIn(f": {points} of 1 point", reports[name])
        self.assertCountEqual([path.name for path in self.marks.rglob(".*")], [".slotscope-grades", ".slotscope-table"])
        self.assertEqual(list(self.marks.glob("earlier/*/s*")), [], "a report without edits was taken for an edited one")

    def wait_for_table(self, process: "subprocess.Popen[str]", inode: int) -> None:
        while process.poll() is None and (self.marks / "marks.csv").stat().st_ino == inode:
            pass

    def test_killed_at_random_moments(self) -> None:
        """The renames take a small part of a run, so every second kill waits for the first of them."""
        rng = random.Random(1)
        begun = time.monotonic()
        self.grade(1)
        duration = time.monotonic() - begun
        round_, kills, recoveries = 1, 0, 0
        while kills < KILLS:
            round_ += 1
            inode = (self.marks / "marks.csv").stat().st_ino
            process = self.start(round_)
            if round_ % 2:
                self.wait_for_table(process, inode)
            time.sleep(rng.random() * (0.001 if round_ % 2 else duration))
            process.kill()
            process.communicate()
            kills += process.returncode == -signal.SIGKILL
            recoveries += (self.marks / ".slotscope-staging").exists()
            self.expect_corrections()
            if rng.random() < 0.5:
                self.correct(rng.choice(STUDENTS), f"after kill {kills}")
            if rng.random() < 0.5 or kills == KILLS:
                round_ += rng.randrange(2)
                self.grade(round_)
                self.expect_complete(round_)
        print(f"{kills} kills, of which {recoveries} left staged files")

    def test_temporary_files_are_removed_beside_obsolete_and_unchanged_results(self) -> None:
        process = self.start(0)
        process.communicate()
        for student in ("late0", "s01"):
            (self.marks / student / f".slotscope.part.{process.pid}.abcdef").touch()
            self.grade(1)
            self.expect_complete(1)

    def test_two_runs_at_once(self) -> None:
        for race in range(1, RACES + 1):
            self.correct(STUDENTS[race % len(STUDENTS)], f"race {race}")
            with (self.marks / ".slotscope-lock").open("w") as lock:
                fcntl.lockf(lock, fcntl.LOCK_EX)
                before = (self.marks / "marks.csv").read_bytes()
                processes = [self.start(2 * race), self.start(2 * race + 1)]
                for process in processes:
                    assert process.stdout
                    self.assertTrue(any("Waiting for another run" in line for line in process.stdout))
                self.assertEqual((self.marks / "marks.csv").read_bytes(), before)
            for process in processes:
                output = process.communicate()[0]
                self.assertEqual(process.returncode, 0, output)
            self.expect_complete(int(self.table()["s00"]["round"]))

    def test_a_failed_write_changes_nothing(self) -> None:
        """The limit on the size of a file stands for a full disk. As it rises, later files are the first to fail."""
        before = self.files()
        for size_limit in range(0, 4000, 100):
            process = self.start(1, size_limit)
            output = process.communicate()[0]
            if process.returncode == 0:
                break
            self.assertRegex(output, "marks/.* cannot be written")
            self.assertNotIn("merged", output)
            self.assertEqual(self.files(), before)
        self.assertGreater(size_limit, 500)
        self.expect_complete(1)

    def test_a_warning_is_repeated_until_it_is_printed(self) -> None:
        self.correct("s01", "=1+1")
        process = self.start(1)
        assert process.stdout
        process.stdout.close()
        process.wait()
        self.assertIn("could not be merged", self.grade(1))
        self.assertNotIn("could not be merged", self.grade(1))

    def test_a_linked_table_stays_linked(self) -> None:
        (self.marks / "marks.csv").rename(self.folder / "shared.csv")
        (self.marks / "marks.csv").symlink_to("../shared.csv")
        (self.marks / "s01/marks.txt").chmod(0o600)
        self.grade(1)
        self.expect_complete(1)
        self.assertTrue((self.marks / "marks.csv").is_symlink())
        self.assertEqual((self.marks / "s01/marks.txt").stat().st_mode & 0o777, 0o600)

    def test_folders_that_version_1_1_left_half_written(self) -> None:
        """It erased the checksum of the table, moved the table away, and wrote the new one and then its base."""
        for round_, step in enumerate(("erased", "moved", "table written", "base written"), 1):
            with self.subTest(step):
                base = (self.marks / ".slotscope-table").read_bytes()
                self.correct(STUDENTS[round_], step)
                if step == "moved":
                    (self.marks / "earlier/2").mkdir()
                    (self.marks / "marks.csv").rename(self.marks / "earlier/2/marks.csv")
                if step.endswith("written"):
                    self.grade(round_)
                if step == "table written":
                    (self.marks / ".slotscope-table").write_bytes(base)
                checksums = self.marks / ".slotscope-grades"
                lines = checksums.read_text().splitlines(keepends=True)
                checksums.write_text("".join("0" * 16 + line[16:] if line.endswith(" marks.csv\n") else line for line in lines))
                self.grade(round_)
                self.expect_complete(round_)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
