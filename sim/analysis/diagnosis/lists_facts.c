/* lists_facts.c -- what the lists imply: processes, the tables of nodes without a list, and the faults of the network
 * (lists.h). */
#include "sim/analysis/diagnosis/lists.h"
#include "sim/cluster/clusterstate.h"

#include <stdlib.h>
#include <string.h>

#define FLAGS_FAILING (FLAG_PFAIL | FLAG_FAIL)

static bool runs(const Lists *lists, NodeId node)
{
    return lists->nodes[node].source != NULL;
}

static HostState *host_at(Lists *lists, NodeId node)
{
    return &lists->facts.state.hosts.items[node];
}

/* --- tables --- */

static bool share_a_list(const ListedNode *a, const ListedNode *b)
{
    for (size_t i = 0; i < ARRAY_LENGTH(a->reached_by); i++) {
        if (a->reached_by[i] & b->reached_by[i]) return true;
    }
    return false;
}

/* Whether `node`, which has no list, reaches `other`, which runs. Links are taken to be symmetric, unless the one
 * between its source and `other` is not. */
static bool is_taken_to_reach(const Lists *lists, NodeId node, NodeId other)
{
    const NodeList *source = lists->nodes[node].source, *theirs = lists->nodes[other].own;
    if (!theirs) return share_a_list(&lists->nodes[node], &lists->nodes[other]);
    bool is_symmetric = list_reaches(source, other) == list_reaches(theirs, source->reporter);
    return is_symmetric && theirs->entries[node].row ? list_reaches(theirs, node)
                                                     : list_reaches(source, other);
}

static Belief own_belief(const Lists *lists, NodeId node)
{
    const NodeList *own = lists->nodes[node].own;
    Belief belief = own ? own->entries[node].belief : lists_newest(lists, node)->belief;
    if (!own || own->is_anonymous || !lists_has_ip(lists, belief.addr))
        belief.addr = facts_host(&lists->facts, node)->addr;
    belief.flags = (uint16_t)((belief.flags & ~(FLAGS_FAILING | FLAG_NOADDR)) | FLAG_MYSELF);
    return belief;
}

/* A node without a list is taken to believe what its source does, except about its own links. */
static Belief belief_of(const Lists *lists, NodeId node, NodeId other)
{
    const ListedNode *listed = &lists->nodes[node];
    if (node == other) return own_belief(lists, node);
    Belief belief = listed->source->entries[other].belief;
    belief.flags &= (uint16_t)~FLAG_MYSELF;
    if (listed->own || !belief.known || !runs(lists, other)) return belief;
    bool reaches = is_taken_to_reach(lists, node, other);
    if (reaches && (!belief.up || other == listed->source->reporter))
        belief.addr = facts_host(&lists->facts, other)->addr;
    if (reaches && !belief.up) belief.flags &= (uint16_t) ~(FLAGS_FAILING | FLAG_NOADDR);
    belief.up = reaches;
    return belief;
}

/* cluster_state as the table implies it (protocol.md §5.6), unless CLUSTER INFO gives it. */
static void find_state(Lists *lists, NodeId node)
{
    Facts *facts = &lists->facts;
    NodeConfig *config = &facts->details[node].config;
    uint32_t covered = 0, size = 0, reachable = 0;
    for (NodeId other = 0; other < lists->node_count; other++) {
        const Belief *belief = state_belief(&facts->state, node, other);
        if (belief->slots == SLOTS_EMPTY) continue;
        size++;
        reachable += !(belief->flags & FLAGS_FAILING);
        if (!(belief->flags & FLAG_FAIL)) covered += bitpool_members(facts->slots, belief->slots);
    }
    bool is_ok = reachable >= clusterstate_quorum_of(size) &&
                 (covered >= SLOT_COUNT || !config->require_full_coverage);
    bool reports_fail = lists_field_is(lists, node, "cluster_state", "fail");
    lists->nodes[node].contradicts_table = is_ok && reports_fail;
    host_at(lists, node)->state = is_ok && !reports_fail ? STATE_OK : STATE_FAIL;
}

/* A node that reports cluster_state:ok in spite of a gap does not require full coverage. */
static bool tolerates_gaps(const Lists *lists)
{
    for (EACH_LIST(list, lists)) {
        if (list->reporter == NODE_NONE ||
            !lists_field_is(lists, list->reporter, "cluster_state", "ok"))
            continue;
        uint32_t covered = 0;
        for (NodeId node = 0; node < lists->node_count; node++) {
            const Belief *belief = &list->entries[node].belief;
            if (!(belief->flags & FLAG_FAIL))
                covered += bitpool_members(lists->facts.slots, belief->slots);
        }
        if (covered < SLOT_COUNT) return true;
    }
    return false;
}

/* --- processes --- */

static void find_replication(Lists *lists, NodeId node, NodeId primary)
{
    NodeFacts *link = &lists->facts.details[node].replication;
    uint32_t now_s = facts_clock(&lists->facts, node, 0) / 1000;
    Slice value;
    int64_t down_s;
    /* A replica whose primary rejects it can report a synchronization too, but reads nothing. */
    bool is_syncing = lists_field_is(lists, node, "master_sync_in_progress", "1") &&
                      !lists_field_is(lists, node, "master_sync_read_bytes", "0");
    host_at(lists, node)->repl = is_syncing ? REPL_SYNC : REPL_CONNECTED;
    host_at(lists, node)->repl_primary = primary;
    *link = (NodeFacts){.repl_link_up = true, .repl_last_io_s = now_s};
    if (!lists_field(lists, node, "master_link_down_since_seconds", &value) ||
        !slice_integer(value, &down_s))
        return;
    *link = (NodeFacts){0}; /* -1: it has never been connected */
    if (down_s >= 0) link->repl_down_since_s = down_s < now_s ? now_s - (uint32_t)down_s : 1;
}

static void find_process(Lists *lists, NodeId node, bool has_tolerance)
{
    Facts *facts = &lists->facts;
    HostDetails *details = &facts->details[node];
    HostState *host = host_at(lists, node);
    details->config = twin_node_config(lists->twin, node);
    rules_profile(profile_name(details->config.version), &details->rules, NULL);
    if (has_tolerance) details->config.require_full_coverage = false;
    host->node_timeout_ms =
        details->config.node_timeout_ms > 0 ? details->config.node_timeout_ms : 1;
    host->status = runs(lists, node) ? PROCESS_RUNNING : PROCESS_DEAD;
    if (!runs(lists, node)) {
        host->since =
            facts->now - span_min(lists->nodes[node].silent_ms, facts->now / SIM_MS) * SIM_MS;
        return;
    }
    for (NodeId other = 0; other < lists->node_count; other++) {
        Belief belief = belief_of(lists, node, other);
        state_set_belief(&facts->state, node, other, &belief);
    }
    Belief self = own_belief(lists, node);
    details->config.replica_no_failover = (self.flags & FLAG_NOFAILOVER) != 0;
    if (self.primary != NODE_NONE) find_replication(lists, node, self.primary);
    find_state(lists, node);
}

static void find_handshakes(Lists *lists, const NodeList *list)
{
    for (uint32_t i = 0; list->reporter != NODE_NONE && i < list->view->rows.count; i++) {
        const TwinRow *row = &list->view->rows.items[i];
        if (!(row->flags & FLAG_HANDSHAKE)) continue;
        HandshakeState handshake = {.handshake = i,
                                    .addr = lists_read_address(lists, row->address, NODE_NONE)};
        array_push(NULL, &host_at(lists, list->reporter)->handshakes, handshake);
    }
}

/* --- open slots --- */

static int compare_marks(const void *a, const void *b)
{
    const OpenSlotState *left = a, *right = b;
    if (left->slot != right->slot) return left->slot - right->slot;
    if (left->importing != right->importing) return left->importing - right->importing;
    return left->peer - right->peer;
}

static void add_mark(Lists *lists, NodeId node, OpenSlotState mark)
{
    if (runs(lists, node)) array_push(NULL, &host_at(lists, node)->open_slots, mark);
}

/* A node lists only its own open slots. The other end is taken to have its mark, unless it has a list. */
static void read_move(Lists *lists, const TwinMove *move)
{
    uint32_t node = twin_find(lists->twin, move->id);
    uint32_t peer = move->other[0] ? twin_find(lists->twin, move->other) : TWIN_NO_NODE;
    if (node == TWIN_NO_NODE || !runs(lists, (NodeId)node)) return;
    NodeId primary = own_belief(lists, (NodeId)node).primary;
    if (primary != NODE_NONE) { /* Valkey replicates the marks */
        if (lists->nodes[primary].own && !lists->nodes[primary].own->is_anonymous) return;
        node = primary;
    }
    OpenSlotState mark = {.slot = move->slot, .peer = (NodeId)peer, .importing = move->importing};
    if (peer == TWIN_NO_NODE) {
        mark.peer = (NodeId)node;
        array_push(NULL, &lists->lone_marks, mark);
        return;
    }
    add_mark(lists, (NodeId)node, mark);
    if (lists->nodes[peer].own) return;
    mark.peer = (NodeId)node;
    mark.importing = !mark.importing;
    add_mark(lists, (NodeId)peer, mark);
}

static void sort_marks(OpenSlotStates *marks)
{
    uint32_t kept = 0;
    if (marks->count > 0) qsort(marks->items, marks->count, sizeof(*marks->items), compare_marks);
    for (uint32_t i = 0; i < marks->count; i++) {
        if (kept == 0 || compare_marks(&marks->items[kept - 1], &marks->items[i]) != 0)
            marks->items[kept++] = marks->items[i];
    }
    marks->count = kept;
}

/* --- the network --- */

/* Both run and `from` has the right address, but it gets no answer. */
static bool is_blocked(const Lists *lists, NodeId from, NodeId to)
{
    if (from == to || !runs(lists, from) || !runs(lists, to)) return false;
    const Belief *belief = state_belief(&lists->facts.state, from, to);
    if (!belief->known || belief->up) return false;
    const AddrState *used = lists_addr(lists, belief->addr);
    const AddrState *right = lists_addr(lists, facts_host(&lists->facts, to)->addr);
    return used->ip == right->ip && used->bus_port == right->bus_port;
}

/* Hosts that are blocked in the same way share a rule. */
static void add_rule(Lists *lists, NetRuleState *rule)
{
    TraceState *state = &lists->facts.state;
    for (uint32_t i = 0; i < state->rules.count; i++) {
        NetRuleState *old = &state->rules.items[i];
        bool is_alike = rule->cut ? memcmp(old->to, rule->to, sizeof(old->to)) == 0
                                  : memcmp(old->from, rule->from, sizeof(old->from)) == 0;
        if (old->cut != rule->cut || !is_alike) continue;
        for (uint32_t w = 0; w < BITSET_WORDS_HOSTS; w++) {
            old->from[w] |= rule->from[w];
            old->to[w] |= rule->to[w];
        }
        return;
    }
    array_push(NULL, &state->rules, *rule);
}

static bool is_subset(const uint64_t *part, const uint64_t *hosts)
{
    for (uint32_t w = 0; w < BITSET_WORDS_HOSTS; w++) {
        if (part[w] & ~hosts[w]) return false;
    }
    return true;
}

/* Each cut was added from both of its ends. */
static void drop_repeated_cuts(TraceState *state)
{
    for (uint32_t i = state->rules.count; i-- > 0;) {
        const NetRuleState *rule = &state->rules.items[i];
        uint64_t covered[BITSET_WORDS_HOSTS] = {0};
        for (uint32_t k = 0; k < state->rules.count; k++) {
            const NetRuleState *other = &state->rules.items[k];
            if (k == i || !other->cut || !is_subset(rule->from, other->to)) continue;
            for (uint32_t w = 0; w < BITSET_WORDS_HOSTS; w++) covered[w] |= other->from[w];
        }
        if (rule->cut && is_subset(rule->to, covered)) array_remove(&state->rules, i);
    }
    for (uint32_t i = 0; i < state->rules.count; i++) state->rules.items[i].rule = i + 1;
}

/* A pair that is blocked in both directions is cut. If only one direction is, the bus port is closed. */
static void find_faults(Lists *lists, NodeId node)
{
    NetRuleState cut = {.cut = true}, firewall = {.port = PORT_BUS};
    bool is_reached = false;
    bitset_add(cut.from, node);
    bitset_add(firewall.to, node);
    for (NodeId other = 0; other < lists->node_count; other++) {
        if (!is_blocked(lists, other, node)) is_reached |= other != node && runs(lists, other);
        else if (!is_blocked(lists, node, other)) bitset_add(firewall.from, other);
        else bitset_add(cut.to, other);
    }
    if (bitset_count(cut.to, BITSET_WORDS_HOSTS) > 0) add_rule(lists, &cut);
    if (bitset_count(firewall.from, BITSET_WORDS_HOSTS) == 0) return;
    if (!is_reached) memset(firewall.from, 0xFF, sizeof(firewall.from));
    add_rule(lists, &firewall);
}

/* An election follows FAIL within seconds. So a list with a failed primary and its replica nearly always shows a
 * replica that cannot take over, unless the ping times prove that the failure is that recent. */
static void find_overdue(Lists *lists, NodeId node)
{
    uint64_t silent_ms = lists->nodes[node].silent_ms;
    uint64_t due_ms = lists->facts.details[node].config.node_timeout_ms * UINT64_C(3) / 2;
    bool is_recent = lists->knows_timeout && silent_ms > 0 && silent_ms < due_ms;
    if (lists_flags(lists, node) & FLAG_FAIL && !is_recent) bitset_add(lists->facts.overdue, node);
}

void lists_infer_facts(Lists *lists)
{
    bool has_tolerance = tolerates_gaps(lists);
    lists->knows_timeout = twin_has_directive(lists->twin, "cluster-node-timeout");
    for (NodeId node = 0; node < lists->node_count; node++)
        find_process(lists, node, has_tolerance);
    for (EACH_LIST(list, lists)) {
        find_handshakes(lists, list);
        for (uint32_t i = 0; i < list->view->moves.count; i++)
            read_move(lists, &list->view->moves.items[i]);
    }
    for (NodeId node = 0; node < lists->node_count; node++) {
        sort_marks(&host_at(lists, node)->open_slots);
        find_faults(lists, node);
        find_overdue(lists, node);
    }
    sort_marks(&lists->lone_marks);
    drop_repeated_cuts(&lists->facts.state);
}
