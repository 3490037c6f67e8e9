/* digest.c -- DEBUG DIGEST-VALUE: a number for each value, by which redis-cli --cluster sees whether
 * two nodes hold the same (protocol.md §9.9, step 5); DEBUG DIGEST: one for all keys of a server.
 * They are those of a real server.
 *
 * What has an order is mixed in, one after the other; members of sets are added by XOR. */
#include "sim/base/hash/sha1.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/number.h"
#include "sim/store/types/xstream.h"
#include "sim/store/types/zset.h"

#include <inttypes.h>
#include <string.h>

static void add(uint8_t digest[SHA1_SIZE], Slice bytes)
{
    uint8_t hash[SHA1_SIZE];
    sha1(bytes, hash);
    for (int i = 0; i < SHA1_SIZE; i++) digest[i] ^= hash[i];
}

static void mix(uint8_t digest[SHA1_SIZE], Slice bytes)
{
    uint8_t sum[SHA1_SIZE];
    add(digest, bytes);
    memcpy(sum, digest, SHA1_SIZE);
    sha1((Slice){(const char *)sum, SHA1_SIZE}, digest);
}

/* A field with its value, or a member with its score. */
static void add_pair(uint8_t digest[SHA1_SIZE], Slice first, Slice second, bool expires)
{
    uint8_t pair[SHA1_SIZE] = {0};
    mix(pair, first);
    mix(pair, second);
    if (expires) add(pair, slice_of("!!hexpire!!"));
    add(digest, (Slice){(const char *)pair, SHA1_SIZE});
}

static void mix_zset(uint8_t digest[SHA1_SIZE], const Zset *zset, const Request *request)
{
    Text score = {.mem = request->server->mem};
    for (uint32_t i = 0; i < zset_count(zset); i++) {
        ZsetItem item = zset_at(zset, i);
        text_clear(&score);
        if (rule_on(request->env->rules, RULE_SHORTEST_SCORES))
            number_append_grisu(&score, item.score);
        else number_append_double(&score, item.score);
        add_pair(digest, item.member, (Slice){text_chars(&score), score.size}, false);
    }
    text_deinit(&score);
}

/* Redis includes expired fields, and whether a field has an expiry. Valkey does neither. */
static void mix_hash(uint8_t digest[SHA1_SIZE], const Dict *hash, const Request *request)
{
    uint32_t at = 0;
    bool is_redis = rule_on(request->env->rules, RULE_FIELDS_EXPIRE_ON_ACCESS);
    for (const DictEntry *entry; (entry = dict_next(hash, &at));) {
        if (!is_redis && dict_entry_is_expired(entry, request->now_ms)) continue;
        add_pair(digest, blob_slice(entry->field), blob_slice(entry->value),
                 is_redis && entry->expire_ms != 0);
    }
}

static void mix_stream(uint8_t digest[SHA1_SIZE], const Stream *stream, Mem *mem)
{
    Text id = {.mem = mem};
    StreamPlace place = {0};
    for (const StreamEntry *entry; (entry = xstream_next(stream, &place));) {
        uint32_t at = 0;
        text_clear(&id);
        text_append(&id, "%" PRIu64 ".%" PRIu64, entry->id.ms, entry->id.seq);
        mix(digest, (Slice){text_chars(&id), id.size});
        for (uint32_t i = 0; i < entry->words; i++) mix(digest, xstream_word(entry, &at));
    }
    text_deinit(&id);
}

/* The type is a number of four bytes, the highest first. */
static uint8_t type_number(ValueType type)
{
    switch (type) {
    case VALUE_NONE:
    case VALUE_STRING: return 0;
    case VALUE_LIST: return 1;
    case VALUE_SET: return 2;
    case VALUE_ZSET: return 3;
    case VALUE_HASH: return 4;
    case VALUE_STREAM: return 6; /* 5 is for modules */
    }
    return 0;
}

static void mix_key(uint8_t digest[SHA1_SIZE], const Key *key, const Request *request)
{
    const Value *value = &key->value;
    char type[4] = {0, 0, 0, (char)type_number(value->type)};
    mix(digest, (Slice){type, sizeof(type)});
    uint32_t at = 0;
    switch (value->type) {
    case VALUE_NONE: break;
    case VALUE_STRING: mix(digest, blob_slice(value->u.string)); break;
    case VALUE_LIST:
        for (uint32_t i = 0; i < list_count(value->u.list); i++)
            mix(digest, list_at(value->u.list, i));
        break;
    case VALUE_SET:
        for (const DictEntry *entry; (entry = dict_next(value->u.set, &at));)
            add(digest, blob_slice(entry->field));
        break;
    case VALUE_ZSET: mix_zset(digest, value->u.zset, request); break;
    case VALUE_STREAM: mix_stream(digest, value->u.stream, request->server->mem); break;
    case VALUE_HASH: mix_hash(digest, value->u.hash, request); break;
    }
    if (key->expire_ms != 0) add(digest, slice_of("!!expire!!"));
}

static void reply_digest(Reply *reply, const uint8_t digest[SHA1_SIZE])
{
    static const char digits[] = "0123456789abcdef";
    char text[SHA1_HEX_SIZE + 1] = {0};
    for (int i = 0; i < SHA1_HEX_SIZE; i++)
        text[i] = digits[digest[i / 2] >> (4 - 4 * (i % 2)) & 15];
    reply_status(reply, text);
}

void debug_digest_value(Request *request)
{
    const Keyspace *keys = server_keys(request->server, request->client);
    reply_array(&request->client->reply, request->argc - 2);
    for (uint32_t i = 2; i < request->argc; i++) {
        uint8_t digest[SHA1_SIZE] = {0};
        const Key *key = keyspace_find(keys, request->argv[i]);
        if (key) mix_key(digest, key, request);
        reply_digest(&request->client->reply, digest);
    }
}

/* --- the whole data set (computeDatasetDigest) --- */

/* About what a redis-server 7.0.15 takes for the hashes of a key, and of each of its elements. */
#define DIGEST_HASHES (4 * SIM_US)

/* The keys have no order; the databases have one, and each its number. */
static void add_database(uint8_t digest[SHA1_SIZE], const Keyspace *keys, const Request *request)
{
    uint32_t db = keyspace_number(keys);
    char number[4] = {(char)(db >> 24), (char)(db >> 16), (char)(db >> 8), (char)db};
    if (keyspace_count(keys) == 0) return;
    mix(digest, (Slice){number, sizeof(number)});
    for (const Key *key = NULL; (key = keyspace_next(keys, key));) {
        uint8_t own[SHA1_SIZE] = {0};
        mix(own, (Slice){key->name, key->size});
        mix_key(own, key, request);
        request->server->extra_cost += DIGEST_HASHES * (1 + value_count(&key->value));
        add(digest, (Slice){(const char *)own, SHA1_SIZE});
    }
}

void debug_digest(Request *request)
{
    Server *server = request->server;
    uint8_t digest[SHA1_SIZE] = {0};
    for (const Keyspace *keys = server->parts.keys; keys; keys = keyspace_next_database(keys))
        add_database(digest, keys, request);
    reply_digest(&request->client->reply, digest);
}
