/* repair_loss.c -- what a repair loses: keys that an owner of slots had before and none has after, and
 * acknowledged writes by the ledger (protocol.md §10.5). Earlier losses do not count. */
#include "sim/analysis/diagnosis/repair.h"

#include "sim/analysis/branch/losses.h"
#include "sim/base/bitset.h"
#include "sim/base/hash.h"
#include "sim/world/service.h"

#include <stdlib.h>
#include <string.h>

#define LEDGER_RECORDS_MOST 500000 /* the ledger reads the whole trace */

static int by_hash(const void *a, const void *b)
{
    uint64_t first = ((const KeyMark *)a)->hash, second = ((const KeyMark *)b)->hash;
    return (first > second) - (first < second);
}

/* Of the copies of a key, the one that expires last comes first. */
static int by_hash_expiry(const void *a, const void *b)
{
    const KeyMark *first = a, *second = b;
    if (first->hash != second->hash) return by_hash(a, b);
    return (first->expire_s < second->expire_s) - (first->expire_s > second->expire_s);
}

static void sort_keys(KeyMarks *keys)
{
    if (keys->count > 1) qsort(keys->items, keys->count, sizeof(*keys->items), by_hash_expiry);
}

static bool has_outdated_claim(const Survey *survey, NodeId node)
{
    const uint64_t *slots = facts_slots(survey->facts, survey->nodes[node].slots);
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    while (slot < SLOT_COUNT && survey->newest[slot] == node)
        slot = bitset_next(slots, SLOT_COUNT, slot + 1);
    return slot < SLOT_COUNT;
}

/* A primary that has crashed counts until its slots have another owner. */
void holdings_read(Holdings *holdings, const Survey *survey)
{
    *holdings = (Holdings){0};
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        bool is_unheard_of = survey->witness == NODE_NONE && !member->has_process;
        bool holds_data = member->has_process ? member->is_primary : member->owned > 0;
        if (member->is_replaced || !(holds_data || is_unheard_of)) continue;
        sim_mark_keys(survey->facts->sim, member->host, NULL, &holdings->keys);
        if (!member->has_process) bitset_add(holdings->down, member->host);
        if (has_outdated_claim(survey, node)) bitset_add(holdings->stale, member->host);
    }
    sort_keys(&holdings->keys);
}

/* The keys that clients find: at the owner of their slot, or by ASK. */
static void read_served(const Trial *trial, const Service *service, KeyMarks *served)
{
    KeyMarks keys = {0};
    for (uint32_t i = 0; i < sim_host_count(trial->sim); i++) {
        array_clear(&keys);
        sim_mark_keys(trial->sim, (HostId)i, NULL, &keys);
        for (uint32_t k = 0; k < keys.count; k++) {
            uint16_t slot = keys.items[k].slot;
            if (service->owner[slot] == i || service->target[slot] == i)
                array_push(NULL, served, keys.items[k]);
        }
    }
    sort_keys(served);
    array_deinit(NULL, &keys);
}

static HostId find_replica(const Trial *trial, HostId primary)
{
    for (uint32_t i = 0; i < sim_host_count(trial->sim); i++) {
        Belief self;
        if (bitset_has(trial->hosts, i) &&
            sim_belief(trial->sim, (HostId)i, sim_host_node(trial->sim, (HostId)i), &self) &&
            self.primary == sim_host_node(trial->sim, primary))
            return (HostId)i;
    }
    return HOST_NONE;
}

/* Sets `keys`, and what a restart has to do with them. */
static void count_keys(const Trial *trial, const Holdings *holdings, Loss *loss)
{
    const KeyMarks *before = &holdings->keys;
    uint64_t losing[BITSET_WORDS_HOSTS] = {0}, keeping[BITSET_WORDS_HOSTS] = {0};
    KeyMarks after = {0};
    uint32_t at = 0;
    Service *service = mem_alloc(NULL, sizeof(*service));
    sim_service(trial->sim, trial->hosts, service);
    uint64_t base_ms = trace_header(sim_trace(trial->sim))->unix_base_ms;
    uint64_t now_s = (base_ms + sim_now(trial->sim) / SIM_MS) / 1000;
    read_served(trial, service, &after);
    for (uint32_t i = 0; i < before->count; i++) {
        const KeyMark *key = &before->items[i];
        if (key->expire_s <= now_s || (i > 0 && key->hash == before->items[i - 1].hash)) continue;
        while (at < after.count && after.items[at].hash < key->hash) at++;
        bool is_lost = at == after.count || after.items[at].hash != key->hash;
        HostId owner = service->owner[key->slot];
        loss->keys += is_lost;
        if (owner != HOST_NONE) bitset_add(is_lost ? losing : keeping, owner);
    }
    HostId owner = (HostId)bitset_next(losing, HOSTS_MAX, 0);
    if (bitset_count(losing, BITSET_WORDS_HOSTS) == 1 && bitset_has(holdings->down, owner)) {
        loss->restarted = owner;
        loss->replica = find_replica(trial, owner);
        loss->is_empty = !bitset_has(keeping, owner);
    }
    mem_free(NULL, service, sizeof(*service));
    array_deinit(NULL, &after);
}

static bool has_key(const KeyMarks *keys, const char *name)
{
    KeyMark mark = {.hash = hash_bytes(HASH_START, name, strlen(name))};
    return keys->count > 0 && bsearch(&mark, keys->items, keys->count, sizeof(mark), by_hash);
}

static uint32_t count_writes(const Trial *trial, const Holdings *before)
{
    uint64_t clients[BITSET_WORDS_HOSTS] = {0};
    uint32_t lost = 0;
    if (trace_count(sim_trace(trial->sim)) > LEDGER_RECORDS_MOST) return 0;
    for (uint32_t i = 1; i <= trial->workloads; i++) {
        if (sim_workload_weight(trial->sim, i) == 1 && trial_has_client(trial, i))
            bitset_add(clients, sim_workload_host(trial->sim, i));
    }
    if (bitset_count(clients, BITSET_WORDS_HOSTS) == 0) return 0;
    Ledger *ledger = ledger_create(NULL, LOSSES_MARGIN);
    ledger_limit(ledger, clients);
    losses_judge(ledger, trial->sim, trial->hosts);
    for (uint32_t i = 0; i < ledger_lost_count(ledger); i++) {
        const LostWrite *write = ledger_lost(ledger, i);
        bool was_held = write->by != HOST_NONE && bitset_has(before->stale, write->by) &&
                        has_key(&before->keys, ledger_key(ledger, write->key));
        lost += write->step >= trial->start || was_held;
    }
    ledger_destroy(ledger);
    return lost;
}

uint64_t loss_owners(const Trial *trial)
{
    Service *service = mem_alloc(NULL, sizeof(*service));
    sim_service(trial->sim, trial->hosts, service);
    uint64_t hash = hash_bytes(HASH_START, service->owner, sizeof(service->owner));
    mem_free(NULL, service, sizeof(*service));
    return hash;
}

Loss loss_measure(const Trial *trial, const Holdings *before)
{
    Loss loss = {.restarted = HOST_NONE, .replica = HOST_NONE};
    count_keys(trial, before, &loss);
    loss.writes = count_writes(trial, before);
    loss.owners = loss_owners(trial);
    return loss;
}

void loss_text(Loss loss, const TraceState *state, Text *out)
{
    if (loss.keys + loss.writes == 0) return;
    text_append(out, "This loses ");
    if (loss.keys > 0) text_append(out, "%u key%s", loss.keys, loss.keys == 1 ? "" : "s");
    if (loss.keys > 0 && loss.writes > 0) text_append(out, " and ");
    if (loss.writes > 0)
        text_append(out, "%u acknowledged write%s", loss.writes, loss.writes == 1 ? "" : "s");
    if (loss.restarted != HOST_NONE) {
        text_append(out, ": *%s* restarts %s", state->hosts.items[loss.restarted].name,
                    loss.is_empty ? "empty" : "without the keys");
    }
    if (loss.replica != HOST_NONE)
        text_append(out, ", and *%s* copies it", state->hosts.items[loss.replica].name);
    text_append(out, ".");
}
