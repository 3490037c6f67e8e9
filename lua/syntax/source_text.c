/* source_text.c -- see source_text.h. The conversions are those of the C library (iconv). */
#include "lua/syntax/source_text.h"

#include "sim/base/array.h"
#include "sim/base/text/utf8.h"

#include <errno.h>
#include <iconv.h>
#include <string.h>

static bool refuse(SourceProblem *problem, int line, const char *sentence)
{
    problem->line = line;
    return error_set(&problem->what, "%s", sentence);
}

int32_t source_letter(const char *chars, size_t size, uint32_t *used)
{
    uint32_t code_point = 0, length = utf8_decode((Slice){chars, (uint32_t)size}, 0, &code_point);
    *used = length > 0 ? length : 1;
    return length > 0 ? (int32_t)code_point : -1;
}

/* --- which encoding --- */

static bool begins(Slice bytes, const char *mark, uint32_t size)
{
    return bytes.size >= size && memcmp(bytes.chars, mark, size) == 0;
}

/* Scripts are mostly letters of ASCII: in UTF-16 nearly every second byte is 0. */
static const char *guess_wide(Slice bytes)
{
    uint32_t zeros[2] = {0};
    for (uint32_t i = 0; i < bytes.size; i++) zeros[i % 2] += bytes.chars[i] == '\0';
    if (zeros[1] > bytes.size / 5 && zeros[0] <= zeros[1] / 20) return "UTF-16LE";
    if (zeros[0] > bytes.size / 5 && zeros[1] <= zeros[0] / 20) return "UTF-16BE";
    return NULL;
}

/* The encoding that a mark at the start tells, else one of 16 bits a letter; NULL for bytes. */
static const char *find_wide(Slice *bytes)
{
    static const struct {
        const char *mark;
        uint32_t size;
        const char *name;
    } marks[] = {
        {"\xFF\xFE\0\0", 4, "UTF-32LE"},
        {"\0\0\xFE\xFF", 4, "UTF-32BE"},
        {"\xFF\xFE", 2, "UTF-16LE"},
        {"\xFE\xFF", 2, "UTF-16BE"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(marks); i++) {
        if (!begins(*bytes, marks[i].mark, marks[i].size)) continue;
        *bytes = (Slice){bytes->chars + marks[i].size, bytes->size - marks[i].size};
        return marks[i].name;
    }
    return guess_wide(*bytes);
}

/* The first byte that is no UTF-8; NULL when all are. *letters counts those beyond ASCII. */
static const char *find_foreign(Slice bytes, uint32_t *letters)
{
    const char *foreign = NULL;
    uint32_t used;
    *letters = 0;
    for (uint32_t i = 0; i < bytes.size; i += used) {
        int32_t letter = source_letter(bytes.chars + i, bytes.size - i, &used);
        if (letter < 0 && !foreign) foreign = bytes.chars + i;
        *letters += letter >= 0x80;
    }
    return foreign;
}

static bool is_letter(unsigned char c)
{
    return ((c | 32) >= 'a' && (c | 32) <= 'z') || c >= 0xC0;
}

/* Where the text cannot be Windows-1252, NULL when it can. Cyrillic, Greek, Chinese and Japanese
 * text has many letters beyond ASCII in a row. Other encodings of Europe have letters where
 * Windows-1252 has signs that never stand inside a word, or the letters of the east of Europe. */
static const char *find_no_western(Slice bytes)
{
    static const char
        strange[] = "\x81\x83\x86\x87\x88\x8A\x8D\x8E\x8F\x90\x98\x9A\x9D\x9E",
        signs[] = "\x80\x82\x84\x85\x89\x8B\x93\x94\x95\x99\x9B\x9F\xA1\xA2\xA3\xA4\xA5\xA6\xA7"
                  "\xA8\xA9\xAA\xAC\xAE\xAF\xB1\xB2\xB3\xB6\xB8\xB9\xBC\xBD\xBE\xBF";
    uint32_t run = 0;
    for (uint32_t i = 0; i < bytes.size; i++) {
        const char *at = &bytes.chars[i];
        unsigned char c = (unsigned char)*at;
        run = c >= 0x80 ? run + 1 : 0;
        bool in_word = i > 0 && i + 1 < bytes.size && is_letter((unsigned char)at[-1]) &&
                       is_letter((unsigned char)at[1]);
        if (run > 3 || (c >= 0x80 && strchr(strange, *at)) ||
            (c >= 0x80 && in_word && strchr(signs, *at)))
            return at;
    }
    return NULL;
}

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
        if (begins(bytes, kinds[i].mark, (uint32_t)strlen(kinds[i].mark)))
            return !error_set(&problem->what, "this is %s", kinds[i].what);
    }
    return false;
}

/* --- converting --- */

static int line_of(Slice bytes, const char *at)
{
    int line = 1;
    for (const char *c = bytes.chars; c < at; c++)
        line += *c == '\n' || (*c == '\r' && c + 1 < at && c[1] != '\n');
    return line;
}

static bool convert(const char *encoding, Slice bytes, Text *out, SourceProblem *problem)
{
    char piece[4096];
    char *from = mem_alloc(NULL, bytes.size + 1u); /* iconv wants bytes that it could change */
    char *at = from;
    size_t left = bytes.size;
    iconv_t converter = iconv_open("UTF-8", encoding);
    if (bytes.size > 0) memcpy(from, bytes.chars, bytes.size);
    bool fine = converter != (iconv_t)-1;
    while (fine && left > 0) {
        char *to = piece;
        size_t room = sizeof(piece);
        fine = iconv(converter, &at, &left, &to, &room) != (size_t)-1 || errno == E2BIG;
        text_append_bytes(out, piece, (uint32_t)(to - piece));
    }
    if (converter != (iconv_t)-1) iconv_close(converter);
    mem_free(NULL, from, bytes.size + 1u);
    if (fine) return true;
    int line = 1;
    for (uint32_t i = 0; i < out->size; i++) line += out->chars[i] == '\n';
    problem->line = line;
    return error_set(
        &problem->what,
        "the file starts as %s but has a different encoding from here on; save it as UTF-8",
        encoding);
}

static bool decode(Slice bytes, Text *out, SourceProblem *problem)
{
    uint32_t letters;
    const char *wide = find_wide(&bytes);
    if (wide) return convert(wide, bytes, out, problem);
    if (begins(bytes, "\xEF\xBB\xBF", 3)) bytes = (Slice){bytes.chars + 3, bytes.size - 3};
    const char *foreign = find_foreign(bytes, &letters);
    if (!foreign) {
        text_append_bytes(out, bytes.size ? bytes.chars : "", bytes.size);
        return true;
    }
    if (letters > 0) {
        problem->line = line_of(bytes, foreign);
        return error_set(
            &problem->what,
            "the byte \\x%02X is invalid in a file that is otherwise UTF-8; save it as UTF-8",
            (unsigned char)*foreign);
    }
    const char *other = find_no_western(bytes);
    if (!other) return convert("WINDOWS-1252", bytes, out, problem);
    return refuse(problem, line_of(bytes, other),
                  "the encoding is neither UTF-8 nor Windows-1252 and cannot be detected; save the "
                  "file as UTF-8");
}

/* Each end of a line, as Lua counts them, becomes one line feed. */
static void mend_lines(Text *text)
{
    uint32_t size = 0;
    for (uint32_t i = 0; i < text->size; i++) {
        char c = text->chars[i], next = i + 1 < text->size ? text->chars[i + 1] : '\0';
        bool is_end = c == '\r' || c == '\n';
        if (is_end && (next == '\r' || next == '\n') && next != c) i++;
        text->chars[size++] = is_end ? '\n' : c;
    }
    /* Ctrl-Z ended a file once, and some programs still write it. */
    if (size > 0 && text->chars[size - 1] == '\x1A') size--;
    text->size = size;
    text->chars[size] = '\0';
}

bool source_text_read(Slice bytes, Text *out, SourceProblem *problem)
{
    *problem = (SourceProblem){0};
    return !is_document(bytes, problem) && source_text_read_pasted(bytes, out, problem);
}

bool source_text_read_pasted(Slice bytes, Text *out, SourceProblem *problem)
{
    *problem = (SourceProblem){0};
    if (!begins(bytes, "<", 1) && is_document(bytes, problem)) return false;
    if (!decode(bytes, out, problem)) return false;
    if (out->size > 0) mend_lines(out);
    return true;
}
