/* screen.h -- A LiveScreen shows a cluster that runs in real time, with its diagnosis, and lets the user act on it.
 *
 * It serves a paused lesson, free play and labs. It has the grid, the header and the buttons of the lesson screen, and
 * draws into that screen's page and hits. viz/app/live.c runs the cluster. */
#ifndef LIVE_SCREEN_H
#define LIVE_SCREEN_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "viz/screens/lesson/content.h"
#include "viz/scene/actions.h"

/* The actions of clicks on the live screen. They share a list of hits with LessonAction, so their values differ. */
typedef enum LiveAction {
    LIVE_SELECT = 100, /* argument: a host */
/* One for each UserAction; argument: the node that its label names. */
#define USER_ACTION(NAME, ...) LIVE_##NAME,
#include "viz/scene/actions.def"
#undef USER_ACTION
    LIVE_REPAIR,   /* argument: its index */
    LIVE_TERMINAL, /* enters the lines that wait in the terminal */
    /* Actions on the screen itself, not on the cluster. */
    LIVE_OPEN, /* opens the live screen from the end card */
    LIVE_BACK,
    LIVE_PLAY_ON,
    LIVE_TOGGLE_CARD,
    LIVE_TOGGLE_CLOCK,
    LIVE_NEXT_CAUSE,
    LIVE_NEXT_REPAIR,
    LIVE_TOGGLE_TERMINAL,
    LIVE_START_AGAIN,
    /* For a lab. */
    LIVE_HINT,
    LIVE_USE_HINT, /* puts the hint's command into the prompt */
    LIVE_EVIDENCE,
    LIVE_RESTART_GOAL,
    LIVE_NEXT_GOAL,
    LIVE_NOTHING /* the background of the menu */
} LiveAction;

static inline LiveAction live_action_of(UserAction action)
{
    return (LiveAction)(LIVE_SELECT + 1 + (int)action);
}

/* Whether the action of a hit applies to the selected host. */
static inline bool live_needs_host(int64_t action)
{
    return action > LIVE_SELECT && action < LIVE_REPAIR &&
           !(user_action_targets((UserAction)(action - LIVE_SELECT - 1)) & FOR_CLUSTER);
}

/* The cluster figure of a run that has no end. */
typedef struct LiveFigure {
    Text rows;           /* the options of the figure */
    uint64_t since;      /* the last record of the lesson; earlier messages are not drawn */
    uint32_t host_count; /* the number of hosts at `since`; later hosts are always drawn */
    HostId subject;      /* the node that was changed last; its cluster is diagnosed */
    Diagram before, still;
    uint64_t shape;                       /* a hash of `still` without its traffic */
    uint32_t change_ms, elapsed;          /* of the transition from `before` */
    struct LiveCommands *commands;        /* figure.c owns it */
    const struct TerminalModel *terminal; /* NULL unless the terminal is shown */
    HostId pointed; /* the node of the terminal line under the pointer, or HOST_NONE */
    /* Only what commands after this record have revealed is drawn; 0 draws everything. */
    uint64_t revealed_since;
} LiveFigure;

typedef struct LiveScreen {
    LiveFigure figure;
    Diagnosis diagnosis;
    Diagnosis tested; /* the diagnosis with its repairs; valid if has_repairs */
    bool has_repairs;
    uint32_t first_cause, first_repair; /* the first items on the card, if not all fit */
    Text event;                         /* what the user did last, or why it was refused */
    bool is_free;                       /* free play, as opposed to a paused lesson */
    bool has_card, has_lesson, has_walkthrough, is_stopped, is_still;
    bool has_terminal; /* beside the figure, also in a walkthrough */
    /* The terminal's place on the grid in the last frame; empty if it had none. */
    Rect terminal_area;
    const struct LabScreen *lab; /* NULL unless a goal of a lab is shown */
} LiveScreen;

/* Appends the frame for a window of this size. The model of `lesson` is that of the live run. */
void live_screen_frame(DrawList *list, LiveScreen *live, LessonScreen *lesson, float width,
                       float height);
/* Fills an empty Content with what the screen says and offers. */
void live_screen_content(const LiveScreen *live, LessonScreen *lesson, Content *content);
void live_screen_deinit(LiveScreen *live);
Rect live_figure_area(const LiveScreen *live, const MotionSource *source);

/* figure.c */
/* Starts the figure with the actors and keys of the FIGURE record with this seq, or without any if it is 0. */
void live_figure_begin(LiveFigure *figure, const Model *model, uint64_t record);
/* Sets `hosts` to the hosts that the figure draws: its actors, and the rest of their clusters. */
void live_figure_hosts(const LiveScreen *live, const MotionSource *source, uint64_t *hosts);
void live_figure_deinit(LiveFigure *figure);

#endif
