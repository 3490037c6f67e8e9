/* newer.c -- the commands of each version, and how they differ from those of Redis 7.0 (newer.h). */
#include "sim/commands/newer.h"

#include "sim/base/array.h"
#include "sim/config/release_ranges.h"
#include "sim/config/rule.h"

#include <string.h>

typedef struct Newcomer {
    const char *name;
    Rule rule;
} Newcomer;

/* These exist wherever a scenario switches on their rule, whatever the version. */
static const Newcomer commands[] = {
    {"client|capa", RULE_CLIENT_CAPA},
    {"client|no-touch", RULE_CLIENT_SETINFO},
    {"client|setinfo", RULE_CLIENT_SETINFO},
    {"cluster|cancelslotmigrations", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|flushslot", RULE_FLUSHSLOT},
    {"cluster|getslotmigrations", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|migrateslots", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|migration", RULE_SLOT_IMPORT},
    {"cluster|myshardid", RULE_SHARD_ID_SENT},
    {"cluster|slot-stats", RULE_SLOT_STATS},
    {"cluster|syncslots", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|syncslots", RULE_SLOT_IMPORT},
    {"clusterscan", RULE_CLUSTERSCAN},
    {"hexpire", RULE_FIELD_EXPIRY},
    {"hexpireat", RULE_FIELD_EXPIRY},
    {"hexpiretime", RULE_FIELD_EXPIRY},
    {"hgetex", RULE_FIELD_EXPIRY},
    {"hpersist", RULE_FIELD_EXPIRY},
    {"hpexpire", RULE_FIELD_EXPIRY},
    {"hpexpireat", RULE_FIELD_EXPIRY},
    {"hpexpiretime", RULE_FIELD_EXPIRY},
    {"hpttl", RULE_FIELD_EXPIRY},
    {"hsetex", RULE_FIELD_EXPIRY},
    {"httl", RULE_FIELD_EXPIRY},
    {"trimslots", RULE_SLOT_IMPORT},
};

/* The abbreviations of versions.def. */
enum {
    R8 = 1 << FAMILY_REDIS_8,
    VK = 1 << FAMILY_VALKEY,
    R812 = 1 << FAMILY_COUNT,
    VK92 = R812 << 1
};

static const struct {
    const char *name;
    ReleaseRange releases[PRODUCT_COUNT];
} firsts[] = {
#define FIRST(name, redis, valkey) {name, {redis, valkey}},
#define CHANGED(...)
#include "sim/commands/versions.def"
#undef CHANGED
#undef FIRST
};

typedef struct Change {
    const char *name;
    uint32_t versions;
    int arity;
    uint32_t added, removed;
    const char *tips, *key_flags;
} Change;

static const Change changes[] = {
#define FIRST(...)
#define CHANGED(...) {__VA_ARGS__},
#include "sim/commands/versions.def"
#undef CHANGED
#undef FIRST
};

/* --- which commands exist --- */

/* Returns the releases that have a command with CF_NEWER, or NULL if versions.def does not restrict them. */
static const ReleaseRange *releases_with(const CommandRow *row)
{
    uint32_t at;
    array_search(at, 0, ARRAY_LENGTH(firsts), strcmp(firsts[at].name, row->name) < 0);
    bool is_listed = at < ARRAY_LENGTH(firsts) && strcmp(firsts[at].name, row->name) == 0;
    return is_listed ? firsts[at].releases : NULL;
}

static bool is_in_release(Release release, const CommandRow *row)
{
    if (!(row->flags & CF_NEWER)) return true;
    const ReleaseRange *releases = releases_with(row);
    return releases ? release_is_in(release, releases) : release_family(release) != FAMILY_REDIS_7;
}

bool newer_exists(const Rules *rules, const CommandRow *row)
{
    bool has_rule = false;
    if (!(row->flags & CF_NEWER)) return true;
    for (uint32_t i = 0; i < ARRAY_LENGTH(commands); i++) {
        if (strcmp(row->name, commands[i].name) != 0) continue;
        has_rule = true;
        if (!rule_on(rules, commands[i].rule)) continue;
        /* A rule that a scenario has switched on brings all its commands. */
        return !rule_is_standard(commands[i].rule, rules_commands(rules)) ||
               is_in_release(rules_commands(rules), row);
    }
    return !has_rule && is_in_release(rules_commands(rules), row);
}

const CommandRow *newer_find_in(Family version, Slice name)
{
    const CommandRow *row = command_find_any(name);
    return row && is_in_release(profile_row(profile_of_family(version))->release, row) ? row : NULL;
}

const CommandRow *newer_at(const Rules *rules, uint32_t index)
{
    for (uint32_t i = 0; i < COMMAND_COUNT; i++)
        if (newer_exists(rules, &command_rows[i]) && index-- == 0) return &command_rows[i];
    return NULL;
}

const CommandRow *newer_sub(const Rules *rules, const CommandRow *container, uint32_t index)
{
    const CommandRow *row;
    for (uint32_t i = 0; (row = command_sub_any(container, i)) != NULL; i++)
        if (newer_exists(rules, row) && index-- == 0) return row;
    return NULL;
}

const CommandRow *newer_find(const Rules *rules, Slice name)
{
    const CommandRow *row = command_find_any(name);
    return row && newer_exists(rules, row) ? row : NULL;
}

/* --- how a version defines them --- */

static uint32_t versions_of(const Rules *rules)
{
    Family family = rules_family(rules);
    if (family == FAMILY_REDIS_8 && rule_on(rules, RULE_COMMANDS_OF_REDIS_8_12)) return R8 | R812;
    if (family == FAMILY_VALKEY && rule_on(rules, RULE_COMMANDS_OF_VALKEY_9_2)) return VK | VK92;
    return 1u << family;
}

static const Change *change_of(uint32_t versions, const CommandRow *row)
{
    static const Change none = {0};
    const Change *found = &none;
    uint32_t at;
    if (versions == 1 << FAMILY_REDIS_7) return found;
    array_search(at, 0, ARRAY_LENGTH(changes), strcmp(changes[at].name, row->name) < 0);
    for (; at < ARRAY_LENGTH(changes) && strcmp(changes[at].name, row->name) == 0; at++) {
        if (changes[at].versions & versions) found = &changes[at];
    }
    return found;
}

static CommandRow changed_row(uint32_t versions, const CommandRow *row)
{
    const Change *change = change_of(versions, row);
    CommandRow defined = *row;
    if (change->arity != 0) defined.arity = change->arity;
    defined.flags = (row->flags | change->added) & ~change->removed;
    return defined;
}

CommandRow newer_definition(Family version, const CommandRow *row)
{
    return changed_row(1u << version, row);
}

CommandRow newer_definition_under(const Rules *rules, const CommandRow *row)
{
    return changed_row(versions_of(rules), row);
}

uint32_t newer_flags(const Rules *rules, const CommandRow *row)
{
    return newer_definition_under(rules, row).flags;
}

bool newer_arity_ok(const Rules *rules, const CommandRow *row, uint32_t argc)
{
    if (command_arity_ok(row, argc)) return true; /* versions only allow more */
    CommandRow defined = newer_definition_under(rules, row);
    return command_arity_ok(&defined, argc);
}

const char *newer_tips(const Rules *rules, const CommandRow *row)
{
    const char *tips = change_of(versions_of(rules), row)->tips;
    return tips ? tips : command_tips(row);
}

static bool has_keyword(const CommandRow *row)
{
    const KeySpec *spec;
    for (uint32_t i = 0; (spec = command_key_spec(row, i)) != nullptr; i++)
        if (spec->begin == KEY_BEGIN_KEYWORD) return true;
    return false;
}

bool newer_key_spec(const Rules *rules, const CommandRow *row, uint32_t index, KeySpec *out)
{
    const char *flags = change_of(versions_of(rules), row)->key_flags;
    const KeySpec *spec = command_key_spec(row, index);
    if (!spec && (!flags || index > 0)) return false;
    /* A command that has gained keys, such as EXEC, finds them itself. */
    *out = spec ? *spec : (KeySpec){.command = row->name};
    if (flags && (has_keyword(row) ? out->begin == KEY_BEGIN_KEYWORD : index == 0))
        out->flags = flags;
    return true;
}

/* --- ACL categories --- */

const char *newer_category(Release release, uint32_t index)
{
    static const struct {
        const char *name, *after;
        ReleaseRange releases[PRODUCT_COUNT];
    } added[] = {{"array", "string", {SINCE("8.8"), NEVER}},
                 {"pathhash", "scripting", {NEVER, SINCE("9.2")}}};
    const char *name;
    for (uint32_t i = 0; (name = command_category(i)) != nullptr; i++) {
        if (index-- == 0) return name;
        for (size_t k = 0; k < ARRAY_LENGTH(added); k++) {
            if (strcmp(added[k].after, name) == 0 && release_is_in(release, added[k].releases) &&
                index-- == 0)
                return added[k].name;
        }
    }
    return nullptr;
}

const char *newer_find_category(Release release, Slice name)
{
    const char *category;
    for (uint32_t i = 0; (category = newer_category(release, i)) != nullptr; i++)
        if (slice_is(name, category)) break;
    return category;
}
