/* test_format.c -- format_into and text_append against snprintf. */
#include "sim/base/text/format.h"
#include "sim/base/text/text.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#define BUFFER_SIZE 80

/* Checks, for every buffer size, that format_into gives snprintf's result and bytes, and writes nothing beyond them. */
static void expect_like_snprintf(const char *format, ...) __attribute__((format(printf, 1, 2)));
static void expect_like_snprintf(const char *format, ...)
{
    for (size_t size = 1; size <= BUFFER_SIZE; size++) {
        char got[BUFFER_SIZE], want[BUFFER_SIZE];
        va_list args;
        memset(got, '#', sizeof(got));
        memset(want, '#', sizeof(want));
        va_start(args, format);
        size_t got_size = format_into_v(got, size, format, args);
        va_end(args);
        va_start(args, format);
        int want_size = vsnprintf(want, size, format, args);
        va_end(args);

        EXPECT_EQ_IN(format, got_size, want_size);
        EXPECT_EQ_IN(format, memcmp(got, want, sizeof(got)), 0);
    }
}

static void integers_have_all_their_digits(void)
{
    uint64_t power = 1;
    for (int digits = 1; digits <= 20; digits++, power *= 10)
        expect_like_snprintf("%" PRIu64 " %" PRIu64, power - 1, power);
    expect_like_snprintf("%d %d %d %u", INT_MIN, -1, INT_MAX, UINT_MAX);
    expect_like_snprintf("%ld %ld %lu", LONG_MIN, LONG_MAX, ULONG_MAX);
    expect_like_snprintf("%lld %lld %llu", LLONG_MIN, LLONG_MAX, ULLONG_MAX);
    expect_like_snprintf("%zu", SIZE_MAX);
}

static void strings_end_at_their_nul_or_precision(void)
{
    const char unterminated[3] = {'a', 'b', 'c'};
    expect_like_snprintf("no conversion");
    expect_like_snprintf("%s|%s|100%%|%c%c.", "", "word", 'x', '\0');
    expect_like_snprintf("%.*s|%.*s|%.*s", 3, unterminated, 0, "none", 5, "ab\0cd");
    expect_like_snprintf("%.40s|%.10s|%.03s|%.12u", "short", "more than ten letters", unterminated,
                         1u);
    expect_like_snprintf("%.40s|%.10s", "short", "more than ten letters");
    expect_like_snprintf("%.*s", -1, "whole");
}

/* vsnprintf takes over at a conversion that format_into lacks, and must read the earlier arguments a second time. */
static void other_conversions_go_to_the_library(void)
{
    expect_like_snprintf("%s %u %03u", "padded", 1u, 7u);
    expect_like_snprintf("%d %-6s|%.2s", 1, "left", "cut");
    expect_like_snprintf("%lu %lx %llx %zx", 1ul, 255ul, 255ull, (size_t)255);
    expect_like_snprintf("%u %.*f %g", 1u, 2, 0.125, 1e20);
}

static void a_text_takes_appends_of_any_size(void)
{
    char letters[1100];
    Text text = {0};
    memset(letters, 'x', sizeof(letters));
    for (uint32_t size = 0; size < sizeof(letters); size++) {
        text_clear(&text);
        text_append(&text, "<");

        text_append(&text, "%.*s%u", (int)size, letters, 7u);

        EXPECT_EQ_IN("size", text.size, size + 2);
        EXPECT_EQ_IN("letters", strspn(text.chars + 1, "x"), size);
        EXPECT_TEXT_IN("end", text.chars + 1 + size, "7");
    }
    text_deinit(&text);
}

void test_format_suite(void);
void test_format_suite(void)
{
    CU_pSuite suite = CU_add_suite("format", NULL, NULL);
    CU_ADD_TEST(suite, integers_have_all_their_digits);
    CU_ADD_TEST(suite, strings_end_at_their_nul_or_precision);
    CU_ADD_TEST(suite, other_conversions_go_to_the_library);
    CU_ADD_TEST(suite, a_text_takes_appends_of_any_size);
}
