/* lane_slot.c -- one slot that moves, on the timeline: its owner and its marks, its keys on both sides,
 * when clients are sent on for it, and whom everybody holds for the owner. */
#include "viz/model/lanes.h"

#include <stdio.h>

/* The news that opened the slot for its present migration. It may have migrated before. */
static uint32_t news_from(const LaneWork *work, uint32_t end)
{
    const LaneMoving *moving = &work->options->moving;
    uint32_t first = end;
    for (uint32_t i = end; i-- > 0 && work->history->slot_news.items[i].time >= moving->since;) {
        const SlotNews *news = &work->history->slot_news.items[i];
        if (news->slot != moving->slot) continue;
        if (news->kind == NEWS_OWNED && first < end) break;
        if (news->kind == NEWS_IMPORTS || news->kind == NEWS_MIGRATES) first = i;
    }
    return first;
}

/* Adds a bar for each earlier owner of the slot; returns since when the source has owned it. */
static SimTime add_earlier_owners(LaneWork *work, Lane *lane, uint32_t first, uint32_t end)
{
    const LaneMoving *moving = &work->options->moving;
    SimTime opened = first < end ? work->history->slot_news.items[first].time : moving->since;
    SimTime since = opened;
    ServiceSpans spans = {0};
    model_service(work->model, moving->slot, opened, &spans);
    while (spans.count > 0) {
        const ServiceSpan *last = &spans.items[spans.count - 1];
        if (last->host != moving->source && last->host != HOST_NONE) break;
        if (last->host == moving->source) since = last->from;
        spans.count--;
    }
    for (uint32_t i = 0; i < spans.count; i++) {
        const ServiceSpan *owner = &spans.items[i];
        if (owner->host == HOST_NONE) continue;
        LaneSpan *span =
            lane_bar(work, lane, owner->from, owner->to, "%s", lane_host(work, owner->host));
        if (span) span->shard = model_shard_of(work->model, owner->host);
    }
    array_deinit(NULL, &spans);
    return since;
}

uint64_t lanes_slot_key(const LaneWork *work)
{
    const LaneMoving *moving = &work->options->moving;
    if (!moving->is_shown) return 0;
    uint64_t slot = (uint64_t)moving->slot << 1 | moving->hides_owner;
    return ((uint64_t)array_until(&work->history->slot_news, work->seq) + 1) << 16 | slot;
}

/* --- owner and marks --- */

typedef struct SlotMarks { /* at one moment */
    bool imports, migrates, is_owned;
} SlotMarks;

static void add_state(LaneWork *work, Lane *lane, SlotMarks marks, SimTime from, SimTime to)
{
    const LaneMoving *moving = &work->options->moving;
    bool is_open = !marks.is_owned && (marks.imports || marks.migrates);
    HostId owner = marks.is_owned ? moving->target : moving->source;
    const char *words = !is_open          ? lane_host(work, owner)
                        : !marks.migrates ? "importing"
                        : !marks.imports  ? "migrating"
                                          : "importing, migrating";
    if (from == to) return;
    LaneSpan *span = lane_bar(work, lane, from, to, "%s", words);
    if (!span) return;
    span->shard = model_shard_of(work->model, owner);
    span->toward = is_open ? model_shard_of(work->model, moving->target) : SHARD_NONE;
    span->texture = !is_open ? LANE_PLAIN : marks.migrates ? LANE_STRIPES : LANE_DOTS;
}

static void add_states(LaneWork *work, uint32_t first, uint32_t end)
{
    const LaneMoving *moving = &work->options->moving;
    Lane *lane = lane_add(work, "Slot %u", moving->slot);
    SlotMarks marks = {0};
    SimTime since = add_earlier_owners(work, lane, first, end);
    for (uint32_t i = first; i < end; i++) {
        const SlotNews *news = &work->history->slot_news.items[i];
        SlotMarks now = marks;
        if (news->slot != moving->slot) continue;
        if (news->kind == NEWS_IMPORTS) now.imports = true, now.is_owned = false;
        if (news->kind == NEWS_IMPORTS_NOT) now.imports = false;
        if (news->kind == NEWS_MIGRATES) now.migrates = true;
        if (news->kind == NEWS_MIGRATES_NOT) now.migrates = false;
        if (news->kind == NEWS_OWNED) now.is_owned = true;
        bool is_same = now.imports == marks.imports && now.migrates == marks.migrates &&
                       now.is_owned == marks.is_owned;
        if (is_same || (marks.is_owned && now.is_owned)) {
            marks = now;
            continue;
        }
        add_state(work, lane, marks, since, news->time);
        since = news->time;
        marks = now;
    }
    add_state(work, lane, marks, since, SIM_TIME_NEVER);
}

/* --- whom they hold for the owner --- */

typedef struct Spread {   /* of the news that the target is the owner */
    SimTime owned, known; /* SIM_TIME_NEVER: not yet */
    uint32_t clients;     /* that look for the slot there */
    HostId client;        /* the last of them */
} Spread;

static Spread read_spread(const LaneWork *work, uint32_t first, uint32_t end)
{
    Spread spread = {.owned = SIM_TIME_NEVER, .known = SIM_TIME_NEVER, .client = HOST_NONE};
    for (uint32_t i = first; i < end; i++) {
        const SlotNews *news = &work->history->slot_news.items[i];
        if (news->slot != work->options->moving.slot) continue;
        if (news->kind == NEWS_OWNED) spread.owned = news->time;
        if (news->kind == NEWS_KNOWN) spread.known = news->time;
        if (news->kind != NEWS_LEARNT) continue;
        spread.clients += news->host != spread.client;
        spread.client = news->host;
    }
    return spread;
}

static void add_beliefs(LaneWork *work, uint32_t first, uint32_t end)
{
    const LaneMoving *moving = &work->options->moving;
    const char *target = lane_host(work, moving->target);
    Spread spread = read_spread(work, first, end);
    Lane *lane = lane_add(work, "Believed owner");
    lane_set_short_label(lane, "Owner");
    char clients[32] = "";
    SimTime since = add_earlier_owners(work, lane, first, end);
    LaneSpan *span =
        lane_bar(work, lane, since, spread.owned, "%s", lane_host(work, moving->source));
    if (span) span->shard = model_shard_of(work->model, moving->source);
    if (spread.owned == SIM_TIME_NEVER) return;
    if (spread.owned < spread.known) {
        span = lane_bar(work, lane, spread.owned, spread.known, "%s, propagating", target);
        if (span) {
            span->shard = model_shard_of(work->model, moving->source);
            span->toward = model_shard_of(work->model, moving->target);
            span->texture = LANE_STRIPES;
        }
    }
    if (spread.known == SIM_TIME_NEVER) return;
    if (spread.clients == 1)
        snprintf(clients, sizeof(clients), " and %s", lane_host(work, spread.client));
    else if (spread.clients > 1)
        snprintf(clients, sizeof(clients), " and %u clients", spread.clients);
    span = lane_bar(work, lane, spread.known, SIM_TIME_NEVER, "%s, known to all nodes%s", target,
                    clients);
    if (span) span->shard = model_shard_of(work->model, moving->target);
}

/* --- keys and clients --- */

static void add_keys(LaneWork *work)
{
    const LaneMoving *moving = &work->options->moving;
    const char *source = lane_host(work, moving->source), *target = lane_host(work, moving->target);
    Lane *lane = lane_add(work, "Keys at %.*s | %.*s", name_part(source, 5), source,
                          name_part(target, 5), target);
    lane_set_short_label(lane, "Keys");
    lane->curve = CURVE_KEYS;
    lane->curve_shard = model_shard_of(work->model, moving->target);
    lane->under_shard = model_shard_of(work->model, moving->source);
}

/* Who was sent on for the slot since it moves, or may be; HOST_NONE: several. */
static HostId only_client(const LaneWork *work)
{
    HostId client = HOST_NONE;
    MarkSlice marks = lane_marks_all(work, MARK_REDIRECTED);
    for (uint32_t i = marks.count; i-- > 0;) {
        const Mark *mark = &marks.items[i];
        if (mark->time < work->options->moving.since) break;
        if (mark->value != work->options->moving.slot) continue;
        if (client != HOST_NONE && mark->host != client) return HOST_NONE;
        client = mark->host;
    }
    if (client != HOST_NONE) return client;
    for (uint32_t i = 0; i < work->hosts; i++) { /* nobody was, so far */
        if (work->history->hosts.items[i].status != PROCESS_NEVER) continue;
        if (client != HOST_NONE) return HOST_NONE;
        client = (HostId)i;
    }
    return client;
}

static void add_redirects(LaneWork *work, uint32_t first, uint32_t end)
{
    const LaneMoving *moving = &work->options->moving;
    if (!lane_has_clients(work)) return;
    HostId client = only_client(work);
    const char *name = client == HOST_NONE ? "" : lane_host(work, client);
    Lane *lane = client == HOST_NONE ? lane_add(work, "Client redirects")
                                     : lane_add(work, "%.*s redirects", name_part(name, 11), name);
    lane_set_short_label(lane, "Redirects");
    lane->curve = CURVE_REDIRECTS_SLOT;
    for (uint32_t i = first; i < end; i++) {
        const SlotNews *news = &work->history->slot_news.items[i];
        if (news->slot != moving->slot) continue;
        if (news->kind == NEWS_ASK) lane_tick(work, lane, news->time, "ASK");
        if (news->kind == NEWS_MOVED) lane_tick(work, lane, news->time, "MOVED");
    }
}

void lanes_slot(LaneWork *work)
{
    const LaneMoving *moving = &work->options->moving;
    if (!moving->is_shown || moving->source >= work->hosts || moving->target >= work->hosts) return;
    uint32_t end = array_until(&work->history->slot_news, work->seq), first = news_from(work, end);
    add_states(work, first, end);
    add_keys(work);
    add_redirects(work, first, end);
    if (!moving->hides_owner) add_beliefs(work, first, end);
}

/* --- curves --- */

void lanes_fill_keys(const LaneWork *work, Lane *lane)
{
    const LaneMoving *moving = &work->options->moving;
    uint32_t end = array_until(&work->history->slot_news, work->seq), at = news_from(work, end),
             source = 0, target = 0;
    lane->high = 1;
    for (uint32_t bin = 0; bin < work->options->bins; bin++) {
        SimTime until = lane_bin_end(work->options, bin);
        for (; at < end && work->history->slot_news.items[at].time < until; at++) {
            const SlotNews *news = &work->history->slot_news.items[at];
            if (news->slot != moving->slot || news->kind != NEWS_KEYS) continue;
            if (news->host == moving->source) source = news->keys;
            if (news->host == moving->target) target = news->keys;
        }
        array_push(NULL, &lane->values, target);
        array_push(NULL, &lane->under, source + target);
        if (source + target > lane->high) lane->high = source + target;
        if (until > work->now) break;
    }
}
