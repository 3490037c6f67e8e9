/* script_slice.h -- These functions run a script in slices between the frames of a window, so that the window stays
 * responsive. Killing hundreds of nodes takes seconds, but no virtual time. */
#ifndef HOST_SCRIPT_SLICE_H
#define HOST_SCRIPT_SLICE_H

#include "lua/host/script.h"

/* Runs the script towards `until`, but returns early after a costly command or when the work for one frame is used up.
 * The next call of this function or of script_run continues there, with the same result as an unbroken run. Until then
 * the caller must not change the script or its simulator. */
ScriptStatus script_run_slice(Script *script, SimTime until, Error *err);
bool script_is_suspended(const Script *script);

#endif
