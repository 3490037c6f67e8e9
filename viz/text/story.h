/* story.h -- the episodes of a run without beats, as text between the script's own words. */
#ifndef TEXT_STORY_H
#define TEXT_STORY_H

#include "viz/text/narrate.h"

/* Gives the rest of a finished trace to the narrator, and prints each episode at its place; then the result. */
void story_print(Narrator *narrator);

#endif
