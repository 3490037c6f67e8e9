/* lookup.c -- lays out the figure that follows keys to their slots and owners, and chooses those keys; see lookup.h. */
#include "viz/figures/slots/lookup.h"

#include "sim/trace/record.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define HEIGHT_MAX  560.0f
#define LIFT_ROOM   200.0f /* least free height above the key cards for raising or stacking them */
#define NOTE_HEIGHT 56.0f  /* portrait layout: height for the text below the nodes */
#define CHANGES_MAX 256u   /* most KEY_CHANGED records that one search reads */

Stage slots_stage(const FigureInput *input)
{
    static const char *const words[] = {"key", "hash", "slot"};
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (figure_lists(input, "upto", words[i])) return (Stage)i;
    }
    return STAGE_OWNER;
}

static Lookup lay_out(const FigureInput *input, Rect area)
{
    bool is_portrait = figure_is_portrait(input);
    area =
        rect_inset(area, 0, fmaxf(area.h - (is_portrait ? FIGURE_PORTRAIT.h : HEIGHT_MAX), 0) / 2);
    float scale = fminf(area.h / FIGURE_AREA.h, 1);
    Lookup lookup = {
        .input = input, .stage = slots_stage(input), .area = area, .is_portrait = is_portrait};
    lookup.node_size = is_portrait ? 60 : roundf(fmaxf(NODE_SIZE * scale, 50));
    if (is_portrait) rect_take_bottom(&area, NOTE_HEIGHT);
    lookup.node_y = rect_bottom(area) - lookup.node_size / 2;
    rect_take_bottom(&area, lookup.node_size + roundf(60 * scale * scale));
    lookup.bar = rect_take_bottom(&area, roundf(fmaxf(50 * scale, RANGE_HEIGHT)));
    lookup.pin_y = rect_take_bottom(&area, PIN_HEIGHT + roundf(20 * scale * scale)).y;
    lookup.top = area;
    return lookup;
}

float slots_beat_progress(const FigureInput *input)
{
    const Beats *beats = input->beats;
    uint32_t beat = beats ? beats_find(beats, input->begin.seq) : 0;
    if (!beats || (beat > 0 && beats->items[beat - 1].figure == beats->items[beat].figure))
        return 1;
    if (input->is_question) return 0;
    if (input->model->time >= input->end.time) return 1;
    return (float)(input->model->time - input->begin.time) /
           (float)(input->end.time - input->begin.time);
}

/* --- the keys to follow --- */

/* Returns the index in `pins` of the key that a KEY_CHANGED record stores, or pins->count if there is none. */
static uint32_t written_pin(const Pins *pins, const TraceRecord *record)
{
    TraceText key = record->u.KEY_CHANGED.key;
    for (uint32_t i = 0; record->u.KEY_CHANGED.change == KEY_STORED && i < pins->count; i++) {
        TraceText own = pins->items[i].key;
        if (own.size == key.size && memcmp(own.chars, key.chars, key.size) == 0) return i;
    }
    return pins->count;
}

/* Removes from `pins` the keys that this beat has yet to create, so that each key's card appears when it is written. */
static void hold_back(Pins *pins, const FigureInput *input)
{
    uint64_t now = input->model->state.seq;
    Records changes =
        records_between(&input->index->records, TRACE_KEY_CHANGED, now, input->end.seq);
    TraceRecord record;
    for (uint32_t i = 0; i < CHANGES_MAX && records_take_first(&changes, &record); i++) {
        uint32_t at = written_pin(pins, &record);
        if (at == pins->count ||
            watched_state(&input->index->watched, pins->items[at].key, record.host, now).seq > 0)
            continue;
        pins->count--;
        memmove(&pins->items[at], &pins->items[at + 1], (pins->count - at) * sizeof(Pin));
    }
}

/* Returns the index in `pins` of the key written last since the script chose this figure, or else the last index. */
static uint32_t latest_pin(const Pins *pins, const FigureInput *input)
{
    Records changes = figure_records(input, TRACE_KEY_CHANGED, input->scene.seq);
    TraceRecord record;
    for (uint32_t i = 0; i < CHANGES_MAX && records_take_last(&changes, &record); i++) {
        if (written_pin(pins, &record) < pins->count) return written_pin(pins, &record);
    }
    return pins->count - 1;
}

/* Chooses the keys whose hashing is drawn (lookup->paths): all if there are at most three, else those that the beat's
 * sentence names, or else the one written last. In `pins`, the keys drawn above the slot bar, it highlights the chosen
 * ones unless the sentence names others, and removes those whose slot the learner must not see yet. */
static void choose_paths(Lookup *lookup, Pins *pins)
{
    const FigureInput *input = lookup->input;
    bool follows_all = pins->count <= PATHS_MAX, names_any = false;
    bool is_hidden = input->is_question && !figure_lists(input, "show", "owners");
    hold_back(pins, input);
    for (uint32_t i = 0; i < pins->count; i++)
        names_any = names_any || pins->items[i].is_highlighted;
    uint32_t latest = latest_pin(pins, input), kept = 0;
    for (uint32_t i = 0; i < pins->count; i++) {
        Pin pin = pins->items[i];
        bool is_followed = follows_all || (names_any ? pin.is_highlighted : i == latest);
        bool is_asked = is_hidden && (names_any ? pin.is_highlighted : is_followed);
        bool is_dimmed = names_any && !pin.is_highlighted && !input->is_question;
        is_followed = is_followed && lookup->path_count < PATHS_MAX;
        if (is_followed)
            lookup->paths[lookup->path_count++] =
                (Path){pin.key, pin.slot, .is_asked = is_asked, .is_dimmed = is_dimmed};
        pin.is_highlighted = is_followed && !is_dimmed;
        lookup->has_subject = lookup->has_subject || is_dimmed;
        if (!is_asked && lookup->stage >= STAGE_SLOT) pins->items[kept++] = pin;
    }
    pins->count = kept;
}

/* --- drawing --- */

/* When one key's hashing is shown, draws an arrow from its computed slot down to its card above the slot bar. */
static void draw_drop(Diagram *diagram, const Lookup *lookup, const Pin *pin)
{
    Rect box = lookup->paths[0].slot_box;
    float y = lookup->pin_y - 36, from = rect_center(box).x, to = rect_center(pin->card).x;
    Point points[] = {{from, rect_bottom(box) + 6}, {from, y}, {to, y}, {to, lookup->pin_y - 3}};
    if (y < points[0].y + 8 || pin->card.w <= 0) return;
    diagram_arrow(diagram, 0, points, ARRAY_LENGTH(points), (ArrowStyle){0});
}

static void draw_paths(Diagram *diagram, Lookup *lookup, Pins *pins)
{
    const Model *model = lookup->input->model;
    uint16_t marked[PATHS_MAX];
    uint32_t count = 0;
    choose_paths(lookup, pins);
    for (uint32_t i = 0; i < lookup->path_count && lookup->stage >= STAGE_SLOT; i++) {
        if (!lookup->paths[i].is_asked && !lookup->paths[i].is_dimmed)
            marked[count++] = lookup->paths[i].slot;
    }
    for (uint32_t i = 0; i < count && lookup->stage == STAGE_OWNER; i++)
        shard_pin(&diagram->palette, slots_shard(model, model->holder_host[marked[i]]));
    Pins row = *pins;
    pins_place(&row, diagram, lookup->bar, lookup->pin_y, NULL, 0);
    bool has_room = lookup->path_count == 1 && lookup->top.h >= LIFT_ROOM;
    bool is_stacked = lookup->is_portrait
                          ? pins->count > 1
                          : has_room && lookup->area.w < FIGURE_AREA.w && !pins_are_placed(&row);
    if (is_stacked) {
        pins_stack(pins, diagram, lookup->bar, lookup->pin_y);
        rect_take_bottom(&lookup->top, (PIN_ROWS - 1) * PIN_PITCH + 8);
    } else {
        *pins = row;
    }
    slots_draw_paths(diagram, lookup);
    bool has_drop = lookup->path_count == 1 && !is_stacked;
    if (has_drop && has_room && pins_are_displaced(pins, lookup->bar)) {
        lookup->pin_y -= PIN_HEIGHT;
        for (uint32_t i = 0; i < pins->count; i++) pins->items[i].card.y = lookup->pin_y;
    }
    for (uint32_t i = 0; i < pins->count; i++) {
        Pin *pin = &pins->items[i];
        if (!pin->is_highlighted) continue;
        if (has_drop) draw_drop(diagram, lookup, pin);
        for (uint32_t k = 0; !has_drop && k < lookup->path_count; k++) {
            if (lookup->paths[k].key.chars == pin->key.chars)
                pin->origin = rect_center(lookup->paths[k].slot_box);
        }
    }
    funnels_draw(diagram, lookup, marked, count, NULL);
    pins_draw(diagram, lookup->input, pins, lookup->bar);
}

bool slots_find_range(const FigureInput *input, TraceText *name)
{
    KeyRange range;
    for (uint32_t i = 0; figure_option(input, "key", i, name); i++) {
        if (key_range_read(&range, *name)) return true;
    }
    return false;
}

void slots_draw_lookup(Diagram *diagram, const FigureInput *input, Rect area, float fallen)
{
    Lookup lookup = lay_out(input, area);
    TraceText range;
    uint32_t slot;
    Pins pins;
    pins_read(&pins, input);
    if (figure_number(input, "slot", SLOT_COUNT - 1, &slot)) {
        slots_draw_zoom(diagram, &lookup, &pins, (uint16_t)slot);
        funnels_draw(diagram, &lookup, &(uint16_t){(uint16_t)slot}, 1, NULL);
    } else if (slots_find_range(input, &range)) {
        uint32_t keys[HOSTS_MAX] = {0};
        lookup.has_landed = fallen >= 1 && lookup.stage >= STAGE_SLOT;
        rain_draw(diagram, &lookup, range, fallen, keys);
        funnels_draw(diagram, &lookup, NULL, 0, keys);
        pins_place(&pins, diagram, lookup.bar, lookup.pin_y, NULL, 0);
        pins_draw(diagram, input, &pins, lookup.bar);
    } else {
        draw_paths(diagram, &lookup, &pins);
    }
}
