/* receipts.c -- reports to the audit what each request of a real client has changed, and where its reply ends. */
#include "sim/server/receipts.h"

#include "sim/base/bitpool.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotkeys.h"

#include <string.h>

#define ERROR_SIZE_MAX 160u

void server_want_receipts(Server *server, uint32_t id, uint8_t program, Receipts *sink)
{
    Client *client = server_client(server, id);
    if (!client) return;
    client->receipt.program = program;
    client->receipt.sink = sink;
}

/* --- what a command has changed --- */

typedef enum CommandEffect { CHANGES_PART, REPLACES, DELETES, FLUSHES } CommandEffect;

static CommandEffect effect_of(const CommandRow *row)
{
    /* clang-format off */
    static const uint8_t effects[COMMAND_COUNT] = {
        [COMMAND_SET] = REPLACES, [COMMAND_SETEX] = REPLACES, [COMMAND_PSETEX] = REPLACES, [COMMAND_SETNX] = REPLACES,
        [COMMAND_GETSET] = REPLACES, [COMMAND_MSET] = REPLACES, [COMMAND_MSETEX] = REPLACES,
        [COMMAND_MSETNX] = REPLACES, [COMMAND_RESTORE] = REPLACES, [COMMAND_RESTORE_ASKING] = REPLACES,
        [COMMAND_RENAME] = REPLACES, [COMMAND_RENAMENX] = REPLACES, [COMMAND_COPY] = REPLACES,
        [COMMAND_BITOP] = REPLACES, [COMMAND_GEOSEARCHSTORE] = REPLACES, [COMMAND_SORT] = REPLACES,
        [COMMAND_SDIFFSTORE] = REPLACES, [COMMAND_SINTERSTORE] = REPLACES, [COMMAND_SUNIONSTORE] = REPLACES,
        [COMMAND_ZDIFFSTORE] = REPLACES, [COMMAND_ZINTERSTORE] = REPLACES, [COMMAND_ZUNIONSTORE] = REPLACES,
        [COMMAND_ZRANGESTORE] = REPLACES, [COMMAND_DELEX] = REPLACES, [COMMAND_DELIFEQ] = REPLACES,
        [COMMAND_GETDEL] = REPLACES, [COMMAND_DEL] = DELETES, [COMMAND_UNLINK] = DELETES,
        [COMMAND_FLUSHALL] = FLUSHES, [COMMAND_FLUSHDB] = FLUSHES};
    /* clang-format on */
    size_t number = (size_t)(row - command_rows);
    if (number < COMMAND_COUNT) return (CommandEffect)effects[number];
    return strcmp(row->name, "cluster|flushslot") == 0 ? REPLACES : CHANGES_PART;
}

static bool imports(const Request *request)
{
    bool restores = command_is(request->row, COMMAND_RESTORE_ASKING) ||
                    command_is(request->row, COMMAND_RESTORE);
    return request->client->imports ||
           (restores && request->server->current->receipt.program == PROGRAM_NONE);
}

/* Returns the position of the destination key if the command stores other keys' values in one key; otherwise 0. */
static uint32_t destination_of(const Request *request)
{
    /* clang-format off */
    static const uint8_t positions[COMMAND_COUNT] = {
        [COMMAND_RENAME] = 2, [COMMAND_RENAMENX] = 2, [COMMAND_COPY] = 2, [COMMAND_BITOP] = 2, [COMMAND_PFMERGE] = 1,
        [COMMAND_SDIFFSTORE] = 1, [COMMAND_SINTERSTORE] = 1, [COMMAND_SUNIONSTORE] = 1, [COMMAND_ZRANGESTORE] = 1,
        [COMMAND_ZDIFFSTORE] = 1, [COMMAND_ZINTERSTORE] = 1, [COMMAND_ZUNIONSTORE] = 1, [COMMAND_GEOSEARCHSTORE] = 1};
    /* clang-format on */
    for (uint32_t i = 2; command_is(request->row, COMMAND_SORT) && i + 1 < request->argc; i++)
        if (slice_is(request->argv[i], "store")) return i + 1;
    size_t number = (size_t)(request->row - command_rows);
    return number < COMMAND_COUNT ? positions[number] : 0;
}

static void note_sources(const Request *request)
{
    KeyPositions at = {0};
    uint32_t destination = destination_of(request);
    if (destination == 0) return;
    Keyspace *keys = server_keys(request->server, request->client);
    command_keys(request->row, request->argv, request->argc, &at, request->server->mem);
    for (uint32_t i = 0; i < at.count; i++)
        if (at.items[i] != destination)
            provenance_copy(keys, request->argv[at.items[i]], request->now_ms);
    array_deinit(request->server->mem, &at);
}

bool receipts_begin_command(const Request *request)
{
    Server *server = request->server;
    DataOrigin *origin = keyspace_origin(server->parts.keys);
    if (!origin->provenance) return false;
    if (!scripting_runs(server, request->client))
        origin->request = ++origin->provenance->request_count;
    if (!(request->row->flags & CF_WRITE)) return false;
    if (request->argc > 1) provenance_prefetch(origin->provenance, request->argv[1]);
    if (server->current->receipt.sink) note_sources(request);
    origin->is_recording = true;
    /* Do not track keys that no client wrote (as from DEBUG POPULATE) just because they are migrated or flushed. */
    origin->skips_new_keys = imports(request) || (effect_of(request->row) == FLUSHES &&
                                                  server->current->receipt.program == PROGRAM_NONE);
    origin->drops_on_request = effect_of(request->row) != CHANGES_PART;
    return true;
}

/* Records all keys of a command as changed, for commands such as XACK, whose changes the keyspace does not notice. */
static void open_named_keys(const Request *request, Keyspace *keys)
{
    KeyPositions at = {0};
    command_keys(request->row, request->argv, request->argc, &at, request->server->mem);
    for (uint32_t i = 0; i < at.count; i++) {
        const Key *key = keyspace_find(keys, request->argv[at.items[i]]);
        if (key) provenance_open(keys, key, OPEN_CHANGED);
    }
    array_deinit(request->server->mem, &at);
}

/* Records DEL and FLUSH*, even of missing keys, so that the audit does not report their earlier writes as lost. */
static void note_deletions(const Request *request, Keyspace *keys, CommandEffect effect)
{
    const Node *node = request->server->parts.node;
    for (uint32_t i = 1; effect == DELETES && i < request->argc; i++)
        provenance_delete(keys, request->argv[i]);
    if (effect != FLUSHES) return;
    const uint64_t *slots = server_in_cluster(request->server)
                                ? bitpool_words(request->env->slots, node->peers[node->self].slots)
                                : NULL;
    provenance_flush(keys, slots, command_is(request->row, COMMAND_FLUSHALL));
}

static void note_effect(const Request *request, CommandEffect effect, RequestEffect *sum)
{
    bool is_in_script = scripting_runs(request->server, request->client);
    idempotence_note_change(sum, request->row, request->argv, request->argc);
    if (is_in_script) idempotence_note_assignment(sum, request->row, request->argv, request->argc);
    if (effect == REPLACES || effect == DELETES)
        idempotence_note_replacement(sum, request->argv[1]);
}

static void commit(const Request *request, Keyspace *keys, CommandEffect effect)
{
    ReceiptState *state = &request->server->current->receipt;
    Writer writer = {.program = state->program,
                     .replaces = effect != CHANGES_PART,
                     .imports = imports(request),
                     .exports = slotkeys_leave(request->server),
                     .request = keyspace_origin(keys)->request,
                     .refs = state->program == PROGRAM_NONE && imports(request) ? NULL
                                                                                : &state->writes};
    provenance_commit(keys, &writer);
    if (!state->sink) return;
    state->lineage = keyspace_origin(keys)->lineage;
    note_effect(request, effect, &state->effect);
}

void receipts_end_command(const Request *request, bool is_dirty)
{
    DataOrigin *origin = keyspace_origin(request->server->parts.keys);
    origin->is_recording = origin->drops_on_request = false;
    Keyspace *keys = server_keys(request->server, request->client);
    CommandEffect effect = effect_of(request->row);
    if (is_dirty && origin->provenance->open.count == 0) open_named_keys(request, keys);
    if (effect >= DELETES && !request->client->imports) note_deletions(request, keys, effect);
    if (is_dirty || effect == FLUSHES) commit(request, keys, effect);
    else provenance_discard(origin->provenance);
}

/* --- the end of a request --- */

static bool is_running(const Server *server, const Client *client)
{
    return client->block != BLOCK_NONE || scripting_is_caller(server, client) ||
           (migrate_is_running(server) && server->migrate.client == client->id);
}

static Blob error_of(const Text *reply, bool is_muted, Mem *mem)
{
    if (is_muted || reply->size == 0 || reply->chars[0] != '-') return (Blob){0};
    uint32_t size = 0;
    while (size < ERROR_SIZE_MAX && size + 1 < reply->size && reply->chars[size + 1] != '\r')
        size++;
    return blob_copy(mem, size > 0 ? (Slice){reply->chars + 1, size} : slice_of("ERR"));
}

void receipts_on_flush(Server *server, Client *client, bool is_muted)
{
    ReceiptState *state = &client->receipt;
    const Text *reply = &client->reply.out;
    if (client->block == BLOCK_KEYS || client->block == BLOCK_WAIT) state->has_blocked = true;
    if (is_running(server, client)) return;
    Receipt receipt = {.request_end = client->totals.bytes_in - client->input.size,
                       .reply_end = state->reply_bytes + (is_muted ? 0 : reply->size),
                       .row = client->last,
                       .error = error_of(reply, is_muted, server->mem),
                       .lineage = state->lineage,
                       .effect = state->effect,
                       .client = client->number,
                       .write_count = state->writes.count,
                       .has_reply = !is_muted && reply->size > 0,
                       .is_queued = client->in_multi,
                       .has_blocked = state->has_blocked,
                       .is_unconfirmed = state->is_unconfirmed};
    array_push(server->mem, &state->sink->list, receipt);
    for (uint32_t i = 0; i < state->writes.count; i++)
        array_push(server->mem, &state->sink->writes, state->writes.items[i]);
    array_clear(&state->writes);
    state->effect = (RequestEffect){0};
    state->is_open = state->has_blocked = state->is_unconfirmed = false;
}

Blob receipts_take_writes(Server *server, Client *client)
{
    WriteRefs *writes = &client->receipt.writes;
    if (client->receipt.sink || writes->count == 0 || is_running(server, client)) return (Blob){0};
    Slice bytes = {(const char *)writes->items, writes->count * (uint32_t)sizeof(WriteRef)};
    array_clear(writes);
    return blob_copy(server->mem, bytes);
}
