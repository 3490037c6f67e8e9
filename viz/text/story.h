/* story.h -- the episodes of a run without beats, as text between the script's own words. */
#ifndef TEXT_STORY_H
#define TEXT_STORY_H

#include "sim/analysis/metrics/metrics.h"
#include "viz/text/narrate.h"

typedef struct StoryPrinter StoryPrinter; /* opaque */

/* Borrows both. The metrics are new, and get each record that the story reads. */
StoryPrinter *story_create(Narrator *narrator, Metrics *metrics);
void story_destroy(StoryPrinter *self); /* NULL is allowed */

/* Reads the next record of the narrator's trace, and shares it with the caller. */
void story_read_next(StoryPrinter *self, TraceRecord *record);
/* Gives a finished trace to the narrator, and prints each episode at its place; then the result. */
void story_print(StoryPrinter *self);

#endif
