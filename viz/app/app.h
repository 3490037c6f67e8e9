/* app.h -- slotscope-view: one run on the screen, live from a script or from a trace file.
 *
 * The picture is scene_frame(model at `time`, ui). A live run is carried only as far as the screen
 * needs, so that what is not yet predicted is not yet simulated. All but main.c, render.c and plot.c is
 * free of SDL: it is fed Input and wall milliseconds, and tests do the same.
 *
 *   main.c     the main loop: window, painter, wall time   options.c  the command line
 *   app.c      opening, one frame, messages                source.c   script or trace behind it
 *   play.c     how time passes                             director.c when it slows down
 *   keys.c     what keys do
 *   mouse.c    what the mouse does                         fault.c    faults by key and mouse
 *   move.c     slots by key and mouse                procedure.c the buttons of an operation
 *   hand.c     commands by hand, and taking them back      console.c  the redis-cli prompt
 *   remark.c   a remark that is typed                      render.c   pictures without a display
 *   question.c predictions and the counting of hands       serve.c    nodes with real clients
 *   overview.c folders of many runs                        sweep.c    the dots of a sweep
 *   drill.c    the weak places of a drill                  curve.c    the point of no return
 *   exam.c     the exam "3 a.m."                           paste.c    text from the clipboard
 *   branch.c   another future of the run, beside it        what_if.c  what is different in it
 *   branch_keys.c  keys and mouse while two futures are shown */
#ifndef APP_APP_H
#define APP_APP_H

#include "lua/host/script.h"
#include "sim/gateway/gateway.h"
#include "viz/model/model.h"
#include "viz/panels/dock/console.h"
#include "viz/scene/run_index.h"
#include "viz/scene/scene.h"
#include "viz/screens/branch/curve.h"
#include "viz/screens/branch/screen.h"
#include "viz/screens/drill/screen.h"
#include "viz/screens/exam/screen.h"
#include "viz/screens/sweep/screen.h"
#include "viz/sdl/input.h"

#include <stdio.h>

/* --- source.c: what the picture is of --- */

typedef struct SourceOptions {
    uint64_t seed;
    bool has_level;
    uint8_t level;
    ScriptSetting settings[SCRIPT_SETTINGS_MAX];
    uint32_t setting_count;
    uint32_t real_ip; /* this and the next two: as ScriptOptions have them */
    uint16_t real_port;
    uint64_t unix_ms;
    ScriptSkippedFault spared; /* a fault that this future does not have */
} SourceOptions;

/* A command given by hand, kept so that the run can be done again without the last one. */
typedef struct HandCommand {
    SimTime time;
    bool is_line;    /* `text` is a line for the script; else it belongs to `command` */
    Command command; /* its text is `text` */
    uint32_t number; /* of the connection or call it gave */
    char *text;
} HandCommand;

typedef struct Source {
    Script *script;     /* NULL: a trace file */
    Trace *file;        /* NULL: live */
    const Trace *trace; /* of either; another one after source_again */
    ScriptStatus status;
    bool has_begun; /* the script has done what it does at time 0 */
    Error failure;  /* of the script, once status is SCRIPT_FAILED; the run goes on without it */
    char name[256];
    char *text; /* the script's source, kept for the Source tab and for source_again */
    size_t text_size;
    SourceOptions options;
    ARRAY_OF(HandCommand) by_hand; /* in the order given */
} Source;

/* The whole file with a NUL behind it, from the plain heap; NULL and *err. */
char *source_read_file(const char *path, size_t *size, Error *err);
bool source_open(Source *source, const char *path, const SourceOptions *options, Error *err);
/* The same from memory: a script called `name`. Copies the text. */
bool source_open_script(Source *source, const char *name, const char *text, size_t size,
                        const SourceOptions *options, Error *err);
/* A trace from memory; its bytes are read and not kept. */
bool source_open_trace(Source *source, const char *name, const char *bytes, size_t size,
                       Error *err);
void source_close(Source *source);
/* Carries a live run up to `time` (a file has it already). A mistake in the script ends the
 * script, not the run: source->status and failure tell. */
void source_run(Source *source, SimTime time);
/* The same for a time from the command line, where SIM_TIME_MAX is the end of the run. Returns the
 * moment meant. */
SimTime source_reach(Source *source, SimTime time);
SimTime source_end(const Source *source); /* how far it can be shown now */
/* Submits a command now and remembers it; *number (may be NULL) as sim_submit gives it. */
bool source_submit(Source *source, const Command *command, uint32_t *number, Error *err);
/* Runs a line of Lua as a process of the script (lua/host/user_action.c) and remembers it. */
bool source_do(Source *source, const char *line, Error *err);
/* Runs the script again from the start up to `time`, with the first `kept` commands by hand. */
bool source_again(Source *source, SimTime time, uint32_t kept, Error *err);

/* A copy that has not been run yet, with the commands by hand up to `time`; of a trace what came into its run, as a
 * scenario (lua/codegen). */
bool source_copy(Source *copy, const Source *source, SimTime time, Error *err);
/* Runs a copy on, and gives it its commands by hand when their time comes; `done` counts them. Where its script ends it
 * stops; the next call goes on from there. */
void source_follow(Source *source, SimTime time, uint32_t *done);

/* --- branch.c: another future of the run that is shown, beside it (docs/howto/branches.md) --- */

typedef struct FutureChange { /* what is different in it */
    SimTime at;
    char lua[EDIT_SIZE]; /* "": nothing is added */
    char words[120];
    char label[40];            /* the same on a button, among others like it */
    ScriptSkippedFault spared; /* a fault that the run had */
    bool ends_with_scripts;    /* as in `slotscope fork`; else there are at least 30 s to see */
} FutureChange;

typedef struct BranchRun {
    Source source;
    uint32_t done;   /* commands by hand that it has got */
    SimTime stopped; /* its script met something that it had not reckoned with; 0: it did not */
} BranchRun;

#define BRANCH_VARIANTS (BRANCH_SCREEN_OTHERS + 1)
typedef struct Branches {
    BranchScreen picture;
    BranchRun runs[2];
    SimTime until;   /* both are played up to here; SIM_TIME_MAX: until their scripts have ended */
    SimSpan stride;  /* of virtual time, between two looks at the wall */
    bool is_changed; /* the second one has got its change */
    uint32_t read;   /* of what they came to: the end of each, then the numbers of each */
    BranchDiff parting;
    FutureChange change;
    FutureChange variants[BRANCH_VARIANTS]; /* the first one, and others like it */
    uint32_t variant;                       /* that is shown */
} Branches;

/* --- what_if.c --- */

typedef enum WhatIfKind {
    WHAT_IF_CHANGE,
    WHAT_IF_RULES,
    WHAT_IF_LINE,
    WHAT_IF_KEY /* the answer does what a key does */
} WhatIfKind;
typedef struct WhatIf { /* the question, and what each answer means */
    bool is_open;
    Ask ask;
    SimTime at;
    WhatIfKind kinds[ASK_ROWS];
    FutureChange changes[ASK_ROWS];
    uint32_t keys[ASK_ROWS];
} WhatIf;

/* --- app.c --- */

typedef struct Answer { /* to the question of that record */
    uint64_t seq;
    int choice;
} Answer;

#define QUESTION_CHOICES 5
typedef struct Tally { /* the hands that went up for each choice of the question of that record */
    uint64_t seq;
    uint16_t hands[QUESTION_CHOICES];
} Tally;

/* A line said at a prompt. What is asked on one connection is told apart by that. */
typedef struct ConsoleCall {
    uint32_t call, conn;
    HostId host;
    uint32_t hand;      /* index in Source.by_hand */
    bool in_multi;      /* it was typed inside MULTI */
    bool is_second_try; /* of a line whose connection was found closed */
    ConsoleEnd end;
} ConsoleCall;

typedef struct ConsoleHost {
    uint32_t conn; /* 0: none yet, or closed */
    uint32_t hand; /* index in Source.by_hand of what made it */
    EditLine line;
    EditHistory history;
    uint64_t cleared;
} ConsoleHost;

typedef struct Console {
    ARRAY_OF(ConsoleHost *) hosts; /* by HostId; NULL: never looked at */
    ARRAY_OF(ConsoleCall) calls;   /* by number of the call */
    bool focus;
    bool is_asked; /* a line was given whose reply has not been shown yet */
    ConsoleUi ui;
} Console;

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
    const char *want_as;
    Console console;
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
    bool leads_back; /* Esc without anything to close ends this run: a sweep is behind it */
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

/* --- play.c --- */
void play_jump(App *app, SimTime time);        /* to a time that is known */
void play_advance(App *app, uint64_t wall_ms); /* lets wall time pass */
#define PLAY_RECORDS_MAX 100000                /* that play_advance goes over at once */
/* Lets the time pass that a turn of the window's loop took. Whoever stood before (a pause, a
 * question) has had that time for reading. */
void play_passed(App *app, uint64_t wall_ms, bool stood);
void play_took(App *app, uint64_t wall_ms); /* how long that took: longer strides or shorter */
typedef struct Wall { /* the clock of whoever shows the run: a window, a page */
    uint64_t (*milliseconds)(void *state);
    void *state;
    uint64_t last; /* turn */
    bool stood;    /* time stood then, at a pause or a question */
} Wall;
void wall_start(Wall *wall, const App *app); /* time begins to pass now */
/* Between two pictures: lets the time pass since the last turn. */
void play_turn(App *app, Wall *wall);
void play_pause(App *app);               /* or goes on */
void play_step(App *app, int direction); /* one record */
void play_interesting(App *app, int direction);
void play_next_step(App *app); /* on to the next step of the lesson, or its question */
void play_last_step(App *app);
void play_speed(App *app, int direction);
/* After the time has changed by other means: question, window of the timeline, index. */
void play_settle(App *app);

/* Whether what is said now has stood as long as it takes to read it. */
bool play_is_read(const App *app);
#define LETTER_WALL_MS 40 /* so long a letter of it stays */

/* --- director.c --- */
/* Does time slow down while a rare message of that kind flies? */
bool director_cares(const App *app, uint8_t kind);
void director_look(App *app);     /* after the moment has changed: when time nearly stands */
void director_set_pace(App *app); /* for the next stride */
/* The first such moment after a time, as far as is known; SIM_TIME_NEVER. */
SimTime director_stop(const App *app, SimTime after);

/* --- question.c --- */
void play_answer(App *app, int choice);
void play_pass_over(App *app); /* goes on without an answer to the open question */
/* The choice; 0: not yet; less: it was passed over. */
int question_answered(const App *app, uint64_t seq);
void question_settle(App *app);            /* after the time has changed */
bool question_key(App *app, uint32_t key); /* A, and what is typed while hands are counted */

/* --- branch.c --- */
/* Shows both futures; they are made while time passes. False and *err when this run has no other one. */
bool branch_open(App *app, const FutureChange *change, SimTime until, Error *err);
void branch_close(App *app); /* the run is shown again, at the moment that was looked at */
void branch_try(App *app, const FutureChange *change); /* in the place of the second future */
void branch_keep(App *app, uint32_t side);             /* it is the run from now on */
bool branch_works(const App *app);                     /* something is still to be played */
/* Plays both a little further; false when they are whole. */
bool branch_work(App *app);
/* Time passes: both go on together, and what is still to be played is played meanwhile. */
void branch_turn(App *app, uint64_t wall_ms, const Wall *wall);
void branch_frame(App *app, const TextMetrics *metrics);
/* The moment that shows best how the two differ. */
SimTime branch_telling_moment(const App *app);
/* --- branch_keys.c --- */
void branch_input(App *app, const Input *input);
void branch_press(App *app, uint32_t key);
/* --- what_if.c --- */
void what_if_ask(App *app, SimTime at); /* F */
void what_if_list_keys(App *app); /* F1 beside two futures: what can be done, to choose from */
void what_if_answer(App *app, uint32_t row);
void what_if_refuse(App *app, const FutureChange *change, const char *why); /* and asks again */
bool what_if_input(App *app, const Input *input); /* false: nothing is asked */
/* Other futures like this one: a little later, mended after a while, with other luck. */
void what_if_variants(const FutureChange *change, FutureChange variants[BRANCH_VARIANTS]);

/* --- keys.c, mouse.c --- */
void app_input(App *app, const Input *input);
void keys_press(App *app, const Input *input);
void keys_type(App *app, const Input *input); /* text: for the prompt, or a key */
void mouse_input(App *app, const Input *input);
void mouse_look(App *app); /* before a frame: nodes move away from a mouse that stands still */
/* What a button or a row of the menu does: that of its key. */
void keys_click(App *app, uint32_t key);
void keys_show_tab(App *app, DockTab tab, bool over);
void keys_show_heat(App *app, int mode); /* HeatMode */

/* --- hand.c: commands by hand. Each prints the Lua line that does the same. --- */
/* Makes the shown moment the end of the run: in the past another future begins there. False (and a
 * message) when that cannot be. */
bool hand_stand_here(App *app);
/* Submits the command and tells its Lua line, or why it was refused. */
bool hand_act(App *app, const Command *command, uint32_t *number);
/* The same for a line of Lua that is more than one command. */
bool hand_do(App *app, const char *line);
void hand_undo(App *app);
/* app->source is another run: nothing of the old one may be remembered. Shows it at `time`. */
void hand_take_run(App *app, SimTime time);

/* --- console.c: the prompt of the Console tab --- */
bool console_is_shown(const App *app);
bool console_has_focus(const App *app); /* keys and typed text go to the prompt */
void console_take_focus(App *app);
void console_drop_focus(App *app);
bool console_key(App *app, const Input *input); /* false: not a key of the prompt */
bool console_text(App *app, const char *chars); /* false: no prompt is open for it */
EditLine *console_line(App *app);               /* that takes text now; NULL: none does */
void console_click(App *app, Point at);
void console_scroll(App *app, int rows); /* > 0: back */
/* Before a frame: what is shown of it; while a reply is waited for also what follows from it. */
void console_frame(App *app);
void console_new_run(App *app); /* the run was done again, up to a moment */
void console_close(App *app);

bool console_edit_op(const Input *input, EditOp *op); /* what a key does in a line that is typed */

/* --- remark.c --- */
void remark_begin(App *app);
bool remark_key(App *app, const Input *input); /* false: nothing is being typed */
bool remark_text(App *app, const char *chars);

/* --- paste.c --- */
/* Text from the clipboard, for the line that is being typed. */
void app_paste(App *app, const char *text);

/* --- fault.c: each submits a Command --- */
void fault_process(App *app, CommandKind kind, HostId host);
void fault_slow(App *app, HostId host);
void fault_disk(App *app, HostId host); /* full, or with room again */
void fault_isolate(App *app, HostId host);
void fault_wall(App *app, Point from, Point to, bool oneway);
void fault_heal(App *app);
void fault_add_node(App *app); /* a fresh one, which no cluster knows yet */

/* --- move.c: slots are chosen in the map, and go to a node --- */
void move_choose(App *app, uint16_t from, uint16_t to);
void move_choose_none(App *app);
void move_to(App *app, HostId host);
/* While time passes: tells when redis-cli did not do what it was asked for by hand. */
void move_watch(App *app);

/* --- procedure.c --- */
/* A button of the operation in steps on the card, 1..; false: there are none now, and the digit means
 * something else. */
bool procedure_press(App *app, int number);

/* --- options.c --- */
typedef struct RenderOptions {
    const char *times;  /* "12.5,14": seconds or durations; "end" */
    const char *output; /* PNG; with several times "-1", "-2" go before the dot */
} RenderOptions;
#define PLOT_FILES_MAX 4
typedef struct PlotOptions {
    const char *files[PLOT_FILES_MAX]; /* the first one is Options.file, too */
    uint32_t count;
    const char *client, *node; /* whom the picture is about; NULL: all clients */
    const char *title;         /* NULL: that of the scenario */
} PlotOptions;
#define RDB_FILES_MAX 64
typedef struct Options {
    AppOptions app;
    const char *file;
    bool render, plot, help;
    bool exam; /* file: a recorded one, or NULL */
    RenderOptions pictures;
    PlotOptions plots;
    int width, height;
    float scale; /* 0: as the size suggests */
    SimTime from;
    bool has_from;
    uint16_t port;                  /* of the first node, for real clients; 0: there are none */
    const char *address;            /* where they come from */
    const char *record;             /* a trace at the end; NULL */
    const char *rdb[RDB_FILES_MAX]; /* whose keys the nodes begin with */
    uint32_t rdb_count;
    FutureChange fork; /* beside the run, one with this change; at 0: none */
    bool has_fork;
    SimTime until; /* of both; SIM_TIME_MAX: until their scripts have ended */
} Options;
/* False and *err for what cannot be understood. */
bool options_read(int argc, char **argv, Options *options, Error *err);
/* The number of times in the value of --at. */
uint32_t options_picture_count(const char *times);
/* out.png, or out-2.png for the second of several. */
void options_picture_name(const char *output, uint32_t index, uint32_t count, Text *name);
extern const char options_usage[];

/* --- overview.c: a folder of many runs as one picture, in which a run is chosen and opened --- */
typedef enum OverviewWish {
    WISH_NONE,
    WISH_OPEN,
    WISH_COPY,
    WISH_REPAIR,
    WISH_WITHOUT, /* two futures: as it was, and without the chosen fault */
    WISH_CLOSE
} OverviewWish;
typedef enum OverviewKind { OVERVIEW_SWEEP, OVERVIEW_DRILL, OVERVIEW_CURVE } OverviewKind;
typedef struct Overview {
    const char *folder;
    OverviewKind kind;
    SweepScreen cloud; /* of a sweep */
    DrillScreen board; /* of a drill */
    Curve curve;       /* of odds */
} Overview;
bool overview_is_folder(const char *path);
bool overview_open(Overview *overview, const char *folder, ThemeName theme, Error *err);
void overview_close(Overview *overview);
/* Draws it anew, in this size; borrowed until the next call. */
const DrawList *overview_frame(Overview *overview, float width, float height,
                               const TextMetrics *metrics);
ThemeName overview_theme(const Overview *overview);
bool *overview_dirty(Overview *overview);
/* What an event does, and what it asks for: the chosen run, its command, or the end. */
OverviewWish overview_input(Overview *overview, const Input *input);
/* Reads the folder again when a program at work has added to it. */
void overview_reload(Overview *overview);
/* The chosen run as a run of the app, at the moment that is worth a look; WISH_OPEN or WISH_WITHOUT. */
bool overview_open_run(const Overview *overview, OverviewWish wish, App *app, Error *err);
void overview_command(const Overview *overview, Text *out); /* that plays it */
/* For the two below: what a folder has; `size` is that of the results. */
bool overview_read(const char *folder, SweepPlan *plan, SweepResults *results, size_t *size,
                   Error *err);
char *overview_read_text(const char *folder, const char *name, Error *err); /* to be freed */

/* --- exam.c: the exam "3 a.m." --- */
/* Does what a recorded exam says; false and *err at the first line that cannot be done. */
bool exam_play_record(ExamScreen *desk, const char *text, Error *err);
/* Opens the exam of the options, with what is recorded of it. */
bool exam_open(ExamScreen *desk, const Options *options, Error *err);
/* False: the window closes. */
bool exam_input(ExamScreen *desk, const Input *input);
bool exam_write_record(const ExamScreen *desk, const char *path, Error *err);

/* --- sweep.c: the dots --- */
bool sweep_open(SweepScreen *cloud, const char *folder, Error *err);
OverviewWish sweep_input(SweepScreen *cloud, const Input *input);
void sweep_reload(SweepScreen *cloud, const char *folder);

/* --- drill.c: the weak places --- */
bool drill_open(DrillScreen *board, const char *folder, Error *err);
OverviewWish drill_input(DrillScreen *board, const Input *input);
void drill_reload(DrillScreen *board, const char *folder);
/* Starts the drill of the repaired twin, in a process of its own. */
bool drill_repair(DrillScreen *board, const char *folder, Error *err);

/* --- curve.c: the point of no return --- */
bool curve_read(Curve *curve, const char *folder, Error *err);
OverviewWish curve_input(Curve *curve, const char *folder, const Input *input);
/* The run at the chosen step; `without`: beside it the one that does not have the fault of that step. */
bool curve_open_run(const Curve *curve, const char *folder, bool without, App *app, Error *err);

/* --- serve.c: the nodes on the screen behind real ports --- */
void serve_options(Options *options);
Gateway *serve_open(App *app, const Options *options, Error *err);
/* Looks after clients for so long; then the present is shown, unless it is paused. */
bool serve_frame(App *app, Gateway *gateway, uint32_t frame_ms, Error *err);

/* --- render.c --- */
int render_pictures(App *app, const Options *options);
int render_overview(const Options *options);
int render_exam(const Options *options);
int render_futures(App *app, const Options *options);

/* --- plot.c --- */
int plot_pictures(const Options *options);

#endif
