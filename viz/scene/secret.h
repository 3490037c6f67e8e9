/* secret.h -- This module decides when the run screen must hide information that would give away the answer to a
 * lesson's question. */
#ifndef SCENE_SECRET_H
#define SCENE_SECRET_H

#include "viz/scene/scene.h"

/* Returns true while a question's answer is hidden. Panels also hide a migrating slot's replies and believed owner. */
bool secret_is_kept(const Model *model, const UiState *ui);

#endif
