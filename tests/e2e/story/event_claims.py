"""The predicates of the clauses that say what has happened. In them, `c` is the clause."""

import re
from functools import reduce
from operator import or_
from typing import NamedTuple

from clauses import COUNTED, ROUNDING, Clause, event, state
from timeline import DATA_ON_DISK, PAUSED, Rule, bits_of


class Move(NamedTuple):
    slots: int  # a bit set
    source: str
    target: str


def recorded(template: str, kinds: str, subject: str = "host", tag: str = "", **fields: object) -> None:
    """Adds a form that needs a record of one of these types for each of its subjects."""

    def holds(c: Clause) -> bool:
        hosts = [record.get(subject) for kind in kinds.split() for record in c.find(kind, **fields)]
        return len(hosts) >= int(c["times"] or 1) and c.each(lambda host: host in hosts)

    event(template, holds, tag)


def added(c: Clause, *kinds: str) -> list[Rule]:
    return [rule for rule in c.run.rules if rule.kind in kinds and c.begin <= rule.begin <= c.end]


def removed(c: Clause) -> list[Rule]:
    return [rule for rule in c.run.rules if c.begin <= rule.end <= c.end]


def restarts_empty(c: Clause) -> bool:
    keys = sum(record["keys"] for record in c.find("RESTARTED_EMPTY") if record["host"] in c.names("who"))
    return keys == c.number() and c.each(lambda node: c.find("RESTARTED_EMPTY", host=node))


def starts_with_data(c: Clause, node: str) -> bool:
    """A server that stops again at once has not logged its load yet."""
    starts = [record["time"] for record in c.find("PROCESS_STARTED", host=node)]
    if starts and c.run.find("PROCESS_EXITED", starts[0] + 1e-9, starts[0] + ROUNDING, host=node):
        return bool(c.run.at(node, starts[0] - 1e-9).condition & DATA_ON_DISK)
    return any("DB loaded" in line["text"] for time in starts for line in c.run.find("LOGGED", time, host=node))


def suspects_across_fault(c: Clause) -> bool:
    """The link must have had a fault while the node waited for a reply."""
    return any(
        rule.joins(c["who"], c["other"]) and rule.begin < record["time"] < rule.end + int(record["silence"]) / 1e9
        for record in c.find("SUSPECTED", host=c["other"], peer=c["who"])
        for rule in c.run.rules
    )


def exits_with_full_disk(c: Clause, node: str) -> bool:
    exits = [record for record in c.find("PROCESS_EXITED", host=node) if record["reason_id"] in ("fatal-error", "start-refused")]
    return any(c.run.last("DISK_FULL", record["time"], host=node).get("full") for record in exits)


def degrades(c: Clause, rule: Rule) -> bool:
    has_quality = int(rule.record["latency"]) == round(c.seconds * 1e9) if c["t"] else rule.record["loss_ppm"] == c.number() * 10000
    return has_quality and c.pairs(rule.joins)


def is_cut_off(c: Clause) -> bool:
    """The subject must include all nodes of one side, and no host that the cuts leave alone."""
    sides = [side for rule in added(c, "cut") for side in (rule.senders, rule.receivers)]
    named = set(c.names("who")).intersection(c.run.nodes)
    is_whole = not named or any(side.intersection(c.run.nodes) <= named for side in sides)
    return is_whole and c.each(lambda host: any(host in side for side in sides))


def count_sides(c: Clause, time: float) -> int:
    return len({tuple(c.run.has_rule(a, b, time, "cut") for b in c.run.nodes) for a in c.run.nodes})


def replaces(c: Clause) -> bool:
    replaced = {node: c.run.replaced_by(node, c.begin, c.end) for node in c.names("who") or c.run.nodes}
    return c.each(replaced.get) and c.each(lambda old: any(old in each for each in replaced.values()), "other")


def follows(c: Clause, node: str) -> bool:
    return any(record["primary"] in (c.names("other") or c.run.nodes) for record in c.find("ROLE_CHANGED", host=node))


def loses_election(c: Clause, node: str) -> bool:
    return any(c.run.at(node, record["time"]).own.primary in c.names("other") for record in c.find("ELECTION_EXPIRED", host=node))


def refuses_failover(c: Clause) -> bool:
    return any(record["reply"].lower().startswith("-err " + c["text"]) for record in c.find("CALL_REPLIED", host=c["who"]))


def plan_of(c: Clause) -> list[Move]:
    """Returns the moves of the latest plan."""
    ranges = re.findall(r"([\d-]+)=(\d+)>(\d+)", c.run.last("OPERATION_PLAN", c.end).get("slots", ""))
    return [Move(bits_of(slots), c.run.hosts[int(source)], c.run.hosts[int(target)]) for slots, source, target in ranges]


def count_planned(c: Clause) -> int:
    return sum(move.slots.bit_count() for move in plan_of(c))


def are_named(c: Clause, field: str, hosts: set[str]) -> bool:
    return c.each(lambda node: node in hosts, field) and (bool(re.match(COUNTED, c[field])) or set(c.names(field)) == hosts)


def is_planned(c: Clause) -> bool:
    plan, is_atomic = plan_of(c), any("atomic" in code for _, code in c.run.scenario.operations)
    has_ends = are_named(c, "who", {move.source for move in plan}) and are_named(c, "other", {move.target for move in plan})
    return has_ends and c.number() == count_planned(c) and (is_atomic or not c["atomic"])


def has_received(c: Clause) -> bool:
    moves = c.run.find("OPERATION_MOVED", 0, c.end)
    # An operation can go on after its last move, to remove nodes.
    ends = [record["time"] for record in c.find("OPERATION_ENDED", done=True) + c.find("OPERATION_MOVED")[-1:]]
    took = [end - c.run.last("OPERATION_PLAN", c.end)["time"] for end in ends]
    keys = c.run.last("ATOMIC_MIGRATION", c.end, host=c["who"]).get("keys", sum(move["keys"] for move in moves))
    has_counts = (len(moves), keys) == (c.number(), c.number("m")) and are_named(c, "who", {move["to"] for move in moves})
    return has_counts and any(abs(span - c.seconds) <= ROUNDING for span in took)


def is_complete(c: Clause) -> bool:
    has_all = len(c.run.find("OPERATION_MOVED", 0, c.end)) == count_planned(c)
    return has_all and bool(c.find("OPERATION_MOVED") or c.find("OPERATION_ENDED", done=True))


def has_failed(c: Clause, *words: str) -> bool:
    errors = [record["why"].lower() for record in c.find("OPERATION_ENDED", done=False)]
    return any(all(word in error for word in words) for error in errors)


def quotes_error(c: Clause) -> bool:
    return has_failed(c, *(word for word in c["text"].split() if word.strip('"') not in c.run.nodes))  # names replace node IDs


def has_stopped(c: Clause) -> bool:
    """The targets can have taken one more slot than the tool has finished. The tool can also move a slot that its plan does not list.

    After a failover, a target no longer owns the slots that it took before.
    """
    taken = (reduce(or_, (node.own.slots & move.slots for _, node in c.run.history[move.target])) for move in plan_of(c))
    arrived = sum(slots.bit_count() for slots in taken)
    planned = sum(move.slots for move in plan_of(c))
    arrived += sum(not planned >> move["slot"] & 1 for move in c.run.records["OPERATION_MOVED"])
    return quotes_error(c) and c.number() in (len(c.run.records["OPERATION_MOVED"]), arrived) and c.number("m") == count_planned(c)


def joins(c: Clause, node: str) -> bool:
    return any(record["peer"] != node for record in c.find("PEER_ADDED", host=node)) and not c.run.at(node, c.begin).own.slots


def leaves(c: Clause, node: str) -> bool:
    return any(len(c.run.at(node, record["time"]).table) <= 1 for record in c.find("PEER_REMOVED", host=node))


def add_processes() -> None:
    event(
        "{n} primaries share all 16,384 slots, (with {m} replicas|without replicas)",
        lambda c: c.number() == len(c.run.voters("n1", 0)) == len(c.run.find("HOST_ADDED", 0, 0)) - int(c["m"] or 0),
    )
    recorded("{who} crash(es)?", "PROCESS_EXITED", reason_id="killed")
    recorded("{who} loses? power", "PROCESS_EXITED", reason_id="power-lost")
    recorded("{who} shuts? down", "PROCESS_EXITED", reason_id="shutdown")
    recorded("{who} exits? with an error", "PROCESS_EXITED", reason_id="fatal-error")
    recorded("{who} freezes?", "PROCESS_FROZEN")
    recorded("{who} resumes?", "PROCESS_THAWED")
    recorded("{who} restarts?", "PROCESS_STARTED")
    recorded("{who} restarts? with an empty disk(, as (a new node|new nodes) outside the cluster)?", "PROCESS_STARTED", fresh=True)
    event("{who} restarts? from disk", lambda c: c.each(lambda node: starts_with_data(c, node)))
    event("{who} restarts? without {its} {n} keys?(: none was on {its} disks?)?", restarts_empty)
    event(
        "{who} exits? (because {it} cannot write nodes.conf to|with) a full disk",
        lambda c: c.each(lambda node: exits_with_full_disk(c, node)),
    )
    recorded("{who} {has} a full disk", "DISK_FULL", full=True)
    recorded("{who} has free disk space again", "DISK_FULL", full=False)
    recorded("{who} {has} (a slow disk|a disk that is 2,?000 times slower)", "DISK_SLOWED", factor=2000)
    recorded("{who} has a disk of normal speed again", "DISK_SLOWED", factor=1)
    event(
        "the faults? of {who} ends?",
        lambda c: c.each(lambda node: c.find("DISK_FULL", host=node, full=False) or c.find("DISK_SLOWED", host=node, factor=1)),
    )


def add_network() -> None:
    state(
        "(by {t}, )?{who} {is} cut off from {other}",
        lambda c, time: added(c, "cut") and c.pairs(lambda a, b: c.run.has_rule(a, b, c.seconds + ROUNDING if c["t"] else time, "cut")),
    )
    event("{who} {is} cut off", is_cut_off)
    event(
        "no packet from {who} reaches {other}(; the cut is one-way)?",
        lambda c: c.pairs(lambda a, b: any(rule.record["oneway"] and a in rule.senders and rule.joins(a, b) for rule in added(c, "cut"))),
    )
    event(
        r"the link from {who} to {other} degrades: (latency \+{t}|loss {n}%)", lambda c: any(degrades(c, rule) for rule in added(c, "link"))
    )
    event("the link of {who} degrades", lambda c: c.each(lambda node: any(node in rule.senders for rule in added(c, "link"))))
    event(
        "a firewall closes the (?P<port>bus|client) port of {who}",
        lambda c: c.each(lambda node: any(node in rule.receivers for rule in added(c, c["port"]))),
    )
    event(
        "a firewall on the (?P<port>bus|client) port of {who} is removed",
        lambda c: c.each(lambda node: any(rule.kind == c["port"] and node in rule.receivers for rule in removed(c))),
    )
    state("the network splits the nodes into {n} sides that cannot reach each other", lambda c, time: count_sides(c, time) == c.number())
    event("{n} network faults follow each other", lambda c: len(added(c, "cut", "link", "bus", "client")) >= c.number())
    event(
        "{n} more such changes? affects? other links", lambda c: len(added(c, "cut", "link", "bus", "client") + removed(c)) > c.number()
    )
    event("the network heals", lambda c: any(not any(rule.begin < gone.end < rule.end for rule in c.run.rules) for gone in removed(c)))
    event("part of the network heals|the network fault changes", removed)
    event(
        "the network heals between {who} and {other}",
        lambda c: all(c.each(lambda host: any(host in r.senders | r.receivers for r in removed(c)), side) for side in ("who", "other")),
    )


def add_protocol() -> None:
    recorded(r"{who} {is} suspected( \(PFAIL\))?", "SUSPECTED", "peer")
    recorded("{who} {is} marked FAIL", "FAILED FAIL_HEARD", "peer")
    event(r"across a faulty link, {other} suspects? {who} \(PFAIL\)", suspects_across_fault)
    event(
        r"across a faulty link, (?P<a>n\d+) and (?P<b>n\d+) suspect each other \(PFAIL\)",
        lambda c: c.find("SUSPECTED", host=c["a"], peer=c["b"]) and c.find("SUSPECTED", host=c["b"], peer=c["a"]),
    )
    recorded("{who} refuses? requests with CLUSTERDOWN", "SELF_STATE", state="fail")
    recorded("{who} accepts? requests again", "SELF_STATE", state="ok")
    event("{who} (wins the election and |win their elections and )?replaces? {other}( by election)?", replaces)
    event("{other} hands? ({its} slots )?over to {who}(, as planned)?", lambda c: replaces(c) and c.run.last("MANUAL_FAILOVER", c.end))
    event(
        "{who} asks? {other} to hand over {its} slots",
        lambda c: c.each(lambda node: c.find("MANUAL_FAILOVER", host=node) and c.run.at(node, c.begin).own.primary in c.names("other")),
    )
    event(
        "after {t}, {who} {has} not taken over from {other}: CLUSTER FAILOVER has timed out",
        lambda c: c.run.find("MANUAL_FAILOVER", c.begin - c.seconds - ROUNDING, c.end - c.seconds + ROUNDING, host=c["who"])
        and not c.run.replaced_by(c["who"], c.begin - c.seconds, c.begin),
    )
    state(
        "the primary pauses writes until its replica has all of them and takes over",  # a rule, which must apply here
        lambda c, time: c.find("MANUAL_FAILOVER") or any(c.run.at(node, time).condition & PAUSED for node in c.run.nodes),
    )
    event('{who} refuses CLUSTER FAILOVER(: "(?P<text>[^"]*)")?', refuses_failover)
    event("{who} gets? too few votes to replace {other}", lambda c: c.each(lambda node: loses_election(c, node)), "obstacle")
    for template in (
        "{who} (becomes a replica|become replicas)( of {other})?",
        "{who} {has} lost {its} slots and now replicates? {other}",
        "{who} migrates? to {other}, for which {it} knew no working replica",
    ):
        event(template, lambda c: c.each(lambda node: follows(c, node)))


def add_migrations() -> None:
    error = r'(: (?P<text>([^".,;]|\.\d|"[^"]*")+))?'
    event("{who} gives? {n} slots to {other}(?P<atomic> by atomic migration)?", is_planned, "plan")
    event("{who} {has} received {n} slots with {m} keys? in {t}", has_received, "done")
    event("the migration is complete", is_complete, "done")
    event("the migration stop(s|ped) after {n} of {m} slots" + error, has_stopped, "stop")
    event("(?P<name>reshard|scale) fails" + error, lambda c: quotes_error(c) and c.run.find("OPERATION_BEGUN", name=c["name"]), "stop")
    event("slots move one at a time, key by key, and clients follow ASK and MOVED", lambda c: c.find("SLOT_OPENED"))
    event("the target copies a snapshot and the later writes, so writes pause only for the switch", lambda c: c.find("ATOMIC_MIGRATION"))
    event("Valkey applies SETSLOT only after the replicas have confirmed it", lambda c: has_failed(c, "noreplicas"))
    event("the tool informs every primary of each moved slot, and exits if one does not reply", lambda c: has_failed(c, "did not reply"))


def add_membership() -> None:
    event("{who} starts? as (a new node|new nodes)", lambda c: c.each(lambda node: c.find("HOST_ADDED", host=node)))
    event("{who} joins?( the cluster, without slots)?", lambda c: c.each(lambda node: joins(c, node)))
    event("{who} leaves? the cluster", lambda c: c.each(lambda node: leaves(c, node)))
    event("{other} forgets? {who}", lambda c: c.pairs(lambda node, other: c.find("PEER_REMOVED", host=other, peer=node)))
    event("the other nodes learn of a new node by gossip, which can take many seconds", lambda c: c.find("HANDSHAKE_ADDED"))


def add_forms() -> None:
    add_processes()
    add_network()
    add_protocol()
    add_migrations()
    add_membership()
