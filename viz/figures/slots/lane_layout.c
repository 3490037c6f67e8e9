/* lane_layout.c -- positions the client's slot map, the bar of slot owners, and each primary's lane; see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "viz/ui/rect.h"

#include <math.h>

#define LEFT_COLUMN   144.0f
#define RIGHT_COLUMN  102.0f
#define ARROW_ROOM    16.0f  /* how far a request's arrow may extend past the slot bar */
#define CLIENT_ROOM   122.0f /* height for a client and its requests, above the slot bar */
#define CLIENT_LOW    98.0f
#define CAPTION_ROOM  34.0f
#define PITCH_MIN     42.0f
#define PITCH_PINS    74.0f /* least height of a node's row that has room for key cards */
#define PITCH_MAX     92.0f
#define PIN_ROW       (PIN_HEIGHT + 12)
#define BAR_ALONE     56.0f /* height of the slot bar when no nodes are drawn below it */
#define LAPTOP_ROW    58.0f /* portrait layout: height for the client above its slot map */
#define SLIM_COLUMN   76.0f /* portrait layout: least width of the left column of nodes */
#define PITCH_COUNTED 76.0f /* height of a node's row with room for its slot count below it */
#define PITCH_HIGH    120.0f

static float left_column(const Diagram *diagram, const LaneLayout *layout, HostId client)
{
    const Model *model = layout->input->model;
    float width = layout->is_portrait ? SLIM_COLUMN : LEFT_COLUMN;
    if (client != HOST_NONE && !layout->is_portrait)
        width = fmaxf(width, diagram_client_width(diagram, figure_client_look(model, client)) + 40);
    for (uint32_t i = 0; i < layout->owners.count; i++) {
        NodeLook look = figure_node_look(model, layout->owners.hosts[i]);
        width = fmaxf(width, diagram_node_width(diagram, look, 54) +
                                 (layout->is_portrait ? 12.0f : 40.0f));
    }
    return width;
}

/* Returns the width of the column right of the slot bar. With a client, the label "out of date" must fit there without
 * touching the arrows of requests. */
static float right_column(const Diagram *diagram, const LaneLayout *layout, HostId client)
{
    if (layout->is_portrait) return 0;
    if (client == HOST_NONE) return RIGHT_COLUMN;
    return ceilf(
               diagram_text_width(diagram, (TextStyle){.size = TEXT_SIZE_SMALL}, STALE_MAP_LABEL)) +
           ARROW_ROOM;
}

void lanes_lay_out(LaneLayout *layout, const Diagram *diagram, HostId client, const Pins *pins)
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
    bool is_portrait = layout->is_portrait;
    if (is_portrait && client != HOST_NONE) rect_take_top(&area, LAPTOP_ROW);
    float hanging = is_portrait ? PIN_ROW + 4 : 0;
    rect_take_bottom(&area, hanging); /* room for key cards and a slot count below the last row */
    float room = area.h - above - bar_height - 8 - CAPTION_ROOM;
    float pin_row = pins->count > 0 ? PIN_ROW : 0;
    slots_choose_owners(
        &layout->owners, layout->input, wanted,
        (uint32_t)fmaxf(is_portrait ? room / PITCH_COUNTED : (room - pin_row) / PITCH_MIN, 2));
    layout->count = layout->owners.count + (layout->owners.others > 0);
    float count = fmaxf((float)layout->count, 1);
    layout->has_pin_row = pins->count > 0 && room / count >= PITCH_PINS;
    if (layout->has_pin_row) pin_row = 0;
    layout->pitch = floorf(fminf((room - pin_row) / count, is_portrait ? PITCH_HIGH : PITCH_MAX));

    float top = area.y + floorf((room - pin_row - layout->pitch * count) / 2);
    float left = left_column(diagram, layout, client);
    float right = right_column(diagram, layout, client);
    layout->label_x = area.x + (left - (is_portrait ? 12.0f : 32.0f)) / 2;
    layout->bar = (Rect){area.x + left, top + above, area.w - left - right, bar_height};
    layout->map = (Rect){layout->bar.x, top + 10, layout->bar.w, client == HOST_NONE ? 0 : 24};
    float height = layout->has_pin_row ? 30 : fminf(RANGE_HEIGHT, layout->pitch - 12);
    float bottom = rect_bottom(layout->bar) + 8 + pin_row + layout->pitch;
    layout->first = (Rect){layout->bar.x, bottom - height - (layout->has_pin_row ? 0.0f : 2.0f),
                           layout->bar.w, height};
    layout->caption_y = bottom + layout->pitch * (count - 1) + 22 + hanging;
}

void lanes_lay_out_bars(LaneLayout *layout, const Diagram *diagram, HostId client)
{
    Rect area = layout->area;
    float above = client == HOST_NONE ? 0 : fminf(2 * CLIENT_ROOM, area.h - BAR_ALONE - 16);
    float top = area.y + floorf((area.h - above - BAR_ALONE) / 2);
    float left = layout->is_portrait ? 0 : left_column(diagram, layout, client);
    float width = area.w - left - (client == HOST_NONE ? 0 : right_column(diagram, layout, client));
    layout->label_x = area.x + (left - 32) / 2;
    layout->bar = (Rect){area.x + left, top + above, width, BAR_ALONE};
    layout->map = (Rect){layout->bar.x, top + 10, width, client == HOST_NONE ? 0 : 24};
}

Rect lane_strip_at(const LaneLayout *layout, uint32_t lane)
{
    Rect strip = layout->first;
    strip.y += layout->pitch * (float)lane;
    return strip;
}

uint32_t lane_of(const LaneLayout *layout, HostId host)
{
    uint32_t lane = 0;
    while (lane < layout->owners.count && layout->owners.hosts[lane] != host) lane++;
    return lane;
}

Rect lane_strip(const LaneLayout *layout, HostId host)
{
    return lane_strip_at(layout, lane_of(layout, host));
}
