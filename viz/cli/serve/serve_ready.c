/* serve_ready.c -- when the clients of `slotscope serve` may start, and the three ways in which they get its addresses:
 * the ready line, the ready file and the environment. */
#include "sim/trace/record.h"
#include "sim/world/query/details.h"
#include "viz/cli/serve/serve.h"

#include <inttypes.h>
#include <unistd.h>

/* --- readiness --- */

static uint32_t count_nodes(const Sim *sim)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sim_host_count(sim); i++) count += !sim_host_is_client(sim, (HostId)i);
    return count;
}

static bool is_running(const Sim *sim, HostId host)
{
    return !sim_host_is_client(sim, host) && sim_host_status(sim, host) == PROCESS_RUNNING;
}

/* Have all servers finished starting? One that loads files, or whose machine boots, does not listen at once. */
static bool have_started(const Sim *sim, Error *why)
{
    uint32_t count = sim_host_count(sim), first = 0;
    HostDetails *details = mem_alloc(NULL, count * sizeof(*details));
    sim_host_details(sim, details);
    while (first < count && !details[first].is_starting) first++;
    mem_free(NULL, details, count * sizeof(*details));
    return first == count ||
           error_set(why, "%s is still starting", sim_host_name(sim, (HostId)first));
}

/* Is this a "spare" node: in cluster mode, knowing no other node, and not serving requests? */
static bool is_spare(Sim *sim, HostId host)
{
    return sim_host_config(sim, host)->cluster_enabled && sim_known(sim, host) == 1 &&
           sim_self(sim, host)->state != STATE_OK;
}

static bool is_seed(Sim *sim, HostId host)
{
    return is_running(sim, host) && !is_spare(sim, host);
}

static bool is_up(Sim *sim, HostId host)
{
    return !sim_host_config(sim, host)->cluster_enabled || sim_self(sim, host)->state == STATE_OK;
}

/* Returns whether the running nodes serve requests. Nodes that have joined no cluster are ignored if others have. */
static bool serves(Sim *sim, Error *why)
{
    bool has_seed = false, has_spare = false, has_cluster = false;
    for (uint32_t i = 0; i < sim_host_count(sim); i++) {
        HostId host = (HostId)i;
        has_spare |= is_running(sim, host) && is_spare(sim, host);
        if (!is_seed(sim, host)) continue;
        if (!is_up(sim, host))
            return error_set(why, "%s reports cluster_state:fail", sim_host_name(sim, host));
        has_seed = true;
        has_cluster |= sim_host_config(sim, host)->cluster_enabled;
    }
    if (has_spare && !has_cluster) return error_set(why, "the nodes have not formed a cluster");
    return has_seed || error_set(why, "no node is running");
}

/* Has the scenario's c:create() finished, if it was called? The cluster serves before its replicas are assigned. */
static bool is_created(const Trace *trace, Error *why)
{
    uint64_t unfinished = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_OPERATION_BEGUN) {
            TraceText name = record.u.OPERATION_BEGUN.name;
            if (slice_is((Slice){name.chars, name.size}, "create")) unfinished = seq;
        }
        if (record.type == TRACE_OPERATION_ENDED &&
            record.u.OPERATION_ENDED.operation == unfinished)
            unfinished = 0;
    }
    return unfinished == 0 || error_set(why, "create has not finished");
}

static bool are_in_sync(Sim *sim, Error *why)
{
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (is_seed(sim, (HostId)i) && !sim_is_ready(sim, (HostId)i))
            return error_set(why, "%s is not in sync with its primary",
                             sim_host_name(sim, (HostId)i));
    return true;
}

/* Is the cluster ready for the user's program (given after `--`)? It must serve requests. If the scenario has ended,
 * the replicas must also be in sync; waiting for that earlier could make the program miss the scenario's faults. */
static bool may_start_command(const Serving *serving, Error *why)
{
    Sim *sim = script_sim(serving->script);
    return serves(sim, why) && is_created(sim_trace(sim), why) &&
           (!serving->scenario.is_over || are_in_sync(sim, why));
}

bool serve_ready_check(const Serving *serving, double seconds, bool *is_ready, Error *err)
{
    const ServeScenario *scenario = &serving->scenario;
    Sim *sim = script_sim(serving->script);
    uint64_t limit = serving->line->values[OPTION_TIMEOUT].number;
    bool has_nodes = count_nodes(sim) > 0, has_command = serving->plan.command_count > 0;
    Error why = {"the scenario has created no node"};
    if (scenario->error.text[0] != '\0' && (has_command || !has_nodes))
        return error_set(err, "%s", scenario->error.text);
    if (scenario->is_over && !has_nodes)
        return error_set(err,
                         "%s creates no nodes; add some, as in cluster { primaries = 3, formed = "
                         "true }",
                         text_chars(&scenario->path));
    *is_ready = has_nodes && have_started(sim, &why) &&
                (!has_command || limit == 0 || may_start_command(serving, &why));
    if (*is_ready || !has_command || limit == 0 || seconds < (double)limit) return true;
    return error_set(err,
                     "the cluster does not serve after %" PRIu64 " s: %s; use formed = true in the "
                     "scenario, or change --ready-timeout (0 does not wait)",
                     limit, why.text);
}

/* --- the addresses --- */

typedef struct Addresses {
    ARRAY_OF(uint16_t) ports; /* of the serving nodes, or of all if the cluster is down */
    Text nodes, url, control;
} Addresses;

static uint16_t port_of(const Sim *sim, HostId host)
{
    uint16_t port;
    sim_host_ip(sim, host, &port);
    return port;
}

static void find_addresses(const Serving *serving, Addresses *found)
{
    Sim *sim = script_sim(serving->script);
    const char *host = serving->plan.host;
    Error why;
    bool lists_all = !serves(sim, &why);
    for (uint32_t i = 0; i < sim_host_count(sim); i++) {
        if (lists_all ? sim_host_is_client(sim, (HostId)i) : !is_seed(sim, (HostId)i)) continue;
        uint16_t port = port_of(sim, (HostId)i);
        if (found->ports.count == 0) text_append(&found->url, "redis://%s:%u", host, port);
        text_append(&found->nodes, "%s%s:%u", found->ports.count > 0 ? "," : "", host, port);
        array_push(NULL, &found->ports, port);
    }
    if (serving->control_port != 0)
        text_append(&found->control, "%s:%u", host, serving->control_port);
}

/* Writes the addresses to --ready-file as JSON. They are IPv4 addresses or host names, and so need no escapes. */
static bool write_ready_file(Serving *serving, const Addresses *addresses, Error *err)
{
    Text json = {0};
    text_append(&json, "{\"nodes\": [");
    for (uint32_t i = 0; i < addresses->ports.count; i++)
        text_append(&json, "%s\"%s:%u\"", i > 0 ? ", " : "", serving->plan.host,
                    addresses->ports.items[i]);
    text_append(&json, "], \"url\": \"%s\", \"control\": ", text_chars(&addresses->url));
    if (addresses->control.size > 0) text_append(&json, "\"%s\"", addresses->control.chars);
    else text_append(&json, "null");
    text_append(&json, ", \"pid\": %ld}\n", (long)getpid());
    bool written = outfile_write(&serving->ready_file, json.chars, json.size, err);
    text_deinit(&json);
    return written;
}

static void append_ready_line(const Addresses *addresses, Text *out)
{
    text_append(out, "ready: nodes %s", text_chars(&addresses->nodes));
    if (addresses->control.size > 0) text_append(out, " control %s", addresses->control.chars);
    text_append(out, "\n");
}

/* Appends the "ready:" line with example redis-cli commands for a person. Used when no program follows `--`. */
static void append_greeting(const Serving *serving, const Addresses *addresses, Text *out)
{
    const ServePlan *plan = &serving->plan;
    uint32_t count = count_nodes(script_sim(serving->script));
    uint32_t first = (uint32_t)serving->line->values[OPTION_PORT].number;
    SIM_ASSERT(addresses->ports.count > 0);
    uint16_t port = addresses->ports.items[0];
    Text cli = {0};
    if (!plan->has_free_ports)
        text_append(out, "%u nodes, ports %u to %u. Press Ctrl-C to stop.\n", count, first,
                    first + count - 1);
    append_ready_line(addresses, out);
    if (!plan->has_file && !plan->is_generated && serving->line->files.count == 0) {
        text_append(out, "\n  redis-cli --cluster create");
        for (uint32_t i = 0; i < addresses->ports.count; i++)
            text_append(out, " %s:%u", plan->host, addresses->ports.items[i]);
        text_append(out, " --cluster-replicas 1\n");
    }
    text_append(&cli, "  redis-cli");
    if (!slice_is(slice_of(plan->host), "127.0.0.1")) text_append(&cli, " -h %s", plan->host);
    text_append(out, "%s -c -p %u\n%s -p %u SLOTSCOPE KILL n2\n\n", cli.chars, port, cli.chars,
                port);
    text_deinit(&cli);
}

/* Opens the ready file, and deletes that of an earlier run, which would give a waiting script the wrong addresses. */
bool serve_ready_open(Serving *serving, Error *err)
{
    const char *name = serving->line->values[OPTION_READY_FILE].text;
    OutFile *file = &serving->ready_file;
    if (!name) return true;
    if (!outfile_open(file, name, err)) return false;
    if (file->temporary.size > 0) unlink(text_chars(&file->path));
    return true;
}

bool serve_ready_publish(Serving *serving, Error *err)
{
    Addresses addresses = {0};
    find_addresses(serving, &addresses);
    bool ok = !serving->ready_file.stream || write_ready_file(serving, &addresses, err);
    if (ok && serving->launch) {
        append_ready_line(&addresses, &serving->printer.out);
        launch_set(serving->launch, "SLOTSCOPE_NODES", text_chars(&addresses.nodes));
        launch_set(serving->launch, "REDIS_URL", text_chars(&addresses.url));
        launch_set(serving->launch, "SLOTSCOPE_CONTROL", text_chars(&addresses.control));
    } else if (ok) {
        append_greeting(serving, &addresses, &serving->printer.out);
    }
    serve_flush(serving);
    array_deinit(NULL, &addresses.ports);
    text_deinit(&addresses.nodes);
    text_deinit(&addresses.url);
    text_deinit(&addresses.control);
    return ok;
}
