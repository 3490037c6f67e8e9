/* app.c -- opening a run, one frame of it, messages. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/app/keys.h"
#include "viz/app/learner.h"
#include "viz/app/terminal.h"
#include "viz/course/course.h"
#include "viz/scene/panel.h"
#include "viz/screens/run/screen.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define FULL_WIDTH   1600 /* logical px from which the full form is shown (view tokens §5) */
#define FULL_HEIGHT  900
#define USUAL_WIDTH  1920 /* the size that the full form is drawn for */
#define USUAL_HEIGHT 1080
#define SMALL_WIDTH  853 /* the small form is drawn for this many logical px */
#define SMALL_HEIGHT 480

void app_message(App *app, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(app->ui.message, sizeof(app->ui.message), format, args);
    va_end(args);
    app->dirty = true;
}

HostId app_find_host(const App *app, const char *name)
{
    for (uint32_t i = 0; i < app->model.state.hosts.count; i++) {
        if (strcmp(app->model.state.hosts.items[i].name, name) == 0) return (HostId)i;
    }
    return HOST_NONE;
}

/* Lines that begin with `step`: how many dots the card has before the lesson has come so far.
 * Simplified: a step inside a loop counts once; the dots grow when more come. */
static uint32_t count_steps(const char *text)
{
    uint32_t steps = 0;
    for (const char *line = text; line; line = strchr(line, '\n')) {
        while (*line == '\n' || *line == ' ' || *line == '\t') line++;
        if (strncmp(line, "step", 4) == 0 && line[4] != '\0' && strchr(" (\"'[", line[4])) steps++;
    }
    return steps;
}

float app_natural_scale(int width, int height)
{
    bool is_full = width >= FULL_WIDTH && height >= FULL_HEIGHT;
    float by_width = (float)width / (is_full ? USUAL_WIDTH : SMALL_WIDTH);
    float by_height = (float)height / (is_full ? USUAL_HEIGHT : SMALL_HEIGHT);
    float scale = by_width < by_height ? by_width : by_height;
    if (is_full) scale = floorf(2 * scale) / 2; /* steps in which lines stay sharp */
    else if (scale > 1.5f) scale = 1.5f;
    return scale < 1 ? 1 : scale;
}

float app_next_scale(int width, int height, float scale)
{
    static const float steps[] = {1.5f, 2, 3, 4};
    float natural = app_natural_scale(width, height);
    for (uint32_t i = 0; i < ARRAY_LENGTH(steps); i++) {
        bool has_room =
            (float)width / steps[i] >= SMALL_WIDTH - 1 && (float)height / steps[i] >= SMALL_HEIGHT;
        if (steps[i] > scale + 0.01f && has_room) return steps[i];
    }
    return scale > natural + 0.01f || scale < natural - 0.01f ? natural : 1;
}

void app_resize(App *app, int width, int height, float scale)
{
    app->ui.width = fmaxf((float)width / scale, walkthrough_is_shown(app) ? 1 : LAYOUT_WIDTH_MIN);
    app->ui.height = fmaxf((float)height / scale, LAYOUT_HEIGHT_MIN);
    app->ui.scale = scale;
    app->ui.projector = app->ui.width < FULL_WIDTH || app->ui.height < FULL_HEIGHT;
    app->dirty = true;
}

void app_start(App *app, const AppOptions *options)
{
    model_init(&app->model, app->source.trace);
    app_terminal_create(app);
    learner_create(app);
    app->ui.selected = app->ui.hovered = app->ui.menu_host = HOST_NONE;
    app->ui.hovered_slot = -1;
    app->ui.mouse_gone = true;
    app->ui.timeline_focus = true;
    app->ui.theme = options->theme;
    app->ui.dock = options->tab;
    app->ui.dock_follows = !options->has_tab;
    app->ui.lens = options->lens;
    app->ui.live = app->source.script != NULL;
    app->ui.view_to = 12 * SIM_SEC;
    app->ui.source_text = app->source.text;
    app->ui.source_name = app->source.name;
    app->speed_permille = app->ui.speed_permille = 1000;
    app->span_max = 200 * SIM_MS;
    app->source_steps = app->source.text ? count_steps(app->source.text) : 0;
    app->director = true;
    app->lesson.screen.course.number = course_number(trace_header(app->source.trace)->scenario);
    app->want_select = options->select;
    app->want_as = options->as;
    app->want_dock = options->has_tab;
    app->metrics = draw_metrics_plain();
    if (app->source.file && options->source.reads_lazily) app->index.limit = SOURCE_FIRST_RECORDS;
    if (!walkthrough_has_long_start(app)) play_jump(app, 0);
    else run_index_update(&app->index, app->source.trace);
}

bool app_open(App *app, const char *path, const AppOptions *options, Error *err)
{
    memset(app, 0, sizeof(*app));
    if (!source_open(&app->source, path, &options->source, err)) {
        source_close(&app->source);
        return false;
    }
    app_start(app, options);
    return true;
}

void app_close(App *app)
{
    if (app->branches) branch_close(app);
    learner_finish(app);
    live_close(app);
    walk_screen_deinit(&app->walk.screen);
    try_branches_close(&app->lesson.turn.branches);
    lesson_screen_deinit(&app->lesson.screen);
    model_deinit(&app->model);
    run_index_deinit(&app->index);
    draw_deinit(&app->list);
    lanes_deinit(&app->lanes);
    stage_plan_deinit(&app->plan);
    array_deinit(NULL, &app->answers);
    array_deinit(NULL, &app->tallies);
    app_terminal_destroy(app);
    learner_destroy(app);
    tabs_forget_run(app);
    source_close(&app->source);
}

Layout app_layout(const App *app)
{
    return scene_layout(&app->ui, SCENE_LANES);
}

/* Nodes named on the command line are chosen as soon as they exist. */
static void obey_names(App *app)
{
    HostId host = app->want_select ? app_find_host(app, app->want_select) : HOST_NONE;
    if (host != HOST_NONE) {
        app->ui.selected = host;
        app->want_select = NULL;
    }
    host = app->want_as ? app_find_host(app, app->want_as) : HOST_NONE;
    if (host != HOST_NONE) {
        app->ui.selected = host;
        app->ui.lens = LENS_NODE;
        app->want_as = NULL;
    }
}

/* The line of the script now executing; in the past nobody knows it. */
static uint32_t line_now(const App *app)
{
    if (!app->source.script || app->source.status != SCRIPT_RUNNING) return 0;
    if (app->time < source_end(&app->source)) return 0;
    int line = script_line(app->source.script);
    return line > 0 ? (uint32_t)line : 0;
}

/* The node of the terminal's pointed row is marked like one under the mouse, but has no tooltip. */
static void draw_dashboard(App *app)
{
    UiState shown = app->ui;
    if (shown.hovered == HOST_NONE && tabs_is_shown(app, DOCK_CONSOLE))
        shown.hovered = app_terminal_pointed_host(app);
    shown.mouse_gone |= shown.hovered != app->ui.hovered;
    scene_frame(&app->list, &app->model, &shown, &app->plan, &app->lanes, &app->metrics);
}

void app_frame(App *app, const TextMetrics *metrics)
{
    UiState *ui = &app->ui;
    if (app->metrics.state != metrics->state) app->lesson.screen.is_planned = false;
    app->metrics = *metrics;
    learner_update(app);
    if (app->lesson.is_shown) {
        draw_clear(&app->list);
        lesson_frame(app);
        return;
    }
    if (app->branches) {
        branch_frame(app, metrics);
        return;
    }
    ui->ask = app->what_if.is_open ? &app->what_if.ask : NULL;
    obey_names(app);
    if (app->want_dock && app_layout(app).dock.w <= 0)
        ui->dock_over = true; /* it has no other place */
    model_look_at(&app->model, ui->selected);
    mouse_look(app);
    if (ui->lens == LENS_NODE && !panel_is_belief(&app->model, ui)) ui->lens = LENS_TRUTH;
    run_index_update(&app->index, app->source.trace);
    if (app->want_dock && ui->dock == DOCK_CONSOLE && app_terminal_is_empty(app))
        ui->dock = DOCK_REQUESTS; /* the page of that tab that is not empty */
    app->want_dock = false;
    ui->index = &app->index;
    ui->known_to = source_end(&app->source);
    ui->seen_to = app->seen_to;
    ui->other_view = app->lab                   ? "lab"
                     : lesson_is_available(app) ? "lesson"
                     : app->live.is_open        ? "free play"
                                                : "walkthrough";
    ui->caption = walkthrough_caption(app);
    ui->source_line = line_now(app);
    app_terminal_draw_tab(app);
    tabs_frame(app);
    /* Not every step that a script names is taken: at the end the run itself knows better. */
    bool goes_on = app->source.script && app->source.status == SCRIPT_RUNNING;
    ui->steps_total = goes_on ? app->source_steps : app->index.steps.count;
    draw_clear(&app->list);
    stage_plan_transition(&app->plan, &app->model, ui, app_layout(app).stage, metrics);
    draw_dashboard(app);
}
