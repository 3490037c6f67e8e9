/* problems_info.c -- the problems that the fields of INFO and CLUSTER INFO show (problems.h). */
#include "sim/base/text/scan.h"
#include "sim/twin/problems.h"
#include "sim/twin/view.h"

static Slice field(const TwinView *view, const char *name)
{
    Slice value = slice_of("");
    twin_view_field(view, name, &value);
    return value;
}

static bool has_no_expiring_keys(const TwinView *view)
{
    return view->other_keys == 0 && scan_has(field(view, "db0"), ",expires=0");
}

/* Returns the memory problem that INFO shows, or PROBLEM_KIND_COUNT. Usage 5% below maxmemory can count, because a
 * full server drops just below its limit whenever it frees a client buffer. */
static TwinProblemKind find_memory_problem(const TwinView *view)
{
    int64_t limit = twin_view_number(view, "maxmemory"),
            used = twin_view_number(view, "used_memory");
    int64_t exempt = twin_view_number(view, "mem_not_counted_for_evict");
    Slice policy = field(view, "maxmemory_policy");
    if (exempt > 0) used -= exempt;
    if (limit <= 0 || used < limit - limit / 20) return PROBLEM_KIND_COUNT;
    bool cannot_evict = slice_is(policy, "noeviction") ||
                        (scan_starts(policy, "volatile") && has_no_expiring_keys(view));
    bool has_refused = field(view, "errorstat_OOM").size > 0;
    if (used <= limit)
        return cannot_evict && has_refused ? PROBLEM_MEMORY_AT_LIMIT : PROBLEM_KIND_COUNT;
    if (slice_is(field(view, "role"), "slave"))
        return cannot_evict ? PROBLEM_MEMORY_AT_LIMIT : PROBLEM_KIND_COUNT;
    if (cannot_evict) return PROBLEM_MEMORY_FULL;
    return has_refused || policy.size == 0 || used - limit > limit / 20 ? PROBLEM_MEMORY_AT_LIMIT
                                                                        : PROBLEM_KIND_COUNT;
}

void twin_find_info_problems(Twin *twin, uint32_t index)
{
    static const struct {
        const char *name, *value;
        TwinProblemKind kind;
    } rows[] = {{"cluster_state", "fail", PROBLEM_STATE_FAIL},
                {"cluster_enabled", "0", PROBLEM_NO_CLUSTER_MODE},
                {"redis_mode", "standalone", PROBLEM_NO_CLUSTER_MODE},
                {"server_mode", "standalone", PROBLEM_NO_CLUSTER_MODE},
                {"paused_actions", "write", PROBLEM_PAUSED},
                {"paused_actions", "all", PROBLEM_PAUSED},
                {"loading", "1", PROBLEM_LOADING},
                {"master_link_status", "down", PROBLEM_LINK_DOWN},
                {"min_slaves_good_slaves", "0", PROBLEM_NOREPLICAS},
                {"rdb_last_bgsave_status", "err", PROBLEM_SAVE_FAILED},
                {"aof_last_write_status", "err", PROBLEM_AOF_FAILED},
                {"aof_last_bgrewrite_status", "err", PROBLEM_REWRITE_FAILED}};
    const TwinView *view = &twin->views.items[index];
    bool shows[PROBLEM_KIND_COUNT + 1] = {false};
    int64_t assigned = twin_view_number(view, "cluster_slots_assigned");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        shows[rows[i].kind] |= slice_is(field(view, rows[i].name), rows[i].value);
    shows[find_memory_problem(view)] = true;
    shows[PROBLEM_PAUSED] |= field(view, "shutdown_in_milliseconds").size > 0;
    shows[PROBLEM_REPLICA_PAUSED] = shows[PROBLEM_PAUSED] && slice_is(field(view, "role"), "slave");
    shows[PROBLEM_PAUSED] &= !shows[PROBLEM_REPLICA_PAUSED];
    shows[PROBLEM_NOREPLICAS] &= slice_is(field(view, "role"), "master");
    shows[PROBLEM_SLOTS_UNASSIGNED] = assigned >= 0 && assigned < SLOT_COUNT;
    shows[PROBLEM_ALONE] =
        shows[PROBLEM_SLOTS_UNASSIGNED] && twin_view_number(view, "cluster_known_nodes") == 1;
    shows[PROBLEM_SLOTS_FAILING] = twin_view_number(view, "cluster_slots_fail") > 0 ||
                                   twin_view_number(view, "cluster_slots_pfail") > 0;
    shows[PROBLEM_ATOMIC_MIGRATION] =
        twin_view_number(view, "cluster_slot_migration_active_tasks") > 0 ||
        twin_view_number(view, "cluster_slot_migration_active_trim_running") > 0;
    shows[PROBLEM_RESHARD] = field(view, "errorstat_IOERR").size > 0 ||
                             twin_view_number(view, "migrate_cached_sockets") > 0;
    shows[PROBLEM_BUS_SILENT] = shows[PROBLEM_STATE_FAIL] &&
                                twin_view_number(view, "cluster_stats_messages_sent") > 0 &&
                                twin_view_number(view, "cluster_stats_messages_received") == 0;
    for (TwinProblemKind kind = 0; kind < PROBLEM_KIND_COUNT; kind++) {
        if (!shows[kind]) continue;
        TwinProblem problem = {.kind = kind,
                               .place = {view->file, view->line, view->line, index},
                               .address = twin_endpoint(slice_of(view->address))};
        twin_add_problem(twin, &problem);
    }
}
