/* stillness.c -- checks that the run screen's buttons and nodes hold still; see screen.h. Whether a node may move is
 * judged from the trace. */
#include "tests/beats/screen.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "viz/panels/pictures/pictures.h"

#include <string.h>

#define COMMAND_SPAN ((SimSpan)5 * SIM_MS) /* the time in which a command takes effect */

static void check_header(ScreenCheck *self)
{
    for (uint32_t i = 0; i < self->hits.items.count; i++) {
        Hit hit = self->hits.items.items[i];
        if (region_of(hit.rect) == IN_HEADER && !hit_find(&self->header, hit.action, hit.argument))
            hit_add(&self->header, hit.rect, hit.action, hit.argument);
    }
    if (self->header.items.count == 0) report(self->checker, "the header has no buttons");
    for (uint32_t i = 0; i < self->header.items.count; i++) {
        Hit first = self->header.items.items[i];
        Point center = rect_center(first.rect);
        const Hit *now = hit_at(&self->hits, center);
        bool stays = now && now->action == first.action &&
                     point_distance(rect_center(now->rect), center) < 1;
        /* A disabled button cannot be clicked, but keeps its label. */
        for (uint32_t k = 0; k < self->texts.count && !now; k++)
            stays |= point_distance(rect_center(self->texts.items[k].box), center) < 1;
        if (!stays)
            report(self->checker, "the button at x = %.0f has moved or vanished", (double)center.x);
    }
}

/* A command that only reads, or with which an operation moves one more slot, is no new action. */
static bool is_routine(const App *app, const TraceRecord *call)
{
    const RecordLists *lists = &app->index.records;
    FigureText command = figure_text(call->u.CALL_SENT.command);
    return strstr(command.chars, "NODES") || strstr(command.chars, "INFO") ||
           ((strstr(command.chars, "SLOT") || strstr(command.chars, "MIGRATE")) &&
            records_between(lists, TRACE_OPERATION_BEGUN, 0, call->seq).count >
                records_between(lists, TRACE_OPERATION_ENDED, 0, call->seq).count);
}

static bool has_acted_since(const App *app, uint64_t seq)
{
    static const int actions[] = {
        TRACE_HOST_ADDED,       TRACE_CLIENT_ADDED,    TRACE_PROCESS_STARTED, TRACE_PROCESS_EXITED,
        TRACE_PROCESS_FROZEN,   TRACE_PROCESS_THAWED,  TRACE_PROCESS_SLOWED,  TRACE_NET_RULE_ADDED,
        TRACE_NET_RULE_REMOVED, TRACE_FIREWALL_ADDED,  TRACE_DISK_FULL,       TRACE_DISK_SLOWED,
        TRACE_CLOCK_SET,        TRACE_OPERATION_BEGUN, TRACE_OPERATION_PLAN,  TRACE_OPERATION_ENDED,
        TRACE_PICTURE,          TRACE_FIGURE,          TRACE_CALL_SENT};
    for (size_t i = 0; i < ARRAY_LENGTH(actions); i++) {
        Records records =
            records_between(&app->index.records, actions[i], seq, app->model.state.seq);
        for (TraceRecord record; records_take_first(&records, &record);) {
            if (record.type != TRACE_CALL_SENT || !is_routine(app, &record)) return true;
        }
    }
    return false;
}

static bool is_known_to_others(const TraceState *state, HostId host)
{
    for (uint32_t other = 0; other < state->hosts.count; other++) {
        if (other != host && state_runs_node(&state->hosts.items[other]) &&
            state_belief(state, (HostId)other, state->hosts.items[host].node)->known)
            return true;
    }
    return false;
}

/* Whether a second replica has been elected in place of the same primary, while this winner still claims the slots. */
static bool is_superseded(const App *app, HostId host)
{
    const Failovers *failovers = &app->index.facts->failovers;
    const Promotion *own = NULL;
    bool has_rival = false;
    for (uint32_t i = 0, end = array_until(&failovers->promotions, app->model.state.seq); i < end;
         i++) {
        const Promotion *next = &failovers->promotions.items[i];
        if (next->host == host) own = next;
        if (own && next->replaced == own->replaced) has_rival = next != own;
    }
    return has_rival && state_own_entry(&app->model.state, host)->slots != SLOTS_EMPTY;
}

/* A primary that has been replaced belongs to its latest successor, even if it does not know that. */
static uint64_t role_hash_of(const App *app, HostId host)
{
    const TraceState *state = &app->model.state;
    const Belief *own = state_belief(state, host, state->hosts.items[host].node);
    HostId successor = host;
    for (HostId next; (next = failovers_successor(&app->index.facts->failovers, successor,
                                                  state->seq)) != HOST_NONE;)
        successor = next;
    const uint64_t facts[] = {
        own->flags & FLAG_REPLICA,       own->primary, own->slots != SLOTS_EMPTY,
        is_known_to_others(state, host), successor,    is_superseded(app, host)};
    return hash_bytes(HASH_START, facts, sizeof(facts));
}

static bool has_shape(const DrawList *list, Rect rect)
{
    for (const DrawItem *item = list->items.items; item < list->items.items + list->items.count;
         item++) {
        if (item->kind <= DRAW_DISC && item->rect.w < 1.5F * rect.w &&
            rect_contains(item->rect, rect_center(rect)))
            return true;
    }
    return false;
}

/* Returns the place of a node, which is empty if it is not drawn. Only a node that has left for good may be missing. */
static Rect check_presence(ScreenCheck *self, HostId host)
{
    const TraceState *state = &self->app->model.state;
    const HostState *process = &state->hosts.items[host];
    Rect rect = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->hits.items.count; i++) {
        const Hit *hit = &self->hits.items.items[i];
        if (hit->action == RUN_SELECT && hit->argument == host && count++ == 0) rect = hit->rect;
    }
    if (count == 0 && !state_runs_node(process) && !is_known_to_others(state, host)) return rect;
    const Hit *top = hit_at(&self->hits, rect_center(rect));
    if (count == 1 && !is_in_transition(self->app)) count = has_shape(&self->app->list, rect);
    if (count != 1) report(self->checker, "%s is drawn %u times", process->name, count);
    else if (!top || top->action != RUN_SELECT || top->argument != host)
        report(self->checker, "%s cannot be clicked", process->name);
    return rect;
}

static void check_nodes(ScreenCheck *self)
{
    const App *app = self->app;
    const RunScreen *screen = &app->run.screen;
    const TraceState *state = &app->model.state;
    if (run_screen_is_end(screen) || run_screen_slot(screen) ||
        picture_hides_nodes(&app->model, &app->ui))
        return;
    bool has_acted = has_acted_since(app, self->nodes_seq);
    const char *moved = NULL;
    uint32_t count = 0;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (host == self->nodes.count) array_push(NULL, &self->nodes, (ShownNode){0});
        if (!state_in_cluster(&state->hosts.items[host]) ||
            state->hosts.items[host].node == NODE_NONE)
            continue;
        ShownNode old = self->nodes.items[host];
        ShownNode now = {check_presence(self, (HostId)host), role_hash_of(app, (HostId)host)};
        if (old.rect.w > 0 && now.rect.w > 0 && !has_acted && old.role_hash == now.role_hash &&
            point_distance(rect_center(old.rect), rect_center(now.rect)) > 1 && count++ == 0)
            moved = state->hosts.items[host].name;
        self->nodes.items[host] = now;
    }
    if (moved)
        report(self->checker, "%s and %u other nodes move without a reason", moved, count - 1);
    self->nodes_seq =
        app->time > COMMAND_SPAN ? trace_last_at(app->source.trace, app->time - COMMAND_SPAN) : 0;
}

void check_stillness(ScreenCheck *self)
{
    check_header(self);
    check_nodes(self);
}
