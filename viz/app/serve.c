/* serve.c -- the nodes on the screen behind real ports: `slotscope serve --view` (docs/howto/test-an-application.md).
 * What is shown is the present; a pause holds the nodes and their clients, too. */
#include "viz/app/app.h"

#include "lua/host/script_control.h"
#include "viz/app/serve.h"
#include "viz/os/files.h"
#include "viz/os/interrupt.h"
#include "viz/os/rdb_files.h"
#include "viz/os/report.h"
#include "viz/text/printer.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#define TURN_MS 4 /* the window is looked after so often */

static uint16_t pick_port(void *state, uint32_t number, Error *err)
{
    return free_ports_get(state, number, err);
}

static bool prepare_assignment(Serving *serving, Options *options, Error *err)
{
    SourceOptions *source = &options->app.source;
    bool is_any_address = strcmp(options->address, "0.0.0.0") == 0;
    AssignmentConfig config = {
        options->command, options->command_count, is_any_address ? "127.0.0.1" : options->address,
        stdout,           PRINTER_WIDTH,          .is_watched = true};
    serving->assignment = assignment_create(&config, err);
    if (serving->assignment && !options->line->values[OPTION_PORT].given) {
        source->pick_port_state = serving->free_ports = free_ports_create(source->real_ip);
        source->pick_port = pick_port;
    }
    return serving->assignment != NULL;
}

bool serve_prepare(Serving *serving, Options *options, Error *err)
{
    struct timespec now;
    uint32_t ip;
    SourceOptions *source = &options->app.source;
    clock_gettime(CLOCK_REALTIME, &now);
    source->unix_ms = (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
    source->real_port = options->port;
    source->real_ip = slice_ip(slice_of(options->address), &ip) && ip != 0 ? ip : 0x7F000001;
    source->has_level = true; /* messages of a day would fill the memory */
    source->level = 1;
    return options->command_count == 0 || prepare_assignment(serving, options, err);
}

static void run(void *state, SimTime until)
{
    source_run(&((App *)state)->source, until);
}

static bool obey(void *state, const Slices *words, int64_t *ticket, Reply *reply)
{
    return script_control(((App *)state)->source.script, words, ticket, reply);
}

bool serve_open(Serving *serving, App *app, const Options *options, Error *err)
{
    GatewayConfig config = {.address = options->address,
                            .records = options->record != NULL,
                            .is_seen = true,
                            .state = app,
                            .run = run,
                            .free_ports = serving->free_ports,
                            .obey = serving->assignment ? assignment_refuse_control : obey};
    serving->app = app;
    if (!app->source.script)
        return error_set(err, "%s is a trace; real clients need a scenario", options->file);
    interrupt_catch(); /* a signal ends it as closing the window does: the record is written */
    RdbFiles rdb;
    bool ok = rdb_files_read(&rdb, options->rdb, options->rdb_count, err);
    script_expect_import(app->source.script, rdb.slots);
    source_run(&app->source, 1);
    ok = ok && rdb_files_load(&rdb, script_sim(app->source.script), err);
    rdb_files_deinit(&rdb);
    if (!ok) return false;
    app->ui.is_served = true;
    serving->gateway = gateway_create(script_sim(app->source.script), &config, err);
    return serving->gateway != NULL;
}

static void finish_grading(Serving *serving, const char *problem)
{
    serving->is_graded = true;
    serving->status = assignment_finish(serving->assignment, serving->app->source.script, problem);
    if (problem[0]) report_error("slotscope", problem);
}

static void grade(Serving *serving)
{
    const Source *source = &serving->app->source;
    if (!serving->assignment || serving->is_graded) return;
    Error problem;
    if (!assignment_turn(serving->assignment, source->script, &problem))
        finish_grading(serving, problem.text);
    else if (source->status != SCRIPT_RUNNING)
        finish_grading(serving, source->status == SCRIPT_FAILED ? source->failure.text : "");
}

int serve_close(Serving *serving)
{
    if (serving->assignment && serving->gateway && !serving->is_graded)
        finish_grading(serving, "the window was closed before all stages were graded");
    assignment_destroy(serving->assignment);
    gateway_destroy(serving->gateway);
    free_ports_destroy(serving->free_ports);
    return serving->status;
}

/* Has somebody gone back from what was shown last? Then the nodes wait until he comes again. */
static bool looks_back(App *app)
{
    if (app->time >= app->served_to) return false;
    if (!app->ui.paused) app->dirty = true;
    app->ui.paused = true;
    return true;
}

/* Serves the clients for `frame_ms`, then shows the end of the run unless the user is looking at the past. */
static bool serve_frame(Serving *serving, uint32_t frame_ms, Error *err)
{
    App *app = serving->app;
    Gateway *gateway = serving->gateway;
    bool is_present = !looks_back(app);
    if (interrupt_signal) app->shell->wants_quit = true;
    gateway_pause(gateway, app->ui.paused || app->ui.question_open);
    for (uint32_t passed = 0; passed < frame_ms; passed += TURN_MS) {
        if (!gateway_turn(gateway, TURN_MS, err)) return false;
        grade(serving);
    }
    SimTime end = source_end(&app->source);
    bool is_new = app->time < end || app->model.state.seq < trace_count(app->source.trace);
    if (!is_present || !is_new || app->ui.question_open) return true;
    play_jump(app, end);
    app->served_to = app->time;
    return true;
}

/* Serves three times as long as the rest of the loop has taken, so that drawing cannot starve the clients. */
static int work(void *self, Shell *shell)
{
    Serving *serving = self;
    uint64_t busy =
        serving->left_at ? shell->wall.milliseconds(shell->wall.state) - serving->left_at : 0;
    uint32_t frame_ms = 3 * busy > FRAME_MS ? (uint32_t)(3 * busy) : FRAME_MS;
    App *app = serving->app;
    SimTime before = source_end(&app->source);
    if (!serve_frame(serving, frame_ms, &shell->problem)) shell->wants_quit = true;
    uint64_t now = shell->wall.milliseconds(shell->wall.state);
    uint32_t ms = serving->left_at ? (uint32_t)(now - serving->left_at) : 0;
    if (!app->ui.paused && !app->ui.question_open)
        run_measure_speed(app, ms * SIM_MS, source_end(&app->source) - before, ms);
    serving->left_at = now;
    return 0;
}

const ScreenKind serve_screen_kind = {.work = work};
