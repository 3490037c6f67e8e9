/* sections.c -- divides a text into sections, each about one node (reading.h).
 *
 * A text can hold the replies of many nodes. A section ends at a prompt, command line, heading or prefix that names
 * another node, and where a node or a field is repeated. */
#include "sim/base/bitset_compare.h"
#include "sim/base/text/scan.h"
#include "sim/trace/state/state.h"
#include "sim/twin/read/reading.h"

#include <string.h>

static const char *const list_names[] = {[LIST_NODES] = "CLUSTER NODES",
                                         [LIST_NODES_CONF] = "nodes.conf",
                                         [LIST_CHECK] = "redis-cli --cluster check",
                                         [LIST_SHARDS] = "CLUSTER SHARDS",
                                         [LIST_SLOTS] = "CLUSTER SLOTS"};

void reading_section_begin(Reading *reading)
{
    const PasteLines *lines = &reading->paste.lines;
    TwinView view = {.file = reading->file, .node = TWIN_NO_NODE};
    if (reading->at < lines->count) view.line = lines->items[reading->at].number;
    reading->view = reading->twin->views.count;
    array_push(NULL, &reading->twin->views, view);
    reading->asked = ASKED_UNKNOWN;
    reading->epoch = 0;
    array_clear(&reading->nodes);
    memset(reading->id_hashes, 0, sizeof(reading->id_hashes));
    array_clear(&reading->list_places);
}

/* Returns whether the node list just read is from another node than the prompt or INFO pasted with it. That is so if
 * the port of the prompt or INFO belongs to a listed node that is not `myself`. */
static bool has_foreign_list(const Reading *reading)
{
    const TwinView *view = reading_view(reading);
    bool is_other = false;
    for (uint32_t i = 0; view->id[0] && view->port && i < reading->nodes.count; i++) {
        const TwinNode *node = &reading->nodes.items[i];
        if (node->port != view->port) continue;
        if (node->flags & FLAG_MYSELF) return false;
        is_other = true;
    }
    return is_other && view->has_data && reading->asked != ASKED_NODES;
}

/* Splits the current node's output in two: the node list, with which reading continues, and everything else. */
static void separate_list(Reading *reading)
{
    TwinView *rest = reading_view(reading), list = *rest;
    *rest = (TwinView){.file = list.file,
                       .line = list.line,
                       .node = TWIN_NO_NODE,
                       .port = list.port,
                       .names = list.names,
                       .hosts = list.hosts,
                       .fields = list.fields,
                       .has_data = true,
                       .keys = list.keys,
                       .other_keys = list.other_keys,
                       .keys_line = list.keys_line};
    memcpy(rest->address, list.address, sizeof(rest->address));
    list.names = list.hosts = list.fields = (Text){0};
    list.address[0] = '\0';
    list.port = 0;
    list.keys_line = 0;
    reading->view = reading->twin->views.count;
    array_push(NULL, &reading->twin->views, list);
}

static void find_stray_loopback(Reading *reading)
{
    const TwinNode *local = NULL;
    bool has_remote = false;
    /* Skip the first node of `--cluster check`: it appears at the address given to redis-cli, which may be loopback. */
    for (uint32_t i = reading_view(reading)->list == LIST_CHECK; i < reading->nodes.count; i++) {
        const TwinNode *node = &reading->nodes.items[i];
        if (!node->ip[0] || node->flags & FLAG_HANDSHAKE || twin_is_dead(node)) continue;
        if (ip_is_loopback(node->ip)) local = node;
        else has_remote = true;
    }
    if (local && has_remote)
        twin_add_problem(reading->twin,
                         &(TwinProblem){.kind = PROBLEM_LOOPBACK,
                                        .place = place_of_line(local->file, local->line)});
}

/* Turns the failure flags and open slots of a filtered node list into problems. A diagnosis cannot use such a list, but
 * must still report them. */
static void add_partial_list(Twin *twin, const TwinView *view)
{
    TwinPlace place = place_of_line(view->file, view->rows.items[0].line);
    twin_add_problem(twin, &(TwinProblem){.kind = PROBLEM_PARTIAL_LIST, .place = place});
    if (view->moves.count > 0)
        twin_add_problem(twin, &(TwinProblem){.kind = PROBLEM_OPEN_SLOTS, .place = place});
    for (uint32_t i = 0; i < view->rows.count; i++) {
        const TwinRow *row = &view->rows.items[i];
        TwinProblem problem = {.kind = PROBLEM_FLAGGED,
                               .place = place_of_line(view->file, row->line)};
        memcpy(problem.id, row->id, sizeof(problem.id));
        if (row->flags & (FLAG_PFAIL | FLAG_FAIL | FLAG_NOADDR)) twin_add_problem(twin, &problem);
    }
}

void reading_section_end(Reading *reading)
{
    Twin *twin = reading->twin;
    merge_text(twin, &reading->nodes, reading->epoch);
    if (reading_view(reading)->fields.size > 0) twin_find_info_problems(twin, reading->view);
    find_stray_loopback(reading);
    if (has_foreign_list(reading)) separate_list(reading);
    TwinView *view = reading_view(reading);
    if (view->is_partial) add_partial_list(twin, view);
    if (view->rows.count > 0) view->line = view->rows.items[0].line;
    for (uint32_t i = 0; i < reading->list_places.count; i++) {
        TwinPlace place = reading->list_places.items[i];
        place.view = reading->view;
        account_cite(twin, TWIN_TAKEN, place, list_names[view->list], NULL);
    }
    if (view->rows.count > 0 || view->has_data || reading->view + 1 < twin->views.count) return;
    twin_view_deinit(view);
    twin->views.count--;
}

void reading_section_next(Reading *reading)
{
    reading_section_end(reading);
    reading_section_begin(reading);
}

void reading_section_continue(Reading *reading)
{
    TwinView old = *reading_view(reading);
    Asked asked = reading->asked;
    Text names = {0};
    text_append(&names, "%s", text_chars(&old.names));
    reading_section_next(reading);
    TwinView *view = reading_view(reading);
    memcpy(view->id, old.id, sizeof(view->id));
    memcpy(view->address, old.address, sizeof(view->address));
    view->port = old.port;
    view->is_over_tls = old.is_over_tls;
    view->names = names;
    reading->asked = asked;
}

/* Returns whether the current list cannot take a node, because it has that ID already, or another `myself`. */
static bool is_repeated_node(const Reading *reading, const char *id, uint16_t flags)
{
    if (!(flags & FLAG_MYSELF) && !bitset_has(reading->id_hashes, twin_id_hash(id))) return false;
    for (uint32_t i = 0; i < reading->nodes.count; i++) {
        const TwinNode *listed = &reading->nodes.items[i];
        if (listed->flags & flags & FLAG_MYSELF || memcmp(listed->id, id, NODE_ID_SIZE) == 0)
            return true;
    }
    return false;
}

/* Returns whether line `i` is one of CLUSTER NODES. If so, sets *id, and *flags to FLAG_MYSELF or 0. */
static bool peek_node(Reading *reading, uint32_t i, Slice *id, uint16_t *flags)
{
    const Words *words = &reading->more;
    line_split(paste_line(&reading->paste, i), &reading->more);
    uint32_t start = line_node_start(words);
    if (start + 2 >= words->count) return false;
    *flags = scan_has(words->items[start + 2], "myself") ? FLAG_MYSELF : 0;
    return line_id(words->items[start], id);
}

/* Returns whether the current list has another owner for one of the node's slots, or has the same handshake. */
static bool has_rival(const Reading *reading, const TwinNode *node)
{
    for (uint32_t i = 0; i < reading->nodes.count; i++) {
        const TwinNode *listed = &reading->nodes.items[i];
        if (bitset_intersects(listed->slots, node->slots, ARRAY_LENGTH(node->slots)) ||
            (listed->flags & node->flags & FLAG_HANDSHAKE && listed->port == node->port &&
             strcmp(listed->ip, node->ip) == 0))
            return true;
    }
    return false;
}

/* Returns whether a node that is new to the current CLUSTER NODES is the first line of the next one. Without a prompt
 * between two lists, only a repeated node further down shows that there are two. The second then begins at the blank
 * line or text before the repeated node, or else at a node that cannot be in the first. */
static bool begins_next_list(Reading *reading, const TwinNode *node, uint32_t first, uint32_t last)
{
    Slice id;
    uint16_t flags;
    const TwinPlace *previous = &reading->list_places.items[reading->list_places.count - 1];
    bool follows_gap = paste_line(&reading->paste, first - 1).size == 0 ||
                       previous->last + 1 < reading->paste.lines.items[first].number;
    if (!follows_gap)
        return peek_node(reading, last + 1, &id, &flags) &&
               is_repeated_node(reading, id.chars, flags) && has_rival(reading, node);
    bool has_repeated = false;
    for (uint32_t i = last + 1; peek_node(reading, i, &id, &flags); i++) {
        if (memcmp(id.chars, node->id, NODE_ID_SIZE) == 0 || flags & node->flags) return false;
        has_repeated |= is_repeated_node(reading, id.chars, flags);
    }
    return has_repeated;
}

TwinRow *reading_add_node(Reading *reading, TwinList list, const TwinNode *node, Slice address,
                          uint32_t first, uint32_t last)
{
    const TwinView *old = reading_view(reading);
    bool is_complete = old->list == LIST_NODES_CONF;
    if (!is_complete && old->list != LIST_NONE && old->list != list)
        reading_section_continue(reading);
    else if (is_complete || is_repeated_node(reading, node->id, node->flags) ||
             (old->list == LIST_NODES && begins_next_list(reading, node, first, last)))
        reading_section_next(reading);
    TwinView *view = reading_view(reading);
    view->list = list;
    view->is_partial |= reading->is_filtered;
    if (!node->ip[0] && !node->host_name[0] && address.size > 0 && !scan_at(address, 0, ":?"))
        twin_add_problem(reading->twin,
                         &(TwinProblem){.kind = PROBLEM_UNREAD_ADDRESS,
                                        .place = place_of_line(node->file, node->line)});
    if (node->flags & FLAG_MYSELF) memcpy(view->id, node->id, sizeof(view->id));
    array_push(NULL, &reading->nodes, *node);
    bitset_add(reading->id_hashes, twin_id_hash(node->id));
    array_push(NULL, &reading->list_places, reading_place(reading, first, last));
    reading->is_understood = true;
    return twin_view_add(view, node, address);
}
