/* repair_trial.c -- This file runs a trial (a repair tested on a branch) within a budget of events, and probes it. */
#include "sim/analysis/diagnosis/repair/repair.h"

#include "sim/base/bitset.h"
#include "sim/base/keyslot.h"
#include "sim/cluster/effect.h"
#include "sim/world/query/service.h"
#include "sim/world/slices.h"

#include <stdio.h>
#include <string.h>

#define NODES_MOST      128
#define MEMORY_MOST     ((uint64_t)256 << 20) /* for BRANCH_BUDGET; less for a smaller one */
#define BYTES_PER_EVENT 2048  /* copying this much of the simulator counts as one event */
#define CLIENT_EVENTS   20000 /* a trial stops the run's own clients after this many events */
#define CONNECT_LIMIT   (140 * SIM_SEC) /* the kernel has given up a TCP connect by then */
#define WATCH_EVERY     (200 * SIM_MS)
#define PROBES_MOST     4
#define PROBE_LIMIT     (10 * SIM_SEC)
#define PROBE_IP        0x0AFFFFFEu

bool trial_open(Trial *trial, Sim *sim, const uint64_t *hosts, uint64_t budget)
{
    uint32_t nodes = 0;
    *trial = (Trial){.sim = sim, .hosts = hosts, .start = sim_now(sim)};
    trial->workloads = sim_workload_count(sim);
    for (uint32_t i = 0; i < sim_host_count(sim); i++) {
        if (sim_host_is_client(sim, (HostId)i)) continue;
        nodes++;
        if (hosts && !bitset_has(hosts, i)) continue;
        SimSpan timeout = sim_host_config(sim, (HostId)i)->node_timeout_ms * SIM_MS;
        if (timeout > trial->node_timeout) trial->node_timeout = timeout;
    }
    if (nodes > NODES_MOST || sim_memory(sim) > MEMORY_MOST * budget / BRANCH_BUDGET ||
        sim_is_forming(sim) || sim_has_incomplete_turn(sim) || sim_has_incomplete_keyframe(sim))
        return false;
    trial->budget = budget;
    trial->image = sim_save(sim);
    return true;
}

void trial_close(Trial *trial)
{
    sim_load(trial->sim, trial->image);
    sim_image_destroy(trial->image);
}

static void spend(Trial *trial, uint64_t events)
{
    trial->budget -= events < trial->budget ? events : trial->budget;
}

/* Charges the budget for saving or restoring the simulator once. */
static void spend_on_copy(Trial *trial)
{
    spend(trial, sim_memory(trial->sim) / BYTES_PER_EVENT);
}

void trial_submit(Trial *trial, const Command *command, uint32_t *number)
{
    Error err;
    if (!sim_submit(trial->sim, command, number, &err) && number) *number = 0;
}

static void stop_workload(Trial *trial, uint32_t workload)
{
    Command stop = {.kind = CMD_WORKLOAD_STOP, .host = HOST_NONE};
    stop.u.number = workload;
    trial_submit(trial, &stop, NULL);
}

void trial_rewind(Trial *trial, TrialClients clients)
{
    Sim *sim = trial->sim;
    if (trial->is_used) sim_load(sim, trial->image);
    sim_mark_branch(sim);
    trial->is_used = true;
    memset(trial->restarted_owners, 0, sizeof(trial->restarted_owners));
    trial->overwritten = 0;
    spend_on_copy(trial);
    trial->stop_event = clients == CLIENTS_GO_ON ? sim_event_count(sim) + CLIENT_EVENTS : 0;
    for (uint32_t i = 1; i <= sim_workload_count(sim); i++) {
        /* Always stop a workload that simulates only a sample of its operations: counting events cannot limit it. */
        if (clients == CLIENTS_STOP || sim_workload_weight(sim, i) > 1) stop_workload(trial, i);
    }
}

void trial_keep_clients(Trial *trial)
{
    if (trial->stop_event > 0) trial->stop_event = sim_event_count(trial->sim) + CLIENT_EVENTS;
}

/* Deducts the events since the count `before` from the budget for testing repairs. Stops the run's clients when due. */
static void count_events(Trial *trial, uint64_t before)
{
    Sim *sim = trial->sim;
    spend(trial, sim_event_count(sim) - before);
    if (trial->stop_event == 0 || sim_event_count(sim) < trial->stop_event) return;
    trial->stop_event = 0;
    for (uint32_t i = 1; i <= trial->workloads; i++) stop_workload(trial, i);
}

bool trial_run_until(Trial *trial, SimTime time)
{
    Sim *sim = trial->sim;
    if (time > NODE_RUN_MAX) trial->budget = 0;
    while (sim_now(sim) < time && trial->budget > 0) {
        uint64_t before = sim_event_count(sim);
        SimTime next = sim_now(sim) + (trial->stop_event > 0 ? 10 * SIM_MS : 500 * SIM_MS);
        sim_run_until(sim, next < time ? next : time);
        spend(trial, 1); /* uses up budget, so that the loop ends even if no events occur */
        count_events(trial, before);
    }
    return trial->budget > 0;
}

Slice trial_await(Trial *trial, uint32_t call, SimSpan limit)
{
    Sim *sim = trial->sim;
    SimTime end = sim_now(sim) + limit;
    if (end > NODE_RUN_MAX) trial->budget = 0;
    while (sim_call_status(sim, call, NULL) == CALL_PENDING && sim_now(sim) < end &&
           trial->budget > 0) {
        uint64_t before = sim_event_count(sim);
        sim_run_to_notice(sim, end);
        count_events(trial, before);
    }
    return sim_call_status(sim, call, NULL) == CALL_DONE ? sim_call_resp(sim, call) : (Slice){0};
}

void trial_await_voters(Trial *trial, HostId replica)
{
    DiagnosisInput input;
    Survey survey;
    Hosts voters = {0};
    NodeId node = sim_host_node(trial->sim, replica);
    input_of_sim(&input, trial->sim);
    survey_init(&survey, &input, trial->hosts);
    for (EACH_NODE(voter, &survey.voters)) {
        if (matrix_has(&survey.links, voter, node))
            array_push(NULL, &voters, survey.nodes[voter].host);
    }
    survey_deinit(&survey);
    input_deinit(&input);
    SimTime end = sim_now(trial->sim) + CONNECT_LIMIT;
    for (uint32_t i = 0; i < voters.count; i++) {
        Belief belief;
        while (sim_belief(trial->sim, voters.items[i], node, &belief) && !belief.up &&
               sim_now(trial->sim) < end && trial_run_until(trial, sim_now(trial->sim) + SIM_SEC))
            continue;
    }
    array_deinit(NULL, &voters);
}

/* --- requests --- */

/* Adds a client workload on `machine` for sending test writes, seeded with the running nodes. Returns its number. */
static uint32_t add_probe(Trial *trial, HostId machine)
{
    uint32_t workload = 0;
    Command add = {.kind = CMD_WORKLOAD_ADD, .host = machine, .text = slice_of("probe")};
    add.u.workload.config = workload_config_default();
    add.u.workload.config.rate = add.u.workload.config.loops = 0;
    add.u.workload.config.attempts = 20; /* the first nodes that it asks may be cut off */
    for (uint32_t i = 0; i < sim_host_count(trial->sim); i++) {
        if (bitset_has(trial->hosts, i) &&
            sim_host_status(trial->sim, (HostId)i) == PROCESS_RUNNING)
            bitset_add(add.u.workload.known, i);
    }
    trial_submit(trial, &add, &workload);
    return workload;
}

static HostId add_machine(Trial *trial)
{
    HostId found = sim_find_host(trial->sim, "(probe)");
    if (found != HOST_NONE) return found;
    uint32_t host = 0;
    Command add = {.kind = CMD_CLIENT_ADD, .host = HOST_NONE};
    snprintf(add.u.add.name, sizeof(add.u.add.name), "(probe)");
    add.u.add.ip = PROBE_IP;
    trial_submit(trial, &add, &host);
    return (HostId)host;
}

/* Returns whether the workload uses the cluster that is being repaired. */
static bool trial_has_client(const Trial *trial, uint32_t workload)
{
    HostId known = sim_workload_owner(trial->sim, workload, 0);
    return known == HOST_NONE || bitset_has(trial->hosts, known);
}

/* Lists the client hosts from which to send test writes, adding one if the cluster has none. Returns their number. */
static uint32_t find_machines(Trial *trial, HostId *machines)
{
    uint32_t count = 0;
    for (uint32_t i = 1; i <= trial->workloads && count < PROBES_MOST; i++) {
        if (trial_has_client(trial, i)) machines[count++] = sim_workload_host(trial->sim, i);
    }
    if (count == 0) machines[count++] = add_machine(trial);
    return count;
}

typedef ARRAY_OF(uint32_t) Calls;

/* Sends one write to each primary with slots, finding a key for it by varying the last two bytes of the key's name. */
static void send_writes(Trial *trial, uint32_t probe, const Service *service, uint32_t owners,
                        Calls *calls)
{
    uint64_t done[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t end = 0; end <= UINT16_MAX && owners > 0; end++) {
        const char key[] = {'p', 'r', 'o', 'b', 'e', (char)(end >> 8), (char)end};
        HostId owner = service->owner[keyslot_of(key, sizeof(key))];
        if (bitset_has(done, owner)) continue;
        bitset_add(done, owner);
        owners--;
        char line[40];
        uint32_t call = 0;
        snprintf(line, sizeof(line), "SET \"probe\\x%02x\\x%02x\" 1", end >> 8, end & 255);
        Command write = {.kind = CMD_CLIENT_CALL, .host = HOST_NONE, .text = slice_of(line)};
        write.u.number = probe;
        trial_submit(trial, &write, &call);
        array_push(NULL, calls, call);
    }
}

/* Fills the bit set `owners`, and returns their number. Every slot must have an owner. */
static uint32_t list_owners(const Service *service, uint64_t *owners)
{
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) bitset_add(owners, service->owner[slot]);
    return bitset_count(owners, BITSET_WORDS_HOSTS);
}

bool trial_serves(Trial *trial)
{
    Calls calls = {0};
    HostId machines[PROBES_MOST];
    Service *service = mem_alloc(NULL, sizeof(*service));
    sim_service(trial->sim, trial->hosts, service);
    bool serves = service->slots == SLOT_COUNT;
    uint32_t machine_count = serves ? find_machines(trial, machines) : 0;
    uint32_t owners = serves ? list_owners(service, (uint64_t[BITSET_WORDS_HOSTS]){0}) : 0;
    for (uint32_t i = 0; i < machine_count; i++)
        send_writes(trial, add_probe(trial, machines[i]), service, owners, &calls);
    for (uint32_t i = 0; i < calls.count && serves; i++)
        serves = slice_equal(trial_await(trial, calls.items[i], PROBE_LIMIT), slice_of("+OK\r\n"));
    mem_free(NULL, service, sizeof(*service));
    array_deinit(NULL, &calls);
    return serves;
}

bool trial_would_serve(Trial *trial)
{
    SimImage *image = sim_save(trial->sim);
    uint64_t stop_event = trial->stop_event;
    spend_on_copy(trial);
    bool serves = trial_serves(trial);
    sim_load(trial->sim, image);
    spend_on_copy(trial);
    sim_image_destroy(image);
    trial->stop_event = stop_event;
    return serves;
}

/* Returns whether the host is a primary that serves. A demoted one does not count, as its successor might not serve. */
static bool is_ready_primary(const Sim *sim, HostId host)
{
    Belief self;
    return sim_is_ready(sim, host) && sim_belief(sim, host, sim_host_node(sim, host), &self) &&
           self.flags & FLAG_PRIMARY;
}

bool trial_stays_up(Trial *trial, SimSpan span)
{
    uint64_t owners[BITSET_WORDS_HOSTS] = {0};
    SimTime end = sim_now(trial->sim) + span;
    Service *service = mem_alloc(NULL, sizeof(*service));
    sim_service(trial->sim, trial->hosts, service);
    bool is_up = service->slots == SLOT_COUNT;
    if (is_up) list_owners(service, owners);
    mem_free(NULL, service, sizeof(*service));
    while (is_up && sim_now(trial->sim) < end) {
        is_up = trial_run_until(trial, sim_now(trial->sim) + WATCH_EVERY);
        for (uint32_t host = 0; is_up && host < sim_host_count(trial->sim); host++)
            is_up = !bitset_has(owners, host) || is_ready_primary(trial->sim, (HostId)host);
    }
    return is_up;
}
