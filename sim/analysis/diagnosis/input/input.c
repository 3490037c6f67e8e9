/* input.c -- This file fills a DiagnosisInput from a simulator, and has the functions for all inputs (input.h). */
#include "sim/analysis/diagnosis/input/input.h"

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
    sim_add_zone_links(sim, &input->state);
    input->details = mem_alloc(NULL, input->state.hosts.count * sizeof(*input->details));
    sim_host_details(sim, input->details);
    input->copied_marks = mem_alloc(NULL, input->state.hosts.count * sizeof(*input->copied_marks));
    for (uint32_t i = 0; i < input->state.hosts.count; i++)
        sim_copied_marks(sim, (HostId)i, &input->copied_marks[i]);
    input_read_commands(input, &input->own_histories, input->now);
    input_read_failures(input, sim_trace(sim), trace_count(sim_trace(sim)));
}

void input_deinit(DiagnosisInput *input)
{
    uint32_t count = input->state.hosts.count;
    mem_free(NULL, input->details, count * sizeof(*input->details));
    histories_deinit(&input->own_histories);
    for (uint32_t i = 0; i < count; i++) array_deinit(NULL, &input->copied_marks[i]);
    mem_free(NULL, input->copied_marks, count * sizeof(*input->copied_marks));
    array_deinit(NULL, &input->published);
    if (!input->borrows_state) state_deinit(&input->state);
}

NodeMs input_clock_at(SimTime time, int32_t offset_ms)
{
    return NODE_CLOCK_BASE_MS + (NodeMs)(time / SIM_MS) + (NodeMs)offset_ms;
}

NodeMs input_clock(const DiagnosisInput *input, HostId host, SimSpan later)
{
    return input_clock_at(input->now + later, input_host(input, host)->clock_ms);
}

/* A trace does not record every packet, so there the times at which the observer last heard from the node and marked it
 * FAIL are estimates. The last packet is assumed to have arrived when the node stopped or a network fault began. */
PeerTimes input_peer_times(const DiagnosisInput *input, HostId observer, NodeId node)
{
    if (input->sim) return sim_peer_times(input->sim, observer, node);
    HostId host = input->state.nodes.items[node].host;
    const HostHistory *own = &input->history[observer], *other = &input->history[host];
    const Belief *belief = state_belief(&input->state, observer, node);
    SimTime silent = input_host(input, host)->since;
    if (input_host(input, host)->status == PROCESS_RUNNING)
        silent = own->cut_at > other->cut_at ? own->cut_at : other->cut_at;
    int32_t offset_ms = input_host(input, observer)->clock_ms;
    bool jumped_since = own->clock_set_at > 0 && own->clock_set_at >= silent;
    NodeMs data_ms = input_clock_at(silent, jumped_since ? own->old_clock_ms : offset_ms);
    return (PeerTimes){
        .ping_ms = (NodeMs)belief->ping_ms,
        .pong_ms = belief->pong_ms > 0 ? (NodeMs)belief->pong_ms : data_ms,
        .data_ms = data_ms,
        .fail_ms = input_clock_at(other->failed_at > 0 ? other->failed_at : input->now, offset_ms),
    };
}
