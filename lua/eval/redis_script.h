/* redis_script.h -- the script engine of virtual servers: EVAL and FCALL run in Lua 5.1, in a
 * sandbox like that of redis-server (protocol.md §1.7). */
#ifndef EVAL_REDIS_SCRIPT_H
#define EVAL_REDIS_SCRIPT_H

struct ScriptEngine;

/* For SimConfig.scripts. */
const struct ScriptEngine *redis_script_engine(void);

#endif
