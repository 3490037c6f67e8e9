/* slottrim.c -- deletes the keys of slots that are elsewhere now (slottrim.h). */
#include "sim/server/migration/slottrim.h"

#include "sim/cluster/log/serverlog.h"
#include "sim/server/server_internal.h"
#include "sim/store/journal.h"
#include "sim/store/provenance/provenance.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define SLOT_TRIMMED ((SimSpan)200)
#define KEY_TRIMMED  ((SimSpan)1000) /* estimated */
#define CYCLE_TIME   (25 * SIM_MS)   /* of an active trim, in each tick */
#define CYCLE_KEYS   32              /* it checks the time after so many keys */
#define WORD_COUNT   BITSET_WORDS(SLOT_COUNT)

typedef struct TrimJob {
    uint64_t slots[WORD_COUNT];
} TrimJob;

struct SlotTrims {
    TrimJob pending;
    ARRAY_OF(TrimJob) active;   /* the first one runs */
    uint64_t slots[WORD_COUNT]; /* of all these */
    bool has_pending, blocks_primary;
    TrimMethod method;
    int32_t key_delay_us;
    uint64_t started, completed, cancelled; /* active trims */
    uint64_t job_keys, job_trimmed;         /* of the latest one */
};

static SlotTrims *trims_of(Server *server)
{
    if (!server->trims) server->trims = mem_alloc(server->mem, sizeof(SlotTrims));
    return server->trims;
}

void slottrim_deinit(Server *server)
{
    if (!server->trims) return;
    keyspace_set_trimmed(server->parts.keys, NULL);
    array_deinit(server->mem, &server->trims->active);
    mem_free(server->mem, server->trims, sizeof(SlotTrims));
    server->trims = NULL;
}

static void add_slots(uint64_t *to, const uint64_t *slots)
{
    for (uint32_t k = 0; k < WORD_COUNT; k++) to[k] |= slots[k];
}

/* After each change of the jobs. */
static void update_slots(Server *server)
{
    SlotTrims *trims = server->trims;
    memcpy(trims->slots, trims->pending.slots, sizeof(trims->slots));
    for (uint32_t i = 0; i < trims->active.count; i++)
        add_slots(trims->slots, trims->active.items[i].slots);
    keyspace_set_trimmed(server->parts.keys, slottrim_is_quiet(server) ? NULL : trims->slots);
    slotkeys_hide(server);
}

static void log_slots(const Server *server, const char *event, const uint64_t *slots,
                      const NodeEnv *env)
{
    Text ranges = {.mem = server->mem};
    if (!serverlog_wants(env, LL_NOTICE)) return;
    slotkeys_append_ranges(slots, &ranges);
    serverlog_write(env, LL_NOTICE, "%s: %u keys in slots %.100s", event,
                    slotkeys_count(server, slots), text_chars(&ranges));
    text_deinit(&ranges);
}

/* --- queries --- */

bool slottrim_has(const Server *server, const uint64_t *slots)
{
    if (slottrim_is_quiet(server)) return false;
    for (uint32_t k = 0; k < WORD_COUNT; k++)
        if (server->trims->slots[k] & slots[k]) return true;
    return false;
}

bool slottrim_has_all(const Server *server, const uint64_t *slots)
{
    if (slottrim_is_quiet(server)) return false;
    for (uint32_t k = 0; k < WORD_COUNT; k++)
        if (slots[k] & ~server->trims->slots[k]) return false;
    return true;
}

bool slottrim_is_quiet(const Server *server)
{
    return !server->trims || (!server->trims->has_pending && server->trims->active.count == 0);
}

bool slottrim_blocks_primary(const Server *server)
{
    const ToldTask *task = server->slottasks.told;
    return task && task->is_import && task->state < TASK_FAILED &&
           slottrim_has(server, task->slots);
}

void slottrim_add_hidden(const Server *server, uint64_t *hidden)
{
    if (server->trims) add_slots(hidden, server->trims->slots);
}

void slottrim_append_info(const Server *server, Text *out)
{
    static const SlotTrims none;
    const SlotTrims *trims = server->trims ? server->trims : &none;
    const struct {
        const char *name;
        uint64_t value;
    } fields[] = {
        {"active_trim_running", trims->active.count},
        {"active_trim_current_job_keys", trims->job_keys},
        {"active_trim_current_job_trimmed", trims->job_trimmed},
        {"stats_active_trim_started", trims->started},
        {"stats_active_trim_completed", trims->completed},
        {"stats_active_trim_cancelled", trims->cancelled},
    };
    for (uint32_t i = 0; i < ARRAY_LENGTH(fields); i++)
        text_append(out, "cluster_slot_migration_%s:%" PRIu64 "\r\n", fields[i].name,
                    fields[i].value);
}

/* --- active trims --- */

static void start_first_job(Server *server, const NodeEnv *env)
{
    SlotTrims *trims = server->trims;
    trims->started++;
    trims->job_keys = slotkeys_count(server, trims->active.items[0].slots);
    trims->job_trimmed = 0;
    log_slots(server, "Active trim", trims->active.items[0].slots, env);
}

/* No client can read the keys again, so their writes count as dropped from now on. */
static void add_job(Server *server, const uint64_t *slots, const NodeEnv *env)
{
    Keyspace *keys = server->parts.keys;
    TrimJob job;
    memcpy(job.slots, slots, sizeof(job.slots));
    for (uint16_t slot = 0; keyspace_origin(keys)->provenance && slot < SLOT_COUNT; slot++) {
        const Key *key = bitset_has(slots, slot) ? keyspace_first_of_slot(keys, slot) : NULL;
        for (; key; key = key->slot_next) provenance_remove(keys, key, KEY_DROPPED);
    }
    array_push(server->mem, &server->trims->active, job);
    if (server->trims->active.count == 1) start_first_job(server, env);
    update_slots(server);
}

static SimSpan key_cost(const SlotTrims *trims)
{
    return KEY_TRIMMED + (trims->key_delay_us > 0 ? (SimSpan)trims->key_delay_us * SIM_US : 0);
}

/* Returns the number of deleted keys. */
static uint64_t delete_keys(Server *server, uint16_t slot, uint64_t count_max)
{
    Keyspace *keys = server->parts.keys;
    uint64_t count = 0;
    bool aside = keyspace_free_aside(keys, server->parts.node->cfg.lazy_server_del);
    for (; count < count_max && keyspace_first_of_slot(keys, slot); count++)
        keyspace_remove(keys, keyspace_first_of_slot(keys, slot));
    keyspace_free_aside(keys, aside);
    if (count == 0) return 0;
    journal_commit(keys, KEY_DROPPED, 0);
    tracking_on_changes(server);
    if (bitset_has(server->trims->active.items[0].slots, slot)) server->trims->job_trimmed += count;
    server->cron_cost += count * key_cost(server->trims);
    return count;
}

static bool is_paused(const Server *server, const NodeEnv *env)
{
    return pause_now(server, slottask_now_ms(server, env)) != PAUSE_OFF;
}

void slottrim_on_cron(Server *server, NodeEnv *env)
{
    SlotTrims *trims = server->trims;
    if (!trims || trims->active.count == 0 || trims->key_delay_us < 0 || is_paused(server, env))
        return;
    const uint64_t *slots = trims->active.items[0].slots;
    uint64_t budget = (CYCLE_TIME / (key_cost(trims) * CYCLE_KEYS) + 1) * CYCLE_KEYS;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        budget -= delete_keys(server, (uint16_t)slot, budget);
        if (budget == 0) return;
    }
    SERVER_LOG(env, LL_NOTICE, "Active trim has deleted %" PRIu64 " keys", trims->job_trimmed);
    trims->completed++;
    array_remove(&trims->active, 0);
    if (trims->active.count > 0) start_first_job(server, env);
    update_slots(server);
}

void slottrim_before_command(const Request *request)
{
    Server *server = request->server;
    SlotTrims *trims = server->trims;
    if (!trims || trims->active.count == 0) return;
    uint32_t slot = slotkeys_slot_of(server, request->row, request->argv, request->argc);
    for (uint32_t i = 0; slot < SLOT_COUNT && i < trims->active.count; i++) {
        if (!bitset_has(trims->active.items[i].slots, slot)) continue;
        delete_keys(server, (uint16_t)slot, UINT64_MAX);
        bitset_remove(trims->active.items[i].slots, slot);
        update_slots(server);
    }
}

/* --- starting and cancelling --- */

/* Each slot is detached as a whole, and a thread frees its keys. */
static void detach_slots(Server *server, const uint64_t *slots)
{
    Keyspace *keys = server->parts.keys;
    Work before = *keyspace_work(keys);
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    bool aside = keyspace_free_aside(keys, !server->persist.is_loading);
    for (; slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        keyspace_drop_slot(keys, (uint16_t)slot);
        server->extra_cost += SLOT_TRIMMED;
    }
    journal_commit(keys, KEY_DROPPED, 0);
    keyspace_free_aside(keys, aside);
    *keyspace_work(keys) = before;
}

void slottrim_start(Server *server, const uint64_t *slots, const NodeEnv *env)
{
    TrimMethod method = trims_of(server)->method;
    if (server->persist.is_loading) {
        detach_slots(server, slots);
    } else if (method == TRIM_NONE) {
        return;
    } else if (method == TRIM_ACTIVE || server->tracking.clients > 0) {
        add_job(server, slots, env);
    } else {
        log_slots(server, "Background trim", slots, env);
        detach_slots(server, slots);
    }
}

void slottrim_add(Server *server, const uint64_t *slots)
{
    add_slots(trims_of(server)->pending.slots, slots);
    server->trims->has_pending = true;
    update_slots(server);
}

void slottrim_add_strangers(Server *server, const uint64_t *slots, const NodeEnv *env)
{
    const Node *node = server->parts.node;
    const uint32_t *counts = keyspace_slot_counts(server->parts.keys);
    uint64_t found[WORD_COUNT] = {0};
    bool any = false;
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    for (; slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (counts[slot] == 0 || node->owner[slot] == node->self) continue;
        if (server->trims && bitset_has(server->trims->slots, slot)) continue;
        bitset_add(found, slot);
        any = true;
    }
    if (!any) return;
    log_slots(server, "Detected keys in slots that do not belong here. Scheduling trim", found,
              env);
    slottrim_add(server, found);
}

void slottrim_cancel_pending(Server *server)
{
    if (slottrim_is_quiet(server)) return;
    server->trims->pending = (TrimJob){0};
    server->trims->has_pending = false;
    update_slots(server);
}

void slottrim_cancel(Server *server, const NodeEnv *env)
{
    SlotTrims *trims = server->trims;
    slottrim_cancel_pending(server);
    if (slottrim_is_quiet(server)) return;
    SERVER_LOG(env, LL_NOTICE, "Active trims cancelled: %u", trims->active.count);
    trims->cancelled += trims->active.count;
    trims->completed++; /* Redis counts the running one twice */
    array_clear(&trims->active);
    update_slots(server);
}

/* After the method `none`, the keys of all slots of other nodes are deleted. */
void slottrim_set_method(Server *server, TrimMethod method, int32_t key_delay_us, NodeEnv *env)
{
    SlotTrims *trims = trims_of(server);
    const Node *node = server->parts.node;
    if (trims->method == TRIM_NONE && method != TRIM_NONE) {
        uint64_t others[WORD_COUNT] = {0};
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
            if (node->owner[slot] != node->self) bitset_add(others, slot);
        slotkeys_drop(server, others, env);
    }
    trims->method = method;
    trims->key_delay_us = key_delay_us;
}

/* TRIMSLOTS RANGES count a b [a b ...] */
static void tell_replicas(Server *server, const uint64_t *slots, NodeEnv *env)
{
    Text digits = {.mem = server->mem}, stream = {.mem = server->mem};
    Slices words = {0};
    uint32_t ranges = 0, first = bitset_next(slots, SLOT_COUNT, 0);
    for (; first < SLOT_COUNT; ranges++) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        text_append(&digits, "%u %u ", first, end - 1);
        first = bitset_next(slots, SLOT_COUNT, end);
    }
    char count[16];
    snprintf(count, sizeof(count), "%u", ranges);
    array_push(server->mem, &words, slice_of("TRIMSLOTS"));
    array_push(server->mem, &words, slice_of("RANGES"));
    array_push(server->mem, &words, slice_of(count));
    for (const char *at = text_chars(&digits); *at; at += strcspn(at, " ") + 1)
        array_push(server->mem, &words, ((Slice){at, (uint32_t)strcspn(at, " ")}));
    resp_request(&stream, words.items, words.count);
    server_propagate(server, &stream, 1, false, env);
    array_deinit(server->mem, &words);
    text_deinit(&digits);
    text_deinit(&stream);
}

void slottrim_before_sleep(Server *server, NodeEnv *env)
{
    SlotTrims *trims = server->trims;
    if (!trims) return;
    bool blocks = slottrim_blocks_primary(server);
    if (blocks && !trims->blocks_primary)
        SERVER_LOG(env, LL_WARNING, "Blocking master client until trim job is done");
    if (!blocks && trims->blocks_primary)
        SERVER_LOG(env, LL_NOTICE, "Unblocking master client after active trim");
    trims->blocks_primary = blocks;
    if (!trims->has_pending || trims->method == TRIM_NONE) return;
    if (!server_is_replica(server)) {
        if (is_paused(server, env)) return;
        slottrim_start(server, trims->pending.slots, env);
        tell_replicas(server, trims->pending.slots, env);
    }
    slottrim_cancel_pending(server);
}
