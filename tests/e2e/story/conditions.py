"""The conditions of one node at one time. causes.py decides whether one of them explains an outage."""

from collections.abc import Callable

from timeline import SLOTS, Timeline, remembered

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
    trusted = sum("fail" not in run.at(node, time).sees(voter).flags for voter in voters)
    return bool(voters) and refuses(run, node, time) and 2 * trusted <= len(voters)


def is_rejoining(run: Timeline, node: str, time: float) -> bool:
    if not refuses(run, node, time) or lacks_majority(run, node, time):
        return False
    since = time - min(run.scenario.timeout, 5) - CRON
    return any(lacks_majority(run, node, then) for then in run.moments(since, time))


def is_starting(run: Timeline, node: str, time: float) -> object:
    return refuses(run, node, time) and run.find("PROCESS_STARTED", time - 2 - CRON, time, host=node)


@remembered
def failed_owners(run: Timeline, node: str, time: float) -> list[str]:
    return [name for name, peer in run.at(node, time).table.items() if peer.slots and ",fail" in peer.flags]


def uncovered_slots(run: Timeline, node: str, time: float) -> int:
    return SLOTS - sum(peer.slots.bit_count() for peer in run.at(node, time).table.values())


def has_new_identity(run: Timeline, node: str, time: float) -> bool:
    return run.at(node, time).identity != node and any(node in run.at(other, time).table for other in run.nodes)


@remembered
def is_unavailable(run: Timeline, node: str, time: float) -> bool:
    return not run.reaches_majority(node, time) or has_new_identity(run, node, time)


def is_disturbed(run: Timeline, node: str, other: str, time: float) -> bool:
    return node != other and run.has_rule(node, other, time, "link", "bus")


@remembered
def is_missing_owner(run: Timeline, node: str, time: float) -> bool:
    """Is it listed with slots, although the majority has no proper contact with it?"""
    if not any(run.at(other, time).sees(node).slots for other in run.nodes):
        return False
    if is_unavailable(run, node, time):
        return True
    voters = run.voters(node, time)
    return 2 * sum(run.reaches(node, voter, time) and not is_disturbed(run, node, voter, time) for voter in voters) <= len(voters)


def has_no_quorum(run: Timeline, _node: str, time: float) -> bool:
    return not run.majority(time)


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
    return run.at(node, time).open_slots


def is_in_old_map(run: Timeline, node: str, time: float, client: str) -> bool:
    """Does the client assign slots to this node that another one claims?"""
    slots = run.mapped_to(node, time, client)
    return any(slots & run.at(other, time).own.slots for other in run.nodes if other != node)
