/* acl.h -- This module keeps the users of a server, with their passwords and ACL rules, and decides whether a user may
 * run a command on given keys, channels and databases (protocol.md §1.4; redis-server 7.0: acl.c). The rules come from
 * `user` lines and ACL SETUSER. Simplified: selectors, the rules in parentheses, are not supported. */
#ifndef SERVER_ACL_H
#define SERVER_ACL_H

#include "sim/base/array.h"
#include "sim/base/hash/sha256.h"
#include "sim/base/text/text.h"
#include "sim/commands/command.h"

typedef struct AclPattern { /* a glob pattern for keys or channels */
    Blob glob;
    bool reads, writes;
} AclPattern;

typedef struct AclRule { /* a rule for commands; the last rule that matches a command decides */
    bool allows;
    Blob name; /* what the rule names, such as "@read", "get", "config|get" or "select|0" */
} AclRule;

typedef struct AclHash {
    char hex[SHA256_HEX_SIZE + 1];
} AclHash;

typedef struct AclUser {
    Blob name;
    /* The server's version: it decides which commands exist, and how the rules are listed. */
    Family version;
    bool is_on, no_password, sanitizes, skips_sanitizing;
    /* all_commands is true if the rules for commands begin with +@all rather than -@all. */
    bool all_keys, all_channels, all_commands;
    ARRAY_OF(AclHash) passwords;
    Blob secret; /* the last password that was given in clear text */
    ARRAY_OF(AclPattern) keys, channels;
    ARRAY_OF(AclRule) rules;
    bool has_database_list;       /* false if the user may use all databases (alldbs) */
    ARRAY_OF(uint32_t) databases; /* the numbers of the permitted databases, in ascending order */
} AclUser;

typedef ARRAY_OF(AclUser *) AclUsers; /* sorted by name; always includes the user `default` */

void acl_create(AclUsers *users, Family version, Mem *mem);
void acl_deinit(AclUsers *users, Mem *mem);
AclUser *acl_find(const AclUsers *users, Slice name);
/* Applies the rules to a user, and creates the user if needed. If a rule is invalid, changes nothing, returns false and
 * sets *err to the message of redis-server, without the error code. */
bool acl_set(AclUsers *users, Slice name, const Slice *rules, uint32_t count, Error *err, Mem *mem);
void acl_remove(AclUsers *users, AclUser *user, Mem *mem);
/* Replaces the passwords of the user `default`, as requirepass does. An empty password means nopass. */
void acl_set_default_password(AclUsers *users, Slice password, Mem *mem);
bool acl_password_fits(const AclUser *user, Slice password);
/* Appends the user's line in ACL LIST and redis.conf, such as "user app on #... ~* resetchannels +@all". */
void acl_describe(const AclUser *user, Text *out);
void acl_describe_patterns(const AclUser *user, bool channels, Text *out);
void acl_describe_rules(const AclUser *user, Text *out); /* appends "+@all -debug" or the like */

typedef struct AclDatabase { /* the database in which a command runs, and the number of databases */
    uint32_t number, count;
} AclDatabase;
bool acl_is_database_rule(Slice word);
bool acl_set_databases(AclUser *user, Slice word, Error *err, Mem *mem);
void acl_describe_databases(const AclUser *user, const char *if_none, Text *out);
bool acl_allows_databases(const AclUser *user, const CommandRow *row, const Slice *argv,
                          uint32_t argc, AclDatabase current, uint32_t *at);

/* The outcome of a permission check: allowed, or what was denied. In all checks, a NULL user has every permission. */
typedef enum AclVerdict { ACL_OK, ACL_COMMAND, ACL_KEY, ACL_CHANNEL, ACL_DATABASE } AclVerdict;
bool acl_allows_command(const AclUser *user, const CommandRow *row, const Slice *argv,
                        uint32_t argc);
/* Checks the command, its keys, channels and database. On a denial, *at is the index of the refused argument. */
AclVerdict acl_judge(const AclUser *user, const CommandRow *row, const Slice *argv, uint32_t argc,
                     AclDatabase database, uint32_t *at, Mem *mem);
/* Appends a permission error that names the user, as versions after Redis 7.0 do (rule noperm-names-user). `object` is
 * the refused key, channel or database, or NULL to conceal its name. */
void acl_append_denial(Text *out, const AclUser *user, const CommandRow *row, AclVerdict verdict,
                       const Slice *object);

#endif
