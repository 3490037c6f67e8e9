/* lanes.c -- draws the bar of slot owners, and a lane (row) for each primary with its slots and keys; see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "viz/ui/rect.h"
#include "viz/figures/slots/describe.h"

#include <math.h>
#include <stdio.h>

#define HEIGHT_CLIENT 360.0f /* a figure of less height omits the client */

/* The first client among the actors that has a slot map, preferring one that is sending. */
static HostId client_of(const FigureInput *input)
{
    const TraceState *state = &input->model->state;
    HostId first = HOST_NONE;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < state->hosts.count; host++) {
        if (!figure_has_actor(input, host) || state->hosts.items[host].client_map.count == 0)
            continue;
        const IndexEntry *rest = run_index_last(&input->index->rests, state->seq, host);
        if (!rest || !rest->is_end) return host;
        if (first == HOST_NONE) first = host;
    }
    return first;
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
    Owners chosen;
    if (!owners)
        slots_choose_owners(&chosen, input, (uint64_t[BITSET_WORDS_HOSTS]){0}, OWNERS_MAX / 2);
    slots_describe_owners(diagram, model, owners ? owners : &chosen, owners != NULL);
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
    TextStyle style = {.weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    if (row.x == layout->area.x) { /* the layout has no label column */
        diagram_label(diagram, (Point){rect_center(row).x, rect_bottom(row) + 24}, style, "%s",
                      left);
        return;
    }
    if (layout->is_portrait) style.size = TEXT_SIZE_SMALL;
    diagram_label(diagram, (Point){layout->label_x, y}, style, "%s", left);
    if (layout->is_portrait) return;
    diagram_label(diagram, (Point){rect_right(layout->area), y},
                  (TextStyle){.align = ALIGN_RIGHT, .color = diagram->colors.text2}, "%s", right);
}

static void draw_client(Diagram *diagram, const LaneLayout *layout, HostId client)
{
    const Model *model = layout->input->model;
    Rect screen = {layout->area.x + 12, layout->map.y - 8, layout->map.x - layout->area.x - 56, 42};
    ClientLook look = figure_client_look(model, client);
    if (layout->is_portrait)
        screen = (Rect){layout->area.x + 12, layout->map.y - 64,
                        diagram_client_width(diagram, look), 42};
    diagram_client(diagram, look, screen);
    if (!layout->is_portrait) draw_row_labels(diagram, layout, layout->map, "", "its map");
    MapCounts counts = slots_draw_client_map(
        diagram, model, &model->state.hosts.items[client].client_map, layout->map);
    slots_describe_map(diagram, look.name, counts);
    if (layout->is_portrait) { /* the client's slot map gets its label above it */
        Point at = {rect_right(screen) + 28, layout->map.y - 24};
        TextStyle style = {.color = diagram->colors.text2};
        const char *note = "its map, partly out of date";
        if (counts.stale == 0 ||
            at.x + diagram_text_width(diagram, style, note) > rect_right(layout->area))
            note = "its map";
        diagram_label(diagram, at, style, "%s", note);
    } else if (counts.stale > 0) {
        TextStyle style = {
            .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.danger_text};
        diagram_label(diagram, (Point){rect_right(layout->area), rect_bottom(layout->map) + 14},
                      style, STALE_MAP_LABEL);
    }
    slots_draw_requests(diagram, layout, client);
}

/* --- lanes --- */

static float node_size(const LaneLayout *layout)
{
    return fminf(54, layout->pitch - (layout->is_portrait ? 38.0f : 6.0f));
}

/* Draws a node's number of slots at the right end of its lane, or in portrait below the node. */
static void draw_count(Diagram *diagram, const LaneLayout *layout, uint32_t lane, HostId host,
                       uint32_t slots)
{
    const FigureInput *input = layout->input;
    Point at = {rect_right(layout->area), rect_center(lane_strip_at(layout, lane)).y};
    TextStyle style = {.size = 26, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT};
    if (layout->is_portrait) {
        at = (Point){layout->label_x, at.y + node_size(layout) / 2 + 14};
        style = (TextStyle){TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD, .align = ALIGN_CENTER};
    }
    if (input->names_node && host != HOST_NONE && !bitset_has(input->named, host))
        style.color = diagram->colors.text2;
    DiagramObject *label = diagram_label(diagram, at, style, "%s", count_text(slots).chars);
    label->host = host;
    label->id += lane;
    if (!layout->is_portrait || (layout->pitch < 104 && lane + 1 < layout->count)) return;
    style = (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text2};
    diagram_label(diagram, (Point){at.x, at.y + 22}, style, "slots")->id += lane;
}

static void draw_others(Diagram *diagram, const LaneLayout *layout, Point center)
{
    TextStyle style = {.align = ALIGN_CENTER, .color = diagram->colors.text2};
    uint32_t count = layout->owners.others;
    const char *word = count == 1 ? "other" : "others";
    if (!layout->is_portrait) {
        diagram_label(diagram, center, style, "%u %s", count, word);
        return;
    }
    style.size = TEXT_SIZE_SMALL;
    diagram_label(diagram, (Point){center.x, center.y - 11}, style, "%u", count);
    diagram_label(diagram, (Point){center.x, center.y + 11}, style, "%s", word);
}

static void draw_lane(Diagram *diagram, const LaneLayout *layout, uint32_t lane, uint32_t slots)
{
    const FigureInput *input = layout->input;
    Rect strip = lane_strip_at(layout, lane);
    Point center = {layout->label_x, rect_center(strip).y};
    HostId host = lane < layout->owners.count ? layout->owners.hosts[lane] : HOST_NONE;
    diagram_object(diagram, OBJECT_SHAPE, host, "lane");
    draw_line(&diagram->list, (Point){strip.x - (layout->is_portrait ? 0.0f : 16.0f), center.y},
              (Point){rect_right(strip), center.y}, stroke_solid(diagram->colors.line, 2));
    if (host == HOST_NONE) draw_others(diagram, layout, center);
    else diagram_node(diagram, figure_node_look(input->model, host), center, node_size(layout));
    draw_count(diagram, layout, lane, host, slots);
}

/* Draws a range of slots in its owner's lane (row), and writes "first-last" on the part that is not about to move. */
static void draw_run(Diagram *diagram, const LaneLayout *layout, SlotRun run)
{
    const OperationModel *operation = slots_operation(layout->input);
    RangeLook look = slots_range_look(layout->input->model, run);
    Rect strip = lane_strip(layout, run.host);
    bool focus = diagram_focus(diagram, has_lane(&layout->owners, run.host));
    DiagramObject *range = diagram_range(diagram, look, range_rect(strip, run.first, run.last));
    diagram_focus(diagram, focus);
    range->id += 1; /* a different id from the same slot range on the bar of all slots */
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
    float width = diagram_text_width(diagram, style, range->name);
    Point at = {rect_center(room).x, rect_center(room).y - 2};
    if (look.state != RANGE_OWNED) return;
    if (width + 12 >= room.w) { /* the label does not fit: put it above the range, or omit it */
        bool is_main = 2 * (run.last - run.first + 1) > layout->owners.slots[run.host];
        if (!layout->is_portrait || layout->has_pin_row || operation || !is_main ||
            !has_lane(&layout->owners, run.host))
            return;
        at.x = fmaxf(fminf(at.x, rect_right(strip) - width / 2), strip.x + width / 2);
        at.y = strip.y - 16;
        style.color = style.on = COLOR_NONE;
    }
    diagram_text(diagram, at, style, range->name);
}

/* Fills `rect` with as many copies of `digit` as fit, with an ellipsis in the middle, to depict part of a bitmap. */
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

/* Draws a node's slots as the bitmap that it sends to other nodes: 1 for each slot that it owns, else 0. */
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
        diagram_label(diagram,
                      (Point){rect_center(layout->is_portrait ? layout->area : layout->bar).x,
                              layout->caption_y + 2},
                      (TextStyle){.weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER},
                      "Each row is 16,384 bits, or 2,048 bytes");
        description_add_text(
            &diagram->description, TOPIC_OVERVIEW,
            "Each node has a row of 16,384 bits, or 2,048 bytes, in which its own slots are 1.");
        return;
    }
    moves_draw_trails(diagram, layout);
    slots_runs(&runs, layout->input->model->holder_host);
    for (uint32_t i = 0; i < runs.count; i++) {
        if (runs.items[i].host != HOST_NONE) draw_run(diagram, layout, runs.items[i]);
    }
    moves_draw(diagram, layout);
}

/* Draws each key as a card at its slot in its owner's lane (row), or below the slot bar if the lanes lack room. */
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
        Rect strip = lane_strip_at(layout, lane);
        float gaps[MOVES_MAX];
        for (uint32_t i = 0; i < pins->count; i++) {
            if (lane_of(layout, input->model->holder_host[pins->items[i].slot]) == lane)
                here.items[here.count++] = pins->items[i];
        }
        uint32_t gap_count = moves_crossings(layout, strip, gaps);
        if (layout->is_portrait && lane + 1 == layout->count) /* last row: key cards go below */
            pins_place(&here, diagram, strip, rect_bottom(strip) + 12, NULL, 0);
        else pins_place(&here, diagram, strip, strip.y - PIN_HEIGHT - 8, gaps, gap_count);
        /* Some key cards did not fit between the migration arrows: place them again, and let them cover arrows. */
        if (layout->is_portrait && !pins_are_placed(&here))
            pins_place(&here, diagram, strip, here.items[0].card.y, NULL, 0);
        pins_draw(diagram, input, &here, strip);
    }
}

void slots_draw_lanes(Diagram *diagram, const FigureInput *input, Rect area)
{
    const Model *model = input->model;
    HostId client = area.h >= HEIGHT_CLIENT ? client_of(input) : HOST_NONE;
    LaneLayout layout = {.input = input, .area = area, .is_portrait = figure_is_portrait(input)};
    if (figure_lists(input, "hide", "nodes")) {
        lanes_lay_out_bars(&layout, diagram, client);
        draw_row_labels(diagram, &layout, layout.bar, "owners", "");
        slots_draw_owner_bar(diagram, input, NULL, layout.bar);
        if (client != HOST_NONE) draw_client(diagram, &layout, client);
        return;
    }
    Pins pins;
    pins_read(&pins, input);
    lanes_lay_out(&layout, diagram, client, &pins);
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
