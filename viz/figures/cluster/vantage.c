/* vantage.c -- groups clients by what their requests would get; see vantage.h. */
#include "viz/figures/cluster/vantage.h"

#include "sim/base/hash/hash.h"
#include "viz/scene/real.h"

#include <string.h>

#define IDLE_CLIENT (3 * SIM_SEC) /* outside a lesson, how long a stopped client stays drawn */
/* The host id of a hypothetical client, which is affected only by network rules that apply to all hosts. */
#define NEW_HOST      (HOSTS_MAX - 1)
#define RECENT_EVENTS 256U

bool cluster_client_has_stopped(const FigureInput *input, HostId client)
{
    uint64_t seq = input->model->state.seq;
    const IndexEntry *rest = run_index_last(&input->index->rests, seq, client);
    if (input->beats || !rest || !rest->is_end) return false;
    const IndexEntry *call = run_index_last(&input->index->calls, seq, client);
    SimTime last = call && call->time > rest->time ? call->time : rest->time;
    return input->model->time > last + IDLE_CLIENT;
}

HostId cluster_client_contact(const FigureInput *input, HostId client)
{
    const TraceState *state = &input->model->state;
    uint32_t end = array_until(&input->index->clients, state->seq);
    for (uint32_t i = end; i-- > 0 && end - i <= RECENT_EVENTS;) {
        const ClientEvent *event = &input->index->clients.items[i];
        if (event->client == client && event->operation.to < state->hosts.count)
            return event->operation.to;
    }
    const ClientMap *map = &state->hosts.items[client].client_map;
    return map->count > 0 ? map->items[0].host : HOST_NONE;
}

/* --- the list --- */

static uint64_t signature_of(const TraceState *state, HostId from)
{
    uint64_t hash = HASH_START;
    if (from == HOST_NONE) return hash;
    const ClientMap *map = &state->hosts.items[from].client_map;
    for (uint32_t i = 0; i < map->count; i++)
        hash = hash_u64(hash, (uint64_t)map->items[i].first << 16 | map->items[i].host);
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        hash = hash_u64(hash_u64(hash, bitset_has(rule->from, from)), bitset_has(rule->to, from));
    }
    return hash;
}

static bool has_same_states(const Availability *a, const Availability *b)
{
    for (uint32_t i = 0, k = 0; i < a->ranges.count && k < b->ranges.count;) {
        const ServiceRange *one = &a->ranges.items[i], *other = &b->ranges.items[k];
        if (one->state != other->state) return false;
        i += one->last <= other->last;
        k += other->last <= one->last;
    }
    return true;
}

static Vantage *need_vantage(Vantages *all, const TraceState *state, HostId from, HostId observer)
{
    Vantage added = {.signature = signature_of(state, from)};
    for (uint32_t i = 0; i < all->count; i++) {
        if (all->items[i].signature == added.signature) return &all->items[i];
    }
    availability_from(&added.availability, state, from == HOST_NONE ? NEW_HOST : from, observer);
    for (uint32_t i = 0; i < all->count; i++) {
        if (!has_same_states(&all->items[i].availability, &added.availability)) continue;
        availability_deinit(&added.availability);
        all->items[i].signature = added.signature;
        return &all->items[i];
    }
    uint32_t at = all->count, served = added.availability.slots[SERVICE_SERVED];
    array_push(NULL, all, added);
    for (; at > 0 && all->items[at - 1].availability.slots[SERVICE_SERVED] > served; at--)
        all->items[at] = all->items[at - 1];
    all->items[at] = added;
    return &all->items[at];
}

static void add_name(Vantage *vantage, ClientLook look)
{
    if (vantage->client_count < VANTAGE_NAMES) vantage->clients[vantage->client_count] = look;
    vantage->client_count++;
}

void vantages_add(Vantages *all, const FigureInput *input, HostId from, HostId observer)
{
    Vantage *vantage = need_vantage(all, &input->model->state, from, observer);
    if (!figure_is_client(input, from)) return;
    add_name(vantage, figure_client_look(input->model, from));
    vantage->has_waiting |= input->model->state.hosts.items[from].observed.waiting > 0;
}

void vantages_add_real(Vantages *all, const FigureInput *input, HostId observer)
{
    const TraceState *state = &input->model->state;
    const RealIndex *real = &input->index->real;
    /* Do not add the real clients if the scenario has a host that stands for them (made by real_clients()). */
    for (uint32_t i = 0; i < state->hosts.count && real->programs.count > 0; i++) {
        if (figure_is_client(input, (HostId)i) &&
            strncmp(state->hosts.items[i].name, "real_", 5) == 0)
            return;
    }
    for (uint32_t i = 0; i < array_until(&real->programs, state->seq); i++)
        add_name(need_vantage(all, state, HOST_NONE, observer),
                 (ClientLook){(HostId)(REAL_FIRST + i), real->programs.items[i].name, false});
}

void vantages_deinit(Vantages *all)
{
    for (uint32_t i = 0; i < all->count; i++) availability_deinit(&all->items[i].availability);
    array_deinit(NULL, all);
}
