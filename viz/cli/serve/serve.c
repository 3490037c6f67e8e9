/* serve.c -- `slotscope serve`: virtual nodes that real clients can reach (docs/howto/test-an-application.md). */
#include "viz/cli/serve/serve.h"

#include "viz/os/files.h"
#include "viz/os/scenarios.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/resource.h>
#include <unistd.h>

#define WAIT_MS         100
#define COMMAND_WAIT_MS 10    /* the end of the command does not wake the gateway */
#define FILES           16384 /* open ones that clients may need */

/* --- the run --- */

/* A client that has seen an event finds it in the log, and a node that has logged its start accepts connections. */
static void write_logs(void *state)
{
    Serving *serving = state;
    Error err = {{0}};
    if (log_files_write(&serving->logs, script_sim(serving->script), &err)) return;
    cli_refuse("%s; the nodes keep running, without log files", err.text);
    serving->logs.folder = NULL;
}

void serve_flush(Serving *serving)
{
    if (serving->printer.out.size == 0) return;
    fwrite(text_chars(&serving->printer.out), 1, serving->printer.out.size, serving->out);
    fflush(serving->out);
    text_clear(&serving->printer.out);
}

static bool turn(Serving *serving, uint32_t wait_ms, Error *err)
{
    return gateway_turn(serving->gateway, wait_ms, err) && serve_control_turn(serving, err);
}

static bool narrated_turn(Serving *serving, uint32_t wait_ms, Error *err)
{
    if (!turn(serving, wait_ms, err)) return false;
    narrator_read(serving->narrator);
    serve_flush(serving);
    serve_scenario_warn(serving);
    return true;
}

/* The first turn opens the ports. */
static bool become_ready(Serving *serving, Error *err)
{
    double begun = progress_clock();
    bool is_ready = false;
    for (uint32_t wait_ms = 0; !is_ready; wait_ms = COMMAND_WAIT_MS) {
        if (interrupt_signal) return true;
        if (!turn(serving, wait_ms, err) ||
            !serve_ready_check(serving, progress_clock() - begun, &is_ready, err))
            return false;
    }
    if (!serve_ready_publish(serving, err)) return false;
    serve_scenario_print_idle(serving);
    serve_control_begin(serving);
    serving->outcome.has_started = true;
    return true;
}

static bool run_until_interrupted(Serving *serving, Error *err)
{
    while (!interrupt_signal)
        if (!narrated_turn(serving, WAIT_MS, err)) return false;
    return true;
}

static bool run_command(Serving *serving, Error *err)
{
    ServeOutcome *outcome = &serving->outcome;
    if (interrupt_signal) {
        outcome->status = 128 + interrupt_signal;
        return true;
    }
    launch_start(serving->launch);
    while (!launch_poll(serving->launch, &outcome->command_status))
        if (!narrated_turn(serving, COMMAND_WAIT_MS, err)) return false;
    outcome->status = outcome->command_status;
    if (launch_finish(serving->launch))
        fputs("slotscope: the command left processes running; they were terminated\n", stderr);
    serving->launch = NULL;
    /* Its last requests, and then the ends of its connections. */
    for (int i = 0; i < 2; i++)
        if (!narrated_turn(serving, 0, err)) return false;
    return true;
}

static void fail_output(ServeOutcome *outcome, const Error *err)
{
    cli_refuse("%s", err->text);
    if (outcome->command_status == 0) outcome->status = EXIT_BAD_INPUT;
}

static bool write_record(Serving *serving, Error *err)
{
    const Trace *trace = sim_trace(script_sim(serving->script));
    if (!outfile_write_trace(&serving->record, trace, err)) return false;
    if (serving->record.access == OUTPUT_PRIVATE)
        report_credentials(serving->line->values[OPTION_RECORD].text);
    return true;
}

static void warn_of_rejections(const Serving *serving)
{
    Error warning;
    uint64_t count = gateway_rejected_count(serving->gateway);
    if (count == 0) return;
    error_set(&warning,
              "the report omits %" PRIu64
              " connection%s rejected at the limit of open files; raise it with `ulimit -n`",
              count, count == 1 ? "" : "s");
    report_warning(warning.text);
}

/* The files are written even after an error. Returns the exit status. */
static int run(Serving *serving)
{
    ServeOutcome *outcome = &serving->outcome;
    Error err = {{0}};
    bool ok =
        become_ready(serving, &err) &&
        (outcome->has_command ? run_command(serving, &err) : run_until_interrupted(serving, &err));
    launch_finish(serving->launch);
    serving->launch = NULL;
    serve_report_end(serving);
    serve_control_end(serving);
    if (ok) {
        narrator_finish(serving->narrator);
        serve_flush(serving);
        serve_scenario_judge(serving);
        serve_control_judge(serving);
    } else {
        outcome->status = EXIT_BAD_INPUT;
        outcome->problem = err;
    }
    if (serving->record.stream && !write_record(serving, &err)) fail_output(outcome, &err);
    if (!serve_report_write(serving, &err)) fail_output(outcome, &err);
    warn_of_rejections(serving);
    if (outcome->problem.text[0] != '\0') report_error("slotscope", outcome->problem.text);
    return outcome->status;
}

static int run_assignment(Serving *serving)
{
    Error err = {{0}};
    int status = serve_assignment_run(serving);
    return serving->record.stream && !write_record(serving, &err) ? cli_refuse("%s", err.text)
                                                                  : status;
}

/* --- the beginning and the end --- */

static void allow_clients(void)
{
    struct rlimit files;
    if (getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_cur >= FILES) return;
    rlim_t before = files.rlim_cur;
    files.rlim_cur = files.rlim_max < FILES ? files.rlim_max : FILES;
    /* macOS has a maximum below the hard limit that it reports. */
    while (files.rlim_cur > before && setrlimit(RLIMIT_NOFILE, &files) != 0) files.rlim_cur /= 2;
}

/* Prints the error. */
static bool find_scenario(Serving *serving)
{
    Error err = {{0}};
    Text *path = &serving->scenario.path;
    CommandLine without_command = *serving->line;
    without_command.operands.count -= serving->plan.command_count;
    if (serving->plan.has_file) return cli_find_file(&without_command, "a scenario (.lua)", path);
    if (serving->plan.is_generated) return true;
    bool found = scenario_find(cli_served_scenario(&without_command), path, &err);
    if (found) output_protect(text_chars(path));
    else cli_refuse("%s", err.text);
    return found;
}

static bool open_files(Serving *serving, Error *err)
{
    const OptionValue *record = &serving->line->values[OPTION_RECORD];
    serving->logs.folder = serving->line->values[OPTION_LOG].text;
    return (!record->given || outfile_open(&serving->record, record->text, err)) &&
           (!serving->logs.folder || output_make_folder(serving->logs.folder, err)) &&
           (serving->assignment ||
            (serve_report_open(serving, err) && serve_ready_open(serving, err)));
}

static bool open_gateway(Serving *serving, Error *err)
{
    GatewayConfig config = {.address = serving->line->values[OPTION_BIND].text,
                            .records = serving->record.stream != NULL,
                            .free_ports = serving->free_ports,
                            .state = serving,
                            .run = serve_scenario_run,
                            .before_replies = write_logs};
    serve_control_configure(serving, &config);
    serving->gateway = gateway_create(script_sim(serving->script), &config, err);
    if (!serving->gateway) return false;
    if (serving->plan.bind_ip >> 24 != 127)
        fprintf(stderr,
                "slotscope: %s is reachable from other machines; any client that connects can run "
                "every command\n",
                config.address);
    serving->control_port = gateway_control_port(serving->gateway);
    return true;
}

static bool start(Serving *serving, Error *err)
{
    const ServePlan *plan = &serving->plan;
    serving->outcome.has_command = plan->command_count > 0;
    serving->out = serving->outcome.has_command ? stderr : stdout;
    serving->printer = (Printer){.width = cli_width(),
                                 .colour = cli_wants_colour() && isatty(fileno(serving->out))};
    if (plan->is_assignment) {
        if (!serve_assignment_open(serving, err)) return false;
    } else if (serving->outcome.has_command) {
        serving->launch = launch_prepare(plan->command, plan->command_count, LAUNCH_INHERITED, err);
        if (!serving->launch) return false;
    }
    allow_clients();
    if (plan->has_free_ports) serving->free_ports = free_ports_create(plan->bind_ip);
    if (!open_files(serving, err)) return false;
    interrupt_catch();
    if (!serve_scenario_start(serving, err) || !open_gateway(serving, err)) return false;
    serving->narrator = narrator_create(sim_trace(script_sim(serving->script)), &serving->printer);
    return true;
}

static void serving_deinit(Serving *serving)
{
    launch_finish(serving->launch);
    assignment_destroy(serving->assignment);
    serve_control_close(serving);
    gateway_destroy(serving->gateway);
    serve_report_close(serving);
    narrator_destroy(serving->narrator);
    outfile_abandon(&serving->record);
    outfile_abandon(&serving->ready_file);
    outfile_abandon(&serving->verdicts);
    log_files_deinit(&serving->logs);
    script_destroy(serving->script);
    free_ports_destroy(serving->free_ports);
    text_deinit(&serving->scenario.path);
    text_deinit(&serving->scenario.idle_settings);
    text_deinit(&serving->reproduce);
    text_deinit(&serving->printer.out);
}

int cmd_serve(const CommandLine *line)
{
    Error err = {{0}};
    Serving serving = {.line = line};
    int status;
    if (!serve_plan(line, &serving.plan, &err)) return cli_refuse("%s", err.text);
    if (!find_scenario(&serving)) {
        status = EXIT_BAD_INPUT;
    } else if (!serve_plan_scenario(line, text_chars(&serving.scenario.path), &serving.plan,
                                    &err)) {
        status = cli_refuse("%s", err.text);
    } else if (line->values[OPTION_VIEW].given) {
        allow_clients();
        status = cli_start_view(line);
    } else if (!start(&serving, &err)) {
        status = cli_refuse("%s", err.text);
    } else {
        status = serving.assignment ? run_assignment(&serving) : run(&serving);
    }
    serving_deinit(&serving);
    return status;
}
