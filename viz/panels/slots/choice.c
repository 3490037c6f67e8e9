/* choice.c -- slots chosen by hand: their outline on the map, and a label to take them by. */
#include "viz/scene/choice.h"

#include "viz/panels/slots/panel.h"
#include "viz/panels/slots/slots.h"
#include "viz/ui/label.h"

#define LABEL_PADDING 10
#define LABEL_GAP     8 /* from the slots */
#define GRIP          5 /* so near to small ranges the mouse takes them, too */

/* The box round all cells of the choice. */
static Rect bounds_of(const SlotView *view)
{
    uint16_t first, last;
    Rect rects[SLOTS_RECTS_MAX];
    choice_slots(view->state, &first, &last);
    uint32_t count = slots_rects(view->is_hilbert, first, last, rects);
    Rect all = slots_px(view, rects[0]);
    for (uint32_t i = 1; i < count; i++) {
        Rect px = slots_px(view, rects[i]);
        float right = rect_right(px) > rect_right(all) ? rect_right(px) : rect_right(all);
        float bottom = rect_bottom(px) > rect_bottom(all) ? rect_bottom(px) : rect_bottom(all);
        if (px.x < all.x) all.x = px.x;
        if (px.y < all.y) all.y = px.y;
        all.w = right - all.x;
        all.h = bottom - all.y;
    }
    return all;
}

/* What to do with them; while they are still being chosen, nothing. */
static const char *hint(const UiState *state)
{
    if (state->choosing) return "";
    return state->choice_from == state->choice_to ? "drag it onto a node" : "drag them onto a node";
}

/* Below the slots; above them, or over their middle, where there is no room. */
static Rect label_rect(const SlotView *view, const Ui *ui, const char *name)
{
    Rect slots = bounds_of(view);
    float side = view->cell * MAP_SIDE, line = type_style(TYPE_BODY, ui->projector).line;
    float width = label_width(ui, TYPE_BODY_STRONG, name);
    float below = label_width(ui, TYPE_BODY, "drag them onto a node");
    Rect rect = {0, rect_bottom(slots) + LABEL_GAP, (width > below ? width : below), 2 * line + 10};
    rect.w += 2 * LABEL_PADDING;
    rect.x = rect_center(slots).x - rect.w / 2;
    if (rect_bottom(rect) > view->map.y + side) rect.y = slots.y - LABEL_GAP - rect.h;
    if (rect.y < view->map.y) rect.y = rect_center(slots).y - rect.h / 2;
    if (rect_right(rect) > view->map.x + side) rect.x = view->map.x + side - rect.w;
    if (rect.x < view->map.x) rect.x = view->map.x;
    return rect;
}

void slots_draw_choice(const SlotView *view)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    uint16_t first, last;
    Rect rects[SLOTS_RECTS_MAX];
    if (!choice_slots(view->state, &first, &last)) return;
    uint32_t count = slots_rects(view->is_hilbert, first, last, rects);
    for (uint32_t i = 0; i < count; i++)
        draw_rect(ui->list, slots_px(view, rects[i]), 0, color_alpha(theme->text, 0.25f),
                  STROKE_NONE);
    slots_outline(view, first, last);
    if (view->state->carrying) return; /* the label is at the mouse */
    Text name = {0};
    choice_name(view->state, &name);
    Rect rect = label_rect(view, ui, text_chars(&name));
    draw_rect(ui->list, rect, 7, theme->invert, STROKE_NONE);
    Rect rest = rect_inset(rect, LABEL_PADDING, 5);
    const char *second = hint(view->state);
    Rect top = second[0] ? rect_take_top(&rest, rest.h / 2) : rest;
    label_in(ui, top, ALIGN_CENTER, 0, TYPE_BODY_STRONG, theme->ink, text_chars(&name));
    label_in(ui, rest, ALIGN_CENTER, 0, TYPE_BODY, theme->ink, second);
    text_deinit(&name);
}

bool scene_choice_is_at(const Layout *layout, const UiState *ui, const Model *model,
                        const TextMetrics *metrics, Point at)
{
    uint16_t first, last;
    if (!choice_slots(ui, &first, &last)) return false;
    SlotView view = slots_place(layout, ui, model);
    Ui draw = panel_ui(NULL, ui, metrics);
    Text name = {0};
    choice_name(ui, &name);
    Rect label = label_rect(&view, &draw, text_chars(&name)), slots = bounds_of(&view);
    text_deinit(&name);
    int slot = scene_slot_at(layout, ui, model, at);
    bool is_small = slots.w < 2 * GRIP && slots.h < 2 * GRIP;
    return rect_contains(label, at) || (slot >= first && slot <= last) ||
           (is_small && rect_contains(rect_inset(slots, -GRIP, -GRIP), at));
}

static float within(float value, float high)
{
    return value < 0 ? 0 : value > high ? high : value;
}

uint16_t scene_slot_near(const Layout *layout, const UiState *ui, const Model *model, Point at)
{
    SlotView view = slots_place(layout, ui, model);
    MapCell cell = {(uint8_t)within((at.x - view.map.x) / view.cell, MAP_SIDE - 1),
                    (uint8_t)within((at.y - view.map.y) / view.cell, MAP_SIDE - 1)};
    return (uint16_t)slots_at(view.is_hilbert, cell);
}
