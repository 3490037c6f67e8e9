/* twin.c -- `slotscope twin` and `slotscope explain` in a page, for viz/web/player/twin.ts and diagnosis.ts. */
#include "viz/web/web.h"

#include "lua/syntax/source_text.h"
#include "sim/analysis/diagnosis/diagnosis_text.h"
#include "sim/twin/twin.h"
#include "viz/text/explanation.h"
#include "viz/text/list_explanation.h"

#define INPUT_NAME "pasted text"

static void add_line(cJSON *lines, const char *kind, const char *margin, const Text *text)
{
    const App *app = web_app();
    ShardPalette palette = shard_palette(&app->model, &app->ui);
    cJSON *line = cJSON_CreateObject();
    cJSON_AddStringToObject(line, "kind", kind);
    cJSON_AddStringToObject(line, "margin", margin);
    cJSON_AddStringToObject(line, "text", text_chars(text));
    web_add_runs(line, "runs", text_chars(text), &app->model, &palette);
    cJSON_AddItemToArray(lines, line);
}

/* Adds the lines of a diagnosis. The first line is the verdict. */
static void add_layout(cJSON *lines, const DiagnosisText *layout, bool is_healthy)
{
    static const char *const kinds[] = {[DIAGNOSIS_HEADING] = "heading",
                                        [DIAGNOSIS_PROSE] = "prose",
                                        [DIAGNOSIS_COMMAND] = "command"};
    add_line(lines, is_healthy ? "healthy" : "unhealthy", "", &layout->items[0].text);
    for (uint32_t i = 1; i < layout->count; i++)
        add_line(lines, kinds[layout->items[i].kind], layout->items[i].margin,
                 &layout->items[i].text);
}

/* --- a pasted text --- */

static bool add_diagnosis(cJSON *lines, Slice text, Error *err)
{
    ListDiagnosis lists;
    DiagnosisText layout = {0};
    if (!list_explanation_read(&lists, INPUT_NAME, text, err)) return false;
    list_explanation_layout(&lists, LIST_DETAILED, &layout);
    diagnosis_text_write_scripts(&layout, &lists.diagnosis);
    add_layout(lines, &layout, diagnosis_is_healthy(&lists.diagnosis));
    diagnosis_text_deinit(&layout);
    list_diagnosis_deinit(&lists);
    return true;
}

static void write_twin(Slice text, Text *script)
{
    Twin *twin = twin_create();
    Error err = {{0}};
    if (twin_read(twin, INPUT_NAME, text, &err) && twin_finish(twin, &err))
        twin_script(twin, script);
    twin_destroy(twin);
}

/* Returns JSON with the `lines` of a pasted text's diagnosis and the `script` of its twin, if any; or an error in
 * `problem`. */
EXPORT const char *page_twin(const char *pasted)
{
    Text text = {0}, script = {0};
    SourceProblem problem = {0};
    Error err = {{0}};
    cJSON *json = cJSON_CreateObject(), *lines = cJSON_AddArrayToObject(json, "lines");
    bool is_text = source_text_read_pasted(slice_of(pasted), &text, &problem) ||
                   error_set(&err, "%s: %s", INPUT_NAME, problem.what.text);
    Slice decoded = {text_chars(&text), text.size};
    if (is_text && add_diagnosis(lines, decoded, &err)) write_twin(decoded, &script);
    cJSON_AddStringToObject(json, "script", text_chars(&script));
    cJSON_AddStringToObject(json, "problem", err.text);
    text_deinit(&text);
    text_deinit(&script);
    web_restart_clock();
    return web_json(json);
}

/* --- the open script --- */

static void add_cluster(cJSON *lines, const Explanation *explanation,
                        const ExplainedCluster *cluster)
{
    DiagnosisLine verdict = {.kind = DIAGNOSIS_PROSE};
    DiagnosisText layout = {0};
    explanation_verdict(explanation, cluster, &verdict.text);
    array_push(NULL, &layout, verdict);
    diagnosis_text_write(&layout, &cluster->verdict.diagnosis, explanation->names.items);
    add_layout(lines, &layout, diagnosis_is_healthy(&cluster->verdict.diagnosis));
    diagnosis_text_deinit(&layout);
}

/* Runs the open script in a second simulator, and returns JSON with the `lines` of the diagnosis at its end, or an
 * error in `problem`. */
EXPORT const char *page_explain(void)
{
    Source copy;
    RunGoal goal = {.until = SIM_TIME_MAX,
                    .limit = RUN_LIMIT_ANALYSIS,
                    .remedy = "shorten it for a diagnosis of its end"};
    Error err = {{0}};
    cJSON *json = cJSON_CreateObject(), *lines = cJSON_AddArrayToObject(json, "lines");
    if (source_copy(&copy, &web_app()->source, 0, &err) &&
        runner_is_ok(runner_advance(copy.script, &goal, &err))) {
        Explanation explanation;
        explanation_init(&explanation, script_sim(copy.script), NULL, source_end(&copy));
        for (uint32_t i = 0; i < explanation.clusters.count; i++)
            add_cluster(lines, &explanation, &explanation.clusters.items[i]);
        explanation_deinit(&explanation);
    }
    cJSON_AddStringToObject(json, "problem", err.text);
    source_close(&copy);
    web_restart_clock();
    return web_json(json);
}
