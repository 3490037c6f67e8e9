/* protocol.c -- see protocol.h. */
#include "viz/figures/election/protocol.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/observed.h"
#include "sim/trace/record.h"
#include "viz/figures/election/voters.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define TIMER_RADIUS     17.0f
#define SILENT_ARROWS    3u /* most arrows drawn for unanswered PINGs or for failure reports */
#define BROADCAST_ARROWS 4u /* if more nodes receive FAIL, only voters and candidate get arrows */

/* --- marks on nodes --- */

static void draw_timer(Diagram *diagram, HostId host, Rect node, float part)
{
    float radius = fmaxf(TIMER_RADIUS * node.h / NODE_SIZE, 11);
    float outward = (NODE_SIZE - node.h) / 6; /* keep the timer off a small node's name */
    Point center = {rect_right(node) - 2 + outward, node.y + 4 - outward * 1.5f};
    diagram_object(diagram, OBJECT_SHAPE, host, "timer")->state = (uint32_t)(100 * part);
    draw_disc(&diagram->list, center, radius * 1.22f, diagram->background, STROKE_NONE);
    draw_disc(&diagram->list, center, radius, COLOR_NONE, stroke_solid(diagram->colors.text, 2.5f));
    draw_pie(&diagram->list, center, radius * 0.76f, 0, 360 * part, diagram->colors.text);
}

static bool waits_for_reply(const HostModel *host_model)
{
    return host_model->deadline == DEADLINE_PONG ||
           (host_model->deadline == DEADLINE_WRITE_STOP && !host_model->deadline_at_latest);
}

/* Returns the elapsed fraction of a host's PING timeout or election delay; negative if it has no timer to show. */
static float timer_of(const FigureInput *input, const Failover *failover, HostId host)
{
    const Model *model = input->model;
    const HostModel *host_model = &model->hosts.items[host];
    bool is_running =
        host_model->deadline == DEADLINE_ELECTION && !figure_lists(input, "hide", "votes");
    if (figure_is_voter(model, host) && !failover->failed.seq &&
        (!failover->is_inside || host == failover->observer)) {
        if (failover_flag(model, host, failover->subject)) return 1;
        is_running = waits_for_reply(host_model);
    }
    if (!is_running || host_model->deadline_at <= host_model->deadline_from ||
        model->time < host_model->deadline_from)
        return -1;
    return fminf((float)(model->time - host_model->deadline_from) /
                     (float)(host_model->deadline_at - host_model->deadline_from),
                 1);
}

/* Draws a PFAIL or FAIL flag to the right of the node's top corner, or on that corner if a neighbour is too near. */
static void draw_flag(Diagram *diagram, HostId host, uint16_t flag, Rect node, Rect room)
{
    FlagKind kind = flag == FLAG_FAIL ? FLAG_HARM : FLAG_NOTICE;
    const char *text = flag == FLAG_FAIL ? "FAIL" : "PFAIL";
    float width = diagram_flag_width(diagram, kind, text);
    Rect beside = {rect_right(node) + 1, node.y - 9, width - 5, FLAG_HEIGHT};
    Point at = {rect_right(node) - 4, node.y + 8};
    Rect needed = beside; /* widened below, to leave room for the next node's PFAIL or FAIL label */
    needed.w += fmaxf(width - node.w - 6, 0);
    if (!arrows_have_room(diagram, needed) || rect_right(beside) > rect_right(room) + 4)
        at = (Point){rect_right(node) + 12 - width,
                     node.y < rect_center(room).y ? node.y - 8 : rect_bottom(node) + 6};
    at.x = fmaxf(at.x, room.x - FIGURE_BLEED);
    if (diagram_covers(diagram, 1U << OBJECT_RANGE,
                       (Rect){at.x, at.y - FLAG_HEIGHT / 2 + 6, width, FLAG_HEIGHT - 12}))
        at.y = rect_bottom(node) + 6;
    diagram_flag(diagram, host, kind, text, at, ALIGN_LEFT);
}

/* Draws a label beside the bottom corner of a replica: at the right if there is room, else at the left. */
static void draw_note(Diagram *diagram, HostId host, Rect node, Rect room, const char *text)
{
    TextStyle style = {.size = TEXT_SIZE_SMALL, .color = diagram->colors.text2};
    float width = diagram_text_width(diagram, style, text);
    const Rect places[] = {{rect_right(node) + 8, rect_bottom(node) - 16, width, 20},
                           {node.x - 8 - width, rect_bottom(node) - 16, width, 20}};
    for (size_t i = 0; i < ARRAY_LENGTH(places); i++) {
        Rect place = places[i];
        if (place.x < room.x || rect_right(place) > rect_right(room) ||
            !arrows_have_room(diagram, place))
            continue;
        DiagramObject *label =
            diagram_label(diagram, (Point){place.x, place.y + 10}, style, "%s", text);
        label->host = host;
        label->bounds = place;
        return;
    }
}

/* Returns the node whose PFAIL and FAIL flags for the others are drawn: failover->observer if it runs, else the first
 * running node other than the failed one. */
static HostId viewer_of(const Model *model, const Failover *failover)
{
    const TraceState *state = &model->state;
    if (failover->observer != HOST_NONE && state_runs_node(&state->hosts.items[failover->observer]))
        return failover->observer;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (host != failover->subject && state_runs_node(&state->hosts.items[host]))
            return (HostId)host;
    }
    return HOST_NONE;
}

/* Draws a coloured label on the top edge of a node. Returns NULL if there is no room for it. */
static DiagramObject *draw_above(Diagram *diagram, const DiagramObject *node, FlagKind kind,
                                 const char *text, Rect room)
{
    float width = diagram_flag_width(diagram, kind, text);
    Rect place = {rect_center(node->bounds).x - width / 2, node->bounds.y - FLAG_HEIGHT + 6, width,
                  FLAG_HEIGHT - 7};
    if (place.x < room.x || rect_right(place) > rect_right(room) || place.y < room.y ||
        !arrows_have_room(diagram, place))
        return NULL;
    for (uint32_t i = 0; i < diagram->objects.count;
         i++) { /* keep away from other nodes, where a timer or a flag may be drawn */
        const DiagramObject *other = &diagram->objects.items[i];
        if (other->kind == OBJECT_NODE && other->host != node->host &&
            rect_meets(rect_inset(place, -2 * TIMER_RADIUS, -TIMER_RADIUS), other->bounds))
            return NULL;
    }
    return diagram_flag(diagram, node->host, kind, text,
                        (Point){place.x, place.y + FLAG_HEIGHT / 2}, ALIGN_LEFT);
}

/* Returns the node that counted a quorum of reports, as long as no other node has set FAIL; else HOST_NONE. */
static HostId sole_decider(const FigureInput *input, const Failover *failover)
{
    bool is_new = failover->failed.seq && !failover->asked.seq && !failover->is_inside &&
                  figure_records(input, TRACE_FAILED, failover->failed.seq).count == 0 &&
                  figure_records(input, TRACE_FAIL_HEARD, failover->failed.seq).count == 0;
    return is_new ? failover->decider : HOST_NONE;
}

/* Labels the voters that suspect the failed node or refuse client requests, and adds the labelled hosts to `noted`. The
 * label "refuses" is left out during an election, where it would be misread as a refused vote. */
static void draw_opinions(Diagram *diagram, const FigureInput *input, const Failover *failover,
                          Rect room, uint64_t *noted)
{
    const Model *model = input->model;
    for (uint32_t i = 0, count = diagram->objects.count; i < count && !diagram->is_dense; i++) {
        DiagramObject node = diagram->objects.items[i];
        if (node.kind != OBJECT_NODE || !figure_is_voter(model, node.host)) continue;
        const HostState *process = &model->state.hosts.items[node.host];
        if (process->status != PROCESS_RUNNING ||
            failover_flag(model, viewer_of(model, failover), node.host))
            continue;
        uint16_t flag = failover_flag(model, node.host, failover->subject);
        if (flag == FLAG_PFAIL || (flag && node.host == sole_decider(input, failover))) {
            const char *word = flag == FLAG_PFAIL ? "PFAIL" : "FAIL";
            char text[OBJECT_TEXT_SIZE];
            snprintf(text, sizeof(text), "%s: %s", model->state.hosts.items[failover->subject].name,
                     word);
            DiagramObject *note = draw_above(
                diagram, &node, flag == FLAG_PFAIL ? FLAG_NOTICE : FLAG_HARM, text, room);
            if (!note) continue;
            snprintf(note->name, sizeof(note->name), "%s", word);
            relation_state_with(
                diagram, input,
                (Relation){TOPIC_KEYS, node.host, "marks", "mark", .object = failover->subject},
                "as %s", word);
            bitset_add(noted, node.host);
        } else if (observed_rejects(process, ACCESS_READ) && !input->is_question &&
                   (failover->is_inside || !failover->asked.seq) &&
                   (draw_above(diagram, &node, FLAG_HARM, "refuses clients", room) ||
                    draw_above(diagram, &node, FLAG_HARM, "refuses", room))) {
            relation_state(diagram, input,
                           (Relation){TOPIC_KEYS, node.host, "refuses clients", "refuse clients",
                                      .object = HOST_NONE});
            bitset_add(noted, node.host);
        }
    }
}

/* Writes "suspected" above a healthy node that a cut-off primary has flagged PFAIL, if there is room. */
static void draw_suspected(Diagram *diagram, const DiagramObject *node, Rect room)
{
    const char *text = "suspected";
    float width = diagram_flag_width(diagram, FLAG_NOTICE, text);
    Rect place = {rect_center(node->bounds).x - width / 2, node->bounds.y - 8 - FLAG_HEIGHT / 2,
                  width, FLAG_HEIGHT};
    Rect above = {place.x, node->bounds.y - 12, width, 8};
    if (place.x < room.x || rect_right(place) > rect_right(room) ||
        diagram_covers(diagram, 1U << OBJECT_RANGE, rect_inset(place, 0, 6)) ||
        !arrows_have_room(diagram, above))
        return;
    diagram_flag(diagram, node->host, FLAG_NOTICE, text, rect_center(place), ALIGN_CENTER);
}

static void draw_marks(Diagram *diagram, const FigureInput *input, const Failover *failover,
                       Rect room)
{
    const Model *model = input->model;
    HostId viewer = viewer_of(model, failover);
    bool has_timers = !figure_lists(input, "hide", "timers");
    uint64_t noted[BITSET_WORDS_HOSTS] = {0};
    draw_opinions(diagram, input, failover, room, noted);
    for (uint32_t i = 0, count = diagram->objects.count; i < count; i++) {
        DiagramObject node = diagram->objects.items[i];
        if (node.kind != OBJECT_NODE || node.host >= model->hosts.count) continue;
        const HostModel *host_model = &model->hosts.items[node.host];
        uint16_t flag = failover_flag(model, viewer, node.host);
        float timer = has_timers ? timer_of(input, failover, node.host) : -1;
        if (failover->is_inside && !host_model->is_primary) continue;
        bool is_opinion = flag == FLAG_PFAIL || (flag && node.host == failover->subject &&
                                                 viewer == sole_decider(input, failover));
        if (bitset_has(noted, node.host) ||
            (is_opinion && !failover->is_inside && bitset_has(noted, viewer)))
            continue;
        /* A dense layout has room only for the failed node's flag, and none on nodes too small for their names. */
        if (node.zoom > 0 || (diagram->is_dense && flag && node.host != failover->subject))
            continue;
        if (flag == FLAG_PFAIL && failover->is_inside) draw_suspected(diagram, &node, room);
        else if (flag) draw_flag(diagram, node.host, flag, node.bounds, room);
        else if (timer >= 0) draw_timer(diagram, node.host, node.bounds, timer);
        if (flag)
            relation_state_flag(diagram, input, node.host, flag == FLAG_FAIL ? "FAIL" : "PFAIL");
        else if (timer >= 0)
            relation_state_with(
                diagram, input,
                (Relation){TOPIC_KEYS, node.host, "has", "have", .object = HOST_NONE},
                "%s timer for the %s", timer < 1 ? "a running" : "an expired",
                host_model->deadline == DEADLINE_ELECTION ? "election delay" : "node timeout");
        if (host_model->deadline == DEADLINE_VOTES && !figure_lists(input, "hide", "votes"))
            draw_note(diagram, node.host, node.bounds, room, "candidate");
    }
}

/* --- the messages of each stage --- */

static void add_silence(Arrows *arrows, const Diagram *diagram, const FigureInput *input,
                        const Failover *failover)
{
    const Model *model = input->model;
    for (uint32_t i = 0; i < model->hosts.count && arrows->count < SILENT_ARROWS; i++) {
        Arrow arrow = {ARROW_UNANSWERED, (HostId)i, failover->subject, 0, 0};
        if (failover->is_inside)
            arrow = (Arrow){ARROW_UNANSWERED, failover->observer, (HostId)i, 0, 0};
        if (!figure_is_voter(model, (HostId)i)) continue;
        /* A single cut link has its own symbol. Draw no arrow there, since it would seem to get through the cut. */
        if (model->islands.count <= 1 && !model_reachable(model, arrow.from, arrow.to)) continue;
        if (!failover_flag(model, arrow.from, arrow.to)) {
            const HostModel *host_model = &model->hosts.items[arrow.from];
            if (!waits_for_reply(host_model) || figure_lists(input, "hide", "timers")) continue;
            if (!failover->is_inside) arrow.to = figure_host_of(model, host_model->deadline_peer);
            bool is_silent = failover->is_inside ? !model_reachable(model, arrow.from, arrow.to)
                                                 : arrow.to == failover->subject;
            if (!is_silent) continue;
        }
        arrow.message = hash_u64(hash_u64(arrow.kind, arrow.from), arrow.to) | 1;
        arrows_add(arrows, diagram, arrow);
    }
}

/* In the beat in which the first node sets FAIL, adds an arrow for each failure report it counted, if they are few. */
static void add_reports(Arrows *arrows, const Diagram *diagram, const FigureInput *input,
                        const Failover *failover)
{
    if (failover->failed.seq <= input->messages || failover->observer != failover->decider) return;
    Voters meter = voters_of_suspicions(input, failover);
    for (uint32_t i = 0; i < meter.counted && meter.counted <= SILENT_ARROWS; i++) {
        HostId from = meter.boxes.items[i].host;
        if (from != failover->decider)
            arrows_add(arrows, diagram,
                       (Arrow){ARROW_REPORT, from, failover->decider,
                               hash_u64(failover->failed.seq, from) | 1, 0});
    }
    voters_deinit(&meter);
}

/* Adds arrows for the FAIL broadcast of the first node that counted a quorum, even to nodes that counted one too. */
static void add_broadcast(Arrows *arrows, const Diagram *diagram, const FigureInput *input,
                          const Failover *failover)
{
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    bool is_crowded = input->model->running > BROADCAST_ARROWS + 1;
    TraceRecord record;
    Records records = figure_records(input, TRACE_MSG_RECEIVED, failover->failed.seq);
    while (failover->failed.seq && records_take_first(&records, &record)) {
        if (record.u.MSG_RECEIVED.kind != MSG_FAIL ||
            record.u.MSG_RECEIVED.from != failover->decider || record.host >= HOSTS_MAX ||
            bitset_has(seen, record.host))
            continue;
        bitset_add(seen, record.host);
        bool matters =
            figure_is_voter(input->model, record.host) || record.host == failover->candidate;
        if (record.seq > input->messages && (matters || !is_crowded))
            arrows_add(arrows, diagram,
                       (Arrow){ARROW_FAIL, failover->decider, record.host, record.seq, 0});
    }
}

Arrow protocol_ballot(const FigureInput *input, const TraceRecord *election, HostId voter)
{
    const Model *model = input->model;
    uint64_t epoch = election->u.ELECTION_STARTED.epoch;
    Arrow arrow = {ARROW_REQUEST, election->host, voter, hash_u64(election->seq, voter) | 1, epoch};
    TraceRecord record;
    Records records = figure_records(input, TRACE_VOTE_REFUSED, election->seq);
    while (records_take_first(&records, &record)) {
        if (record.host == voter && record.u.VOTE_REFUSED.epoch == epoch &&
            figure_host_of(model, record.u.VOTE_REFUSED.candidate) == election->host)
            arrow.kind = ARROW_REFUSED;
    }
    records = figure_records(input, TRACE_VOTE_GRANTED, election->seq);
    while (records_take_first(&records, &record)) {
        if (record.host == voter && record.u.VOTE_GRANTED.epoch == epoch &&
            figure_host_of(model, record.u.VOTE_GRANTED.candidate) == election->host)
            arrow = (Arrow){ARROW_VOTE_SENT, voter, election->host, record.seq, epoch};
    }
    records = figure_records(input, TRACE_VOTE_COUNTED, arrow.message);
    while (arrow.kind == ARROW_VOTE_SENT && records_take_first(&records, &record)) {
        if (record.host == election->host &&
            figure_host_of(model, record.u.VOTE_COUNTED.voter) == voter)
            arrow.kind = ARROW_VOTE;
    }
    return arrow;
}

/* Adds arrows for one election's vote requests and votes. If several replicas compete, only one gets request arrows. */
static void add_election(Arrows *arrows, const Diagram *diagram, const FigureInput *input,
                         const Failover *failover, const TraceRecord *election)
{
    const Model *model = input->model;
    bool is_open = model->hosts.items[election->host].deadline == DEADLINE_VOTES;
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        HostId host = diagram->objects.items[i].host;
        if (diagram->objects.items[i].kind != OBJECT_NODE || host >= model->hosts.count ||
            !model->hosts.items[host].is_primary || diagram->objects.items[i].zoom > 0)
            continue;
        Arrow arrow = protocol_ballot(input, election, host);
        bool may_answer = is_open && figure_is_voter(model, host) &&
                          failover_flag(model, election->host, host) != FLAG_FAIL;
        if (figure_lists(input, "hide", "epochs")) arrow.epoch = 0;
        if (!arrow_is_vote(arrow) && election->host != failover->candidate) continue;
        if (arrow.kind != ARROW_REQUEST || may_answer) arrows_add(arrows, diagram, arrow);
    }
}

/* Adds the arrows of the latest election of each candidate that still waits for votes, or that has just won. */
static void add_elections(Arrows *arrows, const Diagram *diagram, const FigureInput *input,
                          const Failover *failover)
{
    const Model *model = input->model;
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    TraceRecord record;
    Records records = figure_records(input, TRACE_ELECTION_STARTED, 0);
    while (records_take_last(&records, &record)) {
        if (record.host >= model->hosts.count || bitset_has(seen, record.host)) continue;
        bitset_add(seen, record.host);
        bool has_won =
            record.seq == failover->asked.seq && failover->promoted.seq > input->messages;
        if (has_won || model->hosts.items[record.host].deadline == DEADLINE_VOTES)
            add_election(arrows, diagram, input, failover, &record);
    }
}

void protocol_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect room)
{
    Arrows arrows = {0};
    diagram_focus(diagram, true);
    /* In a large cluster, several shards are drawn as one group, which leaves no room for flags, timers and arrows. */
    if (diagram_find(diagram, OBJECT_FUNNEL, HOST_NONE, "group")) return;
    draw_marks(diagram, input, failover, room);
    if (failover->subject == HOST_NONE) return;
    if (!failover->is_inside && !figure_lists(input, "hide", "votes"))
        add_elections(&arrows, diagram, input, failover);
    bool is_detecting = !failover->failed.seq && !failover->promoted.seq && !failover->asked.seq;
    if (failover->is_inside || (arrows.count == 0 && is_detecting))
        add_silence(&arrows, diagram, input, failover);
    else if (arrows.count == 0 && !failover->promoted.seq)
        add_broadcast(&arrows, diagram, input, failover);
    if (arrows.count == 0 && !failover->is_inside && !failover->asked.seq &&
        !failover->promoted.seq)
        add_reports(&arrows, diagram, input, failover);
    arrows_draw(diagram, input, &arrows, room);
}
