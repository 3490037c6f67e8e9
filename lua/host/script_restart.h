/* script_restart.h -- This function speeds up running one scenario with many seeds. Loading lua/api takes a quarter of
 * a short run, so later runs begin with a copy of the Lua state as it was after loading. */
#ifndef HOST_SCRIPT_RESTART_H
#define HOST_SCRIPT_RESTART_H

#include "lua/host/script.h"

/* Replaces `script` by a new one with the same name and options but a new seed, without loading lua/api again. */
Script *script_restart(Script *script, const char *source, size_t size, uint64_t seed, Error *err);

#endif
