/* request.c -- a request on its way: where it is sent, and what trouble does to it, by the habits of
 * the library (policies.def). */
#include "sim/base/assert.h"
#include "sim/client/workload_inside.h"

#include <string.h>

/* --- where to --- */

static uint16_t destination(Workload *workload, const Request *request)
{
    if (request->to != NODE_UNKNOWN) return request->to;
    if (request->anywhere) return workload_any_primary(workload);
    if (request->is_read && workload->config.reads_replicas)
        return workload_reader(workload, request->slot);
    return workload->map[request->slot];
}

/* A connection that reads from a replica must say so once. Libraries that let all nodes of a shard
 * take turns say it on each connection. */
static void say_readonly(Workload *workload, const Request *request, uint16_t to)
{
    KnownNode *node = &workload->nodes.items[to];
    PolicyReads reads = workload->policy->reads;
    if (!workload->config.reads_replicas || reads == READS_NEVER || node->is_readonly) return;
    if (workload->map[request->slot] == to && reads != READS_TURN) return;
    node->is_readonly = true;
    workload_send_words(workload, to, "READONLY", NULL, 0);
}

static void send_request(Workload *workload, uint32_t place, uint16_t to)
{
    Request *request = &workload->requests.items[place];
    SimSpan timeout = workload->config.timeout;
    request->state = REQUEST_SENT;
    request->sent_to = to;
    request->answered = false;
    request->sends++;
    say_readonly(workload, request, to);
    if (request->ask) workload_send_words(workload, to, "ASKING", NULL, 0);
    workload_send(workload, to, (Slice){text_chars(&request->bytes), request->bytes.size},
                  place + 1);
    request->due = timeout > 0 ? workload->now + timeout : 0;
    if (timeout > 0) workload_wake(workload, place, request->serial, request->due);
}

void workload_try(Workload *workload, uint32_t place)
{
    Request *request = &workload->requests.items[place];
    if (request->rounds >= workload->policy->rounds) {
        workload_fail(workload, place);
        return;
    }
    uint16_t to = destination(workload, request);
    if (request->to == NODE_UNKNOWN) request->attempts++; /* else a redirection */
    if (to != NODE_UNKNOWN) {
        send_request(workload, place, to);
        return;
    }
    text_clear(&request->error);
    text_append(&request->error, "-CLUSTERDOWN the client knows no node for slot %u\r\n",
                request->slot);
    workload_in_trouble(workload, place, TROUBLE_NOWHERE, NODE_UNKNOWN);
}

/* --- trouble --- */

void workload_fail(Workload *workload, uint32_t place)
{
    workload_request_ended(workload, place, NODE_UNKNOWN, (Slice){0});
}

/* Has it been tried as often as this library does? */
static bool is_tired(const Workload *workload, const Request *request, Trouble trouble)
{
    const Policy *policy = workload->policy;
    bool redirected = trouble == TROUBLE_MOVED || trouble == TROUBLE_ASK;
    uint32_t attempts = workload->config.attempts;
    if (policy->sends > 0 && request->sends >= policy->sends) return true;
    return !redirected && attempts > 0 && request->attempts >= attempts;
}

/* Jedis: a random part of what is left of the whole time, divided by the square of the attempts
 * left. */
static SimSpan share_of_rest(Workload *workload, const Request *request)
{
    const Policy *policy = workload->policy;
    SimTime end = workload->ops.items[request->op].begun + policy->longest_ms * SIM_MS;
    uint64_t left = policy->sends - request->sends;
    if (workload->now >= end || left == 0) return 0;
    return rng_below64(&workload->rng, (end - workload->now) / (left * left) + 1);
}

static SimSpan wait_of(Workload *workload, const Request *request, const Habit *habit)
{
    const Policy *policy = workload->policy;
    if (habit->wait_ms == 0) return 0;
    if (workload->config.pause > 0) return workload->config.pause;
    SimSpan wait = habit->wait_ms * SIM_MS, longest = policy->longest_ms * SIM_MS;
    if (policy->backoff == BACKOFF_STEADY) return wait;
    if (policy->backoff == BACKOFF_SHARE) return share_of_rest(workload, request);
    for (uint32_t i = 1; i < request->sends && wait < longest; i++) wait *= 2;
    if (policy->backoff == BACKOFF_DRAWN)
        wait = habit->wait_ms * SIM_MS + rng_below64(&workload->rng, wait);
    return wait < longest ? wait : longest;
}

/* Where it goes next. */
static void aim(Request *request, const Habit *habit, Trouble trouble, uint16_t named)
{
    request->ask = trouble == TROUBLE_ASK;
    request->anywhere = habit->next == NEXT_ANY;
    request->to = NODE_UNKNOWN;
    if (habit->next == NEXT_NAMED) request->to = named;
    if (habit->next == NEXT_SAME) request->to = request->sent_to;
    if (habit->next == NEXT_FAILS) request->rounds = UINT32_MAX;
    if (habit->next != NEXT_ANEW) return;
    request->rounds++;
    request->sends = request->attempts = request->redirects = 0;
    memset(request->troubles, 0, sizeof(request->troubles));
}

void workload_in_trouble(Workload *workload, uint32_t place, Trouble trouble, uint16_t named)
{
    Request *request = &workload->requests.items[place];
    if (request->troubles[trouble] < UINT8_MAX) request->troubles[trouble]++;
    const Habit *habit = policy_habit(workload->config.policy, trouble, request->troubles[trouble]);
    if (habit && habit->map == HABIT_ASKED && trouble != TROUBLE_CLOSED) workload_ask_map(workload);
    bool tired = is_tired(workload, request, trouble);
    if (!habit || (tired && habit->next != NEXT_FAILS)) {
        workload_fail(workload, place);
        return;
    }
    SimSpan wait = wait_of(workload, request, habit);
    bool awaits = habit->map == HABIT_AWAITED;
    aim(request, habit, trouble, named);
    if (trouble == TROUBLE_MOVED && workload->policy->moves > 1)
        awaits = ++workload->moved % workload->policy->moves == 0;
    if (wait > 0) {
        request->state = REQUEST_PAUSED;
        request->awaits = awaits;
        request->due = workload->now + wait;
        workload_wake(workload, place, request->serial, request->due);
    } else if (awaits) {
        workload_await_map(workload, place);
    } else {
        workload_try(workload, place);
    }
}

/* After the end of a connection one question is enough for all that waited on it; it is asked even
 * when nothing did. */
void workload_line_lost(Workload *workload)
{
    const Habit *habit = policy_habit(workload->config.policy, TROUBLE_CLOSED, 1);
    if (habit && habit->map == HABIT_ASKED) workload_ask_map(workload);
}

/* --- time --- */

/* No answer in time, and the connection stays: nobody wants the answer any more. */
static void forget_answer(Workload *workload, uint32_t place)
{
    KnownNode *node = &workload->nodes.items[workload->requests.items[place].sent_to];
    for (uint32_t i = 0; i < node->waiting.count; i++)
        if (node->waiting.items[i] == place + 1) node->waiting.items[i] = 0;
    workload->requests.items[place].maybe = true;
    workload_fail(workload, place);
}

void workload_request_due(Workload *workload, uint32_t place, uint32_t serial)
{
    const Request *request = &workload->requests.items[place];
    if (request->serial != serial || request->due != workload->now) return;
    if (request->state == REQUEST_PAUSED && request->awaits) {
        workload_await_map(workload, place);
    } else if (request->state == REQUEST_PAUSED) {
        workload_try(workload, place);
    } else if (request->state == REQUEST_SENT) {
        workload_count_error(workload, LAST_ERROR_CONNECTION, slice_of("request timed out"));
        workload->counts.timeouts++;
        if (workload->policy->late == LATE_KEEPS) {
            forget_answer(workload, place);
            return;
        }
        workload_hang_up(workload, request->sent_to);
        workload_line_lost(workload);
    }
}
