/* replay_block.h -- A saved scenario begins with a call of `replay`, which repeats a run of the window: its seed, its
 * settings and the user's actions (docs/reference/lua.md).
 *
 * The window and the block perform an action in the same way, so the script cannot distinguish the two. */
#ifndef HOST_REPLAY_BLOCK_H
#define HOST_REPLAY_BLOCK_H

#include "lua/host/script.h"

/* If a scenario calls `replay` with a seed, sets *seed and returns true. The simulator needs the seed before the script
 * runs, so this runs a separate copy of the script, up to that call or to its first command for the simulator. */
bool replay_block_seed(Slice source, const ScriptSetting *settings, uint32_t setting_count,
                       uint64_t *seed);
/* Runs a line of the window as script_do does, but as an action of the block would run. */
[[nodiscard]] bool replay_block_act(Script *script, const char *line, Error *err);
/* Returns the ID for the user's next network fault. */
uint32_t replay_block_next_fault(const Script *script);
/* Returns the name by which the window's lines refer to the first cluster, or "". */
const char *replay_block_cluster_name(const Script *script);

#endif
