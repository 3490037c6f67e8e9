/* refresh.c -- when a workload requests the slot map, and from which nodes (protocol.md §12.2). One refresh runs at
 * a time. map.c reads the reply. */
#include "sim/client/workload_internal.h"

#include <string.h>

/* --- the order of the nodes --- */

static void shuffle_from(Workload *workload, uint32_t first)
{
    uint16_t *order = workload->question.order.items;
    for (uint32_t i = workload->question.order.count; i > first + 1; i--) {
        uint32_t other = first + rng_below(&workload->rng, i - first);
        uint16_t node = order[i - 1];
        order[i - 1] = order[other];
        order[other] = node;
    }
}

static void add_once(Workload *workload, bool *is_added, uint32_t node)
{
    if (is_added[node] || workload->nodes.items[node].is_refresher) return;
    is_added[node] = true;
    array_push(workload->mem, &workload->question.order, (uint16_t)node);
}

/* Lists the nodes to ask for a slot map: those of the last map, in its order, then those learned from MOVED replies. */
static void add_mapped(Workload *workload, bool *is_added)
{
    for (uint32_t i = 0; i < workload->members.count; i++) {
        uint16_t node = workload->members.items[i];
        if (!workload->nodes.items[node].is_offline) add_once(workload, is_added, node);
    }
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        const KnownNode *node = &workload->nodes.items[i];
        if (node->is_primary && !node->is_offline) add_once(workload, is_added, i);
    }
}

/* Orders the nodes to ask for the slot map. `redirector` is the node whose redirection led to this, or NODE_UNKNOWN. */
static void choose_order(Workload *workload, uint16_t redirector)
{
    PolicyAsks asks = workload->policy->asks;
    const Question *question = &workload->question;
    uint32_t count = workload->nodes.count;
    bool *is_added = mem_alloc(workload->mem, count * sizeof(bool));
    if (asks == ASKS_SEEDS) {
        if (redirector != NODE_UNKNOWN) add_once(workload, is_added, redirector);
        for (uint32_t i = 0; i < workload->seed_count; i++) add_once(workload, is_added, i);
    }
    uint32_t first = question->order.count;
    add_mapped(workload, is_added);
    if (asks != ASKS_FIRST) shuffle_from(workload, first);
    first = question->order.count;
    if (asks == ASKS_ANY || first == 0) {
        for (uint32_t i = 0; i < count; i++) add_once(workload, is_added, i);
        if (asks == ASKS_ANY) shuffle_from(workload, first);
    }
    mem_free(workload->mem, is_added, count * sizeof(bool));
}

/* --- one refresh --- */

bool workload_is_refreshing(const Workload *workload)
{
    return workload->question.node != NODE_UNKNOWN || workload->question.handshakes > 0;
}

/* Starts the timeout of a request for the slot map. The command timeout applies, or Policy.map_timeout_ms if there is
 * none. If the user has set a command timeout for a library that has none by default, the shorter one applies. */
static void set_timeout(Workload *workload)
{
    const Policy *policy = workload->policy;
    SimSpan timeout = workload->config.timeout, own = policy->map_timeout_ms * SIM_MS;
    if (timeout == 0 || (policy->timeout_ms == 0 && own > 0 && own < timeout)) timeout = own;
    workload->question.due = timeout > 0 ? workload->now + timeout : 0;
    if (timeout > 0) workload_wake(workload, PLACE_MAP, 0, workload->question.due);
}

/* Ends a refresh of the slot map, successful or not, and resumes the requests that waited for it. */
static void finish(Workload *workload)
{
    uint32_t count = workload->awaiting.count;
    uint32_t *places = workload->awaiting.items;
    uint32_t capacity = workload->awaiting.capacity;
    memset(&workload->awaiting, 0, sizeof(workload->awaiting));
    for (uint32_t i = 0; i < count; i++) workload_try(workload, places[i]);
    mem_free(workload->mem, places, capacity * sizeof(*places));
}

static void ask_next(Workload *workload)
{
    Question *question = &workload->question;
    if (question->tried == question->order.count) {
        finish(workload);
        return;
    }
    uint16_t node = question->order.items[question->tried++];
    bool is_own = workload->policy->own_connection;
    question->node = is_own ? workload_refresher_of(workload, node) : node;
    workload_send_words(workload, question->node, "CLUSTER", "SLOTS", WAITS_FOR_MAP);
    set_timeout(workload);
}

static void connect_to_all(Workload *workload)
{
    for (uint32_t i = 0, count = workload->nodes.count; i < count; i++) {
        if (workload->nodes.items[i].is_refresher) continue;
        uint16_t refresher = workload_refresher_of(workload, (uint16_t)i);
        workload_send_words(workload, refresher, "PING", NULL, WAITS_FOR_HANDSHAKE);
        workload->question.handshakes++;
    }
    set_timeout(workload);
}

/* Asks all reachable nodes for the topology, as Lettuce does, which keeps one reply. Simplified: a random node gets
 * CLUSTER SLOTS, and the others get CLUSTER NODES, whose replies are ignored. */
static void ask_all(Workload *workload)
{
    const Question *question = &workload->question;
    shuffle_from(workload, 0);
    for (uint32_t i = 1; i < question->order.count; i++)
        workload_send_words(workload, question->order.items[i], "CLUSTER", "NODES", WAITS_FOR_VIEW);
    ask_next(workload);
}

static void start(Workload *workload, uint16_t redirector)
{
    Question *question = &workload->question;
    PolicyAsks asks = workload->policy->asks;
    question->asked_at = workload->now > 0 ? workload->now : 1;
    question->tried = 0;
    array_clear(&question->order);
    if (asks == ASKS_ALL) {
        connect_to_all(workload);
        return;
    }
    if (asks == ASKS_IN_TURN) {
        uint16_t node = workload_next_in_turn(workload);
        array_push(workload->mem, &question->order, node);
        question->triggered_at = question->asked_at;
    } else {
        choose_order(workload, redirector);
    }
    ask_next(workload);
}

/* --- what starts a refresh --- */

void workload_ask_map(Workload *workload)
{
    Question *question = &workload->question;
    const Policy *policy = workload->policy;
    SimSpan apart = policy->apart_ms * SIM_MS;
    if (apart > 0 && workload->config.pause > 0) apart = workload->config.pause;
    if (workload_is_refreshing(workload) || policy->map == MAP_NONE) return;
    if (!workload->config.refresh) return;
    SimTime earliest = question->triggered_at > 0 ? question->triggered_at + apart : 0;
    if (workload->now >= earliest) {
        question->triggered_at = workload->now;
        start(workload, NODE_UNKNOWN);
    } else if (policy->defers && !question->is_deferred) {
        question->is_deferred = true;
        workload_wake(workload, PLACE_DEFERRED, 0, earliest);
    }
}

void workload_renew_map(Workload *workload)
{
    if (workload_is_refreshing(workload) || workload->policy->map == MAP_NONE) return;
    start(workload, NODE_UNKNOWN);
}

void workload_check_map_age(Workload *workload)
{
    SimSpan age_max = workload->policy->max_age_ms * SIM_MS;
    if (age_max > 0 && workload->now > workload->question.loaded_at + age_max)
        workload_ask_map(workload);
}

void workload_begin_map(Workload *workload)
{
    SimSpan every = workload->config.refresh_every;
    if (every > 0) workload_wake(workload, PLACE_TIMER, 0, workload->now + every);
    if (workload->policy->map == MAP_NONE) workload_stay(workload, 0, 0);
    else start(workload, NODE_UNKNOWN);
}

void workload_await_map(Workload *workload, uint32_t place)
{
    Request *request = &workload->requests.items[place];
    bool is_refreshing = workload_is_refreshing(workload);
    if (!is_refreshing && !workload->config.refresh && workload->question.asked_at > 0) {
        workload_try(workload, place);
        return;
    }
    request->state = REQUEST_AWAITS;
    array_push(workload->mem, &workload->awaiting, place);
    if (is_refreshing) return;
    start(workload, request->is_redirected && request->answered ? request->sent_to : NODE_UNKNOWN);
}

/* --- replies --- */

static bool covers_all_slots(const RespValues *values)
{
    int64_t slots = 0;
    for (uint32_t i = 0, at = 1; i < values->items[0].count; i++, at = values->items[at].next) {
        const RespValue *range = &values->items[at];
        if (range->kind == RESP_ARRAY && range->count >= 3)
            slots += range[2].integer - range[1].integer + 1;
    }
    return slots == SLOT_COUNT;
}

static bool is_unlisted(const KnownNode *node)
{
    return node->is_open && !node->is_refresher && !node->is_listed && !node->is_primary;
}

void workload_drop_unlisted(Workload *workload, uint16_t node)
{
    if (is_unlisted(&workload->nodes.items[node])) workload_hang_up(workload, node);
}

static void accept_map(Workload *workload, uint16_t from, const RespValues *values)
{
    SimSpan drop = workload->policy->drop_ms * SIM_MS;
    workload_read_map(workload, from, values);
    workload->question.loaded_at = workload->now;
    for (uint32_t i = 0; drop > 0 && i < workload->nodes.count; i++) {
        if (is_unlisted(&workload->nodes.items[i]))
            workload_wake(workload, PLACE_DROP, i, workload->now + drop);
    }
}

static void on_map(Workload *workload, uint16_t from, const RespValues *values)
{
    workload->question.node = NODE_UNKNOWN;
    if (values && workload->nodes.items[from].is_refresher) workload_hang_up(workload, from);
    if (!values || values->items[0].kind != RESP_ARRAY ||
        (workload->policy->needs_all_slots && !covers_all_slots(values))) {
        ask_next(workload);
        return;
    }
    if (values->items[0].count > 0) accept_map(workload, from, values);
    finish(workload);
}

static void on_handshake(Workload *workload, uint16_t from, const RespValues *values)
{
    Question *question = &workload->question;
    if (values) array_push(workload->mem, &question->order, from);
    if (--question->handshakes == 0) ask_all(workload);
}

void workload_on_refresh_reply(Workload *workload, uint16_t from, uint32_t waits,
                               const RespValues *values)
{
    if (waits == WAITS_FOR_MAP) on_map(workload, from, values);
    else if (waits == WAITS_FOR_HANDSHAKE) on_handshake(workload, from, values);
    else if (values && workload->nodes.items[from].waiting.count == 0)
        workload_hang_up(workload, from);
}

static void time_out(Workload *workload, uint16_t node)
{
    workload->counts.timeouts++;
    workload->counts.errors++;
    workload_hang_up(workload, node);
    workload_line_lost(workload);
}

void workload_map_is_late(Workload *workload)
{
    const Question *question = &workload->question;
    if (workload->now != question->due) return;
    if (question->node != NODE_UNKNOWN) {
        time_out(workload, question->node);
        return;
    }
    /* Time out all unfinished connects. Stop once that starts the request for the slot map, with a new deadline. */
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        const KnownNode *node = &workload->nodes.items[i];
        if (question->handshakes == 0 || workload->now != question->due) return;
        if (node->is_refresher && node->waiting.count > 0) time_out(workload, (uint16_t)i);
    }
}
