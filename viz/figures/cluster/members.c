/* members.c -- chooses the nodes and clients to draw, and their partition sides and columns; see cluster.h. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/vantage.h"

#include <string.h>

#define SLOT_WORDS BITSET_WORDS(SLOT_COUNT)

const NodeBox *cluster_node(const Cluster *self, HostId host)
{
    for (uint32_t i = 0; i < self->node_count; i++) {
        if (self->nodes[i].look.host == host) return &self->nodes[i];
    }
    return NULL;
}

HostId cluster_primary_of(const Cluster *self, HostId host)
{
    const HostModel *host_model = cluster_host_model(self, host);
    return host_model->is_primary ? HOST_NONE : figure_host_of(self->model, host_model->primary);
}

/* --- sides --- */

static void add_slots(uint64_t *to, const uint64_t *slots)
{
    for (uint32_t i = 0; i < SLOT_WORDS; i++) to[i] |= slots[i];
}

static bool overlap(const uint64_t *a, const uint64_t *b)
{
    for (uint32_t i = 0; i < SLOT_WORDS; i++) {
        if (a[i] & b[i]) return true;
    }
    return false;
}

/* Clusters share a slot bar unless they claim the same slots, because nodes that have been assigned slots but have not
 * met yet are about to form one cluster. */
uint32_t cluster_find_groups(const FigureInput *input, uint8_t group_of[HOSTS_MAX])
{
    const Model *model = input->model;
    uint64_t taken[CLUSTER_GROUPS_MAX + 1][SLOT_WORDS] = {{0}};
    uint8_t of_cluster[HOSTS_MAX];
    HostId first[HOSTS_MAX], next[HOSTS_MAX]; /* the nodes with slots, as a list for each cluster */
    uint32_t count = 1;
    memset(of_cluster, UINT8_MAX, sizeof(of_cluster));
    memset(first, 0xFF, sizeof(first)); /* sets every entry to HOST_NONE */
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *host_model = &model->hosts.items[host];
        if (host_model->cluster >= HOSTS_MAX || host_model->slots == SLOTS_EMPTY) continue;
        next[host] = first[host_model->cluster];
        first[host_model->cluster] = (HostId)host;
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t cluster = model->hosts.items[host].cluster;
        if (!figure_has_actor(input, (HostId)host) || cluster >= HOSTS_MAX ||
            of_cluster[cluster] != UINT8_MAX)
            continue;
        uint64_t slots[SLOT_WORDS] = {0};
        for (HostId owner = first[cluster]; owner != HOST_NONE; owner = next[owner]) {
            SlotsId owned = model->hosts.items[owner].slots;
            WordSpan span = bitpool_difference(model->state.slots, SLOTS_EMPTY, owned);
            const uint64_t *words = bitpool_words(model->state.slots, owned);
            for (uint32_t i = span.first; i < span.end; i++) slots[i] |= words[i];
        }
        uint8_t group = 0;
        while (group < CLUSTER_GROUPS_MAX && overlap(taken[group], slots)) group++;
        of_cluster[cluster] = group;
        add_slots(taken[group], slots);
        if (group == count) count++;
    }
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostId host = figure_is_client(input, (HostId)i) ? cluster_client_contact(input, (HostId)i)
                                                         : (HostId)i;
        uint16_t cluster = host == HOST_NONE ? CLUSTER_NONE : model->hosts.items[host].cluster;
        group_of[i] = cluster < HOSTS_MAX ? of_cluster[cluster] : 0;
    }
    return count;
}

/* Finds or adds the figure's section for partition side `island` and slot bar `group`. NULL if `most` exist already. */
static Side *need_side(Cluster *self, uint16_t island, uint32_t group, uint32_t most)
{
    for (uint32_t i = 0; i < self->side_count; i++) {
        if (self->sides[i].island == island && self->sides[i].group == group)
            return &self->sides[i];
    }
    if (self->side_count >= most || group >= CLUSTER_GROUPS_MAX) return NULL;
    self->sides[self->side_count] = (Side){.island = island, .group = group, .has_caption = true};
    return &self->sides[self->side_count++];
}

/* --- columns --- */

/* Returns the host that identifies the column in which `host` is drawn: the first owner of its shard, or a primary
 * without slots. Columns are sorted by that host, so a column does not move when it gets its first slot. */
static HostId column_host(const Cluster *self, HostId host)
{
    const Model *model = self->model;
    uint16_t shard = cluster_host_model(self, host)->shard;
    if (shard < model->shards.count)
        return figure_host_of(model, model->shards.items[shard].founder);
    HostId primary = cluster_primary_of(self, host);
    return primary == HOST_NONE ? host : primary;
}

static uint32_t column_key(const Cluster *self, HostId host)
{
    return (uint32_t)column_host(self, host) << 16 | cluster_host_model(self, host)->shard;
}

/* Whether the detailed layout is unsuitable: there are more than twelve nodes or, in a lesson, more shards than
 * colours. Outside lessons colours may repeat, since the user can select each shard. */
static bool has_too_many(const Cluster *self)
{
    uint64_t shards[BITSET_WORDS_HOSTS] = {0};
    uint32_t nodes = 0;
    for (uint32_t host = 0; host < self->model->hosts.count; host++) {
        if (!figure_has_node(self->input, host)) continue;
        nodes++;
        uint16_t shard = cluster_host_model(self, (HostId)host)->shard;
        if (shard < HOSTS_MAX) bitset_add(shards, shard);
    }
    return nodes > CLUSTER_NODES_MAX ||
           (self->input->beats && bitset_count(shards, BITSET_WORDS_HOSTS) > SHARD_HUES);
}

/* Whether `a` rather than `b` goes into the first row: a primary with slots wins, and of two, the higher epoch. */
static bool leads_before(const Cluster *self, const NodeBox *a, const NodeBox *b)
{
    if (a->look.role == NODE_REPLICATES) return false;
    if (!b) return true;
    if (a->look.role != b->look.role) return a->look.role == NODE_OWNS_SLOTS;
    return cluster_host_model(self, a->look.host)->epoch >
           cluster_host_model(self, b->look.host)->epoch;
}

/* Adds a shard's column, and any for its unreplicated writes. `is_alone`: its partition side has no other column. */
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

    /* Find room for each box of unreplicated writes: where the cut-off replica was, or else in a new column. In
     * portrait it goes below the nodes, unless its node is alone on its partition side. */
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
        if (cluster_host_model(self, host)->island != side->island ||
            self->group_of[host] != side->group)
            continue;
        uint32_t at = self->node_count++, key = column_key(self, host);
        for (; at > first && column_key(self, self->nodes[at - 1].look.host) > key; at--)
            self->nodes[at] = self->nodes[at - 1];
        self->nodes[at] = (NodeBox){.look = figure_node_look(self->model, host),
                                    .writes = cluster_isolated_writes(self, host)};
        if (!self->has_fields) self->nodes[at].writes.is_expected = false;
    }
    for (uint32_t end = first, total = self->node_count - first; first < self->node_count;
         first = end) {
        uint32_t key = column_key(self, self->nodes[first].look.host);
        while (end < self->node_count && column_key(self, self->nodes[end].look.host) == key) end++;
        add_column(self, (Column){COLUMN_SHARD, index, .first = first, .count = end - first},
                   end - first == total);
    }
}

/* --- clients --- */

static void add_client(Cluster *self, HostId host, const Side *side)
{
    if (!side || self->client_count == CLUSTER_CLIENTS_MAX) {
        self->omits_client = true;
        return;
    }
    ClientBox client = {figure_client_look(self->model, host),
                        .side = (uint32_t)(side - self->sides)};
    for (uint32_t i = 0; i < self->client_count; i++) {
        if (self->clients[i].side == client.side || self->shares_lanes)
            self->clients[i].has_neighbours = client.has_neighbours = true;
    }
    self->clients[self->client_count++] = client;
}

/* Adds the operator as a client while it sends commands. Outside lessons, its row stays after its first command. */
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
        uint16_t island = cluster_host_model(self, host)->island;
        const Side *side = need_side(self, island, self->group_of[host], 0);
        for (uint32_t k = 0; !side && k < self->side_count; k++) {
            if (self->sides[k].island == island) side = &self->sides[k];
        }
        add_client(self, host, side ? side : need_side(self, island, 0, most_sides));
    }
}

bool cluster_find_members(Cluster *self, uint32_t most_sides)
{
    uint64_t chosen[BITSET_WORDS_HOSTS] = {0};
    self->side_count = self->column_count = self->node_count = self->client_count = 0;
    if (has_too_many(self)) return false;
    cluster_find_groups(self->input, self->group_of);
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        HostId host = (HostId)i;
        if (!figure_has_node(self->input, host)) continue;
        if (!need_side(self, cluster_host_model(self, host)->island, self->group_of[host],
                       most_sides))
            return false;
        bitset_add(chosen, host);
    }
    if (!self->is_overview) find_clients(self, most_sides);
    for (uint32_t i = 0; i < self->side_count; i++) add_nodes(self, i, chosen);
    if (!self->is_overview) find_operator(self);
    if (self->client_count > 0) self->has_client_row = true;
    return !self->omits_client;
}
