/* screen.h -- the live screen: a cluster that runs in real time, and its diagnosis.
 *
 * It is a paused lesson, free play or a lab. It has the grid, the header and the buttons of the lesson
 * screen, and draws into its page and its hits. viz/app/live.c runs the cluster. */
#ifndef LIVE_SCREEN_H
#define LIVE_SCREEN_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "viz/screens/lesson/content.h"
#include "viz/scene/actions.h"

/* These share a list of hits with LessonAction. */
typedef enum LiveAction {
    LIVE_SELECT = 100, /* argument: a host */
/* One for each UserAction; argument: the node that its label names. */
#define USER_ACTION(NAME, ...) LIVE_##NAME,
#include "viz/scene/actions.def"
#undef USER_ACTION
    LIVE_REPAIR,   /* argument: its index */
    LIVE_TERMINAL, /* enters the lines that wait in the terminal */
    /* For the screen. */
    LIVE_OPEN, /* from the end card */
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
    LIVE_USE_HINT, /* puts its line into the prompt */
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
    Text rows;           /* its options */
    uint64_t since;      /* the last record of the lesson; earlier messages are not drawn */
    uint32_t host_count; /* at that record; later hosts are always drawn */
    HostId subject;      /* the node that was changed last; its cluster is diagnosed */
    Diagram before, still;
    uint64_t shape;                       /* a hash of `still` without its traffic */
    uint32_t change_ms, elapsed;          /* of the transition from `before` */
    struct LiveCommands *commands;        /* figure.c owns it */
    const struct TerminalModel *terminal; /* NULL unless the terminal is shown */
    HostId pointed;                       /* the node of the line that is pointed at; HOST_NONE */
    uint64_t
        revealed_since; /* only what commands after this record have revealed is drawn; 0: all is */
} LiveFigure;

typedef struct LiveScreen {
    LiveFigure figure;
    Diagnosis diagnosis;
    Diagnosis tested; /* the repairs for it, if has_repairs */
    bool has_repairs;
    uint32_t first_cause, first_repair; /* on the card, if not all fit */
    Text event;                         /* what the user did last, or why it was refused */
    bool is_free;                       /* it has the buttons of free play */
    bool has_card, has_lesson, has_walkthrough, is_stopped, is_still;
    bool has_terminal;           /* beside the figure, also in a walkthrough */
    Rect terminal_area;          /* its place in the last frame, on the grid; empty: none */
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
/* Takes actors and keys from a FIGURE record, which may be 0. */
void live_figure_begin(LiveFigure *figure, const Model *model, uint64_t record);
/* The hosts that it draws: its actors, and the rest of their clusters. */
void live_figure_hosts(const LiveScreen *live, const MotionSource *source, uint64_t *hosts);
void live_figure_deinit(LiveFigure *figure);

#endif
