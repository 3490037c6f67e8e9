#!/usr/bin/env python3
"""Programs that break the line protocol of an assignment, a teacher's own assignment, and refused command lines.

exchange.py BUILD
"""

import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

from grading import ENVIRONMENT, SLOTSCOPE, grade, is_running, python, run_checks

CAUSES = {
    "Hangs": "has not answered within 15 s",
    "Exits": "exited with status 3",
    "Crashes": "signal 9",
    "Buffers": "flush standard output",
    "NoLineFeed": '"OK" without a line feed',
    "DebugsBefore": "to standard error",
    "DebugsAfter": "to standard error",
    "QuotesAnswers": "without quotes",
    "WithoutNetwork": "does not have the value",
}
FORBIDDEN = {
    "CONFIG RESETSTAT": "CONFIG RESETSTAT",
    "*3\r\n$7\r\ncLuStEr\r\n$7\r\nKeySlot\r\n$1\r\na": "CLUSTER KEYSLOT",
    '"\\x66lushall"': "FLUSHALL",
    "MULTI\r\nconfig set cluster-require-full-coverage no\r\nEXEC": "CONFIG SET",
    """EVAL "return redis.pcall('cluster', 'keyslot', 'a')" 0""": "EVAL",
    "CLIENT PAUSE 60000": "CLIENT PAUSE",
}
OWN = """
local c = cluster { primaries = 3, formed = true }
step "Echo"
expect(ask "hello" == "hello", "the line comes back")
step "Control"
local answer = ask "control"
expect(answer == "control", "no echo\\nbut %s", answer)
"""


def names_cause(client: list[str], cause: str) -> None:
    grading = grade(client, "--set", "stage=1")
    assert (grading.status, grading.results) == (1, ["failure"]) and cause in grading.text, grading
    assert len(grading.out) < 1500, grading
    assert not (grading.child and is_running(grading.child)), "a process was left behind"


def refuses_command(request: str, name: str) -> None:
    grading = grade(python("wrong.py", "Sends", request), "--set", "stage=1")
    assert (grading.status, grading.messages) == (1, [f"You sent {name}, which the assignment does not allow."]), grading
    assert "-NOPERM the scenario does not allow" in grading.err, grading


def restricts_scripts() -> None:
    """A teacher's own scenario may allow EVAL, whose calls are then restricted and counted too."""
    scenario = """cluster { primaries = 3, formed = true } allow_commands { "EVAL", "GET", "QUIT", "CLUSTER SLOTS" }
step "Script" ask "GET a"
local errors = {}
for _, each in ipairs(command_counts()) do errors[each.command] = errors[each.command] or each.error end
expect(errors["CLUSTER KEYSLOT"] == "NOPERM" and errors.GET == "MOVED" and not errors.EVAL)"""
    request = """EVAL "redis.pcall('cluster', 'keyslot', 'a') redis.pcall('get', 'a')" 0"""
    grading = grade(python("wrong.py", "Sends", request), scenario=scenario)
    assert (grading.status, grading.results) == (0, ["pass"]), grading


def cannot_start(program: str) -> None:
    grading = grade([program, "x.py"])
    assert (grading.status, grading.results) == (2, ["error"]) and "could not be started" in grading.messages[0], grading
    assert program in grading.err and "passed" not in grading.out, grading


def accepts_windows_text() -> None:
    grading = grade(python("other.py", "Windows"), "--set", "stage=1")
    assert (grading.status, grading.results) == (0, ["pass"]) and "debug" in grading.err, grading
    assert grading.child and not is_running(grading.child), "a process was left behind"


def grades_own_scenario() -> None:
    program = """import os, socket
print(input(), flush=True)
host, port = os.environ["SLOTSCOPE_NODES"].split(",")[0].split(":")
node = socket.create_connection((host, int(port)))
node.sendall(b"SLOTSCOPE KILL n2\\r\\n")
input()
print(node.recv(99).decode(), flush=True)"""
    grading = grade([sys.executable, "-c", program], scenario=OWN)
    assert (grading.status, grading.results, grading.messages) == (1, ["pass", "failure"], ["no echo"]), grading
    assert "but -ERR SLOTSCOPE is not available" in grading.text, grading


def reports_error_of_scenario() -> None:
    grading = grade(["cat"], scenario=OWN + "expect(true) ask 'a\\nb'")
    assert (grading.status, grading.results) == (2, ["pass", "error"]) and "own.lua:8: ask expects one line" in grading.err, grading


def keeps_own_function() -> None:
    """Before there was `ask`, a scenario could use that name."""
    grading = grade(["true"], scenario="cluster { primaries = 3, formed = true } function ask() return 1 end expect(ask() == 1)")
    assert grading.status == 0 and "--- report" in grading.err, grading


def ends_at_interrupt() -> None:
    with tempfile.TemporaryDirectory() as folder:
        command = [SLOTSCOPE, "serve", "client", "--", *python("wrong.py", "Hangs")]
        serve = subprocess.Popen(command, cwd=folder, env=ENVIRONMENT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        child = Path(folder, "child")
        while serve.poll() is None and not (child.exists() and child.read_text()):
            time.sleep(0.02)
        serve.send_signal(signal.SIGINT)
        out = serve.communicate()[0]
        assert serve.returncode == 130 and "ERROR 1 Slots" in out and "passed" not in out, out
        assert not is_running(int(child.read_text())), "a process was left behind"


def refuses(line: str, sentence: str) -> None:
    run = subprocess.run([SLOTSCOPE, *line.split()], capture_output=True, text=True, check=False)
    assert run.returncode == 2 and sentence in run.stderr, run


def main() -> None:
    checks: dict[str, Callable[[], None]] = {name: partial(names_cause, python("wrong.py", name), cause) for name, cause in CAUSES.items()}
    for client, cause in [
        (["yes"], "floods its output"),
        (["cat", "/dev/zero"], "floods its output"),
        (["sh", "-c", "exit 127"], "exited with status 127"),
        ([sys.executable, str(Path("scenarios/assignment/starter.py").resolve())], "Load the slot map"),
    ]:
        checks[" ".join(client)] = partial(names_cause, client, cause)
    for request, name in FORBIDDEN.items():
        checks[repr(request)] = partial(refuses_command, request, name)
    for program in ("no-such-program", "/dev/null"):
        checks[program] = partial(cannot_start, program)
    checks["restricts_scripts"] = restricts_scripts
    for check in (accepts_windows_text, grades_own_scenario, reports_error_of_scenario, keeps_own_function, ends_at_interrupt):
        checks[check.__name__] = check
    for line, sentence in [
        ("serve client", "name it after --"),
        ("run client", "slotscope serve SCENARIO -- PROGRAM"),
        ("serve client --chaos -- cat", "--chaos cannot be combined with client"),
        ("serve client --set stage=6 -- cat", "from 1 to 5"),
        ("serve client --set stag=1 -- cat", "stag"),
    ]:
        checks[line] = partial(refuses, line, sentence)
    run_checks("assignment exchange", checks)


main()
