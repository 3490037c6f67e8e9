/* reshard_parts.h -- This internal header holds the state that the reshard*.c files share. Their layout has a header,
 * three slot bars (before, now and plan), and arrows from a row of sources to a row of targets. */
#ifndef CLUSTER_RESHARD_PARTS_H
#define CLUSTER_RESHARD_PARTS_H

#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/reshard.h"
#include "viz/ui/rect.h"

#define RESHARD_COLUMNS_MAX 12U
#define RESHARD_PAIRS_MAX   30U /* most source-target pairs that each get their own arrow */
#define RESHARD_NODE_SIZE   50.0F

typedef enum ReshardBar { BAR_BEFORE, BAR_NOW, BAR_PLAN, BAR_COUNT } ReshardBar;

/* A place in the row of a migration's sources or targets. It holds one node, or all nodes of the row as a group. */
typedef struct ReshardColumn {
    PairProgress sum;
    HostId host; /* the column's first node */
    Rect rect;
    float x, width; /* centre and width of the stretch where arrows meet this column */
} ReshardColumn;

/* The row of a migration's source nodes, or that of its target nodes. */
typedef struct ReshardRow {
    HostId hosts[HOSTS_MAX]; /* from left to right */
    uint32_t host_count;
    PairProgress sums[HOSTS_MAX]; /* by host: the totals of its moves */
    uint8_t column_of[HOSTS_MAX]; /* by host: its index in `columns` */
    float x_of[HOSTS_MAX];        /* by host: its x within a group of nodes; 0 if not drawn */
    ReshardColumn columns[RESHARD_COLUMNS_MAX];
    uint32_t count;
    bool is_grouped;
    float pitch; /* x distance of grouped nodes if they are named and in one line; else 0 */
} ReshardRow;

/* The keys that a running atomic migration has copied to its target, which does not own their slots yet. */
typedef struct ReshardCopy {
    HostId source, target; /* HOST_NONE if no copy is running */
    SlotsId slots;
    float part;
    FigureText text; /* "1,200 of 7,318 keys copied", or "" */
} ReshardCopy;

typedef struct Reshard {
    Diagram *diagram;
    const FigureInput *input;
    const SlotMigration *first, *last; /* all migrations in this range are shown as one */
    MigrationProgress progress; /* the sum of the shown migrations; a pair of nodes may repeat */
    bool has_plan;
    ReshardCopy copy;
    HostId owners[BAR_COUNT][SLOT_COUNT];
    uint16_t shares[BAR_COUNT][HOSTS_MAX]; /* each host's slot count: before, now and as planned */
    uint64_t moving[BITSET_WORDS(SLOT_COUNT)];
    uint16_t shards[HOSTS_MAX]; /* by host: the shard whose colour it is drawn in */
    ReshardRow sources, targets;
} Reshard;

/* Reads slot owners, sources and targets, and sets the palette. `diagram`, `input`, `first` and `last` must be set. */
void reshard_read(Reshard *self);
void reshard_order(Reshard *self); /* sorts sources and targets; their column counts must be set */
ReshardCopy reshard_copy(const Model *model, const SlotMigration *migration);
/* Returns "no progress for 5 s" if the trace shows none for a running migration for some time, else "". */
FigureText reshard_stall(const FigureInput *input, const SlotMigration *migration);
void reshard_add(PairProgress *sum, const PairProgress *pair);
NodeLook reshard_look(const Reshard *self, HostId host);
/* Has this source lost its last slot, and become a replica? */
bool reshard_is_drained(const Reshard *self, HostId host);

FigureText reshard_count(uint64_t count, const char *noun); /* "1 key", "3,125 keys" */
/* Draws the label only if it fits into style.width. */
bool reshard_label(Diagram *diagram, Point at, TextStyle style, const char *text);
void reshard_meter(Diagram *diagram, Rect rect, uint32_t moved, uint32_t planned, Color color);

/* Gives each source and target node its own column. If the nodes of a row do not fit into `width`, they share one. */
void reshard_find_columns(Reshard *self, float width);
void reshard_draw_key(const Reshard *self, Rect *row); /* Draws the legend at the left of *row. */
/* Draws the three slot bars at the top of *room, and takes their height from it. */
void reshard_draw_bars(const Reshard *self, Rect *room, float gutter);
Rect reshard_draw_nodes(Reshard *self, Rect room); /* returns the room left for the arrows */
void reshard_draw_arrows(const Reshard *self, Rect room);

#endif
