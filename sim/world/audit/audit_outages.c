/* audit_outages.c -- This file measures the outages of real clients: the times in which a node's slots were unavailable
 * to them (audit.h).
 *
 * A library pauses between its attempts, and the kernel refuses connections to a dead node without the simulator seeing
 * them. So failed requests alone cover little of an outage. An outage begins with the first failed request, and ends
 * with the next success in the slots of that node. A program that was not using those slots steadily, and takes longer
 * than AUDIT_GRACE to come back, is taken to be idle: the outage then ends with the last failure, or when the slots are
 * served again. */
#include "sim/world/audit/audit_internal.h"

#include "sim/cluster/table/peers.h"
#include "sim/trace/record.h"

#include <string.h>

#define STEADY_MIN   3u /* a Series of this many ticks is steady use */
#define FORGET_AFTER (60 * SIM_SEC)
/* A program that has just used this many short-lived connections in a row is presumed to go on connecting. */
#define BRIEF_COUNT_MIN 5u
#define BRIEF_WITHIN    (500 * SIM_MS)
/* A library that cannot connect to a primary asks other nodes for the topology, round after round. A periodic refresh
 * is slower, or has had ROUTINE_MIN rounds before the fault. */
#define ROUND_GAP_MIN (20 * SIM_MS)
#define ROUND_GAP_MAX (2500 * SIM_MS)
#define ROUTINE_MIN   3u

bool audit_node_answers(const Sim *sim, HostId number)
{
    const Host *host = &sim->hosts.items[number];
    return host->status == PROCESS_RUNNING && !host->loading &&
           sim_gate_port(sim, number) == GATE_PORT_OPEN;
}

static bool is_served(const Sim *sim, const Dealings *dealings)
{
    uint32_t slot = dealings->outage->slot;
    if (slot == SLOT_COUNT) return audit_node_answers(sim, dealings->host);
    HostId owner = sim_owner(sim, (uint16_t)slot);
    return owner != HOST_NONE && audit_node_answers(sim, owner) &&
           world_result(sim, owner, dealings->outage->needs_write ? ACCESS_WRITE : ACCESS_READ) ==
               RESULT_SERVED;
}

/* Returns the slots of a host in its own view or, if it is down, in another node's. Returns NULL if no node knows
 * it. */
static const uint64_t *slots_of(const Sim *sim, HostId number)
{
    NodeId identity = sim->hosts.items[number].identity;
    const Node *witness = sim->hosts.items[number].node;
    for (uint32_t i = 0; !witness && identity != NODE_NONE && i < sim->hosts.count; i++) {
        const Node *node = sim->hosts.items[i].node;
        if (node && peer_known(node, identity)) witness = node;
    }
    return witness ? bitpool_words(sim->slots, witness->peers[identity].slots) : NULL;
}

static void record(Sim *sim, const Dealings *dealings, SimSpan span, bool recovered)
{
    TraceRecord record = {.type = TRACE_REAL_OUTAGE};
    record.u.REAL_OUTAGE = (TraceREAL_OUTAGE){
        .program = trace_text(sim->audit->programs.items[dealings->program].name),
        .span = span,
        .recovered = recovered};
    world_note(sim, dealings->host, &record);
}

static void record_so_far(Sim *sim, const Dealings *dealings)
{
    Outage *outage = dealings->outage;
    if (outage->is_presumed) return;
    record(sim, dealings, sim->now - outage->began, false);
    outage->recorded = sim->now;
    outage->has_new_failure = false;
}

static void forget(Sim *sim, Dealings *dealings)
{
    mem_free(sim->mem, dealings->outage, sizeof(*dealings->outage));
    dealings->outage = NULL;
    sim->audit->programs.items[dealings->program].outage_count--;
}

static bool needs_success(const Outage *outage)
{
    return outage->is_steady && !outage->may_have_paused && !outage->is_presumed;
}

static bool is_over(const Sim *sim, const Outage *outage)
{
    return !needs_success(outage) && sim->now - outage->troubled > AUDIT_GRACE;
}

bool outage_lasts(const Sim *sim, const Dealings *dealings)
{
    return dealings->outage && !dealings->outage->is_presumed && !is_over(sim, dealings->outage);
}

static void extend(Series *series, SimTime now)
{
    if (now - series->last > AUDIT_GRACE) series->count = 0;
    if (series->count == 0) series->first = now;
    series->count += series->count == 0 || now / AUDIT_TICK > series->last / AUDIT_TICK;
    series->last = now;
}

/* `slots` are those of the node, or NULL without a cluster. */
static bool was_in_steady_use(const Dealings *dealings, const uint64_t *slots, SimTime time)
{
    return dealings->successes.count >= STEADY_MIN &&
           time <= dealings->successes.last + AUDIT_GRACE &&
           (!slots || bitset_has(slots, dealings->last_slot));
}

/* Begins an outage and returns it. Returns NULL if no slot depends on the node. */
static Outage *begin(Sim *sim, Dealings *dealings, uint32_t slot, OutageScope scope, SimTime since)
{
    bool is_cluster = sim_host_config(sim, dealings->host)->cluster_enabled;
    const uint64_t *slots =
        is_cluster && scope != OUTAGE_OF_SLOT ? slots_of(sim, dealings->host) : NULL;
    bool has_request = slot < SLOT_COUNT;
    if (slot == SLOT_COUNT && slots) slot = bitset_next(slots, SLOT_COUNT, 0);
    if (is_cluster && slot == SLOT_COUNT) return NULL;
    if (dealings->outage) forget(sim, dealings);
    Outage *outage = mem_alloc(sim->mem, sizeof(*outage));
    outage->began = since;
    outage->troubled = sim->now;
    outage->slot = is_cluster ? slot : SLOT_COUNT;
    outage->needs_write = scope == OUTAGE_OF_WRITES;
    outage->is_steady = !sim->audit->replays_1_0 && scope == OUTAGE_OF_SHARD &&
                        was_in_steady_use(dealings, slots, since);
    outage->may_have_paused = !has_request && since < sim->audit->controlled_until;
    if (slots) memcpy(outage->slots, slots, sizeof(outage->slots));
    if (is_cluster) bitset_add(outage->slots, slot);
    dealings->outage = outage;
    outage->is_unserved = !is_served(sim, dealings);
    sim->audit->programs.items[dealings->program].outage_count++;
    audit_want_tick(sim);
    return outage;
}

void outage_note_failure(Sim *sim, Dealings *dealings, uint32_t slot, OutageScope scope,
                         SimTime since)
{
    Outage *outage = dealings->outage;
    if (since < dealings->left_at) return;
    if (!outage || is_over(sim, outage) || outage->needs_round) {
        if (begin(sim, dealings, slot, scope, since)) record_so_far(sim, dealings);
        return;
    }
    if (slot < SLOT_COUNT) {
        bitset_add(outage->slots, slot);
        outage->may_have_paused = false;
    }
    if (since < outage->began) outage->began = since;
    outage->troubled = sim->now;
    outage->is_presumed = false;
    outage->has_new_failure = outage->has_new_failure || sim->now > outage->recorded;
}

void outage_note_wait(Sim *sim, Dealings *dealings, uint32_t slot, SimTime since, SimTime last_sent)
{
    if (since < dealings->left_at) return;
    outage_note_failure(sim, dealings, slot, OUTAGE_OF_SHARD, since);
    Outage *outage = dealings->outage;
    if (outage && sim->now - last_sent > outage->longest_wait)
        outage->longest_wait = sim->now - last_sent;
}

/* The program will now reconnect. Unless the node is back, that attempt fails without the simulator seeing it. */
void outage_note_disconnect(Sim *sim, Dealings *dealings)
{
    if (dealings->has_data_replies && !audit_node_answers(sim, dealings->host))
        outage_note_failure(sim, dealings, SLOT_COUNT, OUTAGE_OF_SHARD, sim->now);
}

void outage_note_redirection(Sim *sim, Dealings *target, uint32_t slot)
{
    Series *series = &target->redirections;
    /* The client is sent to a closed port, where its attempt leaves no trace. */
    if (!host_has_process(world_host(sim, target->host)))
        outage_note_failure(sim, target, slot, OUTAGE_OF_SHARD, sim->now);
    if (sim->audit->replays_1_0) return;
    if (!audit_node_answers(sim, target->host)) series->count = 0;
    extend(series, sim->now);
    if (series->count < STEADY_MIN || sim->now - series->first <= AUDIT_GRACE) return;
    outage_note_failure(sim, target, slot, OUTAGE_OF_SHARD, series->first);
    if (!target->outage) return;
    target->outage->ignores_moved = true;
    if (target->outage->served_for == 0) target->outage->served_for = sim->now - series->first;
}

bool outage_note_reply(Sim *sim, Dealings *dealings)
{
    sim->audit->programs.items[dealings->program].recovery.uses_keys = true;
    dealings->redirections.count = 0;
    return dealings->successes.count == 0 ||
           sim->now / AUDIT_TICK > dealings->successes.last / AUDIT_TICK;
}

static bool is_closed_primary(const Sim *sim, HostId host)
{
    if (sim_host_is_client(sim, host) || sim_gate_port(sim, host) == GATE_PORT_OPEN) return false;
    const uint64_t *slots = slots_of(sim, host);
    return slots && bitset_next(slots, SLOT_COUNT, 0) < SLOT_COUNT;
}

static bool has_closed_primary(const Sim *sim)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        if (is_closed_primary(sim, (HostId)i)) return true;
    return false;
}

/* Returns when a stall began. For a program that was working until recently, that is the later of its last success and
 * the death of the node. */
static SimTime stall_start(const Sim *sim, const Polling *polling, const Host *host)
{
    if (host_has_process(host) || sim->now - polling->last_success > ROUND_GAP_MAX) return sim->now;
    return host->since > polling->last_success ? host->since : polling->last_success;
}

/* Begins a presumed outage for each primary that accepts no connections. A program that merely monitors the cluster
 * never confirms these outages. */
static void presume_stall(Sim *sim, const Program *program)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (!is_closed_primary(sim, (HostId)i)) continue;
        Dealings *dealings = audit_dealings(sim, program->name, (HostId)i);
        if (dealings->outage && !is_over(sim, dealings->outage)) continue;
        SimTime since = stall_start(sim, &program->polling, &sim->hosts.items[i]);
        Outage *outage = begin(sim, dealings, SLOT_COUNT, OUTAGE_OF_SHARD, since);
        if (outage) outage->is_presumed = outage->needs_round = true;
    }
}

/* A repeated round of topology requests confirms the presumed outages. The first round of a new series discards
 * them. */
static void settle_stalls(Sim *sim, uint8_t program, bool is_repeated)
{
    for (uint32_t i = 0; i < sim->audit->dealings.count; i++) {
        Dealings *dealings = sim->audit->dealings.items[i];
        if (dealings->program != program || !dealings->outage || !dealings->outage->needs_round)
            continue;
        if (is_repeated) dealings->outage->needs_round = false;
        else forget(sim, dealings);
    }
}

void outage_note_topology_request(Sim *sim, const Dealings *dealings)
{
    Program *program = &sim->audit->programs.items[dealings->program];
    Polling *polling = &program->polling;
    SimSpan gap = sim->now - polling->last_round;
    if (gap < ROUND_GAP_MIN) return;
    if (gap > ROUND_GAP_MAX) polling->routine_count = 0;
    settle_stalls(sim, dealings->program,
                  gap <= ROUND_GAP_MAX && polling->last_success < polling->last_round);
    polling->last_round = sim->now;
    if (!has_closed_primary(sim)) polling->routine_count++;
    else if (polling->routine_count < ROUTINE_MIN) presume_stall(sim, program);
}

static bool ends(const Dealings *failed, const Dealings *served, const Asked *asked)
{
    const Outage *outage = failed->outage;
    if (outage->needs_write && !asked_writes(asked)) return false;
    return outage->slot < SLOT_COUNT ? bitset_has(outage->slots, asked->slot) : failed == served;
}

/* After an outage, steady use of the failed node carries over to its successor. The series of successes at the other
 * nodes continue too, because the outage may have blocked the whole program. */
static void resume_use(Sim *sim, const Dealings *failed, Dealings *served)
{
    for (uint32_t i = 0; i < sim->audit->dealings.count; i++) {
        Dealings *each = sim->audit->dealings.items[i];
        if (each->program == failed->program &&
            was_in_steady_use(each, NULL, failed->outage->began))
            each->successes.last = sim->now;
    }
    if (failed->outage->is_steady) served->successes.count = STEADY_MIN;
}

static void recover(Sim *sim, Dealings *failed, Dealings *served)
{
    const Outage *outage = failed->outage;
    if (!is_over(sim, outage)) repeats_note_recovery(sim, failed, outage->began);
    if (outage_lasts(sim, failed)) {
        recovery_on_outage_end(sim, failed, OUTAGE_RECOVERED);
        resume_use(sim, failed, served);
    }
    if (!is_over(sim, outage) && !outage->needs_round)
        record(sim, failed, sim->now - outage->began, true);
    else if (!outage->is_presumed) record(sim, failed, 0, true);
    if (!sim->audit->replays_1_0 && served != failed &&
        sim_owner(sim, (uint16_t)served->last_slot) == served->host)
        failed->left_at = sim->now;
    forget(sim, failed);
}

void outage_note_success(Sim *sim, Dealings *dealings, const Asked *asked)
{
    const Program *program = &sim->audit->programs.items[dealings->program];
    if (!asked->key.chars) return;
    extend(&dealings->successes, sim->now);
    dealings->last_slot = asked->slot;
    for (uint32_t i = 0; program->outage_count > 0 && i < sim->audit->dealings.count; i++) {
        Dealings *failed = sim->audit->dealings.items[i];
        Outage *outage = failed->outage;
        if (!outage || failed->program != dealings->program) continue;
        if (ends(failed, dealings, asked)) recover(sim, failed, dealings);
        else if (outage->served_for > 0 && !is_over(sim, outage) &&
                 dealings->successes.count >= STEADY_MIN)
            outage->may_have_paused = false; /* the program is working with other nodes */
    }
}

/* Presumes an outage when a node dies during a series of short-lived connections. Such a program has no open connection
 * on which a failure could be seen. */
static void presume_outage(Sim *sim, Dealings *dealings)
{
    const Host *host = world_host(sim, dealings->host);
    if (dealings->brief_count < BRIEF_COUNT_MIN || host_has_process(host)) return;
    dealings->brief_count = 0;
    if (host->since > dealings->brief_time + BRIEF_WITHIN) return;
    Outage *outage = begin(sim, dealings, SLOT_COUNT, OUTAGE_OF_SHARD, host->since);
    if (outage) outage->is_presumed = !needs_success(outage);
}

/* Returns true if the outage is known to continue even though no further request fails. */
static bool is_evident(const Outage *outage)
{
    return outage->is_unserved || needs_success(outage);
}

static void follow(Sim *sim, Dealings *dealings)
{
    Outage *outage = dealings->outage;
    if (is_over(sim, outage)) {
        if (sim->now - outage->troubled > FORGET_AFTER) forget(sim, dealings);
        return;
    }
    bool was_unserved = outage->is_unserved;
    outage->is_unserved = !is_served(sim, dealings);
    if (outage->is_unserved) outage->troubled = sim->now;
    else recovery_on_served_tick(sim, dealings);
    bool is_due = is_evident(outage) ? sim->now - outage->recorded >= SIM_SEC
                                     : was_unserved || outage->has_new_failure;
    if (is_due) record_so_far(sim, dealings);
    else if (is_evident(outage)) sim->audit->has_news = true;
}

bool outages_on_tick(Sim *sim)
{
    bool has_more = false;
    for (uint32_t i = 0; i < sim->audit->dealings.count; i++) {
        Dealings *dealings = sim->audit->dealings.items[i];
        if (!dealings->outage) presume_outage(sim, dealings);
        if (dealings->outage) follow(sim, dealings);
        has_more = has_more || dealings->outage || sim->now - dealings->brief_time <= BRIEF_WITHIN;
    }
    return has_more;
}

void outages_record(Sim *sim)
{
    for (uint32_t i = 0; i < sim->audit->dealings.count; i++) {
        const Dealings *dealings = sim->audit->dealings.items[i];
        const Outage *outage = dealings->outage;
        if (outage && (is_evident(outage) || outage->has_new_failure)) record_so_far(sim, dealings);
    }
}

void outages_end(Sim *sim)
{
    for (uint32_t i = 0; i < sim->audit->dealings.count; i++) {
        const Dealings *dealings = sim->audit->dealings.items[i];
        if (!outage_lasts(sim, dealings)) continue;
        recovery_on_outage_end(sim, dealings, OUTAGE_LEFT_OPEN);
        if (dealings->outage->served_for > AUDIT_GRACE) record_so_far(sim, dealings);
    }
}
