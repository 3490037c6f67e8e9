/* drill_run.h -- A DrillRun watches one run of a drill. It decides how long the run must go on after its failure, and
 * then judges it. The scenario's side only injects the failure and waits (lua/api/drill.lua). */
#ifndef ANALYSIS_DRILL_RUN_H
#define ANALYSIS_DRILL_RUN_H

#include "sim/analysis/sweep/results.h"
#include "sim/world/sim.h"

typedef struct DrillRun DrillRun;

/* Returns a watcher of the cluster whose nodes are in the bit set `members`. It borrows the simulator. */
DrillRun *drill_run_create(Sim *sim, const uint64_t *members);
void drill_run_destroy(DrillRun *self); /* accepts nullptr */
/* Reads the new records. The other functions do so too; this lets the forks of a run share that work. */
void drill_run_read(DrillRun *self);

typedef enum DrillMode : uint8_t { DRILL_AFTER, DRILL_DURING, DRILL_DURING_UNDISTURBED } DrillMode;

/* Begins the part of the run that is judged: just before the failure, or with the first operation. */
void drill_run_begin(DrillRun *self, DrillMode mode);
/* Notes that the setting `fault`, such as "n1 at 2.5s", takes effect now. */
void drill_run_disturb(DrillRun *self, const char *fault);
/* Notes that all nodes have shut down. The time that they took to save follows from an assumed disk speed. */
void drill_run_note_stop(DrillRun *self);
/* Notes the setting `fault` with which another run is to test a part, such as "source". */
void drill_run_choose(DrillRun *self, const char *part, const char *fault);

/* Returns whether waiting longer would not change the result. Call it about twice a second. `is_busy`: the injection of
 * the failure, or an operation, has not ended. */
bool drill_run_is_decided(DrillRun *self, bool is_busy);
/* Judges the run. Returns whether the cluster has survived, and otherwise appends how it has not. */
bool drill_run_conclude(DrillRun *self, Text *harm);

/* Returns when an operation that began by the time `begun_by` has last made progress, or 0. */
SimTime drill_run_progress(DrillRun *self, SimTime begun_by);
/* Returns how the run has moved slots so far, as in DrillCluster.method. */
const char *drill_run_method(DrillRun *self);
/* Appends the JSON result line of a run that has ended. If `self` is nullptr or was not concluded, it has no result. */
void drill_run_write(DrillRun *self, const SweepGroup *group, uint64_t seed, Text *line);

#endif
