/* acl.h -- users: who may speak, and what they may do (redis-server 7.0: acl.c; protocol.md §1.4).
 *
 *   acl.c      users and their rules, as `user` lines and ACL SETUSER give them
 *   acl_tell.c the rules of commands as redis-server tells them
 *   acl_may.c  may this user run this command, with these keys and channels?
 *   acl_denial.c  the text of a permission error
 *   acl_databases.c  the databases that a user of Valkey may use
 *   acl_cmd.c  ACL LIST, SETUSER and the others
 *   auth.c     AUTH, and who may not speak yet
 *
 *   acl_log.c  what was refused
 *
 * Simplified: there are no selectors, "(...)". */
#ifndef SERVER_ACL_H
#define SERVER_ACL_H

#include "sim/base/array.h"
#include "sim/base/hash/sha256.h"
#include "sim/base/text/text.h"
#include "sim/commands/command.h"

typedef struct AclPattern { /* of keys or channels */
    Blob glob;
    bool reads, writes;
} AclPattern;

typedef struct AclRule { /* of commands: the last one that speaks of a command counts */
    bool allows;
    Blob name; /* "@read", "get", "config|get", "select|0" */
} AclRule;

typedef struct AclHash {
    char hex[SHA256_HEX_SIZE + 1];
} AclHash;

typedef struct AclUser {
    Blob name;
    Profile version; /* of its server: which commands exist, and how the rules are listed */
    bool is_on, no_password, sanitizes, skips_sanitizing;
    bool all_keys, all_channels, all_commands; /* the first rule, of all commands: +@all */
    ARRAY_OF(AclHash) passwords;
    Blob secret; /* the last password that was given as it is */
    ARRAY_OF(AclPattern) keys, channels;
    ARRAY_OF(AclRule) rules;
    bool has_database_list;       /* false: alldbs */
    ARRAY_OF(uint32_t) databases; /* ascending */
} AclUser;

typedef ARRAY_OF(AclUser *) AclUsers; /* by name; one of them is `default` */

void acl_create(AclUsers *users, Profile version, Mem *mem);
void acl_deinit(AclUsers *users, Mem *mem);
AclUser *acl_find(const AclUsers *users, Slice name);
/* Makes the user if there is none, and takes all rules, or none: false with *err as redis-server
 * tells it, but for its code. */
bool acl_set(AclUsers *users, Slice name, const Slice *rules, uint32_t count, Error *err, Mem *mem);
void acl_remove(AclUsers *users, AclUser *user, Mem *mem);
/* What requirepass does. */
void acl_set_default_password(AclUsers *users, Slice password, Mem *mem);
bool acl_password_fits(const AclUser *user, Slice password);
/* "user app on #... ~* resetchannels +@all": a line of ACL LIST and of redis.conf. */
void acl_describe(const AclUser *user, Text *out);
void acl_describe_patterns(const AclUser *user, bool channels, Text *out);
void acl_describe_rules(const AclUser *user, Text *out); /* acl_tell.c */
bool acl_knows_category(Slice name);

/* acl_databases.c */
typedef struct AclDatabase { /* in which a command runs, and how many the server has */
    uint32_t number, count;
} AclDatabase;
bool acl_is_database_rule(Slice word);
bool acl_set_databases(AclUser *user, Slice word, Error *err, Mem *mem);
void acl_describe_databases(const AclUser *user, const char *if_none, Text *out);
bool acl_allows_databases(const AclUser *user, const CommandRow *row, const Slice *argv,
                          uint32_t argc, AclDatabase current, uint32_t *at);

/* acl_may.c; NULL is somebody who may do everything. */
typedef enum AclVerdict { ACL_OK, ACL_COMMAND, ACL_KEY, ACL_CHANNEL, ACL_DATABASE } AclVerdict;
bool acl_allows_command(const AclUser *user, const CommandRow *row, const Slice *argv,
                        uint32_t argc);
/* *at: the argument that is refused. */
AclVerdict acl_judge(const AclUser *user, const CommandRow *row, const Slice *argv, uint32_t argc,
                     AclDatabase database, uint32_t *at, Mem *mem);
/* Why a request is denied, in the words of the rule noperm-names-user. `object` is the key or channel, or NULL
 * to conceal it. */
void acl_append_denial(Text *out, const AclUser *user, const CommandRow *row, AclVerdict verdict,
                       const Slice *object);

#endif
