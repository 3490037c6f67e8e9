/* turn.c -- see turn.h. */
#include "sim/trace/narration/turn.h"

#include "sim/trace/narration/picture.h"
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

/* Returns a cell of a TURN record's row. A cell that holds a single space is returned as empty. */
static TraceText optional_cell(const PictureRow *row, uint32_t index)
{
    return is(cell(row, index), " ") ? trace_text("") : cell(row, index);
}

static uint64_t number_cell(const PictureRow *row, uint32_t index)
{
    return picture_number(row, index, UINT64_C(1000000000000000));
}

static void read_result_row(Turn *turn, const PictureRow *row)
{
    TraceText name = cell(row, 0), value = cell(row, 1);
    if (is(name, "first_hint")) turn->first_hint = value;
    if (is(name, "example")) array_push(NULL, &turn->examples, value);
    if (is(name, "measure") && turn->measure_count < TURN_MEASURES_MAX && number_cell(row, 4) > 0)
        turn->measures[turn->measure_count++] = (TurnMeasure){.title = value,
                                                              .note = optional_cell(row, 2),
                                                              .unit = optional_cell(row, 3),
                                                              .max = number_cell(row, 4),
                                                              .relation = optional_cell(row, 5),
                                                              .goal = number_cell(row, 6)};
    if (!is(name, "forecast")) return;
    turn->question = value;
    for (uint32_t i = 2; i < row->count && turn->forecast_count < TURN_FORECASTS_MAX; i++)
        turn->forecasts[turn->forecast_count++] = row->cells[i];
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
    if (is(name, "play")) turn->can_play = true;
    if (is(name, "choice")) array_push(NULL, &turn->choices, ((TurnChoice){value, cell(row, 2)}));
    if (is(name, "card")) {
        TraceText reason = optional_cell(row, 3);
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
    *turn = (Turn){.kind = TURN_EXERCISE,
                   .name = none,
                   .label = none,
                   .hint = none,
                   .solution = none,
                   .first_hint = none,
                   .question = none};
    text_append_bytes(&turn->copy, goal.chars, goal.size);
    text_append_bytes(&turn->copy, rest.chars, rest.size);
    turn->goal = (TraceText){text_chars(&turn->copy), goal.size};
    rest.chars = turn->goal.chars + goal.size;
    while (rest.size > 0 && picture_row(rest, 0, &row)) {
        const char *end = memchr(rest.chars, '\n', rest.size);
        uint32_t used = end ? (uint32_t)(end - rest.chars) + 1 : rest.size;
        read_row(turn, &row);
        read_result_row(turn, &row);
        rest = (TraceText){rest.chars + used, rest.size - used};
    }
    if (turn->kind != TURN_SLIDER || turn->choices.count < 2) turn->measure_count = 0;
}

TurnTry turn_read_try(TraceText rows)
{
    TurnTry attempt = {.value = trace_text("")};
    PictureRow row;
    if (picture_row(rows, 0, &row)) attempt.value = cell(&row, 0);
    for (uint32_t i = 1; picture_row(rows, i, &row); i++) {
        if (is(cell(&row, 0), "forecast") && cell(&row, 1).size == 1)
            attempt.forecast = (uint8_t)(cell(&row, 1).chars[0] - 'a' + 1);
        if (is(cell(&row, 0), "measure") && attempt.value_count < TURN_MEASURES_MAX)
            attempt.values[attempt.value_count++] =
                (MeasuredValue){number_cell(&row, 1), is(cell(&row, 2), "met")};
    }
    return attempt;
}

void turn_deinit(Turn *turn)
{
    text_deinit(&turn->copy);
    array_deinit(NULL, &turn->choices);
    array_deinit(NULL, &turn->cards);
    array_deinit(NULL, &turn->examples);
}

uint32_t turn_find_choice(const Turn *turn, TraceText value)
{
    for (uint32_t i = 0; i < turn->choices.count; i++) {
        if (trace_text_equal(turn->choices.items[i].value, value)) return i;
    }
    return UINT32_MAX;
}
