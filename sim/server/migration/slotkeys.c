/* slotkeys.c -- keys of whole slots: their copy, their changes, their end (slotkeys.h). */
#include "sim/server/migration/slotkeys.h"

#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "sim/base/text/scan.h"
#include "sim/cluster/slots.h"
#include "sim/server/migration/keycommands.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotstates.h"
#include "sim/store/select.h"

#define DROP_COST    ((SimSpan)960) /* measured: 96 ms for 100,000 keys */
#define QUEUE_TIME   (3 * SIM_MS)   /* pieces may wait so long there: then no more are sent ahead */
#define CHILD_BEGINS SIM_MS         /* fork, and its first bytes */
#define SOCKET_BYTES ((uint64_t)3900000) /* that the sockets of both sides take: sim/world/flow.c */
#define BYTE_WRITTEN ((SimSpan)5)        /* estimated: most of it is the dump of the value */
#define CHILD_ENDS   (2 * SIM_MS)

void slotkeys_init(SlotCopy *copy, Mem *mem)
{
    *copy = (SlotCopy){.keys.mem = mem, .changes.mem = mem};
}

void slotkeys_deinit(SlotCopy *copy, Mem *mem)
{
    text_deinit(&copy->keys);
    text_deinit(&copy->changes);
    array_deinit(mem, &copy->pieces);
    array_deinit(mem, &copy->sent_at);
}

/* --- the copy --- */

/* The keys of one database. With rdb-key-save-delay each key is a piece. */
static void copy_database(SlotCopy *copy, Keyspace *keys, const uint64_t *slots)
{
    uint32_t piece_bytes = copy->key_delay > 0 ? 1 : SLOTKEYS_PIECE_BYTES;
    uint32_t begin = copy->pieces.count > 0 ? copy->pieces.items[copy->pieces.count - 1] : 0;
    uint64_t represented = 0; /* by the placeholders in the current piece */
    bool is_selected = false;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        const Key *key = keyspace_first_of_slot(keys, (uint16_t)slot);
        if (key && !is_selected) {
            is_selected = true;
            copy->selected = keyspace_number(keys);
            select_append(&copy->keys, copy->selected);
        }
        for (; key; key = key->slot_next) {
            keycommands_append(key, copy->restore_max, &copy->keys);
            provenance_export(keys, key);
            represented += value_represented(&key->value).bytes;
            if (copy->keys.size - begin + represented < piece_bytes) continue;
            represented = 0;
            begin = copy->keys.size;
            array_push(copy->keys.mem, &copy->pieces, begin);
        }
    }
}

/* All keys as commands; at least one piece, that says the end. */
void slotkeys_begin(Server *server, SlotCopy *copy, const uint64_t *slots, SimTime now)
{
    copy->began = now;
    copy->key_delay = configure_number(server, "rdb-key-save-delay", 0) * SIM_US;
    keyspace_work_fork(server->parts.keys, repl_data_size(server->parts.repl));
    for (Keyspace *keys = server->parts.keys; keys; keys = keyspace_next_database(keys))
        copy_database(copy, keys, slots);
    array_push(server->mem, &copy->pieces, copy->keys.size);
}

/* With rdb-key-save-delay: the piece that fills the child's buffer in which this one ends, or the last. */
static uint32_t flushed_with(const SlotCopy *copy, uint32_t piece)
{
    const uint32_t *ends = copy->pieces.items;
    uint32_t buffer = (piece > 0 ? ends[piece - 1] : 0) / SLOTKEYS_PIECE_BYTES;
    while (piece + 1 < copy->pieces.count && ends[piece] / SLOTKEYS_PIECE_BYTES == buffer) piece++;
    return piece;
}

/* When the child has this piece ready. */
static SimSpan delay_of(const SlotCopy *copy, uint32_t piece, SimTime now)
{
    uint32_t sleeps = copy->is_buffered && copy->key_delay > 0 ? flushed_with(copy, piece) : piece;
    SimTime ready = copy->began + CHILD_BEGINS + sleeps * copy->key_delay;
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
    copy->read_at = now;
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

ChildStop slotkeys_child_stops(const SlotCopy *copy)
{
    const uint32_t *ends = copy->pieces.items;
    uint64_t fits = (copy->read > 0 ? ends[copy->read - 1] : 0) + SOCKET_BYTES;
    uint32_t piece;
    array_search(piece, 0, copy->pieces.count - 1, ends[piece] <= fits);
    SimTime ready = copy->began + delay_of(copy, piece, copy->began);
    return (ChildStop){ready > copy->read_at ? ready : copy->read_at, ends[piece] > fits};
}

/* --- changes --- */

uint32_t slotkeys_slot_of(const Server *server, const CommandRow *row, const Slice *argv,
                          uint32_t argc)
{
    KeyPositions at = {0};
    uint32_t slot = SLOT_COUNT;
    command_keys(row, argv, argc, &at, server->mem);
    if (at.count > 0) {
        Slice key = argv[at.items[0]];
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
    return (SlotChange){.bytes = bytes,
                        .slot = flush ? SLOT_COUNT
                                      : slotkeys_slot_of(server, row, words->items, words->count),
                        .flush = flush};
}

void slotkeys_feed(Server *server, const Text *stream, NodeEnv *env)
{
    Slice bytes = {text_chars(stream), stream->size};
    Slices words = {0};
    Text scratch = {.mem = server->mem};
    Error err;
    uint32_t used, database = 0;
    if (!slotmove_is_fed(server) && !slottask_is_fed(server)) return;
    while (bytes.size > 0) {
        RespStatus status = resp_take_request(bytes, &words, &scratch, &used, &err, server->mem);
        SIM_ASSERT(status == RESP_DONE);
        SlotChange change = change_of(server, (Slice){bytes.chars, used}, &words);
        select_read(&words, &database);
        change.database = database;
        slotmove_feed(server, &change, env);
        slottask_feed(server, &change, env);
        bytes = (Slice){bytes.chars + used, bytes.size - used};
    }
    slotmove_end_feed(server, env);
    slottask_end_feed(server, env);
    array_deinit(server->mem, &words);
    text_deinit(&scratch);
}

void slotkeys_add_change(SlotCopy *copy, const SlotChange *change)
{
    if (change->database != copy->selected) select_append(&copy->changes, change->database);
    copy->selected = change->database;
    text_append_bytes(&copy->changes, change->bytes.chars, change->bytes.size);
}

/* --- the end --- */

/* Appends the DELs to *stream, and returns their number. */
static uint32_t drop_in_database(Server *server, Keyspace *keys, const uint64_t *slots,
                                 Text *stream)
{
    uint32_t dropped = 0, slot = bitset_next(slots, SLOT_COUNT, 0);
    for (; slot < SLOT_COUNT; slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        for (Key *next, *key = keyspace_first_of_slot(keys, (uint16_t)slot); key; key = next) {
            Slice words[] = {slice_of("DEL"), {key->name, key->size}};
            next = key->slot_next;
            if (dropped++ == 0) select_enter(stream, keys);
            resp_request(stream, words, 2);
            server->extra_cost += (1 + value_represented(&key->value).more_keys) * DROP_COST;
            keyspace_remove_as(keys, key, KEY_DROPPED);
        }
    }
    if (dropped > 0) select_leave(stream, keys);
    return dropped;
}

/* Another server is not to know what was only on its way. */
void slotkeys_drop(Server *server, const uint64_t *slots, NodeEnv *env)
{
    Text stream = {.mem = server->mem};
    uint32_t dropped = 0;
    for (Keyspace *keys = server->parts.keys; keys; keys = keyspace_next_database(keys))
        dropped += drop_in_database(server, keys, slots, &stream);
    if (dropped > 0) server_propagate(server, &stream, dropped, false, env);
    text_deinit(&stream);
}

void slotkeys_hide(Server *server)
{
    uint64_t hidden[BITSET_WORDS(SLOT_COUNT)] = {0};
    slotmove_add_hidden(server, hidden);
    slottask_add_hidden(server, hidden);
    keyspace_hide(server->parts.keys, hidden);
    slotstates_save(server); /* a snapshot may begin in this turn */
}

void slotkeys_add_ranges(Slice ranges, uint64_t *slots)
{
    uint64_t number, low = 0;
    for (uint32_t at = 0; at <= ranges.size; at++) {
        scan_number(ranges, &at, SLOT_COUNT - 1, &number);
        if (scan_at(ranges, at, "-")) low = number;
        else bitset_add_range(slots, (uint32_t)low, (uint32_t)number + 1);
    }
}

void slotkeys_append_ranges(const uint64_t *slots, Text *out)
{
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0);
    while (first < SLOT_COUNT) {
        uint32_t last = first;
        while (last + 1 < SLOT_COUNT && bitset_has(slots, last + 1)) last++;
        text_append(out, "%s%u-%u", out->size > 0 ? " " : "", first, last);
        first = bitset_next(slots, SLOT_COUNT, last + 1);
    }
}

uint32_t slotkeys_count(const Server *server, const uint64_t *slots)
{
    const uint32_t *counts = keyspace_slot_counts(server->parts.keys);
    uint32_t keys = 0;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1))
        keys += counts[slot];
    return keys;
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
