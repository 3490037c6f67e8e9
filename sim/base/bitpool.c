/* bitpool.c -- interned bit sets: their ranges in one array, and an open-addressing table of ids.
 *
 * Forgotten sets stay stored until another set takes their id, because a reader that seeks back and forth, and the
 * state in which keyframes are made, ask for the same sets again. */
#include "sim/base/bitpool.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"

#include <string.h>

#define TABLE_START   64
#define RELEASE_AFTER 128                          /* new sets */
#define CODE_ROOM     (BITPOOL_BITS_MAX / 16 + 66) /* a bitmap, and the edges of one more word */

/* A set as 16-bit numbers. If there are fewer than its bitmap would take, they are the ascending edges of its ranges:
 * first bit, end, first bit, end. Otherwise they are the bitmap, so that a fragmented set is never larger. */
typedef struct BitCode {
    const uint16_t *items;
    uint32_t count;
} BitCode;

typedef struct BitEntry {
    uint64_t hash;
    uint64_t chain;         /* the hash of all sets up to this one */
    uint64_t *words;        /* NULL: not expanded */
    uint32_t start;         /* of its code in `codes` */
    uint16_t size, members; /* of its code; of the set */
} BitEntry;

typedef ARRAY_OF(uint32_t) BitIds;

struct BitPool {
    Mem *mem;
    uint32_t bits, words;
    uint32_t count;             /* the entries from here on are forgotten */
    uint32_t added;             /* sets since bitmaps were last freed */
    ARRAY_OF(BitEntry) entries; /* by id */
    ARRAY_OF(uint16_t) codes;
    BitIds *expanded; /* a cache; apart, so that reading leaves the pool const */
    uint32_t *table;  /* id + 1; 0 is a free place */
    uint32_t table_size;
};

/* --- codes --- */

static size_t bitmap_size(const BitPool *pool)
{
    return pool->words * sizeof(uint64_t);
}

static bool is_bitmap(const BitPool *pool, BitCode code)
{
    return code.count == pool->bits / 16;
}

static BitCode code_of(const BitPool *pool, uint32_t id)
{
    const BitEntry *entry = &pool->entries.items[id];
    return (BitCode){pool->codes.items + entry->start, entry->size};
}

/* Appends the edges within `span` to the `count` edges before it, and returns the new count. It gives up when they are
 * as large as a bitmap. */
static uint32_t append_edges(const BitPool *pool, const uint64_t *words, WordSpan span,
                             uint16_t *room, uint32_t count)
{
    uint64_t inside = 0 - (uint64_t)(count % 2); /* all ones inside a range */
    for (uint32_t i = span.first; i < span.end; i++) {
        while (i + 4 < span.end && ((words[i] ^ inside) | (words[i + 1] ^ inside) |
                                    (words[i + 2] ^ inside) | (words[i + 3] ^ inside)) == 0)
            i += 4;
        if (words[i] == inside) continue;
        for (uint64_t edges = words[i] ^ (words[i] << 1 | (inside & 1)); edges; edges &= edges - 1)
            room[count++] = (uint16_t)(i * 64 + (uint32_t)__builtin_ctzll(edges));
        inside = 0 - (words[i] >> 63);
        if (count >= pool->bits / 16) break;
    }
    return count;
}

/* `room` has CODE_ROOM numbers. */
static BitCode encode(const BitPool *pool, const uint64_t *words, uint16_t *room)
{
    uint32_t most = pool->bits / 16;
    uint32_t count = append_edges(pool, words, (WordSpan){0, pool->words}, room, 0);
    if (count % 2 == 1) room[count++] = (uint16_t)pool->bits;
    if (count < most) return (BitCode){room, count};
    for (uint32_t i = 0; i < most; i++) room[i] = (uint16_t)(words[i / 4] >> (i % 4 * 16));
    return (BitCode){room, most};
}

static uint32_t edges_below(BitCode code, uint32_t bit)
{
    uint32_t count;
    array_search(count, 0, code.count, code.items[count] < bit);
    return count;
}

/* The edges of `old` with its words in `span` replaced. Returns false if either set is stored as a bitmap. */
static bool splice(const BitPool *pool, BitCode old, const uint64_t *words, WordSpan span,
                   uint16_t *room, BitCode *code)
{
    if (is_bitmap(pool, old)) return false;
    uint32_t count = edges_below(old, span.first * 64), rest = edges_below(old, span.end * 64 + 1);
    memcpy(room, old.items, count * sizeof(uint16_t));
    count = append_edges(pool, words, span, room, count);
    if (count % 2 != rest % 2) room[count++] = (uint16_t)(span.end * 64);
    *code = (BitCode){room, count + old.count - rest};
    if (code->count >= pool->bits / 16) return false;
    memcpy(room + count, old.items + rest, (old.count - rest) * sizeof(uint16_t));
    return true;
}

/* `words` are zero. */
static void decode(const BitPool *pool, BitCode code, uint64_t *words)
{
    if (is_bitmap(pool, code)) {
        for (uint32_t i = 0; i < code.count; i++)
            words[i / 4] |= (uint64_t)code.items[i] << (i % 4 * 16);
        return;
    }
    for (uint32_t i = 0; i < code.count; i += 2)
        bitset_add_range(words, code.items[i], code.items[i + 1]);
}

static uint32_t count_members(const BitPool *pool, BitCode code)
{
    uint32_t members = 0;
    if (is_bitmap(pool, code)) {
        for (uint32_t i = 0; i < code.count; i++)
            members += (uint32_t)__builtin_popcount(code.items[i]);
        return members;
    }
    for (uint32_t i = 0; i < code.count; i += 2)
        members += (uint32_t)(code.items[i + 1] - code.items[i]);
    return members;
}

/* --- the table --- */

/* Where the table has the entry with this code, or the free place for it. */
static uint32_t *place_of(const BitPool *pool, BitCode code, uint64_t hash)
{
    uint32_t mask = pool->table_size - 1, at = (uint32_t)hash & mask;
    for (; pool->table[at] != 0; at = (at + 1) & mask) {
        uint32_t id = pool->table[at] - 1;
        if (pool->entries.items[id].hash != hash) continue;
        BitCode other = code_of(pool, id);
        if (other.count == code.count &&
            memcmp(other.items, code.items, code.count * sizeof(uint16_t)) == 0)
            break;
    }
    return &pool->table[at];
}

static uint32_t *place_of_entry(const BitPool *pool, uint32_t id)
{
    return place_of(pool, code_of(pool, id), pool->entries.items[id].hash);
}

static void grow_table(BitPool *pool)
{
    mem_free(pool->mem, pool->table, pool->table_size * sizeof(uint32_t));
    pool->table_size *= 2;
    pool->table = mem_alloc(pool->mem, pool->table_size * sizeof(uint32_t));
    for (uint32_t id = 0; id < pool->entries.count; id++) *place_of_entry(pool, id) = id + 1;
}

static void free_bitmap(BitPool *pool, uint32_t id)
{
    mem_free(pool->mem, pool->entries.items[id].words, bitmap_size(pool));
    pool->entries.items[id].words = NULL;
}

/* Entries leave the table in the reverse order of their arrival, so that no search is cut short by a gap. */
static void drop_forgotten(BitPool *pool)
{
    while (pool->entries.count > pool->count) {
        uint32_t id = pool->entries.count - 1;
        *place_of_entry(pool, id) = 0;
        free_bitmap(pool, id);
        pool->codes.count = pool->entries.items[id].start;
        pool->entries.count--;
    }
}

/* Adds a set that the pool does not hold. */
static uint32_t add(BitPool *pool, BitCode code, uint64_t hash)
{
    drop_forgotten(pool);
    uint32_t id = pool->count;
    if ((id + 1) * 2 > pool->table_size) grow_table(pool);
    BitEntry entry = {.hash = hash,
                      .chain = hash_u64(id > 0 ? pool->entries.items[id - 1].chain : 0, hash),
                      .start = pool->codes.count,
                      .size = (uint16_t)code.count,
                      .members = (uint16_t)count_members(pool, code)};
    *place_of(pool, code, hash) = id + 1;
    array_reserve(pool->mem, &pool->codes, pool->codes.count + code.count + 1); /* never NULL */
    memcpy(pool->codes.items + entry.start, code.items, code.count * sizeof(uint16_t));
    pool->codes.count += code.count;
    array_push(pool->mem, &pool->entries, entry);
    pool->added++;
    return pool->count++;
}

/* --- the pool --- */

BitPool *bitpool_create(Mem *mem, uint32_t bits)
{
    SIM_ASSERT(bits > 0 && bits % 64 == 0);
    SIM_ASSERT(bits <= BITPOOL_BITS_MAX);
    BitPool *pool = mem_alloc(mem, sizeof(*pool));
    pool->mem = mem;
    pool->bits = bits;
    pool->words = bits / 64;
    pool->expanded = mem_alloc(mem, sizeof(*pool->expanded));
    pool->table_size = TABLE_START;
    pool->table = mem_alloc(mem, pool->table_size * sizeof(uint32_t));
    static const uint64_t empty[BITSET_WORDS(BITPOOL_BITS_MAX)];
    uint32_t id = bitpool_intern(pool, empty);
    SIM_ASSERT(id == 0);
    return pool;
}

static void free_bitmaps(BitPool *pool)
{
    for (uint32_t i = 0; i < pool->expanded->count; i++) {
        uint32_t id = pool->expanded->items[i];
        if (id < pool->entries.count) free_bitmap(pool, id);
    }
    array_clear(pool->expanded);
    pool->added = 0;
}

void bitpool_destroy(BitPool *pool)
{
    if (!pool) return;
    Mem *mem = pool->mem;
    free_bitmaps(pool);
    array_deinit(mem, pool->expanded);
    mem_free(mem, pool->expanded, sizeof(*pool->expanded));
    array_deinit(mem, &pool->entries);
    array_deinit(mem, &pool->codes);
    mem_free(mem, pool->table, pool->table_size * sizeof(uint32_t));
    mem_free(mem, pool, sizeof(*pool));
}

static uint32_t intern(BitPool *pool, BitCode code)
{
    uint64_t hash = hash_bytes(HASH_START, code.items, code.count * sizeof(uint16_t));
    uint32_t found = *place_of(pool, code, hash);
    if (found == 0 || found - 1 > pool->count) return add(pool, code, hash);
    if (found - 1 == pool->count) pool->count++; /* forgotten, and made again with the same id */
    return found - 1;
}

uint32_t bitpool_intern(BitPool *pool, const uint64_t *words)
{
    uint16_t room[CODE_ROOM];
    return intern(pool, encode(pool, words, room));
}

uint32_t bitpool_intern_changed(BitPool *pool, uint32_t id, const uint64_t *words, WordSpan span)
{
    SIM_ASSERT(id < pool->count);
    SIM_ASSERT(span.first <= span.end && span.end <= pool->words);
    uint16_t room[CODE_ROOM];
    BitCode code;
    if (splice(pool, code_of(pool, id), words, span, room, &code)) return intern(pool, code);
    uint64_t whole[BITSET_WORDS(BITPOOL_BITS_MAX)];
    memcpy(whole, bitpool_words(pool, id), bitmap_size(pool));
    memcpy(whole + span.first, words + span.first, (span.end - span.first) * sizeof(uint64_t));
    return bitpool_intern(pool, whole);
}

/* The sets differ from the lowest edge that only one of them has, up to the highest such edge. */
WordSpan bitpool_difference(const BitPool *pool, uint32_t a, uint32_t b)
{
    SIM_ASSERT(a < pool->count && b < pool->count);
    BitCode x = code_of(pool, a), y = code_of(pool, b);
    if (a == b) return (WordSpan){0, 0};
    if (is_bitmap(pool, x) || is_bitmap(pool, y)) return (WordSpan){0, pool->words};
    uint32_t same = 0, low = pool->bits, high = 0;
    while (same < x.count && same < y.count && x.items[same] == y.items[same]) same++;
    while (x.count > same && y.count > same && x.items[x.count - 1] == y.items[y.count - 1])
        x.count--, y.count--;
    if (x.count > same) low = x.items[same], high = x.items[x.count - 1];
    if (y.count > same && y.items[same] < low) low = y.items[same];
    if (y.count > same && y.items[y.count - 1] > high) high = y.items[y.count - 1];
    return (WordSpan){low / 64, BITSET_WORDS(high)};
}

uint32_t bitpool_count(const BitPool *pool)
{
    return pool->count;
}

uint32_t bitpool_members(const BitPool *pool, uint32_t id)
{
    SIM_ASSERT(id < pool->count);
    return pool->entries.items[id].members;
}

bool bitpool_has(const BitPool *pool, uint32_t id, uint32_t bit)
{
    SIM_ASSERT(id < pool->count);
    SIM_ASSERT(bit < pool->bits);
    BitCode code = code_of(pool, id);
    if (is_bitmap(pool, code)) return (code.items[bit / 16] >> (bit % 16)) & 1;
    return edges_below(code, bit + 1) % 2 == 1;
}

const uint64_t *bitpool_words(const BitPool *pool, uint32_t id)
{
    SIM_ASSERT(id < pool->count);
    BitEntry *entry = &pool->entries.items[id];
    if (!entry->words) {
        entry->words = mem_alloc(pool->mem, bitmap_size(pool));
        decode(pool, code_of(pool, id), entry->words);
        array_push(pool->mem, pool->expanded, id);
    }
    return entry->words;
}

void bitpool_release(BitPool *pool)
{
    if (pool->added >= RELEASE_AFTER) free_bitmaps(pool);
}

/* --- going back, and following another pool --- */

void bitpool_trim(BitPool *pool, uint32_t count)
{
    SIM_ASSERT(count >= 1);
    if (count < pool->count) pool->count = count;
}

/* The same among the first `most` stored entries. */
static uint32_t common(const BitPool *a, const BitPool *b, uint32_t most)
{
    uint32_t count;
    array_search(count, 0, most, a->entries.items[count].chain == b->entries.items[count].chain);
    return count;
}

uint32_t bitpool_common(const BitPool *a, const BitPool *b)
{
    SIM_ASSERT(a->bits == b->bits);
    return common(a, b, a->count < b->count ? a->count : b->count);
}

void bitpool_assign(BitPool *to, const BitPool *from, uint32_t count)
{
    SIM_ASSERT(to != from && to->bits == from->bits);
    SIM_ASSERT(count >= 1 && count <= from->count);
    to->count = common(to, from, to->entries.count < count ? to->entries.count : count);
    for (uint32_t id = to->count; id < count; id++)
        add(to, code_of(from, id), from->entries.items[id].hash);
}
