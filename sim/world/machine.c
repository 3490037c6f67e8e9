/* machine.c -- machines of nodes: what they can do is set and read, and their bill is kept
 * (machine.h). What follows from it happens in the turns of a process (process.c, effects.c) and in
 * the network. */
#include "sim/world/machine.h"

#include "sim/server/persistence/persist.h"
#include "sim/trace/record.h"
#include "sim/world/carry.h"

#include <string.h>

/* --- the bill --- */

static uint64_t price_of(uint64_t price, SimSpan span)
{
    uint64_t seconds = span / SIM_SEC, rest_ms = span % SIM_SEC / SIM_MS;
    return price * seconds / 3600 + price * rest_ms / 3600000;
}

static uint64_t spent_until(const Host *host, SimTime now)
{
    const MachineBill *bill = &host->bill;
    return bill->spent + (bill->runs ? price_of(host->machine.price, now - bill->since) : 0);
}

void machine_bill(Sim *sim, HostId number, bool runs)
{
    Host *host = world_host(sim, number);
    host->bill.spent = spent_until(host, sim->now);
    host->bill.since = sim->now;
    host->bill.runs = runs;
}

/* --- what it can do is changed --- */

static bool is_other_hardware(const Machine *a, const Machine *b)
{
    return a->core_permille != b->core_permille || a->cores != b->cores || a->memory != b->memory ||
           a->bytes_per_s != b->bytes_per_s || a->fork_time != b->fork_time ||
           a->fsync_time != b->fsync_time;
}

bool allow_machine(Sim *sim, const Command *command, Error *err)
{
    const Machine *machine = &command->u.machine;
    const Host *host = world_host(sim, command->host);
    if (machine->core_permille < 1 || machine->core_permille > CORE_PERMILLE_MAX)
        return error_set(err, "the speed of a core must be 0.001 to %d times the default",
                         CORE_PERMILLE_MAX / CORE_USUAL);
    if (machine->cores > MACHINE_CORES_MAX)
        return error_set(err, "a machine has at most %d cores", MACHINE_CORES_MAX);
    if (machine->memory > 0 && machine->memory < MACHINE_MEMORY_MIN)
        return error_set(err, "a machine has at least 1 MB of memory");
    if (machine->bytes_per_s > 0 && machine->bytes_per_s < MACHINE_RATE_MIN)
        return error_set(err, "a machine sends at least %d bytes per second", MACHINE_RATE_MIN);
    if (machine->fork_time > MACHINE_FORK_MAX)
        return error_set(err, "fork() takes at most 10 s for each GB");
    if (machine->fsync_time > MACHINE_FSYNC_MAX)
        return error_set(err, "fsync() takes at most 10 s");
    if (machine->price > MACHINE_PRICE_MAX || machine->boot_time > SIM_TIME_MAX)
        return error_set(err, "the price or the boot time of a machine is too large");
    bool is_up = host_has_process(host) || host->booting;
    if (is_up && is_other_hardware(machine, &host->machine))
        return error_set(err,
                         "the machine of %s can only be changed while its process is down; kill it "
                         "first, and restart it afterwards",
                         host->name);
    return true;
}

uint32_t command_set_machine(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    const Machine *machine = &command->u.machine;
    machine_bill(sim, command->host, host->bill.runs); /* at the old price until now */
    host->boots_anew |= is_other_hardware(machine, &host->machine);
    host->machine = *machine;
    host->core_permille = machine->core_permille;
    net_set_bandwidth(sim->net, command->host, machine->bytes_per_s);
    TraceRecord record = {.type = TRACE_MACHINE};
    record.u.MACHINE.core_permille = machine->core_permille;
    record.u.MACHINE.cores = machine->cores;
    record.u.MACHINE.memory = machine->memory;
    record.u.MACHINE.bytes_per_s = machine->bytes_per_s;
    record.u.MACHINE.price = machine->price;
    world_note(sim, command->host, &record);
    return 0;
}

MachineState sim_machine(const Sim *sim, HostId number)
{
    SIM_ASSERT(number < sim->hosts.count);
    const Host *host = &sim->hosts.items[number];
    return (MachineState){.machine = host->machine,
                          .spent = spent_until(host, sim->now),
                          .runs = host->bill.runs,
                          .boots = host->booting && !host->powered};
}

MemoryUse sim_memory_use(const Sim *sim, HostId number)
{
    const Host *host = &sim->hosts.items[number];
    if (!host->server) return (MemoryUse){0};
    uint64_t limit = host->node->cfg.maxmemory, machine = host->machine.memory;
    if (limit == 0 || (machine > 0 && machine < limit)) limit = machine;
    return (MemoryUse){server_memory(host->server), limit};
}

uint32_t sim_memory_percent(const Sim *sim, HostId number)
{
    MemoryUse use = sim_memory_use(sim, number);
    uint64_t percent = use.limit > 0 ? (use.used * 100 + use.limit - 1) / use.limit : 0;
    return percent < UINT32_MAX ? (uint32_t)percent : UINT32_MAX;
}

/* --- what it does to its process --- */

/* The kernel needs room, and takes it from the largest process. */
bool machine_is_outgrown(Sim *sim, HostId number)
{
    const Host *host = world_host(sim, number);
    uint64_t memory = host->machine.memory;
    if (memory == 0 || server_memory(host->server) <= memory) return false;
    TraceRecord record = {.type = TRACE_LOGGED};
    record.u.LOGGED.text = trace_text("Out of memory: Killed process (redis-server)");
    world_note(sim, number, &record);
    return true;
}

/* All work of a process is done faster by a fast core (machine_turn); a fork time that was given is
 * meant as it is. */
Forks machine_forks(const Machine *machine)
{
    SimSpan given = machine->fork_time / 1024;
    if (given == 0)
        return (Forks){.mib = FORK_MIB * CORE_USUAL / machine->core_permille, .mib_work = FORK_MIB};
    return (Forks){.mib = given, .mib_work = given * machine->core_permille / CORE_USUAL};
}

/* A child that saves and the server have one core together. */
static bool shares_core(const Host *host)
{
    return host->machine.cores == 1 && persist_has_child(host->server);
}

/* How many threads write replies: redis-server takes its io-threads when at least two clients for
 * each of them wait (stopThreadedIOIfNeeded), and a thread without a core of its own is no help. */
static uint32_t writers(const Host *host)
{
    uint32_t threads = host->node->cfg.io_threads, waiting = host->inbox.count - host->inbox_head;
    if (waiting < 2 * threads) return 1;
    return host->machine.cores > 0 && threads > host->machine.cores ? host->machine.cores : threads;
}

SimSpan machine_turn(const Host *host, SimSpan packet)
{
    bool has_threads = host->served > 0 && !host->turn_is_cron && host->node->cfg.io_threads > 1;
    if (has_threads) packet /= writers(host);
    SimSpan cost = (packet + host->served) * CORE_USUAL / host->core_permille;
    return !host->quiet && shares_core(host) ? 2 * cost : cost;
}
