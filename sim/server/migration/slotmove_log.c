/* slotmove_log.c -- the lines that Valkey logs about an atomic slot migration (slotmove.h). */
#include "sim/server/server_internal.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* Appends a description such as "{name: ..., operation: export, target_node_id: ..., slots: 0-99}". */
static void describe(const SlotMove *move, const NodeEnv *env, Text *out)
{
    const char *side = move->is_import ? "source" : "target";
    NodeId other = move->is_import ? move->source : move->target;
    const char *id = move->was_told ? "unknown" : env->directory->nodes.items[other].id;
    text_append(out, "{name: %.*s, operation: %s, %s_node_id: %.*s, ", NODE_ID_SIZE, move->name,
                move->is_import ? "import" : "export", side, NODE_ID_SIZE, id);
    text_append(out, "slots: %s}", text_chars(&move->ranges));
}

void slotmove_log(const SlotMove *move, const NodeEnv *env, LogLevel level, const char *format, ...)
{
    char line[512];
    if (!serverlog_wants(env, level)) return;
    va_list args;
    va_start(args, format);
    (void)vsnprintf(line, sizeof(line), format, args);
    va_end(args);
    const char *mark = strstr(line, "{}");
    SIM_ASSERT(mark);
    Text description = {.mem = env->mem};
    describe(move, env, &description);
    serverlog_write(env, level, "%.*s%s%s", (int)(mark - line), line, text_chars(&description),
                    mark + 2);
    text_deinit(&description);
}
