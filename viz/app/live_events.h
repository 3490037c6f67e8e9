/* live_events.h -- This module explains two events of a live run that change the figure but are not faults, so that the
 * diagnosis does not name them: a restart that loses keys, and a replica migration. */
#ifndef APP_LIVE_EVENTS_H
#define APP_LIVE_EVENTS_H

#include "viz/app/live.h"

/* Reports a lossy restart or replica migration after record `after`, replacing the message about the last action. */
void live_report_events(App *app, uint64_t after);

#endif
