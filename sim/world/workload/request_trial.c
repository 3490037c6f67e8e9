/* request_trial.c -- see request_trial.h. */
#include "sim/world/workload/request_trial.h"

#include "sim/base/keyslot.h"
#include "sim/base/text/format.h"
#include "sim/base/text/quote.h"
#include "sim/cluster/effect.h"
#include "sim/world/branch.h"
#include "sim/world/nat.h"
#include "sim/world/query/stored.h"
#include "sim/world/world.h"

#include <inttypes.h>
#include <string.h>

constexpr uint32_t ADDED_CLIENT_IP = 0x0AFFFFFD;
constexpr SimSpan REPLICATION_SPAN = SIM_SEC;

/* What decides how a node answers for the slot. */
typedef struct Standing {
    bool runs, is_replica, claims, is_ok;
} Standing;

struct RequestTrial {
    Sim *sim;
    uint32_t workload, call;
    SimTime start, sent;
    RequestHop open; /* the attempt that awaits its result; its count is 0 if there is none */
    RequestPath path;
    ARRAY_OF(HostId) awaited; /* the replicas that lack the write */
    Standing before[HOSTS_MAX];
};

static Standing standing_of(Sim *sim, HostId host, uint16_t slot)
{
    Belief self;
    NodeId node = sim_host_node(sim, host);
    if (node == NODE_NONE || !sim_belief(sim, host, node, &self)) return (Standing){};
    return (Standing){true, !(self.flags & FLAG_PRIMARY), sim_owner_seen(sim, host, slot) == node,
                      sim_is_ready(sim, host)};
}

/* --- attempts --- */

static bool is_same_hop(const RequestHop *a, const RequestHop *b)
{
    return a->node == b->node && a->state == b->state && a->is_asking == b->is_asking &&
           strcmp(a->reply, b->reply) == 0;
}

static void note_change(RequestTrial *trial, HostId host)
{
    RequestPath *path = &trial->path;
    if (host == HOST_NONE) return;
    Standing before = trial->before[host], now = standing_of(trial->sim, host, path->slot);
    path->has_changed |= memcmp(&before, &now, sizeof(now)) != 0;
    if (before.is_replica && now.claims) path->promoted = host;
}

/* Adds the open attempt to the path. Hops stay apart until the end, when the last one moves behind the others. */
static void close_attempt(RequestTrial *trial)
{
    RequestPath *path = &trial->path;
    RequestHop hop = trial->open;
    uint32_t at = 0;
    while (at < path->hop_count && !is_same_hop(&path->hops[at], &hop)) at++;
    if (at < path->hop_count) hop.count += path->hops[at].count;
    else if (path->hop_count < REQUEST_HOPS_MAX) path->hop_count++;
    else at--;
    hop.took = sim_now(trial->sim) - trial->sent;
    path->hops[at] = trial->open = hop;
    trial->open.count = 0;
    path->attempts++;
    path->last = (Moment){trace_count(sim_trace(trial->sim)), sim_now(trial->sim)};
    for (uint32_t i = 0; i < path->hop_count; i++) note_change(trial, path->hops[i].node);
}

void request_trial_note(RequestTrial *trial, uint32_t call, const RequestHop *attempt)
{
    bool is_open = trial->open.count > 0;
    if (call != trial->call || (attempt->state == ATTEMPT_SENT) == is_open) return;
    bool is_asking = is_open ? trial->open.is_asking : attempt->is_asking;
    trial->open = *attempt;
    trial->open.is_asking = is_asking;
    trial->open.count = 1;
    if (is_open) {
        close_attempt(trial);
        return;
    }
    trial->sent = sim_now(trial->sim);
    trial->path.mapped_after = sim_workload_owner(trial->sim, trial->workload, trial->path.slot);
}

/* --- the request --- */

static uint32_t workload_of(const Sim *sim, HostId client)
{
    for (uint32_t i = 1; i <= sim_workload_count(sim); i++)
        if (sim_workload_host(sim, i) == client) return i;
    return 0;
}

/* Returns the number of a new workload that sends nothing by itself, or 0. */
static uint32_t add_client(Sim *sim, const RequestPath *path)
{
    uint32_t host, workload = 0;
    Command machine = {.kind = CMD_CLIENT_ADD, .host = HOST_NONE};
    format_into(machine.u.add.name, sizeof(machine.u.add.name), "(request)");
    machine.u.add.ip = ADDED_CLIENT_IP;
    if (!sim_submit(sim, &machine, &host, nullptr)) return 0;
    Command add = {.kind = CMD_WORKLOAD_ADD, .host = (HostId)host, .text = slice_of("key")};
    add.u.workload.config = workload_config_default();
    add.u.workload.config.rate = add.u.workload.config.loops = 0;
    HostId mapped = path->plan.mapped;
    NodeId first = mapped == HOST_NONE ? NODE_NONE : sim_host_node(sim, mapped);
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId node = 0; node < host; node++) {
        Belief belief;
        if (sim_host_status(sim, node) == PROCESS_RUNNING && !sim_host_is_client(sim, node) &&
            (first == NODE_NONE || sim_belief(sim, node, first, &belief)))
            bitset_add(add.u.workload.known, node);
    }
    if (!sim_submit(sim, &add, &workload, nullptr) || mapped == HOST_NONE) return workload;
    AddrState address = nat_address(sim, (HostId)host, mapped);
    workload_set_owner(sim->workloads.items[workload].workload, path->slot,
                       (NodeAddress){address.ip, address.port});
    workloads_carry_out(sim, workload);
    return workload;
}

static void send(RequestTrial *trial)
{
    const RequestPlan *plan = &trial->path.plan;
    Text line = {};
    text_append(&line, plan->is_write ? "SET \"" : "GET \"");
    for (const char *at = plan->key; *at; at++) text_append(&line, "\\x%02x", (uint8_t)*at);
    text_append(&line, plan->is_write ? "\" " REQUEST_VALUE : "\"");
    Command call = {.kind = CMD_CLIENT_CALL, .host = HOST_NONE, .text = {line.chars, line.size}};
    call.u.number = trial->workload;
    trial->call = trial->sim->call_place.count; /* the first attempt precedes the return */
    trial->sim->request_trial = trial;
    if (!sim_submit(trial->sim, &call, nullptr, nullptr)) trial->call = 0;
    text_deinit(&line);
}

RequestTrial *request_trial_create(Sim *sim, const RequestPlan *plan)
{
    RequestTrial *trial = mem_alloc(nullptr, sizeof(*trial));
    RequestPath *path = &trial->path;
    *path = (RequestPath){.plan = *plan,
                          .slot = keyslot_of(plan->key, (uint32_t)strlen(plan->key)),
                          .mapped_before = HOST_NONE,
                          .mapped_after = HOST_NONE,
                          .promoted = HOST_NONE};
    trial->sim = sim;
    trial->start = sim_now(sim);
    sim_mark_branch(sim);
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < sim_host_count(sim); host++)
        trial->before[host] = standing_of(sim, host, path->slot);
    for (uint32_t i = 1; i <= sim_workload_count(sim); i++)
        (void)sim_submit(sim,
                         &(Command){.kind = CMD_WORKLOAD_STOP, .host = HOST_NONE, .u.number = i},
                         nullptr, nullptr); /* it may have stopped already */
    trial->workload = workload_of(sim, plan->client);
    if (trial->workload == 0) trial->workload = add_client(sim, path);
    if (trial->workload == 0) return trial;
    path->mapped_before = sim_workload_owner(sim, trial->workload, path->slot);
    send(trial);
    return trial;
}

void request_trial_destroy(RequestTrial *trial)
{
    if (!trial) return;
    trial->sim->request_trial = nullptr;
    array_deinit(nullptr, &trial->awaited);
    mem_free(nullptr, trial, sizeof(*trial));
}

static bool is_pending(const RequestTrial *trial)
{
    return trial->call > 0 && sim_call_status(trial->sim, trial->call, nullptr) == CALL_PENDING;
}

/* They include those that are down. */
static void list_replicas(RequestTrial *trial)
{
    const Sim *sim = trial->sim;
    HostId primary = trial->open.node;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < sim_host_count(sim); host++) {
        Belief seen;
        NodeId node = sim_host_node(sim, host);
        if (node != NODE_NONE && sim_belief(sim, primary, node, &seen) &&
            seen.primary == sim_host_node(sim, primary))
            array_push(nullptr, &trial->awaited, host);
    }
    trial->path.replicas = trial->awaited.count;
}

static void end_request(RequestTrial *trial)
{
    RequestPath *path = &trial->path;
    if (trial->open.count > 0) close_attempt(trial);
    for (uint32_t i = 0; i + 1 < path->hop_count; i++) {
        if (!is_same_hop(&path->hops[i], &trial->open)) continue;
        RequestHop last = path->hops[i];
        path->hops[i] = path->hops[i + 1];
        path->hops[i + 1] = last;
    }
    path->has_ended = !is_pending(trial);
    path->took = sim_now(trial->sim) - trial->start;
    trial->call = 0;
    if (path->plan.is_write && strcmp(trial->open.reply, "+OK") == 0) list_replicas(trial);
}

/* Call it after each event, because an atomic migration can delete the key soon. */
static void count_copies(RequestTrial *trial)
{
    for (uint32_t i = trial->awaited.count; i-- > 0;) {
        Slice value;
        if (!sim_stored_string(trial->sim, trial->awaited.items[i], slice_of(trial->path.plan.key),
                               &value) ||
            !slice_equal(value, slice_of(REQUEST_VALUE)))
            continue;
        array_remove(&trial->awaited, i);
        trial->path.copies++;
    }
}

const RequestPath *request_trial_advance(RequestTrial *trial, uint64_t events)
{
    Sim *sim = trial->sim;
    uint64_t first = sim_event_count(sim);
    SimTime end = trial->start + REQUEST_SPAN_MAX;
    if (end > NODE_RUN_MAX - REPLICATION_SPAN) end = trial->start;
    while (is_pending(trial) && sim_now(sim) < end) {
        if (sim_event_count(sim) - first >= events) return nullptr;
        if (!sim_step(sim, end)) sim_run_until(sim, end);
    }
    if (trial->call > 0) end_request(trial);
    end = trial->start + trial->path.took + REPLICATION_SPAN;
    for (count_copies(trial); trial->awaited.count > 0 && sim_step(sim, end); count_copies(trial)) {
        if (sim_event_count(sim) - first >= events) return nullptr;
    }
    trace_set_end(sim->trace, sim_now(sim));
    return &trial->path;
}

/* --- keys --- */

static bool is_printable(Slice name)
{
    Text shown = {};
    quote_terminal(&shown, name, TERMINAL_LINE);
    bool is_same = shown.size == name.size;
    text_deinit(&shown);
    return is_same && name.size > 0 && name.size < KEY_NAME_SIZE;
}

static void list_slot(const Keyspace *keys, uint16_t slot, bool wants_strings, KeyNames *names)
{
    for (const Key *key = keyspace_first_of_slot(keys, slot); key && names->count < KEY_NAMES_MAX;
         key = key->slot_next) {
        if ((key->value.type == VALUE_STRING) != wants_strings ||
            !is_printable((Slice){key->name, key->size}))
            continue;
        memcpy(names->items[names->count++], key->name, key->size);
    }
}

void sim_key_names(const Sim *sim, HostId host, const uint64_t *slots, KeyNames *names)
{
    *names = (KeyNames){};
    if (host >= sim->hosts.count || !sim->hosts.items[host].server) return;
    const Keyspace *keys = sim->hosts.items[host].keys;
    for (uint32_t round = 0; round < 2; round++) {
        for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
             slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
            if (round == 0) names->total += keyspace_count_of_slot(keys, (uint16_t)slot);
            list_slot(keys, (uint16_t)slot, round == 0, names);
        }
    }
}

void request_name_key(const Sim *sim, HostId client, uint16_t slot, char key[REQUEST_KEY_SIZE])
{
    uint32_t workload = sim ? workload_of(sim, client) : 0;
    if (workload > 0 &&
        workload_find_key(sim->workloads.items[workload].workload, slot, key, REQUEST_KEY_SIZE))
        return;
    for (uint32_t number = 1;; number++) {
        size_t size = format_into(key, REQUEST_KEY_SIZE, "key:%" PRIu32, number);
        if (keyslot_of(key, (uint32_t)size) == slot) return;
    }
}
