/* tabs.h -- This module drives the dock's tabs Sequence, Events, Why? and Log. They search the trace or replay the run,
 * so their work is spread over frames here; viz/panels/dock only draws them. */
#ifndef APP_TABS_H
#define APP_TABS_H

#include "viz/app/play.h"
#include "viz/panels/dock/tabs.h"
#include "viz/sdl/input.h"

typedef struct Why Why;             /* tab_why.c */
typedef struct LogReplay LogReplay; /* tab_log.c */

typedef struct Tabs {
    TabsUi ui;
    HostList searched; /* the hosts that ui.sequence.search was run for */
    EditLine filtered; /* the filter that ui.events.search was run with */
    /* The Events list does not scroll while the cursor is at this record; 0 if none. */
    uint64_t clicked;
    /* A later state, to name nodes defined after the cursor; NULL until needed. */
    TraceState *names;
    Why *why;       /* NULL before the first diagnosis */
    LogReplay *log; /* NULL until a log is shown */
} Tabs;

/* tabs.c */
void tabs_frame(App *app);          /* does a frame's share of the work of the tab that is shown */
bool tabs_are_busy(const App *app); /* more frames are needed, even in a pause */
void tabs_forget_run(App *app);
bool tabs_is_shown(const App *app, DockTab tab);
/* Returns the last record that the tabs may show. They show nothing past an unanswered question, to hide its answer. */
uint64_t tabs_last_record(const App *app);
void tabs_hits(App *app, HitList *hits); /* adds what can be clicked in the dock */
void tabs_click(App *app, Point at);
/* Scrolls the tab; direction 1 is later in time. Returns false if the tab has no scrolling of its own. */
bool tabs_wheel(App *app, int direction);

/* tab_sequence.c */
void tab_sequence_frame(App *app);
void tab_sequence_toggle(App *app, HostId host); /* selects or deselects the host */
void tab_sequence_step(App *app, int direction);

/* tab_events.c */
void tab_events_frame(App *app);
void tab_events_choose(App *app, uint64_t seq);
void tab_events_scroll(App *app, int rows);
void tab_events_follow(App *app); /* turns following on or off */
bool tab_events_has_focus(const App *app);
EditLine *tab_events_line(App *app);               /* the filter while it has the focus, or NULL */
bool tab_events_key(App *app, const Input *input); /* false if the filter has no focus */
bool tab_events_text(App *app, const char *chars);

/* tab_log.c */
void tab_log_frame(App *app);
void tab_log_forget(App *app);

/* tab_why.c */
bool tab_why_has_work(const App *app);
void tab_why_work(App *app); /* one step: a diagnosis, or the test of its repairs */
void tab_why_turn(App *app, const Wall *wall); /* calls tab_why_work when it is due */
void tab_why_test(App *app); /* pauses playback, and requests a test of the repairs */
void tab_why_forget(App *app);

#endif
