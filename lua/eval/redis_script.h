/* redis_script.h -- This engine runs EVAL and FCALL for virtual servers, in Lua 5.1 with a sandbox like that of
 * redis-server (protocol.md §1.7). The simulator gets it through SimConfig, so sim does not depend on Lua. */
#ifndef EVAL_REDIS_SCRIPT_H
#define EVAL_REDIS_SCRIPT_H

struct ScriptEngine;

/* Returns the engine that runs EVAL and FCALL, to be stored in SimConfig.scripts. */
const struct ScriptEngine *redis_script_engine(void);

#endif
