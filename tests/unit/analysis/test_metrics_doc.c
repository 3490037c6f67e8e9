/* test_metrics_doc.c -- the measures as JSON: docs/reference/metrics.md names each field, and no other. */
#include "tests/support/script_run.h"
#include "viz/text/metrics.h"

#include <cjson/cJSON.h>
#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_metrics_doc_suite(void);

typedef struct Names {
    char items[64][32];
    uint32_t count;
} Names;

static void add_name(Names *names, const char *name, size_t size)
{
    for (uint32_t i = 0; i < names->count; i++)
        if (strlen(names->items[i]) == size && memcmp(names->items[i], name, size) == 0) return;
    CU_ASSERT_FATAL(names->count < 64 && size < 32);
    memcpy(names->items[names->count++], name, size);
}

static bool has_name(const Names *names, const char *name)
{
    for (uint32_t i = 0; i < names->count; i++)
        if (strcmp(names->items[i], name) == 0) return true;
    return false;
}

static void add_fields(Names *names, const cJSON *value)
{
    const cJSON *item;
    cJSON_ArrayForEach(item, value)
    {
        if (item->string) add_name(names, item->string, strlen(item->string));
        add_fields(names, item);
    }
}

/* What stands in backticks in the first column of the two tables, and in the rows that explain tables
 * within. */
static void add_documented(Names *names)
{
    size_t size;
    char *page = script_read_file("docs/reference/metrics.md", &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(page);
    char *end_of_fields =
        strstr(page, "\n## In a scenario"); /* options of Lua stand in tables, too */
    if (end_of_fields) *end_of_fields = '\0';
    for (char *row = strstr(strstr(page, "\n## JSON"), "\n| `"); row;
         row = strstr(row + 1, "\n| `")) {
        const char *end = strchr(row + 1, '\n');
        for (char *at = strchr(row, '`'); at && at < end;) {
            char *close = strchr(at + 1, '`');
            size_t length = strspn(at + 1, "abcdefghijklmnopqrstuvwxyz_0123456789");
            if (length > 0 && at + 1 + length == close) add_name(names, at + 1, length);
            at = strchr(close + 1, '`');
        }
    }
    free(page);
}

static cJSON *measures_of(const Trace *trace)
{
    char *chars = NULL;
    size_t size;
    Error err = {{0}};
    FILE *stream = open_memstream(&chars, &size);
    Metrics *measure = metrics_create();
    metrics_read(measure, trace);
    CU_ASSERT_TRUE(metrics_write(measure, trace, stream, &err));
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

static void the_page_has_the_fields(void)
{
    ScriptRun run = run_a_failure();
    Names fields = {.count = 0}, documented = {.count = 0};
    cJSON *root = measures_of(sim_trace(script_sim(run.script)));
    add_fields(&fields, root);
    add_documented(&documented);
    for (uint32_t i = 0; i < fields.count; i++) {
        bool found = has_name(&documented, fields.items[i]);
        if (!found) fprintf(stderr, "docs/reference/metrics.md has no field %s\n", fields.items[i]);
        CU_ASSERT_TRUE(found);
    }
    for (uint32_t i = 0; i < documented.count; i++) {
        const char *name = documented.items[i];
        bool is_kind = strcmp(name, "fault") == 0 || strcmp(name, "takeover") == 0 ||
                       strcmp(name, "operation") == 0;
        bool found = is_kind || has_name(&fields, name);
        if (!found)
            fprintf(stderr, "docs/reference/metrics.md explains %s, which is not there\n", name);
        CU_ASSERT_TRUE(found);
    }
    CU_ASSERT_TRUE(fields.count > 30);
    cJSON_Delete(root);
    script_run_close(&run);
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
    CU_pSuite suite = CU_add_suite("measures: JSON and its page", NULL, NULL);
    CU_add_test(suite, "the page has the fields", the_page_has_the_fields);
    CU_add_test(suite, "the seconds are the run", the_seconds_are_the_run);
}
