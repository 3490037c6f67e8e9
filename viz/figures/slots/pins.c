/* pins.c -- places and draws pins: keys shown as cards, each with a line to its slot; see pins.h. */
#include "viz/figures/slots/pins.h"

#include "sim/base/keyslot.h"
#include "viz/figures/slots/key_range.h"
#include "viz/figures/slots/owners.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"
#include "viz/figures/slots/lookup.h"

#include <math.h>
#include <stdio.h>

#define WIDTH_MAX  260.0f
#define SPACING    8.0f
#define CLEARANCE  12.0f /* least distance between a key's card and a migration arrow */
#define STEM_INSET 14.0f
#define REACH      64.0f /* most horizontal distance from a key's card to its slot */
#define FEW        8u /* with at most this many keys, a card may be at any distance from its slot */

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

static float pin_width(const Diagram *diagram, const Pin *pin)
{
    FigureText name = figure_text(pin->key);
    KeyLook look = {.name = name.chars, .size = TEXT_SIZE_SMALL};
    return fminf(diagram_key_width(diagram, look) - 4, WIDTH_MAX);
}

/* --- layout --- */

static float stride(const Pin *pin)
{
    return pin->card.w > 0 ? pin->card.w + SPACING : 0;
}

/* Sets the x of each key's card, centred on its slot. Cards that would overlap are centred together, side by side. */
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

/* Places the keys' cards side by side, avoiding the x positions in `gaps`. False if one has no room near its slot. */
static bool spread_between(Pins *pins, Rect bar, const float *gaps, uint32_t gap_count)
{
    uint32_t first = 0;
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
    for (uint32_t i = 0; i < pins->count; i++) {
        Rect card = pins->items[i].card;
        float offset = fabsf(slots_x(bar, pins->items[i].slot) - rect_center(card).x);
        if (card.w > 0 && (i >= first || (pins->count > FEW && offset - card.w / 2 > REACH)))
            return false;
    }
    return true;
}

/* If not all keys fit above the slot bar, highlighted keys get a place first, and then those listed last. */
void pins_place(Pins *pins, const Diagram *diagram, Rect bar, float y, const float *gaps,
                uint32_t gap_count)
{
    uint32_t places[PINS_MAX] = {0}; /* each key's index after sorting by slot */
    Pins listed = *pins;
    for (uint32_t i = 0; i < pins->count; i++) {
        for (uint32_t k = 0; k < pins->count; k++)
            places[i] += listed.items[k].slot < listed.items[i].slot ||
                         (k < i && listed.items[k].slot == listed.items[i].slot);
        pins->items[places[i]] = listed.items[i];
        pins->items[places[i]].card = (Rect){0, y, 0, PIN_HEIGHT};
    }
    for (uint32_t pass = 0; pass < 2; pass++) {
        for (uint32_t i = pins->count; i-- > 0;) {
            Pin *pin = &pins->items[places[i]];
            if (pin->is_highlighted != (pass == 0)) continue;
            pin->card.w = pin_width(diagram, pin);
            if (!spread_between(pins, bar, gaps, gap_count)) pin->card.w = 0;
        }
    }
    spread_between(pins, bar, gaps, gap_count);
}

static bool spans(Rect card, float x)
{
    return card.w > 0 && x > card.x - 4 && x < rect_right(card) + 4;
}

/* Rates a position for a key's card; lower is better. Higher rows cost more, as do lines that pass behind cards. */
static float cost_of(const Pins *pins, const Pin *pin, Rect card, uint32_t row, Rect bar)
{
    float foot = slots_x(bar, pin->slot);
    float cost = (float)row * 2 + fabsf(rect_center(card).x - foot) / card.w;
    for (const Pin *other = pins->items; other < pins->items + pins->count; other++) {
        bool is_placed = other->card.w > 0, is_above = !is_placed || other->card.y < card.y;
        if (is_placed && rect_meets(rect_inset(card, -SPACING / 2, 0), other->card))
            return INFINITY;
        if (other->slot == pin->slot) continue;
        if (is_above && row + 1 < PIN_ROWS && spans(card, slots_x(bar, other->slot)))
            cost += is_placed ? 10 : 6;
        if (!is_above && spans(other->card, foot)) cost += 10;
    }
    return cost;
}

static void stack_pin(const Pins *pins, Pin *pin, float width, Rect bar, float y)
{
    /* The positions to try: the fraction of the key card's width that lies left of the line to its slot. */
    static const float shares[] = {0.5f, 0, 1, 0.25f, 0.75f};
    float least = INFINITY;
    Rect best = {0, y, 0, PIN_HEIGHT};
    for (uint32_t row = 0; row < PIN_ROWS; row++) {
        for (size_t i = 0; i < ARRAY_LENGTH(shares); i++) {
            float x = slots_x(bar, pin->slot) - STEM_INSET - (width - 2 * STEM_INSET) * shares[i];
            Rect card = {roundf(fmaxf(fminf(x, rect_right(bar) - width), bar.x)),
                         y - PIN_PITCH * (float)row, width, PIN_HEIGHT};
            float cost = cost_of(pins, pin, card, row, bar);
            if (cost >= least) continue;
            least = cost;
            best = card;
        }
    }
    pin->card = best;
}

/* Each key's card in turn takes its best position, and chooses again once the others have theirs. If there are many,
 * the highlighted cards choose first, so that they find room. */
void pins_stack(Pins *pins, const Diagram *diagram, Rect bar, float y)
{
    for (uint32_t i = 0; i < pins->count; i++) pins->items[i].card = (Rect){0, y, 0, PIN_HEIGHT};
    for (uint32_t pass = pins->count > PIN_ROWS * 2 ? 0 : 1; pass < 3; pass++) {
        for (Pin *pin = pins->items; pin < pins->items + pins->count; pin++) {
            if (pass == 0 && !pin->is_highlighted) continue;
            pin->card.w = 0;
            stack_pin(pins, pin, pin_width(diagram, pin), bar, y);
        }
    }
}

bool pins_are_placed(const Pins *pins)
{
    for (uint32_t i = 0; i < pins->count; i++) {
        if (pins->items[i].card.w <= 0) return false;
    }
    return true;
}

bool pins_are_displaced(const Pins *pins, Rect bar)
{
    for (const Pin *pin = pins->items; pin < pins->items + pins->count; pin++) {
        float offset = fabsf(slots_x(bar, pin->slot) - rect_center(pin->card).x);
        if (pin->card.w > 0 && offset - pin->card.w / 2 > PIN_HEIGHT) return true;
    }
    return false;
}

/* --- drawing --- */

/* A card above a bar shows only whose slot the key is in; one above a magnified slot shows which slot it is. */
static void describe_pin(Diagram *diagram, const FigureInput *input, const Pin *pin, KeyLook look)
{
    HostId owner = input->model->holder_host[pin->slot];
    TraceText option;
    char slot[16];
    snprintf(slot, sizeof(slot), "slot %u", pin->slot);
    Statement place = {TOPIC_KEYS, look.name, "is in", "are in", .object = slot};
    if (owner != HOST_NONE && slots_stage(input) == STAGE_OWNER &&
        !figure_option(input, "slot", 0, &option))
        place = (Statement){TOPIC_KEYS, look.name, "is in a slot of", "are in slots of",
                            .object = describe_host(input->model, owner)};
    if (!diagram_find(diagram, OBJECT_KEY, HOST_NONE,
                      look.name)) /* else its hashing is described */
        description_add(&diagram->description, place);
    if (look.state == KEY_LOST)
        description_add(&diagram->description,
                        (Statement){TOPIC_KEYS, look.name, "is lost", .plural = "are lost"});
}

void pin_draw_card(Diagram *diagram, const FigureInput *input, const Pin *pin)
{
    const WatchedIndex *watched = &input->index->watched;
    uint64_t seq = input->model->state.seq;
    HostId owner = input->model->holder_host[pin->slot];
    FigureText name = figure_text(pin->key);
    KeyState last;
    KeyLook look = {.host = HOST_NONE, /* so that the card keeps its id if the owner changes */
                    .name = name.chars,
                    .state = watched_is_lost(watched, pin->key, seq, &last) ? KEY_LOST
                             : pin->is_highlighted                          ? KEY_HIGHLIGHTED
                                                                            : KEY_SHOWN,
                    .size = TEXT_SIZE_SMALL};
    describe_pin(diagram, input, pin, look);
    DiagramObject *card = diagram_key(diagram, look, pin->card);
    if (owner != HOST_NONE && watched_state(watched, pin->key, owner, seq).exists)
        card->host = owner;
    card->entrance = pin->origin.x > 0 ? ENTRANCE_FLY : ENTRANCE_FADE;
    card->origin = pin->origin;
}

static void draw_stem(Diagram *diagram, const Pin *pin, Rect bar)
{
    bool is_above = pin->card.y < bar.y;
    Point foot = {slots_x(bar, pin->slot), is_above ? bar.y - 2 : rect_bottom(bar) + 2};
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
    for (uint32_t i = 0; i < pins->count; i++) draw_stem(diagram, &pins->items[i], bar);
    for (uint32_t i = 0; i < pins->count; i++) {
        if (pins->items[i].card.w > 0) pin_draw_card(diagram, input, &pins->items[i]);
    }
}
