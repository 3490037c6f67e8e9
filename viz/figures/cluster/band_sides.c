/* band_sides.c -- finds the sides of a partition with their voters and clients, and gives them bands; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include <stdlib.h>
#include <string.h>

#define THREE_BANDS 400.0F /* least height to draw three partition sides separately */

/* --- voters --- */

static bool is_voter(const Bands *self, const Member *member)
{
    return bands_is_owner(member) && sides_is_responsive(bands_process(self, member));
}

/* Counts the voters on a partition side as one of its nodes sees them, plus promoted nodes unknown to that node. */
VoterCount bands_voters(const Bands *self, const BandSide *side)
{
    if (side->observer == HOST_NONE || self->model->is_belief) return (VoterCount){0};
    VoterCount count = sides_count_voters(&self->model->state, self->side_of, side->observer);
    if (count.all == 0 || count.present >= side->owners) return count;
    count.present = (uint16_t)side->owners;
    uint32_t owning = 0;
    for (uint32_t i = 0; i < self->owning_shards; i++) owning += self->shards.items[i].slots > 0;
    if (count.all < owning) count.all = (uint16_t)owning;
    count.has_quorum = count.present >= sides_quorum(count.all);
    return count;
}

void bands_find_reach(Bands *self)
{
    const Model *model = self->model;
    uint64_t running[BITSET_WORDS_HOSTS] = {0};
    if (self->faults.count == 0 || self->input->is_question) return;
    VoterCount voters = bands_voters(self, self->sides.items);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const Member *member = bands_member(self, host);
        /* Also count running voters that a lesson leaves out of its figure. */
        if (member ? is_voter(self, member)
                   : !figure_has_actor(self->input, (HostId)host) &&
                         figure_is_voter(model, (HostId)host) &&
                         sides_is_responsive(&model->state.hosts.items[host]))
            bitset_add(running, host);
    }
    for (uint32_t i = 0; i < self->members.count && voters.has_quorum; i++) {
        Member *member = &self->members.items[i];
        if (member->side > 0 || !is_voter(self, member)) continue;
        member->lacks_quorum = sides_count_reached(&model->state, member->look.host, running) <
                               sides_quorum(voters.all);
    }
}

/* --- sides --- */

/* Whether `host` is better than `than` as the node whose table stands for a partition side. A node that knows slot
 * owners beats one that knows none; otherwise the node with whose table more nodes agree wins. */
static bool observes_better(const Bands *self, HostId host, HostId than)
{
    const Model *model = self->model;
    if (than == HOST_NONE) return true;
    bool has_table = model->state.hosts.items[host].size > 0;
    if (has_table != (model->state.hosts.items[than].size > 0)) return has_table;
    return model->hosts.items[host].faction < model->hosts.items[than].faction;
}

static void count_member(const Bands *self, BandSide *side, const Member *member)
{
    const BandShard *shard = &self->shards.items[member->shard];
    side->nodes++;
    side->shards += member->was_owner && shard->slots > 0;
    side->removed += member->is_removed;
    side->rolled += member->is_rolled;
    side->in_zone[member->zone]++;
    if (!state_runs_node(bands_process(self, member))) return;
    side->owners += is_voter(self, member);
    if (observes_better(self, member->look.host, side->observer))
        side->observer = member->look.host;
}

static int by_size(const BandSide *one, const BandSide *other)
{
    if (one->nodes != other->nodes) return (int)other->nodes - (int)one->nodes;
    if (one->clients != other->clients) return (int)other->clients - (int)one->clients;
    return one->island - other->island;
}

/* Sorts the main side of a partition first. Owners that do not answer count too, so that a further fault does not
 * reorder the sides. */
static int by_weight(const void *a, const void *b)
{
    const BandSide *one = a, *other = b;
    if ((one->observer == HOST_NONE) != (other->observer == HOST_NONE))
        return one->observer == HOST_NONE ? 1 : -1;
    return one->shards != other->shards ? (int)other->shards - (int)one->shards
                                        : by_size(one, other);
}

/* Sorts the other sides by what no failover changes. Those with clients come first, so that they are still drawn
 * separately when there are many sides. */
static int by_clients(const void *a, const void *b)
{
    const BandSide *one = a, *other = b;
    return one->clients != other->clients ? (int)other->clients - (int)one->clients
                                          : by_size(one, other);
}

static void list_sides(Bands *self)
{
    const Model *model = self->model;
    uint16_t of_island[HOSTS_MAX];
    memset(of_island, 0xFF, sizeof(of_island)); /* sets every entry to INDEX_NONE */
    memset(self->side_of, 0xFF, sizeof(self->side_of));
    for (uint32_t i = 0; i < self->members.count; i++) {
        const Member *member = &self->members.items[i];
        uint16_t island = model->hosts.items[member->look.host].island;
        if (of_island[island] == INDEX_NONE) {
            of_island[island] = (uint16_t)self->sides.count;
            array_push(NULL, &self->sides,
                       (BandSide){island, member->look.host, .observer = HOST_NONE});
        }
        count_member(self, &self->sides.items[of_island[island]], member);
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t side = of_island[model->hosts.items[host].island];
        if (side != INDEX_NONE)
            self->sides.items[side].clients += figure_is_client(self->input, (HostId)host);
    }
    qsort(self->sides.items, self->sides.count, sizeof(BandSide), by_weight);
    qsort(self->sides.items + 1, self->sides.count - 1, sizeof(BandSide), by_clients);
    for (uint32_t i = 0; i < self->sides.count; i++)
        of_island[self->sides.items[i].island] = (uint16_t)i;
    for (uint32_t host = 0; host < model->hosts.count; host++)
        self->side_of[host] = of_island[model->hosts.items[host].island];
}

/* --- clients --- */

static bool is_drawn_client(const Bands *self, HostId host)
{
    return bitset_has(self->hosts, host) && figure_is_client(self->input, host) &&
           !self->is_overview;
}

/* Assigns clients that reach the main side of a partition to that side. Returns whether some client is on no side. */
static bool place_clients(Bands *self)
{
    const BandSide *sides = self->sides.items;
    bool has_isolated = false;
    self->crossing = HOST_NONE;
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        HostId host = (HostId)i;
        if (!is_drawn_client(self, host)) continue;
        if (model_reachable(self->model, host, sides[0].first)) {
            self->side_of[host] = 0;
            if (self->sides.count > 1 && model_reachable(self->model, host, sides[1].first))
                self->crossing = host;
        }
        has_isolated |= self->side_of[host] == INDEX_NONE;
    }
    return has_isolated;
}

static uint16_t band_of(const Bands *self, uint32_t side)
{
    uint16_t band = 0;
    while (band + 1U < self->band_count && side >= self->bands[band + 1].first_side) band++;
    return band;
}

/* Returns the node from which a client on this side would get its slot map. */
static HostId observer_of(const Bands *self, uint32_t side)
{
    HostId own = side < self->sides.count ? self->sides.items[side].observer : HOST_NONE;
    return own != HOST_NONE ? own : self->sides.items[0].observer;
}

static void find_vantages(Bands *self)
{
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        uint16_t side = self->side_of[i];
        if (!is_drawn_client(self, (HostId)i)) continue;
        self->bands[band_of(self, side)].has_clients = true;
        if (side == INDEX_NONE || !cluster_client_has_stopped(self->input, (HostId)i))
            vantages_add(&self->bands[band_of(self, side)].vantages, self->input, (HostId)i,
                         observer_of(self, side));
    }
    if (self->is_shown_cluster && !self->is_overview)
        vantages_add_real(&self->bands[0].vantages, self->input, observer_of(self, 0));
    for (uint32_t i = 0; i < self->band_count; i++) {
        Band *band = &self->bands[i];
        band->has_clients |= band->vantages.count > 0;
        if (band->vantages.count > 0 || band->side_count != 1) continue;
        vantages_add(&band->vantages, self->input,
                     self->sides.count > 1 ? self->sides.items[i].first : HOST_NONE,
                     observer_of(self, i));
    }
}

void bands_find_sides(Bands *self)
{
    list_sides(self);
    bool shows_availability = self->has_bar && !self->model->is_belief;
    bool has_isolated = place_clients(self) && shows_availability;
    uint32_t most = self->frame.h < THREE_BANDS || has_isolated ? BANDS_MAX - 1 : BANDS_MAX;
    const BandSide *second = self->sides.items + 1;
    if (self->sides.count > BANDS_MAX && second->clients == 0 &&
        second->nodes < 2 * second[1].nodes)
        most = 2;
    for (uint32_t i = 0; i < self->sides.count; i++) {
        if (i < most) self->bands[self->band_count++].first_side = i;
        self->bands[self->band_count - 1].side_count++;
    }
    if (has_isolated) self->bands[self->band_count++].first_side = self->sides.count;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->side = self->side_of[member->look.host];
        member->band = band_of(self, member->side);
    }
    self->has_no_majority =
        self->sides.count > 1 && !bands_voters(self, self->sides.items).has_quorum;
    if (shows_availability) find_vantages(self);
}
