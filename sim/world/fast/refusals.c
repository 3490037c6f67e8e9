/* refusals.c -- This fast path computes how long refused bus connections keep a node busy (refusals.h). */
#include "sim/world/fast/refusals.h"

#include "sim/cluster/fast/redial.h"
#include "sim/world/process_internal.h"
#include "sim/world/fast/refusals_internal.h"

#define DELAY_MAX (CRON_PERIOD / 2) /* a refusal that takes longer bypasses the fast path */

/* --- the life of a list --- */

static bool may_begin(const Sim *sim, const Host *host)
{
    if (sim->hosts.count < NET_FORESEE_HOSTS || sim->config.trace_level >= 2) return false;
    if (sim->long_way || sim->light.queue || sim->samples_load || sim->watch) return false;
    SimTime until;
    return sim->published.count == 0 && (host->quiet || server_is_quiet(host->server, &until));
}

static void begin(Sim *sim, Host *host)
{
    Refusals *list = sim->idle_refusals ? sim->idle_refusals : mem_alloc(sim->mem, sizeof(*list));
    sim->idle_refusals = list->next_idle;
    *list = (Refusals){.begun = sim->now,
                       .attempts = list->attempts,
                       .marks = list->marks,
                       .waiters = list->waiters};
    list->attempts.count = list->marks.count = list->waiters.count = 0;
    host->refusals = list;
    host->is_refused = true;
    sim->refused_count++;
}

void refusals_end_list(Sim *sim, Host *host)
{
    queue_cancel(sim->queue, host->refusals->timer);
    host->refusals->next_idle = sim->idle_refusals;
    sim->idle_refusals = host->refusals;
    host->is_refused = false;
    sim->refused_count--;
}

/* Returns the free element after the last connection attempt in the list, for the caller to fill in place. */
static Attempt *next_attempt(Sim *sim, Refusals *list)
{
    array_reserve(sim->mem, &list->attempts, list->attempts.count + 1);
    return &list->attempts.items[list->attempts.count];
}

bool refusals_add(Sim *sim, HostId number, const Effect *effect)
{
    Host *host = world_host(sim, number);
    HostId to = sim->addr_places.items[effect->addr].bus;
    if (!host->is_refused && !may_begin(sim, host)) return false;
    if (effect->ref & PEER_HANDSHAKE || to == HOST_NONE) return false;
    if (sim->needs_routes && host->ports.is_tls != world_host(sim, to)->ports.is_tls) return false;
    /* If this tick has queued a ping to the peer, the ping needs a real link, so the fast path cannot be used. */
    bool is_parked = redial_is_parked(host->node, effect->ref);
    if (!is_parked && host->node->peers[effect->ref].ping_sent_ms == process_clock(host, sim->now))
        return false;
    Attempt first, *attempt = &first;
    if (host->is_refused) attempt = next_attempt(sim, host->refusals);
    if (!net_foresee_refusal(sim->net, number, to, sim->now, &attempt->net)) return false;
    if (attempt->net.due - sim->now > DELAY_MAX) {
        node_link_opened(host->node, effect->ref,
                         effects_open_foreseen(sim, number, &attempt->net, NULL));
        return true;
    }
    attempt->link = LINK_NONE;
    attempt->peer = effect->ref;
    if (!host->is_refused) {
        begin(sim, host);
        *next_attempt(sim, host->refusals) = *attempt;
    }
    Refusals *list = host->refusals;
    Mark mark = mark_at(list, attempt->net.due, list->attempts.count++);
    if (mark > list->last) list->last = mark;
    if (!is_parked) node_link_opened(host->node, effect->ref, redial_placeholder(effect->ref));
    array_push(sim->mem, &list->marks, mark);
    return true;
}

/* --- booking --- */

static Mark first_from(const Refusals *list, Mark from)
{
    Mark first = MARK_END;
    for (uint32_t i = 0; i < list->marks.count; i++) {
        Mark mark = list->marks.items[i];
        if (mark >= from && mark < first) first = mark;
    }
    return first;
}

/* Adds the CPU time for handling the refused connections that arrive before `limit` to the host's busy time. It also
 * advances the count of events by those that a simulation without the fast path would run. */
static void book_until(Sim *sim, Host *host, Mark limit)
{
    Refusals *list = host->refusals;
    while (list->booked < limit && list->booked <= list->last) {
        Mark busy = mark_at(list, host->busy_until, 0), to = busy < limit ? busy : limit;
        uint32_t count = to > list->booked ? count_before(list, to) - list->booked_count : 0;
        if (host->busy_until != list->run_end) list->run_length = 0;
        sim->event_count += 2 * (uint64_t)count;
        if (count == 0) {
            Mark next = first_from(list, list->booked);
            if (next >= limit) return;
            host->busy_until = time_at(list, next);
            list->run_length = 0;
            sim->event_count++;
            to = next + 1;
            count = 1;
        }
        list->booked = to;
        list->booked_count += count;
        list->run_length += count;
        list->run_end = host->busy_until += count * list->cost;
    }
}

static void apply_until(Sim *sim, Host *host, Mark limit)
{
    Refusals *list = host->refusals;
    if (limit <= list->applied) return;
    NodeEnv env = process_env_with(sim, host, &host->facts);
    for (uint32_t i = 0; i < list->marks.count; i++) {
        if (list->marks.items[i] - list->applied < limit - list->applied)
            redial_on_refusal(host->node, list->attempts.items[i].peer, &env);
    }
    list->applied = limit;
}

static void book(Sim *sim, Host *host, Mark arrived)
{
    bool is_empty = host->inbox_head == host->inbox.count;
    book_until(sim, host, is_empty ? arrived : mark_of_waiter(host, host->inbox_head));
}

void refusals_advance_to(Sim *sim, Host *host, Mark arrived)
{
    Refusals *list = host->refusals;
    book(sim, host, arrived);
    if (host->busy_until > sim->now) return;
    apply_until(sim, host, list->booked);
    if (list->applied > list->last) refusals_end_list(sim, host);
}

void refusals_advance(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    refusals_advance_to(sim, host, mark_at(host->refusals, sim->now, 0));
}

void refusals_on_happening(Sim *sim, const NetHappening *happening)
{
    Host *host = world_host(sim, happening->host);
    Refusals *list = host->refusals;
    Mark arrived = mark_at(list, sim->now, 0);
    if (sim->link_use.items[happening->link >> 1] == LINK_CLIENT) {
        refusals_expand(sim, happening->host);
        return;
    }
    for (uint32_t i = 0; arrived <= list->last && i < list->marks.count; i++) {
        const NetAttempt *attempt = &list->attempts.items[i].net;
        if (list->marks.items[i] == mark_at(list, sim->now, i) &&
            net_refusal_precedes(sim->net, attempt, happening))
            arrived = list->marks.items[i] + 1;
    }
    refusals_advance_to(sim, host, arrived);
    bool waits = host->inbox_head < host->inbox.count || host->busy_until > sim->now;
    if (host->is_refused && waits) array_push(sim->mem, &list->waiters, arrived);
}

bool refusals_come_first(const Host *host)
{
    return count_before(host->refusals, mark_of_waiter(host, host->inbox_head)) >
           host->refusals->booked_count;
}

void refusals_post_wake(Sim *sim, Event wake)
{
    world_host(sim, (HostId)wake.a)->refusals->wake = queue_arm(sim->queue, wake);
}

void refusals_on_event(Sim *sim, const Event *event)
{
    sim->event_count--; /* do not count this timer, which only the fast path has */
    refusals_advance(sim, (HostId)event->a);
}
