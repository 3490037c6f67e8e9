/* twin.c -- `slotscope twin` and `slotscope explain` in a page, for viz/web/player/twin.ts. */
#include "viz/web/web.h"

#include "lua/syntax/source_text.h"
#include "sim/analysis/diagnosis/outline.h"
#include "sim/twin/twin.h"
#include "viz/text/explanation.h"

#define INPUT_NAME "pasted text"
#define RUN_MAX    ((SimSpan)3600 * SIM_SEC)

static bool read_twin(Twin *twin, const char *pasted, Error *err)
{
    Text text = {0};
    SourceProblem problem = {0};
    bool ok = source_text_read_pasted(slice_of(pasted), &text, &problem) ||
              error_set(err, "%s: %s", INPUT_NAME, problem.what.text);
    ok = ok && twin_read(twin, INPUT_NAME, (Slice){text_chars(&text), text.size}, err) &&
         twin_finish(twin, err);
    text_deinit(&text);
    return ok;
}

/* The `script` of the twin of a pasted text, or its `problem`. */
EXPORT const char *page_twin(const char *pasted)
{
    Twin *twin = mem_alloc(NULL, sizeof(*twin));
    Text script = {0};
    Error err = {{0}};
    cJSON *json = cJSON_CreateObject();
    if (read_twin(twin, pasted, &err)) twin_script(twin, &script);
    cJSON_AddStringToObject(json, "script", text_chars(&script));
    cJSON_AddStringToObject(json, "problem", err.text);
    text_deinit(&script);
    twin_deinit(twin);
    mem_free(NULL, twin, sizeof(*twin));
    return web_json(json);
}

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

static void add_cluster(cJSON *lines, const Explanation *explanation,
                        const ExplainedCluster *cluster)
{
    static const char *const kinds[] = {
        [OUTLINE_HEADING] = "heading", [OUTLINE_PROSE] = "prose", [OUTLINE_COMMAND] = "command"};
    Text verdict = {0};
    Outline outline = {0};
    explanation_verdict(explanation, cluster, &verdict);
    add_line(lines, diagnosis_is_healthy(&cluster->diagnosis) ? "healthy" : "unhealthy", "",
             &verdict);
    outline_write(&outline, &cluster->diagnosis, explanation->names.items);
    for (uint32_t i = 0; i < outline.count; i++)
        add_line(lines, kinds[outline.items[i].kind], outline.items[i].margin,
                 &outline.items[i].text);
    outline_deinit(&outline);
    text_deinit(&verdict);
}

/* The `lines` of the diagnosis at the end of the open script, or its `problem`. It runs a copy. */
EXPORT const char *page_explain(void)
{
    Source copy;
    Error err = {{0}};
    cJSON *json = cJSON_CreateObject(), *lines = cJSON_AddArrayToObject(json, "lines");
    if (source_copy(&copy, &web_app()->source, 0, &err) &&
        script_run(copy.script, RUN_MAX, &err) != SCRIPT_FAILED) {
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
