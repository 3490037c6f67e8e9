#!/usr/bin/env python3
"""The verdict of a loss names the faults without which clearly less data would be missing, and no others.

Each case is played again without each of its faults. Usage: tests/e2e/story/loss_causes.py BUILD
"""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve() / "slotscope"
HEAD = """local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true, %s }
local shop = c:client { rate = 100, value_size = 2000, keys = 'o:{1..1000000}', in_order = true }
local p = c.n1
local r, other = c:replicas_of(p)[1], c:replicas_of(c.n2)[1]
wait '1s'
"""
SLOW_LINK = "[degraded link: link(p, r, { bandwidth = '20KB' })] "
CRASH = " [crash of n1: p:kill()] wait '6s' heal() wait '4s'"
PASSWORDS = "requirepass = 'old', masterauth = 'old', repl_timeout = 3, repl_ping_replica_period = 1"
ROTATION = "for _, n in ipairs(c.nodes) do n:admin('CONFIG', 'SET', 'requirepass', 'new') end "
ROTATION += "[masterauth: if false then] r:admin('CONFIG', 'SET', 'masterauth', 'new') [masterauth: end] "
RESHARD = "[degraded link: link(p, r, { bandwidth = '1KB' })] c:reshard { slots = %d, from = c.n2, to = p, atomic = %s } wait '1s'"

# Each case has the options of its cluster, and its actions. A fault is written as [words of its name: code].
CASES = {
    "slow link": ("", SLOW_LINK + "wait '4s'" + CRASH),
    "lossy link": ("", "[degraded link: link(p, r, { loss = '40%' })] wait '4s' [power loss: p:power_off()] wait '6s'"),
    "slow link of another shard": ("", "[link of n2: link(c.n2, other, { bandwidth = '20KB' })] " + SLOW_LINK + "wait '4s'" + CRASH),
    "cut": ("", "[separation: local f = cut(p, r)] wait '3s'" + CRASH),
    "firewall": ("", "[firewall: firewall(p, { port = 'client', from = r })] wait '3s'" + CRASH),
    "frozen replica": ("", "shop:stop() c:client { rate = 100, value_size = 200000, keys = 'b:{1..9999}', in_order = true } "
                       "[freeze: r:freeze()] wait '2s' [power loss: p:power_off()] [freeze: r:thaw()] wait '6s'"),
    "slowed replica": ("", "[slowdown: r:slow(1000)] " + SLOW_LINK + "wait '4s' [power loss: p:power_off()] r:slow(1) wait '6s'"),
    "crashed replica": ("", "[crash of n5: r:kill()] wait '3s'" + CRASH),
    "restarted replica": ("", "wait '2s' [crash of n5: r:restart { delete_data = true }] wait '500ms'" + CRASH),
    "empty restart without a failover": ("", "[crash of n5: r:call 'SAVE' r:kill()] wait '1s' [crash of n1: p:kill()] wait '1s' "
                                         "[crash of n5: r:restart()] wait '6s' [crash of n1: p:restart()] wait '12s'"),
    "replica that crashes second": ("", "wait '2s' [crash of n1: p:kill()] wait '1s' [crash of n5: r:kill()] wait '6s'"),
    "full disk": ("appendonly = true", "[full disk: r:fill_disk()] wait '3s' [crash of n1: p:kill()] wait '6s' "
                  "[crash of n1: p:restart { wipe = true }] r:free_disk() r:restart() wait '9s'"),
    "wrong masterauth": (PASSWORDS, ROTATION + "[separation: local f = cut(p, r)] wait '5s' [separation: f:heal()] wait '19s'" + CRASH),
    "healed cut": ("", "[separation: local f = cut(p, r)] wait '500ms' [separation: f:heal()] wait '4s' "
                   + SLOW_LINK + "wait '4s'" + CRASH),
    "earlier restart": ("", "[crash of n5: r:restart()] wait '8s' " + SLOW_LINK + "wait '4s'" + CRASH),
    "slow link of a crashed replica": ("", "wait '9s' " + SLOW_LINK + "wait '500ms' [crash of n5: r:kill()] wait '1s'" + CRASH),
    "restart before a failover": ("", SLOW_LINK + "wait '4s' [crash of n1: p:restart()] heal() wait '9s'"),
    "writes in a minority": ("", "[degraded link: link(p, r, { latency = '5ms' })] wait '2s' "
                             "[isolation: isolate { p, shop }] wait '6s' heal() wait '9s'"),
    "slow link before an isolation": ("", SLOW_LINK + "wait '4s' [isolation: isolate(p)] wait '6s' heal() wait '9s'"),
    "writes at risk": ("appendonly = true", SLOW_LINK + "wait '4s'" + CRASH),
    "two replicas": ("replicas = 2", "[link: link(p, r, { bandwidth = '20KB' })] wait '4s' [crash of n1: p:restart()] heal() wait '9s'"),
    "reshard": ("keys = 9000", RESHARD % (300, "false") + CRASH),
    "atomic reshard": ("keys = 9000, profile = 'valkey-9.1'", RESHARD % (300, "true") + CRASH),
}
FAULT = re.compile(r"\[([^:]+): ([^\]]*)\]")


def play(options: str, actions: str, omitted: str = "") -> tuple[str, int]:
    """Returns the causes that the verdict gives for the missing data, and the number of missing writes or keys."""
    with tempfile.NamedTemporaryFile("w", suffix=".lua") as script:
        script.write(HEAD % options + FAULT.sub(lambda fault: "" if fault[1] == omitted else fault[2], actions))
        script.flush()
        output = subprocess.run([PROGRAM, "run", script.name, "--story"], capture_output=True, text=True, check=True).stdout
    verdict = " ".join(output.split("\n\n")[1].split())
    counts = re.findall(r"([\d,]+) (?:acknowledged write|key)", verdict)
    causes = re.findall(r"(?:goes back to|main cause was) (.*?)(?::|\. |\.$)", verdict)
    return causes[-1] if causes else "", max((int(count.replace(",", "")) for count in counts), default=0)


class LossCauses(unittest.TestCase):
    def test_a_fault_is_named_if_the_loss_depends_on_it(self) -> None:
        for name, (options, actions) in CASES.items():
            with self.subTest(name):
                causes, missing = play(options, actions)
                self.assertGreater(missing, 0)
                for fault in sorted({fault for fault, _ in FAULT.findall(actions)}):
                    left = play(options, actions, fault)[1]
                    self.assertEqual(fault in causes, left < 0.8 * missing, f"{missing} missing, {left} without the {fault}: {causes}")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
