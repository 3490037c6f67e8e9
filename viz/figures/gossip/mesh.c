/* mesh.c -- see mesh.h. */
#include "viz/figures/gossip/mesh.h"

#include "sim/base/hash/hash.h"
#include "viz/draw/contrast.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/gossip/mesh_read.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define LARGE_MAX    8u /* up to this many nodes are drawn at full size, with two labels each */
#define COUNTS_WIDTH 250.0f
#define NOTE_WIDTH   184.0f
#define NOTE_WRAPPED 100.0f /* width at which a node's label wraps in a narrow area */
#define LINE_HEIGHT  26.0f
#define PI           3.14159265f

/* --- options --- */

static bool hides_flags(const Mesh *self)
{
    return figure_lists(self->input, "hide", "flags");
}

static bool shows_timers(const Mesh *self)
{
    return figure_lists(self->input, "show", "timers");
}

static bool all_refuse(const Mesh *self)
{
    return self->model->covered > 0 && self->model->states_ok == 0;
}

/* --- layout --- */

/* Returns the direction from the ring's centre to node number `place`. Nodes run clockwise from the top left. */
static Point direction_of(const Mesh *self, uint32_t place)
{
    float angle = 2 * PI * ((float)place - 0.5f) / (float)self->count;
    return (Point){sinf(angle), -cosf(angle)};
}

static void place_nodes(Mesh *self)
{
    self->size = self->count <= LARGE_MAX
                     ? fminf(figure_is_narrow(self->input) ? 60 : 72, floorf(self->rect.h / 5.5f))
                     : 48;
    float height = self->rect.h / 2 - self->size / 2 - 14;
    float width = fminf(self->rect.w / 2 - self->size / 2 - NOTE_WIDTH, 1.35f * height);
    width = fmaxf(width, fminf(0.8f * height, self->rect.w / 2 - self->size));
    if (figure_is_narrow(self->input)) {
        bool has_notes =
            !hides_flags(self) || shows_timers(self) || figure_lists(self->input, "show", "epochs");
        float margin = has_notes ? NOTE_WRAPPED - FIGURE_BLEED : 8;
        width = fminf(0.9f * height, self->rect.w / 2 - self->size / 2 - margin);
    }
    Point center = rect_center(self->rect);
    for (uint32_t i = 0; i < self->count; i++) {
        Point way = direction_of(self, i);
        NodeLook look = figure_node_look(self->model, self->hosts[i]);
        float body = diagram_node_width(self->diagram, look, self->size);
        self->bodies[i] = (Rect){center.x + way.x * width - body / 2,
                                 center.y + way.y * height - self->size / 2, body, self->size};
    }
}

/* --- lines --- */

static PairState state_of(const Mesh *self, uint32_t a, uint32_t b)
{
    if (mesh_is_cut(self, self->hosts[a], self->hosts[b])) return PAIR_CUT;
    if (self->meets[a][b] || self->meets[b][a]) return PAIR_MET;
    uint32_t count = mesh_connections(self, self->hosts[a], self->hosts[b]);
    if (count < 2) return count == 0 ? PAIR_NONE : PAIR_SINGLE;
    return self->is_new[a][b] ? PAIR_NEW : PAIR_CONNECTED;
}

static ArrowStyle style_of(const Diagram *diagram, PairState state)
{
    const Theme *colors = &diagram->colors;
    ArrowStyle style = {.width = 2.5f, .is_dashed = state == PAIR_CUT, .has_no_head = true};
    style.color = color_readable(state == PAIR_CUT ? colors->danger_text : colors->text3,
                                 diagram->background, CONTRAST_SHAPE);
    if (state == PAIR_NEW) style = (ArrowStyle){colors->text, .width = 5, .has_no_head = true};
    if (state == PAIR_SINGLE)
        style = (ArrowStyle){colors->text, .width = 4, .is_dashed = state == PAIR_SINGLE};
    if (state == PAIR_MET) style = (ArrowStyle){colors->text2, .width = 3};
    return style;
}

/* Where the line from the middle of a node to a point leaves the node. */
static Point edge_towards(Rect body, Point to)
{
    Point from = rect_center(body);
    float dx = to.x - from.x, dy = to.y - from.y;
    float part = 1 / fmaxf(fmaxf(fabsf(dx) / (body.w / 2 + 4), fabsf(dy) / (body.h / 2 + 4)), 2);
    return (Point){from.x + dx * part, from.y + dy * part};
}

static void draw_cross(Diagram *diagram, Point at)
{
    draw_disc(&diagram->list, at, 12, diagram->background, STROKE_NONE);
    symbol_cross(diagram, at, 7, diagram->colors.danger_text, 3.5f);
}

/* The distance from a point to the line through two nodes. */
static float distance_to_pair(const Mesh *self, Point at, uint32_t a, uint32_t b)
{
    Point from = rect_center(self->bodies[a]), to = rect_center(self->bodies[b]);
    float dx = to.x - from.x, dy = to.y - from.y;
    return fabsf(dx * (at.y - from.y) - dy * (at.x - from.x)) / fmaxf(hypotf(dx, dy), 1);
}

/* Returns the point on the line between nodes a and b that is furthest from the lines between all other pairs. */
static Point cross_point(const Mesh *self, uint32_t a, uint32_t b, const Point ends[2])
{
    Point best = ends[0];
    float most = -1;
    for (uint32_t percent = 20; percent <= 80; percent += 3) {
        float part = (float)percent / 100, room = 24 - fabsf(part - 0.5f);
        Point at = {ends[0].x + (ends[1].x - ends[0].x) * part,
                    ends[0].y + (ends[1].y - ends[0].y) * part};
        for (uint32_t i = 0; i < self->count; i++) {
            for (uint32_t k = i + 1; k < self->count; k++) {
                if ((i != a || k != b) && (i != b || k != a))
                    room = fminf(room, distance_to_pair(self, at, i, k));
            }
        }
        if (room <= most) continue;
        most = room;
        best = at;
    }
    return best;
}

static void describe_pair(const Mesh *self, HostId a, HostId b, PairState state, uint64_t line)
{
    static const char *const verbs[][2] = {
        [PAIR_NEW] = {"is newly connected to", "are newly connected to"},
        [PAIR_CUT] = {"is cut off from", "are cut off from"},
        [PAIR_MET] = {"has received CLUSTER MEET for", "have received CLUSTER MEET for"},
        [PAIR_SINGLE] = {"has a one-way connection to", "have a one-way connection to"}};
    if (state == PAIR_CONNECTED)
        description_add(&self->diagram->description,
                        (Statement){TOPIC_OVERVIEW, "A line", "joins", NULL,
                                    "each pair of connected nodes", .message = line});
    else
        relation_state(self->diagram, self->input,
                       (Relation){TOPIC_KEYS, a, verbs[state][0], verbs[state][1], b, line});
}

static void describe_isolation(const Mesh *self, uint32_t place)
{
    for (uint32_t i = 0; i < self->count; i++) {
        if (i != place && state_of(self, place, i) != PAIR_NONE) return;
    }
    relation_state(self->diagram, self->input,
                   (Relation){TOPIC_KEYS, self->hosts[place], "has no connection",
                              "have no connection", .object = HOST_NONE});
}

static void draw_pair(const Mesh *self, uint32_t a, uint32_t b, PairState state)
{
    Diagram *diagram = self->diagram;
    Point ends[] = {edge_towards(self->bodies[a], rect_center(self->bodies[b])),
                    edge_towards(self->bodies[b], rect_center(self->bodies[a]))};
    uint64_t pair = hash_u64(hash_u64(state == PAIR_CUT, self->hosts[a]), self->hosts[b]) | 1;
    ArrowStyle style = style_of(diagram, state);
    if (state == PAIR_CONNECTED && self->count > LARGE_MAX) style.width = 1.5f;
    DiagramObject *line = diagram_arrow(diagram, pair, ends, 2, style);
    line->state = state;
    snprintf(line->name, sizeof(line->name), "%s %s", mesh_process_of(self, self->hosts[a])->name,
             mesh_process_of(self, self->hosts[b])->name);
    describe_pair(self, self->hosts[a], self->hosts[b], state, pair);
    if (state != PAIR_CUT) return;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "cut");
    draw_cross(diagram, cross_point(self, a, b, ends));
}

/* Whether the line between two nodes starts at `a` rather than `b`, as when `a` opened their only bus connection. */
static bool leads(const Mesh *self, uint32_t a, uint32_t b, PairState state)
{
    if (state == PAIR_SINGLE) return mesh_has_opened(self, self->hosts[a], self->hosts[b]);
    return state == PAIR_MET ? self->meets[a][b] : a < b;
}

/* Draws the line between each two nodes whose connection is in `state`. Returns whether there are any. */
static bool draw_pairs(const Mesh *self, PairState state)
{
    bool has_any = false;
    for (uint32_t a = 0; a < self->count; a++) {
        for (uint32_t b = a + 1; b < self->count; b++) {
            if (state_of(self, a, b) != state) continue;
            if (leads(self, a, b, state)) draw_pair(self, a, b, state);
            if (leads(self, b, a, state)) draw_pair(self, b, a, state);
            has_any = true;
        }
    }
    return has_any;
}

/* --- nodes --- */

typedef struct Notes {
    char lines[6][40];
    uint32_t count;
} Notes;

#define ADD_NOTE(notes, ...)                                                                       \
    snprintf((notes).lines[(notes).count++], sizeof((notes).lines[0]), __VA_ARGS__)

static Notes notes_of(const Mesh *self, uint32_t place)
{
    Notes notes = {0};
    HostId host = self->hosts[place], suspect = HOST_NONE;
    const HostState *process = mesh_process_of(self, host);
    uint32_t suspects = 0;
    if (!state_runs_node(process)) return notes;
    for (uint32_t i = 0; i < self->count; i++) {
        suspects += self->suspects[place][i];
        if (!self->suspects[place][i]) continue;
        suspect = self->hosts[i];
        Relation relation = {TOPIC_RESULT, host, "suspects", "suspect", .object = suspect};
        if (shows_timers(self)) relation.verb = relation.plural = "got no reply in time from";
        relation_state(self->diagram, self->input, relation);
    }
    if (suspects > 0 && shows_timers(self)) {
        if (suspects == 1)
            ADD_NOTE(notes, "no reply from %s", mesh_process_of(self, suspect)->name);
        else ADD_NOTE(notes, "%u nodes silent", suspects);
        ADD_NOTE(notes, "for %.3g s", (double)process->node_timeout_ms / 1000);
    } else if (suspects == 1) ADD_NOTE(notes, "suspects %s", mesh_process_of(self, suspect)->name);
    else if (suspects > 1) ADD_NOTE(notes, "suspects %u nodes", suspects);
    if (figure_lists(self->input, "show", "epochs") && self->model->hosts.items[host].is_primary) {
        ADD_NOTE(notes, "epoch %" PRIu64, self->model->hosts.items[host].epoch);
        description_add_text(&self->diagram->description, TOPIC_RESULT, "The claim of %s has %s.",
                             process->name, notes.lines[notes.count - 1]);
    }
    if (hides_flags(self)) return notes;
    if (process->handshakes.count > 0) ADD_NOTE(notes, "in handshake");
    if (figure_is_voter(self->model, host) && process->state != STATE_OK && !all_refuse(self) &&
        !self->input->is_question) {
        ADD_NOTE(notes, "refuses requests");
        relation_state(self->diagram, self->input,
                       (Relation){TOPIC_RESULT, host, "refuses clients", "refuse clients",
                                  .object = HOST_NONE});
    }
    return notes;
}

/* Draws a node's labels, such as "suspects n2", outside the ring of nodes, where no line passes. */
static void draw_notes(const Mesh *self, uint32_t place)
{
    Notes notes = notes_of(self, place);
    Rect body = self->bodies[place];
    Point way = direction_of(self, place);
    bool is_left = way.x < -0.01f;
    uint32_t most = self->count <= LARGE_MAX ? 2 : 1;
    uint32_t count = notes.count < most ? notes.count : most;
    Point at = {is_left ? body.x - 12 : rect_right(body) + 12, rect_center(body).y};
    if (fabsf(way.y) > 0.9f) at.y += way.y * 16; /* avoid the line to the neighbouring node */
    TextStyle style = {.size = TEXT_SIZE_SMALL, .align = is_left ? ALIGN_RIGHT : ALIGN_LEFT};
    style.width = FIGURE_BLEED + (is_left ? at.x - self->rect.x : rect_right(self->rect) - at.x);
    if (figure_is_narrow(self->input)) style.width = fminf(style.width, NOTE_WRAPPED + 4);
    Paragraph wrapped[2];
    float height = 0;
    for (uint32_t i = 0; i < count; i++) {
        wrapped[i] = paragraph_wrap(self->diagram, style, notes.lines[i]);
        if (!wrapped[i].is_clipped) height += wrapped[i].height + 2;
    }
    at.y = fminf(fmaxf(at.y - height / 2, self->rect.y), rect_bottom(self->rect) - height);
    for (uint32_t i = 0; i < count; i++) {
        if (wrapped[i].is_clipped) continue;
        float half = wrapped[i].height / 2 + 1;
        diagram_object(self->diagram, OBJECT_LABEL, self->hosts[place], notes.lines[i]);
        paragraph_draw(self->diagram, &wrapped[i], (Point){at.x, at.y + half});
        at.y += 2 * half;
    }
}

/* Both ends of a cut link suspect each other, so only the most suspected nodes get a PFAIL flag. */
static void draw_flag(const Mesh *self, uint32_t place)
{
    HostId host = self->hosts[place];
    bool has_failed = self->model->hosts.items[host].worst_flag == FLAG_FAIL;
    uint32_t count = mesh_suspected_by(self, place);
    if (!has_failed && (count == 0 || count < mesh_suspected_by(self, mesh_most_suspected(self))))
        return;
    Rect body = self->bodies[place];
    float outward = self->count > LARGE_MAX ? 10 : 4; /* keep the flag off the node's name */
    Point at = {rect_center(body).x, body.y - outward};
    if (direction_of(self, place).y > 0.1f) at.y = rect_bottom(body) + outward;
    diagram_flag(self->diagram, host, has_failed ? FLAG_HARM : FLAG_NOTICE,
                 has_failed ? "FAIL" : "PFAIL", at, ALIGN_CENTER);
    relation_state_flag(self->diagram, self->input, host, has_failed ? "FAIL" : "PFAIL");
}

/* --- counts --- */

/* The special kinds of lines between nodes, in painting order. The legend lists the last two kinds that occur. */
static const struct {
    PairState state;
    const char *text;
} legends[] = {
    {PAIR_NEW, "new"}, {PAIR_SINGLE, "one way"}, {PAIR_MET, "MEET"}, {PAIR_CUT, "cut link"}};

static void draw_legend(Diagram *diagram, Point at, PairState state, const char *text)
{
    Point ends[] = {at, {at.x + 52, at.y}};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, text);
    arrow_draw(&diagram->list, ends, 2, style_of(diagram, state), 1);
    if (state == PAIR_CUT) draw_cross(diagram, (Point){at.x + 26, at.y});
    diagram_label(diagram, (Point){at.x + 64, at.y},
                  (TextStyle){.size = TEXT_SIZE_SMALL, .color = diagram->colors.text2}, "%s", text);
}

/* Draws the numbers of connections among all nodes, including those not drawn. Returns the point below that text. */
static Point draw_counts(const Mesh *self, Point at)
{
    Diagram *diagram = self->diagram;
    uint32_t pairs = 0, sum = 0, hosts = self->model->hosts.count;
    for (uint32_t a = 0; a < hosts; a++) {
        for (uint32_t b = a + 1; b < hosts && figure_has_node(self->input, a); b++) {
            uint32_t count =
                figure_has_node(self->input, b) ? mesh_connections(self, (HostId)a, (HostId)b) : 0;
            pairs += count > 0;
            sum += count;
        }
    }
    TextStyle style = {.size = 26, .weight = WEIGHT_BOLD};
    uint32_t meets = 0;
    for (uint32_t a = 0; a < self->count; a++) {
        for (uint32_t b = 0; b < self->count; b++) meets += self->meets[a][b];
    }
    if (pairs == 0 && meets > 0) {
        diagram_label(diagram, at, style, "About to connect");
        return (Point){at.x, at.y + 50};
    }
    description_add_text(&diagram->description, TOPIC_NETWORK,
                         "The %u nodes form %s connected pair%s, with %s connection%s.",
                         self->total, count_text(pairs).chars, pairs == 1 ? "" : "s",
                         count_text(sum).chars, sum == 1 ? "" : "s");
    diagram_label(diagram, at, style, "%s connected pair%s", count_text(pairs).chars,
                  pairs == 1 ? "" : "s");
    diagram_label(diagram, (Point){at.x, at.y + 38}, style, "%s connection%s",
                  count_text(sum).chars, sum == 1 ? "" : "s");
    return (Point){at.x, at.y + 88};
}

static void draw_summary(const Mesh *self, Point at)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD,
                       .width = figure_is_portrait(self->input) ? self->rect.w : COUNTS_WIDTH};
    uint32_t worst = mesh_most_suspected(self);
    if (self->total > self->count) {
        diagram_label(diagram, at, style, "%u of %u nodes shown", self->count, self->total);
        at.y += LINE_HEIGHT + 6;
    } else if (mesh_suspected_by(self, worst) > 1 && !hides_flags(self)) {
        diagram_label(diagram, at, style, "%s is suspected by %u",
                      mesh_process_of(self, self->hosts[worst])->name,
                      mesh_suspected_by(self, worst));
        at.y += LINE_HEIGHT + 6;
    }
    style.color = diagram->colors.danger_text;
    if (!all_refuse(self) || hides_flags(self) || self->input->is_question) return;
    description_add_text(&diagram->description, TOPIC_VERDICT, "Every node refuses requests.");
    if (figure_is_portrait(self->input)) {
        diagram_label(diagram, at, style, "Every node refuses requests");
        return;
    }
    diagram_label(diagram, at, style, "Every node");
    diagram_label(diagram, (Point){at.x, at.y + LINE_HEIGHT}, style, "refuses requests");
}

void mesh_draw(Diagram *diagram, const FigureInput *input)
{
    Mesh self = {.diagram = diagram, .input = input, .model = input->model, .rect = input->area};
    bool is_portrait = figure_is_portrait(input);
    Rect counts =
        is_portrait ? rect_take_top(&self.rect, 96) : rect_take_left(&self.rect, COUNTS_WIDTH);
    if (is_portrait) rect_take_bottom(&self.rect, 2 * LINE_HEIGHT + 8); /* for the summary text */
    mesh_choose_nodes(&self);
    if (self.count == 0) return;
    place_nodes(&self);
    mesh_find_new_pairs(&self);
    mesh_find_meetings(&self);
    if (!hides_flags(&self) || shows_timers(&self)) mesh_find_suspicions(&self);

    draw_pairs(&self, PAIR_CONNECTED);
    bool is_drawn[ARRAY_LENGTH(legends)];
    for (size_t i = 0; i < ARRAY_LENGTH(legends); i++)
        is_drawn[i] = draw_pairs(&self, legends[i].state);
    for (uint32_t i = 0; i < self.count; i++) {
        diagram_node(diagram, figure_node_look(self.model, self.hosts[i]),
                     rect_center(self.bodies[i]), self.size);
        draw_notes(&self, i);
        if (self.total == self.count) describe_isolation(&self, i);
    }
    for (uint32_t i = 0; i < self.count && !hides_flags(&self); i++) draw_flag(&self, i);

    Point at = {counts.x, fmaxf(rect_center(counts).y - 110, counts.y + 20)};
    at = draw_counts(&self, at);
    if (is_portrait) at = (Point){rect_right(counts) - 140, counts.y + 22};
    for (size_t i = ARRAY_LENGTH(legends), count = 0; i-- > 0 && count < 2;) {
        if (!is_drawn[i]) continue;
        if (count++ > 0) at.y += 34;
        draw_legend(diagram, at, legends[i].state, legends[i].text);
    }
    draw_summary(&self, is_portrait ? (Point){counts.x, rect_bottom(self.rect) + 18}
                                    : (Point){at.x, at.y + 40});
}
