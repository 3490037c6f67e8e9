/* successor.c -- see successor.h. */
#include "sim/analysis/diagnosis/repair/successor.h"

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/config/rule.h"
#include "sim/world/branch.h"

/* A primary without replicas frees its backlog after this time by default, and with it its second replication ID. */
static constexpr uint64_t BACKLOG_TTL_MS = 3600000;

/* Returns the table entry that a running node has for itself, or nullptr for any other host. */
static const Belief *own_entry(const DiagnosisInput *input, HostId host)
{
    const HostState *state = input_host(input, host);
    bool runs = state->status == PROCESS_RUNNING && state->node != NODE_NONE;
    return runs && state_in_cluster(state) ? state_own_entry(&input->state, host) : nullptr;
}

bool successor_has_keys(const DiagnosisInput *input, HostId host, const uint64_t *slots)
{
    KeyMarks keys = {0};
    bool has_any = false;
    if (!input->sim) return false;
    if (input_has_process(input, host)) sim_mark_keys(input->sim, host, nullptr, &keys);
    else sim_mark_saved_keys(input->sim, host, nullptr, &keys);
    for (EACH_ITEM(KeyMark, key, &keys)) has_any |= bitset_has(slots, key->slot);
    array_deinit(nullptr, &keys);
    return has_any;
}

/* A promoted replica keeps the replication ID of its former primary as a second one (protocol.md §10.3). */
bool successor_has_been_replica(const DiagnosisInput *input, HostId host)
{
    int64_t offset;
    if (!input->lists) return input->details[host].previous_point.is_known;
    return lists_number(input->lists, host, "second_repl_offset", &offset) && offset > 0;
}

/* The script of a wrong guess asks the operator to set this mark on the node that has the keys. */
static bool imports_any(const DiagnosisInput *input, HostId host, const uint64_t *slots)
{
    for (EACH_ITEM(OpenSlotState, mark, &input_host(input, host)->open_slots)) {
        if (mark->importing && bitset_has(slots, mark->slot)) return true;
    }
    return false;
}

static int weigh_evidence(const DiagnosisInput *input, HostId host, const uint64_t *slots)
{
    return (4 * successor_has_keys(input, host, slots)) + (2 * imports_any(input, host, slots)) +
           successor_has_been_replica(input, host);
}

/* A promoted replica has a higher epoch than its former primary, and has taken all slots that it listed for it. A
 * primary with epoch 0 has never had slots. */
static bool is_candidate(const DiagnosisInput *input, HostId host, NodeId former)
{
    const Belief *own = own_entry(input, host);
    if (!own) return false;
    const Belief *entry = state_belief(&input->state, host, former);
    return (own->flags & entry->flags & FLAG_PRIMARY) && entry->slots == SLOTS_EMPTY &&
           entry->epoch > 0 && own->epoch > entry->epoch;
}

/* This check is cheap, and excludes almost every primary. */
static bool may_be_replaced(const DiagnosisInput *input, NodeId former)
{
    bool has_candidate = false;
    for (uint32_t i = 0; i < input->state.hosts.count; i++) {
        HostId host = (HostId)i;
        const Belief *own = own_entry(input, host);
        if (own && (input_host(input, host)->node == former || own->primary == former))
            return false;
        has_candidate |= is_candidate(input, host, former);
    }
    return has_candidate;
}

/* Of candidates with equal evidence, the one with the highest epoch was promoted last. */
static HostId guess(const DiagnosisInput *input, NodeId former, const uint64_t *slots,
                    HostId except)
{
    HostId best = HOST_NONE;
    uint64_t best_epoch = 0;
    int best_evidence = 0;
    for (uint32_t i = 0; i < input->state.hosts.count; i++) {
        HostId host = (HostId)i;
        if (host == except || !is_candidate(input, host, former)) continue;
        uint64_t epoch = state_own_entry(&input->state, host)->epoch;
        int evidence = weigh_evidence(input, host, slots);
        if (evidence < best_evidence || (evidence == best_evidence && epoch <= best_epoch))
            continue;
        best = host;
        best_epoch = epoch;
        best_evidence = evidence;
    }
    return best;
}

/* A primary can also lose its slots without a failover, so the guess is dropped if the input would show a promotion. */
HostId successor_find(const DiagnosisInput *input, NodeId former, const uint64_t *slots,
                      HostId except)
{
    const Lists *lists = input->lists;
    HostId host = may_be_replaced(input, former) ? guess(input, former, slots, except) : HOST_NONE;
    int64_t offset;
    if (host == HOST_NONE || weigh_evidence(input, host, slots) > 0) return host;
    bool would_show = lists ? lists_number(lists, host, "second_repl_offset", &offset) &&
                                  lists->nodes[former].silent_ms < BACKLOG_TTL_MS
                            : input->sim != nullptr;
    return would_show ? HOST_NONE : host;
}

HostId successor_find_partial(const DiagnosisInput *input, NodeId former, uint64_t *slots)
{
    if (!may_be_replaced(input, former)) return HOST_NONE;
    uint64_t listed[SLOT_WORDS] = {0};
    uint64_t claimed[SLOT_WORDS] = {0};
    for (uint32_t host = 0; host < input->state.hosts.count; host++) {
        const Belief *own = own_entry(input, (HostId)host);
        if (!own) continue;
        slots_add(claimed, input_slots(input, own->slots));
        slots_add(listed,
                  input_slots(input, state_belief(&input->state, (HostId)host, former)->slots));
    }
    for (uint32_t i = 0; i < SLOT_WORDS; i++) slots[i] |= listed[i] & ~claimed[i];
    if (bitset_count(slots, SLOT_WORDS) == 0) return HOST_NONE;
    return guess(input, former, slots, HOST_NONE);
}

bool successor_may_be_deposed(const Survey *survey, NodeId target, NodeId former)
{
    const Lists *lists = survey->input->lists;
    bool is_gone = lists ? lists->nodes[former].is_replaced : survey->nodes[former].is_replaced;
    return !is_gone && !survey->nodes[former].runs &&
           survey_may_have_replaced(survey, target, former) &&
           rule_on(&survey_details(survey, target)->rules, RULE_RELEASED_SLOT_TAKEN);
}
