/* repair_proposal.c -- see repair_proposal.h. */
#include "sim/analysis/diagnosis/repair/repair_proposal.h"

#include "sim/analysis/diagnosis/repair/repair_overwrites.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define REASONS_SHOWN 3
#define PROMOTION_GAP (2 * SIM_SEC) /* two promotions at once would compete for one epoch */

/* The keys that a plan can lose, and why. */
typedef struct Risk {
    const Proposal *proposal;
    const Survey *survey;
    uint64_t typical; /* the key count assumed for a node whose count the input lacks */
    uint64_t keys;
    Overwrites overwrites;
    uint32_t reason_count;
    Text reasons;
    bool changes_keys, closes_slots, assigns_slots; /* whether some action of the plan does */
} Risk;

static void add_reason(Risk *risk, uint64_t keys, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
static void add_reason(Risk *risk, uint64_t keys, const char *format, ...)
{
    char sentence[512];
    va_list args;
    va_start(args, format);
    vsnprintf(sentence, sizeof(sentence), format, args);
    va_end(args);
    risk->keys += keys;
    if (strstr(text_chars(&risk->reasons), sentence)) return;
    if (++risk->reason_count <= REASONS_SHOWN) text_append(&risk->reasons, " %s", sentence);
}

/* --- key counts --- */

static uint64_t find_typical(const Survey *survey)
{
    uint64_t most = 0, keys;
    for (NodeId node = 0; node < survey->node_count; node++) {
        if (shard_copy_keys(survey, node, &keys) && keys > most) most = keys;
    }
    return most > 0 ? most : SLOT_COUNT;
}

static uint64_t keys_of(const Risk *risk, NodeId node)
{
    uint64_t keys;
    return shard_copy_keys(risk->survey, node, &keys) ? keys : risk->typical;
}

/* --- by action --- */

static uint64_t keys_at_risk_of(const Risk *risk, CopyComparison copies)
{
    uint64_t erased = keys_of(risk, copies.erased);
    switch (copies.verdict) {
    case COPY_CONTAINED:
    case COPY_UNCOMPARED:
    case COPY_SUCCESSOR:
    case COPY_MAY_BE_OLD:
    case COPY_OF_STRANGER: break;
    case COPY_ON_DISK:
        return survey_details(risk->survey, copies.kept)->config.appendonly ? 0 : erased;
    case COPY_DISCONNECTED:
        return shard_copy_may_be_frozen(risk->survey, copies.erased) ? erased : 0;
    case COPY_DELETED:
    case COPY_SMALLER: return erased - keys_of(risk, copies.kept);
    case COPY_RESTARTED:
    case COPY_DIVERGED: return 1; /* an unknown number of keys is lost */
    case COPY_EMPTY: return erased;
    }
    return 0;
}

/* Adds to *risk the data that is overwritten because of `action`, or, if that is NULL, because nodes reconnect. Returns
 * whether any node's data is overwritten. */
static bool weigh_overwrites(Risk *risk, const Action *action)
{
    bool has_any = false;
    for (uint32_t i = 0; i < risk->overwrites.count; i++) {
        CopyComparison copies = risk->overwrites.items[i].copies;
        Text sentence = {0};
        if (risk->overwrites.items[i].action != action) continue;
        has_any = true;
        overwrites_append_loss(risk->survey, &risk->overwrites.items[i], &sentence);
        if (sentence.size > 0)
            add_reason(risk, keys_at_risk_of(risk, copies), "%s", sentence.chars);
        text_deinit(&sentence);
    }
    return has_any;
}

static uint64_t keys_of_slot(const Risk *risk)
{
    return risk->typical * risk->survey->voters.count / SLOT_COUNT + 1;
}

/* Adds the risk of losing the keys that an unfinished migration has moved, if it is abandoned or its target is down. */
static void weigh_open_slot(Risk *risk, const Action *action)
{
    const Survey *survey = risk->survey;
    if (action->slot_step == SLOT_STEP_ABANDON)
        add_reason(risk, keys_of_slot(risk), "Clients lose the keys that have moved already.");
    const OpenSlotState *mark =
        survey_open_slot(survey, action->host, (uint16_t)action->number, false);
    if (!mark || survey->nodes[mark->peer].runs) return;
    if (risk->proposal->planner.brings_back)
        add_reason(risk, 0, "If %s restarts, it has only the keys on its disk.",
                   NAME(survey, mark->peer));
    else
        add_reason(risk, 0, "Clients lose any moved keys that only the target %s has.",
                   NAME(survey, mark->peer));
}

/* Adds the risk that a replica leaves the shard whose keys it has, while no primary answers to compare them with. */
static void weigh_departure(Risk *risk, NodeId node)
{
    if (risk->survey->nodes[node].is_primary || keys_of(risk, node) == 0) return;
    add_reason(risk, keys_of(risk, node), "%s loses %s, of which it may have the only copy.",
               NAME(risk->survey, node), shard_copy_words_keys(risk->survey, node).chars);
}

/* Adds the risk of assigning uncovered slots: their keys can be on any primary, even on one that does not answer. */
static void weigh_coverage(Risk *risk, const Action *action)
{
    const Survey *survey = risk->survey;
    Text unsearched = {0};
    bool may_have_keys = false;
    for (EACH_NODE(node, &survey->members)) may_have_keys |= keys_of(risk, node) > 0;
    if (action->kind != ACTION_FIX_COVERAGE && may_have_keys)
        add_reason(risk, keys_of_slot(risk),
                   "Clients lose any keys that other nodes have in the assigned slots.");
    overwrites_append_unsearched(&risk->proposal->plan, survey, &unsearched);
    if (unsearched.size > 0) add_reason(risk, keys_of_slot(risk), "%s", unsearched.chars);
    text_deinit(&unsearched);
}

/* Returns whether the action certainly deletes, moves and hides no key. Only listed commands count as safe. */
static bool keeps_all_keys(const Action *action)
{
    static const char *const commands[] = {"CONFIG SET maxmemory ",
                                           "CONFIG SET min-replicas-to-write ", "CLIENT UNPAUSE",
                                           "BGSAVE", "CLUSTER FORGET"};
    for (size_t i = 0; i < ARRAY_LENGTH(commands); i++) {
        if (action_sends(action, commands[i])) return true;
    }
    return action->kind == ACTION_WAIT || action->kind == ACTION_FREE_DISK ||
           action->kind == ACTION_ADD_REPLICA;
}

static void weigh_action(Risk *risk, const Remedy *remedy, const Action *action)
{
    bool abandons = remedy->harm == HARM_ABANDON_DATA;
    bool is_compared = weigh_overwrites(risk, action);
    if (action->kind == ACTION_START && !is_compared && risk->survey->nodes[action->host].owned > 0)
        add_reason(risk, 0, "If %s restarts, it has only the keys on its disk.",
                   NAME(risk->survey, action->host));
    if (action->kind == ACTION_FIND_ADDRESS)
        add_reason(risk, 0, "%s deletes its keys in any slots that have a newer owner.",
                   NAME(risk->survey, action->other));
    if (action->slot_step != SLOT_STEP_NONE) weigh_open_slot(risk, action);
    if (!is_compared &&
        (action_sends(action, "CLUSTER RESET") || action_sends(action, "CLUSTER REPLICATE")))
        weigh_departure(risk, action->host);
    bool assigns = action->kind == ACTION_FIX_COVERAGE || action_sends(action, "CLUSTER ADDSLOTS");
    if (assigns && !abandons) weigh_coverage(risk, action);
    risk->assigns_slots |= assigns;
    risk->closes_slots |= action->slot_step != SLOT_STEP_NONE;
    risk->changes_keys |= !keeps_all_keys(action);
}

/* Collects all the ways in which the plan can lose keys. Certain losses come first, since only a few are shown. */
static void weigh_plan(Risk *risk)
{
    const Survey *survey = risk->survey;
    const Plan *plan = &risk->proposal->plan;
    for (EACH_NODE(node, &survey->voters)) {
        if (bitset_has(risk->proposal->abandoned, node))
            add_reason(risk, keys_of(risk, node),
                       "Clients lose all keys of %s, also those on any disk.", NAME(survey, node));
    }
    if (diagnosis_has(risk->proposal->planner.diagnosis, CAUSE_TWO_OWNERS))
        add_reason(
            risk, 0,
            "When two owners meet, the one with the lower epoch loses its keys in these slots.");
    for (EACH_REMEDY(remedy, plan)) {
        for (uint32_t k = 0; k < remedy->actions.count; k++)
            weigh_action(risk, remedy, &remedy->actions.items[k]);
    }
    weigh_overwrites(risk, NULL);
}

/* --- sentences --- */

static void add_sentence(Text *text, bool applies, const char *sentence)
{
    if (applies) text_append(text, "%s%s", text->size > 0 ? " " : "", sentence);
}

static bool has_action(const Plan *plan, ActionKind kind, const char *command)
{
    for (EACH_REMEDY(remedy, plan)) {
        for (EACH_ACTION(action, remedy)) {
            if (action->kind == kind && action_sends(action, command)) return true;
        }
    }
    return false;
}

static bool reconnects_nodes(const Plan *plan)
{
    return has_action(plan, ACTION_HEAL, "") || has_action(plan, ACTION_CALL, "CLUSTER MEET") ||
           has_action(plan, ACTION_CALL, "CLUSTER REPLICATE") ||
           has_action(plan, ACTION_CALL, "CONFIG SET cluster-announce-ip");
}

/* Writes into repair->loss which keys the plan can lose, or else which check of the repair script protects them. */
static void describe_loss(const Risk *risk, Repair *repair)
{
    const Plan *plan = &risk->proposal->plan;
    Text *loss = &repair->loss;
    if (risk->reason_count > 0) text_append(loss, "This can lose keys.%s", risk->reasons.chars);
    if (risk->reason_count > REASONS_SHOWN)
        text_append(loss, " (And %u more.)", risk->reason_count - REASONS_SHOWN);
    add_sentence(loss, has_action(plan, ACTION_CALL, "CLUSTER FAILOVER"),
                 "Writes that a promoted replica has not received are lost.");
    add_sentence(loss, loss->size == 0 && has_action(plan, ACTION_START, ""),
                 "A replica that returns replaces its keys with those of its primary.");
    add_sentence(loss, loss->size == 0 && reconnects_nodes(plan),
                 risk->overwrites.count > 0
                     ? "The input shows no key at risk, and the script compares the copies again."
                     : "The input shows no node that would discard keys.");
    add_sentence(loss, risk->closes_slots,
                 "The script looks for the keys on every primary, and asks before it overwrites a "
                 "differing value or leaves a key behind.");
    add_sentence(loss, risk->assigns_slots && risk->reason_count == 0,
                 "The script looks for keys of these slots on every primary, and stops before it "
                 "leaves one behind.");
    add_sentence(loss, !risk->changes_keys, "These commands change no key.");
    add_sentence(loss, loss->size == 0, "It may lose data.");
}

/* --- warnings about open slots --- */

/* Returns whether the moved keys may make the target evict. The input has no size of a slot, so the memory of the whole
 * source serves as an upper bound. */
static bool may_evict(const Lists *lists, const Action *move)
{
    int64_t limit, used, movable;
    if (!lists_number(lists, move->other, "maxmemory", &limit) || limit == 0 ||
        lists_field_is(lists, move->other, "maxmemory_policy", "noeviction"))
        return false;
    return !lists_number(lists, move->other, "used_memory", &used) ||
           !lists_number(lists, move->host, "used_memory", &movable) || used + movable > limit;
}

static void append_version(const Lists *lists, NodeId node, Text *out)
{
    Slice version = {0};
    bool is_valkey = lists_field(lists, node, "valkey_version", &version);
    if (!is_valkey) lists_field(lists, node, "redis_version", &version);
    text_append(out, " (%s ", is_valkey ? "Valkey" : "Redis");
    for (uint32_t i = 0; i < version.size && strchr("0123456789.", version.chars[i]); i++)
        text_append_bytes(out, &version.chars[i], 1);
    text_append(out, ")");
}

static void warn_of_versions(const Proposal *proposal, Text *warning)
{
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    for (EACH_CAUSE(cause, diagnosis)) {
        HostId target = cause->kind == CAUSE_OPEN_SLOT
                            ? remedies_find_incompatible_target(&proposal->planner, cause->slot)
                            : HOST_NONE;
        if (target == HOST_NONE) continue;
        HostId source = claimant_of(&proposal->planner, cause->slot);
        add_sentence(warning, true, "The migration cannot be finished, because ");
        text_append(warning, "%s", NAME(proposal->survey, target));
        append_version(proposal->lists, target, warning);
        text_append(warning, " cannot restore the keys of %s", NAME(proposal->survey, source));
        append_version(proposal->lists, source, warning);
        text_append(warning, ".");
        return;
    }
}

static void warn_of_moves(const Proposal *proposal, Text *warning)
{
    const Survey *survey = proposal->survey;
    NodeId evicting = NODE_NONE;
    bool returns = false, reveals = false;
    for (EACH_REMEDY(remedy, &proposal->plan)) {
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            const Action *move = &remedy->actions.items[k];
            if (move->kind != ACTION_MIGRATE_KEYS) continue;
            NodeId owner = survey->newest[move->number],
                   holder = move->host == owner ? move->other : move->host;
            const OpenSlotState *mark =
                survey_open_slot(survey, owner, (uint16_t)move->number, false);
            bool is_served = mark && mark->peer == holder;
            if (may_evict(proposal->lists, move)) evicting = move->other;
            returns |= is_served && move->other == owner;
            reveals |= !is_served;
        }
    }
    if (evicting != NODE_NONE) {
        add_sentence(warning, true, NAME(survey, evicting));
        text_append(
            warning,
            " evicts keys at its `maxmemory`, so the script asks if the moved keys may not fit.");
    }
    add_sentence(warning, returns, "Clients miss the moved keys until they are back.");
    add_sentence(
        warning, reveals,
        "Moved keys that clients now miss become readable again, even if they are outdated.");
}

/* --- the repair --- */

static void describe_warnings(const Proposal *proposal, Text *warning)
{
    const Plan *plan = &proposal->plan;
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    add_sentence(warning, proposal->is_partial,
                 "This is only a first step: explain new node lists afterwards.");
    bool may_resume = false;
    for (EACH_NODE(node, &proposal->survey->voters))
        may_resume |= shard_copy_may_be_frozen(proposal->survey, node);
    add_sentence(warning, may_resume && has_action(plan, ACTION_START, ""),
                 "A primary that is only frozen or cut off still has all its keys: resume it, and "
                 "do not restart it.");
    add_sentence(warning, has_action(plan, ACTION_CALL, "CONFIG SET min-replicas-to-write"),
                 "The primary then acknowledges writes that no replica has; raise the setting "
                 "again when it has replicas.");
    add_sentence(warning, plan_has_harm(plan, HARM_TAKEOVER), TAKEOVER_WARNING);
    warn_of_versions(proposal, warning);
    warn_of_moves(proposal, warning);
    add_sentence(warning, has_action(plan, ACTION_FIX_COVERAGE, ""),
                 "Each slot goes to the primary that has its keys, or else to a random one.");
    add_sentence(warning, has_action(plan, ACTION_CALL, "CONFIG SET maxmemory"),
                 "Make sure that the machine has that much memory.");
    add_sentence(warning,
                 diagnosis_has(diagnosis, CAUSE_FORGOTTEN) &&
                     has_action(plan, ACTION_CALL, "CLUSTER MEET"),
                 "Wait until 60 s after the `FORGET`, or the nodes can drop it again.");
    add_sentence(warning, has_action(plan, ACTION_CALL, "CONFIG SET"),
                 "`CONFIG SET` lasts only until a restart.");
}

Repair proposal_describe(Proposal *proposal, uint64_t *keys_at_risk)
{
    Repair repair = {0};
    Risk risk = {.proposal = proposal,
                 .survey = proposal->survey,
                 .typical = find_typical(proposal->survey),
                 .overwrites = overwrites_of_plan(&proposal->plan, proposal->survey)};
    plan_set_times(&proposal->plan, 0, PROMOTION_GAP, HARM_FORCE);
    plan_append_title(&proposal->plan, &repair.title);
    plan_write_steps(&proposal->plan, proposal->survey, &repair);
    weigh_plan(&risk);
    describe_loss(&risk, &repair);
    describe_warnings(proposal, &repair.warning);
    text_deinit(&risk.reasons);
    array_deinit(NULL, &risk.overwrites);
    *keys_at_risk = risk.keys;
    return repair;
}
