/* why_defects.c -- This file names the known defects (defects.def) that have led to a cause, or endanger its repair
 * (findings.h).
 *
 * A defect is stated as the origin only if the run has an event for it (defects.h). Node lists have no history, so
 * their state is only called consistent with a defect. */
#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/base/text/scan.h"
#include "sim/config/rule.h"

/* Blames the cause on a server defect, in a sentence that starts with `opening`. Returns that text, to be extended. */
static Text *name_defect(Cause *cause, const char *opening, DefectKind defect)
{
    cause->defect = defect;
    text_append(&cause->defect_text, "%s ", opening);
    defect_append_name(defect, &cause->defect_text);
    text_append(&cause->defect_text, ". ");
    return &cause->defect_text;
}

/* The occurrences of known server defects in a run. They are read from the trace when they are first needed. */
typedef struct History {
    const DiagnosisInput *input;
    bool is_read;
    DefectEvents events;
} History;

/* Attributes the cause to `defect` if that has occurred at the host, in one of `slots` (NULL: any), and is not over. */
static void name_event(History *history, Cause *cause, DefectKind defect, HostId host,
                       const uint64_t *slots)
{
    if (!history->is_read)
        history->events = defect_events_find(history->input->trace, history->input->seq);
    history->is_read = true;
    for (uint32_t i = 0; i < history->events.count && cause->defect == DEFECT_NONE; i++) {
        const DefectEvent *event = &history->events.items[i];
        if (event->defect == defect && event->host == host && !event->is_over &&
            (!slots || bitset_has(slots, event->slot)))
            text_append(name_defect(cause, "This is", defect), "%s", text_chars(&event->text));
    }
}

/* Adds "This is consistent with" and the defect's name to the cause. */
static Text *name_suspect(Cause *cause, DefectKind defect, Release release)
{
    Text *text = name_defect(cause, "This is consistent with", defect);
    if (release.major == 0) text_append(text, "The input does not show the version. ");
    return text;
}

/* Returns whether the release has the defect, or is unknown. */
static bool may_affect(DefectKind defect, Release release)
{
    return release.major == 0 || defect_affects(defect, release);
}

/* Guesses whether the node won a failover: it then has slots, and an epoch of at least the number of primaries. */
static bool may_have_been_promoted(const Survey *survey, NodeId node)
{
    return survey->nodes[node].owned > 0 && survey->nodes[node].epoch >= survey->voters.count;
}

/* --- lost-slot: a primary gives up a slot for a claim with a lower epoch (protocol.md §6.10) --- */

/* Finds the slots without an owner that some node still attributes to `node`; false if there are none. */
static bool list_released(const Survey *survey, NodeId node, uint64_t *slots)
{
    for (EACH_NODE(observer, &survey->members)) {
        SlotsId listed = survey_belief(survey, observer, node)->slots;
        if (listed != survey->nodes[node].slots)
            slots_add(slots, input_slots(survey->input, listed));
    }
    for (uint32_t i = 0; i < SLOT_WORDS; i++) slots[i] &= survey->unowned[i];
    return bitset_count(slots, SLOT_WORDS) > 0;
}

/* Says that the defect lost-slot may explain unowned slots in pasted node lists, if the node seems to have been
 * promoted and has a replica, which may be its former primary. */
static void find_lost_slot_in_lists(const Survey *survey, Cause *cause, NodeId node,
                                    const uint64_t *slots)
{
    Release release = lists_release(survey->input->lists, node);
    if (!may_have_been_promoted(survey, node) || survey->nodes[node].first_replica == NODE_NONE)
        return;
    text_append(
        name_suspect(cause, DEFECT_LOST_SLOT, release),
        "After a reshard and a failover, %s would have given up %s, and deleted the keys "
        "there, when its former primary returned. `CLUSTER DELSLOTS` leaves the same lists.",
        NAME(survey, node), words_slots(slots).chars);
}

/* A pasted release decides rather than its profile, because Redis 7.2 was fixed in a patch release. */
static bool can_lose_slot(const Survey *survey, NodeId node)
{
    Release pasted =
        survey->input->lists ? lists_release(survey->input->lists, node) : (Release){0};
    if (pasted.major > 0) return defect_affects(DEFECT_LOST_SLOT, pasted);
    return !rule_on(&survey_details(survey, node)->rules, RULE_ASSIGNING_CLEARS_BIT);
}

static void find_lost_slot(const Survey *survey, History *history, Cause *cause)
{
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].is_primary || cause->defect != DEFECT_NONE ||
            !can_lose_slot(survey, node))
            continue;
        uint64_t slots[SLOT_WORDS] = {0};
        if (!list_released(survey, node, slots)) continue;
        if (survey->input->lists) find_lost_slot_in_lists(survey, cause, node, slots);
        else name_event(history, cause, DEFECT_LOST_SLOT, survey->nodes[node].host, slots);
        bool may_have_aof = survey->input->lists || survey_details(survey, node)->config.appendonly;
        if (cause->defect != DEFECT_NONE && may_have_aof)
            text_append(&cause->defect_text, " In Redis 7.0, an append-only file keeps those keys "
                                             "until it is rewritten, and a restart loads them.");
    }
}

/* --- fix-deletes-keys: the tool gives an open slot to its target before the keys (protocol.md §9.14) --- */

#define FIX_WARNING "Do not run `--cluster fix`, because of"

/* Warns and returns true if `--cluster fix` could delete keys of an open slot in a run: it gives the slot to the node
 * with the most keys. A target that already has the highest epoch is safe, as it broadcasts no new claim. */
static bool find_unsafe_fix(const Survey *survey, Cause *cause)
{
    if (cause->hosts.count < 2) return false;
    NodeId source = input_host(survey->input, cause->hosts.items[0])->node,
           target = input_host(survey->input, cause->hosts.items[1])->node;
    if (source != survey->owner[cause->slot] || source == NODE_NONE || target == NODE_NONE ||
        !survey->nodes[source].runs || !survey->nodes[target].runs ||
        !rule_on(&survey_details(survey, target)->rules, RULE_EPOCH_BROADCAST))
        return false;
    const OpenSlotState *left = survey_open_slot(survey, source, cause->slot, false),
                        *moved = survey_open_slot(survey, target, cause->slot, true);
    if (!left || !moved || left->keys == 0 || moved->keys < left->keys) return false;
    bool has_highest_epoch =
        survey->nodes[target].epoch >= survey_state(survey, target)->current_epoch;
    for (EACH_NODE(node, &survey->voters))
        has_highest_epoch &= survey->nodes[node].epoch <= survey->nodes[target].epoch;
    if (has_highest_epoch) return false;
    text_append(name_defect(cause, FIX_WARNING, DEFECT_FIX_DELETES_KEYS),
                "It can give the slot to %s first, and %s then deletes its remaining keys.",
                NAME(survey, target), NAME(survey, source));
    return true;
}

/* Returns whether the input shows a release, and only ones that are known to keep the keys. Redis 7.2.4 does not
 * count, because every Valkey reports that as its redis_version. */
static bool has_only_safe_versions(const Twin *twin)
{
    bool has_version = false;
    for (EACH_VIEW(view, twin)) {
        Release release = twin_view_release(view);
        if (release.major == 0) continue;
        bool may_be_valkey = release.product == PRODUCT_REDIS && release.major == 7 &&
                             release.minor == 2 && release.patch == 4;
        if (may_be_valkey || defect_affects(DEFECT_FIX_DELETES_KEYS, release)) return false;
        has_version = true;
    }
    return has_version;
}

void lists_warn_of_fix(Diagnosis *diagnosis, const Twin *twin)
{
    Cause *cause = NULL;
    for (uint32_t i = 0; !cause && i < diagnosis->causes.count; i++) {
        CauseKind kind = diagnosis->causes.items[i].kind;
        if (kind == CAUSE_OPEN_SLOT || kind == CAUSE_IMPORT_BLOCKED)
            cause = &diagnosis->causes.items[i];
    }
    if (!cause || has_only_safe_versions(twin)) return;
    DefectKind origin = cause->defect;
    if (origin != DEFECT_NONE) text_append(&cause->defect_text, " ");
    text_append(name_defect(cause, FIX_WARNING, DEFECT_FIX_DELETES_KEYS),
                "It can delete the keys that have not moved yet.");
    if (origin != DEFECT_NONE) cause->defect = origin;
}

/* --- stale-open-slot: a promoted replica has the mark of a finished migration --- */

/* Detects a node that imports a slot that it owns, or migrates one that it does not own. */
static void find_stale_mark(const Survey *survey, History *history, Cause *cause)
{
    const Lists *lists = survey->input->lists;
    uint64_t slots[SLOT_WORDS] = {0};
    bitset_add(slots, cause->slot);
    for (uint32_t i = 0; i < cause->hosts.count && cause->defect == DEFECT_NONE; i++) {
        HostId host = cause->hosts.items[i];
        NodeId node = input_host(survey->input, host)->node;
        if (node == NODE_NONE ||
            !rule_on(&survey_details(survey, node)->rules, RULE_SETSLOT_REPLICATED) ||
            !survey_open_slot(survey, node, cause->slot, survey->owner[cause->slot] == node))
            continue;
        if (!lists) name_event(history, cause, DEFECT_STALE_OPEN_SLOT, host, slots);
        else if (lists->nodes[node].own && may_have_been_promoted(survey, node))
            text_append(name_suspect(cause, DEFECT_STALE_OPEN_SLOT, lists_release(lists, node)),
                        "%s would have missed the end of this migration as a replica, during a "
                        "full synchronization, or applied a failed SETSLOT.",
                        NAME(survey, node));
    }
}

/* --- sub-replica and stale-role: a replica follows its demoted primary --- */

/* Names the defect that left a replica following another replica. */
static void find_sub_replica(const Survey *survey, History *history, Cause *cause)
{
    const Lists *lists = survey->input->lists;
    HostId host = cause->hosts.items[0];
    NodeId node = input_host(survey->input, host)->node, middle = survey->nodes[node].primary;
    if (middle == NODE_NONE || survey->nodes[middle].primary == NODE_NONE) return;
    if (!lists) {
        name_event(history, cause, DEFECT_SUB_REPLICA, host, NULL);
        name_event(history, cause, DEFECT_STALE_ROLE, host, NULL);
        return;
    }
    NodeId top = survey->nodes[middle].primary;
    Release release = lists_release(lists, node);
    if (!may_affect(DEFECT_SUB_REPLICA, release) || !may_have_been_promoted(survey, top)) return;
    text_append(name_suspect(cause, DEFECT_SUB_REPLICA, release),
                "%s would have heard of the promotion of %s from its old primary first.",
                NAME(survey, node), NAME(survey, top));
}

/* --- unelected-primary: node lists show only a primary without slots --- */

static void find_unelected(const Survey *survey, History *history, Cause *cause)
{
    HostId host = cause->hosts.items[0];
    if (!survey->input->lists && survey->nodes[input_host(survey->input, host)->node].is_primary)
        name_event(history, cause, DEFECT_UNELECTED_PRIMARY, host, NULL);
}

/* --- slot-on-replica --- */

/* Blames a wrong owner on the defect slot-on-replica. Node lists only suggest it: they hide a replica's own epoch. */
static void find_slot_on_replica(const Survey *survey, History *history, Cause *cause)
{
    HostId host = cause->hosts.items[0];
    if (!survey->input->lists) {
        name_event(history, cause, DEFECT_SLOT_ON_REPLICA, host, NULL);
        return;
    }
    Release release = lists_release(survey->input->lists, input_host(survey->input, host)->node);
    if (!may_affect(DEFECT_SLOT_ON_REPLICA, release)) return;
    for (EACH_NODE(replica, &survey->members)) {
        uint64_t slots[SLOT_WORDS];
        if (!defect_list_replica_slots(survey->input, host, replica, slots)) continue;
        text_append(name_suspect(cause, DEFECT_SLOT_ON_REPLICA, release),
                    "The replica %s would then keep %s in that table until a repair. A "
                    "failover can briefly leave the same list.",
                    NAME(survey, replica), words_slots(slots).chars);
        return;
    }
}

/* --- emptied-replica --- */

void defect_add_hidden_cause(Diagnosis *out, const DefectEvent *event, const TraceState *state)
{
    const HostState *host = &state->hosts.items[event->host];
    if (event->defect != DEFECT_EMPTIED_REPLICA || event->is_over || !state_runs_node(host) ||
        host->repl != REPL_CONNECTED || host->repl_primary == NODE_NONE)
        return;
    Cause cause = {.kind = CAUSE_REPLICA_DISCONNECTED};
    array_push(NULL, &cause.hosts, event->host);
    array_push(NULL, &cause.hosts, state->nodes.items[host->repl_primary].host);
    text_append(&cause.brief, "*%s* lacks keys of its shard.", host->name);
    text_append(&cause.text, "%s Force a full synchronization before any failover.",
                text_chars(&cause.brief));
    text_append(name_defect(&cause, "This is", event->defect), "%s", text_chars(&event->text));
    array_push(NULL, &out->causes, cause);
    summarize_lasting_cause(out);
}

/* --- lowered-epoch: no request fails, so it has no cause --- */

void lists_append_lowered_epoch(const Lists *lists, NodeId node, Text *out)
{
    if (!defect_affects(DEFECT_LOWERED_EPOCH, lists_release(lists, node)) ||
        !lists->nodes[node].own)
        return;
    Belief own = lists_own_belief(lists, node);
    if (own.slots == SLOTS_EMPTY || own.epoch >= lists_newest(lists, node)->belief.epoch) return;
    text_append(out, " Unless its own list is older, that is consistent with ");
    defect_append_name(DEFECT_LOWERED_EPOCH, out);
    text_append(out, "; see " DEFECTS_PAGE "#%s.", defect_id(DEFECT_LOWERED_EPOCH));
}

void find_defects(Findings *findings)
{
    const Survey *survey = findings->survey;
    History history = {.input = survey->input};
    bool has_warned = false;
    for (uint32_t i = 0; i < findings->out->causes.count; i++) {
        Cause *cause = &findings->out->causes.items[i];
        if (cause->kind == CAUSE_UNCOVERED_SLOTS) find_lost_slot(survey, &history, cause);
        if (cause->kind == CAUSE_REPLICA_DISCONNECTED) {
            find_sub_replica(survey, &history, cause);
            find_unelected(survey, &history, cause);
        }
        if (cause->kind == CAUSE_REPLICA_OPEN_SLOT)
            text_append(name_defect(cause, "This is consistent with", DEFECT_STALE_OPEN_SLOT),
                        "The replica has missed a SETSLOT, or applied one that failed.");
        if (cause->kind == CAUSE_WRONG_OWNER) find_slot_on_replica(survey, &history, cause);
        if (cause->kind == CAUSE_OPEN_SLOT && survey->input->operations == 0) {
            if (!survey->input->lists && !has_warned) has_warned = find_unsafe_fix(survey, cause);
            find_stale_mark(survey, &history, cause);
        }
    }
    defect_events_deinit(&history.events);
}
