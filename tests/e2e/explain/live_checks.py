#!/usr/bin/env python3
"""What the script that finishes a migration checks on the live cluster, behind `serve`: tests/e2e/explain/live_checks.py BUILD"""

import re
import sys
import tempfile
import unittest
from contextlib import ExitStack
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "real/broken"))

from evidence import diagnose, read_all
from operator_shell import Operator, Outcome, PrintedRepair
from state_client import slot_of
from state_cluster import Layout, Member, served_cluster

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
SLOT = slot_of("{b}")
CROWD = 1500  # more keys than the script lists at once
# Logs the size of each reply, and makes the script believe that each call takes three seconds.
LOGGING_CLI = """#!/bin/sh
reply=$("{cli}" "$@"); result=$?
echo ${{#reply}} >>"$HOME/sizes"
printf '%s\\n' "$reply"; exit $result
"""
SLOW_DATE = """#!/bin/sh
echo $((3 * $(cat "$HOME/sizes" 2>/dev/null | wc -l)))
"""


class LiveChecks(unittest.TestCase):
    def open_slot(self, names: list[str], profile: str = "redis-7.0") -> None:
        """Opens a slot with these keys from the first node to the second, and prints its script."""
        stack = self.enterContext(ExitStack())
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.cluster = stack.enter_context(served_cluster(Layout((profile,) * 3, (0, 0, 0), False, True), PROGRAM, folder))
        self.source, self.target, self.third = self.cluster.all
        self.source.pipeline([["SET", name, "source"] for name in names])
        self.mark(self.target)
        self.operator = Operator(self.cluster, "sh")
        self.script = diagnose(PROGRAM, read_all(self.cluster))["repairs"][0]["script"]

    def mark(self, target: Member) -> None:
        target.must("CLUSTER", "SETSLOT", SLOT, "IMPORTING", self.source.node_id)
        self.source.must("CLUSTER", "SETSLOT", SLOT, "MIGRATING", target.node_id)

    def run_script(self, accepts: bool = False) -> Outcome:
        return self.operator.run(PrintedRepair("", self.script), accepts)

    def count(self, node: Member) -> int:
        return int(node.call("CLUSTER", "COUNTKEYSINSLOT", SLOT))

    def last_key(self) -> str:
        return self.source.pipeline([["CLUSTER", "GETKEYSINSLOT", SLOT, CROWD]])[0][-1]

    def assert_stops_unchanged(self, reason: str) -> None:
        views = self.cluster.views()
        outcome = self.run_script(accepts=True)
        self.assertEqual((outcome.status, outcome.losses, self.cluster.views()), (1, [], views), outcome.output)
        self.assertRegex(outcome.output, f"Stopped: .*{reason}")
        self.assertNotIn("ERR", outcome.output)

    def test_an_outdated_diagnosis_changes_nothing(self) -> None:
        self.open_slot(["{b}1"])
        self.mark(self.third)
        self.assert_stops_unchanged(f"migrates slot {SLOT} to node {self.third.node_id}")
        for node in self.cluster.all:
            node.must("CLUSTER", "SETSLOT", SLOT, "STABLE")
        self.assert_stops_unchanged("is no longer open")

    def test_a_primary_that_the_script_does_not_know_stops_it(self) -> None:
        self.open_slot(["{b}1"])
        self.script = self.script.replace(f" {self.third.address}", "")
        self.assert_stops_unchanged(f"{self.third.address} is a working primary")

    def test_replies_are_small_and_progress_is_shown(self) -> None:
        self.open_slot([f"{{b}}{number:0500}" for number in range(CROWD)])
        for name, text in (("redis-cli", LOGGING_CLI.format(cli=self.operator.cli)), ("date", SLOW_DATE)):
            (self.operator.tools / name).unlink(missing_ok=True)
            (self.operator.tools / name).write_text(text)
            (self.operator.tools / name).chmod(0o755)
        outcome = self.run_script()
        self.assertEqual((outcome.status, outcome.losses, self.count(self.target)), (0, [], CROWD), outcome.output)
        self.assertIn(max(map(int, (self.cluster.folder / "sizes").read_text().split())), range(10_000, 110_000))
        self.assertRegex(outcome.output, rf"(?s)Searching node \d of 3.*Checking slot {SLOT}.*\d+ keys of slot {SLOT} remain")

    def test_migrate_times_out_after_a_quarter_of_the_shortest_node_timeout(self) -> None:
        self.open_slot(["{b}1"])
        for node, timeout in zip(self.cluster.all, (9000, 8000, 4000), strict=True):
            node.must("CONFIG", "SET", "cluster-node-timeout", timeout, "slowlog-log-slower-than", 0, "slowlog-max-len", 10**5)
        self.assertEqual(self.run_script().status, 0)
        self.assertIn(f"MIGRATE 127.0.0.1 {self.target.port}  0 1000 KEYS", " ".join(self.source.pipeline([["SLOWLOG", "GET", -1]])[0]))

    def test_a_duplicate_beyond_the_first_keys_is_not_overwritten_without_a_question(self) -> None:
        self.open_slot([f"{{b}}{number}" for number in range(CROWD)])
        name = self.last_key()
        self.target.pipeline([["ASKING"], ["SET", name, "target"]])
        outcome = self.run_script()
        self.assertEqual((outcome.status, len(outcome.losses)), (1, 1), outcome.output)
        self.assertRegex(outcome.output, rf'(?s)Moving .*such as "{re.escape(name)}", of slot')
        self.assertEqual([node.pipeline([["ASKING"], ["GET", name]])[1] for node in (self.source, self.target)], [["source"], ["target"]])
        self.assertEqual(self.run_script(accepts=True).status, 0)
        self.assertEqual((self.target.call("GET", name), self.count(self.target)), ("source", CROWD))

    def test_a_big_key_beyond_the_first_keys_stays(self) -> None:
        self.open_slot([f"{{b}}{number}" for number in range(CROWD)])
        name = self.last_key()
        self.source.must("SETRANGE", name, 6_000_000, "x")
        outcome = self.run_script(accepts=True)
        self.assertRegex(outcome.output, r"(?s)Moving .*Stopped: the key .* could cause a failover")
        self.assertEqual(self.source.call("EXISTS", name), "1")

    def test_an_atomic_migration_gets_one_sentence(self) -> None:
        for profile in ("redis-8.6", "valkey-9.1"):
            with self.subTest(profile):
                self.open_slot(["{b}1"], profile)
                # A node refuses to begin an atomic migration while it has an open slot, so the script is outdated too.
                for node in self.cluster.all:
                    node.must("CLUSTER", "SETSLOT", SLOT, "STABLE")
                slot = slot_of("{foo}")
                self.third.pipeline([["SET", f"{{foo}}{number}", 1] for number in range(100)])
                self.third.must("CONFIG", "SET", "rdb-key-save-delay", 500_000)
                if profile == "redis-8.6":
                    self.assertRegex(self.target.call("CLUSTER", "MIGRATION", "IMPORT", slot, slot), "^[0-9a-f]{40}$")
                else:
                    self.third.must("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", slot, slot, "NODE", self.target.node_id)
                self.assert_stops_unchanged("takes part in an atomic slot migration")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
