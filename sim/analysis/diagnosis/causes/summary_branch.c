/* summary_branch.c -- This file words the outlook that a branch has shown, and corrects the causes by it. */
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/base/text/duration.h"

#include <string.h>

/* Returns whether the diagnosis has a cause of this kind that names the subject of `cause`. */
static bool has_similar(const Diagnosis *diagnosis, const Cause *cause)
{
    if (cause->hosts.count == 0) return diagnosis_has(diagnosis, cause->kind);
    return diagnosis_find_about(diagnosis, cause->kind, cause->hosts.items[0]) != NULL;
}

/* Sets which causes last. One that was expected to end keeps only its first sentence, which describes the present. */
static void correct_causes(Diagnosis *out, const Future *future)
{
    for (uint32_t i = 0; i < out->causes.count; i++) {
        Cause *cause = &out->causes.items[i];
        bool remains = has_similar(&future->last[future->is_served], cause);
        cause->lasts &= remains;
        if (cause->lasts || !remains || cause->kind == CAUSE_OPEN_SLOT ||
            bitset_has(future->ended_kinds, cause->kind))
            continue;
        const char *text = text_chars(&cause->text), *stop = strstr(text, ". ");
        if (stop) text_cut(&cause->text, (uint32_t)(stop + 1 - text));
        text_append(&cause->text, " That does not end by itself.");
        cause->lasts = true;
    }
}

/* Also adds a failover, and the causes of an outage, that the branch has had and the present causes do not explain. */
void correct_by_branch(Findings *findings, bool is_explained)
{
    const Survey *survey = findings->survey;
    const Future *future = survey->input->future;
    const Diagnosis *outage = &future->last[false];
    findings->out->source = SOURCE_BRANCH;
    correct_causes(findings->out, future);
    if (!future->is_served) is_explained = future->was_foreseen;
    const Takeover *first = future->takeovers.items;
    if (future->takeovers.count > 0 && first->replica < survey->node_count &&
        first->primary < survey->node_count && survey->nodes[first->primary].successor == NODE_NONE)
        findings_add(findings, CAUSE_ELECTION, PASSES, NODES(first->replica, first->primary),
                     "%s takes over from %s in about %s.", NAME(survey, first->replica),
                     NAME(survey, first->primary),
                     duration_text(first->time - survey->input->now, DURATION_ESTIMATE).chars);
    for (uint32_t i = 0; !is_explained && i < outage->causes.count; i++) {
        const Cause *cause = &outage->causes.items[i];
        if (!cause->is_decisive || has_similar(findings->out, cause)) continue;
        Cause *added =
            findings_add(findings, cause->kind, future->is_served ? DECISIVE : LASTS | DECISIVE,
                         NULL, "Later: %s", text_chars(&cause->text));
        added->is_later = true;
        for (uint32_t k = 0; k < cause->hosts.count; k++)
            array_push(NULL, &added->hosts, cause->hosts.items[k]);
    }
}

static void forecast_service(Diagnosis *out, const Future *future, const char *span)
{
    Text *text = &out->forecast;
    out->outlook = OUTLOOK_RECOVERS;
    out->recovers_in = clock_since(future->since, out->time);
    out->is_at_risk = future->last[true].is_at_risk;
    if (out->recovers_in > 0)
        text_append(text, "%s will recover by itself in about %s.",
                    out->impact == IMPACT_NONE ? "Requests will fail for a while, but this cluster"
                                               : "This cluster",
                    duration_text(out->recovers_in, DURATION_ESTIMATE).chars);
    else if (!out->needs_repair)
        text_append(text, future->last[true].causes.count > 0 ? "Every slot stays served."
                                                              : "This will pass by itself.");
    else if (future->has_settled) text_append(text, FAULT_REMAINS);
    else text_append(text, "Every slot stays served for at least %s, but the fault remains.", span);
    if (out->is_at_risk) text_append(text, " Late pings can still cause an outage.");
}

void summarize_branch(Findings *findings)
{
    const Future *future = findings->survey->input->future;
    const Diagnosis *last = &future->last[future->is_served];
    Diagnosis *out = findings->out;
    DurationText span = duration_text(future->end - out->time, DURATION_ELAPSED);
    out->needs_repair = !future->is_served || last->needs_repair;
    for (uint32_t i = 0; i < last->causes.count; i++)
        out->needs_repair |= last->causes.items[i].kind != CAUSE_OPEN_SLOT;

    bool has_changed_late = (future->end - future->since) * 3 < future->end - future->start;
    out->outlook = OUTLOOK_STAYS;
    if (!future->has_settled && has_changed_late) {
        out->outlook = OUTLOOK_UNKNOWN;
        text_append(&out->forecast, "The service does not become stable within %s.", span.chars);
    } else if (future->is_served) {
        forecast_service(out, future, span.chars);
    } else if (future->majority_serves && diagnosis_find_decisive(last, CAUSE_CLIENT_CUT_OFF)) {
        text_append(&out->forecast, CLIENT_STAYS_CUT_OFF,
                    future->takeovers.count > 0 ? "majority side will recover"
                                                : "cluster itself works");
    } else {
        text_append(&out->forecast, "%s will not recover by itself%s%s.",
                    out->impact == IMPACT_NONE ? "Requests will start to fail, and this cluster"
                                               : "This cluster",
                    future->has_settled ? "" : " within ", future->has_settled ? "" : span.chars);
    }
    if (findings->survey->input->operations > 0)
        text_append(&out->forecast, " That ignores the remaining steps of the running operation.");
    if (last->lost_keys > out->lost_keys) text_append(&out->forecast, " Data is about to be lost.");
}
