/* live_news.h -- This module explains two events of a live run that change the figure but are not faults, so that the
 * diagnosis does not name them: a restart that loses keys, and a replica migration. */
#ifndef APP_LIVE_NEWS_H
#define APP_LIVE_NEWS_H

#include "viz/app/live.h"

/* If one of these events occurred after record `after`, reports it in place of the message about the last user
 * action. */
void live_report_news(App *app, uint64_t after);

#endif
