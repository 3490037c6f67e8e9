/* script_lines.c -- dates the lines of a scenario while it runs; see script_lines.h. */
#include "lua/host/script_lines.h"

#include "lua/host/host.h"
#include "sim/trace/record.h"

#include <string.h>

#define LEVELS_MAX 40 /* the deepest call that is examined, so that recursion stays cheap */

static LineDate *date_of(Script *script, int line)
{
    while (script->dates.count <= (uint32_t)line)
        array_push(NULL, &script->dates, ((LineDate){.time = SIM_TIME_NEVER}));
    return &script->dates.items[line];
}

void host_date_lines(lua_State *L, const Command *command)
{
    Script *script = host_of(L);
    lua_Debug where;
    if (!script->options.dates_lines || (script->by_hand && !script->replay.is_acting)) return;
    bool has_failed = command && command->kind == CMD_NOTE &&
                      command->u.note.type == TRACE_EXPECT && !command->u.note.number;
    for (int level = 0; level < LEVELS_MAX && lua_getstack(L, level, &where); level++) {
        lua_getinfo(L, "Sl", &where);
        if (where.currentline <= 0 || strcmp(where.short_src, script->chunk) != 0) continue;
        LineDate *date = date_of(script, where.currentline);
        if (date->time == SIM_TIME_NEVER) date->time = sim_now(script->sim);
        date->has_failed_expectation |= has_failed;
    }
}

LineDate script_line_date(const Script *script, uint32_t line)
{
    return line < script->dates.count ? script->dates.items[line]
                                      : (LineDate){.time = SIM_TIME_NEVER};
}

SimTime script_main_ended_at(const Script *script)
{
    uint32_t count = script->visits.count;
    bool has_ended =
        count > 0 && script->visits.items[count - 1].line == 0 && script_line(script) == 0;
    return has_ended ? script->visits.items[count - 1].time : SIM_TIME_NEVER;
}
