/* render_shots.h -- This module lists what an export shows, so that slides and films have the same contents. A lesson
 * is a sequence of "shots", each of which becomes a slide or a scene. A sentence is one shot; a question, a task, a
 * goal or a case of an exercise is two, before and after its answer. A part of a run is a sequence of "moments":
 * the times of its narration, or else of its episodes. */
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
/* Returns false and sets *err if the script has failed. */
[[nodiscard]] bool shots_check_script(const App *app, Error *err);

/* Called when the lesson screen shows the start of a shot (one slide or scene of an export). Returns false to stop. */
typedef bool ShotVisitor(void *state);
/* Calls `visit` for each shot (slide or scene) of these beats. With `warns`, prints a warning for each try in which an
 * expectation fails, or in which the solution does not win. */
[[nodiscard]] bool shots_walk(App *app, BeatRange range, bool warns, ShotVisitor *visit,
                              void *state, Error *err);
/* Returns false and sets *err if the script has failed in a try, or in a goal of a lab. */
[[nodiscard]] bool shots_check_try(const App *app, Error *err);

/* --- moments of a run --- */

typedef struct Moments {
    SimTime from, until;
    /* The records of the narration (sentences, questions and answers), starting with the one shown at `from`. */
    RecordNumbers records;
    ARRAY_OF(Moment) episodes; /* the moments of the episodes, if the script has no narration */
} Moments;

/* Runs the script from --from to --until, and lists the moments that an export shows. Fails if the two times are more
 * than `span_max` apart. Call moments_deinit even after a failure. */
[[nodiscard]] bool moments_find(Moments *moments, App *app, const Options *options,
                                SimSpan span_max, Error *err);
void moments_deinit(Moments *moments);
void moments_show(const Moments *moments, App *app, uint32_t index);
/* Appends the latest sentence, question or episode caption at the shown time, without markup, for a subtitle. */
void moments_describe(const Moments *moments, App *app, Text *out);

#endif
