/* hot.c -- the slot map by requests: rings round the slots that stand out, and beside the map which they are,
 * the key that makes each hot, the busiest node, and whether it would help to move the slot. */
#include "viz/panels/slots/slots.h"

#include "viz/panels/slots/panel.h"
#include "viz/scene/film.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <math.h>
#include <stdio.h>

#define ROW         46.0f
#define ROW_LOW     34.0f
#define BAR         4.0f
#define GLOW_MS     300.0f
#define COOLEST     0.55f /* rings of a slot with few requests beside those of the hottest */
#define ONE_KEY     50u /* percent of a slot's requests for one key: moving the slot does not help */
#define LEADER      14.0f /* px before the list */
#define NODE_HEIGHT 76.0f
#define SWATCHES    5u

/* ---- rings ---- */

static uint32_t place_of(const Heat *heat, uint16_t slot)
{
    for (uint32_t i = 0; heat && i < heat->count; i++) {
        if (heat->hottest[i].slot == slot) return i;
    }
    return HEAT_SLOTS;
}

/* 0 .. 1: as hot as the hottest one, or cooler; nothing for a slot that does not stand out. */
static float warmth_in(const Heat *heat, uint16_t slot)
{
    uint32_t place = place_of(heat, slot);
    if (place == HEAT_SLOTS || heat->most == 0) return 0;
    return COOLEST + (1 - COOLEST) * (float)heat->hottest[place].requests / (float)heat->most;
}

static void draw_rings(const SlotView *view, uint16_t slot, float warmth)
{
    static const float radii[] = {22, 14, 8}, alphas[] = {0.10f, 0.20f, 0.42f};
    Point c = rect_center(slots_cell_frame(view, slot));
    for (uint32_t i = 0; i < ARRAY_LENGTH(radii) && warmth > 0; i++)
        draw_disc(view->ui.list, c, radii[i] * warmth,
                  color_alpha(view->palette.theme->white, alphas[i] * warmth), STROKE_NONE);
}

/* They grow and fade at the beginning of a second, when other numbers hold. */
void slots_draw_rings(const SlotView *view)
{
    const Heat *now = view->hot, *before = view->hot_before;
    float part = fminf(1, film_ms(view->state, now->to, view->model->time) / GLOW_MS);
    float side = view->cell * MAP_SIDE;
    draw_clip(view->ui.list, (Rect){view->map.x, view->map.y, side, side});
    for (uint32_t i = 0; i < now->count; i++) {
        uint16_t slot = now->hottest[i].slot;
        float was = warmth_in(before, slot);
        draw_rings(view, slot, was + (warmth_in(now, slot) - was) * part);
    }
    for (uint32_t i = 0; before && part < 1 && i < before->count; i++) {
        uint16_t slot = before->hottest[i].slot;
        if (place_of(now, slot) == HEAT_SLOTS)
            draw_rings(view, slot, warmth_in(before, slot) * (1 - part));
    }
    draw_unclip(view->ui.list);
}

/* ---- beside the map ---- */

/* "9400", from 100 000 on "310k" */
static void write_count(uint64_t count, char *out, size_t size)
{
    if (count < 100000) snprintf(out, size, "%llu", (unsigned long long)count);
    else snprintf(out, size, "%lluk", (unsigned long long)(count + 500) / 1000);
}

static Rect row_rect(Rect list, uint32_t index)
{
    float pitch = list.h < HEAT_SLOTS * ROW + 250 ? ROW_LOW : ROW;
    return (Rect){list.x, list.y + 48 + pitch * (float)index, list.w, pitch};
}

static void draw_row(const SlotView *view, Rect row, const HotSlot *hot, bool is_first)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    char slot[8], count[24];
    snprintf(slot, sizeof(slot), "%u", hot->slot);
    write_count(hot->requests, count, sizeof(count));
    Rect line = {row.x, row.y, row.w, 24};
    label_in(ui, line, ALIGN_LEFT, 0, TYPE_VALUE_MONO, theme->text, slot);
    label_in(ui, line, ALIGN_RIGHT, 0, TYPE_VALUE_MONO, theme->text, count);
    float left = row.x + label_width(ui, TYPE_VALUE_MONO, "00000") + 12;
    float room = rect_right(row) - label_width(ui, TYPE_VALUE_MONO, count) - 10 - left;
    if (label_width(ui, TYPE_BODY, hot->key) <= room)
        label_in(ui, (Rect){left, row.y, room, 24}, ALIGN_LEFT, 0, TYPE_BODY, theme->text2,
                 hot->key);
    float part = (float)hot->requests / (float)(view->hot->most > 0 ? view->hot->most : 1);
    meter_bar(ui, (Rect){row.x, row.y + 26, row.w, BAR}, part,
              is_first ? theme->text : theme->text3, -1);
}

static float draw_busiest(const SlotView *view, Rect rect)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    const Heat *heat = view->hot;
    char words[32], shard[SHARD_NAME_SIZE];
    if (heat->busiest >= view->model->hosts.count || heat->primaries < 2 || rect.h < NODE_HEIGHT)
        return rect.y;
    double average = (double)heat->total / heat->primaries;
    double times = average > 0 ? (double)heat->busiest_requests / average : 0;
    label_in(ui, (Rect){rect.x, rect.y, rect.w, 20}, ALIGN_LEFT, 0, TYPE_TITLE, theme->text,
             "Busiest node");
    Rect line = {rect.x, rect.y + 24, rect.w, 30};
    label_in(ui, line, ALIGN_LEFT, 0, TYPE_CLOCK, theme->text,
             panel_host(view->model, heat->busiest));
    snprintf(words, sizeof(words), "%.1f×", times);
    label_in(ui, line, ALIGN_RIGHT, 0, TYPE_CLOCK, theme->text, words);
    shard_name(&view->palette, view->model->hosts.items[heat->busiest].shard, shard);
    snprintf(words, sizeof(words), "shard %s", shard);
    Rect under = {rect.x, rect.y + 54, rect.w, 18};
    label_in(ui, under, ALIGN_LEFT, 0, TYPE_LABEL, theme->text2, words);
    label_in(ui, under, ALIGN_RIGHT, 0, TYPE_LABEL, theme->text2, "the average load");
    return rect.y + NODE_HEIGHT;
}

/* Whether another owner of the slot would help. */
static void write_advice(const SlotView *view, Text *out)
{
    const Heat *heat = view->hot;
    if (heat->count == 0) {
        text_append(out, "No hot slot: the load is evenly distributed.");
        return;
    }
    const HotSlot *hot = &heat->hottest[0];
    if (hot->percent >= ONE_KEY)
        text_append(out,
                    "One key makes *slot %u* hot. Moving the slot only moves the load. Split the "
                    "data over several keys.",
                    hot->slot);
    else
        text_append(out,
                    "Several keys make *slot %u* hot. They share a hash tag; different tags would "
                    "spread the load.",
                    hot->slot);
}

void slots_draw_hot_list(const SlotView *view, Rect rect)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    const Heat *heat = view->hot;
    Rect line = {rect.x, rect.y + 13, rect.w, 24};
    label_in(ui, line, ALIGN_LEFT, 0, TYPE_TITLE, theme->text, "Hot slots");
    label_in(ui, line, ALIGN_RIGHT, 0, TYPE_LABEL, theme->text3, "requests/s");
    for (uint32_t i = 0; i < heat->count; i++)
        draw_row(view, row_rect(rect, i), &heat->hottest[i], i == 0);
    float y = row_rect(rect, heat->count).y + (heat->count > 0 ? 8 : 0);
    if (heat->count > 0) ui_divider_h(ui, rect.x, y, rect.w);
    y = draw_busiest(view, (Rect){rect.x, y + 12, rect.w, rect_bottom(rect) - y - 12});
    Text words = {0};
    write_advice(view, &words);
    RichStyle style = {.role = TYPE_BODY, .color = theme->text2, .bold_color = theme->text};
    Rect rest = {rect.x, y + 14, rect.w, rect_bottom(rect) - y - 14};
    if (rich_height(ui, rest.w, &style, text_chars(&words)) <= rest.h) {
        ui_divider_h(ui, rect.x, y + 4, rect.w);
        rich_draw(ui, rest, &style, text_chars(&words));
    }
    text_deinit(&words);
}

/* From the hottest slot to its row. */
void slots_draw_hot_leader(const SlotView *view, Rect list)
{
    const Theme *theme = view->palette.theme;
    if (view->hot->count == 0) return;
    Rect frame = slots_cell_frame(view, view->hot->hottest[0].slot), row = row_rect(list, 0);
    float x = list.x - LEADER, y = row.y + 12, middle = rect_center(frame).y;
    Point points[] = {{rect_right(frame), middle}, {x, middle}, {x, y}, {list.x - 4, y}};
    for (uint32_t i = 0; i + 1 < ARRAY_LENGTH(points); i++)
        draw_line(view->ui.list, points[i], points[i + 1], stroke_solid(theme->text2, 1));
}

/* ---- the switch ---- */

static const char *const titles[] = {"Owners", "Requests", "Keys"};

/* It is there when there is heat to see, or when somebody has used it. */
static bool has_switch(const Model *model, const UiState *ui)
{
    return ui->heat_chosen || heat_mode(model, ui) != HEAT_OFF;
}

bool slots_draw_switch(const SlotView *view, Rect line)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    if (!has_switch(view->model, view->state)) return false;
    Point at = {line.x, line.y + (line.h - CONTROL_SEGMENTS_HEIGHT) / 2};
    float width =
        control_segments(ui, at, titles, ARRAY_LENGTH(titles), (uint32_t)view->heat_mode, 1);
    if (view->heat_mode == HEAT_OFF || !view->heat || view->heat_total == 0) return true;
    uint32_t most = view->heat[view->hottest];
    char words[32], count[24];
    write_count(most, count, sizeof(count));
    snprintf(words, sizeof(words), "%s%s", count, view->heat_mode == HEAT_REQUESTS ? "/s" : "");
    float wide = label_width(ui, TYPE_TABLE, words), x = rect_right(line) - wide;
    if (x - 90 < line.x + width + 12) return true;
    label_in(ui, (Rect){x, line.y, wide + 1, line.h}, ALIGN_LEFT, 0, TYPE_TABLE, theme->text2,
             words);
    for (uint32_t i = 0; i < SWATCHES; i++) {
        float part = (float)(SWATCHES - i) / SWATCHES;
        Rect swatch = {x - 10 - 13 * (float)(i + 1), line.y + 6, 11, line.h - 12};
        draw_rect(ui->list, swatch, 1,
                  color_mix(theme->neutral[0], theme->white, HEAT_BRIGHT * part), STROKE_NONE);
    }
    label_in(ui, (Rect){x - 90, line.y, 10, line.h}, ALIGN_LEFT, 0, TYPE_TABLE, theme->text2, "0");
    return true;
}

int scene_heat_at(const Model *model, const UiState *ui, const Layout *layout,
                  const TextMetrics *metrics, Point at)
{
    DrawList list = {0};
    HitList hits = {0};
    if (!layout->full || !rect_contains(layout->slots, at) || !has_switch(model, ui)) return -1;
    Ui draw = panel_ui(&list, ui, metrics);
    draw.hits = &hits;
    Rect line = slots_title_line(&draw, layout);
    Point left = {line.x, line.y + (line.h - CONTROL_SEGMENTS_HEIGHT) / 2};
    control_segments(&draw, left, titles, ARRAY_LENGTH(titles), 0, 1);
    const Hit *hit = hit_at(&hits, at);
    int mode = hit ? (int)hit->argument : -1;
    draw_deinit(&list);
    hit_deinit(&hits);
    return mode;
}

int scene_hot_slot_at(const Model *model, const UiState *ui, const Layout *layout, Point at)
{
    if (!layout->full || !rect_contains(layout->slots, at)) return -1;
    const Heat *heat = heat_mode(model, ui) == HEAT_REQUESTS ? heat_now(model, ui, NULL) : NULL;
    SlotView view = slots_place(layout, ui, model);
    Rect list = slots_list_rect(&view);
    for (uint32_t i = 0; heat && i < heat->count; i++) {
        if (rect_contains(row_rect(list, i), at)) return heat->hottest[i].slot;
    }
    return -1;
}
