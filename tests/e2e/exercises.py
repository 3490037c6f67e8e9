"""For every exercise of every scenario in a folder, `run --set`, `grade` and the autograder agree on a right and a wrong answer.

    exercises.py PROGRAM FOLDER [--only NAME...]

No answer is listed here. A first run of `grade` with trial answers reveals each key, as it would to a student.
"""

import argparse
import csv
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

Answers = dict[str, str]
Points = dict[str, int]


class Scenario:
    def __init__(self, program: str, path: Path, work: Path) -> None:
        self.program, self.path, self.work = program, path, work
        self.names = sorted(set(re.findall(r'\bexercise\s*\(?\s*\{\s*"(\w+)"', path.read_text())))

    def call(self, command: str, *arguments: str) -> str:
        done = subprocess.run([self.program, command, str(self.path), *arguments], cwd=self.work, capture_output=True, text=True)
        return done.stdout + done.stderr

    def grade(self, students: list[Answers]) -> list[dict[str, str]]:
        """The rows of marks.csv. The students are called s0, s1, and so on."""
        with open(self.work / "class.csv", "w", newline="") as file:
            csv.writer(file).writerows([["name", *self.names]] + [[f"s{i}", *map(each.get, self.names)] for i, each in enumerate(students)])
        output = self.call("grade", "--answers", "class.csv")
        assert "has no column for" not in output and "on average" in output, output
        with open(self.work / "marks/marks.csv", newline="", encoding="utf-8-sig") as file:
            return list(csv.DictReader(file))

    def run(self, answers: Answers) -> dict[str, bool]:
        """Which answers hold. No other expect may fail."""
        settings = [word for name in self.names for word in ("--set", f"{name}={answers[name]}")]
        self.call("run", "--quiet", "--json", "run.jsonl", *settings)
        held = {}
        for line in (self.work / "run.jsonl").read_text().splitlines():
            record = json.loads(line) if '"EXPECT"' in line else {}
            answer = re.match(r"your answer (\w+)=", record.get("text", ""))
            if answer:
                held[answer[1]] = record["held"]
            else:
                assert record.get("held", True), record
        return held

    def autograde(self, answers: Answers) -> tuple[Points, Points]:
        """The points and the maximum of each exercise."""
        (self.work / "submission").mkdir(exist_ok=True)
        (self.work / "submission/answers.txt").write_text("".join(f"{name} = {answer}\n" for name, answer in answers.items()))
        self.call("grade", "--hand-in", "submission", "-o", "results.json")
        tests = json.loads((self.work / "results.json").read_text())["tests"]
        return {test["name"]: test["score"] for test in tests}, {test["name"]: test["max_score"] for test in tests}


def find_answers(scenario: Scenario) -> tuple[Answers, Answers]:
    """A right and a wrong answer to each exercise."""
    trials = ["987654", "987654ms"]
    rows = scenario.grade([dict.fromkeys(scenario.names, trial) for trial in trials])
    right, wrong, letters = {}, {}, {}
    for name in scenario.names:
        for i, trial in enumerate(trials):
            report = (scenario.work / f"marks/s{i}/marks.txt").read_text()
            key = re.search(rf"^{name}: 0 of 1\n(?:  .*\n)*?  the correct answer is (.*)", report, re.MULTILINE)
            if key:
                ends = key[1].split(" to ")
                rounded = [re.fullmatch(r"([\d.]+) (m?s)", end) for end in ends]
                # Durations are printed rounded, so the middle of the range is taken.
                times = [float(end[1]) * (1000 if end[2] == "s" else 1) for end in rounded if end]
                right[name], wrong[name] = f"{sum(times) / len(times):.3f}ms" if times else ends[0], trial
        form = re.search(rf"{name}=\w*: expected (\d+) letters, each one of (\w+)", rows[0]["note"])
        if form:
            letters[name] = (int(form[1]), form[2])
    for name, (size, alphabet) in letters.items():
        guesses = [alphabet[0] * i + letter + alphabet[0] * (size - i - 1) for i in range(size) for letter in alphabet]
        points = [int(row[name]) for row in scenario.grade([{name: guess} for guess in guesses])]
        places = [points[i * len(alphabet) : (i + 1) * len(alphabet)] for i in range(size)]
        right[name] = "".join(alphabet[place.index(max(place))] for place in places)
        wrong[name] = right[name][1:] + right[name][0]
    assert sorted(right) == scenario.names, f"no key was found for some of {scenario.names}: {rows[0]['note']}"
    return right, wrong


def check(scenario: Scenario) -> None:
    right, wrong = find_answers(scenario)
    for answers, row in zip((right, wrong), scenario.grade([right, wrong]), strict=True):
        held = scenario.run(answers)
        points, most = scenario.autograde(answers)
        assert sorted(points) == scenario.names, f"the autograder has {sorted(points)}"
        for name in scenario.names:
            where = f"{name}={answers[name]}: run {held[name]}, grade {row[name]}, autograder {points[name]} of {most[name]}"
            assert int(row[name]) == points[name] and held[name] == (points[name] == most[name]) == (answers is right), where


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--only", nargs="*", default=[])
    arguments = parser.parse_args()
    checked = failed = 0
    for path in sorted(arguments.folder.resolve().rglob("*.lua")):
        with tempfile.TemporaryDirectory() as work:
            scenario = Scenario(str(Path(arguments.program).resolve()), path, Path(work))
            if (arguments.only and path.stem not in arguments.only) or not scenario.names:
                continue
            checked += len(scenario.names)
            try:
                check(scenario)
            except AssertionError as error:
                print(f"{path.name}: {error}")
                failed += 1
    print(f"exercises: {checked} checked, {failed} scenarios failed")
    return 1 if failed or not checked else 0


if __name__ == "__main__":
    sys.exit(main())
