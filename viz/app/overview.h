/* overview.h -- a folder of many runs (sweep, drill or odds) as one screen, from which a run is opened. */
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
    WISH_WITHOUT, /* two futures: as it was, and without the chosen fault */
    WISH_CLOSE
} OverviewWish;
typedef enum OverviewKind { OVERVIEW_SWEEP, OVERVIEW_DRILL, OVERVIEW_CURVE } OverviewKind;
typedef struct Overview {
    const char *folder;
    OverviewKind kind;
    SweepScreen cloud; /* of a sweep */
    DrillScreen board; /* of a drill */
    Curve curve;       /* of odds */
} Overview;
bool overview_is_folder(const char *path);
bool overview_open(Overview *overview, const char *folder, ThemeName theme, Error *err);
void overview_close(Overview *overview);
/* Draws it anew, in this size; borrowed until the next call. */
const DrawList *overview_frame(Overview *overview, float width, float height,
                               const TextMetrics *metrics);
ThemeName overview_theme(const Overview *overview);
bool *overview_dirty(Overview *overview);
/* What an event does, and what it asks for: the chosen run, its command, or the end. */
OverviewWish overview_input(Overview *overview, const Input *input);
/* Reads the folder again when a program at work has added to it. */
void overview_reload(Overview *overview);
/* The chosen run as a run of the app, at the moment that is worth a look; WISH_OPEN or WISH_WITHOUT. */
bool overview_open_run(const Overview *overview, OverviewWish wish, App *app, Error *err);
void overview_command(const Overview *overview, Text *out); /* that plays it */
/* For the two below: what a folder has; `size` is that of the results. */
bool overview_read(const char *folder, SweepPlan *plan, SweepResults *results, size_t *size,
                   Error *err);
char *overview_read_text(const char *folder, const char *name, Error *err); /* to be freed */

/* sweep.c */
bool sweep_open(SweepScreen *cloud, const char *folder, Error *err);
OverviewWish sweep_input(SweepScreen *cloud, const Input *input);
void sweep_reload(SweepScreen *cloud, const char *folder);

/* drill.c */
bool drill_open(DrillScreen *board, const char *folder, Error *err);
OverviewWish drill_input(DrillScreen *board, const Input *input);
void drill_reload(DrillScreen *board, const char *folder);
/* Starts the drill of the repaired twin, in a process of its own. */
bool drill_repair(DrillScreen *board, const char *folder, Error *err);

/* curve.c */
bool curve_read(Curve *curve, const char *folder, Error *err);
OverviewWish curve_input(Curve *curve, const char *folder, const Input *input);
/* The run at the chosen step; `without`: beside it the one that does not have the fault of that step. */
bool curve_open_run(const Curve *curve, const char *folder, bool without, App *app, Error *err);

#endif
