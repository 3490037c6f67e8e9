/* run_copy.h -- A RunCopy replays the commands of a run in a second simulator, without its script, and tries requests
 * there. Each call does only a little work, so that the window stays responsive. */
#ifndef RUN_RUN_COPY_H
#define RUN_RUN_COPY_H

#include "viz/app/source.h"
#include "viz/scene/request_path.h"

typedef struct RunCopy {
    Replay replay;
    bool has_begun, has_arrived;
    Moment wanted;
    uint32_t commands; /* that the run had when the replay began */
    SimImage *image;   /* of the moment, while a request has left it; else nullptr */
    RequestTrial *trial;
    bool has_view;
    Model model; /* this and the index are valid after run_copy_view */
    RunIndex index;
} RunCopy;

/* Returns true once the copy is at the moment. If the run cannot be replayed, its replay.sim is then nullptr. */
bool run_copy_reach(RunCopy *self, const Source *source, Moment moment);
int run_copy_percent(const RunCopy *self);
/* Sends a request from the moment that has been reached. It replaces an earlier one. */
void run_copy_send(RunCopy *self, const RequestPlan *plan);
const RequestPath *run_copy_advance(RunCopy *self); /* nullptr until the request has ended */
/* Takes the request back, so that the simulator is at the moment again. */
void run_copy_restore(RunCopy *self);
/* Moves the model and the index to a moment of the request. They are valid until it is taken back. */
void run_copy_view(RunCopy *self, Moment moment);
void run_copy_deinit(RunCopy *self);

#endif
