/* shell_line.c -- see shell_line.h. */
#include "sim/twin/read/shell_line.h"

#include "sim/base/array.h"
#include "sim/base/text/scan.h"

#define WORD_CHARACTERS SCAN_ALNUM "-_"
#define SEARCHES        "grep egrep fgrep zgrep rg awk gawk findstr select-string"

/* Returns the next word and moves *at past it. The result is empty at the end of the line. */
static Slice next_word(Slice line, uint32_t *at)
{
    uint32_t start = scan_until(line, *at, WORD_CHARACTERS);
    *at = scan_over(line, start, WORD_CHARACTERS);
    return (Slice){line.chars + start, *at - start};
}

/* Returns whether a shell command can begin after this text: it is empty, or ends with a prompt, a pipe or sudo. */
static bool precedes_command(Slice text)
{
    while (scan_ends(text, " ")) text.size--;
    return text.size == 0 || scan_at(text, text.size - 1, "|$#%>") || scan_ends(text, "sudo") ||
           scan_starts(text, "\u279C") || scan_ends(text, "\u276F"); /* prompts of zsh themes */
}

bool shell_line_searches(Slice line)
{
    for (uint32_t at = 0; at < line.size;) {
        Slice word = next_word(line, &at);
        if (scan_is_one_of(word, SEARCHES) && scan_at(line, at, " ") &&
            precedes_command((Slice){line.chars, at - word.size}))
            return true;
    }
    return false;
}

/* Returns whether a shell filter keeps every line, as `tail -n +1`, `grep ""` and a sed substitution do. */
static bool keeps_everything(Slice command)
{
    static const char *const starts[] = {"tail -n +1 ", "tail -n+1 ", "tail +1 ",  "grep . ",
                                         "grep '' ",    "grep \"\" ", "grep ^ ",   "sed s",
                                         "sed 's",      "sed \"s",    "sed -e 's", "sed -E 's"};
    for (size_t i = 0; i < ARRAY_LENGTH(starts); i++) {
        if (scan_starts(command, starts[i])) return true;
    }
    return false;
}

bool shell_line_filters_list(Slice line)
{
    bool has_list = false, has_filter = false;
    for (uint32_t at = 0; at < line.size;) {
        Slice word = next_word(line, &at);
        has_list |= scan_is_one_of(word, "nodes shards slots check") || scan_starts(word, "nodes");
        has_filter |= scan_is_one_of(word, SEARCHES " head tail sed cut select-object") &&
                      (at == line.size || scan_at(line, at, " ;|)")) &&
                      !keeps_everything(scan_from(line, at - word.size));
    }
    return has_list && has_filter;
}
