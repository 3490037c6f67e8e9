/* provenance.c -- records every write in the history of its key, and in a tree that shows which copies contain it. */
#include "sim/store/provenance/provenance.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/base/hash/xxh3.h"

#include <string.h>

#define PLACES_FIRST 256u
/* The key count from which prefetching helps; fewer keys stay in the cache. */
#define PREFETCH_FROM   4096u
#define DIGEST_SIZE_MAX 128u

Provenance *provenance_create(Mem *mem, const SimTime *now)
{
    Provenance *provenance = mem_alloc(mem, sizeof(*provenance));
    provenance->mem = provenance->review.mem = mem;
    provenance->now = now;
    provenance->places = PLACES_FIRST;
    provenance->table = mem_alloc(mem, PLACES_FIRST * sizeof(KeyHistory *));
    array_push(mem, &provenance->branches, (Branch){.host = HOST_NONE});
    return provenance;
}

/* --- the tree --- */

/* Does the copy of the data at position `copy` in the tree of all writes contain `write`, that is, descend from it? */
bool provenance_contains(const Provenance *provenance, Lineage copy, Lineage write)
{
    while (lineage_branch(copy) > lineage_branch(write))
        copy = provenance->branches.items[lineage_branch(copy)].parent;
    return copy >= write;
}

HostId provenance_writer(const Provenance *provenance, Lineage write)
{
    return provenance->branches.items[lineage_branch(write)].host;
}

/* Adds a new write to the tree of all writes, as a child of the last write in this server's data, and returns its
 * position. It starts a new branch of the tree, unless that last write ends a branch that this host has started. */
static Lineage advance(DataOrigin *origin)
{
    Provenance *provenance = origin->provenance;
    uint64_t number = lineage_branch(origin->lineage);
    const Branch *branch = &provenance->branches.items[number];
    if (branch->host != origin->host || branch->tip != origin->lineage) {
        number = provenance->branches.count;
        SIM_ASSERT(number >> (64 - LINEAGE_WRITE_BITS) == 0);
        array_push(provenance->mem, &provenance->branches,
                   (Branch){.parent = origin->lineage, .host = origin->host});
    }
    origin->lineage = number << LINEAGE_WRITE_BITS | ++provenance->write_count;
    provenance->branches.items[number].tip = origin->lineage;
    return origin->lineage;
}

/* --- keys --- */

static uint32_t hash_of(Slice name) /* must equal the hash that the keyspace stores in each Key */
{
    return (uint32_t)hash_bytes(HASH_START, name.size > 0 ? name.chars : "", name.size);
}

static KeyHistory **place_of(const Provenance *provenance, uint32_t hash)
{
    return &provenance->table[hash & (provenance->places - 1)];
}

static HostId server_of(Keyspace *keys)
{
    const DataOrigin *origin = keyspace_origin(keys);
    return origin->is_alone ? origin->host : HOST_NONE;
}

static inline KeyHistory *find_in(const Provenance *provenance, HostId server, uint32_t database,
                                  Slice name, uint32_t hash)
{
    KeyHistory *history = *place_of(provenance, hash);
    for (; history; history = history->next) {
        if (history->hash == hash && history->server == server && history->database == database &&
            slice_equal((Slice){history->name, history->size}, name))
            break;
    }
    return history;
}

const KeyHistory *provenance_find_name(const Provenance *provenance, HostId server,
                                       uint32_t database, Slice name)
{
    return find_in(provenance, server, database, name, hash_of(name));
}

static KeyHistory *find(Keyspace *keys, Slice name, uint32_t hash)
{
    return find_in(keyspace_origin(keys)->provenance, server_of(keys), keyspace_number(keys), name,
                   hash);
}

static KeyHistory *find_key(Keyspace *keys, const Key *key)
{
    return find(keys, (Slice){key->name, key->size}, key->table_hash);
}

static void insert(Provenance *provenance, KeyHistory *history)
{
    KeyHistory **place = place_of(provenance, history->hash);
    history->next = *place;
    *place = history;
}

static void grow_table(Provenance *provenance)
{
    KeyHistory **old = provenance->table;
    uint32_t old_places = provenance->places;
    provenance->places *= 2;
    provenance->table = mem_alloc(provenance->mem, provenance->places * sizeof(KeyHistory *));
    for (uint32_t i = 0; i < old_places; i++) {
        for (KeyHistory *history = old[i], *next; history; history = next) {
            next = history->next;
            insert(provenance, history);
        }
    }
    mem_free(provenance->mem, old, old_places * sizeof(KeyHistory *));
}

static void mark_changed(Provenance *provenance, KeyHistory *history)
{
    if (history->rounds == 0) array_push(provenance->mem, &provenance->changed, history);
    history->rounds = 2; /* tidy this key's writes twice, as some are still being replicated now */
}

static KeyHistory *add_key(Keyspace *keys, const Key *key)
{
    Provenance *provenance = keyspace_origin(keys)->provenance;
    if (++provenance->key_count > provenance->places / 2) grow_table(provenance);
    KeyHistory *history = mem_alloc(provenance->mem, sizeof(*history) + key->size);
    history->id = ++provenance->last_id;
    history->hash = key->table_hash;
    history->database = keyspace_number(keys);
    history->size = key->size;
    history->slot = key->slot;
    history->server = server_of(keys);
    memcpy(history->name, key->name, key->size);
    insert(provenance, history);
    return history;
}

/* --- writes --- */

/* Appends an entry for one new write to the key's list of writes. Most keys need one or two, so it grows from 1. */
static WriteRun *add_run(DataOrigin *origin, KeyHistory *history, uint32_t flags)
{
    Provenance *provenance = origin->provenance;
    provenance_unsettle(provenance, history);
    if (history->count == history->capacity) {
        uint32_t capacity = history->capacity > 0 ? 2 * history->capacity : 1;
        history->runs =
            mem_resize(provenance->mem, history->runs, history->capacity * sizeof(WriteRun),
                       capacity * sizeof(WriteRun));
        history->capacity = capacity;
    }
    WriteRun *run = &history->runs[history->count++];
    Lineage last = advance(origin);
    *run = (WriteRun){.last = last,
                      .first = lineage_write(last),
                      .first_time = *provenance->now,
                      .last_time = *provenance->now,
                      .flags = (uint8_t)flags};
    if (flags & WRITE_DROPS) provenance->branches.items[lineage_branch(last)].dropped = last;
    if (history->count > 1) mark_changed(provenance, history);
    return run;
}

uint32_t provenance_digest(const Key *key)
{
    const Value *value = &key->value;
    if (value->type != VALUE_STRING || value->u.string.size > DIGEST_SIZE_MAX) return 0;
    return (uint32_t)xxh3_of(blob_slice(value->u.string)) | 1;
}

void provenance_prefetch(const Provenance *provenance, Slice name)
{
    if (provenance->key_count >= PREFETCH_FROM)
        __builtin_prefetch(place_of(provenance, hash_of(name)));
}

void provenance_open(Keyspace *keys, const Key *key, OpenStep step)
{
    Provenance *provenance = keyspace_origin(keys)->provenance;
    uint32_t count = provenance->open.count;
    if (step == OPEN_CHANGED && count > 0 && provenance->open.items[count - 1].key == key) return;
    KeyHistory *history = find_key(keys, key);
    if (!history && keyspace_origin(keys)->skips_new_keys) return;
    if (!history) history = add_key(keys, key);
    if (history->open == 0) {
        array_push(provenance->mem, &provenance->open,
                   (OpenWrite){history, key, step == OPEN_ADDED});
        history->open = provenance->open.count;
    }
    provenance->open.items[history->open - 1].key = step == OPEN_REMOVED ? NULL : key;
}

static void commit_key(Keyspace *keys, OpenWrite open, const Writer *writer)
{
    DataOrigin *origin = keyspace_origin(keys);
    KeyHistory *history = open.history;
    const Key *key = open.key;
    history->open = 0;
    if (writer->imports && history->exported != 0) {
        add_run(origin, history, WRITE_IMPORTS)->source = history->exported;
        return;
    }
    uint32_t flags = (open.creates ? WRITE_CREATES : 0) | (key ? 0 : WRITE_REMOVES) |
                     (writer->replaces && !writer->imports ? WRITE_REPLACES : 0);
    WriteRun *run = add_run(origin, history, flags);
    run->program = writer->program;
    run->expire_ms = key ? key->expire_ms : 0;
    run->digest = key && writer->replaces ? provenance_digest(key) : 0;
    if (writer->exports) history->exported = run->last;
    run->unacked = writer->refs && history->request != writer->request;
    if (run->unacked > 0)
        array_push(origin->provenance->mem, writer->refs,
                   (WriteRef){run->first, history->hash, history->id, history, history->count - 1,
                              writer->program});
    history->request = writer->request;
}

void provenance_commit(Keyspace *keys, const Writer *writer)
{
    Provenance *provenance = keyspace_origin(keys)->provenance;
    for (uint32_t i = 0; i < provenance->open.count; i++)
        commit_key(keys, provenance->open.items[i], writer);
    array_clear(&provenance->open);
}

void provenance_discard(Provenance *provenance)
{
    for (uint32_t i = 0; i < provenance->open.count; i++) {
        provenance->open.items[i].history->open = 0;
        /* Queue the key for the periodic cleanup, which frees its list of writes if that is empty. */
        mark_changed(provenance, provenance->open.items[i].history);
    }
    array_clear(&provenance->open);
}

void provenance_remove(Keyspace *keys, const Key *key, KeyChange change)
{
    KeyHistory *history = find_key(keys, key);
    if (!history) return;
    DataOrigin *origin = keyspace_origin(keys);
    if (history->open > 0) origin->provenance->open.items[history->open - 1].key = NULL;
    /* Without cluster mode, a key that MIGRATE takes away counts as removed, not as handed to another node. */
    add_run(origin, history,
            change == KEY_EXPIRED || origin->is_alone ? WRITE_REMOVES : WRITE_DROPS);
}

void provenance_export(Keyspace *keys, const Key *key)
{
    KeyHistory *history = keyspace_origin(keys)->provenance ? find_key(keys, key) : NULL;
    if (history && history->server == HOST_NONE) history->exported = keyspace_origin(keys)->lineage;
}

void provenance_copy(Keyspace *keys, Slice name, uint64_t now_ms)
{
    DataOrigin *origin = keyspace_origin(keys);
    KeyHistory *history = find(keys, name, hash_of(name));
    if (!history || history->count == 0) return;
    Lineages copies = {&origin->lineage, 1, 1};
    Holding holding = {&copies, keyspace_find(keys, name), now_ms};
    uint8_t *fates = mem_alloc(NULL, history->count);
    provenance_judge(origin->provenance, history, &holding, fates);
    for (uint32_t i = 0; i < history->count; i++)
        if (fates[i] == FATE_LOST) history->runs[i].flags |= WRITE_COPIED;
    mem_free(NULL, fates, history->count);
}

/* Records a client's deletion of a key that did not exist, which makes the loss of earlier writes to it harmless.
 * Simplified: it is not replicated, so it counts as impossible to lose. */
static void note_deleted(Provenance *provenance, KeyHistory *history)
{
    if (history->open == 0) history->replaced = ++provenance->write_count;
    key_review_add(&provenance->review, history->database, history->slot,
                   (Slice){history->name, history->size});
}

void provenance_delete(Keyspace *keys, Slice name)
{
    KeyHistory *history = find(keys, name, hash_of(name));
    if (history) note_deleted(keyspace_origin(keys)->provenance, history);
}

void provenance_flush(Keyspace *keys, const uint64_t *slots, bool all_databases)
{
    Provenance *provenance = keyspace_origin(keys)->provenance;
    for (uint32_t i = 0; i < provenance->places; i++) {
        for (KeyHistory *history = provenance->table[i]; history; history = history->next) {
            if (history->server != server_of(keys)) continue;
            if (!all_databases && history->database != keyspace_number(keys)) continue;
            if (!slots || bitset_has(slots, history->slot)) note_deleted(provenance, history);
        }
    }
}

/* Returns the entry of the key's history with the write `ref`, or NULL. Different programs' entries can overlap. */
static WriteRun *find_run(const KeyHistory *history, WriteRef ref)
{
    uint32_t at;
    array_search(at, 0, history->count, lineage_write(history->runs[at].last) < ref.number);
    for (; at < history->count; at++) {
        WriteRun *run = &history->runs[at];
        if (run->program == ref.program) return run->first <= ref.number ? run : NULL;
    }
    return NULL;
}

KeyHistory *provenance_find_key(const Provenance *provenance, WriteRef ref)
{
    KeyHistory *history = *place_of(provenance, ref.hash);
    while (history && history->id != ref.key) history = history->next;
    return history;
}

WriteRun *provenance_find(const Provenance *provenance, WriteRef ref)
{
    if (ref.number > provenance->compacted_count) return &ref.history->runs[ref.run];
    const KeyHistory *history = provenance_find_key(provenance, ref);
    return history ? find_run(history, ref) : NULL;
}

WriteRun *provenance_find_first_attempt(const Provenance *provenance, WriteRef ref)
{
    WriteRun *retry = provenance_find(provenance, ref);
    const KeyHistory *history = provenance_find_key(provenance, ref);
    if (!retry || !history || retry->digest == 0) return retry;
    for (WriteRun *run = history->runs; run < retry; run++)
        if (run->unacked > 0 && run->digest == retry->digest &&
            provenance_writer(provenance, run->last) ==
                provenance_writer(provenance, retry->last) &&
            provenance_contains(provenance, retry->last, run->last))
            return run;
    return retry;
}

WriteRun *provenance_find_unacked(const Provenance *provenance, Lineage copy, Slice name,
                                  uint8_t program)
{
    for (KeyHistory *history = *place_of(provenance, hash_of(name)); history;
         history = history->next) {
        if (!slice_equal((Slice){history->name, history->size}, name)) continue;
        for (uint32_t i = history->count; i-- > 0;) {
            WriteRun *run = &history->runs[i];
            if (run->program == program && run->unacked > 0 &&
                provenance_contains(provenance, copy, run->last))
                return run;
        }
    }
    return NULL;
}
