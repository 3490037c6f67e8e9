/* logs.c -- see logs.h. */
#include "sim/twin/logs.h"

#include "sim/base/hash/hash.h"
#include "sim/base/text/scan.h"

#include <string.h>

#define SPANS_MAX      4096 /* per-process logs tracked; problems in further ones never end */
#define THREAD_SKEW_MS 10   /* threads and children of a server write slightly out of order */
#define HOST_PID_MIN   100  /* lower process IDs recur in containers, so they identify no server */

/* --- names --- */

static uint64_t hash_text(uint64_t hash, Slice text)
{
    return hash_bytes(hash, text.chars, text.size);
}

/* Hashes a file name without its rotation suffix, as in "redis.log.1", "redis.log-20260105" and "redis.log.2.gz". */
static uint64_t hash_stem(uint64_t hash, Slice name)
{
    uint32_t end = scan_find(name, 0, ".log");
    Slice suffix = scan_from(name, scan_over(name, end + 4, SCAN_DIGITS ".-_"));
    suffix = scan_from(suffix, scan_starts(suffix, "gz") ? 2 : 0);
    return hash_text(hash_text(hash, (Slice){name.chars, end}), suffix);
}

/* Whether a word in a log line's prefix is a date, time or line number, and so does not identify the server. */
static bool is_changing(Slice word)
{
    uint32_t ip;
    return (scan_is_all(word, SCAN_DIGITS ".,+-/TZ") && !slice_ip(word, &ip)) ||
           scan_is_one_of(word, "jan feb mar apr may jun jul aug sep oct nov dec stdout stderr");
}

static void name_span(const Twin *twin, Slice names, Slice source, TwinLogSpan *span)
{
    const char *path = text_chars(&twin->files.items[span->file]), *name = text_file_name(path);
    span->folder = hash_bytes(HASH_START, path, (size_t)(name - path));
    span->file_stem = hash_stem(HASH_START, slice_of(name));
    span->origin = hash_text(HASH_START, names);
    span->origin_stem = hash_stem(HASH_START, names);
    for (uint32_t at = 0, end; at < source.size; at = end + 1) {
        end = scan_until(source, at, " \t:[]>");
        Slice word = {source.chars + at, end - at};
        if (word.size == 0 || is_changing(word)) continue;
        span->origin = hash_text(span->origin, word);
        span->origin_stem = hash_stem(span->origin_stem, word);
    }
}

/* --- spans --- */

/* Reads the port from "Running mode=cluster, port=7000.", and the ID from "Node configuration loaded, I'm ID". */
static void read_identity(Slice message, TwinLogSpan *span)
{
    Slice id = scan_from(message, scan_find(message, 0, ", I'm ") + 6);
    if (scan_over(id, 0, SCAN_HEX) == NODE_ID_SIZE)
        span->node_id = hash_bytes(HASH_START, id.chars, NODE_ID_SIZE) | 1;
    if (!scan_has(message, "Running mode=")) return;
    int64_t port;
    Slice digits = scan_from(message, scan_find(message, 0, "port=") + 5);
    digits.size = scan_over(digits, 0, SCAN_DIGITS);
    if (slice_integer(digits, &port) && port <= UINT16_MAX) span->port = (uint16_t)port;
}

static bool are_other_servers(const TwinLogSpan *a, const TwinLogSpan *b)
{
    return (a->port && b->port && a->port != b->port) ||
           (a->node_id && b->node_id && a->node_id != b->node_id);
}

/* Returns the span (the log lines of one process) that the single line in `added` continues, or NULL if none. */
static TwinLogSpan *find_span(const Twin *twin, const TwinLogSpan *added)
{
    for (uint32_t i = twin->log_spans.count; i-- > 0;) {
        TwinLogSpan *span = &twin->log_spans.items[i];
        if (span->file != added->file) break;
        if (span->pid != added->pid || span->origin != added->origin) continue;
        bool is_next = log_times_are_ordered(span->last_ms, added->first_ms + THREAD_SKEW_MS);
        return is_next && !are_other_servers(span, added) ? span : NULL;
    }
    return NULL;
}

uint32_t logs_add_line(Twin *twin, uint32_t file, Slice names, const LogLine *line)
{
    Slice message = line->message;
    TwinLogSpan added = {.file = file, .pid = line->pid, .first_ms = line->time_ms};
    read_identity(message, &added);
    if (added.port) twin->logged_port = added.port;
    if (line->time_ms == 0 || line->is_child) return LOG_SPAN_UNKNOWN;
    name_span(twin, names, line->source, &added);
    TwinLogSpan *span = find_span(twin, &added);
    if (!span && twin->log_spans.count == SPANS_MAX) return LOG_SPAN_UNKNOWN;
    if (!span) {
        array_push(NULL, &twin->log_spans, added);
        span = &twin->log_spans.items[twin->log_spans.count - 1];
    }
    if (line->time_ms > span->last_ms) span->last_ms = line->time_ms;
    if (added.port) span->port = added.port;
    if (added.node_id) span->node_id = added.node_id;
    span->has_start |=
        added.port || added.node_id || scan_has(message, "Ready to accept connections");
    return (uint32_t)(span - twin->log_spans.items) + 1;
}

static bool is_ended_by(TwinProblemKind kind, const char *id, const LogEnd *end)
{
    return kind == end->kind && strcmp(id, end->id) == 0;
}

static const LogEnd *find_end(const TwinLogSpan *span, TwinProblemKind kind, const char *id)
{
    for (uint32_t i = 0; i < span->ends.count; i++) {
        if (is_ended_by(kind, id, &span->ends.items[i])) return &span->ends.items[i];
    }
    return NULL;
}

void logs_add_end(Twin *twin, uint32_t span, const LogEnd *end)
{
    if (span == LOG_SPAN_UNKNOWN) return;
    for (uint32_t i = 0; i < twin->problems.count; i++) {
        TwinProblem *problem = &twin->problems.items[i];
        if (problem->span != span || problem->end_line != 0 ||
            !is_ended_by(problem->kind, problem->id, end))
            continue;
        problem->end_file = problem->place.file;
        problem->end_line = end->line;
    }
    TwinLogSpan *own = &twin->log_spans.items[span - 1];
    if (own->ends.count < TWIN_NODES_MAX && !find_end(own, end->kind, end->id))
        array_push(NULL, &own->ends, *end);
}

/* --- links between spans --- */

/* Why two stretches of log lines seem to be from the same server, from the weakest evidence to the strongest. */
typedef enum Evidence {
    EVIDENCE_NONE,
    EVIDENCE_RESTART, /* one process exits, and another starts later in the same log */
    EVIDENCE_PORT,
    EVIDENCE_PID,
    EVIDENCE_NODE_ID
} Evidence;

static bool is_same_log(const TwinLogSpan *a, const TwinLogSpan *b)
{
    return a->folder == b->folder && a->file_stem == b->file_stem &&
           a->origin_stem == b->origin_stem;
}

static bool share(const TwinLogSpan *a, const TwinLogSpan *b, Evidence evidence)
{
    if (are_other_servers(a, b)) return false;
    if (evidence == EVIDENCE_NODE_ID) return a->node_id && a->node_id == b->node_id;
    if (evidence == EVIDENCE_PID)
        return a->pid == b->pid && a->folder == b->folder && a->origin_stem == b->origin_stem &&
               (a->pid >= HOST_PID_MIN || is_same_log(a, b));
    return is_same_log(a, b) && (evidence == EVIDENCE_RESTART || (a->port && a->port == b->port));
}

static Evidence find_evidence(const TwinLogSpan *a, const TwinLogSpan *b)
{
    bool are_rotated = a->file != b->file || a->origin != b->origin;
    if (a == b || !log_times_are_ordered(a->last_ms, b->first_ms)) return EVIDENCE_NONE;
    if (share(a, b, EVIDENCE_NODE_ID)) return EVIDENCE_NODE_ID;
    if (share(a, b, EVIDENCE_PID) && (a->pid >= HOST_PID_MIN || are_rotated)) return EVIDENCE_PID;
    if (share(a, b, EVIDENCE_PORT)) return EVIDENCE_PORT;
    return a->has_exited && b->has_start && share(a, b, EVIDENCE_RESTART) ? EVIDENCE_RESTART
                                                                          : EVIDENCE_NONE;
}

/* Returns the stretch of log lines in which the server that wrote `span` continues, or NULL. A clue, such as an equal
 * port, does not count if a third stretch from the same period has it too. */
static const TwinLogSpan *find_next(const Twin *twin, const TwinLogSpan *span)
{
    const TwinLogSpan *all = twin->log_spans.items, *next = NULL;
    for (uint32_t i = 0; i < twin->log_spans.count; i++) {
        if ((!next || all[i].first_ms < next->first_ms) && find_evidence(span, &all[i]))
            next = &all[i];
    }
    Evidence evidence = next ? find_evidence(span, next) : EVIDENCE_NONE;
    for (uint32_t i = 0; next && i < twin->log_spans.count; i++) {
        if (&all[i] != span && &all[i] != next && all[i].last_ms >= span->first_ms &&
            all[i].first_ms <= next->last_ms && share(span, &all[i], evidence))
            return NULL;
    }
    return next && next->last_ms > span->first_ms ? next : NULL;
}

static bool reports_exit(TwinProblemKind kind)
{
    return kind == PROBLEM_CRASH || kind == PROBLEM_SHUTDOWN || kind == PROBLEM_NODES_CONF ||
           kind == PROBLEM_BUS_PROTECTED;
}

void logs_end_problems(Twin *twin)
{
    TwinLogSpan *spans = twin->log_spans.items;
    uint32_t count = twin->log_spans.count;
    if (count == 0) return;
    for (uint32_t i = 0; i < twin->problems.count; i++) {
        const TwinProblem *problem = &twin->problems.items[i];
        if (problem->span - 1 < count && problem->end_line == 0 && reports_exit(problem->kind))
            spans[problem->span - 1].has_exited = true;
    }
    for (uint32_t i = 0; i < count; i++) spans[i].next = find_next(twin, &spans[i]);
    for (uint32_t i = 0; i < twin->problems.count; i++) {
        TwinProblem *problem = &twin->problems.items[i];
        const TwinLogSpan *span = problem->span - 1 < count ? spans[problem->span - 1].next : NULL;
        for (; span && problem->end_line == 0; span = span->next) {
            const LogEnd *end = find_end(span, problem->kind, problem->id);
            problem->end_file = span->file;
            problem->end_line = end ? end->line : 0;
        }
    }
}

void logs_deinit(Twin *twin)
{
    for (uint32_t i = 0; i < twin->log_spans.count; i++)
        array_deinit(NULL, &twin->log_spans.items[i].ends);
    array_deinit(NULL, &twin->log_spans);
}
