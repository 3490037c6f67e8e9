/* versions.c -- see versions.h. */
#include "sim/twin/versions.h"

#include "sim/base/text/scan.h"
#include "sim/config/rule.h"
#include "sim/config/settings.h"
#include "sim/rdb/rdb_version.h"
#include "sim/twin/settings.h"
#include "sim/twin/view.h"

static bool is_newer(Release a, Release b)
{
    return a.major > b.major || (a.major == b.major && a.minor > b.minor);
}

bool versions_can_follow(Release replica, Release primary)
{
    uint8_t own = profile_row(profile_nearest(replica))->rdb_version;
    Rules rules = rules_of_release(release_nearest(primary));
    return rdb_version_reads(own, rdb_version_for(&rules, own));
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

/* valkey_version is tried first, because Valkey also reports a redis_version. */
Release twin_view_release(const TwinView *view)
{
    Slice text;
    bool is_valkey = twin_view_field(view, "valkey_version", &text);
    Release version = {.product = is_valkey ? PRODUCT_VALKEY : PRODUCT_REDIS};
    if (!is_valkey && !twin_view_field(view, "redis_version", &text)) return version;
    version.major = take_number(&text);
    version.minor = take_number(&text);
    version.patch = take_number(&text);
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

/* Counts the directives of the input that a release lacks. One of Redis 7.0 reveals nothing, because newer releases
 * accept it even if it is obsolete. */
static uint32_t count_lacking(const Twin *twin, Release release)
{
    uint32_t lacking = 0;
    for (uint32_t i = 0; i < twin->directives.count; i++) {
        uint32_t setting = twin->directives.items[i].setting;
        Slice line = slice_of(text_chars(&twin->directive_lines) + twin->directives.items[i].line);
        Slice name = {line.chars, scan_until(line, 0, " \t")};
        if (setting == DIRECTIVE_INCLUDE ||
            setting_is_named(setting_in(setting, release_of_family(FAMILY_REDIS_7)), name))
            continue;
        lacking += !setting_is_named(setting_in(setting, release), name);
    }
    return lacking;
}

/* Counts the formats in the input that a release does not write. */
static uint32_t count_foreign_formats(const Twin *twin, Release release)
{
    static const struct {
        const char *field; /* of CLUSTER INFO */
        Rule rule;
    } fields[] = {{"cluster_slot_migration_active_tasks", RULE_SLOT_IMPORT},
                  {"cluster_nodes_pfail", RULE_LONG_INFO}};
    Slice value;
    uint32_t foreign = 0;
    for (uint32_t i = 0; i < twin->nodes.count; i++)
        foreign +=
            twin->nodes.items[i].has_shard_id && !rule_is_standard(RULE_SHARD_ID_SENT, release);
    for (uint32_t i = 0; i < twin->views.count; i++) {
        for (size_t k = 0; k < ARRAY_LENGTH(fields); k++)
            foreign += twin_view_field(&twin->views.items[i], fields[k].field, &value) &&
                       !rule_is_standard(fields[k].rule, release);
    }
    return foreign;
}

/* Returns the oldest release that fits the input best. The table of directives does not say when those of a family
 * were added, so a release before the measured one can only be chosen by formats. */
static Release guess_release(const Twin *twin)
{
    Release best = release_of_family(FAMILY_REDIS_7);
    uint32_t lacking_in_oldest = count_lacking(twin, best), fewest = UINT32_MAX;
    for (Profile profile = 0; profile < PROFILE_COUNT; profile++) {
        Release release = profile_row(profile)->release;
        bool is_early = is_newer(release_of_family(release_family(release)), release);
        uint32_t misfits = count_foreign_formats(twin, release) +
                           (is_early ? lacking_in_oldest : count_lacking(twin, release));
        if (misfits < fewest) best = release;
        if (misfits < fewest) fewest = misfits;
    }
    return best;
}

static Release most_common(const Release *versions, uint32_t count)
{
    Release best = {0};
    for (uint32_t i = 0, most = 0; i < count; i++) {
        uint32_t same = 0;
        for (uint32_t k = 0; versions[i].major > 0 && k < count; k++)
            same += release_equal(versions[i], versions[k]);
        if (same > most) best = versions[i];
        if (same > most) most = same;
    }
    return best;
}

/* Stores the version that each node reports in `versions`. Returns the version to assume for nodes that report none:
 * an unidentified node's (preferring one whose RDB files the others cannot read), or else the most common one. */
static Release collect(Twin *twin, Release *versions)
{
    Release stray = {0};
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        Release version = twin_view_release(view);
        note_products(twin, view);
        if (version.major == 0) continue;
        if (view->node != TWIN_NO_NODE) {
            versions[view->node] = version;
            continue;
        }
        if (stray.major > 0 && !release_same_line(stray, version))
            account_cite(
                twin, TWIN_UNUSED, place_of_line(view->file, view->line),
                "that the versions differ, because their nodes could not be identified; add "
                "each node's prompt",
                NULL);
        if (stray.major == 0 || !versions_can_follow(stray, version)) stray = version;
    }
    return stray.major > 0 ? stray : most_common(versions, twin->nodes.count);
}

/* --- the account --- */

static void note_profile(Twin *twin, Release version, const TwinSet *nodes)
{
    const ProfileRow *row = profile_row(profile_nearest(version));
    Text before = {0}, after = {0};
    bool is_known = release_same_line(version, row->release) && version.patch <= row->release.patch;
    text_append(&before, "%s on ", release_title(version).chars);
    if (!is_known)
        text_append(&after,
                    " behaves like %s, which is the nearest known release: outcomes, defaults and "
                    "commands may differ",
                    release_title(row->release).chars);
    account_nodes(twin, is_known ? TWIN_TAKEN : TWIN_ASSUMED, text_chars(&before), nodes,
                  text_chars(&after));
    text_deinit(&before);
    text_deinit(&after);
}

static void note_profiles(Twin *twin, const Release *versions)
{
    TwinSet done = {{0}};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinSet nodes = {{0}};
        if (bitset_has(done.bits, i)) continue;
        for (uint32_t k = i; k < twin->nodes.count; k++) {
            if (!release_equal(versions[i], versions[k])) continue;
            bitset_add(nodes.bits, k);
            bitset_add(done.bits, k);
        }
        note_profile(twin, versions[i], &nodes);
    }
}

/* A Valkey replica of Redis 7.4 or later starts empty, because it cannot load its primary's RDB file. An older Redis
 * keeps its data, because it may be in sync after a failover. */
static void check_replicas(Twin *twin, const Release *versions)
{
    TwinSet empty = {{0}};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        if (node->follows == TWIN_NO_NODE || twin_is_dead(node)) continue;
        node->cannot_sync = versions[i].product == PRODUCT_VALKEY &&
                            versions[node->follows].product == PRODUCT_REDIS &&
                            !versions_can_follow(versions[i], versions[node->follows]);
        if (node->cannot_sync) bitset_add(empty.bits, i);
    }
    account_nodes(twin, TWIN_ASSUMED, "no data on ", &empty,
                  ": Valkey cannot load the RDB files of a primary with Redis 7.4 or later");
}

static void use_guess(Twin *twin)
{
    twin->release = guess_release(twin);
    twin->is_release_assumed = true;
    for (uint32_t i = 0; i < twin->nodes.count; i++) twin->nodes.items[i].release = twin->release;
    twin_note(twin, TWIN_ASSUMED,
              "the profile is %s, the oldest that fits the input; add the output of INFO, because "
              "failovers, reshards and upgrades depend on the release",
              release_label(twin->release).chars);
}

void versions_settle(Twin *twin)
{
    size_t size = twin->nodes.count * sizeof(Release);
    Release *versions = mem_alloc(NULL, size), usual = collect(twin, versions);
    TwinSet unknown = {{0}};
    if (usual.major == 0 && twin->named_release.major > 0)
        for (uint32_t i = 0; i < twin->nodes.count; i++) usual = versions[i] = twin->named_release;
    for (uint32_t i = 0; usual.major > 0 && i < twin->nodes.count; i++) {
        if (versions[i].major == 0) bitset_add(unknown.bits, i);
        if (versions[i].major == 0) versions[i] = usual;
        twin->nodes.items[i].release = release_nearest(versions[i]);
        twin->has_newer_server |= is_newer(versions[i], twin->nodes.items[i].release);
    }
    if (usual.major > 0) {
        twin->release = release_nearest(most_common(versions, twin->nodes.count));
        account_nodes(twin, TWIN_ASSUMED, "the version of another node for ", &unknown,
                      ", for which the input has no INFO");
        note_profiles(twin, versions);
        check_replicas(twin, versions);
    } else {
        use_guess(twin);
    }
    mem_free(NULL, versions, size);
}
