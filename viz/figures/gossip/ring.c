/* ring.c -- see ring.h. */
#include "viz/figures/gossip/ring.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define PLACES_MAX   12u
#define LARGE_MAX    8u /* up to this many nodes are drawn at full size, and all have labels */
#define NOTE_WIDTH   96.0f
#define NOTE_SMALL   73.0f /* width of a node's label if the ring of nodes is small */
#define CURVE_POINTS 13u
/* How near an arrow across the ring of nodes passes to its centre, as a fraction of the radius. */
#define CENTER_CLEAR 0.62f
#define TIMER_MARGIN 11.0F /* between a node and the frame that shows the 60 s ban after FORGET */
#define BADGE_RADIUS 14.0f
#define PI           3.14159265f

typedef struct Ring {
    const FigureInput *input;
    const Fact *fact;
    Rect rect; /* the area for the nodes and their labels */
    bool is_small;
    /* Label each node with its own opinion of the suspected node, not with what gossip has reported. */
    bool has_opinions;
    Point center;
    float radius, size; /* `radius` of the circle; `size` of a node */
    HostId hosts[PLACES_MAX];
    uint32_t count, places; /* drawn nodes; the same, plus 1 if a stack stands for omitted nodes */
    uint32_t others, others_down;
} Ring;

/* --- layout --- */

/* Chooses the nodes on the ring, in host order. If not all fit, the node that the gossip is about, and the sender and
 * receiver of `heartbeat`, are preferred. */
static void choose_nodes(Ring *ring, const TraceRecord *heartbeat)
{
    const FigureInput *input = ring->input;
    uint32_t hosts = input->model->hosts.count, total = 0, chosen = 0;
    uint64_t shown[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t host = 0; host < hosts; host++) total += figure_has_node(input, host);
    uint32_t most = total <= PLACES_MAX ? total : PLACES_MAX - 1;
    for (int rank = 0; rank < 3; rank++) {
        for (uint32_t host = 0; host < hosts && chosen < most; host++) {
            bool is_essential =
                host == ring->fact->subject ||
                (heartbeat && (host == heartbeat->host || host == heartbeat->u.HEARTBEAT.from));
            if (!figure_has_node(input, host) || bitset_has(shown, host) ||
                (is_essential                     ? 0
                 : bitset_has(input->named, host) ? 1
                                                  : 2) != rank)
                continue;
            bitset_add(shown, host);
            chosen++;
        }
    }
    for (uint32_t host = 0; host < hosts; host++) {
        if (bitset_has(shown, host)) ring->hosts[ring->count++] = (HostId)host;
        else if (figure_has_node(input, host))
            ring->others_down += figure_node_look(input->model, (HostId)host).is_down;
    }
    ring->others = total - ring->count;
    ring->places = ring->count + (ring->others > 0);
}

/* Returns the direction from the ring's centre to position `place`. These run clockwise, from just left of the top. */
static Point direction_of(const Ring *ring, uint32_t place)
{
    float angle = 2 * PI * ((float)place - 0.5f) / (float)ring->places;
    return (Point){sinf(angle), -cosf(angle)};
}

static Point point_at(const Ring *ring, Point direction, float radius)
{
    return (Point){ring->center.x + direction.x * radius, ring->center.y + direction.y * radius};
}

static uint32_t place_of(const Ring *ring, HostId host)
{
    uint32_t place = 0;
    while (place < ring->count && ring->hosts[place] != host) place++;
    return place;
}

static Rect bounds_at(const Diagram *diagram, const Ring *ring, uint32_t place)
{
    Point at = point_at(ring, direction_of(ring, place), ring->radius);
    NodeLook look = figure_node_look(ring->input->model, ring->hosts[place]);
    float width = diagram_node_width(diagram, look, ring->size);
    return (Rect){at.x - width / 2, at.y - ring->size / 2, width, ring->size};
}

/* Returns a node's bounds, including the frame that shows its 60 s ban after CLUSTER FORGET, if it has one. */
static Rect frame_at(const Diagram *diagram, const Ring *ring, uint32_t place)
{
    float margin = ring->fact->hosts.items[ring->hosts[place]].ignores > 0 ? TIMER_MARGIN : 0;
    return rect_inset(bounds_at(diagram, ring, place), -margin, -margin);
}

/* --- arrows --- */

typedef struct Curve {
    Point points[CURVE_POINTS];
    uint32_t count; /* number of points; 0 if the sender or the receiver is not drawn */
    Point middle;
    bool is_straight; /* the arrow joins two neighbours on the ring */
    bool has_room;    /* a message's label fits on the middle of the arrow */
} Curve;

static Point on_curve(Point a, Point control, Point b, float t)
{
    float u = 1 - t;
    return (Point){u * u * a.x + 2 * u * t * control.x + t * t * b.x,
                   u * u * a.y + 2 * u * t * control.y + t * t * b.y};
}

/* The chord between two nodes, bent around the middle of the ring if it would pass through it. */
static Curve curve_between(const Diagram *diagram, const Ring *ring, HostId from, HostId to,
                           bool has_pill)
{
    Curve curve = {0};
    uint32_t first = place_of(ring, from), second = place_of(ring, to);
    if (first == ring->count || second == ring->count || first == second) return curve;
    Rect start = rect_inset(bounds_at(diagram, ring, first), -5, -5);
    Rect end = rect_inset(frame_at(diagram, ring, second), -5, -5);
    Point a = rect_center(start), b = rect_center(end), half = {(a.x + b.x) / 2, (a.y + b.y) / 2};
    Point way = {half.x - ring->center.x, half.y - ring->center.y};
    float away = hypotf(way.x, way.y), chord = hypotf(b.x - a.x, b.y - a.y);
    way = away > 1 ? (Point){way.x / away, way.y / away}
                   : (Point){(b.y - a.y) / chord, (a.x - b.x) / chord};
    uint32_t apart = (first + ring->places - second) % ring->places;
    curve.is_straight = (apart == 1 || apart == ring->places - 1) && ring->places > 2;
    if (!curve.is_straight) away = CENTER_CLEAR * ring->radius;
    else if (chord < 130 && has_pill && !ring->is_small)
        away -= 62; /* bend the arrow inwards, since its label does not fit between the two nodes */
    curve.middle = point_at(ring, way, away);
    Point control = {2 * curve.middle.x - half.x, 2 * curve.middle.y - half.y};
    float low = 0, high = 1;
    while (low < 0.45f && rect_contains(start, on_curve(a, control, b, low))) low += 0.01f;
    while (high > 0.55f && rect_contains(end, on_curve(a, control, b, high))) high -= 0.01f;
    for (; curve.count < CURVE_POINTS; curve.count++)
        curve.points[curve.count] =
            on_curve(a, control, b, low + (high - low) * (float)curve.count / (CURVE_POINTS - 1));
    return curve;
}

/* Moves curve->middle, the place of the message's label, as far as possible from the nodes and the central text. */
static void place_pill(const Diagram *diagram, const Ring *ring, Curve *curve)
{
    float best = -INFINITY;
    for (uint32_t i = 3; i + 3 < curve->count; i++) {
        Point at = curve->points[i];
        float room = fmaxf(fabsf(at.x - ring->center.x) - (ring->is_small ? 104.0f : 118.0f),
                           fabsf(at.y - ring->center.y) - (ring->is_small ? 64.0f : 78.0f));
        /* The label need not avoid the ring's centre if the count of nodes informed by gossip is not drawn there. */
        if (ring->is_small && ring->fact->subject == HOST_NONE) room = INFINITY;
        for (uint32_t place = 0; place < ring->count; place++) {
            Rect node = bounds_at(diagram, ring, place);
            Point center = rect_center(node);
            room = fminf(room, fmaxf(fabsf(at.x - center.x) - node.w / 2 - 42,
                                     fabsf(at.y - center.y) - node.h / 2 - PILL_HEIGHT / 2));
        }
        room = fminf(room, 24) - 0.1f * fabsf((float)i - (float)(curve->count - 1) / 2);
        if (room <= best) continue;
        best = room;
        curve->middle = at;
    }
    bool meets_notes = curve->is_straight && ring->fact->subject != HOST_NONE;
    curve->has_room = !ring->is_small || (best > 8 && !meets_notes);
}

static void draw_beam(Diagram *diagram, Rect card, Point to)
{
    float left = rect_right(card) - 10;
    Point corners[] = {{left, card.y + 3},
                       {to.x - 26, to.y - 16},
                       {to.x - 26, to.y + 16},
                       {left, rect_bottom(card) - 3}};
    if (to.y < card.y && to.x < left) { /* the heartbeat's contents are drawn below the ring */
        corners[0] = (Point){card.x + 6, card.y + 10};
        corners[1] = (Point){to.x - 14, to.y};
        corners[2] = (Point){to.x + 14, to.y};
        corners[3] = (Point){rect_right(card) - 6, card.y + 10};
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "beam");
    draw_polygon(&diagram->list, corners, ARRAY_LENGTH(corners),
                 color_alpha(diagram->colors.text, 0.06f), STROKE_NONE);
}

/* Draws an arrow to each node from the node whose gossip informed it, except between the two nodes of `heartbeat`. */
static void draw_sources(Diagram *diagram, const Ring *ring, const TraceRecord *heartbeat)
{
    for (uint32_t i = 0; i < ring->count; i++) {
        HostId host = ring->hosts[i];
        const Knowledge *knowledge = &ring->fact->hosts.items[host];
        HostId from = heartbeat ? heartbeat->u.HEARTBEAT.from : HOST_NONE;
        if (heartbeat && ((host == heartbeat->host && knowledge->from == from) ||
                          (host == from && knowledge->from == heartbeat->host)))
            continue;
        Curve curve = curve_between(diagram, ring, knowledge->from, host, false);
        if (curve.count == 0) continue;
        DiagramObject *arrow =
            diagram_arrow(diagram, knowledge->since.seq, curve.points, curve.count,
                          (ArrowStyle){.color = diagram->colors.text3});
        arrow->host = knowledge->from;
    }
}

/* Draws dashed arrows for gossip that a node ignores after CLUSTER FORGET. `opened` is one such heartbeat; the arrows
 * lead to its receiver from all other nodes whose gossip it has ignored since. */
static void draw_ignored(Diagram *diagram, const Ring *ring, const TraceRecord *opened)
{
    uint64_t senders[BITSET_WORDS_HOSTS] = {0};
    TraceRecord record;
    Records records = figure_records(ring->input, TRACE_HEARTBEAT, opened->seq);
    while (records_take_first(&records, &record)) {
        HostId from = record.u.HEARTBEAT.from;
        if (record.host != opened->host || from >= HOSTS_MAX || from == opened->u.HEARTBEAT.from ||
            bitset_has(senders, from) || !fact_is_ignored(ring->fact, ring->input->model, &record))
            continue;
        bitset_add(senders, from);
        Curve curve = curve_between(diagram, ring, from, record.host, false);
        if (curve.count == 0) continue;
        diagram_arrow(diagram, record.seq, curve.points, curve.count,
                      (ArrowStyle){.color = diagram->colors.text3, .is_dashed = true})
            ->host = from;
        relation_state(
            diagram, ring->input,
            (Relation){TOPIC_RESULT, record.host, "ignores the gossip of", NULL, from, record.seq});
    }
}

static void draw_opened(Diagram *diagram, const Ring *ring, const TraceRecord *heartbeat,
                        const Curve *curve)
{
    const Knowledge *knowledge = &ring->fact->hosts.items[heartbeat->host];
    bool is_source = ring->fact->brings_fact && knowledge->from == heartbeat->u.HEARTBEAT.from;
    uint64_t message = is_source ? knowledge->since.seq : heartbeat->seq;
    diagram_arrow(diagram, message, curve->points, curve->count,
                  (ArrowStyle){.width = curve->has_room ? 3.5f : 5})
        ->host = heartbeat->u.HEARTBEAT.from;
    if (!curve->has_room) return;
    diagram_pill(
        diagram,
        (PillLook){.message = heartbeat->seq,
                   .kind = heartbeat->u.HEARTBEAT.kind == MSG_PONG ? PILL_REPLY : PILL_REQUEST,
                   .text = msg_word(heartbeat->u.HEARTBEAT.kind),
                   .align = ALIGN_CENTER,
                   .size = TEXT_SIZE_SMALL},
        curve->middle);
}

/* --- nodes --- */

static bool is_listener(const Ring *ring, uint32_t host)
{
    return fact_counts(ring->fact, ring->input, (HostId)host);
}

static void draw_badge(Diagram *diagram, HostId host, bool knows, Point at)
{
    const Theme *colors = &diagram->colors;
    diagram_object(diagram, OBJECT_SHAPE, host, "knows")->state = knows;
    draw_disc(&diagram->list, at, BADGE_RADIUS + 3, colors->stage, STROKE_NONE);
    if (knows) {
        symbol_success(diagram, at, BADGE_RADIUS);
        return;
    }
    draw_disc(&diagram->list, at, BADGE_RADIUS - 1, COLOR_NONE,
              stroke_dashed(colors->text3, 2, 4, 3));
    diagram_text(diagram, at,
                 (TextStyle){.size = TEXT_SIZE_SMALL,
                             .weight = WEIGHT_BOLD,
                             .align = ALIGN_CENTER,
                             .color = colors->text2},
                 "?");
}

/* Draws the 60 s ban after CLUSTER FORGET as a frame around the node, whose filling sinks as the time runs out. */
static void draw_timer(Diagram *diagram, HostId host, SimSpan left, Rect frame)
{
    Rect rest = frame,
         filling = rect_take_bottom(&rest, frame.h * (float)left / (float)FORGET_SPAN);
    diagram_object(diagram, OBJECT_SHAPE, host, "timer");
    draw_rect(&diagram->list, filling, 4, diagram->colors.text2, STROKE_NONE);
    draw_rect(&diagram->list, frame, 4, COLOR_NONE, stroke_solid(diagram->colors.text, 3));
}

typedef struct Note {
    const char *word; /* first part of a node's label; NULL if it has no label */
    char value[32];
} Note;

static Note note_of(const Ring *ring, HostId host)
{
    const Fact *fact = ring->fact;
    const Model *model = ring->input->model;
    const Knowledge *knowledge = &fact->hosts.items[host];
    Note note = {0};
    HostId other = HOST_NONE;
    if (host == fact->subject) {
        note.word = fact->kind == FACT_NODE && !fact->was_forgotten ? "new"
                    : fact->kind == FACT_SLOTS                      ? "owner"
                                                                    : NULL;
    } else if (ring->has_opinions) {
        if (is_listener(ring, host))
            note = knowledge->is_origin ? (Note){"timed", "out"} : (Note){"still", "waits"};
    } else if (knowledge->ignores > 0) {
        note.word = ring->rect.w / 2 - ring->radius - ring->size / 2 > 1.4F * NOTE_WIDTH
                        ? "tombstone"
                        : "timer";
        snprintf(note.value, sizeof(note.value), "%u s",
                 (unsigned)((knowledge->ignores + SIM_SEC - 1) / SIM_SEC));
    } else if (knowledge->since.seq && fact->was_forgotten) {
        note = (Note){"from", "disk"};
        other = knowledge->from;
    } else if (knowledge->is_origin) {
        note.word = "suspects";
        other = fact->subject;
    } else if (knowledge->since.seq && knowledge->since.time == fact->begin) {
        note.word = "first";
    } else if (knowledge->since.seq) {
        double seconds = (double)(knowledge->since.time - fact->begin) / SIM_SEC;
        note.word = "after";
        if (seconds < 0.095)
            snprintf(note.value, sizeof(note.value), "%.0f ms", ceil(seconds * 1000));
        else snprintf(note.value, sizeof(note.value), "%.*f s", seconds < 10, seconds);
    } else if (fact->kind == FACT_SLOTS && is_listener(ring, host) && !knowledge->knows) {
        other = fact_rival(fact, model, host);
        note = other != HOST_NONE ? (Note){"believes", ""} : (Note){"sees no", "owner"};
    }
    if (other != HOST_NONE)
        snprintf(note.value, sizeof(note.value), "%s", model->state.hosts.items[other].name);
    return note;
}

/* Draws a node's label outside the ring, where no arrow passes, on two lines if it does not fit on one. */
static void draw_note(Diagram *diagram, const Ring *ring, uint32_t place, Note note, bool is_bold)
{
    Rect node = frame_at(diagram, ring, place);
    bool is_left = direction_of(ring, place).x < -0.01f;
    Point at = {is_left ? node.x - 15 : rect_right(node) + 15, rect_center(node).y};
    float height = direction_of(ring, place).y;
    if (ring->places > LARGE_MAX && fabsf(height) > 0.9f) { /* keep the label off the next node */
        at.y += height < 0 ? -20 : 20;
        at.x += is_left ? -6 : 6;
    }
    TextStyle style = {.size = TEXT_SIZE_SMALL,
                       .weight = is_bold ? WEIGHT_BOLD : WEIGHT_MEDIUM,
                       .align = is_left ? ALIGN_RIGHT : ALIGN_LEFT,
                       .color = is_bold ? diagram->colors.text : diagram->colors.text2};
    if (ring->is_small) at.x += is_left ? 5 : -5;
    float room = (is_left ? at.x - ring->rect.x : rect_right(ring->rect) - at.x) -
                 (ring->is_small ? 5.0f : 0.0f);
    float lacking = fmaxf(diagram_text_width(diagram, style, note.word),
                          diagram_text_width(diagram, style, note.value)) -
                    room;
    if (ring->is_small && lacking > 0) { /* too wide: move the label above or below the node */
        at.x += is_left ? lacking : -lacking;
        at.y += (height > 0.1f ? -1.0f : 1.0f) * (ring->size / 2 + 24);
        room += lacking;
    }
    char line[64];
    snprintf(line, sizeof(line), "%s%s%s", note.word, note.value[0] ? " " : "", note.value);
    bool is_one_line = diagram_text_width(diagram, style, line) <= room || !note.value[0];
    if (room < 50) return;
    if (ring->is_small && !is_one_line && lacking <= 0)
        at.y += height > 0.1f ? -12 : 10; /* avoid the symbol on the node's corner */
    style.width = room;
    diagram_object(diagram, OBJECT_LABEL, ring->hosts[place], line);
    diagram_text(diagram, (Point){at.x, at.y - (is_one_line ? 0.0f : 11.0f)}, style,
                 is_one_line ? line : note.word);
    if (!is_one_line) diagram_text(diagram, (Point){at.x, at.y + 13}, style, note.value);
}

/* States what the label of a node, its badge and the arrow to it show. */
static void describe_node(Diagram *diagram, const Ring *ring, HostId host, Note note)
{
    const FigureInput *input = ring->input;
    const Fact *fact = ring->fact;
    const Knowledge *knowledge = &fact->hosts.items[host];
    if (place_of(ring, knowledge->from) < ring->count) {
        bool is_timed = note.word && strcmp(note.word, "after") == 0;
        relation_state_with(diagram, input,
                            (Relation){TOPIC_KEYS, host, "has learned from", "have learned from",
                                       knowledge->from, knowledge->since.seq},
                            "%s %s%s%s",
                            knowledge->ignores > 0 ? "of the removal of" : fact_words(fact),
                            describe_host(input->model, fact->subject), is_timed ? " after " : "",
                            is_timed ? note.value : "");
    }
    if (!is_listener(ring, host) || host == fact->subject) return;
    Relation relation = {TOPIC_RESULT, host, "suspects", "suspect", .object = fact->subject};
    if (knowledge->is_origin) {
        if (ring->has_opinions) relation.verb = relation.plural = "got no reply in time from";
        relation_state(diagram, input, relation);
    } else if (ring->has_opinions) {
        relation_state(diagram, input,
                       (Relation){TOPIC_RESULT, host, "still waits for", "still wait for",
                                  .object = fact->subject});
    } else if (knowledge->ignores > 0) {
        relation_state_with(diagram, input,
                            (Relation){TOPIC_RESULT, host, "has forgotten", "have forgotten",
                                       .object = fact->subject},
                            ", with a tombstone for another %s", note.value);
    } else if (!knowledge->knows) {
        relation_state_with(
            diagram, input,
            (Relation){TOPIC_RESULT, host, "does not know", "do not know", .object = HOST_NONE},
            "%s %s", fact_words(fact), describe_host(input->model, fact->subject));
    }
}

static void draw_node(Diagram *diagram, const Ring *ring, uint32_t place,
                      const TraceRecord *heartbeat)
{
    const FigureInput *input = ring->input;
    HostId host = ring->hosts[place];
    bool knows = ring->fact->hosts.items[host].knows, is_counted = is_listener(ring, host);
    bool is_receiver = heartbeat && host == heartbeat->host;
    bool matters = is_receiver || (heartbeat && host == heartbeat->u.HEARTBEAT.from) ||
                   host == ring->fact->subject || bitset_has(input->named, host);
    Rect bounds = bounds_at(diagram, ring, place);
    NodeLook look = figure_node_look(input->model, host);
    SimSpan ignores = ring->fact->hosts.items[host].ignores;
    if (is_counted && ignores > 0)
        draw_timer(diagram, host, ignores, frame_at(diagram, ring, place));
    diagram_focus(diagram, knows || ignores > 0 || matters || ring->fact->subject == HOST_NONE);
    diagram_node(diagram, look, rect_center(bounds), ring->size);
    Point outward = direction_of(ring, place); /* no arrow hides a symbol on the outer corner */
    float inset = ring->is_small ? 0 : 3;
    Point corner = {outward.x < 0 ? bounds.x + inset : rect_right(bounds) - inset,
                    outward.y > 0.1f || look.is_frozen ? rect_bottom(bounds) - inset
                                                       : bounds.y + inset};
    if (is_counted && ignores == 0 && !ring->has_opinions) draw_badge(diagram, host, knows, corner);
    diagram_focus(diagram, true);
    Note note = note_of(ring, host);
    describe_node(diagram, ring, host, note);
    if (note.word && (matters || ring->places <= LARGE_MAX))
        draw_note(diagram, ring, place, note, is_receiver && ring->fact->brings_fact);
}

/* Draws the nodes that do not fit on the ring as one grey stack. */
static void draw_others(Diagram *diagram, const Ring *ring)
{
    const Theme *colors = &diagram->colors;
    Point at = point_at(ring, direction_of(ring, ring->count), ring->radius);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "others");
    for (int layer = 1; layer >= 0; layer--) {
        float shift = 6 * (float)layer - 3 - ring->size / 2;
        draw_rect(&diagram->list, (Rect){at.x + shift, at.y + shift, ring->size, ring->size}, 10,
                  colors->raised, stroke_solid(colors->ghost, 2));
    }
    TextStyle style = {.size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = colors->text2};
    at.x -= ring->size / 2 + 14;
    char text[32];
    snprintf(text, sizeof(text), "%u more nodes", ring->others);
    style.width = at.x - ring->rect.x;
    float rise =
        paragraph_wrap(diagram, style, text).height / 2 + (ring->others_down ? 18.0f : -4.0f);
    paragraph_label(diagram, (Point){at.x, at.y - rise}, style, text);
    if (ring->others_down)
        diagram_label(diagram, (Point){at.x, at.y - 6}, style, "%u down", ring->others_down);
}

static void draw_count(Diagram *diagram, const Ring *ring)
{
    const Fact *fact = ring->fact;
    uint32_t knowing = 0, listeners = 0;
    for (uint32_t host = 0; host < fact->hosts.count; host++) {
        listeners += is_listener(ring, host);
        knowing += is_listener(ring, host) && fact->hosts.items[host].knows;
    }
    if (listeners == 0) return;
    const char *name = ring->input->model->state.hosts.items[fact->subject].name;
    description_add_text(&diagram->description, TOPIC_VERDICT, "%u of %u nodes know %s %s.",
                         knowing, listeners, fact_words(fact), name);
    char text[OBJECT_TEXT_SIZE];
    if (fact->kind == FACT_NODE) snprintf(text, sizeof(text), "know of %s", name);
    else if (fact->kind == FACT_SLOTS) snprintf(text, sizeof(text), "know %s's slots", name);
    else snprintf(text, sizeof(text), "know that %s is suspected", name);
    TextStyle style = {ring->is_small ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL, .align = ALIGN_CENTER,
                       .color = diagram->colors.text2, .width = ring->is_small ? 124 : 170};
    if (fact->kind == FACT_SUSPICION && !ring->is_small) style.width = 144;
    Paragraph caption = paragraph_wrap(diagram, style, text);
    float more = (float)caption.count - 1, size = ring->is_small ? 30 : 40;
    Point at = {ring->center.x, ring->center.y - 18 - 12 * more};
    diagram_label(diagram, at, (TextStyle){size, WEIGHT_BOLD, .align = ALIGN_CENTER}, "%u of %u",
                  knowing, listeners);
    paragraph_label(diagram, (Point){at.x, at.y + size - 2 + 13 * more}, style, text);
}

/* Draws two lines in the ring's centre: what the receiver of a failure report has observed itself, and the report. */
static void draw_opinions(Diagram *diagram, const Ring *ring, const TraceRecord *heartbeat)
{
    const TraceState *state = &ring->input->model->state;
    if (!heartbeat || !ring->fact->brings_fact || heartbeat->u.HEARTBEAT.from >= state->hosts.count)
        return;
    TextStyle style = {ring->is_small ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL, WEIGHT_BOLD,
                       .align = ALIGN_CENTER, .width = ring->radius * 1.2F};
    Point at = ring->center;
    float pitch = style.size + 6;
    diagram_label(diagram, (Point){at.x, at.y - pitch}, style, "%s's view",
                  state->hosts.items[heartbeat->host].name);
    style.weight = WEIGHT_MEDIUM;
    diagram_label(diagram, at, style, "%s: %s", ring->is_small ? "me" : "my PING",
                  ring->fact->hosts.items[heartbeat->host].is_origin ? "silent" : "waiting");
    diagram_label(diagram, (Point){at.x, at.y + pitch}, style, "%s%s: silent",
                  state->hosts.items[heartbeat->u.HEARTBEAT.from].name,
                  ring->is_small ? "" : " says");
}

static void place_ring(Ring *ring)
{
    Rect *rect = &ring->rect;
    float left = figure_is_portrait(ring->input) ? FIGURE_BLEED : 0;
    ring->is_small = figure_is_narrow(ring->input);
    if (ring->is_small) ring->size = ring->places <= LARGE_MAX ? 52 : 44;
    else ring->size = ring->places <= LARGE_MAX ? 72 : 56;
    *rect = (Rect){rect->x - left, rect->y, rect->w + left + FIGURE_BLEED, rect->h};
    ring->center = rect_center(*rect);
    float half = fminf(rect->h / 2 - 4, rect->w / 2 - (ring->is_small ? NOTE_SMALL : NOTE_WIDTH));
    ring->radius = fmaxf(half - ring->size / 2, 60);
}

void ring_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
               const TraceRecord *heartbeat, Rect card, Rect rect)
{
    Ring ring = {.input = input, .fact = fact, .rect = rect};
    ring.has_opinions = fact->kind == FACT_SUSPICION && figure_lists(input, "hide", "flags");
    choose_nodes(&ring, heartbeat);
    if (ring.places == 0) return;
    place_ring(&ring);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "ring");
    draw_disc(&diagram->list, ring.center, ring.radius, diagram->colors.panel, STROKE_NONE);
    Curve opened = {0};
    if (heartbeat)
        opened = curve_between(diagram, &ring, heartbeat->u.HEARTBEAT.from, heartbeat->host, true);
    place_pill(diagram, &ring, &opened);
    if (opened.count > 0) draw_beam(diagram, card, opened.middle);
    diagram->background = diagram->colors.raised; /* text must be readable on shaded parts too */
    draw_sources(diagram, &ring, heartbeat);
    if (heartbeat && fact_is_ignored(fact, input->model, heartbeat))
        draw_ignored(diagram, &ring, heartbeat);
    if (ring.has_opinions) draw_opinions(diagram, &ring, heartbeat);
    else draw_count(diagram, &ring);
    for (uint32_t place = 0; place < ring.count; place++)
        draw_node(diagram, &ring, place, heartbeat);
    if (ring.others > 0) draw_others(diagram, &ring);
    if (heartbeat)
        description_add_message(
            &diagram->description,
            (MessageStatement){heartbeat->seq, MESSAGE_SENDS,
                               describe_host(input->model, heartbeat->u.HEARTBEAT.from),
                               describe_host(input->model, heartbeat->host),
                               .text = msg_word(heartbeat->u.HEARTBEAT.kind)});
    if (heartbeat && opened.count > 0) draw_opened(diagram, &ring, heartbeat, &opened);
    diagram->background = diagram->colors.stage;
}
