/* turn.c -- see turn.h. */
#include "sim/trace/turn.h"

#include "sim/trace/picture.h"
#include "sim/trace/record.h"

#include <string.h>

static bool is(TraceText text, const char *word)
{
    return trace_text_equal(text, trace_text(word));
}

static TraceText cell(const PictureRow *row, uint32_t index)
{
    return index < row->count ? row->cells[index] : trace_text("");
}

static void read_row(Turn *turn, const PictureRow *row)
{
    TraceText name = cell(row, 0), value = cell(row, 1);
    if (is(name, "kind") && is(value, "challenge")) turn->kind = TURN_CHALLENGE;
    if (is(name, "control"))
        turn->kind = is(value, "slider") ? TURN_SLIDER : is(value, "menu") ? TURN_MENU : TURN_TEXT;
    if (is(name, "name")) turn->name = value;
    if (is(name, "label")) turn->label = value;
    if (is(name, "hint")) turn->hint = value;
    if (is(name, "solution")) turn->solution = value;
    if (is(name, "limit")) turn->limit = (uint32_t)picture_number(row, 1, UINT8_MAX);
    if (is(name, "number")) turn->exercise = (uint32_t)picture_number(row, 1, UINT32_MAX);
    if (is(name, "play")) turn->can_play = true;
    if (is(name, "choice")) array_push(NULL, &turn->choices, ((TurnChoice){value, cell(row, 2)}));
    if (is(name, "card")) {
        TraceText reason = is(cell(row, 3), " ") ? trace_text("") : cell(row, 3);
        array_push(NULL, &turn->cards, ((TurnCard){value, cell(row, 2), reason}));
        turn->kind = TURN_CARDS;
    }
}

void turn_read(Turn *turn, const Trace *trace, uint64_t seq)
{
    TraceRecord record;
    PictureRow row;
    TraceText none = trace_text("");
    trace_get(trace, seq, &record);
    turn_deinit(turn);
    TraceText goal = record.u.TURN.goal, rest = record.u.TURN.rows;
    *turn =
        (Turn){.kind = TURN_EXERCISE, .name = none, .label = none, .hint = none, .solution = none};
    text_append_bytes(&turn->copy, goal.chars, goal.size);
    text_append_bytes(&turn->copy, rest.chars, rest.size);
    turn->goal = (TraceText){text_chars(&turn->copy), goal.size};
    rest.chars = turn->goal.chars + goal.size;
    while (rest.size > 0 && picture_row(rest, 0, &row)) {
        const char *end = memchr(rest.chars, '\n', rest.size);
        uint32_t used = end ? (uint32_t)(end - rest.chars) + 1 : rest.size;
        read_row(turn, &row);
        rest = (TraceText){rest.chars + used, rest.size - used};
    }
}

void turn_deinit(Turn *turn)
{
    text_deinit(&turn->copy);
    array_deinit(NULL, &turn->choices);
    array_deinit(NULL, &turn->cards);
}

uint32_t turn_find_choice(const Turn *turn, TraceText value)
{
    for (uint32_t i = 0; i < turn->choices.count; i++) {
        if (trace_text_equal(turn->choices.items[i].value, value)) return i;
    }
    return UINT32_MAX;
}
