/* moves.c -- draws planned, current and finished slot migrations between the primaries' lanes (rows); see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"
#include "viz/figures/slots/describe.h"

#include <math.h>
#include <stdio.h>

#define PIECES_MAX  128u  /* most slot ranges of a migration plan that are drawn */
#define ARROW_WIDTH 18.0f /* a narrower slot range has an arrow only when it is next to move */

typedef struct Piece { /* one slot range that an operation plans to migrate, and its progress */
    PlannedRange range;
    SlotRun remaining;
    uint32_t moved, total;
    bool is_current; /* this is the plan's first range that still has slots to move */
    Rect from, to;   /* the range's rectangles in the source's row and in the target's row */
} Piece;

typedef struct Pieces {
    Piece items[PIECES_MAX];
    uint32_t count;
} Pieces;

static void read_pieces(Pieces *pieces, const LaneLayout *layout)
{
    const OperationModel *operation = slots_operation(layout->input);
    bool has_current = false;
    pieces->count = 0;
    for (uint32_t i = 0; operation && i < operation->plan.count && i < PIECES_MAX; i++) {
        PlannedRange range = operation->plan.items[i];
        Piece piece = {.range = range,
                       .remaining = slots_remaining(operation, range),
                       .total = (uint32_t)range.last - range.first + 1,
                       .from = range_rect(lane_strip(layout, range.from), range.first, range.last),
                       .to = range_rect(lane_strip(layout, range.to), range.first, range.last)};
        for (uint32_t slot = range.first; slot <= range.last; slot++)
            piece.moved += bitset_has(operation->moved_slots, slot);
        piece.is_current = !has_current && piece.moved < piece.total;
        has_current = has_current || piece.is_current;
        pieces->items[pieces->count++] = piece;
    }
}

/* Returns the vertical gap between two rectangles of the same slots in different nodes' rows. */
static Rect between(Rect a, Rect b)
{
    float top = fminf(rect_bottom(a), rect_bottom(b));
    return (Rect){a.x, top, a.w, fmaxf(a.y, b.y) - top};
}

static bool has_arrow(const Pieces *pieces, const Piece *piece)
{
    bool is_clear = pieces->count <= MOVES_MAX && piece->from.w >= ARROW_WIDTH;
    return between(piece->from, piece->to).h > 0 &&
           (is_clear || piece->is_current || pieces->count == 1);
}

uint32_t moves_crossings(const LaneLayout *layout, Rect strip, float xs[MOVES_MAX])
{
    Pieces pieces;
    uint32_t count = 0;
    read_pieces(&pieces, layout);
    for (uint32_t i = 0; i < pieces.count; i++) {
        const Piece *piece = &pieces.items[i];
        Rect space = between(piece->from, piece->to);
        if (!has_arrow(&pieces, piece) || strip.y < space.y || strip.y > rect_bottom(space) + 1)
            continue;
        float x = rect_center(space).x;
        uint32_t at = count++;
        for (; at > 0 && xs[at - 1] > x; at--) xs[at] = xs[at - 1];
        xs[at] = x;
    }
    return count;
}

static void draw_outline(Diagram *diagram, Rect strip, SlotRun run, uint16_t shard)
{
    Rect rect = range_rect(strip, run.first, run.last);
    RangeLook look = {run.host, run.first, run.last, shard, RANGE_PLANNED, .label = ""};
    /* A different object id from the solid drawings of the same slots, so that transitions keep them apart. */
    diagram_range(diagram, look, rect)->id += 2;
}

void moves_draw_trails(Diagram *diagram, const LaneLayout *layout)
{
    const Model *model = layout->input->model;
    Pieces pieces;
    read_pieces(&pieces, layout);
    for (uint32_t i = 0; i < pieces.count; i++) {
        const Piece *piece = &pieces.items[i];
        SlotRun gone = {piece->range.first, piece->range.last, piece->range.from};
        if (piece->moved == 0 || between(piece->from, piece->to).h <= 0) continue;
        if (piece->moved < piece->total) {
            if (piece->remaining.first > gone.first) gone.last = piece->remaining.first - 1;
            else if (piece->remaining.last < gone.last) gone.first = piece->remaining.last + 1;
            else continue;
        }
        Rect left = range_rect(lane_strip(layout, gone.host), gone.first, gone.last);
        Color hue = diagram_stroke(diagram, slots_shard(model, piece->range.to));
        diagram_object(diagram, OBJECT_SHAPE, gone.host, "trail");
        draw_rect(&diagram->list, between(left, piece->to), 0, color_alpha(hue, 0.14f),
                  STROKE_NONE);
        draw_outline(diagram, lane_strip(layout, gone.host), gone, SHARD_NONE);
    }
}

void moves_draw_planned(Diagram *diagram, const LaneLayout *layout, SlotRun run, HostId target)
{
    uint16_t shard = slots_shard(layout->input->model, target);
    Rect from = lane_strip(layout, run.host), to = lane_strip(layout, target);
    diagram_object(diagram, OBJECT_SHAPE, run.host, "leaving");
    symbol_stripes(diagram, range_rect(from, run.first, run.last), shard);
    run.host = target;
    if (between(from, to).h > 0) draw_outline(diagram, to, run, shard);
}

void moves_draw_arrow(Diagram *diagram, Rect from, Rect to, ArrowStyle style)
{
    Rect space = rect_inset(between(from, to), 0, 3);
    Point top = {rect_center(space).x, space.y}, bottom = {top.x, rect_bottom(space)};
    Point points[] = {from.y < to.y ? top : bottom, from.y < to.y ? bottom : top};
    diagram_arrow(diagram, 0, points, 2, style);
}

static bool is_under_way(const OperationModel *operation, const Piece *piece)
{
    return piece->is_current && (piece->moved > 0 || operation->atomic.is_there);
}

static void write_caption(const OperationModel *operation, const Piece *piece, char *out,
                          size_t size)
{
    CountText moved = count_text(piece->moved), total = count_text(piece->total);
    AtomicStep step = operation->atomic.gives;
    if (piece->moved == piece->total) snprintf(out, size, "%s moved", total.chars);
    else if (operation->ended > 0)
        snprintf(out, size, "stopped at %s of %s", moved.chars, total.chars);
    else if (!is_under_way(operation, piece)) snprintf(out, size, "%s planned", total.chars);
    else if (!operation->atomic.is_there) snprintf(out, size, "%s of %s", moved.chars, total.chars);
    else if (step == ATOMIC_PAUSES || step == ATOMIC_GRANTS)
        snprintf(out, size, "handing over %s", total.chars);
    else snprintf(out, size, "copying %s", total.chars);
}

static TextStyle caption_style(const Diagram *diagram, bool is_bold)
{
    return (TextStyle){.size = TEXT_SIZE_SMALL,
                       .weight = is_bold ? WEIGHT_BOLD : WEIGHT_MEDIUM,
                       .align = ALIGN_CENTER,
                       .color = is_bold ? diagram->colors.text : diagram->colors.text2};
}

/* Writes the progress below each planned slot range, or one total for the whole plan if the texts would overlap. */
static void draw_captions(Diagram *diagram, const LaneLayout *layout, const Pieces *pieces)
{
    const OperationModel *operation = slots_operation(layout->input);
    char texts[MOVES_MAX][96];
    Rect places[MOVES_MAX];
    bool all_fit = operation->plan.count <= MOVES_MAX;
    for (uint32_t i = 0; all_fit && i < pieces->count; i++) {
        write_caption(operation, &pieces->items[i], texts[i], sizeof(texts[i]));
        float width = diagram_text_width(diagram, caption_style(diagram, true), texts[i]) + 12;
        float x = fmaxf(rect_center(pieces->items[i].to).x - width / 2,
                        layout->bar.x - (layout->is_portrait ? 8.0f : 36.0f));
        places[i] = (Rect){fminf(x, rect_right(layout->bar) + 16 - width), 0, width, 1};
        for (uint32_t k = 0; k < i; k++) all_fit = all_fit && !rect_meets(places[i], places[k]);
    }
    for (uint32_t i = 0; all_fit && i < pieces->count; i++)
        diagram_label(diagram, (Point){rect_center(places[i]).x, layout->caption_y},
                      caption_style(diagram, is_under_way(operation, &pieces->items[i])), "%s",
                      texts[i]);
    if (all_fit) return;
    diagram_label(diagram, (Point){rect_center(layout->bar).x, layout->caption_y},
                  caption_style(diagram, true), "%s of %s slots moved%s",
                  count_text(operation->moved).chars, count_text(operation->planned).chars,
                  operation->ended > 0 && !operation->done ? ", then stopped" : "");
}

/* Draws the slots that are MIGRATING or IMPORTING but are not in the plan of the operation that the figure shows. */
static void draw_open_slots(Diagram *diagram, const LaneLayout *layout)
{
    const Model *model = layout->input->model;
    const OperationModel *operation = slots_operation(layout->input);
    for (uint32_t i = 0; i < model->open_slots.count && i < MOVES_MAX; i++) {
        const OpenSlotModel *open = &model->open_slots.items[i];
        bool is_planned = operation && bitset_has(operation->planned_slots, open->slot);
        if (is_planned || open->source == HOST_NONE || open->target == HOST_NONE) continue;
        moves_draw_planned(diagram, layout, (SlotRun){open->slot, open->slot, open->source},
                           open->target);
        description_add_text(
            &diagram->description, TOPIC_RESULT, "Slot %u is marked for a move from %s to %s.",
            open->slot, describe_host(model, open->source), describe_host(model, open->target));
        if (operation || i > 0) continue;
        float x = slots_x(layout->bar, open->slot);
        if (layout->is_portrait)
            x = fmaxf(fminf(x, rect_right(layout->bar) - 48), layout->bar.x + 48);
        diagram_label(diagram, (Point){x, layout->caption_y}, caption_style(diagram, true),
                      "slot %u", open->slot);
    }
}

void moves_draw(Diagram *diagram, const LaneLayout *layout)
{
    const OperationModel *operation = slots_operation(layout->input);
    Pieces pieces;
    read_pieces(&pieces, layout);
    for (uint32_t i = 0; i < pieces.count; i++) {
        const Piece *piece = &pieces.items[i];
        bool is_moving = is_under_way(operation, piece) && operation->ended == 0;
        if (piece->moved < piece->total)
            moves_draw_planned(diagram, layout, piece->remaining, piece->range.to);
        if (has_arrow(&pieces, piece))
            moves_draw_arrow(diagram, piece->from, piece->to,
                             (ArrowStyle){.color = is_moving ? COLOR_NONE : diagram->colors.text3,
                                          .is_dashed = !is_moving && piece->moved < piece->total});
    }
    if (pieces.count > 0) draw_captions(diagram, layout, &pieces);
    slots_describe_plan(diagram, layout->input);
    draw_open_slots(diagram, layout);
}
