/* app.h -- An App is the state of slotscope-view for one run, which is either simulated live from a script or read from
 * a trace file. Each frame is drawn from the model at App.time, and a live run is simulated only as far as the screen
 * needs.
 *
 * Only loop*.c, render.c and plot.c use SDL. The rest takes Input events and wall-clock milliseconds, so that tests can
 * supply them too. */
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

typedef struct AppTerminal AppTerminal; /* the terminal in the window */
typedef struct LabPlayer LabPlayer;     /* the state of a lab that is being played */
typedef struct Learner Learner;         /* the learner's answers and saved work */

typedef struct App {
    Source source;
    Model model;
    UiState ui;
    RunIndex index;
    SimTime time;    /* the virtual time that is shown */
    SimTime seen_to; /* the latest time of this run that has been shown */
    bool director;   /* playback slows down by itself for rare events; toggled by the key J */
    int64_t speed_permille; /* the playback speed that the user chose; 1000 is real time */
    int64_t slow_pace; /* the automatic slow motion, in virtual ns per wall ms; 0 if it is off */
    /* The seq of the narration record whose sentence is on the screen; read_ms is how long it has been shown. */
    uint64_t read_seq;
    uint64_t read_ms;
    /* The seq of the record that reveals the answer to the present question; told_ms is how long it has been shown. */
    uint64_t told_seq;
    uint64_t told_ms;
    /* The first record of the step-by-step operation, such as a resharding, to which the timeline has zoomed. */
    uint64_t window_of;
    SimTime window_from, window_to; /* the timeline's range for a step-by-step operation */
    SimSpan span_max; /* the most virtual time that one frame advances, to keep the frame rate */
    ARRAY_OF(Answer) answers;
    ARRAY_OF(Tally) tallies;
    bool ended;          /* the end of the script has been announced */
    FILE *log;           /* receives the Lua lines of the user's actions; may be NULL */
    uint32_t next_fault; /* numbers the network faults that the user creates */
    /* The last record checked for a failure of the slot migration that the user started; 0 if none is running. */
    uint64_t move_seq;
    uint32_t source_steps;   /* the number of narration steps in the script's source text */
    const char *want_select; /* the node named by --select (want_as: by --as), until it exists */
    bool want_dock;          /* --tab was given, and the first frame has yet to open that tab */
    const char *want_as;
    AppTerminal *terminal;
    Tabs tabs;
    TextMetrics metrics; /* the font metrics of the last frame, for hit testing */
    DrawList list;
    Lanes lanes;
    StagePlan plan;
    bool wants_size;   /* F9 was pressed, so the window must switch to the next text size */
    SimTime served_to; /* while serving real clients: the latest virtual time shown */
    EditLine remark;   /* the remark that the user is typing */
    /* The two branches that are being compared; NULL if a single run is shown. */
    Branches *branches;
    WhatIf what_if;
    LessonPlayer lesson;
    LivePlayer live;
    Walkthrough walk;
    LabPlayer *lab; /* NULL unless the run is a lab */
    Learner *learner;
    /* If set, Esc with no overlay open returns to the screen that opened this run, such as a sweep. */
    bool leads_back;
    bool dirty, quit;
} App;

typedef struct AppOptions { /* the command-line options that determine the first frame */
    SourceOptions source;
    ThemeName theme;
    DockTab tab;
    bool has_tab; /* if false, the dock chooses a tab that suits the run */
    Lens lens;
    const char *select, *as;
} AppOptions;

/* app_open opens a file, or returns false and sets *err. app_start takes over an app->source that is already open. */
bool app_open(App *app, const char *path, const AppOptions *options, Error *err);
void app_start(App *app, const AppOptions *options);
void app_close(App *app);
/* The smallest layout, in logical pixels. A smaller window shows only a part of it. */
#define LAYOUT_WIDTH_MIN  420
#define LAYOUT_HEIGHT_MIN 260
/* Sets the size of the window or image, in device pixels. */
void app_resize(App *app, int width, int height, float scale);
/* Returns a window's default UI scale: 1 for 1920 x 1080, 2 for 3840 x 2160, 1.5 for 1280 x 720 (view tokens §5). */
float app_natural_scale(int width, int height);
/* Returns the UI scale that F9 switches to: the next larger one at which the layout still fits, or else the default. */
float app_next_scale(int width, int height, float scale);
/* Draws the current frame into app->list. */
void app_frame(App *app, const TextMetrics *metrics);
Layout app_layout(const App *app);
HostId app_find_host(const App *app, const char *name);
void app_message(App *app, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
