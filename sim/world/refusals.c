/* refusals.c -- see refusals.h.
 *
 * A refusal is *booked* when its turn is part of Host.busy_until, and *applied* when the node has lost the link.
 * Refusals are booked in the order of arrival, so a Mark says which of them are. */
#include "sim/world/refusals.h"

#include "sim/cluster/link.h"
#include "sim/cluster/redial.h"
#include "sim/world/process_inside.h"

#include <stdlib.h>

/* A place in the order of arrival: the time since the tick, then the place in the list. */
typedef uint64_t Mark;
#define MARK_INDEX_BITS 16
#define MARK_END        UINT64_MAX
#define DELAY_MAX       (CRON_PERIOD / 2) /* a slower refusal gets a real connection */

typedef struct Attempt {
    NetAttempt net;
    LinkId link; /* after the expansion */
    NodeId peer;
} Attempt;

/* The attempts of one tick. Idle lists are shared by all hosts. */
typedef struct Refusals {
    SimTime begun;
    SimSpan cost; /* of one turn */
    ARRAY_OF(Attempt) attempts;
    ARRAY_OF(Mark) marks; /* of the attempts */
    ARRAY_OF(Mark)
    waiters; /* for the last entries of the inbox: the refusals before this mark came earlier */
    Mark booked, applied; /* the refusals before these marks are */
    uint32_t booked_count;
    Mark last;           /* the highest of `marks` */
    SimTime run_end;     /* Host.busy_until after the last booking */
    uint32_t run_length; /* refusals that end then, without a gap between their turns */
    TimerId timer, wake; /* EVENT_REFUSALS; the last EVENT_WAKE */
    struct Refusals *next_idle;
} Refusals;

static Mark mark_at(const Refusals *list, SimTime time, uint32_t index)
{
    return ((time - list->begun) << MARK_INDEX_BITS) + index;
}

static SimTime time_at(const Refusals *list, Mark mark)
{
    return list->begun + (mark >> MARK_INDEX_BITS);
}

static uint32_t index_at(Mark mark)
{
    return (uint32_t)(mark & ((1u << MARK_INDEX_BITS) - 1));
}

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

/* Host.refusals stays readable until another list begins. */
static void end(Sim *sim, Host *host)
{
    queue_cancel(sim->queue, host->refusals->timer);
    host->refusals->next_idle = sim->idle_refusals;
    sim->idle_refusals = host->refusals;
    host->is_refused = false;
    sim->refused_count--;
}

/* Attempts are written in place: a struct that was just written in parts is slow to copy. */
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
    /* A ping of this tick will be queued on the link. */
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

static uint32_t count_before(const Refusals *list, Mark limit)
{
    uint32_t count = 0;
    if (limit > list->last) return list->marks.count;
    for (uint32_t i = 0; i < list->marks.count; i++) count += list->marks.items[i] < limit;
    return count;
}

static Mark first_from(const Refusals *list, Mark from)
{
    Mark first = MARK_END;
    for (uint32_t i = 0; i < list->marks.count; i++) {
        Mark mark = list->marks.items[i];
        if (mark >= from && mark < first) first = mark;
    }
    return first;
}

/* Each refusal is an event. One that finds the process busy waits for a second event, an EVENT_WAKE. */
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

/* The refusals before this mark came before entry `index` of the inbox. */
static Mark mark_of_waiter(const Host *host, uint32_t index)
{
    const Refusals *list = host->refusals;
    uint32_t from_end = host->inbox.count - index;
    return from_end > list->waiters.count ? 0 : list->waiters.items[list->waiters.count - from_end];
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

static void advance(Sim *sim, Host *host, Mark arrived)
{
    Refusals *list = host->refusals;
    book(sim, host, arrived);
    if (host->busy_until > sim->now) return;
    apply_until(sim, host, list->booked);
    if (list->applied > list->last) end(sim, host);
}

void refusals_advance(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    advance(sim, host, mark_at(host->refusals, sim->now, 0));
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
    advance(sim, host, arrived);
    bool waits = host->inbox_head < host->inbox.count || host->busy_until > sim->now;
    if (host->is_refused && waits) array_push(sim->mem, &list->waiters, arrived);
}

void refusals_post_wake(Sim *sim, Event wake)
{
    world_host(sim, (HostId)wake.a)->refusals->wake = queue_arm(sim->queue, wake);
}

void refusals_on_event(Sim *sim, const Event *event)
{
    sim->event_count--; /* the long way has no such event */
    refusals_advance(sim, (HostId)event->a);
}

/* --- expansion --- */

static int compare_marks(const void *a, const void *b)
{
    return (*(const Mark *)a > *(const Mark *)b) - (*(const Mark *)a < *(const Mark *)b);
}

/* Takes back the booked turns that have not begun. Returns how many of the sorted marks have had their turn. */
static uint32_t unbook(Sim *sim, Host *host)
{
    Refusals *list = host->refusals;
    uint32_t booked = list->booked_count;
    if (host->busy_until != list->run_end || host->busy_until <= sim->now) return booked;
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

/* The refusals of the sorted marks from `next` on that have arrived take their places among the other inputs. Returns
 * the first that has not arrived. */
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

/* The refusals before `time` have arrived. Nothing is booked: during a turn, Host.busy_until is not yet its end. */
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
    end(sim, host);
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
    } else if (list->timer == TIMER_NONE) { /* when all are over, unless other inputs delay them */
        SimTime last = time_at(list, list->last), busy = host->busy_until;
        SimTime over = (last > busy ? last : busy) + list->marks.count * list->cost;
        list->timer =
            queue_arm(sim->queue, (Event){.time = over, .kind = EVENT_REFUSALS, .a = number});
    }
}

void refusals_expand(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    advance(sim, host, mark_at(host->refusals, sim->now + 1, 0));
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
