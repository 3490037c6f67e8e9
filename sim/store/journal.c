/* journal.c -- collects the changes of the keys that figures show, for the trace. */
#include "sim/store/journal.h"

#include "sim/base/keyslot.h"

#include <stdio.h>
#include <string.h>

int watched_keys_find(const WatchedKeys *watched, Slice name)
{
    for (uint32_t i = 0; i < watched->keys.count; i++) {
        if (slice_equal(blob_slice(watched->keys.items[i].name), name)) return (int)i;
    }
    return -1;
}

static void add_key(WatchedKeys *watched, Slice name)
{
    WatchedKey key = {.name = blob_copy(watched->mem, name),
                      .slot = keyslot_of(name.size ? name.chars : "", name.size),
                      .source = HOST_NONE,
                      .target = HOST_NONE};
    array_push(watched->mem, &watched->keys, key);
}

void watched_keys_add(WatchedKeys *watched, Slice name)
{
    add_key(watched, name);
    watched->named_count++;
}

int watched_keys_admit(WatchedKeys *watched, const Key *key)
{
    Slice name = {key->name, key->size};
    int index = watched_keys_find(watched, name);
    bool has_room = watched->keys.count - watched->named_count < WATCHED_KEYS_MAX;
    if (index >= 0 || !has_room || !bitset_has(watched->slots, key->slot)) return index;
    add_key(watched, name);
    return (int)watched->keys.count - 1;
}

JournalEntry *journal_open(Journal *journal, const Key *key)
{
    int index = journal->watched ? watched_keys_admit(journal->watched, key) : -1;
    if (index < 0) return NULL;
    for (uint32_t i = journal->committed; i < journal->entries.count; i++) {
        JournalEntry *entry = &journal->entries.items[i];
        if (entry->is_open && entry->key == (uint32_t)index) return entry;
    }
    JournalEntry entry = {.key = (uint32_t)index, .is_open = true};
    array_push(journal->watched->mem, &journal->entries, entry);
    return &journal->entries.items[journal->entries.count - 1];
}

static void describe(const Value *value, JournalEntry *entry)
{
    bool is_string = value->type == VALUE_STRING;
    if (is_string && value->u.string.size <= sizeof(entry->value)) {
        entry->value_size = (uint8_t)value->u.string.size;
        if (entry->value_size > 0) memcpy(entry->value, value->u.string.chars, entry->value_size);
        return;
    }
    uint32_t count = is_string ? value->u.string.size : value_count(value);
    entry->value_size =
        (uint8_t)snprintf(entry->value, sizeof(entry->value), "%s (%u%s)",
                          value_type_word(value->type), count, is_string ? " bytes" : "");
}

void journal_commit(Keyspace *keyspace, KeyChange change, uint32_t client)
{
    Journal *journal = keyspace_journal(keyspace);
    for (; journal->committed < journal->entries.count; journal->committed++) {
        JournalEntry *entry = &journal->entries.items[journal->committed];
        if (!entry->is_open) continue;
        Blob name = journal->watched->keys.items[entry->key].name;
        const Key *key = keyspace_find(keyspace, blob_slice(name));
        *entry = (JournalEntry){
            .key = entry->key, .client = client, .change = change, .exists = key != NULL};
        if (key) describe(&key->value, entry);
    }
}
