/* pins.c -- see pins.h. */
#include "viz/figures/slots/pins.h"

#include "sim/base/keyslot.h"
#include "viz/figures/slots/key_range.h"
#include "viz/figures/slots/owners.h"
#include "viz/ui/rect.h"

#include <math.h>

#define WIDTH_MAX  260.0f
#define SPACING    8.0f
#define CLEARANCE  12.0f /* between a card and a gap */
#define STEM_INSET 14.0f

void pins_read(Pins *pins, const FigureInput *input)
{
    TraceText key;
    KeyRange range;
    pins->count = 0;
    for (uint32_t i = 0; pins->count < PINS_MAX && figure_option(input, "key", i, &key); i++) {
        if (key_range_read(&range, key)) continue;
        pins->items[pins->count++] =
            (Pin){.key = key,
                  .slot = keyslot_of(key.chars, key.size),
                  .is_highlighted = figure_names(input, figure_text(key).chars)};
    }
}

float pin_width(const Diagram *diagram, const Pin *pin)
{
    FigureText name = figure_text(pin->key);
    KeyLook look = {.name = name.chars, .size = TEXT_SIZE_SMALL};
    return fminf(diagram_key_width(diagram, look) - 4, WIDTH_MAX);
}

/* --- layout --- */

/* Gives cards to as many pins as fit into the row: highlighted ones first, then the last ones. */
static void choose_cards(Pins *pins, const Diagram *diagram, float room, float y)
{
    for (uint32_t pass = 0; pass < 2; pass++) {
        for (uint32_t i = pins->count; i-- > 0;) {
            Pin *pin = &pins->items[i];
            if (pin->is_highlighted != (pass == 0)) continue;
            float width = pin_width(diagram, pin);
            pin->card = (Rect){0, y, width <= room ? width : 0, PIN_HEIGHT};
            if (width <= room) room -= width + SPACING;
        }
    }
}

static void sort_by_slot(Pins *pins)
{
    for (uint32_t i = 1; i < pins->count; i++) {
        Pin pin = pins->items[i];
        uint32_t at = i;
        for (; at > 0 && pins->items[at - 1].slot > pin.slot; at--)
            pins->items[at] = pins->items[at - 1];
        pins->items[at] = pin;
    }
}

static float stride(const Pin *pin)
{
    return pin->card.w > 0 ? pin->card.w + SPACING : 0;
}

/* Cards that would overlap form a group, which is centred on their slots. */
static void spread(Pin *pins, uint32_t count, Rect bar, float left, float right)
{
    for (uint32_t end = 1; end <= count; end++) {
        if (pins[end - 1].card.w <= 0) continue;
        for (uint32_t first = end; first-- > 0;) {
            float width = 0, sum = 0, cards = 0, taken = left;
            for (uint32_t i = first; i < end; i++) {
                if (pins[i].card.w <= 0) continue;
                sum += slots_x(bar, pins[i].slot) - width - pins[i].card.w / 2;
                width += stride(&pins[i]);
                cards++;
            }
            for (uint32_t i = 0; i < first; i++) {
                if (pins[i].card.w > 0) taken = pins[i].card.x + stride(&pins[i]);
            }
            float x = roundf(fmaxf(fminf(sum / cards, right + SPACING - width), left));
            if (x + 1 < taken) continue;
            for (uint32_t i = first; i < end; i++) {
                pins[i].card.x = x;
                x += stride(&pins[i]);
            }
            break;
        }
    }
}

void pins_place(Pins *pins, const Diagram *diagram, Rect bar, float y, const float *gaps,
                uint32_t gap_count)
{
    uint32_t first = 0;
    choose_cards(pins, diagram, bar.w, y);
    sort_by_slot(pins);
    for (uint32_t gap = 0; gap <= gap_count; gap++) {
        float left = gap > 0 ? gaps[gap - 1] + CLEARANCE : bar.x;
        float right = gap < gap_count ? gaps[gap] - CLEARANCE : rect_right(bar), used = 0;
        uint32_t end = first;
        for (; end < pins->count; end++) {
            const Pin *pin = &pins->items[end];
            if (gap < gap_count && slots_x(bar, pin->slot) > gaps[gap]) break;
            if (used + pin->card.w > right - left) break;
            used += stride(pin);
        }
        spread(pins->items + first, end - first, bar, left, right);
        first = end;
    }
    for (; first < pins->count; first++) pins->items[first].card.w = 0;
}

/* --- drawing --- */

void pin_draw_card(Diagram *diagram, const FigureInput *input, const Pin *pin)
{
    const WatchedIndex *watched = &input->index->watched;
    uint64_t seq = input->model->state.seq;
    HostId owner = input->model->holder_host[pin->slot];
    FigureText name = figure_text(pin->key);
    KeyState last;
    KeyLook look = {.host = HOST_NONE, /* not a part of the id: the card follows its slot */
                    .name = name.chars,
                    .state = watched_is_lost(watched, pin->key, seq, &last) ? KEY_LOST
                             : pin->is_highlighted                          ? KEY_HIGHLIGHTED
                                                                            : KEY_SHOWN,
                    .size = TEXT_SIZE_SMALL};
    DiagramObject *card = diagram_key(diagram, look, pin->card);
    if (owner != HOST_NONE && watched_state(watched, pin->key, owner, seq).exists)
        card->host = owner;
    card->entrance = pin->origin.x > 0 ? ENTRANCE_FLY : ENTRANCE_FADE;
    card->origin = pin->origin;
}

static void draw_stem(Diagram *diagram, const Pin *pin, Rect bar)
{
    bool is_above = pin->card.y < bar.y;
    Point foot = {slots_x(bar, pin->slot), is_above ? bar.y : rect_bottom(bar)};
    Color color = pin->is_highlighted ? diagram->colors.text : diagram->colors.text2;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, figure_text(pin->key).chars);
    if (pin->card.w > 0) {
        float x =
            fminf(fmaxf(foot.x, pin->card.x + STEM_INSET), rect_right(pin->card) - STEM_INSET);
        draw_line(&diagram->list, (Point){x, is_above ? rect_bottom(pin->card) : pin->card.y}, foot,
                  stroke_solid(color, pin->is_highlighted ? 3 : 2));
    }
    draw_disc(&diagram->list, foot, 5.5f, color, stroke_solid(diagram->background, 1.5f));
}

void pins_draw(Diagram *diagram, const FigureInput *input, const Pins *pins, Rect bar)
{
    for (uint32_t i = 0; i < pins->count; i++) {
        draw_stem(diagram, &pins->items[i], bar);
        if (pins->items[i].card.w > 0) pin_draw_card(diagram, input, &pins->items[i]);
    }
}
