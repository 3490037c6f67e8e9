/* workload.c -- the operations of a workload: begun, ended, counted (workload.h). */
#include "sim/client/workload.h"

#include "sim/base/assert.h"
#include "sim/client/workload_internal.h"

#include <inttypes.h>
#include <string.h>

WorkloadConfig workload_config_default(void)
{
    return (WorkloadConfig){.rate = 100,
                            .loops = 1,
                            .sets = 1,
                            .refresh = true,
                            .timeout = SIM_SEC,
                            .pause = 100 * SIM_MS,
                            .attempts = 5};
}

void workload_wake(Workload *workload, uint32_t place, uint32_t serial, SimTime time)
{
    WorkloadEffect effect = {.kind = WORKLOAD_WAKE, .time = time};
    effect.token = (uint64_t)place << 32 | serial;
    array_push(workload->mem, &workload->effects.items, effect);
}

/* --- how an operation ends --- */

static void begin_batch(Workload *workload, uint32_t batch);

/* In a closed loop the next ones begin: at once, or after trouble when it is over a little. */
static void end_op(Workload *workload, uint32_t number)
{
    const Op *op = &workload->ops.items[number];
    WorkloadCounts *counts = &workload->counts;
    uint32_t batch = op->batch;
    bool failed = op->failed, is_read = op->kind == OP_GET || op->kind == OP_MGET;
    idpool_give(&workload->op_ids, number, workload->mem);
    if (op->kind == OP_CALL) return;
    if (op->is_messenger) {
        WorkloadEffect effect = {.kind = WORKLOAD_ARRIVED, .token = op->token, .met = op->met};
        if (failed) effect.light = op->maybe ? LIGHT_UNKNOWN : LIGHT_FAILED;
        array_push(workload->mem, &workload->effects.items, effect);
        return;
    }
    workload_count_end(workload, op->begun);
    if (failed) counts->failed++;
    else workload_count_well(workload, is_read, workload->now - op->begun);
    if (workload->config.rate > 0 || --workload->batches.items[batch] > 0) return;
    SimSpan rest = workload_pause(workload);
    if (workload_weight(workload) > 1) {
        WorkloadEffect effect = {.kind = WORKLOAD_NEXT, .token = batch, .time = workload->now};
        if (failed) effect.time += rest;
        array_push(workload->mem, &workload->effects.items, effect);
        return;
    }
    if (failed) workload_wake(workload, PLACE_AGAIN, batch, workload->now + rest);
    else begin_batch(workload, batch);
}

static void reply_to_call(Workload *workload, const Request *request, uint16_t by, Slice reply)
{
    WorkloadEffect effect = {.kind = WORKLOAD_REPLIED, .node = by};
    effect.token = workload->ops.items[request->op].token;
    if (request->unanswered + (by != NODE_UNKNOWN) > 1) effect.end = WRITE_REPEATED;
    if (by == NODE_UNKNOWN && request->error.size > 0) { /* the last word of a node */
        reply = (Slice){text_chars(&request->error), request->error.size};
        effect.node = request->sent_to;
    }
    workload_put_text(workload, effect, reply);
}

/* `by` is the node that gave the result; NODE_UNKNOWN: it has failed. */
void workload_request_ended(Workload *workload, uint32_t place, uint16_t by, Slice reply)
{
    Request *request = &workload->requests.items[place];
    uint32_t number = request->op;
    Op *op = &workload->ops.items[number];
    bool failed = by == NODE_UNKNOWN;
    if (op->kind == OP_CALL) reply_to_call(workload, request, by, reply);
    else if (!op->is_messenger) workload_note_end(workload, request, by, reply);
    op->maybe = op->maybe || (request->unanswered > 0 && !request->is_read);
    op->failed = op->failed || failed;
    request->state = REQUEST_FREE;
    idpool_give(&workload->request_ids, place, workload->mem);
    if (--op->requests == 0) end_op(workload, number);
}

/* --- how one begins --- */

uint32_t workload_new_request(Workload *workload, uint32_t op, uint16_t slot)
{
    uint32_t place = idpool_take(&workload->request_ids);
    array_reserve(workload->mem, &workload->requests, place + 1);
    if (place >= workload->requests.count) {
        workload->requests.count = place + 1;
        workload->requests.items[place] =
            (Request){.bytes = {.mem = workload->mem}, .error = {.mem = workload->mem}};
    }
    Request *request = &workload->requests.items[place];
    Text bytes = request->bytes, error = request->error; /* their room is used again */
    text_clear(&bytes);
    text_clear(&error);
    *request = (Request){.state = REQUEST_PAUSED,
                         .serial = ++workload->serials,
                         .op = op,
                         .slot = slot,
                         .to = NODE_UNKNOWN,
                         .bytes = bytes,
                         .error = error};
    workload->ops.items[op].requests++;
    return place;
}

static uint32_t new_op(Workload *workload, Op op)
{
    uint32_t number = idpool_take(&workload->op_ids);
    array_reserve(workload->mem, &workload->ops, number + 1);
    if (number >= workload->ops.count) workload->ops.count = number + 1;
    op.begun = workload->now;
    workload->ops.items[number] = op;
    return number;
}

static OpKind draw_kind(Workload *workload)
{
    const WorkloadConfig *config = &workload->config;
    const uint32_t weights[] = {config->sets, config->gets, config->msets, config->mgets,
                                config->dels};
    uint32_t sum = 0, kind = 0;
    for (uint32_t i = 0; i < ARRAY_LENGTH(weights); i++) sum += weights[i];
    uint32_t drawn = rng_below(&workload->rng, sum);
    while (drawn >= weights[kind]) drawn -= weights[kind++];
    return (OpKind)kind;
}

/* It was stopped, has reached its limit, or never begins anything by itself. */
bool workload_is_over(const Workload *workload)
{
    uint64_t limit = workload->config.limit;
    bool idles = workload->config.rate == 0 && workload->config.loops == 0;
    return !workload->running || idles || (limit > 0 && workload->counts.begun >= limit);
}

/* The next operation, if there is to be one. */
static bool begin(Workload *workload, uint32_t batch)
{
    const WorkloadConfig *config = &workload->config;
    if (workload_is_over(workload) || workload->under_way >= WORKLOAD_OPS_MAX) return false;
    Op op = {.kind = draw_kind(workload), .batch = batch, .read_end = READ_NOTHING};
    op.key = keys_draw(workload);
    op.value = (uint64_t)workload->number << 40 | ++workload->counts.begun;
    workload_count_begin(workload);
    uint32_t number = new_op(workload, op);
    if (config->rate == 0) workload->batches.items[batch]++;
    uint32_t places[WORKLOAD_SEVERAL], count = workload_say(workload, number, places);
    for (uint32_t i = 0; i < count; i++) workload_try(workload, places[i]);
    if (count > 0) return true;
    workload->ops.items[number].failed = true; /* the library does not even send it */
    workload_note_refusal(workload, &workload->ops.items[number]);
    end_op(workload, number);
    return true;
}

/* Operations that begin together. */
static void begin_batch(Workload *workload, uint32_t batch)
{
    uint32_t most = workload->config.pipeline > 1 ? workload->config.pipeline : 1;
    for (uint32_t i = 0; i < most && begin(workload, batch); i++) continue;
}

void workload_begin(Workload *workload, uint32_t loop, SimTime now)
{
    workload->now = now;
    begin(workload, loop);
    workload_flush(workload);
}

void workload_send_messenger(Workload *workload, const LightRequest *light, uint64_t token,
                             SimTime now)
{
    uint32_t places[WORKLOAD_SEVERAL];
    workload->now = now;
    Op op = {.kind = light->is_read ? OP_GET : OP_SET,
             .key = light->key,
             .value = (uint64_t)workload->number << 40 | workload->counts.begun,
             .token = token,
             .is_messenger = true};
    uint32_t number = new_op(workload, op), count = workload_say(workload, number, places);
    for (uint32_t i = 0; i < count; i++) workload_try(workload, places[i]);
    workload_flush(workload);
}

static void call(Workload *workload, Slice request, uint16_t slot, bool is_read, ShardPair pair,
                 uint64_t token, SimTime now)
{
    workload->now = now;
    uint32_t number = new_op(workload, (Op){.kind = OP_CALL, .token = token});
    uint32_t place = workload_new_request(workload, number, slot);
    workload->requests.items[place].is_read = is_read;
    workload->requests.items[place].unlisted = pair;
    text_append_bytes(&workload->requests.items[place].bytes, request.chars, request.size);
    if (workload->map[slot] == NODE_UNKNOWN) workload_await_map(workload, place);
    else workload_try(workload, place);
    workload_flush(workload);
}

void workload_call(Workload *workload, Slice request, uint16_t slot, bool is_read, uint64_t token,
                   SimTime now)
{
    call(workload, request, slot, is_read, (ShardPair){{0, 0}, {0, 0}}, token, now);
}

void workload_call_read(Workload *workload, Slice request, uint16_t slot, ShardPair pair,
                        uint64_t token, SimTime now)
{
    call(workload, request, slot, true, pair, token, now);
}

/* --- time --- */

static SimSpan interval(const Workload *workload)
{
    uint32_t together = workload->config.pipeline > 1 ? workload->config.pipeline : 1;
    return SIM_SEC * together / workload->config.rate;
}

void workload_on_wake(Workload *workload, uint64_t token, SimTime now)
{
    uint32_t place = (uint32_t)(token >> 32), serial = (uint32_t)token;
    workload->now = now;
    if (place == PLACE_MAP) {
        workload_map_is_late(workload);
    } else if (place == PLACE_TIMER) {
        workload_wake(workload, PLACE_TIMER, 0, now + workload->config.refresh_every);
        workload_renew_map(workload);
    } else if (place == PLACE_DEFERRED) {
        workload->question.is_deferred = false;
        workload_ask_map(workload);
    } else if (place == PLACE_NODE) {
        workload_node_due(workload, (uint16_t)serial);
    } else if (place == PLACE_DROP) {
        workload_drop_unlisted(workload, (uint16_t)serial);
    } else if (place == PLACE_AGAIN) {
        if (workload->batches.items[serial] == 0) begin_batch(workload, serial);
    } else if (place == PLACE_NEXT) {
        if (!workload->running || serial != workload->starts) return;
        workload_wake(workload, PLACE_NEXT, serial, now + interval(workload));
        begin_batch(workload, 0);
    } else {
        workload_request_due(workload, place, serial);
    }
    workload_flush(workload);
}

/* --- life --- */

void workload_go(Workload *workload, bool go, SimTime now)
{
    workload->now = now;
    if (workload->running == go) return;
    workload->running = go;
    if (!go) return;
    workload->starts++;
    if (workload->config.rate > 0) {
        SimSpan phase = rng_below64(&workload->rng, interval(workload));
        if (workload_weight(workload) > 1) {
            WorkloadEffect effect = {.kind = WORKLOAD_STREAM, .token = workload->starts};
            effect.time = now + phase;
            array_push(workload->mem, &workload->effects.items, effect);
            return;
        }
        workload_wake(workload, PLACE_NEXT, workload->starts, now + phase);
        return;
    }
    for (uint32_t i = 0; i < workload->batches.count; i++) {
        WorkloadEffect effect = {.kind = WORKLOAD_NEXT, .token = i, .time = now};
        if (workload->batches.items[i] > 0) continue;
        if (workload_weight(workload) > 1)
            array_push(workload->mem, &workload->effects.items, effect);
        else begin_batch(workload, i);
    }
    workload_flush(workload);
}

/* Several keys would need several places in several queues, and what leaves together shares one. */
static bool check_weight(const WorkloadConfig *config, Error *err)
{
    if (config->weight <= 1) return true;
    if (config->weight > WORKLOAD_WEIGHT_MAX)
        return error_set(err, "the weight of a client is at most %d, not %u", WORKLOAD_WEIGHT_MAX,
                         config->weight);
    if (config->msets + config->mgets + config->dels > 0)
        return error_set(err, "a client with a weight sends SET and GET only; remove mset, mget "
                              "and del from its mix");
    return config->pipeline <= 1 ||
           error_set(err,
                     "a client with a weight cannot use a pipeline; remove one of the two options");
}

static bool check_several(const WorkloadConfig *config, Error *err)
{
    if (config->msets + config->mgets + config->dels > 0 &&
        (config->several < 1 || config->several > WORKLOAD_SEVERAL)) {
        return error_set(err, "an MGET, MSET or DEL of a workload has 1 to %d keys",
                         WORKLOAD_SEVERAL);
    }
    if (config->pipeline > WORKLOAD_PIPELINE)
        return error_set(err, "a pipeline has at most %d operations", WORKLOAD_PIPELINE);
    if (config->value_most > WORKLOAD_VALUE_MAX || config->value_least > WORKLOAD_VALUE_MAX)
        return error_set(err, "a value of a workload has at most %u bytes", WORKLOAD_VALUE_MAX);
    return true;
}

/* 0 is the library's own time, or none. */
static bool check_times(const WorkloadConfig *config, Error *err)
{
    const SimSpan times[] = {config->timeout, config->pause, config->refresh_every};
    for (uint32_t i = 0; i < ARRAY_LENGTH(times); i++) {
        if (times[i] > 0 && times[i] < SIM_MS)
            return error_set(err, "the durations of a workload must be at least 1 ms");
    }
    return true;
}

bool workload_check(const WorkloadConfig *config, Slice keys, Error *err)
{
    KeyPattern pattern = {0};
    const uint32_t weights[] = {config->sets, config->gets, config->msets, config->mgets,
                                config->dels};
    uint64_t sum = 0;
    uint32_t more = config->weight > 10 ? 10 : config->weight > 1 ? config->weight : 1;
    if (config->rate > WORKLOAD_RATE_MAX * more || config->loops > WORKLOAD_LOOPS_MAX * more) {
        return error_set(
            err,
            "a workload has at most %u operations per second, or 1 to %u concurrent operations",
            WORKLOAD_RATE_MAX * more, WORKLOAD_LOOPS_MAX * more);
    }
    if (!check_weight(config, err)) return false;
    for (uint32_t i = 0; i < ARRAY_LENGTH(weights); i++) {
        sum += weights[i];
        if (weights[i] > 1000000) sum = UINT32_MAX;
    }
    if (sum == 0 || sum >= UINT32_MAX) {
        return error_set(err, "the weights of a workload's commands are 0 to 1000000, not all 0");
    }
    if (config->policy >= POLICY_COUNT)
        return error_set(err, "client library %d is unknown", (int)config->policy);
    if (!check_times(config, err) || !check_several(config, err)) return false;
    if (!keys_read(keys, &pattern, err)) return false;
    uint64_t count = pattern.high - pattern.low + 1;
    if (config->hot_keys > count) {
        return error_set(err, "%u hot keys are too many: keys \"%.*s\" are only %" PRIu64,
                         config->hot_keys, (int)keys.size, keys.chars, count);
    }
    if (config->hot_ppm > 1000000) return error_set(err, "the share of hot keys is 0 to 1");
    return true;
}

/* How long the library waits and how often it tries, where the configuration does not say. */
static void fill_in(WorkloadConfig *config)
{
    const Policy *policy = policy_of(config->policy);
    if (config->timeout == 0) config->timeout = policy->timeout_ms * SIM_MS;
    if (config->attempts == 0) config->attempts = policy->attempts;
}

Workload *workload_create(const WorkloadConfig *config, Slice keys, uint32_t number, Rng rng,
                          const NodeAddress *known, uint32_t known_count, SimTime now, Mem *mem)
{
    Error err;
    Workload *workload = mem_alloc(mem, sizeof(*workload));
    *workload = (Workload){.mem = mem,
                           .now = now,
                           .effects = {.texts = {.mem = mem}},
                           .config = *config,
                           .policy = policy_of(config->policy),
                           .number = number,
                           .rng = rng,
                           .question = {.node = NODE_UNKNOWN},
                           .scratch = {.mem = mem}};
    fill_in(&workload->config);
    bool read = keys_read(keys, &workload->keys, &err);
    SIM_ASSERT(read && known_count > 0); /* workload_check has seen it */
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        workload->map[slot] = NODE_UNKNOWN;
        workload->shard[slot] = NO_SHARD;
    }
    for (uint32_t i = 0; i < known_count; i++) workload_know(workload, known[i]);
    workload->seed_count = workload->nodes.count;
    for (uint32_t i = 0; config->rate == 0 && i < config->loops; i++)
        array_push(mem, &workload->batches, 0);
    workload_light_init(workload);
    workload_begin_map(workload);
    workload_go(workload, true, now);
    return workload;
}

void workload_reseed(Workload *workload, Rng rng)
{
    workload->rng = rng;
}

WorkloadEffects *workload_effects(Workload *workload)
{
    return &workload->effects;
}

const WorkloadCounts *workload_counts(const Workload *workload)
{
    return &workload->counts;
}

uint32_t workload_under_way(const Workload *workload)
{
    return workload->under_way;
}

uint32_t workload_loops(const Workload *workload)
{
    return workload_is_over(workload) || workload->config.rate > 0 ? 0 : workload->config.loops;
}

bool workload_rests(const Workload *workload)
{
    return workload_is_over(workload) && workload->under_way == 0;
}
