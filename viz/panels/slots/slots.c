/* slots.c -- the panel of the slot map: map at the left, list at the right; in the small form the
 * map with its title and one meter. The parts are in this folder. */
#include "viz/panels/slots/slots.h"

#include "viz/panels/slots/panel.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"

#include <stdio.h>

#define TITLE_X     24
#define TITLE_Y     13 /* of the line's box */
#define TITLE_LINE  24
#define LIST_GAP    32
#define LIST_RIGHT  24
#define METER_ABOVE 8

/* What the map shows, behind its title. */
static void caption(const SlotView *view, char *out, size_t size)
{
    const char *host = view->is_belief ? panel_host(view->model, view->state->selected) : "";
    uint32_t owners = view->owners.count;
    const char *hot = view->palette.theme->name == THEME_LIGHT ? "dark" : "bright";
    if (view->many) snprintf(out, size, "solid: moved, bright: in the last second, dots: planned");
    else if (view->client != HOST_NONE)
        snprintf(out, size, "the slot map of %s; hatched: stale",
                 panel_host(view->model, view->client));
    else if (view->is_belief && !view->is_hilbert)
        snprintf(out, size, "owners as %s believes", host);
    else if (view->is_belief) snprintf(out, size, "Hilbert layout, owners as %s believes", host);
    else if (view->contested > 0) snprintf(out, size, "nodes that would accept a write now");
    else if (view->is_hilbert && owners > SLOTS_LIST_MAX && view->heat_total > 0)
        snprintf(out, size, "Hilbert layout, %u owners; %s slots get requests", owners, hot);
    else if (view->is_hilbert && owners > SLOTS_LIST_MAX)
        snprintf(out, size, "Hilbert layout, %u owners, about %u slots each", owners,
                 (SLOT_COUNT + owners / 2) / owners);
    else {
        const char *where = view->is_hilbert ? "in Hilbert layout" : "in rows of 128";
        if (view->heat_total == 0) snprintf(out, size, "16384 %s", where);
        else if (view->is_hilbert)
            snprintf(out, size, "Hilbert layout; %s slots get requests", hot);
        else snprintf(out, size, "16384 %s; %s slots get requests", where, hot);
    }
}

Rect slots_title_line(const Ui *ui, const Layout *layout)
{
    Rect panel = layout->slots;
    float side = layout->cell * MAP_SIDE;
    Rect line = {panel.x + TITLE_X, panel.y + TITLE_Y, layout->map.x + side - panel.x - TITLE_X,
                 TITLE_LINE};
    rect_take_left(&line, label_width(ui, TYPE_TITLE, "Slots") + 12);
    return line;
}

Rect slots_list_rect(const SlotView *view)
{
    Rect panel = view->layout->slots;
    float left = view->map.x + view->cell * MAP_SIDE + LIST_GAP;
    return (Rect){left, panel.y, rect_right(panel) - LIST_RIGHT - left, panel.h - 12};
}

/* The map with all that lies on it, from the bottom up. */
static void draw_layers(const SlotView *view, SlotWords *labels)
{
    slots_draw_map(view);
    slots_draw_old(view);
    slots_draw_labels(view, labels);
    slots_draw_holes(view);
    slots_draw_hottest(view, labels);
    slots_draw_keys(view, labels);
    slots_name_small_owners(view, labels);
    slots_draw_open_frames(view);
}

static void draw_full(const SlotView *view)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    Rect panel = view->layout->slots;
    ui_panel(ui, panel);
    float map_right = view->map.x + view->cell * MAP_SIDE;
    Rect line = {panel.x + TITLE_X, panel.y + TITLE_Y, map_right - panel.x - TITLE_X, TITLE_LINE};
    label_in(ui, line, ALIGN_LEFT, 0, TYPE_TITLE, theme->text, "Slots");
    char words[96];
    caption(view, words, sizeof(words));
    rect_take_left(&line, label_width(ui, TYPE_TITLE, "Slots") + 12);
    if (view->many && label_width(ui, TYPE_BODY, words) > line.w)
        snprintf(words, sizeof(words), "dots: planned, bright: just moved");
    if (!slots_draw_switch(view, slots_title_line(ui, view->layout)))
        label_in(ui, line, ALIGN_LEFT, 0, TYPE_BODY, theme->text3, words);

    SlotWords labels;
    draw_layers(view, &labels);
    Rect list = slots_list_rect(view);
    slots_draw_leader(view, list.x - 8, &labels);
    if (view->hot) slots_draw_hot_leader(view, list);
    slots_draw_list(view, list);
    slots_draw_hovered(view);
    slots_draw_choice(view);
}

/* In place of how much is covered: what moves, as far as there is room. */
static void small_words(const SlotView *view, char *out, size_t size)
{
    char covered[16];
    const OpenSlotModel *entry = slots_open_shown(view);
    slots_covered_words(view, covered, sizeof(covered));
    if (!slots_refused_words(view, out, size)) snprintf(out, size, "covered %s", covered);
    Rect hot; /* among many labels its name may have no room */
    if (view->is_hilbert && slots_hottest(view, &hot))
        snprintf(out, size, "hot: slot %u", view->hottest);
    if (view->many) snprintf(out, size, "%u of %u moved", view->many->moved, view->many->planned);
    else if (view->client != HOST_NONE)
        snprintf(out, size, "map of %s", panel_host(view->model, view->client));
    else if (view->is_belief)
        snprintf(out, size, "as %s believes", panel_host(view->model, view->state->selected));
    else if (entry && view->open.count > 1) snprintf(out, size, "%u slots open", view->open.count);
    else if (entry)
        snprintf(out, size, "slot %u: %s → %s", entry->slot, panel_host(view->model, entry->source),
                 panel_host(view->model, entry->target));
}

/* The banner of a split brain, where the stage is too low for it. */
static void draw_split(const SlotView *view, Rect line)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    const Contest *contest = &view->model->contest;
    SimTime now = view->model->time;
    char words[64], seconds[24];
    draw_rect(ui->list, line, 6, theme->danger, STROKE_NONE);
    icon_draw(ui->list, ICON_WARNING, (Point){line.x + 16, line.y + line.h / 2}, 15,
              theme->danger_ink);
    panel_time(now > contest->since ? now - contest->since : 0, 1, seconds, sizeof(seconds));
    snprintf(words, sizeof(words), "%s s", seconds);
    label_in(ui, line, ALIGN_RIGHT, 10, TYPE_TABLE, theme->danger_ink, words);
    snprintf(words, sizeof(words), "Split-brain: %s and %s", panel_host(view->model, contest->b),
             panel_host(view->model, contest->a));
    Rect rest = {line.x + 30, line.y, line.w - 84, line.h};
    bool fits = label_width(ui, TYPE_BODY_STRONG, words) <= rest.w;
    label_in(ui, rest, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->danger_ink,
             fits ? words : "Split-brain");
}

static void draw_small(const SlotView *view)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    Rect panel = view->layout->slots;
    float side = view->cell * MAP_SIDE;
    char words[64];
    small_words(view, words, sizeof(words));
    Rect line = {view->map.x, panel.y + 6, side, view->map.y - panel.y - 8};
    bool is_split = view->model->contest.count > 0 && !view->is_belief && view->client == HOST_NONE;
    if (is_split && view->layout->stage.h < STAGE_LOW) {
        draw_split(view, line);
    } else {
        label_in(ui, line, ALIGN_LEFT, 0, TYPE_TITLE, theme->text, "Slots");
        label_in(ui, line, ALIGN_RIGHT, 0, TYPE_BODY, theme->text2, words);
    }
    SlotWords labels;
    draw_layers(view, &labels);
    float below = view->map.y + side + METER_ABOVE;
    slots_draw_meter(view, (Rect){view->map.x, below, side, rect_bottom(panel) - below - 4});
    slots_draw_hovered(view);
    slots_draw_choice(view);
}

void scene_slots(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                 const TextMetrics *metrics)
{
    SlotView view;
    slots_view_init(&view, model, ui, layout);
    view.ui = panel_ui(list, ui, metrics);
    if (layout->full) draw_full(&view);
    else draw_small(&view);
    slots_view_deinit(&view);
}
