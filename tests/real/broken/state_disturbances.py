"""The plans of the states in which the script "Finish migrating" is disturbed. They do not depend on those of state_faults.py."""

import random

from state_cluster import Layout
from state_disturbed import DisturbedOperator
from state_faults import PROFILES, TARGET, Plan
from state_freeze import VICTIMS, FreezeOperator
from state_marks import OutdatedOperator, PartialEvidenceOperator, QuestionOperator
from state_memory import CrowdedSourceOperator, TightTargetOperator
from state_replaced import REPLACED, ReplacedOperator

FREEZE, QUESTION, OUTDATED = "a freeze during the move", "a change during the question", "a change after the diagnosis"
ABANDONED, CROWDED, TIGHT = "an abandoned mark", "a shortage on the source", "a shortage on the target"
DISTURBANCES: dict[str, type[DisturbedOperator]] = {
    FREEZE: FreezeOperator,
    QUESTION: QuestionOperator,
    OUTDATED: OutdatedOperator,
    ABANDONED: PartialEvidenceOperator,
    CROWDED: CrowdedSourceOperator,
    TIGHT: TightTargetOperator,
    REPLACED: ReplacedOperator,
}
# By the last digit of the seed, so that any 30 consecutive seeds have each disturbance.
BY_DIGIT = (FREEZE, QUESTION, CROWDED, FREEZE, OUTDATED, TIGHT, FREEZE, QUESTION, ABANDONED, FREEZE)


def make_disturbed_plan(seed: int) -> Plan:
    rng, disturbance = random.Random(f"disturbance {seed}"), BY_DIGIT[seed % len(BY_DIGIT)]
    count, needs_full_coverage = rng.choice([3, 3, 4]), rng.random() < 0.75
    by_role = [rng.choice([0, 0, 1]) for _ in range(4)]  # the numbers of replicas
    stages = [rng.choice(["marked", "partly-moved"])]
    faults: tuple[str, ...] = ()
    if disturbance == FREEZE:
        variant = rng.choices(list(VICTIMS), [12, 3, 1, 1, 2])[0]
        stages += ["partly-moved"] * rng.choice([0, 1, 2])
        count = 4 if variant == "bystander" else count
        by_role[VICTIMS[variant]] = int(variant.startswith("replica") or rng.random() < 0.75)
        # Otherwise, the cluster would be down for the whole freeze, whatever the script does.
        needs_full_coverage &= by_role[VICTIMS[variant]] > 0
    elif disturbance in (QUESTION, OUTDATED):
        variant = f"{rng.choice(['redirect'] * 3 + ['close', 'finish'])} {rng.choice(['first', 'last'])} slot"
        if disturbance == QUESTION:  # hidden or duplicate keys make the script ask
            stages = [rng.choice(["source-stable", "copied"])]
        stages += rng.choice([[], ["importing"], ["importing"], ["partly-moved"]])
    elif disturbance == ABANDONED:
        variant = f"{rng.choice(['check', 'check', 'list'])} of {rng.choice(['source', 'target', 'target', 'third'])}"
        stages, faults = ["importing"], ("second-attempt",)
    else:
        variant = rng.choice(["allkeys-lru", "allkeys-random", "volatile-ttl"]) if disturbance == CROWDED else "noeviction"
        by_role = [0] * 4
        by_role[TARGET] = int(disturbance == TIGHT and rng.random() < 0.75)  # its replication backlog grows with the keys
    shards = tuple(rng.sample(range(count), count))
    replicas = tuple(by_role[shards.index(shard)] for shard in range(count))
    layout = Layout((rng.choice(PROFILES),) * count, replicas, False, needs_full_coverage)
    return Plan(seed, layout, shards, tuple(stages), faults, 0, disturbance, variant)
