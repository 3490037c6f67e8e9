/* rdb_version.c -- see rdb_version.h. */
#include "sim/rdb/rdb_version.h"

#include "sim/base/assert.h"
#include "sim/config/rule.h"

uint8_t rdb_version_of(const Rules *rules)
{
    if (rule_on(rules, RULE_RDB_OF_VALKEY)) return RDB_VERSION_VALKEY;
    return rule_on(rules, RULE_RDB_OF_REDIS) ? RDB_VERSION_REDIS : RDB_VERSION;
}

bool rdb_version_reads(uint8_t own, uint32_t version)
{
    if (own == RDB_VERSION_VALKEY) return version == own || version <= RDB_VERSION_COMMON;
    return version <= own;
}

uint8_t rdb_version_for(uint8_t own, uint8_t replica)
{
    return own == RDB_VERSION_VALKEY && replica != own ? RDB_VERSION_COMMON : own;
}

/* A file of Valkey 9 does not begin with the word REDIS. */
const char *rdb_version_complaint(uint8_t version)
{
    if (version == RDB_VERSION_COMMON) return "Can't handle RDB format version 11";
    if (version == RDB_VERSION_REDIS) return "Can't handle RDB format version 13";
    SIM_ASSERT(version == RDB_VERSION_VALKEY);
    return "Wrong signature trying to load DB from file";
}
