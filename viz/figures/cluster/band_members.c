/* band_members.c -- finds the nodes to draw, and their shards; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/model/exits.h"

#include <stdlib.h>
#include <string.h>

/* The low bits of the sort key Member.order hold a node's rank in its shard; the rest hold the shard's position. */
#define RANK_BITS   2
#define SINGLES_MAX 3U /* up to this many nodes without a shard get a column each */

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
    HostId of_shard[HOSTS_MAX]; /* the holder that heads its column */
} Holdings;

static void count_holdings(Bands *self, Holdings *holdings)
{
    for (uint32_t slot = 0, end = 0; slot < SLOT_COUNT; slot = end) {
        HostId host = self->holder[slot];
        while (end < SLOT_COUNT && self->holder[end] == host) end++;
        if (host == HOST_NONE || !bitset_has(self->hosts, host)) continue;
        uint16_t size = (uint16_t)(end - slot);
        array_push(NULL, &self->ranges,
                   (ShardRange){(uint16_t)slot, (uint16_t)(end - 1), INDEX_NONE});
        holdings->of[host].total += size;
        if (size <= holdings->of[host].size) continue;
        holdings->of[host].first = (uint16_t)slot;
        holdings->of[host].size = size;
    }
}

static bool holds_its_claim(const Bands *self, const Holdings *holdings, HostId host)
{
    return holdings->of[host].total >= self->model->hosts.items[host].slot_count;
}

/* A holder of all slots that it claims ranks above one that has been replaced, even if that still has more slots. */
static uint32_t rank_of(const Bands *self, const Holdings *holdings, HostId host)
{
    if (host == HOST_NONE || holdings->of[host].total == 0) return 0;
    uint32_t held = holdings->of[host].total;
    return holds_its_claim(self, holdings, host) ? SLOT_COUNT + held : held;
}

static void find_heads(const Bands *self, Holdings *holdings)
{
    memset(holdings->of_shard, 0xFF, sizeof(holdings->of_shard));
    for (uint32_t i = 0; i < self->members.count; i++) {
        HostId host = self->members.items[i].look.host;
        uint16_t shard = model_shard_of(self->model, host);
        if (shard < HOSTS_MAX &&
            rank_of(self, holdings, host) > rank_of(self, holdings, holdings->of_shard[shard]))
            holdings->of_shard[shard] = host;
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
    /* A failover during a migration can leave the old primary slots that its successor has not heard of. */
    if (holdings->of[primary].total > 0 &&
        (!self->has_order || holds_its_claim(self, holdings, primary)))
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
    /* By host: its primary before the migration, if that has no slots left. */
    HostId drained[HOSTS_MAX];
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
    find_heads(self, &holdings);
    bands_find_migration(self);
    find_shards(self, &holdings);
    bands_find_plan(self);
    read_faults(self);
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
