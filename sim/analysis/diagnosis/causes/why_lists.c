/* why_lists.c -- This file finds the causes that are specific to a real cluster, whose node lists show only symptoms
 * (findings.h, lists.h). */
#include "sim/analysis/diagnosis/lists/list_problems.h"

/* --- nodes that do not answer --- */

typedef enum Symptom {
    SYMPTOM_FLAGGED, /* the node is flagged as failing, and the input has no link states that would say more */
    SYMPTOM_OMITTED,
    SYMPTOM_CLOSED,
    SYMPTOM_SILENT,
    SYMPTOM_COUNT
} Symptom;

/* Returns how the node lists show a node that does not answer. A link to a crashed process is `connected` for a moment
 * in each attempt to reconnect, so one list with `disconnected` is enough for SYMPTOM_CLOSED. */
static Symptom symptom_of(const Lists *lists, NodeId node)
{
    if (lists->twin->nodes.items[node].is_omitted) return SYMPTOM_OMITTED;
    for (EACH_LIST(list, lists)) {
        if (!list_has_links(list)) return SYMPTOM_FLAGGED;
        if (list->entries[node].contact == CONTACT_CLOSED) return SYMPTOM_CLOSED;
    }
    return SYMPTOM_SILENT;
}

static uint16_t verdict_of(const Lists *lists, NodeId node)
{
    uint16_t flags = lists_flags(lists, node);
    return flags & FLAG_FAIL ? FLAG_FAIL : flags & FLAG_PFAIL;
}

static void add_unreachable(Findings *findings, const Nodes *nodes, unsigned weight,
                            uint16_t verdict, Symptom symptom)
{
    static const char *const meanings[SYMPTOM_COUNT] = {
        [SYMPTOM_FLAGGED] = "A crash, a frozen process and a partition all look like this.",
        [SYMPTOM_OMITTED] = "The slots that it calls not covered are taken to belong to the "
                            "primaries that it omits; it does not show which slots each one has.",
        [SYMPTOM_CLOSED] = "Connections fail, as after a crash; a firewall, a wrong address or a "
                           "partition can look the same.",
        [SYMPTOM_SILENT] =
            "The link is open or opening, as with a frozen process, a machine that is "
            "off, or a partition; a crash can look the same."};
    const Lists *lists = findings->survey->input->lists;
    const char *meaning = meanings[symptom];
    if (lists->is_isolated && !lists->uses_pods && lists_doubt_silence(lists))
        meaning = "No list reaches any peer, so the peers may be running: at new addresses, as "
                  "after a restart of all pods, or behind a partition.";
    const char *flag = symptom == SYMPTOM_OMITTED ? "omitted by `--cluster check`"
                       : verdict == FLAG_FAIL     ? "marked `fail`"
                       : verdict == FLAG_PFAIL    ? "only suspected (`fail?`)"
                                                  : "not suspected yet";
    findings_add(findings, CAUSE_UNREACHABLE, weight, nodes, "%s %s %s. %s",
                 LIST(findings->survey, nodes),
                 VERB(nodes, "does not answer and is", "do not answer and are"), flag, meaning);
}

static void find_unreachable(Findings *findings, const uint64_t *needed, uint16_t verdict,
                             Symptom symptom)
{
    const Survey *survey = findings->survey;
    const Lists *lists = survey->input->lists;
    Nodes nodes = {0};
    unsigned weight = LASTS;
    for (EACH_NODE(node, &survey->members)) {
        if (survey->nodes[node].runs || lists->nodes[node].is_replaced ||
            lists->nodes[node].has_moved || verdict_of(lists, node) != verdict ||
            symptom_of(lists, node) != symptom)
            continue;
        array_push(NULL, &nodes, node);
        if (bitset_has(needed, node)) weight |= DECISIVE;
    }
    if (nodes.count > 0) add_unreachable(findings, &nodes, weight, verdict, symptom);
    array_deinit(NULL, &nodes);
}

static void find_moved_nodes(Findings *findings, const uint64_t *needed)
{
    const Survey *survey = findings->survey;
    Nodes nodes = {0};
    unsigned weight = LASTS;
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->input->lists->nodes[node].has_moved) continue;
        array_push(NULL, &nodes, node);
        if (bitset_has(needed, node)) weight |= DECISIVE;
    }
    if (nodes.count > 0)
        findings_add(
            findings, CAUSE_STALE_ADDRESSES, weight, &nodes,
            "The cluster still tries %s, but the table of pods shows %s.", LIST(survey, &nodes),
            VERB(&nodes, "a running pod at a new address", "running pods at new addresses"));
    array_deinit(NULL, &nodes);
}

void find_silent_nodes(Findings *findings, const uint64_t *needed)
{
    static const uint16_t verdicts[] = {FLAG_FAIL, FLAG_PFAIL, 0};
    const Survey *survey = findings->survey;
    find_moved_nodes(findings, needed);
    for (size_t i = 0; i < ARRAY_LENGTH(verdicts); i++) {
        for (Symptom symptom = 0; symptom < SYMPTOM_COUNT; symptom++)
            find_unreachable(findings, needed, verdicts[i], symptom);
    }
    for (EACH_NODE(node, &survey->members)) {
        const ListedNode *listed = &survey->input->lists->nodes[node];
        if (!listed->is_replaced || listed->has_moved) continue;
        findings_add(findings, CAUSE_NEW_IDENTITY,
                     LASTS | (bitset_has(needed, node) ? DECISIVE : 0), NODES(node),
                     "Another node ID answers at the address of %s, as after `CLUSTER RESET HARD`, "
                     "the loss of `nodes.conf`, or the reuse of an IP. The old ID is still listed.",
                     NAME(survey, node));
    }
}

bool find_unreached_owners(Findings *findings, const uint64_t *slots)
{
    const Lists *lists = findings->survey->input->lists;
    if (lists->merged.rows.count == 0 || !twin_has_problem(lists->twin, PROBLEM_NO_CONNECTION))
        return false;
    findings->is_uncertain = true;
    findings_add(findings, CAUSE_UNREACHABLE, LASTS | DECISIVE, NULL,
                 "No node that was reached owns %s. The input omits the nodes that were not "
                 "reached, which probably include the owners.",
                 words_slots(slots).chars);
    return true;
}

/* --- replication and owners --- */

static void find_broken_replica(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    NodeId primary = survey->nodes[node].primary;
    if (!(survey_belief(survey, node, node)->flags & FLAG_REPLICA)) return;
    if (primary == NODE_NONE) {
        findings_add(findings, CAUSE_REPLICA_DISCONNECTED, LASTS, NODES(node),
                     "%s is a replica, but no list names its primary.", NAME(survey, node));
    } else if (!survey->nodes[primary].is_primary) {
        findings_add_sub_replica(findings, node);
    } else if (survey_state(survey, node)->repl == REPL_CONNECTED &&
               survey_sync_problem(survey, node, primary) == SYNC_WORKS &&
               lists_field_is(survey->input->lists, node, "master_link_status", "down")) {
        findings_add(
            findings, CAUSE_REPLICA_DISCONNECTED, LASTS, NODES(node, primary),
            "%s reports that its link to its primary %s is down. Its log gives the reason, "
            "such as a wrong `masterauth`.",
            NAME(survey, node), NAME(survey, primary));
    }
}

/* Finds the slots for which the table of `node` has a wrong owner, with an epoch not lower than that of the real owner
 * (protocol.md §6.10). Returns false if there are none. */
static bool list_wrong_owners(const Survey *survey, NodeId node, uint64_t *slots)
{
    bool has_any = false;
    for (EACH_NODE(listed, &survey->members)) {
        const Belief *belief = survey_belief(survey, node, listed);
        if (listed == node || belief->slots == survey->nodes[listed].slots) continue;
        const uint64_t *attributed = input_slots(survey->input, belief->slots);
        for (EACH_SLOT(slot, attributed)) {
            NodeId owner = survey->newest[slot];
            if (owner == NODE_NONE || owner == listed || survey->nodes[owner].epoch > belief->epoch)
                continue;
            bitset_add(slots, slot);
            has_any = true;
        }
    }
    return has_any;
}

static void find_wrong_owners(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    uint64_t slots[SLOT_WORDS] = {0};
    if (!list_wrong_owners(survey, node, slots)) return;
    findings->is_uncertain |= !findings->has_obstacle;
    /* A replica refuses SETSLOT, and in Valkey also DELSLOTS. */
    Release release = lists_release(survey->input->lists, node);
    const char *remedy = "send `CLUSTER BUMPEPOCH` to the owner";
    if (survey->nodes[node].is_primary)
        remedy = "name the owner there with `CLUSTER SETSLOT ... NODE`";
    else if (release.major > 0 && release.product == PRODUCT_REDIS)
        remedy = "remove the entry there with `CLUSTER DELSLOTS`";
    findings_add(findings, CAUSE_WRONG_OWNER, PASSES, NODES(node),
                 "%s redirects %s to a node that does not claim %s. The next heartbeats of that "
                 "node and of the owner should correct that. If new lists still show it, %s.",
                 NAME(survey, node), words_slots(slots).chars,
                 bitset_count(slots, SLOT_WORDS) == 1 ? "it" : "them", remedy);
}

static void find_lone_marks(Findings *findings)
{
    for (EACH_ITEM(OpenSlotState, mark, &findings->survey->input->lists->lone_marks)) {
        Cause *cause = findings_add(
            findings, CAUSE_OPEN_SLOT, LASTS, NODES(mark->peer),
            "Slot %u is open: %s %s it, and the input does not name the other node.", mark->slot,
            NAME(findings->survey, mark->peer), mark->importing ? "imports" : "migrates");
        cause->slot = mark->slot;
    }
}

/* --- certainty --- */

/* Returns whether the outcome depends on a failover that may still happen. Node lists cannot show whether a majority
 * will agree on FAIL, or whether an election is under way. */
static bool depends_on_failover(const Survey *survey, NodeId primary)
{
    const Lists *lists = survey->input->lists;
    if (survey->nodes[primary].successor != NODE_NONE) return true;
    uint64_t settled_ms = 2 * survey_timeout(survey, primary) / SIM_MS + 2000;
    for (EACH_REPLICA(replica, survey, primary)) {
        if (survey->nodes[replica].bars == BAR_UNSEEN &&
            lists->nodes[primary].silent_ms < settled_ms)
            return true;
    }
    return false;
}

static void find_uncertainty(Findings *findings)
{
    const Survey *survey = findings->survey;
    bool is_open = false, is_stuck = false, has_gap = survey->assigned < SLOT_COUNT;
    for (EACH_NODE(primary, &survey->voters)) {
        if (!survey->nodes[primary].is_lost) continue;
        if (depends_on_failover(survey, primary)) is_open = true;
        else is_stuck = true;
    }
    findings->is_uncertain |= is_open && !is_stuck && !has_gap;
    /* The outlook is uncertain if the uncovered slots may belong to nodes whose handshakes have not finished. */
    findings->is_uncertain |= has_gap && !is_stuck &&
                              diagnosis_has(findings->out, CAUSE_STUCK_HANDSHAKE) &&
                              !lists_are_complete(survey);
}

/* Reports the nodes whose CLUSTER INFO says cluster_state:fail although their node list implies ok. If a lasting outage
 * has been found, reports nothing: CLUSTER INFO was then probably collected later, when the outage had spread. */
static void find_contradiction(Findings *findings)
{
    const Survey *survey = findings->survey;
    Nodes nodes = {0};
    for (EACH_NODE(node, &survey->members)) {
        if (survey->input->lists->nodes[node].contradicts_table) array_push(NULL, &nodes, node);
    }
    if (nodes.count > 0 && !findings->has_obstacle) {
        findings->is_uncertain = true;
        findings_add(findings, CAUSE_CONTRADICTION, DECISIVE, &nodes,
                     "%s %s `cluster_state:fail`, but the node list implies `ok`: the two outputs "
                     "contradict each other, or were taken at different times. Run `CLUSTER INFO` "
                     "and `CLUSTER NODES` there again, together. A primary also reports `fail` for "
                     "up to 5 s after a start or a partition.",
                     LIST(survey, &nodes), VERB(&nodes, "reports", "report"));
    }
    array_deinit(NULL, &nodes);
}

void find_list_causes(Findings *findings)
{
    const Survey *survey = findings->survey;
    if (survey->witness == NODE_NONE) return;
    find_unmet_nodes(findings);
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].runs) continue;
        find_broken_replica(findings, node);
        find_missing_replicas(findings, node);
        if (survey->input->lists->nodes[node].own) find_wrong_owners(findings, node);
    }
    find_lone_marks(findings);
    find_list_migrations(findings);
    find_uncertainty(findings);
    find_contradiction(findings);
    find_mixed_releases(findings);
}

void find_unexplained_disagreement(Findings *findings)
{
    if (findings->out->causes.count > 0 ||
        findings->survey->input->lists->out->disagreements.count == 0)
        return;
    findings->is_uncertain = true;
    findings_add(findings, CAUSE_CONVERGING, PASSES, NULL,
                 "The lists disagree. Gossip settles such differences within a node timeout, so "
                 "take the lists again.");
}
