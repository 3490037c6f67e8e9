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
    /* The output file (-o). For several images, "-1", "-2" and so on are inserted before its extension. */
    const char *output;
    RenderFormat format;
} RenderOptions;
#define PLOT_FILES_MAX 4
typedef struct PlotOptions {
    const char *files[PLOT_FILES_MAX]; /* the files to plot; files[0] equals Options.file */
    uint32_t count;
    /* Restrict the plot to this client or node; NULL means all clients. */
    const char *client, *node;
    const char *title; /* NULL uses the title of the scenario */
} PlotOptions;
#define RDB_FILES_MAX 64
typedef struct Options {
    const CommandLine *line;
    AppOptions app;
    Text progress_path; /* the file of the course progress; empty for an export */
    bool is_course;     /* `file` is a course file, or the name of one */
    const char *file; /* the file or folder to open; if NULL, the start screen or the exam opens */
    bool render, plot;
    bool exam; /* open the exam; `file` is then a recorded exam, or NULL */
    RenderOptions pictures;
    PlotOptions plots;
    int width, height;
    bool has_size;
    float scale; /* the UI scale (--scale); 0 derives it from the size in pixels */
    SimTime from;
    bool has_from;
    bool has_beat;
    uint32_t beat;      /* --beat, counted from 1; 0 for all beats; CLI_END_CARD for "end" */
    uint32_t last_beat; /* the end of a range of beats; otherwise equal to `beat` */
    SimTime beat_time;  /* the time in "--beat 15s", for a walkthrough; else SIM_TIME_NEVER */
    bool
        wants_moment; /* an option chooses a moment or a detail of the run, and not a beat or a step */
    const char *const *command; /* the program that a served scenario grades, with its arguments */
    uint32_t command_count;
    uint16_t port;       /* the first node's port for real clients; 0 if none are served */
    const char *address; /* the address to listen on (--bind) */
    const char *record;  /* the file to record the session to, or NULL */
    const char *rdb[RDB_FILES_MAX]; /* the RDB files whose keys the nodes start with */
    uint32_t rdb_count;
    FutureChange fork; /* how the second branch differs from the first, if has_fork is set */
    bool has_fork;
    /* The virtual time at which an export, or both branches of a fork, end; SIM_TIME_MAX for the end of the script. */
    SimTime until;
} Options;
/* Parses the arguments into *line and, unless they ask for help, fills *options, which points into *line. Call
 * command_line_deinit even after a failure. */
[[nodiscard]] bool options_parse(int argc, char *const *argv, CommandLine *line, Options *options,
                                 Error *err);
/* Returns how many comma-separated times the value of --at lists. Each gives one image. */
uint32_t options_picture_count(const char *times);
/* Sets *name to the file name of one image: out.png, or out-2.png for the second of several. */
void options_picture_name(const char *output, uint32_t index, uint32_t count, Text *name);

#endif
