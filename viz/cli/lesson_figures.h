/* lesson_figures.h -- A LessonFigures adds the descriptions of a lesson's figures to its text in the terminal.
 *
 * It says only what is new since the previous beat, if that had the same kind of figure. The texts of the
 * trace must stay valid while it is read, so a running script needs a pager (cli_open_narrated). */
#ifndef CLI_LESSON_FIGURES_H
#define CLI_LESSON_FIGURES_H

#include "viz/text/narrate.h"

typedef struct LessonFigures LessonFigures;

/* The trace and the narrator are borrowed. */
LessonFigures *lesson_figures_create(const Trace *trace, Narrator *narrator);
void lesson_figures_destroy(LessonFigures *self); /* NULL is allowed */

typedef enum LessonProgress { LESSON_RUNS, LESSON_HAS_ENDED } LessonProgress;

/* Reads the new records of the trace. Returns the last record that may be narrated: a figure is described at the start
 * of its beat, which must therefore have ended. */
uint64_t lesson_figures_update(LessonFigures *self, LessonProgress progress);
/* Narrates the next record, with the description that belongs to it. */
void lesson_figures_narrate_record(LessonFigures *self, const TraceRecord *record);
/* Reads the new records, and narrates all that may be narrated. */
void lesson_figures_narrate(LessonFigures *self, LessonProgress progress);

#endif
