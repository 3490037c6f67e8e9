/* maps.c -- the slot maps of up to three clients, drawn above a bar of the true slot owners; see pictures.h. */
#include "viz/figures/slots/pictures.h"

#include "sim/trace/narration/picture.h"
#include "viz/figures/slots/lanes.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"
#include "viz/figures/slots/describe.h"

#include <math.h>
#include <stdio.h>

#define CLIENTS_MAX 3u
#define PITCH_MAX   124.0f
#define CLIENT_ROW  68.0f /* portrait layout: height for a client above its slot map */
#define SINGLES_MAX 3u
#define BAR_HEIGHT  44.0f

typedef struct MapRow {
    HostId host; /* the client; HOST_NONE for an imaginary one whose slot map the script gives */
    FigureText name, note;
    ClientMap supplied;
} MapRow;

static uint32_t count_moved(const FigureInput *input, HostId client)
{
    const RunIndex *index = input->index;
    uint32_t end, count = 0;
    uint32_t i = run_index_redirects(index, input->model->state.seq, input->scene.time, &end);
    for (; i < end; i++)
        count += index->redirects.items[i].client == client && !index->redirects.items[i].ask;
    return count;
}

static bool read_row(MapRow *map, const FigureInput *input, const PictureRow *row)
{
    const TraceState *state = &input->model->state;
    *map = (MapRow){.host = HOST_NONE};
    if (row->count == 1) {
        map->host = (HostId)picture_number(row, 0, HOSTS_MAX - 1);
        if (map->host >= state->hosts.count) return false;
        map->name = figure_text(trace_text(state->hosts.items[map->host].name));
        snprintf(map->note.chars, sizeof(map->note.chars), "%s MOVED",
                 count_text(count_moved(input, map->host)).chars);
        return true;
    }
    map->name = figure_text(row->cells[0]);
    map->note = figure_text(row->cells[1]);
    return row->count < 3 || row->cells[2].size == 0 ||
           clientmap_change(NULL, &(ClientMap){0}, row->cells[2], state->hosts.count,
                            &map->supplied);
}

static ClientLook look_of(const MapRow *map)
{
    return (ClientLook){map->host, map->name.chars, false};
}

static void draw_row(Diagram *diagram, const FigureInput *input, const MapRow *map, Rect bar)
{
    const Model *model = input->model;
    Rect screen = {input->area.x + 12, bar.y - 6, bar.x - input->area.x - 52, 46};
    if (bar.x <= input->area.x)
        screen = (Rect){screen.x, bar.y - CLIENT_ROW, diagram_client_width(diagram, look_of(map)),
                        screen.h};
    diagram_client(diagram, look_of(map), screen);
    MapCounts counts = slots_draw_client_map(
        diagram, model,
        map->host == HOST_NONE ? &map->supplied : &model->state.hosts.items[map->host].client_map,
        bar);
    slots_describe_map(diagram, map->name.chars, counts);
    Point at = {bar.x, rect_bottom(bar) + 21};
    TextStyle style = {.color = diagram->colors.text2};
    if (counts.stale > 0)
        diagram_label(diagram, at, style, "%s slot%s out of date", count_text(counts.stale).chars,
                      counts.stale == 1 ? "" : "s");
    else if (counts.known == SLOT_COUNT) diagram_label(diagram, at, style, "knows all slots");
    else
        diagram_label(diagram, at, style, "knows %s slot%s", count_text(counts.known).chars,
                      counts.known == 1 ? "" : "s");
    if (!map->note.chars[0]) return;
    description_add_text(&diagram->description, TOPIC_KEYS, "%s is labelled \"%s\".",
                         map->name.chars, map->note.chars);
    style = (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_RIGHT, .width = bar.w - 270};
    diagram_label(diagram, (Point){rect_right(bar), at.y}, style, "%s", map->note.chars);
}

/* Finds the slots to label on a client's slot map, and returns their number: the slot in the figure's option `slot`, or
 * else the map's one-slot ranges, which are too thin to see, unless there are more than SINGLES_MAX. */
static uint32_t find_pins(const FigureInput *input, HostId client, uint16_t slots[SINGLES_MAX])
{
    const ClientMap *map = &input->model->state.hosts.items[client].client_map;
    uint32_t count = 0, chosen;
    if (figure_number(input, "slot", SLOT_COUNT - 1, &chosen)) {
        slots[0] = (uint16_t)chosen;
        return 1;
    }
    for (uint32_t i = 0; i < map->count; i++) {
        uint32_t end = i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT;
        if (end - map->items[i].first != 1 || map->items[i].host == HOST_NONE) continue;
        if (count == SINGLES_MAX) return 0;
        slots[count++] = map->items[i].first;
    }
    return count;
}

/* Points at single slots of a client's slot map with a label "slot N" and an arrow. No label begins left of `left`. */
static void draw_pins(Diagram *diagram, const FigureInput *input, HostId client, Rect bar,
                      float left)
{
    uint16_t slots[SINGLES_MAX];
    uint32_t count = find_pins(input, client, slots);
    for (uint32_t i = 0; i < count; i++) {
        char text[24];
        snprintf(text, sizeof(text), "slot %u", slots[i]);
        TextStyle style = {.size = TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD};
        float x = slots_x(bar, slots[i]), width = diagram_text_width(diagram, style, text);
        float start = fmaxf(left, fminf(x - width / 2, rect_right(bar) - width));
        if (start > x || start + width > rect_right(bar) + 1) continue;
        diagram_label(diagram, (Point){start, bar.y - 34}, style, "%s", text);
        diagram_arrow(diagram, 0, (Point[]){{x, bar.y - 20}, {x, bar.y - 2}}, 2, (ArrowStyle){0});
        HostId owner =
            clientmap_host(&input->model->state.hosts.items[client].client_map, slots[i]);
        if (owner != HOST_NONE)
            description_add_text(
                &diagram->description, TOPIC_KEYS, "The map of %s assigns slot %u to %s.",
                describe_host(input->model, client), slots[i], describe_host(input->model, owner));
        left = start + width + 12;
    }
}

static void draw_rows(Diagram *diagram, const FigureInput *input, Rect area, MapRow *maps,
                      uint32_t count)
{
    if (count == 0) return;
    bool is_stacked = figure_is_portrait(input) && area.h >= (float)(count + 1) * PITCH_MAX;
    float left = 0, above = is_stacked ? CLIENT_ROW : 0;
    rect_take_top(&area, above);
    for (uint32_t i = 0; i < count && !is_stacked; i++)
        left = fmaxf(left, diagram_client_width(diagram, look_of(&maps[i])) + 52);
    float pitch = floorf(fminf((area.h - BAR_HEIGHT - 16) / (float)count, PITCH_MAX + above));
    float y = area.y + floorf((area.h - BAR_HEIGHT - pitch * (float)count) / 2);
    for (uint32_t i = 0; i < count; i++) {
        Rect row = {area.x + left, y + pitch * (float)i, area.w - left, RANGE_HEIGHT};
        float laptop = is_stacked ? diagram_client_width(diagram, look_of(&maps[i])) + 32 : 0;
        draw_row(diagram, input, &maps[i], row);
        if (maps[i].host != HOST_NONE && pitch >= PITCH_MAX && row.y + above - area.y >= 48)
            draw_pins(diagram, input, maps[i].host, row, row.x + laptop);
        array_deinit(NULL, &maps[i].supplied);
    }
    Rect bar = {area.x + left, y + pitch * (float)count, area.w - left, BAR_HEIGHT};
    Point at = is_stacked ? (Point){rect_center(bar).x, bar.y - 22}
                          : (Point){area.x + (left - 28) / 2, rect_center(bar).y};
    diagram_label(diagram, at, (TextStyle){.weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER},
                  "owners");
    slots_draw_owner_bar(diagram, input, NULL, bar);
}

void slots_picture_maps(Diagram *diagram, const FigureInput *input, TraceText rows)
{
    MapRow maps[CLIENTS_MAX];
    PictureRow row;
    uint32_t count = 0;
    while (count < CLIENTS_MAX && picture_row(rows, count, &row) &&
           read_row(&maps[count], input, &row))
        count++;
    draw_rows(diagram, input, input->area, maps, count);
}

void slots_draw_maps(Diagram *diagram, const FigureInput *input, Rect area)
{
    const TraceState *state = &input->model->state;
    MapRow maps[CLIENTS_MAX];
    uint32_t count = 0;
    for (HostId host = 0; host < state->hosts.count && count < CLIENTS_MAX; host++) {
        if (figure_is_client(input, host) && figure_has_actor(input, host))
            maps[count++] =
                (MapRow){host, .name = figure_text(trace_text(state->hosts.items[host].name))};
    }
    TraceText label;
    for (uint32_t i = 0; i < count && figure_option(input, "labels", i, &label); i++)
        maps[i].note = figure_text(label);
    draw_rows(diagram, input, area, maps, count);
}
