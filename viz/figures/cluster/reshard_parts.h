/* reshard_parts.h -- what the parts of the reshard layout share.
 *
 *   reshard.c         the layout and the header
 *   reshard_read.c    owners, shares and the order of nodes
 *   reshard_bars.c    before, now and plan
 *   reshard_nodes.c   sources and targets
 *   reshard_arrows.c  the flows between them
 *   reshard_strip.c   the short form above a slot bar */
#ifndef CLUSTER_RESHARD_PARTS_H
#define CLUSTER_RESHARD_PARTS_H

#include "viz/figures/cluster/reshard.h"
#include "viz/ui/rect.h"

#define RESHARD_COLUMNS_MAX 12U
#define RESHARD_PAIRS_MAX   30U /* that get an arrow each, although one end is in a group */
#define RESHARD_NODE_SIZE   50.0F

typedef enum ReshardBar { BAR_BEFORE, BAR_NOW, BAR_PLAN, BAR_COUNT } ReshardBar;

/* One node, or all nodes of a row. */
typedef struct ReshardColumn {
    PairProgress sum;
    HostId host; /* the first */
    Rect rect;
    float x, width; /* the middle and the room of its arrows */
} ReshardColumn;

/* The sources, or the targets. */
typedef struct ReshardRow {
    HostId hosts[HOSTS_MAX]; /* from left to right */
    uint32_t host_count;
    PairProgress sums[HOSTS_MAX]; /* these two are by host */
    uint8_t column_of[HOSTS_MAX];
    float x_of[HOSTS_MAX]; /* in a group; 0: not drawn */
    ReshardColumn columns[RESHARD_COLUMNS_MAX];
    uint32_t count;
    bool is_grouped;
    float pitch; /* of a group whose named members stand in one line; else 0 */
} ReshardRow;

typedef struct Reshard {
    Diagram *diagram;
    const FigureInput *input;
    const SlotMigration *first, *last; /* these and all between them are shown as one */
    MigrationProgress progress;        /* their sum; a pair may repeat */
    bool has_plan;
    HostId owners[BAR_COUNT][SLOT_COUNT];
    uint16_t shares[BAR_COUNT][HOSTS_MAX]; /* how many slots a host owns */
    uint64_t moving[BITSET_WORDS(SLOT_COUNT)];
    uint16_t shards[HOSTS_MAX]; /* whose hue a host has */
    ReshardRow sources, targets;
} Reshard;

/* reshard_read.c. Reading needs the first four fields, and sets the palette of the diagram. */
void reshard_read(Reshard *self);
void reshard_order(Reshard *self); /* needs the counts of columns */
void reshard_add(PairProgress *sum, const PairProgress *pair);
NodeLook reshard_look(const Reshard *self, HostId host);
/* Has this source lost its last slot, and become a replica? */
bool reshard_is_drained(const Reshard *self, HostId host);

/* reshard.c */
FigureText reshard_format(const char *format, ...) __attribute__((format(printf, 1, 2)));
FigureText reshard_count(uint64_t count, const char *noun); /* "1 key", "3,125 keys" */
/* Draws the label only if it fits into style.width. */
bool reshard_label(Diagram *diagram, Point at, TextStyle style, const char *text);
void reshard_meter(Diagram *diagram, Rect rect, uint32_t moved, uint32_t planned, Color color);

/* Gives each node a column, or all nodes of a row one if they do not fit into the width. */
void reshard_find_columns(Reshard *self, float width);
void reshard_draw_key(const Reshard *self, Rect *row); /* from the left of the row */
/* From the top of the room. */
void reshard_draw_bars(const Reshard *self, Rect *room, float gutter);
Rect reshard_draw_nodes(Reshard *self, Rect room); /* returns the room between the rows */
void reshard_draw_arrows(const Reshard *self, Rect room);

#endif
