/* versions.c -- see versions.h. */
#include "sim/twin/versions.h"

#include "sim/base/text/scan.h"
#include "sim/config/settings.h"
#include "sim/twin/settings.h"
#include "sim/twin/view.h"

#define RDB_COMMON 11 /* the last RDB version that both Redis and Valkey read */
#define RDB_VALKEY 80

typedef struct Version {
    bool is_valkey;
    uint32_t major, minor; /* major is 0 if the version is unknown */
} Version;

/* For each real server version, its RDB version and the profile that simulates it. A row applies up to the next one. */
static const struct {
    Version since;
    uint32_t rdb;
    Profile profile;
} families[] = {
    {{false, 1, 0}, 9, PROFILE_REDIS_7_0},          {{false, 7, 0}, 10, PROFILE_REDIS_7_0},
    {{false, 7, 2}, RDB_COMMON, PROFILE_REDIS_7_0}, {{false, 7, 4}, 12, PROFILE_REDIS_8_6},
    {{false, 8, 6}, 13, PROFILE_REDIS_8_6},         {{false, 8, 8}, 14, PROFILE_REDIS_8_6},
    {{true, 1, 0}, RDB_COMMON, PROFILE_VALKEY_9_1}, {{true, 9, 0}, RDB_VALKEY, PROFILE_VALKEY_9_1}};

static const Version simulated[PROFILE_COUNT] = {[PROFILE_REDIS_7_0] = {false, 7, 0},
                                                 [PROFILE_REDIS_8_6] = {false, 8, 6},
                                                 [PROFILE_VALKEY_9_1] = {true, 9, 1}};

static bool is_same(Version a, Version b)
{
    return a.is_valkey == b.is_valkey && a.major == b.major && a.minor == b.minor;
}

static bool is_newer(Version a, Version b)
{
    return a.major > b.major || (a.major == b.major && a.minor > b.minor);
}

static size_t family_of(Version version)
{
    size_t found = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(families); i++) {
        Version since = families[i].since;
        if (since.is_valkey == version.is_valkey && !is_newer(since, version)) found = i;
    }
    return found;
}

static uint32_t rdb_of(Version version)
{
    return families[family_of(version)].rdb;
}

/* Whether a replica can load the RDB file of its primary. Valkey 9 sends version RDB_COMMON to servers that need it. */
static bool can_follow(Version replica, Version primary)
{
    uint32_t sent = rdb_of(primary) == RDB_VALKEY ? RDB_COMMON : rdb_of(primary);
    return sent <= (replica.is_valkey ? RDB_COMMON : rdb_of(replica));
}

static void append_version(Version version, Text *out)
{
    text_append(out, "%s %u.%u", version.is_valkey ? "Valkey" : "Redis", (unsigned)version.major,
                (unsigned)version.minor);
}

/* --- what the input says --- */

static uint32_t take_number(Slice *text)
{
    int64_t number = 0;
    uint32_t end = scan_over(*text, 0, SCAN_DIGITS);
    bool fits = end < 6 && slice_integer((Slice){text->chars, end}, &number);
    *text = scan_from(*text, end + 1);
    return fits ? (uint32_t)number : 0;
}

/* Returns the server version from INFO. valkey_version is tried first, because Valkey also reports a redis_version. */
static Version version_of(const TwinView *view)
{
    Slice text;
    Version version = {.is_valkey = twin_view_field(view, "valkey_version", &text)};
    if (!version.is_valkey && !twin_view_field(view, "redis_version", &text)) return version;
    version.major = take_number(&text);
    version.minor = take_number(&text);
    return version;
}

static void note_products(Twin *twin, const TwinView *view)
{
    static const char *const others[] = {"dragonfly_version", "kvrocks_version", "garnet_version",
                                         "rlec_version", "mvcc_depth" /* a field of KeyDB */};
    Slice value;
    for (size_t i = 0; i < ARRAY_LENGTH(others); i++) {
        if (twin_view_field(view, others[i], &value))
            twin_note(twin, TWIN_ASSUMED,
                      "the servers fail over as Redis does, although the field %s of INFO shows "
                      "another product",
                      others[i]);
    }
    if (twin_view_field(view, "os", &value) && scan_starts(value, "Amazon "))
        twin_note(twin, TWIN_ASSUMED,
                  "only the cluster itself reacts to failures, although INFO shows a managed "
                  "service, which may promote and replace nodes by its own rules");
}

/* Returns the simulated server version that knows the most directives of the input; the first one in a tie. */
static Profile guess_profile(const Twin *twin)
{
    uint32_t lacking[PROFILE_COUNT] = {0};
    Profile best = PROFILE_REDIS_7_0;
    for (uint32_t i = 0; i < twin->directives.count; i++) {
        uint32_t setting = twin->directives.items[i].setting;
        Slice line = slice_of(text_chars(&twin->directive_lines) + twin->directives.items[i].line);
        Slice name = {line.chars, scan_until(line, 0, " \t")};
        /* A directive of Redis 7.0 does not reveal the version, because newer ones accept it even if obsolete. */
        if (setting == DIRECTIVE_INCLUDE ||
            setting_is_named(setting_in(setting, PROFILE_REDIS_7_0), name))
            continue;
        for (Profile profile = 0; profile < PROFILE_COUNT; profile++)
            lacking[profile] += !setting_is_named(setting_in(setting, profile), name);
    }
    for (Profile profile = 0; profile < PROFILE_COUNT; profile++) {
        if (lacking[profile] < lacking[best]) best = profile;
    }
    return best;
}

static Version most_common(const Version *versions, uint32_t count)
{
    Version best = {0};
    for (uint32_t i = 0, most = 0; i < count; i++) {
        uint32_t same = 0;
        for (uint32_t k = 0; versions[i].major > 0 && k < count; k++)
            same += is_same(versions[i], versions[k]);
        if (same > most) best = versions[i];
        if (same > most) most = same;
    }
    return best;
}

/* Stores the version that each node reports in `versions`. Returns the version to assume for nodes that report none:
 * an unidentified node's (preferring one whose RDB files the others cannot read), or else the most common one. */
static Version collect(Twin *twin, Version *versions)
{
    Version stray = {0};
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        Version version = version_of(view);
        note_products(twin, view);
        if (version.major == 0) continue;
        if (view->node != TWIN_NO_NODE) {
            versions[view->node] = version;
            continue;
        }
        if (stray.major > 0 && !is_same(stray, version))
            account_cite(
                twin, TWIN_UNUSED, place_of_line(view->file, view->line),
                "that the versions differ, because their nodes could not be identified; add "
                "each node's prompt",
                NULL);
        if (stray.major == 0 || !can_follow(stray, version)) stray = version;
    }
    return stray.major > 0 ? stray : most_common(versions, twin->nodes.count);
}

/* --- the account --- */

static void note_profile(Twin *twin, Version version, const TwinSet *nodes, Profile profile)
{
    Text before = {0}, after = {0};
    bool is_exact = is_same(version, simulated[profile]);
    append_version(version, &before);
    text_append(&before, " on ");
    text_append(&after,
                is_exact ? ", with the profile %s"
                         : " behaves like the profile %s, which is the nearest but not the "
                           "same version: failover times, defaults and commands may differ",
                profile_name(profile));
    if (rdb_of(version) > rdb_of(simulated[profile]))
        text_append(&after, "; a real %s server cannot read its RDB files", profile_name(profile));
    if (!is_exact && !can_follow(simulated[PROFILE_VALKEY_9_1], version))
        text_append(&after,
                    "; Valkey cannot read the RDB files of either, so an upgrade to it fails");
    account_nodes(twin, is_exact ? TWIN_TAKEN : TWIN_ASSUMED, text_chars(&before), nodes,
                  text_chars(&after));
    text_deinit(&before);
    text_deinit(&after);
}

static void note_profiles(Twin *twin, const Version *versions)
{
    TwinSet done = {{0}};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinSet nodes = {{0}};
        if (bitset_has(done.bits, i)) continue;
        for (uint32_t k = i; k < twin->nodes.count; k++) {
            if (!is_same(versions[i], versions[k])) continue;
            bitset_add(nodes.bits, k);
            bitset_add(done.bits, k);
        }
        note_profile(twin, versions[i], &nodes, twin->nodes.items[i].profile);
    }
}

/* Reports the replicas that cannot load their primary's RDB file. A Valkey replica of Redis 7.4 or later starts empty.
 * An older replica of a newer primary keeps its data, because it may be in sync after a failover. */
static void check_replicas(Twin *twin, const Version *versions)
{
    TwinSet empty = {{0}}, endangered = {{0}}, misjudged = {{0}};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        if (node->follows == TWIN_NO_NODE || twin_is_dead(node)) continue;
        bool can = can_follow(versions[i], versions[node->follows]);
        bool can_here = can_follow(simulated[node->profile],
                                   simulated[twin->nodes.items[node->follows].profile]);
        node->cannot_sync = !can && versions[i].is_valkey;
        if (node->cannot_sync) bitset_add(empty.bits, i);
        else if (can != can_here) bitset_add(can ? misjudged.bits : endangered.bits, i);
    }
    account_nodes(twin, TWIN_ASSUMED, "no data on ", &empty,
                  ": Valkey cannot load the RDB files of a primary with Redis 7.4 or later");
    account_nodes(twin, TWIN_UNUSED, "that a full synchronization of ", &endangered,
                  " fails in the real cluster, because the primary has a newer RDB version; the "
                  "profiles cannot show this");
    account_nodes(twin, TWIN_UNUSED, "that a full synchronization of ", &misjudged,
                  " works in the real cluster; between the profiles it fails");
}

static void use_guess(Twin *twin)
{
    twin->profile = guess_profile(twin);
    for (uint32_t i = 0; i < twin->nodes.count; i++) twin->nodes.items[i].profile = twin->profile;
    twin_note(
        twin, TWIN_ASSUMED,
        "the profile is %s%s; the input names no version, so add the output of INFO, above all "
        "before you test an upgrade",
        profile_name(twin->profile),
        twin->profile == PROFILE_REDIS_7_0 ? "" : ", which fits the directives best");
}

void versions_settle(Twin *twin)
{
    size_t size = twin->nodes.count * sizeof(Version);
    Version *versions = mem_alloc(NULL, size), usual = collect(twin, versions);
    TwinSet unknown = {{0}};
    for (uint32_t i = 0; usual.major > 0 && i < twin->nodes.count; i++) {
        if (versions[i].major == 0) bitset_add(unknown.bits, i);
        if (versions[i].major == 0) versions[i] = usual;
        twin->nodes.items[i].profile = families[family_of(versions[i])].profile;
        twin->has_newer_server |= is_newer(versions[i], simulated[twin->nodes.items[i].profile]);
    }
    if (usual.major > 0) {
        twin->profile = families[family_of(most_common(versions, twin->nodes.count))].profile;
        account_nodes(twin, TWIN_ASSUMED, "the version of another node for ", &unknown,
                      ", for which the input has no INFO");
        note_profiles(twin, versions);
        check_replicas(twin, versions);
    } else {
        use_guess(twin);
    }
    mem_free(NULL, versions, size);
}
