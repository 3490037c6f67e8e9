/* compact_lanes.c -- the slots figure beside the terminal: a row for each primary while slots move; see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "viz/figures/input/outcomes.h"
#include "viz/figures/input/terminal.h"
#include "viz/ui/rect.h"
#include "viz/figures/slots/describe.h"
#include "viz/figures/input/describe.h"

#include <math.h>
#include <stdio.h>

#define HIGH_AREA     400.0F
#define PITCH_LEAST   44.0F
#define PITCH_MOST    92.0F
#define PITCH_PORT    60.0F /* least row height for a node's address to go below the node */
#define PORT_WIDTH    50.0F
#define TRUNK_WIDTH   20.0F /* width at the left for the arrows from clients to nodes */
#define REPLICA_WIDTH 58.0F
#define LEGEND_HEIGHT 26.0F
#define LARGE_SLOT    20U /* a migrating slot with fewer keys is too fast to animate */
#define FLIGHTS       4U
/* Migrating keys are drawn as a line of moving dots. In this time, each dot advances by the distance between two. */
#define FLIGHT_SPAN ((SimSpan)400 * SIM_MS)
#define OUTLINES    128U /* most slot ranges whose planned destination is outlined */

/* How many keys of a migrating slot are still at the source, and how many are at the target. */
typedef struct Split {
    uint32_t left, arrived;
} Split;

static Split split_of(const Model *model, uint32_t slot)
{
    OpenSlotModel open = {0};
    model_slot_is_open(model, (uint16_t)slot, HOST_NONE, &open);
    return (Split){open.source_keys, open.target_keys};
}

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
    if (layout->area.h >= HIGH_AREA) rect_take_bottom(&room, LEGEND_HEIGHT);
    layout->bar.w -= REPLICA_WIDTH;
    rect_take_top(&room, 8);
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

static void draw_flights(Diagram *diagram, SimTime now, Point from, Point to)
{
    float phase = (float)(now % FLIGHT_SPAN) / FLIGHT_SPAN;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "moving keys");
    for (uint32_t i = 0; i < FLIGHTS; i++)
        draw_dot(diagram, point_between(from, to, ((float)i + phase) / FLIGHTS), 6);
}

static Rect legend_row(const LaneLayout *layout)
{
    return (Rect){layout->area.x, layout->caption_y - 10 - LEGEND_HEIGHT, layout->area.w, 20};
}

static void append_label(Diagram *diagram, Rect *row, const char *text)
{
    TextStyle style = {.size = TEXT_SIZE_DENSE};
    diagram_label(diagram, (Point){row->x + 6, rect_center(*row).y}, style, "%s", text);
    rect_take_left(row, diagram_text_width(diagram, style, text) + 24);
}

static void draw_legend(Diagram *diagram, const LaneLayout *layout, PlannedRange range)
{
    const Model *model = layout->input->model;
    uint16_t shard = slots_shard(model, range.to);
    Rect row = legend_row(layout), swatch = rect_take_left(&row, 28);
    diagram_object(diagram, OBJECT_SHAPE, range.from, "legend");
    draw_rect(&diagram->list, swatch, 0, diagram_fill(diagram, slots_shard(model, range.from)),
              STROKE_NONE);
    symbol_stripes(diagram, swatch, shard);
    append_label(diagram, &row, "slots that will leave");
    diagram_object(diagram, OBJECT_SHAPE, range.to, "legend");
    draw_rect(&diagram->list, rect_take_left(&row, 28), 0, COLOR_NONE,
              stroke_dashed(diagram_stroke(diagram, shard), 2, 5, 4));
    append_label(diagram, &row, "where they go");
}

/* Draws the half-moved slot in place of the legend: a bar divided by how many of its keys each node has. */
static void draw_split(Diagram *diagram, const LaneLayout *layout, PlannedRange range,
                       uint16_t slot, Split split)
{
    const Model *model = layout->input->model;
    Rect row = legend_row(layout), bar = rect_take_left(&row, 110);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "split");
    draw_rect(&diagram->list, bar, 0, diagram_fill(diagram, slots_shard(model, range.to)),
              STROKE_NONE);
    bar.w *= (float)split.left / (float)(split.left + split.arrived);
    draw_rect(&diagram->list, bar, 0, diagram_fill(diagram, slots_shard(model, range.from)),
              STROKE_NONE);
    diagram_label(diagram, (Point){row.x + 8, rect_center(row).y},
                  (TextStyle){TEXT_SIZE_DENSE + 1, WEIGHT_BOLD, .width = row.w - 8},
                  "slot %u: %u keys on %s, %u on %s", slot, split.left,
                  model->state.hosts.items[range.from].name, split.arrived,
                  model->state.hosts.items[range.to].name);
}

/* Draws an arrow from the source's row to the target's row for a migrating slot, and labels it with the slot. */
static void draw_move(Diagram *diagram, const LaneLayout *layout, PlannedRange range, uint16_t slot)
{
    if (lane_of(layout, range.from) == lane_of(layout, range.to)) return;
    Rect from = range_rect(lane_strip(layout, range.from), slot, slot);
    Rect to = range_rect(lane_strip(layout, range.to), slot, slot);
    moves_draw_arrow(diagram, from, to, (ArrowStyle){.background = diagram->background});
    const Model *model = layout->input->model;
    Split split = split_of(model, slot);
    bool is_large =
        split.arrived > 0 && split.left + split.arrived >= LARGE_SLOT && range.from != HOST_NONE;
    if (layout->area.h >= HIGH_AREA) {
        if (is_large) draw_split(diagram, layout, range, slot, split);
        else draw_legend(diagram, layout, range);
    }
    if (model->operation.atomic.is_there) return;
    if (is_large) draw_flights(diagram, model->time, rect_center(from), rect_center(to));
    bool is_left = slot % (SLOT_COUNT / 2) > SLOT_COUNT / 4;
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_BOLD, .align = is_left ? ALIGN_RIGHT : ALIGN_LEFT,
                       .color = diagram->colors.ink, .on = diagram->colors.text};
    Point at = {rect_center(from).x + (is_left ? -13.0F : 13.0F),
                fminf(from.y, to.y) + from.h + 13};
    char text[24];
    snprintf(text, sizeof(text), "slot %u", slot);
    figure_draw_plate(diagram, HOST_NONE, at, style, text);
}

/* Draws the slots that a reshard or similar operation has not moved yet as outlines in their targets' rows, and an
 * arrow for the next slot to move. Returns that slot, or SLOT_COUNT if none is left. */
static uint32_t draw_plan(Diagram *diagram, const LaneLayout *layout)
{
    const OperationModel *operation = &layout->input->model->operation;
    uint32_t next = SLOT_COUNT;
    for (uint32_t i = 0, count = 0;
         operation->ended == 0 && i < operation->plan.count && count < OUTLINES; i++) {
        PlannedRange range = operation->plan.items[i];
        SlotRun rest = slots_remaining(operation, range);
        if (rest.first > rest.last) continue;
        moves_draw_planned(diagram, layout, rest, range.to);
        if (count++ > 0) continue;
        next = rest.first;
        draw_move(diagram, layout, range, rest.first);
    }
    return next;
}

/* Draws the primary of one lane (row), and its number of slots at the lane's left end if `is_left`, else its right. */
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

/* Draws the first replica of each primary at the right end of that primary's lane (row). */
static void draw_replicas(Diagram *diagram, const LaneLayout *layout)
{
    const Model *model = layout->input->model;
    uint64_t owners[BITSET_WORDS_HOSTS] = {0};
    float x = rect_right(layout->bar) + REPLICA_WIDTH / 2 + 3;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostState *process = &model->state.hosts.items[i];
        if (!state_runs_node(process)) continue;
        HostId primary =
            figure_current_host_of(model, state_own_entry(&model->state, (HostId)i)->primary);
        NodeLook look = figure_node_look(model, (HostId)i);
        if (primary == HOST_NONE || bitset_has(owners, primary) ||
            lane_of(layout, primary) >= layout->owners.count ||
            lane_of(layout, (HostId)i) < layout->owners.count ||
            diagram_node_width(diagram, look, 32) > REPLICA_WIDTH - 8)
            continue;
        bitset_add(owners, primary);
        diagram_node(diagram, look, (Point){x, rect_center(lane_strip(layout, primary)).y}, 32);
        description_add(&diagram->description,
                        (Statement){TOPIC_NODES, look.name, "is a replica of",
                                    .object = describe_host(model, primary)});
    }
    if (bitset_count(owners, BITSET_WORDS_HOSTS) > 0)
        diagram_label(
            diagram, (Point){x, rect_center(layout->bar).y},
            (TextStyle){TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .color = diagram->colors.text2},
            "replica");
}

static void draw_request(Diagram *diagram, const LaneLayout *layout, uint32_t lane, float top,
                         ArrowStyle style)
{
    float x = layout->area.x + 1, y = lane_strip_at(layout, lane).y + node_size(layout) / 2;
    Point points[] = {{x, top}, {x, y}, {x + TRUNK_WIDTH, y}};
    diagram_arrow(diagram, 0, points, ARRAY_LENGTH(points), style);
}

/* Draws arrows from the clients to the nodes that serve them, and highlights the last request. */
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

/* Writes how many keys and slots have moved. The count of keys includes the moved part of the migrating slot `next`. */
static void draw_progress(Diagram *diagram, const LaneLayout *layout, uint32_t next)
{
    const OperationModel *operation = &layout->input->model->operation;
    uint32_t keys = operation->keys + split_of(layout->input->model, next).arrived;
    if (keys > 0) {
        diagram_label(diagram, (Point){layout->area.x + 18, layout->caption_y},
                      (TextStyle){18, .weight = WEIGHT_BOLD}, "%s key%s moved",
                      count_text(keys).chars, keys == 1 ? "" : "s");
        draw_dot(diagram, (Point){layout->area.x + 6, layout->caption_y}, 6);
    }
    diagram_label(diagram, (Point){rect_right(layout->area), layout->caption_y},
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
    layout.caption_y = rect_center(rect_take_bottom(&room, 22)).y;
    if (is_high && model->operation.ended == 0 && slots_draw_compact_slot(diagram, input, room)) {
        draw_progress(diagram, &layout, outcomes_last_ask(input)->slot);
        figure_draw_pointed(diagram, input);
        return;
    }
    Rect screen = {0};
    if (outcomes_exist(input)) {
        screen =
            outcomes_draw(diagram, input, rect_take_top(&room, is_high ? OUTCOMES_HEIGHT : 30));
        bool shows_hops =
            is_high && input->terminal->subject.begun == 0; /* no ASK diagram here during a lab */
        Rect row = rect_take_top(&room, shows_hops ? OUTCOMES_ASK_HEIGHT + 4
                                        : is_high  ? 36.0F
                                                   : 6.0F);
        bool has_ask = shows_hops && outcomes_last_ask(input);
        rect_take_left(&row, has_ask ? 10 : screen.w + 24);
        rect_take_top(&row, 4);
        if (has_ask) outcomes_draw_ask(diagram, input, row);
        else if (is_high) outcomes_draw_redirect(diagram, input, row);
    }
    Rect map = rect_take_top(&room, is_high && screen.w > 0 ? 26 : 0);
    lay_out(&layout, diagram, room);
    rect_take_left(&map, 10);
    map.w -= REPLICA_WIDTH;
    if (map.h > 0) outcomes_draw_map(diagram, input, map, layout.bar.x - map.x);
    draw_requests(diagram, &layout, rect_bottom(screen) + 6);
    diagram_label(
        diagram, (Point){layout.label_x, rect_center(layout.bar).y},
        (TextStyle){TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .color = diagram->colors.text2},
        "owner");
    slots_draw_owner_bar(diagram, input, &layout.owners, layout.bar);
    draw_ranges(diagram, &layout);
    draw_replicas(diagram, &layout);
    uint32_t next = draw_plan(diagram, &layout);
    slots_describe_plan(diagram, input);
    for (uint32_t lane = 0; lane < layout.count; lane++)
        draw_owner(diagram, &layout, lane, next >= SLOT_COUNT / 2);
    draw_progress(diagram, &layout, next);
    figure_draw_pointed(diagram, input);
}
