/* cmd_hash_expiry.c -- the commands on the expiry of hash fields, and HGETDEL (protocol.md §13.9).
 *
 * Replicas get absolute times, and HDEL for a time in the past. */
#include "sim/commands/types/field_args.h"
#include "sim/config/rule.h"

#include <inttypes.h>
#include <stdio.h>

/* The integer that HEXPIRE, HPERSIST and their relatives reply for each field. */
typedef enum FieldResult {
    FIELD_MISSING = -2,
    FIELD_PERSISTENT = -1,
    FIELD_UNCHANGED = 0,
    FIELD_CHANGED = 1,
    FIELD_DELETED = 2
} FieldResult;

static bool expire_on_access(const Cmd *cmd)
{
    return rule_on(cmd->rules, RULE_FIELDS_EXPIRE_ON_ACCESS);
}

/* --- what HEXPIRE, HPERSIST and HGETEX do to their fields --- */

typedef enum ChangeKind { CHANGE_EXPIRE, CHANGE_PERSIST, CHANGE_DELETE } ChangeKind;

typedef struct Change {
    ChangeKind kind;
    uint64_t expire_ms;
    Slices names; /* the hash fields whose expiry was changed, or that were deleted */
} Change;

static Change change_to(const Cmd *cmd, uint64_t expire_ms)
{
    if (fields_is_past(cmd, expire_ms)) return (Change){.kind = CHANGE_DELETE};
    return (Change){.kind = CHANGE_EXPIRE, .expire_ms = expire_ms > 0 ? expire_ms : 1};
}

/* Marks the hash as having field expiries: Redis converts a small hash to listpackex even if no field then changes. */
static void prepare_encoding(Fields *fields)
{
    if (fields->key && expire_on_access(fields->cmd)) dict_note_expiries(fields->key->value.u.hash);
}

static FieldResult apply(Fields *fields, Change *change, DictEntry *entry, Slice name)
{
    Cmd *cmd = fields->cmd;
    if (change->kind == CHANGE_PERSIST && entry->expire_ms == 0) return FIELD_PERSISTENT;
    array_push(cmd->mem, &change->names, name);
    if (change->kind == CHANGE_DELETE) {
        fields_delete(fields, name);
        keyspace_field_expiry(cmd->keys)->expired++;
        return FIELD_DELETED;
    }
    dict_set_expiry(fields->key->value.u.hash, entry, change->expire_ms);
    cmd_note_change(cmd, fields->key);
    return FIELD_CHANGED;
}

static void propagate(Cmd *cmd, const Change *change)
{
    static const char *const commands[] = {"HPEXPIREAT", "HPERSIST", "HDEL"};
    char time[24], count[12];
    Slices words = {0};
    snprintf(time, sizeof(time), "%" PRIu64, change->expire_ms);
    snprintf(count, sizeof(count), "%" PRIu32, change->names.count);
    array_push(cmd->mem, &words, slice_of(commands[change->kind]));
    array_push(cmd->mem, &words, cmd->argv[1]);
    if (change->kind == CHANGE_EXPIRE) array_push(cmd->mem, &words, slice_of(time));
    if (change->kind != CHANGE_DELETE) {
        array_push(cmd->mem, &words, slice_of("FIELDS"));
        array_push(cmd->mem, &words, slice_of(count));
    }
    for (uint32_t i = 0; i < change->names.count; i++)
        array_push(cmd->mem, &words, change->names.items[i]);
    cmd_propagate(cmd, words.items, words.count);
    array_deinit(cmd->mem, &words);
}

/* Returns the name of the notification for fields that are deleted because their new expiry has already passed. */
static const char *deletion_event(const Cmd *cmd)
{
    return expire_on_access(cmd) ? "hdel" : "hexpired";
}

static void finish(Fields *fields, Change *change)
{
    const char *events[] = {"hexpire", "hpersist", deletion_event(fields->cmd)};
    if (change->names.count > 0) {
        fields_notify(fields, events[change->kind]);
        propagate(fields->cmd, change);
    }
    array_deinit(fields->cmd->mem, &change->names);
    fields_close(fields);
}

/* HEXPIRE, HPEXPIRE, HEXPIREAT, HPEXPIREAT key time [NX | XX | GT | LT] FIELDS count field ... */
void cmd_hexpire(Cmd *cmd)
{
    Fields fields;
    FieldArgs args;
    if (!field_args_of_hexpire(cmd, &fields, &args)) return;
    Change change = change_to(cmd, args.options.expire_ms);
    prepare_encoding(&fields);
    reply_array(cmd->reply, args.count);
    for (uint32_t i = args.first; i < args.first + args.count; i++) {
        DictEntry *entry = fields_find(&fields, cmd->argv[i]);
        FieldResult result = entry ? FIELD_UNCHANGED : FIELD_MISSING;
        if (entry && expiry_flags_allow(&args.flags, entry->expire_ms, args.options.expire_ms))
            result = apply(&fields, &change, entry, cmd->argv[i]);
        reply_integer(cmd->reply, result);
    }
    finish(&fields, &change);
}

void cmd_hpersist(Cmd *cmd)
{
    Fields fields;
    FieldArgs args;
    Change change = {.kind = CHANGE_PERSIST};
    if (!field_args_of_list(cmd, &fields, &args)) return;
    reply_array(cmd->reply, args.count);
    for (uint32_t i = args.first; i < cmd->argc; i++) {
        DictEntry *entry = fields_peek(&fields, cmd->argv[i]);
        reply_integer(cmd->reply,
                      entry ? apply(&fields, &change, entry, cmd->argv[i]) : FIELD_MISSING);
    }
    finish(&fields, &change);
}

/* HGETEX key [EX s | PX ms | EXAT s | PXAT ms | PERSIST] FIELDS count field ... */
void cmd_hgetex(Cmd *cmd)
{
    Fields fields;
    FieldArgs args;
    Change change = {.kind = CHANGE_PERSIST};
    if (!field_args_of_hgetex(cmd, &fields, &args)) return;
    if (args.options.given & SET_TIMES) change = change_to(cmd, args.options.expire_ms);
    if (args.options.given != 0) prepare_encoding(&fields);
    reply_array(cmd->reply, args.count);
    for (uint32_t i = args.first; i < args.first + args.count; i++) {
        DictEntry *entry = fields_read(&fields, cmd->argv[i]);
        fields_reply_value(cmd, entry);
        if (entry && args.options.given != 0) apply(&fields, &change, entry, cmd->argv[i]);
    }
    finish(&fields, &change);
}

/* --- the others --- */

/* Implements HTTL, HPTTL, HEXPIRETIME and HPEXPIRETIME. Redis rounds seconds up, Valkey to the nearest. */
void cmd_httl(Cmd *cmd)
{
    Fields fields;
    FieldArgs args;
    if (!field_args_of_list(cmd, &fields, &args)) return;
    bool in_ms = command_is(cmd->row, COMMAND_HPTTL) || command_is(cmd->row, COMMAND_HPEXPIRETIME);
    bool is_relative = command_is(cmd->row, COMMAND_HTTL) || command_is(cmd->row, COMMAND_HPTTL);
    uint64_t base_ms = is_relative ? cmd->now_ms : 0;
    uint64_t rounding_ms = rule_on(cmd->rules, RULE_REPLIES_OF_VALKEY) ? 500 : 999;
    reply_array(cmd->reply, args.count);
    for (uint32_t i = args.first; i < cmd->argc; i++) {
        const DictEntry *entry = fields_peek(&fields, cmd->argv[i]);
        if (!entry || entry->expire_ms == 0) {
            reply_integer(cmd->reply, entry ? FIELD_PERSISTENT : FIELD_MISSING);
            continue;
        }
        uint64_t ms = entry->expire_ms > base_ms ? entry->expire_ms - base_ms : 0;
        reply_integer(cmd->reply, (int64_t)(in_ms ? ms : (ms + rounding_ms) / 1000));
    }
}

void cmd_hgetdel(Cmd *cmd)
{
    Fields fields;
    FieldArgs args;
    Change change = {.kind = CHANGE_DELETE};
    if (!field_args_of_list(cmd, &fields, &args)) return;
    reply_array(cmd->reply, args.count);
    for (uint32_t i = args.first; i < cmd->argc; i++) {
        const DictEntry *entry = fields_read(&fields, cmd->argv[i]);
        fields_reply_value(cmd, entry);
        if (!entry) continue;
        fields_delete(&fields, cmd->argv[i]);
        array_push(cmd->mem, &change.names, cmd->argv[i]);
    }
    if (change.names.count > 0) {
        fields_notify(&fields, "hdel");
        propagate(cmd, &change);
    }
    array_deinit(cmd->mem, &change.names);
    fields_close(&fields);
}

/* Checks the condition of HSETEX: FNX requires that none of the fields exists, and FXX that all do. */
static bool condition_holds(Fields *fields, const FieldArgs *args)
{
    if (!(args->options.given & (SET_FNX | SET_FXX))) return true;
    for (uint32_t i = 0; i < args->count; i++) {
        bool exists = fields_read(fields, fields->cmd->argv[args->first + 2 * i]) != NULL;
        if (args->options.given & (exists ? SET_FNX : SET_FXX)) return false;
    }
    return true;
}

static void set_field(Fields *fields, const SetOptions *options, Change *change,
                      const Slice pair[2])
{
    bool added, existed = fields->key && dict_find(fields->key->value.u.hash, pair[0]);
    bool keeps_ttl = options->given & SET_KEEPTTL;
    DictEntry *entry = fields_put(fields, pair[0], pair[1], &added);
    if (change->kind == CHANGE_DELETE) apply(fields, change, entry, pair[0]);
    else if (!keeps_ttl) fields_set_expiry(fields, entry, change->expire_ms);
    /* With KEEPTTL over an expired field, propagate an HDEL first, or a replica would keep the old expiry. */
    if (keeps_ttl && existed && added) fields_propagate_deletion(fields, pair[0]);
}

/* HSETEX key [NX | XX] [FNX | FXX] [EX s | PX ms | EXAT s | PXAT ms | KEEPTTL] FIELDS count field value ... */
void cmd_hsetex(Cmd *cmd)
{
    Fields fields;
    FieldArgs args;
    Change change = {.kind = CHANGE_PERSIST};
    if (!field_args_of_hsetex(cmd, &fields, &args)) return;
    bool holds = condition_holds(&fields, &args);
    if (holds) {
        if (args.options.given & SET_TIMES) change = change_to(cmd, args.options.expire_ms);
        for (uint32_t i = 0; i < args.count; i++)
            set_field(&fields, &args.options, &change, &cmd->argv[args.first + 2 * i]);
        if (args.options.given & SET_TIMES) prepare_encoding(&fields);
        fields_notify(&fields, "hset");
        bool is_valkey = !expire_on_access(cmd);
        if (change.kind == CHANGE_EXPIRE || (change.kind == CHANGE_DELETE && is_valkey))
            fields_notify(&fields, "hexpire");
        /* Valkey propagates HSETEX without its conditions, which could fail on a replica that has expired fields. */
        uint32_t omitted = is_valkey ? SET_NX | SET_XX | SET_FNX | SET_FXX : 0;
        if (change.kind != CHANGE_DELETE)
            set_options_propagate(cmd, &args.options, omitted, args.first);
    }
    finish(&fields, &change);
    reply_integer(cmd->reply, holds);
}
