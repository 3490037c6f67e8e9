/* node_notes.c -- chooses and draws the short texts below a node, such as its epoch; see node_notes.h. */
#include "viz/figures/cluster/node_notes.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define NOTES_MAX     3u
#define LETTER_HEIGHT 11.0f /* height of lower-case letters in a text below a node */

typedef enum NoteKind { NOTE_PLAIN, NOTE_HARM, NOTE_WARNING, NOTE_BALLOT, NOTE_UPGRADE } NoteKind;

typedef struct Note {
    NoteKind kind;
    char text[32];
} Note;

/* The lines of text below a node, such as its epoch or version. */
typedef struct Notes {
    Note items[NOTES_MAX];
    uint32_t count;
    float height;
} Notes;

/* Returns the note with a slot owner's epoch, if the epoch decides between two claims or the script asks for it. */
static Note epoch_note(const Cluster *self, const NodeBox *node)
{
    Note note = {NOTE_PLAIN, ""};
    if (node->look.role == NODE_OWNS_SLOTS && !cluster_hides(self, "epochs") &&
        (figure_lists(self->input, "show", "epochs") || node_has_rival(self, node)))
        snprintf(note.text, sizeof(note.text), "epoch %" PRIu64,
                 cluster_host_model(self, node->look.host)->epoch);
    return note;
}

/* Returns a note such as "v7.0", which is highlighted if the run began with another version. */
static Note version_note(const Cluster *self, const NodeBox *node)
{
    const Model *model = self->model;
    uint8_t index =
        model->versions.count > 0 ? cluster_host_model(self, node->look.host)->version : 0;
    Note note = {index > 0 ? NOTE_UPGRADE : NOTE_PLAIN, ""};
    if (!figure_lists(self->input, "show", "versions")) return note;
    const char *name =
        index > 0 ? model->versions.items[index].name.chars : trace_header(model->trace)->profile;
    name += strcspn(name, "0123456789");
    if (name[0]) snprintf(note.text, sizeof(note.text), "v%.*s", (int)strcspn(name, " "), name);
    return note;
}

static bool is_one_of_two_owners(const Model *model, HostId host)
{
    for (uint32_t slot = model->contest.first_slot; model->contest.total > 0 && slot < SLOT_COUNT;
         slot++) {
        HostId second = model->second_host[slot];
        if (second != HOST_NONE && (second == host || model->owner_host[slot] == host)) return true;
    }
    return false;
}

static bool refuses_requests(const Cluster *self, const NodeBox *node)
{
    const HostState *process = cluster_process(self, node->look.host);
    return node->look.role == NODE_OWNS_SLOTS && state_runs_node(process) &&
           observed_rejects(process, ACCESS_READ) && !self->input->is_question &&
           !cluster_hides(self, "flags");
}

/* Returns a note such as "blocked" or "paused" for a running owner that does not serve writes; else an empty note. */
static Note condition_note(const Cluster *self, const NodeBox *node)
{
    const HostState *process = cluster_process(self, node->look.host);
    RequestResult read = observed_result(process, ACCESS_READ),
                  write = observed_result(process, ACCESS_WRITE);
    if (node->look.role != NODE_OWNS_SLOTS || !state_runs_node(process) ||
        self->input->is_question || cluster_hides(self, "flags") || write == RESULT_SERVED ||
        observed_rejects(process, ACCESS_READ))
        return (Note){0};
    if (read == RESULT_NO_REPLY) return (Note){NOTE_HARM, "blocked"};
    if (read == RESULT_PAUSED) return (Note){NOTE_PLAIN, "paused"};
    return write == RESULT_PAUSED ? (Note){NOTE_PLAIN, "writes paused"}
                                  : (Note){NOTE_HARM, "refuses writes"};
}

/* Returns a note such as "port 16379 closed", if a firewall drops what some host sends to that port. */
static Note firewall_note(const Cluster *self, const NodeBox *node, const char *prefix)
{
    const TraceState *state = &self->model->state;
    const AddrState *addr = &state->addrs.items[cluster_process(self, node->look.host)->addr];
    Note note = {NOTE_HARM, ""};
    for (uint32_t i = 0; i < state->rules.count && figure_lists(self->input, "show", "firewalls");
         i++) {
        const NetRuleState *rule = &state->rules.items[i];
        if (rule->port != PORT_ANY && bitset_has(rule->to, node->look.host))
            snprintf(note.text, sizeof(note.text), "%s%d closed", prefix,
                     rule->port == PORT_BUS ? addr->bus_port : addr->port);
    }
    return note;
}

/* Whether the slot bar is too fragmented to link ranges to owners, so that this owner shows its slot count instead. */
static bool is_scattered(const Cluster *self, const NodeBox *node)
{
    return node->look.role == NODE_OWNS_SLOTS && self->has_bar &&
           diagram_find(self->diagram, OBJECT_SHAPE, HOST_NONE, "fragmented slots");
}

static float note_height(Note note)
{
    return note.kind == NOTE_WARNING || note.kind == NOTE_BALLOT ? FLAG_HEIGHT + 4 : NOTE_HEIGHT;
}

static float note_width(const Cluster *self, Note note)
{
    if (note.kind == NOTE_WARNING)
        return diagram_flag_width(self->diagram, FLAG_WARNING, note.text);
    return diagram_text_width(
        self->diagram, (TextStyle){.size = TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD}, note.text);
}

/* Returns the room for text below a node, as far as the next node or its box of unreplicated writes. */
static Rect note_room(const Cluster *self, const NodeBox *node)
{
    const Column *column = &self->columns[node->column];
    float width = column->width - 4, bottom = cluster_side(self, node)->rows.bottom,
          top = rect_bottom(node->rect) + 4;
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        const NodeBox *other = &self->nodes[i];
        if (other->row > node->row) bottom = fminf(bottom, other->rect.y);
        if (other != node && other->row == node->row) width = node->rect.w + 10;
    }
    if (node->writes.rect.y > top) bottom = fminf(bottom, node->writes.rect.y);
    return (Rect){rect_center(node->rect).x - width / 2, top, width, bottom - top};
}

/* Adds a line of text below a node. Returns false if there is no room for it. */
static bool add_note(const Cluster *self, Notes *notes, Rect room, Note note)
{
    if (!note.text[0] || notes->count == NOTES_MAX || note_width(self, note) > room.w ||
        notes->height + note_height(note) > room.h + 2)
        return false;
    float width = note_width(self, note), middle = room.y + notes->height + note_height(note) / 2;
    Rect letters = {rect_center(room).x - width / 2, middle - LETTER_HEIGHT / 2, width,
                    LETTER_HEIGHT};
    if (cluster_mark_covers(self, letters)) return false;
    notes->items[notes->count++] = note;
    notes->height += note_height(note);
    return true;
}

/* Adds the warning "two owners", but leaves room for the epoch, which decides between the two claims. */
static void add_two_owners(const Cluster *self, Notes *notes, Rect room, Note *epoch)
{
    Rect rest = room;
    if (epoch->text[0]) rest.h -= NOTE_HEIGHT;
    if (add_note(self, notes, rest, (Note){NOTE_WARNING, "two owners"}) ||
        add_note(self, notes, rest, (Note){NOTE_HARM, "two owners"}) || !epoch->text[0])
        return;
    Note both = {NOTE_WARNING, ""};
    int size = snprintf(both.text, sizeof(both.text), "two owners, %s", epoch->text);
    if ((size_t)size < sizeof(both.text) && add_note(self, notes, room, both))
        epoch->text[0] = '\0';
}

static Notes collect_notes(const Cluster *self, const NodeBox *node, bool has_refusal)
{
    Notes notes = {0};
    Rect room = note_room(self, node);
    if (self->is_overview) return notes;
    Note epoch = node->is_open ? (Note){NOTE_PLAIN, ""} : epoch_note(self, node);
    if (cluster_has_ballot(self, node))
        add_note(self, &notes, room,
                 node->look.role == NODE_OWNS_SLOTS ? (Note){NOTE_BALLOT, "votes"}
                                                    : (Note){NOTE_BALLOT, "no vote"});
    if (is_one_of_two_owners(self->model, node->look.host))
        add_two_owners(self, &notes, room, &epoch);
    add_note(self, &notes, room, epoch);
    add_note(self, &notes, room, version_note(self, node));
    if (!add_note(self, &notes, room, firewall_note(self, node, "port ")))
        add_note(self, &notes, room, firewall_note(self, node, ""));
    if (has_refusal && refuses_requests(self, node) &&
        !add_note(self, &notes, room, (Note){NOTE_HARM, "refuses requests"}))
        add_note(self, &notes, room, (Note){NOTE_HARM, "refuses"});
    Note condition = condition_note(self, node);
    if (condition.text[0] != '\0') add_note(self, &notes, room, condition);
    if (node->writes.count > 0 && !node->writes.is_expected && !self->input->is_question) {
        Note note = {NOTE_HARM, ""};
        snprintf(note.text, sizeof(note.text), "%.15s %s", count_text(node->writes.count).chars,
                 node->writes.is_lost      ? "lost"
                 : node->writes.is_at_risk ? "at risk"
                                           : "only here");
        add_note(self, &notes, room, note);
    }
    if (is_scattered(self, node)) {
        Note note = {NOTE_PLAIN, ""};
        uint16_t slots = cluster_host_model(self, node->look.host)->slot_count;
        snprintf(note.text, sizeof(note.text), "%.8s slot%s", count_text(slots).chars,
                 slots == 1 ? "" : "s");
        add_note(self, &notes, room, note);
    }
    return notes;
}

/* Sets *at for the one line that says that all nodes refuse requests. Returns false if some do not, or without room. */
static bool place_common_refusal(const Cluster *self, Point *at)
{
    uint32_t refusing = 0;
    float bottom = 0;
    if (self->model->states_ok > 0 || self->side_count > 1 || self->is_overview) return false;
    for (uint32_t i = 0; i < self->node_count; i++) {
        const NodeBox *node = &self->nodes[i];
        refusing += refuses_requests(self, node);
        bottom = fmaxf(bottom, rect_bottom(node->rect) + collect_notes(self, node, false).height);
        bottom = fmaxf(bottom, rect_bottom(node->writes.rect));
    }
    if (self->zone_count > 0) bottom += NOTE_HEIGHT;
    *at = (Point){rect_center(self->sides[0].bar).x, bottom + 6 + NOTE_HEIGHT / 2};
    return refusing > 1 && bottom + NOTE_HEIGHT <= self->sides[0].rows.bottom;
}

static Notes notes_of(const Cluster *self, const NodeBox *node)
{
    Point unused;
    return collect_notes(self, node,
                         refuses_requests(self, node) && !place_common_refusal(self, &unused));
}

void node_notes_draw_refusal(const Cluster *self)
{
    Point at;
    if (!place_common_refusal(self, &at)) return;
    diagram_focus(self->diagram, true);
    diagram_label(self->diagram, at,
                  (TextStyle){TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                              .color = self->diagram->colors.danger_text},
                  "Every node refuses requests");
}

void node_notes_draw(const Cluster *self, const NodeBox *node)
{
    Diagram *diagram = self->diagram;
    Notes notes = notes_of(self, node);
    Rect room = note_room(self, node);
    for (uint32_t i = 0; i < notes.count; i++) {
        Note note = notes.items[i];
        Point at = {room.x + room.w / 2, room.y + note_height(note) / 2};
        Rect line = rect_take_top(&room, note_height(note));
        if (note.kind == NOTE_BALLOT) {
            cluster_draw_ballot(self, node, line);
            diagram_focus(diagram, cluster_in_focus(self, node->look.host));
            continue;
        }
        if (note.kind == NOTE_WARNING) {
            diagram_flag(diagram, node->look.host, FLAG_WARNING, note.text, at, ALIGN_CENTER);
            continue;
        }
        diagram_object(diagram, OBJECT_LABEL, node->look.host, note.text);
        float width = note_width(self, note) + 12;
        if (self->zone_count > 0) /* a zone border may run behind the text, so cover it */
            draw_rect(&diagram->list, (Rect){at.x - width / 2, at.y - 12, width, 26}, 6,
                      diagram->background, STROKE_NONE);
        TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
        if (note.kind == NOTE_UPGRADE) {
            style.on = diagram->colors.text;
            style.color = diagram->colors.stage;
            draw_rect(&diagram->list, (Rect){at.x - width / 2, at.y - 12, width, 24}, 6, style.on,
                      STROKE_NONE);
        }
        if (note.kind == NOTE_HARM) style.color = diagram->colors.danger_text;
        diagram_text(diagram, at, style, note.text);
    }
}

float node_notes_height(const Cluster *self, const NodeBox *node)
{
    return notes_of(self, node).height;
}

FigureText node_notes_epoch(const Cluster *self, const NodeBox *node)
{
    Note note = epoch_note(self, node);
    return figure_text(trace_text(note.text));
}
