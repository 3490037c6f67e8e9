/* faults.c -- at each beat, crashes, restarts or isolates each node as a user would, and checks the screen.
 *
 * The lesson is replayed only once. Each case runs in a child process, which starts from the replay
 * as it stands just before the beat's last frame. */
#include "sim/analysis/diagnosis/diagnosis.h"
#include "tests/beats/checks.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "viz/app/shell/bindings.h"
#include "viz/os/child.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CASE_SECONDS 600u
#define TURN_MS      100u
#define SETTLE_TURNS 100u
#define LATER        ((SimSpan)3 * SIM_SEC) /* beyond twice the node timeout */
#define LATER_EVENTS 20000u
#define TEXT_LEAST   18.0f

typedef struct FaultCase {
    Checker *checker;
    const FaultOptions *options;
    HostId host;
    char key;
    const Text *frame; /* the dumped last frame of the beat, to which Esc must return */
    char state[96];
} FaultCase;

static void press(App *app, uint32_t key)
{
    app_input(app, &(Input){.kind = INPUT_KEY, .key = key});
}

/* Stops the virtual clock, and lets the screen finish its transition and test the repairs. */
static void settle(Checker *checker)
{
    App *app = checker->app;
    app->ui.paused = true;
    while (tab_why_has_work(app)) tab_why_work(app);
    if (tabs_is_shown(app, DOCK_WHY)) tab_why_test(app); /* a large run has a button for this */
    while (tab_why_has_work(app)) tab_why_work(app);
    app_frame(app, checker->metrics);
    for (uint32_t i = 0; i < SETTLE_TURNS && run_is_busy(app); i++)
        run_pass_time(app, TURN_MS, NULL);
    app_frame(app, checker->metrics);
    if (run_is_busy(app)) report(checker, "the screen does not settle");
}

static void check_why(Checker *checker)
{
    const WhyUi *why = &checker->app->tabs.ui.why;
    const Diagnosis *diagnosis = why->diagnosis;
    if (!tabs_is_shown(checker->app, DOCK_WHY) || !diagnosis || diagnosis->clients.size == 0 ||
        diagnosis->forecast.size == 0 ||
        (!diagnosis_is_healthy(diagnosis) &&
         (diagnosis->causes.count == 0 || why->repairs == REPAIRS_PENDING ||
          why->repairs == REPAIRS_ON_REQUEST)))
        report(checker, "the Why tab is not filled");
}

/* Checks that the script has written only one record since the lesson paused: the sentence that announces the pause. */
static void check_silence(Checker *checker, uint64_t since)
{
    static const TraceType types[] = {TRACE_SAY,  TRACE_BEAT,   TRACE_PREDICT, TRACE_OUTCOME,
                                      TRACE_STEP, TRACE_FIGURE, TRACE_EXPECT};
    App *app = checker->app;
    Error err = {{0}};
    uint32_t count = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++)
        count += records_between(&app->index.records, (int)types[i], since, UINT64_MAX).count;
    if (count != 1) report(checker, "the script has written %u records, not one", count);
    if (script_run(app->source.script, 0, &err) != SCRIPT_FINISHED)
        report(checker, "the script is not paused: %s", err.text);
}

static void write_picture(const FaultCase *fault, const char *moment)
{
    const App *app = fault->checker->app;
    char name[512];
    Error err = {{0}};
    snprintf(name, sizeof(name), "%s-%u-%c-%s-%s.png", fault->options->prefix,
             app->lesson.screen.beat + 1, fault->key,
             app->model.state.hosts.items[fault->host].name, moment);
    painter_paint(fault->options->painter, &app->list, theme_get(app->ui.theme)->stage);
    if (!painter_save_png(fault->options->painter, name, &err))
        report(fault->checker, "%s", err.text);
}

static void check_screen(const FaultCase *fault, const char *moment)
{
    Checker *checker = fault->checker;
    uint32_t failures = checker->failures;
    App *app = checker->app;
    const RunScreen *screen = &app->run.screen;
    const Diagram *still = &screen->figure.still;
    settle(checker);
    check_why(checker);
    check_texts(checker, &app->lesson.screen.surface.page.list, LESSON_GRID, TEXT_SIZE_DENSE);
    Transform to_room = app->lesson.screen.surface.to_room;
    Point corner = transform_invert(to_room, (Point){screen->stage.x, screen->stage.y});
    check_texts(checker, &still->list,
                (Rect){corner.x, corner.y, screen->stage.w / to_room.scale,
                       screen->stage.h / to_room.scale},
                still->is_dense ? TEXT_SIZE_DENSE : TEXT_SIZE_SMALL);
    checker->model = &app->model;
    checker->index = &app->index;
    check_shapes(checker, still);
    check_facts(checker, still, FIGURE_CLUSTER);
    check_description(checker, still, FIGURE_CLUSTER);
    if (checker->failures > failures && fault->options->prefix) write_picture(fault, moment);
}

/* Runs the simulator until a failover would be over; under heavy load, for a shorter time. */
static void run_on(App *app, HostId host)
{
    Source *source = &app->source;
    const Sim *sim = script_sim(source->script);
    SimSpan timeout = (SimSpan)app->model.state.hosts.items[host].node_timeout_ms * SIM_MS;
    SimTime until = source_end(source) + 2 * timeout + LATER;
    uint64_t limit = sim_event_count(sim) + LATER_EVENTS;
    while (source_end(source) < until && sim_event_count(sim) < limit)
        source_run(source, source_end(source) + 20 * SIM_MS);
    run_read_to(app, (Moment){trace_count(source->trace), source_end(source)});
    run_seek(app, SIM_TIME_MAX);
    tab_why_test(app);
}

static void check_case(const FaultCase *fault)
{
    Checker *checker = fault->checker;
    App *app = checker->app;
    uint64_t since = app->model.state.seq;
    Text frame = {0};
    for (uint32_t i = 0; i < HOSTS_MAX && !(menu_is_open(app) && app->ui.selected == fault->host);
         i++)
        press(app, KEY_TAB);
    app_frame(app, checker->metrics);
    check_texts(checker, &app->menu.surface.page.list, LESSON_GRID, TEXT_LEAST);
    press(app, (uint32_t)fault->key);
    while (app->pause.pending.action) lesson_pass_time(app, TURN_MS);
    while (app->run.pending.action) run_pass_time(app, TURN_MS, NULL);
    if (!app->pause.lesson || !run_is_shown(app)) {
        report(checker, "the lesson is not paused");
        return;
    }
    if (app->source.by_hand.count == 0)
        report(checker, "the action is not taken: %s", text_chars(&app->run.screen.event));
    check_screen(fault, "first");
    run_on(app, fault->host);
    check_screen(fault, "later");
    check_silence(checker, since);
    press(app, KEY_ESCAPE); /* closes the Why tab */
    press(app, KEY_ESCAPE);
    app_frame(app, checker->metrics);
    draw_dump(&app->list, &frame);
    if (strcmp(text_chars(&frame), text_chars(fault->frame)) != 0)
        report(checker, "going back leads to another frame");
    text_deinit(&frame);
}

/* Runs in a child process, and returns the hashes of the newly reported failures in `result`. */
static void run_case(void *state, Text *result)
{
    const FaultCase *fault = state;
    Checker *checker = fault->checker;
    uint32_t known = checker->reported.count;
    check_case(fault);
    fflush(stdout);
    for (uint32_t i = known; i < checker->reported.count; i++)
        text_append(result, "%llx ", (unsigned long long)checker->reported.items[i]);
}

static void try_case(FaultCase *fault)
{
    Checker *checker = fault->checker;
    App *app = checker->app;
    Text result = {0};
    int signal_number = 0;
    menu_open_host(app, fault->host);
    while (lesson_pause_has_work(app)) lesson_pause_work(app);
    menu_close(app);
    app_select(app, HOST_NONE);
    snprintf(fault->state, sizeof(fault->state), ", after %c on %s", fault->key - 'a' + 'A',
             app->model.state.hosts.items[fault->host].name);
    checker->state = fault->state;
    fflush(stdout);
    if (run_in_child(run_case, fault, CASE_SECONDS, &result, &signal_number) != CHILD_DONE)
        report(checker, "the case has ended with signal %d", signal_number);
    for (const char *at = text_chars(&result); *at; at = strchr(at, ' ') + 1) {
        array_push(NULL, &checker->reported, (uint64_t)strtoull(at, NULL, 16));
        checker->failures++;
    }
    checker->frames += 2;
    checker->state = "";
    text_deinit(&result);
}

/* A node that is down cannot be crashed, and one that is alone cannot be isolated. */
static bool is_offered(const App *app, HostId host, char key)
{
    ViewAction action = key == 'k' ? RUN_CRASH : key == 'r' ? RUN_RESTART : RUN_ISOLATE;
    return user_action_is_listed(action, IN_MENU, &app->model, host) &&
           user_action_is_enabled(action, &app->model, &app->ui, host);
}

void check_faults(Checker *checker, const FaultOptions *options)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    Text frame = {0};
    for (uint32_t beat = 0; beat < screen->beats.count; beat++) {
        uint64_t hosts[BITSET_WORDS_HOSTS];
        app->shell->theme = app->ui.theme = (ThemeName)(beat % THEME_COUNT);
        lesson_go_to(app, beat);
        lesson_finish_beat(app);
        app_frame(app, checker->metrics);
        if (!lesson_can_pause(app)) continue;
        text_clear(&frame);
        draw_dump(&app->list, &frame);
        lesson_pause_hosts(app, hosts);
        for (uint32_t host = 0; host < app->model.hosts.count; host++) {
            if (!bitset_has(hosts, host) ||
                app->model.state.hosts.items[host].status == PROCESS_NEVER)
                continue;
            for (const char *key = "krc"; *key; key++) {
                uint64_t hash =
                    hash_u64(hash_u64(hash_u64(HASH_START, beat), host), (uint64_t)*key);
                if (((hash >> 16) + options->share) % options->one_in == 0 &&
                    is_offered(app, (HostId)host, *key))
                    try_case(&(FaultCase){checker, options, (HostId)host, *key, &frame, ""});
            }
        }
    }
    text_deinit(&frame);
}
