/* sweep_print.c -- see sweep_print.h. */
#include "viz/cli/sweep_print.h"

#include "sim/analysis/export/json.h"
#include "sim/base/quote.h"
#include "viz/os/report.h"

#include <stdio.h>
#include <string.h>

#define SHOWN_MOST 5u

static const char *text_of(const cJSON *root, const char *name)
{
    const char *text = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, name));
    return text ? text : "";
}

/* results.jsonl keeps the values of "end" that were released. */
static const char *end_label(const char *end)
{
    return strcmp(end, "mistake") == 0 ? "error" : strcmp(end, "endless") == 0 ? "timeout" : end;
}

uint32_t sweep_print(const SweepPlan *plan, const char *path, const SweepResults *sorted,
                     const char *measure)
{
    Text table = {0};
    uint32_t bad = 0;
    if (sorted->lines.count == 0) {
        printf("no run has finished\n");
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
    for (uint32_t i = 0; i < sorted->lines.count; i++) {
        const SweepLine *line = &sorted->lines.items[i];
        cJSON *root = json_parse(line->chars);
        bool held = strcmp(text_of(root, "end"), "held") == 0;
        if (!held && bad++ < SHOWN_MOST) {
            Text text = {0};
            quote_terminal(&text, slice_of(end_label(text_of(root, "end"))), TERMINAL_LINE);
            text_append(&text, ": ");
            quote_terminal(&text, slice_of(text_of(root, "why")), TERMINAL_LINE);
            text_append(&text, "\n    ");
            plan_command(plan, line->group, "run", path, line->seed, &text);
            printf("%s%s\n", bad == 1 ? "\n" : "", text_chars(&text));
            text_deinit(&text);
        }
        cJSON_Delete(root);
    }
    if (bad > SHOWN_MOST) printf("and %u more\n", bad - SHOWN_MOST);
    printf("\n%u runs, %u passed\n", sorted->lines.count, sorted->lines.count - bad);
    return bad;
}
