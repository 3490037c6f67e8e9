/* compact_nodes.c -- nodes with their addresses, notes and keys; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"

#include <math.h>

#define RECENT_RECORDS 256U /* of one type */
#define KEY_CARD       24.0F

typedef enum Tone { TONE_PLAIN, TONE_HARM, TONE_NOTICE, TONE_FAIL } Tone;

typedef struct Note {
    Tone tone;
    FigureText text, brief; /* the second is for a narrow cell, unless it is empty */
} Note;

static const RevealedNode *revealed_of(const Cluster *cluster, HostId host)
{
    const Revealed *revealed = cluster->input->terminal->revealed;
    return revealed ? &revealed->nodes[host] : NULL;
}

/* --- membership --- */

static bool is_down(const Cluster *cluster, HostId host)
{
    return cluster_process(cluster, host)->status == PROCESS_DEAD;
}

static bool is_empty_and_alone(const Cluster *cluster, HostId host)
{
    if (cluster_facts(cluster, host)->slot_count > 0) return false;
    if (revealed_of(cluster, host) || !state_in_cluster(cluster_process(cluster, host)))
        return false;
    for (uint32_t i = 0; i < cluster->model->hosts.count; i++) {
        if (i != host &&
            cluster_facts(cluster, (HostId)i)->cluster == cluster_facts(cluster, host)->cluster)
            return false;
    }
    return true;
}

/* Whether no other node lists it, and a running member of a cluster has removed it. */
static bool is_forgotten(const Cluster *cluster, HostId host)
{
    const TraceState *state = &cluster->model->state;
    NodeId node = cluster_process(cluster, host)->node;
    Records removals = figure_records(cluster->input, TRACE_PEER_REMOVED, 0);
    TraceRecord record;
    for (uint32_t i = 0; node != NODE_NONE && i < state->hosts.count; i++) {
        if (i != host && state_belief(state, (HostId)i, node)->known) return false;
    }
    for (uint32_t i = 0; i < RECENT_RECORDS && records_take_last(&removals, &record); i++) {
        if (record.host != host && state_host_of(state, record.u.PEER_REMOVED.peer) == host &&
            !is_down(cluster, record.host) && !is_empty_and_alone(cluster, record.host))
            return true;
    }
    return false;
}

/* Once a whole cluster is down, the model has neither its slots nor its members, but each nodes.conf has both. */
bool compact_is_outside(const Cluster *cluster, HostId host)
{
    return is_empty_and_alone(cluster, host) &&
           (!is_down(cluster, host) || cluster->model->shards.count == 0 ||
            is_forgotten(cluster, host));
}

/* --- notes --- */

static Note flag_note(uint16_t flags)
{
    return flags & FLAG_FAIL ? (Note){TONE_FAIL, {"FAIL"}, {""}}
                             : (Note){TONE_NOTICE, {"PFAIL"}, {""}};
}

static Note open_slot_note(OpenSlotState open)
{
    return (Note){TONE_NOTICE,
                  bands_text("%s %u", open.importing ? "importing" : "migrating", open.slot),
                  bands_text("%u %s", open.slot, open.importing ? "in" : "out")};
}

static Note revealed_note(const RevealedNode *node, NodeLook look)
{
    if (node->flags & (FLAG_FAIL | FLAG_PFAIL)) return flag_note(node->flags);
    if (look.is_down) return (Note){TONE_HARM, {"down"}, {""}};
    if (node->has_open_slot) return open_slot_note(node->open_slot);
    if (node->flags & FLAG_REPLICA) {
        if (node->flags & FLAG_NOFAILOVER) return (Note){TONE_NOTICE, {"nofailover"}, {"manual"}};
        if (node->link == REVEALED_DOWN) return (Note){TONE_HARM, {"link down"}, {"no link"}};
        if (node->link == REVEALED_UP) return (Note){TONE_PLAIN, {"link up"}, {""}};
        return (Note){TONE_PLAIN, {"link unknown"}, {"link?"}};
    }
    if (look.role == NODE_OWNS_SLOTS) return (Note){0};
    if (node->are_slots_known) return (Note){TONE_PLAIN, {"no slots"}, {"empty"}};
    if (node->flags & FLAG_PRIMARY) return (Note){TONE_PLAIN, {"primary"}, {""}};
    if (node->process == REVEALED_UP) return (Note){TONE_PLAIN, {"replies"}, {"up"}};
    return (Note){0};
}

/* The number of slots matters once the ranges do not show it. */
static Note owner_note(const Cluster *cluster, HostId host)
{
    const HostState *process = cluster_process(cluster, host);
    RequestResult write = observed_result(process, ACCESS_WRITE);
    uint16_t slots = cluster_facts(cluster, host)->slot_count;
    if (process->open_slots.count > 0) return open_slot_note(process->open_slots.items[0]);
    if (observed_rejects(process, ACCESS_READ))
        return cluster->model->states_new > 0 ? (Note){TONE_PLAIN, {"starting"}, {""}}
                                              : (Note){TONE_HARM, {"refuses"}, {""}};
    if (write == RESULT_PAUSED) return (Note){TONE_PLAIN, {"paused"}, {""}};
    if (write == RESULT_NO_REPLY) return (Note){TONE_HARM, {"blocked"}, {""}};
    if (write != RESULT_SERVED) return (Note){TONE_HARM, {"refuses writes"}, {"no writes"}};
    if (cluster->model->migration.nodes.count == 0) return (Note){0};
    return (Note){TONE_PLAIN,
                  bands_text("%s slot%s", count_text(slots).chars, slots == 1 ? "" : "s"),
                  bands_text("%s", count_text(slots).chars)};
}

static Note note_of(const Compact *self, NodeLook look)
{
    const Cluster *cluster = self->cluster;
    const RevealedNode *revealed = revealed_of(cluster, look.host);
    if (revealed) return revealed_note(revealed, look);
    uint16_t flag = cluster_flag_of(cluster, look.host);
    bool is_outside = compact_is_outside(cluster, look.host);
    if (flag != 0) return flag_note(flag);
    if (is_forgotten(cluster, look.host))
        return is_outside || look.is_down ? (Note){TONE_PLAIN, {"removed"}, {"out"}}
                                          : (Note){TONE_PLAIN, {"forgotten"}, {"out"}};
    if (look.is_down) return (Note){TONE_HARM, {"down"}, {""}};
    if (look.is_frozen) return (Note){TONE_HARM, {"frozen"}, {""}};
    if (self->is_unformed || !state_in_cluster(cluster_process(cluster, look.host)))
        return (Note){0};
    if (is_outside) return (Note){TONE_PLAIN, {"not joined"}, {"alone"}};
    if (look.role == NODE_OWNS_SLOTS) return owner_note(cluster, look.host);
    if (look.role == NODE_WITHOUT_SLOTS) return (Note){TONE_PLAIN, {"no slots"}, {"empty"}};
    if (cluster_link_is_up(cluster, look.host)) return (Note){0};
    ReplState link = cluster_process(cluster, look.host)->repl;
    if (link == REPL_CONNECTING) return (Note){TONE_PLAIN, {"connecting"}, {"no link"}};
    if (link == REPL_SYNC) return (Note){TONE_PLAIN, {"syncing"}, {"sync"}};
    return (Note){TONE_PLAIN, {"link down"}, {"no link"}};
}

static void draw_note(Diagram *diagram, HostId host, const Note *note, Point at, float width)
{
    const Theme *colors = &diagram->colors;
    const Color inks[] = {colors->text2, colors->danger_text, colors->ink, colors->danger_ink};
    const Color plates[] = {COLOR_NONE, COLOR_NONE, colors->text, colors->danger};
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .color = inks[note->tone], .on = plates[note->tone]};
    bool is_brief =
        note->brief.chars[0] && diagram_text_width(diagram, style, note->text.chars) > width;
    const char *text = is_brief ? note->brief.chars : note->text.chars;
    if (diagram_text_width(diagram, style, text) <= width)
        figure_draw_plate(diagram, host, at, style, text);
}

/* --- keys --- */

/* Draws the watched key that the node has stored last. One of the present command waits for its last message. */
static bool draw_key(const Cluster *cluster, HostId host, uint64_t after, Rect room)
{
    const FigureInput *input = cluster->input;
    const FigureTerminal *terminal = input->terminal;
    Records changes = figure_records(input, TRACE_KEY_CHANGED, after);
    TraceRecord record;
    for (uint32_t i = 0; i < RECENT_RECORDS && records_take_last(&changes, &record); i++) {
        TraceText key = record.u.KEY_CHANGED.key;
        bool is_new = terminal->command.count > 0 && record.seq > terminal->command.input_seq;
        if (record.host != host ||
            (is_new && terminal->shown < figure_message_count(&terminal->command)) ||
            !watched_state(&input->index->watched, key, host, cluster->model->state.seq).exists)
            continue;
        FigureText name = figure_text(key);
        KeyLook look = {host, name.chars, .state = is_new ? KEY_HIGHLIGHTED : KEY_SHOWN,
                        .size = TEXT_SIZE_DENSE};
        float width = diagram_key_width(cluster->diagram, look);
        if (width > room.w) continue;
        diagram_key(cluster->diagram, look, rect_inset(room, (room.w - width) / 2, 0));
        return true;
    }
    return false;
}

/* --- nodes --- */

DiagramObject *compact_draw_node(const Cluster *cluster, HostId host, Point center, float size)
{
    Diagram *diagram = cluster->diagram;
    const RevealedNode *revealed = revealed_of(cluster, host);
    NodeLook look = figure_node_look(cluster->model, host);
    bool is_unknown = revealed && !revealed->are_slots_known && !(revealed->flags & FLAG_REPLICA);
    bool is_dashed = is_unknown || compact_is_outside(cluster, host);
    if (is_dashed) look.shard = SHARD_NONE;
    if (is_dashed) look.role = NODE_WITHOUT_SLOTS;
    if (is_unknown && !look.is_down) look.badge = BADGE_SUSPECTED;
    diagram_focus(diagram, figure_in_focus(cluster->input, host));
    DiagramObject *node = diagram_node(diagram, look, center, size);
    if (is_dashed) diagram->list.items.items[node->first].stroke.dash = (Dash){7, 5, 0};
    if (is_unknown) node->state |= NODE_STATE_UNKNOWN;
    return node;
}

/* Returns the bottom of what it has drawn. */
static float draw_labelled(const Compact *self, uint32_t index)
{
    const Cluster *cluster = self->cluster;
    const NodeBox *node = &cluster->nodes[index];
    HostId host = node->look.host;
    Point center = rect_center(node->rect), at = {rect_right(node->rect) + 8, center.y};
    float y = rect_bottom(node->rect) + 4, width = self->cells[index].w - 6;
    TextStyle style = {TEXT_SIZE_DENSE, .width = width};
    compact_draw_node(cluster, host, center, cluster->node_size);
    if (self->has_side_ports) style = (TextStyle){18, .is_mono = true};
    if (!self->has_side_ports || node->row > 0) {
        at = (Point){center.x, y + COMPACT_LINE / 2};
        style.align = ALIGN_CENTER;
        y += COMPACT_LINE;
    }
    figure_draw_address(cluster->diagram, cluster->input, host, at, style);
    Note note = note_of(self, node->look);
    bool has_note = note.text.chars[0] != '\0';
    bool allows_key = node->row == 0 && note.tone == TONE_PLAIN && !revealed_of(cluster, host);
    uint64_t after = has_note ? cluster->input->terminal->command.input_seq
                              : 0; /* only a new key replaces a note */
    if (allows_key &&
        draw_key(cluster, host, after, (Rect){center.x - width / 2, y, width, KEY_CARD}))
        return y + KEY_CARD;
    if (!has_note) return y;
    draw_note(cluster->diagram, host, &note, (Point){center.x, y + COMPACT_LINE / 2}, width);
    return y + COMPACT_LINE;
}

static void draw_link(const Cluster *cluster, const NodeBox *replica, Point from)
{
    HostId host = replica->look.host;
    const RevealedNode *revealed = revealed_of(cluster, host);
    bool is_unknown = revealed && revealed->link == REVEALED_NOTHING;
    Point center = rect_center(replica->rect);
    from.x += (center.x - from.x) / 3;
    Point to =
        point_between(center, from, (replica->rect.h / 2 + 1) / point_distance(center, from));
    diagram_focus(cluster->diagram, !is_unknown && figure_in_focus(cluster->input, host));
    diagram_link(cluster->diagram, host, is_unknown ? SHARD_NONE : replica->look.shard, from, to,
                 revealed ? revealed->link == REVEALED_DOWN
                          : replica->look.is_down || !cluster_link_is_up(cluster, host));
}

void compact_draw_nodes(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        const NodeBox *node = &cluster->nodes[i];
        Point below = {rect_center(node->rect).x, draw_labelled(self, i) + 2};
        for (const NodeBox *other = cluster->nodes; other < cluster->nodes + cluster->node_count;
             other++) {
            if (other->column == node->column && other->row > node->row &&
                cluster_primary_of(cluster, other->look.host) == node->look.host)
                draw_link(cluster, other, below);
        }
    }
}
