/* drill_outcome.h -- A DrillOutcome is the result of one run of a drill: what the drill's rule makes of the verdict on
 * that run. It travels as the member "outcome" of the run's line (docs/reference/results.md#drill). */
#ifndef ANALYSIS_DRILL_OUTCOME_H
#define ANALYSIS_DRILL_OUTCOME_H

#include "sim/analysis/drill/drill.h"
#include "sim/base/slice.h"

/* The ways in which a run can fail, as bit flags. */
enum : uint32_t {
    FAILS_DOWN = 1,      /* slots are unserved at the end */
    FAILS_OUTAGE = 2,    /* an outage has lasted longer than DRILL_OUTAGE_MAX */
    FAILS_LOSS = 4,      /* keys or acknowledged writes are missing */
    FAILS_EVICTION = 8,  /* clearly more keys were evicted than without the operation or failure */
    FAILS_OPERATION = 16 /* an operation has failed although no failure was injected into it */
};

typedef struct DrillCause {
    PlaceKind kind;
    char id[DRILL_ID_SIZE]; /* of the diagnosed cause, or what else selects the remedy; or "" */
    char nodes[2][24];
    uint32_t slot; /* SLOT_COUNT if none */
    char text[DRILL_TEXT_SIZE];
} DrillCause;

/* The numbers of an outcome; each has the same name in JSON. The counted keys and writes are those that are missing,
 * except for the last writes before a crash, and for what a repair brings back. */
/* clang-format off */
#define DRILL_NUMBERS(V) \
    V(unwritable_slots) V(vacant_slots) V(open_slots) V(longest_outage_s) V(counted_keys) V(counted_writes) \
    V(last_writes) V(evicted_keys) V(baseline_evictions) V(stopped_operations) V(operations_s) V(memory_percent)
/* clang-format on */

/* A zero-initialized DrillOutcome is that of a run without harm. */
typedef struct DrillOutcome {
    uint32_t fails_by;
#define NUMBER(name) double name;
    DRILL_NUMBERS(NUMBER)
#undef NUMBER
    bool has_evicted;
    ARRAY_OF(DrillCause) causes;  /* a run that fails has at least one */
    char model[IP_TEXT_SIZE + 8]; /* the played failure from which this one was inferred, or "" */

    /* The rest is for a drill during an operation. */
    DrillRepair repair;  /* the least harmful one */
    DrillRepair harmful; /* another one that works, but loses more keys */
    char fault[DRILL_FAULT_SIZE];
    bool is_undisturbed;
    char chosen[DRILL_KINDS][DRILL_FAULT_SIZE]; /* by the undisturbed run: `fault` for each part */
} DrillOutcome;

/* Reads the outcome in the parsed line of a run. Returns false if it has none; *outcome is then empty. */
bool outcome_read(DrillOutcome *outcome, const struct cJSON *line);
/* Adds the outcome to the JSON object `object`, which may have that of a verdict already. */
void outcome_write(const DrillOutcome *outcome, struct cJSON *object);
/* Adds a cause, unless the outcome has the same one. */
void outcome_add_cause(DrillOutcome *outcome, const DrillCause *cause);
void outcome_deinit(DrillOutcome *outcome);

/* Converts the reports in which releases up to 1.4 have stored an outcome (drill_stored.c). */
bool outcome_read_reports(DrillOutcome *outcome, const struct cJSON *line);

/* Copies as many whole characters as fit into a field of `size` bytes. */
void drill_copy_text(char *field, size_t size, Slice text);
#define DRILL_COPY(field, text) drill_copy_text(field, sizeof(field), slice_of(text))

#endif
