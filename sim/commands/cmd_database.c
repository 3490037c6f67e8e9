/* cmd_database.c -- MOVE and COPY, which can write to another database (protocol.md §1.9, §13.6). */
#include "sim/commands/cmd_database.h"

#include "sim/config/rule.h"
#include "sim/store/select.h"

bool database_read_number(Slice word, Reply *reply, int32_t *number)
{
    int64_t value = 0;
    if (!cmd_integer_in_range(reply, word, INT32_MIN, INT32_MAX, &value)) return false;
    *number = (int32_t)value;
    return true;
}

Keyspace *database_find(Keyspace *keys, int32_t number, Reply *reply)
{
    if (number >= 0 && (uint32_t)number < keyspace_database_count(keys))
        return keyspace_database(keys, (uint32_t)number);
    reply_error(reply, "ERR DB index is out of range");
    return NULL;
}

static bool is_in_cluster(const Cmd *cmd)
{
    return !cmd->cfg || cmd->cfg->cluster_enabled;
}

/* Looks a key up in the database `keys`. If it has expired, the propagated DEL is wrapped in SELECTs as needed. */
static Key *look_up_in(Cmd *cmd, Keyspace *keys, Slice name)
{
    Keyspace *own = cmd->keys;
    const Key *stored = keyspace_find(keys, name);
    bool selects = keys != own && stored && key_is_expired(stored, cmd->now_ms);
    cmd->before.mem = cmd->mem;
    if (selects) select_append(&cmd->before, keyspace_number(keys));
    cmd->keys = keys;
    Key *key = cmd_lookup(cmd, name);
    cmd->keys = own;
    if (selects) select_append(&cmd->before, keyspace_number(own));
    return key;
}

/* Creates a key in the database `keys`, and takes ownership of `value`. */
static Key *add_in(Cmd *cmd, Keyspace *keys, Slice name, Value value, uint64_t expire_ms)
{
    Keyspace *own = cmd->keys;
    cmd->keys = keys;
    Key *key = cmd_need(cmd, name);
    cmd->keys = own;
    key->value = value;
    keyspace_set_expiry(keys, key, expire_ms);
    return key;
}

static void changed_in(Cmd *cmd, Keyspace *keys, Key *key, const char *event)
{
    Keyspace *own = cmd->keys;
    cmd->keys = keys;
    cmd_changed_by(cmd, key, event);
    cmd->keys = own;
}

/* --- COPY source destination [DB n] [REPLACE] --- */

/* Parses the options of COPY, and returns the database of the destination; NULL after an error reply. */
static Keyspace *read_copy_options(Cmd *cmd, bool *replace)
{
    Keyspace *target = cmd->keys;
    int32_t number = 0;
    /* In a cluster, Redis 7.0 refuses another database only after it has read all options. */
    bool refuses_last = is_in_cluster(cmd) && rules_family(cmd->rules) == FAMILY_REDIS_7;
    for (uint32_t i = 3; target && i < cmd->argc; i++) {
        if (slice_is(cmd->argv[i], "replace")) {
            *replace = true;
        } else if (slice_is(cmd->argv[i], "db") && i + 1 < cmd->argc) {
            if (!database_read_number(cmd->argv[++i], cmd->reply, &number)) return NULL;
            if (!refuses_last) target = database_find(cmd->keys, number, cmd->reply);
        } else {
            cmd_reply_syntax(cmd);
            return NULL;
        }
    }
    if (!refuses_last || number == 0) return target;
    reply_error(cmd->reply, "ERR Copying to another database is not allowed in cluster mode");
    return NULL;
}

static void count_copy(Work *work, const Value *value)
{
    if (value->type == VALUE_LIST) { /* Redis copies a list in blocks, so CPU cost is by size */
        work_add(work, WORK_KIB, value_bytes(value) / 1024 * 2);
        return;
    }
    work_read(work, value, value_count(value));
    work_build(work, value);
}

void cmd_copy(Cmd *cmd)
{
    bool replace = false;
    Keyspace *target = read_copy_options(cmd, &replace);
    if (!target) return;
    if (target == cmd->keys && slice_equal(cmd->argv[1], cmd->argv[2])) {
        reply_error(cmd->reply, "ERR source and destination objects are the same");
        return;
    }
    /* Redis reads the source with lookupKeyRead, which counts hits and misses. */
    cmd->looks_up = true;
    Key *from = cmd_lookup(cmd, cmd->argv[1]);
    cmd->looks_up = false;
    Key *old = look_up_in(cmd, target, cmd->argv[2]);
    if (!from || (old && !replace)) {
        reply_integer(cmd->reply, 0);
        return;
    }
    if (old) keyspace_remove(target, old);
    Key *to =
        add_in(cmd, target, cmd->argv[2], value_copy(cmd->mem, &from->value), from->expire_ms);
    count_copy(cmd_work(cmd), &from->value);
    changed_in(cmd, target, to, "copy_to");
    reply_integer(cmd->reply, 1);
}

/* --- MOVE key db --- */

void cmd_move(Cmd *cmd)
{
    int32_t number = 0;
    Slice name = cmd->argv[1];
    if (cmd->argc > 3) { /* Valkey 9.2, whose option REPLACE is not simulated */
        cmd_reply_syntax(cmd);
        return;
    }
    if (is_in_cluster(cmd) && !rule_on(cmd->rules, RULE_CLUSTER_DATABASES)) {
        reply_error(cmd->reply, "ERR MOVE is not allowed in cluster mode");
        return;
    }
    if (!database_read_number(cmd->argv[2], cmd->reply, &number)) return;
    Keyspace *target = database_find(cmd->keys, number, cmd->reply);
    if (!target) return;
    if (target == cmd->keys) {
        reply_error(cmd->reply, "ERR source and destination objects are the same");
        return;
    }
    Key *from = cmd_lookup(cmd, name);
    if (!from || look_up_in(cmd, target, name)) {
        reply_integer(cmd->reply, 0);
        return;
    }
    Key *to = add_in(cmd, target, name, from->value, from->expire_ms);
    from->value = (Value){0};
    keyspace_remove(cmd->keys, from);
    keyspace_tell(cmd->keys, EVENT_GENERIC, "move_from", name);
    changed_in(cmd, target, to, "move_to");
    reply_integer(cmd->reply, 1);
}
