/* serverlog.h -- A ServerLog is the log of a virtual server, in the format of redis-server (docs/reference/trace.md).
 *
 * A run keeps logs only if they are requested (sim/world/observe/logs.h). Otherwise NodeEnv.log is NULL, and SERVER_LOG
 * does not even evaluate its arguments. So the arguments must have no side effects, and no rule may read the log.
 * logevent.h has the lines whose wording or level depends on the version. */
#ifndef CLUSTER_SERVERLOG_H
#define CLUSTER_SERVERLOG_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/cluster/effect.h"
#include "sim/trace/state/state.h"

/* Why cluster_state is fail. */
typedef enum DownReason : uint8_t { DOWN_NOT, DOWN_UNCOVERED, DOWN_MINORITY } DownReason;

#define SERVERLOG_BYTES_MAX (512u << 10) /* a log that reaches this size loses its older half */
#define SERVERLOG_NAME_SIZE 128

/* The values of `loglevel`. */
typedef enum LogLevel { LL_DEBUG, LL_VERBOSE, LL_NOTICE, LL_WARNING, LL_NOTHING } LogLevel;
#define SERVERLOG_MARKS ".-*#" /* the character that marks a log line, by LogLevel */

typedef struct LogEntry {
    SimTime time;
    uint32_t start, size; /* the line's place in ServerLog.text, without its newline */
    uint32_t message;     /* the offset of the message in the line, after the prefix */
    LogLevel level;
    char role; /* M (primary), S (replica) or C (child); a blank for the signal handler */
} LogEntry;

/* What the server logs of one run share: the table of addresses, the Unix time of the start, and the allocator. */
typedef struct LogContext {
    const AddrState *(*addrs)(void *world);
    void *world;
    uint64_t unix_base_ms;
    Mem *mem;
} LogContext;

/* The log of one host. It outlives a process, as a file does. */
typedef struct ServerLog {
    const LogContext *context;
    const struct Node *node; /* the cluster node of the running process; NULL if there is none */
    LogLevel level;
    uint32_t pid;
    bool is_replica;      /* selects the role letter S instead of M */
    bool is_child;        /* selects the role letter C, for a child process */
    char client[256];     /* the sender of the last CLUSTER command, as Valkey describes a client */
    bool is_from_primary; /* the last CLUSTER command arrived in the replication stream */
    ElectRefusal refusal; /* the last logged reason for "unable to failover" */
    uint32_t refusal_s;   /* when "Currently unable to failover" was last logged, in seconds */
    DownReason down_reason; /* the last logged reason for "Cluster is currently down" */
    uint64_t dropped;       /* the number of old lines that were dropped to limit the log's size */
    ARRAY_OF(LogEntry) entries;
    Text text;
} ServerLog;

static inline bool serverlog_wants(const NodeEnv *env, LogLevel level)
{
    return env->log && level >= env->log->level;
}

/* Writes a line to the log if its level is enabled; the arguments after `level` are those of printf. */
#define SERVER_LOG(env, level, ...)                                                                \
    (serverlog_wants(env, level) ? serverlog_write(env, level, __VA_ARGS__) : (void)0)
void serverlog_write(const NodeEnv *env, LogLevel level, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Writes a warning in the format of the signal handler, which has neither role nor date. */
void serverlog_write_signal(const NodeEnv *env, const char *message);

/* A formatted part of a log line, returned by value. Use it only within the arguments of SERVER_LOG. */
typedef struct LogWords {
    char chars[NODE_ID_SIZE + SERVERLOG_NAME_SIZE + 4];
} LogWords;
/* Returns the node's ID and, after Redis 7.0, its name in parentheses: "07c3...d2a1 (10.0.0.2:6379)". */
LogWords serverlog_node(const NodeEnv *env, NodeId node);
LogWords serverlog_shard(const NodeEnv *env, NodeId node); /* formats the node's shard ID */
LogWords serverlog_addr(const NodeEnv *env, AddrId addr);  /* formats as "10.0.0.2:6379" */

/* Sets the level from a value of the directive loglevel. `log` may be NULL. */
void serverlog_set_level(ServerLog *log, Slice word);

/* Returns the number of lines since the beginning of the run, including the dropped ones. */
uint64_t serverlog_count(const ServerLog *log);
/* Returns the log from line `number` on, each line with its newline; lines that were dropped are left out. */
Slice serverlog_since(const ServerLog *log, uint64_t number);

#endif
