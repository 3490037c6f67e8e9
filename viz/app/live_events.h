/* live_events.h -- This module explains two events of a live run that change the figure but are not faults, so that the
 * diagnosis does not name them: a restart that loses keys, and a replica migration. */
#ifndef APP_LIVE_EVENTS_H
#define APP_LIVE_EVENTS_H

#include "viz/app/live.h"

/* Shows a message if a restart lost keys or a replica migrated after record `after`. It replaces the last message. */
void live_report_events(App *app, uint64_t after);

#endif
