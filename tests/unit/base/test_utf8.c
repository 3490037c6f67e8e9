/* test_utf8.c -- stepping through UTF-8, valid or not. */
#include "sim/base/text/utf8.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>

static void a_prefix_never_splits_a_character(void)
{
    /* Characters of 1, 2 and 4 bytes, then a stray continuation byte. */
    Slice text = slice_of("a\xC3\xA9\xF0\x9F\x98\x80\x80");
    static const uint32_t prefixes[] = {0, 1, 1, 3, 3, 3, 3, 7, 8, 8};
    for (uint32_t size = 0; size < ARRAY_LENGTH(prefixes); size++)
        CU_ASSERT_EQUAL(utf8_prefix(text, size), prefixes[size]);
    CU_ASSERT_EQUAL(utf8_length(text), 4);
    CU_ASSERT_EQUAL(utf8_size_at(text, 3), 4);
    CU_ASSERT_EQUAL(utf8_size_at((Slice){text.chars, 5}, 3), 1);
}

void test_utf8_suite(void);
void test_utf8_suite(void)
{
    CU_pSuite suite = CU_add_suite("utf8", NULL, NULL);
    CU_ADD_TEST(suite, a_prefix_never_splits_a_character);
}
