/* slotkeys.c -- keys of whole slots: their copy, their changes, their end (slotkeys.h). */
#include "sim/server/slotkeys.h"

#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "sim/cluster/slots.h"
#include "sim/rdb/rdb.h"
#include "sim/server/server_inside.h"

#include <inttypes.h>
#include <stdio.h>

#define DROP_COST    ((SimSpan)960) /* measured: 96 ms for 100,000 keys */
#define QUEUE_TIME   (3 * SIM_MS)   /* pieces may wait so long there: then no more are sent ahead */
#define CHILD_BEGINS SIM_MS         /* fork, and its first bytes */
#define SOCKET_BYTES ((uint64_t)3900000) /* that the sockets of both sides take: sim/world/flow.c */
#define BYTE_WRITTEN ((SimSpan)5)        /* estimated: most of it is the dump of the value */
#define CHILD_ENDS   (2 * SIM_MS)

void slotkeys_init(SlotCopy *copy, Mem *mem)
{
    *copy = (SlotCopy){.keys.mem = mem, .changes.mem = mem, .batch.mem = mem};
}

void slotkeys_deinit(SlotCopy *copy, Mem *mem)
{
    text_deinit(&copy->keys);
    text_deinit(&copy->changes);
    text_deinit(&copy->batch);
    array_deinit(mem, &copy->pieces);
    array_deinit(mem, &copy->sent_at);
}

/* --- the copy --- */

static void append_key(const Key *key, Text *out, Mem *mem)
{
    ByteWriter payload = {.mem = mem};
    char digits[24];
    snprintf(digits, sizeof(digits), "%" PRIu64, key->expire_ms);
    if (key->value.type == VALUE_STRING) {
        Slice set[] = {slice_of("SET"),
                       {key->name, key->size},
                       blob_slice(key->value.u.string),
                       slice_of("PXAT"),
                       slice_of(digits)};
        resp_request(out, set, key->expire_ms > 0 ? 5 : 3);
        return;
    }
    rdb_dump(&key->value, RDB_VERSION, &payload); /* a replica of any version reads it */
    Slice words[] = {slice_of("RESTORE"), {key->name, key->size},
                     slice_of(digits),    {(const char *)payload.bytes, (uint32_t)payload.size},
                     slice_of("REPLACE"), slice_of("ABSTTL")};
    resp_request(out, words, ARRAY_LENGTH(words));
    bytes_deinit(&payload);
}

/* All keys as commands; at least one piece, that says the end. */
void slotkeys_begin(Server *server, SlotCopy *copy, const uint64_t *slots, SimTime now)
{
    uint32_t begin = 0, slot = bitset_next(slots, SLOT_COUNT, 0);
    copy->began = now;
    copy->key_delay = configure_number(server, "rdb-key-save-delay", 0) * SIM_US;
    uint32_t piece_bytes = copy->key_delay > 0 ? 1 : SLOTKEYS_PIECE_BYTES;
    keyspace_work_fork(server->parts.keys, repl_data_size(server->parts.repl));
    for (; slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        const Key *key = keyspace_first_of_slot(server->parts.keys, (uint16_t)slot);
        for (; key; key = key->slot_next) {
            append_key(key, &copy->keys, server->mem);
            if (copy->keys.size - begin < piece_bytes) continue;
            begin = copy->keys.size;
            array_push(server->mem, &copy->pieces, begin);
        }
    }
    array_push(server->mem, &copy->pieces, copy->keys.size);
}

/* When the child has this piece ready. */
static SimSpan delay_of(const SlotCopy *copy, uint32_t piece, SimTime now)
{
    SimTime ready = copy->began + CHILD_BEGINS + piece * copy->key_delay;
    SimSpan delay = ready > now && copy->key_delay > 0 ? ready - now : 0;
    if (piece == 0 && copy->key_delay == 0) delay = CHILD_BEGINS;
    return piece + 1 == copy->pieces.count ? delay + CHILD_ENDS : delay;
}

bool slotkeys_next(SlotCopy *copy, SimTime now, SlotPiece *piece)
{
    if (copy->sent == copy->pieces.count) return false;
    uint32_t begin = copy->sent > 0 ? copy->pieces.items[copy->sent - 1] : 0;
    uint32_t end = copy->pieces.items[copy->sent];
    piece->bytes = (Slice){text_chars(&copy->keys) + begin, end - begin};
    piece->delay = delay_of(copy, copy->sent, now);
    array_push(copy->keys.mem, &copy->sent_at, now + (copy->key_delay > 0 ? piece->delay : 0));
    piece->is_last = ++copy->sent == copy->pieces.count;
    return true;
}

/* As TCP does: twice as much is under way with each answer, until pieces queue at the target. */
uint32_t slotkeys_on_read(SlotCopy *copy, SimTime now)
{
    SimSpan took = now - copy->sent_at.items[copy->read++];
    if (copy->quickest == 0 || took < copy->quickest) copy->quickest = took;
    return took <= copy->quickest + QUEUE_TIME ? 2 : 1;
}

SimTime slotkeys_child_ends(const SlotCopy *copy, SimTime now)
{
    uint32_t count = copy->pieces.count;
    if (copy->key_delay > 0) /* it sleeps for each key */
        return copy->sent == count ? now + delay_of(copy, count - 1, now) : 0;
    uint32_t read = copy->read > 0 ? copy->pieces.items[copy->read - 1] : 0;
    uint64_t left = copy->pieces.items[count - 1] - read;
    return left <= SOCKET_BYTES ? now + CHILD_BEGINS + CHILD_ENDS + left * BYTE_WRITTEN : 0;
}

/* --- changes --- */

/* The slot of a command's first key; SLOT_COUNT: it has none. */
static uint32_t slot_of(const Server *server, const Slices *words, const CommandRow *row)
{
    KeyPositions at = {0};
    uint32_t slot = SLOT_COUNT;
    command_keys(row, words->items, words->count, &at, server->mem);
    if (at.count > 0) {
        Slice key = words->items[at.items[0]];
        slot = keyslot_of(key.size ? key.chars : "", key.size);
    }
    array_deinit(server->mem, &at);
    return slot;
}

static SlotChange change_of(const Server *server, Slice bytes, const Slices *words)
{
    const CommandRow *row = command_resolve(words->items, words->count);
    SIM_ASSERT(row); /* it was executed */
    const char *flush = command_is(row, COMMAND_FLUSHALL)  ? "FLUSHALL"
                        : command_is(row, COMMAND_FLUSHDB) ? "FLUSHDB"
                                                           : NULL;
    return (SlotChange){bytes, flush ? SLOT_COUNT : slot_of(server, words, row), flush};
}

void slotkeys_feed(Server *server, const Text *stream, bool transaction, NodeEnv *env)
{
    Slice bytes = {text_chars(stream), stream->size};
    Slices words = {0};
    Text scratch = {.mem = server->mem};
    Error err;
    uint32_t used;
    if (!slotmove_is_fed(server) && !slottask_is_fed(server)) return;
    while (bytes.size > 0) {
        RespStatus status = resp_take_request(bytes, &words, &scratch, &used, &err, server->mem);
        SIM_ASSERT(status == RESP_DONE);
        SlotChange change = change_of(server, (Slice){bytes.chars, used}, &words);
        slotmove_feed(server, &change, env);
        slottask_feed(server, &change, env);
        bytes = (Slice){bytes.chars + used, bytes.size - used};
    }
    slotmove_end_feed(server, transaction);
    slottask_end_feed(server, env);
    array_deinit(server->mem, &words);
    text_deinit(&scratch);
}

void slotkeys_add_change(SlotCopy *copy, const SlotChange *change)
{
    text_append_bytes(&copy->batch, change->bytes.chars, change->bytes.size);
    copy->batch_count++;
}

/* --- the end --- */

/* Another server is not to know what was only on its way. */
void slotkeys_drop(Server *server, const uint64_t *slots, NodeEnv *env)
{
    Text stream = {.mem = server->mem};
    Keyspace *keys = server->parts.keys;
    uint32_t dropped = 0, slot = bitset_next(slots, SLOT_COUNT, 0);
    for (; slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        for (Key *next, *key = keyspace_first_of_slot(keys, (uint16_t)slot); key; key = next) {
            Slice words[] = {slice_of("DEL"), {key->name, key->size}};
            next = key->slot_next;
            resp_request(&stream, words, 2);
            keyspace_remove_as(keys, key, KEY_DROPPED);
            dropped++;
        }
    }
    server->extra_cost += dropped * DROP_COST;
    if (dropped > 0) server_propagate(server, &stream, dropped, false, env);
    text_deinit(&stream);
}

void slotkeys_hide(Server *server)
{
    uint64_t hidden[BITSET_WORDS(SLOT_COUNT)] = {0};
    slotmove_add_hidden(server, hidden);
    slottask_add_hidden(server, hidden);
    keyspace_hide(server->parts.keys, hidden);
}

void slotkeys_forget(Server *server)
{
    slotmove_deinit(server); /* a replica of Redis keeps the tasks that it had as a primary */
    slottrim_forget(server);
    slotkeys_hide(server);
}

void slotkeys_unpause(Server *server)
{
    pause_end(server, PAUSE_BY_SLOTS);
    server->pause_ended = true;
}

void slotkeys_take_over(Server *server, const uint64_t *slots, NodeEnv *env)
{
    slots_take_over(server->parts.node, slots, env);
    server->keys_signalled = true;
}

bool slotkeys_has_child(const Server *server)
{
    return slotmove_has_child(server) || slottask_has_child(server);
}

bool slotkeys_leave(const Server *server)
{
    return slotmove_exports(server) || slottask_migrates(server);
}
