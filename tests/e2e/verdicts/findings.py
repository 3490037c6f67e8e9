"""Derives the harm of a run from the replies that build/prober has collected.

Samples cannot determine every quantity, so each finding is a range. An output is right if its number is in that range.
"""

import json
import re
import subprocess
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

Json = dict[str, Any]

INTERVAL = 0.5  # the seconds between two samples
SLOW_REQUEST = 1.0  # a request that takes this long begins an outage
# After a failed request, a client's outage goes on until it has a working slot map. The prober sees only its next requests.
CLIENT_DELAY = 1.0
# The prober's own connections use memory, so a full server evicts a few keys before it replies.
EVICTED_BY_PROBE = 25


@dataclass(frozen=True)
class Range:
    least: float
    most: float

    def __contains__(self, value: float) -> bool:
        return self.least <= value <= self.most

    def __str__(self) -> str:
        return f"{self.least:g}" if self.least == self.most else f"{self.least:g} to {self.most:g}"


@dataclass(frozen=True)
class Missing:
    """An initial key or an acknowledged write that the new client cannot read."""

    key: str
    write: Json | None
    is_certain: bool  # false if its slot is unserved and a copy remains, which a failover or a restart may bring back
    has_copy: bool


def has_failed(sample: Json) -> bool:
    return bool(sample["failed_reads"] or sample["failed_writes"])


def is_late(sample: Json) -> bool:
    return bool(sample["late_reads"] or sample["late_writes"])


def merged(periods: list[tuple[float, float]]) -> list[tuple[float, float]]:
    result: list[tuple[float, float]] = []
    for begin, end in sorted(periods):
        if result and begin <= result[-1][1]:
            result[-1] = (result[-1][0], max(result[-1][1], end))
        else:
            result.append((begin, end))
    return result


class Findings:
    """What happened from the time `since` to the end of a run."""

    def __init__(self, replies: Json, since: float = 0) -> None:
        self.replies, self.since = replies, since
        self.samples: list[Json] = [sample for sample in replies["samples"] if sample["time"] >= since] or replies["samples"][-1:]
        self.end: float = self.samples[-1]["time"]
        self.requests: list[Json] = [request for request in replies["requests"] if request["begin"] <= self.end]
        self.writes = [request for request in self.requests if "key" in request and request["end"] <= self.end]

    # --- service

    def unserved(self, access: str) -> Range:
        """The slots that refuse "reads" or "writes". A probe takes time, in which the cluster can change."""
        sample = self.samples[-1]
        every_slot = self.replies["every_slot"][f"failed_{access}"]  # these requests delay each other, so a slow reply means nothing
        return Range(min(sample[f"failed_{access}"], every_slot), max(sample[f"late_{access}"], every_slot))

    @cached_property
    def down(self) -> Range:
        reads, writes = self.unserved("reads"), self.unserved("writes")
        return Range(max(reads.least, writes.least), min(reads.most + writes.most, 16384))

    @property
    def outlooks(self) -> set[str]:
        future = self.replies["future"]
        return {"stays"} if all(map(has_failed, future)) else {"recovers"} if not is_late(future[-1]) else {"stays", "recovers"}

    @cached_property
    def possible_outages(self) -> list[tuple[float, float]]:
        """An outage can begin just after a good sample, and end just before the next good one."""
        periods = [(sample["time"] - INTERVAL, sample["time"] + INTERVAL) for sample in self.samples if is_late(sample)]
        for request in self.requests:
            if request["end"] >= self.since and (not request["ok"] or request["end"] - request["begin"] >= SLOW_REQUEST):
                periods.append((request["begin"], request["end"] + CLIENT_DELAY))
        return [(begin, min(end, self.end)) for begin, end in merged(periods)]

    def certain_outage(self, counts_loading: bool = True) -> float:
        longest = length = 0.0
        for before, sample in zip(self.samples, self.samples[1:], strict=False):
            if not sample["continues"]:
                length = 0
            elif counts_loading or not (before["loading"] or sample["loading"]):
                length += sample["time"] - before["time"]
            longest = max(longest, length)
        return longest

    @cached_property
    def longest_outage(self) -> Range:
        """An outage that is shorter than the interval can fall between two samples, and so extend another one."""
        longest = max((end - begin for begin, end in self.possible_outages), default=0)
        return Range(round(self.certain_outage() - 0.001, 3), round(longest + INTERVAL, 3))

    @property
    def total_outage_most(self) -> float:
        return sum(end - begin for begin, end in self.possible_outages) + INTERVAL

    @property
    def may_be_in_outage(self) -> bool:
        return any(end >= self.end for _, end in self.possible_outages)

    @property
    def failed_requests(self) -> Range:
        ended = sum(not request["ok"] and request["end"] <= self.end for request in self.requests)
        return Range(ended, ended + sum(request["end"] > self.end >= request["begin"] + SLOW_REQUEST for request in self.requests))

    # --- data

    @cached_property
    def missing(self) -> list[Missing]:
        """Has an entry for each missing initial key and write."""
        keys = {row["key"]: row for row in self.replies["keys"]}
        written = {write["key"] for write in self.writes}
        initial = [(row["key"], None) for row in self.replies["initial"] if row["key"] not in written]
        result = []
        for key, write in [*initial, *((write["key"], write) for write in self.writes)]:
            reply, has_copy = keys[key]["reply"], keys[key]["has_copy"]
            value = re.match(r"\$\d+\r\n(\d*)", reply)
            # The values that a client writes increase.
            if not value or (write and int(value[1]) < write["value"]):
                result.append(Missing(key, write, reply.startswith("$") or not has_copy, has_copy))
        return result

    @cached_property
    def unreplicated_writes(self) -> int:
        """Counts the readable writes that only one server has, although other keys have a replica."""
        rows = self.replies["keys"]
        single = {row["key"] for row in rows if not row["is_replicated"] and re.match(r"\$\d", row["reply"])}
        return sum(write["key"] in single for write in self.writes) if any(row["is_replicated"] for row in rows) else 0

    @cached_property
    def overwritten(self) -> list[Json]:
        """The writes whose loss the final values cannot show, because their key was written again."""
        last = {write["key"]: write for write in self.writes}
        return [write for write in self.writes if last[write["key"]] is not write]

    @cached_property
    def rewritten_keys(self) -> int:
        return len({write["key"] for write in self.overwritten})

    def without_probe(self, missing: int) -> int:
        """Subtracts the keys that the prober's own requests may have evicted."""
        return max(missing - EVICTED_BY_PROBE, 0) if any(self.samples[-1]["evicted"].values()) else missing

    @cached_property
    def missing_keys(self) -> Range:
        certain = {each.key for each in self.missing if each.is_certain}
        return Range(self.without_probe(len(certain)), len({each.key for each in self.missing}))

    @cached_property
    def keys_without_copy(self) -> int:
        return len({each.key for each in self.missing if not each.has_copy})

    @cached_property
    def missing_writes(self) -> Range:
        writes = [each for each in self.missing if each.write and each.write["end"] >= self.since]
        most = {id(each.write) for each in self.missing if each.write} | set(map(id, self.overwritten))
        return Range(self.without_probe(sum(each.is_certain for each in writes)), len(most))

    @cached_property
    def evicted(self) -> Range:
        """A server's counter begins anew when it restarts, so its evictions after its last sample are unknown."""
        total = earlier = 0
        is_complete, last = True, dict[str, int]()
        for sample in self.replies["samples"]:
            is_complete &= all(sample["evicted"].get(node, -1) >= count for node, count in last.items())
            total += sum(max(count - last.get(node, 0), 0) for node, count in sample["evicted"].items())
            last |= {node: max(count, last.get(node, 0)) for node, count in sample["evicted"].items()}
            if self.since > 0 and sample["time"] <= self.since + INTERVAL:
                earlier = total
        least = max(total - earlier - EVICTED_BY_PROBE, 0)
        return Range(least, total if is_complete else total + self.missing_keys.most + self.rewritten_keys)

    # --- operations

    @cached_property
    def operations(self) -> list[tuple[str, str]]:
        rows = self.replies["operations"]
        ends = {row["number"]: row for row in rows if "done" in row and row["time"] <= self.end}
        result = []
        for row in rows:
            end = ends.get(row["number"])
            if "name" in row and (not end or end["time"] >= self.since):
                result.append((row["name"], "running" if not end else "succeeded" if end["done"] else "failed"))
        return result

    def operations_that(self, status: str) -> list[str]:
        return [name for name, each in self.operations if each == status]

    @property
    def open_slots(self) -> Range:
        """A running operation can open or close a slot during the probe, and a stopped node cannot be asked."""
        count, racing = self.replies["open_slots"], len(self.operations_that("running"))
        unasked = self.replies["stopped_nodes"] if self.operations_that("failed") else 0
        return Range(max(count - racing, 0), count + racing + unasked)


def probe(prober: Path, scenario: Path, seed: int, horizon: int, settings: list[str]) -> Json:
    done = subprocess.run([prober, scenario, str(seed), str(horizon), *settings], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"the prober has the exit status {done.returncode}: {done.stderr.strip()}")
    replies: Json = json.loads(done.stdout)
    return replies
