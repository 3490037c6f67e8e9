#!/usr/bin/env python3
"""The repairs of `slotscope explain` on a few generated states behind `serve`. `make broken-clusters` runs hundreds.

    repair_states.py BUILD
"""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "real/broken"))

from generated_states import main
from state_disturbances import ABANDONED, FREEZE, OUTDATED, QUESTION, make_disturbed_plan
from state_faults import make_plan
from state_replaced import make_replaced_plan

# In each state, a fault follows a migration that has moved some keys. The first repair is run.
SEEDS = {
    478: "source-restarts-from-snapshot",  # the target has newer values than the source
    2384: "second-attempt",  # two nodes have imported keys
    497: "target-evicts",
    946: "target-is-full",
    148: "target-has-room",
    2048: "target-restarts-from-snapshot",
    1392: "source-fails-over",
    72: "target-fails-over",
    14: "source-loads-older-aof",
    669: "big-key",
    340: "source-freezes",
}
# A replica of the source has the last copy. Promoting it would make the target, a Redis 7.0, refuse all requests.
LAST_COPY_SEED = 231
# The target, a Redis 7.0, refuses the payloads of a Redis 8.6. MIGRATE reports only BUSYKEY for the first key, a duplicate.
HIDDEN_ERROR_SEED = 347
DISTURBED_SEEDS = {
    43: (FREEZE, "target"),  # its replica can take over only if the source votes
    7: (QUESTION, "redirect last slot"),
    14: (OUTDATED, "redirect first slot"),
    78: (ABANDONED, "check of target"),
}
# In each, slots have stayed with the former target. Its return must not take them back.
REPLACED_SEEDS = {9: "redis-7.0", 5: "redis-8.6"}

if __name__ == "__main__":
    for seed, fault in SEEDS.items():
        plan = make_plan(seed)
        if plan.faults != (fault,) or set(plan.stages) != {"partly-moved"} or plan.repair:
            sys.exit(f"The generator has changed, so choose another seed than {seed} for {fault}.")
    if "empty-primary-without-replicas" not in make_plan(LAST_COPY_SEED).faults:
        sys.exit(f"The generator has changed, so choose another seed than {LAST_COPY_SEED}.")
    if make_plan(HIDDEN_ERROR_SEED).faults != ("slots-are-deleted",):
        sys.exit(f"The generator has changed, so choose another seed than {HIDDEN_ERROR_SEED}.")
    for seed, expected in DISTURBED_SEEDS.items():
        plan = make_disturbed_plan(seed)
        if (plan.disturbance, plan.variant) != expected:
            sys.exit(f"The generator has changed, so choose another seed than {seed} for {expected[0]}.")
    for seed, profile in REPLACED_SEEDS.items():
        plan = make_replaced_plan(seed)
        if plan.layout.profiles[0] != profile or plan.stages != ("moved", "moved", "marked"):
            sys.exit(f"The generator has changed, so choose another seed than {seed} for {profile}.")
    runs = {"undisturbed": [*SEEDS, LAST_COPY_SEED, HIDDEN_ERROR_SEED], "disturbed": [*DISTURBED_SEEDS], "replaced": [*REPLACED_SEEDS]}
    program = f"{sys.argv[1]}/slotscope"
    sys.exit(max(main(["--only", kind, "--seeds", ",".join(map(str, seeds)), program]) for kind, seeds in runs.items()))
