/* test_pager.c -- These tests check that the window's data stays complete when its old parts leave the memory. */
#include "sim/analysis/metrics/requests.h"
#include "sim/trace/file/trace_spill.h"
#include "sim/trace/record.h"
#include "viz/app/source.h"
#include "viz/os/child.h"
#include "viz/os/spill_file.h"
#include "viz/scene/run_index.h"

#include <CUnit/CUnit.h>

#include <signal.h>
#include <string.h>
#include <sys/resource.h>

void test_pager_suite(void);

#define PAGED_COUNT 300000U

static bool is_in_file(const PagedBlock *block, size_t offset)
{
    uint8_t byte;
    return block && block->pager->peek(block, offset, 1, &byte) == &byte;
}

/* Replaces the items from `first` on by multiples of `factor`. */
static void refill(RecordNumbers *numbers, uint32_t first, uint64_t factor)
{
    numbers->count = first;
    for (uint32_t i = first; i < PAGED_COUNT; i++)
        paged_push(spill_file_pager(), numbers, i * factor);
}

static bool has_multiples(const RecordNumbers *numbers, uint32_t first, uint32_t end,
                          uint64_t factor)
{
    numbers->block->pager->release(numbers->block);
    while (first < end && numbers->items[first] == first * factor) first++;
    return first == end;
}

static bool refill_in_child(void *numbers)
{
    refill(numbers, 0, 7);
    return has_multiples(numbers, 0, PAGED_COUNT, 7);
}

static void stored_items_can_be_replaced_but_not_by_a_child(void)
{
    RecordNumbers numbers = {0};
    refill(&numbers, 0, 3);
    refill(&numbers, 50000, 5);
    CU_ASSERT_TRUE(child_try(refill_in_child, &numbers));

    CU_ASSERT_TRUE(is_in_file(numbers.block, 1 << 20));
    CU_ASSERT_TRUE(has_multiples(&numbers, 0, 50000, 3));
    CU_ASSERT_TRUE(has_multiples(&numbers, 50000, PAGED_COUNT, 5));
    paged_deinit(&numbers);
}

static bool refill_with_small_files(void *state)
{
    RecordNumbers *numbers = state;
    signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &(struct rlimit){600000, 600000});
    return refill_in_child(numbers) && is_in_file(numbers->block, 0) &&
           !is_in_file(numbers->block, 590000);
}

static void items_stay_in_memory_when_the_disk_is_full(void)
{
    CU_ASSERT_TRUE(child_try(refill_with_small_files, &(RecordNumbers){0}));
}

static void append_steps(Trace *trace, uint32_t count, char letter)
{
    char text[4000];
    memset(text, letter, sizeof(text));
    for (uint32_t i = 0; i < count; i++)
        trace_append(trace, &(TraceRecord){.type = TRACE_STEP,
                                           .host = HOST_NONE,
                                           .u.STEP.text = {text, sizeof(text) - i % 7}});
}

static void texts_stay_valid_while_a_trace_grows_and_is_truncated(void)
{
    uint64_t hashes[2];
    for (size_t i = 0; i < ARRAY_LENGTH(hashes); i++) {
        TraceRecord kept;
        Trace *trace = trace_create(NULL, &(TraceHeader){.level = 1});
        trace_set_pager(trace, i > 0 ? spill_file_pager() : NULL, NULL);
        append_steps(trace, 1300, 'a');
        trace_get(trace, 1300, &kept);
        append_steps(trace, 3000, 'b');
        trace_truncate(trace, 1500, 0, 0, 0);
        append_steps(trace, 3000, 'c');
        hashes[i] = trace_hash(trace);
        CU_ASSERT_EQUAL(kept.u.STEP.text.chars[0], 'a');
        trace_destroy(trace);
    }
    CU_ASSERT_EQUAL(hashes[0], hashes[1]);
}

static void the_window_counts_the_requests_that_it_has_stored(void)
{
    static const char text[] = "local c = cluster { primaries = 3, formed = true }\n"
                               "c:client { rate = 5000, keys = 'k:{1..100}' } wait '8s'\n";
    Error err;
    Source source;
    RunIndex index = {0};
    RequestBin bins[8] = {{{0}}};
    CU_ASSERT_FATAL(source_open_script(&source, "long.lua", text, strlen(text),
                                       &(SourceOptions){.seed = 1}, &err));
    source_run(&source, 8 * SIM_SEC);
    run_index_update(&index, source.trace);
    requests_add_bins(index.measure, ALL_CLIENTS, (Stretch){0, 8 * SIM_SEC}, 8 * SIM_SEC, bins, 8);

    CU_ASSERT_TRUE(is_in_file(index.clients.block, 0) && is_in_file(index.touches.block, 0));
    for (uint32_t i = 0; i < index.clients.count; i++) {
        const ClientEvent *event = &index.clients.items[i];
        bins[(event->time - event->operation.took) / SIM_SEC].counts[REQUESTS_SERVED]--;
    }
    for (size_t i = 0; i < ARRAY_LENGTH(bins); i++)
        CU_ASSERT_EQUAL(bins[i].counts[REQUESTS_SERVED], 0);
    run_index_deinit(&index);
    source_close(&source);
}

void test_pager_suite(void)
{
    CU_pSuite suite = CU_add_suite("pager", NULL, NULL);
    CU_add_test(suite, "stored items can be replaced, but not by a child",
                stored_items_can_be_replaced_but_not_by_a_child);
    CU_add_test(suite, "items stay in memory when the disk is full",
                items_stay_in_memory_when_the_disk_is_full);
    CU_add_test(suite, "texts stay valid while a trace grows and is truncated",
                texts_stay_valid_while_a_trace_grows_and_is_truncated);
    CU_add_test(suite, "the window counts the requests that it has stored",
                the_window_counts_the_requests_that_it_has_stored);
}
