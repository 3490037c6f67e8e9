/* browser_fold.c -- This file replaces viz/course/case_fold.c in a page. The browser has the tables of Unicode already,
 * and ours would add 20 kB to the download. */
#include "viz/course/case_fold.h"

#include <emscripten.h>

/* Returns the size that the result needs, with its NUL. A literal backslash would not survive EM_JS. */
/* clang-format off */
EM_JS(size_t, fold_in_browser, (const char *text, char *buffer, size_t size), {
    const invisible = new RegExp(String.fromCharCode(92) + "p{Default_Ignorable_Code_Point}", "gu");
    const lower = UTF8ToString(text).replace(invisible, "").normalize("NFKD").toLowerCase();
    const folded = lower.toUpperCase().normalize("NFKC");
    stringToUTF8(folded, buffer, size);
    return lengthBytesUTF8(folded) + 1;
})
/* clang-format on */

void case_fold_append(const char *text, Text *out)
{
    size_t size = fold_in_browser(text, NULL, 0);
    char *buffer = mem_alloc(NULL, size);
    fold_in_browser(text, buffer, size);
    text_append(out, "%s", buffer);
    mem_free(NULL, buffer, size);
}
