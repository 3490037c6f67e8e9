/* rain.c -- animates thousands of keys falling into piles above their slots, as a histogram; see lookup.h. */
#include "viz/figures/slots/lookup.h"

#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define PILES   128u
#define DROPS   48u   /* most keys that are drawn in mid-fall at a time */
#define FLIGHT  0.12f /* fraction of the animation for which one key is falling */
#define HEADING 64.0f
/* If all keys fall on one pile, an even spread is drawn for comparison, at this fraction of the histogram's height. */
#define EVEN 0.4f

typedef struct Rain {
    ARRAY_OF(uint16_t) hashes;
    uint32_t landed;
    uint32_t piles[PILES];
    float pile_unit; /* height that one key adds to its pile, in px */
    bool is_single;  /* all keys fall on one pile, which is too high to draw to scale */
    Rect field;
} Rain;

static uint32_t pile_of(uint16_t hash)
{
    return hash % SLOT_COUNT / (SLOT_COUNT / PILES);
}

/* Counts the keys that have landed, for each histogram pile and each owner. The vertical scale is chosen for the final
 * piles, so that it is constant while keys fall. */
static void count_keys(Rain *rain, const Model *model, uint32_t keys[HOSTS_MAX])
{
    uint32_t all[PILES] = {0}, highest = 1;
    for (uint32_t i = 0; i < rain->hashes.count; i++) {
        uint16_t hash = rain->hashes.items[i];
        if (++all[pile_of(hash)] > highest) highest = all[pile_of(hash)];
        if (i >= rain->landed) continue;
        rain->piles[pile_of(hash)]++;
        if (model->holder_host[hash % SLOT_COUNT] != HOST_NONE)
            keys[model->holder_host[hash % SLOT_COUNT]]++;
    }
    rain->pile_unit = fminf(rain->field.h * 0.7f / (float)highest, 12);
    rain->is_single = highest == rain->hashes.count && highest >= PILES;
    if (rain->is_single) rain->pile_unit = rain->field.h * EVEN * PILES / (float)highest;
}

static Rect pile_rect(const Rain *rain, uint32_t pile)
{
    Rect rect = rect_column(rain->field, pile, PILES, rain->field.w < 4 * PILES ? 1 : 2);
    return rect_take_bottom(&rect,
                            fminf(fmaxf((float)rain->piles[pile] * rain->pile_unit, 2), rect.h));
}

static void draw_piles(Diagram *diagram, const Lookup *lookup, const Rain *rain)
{
    const Model *model = lookup->input->model;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "piles");
    for (uint32_t pile = 0; pile < PILES; pile++) {
        HostId owner = model->holder_host[(2 * pile + 1) * SLOT_COUNT / PILES / 2];
        uint16_t shard = lookup->stage == STAGE_OWNER ? slots_shard(model, owner) : SHARD_NONE;
        if (rain->piles[pile] > 0)
            draw_rect(&diagram->list, pile_rect(rain, pile), 0,
                      color_mix(diagram_stroke(diagram, shard), diagram->background, 0.25f),
                      STROKE_NONE);
    }
}

/* When all keys fall on one pile, draws an even spread for comparison, and an axis break if the pile is too high. */
static void draw_comparison(Diagram *diagram, const Rain *rain)
{
    uint32_t single = pile_of(rain->hashes.items[0]);
    float even = rain->field.h * EVEN, top = rect_bottom(rain->field) - even;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "even piles");
    for (uint32_t pile = 0; pile < PILES; pile++) {
        Rect rect = pile_rect(rain, pile);
        if (pile != single)
            draw_rect(&diagram->list, (Rect){rect.x, top, rect.w, even}, 0, diagram->colors.line,
                      STROKE_NONE);
    }
    Rect pile = pile_rect(rain, single);
    bool is_left = single < PILES / 2;
    float middle = rect_center(pile).x, x = middle + (is_left ? 20.0f : -20.0f),
          y = (pile.y + top) / 2;
    TextStyle style = {TEXT_SIZE_SMALL, .align = is_left ? ALIGN_LEFT : ALIGN_RIGHT,
                       .color = diagram->colors.text2};
    diagram_label(diagram, (Point){x, top - 16}, style, "if scattered: %u each",
                  rain->hashes.count / PILES);
    if (pile.h < rain->field.h) return;
    style.weight = WEIGHT_BOLD;
    style.color = diagram->colors.text;
    diagram_label(diagram, (Point){x, pile.y + 12}, style, "%u times as high",
                  rain->landed * PILES / rain->hashes.count);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "break");
    for (int side = -1; side <= 1; side++) {
        float at = y + 5 * (float)side;
        draw_line(&diagram->list, (Point){middle - 11, at + 4}, (Point){middle + 11, at - 4},
                  side == 0 ? stroke_solid(diagram->background, 7)
                            : stroke_solid(diagram->colors.text, 2));
    }
}

static void draw_drops(Diagram *diagram, const Rain *rain)
{
    uint32_t flying = (uint32_t)ceilf((float)rain->hashes.count * FLIGHT);
    uint32_t step = flying / DROPS + 1, end = rain->landed + flying;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "drops");
    if (rain->landed == 0) return;
    for (uint32_t i = (rain->landed / step + 1) * step; i < end && i < rain->hashes.count;
         i += step) {
        Rect pile = pile_rect(rain, pile_of(rain->hashes.items[i]));
        float way = 1 - (float)(i - rain->landed) / (float)flying;
        float y = rain->field.y + (pile.y - 10 - rain->field.y) * way * way;
        symbol_key(diagram, (Rect){pile.x - 3, y, 14, 10}, 4, diagram->colors.text, STROKE_NONE);
    }
}

static void describe_piles(Diagram *diagram, const Rain *rain)
{
    uint32_t lowest = UINT32_MAX, highest = 0;
    for (uint32_t pile = 0; pile < PILES; pile++) {
        if (rain->piles[pile] < lowest) lowest = rain->piles[pile];
        if (rain->piles[pile] > highest) highest = rain->piles[pile];
    }
    description_add_text(&diagram->description, TOPIC_EVENTS,
                         "The lowest bar has %s of the keys, and the highest has %s.",
                         count_text(lowest).chars,
                         highest == rain->hashes.count ? "all" : count_text(highest).chars);
}

void rain_draw(Diagram *diagram, const Lookup *lookup, TraceText name, float fallen,
               uint32_t keys[HOSTS_MAX])
{
    Rect area = lookup->area;
    Rain rain = {.field = {area.x, area.y + HEADING, area.w, lookup->bar.y - 3 - area.y - HEADING}};
    if (lookup->is_portrait) rect_take_top(&rain.field, HEADING);
    FigureText text = figure_text(name);
    KeyRange range;
    if (!key_range_read(&range, name)) return;
    array_reserve(NULL, &rain.hashes, range.count);
    rain.hashes.count = range.count;
    key_range_hashes(&range, rain.hashes.items, range.count);
    rain.landed = lookup->stage < STAGE_SLOT ? 0 : (uint32_t)(fallen * (float)range.count);
    count_keys(&rain, lookup->input->model, keys);
    draw_piles(diagram, lookup, &rain);
    if (lookup->has_landed) describe_piles(diagram, &rain);
    if (rain.is_single && rain.landed > 0) draw_comparison(diagram, &rain);
    else draw_drops(diagram, &rain);
    array_deinit(NULL, &rain.hashes);

    char label[160]; /* "key1 to key99": the pattern's braces would look like a hash tag */
    FigureText before = figure_text(range.before), after = figure_text(range.after);
    snprintf(label, sizeof(label), "%.24s%" PRIu64 "%.24s to %.24s%" PRIu64 "%.24s", before.chars,
             range.low, after.chars, before.chars, range.low + range.count - 1, after.chars);
    KeyLook look = {.host = HOST_NONE, .name = text.chars, .label = label, .is_stack = true};
    float most = lookup->is_portrait ? area.w - 5 : area.w / 2;
    Rect card = {area.x, area.y + 8, fminf(diagram_key_width(diagram, look), most), KEY_HEIGHT};
    diagram_key(diagram, look, card);
    description_add_text(&diagram->description, TOPIC_KEYS,
                         "A histogram sorts the %s keys %s by slot.", count_text(range.count).chars,
                         label);
    diagram_label(diagram,
                  lookup->is_portrait ? (Point){card.x, rect_bottom(card) + 28}
                                      : (Point){rect_right(card) + 24, rect_center(card).y + 2},
                  (TextStyle){.color = diagram->colors.text2}, "%s keys; a bar is %u slots",
                  count_text(range.count).chars, SLOT_COUNT / PILES);
}
