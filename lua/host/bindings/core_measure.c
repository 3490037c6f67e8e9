/* core_measure.c -- the part of `core` about the measures of a run (sim/analysis/metrics/metrics.h). */
#include "lua/host/host.h"

#include "sim/world/audit/audit.h"

#include <string.h>

static Metrics *measure_of(lua_State *L, uint32_t cluster)
{
    Script *script = host_of(L);
    while (script->measures.count <= cluster) array_push(NULL, &script->measures, metrics_create());
    return script->measures.items[cluster];
}

/* core.measure(cluster number [, hosts]) -> the level of the trace, and whether it tells lag. Brings its
 * measures up to now; of what is new only the records of these nodes and clients count. */
static int l_measure(lua_State *L)
{
    uint64_t hosts[BITSET_WORDS_HOSTS];
    const Trace *trace = sim_trace(host_of(L)->sim);
    Metrics *measure = measure_of(L, (uint32_t)luaL_checkinteger(L, 1));
    bool is_one = host_check_cluster(L, 2, hosts);
    metrics_limit(measure, is_one ? hosts : NULL);
    sim_audit_flush(host_of(L)->sim);
    metrics_read(measure, trace);
    host_charge_query(L, 100 + sim_now(host_of(L)->sim) / SIM_SEC * 10, STEPS_MAX / 4 / HOSTS_MAX);
    lua_pushinteger(L, trace_header(trace)->level);
    lua_pushboolean(L, sim_tells_lag(host_of(L)->sim));
    return 2;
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

const luaL_Reg core_measure_functions[] = {{"measured_programs", l_measured_programs},
                                           {"measure", l_measure},
                                           {"measured", l_measured},
                                           {"measured_each", l_measured_each},
                                           {NULL, NULL}};
