/* roles.c -- This file tracks the role and the slots of each host, and remembers them after its process has exited. */
#include "sim/analysis/episodes/internal.h"

#include <string.h>

void roles_set(Episodes *self, HostId host, HostRole role)
{
    if (self->hosts.items[host].role == role) return;
    self->hosts.items[host].role = role;
    self->knows_majority = false;
    harm_note_change(self, false);
    array_push(NULL, &self->roles, ((Sample){self->now.seq, role, host}));
}

void roles_at(const Episodes *self, uint64_t seq, uint8_t roles[HOSTS_MAX])
{
    memset(roles, HOST_ABSENT, HOSTS_MAX);
    for (uint32_t i = 0; i < self->roles.count && self->roles.items[i].seq <= seq; i++)
        roles[self->roles.items[i].host] = (uint8_t)self->roles.items[i].value;
}

/* Returns whether the slot set is not empty, and no current owner claims any of it. A promoted replica claims only the
 * slots that it knew of, so the primary that it replaced can keep the others. */
static bool is_uncontested(const Episodes *self, SlotsId claim)
{
    for (uint32_t i = 0; i < self->hosts.count; i++)
        if (self->hosts.items[i].role == HOST_OWNER &&
            service_share_slots(&self->facts->outline, claim, self->hosts.items[i].claim))
            return false;
    return claim != SLOTS_EMPTY;
}

static void read_own_entry(Episodes *self, HostId host, NodeId peer)
{
    const TraceState *outline = &self->facts->outline;
    if (outline->hosts.items[host].node != peer) return;
    const Belief *own = state_belief(outline, host, peer);
    HostTrack *track = &self->hosts.items[host];
    track->claim = service_claim(outline, host);
    track->epoch = own->epoch;
    track->primary = state_host_of(outline, own->primary);
    if (!track->has_served) track->first_claim = track->claim;
    if (track->primary != HOST_NONE) {
        track->shard = self->hosts.items[track->primary].shard;
        roles_set(self, host, HOST_REPLICA);
    } else if (track->role != HOST_REPLACED) {
        roles_set(self, host, track->claim != SLOTS_EMPTY ? HOST_OWNER : HOST_EMPTY);
    } else if (is_uncontested(self, track->claim)) {
        roles_set(self, host, HOST_OWNER);
    }
}

void roles_take(Episodes *self, const TraceRecord *record)
{
    HostId host = record->host;
    if (host >= self->hosts.count) return;
    HostTrack *track = &self->hosts.items[host];
    membership_take(&track->membership, record);
    if (self->formed == 0 && track->membership.has_joined) self->formed = record->seq;
    /* Fix the node's original slots only once time has passed since its start, when a preformed cluster sets them. */
    if (track->membership.has_joined && record->time > self->facts->outline.hosts.items[host].since)
        track->has_served = true;
    switch ((unsigned)record->type) {
    case TRACE_HOST_ADDED: roles_set(self, host, HOST_EMPTY); break;
    case TRACE_CLIENT_ADDED: roles_set(self, host, HOST_IDLE); break;
    case TRACE_PROCESS_EXITED: track->has_served |= track->membership.has_joined; break;
    case TRACE_PROCESS_STARTED:
        track->has_run = true;
        if (record->u.PROCESS_STARTED.fresh && track->role == HOST_OWNER)
            track->wiped_claim = track->claim;
        if (record->u.PROCESS_STARTED.fresh) roles_set(self, host, HOST_EMPTY);
        break;
    case TRACE_PEER_ADDED: read_own_entry(self, host, record->u.PEER_ADDED.peer); break;
    case TRACE_PEER_FLAGS: read_own_entry(self, host, record->u.PEER_FLAGS.peer); break;
    case TRACE_PEER_EPOCH: read_own_entry(self, host, record->u.PEER_EPOCH.peer); break;
    case TRACE_PEER_SLOTS: read_own_entry(self, host, record->u.PEER_SLOTS.peer); break;
    case TRACE_PEER_PRIMARY: read_own_entry(self, host, record->u.PEER_PRIMARY.peer); break;
    default: break;
    }
}

void episodes_owners(const Episodes *self, HostId *before, HostId *after)
{
    const BitPool *pool = self->facts->outline.slots;
    const HostTrack *hosts = self->hosts.items;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) before[slot] = after[slot] = HOST_NONE;
    for (uint32_t host = self->hosts.count; host-- > 0;) {
        const uint64_t *first = bitpool_words(pool, hosts[host].first_claim);
        for (uint32_t slot = 0; (slot = bitset_next(first, SLOT_COUNT, slot)) < SLOT_COUNT; slot++)
            before[slot] = after[slot] = (HostId)host;
    }
    for (uint32_t host = 0; host < self->hosts.count; host++) {
        bool is_owner = hosts[host].role == HOST_OWNER;
        SlotsId claim = is_owner || hosts[host].role == HOST_REPLACED ? hosts[host].claim
                                                                      : hosts[host].wiped_claim;
        if (claim == SLOTS_EMPTY || claim == hosts[host].first_claim) continue;
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
            slot = bitset_next(bitpool_words(pool, claim), SLOT_COUNT, slot);
            if (slot == SLOT_COUNT || bitpool_has(pool, hosts[host].first_claim, slot)) continue;
            if (!is_owner && before[slot] != HOST_NONE &&
                bitpool_has(pool, hosts[before[slot]].claim, slot))
                continue;
            if (after[slot] == before[slot] || hosts[after[slot]].epoch < hosts[host].epoch)
                after[slot] = (HostId)host;
        }
    }
}
