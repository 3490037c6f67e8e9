#!/usr/bin/env python3
"""A scenario that is written with a change of `slotscope explain` gives the figures that were printed for that change.
A listed change also helps with seeds that `explain` has not played.

Usage: tests/e2e/story/changes.py BUILD [FIRST_SEED [TEST...]]. THOROUGH=1 checks 100 generated runs that had harm.
"""

import itertools
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from typing import Any

from generate import Scenario, generate
from other_seeds import Outcome, holds, play_seeds

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
FIRST_SEED = int(sys.argv[2]) if len(sys.argv) > 2 else 1
RUNS = 100 if os.environ.get("THOROUGH") else 5
REPEATED_RUNS = 100 if os.environ.get("THOROUGH") else 3
FIGURES = r"(?:no outage|outage [\d.]+ s).*?(?:writes? discarded|keys? lost)(?:, \d+ at risk|; \d+ (?:keys?|writes?) at risk)?"


def cluster(options: str = "", client: str = "c:client { rate = 20 }") -> str:
    return f"local c = cluster {{ primaries = 3, replicas = 1, node_timeout = '1s', keys = 90, {options} }} {client} wait '1s'\n"


class Changes(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def slotscope(self, *arguments: str) -> str:
        done = subprocess.run([PROGRAM, *arguments], cwd=self.work, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return " ".join(done.stdout.split())

    def explain(self, script: str, *options: str) -> tuple[str, dict[str, Any]]:
        (self.work / "s.lua").write_text(script)
        text = self.slotscope("explain", "s.lua", "--json", "s.json", *options)
        return text, json.loads((self.work / "s.json").read_text())

    def changes(self, script: str) -> dict[str, dict[str, Any]]:
        return {change.get("omitted") or change["directive"]: change for change in self.explain(script)[1]["changes"]}

    def compare(self, change: dict[str, Any], rewritten: str) -> str:
        """Compares a change with the run of a scenario that has it, and returns the figures of that run's summary."""
        (self.work / "changed.lua").write_text(rewritten)
        summary = self.slotscope("run", "changed.lua", "--measures", "m.json")
        measured = json.loads((self.work / "m.json").read_text())["all"]
        self.assertAlmostEqual(change["outage_s"], measured["outage_s"], places=5, msg=change)
        self.assertEqual((change["operations_failed"], change["discarded"]), (measured["failed"], measured["discarded"]), change)
        return str(re.findall(FIGURES, summary)[-1])

    def rewrite(self, scenario: Scenario, change: dict[str, Any]) -> Scenario:
        if "directive" in change:
            for line in change["directive"].splitlines():
                scenario = scenario.with_setting(*line.split())
            return scenario
        omitted = [fault for fault in scenario.faults if abs(fault.start.time - change["time_s"]) < 1e-6]
        # A restart is a fault of its own if the server is still waiting for its replicas before a shutdown.
        early = [f for f in scenario.faults if f.kind == "shutdown" and f.undo and abs(f.undo.time - change["time_s"]) < 1e-6]
        self.assertTrue(omitted or early, change)
        if omitted:
            return scenario.without(*omitted)
        return replace(scenario, faults=[replace(fault, undo=None) if fault in early else fault for fault in scenario.faults])

    def test_generated_runs(self) -> None:
        runs = compared = printed = 0
        for seed in itertools.islice(itertools.count(FIRST_SEED), 2 * RUNS):
            scenario = generate(seed)
            text, document = self.explain(scenario.script())
            changes = document.get("changes", [])
            self.assertLessEqual(len(changes), 8)
            self.assertLessEqual(sum(change["shown"] for change in changes), 4)
            for change in changes:
                with self.subTest(seed=seed):
                    figures = self.compare(change, self.rewrite(scenario, change).script())
                    name = change.get("omitted") or change["directive"].replace("\n", ", ")
                    line = f"- {change['title']} ({name}): {figures}."
                    self.assertEqual(line in text, change["shown"], f"{line}\n{text}")
                compared, printed = compared + 1, printed + change["shown"]
            runs += bool(changes)
            if runs == RUNS:
                break
        print(f"changes: {runs} runs, {compared} changes, {printed} printed")
        self.assertEqual(runs, RUNS)
        self.assertGreaterEqual(printed, RUNS)

    def test_listed_changes_hold_with_other_seeds(self) -> None:
        runs = silent = listed = held = unconfirmed = 0
        for seed in itertools.islice(itertools.count(FIRST_SEED), 3 * REPEATED_RUNS):
            scenario = generate(seed, "migration" if runs % 3 == 0 else "compound")
            document = self.explain(scenario.script())[1]
            if "changes" not in document:
                continue
            shown = [change for change in document["changes"] if change["shown"]]
            original = Outcome.of(document, document["what_went_wrong"])
            unchanged = play_seeds(PROGRAM, scenario.script()) if shown else []
            for change in shown:
                changed = play_seeds(PROGRAM, self.rewrite(scenario, change).script())
                is_held = holds(original, Outcome.of(change), unchanged, changed)
                listed, held, unconfirmed = listed + 1, held + is_held, unconfirmed + change["rests_on_one_run"]
                if not is_held:
                    print(f"run {runs}, seed {seed}: {change['title']} does not hold; explain counted {change['seeds']}", flush=True)
            runs, silent = runs + 1, silent + (not shown)
            if runs == REPEATED_RUNS:
                break
        print(f"other seeds: {held} of {listed} listed changes hold, {unconfirmed} rest on one run; {silent} of {runs} runs list nothing")
        self.assertEqual(runs, REPEATED_RUNS)
        self.assertGreaterEqual(held, 0.9 * listed)
        self.assertLessEqual(silent, runs / 4)

    def test_a_fault_is_omitted_with_what_undoes_it(self) -> None:
        cases = [
            ("shutdown of n1", "c.n1:terminate()", "c.n1:restart { delete_data = true }"),
            ("shutdown of n1", "c.n1:call 'SHUTDOWN NOSAVE'", "c.n1:restart()"),
            ("shutdown of n1", "terminal 'redis-cli -h 10.0.0.1 shutdown'", "c.n1:restart()"),
            ("restart of n1", "c.n1:restart { delete_data = true }", ""),
            ("power loss of n1 and n2", "c.n1:power_off() c.n2:power_off()", "c.n1:restart() c.n2:restart()"),
            ("freeze of n1 or isolation of n2", "c.n1:freeze() isolate(c.n2)", "c.n1:thaw() heal()"),
            ("full disk of n1", "c.n1:fill_disk() c.n1:call 'CLUSTER BUMPEPOCH'", "c.n1:free_disk() c.n1:restart()"),
            (
                "full disk of n1 and n2",
                "c.n1:fill_disk() c.n2:fill_disk() c.n1:call 'CLUSTER BUMPEPOCH' c.n2:call 'CLUSTER BUMPEPOCH'",
                "c.n1:free_disk() c.n2:free_disk() c.n1:restart() c.n2:restart()",
            ),
        ]
        head = "profile 'valkey-9.1' "  # this version exits whenever it cannot save nodes.conf
        head += cluster(client="c:client { rate = 20 } c.n4:slow(2)")
        for name, fault, undo in cases:
            with self.subTest(fault):
                changes = self.changes(head + f"{fault} wait '4s' {undo} wait '4s'")
                change = changes[f"no {name} at {1.1 if 'shutdown' in name else 1.0} s"]
                self.assertEqual((change["outage_s"], change["operations_failed"], change["lost_keys"]), (0, 0, 0))
                self.assertEqual(sum("omitted" in each for each in changes.values()), 2)

    def test_a_fault_has_the_name_and_time_of_the_verdict(self) -> None:
        faults = ["c.n1:terminate()", "one_way(c.n1)", "isolate { c.n2, c.n6 }", "isolate(c.n1) c:add_node()", "isolate 'a'"]
        for fault in faults:
            with self.subTest(fault):
                actions = f"spawn(function() {fault} end) wait '4s' c.n4:slow(2) wait '1s'"
                changes = self.changes(cluster("zones = { 'a', 'b', 'c' }") + actions)
                named = re.findall(r"main cause was the (.*? at [\d.]+ s)", self.slotscope("run", "s.lua", "--story"))
                self.assertIn(f"no {named[0]}", changes)

    def test_an_unrelated_restart_stays(self) -> None:
        rest = "wait '3s' if c.n1:status() == 'dead' then c.n1:restart() end wait '3s' c.n1:restart() wait '4s'"
        change = self.changes(cluster() + "c.n1:kill() " + rest)["no crash of n1 at 1.0 s"]
        self.assertGreater(change["outage_s"], 0)
        self.compare(change, cluster() + rest)

    def test_a_message_fault_is_dated_by_its_own_command(self) -> None:
        targets = [("n2", "PING"), ("n3", "PING"), ("n2", "PONG")]
        drops = "".join(f"drop_message {{ from = c.n1, to = c.{to}, kind = '{kind}', after = '4s' }} wait '1s' " for to, kind in targets)
        changes = self.changes(cluster() + drops + "wait '3s' c.n3:kill() wait '3s'")
        self.assertEqual(sorted(change["time_s"] for name, change in changes.items() if "message" in name), [1, 2, 3])

    def test_the_faults_of_a_replay_block(self) -> None:
        def saved(*actions: tuple[int, str]) -> str:
            listed = ", ".join(f"{{ '{time}s', function(c) {code} end }}" for time, code in actions)
            return f"replay {{ seed = 7, actions = {{ {listed} }}, ends = '14s' }}\n" + cluster()

        first, second = [(2, "isolate(c.n2)"), (5, "heal()")], [(3, "c.n1:kill()"), (9, "c.n1:restart()")]
        changes = self.changes(saved(*sorted(first + second)))
        self.compare(changes["no isolation of n2 at 2.0 s"], saved(*second))
        self.compare(changes["no crash of n1 at 3.0 s"], saved(*first))

    def test_a_directive_survives_a_new_configuration_file(self) -> None:
        def scenario(count: int) -> str:
            conf = f"cluster-enabled yes\ncluster-node-timeout 1000\nmin-replicas-to-write {count}"
            return cluster() + f"c.n1:restart {{ conf = [[{conf}]] }} wait '15s'"

        self.compare(self.changes(scenario(2))["min-replicas-to-write 0"], scenario(0))

    def test_server_conditions_suggest_directives(self) -> None:
        large_writes = "c:client { rate = 50, value_size = 50000 }"
        cases = [
            ("appendonly yes", "lost_keys", cluster() + "c.n1:restart() wait '9s'"),
            ("stop-writes-on-bgsave-error no", "outage_s", cluster() + "c.n1:fill_disk() c.n1:call 'BGSAVE' wait '5s'"),
            ("maxmemory-policy allkeys-lru", "outage_s", cluster("maxmemory = '4mb'", large_writes) + "wait '6s'"),
        ]
        for directive, harm, script in cases:
            with self.subTest(directive):
                self.assertLess(self.changes(script)[directive][harm], self.explain(script)[1][harm] / 2)

    def test_more_memory_is_tried(self) -> None:
        client = "c:client { rate = 50, value_size = 50000, keys = 'k:{1..9999}', in_order = true }"
        for policy, fault in (("noeviction", ""), ("allkeys-lru", "c.n1:kill() wait '3s'")):
            with self.subTest(policy):
                script = cluster(f"maxmemory = '%dmb', maxmemory_policy = '{policy}'", client) + "wait '5s' " + fault
                change = self.changes(script % 5)["maxmemory 10mb"]
                self.assertTrue(change["shown"])
                self.compare(change, script % 10)

    def test_an_append_only_file_is_tried_after_a_restart_from_an_old_file(self) -> None:
        client = "c:client { rate = 50, keys = 'k:{1..9999}', in_order = true }"
        script = cluster("appendonly = %s", client) + "c.n1:call 'SAVE' wait '5s' c.n1:restart() wait '9s'"
        change = self.changes(script % "false")["appendonly yes"]
        self.assertTrue(change["shown"])
        self.compare(change, script % "true")

    def test_a_client_with_an_old_slot_map_gets_a_refresh(self) -> None:
        option = 'refresh_every = "2s"'
        script = cluster(client="c:client { rate = 20, policy = 'lettuce', timeout = '1s', %s }") + "c.n1:power_off() wait '20s'"
        change = self.changes(script % "")[option]
        self.assertTrue(change["shown"])
        self.compare(change, script % option)
        self.assertNotIn(option, self.changes(cluster() + "c.n1:power_off() wait '20s'"))

    def test_an_empty_replica_is_not_promoted(self) -> None:
        script = cluster() + "local r = c:replicas_of(c.n1)[1] r:call 'SAVE' r:kill() c.n1:kill() r:restart { %s } wait '9s'"
        self.assertIn("cluster-replica-validity-factor 0", self.changes(script % ""))
        self.assertNotIn("cluster-replica-validity-factor 0", self.changes(script % "delete_data = true"))

    def test_evicted_keys_are_the_price_of_eviction(self) -> None:
        client = "shop = c:client { rate = 50, value_size = 50000, keys = 'k:{1..9999}', in_order = true }"
        script = cluster("maxmemory = '4mb', %s", client).replace("keys = 90", "formed = true")
        script += "wait '5s' print('missing=' .. shop:ledger().lost)"
        text, document = self.explain(script % "")
        (self.work / "evicting.lua").write_text(script % "maxmemory_policy = 'allkeys-lru'")
        evicted = next(change["evicted"] for change in document["changes"] if change["directive"] == "maxmemory-policy allkeys-lru")
        self.assertIn(f"0 writes discarded and {evicted} keys evicted.", text)
        self.assertIn(f"missing={evicted} ", self.slotscope("run", "evicting.lua", "--story"))
        self.assertIn(f"0 writes discarded and {evicted} keys evicted.", self.slotscope("explain", "evicting.lua"))

    def test_a_split_brain_gets_both_remedies(self) -> None:
        def scenario(options: str) -> str:
            client = "local shop = c:client { rate = 20, keys = 'k:{1..9999}', in_order = true }"
            return cluster(options, client).replace("'1s'", "'4s'", 1) + "isolate { c.n1, shop } wait '12s' heal() wait '9s'"

        changes = self.changes(scenario(""))
        both = changes["min-replicas-to-write 1\nmin-replicas-max-lag 1"]
        self.compare(both, scenario("min_replicas_to_write = 1, min_replicas_max_lag = 1"))
        for change in (both, changes["cluster-node-timeout 2000"]):
            self.assertEqual((change["shown"], change["seeds"]["lost"]), (True, {"counted": 8, "reduced": 8}))
        self.assertTrue(self.changes(scenario("min_replicas_to_write = 1"))["min-replicas-max-lag 1"]["shown"])

    def test_a_lucky_omission_is_not_listed(self) -> None:
        script = cluster() + "link(c.n2, c.n3, { latency = '40ms' }) wait '1s' c.n4:kill() wait '1s' c.n1:power_off() wait '4s'"
        omissions = [(c["omitted"], c) for seed in "123456" for c in self.explain(script, "--seed", seed)[1]["changes"] if "omitted" in c]
        harmless = [change for name, change in omissions if "n1" not in name]
        self.assertTrue(any(change["seeds"] for change in harmless), "no seed is lucky")
        self.assertEqual([change for change in harmless if change["shown"]], [])
        self.assertEqual(sum(change["shown"] for _, change in omissions), 6)

    def test_a_fault_far_from_the_outage_is_not_tried(self) -> None:
        changes = self.changes(cluster() + "c.n4:slow(2) wait '1s' c.n4:slow(1) wait '9s' c.n1:kill() wait '5s' c.n4:slow(2) wait '1s'")
        self.assertEqual([name for name in changes if name.startswith("no ")], ["no crash of n1 at 11.0 s"])

    def test_no_timeout_is_tried_for_an_open_slot(self) -> None:
        opened = "c.n2:call('CLUSTER SETSLOT 0 IMPORTING ' .. c.n1:id()) wait '1s' c.n1:kill() wait '9s'"
        text, document = self.explain(cluster() + opened)
        self.assertRegex(text, "has not ended.*left a slot open")
        self.assertNotIn("cluster-node-timeout", str(document["changes"]))

    def test_advice_that_no_other_seed_can_check_says_so(self) -> None:
        text, document = self.explain(cluster() + "c.n5:kill() wait(math.random(1000, 2000) .. 'ms') c.n1:kill() wait '4s'")
        unconfirmed = [change["title"] for change in document["changes"] if change.get("rests_on_one_run")]
        self.assertEqual(unconfirmed, ["n1 keeps running"])
        self.assertEqual(text.count("This advice rests on one run."), 1)

    def test_useless_changes_are_named(self) -> None:
        text = self.explain(cluster() + "c.n1:fill_disk() c.n1:call 'CONFIG SET appendonly yes' wait '5s'")[0]
        self.assertIn("Tried without a reliable improvement: 1 setting. Another remedy may still help", text)
        self.assertIn("(stop-writes-on-bgsave-error no): It made no clear improvement.", text)

    def test_a_repair_without_loss_does_not_abandon_data(self) -> None:
        reshard = "c:reshard { slots = 600, from = c.n2, to = c.n1, background = true } wait '150ms' c.n2:freeze() wait '12s' c.n2:thaw()"
        head = "profile { name = 'redis-8.6', rules = { ['bus-after-replies'] = false } } " + cluster().replace("keys = 90", "keys = 20000")
        text = self.explain(head + reshard + " wait '9s'")[0]
        self.assertRegex(text, r"Cancel migrating[^.]* Tested: it takes [\d.]+ m?s\. It loses no key of this run\.")
        self.assertNotIn("abandons data", text)

    def test_a_change_is_dropped_if_the_script_fails_or_hangs(self) -> None:
        for check in ("assert(c.n1:status() == 'dead')", "while c.n1:status() ~= 'dead' do wait '1s' end"):
            changes = self.changes(cluster() + f"c.n1:kill() wait '1s' c.n2:kill() {check} wait '3s'")
            self.assertEqual([name for name in changes if name.startswith("no ")], ["no crash of n2 at 2.0 s"])

    def test_among_many_faults_the_harmful_one_is_tried(self) -> None:
        harmless = "for i = 1, 9 do c.n4:slow(2) wait '100ms' c.n4:slow(1) wait '100ms' end wait '1.2s' "
        changes = self.changes(cluster() + harmless + "c.n1:kill() wait '4s' " + harmless)
        self.assertEqual(len(changes), 8)
        self.assertTrue(changes["no crash of n1 at 4.0 s"]["shown"])

    def test_a_run_without_clients_compares_unserved_slots(self) -> None:
        changes = self.changes(cluster(client="") + "c.n5:kill() wait '1s' c.n1:kill() wait '9s'")
        self.assertLess(changes["no crash of n5 at 1.0 s"]["unserved_s"], 4)

    def test_where_nothing_is_tried(self) -> None:
        crash = cluster() + "c.n1:kill() wait '5s' c.n1:restart() wait '9s'"
        self.assertNotIn("changes", self.explain(cluster())[1])
        self.assertNotIn("changes", self.explain(crash, "--at", "3s")[1])
        self.slotscope("run", "s.lua", "--trace", "s.trace")
        self.assertRegex(self.slotscope("explain", "s.trace"), "is healthy.*What went wrong.*Nothing was tried")

    def test_a_costly_run_waits_for_the_option(self) -> None:
        costly = cluster() + "c.n1:call 'SETRANGE b 140000000 x' c.n2:kill() wait '1s'"
        text, document = self.explain(costly)
        self.assertEqual((document["changes_not_tried"], document["changes"]), ("costly", []))
        self.assertIn("--try-changes", text)
        requested = self.explain(costly, "--try-changes")[1]
        self.assertNotIn("changes_not_tried", requested)
        self.assertTrue(all(tally["counted"] == 1 for change in requested["changes"] for tally in change["seeds"].values()))

    def test_a_hundred_nodes_get_three_seeds_without_the_option(self) -> None:
        self.assertEqual(self.slotscope("explain", "rack-cut", "--seed", "5").count("in 3 of 3 seeds"), 2)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
