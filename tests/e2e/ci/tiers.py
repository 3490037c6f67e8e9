#!/usr/bin/env python3
"""The tiers and ONLY select the right tests: tests/e2e/ci/tiers.py BUILD, from the root of the project."""

import os
import subprocess
import sys
import unittest
from collections import Counter
from pathlib import Path

BUILD = sys.argv[1]
LESSON = "scenarios/lessons/13-a-slot-moves.lua"


def call(*command: str, **variables: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(command, env=os.environ | variables, capture_output=True, text=True, check=False)


def jobs(*options: str) -> list[str]:
    return subprocess.check_output([sys.executable, "tests/run.py", BUILD, "--list", *options], text=True).split()


def programs(names: list[str]) -> set[str]:
    return {name.partition(":")[0] for name in names}


def folders(names: set[str]) -> set[Path]:
    sources = {path.stem: path for path in Path("tests").rglob("test_*.c")}
    return {sources.get(name, Path(name)).parent for name in names}


class Tiers(unittest.TestCase):
    quick, long, everything = (jobs("--tier", tier) for tier in ("quick", "long", "all"))

    def test_each_job_is_in_exactly_one_tier(self) -> None:
        self.assertEqual(Counter(self.quick + self.long), Counter(set(self.everything)))
        self.assertFalse(programs(self.quick) & programs(self.long))

    def test_the_tiers_have_every_program_of_the_tree(self) -> None:
        expected = {path.stem for path in Path("tests").rglob("test_*.c")} | {"fuzz-corpus"}
        if BUILD == "build":  # other builds omit the tests of installation
            makefiles = Path("tests/tests.mk").read_text() + Path("viz/web/web.mk").read_text()
            scripts = call("find", "tests/e2e", "tests/released", "-type", "f", "-perm", "-u+x", "!", "-path", "*/web/*").stdout.split()
            expected |= {script for script in scripts if script not in makefiles}  # the others have a target of their own
        self.assertGreater(len(expected), 250)
        self.assertEqual(expected - programs(self.quick + self.long), set())

    def test_the_quick_tier_has_every_area(self) -> None:
        areas = {Path(*folder.parts[: 3 if folder.parts[1] in ("unit", "e2e") else 2]) for folder in folders(programs(self.long))}
        quick = folders(programs(self.quick))
        self.assertEqual([area for area in areas if not any(folder.is_relative_to(area) for folder in quick)], [])

    def test_the_slowest_job_starts_first(self) -> None:
        rows = [line.split() for line in Path("tests/runner/times.txt").read_text().splitlines()[1:]]
        times = {name: int(seconds) for seconds, name in rows}
        order = [times.get(name, 0) for name in self.everything]
        self.assertGreater(order[0], 0)
        self.assertEqual(order, sorted(order, reverse=True))

    def test_the_sanitizers_omit_only_the_listed_suites(self) -> None:
        listed = {line for line in Path("tests/runner/unsanitized.txt").read_text().splitlines() if not line.startswith("#")}
        self.assertEqual(programs(jobs("--tier", "sanitized")), {path.stem for path in Path("tests").rglob("test_*.c")} - listed)


class Selection(unittest.TestCase):
    def test_a_folder_selects_its_programs_of_both_tiers(self) -> None:
        self.assertEqual(programs(jobs("--only", "tests/cluster/")), {path.stem for path in Path("tests/cluster").rglob("test_*.c")})

    def test_a_lesson_selects_only_its_own_jobs(self) -> None:
        selected = jobs("--only", "lessons/13")
        self.assertEqual({name.partition(":")[2] for name in selected}, {LESSON})
        self.assertLessEqual({"test_claims", "test_golden", "test_tries", "tests/e2e/view/beats.sh"}, programs(selected))

    def test_a_divided_program_has_a_job_for_each_lesson_and_one_for_the_rest(self) -> None:
        program = "tests/e2e/view/faults.sh"
        expected = [program, *(f"{program}:{path}" for path in Path("scenarios/lessons").glob("*.lua"))]
        self.assertCountEqual(jobs("--only", f"{program},{program}:{LESSON}"), expected)

    def test_each_word_must_match(self) -> None:
        for only in ("no-such-test", "test_rng,no-such-test", "test_rng,"):
            done = call(sys.executable, "tests/run.py", BUILD, "--only", only)
            self.assertEqual((done.returncode, done.stdout), (2, ""), only)
            self.assertIn("no test has", done.stderr)

    def test_a_program_fails_if_it_checks_no_selected_scenario(self) -> None:
        for name in sorted(programs(jobs("--only", "lessons/13,plain/one-way-6"))):
            command = (name, BUILD) if "/" in name else (f"{BUILD}/tests", name)
            self.assertNotEqual(call(*command, SCENARIO="no-such-lesson").returncode, 0, name)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
