"""Finds the test programs, divides them into jobs, and selects the jobs of a tier, an area or a scenario."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterable
from dataclasses import dataclass
from importlib.util import find_spec
from pathlib import Path

LONG = Path("tests/runner/long.txt")
UNSANITIZED = Path("tests/runner/unsanitized.txt")
TIERS = ("quick", "long", "all", "sanitized")

BROWSER_TESTS = Path("tests/e2e/web")  # make test-web
OWN_TARGET = {"compilers.sh", "machines.sh", "linters.sh"}  # make test-compilers, make test-machines, make lint
RELEASE_ONLY = {"install.sh", "packages.sh", "manual.py", "desktop.sh"}  # the last hides /proc from the program
FIXED_PORTS = [f"tests/real/gateway/{name}.sh" for name in ("verbs", "clients", "codegen", "data", "view")]
NEED_REDIS_PY = ["tests/real/gateway/applications.py", "tests/real/gateway/oracle.py", "tests/e2e/assignment/stages.py"]
REPAIRS = "tests/real/broken/break_clusters.py"
OUTSIDE_E2E = [
    *(script for script in NEED_REDIS_PY if not script.startswith("tests/e2e")),
    "tests/real/chaos/expose.py",
    "tests/real/gateway/network.py",
    "tests/real/gateway/suite/test_steps.py",
    "tests/real/terminal/compare_terminal.py",
    "tests/real/twin/connect.py",
    "tests/real/versions/versions.sh",
    "tests/released/compatibility.py",
]

LESSONS, INCIDENTS, LABS, PLAIN = "scenarios/lessons", "scenarios/incidents", "scenarios/labs", "tests/scenarios/plain"
# These programs check each scenario of some folders, and obey SCENARIO and OMIT_SCENARIOS (tests/support/depth.h).
SCENARIO_FOLDERS = {
    "test_claims": [LESSONS, INCIDENTS],
    "test_forward": [LESSONS],
    "test_golden": [LESSONS, INCIDENTS, LABS],
    "test_lab_replay": [LABS],
    "test_labs": [LABS],
    "test_lesson_claims": [LESSONS],
    "test_lessons": [LESSONS, INCIDENTS],
    "test_lessons_played": [LESSONS, INCIDENTS],
    "test_readable": [LESSONS, INCIDENTS],
    "test_tries": [LESSONS, INCIDENTS],
    "tests/e2e/cli/three_numbers.py": [PLAIN],
    "tests/e2e/view/bands.sh": [PLAIN],
    "tests/e2e/view/beats.sh": [LESSONS, INCIDENTS],
    "tests/e2e/view/faults.sh": [LESSONS],
}
# This program also asserts that each sentence occurs in some scenario, so its full run must be one process.
UNDIVIDED = {"test_claims"}


class SelectionError(Exception):
    """A selection or a list names a test that does not exist."""


@dataclass(frozen=True)
class Program:
    name: str  # that of a C suite, or the path of a script
    source: str
    command: tuple[str, ...]

    @property
    def scenarios(self) -> list[str]:
        return [str(path) for folder in SCENARIO_FOLDERS.get(self.name, []) for path in sorted(Path(folder).glob("*.lua"))]


@dataclass(frozen=True)
class Job:
    """One process of a program. It checks either one scenario, or everything except the omitted scenarios."""

    program: Program
    scenario: str = ""
    omitted: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        return f"{self.program.name}:{self.scenario}" if self.scenario else self.program.name

    @property
    def path(self) -> str:
        """The text in which ONLY searches."""
        return f"{self.program.source}:{self.scenario}" if self.scenario else self.program.source

    @property
    def variables(self) -> dict[str, str]:
        if self.scenario:
            return {"SCENARIO": self.scenario}
        return {"OMIT_SCENARIOS": " ".join(self.omitted)} if self.omitted else {}


def python_with_redis() -> str:
    """A version manager may hide the system's Python, for which the package manager installs modules."""
    if all(map(find_spec, ("redis", "pytest"))):
        return sys.executable
    return shutil.which("python3", path=os.defpath) or sys.executable


def suite_sources() -> dict[str, str]:
    return {path.stem: str(path) for path in Path("tests").rglob("test_*.c")}


def suite_programs(build: str, names: Iterable[str]) -> list[Program]:
    sources = suite_sources()
    return [Program(name, sources.get(name, name), (f"{build}/tests", name)) for name in names]


def script_programs(build: str) -> list[Program]:
    is_release = build == "build"
    omitted = OWN_TARGET if is_release else OWN_TARGET | RELEASE_ONLY
    found = sorted(path for path in Path("tests/e2e").rglob("*") if BROWSER_TESTS not in path.parents)
    scripts = [str(path) for path in found if path.is_file() and os.access(path, os.X_OK) and path.name not in omitted]
    programs = [Program(REPAIRS, REPAIRS, (REPAIRS, "--quick", f"{build}/slotscope"))]
    for script in scripts + OUTSIDE_E2E + (FIXED_PORTS if is_release else []):
        interpreter = (python_with_redis(),) if script in NEED_REDIS_PY else ()
        programs.append(Program(script, script, (*interpreter, script, build)))
    return programs


def all_programs(build: str) -> list[Program]:
    suites = subprocess.check_output([f"{build}/tests", "--list"], text=True).split()
    corpus = Program("fuzz-corpus", "tests/fuzz/corpus", (f"{build}/fuzz-corpus", "tests/fuzz/corpus"))
    return [*suite_programs(build, suites), corpus, *script_programs(build)]


def read_list(file: Path) -> set[str]:
    names = {line for line in file.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")}
    for name in sorted(names - set(suite_sources())):
        if not Path(name).is_file():
            raise SelectionError(f"{file} lists {name}, which does not exist; correct or remove that line")
    return names


def programs_of_tier(programs: list[Program], tier: str) -> list[Program]:
    if tier == "sanitized":
        omitted = read_list(UNSANITIZED)
        return [program for program in programs if program.source.endswith(".c") and program.name not in omitted]
    long = read_list(LONG)
    return [program for program in programs if tier == "all" or (program.name in long) == (tier == "long")]


def scenario_jobs(program: Program) -> list[Job]:
    return [Job(program, scenario) for scenario in program.scenarios]


def divide(program: Program) -> list[Job]:
    """Returns a job for each scenario, and one for all other checks, so that no check is lost or repeated."""
    if program.name in UNDIVIDED:
        return [Job(program)]
    return [*scenario_jobs(program), Job(program, omitted=tuple(program.scenarios))]


def jobs_matching(program: Program, words: list[str]) -> list[Job]:
    if any(word in program.source or word == program.name for word in words):
        return divide(program)
    return [job for job in scenario_jobs(program) if any(word in job.path for word in words)]


def select(programs: list[Program], only: str) -> list[Job]:
    """Returns the jobs whose path contains one of the comma-separated words. Each word must match a job."""
    if not only:
        return [job for program in programs for job in divide(program)]
    words = [word.strip().removeprefix("./") for word in only.split(",")]
    for word in words:
        if not word or not any(jobs_matching(program, [word]) for program in programs):
            raise SelectionError(f'no test has "{word}" in its path; give a part of a path, as in ONLY=tests/cluster or ONLY=lessons/13')
    return [job for program in programs for job in jobs_matching(program, words)]
