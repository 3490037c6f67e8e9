#!/usr/bin/env python3
"""Likely mistakes in a scenario give a warning with their line, and correct code gives none.

tests/e2e/cli/lua_warnings.py BUILD
"""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
IS_NPM = PROGRAM.resolve().suffix == ".cjs"
ROOT = Path(__file__).resolve().parents[3]
START = "local c = cluster { formed = true } local app = c:client { rate = 0 }"
REJECT_SURPLUS = {"cut", "one_way", "isolate", "firewall", "freeze", "fill_disk", "slow_disk"}
MISTAKES = {
    'wait("1ms", "2ms")': "wait takes one argument, but has 2",
    'c:get("a", "b")': "get takes one argument",
    'app:stop "5s"': "stop takes no arguments",
    'expect(c.n1:role(), "replica")': "every value of role",
    'expect(c:owner(slot_of "a") ~= "n1")': "never equals a string",
    'c:set("a", 1, { ex = 1 }) expect(c:get "a" == "1")': "set ignores",
    'c:set("a", ("x"):gsub("x", "y")) expect(c:get "a" == "y")': "set ignores",
    'c:set("a", 1, "EX", "1s")': "set failed: ERR",
    "cut(c.n2, c.n1:primary()) heal()": "second side of cut is nil",
    "one_way(c.n2, nil) heal()": "second side of one_way is nil",
    'c:client { keys = "user:{1-100}" }': "{1..100}",
    'c:client { keys = "user:{5-9}" }': "{5..9}",
    'expect(c.nodes[1]:role(), "replica")': "every value of role",
    'c:set("n", 1) print(c:get("n") == 1)': '"1" does not equal the number 1',
    'expect(c:get "n" ~= 2, "changed")': '"2" does not equal the number 2',
    'expect(c.n1:role() == "replica" or "primary")': "always true",
    "if c:owner(0) == c.n2 or c.n3 then end": "always true",
    "wait_until(function() return #c.nodes == 1 or 2 or 3 end)": "always true",
    'expect("slot 0 is served", nil)': "its condition is a text",
    'assert("slot 0 is served", false)': "its condition is a text",
    "wait_until(function() return c.converged end)": "returned a function",
    'figure { "chart", show = "latancy" }': 'did you mean "latency"',
}
CORRECT = [
    'c:set("a", 1) print(#c:get "a" == 1, tonumber(c:get "a") == 1, c:get "a" == 1 .. "", 1 + c:get "a" == 2)',
    'local x = 1 print(x == 1 or 2 == x, x == 1 and "a" or "b", x == 2 or x, x == c.n1 or c.n2:role() == "primary")',
    'report("value", c:get "a" or "none") report("two results", ("x"):gsub("x", "y"))',
    'wait(math.max(1, 2) .. "ms") -- wait(1, 2)',
    "wait_until(function() local a, b = 1, 2 return a, b, 3 end)",
    "local function find(a, b) return a, b end find(1, 2)",
    "for _, node in ipairs { print } do node(1, 2) end",
    "local t = { go = print, now = print } function t:stop(a) return a end t:stop(1) t:go(1) t.now(1)",
    'expect(c.n1:role() == "primary", "role") expect("" .. c:owner(0) == "n1") expect(c:owner(0), "served")',
    'cut(c.n1) heal() c:client { keys = "{1-2}:{1..9}" } c:set("a", 1, nil)',
    'figure { "chart", show = "later" } report("later", 1)',
    'expect(c.n1:sees(c.n2), "n1 knows n2") expect("of " .. c[1]:owner(0) == "of n1")',
    'c:client { keys = "orders:{2024-12}" } figure { "cluster", keys = "{7:42}:cart" }',
]


def run(*arguments: object) -> "subprocess.CompletedProcess[str]":
    return subprocess.run([PROGRAM, "run", "--quiet", *map(str, arguments)], capture_output=True, text=True, check=False)


def run_lines(lines: list[str]) -> "subprocess.CompletedProcess[str]":
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "a.lua"
        path.write_text("\n".join([START, *lines]))
        return run(path)


class Warnings(unittest.TestCase):
    def warnings_of(self, lines: list[str]) -> dict[str, str]:
        """By the text of the line that each one names."""
        result = run_lines(lines)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return {lines[int(number) - 2]: text for number, text in re.findall(r"a\.lua:(\d+): warning: (.*)", result.stderr)}

    def test_mistakes(self) -> None:
        found = self.warnings_of(list(MISTAKES))
        for line, words in MISTAKES.items():
            self.assertIn(words, found.get(line, ""), line)

    def test_correct_code(self) -> None:
        self.assertEqual(self.warnings_of(CORRECT), {})

    def test_options_of_set(self) -> None:
        lines = [
            'c:set("a", 1, "EX", 1) expect(app:set("a", 2, "nx") == nil) expect(c:get "a" == "1")',
            'wait "2s" expect(c:get "a" == nil)',
        ]
        self.assertEqual(self.warnings_of(lines), {})

    def test_every_declared_function(self) -> None:
        """A new function needs its name in lua/syntax/mistakes.c."""
        most: dict[str, int] = {}
        unlimited = 20
        declarations = (ROOT / "lua/api/slotscope.d.lua").read_text()
        for owner, name, parameters in re.findall(r"^function (\w+:)?(\w+)\((.*)\) end", declarations, re.MULTILINE):
            count = unlimited if "..." in parameters or name in REJECT_SURPLUS else len(parameters.split())
            call = f"c:{name}" if owner else name
            most[call] = max(most.get(call, 0), count)
        self.assertGreater(len(most), 100)
        allowed = [f"if false then {call}({','.join('1' * count)}) end" for call, count in most.items()]
        surplus = [f"if false then {call}({'1,' * count}1) end" for call, count in most.items() if count < unlimited]
        self.assertEqual(self.warnings_of(allowed), {})
        for part in (surplus[::2], surplus[1::2]):  # a run prints at most 100
            self.assertEqual(list(self.warnings_of(part)), part)

    def test_shipped_scenarios(self) -> None:
        """Some show an operation that fails. Without THOROUGH, only the source and the start are checked."""
        for path in sorted(ROOT.glob("scenarios/**/*.lua")):
            solved = ["--set", "solve=true"] if path.name == "night.lua" else []  # an exam fails until somebody repairs the cluster
            needs_program = path.parent.name == "assignment"  # tests/e2e/assignment plays it with one
            options = [*solved, *([] if os.environ.get("THOROUGH") and not needs_program else ["--until", "1us"])]
            if IS_NPM and path.name == "large-cluster.lua" and not options:  # its page states this limit, and the smaller run
                self.assertIn("out of memory", run(path).stderr)
                options = ["--set", "shards=100", "--set", "crashes=33"]
            result = run(path, *options)
            self.assertNotEqual(result.returncode, 2, result.stderr)
            self.assertNotRegex(result.stderr, r"warning: (?!\w+( of \w+)? failed)")

    def test_errors_name_the_mistake(self) -> None:
        for line, words in {
            "isolate(c.n1, c.n2)": "write isolate { c.NODE, c.OTHER }",
            'figure { "cluster", c, show = "probes" }': "five actors and a key",
            'figure { "queue", c, show = "arrivals" }': "compares two nodes",
            'report("a", 1) figure { "chart", show = "a", over = "x" }': "list rising numbers",
            'print("failed: " + 3)': '"failed: " .. count',
            'print("owner " + c.n1)': "join text with two dots",
            "c.nodes[0]:kill()": "a nil value; lists begin at 1",
            "local first = c:primaries()[0] first:kill()": "lists begin at 1",
            "for i = 0, 2 do c.nodes[i]:kill() end": "lists begin at 1",
            "cut(c.nodes[0])": "not nil; lists begin at 1",
            "c.nodes[99]:kill()": "the list has no such entry",
            'expect("served", c:owner(0) == c.n1)': "swap the arguments",
            'expect("served", false)': "swap the arguments",
            "cut(c.n1, c.n2, c.n3)": "cut takes two sides",
            'cut(c.n1, c.n2, "5s")': "does not take a duration",
            'exercise { "a", question = "?", answer = true }': "answer must be a string",
            'beat "A." knob { "a", "?", choices = { c.n1, c.n2 }, start = c.n1, solution = c.n2, run = print }': "not a node",
        }.items():
            self.assertIn(words, run_lines([line]).stderr)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
