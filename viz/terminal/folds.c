/* folds.c -- maps the lines of the terminal's output to the rows that are shown. Each block (consecutive lines of one
 * kind) has at most one fold: a range of lines that can be collapsed, with a label in a row of its own. */
#include "sim/base/assert.h"
#include "sim/base/text/count.h"
#include "sim/base/text/scan.h"
#include "viz/terminal/internal.h"

#define LONG_LINES 400u /* output with more lines is collapsed; INFO has fewer */
#define LONG_BYTES (48u * 1024)
#define LONG_HEAD  10u /* the first lines of collapsed output, which stay visible */
#define LONG_TAIL  10u
#define MOVES_TAIL 2u
/* The longest line that is explained, in bytes; enough for CLUSTER NODES if a node owns every second slot. */
#define WHOLE_LINE_MAX (64u * 1024)

Slice terminal_line(const TerminalModel *terminal, uint32_t line)
{
    return (Slice){text_chars(&terminal->bytes) + terminal->lines.items[line].first,
                   terminal->lines.items[line].size};
}

bool terminal_line_continues(const TerminalModel *terminal, uint32_t line)
{
    const TerminalLine *lines = terminal->lines.items;
    return line + 1 < terminal->lines.count && lines[line + 1].number == lines[line].number;
}

Slice terminal_whole_line(const TerminalModel *terminal, uint32_t line)
{
    Slice whole = terminal_line(terminal, line);
    if (line > 0 && terminal_line_continues(terminal, line - 1)) return slice_of("");
    while (terminal_line_continues(terminal, line) && whole.size <= WHOLE_LINE_MAX)
        whole.size += terminal->lines.items[++line].size;
    return whole.size <= WHOLE_LINE_MAX ? whole : slice_of("");
}

static LineRange lines_of(const TerminalModel *terminal, const TerminalBlock *block)
{
    bool is_last = block == &terminal->blocks.items[terminal->blocks.count - 1];
    return (LineRange){block->first_line, is_last ? terminal->lines.count : block[1].first_line};
}

static uint32_t bytes_in(const TerminalModel *terminal, LineRange range)
{
    const TerminalLine *last = &terminal->lines.items[range.end - 1];
    return last->first + last->size - terminal->lines.items[range.first].first;
}

/* Returns true if this output of redis-cli --cluster has a "Moving slot" line for each slot, as that of reshard has. */
static bool lists_slots(const TerminalModel *terminal, const TerminalBlock *block)
{
    return block->kind == BLOCK_MOVES &&
           scan_starts(terminal_line(terminal, block->first_line), "Moving slot ");
}

/* Returns the lines of a block of output that can be collapsed; if there are none, the empty range at its end. */
static LineRange fold_of(const TerminalModel *terminal, const TerminalBlock *block)
{
    LineRange all = lines_of(terminal, block);
    uint32_t count = all.end - all.first;
    if (count > 1 && (block->kind == BLOCK_CHECK || block->kind == BLOCK_PLAN)) return all;
    if (count > MOVES_TAIL + 1 && lists_slots(terminal, block))
        return (LineRange){all.first, all.end - MOVES_TAIL};
    if (count > LONG_LINES ||
        (count > LONG_HEAD + LONG_TAIL && bytes_in(terminal, all) > LONG_BYTES))
        return (LineRange){all.first + LONG_HEAD, all.end - LONG_TAIL};
    return (LineRange){all.end, all.end};
}

static uint32_t end_row(const TerminalModel *terminal, const TerminalBlock *block)
{
    LineRange all = lines_of(terminal, block), fold = fold_of(terminal, block);
    uint32_t folded = fold.end - fold.first;
    return block->first_row + all.end - all.first + (folded > 0) - (block->is_open ? 0 : folded);
}

void terminal_number_rows(TerminalModel *terminal, uint32_t from_block)
{
    uint32_t first = terminal->reader.first_block;
    terminal->row_count =
        from_block > first ? end_row(terminal, &terminal->blocks.items[from_block - 1]) : 0;
    for (uint32_t i = from_block > first ? from_block : first; i < terminal->blocks.count; i++) {
        terminal->blocks.items[i].first_row = terminal->row_count;
        terminal->row_count = end_row(terminal, &terminal->blocks.items[i]);
    }
}

RowPlace terminal_place(const TerminalModel *terminal, uint32_t row)
{
    SIM_ASSERT(row < terminal->row_count);
    uint32_t after;
    array_search(after, terminal->reader.first_block, terminal->blocks.count,
                 terminal->blocks.items[after].first_row <= row);
    const TerminalBlock *block = &terminal->blocks.items[after - 1];
    LineRange fold = fold_of(terminal, block);
    uint32_t line = block->first_line + row - block->first_row;
    if (line == fold.first) return (RowPlace){block, fold, true};
    if (line > fold.first) line = line - 1 + (block->is_open ? 0 : fold.end - fold.first);
    return (RowPlace){block, {line, line + 1}, false};
}

bool terminal_toggle_fold(TerminalModel *terminal, uint32_t index)
{
    if (index >= terminal->row_count) return false;
    RowPlace place = terminal_place(terminal, index);
    if (!place.is_fold) return false;
    uint32_t block = (uint32_t)(place.block - terminal->blocks.items);
    terminal->blocks.items[block].is_open = !place.block->is_open;
    terminal_rows_changed(terminal, block, index);
    return true;
}

void terminal_fold_label(const TerminalModel *terminal, const RowPlace *place, Text *out)
{
    const TerminalBlock *block = place->block;
    const TerminalLine *lines = terminal->lines.items;
    uint32_t count = lines[place->lines.end - 1].number - lines[place->lines.first].number + 1;
    if (block->kind == BLOCK_CHECK) text_append(out, "Cluster check");
    else if (block->kind == BLOCK_PLAN)
        text_append(out, "Plan for %s slot%s", count_text(block->slots).chars,
                    block->slots == 1 ? "" : "s");
    else if (count == 1)
        text_append(out, "%s more bytes", count_text(bytes_in(terminal, place->lines)).chars);
    else
        text_append(out, "%s %s", count_text(count).chars,
                    lists_slots(terminal, block) ? "earlier slots" : "more lines");
}
