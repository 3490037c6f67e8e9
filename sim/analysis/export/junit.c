/* junit.c -- see junit.h. */
#include "sim/analysis/export/junit.h"

#include "sim/base/text/utf8.h"

/* Returns whether XML 1.0 allows the character. Surrogates need no test, since utf8_decode rejects them. */
static bool is_xml_character(uint32_t code_point)
{
    if (code_point < ' ') return code_point == '\t' || code_point == '\n' || code_point == '\r';
    return code_point != 0xFFFE && code_point != 0xFFFF;
}

/* Escapes text for an attribute or for content. Line feeds are escaped too, since a parser would turn them into spaces
 * in an attribute. */
static void append_escaped(Text *out, const char *chars)
{
    Slice text = slice_of(chars);
    for (uint32_t at = 0, size; at < text.size; at += size) {
        uint32_t code_point = 0;
        size = utf8_decode(text, at, &code_point);
        if (size == 0 || !is_xml_character(code_point)) {
            text_append(out, "\\x%02x", (unsigned char)chars[at]);
            size = 1;
        } else if (size == 1 && strchr("<>&\"\t\n\r", chars[at])) {
            text_append(out, "&#%u;", code_point);
        } else {
            text_append_bytes(out, chars + at, size);
        }
    }
}

static void append_attribute(Text *out, const char *name, const char *value)
{
    text_append(out, " %s=\"", name);
    append_escaped(out, value);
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
    if (test->details) append_escaped(out, test->details);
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
