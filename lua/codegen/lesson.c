/* lesson.c -- This file writes the calls of a lesson: beat, backstage, figure, takeaway, and the learner's turns. */
#include "lua/codegen/writer.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"

#include <stdio.h>

static Slice cell_of(const PictureRow *row, uint32_t cell)
{
    return cell < row->count ? (Slice){row->cells[cell].chars, row->cells[cell].size}
                             : slice_of("");
}

static void append_actor(ScriptWriter *writer, const PictureRow *row)
{
    if (writer->machines == 0) text_append(&writer->text, "nil");
    else
        line_host(&writer->names, (HostId)picture_number(row, 1, writer->machines - 1),
                  &writer->text);
}

/* Appends an option's value as a literal or a string. The trace does not store its Lua type, so the type is guessed. */
static void append_value(Slice name, Slice value, Text *out)
{
    int64_t number;
    bool is_text = slice_is(name, "key") || slice_is(name, "title") || slice_is(name, "show");
    bool is_literal = slice_integer(value, &number) || slice_equal(value, slice_of("true")) ||
                      slice_equal(value, slice_of("false"));
    if (is_literal && !is_text) text_append_bytes(out, value.chars, value.size);
    else quote_lua(out, value);
}

/* Appends one option of a figure, whose values are in consecutive rows from `first` on. Returns the rows used. */
static uint32_t append_option(TraceText rows, uint32_t first, Slice name, Text *out)
{
    PictureRow row;
    uint32_t count = 1;
    while (picture_row(rows, first + count, &row) && slice_equal(cell_of(&row, 0), name)) count++;
    quote_lua_key(out, slice_is(name, "key") ? slice_of("keys") : name);
    text_append(out, count > 1 ? " = { " : " = ");
    for (uint32_t i = 0; i < count && picture_row(rows, first + i, &row); i++) {
        if (i > 0) text_append(out, ", ");
        append_value(name, cell_of(&row, 1), out);
    }
    if (count > 1) text_append(out, " }");
    return count;
}

/* Appends one source (a reply or log) of an evidence figure, with its lines as a string. Returns the rows used. */
static uint32_t append_source(ScriptWriter *writer, TraceText rows, uint32_t first, PictureRow row)
{
    Text lines = {0};
    uint32_t count = 1;
    text_append(&writer->text, ", { ");
    if (!slice_is(cell_of(&row, 1), "-")) {
        append_actor(writer, &row);
        text_append(&writer->text, ", ");
    }
    quote_lua(&writer->text, cell_of(&row, 2));
    for (; picture_row(rows, first + count, &row) && slice_is(cell_of(&row, 0), "line"); count++)
        text_append(&lines, "%.*s\n", (int)cell_of(&row, 2).size, cell_of(&row, 2).chars);
    text_append(&writer->text, ", text = ");
    quote_lua(&writer->text, slice_of(text_chars(&lines)));
    text_append(&writer->text, " }");
    text_deinit(&lines);
    return count;
}

/* Appends the Lua call for a figure of a run's branches (viz/scene/branches.h). Returns false for other figures. */
static bool append_branches(TraceText rows, Text *out)
{
    PictureRow row;
    if (!picture_row(rows, 0, &row)) return false;
    if (slice_is(cell_of(&row, 0), "branches") && row.count >= 3) {
        text_append(out, "figure { \"branches\", %u, ",
                    (uint32_t)picture_number(&row, 1, UINT32_MAX));
        if (row.count > 3) quote_lua(out, cell_of(&row, 3));
        else text_append(out, "%u", (uint32_t)picture_number(&row, 2, UINT32_MAX));
    } else if (slice_is(cell_of(&row, 0), "branch")) {
        text_append(out, "branch { ");
        quote_lua(out, cell_of(&row, 1));
        for (uint32_t i = 1; picture_row(rows, i, &row); i++) {
            Slice name = cell_of(&row, 0);
            if (slice_is(name, "failure")) name = slice_of("harm");
            else if (!slice_is(name, "note") && !slice_is(name, "result")) break;
            text_append(out, ", %.*s = ", (int)name.size, name.chars);
            quote_lua(out, cell_of(&row, 1));
        }
    } else {
        return false;
    }
    text_append(out, " }");
    return true;
}

static void append_figure(ScriptWriter *writer, const Command *command)
{
    TraceText rows = {command->text.chars, command->text.size};
    PictureRow row;
    if (append_branches(rows, &writer->text)) return;
    text_append(&writer->text, "figure { \"%s\"", figure_word((FigureKind)command->u.note.number));
    for (uint32_t i = 0; picture_row(rows, i, &row);) {
        if (slice_is(cell_of(&row, 0), "source")) {
            i += append_source(writer, rows, i, row);
            continue;
        }
        if (slice_is(cell_of(&row, 0), "disk file"))
            /* Omit the figure's rows from here on: they describe a node's disk, and the new run produces them again. */
            break;
        bool is_cluster = slice_is(cell_of(&row, 0), "cluster");
        bool is_actor = is_cluster || slice_is(cell_of(&row, 0), "actor");
        text_append(&writer->text, is_cluster ? ", cluster { nodes = { " : ", ");
        if (is_actor) append_actor(writer, &row);
        if (is_cluster) text_append(&writer->text, " } }");
        i += is_actor ? 1 : append_option(rows, i, cell_of(&row, 0), &writer->text);
    }
    text_append(&writer->text, " }");
}

static void append_takeaway(ScriptWriter *writer, const Command *command)
{
    TraceText rows = {command->text.chars, command->text.size};
    PictureRow row;
    text_append(&writer->text, "takeaway {");
    for (uint32_t i = 0; picture_row(rows, i, &row); i++) {
        text_append(&writer->text, i > 0 ? ", " : " ");
        if (slice_is(cell_of(&row, 0), "actor")) append_actor(writer, &row);
        else quote_lua(&writer->text, cell_of(&row, 1));
    }
    text_append(&writer->text, " }");
}

/* Appends a `beat` with this sentence. Knobs and challenges become beats too, as a trace lacks their Lua functions. */
static void append_sentence(Slice sentence, Text *out)
{
    text_append(out, sentence.size > 0 ? "beat " : "-- a scene without a caption");
    if (sentence.size > 0) quote_lua(out, sentence);
}

/* Appends the answer of an exercise: a number, a range such as "30 to 35", or else a string. */
static void append_answer(Slice answer, Text *out)
{
    char text[80], low[32], high[32];
    int one = 0, two = 0, size = (int)answer.size;
    snprintf(text, sizeof(text), "%.*s", size, answer.chars);
    int count = sscanf(text, "%31[-0-9.]%n to %31[-0-9.]%n", low, &one, high, &two);
    if (count == 1 && one == size) {
        text_append(out, ", answer = %s", low);
    } else if (count == 2 && two == size) {
        text_append(out, ", low = %s, high = %s", low, high);
    } else {
        text_append(out, ", answer = ");
        quote_lua(out, answer);
    }
}

static void append_turn(const Command *command, Text *out)
{
    TraceText rows = {command->text2.chars, command->text2.size};
    PictureRow kind, name, row;
    if (!picture_row(rows, 0, &kind) || !picture_row(rows, 1, &name) ||
        !slice_is(cell_of(&kind, 1), "exercise")) {
        append_sentence(command->text, out);
        return;
    }
    text_append(out, "exercise { ");
    quote_lua(out, cell_of(&name, 1));
    text_append(out, ", question = ");
    quote_lua(out, command->text);
    for (uint32_t i = 2; picture_row(rows, i, &row); i++) {
        if (slice_is(cell_of(&row, 0), "solution")) append_answer(cell_of(&row, 1), out);
        if (!slice_is(cell_of(&row, 0), "hint")) continue;
        text_append(out, ", why = ");
        quote_lua(out, cell_of(&row, 1));
    }
    text_append(out, " }");
}

static void append_beat(ScriptWriter *writer, uint32_t index)
{
    Text texts = {0};
    Command sentence;
    if (narration_take_next(writer, index, TRACE_SAY, &sentence, &texts))
        append_sentence(sentence.text, &writer->text);
    text_deinit(&texts);
}

void line_lesson(ScriptWriter *writer, uint32_t index, const Command *command)
{
    uint32_t type = command->u.note.type;
    if (type == TRACE_BEAT) append_beat(writer, index);
    else if (type == TRACE_BACKSTAGE) text_append(&writer->text, "backstage(function() end)");
    else if (type == TRACE_FIGURE) append_figure(writer, command);
    else if (type == TRACE_TAKEAWAY) append_takeaway(writer, command);
    else if (type == TRACE_TURN) append_turn(command, &writer->text);
    else if (type == TRACE_VERDICT) append_sentence(command->text2, &writer->text);
    else append_sentence(command->text, &writer->text);
}
