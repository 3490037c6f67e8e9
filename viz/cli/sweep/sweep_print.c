/* sweep_print.c -- see sweep_print.h. */
#include "viz/cli/sweep/sweep_print.h"

#include "sim/analysis/export/json.h"
#include "sim/base/text/quote.h"
#include "viz/os/report.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define REASONS_MAX  10U
#define EXAMPLES_MAX 5U /* of one reason */

/* Failures whose texts differ only in their numbers. */
typedef struct Reason {
    Text pattern, examples;
    uint32_t runs;
    const SweepLine *last_run;
} Reason;

typedef struct Reasons {
    const SweepPlan *plan;
    const char *path;
    Reason items[REASONS_MAX];
    uint32_t count, unlisted;
} Reasons;

/* results.jsonl keeps the values of "end" that were released. */
static const char *end_label(const char *end)
{
    return strcmp(end, "mistake") == 0 ? "error" : strcmp(end, "endless") == 0 ? "timeout" : end;
}

/* Adds it if it is new. NULL: the list is full. */
static Reason *find_reason(Reasons *reasons, const char *end, const char *why)
{
    Text pattern = {0};
    text_append(&pattern, "%s:", end);
    for (const char *at = why; *at != '\0'; at++) {
        if (!strchr("0123456789.,", *at)) text_append_bytes(&pattern, at, 1);
    }
    uint32_t i = 0;
    while (i < reasons->count &&
           strcmp(text_chars(&reasons->items[i].pattern), text_chars(&pattern)) != 0)
        i++;
    if (i == reasons->count && i < REASONS_MAX) reasons->items[reasons->count++].pattern = pattern;
    else text_deinit(&pattern);
    return i < REASONS_MAX ? &reasons->items[i] : NULL;
}

static void add_failure(Reasons *reasons, const SweepLine *run, const char *end, const char *why)
{
    Reason *reason = find_reason(reasons, end, why);
    reasons->unlisted += !reason;
    if (!reason || reason->last_run == run) return;
    reason->last_run = run;
    if (reason->runs++ >= EXAMPLES_MAX) return;
    Text *out = &reason->examples;
    quote_terminal(out, slice_of(end_label(end)), TERMINAL_LINE);
    text_append(out, ": ");
    quote_terminal(out, slice_of(why), TERMINAL_LINE);
    text_append(out, "\n    ");
    plan_command(reasons->plan, run->group, "run", reasons->path, run->seed, out);
    text_append(out, "\n");
}

/* Returns the number of runs that did not pass. */
static uint32_t print_failures(const SweepPlan *plan, const char *path, const SweepResults *sorted)
{
    Reasons reasons = {.plan = plan, .path = path};
    uint32_t failed = 0;
    for (uint32_t i = 0; i < sorted->lines.count; i++) {
        const SweepLine *run = &sorted->lines.items[i];
        cJSON *root = json_parse(run->chars);
        const char *end = json_text(root, "end");
        if (strcmp(end, "held") != 0) {
            failed++;
            add_failure(&reasons, run, end, json_text(root, "why"));
        }
        const cJSON *others = cJSON_GetObjectItemCaseSensitive(root, "also_failed");
        for (const cJSON *item = others ? others->child : NULL; item; item = item->next) {
            if (cJSON_IsString(item)) add_failure(&reasons, run, end, item->valuestring);
        }
        cJSON_Delete(root);
    }
    for (uint32_t i = 0; i < reasons.count; i++) {
        Reason *reason = &reasons.items[i];
        printf("\n%s", text_chars(&reason->examples));
        if (reason->runs > EXAMPLES_MAX)
            printf("and %u more (%u of %u runs)\n", reason->runs - EXAMPLES_MAX, reason->runs,
                   sorted->lines.count);
        text_deinit(&reason->pattern);
        text_deinit(&reason->examples);
    }
    if (reasons.unlisted > 0) printf("\nand %u more with other reasons\n", reasons.unlisted);
    return failed;
}

/* --- harm that no expectation need mention --- */

typedef struct HarmCount {
    const char *what;
    uint32_t runs;
    const SweepLine *example;
    Text detail; /* of the example */
} HarmCount;

static void count_harm(HarmCount *harm, bool is_found, const SweepLine *run)
{
    if (is_found && harm->runs++ == 0) harm->example = run;
}

static void count_failed_operation(HarmCount *harm, const cJSON *outcome, const SweepLine *run)
{
    const cJSON *operation;
    cJSON_ArrayForEach(operation, cJSON_GetObjectItemCaseSensitive(outcome, "operations"))
    {
        const cJSON *reason = cJSON_GetObjectItemCaseSensitive(operation, "reason");
        if (!reason) continue;
        if (harm->runs == 0)
            text_append(&harm->detail, ", such as %s: %s", json_text(operation, "name"),
                        json_text(reason, "text"));
        count_harm(harm, true, run);
        return;
    }
}

static void print_harm(const SweepPlan *plan, const char *path, const SweepResults *sorted)
{
    enum { OPERATION, UNSERVED, OPEN, HIDDEN, EVICTED, KINDS };
    HarmCount harms[KINDS] = {{.what = "an operation fails"},
                              {.what = "slots are unserved at the end"},
                              {.what = "a slot stays open"},
                              {.what = "keys are lost or hidden"},
                              {.what = "keys are evicted"}};
    for (uint32_t i = 0; i < sorted->lines.count; i++) {
        const SweepLine *run = &sorted->lines.items[i];
        cJSON *root = json_parse(run->chars);
        const cJSON *outcome = cJSON_GetObjectItemCaseSensitive(root, "outcome");
        count_failed_operation(&harms[OPERATION], outcome, run);
        count_harm(&harms[UNSERVED], json_number(outcome, "unwritable_slots") > 0, run);
        count_harm(&harms[OPEN], json_number(outcome, "open_slots") > 0, run);
        count_harm(&harms[HIDDEN],
                   json_number(outcome, "lost_keys") + json_number(outcome, "hidden_keys") > 0,
                   run);
        count_harm(&harms[EVICTED], json_number(outcome, "evicted_keys") > 0, run);
        cJSON_Delete(root);
    }
    for (HarmCount *harm = harms; harm < harms + KINDS; harm++) {
        if (harm->runs == 0) continue;
        Text command = {0};
        plan_command(plan, harm->example->group, "explain", path, harm->example->seed, &command);
        report_print(stdout, "\nIn %u of %u runs, %s%s\n", harm->runs, sorted->lines.count,
                     harm->what, text_chars(&harm->detail));
        report_line("    %s", text_chars(&command));
        text_deinit(&command);
        text_deinit(&harm->detail);
    }
}

uint32_t sweep_print(const Runs *runs, const char *path, const char *measure)
{
    const SweepPlan *plan = &runs->plan;
    const SweepResults *sorted = &runs->results;
    uint64_t missing = runs_count_missing(runs);
    Text table = {0};
    if (sorted->lines.count == 0) {
        printf("%sno run has finished\n", missing > 0 ? "Incomplete: " : "");
        return 0;
    }
    bool is_known = results_table(sorted, plan->groups.items, plan->groups.count, measure, &table);
    fputs(text_chars(&table), stdout);
    text_deinit(&table);
    if (!is_known)
        report_print(
            stderr,
            "slotscope: --measure: no run has a measure named \"%s\"; the table lists the names\n",
            measure);
    print_harm(plan, path, sorted);
    uint32_t bad = print_failures(plan, path, sorted);
    if (missing > 0)
        printf("\nIncomplete: only %u of %" PRIu64 " runs have finished, and %u of those failed\n",
               sorted->lines.count, sorted->lines.count + missing, bad);
    else printf("\n%u runs, %u passed\n", sorted->lines.count, sorted->lines.count - bad);
    return bad;
}
