/* slottrim_cmd.c -- TRIMSLOTS and DEBUG ASM-TRIM-METHOD (slottrim.h). */
#include "sim/cluster/table/openslots.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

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
    /* While an AOF loads, allow TRIMSLOTS even on slots that this node owns: it can have imported them again later. */
    if (request->server->persist.is_loading) return true;
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    for (; node_is_primary(node) && slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (node->owner[slot] != node->self && openslots_peer(node, slot, true) == NODE_NONE)
            continue;
        reply_error(&request->client->reply, "ERR the slot %u is served by this node", slot);
        return false;
    }
    return true;
}

/* TRIMSLOTS RANGES count a b [a b ...] deletes the keys of these slots, and is propagated to replicas and the AOF. */
void do_trimslots(Request *request)
{
    Server *server = request->server;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
    if (!server_in_cluster(server)) {
        reply_cluster_disabled(request);
        return;
    }
    if (!check_trim(request, slots)) return;
    slottrim_start(server, slots, request->env);
    request_also(request, request->argv, request->argc);
    reply_status(&request->client->reply, "OK");
}

/* DEBUG ASM-TRIM-METHOD method [microseconds] */
void debug_trim_method(Request *request)
{
    static const char *const names[] = {[TRIM_DEFAULT] = "default",
                                        [TRIM_NONE] = "none",
                                        [TRIM_BACKGROUND] = "bg",
                                        [TRIM_ACTIVE] = "active"};
    uint32_t method = 0;
    int64_t delay_us;
    while (method < ARRAY_LENGTH(names) && !slice_is(request->argv[2], names[method])) method++;
    /* Like atoi, as in Redis: an invalid number is 0. */
    if (request->argc != 4 || !slice_integer(request->argv[3], &delay_us)) delay_us = 0;
    if (!rule_on(request->env->rules, RULE_SLOT_IMPORT)) {
        reply_wrong_form(request);
    } else if (!server_in_cluster(request->server)) {
        reply_cluster_disabled(request);
    } else if (method == ARRAY_LENGTH(names)) {
        refuse(request, "the trim method must be default, none, bg or active");
    } else {
        slottrim_set_method(request->server, (TrimMethod)method, (int32_t)delay_us, request->env);
        reply_status(&request->client->reply, "OK");
    }
}
