/* why_list_releases.c -- This file decides whether the different releases of a real cluster explain its faults
 * (findings.h; protocol.md §13.7). */
#include "sim/analysis/diagnosis/lists/lists.h"

/* Returns whether either node's own list shows that the other does not answer. */
static bool lack_contact(const Lists *lists, NodeId a, NodeId b)
{
    const NodeList *of_a = lists->nodes[a].own, *of_b = lists->nodes[b].own;
    return (of_a && of_a->entries[b].row && !list_reaches(of_a, b)) ||
           (of_b && of_b->entries[a].row && !list_reaches(of_b, a));
}

/* Returns the nodes of the rarest release line, if each lacks contact with a node of another line and all nodes of
 * one line reach each other. A node that reports its release is known to run, so a crash is not mistaken for this. */
static Nodes find_cut_off(const Lists *lists, const Release *releases, Release *other)
{
    uint32_t fewest = UINT32_MAX;
    Release rarest = {};
    Nodes nodes = {};
    for (NodeId a = 0; a < lists->node_count; a++) {
        uint32_t same = 0;
        for (NodeId b = 0; releases[a].major > 0 && b < lists->node_count; b++) {
            if (!release_same_line(releases[a], releases[b])) continue;
            if (lack_contact(lists, a, b)) return nodes;
            same++;
        }
        if (same == 0 || same >= fewest) continue;
        fewest = same;
        rarest = releases[a];
    }
    for (NodeId a = 0; rarest.major > 0 && a < lists->node_count; a++) {
        for (NodeId b = 0; release_same_line(releases[a], rarest) && b < lists->node_count; b++) {
            if (releases[b].major == 0 || !lack_contact(lists, a, b)) continue;
            array_push(nullptr, &nodes, a);
            *other = releases[b];
            break;
        }
    }
    if (nodes.count < fewest) array_clear(&nodes);
    return nodes;
}

/* Returns the nodes that run Valkey, if another one runs Redis 8 or later. */
static Nodes find_valkey_among_redis_8(const Lists *lists, const Release *releases, Release *other)
{
    Nodes nodes = {};
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (releases[node].product == PRODUCT_VALKEY) array_push(nullptr, &nodes, node);
        else if (releases[node].major >= 8) *other = releases[node];
    }
    if (other->major == 0) array_clear(&nodes);
    return nodes;
}

void find_mixed_releases(Findings *findings)
{
    const Survey *survey = findings->survey;
    const Lists *lists = survey->input->lists;
    size_t size = lists->node_count * sizeof(Release);
    Release *releases = mem_alloc(nullptr, size), other = {};
    for (NodeId node = 0; node < lists->node_count; node++)
        releases[node] = lists_own_release(lists, node);
    const char *effect = "These cannot be in one cluster: Valkey then lists invalid addresses, and "
                         "redirects clients to them.";
    Nodes nodes = find_valkey_among_redis_8(lists, releases, &other);
    if (nodes.count == 0) {
        array_deinit(nullptr, &nodes);
        nodes = find_cut_off(lists, releases, &other);
        effect = "Contact fails only between different releases, so one may drop the cluster bus "
                 "messages of the other. That looks like a partition, but the network may work.";
    }
    bool is_decisive = diagnosis_find_decisive(findings->out, CAUSE_KIND_COUNT) != nullptr;
    if (nodes.count > 0)
        findings_add(findings, CAUSE_MIXED_RELEASES, LASTS | (is_decisive ? DECISIVE : 0), &nodes,
                     "%s %s %s, and other nodes run %s. %s Finish the upgrade, or roll it back.",
                     LIST(survey, &nodes), VERB(&nodes, "runs", "run"),
                     release_title(releases[nodes.items[0]]).chars, release_title(other).chars,
                     effect);
    array_deinit(nullptr, &nodes);
    mem_free(nullptr, releases, size);
}
