/* rdb_version.c -- see rdb_version.h. */
#include "sim/rdb/rdb_version.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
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

static const struct {
    uint8_t version;
    const char *text;
} complaints[] = {{11, "Can't handle RDB format version 11"},
                  {12, "Can't handle RDB format version 12"},
                  {13, "Can't handle RDB format version 13"},
                  {14, "Can't handle RDB format version 14"},
                  {RDB_VERSION_VALKEY, "Can't handle RDB format version 80"}};

/* A file of Valkey 9 does not begin with the word REDIS. */
static const char WRONG_SIGNATURE[] = "Wrong signature trying to load DB from file";

const char *rdb_version_complaint(const Rules *rules, uint8_t version)
{
    if (version == RDB_VERSION_VALKEY && !rule_on(rules, RULE_VALKEY_MAGIC_KNOWN))
        return WRONG_SIGNATURE;
    size_t i = 0;
    while (i < ARRAY_LENGTH(complaints) && complaints[i].version != version) i++;
    SIM_ASSERT(i < ARRAY_LENGTH(complaints));
    return complaints[i].text;
}

uint8_t rdb_version_in_complaint(Slice line)
{
    for (size_t i = 0; i < ARRAY_LENGTH(complaints); i++)
        if (scan_starts(line, complaints[i].text)) return complaints[i].version;
    return scan_starts(line, WRONG_SIGNATURE) ? RDB_VERSION_VALKEY : 0;
}
