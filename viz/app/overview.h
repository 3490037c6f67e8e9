/* overview.h -- An Overview shows the output folder of `sweep`, `drill` or `odds` as one screen, from which the user
 * opens single runs. It gives the three screens one interface for the window and for exports. */
#ifndef APP_OVERVIEW_H
#define APP_OVERVIEW_H

#include "viz/app/app.h"
#include "viz/screens/drill/screen.h"
#include "viz/screens/odds/curve.h"
#include "viz/screens/sweep/screen.h"

#define OVERVIEW_RELOAD_MS   1000
#define OVERVIEW_RUN_REFUSED "The run cannot be opened"

/* The run that a drill during an operation shows in its figure. It has no screen of its own. */
typedef struct StageRun {
    App *app; /* NULL if there is none, or if it cannot be opened */
    DrillExample example;
    SimTime time;
    bool is_ready; /* the model is at `time` */
} StageRun;

typedef enum OverviewKind { OVERVIEW_SWEEP, OVERVIEW_DRILL, OVERVIEW_CURVE } OverviewKind;
typedef struct Overview {
    const char *folder;
    OverviewKind kind;
    Shell *shell;
    App *run;          /* the run that is open above it, or NULL */
    uint64_t read_at;  /* the wall ms at which the folder was last read */
    SweepScreen cloud; /* the screen of a sweep */
    DrillScreen board; /* the screen of a drill */
    ResultsPage page;  /* the frame of any of the three */
    StageRun stage;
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
/* Opens the chosen run of a sweep or drill, for this shell or, if that is NULL, for one of its own. The run's settings
 * point into *example, which is set. Returns NULL if no run is chosen, or with *err set. */
App *overview_create_run(const Overview *overview, DrillExample *example, Shell *shell, Error *err);

/* The three screens share these. */
extern const Binding overview_scroll_keys[];
void overview_begin_page(Overview *overview);
void overview_finish_page(Overview *overview);
bool overview_turn_wheel(Overview *overview, const Input *input); /* false for other input */
bool overview_close_banner(void *overview);
/* Returns true once in OVERVIEW_RELOAD_MS, to reread a folder to which results are still added. */
bool overview_is_reload_due(Overview *overview);
size_t overview_results_size(const char *folder);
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

/* The screen of a drill, in drill.c. */
[[nodiscard]] bool drill_open(DrillScreen *board, const char *folder, Error *err);
/* Simulates a slice of the run on the stage. Returns whether more remains. */
bool drill_advance_stage(Overview *overview);
#define DRILL_REPAIRED "repaired" /* the folder of the repaired twin, inside the first */
/* Starts the drill of the repaired twin. A page has its own version, which refuses. */
[[nodiscard]] bool drill_repair(DrillScreen *board, const char *folder, Error *err);

/* The screen of `slotscope odds`, in curve.c. */
[[nodiscard]] bool curve_read(Curve *curve, const char *folder, Error *err);
/* Opens the run just before the selected jump (a sudden change of probability) in the curve of `slotscope odds`. With
 * `without`, also shows a branch that omits the fault that caused the jump. */
App *curve_open_run(const Overview *overview, bool without, Error *err);

#endif
