/* learner.h -- a learner for tests, who acts and reads as the view does: by lines of Lua, and from the trace. */
#ifndef LABS_LEARNER_H
#define LABS_LEARNER_H

#include "lua/host/lab.h"
#include "lua/classroom/work/work.h"

typedef enum LearnerPhase {
    LEARNER_PREPARING,
    LEARNER_WORKING,
    LEARNER_MET,
    LEARNER_FAILED,
    LEARNER_DONE
} LearnerPhase;

typedef struct Learner {
    Script *script;
    Error err;
    uint64_t seq; /* of the last record that was read */
    LearnerPhase phase;
    bool is_busy, wants_evidence, has_long_text;
    Text feedback;   /* or the reason of a failure */
    Text hint;       /* the first line of the third hint */
    Text output;     /* of the last line */
    WorkRecord work; /* only its entries */
    uint32_t goal;
    SimTime begun_at; /* of that goal */
} Learner;

/* Runs up to the first goal. */
void learner_open(Learner *learner, const char *path, const ScriptOptions *options);
void learner_close(Learner *learner);
/* Performs one step of a play (test_labs.c); false if its expectation is not met. */
bool learner_step(Learner *learner, const char *step);

#endif
