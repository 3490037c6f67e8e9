/* script_slice.h -- These functions run a script in slices between the frames of a window, so that the window stays
 * responsive. Killing hundreds of nodes takes seconds, but no virtual time. */
#ifndef HOST_SCRIPT_SLICE_H
#define HOST_SCRIPT_SLICE_H

#include "lua/host/script.h"

/* As script_run, but it may return early: after a costly command, or as sim/world/slices.h says. The next call of
 * either function continues there, and the run is the same. Until then the caller must not change the script or its
 * simulator. */
ScriptStatus script_run_slice(Script *script, SimTime until, Error *err);
bool script_is_suspended(const Script *script);

#endif
