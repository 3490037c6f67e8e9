/* test_resp_lengths.c -- the length lines of a RESP request, for whose usual forms the parser has a fast path. */
#include "sim/base/resp/resp.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

static void unusual_lengths_are_judged_like_integers(void)
{
    static const struct {
        const char *bytes;
        RespStatus status;
        const char *error;
    } rows[] = {
        {"*1\r\n$1\r\na\r\n", RESP_DONE, ""},
        {"*1\n$1\na\r\n", RESP_DONE, ""},
        {"*0\r\n", RESP_DONE, ""},
        {"*-1\r\n", RESP_DONE, ""},
        {"*1\r", RESP_MORE, ""},
        {"*1\r\n$", RESP_MORE, ""},
        {"*1\r\n$1\r", RESP_MORE, ""},
        {"*1\r\n$536870912\r\n", RESP_MORE, ""},
        {"*01\r\n", RESP_BAD, "invalid multibulk length"},
        {"*\r\n", RESP_BAD, "invalid multibulk length"},
        {"*2147483647\r\n", RESP_MORE, ""},
        {"*2147483648\r\n", RESP_BAD, "invalid multibulk length"},
        {"*4294967297\r\n", RESP_BAD, "invalid multibulk length"},
        {"*1\r\n$01\r\na\r\n", RESP_BAD, "invalid bulk length"},
        {"*1\r\n$-1\r\n", RESP_BAD, "invalid bulk length"},
        {"*1\r\n$1x\r\n", RESP_BAD, "invalid bulk length"},
        {"*1\r\n$1\r\r\n", RESP_BAD, "invalid bulk length"},
        {"*1\r\n$536870913\r\n", RESP_BAD, "invalid bulk length"},
        {"*1\r\n$4294967297\r\na\r\n", RESP_BAD, "invalid bulk length"},
        {"*1\r\n:1\r\na\r\n", RESP_BAD, "expected '$', got ':'"},
    };
    Slices words = {0};
    Text scratch = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Error err = {{0}};
        uint32_t used;

        RespStatus status =
            resp_take_request(slice_of(rows[i].bytes), &words, &scratch, &used, &err, NULL);

        EXPECT_EQ_IN(rows[i].bytes, status, rows[i].status);
        EXPECT_TEXT_IN(rows[i].bytes, err.text, rows[i].error);
    }
    array_deinit(NULL, &words);
}

static void a_word_of_any_size_is_written_as_printf_does(void)
{
    Text got = {0}, want = {0}, word = {0};
    for (uint32_t size = 0; size < 1100; size++, text_append(&word, "x")) {
        text_clear(&got);
        text_clear(&want);
        text_append(&want, "*1\r\n$%u\r\n%s\r\n", size, text_chars(&word));

        resp_request(&got, &(Slice){text_chars(&word), size}, 1);

        EXPECT_TEXT_IN("request", text_chars(&got), text_chars(&want));
    }
    text_deinit(&got);
    text_deinit(&want);
    text_deinit(&word);
}

void test_resp_lengths_suite(void);
void test_resp_lengths_suite(void)
{
    CU_pSuite suite = CU_add_suite("resp_lengths", NULL, NULL);
    CU_ADD_TEST(suite, unusual_lengths_are_judged_like_integers);
    CU_ADD_TEST(suite, a_word_of_any_size_is_written_as_printf_does);
}
