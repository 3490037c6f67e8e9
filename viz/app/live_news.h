/* live_news.h -- events of the live run that change the figure but are no fault, so that the
 * diagnosis does not name them: a restart that loses keys, and a replica migration. */
#ifndef APP_LIVE_NEWS_H
#define APP_LIVE_NEWS_H

#include "viz/app/live.h"

/* Replaces the text about the user's last action if there is such an event after record `after`. */
void live_report_news(App *app, uint64_t after);

#endif
