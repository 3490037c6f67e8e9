/* owners.c -- finds the slot ranges and the primaries that the slots figure draws; see owners.h. */
#include "viz/figures/slots/owners.h"

#include "viz/ui/rect.h"

#include <string.h>

#define WIDE_SLOTS    96u /* a range of fewer slots is narrow, and is drawn wider than to scale */
#define NARROW_STRIDE 64u

static_assert(SLOT_COUNT / WIDE_SLOTS + SLOT_COUNT / NARROW_STRIDE < SLOT_RUNS_MAX, "all runs fit");

void slots_runs(SlotRuns *runs, const HostId hosts[SLOT_COUNT])
{
    SlotRun narrow[SLOT_COUNT / NARROW_STRIDE] = {0};
    uint32_t narrow_count = 0, uncovered = 0;
    runs->count = 0;
    for (uint32_t first = 0, end = 0; first < SLOT_COUNT; first = end) {
        while (end < SLOT_COUNT && hosts[end] == hosts[first]) end++;
        SlotRun run = {(uint16_t)first, (uint16_t)(end - 1), hosts[first]};
        if (end - first >= WIDE_SLOTS) {
            runs->items[runs->count++] = run;
        } else if (run.last >= uncovered) {
            narrow[narrow_count++] = run;
            uncovered = run.last + NARROW_STRIDE;
        }
    }
    for (uint32_t i = 0; i < narrow_count; i++) runs->items[runs->count++] = narrow[i];
}

uint16_t slots_shard(const Model *model, HostId host)
{
    return host < model->hosts.count ? figure_node_look(model, host).shard : SHARD_NONE;
}

RangeLook slots_range_look(const Model *model, SlotRun run)
{
    bool is_served = run.host != HOST_NONE && !figure_node_look(model, run.host).is_down;
    return (RangeLook){.host = run.host,
                       .first = run.first,
                       .last = run.last,
                       .shard = slots_shard(model, run.host),
                       .state = is_served ? RANGE_OWNED : RANGE_NOT_SERVED,
                       .label = run.host == HOST_NONE ? "no owner" : "",
                       .is_prose = true,
                       .align = ALIGN_CENTER};
}

float slots_x(Rect bar, uint16_t slot)
{
    return rect_center(range_rect(bar, slot, slot)).x;
}

/* --- the operation --- */

const OperationModel *slots_operation(const FigureInput *input)
{
    const OperationModel *operation = &input->model->operation;
    bool is_current =
        operation->ended == 0 || operation->ended > input->scene.time || operation->is_broken;
    return operation->seq > 0 && is_current ? operation : NULL;
}

SlotRun slots_remaining(const OperationModel *operation, PlannedRange range)
{
    uint32_t first = bitset_next_clear(operation->moved_slots, SLOT_COUNT, range.first);
    uint16_t last = range.last;
    while (last > first && bitset_has(operation->moved_slots, last)) last--;
    return (SlotRun){(uint16_t)first, last, range.from};
}

/* --- nodes --- */

static bool takes_part(const OperationModel *operation, HostId host)
{
    for (uint32_t i = 0; operation && i < operation->parts.count; i++) {
        if (operation->parts.items[i].from == host || operation->parts.items[i].to == host)
            return true;
    }
    return false;
}

static bool is_candidate(const Owners *owners, const FigureInput *input, HostId host)
{
    const HostModel *host_model = &input->model->hosts.items[host];
    if (owners->slots[host] > 0 || takes_part(slots_operation(input), host)) return true;
    if (figure_is_client(input, host)) return false;
    NodeLook look = figure_node_look(input->model, host);
    if (bitset_has(input->named, host)) return look.role != NODE_REPLICATES;
    return host_model->is_primary && !host_model->is_apart && figure_has_actor(input, host) &&
           !look.is_down;
}

#define RANK_MAX 4u

static uint32_t rank_of(const FigureInput *input, const uint64_t *wanted, HostId host)
{
    const MigrationModel *migration = &input->model->migration;
    const OperationModel *operation = slots_operation(input);
    bool is_moving = operation || input->model->open_slots.count > 0;
    if (bitset_has(input->named, host)) return RANK_MAX;
    if (is_moving && (host == migration->source || host == migration->target)) return 3;
    if (bitset_has(wanted, host) || figure_node_look(input->model, host).is_down) return 2;
    return takes_part(operation, host) ? 1 : 0;
}

/* Orders nodes by shard and then by host, so that their places do not depend on which ones a beat mentions. */
static bool comes_after(const Model *model, HostId host, HostId other)
{
    uint16_t shard = slots_shard(model, host), other_shard = slots_shard(model, other);
    return shard != other_shard ? shard > other_shard : host > other;
}

static void insert_by_shard(Owners *owners, const Model *model, HostId host)
{
    uint32_t at = owners->count++;
    for (; at > 0 && comes_after(model, owners->hosts[at - 1], host); at--)
        owners->hosts[at] = owners->hosts[at - 1];
    owners->hosts[at] = host;
}

/* Adds to `owners` up to `places` hosts with ranks[host] == rank. If there are more, it takes an even sample. */
static void take_evenly(Owners *owners, const Model *model, const uint8_t *ranks, uint32_t rank,
                        uint32_t places)
{
    uint32_t total = 0, seen = 0, taken = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) total += ranks[host] == rank;
    for (uint32_t host = 0; host < model->hosts.count && taken < places; host++) {
        if (ranks[host] != rank || seen++ * places < taken * total) continue;
        insert_by_shard(owners, model, (HostId)host);
        taken++;
    }
}

void slots_choose_owners(Owners *owners, const FigureInput *input, const uint64_t *wanted,
                         uint32_t room)
{
    const Model *model = input->model;
    uint8_t ranks[HOSTS_MAX]; /* 1 + each host's priority for being drawn; 0: never drawn */
    uint32_t total = 0, actors = 0;
    memset(owners, 0, sizeof(*owners));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (model->holder_host[slot] != HOST_NONE) owners->slots[model->holder_host[slot]]++;
    }
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < model->hosts.count; host++) {
        bool counts = is_candidate(owners, input, host);
        bool is_actor = counts && (figure_has_actor(input, host) || bitset_has(wanted, host));
        ranks[host] = is_actor ? (uint8_t)(1 + rank_of(input, wanted, host)) : 0;
        total += counts;
        actors += is_actor;
    }
    uint32_t most = room < OWNERS_MAX ? room : OWNERS_MAX;
    if ((total > actors || actors > most) && most > 1) most--;
    for (uint32_t rank = RANK_MAX + 1; rank > 0; rank--)
        /* cppcheck-suppress uninitvar ; the entry of each host is set */
        take_evenly(owners, model, ranks, rank, most - owners->count);
    owners->others = total - owners->count;
}
