/* copies.c -- This file lists the copies of the data, and decides which of them clients will still see (copies.h). */
#include "sim/world/observe/copies.h"

#include "sim/cluster/table/peers.h"
#include "sim/server/persistence/persist.h"
#include "sim/trace/record.h"
#include "sim/world/world.h"

/* --- which primaries are replaced --- */

SlotsId copies_own_slots(const Host *host)
{
    if (host->node) return host->node->peers[host->node->self].slots;
    const NodeDisk *disk = &host->disk;
    return disk->self < disk->peers.count ? disk->peers.items[disk->self].slots : SLOTS_EMPTY;
}

uint64_t copies_own_epoch(const Host *host)
{
    return host->node ? host->node->peers[host->node->self].epoch
                      : host->disk.peers.items[host->disk.self].epoch;
}

const Host *copies_primary_of(const Sim *sim, const Host *host)
{
    NodeId primary = NODE_NONE;
    if (host->node) primary = host->node->peers[host->node->self].primary;
    else if (host->disk.self < host->disk.peers.count)
        primary = host->disk.peers.items[host->disk.self].primary;
    HostId number = primary == NODE_NONE ? HOST_NONE : sim_node_host(sim, primary);
    return number == HOST_NONE ? NULL : &sim->hosts.items[number];
}

typedef ARRAY_OF(NodeId) Identities;

/* Returns true if the table of `host` has one of these nodes. */
static bool knows_any(const Host *host, const Identities *nodes)
{
    for (uint32_t i = 0; i < nodes->count; i++) {
        NodeId node = nodes->items[i];
        if (host->node ? peer_known(host->node, node)
                       : node < host->disk.peers.count && host->disk.peers.items[node].known)
            return true;
    }
    return false;
}

bool copies_are_related(const Sim *sim, HostId first, HostId second)
{
    if (first == second) return true;
    Identities of_first = {0}, of_second = {0};
    bool are_related = false;
    for (uint32_t node = 0; node < sim->directory.nodes.count; node++) {
        HostId host = sim->directory.nodes.items[node].host;
        if (host == first) array_push(NULL, &of_first, (NodeId)node);
        if (host == second) array_push(NULL, &of_second, (NodeId)node);
    }
    for (uint32_t i = 0; i < sim->hosts.count && !are_related; i++)
        are_related = knows_any(&sim->hosts.items[i], &of_first) &&
                      knows_any(&sim->hosts.items[i], &of_second);
    array_deinit(NULL, &of_first);
    array_deinit(NULL, &of_second);
    return are_related;
}

/* Marks a primary as replaced once `observer` assigns its slots to a node with a higher epoch, or has forgotten it. */
static void note_slots(Sim *sim, const Host *observer, const TracePEER_SLOTS *change)
{
    HostId number = sim_node_host(sim, change->peer);
    if (change->slots != SLOTS_EMPTY || number == HOST_NONE) return;
    Host *host = world_host(sim, number);
    SlotsId slots = copies_own_slots(host);
    if (host->is_replaced || host->identity != change->peer || slots == SLOTS_EMPTY) return;
    uint32_t slot = bitset_next(bitpool_words(sim->slots, slots), SLOT_COUNT, 0);
    NodeId owner = observer->node->owner[slot];
    bool is_forgotten = !host_has_process(host) && copies_own_slots(observer) != SLOTS_EMPTY;
    if (owner == NODE_NONE ? !is_forgotten
                           : observer->node->peers[owner].epoch <= copies_own_epoch(host))
        return;
    host->is_replaced = sim->observer.copies_changed = true;
}

/* Returns true if this primary has slots, and is down or another node claims them with at least its epoch. Without such
 * a rival, a primary that was failed over is the owner again, because the promotion may never have become known. */
static bool has_rival(const Sim *sim, const Host *host)
{
    SlotsId slots = copies_own_slots(host);
    if (slots == SLOTS_EMPTY) return false;
    if (!host->node) return true;
    uint32_t slot = bitset_next(bitpool_words(sim->slots, slots), SLOT_COUNT, 0);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Node *other = sim->hosts.items[i].node;
        if (other && other != host->node && other->owner[slot] == other->self &&
            other->peers[other->self].epoch >= copies_own_epoch(host))
            return true;
    }
    return false;
}

static void note_role(Host *host, bool is_replica)
{
    host->has_old_history = is_replica && (host->is_replaced || host->has_old_history);
    host->is_replaced = false;
}

bool copies_ends_unique_keys(const TraceRecord *record)
{
    return record->type == TRACE_REPL_SYNCED || record->type == TRACE_ROLE_CHANGED ||
           record->type == TRACE_PROCESS_EXITED;
}

void copies_note_record(Sim *sim, const TraceRecord *record)
{
    if (copies_ends_unique_keys(record)) world_host(sim, record->host)->unique_keys = 0;
    switch ((unsigned)record->type) {
    case TRACE_PEER_SLOTS:
        note_slots(sim, world_host(sim, record->host), &record->u.PEER_SLOTS);
        return;
    case TRACE_PEER_REMOVED:
        world_host(sim, record->host)->removed_peer =
            sim_node_host(sim, record->u.PEER_REMOVED.peer);
        world_host(sim, record->host)->removed_at = sim->now;
        return;
    case TRACE_ATOMIC_MIGRATION:
        if (record->u.ATOMIC_MIGRATION.step < ATOMIC_DONE) return;
        break;
    case TRACE_ROLE_CHANGED:
        note_role(world_host(sim, record->host), record->u.ROLE_CHANGED.primary != NODE_NONE);
        if (record->u.ROLE_CHANGED.reason == ROLE_MIGRATION)
            world_host(sim, record->host)->has_old_history = true;
        break;
    case TRACE_IDENTIFIED: note_role(world_host(sim, record->host), false); break;
    case TRACE_REPL_SYNCED: world_host(sim, record->host)->has_old_history = false; break;
    case TRACE_DATA_DROPPED:
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED:
    case TRACE_NET_RULE_ADDED:
    case TRACE_NET_RULE_REMOVED:
    case TRACE_SELF_REPL:
    case TRACE_COPY_REFUSED: break;
    default: return;
    }
    sim->observer.copies_changed = true;
}

/* --- the copies --- */

bool copies_has_memory(const Host *host)
{
    return host_has_process(host) && !host->loading;
}

/* Finds the primaries that have running replicas, but are down, frozen, or cut off from all of them. A partition from
 * only a replica with another history does not count, because the writes that it holds would then seem safe. */
void copies_find_detached(Sim *sim)
{
    if (!sim->observer.is_detached_stale) return;
    sim->observer.is_detached_stale = false;
    uint64_t followed[BITSET_WORDS_HOSTS] = {0}, connected[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        NetProfile path;
        const Host *primary = copies_primary_of(sim, &sim->hosts.items[i]);
        if (!primary || !copies_has_memory(&sim->hosts.items[i])) continue;
        HostId number = (HostId)(primary - sim->hosts.items);
        if (!sim->hosts.items[i].has_old_history || primary->status != PROCESS_RUNNING)
            bitset_add(followed, number);
        if (primary->status == PROCESS_RUNNING && net_path(sim->net, number, (HostId)i, &path) &&
            path.loss_ppm < RULE_LOSS_OF_ALL_PPM)
            bitset_add(connected, number);
    }
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        sim->hosts.items[i].is_detached = bitset_has(followed, i) && !bitset_has(connected, i);
}

bool copies_is_outdated_primary(Sim *sim, HostId host)
{
    copies_find_detached(sim);
    return world_host(sim, host)->is_replaced || world_host(sim, host)->is_detached;
}

static bool is_current(const Sim *sim, const Host *host)
{
    const Host *primary = copies_primary_of(sim, host);
    if (!primary) return !host->is_detached && !(host->is_replaced && has_rival(sim, host));
    /* The primary is also gone if its host has restarted as a new node, without slots. */
    bool is_gone = primary->is_detached || !copies_has_memory(primary) ||
                   copies_own_slots(primary) == SLOTS_EMPTY;
    if (!is_gone || copies_primary_of(sim, primary)) return false;
    return !primary->is_replaced ||
           (copies_own_slots(primary) != SLOTS_EMPTY && !has_rival(sim, primary));
}

static void list_files(const Host *host, Lineages *copies)
{
    if (!host->data) return;
    array_push(NULL, copies, host->data->rdb.lineage);
    array_push(NULL, copies, host->data->aof.lineage);
    array_push(NULL, copies, host->data->aof.safe_lineage);
}

void copies_list_all(const Sim *sim, Lineages *copies)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        list_files(host, copies);
        if (!host_has_process(host)) continue;
        array_push(NULL, copies, keyspace_origin(host->keys)->lineage);
        repl_list_copies(host->repl, copies);
        persist_list_copies(host->server, copies);
    }
    replpool_list_copies(sim->repl_msgs, copies);
}

static void list_arrival(const Sim *sim, const NetHappening *arrival, Lineages *messages)
{
    uint32_t number;
    if (arrival->kind != NET_ARRIVED || net_was_left(sim->net, arrival->link) ||
        (arrival->payload & PAYLOAD_TAG) == PAYLOAD_BYTES ||
        effects_msg(sim, arrival->payload, &number) != MSG_NONE)
        return;
    const ReplMsg *message = replmsg_at(sim->repl_msgs, number);
    if (message->kind == REPLMSG_STREAM || message->kind == REPLMSG_RDB)
        array_push(NULL, messages, message->lineage);
}

/* Returns the primary that has sent the data of a message, or NULL if it is not in `awaited`. */
static const Host *awaited_sender(const Sim *sim, const uint64_t *awaited, Lineage message)
{
    HostId writer = provenance_writer(sim->observer.provenance, message);
    return writer != HOST_NONE && bitset_has(awaited, writer) ? &sim->hosts.items[writer] : NULL;
}

/* Returns true if a primary in `awaited` has sent data that is still undelivered, and may lack it in its own memory. */
static bool has_unique_message(const Sim *sim, const uint64_t *awaited)
{
    const Provenance *provenance = sim->observer.provenance;
    Lineages messages = {0};
    bool is_found = false;
    for (uint32_t i = 1; i < provenance->branches.count; i++)
        if (provenance->branches.items[i].dropped != 0) return true;
    replpool_list_copies(sim->repl_msgs, &messages);
    for (uint32_t i = 0; i < messages.count && !is_found; i++) {
        const Host *host = awaited_sender(sim, awaited, messages.items[i]);
        if (!host) continue;
        is_found = !copies_has_memory(host) ||
                   !provenance_contains(provenance, keyspace_origin(host->keys)->lineage,
                                        messages.items[i]);
    }
    array_deinit(NULL, &messages);
    return is_found;
}

/* Appends the data that is in transit from the primaries in `awaited`, since it may arrive even after their crash. A
 * message does not count once its receiver has closed the connection. */
static void list_messages(const Sim *sim, const uint64_t *awaited, Lineages *copies)
{
    Lineages messages = {0};
    NetHappening arrival;
    for (uint32_t cursor = 0; net_next_in_flight(sim->net, &cursor, &arrival);)
        list_arrival(sim, &arrival, &messages);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        for (uint32_t k = host->inbox_head; host_has_process(host) && k < host->inbox.count; k++)
            list_arrival(sim, &host->inbox.items[k], &messages);
    }
    for (uint32_t i = 0; i < messages.count; i++)
        if (awaited_sender(sim, awaited, messages.items[i]))
            array_push(NULL, copies, messages.items[i]);
    array_deinit(NULL, &messages);
}

/* A node that was reset and stopped is no longer part of a cluster, whatever data its disk still has. */
static bool is_removed(const Host *host)
{
    if (host->node || !host->config.cluster_enabled || copies_own_slots(host) != SLOTS_EMPTY)
        return false;
    for (uint32_t i = 0; i < host->disk.peers.count; i++)
        if (i != host->disk.self && host->disk.peers.items[i].known) return false;
    return true;
}

/* Sorts the copies of the data into current and outdated. A running server's files are ignored: it overwrites them. */
void copies_classify(const Sim *sim, DataCopies *copies)
{
    uint64_t awaited[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i], *primary = copies_primary_of(sim, host);
        bool counts = is_current(sim, host);
        Lineages *list = counts ? &copies->current : &copies->outdated;
        if (!copies_has_memory(host)) {
            if (!is_removed(host)) list_files(host, list);
            continue;
        }
        array_push(NULL, list, keyspace_origin(host->keys)->lineage);
        if (counts) array_push(NULL, &copies->keyspaces, host->keys);
        array_push(NULL, &copies->memories, host->keys);
        repl_list_copies(host->repl, &copies->outdated);
        if (primary && repl_state(host->repl) >= REPL_CONNECTING)
            bitset_add(awaited, (uint32_t)(primary - sim->hosts.items));
    }
    /* The network of a large cluster holds so many segments that it is searched only if that can add a copy. */
    if (has_unique_message(sim, awaited)) list_messages(sim, awaited, &copies->outdated);
}

void copies_list_current(const Sim *sim, Lineages *copies)
{
    DataCopies all = {.current = *copies};
    copies_classify(sim, &all);
    *copies = all.current;
    array_deinit(NULL, &all.outdated);
    array_deinit(NULL, &all.keyspaces);
    array_deinit(NULL, &all.memories);
}

void copies_note_loaded(Sim *sim, HostId host)
{
    Host *primary = world_host(sim, host);
    TraceRESTARTED_EMPTY empty = {.keys = primary->last_key_count, .replica = HOST_NONE};
    primary->last_key_count = 0;
    if (empty.keys == 0 || keyspace_total_count(primary->keys) > 0 || primary->is_replaced ||
        copies_own_slots(primary) == SLOTS_EMPTY)
        return;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *replica = &sim->hosts.items[i];
        if (!copies_has_memory(replica) || copies_primary_of(sim, replica) != primary ||
            keyspace_total_count(replica->keys) <= empty.replica_keys)
            continue;
        empty.replica = (HostId)i;
        empty.replica_keys = keyspace_total_count(replica->keys);
    }
    if (empty.replica != HOST_NONE)
        world_host(sim, empty.replica)->unique_keys = empty.replica_keys;
    world_note(sim, host,
               &(TraceRecord){.type = TRACE_RESTARTED_EMPTY, .u.RESTARTED_EMPTY = empty});
}
