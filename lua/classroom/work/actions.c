/* actions.c -- see actions.h. */
#include "lua/classroom/work/actions.h"

#include "lua/host/lab.h"
#include "sim/base/text/quote.h"
#include "sim/base/text/scan.h"

/* --- lines --- */

void work_action_line(const WorkEntry *action, Text *line)
{
    if (action->kind == WORK_CONTINUE) text_append(line, LAB_CONTINUE);
    if (action->kind == WORK_SKIP) text_append(line, LAB_SOLVE);
    if (action->kind == WORK_LUA) text_append(line, "%s", action->text);
    if (action->kind == WORK_EVIDENCE) {
        text_append(line, LAB_EVIDENCE "(");
        quote_lua(line, slice_of(action->text));
        text_append(line, ")");
    }
    if (action->kind != WORK_TYPED) return;
    text_append(line, "terminal(");
    quote_lua(line, slice_of(action->text));
    text_append(line, ", { background = true");
    if (action->node && action->node[0]) {
        text_append(line, ", node = ");
        quote_lua(line, slice_of(action->node));
    }
    text_append(line, " })");
}

/* Decodes the next double-quoted Lua string in a line into *value, and returns the rest of the line. */
static const char *read_literal(const char *at, Text *value)
{
    at = strchr(at, '"');
    if (!at) return "";
    for (at++; *at && *at != '"'; at++) {
        char c = *at;
        if (c == '\\' && strspn(at + 1, SCAN_DIGITS) >= 3) {
            c = (char)((at[1] - '0') * 100 + (at[2] - '0') * 10 + (at[3] - '0'));
            at += 3;
        } else if (c == '\\' && at[1]) {
            c = *++at;
            if (c == 'n') c = '\n';
        }
        text_append_bytes(value, &c, 1);
    }
    return *at ? at + 1 : at;
}

/* Parses a line of Lua back into the learner's action that generates it; any other line becomes a WORK_LUA entry. The
 * result points into `line`, or into `text` and `node`. */
static WorkEntry action_of_line(const char *line, Text *text, Text *node)
{
    Text built = {0};
    read_literal(read_literal(line, text), node);
    WorkEntry action = {.text = text_chars(text), .node = text_chars(node)};
    for (action.kind = WORK_TYPED; action.kind <= WORK_SKIP; action.kind++) {
        text_clear(&built);
        work_action_line(&action, &built);
        if (strcmp(text_chars(&built), line) == 0) break;
    }
    text_deinit(&built);
    return action.kind <= WORK_SKIP ? action : (WorkEntry){.kind = WORK_LUA, .text = line};
}

bool work_is_data_line(const char *line)
{
    Text text = {0}, node = {0};
    bool is_data = action_of_line(line, &text, &node).kind != WORK_LUA;
    text_deinit(&text);
    text_deinit(&node);
    return is_data;
}

bool work_add_line(WorkRecord *record, SimTime time, const char *line)
{
    Text text = {0}, node = {0};
    WorkEntry action = action_of_line(line, &text, &node);
    action.time = time;
    bool is_added = work_append(record, action);
    text_deinit(&text);
    text_deinit(&node);
    return is_added;
}

/* --- faults --- */

static bool is_fault(CommandKind kind)
{
    return kind == CMD_KILL || kind == CMD_START || kind == CMD_FREEZE || kind == CMD_THAW ||
           kind == CMD_SLOW || kind == CMD_DISK_FULL || kind == CMD_RULE_ADD ||
           kind == CMD_RULE_REMOVE || kind == CMD_MESSAGE_FAULT;
}

bool work_action_command(const WorkEntry *action, Command *command)
{
    static const char digits[] = SCAN_HEX;
    ByteWriter bytes = {0};
    Text texts = {0};
    size_t size = strspn(action->text, digits);
    if (size == 0 || size % 2 != 0 || action->text[size]) return false;
    for (const char *at = action->text; *at; at += 2)
        bytes_put_u8(&bytes, (uint8_t)((strchr(digits, at[0]) - digits) * 16 +
                                       (strchr(digits, at[1]) - digits)));
    bool ok =
        command_decode(bytes.bytes, bytes.size, command, &texts, NULL) && is_fault(command->kind);
    command->text = command->text2 = (Slice){0};
    bytes_deinit(&bytes);
    text_deinit(&texts);
    return ok;
}

bool work_add_command(WorkRecord *record, SimTime time, const Command *command)
{
    ByteWriter bytes = {0};
    Text hex = {0};
    command_encode(command, &bytes);
    for (size_t i = 0; i < bytes.size; i++) text_append(&hex, "%02x", bytes.bytes[i]);
    bool is_added =
        work_append(record, (WorkEntry){.kind = WORK_COMMAND, .time = time, .text = hex.chars});
    bytes_deinit(&bytes);
    text_deinit(&hex);
    return is_added;
}

/* --- the actions in effect --- */

void work_actions(const WorkRecord *record, uint32_t entry_count, WorkActions *actions)
{
    array_clear(actions);
    for (uint32_t i = 0; i < entry_count; i++) {
        const WorkEntry *entry = &record->entries.items[i];
        if (entry->kind == WORK_REWIND && entry->number < actions->count)
            actions->count = entry->number;
        if (entry->kind >= WORK_TYPED && entry->kind < WORK_REWIND)
            array_push(NULL, actions, entry);
    }
}

/* Returns whether the learner skipped the goal that was active between these times. */
static bool has_skip(const WorkActions *actions, SimTime begun_at, SimTime met_at)
{
    for (uint32_t i = 0; i < actions->count; i++) {
        const WorkEntry *action = actions->items[i];
        if (action->kind == WORK_SKIP && action->time >= begun_at && action->time <= met_at)
            return true;
    }
    return false;
}

bool work_rewind(WorkRecord *record, uint32_t kept)
{
    WorkActions actions = {0};
    work_actions(record, record->entries.count, &actions);
    bool drops_any = kept < actions.count;
    array_deinit(NULL, &actions);
    return drops_any && work_append(record, (WorkEntry){.kind = WORK_REWIND, .number = kept});
}

bool work_add_goal(WorkRecord *record, uint32_t goal, SimTime begun_at, SimTime met_at)
{
    WorkActions actions = {0};
    work_actions(record, record->entries.count, &actions);
    bool is_skipped = has_skip(&actions, begun_at, met_at);
    array_deinit(NULL, &actions);
    return !is_skipped &&
           work_add_once(
               record, (WorkEntry){.kind = WORK_GOAL, .number = goal, .points = 1, .time = met_at});
}
