#!/usr/bin/env python3
"""A natural guess at the scenario API works or gets a remedy, and never a raw Lua error. A user's text stays whole.

tests/e2e/cli/lua_guesses.py BUILD
"""

import re
import subprocess
import sys
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
DECLARATIONS = (Path(__file__).resolve().parents[3] / "lua/api/slotscope.d.lua").read_text()
START = 'local c = cluster { replicas = 1, zones = 3, keys = 1000, node_timeout = "2s" } local app = c:client { rate = 0 }\n'
RAW = re.compile(r"attempt to|bad argument|lua/api/")
LISTS = ['c:zone "zone 1"', "c:primaries()", "c:replicas()", "c:running()", "c:replicas_of(c.n1)", "c.nodes", "({ c.n1, c.n2 })"]
ERRORS = {
    **{f"local list = {each} list:{action}()": f"do n:{action}() end" for each in LISTS for action in ("kill", "freeze")},
    "c:primaries():role()": "take one entry",
    "c.n1:kill() c:owner(0):kill()": "no running primary has the slot",
    'c.n1:kill() local owner = c:owner(0)\nwait "1ms"\nsay(owner.name)': "no running primary has the slot",
    'c.n1:kill() say("on " .. c:owner(0))': "no running primary has the slot",
    "c:replicas_of(c.n1)[2]:kill()": "can be empty",
    "c.n1:primary():kill()": "unless the node is a running replica",
    'local took = wait_until(function() return false end, "1s")\nexpect(took < "5s")': "nil after its timeout",
    'expect(c:get "absent" + 1)': "give a default",
    "local fault = c.n1:kill() fault:heal()": "returned nothing",
    "for _, n in c:primaries() do end": "with ipairs",
    "for n in c do end": "with ipairs",
    "c:nodes()": "write .nodes without parentheses",
    "app:failed()": "write .failed without parentheses",
    "expect(#c.primaries == 3)": "a colon and parentheses",
    "expect(c.n1.slots > 5)": "a colon and parentheses",
    'say(c:primaries() .. "!")': "tostring",
    'expect(app.failed < "1")': "tonumber",
    "c.n1:replicas()": "c:replicas_of(c.n1)",
    "c:crash(c.n1)": "c.n1:kill()",
    "expect(c:owner(0) = c.n1)": "with ==",
    **{f"local replica = c.n4 say({typo})": 'did you mean "replica"' for typo in ("replca", "replcia", "repilca")},
    **dict.fromkeys(["c.n2:crsh()", "c:primaries()[2]:crash()", 'kill "n2"', "c:stop(c.n2)", "c.n2.kill()"], "c.n2:kill()"),
    "c.n2->kill()": "c.NODE:kill()",
    'c.n3:freeze "5s"': 'c.n3:freeze() wait "5s" c.n3:thaw()',
    "c.n5:follow(c.n2)": "c.n5:replicate(c.PRIMARY)",
    'node { name = "spare" }:crash()': 'find("spare"):kill()',
    "kill(c:replicas_of(c.n1)[1])": "c.NODE:kill()",
    "c:client { reads = 0.5 }": "mix = {",
}
WARNINGS = {
    'local c = cluster { primaries = 3, replicas = 1 } wait "1s"': "add formed = true",
    START + "c.n1:kill() wait_until(function() return c:owner(0) ~= c.n1 end)": "c:owner(0) and c:owner(0) ~= c.NODE",
    START + 'c.n1:kill() c.n2:kill() wait "9s" expect(c:owner(0) ~= c.n1)': "passes as soon as the owner is down",
    START + 'expect(c.n1:role() == "master")': ': c.n1:role() is "primary"\n',
    START + 'expect(c.n1.role == "primary")': "call it, as in c.n1:role()",
    START + "expect(app.failed > 10 or\n#c:replicas_of(c.n1) == 2)": ": app.failed is 0, and #c:replicas_of(c.n1) is 1\n",
    START + "local function f(x)\nexpect(x and c:owner(0) == c.n2)\nend f()": ": x is nil, and c:owner(0) is n1\n",
    START + 'local t = 1 do local t = duration "2s"\nexpect(t < duration "1s") end': ": t is 2 s\n",
    START + "c:reshard { slots = 10, to = c:add_node() }": ":wait_ready()",
    START + "c:add_node() c:rebalance { use_empty = true }": ":wait_ready()",
    START + 'c.n1:kill() wait "9s" expect(c:owner(0) == c.n4)': "n4 started as the replica of n3, not of n1",
    START + 'c:client { rate = 0, policy = "redis-cli", reads = "replicas" }': "never reads from a replica",
    START + "c:client { rate = 0, mix = { set = 2, del = 1 } }": "each DEL has 3 keys in different slots, and fails with CROSSSLOT",
    START + 'c:client { rate = 0, policy = "redis-py", keys = "a:{1..9}", mix = { del = 1, mget = 1 } }': "each MGET has 3 keys",
}
CORRECT = [
    START + 'c:client { rate = 0, keys = "{a:{1..9}}", mix = { del = 1 } } c:client { rate = 0, several = 1, mix = { del = 1 } }',
    START + 'c:client { rate = 0, policy = "lettuce", mix = { del = 1, mset = 1 } }',
    'cluster { formed = false } wait "1s"',
    "cluster {}:create()",
    'local c = cluster {} c.n1:call "cluster meet 10.0.0.2 6379"',
    START + "c.n1:kill() wait_until(function() return c:owner(0) and c:owner(0) ~= c.n1 end) expect(c:owner(0) == c.n5)",
    START + "c.n1:kill() wait_until(function() return c.n2:owner(0) ~= c.n1 end)",
    START + "c:move_slot(0, c.n2, { background = true }) wait_until(function() return c:owner(0) ~= c.n1 end)",
    START + "c:add_node():wait_ready() expect(c:reshard { slots = 10, to = c.n7 }.slots == 10)",
    START + 'expect(c:add_node { replica_of = c.n2 }:primary() == c.n2 and c.n7:call "CONFIG GET cluster-node-timeout"[2] == "2000")',
    START + 'expect(true, "%s", ("x"):rep(3000))',
]
LONG_TEXTS = [
    "title(long)", "step(long)", 'say("%s", long)', "report(long, long)", "invariant(long, function() return true end)", "beat(long)",
    "predict { long, choices = { long, long, long }, answer = 3, why = { long, long, long } }", 'beat "A." takeaway { long, long }',
    'exercise { "a", question = long, answer = 1 }', 'figure { "cluster", c } beat "A." branch(long)',
]
ASTERISKS = [
    "user:*:cart:*:items", "KEYS user:* or order:*", "*.lua and *.txt", "logs/*/n1/*", "a-*-b and c-*-d", "{*}:*", "*:cart:*", "2 * 3 * 4",
    '"user:*", "order:*"', "(user:*) on n1, (cart:*)", "N*(N-1)*2", "*/5 * * * *",
]


def run(source: str, *options: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run([PROGRAM, "run", "-", *options], input=source, capture_output=True, text=True, check=False)


class Guesses(unittest.TestCase):
    def test_errors_name_the_remedy(self) -> None:
        for line, remedy in ERRORS.items():
            with self.subTest(line):
                result = run(START + line)
                self.assertEqual(result.returncode, 2)
                self.assertIn(remedy, result.stderr)

    def test_warnings_name_the_remedy(self) -> None:
        for source, remedy in WARNINGS.items():
            with self.subTest(source):
                result = run(source, "--quiet")
                self.assertNotEqual(result.returncode, 2, result.stderr)
                self.assertIn(remedy, result.stderr)

    def test_a_condition_with_effects_is_evaluated_once(self) -> None:
        for call in ("f()", 'f "x"', "f {}", "(f)()", "({ f })[1]()"):
            result = run(START + f'local n = 0 local function f() n = n + 1 end\nexpect({call} == n)\nreport("calls", n)')
            self.assertEqual((result.returncode, result.stderr), (1, ""), call)
            self.assertRegex(result.stdout, r"calls\W+1\n", call)

    def test_correct_code(self) -> None:
        for source in CORRECT:
            with self.subTest(source):
                result = run(source, "--quiet")
                self.assertEqual((result.returncode, result.stdout + result.stderr), (0, ""))

    def test_every_function_with_guessed_arguments(self) -> None:
        """Also with a dot in place of the colon."""
        receivers = {"": "", "Cluster:": "c:", "Node:": "c.n2:", "Client:": "app:", "picture.": "picture.", "lab.": "lab."}
        guesses = ["", "{}", "1", '"n1"', "true", "c", "c.n1", "{ c.n1 }", "print", "c.n1, c.n3", 'c.n1, "1s"', '"a", {}']
        guesses += ["1, 1", '{ "a" }']
        declared = re.findall(r"^function (\w+[:.])?(\w+)\(", DECLARATIONS, re.MULTILINE)
        names = [receivers[owner] + name for owner, name in declared if owner in receivers]
        self.assertGreater(len(names), 150)
        for name in names:
            calls = [f"{name}({guess})" for guess in guesses] + [f"{name.replace(':', '.')}()"]
            lines = [f'spawn(function() print("RESULT", [[{call}]], pcall(function() {call} end)) end)' for call in calls]
            result = run(START + "\n".join(lines), "--story", "--until", "10ms")
            with self.subTest(name):
                self.assertIn("RESULT", result.stdout + result.stderr)
                self.assertNotRegex(" ".join((result.stdout + result.stderr).split()), RAW)

    def test_long_texts(self) -> None:
        for line in LONG_TEXTS:
            with self.subTest(line):
                result = run(START + 'local long = ("größe "):rep(900)\n' + line)
                self.assertEqual(result.returncode, 0, result.stderr)
                self.assertIn("is shortened", result.stderr)

    def test_asterisks(self) -> None:
        for function in ("say", "print", "step", "beat", "expect"):
            lines = [f"{function}({'false, ' * (function == 'expect')}[[{text}]])" for text in ASTERISKS]
            for style in ("--story", "--log"):
                output = run(START + "\n".join(lines), style).stdout
                for text in ASTERISKS:
                    self.assertIn(text, output, f"{function} {style}")
        self.assertIn("(n1), n2/n3: a term.", run(START + 'beat "(*n1*), *n2*/*n3*: a **term**."').stdout)
        for function in ("say", "beat"):
            for text in ("把*n1***提升**为", "**提升***n1*了", "用Redis**集群**和n1*节点*", "返回*-MOVED*。", "n4を**昇格**"):
                self.assertIn(text.replace("*", ""), run(START + f'{function} "{text}"').stdout)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
