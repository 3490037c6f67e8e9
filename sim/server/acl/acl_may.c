/* acl_may.c -- may this user run this command (acl.h; redis-server 7.0: ACLCheckAllUserCommandPerm)? */
#include "sim/commands/command_about.h"
#include "sim/commands/newer.h"
#include "sim/server/acl/acl.h"
#include "sim/store/glob.h"

#include <string.h>

/* --- commands --- */

/* "config" speaks of "config|get", too; "select|0" of SELECT with this first argument. */
static bool speaks_of(Family version, Slice rule, const CommandRow *row, const Slice *argv,
                      uint32_t argc)
{
    uint32_t container = command_container_size(row->name);
    if (slice_is(rule, "@all")) return true;
    if (rule.size > 0 && rule.chars[0] == '@') {
        char category[32] = "";
        if (rule.size > sizeof(category)) return false;
        memcpy(category, rule.chars + 1, rule.size - 1);
        CommandRow defined = newer_definition(version, row);
        return command_in_category(&defined, category);
    }
    if (slice_is(rule, row->name)) return true;
    if (rule.size == container) return memcmp(rule.chars, row->name, container) == 0;
    bool has_argument = rule.size > container && rule.chars[container] == '|' && argc > 1;
    if (!has_argument || memcmp(rule.chars, row->name, container) != 0) return false;
    char word[64] = "";
    Slice argument = {rule.chars + container + 1, rule.size - container - 1};
    if (argument.size >= sizeof(word) || row->name[container] == '|') return false;
    memcpy(word, argument.chars, argument.size);
    return slice_is(argv[1], word);
}

bool acl_allows_command(const AclUser *user, const CommandRow *row, const Slice *argv,
                        uint32_t argc)
{
    bool allows = user->all_commands;
    for (uint32_t i = 0; i < user->rules.count; i++) {
        const AclRule *rule = &user->rules.items[i];
        if (speaks_of(user->version, blob_slice(rule->name), row, argv, argc))
            allows = rule->allows;
    }
    return allows;
}

/* --- keys and channels --- */

static bool key_fits(const AclUser *user, Slice key, bool reads, bool writes)
{
    for (uint32_t i = 0; i < user->keys.count; i++) {
        const AclPattern *pattern = &user->keys.items[i];
        if ((reads && !pattern->reads) || (writes && !pattern->writes)) continue;
        if (glob_matches(blob_slice(pattern->glob), key)) return true;
    }
    return false;
}

static bool reads_key(const CommandRow *row, const char *use, const Slice *argv, uint32_t argc)
{
    bool returns_old = false;
    if (!command_is(row, COMMAND_SET)) return strstr(use, "access") != NULL;
    for (uint32_t i = 3; i < argc; i++) returns_old |= slice_is(argv[i], "get");
    return returns_old;
}

/* Simplified: all keys of a command are used as its first one is. */
static bool keys_fit(const AclUser *user, const CommandRow *row, const Slice *argv, uint32_t argc,
                     uint32_t *at, Mem *mem)
{
    KeyPositions keys = {0};
    if (user->all_keys) return true;
    const KeySpec *spec = command_key_spec(row, 0);
    const char *use = spec ? spec->flags : "";
    bool reads = reads_key(row, use, argv, argc), fits = true;
    bool writes = strstr(use, "insert") || strstr(use, "delete") || strstr(use, "update");
    command_keys(row, argv, argc, &keys, mem);
    for (uint32_t i = 0; fits && i < keys.count; i++) {
        *at = keys.items[i];
        fits = key_fits(user, argv[*at], reads, writes);
    }
    array_deinit(mem, &keys);
    return fits;
}

static bool channel_fits(const AclUser *user, Slice channel, bool is_pattern)
{
    for (uint32_t i = 0; i < user->channels.count; i++) {
        Slice glob = blob_slice(user->channels.items[i].glob);
        if (is_pattern ? slice_equal(glob, channel) : glob_matches(glob, channel)) return true;
    }
    return false;
}

static bool channels_fit(const AclUser *user, const CommandRow *row, const Slice *argv,
                         uint32_t argc, uint32_t *at)
{
    static const struct {
        const char *name;
        bool is_one, is_pattern;
    } commands[] = {{"publish", true, false},
                    {"spublish", true, false},
                    {"subscribe", false, false},
                    {"ssubscribe", false, false},
                    {"psubscribe", false, true}};
    for (uint32_t i = 0; !user->all_channels && i < ARRAY_LENGTH(commands); i++) {
        if (strcmp(row->name, commands[i].name) != 0) continue;
        uint32_t end = commands[i].is_one ? 2 : argc;
        for (*at = 1; *at < end; ++*at) {
            if (!channel_fits(user, argv[*at], commands[i].is_pattern)) return false;
        }
    }
    return true;
}

AclVerdict acl_judge(const AclUser *user, const CommandRow *row, const Slice *argv, uint32_t argc,
                     AclDatabase database, uint32_t *at, Mem *mem)
{
    *at = 0;
    if (!user) return ACL_OK;
    if (!acl_allows_databases(user, row, argv, argc, database, at)) return ACL_DATABASE;
    *at = 0;
    bool is_free = row->flags & CF_NO_AUTH;
    if (!is_free && !acl_allows_command(user, row, argv, argc)) return ACL_COMMAND;
    if (command_has_keys(row) && !keys_fit(user, row, argv, argc, at, mem)) return ACL_KEY;
    return channels_fit(user, row, argv, argc, at) ? ACL_OK : ACL_CHANNEL;
}
