/* lanes.h -- the form of the figure for ranges that move. From the top: a client's slot map and its
 * requests, the true owners, and a lane for each primary. */
#ifndef SLOTS_LANES_H
#define SLOTS_LANES_H

#include "viz/figures/slots/owners.h"
#include "viz/figures/slots/pins.h"

#define STALE_MAP_LABEL "out of date"

#define MOVES_MAX 8u

typedef struct LaneLayout {
    const FigureInput *input;
    Rect area;
    Rect map; /* the client's; its height is 0 without one */
    Rect bar; /* of the true owners */
    Owners owners;
    uint32_t count;   /* of lanes, that of the others included */
    Rect first;       /* the strip of the first lane */
    float pitch;      /* from one lane to the next */
    float caption_y;  /* below the lanes */
    bool has_pin_row; /* each lane has room for keys above its strip */
    bool is_portrait; /* the client stands above its map, and each count below its node */
    float label_x;    /* the middle of the column at the left */
} LaneLayout;

/* --- lane_layout.c --- */

/* Both complete a layout that has its input and area. The second has only the bar and the map. */
void lanes_lay_out(LaneLayout *layout, const Diagram *diagram, HostId client, const Pins *pins);
void lanes_lay_out_bars(LaneLayout *layout, const Diagram *diagram, HostId client);
uint32_t lane_of(const LaneLayout *layout, HostId host); /* that of the others, if it has none */
/* The strip of all slots in a lane, and in the lane of a host. */
Rect lane_strip_at(const LaneLayout *layout, uint32_t lane);
Rect lane_strip(const LaneLayout *layout, HostId host);

/* --- lanes.c --- */

void slots_draw_lanes(Diagram *diagram, const FigureInput *input, Rect area);
/* A bar of all slots with the names of their owners. Those of `owners` are in focus; NULL: all. */
void slots_draw_owner_bar(Diagram *diagram, const FigureInput *input, const Owners *owners,
                          Rect bar);

/* --- moves.c --- */

/* Behind the ranges: where slots have left. Then, above them: what will move and what is moving. */
void moves_draw_trails(Diagram *diagram, const LaneLayout *layout);
void moves_draw(Diagram *diagram, const LaneLayout *layout);
/* The x coordinates, ascending, at which arrows pass above a strip. Returns their number. */
uint32_t moves_crossings(const LaneLayout *layout, Rect strip, float xs[MOVES_MAX]);

/* Stripes where slots will leave, and an outline where they will arrive. */
void moves_draw_pending(Diagram *diagram, const LaneLayout *layout, SlotRun run, HostId target);
/* Between the same slots in two lanes. */
void moves_draw_arrow(Diagram *diagram, Rect from, Rect to, ArrowStyle style);

/* --- compact_lanes.c --- */

void slots_draw_compact_lanes(Diagram *diagram, const FigureInput *input);

/* --- compact_slot.c --- */

/* While the slot of a goal's keys moves and has caused an ASK; false at other times. */
bool slots_draw_compact_slot(Diagram *diagram, const FigureInput *input, Rect room);

/* --- maps.c --- */

void slots_draw_maps(Diagram *diagram, const FigureInput *input, Rect area);

/* --- client.c --- */

typedef struct MapCounts {
    uint32_t known, stale; /* slots */
} MapCounts;

/* A client's slot map, with a frame around the parts that are out of date. */
MapCounts slots_draw_client_map(Diagram *diagram, const Model *model, const ClientMap *map,
                                Rect bar);
/* The recent requests of a client, between its map and the true owners. */
void slots_draw_requests(Diagram *diagram, const LaneLayout *layout, HostId client);

#endif
