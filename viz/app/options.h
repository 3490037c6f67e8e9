/* options.h -- This module parses the command line of slotscope-view into Options, which the window and all exports
 * share. */
#ifndef APP_OPTIONS_H
#define APP_OPTIONS_H

#include "viz/app/app.h"
#include "viz/os/commands.h"

/* The formats of an export. The film formats must come last. */
typedef enum RenderFormat {
    RENDER_PNG,
    RENDER_SVG,
    RENDER_PDF,
    RENDER_MP4,
    RENDER_WEBM,
    RENDER_GIF
} RenderFormat;
#define RENDER_ENDINGS ".png, .svg, .pdf, .mp4, .webm or .gif"

typedef struct RenderOptions {
    const char *times; /* the value of --at: seconds, durations or "end", as in "12.5,14" */
    /* For several images, "-1", "-2" and so on are inserted before the extension. */
    const char *output;
    RenderFormat format;
    bool is_misnamed; /* a PNG image whose name has another ending */
} RenderOptions;
#define PLOT_FILES_MAX 4
typedef struct PlotOptions {
    const char *files[PLOT_FILES_MAX]; /* the first file is also Options.file */
    uint32_t count;
    /* Restrict the plot to this client or node; NULL means all clients. */
    const char *client, *node;
    const char *title; /* NULL uses the title of the scenario */
} PlotOptions;
#define RDB_FILES_MAX 64
typedef struct Options {
    const CommandLine *line;
    AppOptions app;
    Text progress_path; /* set by main.c for a window; empty for an export */
    const char *file;   /* if NULL, the start screen opens, unless `exam` is set */
    bool render, plot;
    bool exam; /* open the exam; `file` is then a recorded exam, or NULL */
    RenderOptions pictures;
    PlotOptions plots;
    int width, height;
    bool has_size;
    float scale; /* 0 chooses the scale from the size */
    SimTime from;
    bool has_from;
    bool has_beat;
    uint32_t beat;        /* counted from 1; 0 means all beats; or CLI_END_CARD */
    uint32_t last_beat;   /* the end of a range of beats; otherwise equal to `beat` */
    SimTime beat_time;    /* --beat 15s, a moment of the walkthrough; else SIM_TIME_NEVER */
    bool wants_dashboard; /* an option is given that only the dashboard has */
    uint16_t port;        /* the first node's port for real clients; 0 if none are served */
    const char *address;  /* the address to listen on (--bind) */
    const char *record;   /* the file to record the session to, or NULL */
    const char *rdb[RDB_FILES_MAX]; /* the RDB files whose keys the nodes start with */
    uint32_t rdb_count;
    FutureChange fork; /* the change of a second branch, if has_fork is set */
    bool has_fork;
    /* The end of both branches or of an export; SIM_TIME_MAX means the script's end. */
    SimTime until;
} Options;
/* Parses the arguments into *line and, unless it asks for help, fills *options, which borrows from
 * it. Call command_line_deinit in either case. */
bool options_parse(int argc, char *const *argv, CommandLine *line, Options *options, Error *err);
/* The number of times in the value of --at. */
uint32_t options_picture_count(const char *times);
/* Sets *name to the file name of one image: out.png, or out-2.png for the second of several. */
void options_picture_name(const char *output, uint32_t index, uint32_t count, Text *name);

#endif
