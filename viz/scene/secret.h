/* secret.h -- whether the dashboard hides what could answer a question. */
#ifndef SCENE_SECRET_H
#define SCENE_SECRET_H

#include "viz/scene/scene.h"

/* True from any question until its answer is shown. Replies for a migrating slot and the beliefs
 * about its owner are hidden meanwhile. */
bool secret_is_kept(const Model *model, const UiState *ui);

#endif
