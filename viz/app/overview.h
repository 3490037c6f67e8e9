/* overview.h -- An Overview shows the output folder of `sweep`, `drill` or `odds` as one screen, from which the user
 * opens single runs. It gives the three screens one interface for the window and for exports. */
#ifndef APP_OVERVIEW_H
#define APP_OVERVIEW_H

#include "viz/app/app.h"
#include "viz/screens/branch/curve.h"
#include "viz/screens/drill/screen.h"
#include "viz/screens/sweep/screen.h"

typedef enum OverviewKind { OVERVIEW_SWEEP, OVERVIEW_DRILL, OVERVIEW_CURVE } OverviewKind;
typedef struct Overview {
    const char *folder;
    OverviewKind kind;
    Shell *shell;
    App *run;           /* the run that is open above it, or NULL */
    uint64_t read_at;   /* the wall ms at which the folder was last read */
    SweepScreen cloud;  /* the screen of a sweep */
    DrillScreen board;  /* the screen of a drill */
    DrillExample shown; /* the settings of the open run point into this */
    Curve curve;        /* the screen of `slotscope odds` */
} Overview;
bool overview_is_folder(const char *path);
/* Reads the folder, and pushes its screen. */
[[nodiscard]] bool overview_open(Overview *overview, const char *folder, Shell *shell, Error *err);
void overview_close(Overview *overview);
/* Opens the chosen run above the screen, at its most interesting moment. With `without`, an odds curve compares it
 * with a branch that lacks the chosen fault. */
void overview_push_run(Overview *overview, bool without);
/* The three kinds of screen share these functions. */
void overview_frame(void *overview, Shell *shell);
int overview_work(void *overview,
                  Shell *shell); /* rereads a folder to which results are still added */
void overview_resume(void *overview, Shell *shell);
void overview_close_run(void *overview);
extern const ScreenKind sweep_screen_kind, drill_screen_kind, odds_screen_kind;
/* Reads the plan and the results in the folder of a sweep or drill. *size is the size of the results file. */
[[nodiscard]] bool overview_read(const char *folder, SweepPlan *plan, SweepResults *results,
                                 size_t *size, Error *err);
/* Reads the file `name` in the folder. The caller frees the text. */
char *overview_read_text(const char *folder, const char *name, Error *err);

/* The screen of a sweep, in sweep.c. */
[[nodiscard]] bool sweep_open(SweepScreen *cloud, const char *folder, Error *err);
void sweep_reload(SweepScreen *cloud, const char *folder);

/* The screen of a drill, in drill.c. */
[[nodiscard]] bool drill_open(DrillScreen *board, const char *folder, Error *err);
void drill_reload(DrillScreen *board, const char *folder);

/* The screen of `slotscope odds`, in curve.c. */
[[nodiscard]] bool curve_read(Curve *curve, const char *folder, Error *err);
/* Opens the run just before the selected jump (a sudden change of probability) in the curve of `slotscope odds`. With
 * `without`, also shows a branch that omits the fault that caused the jump. */
App *curve_open_run(const Overview *overview, bool without, Error *err);

#endif
