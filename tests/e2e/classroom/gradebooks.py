#!/usr/bin/env python3
"""`slotscope grade --gradebook` on a class of 60, with the downloads and tables of Moodle and Canvas.

    gradebooks.py BUILD

The layouts follow the platforms' source code. They were not taken from a real installation.
"""

import csv
import io
import re
import sys
import unittest
from dataclasses import dataclass

from homework import BEGUN, LAB, OTHER, QUIZ, Grading, hand_in

NAMES = [("Ann", "Lee"), ("Ann", "Lee"), ("伟", "张"), ("محمد", "علي"), ("Ольга", "Иванова"), ("Zoë", "O'Brien"), ("민준", "김")]
NAMES += [("Νίκος", "Παππάς"), ("प्रिया", "शर्मा"), ("=1+1", "=SUM(A1)"), ("@Eve", "+cmd"), ('Jo "J"', "-Smith; Jr")]
NAMES += [(f"First{chr(97 + i // 26)}{chr(97 + i % 26)}", "Berg") for i in range(48)]
MOODLE_HEADINGS = ["Identifier", "Full name", "ID number", "Status", "Grade", "Maximum grade", "Grade can be changed"]
MOODLE_HEADINGS += ["Last modified (submission)", "Online text", "Last modified (grade)", "Feedback comments"]


@dataclass
class Student:
    account: int
    first: str
    last: str
    files: list[str]
    points: int  # of 8


def make_student(i: int, first: str, last: str) -> Student:
    name = f"{first} {last}"
    kinds: list[tuple[list[str], int]] = [
        ([hand_in(name, QUIZ, LAB)], 6),
        ([hand_in(name, BEGUN)], 1),
        ([hand_in("Wei Zhang", QUIZ)], 4),  # several accounts have this typed name, which is none of theirs
        ([hand_in(first, QUIZ), hand_in(name, LAB)], 6),
        ([hand_in(name, BEGUN), hand_in(name, QUIZ), hand_in(name, QUIZ)], 4),  # an earlier state, and a copy
        ([hand_in("", LAB)], 2),
        ([], 0),
    ]
    files, points = kinds[i % 7]
    return Student(4700 + i, first, last, files, points)


CLASS = [make_student(i, *name) for i, name in enumerate(NAMES)]


class Gradebooks(Grading):
    def write_table(self, rows: list[list[str]], separator: str = ",") -> None:
        text = io.StringIO()
        csv.writer(text, delimiter=separator).writerows(rows)
        self.write("class.csv", text.getvalue(), "utf-8-sig")

    def table(self, name: str, separator: str = ",") -> list[list[str]]:
        return list(csv.reader(self.read(name).splitlines(keepends=True), delimiter=separator))

    def fill(self, status: int, *options: str) -> None:
        self.grade(status, "in", "--course", "week.txt", "--gradebook", "class.csv", *options)

    def write_moodle(self, students: list[Student], headings: list[str] = MOODLE_HEADINGS, maximum: str = "100.00") -> list[list[str]]:
        rows = [headings]
        for each in students:
            name = f"{each.first} {each.last}"
            rows.append([f"Participant {each.account}", name, "7", "Submitted", "", maximum, "Yes", "-", "", "-", "- good\n- short"])
            for i, text in enumerate(each.files):
                separator = "/_"[each.account % 2]  # with and without "Download submissions in folders"
                folder = re.sub("['\"]", "", name)
                self.write(f"in/{folder}_{each.account}_assignsubmission_file{separator}work ({i}).json", text)
        self.write_table(rows)
        return rows

    def write_canvas(self, students: list[Student], present: dict[int, str], separator: str = ",") -> None:
        rows = [["Student", "ID", "SIS Login ID", "Section", "Notes", "Essay (11)", "Week 1 (12)", "Current Score"]]
        rows += [["", "", "", "", "", "", "Manual Posting", ""], ["    Points Possible", "", "", "", "", "5.00", "20,00", "(read only)"]]
        for each in students:
            name = f"{each.last}, {each.first}"
            rows.append(
                [f'="{name}"' if name[0] == "=" else name, str(each.account), "x", "A", "", "3.00", present.get(each.account, ""), "60"]
            )
            prefix = re.sub(r"\W", "", name.lower()) + "_LATE" * (each.account % 4 == 0)
            for i, text in enumerate(each.files):
                self.write(f"in/{prefix}_{each.account}_{each.account}0{i}_work.json", text)
        self.write_table(rows, separator)

    def check_marks(self, students: list[Student]) -> None:
        head, *rows = self.table("marks/marks.csv")
        found = [(int(row[head.index("account")]), int(row[head.index("points")])) for row in rows]
        self.assertCountEqual(found, [(each.account, each.points) for each in students])
        self.assertEqual([cell for row in rows for cell in row if re.match("[-=+@]", cell)], [])
        self.assertEqual(len(list(self.folder.glob("marks/*/marks.txt"))), len(students))

    def test_a_student_who_handed_in_nothing_gets_zeros(self) -> None:
        self.write_moodle([CLASS[0], Student(99, "Ida", "Berg", [], 0)])
        self.fill(0)
        self.assertIn("1 of them handed in nothing and got 0 points", self.output)
        self.assertNotIn("could not be graded", self.output)
        head, *rows = self.table("marks/marks.csv")
        (ida,) = (dict(zip(head, row, strict=True)) for row in rows if row[0] == "Ida Berg")
        self.assertEqual([ida["quiz"], ida["store"], ida["points"]], ["0", "0", "0"])
        (report,) = self.folder.glob("marks/Ida*/marks.txt")
        self.assertRegex(report.read_text(), r"0 of 8 points\n\nnothing was handed in\n$")

    def test_moodle(self) -> None:
        rows = self.write_moodle(CLASS)
        self.fill(0)
        self.check_marks(CLASS)
        for row, each in zip(rows[1:], CLASS, strict=True):
            row[1] = re.sub("^(?=[=@])", "'", row[1])
            row[4] = f"{each.points * 12.5:.2f}"
        self.assertEqual(self.table("marks/upload.csv"), rows)

    def test_canvas(self) -> None:
        self.write_canvas(CLASS, {})
        self.grade(0, "in", "--course", "week.txt", "-o", "marks")
        self.check_marks([each for each in CLASS if each.files])
        self.fill(2)
        self.assertIn('--column; it has "Essay (11)", "Week 1 (12)"', self.output)
        self.fill(0, "--column", "Week 1")
        self.assertEqual(len(self.table("marks/marks.csv")), 61)
        head, posting, possible, *rows = self.table("marks/upload.csv")
        self.assertEqual(head, ["Student", "ID", "SIS Login ID", "Section", "Week 1 (12)"])
        self.assertEqual((posting[4], possible[0], possible[4]), ("Manual Posting", "Points Possible", "20,00"))
        self.assertEqual([(int(row[1]), float(row[4])) for row in rows], [(each.account, each.points * 2.5) for each in CLASS])
        self.assertEqual([row[0] for row in rows if re.match("[-=+@]", row[0])], [])
        self.check_marks(CLASS)

    def test_a_worksheet_in_another_language(self) -> None:
        self.write_moodle(CLASS[:2], [f"Spalte {i}" for i in range(11)], "7,00")
        self.fill(0)
        self.assertEqual([row[4] for row in self.table("marks/upload.csv")[1:]], ["5.25", "0.88"])

    def test_grades_of_the_platform_stay(self) -> None:
        self.write_canvas(CLASS[:7], {4700: "EX", 4701: "N/A", 4702: "1,00", 4706: "9,00"}, ";")
        self.fill(0, "--column", "Week 1 (12)")
        self.assertEqual(
            [row[4] for row in self.table("marks/upload.csv", ";")[3:]], ["EX", "N/A", "10.00", "15.00", "10.00", "5.00", "9,00"]
        )
        self.assertEqual(self.output.count("has no new grade"), 3)

    def test_corrections_reach_the_platform(self) -> None:
        first, second = CLASS[:2]
        self.write_moodle([first, Student(second.account, second.first, second.last, [], 0)])
        self.fill(0)
        self.write("marks/marks.csv", self.read("marks/marks.csv").replace(",6,8,", ",7.5,8,"))
        self.fill(0)
        self.assertEqual([row[4] for row in self.table("marks/upload.csv")[1:]], ["93.75", "0.00"])
        self.write_moodle([first, second])  # the namesake hands in late
        self.fill(0)
        self.assertEqual([row[4] for row in self.table("marks/upload.csv")[1:]], ["93.75", "12.50"])
        self.grade(0, "in", "--course", "week.txt")
        self.assertFalse((self.folder / "marks/upload.csv").exists())

    def test_doubtful_work_is_not_uploaded(self) -> None:
        self.write_moodle([Student(1, "Ann", "Lee", [hand_in("Ann", QUIZ), hand_in("Ann", OTHER)], 0), Student(2, "Ben", "Roy", [], 0)])
        self.write("in/Team A_2_assignsubmission_file/work.json", hand_in("Cem", QUIZ))
        self.write("in/mail.json", hand_in("Dan", QUIZ))
        self.fill(2)
        self.assertEqual([row[4] for row in self.table("marks/upload.csv")[1:]], ["", "0.00"])
        for message in ("Cem: .*no such account", "Dan: .*no such account", r"no new grade for Ann Lee \(1\): several rows"):
            self.assertRegex(self.output, message)

    def test_other_tables_are_refused(self) -> None:
        self.write_moodle(CLASS[:2], maximum="Fail\nPass")
        self.fill(2)
        self.assertIn("class.csv: it has no maximum grade", self.output)
        self.write_table([["name", "points"], ["Ann", "3"]])
        self.fill(2)
        self.assertIn("class.csv: line 2 has no participant or ID", self.output)
        self.assertFalse((self.folder / "marks").exists())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
