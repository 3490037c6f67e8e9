/* warnings.c -- This file collects the problems that do not end a script, such as a failed operation or a likely
 * mistake. Warnings are not part of the trace; `slotscope run` prints them. */
#include "lua/host/warnings.h"

#include "lua/host/host.h"
#include "lua/syntax/mistakes.h"

#include <stdio.h>
#include <string.h>

#define WARNINGS_MAX 100u /* per run; one more warning says that the rest are omitted */

static bool is_repeated(const Script *script, const ScriptWarning *warning)
{
    for (uint32_t i = 0; i < script->warnings.count; i++) {
        const ScriptWarning *earlier = &script->warnings.items[i];
        if (strcmp(earlier->summary.text, warning->summary.text) == 0 &&
            strcmp(earlier->reason.text, warning->reason.text) == 0)
            return true;
    }
    return false;
}

static void add(Script *script, ScriptWarning warning, int line, const char *summary,
                const char *reason)
{
    if (line > 0) error_set(&warning.summary, "%s:%d: warning: %s", script->name, line, summary);
    else error_set(&warning.summary, "%s: warning: %s", script->name, summary);
    error_set(&warning.problem, "%s", summary);
    error_set(&warning.reason, "%s", reason);
    warning.line = line > 0 ? (uint32_t)line : 0;
    if (script->warnings.count > WARNINGS_MAX) return;
    if (!script->by_hand && is_repeated(script, &warning)) return; /* user actions always warn */
    if (script->warnings.count == WARNINGS_MAX) {
        warning = (ScriptWarning){0};
        error_set(&warning.problem, "further warnings are omitted");
        error_set(&warning.summary, "%s: warning: %s", script->name, warning.problem.text);
        error_set(&warning.reason, "there are more than %u", WARNINGS_MAX);
    }
    warning.time = script->sim ? sim_now(script->sim) : 0;
    array_push(NULL, &script->warnings, warning);
}

void host_warn(Script *script, int line, const char *summary, const char *reason)
{
    add(script, (ScriptWarning){0}, line, summary, reason);
}

void warnings_check_source(Script *script)
{
    Mistakes found = {0};
    mistakes_find((Slice){text_chars(&script->source), script->source.size}, WARNINGS_MAX + 1,
                  &found);
    for (uint32_t i = 0; i < found.count; i++) {
        const Mistake *mistake = &found.items[i];
        host_warn(script, mistake->line, mistake->summary.text, mistake->remedy);
    }
    array_deinit(NULL, &found);
}

/* core.warn(line, summary, reason, is_logged, is_said): adds a warning about a line of the script. is_logged: the trace
 * already has the reason as an event. is_said: the script's narration has already shown the reason. */
static int l_warn(lua_State *L)
{
    Script *script = host_of(L);
    ScriptWarning warning = {.is_logged = lua_toboolean(L, 4), .is_said = lua_toboolean(L, 5)};
    int line = (int)luaL_checkinteger(L, 1);
    const char *summary = luaL_checkstring(L, 2);
    add(script, warning, line, summary, luaL_checkstring(L, 3));
    return 0;
}

/* core.caller() -> the number of the script's running line, or else of the line that spawned the running task */
static int l_caller(lua_State *L)
{
    lua_pushinteger(L, host_caller_line(L));
    return 1;
}

/* core.source() -> the text of the scenario */
static int l_source(lua_State *L)
{
    const Text *source = &host_of(L)->source;
    lua_pushlstring(L, text_chars(source), source->size);
    return 1;
}

void host_note_said(Script *script, const char *text)
{
    if (script->warnings.count == 0) return;
    ScriptWarning *last = &script->warnings.items[script->warnings.count - 1];
    if (strstr(text, last->reason.text)) last->is_said = true;
}

const ScriptWarning *script_warnings(const Script *script, uint32_t *count)
{
    *count = script->warnings.count;
    return script->warnings.items;
}

const luaL_Reg core_warnings_functions[] = {
    {"warn", l_warn}, {"caller", l_caller}, {"source", l_source}, {NULL, NULL}};
