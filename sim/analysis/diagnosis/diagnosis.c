/* diagnosis.c -- This file runs the stages of a diagnosis (diagnosis.h): input.h reads the state, survey.h applies the
 * rules of the protocol to it, and findings.h puts the result into words. */
#include "sim/analysis/diagnosis/diagnosis.h"

#include "sim/analysis/diagnosis/repair/shard_copies.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/world/query/rest.h"

static const struct {
    const char *id, *rule;
} kinds[CAUSE_KIND_COUNT] = {
#define CAUSE(NAME, id, rule) {id, rule},
#include "sim/analysis/diagnosis/causes/causes.def"
#undef CAUSE
};

const char *cause_id(CauseKind kind)
{
    SIM_ASSERT(kind < CAUSE_KIND_COUNT);
    return kinds[kind].id;
}

const char *cause_rule(CauseKind kind)
{
    SIM_ASSERT(kind < CAUSE_KIND_COUNT);
    return kinds[kind].rule;
}

void diagnosis_append_plain(const Text *prose, Text *out)
{
    for (uint32_t i = 0; i < prose->size; i++) {
        char character = prose->chars[i];
        if (character != '*' && character != '`') text_append_bytes(out, &character, 1);
    }
}

bool diagnosis_is_healthy(const Diagnosis *diagnosis)
{
    return diagnosis->outlook == OUTLOOK_HEALTHY;
}

static void repair_deinit(Repair *repair)
{
    for (uint32_t i = 0; i < repair->steps.count; i++) {
        text_deinit(&repair->steps.items[i].command);
        text_deinit(&repair->steps.items[i].lua);
    }
    array_deinit(NULL, &repair->steps);
    text_deinit(&repair->title);
    text_deinit(&repair->commands);
    text_deinit(&repair->lua);
    text_deinit(&repair->script);
    text_deinit(&repair->loss);
    text_deinit(&repair->summary);
    text_deinit(&repair->warning);
}

void diagnosis_deinit(Diagnosis *diagnosis)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++)
        cause_deinit(&diagnosis->causes.items[i]);
    for (uint32_t i = 0; i < diagnosis->reasons.count; i++)
        cause_deinit(&diagnosis->reasons.items[i]);
    array_deinit(NULL, &diagnosis->reasons);
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++)
        repair_deinit(&diagnosis->repairs.items[i]);
    array_deinit(NULL, &diagnosis->causes);
    array_deinit(NULL, &diagnosis->repairs);
    array_deinit(NULL, &diagnosis->quorum.able);
    array_deinit(NULL, &diagnosis->quorum.unable);
    text_deinit(&diagnosis->clients);
    text_deinit(&diagnosis->forecast);
    future_destroy(diagnosis->future);
    *diagnosis = (Diagnosis){0};
}

static void diagnose_without_beliefs(Findings *findings)
{
    Diagnosis *out = findings->out;
    findings_add(
        findings, CAUSE_UNKNOWN, DECISIVE, NULL,
        "The cause is not known: a trace of level 0 does not record what the nodes believe.");
    out->impact = IMPACT_DEGRADED;
    out->outlook = OUTLOOK_UNKNOWN;
    text_append(&out->clients, "The trace does not tell whether requests succeed.");
    text_append(&out->forecast, "The trace does not tell whether this cluster is healthy.");
}

MissingData diagnosis_missing_data(const TraceState *state)
{
    MissingData missing = {0};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const Observed *observed = &state->hosts.items[i].observed;
        missing.keys +=
            (int64_t)(observed->lost_keys + observed->keys_at_risk - observed->keys_in_transit);
        missing.writes += (int64_t)(observed->discarded + observed->at_risk);
    }
    return missing;
}

static void sum_missing_keys(Diagnosis *out, const Survey *survey, const uint64_t *hosts)
{
    const DiagnosisInput *input = survey->input;
    out->knows_keys = input->trace && trace_has_reasons(input->trace);
    for (HostId i = 0; out->knows_keys && i < input->state.hosts.count; i++) {
        const HostState *host = input_host(input, i);
        bool is_member = host->node < survey->node_count && survey->nodes[host->node].is_member;
        if (hosts && !bitset_has(hosts, i) && !is_member) continue;
        out->lost_keys += host->observed.lost_keys;
        out->keys_at_risk += host->observed.keys_at_risk;
    }
}

void findings_collect(Diagnosis *out, const Survey *survey, const uint64_t *hosts)
{
    Findings findings = {.survey = survey, .out = out};
    diagnosis_deinit(out);
    out->time = survey->input->now;
    sum_missing_keys(out, survey, hosts);
    if (survey->members.count == 0) {
        diagnose_standalone(&findings, hosts);
    } else if (!survey->input->has_beliefs) {
        diagnose_without_beliefs(&findings);
    } else {
        /* These two come first, as they find the nodes involved in an outage, by which later causes are weighed. */
        find_failover_causes(&findings);
        find_slot_causes(&findings);
        find_network_causes(&findings);
        find_node_causes(&findings);
        find_stranded_keys(&findings);
        find_standalone(&findings, hosts);
        if (survey->input->lists) find_list_causes(&findings);
        find_delays(&findings);
        if (survey->input->lists) find_unexplained_disagreement(&findings);
        find_defects(&findings);
        shard_copies_warn(&findings);
        find_recorded(&findings);
        summarize(&findings);
    }
    summarize_qualifications(out);
    findings_sort(&findings);
}

static void diagnose_in_full(Diagnosis *out, DiagnosisInput *input, const uint64_t *hosts)
{
    Survey survey;
    survey_init(&survey, input, hosts);
    findings_collect(out, &survey, hosts);
    survey_deinit(&survey);
    input_deinit(input);
}

void diagnose_input(Diagnosis *out, DiagnosisInput *input, const uint64_t *hosts)
{
    diagnose_in_full(out, input, hosts);
    diagnosis_shorten(out);
}

void diagnose_sim_in_full(Diagnosis *out, Sim *sim, const uint64_t *hosts)
{
    DiagnosisInput input;
    input_of_sim(&input, sim);
    diagnose_in_full(out, &input, hosts);
}

void diagnose_sim(Diagnosis *out, Sim *sim, const uint64_t *hosts)
{
    diagnose_sim_in_full(out, sim, hosts);
    diagnosis_shorten(out);
}

void diagnose_trace(Diagnosis *out, const Trace *trace, uint64_t seq, SimTime time,
                    const uint64_t *hosts)
{
    DiagnosisInput input;
    input_of_trace(&input, trace, seq, time);
    diagnose_input(out, &input, hosts);
}

void diagnose_facts(Diagnosis *out, const Trace *trace, RunFacts *facts, const TraceState *state,
                    SimTime time, const uint64_t *hosts)
{
    DiagnosisInput input;
    input_of_histories(&input, trace, &facts->histories, state, time);
    diagnose_input(out, &input, hosts);
}

void diagnose_ahead(Diagnosis *out, Sim *sim, const uint64_t *hosts, uint64_t budget)
{
    Future *future = out->future;
    out->future = NULL;
    diagnose_sim(out, sim, hosts);
    if (diagnosis_is_healthy(out) && sim_is_at_rest(sim, hosts)) {
        out->source = SOURCE_STATE;
    } else if ((future = future_find(future, sim, hosts, budget))->is_known) {
        DiagnosisInput input;
        input_of_sim(&input, sim);
        input.future = future;
        future->was_foreseen = out->outlook == OUTLOOK_STAYS;
        if (future->fails_operation) input.operations = 0;
        diagnose_input(out, &input, hosts);
    }
    out->future = future;
}
