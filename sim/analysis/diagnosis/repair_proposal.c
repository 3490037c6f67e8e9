/* repair_proposal.c -- see repair_proposal.h. */
#include "sim/analysis/diagnosis/repair_proposal.h"

#include <string.h>

static void append_closed_ports(const Proposal *proposal, const NetRuleState *rule, Text *out)
{
    const char *joint = "# let the other nodes connect to";
    for (EACH_NODE(node, &proposal->survey->members)) {
        if (!bitset_has(rule->to, node)) continue;
        AddrState bus = *lists_addr(proposal->lists, host_of(&proposal->planner, node)->addr);
        bus.port = bus.bus_port;
        text_append(out, "%s %s", joint, words_address(&bus).chars);
        joint = ",";
    }
}

/* The input does not say how its servers are started, so such steps are comments. */
static Text command_of(const Proposal *proposal, const Action *action)
{
    const TraceState *state = proposal->planner.state;
    Text out = {0};
    if (action->kind == ACTION_START) {
        text_append(&out, "# start or resume %s, or repair its network",
                    name_of(&proposal->planner, action->host));
    } else if (action->kind == ACTION_HEAL && !state->rules.items[action->number - 1].cut) {
        append_closed_ports(proposal, &state->rules.items[action->number - 1], &out);
    } else {
        bool is_valkey =
            rules_version(&proposal->lists->facts.details[0].rules) == PROFILE_VALKEY_9_1;
        bool is_tls =
            action->host != HOST_NONE && twin_port_is_tls(proposal->lists->twin, action->host);
        const char *programs[] = {"redis-cli", "redis-cli --tls", "valkey-cli", "valkey-cli --tls"};
        action_append_command(&out, action, state, programs[2 * is_valkey + is_tls]);
    }
    return out;
}

static void add_sentence(Text *text, bool applies, const char *sentence)
{
    if (applies) text_append(text, "%s%s", text->size > 0 ? " " : "", sentence);
}

static uint32_t count_calls(const Plan *plan, const char *command)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++)
            count += strncmp(remedy->actions.items[k].line, command, strlen(command)) == 0;
    }
    return count;
}

static void describe_risks(const Proposal *proposal, Repair *repair)
{
    const Plan *plan = &proposal->plan;
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    bool takes_over = plan_has_harm(plan, HARM_TAKEOVER);
    bool promotes = takes_over || plan_has_harm(plan, HARM_FORCE);
    add_sentence(&repair->loss, proposal->restarts_owner,
                 "A primary that restarts without persistence is empty, and its replicas then "
                 "discard their copies.");
    add_sentence(
        &repair->loss, promotes,
        "Writes that a promoted replica has not received are lost; check its `DBSIZE` first.");
    add_sentence(&repair->loss, plan_has_harm(plan, HARM_ABANDON_DATA),
                 "Keys that end up outside the owner of their slot are lost.");
    add_sentence(
        &repair->loss, diagnosis_has(diagnosis, CAUSE_TWO_OWNERS),
        "When two owners meet, the one with the lower epoch loses its keys in these slots.");
    add_sentence(&repair->loss, repair->loss.size == 0, "It deletes no key of a primary.");
    add_sentence(&repair->warning, takes_over, TAKEOVER_WARNING);
    add_sentence(&repair->warning, count_calls(plan, "CLUSTER FAILOVER") > 1,
                 "A replica that was elected in the meantime answers with a harmless error.");
    add_sentence(
        &repair->warning, count_calls(plan, "CLUSTER FORGET") > 1,
        "Send every `FORGET` within 60 s. `Unknown node` means that it has spread already.");
    add_sentence(&repair->warning,
                 diagnosis_has(diagnosis, CAUSE_FORGOTTEN) && count_calls(plan, "CLUSTER MEET") > 0,
                 "Wait until 60 s after the `FORGET`, or the nodes can drop it again.");
    add_sentence(&repair->warning, diagnosis_has(diagnosis, CAUSE_WRONG_ADDRESS),
                 "Correct `cluster-announce-\\*` in the configuration file too.");
}

Repair proposal_describe(const Proposal *proposal)
{
    const Remedies *remedies = &proposal->plan.remedies;
    Repair repair = {0};
    SimSpan after = 0;
    plan_append_title(&proposal->plan, &repair.title);
    for (uint32_t i = 0; i < remedies->count; i++) {
        const Remedy *remedy = &remedies->items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            const Action *action = &remedy->actions.items[k];
            if (action->kind == ACTION_WAIT) {
                after += action->number * SIM_MS;
                continue;
            }
            RepairStep step = {
                .after = after, .host = action->host, .command = command_of(proposal, action)};
            array_push(NULL, &repair.steps, step);
        }
        /* Two promotions at once would compete for one epoch. */
        if (remedy->harm >= HARM_FORCE) after += 2 * SIM_SEC;
    }
    describe_risks(proposal, &repair);
    return repair;
}
