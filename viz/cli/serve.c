/* serve.c -- `slotscope serve`: virtual nodes that real clients can reach (docs/howto/gateway.md). */
#include "sim/gateway/control.h"
#include "sim/gateway/gateway.h"
#include "viz/cli/cli.h"
#include "viz/cli/log_files.h"
#include "viz/os/files.h"
#include "viz/os/spill_file.h"
#include "viz/os/scenarios.h"
#include "viz/text/narrate.h"

#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#define WAIT_MOST 100   /* ms */
#define FILES     16384 /* open ones that clients may need */

typedef struct Serving {
    Text found, reproduce;
    Script *script;
    bool is_over; /* the script has come to its end; the cluster goes on */
    Gateway *gateway;
    Printer printer;
    Narrator *narrator;
    OutFile record;
    LogFiles logs;
} Serving;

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

static void run_to(void *state, SimTime time)
{
    Serving *serving = state;
    Error err = {{0}};
    Sim *sim = script_sim(serving->script);
    if (time <= sim_now(sim)) return;
    ScriptStatus status = script_run(serving->script, time, &err);
    if (status == SCRIPT_FAILED && !serving->is_over)
        cli_refuse("%s; the nodes keep running", err.text);
    serving->is_over = serving->is_over || status != SCRIPT_RUNNING;
    if (sim_now(sim) < time) sim_run_until(sim, time);
}

/* --- what clients ask of us --- */

static bool obey(void *state, const Slices *words, Error *err)
{
    Serving *serving = state;
    Text line = {0};
    bool done =
        control_line(words, &line, err) && script_do(serving->script, text_chars(&line), err);
    text_deinit(&line);
    return done;
}

static void tell(Serving *serving)
{
    narrator_read(serving->narrator);
    if (serving->printer.out.size == 0) return;
    fwrite(text_chars(&serving->printer.out), 1, serving->printer.out.size, stdout);
    fflush(stdout);
    text_clear(&serving->printer.out);
}

static bool serve(Serving *serving, Error *err)
{
    while (!interrupt_signal) {
        if (!gateway_turn(serving->gateway, WAIT_MOST, err)) return false;
        tell(serving);
    }
    return true;
}

/* --- the beginning and the end --- */

static bool is_loopback(const char *address)
{
    return strncmp(address, "127.", 4) == 0;
}

/* Other nodes and clients are told this address; whoever listens everywhere is reached here at least. */
static uint32_t announced_ip(const char *address)
{
    uint32_t ip;
    return slice_ip(slice_of(address), &ip) && ip != 0 ? ip : 0x7F000001;
}

static bool start(Serving *serving, const CommandLine *line, Error *err)
{
    const OptionValue *values = line->values;
    const char *address = values[OPTION_BIND].text, *path = text_chars(&serving->found);
    ByteWriter source = {0};
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    ScriptOptions options = {.seed = values[OPTION_SEED].number,
                             .has_level = true,
                             .level = 1,
                             .settings = line->settings.items,
                             .setting_count = line->settings.count,
                             .skips_keyframes = !serving->record.stream,
                             .spill = spill_file_device(),
                             .real_ip = announced_ip(address),
                             .real_port = (uint16_t)values[OPTION_PORT].number,
                             .unix_ms =
                                 (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000};
    run_command_line(&serving->reproduce, "serve", path, options.seed, options.settings,
                     options.setting_count);
    options.reproduce = text_chars(&serving->reproduce);
    if (file_read_scenario(path, &source, err))
        serving->script =
            script_create(path, (const char *)source.bytes, source.size, &options, err);
    bytes_deinit(&source);
    if (!serving->script) return false;
    run_to(serving, 1); /* its first nodes exist */
    if (!cli_import(line, serving->script, err)) return false;
    GatewayConfig config = {.address = address,
                            .records = serving->record.stream != NULL,
                            .state = serving,
                            .run = run_to,
                            .obey = obey,
                            .before_replies = write_logs};
    serving->gateway = gateway_create(script_sim(serving->script), &config, err);
    if (serving->gateway && !is_loopback(address))
        fprintf(stderr,
                "slotscope: %s is reachable from other machines; any client that connects can run "
                "every command\n",
                address);
    return serving->gateway != NULL;
}

static void say_hello(const Serving *serving, uint16_t port, bool is_fresh)
{
    uint32_t nodes = 0;
    const Sim *sim = script_sim(serving->script);
    for (uint32_t i = 0; i < sim_host_count(sim); i++) nodes += !sim_host_is_client(sim, (HostId)i);
    if (nodes == 0) return;
    printf("%u nodes, ports %u to %u. Press Ctrl-C to stop.\n", nodes, port, port + nodes - 1);
    if (is_fresh) {
        printf("\n  redis-cli --cluster create");
        for (uint32_t i = 0; i < nodes; i++) printf(" 127.0.0.1:%u", port + i);
        printf(" --cluster-replicas 1\n");
    }
    printf("  redis-cli -c -p %u\n  redis-cli -p %u SLOTSCOPE KILL n2\n\n", port, port);
    fflush(stdout);
}

static void allow_clients(void)
{
    struct rlimit files;
    if (getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_cur >= FILES) return;
    files.rlim_cur = files.rlim_max < FILES ? files.rlim_max : FILES;
    setrlimit(RLIMIT_NOFILE, &files);
}

static bool find_nodes(const CommandLine *line, Text *path)
{
    Error err = {{0}};
    if (line->operands.count > 0) return cli_find_file(line, "a scenario (.lua)", path);
    if (scenario_find(cli_served_scenario(line), path, &err)) return true;
    cli_refuse("%s", err.text);
    return false;
}

int cmd_serve(const CommandLine *line)
{
    Error err = {{0}};
    const OptionValue *record = &line->values[OPTION_RECORD], *port = &line->values[OPTION_PORT];
    Serving serving = {.printer = {.width = cli_width(), .colour = cli_wants_colour()}};
    int status = EXIT_BAD_INPUT;
    if (!find_nodes(line, &serving.found)) return status;
    allow_clients();
    serving.logs.folder = line->values[OPTION_LOG].text;
    if (serving.logs.folder && line->values[OPTION_VIEW].given)
        return cli_refuse("--logs does not work with --view; the window shows the logs in a tab");
    if (line->values[OPTION_VIEW].given) return cli_start_view(line);
    output_protect(text_chars(&serving.found));
    bool fine = !record->given || outfile_open(&serving.record, record->text, &err);
    fine = fine && (!serving.logs.folder || output_make_folder(serving.logs.folder, &err));
    interrupt_catch();
    if (fine && start(&serving, line, &err)) {
        say_hello(&serving, (uint16_t)port->number, line->operands.count + line->files.count == 0);
        serving.narrator = narrator_create(sim_trace(script_sim(serving.script)), &serving.printer);
        bool served = serve(&serving, &err); /* the record is written even after an error */
        const Trace *trace = sim_trace(script_sim(serving.script));
        if ((!record->given || outfile_write_trace(&serving.record, trace, &err)) && served)
            status = EXIT_FINE;
    }
    if (status != EXIT_FINE) cli_refuse("%s", err.text);
    gateway_destroy(serving.gateway);
    narrator_destroy(serving.narrator);
    outfile_abandon(&serving.record);
    log_files_deinit(&serving.logs);
    script_destroy(serving.script);
    text_deinit(&serving.found);
    text_deinit(&serving.reproduce);
    text_deinit(&serving.printer.out);
    return status;
}
