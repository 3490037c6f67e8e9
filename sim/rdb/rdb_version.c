/* rdb_version.c -- see rdb_version.h. */
#include "sim/rdb/rdb_version.h"

#include "sim/base/assert.h"
#include "sim/config/rule.h"

uint8_t rdb_version_of(const Rules *rules)
{
    if (rule_on(rules, RULE_RDB_OF_VALKEY)) return RDB_VERSION_VALKEY;
    uint8_t own = profile_row((Profile)rules->profile)->rdb_version;
    bool needs_rule =
        own >= RDB_VERSION_REDIS; /* a scenario can switch the two rules of versions */
    if (!rule_on(rules, RULE_RDB_OF_REDIS)) return needs_rule ? RDB_VERSION : own;
    return needs_rule && own != RDB_VERSION_VALKEY ? own : RDB_VERSION_REDIS;
}

bool rdb_version_reads(uint8_t own, uint32_t version)
{
    if (own == RDB_VERSION_VALKEY) return version == own || version <= RDB_VERSION_COMMON;
    return version <= own;
}

uint8_t rdb_version_for(const Rules *primary, uint8_t replica)
{
    uint8_t own = rdb_version_of(primary);
    bool adapts = own == RDB_VERSION_VALKEY && rule_on(primary, RULE_RDB_FOR_OLDER);
    return adapts && replica != own ? RDB_VERSION_COMMON : own;
}

/* A file of Valkey 9 does not begin with the word REDIS. */
const char *rdb_version_complaint(const Rules *rules, uint8_t version)
{
    static const char *const complaints[] = {
        "Can't handle RDB format version 11", "Can't handle RDB format version 12",
        "Can't handle RDB format version 13", "Can't handle RDB format version 14"};
    if (version == RDB_VERSION_VALKEY)
        return rule_on(rules, RULE_VALKEY_MAGIC_KNOWN)
                   ? "Can't handle RDB format version 80"
                   : "Wrong signature trying to load DB from file";
    SIM_ASSERT(version >= RDB_VERSION_COMMON && version <= RDB_VERSION_NEWEST);
    return complaints[version - RDB_VERSION_COMMON];
}
