#!/usr/bin/env python3
"""A course file is read as people save and type it.

tests/e2e/classroom/course_files.py BUILD
"""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
BEATS = [
    "Start.",
    "The shop's *request* fails.",
    "Über 5 s später...",
    'It says "no" | twice.',
    "Узел n1 - сбой.",
    "The nodes' to 'do' list.",
    "École.",
    "école.",
    "The nodes\u2019 end.",
]
# The rest of an entry after the file name, and the numbers of its first and last beat.
PARTS = {
    "from “The shop\u2019s request”": (1, 8),
    'from "the shop\u00b4s" to "über"': (1, 2),
    '\tFrom\t"U\u0308BER\u00a05\u202fs\tspa\u0308ter…"\u00a0TO "It says"': (2, 3),
    'from "It says "no" | twice" to „узел n1 \u2013 сбой“ | From "a" to "b"': (3, 4),
    "from 'The shop's' to «\u00a0It says “no”\u00a0»": (1, 3),
    "from \"The nodes' to 'do'\" to \"The nodes' end\"": (5, 8),
    'from "école"': (7, 8),
    '| About the step from "Über" to "It says"': (0, 8),
}


def run(name: str, text: str, encoding: str = "utf-8") -> subprocess.CompletedProcess[str]:
    Path(name).write_bytes(text.encode(encoding))
    return subprocess.run([PROGRAM, "run", name], capture_output=True, encoding="utf-8", check=False)


class CourseFiles(unittest.TestCase):
    def check(self, result: subprocess.CompletedProcess[str], first: int, last: int) -> None:
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.assertEqual([int(each) for each in re.findall(r"<(\d)>", result.stdout)], list(range(first, last + 1)))

    def test_encodings_and_names(self) -> None:
        for name in ("week.txt", "week.md", "week.course", "week"):
            for encoding in ("utf-8-sig", "utf-16", "utf-32"):
                with self.subTest(name, encoding=encoding):
                    self.check(run(name, '# Week\r\n## One\r\nmine.lua from "Über"\r\n', encoding), 2, 8)
                    self.check(run(name, "mine\n", encoding), 0, 8)
        for encoding in ("utf-16-be", "cp1252"):
            result = run("week.txt", "# Über\nmine.lua\n", encoding)
            self.assertEqual(result.returncode, 2)
            self.assertRegex(result.stderr, "week.txt:1: .*encoding.*UTF-8")

    def test_quoted_words(self) -> None:
        for words, beats in PARTS.items():
            with self.subTest(words):
                self.check(run("week.txt", f"mine.lua {words}\n"), *beats)

    def test_errors_are_those_of_a_course(self) -> None:
        for words, error in {'from "Uber"': "no beat", 'from "Start" to "It': "end the words"}.items():
            result = run("week.md", f"mine.lua {words}\n", "utf-16")
            self.assertEqual(result.returncode, 2)
            self.assertIn(f"week.md:1: {error}", result.stderr)

    def test_a_scenario_stays_a_scenario(self) -> None:
        self.check(run("script.md", 'say [[\n## mine.lua <0>]]', "utf-16"), 0, 0)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        Path("mine.lua").write_text("".join(f"beat [[{text} <{i}>]]\n" for i, text in enumerate(BEATS)), "utf-8")
        unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
