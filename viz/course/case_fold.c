/* case_fold.c -- see case_fold.h. A page uses viz/web/browser_fold.c instead. */
#include "viz/course/case_fold.h"

#include <utf8proc.h>

void case_fold_append(const char *text, Text *out)
{
    const utf8proc_option_t form = UTF8PROC_NULLTERM | UTF8PROC_COMPOSE | UTF8PROC_COMPAT |
                                   UTF8PROC_CASEFOLD | UTF8PROC_IGNORE;
    utf8proc_ssize_t count = utf8proc_decompose((const uint8_t *)text, 0, NULL, 0, form);
    if (count <= 0) return;
    size_t size = ((size_t)count + 1) * sizeof(int32_t);
    int32_t *codes = mem_alloc(NULL, size);
    utf8proc_decompose((const uint8_t *)text, 0, codes, count, form);
    text_append_bytes(out, codes, (uint32_t)utf8proc_reencode(codes, count, form));
    mem_free(NULL, codes, size);
}
