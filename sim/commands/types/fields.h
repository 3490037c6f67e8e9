/* fields.h -- access to the fields of a hash, which may have expired (protocol.md §13.9).
 *
 * An expired field stays in its hash until the primary deletes it and propagates HDEL. Until then it is hidden from
 * everything but HLEN. Redis also deletes it when a command reads it (the rule fields-expire-on-access), whereas Valkey
 * leaves that to the expiry cycle, or to a command that overwrites it.
 *
 *   cmd_hash.c         the commands of 7.0     field_args.h    the arguments of the newer ones
 *   cmd_hash_expiry.c  the newer commands */
#ifndef COMMANDS_FIELDS_H
#define COMMANDS_FIELDS_H

#include "sim/commands/command.h"
#include "sim/store/types/dict.h"

/* The hash in argument 1 of a command. */
typedef struct Fields {
    Cmd *cmd;
    Key *key; /* NULL: it does not exist */
} Fields;

/* Returns false after a WRONGTYPE reply. */
bool fields_open(Cmd *cmd, Fields *fields);
/* Deletes the key if it has no field left. The handle stays usable. */
void fields_close(Fields *fields);

/* The field unless it is missing or expired; changes nothing. Entries are valid until the next change. */
DictEntry *fields_peek(const Fields *fields, Slice name);
/* The same for a command that reads the value: Redis deletes an expired field. */
DictEntry *fields_read(Fields *fields, Slice name);
/* The same for a command that only modifies the field: Redis does not check whether it has expired. */
DictEntry *fields_find(const Fields *fields, Slice name);

void fields_reply_value(Cmd *cmd, const DictEntry *entry); /* null for NULL */

/* Sets the value, creating the key and the field as needed. An existing field keeps its expiry. */
DictEntry *fields_put(Fields *fields, Slice name, Slice value, bool *added);
void fields_set_expiry(Fields *fields, DictEntry *entry, uint64_t expire_ms); /* 0: never */
void fields_delete(Fields *fields, Slice name);
/* Propagates HDEL of this field ahead of the command. */
void fields_propagate_deletion(Fields *fields, Slice name);
void fields_notify(const Fields *fields, const char *event);

/* Whether a field that gets this expiry is deleted at once. */
bool fields_is_past(const Cmd *cmd, uint64_t expire_ms);
bool fields_any_expiring(const Fields *fields);
/* Redis deletes all expired fields before it picks random ones. */
void fields_purge(Fields *fields);
/* The hash without its expired fields, or NULL if there is no key. It may be a copy in *copy, which the caller
 * initialises with zeros and frees with value_free. */
const Value *fields_visible(const Fields *fields, Value *copy);

/* What the expiry cycle has done to one hash. */
typedef struct FieldsExpired {
    Text stream; /* for replicas */
    uint32_t commands, count;
} FieldsExpired;

typedef struct FieldsCycle {
    const Rules *rules;
    uint64_t now_ms;
    uint32_t most; /* fields to delete */
    bool unlinks;  /* lazyfree-lazy-expire */
} FieldsCycle;

/* Deletes expired fields of a hash, and the key with its last field. */
void fields_expire(Keyspace *keys, Key *key, const FieldsCycle *cycle, FieldsExpired *out);

#endif
