/* split.c -- see split.h. */
#include "sim/gateway/split.h"

#include <string.h>

#define DIGITS_MOST 19u

static const struct {
    const char *word;
    uint32_t size; /* one digit */
    SplitCommand command;
} names[] = {
    {"SLOTSCOPE", 9, SPLIT_SLOTSCOPE}, {"AUTH", 4, SPLIT_AUTH}, {"HELLO", 5, SPLIT_HELLO},
    {"MULTI", 5, SPLIT_MULTI},         {"EXEC", 4, SPLIT_EXEC}, {"DISCARD", 7, SPLIT_DISCARD},
    {"RESET", 5, SPLIT_DISCARD},       {"POST", 4, SPLIT_HTTP}, {"HOST:", 5, SPLIT_HTTP}};

/* --- is it ours? --- */

typedef enum Match { MATCH_NO, MATCH_YES, MATCH_MORE } Match; /* more: the bytes end too early */

static char upper(char letter)
{
    return letter >= 'a' && letter <= 'z' ? (char)(letter - ('a' - 'A')) : letter;
}

/* Does `bytes` begin with `wanted`, letters of either case? */
static Match match(Slice bytes, const char *wanted, uint32_t size)
{
    for (uint32_t i = 0; i < size; i++) {
        if (i == bytes.size) return MATCH_MORE;
        if (upper(bytes.chars[i]) != wanted[i]) return MATCH_NO;
    }
    return MATCH_YES;
}

/* "SLOTSCOPE " */
static Match match_inline(Slice bytes, SplitCommand *command)
{
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        uint32_t size = names[i].size;
        Match found = match(bytes, names[i].word, size);
        if (found == MATCH_NO) continue;
        if (bytes.size <= size) return MATCH_MORE;
        *command = names[i].command;
        return strchr(" \t\r\n", bytes.chars[size]) ? MATCH_YES : MATCH_NO;
    }
    return MATCH_NO;
}

/* "*2\r\n$9\r\nSLOTSCOPE" */
static Match match_array(Slice bytes, SplitCommand *command)
{
    uint32_t at = 1;
    while (at < bytes.size && bytes.chars[at] >= '0' && bytes.chars[at] <= '9') at++;
    if (at > 4) return MATCH_NO; /* thousands of words */
    Slice rest = {bytes.chars + at, bytes.size - at};
    Match found = match(rest, "\r\n$", 3);
    if (found != MATCH_YES) return found;
    if (rest.size == 3) return MATCH_MORE;
    uint32_t size = (uint32_t)(rest.chars[3] - '0');
    if (size < 4) return MATCH_NO; /* GET and SET, at once */
    found = match((Slice){rest.chars + 4, rest.size - 4}, "\r\n", 2);
    if (found != MATCH_YES) return found;
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (names[i].size != size) continue;
        found = match((Slice){rest.chars + 6, rest.size - 6}, names[i].word, size);
        *command = names[i].command;
        if (found != MATCH_NO) return found;
    }
    return MATCH_NO;
}

/* Whether the request that begins here is to be taken whole. */
static Match match_request(Split *split, Slice bytes, const SplitSink *sink, SplitCommand *command)
{
    Match found =
        bytes.chars[0] == '*' ? match_array(bytes, command) : match_inline(bytes, command);
    if (found != MATCH_YES) return found;
    if (*command != SPLIT_HTTP) return sink->wants(sink->state, *command) ? MATCH_YES : MATCH_NO;
    split->state = SPLIT_RAW;
    return MATCH_NO;
}

/* *size is that of the request, if it is whole. */
static RespStatus measure(Slice bytes, uint32_t *size)
{
    Slices words = {0};
    Text scratch = {0};
    Error err = {{0}};
    RespStatus status = resp_take_request(bytes, &words, &scratch, size, &err, NULL);
    if (status == RESP_DONE && words.count == 0) status = RESP_BAD; /* "*0" before a name */
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    return status;
}

/* Looks for the end of an HTTP request line, whatever its method is. */
static bool ends_request_line(Split *split, Slice part)
{
    static const char mark[] = " HTTP/";
    for (uint32_t i = 0; i < part.size; i++) {
        split->http = part.chars[i] == mark[split->http] ? split->http + 1 : part.chars[i] == ' ';
        if (mark[split->http] == '\0') return true;
    }
    return false;
}

/* --- where requests end --- */

/* Goes on in a number that ends with "\r\n"; returns how many bytes of it there are, and whether it ends. */
static uint32_t take_number(Split *split, Slice bytes, bool *ends)
{
    *ends = false;
    for (uint32_t i = 0; i < bytes.size; i++) {
        char byte = bytes.chars[i];
        *ends = byte == '\n' && split->digits > 0;
        if (*ends) return i + 1;
        if (byte == '\r' && split->digits > 0) continue;
        if (byte < '0' || byte > '9' || ++split->digits > DIGITS_MOST) {
            split->state = SPLIT_RAW;
            return i + 1;
        }
        split->number = split->number * 10 + (uint64_t)(byte - '0');
    }
    return bytes.size;
}

static void begin_number(Split *split, SplitState state)
{
    split->state = state;
    split->number = split->digits = 0;
}

/* Goes on over a part of a request; returns its size. */
static uint32_t follow(Split *split, Slice bytes)
{
    char byte = bytes.chars[0];
    uint32_t size = 1;
    bool ends;
    switch (split->state) {
    case SPLIT_START:
        if (byte == '*') begin_number(split, SPLIT_COUNT);
        else split->state = byte == '\n' ? SPLIT_START : SPLIT_INLINE;
        return size;
    case SPLIT_INLINE: {
        const char *end = memchr(bytes.chars, '\n', bytes.size);
        size = end ? (uint32_t)(end - bytes.chars) + 1 : bytes.size;
        if (end) split->state = SPLIT_START;
        if (split->requests == 0 && ends_request_line(split, (Slice){bytes.chars, size}))
            split->state = SPLIT_RAW;
        return size;
    }
    case SPLIT_COUNT:
        size = take_number(split, bytes, &ends);
        if (!ends) return size;
        split->values = split->number;
        split->state = split->values > 0 ? SPLIT_DOLLAR : SPLIT_START;
        return size;
    case SPLIT_DOLLAR:
        if (byte == '$') begin_number(split, SPLIT_SIZE);
        else split->state = SPLIT_RAW;
        return size;
    case SPLIT_SIZE:
        size = take_number(split, bytes, &ends);
        if (!ends) return size;
        split->number += 2;
        split->state = SPLIT_BULK;
        return size;
    case SPLIT_BULK:
        size = split->number < bytes.size ? (uint32_t)split->number : bytes.size;
        split->number -= size;
        if (split->number == 0) split->state = --split->values > 0 ? SPLIT_DOLLAR : SPLIT_START;
        return size;
    case SPLIT_RAW: break;
    }
    return bytes.size;
}

static void pass(const SplitSink *sink, Slice bytes)
{
    if (bytes.size > 0) sink->pass(sink->state, bytes);
}

uint32_t split_take(Split *split, Slice bytes, uint32_t most, const SplitSink *sink)
{
    uint64_t last = split->requests + most;
    uint32_t from = 0, at = 0; /* what lies between them goes to the server */
    while (at < bytes.size && split->requests < last) {
        Slice rest = {bytes.chars + at, bytes.size - at};
        SplitCommand command = SPLIT_SLOTSCOPE;
        bool begins = split->state == SPLIT_START;
        Match found = begins ? match_request(split, rest, sink, &command) : MATCH_NO;
        if (found != MATCH_NO) {
            uint32_t size = 0;
            pass(sink, (Slice){bytes.chars + from, at - from});
            from = at;
            RespStatus status = found == MATCH_YES ? measure(rest, &size) : RESP_MORE;
            if (status == RESP_MORE && rest.size <= SPLIT_LARGEST) return at;
            if (status == RESP_DONE) {
                split->requests += command != SPLIT_SLOTSCOPE;
                sink->take(sink->state, command, (Slice){rest.chars, size});
                from = at += size;
                continue;
            }
        }
        uint32_t whole = split->state == SPLIT_START ? resp_usual_size(rest) : 0; /* for speed */
        at += whole > 0 ? whole : follow(split, rest);
        split->requests += split->state == SPLIT_START;
    }
    pass(sink, (Slice){bytes.chars + from, at - from});
    return at;
}
