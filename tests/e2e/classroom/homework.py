#!/usr/bin/env python3
"""`slotscope grade` on hand-in files, as learning platforms and mail deliver them.

    homework.py BUILD

The files are variants of the sample of format 1, sealed by a second implementation of its checksum.
"""

import csv
import html
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path
from typing import Any

Json = dict[str, Any]
PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
SAMPLES = Path(__file__).resolve().parents[2] / "scenarios/hand-ins"
SAMPLE = (SAMPLES / "format-1.slotscope.json").read_text(encoding="utf-8")  # written by version 1.0
VERSION = subprocess.check_output([PROGRAM, "--version"], text=True).split()[1]


def encode(value: int | str) -> bytes:
    if isinstance(value, str):
        return value.encode() + b"\0"
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + encode(value >> 7)


def variant(original: Json, **changes: object) -> Json:
    record: Json = original | changes
    values = [record["scenario"], record["title"], record["version"], int(record["edition"], 16), int(record["seed"])]
    values += [record["points"], record["maximum"], record["done"], int(record["questions"], 16), len(record["settings"])]
    values += [text for pair in sorted(record["settings"].items()) for text in pair]
    for each in record["entries"]:
        values += [each.get(name, "") for name in ("kind", "text", "node")]
        values += [each.get(name, 0) for name in ("number", "part", "choice", "points", "time")]
    crc = 0
    for byte in b"".join(map(encode, values)):
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x95AC9329AC4BC9B5 if crc & 1 else 0)
    return record | {"checksum": f"{crc:016x}"}


def hand_in(student: str, *records: Json) -> str:
    return json.dumps({"slotscope": "hand-in", "format": 1, "student": student, "records": records}, indent=1)


def entry(kind: str, number: int = 0, second: int = 0, **more: object) -> Json:
    return {"kind": kind, "number": number, "time": second * 10**9, **more}


QUIZ, LAB = (variant(record, version=VERSION) for record in json.loads(SAMPLE)["records"])
BEGUN = variant(QUIZ, entries=QUIZ["entries"][:1], points=1)
OTHER = variant(QUIZ, entries=[entry("prediction", 1, choice=1)], points=0)


class Grading(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for name in ("quiz.lua", "store.lua"):
            shutil.copy(SAMPLES / name, self.folder)
        self.write("week.txt", "# Week 1\nquiz.lua\nstore.lua\n")
        self.output = ""

    def write(self, name: str, text: str, encoding: str = "utf-8") -> None:
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_bytes(text.encode(encoding))

    def read(self, name: str) -> str:
        return (self.folder / name).read_text(encoding="utf-8-sig")

    def grade(self, status: int, *arguments: str, cwd: str = ".") -> None:
        done = subprocess.run([PROGRAM, "grade", *arguments], cwd=self.folder / cwd, capture_output=True, encoding="utf-8", check=False)
        self.output = done.stdout + done.stderr
        self.assertEqual(done.returncode, status, self.output)

    def expect(self, maximum: int, rows: list[tuple[str, int]], *messages: str) -> None:
        table = csv.DictReader(self.read("marks/marks.csv").splitlines(keepends=True))
        self.assertCountEqual([(row["student"], int(row["points"]), int(row["of"])) for row in table], [(*row, maximum) for row in rows])
        for message in messages:
            self.assertRegex(self.output, message)


class Homework(Grading):
    def test_format_1(self) -> None:
        self.grade(0, str(SAMPLES / "format-1.slotscope.json"))
        self.expect(8, [("Mia Müller", 6)])
        for text in ("Your answer: Second", "won on try 2", "12 (first of 2 tries)", "2. Safe", "met (1 hint)", "7000 set b 1"):
            self.assertIn(text, self.read("marks/Mia Müller/marks.txt"))

    def test_the_table_shows_hints_and_tries(self) -> None:
        self.grade(0, str(SAMPLES / "format-1.slotscope.json"))
        row = next(csv.DictReader(self.read("marks/marks.csv").splitlines()))
        entries = [each["kind"] for record in (QUIZ, LAB) for each in record["entries"]]
        self.assertEqual((int(row["hints"]), int(row["tries"])), (entries.count("hint"), entries.count("try") + entries.count("answer")))
        self.assertEqual(list(row)[-5:], ["points", "of", "note", "hints", "tries"])
        self.grade(2, "7", "--answers", "marks/marks.csv")
        self.assertIn("is a table of grades", self.output)

    def test_the_report_needs_no_legend(self) -> None:
        self.grade(0, str(SAMPLES / "format-1.slotscope.json"))
        report = self.read("marks/Mia Müller/marks.txt")
        self.assertEqual(report.count('Copy; Delete, with the forecast "No"\n'), 2)
        self.assertIn("Log of quiz (done), without predictions and cards:\n", report)

    def test_only_the_questions_of_parts_count(self) -> None:
        self.write("parts.txt", 'quiz.lua to "Which node"\nquiz.lua from "How many" to "How many"\n')
        self.write("in/whole.json", hand_in("Ann", QUIZ))
        self.write("in/wrong.json", hand_in("Ben", OTHER))
        self.grade(0, "in", "--course", "parts.txt")
        self.expect(2, [("Ann", 1), ("Ben", 0)])
        self.assertNotIn("Find three", self.read("marks/Ann/marks.txt"))

    def test_copies_are_found_by_identifier_and_not_by_answers(self) -> None:
        first, second, third = (digit * 16 for digit in "abc")
        self.write("in/1.json", hand_in("Ann", QUIZ | {"ids": [first]}))
        self.write("in/1 (1).json", hand_in("Ann", QUIZ | {"ids": [first]}))
        self.write("in/2.json", hand_in("Ben", BEGUN | {"ids": [second, first]}))
        self.write("in/3.json", hand_in("Cem", QUIZ | {"ids": [third], "resets": 2}))
        self.write("in/4.json", hand_in("Dan", QUIZ))
        self.write("in/5.json", hand_in("Eva", QUIZ | {"ids": [None, 7, "no"], "resets": "many"}))
        self.grade(0, "in")
        self.expect(6, [("Ann", 4), ("Ben", 1), ("Cem", 4), ("Dan", 4), ("Eva", 4)], "Ann: shares .* with Ben,", "Ben: shares .* with Ann,")
        notes = {row["student"]: row["note"] for row in csv.DictReader(self.read("marks/marks.csv").splitlines(keepends=True))}
        ann, ben = (f"shares saved work with {other}, so one may have copied: quiz" for other in ("Ben", "Ann"))
        self.assertEqual(notes, {"Ann": ann, "Ben": ben, "Cem": "earlier work on quiz was reset 2 times", "Dan": "", "Eva": ""})
        for name in ("marks.txt", "results.json"):
            self.assertNotRegex(self.read(f"marks/Ann/{name}"), "Ben|cop")

    def test_a_shown_solution_is_not_called_no_answer(self) -> None:
        shown = [entry("outcome", 1), *(entry("solution", number) for number in range(1, 5))]
        self.write("in/a.json", hand_in("Ann", variant(QUIZ, entries=shown, points=0)))
        self.grade(0, "in")
        self.assertIn("The solution was shown before you answered.", self.read("marks/Ann/marks.txt"))
        self.assertNotIn("No answer", self.read("marks/Ann/marks.txt"))

    def test_copies_and_parts(self) -> None:
        self.write("in/a (1).json", hand_in("Ann Lee", QUIZ))
        self.write("in/a (2).json", hand_in("Ann Lee", QUIZ))
        self.write("in/a.json", hand_in("Ann Lee", BEGUN))
        self.write("in/mail/ATT0001", hand_in(" ann  LEE", LAB).replace("\n", "\r\n"), "utf-8-sig")
        self.write("in/b1.txt", hand_in("Ben", variant(BEGUN, edition="1")))
        self.write("in/b2.txt", hand_in("Ben", variant(QUIZ, scenario="quiz (1)")), "utf-16")
        self.write("in/Cem.json", hand_in("", LAB))
        self.write("in/more.zip", "PK\3\4")
        self.grade(0, "in", "--course", "week.txt")
        messages = r"\(2\).json.*duplicate", "a.json.*earlier state", "merged", "more.zip.*unpack"
        self.expect(8, [("Ann Lee", 6), ("Ben", 4), ("Cem", 2)], *messages)
        for _ in range(2):
            self.grade(0, "in", "--course", "week.txt", "-o", "in/marks")
            self.assertNotRegex(self.output, "marks.*skipped")

    def test_pasted_hand_ins(self) -> None:
        lines = html.escape(SAMPLE.replace("Mia", "Mia <&>")).replace("\n", "<br />")
        self.write("in/mail.txt", "2 lessons {as asked}:\n\n" + hand_in("Ann", QUIZ, LAB) + "\n\nRegards, Ann")
        self.write("in/onlinetext.html", f"<!DOCTYPE html><html><body><p>{lines}</p></body></html>")
        self.grade(0, "in", "--course", "week.txt")
        self.expect(8, [("Ann", 6), ("Mia <&> Müller", 6)])
        self.write("cut.txt", "Hello,\n" + hand_in("Ben", QUIZ)[:-20])
        self.grade(2, "in", "cut.txt", "--course", "week.txt")
        self.assertRegex(self.output, "cut.txt.*truncated")

    def test_a_copy_changes_no_report(self) -> None:
        files = {
            "a": hand_in("Mia Müller", QUIZ, LAB),
            "b": hand_in("Ben", variant(BEGUN, edition="1")),
            "c": hand_in("Cem", variant(QUIZ, seed="7"), LAB),
        }
        reports = []
        for suffix in (".json", " (1).json"):
            for name, text in files.items():
                self.write(f"inbox/{name}{suffix}", text)
            self.grade(2, "inbox", "--course", "week.txt")
            reports.append({path: path.read_bytes() for path in self.folder.glob("marks/*/*")})
        self.assertEqual(reports[0], reports[1])
        self.assertNotIn(b"inbox", b"".join(reports[0].values()))
        self.assertNotIn("Log of", self.read("marks/Ben/marks.txt"))
        lines = self.output.splitlines()
        self.assertEqual([line for line in lines if "inbox/a" in line], ["inbox/a (1).json is a duplicate"])
        self.assertEqual([line for line in lines if "not handed in" in line], ["Ben: not handed in: store"])

    def test_corrections_survive_late_files(self) -> None:
        self.write("in/mia", SAMPLE)
        self.grade(0, "in")
        head, mia = csv.reader(self.read("marks/marks.csv").splitlines())
        mia[head.index("points")] = "7"
        rows = [[*head, "Prüfung"], ["Zoë"], [*mia, '"+1; ""gut""\nso"']]
        for encoding, separator in (("cp1252", ";"), ("utf-16", "\t")):
            self.write("marks/marks.csv", "".join(separator.join(row) + "\r\n" for row in rows), encoding)
            for name in (f"Ann {encoding}", f"Ben {encoding}"):
                self.write(f"in/{name}", hand_in(name, BEGUN))
                self.grade(0, "in")
                self.assertNotIn("Check your edits", self.output)
            table = csv.DictReader(self.read("marks/marks.csv").splitlines(keepends=True), delimiter=separator)
            expected = [("Zoë", "", ""), ("Mia Müller", "7", '+1; "gut"\nso'), (f"Ann {encoding}", "1", ""), (f"Ben {encoding}", "1", "")]
            self.assertEqual([(row["student"], row["points"], row["Prüfung"]) for row in table], expected)
            for path in self.folder.glob(f"in/* {encoding}"):
                path.unlink()
            self.grade(0, "in")

    def test_only_new_points_restore_a_deleted_row(self) -> None:
        self.write("in/ann", hand_in("Ann", BEGUN))
        self.write("in/ben", hand_in("Ben", OTHER))
        self.grade(0, "in")
        head, ann, _ = self.read("marks/marks.csv").splitlines()
        self.write("marks/marks.csv", f"{head}\n{ann}\n")
        self.write("in/ben", hand_in("Ben", variant(OTHER, entries=[*OTHER["entries"], entry("hint", 1)])))
        self.grade(0, "in")
        self.assertEqual(self.cells("points"), {"Ann": ("1",)})
        self.write("in/ben", hand_in("Ben", QUIZ))
        self.grade(0, "in")
        self.assertEqual(self.cells("points"), {"Ann": ("1",), "Ben": ("4",)})

    def test_one_name(self) -> None:
        self.write("in/a1", hand_in("Ann", QUIZ))
        self.write("in/a2", hand_in("Ann", OTHER))
        self.write("in/Ben_1_assignsubmission_file/x", hand_in("Ben", QUIZ))
        self.write("in/Ben_2_assignsubmission_file/x", hand_in("Ben", LAB))
        self.write("in/cem_31_90001_x.json", hand_in("Cem", QUIZ))
        self.write("in/cem_LATE_32_90002_x.json", hand_in("Cem", BEGUN))
        self.write("in/Dana_3_assignsubmission_file/screen.png", "PNG")
        self.write("in/Ben_2_assignsubmission_file/y", hand_in("Benny", BEGUN))
        self.grade(2, "in")
        rows = [("Ann", 4), ("Ann", 0), ("Ben", 4), ("Ben", 3), ("Cem", 4), ("Cem", 1), ("Dana", 0)]
        self.expect(8, rows, "a2.*different work", "screen.png.*not a hand-in", "Ben: .*this account has the name Benny")
        self.assertNotRegex(self.output, "slotscope: (Ben|Cem)")

    def test_only_canvas_names_an_account(self) -> None:
        own = {"db2_3_20261234_Yara": "Yara", "db2_3_20261235_Zeno": "Zeno", "lab_3_20261236_a": "La Minh", "lab_3_20261237_a": "Ola"}
        own |= {"lab_3_20261238_a": "Pia", "ann_3_20261239_a": "Ann", "ben_3_20261240_a": "Ben"}
        for name, student in own.items():
            self.write(f"in/{name}.json", hand_in(student, QUIZ))
        for name, student in (("ann_4_20261239_b", "Ann"), ("late", "Yara")):
            self.write(f"in/{name}.json", hand_in(student, LAB))
        self.write("in/db2_4_20261241_notes.txt", "Sorry")
        self.grade(0, "in")
        self.expect(8, [(student, 6 if student in ("Ann", "Yara") else 4) for student in own.values()], "notes.txt is skipped")
        self.write("canvas/bergmia_31_90001_a.json", hand_in("Mia Berg", QUIZ))
        self.write("canvas/bergmia_31_90002_b.json", hand_in("20261242", LAB))
        self.write("canvas/leeann_32_90003_screen.png", "PNG")
        self.grade(2, "canvas")
        self.expect(8, [("Mia Berg", 6), ("leeann", 0)], "this account has the name 20261242")

    def test_spellings_of_names(self) -> None:
        different = ("Yi Nan", "Yin An", "Gro\u00df", "Gross", "Zoe", "Ann", "Ann*")
        same = (("Zo\u00eb", "Zoe\u0308"), ("\u0141ukasz Lee", "\u0142ukasz\u2003 \uff2cee\u200e"), ("\uae40", "\u1100\u1175\u11b7"))
        for i, name in enumerate(different):
            self.write(f"in/{i}", hand_in(name, QUIZ))
        for i, (first, second) in enumerate(same):
            self.write(f"in/first{i}", hand_in(first, QUIZ))
            self.write(f"in/second{i}", hand_in(second, LAB))
        self.grade(0, "in")
        self.expect(8, [(name, 4) for name in different] + [(first, 6) for first, _ in same])

    def test_a_correction_follows_another_spelling(self) -> None:
        self.write("in/b", hand_in("Zo\u00eb", QUIZ))
        self.grade(0, "in")
        self.write("marks/marks.csv", self.read("marks/marks.csv").replace(",4,6,", ",5,6,"))
        self.write("in/a", hand_in("zoe\u0308", BEGUN))
        self.grade(0, "in")
        self.expect(6, [("zoe\u0308", 5)])

    def test_every_file_is_graded_or_named(self) -> None:
        graded = {". Mono_2_assignsubmission_file/a": "Mono", "._Al/a": "Al", ".slotscope.json": "Dot", "d/" * 40 + "a": "Deep"}
        for name, student in graded.items():
            self.write(f"in/{name}", hand_in(student, QUIZ))
        for name in (".DS_Store", "._a.slotscope.json", ".git/config", ".a.slotscope.json.swp"):
            self.write(f"in/{name}", "\0\5\26\7")
        self.write("in/.notes", "")
        self.grade(0, "in")
        self.assertEqual([line.split()[0] for line in self.output.splitlines() if "in/" in line and "edition" not in line], ["in/.notes"])
        self.write("in/Eva_3_assignsubmission_file/.a.slotscope.json.icloud", "bplist00")
        (self.folder / "in/loop").symlink_to(".")
        (self.folder / "in/broken").symlink_to("missing")
        os.mkfifo(self.folder / "in/pipe")
        messages = "icloud is only the placeholder", "loop is a link to a folder", "broken cannot be read", "pipe is not a regular"
        self.grade(2, "in")
        self.expect(6, [(student, 4) for student in graded.values()], *messages)
        for name in graded:
            (self.folder / "in" / name).unlink()
        for status, arguments in ((2, ["in", "-o", "exams"]), (0, ["quiz.lua", "--hand-in", "in"]), (0, ["store.lua", "--hand-in", "in"])):
            self.grade(status, *arguments)
            for message in messages:
                self.assertIn(message, self.output)

    def test_unusable_files(self) -> None:
        cases = {
            "seed": (hand_in("seed", variant(QUIZ, seed="7")), "--seed 7 instead of --seed 1"),
            "profile": (hand_in("profile", variant(QUIZ, settings={"profile": "valkey-8.0"})), "valkey-8.0"),
            "edition": (hand_in("edition", variant(QUIZ, edition="1", questions="2")), "another edition"),
            "newer": (hand_in("newer", QUIZ).replace('"format": 1', '"format": 2', 1), "newer Slotscope"),
            "cut": (hand_in("cut", QUIZ)[:-90], "truncated"),
            "edited": (hand_in("edited", QUIZ).replace('"12"', '"32"'), "checksum"),
            "path": (hand_in("path", variant(LAB, scenario="./store")), "not found"),
        }
        for name, (text, _) in cases.items():
            self.write(f"in/{name}-file", text)
        self.write("in/good", hand_in("Ann", variant(OTHER, seed="7"), QUIZ))
        self.grade(2, "in")
        self.expect(6, [("Ann", 4)] + [(name, 0) for name in cases], *(f"{name}-file: .*{case[1]}" for name, case in cases.items()))
        self.assertNotIn("slotscope: Ann", self.output)
        self.grade(0, "in/seed-file", "--seed", "7", "--profile", "redis-7.0")
        self.expect(6, [("seed", 4)])

    def test_the_teachers_copy_decides(self) -> None:
        self.write("in/a", hand_in("Ann", QUIZ))
        source = self.read("quiz.lua")
        self.write("in/quiz.lua", source.replace("low = 30", "low = 1"))
        self.grade(2, ".", cwd="in")
        self.assertIn("not taken from a folder with students' files", self.output)
        self.write("quiz.lua", source.replace("high = 35", 'high = 35, why = "A third."'))
        self.grade(0, "in")
        self.expect(6, [("Ann", 4)], "another edition with the same questions")
        self.assertIn("Explanation: A third.", self.read("marks/Ann/marks.txt"))
        self.write("course.txt", "own/quiz.lua\n")
        self.write("own/quiz.lua", source.replace("answer = 2", "answer = 1"))
        self.grade(2, "in")
        self.expect(6, [("Ann", 3)], "recorded score of 4")

    def test_results_are_not_trusted(self) -> None:
        typed, met = entry("typed", second=1, text="redis-cli -c -p 7000 set a 1"), entry("goal", 1, 5, points=1)
        cases = {
            "answer": (QUIZ, [entry("answer", 2, text="12", points=1)], 0),
            "try": (QUIZ, [entry("try", 1, text="2", points=1)], 0),
            "forecast": (QUIZ, [entry("try", 4, text="ba", points=1)], 0),
            "revised": (variant(QUIZ, edition="1"), [entry("try", 1, text="3")], 1),
            "idle": (LAB, [met], 0),
            "skipped": (LAB, [entry("skip", second=1), met], 0),
            "lua": (LAB, [entry("lua", second=1, text="lab.solve()"), met], 0),
            "rewound": (LAB, [typed, entry("rewind"), met], 0),
        }
        for name, (record, entries, _) in cases.items():
            self.write(f"in/{name}", hand_in(name, variant(record, entries=entries, points=1)))
        second = [entry("skip", second=1), entry("continue", second=5), entry("typed", second=6, text="redis-cli -c -p 7000 set b 1")]
        self.write("in/back", hand_in("back", variant(LAB, entries=[*second, entry("goal", 2, 7, points=1), entry("rewind"), typed, met])))
        self.grade(2, "in")
        self.expect(8, [("back", 2)] + [(name, case[2]) for name, case in cases.items()], *(f"slotscope: {name}: " for name in cases))
        self.assertNotIn("slotscope: back", self.output)

    def cells(self, *headings: str) -> dict[str, tuple[str, ...]]:
        table = csv.DictReader(self.read("marks/marks.csv").splitlines(keepends=True))
        return {row["student"]: tuple(row[heading] for heading in headings) for row in table}

    def test_another_edition_waits_or_stays_open(self) -> None:
        self.write("store.lua", self.read("store.lua").replace("  goal {", '  wait "20s"\n  goal {'))
        first = [entry("typed", second=1, text="redis-cli -c -p 7000 set a 1"), entry("goal", 1, 2, points=1), entry("continue", second=3)]
        for name, key in (("Ann", "b"), ("Ben", "c")):
            second = [entry("typed", second=4, text=f"redis-cli -c -p 7000 set {key} 1"), entry("goal", 2, 5, points=1)]
            self.write(f"in/{name}", hand_in(name, variant(LAB, version="0.9", entries=first + second)))
        self.write("in/Cem", hand_in("Cem", variant(LAB, entries=[entry("skip", second=1), entry("goal", 1, 5, points=1)], points=1)))
        self.write("in/Dan", hand_in("Dan", variant(QUIZ, version="0.9", entries=[entry("try", 1, text="2", points=1)], points=1)))
        self.grade(2, "in", "--course", "week.txt")
        expected = {"Ann": ("1", "1", "2", "2"), "Ben": ("1", "", "", ""), "Cem": ("", "0", "", ""), "Dan": ("0", "0", "0", "")}
        self.assertEqual(self.cells("store: goal 1", "store: goal 2", "store", "points"), expected)
        self.assertRegex(self.output, "Ben: .*goal 2: .*stays open, and needs Slotscope 0.9 with the text")
        self.assertRegex(self.output, "Dan: .*stays open, and needs Slotscope 0.9, or")
        self.assertNotIn("was changed", self.output)
        self.assertIn("1 of 8 points so far; the grade is open", self.read("marks/Ben/marks.txt"))
        self.assertNotIn("score", json.loads(self.read("marks/Ben/results.json"))["tests"][-1])

    def test_a_limit_keeps_earlier_goals(self) -> None:
        first = [entry("typed", second=1, text="redis-cli -c -p 7000 set a 1"), entry("goal", 1, 2, points=1), entry("continue", second=3)]
        self.write("in/Ann", hand_in("Ann", variant(LAB, entries=[*first, entry("goal", 2, 9_000_000, points=1)])))
        limited = ["sh", "-c", 'ulimit -t 2 && exec "$0" grade in', str(PROGRAM)]
        done = subprocess.run(limited, cwd=self.folder, capture_output=True, encoding="utf-8", check=False)
        self.assertEqual(self.cells("goal 1", "goal 2", "points"), {"Ann": ("1", "", "")})
        self.assertRegex(done.stderr, "goal 2: .*CPU time limit.*stays open")
        self.assertNotIn("goal 1", done.stderr)

    def test_names_stay_text(self) -> None:
        for i, name in enumerate(("=1+1", "../up", "<b>Ann</b>", "张伟\n\x1b%s")):
            self.write(f"in/{i}", hand_in(name, BEGUN))
        self.grade(0, "in")
        self.expect(6, [("'=1+1", 1), ("../up", 1), ("<b>Ann</b>", 1), ("张伟 %s", 1)])
        self.assertEqual(len(list(self.folder.glob("marks/*/marks.txt"))), 4)

    def test_one_submission(self) -> None:
        self.write("in/a", SAMPLE)
        self.write("in/b", hand_in("Mia", OTHER))
        self.write("none/notes.txt", "Sorry")
        for arguments, score, text in ((("in", "--course", "week.txt"), 2, "hand in only one"), (("none", "store.lua"), 0, "no work on")):
            self.grade(0, "--hand-in", *arguments, "-o", "results.json")
            self.assertEqual(json.loads(self.read("results.json"))["score"], score)
            self.assertIn(text, self.read("results.json"))

    def test_an_autograder_reveals_no_answer(self) -> None:
        visible = set()
        for answer in ("33", "12"):
            self.write("in/a", hand_in("Ann", variant(QUIZ, entries=[entry("answer", 2, text=answer, points=1)], points=1)))
            self.grade(0, "quiz.lua", "--hand-in", "in", "-o", "results.json")
            visible.add(json.loads(self.read("results.json"))["output"])
        self.assertEqual(len(visible), 1)
        self.assertIn("differs from the recorded result", self.output)

    def test_a_text_of_version_1_0_has_only_its_questions(self) -> None:
        self.write("in/answers.txt", "predictions = ba")
        self.grade(0, "5", "--hand-in", "in", "-o", "results.json")
        self.assertNotIn("finish", [test["name"] for test in json.loads(self.read("results.json"))["tests"]])

    @unittest.skipUnless(sys.platform == "linux", "an autograder runs on Linux")
    def test_autograders(self) -> None:
        for arguments, score in ((["quiz.lua"], 4), (["store.lua"], 2), (["--course", "week.txt"], 6)):
            self.grade(0, "--zip", *arguments)
            self.write(f"{score}/submission/mia.json", SAMPLE)
            with zipfile.ZipFile(self.folder / "autograder.zip") as archive:
                archive.extractall(self.folder / f"{score}/source")
            for script in ("source/setup.sh", "source/run_autograder"):
                subprocess.run(["sh", script], cwd=self.folder / str(score), check=True, capture_output=True)
            self.assertEqual(json.loads(self.read(f"{score}/results/results.json"))["score"], score)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
