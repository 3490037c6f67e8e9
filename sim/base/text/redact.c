/* redact.c -- This file finds passwords in requests, messages and shell commands, and replaces them (redact.h). */
#include "sim/base/text/redact.h"

#include "sim/base/text/redact_typed.h"
#include "sim/base/resp/resp.h"
#include "sim/base/text/scan.h"

#define NAME       SCAN_ALNUM "_.-"
#define BLANKS     " \t\r"
#define QUOTES     "'\""
#define SEPARATORS ";|&\n" /* the characters that end a shell command */
#define LOOKBACK   32u     /* how many words back to look for a command such as AUTH */

static Slice part(Slice text, uint32_t from, uint32_t to)
{
    return from < to ? (Slice){text.chars + from, to - from} : slice_of("");
}

/* Tests for a suffix, ignoring case (unlike scan_ends). */
static bool ends_with(Slice text, const char *lower)
{
    uint32_t size = (uint32_t)strlen(lower);
    return text.size >= size && slice_is(part(text, text.size - size, text.size), lower);
}

bool redact_is_secret_name(Slice name)
{
    static const char *const suffixes[] = {"password",   "passwd",      "passphrase", "requirepass",
                                           "masterauth", "primaryauth", "secret",     "token"};
    static const char *const last_words[] = {"pass", "pwd", "pw", "auth", "authenticate"};
    uint32_t last = name.size;
    while (last > 0 && scan_at(name, last - 1, SCAN_LOWER SCAN_UPPER)) last--;
    for (size_t i = 0; i < ARRAY_LENGTH(suffixes); i++)
        if (ends_with(name, suffixes[i])) return true;
    for (size_t i = 0; i < ARRAY_LENGTH(last_words); i++)
        if (slice_is(part(name, last, name.size), last_words[i])) return true;
    return false;
}

bool redact_is_directive(Slice name)
{
    return scan_is_one_of(name, "requirepass masterauth primaryauth") ||
           (scan_starts(name, "tls") && redact_is_secret_name(name));
}

bool redact_is_dummy(Slice value)
{
    value = scan_trim(value, QUOTES "<>");
    return slice_equal(value, slice_of("old-secret")) || /* lab 27 and the exam */
           slice_equal(value, slice_of(PASSWORD_LINK_DOWN)) ||
           slice_equal(value, slice_of(PASSWORD_STAND_IN));
}

/* --- Redis requests --- */

bool redact_is_sensitive(const Slice *argv, uint32_t at)
{
    if (slice_is(argv[0], "auth")) return at > 0;
    if (slice_is(argv[0], "acl")) return at >= 2 && slice_is(argv[1], "setuser");
    if (slice_is(argv[0], "config"))
        return at >= 3 && at % 2 == 1 && slice_is(argv[1], "set") &&
               (redact_is_secret_name(argv[at - 1]) || slice_is(argv[at - 1], "masteruser"));
    bool migrates = slice_is(argv[0], "migrate");
    if (!migrates && !slice_is(argv[0], "hello")) return false;
    uint32_t first = migrates ? 6 : 2; /* the index of the first option */
    const char *pair = migrates ? "auth2" : "auth";
    if (at > first && (slice_is(argv[at - 1], "auth") || slice_is(argv[at - 1], pair))) return true;
    return at > first + 1 && slice_is(argv[at - 2], pair);
}

/* Returns whether an ACL rule must be hidden: all but permissions and keywords, since a password can lack its ">". */
static bool is_secret_rule(Slice rule)
{
    return !scan_at(rule, 0, "+-~&%(") && scan_over(rule, 0, SCAN_LOWER "-") < rule.size &&
           scan_over(rule, 0, SCAN_UPPER "-") < rule.size;
}

/* Recognises CONFIG SET and ACL SETUSER by their subcommands, since a redis.conf can rename the commands. */
static bool is_renamed_credential(const Slice *argv, uint32_t at)
{
    if (at < 3 || argv[at].size == 0) return false;
    if (slice_is(argv[1], "setuser")) return scan_at(argv[at], 0, "<>#!");
    return at % 2 == 1 && slice_is(argv[1], "set") && redact_is_directive(argv[at - 1]);
}

bool redact_is_credential(const Slice *argv, uint32_t at)
{
    if (is_renamed_credential(argv, at)) return true;
    if (argv[at].size == 0 || !redact_is_sensitive(argv, at)) return false;
    if (slice_is(argv[0], "acl")) return at > 2 && is_secret_rule(argv[at]);
    return !slice_is(argv[0], "config") || redact_is_secret_name(argv[at - 1]);
}

void redact_request(Text *out, Slice line)
{
    Slices words = {0};
    Text scratch = {0};
    bool found = false, is_split = resp_split_line(line, &words, &scratch, NULL);
    for (uint32_t i = 0; is_split && i < words.count; i++)
        found = found || redact_is_credential(words.items, i);
    if (!found) text_append_bytes(out, line.chars, line.size);
    for (uint32_t i = 0; found && i < words.count; i++) {
        Slice word = words.items[i];
        if (i > 0) text_append(out, " ");
        if (redact_is_credential(words.items, i)) text_append(out, REDACTED);
        else if (word.size == 0 || scan_over(word, 0, NAME "+~&%*@:|{}") < word.size)
            resp_append_quoted(out, word);
        else text_append_bytes(out, word.chars, word.size);
    }
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}

/* --- the words of a shell command --- */

static bool takes_secret(Slice word)
{
    if (scan_over(word, 0, NAME) < word.size) return false;
    if (scan_at(word, 0, "-"))
        return slice_equal(word, slice_of("-a")) || redact_is_secret_name(word);
    /* The word after a directive such as requirepass is a secret; not after "auth" or "pass", often test names. */
    return redact_is_secret_name(word) && scan_over(word, 0, SCAN_LOWER) == word.size &&
           !slice_is(word, "auth") && !slice_is(word, "pass");
}

/* Returns whether word `at` of a shell command is a secret. A Redis command such as AUTH is recognised only in capitals
 * or after redis-cli, so that `pytest -k auth tests` is left alone. */
static bool is_secret_word(const Slice *words, uint32_t at)
{
    bool follows_cli = false;
    if (at == 0 || words[at].size == 0 || slice_is(words[at], "--")) return false;
    if (takes_secret(words[at - 1])) return true;
    for (uint32_t i = at > LOOKBACK ? at - LOOKBACK : 0; i < at; i++) {
        if ((follows_cli || scan_at(words[i], 0, SCAN_UPPER)) &&
            redact_is_credential(words + i, at - i))
            return true;
        bool is_acl_line = slice_is(words[i], "user") || slice_is(words[i], "--user");
        if (is_acl_line && words[at].size > 1 && scan_at(words[at], 0, "<>#")) return true;
        follows_cli = follows_cli || ends_with(words[i], "-cli");
    }
    return false;
}

/* --- text: a message or a script --- */

typedef struct Scanner {
    Slice text;
    bool is_script;
    uint32_t at;
    char quote;   /* the quotation mark that is open at the scan position, or NUL */
    Slices words; /* the words of the current shell command so far */
} Scanner;

/* Returns where the value at scanner->at ends: at an unquoted character of `stops`, or with its enclosing quotation. */
static uint32_t value_end(const Scanner *scanner, const char *stops)
{
    Slice text = scanner->text;
    char open = '\0';
    for (uint32_t at = scanner->at; at < text.size; at++) {
        char c = text.chars[at];
        if (c == '\\' && open != '\'') at++;
        else if (open) open = (char)(c == open ? '\0' : open);
        else if (c == scanner->quote ? !scan_at(text, at + 1, NAME) : scan_at(text, at, stops))
            return at;
        else if (scan_at(text, at, QUOTES)) open = c;
    }
    return text.size;
}

/* Returns whether scanner->at follows a name such as PASSWORD and "="; in scripts also NAME = "x" or "NAME": "x". */
static bool follows_secret_name(const Scanner *scanner)
{
    Slice text = scanner->text;
    bool is_literal = scanner->is_script && scan_at(text, scanner->at, QUOTES);
    uint32_t end = scanner->at;
    while (is_literal && end > 0 && scan_at(text, end - 1, BLANKS)) end--;
    if (end == 0 || !scan_at(text, --end, is_literal ? "=:" : "=")) return false;
    while (is_literal && end > 0 && scan_at(text, end - 1, BLANKS QUOTES)) end--;
    return redact_is_secret_name(part(text, 0, end));
}

/* Returns the end of "user:password" in a URL: the last "@", since an unescaped password can contain "@" and "/". */
static uint32_t userinfo_end(Slice text, uint32_t from)
{
    uint32_t end = from;
    for (uint32_t at = from; at < text.size && !scan_at(text, at, BLANKS "\n"); at++) {
        if (ends_with(part(text, from, at), "://")) break;
        if (text.chars[at] == '@') end = at;
    }
    return end;
}

/* Remembers the shell word that begins at scanner->at, if any. Returns its end if it is a secret, else scanner->at. */
static uint32_t take_word(Scanner *scanner)
{
    Slice text = scanner->text;
    uint32_t at = scanner->at;
    if (at > 0 && ends_with(part(text, 0, at + 1), "\\\n")) return at;
    if (scan_at(text, at, SEPARATORS) && !scanner->quote) scanner->words.count = 0;
    bool begins = at == 0 || scan_at(text, at - 1, BLANKS "\n=,[") ||
                  (!scanner->quote && scan_at(text, at - 1, SEPARATORS));
    if (!begins || scan_at(text, scan_over(text, at, "\\"), BLANKS SEPARATORS)) return at;
    uint32_t first = scan_over(text, at, QUOTES "\\");
    bool is_empty = first == at + 2 && text.chars[at] == text.chars[at + 1];
    uint32_t last = is_empty ? first : scan_until(text, first + (first < text.size), BLANKS QUOTES);
    array_push(NULL, &scanner->words, part(text, first, last));
    bool is_secret = is_secret_word(scanner->words.items, scanner->words.count - 1);
    return is_secret ? value_end(scanner, BLANKS SEPARATORS) : at;
}

/* Returns the end of the secret that begins at scanner->at, or scanner->at if none begins there. */
static uint32_t secret_end(Scanner *scanner)
{
    Slice text = scanner->text, before = part(text, 0, scanner->at);
    if (ends_with(before, "://")) return userinfo_end(text, scanner->at);
    if (follows_secret_name(scanner)) {
        const char *stops = scanner->is_script ? BLANKS SEPARATORS : BLANKS "\n";
        scanner->words.count = 0; /* else PASSWORD=x would also make the next word a secret */
        return value_end(scanner, scanner->quote ? "" : stops);
    }
    if (scanner->is_script) return take_word(scanner);
    /* Redis quotes arguments, which may be passwords, in its errors for an unknown command and for a bad ACL rule. */
    if (ends_with(before, "with args beginning with: ")) return text.size;
    if (!ends_with(before, "setuser modifier '")) return scanner->at;
    uint32_t end = value_end(scanner, "");
    return is_secret_rule(part(text, scanner->at, end)) ? end : scanner->at;
}

/* Recognises a variable such as "$PASSWORD". It is not redacted: it reveals nothing, and keeps the command usable. */
static bool is_variable(Slice value)
{
    uint32_t at = scan_over(value, 0, "\"");
    return scan_at(value, at, "$") && scan_over(value, at + 1, SCAN_UPPER "_{}\"") == value.size;
}

/* Returns whether it has redacted anything but a dummy password. */
static bool redact_text(Text *out, Scanner scanner)
{
    Slice text = scanner.text;
    bool found = false;
    while (scanner.at < text.size) {
        uint32_t end = secret_end(&scanner);
        if (end > scanner.at && !is_variable(part(text, scanner.at, end))) {
            text_append(out, REDACTED);
            found = found || !redact_is_dummy(part(text, scanner.at, end));
            scanner.at = end;
            continue;
        }
        char c = text.chars[scanner.at];
        if (c == scanner.quote) scanner.quote = '\0';
        else if (!scanner.quote && scan_at(text, scanner.at, QUOTES)) scanner.quote = c;
        text_append_bytes(out, &c, 1);
        scanner.at++;
    }
    array_deinit(NULL, &scanner.words);
    return found;
}

void redact_message(Text *out, Slice message)
{
    redact_text(out, (Scanner){.text = message});
}

void redact_argument(Text *out, const Slice *argv, uint32_t at)
{
    Slice word = argv[at];
    if (is_secret_word(argv, at)) {
        text_append(out, REDACTED);
        return;
    }
    /* Detect the script after `sh -c`. In any other argument, all that follows PASSWORD= is secret, even spaces. */
    bool is_script = at > 0 && scan_over(argv[at - 1], 0, "-") == 1 && ends_with(argv[at - 1], "c");
    for (uint32_t end = scan_over(word, 0, NAME); !is_script && scan_at(word, end, "=");
         end = scan_over(word, end + 1, NAME)) {
        if (end + 1 == word.size || !redact_is_secret_name(part(word, 0, end))) continue;
        text_append(out, "%.*s=" REDACTED, (int)end, word.chars);
        return;
    }
    redact_text(out, (Scanner){.text = word, .is_script = true});
}

bool redact_typed(Text *out, Slice before, Slice line)
{
    Text command = {0}, shown = {0};
    /* Treat the line as a Redis command, as at the prompt of redis-cli, unless it is like `grep auth FILE`. */
    text_append(&command, before.size == 0 && scan_starts(line, "grep ") ? " " : "redis-cli ");
    if (before.size > 0) text_append_bytes(&command, before.chars, before.size);
    redact_text(&shown, (Scanner){.text = {command.chars, command.size}, .is_script = true});
    uint32_t start = shown.size;
    text_clear(&shown);
    text_append_bytes(&command, line.chars, line.size);
    bool found =
        redact_text(&shown, (Scanner){.text = {command.chars, command.size}, .is_script = true});
    Slice result = part((Slice){shown.chars, shown.size}, start, shown.size);
    bool has_password = found && !slice_equal(line, result);
    text_append_bytes(out, result.chars, result.size);
    text_deinit(&command);
    text_deinit(&shown);
    return has_password;
}
