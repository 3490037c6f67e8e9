/* autocorrect_characters.c -- see autocorrect.h. Reads the source once, from left to right. Outside of strings and
 * comments every letter becomes one of Lua's, and what opens a comment in other languages opens one
 * here. */
#include "lua/syntax/autocorrect_reader.h"

#include "sim/base/array.h"

#include <string.h>

/* --- words and numbers --- */

static void read_name(Reader *r)
{
    static const char *const starts[] = {"then", "do", "else", "repeat"};
    static const char *const operators[] = {"and",   "or",    "not",    "return", "in", "if",
                                            "while", "until", "elseif", "local",  "for"};
    const char *from = r->at;
    while (r->at < r->end && autocorrect_is_name(*r->at)) r->at++;
    size_t size = (size_t)(r->at - from);
    Before before = autocorrect_is_one_of(starts, ARRAY_LENGTH(starts), from, size) ? BEFORE_START
                    : autocorrect_is_one_of(operators, ARRAY_LENGTH(operators), from, size)
                        ? BEFORE_OPERATOR
                        : BEFORE_VALUE;
    autocorrect_put_token(r, from, size, before);
}

/* "5s" and "64mb" outside of quotes: no number of Lua, and a text that many functions want. */
static bool is_measure(const char *chars, size_t size)
{
    static const char *const units[] = {"ns", "us", "ms", "s",  "sec", "min", "h", "d",
                                        "KB", "MB", "GB", "kb", "mb",  "gb",  "B"};
    size_t digits = 0;
    while (digits < size && (autocorrect_is_digit(chars[digits]) || chars[digits] == '.')) digits++;
    return digits < size &&
           autocorrect_is_one_of(units, ARRAY_LENGTH(units), chars + digits, size - digits);
}

static bool read_number(Reader *r)
{
    const char *from = r->at;
    while (r->at < r->end &&
           (autocorrect_is_name(*r->at) || (*r->at == '.' && r->at[1] != '.' && r->at[-1] != '.') ||
            (strchr("+-", *r->at) && strchr("eEpP", r->at[-1]) && autocorrect_is_digit(r->at[1]))))
        r->at++;
    size_t size = (size_t)(r->at - from);
    const char *comma = r->at, *after = comma + 1;
    while (after < r->end && autocorrect_is_name(*after)) after++;
    if (comma < r->end && *comma == ',' && is_measure(comma + 1, (size_t)(after - comma - 1)))
        return autocorrect_refuse(
            r, "%.*s is not a valid number; use a decimal point and quotes, as in \"%.*s.%.*s\"",
            (int)(after - from), from, (int)size, from, (int)(after - comma - 1), comma + 1);
    const char *behind = r->at + 1;
    while (r->at < r->end && *r->at == '%' && behind < r->end && strchr(" \t", *behind)) behind++;
    bool is_share =
        r->at < r->end && *r->at == '%' && (behind >= r->end || strchr(",)}\n", *behind));
    r->at += is_share; /* "5%" */
    if (is_share || is_measure(from, size)) {
        autocorrect_put_string(r, from, r->at);
    } else {
        Text digits = {0}; /* 1_000 */
        for (const char *c = from; c < r->at; c++) {
            if (*c != '_' || !autocorrect_is_digit(c[1])) text_append_bytes(&digits, c, 1);
        }
        autocorrect_put_token(r, text_chars(&digits), digits.size, BEFORE_VALUE);
        text_deinit(&digits);
    }
    return true;
}

/* --- everything --- */

/* Signs as a web page spells them. */
static bool read_entity(Reader *r)
{
    static const struct {
        const char *name, *sign;
    } entities[] = {{"&lt;", "<"}, {"&gt;", ">"}, {"&amp;", "&"}, {"&nbsp;", " "}};
    for (size_t i = 0; i < ARRAY_LENGTH(entities); i++) {
        size_t size = strlen(entities[i].name);
        if ((size_t)(r->end - r->at) < size || memcmp(r->at, entities[i].name, size) != 0) continue;
        if (entities[i].sign[0] == ' ') autocorrect_put(r, " ", 1);
        else autocorrect_put_token(r, entities[i].sign, 1, BEFORE_OPERATOR);
        r->at += size;
        return true;
    }
    return false;
}

/* Behind the code for a colour that is copied from a terminal with a text; NULL for anything else. */
static const char *colour_end(const char *at, const char *end)
{
    if (end - at < 3 || at[0] != '\033' || at[1] != '[') return NULL;
    for (at += 2; at < end && (autocorrect_is_digit(*at) || *at == ';');) at++;
    return at < end && *at == 'm' ? at + 1 : NULL;
}

static bool read_ascii(Reader *r)
{
    char c = *r->at, next = r->at + 1 < r->end ? r->at[1] : '\0';
    const char *close = NULL;
    uint32_t used;
    if (c == '-' && next == '-') {
        close = autocorrect_long_end(r->at + 2, r->end);
        if (!close) close = autocorrect_line_end(r->at, r->end);
        autocorrect_put(r, r->at, (size_t)(close - r->at));
        r->at = close;
        return true;
    }
    const Sign *sign = c == '-' ? autocorrect_sign_at(r->at + 1, r->end, &used) : NULL;
    if (sign && sign->meaning == MEANS_DASH) {
        r->at += 1 + used;
        autocorrect_put_comment(r);
        return true;
    }
    if (c == '[' && (close = autocorrect_long_end(r->at, r->end))) {
        autocorrect_put_token(r, r->at, (size_t)(close - r->at), BEFORE_VALUE);
        r->at = close;
        return true;
    }
    if (c == '/' && next == '/') return autocorrect_read_slashes(r);
    if (c == '/' && next == '*') return autocorrect_read_block_comment(r);
    if (c == '#') return autocorrect_read_hash(r);
    if (c == '&' && read_entity(r)) return true;
    if (c == '`') return autocorrect_read_backtick(r);
    if (c == '"' || c == '\'') {
        autocorrect_read_plain(r);
    } else if (autocorrect_is_digit(c)) {
        return read_number(r);
    } else if (autocorrect_is_name(c)) {
        read_name(r);
    } else if (c == '\n' || strchr(" \t\v\f", c)) {
        autocorrect_put(r, c == '\n' ? "\n" : " ", 1);
        r->at++;
    } else if ((close = colour_end(r->at, r->end))) {
        r->at = close;
    } else if (c < ' ' || c == 127) {
        return autocorrect_refuse(r, "unexpected byte \\x%02X; delete it", (unsigned)c);
    } else {
        bool is_all = r->end - r->at > 2 && memcmp(r->at, "...", 3) == 0;
        bool is_value = is_all || c == ')' || c == ']' || c == '}';
        autocorrect_put_token(r, r->at, is_all ? 3 : 1,
                              c == ';'   ? BEFORE_START
                              : is_value ? BEFORE_VALUE
                                         : BEFORE_OPERATOR);
        r->at += is_all ? 3 : 1;
    }
    return true;
}

static bool read_beyond_ascii(Reader *r)
{
    uint32_t size;
    int32_t letter = source_letter(r->at, (size_t)(r->end - r->at), &size);
    const Sign *sign = autocorrect_sign(letter);
    if (sign && sign->meaning == MEANS_DASH) return autocorrect_read_dash(r, size, letter);
    if (sign && sign->meaning != MEANS_TEXT)
        return autocorrect_read_curly(r, sign->meaning, size, letter);
    if (sign) {
        bool is_blank_or_none = !sign->text[0] || (strchr(" \n", sign->text[0]) && !sign->text[1]);
        if (is_blank_or_none) autocorrect_put(r, sign->text, strlen(sign->text));
        else autocorrect_put_token(r, sign->text, strlen(sign->text), BEFORE_OPERATOR);
        r->at += size;
        return true;
    }
    if (letter > 0xFF00 && letter < 0xFF5F) { /* the wide forms of ASCII */
        char c = (char)(letter - 0xFF00 + ' ');
        autocorrect_put_token(
            r, &c, 1, autocorrect_is_name(c) || strchr(")]}", c) ? BEFORE_VALUE : BEFORE_OPERATOR);
        r->at += size;
        return true;
    }
    return autocorrect_refuse(r,
                              "unexpected character %.*s (U+%04X); names consist of a-z, A-Z, 0-9 "
                              "and _, and strings require quotes",
                              (int)size, r->at, (unsigned)letter);
}

bool autocorrect_characters(lua_State *L, Slice source, Text *out, SourceProblem *problem)
{
    Reader r = {.L = L,
                .at = source.chars,
                .end = source.chars + source.size,
                .line = 1,
                .out = out,
                .fresh = true,
                .balanced_to = source.chars,
                .problem = problem};
    bool fine = true;
    while (fine && r.at < r.end)
        fine = (unsigned char)*r.at < 0x80 ? read_ascii(&r) : read_beyond_ascii(&r);
    return fine;
}
