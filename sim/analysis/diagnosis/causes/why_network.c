/* why_network.c -- This file finds the causes in the network: partitions, bad links, firewalls and addresses. */
#include "sim/analysis/diagnosis/causes/findings.h"

#include "sim/base/text/duration.h"

#include <string.h>

#define SEVERE_LOSS_PPM 100000 /* from this packet loss on, delays can exceed a node timeout */

/* Returns the nodes of the cluster that are on the hosts in the bit set. The caller frees the list. */
static Nodes members_among(const Survey *survey, const uint64_t *hosts)
{
    Nodes nodes = {0};
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].is_replaced && bitset_has(hosts, survey->nodes[node].host))
            array_push(NULL, &nodes, node);
    }
    return nodes;
}

/* Returns whether requests for the node's slots fail, or will, because a client cannot reach the node. */
static bool is_unserved(const Survey *survey, NodeId node)
{
    const Member *member = &survey->nodes[node];
    if (!member->will_serve) return false;
    SlotsId slots = survey_future_slots(survey, node);
    uint32_t first = bitset_next(input_slots(survey->input, slots), SLOT_COUNT, 0);
    return first < SLOT_COUNT && !bitset_has(survey->future.readable, first);
}

/* --- cuts --- */

static bool is_cut_from_witness(const Survey *survey, NodeId node)
{
    return survey->nodes[node].runs && !survey_is_on_main_side(survey, node) &&
           matrix_has(&survey->cut, survey->nodes[node].host, survey->nodes[survey->witness].host);
}

static void find_minority(Findings *findings)
{
    const Survey *survey = findings->survey;
    uint64_t sides[BITSET_WORDS(NODES_MAX)] = {0};
    Nodes nodes = {0};
    bool has_primary = false, serves = false, will_serve = false;
    for (EACH_NODE(node, &survey->members)) {
        if (is_cut_from_witness(survey, node)) bitset_add(sides, survey->nodes[node].side);
    }
    for (int has_slots = 1; has_slots >= 0; has_slots--) {
        for (EACH_NODE(node, &survey->members)) {
            const Member *member = &survey->nodes[node];
            if (!member->runs || !bitset_has(sides, member->side)) continue;
            if ((member->slots != SLOTS_EMPTY) != has_slots) continue;
            array_push(NULL, &nodes, node);
            has_primary |= has_slots;
            serves |= has_slots && survey_state(survey, node)->state == STATE_OK;
            will_serve |= member->will_serve;
        }
    }
    const char *result = "";
    if (will_serve) result = " Both sides count a majority, so both serve.";
    else if (serves) result = " Without a majority, a primary stops after the node timeout.";
    else if (has_primary) result = " Without a majority, a primary refuses requests.";
    if (nodes.count > 0) {
        findings_add(findings, CAUSE_MINORITY_SIDE, LASTS | findings_weight(findings, &nodes),
                     &nodes, "A partition cuts %s off from the other nodes.%s",
                     LIST(survey, &nodes), result);
    }
    array_deinit(NULL, &nodes);
}

/* Removes from `nodes` those that do not run, or that a partition separates from all nodes of `others`. */
static void keep_connected(const Survey *survey, Nodes *nodes, const Nodes *others)
{
    uint64_t sides[BITSET_WORDS(NODES_MAX)] = {0};
    uint32_t kept = 0;
    for (EACH_NODE(other, others)) {
        if (survey->nodes[other].runs) bitset_add(sides, survey->nodes[other].side);
    }
    for (EACH_NODE(node, nodes)) {
        if (survey->nodes[node].runs && bitset_has(sides, survey->nodes[node].side))
            nodes->items[kept++] = node;
    }
    nodes->count = kept;
}

/* Reports a one-way network cut, or a cut between nodes that other nodes both reach. Partitions are left out. */
static void find_cut(Findings *findings, const NetRuleState *rule)
{
    const Survey *survey = findings->survey;
    Nodes from = members_among(survey, rule->from), to = members_among(survey, rule->to),
          both = {0};
    if (!rule->oneway) {
        keep_connected(survey, &from, &to);
        keep_connected(survey, &to, &from);
    }
    for (EACH_NODE(node, &from)) array_push(NULL, &both, node);
    for (EACH_NODE(node, &to)) array_push(NULL, &both, node);
    unsigned weight = LASTS | findings_weight(findings, from.count <= to.count ? &from : &to);
    if (from.count == to.count) weight |= findings_weight(findings, &to);
    if (from.count > 0 && to.count > 0 && rule->oneway) {
        findings_add(findings, CAUSE_ONE_WAY_CUT, weight, &both,
                     "Packets from %s to %s are dropped. A connection needs both directions.",
                     LIST(survey, &from), LIST(survey, &to));
    } else if (from.count > 0 && to.count > 0) {
        findings_add(findings, CAUSE_LINK_CUT, weight, &both,
                     "%s cannot reach %s, although other nodes reach both.", LIST(survey, &from),
                     LIST(survey, &to));
    }
    array_deinit(NULL, &from);
    array_deinit(NULL, &to);
    array_deinit(NULL, &both);
}

static void find_degraded(Findings *findings, const NetRuleState *rule)
{
    const Survey *survey = findings->survey;
    Nodes from = members_among(survey, rule->from), to = members_among(survey, rule->to);
    const Nodes *end = to.count == 0 || (from.count > 0 && from.count <= to.count) ? &from : &to;
    SimSpan delay = rule->latency + rule->jitter;
    if (end->count > 0) {
        findings->is_uncertain |=
            rule->loss_ppm >= SEVERE_LOSS_PPM || delay >= survey_timeout(survey, end->items[0]) / 4;
        if (rule->loss_ppm > 0) {
            findings_add(findings, CAUSE_DEGRADED_LINK, LASTS, end,
                         "Links of %s lose %u%% of their packets, which delays messages.",
                         LIST(survey, end), (rule->loss_ppm + 9999) / 10000);
        } else if (delay > 0) {
            findings_add(findings, CAUSE_DEGRADED_LINK, LASTS, end,
                         "Links of %s add up to %s of latency.", LIST(survey, end),
                         duration_text(delay, DURATION_EXACT).chars);
        } else if (rule->bytes_per_s > 0) {
            findings_add(findings, CAUSE_DEGRADED_LINK, LASTS, end,
                         "Links of %s have a limited bandwidth.", LIST(survey, end));
        }
    }
    array_deinit(NULL, &from);
    array_deinit(NULL, &to);
}

/* Reports the nodes that a client needs and cannot reach. Nodes that are cut off from the majority anyway are left out,
 * unless requests for their slots fail. */
static void find_cut_client(Findings *findings, HostId client)
{
    const Survey *survey = findings->survey;
    bool reads_replicas = bitset_has(survey->input->replica_readers, client), is_felt = false;
    Nodes nodes = {0};
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        bool is_used = survey_is_on_main_side(survey, node) || is_unserved(survey, node);
        if (!is_used || !matrix_has(&survey->cut, client, member->host)) continue;
        array_push(NULL, &nodes, node);
        is_felt |= is_unserved(survey, node);
        findings->misses_replica |= reads_replicas && !member->is_primary;
        is_felt |= reads_replicas && !member->is_primary;
    }
    if (nodes.count > 0) {
        bool is_replica =
            reads_replicas && !survey->nodes[nodes.items[0]].is_primary && nodes.count == 1;
        Cause *cause =
            findings_add(findings, CAUSE_CLIENT_CUT_OFF, LASTS | (is_felt ? DECISIVE : 0), &nodes,
                         "The client %s cannot reach %s%s.", words_host(survey, client).chars,
                         LIST(survey, &nodes), is_replica ? ", a replica from which it reads" : "");
        array_push(NULL, &cause->hosts, client);
    }
    array_deinit(NULL, &nodes);
}

/* --- firewalls --- */

static void find_firewall(Findings *findings, const NetRuleState *rule)
{
    const Survey *survey = findings->survey;
    Nodes nodes = members_among(survey, rule->to);
    Hosts from = {0};
    Text whom = {0};
    for (uint32_t host = 0; !rule_is_for_all(rule) && host < survey->input->state.hosts.count;
         host++) {
        if (bitset_has(rule->from, host)) array_push(NULL, &from, (HostId)host);
    }
    if (from.count > 0) text_append(&whom, " for %s", words_hosts(survey, &from).chars);
    unsigned weight = LASTS | findings_weight(findings, &nodes);
    const char *what = rule->only_new ? "new connections to " : "";
    for (EACH_NODE(node, &nodes)) {
        if (rule->port == PORT_CLIENTS && is_unserved(survey, node)) weight |= DECISIVE;
    }
    if (nodes.count > 0 && survey->input->lists) {
        findings_add(findings, CAUSE_BUS_PORT_CLOSED, weight, &nodes,
                     "The bus port of %s is unreachable%s, but connections in the other direction "
                     "work. A firewall blocks the port, or the announced address is wrong.",
                     LIST(survey, &nodes), text_chars(&whom));
    } else if (nodes.count > 0) {
        bool is_bus = rule->port == PORT_BUS;
        findings_add(findings, is_bus ? CAUSE_BUS_PORT_CLOSED : CAUSE_CLIENT_PORT_CLOSED, weight,
                     &nodes, "A firewall blocks %sthe %s port of %s%s. %s that port.", what,
                     is_bus ? "bus" : "client", LIST(survey, &nodes), text_chars(&whom),
                     is_bus ? "Pings and votes arrive through" : "Clients and replicas use");
    }
    array_deinit(NULL, &nodes);
    array_deinit(NULL, &from);
    text_deinit(&whom);
}

/* --- addresses --- */

static bool announces_wrongly(const Survey *survey, NodeId node, ServerPort port)
{
    const TraceState *state = &survey->input->state;
    HostId host = survey->nodes[node].host;
    for (uint32_t other = 0; other < state->hosts.count; other++) {
        bool is_client = state->hosts.items[other].status == PROCESS_NEVER;
        NodeId peer = state->hosts.items[other].node;
        bool is_peer = peer < survey->node_count && survey->nodes[peer].is_member && other != host;
        if (!is_peer && !(is_client && port == PORT_CLIENTS)) continue;
        if (!survey_finds_announced(survey, (HostId)other, host, port)) return true;
        if (is_peer && survey->input->published.count == 0) return false;
    }
    return false;
}

/* Returns whether another node could connect to `node`, but has its old address and will not learn the new one. */
static bool is_not_found(const Survey *survey, NodeId node)
{
    HostId host = survey->nodes[node].host;
    for (EACH_NODE(other, &survey->members)) {
        const Member *member = &survey->nodes[other];
        if (other == node || !member->runs || matrix_has(&survey->links, other, node)) continue;
        const Belief *belief = survey_belief(survey, other, node);
        if (belief->known && survey_can_connect(survey, member->host, host, PORT_BUS) &&
            survey_route(survey, member->host, belief->addr, PORT_BUS) != host)
            return true;
    }
    return false;
}

static bool has_old_own_address(const Survey *survey, NodeId node)
{
    AddrId own = survey_belief(survey, node, node)->addr;
    const AddrState *addr = &survey->input->state.addrs.items[own];
    return addr->ip != 0 && !addr_same_ip(addr, &survey_details(survey, node)->announced);
}

static void find_addresses(Findings *findings)
{
    const Survey *survey = findings->survey;
    Nodes moved = {0}, outdated = {0};
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].runs || !survey->nodes[node].has_process) continue;
        const AddrState *announced = &survey_details(survey, node)->announced;
        unsigned weight =
            LASTS | (is_unserved(survey, node) ? DECISIVE : findings_weight(findings, NODES(node)));
        findings->out->has_misleading_owner |= survey->nodes[node].slots != SLOTS_EMPTY &&
                                               survey_state(survey, node)->state == STATE_OK &&
                                               has_old_own_address(survey, node);
        if (announces_wrongly(survey, node, PORT_CLIENTS)) {
            findings_add(findings, CAUSE_WRONG_ADDRESS, weight, NODES(node),
                         "%s announces the address %s, at which clients cannot reach it.",
                         NAME(survey, node), addr_text(announced).chars);
        } else if (announces_wrongly(survey, node, PORT_BUS)) {
            findings_add(findings, CAUSE_WRONG_ADDRESS, weight, NODES(node),
                         "%s announces the bus port %u, at which the other nodes cannot reach it.",
                         NAME(survey, node), announced->bus_port);
        } else if (is_not_found(survey, node)) {
            array_push(NULL, &moved, node);
        } else if (has_old_own_address(survey, node)) {
            array_push(NULL, &outdated, node);
        }
    }
    if (moved.count > 1 && moved.count == survey->members.count) {
        findings_add(findings, CAUSE_STALE_ADDRESSES, LASTS | findings_weight(findings, &moved),
                     &moved,
                     "All nodes have new addresses. Each still tries the old ones from its "
                     "`nodes.conf`.");
    } else if (moved.count > 0) {
        findings_add(findings, CAUSE_STALE_ADDRESSES, LASTS | findings_weight(findings, &moved),
                     &moved, "%s %s. The other nodes still try the old %s from their `nodes.conf`.",
                     LIST(survey, &moved), VERB(&moved, "has a new address", "have new addresses"),
                     VERB(&moved, "one", "ones"));
    }
    if (outdated.count > 0) {
        findings_add(findings, CAUSE_OLD_OWN_ADDRESS, LASTS, &outdated,
                     "%s still %s old address to clients, until another node sends `CLUSTER MEET`.",
                     LIST(survey, &outdated), VERB(&outdated, "reports its", "report their"));
    }
    array_deinit(NULL, &moved);
    array_deinit(NULL, &outdated);
}

/* Removes the last cause if an earlier one has the same text, as when a scenario injects one fault twice. */
static void drop_repetition(Diagnosis *out)
{
    for (uint32_t i = 0; i + 1 < out->causes.count; i++) {
        Cause *last = &out->causes.items[out->causes.count - 1];
        if (strcmp(text_chars(&out->causes.items[i].text), text_chars(&last->text)) != 0) continue;
        cause_deinit(last);
        out->causes.count--;
        return;
    }
}

void find_network_causes(Findings *findings)
{
    const Survey *survey = findings->survey;
    const TraceState *state = &survey->input->state;
    if (survey->witness == NODE_NONE) return;
    find_addresses(findings);
    for (EACH_ITEM(NetRuleState, rule, &state->rules)) {
        if (rule->port != PORT_ANY) find_firewall(findings, rule);
        else if (rule_cuts(rule)) find_cut(findings, rule);
        else find_degraded(findings, rule);
        drop_repetition(findings->out);
    }
    find_minority(findings);
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (state->hosts.items[host].status == PROCESS_NEVER)
            find_cut_client(findings, (HostId)host);
    }
}
