"""Diagnoses a generated state as the manual says, runs the printed scripts, and has the oracle judge each of them."""

import re
import shlex
import subprocess
import time
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from evidence import Json, diagnose, read_all
from operator_shell import Operator, Outcome, PrintedRepair
from state_client import Client
from state_faults import Plan
from state_oracle import UNKNOWN, Census, Violation, judge

MANUAL = Path(__file__).resolve().parents[3] / "docs/howto/explain.md"
ROUNDS = 3
RECOVERY_S = 6  # for a cluster that still refuses reads after a script has succeeded
SHELL_ERROR = re.compile(r"^(?:sh|awk|sed|grep|tr|seq|cut|sort|expr|xargs|env|sleep): .*", re.MULTILINE)


@dataclass
class Report:
    plan: Plan
    counts: Counter[str] = field(default_factory=Counter)
    violations: list[Violation] = field(default_factory=list)
    log: list[str] = field(default_factory=list)
    files: dict[str, str] = field(default_factory=dict)


class StateOperator(Operator):
    question = re.compile(r"^(.*?) ?Type yes to continue: \Z", re.MULTILINE)

    def __init__(self, client: Client, slotscope: str, report: Report) -> None:
        super().__init__(client.cluster, "sh")
        self.client, self.slotscope, self.report = client, slotscope, report
        self.before = Census.take(client)

    def collect(self) -> str:
        """Runs the loop of the manual at all nodes. Its processes cost more than the rest of a state, so most seeds send its
        commands through a socket instead. With a frozen node, the loop itself must report the timeout."""
        loop = re.search(r"^(sh -fc '[^']*?for command in ([^']*?); do[^']*' sh) ", MANUAL.read_text(), re.MULTILINE)
        if not loop:
            raise RuntimeError(f"{MANUAL} has no collection loop")
        if self.report.plan.seed % 5 and not any(node.is_frozen for node in self.cluster.nodes):
            return read_all(self.cluster, shlex.split(loop[2]))
        addresses = " ".join(node.address for node in self.cluster.nodes)
        command = ["sh", "-c", f"{loop[1]} {addresses} >cluster-state.txt 2>/dev/null"]
        subprocess.run(command, cwd=self.cluster.folder, env=self.environment, stdin=subprocess.DEVNULL, timeout=200, check=False)
        return (self.cluster.folder / "cluster-state.txt").read_text()

    def follow(self, instruction: str) -> None:
        cluster = self.client.cluster
        named = [node for node in cluster.all if re.search(rf"\b({re.escape(node.address)}\b|{node.node_id[:8]})", instruction)]
        self.report.log.append(f"instruction: {instruction}")
        if re.search(r"\b(start|resume|bring back)\b", instruction, re.IGNORECASE) and any(not node.answers for node in named):
            for node in named:
                if not node.answers:
                    node.bring_back()
        elif re.search(r"\brestart\b", instruction, re.IGNORECASE) and named:
            if named[0].answers or named[0].is_frozen:
                named[0].crash()
            named[0].bring_back()
        elif re.search("masterauth|password|network|link|connect", instruction):
            for node in named or cluster.all:
                if node.is_locked_out and node.answers:
                    node.set_password("")
        else:
            self.report.counts["instructions without effect"] += 1

    def agrees(self, question: str, outcome: Outcome, accepts_loss: bool) -> bool:
        if question.lstrip().startswith("Now "):
            self.follow(question)
            return True
        if not outcome.losses and accepts_loss:  # after a refusal, the census at the end covers this moment too
            self.client.cluster.await_replication()
            self.report.violations += judge(self.before, Census.take(self.client), claims_success=False)
        self.report.log.append(f"question, {'accepted' if accepts_loss else 'declined'}: {question}")
        outcome.losses.append(question)
        return accepts_loss

    def harm(self, claims_success: bool) -> list[Violation]:
        deadline = time.monotonic() + RECOVERY_S
        while True:
            self.client.cluster.settle()
            violations = judge(self.before, Census.take(self.client), claims_success)
            if all(each.kind != "stranded" for each in violations) or time.monotonic() > deadline:
                return violations

    def check_ending(self, outcome: Outcome) -> None:
        ending = {0: r"^All steps have succeeded\.", 1: r"^Stopped: "}.get(outcome.status)
        if error := SHELL_ERROR.search(outcome.output):
            self.report.violations.append(Violation("shell error", error[0]))
        elif not ending or not re.search(ending, outcome.output, re.MULTILINE):
            self.report.violations.append(Violation("shell error", f"status {outcome.status} after {outcome.output[-200:]!r}"))

    def perform(self, repair: Json, prefix: str) -> Outcome:
        report, printed = self.report, PrintedRepair(repair["title"], repair["script"].strip())
        accepts = report.plan.accepts_loss
        if all(line.lstrip().startswith("#") for line in printed.script.splitlines()):
            # Comments cannot ask, so the stated loss takes the place of a question.
            report.counts["scripts of comments only"] += 1
            outcome = Outcome()
            is_declined = "loss" in repair and not self.agrees(repair["loss"], outcome, accepts)
            outcome.status = 1 if is_declined else self.run(printed).status
        else:
            outcome = self.run(printed, accepts)
            self.check_ending(outcome)
        report.files[f"{prefix}-output.txt"] = outcome.output
        report.log += re.findall(r"^Stopped: .*", outcome.output, re.MULTILINE)
        harm = self.harm(claims_success=outcome.status == 0 and (accepts or not outcome.losses))
        if outcome.losses and accepts:
            report.counts["scripts whose questions were accepted"] += 1
            report.counts["needless questions (accepting lost nothing)"] += len(outcome.losses) if outcome.status == 0 and not harm else 0
        else:
            report.violations += harm
        return outcome

    def diagnose_stable_state(self, prefix: str) -> list[Json]:
        """Collects again if the cluster has changed meanwhile, so that the script is not blamed for that."""
        cluster = self.client.cluster
        for _ in range(3):
            views = cluster.views()
            evidence = self.collect()
            self.report.files[f"{prefix}-evidence.txt"] = evidence
            repairs = [repair for repair in diagnose(self.slotscope, evidence).get("repairs", []) if repair.get("script")]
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
        counts["newest values that the faults destroyed"] = sum(self.before.newest(key) < n for key, n in self.client.acknowledged.items())
        for number in range(1, ROUNDS + 1):
            prefix = f"round-{number}"
            if not (repairs := self.diagnose_stable_state(prefix)):
                return
            index = report.plan.repair % len(repairs) if number == 1 else 0
            report.log.append(f"round {number}, repair {index + 1} of {len(repairs)}: {repairs[index]['title']}")
            report.files[f"{prefix}-script.sh"] = repairs[index]["script"]
            counts["states with a script"] = 1
            counts["scripts"] += 1
            try:
                outcome = self.perform(repairs[index], prefix)
            except TimeoutError as error:
                report.violations.append(Violation("hang", str(error)[-400:]))
                return
            counts["scripts that succeeded" if outcome.status == 0 else "scripts that stopped"] += 1
            counts["scripts that asked"] += bool(outcome.losses)
            counts["questions"] += len(outcome.losses)
            if number == 1 and outcome.status == 0 and not outcome.losses:
                counts["states whose first script succeeded without a question"] = 1
            if outcome.status != 0 or report.violations:
                return
