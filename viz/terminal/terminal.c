/* terminal.c -- see terminal.h. To go back in time, the terminal restores a checkpoint and reads on from there. */
#include "viz/terminal/terminal.h"

#include "sim/base/hash/hash.h"
#include "sim/base/text/scan.h"
#include "sim/trace/record.h"
#include "viz/terminal/event.h"
#include "viz/terminal/nodes.h"

#define CHECKPOINT_RECORDS 128u
#define HISTORY_MAX        200u
#define HISTORY_LINE_MAX   4096u
#define FINGERPRINT_BYTES  64u

TerminalModel *terminal_create(void)
{
    TerminalModel *terminal = mem_alloc(NULL, sizeof(*terminal));
    terminal_reset(terminal);
    return terminal;
}

void terminal_destroy(TerminalModel *terminal)
{
    if (!terminal) return;
    for (uint32_t i = 0; i < terminal->history.count; i++)
        text_deinit(&terminal->history.items[i].line);
    array_deinit(NULL, &terminal->history);
    array_deinit(NULL, &terminal->checkpoints);
    array_deinit(NULL, &terminal->blocks);
    array_deinit(NULL, &terminal->lines);
    text_deinit(&terminal->bytes);
    mem_free(NULL, terminal, sizeof(*terminal));
}

/* --- time --- */

static void add_checkpoint(TerminalModel *terminal)
{
    TerminalCheckpoint point = {
        terminal->reader, terminal->bytes.size, terminal->lines.count, terminal->blocks.count, {0}};
    if (point.line_count > 0) point.last_line = terminal->lines.items[point.line_count - 1];
    array_push(NULL, &terminal->checkpoints, point);
}

static void rewind_to(TerminalModel *terminal, uint64_t seq)
{
    terminal->checkpoints.count = array_until(&terminal->checkpoints, seq);
    const TerminalCheckpoint *point = &terminal->checkpoints.items[terminal->checkpoints.count - 1];
    terminal->reader = point->reader;
    text_cut(&terminal->bytes, point->byte_count);
    terminal->lines.count = point->line_count;
    terminal->blocks.count = point->block_count;
    if (point->line_count > 0) terminal->lines.items[point->line_count - 1] = point->last_line;
    terminal_rows_changed(terminal, 0, 0);
}

void terminal_reset(TerminalModel *terminal)
{
    TerminalReader start = {.prompt = TERMINAL_SHELL_PROMPT,
                            .short_prompt = TERMINAL_SHELL_PROMPT,
                            .section.host = HOST_NONE,
                            .hops.tool_host = HOST_NONE};
    array_clear(&terminal->checkpoints);
    array_push(NULL, &terminal->checkpoints, (TerminalCheckpoint){.reader = start});
    rewind_to(terminal, 0);
}

static uint64_t fingerprint(const TraceRecord *record)
{
    Slice text = record->type == TRACE_TERMINAL ? terminal_event(record).text : slice_of("");
    return hash_bytes(record->time + record->type, text.chars,
                      text.size < FINGERPRINT_BYTES ? text.size : FINGERPRINT_BYTES);
}

/* Returns false if the trace no longer has the last record that was read, because the run was replaced or truncated.
 * This cheap test can miss a replacement, so callers must still call terminal_reset. */
static bool has_last_record(const TerminalModel *terminal, const Trace *trace)
{
    TraceRecord record;
    if (terminal->reader.seq == 0) return true;
    if (terminal->reader.seq > trace_count(trace)) return false;
    trace_get(trace, terminal->reader.seq, &record);
    return fingerprint(&record) == terminal->reader.fingerprint;
}

static bool take_earliest(Records *lists, uint32_t count, TraceRecord *record)
{
    Records *earliest = lists;
    for (uint32_t i = 1; i < count; i++) {
        if (lists[i].count > 0 && (earliest->count == 0 || lists[i].seqs[0] < earliest->seqs[0]))
            earliest = &lists[i];
    }
    return records_take_first(earliest, record);
}

static void read_new_records(TerminalModel *terminal, const RecordLists *records)
{
    static const TraceType types[] = {TRACE_TERMINAL, TRACE_SAY, TRACE_REPORT, TRACE_EXPECT};
    TerminalReader *reader = &terminal->reader;
    Records lists[ARRAY_LENGTH(types)];
    TraceRecord record;
    uint32_t count = terminal->options.shows_script ? ARRAY_LENGTH(types) : 1;
    for (uint32_t i = 0; i < count; i++)
        lists[i] = records_between(records, (int)types[i], reader->seq, terminal->model->state.seq);
    while (take_earliest(lists, count, &record)) {
        reader->seq = record.seq;
        reader->fingerprint = fingerprint(&record);
        terminal_read(terminal, &record);
        if (++reader->record_count % CHECKPOINT_RECORDS == 0) add_checkpoint(terminal);
    }
}

static uint64_t hash_badges(const TerminalModel *terminal)
{
    uint64_t hash = 0;
    for (uint32_t host = 0; host < terminal->model->hosts.count; host++) {
        TerminalBadge badge = terminal_badge(terminal, (HostId)host);
        uint32_t look = badge.shard * 2U + badge.is_replica + 1;
        hash = hash_bytes(hash, &look, sizeof(look));
    }
    return hash;
}

void terminal_update(TerminalModel *terminal, const Model *model, const RecordLists *records,
                     TerminalOptions options)
{
    const TerminalReader *reader = &terminal->reader;
    TerminalOptions old = terminal->options;
    terminal->model = model;
    terminal->options = options;
    /* Read the trace afresh if a seek back has removed hosts, to which earlier lines of a damaged trace could refer. */
    bool has_fewer_hosts = model->state.hosts.count < terminal->host_count;
    terminal->host_count = model->state.hosts.count;
    if (options.shows_script != old.shows_script || has_fewer_hosts ||
        !has_last_record(terminal, model->trace))
        terminal_reset(terminal);
    if (model->state.seq < reader->seq) rewind_to(terminal, model->state.seq);

    uint64_t seq = reader->seq, badges = hash_badges(terminal);
    uint32_t first_block = reader->first_block, block = terminal->blocks.count,
             row = terminal->row_count;
    if (reader->continues_block || reader->continues_line)
        row = terminal->blocks.items[--block].first_row;
    read_new_records(terminal, records);
    if (badges != terminal->badges || options.shows_full != old.shows_full ||
        reader->first_block != first_block)
        terminal_rows_changed(terminal, block, 0);
    else if (reader->seq != seq) terminal_rows_changed(terminal, block, row);
    terminal->badges = badges;
}

/* --- status --- */

/* Returns the row to explain by default: an error, a redirect or a moving slot among the last four rows of the last
 * command. */
static uint32_t find_current_row(const TerminalModel *terminal)
{
    TerminalExplanation explanation = {0};
    uint32_t found = TERMINAL_NO_ROW;
    for (uint32_t back = 1; back <= 4 && back <= terminal->row_count && found == TERMINAL_NO_ROW;
         back++) {
        uint32_t row = terminal->row_count - back;
        BlockKind kind = terminal_place(terminal, row).block->kind;
        if (kind == BLOCK_INPUT || kind == BLOCK_ACTION) break;
        bool is_moving = kind == BLOCK_MOVES && terminal->reader.hops.is_running;
        if ((is_moving || kind == BLOCK_ERROR || kind == BLOCK_REDIRECT) &&
            terminal_explain(terminal, row, &explanation))
            found = row;
    }
    terminal_text_deinit(&explanation.text);
    return found;
}

void terminal_rows_changed(TerminalModel *terminal, uint32_t block, uint32_t row)
{
    terminal_number_rows(terminal, block);
    terminal->current_row = find_current_row(terminal);
    if (row < terminal->unchanged_rows) terminal->unchanged_rows = row;
    terminal->revision++;
}

TerminalStatus terminal_status(const TerminalModel *terminal)
{
    const TerminalReader *reader = &terminal->reader;
    return (TerminalStatus){.is_running = reader->hops.is_running,
                            .context = reader->context,
                            .prompt = reader->prompt,
                            .short_prompt = reader->short_prompt,
                            .sleeps_until = reader->sleeps_until,
                            .hops = &reader->hops,
                            .row_count = terminal->row_count,
                            .current_row = terminal->current_row,
                            .revision = terminal->revision};
}

uint32_t terminal_take_unchanged(TerminalModel *terminal)
{
    uint32_t count = terminal->unchanged_rows;
    terminal->unchanged_rows = terminal->row_count;
    return count;
}

/* --- history --- */

static void forget(TerminalModel *terminal, uint32_t index)
{
    text_deinit(&terminal->history.items[index].line);
    array_remove(&terminal->history, index);
}

void terminal_remember(TerminalModel *terminal, Slice line)
{
    HistoryEntry entry = {.seq = terminal->reader.seq, .context = terminal->reader.context};
    if (line.size > HISTORY_LINE_MAX || scan_over(line, 0, " \t") == line.size) return;
    StyledText printable = {0};
    terminal_text_add(&printable, TERMINAL_INPUT, line);
    text_append_bytes(&entry.line, printable.shown.chars, printable.shown.size);
    terminal_text_deinit(&printable);
    for (uint32_t i = 0; i < terminal->history.count; i++) {
        const HistoryEntry *old = &terminal->history.items[i];
        if (old->seq != entry.seq || strcmp(old->line.chars, entry.line.chars) != 0) continue;
        text_deinit(&entry.line); /* a duplicate: its record was read again after a seek */
        return;
    }
    if (terminal->history.count == HISTORY_MAX) forget(terminal, 0);
    array_push(NULL, &terminal->history, entry);
}

const char *terminal_history(const TerminalModel *terminal, uint32_t back)
{
    const char *newer = "";
    for (uint32_t i = terminal->history.count; back > 0 && i-- > 0;) {
        const HistoryEntry *entry = &terminal->history.items[i];
        if (entry->context != terminal->reader.context || strcmp(entry->line.chars, newer) == 0)
            continue;
        newer = entry->line.chars;
        if (--back == 0) return newer;
    }
    return NULL;
}
