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
    Rect bar; /* the bar of the true owners */
    Owners owners;
    uint32_t count;   /* number of lanes, including the shared lane of omitted nodes */
    Rect first;       /* the strip of the first lane */
    float pitch;      /* from one lane to the next */
    float caption_y;  /* below the lanes */
    bool has_pin_row; /* each lane has room for keys above its strip */
    bool is_portrait; /* the client is above its map, and each slot count below its node */
    float label_x;    /* the middle of the column at the left */
} LaneLayout;

/* --- lane_layout.c --- */

/* These two complete a layout whose `input` and `area` are set. lanes_lay_out_bars places only the bar and the map. */
void lanes_lay_out(LaneLayout *layout, const Diagram *diagram, HostId client, const Pins *pins);
void lanes_lay_out_bars(LaneLayout *layout, const Diagram *diagram, HostId client);
/* Hosts without their own lane get the shared last one. */
uint32_t lane_of(const LaneLayout *layout, HostId host);
/* These two return the strip for all slots in a lane, which is given by its index or by its host. */
Rect lane_strip_at(const LaneLayout *layout, uint32_t lane);
Rect lane_strip(const LaneLayout *layout, HostId host);

/* --- lanes.c --- */

void slots_draw_lanes(Diagram *diagram, const FigureInput *input, Rect area);
/* Draws a bar of all slots with the names of their owners. Only `owners` are in focus, or all if it is NULL. */
void slots_draw_owner_bar(Diagram *diagram, const FigureInput *input, const Owners *owners,
                          Rect bar);

/* --- moves.c --- */

/* moves_draw_trails marks where slots have left, and goes behind the ranges. moves_draw goes on top of them, and shows
 * what will move and what is moving. */
void moves_draw_trails(Diagram *diagram, const LaneLayout *layout);
void moves_draw(Diagram *diagram, const LaneLayout *layout);
/* Writes the x coordinates at which arrows pass above a strip, in ascending order. Returns their number. */
uint32_t moves_crossings(const LaneLayout *layout, Rect strip, float xs[MOVES_MAX]);

/* Draws slots that have yet to move: stripes in their owner's lane, and an outline in the target's lane. */
void moves_draw_planned(Diagram *diagram, const LaneLayout *layout, SlotRun run, HostId target);
/* Draws an arrow between the same slots in two lanes. */
void moves_draw_arrow(Diagram *diagram, Rect from, Rect to, ArrowStyle style);

/* --- compact_lanes.c --- */

void slots_draw_compact_lanes(Diagram *diagram, const FigureInput *input);

/* --- compact_slot.c --- */

/* Draws the slot of the goal's keys, if it is half moved and has caused an ASK. Returns false at other times. */
bool slots_draw_compact_slot(Diagram *diagram, const FigureInput *input, Rect room);

/* --- maps.c --- */

void slots_draw_maps(Diagram *diagram, const FigureInput *input, Rect area);

/* --- client.c --- */

typedef struct MapCounts {
    uint32_t known, stale; /* numbers of slots */
} MapCounts;

/* A client's slot map, with a frame around the parts that are out of date. */
MapCounts slots_draw_client_map(Diagram *diagram, const Model *model, const ClientMap *map,
                                Rect bar);
/* The recent requests of a client, between its map and the true owners. */
void slots_draw_requests(Diagram *diagram, const LaneLayout *layout, HostId client);

#endif
