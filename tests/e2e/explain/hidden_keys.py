#!/usr/bin/env python3
"""A repair script's search for keys in foreign slots finds them all, in short EVALs: tests/e2e/explain/hidden_keys.py BUILD"""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "real/broken"))

from evidence import diagnose, read_all
from state_client import slot_of
from state_cluster import Layout, StateCluster, served_cluster

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
COMMANDS_MOST = 5500  # the first EVAL on Redis 8.6 counts the node's own 5,461 slots
# Prints the node's count of commands after each call.
COUNTING_QUERY = """query_node() {
  at="-h ${1%:*} -p ${1##*:}"; shift
  redis-cli -e $at CONFIG RESETSTAT >/dev/null && redis-cli -e $at "$@" && redis-cli $at INFO stats >&2
}"""


class HiddenKeys(unittest.TestCase):
    def search(self, cluster: StateCluster) -> None:
        node, other = cluster.all[1], cluster.all[0]
        # The first and the last slot are among them.
        counts = {"{06S}": 1, "{b}": 2, "{foo}": 3, "{6ZJ}": 4}
        node.must("SET", "k", "in its own slot")
        for tag, count in counts.items():
            node.must("CLUSTER", "SETSLOT", slot_of(tag), "IMPORTING", other.node_id)
            for number in range(count):
                node.pipeline([["ASKING"], ["SET", f"{tag}{number}", 1]])
            if tag != "{b}":
                node.must("CLUSTER", "SETSLOT", slot_of(tag), "STABLE")
        definitions = diagnose(PROGRAM, read_all(cluster))["repairs"][0]["script"].rpartition("  run_repair\n")[0]
        before = node.view().myself
        script = f'{definitions}\n{COUNTING_QUERY}\nfind_strays {node.address}; echo "$strays" )'

        done = subprocess.run(["sh", "-c", script], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True)

        expected = [f"{slot_of(tag)} {node.address} {count}" + " open" * (tag == "{b}") for tag, count in counts.items()]
        self.assertEqual([line for line in done.stdout.splitlines() if line[:1].isdigit()], expected)
        self.assertEqual(node.view().myself, before)
        longest = max(map(int, re.findall(r"total_commands_processed:(\d+)", done.stderr)))
        self.assertIn(longest, range(1000, COMMANDS_MOST))

    def test_each_version(self) -> None:
        for profile in ("redis-7.0", "redis-8.6", "valkey-9.1"):
            layout = Layout((profile,) * 3, (0, 0, 0), False, True)
            with self.subTest(profile), tempfile.TemporaryDirectory() as folder, served_cluster(layout, PROGRAM, Path(folder)) as cluster:
                self.search(cluster)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
