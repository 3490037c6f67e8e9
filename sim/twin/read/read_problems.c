/* read_problems.c -- finds the problems of problems.def in lines of text (reading.h). A line that looks like an error
 * is a problem unless it is known to be harmless. */
#include "sim/base/text/scan.h"
#include "sim/twin/logs.h"
#include "sim/twin/read/reading.h"

#include <string.h>

#define ADDRESS_CHARS SCAN_ALNUM ".:-_[]"
#define PHRASES(...)  ((const char *const[]){__VA_ARGS__, NULL})

static const struct {
    const char *const *reports, *const *ends;
} phrases[PROBLEM_KIND_COUNT] = {
#define PROBLEM(NAME, reports, ends, meaning) {PHRASES reports, PHRASES ends},
#include "sim/twin/problems.def"
#undef PROBLEM
};

static const char *const harmless[] = {"Using a password with",
                                       "without any password configured",
                                       "but no password is set",
                                       "in the same host",
                                       "Failover auth denied",
                                       "Waiting the delay before",
                                       "Redirected to slot",
                                       "overcommit",
                                       "TCP backlog setting",
                                       "Transparent Huge Pages",
                                       "no config file specified",
                                       "Changing databases number",
                                       "does not require authentication",
                                       "configEpoch collision",
                                       "WARNING: the cluster bus port is not authenticated",
                                       "Failed to write PID file",
                                       "GOSSIP ",
                                       NULL};

/* --- the parts of a line --- */

/* Returns whether the line contains one of the phrases. A capitalised phrase must not follow a capital letter, so that
 * "REMOVED" does not match "MOVED". */
static bool has_phrase(const char *line, const char *const *list)
{
    for (; *list; list++) {
        for (const char *at = strstr(line, *list); at; at = strstr(at + 1, *list)) {
            if (at == line || !scan_is_in(*at, SCAN_UPPER) || !scan_is_in(at[-1], SCAN_UPPER))
                return true;
        }
    }
    return false;
}

static bool has_error_word(Slice line)
{
    for (uint32_t at = 0, end; at < line.size; at = end + 1) {
        at = scan_until(line, at, SCAN_ALNUM);
        end = scan_over(line, at, SCAN_ALNUM "'-_");
        Slice word = {line.chars + at, end - at};
        if (scan_ends(word, "Exception") || scan_ends(word, "Error") ||
            scan_is_one_of(word, "err error errors exception warning fatal panic fail fails failed "
                                 "failure refused denied "
                                 "timeout timed unable unreachable cannot can't couldn't ioerr oom "
                                 "oomkilled crashloopbackoff"))
            return true;
    }
    return false;
}

/* Returns whether the line looks like part of a node list: "M: 07c37dfe... 10.0.0.1:6379", or a leading node ID. */
static bool resembles_node(Slice line)
{
    uint32_t digits = scan_over(line, 0, SCAN_HEX);
    return scan_starts(line, "M: ") || scan_starts(line, "S: ") ||
           scan_starts(line, "replicates ") || scan_starts(line, "slots:") ||
           (digits >= 20 && digits < line.size && digits <= NODE_ID_SIZE);
}

/* Returns whether the address from `at` to `end` is the client's own end of a connection. Netty prints
 * "L:host/LOCAL - R:host/REMOTE", Lettuce "/LOCAL -> host/REMOTE", Go "LOCAL->REMOTE", and Node.js
 * "REMOTE - Local (LOCAL)". */
static bool is_local_end(Slice line, uint32_t at, uint32_t end)
{
    Slice before = {line.chars, at};
    if (scan_starts(scan_from(line, end - 1), "->") || scan_ends(before, "Local (")) return true;
    if (!scan_ends(before, "/")) return false;
    uint32_t host = at - 1;
    while (scan_at(line, host - 1, ADDRESS_CHARS)) host--;
    return scan_starts(scan_from(line, host), "L:") || scan_starts(scan_from(line, end), " -> ");
}

/* Returns whether the word is an IPv4 or IPv6 address, followed by a port. */
static bool has_ip_and_port(Slice word)
{
    IpText ip;
    while (scan_at(word, word.size - 1, SCAN_DIGITS)) word.size--;
    if (!scan_ends(word, ":")) return false;
    IpKind kind = ip_parse(scan_trim((Slice){word.chars, word.size - 1}, "[]"), &ip);
    return kind == IP_V4 || kind == IP_V6;
}

/* Returns the last server address in the line: IP:port, or host:port after a word such as "at" or "to". Text before an
 * "@" is skipped, because it can be a password. */
static TwinEndpoint find_endpoint(Slice line)
{
    TwinEndpoint found = {{0}};
    Slice previous = slice_of("");
    while (scan_has(line, "@")) line = scan_from(line, scan_find(line, 0, "@") + 1);
    for (uint32_t at = 0, end; at < line.size; at = end + 1) {
        end = scan_over(line, at, ADDRESS_CHARS);
        Slice word = {line.chars + at, end - at};
        while (scan_at(word, word.size - 1, ".:]")) word.size--;
        if (scan_starts(word, "[") && !scan_has(word, "]")) word = scan_from(word, 1);
        if ((scan_is_one_of(previous, "at to node tcp") || has_ip_and_port(word)) &&
            !is_local_end(line, at, end)) {
            TwinEndpoint endpoint = twin_endpoint(word);
            if (endpoint.chars[0]) found = endpoint;
        }
        previous = word;
    }
    return found;
}

static void copy_last_id(Slice line, char *id)
{
    for (uint32_t at = 0, end; at < line.size; at = end + 1) {
        end = scan_over(line, at, SCAN_HEX);
        if (end - at == NODE_ID_SIZE) memcpy(id, line.chars + at, NODE_ID_SIZE);
    }
}

/* --- problems --- */

TwinProblem reading_problem(const Reading *reading, TwinProblemKind kind)
{
    TwinProblem problem = {
        .kind = kind,
        .place = place_of_line(reading->file, reading->paste.lines.items[reading->at].number)};
    if (reading->asked != ASKED_UNKNOWN)
        problem.address = twin_endpoint(slice_of(reading_view(reading)->address));
    if (reading->pod) problem.pod = *reading->pod;
    return problem;
}

void reading_add_problem(Reading *reading, TwinProblemKind kind)
{
    TwinProblem problem = reading_problem(reading, kind);
    twin_add_problem(reading->twin, &problem);
}

/* Marks earlier problems from redis-cli --cluster in this file as resolved by the line `end`. Of the lines without a
 * timestamp, only that tool's output is known to be in chronological order. */
static void end_tool_problems(Reading *reading, const LogEnd *end)
{
    if (end->kind != PROBLEM_JOIN_PENDING && end->kind != PROBLEM_CREATE_UNFINISHED &&
        end->kind != PROBLEM_CHECK_INCOMPLETE)
        return;
    for (uint32_t i = 0; i < reading->twin->problems.count; i++) {
        TwinProblem *old = &reading->twin->problems.items[i];
        if (old->kind != end->kind || old->end_line != 0 || old->place.file != reading->file)
            continue;
        old->end_file = reading->file;
        old->end_line = end->line;
    }
}

/* Marks earlier problems as over if this line says so ("Cluster state changed: ok"). True for any such line. */
static bool end_problems(Reading *reading, const char *line, uint32_t span)
{
    bool is_end = false;
    for (TwinProblemKind kind = 0; kind < PROBLEM_KIND_COUNT; kind++) {
        if (!has_phrase(line, phrases[kind].ends)) continue;
        LogEnd end = {.kind = kind, .line = reading->paste.lines.items[reading->at].number};
        if (kind == PROBLEM_NODE_FAILED) copy_last_id(slice_of(line), end.id);
        end_tool_problems(reading, &end);
        if (span != 0) logs_add_end(reading->twin, span, &end);
        is_end = true;
    }
    return is_end;
}

bool reading_is_warning(Slice message)
{
    return scan_starts(message, "WARNING") || scan_starts(message, "Warning");
}

/* Returns the kind of problem that the line reports, or PROBLEM_KIND_COUNT if it reports none. */
static TwinProblemKind classify(const char *line, LineSeverity severity)
{
    if (has_phrase(line, harmless)) return PROBLEM_KIND_COUNT;
    for (TwinProblemKind kind = 0; kind < PROBLEM_KIND_COUNT; kind++) {
        if (has_phrase(line, phrases[kind].reports)) return kind;
    }
    if (severity == SEVERITY_NOTICE) return PROBLEM_KIND_COUNT;
    if (resembles_node(slice_of(line))) return PROBLEM_UNREAD_NODE;
    return severity == SEVERITY_ERROR || has_error_word(slice_of(line)) ? PROBLEM_OTHER
                                                                        : PROBLEM_KIND_COUNT;
}

/* Adds the problems of a CLUSTER NODES line that a filter such as awk has cut down. Its first field names the node. */
static void add_cut_line(Reading *reading, Slice line)
{
    Slice first = {line.chars, scan_until(line, 0, " \t")};
    TwinProblem problem = {.kind = PROBLEM_PARTIAL_LIST,
                           .place = reading_place(reading, reading->at, reading->at)};
    twin_add_problem(reading->twin, &problem);
    problem.kind = PROBLEM_FLAGGED;
    problem.address = twin_endpoint(first);
    copy_last_id(first, problem.id);
    if (scan_has(line, ",fail") || scan_has(line, ",noaddr"))
        twin_add_problem(reading->twin, &problem);
}

bool reading_find_problem(Reading *reading, Slice line, LineSeverity severity, uint32_t span)
{
    Text text = {0};
    text_append_bytes(&text, line.chars, line.size);
    bool is_end = end_problems(reading, text_chars(&text), span);
    TwinProblemKind kind = classify(text_chars(&text), is_end ? SEVERITY_NOTICE : severity);
    text_deinit(&text);
    reading->is_understood |= is_end || kind != PROBLEM_KIND_COUNT;
    if (kind == PROBLEM_UNREAD_NODE && reading->is_filtered) {
        add_cut_line(reading, line);
        return true;
    }
    if (kind == PROBLEM_KIND_COUNT) return false;
    if (kind == PROBLEM_OTHER && span != 0 && reading_is_warning(line)) kind = PROBLEM_WARNING;
    TwinProblem problem = reading_problem(reading, kind);
    /* Take no server address from a log line or an unrecognised error, because an address there may be a client's. */
    if (span == 0 && kind != PROBLEM_OTHER) {
        TwinEndpoint named = find_endpoint(line);
        if (named.chars[0]) problem.address = named;
    }
    if (span != 0) problem.address.chars[0] = '\0';
    if (kind == PROBLEM_NODE_FAILED) copy_last_id(line, problem.id);
    problem.span = span;
    problem.is_unanswered = scan_has(line, "Error: no answer");
    problem.is_probe = problem.is_unanswered || scan_starts(line, "Could not connect to Redis") ||
                       scan_starts(line, "Could not connect to Valkey");
    twin_add_problem(reading->twin, &problem);
    return true;
}
