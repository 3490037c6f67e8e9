/* evidence.c -- see evidence.h. */
#include "lua/classroom/work/evidence.h"

#include "sim/base/text/scan.h"

#include <string.h>

#define SPACES    " \t\r"
#define UNRELATED UINT32_MAX

static bool is_line_end(const char *at)
{
    at += strspn(at, SPACES);
    return *at == '\n' || *at == '\0';
}

/* Returns how many of the numbers in two lines differ, or UNRELATED if the lines also differ in other text. */
static uint32_t count_differences(const char *a, const char *b)
{
    uint32_t count = 0;
    a += strspn(a, SPACES);
    b += strspn(b, SPACES);
    while (!is_line_end(a) || !is_line_end(b)) {
        size_t a_digits = strspn(a, SCAN_DIGITS), b_digits = strspn(b, SCAN_DIGITS);
        if (a_digits > 0 && b_digits > 0) {
            count += a_digits != b_digits || memcmp(a, b, a_digits) != 0;
            a += a_digits;
            b += b_digits;
        } else if (*a++ != *b++) {
            return UNRELATED;
        }
    }
    return count;
}

bool evidence_find_similar(const char *output, const char *selected, Text *line)
{
    const char *best = NULL;
    uint32_t fewest = UNRELATED;
    for (const char *at = output; *at; at += *at == '\n') {
        uint32_t count = count_differences(at, selected);
        if (count != UNRELATED && count <= fewest) {
            best = at;
            fewest = count;
        }
        at += strcspn(at, "\n");
    }
    if (best) text_append_bytes(line, best, (uint32_t)strcspn(best, "\n"));
    return best != NULL;
}
