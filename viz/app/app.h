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

typedef struct AppTerminal AppTerminal; /* viz/app/terminal_state.h */
typedef struct LabPlayer LabPlayer;     /* viz/app/lab.h */
typedef struct Learner Learner;         /* viz/app/learner_state.h */

typedef struct App {
    Source source;
    Model model;
    UiState ui;
    RunIndex index;
    SimTime time;    /* the virtual time that is shown */
    SimTime seen_to; /* the latest time of this run that has been shown */
    bool director;   /* playback slows down by itself for rare events; toggled by the key J */
    int64_t speed_permille; /* the user's speed; ui.speed_permille is the speed in effect */
    int64_t slow_pace; /* the automatic slow motion, in virtual ns per wall ms; 0 if it is off */
    /* The sequence number of the narration record on the card; read_ms is how long it has been shown. */
    uint64_t read_seq;
    uint64_t read_ms;
    /* The sequence number of the record that reveals an answer; told_ms is how long it has been shown. */
    uint64_t told_seq;
    uint64_t told_ms;
    /* The stepwise operation for which the timeline has chosen its time range. */
    uint64_t window_of;
    SimTime window_from, window_to; /* the time range chosen for that operation */
    SimSpan span_max; /* the most virtual time that one frame advances, to keep the frame rate */
    ARRAY_OF(Answer) answers;
    ARRAY_OF(Tally) tallies;
    bool ended;          /* the end of the script has been announced */
    FILE *log;           /* receives the Lua lines of the user's actions; may be NULL */
    uint32_t next_fault; /* numbers the network faults that the user creates */
    /* The last record that move_watch has checked; 0 if no move is being watched. */
    uint64_t move_seq;
    uint32_t source_steps;   /* the number of steps that the script's text declares */
    const char *want_select; /* the node named by --select (want_as: by --as), until it exists */
    bool want_dock;          /* --tab is given, and no frame of the dashboard was drawn yet */
    const char *want_as;
    AppTerminal *terminal;
    Tabs tabs;
    TextMetrics metrics; /* the font metrics of the last frame, for hit testing */
    DrawList list;
    Lanes lanes;
    StagePlan plan;
    bool wants_size;   /* F9 was pressed, so the window must switch to the next text size */
    SimTime served_to; /* with real clients: the latest time that serve_frame has shown */
    EditLine remark;   /* the remark that the user is typing */
    /* The two branches that are being compared; NULL if a single run is shown. */
    Branches *branches;
    WhatIf what_if;
    LessonPlayer lesson;
    LivePlayer live;
    Walkthrough walk;
    LabPlayer *lab; /* NULL unless the run is a lab */
    Learner *learner;
    /* Esc with nothing to close leaves the run, for the sweep or start screen that opened it. */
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
/* Returns the default scale for a window of this size: 1 for 1920 x 1080, and 2 for 3840 x 2160. The small layout is
 * also enlarged (view tokens §5: 1280 x 720 is shown at 1.5). */
float app_natural_scale(int width, int height);
/* Returns the scale that F9 switches to: the next larger one while the small layout still fits, then the default. */
float app_next_scale(int width, int height, float scale);
/* Draws the current frame into app->list. */
void app_frame(App *app, const TextMetrics *metrics);
Layout app_layout(const App *app);
/* Returns the host with this name, or HOST_NONE. */
HostId app_find_host(const App *app, const char *name);
void app_message(App *app, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
