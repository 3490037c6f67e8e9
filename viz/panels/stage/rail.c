/* rail.c -- over the stage, the steps of slots that move: those behind it have a check, the one under way is
 * light, those to come have a dashed edge. */
#include "viz/panels/stage/rail.h"

#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <stdio.h>

#define GAP        6.0f
#define RADIUS     6.0f
#define LEAD       30.0f /* before the words: a check, or the number of the step */
#define LEAD_LOW   18.0f
#define GAP_LOW    4.0f
#define BAR_HEIGHT 3.0f

static void draw_lead(const Stage *stage, Rect lead, const RailStep *step, uint32_t index,
                      Color ink)
{
    Point middle = rect_center(lead);
    char number[4];
    if (step->is_broken) {
        icon_draw(stage->list, ICON_WARNING, middle, 14, ink);
    } else if (step->is_done && !step->is_now) {
        icon_draw(stage->list, ICON_CHECK, middle, 12, ink);
    } else {
        snprintf(number, sizeof(number), "%u", index % 100 + 1u);
        label_in(&stage->ui, lead, ALIGN_CENTER, 0, TYPE_BODY, ink, number);
    }
}

static void draw_step(const Stage *stage, Rect cell, const RailStep *step, uint32_t index)
{
    const Theme *theme = stage->theme;
    bool is_low = stage->map.is_low;
    Color ink = step->is_now ? theme->ink : step->is_done ? theme->text : theme->text2;
    Color under = step->is_now ? theme->ink : theme->text2;
    Stroke edge =
        step->is_now || step->is_done ? STROKE_NONE : stroke_dashed(theme->line2, 1, 4, 3);
    draw_rect(stage->list, cell, RADIUS,
              step->is_now    ? theme->invert
              : step->is_done ? theme->raised
                              : theme->stage, /* links of small nodes pass behind it */
              edge);
    Rect rest = cell;
    Rect lead = rect_take_left(&rest, is_low ? LEAD_LOW : LEAD);
    draw_lead(stage, lead, step, index, ink);
    rest.w -= 4;
    if (is_low) {
        bool fits = label_width(&stage->ui, TYPE_BODY_STRONG, step->name) <= rest.w;
        if (fits) label_in(&stage->ui, rest, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ink, step->name);
    } else {
        Rect top = {rest.x, rest.y + 4, rest.w, 18}, low = {rest.x, rest.y + 22, rest.w, 16};
        label_in(&stage->ui, top, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ink, step->name);
        label_in(&stage->ui, low, ALIGN_LEFT, 0, TYPE_LABEL, under, step->words);
    }
    if (!step->is_now || step->part <= 0) return;
    HostLook look = stage_look(stage, step->target);
    Rect bar = {cell.x + RADIUS, rect_bottom(cell) - BAR_HEIGHT, (cell.w - 2 * RADIUS) * step->part,
                BAR_HEIGHT};
    draw_rect(stage->list, bar, 0, look.has_hue ? look.fill : theme->text3, STROKE_NONE);
}

/* On a low stage each cell is as wide as its word wants. */
static Rect cell_of(const Stage *stage, const RailStep *steps, uint32_t index)
{
    Rect rail = stage->map.seats.rail;
    float before = 0, all = 0, own = 0;
    if (!stage->map.is_low) return rect_column(rail, index, RAIL_STEPS, GAP);
    for (uint32_t i = 0; i < RAIL_STEPS; i++) {
        float width = label_width(&stage->ui, TYPE_BODY_STRONG, steps[i].name) + LEAD_LOW + 5;
        if (i < index) before += width;
        if (i == index) own = width;
        all += width;
    }
    float part = (rail.w - GAP_LOW * (RAIL_STEPS - 1)) / all;
    return (Rect){rail.x + before * part + GAP_LOW * (float)index, rail.y, own * part, rail.h};
}

/* ---- one slot ---- */

static void words_of(const Stage *stage, MoveStep step, char *out, size_t size)
{
    const MovingSlot *moving = &stage->moving;
    uint32_t keys = moving->source_keys + moving->target_keys;
    const char *source = stage_host_name(stage, moving->source);
    const char *target = stage_host_name(stage, moving->target);
    bool is_done = moving->done[step];
    if (moving->is_broken && step == moving->now) {
        snprintf(out, size, "interrupted");
        return;
    }
    switch (step) {
    case STEP_IMPORTING:
        snprintf(out, size, is_done ? "set on %s" : "not set on %s", target);
        break;
    case STEP_MIGRATING:
        snprintf(out, size, is_done ? "set on %s" : "not set on %s", source);
        break;
    case STEP_MIGRATE:
        if (keys > 0) snprintf(out, size, "%u of %u keys", moving->target_keys, keys);
        else
            snprintf(out, size, moving->migrating || moving->is_over ? "no keys" : "move the keys");
        break;
    case STEP_NODE:
        snprintf(out, size, moving->is_over ? "%s is the owner" : "assign the owner", target);
        break;
    case STEP_GOSSIP:
        if (moving->is_over) snprintf(out, size, "%u of %u updated", moving->heard, moving->nodes);
        else snprintf(out, size, "update all nodes");
        break;
    case STEP_COUNT: break;
    }
}

static void find_one_slot(const Stage *stage, RailStep steps[RAIL_STEPS])
{
    static const char *const names[RAIL_STEPS] = {"IMPORTING", "MIGRATING", "MIGRATE", "NODE",
                                                  "Gossip"};
    const MovingSlot *moving = &stage->moving;
    uint32_t keys = moving->source_keys + moving->target_keys;
    for (uint32_t i = 0; i < RAIL_STEPS; i++) {
        bool is_now = i == (uint32_t)moving->now;
        steps[i] = (RailStep){.name = names[i],
                              .is_now = is_now,
                              .is_done = moving->done[i],
                              .is_broken = moving->is_broken && is_now,
                              .target = moving->target};
        words_of(stage, (MoveStep)i, steps[i].words, sizeof(steps[i].words));
    }
    if (keys > 0) steps[STEP_MIGRATE].part = (float)moving->target_keys / (float)keys;
}

void stage_rail(const Stage *stage)
{
    const MigrationLayout *seats = &stage->map.seats;
    RailStep steps[RAIL_STEPS];
    if (seats->form == MOVE_NONE || seats->taken < 1) return;
    if (stage->map.steps.procedure) return; /* the steps of the whole operation stand there */
    if (stage_is_cut(stage) && !stage->map.seats.lifts) return; /* or the names of islands */
    if (stage->has_moving) find_one_slot(stage, steps);
    else if (!stage_atomic_steps(stage, steps)) return;
    for (uint32_t i = 0; i < RAIL_STEPS; i++)
        draw_step(stage, cell_of(stage, steps, i), &steps[i], i);
}
