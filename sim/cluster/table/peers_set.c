/* peers_set.c -- the setters of node records and of what a node believes of itself.
 *
 * Every change that a trace shows is made and noted here, and nowhere else. Setting what is already
 * so does nothing. Handshake records have no identity: what happens to them is not noted. */
#include "sim/cluster/cron.h"
#include "sim/cluster/log/logevent.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/fast/redial.h"
#include "sim/cluster/fast/report_table.h"
#include "sim/cluster/nodesconf/saved.h"
#include "sim/cluster/slots.h"
#include "sim/trace/record.h"

#include <string.h>

static bool is_handshake(PeerRef ref)
{
    return (ref & PEER_HANDSHAKE) != 0;
}

void peer_touch(Node *self, PeerRef ref, const NodeEnv *env)
{
    self->derived.due[node_peer(self, ref)->order] = (uint8_t)cron_slice(env->now_ms);
    self->derived.next_due = 0;
}

/* The second of the last pong, as Derived.heard counts it. */
static uint16_t second_of(const Node *self, const Peer *peer)
{
    uint32_t second = peer->pong_ms / 1000 - self->derived.heard_base_s;
    return peer->pong_ms != 0 && second < HEARD_PINGED ? (uint16_t)second : HEARD_CLOSED;
}

static void refresh_heard(Node *self, NodeId node)
{
    const Peer *peer = &self->peers[node];
    bool is_closed = !peer->used || node == self->self ||
                     peer->flags & (FLAG_PFAIL | FLAG_FAIL | FLAG_MEET) ||
                     report_column(self, node) != REPORT_COLUMN_NONE;
    uint16_t second = second_of(self, peer);
    uint16_t heard = is_closed ? HEARD_CLOSED : peer->ping_sent_ms != 0 ? HEARD_PINGED : second;
    self->derived.heard[node] = heard;
    if (heard >= HEARD_PINGED) self->derived.last_heard[node] = second;
}

/* Adds what a record with these traits counts for, or takes it away (`by` -1). A replica can own
 * slots by mistake (ADDSLOTS has no role check): it counts for coverage, not for size. */
static void count_census(Census *census, uint16_t traits, int by)
{
    if (!(traits & TRAIT_SLOTS)) return;
    if (traits & FLAG_FAIL) census->failed_owners = (uint16_t)(census->failed_owners + by);
    if (traits & FLAG_REPLICA) return;
    census->size = (uint16_t)(census->size + by);
    if (!(traits & (FLAG_FAIL | FLAG_PFAIL)))
        census->reachable = (uint16_t)(census->reachable + by);
}

static void set_traits(Node *self, NodeId node, uint16_t traits)
{
    if (self->derived.flag_row->references > 1) {
        FlagRow *row = flagrow_create(self->derived.flag_row->mem, self->derived.flag_row->size);
        memcpy(row->traits, self->derived.traits, row->size * sizeof(row->traits[0]));
        flagrow_release(self->derived.flag_row);
        self->derived.flag_row = row;
        self->derived.traits = row->traits;
    }
    self->derived.traits[node] = traits;
    self->derived.traits_age = 0;
    self->derived.full_tick = 0;
    self->derived.replica_rests = false;
}

void peer_refresh(Node *self, NodeId node)
{
    Peer *peer = &self->peers[node];
    peer->pong_ms = peer_pong_ms(self, node);
    refresh_heard(self, node);

    uint16_t before = self->derived.traits[node], traits = peer->flags | (before & TRAIT_PARKED);
    if (peer->used) traits |= TRAIT_KNOWN;
    if (peer->slot_count > 0) traits |= TRAIT_SLOTS;
    if (peer->ping_sent_ms != 0) traits |= TRAIT_PINGED;
    bool has_link =
        before & TRAIT_PARKED ? !(before & TRAIT_NO_LINK) : peer->link_state != PLINK_NONE;
    traits = peer_with_link_traits(traits, has_link);
    if ((traits | TRAIT_PINGED) == (before | TRAIT_PINGED)) { /* no message reads this trait */
        self->derived.traits[node] = traits;
        return;
    }
    if ((traits | before) & FLAG_PFAIL) self->derived.pfails_changed = true;
    self->derived.unfit_count =
        (uint16_t)(self->derived.unfit_count + peer_is_unfit(traits) - peer_is_unfit(before));
    count_census(&self->derived.census, before, -1);
    count_census(&self->derived.census, traits, 1);
    set_traits(self, node, traits);
}

/* --- flags --- */

void peer_list_pfail(Node *self, PeerRef ref, NodeEnv *env)
{
    uint16_t order = self->peers[ref].order;
    array_push(env->mem, &self->derived.pfails, ref);
    uint32_t at = self->derived.pfails.count - 1;
    while (at > 0 && self->peers[self->derived.pfails.items[at - 1]].order > order) {
        self->derived.pfails.items[at] = self->derived.pfails.items[at - 1];
        at--;
    }
    self->derived.pfails.items[at] = ref;
}

static void pfails_remove(Node *self, PeerRef ref)
{
    uint32_t at = 0;
    while (self->derived.pfails.items[at] != ref) {
        at++;
        SIM_ASSERT(at < self->derived.pfails.count);
    }
    array_remove(&self->derived.pfails, at);
}

void peer_set_flags(Node *self, PeerRef ref, uint16_t flags, NodeEnv *env)
{
    Peer *peer = node_peer(self, ref);
    uint16_t changed = peer->flags ^ flags;
    if (!changed) return;
    saved_keep(self, ref, env);
    peer->flags = flags;
    if (is_handshake(ref)) return;

    if (changed & FLAG_PFAIL) {
        if (flags & FLAG_PFAIL) peer_list_pfail(self, ref, env);
        else pfails_remove(self, ref);
    }
    TraceRecord *record = effect_note(env, TRACE_PEER_FLAGS);
    record->u.PEER_FLAGS.peer = ref;
    record->u.PEER_FLAGS.flags = flags;
    peer_refresh(self, ref);
    peer_touch(self, ref, env);
}

/* --- what headers say --- */

void peer_set_epoch(Node *self, PeerRef ref, uint64_t epoch, NodeEnv *env)
{
    Peer *peer = node_peer(self, ref);
    if (peer->epoch == epoch) return;
    saved_keep(self, ref, env);
    peer->epoch = epoch;
    if (is_handshake(ref)) return;
    TraceRecord *record = effect_note(env, TRACE_PEER_EPOCH);
    record->u.PEER_EPOCH.peer = ref;
    record->u.PEER_EPOCH.epoch = epoch;
}

void peer_set_slots(Node *self, PeerRef ref, SlotsId slots, NodeEnv *env)
{
    SIM_ASSERT(!is_handshake(ref));
    Peer *peer = &self->peers[ref];
    if (peer->slots == slots) return;
    saved_keep(self, ref, env);
    peer->slots = slots;
    peer->slot_count = (uint16_t)bitpool_members(env->slots, slots);
    TraceRecord *record = effect_note(env, TRACE_PEER_SLOTS);
    record->u.PEER_SLOTS.peer = ref;
    record->u.PEER_SLOTS.slots = slots;
    peer_refresh(self, ref);
}

void peer_set_primary(Node *self, PeerRef ref, NodeId primary, NodeEnv *env)
{
    SIM_ASSERT(!is_handshake(ref));
    Peer *peer = &self->peers[ref];
    if (peer->primary == primary) return;
    saved_keep(self, ref, env);
    self->derived.follower_count =
        (uint16_t)(self->derived.follower_count + (primary != NODE_NONE) -
                   (peer->primary != NODE_NONE));
    if (peer->primary != NODE_NONE) self->peers[peer->primary].replica_count--;
    if (primary != NODE_NONE) self->peers[primary].replica_count++;
    peer->primary = primary;
    self->derived.replica_rests = false;
    TraceRecord *record = effect_note(env, TRACE_PEER_PRIMARY);
    record->u.PEER_PRIMARY.peer = ref;
    record->u.PEER_PRIMARY.primary = primary;
}

/* A row of its own, with room for all identities. What nobody is told of is as in the directory. */
static void renew_addr_row(Node *self, const NodeEnv *env)
{
    const AddrRow *old = self->derived.addr_row;
    AddrRow *row = addrrow_create(env->mem, env->directory->nodes.count);
    for (uint32_t i = 0; i < row->size; i++)
        row->addrs[i] = old && i < old->size ? old->addrs[i] : env->directory->nodes.items[i].addr;
    addrrow_release(self->derived.addr_row);
    self->derived.addr_row = row;
}

void peer_keep_addr(Node *self, NodeId node, const NodeEnv *env)
{
    AddrId addr = self->peers[node].addr;
    if (addr == ADDR_NONE) return; /* no gossip names it */
    if (!self->derived.addr_row && addr == env->directory->nodes.items[node].addr) return;
    if (self->derived.addr_row && node < self->derived.addr_row->size &&
        self->derived.addr_row->addrs[node] == addr)
        return;
    bool is_free = self->derived.addr_row && self->derived.addr_row->references == 1 &&
                   node < self->derived.addr_row->size;
    if (!is_free) renew_addr_row(self, env);
    self->derived.addr_row->addrs[node] = addr;
}

void peer_set_addr(Node *self, PeerRef ref, AddrId addr, NodeEnv *env)
{
    Peer *peer = node_peer(self, ref);
    if (peer->addr == addr) return;
    redial_unpark(self, ref);
    saved_keep(self, ref, env);
    peer->addr = addr;
    if (is_handshake(ref)) return;
    peer_keep_addr(self, ref, env);
    TraceRecord *record = effect_note(env, TRACE_PEER_ADDR);
    record->u.PEER_ADDR.peer = ref;
    record->u.PEER_ADDR.addr = addr;
}

void peer_set_offset(Node *self, PeerRef ref, uint64_t offset, NodeEnv *env)
{
    Peer *peer = node_peer(self, ref);
    if (peer->offset == offset) return;
    peer->offset = offset;
    if (is_handshake(ref)) return;
    TraceRecord *record = effect_note(env, TRACE_PEER_OFFSET);
    record->u.PEER_OFFSET.peer = ref;
    record->u.PEER_OFFSET.offset = offset;
}

/* --- links, pings, pongs --- */

static void note_link(PeerRef ref, PeerLink state, NodeEnv *env)
{
    TraceRecord *record = effect_note(env, TRACE_PEER_LINK);
    record->u.PEER_LINK.peer = ref;
    record->u.PEER_LINK.link = state;
}

static void note_up(PeerRef ref, bool up, NodeEnv *env)
{
    TraceRecord *record = effect_note(env, TRACE_PEER_UP);
    record->u.PEER_UP.peer = ref;
    record->u.PEER_UP.up = up;
}

void peer_keep_link(Node *self, PeerRef ref, LinkId link)
{
    if (is_handshake(ref)) self->handshake_names.items[ref & 0x7FFF].link = link;
    else self->out_links[ref] = link;
}

void peer_set_link(Node *self, PeerRef ref, LinkId link, PeerLink state, NodeEnv *env)
{
    Peer *peer = node_peer(self, ref);
    SIM_ASSERT(state != PLINK_NONE || link == LINK_NONE);
    redial_unpark(self, ref);
    PeerLink before = (PeerLink)peer->link_state;
    peer_keep_link(self, ref, link);
    peer->link_state = (uint8_t)state;
    peer_touch(self, ref, env);
    if (is_handshake(ref) || before == state) return;

    peer_set_link_traits(self, ref, state != PLINK_NONE);
    note_link(ref, state, env);
    if (before == PLINK_CONNECTED || state == PLINK_CONNECTED) {
        note_up(ref, state == PLINK_CONNECTED, env);
    }
}

void peer_set_inbound(Node *self, NodeId node, LinkId link)
{
    redial_unpark(self, node);
    self->in_links[node] = link;
    if (node >= self->unlinked_size) return;
    self->unlinked_ms[node] = 0;
    self->derived.due[self->peers[node].order] = (uint8_t)self->derived.last_slice; /* meet_again */
    self->derived.next_due = 0;
}

void peer_set_ping(Node *self, PeerRef ref, NodeMs ping_ms, NodeEnv *env)
{
    Peer *peer = node_peer(self, ref);
    if (peer->ping_sent_ms == ping_ms) return;
    bool was_pinged = peer->ping_sent_ms != 0;
    if (was_pinged != (ping_ms != 0)) saved_keep_times(self, ref, env);
    peer->ping_sent_ms = ping_ms;
    if (is_handshake(ref)) {
        peer_touch(self, ref, env);
        return;
    }
    TraceRecord *record = effect_note(env, TRACE_PEER_PING);
    record->u.PEER_PING.peer = ref;
    record->u.PEER_PING.ping_ms = ping_ms;
    peer_refresh(self, ref);
    cron_arm(self, ref, env->now_ms);
}

void peer_set_pong(Node *self, PeerRef ref, NodeMs pong_ms, NodeEnv *env)
{
    Peer *peer = node_peer(self, ref);
    NodeMs before = peer_pong_ms(self, ref);
    if (before == pong_ms) return;
    if (before == 0) saved_keep_times(self, ref, env);
    peer->pong_ms = pong_ms;
    if (is_handshake(ref)) {
        peer_touch(self, ref, env);
        return;
    }

    self->derived.heard[ref] = HEARD_CLOSED; /* what it knew is superseded */
    if (peer->flags & FLAG_PFAIL) self->derived.pfails_changed = true;
    TraceRecord *record = effect_note(env, TRACE_PEER_PONG);
    record->u.PEER_PONG.peer = ref;
    record->u.PEER_PONG.pong_ms = pong_ms;
    peer_refresh(self, ref);
    cron_arm(self, ref, env->now_ms);
}

/* --- roles --- */

/* A replica leaves the list of its primary; the last one to leave takes MIGRATE_TO along
 * (clusterNodeRemoveSlave, §8.2). */
static void leave_primary(Node *self, PeerRef ref, NodeEnv *env)
{
    NodeId primary = self->peers[ref].primary;
    if (primary == NODE_NONE) return;
    peer_set_primary(self, ref, NODE_NONE, env);
    if (peer_replica_count(self, primary) > 0) return;
    peer_set_flags(self, primary, self->peers[primary].flags & (uint16_t)~FLAG_MIGRATE_TO, env);
}

/* clusterSetNodeAsMaster */
void peer_make_primary(Node *self, PeerRef ref, NodeEnv *env)
{
    const Peer *peer = &self->peers[ref];
    if (peer->flags & FLAG_PRIMARY) return;
    LOG_EVENT(env, LOG_NOW_PRIMARY, .node = ref);
    uint16_t flags = (peer->flags & (uint16_t)~FLAG_REPLICA) | FLAG_PRIMARY;
    if (peer->primary != NODE_NONE) {
        leave_primary(self, ref, env);
        if (ref != self->self) flags |= FLAG_MIGRATE_TO;
    }
    peer_set_flags(self, ref, flags, env);
    self->before_sleep |= SLEEP_SAVE | SLEEP_STATE;
}

/* The header of `ref` names a primary (NODE_NONE: one that is not known here), §3.8 step 6. */
void peer_make_replica(Node *self, PeerRef ref, NodeId primary, NodeEnv *env)
{
    const Peer *peer = &self->peers[ref];
    if (peer->flags & FLAG_PRIMARY) {
        if (peer->slot_count > 0) slots_drop(self, ref, env);
        uint16_t flags = peer->flags & (uint16_t)~(FLAG_PRIMARY | FLAG_MIGRATE_TO);
        peer_set_flags(self, ref, flags | FLAG_REPLICA, env);
        self->before_sleep |= SLEEP_SAVE | SLEEP_STATE;
    }
    if (primary == NODE_NONE || peer->primary == primary) return;
    leave_primary(self, ref, env);
    peer_set_primary(self, ref, primary, env);
    peer_set_flags(self, primary, self->peers[primary].flags | FLAG_MIGRATE_TO, env);
    self->before_sleep |= SLEEP_SAVE;
}

/* --- a whole record --- */

/* The times of a record, which only level 2 shows. */
static void note_times(const Node *self, NodeId node, NodeEnv *env)
{
    const Peer *peer = &self->peers[node];
    NodeMs pong_ms = peer_pong_ms(self, node);
    if (peer->ping_sent_ms) {
        TraceRecord *record = effect_note(env, TRACE_PEER_PING);
        record->u.PEER_PING.peer = node;
        record->u.PEER_PING.ping_ms = peer->ping_sent_ms;
    }
    if (pong_ms) {
        TraceRecord *record = effect_note(env, TRACE_PEER_PONG);
        record->u.PEER_PONG.peer = node;
        record->u.PEER_PONG.pong_ms = pong_ms;
    }
    if (peer->offset) {
        TraceRecord *record = effect_note(env, TRACE_PEER_OFFSET);
        record->u.PEER_OFFSET.peer = node;
        record->u.PEER_OFFSET.offset = peer->offset;
    }
}

void peer_note_all(Node *self, NodeId node, NodeEnv *env)
{
    const Peer *peer = &self->peers[node];
    TraceRecord *record = effect_note(env, TRACE_PEER_ADDED);
    record->u.PEER_ADDED.peer = node;
    record->u.PEER_ADDED.addr = peer->addr;
    record->u.PEER_ADDED.flags = peer->flags;
    if (peer->epoch) {
        record = effect_note(env, TRACE_PEER_EPOCH);
        record->u.PEER_EPOCH.peer = node;
        record->u.PEER_EPOCH.epoch = peer->epoch;
    }
    if (peer->slots != SLOTS_EMPTY) {
        record = effect_note(env, TRACE_PEER_SLOTS);
        record->u.PEER_SLOTS.peer = node;
        record->u.PEER_SLOTS.slots = peer->slots;
    }
    if (peer->primary != NODE_NONE) {
        record = effect_note(env, TRACE_PEER_PRIMARY);
        record->u.PEER_PRIMARY.peer = node;
        record->u.PEER_PRIMARY.primary = peer->primary;
    }
    if (peer->link_state != PLINK_NONE) note_link(node, (PeerLink)peer->link_state, env);
    if (peer->link_state == PLINK_CONNECTED) note_up(node, true, env);
    note_times(self, node, env);
}

/* --- of itself --- */

void self_set_epochs(Node *self, uint64_t current, uint64_t last_vote, NodeEnv *env)
{
    if (self->current_epoch == current && self->last_vote_epoch == last_vote) return;
    self->current_epoch = current;
    self->last_vote_epoch = last_vote;
    TraceRecord *record = effect_note(env, TRACE_SELF_EPOCHS);
    record->u.SELF_EPOCHS.current = current;
    record->u.SELF_EPOCHS.last_vote = last_vote;
}

void self_set_state(Node *self, ClusterState state, uint16_t size, NodeEnv *env)
{
    if (self->state == state && self->size == size) return;
    self->state = state;
    self->size = size;
    TraceRecord *record = effect_note(env, TRACE_SELF_STATE);
    record->u.SELF_STATE.state = state;
    record->u.SELF_STATE.size = size;
}

void self_set_reason(Node *self, Decision decision, Reason reason, NodeMs at_ms, NodeEnv *env)
{
    if (at_ms != 0) reason.at = clock_since(env->now / SIM_MS + at_ms, env->now_ms) * SIM_MS;
    if (reason.id == REASON_NONE) reason = (Reason){0};
    if (reason_equal(self->reasons[decision], reason)) return;
    self->reasons[decision] = reason;
    reason_write(decision, reason, effect_note(env, TRACE_REASON_CHANGED));
}

void self_note_election(Node *self, NodeEnv *env)
{
    const Election *election = &self->election;
    TraceRecord *record = effect_note(env, TRACE_SELF_ELECTION);
    record->u.SELF_ELECTION.auth_ms = election->auth_ms;
    record->u.SELF_ELECTION.votes = election->votes;
    record->u.SELF_ELECTION.rank = election->rank;
    record->u.SELF_ELECTION.sent = election->sent;
    record->u.SELF_ELECTION.epoch = election->epoch;
}
