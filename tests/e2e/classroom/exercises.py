"""For every question of every scenario in a folder, `run --set`, `grade` and the autograder agree on right and wrong answers.

    exercises.py PROGRAM FOLDER [--only NAME...]

No answer is listed here. They come from the records that the window shows, and are written as letters, labels and button numbers.
"""

import argparse
import csv
import json
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from string import ascii_lowercase
from typing import Any

Answers = dict[str, str]
Points = dict[str, int]
ASKS = re.compile(r"\b(exercise|predict|knob|challenge)\s*\(?\s*\{")
FORMS = ("letters", "labels", "numbers")


@dataclass
class Question:
    kind: str
    right: dict[str, str]  # for each of FORMS
    wrong: str = ""
    forecasts: list[str] = field(default_factory=list)


class Scenario:
    def __init__(self, program: str, path: Path, work: Path) -> None:
        self.program, self.path, self.work = program, path, work

    def call(self, command: str, *arguments: str) -> str:
        done = subprocess.run([self.program, command, str(self.path), *arguments], cwd=self.work, capture_output=True, text=True)
        assert done.returncode < 2, done.stderr
        return done.stdout + done.stderr

    def grade(self, students: list[Answers]) -> list[dict[str, str]]:
        """The rows of marks.csv."""
        with open(self.work / "class.csv", "w", newline="") as file:
            csv.writer(file).writerows([["name", *students[0]]] + [[f"s{i}", *each.values()] for i, each in enumerate(students)])
        output = self.call("grade", "--answers", "class.csv")
        assert "version 1.0" not in output and "on average" in output, output
        with open(self.work / "marks/marks.csv", newline="", encoding="utf-8-sig") as file:
            return list(csv.DictReader(file))

    def records(self, answers: Answers) -> list[dict[str, Any]]:
        settings = [word for name, answer in answers.items() for word in ("--set", f"{name}={answer}")]
        self.call("run", "--quiet", "--json", "run.jsonl", *settings)
        lines = (self.work / "run.jsonl").read_text().splitlines()
        return [json.loads(line) for line in lines if re.search('"type":"(EXPECT|TURN|PREDICT|OUTCOME)"', line)]

    def run(self, answers: Answers) -> dict[str, bool]:
        """Which answers hold. No other expect may fail."""
        held = {}
        for record in self.records(answers):
            answer = re.match(r"your answer (\w+)=", record.get("text", ""))
            if answer:
                held[answer[1]] = record["held"]
            else:
                assert record.get("held", True), record
        return held

    def autograde(self, answers: Answers) -> tuple[Points, Points]:
        """The points and the maximum of each question."""
        (self.work / "submission").mkdir(exist_ok=True)
        (self.work / "submission/answers.txt").write_text("".join(f"{name} = {answer}\n" for name, answer in answers.items()))
        self.call("grade", "--hand-in", "submission", "-o", "results.json")
        tests = json.loads((self.work / "results.json").read_text())["tests"]
        return {test["name"]: test["score"] for test in tests}, {test["name"]: test["max_score"] for test in tests}


def forms_of(picks: list[int], labels: list[str], letters: str = ascii_lowercase) -> dict[str, str]:
    return {
        "letters": "".join(letters[i] for i in picks),
        "labels": ", ".join(re.sub("[*`]", "", labels[i]) for i in picks),
        "numbers": ("" if len(labels) < 10 else " ").join(str(i + 1) for i in picks),
    }


def read_turn(text: str) -> tuple[str, Question]:
    rows = [line.split("\t") for line in text.split("\n")]
    cells = {row[0]: row[1:] for row in rows}
    labels = {row[1]: row[2] for row in rows if row[0] == "choice"}
    kind, key = cells["kind"][0], cells["solution"][0]
    question = Question(kind, dict.fromkeys(FORMS, key), forecasts=cells.get("forecast", [])[1:])
    if kind == "knob":
        question.right["labels"] = labels.get(key, key)
    elif labels:
        letters = "".join(labels)
        question.right = forms_of([letters.index(letter) for letter in key], list(labels.values()), letters)
        question.wrong = letters[letters.index(key[0]) - 1] + key[1:] if kind == "exercise" else ""
    else:
        question.right = dict.fromkeys(FORMS, key.split(" to ")[0])
        question.wrong = "987654ms" if key.endswith("s") else "987654"
    return cells["name"][0], question


def find_questions(scenario: Scenario, names: list[str]) -> dict[str, Question]:
    """`names` are those of all questions, with the predictions in their order."""
    records = scenario.records({})
    questions = dict(read_turn(record["rows"]) for record in records if record["type"] == "TURN")
    outcomes = {record["question"]: record["answer"] for record in records if record["type"] == "OUTCOME"}
    predictions = [record for record in records if record["type"] == "PREDICT"]
    for name, record in zip([name for name in names if name not in questions], predictions, strict=True):
        pick = outcomes.get(record["seq"], record["answer"]) - 1
        questions[name] = Question("prediction", forms_of([pick], record["choices"].split("\n")), "a" if pick else "b")
    return questions


def add_forecast(scenario: Scenario, name: str, question: Question) -> None:
    """The solution wins with exactly one of them."""
    tries = [f"{question.right['letters']}@{letter}" for letter in ascii_lowercase[: len(question.forecasts)]]
    points = [int(row[name]) for row in scenario.grade([{name: each} for each in tries])]
    assert sum(points) == 1, f"{name}: {tries} earn {points}"
    question.wrong = tries[points.index(0)]
    for form, forecast in forms_of([points.index(1)], question.forecasts).items():
        question.right[form] += f" @ {forecast}"


def check(scenario: Scenario) -> int:
    """Returns the number of questions."""
    most = scenario.autograde({})[1]
    questions = find_questions(scenario, list(most))
    assert sorted(questions) == sorted(most), f"the autograder has {sorted(most)}"
    for name, question in questions.items():
        if question.forecasts:
            add_forecast(scenario, name, question)
    students = {form: {name: question.right[form] for name, question in questions.items()} for form in FORMS}
    students["wrong"] = {name: question.wrong for name, question in questions.items()}
    for (form, answers), row in zip(students.items(), scenario.grade(list(students.values())), strict=True):
        points = {name: int(row[name]) for name in questions}
        assert points == {name: most[name] - (form == "wrong") for name in most}, f"{answers} earn {points} of {most}"
        if form in ("labels", "wrong"):
            assert scenario.autograde(answers) == (points, most), f"the autograder disagrees about {answers}"
            settings = {name: answer for name, answer in answers.items() if answer and questions[name].kind in ("exercise", "challenge")}
            assert not settings or scenario.run(settings) == dict.fromkeys(settings, form != "wrong"), f"run disagrees about {settings}"
    return len(questions)


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--only", nargs="*", default=[])
    arguments = parser.parse_args()
    checked = failed = 0
    for path in sorted(arguments.folder.resolve().rglob("*.lua")):
        if (arguments.only and path.stem not in arguments.only) or not ASKS.search(path.read_text()):
            continue
        with tempfile.TemporaryDirectory() as work:
            try:
                checked += check(Scenario(str(Path(arguments.program).resolve()), path, Path(work)))
            except AssertionError as error:
                print(f"{path.name}: {error}")
                failed += 1
    print(f"questions: {checked} checked, {failed} scenarios failed")
    return 1 if failed or not checked else 0


if __name__ == "__main__":
    sys.exit(main())
