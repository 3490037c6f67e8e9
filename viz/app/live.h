/* live.h -- This module runs the live screen, on which the user injects faults into a cluster that runs in real time.
 * It serves free play, and a lesson that the user has paused to try a fault (docs/howto/free-play.md).
 *
 * A lesson runs ahead of the beat that is shown. Pausing therefore replays it up to that moment, and the replay becomes
 * the run of the App. The lesson's own run is set aside until the user returns to it. */
#ifndef APP_LIVE_H
#define APP_LIVE_H

#include "viz/app/source.h"
#include "viz/screens/live/menu.h"
#include "viz/sdl/input.h"

#define FREE_PLAY_FILE   "free-play.lua"
#define EMPTY_NODES_FILE "empty-nodes.lua" /* this scenario also opens as free play */
#define EVENT_HOSTS_MAX  3u

typedef struct App App;             /* viz/app/app.h */
typedef struct LessonRun LessonRun; /* live.c */

typedef struct LiveCommand {
    LiveAction action; /* 0 if there is no command */
    HostId host;       /* the selected host */
    uint32_t argument;
} LiveCommand;

typedef struct LivePlayer {
    LiveScreen screen;
    NodeMenu menu;
    bool is_open;      /* the App has the live run, on this screen or in the dashboard */
    LessonRun *lesson; /* the lesson's run, while it is set aside; NULL without a lesson */

    Source replay;       /* the replay of the lesson; it has no script until a node is selected */
    LiveCommand pending; /* the command that waits for the replay to finish */
    Error problem;       /* the reason if the lesson cannot be replayed */

    uint64_t findings;     /* a hash of the diagnosis, without its times */
    uint32_t stable_ms;    /* the wall time since `findings` last changed */
    uint32_t diagnosed_ms; /* the wall time since the last diagnosis */
    /* The numbers of script warnings and of user actions that have already been reported. */
    uint32_t warning_count, change_count;
    LiveAction last_action; /* if the user repeats this action, the message names all its hosts */
    HostId last_hosts[EVENT_HOSTS_MAX];
    uint32_t last_count;
} LivePlayer;

bool live_is_free_play(const char *scenario); /* takes the name without folder and extension */
/* Opens the live screen if the run is that of free play. `is_shown` is false for the dashboard. */
bool live_open_free_play(App *app, bool is_shown);
void live_open_present(App *app); /* starts free play at the end of any live run */
/* Whether the lesson or walkthrough can be paused at the frame that it shows. A turn has its own controls. */
bool live_can_pause(const App *app);
/* Carries out a command. In a beat it pauses the lesson first, which may take several turns. */
void live_command(App *app, LiveCommand command);
/* Replays one more slice of the lesson. Returns false when the replay is just before the shown frame, or has failed. */
bool live_prepare(App *app);
/* Discards the live run, and shows the lesson as it was. */
void live_return(App *app);
void live_toggle_dashboard(App *app);
void live_close(App *app);

/* Draws the live screen and returns true. Returns false if the caller must draw the lesson instead. */
bool live_frame(App *app);
void live_add_menu(App *app); /* draws the node menu over the live screen or the lesson */
/* Whether the live screen or a menu is open, or the lesson is being paused. The beat waits then. */
bool live_is_active(const App *app);
void live_pass_time(App *app, uint32_t wall_ms);
bool live_is_busy(App *app);
/* Sets `hosts` to the set of hosts that the user can select. */
void live_hosts(App *app, uint64_t *hosts);
const Diagram *live_still(const App *app); /* the figure of the live screen or of the lesson */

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
bool live_has_terminal(const App *app);   /* does the current screen show the terminal? */
void live_bind_terminal(App *app);        /* call before a frame */
void live_add_terminal(App *app);         /* call after a frame: draws the terminal */
void live_open_terminal(App *app);        /* during a beat, this pauses the lesson */
void live_connect(App *app, HostId host); /* starts redis-cli for this host in the terminal */
bool live_action_opens_terminal(LiveAction action);

/* live_input.c: both return false if the lesson must handle the input. */
bool live_activate(App *app, Hit hit);
bool live_input(App *app, const Input *input);

#endif
