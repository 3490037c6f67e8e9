/* condition.c -- see condition.h. */
#include "sim/analysis/branch/condition.h"

#include "sim/base/time.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DEPTH_MAX 50 /* of brackets and nots */

typedef struct Value {
    bool exists;
    double number;
    const char *text; /* NULL: a number */
    char chars[128];
    bool may_grow, is_open; /* the rest of the run can still raise it, or change it in any way */
} Value;

/* `and` is the minimum of two of these, and `or` their maximum. */
typedef enum Truth : uint8_t { TRUTH_FALSE, TRUTH_UNDECIDED, TRUTH_TRUE } Truth;

typedef struct Reader {
    const char *at;
    const RunNumbers *numbers; /* NULL: nothing is known of names */
    bool checks;               /* an unknown name is a mistake, ... */
    bool is_right;             /* ... but not on the right side of a comparison: winner = n5 */
    bool is_running;           /* the numbers are those of a run that goes on */
    int depth;
    Error *err;
    bool failed;
} Reader;

static bool refuse(Reader *reader, const char *what)
{
    if (!reader->failed && *reader->at)
        error_set(reader->err, "invalid condition: %s at \"%.40s\"", what, reader->at);
    else if (!reader->failed) error_set(reader->err, "invalid condition: %s at the end", what);
    reader->failed = true;
    return false;
}

static void skip_space(Reader *reader)
{
    while (isspace((unsigned char)*reader->at)) reader->at++;
}

static bool is_letter(char c)
{
    return isalnum((unsigned char)c) || c == '_' || (unsigned char)c >= 0x80;
}

/* A word or sign, if it comes next. */
static bool take(Reader *reader, const char *word)
{
    size_t size = strlen(word);
    skip_space(reader);
    if (strncmp(reader->at, word, size) != 0) return false;
    if (is_letter(word[0]) && is_letter(reader->at[size])) return false;
    reader->at += size;
    return true;
}

/* --- values --- */

static void refuse_name(Reader *reader, const char *name)
{
    const char *names[64];
    uint32_t count = 0;
    for (uint32_t i = 0; i < reader->numbers->items.count && count < ARRAY_LENGTH(names); i++)
        names[count++] = reader->numbers->items.items[i].name;
    const char *near = text_nearest(name, names, count);
    if (near)
        error_set(reader->err, "this run has no measure or report \"%s\"; did you mean \"%s\"?",
                  name, near);
    else error_set(reader->err, "this run has no measure or report \"%s\"", name);
    reader->failed = true;
}

/* On the right side, what is no name of a number is a text that a report may be. */
static void look_up(Reader *reader, Value *value)
{
    bool is_text = reader->is_right && !numbers_is_measure(value->chars);
    const RunNumber *number = reader->numbers ? numbers_find(reader->numbers, value->chars) : NULL;
    value->exists = number != NULL || is_text;
    value->may_grow = reader->is_running && strcmp(value->chars, "failovers") == 0;
    value->is_open = reader->is_running && !value->may_grow &&
                     !(number && strcmp(value->chars, "failover") == 0);
    if (number) value->number = number->value;
    if (number) value->text = number->text;
    else if (is_text) value->text = value->chars;
    else if (reader->checks && reader->numbers && !numbers_is_measure(value->chars))
        refuse_name(reader, value->chars);
}

static bool read_name(Reader *reader, Value *value)
{
    char quote = *reader->at == '"' || *reader->at == '\'' ? *reader->at : '\0';
    const char *from = reader->at + (quote != '\0'), *to = from;
    while (quote ? *to && *to != quote : is_letter(*to)) to++;
    size_t size = (size_t)(to - from);
    *value = (Value){0};
    if (quote && !*to) return refuse(reader, "unterminated quote");
    if (size == 0) return refuse(reader, "expected a name or a number");
    if (size >= sizeof(value->chars)) return refuse(reader, "name too long");
    memcpy(value->chars, from, size);
    reader->at = to + (quote != '\0');
    look_up(reader, value);
    return !reader->failed;
}

/* Letters of a unit that follow a number, perhaps behind spaces: "2.5 s", but not "2 and". */
static size_t unit_size(const char *at)
{
    static const char *const units[] = {"%", "ns", "us", "ms", "s", "min", "h"};
    size_t spaces = strspn(at, " "), size = 0;
    while (is_letter(at[spaces + size])) size++;
    if (spaces == 0 && size > 0) return size; /* a wrong one is told */
    for (size_t i = 0; i < ARRAY_LENGTH(units); i++) {
        size_t wanted = strlen(units[i]);
        if (strncmp(at + spaces, units[i], wanted) == 0 && (size == 0 || size == wanted))
            return spaces + wanted;
    }
    return 0;
}

/* 12, 1.5s, 20%: seconds are the unit of durations, a hundredth that of shares. */
static bool read_number(Reader *reader, Value *value)
{
    char *end, word[32];
    SimSpan span;
    Error err;
    double number = strtod(reader->at, &end);
    size_t digits = (size_t)(end - reader->at), unit = unit_size(end);
    bool is_share = unit > 0 && end[unit - 1] == '%';
    snprintf(word, sizeof(word), "%.*s%.*s", (int)digits, reader->at,
             (int)(unit - strspn(end, " ") * (unit > 0)), end + strspn(end, " "));
    if (unit > 0 && !is_share && !text_parse_span(word, &span, &err))
        return refuse(reader, "invalid number or duration");
    *value = (Value){.exists = true, .number = number};
    if (is_share) value->number = number / 100;
    else if (unit > 0) value->number = (double)span / 1e9;
    reader->at = end + unit;
    return true;
}

static bool read_value(Reader *reader, Value *value)
{
    skip_space(reader);
    char c = *reader->at;
    bool is_number = isdigit((unsigned char)c) || c == '.' || c == '-';
    return is_number ? read_number(reader, value) : read_name(reader, value);
}

/* --- conditions --- */

static int compare(const Value *a, const Value *b)
{
    if (a->text && b->text) return strcmp(a->text, b->text);
    return a->number < b->number ? -1 : a->number > b->number;
}

static Truth truth_of(bool holds)
{
    return holds ? TRUTH_TRUE : TRUTH_FALSE;
}

static Truth read_test(Reader *reader)
{
    static const struct {
        const char *sign;
        bool less, equal, more;
    } signs[] = {{">=", false, true, true}, {"<=", true, true, false}, {"==", false, true, false},
                 {"!=", true, false, true}, {"~=", true, false, true}, {">", false, false, true},
                 {"<", true, false, false}, {"=", false, true, false}};
    Value a, b;
    if (!read_value(reader, &a)) return TRUTH_FALSE;
    for (size_t i = 0; i < ARRAY_LENGTH(signs); i++) {
        if (!take(reader, signs[i].sign)) continue;
        reader->is_right = true;
        bool is_read = read_value(reader, &b);
        reader->is_right = false;
        if (!is_read) return TRUTH_FALSE;
        if (a.is_open || b.is_open || b.may_grow) return TRUTH_UNDECIDED;
        if (!a.exists || !b.exists) return TRUTH_FALSE;
        /* A text is neither more nor less than a number, only another thing. */
        if ((a.text == NULL) != (b.text == NULL)) return truth_of(signs[i].less && signs[i].more);
        int order = compare(&a, &b);
        if (a.may_grow && (order < 0 || (order == 0 && signs[i].equal != signs[i].more)))
            return TRUTH_UNDECIDED;
        return truth_of(order < 0 ? signs[i].less : order > 0 ? signs[i].more : signs[i].equal);
    }
    if (a.is_open || (a.may_grow && a.number == 0)) return TRUTH_UNDECIDED;
    return truth_of(a.exists && (a.text || a.number != 0));
}

static Truth read_any(Reader *reader);

static Truth read_part(Reader *reader)
{
    if (reader->depth++ == DEPTH_MAX)
        return truth_of(refuse(reader, "too many nested parentheses"));
    Truth truth;
    if (take(reader, "not")) truth = (Truth)(TRUTH_TRUE - read_part(reader));
    else if (take(reader, "(")) {
        truth = read_any(reader);
        if (!take(reader, ")")) refuse(reader, "missing closing parenthesis");
    } else truth = read_test(reader);
    reader->depth--;
    return truth;
}

static Truth read_all(Reader *reader)
{
    Truth truth = read_part(reader);
    while (!reader->failed && take(reader, "and")) {
        Truth next = read_part(reader);
        if (next < truth) truth = next;
    }
    return truth;
}

static Truth read_any(Reader *reader)
{
    Truth truth = read_all(reader);
    while (!reader->failed && take(reader, "or")) {
        Truth next = read_all(reader);
        if (next > truth) truth = next;
    }
    return truth;
}

bool condition_check(const char *text, const RunNumbers *known, Error *err)
{
    Reader reader = {.at = text, .numbers = known, .checks = true, .err = err};
    read_any(&reader);
    skip_space(&reader);
    if (!reader.failed && *reader.at) refuse(&reader, "expected \"and\" or \"or\"");
    return !reader.failed;
}

bool condition_holds(const char *text, const RunNumbers *numbers)
{
    Error err;
    Reader reader = {.at = text, .numbers = numbers, .err = &err};
    return read_any(&reader) == TRUTH_TRUE && !reader.failed;
}

bool condition_is_decided(const char *text, const RunNumbers *numbers)
{
    Error err;
    Reader reader = {.at = text, .numbers = numbers, .is_running = true, .err = &err};
    return read_any(&reader) != TRUTH_UNDECIDED;
}
