#!/usr/bin/env python3
"""The repairs of `slotscope explain` on a few generated states behind `serve`. `make broken-clusters` runs hundreds.

    repair_states.py BUILD
"""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "real/broken"))

from generated_states import main
from state_faults import make_plan

# In each state, a fault follows a migration that has moved some keys. The first repair is run, and its questions are declined.
SEEDS = {
    5504: "source-restarts-from-snapshot",  # the target has newer values than the source
    497: "second-attempt",  # two nodes have imported keys
    1046: "target-evicts",
    2387: "target-is-full",  # and older than the source
    4544: "target-has-room",
    2842: "target-restarts-from-snapshot",
    4313: "source-fails-over",
    2846: "target-fails-over",
}

if __name__ == "__main__":
    for seed, fault in SEEDS.items():
        plan = make_plan(seed)
        if plan.faults != (fault,) or set(plan.stages) != {"partly-moved"} or plan.repair or plan.accepts_loss:
            sys.exit(f"The generator has changed, so choose another seed than {seed} for {fault}.")
    sys.exit(main(["--seeds", ",".join(map(str, SEEDS)), f"{sys.argv[1]}/slotscope"]))
