"""Counts the steps in the output of the Tcl test runner of Redis and Valkey."""
import re
from dataclasses import dataclass

SET_UP = "Setup start_cluster"
REPORT = re.compile(r"(?<!\*\*\* )\[(ok|err|exception)\]: (.*)(?=\n(.*))")  # the summary repeats each error after ***
TEXT_MAX = 240


@dataclass
class Result:
    steps: int
    passed: int
    failures: list[str]
    remark: str

    @property
    def counted(self) -> int:
        """The passed steps for the total. Loops can make more steps than the list of units has; these must not hide a failure."""
        return max(min(self.passed, self.steps - max(len(self.failures), bool(self.remark))), 0)


def count(output: str, steps: int, remark: str) -> Result:
    """A set-up step does not count. If it fails, the steps that depend on it are not reached.

    `start_server` catches an exception and reports it without the name of a step. If a step has called it, that step then reports
    success. The output does not show whether one has, so the step that is reported next always counts as failed.
    """
    passed, caught = 0, ""
    failures: list[str] = []
    others: list[str] = []
    for status, title, reason in REPORT.findall(output):
        name, place, _ = title.partition(" in tests/unit/cluster/")
        if status != "ok" and not place:
            caught = caught or (reason if status == "err" and reason.endswith(title) else title)  # the title lacks its beginning
            others.append(caught)
            continue
        if status != "ok":
            (others if name.startswith(SET_UP) else failures).append(f"{name}: {reason}"[:TEXT_MAX])
        elif name.startswith(SET_UP):
            pass
        elif caught:
            failures.append(f"{name.rpartition(' (')[0]}: after an exception in start_server: {caught}"[:TEXT_MAX])
        else:
            passed += 1
        caught = ""
    if not remark and not others and "The End" not in output:
        remark = "the test runner has failed; LOGS keeps its output"
    return Result(steps, passed, failures, "; ".join(filter(None, [remark, *others[:1]]))[:TEXT_MAX])
