/* repair_proposal.c -- see repair_proposal.h. */
#include "sim/analysis/diagnosis/repair_proposal.h"

#include "sim/analysis/diagnosis/list_problems.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define REASONS_SHOWN    3
#define LINK_TOLERANCE_S 2             /* the times are rounded, and were not read at one moment */
#define PROMOTION_GAP    (2 * SIM_SEC) /* two at once would compete for one epoch */

/* The keys that a plan can lose, and why. */
typedef struct Risk {
    const Proposal *proposal;
    const Survey *survey;
    uint64_t typical; /* the keys of a node whose count the input lacks */
    uint64_t keys;
    uint32_t reason_count;
    Text reasons;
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

static uint64_t find_typical(const Lists *lists)
{
    uint64_t most = 0, keys;
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (lists_keys(lists, node, &keys) && keys > most) most = keys;
    }
    return most > 0 ? most : SLOT_COUNT;
}

static bool has_count(const Risk *risk, NodeId node)
{
    uint64_t keys;
    return lists_keys(risk->proposal->lists, node, &keys);
}

static uint64_t keys_of(const Risk *risk, NodeId node)
{
    uint64_t keys;
    return lists_keys(risk->proposal->lists, node, &keys) ? keys : risk->typical;
}

/* "its 114 keys", or "its keys" */
static Words words_keys(const Risk *risk, NodeId node)
{
    Words words = {"its keys"};
    uint64_t keys = keys_of(risk, node);
    if (has_count(risk, node))
        snprintf(words.chars, sizeof(words.chars), "its %" PRIu64 " key%s", keys,
                 keys == 1 ? "" : "s");
    return words;
}

/* --- by action --- */

/* A replica copies whatever its primary has (protocol.md §10.2). */
static void weigh_restart(Risk *risk, NodeId node)
{
    const Survey *survey = risk->survey;
    const Member *member = &survey->nodes[node];
    NodeId fullest = NODE_NONE;
    for (EACH_REPLICA(replica, survey, node)) {
        if (keys_of(risk, replica) > (fullest == NODE_NONE ? 0 : keys_of(risk, fullest)))
            fullest = replica;
    }
    if (fullest != NODE_NONE) {
        bool persists = survey_details(survey, node)->config.appendonly;
        add_reason(
            risk, persists ? 0 : keys_of(risk, fullest),
            "If %s restarts without its data on disk, its replica %s copies it and loses %s.",
            NAME(survey, node), NAME(survey, fullest), words_keys(risk, fullest).chars);
    } else if (member->owned > 0) {
        add_reason(risk, 0, "If %s restarts, it has only the keys on its disk.",
                   NAME(survey, node));
    } else if (member->primary != NODE_NONE &&
               risk->proposal->lists->nodes[member->primary].is_replaced) {
        add_reason(
            risk, 0,
            "%s can copy the new node at the address of its primary, so back up its files first.",
            NAME(survey, node));
    } else if (member->primary != NODE_NONE && keys_of(risk, member->primary) == 0) {
        add_reason(risk, keys_of(risk, node),
                   "%s will copy %s, which is empty, so back up its files first.",
                   NAME(survey, node), NAME(survey, member->primary));
    } else if (member->is_primary) {
        add_reason(
            risk, 0,
            "If %s was replaced, it discards any writes that its successor had not received.",
            NAME(survey, node));
    }
}

/* `erased` will replace its keys with those of `kept`. */
static void weigh_copy(Risk *risk, NodeId kept, NodeId erased)
{
    const Survey *survey = risk->survey;
    if (keys_of(risk, erased) == 0) return;
    if (!has_count(risk, kept) || !has_count(risk, erased)) {
        add_reason(risk, 0, "%s will copy %s, and the input does not show which has more keys.",
                   NAME(survey, erased), NAME(survey, kept));
    } else if (keys_of(risk, erased) > keys_of(risk, kept)) {
        add_reason(risk, keys_of(risk, erased) - keys_of(risk, kept),
                   "%s loses %s, and copies the %" PRIu64 " of %s.", NAME(survey, erased),
                   words_keys(risk, erased).chars, keys_of(risk, kept), NAME(survey, kept));
    }
}

/* It may still have its keys in memory. A request without a reply shows that better than the links, whose state
 * changes with each attempt. */
static bool may_be_frozen(const Lists *lists, NodeId node)
{
    uint32_t open = 0;
    if (lists_runs(lists, node)) return false;
    for (EACH_PROBLEM(problem, lists->twin)) {
        if (problem->is_unanswered &&
            twin_node_is_at(&lists->twin->nodes.items[node], problem->address.chars))
            return true;
    }
    for (EACH_LIST(list, lists)) open += list->entries[node].contact == CONTACT_SILENT;
    return 2 * open >= lists->items.count;
}

/* The seconds since the replica lost its link; 0 if the failure of its primary explains that. The link to a frozen
 * primary lasts for most of repl-timeout. */
static int64_t find_early_disconnection(const Lists *lists, NodeId replica, NodeId primary)
{
    Slice value;
    int64_t down_s;
    if (!lists_field(lists, replica, "master_link_down_since_seconds", &value) ||
        !slice_integer(value, &down_s))
        return 0;
    int64_t explained_s = (int64_t)(lists->nodes[primary].silent_ms / 1000) + LINK_TOLERANCE_S;
    if (may_be_frozen(lists, primary))
        explained_s -= lists->facts.details[replica].config.repl_timeout_s / 2;
    return down_s > explained_s ? down_s : 0;
}

static void weigh_promotion(Risk *risk, NodeId replica)
{
    const Survey *survey = risk->survey;
    NodeId primary = survey->nodes[replica].primary;
    const Lists *lists = risk->proposal->lists;
    int64_t down_s = find_early_disconnection(lists, replica, primary);
    if (keys_of(risk, replica) == 0) {
        add_reason(risk, keys_of(risk, primary), "%s is empty, and %s loses %s when it returns.",
                   NAME(survey, replica), NAME(survey, primary), words_keys(risk, primary).chars);
    } else if (down_s > 0) {
        add_reason(risk, may_be_frozen(lists, primary) ? keys_of(risk, primary) : 0,
                   "%s has had no link for %" PRId64 " s, so only %s has the writes since then.",
                   NAME(survey, replica), down_s, NAME(survey, primary));
    } else if (survey->nodes[replica].bars & (BAR_NEVER_SYNCED | BAR_STALE | BAR_UNSEEN)) {
        add_reason(risk, 0, "The copy of %s may be old, and %s discards its own when it returns.",
                   NAME(survey, replica), NAME(survey, primary));
    } else if (!has_count(risk, replica)) {
        add_reason(risk, 0, "The input does not show how many keys %s has.", NAME(survey, replica));
    }
    if (survey->nodes[primary].runs) weigh_copy(risk, replica, primary);
    for (EACH_REPLICA(other, survey, primary)) {
        if (other != replica) weigh_copy(risk, replica, other);
    }
}

static uint64_t keys_of_slot(const Risk *risk)
{
    return risk->typical * risk->survey->voters.count / SLOT_COUNT + 1;
}

static void weigh_move(Risk *risk, const Action *move)
{
    const OpenSlotState *mark =
        survey_open_slot(risk->survey, move->host, (uint16_t)move->number, false);
    if (!mark || risk->survey->nodes[mark->peer].runs) return;
    if (mark->peer == move->other) {
        add_reason(risk, 0, "If %s restarts, it has only the keys on its disk.",
                   NAME(risk->survey, mark->peer));
        return;
    }
    add_reason(
        risk, 0,
        "%s is taken to have replaced the target %s; keys that only the latter has are lost.",
        NAME(risk->survey, move->other), NAME(risk->survey, mark->peer));
}

/* The node leaves the shard whose keys it has. */
static void weigh_departure(Risk *risk, NodeId node)
{
    const Survey *survey = risk->survey;
    NodeId primary = survey->nodes[node].primary;
    if (survey->nodes[node].is_primary || keys_of(risk, node) == 0) return;
    if (primary != NODE_NONE && survey->nodes[primary].runs && has_count(risk, primary) &&
        has_count(risk, node) && keys_of(risk, primary) >= keys_of(risk, node))
        return;
    add_reason(risk, keys_of(risk, node), "%s loses %s, of which it may have the only copy.",
               NAME(survey, node), words_keys(risk, node).chars);
}

/* Keys of uncovered slots can be on any primary, and only those that answer can be searched. */
static void weigh_coverage(Risk *risk, const Action *action)
{
    const Survey *survey = risk->survey;
    if (action->kind != ACTION_FIX_COVERAGE) {
        bool may_have_keys = false;
        for (EACH_NODE(node, &survey->members)) may_have_keys |= keys_of(risk, node) > 0;
        if (may_have_keys)
            add_reason(risk, keys_of_slot(risk),
                       "Clients lose any keys that other nodes have in the assigned slots.");
        return;
    }
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].runs && !risk->proposal->planner.brings_back)
            add_reason(risk, keys_of_slot(risk),
                       "Clients lose any keys that only %s has in the assigned slots.",
                       NAME(survey, node));
    }
}

static void weigh_action(Risk *risk, const Remedy *remedy, const Action *action)
{
    bool abandons = remedy->harm == HARM_ABANDON_DATA;
    if (action->kind == ACTION_START) weigh_restart(risk, action->host);
    if (action->kind == ACTION_MIGRATE_KEYS) weigh_move(risk, action);
    if (action_sends(action, "CLUSTER FAILOVER")) weigh_promotion(risk, action->host);
    if (action_sends(action, "CLUSTER RESET") || action_sends(action, "CLUSTER REPLICATE"))
        weigh_departure(risk, action->host);
    if (action->kind == ACTION_FIX_COVERAGE ||
        (!abandons && action_sends(action, "CLUSTER ADDSLOTS")))
        weigh_coverage(risk, action);
    if (abandons && action_sends(action, "CLUSTER SETSLOT"))
        add_reason(risk, keys_of_slot(risk), "Clients lose the keys that have moved already.");
}

/* The certain losses come first, because only some reasons are shown. */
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
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++)
            weigh_action(risk, remedy, &remedy->actions.items[k]);
    }
    for (EACH_NODE(node, &survey->members)) {
        if (plan_reconnects(plan, survey, node))
            weigh_copy(risk, survey->nodes[node].primary, node);
    }
}

/* --- sentences --- */

static void add_sentence(Text *text, bool applies, const char *sentence)
{
    if (applies) text_append(text, "%s%s", text->size > 0 ? " " : "", sentence);
}

static bool has_action(const Plan *plan, ActionKind kind, const char *command)
{
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            if (remedy->actions.items[k].kind == kind &&
                action_sends(&remedy->actions.items[k], command))
                return true;
        }
    }
    return false;
}

static void describe_loss(const Risk *risk, Repair *repair)
{
    const Plan *plan = &risk->proposal->plan;
    Text *loss = &repair->loss;
    if (risk->reason_count > 0) text_append(loss, "This can lose keys.%s", risk->reasons.chars);
    if (risk->reason_count > REASONS_SHOWN)
        text_append(loss, " (And %u more.)", risk->reason_count - REASONS_SHOWN);
    add_sentence(loss, has_action(plan, ACTION_CALL, "CLUSTER FAILOVER"),
                 "Writes that a promoted replica has not received are lost.");
    /* Nothing can check a node before it is back. */
    add_sentence(loss, loss->size == 0 && has_action(plan, ACTION_START, ""),
                 "A replica that returns replaces its keys with those of its primary.");
    add_sentence(loss, loss->size == 0 && has_action(plan, ACTION_HEAL, ""),
                 "The input shows no key at risk.");
    add_sentence(loss, loss->size == 0, "It loses no key without asking first.");
}

static void describe_warnings(const Proposal *proposal, Text *warning)
{
    const Plan *plan = &proposal->plan;
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    add_sentence(warning, proposal->is_partial,
                 "This is only a first step: explain new node lists afterwards.");
    bool may_resume = false;
    for (EACH_NODE(node, &proposal->survey->voters))
        may_resume |= may_be_frozen(proposal->lists, node);
    add_sentence(warning, may_resume && has_action(plan, ACTION_START, ""),
                 "A primary that is only frozen or cut off still has all its keys: resume it, and "
                 "do not restart it.");
    add_sentence(warning, has_action(plan, ACTION_CALL, "CONFIG SET min-replicas-to-write"),
                 "The primary then acknowledges writes that no replica has; raise the setting "
                 "again when it has replicas.");
    add_sentence(warning, plan_has_harm(plan, HARM_TAKEOVER), TAKEOVER_WARNING);
    add_sentence(warning, has_action(plan, ACTION_MIGRATE_KEYS, ""),
                 "A target with an eviction policy evicts keys if it reaches `maxmemory`.");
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

static void set_times(Plan *plan)
{
    SimSpan after = 0;
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            Action *action = &remedy->actions.items[k];
            action->after = after;
            if (action->kind == ACTION_WAIT) after += action->number * SIM_MS;
        }
        if (remedy->harm >= HARM_FORCE) after += PROMOTION_GAP;
    }
}

Repair proposal_describe(Proposal *proposal, uint64_t *keys_at_risk)
{
    Repair repair = {0};
    Risk risk = {
        .proposal = proposal, .survey = proposal->survey, .typical = find_typical(proposal->lists)};
    set_times(&proposal->plan);
    plan_append_title(&proposal->plan, &repair.title);
    plan_write_steps(&proposal->plan, proposal->survey, &repair);
    weigh_plan(&risk);
    describe_loss(&risk, &repair);
    describe_warnings(proposal, &repair.warning);
    text_deinit(&risk.reasons);
    *keys_at_risk = risk.keys;
    return repair;
}
