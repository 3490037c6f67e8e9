/* service.c -- who took writes for a slot, from the beginning of a run to its end: owners that come and go, and the
 * time in which there was none. */
#include "sim/base/bitset.h"
#include "viz/model/internal.h"

/* Who takes writes now; with two of them the first one stands for both. */
typedef struct Takers {
    ARRAY_OF(HostId) hosts;
} Takers;

static void set_taker(Takers *takers, HostId host, bool takes)
{
    uint32_t at = 0;
    while (at < takers->hosts.count && takers->hosts.items[at] != host) at++;
    bool did = at < takers->hosts.count;
    if (takes && !did) array_push(NULL, &takers->hosts, host);
    if (!takes && did) array_remove(&takers->hosts, at);
}

/* Two changes at one moment are one. */
static void turn_to(ServiceSpans *spans, HostId host, SimTime time)
{
    ServiceSpan *last = spans->count ? &spans->items[spans->count - 1] : NULL;
    if (last && last->host == host) return;
    if (last && last->from == time) {
        last->host = host;
        if (spans->count > 1 && last[-1].host == host) spans->count--;
        return;
    }
    if (last) last->to = time;
    array_push(NULL, spans, ((ServiceSpan){time, time, host}));
}

void model_service(const Model *model, uint16_t slot, SimTime until, ServiceSpans *spans)
{
    History *history = &model->cache->history;
    const Marks *claims = &history->marks[MARK_CLAIM];
    Takers takers = {0};
    array_clear(spans);
    history_extend(history, trace_last_at(model->trace, until));
    for (uint32_t i = 0; i < claims->count && claims->items[i].time <= until; i++) {
        const Mark *mark = &claims->items[i];
        set_taker(&takers, mark->host, bitpool_has(history->accepted, (uint32_t)mark->value, slot));
        HostId host = takers.hosts.count > 0 ? takers.hosts.items[0] : HOST_NONE;
        if (spans->count > 0 || host != HOST_NONE) turn_to(spans, host, mark->time);
    }
    if (spans->count > 0) spans->items[spans->count - 1].to = until;
    array_deinit(NULL, &takers.hosts);
}
