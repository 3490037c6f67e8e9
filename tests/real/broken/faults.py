"""The ways in which a cluster is broken. In `form`, nodes 1 to 3 are primaries and 4 to 6 are their replicas."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from broken_cluster import BUS_OFFSET, TIMEOUT_S, Cluster, Node, wait_until


@dataclass
class Fault:
    name: str
    cause: Callable[[Cluster], None]
    expected: str = ""  # the impact, then every cause in order, from the lists of all nodes
    from_first: str = ""  # the same from the first list alone
    with_info: bool = False  # INFO replication is recorded too
    lasts_on: str = ""  # the start of the names of the versions that do not repair it by themselves
    sends: str = ""  # a repair must have this command, and the fault stands for that kind of repair
    modes: tuple[str, ...] = ()  # only these
    has_twin: bool = False  # the repairs of its twin are run too
    witness: int = 0  # the node, among those that answer, which gives the partial evidence
    surprise: Callable[[Cluster], None] | None = None  # happens after the diagnosis


FAULTS: list[Fault] = []


def fault(
    expected: str = "", from_first: str = "", **properties: Any
) -> Callable[[Callable[[Cluster], None]], Callable[[Cluster], None]]:
    def register(cause: Callable[[Cluster], None]) -> Callable[[Cluster], None]:
        name = cause.__name__.replace("_", "-")
        FAULTS.append(Fault(name, cause, expected, from_first or expected, **properties))
        return cause

    return register


def settle() -> None:
    """Long enough for FAIL and an election."""
    time.sleep(5 * TIMEOUT_S)


def stop(*nodes: Node) -> None:
    for node in nodes:
        node.freeze()
    for node in nodes:
        node.kill()
    settle()


@fault("healthy")
def healthy(c: Cluster) -> None:
    c.form()


@fault("down no-replica unreachable", sends="ADDSLOTS", has_twin=True)
def primary_without_replica(c: Cluster) -> None:
    stop(c.form(replicas=2)[2])


@fault("down no-replica unreachable")
def primary_and_replica(c: Cluster) -> None:
    n = c.form()
    stop(n[2], n[5])


@fault("down too-few-voters unreachable", sends="TAKEOVER", has_twin=True)
def majority_lost(c: Cluster) -> None:
    n = c.form()
    stop(n[1], n[2])


@fault("down too-few-voters unreachable")
def majority_frozen(c: Cluster) -> None:
    n = c.form()
    n[1].freeze()
    n[2].freeze()
    settle()


@fault("none unreachable lost-replica", sends="FORGET")
def after_failover(c: Cluster) -> None:
    n = c.form()
    stop(n[2])
    wait_until("the replica takes over", c.serves)


@fault("degraded uncovered-slots", from_first="down uncovered-slots")
def slot_deleted(c: Cluster) -> None:
    c.form()[0].must("CLUSTER", "DELSLOTS", 5061)
    settle()


@fault("degraded uncovered-slots", from_first="healthy", lasts_on="redis-7.0")
def slot_lost_after_failover(c: Cluster) -> None:
    """DELSLOTS and ADDSLOTS leave the same not-claiming bit as heartbeats that arrive out of order."""
    n = c.form()
    for command in ("DELSLOTS", "ADDSLOTS"):
        n[1].must("CLUSTER", command, 7365)
        settle()
    stop(n[1])
    wait_until("the replica takes over", c.serves)
    n[1].start()
    settle()


@fault("down uncovered-slots", sends="--cluster fix")
def slots_unassigned(c: Cluster) -> None:
    for node in c.form():
        node.call("CLUSTER", "DELSLOTSRANGE", 5000, 5100)
    settle()


@fault("degraded open-slot")
def open_slot(c: Cluster) -> None:
    n = c.form()
    n[1].must("CLUSTER", "SETSLOT", 5061, "IMPORTING", n[0].id())
    n[0].must("CLUSTER", "SETSLOT", 5061, "MIGRATING", n[1].id())


@fault("none wrong-owner", from_first="healthy", modes=("plain",))
def wrong_owner(c: Cluster) -> None:
    n = c.form()
    n[0].must("CLUSTER", "SETSLOT", 7365, "NODE", n[2].id())


@fault("down no-failover unreachable", sends="FORCE", has_twin=True)
def no_failover(c: Cluster) -> None:
    n = c.form()
    n[5].must("CONFIG", "SET", "cluster-replica-no-failover", "yes")
    c.await_all("the flag spreads", n, lambda text: "nofailover" in text)
    stop(n[2])


@fault(
    "down never-synced unreachable",
    from_first="down not-promoted unreachable",
    with_info=True,
)
def never_synced(c: Cluster) -> None:
    n = c.form()
    n[5].kill()
    n[2].kill()
    for dump in n[5].folder.glob("*.rdb"):
        dump.unlink()
    n[5].start()
    settle()


@fault("down not-promoted unreachable")
def stale_replica(c: Cluster) -> None:
    n = c.form()
    n[5].must(
        "CONFIG", "SET", "cluster-replica-validity-factor", 1, "masterauth", "wrong"
    )
    n[2].must("CLIENT", "KILL", "TYPE", "replica")
    settle()
    stop(n[2])


@fault("none replica-disconnected", from_first="healthy", with_info=True)
def wrong_masterauth(c: Cluster) -> None:
    n = c.form()
    n[5].must("CONFIG", "SET", "masterauth", "wrong")
    n[2].must("CLIENT", "KILL", "TYPE", "replica")
    time.sleep(2)


@fault(
    "none not-met new-identity lost-replica",
    from_first="none new-identity lost-replica",
    sends="REPLICATE",
)
def replica_reset_hard(c: Cluster) -> None:
    c.form()[5].must("CLUSTER", "RESET", "HARD")
    settle()


@fault("none not-met", from_first="healthy", lasts_on="redis")
def replica_reset_soft(c: Cluster) -> None:
    c.form()[5].must("CLUSTER", "RESET", "SOFT")
    settle()


@fault("none forgotten", from_first="healthy", lasts_on="redis", sends="RESET")
def forgotten(c: Cluster) -> None:
    n = c.form()
    node_id = n[5].id()
    for node in n[:5]:
        node.call("CLUSTER", "FORGET", node_id)
    time.sleep(62)  # until the ban of the node has expired


@fault("none stuck-handshake")
def stuck_handshake(c: Cluster) -> None:
    node = c.form()[0]
    node.must("CONFIG", "SET", "cluster-node-timeout", 10000)
    node.must("CLUSTER", "MEET", f"127.0.{c.network}.99", c.port)
    time.sleep(1)


@fault("degraded wrong-address", from_first="degraded no-replica unreachable", sends="cluster-announce-ip")
def wrong_ip(c: Cluster) -> None:
    c.form(replicas=2)[2].must(
        "CONFIG", "SET", "cluster-announce-ip", f"127.0.{c.network}.99"
    )
    settle()


@fault("none wrong-address", from_first="degraded no-replica unreachable")
def wrong_bus_port(c: Cluster) -> None:
    c.form(replicas=2)[2].must(
        "CONFIG", "SET", "cluster-announce-bus-port", c.port + BUS_OFFSET + 1
    )
    settle()


@fault(
    "down stale-addresses too-few-voters no-replica",
    from_first="down too-few-voters no-replica unreachable old-own-address",
)
def new_addresses(c: Cluster) -> None:
    n = c.form(replicas=0)
    for node in n:
        node.kill()
    for i, node in enumerate(n):
        node.ip = f"127.0.{c.network}.{101 + i}"
        node.start()
    settle()


@fault("none separate-clusters", from_first="healthy")
def two_clusters(c: Cluster) -> None:
    c.form(replicas=0)
    c.form(replicas=0)


def partition(c: Cluster, minority: list[Node]) -> None:
    majority = [node for node in c.nodes if node not in minority]
    c.block(minority, majority)
    c.block(majority, minority)
    settle()


@fault(
    "none two-owners minority-side lost-replica",
    from_first="down too-few-voters unreachable lost-replica",
)
def primary_cut_off(c: Cluster) -> None:
    partition(c, c.form(relays=True)[:1])


@fault(
    "down no-replica minority-side",
    from_first="down too-few-voters no-replica unreachable",
)
def shard_cut_off(c: Cluster) -> None:
    n = c.form(relays=True)
    partition(c, [n[0], n[3]])


@fault("none link-cut", from_first="none unreachable lost-replica")
def link_cut(c: Cluster) -> None:
    n = c.form(relays=True)
    c.block([n[0]], [n[5]])
    c.block([n[5]], [n[0]])
    settle()


@fault("none bus-port-closed", from_first="none unreachable lost-replica")
def one_way(c: Cluster) -> None:
    n = c.form(relays=True)
    c.block(n[:5], [n[5]])
    settle()


@fault(
    "degraded new-identity failure-undetected not-met",
    from_first="degraded new-identity failure-undetected",
    lasts_on="redis-7.0",
)
def nodes_conf_lost(c: Cluster) -> None:
    n = c.form()
    for node in n:  # so that the new node answers before the old one is suspected
        node.must("CONFIG", "SET", "cluster-node-timeout", 4000)
    n[2].kill()
    (n[2].folder / "nodes.conf").unlink()
    for dump in n[2].folder.glob("*.rdb"):
        dump.unlink()
    n[2].start()
    settle()
