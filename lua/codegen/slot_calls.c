/* slot_calls.c -- This file writes the commands that an operation such as c:scale or c:fix sends for each slot. The
 * lines for two slots differ only in the slot number, so loops.h can combine them. */
#include "lua/codegen/writer.h"

#include "sim/base/resp/resp.h"
#include "sim/base/text/scan.h"

#define SUBCOMMANDS "addslots countkeysinslot delslots getkeysinslot setslot"

/* The calls that move the keys of one slot: GETKEYSINSLOT, and pairs of MIGRATE and GETKEYSINSLOT. */
typedef struct Transfer {
    HostId target;
    SimSpan pace;
    uint32_t last; /* the index of the transfer's last command */
    Text migrate;  /* the MIGRATE command without its keys; empty if the slot had no keys */
} Transfer;

/* Appends each word of a Redis command line as a Lua argument, after a comma. A node ID becomes `c.n1:id()`. */
static void append_words(const ScriptWriter *writer, Slice line, Text *out)
{
    Slices words = {0};
    Text scratch = {0};
    bool is_split = resp_split_line(line, &words, &scratch, NULL);
    for (uint32_t i = 0; is_split && i < words.count; i++) {
        HostId host = writer_host_with_id(writer, words.items[i]);
        text_append(out, ", ");
        if (host == HOST_NONE) quote_lua(out, words.items[i]);
        else line_host(&writer->names, host, out);
        if (host != HOST_NONE) text_append(out, ":id()");
    }
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}

/* Decodes command `index`. Returns true if it sends a Redis request that begins with `start` and has succeeded. */
static bool read_call(const Recording *recording, uint32_t index, const char *start, Command *call,
                      Text *texts)
{
    if (index >= recording->outcomes.count) return false;
    recording_command(recording, index, call, texts);
    return call->kind == CMD_CONN_CALL && !recording->outcomes.items[index].is_error &&
           scan_starts(call->text, start);
}

/* Reads the requests that move one slot's keys, from command `index` on. Returns false unless they move all keys
 * without interruption, from SETSLOT MIGRATING to SETSLOT NODE. */
static bool read_transfer(const ScriptWriter *writer, uint32_t index, Transfer *transfer,
                          Text *texts)
{
    static const char state[] = " MIGRATING ", keys[] = " KEYS ";
    const Recording *recording = &writer->recording;
    const Outcome *outcomes = recording->outcomes.items;
    Command call;
    if (!read_call(recording, index - 1, "CLUSTER SETSLOT ", &call, texts) ||
        !scan_has(call.text, state))
        return false;
    uint32_t conn = call.u.number;
    transfer->target = writer_host_with_id(
        writer, scan_from(call.text, scan_find(call.text, 0, state) + (uint32_t)strlen(state)));
    for (uint32_t i = index;; i++) {
        bool is_migrate = (i - index) % 2 == 1;
        if (is_migrate && read_call(recording, i, "CLUSTER SETSLOT ", &call, texts))
            return outcomes[i - 1].is_empty && scan_has(call.text, " NODE ");
        if (!read_call(recording, i, is_migrate ? "MIGRATE " : "CLUSTER GETKEYSINSLOT ", &call,
                       texts) ||
            call.u.number != conn || call.time < outcomes[i - 1].ended)
            return false;
        if (i == index) transfer->pace = call.time - outcomes[i - 1].ended;
        if (call.time - outcomes[i - 1].ended != transfer->pace ||
            (is_migrate && !scan_has(call.text, keys)))
            return false;
        if (i == index + 1)
            text_append_bytes(&transfer->migrate, call.text.chars,
                              scan_find(call.text, 0, keys) + (uint32_t)strlen(keys));
        transfer->last = i;
    }
}

/* Consumes the recorded requests that move one slot's keys, so that one Lua call can replace them. For a slot without
 * keys, that call has the MIGRATE arguments of the last slot with keys, which must have had the same target. */
static bool take_transfer(ScriptWriter *writer, uint32_t index, Transfer *transfer)
{
    Text texts = {0};
    bool is_read = read_transfer(writer, index, transfer, &texts);
    if (is_read && transfer->migrate.size > 0) {
        text_clear(&writer->migrate_words);
        append_words(writer, (Slice){transfer->migrate.chars, transfer->migrate.size},
                     &writer->migrate_words);
        writer->migrate_target = transfer->target;
    }
    text_deinit(&transfer->migrate);
    text_deinit(&texts);
    if (!is_read || writer->migrate_words.size == 0 || writer->migrate_target != transfer->target)
        return false;
    for (uint32_t i = index; i <= transfer->last; i++)
        writer->recording.outcomes.items[i].is_told = true;
    return true;
}

bool emit_slot_call(ScriptWriter *writer, uint32_t index, const Command *command)
{
    static const char start[] = "CLUSTER ";
    if (command->kind != CMD_CONN_CALL || !scan_starts(command->text, start) ||
        !scan_is_all(command->text, SCAN_ALNUM " "))
        return false;
    Slice rest = scan_from(command->text, (uint32_t)strlen(start));
    Slice name = {rest.chars, scan_until(rest, 0, " ")};
    rest = scan_from(rest, name.size + 1);
    Slice digits = {rest.chars, scan_until(rest, 0, " ")};
    int64_t slot;
    if (!scan_is_one_of(name, SUBCOMMANDS) || !slice_integer(digits, &slot) || slot >= SLOT_COUNT)
        return false;

    Text *text = &writer->text;
    Transfer transfer = {0};
    bool is_transfer = take_transfer(writer, index, &transfer);
    writer_begin(writer, command->time,
                 writer->recording.outcomes.items[is_transfer ? transfer.last : index].ended);
    if (is_transfer) text_append(text, "move_keys(conn%u, ", command->u.number);
    else
        text_append(text, "conn%u:call(\"CLUSTER\", \"%.*s\", ", command->u.number, (int)name.size,
                    name.chars);
    WriterLine *line = &writer->lines.items[writer->lines.count - 1];
    line->is_plain_call = true;
    line->slot_at = text->size - line->at;
    text_append(text, "%d", (int)slot);
    append_words(writer, scan_from(rest, digits.size), text);
    if (is_transfer) {
        text_append(text, transfer.pace > 0 ? ", " : ", nil");
        if (transfer.pace > 0) line_span(transfer.pace, text);
        text_append(text, "%s", text_chars(&writer->migrate_words));
    }
    text_append(text, ")");
    writer_end(writer);
    return true;
}

void slot_calls_define(const ScriptWriter *writer, Text *out)
{
    if (writer->migrate_words.size == 0) return;
    text_append(out, "\n-- Moves the keys of a slot in batches. The last arguments are MIGRATE "
                     "without its keys.\n"
                     "local function move_keys(conn, slot, count, pace, ...)\n"
                     "  while true do\n"
                     "    local keys = conn:call(\"CLUSTER\", \"GETKEYSINSLOT\", slot, count)\n"
                     "    if not keys or #keys == 0 then return end\n"
                     "    local words = { ... }\n"
                     "    for _, key in ipairs(keys) do words[#words + 1] = key end\n"
                     "    if pace then wait(pace) end\n"
                     "    if not conn:call(table.unpack(words)) then return end\n"
                     "    if pace then wait(pace) end\n"
                     "  end\n"
                     "end\n");
}
