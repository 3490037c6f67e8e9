/* rdb_version.c -- see rdb_version.h. */
#include "sim/rdb/rdb_version.h"

#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/config/rule.h"

uint8_t rdb_version_of(const Rules *rules)
{
    uint8_t own = profile_row(profile_nearest(rules->release))->rdb_version;
    /* A scenario can switch the two rules of versions. */
    if (rule_on(rules, RULE_RDB_OF_VALKEY))
        return own >= RDB_VERSION_VALKEY ? own : RDB_VERSION_VALKEY;
    bool needs_rule = own >= RDB_VERSION_REDIS;
    if (!rule_on(rules, RULE_RDB_OF_REDIS)) return needs_rule ? RDB_VERSION : own;
    return needs_rule && own < RDB_VERSION_VALKEY ? own : RDB_VERSION_REDIS;
}

bool rdb_version_reads(uint8_t own, uint32_t version)
{
    bool is_foreign =
        own >= RDB_VERSION_VALKEY && version > RDB_VERSION_COMMON && version < RDB_VERSION_VALKEY;
    return version <= own && !is_foreign;
}

uint8_t rdb_version_for(const Rules *primary, uint8_t replica)
{
    uint8_t own = rdb_version_of(primary);
    if (own < RDB_VERSION_VALKEY || replica >= own || !rule_on(primary, RULE_RDB_FOR_OLDER))
        return own;
    return replica >= RDB_VERSION_VALKEY ? replica : RDB_VERSION_COMMON;
}

#define WRONG_VERSION "Can't handle RDB format version "
/* A file of Valkey 9 does not begin with the word REDIS. */
static const char WRONG_SIGNATURE[] = "Wrong signature trying to load DB from file";

/* An effect keeps only a pointer to its text, so these are constants. */
static const char *const complaints[] = {
#define PROFILE(NAME, name, PRODUCT, major, minor, patch, rdb, ...) WRONG_VERSION #rdb,
#include "sim/config/profiles.def"
#undef PROFILE
};

const char *rdb_version_complaint(const Rules *rules, uint8_t version)
{
    if (version >= RDB_VERSION_VALKEY && !rule_on(rules, RULE_VALKEY_MAGIC_KNOWN))
        return WRONG_SIGNATURE;
    Profile profile = 0;
    while (profile < PROFILE_COUNT && profile_row(profile)->rdb_version != version) profile++;
    SIM_ASSERT(profile < PROFILE_COUNT);
    return complaints[profile];
}

uint8_t rdb_version_in_complaint(Slice line)
{
    int64_t version;
    if (!scan_starts(line, WRONG_VERSION))
        return scan_starts(line, WRONG_SIGNATURE) ? RDB_VERSION_VALKEY : 0;
    Slice rest = scan_from(line, sizeof(WRONG_VERSION) - 1);
    rest.size = scan_over(rest, 0, SCAN_DIGITS);
    return slice_integer(rest, &version) && version <= UINT8_MAX ? (uint8_t)version : 0;
}
