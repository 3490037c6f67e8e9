/* request.c -- a request on its way: where it is sent, and what trouble does to it, by the habits of
 * the library (policies.def). */
#include "sim/base/assert.h"
#include "sim/client/workload_internal.h"

#include <string.h>

/* --- where to --- */

/* Whether the map has the primary of request->unlisted for the slot, and no replica. */
static bool lacks_replica(const Workload *workload, const Request *request)
{
    uint16_t primary = workload->map[request->slot], shard = workload->shard[request->slot];
    if (request->unlisted.replica.port == 0 || request->sends > 0 || request->rounds > 0 ||
        primary == NODE_UNKNOWN || workload->policy->reads == READS_NEVER)
        return false;
    NodeAddress address = workload_address(workload, primary);
    return address.port == request->unlisted.primary.port &&
           address.ip == request->unlisted.primary.ip &&
           (shard == NO_SHARD || workload->shards.items[shard].count < 2);
}

static uint16_t destination(Workload *workload, const Request *request)
{
    if (request->to != NODE_UNKNOWN) return request->to;
    workload_check_map_age(workload);
    bool to_replica = request->is_read && workload->config.reads_replicas;
    if (to_replica && lacks_replica(workload, request))
        return workload_know(workload, request->unlisted.replica);
    if (request->anywhere)
        return workload_any_node(workload, to_replica ? ANY_REPLICA : ANY_PRIMARY);
    return to_replica ? workload_reader(workload, request->slot) : workload->map[request->slot];
}

/* A connection that reads from a replica must say so once. */
static void say_readonly(Workload *workload, const Request *request, uint16_t to)
{
    KnownNode *node = &workload->nodes.items[to];
    const Policy *policy = workload->policy;
    if (!workload->config.reads_replicas || policy->reads == READS_NEVER || node->is_readonly)
        return;
    if (workload->map[request->slot] == to && !policy->is_all_readonly) return;
    node->is_readonly = true;
    workload_send_words(workload, to, "READONLY", NULL, 0);
}

void workload_transmit(Workload *workload, uint32_t place)
{
    Request *request = &workload->requests.items[place];
    uint16_t to = request->sent_to;
    request->state = REQUEST_SENT;
    workload_note_attempt(workload, place, ATTEMPT_SENT, (Slice){0});
    say_readonly(workload, request, to);
    if (request->ask) workload_send_words(workload, to, "ASKING", NULL, 0);
    workload_send(workload, to, (Slice){text_chars(&request->bytes), request->bytes.size},
                  place + 1);
}

static void count_timeout(Workload *workload)
{
    workload_count_error(workload, LAST_ERROR_CONNECTION, slice_of("request timed out"));
    workload->counts.timeouts++;
}

/* 0: none. */
static SimTime deadline_of_send(const Workload *workload, const Request *request)
{
    SimSpan timeout = workload->config.timeout;
    if (timeout == 0) return 0;
    bool is_total = workload->policy->late == LATE_KEEPS;
    return (is_total ? workload->ops.items[request->op].begun : workload->now) + timeout;
}

static void send_request(Workload *workload, uint32_t place, uint16_t to)
{
    Request *request = &workload->requests.items[place];
    SimTime due = deadline_of_send(workload, request);
    uint32_t serial = request->serial;
    request->sent_to = to;
    request->answered = request->is_detached = false;
    request->sends++;
    request->due = due;
    if (due > 0 && due <= workload->now) {
        count_timeout(workload);
        workload_fail(workload, place);
        return;
    }
    if (workload->nodes.items[to].is_offline) workload_send_offline(workload, place);
    else workload_transmit(workload, place);
    if (due > 0) workload_wake(workload, place, serial, due);
}

void workload_try(Workload *workload, uint32_t place)
{
    Request *request = &workload->requests.items[place];
    if (request->rounds >= workload->policy->rounds) {
        workload_fail(workload, place);
        return;
    }
    uint16_t to = destination(workload, request);
    if (!request->is_redirected) request->attempts++;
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

/* A scenario may ask for more attempts than the library makes by default. 0: no limit. */
static uint32_t sends_max(const Workload *workload)
{
    uint32_t sends = workload->policy->sends, attempts = workload->config.attempts;
    return sends > 0 && attempts > sends ? attempts : sends;
}

/* BACKOFF_SHARE: no attempt starts later. */
static SimTime retry_deadline(const Workload *workload, const Request *request)
{
    return workload->ops.items[request->op].begun + workload->config.timeout * sends_max(workload);
}

/* Has it been tried as often as this library does? */
static bool is_tired(const Workload *workload, const Request *request, Trouble trouble)
{
    bool redirected = trouble == TROUBLE_MOVED || trouble == TROUBLE_ASK;
    uint32_t attempts = workload->config.attempts, sends = sends_max(workload);
    if (sends > 0 && request->sends >= sends) return true;
    if (workload->policy->backoff == BACKOFF_SHARE &&
        workload->now > retry_deadline(workload, request))
        return true;
    return !redirected && attempts > 0 && request->attempts >= attempts;
}

/* Jedis: a random part of what is left of the whole time, divided by the square of the attempts
 * left. */
static SimSpan share_of_rest(Workload *workload, const Request *request)
{
    SimTime end = retry_deadline(workload, request);
    uint64_t left = sends_max(workload) - request->sends;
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
    wait += rng_below64(&workload->rng, wait << (request->sends < 20 ? request->sends : 20));
    return wait < longest ? wait : longest;
}

/* NEXT_TWICE. A replica that is loading gets no second attempt. */
static HabitNext same_or_mapped(Workload *workload, const Request *request, Trouble trouble)
{
    bool is_loading = trouble == TROUBLE_BUSY && workload->config.reads_replicas;
    if (request->sends == 1 && !is_loading) return NEXT_SAME;
    workload->nodes.items[request->sent_to].avoided_until =
        workload->now + workload->policy->avoid_ms * SIM_MS;
    return NEXT_MAPPED;
}

/* Where it goes next. */
static void aim(Request *request, HabitNext next, Trouble trouble, uint16_t named)
{
    request->is_redirected = trouble == TROUBLE_MOVED || trouble == TROUBLE_ASK;
    request->dials = 0;
    if (next == NEXT_UNCHANGED) return;
    request->ask = trouble == TROUBLE_ASK;
    request->anywhere = next == NEXT_ANY;
    request->to = NODE_UNKNOWN;
    if (next == NEXT_NAMED) request->to = named;
    if (next == NEXT_SAME) request->to = request->sent_to;
    if (next == NEXT_FAILS) request->rounds = UINT32_MAX;
    if (next != NEXT_ANEW) return;
    request->rounds++;
    request->sends = request->attempts = request->redirects = 0;
    memset(request->troubles, 0, sizeof(request->troubles));
}

static void resume(Workload *workload, uint32_t place, HabitMap map)
{
    if (map == HABIT_AWAITED || (map == HABIT_LOADED && !workload_is_refreshing(workload)))
        workload_await_map(workload, place);
    else workload_try(workload, place);
}

void workload_pause_request(Workload *workload, uint32_t place, SimSpan wait, HabitMap map)
{
    Request *request = &workload->requests.items[place];
    request->state = REQUEST_PAUSED;
    request->map = (uint8_t)map;
    request->due = workload->now + wait;
    workload_wake(workload, place, request->serial, request->due);
}

/* A real library sends its first commands when it has a map. */
static bool needs_first_map(const Workload *workload, const Request *request, Trouble trouble)
{
    return trouble == TROUBLE_NOWHERE && request->troubles[trouble] == 1 &&
           workload->counts.refreshes == 0 && workload->config.policy != POLICY_PLAIN;
}

void workload_in_trouble(Workload *workload, uint32_t place, Trouble trouble, uint16_t named)
{
    const Policy *policy = workload->policy;
    Request *request = &workload->requests.items[place];
    if (request->troubles[trouble] < UINT8_MAX) request->troubles[trouble]++;
    if (needs_first_map(workload, request, trouble)) {
        request->is_redirected = true;
        workload_await_map(workload, place);
        return;
    }
    const Habit *habit = policy_habit(workload->config.policy, trouble, request->troubles[trouble]);
    if (habit && habit->map == HABIT_ASKED && trouble != TROUBLE_CLOSED) workload_ask_map(workload);
    bool tired = is_tired(workload, request, trouble);
    if (!habit || (tired && habit->next != NEXT_FAILS)) {
        workload_fail(workload, place);
        return;
    }
    SimSpan wait = wait_of(workload, request, habit);
    HabitMap map = habit->map;
    HabitNext next = habit->next;
    if (next == NEXT_TWICE) next = same_or_mapped(workload, request, trouble);
    aim(request, next, trouble, named);
    if (policy->counts_consecutive && (request->is_redirected || map == HABIT_LOADED))
        request->troubles[TROUBLE_CLOSED] = 0;
    if (trouble == TROUBLE_MOVED && policy->moves > 0 && ++workload->moved % policy->moves == 0)
        map = HABIT_AWAITED;
    if (wait > 0) workload_pause_request(workload, place, wait, map);
    else resume(workload, place, map);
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
    for (uint32_t i = node->waiting.count; i-- > 0;) {
        if (node->waiting.items[i] != place + 1) continue;
        node->waiting.items[i] = 0;
        break;
    }
    workload->requests.items[place].unanswered++;
    workload_fail(workload, place);
}

static void time_out(Workload *workload, uint32_t place)
{
    const Request *request = &workload->requests.items[place];
    count_timeout(workload);
    workload_note_attempt(workload, place, ATTEMPT_TIMED_OUT, (Slice){0});
    if (request->state == REQUEST_QUEUED) {
        workload_fail(workload, place);
    } else if (request->is_detached) {
        workload_request_lost(workload, place, !request->is_dialing);
    } else if (workload->policy->late == LATE_KEEPS) {
        forget_answer(workload, place);
    } else {
        workload_hang_up(workload, request->sent_to);
        workload_line_lost(workload);
    }
}

void workload_request_due(Workload *workload, uint32_t place, uint32_t serial)
{
    const Request *request = &workload->requests.items[place];
    if (request->serial != serial || request->due != workload->now) return;
    if (request->state == REQUEST_PAUSED) resume(workload, place, (HabitMap)request->map);
    else if (request->state == REQUEST_SENT || request->state == REQUEST_QUEUED)
        time_out(workload, place);
}
