/* facts.c -- This file reads the input of a diagnosis from a simulator, and has the parts that traces share
 * (facts.h). */
#include "sim/analysis/diagnosis/input/facts.h"

#include "sim/base/bitset.h"
#include "sim/config/ports.h"

_Static_assert(CMD_KIND_COUNT <= 64, "a set of command kinds is one word");

void facts_each_command(const Trace *trace, SimTime until, uint64_t kinds, CommandTaker *take,
                        void *context)
{
    Text texts = {0};
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        uint32_t size;
        Command command;
        Error err;
        const uint8_t *bytes = trace_command(trace, i, &size);
        if (size == 0 || bytes[0] >= CMD_KIND_COUNT || !(kinds >> bytes[0] & 1)) continue;
        text_clear(&texts);
        if (!command_decode(bytes, size, &command, &texts, &err)) continue;
        if (command.time > until) break;
        take(context, &command);
    }
    text_deinit(&texts);
}

static void take_command(void *context, const Command *command)
{
    Facts *facts = context;
    if (command->kind == CMD_OPERATION) {
        OperationNews news = command->u.operation.news;
        if (news == OPERATION_BEGINS) facts->operations++;
        if (news == OPERATION_ENDS && facts->operations > 0) facts->operations--;
    }
    if (command->host >= facts->state.hosts.count) return;
    if (command->kind == CMD_PUBLISH) {
        Published host = {command->host, command->u.published.addr, command->u.published.hairpin};
        array_push(NULL, &facts->published, host);
    }
    if (command->kind == CMD_WORKLOAD_ADD && command->u.workload.config.reads_replicas)
        bitset_add(facts->replica_readers, command->host);
}

typedef struct TlsReader {
    Facts *facts;
    uint32_t added; /* hosts are numbered in the order of their addition */
} TlsReader;

static void take_conf(void *context, const Command *command)
{
    TlsReader *reader = context;
    uint32_t host = command->kind == CMD_WRITE_CONF ? command->host : reader->added++;
    if (command->kind == CMD_CLIENT_ADD || host >= reader->facts->state.hosts.count) return;
    if (ports_read(command->text).is_tls) bitset_add(reader->facts->tls_hosts, host);
    else bitset_remove(reader->facts->tls_hosts, host);
}

void facts_read_commands(Facts *facts, const Trace *trace, SimTime until)
{
    uint64_t kinds = COMMAND_BIT(OPERATION) | COMMAND_BIT(PUBLISH) | COMMAND_BIT(WORKLOAD_ADD);
    facts_each_command(trace, until, kinds, take_command, facts);
    kinds = COMMAND_BIT(HOST_ADD) | COMMAND_BIT(CLIENT_ADD) | COMMAND_BIT(WRITE_CONF);
    facts_each_command(trace, until, kinds, take_conf, &(TlsReader){.facts = facts});
}

void facts_of_sim(Facts *facts, const Sim *sim)
{
    *facts = (Facts){.now = sim_now(sim),
                     .slots = sim_slot_sets(sim),
                     .has_beliefs = true,
                     .has_conditions = true,
                     .trace = sim_trace(sim),
                     .seq = trace_count(sim_trace(sim)),
                     .sim = sim};
    state_init(&facts->state, NULL);
    sim_truth_in_brief(sim, &facts->state);
    facts->details = mem_alloc(NULL, facts->state.hosts.count * sizeof(*facts->details));
    sim_host_details(sim, facts->details);
    facts->copied_marks = mem_alloc(NULL, facts->state.hosts.count * sizeof(*facts->copied_marks));
    for (uint32_t i = 0; i < facts->state.hosts.count; i++)
        sim_copied_marks(sim, (HostId)i, &facts->copied_marks[i]);
    facts_read_commands(facts, sim_trace(sim), facts->now);
    facts_read_failures(facts, sim_trace(sim), trace_count(sim_trace(sim)));
}

void facts_deinit(Facts *facts)
{
    uint32_t count = facts->state.hosts.count;
    mem_free(NULL, facts->details, count * sizeof(*facts->details));
    if (facts->history) mem_free(NULL, facts->history, count * sizeof(*facts->history));
    for (uint32_t i = 0; i < count; i++) array_deinit(NULL, &facts->copied_marks[i]);
    mem_free(NULL, facts->copied_marks, count * sizeof(*facts->copied_marks));
    array_deinit(NULL, &facts->published);
    state_deinit(&facts->state);
}

static NodeMs clock_at(SimTime time, int32_t offset_ms)
{
    return NODE_CLOCK_BASE_MS + (NodeMs)(time / SIM_MS) + (NodeMs)offset_ms;
}

NodeMs facts_clock(const Facts *facts, HostId host, SimSpan later)
{
    return clock_at(facts->now + later, facts_host(facts, host)->clock_ms);
}

/* Estimates the PeerTimes of a trace, which does not record every packet. The last packet is assumed to have arrived
 * when the node stopped or a network rule began. */
static PeerTimes estimate_times(const Facts *facts, HostId observer, NodeId node)
{
    HostId host = facts->state.nodes.items[node].host;
    const HostHistory *own = &facts->history[observer], *other = &facts->history[host];
    const Belief *belief = state_belief(&facts->state, observer, node);
    SimTime silent = facts_host(facts, host)->since;
    if (facts_host(facts, host)->status == PROCESS_RUNNING)
        silent = own->cut_at > other->cut_at ? own->cut_at : other->cut_at;
    int32_t offset_ms = facts_host(facts, observer)->clock_ms;
    bool jumped_since = own->clock_set_at > 0 && own->clock_set_at >= silent;
    NodeMs data_ms = clock_at(silent, jumped_since ? own->old_clock_ms : offset_ms);
    return (PeerTimes){
        .ping_ms = (NodeMs)belief->ping_ms,
        .pong_ms = belief->pong_ms > 0 ? (NodeMs)belief->pong_ms : data_ms,
        .data_ms = data_ms,
        .fail_ms = clock_at(other->failed_at > 0 ? other->failed_at : facts->now, offset_ms),
    };
}

PeerTimes facts_peer_times(const Facts *facts, HostId observer, NodeId node)
{
    if (facts->sim) return sim_peer_times(facts->sim, observer, node);
    return estimate_times(facts, observer, node);
}
