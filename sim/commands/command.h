/* command.h -- This header defines the table of Redis commands, the context in which a command runs (Cmd), and the
 * helpers that commands share. A command function reads its arguments, changes the keyspace, writes its reply, and says
 * what to propagate to replicas. It knows nothing of the server: sim/server has already checked arity, redirection,
 * MULTI, pauses and authentication (§1.4).
 *
 * Each row of commands.def names the function that executes the command. BY_STORE(cmd_get) is in this folder, and
 * BY_SERVER(do_ping) in sim/server. BY_SUBCOMMANDS marks a container such as CONFIG, which only has subcommands. To add
 * a command, write a function and a row. */
#ifndef COMMANDS_COMMAND_H
#define COMMANDS_COMMAND_H

#include "sim/base/resp/resp.h"
#include "sim/base/rng.h"
#include "sim/config/config.h"
#include "sim/config/rules.h"
#include "sim/store/keyspace.h"

/* Command flags, modelled on Redis's server.h. COMMAND INFO derives its flag names from them. */
#define CF_WRITE    0x0001
#define CF_READONLY 0x0002
#define CF_DENYOOM  0x0004
#define CF_ADMIN    0x0008
#define CF_PUBSUB   0x0010
#define CF_NOSCRIPT 0x0020
#define CF_BLOCKING 0x0040
#define CF_LOADING  0x0080
#define CF_STALE    0x0100
#define CF_ASKING   0x0200 /* the command implies ASKING, as RESTORE-ASKING does */
#define CF_FAST     0x0400
#define CF_NO_MULTI 0x0800
#define CF_MOVABLE  0x1000 /* the key positions depend on the arguments; command_keys finds them */
#define CF_MAY_REPLICATE     0x2000 /* may propagate (EVAL, PUBLISH), so a write pause holds it */
#define CF_NO_AUTH           0x4000
#define CF_SHARDED           0x8000 /* sharded pub/sub: channels are hashed like keys */
#define CF_SKIP_MONITOR      0x10000
#define CF_SKIP_SLOWLOG      0x20000
#define CF_ALLOW_BUSY        0x40000
#define CF_PROTECTED         0x80000 /* Redis's CMD_PROTECTED (DEBUG, MODULE); not enforced here */
#define CF_NO_ASYNC_LOADING  0x100000
#define CF_NEWER             0x400000 /* not in Redis 7.0; newer.h decides which versions have it */
#define CF_NO_MANDATORY_KEYS 0x200000 /* the command may have no keys, as EVAL may */
#define CF_SCRIPT_RUNNER     0x800000

typedef struct Cmd Cmd;
typedef struct CommandRow CommandRow;

/* One command being executed. */
struct Cmd {
    const CommandRow *row;
    const Slice *argv; /* argv[0] is the name; borrowed */
    uint32_t argc;
    Reply *reply;
    Keyspace *keys;
    Mem *mem;
    Rng *rng;              /* the server's random number generator, for SPOP, RANDOMKEY, ... */
    const NodeConfig *cfg; /* NULL means the default configuration */
    const Rules *rules;    /* for the few commands that differ between versions */
    uint64_t now_ms; /* Unix ms of virtual time; one value for the whole command, or transaction */
    bool is_replica; /* the server is a replica, so expired keys are hidden but not deleted */
    bool is_paused;  /* writes are paused, so expired keys are hidden but not deleted */
    /* The command comes from the primary: nothing expires, and everything is allowed. */
    bool from_primary;
    bool in_multi; /* inside EXEC or a script: blocking commands do not block */
    bool in_script;
    bool no_touch; /* CLIENT NO-TOUCH: look-ups leave the LRU and LFU data of keys unchanged */
    bool looks_up; /* count the look-ups of this write command as hits and misses */
    /* The event name for keyspace notifications; if NULL, it is derived from the command's name. */
    const char *event;
    void *client; /* the sender's Client (sim/server); NULL in tests that have no server */

    bool reads_loose; /* a value read was a hashtable or skiplist, which changes the CPU cost */

    /* The following fields are the results of the command. */
    uint64_t dirty; /* the number of changes; the command is not propagated if it is 0 */
    bool blocked;   /* the client must wait, as in BLPOP; Cmd.block says for what */
    struct {
        uint32_t first_key, key_count; /* the awaited keys, as a range of argv */
        uint64_t timeout_ms;           /* when the wait ends, in Unix ms; 0 waits forever */
    } block;
    Text before;      /* DELs of keys found expired, in RESP; propagated before the command */
    uint32_t expired; /* keys found expired, whose DELs are propagated before the command */
    uint32_t fields_expired; /* hash fields found expired, whose HDELs are propagated first */
    /* The keyspace hits and misses of this command, for INFO. */
    uint32_t hits, misses;
    bool rewritten; /* replicas get Cmd.instead, not the command itself (SPOP -> SREM, ...) */
    Text instead;   /* the replacement commands in RESP; if empty, nothing is propagated */
    uint32_t instead_count;
};

typedef void CommandFunction(Cmd *cmd);

struct CommandRow {
    const char *name; /* in lower case; "cluster|info" for a subcommand */
    int arity;        /* the number of words, including the name; -n means at least n */
    uint32_t flags;   /* CF_* bits, such as CF_WRITE */
    /* Key positions as in COMMAND INFO; `last` is -1 for the last argument. */
    int first, last, step;
    const char *group; /* the group in COMMAND DOCS: "string", "generic", ... */
    /* ACL categories in addition to those that the flags imply; "" if none. */
    const char *categories;
    CommandFunction *function; /* NULL if sim/server executes the command */
};

/* Each command's index in command_rows. The rows of subcommands follow after COMMAND_COUNT. */
typedef enum CommandId {
#define COMMAND(NAME, name, arity, flags, first, last, step, group, categories, function)          \
    COMMAND_##NAME,
#include "sim/commands/commands.def"
#undef COMMAND
    COMMAND_COUNT
} CommandId;

/* These macros expand the command tables into a declaration of each function that a BY_STORE row names. */
#define BY_STORE(function) void function(Cmd *cmd);
#define BY_SERVER(function)
#define BY_SUBCOMMANDS
#define COMMAND(NAME, name, arity, flags, first, last, step, group, categories, function) function
#define SUBCOMMAND(name, arity, flags, first, last, step, categories, function)           function
#include "sim/commands/all_commands.def"

extern const CommandRow command_rows[]; /* indexed by CommandId */
static inline bool command_is(const CommandRow *row, CommandId id)
{
    return row == &command_rows[id];
}

/* command_count, command_at and command_find see only Redis 7.0's commands. command_at is NULL past the last one. */
uint32_t command_count(void);
const CommandRow *command_at(uint32_t index);
/* Finds a command such as "get" or "cluster|info", ignoring case. Returns NULL if it is unknown. */
const CommandRow *command_find(Slice name);
const CommandRow *command_find_any(Slice name);

/* Returns the row for a request; for a container, the row of its subcommand ("cluster|info"). Returns NULL if the
 * command is unknown, or if it is a known container and the subcommand is unknown. */
const CommandRow *command_resolve(const Slice *argv, uint32_t argc);
/* Returns a subcommand of a command such as CONFIG, by its index in alphabetical order; NULL past the last one. */
const CommandRow *command_sub(const CommandRow *container, uint32_t index);
const CommandRow *command_sub_any(const CommandRow *container, uint32_t index);
/* Returns the length of the part of `name` before '|'. */
uint32_t command_container_size(const char *name);

typedef ARRAY_OF(uint32_t) KeyPositions; /* indices into argv */

/* Sets *out to the positions of the keys, or of the channels in sharded pub/sub (Redis: getKeysFromCommand). Returns
 * false if the arguments are invalid, as with a wrong numkeys; the command itself then replies with the error. */
bool command_keys(const CommandRow *row, const Slice *argv, uint32_t argc, KeyPositions *out,
                  Mem *mem);
uint32_t command_key_count(const CommandRow *row, const Slice *argv, uint32_t argc, Mem *mem);
/* Does this command take keys? Channels do not count as keys. */
bool command_has_keys(const CommandRow *row);
/* Is `argc` a valid number of words for this command? */
bool command_arity_ok(const CommandRow *row, uint32_t argc);

/* --- for command functions --- */

/* Returns the maximum length of a string (proto-max-bulk-len). */
uint64_t cmd_string_max(const Cmd *cmd);

/* Looks up a key for reading or writing, and returns NULL if it is missing or expired. A primary deletes an expired key
 * and propagates a DEL; a replica only hides it. */
Key *cmd_lookup(Cmd *cmd, Slice name);
/* Returns `key`, or NULL if it has expired; in that case an unpaused primary also deletes it and propagates a DEL. */
Key *cmd_unless_expired(Cmd *cmd, Key *key);
/* Looks up a key that must have this type. If it has another, replies WRONGTYPE, sets *wrong and returns NULL. */
Key *cmd_lookup_type(Cmd *cmd, Slice name, ValueType type, bool *wrong);
/* Registers a change of the key: increments `dirty`, invalidates WATCHes, and emits the keyspace notification. */
void cmd_changed(Cmd *cmd, Key *key);
/* Registers a change of the key (dirty count, WATCH), and emits the generic keyspace notification `event`. */
void cmd_changed_by(Cmd *cmd, Key *key, const char *event);
void cmd_note_change(Cmd *cmd, Key *key);       /* registers a change, without notification */
void cmd_tell_change(Cmd *cmd, const Key *key); /* only emits the keyspace notification */
void cmd_delete(Cmd *cmd, Key *key); /* deletes the key, counts the change, and emits "del" */
/* Parses argument `arg` as an integer. Returns false after replying "value is not an integer or out of range". */
bool cmd_integer(Cmd *cmd, uint32_t arg, int64_t *value);
/* Parses `word` as an integer from `min` to `max`. Returns false after an error reply. */
bool cmd_integer_in_range(Reply *reply, Slice word, int64_t min, int64_t max, int64_t *value);
bool cmd_check_range(Reply *reply, int64_t value, int64_t min, int64_t max);
/* Returns the key with this name, and creates it without a value if it does not exist. */
Key *cmd_need(Cmd *cmd, Slice name);
/* Returns the key, and creates it with an empty value of this type if needed. Returns NULL after a WRONGTYPE reply. */
Key *cmd_need_type(Cmd *cmd, Slice name, ValueType type);
void cmd_drop_if_empty(Cmd *cmd, Key *key); /* deletes the key if its value has no elements */
/* Replaces whatever is stored under `name` with `value`. An empty value deletes the key. */
void cmd_store(Cmd *cmd, Slice name, Value value);
/* Stores `value` under `name`, at a lower simulated CPU cost than cmd_store because its elements came in order. */
void cmd_store_ordered(Cmd *cmd, Slice name, Value value);
/* Implements HDEL, SREM and ZREM: removes the members from argument 2 on, and replies with their number. */
void cmd_remove_members(Cmd *cmd, ValueType type);
/* Parses the count of a pop command. Returns false after replying "value is out of range, must be positive". */
bool cmd_read_count(Cmd *cmd, uint32_t arg, int64_t *count);
/* The parsed arguments "numkeys key... WHERE [COUNT n]" of LMPOP and ZMPOP. */
typedef struct MultiPop {
    uint32_t first_key, keys;
    int64_t count; /* the COUNT option; 1 by default */
    bool second;   /* true for RIGHT or MAX, false for LEFT or MIN */
} MultiPop;
bool cmd_read_multi_pop(Cmd *cmd, uint32_t arg, const char *first, const char *second,
                        MultiPop *pop);
/* Blocks the client on the `count` keys from argument `first` on. Writes no reply. */
void cmd_wait(Cmd *cmd, uint32_t first, uint32_t count, uint64_t until_ms);
void cmd_expire(Cmd *cmd, Key *key); /* removes an expired key, and propagates a DEL */
/* Propagates these words instead of the command itself; may be called several times. */
void cmd_propagate(Cmd *cmd, const Slice *words, uint32_t count);
void cmd_propagate_nothing(Cmd *cmd);
void cmd_add_words(Cmd *cmd, Text *out, const Slice *words, uint32_t count);
void cmd_reply_wrongtype(Cmd *cmd);
void cmd_reply_syntax(Cmd *cmd);

/* Returns the counters of simulated CPU cost. Changed elements and reply strings are added to them automatically. */
Work *cmd_work(Cmd *cmd);

/* --- for who runs them --- */

/* Calls the command's function, and adds its simulated CPU work to the counters of the keyspace (work.h). */
void cmd_execute(Cmd *cmd, CommandFunction *function);

/* After the command has run, appends the RESP commands for replicas to `out`, and sets *commands to their number. */
void cmd_stream(Cmd *cmd, Text *out, uint32_t *commands);
void cmd_deinit(Cmd *cmd);

#endif
