#!/usr/bin/env python3
"""Each repair script begins with its steps, and defines every function that it calls: tests/e2e/explain/script_form.py BUILD"""

import re
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "real/broken"))

from evidence import diagnose

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
RECORDED = Path(__file__).resolve().parents[2] / "real/broken/recorded"
OPENING_LINES = 30
FUNCTION = re.compile(r"^  (\w+)\(\) \{$(.*?)^  \}$", re.MULTILINE | re.DOTALL)
QUOTED = re.compile(r"'[^']*'|\"[^\"]*\"")
CALL = re.compile(r"(?:^|[ (])([a-z]+(?:_[a-z]+)+)(?= |$)", re.MULTILINE)


def large_cluster(count: int) -> str:
    """The lists of all nodes but the last, which is a dead replica. Each of them must forget it."""
    lists = []
    for observer in range(count):
        lists.append(f"10.7.0.{observer + 1}:6379> cluster nodes")
        for node in range(count):
            flags, slots = "myself," * (node == observer), f"{16384 * node // count}-{16384 * (node + 1) // count - 1}"
            lists.append(f"{node + 1:040} 10.7.0.{node + 1}:6379@16379 {flags}master - 0 1700000000000 {node + 1} connected {slots}")
        lists.append(f"{'f' * 40} 10.7.1.1:6379@16379 slave,fail {1:040} 1699999990000 1699999980000 1 disconnected")
    return "\n".join([*lists, "Could not connect to Redis at 10.7.1.1:6379: Connection refused\n"])


class ScriptForm(unittest.TestCase):
    def check(self, script: str) -> None:
        subprocess.run(["sh", "-n"], input=script, text=True, check=True)
        functions = dict(FUNCTION.findall(script))
        self.assertEqual(next(iter(functions)), "run_repair")
        self.assertLess(script.splitlines().index("  }"), OPENING_LINES)
        self.assertNotRegex(script, r"(?m)^ *#|\t|![^ =]", "an interactive shell would misread this")
        for name, body in functions.items():
            self.assertRegex(script, rf"(?m)^  : '({name}\b|Back up).*\n(  : .*\n)*  {name}\(\)")
            if name == "start_repair":  # The helpers begin here, and shellcheck and the other tests cover them.
                break
            self.assertLessEqual(set(CALL.findall(QUOTED.sub("''", body))), functions.keys(), name)

    def test_recorded_clusters(self) -> None:
        inputs = [path.read_text() for path in sorted(RECORDED.glob("*.txt"))]
        scripts = [repair["script"] for text in inputs for repair in diagnose(PROGRAM, text)["repairs"] if repair["script"][:1] == "("]
        self.assertGreater(len(scripts), 20)
        for script in scripts:
            with self.subTest(script.splitlines()[1]):
                self.check(script)

    def test_many_commands_follow_the_opening(self) -> None:
        script = next(repair["script"] for repair in diagnose(PROGRAM, large_cluster(40))["repairs"] if "Forget" in repair["title"])
        self.assertEqual(script.count("CLUSTER FORGET"), 40)
        self.check(script)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
