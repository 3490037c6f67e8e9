/* lab_standby.h -- A LabStandby is a second run of a lab, replayed up to the moment at which the previous goal was met.
 * The replay happens while the learner reads and types, so "Restart goal" only has to swap the two runs. */
#ifndef APP_LAB_STANDBY_H
#define APP_LAB_STANDBY_H

#include "viz/app/app.h"

typedef struct LabStandby {
    Source source; /* the second run of the lab; not opened until lab_standby_work */
    Model model;
    RunIndex index;
    SimTime until;
    uint32_t actions; /* the number of user actions to replay */
} LabStandby;

/* Sets where the replay stops: when a goal was met at `met_at`, or before the first goal for SIM_TIME_NEVER. */
void lab_standby_aim(LabStandby *standby, const Source *original, SimTime met_at);
bool lab_standby_is_ready(const LabStandby *standby);
/* Advances the second run of the lab by one frame's worth of work. Returns false and sets *err if that fails. */
[[nodiscard]] bool lab_standby_work(LabStandby *standby, const Source *original, Error *err);
void lab_standby_take(LabStandby *standby, App *app); /* replaces the App's run by the replay */
void lab_standby_close(LabStandby *standby);

#endif
