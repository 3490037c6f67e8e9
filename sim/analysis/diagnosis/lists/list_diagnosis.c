/* list_diagnosis.c -- This file diagnoses a real cluster from its pasted node lists (list_diagnosis.h). */
#include "sim/analysis/diagnosis/lists/list_diagnosis.h"

#include "sim/analysis/diagnosis/lists/list_problems.h"
#include "sim/twin/logs.h"

#include <stdlib.h>
#include <string.h>

/* --- names --- */

static void name_nodes(const Lists *lists)
{
    for (NodeId node = 0; node < lists->node_count; node++) {
        const ListedNode *listed = &lists->nodes[node];
        AddrId addr = input_host(&lists->input, node)->addr;
        NamedNode named = {.has_list = listed->own && !listed->own->is_anonymous,
                           .answers = listed->source != NULL};
        memcpy(named.id, lists->twin->nodes.items[node].id, sizeof(named.id));
        if (lists_has_ip(lists, addr) && !lists_is_taken(lists, addr, node, false))
            text_append(&named.name, "%s", addr_text(lists_addr(lists, addr)).chars);
        else text_append(&named.name, "node %.8s", named.id);
        array_push(NULL, &lists->out->nodes, named);
    }
}

static void insert_names(const ListDiagnosis *diagnosis, Text *text)
{
    Text named = {0};
    const char *at = text_chars(text);
    for (const char *mark; (mark = strchr(at, NAME_MARK)) != NULL;) {
        char *end;
        unsigned long node = strtoul(mark + 1, &end, 10);
        SIM_ASSERT(*end == NAME_MARK && node < diagnosis->nodes.count);
        text_append(&named, "%.*s%s", (int)(mark - at), at,
                    text_chars(&diagnosis->nodes.items[node].name));
        at = end + 1;
    }
    text_append(&named, "%s", at);
    text_deinit(text);
    *text = named;
}

static void insert_all_names(ListDiagnosis *out)
{
    Diagnosis *diagnosis = &out->diagnosis;
    Remarks *remarks[] = {&out->disagreements, &out->risks, &out->limits};
    insert_names(out, &diagnosis->clients);
    insert_names(out, &diagnosis->forecast);
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        insert_names(out, &diagnosis->causes.items[i].text);
        insert_names(out, &diagnosis->causes.items[i].brief);
        insert_names(out, &diagnosis->causes.items[i].defect_text);
    }
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++) {
        Repair *repair = &diagnosis->repairs.items[i];
        insert_names(out, &repair->title);
        insert_names(out, &repair->commands);
        insert_names(out, &repair->script);
        insert_names(out, &repair->loss);
        insert_names(out, &repair->summary);
        insert_names(out, &repair->warning);
        for (uint32_t k = 0; k < repair->steps.count; k++)
            insert_names(out, &repair->steps.items[k].command);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(remarks); i++) {
        for (uint32_t k = 0; k < remarks[i]->count; k++)
            insert_names(out, &remarks[i]->items[k].text);
    }
}

/* --- the interface --- */

static void diagnose_lists(ListDiagnosis *out, const Twin *twin)
{
    Lists lists;
    Survey survey;
    if (twin->is_release_assumed) out->assumed = twin->release;
    out->assumed.patch = RELEASE_ANY_PATCH;
    lists_init(&lists, twin, out);
    survey_init(&survey, &lists.input, NULL);
    lists_find_disagreements(&survey);
    findings_collect(&out->diagnosis, &survey, NULL);
    if (!lists_doubt_silence(&lists)) lists_add_repairs(&out->diagnosis, &survey);
    lists_find_risks(&survey);
    lists_find_remarks(&survey);
    diagnosis_shorten(&out->diagnosis);
    list_problems_review(&lists);
    if (out->is_unknown || (!diagnosis_is_healthy(&out->diagnosis) && !lists_are_complete(&survey)))
        list_collection_write(&out->collection, twin, &survey);
    name_nodes(&lists);
    insert_all_names(out);
    survey_deinit(&survey);
    lists_deinit(&lists);
}

/* Returns whether the input has a node list that can be diagnosed. The plan that `--cluster create` prints is not a
 * state, and in partial output of `--cluster check` the missing lines would look like faults. */
static bool has_usable_list(const Twin *twin)
{
    bool has_gap = false;
    if (!twin_has_whole_list(twin)) return false;
    for (EACH_VIEW(view, twin)) {
        if (view->rows.count > 0 && view->list != LIST_CHECK && !view->is_partial) return true;
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) has_gap |= twin->slot_epoch[slot] == 0;
    return !twin_has_problem(twin, PROBLEM_CREATE_UNFINISHED) &&
           !(has_gap && (twin_has_problem(twin, PROBLEM_CHECK_INCOMPLETE) ||
                         twin_has_problem(twin, PROBLEM_UNREAD_NODE)));
}

bool list_diagnosis_init(ListDiagnosis *out, Twin *twin, Error *err)
{
    *out = (ListDiagnosis){0};
    logs_end_problems(twin);
    if (!has_usable_list(twin)) {
        list_problems_diagnose(out, twin);
        list_collection_write(&out->collection, twin, NULL);
    } else {
        if (!twin_finish(twin, err)) return false;
        diagnose_lists(out, twin);
    }
    lists_warn_of_fix(&out->diagnosis, twin);
    return true;
}

static void remarks_deinit(Remarks *remarks)
{
    for (uint32_t i = 0; i < remarks->count; i++) text_deinit(&remarks->items[i].text);
    array_deinit(NULL, remarks);
}

void list_diagnosis_deinit(ListDiagnosis *diagnosis)
{
    for (uint32_t i = 0; i < diagnosis->nodes.count; i++)
        text_deinit(&diagnosis->nodes.items[i].name);
    array_deinit(NULL, &diagnosis->nodes);
    text_deinit(&diagnosis->collection.text);
    text_deinit(&diagnosis->collection.commands);
    remarks_deinit(&diagnosis->disagreements);
    remarks_deinit(&diagnosis->risks);
    remarks_deinit(&diagnosis->limits);
    diagnosis_deinit(&diagnosis->diagnosis);
}
