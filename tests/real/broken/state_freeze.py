"""Freezes a node just before a MIGRATE of the script, and compares the outage with that of the same freeze without a script.

A freeze can lose data by itself. The oracle excuses none of that, because the excuse would also cover the losses of the script.
Instead, the test prevents each such loss, and the run without a script shows that it has done so:

- A primary can acknowledge a write that its replica never gets. So the client pauses until the replicas are current and the node is frozen.
- A thawed primary accepts writes until it learns of its successor. So the client avoids it until the cluster has settled.
- A promoted replica of Redis lacks the marks of its primary, which hides the moved keys. So the test restores these marks before it
  reads the keys. If the source is replaced, the client leaves the open slots alone until then.
"""

import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from operator_shell import HERE, Outcome, PrintedRepair
from state_cluster import POLL_S, Member
from state_disturbed import DisturbedOperator
from state_faults import SOURCE, TARGET, THIRD
from state_oracle import Violation
from state_probe import Probe, probing

# The role of the shard whose node freezes.
VICTIMS = {"target": TARGET, "source": SOURCE, "replica of the target": TARGET, "replica of the source": SOURCE, "bystander": THIRD}
# The node is thawed as soon as the cluster serves without it, within these bounds. The node timeout is 1 s.
SHORTEST_FREEZE_S, LONGEST_FREEZE_S = 4, 15
TOLERANCE_S = 6  # an election can fail on a busy machine, and is repeated after 4 s
PROBE_PAUSE_S = 0.05


class FreezeOperator(DisturbedOperator):
    is_armed = False

    def find_victim(self) -> Member:
        role = VICTIMS[self.plan.variant]
        return self.state.replicas(role)[0] if self.plan.variant.startswith("replica") else self.primary(role)

    def uninvolved_probes(self) -> list[Probe]:
        roles = set(range(len(self.plan.shards))) - {SOURCE, TARGET, VICTIMS[self.plan.variant]}
        return [Probe(self.primary(role), PROBE_PAUSE_S) for role in sorted(roles)]

    def freeze(self, victim: Member) -> None:
        with self.traffic.lock:
            self.client.cluster.await_replication()
            self.traffic.avoided_addresses = {victim.address}
            if self.expects_failover() and self.plan.variant == "source" and "valkey" not in self.plan.layout.profiles[victim.shard]:
                self.traffic.avoided_slots = set(self.state.slots)
            victim.freeze()

    def expects_failover(self) -> bool:
        shard = self.plan.shards[VICTIMS[self.plan.variant]]
        return not self.plan.variant.startswith("replica") and self.plan.layout.replicas[shard] > 0

    def thaw_later(self, victim: Member, probes: list[Probe]) -> None:
        """Asks only an uninvolved primary, because the script can block the others."""

        def has_recovered() -> bool:
            is_owner = any(row.id == victim.node_id and row.ranges for row in probes[0].node.view().rows)
            return not (self.expects_failover() and is_owner) and all(probe.is_served for probe in probes)

        deadline = time.monotonic() + LONGEST_FREEZE_S
        try:
            time.sleep(SHORTEST_FREEZE_S)
            while time.monotonic() < deadline and not has_recovered():
                time.sleep(POLL_S)
        finally:
            victim.bring_back()
        self.client.cluster.settle()
        self.traffic.avoided_addresses = set()

    def restore_marks(self, victim: Member) -> None:
        """Changes only what the failover of the victim explains: its successor's mark, and the peer's references to it."""
        role = VICTIMS[self.plan.variant]
        if role != THIRD and self.expects_failover() and self.primary(role) is not victim:
            source, target = self.primary(SOURCE), self.primary(TARGET)
            for slot in filter(source.view().myself.owns, self.state.slots):
                if role == SOURCE and target.view().owner(slot) in ("", victim.address):  # Redis 7.0 ignores news of an imported slot
                    target.must("CLUSTER", "SETSLOT", slot, "NODE", source.node_id)
                for own_role, node, word, peer in ((TARGET, target, "IMPORTING", source), (SOURCE, source, "MIGRATING", target)):
                    named = {node_id for number, _, node_id in node.view().myself.open_slots if number == slot}
                    if named == (set() if own_role == role else {victim.node_id}):
                        node.must("CLUSTER", "SETSLOT", slot, word, peer.node_id)
        self.traffic.avoided_slots = set()

    def measure_without_script(self) -> float:
        victim, probes = self.find_victim(), self.uninvolved_probes()
        try:
            with self.traffic.running(), probing(probes):
                self.freeze(victim)
                self.thaw_later(victim, probes)
            self.restore_marks(victim)
            if violations := self.judge_script(Outcome(), []):
                raise RuntimeError(f"the freeze does harm without a script: {violations}")
        finally:
            self.traffic.disconnect()
        return max(probe.refused_s for probe in probes)

    @contextmanager
    def freezing_at_migrate(self, victim: Member, probes: list[Probe]) -> Iterator[None]:
        folder, usual, ended = self.cluster.folder / "pausing", self.environment, threading.Event()
        folder.mkdir()
        for name in ("redis-cli", "valkey-cli"):
            (folder / name).symlink_to(HERE / "stand-ins/pausing.sh")
        (folder / "real-cli").symlink_to(self.cli)
        number = self.rng.randint(1, len(self.state.slots))  # each slot needs at least one MIGRATE

        def interfere() -> None:
            while not (folder / "paused").exists():
                if ended.wait(0.05):
                    return
            try:
                self.freeze(victim)
                self.traffic.deletes = True
            finally:
                (folder / "resume").touch()
            self.record_disturbance(f"{victim.name} freezes before MIGRATE number {number}")
            self.thaw_later(victim, probes)

        self.environment = {**usual, "PATH": f"{folder}:{usual['PATH']}", "PAUSED_MIGRATE": str(number)}
        with ThreadPoolExecutor(1) as pool:
            interference = pool.submit(interfere)
            try:
                yield
            finally:
                self.environment = usual
                ended.set()
            interference.result()

    def run(self, repair: PrintedRepair, accepts_loss: bool = True) -> Outcome:
        if not self.is_armed:
            return super().run(repair, accepts_loss)
        self.is_armed = False
        victim, probes = self.find_victim(), self.uninvolved_probes()
        with probing(probes), self.freezing_at_migrate(victim, probes):
            outcome = super().run(repair, accepts_loss)
        self.restore_marks(victim)
        if not self.has_taken_place:
            self.report.violations.append(Violation("plain slot not finished", outcome.output[-400:]))
        longest = max(probes, key=lambda probe: probe.refused_s)
        text = f"{longest.node.name} refused writes for {longest.refused_s:.1f} s, and for {self.usual_outage_s:.1f} s without a script"
        self.report.log.append(text)
        if longest.refused_s > self.usual_outage_s + TOLERANCE_S:
            self.report.violations.append(Violation("longer outage", text))
        return outcome

    def repair(self) -> None:
        """After the first freeze, the cluster has the same shape, although two nodes can have exchanged their roles."""
        self.traffic.deletes = False  # until the second freeze, because a deleted key would return on the target, and MIGRATE would miss it
        self.usual_outage_s = self.measure_without_script()
        self.is_armed = True
        super().repair()
