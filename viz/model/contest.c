/* contest.c -- who holds each slot, who would accept a write for it, and where two would. */
#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "viz/model/internal.h"

#include <string.h>

/* Does host a come before host b as the owner of a slot that both claim? */
static bool comes_before(const Model *model, HostId a, HostId b)
{
    if (b == HOST_NONE) return true;
    uint64_t epoch_a = model->hosts.items[a].epoch, epoch_b = model->hosts.items[b].epoch;
    if (epoch_a != epoch_b) return epoch_a > epoch_b;
    return a < b;
}

/* It is marked FAIL, and takes no writes. Its epoch may be the highest all the same: it has taken one without a vote,
 * and could not tell anybody. */
static bool is_given_up(const HostModel *host)
{
    return host->worst_flag == FLAG_FAIL && !host->accepts;
}

/* Who serves a slot comes before one that the others have given up. */
static bool holds_before(const Model *model, HostId a, HostId b)
{
    if (b == HOST_NONE) return true;
    const HostModel *first = &model->hosts.items[a], *second = &model->hosts.items[b];
    if (first->accepts && is_given_up(second)) return true;
    return !(second->accepts && is_given_up(first)) && comes_before(model, a, b);
}

static void claim_slot(Model *model, HostId host, uint32_t slot, bool accepts)
{
    HostId *holder = &model->holder_host[slot];
    if (holds_before(model, host, *holder)) *holder = host;
    if (!accepts) return;
    HostId *owner = &model->owner_host[slot], *second = &model->second_host[slot];
    bool have_met = *owner != HOST_NONE &&
                    model->hosts.items[host].cluster == model->hosts.items[*owner].cluster;
    if (comes_before(model, host, *owner)) {
        *second = have_met ? *owner : HOST_NONE;
        *owner = host;
    } else if (have_met && comes_before(model, host, *second)) {
        *second = host;
    }
}

/* It migrates the slot and has no key of it: it answers ASK to everybody (protocol.md §9.4). */
static bool sends_on(const OpenSlotState *mark)
{
    return !mark->importing && mark->keys == 0;
}

/* The slots that a host is handing over in an atomic migration, while its writes are paused. */
static SlotsId paused_slots(const Model *model, HostId host)
{
    const Marks *marks = &model->cache->history.marks[MARK_PAUSED];
    for (uint32_t i = array_until(marks, model->state.seq); i-- > 0;) {
        if (marks->items[i].host == host) return (SlotsId)marks->items[i].value;
    }
    return SLOTS_EMPTY;
}

static void claim_slots(Model *model, HostId host, const uint64_t *slots)
{
    uint64_t sent_on[SLOT_COUNT / 64];
    memcpy(sent_on, bitpool_words(model->state.slots, paused_slots(model, host)), sizeof(sent_on));
    const OpenSlotStates *open = &model->state.hosts.items[host].open_slots;
    for (uint32_t i = 0; i < open->count; i++) {
        if (sends_on(&open->items[i])) bitset_add(sent_on, open->items[i].slot);
    }
    bool accepts = model->hosts.items[host].accepts;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        claim_slot(model, host, slot, accepts && !bitset_has(sent_on, slot));
    }
}

static uint64_t hash_of_claims(const Model *model)
{
    uint64_t hash = hash_u64(HASH_START, (uint64_t)model->hosts.count << 32 | model->cluster);
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        if (host->slots == SLOTS_EMPTY || host->is_apart) continue;
        hash = hash_u64(hash, (uint64_t)i << 33 | (uint64_t)host->slots << 1 | host->accepts);
        hash = hash_u64(hash, host->epoch << 17 | (uint64_t)host->cluster << 1 | is_given_up(host));
        hash = hash_u64(hash, paused_slots(model, (HostId)i));
        const OpenSlotStates *open = &model->state.hosts.items[i].open_slots;
        for (uint32_t k = 0; k < open->count; k++) {
            if (sends_on(&open->items[k])) hash = hash_u64(hash, open->items[k].slot);
        }
    }
    return hash;
}

void model_derive_slots(Model *model)
{
    uint64_t hash = hash_of_claims(model);
    if (hash != model->cache->claims_hash || model->cache->fresh) {
        memset(model->holder_host, 0xFF, sizeof(model->holder_host)); /* HOST_NONE */
        memset(model->owner_host, 0xFF, sizeof(model->owner_host));
        memset(model->second_host, 0xFF, sizeof(model->second_host));
        for (uint32_t i = 0; i < model->hosts.count; i++) {
            SlotsId slots = model->hosts.items[i].slots;
            if (slots == SLOTS_EMPTY || model->hosts.items[i].is_apart) continue;
            claim_slots(model, (HostId)i, bitpool_words(model->state.slots, slots));
        }
        model->cache->claims_hash = hash;
    }
    model->covered = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId holder = model->holder_host[slot];
        if (holder == HOST_NONE) continue;
        model->covered += model->state.hosts.items[holder].status == PROCESS_RUNNING;
    }
}

/* When the contest that stands at the model's moment began. */
static SimTime contested_since(const Model *model)
{
    const Marks *marks = &model->cache->history.marks[MARK_CONTESTED];
    uint32_t count = array_until(marks, model->state.seq);
    return count > 0 ? marks->items[count - 1].time : model->time;
}

void model_derive_contest(Model *model)
{
    Contest contest = {.a = HOST_NONE, .b = HOST_NONE};
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId a = model->owner_host[slot], b = model->second_host[slot];
        if (b == HOST_NONE) continue;
        if (contest.total++ == 0) {
            contest.a = a;
            contest.b = b;
            contest.first_slot = (uint16_t)slot;
        }
        if (contest.a == a && contest.b == b) contest.count++;
    }
    if (contest.total > 0) {
        contest.epoch_a = model->hosts.items[contest.a].epoch;
        contest.epoch_b = model->hosts.items[contest.b].epoch;
        contest.since = contested_since(model);
    }
    model->contest = contest;
}
