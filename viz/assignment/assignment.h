/* assignment.h -- An Assignment grades a program with a scenario that calls `ask` (docs/guide/client-assignment.md). It
 * serves `slotscope serve` with and without a window: the caller runs the scenario and the gateway. */
#ifndef ASSIGNMENT_ASSIGNMENT_H
#define ASSIGNMENT_ASSIGNMENT_H

#include "lua/host/script.h"
#include "sim/gateway/control.h"
#include "viz/os/output.h"

typedef struct AssignmentConfig {
    const char *const *command; /* the program and its arguments */
    uint32_t command_count;
    const char *host; /* the address or name at which the program reaches the nodes */
    FILE *out;        /* for the verdicts */
    uint32_t width;
    bool has_colour;
    bool is_watched; /* a window shows the run, so each request waits until it can be followed */
} AssignmentConfig;

typedef struct Assignment Assignment;

/* Whether the scenario in this file calls `ask`. A file that cannot be read does not. */
bool assignment_is_scenario(const char *path);

/* Forks the program's process, which starts at the first request. As for launch_prepare, call it early. Returns NULL
 * and sets *err on failure. The strings of `config` are borrowed. */
Assignment *assignment_create(const AssignmentConfig *config, Error *err);
void assignment_destroy(Assignment *self); /* NULL is allowed */

/* Moves a request or an answer, and prints new verdicts. Call it after each turn of the gateway. Returns false
 * and sets *problem if the program cannot be started, so that there is nothing to grade. */
[[nodiscard]] bool assignment_turn(Assignment *self, Script *script, Error *problem);
/* Ends the program's processes, prints the last verdict, and returns the exit status. `problem` says why the scenario
 * did not reach its end; it is "" if it did. */
int assignment_finish(Assignment *self, Script *script, const char *problem);
/* Appends the verdicts as a JUnit document. Call it after assignment_finish. */
void assignment_write_junit(const Assignment *self, Text *out);

/* Refuses each SLOTSCOPE command, since the program must not repair the faults that test it. */
ControlObey assignment_refuse_control;

#endif
