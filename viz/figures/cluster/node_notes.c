/* node_notes.c -- chooses and draws the short texts below a node, such as its epoch; see node_notes.h. */
#include "viz/figures/cluster/node_notes.h"

#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/describe.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#define NOTES_MAX     3u
#define BOX_HEIGHT    (FLAG_HEIGHT + 4) /* of a ballot or a warning below a node */
#define LETTER_HEIGHT 11.0f             /* height of lower-case letters in a text below a node */

/* The lines of text below a node, such as its epoch or version. Each remark has only the form that fits. */
typedef struct Notes {
    bool has_ballot; /* a box that says whether the node votes comes first */
    Remarks lines;
    float height;
} Notes;

static const TextStyle note_style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};

FigureText node_notes_epoch(const Cluster *self, const NodeBox *node)
{
    if (node->look.role != NODE_OWNS_SLOTS || cluster_hides(self, "epochs") ||
        (!figure_lists(self->input, "show", "epochs") && !node_has_rival(self, node)))
        return (FigureText){""};
    return bands_text("epoch %" PRIu64, cluster_host_model(self, node->look.host)->epoch);
}

/* Returns a note such as "v7.0", which is highlighted if the run began with another version. */
static Remark version_note(const Cluster *self, const NodeBox *node)
{
    const Model *model = self->model;
    uint8_t index =
        model->versions.count > 0 ? cluster_host_model(self, node->look.host)->version : 0;
    if (!figure_lists(self->input, "show", "versions")) return (Remark){0};
    VersionName version = index > 0
                              ? model->versions.items[index].name
                              : version_name_of(slice_of(trace_header(model->trace)->profile));
    const char *name = version.chars + strcspn(version.chars, "0123456789");
    if (!name[0]) return (Remark){0};
    return (Remark){index > 0 ? TONE_NOTICE : TONE_PLAIN, {bands_text("v%s", name)}};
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

static bool shows_service(const Cluster *self, const NodeBox *node)
{
    return node->look.role == NODE_OWNS_SLOTS && !self->input->is_question &&
           !cluster_hides(self, "flags");
}

static bool refuses_requests(const Cluster *self, const NodeBox *node)
{
    return shows_service(self, node) &&
           observed_rejects(cluster_process(self, node->look.host), ACCESS_READ);
}

/* Returns a note such as "port 16379 closed", if a firewall drops what some host sends to that port. */
static Remark firewall_note(const Cluster *self, const NodeBox *node)
{
    const TraceState *state = &self->model->state;
    const AddrState *addr = &state->addrs.items[cluster_process(self, node->look.host)->addr];
    for (uint32_t i = state->rules.count;
         i-- > 0 && figure_lists(self->input, "show", "firewalls");) {
        const NetRuleState *rule = &state->rules.items[i];
        int port = rule->port == PORT_BUS ? addr->bus_port : addr->port;
        if (rule->port != PORT_ANY && bitset_has(rule->to, node->look.host))
            return (Remark){TONE_HARM,
                            {bands_text("port %d closed", port), bands_text("%d closed", port)}};
    }
    return (Remark){0};
}

static float note_height(Tone tone)
{
    return tone == TONE_ALARM ? BOX_HEIGHT : NOTE_HEIGHT;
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

/* Whether a line of this size fits at the top of `room`, with its letters clear of flags and badges. */
static bool has_room(const Cluster *self, Rect room, float width, float height)
{
    Rect letters = {rect_center(room).x - width / 2, room.y + (height - LETTER_HEIGHT) / 2, width,
                    LETTER_HEIGHT};
    return width <= room.w && height <= room.h + 2 && !cluster_mark_covers(self, letters);
}

/* Adds a line of text below a node, followed by its full form for the description. Returns false if there is no room
 * for it. */
static bool add_note(const Cluster *self, Notes *notes, Rect room, Remark note)
{
    Diagram *diagram = self->diagram;
    const char *text = remark_fitting(diagram, &note, note_style, room.w);
    float height = note_height(note.tone),
          width = note.tone == TONE_ALARM ? diagram_flag_width(diagram, FLAG_WARNING, text)
                                          : diagram_text_width(diagram, note_style, text);
    room = (Rect){room.x, room.y + notes->height, room.w, room.h - notes->height};
    if (!text[0] || notes->has_ballot + notes->lines.count == NOTES_MAX ||
        !has_room(self, room, width, height))
        return false;
    remark_add(&notes->lines, (Remark){note.tone, {bands_text("%s", text), note.forms[0]}});
    notes->height += height;
    return true;
}

/* Adds the warning "two owners", but leaves room for the epoch, which decides between the two claims. */
static void add_two_owners(const Cluster *self, Notes *notes, Rect room, FigureText *epoch)
{
    Rect rest = room;
    if (epoch->chars[0]) rest.h -= NOTE_HEIGHT;
    if (add_note(self, notes, rest, (Remark){TONE_ALARM, {{"two owners"}}}) ||
        add_note(self, notes, rest, (Remark){TONE_HARM, {{"two owners"}}}) || !epoch->chars[0])
        return;
    if (add_note(self, notes, room,
                 (Remark){TONE_ALARM, {bands_text("two owners, %s", epoch->chars)}}))
        epoch->chars[0] = '\0';
}

/* `omitted` has the topics that the figure states once for all nodes. */
static Notes collect_notes(const Cluster *self, const NodeBox *node, unsigned omitted)
{
    Notes notes = {0};
    HostId host = node->look.host;
    Rect room = note_room(self, node);
    if (self->is_overview) return notes;
    FigureText epoch = {""};
    if (!node->is_open) epoch = node_notes_epoch(self, node);
    float ballot =
        diagram_text_width(self->diagram, (TextStyle){TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD},
                           node->look.role == NODE_OWNS_SLOTS ? "votes" : "no vote");
    notes.has_ballot =
        cluster_has_ballot(self, node) && has_room(self, room, ballot + 2, BOX_HEIGHT);
    if (notes.has_ballot) notes.height = BOX_HEIGHT;
    if (is_one_of_two_owners(self->model, host)) add_two_owners(self, &notes, room, &epoch);
    add_note(self, &notes, room, (Remark){TONE_PLAIN, {epoch}});
    add_note(self, &notes, room, version_note(self, node));
    add_note(self, &notes, room, firewall_note(self, node));
    unsigned topics = ABOUT_MACHINE | (node->look.is_frozen ? ABOUT_PROCESS : 0) |
                      (shows_service(self, node) ? ABOUT_SERVICE : 0);
    Remarks states = remark_on_node(self->input, host, topics & ~omitted);
    for (uint32_t i = 0; i < states.count; i++) add_note(self, &notes, room, states.items[i]);
    const char *fate = node->writes.is_lost      ? "lost"
                       : node->writes.is_at_risk ? "at risk"
                                                 : "only here";
    if (node->writes.count > 0 && !node->writes.is_expected && !self->input->is_question)
        add_note(
            self, &notes, room,
            (Remark){TONE_HARM, {bands_text("%s %s", count_text(node->writes.count).chars, fate)}});
    uint16_t slots = cluster_host_model(self, host)->slot_count;
    if (node->look.role == NODE_OWNS_SLOTS && cluster_side(self, node)->is_fragmented)
        add_note(self, &notes, room,
                 (Remark){TONE_PLAIN,
                          {bands_text("%s slot%s", count_text(slots).chars, plural_s(slots))}});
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
        bottom = fmaxf(bottom,
                       rect_bottom(node->rect) + collect_notes(self, node, ABOUT_REFUSAL).height);
        bottom = fmaxf(bottom, rect_bottom(node->writes.rect));
    }
    if (self->zone_count > 0) bottom += NOTE_HEIGHT;
    *at = (Point){rect_center(self->sides[0].bar).x, bottom + 6 + NOTE_HEIGHT / 2};
    return refusing > 1 && bottom + NOTE_HEIGHT <= self->sides[0].rows.bottom;
}

static Notes notes_of(const Cluster *self, const NodeBox *node)
{
    Point unused;
    bool is_common = refuses_requests(self, node) && place_common_refusal(self, &unused);
    return collect_notes(self, node, is_common ? ABOUT_REFUSAL : 0);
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
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++)
        if (refuses_requests(self, node))
            cluster_describe_note(self->diagram, node->look.name, "refuses requests");
}

void node_notes_draw(const Cluster *self, const NodeBox *node)
{
    Diagram *diagram = self->diagram;
    Notes notes = notes_of(self, node);
    Rect room = note_room(self, node);
    if (notes.has_ballot) cluster_draw_ballot(self, node, rect_take_top(&room, BOX_HEIGHT));
    diagram_focus(diagram, cluster_in_focus(self, node->look.host));
    for (const Remark *note = notes.lines.items; note < notes.lines.items + notes.lines.count;
         note++) {
        const char *text = note->forms[0].chars;
        Point at = rect_center(rect_take_top(&room, note_height(note->tone)));
        cluster_describe_note(diagram, node->look.name, note->forms[1].chars);
        if (note->tone == TONE_ALARM) {
            diagram_flag(diagram, node->look.host, FLAG_WARNING, text, at, ALIGN_CENTER);
            continue;
        }
        diagram_object(diagram, OBJECT_LABEL, node->look.host, text);
        float width = diagram_text_width(diagram, note_style, text) + 12;
        if (self->zone_count > 0) /* a zone border may run behind the text, so cover it */
            draw_rect(&diagram->list, (Rect){at.x - width / 2, at.y - 12, width, 26}, 6,
                      diagram->background, STROKE_NONE);
        TextStyle style = note_style;
        if (note->tone == TONE_NOTICE) {
            style.on = diagram->colors.text;
            style.color = diagram->colors.stage;
            draw_rect(&diagram->list, (Rect){at.x - width / 2, at.y - 12, width, 24}, 6, style.on,
                      STROKE_NONE);
        }
        if (note->tone == TONE_HARM) style.color = diagram->colors.danger_text;
        diagram_text(diagram, at, style, text);
    }
}

float node_notes_height(const Cluster *self, const NodeBox *node)
{
    return notes_of(self, node).height;
}
