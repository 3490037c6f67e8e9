/* screen.h -- A LiveScreen shows a cluster that runs in real time, with its diagnosis, and lets the user act on it.
 *
 * It serves a paused lesson, free play and labs. It has the layout, header and buttons of the lesson screen, and draws
 * into that screen's page and list of clickable areas. viz/app/live.c runs the cluster. */
#ifndef LIVE_SCREEN_H
#define LIVE_SCREEN_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "viz/screens/lesson/content.h"
#include "viz/scene/actions.h"

/* The actions of clicks on the live screen. They start at 100, because they share a list with LessonAction values. */
typedef enum LiveAction {
    LIVE_SELECT = 100, /* argument: a host */
/* Defines LIVE_<NAME> for each user action of actions.def, such as a crash; argument: the node that it applies to. */
#define USER_ACTION(NAME, ...) LIVE_##NAME,
#include "viz/scene/actions.def"
#undef USER_ACTION
    LIVE_REPAIR,   /* applies a repair of the diagnosis; argument: the repair's index */
    LIVE_TERMINAL, /* executes the command lines that are queued in the terminal */
    /* Actions on the screen itself, not on the cluster. */
    LIVE_OPEN, /* opens the live screen from the lesson's closing page */
    LIVE_BACK,
    LIVE_PLAY_ON,
    LIVE_TOGGLE_CARD,
    LIVE_TOGGLE_CLOCK,
    LIVE_NEXT_CAUSE,
    LIVE_NEXT_REPAIR,
    LIVE_TOGGLE_TERMINAL,
    LIVE_START_AGAIN,
    /* The actions of a lab's buttons. */
    LIVE_HINT,
    LIVE_USE_HINT, /* puts the hint's command into the prompt */
    LIVE_EVIDENCE,
    LIVE_RESTART_GOAL,
    LIVE_NEXT_GOAL,
    LIVE_NOTHING /* a click that has no effect, such as on the background of the menu */
} LiveAction;

static inline LiveAction live_action_of(UserAction action)
{
    return (LiveAction)(LIVE_SELECT + 1 + (int)action);
}

/* Returns true if the clicked action applies to the selected host, as a crash does, and not to the whole cluster. */
static inline bool live_needs_host(int64_t action)
{
    return action > LIVE_SELECT && action < LIVE_REPAIR &&
           !(user_action_targets((UserAction)(action - LIVE_SELECT - 1)) & FOR_CLUSTER);
}

/* The state of the cluster figure that follows a running simulation. */
typedef struct LiveFigure {
    Text rows;           /* the figure's options, one "name<TAB>value" on each line */
    uint64_t since;      /* messages from before this record (the lesson's last) are not drawn */
    uint32_t host_count; /* hosts when the figure began; those added later are always drawn */
    HostId subject;      /* the node that was changed last; its cluster is diagnosed */
    Diagram before, still;
    uint64_t shape;                       /* a hash of `still` without its traffic */
    uint32_t change_ms, elapsed;          /* the length and progress of the transition, in ms */
    struct LiveCommands *commands;        /* animates the terminal's last command; owned */
    const struct TerminalModel *terminal; /* NULL unless the terminal is shown */
    HostId pointed; /* the node of the terminal line under the pointer, or HOST_NONE */
    /* If not 0, the figure shows only what the learner has discovered through commands after this record. */
    uint64_t revealed_since;
} LiveFigure;

typedef struct LiveScreen {
    LiveFigure figure;
    Diagnosis diagnosis;
    Diagnosis tested; /* the diagnosis including its repairs; valid only if has_repairs */
    bool has_repairs;
    uint32_t first_cause, first_repair; /* scroll positions in the diagnosis panel's two lists */
    Text event;                         /* what the user did last, or why it was refused */
    bool is_free;                       /* free play, as opposed to a paused lesson */
    bool has_card, has_lesson, has_walkthrough, is_stopped, is_still;
    bool has_terminal; /* the terminal is open beside the figure */
    /* The terminal's area in the last frame, in px of the layout grid; empty if it was not shown. */
    Rect terminal_area;
    const struct LabScreen *lab; /* NULL unless a goal of a lab is shown */
} LiveScreen;

/* Appends the frame for a window of this size. The model of `lesson` is that of the live run. */
void live_screen_frame(DrawList *list, LiveScreen *live, LessonScreen *lesson, float width,
                       float height);
/* Fills an empty Content with the screen's texts and buttons, for the browser. */
void live_screen_content(const LiveScreen *live, LessonScreen *lesson, Content *content);
void live_screen_deinit(LiveScreen *live);
Rect live_figure_area(const LiveScreen *live, const MotionSource *source);

/* Resets the live figure to show the actors and keys that the FIGURE record number `record` names; 0 names none. */
void live_figure_begin(LiveFigure *figure, const Model *model, uint64_t record);
/* Sets `hosts` to the hosts that the figure draws: its actors, and the rest of their clusters. */
void live_figure_hosts(const LiveScreen *live, const MotionSource *source, uint64_t *hosts);
void live_figure_deinit(LiveFigure *figure);

#endif
