/* walk.h -- the moments that explain a migration: its plan, the steps of one slot, its middle and its result. */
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
    SLOT_STEP_CONNECT, /* this one and the following belong to atomic migrations */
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

/* One slot, or all slots that move atomically with it. */
typedef struct SlotWalk {
    uint16_t slot;
    HostId from, to;
    SlotsId atomic_slots;
    uint32_t count, shown; /* `shown` is the index of the step for a slide */
    SlotStep steps[SLOT_STEPS_MAX];
    char rows[WALK_ROWS_SIZE]; /* the options of FIGURE_MIGRATION */
} SlotWalk;

/* The steps of a slot, as far as the index has them. False if it has not begun to move in this migration. */
bool slot_walk_find(const RunIndex *index, const SlotMigration *migration, uint16_t slot,
                    SlotWalk *walk);
/* Replaces both texts with the two lines, in the markup of narration, for the step at the model's moment. */
void slot_walk_caption(const SlotWalk *walk, const Model *model, Text *event, Text *effect);

/* In the order of time. The three moments are drawn by FIGURE_CLUSTER with `rows`. */
typedef struct MigrationSlides {
    Moment plan;
    SlotWalk slot; /* count 0: there is none */
    Moment middle; /* seq 0: there is none, as for one slot, or if `result` is midway */
    Moment result;
    char rows[WALK_ROWS_SIZE];
} MigrationSlides;

/* No moment lies after `until`, such as the end of the episode. */
void migration_slides(const RunIndex *index, const SlotMigration *migration, Moment until,
                      MigrationSlides *slides);

#endif
