#!/usr/bin/env python3
"""The five stages of the assignment pass correct clients, and name the mistake of each wrong one.

    stages.py BUILD

THOROUGH=1 gives the two reference clients 20 seeds, and requires that a wrong client passes each other stage alone.
"""

import os
import re
import shutil
from collections.abc import Callable
from functools import partial
from importlib.util import find_spec
from pathlib import Path

from grading import CLIENTS, grade, python, run_checks

IS_THOROUGH = bool(os.environ.get("THOROUGH"))
WRONG = [
    (1, "IgnoresTags", "hash only the text between"),
    (1, "LastBrace", "Only the first hash tag counts"),
    (1, "EmptyTag", "If the first hash tag is empty"),
    (1, "HashesCharacters", "UTF-8 bytes"),
    (1, "OmitsLastSlot", "the last slot of the range"),
    (1, "OmitsFirstSlot", "the first slot of the range"),
    (1, "PrintsNone", "Print nil for a null reply"),
    (1, "OmitsNilInMget", "The right answer is nil v"),
    (1, "AsksAllNodes", "a node that does not own the slot"),
    (1, "ProbesInAdvance", "The nodes have refused"),
    (1, "ProbesWithCrossslot", "keys of different slots"),
    (1, "ReadsReplicas", "No primary executed the GET"),
    (2, "IgnoresMoved", "After MOVED, send the request to the node"),
    (2, "ForgetsMoved", "redirected 10 times"),
    (2, "LoadsEachTime", "loaded the slot map 20 times"),
    (3, "NoAsking", "without ASKING"),
    (3, "AskingOnce", "without a new ASKING"),
    (3, "AskingElsewhere", "on the same connection"),
    (3, "StoresAsk", "Do not store it in your slot map"),
    (3, "FailsOnTryagain", "After TRYAGAIN, pause"),
    (3, "SplitsMget", "split the MGET"),
    (3, "SplitsMgetLater", "split the MGET"),
    (3, "RemembersAsk", "without having got ASK"),
    (3, "AlwaysAsking", "without having got ASK"),
    (3, "WriteFailsOnAsk", "follow ASK for every command"),
    (4, "OnlyLastSeed", "does not answer either"),
    (4, "NeverLoadsMap", "You have not loaded the slot map"),
    (4, "WriteFailsOnClusterdown", "After CLUSTERDOWN, pause and retry"),
    (4, "GivesUpEarly", "for up to 10 s"),
    (4, "LongTimeout", "You needed more than 10 s"),
    (4, "NoPauseOnTryagain", "Pause at least 20 ms"),
    (4, "OnlyFirstSeed", "load the slot map from any other node"),
    (4, "FailsOnClusterdown", "After CLUSTERDOWN, pause and retry"),
    (4, "NoPause", "Pause at least 20 ms"),
    (4, "NoTimeout", "Abandon a silent node"),
    (5, "RepeatsIncr", "the counter is now 44"),
    (5, "RepeatsIncrAfterTimeout", "After a timeout, INCR may have been executed"),
    (5, "DeniesIncr", "The INCR took effect"),
    (5, "FailsOnRedirectedIncr", "A redirected INCR was not executed"),
    (5, "IncrAsGetAndSet", "You wrote the counter with SET"),
    (5, "GuessesIncr", "You guessed the result"),
    (5, "ReadsAfterIncr", "the answer is UNKNOWN or"),
    (5, "WritesFraction", "The counter is 99.5 instead of 43"),
    (5, "AlwaysUnknown", "the right answer is 41"),
    (5, "WritesBeforeIncr", "You sent INCR again"),
]
# These clients make their mistake in every stage.
FAIL_EVERY_STAGE = ("AsksAllNodes", "ReadsReplicas")
# The task page states these results.
LIBRARIES = {
    "redis-py": (python("with_redis_py.py"), find_spec("redis"), {4: "gave up", 5: "sent INCR again"}),
    "ioredis": (["node", str(CLIENTS / "with_ioredis.js")], Path("build/npm/node_modules/ioredis").exists(), {4: "", 5: "sent INCR again"}),
}


def passes_all(client: list[str], seed: int) -> None:
    grading = grade(client, "--seed", str(seed))
    assert (grading.status, grading.results) == (0, ["pass"] * 5), grading
    assert [line[:5] for line in grading.out.splitlines()] == ["pass "] * 5 + ["", "5 of "] and not grading.err, grading


def fails_stage(stage: int, name: str, reason: str) -> None:
    grading = grade(python("wrong.py", name), "--seed", str(len(name)))
    assert (grading.status, grading.results) == (1, ["pass"] * (stage - 1) + ["failure"] + ["skipped"] * (5 - stage)), grading
    assert reason in grading.text and f"{grading.messages[0]} given" in grading.text, grading
    rows = re.findall(r"^ {6}(\w+)  ", grading.out, re.MULTILINE)
    assert rows == ["given", "asked", "cluster", "answer", "fix", "lesson"], grading


def stage_alone(client: list[str], stage: int, reason: str | None) -> None:
    grading = grade(client, "--set", f"stage={stage}")
    assert grading.results == ["pass" if reason is None else "failure"] and (reason or "") in grading.text, grading


def main() -> None:
    checks: dict[str, Callable[[], None]] = {
        f"{name} fails stage {stage}": partial(fails_stage, stage, name, reason) for stage, name, reason in WRONG
    }
    has_node = shutil.which("node")
    for seed in range(1, 21 if IS_THOROUGH else 2):
        checks[f"reference.py, seed {seed}"] = partial(passes_all, python("reference.py"), seed)
        if has_node:
            checks[f"reference.js, seed {seed}"] = partial(passes_all, ["node", str(CLIENTS / "reference.js")], seed)
    for seed, name in enumerate(("Lazy", "Reloads", "Backwards", "ReadsNodes", "Slow", "Transactions", "Idempotent"), 2):
        checks[name] = partial(passes_all, python("other.py", name), seed)
    for stage in range(1, 6):
        checks[f"reference.py, stage {stage}"] = partial(stage_alone, python("reference.py"), stage, None)
        for own, name, _ in WRONG if IS_THOROUGH else []:
            if own < stage and name not in FAIL_EVERY_STAGE:
                checks[f"{name}, stage {stage}"] = partial(stage_alone, python("wrong.py", name), stage, None)
    for name, (client, is_installed, failures) in LIBRARIES.items():
        if not is_installed or not has_node:
            print(f"SKIP: the grading of {name}: it or Node.js is not installed")
            continue
        for stage in range(1, 6):
            checks[f"{name}, stage {stage}"] = partial(stage_alone, client, stage, failures.get(stage))
    run_checks("assignment stages", checks)


main()
