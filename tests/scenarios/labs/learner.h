/* learner.h -- A Learner plays a lab in tests. Like the window, it acts through lines of Lua and reads the trace. */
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
    Text feedback;   /* on the current goal, or why it was met or failed */
    Text hint;       /* the first line of the third hint */
    Text output;     /* of the last line typed in the terminal */
    WorkRecord work; /* the learner's actions and met goals; only `entries` is used */
    uint32_t goal;
    SimTime begun_at; /* when the current goal began */
} Learner;

/* Opens a lab, and runs it up to its first goal. */
void learner_open(Learner *learner, const char *path, const ScriptOptions *options);
void learner_close(Learner *learner);
/* Performs one line of a lab's test file (see test_labs.c). Returns false if its expectation is not met. */
bool learner_step(Learner *learner, const char *step);

#endif
