#!/usr/bin/python3
"""The report of `slotscope serve` against redis-py, which remembers its acknowledged writes and reads them back.

tests/real/gateway/oracle.py BUILD
"""

import json
import os
import subprocess
import sys
import tempfile
import time
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path
from typing import Any

import redis  # type: ignore

# The keys with this tag belong to n1 at first.
LIST, SET, HASH, COUNTER = "{b}list", "{b}set", "{b}hash", "{b}counter"
SCENARIO = """
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "300ms", repl_diskless_sync_delay = 0 }
wait_until(function() return real_clients("reader"):measures().operations > 0 end, "5min")
report("lost", c:ledger().lost)
expect(c:ledger().lost == real_clients("writer"):ledger().lost, "all lost writes are the writer's")
expect(c:measures().without_service > "0s", "the measures have the outage")
"""


class Application:
    """Follows one shard with plain connections, so that it knows the fate of each request."""

    def __init__(self) -> None:
        self.control = self.connect(os.environ["SLOTSCOPE_CONTROL"].split(":")[1], "control")
        self.acknowledged: list[str] = []
        self.errors: list[str] = []
        self.client = self.connect(self.primary()[1], "writer")

    @staticmethod
    def connect(port: str, name: str) -> Any:
        return redis.Redis(port=int(port), host="127.0.0.1", client_name=name, decode_responses=True)

    def ask(self, line: str) -> Any:
        return self.control.execute_command("SLOTSCOPE", *line.split())

    def primary(self) -> list[str]:
        return [str(word) for word in self.ask("NODES PRIMARY OF b")[0].split()]

    def write(self, count: int) -> None:
        for _ in range(count):
            item = f"item{len(self.acknowledged)}"
            try:
                self.client.pipeline().rpush(LIST, item).sadd(SET, item).hset(HASH, item, 1).incr(COUNTER).execute()
                self.acknowledged.append(item)
            except redis.RedisError as error:
                self.errors.append(str(error))

    def recover(self) -> None:
        self.ask("WAIT HEALED")
        self.client = self.connect(self.primary()[1], "writer")

    def count_missing(self) -> int:
        reader = self.connect(self.primary()[1], "reader")
        with reader.pipeline() as pipeline:
            *collections, counter = pipeline.lrange(LIST, 0, -1).smembers(SET).hkeys(HASH).get(COUNTER).execute()
        missing = sum(len(set(self.acknowledged) - set(items)) for items in collections)
        return missing + len(self.acknowledged) - int(counter or 0)

    def run(self) -> None:
        self.write(100)
        self.ask("RESHARD b")
        self.recover()
        self.write(100)
        old = self.primary()[0]
        self.ask(f"CUT {old}")
        self.write(50)
        while self.primary()[0] == old:
            time.sleep(0.02)
        self.ask("HEAL")
        self.recover()
        self.write(100)
        self.ask("WAIT HEALED")
        self.ask("KILL PRIMARY OF b")
        self.write(1)
        self.recover()
        self.write(100)
        print(json.dumps({"acknowledged": 4 * len(self.acknowledged), "missing": self.count_missing(), "errors": self.errors}))


class Report(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def slotscope(self, *words: str, status: int = 0) -> "subprocess.CompletedProcess[str]":
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done

    def serve(self, *words: str, status: int = 0) -> tuple["subprocess.CompletedProcess[str]", Any, ElementTree.Element]:
        done = self.slotscope("serve", "--json", "report.json", "--junit", "report.xml", *words, status=status)
        return done, json.loads((self.folder / "report.json").read_text()), ElementTree.parse(self.folder / "report.xml").getroot()

    def test_lost_writes_are_those_that_cannot_be_read_back(self) -> None:
        (self.folder / "s.lua").write_text(SCENARIO)
        done, report, junit = self.serve("s.lua", "--record", "s.trace", "--", sys.executable, os.path.abspath(__file__), "--application")
        seen = json.loads(done.stdout)
        (writer,) = [client for client in report["clients"] if client["name"] == "writer"]
        self.assertGreater(seen["missing"], 0)
        self.assertEqual((writer["acknowledged_writes"], writer["lost_writes"]), (seen["acknowledged"], seen["missing"]))
        self.assertRegex(writer["losses"][0]["cause"]["text"], "^cut: ")
        self.assertRegex(writer["outages"][-1]["cause"]["text"], r"^n\d killed$")
        self.assertTrue(seen["errors"] and writer["outages"][-1]["recovered"])
        self.assertEqual([each["passed"] for each in report["expectations"]], [True, True])
        self.assertIn(f"{seen['missing']} of {seen['acknowledged']} acknowledged writes", done.stderr)
        self.assertEqual([case.get("name") for case in junit.findall(".//failure/..")], ["writer: no acknowledged write is lost"])
        self.assertIn(f"lost = {seen['missing']}", self.slotscope("run", "s.trace").stdout)

    def test_junit_cases_have_times_and_distinct_names(self) -> None:
        (self.folder / "s.lua").write_text('cluster { formed = true }\nexpect(true, "twice")\nexpect(false, "twice")\n')
        _, report, junit = self.serve("s.lua", "--chaos", "--", "sleep", "0.1", status=1)
        times = {case.get("name"): float(case.attrib["time"]) for case in junit.iter("testcase")}
        self.assertEqual([case.get("name") for case in junit.iter("testcase")], ["command", "scenario", "cluster", "no_requests", "twice"])
        self.assertEqual([case.get("name") for case in junit.findall(".//failure/..")], ["scenario", "twice"])
        self.assertTrue(0 < times["command"] <= report["duration"] + 0.001)
        self.assertEqual(float(junit[0].attrib["time"]), sum(times.values()))

    def test_a_run_that_ends_during_a_failover_is_undecided(self) -> None:
        script = 'redis-cli -c -u "$REDIS_URL" SET b 1 && redis-cli -u "$REDIS_URL" SLOTSCOPE KILL PRIMARY OF b'
        done, report, junit = self.serve("--node-timeout", "60s", "--", "sh", "-c", script)
        self.assertEqual(done.stdout, "OK\nOK\n")
        self.assertIn("undecided for 1 of 1", done.stderr)
        self.assertEqual((report["lost_writes"], report["undecided_writes"], report["command_status"]), (None, 1, 0))
        self.assertEqual(len(junit.findall(".//skipped")), 1)
        done, _, _ = self.serve("--fail-on-loss", "--node-timeout", "60s", "--", "sh", "-c", script, status=1)
        self.assertIn("1 acknowledged write is undecided", done.stderr)

    def test_a_loss_fails_the_run_although_the_key_is_deleted_afterwards(self) -> None:
        node, control = 'redis-cli -c -u "$REDIS_URL"', 'redis-cli -u "redis://$SLOTSCOPE_CONTROL" SLOTSCOPE'
        write = f"{node} SET b 0 && {control} WAIT HEALED && {node} SET b 1"
        self.serve("--fail-on-loss", "--", "sh", "-c", write)
        lose = f"{control} CUT n1 && {node} SET b 2 && {control} POWEROFF n1 && {control} HEAL && {control} WAIT HEALED"
        script = f"{write} && {lose} && {control} POWERON n1 && {control} WAIT HEALED && {node} DEL b"
        done, report, junit = self.serve("--fail-on-loss", "--node-timeout", "300ms", "--", "sh", "-c", script, status=1)
        self.assertEqual((report["status"], report["command_status"], report["lost_writes"]), (1, 0, 0))
        self.assertGreater(report["superseded_writes"], 0)
        self.assertIn("clients: no acknowledged write is lost", [case.get("name") for case in junit.findall(".//failure/..")])
        self.assertRegex(done.stderr, r"acknowledged writes? w\w+ lost\n$")

    def test_fail_on_loss_is_not_suggested_after_a_failed_wait(self) -> None:
        node, control = 'redis-cli -u "$REDIS_URL"', 'redis-cli -u "redis://$SLOTSCOPE_CONTROL" SLOTSCOPE'
        lose = f"{control} POWEROFF n1 && {control} HEAL && {control} WAIT HEALED"
        for last, status, is_suggested in (("PING", 0, True), ("WAIT 1 1", 0, False), ("WAIT 1 1", 1, False)):
            options = ["--fail-on-loss"] if status else []
            script = f"printf 'SLOTSCOPE CUT n1\\nSET b 1\\n{last}\\n' | {node} && {lose}"
            done, report, _ = self.serve(*options, "--node-timeout", "300ms", "--", "sh", "-c", script, status=status)
            self.assertEqual((report["lost_writes"], "add --fail-on-loss" in done.stderr), (1, is_suggested))


if __name__ == "__main__":
    if sys.argv[1] == "--application":
        Application().run()
    else:
        PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
        unittest.main(argv=sys.argv[:1])
