/* serving.c -- This file finds the slots that clients can use, now and in the future (survey.h). */
#include "sim/analysis/diagnosis/forecast/survey.h"

#include "sim/analysis/facts/slot_request.h"

#include <string.h>

/* --- open slots --- */

const OpenSlotState *survey_open_slot(const Survey *survey, NodeId node, uint16_t slot,
                                      bool importing)
{
    if (!survey->nodes[node].has_process) return NULL;
    return service_open_slot(survey_state(survey, node), slot, importing);
}

/* During a migration, source and target both reply TRYAGAIN if they lack one of the keys of a request (§9.4). */
bool survey_is_slot_split(const Survey *survey, NodeId source, const OpenSlotState *open)
{
    NodeId owner = survey->owner[open->slot];
    if (open->importing || owner == NODE_NONE) return false;
    return owner == source ||
           survey->nodes[owner].successor == source; /* Valkey replicas inherit MIGRATING */
}

static void remove_split_slots(const Survey *survey, NodeId node, uint64_t *slots)
{
    const OpenSlotStates *open = survey_marks(survey, node);
    for (uint32_t i = 0; survey->input->operations == 0 && i < open->count; i++) {
        if (survey_is_slot_split(survey, node, &open->items[i]))
            bitset_remove(slots, open->items[i].slot);
    }
}

/* --- what clients get --- */

/* HOST_NONE stands for a client on the majority side of the network. */
static bool client_reaches(const Survey *survey, HostId client, NodeId node)
{
    HostId host = survey->nodes[node].host;
    if (client == HOST_NONE) {
        if (!survey_is_on_main_side(survey, node)) return false;
        client = survey->nodes[survey->witness].host;
        return survey_finds_announced(survey, client, host, PORT_CLIENTS) &&
               !bitset_has(survey->closed_to_all, host);
    }
    return survey_finds_announced(survey, client, host, PORT_CLIENTS) &&
           survey_stays_connected(survey, client, host, PORT_CLIENTS);
}

/* Also returns false if the server still accepts writes, but will refuse them after its next periodic check. */
bool survey_accepts_writes(const Survey *survey, NodeId node)
{
    const Member *member = &survey->nodes[node];
    return input_result(survey->input, member->host, ACCESS_WRITE) == RESULT_SERVED &&
           member->refuses == 0;
}

static void add_present(const Survey *survey, NodeId node, SlotService *service)
{
    const Member *member = &survey->nodes[node];
    if (member->slots == SLOTS_EMPTY || survey_is_busy(survey, node)) return;
    const uint64_t *slots = input_slots(survey->input, member->slots);
    if (input_result(survey->input, member->host, ACCESS_READ) == RESULT_SERVED)
        slots_add(service->readable, slots);
    if (!survey_accepts_writes(survey, node)) return;
    slots_add(service->writable, slots);
    remove_split_slots(survey, node, service->writable);
}

static void add_future(const Survey *survey, NodeId node, SlotService *service)
{
    const Member *member = &survey->nodes[node];
    if (!member->will_serve) return;
    const uint64_t *slots = input_slots(survey->input, survey_future_slots(survey, node));
    slots_add(service->readable, slots);
    if (member->will_refuse != 0) return;
    slots_add(service->writable, slots);
    remove_split_slots(survey, node, service->writable);
}

static void intersect(SlotService *all, const SlotService *one)
{
    for (uint32_t i = 0; i < SLOT_WORDS; i++) {
        all->readable[i] &= one->readable[i];
        all->writable[i] &= one->writable[i];
        all->by_any[i] |= one->readable[i];
    }
}

static void serve_client(const Survey *survey, HostId client, SlotService *present,
                         SlotService *future)
{
    *present = *future = (SlotService){.readable = {0}};
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].runs || !client_reaches(survey, client, node)) continue;
        add_present(survey, node, present);
        add_future(survey, node, future);
    }
}

/* Counts a slot as unserved if a node that still imports it ignores its new owner, and so misdirects clients. */
static void remove_blocked_slots(Survey *survey)
{
    for (EACH_NODE(node, &survey->members)) {
        uint32_t slot = survey->nodes[node].blocked_slot;
        if (!survey->nodes[node].misroutes_slot || !survey_is_on_main_side(survey, node)) continue;
        bitset_remove(survey->present.writable, slot);
        bitset_remove(survey->future.writable, slot);
        survey->majority_serves = false;
    }
}

void survey_serve_clients(Survey *survey)
{
    const TraceState *state = &survey->input->state;
    SlotService present, future;
    bool has_client = false;
    memset(survey->present.readable, 0xFF, sizeof(survey->present.readable));
    memset(survey->present.writable, 0xFF, sizeof(survey->present.writable));
    survey->future = survey->present;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (state->hosts.items[host].status != PROCESS_NEVER) continue;
        serve_client(survey, (HostId)host, &present, &future);
        intersect(&survey->present, &present);
        intersect(&survey->future, &future);
        has_client = true;
    }
    serve_client(survey, HOST_NONE, &present, &future);
    survey->majority_serves = bitset_count(future.writable, SLOT_WORDS) == SLOT_COUNT;
    if (!has_client) {
        intersect(&survey->present, &present);
        intersect(&survey->future, &future);
    }
    remove_blocked_slots(survey);
}
