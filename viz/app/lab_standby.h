/* lab_standby.h -- a second run of a lab, which follows the first up to the moment at which the previous goal was met.
 * It is replayed while the learner reads and types, so Restart goal only has to exchange the two. */
#ifndef APP_LAB_STANDBY_H
#define APP_LAB_STANDBY_H

#include "viz/app/app.h"

typedef struct LabStandby {
    Source source; /* without a script until the first work */
    Model model;
    RunIndex index;
    SimTime until;
    uint32_t actions; /* of the user, up to there */
} LabStandby;

/* Sets where it stops: at a `met` record of this time, or with SIM_TIME_NEVER before the first goal. */
void lab_standby_aim(LabStandby *standby, const Source *original, SimTime met_at);
bool lab_standby_is_ready(const LabStandby *standby);
bool lab_standby_work(LabStandby *standby, const Source *original,
                      Error *err);                    /* one turn's share */
void lab_standby_take(LabStandby *standby, App *app); /* it becomes the run of the App */
void lab_standby_close(LabStandby *standby);

#endif
