/* bar.c -- draws slot bars, and the tapering links (funnels) from slot ranges to their owners; see cluster.h.
 *
 * Each side of a partition has a bar with the claims of its own primaries. Slots that only a node on another side
 * claims are unreachable. */
#include "viz/figures/cluster/runs.h"
#include "viz/figures/input/terminal.h"

#include "viz/figures/input/terminal.h"

#include <math.h>
#include <stdio.h>

#define SMALL 16.0f /* narrower slot ranges are painted over their neighbours */

/* The areas that labels already occupy above and below a slot bar. */
typedef struct Labels {
    Rect rects[RUNS_MAX];
    uint32_t count;
} Labels;

/* Reserves `rect` for a label. Returns false if it overlaps another label. */
static bool claim(Labels *labels, Rect rect)
{
    if (rect_meets_any(rect_inset(rect, -2, 0), labels->rects, labels->count)) return false;
    if (labels->count == RUNS_MAX) return false;
    labels->rects[labels->count++] = rect;
    return true;
}

/* Returns the word for why a live owner does not serve its range, or NULL if it serves or no reason is to be drawn. A
 * refusal is hidden while a lesson's question is open, since it could give the answer away. */
static const char *denial_of(const Cluster *self, SlotRun run)
{
    const FigureInput *input = self->input;
    if (run.state != RANGE_OWNED || run.owner == HOST_NONE) return NULL;
    const Revealed *revealed = input->terminal ? input->terminal->revealed : NULL;
    if (revealed && revealed->nodes[run.owner].flags & (FLAG_FAIL | FLAG_PFAIL)) return "no reply";
    bool is_wanted = figure_lists(input, "show", "refusals");
    if (!is_wanted && (!input->beats || input->terminal || cluster_hides(self, "refusals")))
        return NULL;
    const HostState *owner = cluster_process(self, run.owner);
    if (owner->status == PROCESS_IS_FROZEN) return "no reply";
    if ((!is_wanted && input->is_question) || !observed_rejects(owner, ACCESS_READ)) return NULL;
    /* Beside the terminal, avoid the label "refused": there it means that a connection was refused. */
    return input->terminal ? "errors" : "refused";
}

static bool is_in_focus(const Cluster *self, SlotRun run)
{
    if (run.state == RANGE_NOT_SERVED || run.is_contested || denial_of(self, run)) return true;
    return cluster_node(self, run.owner) && cluster_in_focus(self, run.owner);
}

static void draw_funnel(const Cluster *self, const Side *side, SlotRun run)
{
    Diagram *diagram = self->diagram;
    Rect range = range_rect(side->bar, run.first, run.last);
    uint16_t shard = model_shard_of(self->model, run.owner);
    if (run.mouth.w <= 0) return;
    diagram_focus(diagram, run.state == RANGE_OWNED && is_in_focus(self, run));
    DiagramObject *funnel = diagram_funnel(diagram, run.owner, shard, range, run.mouth);

    DrawItem *shape = &diagram->list.items.items[funnel->first];
    if (range.w < SMALL) shape->stroke = stroke_solid(diagram_stroke(diagram, shard), 1.5f);
    if (run.mouth.h > 0) draw_rect(&diagram->list, run.mouth, 0, shape->fill, STROKE_NONE);
}

static bool descends_between(const Side *side, float left, float right)
{
    for (uint32_t i = 0; i < side->request_count; i++) {
        const Descent *descent = &side->requests[i].descent;
        float margin = LANE_DISTANCE + 6;
        if (descent->is_blocked || descent->is_behind) continue;
        if (!descent->is_at_slot) margin -= LANE_DISTANCE / 2;
        if (descent->x > left - margin && descent->x < right + margin) return true;
    }
    return false;
}

/* Whether request arrows, even from another partition side, cross the slot bar between x = `left` and x = `right`. */
static bool is_crossed(const Cluster *self, const Side *side, float left, float right)
{
    if (cluster_is_vertical(self)) return descends_between(side, left, right);
    for (uint32_t i = 0; i < self->side_count; i++) {
        if (descends_between(&self->sides[i], left, right)) return true;
    }
    return false;
}

/* Aligns a label so that no arrow crosses it; false if it does not fit. */
static bool place_label(const Cluster *self, const Side *side, RangeLook *look, Rect rect)
{
    static const TextAlign aligns[] = {ALIGN_CENTER, ALIGN_LEFT, ALIGN_RIGHT};
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD, .is_mono = !look->is_prose};
    float width = diagram_text_width(self->diagram, style, look->label), spare = rect.w - width;
    for (size_t i = 0; i < ARRAY_LENGTH(aligns) && spare >= 8; i++) {
        float inset = fminf(10, spare / 2);
        float x = rect.x + (i == 0 ? spare / 2 : i == 1 ? inset : spare - inset);
        look->align = aligns[i];
        if (!is_crossed(self, side, x, x + width)) return true;
    }
    return false;
}

static void range_label(SlotRun run, const char *name, char label[OBJECT_TEXT_SIZE])
{
    char last[12] = "";
    if (run.last > run.first) snprintf(last, sizeof(last), "\xE2\x80\x93%u", run.last);
    snprintf(label, OBJECT_TEXT_SIZE, "%s%s%u%s", name, name[0] ? ": " : "", run.first, last);
}

static const char *owner_name(const Cluster *self, SlotRun run)
{
    return run.owner == HOST_NONE ? "" : cluster_process(self, run.owner)->name;
}

/* Writes the numbers of a slot range, preceded by its owner's name unless a drawn link leads to the owner. */
static void full_label(const Cluster *self, SlotRun run, char label[OBJECT_TEXT_SIZE])
{
    range_label(run, run.mouth.w > 0 ? "" : owner_name(self, run), label);
}

/* Whether each owner's largest range is wide enough for its slot numbers. If not, the slot bar shows no numbers. */
static bool has_room_for_numbers(const Cluster *self, const Side *side, const Bar *bar)
{
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .is_mono = true};
    for (const SlotRun *run = bar->runs; run < bar->runs + bar->count; run++) {
        char label[OBJECT_TEXT_SIZE];
        float width = range_rect(side->bar, run->first, run->last).w;
        if (!run->is_main || run->state != RANGE_OWNED || width < SMALL) continue;
        full_label(self, *run, label);
        if (diagram_text_width(self->diagram, style, label) + 8 > width) return false;
    }
    return true;
}

/* Beside the terminal, draws unowned slots as a neutral outline, not as an outage, if no cluster exists yet or the
 * learner has yet to discover their owner. Returns whether it drew them. */
static bool draw_vacant_range(const Cluster *self, SlotRun run, Rect rect)
{
    const FigureTerminal *terminal = self->input->terminal;
    if (!terminal || run.owner != HOST_NONE ||
        (!terminal->revealed && self->model->shards.count > 0))
        return false;
    RangeLook look = {HOST_NONE,  run.first,     run.last,
                      SHARD_NONE, RANGE_PLANNED, "16,384 slots without an owner",
                      true,       ALIGN_CENTER};
    if (terminal->revealed)
        look.label = run.last - run.first > SLOT_COUNT / 2 ? "slot owners unknown" : "unknown";
    diagram_focus(self->diagram, true);
    /* Fill the outline, so that arrows behind the slot bar do not show through. */
    diagram_object(self->diagram, OBJECT_SHAPE, HOST_NONE, "vacant");
    draw_rect(&self->diagram->list, rect, 0, self->diagram->colors.panel, STROKE_NONE);
    diagram_range(self->diagram, look, rect)->kind = OBJECT_SHAPE;
    return true;
}

static void draw_range(const Cluster *self, const Side *side, SlotRun run, bool has_numbers)
{
    Rect rect = range_rect(side->bar, run.first, run.last);
    if (draw_vacant_range(self, run, rect)) return;
    char label[OBJECT_TEXT_SIZE];
    RangeLook look = {
        run.owner, run.first, run.last,         model_shard_of(self->model, run.owner),
        run.state, label,     .is_prose = false};
    full_label(self, run, label);
    const char *denial = denial_of(self, run);
    if (denial) {
        look.state = RANGE_NOT_SERVED;
        look.label = denial;
        look.is_prose = true;
        if (!place_label(self, side, &look, rect)) look.label = "";
    } else if (run.state != RANGE_OWNED || !has_numbers || !place_label(self, side, &look, rect)) {
        bool is_named = run.state == RANGE_OWNED && (!has_numbers || run.mouth.w <= 0);
        bool is_whole = run.first == 0 && run.last == SLOT_COUNT - 1;
        look.label = is_named                        ? owner_name(self, run)
                     : run.state != RANGE_NOT_SERVED ? ""
                     : is_whole                      ? "16,384 slots, none served"
                                                     : "not served";
        look.is_prose = true;
        if (!place_label(self, side, &look, rect)) look.label = "";
    }
    diagram_focus(self->diagram, is_in_focus(self, run));
    diagram_range(self->diagram, look, rect)->id += run.state == RANGE_UNREACHABLE;
}

/* Whether the slot bar already identifies this range's owner, by a link to it or by its name on one of its ranges. */
static bool is_joined(const Cluster *self, const Side *side, const Bar *bar, const SlotRun *run)
{
    for (const SlotRun *other = bar->runs; other < bar->runs + bar->count; other++) {
        RangeLook look = {.label = owner_name(self, *run), .is_prose = true};
        if (other->owner == run->owner && other->state == RANGE_OWNED &&
            (other->mouth.w > 0 ||
             place_label(self, side, &look, range_rect(side->bar, other->first, other->last))))
            return true;
    }
    return false;
}

/* Adds the owner's name below the range that was drawn last, or above it if a flag is in the way. Returns false if
 * there is no room. */
static bool draw_name_below(const Cluster *self, const Side *side, const SlotRun *run,
                            Labels *labels)
{
    Rect range = range_rect(side->bar, run->first, run->last);
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    Rect place = {0, rect_bottom(range) + 2,
                  diagram_text_width(self->diagram, style, owner_name(self, *run)), 20};
    /* To avoid arrows, the owner's name is allowed to extend beyond its slot range by up to half of its width. */
    float right = rect_right(range) - place.w, overhang = place.w / 2 - 1;
    const float lefts[] = {rect_center(range).x - place.w / 2, range.x, right, right + overhang,
                           range.x - overhang};
    for (size_t i = 0; i < ARRAY_LENGTH(lefts); i++) {
        place.x = fminf(fmaxf(lefts[i], side->bar.x - 8), rect_right(side->bar) + 8 - place.w);
        place.y = rect_bottom(range) + 2;
        if (cluster_mark_covers(self, rect_inset(place, 0, 4))) place.y = range.y - place.h - 2;
        if (place.y < side->rect.y || is_crossed(self, side, place.x, rect_right(place)) ||
            !claim(labels, place))
            continue;
        diagram_text(self->diagram, rect_center(place), style, owner_name(self, *run));
        return true;
    }
    return false;
}

/* Whether a workload's arrows may run down to a node between x = `left` and x = `right`. */
static bool is_above_descent(const Cluster *self, float left, float right)
{
    for (uint32_t i = 0; i < self->node_count; i++) {
        float x = rect_center(self->nodes[i].rect).x;
        cluster_range_middle(self, &self->nodes[i], &x);
        if (x > left - 12 && x < right + 12) return true;
    }
    return self->clients[0].has_neighbours;
}

/* Places the label "unreachable" on its slots in the bar, or else above or below them. Returns false without room. */
static bool place_unreachable(const Cluster *self, const Side *side, const Bar *bar, Rect stretch,
                              Rect *plate)
{
    plate->x = fminf(fmaxf(rect_center(stretch).x - plate->w / 2, side->bar.x - 7),
                     rect_right(side->bar) + 7 - plate->w);
    plate->y = stretch.y + 4;
    if (plate->w > side->bar.w || is_crossed(self, side, plate->x, rect_right(*plate)))
        return false;
    if (stretch.w >= plate->w) return true;
    if (self->is_overview) return false; /* an overview has no room beside the bar */
    plate->h = 22;
    plate->y = bar->has_funnels ? stretch.y - plate->h - 2 : rect_bottom(stretch) + 1;
    if (!bar->has_funnels) /* below the bar, leave room for a primary's PFAIL or FAIL flag */
        return rect_bottom(stretch) + plate->h + FLAG_HEIGHT / 2 <= side->rows.y[0];
    for (uint32_t i = 0; i < self->client_count; i++) {
        const ClientBox *client = &self->clients[i];
        if (&self->sides[client->side] == side && client->has_neighbours) return false;
    }
    return plate->y >= side->rect.y &&
           !(self->client_count > 0 && is_above_descent(self, plate->x, rect_right(*plate)));
}

/* Draws one label "unreachable" for each sequence of adjacent slot ranges whose owners are cut off. */
static void draw_unreachable_labels(const Cluster *self, const Side *side, const Bar *bar,
                                    Labels *labels)
{
    Diagram *diagram = self->diagram;
    diagram_focus(diagram, true);
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .color = diagram->colors.text2};
    float width = diagram_text_width(diagram, style, "unreachable") + 14, free = -INFINITY;
    for (uint32_t first = 0, end = 0; first < bar->count; first = ++end) {
        while (end < bar->count && bar->runs[end].state == RANGE_UNREACHABLE) end++;
        if (end == first) continue;
        Rect stretch = range_rect(side->bar, bar->runs[first].first, bar->runs[end - 1].last);
        Rect plate = {0, 0, width, RANGE_HEIGHT - 8};
        if (stretch.w < width / 2 || !place_unreachable(self, side, bar, stretch, &plate) ||
            plate.x < free || !claim(labels, plate))
            continue;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "unreachable");
        draw_rect(&diagram->list, plate, 4, diagram->background, STROKE_NONE);
        diagram_text(diagram, rect_center(plate), style, "unreachable");
        free = rect_right(plate);
    }
}

/* Labels slot ranges that are too narrow for text, above the slot bar where no arrows pass. */
static void draw_small_labels(const Cluster *self, const Side *side, const Bar *bar, Labels *labels)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .is_mono = true};
    float y = side->bar.y - 16, free = side->bar.x;
    if (side->request_count > 0 || y - 10 < side->rect.y) return;
    diagram_focus(diagram, true);
    for (const SlotRun *run = bar->runs; run < bar->runs + bar->count; run++) {
        Rect rect = range_rect(side->bar, run->first, run->last);
        if (rect.w >= SMALL || run->state == RANGE_UNREACHABLE ||
            (run->owner == HOST_NONE && run->state == RANGE_OWNED))
            continue;
        char label[OBJECT_TEXT_SIZE];
        const char *name =
            run->state == RANGE_OWNED ? cluster_process(self, run->owner)->name : "not served";
        range_label(*run, name, label);
        float width = diagram_text_width(diagram, style, label);
        float x = fminf(fmaxf(rect_center(rect).x - width / 2, side->bar.x),
                        rect_right(side->bar) - width);
        if (x < free || (self->client_count > 0 && is_above_descent(self, x, x + width))) continue;
        if (width > side->bar.w || !claim(labels, (Rect){x, y - 10, width, 20})) continue;
        diagram_label(diagram, (Point){x, y}, style, "%s", label);
        free = x + width + 16;
    }
}

static void draw_cell(const Cluster *self, const Side *side, const Bar *bar, uint32_t slot,
                      Rect rect)
{
    Diagram *diagram = self->diagram;
    SlotRun run = cluster_run_at(self, side, slot, bar->owners[slot]);
    diagram_focus(diagram, run.state == RANGE_OWNED);
    draw_rect(&diagram->list, rect, 0,
              diagram_fill(diagram, model_shard_of(self->model, run.owner)), STROKE_NONE);
    if (run.state == RANGE_OWNED) return;
    Pattern pattern = run.state == RANGE_NOT_SERVED ? PATTERN_CROSS_HATCH : PATTERN_HATCH;
    draw_pattern(&diagram->list, rect, 0, pattern, diagram->colors.stage, 9, 2.5f);
}

static uint32_t slots_of(const Cluster *self, HostId owner)
{
    return owner == HOST_NONE ? 0 : cluster_host_model(self, owner)->slot_count;
}

/* Draws a fragmented slot bar as narrow cells. Of a cell's owners, it shows those with the most and fewest slots. */
static void draw_texture(const Cluster *self, const Side *side, const Bar *bar)
{
    uint32_t count = (uint32_t)fmaxf(side->bar.w / RANGE_WIDTH_MIN, 1);
    diagram_object(self->diagram, OBJECT_SHAPE, HOST_NONE, "fragmented slots");
    for (uint32_t i = 0; i < count; i++) {
        uint32_t largest = i * SLOT_COUNT / count, smallest = largest;
        for (uint32_t slot = largest; slot < (i + 1) * SLOT_COUNT / count; slot++) {
            uint32_t slots = slots_of(self, bar->owners[slot]);
            if (slots >= slots_of(self, bar->owners[largest])) largest = slot;
            if (slots < slots_of(self, bar->owners[smallest])) smallest = slot;
        }
        Rect rect = rect_column(side->bar, i, count, 0);
        draw_cell(self, side, bar, largest, rect);
        if (bar->owners[smallest] != bar->owners[largest])
            draw_cell(self, side, bar, smallest, rect_take_left(&rect, rect.w / 2));
    }
}

void cluster_draw_bar(const Cluster *self, Side *side)
{
    Bar bar;
    Labels labels = {0};
    uint64_t named[BITSET_WORDS_HOSTS] = {0};
    cluster_find_runs(self, side, &bar);
    side->is_fragmented = bar.is_texture;
    if (bar.is_texture) {
        draw_texture(self, side, &bar);
        return;
    }
    for (uint32_t i = 0; i < bar.count; i++) draw_funnel(self, side, bar.runs[i]);
    bool has_numbers = has_room_for_numbers(self, side, &bar);
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < bar.count; i++) {
            SlotRun run = bar.runs[i];
            if ((range_rect(side->bar, run.first, run.last).w < SMALL) != (turn == 1)) continue;
            draw_range(self, side, run, has_numbers || run.owner == HOST_NONE);
            bool needs_name = run.state == RANGE_OWNED && run.owner != HOST_NONE &&
                              !self->is_overview && is_in_focus(self, run) &&
                              !bitset_has(named, run.owner) && !is_joined(self, side, &bar, &run);
            if (needs_name && draw_name_below(self, side, &run, &labels))
                bitset_add(named, run.owner);
        }
    }
    draw_small_labels(self, side, &bar, &labels);
    draw_unreachable_labels(self, side, &bar, &labels);
    for (uint32_t i = 0; i < bar.count; i++) {
        if (!bar.runs[i].is_contested) continue;
        diagram_object(self->diagram, OBJECT_SHAPE, bar.runs[i].owner, "contested");
        symbol_contested(self->diagram, range_rect(side->bar, bar.runs[i].first, bar.runs[i].last));
    }
}
