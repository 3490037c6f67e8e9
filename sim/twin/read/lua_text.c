/* lua_text.c -- see lua_text.h. */
#include "sim/twin/read/lua_text.h"

#include "sim/base/text/scan.h"
#include "sim/twin/settings.h"

/* Returns whether `name` occurs in the text as a whole identifier, followed by one of the characters in `signs`. */
static bool has_name_before(Slice text, const char *name, const char *signs)
{
    for (uint32_t at = scan_find(text, 0, name); at < text.size;
         at = scan_find(text, at + 1, name)) {
        if (!scan_at(text, at - 1, SCAN_ALNUM "_") &&
            scan_at(text, scan_over(text, at + (uint32_t)strlen(name), " "), signs))
            return true;
    }
    return false;
}

bool lua_text_embeds_nodes(Slice text)
{
    return has_name_before(text, "like", "=") || scan_has(text, "write_nodes");
}

static bool is_statement(Slice line)
{
    Slice name = {line.chars, scan_over(line, 0, SCAN_ALNUM "_.")};
    uint32_t next = scan_over(line, name.size, " ");
    if (!scan_at(line, 0, SCAN_LOWER SCAN_UPPER "_")) return false;
    if (scan_starts(line, "level=") || scan_has(line, " level="))
        return false; /* a log line in logfmt, not Lua */
    if (scan_at(line, 0, SCAN_LOWER) &&
        scan_is_one_of(name, "local function for while repeat if do return"))
        return !scan_has(line, "; do");
    return scan_at(line, name.size, "(") || scan_at(line, next, "{") ||
           (scan_at(line, next, "=\"'") && !settings_knows(name));
}

bool lua_text_resembles_scenario(Slice text)
{
    if (has_name_before(text, "cluster", "{") || scan_has(text, "= cluster(")) return true;
    for (uint32_t at = 0, end; at < text.size; at = end + 1) {
        at = scan_over(text, at, " \t\r\n\xEF\xBB\xBF");
        end = scan_until(text, at, "\n");
        Slice line = {text.chars + at, end - at};
        if (scan_starts(line, "--[")) return true;
        if (!scan_starts(line, "--") && !scan_starts(line, "#")) return is_statement(line);
    }
    return scan_starts(text, "-- ");
}
