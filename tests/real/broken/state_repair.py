"""Diagnoses a generated state as the manual says, runs the printed scripts, and has the oracle judge each of them."""

import re
import time
from collections import Counter
from dataclasses import dataclass, field

from evidence import Json, diagnose, manual_loop, read_all, run_loop, slotscope
from operator_shell import Operator, Outcome, PrintedRepair
from state_client import Client
from state_cluster import Member, View
from state_faults import Plan
from state_oracle import UNKNOWN, Census, Harm, Violation, find_harm, judge
from state_traffic import Traffic

ROUNDS = 3
LINES_MAX = 40  # of the default output
RECOVERY_S = 6  # for a cluster that still refuses reads after a script has succeeded
SHELL_ERROR = re.compile(r"^(?:sh|awk|sed|grep|tr|seq|cut|sort|expr|xargs|env|sleep): .*", re.MULTILINE)


def describe_changes(before: dict[Member, View], after: dict[Member, View]) -> str:
    return "; ".join(
        f"{node.name} now has {set(view.rows - before[node].rows)}, is_ok {view.is_ok}, is_linked {view.is_linked}"
        for node, view in after.items()
        if view != before[node]
    )


@dataclass
class Report:
    plan: Plan
    counts: Counter[str] = field(default_factory=Counter)
    violations: list[Violation] = field(default_factory=list)
    log: list[str] = field(default_factory=list)
    files: dict[str, str] = field(default_factory=dict)


class StateOperator(Operator):
    def __init__(self, client: Client, slotscope: str, report: Report) -> None:
        super().__init__(client.cluster, "sh")
        self.client, self.slotscope, self.report = client, slotscope, report
        self.traffic = Traffic(client, report.plan.seed)
        self.before = Census.take(client)

    def collect(self) -> str:
        """Runs the loop of the manual at all nodes. Its processes cost more than the rest of a state, so most seeds send its
        commands through a socket instead. With a frozen node, the loop itself must report the timeout."""
        if self.report.plan.seed % 5 and not any(node.is_frozen for node in self.cluster.nodes):
            return read_all(self.cluster, manual_loop()[1])
        return run_loop(self)

    def follow(self, instruction: str) -> None:
        cluster = self.client.cluster
        named = [node for node in cluster.all if re.search(rf"\b({re.escape(node.address)}\b|{node.node_id[:8]})", instruction)]
        self.report.log.append(f"instruction: {instruction}")
        if re.search(r"\b(start|resume|bring back)\b", instruction, re.IGNORECASE) and any(not node.answers for node in named):
            for node in named:
                if not node.answers:
                    node.bring_back()
        elif re.search("masterauth|password|network|link|connect", instruction):
            for node in named or cluster.all:
                if node.is_locked_out and node.answers:
                    node.set_password("")
        else:
            self.report.counts["instructions without effect"] += 1

    def harm_until(self, after: Census, claims_success: bool) -> list[Harm]:
        return find_harm(self.before, after, claims_success) + self.traffic.harm

    def judge_script(self, outcome: Outcome, accepted: list[str]) -> list[Violation]:
        deadline = time.monotonic() + RECOVERY_S
        while True:
            self.client.cluster.settle()
            self.traffic.read_all()
            after = Census.take(self.client)
            harm = self.harm_until(after, outcome.status == 0)
            violations = judge(harm, accepted, self.before, after)
            if all(each.kind not in ("stranded", "outage") for each in violations) or time.monotonic() > deadline:
                self.report.counts["scripts that lost what they had named"] += bool(harm and not violations)
                self.before = after
                return violations

    def check_ending(self, outcome: Outcome) -> None:
        ending = {0: r"^All steps have succeeded\.", 1: r"^Stopped: "}.get(outcome.status)
        if error := SHELL_ERROR.search(outcome.output):
            self.report.violations.append(Violation("shell error", error[0]))
        elif not ending or not re.search(ending, outcome.output, re.MULTILINE):
            self.report.violations.append(Violation("shell error", f"status {outcome.status} after {outcome.output[-200:]!r}"))

    def perform(self, script: str, prefix: str, accepts: bool) -> Outcome:
        """Runs the script while the client writes, and gives all its questions the same answer."""
        report, answer = self.report, "yes" if accepts else "no"
        written, tables = self.traffic.acknowledged, self.client.cluster.views()
        try:
            with self.traffic.running():
                outcome = self.run(PrintedRepair("", script), accepts)
            self.check_ending(outcome)
            report.files[f"{prefix}-output-{answer}.txt"] = outcome.output
            report.log += [f"question, answered {answer}: {risk}" for risk in outcome.losses]
            report.log += re.findall(r"^Stopped: .*", outcome.output, re.MULTILINE)
            if outcome.losses and not accepts:
                is_late = "Step 1 of" in outcome.output
                report.counts["scripts that first asked after a step"] += is_late
                if not is_late and (changes := describe_changes(tables, self.client.cluster.views())):
                    report.violations.append(Violation("change before the question", changes))
            report.violations += self.judge_script(outcome, outcome.losses if accepts else [])
        finally:
            self.traffic.disconnect()
        report.counts["acknowledged changes during scripts"] += self.traffic.acknowledged - written
        return outcome

    def attempt(self, script: str, prefix: str) -> tuple[Outcome, bool]:
        """Answers no, and runs a script that has asked again with yes. Also returns whether it has asked."""
        outcome = self.perform(script, prefix, accepts=False)
        has_asked = bool(outcome.losses)
        if has_asked and not self.report.violations:
            outcome = self.perform(script, prefix, accepts=True)
        return outcome, has_asked

    def diagnose_stable_state(self, prefix: str) -> list[Json]:
        """Collects again if the cluster has changed meanwhile, so that the script is not blamed for that."""
        cluster = self.client.cluster
        for _ in range(3):
            views = cluster.views()
            evidence = self.collect()
            self.report.files[f"{prefix}-evidence.txt"] = evidence
            repairs = [repair for repair in diagnose(self.slotscope, evidence).get("repairs", []) if repair["script"].startswith("(")]
            if prefix == "round-1":
                self.report.files["explain.txt"] = slotscope(self.slotscope, evidence, "explain", "-")
            if repairs:
                self.before = Census.take(self.client)
            if cluster.views() == views:
                return repairs
            cluster.settle()
        raise RuntimeError("the cluster keeps changing")

    def repair(self) -> None:
        report, counts = self.report, self.report.counts
        if any(UNKNOWN in copies.values() for copies in self.before.copies.values()):
            raise RuntimeError("a node has a value that no client has written")
        counts["keys"] = len(self.client.acknowledged)
        acknowledged = self.client.acknowledged
        destroyed = [key for key in self.client.keys if self.before.newest(key) < acknowledged.get(key, 0)]
        counts["newest values that the faults destroyed"] = len(destroyed)
        for number in range(1, ROUNDS + 1):
            prefix = f"round-{number}"
            repairs = self.diagnose_stable_state(prefix)
            counts[f"states with more than {LINES_MAX} lines of output"] = int(report.files["explain.txt"].count("\n") > LINES_MAX)
            if not repairs:
                return
            index = report.plan.repair % len(repairs) if number == 1 else 0
            report.log.append(f"round {number}, repair {index + 1} of {len(repairs)}: {repairs[index]['title']}")
            report.files[f"{prefix}-script.sh"] = repairs[index]["script"]
            counts["states with a script"] = 1
            counts["scripts"] += 1
            try:
                outcome, has_asked = self.attempt(repairs[index]["script"], prefix)
            except TimeoutError as error:
                report.violations.append(Violation("hang", str(error)[-400:]))
                return
            counts["scripts that succeeded" if outcome.status == 0 else "scripts that stopped"] += 1
            counts["scripts that asked"] += has_asked
            if report.plan.is_plain and repairs[index]["title"].startswith("Finish"):
                counts["plain open slots"] = 1
                if has_asked or outcome.status != 0:
                    report.violations.append(Violation("plain slot not finished", outcome.output[-400:]))
            if number == 1:
                counts["states whose first script asked"] = int(has_asked)
                counts["states whose first script succeeded without a question"] = int(outcome.status == 0 and not has_asked)
            if outcome.status != 0 or report.violations:
                return
