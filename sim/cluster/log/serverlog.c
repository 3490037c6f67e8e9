/* serverlog.c -- see serverlog.h. Redis: serverLogRaw(). */
#include "sim/cluster/log/serverlog.h"

#include "sim/cluster/labels.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/shard.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define MESSAGE_SIZE 1024 /* the longest log message, in bytes (Redis: LOG_MAX_LEN) */
#define DAY_MS       86400000u

/* --- writing --- */

static uint32_t days_of_year(uint32_t year)
{
    return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 366 : 365;
}

static uint32_t days_of_month(uint32_t month, uint32_t year)
{
    static const uint8_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    return month == 1 ? days_of_year(year) - 337 : days[month];
}

/* Appends a date in UTC, such as "30 Dec 2025 20:13:20.000". */
static void append_date(uint64_t unix_ms, Text *out)
{
    static const char months[][4] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                     "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    uint32_t day = (uint32_t)(unix_ms / DAY_MS), ms = (uint32_t)(unix_ms % DAY_MS);
    uint32_t year = 1970, month = 0;
    while (day >= days_of_year(year)) day -= days_of_year(year++);
    while (month < 11 && day >= days_of_month(month, year)) day -= days_of_month(month++, year);
    text_append(out, "%02u %s %u %02u:%02u:%02u.%03u", day + 1, months[month], year, ms / 3600000,
                ms / 60000 % 60, ms / 1000 % 60, ms % 1000);
}

static void drop_older_half(ServerLog *log)
{
    uint32_t gone = log->entries.count / 2, bytes = log->entries.items[gone].start;
    log->entries.count -= gone;
    for (uint32_t i = 0; i < log->entries.count; i++) {
        log->entries.items[i] = log->entries.items[i + gone];
        log->entries.items[i].start -= bytes;
    }
    memmove(log->text.chars, log->text.chars + bytes, log->text.size - bytes);
    text_cut(&log->text, log->text.size - bytes);
    log->dropped += gone;
}

static uint64_t unix_ms_of(const NodeEnv *env)
{
    return env->log->context->unix_base_ms + env->now_ms - NODE_CLOCK_BASE_MS;
}

static LogEntry begin_line(const NodeEnv *env, LogLevel level)
{
    ServerLog *log = env->log;
    /* Drop old lines before the limit is reached, because exceeding it would make the buffer grow to twice its size. */
    if (log->text.size + 2 * MESSAGE_SIZE > SERVERLOG_BYTES_MAX) drop_older_half(log);
    LogEntry entry = {.time = env->now, .start = log->text.size, .level = level};
    text_append(&log->text, "%u:", log->pid);
    return entry;
}

static void end_line(ServerLog *log, LogEntry entry, const char *message)
{
    entry.message = log->text.size - entry.start;
    text_append(&log->text, "%s\n", message);
    entry.size = log->text.size - entry.start - 1;
    array_push(log->context->mem, &log->entries, entry);
}

void serverlog_write(const NodeEnv *env, LogLevel level, const char *format, ...)
{
    ServerLog *log = env->log;
    char message[MESSAGE_SIZE];
    va_list args;
    va_start(args, format);
    vsnprintf(message, sizeof(message), format, args);
    va_end(args);

    LogEntry entry = begin_line(env, level);
    entry.role = log->is_replica ? 'S' : 'M';
    if (log->is_child) entry.role = 'C';
    text_append(&log->text, "%c ", entry.role);
    append_date(unix_ms_of(env), &log->text);
    text_append(&log->text, " %c ", SERVERLOG_MARKS[level]);
    end_line(log, entry, message);
}

void serverlog_write_signal(const NodeEnv *env, const char *message)
{
    LogEntry entry = begin_line(env, LL_WARNING);
    entry.role = ' ';
    text_append(&env->log->text, "signal-handler (%" PRIu64 ") ", unix_ms_of(env) / 1000);
    end_line(env->log, entry, message);
}

/* --- parts of a line --- */

LogWords serverlog_addr(const NodeEnv *env, AddrId addr)
{
    const LogContext *context = env->log->context;
    LogWords words = {":0"};
    if (addr == ADDR_NONE) return words;
    snprintf(words.chars, sizeof(words.chars), "%s",
             addr_text(&context->addrs(context->world)[addr]).chars);
    return words;
}

LogWords serverlog_node(const NodeEnv *env, NodeId node)
{
    const Node *self = env->log->node;
    const NodeEntry *entry = &env->directory->nodes.items[node];
    const char *name = self ? labels_get(&self->labels, node, LABEL_NODENAME) : NULL;
    Family version = rules_family(env->rules);
    bool is_known = self && peer_known(self, node);
    LogWords words, addr = serverlog_addr(env, is_known ? self->peers[node].addr : entry->addr);
    if (!name) name = version == FAMILY_VALKEY ? addr.chars : "";
    if (version == FAMILY_REDIS_7) snprintf(words.chars, sizeof(words.chars), "%.40s", entry->id);
    else snprintf(words.chars, sizeof(words.chars), "%.40s (%.127s)", entry->id, name);
    return words;
}

LogWords serverlog_shard(const NodeEnv *env, NodeId node)
{
    LogWords words = {""};
    ShardId shard = env->log->node ? shard_of(env->log->node, node) : SHARD_ID_NONE;
    if (shard != SHARD_ID_NONE) shard_text(shard, env->directory, words.chars);
    return words;
}

/* --- settings --- */

void serverlog_set_level(ServerLog *log, Slice word)
{
    static const char *const words[] = {"debug", "verbose", "notice", "warning", "nothing"};
    for (uint32_t i = 0; log && i < ARRAY_LENGTH(words); i++)
        if (slice_is(word, words[i])) log->level = (LogLevel)i;
}

/* --- reading --- */

uint64_t serverlog_count(const ServerLog *log)
{
    return log->dropped + log->entries.count;
}

Slice serverlog_since(const ServerLog *log, uint64_t number)
{
    uint64_t index = number > log->dropped ? number - log->dropped : 0;
    if (index >= log->entries.count) return slice_of("");
    uint32_t start = log->entries.items[index].start;
    return (Slice){log->text.chars + start, log->text.size - start};
}
