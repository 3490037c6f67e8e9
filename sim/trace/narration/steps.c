/* steps.c -- see steps.h. */
#include "sim/trace/narration/steps.h"

#include "sim/trace/narration/picture.h"

#include <string.h>

static bool ends_with(TraceText text, const char *end)
{
    size_t size = strlen(end);
    return text.size >= size && memcmp(text.chars + text.size - size, end, size) == 0;
}

StepWait steps_read_wait(TraceText waits)
{
    StepWait wait = {.condition = waits, .then_stops = ends_with(waits, OPERATION_STOPS)};
    if (wait.then_stops) wait.condition.size -= (uint32_t)strlen(OPERATION_STOPS);
    /* Older traces have the second text. */
    wait.is_paused =
        ends_with(waits, OPERATION_PAUSED) || ends_with(waits, "somebody lets it go on");
    return wait;
}

uint32_t steps_count(TraceText steps)
{
    uint32_t count = 0;
    PictureRow row;
    while (picture_row(steps, count, &row)) count++;
    return count;
}

static HostId host_of(const PictureRow *row, uint32_t cell)
{
    TraceText text = cell < row->count ? row->cells[cell] : (TraceText){"", 0};
    if (text.size == 0 || text.chars[0] < '0' || text.chars[0] > '9') return HOST_NONE;
    return (HostId)picture_number(row, cell, HOSTS_MAX - 1);
}

static StepKind kind_of(TraceText word)
{
    static const char *const words[] = {
        [STEP_OTHER] = "",       [STEP_RESTART] = "restart", [STEP_PROMOTE] = "promote",
        [STEP_ADD] = "add",      [STEP_FOLLOW] = "follow",   [STEP_MOVE] = "move",
        [STEP_REMOVE] = "remove"};
    for (uint32_t kind = STEP_RESTART; kind <= STEP_REMOVE; kind++) {
        if (word.size == strlen(words[kind]) && memcmp(word.chars, words[kind], word.size) == 0)
            return (StepKind)kind;
    }
    return STEP_OTHER;
}

bool steps_at(TraceText steps, uint32_t number, OperationStep *step)
{
    PictureRow row;
    if (number == 0 || !picture_row(steps, number - 1, &row)) return false;
    *step = (OperationStep){.kind = kind_of(row.cells[0]),
                            .host = host_of(&row, 1),
                            .other = host_of(&row, 2),
                            .words = row.cells[0]};
    if (step->kind == STEP_MOVE) step->slots = (uint32_t)picture_number(&row, 3, 16384);
    return true;
}
