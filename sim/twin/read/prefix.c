/* prefix.c -- see prefix.h. Each static function returns the size of one kind of prefix, or 0. */
#include "sim/twin/read/prefix.h"

#include "sim/base/ids.h"
#include "sim/base/text/scan.h"

#define NAME_CHARACTERS SCAN_ALNUM "._-"

/* Returns whether the text starts with the pattern `form`: '9' is a digit, '_' a digit or blank, and 'a' a letter. */
static bool has_form(Slice text, const char *form)
{
    for (uint32_t i = 0; form[i] != '\0'; i++) {
        char own[2] = {form[i], '\0'};
        const char *set = form[i] == '9'   ? SCAN_DIGITS
                          : form[i] == '_' ? SCAN_DIGITS " "
                          : form[i] == 'a' ? SCAN_LOWER SCAN_UPPER
                                           : own;
        if (!scan_at(text, i, set)) return false;
    }
    return true;
}

static bool is_word_end(Slice text, uint32_t at)
{
    return at == text.size || scan_at(text, at, " \t");
}

/* Returns the size of a line prefix such as "[pod/cache-0/redis]" (kubectl) or "[10:32]" (a chat), or 0. */
static uint32_t bracket_size(Slice line, Slice *origin)
{
    if (!scan_at(line, 0, "[")) return 0;
    uint32_t end = scan_until(line, 1, "[]\"'");
    if (!scan_at(line, end, "]") || !is_word_end(line, end + 1)) return 0;
    Slice inside = {line.chars + 1, end - 1};
    if (scan_at(inside, 0, SCAN_DIGITS)) return scan_has(inside, ":") ? end + 1 : 0;
    if (!scan_has(inside, "/")) return 0;
    *origin = inside;
    return end + 1;
}

/* Returns the size of a line prefix such as "2026-01-31T10:00:00.1Z", with any "stdout F" of a container log, or 0. */
static uint32_t timestamp_size(Slice line)
{
    if (!has_form(line, "9999-99-99T99:99") && !has_form(line, "9999-99-99 99:99")) return 0;
    uint32_t end = scan_until(line, 11, " \t");
    return scan_starts(scan_from(line, end), " stdout F") ? end + 9 : end;
}

/* Returns the size of a syslog prefix, "Jan  5 10:00:00 host program[12]:", or 0. Sets *origin to the host. */
static uint32_t syslog_size(Slice line, Slice *origin)
{
    if (!has_form(line, "aaa _9 99:99:99 ")) return 0;
    uint32_t host = scan_until(line, 16, " "), end = scan_until(line, host + 1, " ");
    if (host == line.size || line.chars[end - 1] != ':') return 0;
    *origin = (Slice){line.chars + 16, host - 16};
    return end;
}

/* Returns the size of a prefix such as "cache-1  |" (Docker Compose), or 0. A line with more "|" is a table row. */
static uint32_t container_size(Slice line, Slice *origin)
{
    uint32_t name = scan_over(line, 0, NAME_CHARACTERS), bar = scan_over(line, name, " ");
    if (name == 0 || bar == name || !scan_at(line, bar, "|") || !is_word_end(line, bar + 1))
        return 0;
    if (!scan_at(line, 0, SCAN_LOWER) || scan_over(line, 0, SCAN_HEX) == NODE_ID_SIZE) return 0;
    if (scan_find(line, bar + 1, " | ") < line.size) return 0;
    *origin = (Slice){line.chars, name};
    return bar + 1;
}

/* Returns the size of a line prefix such as "a/redis.conf:" (grep) or "10.0.0.1:" (pdsh), or 0. */
static uint32_t name_size(Slice line, Slice *origin)
{
    uint32_t end = scan_over(line, 0, NAME_CHARACTERS "/"), ip;
    Slice name = {line.chars, end};
    if (!scan_at(line, end, ":")) return 0;
    bool is_file = scan_ends(name, ".conf") || scan_ends(name, ".txt") || scan_ends(name, ".log");
    if (!is_file && !(slice_ip(name, &ip) && is_word_end(line, end + 1))) return 0;
    *origin = name;
    return end + 1;
}

/* Returns the size of a chat's "<nick>" at the start of the line, or 0. */
static uint32_t nick_size(Slice line)
{
    uint32_t end = scan_at(line, 0, "<") ? scan_over(line, 1, NAME_CHARACTERS "@") : 0;
    return end > 1 && scan_at(line, end, ">") && is_word_end(line, end + 1) ? end + 1 : 0;
}

uint32_t prefix_size(Slice line, Slice *origin)
{
    for (uint32_t at = 0;;) {
        at = scan_over(line, at, " \t>");
        Slice rest = scan_from(line, at);
        uint32_t size = bracket_size(rest, origin);
        if (size == 0) size = timestamp_size(rest);
        if (size == 0) size = syslog_size(rest, origin);
        if (size == 0) size = container_size(rest, origin);
        if (size == 0) size = name_size(rest, origin);
        if (size == 0) size = nick_size(rest);

        if (size == 0) return at;
        at += size;
    }
}

uint32_t prefix_number(Slice line, uint32_t *number)
{
    uint32_t end = scan_over(line, 0, SCAN_DIGITS);
    if (end == 0 || end > 7) return 0;
    *number = (uint32_t)scan_number_at(line, 0, UINT32_MAX);
    if (scan_at(line, end, ".") && !is_word_end(line, end + 1)) return 0;
    if (scan_at(line, end, ":.")) return end + 1;
    uint32_t bar = scan_over(line, end, " \t");
    return scan_at(line, bar, "|") ? bar + 1 : bar > end ? bar : 0;
}

/* Recognises a line number ("12:") before a directive or JSON value. With a further colon it is an IPv6 address. */
uint32_t prefix_lone_number(Slice line)
{
    uint32_t mark = scan_over(line, 0, SCAN_DIGITS), end = scan_until(line, mark + 1, ": ");
    if (mark == 0 || !scan_at(line, mark, ":\t")) return 0;
    bool is_directive = scan_at(line, mark + 1, SCAN_LOWER "#") && scan_at(line, end, " ");
    return is_directive || scan_at(line, mark + 1, "[{\"") ? mark + 1 : 0;
}
