/* screen.h -- A StartScreen shows a running cluster, and lets the user choose what to open: the tour, free play, a
 * lesson of the course, with its progress, an example, an incident or a file.
 *
 * It has the grid and the fonts of lesson mode. viz/screens/start/control/start.c fills
 * it and handles the input. */
#ifndef START_SCREEN_H
#define START_SCREEN_H

#include "viz/figures/diagram/diagram.h"
#include "viz/course/course.h"
#include "viz/figures/input/input.h"
#include "viz/screens/lesson/work_card.h"
#include "viz/ui/edit.h"
#include "viz/ui/hit.h"

#define START_GRID      ((Rect){0, 0, 1280, 720})
#define START_SEARCH    ((Rect){560, 24, 260, 48})
#define START_STAGE     ((Rect){540, 32, 700, 488})
#define START_CLUSTER   ((Rect){552, 40, 676, 420}) /* the figure within the stage */
#define START_FORM      ((Point){872, 446})
#define START_PAGE_SIZE 14u /* entries of a list that are shown at once */

typedef enum StartPage {
    START_HOME,
    START_COURSE,
    START_EXAMPLES,
    START_INCIDENTS,
    START_NEW, /* the templates and the examples, of which the user gets a copy */
    START_FILES,
    START_WORK
} StartPage;

typedef enum StartAction {
    START_CONTINUE = 1,
    START_LESSON, /* opens a lesson; argument: its number */
    START_TOUR,
    START_LECTURE,
    START_CHAPTER, /* shows the course; argument: the index of the chapter that gets the focus */
    START_FREE_PLAY,
    START_SHOW_NEW,
    START_SHOW_EXAMPLES,
    START_SHOW_INCIDENTS,
    START_EXAM,
    START_SHOW_FILES,
    START_SHOW_WORK,
    START_NAME,
    START_HAND_IN,
    START_ENTRY, /* opens an entry of the list of files or examples; argument: its index */
    START_BACK,
    START_TURN_PAGE /* shows the previous or next page of the list; argument: -1 or 1 */
} StartAction;

typedef struct CourseProgress {
    bool is_done[COURSE_NUMBER_MAX + 1]; /* indexed by lesson number */
    uint32_t lesson;                     /* the lesson that the button Continue opens; 0 if none */
    uint32_t beat;                       /* the beat (from 0) at which Continue resumes */
} CourseProgress;

/* The kinds of entry, in the order in which the file chooser lists them. */
typedef enum EntryKind {
    ENTRY_PARENT,
    ENTRY_FOLDER,
    ENTRY_RUNS, /* the output folder of sweep, drill or odds */
    ENTRY_SCENARIO,
    ENTRY_TRACE,
    ENTRY_OTHER,
    ENTRY_TEMPLATE,
    ENTRY_SHIPPED /* an example or an incident that is installed with Slotscope */
} EntryKind;

typedef struct StartEntry {
    EntryKind kind;
    Text title, path;
} StartEntry;

typedef ARRAY_OF(StartEntry) StartEntries;

typedef struct StartWork {
    FigureText title;
    uint32_t points, maximum;
    bool is_done;
} StartWork;

typedef struct StartScreen {
    StartPage page;
    const char *titles[COURSE_NUMBER_MAX + 1]; /* by lesson number; NULL if the file is missing */
    CourseProgress progress;
    StartEntries entries; /* the files, examples or incidents that the current page lists */
    uint32_t first;       /* the index of the first entry on the screen */
    Text folder;          /* the folder that the file chooser shows */
    Error message;        /* why the last choice could not be opened; "" for none */
    ThemeName theme;
    bool is_searching; /* the search field has the keyboard focus */
    EditLine query;
    ARRAY_OF(StartWork) work;
    HandInForm form;
    bool has_work; /* the learner has saved answers, which can be handed in */

    HitList controls; /* the clickable areas, in px of the layout grid and in Tab order */
    uint32_t focus;   /* the index in `controls` of the control with the keyboard focus */
    Diagram diagram;
} StartScreen;

/* Lays out the controls after the screen's page, list or scroll position has changed, and focuses that of `action`. */
void start_screen_arrange(StartScreen *screen, StartAction action, int64_t argument);
/* Moves the focus to the nearest control in a direction, such as {0, -1} for up. */
void start_screen_move_focus(StartScreen *screen, Point direction);
Rect start_screen_chapter_rect(uint32_t index);
uint32_t start_screen_current_lesson(const StartScreen *screen); /* the lesson to continue with */
/* Returns true if the text in the search field is the lesson's number, or a part of its title or its idea. */
bool start_screen_matches(const StartScreen *screen, uint32_t number);
uint32_t start_screen_page_count(const StartScreen *screen);
/* Returns the form for handing in work, after updating whether its name field has the keyboard focus. */
HandInForm *start_screen_form(StartScreen *screen);
void start_screen_clear_entries(StartScreen *screen);
void start_screen_deinit(StartScreen *screen);

/* Returns `style` with a font small enough for the text to fit `width`, but at least 16 px; the rest is cut off. */
TextStyle start_screen_fit(const Diagram *diagram, TextStyle style, float width, const char *text);
void start_screen_arrange_home(StartScreen *screen);
void start_screen_draw_home(StartScreen *screen); /* apart from the running cluster */
void start_screen_draw_course(StartScreen *screen);

/* Draws the page that lists the learner's points, with the form for handing in. */
void start_screen_draw_work(StartScreen *screen);

/* Appends the frame for a window of this size. */
void start_screen_frame(DrawList *list, StartScreen *screen, Rect window,
                        const TextMetrics *metrics);

#endif
