/* list_explanation.c -- see list_explanation.h. */
#include "viz/text/list_explanation.h"

#include "sim/analysis/export/json.h"
#include "sim/twin/twin.h"
#include "viz/text/explanation.h"

#include <string.h>

#define DISAGREEMENTS_SHOWN 4 /* the most disagreements of nodes printed per kind; JSON has all */

typedef ARRAY_OF(const char *) Names;

static Names names_of(const ListDiagnosis *lists)
{
    Names names = {0};
    for (uint32_t i = 0; i < lists->nodes.count; i++)
        array_push(NULL, &names, text_chars(&lists->nodes.items[i].name));
    return names;
}

bool list_explanation_read(ListDiagnosis *out, const char *name, Slice text, Error *err)
{
    Twin *twin = twin_create();
    bool ok = twin_read(twin, name, text, err) && list_diagnosis_init(out, twin, err);
    twin_destroy(twin);
    return ok;
}

/* --- text --- */

static void add_verdict(const ListDiagnosis *lists, DiagnosisText *layout)
{
    const NamedNode *reporter = NULL;
    uint32_t count = 0;
    Text text = {0};
    for (uint32_t i = 0; i < lists->nodes.count; i++) {
        if (!lists->nodes.items[i].has_list) continue;
        reporter = &lists->nodes.items[i];
        count++;
    }
    if (count == 0 || lists->is_unknown) text_append(&text, "According to the input");
    else if (count == 1) text_append(&text, "As %s sees it", text_chars(&reporter->name));
    else if (count == lists->nodes.count) text_append(&text, "As its %u nodes see it", count);
    else text_append(&text, "As %u of its %u nodes see it", count, lists->nodes.count);
    bool is_healthy = diagnosis_is_healthy(&lists->diagnosis);
    if (lists->is_unknown) text_append(&text, ", the state of the cluster is unknown.");
    else
        text_append(&text, ", the cluster %s%s.", explanation_condition(&lists->diagnosis),
                    is_healthy && lists->risks.count > 0 ? ", but at risk" : "");
    /* Failovers, known defects and repairs depend on the release. */
    if (!is_healthy && !lists->is_unknown && lists->assumed.major > 0)
        text_append(&text, " This assumes %s; add the output of INFO, or --profile.",
                    release_title(lists->assumed).chars);
    array_push(NULL, layout, (DiagnosisLine){.kind = DIAGNOSIS_PROSE, .text = text});
}

/* Appends a line to the layout. Returns its text, to which the caller may append until the next line is added. */
static Text *add_line(DiagnosisText *layout, DiagnosisLine line, const char *text)
{
    text_append(&line.text, "%s", text);
    array_push(NULL, layout, line);
    return &layout->items[layout->count - 1].text;
}

/* Adds a heading and its remarks, at most `shown` of each kind. Remarks of one kind must be adjacent. */
static void add_section(const char *heading, const Remarks *remarks, uint32_t shown,
                        DiagnosisText *layout)
{
    const DiagnosisLine item = {.kind = DIAGNOSIS_PROSE, .margin = "  - "};
    if (remarks->count == 0) return;
    add_line(layout, (DiagnosisLine){.kind = DIAGNOSIS_HEADING}, heading);
    for (uint32_t i = 0, run = 0; i < remarks->count; i++) {
        const Remark *remark = &remarks->items[i];
        if (++run <= shown) add_line(layout, item, text_chars(&remark->text));
        if (i + 1 < remarks->count && strcmp(remark[1].id, remark->id) == 0) continue;
        if (run > shown)
            text_append(add_line(layout, item, ""), "%u more of this kind (%s); --json has all.",
                        run - shown, remark->id);
        run = 0;
    }
}

static void add_collection(const Collection *collection, DiagnosisText *layout)
{
    if (collection->commands.size == 0) return;
    add_line(layout, (DiagnosisLine){.kind = DIAGNOSIS_HEADING}, "What to collect next");
    add_line(layout, (DiagnosisLine){.kind = DIAGNOSIS_PROSE, .margin = "  "},
             text_chars(&collection->text));
    diagnosis_text_add_commands(layout, "    ", &collection->commands);
}

/* Adds any doubt about the release, the parts of the input that were not read, and the options that print more. */
static void add_brief_end(const ListDiagnosis *lists, bool has_scripts, DiagnosisText *layout)
{
    const DiagnosisLine prose = {.kind = DIAGNOSIS_PROSE, .margin = "  "};
    for (uint32_t i = 0; i < lists->limits.count; i++) {
        const char *id = lists->limits.items[i].id;
        if (strcmp(id, "release") == 0 || strcmp(id, "unused") == 0)
            add_line(layout, prose, text_chars(&lists->limits.items[i].text));
    }
    text_append(add_line(layout, prose, "Add "), "%s`--details` for assumptions.",
                has_scripts ? "`--script N` for a repair's script, or " : "");
}

void list_explanation_layout(const ListDiagnosis *lists, ListDetail detail, DiagnosisText *layout)
{
    const Diagnosis *diagnosis = &lists->diagnosis;
    Names names = names_of(lists);
    bool has_scripts = false;
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++)
        has_scripts |= repair_has_script(&diagnosis->repairs.items[i]);
    add_verdict(lists, layout);
    diagnosis_text_write_state(layout, diagnosis, detail == LIST_BRIEF ? NULL : names.items);
    add_collection(&lists->collection, layout);
    diagnosis_text_write_repairs(layout, diagnosis,
                                 detail == LIST_BRIEF ? REPAIRS_FOR_SERVERS
                                                      : REPAIRS_FOR_SERVERS_IN_FULL);
    array_deinit(NULL, &names);
    if (detail == LIST_BRIEF && diagnosis->repairs.count > 0) {
        add_brief_end(lists, has_scripts, layout);
        return;
    }
    add_section("Where the nodes disagree", &lists->disagreements, DISAGREEMENTS_SHOWN, layout);
    add_section("Risks", &lists->risks, UINT32_MAX, layout);
    add_section("What was assumed", &lists->limits, UINT32_MAX, layout);
}

void list_explanation_print(const ListDiagnosis *lists, ListDetail detail, Printer *printer)
{
    DiagnosisText layout = {0};
    bool is_healthy = diagnosis_is_healthy(&lists->diagnosis);
    Style style = !is_healthy ? STYLE_BAD : lists->risks.count > 0 ? STYLE_DOUBT : STYLE_GOOD;
    list_explanation_layout(lists, detail, &layout);
    printer_wrap(printer, "", STYLE_PLAIN, text_chars(&layout.items[0].text), style);
    for (uint32_t i = 1; i < layout.count; i++) explanation_print_line(&layout.items[i], printer);
    diagnosis_text_deinit(&layout);
}

/* --- JSON --- */

static void add_remarks(cJSON *object, const char *name, const Remarks *remarks)
{
    cJSON *array = cJSON_AddArrayToObject(object, name);
    for (uint32_t i = 0; i < remarks->count; i++) {
        cJSON *element = cJSON_CreateObject();
        cJSON_AddStringToObject(element, "id", remarks->items[i].id);
        explanation_add_prose(element, "text", &remarks->items[i].text);
        cJSON_AddItemToArray(array, element);
    }
}

static void add_members(cJSON *object, const ListDiagnosis *lists)
{
    cJSON *array = cJSON_AddArrayToObject(object, "members");
    for (uint32_t i = 0; i < lists->nodes.count; i++) {
        const NamedNode *node = &lists->nodes.items[i];
        cJSON *element = cJSON_CreateObject();
        cJSON_AddStringToObject(element, "name", text_chars(&node->name));
        cJSON_AddStringToObject(element, "id", node->id);
        cJSON_AddBoolToObject(element, "has_list", node->has_list);
        cJSON_AddBoolToObject(element, "answers", node->answers);
        cJSON_AddItemToArray(array, element);
    }
}

void list_explanation_write_json(const ListDiagnosis *lists, Text *out)
{
    Names names = names_of(lists);
    cJSON *root = explanation_create_json(), *cluster = cJSON_CreateObject();
    bool is_healthy = diagnosis_is_healthy(&lists->diagnosis);
    cJSON_AddBoolToObject(root, "healthy", is_healthy);
    cJSON_AddStringToObject(root, "verdict",
                            lists->is_unknown ? "unknown"
                            : is_healthy      ? "healthy"
                                              : "unhealthy");
    cJSON_AddItemToArray(cJSON_AddArrayToObject(root, "clusters"), cluster);
    cJSON *nodes = cJSON_AddArrayToObject(cluster, "nodes");
    for (uint32_t i = 0; i < names.count; i++)
        cJSON_AddItemToArray(nodes, cJSON_CreateString(names.items[i]));
    explanation_add_diagnosis(cluster, &lists->diagnosis, names.items);
    if (lists->is_unknown)
        cJSON_ReplaceItemInObject(cluster, "impact", cJSON_CreateString("unknown"));
    if (lists->collection.commands.size > 0) {
        cJSON *collect = cJSON_AddObjectToObject(cluster, "collect");
        explanation_add_prose(collect, "text", &lists->collection.text);
        cJSON_AddStringToObject(collect, "commands", text_chars(&lists->collection.commands));
    }
    add_members(cluster, lists);
    add_remarks(cluster, "disagreements", &lists->disagreements);
    add_remarks(cluster, "risks", &lists->risks);
    add_remarks(cluster, "assumptions", &lists->limits);
    json_print(root, JSON_INDENTED, out);
    text_append(out, "\n");
    cJSON_Delete(root);
    array_deinit(NULL, &names);
}
