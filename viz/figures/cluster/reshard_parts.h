/* reshard_parts.h -- This internal header holds the state that the reshard*.c files share. Their layout has a header,
 * three slot bars (before, now and plan), all nodes with arrows from sources to targets, and a legend. */
#ifndef CLUSTER_RESHARD_PARTS_H
#define CLUSTER_RESHARD_PARTS_H

#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/reshard.h"
#include "viz/ui/rect.h"

#define RESHARD_TEXT 18.0F

typedef enum ReshardBar { BAR_BEFORE, BAR_NOW, BAR_PLAN, BAR_COUNT } ReshardBar;

/* A migration's sources, or its targets. */
typedef struct ReshardSide {
    HostId hosts[HOSTS_MAX]; /* in the order of the plan */
    uint32_t host_count;
    uint64_t members[BITSET_WORDS_HOSTS];
    uint32_t planned[HOSTS_MAX]; /* by host: the slots that it is to give or get */
} ReshardSide;

typedef struct Reshard {
    Diagram *diagram;
    const FigureInput *input;
    const SlotMigration *first, *last; /* all migrations in this range are shown as one */
    MigrationProgress progress; /* the sum of the shown migrations; a pair of nodes may repeat */
    bool has_plan;
    FigureText copy; /* while an atomic migration copies: "1,200 of 7,318 keys copied"; else "" */
    HostId owners[BAR_COUNT][SLOT_COUNT];
    uint16_t shares[BAR_COUNT][HOSTS_MAX]; /* each host's slot count: in each bar */
    uint64_t moving[BITSET_WORDS(SLOT_COUNT)];
    uint16_t shards[HOSTS_MAX]; /* by host: the shard whose colour it is drawn in */
    ReshardSide sources, targets;
    Rect places[HOSTS_MAX]; /* by host; empty if it is not drawn */
} Reshard;

/* Reads slot owners, sources and targets, and sets the palette. `diagram`, `input`, `first` and `last` must be set. */
void reshard_read(Reshard *self);
/* Returns "no progress for 5 s" if the trace shows none for a running migration for some time, else "". */
FigureText reshard_stall(const FigureInput *input, const SlotMigration *migration);
bool reshard_takes_part(const Reshard *self, HostId host); /* as a source or a target */

/* Draws the label only if it fits into style.width. */
bool reshard_label(Diagram *diagram, Point at, TextStyle style, const char *text);

/* Draws the three slot bars at the top of *room, and takes their height from it. */
void reshard_draw_bars(const Reshard *self, Rect *room);
Rect reshard_draw_nodes(Reshard *self, Rect room); /* returns the room left for the arrows */
void reshard_draw_arrows(const Reshard *self, Rect room);

#endif
