/* figure.c -- draws the stage of the run screen: the cluster, one host's view of it, one migrating slot, a picture of
 * the script, or the end card. */
#include "viz/screens/run/parts.h"

#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/figures/input/areas.h"
#include "viz/figures/motion/figures.h"
#include "viz/figures/request/figure.h"
#include "viz/panels/pictures/pictures.h"
#include "viz/scene/choice.h"
#include "viz/scene/panel.h"
#include "viz/screens/run/lab.h"

#include <inttypes.h>
#include <string.h>

/* The least heights of the layouts. In less room, the figure is scaled down. */
#define CLUSTER_HEIGHT  420.0F
#define END_HEIGHT      350.0F
#define RECEIPTS_HEIGHT 75.0F
#define VIEW_TITLE      44.0F

#define SLOT_SCALE ((float)TEXT_SIZE_DENSE / TEXT_SIZE_SMALL)
/* The smallest area in which the migration figure is drawn in portrait orientation. */
#define SLOT_PORTRAIT ((Rect){40, 64, 434, 506})
/* The figure of a slot's migration draws messages from this many records earlier, to include its first command. */
#define COMMAND_RECORDS 100U

/* Returns the migration figure's area in an upright window: as tall as possible while its text stays legible. */
static Rect portrait_area(Rect room)
{
    Rect area = SLOT_PORTRAIT;
    area.h += fmaxf(floorf(figure_frame(room).h / SLOT_SCALE - figure_frame(area).h), 0);
    return area;
}

static void choose_slot(FigureInput *input, const SlotWalk *slot, Rect room)
{
    uint64_t first = slot->steps[0].at.seq;
    input->kind = FIGURE_MIGRATION;
    input->area = input->area.w < 1.2F * input->area.h ? portrait_area(room)
                  : figure_is_narrow(input)            ? FIGURE_NARROW
                                                       : FIGURE_AREA;
    input->rows = trace_text(slot->rows);
    input->messages = first > COMMAND_RECORDS ? first - COMMAND_RECORDS : 0;
    input->begin = slot->steps[slot->shown - (slot->shown > 0)].at;
    /* The commands before a crash are long past when its outcome is shown. */
    if (slot->steps[slot->shown].kind == SLOT_STEP_OUTCOME)
        input->messages = slot->steps[slot->shown].at.seq;
    if (input->request) input->begin = input->end; /* only the requested key stands out */
}

/* Appends the options `show` and `hide` of the script's last figure, if that is a cluster. */
static void append_script_options(const FigureInput *input, Text *rows)
{
    Records figures = records_between(&input->index->records, TRACE_FIGURE, 0, input->end.seq);
    TraceRecord last;
    PictureRow row;
    if (figures.count == 0) return;
    trace_get(input->model->trace, figures.seqs[figures.count - 1], &last);
    if (last.u.FIGURE.kind != FIGURE_CLUSTER) return;
    for (uint32_t i = 0; picture_row(last.u.FIGURE.rows, i, &row); i++) {
        FigureText name = figure_text(row.cells[0]);
        if (row.count > 1 && (strcmp(name.chars, "show") == 0 || strcmp(name.chars, "hide") == 0))
            text_append(rows, "%s\t%s\n", name.chars, figure_text(row.cells[1]).chars);
    }
}

static void choose_cluster(FigureInput *input, RunScreen *screen)
{
    const Episode *episode = run_screen_episode(screen);
    Text *rows = &screen->rows;
    text_clear(rows);
    text_append(rows, "show\tservice\nhide\toperator\n");
    if (screen->ui->is_simplified && input->model->islands.count <= 1)
        text_append(rows, "hide\tquorum\n");
    append_script_options(input, rows);
    if (screen->ui->selected < input->model->hosts.count)
        text_append(rows, "select\t%u\n", screen->ui->selected);
    if (screen->is_zoomed) text_append(rows, "zoom\t%" PRIu32 "\n", screen->zoom);
    input->kind = FIGURE_CLUSTER;
    input->rows = live_text(rows);
    input->begin =
        screen->is_slide ? episode->begin : episodes_begin_at(screen->episodes, input->end);
    input->messages = input->end.seq;
    if (!input->is_question) input->caption = &screen->caption;
}

static void draw_end_card(RunScreen *screen, const FigureInput *input)
{
    Surface *surface = screen->surface;
    LiveFigure *figure = &screen->figure;
    ShardPalette palette = figure_palette(input, screen->source->theme);
    palette.by_position = !palette.all_have_hues;
    diagram_begin(&figure->still, screen->source->metrics, &palette);
    run_end_draw(&figure->still, screen,
                 screen->ui->has_panel ? input->area : figure_frame(input->area));
    diagram_finish(&figure->still);
    figure->change_ms = 0;
    draw_copy(&surface->figure, &figure->still.list, 0, figure->still.list.items.count,
              TRANSFORM_NONE, 1);
}

static void copy_still(RunScreen *screen, const Diagram *still, float alpha)
{
    draw_copy(&screen->surface->figure, &still->list, 0, still->list.items.count, TRANSFORM_NONE,
              alpha);
}

/* Returns an area of the room's proportions that is at least this high. A page has chosen its area itself. */
static Rect area_for(const RunScreen *screen, Rect room, float height)
{
    if (room.h >= height || room.h <= 0 || surface_is_bare(screen->surface)) return room;
    return (Rect){room.x, room.y, fminf(roundf(room.w * height / room.h), FIGURE_AREA.w), height};
}

/* --- the protocol over the figure --- */

void run_protocol_read(RunScreen *screen)
{
    ProtocolLayer *layer = &screen->protocol;
    const MotionSource *source = screen->source;
    const Model *model = source->model;
    layer->model = model;
    layer->index = source->index;
    layer->ui = screen->ui;
    layer->is_slide = screen->is_slide && !screen->is_endless;
    layer->observer = live_figure_observer(model, screen->ui);
    if (screen->lab || screen->is_loading || screen->ui->question_open ||
        run_screen_is_end(screen) || run_screen_slot(screen) || screen->request.is_open ||
        (!screen->is_endless && picture_hides_nodes(model, screen->ui)))
        layer->mode = PROTOCOL_OFF;
    const Episode *episode = layer->mode == PROTOCOL_OFF ? NULL : run_screen_episode(screen);
    if (episode)
        layer->since =
            screen->is_slide
                ? episode->begin.time
                : episodes_begin_at(screen->episodes, (Moment){model->state.seq, model->time}).time;
    protocol_read(layer, episode, &screen->caption);
}

void run_protocol_draw(RunScreen *screen)
{
    ProtocolLayer *layer = &screen->protocol;
    const Surface *surface = screen->surface;
    if (layer->mode == PROTOCOL_OFF) return;
    for (uint32_t i = 0; i < surface->hits.items.count; i++) {
        Rect button = surface->hits.items.items[i].rect;
        Point first = {button.x, button.y}, last = {rect_right(button), rect_bottom(button)};
        if (rect_contains(screen->stage, rect_center(button)))
            array_push(NULL, &layer->obstacles,
                       diagram_box(transform_invert(surface->to_room, first),
                                   transform_invert(surface->to_room, last), 2));
    }
    protocol_draw_over(layer, &screen->figure.still, &surface->figure, &screen->figure.travel);
    diagram_finish(&layer->diagram);
    copy_still(screen, &layer->diagram, 1);
}

/* --- the figures --- */

static void draw_view(RunScreen *screen, FigureInput *input, HostId observer)
{
    Diagram *still = &screen->figure.still;
    Rect frame = figure_frame(input->area), title = rect_take_top(&input->area, VIEW_TITLE);
    const char *name = panel_host(input->model, observer);
    input->kind = FIGURE_CLUSTER;
    input->rows =
        trace_text(panel_has_few_nodes(input->model) ? "hide\toperator\n" : "show\tservice\n");
    figure_input_follow(input, input->end.seq);
    figure_input_prepare(input);
    ShardPalette palette = figure_palette(input, screen->source->theme);
    Model *seen = live_figure_observe(input, observer);
    figure_draw_with(still, input, screen->source->metrics, &palette);
    diagram_label(still, (Point){title.x, title.y + 16}, (TextStyle){.weight = WEIGHT_BOLD},
                  "As %s sees it", name);
    draw_rect(&still->list, frame, 12, COLOR_NONE, stroke_dashed(still->colors.text2, 2, 8, 6));
    model_seen_destroy(seen);
    screen->figure.change_ms = 0;
    travel_advance(&screen->figure.travel, 1);
    copy_still(screen, still, 1);
    screen->protocol.frame = figure_frame(input->area);
}

static void draw_request(RunScreen *screen, FigureInput input)
{
    const MotionSource *later = screen->request.later;
    Diagram *still = &screen->figure.still;
    choose_cluster(&input, screen);
    input.caption = NULL;
    input.request = screen->request.path;
    if (later) {
        input.model = later->model;
        input.index = later->index;
        input.begin = input.end = input.request->last;
        input.messages = input.end.seq;
    }
    figure_input_prepare(&input);
    ShardPalette palette = figure_palette(&input, screen->source->theme);
    figure_draw_with(still, &input, screen->source->metrics, &palette);
    if (input.request) request_figure_draw(still, &input);
    screen->figure.change_ms = 0;
    copy_still(screen, still, 1);
}

static Rect draw_cluster(RunScreen *screen, FigureInput input, Rect room)
{
    Surface *surface = screen->surface;
    const SlotWalk *slot = run_screen_close_up(screen);
    const RequestPath *path = screen->request.path;
    Rect area = input.area;
    if (screen->request.is_open && !slot) {
        draw_request(screen, input);
        return area;
    }
    if (slot && path && slot_walk_shows(slot, input.model, path)) input.request = path;
    input.key_names = screen->request.keys;
    if (!screen->lab && picture_now(input.model, screen->ui).kind == PICTURE_RECEIPTS) {
        Diagram receipts = {0};
        picture_draw_still(&receipts, input.model, screen->ui,
                           rect_take_bottom(&input.area, RECEIPTS_HEIGHT), screen->source->metrics);
        rect_take_bottom(&input.area, FIGURE_BLEED);
        copy_still(screen, &receipts, 1);
        diagram_deinit(&receipts);
    }
    if (screen->lab || (screen->shows_data && !slot && !screen->is_zoomed)) {
        area = area_for(screen, room, screen->figure.terminal ? FIGURE_TERMINAL.h : FIGURE_AREA.h);
        input = live_figure_input(&screen->figure, screen->source, area);
    } else {
        if (slot) choose_slot(&input, slot, room);
        else choose_cluster(&input, screen);
        figure_input_prepare(&input);
        if (slot) area = input.area;
    }
    live_figure_show(&surface->figure, &screen->figure, screen->source, &input, screen->is_still);
    screen->protocol.frame = figure_frame(input.area);
    return area;
}

/* --- selected slots --- */

static bool is_bar(const DiagramObject *object)
{
    return object->kind == OBJECT_RANGE && object->bounds.w > 0;
}

int run_screen_slot_at(const RunScreen *screen, Point at)
{
    const Diagram *still = &screen->figure.still;
    Point in_figure = transform_invert(run_screen_figure_transform(screen), at);
    if (screen->request.is_open && diagram_covers(still, 1U << OBJECT_CLIENT | 1U << OBJECT_PILL,
                                                  diagram_box(in_figure, in_figure, 1)))
        return -1;
    for (uint32_t i = 0; i < still->objects.count && !run_screen_close_up(screen); i++) {
        const DiagramObject *range = &still->objects.items[i];
        if (!is_bar(range) || range->state == RANGE_COPY ||
            !rect_contains(rect_inset(range->bounds, -1, -4), in_figure))
            continue;
        float part = fminf(fmaxf((in_figure.x - range->bounds.x) / range->bounds.w, 0), 1);
        return range->first_slot + (int)(part * (float)(range->last_slot - range->first_slot));
    }
    if (!screen->ui->has_panel || screen->ui->dock != DOCK_SLOTS || screen->panel.w <= 0) return -1;
    return details_slot_at(
        screen, transform_invert(transform_then(screen->canvas.to_grid, screen->to_window), at));
}

static void draw_choice(RunScreen *screen, Transform to_window)
{
    const Diagram *still = &screen->figure.still;
    DrawList *list = &screen->surface->figure;
    Color color = still->palette.theme->text;
    uint16_t first, last;
    Point from = {0};
    if (!choice_slots(screen->ui, &first, &last)) return;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *range = &still->objects.items[i];
        if (!is_bar(range) || range->last_slot < first || range->first_slot > last) continue;
        float width = range->bounds.w / (float)(range->last_slot - range->first_slot + 1);
        float left = fmaxf((float)(first - range->first_slot), 0) * width;
        float right = fminf((float)(last - range->first_slot + 1) * width, range->bounds.w);
        Rect rect = {range->bounds.x + left, range->bounds.y - 3, right - left,
                     range->bounds.h + 6};
        draw_rect(list, rect, 3, color_alpha(color, 0.45F), stroke_solid(color, 2));
        from = (Point){rect_center(rect).x, rect_bottom(rect)};
    }
    if (screen->is_carrying && from.y > 0)
        draw_line(list, from, transform_invert(to_window, screen->ui->mouse),
                  stroke_dashed(color, 3, 10, 8));
}

/* While the run is paused, the pointer names the slot for which a click tries a request. */
static void draw_pointed_slot(RunScreen *screen, Rect area)
{
    const UiState *ui = screen->ui;
    if (!ui->paused || ui->mouse_gone || ui->has_choice || !run_screen_offers_request(screen))
        return;
    Point at = transform_invert(run_screen_figure_transform(screen), ui->mouse);
    int slot = run_screen_slot_at(screen, ui->mouse);
    if (slot < 0 || !rect_contains(figure_frame(area), at)) return;
    Diagram label = {0};
    char text[48];
    snprintf(text, sizeof(text), "Try a key near slot %d", slot);
    diagram_begin(&label, screen->source->metrics, &screen->figure.still.palette);
    diagram_flag(&label, HOST_NONE, FLAG_NOTICE, text, (Point){at.x, at.y + 42},
                 at.x > rect_center(area).x ? ALIGN_RIGHT : ALIGN_LEFT);
    copy_still(screen, &label, 1);
    diagram_deinit(&label);
}

/* A line grows along the lower edge of a still picture, to show that playback goes on by itself. */
static void draw_still_share(RunScreen *screen, Rect area)
{
    Rect frame = rect_inset(figure_frame(area), 12, 0), line = rect_take_bottom(&frame, 3);
    line.w *= screen->still_share;
    if (line.w > 0 && !screen->ui->paused)
        draw_rect(&screen->surface->figure, line, 0, screen->figure.still.colors.text3,
                  STROKE_NONE);
}

Rect run_figure_draw(RunScreen *screen, Rect room)
{
    Surface *surface = screen->surface;
    Diagram *still = &screen->figure.still;
    const Model *model = screen->source->model;
    HostId observer = live_figure_observer(model, screen->ui);
    FigureInput input = {
        .model = model,
        .index = screen->source->index,
        .area = area_for(screen, room, run_screen_is_end(screen) ? END_HEIGHT : CLUSTER_HEIGHT),
        .end = {model->state.seq, model->time},
        .is_question = screen->ui->question_open};
    Rect area = input.area;
    draw_clear(&surface->figure);
    /* While a lab sets up a goal, the old drawing stays, because a new one could reveal the fault. */
    if (screen->lab && screen->lab->is_preparing && still->objects.count > 0) {
        copy_still(screen, still, 0.5F);
    } else if (screen->is_loading || (screen->lab && screen->lab->is_preparing)) {
        diagram_begin(still, screen->source->metrics, &surface->page.palette);
    } else if (observer != HOST_NONE) {
        draw_view(screen, &input, observer);
    } else if (!screen->is_endless && picture_hides_nodes(model, screen->ui) &&
               !run_screen_is_end(screen)) {
        area = area_for(screen, room, FIGURE_AREA.h);
        picture_draw_still(still, model, screen->ui, area, screen->source->metrics);
        copy_still(screen, still, 1);
    } else if (run_screen_is_end(screen)) {
        choose_cluster(&input, screen);
        figure_input_prepare(&input);
        draw_end_card(screen, &input);
    } else {
        area = draw_cluster(screen, input, room);
    }
    draw_still_share(screen, area);
    draw_pointed_slot(screen, area);
    cut_draw(&surface->figure, &screen->cut, still);
    draw_choice(screen, run_screen_figure_transform(screen));
    return area;
}
