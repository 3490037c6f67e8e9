/* lists.c -- This file chooses one pasted node list for each node that printed any, and reads its rows as beliefs. */
#include "sim/analysis/diagnosis/lists/list_problems.h"

#include <stdio.h>
#include <string.h>

/* The virtual time that stands for "now" in pasted node lists: a day, so that past events have positive times. */
#define LISTS_NOW    (86400 * SIM_SEC)
#define PING_LATE_MS 2000 /* a node with an older unanswered ping counts as not answering */

/* --- choosing --- */

uint64_t lists_newest_time(const TwinView *view)
{
    uint64_t newest = 0;
    for (EACH_ITEM(TwinRow, row, &view->rows)) {
        newest = span_max(newest, span_max(row->ping_sent_ms, row->pong_received_ms));
    }
    return newest;
}

/* Adds a pasted node list. Of two lists that the same node has printed, only the newer is kept. */
static void add_list(Lists *lists, const TwinView *view)
{
    NodeList list = {.view = view,
                     .reporter = view->node == TWIN_NO_NODE ? NODE_NONE : (NodeId)view->node,
                     .is_anonymous = view->node == TWIN_NO_NODE,
                     .newest_ms = lists_newest_time(view)};
    for (uint32_t i = 0; !list.is_anonymous && i < lists->items.count; i++) {
        NodeList *old = &lists->items.items[i];
        if (old->reporter != list.reporter) continue;
        if (list.newest_ms >= old->newest_ms) *old = list;
        return;
    }
    if (lists->items.count < TWIN_NODES_MAX) array_push(NULL, &lists->items, list);
}

/* Restores the open slots that the twin (the model of the pasted cluster) has dropped. A simulation cannot start with
 * only one end of a migration, but a diagnosis must report it. */
static void add_dropped_moves(Lists *lists)
{
    const Twin *twin = lists->twin;
    uint64_t kept[SLOT_WORDS] = {0};
    for (uint32_t i = 0; i < twin->moves.count; i++) bitset_add(kept, twin->moves.items[i].slot);
    for (EACH_VIEW(view, twin)) {
        for (uint32_t i = 0; i < view->moves.count; i++) {
            if (!bitset_has(kept, view->moves.items[i].slot))
                array_push(NULL, &lists->merged.moves, view->moves.items[i]);
        }
    }
}

/* Builds one node list from all pasted text together, for formats that, unlike CLUSTER NODES, omit epochs or nodes. */
static void merge_views(Lists *lists)
{
    const Twin *twin = lists->twin;
    Text line = {0};
    lists->merged.node = TWIN_NO_NODE;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        text_clear(&line);
        twin_node_line(twin, i, &line);
        const char *address = line.chars + NODE_ID_SIZE + 1;
        Slice word = {address, (uint32_t)strcspn(address, " ")};
        twin_view_add(&lists->merged, &twin->nodes.items[i], word)->node = i;
    }
    for (uint32_t i = 0; i < twin->moves.count; i++)
        array_push(NULL, &lists->merged.moves, twin->moves.items[i]);
    add_dropped_moves(lists);
    add_list(lists, &lists->merged);
    text_deinit(&line);
}

/* Returns whether the file shows, below this node list, a failed connection to the node that printed it. */
static bool is_outdated(const Twin *twin, const TwinView *view)
{
    TwinEndpoint address = twin_endpoint(slice_of(view->address));
    for (EACH_PROBLEM(problem, twin)) {
        if (problem->kind == PROBLEM_NO_CONNECTION && problem->place.file == view->file &&
            problem->place.first > view->line && address.chars[0] &&
            strcmp(problem->address.chars, address.chars) == 0)
            return true;
    }
    return false;
}

/* Drops the lists of nodes that no longer answer, but keeps at least one list. */
static void drop_outdated_lists(Lists *lists)
{
    for (uint32_t i = lists->items.count; i-- > 0 && lists->items.count > 1;) {
        if (is_outdated(lists->twin, lists->items.items[i].view)) array_remove(&lists->items, i);
    }
}

/* Chooses the node lists to diagnose. CLUSTER NODES is preferred, as a nodes.conf does not show that its node runs. */
static void choose_lists(Lists *lists)
{
    static const TwinList kinds[] = {LIST_NODES, LIST_NODES_CONF};
    for (size_t k = 0; k < ARRAY_LENGTH(kinds) && lists->items.count == 0; k++) {
        for (EACH_VIEW(view, lists->twin)) {
            if (view->list == kinds[k] && view->rows.count > 0 && !view->is_partial)
                add_list(lists, view);
        }
    }
    drop_outdated_lists(lists);
    if (lists->items.count == 0) merge_views(lists);
}

/* --- rows --- */

static uint64_t ping_age_ms(const NodeList *list, const TwinRow *row)
{
    return list_has_links(list) && row->ping_sent_ms > 0 ? list->newest_ms - row->ping_sent_ms : 0;
}

static Contact contact_of(const NodeList *list, const TwinRow *row)
{
    bool is_flagged = (row->flags & (FLAG_PFAIL | FLAG_FAIL)) != 0;
    if (row->flags & FLAG_MYSELF) return CONTACT_ANSWERS;
    if (row->flags & FLAG_NOADDR) return CONTACT_NO_ADDRESS;
    if (!list_has_links(list)) return is_flagged ? CONTACT_CLOSED : CONTACT_ANSWERS;
    if (!row->is_connected) return CONTACT_CLOSED;
    if (!is_flagged)
        return ping_age_ms(list, row) > PING_LATE_MS ? CONTACT_SILENT : CONTACT_ANSWERS;
    /* A primary keeps its FAIL for a while after it has answered (protocol.md §5.5). */
    bool is_back = row->flags & FLAG_FAIL && row->flags & FLAG_PRIMARY && row->range_count > 0 &&
                   row->ping_sent_ms == 0 && row->pong_received_ms > 0;
    return is_back ? CONTACT_ANSWERS : CONTACT_SILENT;
}

/* Converts one line of a node list. `earlier`, the node's entry in the previous list, saves parsing its address. */
static ListEntry read_row(Lists *lists, const NodeList *list, const TwinRow *row,
                          const ListEntry *earlier)
{
    uint64_t slots[SLOT_WORDS];
    uint32_t primary = row->primary[0] ? twin_find(lists->twin, row->primary) : TWIN_NO_NODE;
    bool is_repeated = earlier && earlier->row && strcmp(earlier->row->address, row->address) == 0;
    ListEntry entry = {.row = row, .contact = contact_of(list, row)};
    entry.belief =
        (Belief){.known = true,
                 .up = entry.contact == CONTACT_ANSWERS,
                 .epoch = row->epoch,
                 .flags = row->flags,
                 .primary = primary == TWIN_NO_NODE ? NODE_NONE : (NodeId)primary,
                 /* cppcheck-suppress nullPointer ; is_repeated implies `earlier` */
                 .addr = is_repeated ? earlier->belief.addr
                                     : lists_read_address(lists, row->address, (NodeId)row->node)};
    if (row->range_count > 0) {
        twin_row_slots(list->view, row, slots);
        entry.belief.slots = bitpool_intern(lists->input.state.slots, slots);
    }
    return entry;
}

static void read_rows(Lists *lists, uint32_t index)
{
    NodeList *list = &lists->items.items[index];
    const NodeList *previous = index > 0 ? list - 1 : NULL;
    list->entries = mem_alloc(NULL, lists->node_count * sizeof(*list->entries));
    for (uint32_t i = 0; i < lists->node_count; i++) list->entries[i].belief = belief_blank();
    for (EACH_ITEM(TwinRow, row, &list->view->rows)) {
        if (row->node == TWIN_NO_NODE || row->flags & FLAG_HANDSHAKE) continue;
        ListedNode *node = &lists->nodes[row->node];
        list->entries[row->node] =
            read_row(lists, list, row, previous ? &previous->entries[row->node] : NULL);
        if (list_reaches(list, (NodeId)row->node)) bitset_add(node->reached_by, index);
        else node->silent_ms = span_max(node->silent_ms, ping_age_ms(list, row));
    }
    /* If the list does not show its supposed author (from the redis-cli prompt) as reachable, the author is unknown. */
    if (list->reporter != NODE_NONE && !list_reaches(list, list->reporter)) {
        list->reporter = NODE_NONE;
        list->is_anonymous = true;
    }
    if (list->reporter != NODE_NONE) lists->nodes[list->reporter].own = list;
}

/* --- which list speaks for a node --- */

static void find_stand_in(Lists *lists, NodeList *list)
{
    for (NodeId node = 0; node < lists->node_count && list->reporter == NODE_NONE; node++) {
        if (lists->nodes[node].own || !list_reaches(list, node)) continue;
        list->reporter = node;
        lists->nodes[node].own = list;
    }
}

static uint32_t standing_of(const Lists *lists, const NodeList *list)
{
    return bitset_count(lists->nodes[list->reporter].reached_by, BITSET_WORDS(TWIN_NODES_MAX));
}

/* For each node whose own CLUSTER NODES was not pasted, chooses another node's list as a substitute: of the nodes that
 * reach it, that of the one which most nodes reach, as that one is least likely to be forgotten or cut off. */
static void find_sources(Lists *lists)
{
    for (EACH_LIST(list, lists)) {
        if (list->reporter == NODE_NONE) continue;
        uint32_t standing = standing_of(lists, list);
        for (NodeId i = 0; i < lists->node_count; i++) {
            ListedNode *node = &lists->nodes[i];
            if (node->own) node->source = node->own;
            else if (list_reaches(list, i) &&
                     (!node->source || standing_of(lists, node->source) < standing))
                node->source = list;
        }
    }
}

static bool has_contact(const Lists *lists)
{
    for (EACH_LIST(list, lists)) {
        if (list_reaches_any(lists, list)) return true;
    }
    return false;
}

/* --- the interface --- */

static void add_hosts(Lists *lists)
{
    DiagnosisInput *input = &lists->input;
    NodeId count = lists->node_count;
    *input = (DiagnosisInput){.now = LISTS_NOW, .has_beliefs = true, .lists = lists};
    state_init(&input->state, NULL);
    state_cover(&input->state, count, count);
    input->slots = input->state.slots;
    input->details = mem_alloc(NULL, count * sizeof(*input->details));
    input->copied_marks = mem_alloc(NULL, count * sizeof(*input->copied_marks));
    for (NodeId i = 0; i < count; i++)
        array_push(NULL, &input->own_histories.hosts, (HostHistory){0});
    input->history = input->own_histories.hosts.items;
    for (NodeId i = 0; i < count; i++) {
        NodeState *node = state_need_node(&input->state, i);
        memcpy(node->id, lists->twin->nodes.items[i].id, NODE_ID_SIZE);
        node->host = i;
        HostState *host = state_need_host(&input->state, i);
        snprintf(host->name, sizeof(host->name), "%c%u%c", NAME_MARK, i, NAME_MARK);
        host->node = i;
    }
}

void lists_init(Lists *lists, const Twin *twin, ListDiagnosis *out)
{
    *lists = (Lists){.twin = twin, .node_count = (NodeId)twin->nodes.count, .out = out};
    lists->nodes = mem_alloc(NULL, lists->node_count * sizeof(*lists->nodes));
    add_hosts(lists);
    choose_lists(lists);
    for (uint32_t i = 0; i < lists->items.count; i++) read_rows(lists, i);
    for (uint32_t i = 0; i < lists->items.count; i++) find_stand_in(lists, &lists->items.items[i]);
    find_sources(lists);
    lists->is_isolated = lists->node_count > 2 && !has_contact(lists);
    lists_match_pods(lists);
    lists_find_addresses(lists);
    lists_find_moved_nodes(lists);
    lists_infer_state(lists);
    lists_infer_open_slots(lists);
    lists_infer_network(lists);
}

void lists_deinit(Lists *lists)
{
    for (EACH_LIST(list, lists))
        mem_free(NULL, list->entries, lists->node_count * sizeof(*list->entries));
    array_deinit(NULL, &lists->items);
    mem_free(NULL, lists->nodes, lists->node_count * sizeof(*lists->nodes));
    array_deinit(NULL, &lists->lone_marks);
    twin_view_deinit(&lists->merged);
    input_deinit(&lists->input);
}

bool lists_use(const Lists *lists, const TwinView *view)
{
    for (EACH_LIST(list, lists)) {
        if (list->view == view || list->view == &lists->merged) return true;
    }
    return false;
}

bool lists_have_newer(const Lists *lists, const TwinView *view)
{
    const NodeList *own = view->node == TWIN_NO_NODE ? NULL : lists->nodes[view->node].own;
    return own && !own->is_anonymous && view->list == LIST_NODES && !view->is_partial &&
           own->newest_ms > lists_newest_time(view);
}

/* Returns whether the pasted output is from this node. With only one node list, unlabelled INFO is from its node. */
static bool is_about(const Lists *lists, const TwinView *view, NodeId node)
{
    return view->node == node || (view->node == TWIN_NO_NODE && lists->items.count == 1 &&
                                  lists->items.items[0].reporter == node);
}

bool lists_field(const Lists *lists, NodeId node, const char *name, Slice *value)
{
    for (uint32_t i = lists->twin->views.count; i-- > 0;) {
        const TwinView *view = &lists->twin->views.items[i];
        if (is_about(lists, view, node) && twin_view_field(view, name, value)) return true;
    }
    return false;
}

Release lists_own_release(const Lists *lists, NodeId node)
{
    Release found = {0};
    for (EACH_VIEW(view, lists->twin)) {
        if (is_about(lists, view, node) && twin_view_release(view).major > 0)
            found = twin_view_release(view);
    }
    return found;
}

Release lists_release(const Lists *lists, NodeId node)
{
    Release found = lists_own_release(lists, node);
    for (uint32_t i = 0; found.major == 0 && i < lists->twin->views.count; i++)
        found = twin_view_release(&lists->twin->views.items[i]);
    return found;
}

bool lists_count_hidden_keys(const Lists *lists)
{
    int64_t count;
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (!lists_runs(lists, node)) return false;
        if (lists_own_belief(lists, node).primary == NODE_NONE &&
            !lists_number(lists, node, HIDDEN_KEYS_FIELD, &count))
            return false;
    }
    return true;
}

bool lists_keys(const Lists *lists, NodeId node, uint64_t *keys)
{
    if (lists_field_is(lists, node, "loading", "1")) return false; /* not all keys are loaded yet */
    for (uint32_t i = lists->twin->views.count; i-- > 0;) {
        const TwinView *view = &lists->twin->views.items[i];
        if (view->node != node || view->keys_line == 0) continue;
        *keys = view->keys + view->other_keys;
        return true;
    }
    return false;
}

bool lists_field_is(const Lists *lists, NodeId node, const char *name, const char *value)
{
    Slice found;
    return lists_field(lists, node, name, &found) && slice_is(found, value);
}

bool lists_number(const Lists *lists, NodeId node, const char *name, int64_t *number)
{
    Slice found;
    return lists_field(lists, node, name, &found) && slice_integer(found, number);
}

const ListEntry *lists_newest(const Lists *lists, NodeId node)
{
    const NodeList *source = lists->nodes[node].source;
    const ListEntry *best = source ? &source->entries[node] : NULL;
    for (EACH_LIST(list, lists)) {
        const ListEntry *entry = &list->entries[node];
        if (entry->row && (!best || entry->belief.epoch > best->belief.epoch)) best = entry;
    }
    return best;
}

uint16_t lists_flags(const Lists *lists, NodeId node)
{
    uint16_t flags = 0;
    for (EACH_LIST(list, lists)) flags |= list->entries[node].belief.flags;
    return flags;
}
