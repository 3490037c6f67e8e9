/* migration_layout.h -- who sits where while slots move: sources left, targets right, the others small on top,
 * clients below.
 *
 * The seats are taken when the first slot is opened, or an operation has told its plan, and are kept
 * until nothing has moved for MIGRATION_PAUSE. In between nobody changes places. Up to twelve nodes
 * all have such a seat. Of more nodes the usual stage stays, smaller, and only the source and the
 * target of now are lifted out of it. */
#ifndef PANELS_STAGE_MIGRATION_LAYOUT_H
#define PANELS_STAGE_MIGRATION_LAYOUT_H

#include "viz/panels/stage/plan.h"
#include "viz/scene/many.h"

typedef struct MigrationLayout {
    MoveForm form;         /* MOVE_NONE: everybody stands as usual, and nothing below holds */
    float taken;           /* 0 as usual .. 1 in the seats: they are taken in a moment */
    float sat_ms;          /* of wall time, since all sit; less than 0: they glide */
    float joined;          /* the same for those who came last, while others sit already */
    bool lifts;            /* many nodes: only `source` and `target` have seats */
    HostId source, target; /* of the slot that moves now; HOST_NONE: not known */
    /* The source before, when it is another node now, and 0 .. 1 since then. */
    HostId source_before;
    float turned;
    HostPlace lifted[2]; /* the seats of source and target, if these are lifted */
    Rect rail;           /* a strip over the stage, for the steps of a move */
    Rect room;           /* between sources and targets, below the others and above the clients */
} MigrationLayout;

struct StageMap;
/* Divides the stage; with many nodes map->field becomes smaller. */
void migration_layout_divide(struct StageMap *map, const Model *model, const UiState *ui,
                             Rect stage);
/* Moves the places of a stage without slots that move to the seats. */
void migration_layout_take(const struct StageMap *map, const Model *model, HostPlace *places);
/* Has many nodes, and this one is lifted out of them? */
bool migration_layout_is_lifted(const MigrationLayout *seats, HostId host);

#endif
