/* bands.c -- checks the bands into which the cluster figure groups the nodes, at each episode of a scenario. */
#include "tests/beats/checks.h"

#include "lua/eval/redis_script.h"
#include "sim/analysis/episodes/episodes.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"
#include "viz/draw/contrast.h"
#include "viz/figures/cluster/figure.h"
#include "viz/figures/motion/figures.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define PROBED_NODES 120U /* replaying a run with more hosts would be too slow */

typedef struct BandCheck {
    Checker *checker;
    FigureInput input;
    Diagram still;
    Sim *replay; /* receives the probe writes; NULL if the cluster is too large to probe */
    uint32_t replayed;
    bool is_planned;
    char rows[48], state[80];
} BandCheck;

static bool is_named(const DiagramObject *object, const char *name)
{
    return object->kind != OBJECT_NODE && strcmp(object->name, name) == 0;
}

const DiagramObject *band_around(const Diagram *still, const DiagramObject *object)
{
    for (const DiagramObject *band = still->objects.items; band < object; band++) {
        if (is_named(band, "band") && rect_contains(band->bounds, rect_center(object->bounds)))
            return band;
    }
    return NULL;
}

static bool has_text(const Diagram *still, const DiagramObject *object)
{
    for (uint32_t i = 0; i < object->count; i++) {
        if (still->list.items.items[object->first + i].kind == DRAW_TEXT) return true;
    }
    return false;
}

/* --- nodes --- */

/* Two nodes share a band exactly if they are on the same side of a partition, unless the band has several sides. */
static void check_pair(Checker *checker, const Diagram *still, const DiagramObject *a,
                       const DiagramObject *b)
{
    const HostModel *one = &checker->model->hosts.items[a->host],
                    *other = &checker->model->hosts.items[b->host];
    const DiagramObject *band = band_around(still, a);
    bool shares = band == band_around(still, b);
    if (!band) report(checker, "%s is in no band", a->name);
    else if (one->island == other->island ? !shares && one->cluster == other->cluster
                                          : shares && band->state == 1)
        report(checker, "%s or %s is on the wrong side", a->name, b->name);
    if (a != b && rect_meets(rect_inset(a->bounds, 0.5F, 0.5F), b->bounds))
        report(checker, "%s overlaps %s", a->name, b->name);
}

static void check_nodes(const BandCheck *self, bool is_zoomed)
{
    const Diagram *still = &self->still;
    const Model *model = self->input.model;
    const DiagramObject *of_host[HOSTS_MAX] = {0}, *of_island[HOSTS_MAX] = {0}, *previous = NULL;
    bool is_grouped = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "group") != NULL;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *node = &still->objects.items[i];
        if (node->kind != OBJECT_NODE) continue;
        uint16_t island = model->hosts.items[node->host].island;
        if (of_host[node->host]) report(self->checker, "%s is drawn twice", node->name);
        check_pair(self->checker, still, node, previous ? previous : node);
        check_pair(self->checker, still, node, of_island[island] ? of_island[island] : node);
        if (!is_grouped && !has_text(still, node))
            report(self->checker, "%s has no name", node->name);
        previous = of_host[node->host] = of_island[island] = node;
    }
    for (uint32_t host = 0; host < model->hosts.count && !is_zoomed; host++) {
        if (!of_host[host] && !figure_is_client(&self->input, (HostId)host))
            report(self->checker, "%s is not drawn", model->state.hosts.items[host].name);
    }
}

/* --- bars and colours --- */

static void check_bars(Checker *checker, const Diagram *still)
{
    uint32_t slots = 0, bars = 0;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!is_named(object, "slots")) continue;
        slots += object->last_slot + 1U - object->first_slot;
        if (i + 1 < still->objects.count && is_named(object + 1, "slots") &&
            object[1].bounds.y == object->bounds.y)
            continue;
        if (slots != SLOT_COUNT) report(checker, "a bar has %u slots", slots);
        slots = 0;
        bars++;
    }
    if (bars == 0) report(checker, "there is no bar");
}

static void check_no_harm(Checker *checker, const Diagram *still)
{
    const Color harm[] = {still->colors.danger, still->colors.danger_text};
    for (uint32_t i = 0; i < still->list.items.count; i++) {
        const DrawItem *item = &still->list.items.items[i];
        for (size_t k = 0; k < ARRAY_LENGTH(harm); k++) {
            Color readable = color_readable(harm[k], diagram_tinted(still), CONTRAST_TEXT);
            if (item->fill >> 8 == harm[k] >> 8 || item->stroke.color == harm[k] ||
                item->fill == readable)
                report(checker, "planned work has the colour of harm");
        }
    }
}

/* --- moments --- */

static void draw(BandCheck *self, const char *option, uint64_t value)
{
    Checker *checker = self->checker;
    snprintf(self->rows, sizeof(self->rows), "show\tservice\n%s\t%u\n", option, (unsigned)value);
    snprintf(self->state, sizeof(self->state), ", %.4f s, %.0f px%s%s",
             (double)checker->model->time / SIM_SEC, (double)self->input.area.w,
             option[0] ? ", " : "", option);
    self->input.rows = trace_text(self->rows);
    figure_draw(&self->still, &self->input, checker->metrics, checker->app->ui.theme);
    check_texts(checker, &self->still.list, figure_frame(self->input.area), 18);
    if (self->is_planned) check_no_harm(checker, &self->still);
    check_description(checker, &self->still, FIGURE_CLUSTER);
    checker->frames++;
}

static void check_area(BandCheck *self, bool probes)
{
    Checker *checker = self->checker;
    uint32_t zoom;
    draw(self, "", 0);
    check_nodes(self, false);
    check_bars(checker, &self->still);
    check_facts(checker, &self->still, FIGURE_CLUSTER);
    if (probes) check_probes(checker, &self->still, self->replay);
    if (!cluster_zoom_default(&self->still, &zoom)) return;
    draw(self, "zoom", zoom % SLOT_COUNT);
    check_nodes(self, cluster_zoom_title(&self->still) != NULL);
    if (probes) check_probes(checker, &self->still, self->replay);
}

static void check_episode(BandCheck *self, Model *model, const Episode *episode)
{
    const Rect areas[] = {{40, 60, 1200, 452}, FIGURE_NARROW, FIGURE_PORTRAIT, {20, 60, 350, 452}};
    SimTime time =
        episode->shown.time - (episode->shown.time > 0); /* before the commands of that instant */
    model_seek(model, time);
    figure_input_follow(&self->input, 0);
    self->input.begin = episode->begin;
    Error err;
    if (self->replay &&
        !sim_replay_commands(self->replay, model->trace, &self->replayed, time, &err))
        report(self->checker, "the replay fails: %s", err.text);
    if (self->replay) sim_run_until(self->replay, time);
    for (size_t i = 0; i < THEME_COUNT * ARRAY_LENGTH(areas); i++) {
        self->checker->app->shell->theme = self->checker->app->ui.theme =
            (ThemeName)(i % THEME_COUNT);
        self->input.area = areas[i / THEME_COUNT];
        check_area(self, i == 0 && self->replay);
    }
}

Sim *create_replay(const App *app)
{
    SimConfig config = sim_config_of(app->source.trace);
    config.scripts = redis_script_engine();
    Sim *replay = sim_create(&config, NULL);
    /* Commands refer to records by number, so the replay must write the same records as the original run. */
    if (records_between(&app->index.records, TRACE_REPLICA_BEHIND, 0, UINT64_MAX).count > 0)
        sim_tell_lag(replay);
    return replay;
}

void check_bands(Checker *checker, bool is_planned)
{
    App *app = checker->app;
    SimTime end = source_reach(&app->source, SIM_TIME_MAX);
    const Trace *trace = app->source.trace;
    BandCheck self = {
        checker, {&app->model, &app->index, .kind = FIGURE_CLUSTER}, .is_planned = is_planned};
    checker->model = &app->model;
    checker->index = &app->index;
    checker->state = self.state;
    if (app->source.status == SCRIPT_FAILED) report(checker, "%s", app->source.failure.text);
    run_index_update(&app->index, trace);
    if (app->index.facts->outline.hosts.count <= PROBED_NODES) self.replay = create_replay(app);

    Episodes *episodes = episodes_create(trace);
    uint32_t count;
    episodes_update(episodes, (Moment){trace_count(trace), end}, true);
    const Episode *list = episodes_list(episodes, &count);
    for (uint32_t i = 0; i < count; i++) {
        app->lesson.screen.beat = i; /* report() prints it as the beat's number */
        check_episode(&self, &app->model, &list[i]);
    }
    checker->state = "";
    episodes_destroy(episodes);
    sim_destroy(self.replay);
    diagram_deinit(&self.still);
}
