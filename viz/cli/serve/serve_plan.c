/* serve_plan.c -- the options of `slotscope serve`: their combinations, and the defaults that depend on them. */
#include "lua/host/script_chaos.h"
#include "sim/base/text/ip.h"
#include "sim/base/text/quote.h"
#include "sim/base/text/redact.h"
#include "viz/cli/serve/serve.h"
#include "viz/os/scenarios.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>
#include <uv.h>

#define LOOPBACK         0x7F000001u
#define PICKED_SEED_MAX  999999u
#define NODE_TIMEOUT_MAX (3600 * SIM_SEC)
/* The largest --node-timeout that is accepted without a unit, as seconds. A larger one probably means milliseconds. */
#define BARE_SECONDS_MAX (99 * SIM_SEC)

static const OptionId shape_options[] = {OPTION_PRIMARIES, OPTION_REPLICAS, OPTION_NODE_TIMEOUT};
static const OptionId windowless_options[] = {
    OPTION_PRIMARIES, OPTION_REPLICAS, OPTION_NODE_TIMEOUT, OPTION_READY_FILE,
    OPTION_TIMEOUT,   OPTION_ANNOUNCE, OPTION_CONTROL_PORT, OPTION_CHAOS,
    OPTION_JSON,      OPTION_JUNIT,    OPTION_FAIL_ON_LOSS, OPTION_FAULTS,
    OPTION_FAIL_ON};
static const OptionId ungraded_options[] = {OPTION_READY_FILE, OPTION_TIMEOUT, OPTION_CONTROL_PORT,
                                            OPTION_CHAOS,      OPTION_JSON,    OPTION_FAIL_ON_LOSS,
                                            OPTION_FAULTS,     OPTION_FAIL_ON};

/* Returns the name of the first option among `ids` that the command line has, or NULL. */
static const char *first_given(const CommandLine *line, const OptionId *ids, size_t count)
{
    for (const Option *option = line->command->options; option->name; option++)
        for (size_t i = 0; i < count; i++)
            if (option->id == ids[i] && line->values[ids[i]].given) return option->name;
    return NULL;
}

static bool ends_with_separator(const CommandLine *line)
{
    char **last = line->argv;
    while (last[1]) last++;
    return strcmp(*last, "--") == 0;
}

/* Does this word name a scenario and not a program to run? Both may follow `--`. An executable .lua is a program. */
static bool is_scenario(const char *word)
{
    Text path = {0};
    const char *ending = scenario_find(word, &path, NULL) ? strrchr(text_chars(&path), '.') : NULL;
    bool is_lua = ending && strcmp(ending, ".lua") == 0 && access(text_chars(&path), R_OK) == 0 &&
                  access(text_chars(&path), X_OK) != 0;
    text_deinit(&path);
    return is_lua;
}

static bool read_operands(const CommandLine *line, ServePlan *plan, Error *err)
{
    uint32_t files = line->operands.count - line->trailing;
    if (line->operands.count == 1 && is_scenario(line->operands.items[0])) files = 1;
    if (files > 1)
        return error_set(err,
                         "unexpected argument \"%s\"; expected one scenario, and a command only "
                         "after --",
                         line->operands.items[1]);
    if (line->trailing == 0 && ends_with_separator(line))
        return error_set(err, "expected a command after --, as in `slotscope serve -- make test`");
    plan->has_file = files > 0;
    plan->command_count = line->operands.count - files;
    if (plan->command_count > 0) plan->command = line->operands.items + files;
    return true;
}

static bool read_shape(const CommandLine *line, ServePlan *plan, Error *err)
{
    const char *shape = first_given(line, shape_options, ARRAY_LENGTH(shape_options));
    const OptionValue *timeout = &line->values[OPTION_NODE_TIMEOUT];
    if (shape && plan->has_file)
        return error_set(err,
                         "%s cannot be combined with a scenario; set it in cluster { ... } of %s",
                         shape, line->operands.items[0]);
    if (timeout->number > BARE_SECONDS_MAX && !strpbrk(timeout->text, "smhe"))
        return error_set(err, "--node-timeout %s needs a unit, as in %sms", timeout->text,
                         timeout->text);
    if (timeout->number == 0 || timeout->number % SIM_MS != 0 || timeout->number > NODE_TIMEOUT_MAX)
        return error_set(err, "--node-timeout %s: expected whole milliseconds, from 1ms to 1h",
                         timeout->text);
    plan->is_generated = !plan->has_file && (shape || plan->command_count > 0 || plan->has_chaos);
    return true;
}

static bool read_addresses(const CommandLine *line, ServePlan *plan, Error *err)
{
    const char *bind = line->values[OPTION_BIND].text, *host = line->values[OPTION_ANNOUNCE].text;
    IpText parsed;
    if (!slice_ip(slice_of(bind), &plan->bind_ip))
        return error_set(err, "%s is not an IPv4 address such as 127.0.0.1", bind);
    plan->node_ip = plan->bind_ip != 0 ? plan->bind_ip : LOOPBACK;
    plan->host = host ? host : plan->bind_ip != 0 ? bind : "127.0.0.1";
    if (!host) return true;
    IpKind kind = ip_parse(slice_of(host), &parsed);
    if (kind == IP_V4 && slice_ip(slice_of(host), &plan->node_ip) && plan->node_ip != 0)
        return true;
    plan->node_name = host;
    return (kind == IP_NAME && strlen(host) < IP_BUS_TEXT_SIZE) ||
           error_set(err,
                     "--announce %s: expected the IPv4 address of this machine, or a host name of "
                     "at most %d characters, without a port",
                     host, IP_BUS_TEXT_SIZE - 1);
}

static void read_ports(const CommandLine *line, ServePlan *plan)
{
    const OptionValue *port = &line->values[OPTION_PORT];
    const OptionValue *control = &line->values[OPTION_CONTROL_PORT];
    plan->has_free_ports = port->given ? port->number == 0 : plan->command_count > 0;
    plan->has_control = control->given || plan->has_free_ports || plan->command_count > 0;
    plan->control_port = (uint16_t)control->number;
}

static bool check_view(const CommandLine *line, const ServePlan *plan, Error *err)
{
    const char *other = first_given(line, windowless_options, ARRAY_LENGTH(windowless_options));
    if (!line->values[OPTION_VIEW].given) return true;
    if (line->values[OPTION_LOG].given)
        return error_set(err,
                         "--logs does not work with --view; the window shows the logs in a tab");
    if (plan->command_count > 0 && !plan->is_assignment)
        return error_set(err, "--view cannot be combined with a command; use --record FILE, and "
                              "then `slotscope view FILE`");
    if (plan->has_free_ports && line->values[OPTION_PORT].given) other = "--port 0";
    return !other || error_set(err, "--view cannot be combined with %s", other);
}

bool serve_plan(const CommandLine *line, ServePlan *plan, Error *err)
{
    const OptionValue *seed = &line->values[OPTION_SEED];
    const OptionValue *faults = &line->values[OPTION_FAULTS];
    *plan = (ServePlan){.seed = seed->number,
                        .has_chaos = line->values[OPTION_CHAOS].given || faults->given};
    if (plan->has_chaos && !seed->given) plan->seed = 1 + uv_hrtime() / 1000 % PICKED_SEED_MAX;
    if (!script_chaos_read_kinds(faults->text, &plan->chaos_kinds, err)) return false;
    if (!read_operands(line, plan, err)) return false;
    read_ports(line, plan);
    if (line->values[OPTION_TIMEOUT].given && plan->command_count == 0)
        return error_set(err, "--ready-timeout requires a command after --");
    return read_shape(line, plan, err) && read_addresses(line, plan, err);
}

bool serve_plan_scenario(const CommandLine *line, const char *path, ServePlan *plan, Error *err)
{
    const char *other = first_given(line, ungraded_options, ARRAY_LENGTH(ungraded_options));
    plan->is_assignment = plan->has_file && assignment_is_scenario(path);
    if (plan->is_assignment && plan->command_count == 0)
        return error_set(err,
                         "%s grades a program; name it after --, as in `slotscope serve %s -- "
                         "python3 my_client.py`",
                         line->operands.items[0], line->operands.items[0]);
    if (plan->is_assignment && other)
        return error_set(err, "%s cannot be combined with %s, which grades the program itself",
                         other, line->operands.items[0]);
    return check_view(line, plan, err);
}

void serve_command_line(const CommandLine *line, uint64_t seed, Text *out)
{
    text_append(out, "slotscope serve");
    if (!line->values[OPTION_SEED].given) text_append(out, " --seed %" PRIu64, seed);
    ARRAY_OF(Slice) words = {0};
    Text shown = {0};
    for (char **word = line->argv + 2; *word; word++) {
        array_push(NULL, &words, slice_of(*word));
        text_clear(&shown);
        redact_argument(&shown, words.items, words.count - 1);
        text_append(out, " ");
        quote_shell(out, slice_of(text_chars(&shown)));
    }
    text_deinit(&shown);
    array_deinit(NULL, &words);
}
