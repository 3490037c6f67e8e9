/* try.c -- This file plays a learner's try on a branch (try.h), and has the C functions behind lua/api/turns.lua. */
#include "lua/host/try.h"

#include "lua/host/host.h"
#include "sim/trace/record.h"

#include <stdio.h>

Script *script_branch(const Script *script, ScriptTry attempt, Error *err)
{
    ScriptOptions options = script->options;
    options.attempt = attempt;
    return script_create(script->name, text_chars(&script->source), script->source.size, &options,
                         err);
}

void script_set_try(Script *branch, ScriptTry attempt)
{
    branch->options.attempt = attempt;
}

uint64_t script_verdict(const Script *branch)
{
    return branch->verdict;
}

ScriptTry script_try_of(uint32_t turn, const char *value)
{
    ScriptTry attempt = {.turn = turn};
    snprintf(attempt.value, sizeof(attempt.value), "%s", value);
    return attempt;
}

bool script_try(const Script *script, ScriptTry attempt, bool *has_won, Text *sentence, Error *err)
{
    Script *branch = script_branch(script, attempt, err);
    if (!branch) return false;
    bool ok = script_run(branch, TRY_TIME_MAX, err) != SCRIPT_FAILED;
    if (ok && branch->verdict == 0)
        ok = error_set(err, "%s: the try %s has reached no verdict", script->name, attempt.value);
    if (ok) {
        TraceRecord record;
        trace_get(sim_trace(branch->sim), branch->verdict, &record);
        *has_won = record.u.VERDICT.won;
        text_append_bytes(sentence, record.u.VERDICT.text.chars, record.u.VERDICT.text.size);
    }
    script_destroy(branch);
    return ok;
}

/* core.tried(turn) -> the value that the learner chose, if this run is the branch that plays a try at that turn */
static int l_tried(lua_State *L)
{
    const ScriptTry *attempt = &host_of(L)->options.attempt;
    if (luaL_checkinteger(L, 1) != attempt->turn) return 0;
    lua_pushstring(L, attempt->value);
    return 1;
}

/* core.is_try() -> whether this run is a branch that plays a learner's try */
static int l_is_try(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->options.attempt.turn > 0);
    return 1;
}

/* core.end_try(): ends a learner's try, whose result is in the trace's last record; the calling task never resumes */
static int l_end_try(lua_State *L)
{
    Script *script = host_of(L);
    script->verdict = trace_count(sim_trace(script->sim));
    return host_wait(L, WAIT_TIME, SIM_TIME_MAX, 0);
}

/* core.try(turn, value) -> has_won, sentence: plays a learner's try on a branch, and returns its verdict */
static int l_try(lua_State *L)
{
    ScriptTry attempt = script_try_of((uint32_t)luaL_checkinteger(L, 1), luaL_checkstring(L, 2));
    Text *sentence = host_scratch(L);
    Error err = {{0}};
    bool has_won = false;
    if (!script_try(host_of(L), attempt, &has_won, sentence, &err))
        return host_error(L, "the try %s failed: %s", attempt.value, err.text);
    lua_pushboolean(L, has_won);
    lua_pushlstring(L, text_chars(sentence), sentence->size);
    return 2;
}

const luaL_Reg core_try_functions[] = {
    {"tried", l_tried}, {"is_try", l_is_try}, {"end_try", l_end_try}, {"try", l_try}, {NULL, NULL}};
