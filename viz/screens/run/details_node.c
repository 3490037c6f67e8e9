/* details_node.c -- lists the Node tab: what the selected node knows of itself, and what it believes of each peer.
 * Without a selection, it lists the hosts to choose from. */
#include "viz/screens/run/parts.h"

#include "sim/analysis/facts/sides.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/real.h"

#define ROWS_MAX   60U
#define TURN_LASTS 0.3 /* seconds in which a replica whose turn has come asks for votes */

static void append_name(const Model *model, NodeId node, Text *out)
{
    text_append(out, "*");
    panel_node_name(model, node, out);
    text_append(out, "*");
}

static void append_role(const Model *model, const Belief *belief, Text *out)
{
    uint32_t slots = bitpool_members(model->state.slots, belief->slots);
    if (belief->flags & FLAG_HANDSHAKE) {
        text_append(out, "in a handshake");
    } else if (belief->flags & FLAG_REPLICA && belief->primary < model->state.nodes.count) {
        text_append(out, "replica of ");
        append_name(model, belief->primary, out);
    } else if (belief->flags & FLAG_REPLICA) {
        text_append(out, "replica");
    } else {
        text_append(out, "primary, %s slots", slots > 0 ? count_text(slots).chars : "no");
    }
}

/* --- no selection --- */

static void add_hosts(const Model *model, const UiState *ui, Content *content)
{
    uint32_t count = model->hosts.count < ROWS_MAX ? model->hosts.count : ROWS_MAX;
    content_format(content, CONTENT_NOTE,
                   "Each node has its own table of the cluster. Choose one.");
    for (uint32_t i = 0; i < real_count(ui, model->state.seq); i++) {
        ContentItem *row = content_format(content, CONTENT_ROW, "A real client");
        text_append(&row->value, "%s", real_name(ui, (HostId)(REAL_FIRST + i)));
        row->action = RUN_INSPECT;
        row->argument = REAL_FIRST + i + 1;
    }
    for (uint32_t host = 0; host < count; host++) {
        const HostState *state = &model->state.hosts.items[host];
        ContentItem *row = content_format(content, CONTENT_ROW, "*%s*", state->name);
        if (state->status == PROCESS_NEVER) text_append(&row->text, ": client");
        else if (!panel_is_running(model, (HostId)host)) text_append(&row->text, ": down");
        else if (state_in_cluster(state)) {
            text_append(&row->text, ": ");
            append_role(model, panel_belief(model, (HostId)host, state->node), &row->text);
        }
        row->action = RUN_INSPECT;
        row->argument = host + 1;
    }
    if (count < model->hosts.count)
        content_format(content, CONTENT_NOTE, "Click any other node in the figure.");
}

/* --- the node itself --- */

static void add_election(const Model *model, const HostState *state, Content *content)
{
    double wait = dock_clock_seconds(state, state->auth_ms) - (double)model->time / 1e9;
    if (state->auth_ms == 0 ||
        !(panel_belief(model, (HostId)(state - model->state.hosts.items), state->node)->flags &
          FLAG_REPLICA))
        return;
    if (state->auth_sent)
        content_format(
            content, CONTENT_TEXT, "Its last election, in epoch %llu, has %u of %u votes needed.",
            (unsigned long long)state->auth_epoch, state->votes, sides_quorum(state->size));
    else if (wait > -TURN_LASTS)
        content_format(content, CONTENT_TEXT,
                       "Its election delay lets FAIL reach the voters first. It is partly random, "
                       "and longer for each replica with more data (its rank is %u).",
                       state->rank);
}

static void add_open_slots(const Model *model, const HostState *state, Content *content)
{
    if (state->open_slots.count == 0) return;
    const OpenSlotState *open = &state->open_slots.items[0];
    Text *text = &content_format(content, CONTENT_TEXT, "It is %s slot %u %s ",
                                 open->importing ? "importing" : "migrating", open->slot,
                                 open->importing ? "from" : "to")
                      ->text;
    append_name(model, open->peer, text);
    if (state->open_slots.count > 1)
        text_append(text, ", and has %u more open", state->open_slots.count - 1);
    text_append(text, ".");
}

static void add_self(const Model *model, HostId host, Content *content)
{
    const HostState *state = &model->state.hosts.items[host];
    Text *text = &content_format(content, CONTENT_TITLE, "*%s* ", state->name)->text;
    append_role(model, panel_belief(model, host, state->node), text);
    text = &content_format(content, state->state == STATE_FAIL ? CONTENT_WARNING : CONTENT_NOTE,
                           "%sState %s, current epoch %llu, last vote %llu",
                           state->status == PROCESS_IS_FROZEN ? "Frozen. " : "",
                           state->state == STATE_FAIL ? "fail" : "ok",
                           (unsigned long long)state->current_epoch,
                           (unsigned long long)state->last_vote_epoch)
                ->text;
    if (model->versions.count > 0)
        text_append(text, ", %s",
                    model->versions.items[model->hosts.items[host].version].name.chars);
    add_open_slots(model, state, content);
    add_election(model, state, content);
}

/* --- its peers --- */

static bool is_flagged(const Belief *belief)
{
    return (belief->flags & (FLAG_PFAIL | FLAG_FAIL)) != 0;
}

static void add_peer(const Model *model, HostId host, NodeId peer, Content *content)
{
    const HostState *state = &model->state.hosts.items[host];
    const Belief *belief = panel_belief(model, host, peer);
    ContentItem *row = content_add(content, CONTENT_ROW, trace_text(""));
    double wait = (double)model->time / 1e9 - dock_clock_seconds(state, belief->ping_ms);
    append_name(model, peer, &row->text);
    text_append(&row->text, "  %s",
                belief->flags & FLAG_FAIL ? "FAIL; "
                : is_flagged(belief)      ? "suspected; "
                                          : "");
    append_role(model, belief, &row->text);
    /* Only a trace with messages records the pings. */
    bool has_pings = trace_header(model->trace)->level >= 2,
         waits = has_pings && belief->ping_ms > 0;
    if (waits) text_append(&row->value, "waits %.1f s", fmax(wait, 0));
    else text_append(&row->value, !belief->up ? "no link" : has_pings ? "answered" : "link up");
    if (is_flagged(belief) || !belief->up || (waits && wait >= 0.5)) row->mark = CONTENT_WRONG;
}

/* Lists the peers in the order of their nodes. If there are too many, the flagged ones come first. */
static void add_peers(const Model *model, HostId host, Content *content)
{
    const TraceState *state = &model->state;
    uint32_t count = 0;
    bool is_sorted = state->nodes.count > ROWS_MAX;
    text_append(&content_format(content, CONTENT_HEADING, "What it believes")->value, "Its ping");
    for (int turn = 0; turn < (is_sorted ? 2 : 1); turn++) {
        for (uint32_t peer = 0; peer < state->nodes.count; peer++) {
            const Belief *belief = panel_belief(model, host, (NodeId)peer);
            if (!belief->known || belief->flags & FLAG_MYSELF ||
                (is_sorted && is_flagged(belief) == turn))
                continue;
            if (count++ < ROWS_MAX) add_peer(model, host, (NodeId)peer, content);
        }
    }
    if (count == 0) content_format(content, CONTENT_NOTE, "It knows no other node.");
    if (count > ROWS_MAX)
        content_format(content, CONTENT_NOTE, "It knows %u more nodes.", count - ROWS_MAX);
}

void details_add_node(const RunScreen *screen, Content *content)
{
    const Model *model = screen->source->model;
    HostId host = screen->ui->selected;
    if (host == HOST_NONE) {
        add_hosts(model, screen->ui, content);
        return;
    }
    const HostState *state = &model->state.hosts.items[host];
    const HostModel *derived = &model->hosts.items[host];
    if (state->status == PROCESS_ABSENT) {
        content_format(content, CONTENT_TEXT, "*%s* has not been started. Its disk is empty.",
                       state->name);
    } else if (!panel_is_running(model, host)) {
        content_format(content, CONTENT_TITLE, "*%s* has been down since %.1f s", state->name,
                       (double)state->since / 1e9);
        content_format(content, CONTENT_TEXT,
                       "Of the other nodes, %u suspect it and %u mark it as FAIL.",
                       derived->suspected_by, derived->failed_by);
    } else if (!state_in_cluster(state)) {
        content_format(content, CONTENT_TEXT, "*%s* is not in cluster mode.", state->name);
    } else {
        add_self(model, host, content);
        protocol_describe_gaps(&screen->protocol, content);
        add_peers(model, host, content);
        content_add_button(content, "Show as CLUSTER NODES", DOCK_ACTION_TAB, DOCK_TABLE);
    }
}
