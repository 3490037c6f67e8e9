"""The predicates of the clauses on what clients get, and on their data. In them, `c` is the clause."""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterator
from functools import lru_cache, reduce
from itertools import takewhile
from math import inf
from operator import or_

from causes import REFUSES_WRITES
from clauses import ROUNDING, Clause, event, state
from conditions import is_unreachable, refuses
from timeline import BLOCKED, MISCONF, NOREPLICAS, PAUSED, SLOTS, Request, Timeline, bits_of, slot_of

SHARE_TOLERANCE = 10  # in percentage points
PROMPT = 0.01  # a request that takes longer, in seconds, has waited or was sent again
PARTS = 60  # equal ranges of slots, which the shards of three, four or five primaries do not split
PROBE_KEYS = list({slot_of(key) * PARTS // SLOTS: key for key in (f"probe{i}" for i in range(1000))}.values())


def sent(c: Clause, client: str) -> list[Request]:
    return [request for request in c.run.requests if c.begin <= request.begin <= c.end and request.client == client]


def is_served(c: Clause, request: Request) -> bool:
    if not request.server:
        return False
    return request.end - request.begin < PROMPT or c.run.has_rule(request.client, request.server, request.begin, "link")


def is_close(c: Clause, share: float, percent: float) -> bool:
    return -SHARE_TOLERANCE <= 100 * share - percent <= (100 if c["least"] else SHARE_TOLERANCE)


@lru_cache(maxsize=1)
def borders(run: Timeline) -> list[int]:
    """Returns the first slots of the ranges that stay together: the initial shards, cut where a migration has taken a part."""
    sets = [run.at(node, time).own.slots for node in run.nodes for time in (0, run.end)]
    sets += [bits_of(ranges) for plan in run.records["OPERATION_PLAN"] for ranges in re.findall(r"([\d-]+)=", plan["slots"])]
    edges = reduce(or_, (slots ^ slots << 1 for slots in sets))
    return [slot for slot, digit in enumerate(reversed(bin(edges))) if digit == "1"]


def workload_shows(c: Clause, client: str, percent: float, until: float = inf) -> bool:
    """Compares a share with the latest request to each range of slots, all through the step. Small ranges may get none."""
    firsts, sizes, failing = borders(c.run), {}, {}
    for request in takewhile(lambda each: each.begin < until, sent(c, client)):
        index = bisect_right(firsts, slot_of(request.key))
        sizes[index] = firsts[index] - firsts[index - 1]
        failing[index] = 0 if is_served(c, request) else sizes[index]
        if sum(sizes.values()) > 0.95 * SLOTS and is_close(c, sum(failing.values()) / sum(sizes.values()), percent):
            return True
    return False


def probe_shares(c: Clause, client: str) -> Iterator[tuple[float, float]]:
    """Repeats the run up to some moments of the step, and yields the shares of the reads and of the writes that fail then."""
    for fraction in (0.5, 0.7, 0.3, 0.9, 0.1, 0.6, 0.4, 0.8, 0.2):
        time = c.begin + fraction * (c.end - c.begin)
        accepted = c.run.simulator.accepted(c.run.scenario, time, PROBE_KEYS)
        # A probe goes straight to the owner, but the client first asks the node in its map.
        useless = [node for node in c.run.nodes if refuses(c.run, node, time) or is_unreachable(c.run, node, time, client)]
        misdirected = sum(c.run.mapped_to(node, time, client) for node in useless)
        reads, writes = (
            sum((access, client, key) not in accepted or misdirected >> slot_of(key) & 1 for key in PROBE_KEYS) / PARTS
            for access in ("read", "write")
        )
        yield reads, writes


def is_unserved(c: Clause, client: str, percent: float) -> bool:
    """Both reads and writes must fail. The workload stands for both, until a node refuses only writes."""
    refusals = (time for time in c.moments for node in c.run.nodes if c.run.at(node, time).condition & REFUSES_WRITES)
    if workload_shows(c, client, percent, next(refusals, inf)):
        return True
    return any(is_close(c, reads, percent) and is_close(c, writes, percent) for reads, writes in probe_shares(c, client))


def is_unwritable(c: Clause, client: str) -> bool:
    """Reads must work in these slots."""
    return any(is_close(c, writes - reads, c.number()) for reads, writes in probe_shares(c, client))


def for_clients(c: Clause, test: Callable[[str], bool]) -> bool:
    return all(map(test, c.names("who") or c.run.scenario.clients))


def has_share(c: Clause, percent: float) -> bool:
    return for_clients(c, lambda client: is_unserved(c, client, percent))


def is_served_again(c: Clause, client: str) -> bool:
    had_outage = any(request.client == client and request.begin < c.end and c.run.is_affected(request) for request in c.run.requests)
    own = 0 if client in c.run.scenario.readers else 1
    return had_outage and (workload_shows(c, client, 0) or any(is_close(c, shares[own], 0) for shares in probe_shares(c, client)))


def is_affected(c: Clause, clients: list[str]) -> bool:
    return any(each.client in clients and each.begin < c.end and c.begin < each.end and c.run.is_affected(each) for each in c.run.requests)


def accepts_writes_again(c: Clause, node: str) -> bool:
    return any(not record["flags"] & (PAUSED | BLOCKED | NOREPLICAS | MISCONF) for record in c.find("SERVER_CONDITION", host=node))


def is_counted(c: Clause, kind: str) -> bool:
    """Do consecutive records add up to the number? Because times are rounded, the outer ones may belong to another step."""
    counts = [(each["time"], int(each["count"])) for each in c.find(kind) if each["host"] in (c.names("who") or c.run.nodes)]
    sure = sum(count for time, count in counts if c.begin + 2 * ROUNDING < time < c.end - 2 * ROUNDING)
    sums = {sum(count for _, count in counts[first:end]) for end in range(len(counts) + 1) for first in range(end)}
    return c.number() in sums and c.number() >= sure


def at_risk(c: Clause, kind: str, node: str, time: float) -> int:
    return int(c.run.last(kind, time, host=node).get("count", 0))


def has_working_replica(c: Clause, node: str, time: float) -> bool:
    return any(c.run.at(replica, time).link == "connected" and c.run.reaches(replica, node, time) for replica in c.run.replicas(node, time))


def has_split_brain(c: Clause, time: float) -> object:
    old, new = c.run.at(c["who"], time), c.run.at(c["other"], time)
    return old.status == "running" and old.state == "ok" and old.own.slots & new.own.slots and c.run.replaced_by(c["other"], 0, time)


def has_copied(c: Clause) -> bool:
    return any(c.run.last("SELF_REPL", time, host=c["who"], link="sync").get("primary") == c["other"] for time in c.moments)


def is_same_loss(c: Clause) -> bool:
    """The synchronization that has erased the keys has discarded at least as many writes before."""
    for lost in c.find("KEYS_LOST", host=c["who"], peer=c["other"]):
        began = c.run.last("SELF_REPL", lost["time"], host=c["who"], link="sync").get("time", lost["time"])
        if any(int(each["count"]) >= int(lost["count"]) for each in c.run.find("WRITES_DISCARDED", began, lost["time"], host=c["who"])):
            return True
    return False


def lost_writes(c: Clause) -> list[Request]:
    """Returns the writes that the subject has acknowledged so far, and that its successor lacks at the end."""
    if c["who"] not in c.run.replaced_by(c["other"], 0, c.end):
        return []
    return [each for each in c.run.requests if each.writer == c["who"] and each.begin < c.end and each.key not in c.run.keys[c["other"]]]


def add_service() -> None:
    share = "(?P<least>at least )?{n}% of the slots "
    event(share + "are not served( for {who})?", lambda c: has_share(c, c.number()), "share")
    event(share + "accept no writes( for {who})?", lambda c: for_clients(c, lambda client: is_unwritable(c, client)), "share")
    event("no slot is served( for {who})?", lambda c: has_share(c, 100), "share")
    few = "{n} slots? accepts? no new keys( for {who})?"  # only a migration affects so few
    for template in (few, "{n} slots? {is} not served( for {who})?", "requests for {n} slots? need a newer slot map( for {who})?"):
        event(template, lambda c: c.run.last("SLOT_OPENED", c.end) and has_share(c, 100 * c.number() / SLOTS), "share")
    event("at least {n} slots? {is} not served( for {who})?", lambda c: c.run.last("SLOT_OPENED", c.end), "share")
    event("{who} {is} served again", lambda c: c.each(lambda client: is_served_again(c, client)))
    event("requests of {who} begin to fail or to take over 1 s", lambda c: c.each(lambda client: is_affected(c, [client])))
    event("requests have failed or taken over 1 s", lambda c: any(begin < c.end for begin, _ in c.run.outages))
    event("{who} accepts? writes again", lambda c: c.each(lambda node: accepts_writes_again(c, node)))


def add_forms() -> None:
    add_service()
    state("{who} {has} no working replica", lambda c, time: c.each(lambda node: not has_working_replica(c, node, time)))
    state("split-brain: {who} has not learned that {other} has replaced it, and still accepts writes", has_split_brain)
    state(
        "{who} {has} acknowledged writes that {its} replicas lack",
        lambda c, time: c.each(lambda node: at_risk(c, "WRITES_AT_RISK", node, time)),
    )
    state(
        "{who} still {has} (keys that clients do not see|writes that a new primary lacks)",
        lambda c, time: c.each(lambda node: at_risk(c, "KEYS_AT_RISK", node, time)),
    )
    event("{n} keys? {is} lost", lambda c: is_counted(c, "KEYS_LOST"))
    event("{n} (acknowledged writes?|writes? that {who} acknowledged) {is} lost", lambda c: is_counted(c, "WRITES_DISCARDED"))
    event(
        "{who} had acknowledged writes while it was cut off from {other}, which then replaced it",
        lambda c: any(c.run.has_rule(c["who"], c["other"], at, "cut") for each in lost_writes(c) for at in (each.begin + PROMPT, each.end)),
    )
    event(
        "after its freeze, {who} acknowledged writes before it learned of the failover to {other}",
        lambda c: any(c.run.find("PROCESS_THAWED", write.end - 1, write.end, host=c["who"]) for write in lost_writes(c)),
    )
    event("{who} has copied its new primary {other}, which had not received these writes", has_copied)
    event("{who} has replaced its data with that of its primary {other}, which lacked these keys", has_copied)
    event("this is the same loss: after copying {other}, {who} has also overwritten its disk", is_same_loss)
    event(
        "{who} had the last copy, and has overwritten it because its primary {other} restarted empty",
        lambda c: c.find("KEYS_LOST", host=c["who"], peer=c["other"]) and c.run.last("RESTARTED_EMPTY", c.end, host=c["other"]),
    )
    event(
        "that data had reached no disk, and no replica that still runs",
        lambda c: c.find("KEYS_LOST", reason_id="process-exit")
        or (c.find("PROCESS_EXITED") and (c.find("WRITES_DISCARDED") or c.find("KEYS_LOST"))),
    )
    event(
        "the last copy was a file on the disk of {who}, and that file was deleted, rewritten or not loaded",
        lambda c: c.find("KEYS_LOST", host=c["who"], reason_id="file-lost"),
    )
    event("a node deletes its keys when they migrate, when it loses their slots, or when it is reset", lambda c: c.find("KEYS_LOST"))
    event(
        "with appendfsync everysec, a power loss drops the writes since the last fsync",
        lambda c: "appendonly" in c.run.scenario.settings and c.run.last("PROCESS_EXITED", c.end, reason_id="power-lost"),
    )
    event(
        "no running node has a copy in memory any more, and no stopped node has one on disk",
        lambda c: c.find("KEYS_LOST") or c.find("WRITES_DISCARDED"),
    )
