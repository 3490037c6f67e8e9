/* lists_state.c -- This file infers from pasted node lists each node's process, node table and cluster_state. */
#include "sim/analysis/diagnosis/lists/list_problems.h"
#include "sim/base/text/scan.h"
#include "sim/cluster/clusterstate.h"
#include "sim/twin/versions.h"

#define FLAGS_FAILING (FLAG_PFAIL | FLAG_FAIL)
#define PAUSE_MAX_MS  (INT64_C(365) * 86400 * 1000) /* a longer client pause has no known end */

/* --- tables --- */

/* Guesses whether `node`, whose node list was not pasted, reaches the running node `other`. Links are assumed to work
 * both ways, unless the list used instead of the missing one has a one-way link with `other`; then it decides. */
static bool is_taken_to_reach(const Lists *lists, NodeId node, NodeId other)
{
    const NodeList *source = lists->nodes[node].source, *theirs = lists->nodes[other].own;
    if (!theirs) /* does some list reach both? */
        return bitset_intersects(lists->nodes[node].reached_by, lists->nodes[other].reached_by,
                                 ARRAY_LENGTH(lists->nodes[node].reached_by));
    bool is_symmetric = list_reaches(source, other) == list_reaches(theirs, source->reporter);
    return is_symmetric && theirs->entries[node].row ? list_reaches(theirs, node)
                                                     : list_reaches(source, other);
}

Belief lists_own_belief(const Lists *lists, NodeId node)
{
    const NodeList *own = lists->nodes[node].own;
    Belief belief = own ? own->entries[node].belief : lists_newest(lists, node)->belief;
    if (!own || own->is_anonymous || !lists_has_ip(lists, belief.addr))
        belief.addr = input_host(&lists->input, node)->addr;
    belief.flags = (uint16_t)((belief.flags & ~(FLAGS_FAILING | FLAG_NOADDR)) | FLAG_MYSELF);
    return belief;
}

/* Returns the entry for `other` in the table of `node`. If that table was not pasted, a peer's entry is adapted. */
static Belief belief_of(const Lists *lists, NodeId node, NodeId other)
{
    const ListedNode *listed = &lists->nodes[node];
    if (node == other) return lists_own_belief(lists, node);
    Belief belief = listed->source->entries[other].belief;
    belief.flags &= (uint16_t)~FLAG_MYSELF;
    if (listed->own || !belief.known || !lists_runs(lists, other)) return belief;
    bool reaches = is_taken_to_reach(lists, node, other);
    if (reaches && (!belief.up || other == listed->source->reporter))
        belief.addr = input_host(&lists->input, other)->addr;
    if (reaches && !belief.up) belief.flags &= (uint16_t)~(FLAGS_FAILING | FLAG_NOADDR);
    belief.up = reaches;
    return belief;
}

/* Sets cluster_state as the table implies it (protocol.md §5.6), or to fail if CLUSTER INFO reports that. */
static void find_state(Lists *lists, NodeId node)
{
    DiagnosisInput *input = &lists->input;
    NodeConfig *config = &input->details[node].config;
    uint32_t covered = 0, size = 0, reachable = 0;
    for (NodeId other = 0; other < lists->node_count; other++) {
        const Belief *belief = state_belief(&input->state, node, other);
        if (belief->slots == SLOTS_EMPTY) continue;
        size++;
        reachable += !(belief->flags & FLAGS_FAILING);
        if (!(belief->flags & FLAG_FAIL)) covered += bitpool_members(input->slots, belief->slots);
    }
    bool is_ok = reachable >= clusterstate_quorum_of(size) &&
                 (covered >= SLOT_COUNT || !config->require_full_coverage);
    bool reports_fail = lists_field_is(lists, node, "cluster_state", "fail");
    lists->nodes[node].contradicts_table = is_ok && reports_fail;
    lists_host(lists, node)->state = is_ok && !reports_fail ? STATE_OK : STATE_FAIL;
}

/* Returns whether a node reports cluster_state:ok despite uncovered slots, so cluster-require-full-coverage is off. */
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
                covered += bitpool_members(lists->input.slots, belief->slots);
        }
        if (covered < SLOT_COUNT) return true;
    }
    return false;
}

/* --- processes --- */

/* Returns whether the primary's INFO shows that it prepares or sends a copy for the replica. */
static bool sends_copy(const Lists *lists, NodeId primary, NodeId replica)
{
    const TwinNode *node = &lists->twin->nodes.items[replica];
    Words address = words_format("ip=%s,port=%u,", node->ip, node->port);
    Slice value;
    for (uint32_t i = 0; lists_field(lists, primary, words_format("slave%u", i).chars, &value); i++)
        if (scan_starts(value, address.chars)) return !scan_has(value, "state=online");
    return false;
}

bool lists_has_restarted_alone(const Lists *lists, NodeId primary, NodeId replica)
{
    int64_t uptime_s, down_s;
    return lists_number(lists, primary, "uptime_in_seconds", &uptime_s) &&
           lists_number(lists, replica, "master_link_down_since_seconds", &down_s) &&
           uptime_s <= down_s + LISTS_TOLERANCE_S;
}

/* An append-only file has every write that the replica received, unless it is an old one. A key count that differs by
 * at most 1% is put down to the last deletions. */
bool lists_copies_reloaded_primary(const Lists *lists, NodeId replica, NodeId primary)
{
    uint64_t own, loaded;
    return lists_has_restarted_alone(lists, primary, replica) &&
           lists_field_is(lists, primary, "aof_enabled", "1") &&
           sends_copy(lists, primary, replica) && lists_keys(lists, replica, &own) &&
           lists_keys(lists, primary, &loaded) && loaded >= own - own / 100;
}

static void find_replication(Lists *lists, NodeId node, NodeId primary)
{
    NodeFacts *link = &lists->input.details[node].replication;
    uint32_t now_s = input_clock(&lists->input, node, 0) / 1000;
    const TwinNode *nodes = lists->twin->nodes.items;
    int64_t down_s, offset;
    /* A replica that its primary rejects can report a sync in progress too, but it has read no bytes. */
    bool is_syncing = lists_field_is(lists, node, "master_sync_in_progress", "1") &&
                      !lists_field_is(lists, node, "master_sync_read_bytes", "0");
    /* A replica that cannot load the copy retries for ever, so it counts as syncing between its attempts too. */
    if (lists_field_is(lists, node, "master_link_status", "down"))
        is_syncing |= lists_copies_reloaded_primary(lists, node, primary) ||
                      !versions_can_follow(nodes[node].release, nodes[primary].release);
    lists_host(lists, node)->repl = is_syncing ? REPL_SYNC : REPL_CONNECTED;
    lists_host(lists, node)->repl_primary = primary;
    /* The offset only says whether the replica has data. INFO shows 1 for a replica without any. */
    *link = (NodeFacts){.repl_link_up = true, .repl_last_io_s = now_s, .repl_offset = 1};
    if (!lists_number(lists, node, "master_link_down_since_seconds", &down_s)) return;
    bool is_empty = lists_number(lists, node, "slave_repl_offset", &offset) && offset <= 1;
    *link = (NodeFacts){.repl_offset = !is_empty};
    /* The time stays 0 if the replica has never been connected (down_s is -1). */
    if (down_s >= 0) link->repl_down_since_s = down_s < now_s ? now_s - (uint32_t)down_s : 1;
}

/* Reads a primary's count of good replicas from INFO, whose presence also shows that min-replicas-to-write is set. */
static void find_good_replicas(Lists *lists, NodeId node)
{
    NodeConfig *config = &lists->input.details[node].config;
    int64_t good;
    if (!lists_number(lists, node, "min_slaves_good_slaves", &good)) return;
    lists->has_guessed_min_replicas |= config->min_replicas_to_write == 0;
    if (config->min_replicas_to_write == 0) config->min_replicas_to_write = 1;
    if (good < config->min_replicas_to_write && lists_own_belief(lists, node).primary == NODE_NONE)
        lists_host(lists, node)->observed.condition |= CONDITION_NOREPLICAS;
}

/* An atomic migration also keeps keys in slots of other nodes, but removes them itself. */
static void find_hidden_keys(Lists *lists, NodeId node)
{
    int64_t count;
    if (lists_number(lists, node, HIDDEN_KEYS_FIELD, &count) && count > 0 &&
        !list_problems_has(lists, PROBLEM_ATOMIC_MIGRATION, node))
        lists_host(lists, node)->observed.stranded_keys = (uint64_t)count;
}

static void find_process(Lists *lists, NodeId node, bool has_tolerance)
{
    DiagnosisInput *input = &lists->input;
    HostDetails *details = &input->details[node];
    HostState *host = lists_host(lists, node);
    details->config = twin_node_config(lists->twin, node);
    details->rules = rules_of_release(lists->twin->nodes.items[node].release);
    if (has_tolerance) details->config.require_full_coverage = false;
    host->node_timeout_ms =
        details->config.node_timeout_ms > 0 ? details->config.node_timeout_ms : 1;
    host->status = lists_runs(lists, node) ? PROCESS_RUNNING : PROCESS_DEAD;
    if (!lists_runs(lists, node)) {
        host->since =
            input->now - span_min(lists->nodes[node].silent_ms, input->now / SIM_MS) * SIM_MS;
        return;
    }
    for (NodeId other = 0; other < lists->node_count; other++) {
        Belief belief = belief_of(lists, node, other);
        state_set_belief(&input->state, node, other, &belief);
    }
    Belief self = lists_own_belief(lists, node);
    if (self.flags & FLAG_NOFAILOVER) details->config.replica_no_failover = NO_FAILOVER_YES;
    else if (details->config.replica_no_failover == NO_FAILOVER_YES)
        details->config.replica_no_failover = NO_FAILOVER_NO;
    if (self.primary != NODE_NONE) find_replication(lists, node, self.primary);
    else find_hidden_keys(lists, node);
    find_state(lists, node);
    find_good_replicas(lists, node);
}

/* Reads full memory, failed persistence and pauses from the INFO of a primary. */
static void find_refusal(Lists *lists, const TwinProblem *problem)
{
    if (problem->place.view == TWIN_NO_VIEW) return;
    const TwinView *view = &lists->twin->views.items[problem->place.view];
    NodeId node = list_problems_node(lists, problem);
    if (node == NODE_NONE || !lists_runs(lists, node) ||
        lists_own_belief(lists, node).primary != NODE_NONE)
        return;
    ServerCondition *server = &lists->input.details[node].server;
    if (problem->kind == PROBLEM_MEMORY_FULL) {
        server->is_out_of_memory = true;
        server->used_memory = (uint64_t)twin_view_number(view, "used_memory");
    } else if (problem->kind == PROBLEM_PAUSED) {
        int64_t left_ms = twin_view_number(view, "paused_timeout_milliseconds");
        server->pause =
            lists_field_is(lists, node, "paused_actions", "all") ? PAUSE_ALL : PAUSE_WRITES;
        server->pause_ends_in =
            left_ms > 0 && left_ms < PAUSE_MAX_MS ? (SimSpan)left_ms * SIM_MS : 0;
    } else if (problem->kind == PROBLEM_SAVE_FAILED || problem->kind == PROBLEM_AOF_FAILED) {
        lists_host(lists, node)->disk_full = server->has_disk_error = true;
        server->has_save_error |= problem->kind == PROBLEM_SAVE_FAILED;
    }
}

static void find_handshakes(Lists *lists, const NodeList *list)
{
    for (uint32_t i = 0; list->reporter != NODE_NONE && i < list->view->rows.count; i++) {
        const TwinRow *row = &list->view->rows.items[i];
        if (!(row->flags & FLAG_HANDSHAKE)) continue;
        HandshakeState handshake = {.handshake = i,
                                    .addr = lists_read_address(lists, row->address, NODE_NONE)};
        array_push(NULL, &lists_host(lists, list->reporter)->handshakes, handshake);
    }
}

/* Notes that the failover of a primary marked FAIL is overdue. An election follows FAIL within seconds, so an
 * unreplaced primary means that no replica can take over, unless the ping times show that it has only just failed. */
static void find_overdue(Lists *lists, NodeId node)
{
    uint64_t silent_ms = lists->nodes[node].silent_ms;
    uint64_t due_ms = lists->input.details[node].config.node_timeout_ms * UINT64_C(3) / 2;
    bool is_recent = lists->knows_timeout && silent_ms > 0 && silent_ms < due_ms;
    if (lists_flags(lists, node) & FLAG_FAIL && !is_recent) bitset_add(lists->input.overdue, node);
}

void lists_infer_state(Lists *lists)
{
    bool has_tolerance = tolerates_gaps(lists);
    lists->knows_timeout = twin_has_directive(lists->twin, "cluster-node-timeout");
    for (NodeId node = 0; node < lists->node_count; node++)
        find_process(lists, node, has_tolerance);
    for (EACH_PROBLEM(problem, lists->twin)) find_refusal(lists, problem);
    for (EACH_LIST(list, lists)) find_handshakes(lists, list);
    for (NodeId node = 0; node < lists->node_count; node++) find_overdue(lists, node);
}
