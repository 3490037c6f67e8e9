/* change.c -- This file decides what a script does once the user has changed its cluster (docs/howto/sweeps.md).
 *
 * A change can make a script's statements false, so a script that then fails stops without an error. A lesson's
 * narration ends at once: on a branch the lesson continues silently, so that its reports can be compared; otherwise it
 * is paused. A pause does not stop periodic tasks (`every`) or operations in progress, such as a reshard. */
#include "lua/host/host.h"

#include "lua/host/replay_block.h"
#include "sim/commands/command.h"
#include "sim/trace/record.h"

#include <ctype.h>
#include <string.h>

/* --- what counts as a change --- */

static bool begins_with(Slice line, const char *words)
{
    size_t size = strlen(words);
    for (size_t i = 0; i < size; i++) {
        if (i == line.size || tolower((unsigned char)line.chars[i]) != words[i]) return false;
    }
    return true;
}

static bool is_changing_request(Slice line)
{
    static const char *const administration[] = {
        "cluster failover", "cluster reset", "cluster forget", "cluster meet",  "cluster replicate",
        "cluster add",      "cluster del",   "cluster set",    "cluster flush", "cluster bump",
        "cluster migrat",   "config set",    "client pause",   "client kill",   "replicaof",
        "slaveof",          "acl setuser",   "acl deluser",    "shutdown",      "debug"};
    for (size_t i = 0; i < ARRAY_LENGTH(administration); i++) {
        if (begins_with(line, administration[i])) return true;
    }
    Slice name = {line.chars, 0};
    while (name.size < line.size && line.chars[name.size] != ' ') name.size++;
    const CommandRow *row = command_find_any(name);
    return row && (row->flags & (CF_WRITE | CF_MAY_REPLICATE)) != 0;
}

bool script_is_change(const Command *command)
{
    static const CommandKind neutral[] = {CMD_NOTE,       CMD_WATCH,       CMD_RESEED,
                                          CMD_RULES,      CMD_CONNECT,     CMD_CLIENT_CONNECT,
                                          CMD_DISCONNECT, CMD_CALL_CANCEL, CMD_CLIENT_ADD};
    CommandKind kind = command->kind;
    if (kind == CMD_CALL || kind == CMD_CONN_CALL || kind == CMD_CLIENT_CALL)
        return is_changing_request(command->text);
    for (size_t i = 0; i < ARRAY_LENGTH(neutral); i++) {
        if (kind == neutral[i]) return false;
    }
    return true;
}

/* --- the end of the narration --- */

static void end_narration(Script *script, const char *sentence)
{
    Command command = {.kind = CMD_NOTE, .host = HOST_NONE, .text = slice_of(sentence)};
    command.u.note.type = TRACE_SAY;
    if (!script->change.is_silent)
        (void)sim_submit(script->sim, &command, NULL, NULL); /* a note is never refused */
    script->change.is_silent = true;
}

static void pause_lesson(Script *script, const char *sentence)
{
    end_narration(script, sentence);
    script->change.is_paused = true;
}

void host_note_change(Script *script)
{
    if (script->is_lab) return; /* in a lab, the learner is meant to change the cluster */
    script->change.has_happened = true;
    if (!script_has_beats(script)) return;
    if (script->change.is_branch)
        end_narration(script, "This branch differs from the lesson, so the narration stops here.");
    else pause_lesson(script, "The cluster was changed by hand, so the lesson stops here.");
}

void script_pause_at(Script *script, ScriptPause pause)
{
    script->options.pause = pause;
}

void host_check_pause(Script *script)
{
    const ScriptPause *pause = &script->options.pause;
    SimTime now = sim_now(script->sim);
    if (!pause->is_on || script->change.is_paused || now < pause->time) return;
    if (now > pause->time || trace_count(sim_trace(script->sim)) >= pause->seq)
        pause_lesson(script, "The lesson is paused, and the cluster runs on.");
}

bool host_is_paused(const Script *script, const Task *task)
{
    return script->change.is_paused && !task->by_hand && task->kind != TASK_BACKGROUND &&
           task->operations == 0;
}

bool host_omits_command(lua_State *L, const Command *command)
{
    Script *script = host_of(L);
    host_check_pause(script);
    if (script->change.is_paused && L != script->L &&
        host_is_paused(script, &script->tasks.items[script->current]))
        host_error(L, "the lesson is paused"); /* ends the coroutine; not reported as an error */
    if (command->kind != CMD_NOTE || !script->change.is_silent) return false;
    if (command->u.note.type == TRACE_TERMINAL) return false;
    bool is_result = command->u.note.type == TRACE_EXPECT || command->u.note.type == TRACE_REPORT;
    return script->change.is_paused || !is_result;
}

/* The author of a saved scenario must still learn of an error in it. */
static void warn_of_stop(Script *script, const Task *task)
{
    static const char summary[] = "the script stops here, after a replayed action";
    int line = host_line(task->thread);
    const char *reason = "error was called without a string";
    if (line == 0) line = task->line;
    if (lua_isstring(task->thread, -1))
        reason = host_after_place(script, lua_tostring(task->thread, -1), &line);
    host_warn(script, line, summary, reason);
    error_set(&script->replay.stop_warning, "%s:%d: warning: %s: %s", script->name, line, summary,
              reason);
}

const char *script_stop_warning(const Script *script)
{
    return script->replay.stop_warning.text[0] ? script->replay.stop_warning.text : NULL;
}

bool host_excuses_failure(Script *script, const Task *task)
{
    if (task->by_hand) return false;
    if (script->change.is_paused) return true;
    if (!script->change.has_happened || script->options.is_strict) return false;
    if (script->replay.is_used) warn_of_stop(script, task);
    script->change.has_stopped = true;
    script->change.stopped_at = sim_now(script->sim);
    end_narration(script, "The script does not expect this change, so its narration stops here.");
    return true;
}

/* --- changes --- */

bool script_submit(Script *script, const Command *command, uint32_t *number, Error *err)
{
    bool is_accepted = host_skips_fault(script, command)
                           ? host_submit_instead(script, command, number, err)
                           : sim_submit(script->sim, command, number, err);
    if (!is_accepted) return false;
    if (command->kind == CMD_RULE_ADD && command->u.rule.id >= replay_block_next_fault(script))
        script->change.fault_count = command->u.rule.id - SCRIPT_INTERACTIVE_FAULTS + 1;
    if (script_is_change(command)) host_note_change(script);
    return true;
}

bool script_diverge(Script *script, const char *lines, Error *err)
{
    Text task = {0};
    text_append(&task, "spawn(function() %s\nend)", lines);
    script->change.is_branch = true;
    bool ok = script_do(script, text_chars(&task), err);
    text_deinit(&task);
    if (!ok || !script_has_failed_by_hand(script)) return ok;
    *err = script->error;
    return false;
}

bool script_has_failed_by_hand(const Script *script)
{
    return script->failed && script->change.has_failed_by_hand;
}

bool script_is_changed(const Script *script)
{
    return script->change.has_happened || script->change.is_paused;
}

bool script_is_interrupted(const Script *script)
{
    return script_stopped_at(script) != SIM_TIME_NEVER ||
           (script_has_beats(script) && script_is_changed(script));
}

SimTime script_stopped_at(const Script *script)
{
    return script->change.has_stopped ? script->change.stopped_at : SIM_TIME_NEVER;
}
