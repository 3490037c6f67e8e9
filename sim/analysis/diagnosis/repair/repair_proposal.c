/* repair_proposal.c -- see repair_proposal.h. */
#include "sim/analysis/diagnosis/repair/repair_proposal.h"

#include "sim/analysis/diagnosis/repair/repair_script.h"
#include "sim/analysis/diagnosis/repair/shard_copies.h"

#include <string.h>

#define PROMOTION_GAP (2 * SIM_SEC) /* two promotions at once would compete for one epoch */

static void add_sentence(Text *text, bool applies, const char *sentence)
{
    if (applies) text_append(text, "%s%s", text->size > 0 ? " " : "", sentence);
}

/* Appends what the plan can lose, with at most `shown` stakes. Without any, it says what its script checks. */
static void append_loss(const Plan *plan, const Stakes *stakes, uint32_t shown, Text *out)
{
    stakes_append(stakes, shown, out);
    if (stakes->count > 0) return;
    add_sentence(out, plan_has_action(plan, ACTION_CALL, "CLUSTER SETSLOT"),
                 "The lists do not show keys. The script searches for hidden or duplicate "
                 "keys, and asks before it moves one.");
    add_sentence(out,
                 plan_has_action(plan, ACTION_FIX_COVERAGE, "") ||
                     plan_has_action(plan, ACTION_CALL, "CLUSTER ADDSLOTS"),
                 "The lists do not show keys. The script asks first if these slots have any.");
    add_sentence(out,
                 plan_has_action(plan, ACTION_ADD_REPLICA, "") ||
                     plan_has_action(plan, ACTION_CALL, "CLUSTER MEET"),
                 "The script asks unless the joining node is empty.");
    add_sentence(out, out->size == 0, "These commands write no key.");
}

static void describe_warnings(const Proposal *proposal, Text *warning)
{
    const Plan *plan = &proposal->plan;
    bool may_resume = false;
    for (EACH_NODE(node, &proposal->survey->members))
        may_resume |= shard_copy_may_be_frozen(proposal->survey, node);
    add_sentence(warning, may_resume && plan_has_action(plan, ACTION_START, ""),
                 "A node that is only frozen or cut off still has all its keys: resume it, and "
                 "do not restart it.");
    add_sentence(warning, plan_has_harm(plan, HARM_TAKEOVER), TAKEOVER_WARNING);
    add_sentence(warning, plan_has_action(plan, ACTION_CALL, "CLUSTER SETSLOT"),
                 "Make sure that no reshard is still running.");
    add_sentence(warning,
                 plan_has_action(plan, ACTION_CALL, "CLUSTER ADDSLOTS") &&
                     plan_has_action(plan, ACTION_CALL, "CLUSTER FORGET"),
                 "Without `FORGET`, a restart of the former owner would delete these keys (defect "
                 "`lost-slot`).");
    add_sentence(warning, plan_has_action(plan, ACTION_FIX_COVERAGE, ""),
                 "Each slot goes to the primary that has its keys, or else to a random one.");
    add_sentence(warning, plan_has_action(plan, ACTION_CALL, "CONFIG SET maxmemory"),
                 "Make sure that the machine has that much memory.");
    add_sentence(warning,
                 diagnosis_has(proposal->planner.diagnosis, CAUSE_FORGOTTEN) &&
                     plan_has_action(plan, ACTION_CALL, "CLUSTER MEET"),
                 "Wait until 60 s after the `FORGET`, or the nodes can drop it again.");
    add_sentence(warning, plan_has_action(plan, ACTION_CALL, "CONFIG SET"),
                 "`CONFIG SET` lasts only until a restart.");
}

/* --- decisions that no script can make --- */

static void describe_last_copy(const Proposal *proposal, Repair *repair)
{
    const Survey *survey = proposal->survey;
    Nodes replicas = {0};
    for (EACH_REPLICA(replica, survey, proposal->subject)) {
        if (shard_copy_is_isolated(survey, replica)) array_push(NULL, &replicas, replica);
    }
    text_append(&repair->title, "Save the last copy, on %s", LIST(survey, &replicas));
    array_deinit(NULL, &replicas);
    text_append(&repair->loss, "Back it up, or promote it by `TAKEOVER` while the rest of its "
                               "shard is stopped, which loses their writes.");
    add_sentence(&repair->loss, diagnosis_has(proposal->planner.diagnosis, CAUSE_OPEN_SLOT),
                 "A Redis node that imports one of its slots can then refuse all requests.");
}

static void append_version(const Proposal *proposal, NodeId node, Text *out)
{
    Slice version = {0};
    bool is_valkey = lists_field(proposal->lists, node, "valkey_version", &version);
    if (!is_valkey) lists_field(proposal->lists, node, "redis_version", &version);
    text_append(out, "%s (%s ", NAME(proposal->survey, node), is_valkey ? "Valkey" : "Redis");
    for (uint32_t i = 0; i < version.size && strchr("0123456789.", version.chars[i]); i++)
        text_append_bytes(out, &version.chars[i], 1);
    text_append(out, ")");
}

static void describe_unknown_target(const Proposal *proposal, uint16_t slot, Text *out)
{
    const Survey *survey = proposal->survey;
    NodeId source = claimant_of(&proposal->planner, slot);
    const OpenSlotState *mark = survey_open_slot(survey, source, slot, false);
    text_append(out, "Its target is unknown: ");
    if (mark)
        text_append(out,
                    "%s %s, and no list shows which node replaces it. Bring it back, "
                    "or set the slot to `IMPORTING` at its promoted replica, and to `MIGRATING` at "
                    "%s.",
                    NAME(survey, mark->peer),
                    proposal->lists->nodes[mark->peer].is_replaced
                        ? "has lost its address to another node"
                        : "does not answer",
                    NAME(survey, source));
    else
        text_append(out,
                    "several primaries import it, and no list shows %s migrating it to one of "
                    "them. If its `CLUSTER NODES` has no mark either, set `MIGRATING` for the one "
                    "with the keys.",
                    NAME(survey, source));
    text_append(out, " `SETSLOT STABLE` would hide the keys that have moved.");
}

static void describe_stuck_migration(const Proposal *proposal, Repair *repair)
{
    uint16_t slot = (uint16_t)proposal->subject;
    HostId target = remedies_find_incompatible_target(&proposal->planner, slot);
    text_append(&repair->title, "Decide about slot %u, whose migration cannot be finished now",
                slot);
    if (remedies_lack_target(&proposal->planner, slot)) {
        describe_unknown_target(proposal, slot, &repair->loss);
        return;
    }
    if (target == HOST_NONE) {
        text_append(&repair->loss, "Restore all nodes of its source and target first. `SETSLOT "
                                   "STABLE` instead loses the keys that have moved.");
        return;
    }
    append_version(proposal, target, &repair->loss);
    text_append(&repair->loss, " cannot restore the keys of ");
    append_version(proposal, claimant_of(&proposal->planner, slot), &repair->loss);
    text_append(&repair->loss, ". Upgrade it, or stop the clients and move its keys back.");
}

Repair proposal_describe(Proposal *proposal, bool is_first_step, uint64_t *keys_at_risk)
{
    Repair repair = {0};
    Plan *plan = &proposal->plan;
    Stakes stakes = stakes_of_plan(plan, proposal->survey);
    *keys_at_risk = 0;
    for (EACH_ITEM(Stake, stake, &stakes)) *keys_at_risk += stake->keys;
    add_sentence(&repair.warning, is_first_step,
                 "This is only a first step: afterwards, run slotscope explain on new node lists.");
    if (plan->remedies.count == 0) {
        if (proposal->scope == SCOPE_LAST_COPY) describe_last_copy(proposal, &repair);
        else describe_stuck_migration(proposal, &repair);
        text_append(&repair.summary, "%s", repair.loss.chars);
        return repair;
    }
    plan_set_times(plan, 0, PROMOTION_GAP, HARM_FORCE);
    plan_append_title(plan, &repair.title);
    describe_warnings(proposal, &repair.warning);
    plan_write_steps(plan, proposal->survey, &stakes, &repair);
    append_loss(plan, &stakes, STAKES_SHOWN, &repair.loss);
    append_loss(plan, &stakes, 1, &repair.summary);
    stakes_deinit(&stakes);
    return repair;
}
