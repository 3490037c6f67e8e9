/* walk.h -- This module picks the moments that explain a migration: its plan, the steps of one slot, its middle and its
 * result. Walkthroughs and slides draw figures at these moments. */
#ifndef MIGRATION_WALK_H
#define MIGRATION_WALK_H

#include "viz/figures/input/input.h"

#define SLOT_STEPS_MAX 10U
#define WALK_ROWS_SIZE 64

typedef enum SlotStepKind {
    SLOT_STEP_IMPORTING,
    SLOT_STEP_MIGRATING,
    SLOT_STEP_KEYS,
    SLOT_STEP_ASK,
    SLOT_STEP_TARGET_CLOSES,
    SLOT_STEP_SOURCE_CLOSES,
    SLOT_STEP_CONNECT, /* this step and the following belong to atomic migrations */
    SLOT_STEP_COPY,
    SLOT_STEP_PAUSE,
    SLOT_STEP_SWITCH,
    SLOT_STEP_RELEASE,
    SLOT_STEP_ABORT
} SlotStepKind;

typedef struct SlotStep {
    Moment at;
    SlotStepKind kind;
} SlotStep;

/* The steps by which one slot moves, or all slots that move atomically with it. */
typedef struct SlotWalk {
    uint16_t slot;
    HostId from, to;
    SlotsId atomic_slots;
    uint32_t count, shown; /* `shown` is the index of the step that a slide shows */
    SlotStep steps[SLOT_STEPS_MAX];
    char rows[WALK_ROWS_SIZE]; /* the options of FIGURE_MIGRATION */
} SlotWalk;

/* Finds the steps of a slot, as far as they are indexed. Returns false if it has not begun to move in this
 * migration. */
bool slot_walk_find(const RunIndex *index, const SlotMigration *migration, uint16_t slot,
                    SlotWalk *walk);
/* Replaces *event and *effect with the two lines of the caption for the step at the model's moment, in narration
 * markup. */
void slot_walk_caption(const SlotWalk *walk, const Model *model, Text *event, Text *effect);

/* The slides of a migration, in order of time. The three moments are drawn by FIGURE_CLUSTER with the options
 * `rows`. */
typedef struct MigrationSlides {
    Moment plan;
    SlotWalk slot; /* its count is 0 if there is none */
    /* Seq is 0 if there is none: for a single slot, or if `result` is itself midway. */
    Moment middle;
    Moment result;
    char rows[WALK_ROWS_SIZE];
} MigrationSlides;

/* Chooses the slides, none of them later than `until`, which is for example the end of the episode. */
void migration_slides(const RunIndex *index, const SlotMigration *migration, Moment until,
                      MigrationSlides *slides);

#endif
