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

typedef struct App App;             /* the state of the view for one run (app.h) */
typedef struct LessonRun LessonRun; /* a lesson's own run, kept while the user experiments */

typedef struct LiveCommand {
    LiveAction action; /* 0 if there is no command */
    HostId host;       /* the selected host */
    uint32_t argument;
} LiveCommand;

typedef struct LivePlayer {
    LiveScreen screen;
    NodeMenu menu;
    bool is_open;      /* the user is experimenting, on the live screen or in the dashboard */
    LessonRun *lesson; /* the lesson's run, while it is set aside; NULL without a lesson */

    Source replay;       /* reruns the lesson up to the shown frame once a node is selected */
    LiveCommand pending; /* the user's command, held until the lesson has been paused */
    Error problem;       /* the reason if the lesson cannot be replayed */

    uint64_t findings;     /* a hash of the diagnosis, without its times */
    uint32_t stable_ms;    /* the wall time since the diagnosis last changed */
    uint32_t diagnosed_ms; /* the wall time since the last diagnosis */
    /* The numbers of script warnings and of user actions that have already been reported. */
    uint32_t warning_count, change_count;
    LiveAction last_action; /* if the user repeats it, one message names all affected hosts */
    HostId last_hosts[EVENT_HOSTS_MAX];
    uint32_t last_count;
} LivePlayer;

bool live_is_free_play(const char *scenario); /* `scenario` has no folder or extension */
/* If the scenario is one for free play, starts that and returns true. With `is_shown` false, it shows the dashboard. */
bool live_open_free_play(App *app, bool is_shown);
void live_open_present(App *app); /* starts free play at the end of any live run */
/* Whether the user can now interrupt the lesson or walkthrough to inject a fault; never during a learner's task. */
bool live_can_pause(const App *app);
/* Carries out the user's command. During a beat it first pauses the lesson, which may take several frames. */
void live_command(App *app, LiveCommand command);
/* Before the user can act in a lesson, it must be replayed up to the frame on screen. This advances that replay a
 * little, and returns false when it is ready or has failed. */
bool live_prepare(App *app);
/* Discards the run in which the user has experimented, and shows the lesson as it was. */
void live_return(App *app);
void live_toggle_dashboard(App *app);
void live_close(App *app);

/* Draws the live screen and returns true. Returns false if the caller must draw the lesson instead. */
bool live_frame(App *app);
void live_add_menu(App *app); /* draws the node menu over the live screen or the lesson */
/* Whether the live screen or a node's menu is open, or the lesson is being paused. The beat's animation then stops. */
bool live_is_active(const App *app);
void live_pass_time(App *app, uint32_t wall_ms);
bool live_is_busy(App *app);
/* Sets `hosts` to the set of hosts that the user can select. */
void live_hosts(App *app, uint64_t *hosts);
const Diagram *live_still(const App *app); /* the figure of the live screen or of the lesson */

void live_scope(App *app, uint64_t *hosts); /* fills in the hosts that the diagnosis covers */
/* Returns the events that a branch for the outlook may simulate between two frames; 0 if the run allows none. */
uint64_t live_branch_budget(const App *app);
void live_diagnose(App *app);
bool live_needs_repairs(const LiveScreen *screen);
void live_update_diagnosis(App *app, uint32_t wall_ms, bool is_in_transition);

/* Performs the user's action, such as a crash or a failover, on the running cluster. */
void live_act(App *app, LiveCommand command);
/* Shows a message if an operation, such as redis-cli --cluster, has failed since the last call. */
void live_report_warnings(App *app);

/* The next functions manage the terminal beside the figure, on the live screen and in a walkthrough. */
bool live_has_terminal(const App *app); /* does the current screen show the terminal? */
void live_bind_terminal(App *app);      /* gives the screen its terminal; call before a frame */
void live_add_terminal(App *app);       /* call after a frame: draws the terminal */
void live_open_terminal(App *app); /* opens the terminal; during a beat, it pauses the lesson */
void live_connect(App *app, HostId host); /* starts redis-cli for this host in the terminal */
bool live_action_opens_terminal(LiveAction action);

/* The next two handle a click and any input on the live screen. They return false if the lesson must handle it. */
bool live_activate(App *app, Hit hit);
bool live_input(App *app, const Input *input);

#endif
