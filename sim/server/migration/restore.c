/* restore.c -- DUMP and RESTORE (protocol.md §9.6; redis-server 7.0: cluster.c). */
#include "sim/base/assert.h"
#include "sim/base/text/format.h"
#include "sim/rdb/rdb.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>

/* The key if it exists for a reader. */
static Key *find_key(const Request *request, Slice name)
{
    Key *key = keyspace_find(server_keys(request->server, request->client), name);
    return key && !key_is_expired(key, request->now_ms) ? key : NULL;
}

void do_dump(Request *request)
{
    ByteWriter out = {.mem = request->server->mem};
    const Key *key = find_key(request, request->argv[1]);
    if (key) request->server->hits++;
    else request->server->misses++;
    if (!key) {
        reply_null(&request->client->reply);
        return;
    }
    rdb_dump(&key->value, rdb_version_of(request->env->rules), &out);
    Work *work = keyspace_work(server_keys(request->server, request->client));
    work_read(work, &key->value, value_count(&key->value));
    work_add_bytes(work, value_bytes(&key->value), value_count(&key->value));
    reply_bulk(&request->client->reply, (Slice){(const char *)out.bytes, (uint32_t)out.size});
    bytes_deinit(&out);
}

/* --- RESTORE key ttl payload [REPLACE] [ABSTTL] [IDLETIME s] [FREQ f] --- */

typedef struct RestoreOptions {
    bool replace, absolute;
    int64_t ttl;
} RestoreOptions;

/* IDLETIME s or FREQ f: values for eviction, which a virtual node does not do; only one of the two
 * may be given. */
static bool read_access(Request *request, Slice option, Slice value, bool *given)
{
    int64_t number;
    Reply *reply = &request->client->reply;
    bool freq = slice_is(option, "freq");
    *given = false;
    if (!slice_integer(value, &number))
        reply_error(reply, "ERR value is not an integer or out of range");
    else if (freq && (number < 0 || number > 255))
        reply_error(reply, "ERR Invalid FREQ value, must be >= 0 and <= 255");
    else if (!freq && number < 0) reply_error(reply, "ERR Invalid IDLETIME value, must be >= 0");
    else *given = true;
    return *given;
}

static bool read_restore(Request *request, RestoreOptions *options)
{
    bool freq = false, idle = false, fine = true;
    for (uint32_t i = 4; i < request->argc && fine; i++) {
        Slice word = request->argv[i];
        bool has_value = i + 1 < request->argc;
        if (slice_is(word, "replace")) options->replace = true;
        else if (slice_is(word, "absttl")) options->absolute = true;
        else if (has_value && !freq && slice_is(word, "idletime"))
            fine = read_access(request, word, request->argv[++i], &idle);
        else if (has_value && !idle && slice_is(word, "freq"))
            fine = read_access(request, word, request->argv[++i], &freq);
        else {
            reply_error(&request->client->reply, "ERR syntax error");
            fine = false;
        }
    }
    return fine;
}

static void restore_value(Request *request, Value *value, const RestoreOptions *options)
{
    Server *server = request->server;
    Slice name = request->argv[1];
    uint64_t expire_ms =
        options->ttl == 0 ? 0 : (uint64_t)options->ttl + (options->absolute ? 0 : request->now_ms);
    Keyspace *keys = server_keys(server, request->client);
    Key *old = keyspace_find(keys, name);
    work_build(keyspace_work(keys), value);
    keyspace_free_aside(keys, server->parts.node->cfg.lazy_server_del);
    if (old) keyspace_remove(keys, old);
    keyspace_free_aside(keys, false);
    if (expire_ms != 0 && expire_ms <= request->now_ms) { /* it has ended on the way */
        Slice gone[] = {slice_of("DEL"), name};
        if (old) {
            request_also(request, gone, 2);
            keyspace_tell(keys, EVENT_GENERIC, "del", name);
        }
        value_free(server->mem, value);
        reply_status(&request->client->reply, "OK");
        return;
    }
    keyspace_tell(keys, EVENT_NEW, "new", name);
    Key *key = keyspace_add(keys, name);
    key->value = *value;
    keyspace_set_expiry(keys, key, expire_ms);
    keyspace_touch(keys, key);
    keyspace_tell(keys, EVENT_GENERIC, "restore", name);
    server->keys_signalled = true;
    char digits[24];
    Slice expiry = request->argv[2];
    if (!options->absolute)
        expiry =
            (Slice){digits, (uint32_t)format_into(digits, sizeof(digits), "%" PRIu64, expire_ms)};
    Slice words[] = {slice_of("RESTORE"), name, expiry, request->argv[3], slice_of("REPLACE"),
                     slice_of("ABSTTL")};
    request_also(request, words, 6);
    reply_status(&request->client->reply, "OK");
}

static RdbVerdict read_payload(const Request *request, Value *value)
{
    const Server *server = request->server;
    uint8_t own = rdb_version_of(request->env->rules);
    if (request->client == server->primary)
        return rdb_restore_replicated(request->argv[3], own, value, server->mem);
    return rdb_restore(request->argv[3], own, value, server->mem);
}

void do_restore(Request *request)
{
    RestoreOptions options = {0};
    RdbVerdict verdict;
    Value value;
    Reply *reply = &request->client->reply;
    if (!read_restore(request, &options)) return;
    if (!options.replace && find_key(request, request->argv[1])) {
        reply_error(reply, "BUSYKEY Target key name already exists.");
    } else if (!slice_integer(request->argv[2], &options.ttl)) {
        reply_error(reply, "ERR value is not an integer or out of range");
    } else if (options.ttl < 0) {
        reply_error(reply, "ERR Invalid TTL value, must be >= 0");
    } else if ((verdict = read_payload(request, &value)) == RDB_BAD_DATA) {
        reply_error(reply, "ERR Bad data format");
    } else if (verdict == RDB_BAD_SEAL) {
        reply_error(reply, "ERR DUMP payload version or checksum are wrong");
    } else {
        restore_value(request, &value, &options);
    }
}
