/* assert.h -- SIM_ASSERT stops the program, in every build, when it detects a bug in Slotscope itself.
 *
 * The message names the expression, its location, the simulated time, the event and the command line that reproduces
 * the run. The last three come from an AssertContext, which the code that drives a run sets. That context is the only
 * mutable global state in sim/, because an assertion has no other way to reach it. */
#ifndef BASE_ASSERT_H
#define BASE_ASSERT_H

#include <stdint.h>

typedef struct AssertContext {
    const uint64_t *now_ns;      /* simulated time, or NULL */
    const uint64_t *event_count; /* events run so far, or NULL */
    const char *reproduce;       /* the command line that reproduces the run, or NULL */
} AssertContext;

/* Sets the context that failed assertions print. The pointer must stay valid until the next call; NULL clears it. */
void assert_set_context(const AssertContext *context);

[[noreturn]] void assert_fail(const char *expression, const char *file, int line);

#define SIM_ASSERT(condition) ((condition) ? (void)0 : assert_fail(#condition, __FILE__, __LINE__))

#ifdef SIM_SLOW_CHECKS
#define SIM_ASSERT_SLOW(condition) SIM_ASSERT(condition)
#else
#define SIM_ASSERT_SLOW(condition) ((void)0)
#endif

#endif
