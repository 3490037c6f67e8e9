/* picture.c -- what a script shows beside its words: picture.bars { ... } and so on, from their rows
 * (sim/trace/picture.h). */
#include "lua/codegen/writer.h"

#include "sim/trace/narration/picture.h"

#include <stdio.h>

static void append_cell(const PictureRow *row, uint32_t cell, Text *text)
{
    quote_lua(text, (Slice){row->cells[cell].chars, row->cells[cell].size});
}

static void append_key(TraceText rows, Text *text)
{
    static const char *const parts[] = {"key", "number", "bits", "slot", "owner"};
    PictureRow row;
    picture_row(rows, 0, &row);
    uint64_t part = picture_number(&row, 0, PART_OWNER);
    text_append(text, "picture.key {");
    for (uint32_t i = 1; picture_row(rows, i, &row); i++) {
        text_append(text, i > 1 ? ", " : " ");
        append_cell(&row, 0, text);
    }
    text_append(text, ", upto = \"%s\" }", parts[part]);
}

static void append_bars(TraceText rows, Text *text)
{
    PictureRow row;
    picture_row(rows, 0, &row);
    text_append(text, "picture.bars { title = ");
    append_cell(&row, 0, text);
    if (row.count > 1 && row.cells[1].size > 0) {
        text_append(text, ", unit = ");
        append_cell(&row, 1, text);
    }
    for (uint32_t i = 2; i < row.count; i++) {
        text_append(text, i == 2 ? ", names = { " : ", ");
        append_cell(&row, i, text);
    }
    if (row.count > 2) text_append(text, " }");
    for (uint32_t i = 1; picture_row(rows, i, &row); i++) {
        text_append(text, ",\n  { ");
        append_cell(&row, 0, text);
        for (uint32_t cell = 1; cell < row.count; cell++) {
            text_append(text, ", ");
            line_number((Slice){row.cells[cell].chars, row.cells[cell].size}, text);
        }
        text_append(text, " }");
    }
    text_append(text, " }");
}

static void append_boxes(TraceText rows, Text *text)
{
    PictureRow row, servers;
    if (!picture_row(rows, 0, &row) || !picture_row(rows, 1, &servers) || row.count < 6) return;
    uint64_t low = picture_number(&row, 2, UINT32_MAX), high = picture_number(&row, 3, UINT32_MAX);
    uint64_t rule = picture_number(&row, 4, BOX_SLOTS), filled = picture_number(&row, 5, 8);
    Text keys = {0};
    text_append_bytes(&keys, row.cells[0].chars, row.cells[0].size);
    if (high > 0) {
        text_append(&keys, "{%u..%u}", (uint32_t)low, (uint32_t)high);
        text_append_bytes(&keys, row.cells[1].chars, row.cells[1].size);
    }
    text_append(text, "picture.boxes { keys = ");
    quote_lua(text, (Slice){keys.chars, keys.size});
    text_deinit(&keys);
    text_append(text, ", servers = {");
    for (uint32_t i = 0; i < servers.count; i++) {
        text_append(text, i > 0 ? ", " : " ");
        append_cell(&servers, i, text);
    }
    text_append(text, " }");
    if (filled < servers.count) text_append(text, ", filled = %u", (uint32_t)filled);
    if (rule == BOX_MISSES) text_append(text, ", misses = true");
    if (rule == BOX_SLOTS) text_append(text, ", slots = true");
    text_append(text, " }");
}

static void append_receipts(const ScriptWriter *writer, TraceText rows, Text *text)
{
    PictureRow row;
    bool compares = false;
    text_append(text, "picture.receipts {");
    for (uint32_t i = 0; picture_row(rows, i, &row); i++) {
        text_append(text, i > 0 ? ", " : " ");
        line_host(&writer->names, (HostId)picture_number(&row, 0, writer->machines - 1), text);
        compares = compares || row.count > 2;
    }
    text_append(text, compares ? ", compare = true }" : " }");
}

/* "0-5460=0 5462=2": a table from slots to nodes, made by a function that the script calls at once. */
static void append_map(const ScriptWriter *writer, const PictureRow *row, Text *text)
{
    unsigned first, last, host;
    int size = 0;
    text_append(text, "{ ");
    append_cell(row, 0, text);
    text_append(text, ", ");
    append_cell(row, 1, text);
    text_append(text, ", {");
    for (const char *at = row->cells[2].chars, *end = at + row->cells[2].size; at < end;
         at += size) {
        while (at < end && *at == ' ') at++;
        if (sscanf(at, "%u-%u=%u%n", &first, &last, &host, &size) != 3) {
            if (sscanf(at, "%u=%u%n", &first, &host, &size) != 2) break;
            last = first;
        }
        for (unsigned slot = first; slot <= last && slot < SLOT_COUNT && host < writer->machines;
             slot++) {
            text_append(text, " [%u] = ", slot);
            line_host(&writer->names, (HostId)host, text);
            text_append(text, ",");
        }
    }
    text_append(text, " } }");
}

static void append_maps(const ScriptWriter *writer, TraceText rows, Text *text)
{
    PictureRow row;
    text_append(text, "picture.maps {");
    for (uint32_t i = 0; picture_row(rows, i, &row); i++) {
        text_append(text, i > 0 ? ", " : " ");
        if (row.count >= 3) append_map(writer, &row, text);
        else line_host(&writer->names, (HostId)picture_number(&row, 0, writer->machines - 1), text);
    }
    text_append(text, " }");
}

void line_picture(const ScriptWriter *writer, const Command *command, Text *text)
{
    TraceText rows = {command->text.chars, command->text.size};
    switch ((PictureKind)command->u.note.number) {
    case PICTURE_NONE: text_append(text, "picture.none()"); return;
    case PICTURE_KEY: append_key(rows, text); return;
    case PICTURE_BARS: append_bars(rows, text); return;
    case PICTURE_BOXES: append_boxes(rows, text); return;
    case PICTURE_RECEIPTS: append_receipts(writer, rows, text); return;
    case PICTURE_MAPS: append_maps(writer, rows, text); return;
    case PICTURE_COUNT: return;
    }
}
