/* repair_stakes.c -- see repair_stakes.h. */
#include "sim/analysis/diagnosis/repair/repair_stakes.h"

#include "sim/analysis/diagnosis/repair/repair_overwrites.h"
#include "sim/analysis/diagnosis/repair/successor.h"

#include <stdlib.h>
#include <string.h>

/* --- the steps that may run without a question --- */

/* Add a row only with a proof that holds while clients write. An append-only file, a node that does not answer and a
 * moment without requests prove nothing. */
static const struct {
    const char *command;
    ActionKind kind;
    Proof proof;
} unasked_steps[] = {
    {"", ACTION_WAIT, PROOF_OF_SERVER},
    {"BGSAVE", ACTION_CALL, PROOF_OF_SERVER},
    {"CLIENT UNPAUSE", ACTION_CALL, PROOF_OF_SERVER},
    {"SCRIPT KILL", ACTION_CALL, PROOF_OF_SERVER},
    {"CLUSTER DELSLOTSRANGE", ACTION_CALL, PROOF_OF_SERVER}, /* only of other nodes' slots */
    {"CONFIG SET maxmemory ", ACTION_CALL, PROOF_HIGHER_LIMIT},
    {"CLUSTER MEET", ACTION_CALL, PROOF_EMPTY_NODE},
    {"CLUSTER REPLICATE", ACTION_CALL, PROOF_EMPTY_NODE},
    {"", ACTION_ADD_REPLICA, PROOF_EMPTY_NODE},
    {"CLUSTER ADDSLOTSRANGE", ACTION_CALL, PROOF_EMPTY_SLOTS},
    {"", ACTION_FIX_COVERAGE, PROOF_EMPTY_SLOTS},
    {"CLUSTER SETSLOT", ACTION_CALL, PROOF_VISIBLE_KEYS},
    {"", ACTION_MIGRATE_KEYS, PROOF_VISIBLE_KEYS},
};

NodeId action_newcomer(const Action *action, const Survey *survey)
{
    for (EACH_NODE(node, &survey->outsiders)) {
        const Member *member = &survey->nodes[node];
        bool takes_part = member->host == action->host ||
                          (member->host == action->other && action_sends(action, "CLUSTER MEET"));
        if (takes_part && member->is_primary && member->slots == SLOTS_EMPTY) return node;
    }
    return NODE_NONE;
}

Proof action_proof(const Action *action, const Survey *survey)
{
    for (size_t i = 0; i < ARRAY_LENGTH(unasked_steps); i++) {
        Proof proof = unasked_steps[i].proof;
        if (action->kind == unasked_steps[i].kind &&
            action_sends(action, unasked_steps[i].command) &&
            action->slot_step != SLOT_STEP_ABANDON &&
            (proof != PROOF_EMPTY_NODE || action_newcomer(action, survey) != NODE_NONE))
            return proof;
    }
    return PROOF_NONE;
}

void action_add_assigned(const Action *action, uint64_t *slots)
{
    static const char command[] = "CLUSTER ADDSLOTSRANGE";
    char *end;
    if (!action_sends(action, command)) return;
    for (const char *at = action->line + strlen(command); *at != '\0'; at = end) {
        uint32_t first = (uint32_t)strtoul(at, &end, 10);
        bitset_add_range(slots, first, (uint32_t)strtoul(end, &end, 10) + 1);
    }
}

/* --- the stakes of all other steps --- */

#define RECONNECTING "Reconnecting ", " can replace newer keys with older ones."
#define ERASING      "This erases the keys of ", ", which may be the only copy."

/* The sentence around the names of the nodes, for a step that is not known to overwrite a particular copy. */
static const struct {
    ActionKind kind;
    const char *command, *before, *after;
} step_stakes[] = {
    {ACTION_START, "", "A restart of ", " loses the writes that are not on its disk."},
    {ACTION_POWER_OFF, "", "Writes that exist only on ", " can be lost."},
    {ACTION_FREE_DISK, "", "Deleting data files of ", " can erase the only copy."},
    {ACTION_THAW, "", RECONNECTING},
    {ACTION_HEAL, "", RECONNECTING},
    {ACTION_FIND_ADDRESS, "", RECONNECTING},
    {ACTION_SET_MASTERAUTH, "", RECONNECTING},
    {ACTION_CALL, "CLUSTER MEET", RECONNECTING},
    {ACTION_CALL, "CONFIG SET cluster-announce-ip", RECONNECTING},
    {ACTION_CALL, "CLUSTER REPLICATE", ERASING},
    {ACTION_CALL, "CLUSTER RESET", ERASING},
    {ACTION_CALL, "CLUSTER FORGET", "This gives up any keys that exist only on ", "."},
    {ACTION_CALL, "CLUSTER SETSLOT", "Clients lose the keys that have moved to or from ", "."},
    {ACTION_CALL, "CLUSTER BUMPEPOCH", "A primary that also claims a slot of ",
     " loses its keys in that slot."},
    {ACTION_CALL, "CONFIG SET min-replicas-to-write", "A failover of ",
     " can then lose acknowledged writes."},
    {ACTION_CALL, "", "Writes that have not reached ", " can be lost."},
};

typedef struct Weighing {
    const Survey *survey;
    Overwrites overwrites;
    Stakes out;
    uint64_t typical; /* the key count assumed for a node whose count the input lacks */
} Weighing;

/* Takes ownership of the sentence, and drops it if it is empty or a repetition. */
static void add_stake(Weighing *weighing, uint64_t keys, Text sentence)
{
    Stakes *stakes = &weighing->out;
    bool is_new = sentence.size > 0;
    for (uint32_t i = 0; is_new && i < stakes->count; i++)
        is_new = strcmp(stakes->items[i].sentence.chars, sentence.chars) != 0;
    if (!is_new) {
        text_deinit(&sentence);
        return;
    }
    uint32_t at = stakes->count;
    array_push(NULL, stakes, (Stake){0});
    for (; at > 0 && stakes->items[at - 1].keys < keys; at--)
        stakes->items[at] = stakes->items[at - 1];
    stakes->items[at] = (Stake){sentence, keys};
}

static void add_about(Weighing *weighing, uint64_t keys, const char *before, const char *names,
                      const char *after)
{
    Text sentence = {0};
    text_append(&sentence, "%s%s%s", before, names, after);
    add_stake(weighing, keys, sentence);
}

static uint64_t keys_of(const Weighing *weighing, NodeId node)
{
    uint64_t keys;
    return shard_copy_keys(weighing->survey, node, &keys) ? keys : weighing->typical;
}

/* This estimate only orders the repairs. Whatever it is, the script asks. */
static uint64_t likely_loss(const Weighing *weighing, CopyComparison copies)
{
    uint64_t erased = keys_of(weighing, copies.erased);
    if (copies.verdict == COPY_ON_DISK)
        return survey_details(weighing->survey, copies.kept)->config.appendonly ? 0 : erased;
    if (copies.verdict == COPY_DISCONNECTED)
        return shard_copy_may_be_frozen(weighing->survey, copies.erased) ? erased : 1;
    if (copies.verdict == COPY_DELETED || copies.verdict == COPY_SMALLER)
        return erased - keys_of(weighing, copies.kept);
    return copies.verdict == COPY_EMPTY ? erased : shard_copy_is_unique(copies);
}

/* Adds the copies that `action` overwrites, or with NULL those of nodes that reconnect. Returns whether any exists. */
static bool weigh_overwrites(Weighing *weighing, const Action *action)
{
    bool has_any = false;
    for (EACH_ITEM(Overwrite, overwrite, &weighing->overwrites)) {
        Text sentence = {0};
        if (overwrite->action != action) continue;
        has_any = true;
        overwrites_append_loss(weighing->survey, overwrite, &sentence);
        add_stake(weighing, likely_loss(weighing, overwrite->copies), sentence);
    }
    return has_any;
}

static void add_subjects(const Survey *survey, const Action *action, uint64_t *hosts)
{
    NodeId operand =
        action_sends(action, "CLUSTER FORGET") ? overwrites_operand(survey, action) : NODE_NONE;
    if (operand != NODE_NONE) bitset_add(hosts, survey->nodes[operand].host);
    else if (action_sends(action, "CLUSTER MEET")) bitset_add(hosts, action->other);
    else if (action->host != HOST_NONE) bitset_add(hosts, action->host);
    for (EACH_ITEM(NetRuleState, rule, &survey->input->state.rules)) {
        if (!action_heals(action, rule)) continue;
        for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) hosts[i] |= rule->from[i] | rule->to[i];
    }
}

/* Adds one sentence for each kind of step of the remedy that has neither a proof nor a copy that it overwrites. */
static void weigh_steps(Weighing *weighing, const Remedy *remedy)
{
    const Survey *survey = weighing->survey;
    uint64_t subjects[ARRAY_LENGTH(step_stakes)][BITSET_WORDS_HOSTS] = {{0}};
    for (EACH_ACTION(action, remedy)) {
        size_t row = 0;
        if (weigh_overwrites(weighing, action) || action_proof(action, survey) != PROOF_NONE)
            continue;
        while (row + 1 < ARRAY_LENGTH(step_stakes) &&
               (step_stakes[row].kind != action->kind ||
                !action_sends(action, step_stakes[row].command)))
            row++;
        add_subjects(survey, action, subjects[row]);
    }
    for (size_t row = 0; row < ARRAY_LENGTH(step_stakes); row++) {
        Hosts hosts = {0};
        for (uint32_t host = 0; host < survey->input->state.hosts.count; host++) {
            if (bitset_has(subjects[row], host)) array_push(NULL, &hosts, (HostId)host);
        }
        if (hosts.count > 0)
            add_about(weighing, remedy->harm == HARM_ABANDON_DATA, step_stakes[row].before,
                      words_hosts(survey, &hosts).chars, step_stakes[row].after);
        array_deinit(NULL, &hosts);
    }
}

static void add_successor_stake(Weighing *weighing, NodeId former, HostId successor)
{
    const Survey *survey = weighing->survey;
    Text sentence = {0};
    text_append(&sentence,
                "%s takes over from %s, and any writes that it has not received are lost.",
                NAME(survey, input_host(survey->input, successor)->node), NAME(survey, former));
    add_stake(weighing, 0, sentence);
}

/* A primary that returns keeps the slots that its successor has not taken over, so that node's keys stay hidden. */
static void weigh_return(Weighing *weighing, const Action *action)
{
    const Survey *survey = weighing->survey;
    uint64_t slots[SLOT_WORDS] = {0};
    NodeId node = input_host(survey->input, action->host)->node;
    HostId successor =
        node == NODE_NONE ? HOST_NONE : successor_find_partial(survey->input, node, slots);
    if (successor == HOST_NONE) return;
    Text sentence = {0};
    text_append(&sentence, "If %s restarts without its keys, clients lose those that %s has in %s.",
                NAME(survey, node), NAME(survey, input_host(survey->input, successor)->node),
                words_slots(slots).chars);
    add_stake(weighing, bitset_count(slots, SLOT_WORDS), sentence);
}

/* `started` has the hosts that earlier steps of the plan have brought back. */
static void weigh_former_targets(Weighing *weighing, const Action *action, const uint64_t *started)
{
    const Survey *survey = weighing->survey;
    NodeId target = input_host(survey->input, action->other)->node;
    for (EACH_NODE(former, &survey->members)) {
        if (target == NODE_NONE || bitset_has(started, survey->nodes[former].host) ||
            !successor_may_be_deposed(survey, target, former))
            continue;
        Text sentence = {0};
        text_append(
            &sentence,
            "If %s returns afterwards, it can replace all keys of %s with its own, so bring "
            "it back first, or delete its nodes.conf.",
            NAME(survey, former), NAME(survey, target));
        add_stake(weighing, keys_of(weighing, target), sentence);
    }
}

/* A proof examines only the primaries that answer. This adds the keys that other nodes may have in the slots. */
static void weigh_unsearched(Weighing *weighing, const Plan *plan, const Action *action)
{
    const Survey *survey = weighing->survey;
    uint64_t slots[SLOT_WORDS] = {0};
    Proof proof = action_proof(action, survey);
    NodeId owner = proof == PROOF_VISIBLE_KEYS ? survey->newest[action->number] : NODE_NONE;
    const OpenSlotState *mark =
        owner == NODE_NONE ? NULL
                           : survey_open_slot(survey, owner, (uint16_t)action->number, false);
    bool is_down = mark && mark->peer < survey->node_count && !survey->nodes[mark->peer].runs;
    HostId successor = HOST_NONE;
    if (is_down) {
        bitset_add(slots, action->number);
        successor = successor_find(survey->input, mark->peer, slots, survey->nodes[owner].host);
    }
    if (successor != HOST_NONE) add_successor_stake(weighing, mark->peer, successor);
    else if (is_down)
        add_about(weighing, 0, "Clients lose any moved keys that only the target ",
                  NAME(survey, mark->peer), " has.");
    if (proof != PROOF_EMPTY_SLOTS) return;
    action_add_assigned(action, slots);
    owner = NODE_NONE;
    for (EACH_SLOT(slot, slots)) {
        if (survey->owner[slot] == owner) continue;
        owner = survey->owner[slot];
        if (action->is_for_successor && owner == action->former)
            add_successor_stake(weighing, action->former, action->host);
        else if (owner != NODE_NONE && !survey->nodes[owner].runs)
            add_about(weighing, 1 + keys_of(weighing, owner), "Clients lose all keys of ",
                      NAME(survey, owner), ", also those on any disk.");
    }
    Text sentence = {0};
    if (survey->assigned < SLOT_COUNT) overwrites_append_unsearched(plan, survey, &sentence);
    add_stake(weighing, 1, sentence);
}

Stakes stakes_of_plan(const Plan *plan, const Survey *survey)
{
    Weighing weighing = {.survey = survey, .overwrites = overwrites_of_plan(plan, survey)};
    uint64_t keys, started[BITSET_WORDS_HOSTS] = {0};
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most NODES_MAX */
    for (NodeId node = 0; node < survey->node_count; node++) {
        if (shard_copy_keys(survey, node, &keys) && keys > weighing.typical)
            weighing.typical = keys;
    }
    if (weighing.typical == 0) weighing.typical = SLOT_COUNT;
    weigh_overwrites(&weighing, NULL);
    for (EACH_REMEDY(remedy, plan)) {
        for (EACH_ACTION(action, remedy)) {
            if (action_brings_back(action)) bitset_add(started, action->host);
            if (action->kind == ACTION_START) weigh_return(&weighing, action);
            if (action->kind == ACTION_MIGRATE_KEYS)
                weigh_former_targets(&weighing, action, started);
            weigh_unsearched(&weighing, plan, action);
        }
        weigh_steps(&weighing, remedy);
    }
    array_deinit(NULL, &weighing.overwrites);
    return weighing.out;
}

void stakes_append(const Stakes *stakes, uint32_t shown, Text *out)
{
    if (stakes->count > 0) text_append(out, "This can lose keys.");
    for (uint32_t i = 0; i < stakes->count && i < shown; i++)
        text_append(out, " %s", stakes->items[i].sentence.chars);
    if (stakes->count > shown)
        text_append(out, " The script lists %u more risk%s.", stakes->count - shown,
                    stakes->count - shown == 1 ? "" : "s");
}

void stakes_deinit(Stakes *stakes)
{
    for (uint32_t i = 0; i < stakes->count; i++) text_deinit(&stakes->items[i].sentence);
    array_deinit(NULL, stakes);
}
