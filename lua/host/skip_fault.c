/* skip_fault.c -- a fault that this future does not have (docs/howto/branches.md): its script may cause it, and
 * nothing happens.
 *
 * The script goes on as if it had: what it does to mend the fault must not break anything either. */
#include "lua/host/host.h"

static bool is_the_fault(const Script *script, const Command *command)
{
    const ScriptSkippedFault *spared = &script->options.spared;
    bool is_there = command->kind == CMD_RULE_ADD || command->host == spared->host;
    return !script->is_spared && command->kind == spared->kind && is_there &&
           sim_now(script->sim) == spared->time;
}

/* Only a process that is down takes these. restart() kills one that runs. */
static bool is_for_the_dead(CommandKind kind)
{
    return kind == CMD_START || kind == CMD_KILL || kind == CMD_WIPE || kind == CMD_MOVE ||
           kind == CMD_WRITE_NODES || kind == CMD_WRITE_CONF || kind == CMD_DELETE_DATA;
}

/* Does it mend what never broke? A node that somebody has killed meanwhile is really down. */
static bool mends_nothing(Script *script, const Command *command)
{
    const ScriptSkippedFault *spared = &script->options.spared;
    if (!script->is_spared) return false;
    if (spared->kind == CMD_RULE_ADD)
        return command->kind == CMD_RULE_REMOVE && command->u.rule.id == script->spared_rule;
    if (command->host != spared->host) return false;
    ProcessStatus status = sim_host_status(script->sim, spared->host);
    if (spared->kind == CMD_FREEZE) return command->kind == CMD_THAW && status != PROCESS_IS_FROZEN;
    if (spared->kind != CMD_KILL || script->is_mended || !is_for_the_dead(command->kind))
        return false;
    script->is_mended = command->kind == CMD_START || status == PROCESS_DEAD;
    return status != PROCESS_DEAD;
}

bool host_skips_fault(Script *script, const Command *command)
{
    if (!script->options.spared.is_on) return false;
    if (mends_nothing(script, command)) return true;
    if (!is_the_fault(script, command)) return false;
    script->is_spared = script->change.is_branch = true;
    host_note_change(script);
    if (command->kind == CMD_RULE_ADD) script->spared_rule = command->u.rule.id;
    return true;
}
