/* screen.c -- see screen.h: the two runs, where everything stands, and what the mouse is on. */
#include "viz/screens/branch/screen.h"

#include "sim/base/bitset.h"
#include "viz/scene/panel.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <stdarg.h>
#include <stdio.h>

#define MARGIN      24.0f
#define GAP         8.0f
#define PANEL_GAP   16.0f
#define HEADER      56.0f
#define TIMELINE    176.0f
#define BELOW       0.274f /* part of the height for the numbers */
#define BELOW_LEAST 230.0f
#define HEAD        62.0f /* the name of a future, over its stage */
#define PANEL_FOOT  18.0f
#define TABLE_PART  0.55f

#define SMALL_HEADER   48.0f
#define SMALL_MARGIN   16.0f
#define SMALL_TIMELINE 89.0f
#define SMALL_HEAD     42.0f
#define SMALL_REASON   56.0f

#define PAST_SHOWN 4u /* the past takes one part of the timeline, the futures so many */

/* --- the runs --- */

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
    hit_deinit(&side->hosts);
    array_deinit(NULL, &side->states);
    array_deinit(NULL, &side->errors);
}

void branch_screen_open(BranchScreen *futures, const Trace *first, const Trace *second,
                        SimTime fork)
{
    *futures = (BranchScreen){.fork = fork, .time = fork, .chosen = 1};
    open_side(&futures->sides[0], first, fork);
    open_side(&futures->sides[1], second, fork);
    UiState *ui = &futures->ui;
    ui->selected = ui->hovered = HOST_NONE;
    ui->hovered_slot = -1;
    ui->mouse_gone = ui->paused = true;
    ui->speed_permille = 1000;
    branch_screen_resize(futures, 1920, 1080, 1);
    branch_screen_grow(futures);
}

void branch_screen_close(BranchScreen *futures)
{
    close_side(&futures->sides[0]);
    close_side(&futures->sides[1]);
    array_deinit(NULL, &futures->rows);
    array_deinit(NULL, &futures->differences);
    hit_deinit(&futures->hits);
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

void branch_screen_resize(BranchScreen *futures, float width, float height, float scale)
{
    UiState *ui = &futures->ui;
    ui->width = width;
    ui->height = height;
    ui->scale = scale;
    ui->projector = width < 1600 || height < 900;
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

/* --- where everything stands --- */

static void divide_panel(BranchScreenLayout *layout, uint32_t i, float head, float margin)
{
    Rect rest = layout->panels[i];
    rect_take_top(&rest, head);
    rect_take_bottom(&rest, margin);
    layout->stages[i] = rest;
}

static BranchScreenLayout layout_full(float w, float h)
{
    BranchScreenLayout layout = {.is_full = true, .header = {0, 0, w, HEADER}};
    layout.timeline = (Rect){0, h - TIMELINE, w, TIMELINE};
    float below = h * BELOW < BELOW_LEAST ? BELOW_LEAST : h * BELOW;
    layout.below = (Rect){MARGIN, layout.timeline.y - 2 * GAP - below, w - 2 * MARGIN, below};
    Rect both = {MARGIN, HEADER + GAP, w - 2 * MARGIN, layout.below.y - GAP - HEADER - GAP};
    for (uint32_t i = 0; i < 2; i++) {
        layout.panels[i] = rect_column(both, i, 2, PANEL_GAP);
        divide_panel(&layout, i, HEAD, PANEL_FOOT);
    }
    Rect rest = rect_inset(layout.below, MARGIN, 0);
    layout.table = rect_take_left(&rest, rest.w * TABLE_PART - MARGIN);
    rect_take_left(&rest, 2 * MARGIN);
    layout.reason = rest;
    return layout;
}

static BranchScreenLayout layout_small(float w, float h)
{
    BranchScreenLayout layout = {.header = {0, 0, w, SMALL_HEADER}};
    layout.timeline = (Rect){0, h - SMALL_TIMELINE, w, SMALL_TIMELINE};
    layout.reason =
        (Rect){SMALL_MARGIN, layout.timeline.y - SMALL_REASON, w - 2 * SMALL_MARGIN, SMALL_REASON};
    layout.below = layout.reason;
    Rect both = {SMALL_MARGIN, SMALL_HEADER + GAP, w - 2 * SMALL_MARGIN,
                 layout.reason.y - SMALL_HEADER - GAP};
    for (uint32_t i = 0; i < 2; i++) {
        layout.panels[i] = rect_column(both, i, 2, GAP);
        divide_panel(&layout, i, SMALL_HEAD, 10);
    }
    return layout;
}

BranchScreenLayout branch_screen_layout(const BranchScreen *futures)
{
    const UiState *ui = &futures->ui;
    return ui->projector ? layout_small(ui->width, ui->height) : layout_full(ui->width, ui->height);
}

Ui branch_screen_ui(BranchScreen *futures, DrawList *list, const TextMetrics *metrics)
{
    Ui ui = panel_ui(list, &futures->ui, metrics);
    ui.hits = &futures->hits;
    if (!futures->ui.mouse_gone) ui.mouse = futures->ui.mouse;
    return ui;
}

void branch_screen_say(BranchScreen *futures, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(futures->ui.message, sizeof(futures->ui.message), format, args);
    va_end(args);
}

/* The last lane makes room. */
static void draw_message(const BranchScreen *futures, const Ui *ui,
                         const BranchScreenLayout *layout)
{
    const char *words = futures->ui.message;
    float high = layout->is_full ? 32 : 26, width = label_width(ui, TYPE_BODY_STRONG, words) + 32;
    Rect rect = {layout->panels[0].x, futures->ui.height - high - 6, width, high};
    if (words[0] == '\0') return;
    if (rect.w > futures->ui.width - 2 * rect.x) rect.w = futures->ui.width - 2 * rect.x;
    draw_rect(ui->list, rect, 7, ui->theme->invert, STROKE_NONE);
    label_in(ui, rect, ALIGN_LEFT, 16, TYPE_BODY_STRONG, ui->theme->ink, words);
}

void branch_screen_frame(BranchScreen *futures, DrawList *list, const TextMetrics *metrics)
{
    BranchScreenLayout layout = branch_screen_layout(futures);
    hit_clear(&futures->hits);
    Ui ui = branch_screen_ui(futures, list, metrics);
    draw_rect(list, (Rect){0, 0, futures->ui.width, futures->ui.height}, 0, ui.theme->stage,
              STROKE_NONE);
    branch_screen_draw_sides(futures, &ui, &layout);
    branch_screen_draw_table(futures, &ui, &layout);
    branch_screen_draw_header(futures, &ui, &layout);
    branch_screen_draw_time(futures, &ui, &layout);
    draw_message(futures, &ui, &layout);
}

/* --- the mouse --- */

void branch_screen_point(BranchScreen *futures, Point at)
{
    BranchScreenLayout layout = branch_screen_layout(futures);
    futures->ui.mouse = at;
    futures->ui.mouse_gone = false;
    futures->ui.hovered = HOST_NONE;
    for (uint32_t i = 0; i < 2; i++) {
        if (!rect_contains(layout.panels[i], at)) continue;
        futures->chosen = i;
        const Hit *host = hit_at(&futures->sides[i].hosts, at);
        futures->ui.hovered = host ? (HostId)host->argument : HOST_NONE;
    }
}
