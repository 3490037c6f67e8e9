/* story.h -- A StoryPrinter prints a run without beats as a few episodes between the
 * script's own narration, instead of listing every event. */
#ifndef TEXT_STORY_H
#define TEXT_STORY_H

#include "sim/analysis/metrics/metrics.h"
#include "viz/text/narrate.h"

typedef struct StoryPrinter StoryPrinter;

/* Creates a StoryPrinter, which borrows both arguments. `metrics` must be empty, and is fed each record read. */
StoryPrinter *story_create(Narrator *narrator, Metrics *metrics);
void story_destroy(StoryPrinter *self); /* NULL is allowed */

/* Reads the next record of the narrator's trace, and returns it in *record for the caller to use too. */
void story_read_next(StoryPrinter *self, TraceRecord *record);
/* Prints a finished trace: the narration, with each episode in its place, and then the verdict. After harm,
 * it points to the command line `explain`, unless that is NULL. */
void story_print(StoryPrinter *self, const char *explain);

#endif
