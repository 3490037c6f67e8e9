/* watch_keys.c -- This file writes a KEY_CHANGED record for each change to a key that a figure shows (watch.h). */
#include "sim/trace/record.h"
#include "sim/world/carry.h"
#include "sim/world/observe/watch.h"

#include <string.h>

/* --- where a change came from --- */

static HostId host_of_node(const Sim *sim, NodeId node)
{
    return node < sim->directory.nodes.count ? sim->directory.nodes.items[node].host : HOST_NONE;
}

/* The server that opened this connection, as MIGRATE does; HOST_NONE for a client. */
static HostId server_of_connection(Sim *sim, uint32_t number)
{
    if (number == 0 || number > sim->conn_count) return HOST_NONE;
    const Conn *conn = conns_at(sim, number);
    return conn->number == number && conn->owner == CONN_OF_PROCESS ? conn->from : HOST_NONE;
}

/* Fills in the node from or to which a key was replicated or migrated. The server cannot do that: it knows neither
 * which of its clients are servers, nor whether the keys of a slot that it lost were copied first. */
static void find_peer(Sim *sim, HostId number, const JournalEntry *entry, TraceKEY_CHANGED *changed)
{
    const Host *host = world_host(sim, number);
    WatchedKey *key = &sim->watch->keys.keys.items[entry->key];
    HostId owner = host_of_node(sim, host->node->owner[key->slot]);
    HostId sender = server_of_connection(sim, entry->client);
    bool was_copied = key->source == number && key->target == owner;
    if (entry->change == KEY_REPLICATED || entry->change == KEY_SYNCED) {
        changed->from = host_of_node(sim, repl_primary(host->repl));
    } else if (entry->change == KEY_IMPORTED ||
               (entry->change == KEY_STORED && sender != HOST_NONE)) {
        changed->change = KEY_IMPORTED;
        changed->from = key->source = sender != HOST_NONE ? sender : owner;
        key->target = number;
    } else if (entry->change == KEY_MIGRATED || (entry->change == KEY_DROPPED && was_copied)) {
        changed->change = KEY_MIGRATED;
        changed->from = key->target;
        key->source = key->target = HOST_NONE;
    } else if (key->target == number && !entry->exists) { /* a migration's target lost its copy */
        key->source = HOST_NONE;
    }
}

/* --- records --- */

static void record_entries(Sim *sim, HostId host, KeyChange change_of_open)
{
    Keyspace *keys = world_host(sim, host)->keys;
    Journal *journal = keyspace_journal(keys);
    journal_commit(keys, change_of_open, 0);
    for (uint32_t i = 0; i < journal->entries.count; i++) {
        const JournalEntry *entry = &journal->entries.items[i];
        Blob name = sim->watch->keys.keys.items[entry->key].name;
        TraceRecord record = {.type = TRACE_KEY_CHANGED};
        record.u.KEY_CHANGED = (TraceKEY_CHANGED){.key = {name.size ? name.chars : "", name.size},
                                                  .exists = entry->exists,
                                                  .value = {entry->value, entry->value_size},
                                                  .change = entry->change,
                                                  .from = HOST_NONE};
        find_peer(sim, host, entry, &record.u.KEY_CHANGED);
        watch_note(sim, host, &record);
    }
    array_clear(&journal->entries);
    journal->committed = 0;
}

/* A change that no command has made is recorded as KEY_LOADED: it can only be the initial data of a formed cluster. */
void watch_keys_record(Sim *sim, HostId host)
{
    if (world_host(sim, host)->keys) record_entries(sim, host, KEY_LOADED);
}

void watch_keys_crash(Sim *sim, HostId host)
{
    Keyspace *keys = world_host(sim, host)->keys;
    const WatchedKeys *watched = &sim->watch->keys;
    for (uint32_t i = 0; i < watched->keys.count; i++) {
        const Key *key = keyspace_find(keys, blob_slice(watched->keys.items[i].name));
        if (!key) continue;
        *journal_open(keyspace_journal(keys), key) =
            (JournalEntry){.key = i, .change = KEY_CRASHED};
    }
    record_entries(sim, host, KEY_CRASHED);
}

/* --- the command --- */

/* Removes the first line from `lines` and returns it. */
static Slice take_line(Slice *lines)
{
    const char *end = memchr(lines->chars, '\n', lines->size);
    Slice line = {lines->chars, end ? (uint32_t)(end - lines->chars) : lines->size};
    uint32_t used = line.size + (end != NULL);
    *lines = (Slice){lines->chars + used, lines->size - used};
    return line;
}

bool allow_watch(Sim *sim, const Command *command, Error *err)
{
    uint32_t count = sim->watch ? sim->watch->keys.named_count : 0;
    for (Slice lines = command->text; lines.size > 0;) {
        Slice name = take_line(&lines);
        count += !sim->watch || watched_keys_find(&sim->watch->keys, name) < 0;
    }
    return count <= WATCHED_KEYS_MAX ||
           error_set(
               err,
               "the figures of a run can name at most %d different keys; write many keys as a "
               "range, such as \"order:{1..100}\"",
               WATCHED_KEYS_MAX);
}

void watch_keys_attach(Sim *sim, Host *host)
{
    keyspace_journal(host->keys)->watched = &sim->watch->keys;
}

/* Records the initial values, at one node, of the newly watched keys: those from index `first` on. */
static void record_initial(Sim *sim, HostId host, uint32_t first)
{
    Keyspace *keys = world_host(sim, host)->keys;
    const WatchedKeys *watched = &sim->watch->keys;
    for (uint32_t i = first; i < watched->keys.count; i++) {
        const Key *key = keyspace_find(keys, blob_slice(watched->keys.items[i].name));
        if (key) journal_open(keyspace_journal(keys), key);
    }
    record_entries(sim, host, KEY_INITIAL);
}

static void watch_slot(Sim *sim, uint16_t slot)
{
    bitset_add(sim->watch->keys.slots, slot);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Keyspace *keys = sim->hosts.items[i].keys;
        const Key *key = keys ? keyspace_first_of_slot(keys, slot) : NULL;
        for (; key; key = key->slot_next) watched_keys_admit(&sim->watch->keys, key);
    }
}

void watch_keys_begin(Sim *sim, const Command *command)
{
    WatchedKeys *watched = &sim->watch->keys;
    uint32_t first = watched->keys.count;
    for (Slice lines = command->text; lines.size > 0;) {
        Slice name = take_line(&lines);
        if (watched_keys_find(watched, name) < 0) watched_keys_add(watched, name);
    }
    if (command->u.watch.has_slot) watch_slot(sim, command->u.watch.slot);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (!sim->hosts.items[i].keys) continue;
        watch_keys_attach(sim, &sim->hosts.items[i]);
        record_initial(sim, (HostId)i, first);
    }
}
