/* why_list_members.c -- This file finds the nodes of a real cluster that do not know the other nodes, and the
 * handshakes that keep returning (findings.h). */
#include "sim/analysis/diagnosis/lists/list_problems.h"

#include <string.h>

static void find_lone_node(Findings *findings)
{
    const Survey *survey = findings->survey;
    const Lists *lists = survey->input->lists;
    if (survey->members.count > 1 || survey->outsiders.count > 0 ||
        survey->assigned == SLOT_COUNT || lists->twin->missing_nodes > 0)
        return;
    /* Pasted formats other than CLUSTER NODES and nodes.conf omit failed nodes, so a lone node might have peers. */
    if (lists->merged.rows.count > 0 &&
        (survey->assigned > 0 || twin_has_problem(lists->twin, PROBLEM_NO_CONNECTION)))
        return;
    if (survey_state(survey, survey->witness)->handshakes.count > 0) {
        findings_add(findings, CAUSE_NOT_MET, DECISIVE, NODES(survey->witness),
                     "%s has only handshakes, as in the first moment after `CLUSTER MEET`. If a "
                     "later list still has no other node, check the addresses and the bus ports.",
                     NAME(survey, survey->witness));
        return;
    }
    findings_add(findings, CAUSE_NOT_MET, LASTS | DECISIVE, NODES(survey->witness),
                 "%s knows no other node. If it should join a cluster, add the lists of that "
                 "cluster to the input; an empty node joins with `redis-cli --cluster add-node`. "
                 "If there is no cluster yet, `redis-cli --cluster create` forms one.",
                 NAME(survey, survey->witness));
}

/* Returns whether the table of `node`, an outsider, has owners for the same slots as the diagnosed cluster has. */
static bool lists_same_slots(const Survey *survey, NodeId node)
{
    uint64_t listed[SLOT_WORDS] = {0};
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most NODES_MAX */
    for (NodeId other = 0; other < survey->node_count; other++)
        slots_add(listed, input_slots(survey->input, survey_belief(survey, node, other)->slots));
    for (uint32_t i = 0; i < SLOT_WORDS; i++) {
        if (listed[i] != ~survey->unowned[i]) return false;
    }
    return true;
}

/* Finds the first node outside the cluster (*outsider) that claims slots of a node that it does not know (*rival).
 * Returns false if there is no such pair. */
static bool find_rivals(const Survey *survey, NodeId *outsider, NodeId *rival)
{
    NodeId *owners = mem_alloc(NULL, SLOT_COUNT * sizeof(*owners));
    memcpy(owners, survey->owner, SLOT_COUNT * sizeof(*owners));
    *rival = NODE_NONE;
    for (EACH_NODE(node, &survey->outsiders)) {
        const uint64_t *slots = input_slots(survey->input, survey->nodes[node].slots);
        for (EACH_SLOT(slot, slots)) {
            if (*rival != NODE_NONE) break;
            *outsider = node;
            if (owners[slot] == NODE_NONE) owners[slot] = node;
            else if (!survey_belief(survey, node, owners[slot])->known) *rival = owners[slot];
        }
    }
    mem_free(NULL, owners, SLOT_COUNT * sizeof(*owners));
    return *rival != NODE_NONE;
}

static void add_separate_clusters(Findings *findings, NodeId outsider, NodeId rival)
{
    const Survey *survey = findings->survey;
    const Nodes *outside = &survey->outsiders;
    bool are_alike = true;
    for (EACH_NODE(node, outside)) are_alike = are_alike && lists_same_slots(survey, node);
    Cause *cause = findings_add(
        findings, CAUSE_SEPARATE_CLUSTERS, LASTS, outside,
        "%s %s %s %s%s; the rest of this diagnosis is about the latter.", LIST(survey, outside),
        VERB(outside, "is", "are"), are_alike ? "in another cluster than" : "not in the cluster of",
        NAME(survey, survey->witness), are_alike ? ", with the same slots" : "");
    uint64_t shared[SLOT_WORDS];
    for (uint32_t i = 0; i < SLOT_WORDS; i++)
        shared[i] = input_slots(survey->input, survey->nodes[outsider].slots)[i] &
                    input_slots(survey->input, survey->nodes[rival].slots)[i];
    if (!are_alike)
        text_append(&cause->text, " Some claims overlap: %s and %s both claim %s.",
                    NAME(survey, rival), NAME(survey, outsider), words_slots(shared).chars);
    text_append(&cause->text,
                " Do not join them with `CLUSTER MEET`: for each slot%s, the lower epoch would "
                "lose its keys.",
                are_alike ? "" : " with two claims");
}

/* Detects a node that knows no other node, as after CLUSTER RESET. It answers the pings of the others, but ignores
 * their gossip (protocol.md §4.4). */
static void find_reset(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    for (EACH_NODE(other, &survey->members)) {
        if (other != node && survey_belief(survey, node, other)->known) return;
    }
    if (survey->members.count == 1 || survey->nodes[node].slots != SLOTS_EMPTY) return;
    findings_add(findings, CAUSE_NOT_MET, LASTS | (survey->assigned < SLOT_COUNT ? DECISIVE : 0),
                 NODES(node),
                 "%s knows no other node, as after `CLUSTER RESET`. The others still list it.",
                 NAME(survey, node));
}

/* Reports an owner of slots that knows none of the running nodes, as after a start with an old nodes.conf. Those nodes
 * must list exactly its slots for it, since only then is CLUSTER MEET a safe repair. */
static void find_old_table(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    SlotsId slots = survey->nodes[node].slots;
    bool is_listed = false;
    for (EACH_NODE(other, &survey->members)) {
        if (other == node || !survey->nodes[other].runs) continue;
        if (survey_belief(survey, node, other)->known ||
            survey_belief(survey, other, node)->slots != slots)
            return;
        is_listed = true;
    }
    if (!is_listed || slots == SLOTS_EMPTY) return;
    findings_add(findings, CAUSE_NOT_MET, LASTS | DECISIVE, NODES(node),
                 "%s knows none of the running nodes, as after a start with an old `nodes.conf`. "
                 "They still list it.",
                 NAME(survey, node));
}

void find_unmet_nodes(Findings *findings)
{
    const Survey *survey = findings->survey;
    NodeId outsider = NODE_NONE, rival;
    if (find_rivals(survey, &outsider, &rival)) add_separate_clusters(findings, outsider, rival);
    else findings_add_outsiders(findings);
    find_lone_node(findings);
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].runs || !survey->input->lists->nodes[node].own) continue;
        find_reset(findings, node);
        find_old_table(findings, node);
    }
}

/* --- handshakes that keep returning --- */

/* Returns whether another list has a handshake with the same address under another ID. Each attempt has a new ID, and
 * ends after the node timeout (protocol.md §4.2). Two nodes can make one attempt each, so the list of another node
 * counts only if more than that time lies between the two. */
static bool has_other_attempt(const Survey *survey, const NodeList *list, const TwinRow *attempt)
{
    TwinEndpoint address = twin_endpoint(slice_of(attempt->address));
    uint64_t timeout_ms = survey_timeout(survey, list->reporter) / SIM_MS;
    for (EACH_VIEW(view, survey->input->lists->twin)) {
        if (view == list->view || !address.chars[0]) continue;
        for (EACH_ITEM(TwinRow, row, &view->rows)) {
            if (!(row->flags & FLAG_HANDSHAKE) || strcmp(row->id, attempt->id) == 0 ||
                strcmp(twin_endpoint(slice_of(row->address)).chars, address.chars) != 0)
                continue;
            if (!list->is_anonymous && view->node == list->reporter) return true;
            uint64_t other_ms = lists_newest_time(view),
                     first_ms = span_min(other_ms, list->newest_ms);
            if (first_ms > 0 && span_max(other_ms, list->newest_ms) - first_ms > timeout_ms)
                return true;
        }
    }
    return false;
}

bool has_returning_handshake(const Diagnosis *diagnosis)
{
    for (EACH_CAUSE(cause, diagnosis)) {
        if (cause->kind == CAUSE_STUCK_HANDSHAKE && cause->lasts) return true;
    }
    return false;
}

bool find_returning_handshake(Findings *findings, NodeId node, const HandshakeState *handshake)
{
    const Survey *survey = findings->survey;
    const Lists *lists = survey->input->lists;
    const NodeList *list = lists->nodes[node].own;
    if (!has_other_attempt(survey, list, &list->view->rows.items[handshake->handshake]))
        return false;
    bool is_explained = has_returning_handshake(findings->out);
    Cause *cause =
        findings_add(findings, CAUSE_STUCK_HANDSHAKE, LASTS, NODES(node),
                     "The handshake of %s with %s keeps returning under new IDs.",
                     NAME(survey, node), addr_text(lists_addr(lists, handshake->addr)).chars);
    if (!is_explained)
        text_append(&cause->text,
                    " Usually another node still lists a removed node at that address as failing, "
                    "and gossips about it. Take the ID from that list, and send `CLUSTER FORGET` "
                    "with it to every node within one minute. If no node lists one, stop the "
                    "script or the removed node that keeps sending `MEET`.");
    return true;
}
