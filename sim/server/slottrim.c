/* slottrim.c -- deletes the keys of slots that are elsewhere now (slottrim.h). */
#include "sim/server/slottrim.h"

#include "sim/server/server_inside.h"
#include "sim/store/journal.h"

#include <stdio.h>
#include <string.h>

#define SLOT_TRIMMED ((SimSpan)200)
#define TRIM_SIZE    (BITSET_WORDS(SLOT_COUNT) * sizeof(uint64_t))

void slottrim_add(Server *server, const uint64_t *slots)
{
    if (!server->trims) server->trims = mem_alloc(server->mem, TRIM_SIZE);
    for (uint32_t k = 0; k < BITSET_WORDS(SLOT_COUNT); k++) server->trims[k] |= slots[k];
}

void slottrim_add_strangers(Server *server, const uint64_t *slots)
{
    const Node *node = server->parts.node;
    const uint32_t *counts = keyspace_slot_counts(server->parts.keys);
    uint64_t found[BITSET_WORDS(SLOT_COUNT)] = {0};
    bool any = false;
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    for (; slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (counts[slot] == 0 || node->owner[slot] == node->self) continue;
        bitset_add(found, slot);
        any = true;
    }
    if (any) slottrim_add(server, found);
}

bool slottrim_has(const Server *server, const uint64_t *slots)
{
    bool any = false;
    for (uint32_t k = 0; server->trims && k < BITSET_WORDS(SLOT_COUNT); k++)
        any |= (server->trims[k] & slots[k]) != 0;
    return any;
}

bool slottrim_is_quiet(const Server *server)
{
    return !server->trims;
}

void slottrim_add_hidden(const Server *server, uint64_t *hidden)
{
    for (uint32_t k = 0; server->trims && k < BITSET_WORDS(SLOT_COUNT); k++)
        hidden[k] |= server->trims[k];
}

void slottrim_forget(Server *server)
{
    if (server->trims) mem_free(server->mem, server->trims, TRIM_SIZE);
    server->trims = NULL;
}

/* Each slot is detached as a whole, and a thread frees its keys. */
static void trim(Server *server, const uint64_t *slots)
{
    Keyspace *keys = server->parts.keys;
    Work before = *keyspace_work(keys);
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    bool aside = keyspace_free_aside(keys, true);
    for (; slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        keyspace_drop_slot(keys, (uint16_t)slot);
        server->extra_cost += SLOT_TRIMMED;
    }
    journal_commit(keys, KEY_DROPPED, 0);
    keyspace_free_aside(keys, aside);
    *keyspace_work(keys) = before;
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
    uint64_t now_ms = slottask_now_ms(server, env);
    if (!server->trims || (pause_now(server, now_ms) != PAUSE_OFF && !server_is_replica(server)))
        return;
    if (!server_is_replica(server)) {
        trim(server, server->trims);
        tell_replicas(server, server->trims, env);
    }
    slottrim_forget(server);
    slotkeys_hide(server);
}

/* --- TRIMSLOTS --- */

static bool refuse(const Request *request, const char *why)
{
    reply_error(&request->client->reply, "ERR %s", why);
    return false;
}

static bool check_trim(const Request *request, uint64_t *slots)
{
    const Node *node = request->server->parts.node;
    int64_t ranges;
    if (!slice_is(request->argv[1], "ranges")) return refuse(request, "missing ranges argument");
    if (!slice_integer(request->argv[2], &ranges))
        return refuse(request, "value is not an integer or out of range");
    if (ranges < 1 || ranges > SLOT_COUNT || request->argc != 3 + 2 * (uint64_t)ranges)
        return refuse(request, "invalid number of ranges");
    if (!slottask_read_slots(request, 3, slots)) return false;
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    for (; node_is_primary(node) && slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (node->owner[slot] != node->self) continue;
        reply_error(&request->client->reply, "ERR the slot %u is served by this node", slot);
        return false;
    }
    return true;
}

/* TRIMSLOTS RANGES count a b [a b ...]: a primary tells its replicas, and its append-only file, to do the same. */
void do_trimslots(Request *request)
{
    Server *server = request->server;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
    if (!server_in_cluster(server)) {
        reply_cluster_disabled(request);
        return;
    }
    if (!check_trim(request, slots)) return;
    trim(server, slots);
    request_also(request, request->argv, request->argc);
    reply_status(&request->client->reply, "OK");
}
