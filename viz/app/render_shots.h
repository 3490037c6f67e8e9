/* render_shots.h -- This module lists what an export shows, so that slides and films have the same contents in the same
 * order.
 *
 * A lesson is a sequence of shots. A sentence is one shot; a question, a turn, a goal or a case of an exercise is two,
 * before and after its answer. A run in the dashboard is a sequence of moments. */
#ifndef APP_RENDER_SHOTS_H
#define APP_RENDER_SHOTS_H

#include "viz/app/options.h"

/* --- a lesson --- */

/* A range of beats, or of steps in a walkthrough. The index after the last beat stands for the end card. */
typedef struct BeatRange {
    uint32_t first, last;
} BeatRange;

/* Returns the beats that --beat selects: by default all, and for PDF and films also the end card. Runs the script to
 * its end. */
BeatRange shots_range(App *app, const Options *options);
/* Returns false and sets *err if the script has failed, unless --beat selects only beats before the failure. */
bool shots_check_script(const App *app, const Options *options, Error *err);

/* Called with the lesson screen at the beginning of a shot; false stops the walk. */
typedef bool ShotVisitor(void *state);
/* Calls `visit` for each shot in the range. With `warns`, warns of each try that does not go as the script expects. */
bool shots_walk(App *app, BeatRange range, bool warns, ShotVisitor *visit, void *state, Error *err);
/* Returns false and sets *err if the script has failed in a try, or in a goal of a lab. */
bool shots_check_try(const App *app, Error *err);

/* --- the dashboard --- */

typedef struct Moments {
    SimTime from, until;
    /* The sentences, questions and answers, including the one shown at `from`. */
    RecordNumbers records;
    ARRAY_OF(Moment) episodes; /* used instead of `records` if the script has no narration */
} Moments;

/* Runs the script over the times of --from and --until, and lists the moments. Fails if these are
 * more than `span_max` apart. Call moments_deinit in either case. */
bool moments_find(Moments *moments, App *app, const Options *options, SimSpan span_max, Error *err);
void moments_deinit(Moments *moments);
void moments_show(const Moments *moments, App *app, uint32_t index);
/* Appends one plain line about the last moment that the app has reached; nothing if there is none. */
void moments_describe(const Moments *moments, App *app, Text *out);

#endif
