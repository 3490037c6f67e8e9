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

void bench_open(Bench *bench, const char *source); /* 1920x1080, seed 3 */
void bench_open_at(Bench *bench, const char *source, SimTime time);
void bench_close(Bench *bench);
/* Writes the trace so far to a new file, and returns its size. `path` ends in XXXXXX, which is replaced as by
 * mkstemp. */
size_t bench_save(const Bench *bench, char *path);
void frame(Bench *bench);
/* Goes to a time that may not have been simulated yet. */
void go(Bench *bench, SimTime time);
void press(Bench *bench, uint32_t key);
void press_with(Bench *bench, uint32_t key, uint32_t modifiers);
void type(Bench *bench, const char *chars); /* sends one text event for each character */
void click(Bench *bench, Point at, uint32_t button);
Point place(const Bench *bench, HostId host); /* where the stage draws the host */
const char *said(Bench *bench);               /* all that was printed so far */
ProcessStatus status(const Bench *bench, HostId host);

#endif
