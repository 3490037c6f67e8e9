/* test_metrics_doc.c -- the measures as JSON: the intervals and the slots add up to the run. */
#include "tests/support/script_run.h"
#include "viz/text/metrics.h"

#include <cjson/cJSON.h>
#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>

void test_metrics_doc_suite(void);

static cJSON *measures_of(const Trace *trace)
{
    char *chars = NULL;
    size_t size;
    Error err = {{0}};
    FILE *stream = open_memstream(&chars, &size);
    Metrics *measure = metrics_create();
    metrics_read(measure, trace);
    Verdict verdict = {0};
    verdict_judge(&verdict, &(VerdictSubject){trace, .metrics = measure}, VERDICT_BASIC);
    CU_ASSERT_TRUE(metrics_write(measure, trace, &verdict, stream, &err));
    verdict_deinit(&verdict);
    fclose(stream);
    cJSON *root = cJSON_Parse(chars);
    CU_ASSERT_PTR_NOT_NULL_FATAL(root);
    free(chars);
    metrics_destroy(measure);
    return root;
}

static ScriptRun run_a_failure(void)
{
    return script_run_text(
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "c:client { rate = 100, mix = { set = 1, get = 1 } }\n"
        "wait '2s' c.n1:kill() wait '6s' c.n1:restart() wait '2s'",
        1);
}

static double number_of(const cJSON *row, const char *name)
{
    return cJSON_GetNumberValue(cJSON_GetObjectItemCaseSensitive(row, name));
}

/* The seconds together are the whole. */
static void the_seconds_are_the_run(void)
{
    ScriptRun run = run_a_failure();
    cJSON *root = measures_of(sim_trace(script_sim(run.script)));
    const cJSON *all = cJSON_GetObjectItemCaseSensitive(root, "all"), *second, *slot;
    double operations = 0, by_slot = 0;
    cJSON_ArrayForEach(second, cJSON_GetObjectItemCaseSensitive(root, "by_second"))
    {
        operations += number_of(cJSON_GetObjectItemCaseSensitive(second, "all"), "operations");
    }
    cJSON_ArrayForEach(slot, cJSON_GetObjectItemCaseSensitive(root, "slots"))
    {
        by_slot += number_of(slot, "operations");
    }
    CU_ASSERT_EQUAL((uint64_t)operations, (uint64_t)number_of(all, "operations"));
    CU_ASSERT_EQUAL((uint64_t)by_slot, (uint64_t)number_of(all, "operations"));
    CU_ASSERT_TRUE(operations > 500 && number_of(all, "failed") > 0);
    cJSON_Delete(root);
    script_run_close(&run);
}

void test_metrics_doc_suite(void)
{
    CU_pSuite suite = CU_add_suite("measures: JSON", NULL, NULL);
    CU_add_test(suite, "the seconds are the run", the_seconds_are_the_run);
}
