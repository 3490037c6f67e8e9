/* describe.h -- a moment of a run in words, for whoever does not see the picture: what is going on, then a
 * line for each node, the slots without an owner, the clients, and an open question.
 *
 * A line is a name, a tab and a sentence without its subject; the first line has no name. */
#ifndef SCREENS_RUN_DESCRIBE_H
#define SCREENS_RUN_DESCRIBE_H

#include "viz/scene/scene.h"

void scene_describe(const Model *model, const UiState *ui, Text *out);
/* The question on the card: a line with it, then one for each choice: a sign, a tab and its words. The sign is
 * "?" while it may be chosen, "+" for what came true, "-" for a choice that did not, "=" for one whose outcome
 * is not told yet, " " for the others. Nothing when there is no question. */
void scene_question(const Model *model, const UiState *ui, Text *out);
/* A line for each shard: its letter, its colour as #rrggbb, its owner ("" for nobody that runs), by tabs. */
void scene_shards(const Model *model, const UiState *ui, Text *out);

#endif
