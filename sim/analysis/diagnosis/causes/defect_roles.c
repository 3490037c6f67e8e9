/* defect_roles.c -- This file detects the server defects that leave wrong roles in a node's table. */
#include "sim/analysis/diagnosis/causes/defect_scan.h"
#include "sim/config/rule.h"

/* --- stale-role --- */

void defect_check_stale_role(DefectScan *scan, const TraceRecord *record)
{
    HostId left = state_host_of(&scan->last, scan->hosts[record->host].primary);
    if (record->u.ROLE_CHANGED.reason != ROLE_CHAIN || left == HOST_NONE) return;
    const DefectHost *promoted = &scan->hosts[left];
    if (promoted->is_replica || promoted->promotion_seq == 0 ||
        promoted->former_primary != record->u.ROLE_CHANGED.primary)
        return;
    DiagnosisInput input;
    input_of_trace(&input, scan->trace, record->seq, record->time);
    if (!rule_on(&input.details[record->host].rules, RULE_STALE_DEMOTION_DROPPED))
        text_append(defect_add_event(scan, DEFECT_STALE_ROLE, record, SLOT_COUNT),
                    " took its primary *%s* for a replica, because of a heartbeat from before the "
                    "failover, and returned to the old primary.",
                    name_of(scan, left));
    input_deinit(&input);
}

/* --- unelected-primary --- */

/* Detects a replica that flags itself as a primary but keeps replicating, which no regular promotion does. */
void defect_take_own_flags(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    bool was_replica = host->is_replica;
    host->is_replica = (record->u.PEER_FLAGS.flags & FLAG_REPLICA) != 0;
    if (!was_replica || host->is_replica ||
        (host->promotion_seq > 0 && record->cause == host->promotion_seq))
        return;
    TraceState state = defect_state_at(scan, trace_last_at(scan->trace, record->time));
    if (state.hosts.items[record->host].repl_primary != NODE_NONE)
        text_append(defect_add_event(scan, DEFECT_UNELECTED_PRIMARY, record, SLOT_COUNT),
                    " marked itself as a primary without an election, because a heartbeat of a "
                    "demoted node named it.");
    state_deinit(&state);
}

/* --- slot-on-replica --- */

bool defect_list_replica_slots(const DiagnosisInput *input, HostId observer, NodeId replica,
                               uint64_t *slots)
{
    const Belief *entry = state_belief(&input->state, observer, replica);
    if (!(entry->flags & FLAG_REPLICA) || entry->slots == SLOTS_EMPTY) return false;
    uint64_t losing[SLOT_WORDS] = {0}, winning[SLOT_WORDS] = {0};
    for (uint32_t host = 0; host < input->state.hosts.count; host++) {
        NodeId node = input_host(input, (HostId)host)->node;
        if (node == NODE_NONE || !input_has_process(input, (HostId)host)) continue;
        const Belief *own = state_belief(&input->state, (HostId)host, node);
        if (node == replica && own->flags & FLAG_PRIMARY) return false;
        slots_add(own->epoch > entry->epoch ? winning : losing, input_slots(input, own->slots));
    }
    const uint64_t *listed = input_slots(input, entry->slots);
    for (uint32_t i = 0; i < SLOT_WORDS; i++) slots[i] = listed[i] & losing[i] & ~winning[i];
    return bitset_count(slots, SLOT_WORDS) > 0;
}

/* Reports a defect if a node marked a peer as a replica (`demotion`) but still lists slots for it at record `seq`, and
 * no heartbeat will correct that. Returns the reported occurrence, or NULL if there is no such lasting error. */
static DefectEvent *judge_demotion(DefectScan *scan, const TraceRecord *demotion, uint64_t seq)
{
    NodeId replica = demotion->u.PEER_PRIMARY.peer;
    uint64_t slots[SLOT_WORDS];
    TraceRecord last;
    DiagnosisInput input;
    trace_get(scan->trace, seq, &last);
    input_of_trace(&input, scan->trace, seq, last.time);
    bool is_lasting = defect_list_replica_slots(&input, demotion->host, replica, slots);
    input_deinit(&input);
    if (!is_lasting) return NULL;
    Text *text = defect_add_event(scan, DEFECT_SLOT_ON_REPLICA, demotion, SLOT_COUNT);
    text_append(text, " marked *%s* as a replica, but left %s assigned to it.",
                name_of(scan, state_host_of(&scan->last, replica)), words_slots(slots).chars);

    DefectEvent *events = scan->events.items, added = events[scan->events.count - 1];
    uint32_t at = scan->events.count - 1;
    for (; at > 0 && events[at - 1].time > added.time; at--) events[at] = events[at - 1];
    events[at] = added;
    return &events[at];
}

/* Finds in scan->demotions the record in which `observer` marked `peer` as a replica. Returns the count if absent. */
static uint32_t find_demotion(const DefectScan *scan, HostId observer, NodeId peer)
{
    for (uint32_t i = 0; i < scan->demotions.count; i++) {
        const TraceRecord *demotion = &scan->demotions.items[i];
        if (demotion->host == observer && demotion->u.PEER_PRIMARY.peer == peer) return i;
    }
    return scan->demotions.count;
}

void defect_take_peer_primary(DefectScan *scan, const TraceRecord *record)
{
    NodeId peer = record->u.PEER_PRIMARY.peer;
    if (state_host_of(&scan->last, peer) == HOST_NONE ||
        !bitset_has(scan->hosts[record->host].owners, peer))
        return;
    uint32_t index = find_demotion(scan, record->host, peer);
    bool is_known = index < scan->demotions.count,
         is_replica = record->u.PEER_PRIMARY.primary != NODE_NONE;
    if (is_replica && !is_known) array_push(NULL, &scan->demotions, *record);
    if (!is_replica && is_known) array_remove(&scan->demotions, index);
}

void defect_take_peer_slots(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    NodeId peer = host->changed_peer = record->u.PEER_SLOTS.peer;
    if (state_host_of(&scan->last, peer) == HOST_NONE) return;
    if (record->u.PEER_SLOTS.slots != SLOTS_EMPTY) {
        bitset_add(host->owners, peer);
        return;
    }
    bitset_remove(host->owners, peer);
    uint32_t index = find_demotion(scan, record->host, peer);
    if (index == scan->demotions.count) return;
    if (host->claim_seq == 0 || record->cause != host->claim_seq) {
        DefectEvent *event = judge_demotion(scan, &scan->demotions.items[index], record->seq - 1);
        if (event) event->is_over = true;
    }
    array_remove(&scan->demotions, index);
}

void defect_finish_demotions(DefectScan *scan)
{
    for (uint32_t i = 0; i < scan->demotions.count; i++)
        judge_demotion(scan, &scan->demotions.items[i], scan->last.seq);
    array_deinit(NULL, &scan->demotions);
}
