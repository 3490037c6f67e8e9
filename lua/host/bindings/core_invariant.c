/* core_invariant.c -- the part of `core` for what must hold all the time: has anything happened that could have
 * changed it, which rules of the protocol are broken, and what happened last to the nodes concerned. */
#include "lua/host/host.h"

#include "sim/analysis/check/check.h"
#include "sim/trace/fault.h"
#include "sim/trace/record.h"
#include "sim/trace/narration/told.h"
#include "sim/trace/state/state.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define EVIDENCE   6     /* records that are told of a violation */
#define LOOKS_BACK 20000 /* so many records are searched for them */

/* What nodes and faults do. What clients ask, and what a node believes of another one, is left out. */
static bool is_deed(const TraceRecord *record)
{
    static const TraceType types[] = {
        TRACE_IDENTIFIED,       TRACE_FAILED,          TRACE_FAIL_HEARD,   TRACE_CLEARED,
        TRACE_ELECTION_STARTED, TRACE_ELECTION_WON,    TRACE_VOTE_GRANTED, TRACE_ROLE_CHANGED,
        TRACE_SLOTS_MOVED,      TRACE_EPOCH_COLLISION, TRACE_EPOCH_BUMPED, TRACE_ELECTION_EXPIRED};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++)
        if (types[i] == record->type) return true;
    return fault_changes(record);
}

/* What clients ask and get comes thousands of times a second, and the script's own words change nothing. */
static bool is_traffic(TraceType type)
{
    static const TraceType types[] = {
        TRACE_CALL_SENT,   TRACE_CALL_REPLIED,   TRACE_REQUEST_SENT, TRACE_REQUEST_ENDED,
        TRACE_WRITE_ENDED, TRACE_READ_ENDED,     TRACE_WRITES_ENDED, TRACE_REDIRECTED,
        TRACE_CLIENT_MAP,  TRACE_CONN_OPENED,    TRACE_CONN_ENDED,   TRACE_LOGGED,
        TRACE_SAY,         TRACE_STEP,           TRACE_TITLE,        TRACE_EXPECT,
        TRACE_REPORT,      TRACE_REPLICA_BEHIND, TRACE_REAL_REPLIES, TRACE_TERMINAL};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++)
        if (types[i] == type) return true;
    return trace_type_level(type) > 1 || trace_type_is_watched(type);
}

/* core.news(seq) -> the last record, and whether one behind `seq` is more than a request of a client */
static int l_news(lua_State *L)
{
    const Trace *trace = sim_trace(host_of(L)->sim);
    uint64_t seq = (uint64_t)luaL_checkinteger(L, 1), last = trace_count(trace);
    bool is_notable = trace_header(trace)->level == 0; /* who knows: little is recorded */
    for (seq++; seq <= last && !is_notable; seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        is_notable = !is_traffic((TraceType)record.type);
    }
    lua_pushinteger(L, (lua_Integer)last);
    lua_pushboolean(L, is_notable);
    return 2;
}

/* --- the rules of the protocol --- */

/* core.protocol() -> the names of the rules that are watched, and what each says */
static int l_protocol(lua_State *L)
{
    lua_newtable(L);
    lua_newtable(L);
    for (int rule = 0; rule < CHECK_RULE_COUNT; rule++) {
        lua_pushstring(L, check_rule_name((CheckRule)rule));
        lua_rawseti(L, -3, rule + 1);
        lua_pushstring(L, check_rule_what((CheckRule)rule));
        lua_rawseti(L, -2, rule + 1);
    }
    return 2;
}

/* core.broken(number of a rule) -> nothing while it holds; else how it was broken first: a sentence, the record, and
 * the one that it contradicts, or 0 */
static int l_broken(lua_State *L)
{
    Script *script = host_of(L);
    lua_Integer rule = luaL_checkinteger(L, 1);
    luaL_argcheck(L, rule >= 1 && rule <= CHECK_RULE_COUNT, 1, "no such rule");
    if (trace_header(sim_trace(script->sim))->level == 0)
        return host_error(
            L, "invariant: trace level 0 does not record protocol decisions; run with --level 1");
    if (!script->check) script->check = check_create();
    check_trace(script->check, sim_trace(script->sim));
    CheckFinding finding = check_finding(script->check, (CheckRule)(rule - 1));
    if (finding.seq == 0) return 0;
    lua_pushlstring(L, finding.text, finding.size);
    lua_pushinteger(L, (lua_Integer)finding.seq);
    lua_pushinteger(L, (lua_Integer)finding.earlier);
    return 3;
}

/* --- the records that prove it --- */

typedef struct Evidence {
    const Trace *trace;
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* whom it concerns */
    uint64_t seqs[EVIDENCE];            /* the latest first */
    uint32_t count;
} Evidence;

static void add_record(Evidence *evidence, uint64_t seq)
{
    for (uint32_t i = 0; i < evidence->count; i++)
        if (evidence->seqs[i] == seq) return;
    if (evidence->count < EVIDENCE) evidence->seqs[evidence->count++] = seq;
}

static void add_concerned(Evidence *evidence, uint64_t seq)
{
    TraceRecord record;
    if (seq == 0 || seq > trace_count(evidence->trace)) return;
    trace_get(evidence->trace, seq, &record);
    if (record.host != HOST_NONE) bitset_add(evidence->hosts, record.host);
}

/* Cuts of the network concern everybody. */
static void find_last_deeds(Evidence *evidence, uint64_t last)
{
    uint64_t least = last > LOOKS_BACK ? last - LOOKS_BACK : 0;
    for (uint64_t seq = last; seq > least && evidence->count < EVIDENCE; seq--) {
        TraceRecord record;
        trace_get(evidence->trace, seq, &record);
        if (!is_deed(&record)) continue;
        if (record.host == HOST_NONE || bitset_has(evidence->hosts, record.host))
            add_record(evidence, seq);
    }
}

static int compare_seqs(const void *a, const void *b)
{
    uint64_t one = *(const uint64_t *)a, other = *(const uint64_t *)b;
    return one < other ? -1 : one > other;
}

static void write_records(Evidence *evidence, uint64_t last, Text *out)
{
    TraceState state;
    state_init(&state, NULL);
    trace_state_at(evidence->trace, last, &state);
    qsort(evidence->seqs, evidence->count, sizeof(evidence->seqs[0]), compare_seqs);
    for (uint32_t i = 0; i < evidence->count; i++) {
        TraceRecord record;
        trace_get(evidence->trace, evidence->seqs[i], &record);
        if (i > 0) text_append(out, "\n");
        trace_record_text(&record, &state, out);
    }
    state_deinit(&state);
}

/* core.evidence(from, to, earlier) -> lines: what happened last to those who acted in the records from `from` to `to`.
 * `earlier` is told in any case, if it is not 0. */
static int l_evidence(lua_State *L)
{
    Evidence evidence = {.trace = sim_trace(host_of(L)->sim)};
    uint64_t from = (uint64_t)luaL_checkinteger(L, 1), to = (uint64_t)luaL_checkinteger(L, 2);
    uint64_t earlier = (uint64_t)luaL_checkinteger(L, 3);
    Text *text = host_scratch(L);
    for (uint64_t seq = from; seq <= to; seq++) {
        TraceRecord record;
        trace_get(evidence.trace, seq, &record);
        if (from == to || is_deed(&record)) add_concerned(&evidence, seq);
    }
    if (from == to) add_record(&evidence, to);
    if (earlier > 0) add_concerned(&evidence, earlier);
    if (earlier > 0) add_record(&evidence, earlier);
    find_last_deeds(&evidence, to);
    write_records(&evidence, to, text);
    lua_pushlstring(L, text_chars(text), text->size);
    return 1;
}

const luaL_Reg core_invariant_functions[] = {{"news", l_news},
                                             {"protocol", l_protocol},
                                             {"broken", l_broken},
                                             {"evidence", l_evidence},
                                             {NULL, NULL}};
