/* fields.h -- Hash commands access fields through these functions, which take the expiry of fields into account
 * (protocol.md §13.9).
 *
 * An expired field stays in its hash until the primary deletes it and propagates HDEL. Until then it is hidden from
 * every command but HLEN. Redis also deletes it when a command reads it (the rule fields-expire-on-access), whereas
 * Valkey leaves that to the expiry cycle, or to a command that overwrites it. */
#ifndef COMMANDS_FIELDS_H
#define COMMANDS_FIELDS_H

#include "sim/commands/command.h"
#include "sim/store/types/dict.h"

/* A handle to the hash that argument 1 of a command names. */
typedef struct Fields {
    Cmd *cmd;
    Key *key; /* NULL if the hash does not exist */
} Fields;

/* Looks up the hash in argument 1. Returns false after a WRONGTYPE reply. */
bool fields_open(Cmd *cmd, Fields *fields);
/* Deletes the hash's key if no field is left. `fields` can still be used afterwards. */
void fields_close(Fields *fields);

/* Returns the field, or NULL if it is missing or expired; deletes nothing. Valid until the hash next changes. */
DictEntry *fields_peek(const Fields *fields, Slice name);
/* Returns a field to read, or NULL if it is missing or expired. An unpaused Redis primary deletes an expired one. */
DictEntry *fields_read(Fields *fields, Slice name);
/* Returns a field for modifying, or NULL if it is missing. An expired field counts as missing only in Valkey. */
DictEntry *fields_find(const Fields *fields, Slice name);

void fields_reply_value(Cmd *cmd, const DictEntry *entry); /* replies null if `entry` is NULL */

/* Sets the value, creating the key and the field as needed. An existing field keeps its expiry. */
DictEntry *fields_put(Fields *fields, Slice name, Slice value, bool *added);
/* Sets the expiry of a field; 0 removes the expiry. */
void fields_set_expiry(Fields *fields, DictEntry *entry, uint64_t expire_ms);
void fields_delete(Fields *fields, Slice name);
/* Propagates HDEL of this field ahead of the command. */
void fields_propagate_deletion(Fields *fields, Slice name);
void fields_notify(const Fields *fields, const char *event);

/* Returns true if a hash field that gets this expiry is deleted at once: the time is past, and this is a primary. */
bool fields_is_past(const Cmd *cmd, uint64_t expire_ms);
bool fields_any_expiring(const Fields *fields);
/* Deletes all expired fields, as Redis does before it picks random fields. Does nothing in Valkey. */
void fields_purge(Fields *fields);
/* The hash without its expired fields, or NULL if there is no key. It may be a copy in *copy, which the caller
 * initialises with zeros and frees with value_free. */
const Value *fields_visible(const Fields *fields, Value *copy);

/* The result of the active expiry of one hash's fields. */
typedef struct FieldsExpired {
    Text stream; /* the HDEL and DEL commands for the replicas, in RESP */
    uint32_t commands, count;
} FieldsExpired;

typedef struct FieldsCycle {
    const Rules *rules;
    uint64_t now_ms;
    uint32_t most; /* the most fields that this expiry cycle may still delete */
    bool unlinks;  /* lazyfree-lazy-expire is on, so UNLINK is propagated instead of DEL */
} FieldsCycle;

/* Deletes expired fields of a hash, at most cycle->most of them, and deletes the key if no field is left. */
void fields_expire(Keyspace *keys, Key *key, const FieldsCycle *cycle, FieldsExpired *out);

#endif
