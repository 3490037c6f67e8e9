/* junit.h -- This module writes test results in the JUnit XML format, which CI systems read. Texts may contain any
 * bytes; bytes that XML cannot represent are written as \xNN. */
#ifndef ANALYSIS_EXPORT_JUNIT_H
#define ANALYSIS_EXPORT_JUNIT_H

#include "sim/base/text/text.h"

typedef enum JunitResult {
    JUNIT_PASSED,
    JUNIT_FAILED,
    JUNIT_ERROR, /* the test has no result */
    JUNIT_SKIPPED,
    JUNIT_RESULT_COUNT
} JunitResult;

typedef struct JunitCase {
    const char *group, *name;
    JunitResult result;
    const char *message; /* one line; required unless the test has passed */
    const char *details; /* may be NULL */
    SimSpan time;
} JunitCase;

/* A zero-initialized JunitSuite is empty. */
typedef struct JunitSuite {
    Text cases;
    uint32_t counts[JUNIT_RESULT_COUNT];
    SimSpan time;
} JunitSuite;

void junit_add(JunitSuite *suite, const JunitCase *test);
/* Appends a whole document with this one suite. */
void junit_write(const JunitSuite *suite, const char *name, Text *out);
void junit_deinit(JunitSuite *suite);

#endif
