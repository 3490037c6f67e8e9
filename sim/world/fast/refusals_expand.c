/* refusals_expand.c -- This file opens the connections to crashed nodes that the fast path had skipped (refusals.h). */
#include "sim/world/fast/refusals.h"

#include "sim/cluster/link.h"
#include "sim/cluster/fast/redial.h"
#include "sim/world/process_internal.h"
#include "sim/world/fast/refusals_internal.h"

#include <stdlib.h>

static int compare_marks(const void *a, const void *b)
{
    return (*(const Mark *)a > *(const Mark *)b) - (*(const Mark *)a < *(const Mark *)b);
}

/* Refunds CPU time charged in advance for refused connections not yet being handled. Returns how many stay charged. */
static uint32_t unbook(Sim *sim, Host *host)
{
    Refusals *list = host->refusals;
    uint32_t booked = list->booked_count;
    if (host->busy_until != list->run_end || host->busy_until <= sim->now) return booked;
    SIM_ASSERT(list->cost > 0); /* handling a refusal takes CPU time, or none was charged */
    uint32_t later = (uint32_t)((host->busy_until - sim->now - 1) / list->cost);
    if (later > list->run_length) later = list->run_length;
    host->busy_until -= later * list->cost;
    sim->event_count -= later;
    if (later > 0 && queue_cancel(sim->queue, list->wake)) host->wake_at = 0;
    return booked - later;
}

static void open_attempt(Sim *sim, HostId number, uint32_t index, NetHappening *refusal)
{
    Host *host = world_host(sim, number);
    Attempt *attempt = &host->refusals->attempts.items[index];
    attempt->link = effects_open_foreseen(sim, number, &attempt->net, refusal);
    link_replace(host->node, attempt->peer, attempt->link);
}

/* Inserts into the host's inbox, in order of arrival, the connection refusals that the fast path had skipped: from
 * number `next` on, those that precede `arrived`. Returns the number of the first one that is left. */
static uint32_t fill_inbox(Sim *sim, HostId number, uint32_t next, Mark arrived)
{
    Host *host = world_host(sim, number);
    const Refusals *list = host->refusals;
    ARRAY_OF(NetHappening) merged = {0};
    for (uint32_t i = host->inbox_head; i <= host->inbox.count; i++) {
        Mark limit = i < host->inbox.count ? mark_of_waiter(host, i) : arrived;
        for (; next < list->marks.count && list->marks.items[next] < limit; next++) {
            NetHappening refusal;
            open_attempt(sim, number, index_at(list->marks.items[next]), &refusal);
            array_push(sim->mem, &merged, refusal);
            sim->event_count += list->marks.items[next] >= list->booked;
        }
        if (i < host->inbox.count) array_push(sim->mem, &merged, host->inbox.items[i]);
    }
    host->inbox.count = host->inbox_head;
    for (uint32_t i = 0; i < merged.count; i++) array_push(sim->mem, &host->inbox, merged.items[i]);
    array_deinit(sim->mem, &merged);
    return next;
}

/* Opens the connections to crashed nodes that the fast path had skipped; those refused before `time` enter the host's
 * inbox. It charges no CPU time, because it can be called in a turn, whose end is not yet known. */
static void expand(Sim *sim, HostId number, SimTime time)
{
    Host *host = world_host(sim, number);
    Refusals *list = host->refusals;
    uint32_t done = unbook(sim, host);
    qsort(list->marks.items, list->marks.count, sizeof(Mark), compare_marks);
    NodeEnv env = process_env_with(sim, host, &host->facts);
    for (uint32_t i = count_before(list, list->applied); i < done; i++)
        redial_on_refusal(host->node, list->attempts.items[index_at(list->marks.items[i])].peer,
                          &env);
    uint32_t next = fill_inbox(sim, number, done, mark_at(list, time, 0));
    for (; next < list->marks.count; next++)
        open_attempt(sim, number, index_at(list->marks.items[next]), NULL);
    refusals_end_list(sim, host);
}

LinkId refusals_link(Sim *sim, HostId number, LinkId placeholder)
{
    Host *host = world_host(sim, number);
    if (host->is_refused) expand(sim, number, sim->now);
    const Refusals *list = host->refusals;
    for (uint32_t i = 0; i < list->attempts.count; i++) {
        const Attempt *attempt = &list->attempts.items[i];
        if (redial_placeholder(attempt->peer) == placeholder) return attempt->link;
    }
    assert_fail("a placeholder has its attempt", __FILE__, __LINE__);
}

void refusals_end_turn(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    Refusals *list = host->refusals;
    bool has_work = host->cron_due || host->turns_again || node_is_restless(host->node);
    list->cost = machine_turn(host, sim->config.turn) * host->slow_permille / 1000;
    if (!host->quiet || has_work || list->cost == 0) {
        expand(sim, number, sim->now);
    } else if (list->timer == TIMER_NONE) { /* fire when the last refusal should be handled */
        SimTime last = time_at(list, list->last), busy = host->busy_until;
        SimTime over = (last > busy ? last : busy) + list->marks.count * list->cost;
        list->timer =
            queue_arm(sim->queue, (Event){.time = over, .kind = EVENT_REFUSALS, .a = number});
    }
}

void refusals_expand(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    refusals_advance_to(sim, host, mark_at(host->refusals, sim->now + 1, 0));
    if (!host->is_refused) return;
    expand(sim, number, sim->now + 1);
    process_post_wake(sim, number);
}

void refusals_expand_all(Sim *sim)
{
    for (uint32_t i = 0; sim->refused_count > 0; i++) {
        if (sim->hosts.items[i].is_refused) refusals_expand(sim, (HostId)i);
    }
}
