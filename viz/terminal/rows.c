/* rows.c -- turns a row of the terminal into styled spans for display, and a selection into text for the clipboard. */
#include "sim/base/text/count.h"
#include "sim/base/text/scan.h"
#include "viz/terminal/nodes.h"

#define BAR_SIZE_MAX 40U
#define BAR_SHOWN    20

static TerminalStyle style_of(BlockKind kind)
{
    if (kind == BLOCK_INPUT) return TERMINAL_INPUT;
    if (kind == BLOCK_ERROR || kind == BLOCK_FAILED) return TERMINAL_ERROR;
    if (kind == BLOCK_NOTE || kind == BLOCK_ACTION) return TERMINAL_NOTE;
    return kind == BLOCK_PASSED ? TERMINAL_SUCCESS : TERMINAL_OUTPUT;
}

static TerminalRowKind row_kind_of(BlockKind kind)
{
    if (kind == BLOCK_INPUT) return TERMINAL_ROW_INPUT;
    if (kind == BLOCK_ACTION) return TERMINAL_ROW_ACTION;
    return kind >= BLOCK_PRINTED ? TERMINAL_ROW_SCRIPT : TERMINAL_ROW_OUTPUT;
}

static Slice between(Slice text, uint32_t from, uint32_t to)
{
    return (Slice){text.chars + from, to - from};
}

/* Appends text with abridged node IDs. A badge with the node's name follows each ID, except in the output of CLUSTER
 * NODES, whose badges are in the margin. */
static void add_with_ids(const TerminalModel *terminal, BlockKind kind, Slice bytes,
                         StyledText *text)
{
    TerminalStyle style = style_of(kind);
    uint32_t from = 0;
    for (uint32_t at = 0, end = 0; at < bytes.size; at = end + 1) {
        end = scan_over(bytes, at, SCAN_ALNUM);
        if (end - at != NODE_ID_SIZE) continue;
        Slice id = between(bytes, at, end);
        HostId host = terminal_host_with_id(terminal->model, id);
        if (host == HOST_NONE && kind != BLOCK_NODES) continue;
        terminal_text_add(text, style, between(bytes, from, at));
        if (terminal->options.shows_full) terminal_text_add(text, style, id);
        else terminal_add_short_id(id, style, text);
        from = end + scan_at(bytes, end, "\"'");
        terminal_text_add(text, style, between(bytes, end, from));
        if (kind == BLOCK_NODES) continue;
        terminal_text_substitute(text, style, slice_of(" "), slice_of(""));
        terminal_add_badge(terminal, terminal_badge(terminal, host), text);
    }
    terminal_text_add(text, style, scan_from(bytes, from));
}

static void add_node_line(const TerminalModel *terminal, const ListedNode *listed, Slice line,
                          TerminalRow *row)
{
    Slice times = between(line, listed->times_at, listed->times_end);
    row->badge = listed->badge;
    add_with_ids(terminal, BLOCK_NODES, between(line, 0, listed->flags_at), &row->text);
    row->wrap_at = row->text.shown.size;
    add_with_ids(terminal, BLOCK_NODES, between(line, listed->flags_at, listed->times_at),
                 &row->text);
    if (terminal->options.shows_full || times.size <= strlen(ELLIPSIS))
        terminal_text_add(&row->text, TERMINAL_OUTPUT, times);
    else terminal_text_substitute(&row->text, TERMINAL_OUTPUT, slice_of(ELLIPSIS), times);
    add_with_ids(terminal, BLOCK_NODES, scan_from(line, listed->times_end), &row->text);
}

/* Abridges the process ID and the date of a log line such as "1:M 14 Nov 2023 22:13:20.000 * ...". Returns the rest of
 * the line. */
static Slice add_log_date(Slice line, StyledText *text)
{
    uint32_t end = 0;
    for (int i = 0; i < 4; i++) end = scan_until(line, end + 1, " ");
    if (!scan_at(line, end + 3, ":") || !scan_is_all(between(line, 0, end), SCAN_ALNUM ": "))
        return line;
    terminal_text_substitute(text, TERMINAL_OUTPUT, slice_of(ELLIPSIS), between(line, 0, end));
    return scan_from(line, end);
}

static void add_short_bar(Slice bar, StyledText *text)
{
    Text shown = {0};
    text_append(&shown, "%.*s" ELLIPSIS " %s slots", BAR_SHOWN, bar.chars,
                count_text(bar.size).chars);
    terminal_text_substitute(text, TERMINAL_OUTPUT, slice_of(text_chars(&shown)), bar);
    text_deinit(&shown);
}

static void add_line(const TerminalModel *terminal, const TerminalBlock *block, uint32_t index,
                     TerminalRow *row)
{
    Slice line = terminal_line(terminal, index);
    ListedNode listed;
    if (terminal_listed_node(terminal, block, terminal_whole_line(terminal, index), &listed) &&
        listed.times_end <= line.size) {
        add_node_line(terminal, &listed, line, row);
        return;
    }
    if (index == block->first_line) {
        terminal_text_add(&row->text, TERMINAL_PROMPT, between(line, 0, block->prompt_size));
        line = scan_from(line, block->prompt_size);
    }
    if (block->kind == BLOCK_LOG && !terminal->options.shows_full)
        line = add_log_date(line, &row->text);
    if (block->kind == BLOCK_MOVES && line.size > BAR_SIZE_MAX && scan_is_all(line, "#"))
        add_short_bar(line, &row->text);
    else add_with_ids(terminal, block->kind, line, &row->text);
}

void terminal_row(const TerminalModel *terminal, uint32_t index, TerminalRow *row)
{
    RowPlace place = terminal_place(terminal, index);
    terminal_text_clear(&row->text);
    *row = (TerminalRow){
        .id = 2 * place.lines.first + !place.is_fold, .text = row->text, .badge = NO_BADGE};
    if (place.is_fold) {
        Text label = {0};
        row->kind = place.block->is_open ? TERMINAL_ROW_UNFOLDED : TERMINAL_ROW_FOLDED;
        terminal_fold_label(terminal, &place, &label);
        terminal_text_substitute(&row->text, TERMINAL_PROSE, slice_of(text_chars(&label)),
                                 slice_of(""));
        text_deinit(&label);
        return;
    }
    TerminalExplanation explanation = {0};
    row->kind = row_kind_of(place.block->kind);
    row->continues = terminal_line_continues(terminal, place.lines.first);
    row->has_explanation = terminal_explain(terminal, index, &explanation);
    add_line(terminal, place.block, place.lines.first, row);
    terminal_text_deinit(&explanation.text);
}

/* --- copying --- */

static void copy_lines(const TerminalModel *terminal, LineRange lines, StyledText *scratch,
                       Text *out)
{
    for (uint32_t i = lines.first; i < lines.end; i++) {
        terminal_text_clear(scratch);
        terminal_text_add(scratch, TERMINAL_OUTPUT, terminal_line(terminal, i));
        text_append_bytes(out, text_chars(&scratch->full), scratch->full.size);
        if (i + 1 < lines.end && !terminal_line_continues(terminal, i)) text_append(out, "\n");
    }
}

void terminal_copy(const TerminalModel *terminal, TerminalPosition from, TerminalPosition to,
                   Text *out)
{
    bool is_reversed = from.row > to.row || (from.row == to.row && from.byte > to.byte);
    TerminalPosition first = is_reversed ? to : from, last = is_reversed ? from : to;
    TerminalRow row = {0};
    for (uint32_t i = first.row; i <= last.row && i < terminal->row_count; i++) {
        RowPlace place = terminal_place(terminal, i);
        uint32_t begin = i == first.row ? first.byte : 0,
                 end = i == last.row ? last.byte : UINT32_MAX;
        if (place.is_fold && (place.block->is_open || begin == end)) continue;
        if (place.is_fold || (i > first.row && i < last.row)) {
            copy_lines(terminal, place.lines, &row.text, out);
        } else {
            terminal_row(terminal, i, &row);
            Slice selected = terminal_text_selected(&row.text, begin, end);
            text_append_bytes(out, selected.chars, selected.size);
        }
        if (i < last.row && !terminal_line_continues(terminal, place.lines.end - 1))
            text_append(out, "\n");
    }
    terminal_text_deinit(&row.text);
}
