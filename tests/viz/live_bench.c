/* live_bench.c -- drives the run screen, a lesson or a lab in tests (live_bench.h). */
#include "tests/viz/live_bench.h"

#include "tests/viz/legible.h"
#include "viz/screens/run/control/lab.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/terminal/terminal.h"

#include <CUnit/CUnit.h>

#include <string.h>

static void open_with(Bench *bench, const char *path, const AppOptions *options)
{
    Error err = {{0}};
    *bench = (Bench){.log = tmpfile()};
    CU_ASSERT_TRUE_FATAL(app_open(&bench->app, path, options, &err));
    app_resize(&bench->app, 1280, 720, 1);
}

void live_bench_open(Bench *bench, const char *path)
{
    open_with(bench, path, &(AppOptions){.source.seed = 1});
}

void live_bench_open_key_by_key(Bench *bench)
{
    AppOptions options = {
        .source = {.seed = 1, .settings = {{"atomic", "false"}}, .setting_count = 1}};
    open_with(bench, "scenarios/drills/free-play.lua", &options);
    app_present(&bench->app, 0);
    frame(bench);
}

static void take_turn(App *app)
{
    if (run_is_shown(app)) run_pass_time(app, 100, NULL);
    else lesson_pass_time(app, 100);
}

void live_bench_pass(Bench *bench, uint32_t wall_ms)
{
    App *app = &bench->app;
    while (lab_is_preparing(app) || app->pause.pending.action || app->run.pending.action)
        take_turn(app);
    for (uint32_t passed = 0; passed < wall_ms; passed += 100) take_turn(app);
    frame(bench);
}

bool live_bench_offers(Bench *bench, uint32_t action)
{
    frame(bench);
    return find_hit(bench, action, 0) != NULL;
}

void live_bench_click(Bench *bench, uint32_t action, int64_t argument)
{
    click_on(bench, action, argument);
}

void live_bench_enter(Bench *bench, const char *line)
{
    type(bench, line);
    press(bench, KEY_RETURN);
    live_bench_pass(bench, 300);
}

static bool take_has(Text *text, const char *words)
{
    bool is_found = strstr(text_chars(text), words) != NULL;
    text_deinit(text);
    return is_found;
}

bool live_bench_draws(Bench *bench, const char *words)
{
    Text dump = {0};
    frame(bench);
    draw_dump(&bench->app.list, &dump);
    return take_has(&dump, words);
}

bool live_bench_has_output(Bench *bench, const char *words)
{
    Text all = {0};
    terminal_copy(app_terminal_model(&bench->app), (TerminalPosition){0},
                  (TerminalPosition){UINT32_MAX, UINT32_MAX}, &all);
    return take_has(&all, words);
}

/* A trailing space has no ink, so the badge of a node may cover it. */
static void trim_texts(DrawList *list)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        DrawItem *item = &list->items.items[i];
        if (item->kind != DRAW_TEXT || item->align != ALIGN_LEFT) continue;
        while (item->count > 0 && list->chars.items[item->first + item->count - 1] == ' ')
            item->count--;
    }
}

bool live_bench_is_legible(Bench *bench)
{
    App *app = &bench->app;
    Legible drawn = {
        .row = app->source.name, .list = &app->list, .metrics = &app->metrics, .size_least = 11.5f};
    frame(bench);
    trim_texts(&app->list);
    return legible_small(&drawn) + legible_cut(&drawn) + legible_covered(&drawn) == 0;
}
