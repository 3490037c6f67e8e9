/* secret.h -- This module decides when the dashboard must hide information that would give away the answer to a
 * lesson's question. */
#ifndef SCENE_SECRET_H
#define SCENE_SECRET_H

#include "viz/scene/scene.h"

/* True from any question until its answer is shown. Replies for a migrating slot and the beliefs
 * about its owner are hidden meanwhile. */
bool secret_is_kept(const Model *model, const UiState *ui);

#endif
