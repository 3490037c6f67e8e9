/* tracking.c -- who has read which keys, and the messages when these change (tracking.h). */
#include "sim/server/pubsub/tracking.h"

#include "sim/base/assert.h"
#include "sim/server/server_internal.h"

#include <string.h>

#define CHANNEL "__redis__:invalidate"

/* --- messages --- */

/* `value` is an array of names, or nothing: all keys are gone. */
static void send(Server *server, Client *client, Slice value)
{
    Reply reply = {.out = {.mem = server->mem}, .protocol = client->protocol};
    Client *hears = client;
    uint32_t redirect = client->tracking.redirect;
    if (redirect) hears = server_client_shown(server, redirect);
    if (hears) reply.protocol = hears->protocol;
    if (!hears) {
        client->tracking.is_broken = true;
        hears = client;
        if (client->protocol > 2) {
            reply_push(&reply, 2);
            reply_bulk_text(&reply, "tracking-redir-broken");
            reply_integer(&reply, redirect);
        }
    } else if (hears->protocol > 2) {
        reply_push(&reply, 2);
        reply_bulk_text(&reply, "invalidate");
        reply_raw(&reply, value);
    } else if (redirect && client_is_subscriber(hears)) {
        reply_push(&reply, 3);
        reply_bulk_text(&reply, "message");
        reply_bulk_text(&reply, CHANNEL);
        reply_raw(&reply, value);
    }
    Slice bytes = {text_chars(&reply.out), reply.out.size};
    if (bytes.size == 0) {
        /* RESP2 has no place for it */
    } else if (hears != server->current) {
        server_push(server, hears, bytes, NULL);
    } else if (client == hears) {
        text_append_bytes(&client->tracking.own, bytes.chars, bytes.size);
    } else {
        /* Keys change before the reply is written. */
        reply_raw_at(&hears->reply, server->current_reply, bytes);
        server->current_reply += bytes.size;
    }
    reply_deinit(&reply);
}

static void send_key(Server *server, Client *client, Slice name)
{
    Reply value = {.out = {.mem = server->mem}, .protocol = client->protocol};
    reply_array(&value, 1);
    reply_bulk(&value, name);
    send(server, client, (Slice){text_chars(&value.out), value.out.size});
    reply_deinit(&value);
}

/* --- keys that clients have read --- */

/* Each is told once, and has to read it again. */
static void invalidate(Server *server, Slice name)
{
    Tracking *tracking = &server->tracking;
    const DictEntry *entry = tracking->keys ? dict_find(tracking->keys, name) : NULL;
    if (!entry) return;
    Blob numbers = blob_copy(server->mem, blob_slice(entry->value));
    uint32_t count = numbers.size / (uint32_t)sizeof(uint32_t);
    Blob key = blob_copy(server->mem, name);
    dict_remove(tracking->keys, name, server->mem);
    tracking->items -= count;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t number;
        memcpy(&number, numbers.chars + i * sizeof(number), sizeof(number));
        Client *client = server_client_shown(server, number);
        if (!client || !client->tracking.is_on || client->tracking.broadcasts) continue;
        if (client->tracking.no_loop && client == server->current) continue;
        send_key(server, client, blob_slice(key));
    }
    blob_free(server->mem, &numbers);
    blob_free(server->mem, &key);
}

static void remember(Server *server, const Client *client, Slice name)
{
    Tracking *tracking = &server->tracking;
    bool is_new;
    uint32_t number;
    if (!tracking->keys) tracking->keys = dict_create(server->mem);
    DictEntry *entry = dict_need(tracking->keys, name, &is_new, server->mem);
    for (uint32_t at = 0; at < entry->value.size; at += (uint32_t)sizeof(number)) {
        memcpy(&number, entry->value.chars + at, sizeof(number));
        if (number == client->shown_id) return;
    }
    Text numbers = {.mem = server->mem};
    number = client->shown_id;
    if (entry->value.size > 0) text_append_bytes(&numbers, entry->value.chars, entry->value.size);
    text_append_bytes(&numbers, (const char *)&number, sizeof(number));
    dict_set_value(tracking->keys, entry, (Slice){text_chars(&numbers), numbers.size}, server->mem);
    text_deinit(&numbers);
    tracking->items++;
}

/* tracking-table-max-keys: some keys are forgotten, as if they had changed. */
static void keep_limit(Server *server, Rng *rng)
{
    const Dict *keys = server->tracking.keys;
    uint64_t limit = server->tracking.keys_max;
    while (limit > 0 && dict_count(keys) > limit) {
        const DictEntry *entry = dict_at(keys, rng_below(rng, dict_count(keys)));
        Blob name = blob_copy(server->mem, blob_slice(entry->field));
        invalidate(server, blob_slice(name));
        blob_free(server->mem, &name);
    }
}

void tracking_remember(const Request *request)
{
    Server *server = request->server;
    const Client *client = server->current;
    const CommandRow *row = request->row;
    if (!client || !client->tracking.is_on || client->tracking.broadcasts) return;
    if (!(row->flags & CF_READONLY) || command_is(row, COMMAND_EVAL_RO) ||
        command_is(row, COMMAND_EVALSHA_RO) || command_is(row, COMMAND_FCALL_RO))
        return;
    if (!command_has_keys(row)) return;
    if (client->tracking.opt_in && !client->tracking.caches) return;
    if (client->tracking.opt_out && client->tracking.caches) return;
    KeyPositions keys = {0};
    command_keys(row, request->argv, request->argc, &keys, server->mem);
    for (uint32_t i = 0; i < keys.count; i++)
        remember(server, client, request->argv[keys.items[i]]);
    if (keys.count > 0) keep_limit(server, request->env->rng);
    array_deinit(server->mem, &keys);
}

/* --- prefixes --- */

static bool begins_with(Slice name, Slice prefix)
{
    if (prefix.size > name.size) return false;
    return prefix.size == 0 || memcmp(name.chars, prefix.chars, prefix.size) == 0;
}

static int order_of(Slice a, Slice b)
{
    uint32_t common = a.size < b.size ? a.size : b.size;
    int order = common ? memcmp(a.chars, b.chars, common) : 0;
    return order ? order : (a.size > b.size) - (a.size < b.size);
}

static void note_changed(Server *server, TrackedPrefix *prefix, Slice name)
{
    uint32_t by = server->current ? server->current->shown_id : 0, at;
    array_search(at, 0, prefix->keys.count,
                 order_of(blob_slice(prefix->keys.items[at].name), name) < 0);
    if (at < prefix->keys.count && slice_equal(blob_slice(prefix->keys.items[at].name), name)) {
        prefix->keys.items[at].by = by;
        return;
    }
    array_push(server->mem, &prefix->keys, (ChangedKey){0});
    for (uint32_t i = prefix->keys.count - 1; i > at; i--)
        prefix->keys.items[i] = prefix->keys.items[i - 1];
    prefix->keys.items[at] = (ChangedKey){blob_copy(server->mem, name), by};
}

/* One message for each prefix, with all keys but those that the client has changed itself, if it
 * wants to be spared them. */
static void broadcast(Server *server, const TrackedPrefix *prefix, Client *client)
{
    Reply value = {.out = {.mem = server->mem}, .protocol = client->protocol};
    uint32_t count = 0, mark = reply_mark(&value);
    for (uint32_t i = 0; i < prefix->keys.count; i++) {
        const ChangedKey *key = &prefix->keys.items[i];
        if (client->tracking.no_loop && key->by == client->shown_id) continue;
        reply_bulk(&value, blob_slice(key->name));
        count++;
    }
    reply_array_at(&value, mark, count);
    if (count > 0) send(server, client, (Slice){text_chars(&value.out), value.out.size});
    reply_deinit(&value);
}

void tracking_before_sleep(Server *server)
{
    if (server->tracking.clients == 0) return;
    tracking_on_changes(server);
    for (uint32_t p = 0; p < server->tracking.prefixes.count; p++) {
        TrackedPrefix *prefix = &server->tracking.prefixes.items[p];
        for (uint32_t i = 0; i < prefix->clients.count && prefix->keys.count > 0; i++)
            broadcast(server, prefix, server_client_shown(server, prefix->clients.items[i]));
        for (uint32_t i = 0; i < prefix->keys.count; i++)
            blob_free(server->mem, &prefix->keys.items[i].name);
        array_clear(&prefix->keys);
    }
}

void tracking_add_prefix(Server *server, const Client *client, Slice name)
{
    Tracking *tracking = &server->tracking;
    uint32_t at;
    array_search(at, 0, tracking->prefixes.count,
                 order_of(blob_slice(tracking->prefixes.items[at].prefix), name) < 0);
    if (at == tracking->prefixes.count ||
        !slice_equal(blob_slice(tracking->prefixes.items[at].prefix), name)) {
        array_push(server->mem, &tracking->prefixes, (TrackedPrefix){0});
        for (uint32_t i = tracking->prefixes.count - 1; i > at; i--)
            tracking->prefixes.items[i] = tracking->prefixes.items[i - 1];
        tracking->prefixes.items[at] = (TrackedPrefix){.prefix = blob_copy(server->mem, name)};
    }
    TrackedPrefix *prefix = &tracking->prefixes.items[at];
    if (!tracking_has_prefix(prefix, client))
        array_push(server->mem, &prefix->clients, client->shown_id);
}

bool tracking_has_prefix(const TrackedPrefix *prefix, const Client *client)
{
    for (uint32_t i = 0; i < prefix->clients.count; i++)
        if (prefix->clients.items[i] == client->shown_id) return true;
    return false;
}

static void free_prefix(TrackedPrefix *prefix, Mem *mem)
{
    for (uint32_t i = 0; i < prefix->keys.count; i++) blob_free(mem, &prefix->keys.items[i].name);
    array_deinit(mem, &prefix->keys);
    array_deinit(mem, &prefix->clients);
    blob_free(mem, &prefix->prefix);
}

static void leave_prefixes(Server *server, const Client *client)
{
    for (uint32_t p = server->tracking.prefixes.count; p-- > 0;) {
        TrackedPrefix *prefix = &server->tracking.prefixes.items[p];
        for (uint32_t i = prefix->clients.count; i-- > 0;)
            if (prefix->clients.items[i] == client->shown_id) array_remove(&prefix->clients, i);
        if (prefix->clients.count > 0) continue;
        free_prefix(prefix, server->mem);
        array_remove(&server->tracking.prefixes, p);
    }
}

/* --- changes --- */

/* All keys are gone: everybody who tracks is told so. */
static void flush(Server *server)
{
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (!client->tracking.is_on) continue;
        send(server, client, slice_of(client->protocol > 2 ? "_\r\n" : "$-1\r\n"));
    }
    if (server->tracking.keys) dict_destroy(server->tracking.keys, server->mem);
    server->tracking.keys = NULL;
    server->tracking.items = 0;
}

static void on_changes(Server *server, KeyChanges *changes)
{
    if (changes->flushed) flush(server);
    changes->flushed = false;
    for (uint32_t i = 0; i < changes->names.count; i++) {
        Slice name = blob_slice(changes->names.items[i]);
        for (uint32_t p = 0; p < server->tracking.prefixes.count; p++) {
            TrackedPrefix *prefix = &server->tracking.prefixes.items[p];
            if (begins_with(name, blob_slice(prefix->prefix))) note_changed(server, prefix, name);
        }
        invalidate(server, name);
        blob_free(server->mem, &changes->names.items[i]);
    }
    array_clear(&changes->names);
}

void tracking_on_changes(Server *server)
{
    if (server->tracking.clients == 0) return;
    on_changes(server, keyspace_changes(server->parts.keys));
}

/* --- life --- */

void tracking_on_config(Server *server)
{
    int64_t most = 0;
    bool wanted = server->tracking.clients > 0;
    slice_integer(configure_kept(server, "tracking-table-max-keys"), &most);
    server->tracking.keys_max = (uint64_t)most;
    keyspace_want_changes(server->parts.keys, wanted);
}

void tracking_begin(Server *server, Client *client)
{
    server->tracking.clients += !client->tracking.is_on;
    client->tracking.is_on = true;
    tracking_on_config(server);
}

void tracking_end(Server *server, Client *client)
{
    if (!client->tracking.is_on) return;
    if (client->tracking.broadcasts) leave_prefixes(server, client);
    client->tracking = (TrackingClient){.own = client->tracking.own};
    server->tracking.clients--;
    tracking_on_config(server);
}

void tracking_deinit(Server *server)
{
    Tracking *tracking = &server->tracking;
    if (tracking->keys) dict_destroy(tracking->keys, server->mem);
    for (uint32_t i = 0; i < tracking->prefixes.count; i++)
        free_prefix(&tracking->prefixes.items[i], server->mem);
    array_deinit(server->mem, &tracking->prefixes);
}
