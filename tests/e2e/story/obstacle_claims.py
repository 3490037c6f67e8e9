"""The predicates of the clauses that say why requests are not served. In them, `c` is the clause."""

import re
from collections.abc import Callable

import causes
import conditions as nodes
from clauses import COUNTED, ROUNDING, Clause, event, state
from timeline import BLOCKED, LOADING, MISCONF, NOREPLICAS, PAUSED

COVERAGE = r"( \(cluster-require-full-coverage yes\))?"
REFUSALS = {  # the reason in the story, and a word of that in the trace
    "the request had an old epoch": "old",
    "a primary votes only once in each epoch": "already",
    "the candidate was listed as a primary there": "is-primary",
    "the candidate's primary was unknown there": "unknown",
    "the candidate's primary was not marked fail there": "not-failed",
    "a primary votes for a shard only once in two node timeouts": "recent",
    "one of the slots had an owner with a newer epoch": "newer",
    "a primary does not vote for 2 s after its start": "start",
}
STATES: dict[str, nodes.Condition] = {
    "down": lambda run, node, time: run.at(node, time).status == "down",
    "frozen": lambda run, node, time: run.at(node, time).status == "frozen",
    "blocked": nodes.has_flag(BLOCKED),
    "running under a new node id": nodes.has_new_identity,
    "cut off from the majority": lambda run, node, time: run.responds(node, time) and not run.reaches_majority(node, time),
    "unavailable": nodes.is_unavailable,
    "does not reply": nodes.is_silent,
    "finds no owner of the slot": nodes.uncovered_slots,
    "replies clusterdown": nodes.refuses,
}
STATE = f"(?P<state>{'|'.join(STATES)})"
Detail = Callable[[Clause, str, float], object]


def explains(c: Clause, time: float, cause: nodes.Condition) -> bool:
    """Does the cause hold for a node that the outage is about? If the clause names nodes, it must be one of them or the primary of one."""
    if time < c.begin + 2 * ROUNDING < c.end - 4 * ROUNDING:  # because times are rounded, this may be before the step
        return False
    named = set(c.names("who") + c.names("other")).intersection(c.run.nodes)
    is_counted = any(re.search(COUNTED, c[field]) for field in ("who", "other"))
    meant = named | {c.run.at(node, time).own.primary for node in named} if c["who"] and not is_counted else set(c.run.nodes)
    return any(cause(c.run, node, time) for node in causes.troubled(c.run, time) if node in meant)


def obstacle(template: str, condition: nodes.Condition, *details: Detail, cause: nodes.Condition | None = None) -> None:
    """Adds a form for which the condition and the details hold for all subjects at once, or for any node if it has no subject.

    At the same time, the cause must explain an outage. By default, it is the condition.
    """

    def holds(c: Clause, time: float) -> bool:
        def test(node: str) -> object:
            return condition(c.run, node, time) and all(detail(c, node, time) for detail in details)

        return (c.each(test) if c["who"] else any(map(test, c.run.nodes))) and explains(c, time, cause or condition)

    state(template, holds, "obstacle")


def hindrance(template: str, condition: nodes.Condition, *details: Detail) -> None:
    """Adds a form on why the replica {who} has not replaced {other}."""
    obstacle(template, condition, is_its_replica, *details, cause=causes.of_heir(condition))


def interference(template: str, condition: nodes.Condition, cause: nodes.Condition) -> None:
    """Adds a form whose subject can prolong the outage of another shard."""

    def holds(c: Clause, time: float) -> bool:
        return c.each(lambda node: condition(c.run, node, time)) and any(cause(c.run, node, time) for node in causes.troubled(c.run, time))

    state(template, holds, "obstacle")


def onset(template: str, condition: nodes.Condition) -> None:
    """Adds a form whose subjects can have the condition one after the other."""
    event(template, lambda c: c.each(lambda node: any(condition(c.run, node, time) for time in c.moments)), "obstacle")


def is_quorum(c: Clause, _node: str, time: float) -> bool:
    sizes = {len(c.run.voters(node, time)) for node in c.run.nodes}
    return any(c["k"] in ("", str(size // 2 + 1)) and c["m"] in ("", str(size)) for size in sizes)


def is_its_replica(c: Clause, node: str, time: float) -> bool:
    return c.run.at(node, time).own.primary in c.names("other")


def are_its_replicas(c: Clause, node: str, _time: float) -> bool:
    return c.run.shard(node).issuperset(c.names("other"))


def is_in_state(c: Clause, _node: str, time: float) -> bool:
    return c.each(lambda other: STATES[c["state"]](c.run, other, time), "other")


def has_marked(c: Clause, node: str, time: float) -> bool:
    return c.each(lambda other: other in nodes.failed_owners(c.run, node, time), "other")


def has_votes(c: Clause, node: str, time: float) -> bool:
    return c.run.last("SELF_ELECTION", time, host=node).get("votes") == c.number()


def may_retry(c: Clause, node: str, time: float) -> bool:
    scheduled = c.run.last("ELECTION_DELAYED", time, host=node)
    return bool(scheduled) and abs(scheduled["time"] + int(scheduled["delay"]) / 1e9 + 4 * c.run.scenario.timeout - c.seconds) < 1.1


def stops_others(c: Clause, failed: str) -> bool:
    others = [(node, time) for time in c.moments for node in c.run.nodes if nodes.refuses(c.run, node, time)]
    has_stopped = any(c.run.at(node, time).own.slots and failed in nodes.failed_owners(c.run, node, time) for node, time in others)
    return has_stopped and bool(c.find("SELF_STATE", state="fail")) and "cluster-require-full-coverage" not in c.run.scenario.settings


def has_refused(c: Clause, voter: str) -> bool:
    refusals = c.run.find("VOTE_REFUSED", c.seconds - ROUNDING, c.seconds + ROUNDING, host=voter, candidate=c["who"])
    is_needed = any(explains(c, time, causes.of_heir(nodes.lacks_votes)) for time in c.moments)
    return is_needed and any(REFUSALS[c["text"]] in record["reason_id"] for record in refusals)


def cannot_reach(c: Clause, time: float) -> bool:
    return c.pairs(lambda client, node: c.run.has_rule(client, node, time, "cut", "client"))


def add_refusals() -> None:
    event(
        "{who} {is} marked FAIL, so other primaries stop serving too" + COVERAGE,
        lambda c: c.each(lambda node: stops_others(c, node)),
        "obstacle",
    )
    obstacle(
        "{other} is marked FAIL with {n} slots?, so {who} refuses? all requests" + COVERAGE,
        nodes.refuses,
        has_marked,
        lambda c, node, time: c.run.at(node, time).sees(c["other"]).slots.bit_count() == c.number(),
    )
    obstacle(
        "{other} is reachable, but {who} keeps? it marked FAIL for at least two node timeouts",
        nodes.refuses,
        has_marked,
        lambda c, node, time: c.run.reaches(node, c["other"], time),
    )
    obstacle(
        "without a working owner of slot {n}, {who} refuses all requests",
        nodes.refuses,
        lambda c, node, time: all(",fail" in peer.flags for peer in c.run.at(node, time).table.values() if peer.slots >> c.number() & 1),
    )
    obstacle(
        "{who} knows? no owner of {n} slots?, so {it} refuses? all requests" + COVERAGE,
        nodes.refuses,
        lambda c, node, time: nodes.uncovered_slots(c.run, node, time) == c.number(),
    )
    obstacle(
        "{who} suspects? {other}, and stops? serving without a majority of the {m} primaries",
        nodes.lacks_majority,
        is_quorum,
        lambda c, node, time: c.each(lambda other: "fail" in c.run.at(node, time).sees(other).flags, "other"),
    )
    obstacle("{who} {has} regained a majority, and waits? to learn whether {it} {was} replaced", nodes.is_rejoining)
    obstacle(
        "{who} lacked a majority shortly before {its} promotion, and so waits? until {t}",
        nodes.is_rejoining,
        lambda c, node, time: time - nodes.CRON < c.seconds < time + c.run.scenario.timeout + nodes.CRON,
    )
    obstacle("{who} {has} just started, and waits? for 2 s to learn whether {it} {was} replaced", nodes.is_starting)
    onset("{who} refuses? requests for lack of a majority", nodes.lacks_majority)
    onset(r"{who} cannot save to disk and refuses? writes \(MISCONF\)", nodes.has_flag(MISCONF))
    obstacle("{who} refuses? writes because {it} cannot save to disk", nodes.has_flag(MISCONF))
    onset(r"{who} {has} too few replicas (and refuses? writes \(NOREPLICAS\)|for min-replicas-to-write)", nodes.has_flag(NOREPLICAS))
    onset("{who} (pauses?|{has} paused) {its} clients", nodes.has_flag(PAUSED))
    onset("{who} {is} blocked(, and stops? answering)?", nodes.has_flag(BLOCKED))
    obstacle("{who} {is} loading {its} data", nodes.has_flag(LOADING))
    obstacle("{who} waits? for {its} disks?, and serves? no request meanwhile", nodes.has_flag(BLOCKED), cause=causes.waits_for_disk)
    obstacle(
        "MIGRATE blocks {who} until the target {other} replies",
        nodes.has_flag(BLOCKED),
        lambda c, node, time: c["other"] in nodes.open_slots(c.run, node, time).values(),
        cause=causes.waits_in_migrate,
    )


def add_failovers() -> None:
    state("FAIL needs the suspicion of {k} of the {m} primaries", lambda c, time: is_quorum(c, "", time))
    obstacle("a failover must wait for the node timeout, {t}", causes.awaits_timeout, lambda c, *_: c.seconds == c.run.scenario.timeout)
    obstacle("too few primaries suspect {who} for it to be marked FAIL", causes.is_unnoticed)
    obstacle("a failover needs {k} of the {m} primaries, and no node reaches that many", causes.lacks_quorum, is_quorum)
    obstacle("a failover needs {k} of the {m} primaries, but {other} {is} " + STATE, causes.lacks_quorum, is_quorum, is_in_state)
    obstacle("{who} {has} no replica that could take over {its} slots", causes.lacks_replica)
    obstacle("no replica can take over from {who}: {other} {is} " + STATE, causes.lacks_heir, is_in_state, are_its_replicas)
    obstacle(
        r"{other} has replaced {who}, but did not know all its slots: {n} {is} still listed under (?P=who)",
        causes.has_left_slots,
        lambda c, node, time: node in c.run.replaced_by(c["other"], 0, time),
        lambda c, node, time: any(c.run.at(other, time).sees(node).slots.bit_count() == c.number() for other in c.run.nodes),
    )
    event(
        "at {t}, {other} refused to vote for {who}: (?P<text>" + "|".join(REFUSALS) + ")",
        lambda c: c.each(lambda voter: has_refused(c, voter), "other"),
        "obstacle",
    )
    votes = "{n} of the {k} votes needed to replace {other}"
    hindrance("{who} has " + votes, nodes.lacks_votes, has_votes, is_quorum)
    hindrance("{who} got only " + votes + ", and may not try again before {t}", nodes.lacks_votes, has_votes, may_retry)
    hindrance("{who} scheduled an election recently, so it may not begin one to replace {other} before {t}", causes.awaits_retry, may_retry)
    abstains = "{who} do(es)? not ask to replace {other}: "
    hindrance(abstains + r"{its} data is too old \(cluster-replica-validity-factor\)", nodes.has_old_data)
    hindrance(abstains + "{it} {has} not synchronized since {its} start or demotion", nodes.has_never_synced)
    hindrance("{who} has not learned that {other} is marked FAIL, so it asks for no votes", nodes.is_unaware)
    hindrance("{who} is a replica of {other}, but the firewall blocks its bus port", nodes.has_closed_bus)
    for template, condition, cause in (
        ("the firewall keeps other nodes from connecting to the bus port of {who}", nodes.has_closed_bus, causes.has_closed_bus),
        ("{who} has a new node ID, but other nodes still list its old one", nodes.has_new_identity, causes.has_lost_id),
    ):
        interference(template, condition, cause)


def add_forms() -> None:
    add_refusals()
    add_failovers()
    state("{who} cannot reach {other}", lambda c, time: cannot_reach(c, time) and explains(c, time, causes.is_out_of_reach), "obstacle")
    obstacle("{who} do(es)? not reply", nodes.is_silent, cause=causes.is_merely_silent)
    obstacle("the replies of {who} are slowed down", nodes.is_slow)
    state(
        "{who} still has an old slot map, and sends requests to {other}, which (is )?(unreachable|" + STATE + ")",
        lambda c, time: (is_in_state(c, "", time) if c["state"] else cannot_reach(c, time))
        and nodes.is_in_old_map(c.run, c["other"], time, c["who"]),
        "obstacle",
    )
    for template, condition in (
        ("slot {n} is still open: for keys that it lacks, {who} replies ASK {other}", causes.redirects_in_vain),
        ("{who} still imports slot {n} from {other}, so it ignores other claims of that slot", causes.ignores_claim),
    ):
        obstacle(template, condition, lambda c, node, time: nodes.open_slots(c.run, node, time).get(c.number()) == c["other"])
    event(
        "all slots are served, but requests of {who} still wait for a retry or a reply",
        lambda c: not causes.troubled(c.run, c.begin)
        and any(each.client == c["who"] and each.begin < c.begin < each.end for each in c.run.requests),
        "obstacle",
    )
    event("the (cause|obstacle) is unknown", lambda c: c.run.outages, "unknown")
