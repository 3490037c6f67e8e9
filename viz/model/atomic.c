/* atomic.c -- slots that go to another node all at once (protocol.md §13.4, §13.6): how far both sides are. */
#include "viz/model/internal.h"

#include "sim/trace/record.h"

/* --- reading --- */

void history_atomic(History *history, const TraceRecord *record)
{
    for (uint32_t i = history->migrations.list.count; i-- > 0;) {
        const SlotMigration *migration = &history->migrations.list.items[i];
        if (migration->atomic.count == 0) continue;
        const AtomicEvent *event = &migration->atomic.items[migration->atomic.count - 1];
        if (event->seq != record->seq) continue;
        /* First, while the history still knows how long it has been quiet. */
        if (event->step == ATOMIC_CONNECTS)
            history_pair(history, event->source, event->target, record);
        if (migration->begin.seq == record->seq) history_open_marks(history, 1, record);
        if (migration->end.seq == record->seq) history_open_marks(history, -1, record);
        if (event->is_target) return;
        if (event->step == ATOMIC_PAUSES) history_pause(history, record, event->slots);
        if (atomic_step_is_final(event->step)) history_pause(history, record, SLOTS_EMPTY);
        return;
    }
}

/* --- deriving --- */

static void add_news(AtomicModel *atomic, const AtomicEvent *news)
{
    bool is_another = news->source != atomic->source || news->target != atomic->target ||
                      news->slots != atomic->set;
    if (!atomic->is_there || is_another ||
        (news->step == ATOMIC_CONNECTS && atomic_step_is_final(atomic->takes))) {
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
    if (!atomic_step_is_final(news->step)) atomic->keys = news->keys;
    if (news->step == ATOMIC_COPIES) atomic->copied = news->time;
    if (news->step == ATOMIC_PAUSES) atomic->paused = news->time;
    if (atomic_step_is_final(news->step)) atomic->released = news->time;
}

AtomicModel model_atomic_move(const Model *model, const SlotMigration *migration, uint32_t slot)
{
    AtomicModel atomic = {.source = HOST_NONE, .target = HOST_NONE};
    uint32_t count = array_until(&migration->atomic, model->state.seq);
    for (uint32_t i = 0; i < count; i++) {
        const AtomicEvent *event = &migration->atomic.items[i];
        if (slot == SLOT_COUNT || bitpool_has(model->state.slots, event->slots, slot))
            add_news(&atomic, event);
    }
    return atomic;
}
