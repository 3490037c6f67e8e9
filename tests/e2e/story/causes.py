"""Decides why requests fail at one time.

A cause is a condition of a node that an outage is about: one at which requests fail, or a failed owner for whose sake others refuse
them. The causes of a missing failover are conditions of the primary that has not been replaced.
"""

import conditions as nodes
from conditions import Condition
from timeline import BLOCKED, LOADING, MISCONF, NOREPLICAS, PAUSED, Timeline, remembered

REFUSES_WRITES = PAUSED | MISCONF | NOREPLICAS


def fails_all(run: Timeline, node: str, time: float) -> bool:
    """Does a write fail or wait if a client sends it to this node, whatever its slot?"""
    return bool(
        any(nodes.is_unreachable(run, node, time, client) for client in run.scenario.clients)
        or nodes.refuses(run, node, time)
        or run.at(node, time).condition & (REFUSES_WRITES | LOADING)
        or nodes.is_slow(run, node, time)
    )


@remembered
def troubled(run: Timeline, time: float) -> list[str]:
    """Returns the nodes that the outage at this time is about."""

    def gets_requests(node: str) -> bool:
        witnesses = run.majority(time) or [other for other in run.nodes if run.responds(other, time)]
        is_owner = any(run.at(other, time).sees(node).slots for other in (node, *witnesses)) and not successors(run, node, time)
        return is_owner or has_left_slots(run, node, time) or any(run.mapped_to(node, time, client) for client in run.scenario.clients)

    failing = [node for node in run.nodes if gets_requests(node) and (fails_all(run, node, time) or nodes.open_slots(run, node, time))]
    behind = {owner for node in failing if nodes.refuses(run, node, time) for owner in nodes.failed_owners(run, node, time)}
    return [node for node in run.nodes if node in failing or node in behind]


def is_asked(run: Timeline, node: str, time: float) -> bool:
    """Does the network let a client reach it? Otherwise, what it would reply makes no difference."""
    return not all(run.has_rule(client, node, time, "cut", "client") for client in run.scenario.clients)


def when_asked(condition: Condition) -> Condition:
    return lambda run, node, time: run.at(node, time).status == "running" and is_asked(run, node, time) and condition(run, node, time)


@remembered
def successors(run: Timeline, node: str, time: float) -> list[str]:
    """Returns the nodes that have replaced it since its own last promotion."""
    since = run.last("ELECTION_WON", time, host=node).get("time", 0)
    return [won["host"] for won in run.find("ELECTION_WON", since, time) if node in run.replaced_by(won["host"], won["time"], won["time"])]


def awaits_failover(run: Timeline, node: str, time: float) -> bool:
    return nodes.is_missing_owner(run, node, time) and not successors(run, node, time)


@remembered
def heirs(run: Timeline, node: str, time: float) -> list[str]:
    """Returns the replicas that are in a position to replace a primary, if it is missing or still marked FAIL."""
    is_marked = any(node in nodes.failed_owners(run, other, time) for other in run.majority(time)) and not successors(run, node, time)
    if not (is_marked or awaits_failover(run, node, time)):
        return []
    return [replica for replica in run.replicas(node, time) if not nodes.is_unavailable(run, replica, time)]


def of_heir(condition: Condition) -> Condition:
    return lambda run, node, time: any(condition(run, heir, time) for heir in heirs(run, node, time))


def is_unmarked(run: Timeline, node: str, time: float) -> bool:
    return any(node not in nodes.failed_owners(run, other, time) for other in run.majority(time) if other != node)


def can_be_marked(run: Timeline, node: str, time: float, *rules: str) -> bool:
    """Have most primaries lost their contact with it, because it is silent or through network faults of these kinds?"""
    voters: list[str] = max((run.voters(other, time) for other in sorted(run.majority(time))), key=len, default=[])
    is_gone = nodes.is_silent(run, node, time) or nodes.has_new_identity(run, node, time)
    # A node that has dropped the address of a peer sends it no pings, and so never suspects it.
    pinging = [voter for voter in voters if run.responds(voter, time) and "noaddr" not in run.at(voter, time).sees(node).flags]
    return 2 * sum(is_gone or run.has_rule(voter, node, time, *rules) for voter in pinging) > len(voters)


def awaits_timeout(run: Timeline, node: str, time: float) -> object:
    return heirs(run, node, time) and is_unmarked(run, node, time) and can_be_marked(run, node, time, "cut", "link", "bus")


def is_unnoticed(run: Timeline, node: str, time: float) -> bool:
    """Either too few primaries can notice the failure, or they have not agreed on it within two node timeouts."""
    if not (awaits_failover(run, node, time) and is_unmarked(run, node, time)):
        return False
    earlier = (time - step * run.scenario.timeout / 2 for step in range(1, 5))
    return not can_be_marked(run, node, time, "cut") or all(awaits_failover(run, node, then) for then in earlier)


def election_time(run: Timeline, replica: str, time: float) -> float:
    """Returns when the replica's last scheduled election was due."""
    scheduled = run.last("ELECTION_DELAYED", time, host=replica)
    return float(scheduled.get("time", 0) + int(scheduled.get("delay", 0)) / 1e9)


def awaits_election(run: Timeline, replica: str, time: float) -> bool:
    return nodes.is_candidate(run, replica, time) and not nodes.lacks_votes(run, replica, time)


def awaits_retry(run: Timeline, replica: str, time: float) -> bool:
    return nodes.is_candidate(run, replica, time) and 0 < election_time(run, replica, time) < time - nodes.CRON


def is_disqualified(condition: Condition) -> Condition:
    """Such a condition of a replica matters only once its primary is marked FAIL."""

    def holds(run: Timeline, heir: str, time: float) -> object:
        return (nodes.is_candidate(run, heir, time) or nodes.is_unaware(run, heir, time)) and condition(run, heir, time)

    return of_heir(holds)


def lacks_quorum(run: Timeline, node: str, time: float) -> bool:
    return nodes.has_no_quorum(run, node, time) and awaits_failover(run, node, time)


def lacks_replica(run: Timeline, node: str, time: float) -> bool:
    return awaits_failover(run, node, time) and not run.replicas(node, time)


def lacks_heir(run: Timeline, node: str, time: float) -> bool:
    """If no node has a majority, a working replica is not what is missing."""
    replicas = run.replicas(node, time)
    is_hopeless = bool(run.majority(time)) or not any(run.responds(replica, time) for replica in replicas)
    return awaits_failover(run, node, time) and not heirs(run, node, time) and is_hopeless


def has_left_slots(run: Timeline, node: str, time: float) -> bool:
    """Is it still listed with slots that its successor has not taken?"""
    taken = [run.at(successor, time).own.slots for successor in successors(run, node, time)]
    return any(run.at(other, time).sees(node).slots & ~slots for slots in taken if slots for other in run.majority(time))


def is_linked(run: Timeline, node: str, time: float) -> bool:
    """Does it run, and does the network let it reach the majority, if there is one?"""
    is_cut_off = run.majority(time) and all(run.has_rule(node, other, time, "cut") for other in run.majority(time))
    return run.at(node, time).status == "running" and not is_cut_off


def is_blocked(run: Timeline, node: str, time: float) -> object:
    """A block makes no difference if the network cuts the node off from all clients and from the majority."""
    state = run.at(node, time)
    return state.condition & BLOCKED and state.status == "running" and (is_linked(run, node, time) or is_asked(run, node, time))


def waits_in_migrate(run: Timeline, node: str, time: float) -> object:
    return is_blocked(run, node, time) and nodes.open_slots(run, node, time)


def waits_for_disk(run: Timeline, node: str, time: float) -> object:
    return is_blocked(run, node, time) and nodes.has_slow_disk(run, node, time)


def stops_for_coverage(run: Timeline, node: str, time: float) -> bool:
    return nodes.refuses(run, node, time) and "cluster-require-full-coverage" not in run.scenario.settings


def is_back(run: Timeline, node: str, owner: str, time: float) -> bool:
    return run.reaches(node, owner, time) and run.at(owner, time).own.slots > 0 and run.reaches_majority(owner, time)


def has_failed_owner(run: Timeline, node: str, time: float) -> object:
    """For an owner that is back, keeps_mark is the cause."""
    failed = nodes.failed_owners(run, node, time)
    return stops_for_coverage(run, node, time) and not all(is_back(run, node, owner, time) for owner in failed)


def keeps_mark(run: Timeline, node: str, time: float) -> bool:
    return stops_for_coverage(run, node, time) and any(is_back(run, node, owner, time) for owner in nodes.failed_owners(run, node, time))


def lacks_owner(run: Timeline, node: str, time: float) -> object:
    return run.at(node, time).own.slots and nodes.uncovered_slots(run, node, time)


def redirects_in_vain(run: Timeline, node: str, time: float) -> bool:
    """Does it answer ASK with a node that cannot serve the slot?"""
    own = run.at(node, time)
    targets = {slot: peer for slot, peer in own.open_slots.items() if own.own.slots >> slot & 1 and not nodes.refuses(run, node, time)}

    def serves(peer: str, slot: int) -> bool:
        is_reached = not any(nodes.is_unreachable(run, peer, time, client) for client in run.scenario.clients)
        target = run.at(peer, time)
        is_working = target.state == "ok" and not target.own.primary and not target.condition & REFUSES_WRITES
        return is_reached and is_working and slot in target.open_slots

    return run.responds(node, time) and not all(serves(peer, slot) for slot, peer in targets.items())


def ignores_claim(run: Timeline, node: str, time: float) -> bool:
    """Does it import a slot that another node claims than the one in its table?"""
    own = run.at(node, time)
    claims = [(other, slot) for slot in own.open_slots for other in run.nodes if run.at(other, time).own.slots >> slot & 1]
    return any(not own.sees(other).slots >> slot & 1 for other, slot in claims)


def has_harmful_slot(run: Timeline, node: str, time: float) -> object:
    """A single slot does not explain an outage while whole shards fail. An import can make a primary refuse all requests."""
    if nodes.refuses(run, node, time):
        return when_asked(ignores_claim)(run, node, time)
    is_alone = not any(fails_all(run, other, time) for other in troubled(run, time))
    return is_alone and (redirects_in_vain(run, node, time) or ignores_claim(run, node, time))


def is_in_old_map(run: Timeline, node: str, time: float) -> bool:
    """An old entry does no harm if its node redirects the client."""
    return fails_all(run, node, time) and any(nodes.is_in_old_map(run, node, time, client) for client in run.scenario.clients)


def is_out_of_reach(run: Timeline, node: str, time: float) -> object:
    """It works, and no failover is about to replace it."""
    is_cut = any(run.has_rule(client, node, time, "cut", "client") for client in run.scenario.clients)
    helps = any(not run.has_rule(client, heir, time, "cut", "client") for heir in heirs(run, node, time) for client in run.scenario.clients)
    is_doomed = helps and can_be_marked(run, node, time, "cut") and not is_asked(run, node, time)
    return is_cut and run.responds(node, time) and run.at(node, time).own.slots and not is_doomed


def is_merely_silent(run: Timeline, node: str, time: float) -> bool:
    """If it needs a failover, the cause is whatever holds that up, unless no node is left that could try."""
    expects_failover = awaits_failover(run, node, time) and any(run.responds(other, time) for other in run.nodes)
    return nodes.is_silent(run, node, time) and is_asked(run, node, time) and not expects_failover


def has_closed_bus(run: Timeline, node: str, time: float) -> bool:
    """A closed port makes no difference to a node that is down or cut off."""
    return any(nodes.has_closed_bus(run, other, time) and is_linked(run, other, time) for other in parties(run, node, time, True))


def has_closed_heir(run: Timeline, node: str, time: float) -> bool:
    return awaits_failover(run, node, time) and any(nodes.has_closed_bus(run, replica, time) for replica in run.replicas(node, time))


def has_lost_id(run: Timeline, node: str, time: float) -> bool:
    return any(nodes.has_new_identity(run, other, time) for other in parties(run, node, time, nodes.has_no_quorum(run, node, time)))


@remembered
def parties(run: Timeline, node: str, time: float, needs_votes: bool) -> set[str]:
    """Returns the nodes whose faults can have a part in the trouble of this one.

    They are those that have ever been in its shard, the peers of its open slots, and the primaries if votes matter.
    """
    peers = {node, *nodes.open_slots(run, node, time).values(), *nodes.failed_owners(run, node, time)}
    if needs_votes:
        peers.update(voter for other in run.nodes for voter in run.voters(other, time))
    return {member for peer in peers for member in run.shard(peer.partition("#")[0])}


# The reasons of a verdict, and whether the faults of all primaries can lead to them.
REASONS: dict[str, tuple[Condition, bool]] = {
    "MIGRATE blocked a primary": (waits_in_migrate, False),
    "a primary waited for its disk": (waits_for_disk, False),
    "a reachable primary was still marked FAIL": (when_asked(keeps_mark), False),
    "a primary with slots was marked FAIL": (when_asked(has_failed_owner), False),
    "a primary knew no owner of some slots": (when_asked(lacks_owner), True),
    "a primary waits after it regains a majority": (when_asked(nodes.is_rejoining), True),
    "a primary waits after its start": (when_asked(nodes.is_starting), False),
    "a primary without a majority stops serving": (when_asked(nodes.lacks_majority), True),
    "too few primaries were left for a failover": (lacks_quorum, True),
    "no side had the majority for a failover": (lacks_quorum, True),
    "the new primary did not know all its slots": (has_left_slots, False),
    "there was no replica to take over": (lacks_replica, False),
    "no replica was available to take over": (lacks_heir, False),
    "a replica got too few votes": (of_heir(nodes.lacks_votes), True),
    "a replica must wait between two elections": (of_heir(awaits_retry), True),
    "a replica waits before its election": (of_heir(awaits_election), False),
    "a replica with old data cannot take over": (is_disqualified(nodes.has_old_data), False),
    "a replica that has not synchronized cannot take over": (is_disqualified(nodes.has_never_synced), False),
    "a migration left a slot open": (has_harmful_slot, False),
    "a client kept its old slot map": (is_in_old_map, False),
    "a node had lost its ID": (has_lost_id, False),
    "a failover begins only after the node timeout": (awaits_timeout, False),
    "too few primaries noticed the failure": (is_unnoticed, True),
    "the replica did not learn of the failure": (of_heir(nodes.is_unaware), False),
    "the closed bus port held up the recovery": (has_closed_bus, True),
    "a closed bus port kept the replica from taking over": (has_closed_heir, False),
    "a client could not reach working primaries": (is_out_of_reach, False),
    "a server did not reply": (is_merely_silent, False),
    "a primary had paused its clients": (when_asked(nodes.has_flag(PAUSED)), False),
    "a primary that cannot save refuses writes": (when_asked(nodes.has_flag(MISCONF)), False),
    "a primary had too few replicas for min-replicas-to-write": (when_asked(nodes.has_flag(NOREPLICAS)), False),
    "a primary was loading its data": (when_asked(nodes.has_flag(LOADING)), False),
    "requests took too long": (nodes.is_slow, False),
}
