/* screen.c -- see screen.h: the two runs, and the moment that is shown. */
#include "viz/screens/branch/screen.h"

#include <stdarg.h>
#include <stdio.h>

#define PAST_SHOWN 4u /* the past takes one part of the timeline, the futures so many */

static void open_side(Branch *side, const Trace *trace, SimTime time)
{
    *side = (Branch){.trace = trace};
    model_init(&side->model, trace);
    model_init(&side->last, trace);
    run_index_update(&side->index, trace);
    side->known_to = trace_end(trace);
    model_seek(&side->model, time);
}

static void close_side(Branch *side)
{
    model_deinit(&side->model);
    model_deinit(&side->last);
    run_index_deinit(&side->index);
    diagram_deinit(&side->still);
    array_deinit(NULL, &side->states);
}

void branch_screen_open(BranchScreen *futures, const Trace *first, const Trace *second,
                        SimTime fork)
{
    *futures = (BranchScreen){.fork = fork, .time = fork};
    open_side(&futures->sides[0], first, fork);
    open_side(&futures->sides[1], second, fork);
    UiState *ui = &futures->ui;
    ui->selected = ui->hovered = HOST_NONE;
    ui->hovered_slot = -1;
    ui->mouse_gone = ui->paused = true;
    branch_screen_grow(futures);
}

void branch_screen_close(BranchScreen *futures)
{
    close_side(&futures->sides[0]);
    close_side(&futures->sides[1]);
    array_deinit(NULL, &futures->rows);
    array_deinit(NULL, &futures->differences);
    surface_deinit(&futures->surface);
    *futures = (BranchScreen){0};
}

void branch_screen_replace(BranchScreen *futures, const Trace *second)
{
    close_side(&futures->sides[1]);
    open_side(&futures->sides[1], second, futures->time);
    futures->is_whole = futures->is_reason = false;
    futures->reason[0] = '\0';
    futures->first_row = futures->difference = 0;
    array_clear(&futures->rows);
    array_clear(&futures->differences);
    branch_screen_grow(futures);
}

SimTime branch_screen_known_to(const BranchScreen *futures)
{
    SimTime first = futures->sides[0].known_to, second = futures->sides[1].known_to;
    return first < second ? first : second;
}

void branch_screen_grow(BranchScreen *futures)
{
    SimTime most = futures->fork + SIM_SEC;
    for (uint32_t i = 0; i < 2; i++) {
        Branch *side = &futures->sides[i];
        run_index_update(&side->index, side->trace);
        side->known_to = trace_end(side->trace);
        if (side->known_to > most) most = side->known_to;
    }
    futures->end = most;
    SimSpan before = (most - futures->fork) / PAST_SHOWN;
    if (before < 2 * SIM_SEC) before = 2 * SIM_SEC;
    futures->from = futures->fork > before ? (futures->fork - before) / SIM_SEC * SIM_SEC : 0;
}

void branch_screen_seek(BranchScreen *futures, SimTime time)
{
    SimTime known = branch_screen_known_to(futures);
    futures->time = time < known ? time : known;
    for (uint32_t i = 0; i < 2; i++) model_seek(&futures->sides[i].model, futures->time);
}

void branch_screen_say(BranchScreen *futures, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(futures->ui.message, sizeof(futures->ui.message), format, args);
    va_end(args);
}
