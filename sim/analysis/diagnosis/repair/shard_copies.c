/* shard_copies.c -- see shard_copies.h. */
#include "sim/analysis/diagnosis/repair/shard_copies.h"

#include "sim/analysis/diagnosis/lists/list_problems.h"
#include "sim/analysis/diagnosis/repair/successor.h"
#include "sim/base/hash/hash.h"
#include "sim/world/branch.h"

/* --- reading a copy --- */

/* The replication ID and offset of a node's data, and the previous ID and offset. An ID of 0 matches no other. */
typedef struct History {
    uint64_t id, offset;
    uint64_t previous_id, previous_offset;
    bool has_previous;
} History;

static uint64_t read_id(const Lists *lists, NodeId node, const char *field)
{
    Slice value;
    return lists_field(lists, node, field, &value) ? hash_bytes(HASH_START, value.chars, value.size)
                                                   : 0;
}

static uint64_t id_of_point(const ReplPoint *point)
{
    return point->is_known ? hash_bytes(HASH_START, &point->history, sizeof(point->history)) : 0;
}

static bool read_history(const Survey *survey, NodeId node, History *history)
{
    const Lists *lists = survey->input->lists;
    const HostDetails *details = survey_details(survey, node);
    int64_t offset, next_offset;
    if (survey->input->sim) {
        *history = (History){id_of_point(&details->point), details->point.offset,
                             id_of_point(&details->previous_point), details->previous_point.offset,
                             details->previous_point.is_known};
        return true;
    }
    if (!lists || !lists_number(lists, node, "master_repl_offset", &offset) ||
        !lists_number(lists, node, "second_repl_offset", &next_offset))
        return false;
    *history = (History){read_id(lists, node, "master_replid"), (uint64_t)offset,
                         read_id(lists, node, "master_replid2"), (uint64_t)(next_offset - 1),
                         next_offset > 0};
    return history->id != 0;
}

static uint64_t count_saved_keys(const Sim *sim, HostId host)
{
    KeyMarks keys = {0};
    sim_mark_saved_keys(sim, host, NULL, &keys);
    uint64_t count = keys.count;
    array_deinit(NULL, &keys);
    return count;
}

/* Gets a node's key count from a trace, which has one only for a primary that restarted empty and for its replicas. */
static bool read_traced_keys(const Survey *survey, NodeId node, uint64_t *keys)
{
    *keys = survey_details(survey, node)->unique_keys;
    for (EACH_REPLICA(replica, survey, node)) {
        if (survey_details(survey, replica)->unique_keys > 0) return true;
    }
    return *keys > 0;
}

bool shard_copy_keys(const Survey *survey, NodeId node, uint64_t *keys)
{
    const DiagnosisInput *input = survey->input;
    const Member *member = &survey->nodes[node];
    if (input->lists) return lists_keys(input->lists, node, keys);
    if (!input->sim) return read_traced_keys(survey, node, keys);
    if (member->is_replaced || survey_details(survey, node)->is_starting) return false;
    *keys = member->has_process ? survey_details(survey, node)->keys
                                : count_saved_keys(input->sim, member->host);
    return true;
}

bool shard_copy_is_empty(const Survey *survey, NodeId node)
{
    uint64_t keys;
    return shard_copy_keys(survey, node, &keys) && keys == 0;
}

/* An unanswered query in the input is better evidence of a frozen node than bus link states, which keep changing. */
bool shard_copy_may_be_frozen(const Survey *survey, NodeId node)
{
    const Lists *lists = survey->input->lists;
    uint32_t open = 0;
    if (!lists || lists_runs(lists, node)) return false;
    for (EACH_PROBLEM(problem, lists->twin)) {
        if (problem->is_unanswered &&
            twin_node_is_at(&lists->twin->nodes.items[node], problem->address.chars))
            return true;
    }
    for (EACH_LIST(list, lists)) open += list->entries[node].contact == CONTACT_SILENT;
    return 2 * open >= lists->items.count;
}

/* If the primary might be frozen, less downtime is put down to its silence: the link stays up until repl-timeout. */
int64_t shard_copy_disconnected_s(const Survey *survey, NodeId replica, NodeId primary)
{
    const Lists *lists = survey->input->lists;
    int64_t down_s;
    if (!lists || !lists_number(lists, replica, "master_link_down_since_seconds", &down_s))
        return 0;
    int64_t explained_s = (int64_t)(lists->nodes[primary].silent_ms / 1000) + LISTS_TOLERANCE_S;
    if (shard_copy_may_be_frozen(survey, primary))
        explained_s -= survey_details(survey, replica)->config.repl_timeout_s / 2;
    return down_s > explained_s ? down_s : 0;
}

static bool has_restarted_since(const Survey *survey, NodeId node, NodeId absent)
{
    const Lists *lists = survey->input->lists;
    int64_t uptime_s;
    return lists && lists_number(lists, node, "uptime_in_seconds", &uptime_s) &&
           lists->nodes[absent].silent_ms > 0 &&
           (uint64_t)uptime_s <= lists->nodes[absent].silent_ms / 1000;
}

/* --- comparing --- */

/* Returns whether the replication history `kept` contains all writes of the history `erased`. An append-only file has
 * no replication ID, and can be older than the replica, so a primary that has loaded one continues no history. */
static bool continues(const History *kept, const History *erased)
{
    if (erased->id != 0 && erased->id == kept->id) return kept->offset >= erased->offset;
    return kept->has_previous && erased->id == kept->previous_id &&
           kept->previous_offset >= erased->offset;
}

static CopyVerdict compare_running(const Survey *survey, CopyComparison pair)
{
    const Lists *lists = survey->input->lists;
    uint64_t kept_keys, erased_keys;
    History kept, erased;
    if (!shard_copy_keys(survey, pair.kept, &kept_keys) ||
        !shard_copy_keys(survey, pair.erased, &erased_keys) ||
        (lists && lists_copies_reloaded_primary(lists, pair.erased, pair.kept)))
        return COPY_UNCOMPARED;
    bool has_histories =
        read_history(survey, pair.kept, &kept) && read_history(survey, pair.erased, &erased);
    bool is_continued = has_histories && continues(&kept, &erased);
    if (kept_keys < erased_keys) return is_continued && kept_keys > 0 ? COPY_DELETED : COPY_SMALLER;
    if (!has_histories) return COPY_UNCOMPARED;
    if (is_continued) return COPY_CONTAINED;
    /* Different replication IDs alone prove no divergence: a primary also gets a new ID when it frees its backlog. */
    bool has_forked = kept.has_previous && erased.id == kept.previous_id;
    bool may_differ = has_forked || erased.offset > kept.offset ||
                      (lists && lists_has_restarted_alone(lists, pair.kept, pair.erased));
    return may_differ ? COPY_DIVERGED : COPY_UNCOMPARED;
}

static CopyVerdict compare_with_absent(const Survey *survey, CopyComparison pair)
{
    const Member *kept = &survey->nodes[pair.kept];
    uint64_t keys;
    if (shard_copy_is_empty(survey, pair.kept))
        return shard_copy_is_empty(survey, pair.erased) ? COPY_CONTAINED : COPY_EMPTY;
    if (kept->primary == pair.erased) {
        if (shard_copy_disconnected_s(survey, pair.kept, pair.erased) > 0) return COPY_DISCONNECTED;
        if (kept->bars & (BAR_NEVER_SYNCED | BAR_STALE | BAR_UNSEEN)) return COPY_MAY_BE_OLD;
    } else if (has_restarted_since(survey, pair.kept, pair.erased)) {
        return COPY_RESTARTED;
    } else if (survey->nodes[pair.erased].is_primary) {
        return COPY_SUCCESSOR;
    }
    return shard_copy_keys(survey, pair.kept, &keys) ? COPY_CONTAINED : COPY_UNCOMPARED;
}

CopyComparison shard_copy_compare(const Survey *survey, NodeId kept, NodeId erased)
{
    const Lists *lists = survey->input->lists;
    CopyComparison pair = {kept, erased, COPY_CONTAINED};
    bool has_memory = survey->nodes[erased].has_process;
    if (has_memory && shard_copy_is_empty(survey, erased)) return pair;
    if (lists ? lists->nodes[kept].is_replaced : survey->nodes[kept].is_replaced)
        pair.verdict = COPY_OF_STRANGER;
    else if (!survey->nodes[kept].has_process) pair.verdict = COPY_ON_DISK;
    else
        pair.verdict =
            has_memory ? compare_running(survey, pair) : compare_with_absent(survey, pair);
    return pair;
}

/* The replication offset decides before the key count, because later writes can be deletions. Offsets of 0 and 1 are
 * ignored: a replica that has restarted reports them whatever it has loaded. */
bool shard_copy_is_newer(const Survey *survey, NodeId node, NodeId other, bool *is_tie)
{
    const Lists *lists = survey->input->lists;
    int64_t offset, other_offset;
    uint64_t keys, other_keys;
    *is_tie = false;
    if (shard_copy_is_empty(survey, node) != shard_copy_is_empty(survey, other))
        return shard_copy_is_empty(survey, other);
    if (lists && lists_number(lists, node, "slave_repl_offset", &offset) && offset > 1 &&
        lists_number(lists, other, "slave_repl_offset", &other_offset) && other_offset > 1 &&
        offset != other_offset)
        return offset > other_offset;
    *is_tie = !shard_copy_keys(survey, node, &keys) ||
              !shard_copy_keys(survey, other, &other_keys) || keys == other_keys;
    return !*is_tie && keys > other_keys;
}

/* --- whose data a node takes --- */

static bool is_candidate(const Survey *survey, NodeId node, NodeId former)
{
    return survey->nodes[former].epoch > 0 && survey->nodes[node].runs &&
           survey_may_have_replaced(survey, node, former);
}

static bool has_been_replica(const Survey *survey, NodeId node)
{
    return successor_has_been_replica(survey->input, survey->nodes[node].host);
}

/* Guesses which node has replaced a primary that is down, which no node table records. If some candidates have been
 * replicas, the others count only if a restart may have erased that evidence. To be safe it prefers a node that lacks
 * some of that primary's data, then the one promoted last. A primary with epoch 0 has never had slots. */
static NodeId guess_successor(const Survey *survey, NodeId former)
{
    NodeId best = NODE_NONE;
    bool has_promoted = false;
    for (EACH_NODE(node, &survey->voters))
        has_promoted |= is_candidate(survey, node, former) && has_been_replica(survey, node);
    for (EACH_NODE(node, &survey->voters)) {
        if (!is_candidate(survey, node, former) ||
            (has_promoted && !has_been_replica(survey, node) &&
             !has_restarted_since(survey, node, former)))
            continue;
        if (shard_copy_is_unique(shard_copy_compare(survey, node, former))) return node;
        if (best == NODE_NONE || survey->nodes[node].epoch > survey->nodes[best].epoch) best = node;
    }
    return best;
}

static NodeId find_successor(const Survey *survey, NodeId primary)
{
    const Member *member = &survey->nodes[primary];
    const uint64_t *slots = input_slots(survey->input, member->slots);
    for (EACH_SLOT(slot, slots)) {
        if (survey->newest[slot] != primary) return survey->newest[slot];
    }
    return member->runs ? NODE_NONE : guess_successor(survey, primary);
}

NodeId shard_copy_source(const Survey *survey, NodeId node)
{
    NodeId top = survey->nodes[node].primary == NODE_NONE ? node : survey->nodes[node].primary;
    if (survey->nodes[top].primary != NODE_NONE) top = survey->nodes[top].primary;
    /* A replica switches to the new owner only if its primary has lost all of its slots. */
    bool is_demoted = top == node || survey->nodes[top].owned == 0;
    NodeId successor = is_demoted ? find_successor(survey, top) : NODE_NONE;
    if (successor != NODE_NONE) top = successor;
    return top == node ? NODE_NONE : top;
}

/* --- unique copies --- */

static bool has_any_key(const Survey *survey)
{
    uint64_t keys;
    for (EACH_NODE(node, &survey->members)) {
        if (shard_copy_keys(survey, node, &keys) && keys > 0) return true;
    }
    return false;
}

/* A connected replica has no data of its own: if its key count or offset differs, it was read at another time. */
bool shard_copy_is_isolated(const Survey *survey, NodeId node)
{
    const Lists *lists = survey->input->lists;
    NodeId primary = survey->nodes[node].primary;
    if (primary == NODE_NONE || !survey->nodes[primary].runs) return false;
    bool is_linked = survey->nodes[node].runs &&
                     survey_sync_problem(survey, node, primary) == SYNC_WORKS &&
                     !(lists && lists_field_is(lists, node, "master_link_status", "down"));
    return !is_linked && shard_copy_is_unique(shard_copy_compare(survey, primary, node)) &&
           has_any_key(survey);
}
