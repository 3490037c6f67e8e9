/* next_commands.c -- see next_commands.h. */
#include "viz/panels/dock/next_commands.h"

#include "sim/trace/record.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/request.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOOKED_AT 20000u /* commands, for the members */

#define KEYS_UNKNOWN UINT32_MAX

/* For each slot, in this order. LIST and KEYS take turns until no key is left. */
typedef enum Turn {
    TURN_IMPORTING,
    TURN_MIGRATING,
    TURN_LIST,
    TURN_KEYS,
    TURN_TARGET, /* SETSLOT NODE at the target, at the source, at each other primary */
    TURN_SOURCE,
    TURN_OTHERS
} Turn;

typedef struct Walk {
    const Model *model;
    uint32_t range; /* of the plan; and the slot in it */
    uint16_t slot;
    Turn turn;
    uint32_t other; /* which of the others is next */
    uint32_t keys;  /* still at the source, and in no MIGRATE; KEYS_UNKNOWN: the slot is not open */
    char at_once[8]; /* so many keys are asked for; "" not known yet */
    uint32_t listed; /* of the next MIGRATE, with their names; 0: they have not been listed yet */
    char names[NEXT_LINE];
    uint32_t other_count;
    HostId others[HOSTS_MAX];
} Walk;

/* --- what has been sent --- */

static bool is_command(const Model *model, const IndexEntry *entry, TraceRecord *record)
{
    if (entry->is_end) return false;
    trace_get(model->trace, entry->seq, record);
    return record->type == TRACE_CALL_SENT;
}

static bool is_replica(const Model *model, HostId host)
{
    NodeId node = model->state.hosts.items[host].node;
    return node != NODE_NONE && (state_belief(&model->state, host, node)->flags & FLAG_REPLICA);
}

/* It has asked all members for their view, in the order in which it will tell them of a slot. */
static void find_others(Walk *walk, const RunIndex *index)
{
    const Model *model = walk->model;
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    uint32_t at = array_until(&index->orders, model->operation.seq);
    uint32_t end = array_until(&index->orders, model->state.seq);
    const PlannedRange *range = &model->operation.plan.items[walk->range];
    walk->other_count = 0;
    for (uint32_t n = 0; at < end && n < LOOKED_AT; at++, n++) {
        TraceRecord record;
        if (!is_command(model, &index->orders.items[at], &record)) continue;
        TraceText word = request_word(record.u.CALL_SENT.command, 1);
        if (request_is_word(word, "setslot")) return;
        bool is_new = request_is_word(word, "nodes") && record.host < model->state.hosts.count &&
                      !bitset_has(seen, record.host);
        if (!is_new) continue;
        bitset_add(seen, record.host);
        bool is_other = record.host != range->from && record.host != range->to;
        if (is_other && !is_replica(model, record.host))
            walk->others[walk->other_count++] = record.host;
    }
}

static bool find_slot(Walk *walk, uint16_t slot)
{
    const OperationModel *operation = &walk->model->operation;
    for (uint32_t i = 0; i < operation->plan.count; i++) {
        const PlannedRange *range = &operation->plan.items[i];
        if (slot < range->first || slot > range->last) continue;
        walk->range = i;
        walk->slot = slot;
        return true;
    }
    return false;
}

static uint32_t keys_at_source(const Model *model, uint16_t slot)
{
    OpenSlotModel open;
    return model_slot_is_open(model, slot, HOST_NONE, &open) ? open.source_keys : 0;
}

/* The reply to a command that was sent; false: there is none yet. */
static bool find_reply(const Model *model, const RunIndex *index, uint32_t sent, TraceRecord *reply)
{
    const IndexEntry *command = &index->orders.items[sent];
    uint32_t end = array_until(&index->orders, model->state.seq);
    for (uint32_t i = sent + 1; i < end; i++) {
        if (!index->orders.items[i].is_end || index->orders.items[i].call != command->call)
            continue;
        trace_get(model->trace, index->orders.items[i].seq, reply);
        return true;
    }
    return false;
}

/* "*2\n  $a\n  $b": the names behind each other. Returns how many there are. */
static uint32_t read_names(TraceText reply, char names[NEXT_LINE])
{
    Text text = {0};
    text_append_bytes(&text, reply.chars, reply.size);
    const char *at = text_chars(&text);
    uint32_t count = *at == '*' ? (uint32_t)strtoul(at + 1, NULL, 10) : 0;
    names[0] = '\0';
    while ((at = strchr(at, '$')) != NULL) {
        size_t size = strcspn(++at, "\n"), used = strlen(names);
        if (used + size + 2 > NEXT_LINE) break;
        snprintf(names + used, NEXT_LINE - used, "%s%.*s", used ? " " : "", (int)size, at);
    }
    text_deinit(&text);
    return count;
}

/* After GETKEYSINSLOT the keys are known, or there are none. */
static void after_list(Walk *walk, const RunIndex *index, uint32_t sent)
{
    TraceRecord reply;
    if (find_reply(walk->model, index, sent, &reply))
        walk->listed = walk->keys = read_names(reply.u.CALL_REPLIED.reply, walk->names);
    walk->turn = walk->keys > 0 ? TURN_KEYS : TURN_TARGET;
}

/* How many keys a MIGRATE carries that has not been answered. */
static uint32_t keys_under_way(const Model *model, const RunIndex *index, uint32_t sent,
                               TraceText command)
{
    TraceRecord reply;
    uint32_t words = 0, first = 0;
    for (; request_word(command, words).size > 0 || words < 4; words++) {
        if (request_is_word(request_word(command, words), "keys")) first = words + 1;
    }
    uint32_t count = first > 0 ? words - first : 1;
    return find_reply(model, index, sent, &reply) ? 0 : count;
}

static void after_node(Walk *walk, HostId told)
{
    const PlannedRange *range = &walk->model->operation.plan.items[walk->range];
    walk->turn = told == range->to ? TURN_SOURCE : TURN_OTHERS;
    for (uint32_t i = 0; i < walk->other_count; i++) {
        if (walk->others[i] == told) walk->other = i + 1;
    }
}

/* What it has sent last decides what comes next. False: no command of its plan was the last one. */
static bool follow_last(Walk *walk, const RunIndex *index)
{
    const Model *model = walk->model;
    uint32_t at = array_until(&index->orders, model->state.seq);
    uint32_t first = array_until(&index->orders, model->operation.seq), under_way = 0;
    bool has_migrated = false;
    while (at-- > first) {
        TraceRecord record;
        if (!is_command(model, &index->orders.items[at], &record)) continue;
        TraceText command = record.u.CALL_SENT.command, verb = request_word(command, 1);
        if (request_is_word(request_word(command, 0), "migrate")) {
            has_migrated = true; /* of which slot the command before tells */
            under_way = keys_under_way(model, index, at, command);
            continue;
        }
        bool is_list = request_is_word(verb, "getkeysinslot");
        if (!is_list && !request_is_word(verb, "setslot")) return false;
        char number[8], word[16];
        TraceText slot = request_word(command, 2), last = request_word(command, 3);
        snprintf(number, sizeof(number), "%.*s", (int)slot.size, slot.chars);
        snprintf(word, sizeof(word), "%.*s", (int)last.size, last.chars);
        if (!find_slot(walk, (uint16_t)strtoul(number, NULL, 10))) return false;
        uint32_t keys = keys_at_source(model, walk->slot);
        walk->keys = keys > under_way ? keys - under_way : 0;
        find_others(walk, index);
        if (is_list) {
            snprintf(walk->at_once, sizeof(walk->at_once), "%.7s", word);
            if (has_migrated) walk->turn = TURN_LIST;
            else after_list(walk, index, at);
        } else if (request_is_word(last, "importing")) {
            walk->turn = TURN_MIGRATING;
        } else if (request_is_word(last, "migrating")) {
            walk->turn = TURN_LIST;
        } else {
            after_node(walk, record.host);
        }
        return true;
    }
    return false;
}

/* --- what follows --- */

static void write_setslot(const Walk *walk, const char *word, HostId peer, NextCommand *out)
{
    snprintf(out->line, NEXT_LINE, "CLUSTER SETSLOT %u %s %s", walk->slot, word,
             panel_host(walk->model, peer));
}

/* The next slot of the plan; false: this was the last one. */
static bool next_slot(Walk *walk)
{
    const OperationModel *operation = &walk->model->operation;
    if (walk->slot == operation->plan.items[walk->range].last) {
        if (walk->range + 1 == operation->plan.count) return false;
        walk->range++;
        walk->slot = operation->plan.items[walk->range].first;
    } else {
        walk->slot++;
    }
    walk->turn = TURN_IMPORTING;
    walk->other = 0;
    walk->keys = KEYS_UNKNOWN;
    return true;
}

/* Keys that have been listed are named. The others are one row, for however many turns. */
static Turn write_keys(Walk *walk, const char *target, NextCommand *out)
{
    if (walk->listed > 0) {
        snprintf(out->line, NEXT_LINE, "MIGRATE %.20s %.120s", target, walk->names);
        uint32_t keys = keys_at_source(walk->model, walk->slot);
        walk->keys = keys > walk->listed ? keys - walk->listed : 0;
        walk->listed = 0;
        return TURN_LIST;
    }
    snprintf(out->line, NEXT_LINE, "MIGRATE %.20s ...", target);
    snprintf(out->note, sizeof(out->note),
             walk->keys == KEYS_UNKNOWN ? "if it has keys" : "until no key is left");
    return TURN_TARGET;
}

/* Writes one command and goes on to the one after it. */
static bool take_turn(Walk *walk, NextCommand *out)
{
    if (walk->turn == TURN_OTHERS && walk->other >= walk->other_count && !next_slot(walk))
        return false;
    const PlannedRange *range = &walk->model->operation.plan.items[walk->range];
    Turn next = walk->turn + 1;
    *out = (NextCommand){.host = range->from};
    switch (walk->turn) {
    case TURN_IMPORTING:
        out->host = range->to;
        write_setslot(walk, "IMPORTING", range->from, out);
        break;
    case TURN_MIGRATING: write_setslot(walk, "MIGRATING", range->to, out); break;
    case TURN_LIST:
        snprintf(out->line, NEXT_LINE, "CLUSTER GETKEYSINSLOT %u %s", walk->slot, walk->at_once);
        if (walk->keys == 0) next = TURN_TARGET;
        break;
    case TURN_KEYS: next = write_keys(walk, panel_host(walk->model, range->to), out); break;
    case TURN_TARGET:
        out->host = range->to;
        write_setslot(walk, "NODE", range->to, out);
        break;
    case TURN_SOURCE: write_setslot(walk, "NODE", range->to, out); break;
    case TURN_OTHERS:
        out->host = walk->others[walk->other++];
        write_setslot(walk, "NODE", range->to, out);
        next = TURN_OTHERS;
        break;
    }
    walk->turn = next;
    return true;
}

uint32_t next_commands(const Model *model, const RunIndex *index, uint32_t most, NextCommand *out)
{
    const OperationModel *operation = &model->operation;
    uint32_t count = 0;
    if (!index || operation->seq == 0 || operation->ended || operation->plan.count == 0) return 0;
    Walk walk = {.model = model, .slot = operation->plan.items[0].first, .keys = KEYS_UNKNOWN};
    if (!follow_last(&walk, index)) walk.turn = TURN_IMPORTING, find_others(&walk, index);
    while (count < most && count < NEXT_MAX && take_turn(&walk, &out[count])) count++;
    return count;
}
