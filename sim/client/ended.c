/* ended.c -- what the world is told of operations that have ended (workload.h): each key that was to be
 * written, since every write is judged by itself afterwards, and each read.
 *
 * An MSET or DEL of several keys is one operation. So each of its parts says first how many of the
 * writes that follow belong to it, and how many other parts are still to come. */
#include "sim/client/workload_internal.h"

#include <string.h>

#define VALUE_TOLD                                                                                 \
    12u /* bytes: words for people are short, and a workload's own values say nothing */

void workload_put_text(Workload *workload, WorkloadEffect effect, Slice text)
{
    WorkloadEffects *effects = &workload->effects;
    effect.text = effects->texts.size;
    effect.text_size = text.size;
    text_append_bytes(&effects->texts, text.chars, text.size);
    array_push(workload->mem, &effects->items, effect);
}

void workload_note_attempt(Workload *workload, uint32_t place, AttemptState state, Slice reply)
{
    const Request *request = &workload->requests.items[place];
    const Op *op = &workload->ops.items[request->op];
    if (op->kind != OP_CALL) return;
    workload_put_text(workload,
                      (WorkloadEffect){.kind = WORKLOAD_ATTEMPTED,
                                       .attempt = state,
                                       .node = request->sent_to,
                                       .ask = request->ask,
                                       .token = op->token},
                      reply);
}

/* --- writes --- */

static WriteEnd worse_write(WriteEnd a, WriteEnd b)
{
    static const uint8_t ranks[WRITE_COUNT] = {
        [WRITE_ACKED] = 0, [WRITE_REPEATED] = 1, [WRITE_REFUSED] = 2, [WRITE_UNKNOWN] = 3};
    return ranks[a] > ranks[b] ? a : b;
}

static uint32_t count_keys(const Request *request)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < WORKLOAD_SEVERAL; i++) count += request->keys >> i & 1;
    return count;
}

static void note_part(Workload *workload, const Request *request, uint16_t by)
{
    const Op *op = &workload->ops.items[request->op];
    WorkloadEffect effect = {.kind = WORKLOAD_WROTE_SEVERAL,
                             .node = by,
                             .end = op->write_end,
                             .keys = (uint8_t)count_keys(request),
                             .open = (uint8_t)(op->requests - 1),
                             .took = workload->now - op->begun};
    array_push(workload->mem, &workload->effects.items, effect);
}

/* A record for each key that the request was to write. */
static void note_writes(Workload *workload, const Request *request, uint16_t by, WriteEnd end)
{
    Op *op = &workload->ops.items[request->op];
    Text *key = &workload->scratch;
    op->write_end = worse_write(op->write_end, end);
    if (workload_key_count(workload, op) > 1) note_part(workload, request, by);
    for (uint32_t i = 0; i < WORKLOAD_SEVERAL; i++) {
        if (!(request->keys >> i & 1)) continue;
        text_clear(key);
        workload_key(workload, op, i, key);
        workload_put_text(workload,
                          (WorkloadEffect){.kind = WORKLOAD_WROTE,
                                           .node = by,
                                           .end = end,
                                           .value = workload_value(op, i),
                                           .took = workload->now - op->begun},
                          (Slice){text_chars(key), key->size});
        if (by != NODE_UNKNOWN) workload->counts.acked++;
    }
}

/* --- reads --- */

/* Trouble of one part is trouble of all; else one value is enough. */
static ReadEnd join_reads(ReadEnd a, ReadEnd b)
{
    if (a >= READ_REFUSED || b >= READ_REFUSED) return a > b ? a : b;
    return a < b ? a : b;
}

/* "$-1", or an array of nothing else. */
static bool is_nothing(Slice reply)
{
    static const char nil[] = "$-1\r\n";
    const uint32_t size = sizeof(nil) - 1;
    const char *end =
        reply.size > 0 && reply.chars[0] == '*' ? memchr(reply.chars, '\n', reply.size) : NULL;
    uint32_t at = end ? (uint32_t)(end - reply.chars) + 1 : 0;
    while (at + size <= reply.size && memcmp(reply.chars + at, nil, size) == 0) at += size;
    return at == reply.size;
}

/* The text of "$8\r\n6 apples\r\n", when it is short. */
static Slice short_value(Slice reply)
{
    const char *end =
        reply.size > 0 && reply.chars[0] == '$' ? memchr(reply.chars, '\n', reply.size) : NULL;
    if (!end || is_nothing(reply)) return (Slice){"", 0};
    uint32_t first = (uint32_t)(end - reply.chars) + 1, size = reply.size - first - 2;
    return size <= VALUE_TOLD ? (Slice){reply.chars + first, size} : (Slice){"", 0};
}

static void note_read(Workload *workload, const Op *op, uint16_t by, Slice reply)
{
    Text *text = &workload->scratch;
    text_clear(text);
    workload_key(workload, op, 0, text);
    uint32_t key_size = text->size;
    Slice value = short_value(reply);
    text_append_bytes(text, value.chars, value.size);
    workload_put_text(workload,
                      (WorkloadEffect){.kind = WORKLOAD_READ,
                                       .node = by,
                                       .read_end = op->read_end,
                                       .keys = (uint8_t)workload_key_count(workload, op),
                                       .key_size = key_size,
                                       .took = workload->now - op->begun},
                      (Slice){text_chars(text), text->size});
}

/* --- both --- */

void workload_note_end(Workload *workload, const Request *request, uint16_t by, Slice reply)
{
    Op *op = &workload->ops.items[request->op];
    bool failed = by == NODE_UNKNOWN;
    if (request->is_read) {
        ReadEnd end = failed              ? (request->answered ? READ_REFUSED : READ_LOST)
                      : is_nothing(reply) ? READ_NOTHING
                                          : READ_VALUE;
        op->read_end = join_reads(op->read_end, end);
        if (failed && request->answered) by = request->sent_to;
        if (op->requests == 1) note_read(workload, op, by, reply);
        return;
    }
    WriteEnd good = request->unanswered > 0 ? WRITE_REPEATED : WRITE_ACKED;
    WriteEnd bad = request->unanswered > 0 ? WRITE_UNKNOWN : WRITE_REFUSED;
    if (failed && request->unanswered > 0) workload->counts.unknown++;
    note_writes(workload, request, by, failed ? bad : good);
}

void workload_note_refusal(Workload *workload, const Op *op)
{
    if (op->kind == OP_GET || op->kind == OP_MGET) {
        Op refused = *op;
        refused.read_end = READ_REFUSED;
        note_read(workload, &refused, NODE_UNKNOWN, (Slice){"", 0});
        return;
    }
    array_push(workload->mem, &workload->effects.items,
               ((WorkloadEffect){
                   .kind = WORKLOAD_WROTE_SEVERAL, .node = NODE_UNKNOWN, .end = WRITE_REFUSED}));
}
