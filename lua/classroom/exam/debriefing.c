/* debriefing.c -- see debriefing.h. */
#include "lua/classroom/exam/debriefing.h"

#include "lua/classroom/exam/exam_internal.h"
#include "lua/host/guest_script.h"

#include <string.h>

/* Collects the repair scripts that the exam's scenario, night.lua, proposes. Form feeds separate them. */
static void list_repairs(const Exam *exam, Text *scripts)
{
    Error err;
    Script *copy = exam_copy_night(exam, &err);
    if (copy && script_do(copy, "advise()", &err)) script_read_global(copy, "advice", scripts);
    script_destroy(copy);
}

/* Runs the proposed repairs on copies of the exam, and keeps the best one if it beats the student's. */
static void find_better_repair(Debriefing *debriefing, const Exam *exam)
{
    Text scripts = {0}, script = {0};
    ExamOutcome best = exam->outcome, outcome;
    Error err;
    list_repairs(exam, &scripts);
    for (const char *at = text_chars(&scripts); *at && (!best.is_served || best.lost > 0);) {
        size_t size = strcspn(at, "\f");
        text_clear(&script);
        text_append_bytes(&script, at, (uint32_t)size);
        at += size + (at[size] != '\0');
        if (!exam_run_on_copy(exam, text_chars(&script), &outcome, &err) || !outcome.is_served ||
            outcome.trouble.text[0] || (best.is_served && outcome.lost >= best.lost))
            continue;
        debriefing->outcome = best = outcome;
        text_clear(&debriefing->script);
        text_append(&debriefing->script, "%s", text_chars(&script));
    }
    text_deinit(&scripts);
    text_deinit(&script);
}

/* Explains why requests still fail after the student's repair. */
static void find_reason(Debriefing *debriefing, const Exam *exam)
{
    Text *reason = &debriefing->reason;
    bool recovers = exam_append_causes(exam, reason);
    if (strcmp(text_chars(reason), exam_truth(exam)) == 0) {
        text_clear(reason);
        text_append(reason, "The repair did not remove the cause.");
    } else if (recovers) {
        text_append(reason, "%sThe cluster recovers, but not within a minute of the repair.",
                    reason->size > 0 ? " " : "");
    }
}

void debriefing_init(Debriefing *debriefing, const Exam *exam)
{
    SIM_ASSERT(exam->is_over);
    *debriefing = (Debriefing){0};
    if (exam->has_repaired && !exam->outcome.is_served) find_reason(debriefing, exam);
    if (!exam->outcome.is_served || exam->outcome.lost > 0) find_better_repair(debriefing, exam);
}

void debriefing_deinit(Debriefing *debriefing)
{
    text_deinit(&debriefing->reason);
    text_deinit(&debriefing->script);
}

void debriefing_outcome_text(const Debriefing *debriefing, Text *out)
{
    const ExamOutcome *outcome = &debriefing->outcome;
    if (outcome->after < SIM_SEC) text_append(out, "It stops the errors immediately");
    else text_append(out, "It stops the errors after %u s", (unsigned)(outcome->after / SIM_SEC));
    if (outcome->lost == 0) text_append(out, " and loses no writes.");
    else text_append(out, " and loses %u write%s.", outcome->lost, outcome->lost > 1 ? "s" : "");
}
