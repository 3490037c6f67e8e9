/* skip_fault.c -- This file applies a ScriptVariation: it omits faults, and changes settings (docs/howto/sweeps.md).
 *
 * The script goes on as if it had caused the fault, so the commands that undo it are omitted too. A network rule needs
 * no such care, because the removal of an unknown rule has no effect. */
#include "lua/host/host.h"

#include "sim/world/injection.h"

#include <stdio.h>
#include <string.h>

bool script_variation_add(ScriptVariation *variation, ScriptSkippedFault fault,
                          const char *directive)
{
    size_t used = strlen(variation->conf), room = sizeof(variation->conf) - used;
    if (variation->fault_count == ARRAY_LENGTH(variation->faults) || strlen(directive) + 2 > room)
        return false;
    if (fault.is_on) variation->faults[variation->fault_count++] = fault;
    if (strcmp(directive, SCRIPT_REFRESH_OPTION) == 0) variation->refreshes_maps = true;
    else if (directive[0]) snprintf(variation->conf + used, room, "%s\n", directive);
    return true;
}

bool script_variation_is_empty(const ScriptVariation *variation)
{
    return variation->fault_count == 0 && !variation->conf[0] && !variation->refreshes_maps;
}

void script_exempt_action(Script *script, uint32_t count)
{
    script->exemptions = count;
}

static void note_variation(Script *script)
{
    script->change.is_branch = true;
    host_note_change(script);
}

Slice host_varied_conf(lua_State *L, int arg)
{
    Script *script = host_of(L);
    if (!script->options.variation.conf[0]) return host_text(L, arg);
    lua_pushfstring(L, "%s\n%s", luaL_checkstring(L, arg), script->options.variation.conf);
    lua_replace(L, arg);
    note_variation(script);
    return host_text(L, arg);
}

SimSpan host_varied_refresh(Script *script, SimSpan every)
{
    if (!script->options.variation.refreshes_maps || (every > 0 && every <= SCRIPT_REFRESH_PERIOD))
        return every;
    note_variation(script);
    return SCRIPT_REFRESH_PERIOD;
}

/* --- faults --- */

ScriptSkippedFault script_omission_of(const FaultInjection *injection)
{
    ScriptSkippedFault omission = {true, injection->kind, injection->host, .time = injection->time};
    if (injection->fault->kind == FAULT_EXIT) bitset_add(omission.stopped, injection->fault->host);
    return omission;
}

/* Returns whether the omission applies to commands of this moment. An exit in an operation, such as a rolling restart,
 * is planned, and so is not among the faults of any time. */
static bool is_due(const Script *script, const ScriptSkippedFault *fault, FaultKind kind)
{
    if (fault->time != SCRIPT_ANY_TIME) return fault->time == sim_now(script->sim);
    return kind != FAULT_EXIT || script->current >= script->tasks.count ||
           script->tasks.items[script->current].operations == 0;
}

/* Returns whether the variation omits the fault that the command starts. If so, remembers that for its end. */
static bool omits_start(Script *script, const Command *command, FaultKind kind)
{
    ScriptVariation *variation = &script->options.variation;
    for (uint32_t i = script->exemptions; i < variation->fault_count; i++) {
        ScriptSkippedFault *fault = &variation->faults[i];
        bool is_any = fault->kind == SCRIPT_ANY_FAULT;
        if (!fault->is_on || !is_due(script, fault, kind) ||
            (!is_any && (fault->kind != command->kind || fault->host != command->host)))
            continue;
        fault->is_on = is_any;
        if (kind < FAULT_NETWORK && command->host != HOST_NONE)
            bitset_add(kind == FAULT_EXIT ? fault->stopped : script->omitted_faults[kind],
                       command->host);
        note_variation(script);
        return true;
    }
    return false;
}

/* Returns whether the host would be down now but for an omission. With `ends`, that holds for the last time. */
static bool has_omitted_exit(Script *script, HostId host, bool ends)
{
    SimTime now = sim_now(script->sim);
    bool is_omitted = false;
    for (uint32_t i = script->exemptions; i < script->options.variation.fault_count; i++) {
        ScriptSkippedFault *fault = &script->options.variation.faults[i];
        bool has_begun = fault->time == SCRIPT_ANY_TIME || now >= fault->time;
        if (!has_begun || (fault->expires > 0 && now > fault->expires)) continue;
        is_omitted |= bitset_has(fault->stopped, host);
        if (ends) bitset_remove(fault->stopped, host);
    }
    return is_omitted;
}

bool host_skips_fault(Script *script, const Command *command)
{
    if (script->options.variation.fault_count == 0) return false;
    FaultEffect effect = injection_effect(script->sim, command);
    HostId host = command->host;
    if (effect.kind == FAULT_NONE) return false;
    if (effect.starts && omits_start(script, command, effect.kind)) return true;
    if (effect.kind >= FAULT_NETWORK || host >= sim_host_count(script->sim)) return false;
    uint64_t *omitted = script->omitted_faults[effect.kind];
    uint64_t *real = script->real_faults[effect.kind];
    if (effect.starts) {
        bitset_add(real, host);
        return false;
    }
    /* Another fault of the same kind must still be undone, and a process can also have exited by itself. */
    if (effect.kind == FAULT_EXIT)
        return sim_host_status(script->sim, host) != PROCESS_DEAD &&
               has_omitted_exit(script, host, command->kind == CMD_START);
    bool is_skipped = bitset_has(omitted, host) && !bitset_has(real, host);
    bitset_remove(real, host);
    bitset_remove(omitted, host);
    return is_skipped;
}

bool host_skips_restart(Script *script, HostId host)
{
    bool is_alive = sim_host_status(script->sim, host) != PROCESS_DEAD;
    if (is_alive) omits_start(script, &(Command){.kind = CMD_KILL, .host = host}, FAULT_EXIT);
    return has_omitted_exit(script, host, true) && is_alive;
}

bool host_submit_instead(Script *script, const Command *skipped, uint32_t *number, Error *err)
{
    CommandKind kind = skipped->kind;
    if (kind != CMD_CALL && kind != CMD_CONN_CALL && kind != CMD_CLIENT_CALL) return true;
    Command ping = *skipped;
    ping.text = slice_of("PING");
    return sim_submit(script->sim, &ping, number, err);
}
