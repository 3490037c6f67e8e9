/* app_bench.h -- A Bench lets tests use the view as a person does, without a window: keys and mouse actions go in as
 * Input, and the test examines the state of the screen and the Lua lines that are printed. */
#ifndef TESTS_APP_BENCH_H
#define TESTS_APP_BENCH_H

#include "viz/app/app.h"

typedef struct Bench {
    App app;
    FILE *log;
    char said[4096];
} Bench;

/* A scenario for tests: it creates a cluster of six nodes, asks a question after 4 s, and ends 6 s later. */
extern const char bench_lesson[];

void bench_open(Bench *bench, const char *source); /* the run screen at 1920x1080, seed 3 */
void bench_load(Bench *bench, const char *source); /* the same, but runs and shows nothing */
void bench_open_at(Bench *bench, const char *source, SimTime time);
void bench_close(Bench *bench);
/* Writes the trace so far to a new file, and returns its size. `path` ends in XXXXXX, which is replaced as by
 * mkstemp. */
size_t bench_save(const Bench *bench, char *path);
void frame(Bench *bench);
/* Goes to a time that may not have been simulated yet. */
void go(Bench *bench, SimTime time);
/* Waits until the run has been replayed up to the user's last command, and that has been carried out. */
void finish_command(Bench *bench);
/* Selects a host, or none, performs an action of actions.def, and waits until it has been carried out. */
void bench_command(Bench *bench, uint32_t action, HostId host);
void bench_undo(Bench *bench); /* presses Ctrl+Z, and waits for the replay */
/* Lets wall time pass on the run screen, in frames of 10 ms, on a machine that simulates in no time. */
void bench_play(Bench *bench, uint32_t wall_ms);
void bench_paste(Bench *bench, const char *text);
/* Returns whether the run screen's caption, buttons or open tab have these words, without their markup. */
bool bench_says(Bench *bench, const char *words);
void act(Bench *bench, uint32_t action, int64_t argument); /* as a click with this action does */
/* Returns the clickable area of the last frame with this action, or NULL. An open menu hides those below it. */
const Hit *find_hit(const Bench *bench, uint32_t action, int64_t argument);
void press(Bench *bench, uint32_t key);
void press_with(Bench *bench, uint32_t key, uint32_t modifiers);
void type(Bench *bench, const char *chars); /* sends one text event for each character */
void click(Bench *bench, Point at, uint32_t button);
void click_on(Bench *bench, uint32_t action, int64_t argument); /* the area must exist */
/* Presses the left button at the first point, and moves along the others. `drop` releases it. */
void drag_along(Bench *bench, const Point *points, size_t count);
void drop(Bench *bench, Point from, Point at);
Point place(const Bench *bench, HostId host); /* where the stage draws the host */
const char *said(Bench *bench);               /* all that was printed so far */
ProcessStatus status(const Bench *bench, HostId host);

#endif
