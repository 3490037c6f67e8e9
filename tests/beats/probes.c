/* probes.c -- checks that writes sent into a replay of the run get the results that the slot bars show. */
#include "tests/beats/checks.h"

#include "sim/trace/file/file.h"
#include "sim/world/branch.h"
#include "tests/cluster/facts/probe.h"

/* Returns a client that the slot range is about, or else the first node of its band, or else HOST_NONE. */
static HostId sender_of(const Diagram *still, const DiagramObject *range)
{
    const DiagramObject *band = band_around(still, range), *client = NULL;
    HostId node = HOST_NONE;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!diagram_is_host(object) || band_around(still, object) != band) continue;
        if (object->kind == OBJECT_CLIENT && object->in_focus) client = object;
        if (node == HOST_NONE && object->kind == OBJECT_NODE) node = object->host;
    }
    return client ? client->host : node;
}

/* Adds a client that, in a partition, reaches the same hosts as `node`. */
static HostId add_client_beside(Checker *checker, Sim *sim, HostId node)
{
    const Model *model = checker->model;
    const NetRuleState *rules = model->state.rules.items;
    Command add = {
        .kind = CMD_CLIENT_ADD, .host = HOST_NONE, .u.add = {.name = "probe", .ip = 0x0A070001}};
    Command cut = {.kind = CMD_RULE_ADD, .host = HOST_NONE, .u.rule = {.id = 9999, .cut = true}};
    uint32_t client = 0, count = model->state.rules.count;
    bool is_added = sim_submit(sim, &add, &client, NULL), is_cut = false;
    bitset_add(cut.u.rule.from, client);
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (!rules_cut_path(rules, count, node, (HostId)i) &&
            !rules_cut_path(rules, count, (HostId)i, node))
            continue;
        bitset_add(cut.u.rule.to, i);
        is_cut |= state_in_cluster(&model->state.hosts.items[i]) &&
                  model->hosts.items[i].island != model->hosts.items[node].island;
    }
    if (!is_added || (is_cut && !sim_submit(sim, &cut, &count, NULL)))
        report(checker, "no client can be added");
    return (HostId)client;
}

static HostId entry_of(const TraceState *state, SlotRequest request, HostId drawn)
{
    const ClientMap *map = &state->hosts.items[request.from].client_map;
    HostId entry = HOST_NONE;
    for (uint32_t i = 0; i < map->count && map->items[i].first <= request.slot; i++)
        entry = map->items[i].host;
    return entry == HOST_NONE ? drawn : entry;
}

/* Over a slow or lossy link, a reply can arrive after the timeout of a probe. */
static bool has_slow_link(const TraceState *state, HostId host)
{
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        if ((rule->latency > BLOCKED_MIN / 4 || rule->loss_ppm > 0) &&
            (bitset_has(rule->from, host) || bitset_has(rule->to, host)))
            return true;
    }
    return false;
}

static bool shows(const TraceState *state, const DiagramObject *range, RequestResult result)
{
    if (result == RESULT_SERVED && range->state == RANGE_DEGRADED)
        return state->hosts.items[range->host].slow_permille > 1000;
    if (result == RESULT_SERVED)
        return range->state == RANGE_SERVED || range->state == RANGE_AT_RISK;
    return result_is_wait(result) ? range->state == RANGE_WAITING || range->state == RANGE_PAUSED
                                  : range->state == RANGE_REFUSED;
}

static void probe_range(Checker *checker, const Diagram *still, Sim *sim, const TraceState *state,
                        const DiagramObject *range)
{
    SlotRequest request = {sender_of(still, range), range->last_slot, ACCESS_WRITE};
    if (request.from == HOST_NONE || has_slow_link(state, range->host)) return;
    HostId entry = entry_of(state, request, range->host);
    SlotRequest sent = request;
    if (state->hosts.items[request.from].status != PROCESS_NEVER)
        sent.from = add_client_beside(checker, sim, request.from);
    SlotResult real = probe_send(sim, state, sent, entry);
    checker->probes++;
    if (shows(state, range, real.result)) return;
    if (shows(state, range, service_through(state, request, entry).result) &&
        probe_becomes_true(sim, state, request, entry, real))
        return;
    report(checker, "slot %u is drawn as %s, but for %s its node %s", request.slot,
           range_word((RangeState)range->state), state->hosts.items[request.from].name,
           real.result < RESULT_COUNT ? service_predicate(real.result) : "fails");
}

void check_probes(Checker *checker, const Diagram *still, Sim *sim)
{
    SimImage *image = sim_save(sim);
    TraceState state;
    uint32_t probed = 0; /* a bit for each range state that was probed in the current bar */
    state_init(&state, NULL);
    trace_state_at(sim_trace(sim), trace_count(sim_trace(sim)), &state);
    for (uint32_t i = 1; i < still->objects.count; i++) {
        const DiagramObject *range = &still->objects.items[i];
        if (range->bounds.y != range[-1].bounds.y) probed = 0;
        if (range->kind != OBJECT_RANGE || range->state < RANGE_SERVED || range->host == HOST_NONE)
            continue;
        if (state.hosts.count > 20 && probed & 1U << range->state) continue;
        probed |= 1U << range->state;
        sim_mark_branch(sim);
        probe_range(checker, still, sim, &state, range);
        sim_load(sim, image);
    }
    state_deinit(&state);
    sim_image_destroy(image);
}
