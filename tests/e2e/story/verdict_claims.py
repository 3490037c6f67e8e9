"""The predicates of the clauses of a verdict, whose step is the whole run. In them, `c` is the clause."""

import re
from collections import defaultdict
from functools import lru_cache
from itertools import pairwise
from math import inf

from causes import REASONS, REFUSES_WRITES, parties, troubled
from clauses import ROUNDING, Clause, event
from conditions import is_unreachable
from generate import Fault
from harm_claims import PARTS, PROBE_KEYS, at_risk
from timeline import SLOTS, Request, Timeline, remembered, slot_of

CUTS = ("isolate", "split", "pair", "one_way", "zone", "flap")
FAULT_KINDS = {
    "crash of": ("kill", "restart", "empty"),
    "power loss of": ("power_off",),
    "shutdown of": ("shutdown",),
    "freeze of": ("freeze",),
    "full disk of": ("full_disk",),
    "slowdown of": ("slow_disk",),
    "isolation of": CUTS,
    "separation of": CUTS,
    "firewall on": ("firewall",),
    "degraded link of": ("link",),
}
LISTED = tuple(f"the {kind}" for kind in FAULT_KINDS)
SHUTDOWN_TIMEOUT = 10.2  # a primary waits this long for its replicas before it exits
# The reason in a verdict must hold for over this share of the time for which any other one holds without it.
MAIN_SHARE = 0.5
NEGLIGIBLE = 0.002  # in seconds; most changes follow each other more closely, while a message spreads
# A verdict with one of these phrases is about slots, and not about the requests of the workload.
STILL_FAILS = "still (not served|refuse)"
UNNOTICED = "longer than clients noticed"


def faults_named(c: Clause) -> list[Fault]:
    """Returns the faults of the script that a phrase such as "the crash of n1 at 2.0 s" fits."""

    def fits(fault: Fault) -> bool:
        if fault.kind == "shutdown" and c["who"] in fault.nodes and 0 <= c.seconds - fault.start.time < SHUTDOWN_TIMEOUT:
            # The restart of a server that is still shutting down kills it.
            reason = {"shutdown of": "shutdown", "crash of": "killed"}.get(c["kind"])
            if c.run.find("PROCESS_EXITED", c.seconds - ROUNDING, c.seconds + ROUNDING, host=c["who"], reason_id=reason):
                return True
        if fault.kind not in FAULT_KINDS[c["kind"]] or abs(fault.start.time - c.seconds) > ROUNDING:
            return False
        rules = [rule for rule in c.run.rules if rule.begin == fault.start.time]
        if c["other"]:
            return any(c.pairs(rule.joins) for rule in rules)
        return set(c.names("who")) in [set(fault.nodes), *(side for rule in rules for side in (rule.senders, rule.receivers))]

    return list(filter(fits, c.run.scenario.faults))


def could_succeed(run: Timeline, request: Request, time: float) -> bool:
    """Follows the request from the node in its client's map along the redirects."""
    slot = slot_of(request.key)
    mapped = [node for node in run.nodes if run.mapped_to(node, time, request.client) >> slot & 1]
    node, is_asking = (mapped or sorted(run.majority(time)) or run.nodes)[0], False
    for _ in range(5):
        state = run.at(node, time)
        if is_unreachable(run, node, time, request.client) or state.state == "fail":
            return False
        owner = next((name for name, peer in state.table.items() if peer.slots >> slot & 1), "")
        if owner == node and slot in state.open_slots and not is_asking:
            node, is_asking = state.open_slots[slot], True
        elif owner == node or (is_asking and slot in state.open_slots and not state.own.primary):
            return request.access == "read" or not state.condition & REFUSES_WRITES
        else:
            node, is_asking = owner, False
    return False


@lru_cache(maxsize=1)
def with_unserved_slots(run: Timeline) -> list[tuple[float, float]]:
    """Returns the outages. After a migration, so few slots can fail that the workload seldom hits one.

    Then an outage goes on for as long as one of its last failed requests would fail again.
    """
    outages: list[tuple[float, float]] = []
    for begin, end in run.outages:
        failed = [each for each in run.requests if not each.server and end - 2 < each.end <= end] if run.records["SLOT_OPENED"] else []
        if outages and begin <= outages[-1][1]:
            begin, end = outages[-1][0], max(end, outages.pop()[1])
        for request in failed:
            end = next((time for time in run.moments(end, run.end) if could_succeed(run, request, time)), run.end)
        outages.append((begin, end))
    return outages


def has_lasted(c: Clause, outages: list[tuple[float, float]]) -> bool:
    """The requests are a sample, so each outage may be up to a second longer than they show."""
    least, most = (sum(end - begin for begin, end in periods) for periods in (c.run.find_outages(0), outages))
    if not outages or not least - 2 * ROUNDING <= c.seconds <= most + len(outages):
        return False
    return outages[-1][1] > c.run.end - 2 if c["open"] else outages[-1][1] < c.run.end


def count_gone(run: Timeline) -> tuple[int, int]:
    """Counts the acknowledged writes, and the initial keys, that KEYS finds on no node."""
    found = set().union(*run.keys.values())
    writes = sum(bool(each.writer) and each.end < run.end and each.key not in found for each in run.requests)
    return writes, run.scenario.keys - sum(key.startswith("key:") for key in found)


def total_at_risk(c: Clause, kind: str) -> int:
    return sum(at_risk(c, kind, node, c.end) for node in c.names("who") or c.run.nodes)


def has_unseen_keys(c: Clause) -> bool:
    return c.number() == total_at_risk(c, "KEYS_AT_RISK")


def has_lost_writes(c: Clause) -> bool:
    """Writes at risk can be in a packet only, where KEYS does not find them."""
    return 0 <= count_gone(c.run)[0] - (c.number() if c["n"] else 0) <= total_at_risk(c, "WRITES_AT_RISK")


def has_lost_keys(c: Clause) -> bool:
    """A failed request can have written its key too."""
    failed = sum(request.access == "write" and not request.writer for request in c.run.requests)
    is_recorded = c.number() == sum(int(record["count"]) for record in c.find("KEYS_LOST"))
    return is_recorded and -failed <= sum(count_gone(c.run)) - c.number() <= total_at_risk(c, "KEYS_AT_RISK")


@lru_cache(maxsize=16)
def count_reasons(run: Timeline, fault: Fault | None) -> dict[frozenset[str], float]:
    """Returns for how long each set of reasons has held, in the outages and for the nodes in which the fault can have a part."""
    hosts = hosts_of(run, fault) if fault else set(run.hosts)
    spans: dict[frozenset[str], float] = defaultdict(float)
    for begin, end in with_unserved_slots(run):
        if fault and begin > end_of_effects(run, fault):
            break
        for since, until in pairwise(run.moments(begin, end)):
            time = (since + until) / 2
            if until - since < NEGLIGIBLE or (fault and time < fault.start.time):
                continue
            reasons = (reason for reason, involved in reasons_at(run, time) if hosts & involved)
            spans[frozenset(reasons)] += until - since
    return spans


@remembered
def reasons_at(run: Timeline, time: float) -> list[tuple[str, set[str]]]:
    """Returns each reason that holds for a node of an outage, with the hosts whose faults can have led to it."""
    return [
        (reason, parties(run, node, time, needs_votes).union(run.scenario.clients))
        for node in troubled(run, time)
        for reason, (cause, needs_votes) in REASONS.items()
        if cause(run, node, time)
    ]


def end_of_effects(run: Timeline, fault: Fault) -> float:
    """Returns after which time no outage can begin because of a fault.

    That is soon after its end, or when the next fault begins. But an operation that it stops can leave a slot open for good.
    """
    is_instant = fault.kind in ("restart", "empty") and "wipe" not in fault.start.code
    over = fault.undo.time if fault.undo else fault.start.time if is_instant else inf
    end = min([over + 2 * run.scenario.timeout, *(later.start.time for later in run.scenario.faults if later.start.time > over)])
    return inf if run.find("OPERATION_ENDED", fault.start.time, end, done=False) else end


def hosts_of(run: Timeline, fault: Fault) -> set[str]:
    """Returns the hosts that a fault strikes. A partition strikes its smaller side."""
    sides = [min(rule.senders, rule.receivers, key=len) for rule in run.rules if rule.begin == fault.start.time]
    return set(fault.nodes).union(*sides)


def follows(c: Clause, pattern: str) -> bool:
    return any(re.search(pattern, other.match[0]) for other in c.before)


def is_main_reason(c: Clause) -> bool:
    """The reason must explain much of the outage that a fault before it in the verdict has caused, or what still fails."""
    reason = next(reason for reason in REASONS if reason.lower() == c["reason"])
    if follows(c, STILL_FAILS):
        return any(reason == other for other, _ in reasons_at(c.run, c.run.end - NEGLIGIBLE))
    if follows(c, UNNOTICED):
        middles = ((since + until) / 2 for since, until in pairwise(c.run.moments(0, c.run.end)) if until - since >= NEGLIGIBLE)
        return any(reason == other for time in middles for other, _ in reasons_at(c.run, time))
    faults = [fault for other in c.before if other.form.tag == "fault" for fault in faults_named(other)]
    counts = [count_reasons(c.run, fault) for fault in faults] or [count_reasons(c.run, None)]
    for spans in counts:
        own = sum(span for reasons, span in spans.items() if reason in reasons)
        rivals = (sum(span for reasons, span in spans.items() if rival in reasons and reason not in reasons) for rival in REASONS)
        if own > MAIN_SHARE * max(rivals):
            return True
    return False


def has_led_to_loss(c: Clause) -> bool:
    return any(c.run.find(kind, fault.start.time) for fault in faults_named(c) for kind in ("WRITES_DISCARDED", "KEYS_LOST"))


def has_led_to_risk(c: Clause) -> bool:
    return any(c.run.find(kind, fault.start.time) for fault in faults_named(c) for kind in ("WRITES_AT_RISK", "KEYS_AT_RISK"))


def has_led_to_outage(c: Clause) -> bool:
    """A fault without words of its own continues the list of the sentence before it."""
    start = next((other.match[0].lower() for other in reversed((*c.before, c)) if not other.match[0].lower().startswith(LISTED)), "")
    if "goes back to" in start:
        return has_led_to_loss(c) if start.startswith("the loss") else has_led_to_risk(c)
    if follows(c, STILL_FAILS) or follows(c, UNNOTICED):
        struck = ((node, fault.start.time) for fault in faults_named(c) for node in fault.nodes)
        if any(c.run.at(node, time - NEGLIGIBLE).own.slots or c.run.at(node, time - NEGLIGIBLE).open_slots for node, time in struck):
            return True
    return any(fault.start.time < end for fault in faults_named(c) for _, end in c.run.outages)


def has_removed(c: Clause) -> bool:
    """An operation powers off the nodes that it has removed, which is no fault of the script."""
    has_stopped = c.each(lambda node: c.run.find("PROCESS_EXITED", c.seconds - ROUNDING, c.seconds + ROUNDING, host=node))
    return has_stopped and bool(c.run.find("OPERATION_BEGUN", 0, c.seconds)) and any(c.seconds < end for _, end in c.run.outages)


def has_copied_empty(c: Clause) -> bool:
    """The primary must be one that the fault before this reason has struck."""
    struck = {node for other in c.before if other.form.tag == "fault" for fault in faults_named(other) for node in fault.nodes}
    losses = [lost for lost in c.run.records["KEYS_LOST"] if lost.get("peer") in struck]
    return any(c.run.last("RESTARTED_EMPTY", lost["time"], host=lost["peer"]) for lost in losses)


def has_not_finished(c: Clause) -> bool:
    begun = c.run.last("OPERATION_BEGUN", c.end, name=c["name"])
    return bool(begun) and not c.find("OPERATION_ENDED", operation=begun["seq"], done=True)


def open_at_end(run: Timeline) -> set[int]:
    return {slot for node in run.nodes if run.at(node, run.end).status != "down" for slot in run.at(node, run.end).open_slots}


def is_refused_at_end(c: Clause, access: str) -> bool:
    """The probes are too few to hit an open slot."""
    accepted = c.run.simulator.accepted(c.run.scenario, c.run.end - NEGLIGIBLE, PROBE_KEYS)
    refused = sum(any((access, client, key) not in accepted for client in c.run.scenario.clients) for key in PROBE_KEYS)
    if refused == 0:
        return c.number() <= len(open_at_end(c.run))
    return abs(refused / PARTS - c.number() / SLOTS) <= 3 / PARTS


def add_forms() -> None:
    event("{n} slots? {is} still not served", lambda c: is_refused_at_end(c, "write"), "outage")
    event("{n} slots? still refuses? writes", lambda c: is_refused_at_end(c, "write"), "outage")
    event("{who} keeps replying CLUSTERDOWN", lambda c: c.each(lambda node: c.run.at(node, c.run.end).state == "fail"))
    event(
        "some slots were unserved for {t}, longer than clients noticed",
        lambda c: sum(end - begin for begin, end in c.run.find_outages(0)) < c.seconds <= c.run.end,
        "outage",
    )
    event(
        r"the outage (lasted |(?P<open>has not ended \()){t}( in total| so far\))",
        lambda c: has_lasted(c, c.run.outages) or has_lasted(c, with_unserved_slots(c.run)),
        "outage",
    )
    event("no request failed", lambda c: not c.run.outages, "outage")
    event("(no|{n}) acknowledged writes? {was} lost", has_lost_writes, "data")
    event("{n} keys? {was} lost", has_lost_keys, "data")
    event("{n} acknowledged writes? {is} at risk", lambda c: c.number() == total_at_risk(c, "WRITES_AT_RISK"))
    event("clients do not see {n} keys? that {who} still {has} in memory or on disk", has_unseen_keys)
    event("{n} keys? {is} missing, except in (an old file|old files) on {who}", has_unseen_keys)
    event(
        "writes were lost because a new primary lacked them",
        lambda c: c.run.last("WRITES_DISCARDED", c.end) and c.run.last("ROLE_CHANGED", c.end, reason_id="promoted"),
    )
    event("a primary restarted empty before a failover, and a replica copied it", has_copied_empty, "reason")
    event("(?P<name>reshard|scale) did not finish", has_not_finished, "stop")
    event("slot {n} is still open", lambda c: open_at_end(c.run) == {c.number()}, "open")
    event("{n} slots are still open", lambda c: len(open_at_end(c.run)) == c.number(), "open")
    fault = "the (?P<kind>" + "|".join(FAULT_KINDS) + ") {who}( from {other})? at {t}"
    event("(the main causes? {was} )?" + fault, has_led_to_outage, "fault")
    event("(the main causes? {was} )?the stop of {who} at {t}", has_removed)
    event("the loss goes back to " + fault, has_led_to_loss, "fault")
    event("the risk to the data goes back to " + fault, has_led_to_risk, "fault")
    event("the (loss|risk to the data) goes back to the stop of {who} at {t}", has_removed)
    event("(the main cause was that )?(?P<reason>" + "|".join(REASONS) + ")", is_main_reason, "reason")
