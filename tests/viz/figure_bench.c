/* figure_bench.c -- draws the stills of figures for tests, and searches them (figure_bench.h). */
#include "tests/viz/figure_bench.h"

#include "viz/figures/motion/figures.h"

#include <CUnit/CUnit.h>

#include <string.h>

const Diagram *still_of_beat(Bench *bench, uint32_t beat)
{
    const LessonScreen *screen = &bench->app.lesson.screen;
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench->app, beat - 1));
    if (screen->failure) printf("\n  %s\n", screen->failure);
    CU_ASSERT_TRUE_FATAL(screen->beat < screen->beats.count);
    lesson_finish_beat(&bench->app);
    frame(bench);
    return &screen->motion.to;
}

const Diagram *still_at(Bench *bench, FigureKind kind, SimTime time)
{
    return still_in(bench, kind, time, FIGURE_AREA);
}

const Diagram *still_in(Bench *bench, FigureKind kind, SimTime time, Rect area)
{
    App *app = &bench->app;
    Diagram *still = &app->lesson.screen.motion.to; /* app_close releases it */
    go(bench, time);
    run_index_update(&app->index, app->source.trace);
    SimTime since = time > SIM_SEC ? time - SIM_SEC : 0;
    Moment begin = {trace_last_at(app->source.trace, since), since};
    FigureInput input = {.model = &app->model,
                         .index = &app->index,
                         .kind = kind,
                         .area = area,
                         .begin = begin,
                         .end = {app->model.state.seq, time},
                         .messages = begin.seq};
    figure_draw(still, &input, &app->metrics, THEME_DARK);
    return still;
}

uint32_t still_count(const Diagram *still, ObjectKind kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < still->objects.count; i++)
        count += still->objects.items[i].kind == kind;
    return count;
}

bool still_has_text(const Diagram *still, const char *part)
{
    for (uint32_t i = 0; i < still->list.items.count; i++) {
        const DrawItem *item = &still->list.items.items[i];
        if (item->kind == DRAW_TEXT && strstr(still->list.chars.items + item->first, part))
            return true;
    }
    return false;
}
