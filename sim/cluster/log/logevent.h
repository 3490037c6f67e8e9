/* logevent.h -- LOG_EVENT writes the log lines whose wording or level depends on the server version. The texts are rows
 * of log_lines.def, so the rules of the protocol need only name the event. */
#ifndef CLUSTER_LOGEVENT_H
#define CLUSTER_LOGEVENT_H

#include "sim/cluster/log/serverlog.h"

typedef enum LogEvent {
#define LINE(NAME, levels, text) LOG_##NAME,
#define ALSO(levels, text)
#include "sim/cluster/log/log_lines.def"
#undef LINE
#undef ALSO
    LOG_EVENT_COUNT
} LogEvent;

/* The values for the placeholders of a row of log_lines.def. */
typedef struct LogValues {
    LogEvent event;
    NodeId node, other;
    AddrId addr;
    int64_t numbers[4];
    const char *texts[3];
} LogValues;

/* Logs an event: LOG_EVENT(env, LOG_VOTE_GRANTED, .node = candidate, .numbers = {epoch}). The arguments are evaluated
 * only if the run keeps logs. */
#define LOG_EVENT(env, ...)                                                                        \
    ((env)->log ? logevent_write(env, &(LogValues){.event = __VA_ARGS__}) : (void)0)
void logevent_write(const NodeEnv *env, const LogValues *values);

#endif
