#!/usr/bin/env python3
"""Applications under `slotscope serve --`: the examples of docs/howto/test-an-application.md, and orders.py with --chaos.

tests/real/gateway/applications.py BUILD
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

BUILD = Path(sys.argv[1]).resolve()
PAGE = Path("docs/howto/test-an-application.md").read_text()
ORDERS = str(Path("tests/real/gateway/orders.py").resolve())
NODE_MODULES = Path("build/npm/node_modules").resolve()
PYTHON = Path(sys.executable).parent  # comes first, since it has redis-py and pytest (tests/run.py)
ENVIRONMENT = {**os.environ, "PATH": f"{BUILD}:{PYTHON}:{os.environ['PATH']}", "NODE_PATH": str(NODE_MODULES)}


class Applications(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_words(self, status: int, *words: str) -> "subprocess.CompletedProcess[str]":
        done = subprocess.run(words, cwd=self.folder, env=ENVIRONMENT, capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done

    def run_example(self, language: str) -> "subprocess.CompletedProcess[str]":
        """Saves the block under the name in its first line, and runs the command that follows it."""
        found = re.search(rf"^```{language}\n((?:#|//|--) (\S+)\n.*?)^```\n\n```sh\n(.*?)\n", PAGE, re.MULTILINE | re.DOTALL)
        assert found, f"the page has no example in {language}"
        (self.folder / found[2]).write_text(found[1])
        return self.run_words(0, *found[3].split())

    def run_orders(self, status: int, *options: str) -> "subprocess.CompletedProcess[str]":
        serve = ["slotscope", "serve", "--chaos", "--seed", "1", "--node-timeout", "300ms", "--json", "report.json"]
        return self.run_words(status, *serve, "--", sys.executable, ORDERS, *options)

    def read_report(self) -> Any:
        return json.loads((self.folder / "report.json").read_text())

    def test_the_examples_for_the_shell_and_for_a_scenario(self) -> None:
        done = self.run_example("sh")
        self.assertEqual(done.stdout.split(), ["1", "OK", "3"])
        self.assertIn("Possible: duplicate writes.", done.stderr)
        self.assertIn("1 of 1 expectations passed", self.run_example("lua").stderr)

    def test_the_example_for_pytest(self) -> None:
        done = self.run_example("python")
        self.assertIn("1 passed", done.stdout)
        self.assertIn("is killed", done.stderr)

    @unittest.skipUnless((NODE_MODULES / "ioredis").is_dir(), "needs npm; `.packaging/packages.sh clients` installs ioredis")
    def test_the_example_for_node(self) -> None:
        done = self.run_example("js")
        self.assertRegex(done.stdout, r"\bpass 2\n")
        self.assertIn("is lost", done.stderr)

    def test_an_application_without_retries_fails_under_chaos(self) -> None:
        done = self.run_orders(1)
        (client,) = self.read_report()["clients"]
        self.assertEqual(client["name"], "orders")
        self.assertEqual(client["retries"]["succeeded"], 0)
        # The first fault is a kill, and the application has a connection to every node.
        first = client["errors"][0]
        self.assertRegex(first["cause"]["text"], r"^n\d killed$")
        self.assertIn(f"Cause: {first['cause']['text']}", " ".join(done.stderr.split()))

    def test_the_corrected_application_passes(self) -> None:
        self.assertIn("recovered", self.run_orders(0, "--retry").stdout)
        self.assertEqual(self.read_report()["status"], 0)

    def test_a_failed_cluster_has_its_own_status(self) -> None:
        lose_a_reply = 'while redis-cli -u "$REDIS_URL" SET b 1; do sleep 0.1; done'
        script = f'{lose_a_reply}; redis-cli -u "redis://$SLOTSCOPE_CONTROL" SLOTSCOPE KILL n1 n2; exit $0'
        for command_status, status in (("0", 3), ("5", 5)):
            serve = ["slotscope", "serve", "--faults", "lost-reply", "--json", "report.json"]
            done = self.run_words(status, *serve, "--", "sh", "-c", script, command_status)
            self.assertIn("the cluster failed", done.stderr)
            self.assertTrue(self.read_report()["chaos"]["cluster_failure"])


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)  # prints the reason of a skip
