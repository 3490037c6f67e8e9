/* lanes.h -- This form of the slots figure shows ranges that move between nodes. From the top, it has a client's slot
 * map and its requests, a bar with the true owners, and a lane with the slots of each primary. */
#ifndef SLOTS_LANES_H
#define SLOTS_LANES_H

#include "viz/figures/slots/owners.h"
#include "viz/figures/slots/pins.h"

#define STALE_MAP_LABEL "out of date"

#define MOVES_MAX 8u

typedef struct LaneLayout {
    const FigureInput *input;
    Rect area;
    Rect map; /* the client's slot map; its height is 0 without a client */
    Rect bar; /* the bar of all slots, coloured by their true owners */
    Owners owners;
    uint32_t count;   /* number of lanes (rows): one per drawn primary, and one for all others */
    Rect first;       /* the rectangle that spans all slots in the top lane (row) */
    float pitch;      /* vertical distance from one primary's lane (row) to the next */
    float caption_y;  /* y of the caption below the primaries' lanes (rows) */
    bool has_pin_row; /* each primary's lane (row) has room for key cards above its slots */
    bool is_portrait; /* upright layout: the client is above its slot map, counts below nodes */
    float label_x;    /* x of the centre of the left column, which has the nodes and row labels */
} LaneLayout;

/* --- lane_layout.c --- */

/* Computes all positions in a layout whose `input`, `area` and `is_portrait` are set. */
void lanes_lay_out(LaneLayout *layout, const Diagram *diagram, HostId client, const Pins *pins);
/* Computes only the positions of the slot bar and the client's slot map, for a figure without nodes. */
void lanes_lay_out_bars(LaneLayout *layout, const Diagram *diagram, HostId client);
/* Returns the index of a host's lane (row). The hosts that are not drawn individually share the last lane. */
uint32_t lane_of(const LaneLayout *layout, HostId host);
/* Returns the rectangle that spans all 16,384 slots in a lane (a primary's row). */
Rect lane_strip_at(const LaneLayout *layout, uint32_t lane);
Rect lane_strip(const LaneLayout *layout, HostId host);

/* --- lanes.c --- */

void slots_draw_lanes(Diagram *diagram, const FigureInput *input, Rect area);
/* Draws a bar of all slots with their owners' names. Slots of hosts not in `owners` are dimmed, unless it is NULL. */
void slots_draw_owner_bar(Diagram *diagram, const FigureInput *input, const Owners *owners,
                          Rect bar);

/* --- moves.c --- */

/* Shades the path that migrated slots took between two primaries' lanes (rows). Call it before drawing the slot ranges;
 * after them, call moves_draw for the planned and current migrations. */
void moves_draw_trails(Diagram *diagram, const LaneLayout *layout);
void moves_draw(Diagram *diagram, const LaneLayout *layout);
/* Sets `xs` to the ascending x of the migration arrows that cross the top of a node's row `strip`. Returns how many. */
uint32_t moves_crossings(const LaneLayout *layout, Rect strip, float xs[MOVES_MAX]);

/* Draws slots that have yet to migrate: striped in their owner's lane (row), and outlined in the target's. */
void moves_draw_planned(Diagram *diagram, const LaneLayout *layout, SlotRun run, HostId target);
/* Draws a vertical arrow from a slot range in the source's lane (row) to the same range in the target's. */
void moves_draw_arrow(Diagram *diagram, Rect from, Rect to, ArrowStyle style);

/* --- compact_lanes.c --- */

void slots_draw_compact_lanes(Diagram *diagram, const FigureInput *input);

/* --- compact_slot.c --- */

/* Draws the slot of the last ASK magnified, if it is half migrated and is the slot of a key that the figure highlights.
 * Otherwise it draws nothing and returns false. */
bool slots_draw_compact_slot(Diagram *diagram, const FigureInput *input, Rect room);

/* --- maps.c --- */

void slots_draw_maps(Diagram *diagram, const FigureInput *input, Rect area);

/* --- client.c --- */

typedef struct MapCounts {
    uint32_t known, stale; /* how many slots a client's map covers, and how many of those wrongly */
} MapCounts;

/* A client's slot map, with a frame around the parts that are out of date. */
MapCounts slots_draw_client_map(Diagram *diagram, const Model *model, const ClientMap *map,
                                Rect bar);
/* Draws a client's recent requests and last redirect, between its slot map and the bar of true slot owners. */
void slots_draw_requests(Diagram *diagram, const LaneLayout *layout, HostId client);

#endif
