/* autocorrect_comments.c -- does a comment begin here, or is it an operator? */
#include "lua/syntax/autocorrect_reader.h"

#include "sim/base/array.h"

#include <string.h>

/* Is this sentences rather than code? Two words side by side are, and so is "don't". */
static bool is_prose(const char *at, const char *end)
{
    static const char *const operators[] = {"and", "or", "not", "then", "do", "end", "else"};
    const char *from = at;
    bool after_word = false;
    while (at < end) {
        const char *word = at;
        while (at < end && autocorrect_is_in_word(*at)) at++;
        if (at > word) {
            bool is_operator = autocorrect_is_one_of(operators, ARRAY_LENGTH(operators), word,
                                                     (size_t)(at - word));
            if (after_word && !is_operator) return true;
            after_word = !is_operator;
            continue;
        }
        const char *close = *at == '"' || *at == '\'' ? autocorrect_string_end(at, end) : NULL;
        bool ends_code =
            at + 1 < end && ((at[0] == '-' && at[1] == '-') ||
                             (at > from && at[0] == '#' && at[-1] == ' ' && at[1] == ' '));
        if (ends_code) return false; /* what comes now is a comment */
        bool adjacent = after_word && at > from && autocorrect_is_in_word(at[-1]);
        bool ends = at + 1 == end || at[1] == ' ';
        if (adjacent && *at == '\'' && at + 1 < end && autocorrect_is_in_word(at[1])) return true;
        if (adjacent && strchr(".:!?", *at) && ends) return true;
        if (*at != ' ' && *at != '\t') after_word = false;
        at = close ? close : at + 1;
    }
    return false;
}

/* A word and nothing else, as in "2, # second". */
static bool is_words(const char *at, const char *end)
{
    while (at < end && (*at == ' ' || autocorrect_is_in_word(*at)) && !autocorrect_is_digit(*at))
        at++;
    return at == end;
}

typedef enum Verdict { IS_COMMENT, IS_OPERATOR, IS_UNCLEAR } Verdict;

/* `rest`: behind the mark. Lua itself says whether an operator can follow what stands before. */
static Verdict judge(Reader *r, const char *rest, bool is_unary_only, bool is_doubtful)
{
    const char *stop = autocorrect_line_end(rest, r->end);
    bool prose = is_prose(rest, stop), apart = rest >= stop || *rest == ' ' || *rest == '\t';
    if (r->before == BEFORE_START) return IS_COMMENT;
    if (r->before == BEFORE_OPERATOR)
        return apart && (prose || is_words(rest, stop) || (r->fresh && is_unary_only))
                   ? IS_COMMENT
                   : IS_OPERATOR;
    if (is_unary_only || prose) return IS_COMMENT;
    uint32_t from = r->fresh ? r->said_from : r->line_from;
    Text before = {0};
    text_append_bytes(&before, text_chars(r->out) + from, r->out->size - from);
    bool may_end = autocorrect_compiles(r->L, text_chars(&before), before.size);
    text_append(&before, " - 0");
    bool may_go_on = autocorrect_compiles(r->L, text_chars(&before), before.size);
    text_deinit(&before);
    if (may_end && !may_go_on) return IS_COMMENT;
    return may_end && (is_doubtful || r->fresh) ? IS_UNCLEAR : IS_OPERATOR;
}

bool autocorrect_read_slashes(Reader *r)
{
    const char *rest = r->at + 2;
    Verdict verdict =
        r->before != BEFORE_VALUE || r->fresh ? IS_COMMENT : judge(r, rest, false, false);
    if (verdict == IS_OPERATOR) {
        autocorrect_put_token(r, "//", 2, BEFORE_OPERATOR);
        r->at = rest;
        return true;
    }
    r->at = rest;
    autocorrect_put_comment(r);
    return true;
}

bool autocorrect_read_hash(Reader *r)
{
    Verdict verdict = judge(r, r->at + 1, true, false);
    r->at++;
    if (verdict == IS_COMMENT) autocorrect_put_comment(r);
    else autocorrect_put_token(r, "#", 1, BEFORE_OPERATOR);
    return true;
}

/* A dash that is not Lua's: minus, or the two of a comment, which word processors make one. */
bool autocorrect_read_dash(Reader *r, uint32_t size, int32_t letter)
{
    uint32_t used;
    const char *rest = r->at + size;
    const Sign *next = autocorrect_sign_at(rest, r->end, &used);
    if ((next && next->meaning == MEANS_DASH) || (rest < r->end && *rest == '-')) {
        r->at = rest + used;
        autocorrect_put_comment(r);
        return true;
    }
    const char *close = autocorrect_long_end(rest, r->end);
    if (close && letter == 0x2014) { /* the one of "--[[ ... ]]" */
        autocorrect_put(r, "--", 2);
        autocorrect_put(r, rest, (size_t)(close - rest));
        r->at = close;
        return true;
    }
    Verdict verdict = judge(r, rest, false, letter == 0x2014);
    if (verdict == IS_UNCLEAR)
        return autocorrect_refuse(
            r, "the dash %.*s (U+%04X) is ambiguous; write - for a minus sign or -- for a comment",
            (int)size, r->at, (unsigned)letter);
    r->at = rest;
    if (verdict == IS_COMMENT) autocorrect_put_comment(r);
    else autocorrect_put_token(r, "-", 1, BEFORE_OPERATOR);
    return true;
}

bool autocorrect_read_block_comment(Reader *r)
{
    const char *at = r->at + 2;
    while (at + 1 < r->end && (at[0] != '*' || at[1] != '/')) at++;
    if (at + 1 >= r->end)
        return autocorrect_refuse(r,
                                  "unterminated /* comment; Lua comments are written --[[ ... ]]");
    for (; r->at < at + 2; r->at++) autocorrect_put(r, *r->at == '\n' ? "\n" : " ", 1);
    return true;
}
