/* terminal.c -- This file writes the lines that were typed in the terminal as calls of `terminal`. The commands that
 * those lines caused are not written. */
#include "lua/codegen/writer.h"

#include "sim/base/text/quote.h"
#include "sim/trace/record.h"
#include "sim/world/query/terminal.h"

#define BLOCKED_MAX                                                                                \
    (60 * SIM_SEC) /* after this long, `terminal` presses Ctrl-C on a foreground command */

static bool is_record(const Command *command, const char *kind)
{
    return command->kind == CMD_NOTE && command->u.note.type == TRACE_TERMINAL &&
           slice_is(command->text, kind);
}

bool typed_skips(ScriptWriter *writer, uint32_t index, const Command *command)
{
    if (command->kind == CMD_NOTE) return false;
    /* The terminal also causes the closing of its connections, although after Ctrl-C another coroutine submits it. */
    for (uint32_t i = 0; command->kind == CMD_DISCONNECT && i < writer->typed_conns.count; i++) {
        if (writer->typed_conns.items[i] != command->u.number) continue;
        array_remove(&writer->typed_conns, i);
        return true;
    }
    if (command->kind == CMD_GATE_SEND || !slice_is(command->text2, COMMAND_TYPED)) return false;
    uint32_t given = writer->recording.outcomes.items[index].given;
    if (command->kind == CMD_CONNECT) array_push(NULL, &writer->typed_conns, given);
    if (command->kind == CMD_HOST_ADD) {
        writer->nodes++;
        writer->machines = given + 1;
    }
    /* Once redis-cli has removed a node, a name such as c.n2 may not exist, so later lines use find("n2"). */
    if (command->kind == CMD_OPERATION && slice_is(command->text, "del_node"))
        writer->names.cluster = "";
    return true;
}

/* Returns when the typed line finished, or `start` if it was interrupted or too slow for the scenario to wait for. */
static SimTime end_of(const ScriptWriter *writer, uint32_t index, SimTime start)
{
    Text texts = {0};
    SimTime end = start;
    for (uint32_t i = index + 1; i < writer->recording.outcomes.count && end == start; i++) {
        Command next;
        recording_command(&writer->recording, i, &next, &texts);
        if (next.time - start >= BLOCKED_MAX || is_record(&next, "interrupt")) break;
        if (is_record(&next, "prompt")) end = next.time;
    }
    text_deinit(&texts);
    return end;
}

void emit_typed(ScriptWriter *writer, uint32_t index, const Command *command)
{
    bool is_action = is_record(command, "action"), is_interrupt = is_record(command, "interrupt");
    if (!is_action && !is_interrupt && !is_record(command, "input")) return;
    SimTime end = is_action ? command->time : end_of(writer, index, command->time);
    writer_begin(writer, command->time, end);
    text_append(&writer->text, end > command->time ? "terminal " : "terminal(");
    quote_lua(&writer->text, is_interrupt ? slice_of("^C") : command->text2);
    if (end == command->time)
        text_append(&writer->text, ", { %s = true })", is_action ? "action" : "background");
    writer_end(writer);
}
