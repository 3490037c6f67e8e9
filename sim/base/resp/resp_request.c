/* resp_request.c -- requests out of the bytes of a connection: arrays of bulk strings, and lines
 * (networking.c: processMultibulkBuffer, processInlineBuffer, sds.c: sdssplitargs). */
#include "sim/base/resp/resp.h"

#include "sim/base/assert.h"
#include "sim/base/text/scan.h"

#include <string.h>

/* The line that starts at `at`: its end without CR LF, and where the next one starts. False when
 * the LF is not there yet. */
static bool take_line(Slice bytes, uint32_t at, uint32_t *end, uint32_t *next)
{
    const char *found = at < bytes.size ? memchr(bytes.chars + at, '\n', bytes.size - at) : NULL;
    if (!found) return false;
    *next = (uint32_t)(found - bytes.chars) + 1;
    *end = *next - 1;
    if (*end > at && bytes.chars[*end - 1] == '\r') (*end)--;
    return true;
}

static RespStatus bad(Error *err, const char *chars)
{
    error_set(err, "%s", chars);
    return RESP_BAD;
}

/* The usual line with a number: after its first byte, 1 to 9 digits without a leading zero, and CR LF. Returns where
 * the next line starts; 0 for any other line. */
static inline uint32_t take_usual_number(Slice bytes, uint32_t at, int64_t *number)
{
    const char *digits = bytes.chars + at + 1;
    uint32_t left = bytes.size - at - 1;
    if (left < 3 || !scan_is_digit(digits[0])) return 0;
    uint32_t count = 1, value = (uint32_t)(digits[0] - '0');
    for (; scan_is_digit(digits[count]); count++) {
        if (value == 0 || count == 9 || count + 3 > left) return 0;
        value = value * 10 + (uint32_t)(digits[count] - '0');
    }
    if (digits[count] != '\r' || digits[count + 1] != '\n') return 0;
    *number = value;
    return at + count + 3;
}

typedef struct BulkHead {
    RespStatus status;
    uint32_t next; /* where the string starts */
    int64_t size;  /* negative if the line has no number */
} BulkHead;

/* Any line before a bulk string. */
static BulkHead take_any_head(Slice bytes, uint32_t at, Error *err)
{
    BulkHead head = {.status = RESP_DONE};
    uint32_t end;
    if (!take_line(bytes, at, &end, &head.next)) {
        head.status =
            bytes.size - at > RESP_INLINE_MAX ? bad(err, "too big bulk count string") : RESP_MORE;
    } else if (bytes.chars[at] != '$') {
        error_set(err, "expected '$', got '%c'", bytes.chars[at]);
        head.status = RESP_BAD;
    } else if (!slice_integer((Slice){bytes.chars + at + 1, end - at - 1}, &head.size)) {
        head.size = -1;
    }
    return head;
}

static inline __attribute__((always_inline)) RespStatus take_bulk(Slice bytes, uint64_t size_max,
                                                                  uint32_t *at, Slice *word,
                                                                  Error *err)
{
    int64_t size = 0;
    uint32_t next = bytes.chars[*at] == '$' ? take_usual_number(bytes, *at, &size) : 0;
    if (next == 0) {
        BulkHead head = take_any_head(bytes, *at, err);
        if (head.status != RESP_DONE) return head.status;
        size = head.size;
        next = head.next;
    }
    if (size < 0 || (uint64_t)size > size_max) return bad(err, "invalid bulk length");
    if (bytes.size - next < (uint64_t)size + 2) return RESP_MORE;
    *word = (Slice){bytes.chars + next, (uint32_t)size};
    *at = next + (uint32_t)size + 2;
    return RESP_DONE;
}

static RespStatus take_array(Slice bytes, uint64_t word_max, Slices *words, uint32_t *used,
                             Error *err, Mem *mem)
{
    int64_t count = 0;
    uint32_t at = take_usual_number(bytes, 0, &count);
    if (at == 0) {
        uint32_t end, next;
        int64_t any;
        if (!take_line(bytes, 0, &end, &next))
            return bytes.size > RESP_INLINE_MAX ? bad(err, "too big mbulk count string")
                                                : RESP_MORE;
        count = slice_integer((Slice){bytes.chars + 1, end - 1}, &any) ? any : INT64_MAX;
        at = next;
    }
    if (count > RESP_WORDS_MAX) return bad(err, "invalid multibulk length");
    for (int64_t i = 0; i < count; i++) {
        Slice word;
        if (at == bytes.size) return RESP_MORE;
        RespStatus status = take_bulk(bytes, word_max, &at, &word, err);
        if (status != RESP_DONE) return status;
        array_push(mem, words, word);
    }
    *used = at;
    return RESP_DONE;
}

uint32_t resp_usual_size(Slice bytes)
{
    int64_t count = 0, size = 0;
    uint32_t at = bytes.size > 0 && bytes.chars[0] == '*' ? take_usual_number(bytes, 0, &count) : 0;
    for (; count > 0; count--) {
        if (at == bytes.size || bytes.chars[at] != '$') return 0;
        at = take_usual_number(bytes, at, &size);
        if (at == 0 || bytes.size - at < size + 2) return 0;
        at += (uint32_t)size + 2;
    }
    return at;
}

bool resp_lacks_words(Slice bytes, uint64_t word_max, RespProgress *progress)
{
    Error err;
    Slice word;
    if (word_max > RESP_WORD_MAX) word_max = RESP_WORD_MAX;
    if (progress->at == 0 && bytes.size > 0 && bytes.chars[0] == '*') {
        int64_t count = 0;
        progress->at = take_usual_number(bytes, 0, &count);
        progress->words_left = (uint32_t)count;
    }
    for (; progress->words_left > 0; progress->words_left--) {
        if (progress->at == bytes.size) return true;
        RespStatus status = take_bulk(bytes, word_max, &progress->at, &word, &err);
        if (status != RESP_DONE) return status == RESP_MORE;
    }
    return false;
}

RespStatus resp_take_request(Slice bytes, Slices *words, Text *scratch, uint32_t *used, Error *err,
                             Mem *mem)
{
    return resp_take_short_request(bytes, RESP_WORD_MAX, words, scratch, used, err, mem);
}

RespStatus resp_take_short_request(Slice bytes, uint64_t word_max, Slices *words, Text *scratch,
                                   uint32_t *used, Error *err, Mem *mem)
{
    if (word_max > RESP_WORD_MAX) word_max = RESP_WORD_MAX;
    array_clear(words);
    *used = 0;
    if (bytes.size == 0) return RESP_MORE;
    if (bytes.chars[0] == '*') return take_array(bytes, word_max, words, used, err, mem);
    uint32_t end;
    if (!take_line(bytes, 0, &end, used)) {
        return bytes.size > RESP_INLINE_MAX ? bad(err, "too big inline request") : RESP_MORE;
    }
    if (resp_split_line((Slice){bytes.chars, end}, words, scratch, mem)) return RESP_DONE;
    return bad(err, "unbalanced quotes in request");
}

/* --- lines --- */

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\v' || c == '\f' || c == '\0';
}

static bool is_quote(char c)
{
    return c == '"' || c == '\'';
}

/* Blanks and quotes come first in ASCII. */
static bool is_ordinary(char c)
{
    return (unsigned char)c > '\'' || !(is_blank(c) || is_quote(c));
}

static int hex_digit(char c)
{
    if (c >= '0' && c <= '9') return c - '0';
    if (c >= 'a' && c <= 'f') return c - 'a' + 10;
    if (c >= 'A' && c <= 'F') return c - 'A' + 10;
    return -1;
}

/* One character after a backslash inside "..."; *at stands on it and is moved behind it. */
static char unescape(Slice line, uint32_t *at)
{
    char c = line.chars[(*at)++];
    if (c == 'x' && *at + 1 < line.size) {
        int high = hex_digit(line.chars[*at]), low = hex_digit(line.chars[*at + 1]);
        if (high >= 0 && low >= 0) {
            *at += 2;
            return (char)(high * 16 + low);
        }
    }
    switch (c) {
    case 'n': return '\n';
    case 'r': return '\r';
    case 't': return '\t';
    case 'b': return '\b';
    case 'a': return '\a';
    default: return c;
    }
}

/* The rest of a quoted part, appended; false when the quote is never closed, or is followed by
 * something else than a blank. */
static bool take_quoted(Slice line, uint32_t *at, char quote, Text *out)
{
    while (*at < line.size) {
        char c = line.chars[(*at)++];
        if (c == quote) return *at == line.size || is_blank(line.chars[*at]);
        if (c == '\\' && *at < line.size) {
            if (quote == '"') c = unescape(line, at);
            else if (line.chars[*at] == '\'') c = line.chars[(*at)++];
        }
        text_append_bytes(out, &c, 1);
    }
    return false;
}

static bool take_word(Slice line, uint32_t *at, Text *out)
{
    uint32_t start = *at, end = start;
    while (end < line.size && is_ordinary(line.chars[end])) end++;
    text_append_bytes(out, line.chars + start, end - start);
    *at = end;
    if (end == line.size || !is_quote(line.chars[end])) return true;
    ++*at;
    return take_quoted(line, at, line.chars[end], out);
}

bool resp_split_line(Slice line, Slices *words, Text *scratch, Mem *mem)
{
    uint32_t at = 0;
    array_clear(words);
    text_room(scratch, line.size); /* it grows only once */
    text_clear(scratch);
    for (;;) {
        while (at < line.size && is_blank(line.chars[at])) at++;
        if (at == line.size) break;
        uint32_t start = scratch->size;
        if (!take_word(line, &at, scratch)) return false;
        array_push(mem, words, (Slice){.size = scratch->size - start});
    }
    /* The scratch has stopped growing: now the words can point into it. */
    const char *chars = text_chars(scratch);
    for (uint32_t i = 0; i < words->count; i++) {
        words->items[i].chars = chars;
        chars += words->items[i].size;
    }
    return true;
}
