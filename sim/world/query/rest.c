/* rest.c -- see rest.h. */
#include "sim/world/query/rest.h"

#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/world/world.h"

/* A ping is late after this fraction of the node timeout. A connection that has been cut for less retransmits in time,
 * although TCP doubles its delay. */
#define LATE_PING_DIVISOR 8

static bool is_chosen(const uint64_t *hosts, uint32_t host)
{
    return !hosts || bitset_has(hosts, host);
}

static uint64_t add_process(uint64_t hash, const Host *host)
{
    const Node *node = host->node;
    const uint64_t fields[] = {
        node->state, node->open_slots.count, node->reasons[DECISION_STATE].id,
        node->reasons[DECISION_ELECTION].id, repl_state(host->repl) == REPL_CONNECTED};
    hash = hash_bytes(hash, fields, sizeof(fields));
    for (uint32_t i = 0; i < node->capacity; i++) {
        const Peer *peer = &node->peers[i];
        if (!peer->used) continue;
        hash = hash_u64(hash,
                        (uint64_t)peer->slots << 32 | (uint64_t)peer->primary << 16 | peer->flags);
        hash += peer->addr;
    }
    return hash;
}

uint64_t sim_fingerprint(const Sim *sim, const uint64_t *hosts)
{
    uint64_t hash = HASH_START;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (!is_chosen(hosts, i)) continue;
        const uint64_t fields[] = {i, host->status, host->booting, host->observed.condition};
        hash = hash_bytes(hash, fields, sizeof(fields));
        if (host->node) hash = add_process(hash, host);
    }
    return hash;
}

static bool may_ask_for_votes(const Host *host)
{
    ReasonId reason = (ReasonId)host->node->reasons[DECISION_ELECTION].id;
    /* The age of the data starts again when a silent link times out (protocol.md §6.2). */
    if (reason == REASON_STALE_DATA) return repl_state(host->repl) == REPL_CONNECTED;
    return reason != REASON_NONE && reason != REASON_NO_FAILOVER && reason != REASON_NEVER_SYNCED;
}

static bool has_late_ping(const Sim *sim, const Host *host)
{
    const Node *node = host->node;
    NodeMs now_ms = NODE_CLOCK_BASE_MS + (NodeMs)(sim->now / SIM_MS) + (NodeMs)host->clock_ms;
    for (uint32_t i = 0; i < node->capacity; i++) {
        const Peer *peer = &node->peers[i];
        if (peer->used && peer->ping_sent_ms != 0 &&
            !(peer->flags & (FLAG_PFAIL | FLAG_FAIL | FLAG_NOADDR)) &&
            clock_since(now_ms, peer->ping_sent_ms) > node->cfg.node_timeout_ms / LATE_PING_DIVISOR)
            return true;
    }
    return false;
}

static bool runs_in(const Sim *sim, const uint64_t *hosts, uint32_t host)
{
    return host < sim->hosts.count && is_chosen(hosts, host) &&
           sim->hosts.items[host].status == PROCESS_RUNNING;
}

bool sim_is_at_rest(const Sim *sim, const uint64_t *hosts)
{
    for (uint32_t i = 0; i < sim->message_faults.count; i++) {
        if (runs_in(sim, hosts, sim->message_faults.items[i].from)) return false;
    }
    for (uint32_t i = 0; i < sim->calls.count; i++) {
        const Call *call = &sim->calls.items[i];
        if (call->status == CALL_PENDING && runs_in(sim, hosts, call->host)) return false;
    }
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (runs_in(sim, hosts, i) && (host->node->election.mf_end_ms != 0 ||
                                       may_ask_for_votes(host) || has_late_ping(sim, host)))
            return false;
    }
    return true;
}
