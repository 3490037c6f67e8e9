/* core_event.c -- the part of `core` about events: records of the trace, for on(...). */
#include "lua/host/host.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/narration/told.h"
#include "sim/world/query/details.h"

#include <string.h>

/* Records of level 2 come thousands of times a second and say nothing that a script could not read;
 * of messages the rare ones are worth waiting for (event_concerns). */
static bool is_offered(TraceType type)
{
    if (trace_type_is_watched(type) || type == TRACE_REPORTS_CHANGED) return false;
    return trace_type_level(type) < 2 || type == TRACE_MSG_SENT || type == TRACE_MSG_RECEIVED;
}

bool event_concerns(const Script *script, const TraceRecord *record)
{
    /* A trace of level 2 lacks this record, so it must not appear only because a command has lowered the level. */
    if (record->type == TRACE_REPLICA_BEHIND) return script->defaults_to_level_1;
    if (record->type == TRACE_MSG_SENT) return record->u.MSG_SENT.rare;
    if (record->type != TRACE_MSG_RECEIVED) return true;
    MsgKind kind = record->u.MSG_RECEIVED.kind;
    return kind != MSG_PING && kind != MSG_PONG && kind != MSG_REPL;
}

/* core.types() -> list of the names of the record types that on() takes */
static int l_types(lua_State *L)
{
    lua_Integer count = 0;
    lua_newtable(L);
    for (int type = 0; type < TRACE_TYPE_COUNT; type++) {
        if (!is_offered((TraceType)type)) continue;
        lua_pushstring(L, trace_type_name((TraceType)type));
        lua_rawseti(L, -2, ++count);
    }
    return 1;
}

/* core.on(type name, fn) -> number for core.off; nil when there is no such type. fn(seq) runs as a
 * process for each record of that type that is written from now on. */
static int l_on(lua_State *L)
{
    Script *script = host_of(L);
    const char *name = luaL_checkstring(L, 1);
    luaL_checktype(L, 2, LUA_TFUNCTION);
    for (int type = 0; type < TRACE_TYPE_COUNT; type++) {
        if (!is_offered((TraceType)type) || strcmp(trace_type_name((TraceType)type), name) != 0)
            continue;
        if (script->options.has_level && script->options.level == 0 &&
            trace_type_level((TraceType)type) > 0)
            return host_error(L,
                              "on: trace level 0 does not record this event; run with --level 1");
        lua_settop(L, 2);
        Handler handler = {.type = (TraceType)type,
                           .function = luaL_ref(L, LUA_REGISTRYINDEX),
                           .after = trace_count(sim_trace(script->sim)),
                           .number = ++script->handlers_made,
                           .line = host_line(L)};
        array_push(NULL, &script->handlers, handler);
        lua_pushinteger(L, handler.number);
        return 1;
    }
    return 0;
}

/* core.off(number): that handler is called no more */
static int l_off(lua_State *L)
{
    Script *script = host_of(L);
    lua_Integer number = luaL_checkinteger(L, 1);
    for (uint32_t i = 0; i < script->handlers.count; i++) {
        if (script->handlers.items[i].number != number) continue;
        luaL_unref(L, LUA_REGISTRYINDEX, script->handlers.items[i].function);
        array_remove(&script->handlers, i);
        break;
    }
    return 0;
}

/* --- a record as a table: one function for each kind of field --- */

/* Hosts and durations go into tables of their own, {name = number}, which lua/api turns into
 * nodes and durations. */
static void set_in(lua_State *L, const char *table, const char *name, uint64_t value)
{
    if (lua_getfield(L, -1, table) != LUA_TTABLE) {
        lua_pop(L, 1);
        lua_newtable(L);
        lua_pushvalue(L, -1);
        lua_setfield(L, -3, table);
    }
    host_set_integer(L, name, value);
    lua_pop(L, 1);
}

static void set_host(lua_State *L, const char *name, HostId host)
{
    if (host != HOST_NONE) set_in(L, "hosts", name, host);
}

static void set_node(lua_State *L, const char *name, NodeId node)
{
    if (node != NODE_NONE) set_host(L, name, sim_node_host(host_of(L)->sim, node));
}

static void set_flags(lua_State *L, const char *name, uint16_t flags)
{
    Text *text = host_scratch(L);
    trace_flags_text(flags, text);
    host_set_text(L, name, text_chars(text));
}

static void set_text(lua_State *L, const char *name, TraceText text)
{
    lua_pushlstring(L, text.chars, text.size);
    lua_setfield(L, -2, name);
}

#define SET_ADDR(L, name, value)  host_set_integer(L, name, value)
#define SET_HOST(L, name, value)  set_host(L, name, value)
#define SET_NODE(L, name, value)  set_node(L, name, value)
#define SET_SLOTS(L, name, value) host_set_integer(L, name, sim_slot_count(host_of(L)->sim, value))
#define SET_BOOL(L, name, value)  (lua_pushboolean(L, value), lua_setfield(L, -2, name))
#define SET_U8(L, name, value)    host_set_integer(L, name, value)
#define SET_U16(L, name, value)   host_set_integer(L, name, value)
#define SET_U32(L, name, value)   host_set_integer(L, name, value)
#define SET_U64(L, name, value)   host_set_integer(L, name, value)
#define SET_EPOCH(L, name, value) host_set_integer(L, name, value)
#define SET_FLAGS(L, name, value) set_flags(L, name, value)
#define SET_TIME(L, name, value)  set_in(L, "spans", name, value)
#define SET_SPAN(L, name, value)  set_in(L, "spans", name, value)
#define SET_TEXT(L, name, value)  set_text(L, name, value)
#define SET_ENUM_EXIT(L, name, value)     host_set_text(L, name, exit_word(value))
#define SET_ENUM_MSG(L, name, value)      host_set_text(L, name, msg_word(value))
#define SET_ENUM_LOST(L, name, value)     host_set_text(L, name, lost_word(value))
#define SET_ENUM_STATE(L, name, value)    host_set_text(L, name, state_word(value))
#define SET_ENUM_REPL(L, name, value)     host_set_text(L, name, repl_word(value))
#define SET_ENUM_LINK(L, name, value)     host_set_text(L, name, plink_word(value))
#define SET_ENUM_CLEAR(L, name, value)    host_set_text(L, name, clear_word(value))
#define SET_ENUM_ELECT(L, name, value)    host_set_text(L, name, elect_word(value))
#define SET_ENUM_VOTE(L, name, value)     host_set_text(L, name, vote_word(value))
#define SET_ENUM_ROLE(L, name, value)     host_set_text(L, name, role_word(value))
#define SET_ENUM_HANGUP(L, name, value)   host_set_text(L, name, hangup_word(value))
#define SET_ENUM_WRITE(L, name, value)    host_set_text(L, name, write_word(value))
#define SET_ENUM_PICTURE(L, name, value)  host_set_text(L, name, picture_word(value))
#define SET_ENUM_ATOMIC(L, name, value)   host_set_text(L, name, atomic_word(value))
#define SET_ENUM_FIGURE(L, name, value)   host_set_text(L, name, figure_word(value))
#define SET_ENUM_KEY(L, name, value)      host_set_text(L, name, key_change_word(value))
#define SET_ENUM_DECISION(L, name, value) host_set_text(L, name, decision_word(value))
#define SET_ENUM_REASON(L, name, value)   host_set_text(L, name, reason_word(value))
#define SET_ENUM_READ(L, name, value)     host_set_text(L, name, read_end_word(value))

/* One function per row of the table: its fields into the Lua table on top. */
#define F(kind, name) SET_##kind(L, #name, payload->name);
#define TRACE_EVENT(NAME, level, fields)                                                           \
    static void set_##NAME(lua_State *L, const Trace##NAME *payload)                               \
    {                                                                                              \
        (void)L;                                                                                   \
        (void)payload;                                                                             \
        fields                                                                                     \
    }
/* clang-format off */
#include "sim/trace/trace_events.def"
/* clang-format on */
#undef TRACE_EVENT
#undef F

static void set_fields(lua_State *L, const TraceRecord *record)
{
    switch ((TraceType)record->type) {
#define TRACE_EVENT(NAME, level, fields)                                                           \
    case TRACE_##NAME: set_##NAME(L, &record->u.NAME); break;
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
    case TRACE_TYPE_COUNT: break;
    }
}

/* core.event_fields(type name) -> {name = true, ...}, node among them */
static int l_fields(lua_State *L)
{
    static const struct {
        const char *type, *names;
    } rows[] = {
#define F(kind, name)                    #name " "
#define TRACE_EVENT(NAME, level, fields) {#NAME, "node " fields},
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
#undef F
    };
    const char *type = luaL_checkstring(L, 1);
    lua_newtable(L);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (strcmp(rows[i].type, type) != 0) continue;
        for (const char *at = rows[i].names; *at != '\0'; at += strcspn(at, " ") + 1) {
            lua_pushlstring(L, at, strcspn(at, " "));
            lua_pushboolean(L, true);
            lua_rawset(L, -3);
        }
    }
    return 1;
}

/* The record whose number is the first argument. */
static void read_record(lua_State *L, TraceRecord *record)
{
    const Trace *trace = sim_trace(host_of(L)->sim);
    lua_Integer seq = luaL_checkinteger(L, 1);
    luaL_argcheck(L, seq >= 1 && seq <= (lua_Integer)trace_count(trace), 1, "no such record");
    trace_get(trace, (uint64_t)seq, record);
}

/* core.record(seq, peer, reporter) -> {type, text, host, hosts = {peer = 3, ...}, spans = {time = ns, ...}, and the
 * other fields by their names in docs/reference/trace.md}. The two nodes choose one report of a REPORTS_CHANGED. */
static int l_record(lua_State *L)
{
    TraceRecord record;
    read_record(L, &record);
    if (record.type == TRACE_REPORTS_CHANGED) {
        Report report = {(NodeId)luaL_checkinteger(L, 2), (NodeId)luaL_checkinteger(L, 3)};
        record = report_change_single(&record, record.u.REPORTS_CHANGED.added, report);
    }
    lua_createtable(L, 0, 8);
    set_fields(L, &record);
    const char *reason_id = record_reason_id(&record);
    if (reason_id) host_set_text(L, "reason_id", reason_id);
    set_in(L, "spans", "time", record.time);
    host_set_text(L, "type", trace_type_name((TraceType)record.type));
    if (record.host != HOST_NONE) host_set_integer(L, "host", record.host);
    return 1;
}

/* core.records({TYPE = true, ...}) -> the numbers of all records of these types so far */
static int l_records(lua_State *L)
{
    const Trace *trace = sim_trace(host_of(L)->sim);
    bool is_wanted[TRACE_TYPE_COUNT];
    lua_Integer count = 0;
    for (int type = 0; type < TRACE_TYPE_COUNT; type++) {
        is_wanted[type] = lua_getfield(L, 1, trace_type_name((TraceType)type)) != LUA_TNIL;
        lua_pop(L, 1);
    }
    lua_newtable(L);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (!is_wanted[record.type]) continue;
        lua_pushinteger(L, (lua_Integer)seq);
        lua_rawseti(L, -2, ++count);
    }
    return 1;
}

/* core.record_has_slot(seq, slot), for a PEER_SLOTS or an ATOMIC_MIGRATION */
static int l_record_has_slot(lua_State *L)
{
    TraceRecord record;
    lua_Integer slot = luaL_checkinteger(L, 2);
    luaL_argcheck(L, slot >= 0 && slot < SLOT_COUNT, 2, "not a slot");
    read_record(L, &record);
    SlotsId slots = SLOTS_EMPTY;
    if (record.type == TRACE_PEER_SLOTS) slots = record.u.PEER_SLOTS.slots;
    if (record.type == TRACE_ATOMIC_MIGRATION) slots = record.u.ATOMIC_MIGRATION.slots;
    lua_pushboolean(L, sim_has_slot(host_of(L)->sim, slots, (uint16_t)slot));
    return 1;
}

/* core.unreplicated_setslot(why of an OPERATION_ENDED) -> the slot whose CLUSTER SETSLOT got NOREPLICAS, or false */
static int l_unreplicated_setslot(lua_State *L)
{
    StepFailure failure = steps_read_failure(trace_text(luaL_checkstring(L, 1)));
    if (failure.kind == STEP_FAILURE_SETSLOT_NO_REPLICAS) lua_pushinteger(L, failure.slot);
    else lua_pushboolean(L, false);
    return 1;
}

const luaL_Reg core_event_functions[] = {{"unreplicated_setslot", l_unreplicated_setslot},
                                         {"types", l_types},
                                         {"on", l_on},
                                         {"off", l_off},
                                         {"record", l_record},
                                         {"records", l_records},
                                         {"record_has_slot", l_record_has_slot},
                                         {"event_fields", l_fields},
                                         {NULL, NULL}};
