/* log_line.c -- see log_line.h. */
#include "sim/twin/read/log_line.h"

#include "sim/base/text/scan.h"

#define TIMESTAMP_SIZE_MAX 40
#define DAY_MS             INT64_C(86400000)
#define MISSING_YEAR       1972 /* assumed for timestamps without a year; a leap year */

/* --- timestamps --- */

/* Returns the month (1 to 12) whose abbreviated name is in the text, or 0. */
static int64_t find_month(Slice text)
{
    static const char names[][4] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                    "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (scan_has(text, names[i])) return (int64_t)i + 1;
    }
    return 0;
}

/* Consumes the next number in *text, and returns the value of its first `digits` digits, or -1 if there is none. */
static int64_t take_number(Slice *text, uint32_t digits)
{
    uint32_t start = scan_until(*text, 0, SCAN_DIGITS), end = scan_over(*text, start, SCAN_DIGITS);
    Slice kept = {text->chars, end < start + digits ? end : start + digits};
    int64_t number = start < end ? (int64_t)scan_number_at(kept, start, INT64_MAX) : -1;
    *text = scan_from(*text, end);
    return number;
}

/* The formula starts each year in March, so that a leap day is the last day of its year. */
static int64_t days_since_1970(int64_t year, int64_t month, int64_t day)
{
    year -= month < 3;
    return 365 * year + year / 4 - year / 100 + year / 400 + (153 * ((month + 9) % 12) + 2) / 5 +
           day - 719469;
}

/* Parses "05 Jan 2026 10:00:00.123" (the year is optional), "Jan  5 10:00:00", ISO 8601 or a Unix time in milliseconds.
 * Returns milliseconds since 1970, or 0 for any other text. */
static int64_t read_time(Slice text)
{
    int64_t month = find_month(text), year = MISSING_YEAR, day;
    if (scan_is_all(text, SCAN_DIGITS)) return take_number(&text, 15);
    if (month > 0) {
        day = take_number(&text, 2);
        uint32_t next = scan_until(text, 0, SCAN_DIGITS);
        if (scan_over(text, next, SCAN_DIGITS) == next + 4) year = take_number(&text, 4);
    } else {
        year = take_number(&text, 4);
        month = take_number(&text, 2);
        day = take_number(&text, 2);
    }
    int64_t hour = take_number(&text, 2), minute = take_number(&text, 2);
    int64_t second = take_number(&text, 2), ms = scan_starts(text, ".") ? take_number(&text, 3) : 0;
    if (second < 0 || year < MISSING_YEAR) return 0;
    return days_since_1970(year, month, day) * DAY_MS +
           ((hour * 60 + minute) * 60 + second) * 1000 + ms;
}

/* If the log has no years, times more than half a year apart are not ordered: December could precede January. */
bool log_times_are_ordered(int64_t first_ms, int64_t second_ms)
{
    bool has_year = first_ms >= days_since_1970(MISSING_YEAR + 1, 1, 1) * DAY_MS;
    return first_ms > 0 && first_ms <= second_ms &&
           (has_year || second_ms - first_ms < 183 * DAY_MS);
}

/* --- formats --- */

/* Returns the offset of the log level ("#") in "M 05 Jan 2026 10:00:00.123 # MESSAGE", or 0 if no timestamp and level
 * follow the role letter ("M"), which is at offset `role`. */
static uint32_t find_level(Slice line, uint32_t role)
{
    if (!scan_at(line, role + 2, SCAN_DIGITS)) return 0;
    for (uint32_t at = role + 3; at <= role + TIMESTAMP_SIZE_MAX; at++) {
        if (scan_at(line, at - 1, " ") && scan_at(line, at, ".-*#") && scan_at(line, at + 1, " "))
            return at;
    }
    return 0;
}

/* Parses "1:M 05 Jan 2026 10:00:00.123 # MESSAGE" after any prefix, or "1:M MESSAGE". `line` includes the prefix that
 * paste_read removed, because paste_read may have mistaken the process ID for a line number. */
static bool read_legacy(Slice line, uint32_t start, LogLine *out)
{
    for (uint32_t role = scan_until(line, start, "MSCX"); role < line.size;
         role = scan_until(line, role + 1, "MSCX")) {
        uint32_t pid = role - scan_at(line, role - 1, ":");
        while (pid < role && scan_at(line, pid - 1, SCAN_DIGITS)) pid--;
        bool has_pid = pid + 1 < role;
        if (!scan_at(line, role + 1, " ") || (!has_pid && pid > start)) continue;
        uint32_t level = find_level(line, role);
        if (level == 0 && (!has_pid || (pid > start && !scan_at(line, pid - 1, " ")))) continue;
        Slice digits = scan_from(line, pid);
        *out = (LogLine){.message = scan_from(line, (level ? level : role) + 2),
                         .source = {line.chars, pid},
                         .pid = has_pid ? (uint32_t)take_number(&digits, 9) : 0,
                         .is_child = scan_at(line, role, "C"),
                         .is_notice = level && !scan_at(line, level, "#")};
        if (level) out->time_ms = read_time((Slice){line.chars + role + 2, level - role - 3});
        return true;
    }
    return false;
}

/* Parses a log line in Valkey's `log-format logfmt` or `log-format json`. */
static bool read_structured(Slice line, Slice prefix, LogLine *out)
{
    if (!scan_starts(line, "pid=") && !scan_starts(line, "{\"pid\":")) return false;
    Slice head = {line.chars, scan_find(line, 0, "message")}, digits = head;
    Slice time = scan_from(head, scan_over(head, scan_find(head, 0, "timestamp") + 9, "=:\" "));
    time.size = scan_until(time, 0, "\"");
    Slice message = scan_from(line, scan_over(line, head.size + 7, "=:\" "));
    *out = (LogLine){.message = message,
                     .source = prefix,
                     .pid = (uint32_t)take_number(&digits, 9),
                     .time_ms = read_time(time),
                     .is_child = scan_has(head, "RDB/AOF"),
                     .is_notice = !scan_has(head, "warning")};
    return head.size < line.size && scan_has(head, "role");
}

bool log_line_read(const Paste *paste, uint32_t i, LogLine *out)
{
    Slice prefix = paste_prefix(paste, i), line = paste_line(paste, i);
    return read_structured(line, prefix, out) ||
           read_legacy((Slice){prefix.chars, prefix.size + line.size}, prefix.size, out);
}

/* Parses "Jan  5 10:00:00 host redis[12]: MESSAGE", whose timestamp may also be in ISO 8601. */
bool log_line_read_syslog(const Paste *paste, uint32_t i, LogLine *out)
{
    Slice prefix = paste_prefix(paste, i);
    Slice line = {prefix.chars, prefix.size + paste_line(paste, i).size};
    Slice source = {line.chars, scan_find(line, 0, "]: ")};
    if (source.size == line.size || !(scan_has(source, "redis") || scan_has(source, "valkey")))
        return false;
    Slice digits = scan_from(source, scan_until(source, 0, "[") + 1);
    Slice time = {prefix.chars, scan_until(prefix, scan_until(prefix, 0, ":"), " ")};
    if (!scan_is_all(digits, SCAN_DIGITS)) return false;
    *out = (LogLine){.message = scan_from(line, source.size + 3),
                     .source = source,
                     .pid = (uint32_t)take_number(&digits, 9),
                     .time_ms = read_time(time)};
    return true;
}
