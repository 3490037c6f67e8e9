/* junit.c -- see junit.h. */
#include "sim/analysis/export/junit.h"

#include "sim/base/text/quote.h"

static void append_attribute(Text *out, const char *name, const char *value)
{
    text_append(out, " %s=\"", name);
    quote_xml(out, slice_of(value));
    text_append(out, "\"");
}

static void append_time(Text *out, SimSpan time)
{
    text_append(out, " time=\"");
    text_append_time(out, time);
    text_append(out, "\"");
}

void junit_add(JunitSuite *suite, const JunitCase *test)
{
    static const char *const elements[JUNIT_RESULT_COUNT] = {"system-out", "failure", "error",
                                                             "skipped"};
    Text *out = &suite->cases;
    suite->counts[test->result]++;
    text_append(out, "    <testcase");
    append_time(out, test->time);
    append_attribute(out, "classname", test->group);
    append_attribute(out, "name", test->name);
    suite->time += test->time;
    if (test->result == JUNIT_PASSED && !(test->details && test->details[0] != '\0')) {
        text_append(out, "/>\n");
        return;
    }
    text_append(out, "><%s", elements[test->result]);
    if (test->result != JUNIT_PASSED) append_attribute(out, "message", test->message);
    text_append(out, ">");
    if (test->details) quote_xml(out, slice_of(test->details));
    text_append(out, "</%s></testcase>\n", elements[test->result]);
}

void junit_write(const JunitSuite *suite, const char *name, Text *out)
{
    const uint32_t *counts = suite->counts;
    uint32_t all = 0;
    for (uint32_t i = 0; i < JUNIT_RESULT_COUNT; i++) all += counts[i];
    text_append(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n  <testsuite");
    append_attribute(out, "name", name);
    append_time(out, suite->time);
    text_append(out, " tests=\"%u\" failures=\"%u\" errors=\"%u\" skipped=\"%u\">\n", all,
                counts[JUNIT_FAILED], counts[JUNIT_ERROR], counts[JUNIT_SKIPPED]);
    text_append_bytes(out, text_chars(&suite->cases), suite->cases.size);
    text_append(out, "  </testsuite>\n</testsuites>\n");
}

void junit_deinit(JunitSuite *suite)
{
    text_deinit(&suite->cases);
    *suite = (JunitSuite){0};
}
