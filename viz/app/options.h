/* options.h -- the command line of slotscope-view. */
#ifndef APP_OPTIONS_H
#define APP_OPTIONS_H

#include "viz/app/app.h"
#include "viz/os/commands.h"

/* Films come last. */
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
    const char *times;  /* "12.5,14": seconds or durations; "end" */
    const char *output; /* for several images, "-1", "-2" go before the dot */
    RenderFormat format;
    bool is_misnamed; /* a PNG image whose name has another ending */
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
    const CommandLine *line;
    AppOptions app;
    Text progress_path; /* of a window, which main.c adds; empty for an export */
    const char *file;   /* NULL: the start screen, unless `exam` is set */
    bool render, plot;
    bool exam; /* file: a recorded one, or NULL */
    RenderOptions pictures;
    PlotOptions plots;
    int width, height;
    bool has_size;
    float scale; /* 0: as the size suggests */
    SimTime from;
    bool has_from;
    bool has_beat;
    uint32_t beat;        /* from 1; 0: all of them; or CLI_END_CARD */
    uint32_t last_beat;   /* of a range; else the same */
    SimTime beat_time;    /* --beat 15s, a moment of the walkthrough; else SIM_TIME_NEVER */
    bool wants_dashboard; /* an option is given that only the dashboard has */
    uint16_t port;        /* of the first node, for real clients; 0: there are none */
    const char *address;  /* where they come from */
    const char *record;   /* a trace at the end; NULL */
    const char *rdb[RDB_FILES_MAX]; /* whose keys the nodes begin with */
    uint32_t rdb_count;
    FutureChange fork; /* beside the run, one with this change; at 0: none */
    bool has_fork;
    SimTime until; /* of both, or of an export; SIM_TIME_MAX: until their scripts have ended */
} Options;
/* Parses the arguments into *line and, unless it asks for help, fills *options, which borrows from
 * it. Call command_line_deinit in either case. */
bool options_parse(int argc, char *const *argv, CommandLine *line, Options *options, Error *err);
/* The number of times in the value of --at. */
uint32_t options_picture_count(const char *times);
/* out.png, or out-2.png for the second of several. */
void options_picture_name(const char *output, uint32_t index, uint32_t count, Text *name);

#endif
