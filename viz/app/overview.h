/* overview.h -- An Overview shows the output folder of `sweep`, `drill` or `odds` as one screen, from which the user
 * opens single runs. It gives the three screens one interface for the window and for exports. */
#ifndef APP_OVERVIEW_H
#define APP_OVERVIEW_H

#include "viz/app/app.h"
#include "viz/screens/branch/curve.h"
#include "viz/screens/drill/screen.h"
#include "viz/screens/sweep/screen.h"

typedef enum OverviewWish {
    WISH_NONE,
    WISH_OPEN,
    WISH_COPY,
    WISH_REPAIR,
    WISH_WITHOUT, /* compare two branches: the run as it was, and without the chosen fault */
    WISH_CLOSE
} OverviewWish;
typedef enum OverviewKind { OVERVIEW_SWEEP, OVERVIEW_DRILL, OVERVIEW_CURVE } OverviewKind;
typedef struct Overview {
    const char *folder;
    OverviewKind kind;
    SweepScreen cloud; /* the screen of a sweep */
    DrillScreen board; /* the screen of a drill */
    Curve curve;       /* the screen of `slotscope odds` */
} Overview;
bool overview_is_folder(const char *path);
bool overview_open(Overview *overview, const char *folder, ThemeName theme, Error *err);
void overview_close(Overview *overview);
/* Draws the screen in this size. The returned list is valid until the next call. */
const DrawList *overview_frame(Overview *overview, float width, float height,
                               const TextMetrics *metrics);
ThemeName overview_theme(const Overview *overview);
bool *overview_dirty(Overview *overview);
/* Handles an input event, and returns what the caller must do, such as open the chosen run, copy its command or
 * close. */
OverviewWish overview_input(Overview *overview, const Input *input);
/* Reloads the folder if a running sweep or drill has added results. */
void overview_reload(Overview *overview);
/* Opens the chosen run in `app`, at its most interesting moment. `wish` is WISH_OPEN or WISH_WITHOUT. */
bool overview_open_run(const Overview *overview, OverviewWish wish, App *app, Error *err);
/* Appends the command that plays the chosen run. */
void overview_command(const Overview *overview, Text *out);
/* Reads the plan and the results in the folder of a sweep or drill. *size is the size of the results file. */
bool overview_read(const char *folder, SweepPlan *plan, SweepResults *results, size_t *size,
                   Error *err);
/* Reads the file `name` in the folder. The caller frees the text. */
char *overview_read_text(const char *folder, const char *name, Error *err);

/* The screen of a sweep, in sweep.c. */
bool sweep_open(SweepScreen *cloud, const char *folder, Error *err);
OverviewWish sweep_input(SweepScreen *cloud, const Input *input);
void sweep_reload(SweepScreen *cloud, const char *folder);

/* The screen of a drill, in drill.c. */
bool drill_open(DrillScreen *board, const char *folder, Error *err);
OverviewWish drill_input(DrillScreen *board, const Input *input);
void drill_reload(DrillScreen *board, const char *folder);
/* Starts `slotscope drill` again in a separate process, on a repaired version of the twin (the modelled cluster). */
bool drill_repair(DrillScreen *board, const char *folder, Error *err);

/* The screen of `slotscope odds`, in curve.c. */
bool curve_read(Curve *curve, const char *folder, Error *err);
OverviewWish curve_input(Curve *curve, const char *folder, const Input *input);
/* Opens the run just before the selected jump (a sudden change of probability) in the curve of `slotscope odds`. With
 * `without`, also shows a branch that omits the fault that caused the jump. */
bool curve_open_run(const Curve *curve, const char *folder, bool without, App *app, Error *err);

#endif
