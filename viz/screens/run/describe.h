/* describe.h -- This function describes a moment of a run in words, for users who cannot see the picture: a summary,
 * then a line for each node, the slots without an owner, the clients, and an open question.
 *
 * Each line has a subject, such as a node's name, then a tab and the rest of the sentence. The summary has none. */
#ifndef SCREENS_RUN_DESCRIBE_H
#define SCREENS_RUN_DESCRIBE_H

#include "viz/scene/scene.h"

void scene_describe(const Model *model, const UiState *ui, Text *out);

#endif
