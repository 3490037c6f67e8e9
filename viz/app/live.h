/* live.h -- a lesson that is paused by a fault by hand, and free play (docs/howto/free-play.md).
 *
 * A lesson runs ahead of the beat that is shown. Pausing therefore replays it up to that moment,
 * and the replay becomes the run of the App. The lesson's own run is set aside until the user
 * returns to it.
 *
 *   live.c            the runs and time
 *   live_diagnosis.c  the diagnosis and its repairs
 *   live_actions.c    what the user can do to the cluster
 *   live_input.c      keys and mouse, also in a beat */
#ifndef APP_LIVE_H
#define APP_LIVE_H

#include "viz/app/source.h"
#include "viz/screens/live/menu.h"
#include "viz/sdl/input.h"

#define FREE_PLAY_FILE   "free-play.lua"
#define EMPTY_NODES_FILE "empty-nodes.lua" /* also free play */
#define EVENT_HOSTS_MAX  3u

typedef struct App App;             /* viz/app/app.h */
typedef struct LessonRun LessonRun; /* live.c */

typedef struct LiveCommand {
    LiveAction action; /* 0: none */
    HostId host;       /* that was selected */
    uint32_t argument;
} LiveCommand;

typedef struct LivePlayer {
    LiveScreen screen;
    NodeMenu menu;
    bool is_open;      /* the App has the live run, on this screen or in the dashboard */
    LessonRun *lesson; /* NULL in free play without a lesson */

    Source replay;       /* of the lesson; it has no script until a node is selected */
    LiveCommand pending; /* waits for the replay */
    Error problem;       /* why there is no replay */

    uint64_t findings;                    /* a hash of the diagnosis, without its times */
    uint32_t stable_ms;                   /* of wall time since that has changed */
    uint32_t diagnosed_ms;                /* and since the last diagnosis */
    uint32_t warning_count, change_count; /* that the text has reported */
    LiveAction last_action;               /* the text names all hosts of a repeated one */
    HostId last_hosts[EVENT_HOSTS_MAX];
    uint32_t last_count;
} LivePlayer;

bool live_is_free_play(const char *scenario); /* by its name, without folder and ending */
/* Opens the live screen if the run is that of free play. `is_shown` is false for the dashboard. */
bool live_open_free_play(App *app, bool is_shown);
void live_open_present(App *app); /* free play from the present of any live run */
/* Whether the lesson or walkthrough can be paused at the frame that it shows. A turn has its own controls. */
bool live_can_pause(const App *app);
/* Carries out a command. In a beat it pauses the lesson first, which may take several turns. */
void live_command(App *app, LiveCommand command);
/* Replays one more slice of the lesson, up to just before its frame; false when it is there. */
bool live_prepare(App *app);
/* Discards the live run, and shows the lesson as it was. */
void live_return(App *app);
void live_toggle_dashboard(App *app);
void live_close(App *app);

/* Draws the live screen and returns true, or returns false for a frame of the lesson. */
bool live_frame(App *app);
void live_add_menu(App *app); /* to either frame */
/* Whether the live screen or a menu is open, or the lesson is being paused. The beat waits then. */
bool live_is_active(const App *app);
void live_pass_time(App *app, uint32_t wall_ms);
bool live_is_busy(App *app);
/* The hosts that can be selected. */
void live_hosts(App *app, uint64_t *hosts);
const Diagram *live_still(const App *app); /* of either screen */

/* live_diagnosis.c */
void live_scope(App *app, uint64_t *hosts); /* the nodes that are diagnosed together */
void live_diagnose(App *app);
bool live_needs_repairs(const LiveScreen *screen);
void live_update_diagnosis(App *app, uint32_t wall_ms, bool is_in_transition);

/* live_actions.c */
void live_act(App *app, LiveCommand command);
/* Reports an operation that has failed since the last call. */
void live_report_warnings(App *app);

/* live_terminal.c: the terminal beside the figure, also in a walkthrough. */
bool live_has_terminal(const App *app);   /* on the screen that is shown */
void live_bind_terminal(App *app);        /* before a frame */
void live_add_terminal(App *app);         /* after it */
void live_open_terminal(App *app);        /* in a beat, it pauses the lesson */
void live_connect(App *app, HostId host); /* starts redis-cli */
bool live_action_opens_terminal(LiveAction action);

/* live_input.c: both return false if it is the lesson's. */
bool live_activate(App *app, Hit hit);
bool live_input(App *app, const Input *input);

#endif
