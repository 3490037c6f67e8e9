/* test_regex.c -- the patterns of the terminal's grep, compared with those of the C library. */
#include "lua/stdlib/regex.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>

#include <regex.h>
#include <stdio.h>
#include <string.h>

void test_regex_suite(void);

static void compare(const char *pattern, RegexOptions options)
{
    static const char *const texts[] = {
        "", "a", "ab", "aaab", "xabababc", "Ab]-c", "b a+b a|b", "10.0.0.12:6379", "c$^"};
    Regex ours;
    regex_t theirs;
    int flags = (options.is_extended ? REG_EXTENDED : 0) | (options.ignores_case ? REG_ICASE : 0);
    CU_ASSERT_PTR_NULL_FATAL(regex_compile(&ours, slice_of(pattern), options));
    CU_ASSERT_EQUAL_FATAL(regcomp(&theirs, pattern, flags), 0);
    for (size_t i = 0; i < ARRAY_LENGTH(texts); i++) {
        regmatch_t want;
        bool is_found = regexec(&theirs, texts[i], 1, &want, 0) == 0;
        RegexMatch got = regex_find(&ours, slice_of(texts[i]), 0);
        bool is_same =
            got.is_found == is_found &&
            (!is_found || (got.start == (uint32_t)want.rm_so && got.end == (uint32_t)want.rm_eo));
        if (!is_same)
            (void)fprintf(stderr, "%s in \"%s\": %u to %u\n", pattern, texts[i], got.start,
                          got.end);
        CU_ASSERT_TRUE(is_same);
    }
    regfree(&theirs);
}

static void matches_are_those_of_posix(void)
{
    static const char *const patterns[] = {"a",
                                           "^a*b$",
                                           "a+b",
                                           "a|b",
                                           "a|ab|abab",
                                           "(ab)+c?",
                                           "(a*)*b",
                                           "a{2}",
                                           "a{1,2}b",
                                           "(ab){2,}",
                                           "\\(ab\\)\\{2\\}",
                                           "[]-]",
                                           "[^a-b]",
                                           "[[:digit:]]*:",
                                           "0\\.1.",
                                           "^$",
                                           "c$",
                                           "b.*b",
                                           "x(a|b)*c|ab"};
    for (size_t i = 0; i < ARRAY_LENGTH(patterns); i++) {
        for (int mode = 0; mode < 4; mode++)
            compare(patterns[i],
                    (RegexOptions){.is_extended = mode % 2 == 1, .ignores_case = mode >= 2});
    }
}

static void wrong_and_huge_patterns_are_refused(void)
{
    static const char *const patterns[] = {"[a",     "(a",    "a)",     "a\\",
                                           "(a)\\1", "[b-a]", "a{3,2}", "(a{99}){99}"};
    Regex regex;
    for (size_t i = 0; i < ARRAY_LENGTH(patterns); i++)
        CU_ASSERT_PTR_NOT_NULL(
            regex_compile(&regex, slice_of(patterns[i]), (RegexOptions){.is_extended = true}));
}

static void work_is_linear_in_the_text(void)
{
    char text[5000];
    Regex regex;
    memset(text, 'a', sizeof(text));
    CU_ASSERT_PTR_NULL_FATAL(
        regex_compile(&regex, slice_of("(a+)+.*.*b"), (RegexOptions){.is_extended = true}));

    RegexMatch match = regex_find(&regex, (Slice){text, sizeof(text)}, 0);

    CU_ASSERT_FALSE(match.is_found);
    CU_ASSERT(match.work < 20 * sizeof(text));
}

void test_regex_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_regex", NULL, NULL);
    CU_ADD_TEST(suite, matches_are_those_of_posix);
    CU_ADD_TEST(suite, wrong_and_huge_patterns_are_refused);
    CU_ADD_TEST(suite, work_is_linear_in_the_text);
}
