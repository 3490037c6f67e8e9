/* clusterscan.c -- CLUSTERSCAN: one cursor for the keys of all nodes (protocol.md §13.6).
 *
 * A cursor is "fingerprint-{tag}-number". It is routed like a key, so its hash tag leads the client to the owner of
 * the slot. The number is a position in that slot, and the fingerprint identifies the hash seed to which the position
 * belongs: another process scans the slot from its beginning. The number is a cursor of sim/store/keyscan.h. */
#include "sim/base/hash/hash.h"
#include "sim/base/keyslot.h"
#include "sim/base/text/scan.h"
#include "sim/server/server_internal.h"
#include "sim/store/glob.h"
#include "sim/store/keyscan.h"

#include <inttypes.h>
#include <string.h>

#define FINGERPRINT_SIZE 6
#define DEFAULT_COUNT    10
#define NO_SLOT          (-1)

typedef struct Scan {
    int64_t count;
    bool has_pattern;
    Slice pattern;
    ValueType type;       /* the TYPE option; VALUE_NONE matches any type */
    int32_t wanted_slot;  /* the SLOT option, or NO_SLOT */
    int32_t pattern_slot; /* the only slot whose keys can match the MATCH pattern, or NO_SLOT */
    char fingerprint[FINGERPRINT_SIZE + 1];
    uint32_t slot; /* the slot that the cursor names */
    uint64_t cursor;
} Scan;

/* --- options and cursor; each function returns false after an error reply --- */

static bool refuse(Request *request, const char *text)
{
    reply_error(&request->client->reply, "ERR %s", text);
    return false;
}

static bool read_slot(Request *request, Slice word, Scan *scan)
{
    int64_t slot;
    if (scan->wanted_slot != NO_SLOT)
        return refuse(request, "SLOT option can only be specified once");
    if (!slice_integer(word, &slot) || slot < 0 || slot >= SLOT_COUNT)
        return refuse(request, "Invalid or out of range slot");
    scan->wanted_slot = (int32_t)slot;
    return true;
}

static bool read_type(Request *request, Slice word, Scan *scan)
{
    for (int type = VALUE_NONE + 1; type <= VALUE_STREAM; type++) {
        scan->type = (ValueType)type;
        if (slice_is(word, value_type_word(scan->type))) return true;
    }
    reply_error(&request->client->reply, "ERR unknown type name '%.*s'", (int)word.size,
                word.chars);
    return false;
}

static bool read_option(Request *request, Slice option, Slice value, Scan *scan)
{
    if (slice_is(option, "slot")) return read_slot(request, value, scan);
    if (slice_is(option, "count")) {
        if (!slice_integer(value, &scan->count))
            return refuse(request, "value is not an integer or out of range");
        return scan->count > 0 || refuse(request, "syntax error");
    }
    if (slice_is(option, "match")) {
        scan->has_pattern = true;
        scan->pattern = value;
        scan->pattern_slot = keyslot_of_pattern(value.chars, value.size);
        return true;
    }
    return slice_is(option, "type") ? read_type(request, value, scan)
                                    : refuse(request, "syntax error");
}

static bool read_options(Request *request, Scan *scan)
{
    for (uint32_t i = 2; i < request->argc; i += 2) {
        Slice option = request->argv[i];
        if (slice_is(option, "novalues"))
            return refuse(request, "NOVALUES option can only be used in HSCAN");
        if (slice_is(option, "noscores"))
            return refuse(request, "NOSCORES option can only be used in ZSCAN");
        if (i + 1 == request->argc) return refuse(request, "syntax error");
        if (!read_option(request, option, request->argv[i + 1], scan)) return false;
    }
    return true;
}

/* Moves the text before the first hyphen from *rest to *part, and drops the hyphen. Returns false if there is none. */
static bool take_part(Slice *rest, Slice *part)
{
    const char *hyphen = rest->size > 0 ? memchr(rest->chars, '-', rest->size) : NULL;
    if (!hyphen) return false;
    *part = (Slice){rest->chars, (uint32_t)(hyphen - rest->chars)};
    *rest = (Slice){hyphen + 1, rest->size - part->size - 1};
    return true;
}

static bool read_cursor(Request *request, Scan *scan)
{
    Slice rest = request->argv[1], fingerprint, tag;
    uint64_t number;
    if (!take_part(&rest, &fingerprint) || !take_part(&rest, &tag) ||
        !scan_whole_number(rest, UINT64_MAX, &number))
        return refuse(request, "Invalid cursor");
    scan->slot = keyslot_of(tag.chars, tag.size);
    if (scan->wanted_slot != NO_SLOT && scan->wanted_slot != (int32_t)scan->slot)
        return refuse(request, "Cursor slot mismatch with SLOT argument");
    bool is_own =
        slice_equal(fingerprint, slice_of(scan->fingerprint)) && number % SLOT_COUNT == scan->slot;
    scan->cursor = is_own ? number : scan->slot;
    return true;
}

/* Computes the cursor's prefix from the hash seed, so nodes with the same seed can continue each other's scans. */
static void find_fingerprint(const Server *server, Scan *scan)
{
    uint64_t bits = hash_u64(HASH_START, keyspace_limits(server->parts.keys)->hash_seed);
    for (uint32_t i = 0; i < FINGERPRINT_SIZE; i++, bits >>= 6)
        scan->fingerprint[i] = (char)('0' + (bits & 63));
}

/* --- replies --- */

/* Replies with the cursor for the start of a slot, which any node accepts, or with "0" (the end) for SLOT_COUNT. */
static void reply_start_of(Reply *reply, uint32_t slot)
{
    if (slot == SLOT_COUNT) reply_bulk_text(reply, "0");
    else reply_bulk_format(reply, "0-{%s}-0", keyslot_tag((uint16_t)slot).chars);
}

static void reply_without_keys(Reply *reply, uint32_t next_slot)
{
    reply_array(reply, 2);
    reply_start_of(reply, next_slot);
    reply_array(reply, 0);
}

static bool is_wanted(const Request *request, const Scan *scan, const Key *key)
{
    /* Simplified: an expired key is skipped, but not deleted. */
    if (key_is_expired(key, request->now_ms)) return false;
    if (scan->has_pattern && !glob_matches(scan->pattern, (Slice){key->name, key->size}))
        return false;
    return scan->type == VALUE_NONE || scan->type == key->value.type;
}

/* Replies with the next keys, from the cursor's slot on. Unless the scan is limited to one slot, it continues through
 * the following slots that have the same owner. */
static void scan_range(Request *request, const Scan *scan)
{
    const NodeId *owner = request->server->parts.node->owner;
    Keyspace *keys = server_keys(request->server, request->client);
    Reply *reply = &request->client->reply;
    bool is_one_slot = scan->wanted_slot != NO_SLOT || scan->pattern_slot != NO_SLOT;
    uint32_t last = scan->slot, count = 0;
    ScanBatch batch = {.mem = request->server->mem, .count = (uint64_t)scan->count};
    while (!is_one_slot && last + 1 < SLOT_COUNT && owner[last + 1] == owner[scan->slot]) last++;
    uint64_t cursor = keyscan(keys, scan->cursor, (SlotSpan){scan->slot, last}, &batch);
    reply_array(reply, 2);
    if (cursor == 0) reply_start_of(reply, is_one_slot ? SLOT_COUNT : last + 1);
    else
        reply_bulk_format(reply, "%s-{%s}-%" PRIu64, scan->fingerprint,
                          keyslot_tag((uint16_t)(cursor % SLOT_COUNT)).chars, cursor);
    uint32_t mark = reply_mark(reply);
    for (uint32_t i = 0; i < batch.names.count; i++) {
        if (!is_wanted(request, scan, keyspace_find(keys, batch.names.items[i]))) continue;
        reply_bulk(reply, batch.names.items[i]);
        count++;
    }
    reply_array_at(reply, mark, count);
    array_deinit(batch.mem, &batch.names);
}

/* CLUSTERSCAN cursor [MATCH pattern] [COUNT count] [TYPE type] [SLOT slot] */
void do_clusterscan(Request *request)
{
    Scan scan = {.count = DEFAULT_COUNT, .wanted_slot = NO_SLOT, .pattern_slot = NO_SLOT};
    Reply *reply = &request->client->reply;
    if (!server_in_cluster(request->server)) {
        reply_cluster_disabled(request);
        return;
    }
    if (!read_options(request, &scan)) return;
    int32_t only = scan.pattern_slot != NO_SLOT ? scan.pattern_slot : scan.wanted_slot;
    bool is_impossible = scan.wanted_slot != NO_SLOT && scan.wanted_slot != only;
    uint32_t first = is_impossible ? SLOT_COUNT : only == NO_SLOT ? 0 : (uint32_t)only;
    if (slice_is(request->argv[1], "0")) {
        reply_without_keys(reply, first);
        return;
    }
    find_fingerprint(request->server, &scan);
    if (!read_cursor(request, &scan)) return;
    if (only == NO_SLOT || first == scan.slot) scan_range(request, &scan);
    else reply_without_keys(reply, first > scan.slot ? first : SLOT_COUNT);
}
