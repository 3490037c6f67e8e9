/* test_quote.c -- any bytes survive quoting. Lua, sh and cJSON themselves read the result; CSV and
 * terminal text have small reference readers here. QUOTE_SEEDS=1000 tries more seeds. */
#include "sim/base/text/quote.h"

#include "sim/analysis/export/json.h"
#include "sim/base/rng.h"
#include "sim/base/text/utf8.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_quote_suite(void);

#define TEXTS 100 /* for each seed */

/* --- random texts --- */

/* Mixes in pieces that are special in Lua, sh, JSON, CSV or a terminal, which random bytes alone would rarely form. */
static void random_text(Rng *rng, bool with_nul, Text *text)
{
    static const char *const pieces[] = {"\"",
                                         "'",
                                         "\\",
                                         "\n",
                                         "\r",
                                         "\r\n",
                                         "\t",
                                         " ",
                                         "]]",
                                         "]",
                                         "[[",
                                         "--",
                                         "or",
                                         "end",
                                         "$(false)",
                                         "`false`",
                                         "$HOME",
                                         "~",
                                         "*",
                                         "!",
                                         ";",
                                         ",",
                                         "=",
                                         "+",
                                         "-",
                                         "@",
                                         "|",
                                         "1",
                                         "-1.5e-07",
                                         "%s",
                                         "\\x41",
                                         "\\n",
                                         "\\u0000",
                                         "\033[2J",
                                         "\xC2\x9B",
                                         "\xC2\xA0",
                                         "\xC3",
                                         "\xC3\xA9",
                                         "\xE2\x80\x9C",
                                         "\xE2\x80\xAE",
                                         "\xEF\xBB\xBF",
                                         "\xEE\xBF\xBF",
                                         "a",
                                         "_",
                                         "\xED\xA0\x80",
                                         "\xF0\x9F\x98\x80"};
    text_clear(text);
    for (uint64_t left = rng_below(rng, 8); left > 0; left--) {
        char byte = (char)(with_nul ? rng_below(rng, 256) : 1 + rng_below(rng, 255));
        if (with_nul && rng_below(rng, 20) == 0) byte = '\0';
        if (rng_below(rng, 4) == 0) text_append_bytes(text, &byte, 1);
        else text_append(text, "%s", pieces[rng_below(rng, ARRAY_LENGTH(pieces))]);
    }
}

static Slice whole(const Text *text)
{
    return (Slice){text_chars(text), text->size};
}

static void for_all_seeds(bool with_nul, void (*check)(const Text texts[TEXTS]))
{
    const char *asked = getenv("QUOTE_SEEDS");
    uint64_t seeds = asked ? strtoull(asked, NULL, 10) : 10;
    Text texts[TEXTS] = {{0}};
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        Rng rng = rng_derive(seed, "quote", 0);
        for (uint32_t i = 0; i < TEXTS; i++) random_text(&rng, with_nul, &texts[i]);
        check(texts);
    }
    for (uint32_t i = 0; i < TEXTS; i++) text_deinit(&texts[i]);
}

static void check_same(Slice got, const Text *want)
{
    bool is_same = slice_equal(got, whole(want));
    if (!is_same) {
        Text shown = {0};
        quote_terminal(&shown, whole(want), TERMINAL_VALUE);
        fprintf(stderr, "did not survive: %s\n", text_chars(&shown));
        text_deinit(&shown);
    }
    CU_ASSERT_TRUE(is_same);
}

static bool is_utf8(Slice text)
{
    uint32_t size = 1, code_point;
    for (uint32_t at = 0; at < text.size && size > 0; at += size)
        size = utf8_decode(text, at, &code_point);
    return size > 0;
}

/* --- Lua --- */

/* Reads the quoted texts back through the whole scenario loader, which also corrects curly quotation marks. */
static void check_lua(const Text texts[TEXTS])
{
    Text source = {0};
    for (uint32_t i = 0; i < TEXTS; i++) {
        text_append(&source, "-- ");
        quote_terminal(&source, whole(&texts[i]), TERMINAL_LINE);
        text_append(&source, "\ndo local want = string.char(");
        for (uint32_t at = 0; at < texts[i].size; at++)
            text_append(&source, "%s%u", at > 0 ? ", " : "", (unsigned char)texts[i].chars[at]);
        text_append(&source, ")\nlocal t = { ");
        quote_lua_key(&source, whole(&texts[i]));
        text_append(&source, " = ");
        quote_lua(&source, whole(&texts[i]));
        text_append(&source, " }\nexpect(t[want] == want and want == ");
        quote_lua_lines(&source, whole(&texts[i]));
        text_append(&source, ", \"text %u\") end\n", i);
    }
    ScriptRun run = script_run_whole(text_chars(&source), 1);
    CU_ASSERT_EQUAL(script_expects(&run, true), TEXTS);
    script_run_close(&run);
    text_deinit(&source);
}

static void any_bytes_survive_lua(void)
{
    for_all_seeds(true, check_lua);
}

/* --- shell --- */

static void check_shell(const Text texts[TEXTS])
{
    static char printed[1 << 16];
    Text command = {0};
    text_append(&command, "printf '%%s\\0'");
    for (uint32_t i = 0; i < TEXTS; i++) {
        text_append(&command, " ");
        quote_shell(&command, whole(&texts[i]));
    }
    CU_ASSERT_PTR_NULL(strpbrk(text_chars(&command), "\033\r"));
    /* NOLINTNEXTLINE(bugprone-command-processor): the shell is the reader */
    FILE *shell = popen(text_chars(&command), "r");
    CU_ASSERT_PTR_NOT_NULL_FATAL(shell);
    size_t size = fread(printed, 1, sizeof(printed) - 1, shell), at = 0;
    CU_ASSERT_EQUAL(pclose(shell), 0);
    for (uint32_t i = 0; i < TEXTS && at < size; i++) {
        check_same(slice_of(printed + at), &texts[i]);
        at += strlen(printed + at) + 1;
    }
    CU_ASSERT_EQUAL(at, size);
    text_deinit(&command);
}

static void any_bytes_survive_the_shell(void)
{
    for_all_seeds(false, check_shell);
}

/* --- CSV --- */

/* Reads one CSV field (RFC 4180) that ends at any usual separator. Returns the number of bytes consumed. */
static uint32_t read_field(Slice text, Text *field)
{
    bool in_quotes = false;
    uint32_t at = 0;
    for (; at < text.size; at++) {
        char c = text.chars[at];
        bool is_doubled = in_quotes && at + 1 < text.size && text.chars[at + 1] == '"';
        if (!in_quotes && c != '\0' && strchr(",;\t\r\n", c)) break;
        if (c == '"' && !is_doubled) in_quotes = !in_quotes;
        else text_append_bytes(field, &text.chars[c == '"' ? ++at : at], 1);
    }
    return at;
}

static bool starts_formula(const char *text)
{
    return *text != '\0' && strchr("=+-@|\t\r", *text);
}

static void check_csv(const Text texts[TEXTS])
{
    for (uint32_t i = 0; i < TEXTS; i++) {
        Text quoted = {0}, field = {0};
        quote_csv(&quoted, whole(&texts[i]));
        CU_ASSERT_EQUAL(read_field(whole(&quoted), &field), quoted.size);

        const char *chars = text_chars(&field);
        char *end;
        (void)strtod(chars, &end);
        bool is_number = end == chars + field.size;
        CU_ASSERT_TRUE(!starts_formula(chars + strspn(chars, " \n")) || is_number);
        uint32_t guard = chars[0] == '\'' && starts_formula(chars + strspn(chars, "' \n"));
        check_same((Slice){chars + guard, field.size - guard}, &texts[i]);
        text_deinit(&quoted);
        text_deinit(&field);
    }
}

static void any_bytes_survive_csv_and_are_no_formula(void)
{
    for_all_seeds(true, check_csv);
}

/* --- JSON --- */

static void check_json(const Text texts[TEXTS])
{
    for (uint32_t i = 0; i < TEXTS; i++) {
        Text json = {0}, want = {0};
        cJSON *written = cJSON_CreateObject();
        json_add_bytes(written, text_chars(&texts[i]), whole(&texts[i]));
        json_print(written, i % 2 ? JSON_INDENTED : JSON_ONE_LINE, &json);
        CU_ASSERT_TRUE(is_utf8(whole(&json)));

        cJSON *read = json_parse(text_chars(&json));
        CU_ASSERT_PTR_NOT_NULL(read);
        if (!read) return;
        for (uint32_t at = 0; at < texts[i].size; at++) {
            if (texts[i].chars[at] == '\0') text_append(&want, "\xEE\xBC\x80");
            else text_append_bytes(&want, &texts[i].chars[at], 1);
        }
        check_same(slice_of(read->child->valuestring), &want);
        CU_ASSERT_STRING_EQUAL(read->child->string, text_chars(&texts[i]));
        cJSON_Delete(read);
        cJSON_Delete(written);
        text_deinit(&json);
        text_deinit(&want);
    }
}

static void any_bytes_survive_json(void)
{
    for_all_seeds(true, check_json);
}

/* --- terminal --- */

static void check_terminal(const Text texts[TEXTS])
{
    for (uint32_t i = 0; i < TEXTS; i++) {
        Text shown = {0}, read = {0};
        quote_terminal(&shown, whole(&texts[i]), TERMINAL_VALUE);
        CU_ASSERT_TRUE(is_utf8(whole(&shown)));
        CU_ASSERT_PTR_NULL(strstr(text_chars(&shown), "\xC2\x9B"));
        CU_ASSERT_PTR_NULL(strstr(text_chars(&shown), "\xE2\x80\xAE"));
        for (uint32_t at = 0; at < shown.size; at++) {
            char c = shown.chars[at];
            CU_ASSERT_TRUE((unsigned char)c >= ' ' && c != 127);
            if (c == '\\' && shown.chars[++at] == 'n') c = '\n';
            if (c == '\\' && shown.chars[at] == 'x') {
                char digits[] = {shown.chars[at + 1], shown.chars[at + 2], '\0'};
                c = (char)strtoul(digits, NULL, 16);
                at += 2;
            }
            text_append_bytes(&read, &c, 1);
        }
        check_same(whole(&read), &texts[i]);
        text_deinit(&shown);
        text_deinit(&read);
    }
}

static void any_bytes_survive_the_terminal_and_control_nothing(void)
{
    for_all_seeds(true, check_terminal);
}

/* --- ordinary text --- */

static void ordinary_text_stays_readable(void)
{
    static const struct {
        void (*quote)(Text *out, Slice text);
        const char *text, *want;
    } rows[] = {
        {quote_lua, "caf\xC3\xA9", "\"caf\xC3\xA9\""},
        {quote_lua_key, "paris", "paris"},
        {quote_lua_key, "or", "[\"or\"]"},
        {quote_lua_lines, "a [1]\nb\n", "[[\na [1]\nb\n]]"},
        {quote_shell, "T=5s", "T=5s"},
        {quote_shell, "zone a", "'zone a'"},
        {quote_csv, "-1.5", "-1.5"},
        {quote_csv, "O'Brien", "O'Brien"},
        {quote_csv, "=1+1", "\"'=1+1\""},
        {quote_json, "caf\xC3\xA9\xFF", "\"caf\xC3\xA9\\uefff\""},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text got = {0};
        rows[i].quote(&got, slice_of(rows[i].text));
        CU_ASSERT_STRING_EQUAL(text_chars(&got), rows[i].want);
        text_deinit(&got);
    }
}

void test_quote_suite(void)
{
    CU_pSuite suite = CU_add_suite("quoting", NULL, NULL);
    CU_ADD_TEST(suite, any_bytes_survive_lua);
    CU_ADD_TEST(suite, any_bytes_survive_the_shell);
    CU_ADD_TEST(suite, any_bytes_survive_csv_and_are_no_formula);
    CU_ADD_TEST(suite, any_bytes_survive_json);
    CU_ADD_TEST(suite, any_bytes_survive_the_terminal_and_control_nothing);
    CU_ADD_TEST(suite, ordinary_text_stays_readable);
}
