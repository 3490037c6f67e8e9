/* bench_frame.c -- how long one frame takes, in software: the model's step, the draw list, the
 * painting, at several sizes of the cluster.
 *
 *     build/bench_frame [N ...]        default 12 60 300 1000
 *
 * One run is made: a node dies, the others suspect it and agree that it fails, then the network is
 * cut in two. Of this run 60 frames each of the run screen are drawn with the tabs Node
 * (named inspector in the rows) and Agreement:
 *
 *     quiet    time goes on, and nobody learns anything
 *     failure  the news of the dead node spreads
 *     cut      a tenth of the nodes is cut off, and the two sides begin to suspect each other
 *     storm    the larger side agrees that the others fail
 *     jumps    each frame shows a random moment of the run, as when somebody scrubs
 *
 * Of a second run with the metrics and the commands open:
 *
 *     moves    a slot moves, and a client that asks for its keys 500 times a second is sent on
 *     reshard  4 primaries more get their share of the slots while that client works
 *     load     ten clients with 5,000 operations a second each
 *
 * But for the jumps the frames are 16 ms apart, in virtual time as for who watches. The time is the
 * processor's, so that other programs on the machine matter little. */
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "tests/bench/measure.h"
#include "tests/support/fixture.h"
#include "viz/app/app.h"
#include "viz/sdl/painter.h"

#include <stdlib.h>

#define FRAMES    60u
#define FRAME     ((SimSpan)16 * SIM_MS)
#define WINDOW    (FRAMES * FRAME)
#define SIZE_FULL 1920, 1080

static double milliseconds(void)
{
    return cpu_seconds() * 1e3;
}

static int by_size(const void *left, const void *right)
{
    double a = *(const double *)left, b = *(const double *)right;
    return (a > b) - (a < b);
}

static double median(double *values)
{
    qsort(values, FRAMES, sizeof(*values), by_size);
    return values[FRAMES / 2];
}

/* --- the run --- */

typedef enum Phase { QUIET, FAILURE, CUT, STORM, JUMPS, MOVES, RESHARD, LOAD, PHASE_COUNT } Phase;

static const char *const phase_names[PHASE_COUNT] = {
    [QUIET] = "quiet", [FAILURE] = "failure", [CUT] = "cut",         [STORM] = "storm",
    [JUMPS] = "jumps", [MOVES] = "moves",     [RESHARD] = "reshard", [LOAD] = "load"};

static const char *const tab_names[DOCK_COUNT] = {[DOCK_INSPECTOR] = "inspector",
                                                  [DOCK_AGREEMENT] = "agreement",
                                                  [DOCK_METRICS] = "metrics",
                                                  [DOCK_COMMANDS] = "commands"};

typedef struct Run {
    Fixture fixture;
    Source source; /* instead of it: a script */
    uint32_t nodes;
    SimSpan timeout;
    SimTime begins[PHASE_COUNT]; /* when the first frame of each is */
    SimTime end;
} Run;

/* Half of the nodes are primaries, each with a replica. */
static void form_cluster(Run *run)
{
    run->timeout = (run->nodes <= 120 ? 5 : 15) * SIM_SEC;
    FixtureConfig config = fixture_config(1, run->nodes / 2, 1, (uint32_t)(run->timeout / SIM_MS));
    config.sim.trace_level = run->nodes <= 24 ? 2 : 1;
    config.formed = true;
    run->fixture = fixture_open(&config);
    fixture_run(&run->fixture, SIM_SEC);
}

/* Runs until the last node holds `subject` for failing; returns when that was. */
static SimTime wait_for_fail(Run *run, HostId subject)
{
    Sim *sim = run->fixture.sim;
    SimTime limit = sim_now(sim) + 4 * run->timeout;
    Belief belief = {0};
    while (!(belief.flags & FLAG_FAIL) && sim_now(sim) < limit) {
        fixture_run(&run->fixture, FRAME);
        sim_belief(sim, (HostId)(run->nodes - 1), sim_host_node(sim, subject), &belief);
    }
    return sim_now(sim);
}

/* Cuts off a tenth of the nodes, from the second on; the last one stays with the majority. */
static void cut_off(Run *run)
{
    Command cut = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
    cut.u.rule = (NetRule){.id = run->fixture.next_rule++, .cut = true};
    for (uint32_t i = 0; i < run->nodes; i++) {
        bool off = i > 0 && i <= run->nodes / 10 + 1;
        bitset_add(off ? cut.u.rule.from : cut.u.rule.to, i);
    }
    fixture_submit(&run->fixture, &cut);
}

static void make_run(Run *run)
{
    Sim *sim;
    form_cluster(run);
    sim = run->fixture.sim;
    fixture_kill(&run->fixture, 0, false);
    fixture_run(&run->fixture, run->timeout / 3);
    run->begins[QUIET] = sim_now(sim);
    run->begins[FAILURE] = wait_for_fail(run, 0) - WINDOW / 2;
    fixture_run(&run->fixture, WINDOW);
    cut_off(run);
    run->begins[CUT] = sim_now(sim) + run->timeout;
    run->begins[STORM] = wait_for_fail(run, 1) - WINDOW / 2;
    fixture_run(&run->fixture, run->timeout / 2);
    run->end = sim_now(sim);
}

#define SLOT_OF_BAR 5061 /* the first node's in small clusters; else that of another one */
#define KEYS        60

static void set_slot(Run *run, HostId host, const char *state, HostId other)
{
    Sim *sim = run->fixture.sim;
    fixture_call(&run->fixture, host, "CLUSTER SETSLOT %d %s %s", SLOT_OF_BAR, state,
                 sim_node_id(sim, sim_host_node(sim, other)));
}

/* Half a minute of work before, which the metrics show, too; then half of the keys go. */
static void make_move(Run *run)
{
    form_cluster(run);
    HostId client = fixture_client(&run->fixture, "shop");
    WorkloadConfig work = workload_config_default();
    work.rate = 500;
    work.gets = 1;
    uint32_t workload = fixture_workload(&run->fixture, client, "{bar}:{1..60}", work);
    fixture_run(&run->fixture, 30 * SIM_SEC);
    HostId source = sim_workload_owner(run->fixture.sim, workload, SLOT_OF_BAR);
    HostId target = source == 0 ? 1 : 0;
    set_slot(run, target, "IMPORTING", source);
    set_slot(run, source, "MIGRATING", target);
    for (uint32_t i = 1; i <= KEYS / 2; i++) {
        fixture_call(&run->fixture, source, "MIGRATE 10.0.0.%d 6379 {bar}:%u 0 1000", target + 1,
                     i);
        fixture_run(&run->fixture, SIM_SEC);
    }
    run->end = sim_now(run->fixture.sim);
    run->begins[MOVES] = run->end - 2 * WINDOW;
}

static const char reshard_text[] =
    "local count = setting('nodes', 12) // 2\n"
    "local c = cluster { primaries = count, replicas = 1, formed = true }\n"
    "c:client { name = 'shop', rate = 500, keys = 'item:{1..5000}', mix = { get = 9, set = 1 } }\n"
    "for i = 1, 4 do c:add_node(node { name = 'new' .. i }) end\n"
    "local operation = c:rebalance { use_empty = true, background = true }\n"
    "wait '5s'\n"
    "operation:kill()\n";

/* Ten clients with 5,000 operations a second each. */
static const char load_text[] = "local c = cluster { primaries = setting('nodes', 12) // 3, "
                                "replicas = 2, zones = 3, formed = true }\n"
                                "for i = 1, 10 do\n"
                                "  c:client { name = 'shop' .. i, rate = 5000, keys = "
                                "'item:{1..50000}', mix = { get = 9, set = 1 } }\n"
                                "end\n"
                                "wait '4s'\n";

static void make_script(Run *run, const char *text, Phase phase)
{
    char nodes[16];
    Error err = {{0}};
    SourceOptions options = {.seed = 1, .setting_count = 1, .settings = {{"nodes", nodes}}};
    snprintf(nodes, sizeof(nodes), "%u", run->nodes);
    if (!source_open_script(&run->source, "bench.lua", text, strlen(text), &options, &err)) {
        printf("%s\n", err.text);
        exit(1);
    }
    run->end = source_reach(&run->source, SIM_TIME_MAX);
    run->begins[phase] = run->end - 2 * SIM_SEC;
}

/* --- the frames --- */

/* The moment shown next; the jumps are the same in every run of this program. */
static SimTime moment_of(const Run *run, Phase phase, uint32_t frame)
{
    if (phase != JUMPS) return run->begins[phase] + frame * FRAME;
    return hash_u64(HASH_START, frame) % run->end;
}

/* The app reads a run as it would read a trace file. The first frame of a phase is not timed:
 * it goes there from somewhere else in the run. */
static void frames(const Run *run, App *app, Painter *painter, Phase phase)
{
    double models[FRAMES], lists[FRAMES], paints[FRAMES], wholes[FRAMES], worst = 0;
    TextMetrics metrics = painter_metrics(painter);
    play_jump(app, moment_of(run, phase, 0));
    app_frame(app, &metrics);
    painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
    for (uint32_t i = 0; i < FRAMES; i++) {
        SimTime moment = moment_of(run, phase, i + 1);
        double start = milliseconds();
        play_jump(app, moment);
        double moved = milliseconds();
        app_frame(app, &metrics);
        double listed = milliseconds();
        painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
        double painted = milliseconds();
        models[i] = moved - start;
        lists[i] = listed - moved;
        paints[i] = painted - listed;
        wholes[i] = painted - start;
        if (wholes[i] > worst) worst = wholes[i];
    }
    printf("N = %-5u %-9s %-8s model %6.2f   list %6.2f   paint %6.2f   frame %6.2f   slowest "
           "%6.2f\n",
           run->nodes, tab_names[app->ui.dock], phase_names[phase], median(models), median(lists),
           median(paints), median(wholes), worst);
    fflush(stdout);
}

/* All phases from `first` to before `end`. */
static void show(const Run *run, const Trace *trace, Phase first, Phase end)
{
    bool is_move = first >= MOVES;
    const DockTab tabs[] = {is_move ? DOCK_METRICS : DOCK_INSPECTOR,
                            is_move ? DOCK_COMMANDS : DOCK_AGREEMENT};
    App app;
    AppOptions options = {.tab = DOCK_INSPECTOR, .has_tab = true};
    Painter *painter = painter_create(SIZE_FULL, 1);
    memset(&app, 0, sizeof(app));
    app.source.trace = trace;
    app.source.status = SCRIPT_FINISHED;
    app_start(&app, &options);
    app_resize(&app, SIZE_FULL, 1);
    run_open(&app);
    run_complete(&app);
    app.shell->is_still = true; /* no wall time passes, so a transition would never end */
    app.ui.selected = 1;
    if (is_move) app.ui.selected = HOST_NONE;
    for (uint32_t i = first; i < end; i++) {
        for (uint32_t k = 0; k < 2; k++) {
            app.ui.dock = tabs[k];
            frames(run, &app, painter, (Phase)i);
        }
    }
    app_close(&app);
    painter_destroy(painter);
}

static void bench(uint32_t nodes)
{
    for (uint32_t i = 0; i < 2; i++) {
        Run run = {.nodes = nodes};
        if (i == 0) make_run(&run);
        else make_move(&run);
        show(&run, sim_trace(run.fixture.sim), i ? MOVES : QUIET, i ? RESHARD : MOVES);
        fixture_close(&run.fixture);
    }
    for (uint32_t i = RESHARD; i < PHASE_COUNT; i++) {
        Run run = {.nodes = nodes};
        make_script(&run, i == RESHARD ? reshard_text : load_text, (Phase)i);
        show(&run, run.source.trace, (Phase)i, (Phase)(i + 1));
        source_close(&run.source);
    }
}

int main(int argc, char **argv)
{
    static const uint32_t standard[] = {12, 60, 300, 1000};
    printf("ms of one frame at 1920x1080, median of %u\n", FRAMES);
    for (int i = 1; i < argc; i++) bench((uint32_t)strtoul(argv[i], NULL, 10));
    for (int i = 0; argc == 1 && i < 4; i++) bench(standard[i]);
    return 0;
}
