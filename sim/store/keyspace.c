/* keyspace.c -- the keys of one server, by name and by slot.
 *
 * A chained hash table finds a key by name; every slot has a list of its keys in the order they
 * were created. Only the expiry cycle walks the table. Always holds: counts[s] is the
 * length of slot s's list, and in database 0 that of all databases together. */
#include "sim/store/keyspace.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/base/keyslot.h"
#include "sim/store/types/dict.h"
#include "sim/store/footprint.h"
#include "sim/store/journal.h"
#include "sim/store/provenance/key_tracker.h"
#include "sim/store/provenance/provenance.h"
#include "sim/store/types/list.h"

#include <inttypes.h>
#include <string.h>

#define TABLE_MIN       16   /* places; a power of two */
#define PREFETCH_FROM   4096 /* places; fewer keys stay in the cache */
#define PREFETCH_PLACES 12
#define PREFETCH_NAMES  16
#define PREFETCH_DEPTH  3 /* keys of a place */

typedef struct Watch {
    Blob name;
    bool used, touched;
} Watch;

/* The keys of each slot. Made with the first key: thousands of nodes have none. */
typedef struct SlotTable {
    Key *first[SLOT_COUNT], *last[SLOT_COUNT];
    uint32_t counts[SLOT_COUNT];
} SlotTable;

static SlotTable no_keys; /* stays zero */

/* What all databases of a server have in common. */
typedef struct Shared {
    Keyspace *first; /* database 0 */
    uint32_t database_count;
    uint64_t memory;
    Work work;
    KeyEvents events;
    Forks forks;
    bool frees_aside, has_limits;
    ValueLimits limits;
    uint64_t freed_aside;
    bool wants_changes;
    KeyChanges changes;
    uint64_t *hidden; /* a bit for each slot; NULL: none is */
    const uint64_t *trimmed;
    FieldExpiry field_expiry;
    uint32_t used_slots; /* slots with keys, counted once for each database */
    DataOrigin origin;
    uint64_t visits; /* unless origin.visits points elsewhere */
} Shared;

struct Keyspace {
    Mem *mem;
    Shared *shared;
    Keyspace *next; /* the database with the next higher number that is in use */
    uint32_t number;
    uint32_t expiry_place;
    uint16_t prefetched_slot;
    Key **table;
    uint8_t *
        filters; /* by place: has the filter_bit of each key there, so that a miss seldom reads a key */
    uint32_t places;
    Key **old_table; /* while the table grows: the one of half the size */
    uint32_t moved;  /* of its places */
    uint32_t count, expires;
    SlotTable *slots; /* &no_keys until there is one */
    ARRAY_OF(Key *) expiring_hashes;
    ARRAY_OF(Watch) watches;
    uint32_t watches_used;
    Journal journal;
    ARRAY_OF(Blob) libraries;
    Blob open_slots;
    uint64_t libraries_version;
    uint32_t hidden_count, hidden_expires;
    HashOrder *order;    /* the last result of keyspace_order, or NULL */
    uint32_t order_slot; /* whose keys it has */
};
#define HIDDEN_SIZE (BITSET_WORDS(SLOT_COUNT) * sizeof(uint64_t))

static Keyspace *new_database(Mem *mem, Shared *shared, uint32_t number)
{
    Keyspace *keyspace = mem_alloc(mem, sizeof(*keyspace));
    keyspace->mem = mem;
    keyspace->shared = shared;
    keyspace->number = number;
    keyspace->slots = &no_keys;
    return keyspace;
}

Keyspace *keyspace_create(Mem *mem)
{
    Shared *shared = mem_alloc(mem, sizeof(*shared));
    shared->database_count = 1;
    shared->origin.visits = &shared->visits;
    shared->forks = (Forks){.mib = FORK_MIB, .mib_work = FORK_MIB};
    shared->first = new_database(mem, shared, 0);
    return shared->first;
}

#define FREED_ASIDE_MIN 64 /* LAZYFREE_THRESHOLD: handing over less would take longer */

void keyspace_free_value(Keyspace *keyspace, Value *value)
{
    bool aside = keyspace->shared->frees_aside && value_count(value) > FREED_ASIDE_MIN;
    if (aside) keyspace->shared->freed_aside++;
    else work_free(&keyspace->shared->work, value);
    value_free(keyspace->mem, value);
}

static size_t key_block_size(uint32_t name_size)
{
    size_t size = offsetof(Key, name) + name_size;
    return size < sizeof(Key) ? sizeof(Key) : size;
}

static void free_key(Keyspace *keyspace, Key *key)
{
    keyspace_free_value(keyspace, &key->value);
    mem_free(keyspace->mem, key, key_block_size(key->size));
}

static void forget_changes(Keyspace *keyspace)
{
    for (uint32_t i = 0; i < keyspace->shared->changes.names.count; i++)
        blob_free(keyspace->mem, &keyspace->shared->changes.names.items[i]);
    array_deinit(keyspace->mem, &keyspace->shared->changes.names);
    keyspace->shared->changes.flushed = false;
}

/* It has no keys any more. */
static void free_database(Keyspace *keyspace)
{
    hashorder_destroy(keyspace->order);
    array_deinit(keyspace->mem, &keyspace->journal.entries);
    for (uint32_t i = 0; i < keyspace->watches.count; i++) {
        blob_free(keyspace->mem, &keyspace->watches.items[i].name);
    }
    array_deinit(keyspace->mem, &keyspace->watches);
    array_deinit(keyspace->mem, &keyspace->expiring_hashes);
    keyspace_clear_libraries(keyspace);
    array_deinit(keyspace->mem, &keyspace->libraries);
    blob_free(keyspace->mem, &keyspace->open_slots);
    mem_free(keyspace->mem, keyspace->table, keyspace->places * sizeof(Key *));
    mem_free(keyspace->mem, keyspace->filters, keyspace->places);
    if (keyspace->slots != &no_keys)
        mem_free(keyspace->mem, keyspace->slots, sizeof(*keyspace->slots));
    mem_free(keyspace->mem, keyspace, sizeof(*keyspace));
}

void keyspace_destroy(Keyspace *keyspace)
{
    if (!keyspace) return;
    SIM_ASSERT(keyspace->number == 0);
    Mem *mem = keyspace->mem;
    Shared *shared = keyspace->shared;
    keyspace->journal.watched = NULL;
    keyspace_clear_all(keyspace);
    forget_changes(keyspace);
    for (Keyspace *next; keyspace; keyspace = next) {
        next = keyspace->next;
        free_database(keyspace);
    }
    events_deinit(&shared->events, mem);
    if (shared->hidden) mem_free(mem, shared->hidden, HIDDEN_SIZE);
    mem_free(mem, shared, sizeof(*shared));
}

/* --- databases --- */

void keyspace_set_database_count(Keyspace *keyspace, uint32_t count)
{
    SIM_ASSERT(count > 0);
    keyspace->shared->database_count = count;
}

uint32_t keyspace_database_count(const Keyspace *keyspace)
{
    return keyspace->shared->database_count;
}

/* The last database in use whose number is not higher. */
static Keyspace *database_up_to(const Keyspace *keyspace, uint32_t number)
{
    Keyspace *at = keyspace->shared->first;
    while (at->next && at->next->number <= number) at = at->next;
    return at;
}

Keyspace *keyspace_find_database(const Keyspace *keyspace, uint32_t number)
{
    Keyspace *at = database_up_to(keyspace, number);
    return at->number == number ? at : NULL;
}

Keyspace *keyspace_database(Keyspace *keyspace, uint32_t number)
{
    Keyspace *at = database_up_to(keyspace, number);
    if (at->number == number) return at;
    Keyspace *added = new_database(keyspace->mem, keyspace->shared, number);
    added->next = at->next;
    at->next = added;
    return added;
}

Keyspace *keyspace_next_database(const Keyspace *keyspace)
{
    return keyspace->next;
}

uint32_t keyspace_number(const Keyspace *keyspace)
{
    return keyspace->number;
}

uint32_t keyspace_total_count(const Keyspace *keyspace)
{
    uint32_t count = 0;
    for (const Keyspace *db = keyspace->shared->first; db; db = db->next) count += db->count;
    return count;
}

uint32_t keyspace_total_expires(const Keyspace *keyspace)
{
    uint32_t count = 0;
    for (const Keyspace *db = keyspace->shared->first; db; db = db->next) count += db->expires;
    return count;
}

/* --- watches --- */

static void touch_name(Keyspace *keyspace, Slice name)
{
    if (keyspace->watches_used == 0) return;
    for (uint32_t i = 0; i < keyspace->watches.count; i++) {
        Watch *watch = &keyspace->watches.items[i];
        if (watch->used && slice_equal(blob_slice(watch->name), name)) watch->touched = true;
    }
}

/* A new key is touched once more when it has its value: only that is noted. */
static void review_risk(const Keyspace *keyspace, Key *key)
{
    const DataOrigin *origin = &keyspace->shared->origin;
    if (!origin->tracker || !origin->provenance->review.names) return;
    settled_keys_remove(&origin->tracker->settled, key);
    key_review_add(&origin->provenance->review, keyspace->number, key->slot,
                   (Slice){key->name, key->size});
}

static void note_change(Keyspace *keyspace, const Key *key)
{
    Slice name = {key->name, key->size};
    if (keyspace->journal.watched) journal_open(&keyspace->journal, key);
    if (keyspace->shared->wants_changes)
        array_push(keyspace->mem, &keyspace->shared->changes.names, blob_copy(keyspace->mem, name));
}

uint32_t keyspace_watch(Keyspace *keyspace, Slice name)
{
    Watch watch = {.name = blob_copy(keyspace->mem, name), .used = true};
    keyspace->watches_used++;
    for (uint32_t i = 0; i < keyspace->watches.count; i++) {
        if (keyspace->watches.items[i].used) continue;
        keyspace->watches.items[i] = watch;
        return i;
    }
    array_push(keyspace->mem, &keyspace->watches, watch);
    return keyspace->watches.count - 1;
}

bool keyspace_watch_touched(const Keyspace *keyspace, uint32_t watch)
{
    SIM_ASSERT(watch < keyspace->watches.count && keyspace->watches.items[watch].used);
    return keyspace->watches.items[watch].touched;
}

void keyspace_unwatch(Keyspace *keyspace, uint32_t watch)
{
    SIM_ASSERT(watch < keyspace->watches.count && keyspace->watches.items[watch].used);
    blob_free(keyspace->mem, &keyspace->watches.items[watch].name);
    keyspace->watches.items[watch] = (Watch){0};
    keyspace->watches_used--;
}

/* --- changes --- */

void keyspace_want_changes(Keyspace *keyspace, bool wanted)
{
    keyspace->shared->wants_changes = wanted;
    if (!wanted) forget_changes(keyspace);
}

KeyChanges *keyspace_changes(Keyspace *keyspace)
{
    return &keyspace->shared->changes;
}

/* --- hashes with fields that expire --- */

static void track_fields(Keyspace *keyspace, Key *key)
{
    FieldExpiry *state = &keyspace->shared->field_expiry;
    uint64_t due_ms = dict_due_ms(key->value.u.hash);
    if (state->hash_count == 0 || due_ms < state->due_ms) state->due_ms = due_ms;
    if (key->expiring_rank > 0) return;
    array_push(keyspace->mem, &keyspace->expiring_hashes, key);
    key->expiring_rank = keyspace->expiring_hashes.count;
    state->hash_count++;
}

static void untrack_fields(Keyspace *keyspace, Key *key)
{
    if (key->expiring_rank == 0) return;
    Key *last = keyspace->expiring_hashes.items[--keyspace->expiring_hashes.count];
    keyspace->expiring_hashes.items[key->expiring_rank - 1] = last;
    last->expiring_rank = key->expiring_rank;
    key->expiring_rank = 0;
    keyspace->shared->field_expiry.hash_count--;
}

uint32_t keyspace_expiring_hash_count(const Keyspace *keyspace)
{
    return keyspace->expiring_hashes.count;
}

Key *keyspace_expiring_hash(const Keyspace *keyspace, uint32_t index)
{
    SIM_ASSERT(index < keyspace->expiring_hashes.count);
    return keyspace->expiring_hashes.items[index];
}

FieldExpiry *keyspace_field_expiry(Keyspace *keyspace)
{
    return &keyspace->shared->field_expiry;
}

/* --- keys --- */

static Slice name_of(const Key *key)
{
    return (Slice){key->name, key->size};
}

static void count_visit(const Keyspace *keyspace)
{
    ++*keyspace->shared->origin.visits;
}

static uint64_t hash_of(Slice name)
{
    return hash_bytes(HASH_START, name.size ? name.chars : "", name.size);
}

uint64_t key_hash(const Key *key)
{
    return hash_of(name_of(key));
}

static Key **place_of(const Keyspace *keyspace, uint32_t hash)
{
    return &keyspace->table[hash & (keyspace->places - 1)];
}

static uint8_t *filter_of(const Keyspace *keyspace, uint32_t hash)
{
    return &keyspace->filters[hash & (keyspace->places - 1)];
}

static uint8_t filter_bit(uint32_t hash)
{
    return (uint8_t)(1u << (hash >> 29));
}

static void insert_at(Keyspace *keyspace, Key **place, Key *key)
{
    key->table_next = *place;
    *place = key;
    *filter_of(keyspace, key->table_hash) |= filter_bit(key->table_hash);
}

static Key *find(const Keyspace *keyspace, Slice name, uint32_t hash)
{
    count_visit(keyspace);
    if (keyspace->places == 0 || !(*filter_of(keyspace, hash) & filter_bit(hash))) return NULL;
    for (Key *key = *place_of(keyspace, hash); key; key = key->table_next) {
        if (key->table_hash == hash && slice_equal(name_of(key), name)) return key;
    }
    return NULL;
}

Key *keyspace_find(const Keyspace *keyspace, Slice name)
{
    return find(keyspace, name, (uint32_t)hash_of(name));
}

/* The keys before it have been prefetched. */
static void prefetch_in_chain(const Key *key, uint32_t depth)
{
    for (; key && depth > 0; depth--) key = key->table_next;
    if (!key) return;
    __builtin_prefetch(&key->table_next);
    __builtin_prefetch(&key->slot);
}

void keyspace_prefetch(Keyspace *keyspace, Slice name)
{
    if (keyspace->places < PREFETCH_FROM || name.size == 0) return;
    uint32_t hash = (uint32_t)hash_of(name);
    uint16_t slot = keyslot_of(name.chars, name.size);
    __builtin_prefetch(filter_of(keyspace, hash));
    __builtin_prefetch(place_of(keyspace, hash));
    __builtin_prefetch(&keyspace->slots->counts[slot]);
    __builtin_prefetch(&keyspace->slots->last[slot]);
    const Key *last =
        keyspace->slots->last[keyspace->prefetched_slot]; /* that has arrived meanwhile */
    if (last) __builtin_prefetch(&last->slot_next);
    keyspace->prefetched_slot = slot;
}

void keyspace_prefetch_several(const Keyspace *keyspace, const Slice *names, uint32_t count)
{
    Key **places[PREFETCH_NAMES];
    if (keyspace->places < PREFETCH_FROM) return;
    if (count > PREFETCH_NAMES) count = PREFETCH_NAMES;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t hash = (uint32_t)hash_of(names[i]);
        places[i] = place_of(keyspace, hash);
        __builtin_prefetch(places[i]);
        __builtin_prefetch(filter_of(keyspace, hash));
    }
    for (uint32_t depth = 0; depth < 2; depth++) {
        for (uint32_t i = 0; i < count; i++) prefetch_in_chain(*places[i], depth);
    }
}

/* Behind all keys of the same or a higher slot. */
static void insert_by_slot(Keyspace *keyspace, Key *key)
{
    Key **place = place_of(keyspace, key->table_hash);
    while (*place && (*place)->slot >= key->slot) place = &(*place)->table_next;
    insert_at(keyspace, place, key);
}

/* Afterwards the keys of a place are in descending order of slots, and within a slot the newest is first, as it always
 * is. Expiry and eviction depend on that order. The old table is walked because its keys can be fetched ahead. */
bool keyspace_grow_ahead(Keyspace *keyspace, uint32_t most)
{
    if (keyspace->count >= keyspace->places) {
        mem_free(keyspace->mem, keyspace->filters, keyspace->places);
        keyspace->old_table = keyspace->table;
        keyspace->moved = 0;
        keyspace->places = keyspace->places ? 2 * keyspace->places : TABLE_MIN;
        keyspace->table = mem_alloc(keyspace->mem, keyspace->places * sizeof(Key *));
        keyspace->filters = mem_alloc(keyspace->mem, keyspace->places);
    }
    Key **old = keyspace->old_table;
    if (!old) return true;
    uint32_t old_places = keyspace->places / 2, i = keyspace->moved;
    for (; i < old_places && most > 0; i++, most--) {
        for (uint32_t depth = 0; depth < PREFETCH_DEPTH; depth++)
            prefetch_in_chain(
                old[(i + (PREFETCH_DEPTH - depth) * PREFETCH_PLACES) & (old_places - 1)], depth);
        for (Key *key = old[i], *next; key; key = next) {
            next = key->table_next;
            count_visit(keyspace);
            insert_by_slot(keyspace, key);
        }
    }
    keyspace->moved = i;
    if (i < old_places) return false;
    mem_free(keyspace->mem, old, old_places * sizeof(Key *));
    keyspace->old_table = NULL;
    return true;
}

static void need_slots(Keyspace *keyspace)
{
    if (keyspace->slots == &no_keys)
        keyspace->slots = mem_alloc(keyspace->mem, sizeof(*keyspace->slots));
}

static bool is_in_order(const Keyspace *keyspace, const Key *key)
{
    return keyspace->order &&
           (keyspace->order_slot == ALL_SLOTS || keyspace->order_slot == key->slot);
}

static uint64_t id_of(const Keyspace *keyspace, uint64_t name_hash)
{
    return name_hash ^ keyspace->number * UINT64_C(0x9e3779b97f4a7c15);
}

uint64_t keyspace_key_id(const Keyspace *keyspace, const Key *key)
{
    return id_of(keyspace, key_hash(key));
}

Key *keyspace_add(Keyspace *keyspace, Slice name)
{
    need_slots(keyspace);
    need_slots(keyspace->shared->first);
    const DataOrigin *origin = &keyspace->shared->origin;
    uint64_t name_hash = hash_of(name);
    uint32_t hash = (uint32_t)name_hash;
    SIM_ASSERT(!find(keyspace, name, hash));
    if (keyspace->count >= keyspace->places) keyspace_grow_ahead(keyspace, UINT32_MAX);
    Key *key = mem_alloc(keyspace->mem, key_block_size(name.size));
    key->table_hash = hash;
    key->size = name.size;
    key->slot = keyslot_of(name.size ? name.chars : "", name.size);
    if (name.size > 0) memcpy(key->name, name.chars, name.size);
    insert_at(keyspace, place_of(keyspace, hash), key);
    if (is_in_order(keyspace, key)) hashorder_add(keyspace->order, name_of(key));

    key->slot_prev = keyspace->slots->last[key->slot];
    if (key->slot_prev) key->slot_prev->slot_next = key;
    else keyspace->slots->first[key->slot] = key;
    keyspace->shared->used_slots += !key->slot_prev;
    if (!key->slot_prev && origin->tracker) bitset_add(origin->tracker->used_slots, key->slot);
    keyspace->slots->last[key->slot] = key;
    keyspace->slots->counts[key->slot]++;
    if (keyspace->number != 0) keyspace->shared->first->slots->counts[key->slot]++;
    keyspace->count++;
    keyspace->hidden_count += keyspace_is_hidden(keyspace, key->slot);
    touch_name(keyspace, name);
    review_risk(keyspace, key);
    if (origin->is_recording) provenance_open(keyspace, key, OPEN_ADDED);
    if (origin->is_client_write && origin->tombstones)
        tombstones_on_create(origin->tombstones, id_of(keyspace, name_hash),
                             origin->is_restore ? HOST_NONE : origin->host);
    return key;
}

static void unlink_key(Keyspace *keyspace, Key *key)
{
    count_visit(keyspace);
    keyspace->shared->memory -= key->memory;
    keyspace->shared->used_slots -= !key->slot_prev && !key->slot_next;
    untrack_fields(keyspace, key);
    if (is_in_order(keyspace, key)) hashorder_remove(keyspace->order, name_of(key));
    Key **place = place_of(keyspace, key->table_hash);
    while (*place != key) place = &(*place)->table_next;
    *place = key->table_next;
    if (!*place_of(keyspace, key->table_hash)) *filter_of(keyspace, key->table_hash) = 0;

    if (key->slot_prev) key->slot_prev->slot_next = key->slot_next;
    else keyspace->slots->first[key->slot] = key->slot_next;
    if (key->slot_next) key->slot_next->slot_prev = key->slot_prev;
    else keyspace->slots->last[key->slot] = key->slot_prev;
    keyspace->slots->counts[key->slot]--;
    if (keyspace->number != 0) keyspace->shared->first->slots->counts[key->slot]--;
    keyspace->count--;
    keyspace->hidden_count -= keyspace_is_hidden(keyspace, key->slot);
    keyspace_set_expiry(keyspace, key, 0);
}

void keyspace_track(Keyspace *keyspace, Key *key, KeyTracking tracking)
{
    KeyTracker *tracker = keyspace->shared->origin.tracker;
    if (key->tracking >= tracking || !tracker) return;
    key->tracking = (uint8_t)tracking;
    review_risk(keyspace, key);
    tracker->has_tracked = true;
    bitset_add(tracker->tracked_slots, key->slot);
}

/* Lists a tracked key that is about to be removed, unless a client's command deletes it. */
static void note_removal(Keyspace *keyspace, const Key *key, bool was_migrated)
{
    const DataOrigin *origin = &keyspace->shared->origin;
    if (key->tracking == TRACKING_NONE || (origin->is_client_write && !was_migrated)) return;
    array_push(keyspace->mem, &origin->tracker->removed,
               ((RemovedKey){.name = blob_copy(keyspace->mem, name_of(key)),
                             .id = keyspace_key_id(keyspace, key),
                             .expire_ms = key->expire_ms,
                             .last_write = origin->provenance->write_count,
                             .more_keys = (uint32_t)value_represented(&key->value).more_keys,
                             .database = keyspace->number,
                             .slot = key->slot,
                             .tracking = key->tracking,
                             .was_migrated = was_migrated}));
}

static void remove_key(Keyspace *keyspace, Key *key, bool leaves_tombstone)
{
    Tombstones *tombstones = keyspace->shared->origin.tombstones;
    if (leaves_tombstone && tombstones)
        tombstones_on_delete(tombstones, keyspace_key_id(keyspace, key));
    touch_name(keyspace, name_of(key));
    note_change(keyspace, key);
    review_risk(keyspace, key);
    if (keyspace->shared->origin.is_recording) provenance_open(keyspace, key, OPEN_REMOVED);
    unlink_key(keyspace, key);
    free_key(keyspace, key);
}

void keyspace_remove(Keyspace *keyspace, Key *key)
{
    note_removal(keyspace, key, false);
    remove_key(keyspace, key, keyspace->shared->origin.is_client_write);
}

void keyspace_remove_as(Keyspace *keyspace, Key *key, KeyChange change)
{
    JournalEntry *entry = journal_open(&keyspace->journal, key);
    DataOrigin *origin = &keyspace->shared->origin;
    bool was_recording = origin->is_recording;
    if (change != KEY_EXPIRED) note_removal(keyspace, key, change == KEY_MIGRATED);
    if (origin->provenance && !(change == KEY_DROPPED && origin->drops_on_request)) {
        provenance_remove(keyspace, key, change);
        origin->is_recording = false;
    }
    /* This finds the same entry, so that it does not move. */
    remove_key(keyspace, key, change == KEY_EXPIRED);
    origin->is_recording = was_recording;
    if (entry) *entry = (JournalEntry){.key = entry->key, .change = change};
}

DataOrigin *keyspace_origin(const Keyspace *keyspace)
{
    return &keyspace->shared->origin;
}

Journal *keyspace_journal(Keyspace *keyspace)
{
    return &keyspace->journal;
}

void keyspace_set_limits(Keyspace *keyspace, const ValueLimits *limits)
{
    keyspace->shared->has_limits = true;
    keyspace->shared->limits = *limits;
}

const ValueLimits *keyspace_limits(const Keyspace *keyspace)
{
    return &keyspace->shared->limits;
}

void keyspace_touch(Keyspace *keyspace, Key *key)
{
    count_visit(keyspace);
    if (keyspace->shared->has_limits) key->value.limits = &keyspace->shared->limits;
    if (key->value.type == VALUE_LIST)
        list_update_encoding(key->value.u.list, value_list_limit(&key->value));
    uint64_t memory = footprint_of_key(key);
    keyspace->shared->memory += memory - key->memory;
    key->memory = memory;
    if (value_has_expiring_fields(&key->value)) track_fields(keyspace, key);
    else untrack_fields(keyspace, key);
    touch_name(keyspace, name_of(key));
    note_change(keyspace, key);
    review_risk(keyspace, key);
    const DataOrigin *origin = &keyspace->shared->origin;
    if (origin->is_recording) provenance_open(keyspace, key, OPEN_CHANGED);
    if (origin->is_client_write) keyspace_track(keyspace, key, TRACKING_WRITTEN);
    else if (origin->is_preloading) keyspace_track(keyspace, key, TRACKING_PRELOADED);
}

void keyspace_set_expiry(Keyspace *keyspace, Key *key, uint64_t expire_ms)
{
    if (key->expire_ms == 0 && expire_ms != 0) keyspace->expires++;
    if (key->expire_ms != 0 && expire_ms == 0) keyspace->expires--;
    if (keyspace_is_hidden(keyspace, key->slot)) {
        keyspace->hidden_expires += expire_ms != 0;
        keyspace->hidden_expires -= key->expire_ms != 0;
    }
    key->expire_ms = expire_ms;
}

/* Stops when the database has only `kept` keys. */
static void clear_slot(Keyspace *keyspace, uint32_t slot, uint32_t kept)
{
    uint64_t freed = keyspace->shared->freed_aside;
    for (; keyspace->slots->first[slot] && keyspace->count > kept; freed++)
        keyspace_remove(keyspace, keyspace->slots->first[slot]);
    /* A thread gets the whole table, so small values count, too. */
    if (keyspace->shared->frees_aside) keyspace->shared->freed_aside = freed;
}

void keyspace_drop_slot(Keyspace *keyspace, uint16_t slot)
{
    SIM_ASSERT(slot < SLOT_COUNT);
    for (Keyspace *db = keyspace->shared->first; db; db = db->next) {
        for (const Key *key = db->slots->first[slot]; key && db->shared->origin.provenance;
             key = key->slot_next)
            provenance_remove(db, key, KEY_DROPPED);
        clear_slot(db, slot, 0);
    }
    SIM_ASSERT(keyspace_slot_counts(keyspace)[slot] == 0);
}

static uint32_t clear_database(Keyspace *keyspace, uint32_t most)
{
    bool wants_changes = keyspace->shared->wants_changes;
    keyspace->shared->changes.flushed |= wants_changes;
    if (keyspace->count == 0) return 0;
    uint32_t count = most < keyspace->count ? most : keyspace->count,
             kept = keyspace->count - count;
    keyspace->shared->wants_changes = false; /* it is told as a whole */
    Work before = keyspace->shared->work;
    work_add(&keyspace->shared->work, WORK_KEY, count);
    for (uint32_t slot = 0; slot < SLOT_COUNT && keyspace->count > kept; slot++) {
        if (keyspace->slots->first[slot]) clear_slot(keyspace, slot, kept);
    }
    SIM_ASSERT(keyspace->count == kept && keyspace->expires <= kept);
    if (keyspace->shared->frees_aside)
        keyspace->shared->work = before; /* the tables go as a whole */
    keyspace->shared->wants_changes = wants_changes;
    return count;
}

void keyspace_clear(Keyspace *keyspace)
{
    clear_database(keyspace, UINT32_MAX);
}

void keyspace_clear_all(Keyspace *keyspace)
{
    keyspace_clear_part(keyspace, UINT32_MAX);
}

uint32_t keyspace_clear_part(Keyspace *keyspace, uint32_t most)
{
    uint32_t count = 0;
    if (keyspace->shared->origin.tracker) keyspace->shared->origin.tracker->was_cleared = true;
    for (Keyspace *db = keyspace->shared->first; db; db = db->next)
        count += clear_database(db, most - count);
    return count;
}

uint64_t keyspace_freed_aside(const Keyspace *keyspace)
{
    return keyspace->shared->freed_aside;
}

void keyspace_reset_freed_aside(Keyspace *keyspace)
{
    keyspace->shared->freed_aside = 0;
}

bool keyspace_free_aside(Keyspace *keyspace, bool on)
{
    bool before = keyspace->shared->frees_aside;
    keyspace->shared->frees_aside = on;
    return before;
}

void keyspace_tell(Keyspace *keyspace, EventClass class, const char *event, Slice name)
{
    events_tell(&keyspace->shared->events, keyspace->number, class, event, name, EVENT_EACH,
                keyspace->mem);
}

KeyEvents *keyspace_events(Keyspace *keyspace)
{
    return &keyspace->shared->events;
}

Work *keyspace_work(Keyspace *keyspace)
{
    return &keyspace->shared->work;
}

Forks *keyspace_forks(Keyspace *keyspace)
{
    return &keyspace->shared->forks;
}

void keyspace_work_fork(Keyspace *keyspace, uint64_t data)
{
    Forks *forks = &keyspace->shared->forks;
    uint64_t mibs = (keyspace_memory(keyspace) + data) / (1024 * 1024);
    forks->latest = forks->mib * mibs;
    forks->count++;
    work_add(&keyspace->shared->work, WORK_FORKED, forks->mib_work * mibs);
}

/* --- hidden slots --- */

static void count_hidden(Keyspace *keyspace, const uint64_t *slots)
{
    keyspace->hidden_count = keyspace->hidden_expires = 0;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        for (const Key *key = keyspace->slots->first[slot]; key; key = key->slot_next) {
            keyspace->hidden_count++;
            keyspace->hidden_expires += key->expire_ms != 0;
        }
    }
}

void keyspace_hide(Keyspace *keyspace, const uint64_t *slots)
{
    SIM_ASSERT(keyspace_number(keyspace) == 0);
    if (keyspace->shared->hidden) mem_free(keyspace->mem, keyspace->shared->hidden, HIDDEN_SIZE);
    keyspace->shared->hidden = NULL;
    for (Keyspace *each = keyspace; each; each = keyspace_next_database(each))
        count_hidden(each, slots);
    if (bitset_next(slots, SLOT_COUNT, 0) == SLOT_COUNT) return;
    keyspace->shared->hidden = mem_alloc(keyspace->mem, HIDDEN_SIZE);
    memcpy(keyspace->shared->hidden, slots, HIDDEN_SIZE);
}

bool keyspace_is_hidden(const Keyspace *keyspace, uint32_t slot)
{
    return keyspace->shared->hidden && bitset_has(keyspace->shared->hidden, slot);
}

void keyspace_set_trimmed(Keyspace *keyspace, const uint64_t *slots)
{
    keyspace->shared->trimmed = slots;
}

const uint64_t *keyspace_trimmed(const Keyspace *keyspace)
{
    return keyspace->shared->trimmed;
}

uint32_t keyspace_trimmed_count(const Keyspace *keyspace)
{
    const uint64_t *slots = keyspace->shared->trimmed;
    uint32_t count = 0;
    for (uint32_t slot = 0; slots && slot < SLOT_COUNT; slot++)
        if (bitset_has(slots, slot)) count += keyspace_slot_counts(keyspace)[slot];
    return count;
}

uint32_t keyspace_seen_count(const Keyspace *keyspace, uint32_t *expires)
{
    *expires = keyspace->expires - keyspace->hidden_expires;
    return keyspace->count - keyspace->hidden_count;
}

/* --- libraries of functions --- */

uint32_t keyspace_library_count(const Keyspace *keyspace)
{
    return keyspace->libraries.count;
}

Slice keyspace_library(const Keyspace *keyspace, uint32_t index)
{
    SIM_ASSERT(index < keyspace->libraries.count);
    return blob_slice(keyspace->libraries.items[index]);
}

uint64_t keyspace_libraries_version(const Keyspace *keyspace)
{
    return keyspace->libraries_version;
}

void keyspace_add_library(Keyspace *keyspace, Slice source)
{
    array_push(keyspace->mem, &keyspace->libraries, blob_copy(keyspace->mem, source));
    keyspace->libraries_version++;
}

void keyspace_remove_library(Keyspace *keyspace, uint32_t index)
{
    SIM_ASSERT(index < keyspace->libraries.count);
    blob_free(keyspace->mem, &keyspace->libraries.items[index]);
    array_remove(&keyspace->libraries, index);
    keyspace->libraries_version++;
}

void keyspace_clear_libraries(Keyspace *keyspace)
{
    for (uint32_t i = 0; i < keyspace->libraries.count; i++) {
        blob_free(keyspace->mem, &keyspace->libraries.items[i]);
    }
    if (keyspace->libraries.count > 0) keyspace->libraries_version++;
    array_clear(&keyspace->libraries);
}

/* --- open slots --- */

Slice keyspace_open_slots(const Keyspace *keyspace)
{
    return blob_slice(keyspace->open_slots);
}

void keyspace_set_open_slots(Keyspace *keyspace, Slice open_slots)
{
    blob_free(keyspace->mem, &keyspace->open_slots);
    keyspace->open_slots = blob_copy(keyspace->mem, open_slots);
}

/* --- looking --- */

uint32_t keyspace_count(const Keyspace *keyspace)
{
    return keyspace->count;
}

uint32_t keyspace_expires_count(const Keyspace *keyspace)
{
    return keyspace->expires;
}

const uint32_t *keyspace_slot_counts(const Keyspace *keyspace)
{
    return keyspace->shared->first->slots->counts;
}

uint32_t keyspace_count_of_slot(const Keyspace *keyspace, uint16_t slot)
{
    SIM_ASSERT(slot < SLOT_COUNT);
    uint32_t count = keyspace->slots->counts[slot];
    if (keyspace->number != 0) return count;
    for (const Keyspace *db = keyspace->next; db; db = db->next) count -= db->slots->counts[slot];
    return count;
}

uint32_t *keyspace_expiry_place(Keyspace *keyspace)
{
    return &keyspace->expiry_place;
}

Key *keyspace_first_of_slot(const Keyspace *keyspace, uint16_t slot)
{
    SIM_ASSERT(slot < SLOT_COUNT);
    return keyspace->slots->first[slot];
}

Key *keyspace_last_of_slot(const Keyspace *keyspace, uint16_t slot)
{
    SIM_ASSERT(slot < SLOT_COUNT);
    return keyspace->slots->last[slot];
}

uint32_t keyspace_places(const Keyspace *keyspace)
{
    return keyspace->places;
}

Key *keyspace_at_place(const Keyspace *keyspace, uint32_t place)
{
    SIM_ASSERT(place < keyspace->places);
    return keyspace->table[place];
}

Key *keyspace_next(const Keyspace *keyspace, const Key *key)
{
    count_visit(keyspace);
    if (key && key->slot_next) return key->slot_next;
    for (uint32_t slot = key ? key->slot + 1u : 0; slot < SLOT_COUNT; slot++) {
        if (keyspace->slots->first[slot]) return keyspace->slots->first[slot];
    }
    return NULL;
}

const HashOrder *keyspace_order(Keyspace *keyspace, uint32_t slot)
{
    if (keyspace->order && keyspace->order_slot == slot) return keyspace->order;
    bool is_all = slot == ALL_SLOTS;
    uint32_t count = is_all ? keyspace->count : keyspace_count_of_slot(keyspace, (uint16_t)slot);
    hashorder_destroy(keyspace->order);
    keyspace->order = hashorder_create(keyspace_limits(keyspace), count, keyspace->mem);
    keyspace->order_slot = slot;
    for (const Key *key = is_all ? keyspace_next(keyspace, NULL) : keyspace->slots->first[slot];
         key; key = is_all ? keyspace_next(keyspace, key) : key->slot_next)
        hashorder_add(keyspace->order, name_of(key));
    return keyspace->order;
}

/* Each cursor walks the keys of a later slot, one with each call. */
void keyspace_prefetch_walk(const Keyspace *keyspace, const Key *key, KeysAhead *ahead)
{
    if (!key->slot_prev && key->slot + KEYS_AHEAD < SLOT_COUNT)
        ahead->cursors[key->slot % KEYS_AHEAD] = keyspace->slots->first[key->slot + KEYS_AHEAD];
    const Key **cursor = &ahead->cursors[ahead->turn++ % KEYS_AHEAD];
    if (*cursor) *cursor = (*cursor)->slot_next;
    if (!*cursor) return;
    __builtin_prefetch(*cursor);
    __builtin_prefetch(&(*cursor)->slot_next);
    __builtin_prefetch((*cursor)->name);
}

uint64_t keyspace_memory(const Keyspace *keyspace)
{
    const Shared *shared = keyspace->shared;
    TableUse use = {shared->limits.is_cluster ? shared->used_slots : 0,
                    keyspace_total_expires(keyspace), shared->limits.has_slot_histograms};
    return shared->memory + footprint_of_tables(shared->limits.version, use);
}

uint32_t keyspace_sample(const Keyspace *keyspace, bool is_volatile, Rng *rng, Key **keys,
                         uint32_t count)
{
    uint32_t found = 0, expires, there = keyspace_seen_count(keyspace, &expires);
    if (is_volatile) there = expires;
    if (there == 0) return 0;
    if (count > there) count = there;
    uint32_t place = rng_below(rng, keyspace->places);
    for (uint32_t i = 0; i < keyspace->places && found < count; i++) {
        Key *key = keyspace->table[(place + i) & (keyspace->places - 1)];
        for (; key && found < count; key = key->table_next) {
            if (keyspace_is_hidden(keyspace, key->slot)) continue;
            if (key->expire_ms != 0 || !is_volatile) keys[found++] = key;
        }
    }
    return found;
}
