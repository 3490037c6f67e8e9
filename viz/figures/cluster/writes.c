/* writes.c -- writes that exist on one side of a cut only; see cluster.h.
 *
 * They are the writes that the trace records as at risk or discarded. For a figure that follows some keys, or a trace
 * without those records, they are the writes that a primary has accepted since a cut separated it from a replica. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define NEVER        UINT64_MAX
#define RULES_MAX    16u            /* only the latest network rules are examined */
#define LOSS_SHOWN   (10 * SIM_SEC) /* how long lost writes stay shown outside a lesson */
#define MARKS_MAX    240u
#define MARKS_WIDTH  256.0f /* greatest width of a row of symbols for unreplicated writes */
#define TITLE_HEIGHT 42.0f

typedef struct Span { /* a range of record numbers */
    uint64_t after, until;
} Span;

static uint64_t removal_of(const Cluster *self, const TraceRecord *added)
{
    TraceRecord record;
    Records records = figure_records(self->input, TRACE_NET_RULE_REMOVED, added->seq);
    while (records_take_first(&records, &record)) {
        if (record.u.NET_RULE_REMOVED.rule == added->u.NET_RULE_ADDED.rule) return record.seq;
    }
    return NEVER;
}

/* Returns the host's first record of a type after record `after`. For ROLE_CHANGED, only a promotion counts. */
static Moment first_at(const Cluster *self, int type, HostId host, uint64_t after)
{
    TraceRecord record;
    Records records = figure_records(self->input, type, after);
    while (records_take_first(&records, &record)) {
        if (type == TRACE_ROLE_CHANGED && record.u.ROLE_CHANGED.reason != ROLE_PROMOTED) continue;
        if (record.host == host) return (Moment){record.seq, record.time};
    }
    return (Moment){NEVER, 0};
}

static bool is_watched(const Cluster *self, TraceText key)
{
    for (uint32_t i = 0; i < self->key_count; i++) {
        if (self->keys[i].size == key.size && memcmp(self->keys[i].chars, key.chars, key.size) == 0)
            return true;
    }
    return false;
}

uint64_t cluster_count_writes(const Cluster *self, HostId host, uint64_t after, uint64_t until)
{
    const RunIndex *index = self->input->index;
    uint64_t count = 0;
    if (self->key_count > 0) {
        TraceRecord record;
        Records records = records_between(&index->records, TRACE_KEY_CHANGED, after, until);
        while (records_take_first(&records, &record))
            count += record.host == host && record.u.KEY_CHANGED.change == KEY_STORED &&
                     is_watched(self, record.u.KEY_CHANGED.key);
        return count;
    }
    HostId client = HOST_NONE;
    uint32_t weight = 1, end = array_until(&index->clients, until);
    for (uint32_t i = array_until(&index->clients, after); i < end; i++) {
        const ClientEvent *event = &index->clients.items[i];
        const ClientOperation *operation = &event->operation;
        if (operation->to != host || operation->end != CLIENT_OK || !operation->is_workload ||
            operation->is_read)
            continue;
        if (event->client != client)
            weight = figure_client_weight(self->input, client = event->client);
        count += weight;
    }
    return count;
}

/* Whether a primary's writes that `replica` lacks are at risk: on a minority side, or if no replica receives them. */
static bool is_at_risk(const Cluster *self, HostId host, HostId replica)
{
    const HostModel *host_model = cluster_host_model(self, host);
    if (cluster_primary_of(self, replica) != host ||
        cluster_process(self, replica)->status != PROCESS_RUNNING)
        return false;
    if (cluster_host_model(self, replica)->island != host_model->island)
        return !self->model->islands.items[host_model->island].has_majority;
    for (uint32_t other = 0; other < self->model->hosts.count; other++) {
        if (cluster_primary_of(self, (HostId)other) == host &&
            cluster_link_is_up(self, (HostId)other))
            return false;
    }
    return true;
}

/* Whether lost writes are still shown: in a lesson, until the script's next figure or backstage(); else for 10 s. */
static bool is_recent(const Cluster *self, Moment loss)
{
    const FigureInput *input = self->input;
    if (!input->beats) return self->model->time <= loss.time + LOSS_SHOWN;
    return loss.seq > input->scene.seq &&
           figure_records(input, TRACE_BACKSTAGE, loss.seq).count == 0;
}

static IsolatedWrites writes_behind(const Cluster *self, HostId host, HostId other, Span cut)
{
    const FigureInput *input = self->input;
    IsolatedWrites writes = {0};
    Moment promoted = first_at(self, TRACE_ROLE_CHANGED, other, cut.after);
    Moment synced = first_at(self, TRACE_REPL_SYNCED, host, cut.after);
    Moment exited = first_at(self, TRACE_PROCESS_EXITED, host, cut.after);
    Moment ended = synced.seq < exited.seq ? synced : exited;
    if (promoted.seq >= cut.until) {
        bool is_successor = figure_lists(input, "show", "writes") &&
                            first_at(self, TRACE_ROLE_CHANGED, host, cut.after).seq != NEVER;
        if (cut.until != NEVER || ended.seq != NEVER ||
            !(is_successor || is_at_risk(self, host, other)))
            return writes;
    } else if (ended.seq == NEVER) {
        if (!cluster_host_model(self, other)->is_primary) return writes;
    } else {
        Moment lost = ended.seq > promoted.seq ? ended : promoted;
        if (self->key_count == 0 || !is_recent(self, lost)) return writes;
        writes.is_lost = true;
    }
    uint64_t now = self->model->state.seq;
    writes.count = cluster_count_writes(self, host, cut.after, ended.seq < now ? ended.seq : now);
    writes.is_expected =
        writes.count > 0 || (ended.seq == NEVER && input->end.seq > now &&
                             cluster_count_writes(self, host, now, input->end.seq) > 0);
    return writes;
}

static uint64_t at_risk_on(const Cluster *self, HostId host)
{
    const RunFacts *facts = self->input->index->facts;
    return facts ? holders_at_risk_on(facts, &self->model->state, host) : 0;
}

static IsolatedWrites recorded_writes(const Cluster *self, HostId host, uint64_t at_risk)
{
    const Discards *discards = &self->input->index->facts->discards;
    uint64_t discarded = 0;
    for (uint32_t i = array_until(discards, self->model->state.seq); at_risk == 0 && i-- > 0;) {
        const Discard *discard = &discards->items[i];
        if (!is_recent(self, (Moment){discard->seq, discard->time})) break;
        if (discard->host == host) discarded += discard->count;
    }
    return (IsolatedWrites){.count = at_risk + discarded,
                            .is_expected = at_risk + discarded > 0,
                            .is_lost = discarded > 0};
}

static IsolatedWrites writes_of_cuts(const Cluster *self, HostId host)
{
    uint16_t shard = cluster_host_model(self, host)->shard;
    Records records = figure_records(self->input, TRACE_NET_RULE_ADDED, 0);
    TraceRecord record;
    if (shard == SHARD_NONE) records.count = 0;
    for (uint32_t i = 0; i < RULES_MAX && records_take_last(&records, &record); i++) {
        NetRuleState rule;
        Error err;
        if (!rule_read(&record, &rule, &err)) continue;
        for (uint32_t other = 0; other < self->model->hosts.count; other++) {
            if (!rule_cuts_path(&rule, host, (HostId)other) ||
                cluster_host_model(self, (HostId)other)->shard != shard)
                continue;
            IsolatedWrites writes = writes_behind(self, host, (HostId)other,
                                                  (Span){record.seq, removal_of(self, &record)});
            if (writes.is_expected) return writes;
        }
    }
    return (IsolatedWrites){0};
}

IsolatedWrites cluster_isolated_writes(const Cluster *self, HostId host)
{
    IsolatedWrites writes = {0};
    if (self->is_overview || self->model->is_belief) return writes;
    uint64_t at_risk = at_risk_on(self, host);
    IsolatedWrites recorded = self->key_count == 0 ? recorded_writes(self, host, at_risk) : writes;
    if (!recorded.is_lost) writes = writes_of_cuts(self, host);
    /* The recorded count is that of the summary. The cuts then only show that the beat will need room for it. */
    if (self->key_count == 0 && model_has_observations(self->model)) writes.count = 0;
    if (recorded.is_expected) writes = recorded;
    writes.is_at_risk = at_risk > 0;
    if (cluster_hides(self, "writes")) return (IsolatedWrites){.is_lost = writes.is_lost};
    return writes;
}

/* --- drawing --- */

/* Draws a symbol for each unreplicated write, as large as the room allows, and at most as many as fit. */
void cluster_draw_write_marks(Diagram *diagram, IsolatedWrites writes, Rect room, Color color)
{
    uint32_t count = writes.count < MARKS_MAX ? (uint32_t)writes.count : MARKS_MAX, columns, rows;
    uint32_t pitch = 18;
    for (;; pitch -= 2) {
        columns = (uint32_t)fmaxf(room.w / (float)pitch, 0);
        rows = (uint32_t)fmaxf(room.h / (float)pitch, 0);
        if (columns * rows >= count || pitch == 8) break;
    }
    float step = (float)pitch, size = step * 0.72f;
    float left =
        room.x + (room.w - (float)(count < columns ? count : columns) * step + step - size) / 2;
    for (uint32_t i = 0; i < count && i < columns * rows; i++) {
        uint32_t row = i / columns;
        Rect mark = {left + (float)(i % columns) * step, room.y + (float)row * step, size, size};
        if (writes.is_lost) symbol_cross(diagram, rect_center(mark), size * 0.36f, color, 2);
        else symbol_key(diagram, mark, size * 0.35f, color, STROKE_NONE);
    }
}

static void draw_field(const Cluster *self, const NodeBox *node)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    IsolatedWrites writes = node->writes;
    bool is_harm = writes.is_lost || !self->input->is_question;
    Rect rect = writes.rect;
    char title[OBJECT_TEXT_SIZE];
    bool has_name = !writes.is_lost || writes.is_detached;
    int first_line = snprintf(title, sizeof(title), "%s write%s", count_text(writes.count).chars,
                              writes.count == 1 ? "" : "s");
    snprintf(title + first_line, sizeof(title) - (size_t)first_line, " %s%s%s",
             writes.is_lost ? "lost" : "only", has_name ? " on " : "",
             has_name ? node->look.name : "");

    DiagramObject *object =
        diagram_object(diagram, OBJECT_SHAPE, node->look.host, "isolated writes");
    object->state = writes.is_lost ? KEY_LOST : is_harm ? KEY_AT_RISK : KEY_SHOWN;
    object->bounds = rect;
    snprintf(object->value, sizeof(object->value), "%s", count_text(writes.count).chars);
    TextStyle style = {.weight = WEIGHT_BOLD,
                       .align = ALIGN_CENTER,
                       .color = is_harm ? colors->danger_text : colors->text,
                       .on = is_harm ? colors->danger_bg : colors->well};
    bool has_two_lines =
        self->is_portrait && diagram_text_width(diagram, style, title) > rect.w - 16;
    style.width = rect.w - 16;
    Stroke stroke = stroke_solid(is_harm ? colors->danger_text : colors->text3, 2.5f);
    if (is_harm && !writes.is_lost) stroke.dash = (Dash){7, 5, 0};
    symbol_key(diagram, rect, 11, style.on, stroke);
    Rect heading = rect_take_top(&rect, TITLE_HEIGHT + (has_two_lines ? 18.0f : 0.0f));
    float y =
        writes.count == 1 || rect.h < 14 ? rect_center(writes.rect).y : rect_center(heading).y + 2;
    if (has_two_lines) {
        title[first_line] = '\0';
        diagram_text(diagram, (Point){rect_center(heading).x, y + 12}, style,
                     title + first_line + 1);
        y -= 12;
    }
    diagram_text(diagram, (Point){rect_center(heading).x, y}, style, title);
    if (writes.count == 1) return;
    rect.h -= 6;
    cluster_draw_write_marks(diagram, writes,
                             rect_inset(rect, fmaxf(12, (rect.w - MARKS_WIDTH) / 2), 0),
                             is_harm ? colors->danger_text : colors->text2);
}

void cluster_draw_writes(const Cluster *self)
{
    diagram_focus(self->diagram, true);
    for (uint32_t i = 0; i < self->node_count; i++) {
        const NodeBox *node = &self->nodes[i];
        Rect field = node->writes.rect;
        if (node->writes.count == 0 || field.h < NOTE_HEIGHT) continue;
        draw_field(self, node);
        description_add_text(&self->diagram->description, TOPIC_RESULT, "%s has %s %s.",
                             node->look.name, node->writes.is_lost ? "lost" : "the only copy of",
                             bands_count(node->writes.count, "write").chars);
        float y = rect_center(node->rect).y;
        Point arrow[] = {{rect_right(node->rect) + 6, y}, {field.x - 6, y}};
        bool is_next = true;
        for (uint32_t k = i + 1; k < self->node_count; k++) {
            if (self->nodes[k].column == node->column && self->nodes[k].row == node->row)
                is_next = false;
        }
        if (node->writes.is_lost && !node->writes.is_detached && is_next &&
            arrow[1].x - arrow[0].x > 24)
            diagram_arrow(self->diagram, 0, arrow, 2,
                          (ArrowStyle){.color = self->diagram->colors.danger_text});
    }
}
