/* audit_writes.c -- This file finds the acknowledged writes of real clients that are lost or at risk (audit.h). */
#include "sim/world/audit/audit_internal.h"

#include "sim/cluster/table/peers.h"
#include "sim/world/observe/copies.h"
#include "sim/world/query/service.h"

#include <stdlib.h>
#include <string.h>

/* The nodes at which clients look for a key. */
typedef struct Holder {
    HostId owner, target; /* `target` imports the key's slot; either may be HOST_NONE */
} Holder;

typedef struct HostInfo {
    const Service *service; /* the slot owners in the host's cluster; NULL until needed */
    bool is_endangered;     /* the host is a primary that a failover may soon replace */
    /* the host that this host replicates; HOST_NONE unless it is a running replica */
    HostId primary;
} HostInfo;

struct Judging {
    const Sim *sim;
    const uint64_t *hosts;
    AuditLosses *losses;
    HostInfo *host_info; /* indexed by HostId */
    ARRAY_OF(Service *) services;
    Lineages all_copies, current_copies, copies;
    ARRAY_OF(uint8_t) fates, other_fates;
    /* The history of writes to the key that is being checked for lost writes. */
    const KeyHistory *history;
    Holding holding;
    HostId owner;
    bool is_served;
};

/* --- the nodes --- */

static const Host *host_at(const Judging *judging, HostId host)
{
    return &judging->sim->hosts.items[host];
}

static Lineage lineage_of(const Judging *judging, HostId host)
{
    return keyspace_origin(host_at(judging, host)->keys)->lineage;
}

static HostId primary_of(const Sim *sim, const Host *host)
{
    NodeId primary = host_has_process(host) ? repl_primary(host->repl) : NODE_NONE;
    return primary == NODE_NONE ? HOST_NONE : sim_node_host(sim, primary);
}

static bool is_endangered(const Sim *sim, HostId number)
{
    const Host *host = &sim->hosts.items[number];
    NetProfile path;
    if (!host_has_process(host) || !host->config.cluster_enabled) return false;
    if (host->node->state != STATE_OK) return true;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Node *other = sim->hosts.items[i].node;
        if (i == number || !other || !peer_known(other, host->identity)) continue;
        if (other->peers[host->identity].flags & (FLAG_PFAIL | FLAG_FAIL)) return true;
        if (!net_path(sim->net, number, (HostId)i, &path) ||
            !net_path(sim->net, (HostId)i, number, &path))
            return true;
    }
    return false;
}

/* Finds the hosts in the same cluster as `host`. A host that is down or has a new node ID belongs to the cluster of the
 * nodes that know one of its IDs. */
static void find_cluster(const Sim *sim, HostId host, uint64_t *members)
{
    bitset_add(members, host);
    for (uint32_t id = 0; id < sim->directory.nodes.count; id++) {
        for (uint32_t i = 0; sim_node_host(sim, (NodeId)id) == host && i < sim->hosts.count; i++) {
            const Node *node = sim->hosts.items[i].node;
            if (node && peer_known(node, (NodeId)id)) bitset_add(members, i);
        }
    }
    sim_add_acquainted(sim, members);
}

/* Returns the slot owners in the host's cluster, or among all hosts if every node has forgotten this host. */
static const Service *service_of(Judging *judging, HostId host)
{
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    if (judging->host_info[host].service) return judging->host_info[host].service;
    Service *service = mem_alloc(NULL, sizeof(*service));
    array_push(NULL, &judging->services, service);
    find_cluster(judging->sim, host, members);
    sim_service(judging->sim, members, service);
    if (bitset_count(members, BITSET_WORDS_HOSTS) == 1 && service->slots == 0)
        sim_service(judging->sim, NULL, service);
    for (uint32_t i = 0; i < judging->sim->hosts.count; i++)
        if (bitset_has(members, i)) judging->host_info[i].service = service;
    return service;
}

static Holder holder_of(Judging *judging, Lineage write)
{
    HostId writer = provenance_writer(judging->sim->observer.provenance, write);
    const Host *host = host_at(judging, writer);
    if (judging->history->server != HOST_NONE)
        return (Holder){host->status == PROCESS_RUNNING && !host->loading ? writer : HOST_NONE,
                        HOST_NONE};
    const Service *service = service_of(judging, writer);
    return (Holder){service->owner[judging->history->slot],
                    service->target[judging->history->slot]};
}

/* --- one key --- */

static const Key *key_at(const Judging *judging, HostId host)
{
    const KeyHistory *history = judging->history;
    const Keyspace *keys = keyspace_find_database(host_at(judging, host)->keys, history->database);
    return keys ? keyspace_find(keys, (Slice){history->name, history->size}) : NULL;
}

static void add_copy(Judging *judging, HostId host)
{
    const Sim *sim = judging->sim;
    Lineage lineage = lineage_of(judging, host);
    for (uint32_t i = 0; i < judging->copies.count; i++)
        if (judging->copies.items[i] == lineage) return;
    array_push(NULL, &judging->copies, lineage);
    if (judging->holding.key) return;
    judging->holding.key = key_at(judging, host);
    judging->holding.now_ms =
        server_unix_ms(clock_unix_base_ms(sim, host_at(judging, host)), sim->now);
}

/* Collects the copies of the data from which the key is served; returns false if it has no owner. The target of a
 * migration counts only if the owner lacks the key, because only then are clients sent there. */
static bool find_copies(Judging *judging)
{
    const KeyHistory *history = judging->history;
    array_clear(&judging->copies);
    judging->holding = (Holding){.copies = &judging->copies};
    for (uint32_t i = 0; i < history->count; i++) {
        if (i > 0 &&
            lineage_branch(history->runs[i].last) == lineage_branch(history->runs[i - 1].last))
            continue;
        Holder holder = holder_of(judging, history->runs[i].last);
        judging->owner = holder.owner;
        if (holder.owner == HOST_NONE) return false;
        add_copy(judging, holder.owner);
        if (holder.target != HOST_NONE && !key_at(judging, holder.owner))
            add_copy(judging, holder.target);
    }
    return true;
}

/* Returns true if the key's slot is being migrated and no running node of that migration has the key. The key could
 * then be on a source or target that is down. */
static bool has_left_open_slot(const Judging *judging)
{
    const Node *node = host_at(judging, judging->owner)->node;
    for (uint32_t i = 0; !judging->holding.key && i < node->open_slots.count; i++)
        if (node->open_slots.items[i].slot == judging->history->slot) return true;
    return false;
}

static bool is_in_copies(const Judging *judging, const Lineages *copies, Lineage write)
{
    for (uint32_t i = 0; i < copies->count; i++)
        if (provenance_contains(judging->sim->observer.provenance, copies->items[i], write))
            return true;
    return false;
}

/* Decides for each write to the key under examination whether the copies of the data in `holding` have kept it. A write
 * that was once seen to be missing still counts as lost after its key has expired or been deleted. */
static void find_fates(const Judging *judging, const Holding *holding, uint8_t *fates)
{
    const Provenance *provenance = judging->sim->observer.provenance;
    const KeyHistory *history = judging->history;
    provenance_judge(provenance, history, holding, fates);
    for (uint32_t i = 0; i < history->count; i++) {
        const WriteRun *run = &history->runs[i];
        if (fates[i] == FATE_KEPT && run->is_missing &&
            !is_in_copies(judging, holding->copies, run->last) &&
            !provenance_is_exported(provenance, history, run->last))
            fates[i] = FATE_OBSOLETE;
    }
}

#define FATE_DISPUTED (FATE_LOST + 1)

/* Marks the writes to the key that a failover to one of the owner's replicas would lose or bring back. */
static void mark_disputed(Judging *judging)
{
    const KeyHistory *history = judging->history;
    for (uint32_t i = 0; i < judging->sim->hosts.count; i++) {
        if (judging->host_info[i].primary != judging->owner) continue;
        Lineage lineage = lineage_of(judging, (HostId)i);
        Lineages copies = {&lineage, 1, 1};
        Holding holding = {&copies, key_at(judging, (HostId)i), judging->holding.now_ms};
        find_fates(judging, &holding, judging->other_fates.items);
        for (uint32_t k = 0; k < history->count; k++) {
            uint8_t fate = judging->fates.items[k], other = judging->other_fates.items[k];
            bool is_at_risk =
                history->runs[k].is_missing && fate == FATE_KEPT && other != FATE_KEPT;
            if (is_at_risk || (fate == FATE_LOST) != (other == FATE_LOST))
                judging->fates.items[k] = FATE_DISPUTED;
        }
    }
}

static void add_loss(Judging *judging, const WriteRun *run, AuditVerdict verdict)
{
    const Audit *audit = judging->sim->audit;
    const KeyHistory *history = judging->history;
    HostId by = provenance_writer(judging->sim->observer.provenance, run->last);
    if (run->acked == 0 || run->program == PROGRAM_NONE ||
        (judging->hosts && !bitset_has(judging->hosts, by)))
        return;
    AuditLoss loss = {.key = {history->name, history->size},
                      .program = audit->programs.items[run->program].name,
                      .number = lineage_write(run->last),
                      .count = run->acked,
                      .unconfirmed = run->unconfirmed,
                      .first = run->first_time,
                      .last = run->last_time,
                      .slot = history->slot,
                      .by = by,
                      .owner = judging->owner,
                      .verdict = verdict};
    array_push(NULL, judging->losses, loss);
}

/* Classifies the writes to a key that no node serves: lost if no copy of the data has them, otherwise unavailable. */
static void judge_unavailable(Judging *judging)
{
    const KeyHistory *history = judging->history;
    const WriteRun *last = &history->runs[history->count - 1];
    for (uint32_t i = 0; i < history->count; i++) {
        WriteFate fate = judging->fates.items[i];
        if (fate == FATE_LOST) add_loss(judging, &history->runs[i], AUDIT_LOST);
        else if (fate == FATE_OBSOLETE) /* a lost deletion matters if the key returns */
            add_loss(judging, &history->runs[i],
                     history->runs[i].flags & WRITE_REMOVES ? AUDIT_UNAVAILABLE : AUDIT_OBSOLETE);
        else if (!(last->flags & WRITE_REMOVES) || history->runs[i].is_missing)
            add_loss(judging, &history->runs[i], AUDIT_UNAVAILABLE);
    }
}

static bool has_lost_run(const Judging *judging)
{
    for (uint32_t i = 0; i < judging->history->count; i++)
        if (judging->fates.items[i] == FATE_LOST && judging->history->runs[i].acked > 0 &&
            judging->history->runs[i].program != PROGRAM_NONE)
            return true;
    return false;
}

/* Selects the key to examine, and decides for each series of writes to it whether the cluster has kept them. */
static void select_key(Judging *judging, const KeyHistory *history)
{
    judging->history = history;
    array_reserve(NULL, &judging->fates, history->count);
    array_reserve(NULL, &judging->other_fates, history->count);
    judging->is_served = find_copies(judging);
    if (judging->is_served) find_fates(judging, &judging->holding, judging->fates.items);
    if (judging->is_served && !(has_lost_run(judging) && has_left_open_slot(judging))) return;
    judging->is_served = false;
    judging->holding = (Holding){.copies = &judging->all_copies};
    find_fates(judging, &judging->holding, judging->fates.items);
}

static void judge_key(Judging *judging, const KeyHistory *history)
{
    if (history->count == 0) return;
    select_key(judging, history);
    if (!judging->is_served) {
        judge_unavailable(judging);
        return;
    }
    if (judging->host_info[judging->owner].is_endangered) mark_disputed(judging);
    for (uint32_t i = 0; i < history->count; i++) {
        uint8_t fate = judging->fates.items[i];
        if (fate == FATE_LOST) add_loss(judging, &history->runs[i], AUDIT_LOST);
        else if (fate == FATE_OBSOLETE) add_loss(judging, &history->runs[i], AUDIT_OBSOLETE);
        else if (fate == FATE_DISPUTED) add_loss(judging, &history->runs[i], AUDIT_AT_RISK);
    }
}

/* The writes to a removed key can be forgotten. Then this checks only the data that clients are served from. */
bool judging_has_write(Judging *judging, WriteRef write, Lineage lineage)
{
    const Provenance *provenance = judging->sim->observer.provenance;
    const KeyHistory *history = provenance_find_key(provenance, write);
    const WriteRun *run = provenance_find(provenance, write);
    if (run) {
        if (history != judging->history) select_key(judging, history);
        if (judging->fates.items[run - history->runs] != FATE_KEPT) return false;
        if (is_in_copies(judging, judging->holding.copies, lineage) ||
            provenance_is_exported(provenance, history, run->last))
            return true;
    }
    return is_in_copies(judging, &judging->current_copies, lineage);
}

/* --- all keys --- */

Judging *judging_create(const Sim *sim)
{
    Judging *judging = mem_alloc(NULL, sizeof(*judging));
    judging->sim = sim;
    judging->host_info = mem_alloc(NULL, sim->hosts.count * sizeof(HostInfo));
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        judging->host_info[i].primary = primary_of(sim, &sim->hosts.items[i]);
        judging->host_info[i].is_endangered = is_endangered(sim, (HostId)i);
    }
    copies_list_all(sim, &judging->all_copies);
    copies_list_current(sim, &judging->current_copies);
    return judging;
}

void judging_destroy(Judging *judging)
{
    for (uint32_t i = 0; i < judging->services.count; i++)
        mem_free(NULL, judging->services.items[i], sizeof(Service));
    mem_free(NULL, judging->host_info, judging->sim->hosts.count * sizeof(HostInfo));
    array_deinit(NULL, &judging->services);
    array_deinit(NULL, &judging->all_copies);
    array_deinit(NULL, &judging->current_copies);
    array_deinit(NULL, &judging->copies);
    array_deinit(NULL, &judging->fates);
    array_deinit(NULL, &judging->other_fates);
    mem_free(NULL, judging, sizeof(*judging));
}

static int compare_losses(const void *first, const void *second)
{
    const AuditLoss *a = first, *b = second;
    if (a->number != b->number) return a->number < b->number ? -1 : 1;
    return slice_compare(a->key, b->key); /* breaks a tie: one write may change several keys */
}

void sim_audit_losses(const Sim *sim, const uint64_t *hosts, AuditLosses *losses)
{
    if (!sim->audit || !sim->observer.provenance || sim->observer.provenance->key_count == 0)
        return;
    const Provenance *provenance = sim->observer.provenance;
    Judging *judging = judging_create(sim);
    judging->hosts = hosts;
    judging->losses = losses;
    for (uint32_t i = 0; i < provenance->places; i++)
        for (const KeyHistory *history = provenance->table[i]; history; history = history->next)
            judge_key(judging, history);
    if (losses->count > 1) qsort(losses->items, losses->count, sizeof(AuditLoss), compare_losses);
    judging_destroy(judging);
}

uint64_t sim_audit_acked(const Sim *sim, const uint64_t *hosts, const char *program)
{
    uint64_t acked = 0;
    for (uint32_t i = 0; sim->audit && i < sim->audit->stats.count; i++) {
        const ClientNodeStats *stats = sim->audit->stats.items[i];
        const char *name = sim->audit->programs.items[stats->program].name;
        if (hosts && !bitset_has(hosts, stats->host)) continue;
        if (!program || strcmp(name, program) == 0) acked += stats->acked;
    }
    return acked;
}
