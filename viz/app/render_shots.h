/* render_shots.h -- what slides and films show, in order.
 *
 * A lesson is a sequence of shots: a sentence is one, and a question, a turn, a goal or a case of an exercise
 * is two, before and after its answer. A run in the dashboard is a sequence of moments. */
#ifndef APP_RENDER_SHOTS_H
#define APP_RENDER_SHOTS_H

#include "viz/app/options.h"

/* --- a lesson --- */

/* Indices of beats; the number of beats is the index of the end card. In a walkthrough, of steps. */
typedef struct BeatRange {
    uint32_t first, last;
} BeatRange;

/* The beats of --beat. Without a number, all of them, and in slides and films the end card too. Runs
 * the script to its end. */
BeatRange shots_range(App *app, const Options *options);
/* False if the script has failed, unless --beat names beats before that. */
bool shots_check_script(const App *app, const Options *options, Error *err);

/* Called with the lesson screen at the beginning of a shot; false stops the walk. */
typedef bool ShotVisitor(void *state);
/* `warns`: of tries that do not go as the script expects. */
bool shots_walk(App *app, BeatRange range, bool warns, ShotVisitor *visit, void *state, Error *err);
/* False if the script has failed in a try, or in a goal of a lab. */
bool shots_check_try(const App *app, Error *err);

/* --- the dashboard --- */

typedef struct Moments {
    SimTime from, until;
    RecordNumbers
        records; /* sentences, questions and answers; also the one that still stands at `from` */
    ARRAY_OF(Moment) episodes; /* instead, if the script has none */
} Moments;

/* Runs the script over the times of --from and --until, and lists the moments. Fails if these are
 * more than `span_max` apart. Call moments_deinit in either case. */
bool moments_find(Moments *moments, App *app, const Options *options, SimSpan span_max, Error *err);
void moments_deinit(Moments *moments);
void moments_show(const Moments *moments, App *app, uint32_t index);
/* Appends one plain line about the last moment that the app has reached; nothing if there is none. */
void moments_describe(const Moments *moments, App *app, Text *out);

#endif
