/* test_split.c -- requests for the gateway are found among those for servers, however the bytes are cut
 * (docs/howto/test-an-application.md). */
#include "sim/gateway/split.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_split_suite(void);

typedef struct Heard {
    Text passed, obeyed;
} Heard;

static void pass(void *state, Slice bytes)
{
    text_append_bytes(&((Heard *)state)->passed, bytes.chars, bytes.size);
}

static bool wants(void *state, SplitCommand command)
{
    (void)state;
    return command != SPLIT_MULTI;
}

static void take(void *state, SplitCommand command, Slice request)
{
    Slices words = {0};
    Text scratch = {0}, *obeyed = &((Heard *)state)->obeyed;
    Error err;
    uint32_t used = 0;
    resp_take_request(request, &words, &scratch, &used, &err, NULL);
    CU_ASSERT_EQUAL(used, request.size);
    CU_ASSERT_EQUAL(command == SPLIT_SLOTSCOPE, slice_is(words.items[0], "slotscope"));
    for (uint32_t i = 0; i < words.count; i++) {
        text_append_bytes(obeyed, words.items[i].chars, words.items[i].size);
        text_append(obeyed, "%s", i + 1 < words.count ? " " : ";");
    }
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}

typedef struct Case {
    const char *sent, *passed, *obeyed;
} Case;

#define KILL "*3\r\n$9\r\nslotscope\r\n$4\r\nKILL\r\n$2\r\nn2\r\n"
static const Case cases[] = {
    {"PING\r\n", "PING\r\n", ""},
    {"SLOTSCOPE KILL n2\r\n", "", "SLOTSCOPE KILL n2;"},
    {"slotscope heal\nPING\n", "PING\n", "slotscope heal;"},
    {KILL, "", "slotscope KILL n2;"},
    {"*1\r\n$4\r\nPING\r\n" KILL "GET a\r\n" KILL, "*1\r\n$4\r\nPING\r\nGET a\r\n",
     "slotscope KILL n2;slotscope KILL n2;"},
    /* a value is no request, whatever it looks like */
    {"*3\r\n$3\r\nSET\r\n$1\r\na\r\n$24\r\n\r\nSLOTSCOPE KILL n2\r\n\r\nx\r\nSLOTSCOPE HEAL\n",
     "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$24\r\n\r\nSLOTSCOPE KILL n2\r\n\r\nx\r\n", "SLOTSCOPE HEAL;"},
    {"SLOTSCOPES x\r\n", "SLOTSCOPES x\r\n", ""},
    {"SLOT\r\nSLOTSCOPE\r\n", "SLOT\r\n", "SLOTSCOPE;"},
    {"*2\r\n$9\r\nSLOTSCOPA\r\n$1\r\nx\r\n", "*2\r\n$9\r\nSLOTSCOPA\r\n$1\r\nx\r\n", ""},
    {"*0\r\nSLOTSCOPE SAY 'a b'\n", "*0\r\n", "SLOTSCOPE SAY a b;"},
    {"MULTI\nauth pw\n*1\r\n$4\r\nEXEC\r\nEXECS\n", "MULTI\nEXECS\n", "auth pw;EXEC;"},
    /* nothing in an HTTP request is obeyed */
    {"POST /\r\n" KILL, "POST /\r\n" KILL, ""},
    {"PING\r\nHost: a\r\n" KILL, "PING\r\nHost: a\r\n" KILL, ""},
    {"PUT /a  HTTP/1.1\r\n" KILL, "PUT /a  HTTP/1.1\r\n" KILL, ""},
    {"PING\nECHO HTTP/1.1\n" KILL, "PING\nECHO HTTP/1.1\n", "slotscope KILL n2;"},
    {"SLOTSCOPE SAY \"a\n", "SLOTSCOPE SAY \"a\n", ""},
    /* who breaks the protocol gets the server's answer */
    {"*x\r\nSLOTSCOPE HEAL\n", "*x\r\nSLOTSCOPE HEAL\n", ""},
    {"*1\r\nPING\r\nSLOTSCOPE HEAL\n", "*1\r\nPING\r\nSLOTSCOPE HEAL\n", ""},
    {"*99999999999999999999999\r\n", "*99999999999999999999999\r\n", ""},
};

/* Bytes come one after the other; what is left of them comes again. Returns how many are left. */
typedef struct Stream {
    Split split;
    Text left;
} Stream;

static uint32_t come(Stream *stream, Slice bytes, uint32_t most, const SplitSink *sink)
{
    Text next = {0};
    text_append_bytes(&stream->left, bytes.chars, bytes.size);
    Slice all = {text_chars(&stream->left), stream->left.size};
    uint32_t taken = split_take(&stream->split, all, most, sink);
    text_append_bytes(&next, all.chars + taken, all.size - taken);
    text_deinit(&stream->left);
    stream->left = next;
    return next.size;
}

/* In pieces of `step` bytes. */
static void feed(const Case *test, uint32_t step)
{
    Stream stream = {0};
    Heard heard = {{0}, {0}};
    SplitSink sink = {&heard, pass, wants, take};
    uint32_t size = (uint32_t)strlen(test->sent), left = 0;
    for (uint32_t at = 0; at < size; at += step) {
        Slice piece = {test->sent + at, size - at < step ? size - at : step};
        left = come(&stream, piece, UINT32_MAX, &sink);
    }
    CU_ASSERT_STRING_EQUAL(text_chars(&heard.passed), test->passed);
    CU_ASSERT_STRING_EQUAL(text_chars(&heard.obeyed), test->obeyed);
    CU_ASSERT_EQUAL(left, 0);
    text_deinit(&heard.passed);
    text_deinit(&heard.obeyed);
    text_deinit(&stream.left);
}

static void cuts_change_nothing(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++)
        for (uint32_t step = 1; step < 90; step++) feed(&cases[i], step);
}

/* A request that never ends is not kept for ever. */
static void long_ones_go_on(void)
{
    Stream stream = {0};
    Heard heard = {{0}, {0}};
    SplitSink sink = {&heard, pass, wants, take};
    uint32_t left = come(&stream, slice_of("SLOTSCOPE SAY "), UINT32_MAX, &sink);
    CU_ASSERT_EQUAL(left, 14);
    for (int i = 0; i < 1000; i++) left = come(&stream, slice_of("0123456789"), UINT32_MAX, &sink);
    CU_ASSERT_EQUAL(left, 0);
    CU_ASSERT_EQUAL(heard.passed.size, 14 + 10000);
    come(&stream, slice_of("\nSLOTSCOPE HEAL\n"), UINT32_MAX, &sink);
    CU_ASSERT_STRING_EQUAL(text_chars(&heard.obeyed), "SLOTSCOPE HEAL;");
    text_deinit(&heard.passed);
    text_deinit(&heard.obeyed);
    text_deinit(&stream.left);
}

/* A server that has the half of a request answers nothing: whoever waits for it would wait for ever. */
static void a_portion_ends_with_a_request(void)
{
    static const struct {
        uint32_t most;
        const char *passed;
    } portions[] = {{1, "PING\r\n"},
                    {1, "*2\r\n$4\r\nECHO\r\n$6\r\na\r\nb\r\n\r\n"},
                    {2, "GET a\r\n*2\r\n$3\r\nGET\r\n$10\r\nhal"}};
    Stream stream = {0};
    Heard heard = {{0}, {0}};
    SplitSink sink = {&heard, pass, wants, take};
    text_append(&stream.left, "%s%s%s", portions[0].passed, portions[1].passed, portions[2].passed);
    for (size_t i = 0; i < ARRAY_LENGTH(portions); i++) {
        uint64_t before = stream.split.requests;
        come(&stream, (Slice){"", 0}, portions[i].most, &sink);
        CU_ASSERT_STRING_EQUAL(text_chars(&heard.passed), portions[i].passed);
        CU_ASSERT_EQUAL(stream.split.requests - before, 1);
        text_clear(&heard.passed);
    }
    CU_ASSERT_EQUAL(stream.left.size, 0);
    CU_ASSERT_EQUAL(come(&stream, slice_of("f a key\r\nPING\r\n"), 1, &sink), 6);
    text_deinit(&heard.passed);
    text_deinit(&heard.obeyed);
    text_deinit(&stream.left);
}

void test_split_suite(void)
{
    CU_pSuite suite = CU_add_suite("gateway: requests for itself", NULL, NULL);
    CU_ADD_TEST(suite, cuts_change_nothing);
    CU_ADD_TEST(suite, long_ones_go_on);
    CU_ADD_TEST(suite, a_portion_ends_with_a_request);
}
