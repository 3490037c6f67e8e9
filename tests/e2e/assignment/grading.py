"""What the tests of the assignment share: one grading of a client, and running many of them at once."""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as tree
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

SLOTSCOPE = str(Path(sys.argv[1], "slotscope").resolve())
CLIENTS = Path(__file__).resolve().parent / "clients"
ENVIRONMENT = {**os.environ, "PYTHONDONTWRITEBYTECODE": "1", "NODE_PATH": str(Path("build/npm/node_modules").resolve())}


@dataclass
class Grading:
    status: int
    out: str
    err: str
    results: list[str]  # of the JUnit cases: "pass", "failure", "error" or "skipped"
    messages: list[str]  # of the cases that have not passed
    child: int | None  # a process that the client has named in the file "child"

    @property
    def text(self) -> str:
        return " ".join(self.out.split())

    def __str__(self) -> str:
        return f"status {self.status}, {self.results}\n{self.out}{self.err}"


def python(file: str, *arguments: str) -> list[str]:
    return [sys.executable, str(CLIENTS / file), *arguments]


def grade(client: Sequence[str], *options: str, scenario: str = "") -> Grading:
    """Grades with the shipped assignment, or with a scenario of this text."""
    with tempfile.TemporaryDirectory() as folder:
        junit, child = Path(folder, "junit.xml"), Path(folder, "child")
        if scenario:
            Path(folder, "own.lua").write_text(scenario, encoding="utf-8")
        command = [SLOTSCOPE, "serve", "own.lua" if scenario else "client", "--junit", str(junit), *options, "--", *client]
        run = subprocess.run(command, cwd=folder, env=ENVIRONMENT, capture_output=True, text=True, check=False)
        cases = list(tree.parse(junit).iter("testcase")) if junit.exists() else []
        verdicts = [next((each for each in case if each.tag in ("failure", "error", "skipped")), None) for case in cases]
        return Grading(
            run.returncode,
            run.stdout,
            run.stderr,
            ["pass" if verdict is None else verdict.tag for verdict in verdicts],
            [verdict.get("message", "") for verdict in verdicts if verdict is not None],
            int(child.read_text()) if child.exists() else None,
        )


def is_running(process: int) -> bool:
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(process)], capture_output=True, text=True, check=False).stdout
    return state.strip()[:1] not in ("", "Z")


def run_checks(suite: str, checks: dict[str, Callable[[], None]]) -> None:
    """Gradings mostly wait, so several run at once."""

    def passes(name: str) -> bool:
        try:
            checks[name]()
        except AssertionError as error:
            print(f"{suite}: {name}: {error}")
            return False
        return True

    with ThreadPoolExecutor(8) as pool:
        failed = list(pool.map(passes, checks)).count(False)
    print(f"{suite}: {len(checks) - failed} of {len(checks)} checks passed")
    sys.exit(failed > 0)
