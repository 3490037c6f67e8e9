#!/usr/bin/env python3
"""`run TRACE --lua` writes a scenario that runs: for long operations, and for 6 random scenarios (300 with THOROUGH=1).

tests/e2e/cli/trace_to_lua.py BUILD
"""

import os
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
THOROUGH = bool(os.environ.get("THOROUGH"))
PROFILES = ["redis-7.0", "redis-8.6", "valkey-9.1"]
SETTINGS = ["keys = 300", "appendonly = true", "zones = 3", 'requirepass = "secret", masterauth = "secret"']
FAULTS = ["A:kill()", "A:restart()", "A:restart { wipe = true }", "A:freeze()", "A:terminate()", "A:fill_disk()", "cut(A, B)", "heal()"]
COMMANDS = ["A:failover()", "A:forget(B)", "A:replicate(B)", 'A:call "CLUSTER RESET HARD"', 'c:set("a", 1, "EX", 1)']
# These can fail without a fault, so their results are assigned.
OPERATIONS = [
    'local _ = c:reshard { slots = 20, to = c.n2, background = true, pace = "50ms" }',
    "local _ = c:move_slot(7, c.n3, { dies_after = 9 })",
    "local _ = c:add_node(node {})",
    "local _ = c:del_node(A)",
    "local _ = c:replace(A)",
    "local _ = c:rolling_restart { background = true }",
    "local _ = c:check()",
    "local _ = c:fix()",
]
STATE = '\nfor _, n in ipairs { c.n1, c.n2, c.n3 } do report(n.name, "=" .. n:slots() .. "/" .. n:admin "DBSIZE" .. "/" .. now():ms()) end'


def random_scenario(seed: int) -> str:
    draw = random.Random(seed)
    settings = ", ".join(each for each in SETTINGS if draw.random() < 0.2)
    lines = [f'profile "{PROFILES[seed % 3]}"', f'local c = cluster {{ replicas = 1, node_timeout = "1s", formed = true, {settings} }}']
    for _ in range(6):
        a, b = draw.sample(range(1, 7), 2)
        lines.append(f"pcall(function() local A, B = c.n{a}, c.n{b} {draw.choice(FAULTS + COMMANDS + OPERATIONS)} end)")
        lines.append(f'wait "{draw.choice(["0s", "10ms", "500ms", "3s"])}"')
    return "\n".join(lines)


class Conversion(unittest.TestCase):
    def call(self, *arguments: str) -> str:
        result = subprocess.run([PROGRAM, "run", *arguments], capture_output=True, text=True, check=False)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def play(self, source: str, *options: str) -> str:
        Path("a.lua").write_text(source)
        return self.call("a.lua", *options)

    def convert(self, source: str) -> str:
        self.play(source, "--quiet", "--trace", "a.trace")
        return self.call("a.trace", "--lua")

    def test_operations_end_in_the_same_state(self) -> None:
        cases = [
            ("keys = 20000", "c:scale { primaries = 4 }"),
            ("replicas = 1", f'{OPERATIONS[0]} wait "2s" c:rolling_restart()'),
            ('keys = 500, requirepass = "secret"', 'c:scale { primaries = 4, pace = "1ms" }'),
            ("keys = 0", "for _, n in ipairs(c.nodes) do n:delslotsrange(0, 5460) end c:fix()"),
        ]
        for options, operation in cases if THOROUGH else cases[:2]:
            with self.subTest(operation):
                source = f'local c = cluster {{ formed = true, node_timeout = "1s", {options} }} {operation} wait "1s"'
                converted = self.convert(source)
                self.assertLess(len(converted), 100_000)
                first, second = ([word for word in self.play(each + STATE).split() if word.count("/") == 2] for each in (source, converted))
                self.assertGreaterEqual(len(first), 3)
                self.assertEqual(first, second)

    def test_killed_reshard_stops_at_the_same_slot(self) -> None:
        source = 'local c = cluster { formed = true } c:reshard { slots = 20, to = c.n2, dies_after = 87 } wait "1s"'
        check = '\nexpect(c.n2:slots() == 5462 + 13 and c.n3:call("CLUSTER NODES"):find("[10926->", 1, true))'
        for each in (source, self.convert(source)):
            self.play(each + check, "--quiet")

    def test_keys_left_behind_are_not_moved(self) -> None:
        source = """local c = cluster { formed = true } c:set("{06S}a", 1) c:set("{06S}b", 1)
            local from, to = c.n1:connect(), c.n2:connect()
            to:call("CLUSTER", "SETSLOT", 0, "IMPORTING", c.n1:id()) from:call("CLUSTER", "SETSLOT", 0, "MIGRATING", c.n2:id())
            from:call("MIGRATE", c.n2.ip, c.n2.port, "", 0, 1000, "KEYS", from:call("CLUSTER GETKEYSINSLOT 0 1")[1])
            from:call "CLUSTER GETKEYSINSLOT 0 1" to:call("CLUSTER", "SETSLOT", 0, "NODE", c.n2:id())"""
        for each in (source, self.convert(source)):
            self.play(each + '\nexpect(c.n2:call "DBSIZE" == 1)', "--quiet")

    def test_random_scenarios(self) -> None:
        for seed in range(300 if THOROUGH else 6):
            with self.subTest(seed=seed):
                self.play(self.convert(random_scenario(seed)), "--quiet")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
