/* explanation.c -- see explanation.h. */
#include "viz/text/explanation.h"

#include "sim/analysis/export/json.h"
#include "sim/base/bitset.h"
#include "sim/trace/clusters.h"
#include "sim/world/branch.h"

static bool owns_slots(const TraceState *state, HostId host)
{
    NodeId node = state->hosts.items[host].node;
    return state_belief(state, host, node)->slots != SLOTS_EMPTY;
}

/* Finds the clusters to diagnose. A lone node without slots is not a cluster: it has yet to join one. Unless there are
 * several clusters, all servers count as one. */
static void find_clusters(const Trace *trace, const TraceState *state, Explanation *explanation)
{
    uint16_t cluster_of[HOSTS_MAX];
    uint16_t count = clusters_at(trace, state, cluster_of);
    for (uint16_t number = 0; number < count; number++) {
        ExplainedCluster cluster = {0};
        bool has_slots = false;
        /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
        for (HostId host = 0; host < state->hosts.count; host++) {
            if (cluster_of[host] != number) continue;
            bitset_add(cluster.hosts, host);
            has_slots |= owns_slots(state, host);
        }
        if (has_slots || bitset_count(cluster.hosts, BITSET_WORDS_HOSTS) > 1)
            array_push(NULL, &explanation->clusters, cluster);
    }
    if (explanation->clusters.count > 1) return;
    ExplainedCluster all = {0};
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < state->hosts.count; host++) {
        if (state->hosts.items[host].status != PROCESS_NEVER) bitset_add(all.hosts, host);
    }
    array_clear(&explanation->clusters);
    array_push(NULL, &explanation->clusters, all);
}

static void judge_cluster(const Explanation *explanation, Sim *sim, const Trace *trace,
                          ExplainedCluster *cluster)
{
    VerdictSubject subject = {trace, sim, .state = &explanation->state, .time = explanation->time,
                              .hosts = explanation->clusters.count > 1 ? cluster->hosts : NULL};
    /* Add the hosts that this cluster's nodes still list, such as one that has lost its node ID. */
    if (sim) sim_add_acquainted(sim, cluster->hosts);
    verdict_judge(&cluster->verdict, &subject, VERDICT_OUTLOOK | VERDICT_REPAIRS);
}

void explanation_init(Explanation *explanation, Sim *sim, const Trace *recorded, SimTime time)
{
    const Trace *trace = sim ? sim_trace(sim) : recorded;
    TraceState *state = &explanation->state;
    *explanation = (Explanation){.time = time, .is_stored = !sim};
    if (!trace_has_observations(trace))
        explanation->omitted = "The trace does not record pauses, full memory, disk errors, rejoin "
                               "delays or lost keys.";
    else if (!trace_has_reasons(trace))
        explanation->omitted = "The trace does not record rejoin delays or lost keys.";
    state_init(state, NULL);
    trace_state_at(trace, trace_last_at(trace, time), state);
    for (uint32_t i = 0; i < state->hosts.count; i++)
        array_push(NULL, &explanation->names, state->hosts.items[i].name);
    find_clusters(trace, state, explanation);
    explanation->defects = defect_events_find(trace, state->seq);
    for (uint32_t i = 0; i < explanation->clusters.count; i++) {
        ExplainedCluster *cluster = &explanation->clusters.items[i];
        judge_cluster(explanation, sim, trace, cluster);
        /* Add the causes that only the run's history shows. Do so last, since the tests of repairs cannot see them. */
        for (uint32_t k = 0; k < explanation->defects.count; k++) {
            const DefectEvent *event = &explanation->defects.items[k];
            if (bitset_has(cluster->hosts, event->host))
                defect_add_hidden_cause(&cluster->verdict.diagnosis, event, state);
        }
    }
}

const Verdict *explanation_of_run(const Explanation *explanation)
{
    return &explanation->clusters.items[0].verdict;
}

bool explanation_is_healthy(const Explanation *explanation)
{
    for (uint32_t i = 0; i < explanation->clusters.count; i++) {
        if (!diagnosis_is_healthy(&explanation->clusters.items[i].verdict.diagnosis)) return false;
    }
    return true;
}

void explanation_deinit(Explanation *explanation)
{
    for (uint32_t i = 0; i < explanation->clusters.count; i++)
        verdict_deinit(&explanation->clusters.items[i].verdict);
    array_deinit(NULL, &explanation->clusters);
    array_deinit(NULL, &explanation->names);
    defect_events_deinit(&explanation->defects);
    state_deinit(&explanation->state);
    text_deinit(&explanation->run_verdict);
}

/* --- text --- */

const char *explanation_condition(const Diagnosis *diagnosis)
{
    static const char *const verdicts[] = {[IMPACT_NONE] = "serves all slots, but is not healthy",
                                           [IMPACT_DEGRADED] = "is degraded",
                                           [IMPACT_DOWN] = "is down"};
    if (!diagnosis_is_healthy(diagnosis)) return verdicts[diagnosis->impact];
    if (diagnosis->lost_keys > 0) return "serves all slots, but has lost keys";
    return diagnosis->keys_at_risk > 0 ? "serves all slots, but has keys at risk" : "is healthy";
}

void explanation_verdict(const Explanation *explanation, const ExplainedCluster *cluster, Text *out)
{
    text_append(out, "At ");
    text_append_time(out, explanation->time);
    text_append(out, " s, the cluster ");
    if (explanation->clusters.count > 1)
        text_append(out, "of %s ",
                    explanation->names.items[bitset_next(cluster->hosts, HOSTS_MAX, 0)]);
    text_append(out, "%s.", explanation_condition(&cluster->verdict.diagnosis));
}

static void print_verdict(const Explanation *explanation, const ExplainedCluster *cluster,
                          Printer *printer)
{
    Text text = {0};
    explanation_verdict(explanation, cluster, &text);
    const Diagnosis *diagnosis = &cluster->verdict.diagnosis;
    bool is_good =
        diagnosis_is_healthy(diagnosis) && diagnosis->lost_keys + diagnosis->keys_at_risk == 0;
    printer_wrap(printer, "", STYLE_PLAIN, text_chars(&text), is_good ? STYLE_GOOD : STYLE_BAD);
    text_deinit(&text);
}

void explanation_print_line(const DiagnosisLine *line, Printer *printer)
{
    const char *text = text_chars(&line->text);
    switch (line->kind) {
    case DIAGNOSIS_HEADING:
        text_append(&printer->out, "\n");
        printer_wrap(printer, line->margin, STYLE_PLAIN, text, STYLE_HEADING);
        break;
    case DIAGNOSIS_PROSE:
        printer_prose(printer, line->margin, STYLE_PLAIN, text, STYLE_PLAIN);
        break;
    case DIAGNOSIS_COMMAND:
        text_append(&printer->out, "%s", line->margin);
        printer_verbatim(printer, text, line->text.size);
        break;
    }
}

static void print_diagnosis(const Diagnosis *diagnosis, const char *const *names, Printer *printer)
{
    DiagnosisText layout = {0};
    diagnosis_text_write(&layout, diagnosis, names);
    for (uint32_t i = 0; i < layout.count; i++) explanation_print_line(&layout.items[i], printer);
    diagnosis_text_deinit(&layout);
}

static void print_harm(const Verdict *verdict, Printer *printer)
{
    const VerdictOperation *failed = verdict_failed_operation(verdict);
    Text text = {0};
    text_append(&text, "So far: ");
    verdict_append(verdict, &text);
    if (failed) text_append(&text, ": %s", text_chars(&failed->failure.text));
    if (text.chars[text.size - 1] != '.') text_append(&text, ".");
    printer_wrap(printer, "", STYLE_PLAIN, text_chars(&text), STYLE_PLAIN);
    text_deinit(&text);
}

static void print_heading(const char *heading, Printer *printer)
{
    text_append(&printer->out, "\n");
    printer_wrap(printer, "", STYLE_PLAIN, heading, STYLE_HEADING);
}

/* A caption has the markup of a lesson. */
static void print_caption(const Text *caption, const char *margin, Printer *printer)
{
    printer->is_lesson = true;
    printer_prose(printer, margin, STYLE_PLAIN, text_chars(caption), STYLE_PLAIN);
    printer->is_lesson = false;
}

/* A change that is not shown gets no figures, because they could be those of a lucky run. */
static void print_change(const Alternative *change, Printer *printer)
{
    Text text = {0};
    text_append(&text, "%s (%s):\n", change->title, change->change);
    if (change->is_shown) {
        impact_append(&change->impact, &text);
        text_append(&text, ".\n");
    }
    alternative_append_evidence(change, &text);
    printer_wrap(printer, "  - ", STYLE_PLAIN, text_chars(&text), STYLE_PLAIN);
    text_deinit(&text);
}

static void print_review(const Explanation *explanation, Printer *printer)
{
    const Alternatives *all = &explanation->alternatives;
    Text text = {0};
    if (all->status == ALTERNATIVES_NOT_NEEDED) return;
    print_heading("What went wrong in this run", printer);
    print_caption(&explanation->run_verdict, "  ", printer);
    print_heading("What would have helped", printer);
    alternatives_append_note(all, &text);
    if (all->status == ALTERNATIVES_COSTLY)
        text_append(&text, " To wait for it, add --try-changes.");
    if (all->status == ALTERNATIVES_UNREPEATABLE) text_append(&text, " That needs its scenario.");
    bool has_advice = alternatives_shown(all, 0) != NULL;
    if (has_advice)
        text_append(&text, "The figures are those of the same seed, with one change at a time.");
    else if (all->status == ALTERNATIVES_DONE)
        text_append(&text, " Another remedy may still help: only a few kinds of change are tried.");
    printer_wrap(printer, "  ", STYLE_PLAIN, text_chars(&text), STYLE_PLAIN);
    for (const Alternative *change = all->items; change < all->items + all->count; change++) {
        if (has_advice ? change->is_shown : change->is_measured) print_change(change, printer);
    }
    text_deinit(&text);
}

/* Lists the known server defects that occurred in the run. Their damage can remain when all causes are gone. */
static void print_defects(const DefectEvents *events, Printer *printer)
{
    if (events->count == 0) return;
    print_heading("Known defects in this run", printer);
    for (uint32_t i = 0; i < events->count; i++) {
        const DefectEvent *event = &events->items[i];
        Text text = {0};
        text_append(&text, "At ");
        text_append_time(&text, event->time);
        text_append(&text, " s, %s This is ", text_chars(&event->text));
        defect_append_name(event->defect, &text);
        text_append(&text, "; see " DEFECTS_PAGE "#%s.", defect_id(event->defect));
        printer_prose(printer, "  - ", STYLE_PLAIN, text_chars(&text), STYLE_PLAIN);
        text_deinit(&text);
    }
}

void explanation_print(const Explanation *explanation, Printer *printer)
{
    bool has_impact = verdict_has_summary(explanation_of_run(explanation));
    if (has_impact && explanation->clusters.count > 1) { /* print the totals only once */
        print_harm(explanation_of_run(explanation), printer);
        text_append(&printer->out, "\n");
    }
    for (uint32_t i = 0; i < explanation->clusters.count; i++) {
        const ExplainedCluster *cluster = &explanation->clusters.items[i];
        if (i > 0) text_append(&printer->out, "\n");
        print_verdict(explanation, cluster, printer);
        if (has_impact && explanation->clusters.count == 1)
            print_harm(explanation_of_run(explanation), printer);
        print_diagnosis(&cluster->verdict.diagnosis, explanation->names.items, printer);
    }
    print_defects(&explanation->defects, printer);
}

void explanation_print_review(const Explanation *explanation, Printer *printer)
{
    print_review(explanation, printer);
    if (!explanation->is_stored) return;
    text_append(&printer->out, "\n");
    printer_wrap(printer, "", STYLE_PLAIN,
                 "This version does not reproduce the run. The diagnosis comes from the stored "
                 "records, and repairs cannot be tested.",
                 STYLE_DOUBT);
    if (explanation->omitted)
        printer_wrap(printer, "", STYLE_PLAIN, explanation->omitted, STYLE_DOUBT);
}

/* --- JSON --- */

void explanation_add_prose(cJSON *object, const char *name, const Text *prose)
{
    Printer printer = {.width = UINT16_MAX};
    printer_prose(&printer, "", STYLE_PLAIN, text_chars(prose), STYLE_PLAIN);
    text_cut(&printer.out, printer.out.size - 1);
    cJSON_AddStringToObject(object, name, text_chars(&printer.out));
    text_deinit(&printer.out);
}

static void add_seconds(cJSON *object, const char *name, SimSpan span)
{
    cJSON_AddNumberToObject(object, name, (double)span / (double)SIM_SEC);
}

static cJSON *add_element(cJSON *array)
{
    cJSON *object = cJSON_CreateObject();
    cJSON_AddItemToArray(array, object);
    return object;
}

static void add_hosts(cJSON *object, const char *name, const Hosts *hosts, const char *const *names)
{
    cJSON *array = cJSON_AddArrayToObject(object, name);
    for (uint32_t i = 0; i < hosts->count; i++)
        cJSON_AddItemToArray(array, cJSON_CreateString(names[hosts->items[i]]));
}

/* Adds the fields that a cause and a recorded reason have in common. */
static void add_reason(cJSON *object, const Cause *cause, const char *const *names)
{
    if (cause->recorded.form != RECORDED_NONE)
        cJSON_AddStringToObject(object, "reason_id", recorded_id(cause->recorded.form));
    add_hosts(object, "nodes", &cause->hosts, names);
    explanation_add_prose(object, "short", &cause->brief);
    explanation_add_prose(object, "text", &cause->text);
}

static void add_cause(cJSON *object, const Cause *cause, const char *const *names)
{
    cJSON_AddStringToObject(object, "id", cause_id(cause->kind));
    cJSON_AddStringToObject(object, "rule", cause_rule(cause->kind));
    cJSON_AddBoolToObject(object, "decisive", cause->is_decisive);
    add_reason(object, cause, names);
    if (cause->defect == DEFECT_NONE) return;
    cJSON_AddStringToObject(object, "defect", defect_id(cause->defect));
    explanation_add_prose(object, "defect_text", &cause->defect_text);
}

static void add_quorum(cJSON *object, const Quorum *quorum, const char *const *names)
{
    cJSON_AddNumberToObject(object, "needed", quorum->needed);
    add_hosts(object, "able", &quorum->able, names);
    add_hosts(object, "unable", &quorum->unable, names);
}

static void add_repair(cJSON *object, const Repair *repair, const char *const *names)
{
    explanation_add_prose(object, "title", &repair->title);
    cJSON_AddBoolToObject(object, "tested", repair->is_tested);
    if (repair->is_tested) add_seconds(object, "takes_s", repair->takes);
    if (repair->loss.size > 0) explanation_add_prose(object, "loss", &repair->loss);
    if (repair->warning.size > 0) explanation_add_prose(object, "warning", &repair->warning);
    cJSON_AddStringToObject(object, "script", text_chars(&repair->script));
    cJSON *steps = cJSON_AddArrayToObject(object, "steps");
    for (uint32_t i = 0; i < repair->steps.count; i++) {
        const RepairStep *step = &repair->steps.items[i];
        cJSON *element = add_element(steps);
        if (step->host != HOST_NONE) cJSON_AddStringToObject(element, "node", names[step->host]);
        add_seconds(element, "after_s", step->after);
        cJSON_AddStringToObject(element, "command", text_chars(&step->command));
        if (step->lua.size > 0) cJSON_AddStringToObject(element, "lua", text_chars(&step->lua));
    }
}

void explanation_add_diagnosis(cJSON *object, const Diagnosis *diagnosis, const char *const *names)
{
    cJSON_AddBoolToObject(object, "healthy", diagnosis_is_healthy(diagnosis));
    cJSON_AddStringToObject(object, "impact", impact_id(diagnosis->impact));
    explanation_add_prose(object, "clients", &diagnosis->clients);
    cJSON *causes = cJSON_AddArrayToObject(object, "causes");
    for (uint32_t i = 0; i < diagnosis->causes.count; i++)
        add_cause(add_element(causes), &diagnosis->causes.items[i], names);
    cJSON *reasons = cJSON_AddArrayToObject(object, "reasons");
    for (uint32_t i = 0; i < diagnosis->reasons.count; i++)
        add_reason(add_element(reasons), &diagnosis->reasons.items[i], names);
    if (diagnosis->quorum.needed > 0)
        add_quorum(cJSON_AddObjectToObject(object, "quorum"), &diagnosis->quorum, names);
    cJSON_AddStringToObject(object, "outlook", outlook_id(diagnosis->outlook));
    if (diagnosis->outlook == OUTLOOK_RECOVERS)
        add_seconds(object, "recovers_in_s", diagnosis->recovers_in);
    cJSON_AddStringToObject(object, "outlook_source", outlook_source_id(diagnosis->source));
    if (diagnosis->knows_keys) {
        cJSON_AddNumberToObject(object, "lost_keys", (double)diagnosis->lost_keys);
        cJSON_AddNumberToObject(object, "keys_at_risk", (double)diagnosis->keys_at_risk);
    }
    cJSON_AddBoolToObject(object, "needs_repair", diagnosis->needs_repair);
    explanation_add_prose(object, "forecast", &diagnosis->forecast);
    cJSON *repairs = cJSON_AddArrayToObject(object, "repairs");
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++)
        add_repair(add_element(repairs), &diagnosis->repairs.items[i], names);
}

static void add_cluster(cJSON *object, const ExplainedCluster *cluster, const char *const *names)
{
    cJSON *nodes = cJSON_AddArrayToObject(object, "nodes");
    for (uint32_t host = 0; host < HOSTS_MAX; host++) {
        if (bitset_has(cluster->hosts, host))
            cJSON_AddItemToArray(nodes, cJSON_CreateString(names[host]));
    }
    explanation_add_diagnosis(object, &cluster->verdict.diagnosis, names);
}

static void add_defects(cJSON *object, const DefectEvents *events, const char *const *names)
{
    cJSON *array = events->count > 0 ? cJSON_AddArrayToObject(object, "defects") : NULL;
    for (uint32_t i = 0; i < events->count; i++) {
        const DefectEvent *event = &events->items[i];
        cJSON *element = add_element(array);
        cJSON_AddStringToObject(element, "id", defect_id(event->defect));
        add_seconds(element, "time_s", event->time);
        cJSON_AddStringToObject(element, "node", names[event->host]);
        explanation_add_prose(element, "text", &event->text);
    }
}

static void add_review(cJSON *root, const Explanation *explanation)
{
    const Alternatives *all = &explanation->alternatives;
    Printer plain = {.width = UINT16_MAX};
    if (all->status == ALTERNATIVES_NOT_NEEDED) return;
    print_caption(&explanation->run_verdict, "", &plain);
    text_cut(&plain.out, plain.out.size - 1);
    cJSON_AddStringToObject(root, "what_went_wrong", text_chars(&plain.out));
    text_deinit(&plain.out);
    if (all->status != ALTERNATIVES_DONE)
        cJSON_AddStringToObject(root, "changes_not_tried",
                                all->status == ALTERNATIVES_COSTLY ? "costly" : "unrepeatable");
    cJSON *array = cJSON_AddArrayToObject(root, "changes");
    for (const Alternative *change = all->items; change < all->items + all->count; change++) {
        if (!change->is_measured) continue;
        cJSON *element = add_element(array);
        cJSON_AddStringToObject(element, "title", change->title);
        cJSON_AddStringToObject(element, change->is_directive ? "directive" : "omitted",
                                change->is_directive ? change->conf : change->change);
        if (!change->is_directive) add_seconds(element, "time_s", change->time);
        cJSON_AddBoolToObject(element, "shown", change->is_shown);
        impact_add_json(&change->impact, element);
        alternative_add_evidence(change, element);
    }
}

cJSON *explanation_create_json(void)
{
    cJSON *root = cJSON_CreateObject();
    cJSON_AddStringToObject(root, "format", "slotscope-diagnosis");
    cJSON_AddNumberToObject(root, "version", 1);
    return root;
}

void explanation_write_json(const Explanation *explanation, Text *out)
{
    cJSON *root = explanation_create_json();
    add_seconds(root, "time_s", explanation->time);
    cJSON_AddBoolToObject(root, "healthy", explanation_is_healthy(explanation));
    cJSON_AddStringToObject(root, "verdict",
                            explanation_is_healthy(explanation) ? "healthy" : "unhealthy");
    impact_add_json(&explanation_of_run(explanation)->impact, root);
    verdict_add_json(explanation_of_run(explanation), root);
    add_defects(root, &explanation->defects, explanation->names.items);
    cJSON *clusters = cJSON_AddArrayToObject(root, "clusters");
    for (uint32_t i = 0; i < explanation->clusters.count; i++)
        add_cluster(add_element(clusters), &explanation->clusters.items[i],
                    explanation->names.items);
    add_review(root, explanation);
    json_print(root, JSON_INDENTED, out);
    text_append(out, "\n");
    cJSON_Delete(root);
}
