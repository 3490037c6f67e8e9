/* compact_lanes.c -- the lanes beside the terminal, while an operation moves slots; see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "sim/base/hash.h"
#include "sim/trace/record.h"
#include "viz/figures/input/outcomes.h"
#include "viz/figures/input/terminal.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define HIGH_AREA    400.0F
#define PITCH_LEAST  44.0F
#define PITCH_MOST   92.0F
#define PITCH_PORT   60.0F /* with less, the address stands beside its node */
#define PORT_WIDTH   50.0F
#define TRUNK_WIDTH  20.0F /* for the arrows of the clients */
#define DOTS_MAX     2000U /* more keys would hide the ranges */
#define FLIGHT_SLOTS 400U  /* a key is drawn on the arrow while so many further slots move */
#define FLIGHTS_MAX  8U
#define OUTLINES     128U /* of a more fragmented plan, only the ranges show the progress */

static float node_size(const LaneLayout *layout)
{
    return fminf(44, layout->pitch - (layout->pitch >= PITCH_PORT ? 26.0F : 8.0F));
}

static TextStyle label_style(const LaneLayout *layout)
{
    return (TextStyle){.size = layout->pitch >= 64 ? 18 : TEXT_SIZE_DENSE};
}

static void lay_out(LaneLayout *layout, const Diagram *diagram, Rect room)
{
    const FigureInput *input = layout->input;
    uint64_t wanted[BITSET_WORDS_HOSTS] = {0};
    layout->bar = rect_take_top(&room, layout->area.h >= HIGH_AREA ? 32 : 26);
    layout->caption_y = rect_center(rect_take_bottom(&room, 22)).y;
    rect_take_top(&room, layout->area.h >= HIGH_AREA ? 18 : 8);
    slots_choose_owners(&layout->owners, input, wanted, (uint32_t)fmaxf(room.h / PITCH_LEAST, 2));
    layout->count = layout->owners.count + (layout->owners.others > 0);
    layout->pitch = floorf(fminf(room.h / fmaxf((float)layout->count, 1), PITCH_MOST));
    float left = 44;
    if (outcomes_exist(input)) rect_take_left(&layout->bar, TRUNK_WIDTH);
    for (uint32_t i = 0; i < layout->owners.count; i++)
        left = fmaxf(left, diagram_node_width(
                               diagram, figure_node_look(input->model, layout->owners.hosts[i]),
                               node_size(layout)));
    layout->label_x = layout->bar.x + left / 2;
    rect_take_left(&layout->bar, left + (layout->pitch >= PITCH_PORT ? 14 : PORT_WIDTH));
    layout->first = (Rect){layout->bar.x, room.y, layout->bar.w, fminf(32, layout->pitch - 26)};
}

static void draw_ranges(Diagram *diagram, const LaneLayout *layout)
{
    const Model *model = layout->input->model;
    SlotRuns runs;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "lanes");
    for (uint32_t lane = 0; lane < layout->count; lane++)
        draw_rect(&diagram->list, lane_strip_at(layout, lane), 0, diagram->colors.panel,
                  STROKE_NONE);
    slots_runs(&runs, model->holder_host);
    for (const SlotRun *run = runs.items; run < runs.items + runs.count; run++) {
        if (run->host == HOST_NONE) continue;
        diagram_range(diagram, slots_range_look(model, *run),
                      range_rect(lane_strip(layout, run->host), run->first, run->last))
            ->id += 1;
    }
}

static void draw_dot(Diagram *diagram, Point at, float radius)
{
    draw_disc(&diagram->list, at, radius, diagram->colors.text,
              stroke_solid(diagram->colors.stage, 1));
}

/* A dot at the slot of each key that a client has written. */
static void draw_keys(Diagram *diagram, const LaneLayout *layout)
{
    const FigureInput *input = layout->input;
    uint32_t count = array_until(&input->index->keys, input->model->state.seq);
    if (count == 0 || count > DOTS_MAX) return;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "keys");
    for (uint32_t i = 0; i < count; i++) {
        uint16_t slot = input->index->keys.items[i].slot;
        HostId owner = input->model->holder_host[slot];
        if (owner == HOST_NONE) continue;
        Rect strip = rect_inset(lane_strip(layout, owner), 0, 3);
        draw_dot(diagram,
                 (Point){range_slot_x(strip, slot),
                         strip.y + strip.h * (float)(hash_u64(HASH_START, slot) % 101) / 100},
                 2.2F);
    }
}

/* A slot moves within a frame, so its keys follow along the arrow afterwards. */
static void draw_flights(Diagram *diagram, const FigureInput *input, PlannedRange range, Point from,
                         Point to)
{
    Records moves = figure_records(input, TRACE_OPERATION_MOVED, input->model->operation.seq);
    TraceRecord record;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "moving keys");
    for (uint32_t age = 0, free = 0; age < FLIGHT_SLOTS && records_take_last(&moves, &record);
         age++) {
        const TraceOPERATION_MOVED *move = &record.u.OPERATION_MOVED;
        if (age < free || move->keys == 0 || move->from != range.from || move->to != range.to)
            continue;
        draw_dot(diagram, point_between(from, to, (float)age / FLIGHT_SLOTS), 6);
        free = age + FLIGHT_SLOTS / FLIGHTS_MAX;
    }
}

/* The number stays in the half of the lane that has the arrow. */
static void draw_move(Diagram *diagram, const LaneLayout *layout, PlannedRange range, uint16_t slot)
{
    if (lane_of(layout, range.from) == lane_of(layout, range.to)) return;
    Rect from = range_rect(lane_strip(layout, range.from), slot, slot);
    Rect to = range_rect(lane_strip(layout, range.to), slot, slot);
    moves_draw_arrow(diagram, from, to, (ArrowStyle){.background = diagram->background});
    if (layout->input->model->operation.atomic.is_there) return;
    draw_flights(diagram, layout->input, range, rect_center(from), rect_center(to));
    bool is_left = slot % (SLOT_COUNT / 2) > SLOT_COUNT / 4;
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_BOLD, .align = is_left ? ALIGN_RIGHT : ALIGN_LEFT,
                       .color = diagram->colors.ink, .on = diagram->colors.text};
    Point at = {rect_center(from).x + (is_left ? -13.0F : 13.0F),
                fminf(from.y, to.y) + from.h + 13};
    char text[24];
    snprintf(text, sizeof(text), "slot %u", slot);
    figure_draw_plate(diagram, HOST_NONE, at, style, text);
}

/* Outlines where slots will arrive, and an arrow for the next one. Returns that slot; SLOT_COUNT: none is left. */
static uint32_t draw_plan(Diagram *diagram, const LaneLayout *layout)
{
    const OperationModel *operation = &layout->input->model->operation;
    uint32_t next = SLOT_COUNT;
    for (uint32_t i = 0, count = 0;
         operation->ended == 0 && i < operation->plan.count && count < OUTLINES; i++) {
        PlannedRange range = operation->plan.items[i];
        SlotRun rest = slots_remaining(operation, range);
        if (rest.first > rest.last) continue;
        moves_draw_pending(diagram, layout, rest, range.to);
        if (count++ > 0) continue;
        next = rest.first;
        draw_move(diagram, layout, range, rest.first);
    }
    return next;
}

/* The count stands at the end of the lane that the arrow is far from. */
static void draw_owner(Diagram *diagram, const LaneLayout *layout, uint32_t lane, bool is_left)
{
    const FigureInput *input = layout->input;
    Rect strip = lane_strip_at(layout, lane);
    TextStyle style = label_style(layout);
    Point center = {layout->label_x, strip.y + node_size(layout) / 2};
    if (lane == layout->owners.count) {
        style.align = ALIGN_CENTER;
        diagram_label(diagram, (Point){center.x, rect_center(strip).y}, style, "+%u",
                      layout->owners.others);
        return;
    }
    HostId host = layout->owners.hosts[lane];
    uint16_t slots = layout->owners.slots[host];
    char count[48];
    snprintf(count, sizeof(count), "%s slot%s", count_text(slots).chars, slots == 1 ? "" : "s");
    Point at = {is_left ? strip.x : rect_right(strip), rect_bottom(strip) + style.size / 2 + 4};
    diagram_node(diagram, figure_node_look(input->model, host), center, node_size(layout));
    Point port = {center.x, strip.y + node_size(layout) + 11};
    if (layout->pitch < PITCH_PORT) port = (Point){strip.x - PORT_WIDTH / 2 - 3, center.y};
    figure_draw_address(diagram, input, host, port,
                        (TextStyle){TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .width = PORT_WIDTH});
    style.align = is_left ? ALIGN_LEFT : ALIGN_RIGHT;
    figure_draw_plate(diagram, host, at, style, count);
}

static void draw_request(Diagram *diagram, const LaneLayout *layout, uint32_t lane, float top,
                         ArrowStyle style)
{
    float x = layout->area.x + 1, y = lane_strip_at(layout, lane).y + node_size(layout) / 2;
    Point points[] = {{x, top}, {x, y}, {x + TRUNK_WIDTH, y}};
    diagram_arrow(diagram, 0, points, ARRAY_LENGTH(points), style);
}

/* From the clients to the nodes that serve them. The last request stands out. */
static void draw_requests(Diagram *diagram, const LaneLayout *layout, float top)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    HostId last = outcomes_find_servers(layout->input, hosts);
    for (uint32_t lane = 0; lane < layout->owners.count; lane++) {
        if (bitset_has(hosts, layout->owners.hosts[lane]))
            draw_request(diagram, layout, lane, top,
                         (ArrowStyle){diagram->colors.text3, .width = 2});
    }
    if (last != HOST_NONE && lane_of(layout, last) < layout->count)
        draw_request(diagram, layout, lane_of(layout, last), top, (ArrowStyle){.width = 2});
}

static void draw_progress(Diagram *diagram, const LaneLayout *layout)
{
    const OperationModel *operation = &layout->input->model->operation;

    if (operation->keys > 0) {
        diagram_label(diagram, (Point){layout->area.x + 18, layout->caption_y},
                      (TextStyle){18, .weight = WEIGHT_BOLD}, "%s key%s moved",
                      count_text(operation->keys).chars, operation->keys == 1 ? "" : "s");
        draw_dot(diagram, (Point){layout->area.x + 6, layout->caption_y}, 6);
    }
    diagram_label(diagram, (Point){rect_right(layout->bar), layout->caption_y},
                  (TextStyle){18, WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s of %s slots moved",
                  count_text(operation->moved).chars, count_text(operation->planned).chars);
}

void slots_draw_compact_lanes(Diagram *diagram, const FigureInput *input)
{
    const Model *model = input->model;
    LaneLayout layout = {.input = input, .area = input->area};
    Rect room = input->area;
    bool is_high = room.h >= HIGH_AREA;
    diagram->is_dense = true;
    if (!diagram->palette.all_have_hues) {
        shard_pin(&diagram->palette, slots_shard(model, model->migration.target));
        shard_pin(&diagram->palette, slots_shard(model, model->migration.source));
    }
    rect_take_top(&room, is_high ? 6 : 0);
    Rect screen = {0};
    if (outcomes_exist(input)) {
        screen =
            outcomes_draw(diagram, input, rect_take_top(&room, is_high ? OUTCOMES_HEIGHT : 30));
        Rect row = rect_take_top(&room, is_high ? 36 : 6);
        rect_take_left(&row, screen.w + 24);
        if (is_high) outcomes_draw_redirect(diagram, input, row);
    }
    Rect map = rect_take_top(&room, is_high && screen.w > 0 ? 26 : 0);
    lay_out(&layout, diagram, room);
    rect_take_left(&map, 10);
    if (map.h > 0) outcomes_draw_map(diagram, input, map, layout.bar.x - map.x);
    draw_requests(diagram, &layout, rect_bottom(screen) + 6);
    diagram_label(diagram, (Point){layout.label_x, rect_center(layout.bar).y},
                  (TextStyle){18, .align = ALIGN_CENTER, .color = diagram->colors.text2}, "all");
    slots_draw_owner_bar(diagram, input, &layout.owners, layout.bar);
    draw_ranges(diagram, &layout);
    draw_keys(diagram, &layout);
    uint32_t next = draw_plan(diagram, &layout);
    for (uint32_t lane = 0; lane < layout.count; lane++)
        draw_owner(diagram, &layout, lane, next >= SLOT_COUNT / 2);
    draw_progress(diagram, &layout);
    figure_draw_pointed(diagram, input);
}
