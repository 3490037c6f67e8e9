/* serve.c -- `slotscope serve`: virtual nodes that real clients can reach (docs/howto/gateway.md). */
#include "sim/gateway/control.h"
#include "sim/gateway/gateway.h"
#include "viz/cli/cli.h"
#include "viz/os/files.h"
#include "viz/os/scenarios.h"
#include "viz/text/narrate.h"

#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#define WAIT_MOST 100 /* ms */
#define PORT      7000
#define FILES     16384 /* open ones that clients may need */

typedef struct Serving {
    Text found, reproduce;
    ScriptSetting settings[CLI_SETTINGS_MAX];
    Script *script;
    bool is_over; /* the script has come to its end; the cluster goes on */
    Gateway *gateway;
    Printer printer;
    Narrator *narrator;
    OutFile record;
} Serving;

/* --- the run --- */

static void run_to(void *state, SimTime time)
{
    Serving *serving = state;
    Error err = {{0}};
    Sim *sim = script_sim(serving->script);
    if (time <= sim_now(sim)) return;
    ScriptStatus status = script_run(serving->script, time, &err);
    if (status == SCRIPT_FAILED && !serving->is_over) cli_refuse("%s; the nodes go on", err.text);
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
    const char *address = values[SERVE_BIND].given ? values[SERVE_BIND].text : "127.0.0.1",
               *path = text_chars(&serving->found);
    ByteWriter source = {0};
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    ScriptOptions options = {
        .seed = values[SERVE_SEED].given ? values[SERVE_SEED].number : 1,
        .has_level = true,
        .level = 1,
        .settings = serving->settings,
        .setting_count = line->settings.count,
        .real_ip = announced_ip(address),
        .real_port = values[SERVE_PORT].given ? (uint16_t)values[SERVE_PORT].number : PORT,
        .unix_ms = (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000};
    if (!cli_settings(line, serving->settings, err)) return false;
    cli_command(&serving->reproduce, "serve", path, options.seed, serving->settings,
                options.setting_count);
    options.reproduce = text_chars(&serving->reproduce);
    if (!file_read(path, SCRIPT_SIZE_MAX, &source, err)) return false;
    if (file_is_trace(&source))
        return error_set(err, "%s is a trace; real clients need a scenario", path);
    bytes_put_u8(&source, 0);
    serving->script =
        script_create(path, (const char *)source.bytes, source.size - 1, &options, err);
    bytes_deinit(&source);
    if (!serving->script) return false;
    run_to(serving, 1); /* its first nodes exist */
    if (!cli_import(line, serving->script, err)) return false;
    GatewayConfig config = {.address = address,
                            .records = serving->record.stream != NULL,
                            .state = serving,
                            .run = run_to,
                            .obey = obey};
    serving->gateway = gateway_create(script_sim(serving->script), &config, err);
    if (serving->gateway && !is_loopback(address))
        fprintf(stderr,
                "slotscope: %s is open to other machines. Whoever reaches it can do all that "
                "redis-cli can.\n",
                address);
    return serving->gateway != NULL;
}

static void say_hello(const Serving *serving, uint16_t port, bool is_fresh)
{
    uint32_t nodes = 0;
    const Sim *sim = script_sim(serving->script);
    for (uint32_t i = 0; i < sim_host_count(sim); i++) nodes += !sim_host_is_client(sim, (HostId)i);
    if (nodes == 0) return;
    printf("%u nodes, ports %u to %u. Ctrl-C ends them.\n", nodes, port, port + nodes - 1);
    if (is_fresh) {
        printf("\n  redis-cli --cluster create");
        for (uint32_t i = 0; i < nodes; i++) printf(" 127.0.0.1:%u", port + i);
        printf(" --cluster-replicas 1\n");
    }
    printf("  redis-cli -c -p %u\n  redis-cli -p %u SLOTSCOPE KILL n2\n\n", port, port);
    fflush(stdout);
}

static bool write_record(Serving *serving, Error *err)
{
    ByteWriter bytes = {0};
    if (!serving->record.stream) return true;
    trace_write(sim_trace(script_sim(serving->script)), &bytes);
    bool ok = outfile_write(&serving->record, bytes.bytes, bytes.size, err);
    bytes_deinit(&bytes);
    return ok;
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
    if (scenario_find(line->files.count > 0 ? "whole" : "fresh", path, &err)) return true;
    cli_refuse("%s", err.text);
    return false;
}

int cmd_serve(const CommandLine *line)
{
    Error err = {{0}};
    const OptionValue *record = &line->values[SERVE_RECORD], *port = &line->values[SERVE_PORT];
    Serving serving = {.printer = {.width = cli_width(), .colour = cli_wants_colour()}};
    int status = EXIT_BAD_INPUT;
    if (!find_nodes(line, &serving.found)) return status;
    allow_clients();
    if (line->values[SERVE_VIEW].given) return view_serve(line, text_chars(&serving.found));
    output_protect(text_chars(&serving.found));
    bool fine = !record->given || outfile_open(&serving.record, record->text, &err);
    interrupt_catch();
    if (fine && start(&serving, line, &err)) {
        say_hello(&serving, port->given ? (uint16_t)port->number : PORT,
                  line->operands.count + line->files.count == 0);
        serving.narrator = narrator_create(sim_trace(script_sim(serving.script)), &serving.printer);
        bool served = serve(&serving, &err); /* the record is written even after an error */
        if (write_record(&serving, &err) && served) status = EXIT_FINE;
    }
    if (status != EXIT_FINE) cli_refuse("%s", err.text);
    gateway_destroy(serving.gateway);
    narrator_destroy(serving.narrator);
    outfile_abandon(&serving.record);
    script_destroy(serving.script);
    text_deinit(&serving.found);
    text_deinit(&serving.reproduce);
    text_deinit(&serving.printer.out);
    return status;
}
