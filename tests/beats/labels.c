/* labels.c -- plays a walkthrough beside a replay of its run, and has each label of the cluster figure
 * judged (labels.h). It also checks that the figure agrees with the caption, and that both are legible together. */
#include "tests/beats/labels.h"

#include "sim/analysis/facts/slot_request.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define SAMPLE_STEP (20 * SIM_MS)
#define FRAME_STEP  (25 * SAMPLE_STEP)
#define LINES_MAX   4U

typedef struct LabelCheck {
    Checker *checker;
    SimTruth truth;
    const Diagram *still;
    uint32_t replayed;
    char state[32];
} LabelCheck;

/* --- the simulator --- */

static void sample(LabelCheck *self)
{
    SimTruth *truth = &self->truth;
    sim_host_details(truth->sim, truth->details);
    for (uint32_t workload = 1; workload <= sim_workload_count(truth->sim); workload++)
        if (sim_workload_under_way(truth->sim, workload) > 0)
            truth->last_request = sim_now(truth->sim);
    for (uint32_t i = 0; i < sim_host_count(truth->sim); i++) {
        HostId host = (HostId)i;
        HostPast *past = &truth->past[host];
        Belief own;
        bool is_down = sim_host_status(truth->sim, host) == PROCESS_DEAD;
        past->was_down |= is_down;
        if (!past->is_down) past->has_crashed = is_down && !truth->details[host].has_no_power;
        past->is_down = is_down;
        if (truth->details[host].keys > past->most_keys)
            past->most_keys = truth->details[host].keys;
        NodeId node = sim_host_node(truth->sim, host);
        if (node == NODE_NONE) continue;
        if (past->first_node == 0) past->first_node = (NodeId)(node + 1);
        for (uint32_t other = 0; other < sim_host_count(truth->sim) && past->known_as != node + 1;
             other++)
            if (other != i && sim_belief(truth->sim, (HostId)other, node, &own))
                past->known_as = (NodeId)(node + 1);
        if (!sim_belief(truth->sim, host, node, &own)) continue;
        past->has_owned |= own.slots != SLOTS_EMPTY;
        if (own.primary != NODE_NONE)
            bitset_add(past->followed.words, sim_node_host(truth->sim, own.primary));
    }
}

static void note_imports(SimTruth *truth)
{
    for (uint32_t host = 0; host < truth->state.hosts.count; host++) {
        const OpenSlotStates *open = &truth->state.hosts.items[host].open_slots;
        for (uint32_t i = 0; i < open->count; i++) {
            if (!open->items[i].importing || bitset_has(truth->imported, open->items[i].slot))
                continue;
            bitset_add(truth->imported, open->items[i].slot);
            truth->imported_after = truth->last_frame;
        }
    }
    truth->last_frame = sim_now(truth->sim);
}

static void advance(LabelCheck *self, SimTime until)
{
    Sim *sim = self->truth.sim;
    Error err;
    do {
        SimTime next = sim_now(sim) + SAMPLE_STEP < until ? sim_now(sim) + SAMPLE_STEP : until;
        if (!sim_replay_commands(sim, self->checker->app->source.trace, &self->replayed, next,
                                 &err))
            report(self->checker, "the replay fails: %s", err.text);
        sim_run_until(sim, next);
        sample(self);
    } while (sim_now(sim) < until);
}

/* --- finding the labels --- */

static bool is_shape(const DiagramObject *object, const char *name)
{
    return object->kind != OBJECT_NODE && strcmp(object->name, name) == 0;
}

static uint32_t read_lines(const Diagram *still, const DiagramObject *object,
                           const char *lines[LINES_MAX])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < object->count && count < LINES_MAX; i++) {
        const DrawItem *item = &still->list.items.items[object->first + i];
        if (item->kind == DRAW_TEXT && still->list.chars.items[item->first])
            lines[count++] = still->list.chars.items + item->first;
    }
    return count;
}

static void judge(LabelCheck *self, const Label *label, const char *text)
{
    LabelVerdict verdict = label_judge(&self->truth, label, text);
    uint32_t first = bitset_next(label->hosts.words, HOSTS_MAX, 0);
    self->checker->labels++;
    if (verdict != LABEL_TRUE)
        report(self->checker, "\"%s\" (at %s) %s", text,
               first < HOSTS_MAX ? sim_host_name(self->truth.sim, (HostId)first) : "no node",
               verdict == LABEL_FALSE ? "is false" : "has no predicate");
}

/* Returns the nodes from object `first` to before `end` whose centre is in `rect`. */
static HostBits nodes_in(const DiagramObject *first, const DiagramObject *end, Rect rect)
{
    HostBits hosts = {{0}};
    for (const DiagramObject *object = first; object < end; object++)
        if (object->kind == OBJECT_NODE && rect_contains(rect, rect_center(object->bounds)))
            bitset_add(hosts.words, object->host);
    return hosts;
}

/* A note can take two lines. */
static void check_note(LabelCheck *self, const DiagramObject *note)
{
    const char *lines[LINES_MAX] = {"", ""};
    uint32_t count = read_lines(self->still, note, lines);
    char joined[2 * OBJECT_TEXT_SIZE];
    snprintf(joined, sizeof(joined), "%s%s%s", lines[0], count > 1 ? " " : "", lines[1]);
    judge(self, &(Label){PLACE_NODE, .hosts = hosts_one(note->host)}, joined);
    if (diagram_find(self->still, OBJECT_FLAG, note->host, "note") != note)
        report(self->checker, "\"%s\" is a second note", joined);
}

/* An entry of the footer has one or two lists of hosts, and a text. If a list names no single host, as "zone c"
 * does, the text must be true for at least one host. */
static void check_fault(LabelCheck *self, const char *entry)
{
    const char *text = strstr(entry, ": ") + 2;
    Label label = {.place = PLACE_NODE};
    char names[OBJECT_TEXT_SIZE];
    snprintf(names, sizeof(names), "%.*s", (int)(text - 2 - entry), entry);
    for (char *rest, *word = strtok_r(names, ", ", &rest); word; word = strtok_r(NULL, ", ", &rest))
        if (sim_find_host(self->truth.sim, word) != HOST_NONE)
            bitset_add(label.hosts.words, sim_find_host(self->truth.sim, word));
    for (uint32_t host = 0; hosts_count(&label.hosts) == 0 && host < self->truth.state.hosts.count;
         host++) {
        Label one = {PLACE_NODE, .hosts = hosts_one((HostId)host)};
        if (host + 1 == self->truth.state.hosts.count ||
            label_judge(&self->truth, &one, text) == LABEL_TRUE)
            label = one;
    }
    judge(self, &label, text);
}

static HostId node_near(const Diagram *still, Point at)
{
    for (const DiagramObject *node = still->objects.items;
         node < still->objects.items + still->objects.count; node++)
        if (node->kind == OBJECT_NODE && rect_contains(rect_inset(node->bounds, -6, -6), at))
            return node->host;
    return HOST_NONE;
}

static void check_pill(LabelCheck *self, const DiagramObject *pill)
{
    const Point *path = self->still->paths.items + pill[-1].path_first;
    Label label = {PLACE_ARROW, hosts_one(node_near(self->still, path[0])),
                   .peer = node_near(self->still, path[pill[-1].path_count - 1])};
    if (hosts_count(&label.hosts) == 0 || label.peer == HOST_NONE)
        report(self->checker, "an arrow does not join two nodes");
    else judge(self, &label, pill->name);
}

static void count_bar(const Diagram *still, const DiagramObject *band, uint32_t *slots)
{
    float y = 0;
    for (const DiagramObject *object = band; object < still->objects.items + still->objects.count;
         object++) {
        if (!is_shape(object, "slots") || band_around(still, object) != band) continue;
        if (y > 0 && object->bounds.y != y) return;
        y = object->bounds.y;
        slots[object->state] += object->last_slot + 1U - object->first_slot;
    }
}

/* A label of a group, a zone or a band follows the background of that area. */
static void check_still(LabelCheck *self)
{
    const Diagram *still = self->still;
    const DiagramObject *first = still->objects.items, *end = first + still->objects.count,
                        *last_band = first;
    for (const DiagramObject *object = first; object < end; object++) {
        const char *lines[LINES_MAX];
        uint32_t bar[RANGE_REFUSED + 1] = {0};
        if (is_shape(object, "band")) last_band = object;
        if (read_lines(still, object, lines) == 0) continue;
        const DiagramObject *band =
            band_around(still, object) ? band_around(still, object) : last_band;
        if (is_shape(object, "note")) {
            check_note(self, object);
        } else if (is_shape(object, "fault")) {
            check_fault(self, lines[0]);
        } else if (object->kind == OBJECT_PILL) {
            check_pill(self, object);
        } else if (is_shape(object, "zone") || is_shape(object, "group label")) {
            judge(self,
                  &(Label){is_shape(object, "zone") ? PLACE_ZONE : PLACE_BLOCK,
                           .hosts = nodes_in(first, end, object[-1].bounds)},
                  lines[0]);
        } else if (strstr(lines[0], "no progress")) {
            judge(self, &(Label){.place = PLACE_HEADER}, strstr(lines[0], "no progress"));
        } else if (is_shape(object, "title") || is_shape(object, "wall") ||
                   is_shape(object, "service") || is_shape(object, "waiting")) {
            count_bar(still, band, bar);
            judge(self, &(Label){PLACE_HEADER, nodes_in(first, end, band->bounds), .bar = bar},
                  lines[0]);
        }
    }
}

/* --- the figure and its caption --- */

static bool draws_text(const DrawList *list, const char *part)
{
    for (const DrawItem *item = list->items.items; item < list->items.items + list->items.count;
         item++)
        if (item->kind == DRAW_TEXT && strstr(list->chars.items + item->first, part)) return true;
    return false;
}

static void check_caption(LabelCheck *self, bool is_slide)
{
    const App *app = self->checker->app;
    const Caption *caption = &app->run.screen.caption;
    const char *event = text_chars(&caption->event);
    bool lacks = strstr(event, "lack of a majority") || strstr(event, "no majority") ||
                 caption->cause.form == RECORDED_MINORITY;
    if (lacks && draws_text(&self->still->list, "Majority") &&
        !diagram_find(self->still, OBJECT_PARTITION, HOST_NONE, NULL))
        report(self->checker, "the voters are a majority, but \"%s\" \"%s\"", event,
               text_chars(&caption->effect));
    if (!is_slide) return;
    const char *last_word = strrchr(text_chars(&caption->effect), ' ');
    char word[16] = "";
    if (last_word) sscanf(last_word, " %15[a-z]", word);
    if (!draws_text(&app->lesson.screen.surface.page.list, word))
        report(self->checker, "the second sentence is missing");
    check_texts(self->checker, &app->list, LESSON_GRID,
                TEXT_SIZE_DENSE * fminf(app->lesson.screen.surface.to_room.scale, 1));
    if (app->lesson.screen.surface.to_room.scale < 0.9F)
        report(self->checker, "the caption takes too much room");
}

static void check_frame_at(LabelCheck *self, bool is_slide)
{
    App *app = self->checker->app;
    const RunScreen *screen = &app->run.screen;
    snprintf(self->state, sizeof(self->state), ", %.3f s", (double)app->time / SIM_SEC);
    app_frame(app, self->checker->metrics);
    self->still = app_still(app);
    /* The replay can stop only after all records of one time. The other figures have tests of their own. */
    if (app->model.state.seq != trace_count(sim_trace(self->truth.sim)) ||
        run_screen_slot(screen) || run_screen_episode(screen)->kind == EPISODE_END ||
        !diagram_find(self->still, OBJECT_SHAPE, HOST_NONE, "band"))
        return;
    state_reset(&self->truth.state);
    sim_truth(self->truth.sim, &self->truth.state);
    note_imports(&self->truth);
    self->checker->frames++;
    check_still(self);
    check_description(self->checker, self->still, FIGURE_CLUSTER);
    check_caption(self, is_slide);
}

void check_labels(Checker *checker)
{
    App *app = checker->app;
    LabelCheck *self = mem_alloc(NULL, sizeof(*self));
    SimTime next = FRAME_STEP - SIM_MS; /* off the whole times, at which scenarios act */
    run_complete(app);
    self->checker = checker;
    checker->model = &app->model;
    checker->index = &app->index;
    self->truth.sim = create_replay(app);
    state_init(&self->truth.state, NULL);
    checker->state = self->state;
    app->shell->is_still = true;
    for (uint32_t step = 0; step < app->run.screen.steps.count; step++) {
        SimTime shown = app->run.screen.steps.items[step].shown.time;
        for (; next < shown; next += FRAME_STEP) {
            advance(self, next);
            run_seek(app, next);
            check_frame_at(self, false);
        }
        advance(self, shown);
        run_go_to(app, step, true);
        check_frame_at(self, true);
    }
    checker->state = "";
    state_deinit(&self->truth.state);
    sim_destroy(self->truth.sim);
    mem_free(NULL, self, sizeof(*self));
}
