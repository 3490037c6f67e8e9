/* reconnect.c -- what a library does when it has no connection to a node (protocol.md §12.2).
 *
 *   RECONNECT_ON_DEMAND  The next command opens one. If that fails, the command gets the error.
 *   RECONNECT_QUEUES     Lettuce (ConnectionWatchdog): a node whose established connection ends is *offline*. The
 *                        library reconnects in the background, and the commands for that node wait in a queue, even if
 *                        a new map gives their slots to another node.
 *   RECONNECT_REDIALS    go-redis (ConnPool): each attempt of a command dials several times. After many attempts have
 *                        failed, the node is offline: attempts fail at once, until a background probe connects. */
#include "sim/client/workload_internal.h"

#include <string.h>

/* Lettuce rounds the time of each reconnect up to a multiple of this, the resolution of Netty's timer. */
#define QUEUES_TICK          (100 * SIM_MS)
#define QUEUES_DELAY_MAX     (30 * SIM_SEC)
#define QUEUES_REFRESH_AFTER 5 /* from this reconnect on, Lettuce also refreshes its slot map */

#define REDIALS_PER_ATTEMPT 5
#define REDIALS_PAUSE       (100 * SIM_MS)
#define REDIALS_POOL_SIZE   20 /* failures until go-redis stops using a node: 5 per core, 4 cores */
#define REDIALS_PROBE_PAUSE SIM_SEC

static void set_due(Workload *workload, uint16_t node, SimTime due)
{
    workload->nodes.items[node].due = due;
    workload_wake(workload, PLACE_NODE, node, due);
}

/* --- the queue --- */

static bool is_queued(const Workload *workload, Queued queued)
{
    const Request *request = &workload->requests.items[queued.place];
    return request->serial == queued.serial && request->state == REQUEST_QUEUED;
}

static void enqueue(Workload *workload, uint32_t place)
{
    Request *request = &workload->requests.items[place];
    request->state = REQUEST_QUEUED;
    workload_note_attempt(workload, place, ATTEMPT_SENT, (Slice){0});
    array_push(workload->mem, &workload->nodes.items[request->sent_to].queued,
               ((Queued){place, request->serial}));
}

/* Empties the queue of requests that wait for a reconnect to `node`, and calls `step` for each; it may requeue them. */
static void drain_queue(Workload *workload, uint16_t node, void (*step)(Workload *, uint32_t))
{
    KnownNode last = workload->nodes.items[node];
    memset(&workload->nodes.items[node].queued, 0, sizeof(last.queued));
    for (uint32_t i = 0; i < last.queued.count; i++) {
        if (is_queued(workload, last.queued.items[i])) step(workload, last.queued.items[i].place);
    }
    array_deinit(workload->mem, &last.queued);
}

/* After a failed reconnect, queues waiting request number `place` again, or fails it if it has no attempts left. */
static void count_attempt(Workload *workload, uint32_t place)
{
    uint32_t most = workload->config.attempts;
    if (most > 0 && workload->requests.items[place].attempts++ >= most)
        workload_fail(workload, place);
    else enqueue(workload, place);
}

/* --- nodes --- */

static SimTime next_reconnect(const Workload *workload, const KnownNode *node)
{
    if (workload->policy->reconnect == RECONNECT_REDIALS)
        return workload->now + REDIALS_PROBE_PAUSE;
    if (workload->config.pause > 0) return workload->now + workload->config.pause;
    SimSpan delay = SIM_MS << (node->failures < 20 ? node->failures : 20);
    if (delay > QUEUES_DELAY_MAX) delay = QUEUES_DELAY_MAX;
    return ((workload->now + delay) / QUEUES_TICK + 1) * QUEUES_TICK;
}

/* Starts the timeout for connecting to a node. A library with a connection pool relies on the command's own timeout
 * instead, unless it is reconnecting in the background. */
void workload_on_opening(Workload *workload, uint16_t node)
{
    const Policy *policy = workload->policy;
    bool is_covered = policy->late == LATE_POOLED && !workload->nodes.items[node].is_offline;
    workload->nodes.items[node].due = 0;
    if (policy->connect_ms > 0 && !is_covered)
        set_due(workload, node, workload->now + policy->connect_ms * SIM_MS);
}

void workload_on_connected(Workload *workload, uint16_t node)
{
    KnownNode *known = &workload->nodes.items[node];
    known->is_up = true;
    known->is_offline = false;
    known->failures = 0;
    known->due = 0;
    if (known->queued.count == 0) return;
    drain_queue(workload, node, workload_transmit);
    workload_flush(workload);
}

void workload_on_disconnected(Workload *workload, uint16_t node, bool was_up)
{
    KnownNode *known = &workload->nodes.items[node];
    bool queues = workload->policy->reconnect == RECONNECT_QUEUES && !known->is_refresher;
    known->due = 0;
    if (queues && was_up) known->is_offline = true;
    if (!known->is_offline) return;
    set_due(workload, node, next_reconnect(workload, known));
    if (queues) drain_queue(workload, node, count_attempt);
}

void workload_node_due(Workload *workload, uint16_t node)
{
    KnownNode *known = &workload->nodes.items[node];
    if (known->due != workload->now) return;
    known->due = 0;
    if (known->is_open) {
        workload_give_up_connecting(workload, node);
    } else if (workload->policy->reconnect == RECONNECT_QUEUES) {
        bool refreshes = ++known->failures >= QUEUES_REFRESH_AFTER;
        workload_open(workload, node);
        if (refreshes) workload_ask_map(workload);
    } else if (known->is_listed) {
        workload_open(workload, node);
    } else { /* go-redis discards the connection pool of a node that has left the slot map */
        known->is_offline = false;
        known->failures = 0;
    }
}

/* --- requests --- */

void workload_send_offline(Workload *workload, uint32_t place)
{
    if (workload->policy->reconnect == RECONNECT_QUEUES) {
        enqueue(workload, place);
        return;
    }
    workload_count_error(workload, LAST_ERROR_CONNECTION, slice_of("connection refused"));
    workload->counts.refused++;
    workload_note_attempt(workload, place, ATTEMPT_SENT, (Slice){0});
    workload_note_attempt(workload, place, ATTEMPT_REFUSED, (Slice){0});
    workload_in_trouble(workload, place, TROUBLE_CLOSED, NODE_UNKNOWN);
}

/* After a failed connect, schedules another for request number `place`, as go-redis does. False if it must give up. */
static bool redial(Workload *workload, uint32_t place)
{
    Request *request = &workload->requests.items[place];
    KnownNode *node = &workload->nodes.items[request->sent_to];
    if (++request->dials < REDIALS_PER_ATTEMPT) {
        request->to = request->sent_to;
        request->is_redirected = true;
        request->sends--;
        workload_pause_request(workload, place, REDIALS_PAUSE, HABIT_KEPT);
        return true;
    }
    if (node->is_up || node->is_offline || ++node->failures < REDIALS_POOL_SIZE) return false;
    node->is_offline = true;
    if (!node->is_open) workload_open(workload, request->sent_to);
    return false;
}

void workload_request_lost(Workload *workload, uint32_t place, bool was_up)
{
    PolicyReconnect reconnect = workload->policy->reconnect;
    if (reconnect == RECONNECT_QUEUES && was_up) enqueue(workload, place);
    else if (reconnect != RECONNECT_REDIALS || was_up || !redial(workload, place))
        workload_in_trouble(workload, place, TROUBLE_CLOSED, NODE_UNKNOWN);
}
