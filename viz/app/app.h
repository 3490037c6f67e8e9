/* app.h -- slotscope-view: one run on the screen, live from a script or from a trace file.
 *
 * The picture is scene_frame(model at `time`, ui). A live run is simulated only as far as the screen
 * needs. Only loop*.c, render.c and plot.c use SDL; the rest takes Input events and wall-clock
 * milliseconds, which tests supply too. */
#ifndef APP_APP_H
#define APP_APP_H

#include "viz/app/branch.h"
#include "viz/app/lesson.h"
#include "viz/app/live.h"
#include "viz/app/question.h"
#include "viz/app/source.h"
#include "viz/app/tabs.h"
#include "viz/app/walkthrough.h"
#include "viz/panels/stage/plan.h"

#include <stdio.h>

typedef struct AppTerminal AppTerminal; /* viz/app/terminal_state.h */
typedef struct LabPlayer LabPlayer;     /* viz/app/lab.h */
typedef struct Learner Learner;         /* viz/app/learner_state.h */

typedef struct App {
    Source source;
    Model model;
    UiState ui;
    RunIndex index;
    SimTime time;           /* what is shown */
    SimTime seen_to;        /* and how far this run has been shown */
    bool director;          /* J: slow down by itself when something rare happens */
    int64_t speed_permille; /* the person's; ui.speed_permille is the one in force */
    int64_t slow_pace;      /* the director's virtual ns per wall ms now; 0: the person's speed */
    uint64_t read_seq;      /* the sentence on the card, and for how long it has been there */
    uint64_t read_ms;
    uint64_t told_seq; /* the same of the answer to a question */
    uint64_t told_ms;
    uint64_t window_of; /* the operation in steps for which the timeline has chosen its window, */
    SimTime window_from, window_to; /* and that window */
    SimSpan span_max;               /* at most this much at a time, so that a frame stays a frame */
    ARRAY_OF(Answer) answers;
    ARRAY_OF(Tally) tallies;
    bool ended;            /* the end of the script was told */
    FILE *log;             /* where the Lua lines of faults go; NULL: nowhere */
    uint32_t next_fault;   /* ids of network faults made here */
    uint64_t move_seq;     /* records up to here tell nothing new of slots moved by hand; 0: none */
    uint32_t source_steps; /* steps the script's text names */
    const char *want_select; /* nodes named on the command line, until they exist */
    bool want_dock;          /* --tab is given, and no frame of the dashboard was drawn yet */
    const char *want_as;
    AppTerminal *terminal;
    Tabs tabs;
    TextMetrics metrics; /* of the last frame, for the mouse */
    DrawList list;
    Lanes lanes;
    StagePlan plan;
    bool wants_size; /* F9: the window shall take the next size of type */
    SimTime
        served_to; /* how far the nodes had come when they were shown last to somebody who serves them */
    EditLine remark;    /* that is being typed */
    Branches *branches; /* two futures are shown; NULL: one run is */
    WhatIf what_if;
    LessonPlayer lesson;
    LivePlayer live;
    Walkthrough walk;
    LabPlayer *lab; /* NULL: the run is not a lab */
    Learner *learner;
    bool
        leads_back; /* Esc without anything to close ends this run: a sweep or the start screen is behind it */
    bool dirty, quit;
} App;

typedef struct AppOptions { /* what the command line says of the first picture */
    SourceOptions source;
    ThemeName theme;
    DockTab tab;
    bool has_tab; /* else the dock shows what the run is about */
    Lens lens;
    const char *select, *as;
} AppOptions;

/* Opens a file, or takes over a source that is open already (app_start). False and *err. */
bool app_open(App *app, const char *path, const AppOptions *options, Error *err);
void app_start(App *app, const AppOptions *options);
void app_close(App *app);
/* No screen is laid out for fewer logical px; a smaller window shows a part of it. */
#define LAYOUT_WIDTH_MIN  420
#define LAYOUT_HEIGHT_MIN 260
/* A window or picture of so many device px. */
void app_resize(App *app, int width, int height, float scale);
/* The scale that suits a window of this size: 1 for 1920 x 1080, 2 for 3840 x 2160, and larger than
 * 1 for the small form, too (view tokens §5: 1280 x 720 is shown at 1.5). */
float app_natural_scale(int width, int height);
/* The scale after this one (F9): larger as long as the small form has room, then the natural one. */
float app_next_scale(int width, int height, float scale);
/* Fills the draw list. */
void app_frame(App *app, const TextMetrics *metrics);
Layout app_layout(const App *app);
/* A node of the run by its name, HOST_NONE. */
HostId app_find_host(const App *app, const char *name);
void app_message(App *app, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
