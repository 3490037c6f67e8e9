/* expiry.c -- times to live. */
#include "sim/commands/expiry.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/store/select.h"

#include <inttypes.h>
#include <stdio.h>

bool expiry_refuse(Cmd *cmd)
{
    reply_error(cmd->reply, "ERR invalid expire time in '%s' command", cmd->row->name);
    return false;
}

bool expiry_read(Cmd *cmd, uint32_t at, ExpiryUnit unit, ExpiryBase base, ExpirySign sign,
                 uint64_t *expire_ms)
{
    int64_t time;
    if (!cmd_integer(cmd, at, &time)) return false;
    if (sign == EXPIRY_POSITIVE && time <= 0) return expiry_refuse(cmd);
    if (sign == EXPIRY_NOT_NEGATIVE && time < 0) return expiry_refuse(cmd);
    if (unit == EXPIRY_SECONDS) {
        if (time > INT64_MAX / 1000 || time < INT64_MIN / 1000) return expiry_refuse(cmd);
        time *= 1000;
    }
    if (base == EXPIRY_RELATIVE) {
        if (time > INT64_MAX - (int64_t)cmd->now_ms) return expiry_refuse(cmd);
        time += (int64_t)cmd->now_ms;
    }
    *expire_ms = time < 0 ? 0 : (uint64_t)time;
    return true;
}

bool expiry_note_flag(Slice word, ExpiryFlags *flags)
{
    if (slice_is(word, "nx")) flags->nx = true;
    else if (slice_is(word, "xx")) flags->xx = true;
    else if (slice_is(word, "gt")) flags->gt = true;
    else if (slice_is(word, "lt")) flags->lt = true;
    else return false;
    return true;
}

bool expiry_read_flags(Cmd *cmd, uint32_t end, ExpiryFlags *flags)
{
    for (uint32_t i = 3; i < end; i++) {
        Slice word = cmd->argv[i];
        if (expiry_note_flag(word, flags)) continue;
        reply_error(cmd->reply, "ERR Unsupported option %.*s", (int)word.size, word.chars);
        return false;
    }
    if (flags->nx && (flags->xx || flags->gt || flags->lt)) {
        reply_error(cmd->reply,
                    "ERR NX and XX, GT or LT options at the same time are not compatible");
        return false;
    }
    if (flags->gt && flags->lt) {
        reply_error(cmd->reply, "ERR GT and LT options at the same time are not compatible");
        return false;
    }
    return true;
}

bool expiry_flags_allow(const ExpiryFlags *flags, uint64_t old_ms, uint64_t new_ms)
{
    bool has = old_ms != 0;
    if (flags->nx && has) return false;
    if (flags->xx && !has) return false;
    if (flags->gt && (!has || new_ms <= old_ms)) return false;
    return !flags->lt || !has || new_ms < old_ms;
}

void expiry_apply(Cmd *cmd, Key *key, uint64_t expire_ms)
{
    char digits[24];
    Slice name = {key->name, key->size};
    if (expire_ms <= cmd->now_ms && !cmd->is_replica && !cmd->from_primary) {
        if (rule_on(cmd->rules, RULE_PAST_TIME_EXPIRES)) {
            cmd_expire(cmd, key);
            cmd_propagate_nothing(cmd);
            cmd->dirty++;
            return;
        }
        Slice words[] = {slice_of("DEL"), name};
        cmd_propagate(cmd, words, 2);
        bool before = keyspace_free_aside(cmd->keys, cmd->cfg && cmd->cfg->lazy_expire);
        cmd_delete(cmd, key);
        keyspace_free_aside(cmd->keys, before);
        return;
    }
    snprintf(digits, sizeof(digits), "%" PRIu64, expire_ms);
    Slice words[] = {slice_of("PEXPIREAT"), name, slice_of(digits)};
    cmd_propagate(cmd, words, 3);
    /* 0 means "no expiry" in a Key; a time before 1970 is as past as 1 ms after it. */
    keyspace_set_expiry(cmd->keys, key, expire_ms ? expire_ms : 1);
    cmd_changed_by(cmd, key, "expire");
}

#define LOOK_AT       20 /* ACTIVE_EXPIRE_CYCLE_KEYS_PER_LOOP */
#define STALE_PERCENT 10 /* ACTIVE_EXPIRE_CYCLE_ACCEPTABLE_STALE */

void expiry_remove(Keyspace *keys, Key *key, Text *stream)
{
    Slice words[] = {slice_of("DEL"), {key->name, key->size}};
    select_enter(stream, keys);
    resp_request(stream, words, 2);
    select_leave(stream, keys);
    keyspace_tell(keys, EVENT_EXPIRED, "expired", words[1]);
    keyspace_remove_as(keys, key, KEY_EXPIRED);
}

/* Looks at the keys of one place; returns how many of them have an expiry. */
static uint32_t expire_place(Keyspace *keys, uint32_t place, uint64_t now_ms, uint32_t *deleted,
                             Text *stream)
{
    uint32_t seen = 0;
    for (Key *next, *key = keyspace_at_place(keys, place); key; key = next) {
        next = key->table_next;
        if (keyspace_is_hidden(keys, key->slot)) continue; /* the source of the slot deletes it */
        seen += key->expire_ms != 0;
        if (!key_is_expired(key, now_ms)) continue;
        expiry_remove(keys, key, stream);
        ++*deleted;
    }
    return seen;
}

static uint32_t expire_database(Keyspace *keys, uint64_t now_ms, uint32_t most, Text *stream)
{
    uint32_t *place = keyspace_expiry_place(keys);
    uint32_t total = 0, places = keyspace_places(keys);
    while (total < most) {
        uint32_t seen = 0, deleted = 0, wanted;
        keyspace_seen_count(keys, &wanted);
        if (wanted == 0) break;
        if (wanted > LOOK_AT) wanted = LOOK_AT;
        for (uint32_t i = 0; i < places && seen < wanted; i++) {
            *place = (*place + 1) & (places - 1);
            seen += expire_place(keys, *place, now_ms, &deleted, stream);
        }
        total += deleted;
        if (deleted * 100 <= seen * STALE_PERCENT) break;
    }
    return total;
}

uint32_t expiry_cycle(Keyspace *keys, uint64_t now_ms, uint32_t most, Text *stream)
{
    uint32_t total = 0;
    for (; keys && total < most; keys = keyspace_next_database(keys))
        total += expire_database(keys, now_ms, most - total, stream);
    return total;
}
