/* assumptions.c -- see assumptions.h. */
#include "sim/twin/assumptions.h"

#include "sim/trace/state/state.h"
#include "sim/twin/account.h"
#include "sim/twin/data.h"
#include "sim/twin/problems.h"
#include "sim/twin/view.h"

#include <inttypes.h>
#include <string.h>

static bool differs(const Twin *twin, const TwinView *view, const TwinRow *row)
{
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    const TwinNode *node = &twin->nodes.items[row->node];
    bool has_flags = view->list != LIST_CHECK && view->list != LIST_SLOTS;
    bool is_dead = (row->flags & (FLAG_FAIL | FLAG_PFAIL | FLAG_NOADDR)) != 0;
    twin_row_slots(view, row, slots);
    return strcmp(row->primary, node->primary) != 0 ||
           memcmp(slots, node->slots, sizeof(slots)) != 0 ||
           (has_flags && is_dead != twin_is_dead(node));
}

/* Reports where the node lists of the input disagree, because all nodes of a twin start with the same beliefs. */
static void note_disagreements(Twin *twin)
{
    for (uint32_t v = 0; v < twin->views.count; v++) {
        const TwinView *view = &twin->views.items[v];
        uint32_t members = 0;
        for (uint32_t i = 0; i < view->rows.count; i++) {
            const TwinRow *row = &view->rows.items[i];
            if (row->node == TWIN_NO_NODE) continue;
            members++;
            if (differs(twin, view, row))
                account_cite(twin, TWIN_UNUSED, place_of_line(view->file, row->line),
                             "roles, slots or failure flags that a newer list contradicts; "
                             "slotscope explain shows the differences",
                             NULL);
        }
        bool is_complete = view->list == LIST_NODES || view->list == LIST_NODES_CONF;
        if (view->is_partial && !twin_has_whole_list(twin))
            account_cite(
                twin, TWIN_ASSUMED, place_of_line(view->file, view->line),
                "the cluster has only these nodes, although a command has filtered the list", NULL);
        if (is_complete && !view->is_partial && members < twin->nodes.count)
            account_cite(
                twin, TWIN_ASSUMED, place_of_line(view->file, view->line),
                "all lists describe one cluster, although some lack nodes that others have", NULL);
    }
}

static void note_lists(Twin *twin)
{
    TwinSet unflagged = {{0}}, suspected = {{0}};
    bool has[LIST_SLOTS + 1] = {false};
    for (uint32_t v = 0; v < twin->views.count; v++) has[twin->views.items[v].list] = true;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (!node->has_epoch && node->port > 0) bitset_add(unflagged.bits, i);
        if ((node->flags & (FLAG_PFAIL | FLAG_FAIL)) == FLAG_PFAIL) bitset_add(suspected.bits, i);
    }
    account_nodes(
        twin, TWIN_ASSUMED, "the bus port of ", &unflagged,
        " is the port plus 10000, and no flag such as nofailover is set; add the output of "
        "CLUSTER NODES");
    account_nodes(twin, TWIN_ASSUMED, "the flag fail? on ", &suspected,
                  " means down, and not just unreachable from some nodes");
    if (has[LIST_SLOTS] && !has[LIST_NODES] && !has[LIST_NODES_CONF] && !has[LIST_SHARDS])
        twin_note(
            twin, TWIN_ASSUMED,
            "all listed nodes are running and there are no others; CLUSTER SLOTS does not mark "
            "failed primaries, and leaves out empty nodes and replicas that are failed or have no "
            "data");
}

static void note_moves(Twin *twin)
{
    uint32_t guessed = 0;
    for (uint32_t i = 0; i < twin->moves.count; i++) {
        const TwinMove *move = &twin->moves.items[i];
        if (move->is_guessed && guessed++ < 3)
            twin_note(twin, TWIN_ASSUMED,
                      "n%" PRIu32 " %s slot %u; the input has only the other side", move->node + 1,
                      move->importing ? "imports" : "migrates", move->slot);
    }
    if (guessed > 3)
        twin_note(twin, TWIN_ASSUMED, "the same for %" PRIu32 " more open slots", guessed - 3);
}

static void note_silent(Twin *twin)
{
    TwinSet running = {{0}}, down = {{0}};
    for (uint32_t v = 0; v < twin->views.count; v++) {
        const TwinView *view = &twin->views.items[v];
        if (!view->is_silent || view->node == TWIN_NO_NODE) continue;
        bitset_add(twin_is_dead(&twin->nodes.items[view->node]) ? down.bits : running.bits,
                   view->node);
    }
    account_nodes(twin, TWIN_ASSUMED, "a running process on ", &running,
                  ", which did not answer but which no node flags as failed; if it is down, kill "
                  "it in the scenario");
    account_nodes(twin, TWIN_TAKEN, "no running process on ", &down,
                  ", which did not answer and is flagged as failed");
}

/* Returns whether a replica and its primary both run, and their versions can synchronize. */
static bool has_running_primary(const Twin *twin, uint32_t index)
{
    const TwinNode *node = &twin->nodes.items[index];
    return node->follows != TWIN_NO_NODE && !node->cannot_sync && !twin_is_dead(node) &&
           !twin_is_dead(&twin->nodes.items[node->follows]);
}

static uint32_t shard_of(const Twin *twin, uint32_t node)
{
    return twin->nodes.items[node].follows == TWIN_NO_NODE ? node : twin->nodes.items[node].follows;
}

/* The nodes get a stand-in for their password only if one of them lacks it. A view of no known node applies to all. */
static void note_passwords(Twin *twin)
{
    TwinSet guarded = {{0}}, empty = {{0}}, lacking = {{0}};
    for (uint32_t v = 0; v < twin->views.count; v++) {
        const TwinView *view = &twin->views.items[v];
        for (uint32_t i = 0;
             (view->has_password || view->has_empty_masterauth) && i < twin->nodes.count; i++) {
            if (view->node != TWIN_NO_NODE && view->node != i) continue;
            if (view->has_password) bitset_add(guarded.bits, i);
            if (view->has_empty_masterauth) bitset_add(empty.bits, i);
        }
    }
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        for (uint32_t k = 0; bitset_has(empty.bits, i) && k < twin->nodes.count; k++) {
            if (k != i && shard_of(twin, k) == shard_of(twin, i) && bitset_has(guarded.bits, k))
                bitset_add(lacking.bits, i);
        }
        twin->nodes.items[i].lacks_masterauth = bitset_has(lacking.bits, i);
    }
    bool is_lacking = bitset_count(lacking.bits, ARRAY_LENGTH(lacking.bits)) > 0;
    for (uint32_t i = 0; is_lacking && i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        node->has_password = bitset_has(guarded.bits, i);
        node->has_masterauth = !bitset_has(empty.bits, i);
    }
    account_nodes(twin, TWIN_TAKEN, "an empty masterauth on ", &lacking,
                  ", which cannot replicate a node with requirepass; the twin has a stand-in for "
                  "that password");
}

static void note_write_errors(Twin *twin)
{
    TwinSet failing = {{0}};
    for (uint32_t i = 0; i < twin->problems.count; i++) {
        const TwinProblem *problem = &twin->problems.items[i];
        bool is_aof = problem->kind == PROBLEM_AOF_FAILED;
        if ((!is_aof && problem->kind != PROBLEM_SAVE_FAILED) ||
            problem->place.view == TWIN_NO_VIEW)
            continue;
        uint32_t index = twin->views.items[problem->place.view].node;
        if (index == TWIN_NO_NODE) {
            account_cite(twin, TWIN_UNUSED, problem->place,
                         "that an unidentified node cannot write its data; add each node's prompt",
                         NULL);
            continue;
        }
        TwinNode *node = &twin->nodes.items[index];
        if (is_aof || !node->cannot_write) node->cannot_write = is_aof ? "aof" : "rdb";
        bitset_add(failing.bits, index);
    }
    account_nodes(twin, TWIN_TAKEN, "INFO of ", &failing,
                  " reports a failed write of its data; the twin reaches that state with a full "
                  "disk, which need not be the real cause");
}

static void note_health(Twin *twin)
{
    TwinSet unlinked = {{0}};
    for (uint32_t v = 0; v < twin->views.count; v++) {
        const TwinView *view = &twin->views.items[v];
        Slice value;
        bool is_down =
            twin_view_field(view, "master_link_status", &value) && slice_is(value, "down");
        if (!is_down) continue;
        if (view->node == TWIN_NO_NODE)
            account_cite(twin, TWIN_UNUSED, place_of_line(view->file, view->line),
                         "that the link of an unidentified replica to its primary is down", NULL);
        else if (has_running_primary(twin, view->node)) bitset_add(unlinked.bits, view->node);
    }
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        node->is_unlinked = bitset_has(unlinked.bits, i);
    }
    account_nodes(
        twin, TWIN_ASSUMED, "INFO of ", &unlinked,
        " reports master_link_status:down, so that link stays down and the replica cannot "
        "take over; if it was only synchronizing, collect the input again later");
    data_note(twin);
    bool has_unlinked = bitset_count(unlinked.bits, ARRAY_LENGTH(unlinked.bits)) > 0;
    twin_note(twin, TWIN_ASSUMED, "%sall links work, replicas are in sync, and no node is busy",
              has_unlinked ? "otherwise, " : "");
}

void assumptions_note(Twin *twin)
{
    note_disagreements(twin);
    note_lists(twin);
    note_moves(twin);
    note_silent(twin);
    note_passwords(twin);
    note_write_errors(twin);
    note_health(twin);
}
