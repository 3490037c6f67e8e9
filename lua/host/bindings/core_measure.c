/* core_measure.c -- the part of `core` about the measures of a run (sim/analysis/metrics/metrics.h). */
#include "lua/host/host.h"

#include "sim/world/audit/audit.h"

#include <string.h>

static Metrics *metrics_at(ClusterMetrics *all, uint32_t cluster)
{
    while (all->count <= cluster) array_push(NULL, all, metrics_create());
    return all->items[cluster];
}

static Metrics *measure_of(lua_State *L, uint32_t cluster)
{
    return metrics_at(&host_of(L)->measures, cluster);
}

static void release_metrics(ClusterMetrics *all)
{
    for (uint32_t i = 0; i < all->count; i++) metrics_destroy(all->items[i]);
    array_deinit(NULL, all);
}

static void release_replay(MeasuredReplay *measured)
{
    release_metrics(&measured->measures);
    sim_destroy(measured->replay.sim);
    *measured = (MeasuredReplay){0};
}

void host_end_measures(Script *script)
{
    release_metrics(&script->measures);
    for (size_t i = 0; i < ARRAY_LENGTH(script->replays); i++) release_replay(&script->replays[i]);
    array_deinit(NULL, &script->measured);
}

/* Brings the metrics of a cluster up to the end of the trace of `sim`. Arguments 1 and 2 are the cluster's number and
 * its hosts, or nil; of the new records, only those of these nodes and clients count. */
static Metrics *update_metrics(lua_State *L, ClusterMetrics *all, Sim *sim)
{
    uint64_t hosts[BITSET_WORDS_HOSTS];
    Metrics *measure = metrics_at(all, (uint32_t)luaL_checkinteger(L, 1));
    bool is_one = host_check_cluster(L, 2, hosts);
    metrics_limit(measure, is_one ? hosts : NULL);
    sim_audit_flush(sim);
    metrics_read(measure, sim_trace(sim));
    return measure;
}

/* core.measure(cluster number [, hosts]) -> {level, default_level, has_lag, time, events, commands}: what the trace
 * records, and the position of the run. Brings the cluster's measures up to now. */
static int l_measure(lua_State *L)
{
    Script *script = host_of(L);
    update_metrics(L, &script->measures, script->sim);
    host_charge_query(L, 100 + sim_now(script->sim) / SIM_SEC * 10, STEPS_MAX / 4 / HOSTS_MAX);
    RunPosition position = live_replay_position_of(script->sim);
    lua_createtable(L, 0, 6);
    host_set_integer(L, "level", trace_header(sim_trace(script->sim))->level);
    host_set_integer(L, "default_level", script->defaults_to_level_1 ? 1 : 2);
    lua_pushboolean(L, sim_tells_lag(script->sim));
    lua_setfield(L, -2, "has_lag");
    host_set_integer(L, "time", position.time);
    host_set_integer(L, "events", position.events);
    host_set_integer(L, "commands", position.commands);
    return 1;
}

static void push_row(lua_State *L, const MetricsRow *row)
{
    lua_createtable(L, 0, 16);
    host_set_integer(L, "number", row->number);
    host_set_integer(L, "operations", row->operations);
    host_set_integer(L, "failed", row->failed);
    host_set_integer(L, "p50", row->p50);
    host_set_integer(L, "p99", row->p99);
    host_set_integer(L, "without_service", row->without_service);
    host_set_integer(L, "outage", row->outage);
    host_set_integer(L, "discarded", row->discarded);
    host_set_integer(L, "lag", row->lag);
#define COUNT(name) host_set_integer(L, #name, row->name);
    METRIC_COUNTS(COUNT)
#undef COUNT
}

/* core.measured(cluster number, from, to [, kind, number]) -> one row: of all clients, or of "client", "node" */
static int l_measured(lua_State *L)
{
    static const char *const kinds[] = {"all", "client", "node", NULL};
    Metrics *measure = measure_of(L, (uint32_t)luaL_checkinteger(L, 1));
    MetricKind kind = (MetricKind)luaL_checkoption(L, 4, "all", kinds);
    HostId host = kind == METRIC_ALL ? 0 : host_check_host(L, 5);
    MetricsRow row = metrics_row(measure, kind, host, host_check_span(L, 2), host_check_span(L, 3));
    push_row(L, &row);
    return 1;
}

/* core.measured_each(cluster number, from, to, kind) -> rows of "client", "node" or "slot"; slots by operations */
static int l_measured_each(lua_State *L)
{
    static const char *const kinds[] = {"all", "client", "node", "slot", NULL};
    Metrics *measure = measure_of(L, (uint32_t)luaL_checkinteger(L, 1));
    MetricKind kind = (MetricKind)luaL_checkoption(L, 4, NULL, kinds);
    MetricsRows *rows =
        &host_of(L)->measured; /* an error may jump, and this is freed all the same */
    metrics_table(measure, kind, host_check_span(L, 2), host_check_span(L, 3), rows);
    if (kind == METRIC_SLOT) metrics_sort_busiest(rows);
    lua_createtable(L, (int)rows->count, 0);
    for (uint32_t i = 0; i < rows->count; i++) {
        push_row(L, &rows->items[i]);
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    return 1;
}

/* core.measured_programs(cluster number, from, to) -> a row for each real client, with its name in `program` */
static int l_measured_programs(lua_State *L)
{
    const Metrics *measure = measure_of(L, (uint32_t)luaL_checkinteger(L, 1));
    SimTime from = host_check_span(L, 2), to = host_check_span(L, 3);
    lua_newtable(L);
    for (uint32_t i = 0; i < metrics_program_count(measure); i++) {
        uint32_t number;
        const char *name = metrics_program(measure, i, &number);
        MetricsRow row = metrics_row(measure, METRIC_CLIENT, number, from, to);
        push_row(L, &row);
        lua_pushstring(L, name);
        lua_setfield(L, -2, "program");
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    return 1;
}

/* core.measured_in_replay(cluster number, hosts, from, to, level, time, events, commands) -> the rows of the nodes by
 * host, and that of the cluster in `all`, as they would have been at that position of the run with that trace level */
static int l_measured_in_replay(lua_State *L)
{
    Script *script = host_of(L);
    Error err = {{0}};
    SimTime from = host_check_span(L, 3), to = host_check_span(L, 4);
    lua_Integer level = luaL_checkinteger(L, 5);
    luaL_argcheck(L, level == 1 || level == 2, 5, "no such level");
    RunPosition position = {host_check_span(L, 6), (uint64_t)luaL_checkinteger(L, 7),
                            (uint32_t)luaL_checkinteger(L, 8)};
    MeasuredReplay *measured = &script->replays[level - 1];
    if (live_replay_has_passed(&measured->replay, position)) release_replay(measured);
    if (!measured->replay.sim) {
        measured->replay = live_replay_begin(script->sim, (uint8_t)level);
        sim_tell_lag(measured->replay.sim);
    }
    if (!live_replay_advance(&measured->replay, script->sim, position, &err)) {
        release_replay(measured);
        return host_error(L, "measures: the run cannot be replayed: %s", err.text);
    }
    const Metrics *measure = update_metrics(L, &measured->measures, measured->replay.sim);
    metrics_table(measure, METRIC_NODE, from, to, &script->measured);
    lua_newtable(L);
    for (uint32_t i = 0; i < script->measured.count; i++) {
        push_row(L, &script->measured.items[i]);
        lua_rawseti(L, -2, script->measured.items[i].number);
    }
    MetricsRow all = metrics_row(measure, METRIC_ALL, 0, from, to);
    push_row(L, &all);
    lua_setfield(L, -2, "all");
    return 1;
}

const luaL_Reg core_measure_functions[] = {{"measured_in_replay", l_measured_in_replay},
                                           {"measured_programs", l_measured_programs},
                                           {"measure", l_measure},
                                           {"measured", l_measured},
                                           {"measured_each", l_measured_each},
                                           {NULL, NULL}};
