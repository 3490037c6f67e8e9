/* screen.h -- A RunScreen shows a run: a header, the stage with the cluster's figure, a caption, the transport, and a
 * side panel. It serves scripted runs, traces, free play, paused lessons, labs and real clients.
 *
 * viz/app/run.c sets the moment that is shown. */
#ifndef RUN_SCREEN_H
#define RUN_SCREEN_H

#include "viz/screens/surface/surface.h"
#include "viz/screens/run/cut.h"
#include "viz/screens/run/live_figure.h"
#include "viz/screens/run/protocol/protocol.h"
#include "viz/screens/run/script_panel.h"
#include "viz/screens/run/steps.h"
#include "viz/ui/edit.h"

#define RUN_PHONE_AREA ((Rect){24, 46, 342, 424})

/* The most virtual time by which the picture of free play stays behind its simulation, to show something slowly. */
#define RUN_TRAIL_MAX ((SimSpan)200 * SIM_MS)

/* A second state of the cluster, which goes ahead of the picture to find when the caption's cause ends. */
typedef struct CauseSearch {
    TraceState state;
    SimTime holds_until; /* the cause holds at least until then; 0 before the search has begun */
    bool has_ended;      /* it ends just after that */
} CauseSearch;

/* The caption of the step that is shown. Playback slows down so that it can be read before its facts end. */
typedef struct StepCaption {
    Caption words;
    Moment begin;       /* of its episode */
    uint32_t shown_ms;  /* the wall time for which these words have been shown */
    bool is_playing;    /* the moment was reached by playback, and not by a jump or an action */
    bool omits_cause;   /* the cause is too brief to be read, so its sentence is left out */
    bool has_had_cause; /* a sentence of this step has given a cause */
    CauseSearch search;
} StepCaption;

/* The tab of the side panel that is a table or a figure, at a scale of its own. */
typedef struct PanelCanvas {
    Surface surface;
    Point size;
    Rect map;          /* the slot map, in the canvas's px; empty if another tab is shown */
    Transform to_grid; /* from the canvas's px to those of the screen's layout */
} PanelCanvas;

/* The request that the stage shows: that of the user, or that of a step of a migration. */
typedef struct ShownRequest {
    bool is_open; /* the user is trying one */
    bool is_write, is_typing;
    EditLine key;
    HostId client;
    bool can_follow, can_simulate; /* its slot has moved; its estimate can be replaced */
    int percent;                   /* how far the copy of the run is, or -1 if nothing is awaited */
    const RequestPath *path;       /* NULL while it is unknown */
    const KeyNames *keys;          /* those of the close-up, or NULL */
    /* The copy at the last attempt, if the cluster has changed by then; else NULL. */
    const MotionSource *later;
} ShownRequest;

/* The button that leads out of an interrupted migration. */
typedef struct OfferedStep {
    int action; /* a ViewAction, or 0 if there is none */
    int64_t argument;
    char label[160];
} OfferedStep;

typedef struct RunScreen {
    Surface *surface;
    const MotionSource *source;
    const UiState *ui;
    const struct LabScreen *lab; /* NULL unless a goal of a lab is shown */
    /* The run has no end, and is simulated only while the present is shown, as in free play. */
    bool is_endless;
    bool is_paused_lesson, is_paused_lab, has_next_lesson;
    FigureText title;
    const char *file_name;
    const char *notice; /* a message about the learner's stored work, or NULL */
    bool can_undo, has_acted;
    SimTime acted_at; /* the time of the user's first action, if has_acted */
    /* Hashes of the texts of the expectations that have failed without any action of the user. */
    ARRAY_OF(uint64_t) own_failures;
    bool is_restored; /* the saved actions have been replayed, and the user has not acted since */
    char setup[96];   /* the label of free play's setup; "" in any other run */
    char file[96];    /* the state of the scenario's file, such as "reloaded"; or "" */
    Text event;       /* a message about the user's last action, with markup */
    bool is_still;    /* changes are not animated */

    LiveFigure figure;
    ProtocolLayer protocol;
    ScriptPanel script;
    bool hides_protocol; /* the user has turned Messages off */
    Text rows;           /* the options of the figure of the whole cluster */
    bool shows_data;     /* the figure is that of the script, with its keys and requests */
    /* Beside the terminal, the figure shows addresses and commands. That begins with the first command. */
    bool shows_commands, has_seen_command;
    bool is_zoomed;
    uint32_t zoom;
    Cut cut;
    bool is_carrying; /* the user is dragging the selected slots */

    Episodes *episodes; /* NULL in a lab */
    /* The changes of the end card; NULL before it is shown, and where they are hidden. */
    const struct Alternatives *alternatives;
    bool lists_changes; /* the user has asked for them, so their table replaces the summary */
    float still_share;  /* how much of its time a still picture of the playback has stood; else 0 */
    WalkSteps steps;
    uint32_t step;
    bool is_slide; /* the user jumped to this step, so the caption covers the whole episode */
    /* The record of an unanswered question, or 0. The time bar hides later episodes, which would reveal the answer. */
    uint64_t hidden_after;
    /* The slot whose migration is shown because the user has asked for it; followed.count is 0 if none. */
    SlotWalk followed;
    ShownRequest request;
    OfferedStep next_step;
    double speed;     /* virtual time per wall time; 0 while time is stopped */
    double cpu_limit; /* the speed that the machine reaches, if that is too low; otherwise 0 */
    float fading;     /* how far the buttons have faded, from 0 to 1 */
    bool hides_time_bar;
    char status[96]; /* the progress of work that the user waits for, or "" */
    Error problem;   /* the limit that has ended the run early, or "" */
    /* The records of time 0 are still being read, so the state is incomplete, and is neither drawn nor described. */
    bool is_loading;
    bool is_frozen; /* the run is being replayed, so the last picture stays */

    /* Results of the last frame. Rectangles are in the px of the layout, before it is scaled to the window. */
    Rect grid, stage, panel;
    Transform to_window;
    Rect axis;    /* the time bar, without its labels */
    Stretch span; /* the time that it covers */
    StepCaption step_caption;
    Caption caption; /* the words that are shown, with the hosts and the cause of this moment */
    Text note;       /* a message or a hint below the caption */
    PanelCanvas canvas;
} RunScreen;

/* Appends the frame for a window of this size. An upright window gets the layout of a phone. */
void run_screen_frame(DrawList *list, RunScreen *screen, float width, float height);
/* Lists the texts and controls of the last frame in an empty Content, so that a browser can show them as HTML. */
void run_screen_content(RunScreen *screen, Content *content);
void run_screen_deinit(RunScreen *screen);
/* Returns the transform from the coordinates of the figure to those of the window. */
Transform run_screen_figure_transform(const RunScreen *screen);
bool run_screen_offers_next_lesson(const RunScreen *screen); /* on the end card, in a course */
bool run_screen_has_terminal(const RunScreen *screen);

const Episode *run_screen_episode(const RunScreen *screen);
bool run_screen_is_end(const RunScreen *screen);     /* the end card is shown */
bool run_screen_is_upright(const RunScreen *screen); /* taller than wide, or as narrow as a phone */
/* Returns the slot whose migration the figure shows step by step, or NULL if it shows the whole cluster. */
const SlotWalk *run_screen_slot(const RunScreen *screen);
/* Returns that slot, unless the request that is shown needs the whole cluster. */
const SlotWalk *run_screen_close_up(const RunScreen *screen);
/* Whether an EXPECT record is a failure that is reported: one that is not merely due to an action of the user. */
bool run_screen_reports_failure(const RunScreen *screen, const TraceRecord *check);
void run_screen_note_failures(RunScreen *screen); /* call before each frame */
bool run_screen_offers_request(const RunScreen *screen);
/* Returns the slot under a point of the window, in the figure's slot bar or in the slot map; -1 if there is none. */
int run_screen_slot_at(const RunScreen *screen, Point at);

/* Updates only screen->step_caption, on which the pace of playback depends. */
void run_caption_follow_step(RunScreen *screen);
/* Continues step_caption.search up to `until`, but not beyond the step, in intervals of `stride`. */
void run_caption_look_ahead(RunScreen *screen, SimTime until, SimSpan stride);
/* Updates the texts below the figure (screen->caption and screen->note) for the moment that is shown. */
void run_caption_read(RunScreen *screen);
/* Returns the wall time in which the step's caption can be read. */
uint32_t run_caption_reading_ms(const RunScreen *screen);
/* Adds the rows of the menu More that choose what the screen shows. */
void run_screen_add_views(const RunScreen *screen, Content *content);
/* Returns the question whose correct answer the caption shows, or NULL. */
const IndexQuestion *run_caption_answered(const RunScreen *screen);
/* Writes the name of a playback speed in permille, such as "Auto", "Real time", "×10" or "1/10". */
FigureText run_speed_name(int64_t permille);

/* Draws only the time bar, for a browser. The list is valid until the next frame. */
const DrawList *time_bar_draw_alone(RunScreen *screen, float width);
SimTime time_bar_time_at(const RunScreen *screen, float x);

/* The side panel, in details.c. */
bool details_is_tab(DockTab tab); /* false for the script and the terminal */
const char *details_tab_name(DockTab tab);
/* Returns the tab at this place in the list of Details, or DOCK_COUNT after the last. */
DockTab details_tab_at(uint32_t index);
void details_add_tabs(const RunScreen *screen, Content *content);
/* Lists the contents of the open tab. Returns false if the tab is drawn on the canvas instead. */
bool details_content(const RunScreen *screen, Content *content);
/* Draws the open tab into screen->canvas, in this size. */
void details_draw_canvas(RunScreen *screen, float width, float height);
/* Returns the slot under a point of the canvas, or -1. */
int details_slot_at(const RunScreen *screen, Point at);

#endif
