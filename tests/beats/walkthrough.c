/* walkthrough.c -- the checks of a run without beats: every slide is legible, the requests add up, and a moment looks
 * the same however it is reached. */
#include "tests/beats/checks.h"

#include "sim/analysis/metrics/requests.h"

#include <string.h>

#define PLAYED_FRAMES 19U /* frames of 100 ms that are played of each walkthrough step */

static void check_slide(Checker *checker, uint32_t step)
{
    static const Rect windows[] = {{0, 0, 390, 664}, {0, 0, 1280, 720}};
    App *app = checker->app;
    for (ThemeName theme = THEME_COUNT; theme-- > 0;) {
        for (size_t i = 0; i < ARRAY_LENGTH(windows); i++) {
            checker->state = i == 0 ? ", on a phone" : "";
            app->shell->theme = theme;
            app_resize(app, (int)windows[i].w, (int)windows[i].h, 1);
            run_go_to(app, step, true);
            app_frame(app, checker->metrics);
            /* The cluster figure has its own checks, in bands.c and labels.c. */
            check_texts(checker, &app->lesson.screen.surface.page.list, windows[i],
                        TEXT_SIZE_DENSE);
            if (run_screen_episode(&app->run.screen)->kind == EPISODE_END ||
                run_screen_slot(&app->run.screen))
                check_texts(checker, &app->list, windows[i], TEXT_SIZE_DENSE);
            checker->frames++;
        }
    }
}

static void describe(Checker *checker, App *app, Text *figure, Text *words)
{
    app_frame(app, checker->metrics);
    RequestTotals totals = requests_totals(app->index.measure, ALL_CLIENTS, app->time);
    /* The words on the screen are those of the whole step, which screen.c checks. */
    Caption caption = {0};
    episodes_caption_at(app->run.screen.episodes, &app->model.state, app->time, &caption);
    draw_dump(&app_still(app)->list, figure);
    text_append(words, "%s %s (%s, %s, %s)", text_chars(&caption.event),
                text_chars(&caption.effect), count_text(totals.served).chars,
                count_text(totals.waiting).chars, count_text(totals.failed).chars);
    caption_deinit(&caption);
}

static void check_same(Checker *checker, App *app, const Text *played_figure,
                       const Text *played_words)
{
    Text figure = {0};
    Text words = {0};
    describe(checker, app, &figure, &words);
    if (strcmp(text_chars(&figure), text_chars(played_figure)) != 0)
        report(checker, "the figure differs");
    if (strcmp(text_chars(&words), text_chars(played_words)) != 0)
        report(checker, "\"%s\" instead of \"%s\"", text_chars(&words), text_chars(played_words));
    text_deinit(&figure);
    text_deinit(&words);
}

/* Checks the request totals against the simulator of `truncated`, a second run that has stopped at the moment shown. */
static void check_requests(Checker *checker, const App *truncated)
{
    const App *app = checker->app;
    const Sim *sim = script_sim(truncated->source.script);
    RequestTotals totals = requests_totals(app->index.measure, ALL_CLIENTS, app->time);
    RequestBin bin = {{0}};
    uint64_t sent = 0;
    uint64_t drawn = 0;
    for (uint32_t i = 1; i <= sim_workload_count(sim); i++)
        sent += sim_workload_counts(sim, i)->begun;
    requests_add_bins(app->index.measure, ALL_CLIENTS, (Stretch){0, app->time + 1}, app->time, &bin,
                      1);
    for (int i = 0; i < REQUEST_CLASS_COUNT; i++) drawn += bin.counts[i];
    if (totals.served + totals.waiting + totals.failed != sent || drawn != sent)
        report(checker, "%s requests were sent, but the totals or the strip (%s) differ",
               count_text(sent).chars, count_text(drawn).chars);
}

static void check_moment(Checker *checker, App *truncated, uint32_t step)
{
    App *app = checker->app;
    Text figure = {0};
    Text words = {0};
    run_play_step(app, step);
    SimTime begin = app->time;
    for (uint32_t i = 0; i < PLAYED_FRAMES; i++) run_pass_time(app, 100, NULL);
    SimTime time = app->time;
    if (time == begin || app->model.state.seq < trace_last_at(app->source.trace, time))
        return; /* seeking to a time cannot reach this moment */
    describe(checker, app, &figure, &words);
    checker->state = ", scrubbed";
    run_go_to(app, step + 1, true);
    app_frame(app, checker->metrics);
    run_seek(app, time);
    check_same(checker, app, &figure, &words);
    checker->state = ", truncated";
    source_run(&truncated->source, time);
    play_jump(truncated, time);
    check_same(checker, truncated, &figure, &words);
    check_requests(checker, truncated);
    text_deinit(&figure);
    text_deinit(&words);
}

static void check_end(Checker *checker)
{
    const App *app = checker->app;
    ClientImpact impact = impact_of_trace(app->source.trace, SIM_TIME_NEVER);
    RequestTotals totals = requests_totals(app->index.measure, ALL_CLIENTS, app->time);
    if (app->time > 0 && app->run.screen.span.to != app->time)
        report(checker, "the time bar does not end with the run");
    if (totals.served != impact.requests - impact.failed ||
        totals.failed != impact.failed - impact.pending || totals.hanging < impact.pending)
        report(checker, "the totals differ from the impact of the run");
}

void check_walkthrough(Checker *checker, const AppOptions *options)
{
    static App truncated;
    App *app = checker->app;
    Error err = {{0}};
    if (!app_open(&truncated, checker->file, options, &err)) {
        report(checker, "it does not open again: %s", err.text);
        return;
    }
    run_open(&truncated);
    app_resize(&truncated, 1280, 720, 1);
    run_complete(app);
    for (uint32_t step = 0; step < app->run.screen.steps.count; step++) {
        check_slide(checker, step);
        check_moment(checker, &truncated, step);
    }
    check_end(checker);
    app_close(&truncated);
}
