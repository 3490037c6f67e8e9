/* tabs.h -- This module drives the side panel's tabs Messages, Events, Why and Log. They search the trace or replay
 * the run, so their work is spread over frames here; viz/panels/dock only draws them. */
#ifndef APP_TABS_H
#define APP_TABS_H

#include "viz/app/play.h"
#include "viz/panels/dock/tabs.h"
#include "viz/sdl/input.h"

typedef struct Why Why;             /* the state of the Why? tab (tab_why.c) */
typedef struct LogReplay LogReplay; /* the replay that produces the Log tab (tab_log.c) */

typedef struct Tabs {
    TabsUi ui;
    HostList searched; /* the hosts whose messages the Sequence tab last searched for */
    EditLine filtered; /* the filter text of the last search of the Events tab */
    /* The record last clicked in the Events list, which does not scroll while that record is shown; 0 if none. */
    uint64_t clicked;
    /* A later state of the cluster, for the Events list to name nodes added after the shown time; NULL until needed. */
    TraceState *names;
    Why *why;       /* the state of the Why? tab; NULL before the first diagnosis */
    LogReplay *log; /* the replay that produces server logs; NULL until a log is shown */
} Tabs;

void tabs_frame(App *app);          /* continues the search or replay of the visible tab */
bool tabs_are_busy(const App *app); /* a search or replay needs more frames to finish */
void tabs_forget_run(App *app);
bool tabs_is_shown(const App *app, DockTab tab);
/* Returns the last record that the tabs may show. They show nothing past an unanswered question, to hide its answer. */
uint64_t tabs_last_record(const App *app);
bool tabs_act(App *app, Hit hit); /* returns false unless the action is one of the side panel */
void tabs_turn_wheel(App *app, int notches);

/* The Sequence tab, in tab_sequence.c. */
void tab_sequence_frame(App *app);
void tab_sequence_toggle(App *app, HostId host); /* selects or deselects the host */
void tab_sequence_step(App *app, int direction);

/* The Events tab, in tab_events.c. */
void tab_events_frame(App *app);
void tab_events_choose(App *app, uint64_t seq);
void tab_events_scroll(App *app, int rows);
void tab_events_follow(App *app); /* toggles whether the list scrolls along with playback */
bool tab_events_input(App *app,
                      const Input *input); /* edits the filter; false if it has no focus */

/* The Log tab, in tab_log.c. */
void tab_log_frame(App *app);
void tab_log_forget(App *app);

/* The Why? tab, which shows a diagnosis, in tab_why.c. */
void tab_why_scope(App *app, uint64_t *hosts); /* fills in the nodes that the diagnosis covers */
bool tab_why_has_work(const App *app);
void tab_why_work(App *app); /* makes a diagnosis, or tests the repairs that it suggests */
void tab_why_turn(App *app, const Wall *wall); /* diagnoses or tests repairs, at a limited rate */
void tab_why_test(App *app); /* pauses playback, and requests a test of the suggested repairs */
void tab_why_forget(App *app);

#endif
