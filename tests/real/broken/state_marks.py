"""Disturbances after which the marks of a slot are not what the diagnosis has assumed."""

from evidence import read_check
from operator_shell import Outcome
from state_disturbed import DisturbedOperator
from state_faults import SOURCE, TARGET, THIRD
from state_oracle import Census, Violation, judge


def agreed_targets(census: Census) -> dict[int, int]:
    """The shard of the target of each slot on whose migration the source and the target agree."""
    marks = {node: view.myself.open_slots for node, view in census.views.items() if "master" in view.myself.flags}
    return {
        slot: target.shard
        for source in marks
        for target in marks
        for slot, arrow, peer in marks[source]
        if arrow == ">" and peer == target.node_id and (slot, "<", source.node_id) in marks[target]
    }


class MarksOperator(DisturbedOperator):
    def judge_script(self, outcome: Outcome, accepted: list[str]) -> list[Violation]:
        """An agreed migration must remain or be finished, even if no key comes to harm."""
        agreed = agreed_targets(self.before)
        violations = super().judge_script(outcome, accepted)
        after = self.before
        for slot, shard in agreed.items():
            is_finished = any(node.shard == shard and view.myself.owns(slot) for node, view in after.views.items())
            if not is_finished and agreed_targets(after).get(slot) != shard:
                violations.append(Violation("migration turned", f"slot {slot} was migrating to n{shard + 1}, and no longer is"))
        return violations


class ColleagueOperator(MarksOperator):
    def change_marks(self) -> None:
        """The colleague can hide keys too. So what has happened so far is judged first, and the result is the new starting point."""
        state, (change, position, _) = self.state, self.plan.variant.split()
        slot = state.slots[0 if position == "first" else -1]
        with self.traffic.lock:
            state.cluster.await_replication()
            self.traffic.read_all()
            now = Census.take(self.client)
            self.report.violations += judge(self.harm_until(now, False), [], self.before, now)
            source, target, third = map(self.primary, (SOURCE, TARGET, THIRD))
            if change == "redirect":
                if self.rng.random() < 0.5:
                    target.must("CLUSTER", "SETSLOT", slot, "STABLE")
                state.migrate(source, third, slot, "partly-moved")
                self.move_keys(slot, THIRD, "counter")
            elif change == "close":
                for node in (source, target):
                    node.must("CLUSTER", "SETSLOT", slot, "STABLE")
            else:
                state.migrate(source, target, slot, "marked")
                self.move_keys(slot, TARGET, "")
                for node in (target, source):
                    node.must("CLUSTER", "SETSLOT", slot, "NODE", target.node_id)
            state.cluster.settle()
            self.before = Census.take(self.client)
            self.traffic.start_afresh()
        self.record_disturbance(f"a colleague has changed slot {slot}: {change}")

    def move_keys(self, slot: int, role: int, part_of_name: str) -> None:
        source, target = self.primary(SOURCE), self.primary(role)
        if names := [name for name in source.pipeline([["CLUSTER", "GETKEYSINSLOT", slot, 1000]])[0] if part_of_name in name]:
            source.must("MIGRATE", target.ip, target.port, "", 0, 5000, "REPLACE", "KEYS", *names)


class QuestionOperator(ColleagueOperator):
    """The colleague acts while the script waits at its first question, which is then answered with yes."""

    def consider_question(self) -> None:
        if not self.has_taken_place:
            self.change_marks()

    def attempt(self, script: str, prefix: str) -> tuple[Outcome, bool]:
        if self.has_taken_place:
            return super().attempt(script, prefix)
        outcome = self.perform(script, prefix, accepts=True)
        return outcome, bool(outcome.losses)


class OutdatedOperator(ColleagueOperator):
    """The colleague acts between the diagnosis and the script."""

    def attempt(self, script: str, prefix: str) -> tuple[Outcome, bool]:
        if not self.has_taken_place:
            self.change_marks()
        return super().attempt(script, prefix)


class PartialEvidenceOperator(MarksOperator):
    """One node has an abandoned IMPORTING mark, and the slot migrates to another. The evidence does not show all of that."""

    def collect(self) -> str:
        if self.report.counts["scripts"]:
            return super().collect()
        kind, _, role = self.plan.variant.split()
        node = self.primary({"source": SOURCE, "target": TARGET, "third": THIRD}[role])
        self.record_disturbance(f"the only evidence is the {kind} of {node.name}")
        return read_check(self, node.address) if kind == "check" else node.call("CLUSTER", "NODES")
