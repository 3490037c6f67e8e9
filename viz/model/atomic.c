/* atomic.c -- slots that go to another node all at once (protocol.md §13.4, §13.6): how far both sides are.
 *
 * An operator's plan tells of most such moves. One that somebody asks for by hand is an operation of its own. */
#include "viz/model/inside.h"

#include "sim/base/bitset.h"
#include "sim/trace/record.h"

#include <string.h>

static bool is_over(AtomicStep step)
{
    return step == ATOMIC_DONE || step == ATOMIC_FAILED || step == ATOMIC_CANCELLED;
}

/* --- reading --- */

static void add_ranges(OperationTrack *track, const AtomicNews *news, const uint64_t *slots)
{
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0);
    while (first < SLOT_COUNT) {
        uint32_t last = first;
        while (last + 1 < SLOT_COUNT && bitset_has(slots, last + 1)) last++;
        OperationRange range = {(uint16_t)first, (uint16_t)last, news->source, news->target};
        array_push(NULL, &track->plan, range);
        first = bitset_next(slots, SLOT_COUNT, last + 1);
    }
}

static bool plans(const OperationTrack *track, const AtomicNews *news, const uint64_t *slots)
{
    uint32_t slot = bitset_next(slots, SLOT_COUNT, 0);
    for (uint32_t i = 0; i < track->plan.count; i++) {
        const OperationRange *range = &track->plan.items[i];
        bool is_its = range->from == news->source && range->to == news->target;
        if (is_its && range->first <= slot && slot <= range->last) return true;
    }
    return false;
}

/* The operation that it belongs to. What is told after its end belongs to it, too; a new beginning does not. */
static OperationTrack *track_of(History *history, const AtomicNews *news, const uint64_t *slots)
{
    for (uint32_t i = history->operations.count; i > 0; i--) {
        OperationTrack *track = &history->operations.items[i - 1];
        if (!plans(track, news, slots)) continue;
        bool begins = news->step == ATOMIC_CONNECTS;
        return track->ended_seq && begins ? NULL : track;
    }
    return NULL;
}

static OperationTrack *begin_own(History *history, const AtomicNews *news, const uint64_t *slots,
                                 const TraceRecord *record)
{
    OperationTrack begun = {.seq = record->seq,
                            .planned_seq = record->seq,
                            .begun = record->time,
                            .name = "migration",
                            .is_by_hand = true};
    add_ranges(&begun, news, slots);
    array_push(NULL, &history->operations, begun);
    history_open_marks(history, 1, record);
    return &history->operations.items[history->operations.count - 1];
}

/* The target has taken them: all at this moment. */
static void take_over(OperationTrack *track, const AtomicNews *news, const uint64_t *slots)
{
    uint32_t keys = news->keys;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        OperationMove move = {news->seq,    news->time,   (uint16_t)slot,
                              news->source, news->target, keys};
        array_push(NULL, &track->moves, move);
        keys = 0; /* nobody counts them slot by slot */
    }
}

void history_atomic(History *history, const TraceRecord *record)
{
    const TraceATOMIC_MIGRATION *told = &record->u.ATOMIC_MIGRATION;
    if (told->peer >= history->nodes.count) return;
    HostId peer = history->nodes.items[told->peer].host;
    AtomicNews news = {.seq = record->seq,
                       .time = record->time,
                       .source = told->importing ? peer : record->host,
                       .target = told->importing ? record->host : peer,
                       .is_target = told->importing,
                       .step = told->step,
                       .slots = told->slots,
                       .keys = told->keys};
    const uint64_t *slots = bitpool_words(history->slots, told->slots);
    OperationTrack *track = track_of(history, &news, slots);
    /* First, while the history still tells how long it has been quiet. */
    if (news.step == ATOMIC_CONNECTS) history_pair(history, news.source, news.target, record);
    if (!track) track = begin_own(history, &news, slots, record);
    array_push(NULL, &track->atomic, news);
    if (!news.is_target && news.step == ATOMIC_PAUSES) history_pause(history, record, news.slots);
    if (!news.is_target && is_over(news.step)) history_pause(history, record, SLOTS_EMPTY);
    if (news.is_target && news.step == ATOMIC_DONE) take_over(track, &news, slots);
    if (!track->is_by_hand || track->ended_seq || !is_over(news.step)) return;
    track->ended_seq = record->seq;
    track->ended = record->time;
    track->done = news.step == ATOMIC_DONE;
    history_open_marks(history, -1, record);
}

bool atomic_has_taken(const OperationTrack *track, const History *history, uint16_t slot, HostId to)
{
    for (uint32_t i = 0; i < track->atomic.count; i++) {
        const AtomicNews *news = &track->atomic.items[i];
        bool is_taken = news->is_target && news->step == ATOMIC_DONE && news->target == to;
        if (is_taken && bitset_has(bitpool_words(history->slots, news->slots), slot)) return true;
    }
    return false;
}

/* --- deriving --- */

static void add_news(AtomicModel *atomic, const AtomicNews *news)
{
    bool is_another = news->source != atomic->source || news->target != atomic->target ||
                      news->slots != atomic->set;
    if (!atomic->is_there || is_another ||
        (news->step == ATOMIC_CONNECTS && is_over(atomic->takes))) {
        *atomic = (AtomicModel){.is_there = true,
                                .source = news->source,
                                .target = news->target,
                                .set = news->slots,
                                .gives = ATOMIC_CONNECTS,
                                .takes = ATOMIC_CONNECTS,
                                .copied = SIM_TIME_NEVER,
                                .paused = SIM_TIME_NEVER,
                                .taken = SIM_TIME_NEVER,
                                .released = SIM_TIME_NEVER};
    }
    if (news->is_target) {
        atomic->takes = news->step;
        atomic->came = news->keys;
        if (news->step == ATOMIC_DONE) atomic->taken = news->time;
        return;
    }
    atomic->gives = news->step;
    if (!is_over(news->step)) atomic->keys = news->keys;
    if (news->step == ATOMIC_COPIES) atomic->copied = news->time;
    if (news->step == ATOMIC_PAUSES) atomic->paused = news->time;
    if (is_over(news->step)) atomic->released = news->time;
}

void atomic_at(const OperationTrack *track, uint64_t seq, AtomicModel *atomic)
{
    *atomic = (AtomicModel){.source = HOST_NONE, .target = HOST_NONE};
    for (uint32_t i = 0; i < track->atomic.count; i++) {
        if (track->atomic.items[i].seq > seq) break;
        add_news(atomic, &track->atomic.items[i]);
    }
}
