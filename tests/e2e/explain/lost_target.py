#!/usr/bin/env python3
"""The repair scripts if the target of a migration freezes or has been replaced.

    tests/e2e/explain/lost_target.py BUILD [SERVER]

The nodes run behind `serve`, or on loopback with the program SERVER. A case for one release is then played with that program too.
"""

import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "real/broken"))

from break_clusters import BIN, free_port
from broken_cluster import wait_until
from evidence import diagnose, read_all
from operator_shell import HERE, Operator, Outcome, PrintedRepair
from state_client import slot_of
from state_cluster import Layout, Member, real_cluster, served_cluster

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
SERVER = str(Path(sys.argv[2]).absolute()) if len(sys.argv) > 2 else ""
SLOT = slot_of("{b}")
NAMES = [f"{{b}}{number}" for number in range(20)]
PAUSE_S = 11  # the node timeout and ten seconds


def kill_script(script: subprocess.Popen[bytes]) -> None:
    if script.poll() is None:
        os.killpg(script.pid, signal.SIGKILL)
    script.wait()


def is_primary(node: Member) -> bool:
    return "master" in node.view().myself.flags


class LostTarget(unittest.TestCase):
    def open_slot(self, profile: str = "redis-7.0", replicas: tuple[int, ...] = (0, 0, 0), server: str = SERVER) -> None:
        """Opens a slot from the first node to the second. The other shards go on serving while one is down."""
        self.doCleanups()  # ends the cluster of an earlier subtest
        folder, layout = Path(self.enterContext(tempfile.TemporaryDirectory())), Layout((profile,) * 3, replicas, False, False)
        self.cluster = self.enterContext(
            real_cluster(layout, {profile: server}, folder, 9, free_port(19800)) if server else served_cluster(layout, PROGRAM, folder)
        )
        self.cluster.keys = NAMES
        self.source, self.target, self.third = self.cluster.all[:3]
        self.source.pipeline([["SET", name, "old"] for name in NAMES])
        self.target.must("CLUSTER", "SETSLOT", SLOT, "IMPORTING", self.source.node_id)
        self.source.must("CLUSTER", "SETSLOT", SLOT, "MIGRATING", self.target.node_id)
        self.operator = Operator(self.cluster, "sh")

    def first_repair(self, evidence: str = "") -> PrintedRepair:
        repair = diagnose(PROGRAM, evidence or read_all(self.cluster))["repairs"][0]
        return PrintedRepair(repair["title"], repair["script"])

    def repair(self, title: str, accepts: bool) -> Outcome:
        repair = self.first_repair()
        self.assertRegex(repair.title, title)
        return self.operator.run(repair, accepts)

    def read(self, names: list[str]) -> list[str]:
        """Follows the redirections, as a client does."""
        values = []
        for name in names:
            reply = self.source.call("GET", name)
            if reply.startswith(("-ASK", "-MOVED")) and (node := self.cluster.at(reply.split()[2])):
                reply = node.pipeline([["ASKING"], ["GET", name]])[1][0]
            values.append(reply)
        return values

    def start_and_freeze(self) -> tuple[subprocess.Popen[bytes], Path]:
        """Starts the script, and freezes the target before its MIGRATE. Returns when that has timed out."""
        folder = self.cluster.folder / "pausing"
        folder.mkdir()
        for name in ("redis-cli", "valkey-cli"):
            (folder / name).symlink_to(HERE / "stand-ins/pausing.sh")
        (folder / "real-cli").symlink_to(self.operator.cli)
        environment = self.operator.environment | {"PATH": f"{folder}:{self.operator.environment['PATH']}", "PAUSED_MIGRATE": "1"}
        log = folder / "log"
        with log.open("w") as output:
            command = ["sh", "-c", self.first_repair().script]
            script = subprocess.Popen(
                command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True
            )
        self.addCleanup(kill_script, script)
        wait_until("the script sends MIGRATE", (folder / "paused").exists, 120)
        self.assertIn("Writes to their source wait", log.read_text())
        self.target.freeze()
        (folder / "resume").touch()
        wait_until("MIGRATE times out", lambda: "has not answered MIGRATE" in log.read_text())
        return script, log

    def test_a_deletion_waits_for_a_frozen_target(self) -> None:
        """The freeze outlasts one pause, so the script must renew it."""
        self.open_slot()
        script, log = self.start_and_freeze()
        with ThreadPoolExecutor(1) as pool:
            deletion = pool.submit(self.source.pipeline, [["DEL", name] for name in NAMES[:10]])
            time.sleep(PAUSE_S + 1)
            has_waited = not deletion.done()
            self.target.bring_back()
            self.assertEqual((has_waited, deletion.result()), (True, [["1"]] * 10))
        self.assertEqual(script.wait(), 0, log.read_text())
        self.assertEqual(self.read(NAMES), ["-1"] * 10 + ["old"] * 10)

    def test_the_pause_of_a_killed_script_ends_and_the_next_attempt_asks(self) -> None:
        """Every key is deleted, so that no duplicate reveals the late copies."""
        self.open_slot()
        script, log = self.start_and_freeze()
        kill_script(script)
        self.assertIn(f'"{NAMES[0]}"', log.read_text())
        self.assertEqual(self.source.call("DEL", *NAMES), str(len(NAMES)))
        self.target.bring_back()
        self.cluster.settle()
        outcome = self.repair("Finish", accepts=False)
        self.assertRegex(" ".join(outcome.losses), "MIGRATE .* has timed out, .* clients have deleted")
        self.assertEqual((outcome.status, self.source.view().myself.owns(SLOT)), (1, True), outcome.output)

    def test_expired_keys_do_not_stop_the_move(self) -> None:
        """A transaction is refused if one of its keys has expired, although the slot still lists that key.

        Only a real server deletes such a key in MIGRATE; a simulated one leaves that to its active expiry."""
        self.open_slot(server=SERVER or str(BIN / "redis-server"))
        self.source.must("DEBUG", "SET-ACTIVE-EXPIRE", 0)
        self.source.pipeline([["PEXPIRE", name, 1] for name in NAMES[:10]])
        outcome = self.repair("Finish", accepts=False)
        self.assertEqual((outcome.status, self.read(NAMES)), (0, ["-1"] * 10 + ["old"] * 10), outcome.output)

    def test_a_full_source_finishes_or_names_the_remedy(self) -> None:
        """Redis before 7.4 then refuses every transaction."""
        self.open_slot()
        repair = self.first_repair()
        self.source.must("CONFIG", "SET", "maxmemory", 1)
        if "redis_version:7.0" not in self.source.call("INFO"):
            self.assertEqual(self.operator.run(repair, False).status, 0)
            return
        self.assertRegex(self.operator.run(repair, False).output, "Stopped: .* raise its maxmemory")
        self.assertEqual(self.source.call("DEL", NAMES[0]), "1")
        self.assertEqual([each["title"] for each in diagnose(PROGRAM, read_all(self.cluster))["repairs"] if "Finish" in each["title"]], [])

    def replace_target(self, moved: list[str], profile: str = "redis-7.0") -> Member:
        self.open_slot(profile, (0, 1, 1))
        if "valkey_version" in self.source.call("INFO"):
            self.skipTest("Valkey's promoted replica inherits the migration")
        if moved:
            self.source.must("MIGRATE", self.target.ip, self.target.port, "", 0, 5000, "KEYS", *moved)
        self.cluster.await_replication()
        self.target.crash()
        self.cluster.settle()
        return self.cluster.all[3]

    def test_a_promoted_replica_without_keys_is_confirmed(self) -> None:
        for profile in ("redis-7.0", "redis-8.6"):
            with self.subTest(profile):
                successor = self.replace_target([], profile)
                outcome = self.repair("Finish", accepts=True)
                self.assertEqual((outcome.status, successor.call("CLUSTER", "COUNTKEYSINSLOT", SLOT)), (0, "20"), outcome.output)

    def test_a_wrong_guess_changes_nothing_and_leads_to_the_successor(self) -> None:
        """The third shard has failed over later, so its primary is taken for the successor."""
        for moved, profile in ((NAMES[:10], "redis-7.0"), (NAMES[:0], "redis-8.6")):
            with self.subTest(profile):
                self.replace_target(moved, profile)
                if not moved and "redis_version:7.0" in self.source.call("INFO"):
                    self.skipTest("Redis 7.0 does not show the shard of a failed primary")
                other = self.cluster.all[4]
                other.must("CLUSTER", "FAILOVER")
                wait_until("the replica is promoted", partial(is_primary, other))
                views = self.cluster.settle()
                outcome = self.repair("Finish", accepts=True)
                self.assertEqual((outcome.status, self.cluster.views()), (1, views), outcome.output)
                self.assertTrue(self.operator.mark_holder(outcome), outcome.output)
                self.assertEqual((self.repair("Finish", accepts=True).status, self.read(NAMES)), (0, ["old"] * 20))
                self.assertTrue(self.cluster.all[3].view().myself.owns(SLOT))

    def test_one_list_is_enough_to_name_the_keys_that_a_restart_hides(self) -> None:
        self.open_slot(replicas=(0, 1, 0))
        if "valkey_version" in self.source.call("INFO"):
            self.skipTest("Valkey replicates the handover")
        self.source.must("MIGRATE", self.target.ip, self.target.port, "", 0, 5000, "KEYS", *NAMES)
        self.cluster.await_replication()
        handover = ["CLUSTER", "SETSLOT", SLOT, "NODE", self.target.node_id]
        self.target.crash_after([handover])
        for node in (self.source, self.third):
            node.must(*handover)
        self.cluster.settle()
        repair = self.first_repair(self.source.call("CLUSTER", "NODES"))
        self.assertRegex(repair.title, "Bring back")
        hidden = f"The keys of slot {SLOT} on {self.cluster.all[3].address} (20) stay hidden"
        self.assertIn(hidden, " ".join(self.operator.run(repair, False).losses))
        self.assertEqual(self.repair("Give the remaining", accepts=True).status, 0)
        self.cluster.settle()  # the source learns the new owner from a heartbeat
        self.assertEqual(self.read(NAMES), ["old"] * 20)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
