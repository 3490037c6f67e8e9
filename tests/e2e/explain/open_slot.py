#!/usr/bin/env python3
"""The script that finishes a plain open slot, behind `serve` and while a client writes: tests/e2e/explain/open_slot.py BUILD

It asks nothing, and survives a signal at each call of redis-cli. The two signals take turns, and THOROUGH=1 sends both at each call.
"""

import itertools
import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import ExitStack
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "real/broken"))

from broken_cluster import TIMEOUT_S
from evidence import diagnose, read_all
from state_client import Key, slot_of
from state_cluster import Layout, served_cluster
from state_faults import Plan, State
from state_oracle import CHANGE_LOST, DELETION_UNDONE, Census, find_harm, judge
from state_repair import Report, StateOperator

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
# At call number CALL, this sends the signal to the whole script, as a terminal does, and then goes on.
SIGNALLING_CLI = """#!/bin/sh
echo >>"$HOME/calls"
[ "$(wc -l <"$HOME/calls")" != "$CALL" ] || kill -s "$SIGNAL" 0
exec "$REAL_CLI" "$@"
"""
# This partitions a node from the others just before the script pauses its import.
CUTTING_CLI = """#!/bin/sh
case $* in *STABLE) "$REAL_CLI" -p {control} SLOTSCOPE CUT {node} >/dev/null ;; esac
exec "$REAL_CLI" "$@"
"""
# The repair "Cancel migrating" of release 1.2, with the pause that a loaded machine gives it.
CANCEL = """(
  at() {{ node=$1; shift; redis-cli -h "${{node%:*}}" -p "${{node##*:}}" "$@"; }}
  at {source.address} CLUSTER SETSLOT {slot} STABLE
  sleep 2
  for key in $(at {target.address} CLUSTER GETKEYSINSLOT {slot} 1000 | grep -a counter); do
    at {target.address} MIGRATE {source.ip} {source.port} "$key" 0 5000 REPLACE
  done
  at {source.address} CLUSTER SETSLOT {slot} MIGRATING {target.node_id}
  echo 'All steps have succeeded.'
)"""


class OpenSlot(unittest.TestCase):
    def open_cluster(self, stack: ExitStack, stage: str = "partly-moved") -> None:
        plan = Plan(1, Layout(("redis-7.0",) * 3, (0, 0, 0), False, True), (0, 1, 2), (stage,), (), 0)
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.state = State(plan, stack.enter_context(served_cluster(plan.layout, PROGRAM, folder)))
        self.state.build()

    def create_operator(self, stack: ExitStack) -> StateOperator:
        operator = StateOperator(self.state.client, PROGRAM, Report(self.state.plan))
        stack.callback(operator.traffic.disconnect)
        return operator

    def reopen(self) -> None:
        """Starts to move the slot back, unless it is still open."""
        slot, views = self.state.slots[0], self.state.cluster.views()
        if not any(view.myself.open_slots for view in views.values()):
            source, target = sorted(self.state.cluster.all[:2], key=lambda node: not views[node].myself.owns(slot))
            self.state.migrate(source, target, slot, "partly-moved")

    def script(self) -> str:
        repairs = diagnose(PROGRAM, read_all(self.state.cluster))["repairs"]
        self.assertEqual([repair["title"] for repair in repairs], [f"Finish migrating slot {self.state.slots[0]}"])
        return str(repairs[0]["script"])

    def run_with(
        self, operator: StateOperator, script: str, programs: dict[str, str], **variables: str
    ) -> subprocess.CompletedProcess[str]:
        """Runs the script in a process group of its own, with these shell scripts in place of the programs of the same names."""
        folder = self.state.cluster.folder / "programs"
        folder.mkdir(exist_ok=True)
        for name, text in programs.items():
            (folder / name).write_text(text)
            (folder / name).chmod(0o755)
        variables |= {"PATH": f"{folder}:{operator.environment['PATH']}", "REAL_CLI": operator.cli}
        return subprocess.run(
            ["sh", "-c", f"trap : HUP TERM; {script}; exit"], env=operator.environment | variables, stdin=subprocess.DEVNULL,
            capture_output=True, text=True, start_new_session=True, preexec_fn=default_signals, check=False,
        )

    def miss_change_of_owner(self, stack: ExitStack, stage: str) -> None:
        """Moves the slot from the first node to the third while the second imports it."""
        self.open_cluster(stack, "importing")
        cluster, slot = self.state.cluster, self.state.slots[0]
        first, target, owner = cluster.all
        self.state.migrate(first, owner, slot, "moved")
        for node in (owner, first):
            node.must("CLUSTER", "SETSLOT", slot, "NODE", owner.node_id)
        time.sleep(TIMEOUT_S)  # for a heartbeat of the first owner
        if stage == "partly-moved":
            self.state.migrate(owner, target, slot, stage)
        self.assertEqual(cluster.settle()[target].owner(slot), first.address)

    def test_a_signal_at_any_call_harms_no_key(self) -> None:
        with ExitStack() as stack:
            self.open_cluster(stack)
            operator = self.create_operator(stack)
            cluster, client = self.state.cluster, self.state.client
            for call in itertools.count(1):
                for name in ("HUP", "TERM") if os.environ.get("THOROUGH") else [("HUP", "TERM")[call % 2]]:
                    self.reopen()
                    client.write([Key(f"{self.state.tags[0]}new")])
                    before, script = Census.take(client), self.script()
                    (cluster.folder / "calls").write_text("")
                    with operator.traffic.running():
                        done = self.run_with(operator, script, {"redis-cli": SIGNALLING_CLI}, CALL=str(call), SIGNAL=name)
                    operator.traffic.read_all()
                    after = Census.take(client)
                    self.assertEqual(judge(find_harm(before, after, True) + operator.traffic.harm, [], before, after), [], done)
                    self.assertNotIn("At stake", done.stdout)
                    owner = next(node for node, view in after.views.items() if view.myself.owns(slot_of(self.state.tags[0])))
                    has_moved = not before.views[owner].myself.owns(self.state.slots[0])
                    self.assertFalse(has_moved and after.open_at(self.state.slots[0]), "the handover is half done")
                    if (cluster.folder / "calls").read_text().count("\n") < call:
                        self.assertEqual((done.returncode, has_moved, call > 20), (0, True, True), done)
                        return
                    self.assertEqual((done.returncode, "All steps" in done.stdout), (1, False), done)
                    self.assertIn("Stopped: interrupted by a signal", done.stderr)

    def test_a_target_that_missed_a_change_of_owner_rejects_an_outdated_claim(self) -> None:
        """Such a target has the not-claiming bit set, so a delayed heartbeat after the handover would delete the keys."""
        for stage in ("importing", "partly-moved"):
            with self.subTest(stage), ExitStack() as stack:
                self.miss_change_of_owner(stack, stage)
                cluster, slot = self.state.cluster, self.state.slots[0]
                first, target, _ = cluster.all
                operator = self.create_operator(stack)
                outcome = operator.perform(self.script(), "finish", accepts=False)
                self.assertEqual((outcome.status, operator.report.violations), (0, []), outcome.output)

                keys = target.digests()
                first.pipeline([["CLUSTER", verb, slot] for verb in ("DELSLOTS", "ADDSLOTS")])
                time.sleep(TIMEOUT_S)
                self.assertEqual([node for node, view in cluster.settle().items() if view.myself.owns(slot)], [target])
                self.assertEqual(target.digests(), keys)

    def test_a_paused_import_resumes_if_no_heartbeat_arrives(self) -> None:
        """Without the IMPORTING mark, the keys that have moved would stay hidden. The script's minute passes without any sleep."""
        for sleep, reason in (("", "has not accepted"), ("kill -s TERM 0", "interrupted by a signal")):
            with self.subTest(reason), ExitStack() as stack:
                self.miss_change_of_owner(stack, "partly-moved")
                cluster, slot = self.state.cluster, self.state.slots[0]
                _, target, owner = cluster.all
                operator = self.create_operator(stack)
                assert cluster.control
                cutting_cli = CUTTING_CLI.format(control=cluster.control.socket.getpeername()[1], node=target.name)
                done = self.run_with(operator, self.script(), {"redis-cli": cutting_cli, "sleep": f"#!/bin/sh\n{sleep}\n"})
                self.assertRegex(done.stderr, f"Stopped: .*{reason}", done)
                self.assertEqual((done.returncode, target.view().myself.open_slots), (1, {(slot, "<", owner.node_id)}), done)

                cluster.control.call("SLOTSCOPE", "HEAL")
                cluster.settle()
                outcome = operator.perform(self.script(), "finish", accepts=False)
                self.assertEqual((outcome.status, operator.report.violations), (0, []), outcome.output)

    def test_the_client_notices_a_cancelled_migration(self) -> None:
        with ExitStack() as stack:
            self.open_cluster(stack)
            operator = self.create_operator(stack)
            source, target = self.state.cluster.all[:2]
            operator.perform(CANCEL.format(source=source, target=target, slot=self.state.slots[0]), "cancel", accepts=False)
            self.assertTrue({violation.kind for violation in operator.report.violations} & {CHANGE_LOST, DELETION_UNDONE})


def default_signals() -> None:
    """A shell cannot trap a signal that was ignored at its start, as under nohup."""
    for number in (signal.SIGHUP, signal.SIGTERM):
        signal.signal(number, signal.SIG_DFL)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
