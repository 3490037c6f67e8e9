"""The predicates of the clauses of a verdict, whose step is the whole run. In them, `c` is the clause."""

import conditions as nodes
from clauses import ROUNDING, Clause, event
from generate import Fault
from harm_claims import at_risk
from obstacle_claims import is_in_old_map
from timeline import BLOCKED, LOADING, MISCONF, NOREPLICAS, PAUSED, Timeline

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
SHUTDOWN_TIMEOUT = 10.2  # a primary waits this long for its replicas before it exits
REASONS: dict[str, nodes.Condition] = {
    "MIGRATE blocked a primary": lambda run, node, time: run.at(node, time).condition & BLOCKED and nodes.open_slots(run, node, time),
    "a primary waited for its disk": nodes.has_slow_disk,
    "a reachable primary was still marked FAIL": lambda run, node, time: any(
        run.reaches(node, owner, time) for owner in nodes.failed_owners(run, node, time)
    ),
    "a primary with slots was marked FAIL": nodes.failed_owners,
    "a primary knew no owner of some slots": nodes.uncovered_slots,
    "a primary waits after it regains a majority": nodes.is_rejoining,
    "a primary waits after its start": nodes.is_starting,
    "a primary without a majority stops serving": nodes.lacks_majority,
    "too few primaries were left for a failover|no side had the majority for a failover": nodes.has_no_quorum,
    "the new primary did not know all its slots": lambda run, node, time: any(
        run.at(other, time).sees(old or "").slots for old in run.replaced_by(node, 0, time - 1) for other in run.voters(node, time)
    ),
    "there was no replica to take over": nodes.has_no_replica,
    "no replica was available to take over": nodes.has_no_successor,
    "a replica got too few votes": nodes.lacks_votes,
    "a replica must wait between two elections|a replica waits before its election": nodes.is_candidate,
    "a replica with old data cannot take over": nodes.has_old_data,
    "a replica that has not synchronized cannot take over": nodes.has_never_synced,
    "a migration left a slot open": nodes.open_slots,
    "a client kept its old slot map": lambda run, node, time: any(is_in_old_map(run, node, time, each) for each in run.scenario.clients),
    "a node had lost its ID": nodes.has_new_identity,
    "a failover begins only after the node timeout|too few primaries noticed the failure": nodes.is_undetected,
    "the replica did not learn of the failure": nodes.is_unaware,
    "the closed bus port held up the recovery|a closed bus port kept the replica from taking over": nodes.has_closed_bus,
    "a client could not reach working primaries": lambda run, node, time: run.at(node, time).own.slots
    and run.responds(node, time)
    and any(run.has_rule(client, node, time, "cut", "client") for client in run.scenario.clients),
    "a server did not reply": nodes.is_silent,
    "a primary had paused its clients": nodes.has_flag(PAUSED),
    "a primary that cannot save refuses writes": nodes.has_flag(MISCONF),
    "a primary had too few replicas for min-replicas-to-write": nodes.has_flag(NOREPLICAS),
    "a primary was loading its data": nodes.has_flag(LOADING),
    "requests took too long": nodes.is_slow,
}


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


def with_unserved_slots(run: Timeline) -> list[tuple[float, float]]:
    """Returns the outages. If few slots fail, the workload seldom hits one, so their keys are probed at the end."""
    failed = [each for each in run.requests if not each.writer and each.end < run.end]
    accepted = run.simulator.accepted(run.scenario, run.end, [each.key for each in failed])
    since = min((each.begin for each in failed if (each.client, each.key) not in accepted), default=None)
    return run.outages if since is None else [*((begin, min(end, since)) for begin, end in run.outages if begin < since), (since, run.end)]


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


def has_lost_writes(c: Clause) -> bool:
    """Writes at risk can be in a packet only, where KEYS does not find them."""
    return 0 <= count_gone(c.run)[0] - (c.number() if c["n"] else 0) <= total_at_risk(c, "WRITES_AT_RISK")


def has_lost_keys(c: Clause) -> bool:
    """A failed request can have written its key too."""
    failed = sum(not request.writer for request in c.run.requests)
    is_recorded = c.number() == sum(int(record["count"]) for record in c.find("KEYS_LOST"))
    return is_recorded and -failed <= sum(count_gone(c.run)) - c.number() <= total_at_risk(c, "KEYS_AT_RISK")


def add_reason(template: str, condition: nodes.Condition) -> None:
    def holds(c: Clause) -> bool:
        moments = (time for begin, end in c.run.outages for time in [begin, *c.run.changes] if begin <= time <= end)
        return any(condition(c.run, node, time) for time in moments for node in c.run.nodes)

    event(f"(the main cause was that )?({template})", holds, "obstacle")


def add_forms() -> None:
    event(
        "the outage (lasted|(?P<open>has not ended after)) {t}( in total)?",
        lambda c: has_lasted(c, c.run.outages) or has_lasted(c, with_unserved_slots(c.run)),
    )
    event("no request failed", lambda c: not c.run.outages)
    event("(no|{n}) acknowledged writes? {was} lost", has_lost_writes)
    event("{n} keys? {was} lost", has_lost_keys)
    event("{n} acknowledged writes? {is} at risk", lambda c: c.number() == total_at_risk(c, "WRITES_AT_RISK"))
    event("clients do not see {n} keys? that {who} still {has}", lambda c: c.number() == total_at_risk(c, "KEYS_AT_RISK"))
    event(
        "writes were lost because a new primary lacked them",
        lambda c: c.run.last("WRITES_DISCARDED", c.end) and c.run.last("ROLE_CHANGED", c.end, reason_id="promoted"),
    )
    event(
        "data was lost because a replica copied a primary that had restarted empty",
        lambda c: any(c.run.last("RESTARTED_EMPTY", c.end, host=lost.get("peer")) for lost in c.run.find("KEYS_LOST", 0, c.end)),
    )
    fault = "the (?P<kind>" + "|".join(FAULT_KINDS) + ") {who}( from {other})? at {t}"
    event("(the main causes? {was} |the loss goes back to )?" + fault, faults_named, "fault")
    for template, condition in REASONS.items():
        add_reason(template, condition)
