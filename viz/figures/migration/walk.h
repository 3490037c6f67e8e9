/* walk.h -- This module picks the moments that explain a migration: its plan, the steps of one slot, its middle and its
 * result. Walkthroughs and slides draw figures at these moments. */
#ifndef MIGRATION_WALK_H
#define MIGRATION_WALK_H

#include "viz/figures/input/input.h"
#include "viz/scene/request_path.h"

#define SLOT_STEPS_MAX 10U
#define WALK_ROWS_SIZE 96

typedef enum SlotStepKind {
    SLOT_STEP_IMPORTING,
    SLOT_STEP_MIGRATING,
    SLOT_STEP_KEYS,
    SLOT_STEP_ASK, /* at the moment of the step before it */
    SLOT_STEP_TARGET_CLOSES,
    SLOT_STEP_SOURCE_CLOSES,
    SLOT_STEP_CONNECT, /* this step and the following belong to atomic migrations */
    SLOT_STEP_COPY,
    SLOT_STEP_PAUSE,
    SLOT_STEP_SWITCH,
    SLOT_STEP_RELEASE,
    SLOT_STEP_ABORT,
    SLOT_STEP_CRASH,  /* of the source or the target, with either method */
    SLOT_STEP_OUTCOME /* after the failover, or else when the other node has reacted */
} SlotStepKind;

typedef struct SlotStep {
    Moment at;
    SlotStepKind kind;
} SlotStep;

/* The steps by which one slot moves, or all slots that move atomically with it. */
typedef struct SlotWalk {
    uint64_t migration; /* the record at which the slot's migration begins */
    uint16_t slot;
    HostId from, to;
    SlotsId atomic_slots;
    HostId crashed;  /* the host of SLOT_STEP_CRASH */
    bool is_killed;  /* it has not lost power, or exited by itself */
    SimTime awaited; /* the outcome of the crash is known once the run has passed this time; or 0 */
    uint32_t count, shown; /* `shown` is the index of the step that is shown */
    SlotStep steps[SLOT_STEPS_MAX];
    char rows[WALK_ROWS_SIZE]; /* the options with which the migration figure draws this slot */
} SlotWalk;

/* Finds the steps by which a slot moves in `migration`, as far as `index` has them; false if it has not begun to. */
bool slot_walk_find(const RunIndex *index, const SlotMigration *migration, uint16_t slot,
                    SlotWalk *walk);
/* Returns the index of SLOT_STEP_CRASH, or walk->count if there is none. */
uint32_t slot_walk_crash(const SlotWalk *walk);
bool slot_step_has_request(SlotStepKind kind); /* the step shows a request, on a copy of the run */
/* Whether the migration figure can draw this request without contradicting the state that it shows. */
bool slot_walk_shows(const SlotWalk *walk, const Model *model, const RequestPath *path);
/* Sets *event and *effect to the caption of the step that is shown: what happens, and what follows from it. Both are
 * in narration markup. `path` is the request of the step, or NULL. */
void slot_walk_caption(const SlotWalk *walk, const Model *model, const RunIndex *index,
                       const RequestPath *path, Text *event, Text *effect);

/* The slides that explain a migration, in order of time. The cluster figure draws the plan, the middle and the result,
 * with the options `rows`. */
typedef struct MigrationSlides {
    Moment plan;
    SlotWalk slot; /* the steps of one example slot; its count is 0 if there is none */
    /* About halfway through the migration. Its seq is 0 if all slots move at once, or if `result` is itself midway. */
    Moment middle;
    Moment result;
} MigrationSlides;

/* Chooses the slides of a migration, none of them later than `until`, such as the end of the episode. Only a
 * crash that ends the episode takes the slot's steps beyond it. */
void migration_slides(const RunIndex *index, const SlotMigration *migration, Moment until,
                      MigrationSlides *slides);

#endif
