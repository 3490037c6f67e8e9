/* summary.c -- This file describes what clients experience, and whether the cluster will recover (findings.h). */
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/base/text/count.h"

/* Resolution of the times in a gossip entry (protocol.md §3.9). */
#define GOSSIP_RESOLUTION SIM_SEC

static bool is_complete(const uint64_t *slots)
{
    return bitset_count(slots, SLOT_WORDS) == SLOT_COUNT;
}

const Cause *diagnosis_find_decisive(const Diagnosis *diagnosis, CauseKind kind)
{
    for (EACH_CAUSE(cause, diagnosis)) {
        if ((cause->kind == kind || kind == CAUSE_KIND_COUNT) && cause->is_decisive) return cause;
    }
    return NULL;
}

/* Names the slots that are not in `served`: as "the slots of *n1*" if they are whole shards, or else by number. */
static void append_missing(const Survey *survey, const uint64_t *served, Text *out)
{
    uint64_t missing[SLOT_WORDS], seen[BITSET_WORDS(NODES_MAX)] = {0};
    uint32_t owned = 0;
    Nodes owners = {0};
    for (uint32_t i = 0; i < SLOT_WORDS; i++) missing[i] = ~served[i];
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        NodeId owner = survey->owner[slot];
        if (bitset_has(served, slot) || owner == NODE_NONE || bitset_has(seen, owner)) continue;
        bitset_add(seen, owner);
        array_push(NULL, &owners, owner);
        owned += survey->nodes[owner].owned;
    }
    if (owned == bitset_count(missing, SLOT_WORDS))
        text_append(out, "the slots of %s", LIST(survey, &owners));
    else text_append(out, "%s", words_slots(missing).chars);
    array_deinit(NULL, &owners);
}

/* Appends the errors with which primaries refuse requests, as in " (`OOM`)"; nothing if they merely do not answer. */
static void append_errors(const Survey *survey, Text *out)
{
    enum { IS_DOWN = REFUSES_REPLICAS << 1, REDIRECTS = IS_DOWN << 1 };
    static const struct {
        unsigned bit;
        const char *error;
    } rows[] = {{IS_DOWN, "CLUSTERDOWN"},
                {REDIRECTS, "MOVED"},
                {REFUSES_MEMORY, "OOM"},
                {REFUSES_DISK, "MISCONF"},
                {REFUSES_REPLICAS, "NOREPLICAS"}};
    unsigned found = 0;
    if (survey->witness != NODE_NONE && survey->assigned < SLOT_COUNT)
        found = some_table_has_gap(survey) ? IS_DOWN : REDIRECTS;
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (!member->runs || !member->has_process || member->slots == SLOTS_EMPTY) continue;
        if (survey_state(survey, node)->state == STATE_OK) found |= member->refuses;
        else if (survey_is_on_main_side(survey, node)) found |= IS_DOWN;
    }
    const char *joint = " (";
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (!(found & rows[i].bit)) continue;
        text_append(out, "%s`%s`", joint, rows[i].error);
        joint = ", ";
    }
    if (found != 0) text_append(out, ")");
}

static void describe_outage(const Survey *survey, const Cause *cut, Text *out)
{
    Nodes refusing = {0};
    for (EACH_NODE(node, &survey->voters)) {
        const Member *member = &survey->nodes[node];
        if (!member->is_lost && member->has_process &&
            survey_state(survey, node)->state != STATE_OK)
            array_push(NULL, &refusing, node);
    }
    if (cut && refusing.count == 0)
        text_append(out, "Every request of a client that is cut off fails");
    else if (refusing.count == 0 || refusing.count == survey->voters.count)
        text_append(out, "Every request fails");
    else text_append(out, "Every request fails, even at %s", LIST(survey, &refusing));
    if (!cut || refusing.count > 0) append_errors(survey, out);
    text_append(out, ".");
    array_deinit(NULL, &refusing);
}

/* Finds the first entry in the client's slot map that leads to a host that does not serve the request. Returns that
 * host and what the request gets there; the host is HOST_NONE if there is no such entry. */
static SlotResult find_stale_entry(const TraceState *state, HostId client)
{
    const ClientMap *map = &state->hosts.items[client].client_map;
    for (uint32_t i = 0; i < map->count; i++) {
        SlotRequest request = {client, map->items[i].first, ACCESS_WRITE};
        SlotResult found = service_through(state, request, map->items[i].host);
        if (found.result != RESULT_SERVED && found.host != HOST_NONE) return found;
    }
    return (SlotResult){RESULT_SERVED, HOST_NONE};
}

/* Returns whether the client's slot map names a member of this cluster. A client without a map may use any cluster. */
static bool uses_cluster(const Survey *survey, HostId client)
{
    const ClientMap *map = &input_host(survey->input, client)->client_map;
    for (uint32_t i = 0; i < map->count; i++) {
        NodeId node = map->items[i].host == HOST_NONE
                          ? NODE_NONE
                          : input_host(survey->input, map->items[i].host)->node;
        if (node < survey->node_count && survey->nodes[node].is_member) return true;
    }
    return map->count == 0;
}

/* Describes a client whose requests wait or fail although the cluster serves every slot. False if there is none. */
static bool describe_affected_client(const Survey *survey, Text *out)
{
    const DiagnosisInput *input = survey->input;
    TraceState state = input->state;
    state.slots = (BitPool *)(uintptr_t)input->slots; /* casts away const; it is only read */
    HostId client = HOST_NONE;
    SlotResult stale = {RESULT_SERVED, HOST_NONE};
    uint32_t count = 0;
    for (uint32_t i = 0; i < state.hosts.count; i++) {
        if (state.hosts.items[i].observed.waiting == 0 && !bitset_has(input->failing_clients, i))
            continue;
        if (!uses_cluster(survey, (HostId)i)) continue;
        count++;
        if (stale.host != HOST_NONE) continue; /* report the first client with a stale slot map */
        client = (HostId)i;
        stale = find_stale_entry(&state, client);
    }
    if (count == 0) return false;
    bool waits = state.hosts.items[client].observed.waiting > 0;
    text_append(out, "Every slot is served, but requests of %s ", words_host(survey, client).chars);
    if (stale.host == HOST_NONE)
        text_append(out, waits ? "still wait for a reply or for their next retry."
                               : "have failed within the last second.");
    else
        text_append(out, "%s: its slot map leads to %s, which %s.", waits ? "wait" : "fail",
                    words_host(survey, stale.host).chars, service_predicate(stale.result));
    if (count > 1) text_append(out, " %u clients are affected.", count);
    return true;
}

static void describe_service(const Survey *survey, Text *out)
{
    if (survey->input->lists) text_append(out, "Every slot has a primary that answers.");
    else if (describe_affected_client(survey, out)) return;
    else if (survey->input->has_conditions) text_append(out, "Every request succeeds.");
    else
        text_append(
            out,
            "Every slot has a running primary. This old trace does not record whether it replies.");
}

/* Describes the slots whose writes fail. In an open slot only some fail, unless its owner refuses all writes. */
static void describe_failing_writes(const Findings *findings, Text *out)
{
    const Survey *survey = findings->survey;
    uint64_t accepted[SLOT_WORDS] = {0};
    bool has_open = false;
    slots_add(accepted, survey->present.writable);
    for (EACH_CAUSE(cause, findings->out)) {
        bool is_open = cause->kind == CAUSE_OPEN_SLOT || cause->kind == CAUSE_IMPORT_BLOCKED;
        NodeId owner = is_open && cause->is_decisive ? survey->owner[cause->slot] : NODE_NONE;
        if (owner == NODE_NONE || bitset_has(accepted, cause->slot) ||
            (survey->nodes[owner].runs && !survey_accepts_writes(survey, owner)))
            continue;
        bitset_add(accepted, cause->slot);
        has_open = true;
    }
    if (is_complete(accepted)) {
        text_append(out, "Some requests for ");
        append_missing(survey, survey->present.writable, out);
        text_append(out, " fail. The other slots are served.");
        return;
    }
    text_append(out, "Writes to ");
    append_missing(survey, accepted, out);
    text_append(out, " %s",
                diagnosis_find_decisive(findings->out, CAUSE_WRITES_PAUSED) ? "wait" : "fail");
    append_errors(survey, out);
    text_append(out, has_open ? ". Some requests for open slots fail, too." : ". Reads succeed.");
}

static void describe_clients(Findings *findings)
{
    const Survey *survey = findings->survey;
    const SlotService *present = &survey->present;
    Diagnosis *out = findings->out;
    const Cause *cut = diagnosis_find_decisive(out, CAUSE_CLIENT_CUT_OFF),
                *owners = diagnosis_find_decisive(out, CAUSE_TWO_OWNERS);
    uint32_t readable = bitset_count(present->readable, SLOT_WORDS);
    out->impact = IMPACT_DEGRADED;
    if (bitset_count(present->by_any, SLOT_WORDS) == 0) {
        out->impact = IMPACT_DOWN;
        describe_outage(survey, cut, &out->clients);
    } else if (readable == 0) {
        text_append(&out->clients,
                    "Whether a request succeeds depends on which nodes its client reaches.");
    } else if (readable < SLOT_COUNT) {
        text_append(&out->clients, "Requests for ");
        append_missing(survey, present->readable, &out->clients);
        bool is_for_some = bitset_count(present->by_any, SLOT_WORDS) > readable;
        bool has_more = bitset_count(present->writable, SLOT_WORDS) < readable;
        text_append(&out->clients, " fail%s%s", is_for_some ? " for some clients" : "",
                    has_more ? ", and some writes to other slots are not served" : "");
        append_errors(survey, &out->clients);
        text_append(&out->clients, has_more ? "." : ". The other slots are served.");
    } else if (!is_complete(present->writable)) {
        describe_failing_writes(findings, &out->clients);
    } else if (owners) {
        text_append(&out->clients, "Requests succeed, but writes that %s acknowledges can be lost.",
                    words_host(survey, owners->hosts.items[1]).chars);
    } else if (cut) {
        text_append(&out->clients, "Some reads fail: those that go to %s.",
                    words_host(survey, cut->hosts.items[0]).chars);
    } else {
        out->impact = IMPACT_NONE;
        describe_service(survey, &out->clients);
    }
}

static void add_unknown(Findings *findings)
{
    const Survey *survey = findings->survey;
    Nodes refusing = {0};
    for (EACH_NODE(node, &survey->voters)) {
        const Member *member = &survey->nodes[node];
        if (member->runs && (!member->will_serve || survey_state(survey, node)->state != STATE_OK))
            array_push(NULL, &refusing, node);
    }
    findings_add(findings, CAUSE_UNKNOWN, DECISIVE, &refusing,
                 "The cause is not known: no rule explains this state.");
    findings->is_uncertain = true;
    array_deinit(NULL, &refusing);
}

static bool expects_failover(const Survey *survey)
{
    for (EACH_NODE(node, &survey->voters)) {
        if (survey->nodes[node].successor != NODE_NONE) return true;
    }
    return false;
}

static NodeId find_primary_at_risk(const Survey *survey)
{
    for (EACH_NODE(node, &survey->voters)) {
        NodeId future_owner = survey_future_owner(survey, node, SLOTS_EMPTY);
        if (survey_is_at_risk(survey, future_owner)) return future_owner;
    }
    return NODE_NONE;
}

/* Returns whether gossip is likely to postpone a ping beyond the node timeout. A ping is due after half the timeout, so
 * it must be postponed by the other half. That is rare unless the half is at least twice GOSSIP_RESOLUTION. */
static bool has_late_pings(const Survey *survey)
{
    return survey_timeout(survey, survey->witness) / 2 >= 2 * GOSSIP_RESOLUTION;
}

/* The model's time of recovery can be wrong by a node timeout, or by a whole retry of an election. So the forecast
 * names what the cluster waits for instead. */
static const char *awaited_event(const Findings *findings)
{
    static const char *const events[CAUSE_KIND_COUNT] = {
        [CAUSE_STILL_MARKED] = ", after the FAIL mark is cleared",
        [CAUSE_REJOIN_DELAY] = ", after the rejoin delay has passed",
        [CAUSE_WRITES_PAUSED] = ", after the pause has ended",
        [CAUSE_BUSY] = ", after the busy node answers again"};
    const Diagnosis *out = findings->out;
    if (expects_failover(findings->survey))
        return ", after a replica has replaced a failed primary";
    for (uint32_t i = 0; i < out->causes.count; i++) {
        const Cause *cause = &out->causes.items[i];
        if (cause->is_decisive && events[cause->kind]) return events[cause->kind];
    }
    return ", after the listed causes have passed";
}

static void forecast_recovery(const Findings *findings)
{
    const Survey *survey = findings->survey;
    Diagnosis *out = findings->out;
    NodeId at_risk = find_primary_at_risk(survey);
    out->outlook = OUTLOOK_RECOVERS;
    out->is_at_risk = at_risk != NODE_NONE;
    if (!is_complete(survey->present.writable) || expects_failover(survey)) {
        out->recovers_in = survey->served_in;
        text_append(&out->forecast, "This cluster will recover by itself%s.",
                    awaited_event(findings));
        if (out->is_at_risk)
            text_append(&out->forecast, " Then it can fail again: primaries cannot ping %s.",
                        NAME(survey, at_risk));
    } else if (out->is_at_risk) {
        if (has_late_pings(survey)) out->outlook = OUTLOOK_UNKNOWN;
        text_append(&out->forecast,
                    "Requests can start to fail at any time: primaries cannot ping %s, and will "
                    "suspect it when its own pings are late.",
                    NAME(survey, at_risk));
    } else if (!out->needs_repair) {
        text_append(&out->forecast, findings->loses_keys
                                        ? "The synchronization will finish by itself."
                                        : "This will pass by itself.");
    } else {
        text_append(&out->forecast, FAULT_REMAINS);
    }
}

static void append_keys(Text *out, uint64_t count, const char *state)
{
    if (count == 0) return;
    text_append(out, " %s key%s %s.", count_text(count).chars, count == 1 ? " is" : "s are", state);
}

void summarize_qualifications(Diagnosis *out)
{
    bool is_healthy = diagnosis_is_healthy(out);
    if (is_healthy && out->lost_keys + out->keys_at_risk > 0) {
        text_clear(&out->forecast);
        text_append(&out->forecast, "No fault remains.");
    }
    if (out->source == SOURCE_MODEL && !is_healthy && out->outlook != OUTLOOK_UNKNOWN)
        text_append(&out->forecast, " That is a model's estimate.");
    append_keys(&out->forecast, out->lost_keys, "lost");
    append_keys(&out->forecast, out->keys_at_risk, "at risk");
}

void summarize_lasting_cause(Diagnosis *out)
{
    bool passes = out->outlook == OUTLOOK_RECOVERS && out->impact == IMPACT_NONE &&
                  out->recovers_in == 0 && !out->is_at_risk;
    out->needs_repair = true;
    if (!passes && !diagnosis_is_healthy(out)) return;
    out->outlook = OUTLOOK_RECOVERS;
    text_clear(&out->forecast);
    text_append(&out->forecast, FAULT_REMAINS);
    summarize_qualifications(out);
}

/* Returns whether a primary that announces a wrong address may be failed over by chance. No node has a link to it, so
 * only its own pings prevent a PFAIL, and gossip can postpone those beyond the node timeout (protocol.md §3.9). */
static bool may_fail_over_by_chance(const Survey *survey, NodeId primary)
{
    const Member *member = &survey->nodes[primary];
    if (member->is_lost || survey->input->published.count > 0 ||
        survey_finds_announced(survey, survey->nodes[survey->witness].host, member->host, PORT_BUS))
        return false;
    for (EACH_REPLICA(replica, survey, primary)) {
        if (survey_is_on_main_side(survey, replica) && !survey_is_stale(survey, replica, 0) &&
            survey_details(survey, replica)->config.replica_no_failover != NO_FAILOVER_YES)
            return true;
    }
    return false;
}

/* Returns whether the outage would end if late pings caused failovers of the primaries with wrong addresses. */
static bool may_recover_by_chance(const Findings *findings)
{
    const Survey *survey = findings->survey;
    SlotService service = survey->future;
    for (EACH_CAUSE(cause, findings->out)) {
        if (cause->kind != CAUSE_WRONG_ADDRESS) continue;
        NodeId node = input_host(survey->input, cause->hosts.items[0])->node;
        if (may_fail_over_by_chance(survey, node))
            slots_add(service.writable, input_slots(survey->input, survey->nodes[node].slots));
    }
    return !findings->misses_replica && is_complete(service.writable);
}

static void forecast_outage(const Findings *findings)
{
    const Survey *survey = findings->survey;
    Diagnosis *out = findings->out;
    out->outlook = OUTLOOK_STAYS;
    out->needs_repair = true;
    if (survey->majority_serves && diagnosis_find_decisive(out, CAUSE_CLIENT_CUT_OFF)) {
        text_append(&out->forecast, CLIENT_STAYS_CUT_OFF,
                    expects_failover(survey) ? "majority side will recover"
                                             : "cluster itself works");
    } else if (may_recover_by_chance(findings)) {
        if (has_late_pings(survey)) out->outlook = OUTLOOK_UNKNOWN;
        text_append(&out->forecast, "This cluster will not recover by itself, unless late "
                                    "heartbeats happen to cause a failover.");
    } else if (out->impact == IMPACT_NONE) {
        text_append(&out->forecast,
                    "Requests will soon fail, and this cluster will not recover by itself.");
    } else {
        text_append(&out->forecast, "This cluster will not recover by itself.");
    }
}

void summarize(Findings *findings)
{
    const Survey *survey = findings->survey;
    Diagnosis *out = findings->out;
    bool will_serve = is_complete(survey->future.writable);
    bool is_explained = diagnosis_find_decisive(out, CAUSE_KIND_COUNT) != NULL;
    describe_clients(findings);
    if (out->impact != IMPACT_NONE && diagnosis_has(findings->out, CAUSE_CONTRADICTION))
        text_append(&out->clients, " That holds only if `cluster_state:fail` is current.");
    const Future *future = survey->input->future;
    if ((!is_explained && out->impact != IMPACT_NONE) ||
        (!future && !will_serve && !findings->has_obstacle && survey->witness != NODE_NONE))
        add_unknown(findings);
    if (findings->misses_replica) will_serve = false;
    /* If no node runs but some are starting, there is no node table yet from which to predict the outcome. */
    if (survey->witness == NODE_NONE && diagnosis_has(findings->out, CAUSE_STARTING))
        findings->is_uncertain = true;

    if (future) correct_by_branch(findings, is_explained);
    if (out->causes.count == 0) {
        bool is_known = survey->input->has_conditions || survey->input->lists;
        text_append(&out->forecast,
                    is_known ? "The cluster is healthy." : "The trace shows no fault.");
    } else if (future) {
        summarize_branch(findings);
    } else if (findings->is_uncertain) {
        out->outlook = OUTLOOK_UNKNOWN;
        text_append(&out->forecast, "The state does not tell whether this cluster will %s.",
                    out->impact == IMPACT_NONE ? "keep serving" : "recover by itself");
    } else if (will_serve) {
        forecast_recovery(findings);
        if (findings->loses_keys) text_append(&out->forecast, " Data is about to be lost.");
    } else {
        forecast_outage(findings);
    }
}
