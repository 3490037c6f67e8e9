/* members.c -- which nodes and clients are drawn, on which side and in which column; see cluster.h. */
#include "viz/figures/cluster/cluster.h"

#include "sim/base/keyslot.h"
#include "sim/trace/record.h"
#include "viz/figures/cluster/vantage.h"

#include <string.h>

#define GROUPS_MAX        4u
#define STACKED_SHARDS    3u /* drawn beside a stack, unless more are in focus */
#define STACKED_SIDES_MAX 4u
#define SLOT_WORDS        BITSET_WORDS(SLOT_COUNT)

const NodeBox *cluster_node(const Cluster *self, HostId host)
{
    for (uint32_t i = 0; i < self->node_count; i++) {
        if (self->nodes[i].look.host == host) return &self->nodes[i];
    }
    return NULL;
}

HostId cluster_primary_of(const Cluster *self, HostId host)
{
    const HostModel *facts = cluster_facts(self, host);
    return facts->is_primary ? HOST_NONE : figure_host_of(self->model, facts->primary);
}

static bool is_node(const Cluster *self, uint32_t host)
{
    return figure_has_actor(self->input, (HostId)host) &&
           !figure_is_client(self->input, (HostId)host);
}

/* --- sides --- */

/* Adds the slots that the nodes of a cluster claim, and says whether there are any. */
static bool add_claims(const Model *model, uint16_t cluster, uint64_t *slots)
{
    bool any = false;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *facts = &model->hosts.items[host];
        if (facts->cluster != cluster || facts->slots == SLOTS_EMPTY) continue;
        const uint64_t *own = bitpool_words(model->state.slots, facts->slots);
        for (uint32_t i = 0; i < SLOT_WORDS; i++) slots[i] |= own[i];
        any = true;
    }
    return any;
}

static bool overlap(const uint64_t *a, const uint64_t *b)
{
    for (uint32_t i = 0; i < SLOT_WORDS; i++) {
        if (a[i] & b[i]) return true;
    }
    return false;
}

/* Clusters share a bar unless they claim the same slots: nodes that have their slots and have yet
 * to meet are one cluster in the making. */
static void find_groups(Cluster *self)
{
    const Model *model = self->model;
    uint64_t taken[GROUPS_MAX][SLOT_WORDS] = {{0}}, seen[BITSET_WORDS_HOSTS] = {0};
    uint8_t of_cluster[HOSTS_MAX] = {0};
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *facts = &model->hosts.items[host];
        if (!is_node(self, host) || facts->cluster >= HOSTS_MAX || bitset_has(seen, facts->cluster))
            continue;
        bitset_add(seen, facts->cluster);
        uint64_t slots[SLOT_WORDS] = {0};
        if (!add_claims(model, facts->cluster, slots)) continue;
        uint8_t group = 0;
        while (group < GROUPS_MAX && overlap(taken[group], slots)) group++;
        of_cluster[facts->cluster] = group;
        for (uint32_t i = 0; group < GROUPS_MAX && i < SLOT_WORDS; i++) taken[group][i] |= slots[i];
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t cluster = model->hosts.items[host].cluster;
        if (cluster >= HOSTS_MAX) self->group_of[host] = 0;
        else self->group_of[host] = bitset_has(seen, cluster) ? of_cluster[cluster] : UINT8_MAX;
    }
}

/* The side of an island and group, which is added if there is room; else NULL. */
static Side *need_side(Cluster *self, uint16_t island, uint32_t group, uint32_t most)
{
    for (uint32_t i = 0; i < self->side_count; i++) {
        if (self->sides[i].island == island && self->sides[i].group == group)
            return &self->sides[i];
    }
    if (self->side_count >= most || group >= GROUPS_MAX) return NULL;
    self->sides[self->side_count] = (Side){.island = island, .group = group, .has_caption = true};
    return &self->sides[self->side_count++];
}

/* --- columns --- */

/* The host that names the column of a node: the founder of its shard, or a primary without slots.
 * Columns are in this order, so a column stays where it is when it gets its first slot. */
static HostId column_host(const Cluster *self, HostId host)
{
    const Model *model = self->model;
    uint16_t shard = cluster_facts(self, host)->shard;
    if (shard < model->shards.count)
        return figure_host_of(model, model->shards.items[shard].founder);
    HostId primary = cluster_primary_of(self, host);
    return primary == HOST_NONE ? host : primary;
}

static uint32_t column_key(const Cluster *self, HostId host)
{
    return (uint32_t)column_host(self, host) << 16 | cluster_facts(self, host)->shard;
}

static bool holds_watched_key(const Cluster *self, HostId host)
{
    for (uint32_t i = 0; i < self->key_count; i++) {
        if (self->model->holder_host[keyslot_of(self->keys[i].chars, self->keys[i].size)] == host)
            return true;
    }
    return false;
}

/* Nodes of a lower rank are drawn first when there is a stack. */
typedef enum Rank {
    RANK_NAMED,
    RANK_TROUBLED,
    RANK_WATCHED,
    RANK_FIRST_OF_SIDE,
    RANK_OTHER,
    RANK_COUNT
} Rank;

static Rank rank_of(const Cluster *self, HostId host)
{
    const ShardPalette *palette = &self->diagram->palette;
    if (bitset_has(self->input->named, host)) return RANK_NAMED;
    for (uint32_t i = 0; i < palette->pin_count; i++) {
        if (palette->pins[i] == cluster_facts(self, host)->shard) return RANK_TROUBLED;
    }
    return holds_watched_key(self, host) ? RANK_WATCHED : RANK_OTHER;
}

/* Chooses whole shards, as far as the limit allows. */
static void choose_in_focus(const Cluster *self, uint32_t limit, uint64_t *chosen)
{
    uint32_t hosts = self->model->hosts.count, nodes = 0, shards = 0;
    uint64_t sides = 0; /* that have a node */
    for (Rank rank = 0; rank < RANK_COUNT; rank++) {
        uint32_t most = rank == RANK_OTHER ? STACKED_SHARDS : SHARD_HUES - 1;
        for (uint32_t host = 0; host < hosts && nodes < limit && shards < most; host++) {
            if (!is_node(self, host) || bitset_has(chosen, host)) continue;
            uint32_t side =
                (cluster_facts(self, (HostId)host)->island * GROUPS_MAX + self->group_of[host]) %
                64;
            if (rank == RANK_FIRST_OF_SIDE ? bitset_has(&sides, side)
                                           : rank_of(self, (HostId)host) != rank)
                continue;
            bitset_add(&sides, side);
            uint32_t key = column_key(self, (HostId)host);
            bitset_add(chosen, host);
            nodes++;
            shards++;
            for (uint32_t other = 0; other < hosts && nodes < limit; other++) {
                if (!is_node(self, other) || bitset_has(chosen, other)) continue;
                if (column_key(self, (HostId)other) != key) continue;
                bitset_add(chosen, other);
                nodes++;
            }
        }
    }
}

/* The dashboard draws up to twelve nodes in any number of shards, since each can be selected. */
static bool needs_stack(const Cluster *self, uint32_t limit)
{
    uint64_t shards[BITSET_WORDS_HOSTS] = {0};
    uint32_t nodes = 0;
    for (uint32_t host = 0; host < self->model->hosts.count; host++) {
        if (!is_node(self, host)) continue;
        nodes++;
        uint16_t shard = cluster_facts(self, (HostId)host)->shard;
        if (shard < HOSTS_MAX) bitset_add(shards, shard);
    }
    return nodes > limit ||
           (self->input->beats && bitset_count(shards, BITSET_WORDS_HOSTS) > SHARD_HUES);
}

/* Of the primaries in a column, one with slots leads, and of two such the one with the higher epoch. */
static bool leads_before(const Cluster *self, const NodeBox *a, const NodeBox *b)
{
    if (a->look.role == NODE_REPLICATES) return false;
    if (!b) return true;
    if (a->look.role != b->look.role) return a->look.role == NODE_OWNS_SLOTS;
    return cluster_facts(self, a->look.host)->epoch > cluster_facts(self, b->look.host)->epoch;
}

/* `is_alone`: its side has no other column. */
static void add_column(Cluster *self, Column column, bool is_alone)
{
    NodeBox *leader = NULL;
    for (uint32_t i = column.first; i < column.first + column.count; i++) {
        NodeBox *node = &self->nodes[i];
        node->column = self->column_count;
        node->row = 1;
        if (leads_before(self, node, leader)) leader = node;
    }
    if (leader) leader->row = 0;
    column.keys = cluster_column_keys(self, &column);
    self->columns[self->column_count++] = column;

    /* Isolated writes take the place of the replica that is on another side, or a column. A
     * portrait area has room for that column only beside a single node. */
    for (uint32_t i = column.first; i < column.first + column.count; i++) {
        IsolatedWrites *writes = &self->nodes[i].writes;
        if (!writes->is_expected) continue;
        writes->is_detached = self->is_portrait && !(is_alone && column.count == 1);
        if (self->is_portrait ? writes->is_detached
                              : column.count == 1 && leader && self->side_count > 1)
            continue;
        self->columns[self->column_count++] = (Column){COLUMN_WRITES, column.side, .first = i};
    }
}

static void add_nodes(Cluster *self, uint32_t index, const uint64_t *chosen)
{
    const Side *side = &self->sides[index];
    uint32_t first = self->node_count, hosts = self->model->hosts.count;
    for (uint32_t i = bitset_next(chosen, hosts, 0); i < hosts;
         i = bitset_next(chosen, hosts, i + 1)) {
        HostId host = (HostId)i;
        if (cluster_facts(self, host)->island != side->island ||
            self->group_of[host] != side->group)
            continue;
        uint32_t at = self->node_count++, key = column_key(self, host);
        for (; at > first && column_key(self, self->nodes[at - 1].look.host) > key; at--)
            self->nodes[at] = self->nodes[at - 1];
        self->nodes[at] = (NodeBox){.look = figure_node_look(self->model, host),
                                    .writes = cluster_isolated_writes(self, host)};
        if (!self->has_fields) self->nodes[at].writes.is_expected = false;
    }
    for (uint32_t end = first, total = self->node_count - first + side->hidden;
         first < self->node_count; first = end) {
        uint32_t key = column_key(self, self->nodes[first].look.host);
        while (end < self->node_count && column_key(self, self->nodes[end].look.host) == key) end++;
        add_column(self, (Column){COLUMN_SHARD, index, .first = first, .count = end - first},
                   end - first == total);
    }
    if (side->hidden > 0)
        self->columns[self->column_count++] = (Column){COLUMN_STACK, .side = index};
}

/* --- clients --- */

static uint32_t client_group(const Cluster *self, HostId client)
{
    HostId contact = cluster_client_contact(self->input, client);
    return contact == HOST_NONE ? 0 : self->group_of[contact];
}

static void add_client(Cluster *self, HostId host, const Side *side)
{
    if (!side || self->client_count == CLUSTER_CLIENTS_MAX) {
        self->omitted_clients++;
        return;
    }
    ClientBox client = {figure_client_look(self->model, host),
                        .side = (uint32_t)(side - self->sides)};
    for (uint32_t i = 0; i < self->client_count; i++) {
        if (self->clients[i].side == client.side)
            self->clients[i].has_neighbours = client.has_neighbours = true;
    }
    self->clients[self->client_count++] = client;
}

/* The operator is drawn in the beats in which it sends commands. The dashboard keeps its row. */
static void find_operator(Cluster *self)
{
    if (cluster_hides(self, "operator")) return;
    if (!self->input->beats && figure_records(self->input, TRACE_CALL_SENT, 0).count > 0)
        self->has_client_row = true;
    const NodeBox *node = cluster_operator_target(self);
    if (node) add_client(self, HOST_NONE, &self->sides[cluster_side_of(self, node)]);
}

static void find_clients(Cluster *self, uint32_t most_sides)
{
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        HostId host = (HostId)i;
        if (!figure_has_actor(self->input, host) || !figure_is_client(self->input, host)) continue;
        self->has_client_row = true;
        if (cluster_client_has_stopped(self->input, host)) continue;
        uint16_t island = cluster_facts(self, host)->island;
        const Side *side = need_side(self, island, client_group(self, host), 0);
        for (uint32_t k = 0; !side && k < self->side_count; k++) {
            if (self->sides[k].island == island) side = &self->sides[k];
        }
        add_client(self, host, side ? side : need_side(self, island, 0, most_sides));
    }
}

void cluster_find_members(Cluster *self, uint32_t limit, uint32_t most_sides)
{
    uint64_t chosen[BITSET_WORDS_HOSTS] = {0};
    self->side_count = self->column_count = self->node_count = self->client_count = 0;
    self->omitted_nodes = self->omitted_clients = 0;
    find_groups(self);
    bool has_stack = needs_stack(self, limit);
    if (has_stack && most_sides > STACKED_SIDES_MAX) most_sides = STACKED_SIDES_MAX;
    if (has_stack) choose_in_focus(self, limit, chosen);
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        HostId host = (HostId)i;
        if (!is_node(self, host)) continue;
        Side *side =
            need_side(self, cluster_facts(self, host)->island, self->group_of[host], most_sides);
        if (!side) {
            bitset_remove(chosen, host);
            self->omitted_nodes++;
        } else if (!has_stack) {
            bitset_add(chosen, host);
        } else if (!bitset_has(chosen, host)) {
            side->hidden++;
            side->hidden_down += figure_node_look(self->model, host).is_down;
        }
    }
    if (!self->is_overview) find_clients(self, most_sides);
    for (uint32_t i = 0; i < self->side_count; i++) add_nodes(self, i, chosen);
    if (!self->is_overview) find_operator(self);
    if (self->client_count > 0) self->has_client_row = true;
}
