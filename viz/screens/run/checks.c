/* checks.c -- decides which failed expectations of the script the run screen reports; see screen.h.
 *
 * A script is simulated ahead of the picture, so its own failures are usually known before the user acts. */
#include "viz/screens/run/screen.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"

constexpr uint32_t OWN_FAILURES_MAX = 256;

static uint64_t hash_of(const TraceRecord *check)
{
    return hash_bytes(HASH_START, check->u.EXPECT.text.chars, check->u.EXPECT.text.size);
}

static bool fails_by_itself(const RunScreen *screen, const TraceRecord *check)
{
    uint64_t hash = hash_of(check);
    for (uint32_t i = 0; i < screen->own_failures.count; i++)
        if (screen->own_failures.items[i] == hash) return true;
    return screen->own_failures.count == OWN_FAILURES_MAX;
}

bool run_screen_reports_failure(const RunScreen *screen, const TraceRecord *check)
{
    return !check->u.EXPECT.held &&
           (!screen->has_acted || check->time < screen->acted_at || fails_by_itself(screen, check));
}

void run_screen_note_failures(RunScreen *screen)
{
    Records all = records_between(&screen->source->index->records, TRACE_EXPECT, 0, UINT64_MAX);
    uint32_t excused = 0;
    if (screen->is_frozen) return; /* a replay has only a part of the run */
    if (!screen->has_acted) array_clear(&screen->own_failures);
    for (TraceRecord check; records_take_first(&all, &check);) {
        if (check.u.EXPECT.held) continue;
        if (!screen->has_acted && !fails_by_itself(screen, &check))
            array_push(nullptr, &screen->own_failures, hash_of(&check));
        excused += !run_screen_reports_failure(screen, &check);
    }
    if (screen->episodes) episodes_excuse_checks(screen->episodes, excused);
}
