/* lag.c -- see lag.h. */
#include "sim/trace/lag.h"

#include "sim/base/array.h"
#include "sim/trace/record.h"

#define STEPS_MAX 4096u

typedef struct Step { /* what was written up to `offset`, the oldest of it at `time` */
    uint64_t offset;
    SimTime time;
} Step;

typedef struct LagHost {
    HostId primary; /* that it follows; HOST_NONE */
    bool has_copy;  /* it has been in sync with it */
    SimTime synced; /* when it was so last */
    uint64_t offset;
    SimSpan longest;      /* until something came, since it was asked last */
    ARRAY_OF(Step) steps; /* its own writes */
} LagHost;

struct Lags {
    Mem *mem;
    ARRAY_OF(LagHost) hosts;
    ARRAY_OF(HostId) born; /* by NodeId: where it runs */
};

Lags *lags_create(Mem *mem)
{
    Lags *lags = mem_alloc(mem, sizeof(*lags));
    lags->mem = mem;
    return lags;
}

void lags_destroy(Lags *lags)
{
    if (!lags) return;
    for (uint32_t i = 0; i < lags->hosts.count; i++)
        array_deinit(lags->mem, &lags->hosts.items[i].steps);
    array_deinit(lags->mem, &lags->hosts);
    array_deinit(lags->mem, &lags->born);
    mem_free(lags->mem, lags, sizeof(*lags));
}

static LagHost *host_at(Lags *lags, HostId host)
{
    while (lags->hosts.count <= host)
        array_push(lags->mem, &lags->hosts, ((LagHost){.primary = HOST_NONE}));
    return &lags->hosts.items[host];
}

/* --- what is written --- */

/* Every second step takes the place of the one before it, too, from its time on. */
static void thin(LagHost *host)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i + 1 < host->steps.count; i += 2) {
        host->steps.items[kept++] =
            (Step){host->steps.items[i + 1].offset, host->steps.items[i].time};
    }
    host->steps.count = kept;
}

static void write_up_to(LagHost *host, uint64_t offset, SimTime time, Mem *mem)
{
    if (offset < host->offset) array_clear(&host->steps); /* it begins anew */
    if (host->steps.count >= STEPS_MAX) thin(host);
    array_push(mem, &host->steps, ((Step){offset, time}));
}

/* --- what is lacking --- */

static SimSpan lag_of(const Lags *lags, const LagHost *host, SimTime now)
{
    if (!host->has_copy || host->primary >= lags->hosts.count) return 0;
    const LagHost *primary = &lags->hosts.items[host->primary];
    const Step *steps = primary->steps.items;
    uint32_t count = primary->steps.count, at; /* the first step that it has not */
    bool is_close = count > 1 && steps[count - 2].offset <= host->offset; /* nearly always */
    array_search(at, is_close ? count - 1 : 0, count, steps[at].offset <= host->offset);
    return at < count ? now - steps[at].time : 0;
}

HostId lags_next(Lags *lags, HostId host, SimTime now, SimSpan *lag)
{
    for (uint32_t i = host; i < lags->hosts.count; i++) {
        LagHost *at = &lags->hosts.items[i];
        *lag = lag_of(lags, at, now);
        if (at->longest > *lag) *lag = at->longest;
        at->longest = 0;
        if (*lag > 0) return (HostId)i;
    }
    return HOST_NONE;
}

/* --- records --- */

static void follow(Lags *lags, const TraceRecord *record)
{
    LagHost *host = host_at(lags, record->host);
    NodeId node = record->u.SELF_REPL.primary;
    HostId primary = node < lags->born.count ? lags->born.items[node] : HOST_NONE;
    if (primary != host->primary) {
        host->has_copy = false;
        array_clear(&host->steps);
    }
    host->primary = primary;
    if (record->u.SELF_REPL.link != REPL_CONNECTED) return;
    host->has_copy = true;
    host->synced = record->time; /* its offset follows in the same moment */
}

static void take_offset(Lags *lags, const TraceRecord *record)
{
    LagHost *host = host_at(lags, record->host);
    uint64_t offset = record->u.SELF_OFFSET.offset;
    SimSpan lag = 0;
    if (host->primary == HOST_NONE) write_up_to(host, offset, record->time, lags->mem);
    else if (host->synced != record->time) lag = lag_of(lags, host, record->time);
    if (lag > host->longest) host->longest = lag;
    host->offset = offset;
}

void lags_take(Lags *lags, const TraceRecord *record)
{
    if (record->type == TRACE_NODE_DEFINED) {
        while (lags->born.count <= record->u.NODE_DEFINED.node)
            array_push(lags->mem, &lags->born, HOST_NONE);
        lags->born.items[record->u.NODE_DEFINED.node] = record->host;
    } else if (record->type == TRACE_NODE_ADOPTED) {
        NodeId node = record->u.NODE_ADOPTED.node;
        if (node < lags->born.count) lags->born.items[node] = record->host;
    } else if (record->type == TRACE_PROCESS_EXITED) {
        LagHost *host = host_at(lags, record->host);
        host->primary = HOST_NONE;
        host->has_copy = false;
        array_clear(&host->steps);
    } else if (record->type == TRACE_SELF_REPL) {
        follow(lags, record);
    } else if (record->type == TRACE_SELF_OFFSET) {
        take_offset(lags, record);
    }
}
