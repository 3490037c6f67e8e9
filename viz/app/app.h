/* app.h -- An App is one run in the view, which is either simulated live from a script or read from a trace file. Each
 * frame is drawn from the model at App.time, and a live run is simulated only as far as the screen needs.
 *
 * It puts its screens on a Shell: a lesson, the run screen, or two branches. Only loop.c, render*.c and plot.c use SDL.
 * The rest takes Input events and wall-clock milliseconds, so that tests can supply them too. */
#ifndef APP_APP_H
#define APP_APP_H

#include "viz/screens/branch/control/branch.h"
#include "viz/app/free_play.h"
#include "viz/screens/lesson/control/lesson.h"
#include "viz/screens/lesson/control/lesson_pause.h"
#include "viz/screens/run/control/menu_input.h"
#include "viz/app/question.h"
#include "viz/app/script_errors.h"
#include "viz/screens/run/control/tabs.h"

#include <stdio.h>

typedef struct AppTerminal AppTerminal; /* the terminal in the window */
typedef struct LabPlayer LabPlayer;     /* the state of a lab that is being played */
typedef struct Learner Learner;         /* the learner's answers and saved work */

/* What is known about the file of the scenario (reload.h). */
typedef struct ScriptFile {
    bool is_watched;
    bool is_edited;   /* it has been reloaded, so its author is at work, and not a student */
    Banner refusal;   /* why its latest version is not the one that runs */
    Error notice;     /* what a new lesson says of its file */
    Error before;     /* the results of the version before, or "" */
    bool opens_saved; /* the user wants to continue in the file that Save as has written */
    bool hides_hint;  /* the user has closed the banner with the script's warning */
} ScriptFile;

typedef struct App {
    Shell *shell; /* that of the window, or else own_shell */
    Shell own_shell;
    Source source;
    Model model;
    UiState ui;
    RunIndex index;
    SimTime time; /* the virtual time that is shown */
    ARRAY_OF(Answer) answers;
    ARRAY_OF(Tally) tallies;
    FILE *log;               /* receives the Lua lines of the user's actions; may be NULL */
    const char *want_select; /* the node named by --select (want_as: by --as), until it exists */
    const char *want_as;
    uint64_t title_seq; /* the TITLE record whose text is in the window's title bar */
    uint64_t worked;    /* the last pass of the shell in which it has advanced */
    bool has_reported;  /* the script's error has been reported */
    AppTerminal *terminal;
    Tabs tabs;
    TextMetrics metrics; /* the font metrics of the last frame */
    DrawList list;
    SimTime served_to; /* while serving real clients: the latest virtual time shown */
    EditLine remark;   /* the note that the user is typing */
    /* The two branches that are being compared; NULL if a single run is shown. */
    Branches *branches;
    WhatIf what_if;
    LessonPlayer lesson;
    LessonPause pause;
    RunPlayer run;
    Menu menu;
    const char *setup[SETUP_ROWS]; /* the values that are chosen in free play's setup */
    LabPlayer *lab;                /* NULL unless the run is a lab */
    Learner *learner;
    ScriptFile file;
    bool dirty;
} App;

typedef struct AppOptions { /* the command-line options that determine the first frame */
    SourceOptions source;
    Shell *shell; /* if NULL, the App gets a shell of its own, with this theme */
    ThemeName theme;
    float enlargement; /* as in Surface */
    DockTab tab;
    bool has_tab;
    Lens lens;
    const char *select, *as;
} AppOptions;

/* app_open opens a file, or returns false and sets *err. app_start takes over an app->source that is already open.
 * Neither shows a screen: call app_present, lesson_show or run_open next. */
[[nodiscard]] bool app_open(App *app, const char *path, const AppOptions *options, Error *err);
void app_start(App *app, const AppOptions *options);
void app_close(App *app);
/* app_create allocates an App and opens it, or returns NULL. app_destroy frees it, if there is one, and clears *app. */
App *app_create(const char *path, const AppOptions *options, Error *err);
void app_destroy(App **app);
/* Closes the run, and takes over `source` in its place. Like app_start, it shows no screen. */
void app_replace(App *app, const Source *source);
/* Opens the same scenario with other options, in place. Returns false and shows the reason if that fails. */
bool app_reopen(App *app, const SourceOptions *options);

/* Shows what suits the run: a lesson at this beat (from 0), free play, or the run screen. */
void app_present(App *app, uint32_t beat);
/* Makes this the App's screen. A lesson stays below its run screen. */
void app_show(App *app, const ScreenKind *kind);
bool app_shows(const App *app, const ScreenKind *kind);
bool app_is_covered(const App *app);   /* by a menu, a dialog, the list of keys or a blank screen */
int app_work(void *app, Shell *shell); /* the ScreenKind.work of the App's screens */

/* The smallest layout of two branches or an odds curve, in logical pixels. A smaller window shows only a part. */
#define LAYOUT_WIDTH_MIN  420
#define LAYOUT_HEIGHT_MIN 260
/* Returns a window's default UI scale: 1 for 1920 x 1080, 2 for 3840 x 2160, 1.5 for 1280 x 720. */
float app_natural_scale(int width, int height);
/* These three drive the App's shell without a window: for exports, pages and tests. The size is in device pixels. */
void app_resize(App *app, int width, int height, float scale);
void app_frame(App *app, const TextMetrics *metrics); /* draws into app->list */
void app_input(App *app, const Input *input);
/* Each of the App's screens calls this first: it takes the size, theme and fonts from the shell. */
void app_begin_frame(App *app);
const Diagram *app_still(const App *app); /* the figure of the last frame */

HostId app_find_host(const App *app, const char *name);
void app_select(App *app, HostId host); /* HOST_NONE clears the selection */
/* Shows plain text to the user, and keeps it in app->ui.message. */
void app_message(App *app, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Inserts pasted text into a field of one line. If it does not fit, returns false and shows the reason. */
bool app_paste_line(App *app, EditLine *line, const char *text);
/* Passes typing to a field of one line. Returns false if the input is not for a field. */
bool app_edit_line(App *app, EditLine *line, const Input *input);

#endif
