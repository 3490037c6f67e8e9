/* slottask_cmd.c -- CLUSTER MIGRATION, and what DEBUG does to its tasks (slottask.h). Errors are those of Redis
 * 8.6.2. */
#include "sim/server/server_internal.h"

#include <string.h>

#define TWICE UINT32_MAX /* two ranges begin there */

static bool refuse(const Request *request, const char *why)
{
    reply_error(&request->client->reply, "ERR %s", why);
    return false;
}

static bool refuse_arity(const Request *request)
{
    reply_arity(&request->client->reply, request->row->name);
    return false;
}

/* --- slots --- */

static bool read_slot(const Request *request, uint32_t at, uint32_t *slot)
{
    int64_t number;
    bool fits = slice_integer(request->argv[at], &number) && number >= 0 && number < SLOT_COUNT;
    *slot = fits ? (uint32_t)number : 0;
    return fits || refuse(request, "Invalid or out of range slot");
}

/* Ranges in the order of their first slots: each must begin behind the one before. */
static bool add_ranges(const Request *request, const uint64_t *firsts, const uint32_t *lasts,
                       uint64_t *slots)
{
    uint32_t low = bitset_next(firsts, SLOT_COUNT, 0);
    for (; low < SLOT_COUNT; low = bitset_next(firsts, SLOT_COUNT, low + 1)) {
        uint32_t high = lasts[low];
        if (high == TWICE || bitset_has(slots, low)) {
            reply_error(&request->client->reply, "ERR Slot %u specified multiple times", low);
            return false;
        }
        if (low > high) {
            reply_error(&request->client->reply,
                        "ERR start slot number %u is greater than end slot number %u", low, high);
            return false;
        }
        bitset_add_range(slots, low, high + 1);
    }
    return true;
}

bool slottask_read_slots(const Request *request, uint32_t first, uint64_t *slots)
{
    uint64_t firsts[BITSET_WORDS(SLOT_COUNT)] = {0};
    Mem *mem = request->server->mem;
    uint32_t low, high, *lasts = mem_alloc(mem, SLOT_COUNT * sizeof(*lasts));
    bool fits = true;
    for (uint32_t at = first; fits && at + 1 < request->argc; at += 2) {
        fits = read_slot(request, at, &low) && read_slot(request, at + 1, &high);
        if (!fits) break;
        lasts[low] = bitset_has(firsts, low) ? TWICE : high;
        bitset_add(firsts, low);
    }
    fits = fits && add_ranges(request, firsts, lasts, slots);
    mem_free(mem, lasts, SLOT_COUNT * sizeof(*lasts));
    return fits;
}

/* The range of `slots` that holds this one. */
static void append_range(const uint64_t *slots, uint32_t slot, Text *out)
{
    uint32_t low = slot, high = slot;
    while (low > 0 && bitset_has(slots, low - 1)) low--;
    while (high + 1 < SLOT_COUNT && bitset_has(slots, high + 1)) high++;
    text_append(out, "%u-%u", low, high);
}

NodeId slottask_check(const Server *server, const uint64_t *slots, const SlotTask *own, Text *why)
{
    const Node *node = server->parts.node;
    const SlotTask *task = server->slottasks.active;
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    NodeId source = node->owner[slot];
    const char *problem = NULL;
    if (!node_is_primary(node)) problem = "slot migration not allowed on replica.";
    else if (node->open_slots.count > 0)
        problem = "all slot states must be STABLE to start a slot migration task.";
    for (; !problem && slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (task && task != own && task->is_import && bitset_has(task->slots, slot)) {
            text_append(why, "overlapping import exists for slot range: ");
            append_range(slots, slot, why);
            return NODE_NONE;
        }
        if (node->owner[slot] == NODE_NONE) {
            text_append(why, "slot has no owner: %u", slot);
            return NODE_NONE;
        }
        if (node->owner[slot] != source) problem = "slots belong to different source nodes";
    }
    if (problem) text_append(why, "%s", problem);
    return problem ? NODE_NONE : source;
}

/* --- IMPORT --- */

static void begin(const Request *request, const uint64_t *slots, NodeId source)
{
    static const char digits[] = "0123456789abcdef";
    SlotTask *task = slottask_create(request->server, true, slots, request->env);
    for (uint32_t i = 0; i < NODE_ID_SIZE; i++)
        task->id[i] = digits[rng_below(request->env->rng, 16)];
    task->source = source;
    task->dest = request->server->parts.node->self;
    reply_bulk(&request->client->reply, (Slice){task->id, NODE_ID_SIZE});
}

static void import(const Request *request)
{
    Server *server = request->server;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
    Text why = {.mem = server->mem};
    SlotTask *task = server->slottasks.active;
    if (request->argc < 5 || request->argc % 2 == 0) {
        refuse_arity(request);
        return;
    }
    if (!slottask_read_slots(request, 3, slots)) return;
    NodeId source = slottask_check(server, slots, NULL, &why);
    if (source == server->parts.node->self)
        text_append(&why, "this node is already the owner of the slot range");
    else if (source != NODE_NONE && task && task->state != TASK_FAILED)
        text_append(&why, "another ASM task is already in progress");
    if (why.size > 0) {
        refuse(request, text_chars(&why));
    } else {
        if (task) slottask_cancel(server, task, "new import requested", request->env);
        begin(request, slots, source);
    }
    text_deinit(&why);
}

/* --- STATUS and CANCEL --- */

/* ID id | ALL; all: no characters. */
static bool read_which(const Request *request, Slice *id)
{
    Slice word = request->argv[3];
    bool names = slice_is(word, "id"), all = slice_is(word, "all");
    if (request->argc > 5) return refuse_arity(request);
    if (!names && !all) return refuse(request, "unknown argument");
    if (request->argc != (names ? 5 : 4)) return refuse_arity(request);
    *id = (Slice){0};
    if (!all) *id = request->argv[4];
    if (names && id->size == 0) id->chars = "";
    return true;
}

static void cancel(const Request *request, Slice id)
{
    SlotTask *task = request->server->slottasks.active;
    bool any = task && slottask_is_named(task, id);
    if (any) slottask_cancel(request->server, task, "user request", request->env);
    reply_integer(&request->client->reply, any);
}

void cluster_migration(Request *request)
{
    Slice id, word = request->argv[2];
    if (!server_in_cluster(request->server)) reply_cluster_disabled(request);
    else if (slice_is(word, "import")) import(request);
    else if (slice_is(word, "status")) {
        if (read_which(request, &id)) slottask_reply_status(request, id);
    } else if (slice_is(word, "cancel")) {
        if (read_which(request, &id)) cancel(request, id);
    } else refuse(request, "unknown argument");
}

/* --- others --- */

/* CLUSTER SETSLOT of a slot that is on its way, or whose keys are still to be deleted. */
bool slottask_refuses_setslot(const Request *request)
{
    const Server *server = request->server;
    const SlotTask *task = server->slottasks.active;
    int64_t slot;
    if ((!task && !server->trims) || !slice_is(request->argv[1], "setslot")) return false;
    if (!slice_integer(request->argv[2], &slot) || slot < 0 || slot >= SLOT_COUNT) return false;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
    bitset_add(slots, (uint32_t)slot);
    bool is_moving = task && bitset_has(task->slots, (uint32_t)slot);
    if (is_moving)
        reply_error(&request->client->reply,
                    "ERR Slot %d is currently in an active atomic slot migration. CLUSTER SETSLOT "
                    "cannot be used at this time. To perform a legacy slot migration instead, "
                    "first cancel the ongoing task with CLUSTER MIGRATION CANCEL",
                    (int)slot);
    else if (slottrim_has(server, slots))
        reply_error(&request->client->reply,
                    "ERR There is a pending trim job for slot %d; retry "
                    "CLUSTER SETSLOT when that has finished",
                    (int)slot);
    else return false;
    return true;
}

/* DEBUG ASM-FAILPOINT channel state: a task fails there. With two empty words none does. */
void debug_failpoint(Request *request)
{
    static const char *const channels[] = {
        [POINT_IMPORT_MAIN] = "import-main-channel",
        [POINT_IMPORT_RDB] = "import-rdb-channel",
        [POINT_MIGRATE_MAIN] = "migrate-main-channel",
        [POINT_MIGRATE_RDB] = "migrate-rdb-channel",
    };
    SlotTasks *tasks = &request->server->slottasks;
    uint32_t channel = POINT_NONE + 1, state = 0;
    tasks->fail_channel = POINT_NONE;
    if (request->argv[2].size > 0 || request->argv[3].size > 0) {
        while (channel < ARRAY_LENGTH(channels) && !slice_is(request->argv[2], channels[channel]))
            channel++;
        while (state < TASK_STATE_COUNT && !slice_is(request->argv[3], slottask_words[state]))
            state++;
        if (channel == ARRAY_LENGTH(channels) || state == TASK_STATE_COUNT) {
            refuse(request, "Failed to set ASM fail point");
            return;
        }
        tasks->fail_channel = (TaskPoint)channel;
        tasks->fail_state = (SlotTaskState)state;
    }
    reply_status(&request->client->reply, "OK");
}
