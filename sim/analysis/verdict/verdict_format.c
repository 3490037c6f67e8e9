/* verdict_format.c -- This file writes a verdict as a line of text and as JSON (verdict.h). */
#include "sim/analysis/verdict/verdict.h"

#include "sim/analysis/diagnosis/diagnosis_text.h"
#include "sim/analysis/export/json.h"

/* --- text --- */

bool verdict_has_summary(const Verdict *verdict)
{
    return verdict->impact.has_requests || verdict_has_harm(verdict);
}

static const char *plural(uint32_t count)
{
    return count == 1 ? "" : "s";
}

void verdict_append(const Verdict *verdict, Text *out)
{
    const VerdictOperation *failed = verdict_failed_operation(verdict);
    uint32_t unserved = verdict->unwritable_slots, open = verdict->open_slots;
    impact_append(&verdict->impact, out);
    if (verdict->has_evicted && !verdict->knows_evictions) text_append(out, "; keys evicted");
    if (unserved > 0)
        text_append(out, "; %u slot%s still unserved%s", unserved, plural(unserved),
                    verdict->unreadable_slots == 0 ? " for writes" : "");
    if (open > 0) text_append(out, "; %u open slot%s", open, plural(open));
    if (failed) text_append(out, "; %s failed", failed->run.name);
}

/* --- JSON --- */

static void add_time(cJSON *object, const char *name, SimSpan span)
{
    SimSpan microseconds = (span + SIM_US / 2) / SIM_US;
    cJSON_AddNumberToObject(object, name, (double)microseconds / 1e6);
}

static void add_if_set(cJSON *object, const char *name, const char *text)
{
    if (text[0] != '\0') cJSON_AddStringToObject(object, name, text);
}

static void add_failure(const OperationFailure *failure, cJSON *object)
{
    static const char *const kinds[] = {[FAILURE_OTHER] = "other",
                                        [FAILURE_KILLED] = "killed",
                                        [FAILURE_NO_REPLY] = "no-reply",
                                        [FAILURE_ERROR_REPLY] = "error-reply"};
    cJSON_AddStringToObject(object, "kind", kinds[failure->kind]);
    add_if_set(object, "node", failure->node);
    add_if_set(object, "command", failure->command);
    add_if_set(object, "error", failure->error);
    if (failure->slot < SLOT_COUNT) cJSON_AddNumberToObject(object, "slot", failure->slot);
    cJSON_AddStringToObject(object, "text", text_chars(&failure->text));
}

static void add_operation(const VerdictOperation *operation, cJSON *list)
{
    static const char *const statuses[] = {[OPERATION_IS_RUNNING] = "running",
                                           [OPERATION_HAS_SUCCEEDED] = "succeeded",
                                           [OPERATION_HAS_FAILED] = "failed"};
    cJSON *object = cJSON_CreateObject();
    cJSON_AddItemToArray(list, object);
    cJSON_AddStringToObject(object, "name", operation->run.name);
    cJSON_AddStringToObject(object, "status", statuses[operation->status]);
    add_time(object, "from_s", operation->run.begin);
    if (operation->status != OPERATION_IS_RUNNING)
        add_time(object, "to_s", operation->run.end.time);
    if (operation->status == OPERATION_HAS_FAILED)
        add_failure(&operation->failure, cJSON_AddObjectToObject(object, "reason"));
}

static void add_slots(const Verdict *verdict, cJSON *outcome)
{
    const Diagnosis *diagnosis = &verdict->diagnosis;
    cJSON_AddNumberToObject(outcome, "unreadable_slots", verdict->unreadable_slots);
    cJSON_AddNumberToObject(outcome, "unwritable_slots", verdict->unwritable_slots);
    cJSON_AddNumberToObject(outcome, "open_slots", verdict->open_slots);
    add_time(outcome, "longest_outage_s",
             verdict->longest_outage.to - verdict->longest_outage.from);
    if (verdict->has_diagnosis && verdict->unwritable_slots > 0)
        cJSON_AddStringToObject(
            outcome, "outlook",
            outlook_id(diagnosis->source == SOURCE_BRANCH ? diagnosis->outlook : OUTLOOK_UNKNOWN));
}

cJSON *verdict_add_json(const Verdict *verdict, cJSON *object)
{
    cJSON *outcome = cJSON_AddObjectToObject(object, "outcome");
    if (verdict->period.from > 0) add_time(outcome, "from_s", verdict->period.from);
    if (verdict->knows_slots) add_slots(verdict, outcome);
    if (verdict->impact.knows_keys) {
        cJSON_AddNumberToObject(outcome, "lost_keys", (double)verdict->lost.keys);
        cJSON_AddNumberToObject(outcome, "hidden_keys", (double)verdict->hidden.keys);
    }
    if (verdict->knows_evictions || (verdict->impact.knows_keys && !verdict->has_evicted))
        cJSON_AddNumberToObject(outcome, "evicted_keys", (double)verdict->impact.evicted);
    if (verdict->impact.knows_writes) {
        cJSON_AddNumberToObject(outcome, "lost_writes", (double)verdict->lost.writes);
        cJSON_AddNumberToObject(outcome, "hidden_writes", (double)verdict->hidden.writes);
    }
    cJSON *operations = cJSON_AddArrayToObject(outcome, "operations");
    for (uint32_t i = 0; i < verdict->operations.count; i++)
        add_operation(&verdict->operations.items[i], operations);
    return outcome;
}
