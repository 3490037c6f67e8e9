/* test_alternatives.c -- the rule by which a change is shown: it helps in four fifths of the seeds that count. */
#include "sim/analysis/branch/alternatives.h"

#include <CUnit/CUnit.h>

void test_alternatives_suite(void);

static ClientImpact outage_of(SimSpan milliseconds)
{
    return (ClientImpact){.outage = milliseconds * SIM_MS};
}

/* Each character of `seeds` is a further seed: the change helps (+), gains too little (-), makes the script fail (!),
 * or helps with a harm from another cause (?). */
static void count_seeds(Alternative *change, const char *seeds)
{
    for (const char *seed = seeds; *seed; seed++) {
        Baseline baseline = {outage_of(10000), {[ALTERNATIVE_OUTAGE] = *seed != '?'}};
        ClientImpact changed = outage_of(*seed == '-' ? 9000 : 1000);
        alternative_count(change, &baseline, *seed == '!' ? NULL : &changed);
    }
}

static void a_change_is_shown_if_it_helps_repeatedly(void)
{
    static const struct {
        const char *seeds;
        SimSpan before_ms, after_ms; /* with the original's seed */
        bool is_directive, is_shown, rests_on_one_run;
    } rows[] = {
        {"+++++++", 10000, 8000, false, true, false},
        {"--+++++++", 10000, 8000, true, true, false},
        {"+++-", 10000, 8000, true, true, false},
        {"++", 10000, 8000, true, true, false},
        {"++-", 10000, 8000, true, false, false},
        {"++!", 10000, 8000, true, false, false},
        {"++++++---", 10000, 1000, true, false, false}, /* although its mean is far better */
        {"+++++++", 10000, 9500, true, false, false},
        {"+++++++", 149, 101, true, false, false}, /* both read "0.1 s" */
        {"+??????", 10000, 8000, true, true, true},
        {"-", 10000, 8000, true, false, false},
        {"", 10000, 8000, false, false, false},
        {"", 10000, 5000, false, true, true},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Alternatives all = {.original = outage_of(rows[i].before_ms), .count = 1};
        Alternative *change = &all.items[0];
        ClientImpact changed = outage_of(rows[i].after_ms);
        change->is_directive = rows[i].is_directive;

        alternative_measure(change, &all.original, &changed);
        count_seeds(change, rows[i].seeds);
        alternatives_select(&all);

        CU_ASSERT_EQUAL(change->is_shown, rows[i].is_shown);
        if (change->is_shown)
            CU_ASSERT_EQUAL(alternative_rests_on_one_run(change), rows[i].rests_on_one_run);
    }
}

static void evicting_as_many_keys_does_not_reduce_a_loss(void)
{
    Alternatives all = {.original = {.discarded = 100}, .count = 1, .items[0].is_directive = true};

    alternative_measure(&all.items[0], &all.original, &(ClientImpact){.evicted = 100});
    alternatives_select(&all);

    CU_ASSERT_PTR_NULL(alternatives_shown(&all, 0));
}

void test_alternatives_suite(void)
{
    CU_pSuite suite = CU_add_suite("the changes that would have helped", NULL, NULL);
    CU_ADD_TEST(suite, a_change_is_shown_if_it_helps_repeatedly);
    CU_ADD_TEST(suite, evicting_as_many_keys_does_not_reduce_a_loss);
}
