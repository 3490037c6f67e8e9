/* rail.h -- the steps of slots that move, over the stage: of one slot, or of many that go at once. */
#ifndef PANELS_STAGE_RAIL_H
#define PANELS_STAGE_RAIL_H

#include "viz/panels/stage/stage.h"

#define RAIL_STEPS STEP_COUNT /* both ways have as many */

typedef struct RailStep {
    const char *name;
    char words[48]; /* below it, where there is room */
    bool is_done, is_now, is_broken;
    float part; /* of the step under way, 0 .. 1; 0: not known */
    HostId target;
} RailStep;

/* atomic.c. False: no slots go at once. */
bool stage_atomic_steps(const Stage *stage, RailStep steps[RAIL_STEPS]);

#endif
