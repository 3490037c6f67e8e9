/* command_to_lua.c -- the Lua line that does the same as a command, for what people do by mouse. */
#include "lua/host/host.h"

#include "lua/codegen/line.h"
#include "sim/base/bitset.h"

/* What the script calls things. */
static LineNames names_of(const Script *script)
{
    return (LineNames){script->sim, NULL, script->cluster_name, script->cluster_hosts,
                       !script_has_real_machine(script)};
}

bool script_has_real_machine(const Script *script)
{
    return script->options.real_ip != 0 || script->has_real_machine;
}

void script_command_lua(const Script *script, const Command *command, Text *out)
{
    LineNames names = names_of(script);
    line_of_command(&names, command, out);
}

void script_host_lua(const Script *script, HostId host, Text *out)
{
    LineNames names = names_of(script);
    line_host(&names, host, out);
}

/* --- slots that are given to a node --- */

#define MOVE_TIME (10 * SIM_SEC) /* a move by hand takes about so long, so that it can be seen */
#define MOVE_COMMANDS 8u         /* of redis-cli for a slot with few keys */
#define PACE_MAX      500u       /* ms before each command */

/* 1, 2, 5, 10, ... ms: numbers that look chosen. */
static uint32_t move_pace(uint32_t slots)
{
    static const uint32_t steps[] = {PACE_MAX, 200, 100, 50, 20, 10, 5, 2};
    uint64_t room = MOVE_TIME / SIM_MS / (slots * MOVE_COMMANDS);
    for (size_t i = 0; i < ARRAY_LENGTH(steps); i++) {
        if (steps[i] <= room) return steps[i];
    }
    return 1;
}

void script_cluster_lua(const Script *script, HostId host, Text *out)
{
    LineNames names = names_of(script);
    if (script->cluster_name[0] && bitset_has(script->cluster_hosts, host)) {
        text_append(out, "%s", script->cluster_name);
        return;
    }
    text_append(out, "cluster { nodes = { ");
    line_host(&names, host, out);
    text_append(out, " } }");
}

void script_operation_lua(const Script *script, const char *method, Text *out)
{
    script_cluster_lua(script, (HostId)bitset_next(script->cluster_hosts, HOSTS_MAX - 1, 0), out);
    text_append(out, ":operation():%s()", method);
}

void script_move_lua(const Script *script, const ScriptMove *move, Text *out)
{
    LineNames names = names_of(script);
    uint32_t slots = (uint32_t)move->last - move->first + 1;
    script_cluster_lua(script, move->to, out);
    if (slots == 1) text_append(out, ":move_slot(%u, ", move->first);
    else text_append(out, ":reshard { slots = \"%u-%u\", to = ", move->first, move->last);
    line_host(&names, move->to, out);
    text_append(out, ", %space = \"%ums\", %sbackground = true }%s", slots == 1 ? "{ " : "",
                move_pace(slots), slots == 1 ? "pipeline = 1, " : "", slots == 1 ? ")" : "");
}
