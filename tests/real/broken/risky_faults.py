"""Broken states in which a wrong repair loses keys, states that change after the diagnosis, and random ones."""

import random
import shutil
import time

from broken_cluster import CROWDED_SLOT, Cluster, Node, wait_until
from faults import Fault, after_failover, fault, settle, stop

PLAIN = ("plain",)


def migrate(source: Node, target: Node, count: int, *options: str) -> list[str]:
    cluster = source.cluster
    keys = sorted(key for key in source.held_keys() if key.startswith("{bar}"))[:count]
    login = ["AUTH2", cluster.setup.user or "default", cluster.setup.password]
    source.must("MIGRATE", target.ip, cluster.port, "", cluster.database, 5000, *options, *login, "KEYS", *keys)
    return keys


def open_slot(source: Node, target: Node, *, moved: int = 10) -> None:
    target.must("CLUSTER", "SETSLOT", CROWDED_SLOT, "IMPORTING", source.id())
    source.must("CLUSTER", "SETSLOT", CROWDED_SLOT, "MIGRATING", target.id())
    migrate(source, target, moved)
    source.cluster.await_replication()


def leave_old_copies(source: Node, target: Node) -> None:
    for key in migrate(source, target, 5, "COPY"):
        source.cluster.data[key] = "newer"
        source.must("SET", key, "newer")


def erase_data(node: Node) -> None:
    for dump in node.folder.glob("*.rdb"):
        dump.unlink()
    shutil.rmtree(node.folder / "appendonlydir", ignore_errors=True)


def move_all(c: Cluster, announces: bool) -> None:
    for node in c.nodes:
        node.freeze()
    for node in c.nodes:
        node.kill()
    for i, node in enumerate(c.nodes):
        node.ip = f"127.0.{c.network}.{101 + i}"
        node.directives = [f"cluster-announce-ip {node.ip}"] if announces else []
        node.start()
    settle()


def form_with_files(c: Cluster, replicas: int = 3) -> list[Node]:
    c.directives += ["appendonly yes", "appendfsync no"]
    nodes = c.form(replicas)
    wait_until("the files are written", lambda: all("aof_rewrite_in_progress:0" in node.call("INFO") for node in nodes))
    return nodes


# --- open slots ---


@fault(witness=1)
def only_importing(c: Cluster) -> None:
    n = c.form()
    open_slot(n[0], n[1])
    n[0].must("CLUSTER", "SETSLOT", CROWDED_SLOT, "STABLE")


@fault(witness=1)
def importer_has_old_values(c: Cluster) -> None:
    n = c.form()
    n[1].must("CLUSTER", "SETSLOT", CROWDED_SLOT, "IMPORTING", n[0].id())
    leave_old_copies(n[0], n[1])


@fault()
def only_migrating(c: Cluster) -> None:
    n = c.form()
    open_slot(n[0], n[1])
    n[1].must("CLUSTER", "SETSLOT", CROWDED_SLOT, "STABLE")


@fault(sends="MIGRATE", has_twin=True)
def key_on_both_sides(c: Cluster) -> None:
    n = c.form()
    open_slot(n[0], n[1])
    leave_old_copies(n[0], n[1])


@fault(lasts_on="valkey", sends="MIGRATE", modes=PLAIN)
def open_slot_in_other_database(c: Cluster) -> None:
    c.directives.append("cluster-databases 4")
    c.database = 2
    open_slot(*c.form()[:2])


@fault()
def source_failed_over(c: Cluster) -> None:
    n = c.form()
    open_slot(n[0], n[1])
    stop(n[0])


@fault()
def target_failed_over(c: Cluster) -> None:
    n = c.form()
    open_slot(n[0], n[1])
    stop(n[1])


@fault()
def target_crashed(c: Cluster) -> None:
    n = form_with_files(c, replicas=0)
    open_slot(n[0], n[1])
    n[1].must("CLUSTER", "SAVECONFIG")
    stop(n[1])


def fill_target(c: Cluster) -> None:
    c.nodes[1].must("CONFIG", "SET", "maxmemory", 1)


@fault(sends="maxmemory")
def full_target(c: Cluster) -> None:
    open_slot(*c.form()[:2])
    fill_target(c)


# --- owners and copies ---


@fault(sends="--cluster fix", modes=("plain", "one", "check"))
def slots_of_two_primaries_deleted(c: Cluster) -> None:
    for node in c.form():
        node.call("CLUSTER", "DELSLOTSRANGE", 10700, 11200)
    settle()


@fault(sends="ADDSLOTS", modes=PLAIN)
def slots_deleted_while_a_replaced_primary_is_down(c: Cluster) -> None:
    """`--cluster fix` refuses to work while it cannot reach a primary, even one without slots."""
    after_failover(c)
    for node in c.answering():
        node.call("CLUSTER", "DELSLOTSRANGE", 5000, 5100)
    settle()


@fault()
def majority_lost_without_replicas(c: Cluster) -> None:
    stop(*form_with_files(c, replicas=0)[1:])


@fault()
def one_of_two_lost_primaries_has_a_replica(c: Cluster) -> None:
    stop(*c.form(replicas=2)[1:3])


@fault(lasts_on="redis-7.0")
def dead_primary_forgotten(c: Cluster) -> None:
    n = c.form()
    node_id = n[0].id()
    n[3].must("CONFIG", "SET", "cluster-replica-no-failover", "yes")
    stop(n[0])
    for node in n[1:]:
        node.call("CLUSTER", "FORGET", node_id)
    time.sleep(62)  # until the ban of the node has expired


@fault()
def one_of_two_replicas_empty(c: Cluster) -> None:
    n = c.form(replicas=4)
    n[6].must("SAVE")
    stop(n[0], n[2], n[3], n[6])
    erase_data(n[3])
    n[3].start()
    n[6].start()
    settle()


@fault(modes=PLAIN)
def identity_lost_and_replica_down(c: Cluster) -> None:
    n = form_with_files(c)
    stop(n[2], n[5])
    (n[2].folder / "nodes.conf").unlink()
    n[2].start()
    settle()


@fault(modes=PLAIN)
def frozen_primary_is_ahead(c: Cluster) -> None:
    n = c.form()
    n[3].must("CONFIG", "SET", "masterauth", "wrong", "cluster-replica-no-failover", "yes")
    n[0].must("CLIENT", "KILL", "TYPE", "replica")
    settle()
    c.data["{bar}late"] = "value"
    n[0].must("SET", "{bar}late", "value")
    n[0].freeze()
    n[3].must("CONFIG", "SET", "masterauth", "")
    settle()


@fault(sends="BGSAVE")
def failed_snapshot(c: Cluster) -> None:
    node = c.form()[0]
    (node.folder / "dump.rdb").mkdir()
    node.must("CONFIG", "SET", "save", "3600 1")
    node.must("BGSAVE")
    wait_until("the snapshot fails", lambda: "MISCONF" in node.call("SET", "bar", 1))
    (node.folder / "dump.rdb").rmdir()


@fault(sends="min-replicas-to-write")
def too_few_replicas(c: Cluster) -> None:
    c.form(replicas=2)[2].must("CONFIG", "SET", "min-replicas-to-write", 1)


# --- membership and addresses ---


@fault(sends="add-node", witness=-1)
def empty_node_outside(c: Cluster) -> None:
    c.form(replicas=2)
    c.add()


@fault(sends="MEET")
def new_addresses_with_keys(c: Cluster) -> None:
    form_with_files(c)
    move_all(c, announces=False)


@fault()
def new_addresses_announced(c: Cluster) -> None:
    form_with_files(c)
    move_all(c, announces=True)


@fault(modes=("one", "check"))
def old_nodes_conf(c: Cluster) -> None:
    """The node lists only IDs and addresses that no longer exist."""
    n = form_with_files(c, replicas=0)
    others = {text: text[::-1] for text in (n[1].id(), n[2].id())} | {f"{node.ip}:": f"{node.ip}0:" for node in n[1:]}
    n[0].kill()
    table = (n[0].folder / "nodes.conf").read_text()
    for present, old in others.items():
        table = table.replace(present, old)
    (n[0].folder / "nodes.conf").write_text(table)
    n[0].start()
    settle()


@fault(sends="ADDSLOTS", modes=("plain", "password", "failing"))
def no_slot_assigned(c: Cluster) -> None:
    n = [c.add() for _ in range(3)]
    for node in n[1:]:
        node.must("CLUSTER", "MEET", n[0].ip, c.port)
    settle()


# --- changes between the diagnosis and the repair ---


def resume_all(c: Cluster) -> None:
    for node in c.nodes:
        node.bring_back()
    wait_until("the cluster serves", c.serves)


def complete_migration(c: Cluster) -> None:
    c.nodes[0].call("DEL", "bar")
    migrate(c.nodes[0], c.nodes[1], len(c.data))
    for node in c.nodes[1::-1]:
        node.must("CLUSTER", "SETSLOT", CROWDED_SLOT, "NODE", c.nodes[1].id())


def restart_replica_empty(c: Cluster) -> None:
    c.nodes[4].kill()
    erase_data(c.nodes[4])
    c.nodes[4].start()


def fill_both_ends(c: Cluster) -> None:
    """The keys can then move in neither direction."""
    fill_target(c)
    c.nodes[0].must("CONFIG", "SET", "maxmemory", 1)


@fault(surprise=fill_both_ends, sends="MIGRATE", modes=("plain", "bash", "zsh"))
def target_fills_up(c: Cluster) -> None:
    open_slot(*c.form()[:2])


@fault(surprise=complete_migration, sends="MIGRATE", modes=PLAIN)
def reshard_goes_on(c: Cluster) -> None:
    open_slot(*c.form()[:2])


@fault(surprise=resume_all, sends="TAKEOVER", modes=("plain", "password", "zsh"))
def primaries_are_back(c: Cluster) -> None:
    c.directives.append("cluster-replica-no-failover yes")
    for node in c.form()[1:3]:
        node.freeze()
    settle()


@fault(surprise=resume_all, sends="ADDSLOTS", modes=PLAIN)
def only_copy_is_back(c: Cluster) -> None:
    stop(form_with_files(c, replicas=0)[2])


@fault(surprise=resume_all, sends="FORGET", modes=PLAIN)
def replica_is_back(c: Cluster) -> None:
    stop(c.form()[5])


@fault(surprise=restart_replica_empty, sends="TAKEOVER", modes=PLAIN)
def replica_restarts_empty(c: Cluster) -> None:
    stop(*c.form()[1:3])


@fault(surprise=lambda c: c.nodes[-1].must("CLUSTER", "ADDSLOTSRANGE", 0, 16383), sends="MEET", modes=PLAIN)
def outsider_takes_slots(c: Cluster) -> None:
    c.form()
    c.add()


# --- random states ---


def random_fault(seed: int) -> Fault:
    def cause(c: Cluster) -> None:
        rng = random.Random(seed)
        replicas = rng.choice([0, 2, 3, 4])
        n = form_with_files(c, replicas) if rng.random() < 0.5 else c.form(replicas)
        if rng.random() < 0.5:
            open_slot(n[0], rng.choice(n[1:3]), moved=rng.randint(1, 120))
        if rng.random() < 0.25:
            first = rng.randrange(6000, 16000)
            for node in n:
                node.call("CLUSTER", "DELSLOTSRANGE", first, first + 100)
        victims = rng.sample(n, rng.randint(1, min(3, len(n) - 1)))
        for node in victims:
            node.freeze()
        for node in victims:
            if rng.random() < 0.8:
                node.kill()
        settle()
        if len(victims) > 1 and not victims[0].is_frozen and rng.random() < 0.4:
            erase_data(victims[0])
            victims[0].start()
        settle()

    return Fault(f"random-{seed}", cause, modes=("one", "check"), witness=seed)
