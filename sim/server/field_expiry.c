/* field_expiry.c -- the active expiry cycle for hash fields, which deletes expired fields that no command touches.
 *
 * Simplified: hashes are visited in a fixed order. Redis visits them by time, and Valkey samples them. */
#include "sim/server/field_expiry.h"

#include "sim/commands/types/fields.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"
#include "sim/store/select.h"

#include <inttypes.h>

#define FIELD_COST (2 * SIM_US) /* the CPU time to delete one field */
/* The most expired hash fields that a cron tick deletes, as measured. Redis has a fixed rate, Valkey a CPU share. */
#define REDIS_FIELDS  1000
#define VALKEY_FIELDS 10000

/* Deletes the expired fields of one hash and propagates the deletions. This may delete the key itself. */
static void expire_hash(Server *server, Keyspace *keys, Key *key, FieldsCycle *cycle, NodeEnv *env)
{
    FieldsExpired done = {.stream = {.mem = server->mem}};
    select_enter(&done.stream, keys);
    fields_expire(keys, key, cycle, &done);
    select_leave(&done.stream, keys);
    bool is_transaction = !rule_on(env->rules, RULE_FIELDS_EXPIRE_ON_ACCESS);
    server_propagate(server, &done.stream, done.commands, is_transaction, env);
    text_deinit(&done.stream);
    cycle->most -= done.count;
    server->cron_cost += done.count * FIELD_COST;
    keyspace_field_expiry(keys)->expired += done.count;
    keyspace_field_expiry(keys)->expired_by_cycle += done.count;
}

/* Deletes the expired hash fields of one database, and returns a time before which no other field expires. It visits
 * the list of hashes with expiring fields backwards, because removing a hash moves the last one into its place. */
static uint64_t expire_database(Server *server, Keyspace *keys, FieldsCycle *cycle, NodeEnv *env)
{
    uint64_t due_ms = UINT64_MAX;
    uint32_t left = keyspace_expiring_hash_count(keys);
    while (left > 0) {
        Key *key = keyspace_expiring_hash(keys, left - 1);
        uint64_t hash_due_ms = dict_due_ms(key->value.u.hash);
        if (cycle->most == 0) return 0;
        if (hash_due_ms >= cycle->now_ms || keyspace_is_hidden(keys, key->slot)) {
            if (hash_due_ms < due_ms) due_ms = hash_due_ms;
            left--;
            continue;
        }
        expire_hash(server, keys, key, cycle, env);
        if (left > keyspace_expiring_hash_count(keys)) left--;
    }
    return due_ms;
}

void field_expiry_cycle(Server *server, uint64_t now_ms, NodeEnv *env)
{
    FieldExpiry *state = keyspace_field_expiry(server->parts.keys);
    if (state->hash_count == 0 || state->due_ms >= now_ms) return;
    FieldsCycle cycle = {.rules = env->rules,
                         .now_ms = now_ms,
                         .most = rule_on(env->rules, RULE_FIELDS_EXPIRE_ON_ACCESS) ? REDIS_FIELDS
                                                                                   : VALKEY_FIELDS,
                         .unlinks = server->parts.node->cfg.lazy_expire};
    uint64_t due_ms = UINT64_MAX;
    for (Keyspace *keys = server->parts.keys; keys; keys = keyspace_next_database(keys)) {
        uint64_t database_due_ms = expire_database(server, keys, &cycle, env);
        if (database_due_ms < due_ms) due_ms = database_due_ms;
    }
    state->due_ms = due_ms;
}

void field_expiry_reset_stats(Server *server)
{
    FieldExpiry *state = keyspace_field_expiry(server->parts.keys);
    state->expired = state->expired_by_cycle = 0;
}

void field_expiry_info(const Server *server, Text *out)
{
    const FieldExpiry *state = keyspace_field_expiry(server->parts.keys);
    Family version = server->parts.node->cfg.version;
    if (version == FAMILY_VALKEY)
        text_append(out, "expired_fields:%" PRIu64 "\r\n", state->expired);
    else if (version == FAMILY_REDIS_8)
        text_append(out, "expired_subkeys:%" PRIu64 "\r\nexpired_subkeys_active:%" PRIu64 "\r\n",
                    state->expired, state->expired_by_cycle);
}

void field_expiry_info_keyspace(const Keyspace *keys, const Rules *rules, Text *out)
{
    uint32_t count = keyspace_expiring_hash_count(keys);
    if (rule_on(rules, RULE_REPLIES_OF_VALKEY))
        text_append(out, ",keys_with_volatile_items=%" PRIu32, count);
    else if (rule_on(rules, RULE_REPLIES_OF_REDIS)) text_append(out, ",subexpiry=%" PRIu32, count);
}
