/* band_members.c -- finds the nodes and shards to draw, and the condition of each node; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"
#include "viz/model/exits.h"

#include <stdlib.h>
#include <string.h>

/* The low bits of the sort key Member.order hold a node's rank in its shard; the rest hold the shard's position. */
#define RANK_BITS    2
#define SINGLES_MAX  3U   /* up to this many nodes without a shard get a column each */
#define SEARCHED_MAX 400U /* with more nodes, searching all tables for each named one is too slow */

/* --- shards --- */

/* Finds each slot's owner. The model has the owners of one cluster; for any other, the highest epoch's claim wins. */
static void find_holders(Bands *self)
{
    const Model *model = self->model;
    if (self->is_shown_cluster) memcpy(self->holder, model->holder_host, sizeof(self->holder));
    else memset(self->holder, 0xFF, sizeof(self->holder)); /* sets every entry to HOST_NONE */
    for (uint32_t i = 0; i < self->members.count; i++) {
        HostId host = self->members.items[i].look.host;
        const HostModel *host_model = &model->hosts.items[host];
        if (host_model->slots == SLOTS_EMPTY || host_model->cluster == model->cluster) continue;
        const uint64_t *slots = bitpool_words(model->state.slots, host_model->slots);
        for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
             slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
            HostId rival = self->holder[slot];
            if (rival == HOST_NONE || model->hosts.items[rival].epoch < host_model->epoch)
                self->holder[slot] = host;
        }
    }
}

typedef struct Holdings {
    struct {
        uint16_t first, size, total;
    } of[HOSTS_MAX];            /* by host: its largest range, and all its slots */
    HostId of_shard[HOSTS_MAX]; /* the holder of most of its slots */
} Holdings;

static void count_holdings(Bands *self, Holdings *holdings)
{
    memset(holdings->of_shard, 0xFF, sizeof(holdings->of_shard));
    for (uint32_t slot = 0, end = 0; slot < SLOT_COUNT; slot = end) {
        HostId host = self->holder[slot];
        while (end < SLOT_COUNT && self->holder[end] == host) end++;
        if (host == HOST_NONE || !bitset_has(self->hosts, host)) continue;
        uint16_t size = (uint16_t)(end - slot), shard = model_shard_of(self->model, host);
        array_push(NULL, &self->ranges,
                   (ShardRange){(uint16_t)slot, (uint16_t)(end - 1), INDEX_NONE});
        holdings->of[host].total += size;
        if (shard < HOSTS_MAX &&
            (holdings->of_shard[shard] == HOST_NONE ||
             holdings->of[holdings->of_shard[shard]].total < holdings->of[host].total))
            holdings->of_shard[shard] = host;
        if (size <= holdings->of[host].size) continue;
        holdings->of[host].first = (uint16_t)slot;
        holdings->of[host].size = size;
    }
}

/* Returns the node in whose column `host` is drawn: usually the primary of its shard, which can be `host` itself. */
static HostId leader_of(const Bands *self, const Holdings *holdings, HostId host)
{
    const HostModel *host_model = &self->model->hosts.items[host];
    HostId primary = figure_host_of(self->model, host_model->primary);
    if (primary == HOST_NONE && host_model->slots == SLOTS_EMPTY &&
        state_runs_node(&self->model->state.hosts.items[host]))
        return host;
    if (primary == HOST_NONE) primary = host;
    if (host_model->shard >= HOSTS_MAX) return primary;
    /* A failover during a migration can leave the old primary a slot that its successor has not heard of. */
    uint32_t held = holdings->of[primary].total;
    if (held > 0 && (!self->has_order || held >= self->model->hosts.items[primary].slot_count))
        return primary;
    return holdings->of_shard[host_model->shard] == HOST_NONE
               ? primary
               : holdings->of_shard[host_model->shard];
}

static int by_order(const void *a, const void *b)
{
    const Member *one = a, *other = b;
    return one->order != other->order ? (int)one->order - (int)other->order
                                      : one->look.host - other->look.host;
}

/* Saves width by letting nodes that belong to no shard share columns: one node per zone or, without zones, two. */
static void pack_single_nodes(Bands *self)
{
    uint16_t sizes[HOSTS_MAX] = {0}, singles[HOSTS_MAX] = {0};
    uint32_t count = 0, in_zone[BAND_ROWS_MAX] = {0};
    Member *members = self->members.items;
    for (uint32_t i = 0; i < self->members.count; i++) {
        uint32_t position = members[i].order >> RANK_BITS;
        if (position >= SLOT_COUNT) sizes[position - SLOT_COUNT]++;
    }
    for (uint32_t i = 0; i < self->members.count; i++) {
        if (sizes[members[i].look.host] == 1 && members[i].look.role == NODE_WITHOUT_SLOTS &&
            !members[i].is_replaced)
            singles[count++] = (uint16_t)i;
    }
    for (uint32_t i = 0; i < count && count > SINGLES_MAX && self->ranges.count > 0; i++) {
        Member *member = &members[singles[i]];
        uint32_t column = self->zone_count > 0 ? in_zone[member->zone]++ : i % ((count + 1) / 2);
        member->order = (SLOT_COUNT + (uint32_t)members[singles[column]].look.host) << RANK_BITS;
    }
}

/* What decides the columns once slots have moved on the stage. */
typedef struct Placement {
    ShardOrder order;
    uint64_t targets[BITSET_WORDS_HOSTS];
    HostId drained
        [HOSTS_MAX]; /* by host: its primary before the migration, if that has no slots left */
} Placement;

/* Finds the targets of the migration that is shown, and the shards that it has emptied. */
static void find_participants(const Bands *self, const Holdings *holdings, Placement *placement)
{
    const MigrationProgress *progress = &self->migration.progress;
    uint64_t begin = self->migration.first->begin.seq, emptied[BITSET_WORDS_HOSTS] = {0};
    uint16_t shards[HOSTS_MAX];
    NodeId primaries[HOSTS_MAX];
    model_shards_at(self->model, 0, begin, shards);
    model_primaries_at(self->model, begin, primaries);
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        uint16_t source = shards[progress->pairs.items[i].from];
        bitset_add(placement->targets, progress->pairs.items[i].to);
        if (source < HOSTS_MAX && holdings->of_shard[source] == HOST_NONE &&
            placement->order.of_shard[source] != INDEX_NONE)
            bitset_add(emptied, source);
    }
    for (uint32_t i = 0; i < self->members.count; i++) {
        HostId host = self->members.items[i].look.host;
        HostId head = figure_host_of(self->model, primaries[host]);
        if (head == HOST_NONE) head = host;
        if (shards[head] >= HOSTS_MAX || !bitset_has(emptied, shards[head]) ||
            holdings->of[host].total > 0 || bitset_has(placement->targets, host))
            continue;
        placement->drained[host] = head;
        placement->order.of_host[head] = placement->order.of_shard[shards[head]];
    }
}

/* Returns the position of the column that `leader` heads. Those from SLOT_COUNT on are not below the slot bar. */
static uint32_t position_of(const Bands *self, const Holdings *holdings, Placement *placement,
                            HostId leader)
{
    bool has_slots = holdings->of[leader].total > 0;
    if (!has_slots && !(placement && bitset_has(placement->targets, leader)))
        return SLOT_COUNT + (uint32_t)leader;
    if (!placement) return holdings->of[leader].first;
    ShardOrder *order = &placement->order;
    uint16_t shard = model_shard_of(self->model, leader);
    uint16_t position = shard < HOSTS_MAX ? order->of_shard[shard] : INDEX_NONE;
    if (position != INDEX_NONE && (!has_slots || holdings->of_shard[shard] == leader))
        return position;
    if (order->of_host[leader] == INDEX_NONE || order->of_host[leader] == position)
        order->of_host[leader] = shard_order_take(order, position == INDEX_NONE ? 0 : position);
    return order->of_host[leader];
}

/* Sets the sort key of each node, and whether it has been replaced. */
static void order_members(Bands *self, const Holdings *holdings, Placement *placement)
{
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        HostId leader = placement ? placement->drained[member->look.host] : HOST_NONE;
        member->is_drained = leader != HOST_NONE;
        if (!member->is_drained) leader = leader_of(self, holdings, member->look.host);
        uint32_t position = member->is_drained ? placement->order.of_host[leader]
                                               : position_of(self, holdings, placement, leader);
        member->is_replaced = leader != member->look.host && member->look.role != NODE_REPLICATES &&
                              !member->is_drained;
        /* The replica of a target has the colour of the shard that the target will found. */
        if (placement && member->look.shard == SHARD_NONE && bitset_has(placement->targets, leader))
            member->look.shard = figure_node_look(self->model, leader).shard;
        member->is_rival = member->is_replaced && !member->look.is_down &&
                           member->look.role == NODE_OWNS_SLOTS &&
                           self->model->hosts.items[member->look.host].epoch >
                               self->model->hosts.items[leader].epoch;
        member->order = position << RANK_BITS | (leader == member->look.host ? 0U
                                                 : member->is_replaced       ? 1U
                                                                             : 2U);
    }
}

static void find_shards(Bands *self, const Holdings *holdings)
{
    Placement *placement = self->has_order ? mem_alloc(NULL, sizeof(*placement)) : NULL;
    if (placement) {
        memset(placement->drained, 0xFF, sizeof(placement->drained)); /* HOST_NONE */
        bands_find_order(self, &placement->order);
        if (self->shows_migration) find_participants(self, holdings, placement);
    }
    order_members(self, holdings, placement);
    if (placement) mem_free(NULL, placement, sizeof(*placement));
    pack_single_nodes(self);
    qsort(self->members.items, self->members.count, sizeof(Member), by_order);
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        HostId host = member->look.host;
        if (i == 0 || member->order >> RANK_BITS != member[-1].order >> RANK_BITS) {
            BandShard shard = {member, .slots = holdings->of[host].total,
                               .first_slot = holdings->of[host].first};
            shard.last_slot = (uint16_t)(shard.first_slot + holdings->of[host].size - 1);
            array_push(NULL, &self->shards, shard);
            self->owning_shards += member->order >> RANK_BITS < SLOT_COUNT;
        }
        member->shard = (uint16_t)(self->shards.count - 1);
        self->shards.items[member->shard].count++;
        self->member_of[host] = (uint16_t)i;
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        const Member *holder = bands_member(self, self->holder[slot]);
        self->shard_at[slot] = holder ? holder->shard : INDEX_NONE;
    }
    for (uint32_t i = 0; i < self->ranges.count; i++)
        self->ranges.items[i].shard = self->shard_at[self->ranges.items[i].first];
}

/* Lists the zones in the order of their first nodes. With more than BAND_ROWS_MAX zones, none are shown. */
static void find_zones(Bands *self)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->members.count; i++) {
        const char *zone = bands_process(self, &self->members.items[i])->zone;
        uint16_t at = 0;
        while (at < count && strcmp(self->zones[at], zone) != 0) at++;
        if (at == BAND_ROWS_MAX) return;
        if (at == count) self->zones[count++] = zone;
        self->members.items[i].zone = at;
    }
    if (count > 1 && !figure_lists(self->input, "hide", "zones")) self->zone_count = count;
}

static void read_faults(Bands *self)
{
    const RunFacts *facts = self->input->index->facts;
    uint64_t seq = self->model->state.seq;
    const ProcedureModel *procedure = &self->model->procedure;
    uint32_t count = facts && !self->model->is_belief ? array_until(&facts->faults.all, seq) : 0;
    for (uint32_t i = 0; i < count; i++) {
        const Fault *fault = &facts->faults.all.items[i];
        Member *member = bands_member(self, fault->host);
        if (!member || fault->kind == FAULT_MESSAGE) continue;
        /* In a rolling restart, count a node as restarted as soon as it stops, not once the cluster has recovered. */
        member->is_rolled |=
            fault->planned == PLANNED_RESTART && procedure->seq > 0 && fault->seq > procedure->seq;
        member->has_new_id |= fault->is_final && !fault_is_active(fault, seq) &&
                              member->look.role == NODE_WITHOUT_SLOTS && !member->look.is_down;
        if (fault_is_active(fault, seq)) {
            if (!member->fault || member->fault->kind != FAULT_EXIT) member->fault = fault;
        } else if (fault->to >= self->input->begin.time) {
            member->is_restarted |= fault->kind == FAULT_EXIT;
        }
    }
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->is_rolled =
            (procedure->ended == 0 || procedure->ended >= self->input->begin.time) &&
            (member->is_rolled || bitset_has(procedure->restarted, member->look.host)) &&
            !member->look.is_down;
        member->is_removed =
            facts &&
            ((member->fault && member->look.is_down && member->fault->planned == PLANNED_REMOVAL) ||
             faults_is_forgotten(&facts->faults, &self->model->state, member->look.host));
        member->is_silent = member->look.is_frozen ||
                            (member->look.is_down && !(member->fault && member->fault->planned));
    }
}

void bands_find_members(Bands *self)
{
    memset(self->member_of, 0xFF, sizeof(self->member_of)); /* sets every entry to INDEX_NONE */
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        if (!bitset_has(self->hosts, i) || figure_is_client(self->input, (HostId)i)) continue;
        Member member = {figure_node_look(self->model, (HostId)i), .predecessor = HOST_NONE,
                         .contender = HOST_NONE};
        array_push(NULL, &self->members, member);
        self->has_bar |= state_in_cluster(bands_process(self, &member));
        self->is_shown_cluster |= self->model->hosts.items[i].cluster == self->model->cluster;
    }
    if (self->members.count == 0) return;
    Holdings holdings = {0};
    find_zones(self);
    find_holders(self);
    count_holdings(self, &holdings);
    bands_find_migration(self);
    find_shards(self, &holdings);
    bands_find_plan(self);
    read_faults(self);
}

/* --- conditions --- */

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

const char *bands_spare_word(const Bands *self)
{
    bool are_new = true, are_removed = true, are_servers = true;
    for (uint32_t i = 0; i < self->members.count; i++) {
        const Member *member = &self->members.items[i];
        if (member->shard < self->owning_shards ||
            (member->look.role == NODE_REPLICATES &&
             member != self->shards.items[member->shard].members))
            continue;
        const HostState *process = bands_process(self, member);
        are_servers &= !state_in_cluster(process);
        are_removed &= member->is_removed;
        are_new &= !member->look.is_down && !member->is_restarted && !member->has_new_id &&
                   process->since > 0 &&
                   model_shard_of(self->model, member->look.host) == SHARD_NONE;
    }
    return are_servers   ? "standalone"
           : are_removed ? "removed"
           : are_new     ? "new nodes"
                         : "no slots";
}
