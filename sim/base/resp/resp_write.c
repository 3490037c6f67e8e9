/* resp_write.c -- replies and requests as RESP bytes, in protocol 2 or 3. */
#include "sim/base/resp/resp.h"

#include "sim/base/assert.h"
#include "sim/base/text/format.h"

#include <stdarg.h>
#include <string.h>

/* Errors and statuses are one line whatever they quote. */
static void append_line(Text *out, char kind, const char *chars)
{
    uint32_t size = (uint32_t)strlen(chars);
    char *at = text_room(out, size + 3);
    *at++ = kind;
    for (uint32_t i = 0; i < size; i++)
        *at++ = chars[i] == '\r' || chars[i] == '\n' ? ' ' : chars[i];
    *at++ = '\r';
    *at = '\n';
    text_wrote(out, size + 3);
}

#define NUMBER_MAX 24u /* ":-9223372036854775808\r\n" */

static char *put_digits(char *at, uint64_t count)
{
    char digits[NUMBER_MAX];
    uint32_t first = NUMBER_MAX;
    do digits[--first] = (char)('0' + count % 10);
    while ((count /= 10) > 0);
    while (first < NUMBER_MAX) *at++ = digits[first++];
    return at;
}

/* "$12\r\n", ":-1\r\n": without printf, since it stands before each word of each command. Returns its end. */
static inline char *put_number(char *at, char kind, bool is_negative, uint64_t count)
{
    *at++ = kind;
    if (is_negative) *at++ = '-';
    if (count >= 100) {
        at = put_digits(at, count);
    } else {
        if (count >= 10) *at++ = (char)('0' + count / 10);
        *at++ = (char)('0' + count % 10);
    }
    *at++ = '\r';
    *at++ = '\n';
    return at;
}

/* Needs NUMBER_MAX + 2 bytes beside the word. Returns its end. */
static inline char *put_bulk(char *at, Slice word)
{
    at = put_number(at, '$', false, word.size);
    if (word.size > 0) memcpy(at, word.chars, word.size);
    at += word.size;
    *at++ = '\r';
    *at++ = '\n';
    return at;
}

static void append_number(Text *out, char kind, bool is_negative, uint64_t count)
{
    char *start = text_room(out, NUMBER_MAX);
    text_wrote(out, (uint32_t)(put_number(start, kind, is_negative, count) - start));
}

static void append_head(Reply *reply, char kind, uint64_t count)
{
    append_number(&reply->out, kind, false, count);
}

void reply_status(Reply *reply, const char *chars)
{
    append_line(&reply->out, '+', chars);
}

void reply_error(Reply *reply, const char *format, ...)
{
    char buffer[1024];
    va_list args;
    va_start(args, format);
    format_into_v(buffer, sizeof(buffer), format, args);
    va_end(args);
    append_line(&reply->out, '-', buffer);
    reply_count_error(reply, slice_of(buffer));
}

/* The place of this word among the counts, made if it is new. */
static ErrorCount *need_count(ErrorCounts *counts, Slice word, Mem *mem)
{
    ErrorCount count = {0};
    uint32_t at;
    memcpy(count.word, word.chars, word.size);
    array_search(at, 0, counts->words.count, strcmp(counts->words.items[at].word, count.word) < 0);
    if (at < counts->words.count && strcmp(counts->words.items[at].word, count.word) == 0)
        return &counts->words.items[at];
    array_push(mem, &counts->words, count);
    ErrorCount *place = counts->words.items + at;
    memmove(place + 1, place, (counts->words.count - 1 - at) * sizeof(*place));
    *place = count;
    return place;
}

/* afterErrorReply */
void reply_count_error(Reply *reply, Slice text)
{
    uint32_t size = 0;
    reply->errors++;
    if (!reply->counts) return;
    while (size < text.size && size <= ERROR_WORD_MAX && text.chars[size] != ' ') size++;
    bool has_word = size < text.size && size <= ERROR_WORD_MAX;
    Slice word = has_word ? (Slice){text.chars, size} : slice_of("ERR");
    need_count(reply->counts, word, reply->out.mem)->count++;
    reply->counts->total++;
}

void reply_integer(Reply *reply, int64_t value)
{
    uint64_t size = value < 0 ? 0 - (uint64_t)value : (uint64_t)value;
    append_number(&reply->out, ':', value < 0, size);
}

void reply_bulk(Reply *reply, Slice bytes)
{
    reply->bulks++;
    char *start = text_room(&reply->out, NUMBER_MAX + 2 + bytes.size);
    text_wrote(&reply->out, (uint32_t)(put_bulk(start, bytes) - start));
}

void reply_bulk_text(Reply *reply, const char *chars)
{
    reply_bulk(reply, slice_of(chars));
}

void reply_bulk_format(Reply *reply, const char *format, ...)
{
    char buffer[1024];
    va_list args;
    va_start(args, format);
    size_t size = format_into_v(buffer, sizeof(buffer), format, args);
    va_end(args);
    SIM_ASSERT(size < sizeof(buffer));
    reply_bulk(reply, (Slice){buffer, (uint32_t)size});
}

void reply_null(Reply *reply)
{
    if (reply->protocol == 3) text_append(&reply->out, "_\r\n");
    else text_append(&reply->out, "$-1\r\n");
}

void reply_null_array(Reply *reply)
{
    if (reply->protocol == 3) text_append(&reply->out, "_\r\n");
    else text_append(&reply->out, "*-1\r\n");
}

void reply_array(Reply *reply, uint32_t count)
{
    append_head(reply, '*', count);
}

void reply_map(Reply *reply, uint32_t pairs)
{
    if (reply->protocol == 3) append_head(reply, '%', pairs);
    else append_head(reply, '*', (uint64_t)pairs * 2);
}

void reply_set(Reply *reply, uint32_t count)
{
    append_head(reply, reply->protocol == 3 ? '~' : '*', count);
}

void reply_push(Reply *reply, uint32_t count)
{
    append_head(reply, reply->protocol == 3 ? '>' : '*', count);
}

void reply_double_text(Reply *reply, const char *digits)
{
    if (reply->protocol == 3) text_append(&reply->out, ",%s\r\n", digits);
    else reply_bulk_text(reply, digits);
}

void reply_bool(Reply *reply, bool value)
{
    if (reply->protocol == 3) text_append(&reply->out, "#%c\r\n", value ? 't' : 'f');
    else reply_integer(reply, value);
}

void reply_verbatim(Reply *reply, const char *kind, Slice text)
{
    SIM_ASSERT(strlen(kind) == 3);
    if (reply->protocol != 3) {
        reply_bulk(reply, text);
        return;
    }
    append_head(reply, '=', (uint64_t)text.size + 4);
    text_append(&reply->out, "%s:", kind);
    text_append_bytes(&reply->out, text.size ? text.chars : "", text.size);
    text_append_bytes(&reply->out, "\r\n", 2);
}

uint32_t reply_mark(const Reply *reply)
{
    return reply->out.size;
}

void reply_raw_at(Reply *reply, uint32_t mark, Slice bytes)
{
    SIM_ASSERT(mark <= reply->out.size);
    uint32_t tail = reply->out.size - mark;
    text_append_bytes(&reply->out, bytes.chars, bytes.size); /* makes room */
    memmove(reply->out.chars + mark + bytes.size, reply->out.chars + mark, tail);
    memcpy(reply->out.chars + mark, bytes.chars, bytes.size);
}

/* Inserts a head before what was written since the mark. */
static void insert_head(Reply *reply, uint32_t mark, char kind, uint64_t count)
{
    char head[NUMBER_MAX];
    uint32_t size = (uint32_t)(put_number(head, kind, false, count) - head);
    reply_raw_at(reply, mark, (Slice){head, size});
}

void reply_array_at(Reply *reply, uint32_t mark, uint32_t count)
{
    insert_head(reply, mark, '*', count);
}

void reply_map_at(Reply *reply, uint32_t mark, uint32_t pairs)
{
    if (reply->protocol == 3) insert_head(reply, mark, '%', pairs);
    else insert_head(reply, mark, '*', (uint64_t)pairs * 2);
}

void reply_raw(Reply *reply, Slice bytes)
{
    text_append_bytes(&reply->out, bytes.size ? bytes.chars : "", bytes.size);
}

void reply_deinit(Reply *reply)
{
    text_deinit(&reply->out);
}

void resp_request(Text *out, const Slice *words, uint32_t count)
{
    uint64_t size = NUMBER_MAX;
    for (uint32_t i = 0; i < count; i++) size += NUMBER_MAX + words[i].size + 2;
    SIM_ASSERT(size < UINT32_MAX);
    char *start = text_room(out, (uint32_t)size), *at = put_number(start, '*', false, count);
    for (uint32_t i = 0; i < count; i++) at = put_bulk(at, words[i]);
    text_wrote(out, (uint32_t)(at - start));
}
