/* read_log.c -- lines of the log of a Redis or Valkey server (reading.h). */
#include "sim/base/hash.h"
#include "sim/base/scan.h"
#include "sim/twin/reading.h"

#define TIMESTAMP_SIZE_MAX 40

/* "1:M 05 Jan 2026 10:00:00.123 # MESSAGE", with a timestamp of any format */
static bool split_legacy(Slice line, Slice *message, bool *is_warning)
{
    uint32_t at = scan_over(line, 0, SCAN_DIGITS ":");
    if (!scan_at(line, at, "MSCX") || !scan_at(line, at + 1, " ") ||
        !scan_at(line, at + 2, SCAN_DIGITS))
        return false;
    for (uint32_t end = at + TIMESTAMP_SIZE_MAX; at < end; at++) {
        if (!scan_at(line, at, " ") || !scan_at(line, at + 1, ".-*#") ||
            !scan_at(line, at + 2, " "))
            continue;
        *message = scan_from(line, at + 3);
        *is_warning = scan_at(line, at + 1, "#");
        return true;
    }
    return false;
}

/* Valkey's `log-format logfmt` and `log-format json` */
static bool split_structured(Slice line, Slice *message, bool *is_warning)
{
    if (!scan_starts(line, "pid=") && !scan_starts(line, "{\"pid\":")) return false;
    Slice head = {line.chars, scan_find(line, 0, "message")};
    *message = scan_from(line, head.size);
    *is_warning = scan_has(head, "warning");
    return message->size > 0 && scan_has(head, "role");
}

/* "Running mode=cluster, port=7000." */
static void read_port(Twin *twin, Slice message)
{
    int64_t port;
    Slice digits = scan_from(message, scan_find(message, 0, "port=") + 5);
    digits.size = scan_over(digits, 0, SCAN_DIGITS);
    if (slice_integer(digits, &port) && port <= UINT16_MAX) twin->logged_port = (uint16_t)port;
}

bool reading_log(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at), message;
    bool is_warning;
    if (!split_legacy(line, &message, &is_warning) &&
        !split_structured(line, &message, &is_warning))
        return false;
    /* A node line behind the prefix of a log */
    if (line_node_start(&reading->words) < reading->words.count && scan_has(message, "connected"))
        return false;
    if (scan_has(message, "Running mode=")) read_port(reading->twin, message);
    const Text *names = &reading_view(reading)->names;
    uint64_t log = hash_bytes(HASH_START, text_chars(names), names->size) | 1;
    reading_find_problem(reading, message, is_warning ? SEVERITY_UNKNOWN : SEVERITY_NOTICE, log);
    account_cite_diagnostic(reading->twin, reading_place(reading, reading->at, reading->at),
                            "server logs", NULL);
    reading->is_understood = true;
    return true;
}
