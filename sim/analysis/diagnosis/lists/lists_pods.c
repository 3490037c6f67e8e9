/* lists_pods.c -- This file compares a table of Kubernetes pods with the node lists (lists.h).
 *
 * A running pod shows where to look for a node, but not that the node has kept its ID and its data. So the table only
 * corrects addresses, and never makes a node count as running. */
#include "sim/analysis/diagnosis/lists/list_problems.h"
#include "sim/base/text/scan.h"
#include "sim/trace/address.h"
#include "sim/twin/address.h"

#include <string.h>

#define NAME_CHARACTERS SCAN_ALNUM "-"

/* --- which pod runs a node --- */

/* Returns the end of the last occurrence of the whole name in the text, or 0. */
static uint32_t find_name(Slice text, const char *name)
{
    uint32_t found = 0;
    for (uint32_t at = 0, end = 0; at < text.size; at = end + 1) {
        end = scan_over(text, at, NAME_CHARACTERS);
        if (end > at && slice_equal((Slice){text.chars + at, end - at}, slice_of(name)))
            found = end;
    }
    return found;
}

/* Returns the pod that a host name or command line names last, or NULL. The namespace decides between equal names. */
static const TwinPod *pod_named_in(const Twin *twin, const char *chars)
{
    Slice text = slice_of(chars);
    const TwinPod *best = NULL;
    uint32_t best_rank = 0;
    for (EACH_ITEM(TwinPod, pod, &twin->pods)) {
        uint32_t end = find_name(text, pod->name);
        if (end == 0) continue;
        uint32_t rank = 2 * end + (find_name(text, pod->namespace_name) > 0);
        if (rank < best_rank) continue;
        best = rank > best_rank ? pod : NULL;
        best_rank = rank;
    }
    return best;
}

static const TwinPod *find_pod(const Lists *lists, NodeId node)
{
    const NodeList *own = lists->nodes[node].own;
    const TwinPod *pod = pod_named_in(lists->twin, lists->twin->nodes.items[node].host_name);
    if (pod || !own || own->is_anonymous) return pod;
    Slice address = slice_of(own->view->address);
    bool is_local =
        address.size == 0 || scan_starts(address, "127.") || scan_starts(address, "localhost:");
    return pod_named_in(lists->twin, is_local ? text_chars(&own->view->names) : address.chars);
}

/* Returns whether the pods' addresses can be compared with the listed ones. They cannot if nodes announce names, or if
 * a node is reached elsewhere than at its pod, as behind a Service or with an old table. */
static bool are_pods_comparable(const Lists *lists)
{
    for (NodeId node = 0; node < lists->node_count; node++) {
        const TwinPod *pod = find_pod(lists, node);
        if (twin_ip_kind(&lists->twin->nodes.items[node]) == IP_NAME) return false;
        for (EACH_LIST(list, lists)) {
            if (pod && pod->is_running && list->reporter != node && list_reaches(list, node) &&
                strcmp(addr_ip(lists_addr(lists, list->entries[node].belief.addr)).chars,
                       pod->ip.chars) != 0)
                return false;
        }
    }
    return true;
}

void lists_match_pods(Lists *lists)
{
    lists->uses_pods = lists->twin->pods.count > 0 && are_pods_comparable(lists);
    for (NodeId node = 0; lists->uses_pods && node < lists->node_count; node++)
        lists->nodes[node].pod = find_pod(lists, node);
}

/* --- pods that no list names --- */

/* Returns the name of the pod's StatefulSet, such as "cache" for "cache-3". It is empty for any other pod. */
static Slice set_of(const TwinPod *pod)
{
    const char *dash = strrchr(pod->name, '-');
    bool has_ordinal = dash && scan_is_all(slice_of(dash + 1), SCAN_DIGITS);
    return (Slice){pod->name, has_ordinal ? (uint32_t)(dash - pod->name) : 0};
}

static bool are_siblings(const TwinPod *a, const TwinPod *b)
{
    return slice_equal(set_of(a), set_of(b)) && strcmp(a->namespace_name, b->namespace_name) == 0;
}

/* Guesses from its StatefulSet whether a pod that no list names runs one of the nodes. */
static bool may_be_member(const Lists *lists, const TwinPod *pod)
{
    uint32_t matched = 0, siblings = 0;
    bool has_matched_sibling = false;
    for (NodeId node = 0; node < lists->node_count; node++) {
        const TwinPod *known = lists->nodes[node].pod;
        if (!known) continue;
        if (strcmp(known->namespace_name, pod->namespace_name) != 0) return false;
        has_matched_sibling |= are_siblings(known, pod);
        matched++;
    }
    if (set_of(pod).size == 0 || matched == lists->node_count) return false;
    for (EACH_ITEM(TwinPod, other, &lists->twin->pods)) siblings += are_siblings(other, pod);
    return has_matched_sibling || (matched == 0 && siblings == lists->node_count) ||
           scan_has(set_of(pod), "redis") || scan_has(set_of(pod), "valkey");
}

/* --- new addresses --- */

static bool is_at_pod(const Lists *lists, NodeId node, const TwinPod *pod)
{
    AddrId addr = input_host(&lists->input, node)->addr;
    return lists_has_ip(lists, addr) &&
           strcmp(addr_ip(lists_addr(lists, addr)).chars, pod->ip.chars) == 0;
}

static bool runs_node(const Lists *lists, const TwinPod *pod)
{
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (find_pod(lists, node) == pod || is_at_pod(lists, node, pod)) return true;
    }
    return false;
}

/* Unless the input shows which pods run the nodes, any pod of a StatefulSet or with a server's name may run one. */
bool lists_pod_is_unrelated(const Lists *lists, const TwinPod *pod)
{
    bool has_members = false;
    for (EACH_ITEM(TwinPod, member, &lists->twin->pods)) {
        if (!runs_node(lists, member)) continue;
        has_members = true;
        if (are_siblings(member, pod) &&
            (set_of(pod).size > 0 || strcmp(member->name, pod->name) == 0))
            return false;
    }
    Slice name = slice_of(pod->name);
    return has_members ||
           (set_of(pod).size == 0 && !scan_has(name, "redis") && !scan_has(name, "valkey"));
}

bool lists_pod_is_down(const Lists *lists, const TwinPod *pod)
{
    for (EACH_PROBLEM(problem, lists->twin)) {
        TwinNode at = {0};
        if (problem->kind == PROBLEM_NO_CONNECTION &&
            twin_view_address(problem->address.chars, &at) && strcmp(at.ip, pod->ip.chars) == 0)
            return true;
    }
    return !pod->is_running;
}

bool lists_is_new_pod(const Lists *lists, const TwinPod *pod)
{
    bool is_matched = false, is_listed = false;
    if (!lists->uses_pods || lists_pod_is_down(lists, pod)) return false;
    for (NodeId node = 0; node < lists->node_count; node++) {
        bool is_own = lists->nodes[node].pod == pod, is_at = is_at_pod(lists, node, pod);
        if (lists_runs(lists, node) ? is_own || is_at : is_own && is_at) return false;
        is_matched |= is_own;
        is_listed |= is_at;
    }
    return is_matched || (lists->is_isolated && !is_listed && may_be_member(lists, pod));
}

void lists_find_moved_nodes(Lists *lists)
{
    bool has_new_pod = false;
    for (EACH_ITEM(TwinPod, pod, &lists->twin->pods))
        has_new_pod = has_new_pod || lists_is_new_pod(lists, pod);
    for (NodeId node = 0; has_new_pod && node < lists->node_count; node++) {
        ListedNode *listed = &lists->nodes[node];
        bool is_at_some_pod = false;
        if (listed->is_at_prompt) continue;
        for (EACH_ITEM(TwinPod, pod, &lists->twin->pods))
            is_at_some_pod |= is_at_pod(lists, node, pod);
        listed->has_moved = listed->pod ? lists_is_new_pod(lists, listed->pod)
                                        : lists->is_isolated && !is_at_some_pod;
    }
}
