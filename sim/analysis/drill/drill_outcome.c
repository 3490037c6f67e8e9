/* drill_outcome.c -- see drill_outcome.h. */
#include "sim/analysis/drill/drill_outcome.h"

#include "sim/analysis/export/json.h"
#include "sim/base/ids.h"
#include "sim/base/text/utf8.h"

#include <stdio.h>
#include <string.h>

/* In the order of the flags FAILS_*. */
static const char *const failure_words[] = {"down", "outage", "loss", "eviction", "operation"};

void drill_copy_text(char *field, size_t size, Slice text)
{
    snprintf(field, size, "%.*s", (int)utf8_prefix(text, (uint32_t)size - 1),
             text.size > 0 ? text.chars : "");
}

void outcome_add_cause(DrillOutcome *outcome, const DrillCause *cause)
{
    for (uint32_t i = 0; i < outcome->causes.count; i++) {
        const DrillCause *known = &outcome->causes.items[i];
        if (known->kind == cause->kind && known->slot == cause->slot &&
            strcmp(known->nodes[0], cause->nodes[0]) == 0 &&
            strcmp(known->nodes[1], cause->nodes[1]) == 0 &&
            (cause->kind == PLACE_STUCK || strcmp(known->text, cause->text) == 0))
            return; /* a replica that is stuck is later diagnosed as stale too */
    }
    array_push(nullptr, &outcome->causes, *cause);
}

void outcome_deinit(DrillOutcome *outcome)
{
    array_deinit(nullptr, &outcome->causes);
}

/* --- writing --- */

static void write_text(cJSON *object, const char *name, const char *text)
{
    if (text[0] != '\0') cJSON_AddStringToObject(object, name, text);
}

static void write_cause(const DrillCause *cause, cJSON *list)
{
    cJSON *object = cJSON_CreateObject();
    cJSON_AddItemToArray(list, object);
    cJSON_AddStringToObject(object, "kind", place_kind_word(cause->kind));
    write_text(object, "id", cause->id);
    write_text(object, "node", cause->nodes[0]);
    write_text(object, "other", cause->nodes[1]);
    if (cause->slot < SLOT_COUNT) cJSON_AddNumberToObject(object, "slot", cause->slot);
    write_text(object, "text", cause->text);
}

static void write_repair(const DrillRepair *repair, const char *name, cJSON *outcome)
{
    if (repair->title[0] == '\0') return;
    cJSON *object = cJSON_AddObjectToObject(outcome, name);
    write_text(object, "title", repair->title);
    write_text(object, "price", repair->price);
    cJSON_AddNumberToObject(object, "lost_keys", repair->lost_keys);
}

/* "cause" and "remedy" repeat what a table needs of the objects. */
void outcome_write(const DrillOutcome *outcome, cJSON *object)
{
#define NUMBER(name)                                                                               \
    if (!cJSON_HasObjectItem(object, #name)) cJSON_AddNumberToObject(object, #name, outcome->name);
    DRILL_NUMBERS(NUMBER)
#undef NUMBER
    cJSON_AddBoolToObject(object, "survived", outcome->fails_by == 0);
    cJSON *list = cJSON_AddArrayToObject(object, "fails_by");
    for (uint32_t i = 0; i < ARRAY_LENGTH(failure_words); i++)
        if (outcome->fails_by >> i & 1)
            cJSON_AddItemToArray(list, cJSON_CreateString(failure_words[i]));
    list = cJSON_AddArrayToObject(object, "causes");
    for (uint32_t i = 0; i < outcome->causes.count; i++)
        write_cause(&outcome->causes.items[i], list);
    write_text(object, "inferred_from", outcome->model);
    write_text(object, "injected", outcome->fault);
    if (outcome->causes.count > 0) write_text(object, "cause", outcome->causes.items[0].id);
    write_text(object, "remedy", outcome->repair.title);
    write_text(object, "remedy_price", outcome->repair.price);
    write_repair(&outcome->repair, "repair", object);
    write_repair(&outcome->harmful, "harmful_repair", object);
    if (!outcome->is_undisturbed) return;
    cJSON *chosen = cJSON_AddObjectToObject(object, "chosen");
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++)
        write_text(chosen, drill_kind_word((DrillKind)kind), outcome->chosen[kind]);
}

/* --- reading --- */

static const cJSON *member(const cJSON *object, const char *name)
{
    return cJSON_GetObjectItemCaseSensitive(object, name);
}

static DrillCause read_cause(const cJSON *object)
{
    double slot = json_number(object, "slot");
    DrillCause cause = {.kind = place_kind_of(slice_of(json_text(object, "kind"))),
                        .slot = member(object, "slot") && slot >= 0 && slot < SLOT_COUNT
                                    ? (uint32_t)slot
                                    : SLOT_COUNT};
    DRILL_COPY(cause.id, json_text(object, "id"));
    DRILL_COPY(cause.nodes[0], json_text(object, "node"));
    DRILL_COPY(cause.nodes[1], json_text(object, "other"));
    DRILL_COPY(cause.text, json_text(object, "text"));
    return cause;
}

static void read_repair(DrillRepair *repair, const cJSON *object)
{
    DRILL_COPY(repair->title, json_text(object, "title"));
    DRILL_COPY(repair->price, json_text(object, "price"));
    repair->lost_keys = json_number(object, "lost_keys");
}

bool outcome_read(DrillOutcome *outcome, const cJSON *line)
{
    const cJSON *object = member(line, "outcome"), *item;
    *outcome = (DrillOutcome){};
    if (!object) return outcome_read_reports(outcome, line);
#define NUMBER(name) outcome->name = json_number(object, #name);
    DRILL_NUMBERS(NUMBER)
#undef NUMBER
    outcome->has_evicted = outcome->evicted_keys > 0;
    cJSON_ArrayForEach(item, member(object, "fails_by"))
    {
        for (uint32_t i = 0; cJSON_IsString(item) && i < ARRAY_LENGTH(failure_words); i++)
            if (strcmp(item->valuestring, failure_words[i]) == 0) outcome->fails_by |= 1U << i;
    }
    cJSON_ArrayForEach(item, member(object, "causes"))
    {
        DrillCause cause = read_cause(item);
        outcome_add_cause(outcome, &cause);
    }
    DRILL_COPY(outcome->model, json_text(object, "inferred_from"));
    DRILL_COPY(outcome->fault, json_text(object, "injected"));
    read_repair(&outcome->repair, member(object, "repair"));
    read_repair(&outcome->harmful, member(object, "harmful_repair"));
    outcome->is_undisturbed = member(object, "chosen") != nullptr;
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++)
        DRILL_COPY(outcome->chosen[kind],
                   json_text(member(object, "chosen"), drill_kind_word((DrillKind)kind)));
    return member(object, "survived") != nullptr;
}
