/* pdf_alternatives.c -- see pdf_alternatives.h. The update redefines the structure element of each figure. */
#include "viz/sdl/pdf_alternatives.h"

#include "sim/base/text/text.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define FIGURE_ELEMENT " 0 obj\n<< /Type /StructElem\n   /S /Figure\n"
#define OBJECT_END     ">>\nendobj\n"
#define TRAILER        "trailer\n<<"
#define TRAILER_END    ">>\nstartxref\n"

/* Appends the first line of `lines` as a PDF string in UTF-16, and returns the other lines. */
static const char *append_line(Text *out, const char *lines)
{
    size_t size = strcspn(lines, "\n");
    char *valid = g_utf8_make_valid(lines, (gssize)size);
    gunichar2 *units = g_utf8_to_utf16(valid, -1, NULL, NULL, NULL);
    text_append(out, "<FEFF");
    for (const gunichar2 *unit = units; *unit; unit++) text_append(out, "%04X", *unit);
    text_append(out, ">\n");
    g_free(units);
    g_free(valid);
    return lines + size + (lines[size] == '\n');
}

/* Returns a copy of the file that can be searched as a string: the null bytes of its streams are spaces. */
static Text searchable(const ByteWriter *pdf)
{
    Text file = {0};
    text_append_bytes(&file, pdf->bytes, (uint32_t)pdf->size);
    for (uint32_t i = 0; i < file.size; i++) {
        if (file.chars[i] == '\0') file.chars[i] = ' ';
    }
    return file;
}

void pdf_alternatives_append(ByteWriter *pdf, const char *descriptions)
{
    Text file = searchable(pdf), update = {0}, table = {0};
    const char *trailer = g_strrstr(file.chars, TRAILER), *end = g_strrstr(file.chars, TRAILER_END);
    for (const char *at = file.chars; (at = strstr(at, FIGURE_ELEMENT));) {
        const char *number = at;
        while (g_ascii_isdigit(number[-1])) number--;
        text_append(&table, "%.*s 1\n%010zu 00000 n \n", (int)(at - number), number,
                    pdf->size + update.size);
        at = strstr(at, OBJECT_END);
        text_append(&update, "%.*s   /Alt ", (int)(at - number), number);
        descriptions = append_line(&update, descriptions);
        text_append(&update, OBJECT_END);
    }
    if (update.size > 0 && trailer && end) {
        size_t offset = pdf->size + update.size;
        unsigned long previous = strtoul(end + strlen(TRAILER_END), NULL, 10);
        text_append(&update, "xref\n0 1\n0000000000 65535 f \n%s%.*s   /Prev %lu\n", table.chars,
                    (int)(end - trailer), trailer, previous);
        text_append(&update, TRAILER_END "%zu\n%%%%EOF\n", offset);
        bytes_put_raw(pdf, update.chars, update.size);
    }
    text_deinit(&table);
    text_deinit(&update);
    text_deinit(&file);
}
