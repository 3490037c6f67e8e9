/* cluster_sample.c -- see cluster_sample.h. */
#include "tests/sentences/cluster_sample.h"

#include "sim/analysis/episodes/episodes.h"
#include "sim/world/world.h"

#define REDIRECTS_MAX 8

static bool has_slot(const ClusterSample *cluster, SlotsId slots, uint16_t slot)
{
    return slots != SLOTS_EMPTY && bitpool_has(cluster->log->sim->slots, slots, slot);
}

bool sample_counts_majority(const HostSample *host)
{
    const SampledTable *table = &host->table;
    return mask_count(table->voters & ~table->suspected) >= quorum_of_voters(table->voters);
}

bool sample_is_covered(const HostSample *host)
{
    for (EACH_HOST(failed, host->table.failed))
        if (host->table.slots[failed] != SLOTS_EMPTY) return false;
    return host->assigned == SLOT_COUNT;
}

HostId sample_open_peer(const HostSample *host, uint16_t slot, bool is_importing)
{
    for (uint32_t i = 0; i < host->open_count; i++)
        if (host->open[i].slot == slot && host->open[i].is_importing == is_importing)
            return host->open[i].peer;
    return HOST_NONE;
}

bool sample_claims(const ClusterSample *cluster, const HostSample *host, uint16_t slot)
{
    return host->is_primary && has_slot(cluster, host->slots, slot);
}

HostId sample_listed_owner(const ClusterSample *cluster, const HostSample *host, uint16_t slot)
{
    for (EACH_HOST(owner, host->table.known))
        if (has_slot(cluster, host->table.slots[owner], slot)) return owner;
    return HOST_NONE;
}

void cluster_step(ClusterSample *cluster)
{
    const HostSample *sample = cluster->log->samples.items[cluster->next++];
    cluster->hosts[sample->host] = sample;
    if (sample->status == PROCESS_NEVER) cluster->clients |= mask_of(sample->host);
    else cluster->nodes |= mask_of(sample->host);
    cluster->time = cluster->sampled = sample->at.last.time;
}

ClusterSample cluster_at(const RunLog *log, Moment moment, bool includes_event)
{
    ClusterSample cluster = {.log = log};
    while (cluster.next < log->samples.count) {
        const Stamp *at = &log->samples.items[cluster.next]->at;
        if (at->last.time > moment.time ||
            moment_is_after(includes_event ? at->first : at->last, moment))
            break;
        cluster_step(&cluster);
    }
    cluster.time = cluster.sampled = moment.time;
    return cluster;
}

ClusterSample cluster_before(const RunLog *log, Moment moment)
{
    ClusterSample cluster = {.log = log};
    while (cluster.next < log->samples.count &&
           moment_is_after(moment, log->samples.items[cluster.next]->at.last))
        cluster_step(&cluster);
    return cluster;
}

/* --- roles --- */

HostMask cluster_select(const ClusterSample *cluster, bool (*test)(const HostSample *))
{
    HostMask selected = 0;
    for (EACH_HOST(host, cluster->nodes))
        selected |= test(cluster->hosts[host]) ? mask_of(host) : 0;
    return selected;
}

static bool is_running(const HostSample *host)
{
    return host->status == PROCESS_RUNNING;
}

HostMask cluster_running(const ClusterSample *cluster)
{
    return cluster_select(cluster, is_running);
}

/* A hold counts from BLOCKED_MIN on; a shorter one is only latency. */
static bool is_stalled(const ClusterSample *cluster, const HostSample *host)
{
    return cluster->time < host->busy_until || (host->held_since != SIM_TIME_NEVER &&
                                                cluster->sampled >= host->held_since + BLOCKED_MIN);
}

HostMask cluster_blocked(const ClusterSample *cluster)
{
    HostMask blocked = 0;
    for (EACH_HOST(host, cluster->nodes))
        if (is_stalled(cluster, cluster->hosts[host]) ||
            cluster->hosts[host]->condition & CONDITION_BUSY)
            blocked |= mask_of(host);
    return blocked;
}

HostMask cluster_responsive(const ClusterSample *cluster)
{
    return cluster_running(cluster) & ~cluster_blocked(cluster);
}

HostMask cluster_members(const ClusterSample *cluster)
{
    HostMask members = cluster_select(cluster, sample_has_process), alive = members;
    for (EACH_HOST(host, alive ? alive : cluster->nodes))
        members |= cluster->hosts[host]->table.known;
    return members;
}

HostMask cluster_removed(const ClusterSample *cluster)
{
    HostMask known = 0, joined = 0;
    for (EACH_HOST(host, cluster->nodes)) {
        const HostSample *past = cluster->hosts[host];
        known |= past->table.known & ~mask_of(host);
        while (past && mask_count(past->table.known) <= 1) past = past->before;
        joined |= past ? mask_of(host) : 0;
    }
    return joined & ~known;
}

HostMask cluster_replicas_of(const ClusterSample *cluster, HostId primary)
{
    HostMask replicas = 0;
    for (EACH_HOST(host, cluster->nodes))
        replicas |= cluster->hosts[host]->primary == primary ? mask_of(host) : 0;
    return replicas;
}

HostMask cluster_replaced(const ClusterSample *cluster)
{
    HostMask voters = cluster_select(cluster, sample_is_voter), replaced = 0;
    for (EACH_HOST(host, voters)) {
        const HostSample *own = cluster->hosts[host];
        const uint64_t *words = bitpool_words(cluster->log->sim->slots, own->slots);
        for (EACH_HOST(rival, voters)) {
            if (cluster->hosts[rival]->epoch <= own->epoch) continue;
            const uint64_t *other =
                bitpool_words(cluster->log->sim->slots, cluster->hosts[rival]->slots);
            uint32_t shared = 0;
            for (uint32_t i = 0; i < LOGGED_WORDS; i++) shared += mask_count(words[i] & other[i]);
            if (2 * shared > own->slot_count) replaced |= mask_of(host);
        }
    }
    return replaced;
}

void cluster_owners(const ClusterSample *cluster, HostId owners[SLOT_COUNT])
{
    HostMask voters = cluster_select(cluster, sample_is_voter);
    memset(owners, 0xFF, SLOT_COUNT * sizeof(*owners));
    for (EACH_HOST(host, voters)) {
        const uint64_t *words =
            bitpool_words(cluster->log->sim->slots, cluster->hosts[host]->slots);
        for (uint32_t first = bitset_next(words, SLOT_COUNT, 0), end; first < SLOT_COUNT;
             first = bitset_next(words, SLOT_COUNT, end)) {
            end = bitset_next_clear(words, SLOT_COUNT, first);
            for (HostId *owner = owners + first; owner < owners + end; owner++)
                if (*owner == HOST_NONE ||
                    cluster->hosts[*owner]->epoch < cluster->hosts[host]->epoch)
                    *owner = host;
        }
    }
}

/* --- the network --- */

HostMask cluster_linked(const ClusterSample *cluster, HostId host)
{
    HostMask linked = 0;
    for (EACH_HOST(other, cluster->hosts[host]->passes & (cluster->nodes | cluster->clients)))
        linked |= cluster->hosts[other]->passes & mask_of(host) ? mask_of(other) : 0;
    return linked;
}

HostMask cluster_peers(const ClusterSample *cluster, HostId host)
{
    HostMask peers = cluster_linked(cluster, host) & cluster->nodes;
    for (EACH_HOST(other, peers & ~cluster->hosts[host]->open_bus))
        if (!(cluster->hosts[other]->open_bus & mask_of(host))) peers &= ~mask_of(other);
    return peers;
}

bool cluster_has_majority(const ClusterSample *cluster, HostId host)
{
    const SampledTable *table = &cluster->hosts[host]->table;
    HostMask reached = cluster_peers(cluster, host) & cluster_responsive(cluster);
    for (EACH_HOST(voter, table->voters))
        if (!(cluster->hosts[voter]->table.known & mask_of(host))) reached &= ~mask_of(voter);
    return reached & mask_of(host) &&
           mask_count(reached & table->voters) >= quorum_of_voters(table->voters);
}

/* --- requests --- */

static RequestResult result_of_owner(const HostSample *host, Access access)
{
    bool writes = access == ACCESS_WRITE;
    if (writes && host->condition & CONDITION_OOM) return RESULT_OOM;
    if (writes && host->condition & CONDITION_MISCONF) return RESULT_MISCONF;
    if (writes && host->condition & CONDITION_NOREPLICAS) return RESULT_NOREPLICAS;
    if (host->condition & CONDITION_LOADING) return RESULT_LOADING;
    if (host->condition & CONDITION_BUSY) return RESULT_BUSY;
    bool is_paused =
        host->condition & (CONDITION_ALL_PAUSED | (writes ? CONDITION_WRITES_PAUSED : 0));
    return is_paused ? RESULT_PAUSED : RESULT_SERVED;
}

static RequestResult admit(const ClusterSample *cluster, HostId from, const HostSample *host,
                           Access access)
{
    const HostSample *sender = cluster->hosts[from];
    if (!(sender->passes & sender->open_port & mask_of(host->host)) ||
        !(host->passes & mask_of(from)))
        return RESULT_UNREACHABLE;
    if (!sample_has_process(host)) return host->has_power ? RESULT_REFUSED : RESULT_NO_REPLY;
    if (host->status == PROCESS_IS_FROZEN || is_stalled(cluster, host)) return RESULT_NO_REPLY;
    bool may_read = access == ACCESS_READ && host->config.allow_reads_when_down;
    return host->is_ok || may_read ? RESULT_SERVED : RESULT_CLUSTERDOWN;
}

RequestResult cluster_request(const ClusterSample *cluster, HostId from, uint16_t slot,
                              Access access, HostId *at)
{
    bool is_asking = false;
    for (uint32_t i = 0; i <= REDIRECTS_MAX && *at != HOST_NONE; i++) {
        if (*at == HOST_NOWHERE) return RESULT_UNREACHABLE;
        const HostSample *host = cluster->hosts[*at];
        RequestResult result = admit(cluster, from, host, access);
        if (result == RESULT_CLUSTERDOWN && sample_listed_owner(cluster, host, slot) == HOST_NONE)
            break;
        if (result != RESULT_SERVED) return result;
        if (is_asking && host->is_primary && sample_open_peer(host, slot, true) != HOST_NONE)
            return result_of_owner(host, access);
        is_asking = has_slot(cluster, host->slots, slot);
        HostId next = is_asking ? sample_open_peer(host, slot, false)
                                : sample_listed_owner(cluster, host, slot);
        if (is_asking && next == HOST_NONE) return result_of_owner(host, access);
        if (next == HOST_NONE) break;
        *at = host->table.lost & mask_of(next) ? HOST_NOWHERE : next;
    }
    return RESULT_NO_OWNER;
}

RequestResult cluster_best_request(const ClusterSample *cluster, HostId from, uint16_t slot,
                                   Access access)
{
    RequestResult best = RESULT_NO_OWNER;
    for (EACH_HOST(host, cluster->nodes)) {
        HostId at = host;
        if (!sample_claims(cluster, cluster->hosts[host], slot)) continue;
        RequestResult result = cluster_request(cluster, from, slot, access, &at);
        if (result < best || best == RESULT_NO_OWNER) best = result;
    }
    return best;
}

/* Adds the slots at which an owner changes in any table, so that all slots between two of them get the same result. */
static void add_edges(const ClusterSample *cluster, uint64_t edges[LOGGED_WORDS + 1])
{
    SlotsId seen[LOGGED_HOSTS] = {0};
    for (EACH_HOST(host, cluster->nodes)) {
        const HostSample *sample = cluster->hosts[host];
        for (uint32_t i = 0; i < sample->open_count; i++)
            bitset_add_range(edges, sample->open[i].slot, sample->open[i].slot + 2U);
        for (EACH_HOST(owner, sample->table.known)) {
            if (sample->table.slots[owner] == seen[owner] ||
                sample->table.slots[owner] == SLOTS_EMPTY)
                continue;
            seen[owner] = sample->table.slots[owner];
            const uint64_t *words = bitpool_words(cluster->log->sim->slots, seen[owner]);
            for (uint32_t i = 0; i < LOGGED_WORDS; i++)
                edges[i] |= words[i] ^ (words[i] << 1 | (i > 0 ? words[i - 1] >> 63 : 0));
        }
    }
}

UnservedSample cluster_unserved(const ClusterSample *cluster, HostId from, Access access)
{
    const SampledMap *map = cluster->hosts[from]->map;
    uint64_t edges[LOGGED_WORDS + 1] = {0};
    UnservedSample unserved = {0};
    if (map) memcpy(edges, map->edges, sizeof(map->edges));
    add_edges(cluster, edges);
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        HostId at = map ? map->hosts[slot] : HOST_NONE;
        end = bitset_next(edges, SLOT_COUNT, slot + 1);
        RequestResult result = at == HOST_NONE
                                   ? cluster_best_request(cluster, from, (uint16_t)slot, access)
                                   : cluster_request(cluster, from, (uint16_t)slot, access, &at);
        if (result != RESULT_SERVED) unserved.count += end - slot;
        if (result == RESULT_SERVED && map && map->hosts[slot] == HOST_NONE)
            unserved.unmapped += end - slot;
        if (result == RESULT_PAUSED) unserved.paused += end - slot;
    }
    return unserved;
}
