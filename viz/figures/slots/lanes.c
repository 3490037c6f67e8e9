/* lanes.c -- the layout of the lanes, and the ranges and keys in them; see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "viz/figures/slots/pins.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define LEFT_COLUMN   144.0f
#define RIGHT_COLUMN  102.0f
#define CLIENT_ROOM   122.0f /* above the bar */
#define CLIENT_LOW    98.0f
#define CAPTION_ROOM  34.0f
#define PITCH_MIN     42.0f
#define PITCH_PINS    74.0f /* with room for keys */
#define PITCH_MAX     92.0f
#define PIN_ROW       (PIN_HEIGHT + 12)
#define BAR_ALONE     56.0f  /* the height of a bar without lanes */
#define HEIGHT_CLIENT 360.0f /* a lower figure leaves the client out */

/* --- layout --- */

/* The first client among the actors that has a slot map, preferring one that is sending. */
static HostId client_of(const FigureInput *input)
{
    const TraceState *state = &input->model->state;
    HostId first = HOST_NONE;
    if (figure_lists(input, "hide", "client")) return HOST_NONE;
    for (HostId host = 0; host < state->hosts.count; host++) {
        if (!figure_has_actor(input, host) || state->hosts.items[host].client_map.count == 0)
            continue;
        const IndexEntry *rest = run_index_last(&input->index->rests, state->seq, host);
        if (!rest || !rest->is_end) return host;
        if (first == HOST_NONE) first = host;
    }
    return first;
}

static float left_column(const Diagram *diagram, const LaneLayout *layout, HostId client)
{
    const Model *model = layout->input->model;
    float width = LEFT_COLUMN;
    if (client != HOST_NONE)
        width = fmaxf(width, diagram_client_width(diagram, figure_client_look(model, client)) + 40);
    for (uint32_t i = 0; i < layout->owners.count; i++) {
        NodeLook look = figure_node_look(model, layout->owners.hosts[i]);
        width = fmaxf(width, diagram_node_width(diagram, look, 54) + 40);
    }
    return width;
}

static void lay_out(LaneLayout *layout, const Diagram *diagram, HostId client, const Pins *pins)
{
    const Model *model = layout->input->model;
    Rect area = layout->area;
    uint64_t wanted[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < pins->count; i++) {
        HostId owner = model->holder_host[pins->items[i].slot];
        if (owner != HOST_NONE) bitset_add(wanted, owner);
    }
    bool is_tight = pins->count > 0 || area.h < FIGURE_AREA.h;
    float above = client == HOST_NONE ? 8 : is_tight ? CLIENT_LOW : CLIENT_ROOM;
    float bar_height = is_tight ? 38 : 44;
    float room = area.h - above - bar_height - 8 - CAPTION_ROOM;
    float pin_row = pins->count > 0 ? PIN_ROW : 0;
    slots_choose_owners(&layout->owners, layout->input, wanted,
                        (uint32_t)fmaxf((room - pin_row) / PITCH_MIN, 2));
    layout->count = layout->owners.count + (layout->owners.others > 0);
    float count = fmaxf((float)layout->count, 1);
    layout->has_pin_row = pins->count > 0 && room / count >= PITCH_PINS;
    if (layout->has_pin_row) pin_row = 0;
    layout->pitch = floorf(fminf((room - pin_row) / count, PITCH_MAX));

    float top = area.y + floorf((room - pin_row - layout->pitch * count) / 2);
    float left = left_column(diagram, layout, client);
    layout->bar = (Rect){area.x + left, top + above, area.w - left - RIGHT_COLUMN, bar_height};
    layout->map = (Rect){layout->bar.x, top + 10, layout->bar.w, client == HOST_NONE ? 0 : 24};
    float height = layout->has_pin_row ? 30 : fminf(RANGE_HEIGHT, layout->pitch - 12);
    float bottom = rect_bottom(layout->bar) + 8 + pin_row + layout->pitch;
    layout->first = (Rect){layout->bar.x, bottom - height - (layout->has_pin_row ? 0.0f : 2.0f),
                           layout->bar.w, height};
    layout->caption_y = bottom + layout->pitch * (count - 1) + 22;
}

/* Only the bar, and the client's map above it. */
static void lay_out_bars(LaneLayout *layout, const Diagram *diagram, HostId client)
{
    Rect area = layout->area;
    float above = client == HOST_NONE ? 0 : fminf(2 * CLIENT_ROOM, area.h - BAR_ALONE - 16);
    float top = area.y + floorf((area.h - above - BAR_ALONE) / 2);
    float left = left_column(diagram, layout, client);
    float width = area.w - left - (client == HOST_NONE ? 0 : RIGHT_COLUMN);
    layout->bar = (Rect){area.x + left, top + above, width, BAR_ALONE};
    layout->map = (Rect){layout->bar.x, top + 10, width, client == HOST_NONE ? 0 : 24};
}

static Rect strip_at(const LaneLayout *layout, uint32_t lane)
{
    Rect strip = layout->first;
    strip.y += layout->pitch * (float)lane;
    return strip;
}

static uint32_t lane_of(const LaneLayout *layout, HostId host)
{
    uint32_t lane = 0;
    while (lane < layout->owners.count && layout->owners.hosts[lane] != host) lane++;
    return lane;
}

Rect lane_strip(const LaneLayout *layout, HostId host)
{
    return strip_at(layout, lane_of(layout, host));
}

/* --- the bar --- */

static bool has_lane(const Owners *owners, HostId host)
{
    for (uint32_t i = 0; i < owners->count; i++) {
        if (owners->hosts[i] == host) return true;
    }
    return false;
}

void slots_draw_owner_bar(Diagram *diagram, const FigureInput *input, const Owners *owners,
                          Rect bar)
{
    const Model *model = input->model;
    SlotRuns runs;
    slots_runs(&runs, model->holder_host);
    for (uint32_t i = 0; i < runs.count; i++) {
        SlotRun run = runs.items[i];
        RangeLook look = slots_range_look(model, run);
        if (run.host != HOST_NONE) look.label = model->state.hosts.items[run.host].name;
        bool focus =
            diagram_focus(diagram, !owners || run.host == HOST_NONE || has_lane(owners, run.host));
        diagram_range(diagram, look, range_rect(bar, run.first, run.last));
        diagram_focus(diagram, focus);
    }
    if (model->contest.count == 0) return;
    slots_runs(&runs, model->second_host);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "contested");
    for (uint32_t i = 0; i < runs.count; i++) {
        if (runs.items[i].host != HOST_NONE)
            symbol_contested(diagram, range_rect(bar, runs.items[i].first, runs.items[i].last));
    }
}

static void draw_row_labels(Diagram *diagram, const LaneLayout *layout, Rect row, const char *left,
                            const char *right)
{
    float y = rect_center(row).y;
    diagram_label(diagram, (Point){(layout->area.x + row.x - 32) / 2, y},
                  (TextStyle){.weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER}, "%s", left);
    diagram_label(diagram, (Point){rect_right(layout->area), y},
                  (TextStyle){.align = ALIGN_RIGHT, .color = diagram->colors.text2}, "%s", right);
}

static void draw_client(Diagram *diagram, const LaneLayout *layout, HostId client)
{
    const Model *model = layout->input->model;
    Rect screen = {layout->area.x + 12, layout->map.y - 8, layout->map.x - layout->area.x - 56, 42};
    diagram_client(diagram, figure_client_look(model, client), screen);
    draw_row_labels(diagram, layout, layout->map, "", "its map");
    slots_draw_client_map(diagram, model, &model->state.hosts.items[client].client_map,
                          layout->map);
    slots_draw_requests(diagram, layout, client);
}

/* --- lanes --- */

static void draw_lane(Diagram *diagram, const LaneLayout *layout, uint32_t lane, uint32_t slots)
{
    const FigureInput *input = layout->input;
    Rect strip = strip_at(layout, lane);
    Point center = {(layout->area.x + strip.x - 32) / 2, rect_center(strip).y};
    HostId host = lane < layout->owners.count ? layout->owners.hosts[lane] : HOST_NONE;
    diagram_object(diagram, OBJECT_SHAPE, host, "lane");
    draw_line(&diagram->list, (Point){strip.x - 16, center.y}, (Point){rect_right(strip), center.y},
              stroke_solid(diagram->colors.line, 2));
    if (host == HOST_NONE)
        diagram_label(diagram, center,
                      (TextStyle){.align = ALIGN_CENTER, .color = diagram->colors.text2},
                      layout->owners.others == 1 ? "%u other" : "%u others", layout->owners.others);
    else
        diagram_node(diagram, figure_node_look(input->model, host), center,
                     fminf(54, layout->pitch - 6));
    TextStyle style = {.size = 26, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT};
    if (input->names_node && host != HOST_NONE && !bitset_has(input->named, host))
        style.color = diagram->colors.text2;
    DiagramObject *label = diagram_label(diagram, (Point){rect_right(layout->area), center.y},
                                         style, "%s", count_text(slots).chars);
    label->host = host;
    label->id += lane;
}

/* The numbers of a run stand in the part of it that is not about to move. */
static void draw_run(Diagram *diagram, const LaneLayout *layout, SlotRun run)
{
    const OperationModel *operation = slots_operation(layout->input);
    RangeLook look = slots_range_look(layout->input->model, run);
    Rect strip = lane_strip(layout, run.host);
    bool focus = diagram_focus(diagram, has_lane(&layout->owners, run.host));
    DiagramObject *range = diagram_range(diagram, look, range_rect(strip, run.first, run.last));
    diagram_focus(diagram, focus);
    range->id += 1; /* the bar has the same run */
    SlotRun stays = run;
    for (uint32_t i = 0; operation && i < operation->plan.count; i++) {
        SlotRun leaves = slots_remaining(operation, operation->plan.items[i]);
        if (leaves.first > leaves.last || leaves.last < stays.first || leaves.first > stays.last)
            continue;
        if (leaves.first <= stays.first && leaves.last >= stays.last) return;
        if (leaves.first - stays.first > stays.last - leaves.last) stays.last = leaves.first - 1;
        else stays.first = leaves.last + 1;
    }
    Rect room = range_rect(strip, stays.first, stays.last);
    TextStyle style = {.size = TEXT_SIZE_SMALL,
                       .weight = WEIGHT_SEMIBOLD,
                       .is_mono = true,
                       .align = ALIGN_CENTER,
                       .color = diagram_ink(diagram, look.shard),
                       .on = diagram_fill(diagram, look.shard)};
    if (look.state == RANGE_OWNED && diagram_text_width(diagram, style, range->name) + 12 < room.w)
        diagram_text(diagram, (Point){rect_center(room).x, rect_center(room).y - 2}, style,
                     range->name);
}

/* As many digits as fit, with an ellipsis in the middle. */
static void draw_bits(Diagram *diagram, Rect rect, char digit, TextStyle style)
{
    char text[160];
    style.size = TEXT_SIZE_SMALL;
    style.is_mono = true;
    style.align = ALIGN_CENTER;
    uint32_t fit = (uint32_t)fmaxf((rect.w - 12) / diagram_text_width(diagram, style, "0"), 0);
    if (fit < 3) return;
    uint32_t half = (fit < sizeof(text) - 4 ? fit - 1 : (uint32_t)sizeof(text) - 4) / 2;
    for (uint32_t i = 0; i < sizeof(text); i++) text[i] = digit;
    snprintf(text + half, 4, "\xE2\x80\xA6");
    text[half + 3] = digit;
    text[2 * half + 3] = '\0';
    diagram_text(diagram, rect_center(rect), style, text);
}

/* The slots of a node as it sends them to other nodes: a 1 for each that it owns, else a 0. */
static void draw_bitmap(Diagram *diagram, const LaneLayout *layout, HostId host)
{
    const Model *model = layout->input->model;
    HostId own[SLOT_COUNT];
    SlotRuns runs;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        own[slot] = model->holder_host[slot] == host ? host : HOST_NONE;
    slots_runs(&runs, own);
    for (uint32_t i = 0; i < runs.count; i++) {
        SlotRun run = runs.items[i];
        Rect rect = range_rect(lane_strip(layout, host), run.first, run.last);
        uint16_t shard = slots_shard(model, host);
        TextStyle style = {.color = diagram->colors.text3, .on = diagram->colors.raised};
        if (run.host == host)
            style = (TextStyle){.weight = WEIGHT_BOLD,
                                .color = diagram_ink(diagram, shard),
                                .on = diagram_fill(diagram, shard)};
        diagram_object(diagram, OBJECT_SHAPE, host, "bits");
        draw_rect(&diagram->list, rect, 0, style.on, STROKE_NONE);
        draw_bits(diagram, rect, run.host == host ? '1' : '0', style);
    }
}

static void draw_ranges(Diagram *diagram, const LaneLayout *layout)
{
    SlotRuns runs;
    if (figure_lists(layout->input, "show", "bitmap")) {
        for (uint32_t i = 0; i < layout->owners.count; i++)
            draw_bitmap(diagram, layout, layout->owners.hosts[i]);
        diagram_label(diagram, (Point){rect_center(layout->bar).x, layout->caption_y + 2},
                      (TextStyle){.weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER},
                      "Each row is 16,384 bits, or 2,048 bytes");
        return;
    }
    moves_draw_trails(diagram, layout);
    slots_runs(&runs, layout->input->model->holder_host);
    for (uint32_t i = 0; i < runs.count; i++) {
        if (runs.items[i].host != HOST_NONE) draw_run(diagram, layout, runs.items[i]);
    }
    moves_draw(diagram, layout);
}

/* Keys stand on the lane of their slot's owner. With many lanes they hang from the bar. */
static void draw_keys(Diagram *diagram, const LaneLayout *layout, Pins *pins)
{
    const FigureInput *input = layout->input;
    if (!layout->has_pin_row) {
        pins_place(pins, diagram, layout->bar, rect_bottom(layout->bar) + 14, NULL, 0);
        pins_draw(diagram, input, pins, layout->bar);
        return;
    }
    for (uint32_t lane = 0; lane < layout->count; lane++) {
        Pins here = {0};
        Rect strip = strip_at(layout, lane);
        float gaps[MOVES_MAX];
        for (uint32_t i = 0; i < pins->count; i++) {
            if (lane_of(layout, input->model->holder_host[pins->items[i].slot]) == lane)
                here.items[here.count++] = pins->items[i];
        }
        uint32_t gap_count = moves_crossings(layout, strip, gaps);
        pins_place(&here, diagram, strip, strip.y - PIN_HEIGHT - 8, gaps, gap_count);
        pins_draw(diagram, input, &here, strip);
    }
}

void slots_draw_lanes(Diagram *diagram, const FigureInput *input, Rect area)
{
    const Model *model = input->model;
    HostId client = area.h >= HEIGHT_CLIENT ? client_of(input) : HOST_NONE;
    LaneLayout layout = {.input = input, .area = area};
    if (figure_lists(input, "hide", "nodes")) {
        lay_out_bars(&layout, diagram, client);
        draw_row_labels(diagram, &layout, layout.bar, "owners", "");
        slots_draw_owner_bar(diagram, input, NULL, layout.bar);
        if (client != HOST_NONE) draw_client(diagram, &layout, client);
        return;
    }
    Pins pins;
    pins_read(&pins, input);
    lay_out(&layout, diagram, client, &pins);
    if (slots_operation(input) && !diagram->palette.all_have_hues) {
        shard_pin(&diagram->palette, slots_shard(model, model->migration.target));
        shard_pin(&diagram->palette, slots_shard(model, model->migration.source));
    }

    draw_row_labels(diagram, &layout, layout.bar, "owners", "slots");
    slots_draw_owner_bar(diagram, input, &layout.owners, layout.bar);
    uint32_t rest = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) rest += layout.owners.slots[host];
    for (uint32_t lane = 0; lane < layout.count; lane++) {
        uint32_t slots =
            lane < layout.owners.count ? layout.owners.slots[layout.owners.hosts[lane]] : rest;
        draw_lane(diagram, &layout, lane, slots);
        rest -= slots;
    }
    draw_ranges(diagram, &layout);
    draw_keys(diagram, &layout, &pins);
    if (client != HOST_NONE) draw_client(diagram, &layout, client);
}
