/* input.c -- This file fills a DiagnosisInput from a simulator, and has the functions for all inputs (input.h). */
#include "sim/analysis/diagnosis/input/input.h"

#include "sim/base/bitset.h"
#include "sim/config/ports.h"

_Static_assert(CMD_KIND_COUNT <= 64, "a set of command kinds is one word");

void input_each_command(const Trace *trace, SimTime until, uint64_t kinds, CommandTaker *take,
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
    DiagnosisInput *input = context;
    if (command->kind == CMD_OPERATION) {
        OperationNews news = command->u.operation.news;
        if (news == OPERATION_BEGINS) input->operations++;
        if (news == OPERATION_ENDS && input->operations > 0) input->operations--;
    }
    if (command->host >= input->state.hosts.count) return;
    if (command->kind == CMD_PUBLISH) {
        Published host = {command->host, command->u.published.addr, command->u.published.hairpin};
        array_push(NULL, &input->published, host);
    }
    if (command->kind == CMD_WORKLOAD_ADD && command->u.workload.config.reads_replicas)
        bitset_add(input->replica_readers, command->host);
}

typedef struct TlsReader {
    DiagnosisInput *input;
    uint32_t added; /* the hosts added so far, which is also the HostId of the next one */
} TlsReader;

static void take_conf(void *context, const Command *command)
{
    TlsReader *reader = context;
    uint32_t host = command->kind == CMD_WRITE_CONF ? command->host : reader->added++;
    if (command->kind == CMD_CLIENT_ADD || host >= reader->input->state.hosts.count) return;
    if (ports_read(command->text).is_tls) bitset_add(reader->input->tls_hosts, host);
    else bitset_remove(reader->input->tls_hosts, host);
}

void input_read_commands(DiagnosisInput *input, const Trace *trace, SimTime until)
{
    uint64_t kinds = COMMAND_BIT(OPERATION) | COMMAND_BIT(PUBLISH) | COMMAND_BIT(WORKLOAD_ADD);
    input_each_command(trace, until, kinds, take_command, input);
    kinds = COMMAND_BIT(HOST_ADD) | COMMAND_BIT(CLIENT_ADD) | COMMAND_BIT(WRITE_CONF);
    input_each_command(trace, until, kinds, take_conf, &(TlsReader){.input = input});
}

void input_of_sim(DiagnosisInput *input, const Sim *sim)
{
    *input = (DiagnosisInput){.now = sim_now(sim),
                              .slots = sim_slot_sets(sim),
                              .has_beliefs = true,
                              .has_conditions = true,
                              .trace = sim_trace(sim),
                              .seq = trace_count(sim_trace(sim)),
                              .sim = sim};
    state_init(&input->state, NULL);
    sim_truth_in_brief(sim, &input->state);
    input->details = mem_alloc(NULL, input->state.hosts.count * sizeof(*input->details));
    sim_host_details(sim, input->details);
    input->copied_marks = mem_alloc(NULL, input->state.hosts.count * sizeof(*input->copied_marks));
    for (uint32_t i = 0; i < input->state.hosts.count; i++)
        sim_copied_marks(sim, (HostId)i, &input->copied_marks[i]);
    input_read_commands(input, sim_trace(sim), input->now);
    input_read_failures(input, sim_trace(sim), trace_count(sim_trace(sim)));
}

void input_deinit(DiagnosisInput *input)
{
    uint32_t count = input->state.hosts.count;
    mem_free(NULL, input->details, count * sizeof(*input->details));
    if (input->history) mem_free(NULL, input->history, count * sizeof(*input->history));
    for (uint32_t i = 0; i < count; i++) array_deinit(NULL, &input->copied_marks[i]);
    mem_free(NULL, input->copied_marks, count * sizeof(*input->copied_marks));
    array_deinit(NULL, &input->published);
    state_deinit(&input->state);
}

static NodeMs clock_at(SimTime time, int32_t offset_ms)
{
    return NODE_CLOCK_BASE_MS + (NodeMs)(time / SIM_MS) + (NodeMs)offset_ms;
}

NodeMs input_clock(const DiagnosisInput *input, HostId host, SimSpan later)
{
    return clock_at(input->now + later, input_host(input, host)->clock_ms);
}

/* Estimates when the observer last heard from the node and marked it FAIL, as a trace does not record every packet. The
 * last packet is assumed to have arrived when the node stopped or a network fault began. */
static PeerTimes estimate_times(const DiagnosisInput *input, HostId observer, NodeId node)
{
    HostId host = input->state.nodes.items[node].host;
    const HostHistory *own = &input->history[observer], *other = &input->history[host];
    const Belief *belief = state_belief(&input->state, observer, node);
    SimTime silent = input_host(input, host)->since;
    if (input_host(input, host)->status == PROCESS_RUNNING)
        silent = own->cut_at > other->cut_at ? own->cut_at : other->cut_at;
    int32_t offset_ms = input_host(input, observer)->clock_ms;
    bool jumped_since = own->clock_set_at > 0 && own->clock_set_at >= silent;
    NodeMs data_ms = clock_at(silent, jumped_since ? own->old_clock_ms : offset_ms);
    return (PeerTimes){
        .ping_ms = (NodeMs)belief->ping_ms,
        .pong_ms = belief->pong_ms > 0 ? (NodeMs)belief->pong_ms : data_ms,
        .data_ms = data_ms,
        .fail_ms = clock_at(other->failed_at > 0 ? other->failed_at : input->now, offset_ms),
    };
}

PeerTimes input_peer_times(const DiagnosisInput *input, HostId observer, NodeId node)
{
    if (input->sim) return sim_peer_times(input->sim, observer, node);
    return estimate_times(input, observer, node);
}
