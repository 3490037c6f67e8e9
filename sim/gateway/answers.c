/* answers.c -- see answers.h. */
#include "sim/gateway/answers.h"

#include "sim/base/text/scan.h"

#include <string.h>

static Slice take(Slice *bytes, uint32_t size)
{
    Slice taken = {bytes->chars, size};
    *bytes = (Slice){bytes->chars + size, bytes->size - size};
    return taken;
}

static void keep(char kept[ANSWER_FIRST], uint8_t *size, Slice bytes)
{
    uint32_t room = ANSWER_FIRST - *size, used = bytes.size < room ? bytes.size : room;
    memcpy(kept + *size, bytes.chars, used);
    *size = (uint8_t)(*size + used);
}

/* The number behind the kind of a line; -1: there is none, as in "$-1". */
static int64_t number_of(const Answers *answers)
{
    uint64_t number;
    Slice digits = scan_from((Slice){answers->line, answers->line_size}, 1);
    return scan_whole_number(digits, INT64_MAX / 10, &number) ? (int64_t)number : -1;
}

/* The first line of a reply. */
static void open_reply(Answers *answers)
{
    bool is_text = answers->line[0] == '$', is_nil = is_text && number_of(answers) < 0;
    answers->is_open = true;
    answers->is_push = answers->line[0] == '>';
    answers->values = 1;
    answers->size = 0;
    keep(answers->first, &answers->size,
         is_nil ? (Slice){"_", 1} : (Slice){answers->line, is_text ? 1 : answers->line_size});
}

/* The line is whole: a value, or the head of one that follows. */
static void take_value(Answers *answers)
{
    char kind = answers->line_size > 0 ? answers->line[0] : '\0';
    int64_t number = number_of(answers);
    if (!answers->is_open) open_reply(answers);
    answers->values--;
    answers->line_size = 0;
    if (number < 0) return;
    if (kind == '$' || kind == '=' || kind == '!') answers->bulk = (uint64_t)number + 2;
    if (kind == '*' || kind == '~' || kind == '>') answers->values += (uint64_t)number;
    if (kind == '%') answers->values += 2 * (uint64_t)number;
    if (kind == '|') answers->values += 2 * (uint64_t)number + 1; /* it stands before a value */
}

static void read_line(Answers *answers, Slice *bytes)
{
    const char *end = memchr(bytes->chars, '\n', bytes->size);
    Slice part = take(bytes, end ? (uint32_t)(end - bytes->chars) + 1 : bytes->size);
    while (part.size > 0 &&
           (part.chars[part.size - 1] == '\r' || part.chars[part.size - 1] == '\n'))
        part.size--;
    keep(answers->line, &answers->line_size, part);
    if (end) take_value(answers);
}

static void read_text(Answers *answers, Slice *bytes)
{
    uint32_t size = answers->bulk < bytes->size ? (uint32_t)answers->bulk : bytes->size;
    uint64_t left = answers->bulk > 2 ? answers->bulk - 2 : 0; /* without the end of the line */
    Slice part = take(bytes, size);
    if (part.size > left) part.size = (uint32_t)left;
    if (answers->first[0] == '$') keep(answers->first, &answers->size, part);
    answers->bulk -= size;
}

bool answers_next(Answers *answers, Slice *bytes)
{
    while (bytes->size > 0) {
        if (answers->bulk > 0) read_text(answers, bytes);
        else read_line(answers, bytes);
        if (!answers->is_open || answers->values > 0 || answers->bulk > 0) continue;
        answers->is_open = false;
        if (!answers->is_push) return true;
    }
    return false;
}
