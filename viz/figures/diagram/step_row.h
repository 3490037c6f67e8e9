/* step_row.h -- A StepRow shows the steps of a procedure side by side, each with a symbol for its state. Any figure can
 * have one, through the option `steps`. */
#ifndef DIAGRAM_STEP_ROW_H
#define DIAGRAM_STEP_ROW_H

#include "viz/figures/diagram/vocabulary.h"

#define STEP_ROW_MAX 6U

typedef enum StepState { STEP_AHEAD, STEP_CURRENT, STEP_DONE, STEP_FAILED } StepState;

typedef struct Step {
    const char *name;
    StepState state;
} Step;

typedef struct StepRow {
    Step steps[STEP_ROW_MAX];
    uint32_t count; /* number of steps; at least 2 */
    bool is_mono;
    bool is_short;   /* only the latest step that has begun is labelled */
    bool hides_plan; /* steps that have not begun are not labelled */
} StepRow;

void step_row_draw(Diagram *diagram, const StepRow *self, Rect row);

#endif
