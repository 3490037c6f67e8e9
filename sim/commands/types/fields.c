/* fields.c -- see fields.h. */
#include "sim/commands/types/fields.h"

#include "sim/config/rule.h"
#include "sim/store/journal.h"

/* The most fields in one HDEL of Valkey's expiry cycle (EXPIRE_BULK_LIMIT). */
#define HDEL_FIELDS_MAX 1024

static bool expire_on_access(const Cmd *cmd)
{
    return rule_on(cmd->rules, RULE_FIELDS_EXPIRE_ON_ACCESS);
}

static bool is_expired(const Cmd *cmd, const DictEntry *entry)
{
    return !cmd->from_primary && dict_entry_is_expired(entry, cmd->now_ms);
}

static bool may_have_expired(const Fields *fields)
{
    return fields->key && !fields->cmd->from_primary &&
           dict_due_ms(fields->key->value.u.hash) < fields->cmd->now_ms;
}

static bool deletes_on_access(const Cmd *cmd)
{
    return expire_on_access(cmd) && !cmd->is_replica && !cmd->is_paused;
}

bool fields_open(Cmd *cmd, Fields *fields)
{
    bool wrong;
    *fields = (Fields){cmd, cmd_lookup_type(cmd, cmd->argv[1], VALUE_HASH, &wrong)};
    return !wrong;
}

void fields_close(Fields *fields)
{
    if (!fields->key || value_count(&fields->key->value) > 0) return;
    cmd_drop_if_empty(fields->cmd, fields->key);
    fields->key = NULL;
}

void fields_notify(const Fields *fields, const char *event)
{
    const Cmd *cmd = fields->cmd;
    events_tell(keyspace_events(cmd->keys), keyspace_number(cmd->keys), EVENT_HASH, event,
                cmd->argv[1], EVENT_ONCE, cmd->mem);
}

/* --- reading --- */

static DictEntry *find_stored(const Fields *fields, Slice name)
{
    return fields->key ? dict_find(fields->key->value.u.hash, name) : NULL;
}

DictEntry *fields_peek(const Fields *fields, Slice name)
{
    DictEntry *entry = find_stored(fields, name);
    return entry && is_expired(fields->cmd, entry) ? NULL : entry;
}

DictEntry *fields_find(const Fields *fields, Slice name)
{
    return expire_on_access(fields->cmd) ? find_stored(fields, name) : fields_peek(fields, name);
}

void fields_propagate_deletion(Fields *fields, Slice name)
{
    Cmd *cmd = fields->cmd;
    cmd_add_words(cmd, &cmd->before, (Slice[]){slice_of("HDEL"), cmd->argv[1], name}, 3);
    cmd->fields_expired++;
}

static void count_expired(const Fields *fields)
{
    keyspace_field_expiry(fields->cmd->keys)->expired++;
    fields_notify(fields, "hexpired");
}

static void delete_expired(Fields *fields, Slice name)
{
    fields_propagate_deletion(fields, name);
    count_expired(fields);
    dict_remove(fields->key->value.u.hash, name, fields->cmd->mem);
    keyspace_touch(fields->cmd->keys, fields->key);
}

DictEntry *fields_read(Fields *fields, Slice name)
{
    DictEntry *entry = find_stored(fields, name);
    if (!entry || !is_expired(fields->cmd, entry)) return entry;
    if (deletes_on_access(fields->cmd)) delete_expired(fields, name);
    return NULL;
}

void fields_reply_value(Cmd *cmd, const DictEntry *entry)
{
    if (entry) reply_bulk(cmd->reply, blob_slice(entry->value));
    else reply_null(cmd->reply);
}

void fields_purge(Fields *fields)
{
    Slices names = {0};
    if (!may_have_expired(fields) || !deletes_on_access(fields->cmd)) return;
    dict_list_expired(fields->key->value.u.hash, fields->cmd->now_ms, UINT32_MAX, &names,
                      fields->cmd->mem);
    for (uint32_t i = 0; i < names.count; i++) delete_expired(fields, names.items[i]);
    array_deinit(fields->cmd->mem, &names);
    fields_close(fields);
}

const Value *fields_visible(const Fields *fields, Value *copy)
{
    Slices names = {0};
    Mem *mem = fields->cmd->mem;
    if (!may_have_expired(fields)) return fields->key ? &fields->key->value : NULL;
    *copy = value_copy(mem, &fields->key->value);
    copy->limits = fields->key->value.limits;
    dict_list_expired(copy->u.hash, fields->cmd->now_ms, UINT32_MAX, &names, mem);
    for (uint32_t i = 0; i < names.count; i++) dict_remove(copy->u.hash, names.items[i], mem);
    array_deinit(mem, &names);
    return copy;
}

bool fields_any_expiring(const Fields *fields)
{
    return fields->key && value_has_expiring_fields(&fields->key->value);
}

bool fields_is_past(const Cmd *cmd, uint64_t expire_ms)
{
    return expire_ms <= cmd->now_ms && !cmd->is_replica && !cmd->from_primary;
}

/* --- writing --- */

DictEntry *fields_put(Fields *fields, Slice name, Slice value, bool *added)
{
    Cmd *cmd = fields->cmd;
    if (!fields->key) {
        fields->key = cmd_need(cmd, cmd->argv[1]);
        fields->key->value = value_create(cmd->mem, VALUE_HASH);
    }
    Dict *dict = fields->key->value.u.hash;
    DictEntry *entry = dict_need(dict, name, added, cmd->mem);
    if (is_expired(cmd, entry) && !expire_on_access(cmd)) {
        count_expired(fields);
        dict_set_expiry(dict, entry, 0);
        *added = true;
    }
    dict_set_value(dict, entry, value, cmd->mem);
    cmd_note_change(cmd, fields->key);
    return entry;
}

void fields_set_expiry(Fields *fields, DictEntry *entry, uint64_t expire_ms)
{
    if (entry->expire_ms == 0 && expire_ms == 0) return;
    dict_set_expiry(fields->key->value.u.hash, entry, expire_ms);
    keyspace_touch(fields->cmd->keys, fields->key);
}

void fields_delete(Fields *fields, Slice name)
{
    dict_remove(fields->key->value.u.hash, name, fields->cmd->mem);
    cmd_note_change(fields->cmd, fields->key);
}

/* --- the expiry cycle --- */

void fields_expire(Keyspace *keys, Key *key, const FieldsCycle *cycle, FieldsExpired *out)
{
    Mem *mem = out->stream.mem;
    bool one_by_one = rule_on(cycle->rules, RULE_FIELDS_EXPIRE_ON_ACCESS);
    Slice name = {key->name, key->size};
    Slices words = {0};
    array_push(mem, &words, slice_of("HDEL"));
    array_push(mem, &words, name);
    uint32_t most = cycle->most < HDEL_FIELDS_MAX ? cycle->most : HDEL_FIELDS_MAX;
    out->count = dict_list_expired(key->value.u.hash, cycle->now_ms, most, &words, mem);
    out->commands = one_by_one ? out->count : out->count > 0;
    if (!one_by_one && out->count > 0) resp_request(&out->stream, words.items, words.count);
    for (uint32_t i = 2; i < words.count; i++) {
        if (one_by_one)
            resp_request(&out->stream, (Slice[]){slice_of("HDEL"), name, words.items[i]}, 3);
        dict_remove(key->value.u.hash, words.items[i], mem);
    }
    array_deinit(mem, &words);
    if (out->count == 0) return;
    keyspace_tell(keys, one_by_one ? EVENT_HASH : EVENT_EXPIRED, "hexpired", name);
    if (value_count(&key->value) > 0) {
        keyspace_touch(keys, key);
        journal_commit(keys, KEY_STORED, 0);
        return;
    }
    if (!one_by_one) {
        resp_request(&out->stream, (Slice[]){slice_of(cycle->unlinks ? "UNLINK" : "DEL"), name}, 2);
        out->commands++;
    }
    keyspace_tell(keys, EVENT_GENERIC, "del", name);
    keyspace_remove_as(keys, key, KEY_EXPIRED);
}
