/* drill_report.c -- see drill_report.h. */
#include "viz/cli/drill/drill_report.h"

#include "sim/analysis/export/json.h"
#include "sim/analysis/export/junit.h"

#include <inttypes.h>

typedef enum Result { RESULT_SURVIVED, RESULT_FAILED, RESULT_UNKNOWN } Result;

/* Returns whether the cluster survives this failure. It counts as survived only once the whole drill has finished. */
static Result result_of(const Drill *drill, const DrillFault *fault)
{
    if (fault->failed > 0) return RESULT_FAILED;
    return fault_is_survived(fault) && drill->is_finished ? RESULT_SURVIVED : RESULT_UNKNOWN;
}

/* --- JSON --- */

static cJSON *add_object(cJSON *list)
{
    cJSON *item = cJSON_CreateObject();
    cJSON_AddItemToArray(list, item);
    return item;
}

/* Adds the text to the object as a string member, and frees the text. */
static void give_text(cJSON *object, const char *name, Text *text)
{
    cJSON_AddStringToObject(object, name, text_chars(text));
    text_deinit(text);
    *text = (Text){0};
}

static void add_place(const DrillReport *report, uint32_t index, cJSON *item)
{
    static const struct {
        const char *name;
        PlaceWords *write;
    } parts[] = {{"title", place_title},
                 {"effect", place_what},
                 {"remedy", place_help},
                 {"command", place_command},
                 {"avoid", place_avoid}};
    const Drill *drill = report->drill;
    const WeakPlace *place = &drill->places.items[index];
    Text text = {0};
    cJSON_AddNumberToObject(item, "number", index + 1);
    cJSON_AddStringToObject(item, "kind", place_kind_word(place->kind));
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) {
        parts[i].write(drill, place, &text);
        give_text(item, parts[i].name, &text);
    }
    cJSON *nodes = cJSON_AddArrayToObject(item, "nodes");
    for (size_t i = 0; i < ARRAY_LENGTH(place->nodes); i++) {
        if (place->nodes[i] == DRILL_NONE) continue;
        const char *name = drill->cluster->nodes.items[place->nodes[i]].name;
        cJSON_AddItemToArray(nodes, cJSON_CreateString(name));
    }
    cJSON_AddNumberToObject(item, "failures", place->faults);
    if (place->runs > 0) cJSON_AddNumberToObject(item, "runs", place->runs);
    if (place->cause[0] != '\0') cJSON_AddStringToObject(item, "cause", place->cause);
    cJSON_AddBoolToObject(item, "inferred", place->is_inferred);
    drill_subject_command(report->subject, drill->cluster, report->plan, place->fault,
                          drill_place_example(drill, place), &text);
    give_text(item, "reproduce", &text);
}

static void add_counts(const DrillFault *fault, cJSON *item)
{
    cJSON_AddNumberToObject(item, "down_runs", fault->counts.down);
    cJSON_AddNumberToObject(item, "long_outage_runs", fault->counts.long_outage);
    cJSON_AddNumberToObject(item, "lost_runs", fault->counts.lost);
    cJSON_AddNumberToObject(item, "open_runs", fault->counts.open);
    cJSON_AddNumberToObject(item, "stopped_runs", fault->counts.stopped);
    if (fault->kind != DRILL_UNDISTURBED) return;
    cJSON_AddNumberToObject(item, "evicting_runs", fault->counts.evicting);
    cJSON_AddNumberToObject(item, "evicted_keys", fault->evicted_keys);
    cJSON_AddNumberToObject(item, "longest_operation_s", fault->took);
    cJSON_AddNumberToObject(item, "memory_percent", fault->memory_percent);
}

static void add_failure(const DrillReport *report, uint32_t index, cJSON *item)
{
    static const char *const results[] = {"survived", "failed", "unknown"};
    const DrillFault *fault = &report->drill->faults.items[index];
    cJSON_AddStringToObject(item, "fault", drill_fault_value(&report->plan->groups.items[index]));
    cJSON_AddStringToObject(item, "kind", drill_kind_word(fault->kind));
    cJSON_AddStringToObject(item, "result", results[result_of(report->drill, fault)]);
    cJSON_AddBoolToObject(item, "inferred", fault->is_inferred);
    if (fault->is_inferred) cJSON_AddStringToObject(item, "inferred_from", fault->model);
    cJSON_AddNumberToObject(item, "runs", fault->is_inferred ? 0 : fault->runs);
    cJSON_AddNumberToObject(item, "failed_runs", fault->is_inferred ? 0 : fault->failed);
    if (report->drill->cluster->is_during) add_counts(fault, item);
    cJSON_AddNumberToObject(item, "longest_outage_s", fault->longest);
    if (fault->runs > fault->counts.down && !fault->impact.is_partial) {
        cJSON_AddNumberToObject(item, "outage_s", fault->impact.outage);
        cJSON_AddBoolToObject(item, "outage_open", fault->impact.is_open);
        cJSON_AddNumberToObject(item, "operations_failed", fault->impact.failed);
        cJSON_AddNumberToObject(item, "discarded", fault->impact.discarded);
    }
    cJSON *places = cJSON_AddArrayToObject(item, "places");
    for (uint32_t i = 0; i < fault->places.count; i++)
        cJSON_AddItemToArray(places, cJSON_CreateNumber(fault->places.items[i] + 1));
}

void drill_write_json(const DrillReport *report, Text *out)
{
    static const char *const verdicts[] = {"survives", "fails", "incomplete"};
    const Drill *drill = report->drill;
    cJSON *root = cJSON_CreateObject();
    Text text = {0};
    cJSON_AddStringToObject(root, "format", "slotscope-drill");
    cJSON_AddNumberToObject(root, "version", 1);
    cJSON_AddStringToObject(root, "scenario", report->plan->scenario);
    text_append(&text, "%" PRIu64 "..%" PRIu64, report->plan->first, report->plan->last);
    give_text(root, "seeds", &text);
    cJSON *releases = cJSON_AddArrayToObject(root, "releases");
    for (const char *name = ""; (name = results_next_release(report->results, name)) != NULL;)
        cJSON_AddItemToArray(releases, cJSON_CreateString(name));
    cJSON_AddStringToObject(root, "verdict", verdicts[drill->verdict]);
    drill_verdict_text(drill, &text);
    give_text(root, "summary", &text);
    if (report->subject->account.size > 0)
        cJSON_AddStringToObject(root, "twin", text_chars(&report->subject->account));
    cluster_add_scope(drill->cluster, root);
    cJSON_AddBoolToObject(root, "finished", drill->is_finished);
    cJSON_AddNumberToObject(root, "runs", (double)drill->runs);
    cJSON_AddNumberToObject(root, "runs_without_result", drill->broken);
    cJSON *weak = cJSON_AddArrayToObject(root, "weak_places");
    cJSON *usual = cJSON_AddArrayToObject(root, "unavoidable");
    for (uint32_t i = 0; i < drill->places.count; i++)
        add_place(report, i, add_object(i < drill->weak ? weak : usual));
    cJSON *failures = cJSON_AddArrayToObject(root, "failures");
    for (uint32_t i = 0; i < drill->faults.count; i++) add_failure(report, i, add_object(failures));
    json_print(root, JSON_INDENTED, out);
    text_append(out, "\n");
    cJSON_Delete(root);
}

/* --- JUnit --- */

static void add_check_case(const DrillCluster *cluster, JunitSuite *suite)
{
    Text details = {0};
    bool is_repaired =
        cluster->is_during && cluster->state == DRILL_DEGRADED; /* perhaps, by the operation */
    for (uint32_t i = 0; i < cluster->findings.count; i++)
        text_append(&details, "%s\n", cluster->findings.items[i].text);
    junit_add(suite,
              &(JunitCase){.group = "check",
                           .name = "Every request succeeds before the first failure",
                           .result = cluster->state < DRILL_DEGRADED ? JUNIT_PASSED
                                     : is_repaired                   ? JUNIT_SKIPPED
                                                                     : JUNIT_FAILED,
                           .message = cluster->state == DRILL_DOWN ? "The cluster is down"
                                                                   : "The cluster is degraded",
                           .details = text_chars(&details)});
    text_deinit(&details);
}

static void describe_failed(const DrillReport *report, uint32_t index, Text *message, Text *details)
{
    const Drill *drill = report->drill;
    const DrillFault *fault = &drill->faults.items[index];
    for (uint32_t i = 0; i < fault->places.count; i++) {
        const WeakPlace *place = &drill->places.items[fault->places.items[i]];
        if (i > 0) text_append(message, "; ");
        place_title(drill, place, message);
        place_what(drill, place, details);
        text_append(details, " ");
        place_help(drill, place, details);
        if (place->harmful.title[0] != '\0') text_append(details, " Avoid: ");
        place_avoid(drill, place, details);
        text_append(details, "\n");
    }
    text_append(details, "Reproduce: ");
    drill_subject_command(report->subject, drill->cluster, report->plan, index, &fault->example,
                          details);
    text_append(details, "\n");
}

static void add_failure_case(const DrillReport *report, uint32_t index, JunitSuite *suite)
{
    static const JunitResult results[] = {JUNIT_PASSED, JUNIT_FAILED, JUNIT_ERROR};
    const Drill *drill = report->drill;
    const DrillFault *fault = &drill->faults.items[index];
    Result result = result_of(drill, fault);
    Text name = {0}, message = {0}, details = {0};
    drill_fault_text(drill, fault, &name);
    if (fault->is_inferred) text_append(&details, "Not played; inferred from %s.\n", fault->model);
    if (result == RESULT_FAILED) describe_failed(report, index, &message, &details);
    if (result == RESULT_UNKNOWN)
        text_append(&message, "%s",
                    fault->broken > 0 ? "A run has no result" : "The drill has not finished");
    junit_add(suite, &(JunitCase){.group = drill_kind_word(fault->kind),
                                  .name = text_chars(&name),
                                  .result = results[result],
                                  .message = text_chars(&message),
                                  .details = text_chars(&details)});
    text_deinit(&name);
    text_deinit(&message);
    text_deinit(&details);
}

void drill_write_junit(const DrillReport *report, Text *out)
{
    const DrillCluster *cluster = report->drill->cluster;
    JunitSuite suite = {0};
    Text name = {0};
    add_check_case(cluster, &suite);
    for (uint32_t i = 0; i < report->drill->faults.count && cluster->state != DRILL_DOWN; i++)
        add_failure_case(report, i, &suite);
    for (uint32_t i = 0; i < cluster->untried.count; i++) {
        const DrillNote *note = &cluster->untried.items[i];
        /* Report an untested part as skipped, or as an error if the cause is a scenario with several clusters. */
        bool is_error = strcmp(note->id, "clusters") == 0;
        junit_add(&suite, &(JunitCase){.group = note->id,
                                       .name = "Not tried",
                                       .result = is_error ? JUNIT_ERROR : JUNIT_SKIPPED,
                                       .message = note->text});
    }
    for (uint32_t i = 0; i < cluster->unknown.count; i++)
        junit_add(&suite, &(JunitCase){.group = cluster->unknown.items[i].id,
                                       .name = "Unknown",
                                       .result = JUNIT_ERROR,
                                       .message = cluster->unknown.items[i].text});
    text_append(&name, "slotscope drill %s", report->plan->scenario);
    junit_write(&suite, text_chars(&name), out);
    text_deinit(&name);
    junit_deinit(&suite);
}
