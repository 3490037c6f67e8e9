/* band_conditions.c -- finds the flag, the badge and the endangered data of each node; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"

#define SEARCHED_MAX 400U /* with more nodes, searching all tables for each named one is too slow */

/* Finds a replica that was promoted before `last` in place of the same primary. The two stay paired from the beat of
 * `last` to the one in which the loser becomes a replica. */
static void find_contender(Bands *self, const Promotion *first, const Promotion *last)
{
    Member *member = bands_member(self, last->host);
    for (const Promotion *at = last; member && at > first && at[-1].host != last->replaced; at--) {
        Member *other = bands_member(self, at[-1].host);
        if (at[-1].replaced != last->replaced || !other || other->shard != member->shard ||
            other == member)
            continue;
        if (member->look.is_down || other->look.is_down) return;
        if (last->time < self->input->begin.time && !other->is_replaced && !member->is_replaced &&
            !other->is_demoted && !member->is_demoted)
            return;
        member->contender = other->look.host;
        other->contender = member->look.host;
        return;
    }
}

static void read_promotions(Bands *self, const Failovers *failovers)
{
    uint32_t count = array_until(&failovers->promotions, self->model->state.seq);
    for (uint32_t i = 0; i < count; i++) {
        const Promotion *promotion = &failovers->promotions.items[i];
        Member *member = bands_member(self, promotion->host);
        const Member *old = bands_member(self, promotion->replaced);
        if (old) find_contender(self, failovers->promotions.items, promotion);
        if (!member || !old || member->is_replaced || member->look.role != NODE_OWNS_SLOTS)
            continue;
        bool matters =
            promotion->time >= self->input->begin.time || old->is_replaced || old->is_demoted;
        bool is_completed =
            promotion->kind == FAILOVER_MANUAL && member->is_rolled && old->is_rolled;
        member->predecessor = matters && !is_completed ? promotion->replaced : HOST_NONE;
    }
}

/* Reads the role changes and lost writes since the beat or episode began, ignoring the initial roles of a run. */
static void read_changes(Bands *self)
{
    const FigureInput *input = self->input;
    const RunFacts *facts = input->index->facts;
    TraceRecord record;
    if (!facts || self->model->is_belief) return;
    Records roles =
        figure_records(input, TRACE_ROLE_CHANGED, input->begin.seq - (input->begin.seq > 0));
    while (input->begin.time > 0 && records_take_first(&roles, &record)) {
        Member *member = bands_member(self, record.host);
        if (member) member->is_demoted = member->look.role == NODE_REPLICATES;
    }
    read_promotions(self, &facts->failovers);
    SimTime since = input->beats ? input->scene.time : input->begin.time;
    for (uint32_t i = array_until(&facts->discards, self->model->state.seq); i-- > 0;) {
        Member *member = bands_member(self, facts->discards.items[i].holder);
        SimTime time = facts->discards.items[i].time;
        /* Writes that were lost in a crash stay shown for as long as the node is down. */
        if (!member || facts->discards.items[i].count == 0 ||
            (time < since &&
             !(member->look.is_down && member->fault && time >= member->fault->from)))
            continue;
        member->lost += facts->discards.items[i].count;
        member->lost_at = time;
    }
}

/* Counts the unsafe writes that `writer` has acknowledged at the node that now holds them, which can be another. */
static void place_writes(Bands *self, Member *writer)
{
    const RunIndex *index = self->input->index;
    uint64_t at_risk = bands_process(self, writer)->observed.at_risk;
    Member *holder = writer;
    if (at_risk > 0 && index->measure) {
        WriteHolders holders = holders_find(index->facts, &self->model->state, writer->look.host);
        if (bands_member(self, holders.first)) holder = bands_member(self, holders.first);
        holder->shares_writes |= bitset_count(holders.hosts, BITSET_WORDS_HOSTS) > 1;
    }
    holder->at_risk += at_risk;
}

/* Finds the replicas that have the keys of a primary that restarted empty, or have lost them during this beat. */
static void read_last_copies(Bands *self, const Member *primary)
{
    Stretch beat = {self->input->begin.time, self->model->time + 1};
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *replica = &self->members.items[i];
        HostId host = replica->look.host;
        if (replica == primary || replica->shard != primary->shard || replica->look.is_down)
            continue;
        if (self->model->state.hosts.items[host].observed.lost_keys > 0)
            replica->lost_keys = discards_within(&self->input->index->facts->lost_keys, host, beat);
        if (replica->lost_keys + self->model->state.hosts.items[host].observed.keys_at_risk > 0)
            replica->emptied = primary->emptied;
    }
}

static void read_data(Bands *self)
{
    const RunFacts *facts = self->input->index->facts;
    uint64_t seq = self->model->state.seq;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        if (facts && !self->model->is_belief && !self->input->is_question &&
            member->look.role == NODE_OWNS_SLOTS && !member->is_replaced)
            member->emptied = empty_restarts_last(&facts->empty_restarts, member->look.host, seq);
        if (member->emptied && member->emptied->host == member->look.host)
            read_last_copies(self, member);
        place_writes(self, member);
    }
    /* One loss has one number, as in the caption: that of the keys, if they are more than the writes. */
    for (uint32_t i = 0; i < self->members.count && self->is_stage; i++) {
        const Member *loser = &self->members.items[i];
        const BandShard *shard = &self->shards.items[loser->shard];
        for (uint32_t k = 0; k < shard->count && bands_has_lost_keys(loser); k++)
            if (shard->members[k].lost < loser->emptied->keys) shard->members[k].lost = 0;
    }
}

/* Returns the PFAIL and FAIL flags that any peer on the main side of the partition has set for `member`, whose ID is
 * `node`. Peers that count no majority are ignored, and so are those with a link fault, unless `member` has one too
 * or the caption names it. */
static uint16_t flags_among_peers(const Bands *self, const Member *member, NodeId node)
{
    uint16_t flags = 0, worst = self->model->hosts.items[member->look.host].worst_flag;
    for (uint32_t i = 0; i < self->members.count && !(flags & worst); i++) {
        const Member *peer = &self->members.items[i];
        if (peer->side == 0 && state_runs_node(bands_process(self, peer)) &&
            (member->is_singled_out ||
             ((member->is_named || !peer->is_singled_out) &&
              bands_reason(self, peer, DECISION_STATE) != REASON_MINORITY)))
            flags |= state_belief(&self->model->state, peer->look.host, node)->flags &
                     (FLAG_FAIL | FLAG_PFAIL);
    }
    return flags;
}

/* Returns the PFAIL or FAIL flag to show for a node. A minority suspects all others, so for a running node on the main
 * side of a partition, only the flags set on that side count. */
static uint16_t flag_of(const Bands *self, const Member *member)
{
    const TraceState *state = &self->model->state;
    HostId observer = self->sides.items[0].observer;
    NodeId node = bands_process(self, member)->node;
    if (figure_lists(self->input, "hide", "flags")) return 0;
    if (self->model->is_belief || member->is_silent || member->side > 0 || member->lacks_quorum ||
        member->fault || !sides_is_responsive(bands_process(self, member)))
        return self->model->hosts.items[member->look.host].worst_flag;
    if (observer == HOST_NONE || node >= state->nodes.count) return 0;
    /* Show FAIL if most nodes say so, even if the one node table that is otherwise consulted lacks the flag. */
    if (self->sides.count == 1 &&
        2U * self->model->hosts.items[member->look.host].failed_by > self->members.count)
        return FLAG_FAIL;
    uint16_t flags = state_belief(state, observer, node)->flags;
    if (self->faults.count > 0 || (member->is_named && self->members.count <= SEARCHED_MAX))
        flags = (flags & FLAG_FAIL) | flags_among_peers(self, member, node);
    return flags & FLAG_FAIL ? FLAG_FAIL : flags & FLAG_PFAIL;
}

/* A badge shows a node's own fault. One that replies CLUSTERDOWN does so because of others, and has none. */
static Badge badge_of(const Bands *self, const Member *member)
{
    const HostState *process = bands_process(self, member);
    bool takes_writes = member->look.role == NODE_OWNS_SLOTS ||
                        (!state_in_cluster(process) && member->look.role != NODE_REPLICATES);
    RequestResult result = takes_writes && !self->input->is_question
                               ? observed_result(process, ACCESS_WRITE)
                               : RESULT_SERVED;
    if (member->look.is_down) return member->is_silent ? BADGE_DOWN : BADGE_STOPPED;
    if (member->look.is_frozen) return BADGE_FROZEN;
    if (member->fault || (result != RESULT_SERVED && result != RESULT_CLUSTERDOWN &&
                          result != RESULT_PAUSED && result != RESULT_NOREPLICAS))
        return BADGE_IMPAIRED;
    if (member->is_singled_out) return BADGE_LINK;
    return member->flag == FLAG_PFAIL && self->model->is_belief ? BADGE_SUSPECTED : BADGE_NONE;
}

void bands_find_conditions(Bands *self)
{
    read_changes(self);
    read_data(self);
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        if (self->model->hosts.items[member->look.host].worst_flag)
            member->flag = flag_of(self, member);
        member->look.badge = badge_of(self, member);
    }
}
