/* stages.h -- Stages turns the trace of an assignment into its verdicts, as text and as JUnit test cases.
 *
 * Each `step` of the scenario is a stage. It fails if one of its expectations fails, and is skipped if it has none. */
#ifndef ASSIGNMENT_STAGES_H
#define ASSIGNMENT_STAGES_H

#include "sim/analysis/export/junit.h"
#include "sim/base/array.h"
#include "sim/trace/trace.h"
#include "viz/text/printer.h"

/* All zero is the state before the first record. */
typedef struct Stages {
    uint64_t seq;    /* the last record that was read */
    SimTime said_at; /* when the scenario last described a situation with `say` */
    JunitSuite results;
    Text last_failed; /* the name of a stage */

    /* The stage that is running. */
    Text name, failures;
    SimTime begin;
    bool has_expectation;
} Stages;

/* Reads the new records, and prints the verdict of each stage that has ended. */
void stages_read(Stages *self, const Trace *trace, Printer *printer);
/* Ends the last stage. `problem` says why the scenario did not reach its end; it is "" if it did. */
void stages_finish(Stages *self, const Trace *trace, const char *problem, Printer *printer);
void stages_deinit(Stages *self);

typedef struct StageVerdict {
    Text name;    /* without its number */
    Text details; /* the lines about a failure */
    Text message; /* the first sentence of those */
    bool has_passed;
} StageVerdict;
typedef ARRAY_OF(StageVerdict) StageVerdicts;

/* Reads the verdicts that another process has printed. Returns false if there is none, or the scenario did not end. */
[[nodiscard]] bool stages_parse(const char *printed, StageVerdicts *verdicts);
void stage_verdicts_deinit(StageVerdicts *verdicts);

#endif
