/* password_search.c -- see password_search.h. */
#include "sim/base/text/password_search.h"

#include "sim/base/resp/resp.h"
#include "sim/base/text/redact.h"
#include "sim/base/text/scan.h"

#define PUNCTUATION "\"'().,:;!?*"

static constexpr uint32_t RANDOM_SIZE_MIN = 6; /* a shorter word may be the name of a node */
static constexpr uint32_t HASH_SIZE = 64;      /* the digits of SHA-256 in an ACL rule */
static constexpr uint32_t LOOKBACK = 32;       /* the most words between a command and a password */

typedef enum LineKind : uint8_t { LINE_DIRECTIVE, LINE_COMMAND, LINE_UNKNOWN } LineKind;

/* --- values and names --- */

/* Recognises what stands for a password in a template or in an instruction. */
static bool is_placeholder(Slice value)
{
    if (scan_at(value, 0, "<") && scan_ends(value, "password>")) return true;
    value = scan_from(value, scan_at(value, 0, "<>"));
    return scan_is_one_of(value, "%s %q ... " REDACTED) ||
           slice_equal(value, slice_of("PASSWORD")) ||
           (scan_at(value, 0, "$") && scan_is_all(scan_from(value, 1), SCAN_UPPER "_{}"));
}

static bool is_given(Slice value)
{
    return scan_over(value, 0, "<>") < value.size && !redact_is_dummy(value) &&
           !is_placeholder(value);
}

/* Whether the word has a letter and a digit, or changes from lower to upper case. */
static bool is_unlike_prose(Slice word)
{
    word = scan_trim(word, PUNCTUATION);
    if (word.size < RANDOM_SIZE_MIN || scan_until(word, 0, SCAN_SPACES) < word.size) return false;
    bool has_digit = scan_until(word, 0, SCAN_DIGITS) < word.size;
    return (has_digit && scan_until(word, 0, SCAN_LOWER SCAN_UPPER) < word.size) ||
           scan_until(word, scan_until(word, 0, SCAN_LOWER), SCAN_UPPER) < word.size;
}

/* Returns the letters at the end of a name: "auth" for "REDISCLI_AUTH". */
static Slice last_word(Slice name)
{
    uint32_t start = name.size;
    while (start > 0 && scan_at(name, start - 1, SCAN_LOWER SCAN_UPPER)) start--;
    return scan_from(name, start);
}

/* A token is usually that of a lock, which is no secret. */
static bool may_name_password(Slice name)
{
    return redact_is_secret_name(name) && (!slice_is(last_word(name), "token") ||
                                           scan_has(name, "auth") || scan_has(name, "AUTH"));
}

bool password_in_assignment(Slice name, Slice value)
{
    if (!may_name_password(name) || !is_given(value)) return false;
    bool is_ambiguous = scan_is_one_of(last_word(name), "pass auth authenticate secret") &&
                        !redact_is_directive(name) && !scan_ends(name, "CLI_AUTH");
    return !is_ambiguous || is_unlike_prose(value);
}

/* --- requests --- */

bool password_in_arguments(const Slice *argv, uint32_t argc)
{
    for (uint32_t i = 1; i < argc; i++)
        if (redact_is_credential(argv, i) && is_given(argv[i])) return true;
    return false;
}

/* --- the words of a line --- */

static bool is_url_with_password(Slice word)
{
    uint32_t start = scan_find(word, 0, "://"), end = word.size;
    while (end > start && !scan_at(word, end - 1, "@")) end--;
    if (end == start ||
        !scan_is_one_of(last_word((Slice){word.chars, start}), "redis rediss valkey valkeys"))
        return false;
    Slice login = scan_from((Slice){word.chars, end - 1}, start + (uint32_t)strlen("://"));
    uint32_t colon = scan_until(login, 0, ":");
    return is_given(colon < login.size ? scan_from(login, colon + 1) : login);
}

/* Recognises NAME=value, also as the value of an option such as --set=. */
static bool is_assignment(Slice word)
{
    for (uint32_t at = scan_until(word, 0, "="); at < word.size; at = scan_until(word, at + 1, "="))
        if (password_in_assignment((Slice){word.chars, at},
                                   scan_trim(scan_from(word, at + 1), "\"',")))
            return true;
    return false;
}

static bool is_password_rule(Slice rule)
{
    return scan_at(rule, 0, "#!") ? rule.size > HASH_SIZE
                                  : scan_at(rule, 0, "<>") && is_given(rule);
}

/* Whether the words begin with a directive of redis.conf, or with a line of an ACL file, that has a password. */
static bool search_directive(const Slice *words, uint32_t count)
{
    for (uint32_t i = 2; i < count && slice_is(words[0], "user"); i++)
        if (is_password_rule(words[i])) return true;
    return count >= 2 && redact_is_directive(words[0]) && is_given(words[1]) &&
           (count == 2 || scan_at(words[2], 0, "#"));
}

/* Searches the options and the request that follow the word redis-cli. */
static bool search_cli_arguments(const Slice *words, uint32_t count)
{
    for (uint32_t i = 0; i + 1 < count && i < LOOKBACK; i++) {
        bool takes_password = slice_equal(words[i], slice_of("-a")) || slice_is(words[i], "--pass");
        if (takes_password ? is_given(words[i + 1]) : password_in_arguments(words + i, count - i))
            return true;
    }
    return false;
}

/* Whether words[at] follows a word such as "password:" or "password is", or is the credential of a request. */
static bool is_introduced(const Slice *words, uint32_t at)
{
    uint32_t name = at > 1 && scan_is_one_of(words[at - 1], "is was = :") ? at - 2 : at - 1;
    if (may_name_password(scan_trim(words[name], PUNCTUATION))) return true;
    for (uint32_t i = at > LOOKBACK ? at - LOOKBACK : 0; i < at; i++) {
        if (scan_at(words[i], 0, SCAN_UPPER) && redact_is_credential(words + i, at - i))
            return true;
        if (slice_is(words[i], "user") && is_password_rule(words[at])) return true;
    }
    return false;
}

static bool search_words(const Slice *words, uint32_t count, LineKind kind)
{
    if (kind == LINE_DIRECTIVE) return search_directive(words, count);
    /* Messages and sentences begin with AUTH, too. */
    bool is_request = kind == LINE_COMMAND || scan_is_one_of(words[0], "config acl hello migrate");
    if (search_directive(words, count) || (is_request && password_in_arguments(words, count)))
        return true;
    for (uint32_t i = 0; i < count; i++) {
        Slice word = words[i];
        bool is_option = scan_starts(word, "--") && redact_is_directive(scan_from(word, 2));
        if (is_url_with_password(word) || is_assignment(word) ||
            (is_option && i + 1 < count && is_given(words[i + 1])) ||
            (scan_ends(word, "-cli") && search_cli_arguments(words + i + 1, count - i - 1)) ||
            (i > 0 && is_unlike_prose(word) && is_given(word) && is_introduced(words, i)))
            return true;
    }
    return false;
}

/* --- lines --- */

static void split_at_blanks(Slice line, Slices *words)
{
    array_clear(words);
    for (uint32_t at = scan_over(line, 0, SCAN_SPACES); at < line.size;) {
        uint32_t end = scan_until(line, at, SCAN_SPACES);
        array_push(nullptr, words, ((Slice){line.chars + at, end - at}));
        at = scan_over(line, end, SCAN_SPACES);
    }
}

static bool search_line(Slice line, LineKind kind)
{
    Slices words = {};
    Text scratch = {};
    line = scan_from(line, scan_over(line, 0, " \t#$>")); /* a comment sign or a prompt */
    if (!resp_split_line(line, &words, &scratch, nullptr)) split_at_blanks(line, &words);
    bool found = words.count > 0 && search_words(words.items, words.count, kind);
    /* A quoted word may be a line of its own, as in `echo "requirepass x" >>redis.conf`. */
    for (uint32_t i = 0; i < words.count && !found && kind != LINE_DIRECTIVE; i++) {
        Slice word = words.items[i];
        found = word.size < line.size && scan_has(word, " ") && password_in_text(word);
    }
    array_deinit(nullptr, &words);
    text_deinit(&scratch);
    return found;
}

static bool search_lines(Slice text, const char *separators, LineKind kind)
{
    for (uint32_t at = 0, end; at < text.size; at = end + 1) {
        end = scan_until(text, at, separators);
        if (search_line((Slice){text.chars + at, end - at}, kind)) return true;
    }
    return false;
}

bool password_in_commands(Slice text)
{
    return search_lines(text, "\n", LINE_COMMAND);
}

bool password_in_text(Slice text)
{
    /* Narration has commands in backticks, but in a directive a backtick is part of the password. */
    return search_lines(text, "\n`", LINE_UNKNOWN) ||
           (scan_has(text, "`") && search_lines(text, "\n", LINE_DIRECTIVE));
}
