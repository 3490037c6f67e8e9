/* run.h -- This module plays a run on the run screen, and carries out what the user does to it.
 *
 * A scripted run is simulated and read a little ahead of the moment that is shown, between frames, and is played as a
 * sequence of episodes. An endless run, such as free play, is simulated only while its present is shown. In both, a
 * change in the past first replays the run up to that moment. */
#ifndef APP_RUN_H
#define APP_RUN_H

#include "viz/app/play.h"
#include "viz/app/source.h"
#include "viz/screens/run/screen.h"

#define RUN_STEP_MS_MIN                                                                            \
    4000U /* the least wall time for a step of a scripted run, at the speed Auto */
/* At a usual speed, an action of the user takes effect at a multiple of this time. */
#define RUN_ACTION_GRAIN ((SimSpan)100 * SIM_MS)
#define RUN_SEEK_RECORDS 50000U /* the records that a seek applies to the model per frame */

/* The target of a seek that takes several frames, after a drag on the time bar or a request to play a step. */
typedef struct SeekTarget {
    bool is_set;
    uint32_t step;
    Moment moment;
} SeekTarget;

#define UNDO_TO_BACKUP                                                                             \
    1 /* the argument of RUN_UNDO that returns to the previous run of free play */

typedef struct RunCommand {
    ViewAction action; /* 0 if there is no command */
    HostId host;       /* the selected host */
    int64_t argument;
} RunCommand;

/* What an action in the past, or a new version of the file, has replaced, so that Undo can restore it. */
typedef struct ReplacedRun {
    Source source; /* a copy that has not begun, with all of the user's actions */
    SimTime at, end;
    uint32_t kept; /* the number of the user's actions before the one that replaced it */
    bool is_reloaded;
} ReplacedRun;
typedef ARRAY_OF(ReplacedRun) ReplacedRuns;

typedef enum Gesture { GESTURE_NONE, GESTURE_SCRUB, GESTURE_CUT, GESTURE_SLOTS } Gesture;

/* How the user confirms that unsaved actions may be discarded. */
typedef enum LeaveWarning { LEAVE_UNWARNED, LEAVE_BY_ESCAPE, LEAVE_BY_REPEAT } LeaveWarning;

/* The virtual time that playback has covered in some frames, and the wall time of those that covered too little. */
typedef struct SpeedSample {
    SimSpan played;
    uint32_t wall_ms, lagging_ms;
} SpeedSample;

typedef struct RunPlayer {
    RunScreen screen;
    struct EndTrials *trials;   /* NULL until the end card is shown */
    struct NextStep *next_step; /* NULL unless a migration needs a repair */
    Stretch repairing;          /* when the last repair that it offered is carried out */
    uint32_t actions_before_repair;
    struct Requests *requests; /* NULL until a request is shown */

    Moment read;          /* the trace has been divided into episodes up to this moment */
    bool has_ended;       /* the episodes have been read up to the end of the run */
    bool opens_free_play; /* the run becomes endless when its script has ended */
    Moment origin;        /* where free play begins; the time bar leaves out the setup before it */
    bool may_be_lesson;   /* a trace is shown before it has been read, so beats may yet be found */

    uint32_t wanted;  /* the step to show once it is simulated, from 1; 0 if none */
    bool wants_final; /* show the requested step only once the whole run is simulated */
    bool is_seeking;  /* the requested step is simulated, and the model is seeking to it */
    bool wants_time;  /* show wanted_time once it is simulated */
    SimTime wanted_time;
    uint32_t held_ms;       /* how long the current moment has been shown during playback */
    uint64_t episode_begin; /* the first record of the episode that is shown */
    uint32_t slowed_ms;     /* how long playback has been slowed for decisive messages since */
    SpeedSample sample;
    LeaveWarning leave_warning; /* if the message is a warning about unsaved actions */
    uint32_t event_ms;          /* how long the message about the user's action has been shown */
    uint32_t undrawn_ms;        /* the wall time of work since a frame was last asked for */
    bool has_jumped;            /* the view has jumped, so the next frame is not animated */
    SeekTarget target;
    Gesture gesture;
    int level_slots;     /* how many slots a drag has covered at the height at which it began */
    DockTab details_tab; /* the tab that Details showed last */
    /* The terminal was opened because the script uses it; that happens only once. */
    bool has_opened_terminal;
    Moment resume; /* where to return after showing the migration of one slot; zero to stay */

    RunCommand pending;    /* a user's command, held until the run is replayed up to its time */
    SlotWalk pending_walk; /* the close-up in which it was given; its count is 0 if none */
    SimTime pending_at;
    uint32_t pending_ms; /* how long it has waited */
    bool has_killed;     /* it has killed its node, and waits until the keys are freed */
    /* The Lua of a pending command that a replay would discard, with a NUL after each line, and its shell commands. */
    Text lines, shell_lines;
    Command message_fault;
    uint64_t faulted_message; /* the MSG_SENT record of its message, which stays selected */
    ReplacedRuns replaced;
    bool undoes_reload;     /* the pending Undo returns to an earlier version of the file */
    uint32_t replayed;      /* the number of earlier user actions that have been replayed */
    uint32_t warning_count; /* the number of the script's warnings that have been reported */
    SimTime run_until; /* simulate at least up to here, so that the effects of a change are seen */
} RunPlayer;

/* The run screen, and its variant for a goal of a lab. Their keys and clicks are in run_input.c and lab_input.c. */
extern const ScreenKind run_screen_kind, lab_screen_kind;

void run_open(App *app); /* shows the run screen at the model's moment */
/* Makes the run endless, and shows its present. */
void run_continue(App *app);
void run_close(App *app);
bool run_is_shown(const App *app); /* also true in a lab */
void run_frame(App *app);
/* Shows a message below the figure for some seconds. `format` has markup. */
void run_notify(App *app, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Shows the still picture of a step (the last one if there are fewer), and pauses. A step that is far away or not yet
 * simulated is shown in a later frame. Episodes merge as a run proceeds, which renumbers the steps; so for a number
 * that the user gave, set `is_final` to wait for the end of the run. */
void run_go_to(App *app, uint32_t step, bool is_final);
uint32_t run_step(const App *app);           /* the step that is shown or being sought */
void run_play_step(App *app, uint32_t step); /* plays the step from its beginning */
void run_seek(App *app, SimTime time);       /* jumps to `time`, or as far as the run is known */
void run_seek_record(App *app, uint64_t seq);
/* Jumps to `time` for a drag on the time bar. A long seek is spread over several frames. */
void run_scrub(App *app, SimTime time);
/* If the end card is shown, shows the cluster at the last moment instead, and pauses. */
void run_leave_end_card(App *app);
/* Simulates up to `time` over the next frames, showing the progress, and then jumps there. */
void run_reach(App *app, SimTime time);
/* Does the same, but stops at the end of the script if that comes first. */
void run_return_to(App *app, SimTime time);
void run_follow(App *app, uint16_t slot);
/* Finds the latest migration of the slot that has begun by the end of the episode that is shown. */
bool run_find_move(const App *app, uint16_t slot, SlotWalk *walk);
/* Shows a step of the followed slot. Beyond its last one, returns to where the user was. */
void run_follow_step(App *app, uint32_t step);
/* If the user's action in the close-up of this slot has crashed its source or target, shows that step of it. */
void run_follow_crash(App *app, const SlotWalk *walk);
void run_stop_following(App *app);
bool run_is_at_present(const App *app); /* the latest simulated moment is shown */
/* Advances playback by `wall_ms`, then simulates ahead in the spare time of `wall`; if `wall` is NULL, only briefly. */
void run_pass_time(App *app, uint32_t wall_ms, const Wall *wall);
bool run_is_busy(const App *app);

/* The pace of playback, in run_pace.c. */
/* Returns the speed that the user has chosen, or else the one of the script's last `pace`; 0 if there is neither. */
double run_fixed_speed(const App *app);
double run_usual_speed(
    const App *app); /* of the present step, apart from slow motion for decisive messages */
/* Returns the part of `span` by which playback may advance from `now` in `wall_ms`, so that decisive messages can be
 * followed. */
SimSpan run_slowed_span(const App *app, SimTime now, SimSpan span, uint32_t wall_ms);
/* Returns the wall time that the caption still needs to be read; 0 at a speed that the user or the script has set. */
uint32_t run_unread_ms(const App *app);
/* Returns the part of `span` by which playback may advance from `now` in `wall_ms`, so that the caption of `step` is
 * read before the step or its cause ends. It never stops the clock. */
SimSpan run_reading_span(const App *app, uint32_t step, SimTime now, SimSpan span,
                         uint32_t wall_ms);
/* Whether a slot has moved just before the moment that is shown. */
bool run_is_moving_slots(const App *app);
/* Returns how far an endless run must be simulated, so that playback can slow down in time for its caption; or 0. */
SimTime run_foresight(const App *app);
void run_time_caption(App *app, uint32_t wall_ms); /* counts how long the caption has stood */
/* Adds a frame to the measurement of whether the machine keeps up with playback. */
void run_measure_speed(App *app, SimSpan wanted, SimSpan played, uint32_t wall_ms);
void run_bind_protocol(App *app); /* sets how the next frame draws messages, to match the pace */

/* Simulating the run and dividing it into episodes, in run_ahead.c. */
void run_forget(App *app);
void run_read_to(App *app, Moment moment); /* finds the episodes up to `moment` */
void run_complete(App *app);               /* simulates to the end, and finds all episodes */
/* Whether the trace has more records at time 0 than have been read. A ready cluster of 2,000 nodes has millions. */
bool run_has_long_start(const App *app);
/* Simulates the start of the run (time 0). If that is too much work, sets `is_loading` and continues later. */
void run_begin(App *app);
/* Whether an endless run must be simulated ahead, to find the outcome of a crash in the close-up. */
bool run_awaits_outcome(const App *app);
bool run_can_simulate(const App *app);
bool run_has_work(const App *app);
void run_work(App *app, const Wall *wall);

/* Changing the run, in run_changes.c. */
/* Carries out a user's command, or RUN_UNDO, at the shown moment. The replay up to there may take many frames. */
void run_command(App *app, RunCommand command);
/* Returns when an action that the user makes at `time` takes effect: a little later, at a round time. */
SimTime run_action_time(const App *app, SimTime time);
void run_carry_out(App *app); /* call when the replay has reached the pending command */
void run_forget_replaced(App *app);
bool run_keep_for_undo(App *app); /* call before a new version of the file replaces the run */
bool run_can_undo(const App *app);
bool run_follows_reload(const App *app); /* Undo would restore the actions from before a reload */

/* The actions on the cluster, in run_actions.c. */
/* Keeps what the command needs of the present state, such as a repair. False, with a message, if it is impossible. */
bool run_prepare(App *app, RunCommand *command, SimTime *time);
/* Would the command fail now, because slots would move to a node that is still joining the cluster? */
bool run_must_wait(const App *app, RunCommand command);
/* Performs the action at the end of the run. If it returns false, call it again when the source is not suspended. */
bool run_act(App *app, RunCommand command);
/* Shows a message if an operation, such as redis-cli --cluster, has failed since the last call. */
void run_report_warnings(App *app);

/* Input, in run_input.c and run_gestures.c. */
extern const Binding fault_keys[], select_keys[], panel_keys[], presenter_keys[];
void run_perform(App *app, Hit hit); /* performs the action of a key or click of the run screen */
void run_show_panel(App *app, DockTab tab);
bool run_use_mouse(App *app, const Input *input); /* handles hovering, dragging and the wheel */
void run_click_figure(App *app, Point in_window); /* tries a request, or zooms in */
void run_screen_draw(void *app,
                     Shell *shell); /* these three are those of both kinds of run screen */
bool run_screen_input(void *app, Shell *shell, const Input *input);
bool run_screen_back(void *app);

/* The buttons of the script panel, and its field for a file name, in script_input.c. */
bool script_input_act(App *app, Hit hit);
/* Says where a new scenario lies, and shows its script. `problem` is a further sentence, or "". */
void script_input_introduce(App *app, const char *problem);
/* Shows or cancels the warning about unsaved actions. Returns false if Esc may leave the screen. */
bool script_input_takes_escape(App *app);
bool script_input_may_leave(void *app); /* the ScreenKind.may_leave of the run screen */
bool script_input_type(App *app, const Input *input);

#endif
