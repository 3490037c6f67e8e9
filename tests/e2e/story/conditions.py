"""The conditions of one node at one time that a step or a verdict can give as an obstacle."""

from collections.abc import Callable

from timeline import SLOTS, Timeline

Condition = Callable[[Timeline, str, float], object]
CRON = 0.2  # a node notices within this time that a delay has ended


def has_flag(flag: int) -> Condition:
    return lambda run, node, time: run.at(node, time).condition & flag


def refuses(run: Timeline, node: str, time: float) -> bool:
    return run.at(node, time).status != "down" and run.at(node, time).state == "fail"


def is_silent(run: Timeline, node: str, time: float) -> bool:
    return not run.responds(node, time)


def is_unreachable(run: Timeline, node: str, time: float, client: str) -> bool:
    return is_silent(run, node, time) or run.has_rule(client, node, time, "cut", "client")


def lacks_majority(run: Timeline, node: str, time: float) -> bool:
    voters = run.voters(node, time)
    return refuses(run, node, time) and 2 * sum("fail" not in run.at(node, time).sees(voter).flags for voter in voters) <= len(voters)


def is_rejoining(run: Timeline, node: str, time: float) -> bool:
    if not refuses(run, node, time) or lacks_majority(run, node, time):
        return False
    since = time - min(run.scenario.timeout, 5) - CRON
    return any(lacks_majority(run, node, then) for then in [since, *run.changes] if since <= then < time)


def is_starting(run: Timeline, node: str, time: float) -> object:
    return refuses(run, node, time) and run.find("PROCESS_STARTED", time - 2 - CRON, time, host=node)


def failed_owners(run: Timeline, node: str, time: float) -> list[str]:
    return [voter for voter in run.voters(node, time) if ",fail" in run.at(node, time).sees(voter).flags]


def uncovered_slots(run: Timeline, node: str, time: float) -> int:
    return SLOTS - sum(peer.slots.bit_count() for peer in run.at(node, time).table.values())


def has_new_identity(run: Timeline, node: str, time: float) -> bool:
    return run.at(node, time).identity != node and any(node in run.at(other, time).table for other in run.nodes)


def is_unavailable(run: Timeline, node: str, time: float) -> bool:
    return not run.reaches_majority(node, time) or has_new_identity(run, node, time)


def is_missing_owner(run: Timeline, node: str, time: float) -> bool:
    """Is it listed with slots by a node that has no proper contact with it?"""
    return any(
        run.at(other, time).sees(node).slots and (is_unavailable(run, node, time) or run.has_rule(node, other, time, "cut", "link", "bus"))
        for other in run.nodes
    )


def is_undetected(run: Timeline, node: str, time: float) -> bool:
    others = [other for other in run.nodes if other != node and run.responds(other, time)]
    return is_missing_owner(run, node, time) and any(node not in failed_owners(run, other, time) for other in others)


def has_no_quorum(run: Timeline, _node: str, time: float) -> bool:
    return not any(run.reaches_majority(node, time) for node in run.nodes)


def has_no_replica(run: Timeline, node: str, time: float) -> bool:
    return is_missing_owner(run, node, time) and not run.replicas(node, time)


def has_no_successor(run: Timeline, node: str, time: float) -> bool:
    return is_missing_owner(run, node, time) and all(is_unavailable(run, replica, time) for replica in run.replicas(node, time))


def is_candidate(run: Timeline, node: str, time: float) -> bool:
    return run.at(node, time).own.primary in failed_owners(run, node, time)


def is_unaware(run: Timeline, node: str, time: float) -> bool:
    primary = run.at(node, time).own.primary
    return not is_candidate(run, node, time) and any(primary in failed_owners(run, other, time) for other in run.nodes)


def lacks_votes(run: Timeline, node: str, time: float) -> object:
    return run.at(node, time).own.primary and run.last("SELF_ELECTION", time, host=node).get("sent")


def has_never_synced(run: Timeline, node: str, time: float) -> object:
    since = max(run.last(kind, time, host=node).get("time", 0) for kind in ("PROCESS_STARTED", "ROLE_CHANGED"))
    return run.at(node, time).own.primary and not run.find("SELF_REPL", since, time, host=node, link="connected")


def has_old_data(run: Timeline, node: str, time: float) -> object:
    return "old" in run.last("ELECTION_REFUSED", time, host=node).get("reason", "")


def has_closed_bus(run: Timeline, node: str, time: float) -> bool:
    return any(rule.kind == "bus" and rule.begin <= time < rule.end and node in rule.receivers for rule in run.rules)


def is_slow(run: Timeline, node: str, time: float) -> bool:
    return any(run.has_rule(client, node, time, "link") for client in run.scenario.clients) or has_slow_disk(run, node, time)


def has_slow_disk(run: Timeline, node: str, time: float) -> bool:
    return int(run.last("DISK_SLOWED", time, host=node).get("factor", 1)) > 1


def open_slots(run: Timeline, node: str, time: float) -> dict[int, str]:
    """Returns the peer of each open slot."""
    closed = {record["slot"]: record["seq"] for record in run.find("SLOT_CLOSED", 0, time, host=node)}
    return {each["slot"]: each["peer"] for each in run.find("SLOT_OPENED", 0, time, host=node) if each["seq"] > closed.get(each["slot"], 0)}
