/* source_text.c -- see source_text.h. The conversions are those of the C library (iconv). */
#include "lua/syntax/source_text.h"

#include "sim/base/array.h"
#include "sim/base/text/scan.h"
#include "sim/base/text/utf8.h"

#include <errno.h>
#include <iconv.h>
#include <string.h>

/* Files that hold a text and more: a word processor, a browser or a packer wrote them. */
static bool is_document(Slice bytes, SourceProblem *problem)
{
    static const struct {
        const char *mark, *what;
    } kinds[] = {
        {"{\\rtf", "an RTF document; save it as plain text"},
        {"PK\3\4", "a ZIP archive or office document (docx, odt); save it as plain text"},
        {"%PDF", "a PDF; copy its text into a plain text file"},
        {"\x1F\x8B", "a gzip file; decompress it first"},
        {"<!DOCTYPE", "a web page; save only the text of the scenario"},
        {"<!doctype", "a web page; save only the text of the scenario"},
        {"<html", "a web page; save only the text of the scenario"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        if (scan_starts(bytes, kinds[i].mark))
            return !error_set(&problem->what, "this is %s", kinds[i].what);
    }
    return false;
}

/* Removes a byte order mark, and returns the encoding that it names. Returns NULL if there is none. */
static const char *take_mark(Slice *bytes)
{
    static const struct {
        Slice mark;
        const char *name;
    } marks[] = {
        {{"\xEF\xBB\xBF", 3}, "UTF-8"},    {{"\xFF\xFE\0\0", 4}, "UTF-32LE"},
        {{"\0\0\xFE\xFF", 4}, "UTF-32BE"}, {{"\xFF\xFE", 2}, "UTF-16LE"},
        {{"\xFE\xFF", 2}, "UTF-16BE"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(marks); i++) {
        Slice mark = marks[i].mark;
        if (bytes->size < mark.size || memcmp(bytes->chars, mark.chars, mark.size) != 0) continue;
        *bytes = scan_from(*bytes, mark.size);
        return marks[i].name;
    }
    return NULL;
}

/* Each line ending, as Lua counts them, becomes one line feed. Returns the number of the last line. */
static int unify_line_endings(Text *text)
{
    uint32_t size = 0;
    int line = 1;
    for (uint32_t i = 0; i < text->size; i++) {
        char c = text->chars[i], next = text->chars[i + 1];
        bool is_end = c == '\r' || c == '\n';
        if (is_end && (next == '\r' || next == '\n') && next != c) i++;
        text->chars[size++] = is_end ? '\n' : c;
        line += is_end;
    }
    text_cut(text, size);
    return line;
}

static bool convert(const char *encoding, Slice bytes, Text *out, SourceProblem *problem)
{
    char piece[4096];
    char *from = mem_alloc(NULL, bytes.size + 1U); /* iconv takes no constant input */
    char *at = from;
    size_t left = bytes.size;
    iconv_t converter = iconv_open("UTF-8", encoding);
    if (bytes.size > 0) memcpy(from, bytes.chars, bytes.size);
    bool ok = converter != (iconv_t)-1;
    text_clear(out);
    while (ok && left > 0) {
        char *to = piece;
        size_t room = sizeof(piece);
        ok = iconv(converter, &at, &left, &to, &room) != (size_t)-1 || errno == E2BIG;
        text_append_bytes(out, piece, (uint32_t)(to - piece));
    }
    if (converter != (iconv_t)-1) iconv_close(converter);
    mem_free(NULL, from, bytes.size + 1U);

    uint32_t before_nul = (uint32_t)strlen(text_chars(out));
    bool has_nul = before_nul < out->size;
    text_cut(out, before_nul);
    int line = unify_line_endings(out);
    *problem = (SourceProblem){.line = ok && !has_nul ? 0 : line};
    if (has_nul)
        return error_set(&problem->what, "this line has a NUL byte, as text in the encoding UTF-16 "
                                         "does; save the file as UTF-8");
    return ok || error_set(&problem->what,
                           "the encoding of this line is not %s; save the file as UTF-8", encoding);
}

static bool has_multibyte_utf8(Slice bytes)
{
    for (uint32_t at = 0, code; at < bytes.size; at++)
        if (utf8_decode(bytes, at, &code) > 1) return true;
    return false;
}

/* Text that is partly UTF-8 does not get the fallback, which would garble that part. */
static bool decode(Slice bytes, const char *fallback, Text *out, SourceProblem *problem)
{
    const char *marked = take_mark(&bytes);
    return convert(marked ? marked : "UTF-8", bytes, out, problem) ||
           (!marked && fallback && !has_multibyte_utf8(bytes) &&
            convert(fallback, bytes, out, problem));
}

bool source_text_read(Slice bytes, Text *out, SourceProblem *problem)
{
    *problem = (SourceProblem){};
    return !is_document(bytes, problem) && decode(bytes, NULL, out, problem);
}

bool source_text_read_pasted(Slice bytes, Text *out, SourceProblem *problem)
{
    return scan_starts(bytes, "<") ? decode(bytes, NULL, out, problem)
                                   : source_text_read(bytes, out, problem);
}

bool source_text_read_table(Slice bytes, Text *out, SourceProblem *problem)
{
    *problem = (SourceProblem){};
    return !is_document(bytes, problem) && decode(bytes, "WINDOWS-1252", out, problem);
}
