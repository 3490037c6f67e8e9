/* heat.c -- which slots get the requests: bright cells, and the hottest one framed and named.
 *
 * Brightness is no hue: who owns a slot can still be seen. The view counts what clients asked in
 * the last seconds, and not before the present step of the lesson. */
#include "viz/panels/slots/slots.h"

#include "viz/panels/slots/panel.h"

#include <math.h>
#include <stdio.h>

#define WINDOW       (10 * SIM_SEC)
#define COUNTED_MAX  50000u /* requests; more would cost the frame too much */
#define BRIGHT_LEAST 0.34f  /* towards white */
#define BRIGHT_RANGE 0.54f
#define BRIGHT_ALONE 0.62f /* when no slot got more than one */
#define NAMED_PART   5u    /* named is a slot that gets one of so many requests, or more */
#define GLOW_FROM    20u   /* requests from which it glows */

/* Requests that count, as a range of the index. */
static uint32_t counted(const Model *model, const UiState *state, uint32_t *end)
{
    const RunIndex *index = state->index;
    *end = 0;
    if (!index || index->touches.count == 0 || !panel_is_truth(model, state)) return 0;
    uint32_t low = array_until(&index->touches, model->state.seq);
    SimTime from = model->time > WINDOW ? model->time - WINDOW : 0;
    *end = low;
    while (low > 0 && *end - low < COUNTED_MAX) {
        const SlotTouch *touch = &index->touches.items[low - 1];
        if (touch->time < from || touch->seq < model->state.step_seq) break;
        low--;
    }
    return low;
}

uint32_t scene_slot_requests(const Model *model, const UiState *state, int slot)
{
    uint32_t end, count = 0;
    for (uint32_t i = counted(model, state, &end); i < end; i++)
        count += state->index->touches.items[i].slot == slot;
    return count;
}

/* All requests of the last second, or all keys: what the person has chosen, or what there is much of. */
static void take_heat(SlotView *view)
{
    uint64_t total = 0;
    view->heat = mem_alloc(NULL, SLOT_COUNT * sizeof(*view->heat));
    if (view->heat_mode == HEAT_KEYS) heat_keys(view->model, view->state, view->heat);
    if (view->heat_mode == HEAT_REQUESTS) {
        view->hot = heat_now(view->model, view->state, &view->hot_before);
        for (uint32_t i = 0; view->hot && i < SLOT_COUNT; i++)
            view->heat[i] = view->hot->requests[i];
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        total += view->heat[slot];
        if (view->heat[slot] > view->heat[view->hottest]) view->hottest = (uint16_t)slot;
    }
    view->heat_total = total > UINT32_MAX ? UINT32_MAX : (uint32_t)total;
}

void slots_heat(SlotView *view)
{
    view->heat_mode = heat_mode(view->model, view->state);
    if (view->heat_mode != HEAT_OFF || view->state->heat_chosen) {
        if (view->heat_mode != HEAT_OFF) take_heat(view);
        return;
    }
    uint32_t end, first = counted(view->model, view->state, &end);
    if (first < end) view->heat = mem_alloc(NULL, SLOT_COUNT * sizeof(*view->heat));
    for (uint32_t i = first; i < end; i++) {
        uint16_t slot = view->state->index->touches.items[i].slot;
        uint32_t heat = ++view->heat[slot];
        view->heat_total++;
        if (heat < view->heat[view->hottest]) continue;
        view->hottest = slot; /* the later one of equals */
    }
}

Color slots_heat_color(const SlotView *view, uint32_t slot, Color cell)
{
    if (!view->heat || view->heat[slot] == 0) return cell;
    uint32_t heat = view->heat[slot], most = view->heat[view->hottest];
    float bright = BRIGHT_ALONE;
    if (view->heat_mode != HEAT_OFF)
        bright = HEAT_BRIGHT * logf(1 + (float)heat) / logf(1 + (float)most);
    else if (most > 1) bright = BRIGHT_LEAST + BRIGHT_RANGE * logf((float)heat) / logf((float)most);
    return color_mix(cell, view->palette.theme->white, bright);
}

static void hottest_words(const SlotView *view, char *out, size_t size)
{
    uint32_t heat = view->heat[view->hottest], total = view->heat_total;
    if (view->heat_mode != HEAT_OFF) snprintf(out, size, "slot %u: %u/s", view->hottest, heat);
    else if (total == 1) snprintf(out, size, "slot %u: 1 request", view->hottest);
    else if (heat == 1) snprintf(out, size, "slot %u: last request", view->hottest);
    else if (heat == total)
        snprintf(out, size, "slot %u: %s%u requests", view->hottest,
                 total < GLOW_FROM ? "" : "all ", total);
    else
        snprintf(out, size, "slot %u: %u%% of %u requests", view->hottest, heat * 100 / total,
                 total);
}

bool slots_hottest(const SlotView *view, Rect *frame)
{
    if (view->heat_mode != HEAT_OFF) {
        bool is_there = view->hot && view->hot->count > 0;
        if (is_there) *frame = slots_cell_frame(view, view->hottest);
        return is_there;
    }
    bool is_named = view->heat && view->heat[view->hottest] * NAMED_PART >= view->heat_total;
    if (!is_named || view->open.count > 0) return false; /* an open slot has the frame instead */
    *frame = slots_cell_frame(view, view->hottest);
    return true;
}

/* Flat rings, below the labels and as wide as the map allows. */
void slots_draw_glow(const SlotView *view)
{
    Rect frame;
    if (view->heat_mode != HEAT_OFF) {
        if (view->hot) slots_draw_rings(view);
        return;
    }
    if (!slots_hottest(view, &frame) || view->heat[view->hottest] < GLOW_FROM) return;
    Point c = rect_center(frame);
    static const float radii[] = {22, 14}, alphas[] = {0.16f, 0.30f};
    float side = view->cell * MAP_SIDE;
    draw_clip(view->ui.list, (Rect){view->map.x, view->map.y, side, side});
    for (uint32_t i = 0; i < ARRAY_LENGTH(radii); i++)
        draw_disc(view->ui.list, c, radii[i], color_alpha(view->palette.theme->white, alphas[i]),
                  STROKE_NONE);
    draw_unclip(view->ui.list);
}

void slots_draw_hottest(const SlotView *view, SlotWords *words)
{
    Rect frame;
    char chars[64], short_chars[32];
    if (!slots_hottest(view, &frame)) return;
    if (view->heat_mode != HEAT_OFF && view->layout->full) { /* its row names it */
        draw_rect(view->ui.list, rect_inset(frame, 3, 3), 0, COLOR_NONE,
                  stroke_solid(view->palette.theme->text, 2));
        return;
    }
    hottest_words(view, chars, sizeof(chars));
    snprintf(short_chars, sizeof(short_chars), "slot %u", view->hottest);
    Color color = slots_heat_color(view, view->hottest, slots_cell_color(view, view->hottest));
    slots_name_cell(view, words, frame, color, chars, short_chars);
}
