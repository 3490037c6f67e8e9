/* report_fail_on.c -- This file decides which findings fail a run of `serve --fail-on` (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include <string.h>

const ClientFinding *report_failing_finding(const ClientReport *report, uint32_t kind)
{
    const FailOn *fail_on = &report->outcome.fail_on;
    const char *kinds[FINDING_KINDS_MAX];
    report_list_kinds(kinds);
    for (uint32_t i = 0; i < report->findings.count; i++) {
        const ClientFinding *finding = &report->findings.items[i];
        bool is_covered = (fail_on->named >> kind & 1) || (fail_on->has_all && finding->is_certain);
        if (is_covered && strcmp(finding->type->id, kinds[kind]) == 0) return finding;
    }
    return NULL;
}

bool report_fails_run(const ClientReport *report, Error *problem)
{
    const char *kinds[FINDING_KINDS_MAX];
    uint32_t count = report_list_kinds(kinds);
    Text list = {0};
    for (uint32_t kind = 0; kind < count; kind++) {
        const ClientFinding *finding = report_failing_finding(report, kind);
        if (finding)
            text_append(&list, "%s%s%s", list.size > 0 ? ", " : "", kinds[kind],
                        finding->is_certain ? "" : " (possible)");
    }
    bool fails = list.size > 0;
    if (fails) error_set(problem, "the run fails because of --fail-on: %s", text_chars(&list));
    text_deinit(&list);
    return fails;
}
