/* walk.c -- see walk.h. */
#include "viz/figures/migration/walk.h"

#include "sim/trace/record.h"
#include "viz/figures/migration/migration.h"
#include "viz/figures/migration/walk_crash.h"

#include <inttypes.h>
#include <stdio.h>

#define RECORDS_MAX 1024U /* most records of one type that are examined */
#define ENOUGH_KEYS 6U    /* a slot with this many keys is a good example */

/* --- steps --- */

/* Inserts a step of a slot's migration in order of time. Each kind occurs once. */
static void add_step(SlotWalk *walk, SlotStepKind kind, Moment at)
{
    uint32_t place = walk->count;
    if (place == SLOT_STEPS_MAX) return;
    for (uint32_t i = 0; i < walk->count; i++) {
        if (walk->steps[i].kind == kind) return;
    }
    for (; place > 0 && walk->steps[place - 1].at.seq > at.seq; place--)
        walk->steps[place] = walk->steps[place - 1];
    walk->steps[place] = (SlotStep){at, kind};
    walk->count++;
}

static Records records_of(const RunIndex *index, const SlotTransfer *transfer, TraceType type)
{
    Records records = records_between(&index->records, (int)type, transfer->opened.seq - 1,
                                      transfer->closed.seq ? transfer->closed.seq : index->seq);
    if (records.count > RECORDS_MAX) records.count = RECORDS_MAX;
    return records;
}

static void add_marks(const RunIndex *index, const SlotTransfer *transfer, SlotWalk *walk)
{
    TraceRecord record;
    Records records = records_of(index, transfer, TRACE_SLOT_OPENED);
    while (records_take_first(&records, &record)) {
        bool imports = record.u.SLOT_OPENED.importing;
        if (record.u.SLOT_OPENED.slot != walk->slot ||
            record.host != (imports ? walk->to : walk->from))
            continue;
        add_step(walk, imports ? SLOT_STEP_IMPORTING : SLOT_STEP_MIGRATING,
                 (Moment){record.seq, record.time});
    }
    records = records_of(index, transfer, TRACE_SLOT_CLOSED);
    while (records_take_first(&records, &record)) {
        bool imports = record.u.SLOT_CLOSED.importing;
        if (record.u.SLOT_CLOSED.slot != walk->slot ||
            record.host != (imports ? walk->to : walk->from))
            continue;
        add_step(walk, imports ? SLOT_STEP_TARGET_CLOSES : SLOT_STEP_SOURCE_CLOSES,
                 (Moment){record.seq, record.time});
    }
}

/* Adds the step at which the middle batch of the slot's keys has moved. */
static void add_batch(const RunIndex *index, const SlotTransfer *transfer, SlotWalk *walk)
{
    Moment batches[RECORDS_MAX];
    uint32_t count = 0, at_source = 0, at_target = 0, total = 0;
    TraceRecord record;
    Records records = records_of(index, transfer, TRACE_SLOT_KEYS);
    while (records_take_first(&records, &record)) {
        uint32_t keys = record.u.SLOT_KEYS.keys;
        if (record.u.SLOT_KEYS.slot != walk->slot) continue;
        if (record.host == walk->to) at_target = keys;
        if (record.host != walk->from) continue;
        if (at_target == 0) total = keys;
        bool has_copies = keys > 0 && keys + at_target > total;
        if (keys < at_source && at_target > 0 && !has_copies)
            batches[count++] = (Moment){record.seq, record.time};
        at_source = keys;
    }
    if (count > 0) add_step(walk, SLOT_STEP_KEYS, batches[(count - 1) / 2]);
}

/* A request gets ASK once a key has left the source. In an empty slot, any key will do. */
static void add_request(const SlotTransfer *transfer, SlotWalk *walk)
{
    SlotStepKind before = transfer->keys > 0 ? SLOT_STEP_KEYS : SLOT_STEP_MIGRATING;
    for (uint32_t i = 0; i < walk->count; i++)
        if (walk->steps[i].kind == before) add_step(walk, SLOT_STEP_ASK, walk->steps[i].at);
}

/* Adds the steps of the first attempt to migrate the slot atomically. */
static void add_atomic(const RunIndex *index, const SlotMigration *migration, SlotWalk *walk)
{
    for (uint32_t i = 0; i < migration->atomic.count; i++) {
        const AtomicEvent *event = &migration->atomic.items[i];
        Moment at = {event->seq, event->time};
        if (!bitpool_has(index->facts->outline.slots, event->slots, walk->slot)) continue;
        walk->from = event->source;
        walk->to = event->target;
        walk->atomic_slots = event->slots;
        if (event->step == ATOMIC_CONNECTS) add_step(walk, SLOT_STEP_CONNECT, at);
        if (event->step == ATOMIC_COPIES && !event->is_target) add_step(walk, SLOT_STEP_COPY, at);
        if (event->step == ATOMIC_PAUSES && !event->is_target) add_step(walk, SLOT_STEP_PAUSE, at);
        if (event->step == ATOMIC_DONE) {
            add_step(walk, event->is_target ? SLOT_STEP_SWITCH : SLOT_STEP_RELEASE, at);
        } else if (atomic_step_is_final(event->step)) {
            add_step(walk, SLOT_STEP_ABORT, at);
            return;
        }
    }
}

/* Advances *at to the last record that its node wrote at the same time, since only the state after that is
 * consistent. */
static void complete_turn(const RunIndex *index, Moment *at)
{
    TraceRecord first, next;
    trace_get(index->records.trace, at->seq, &first);
    for (; at->seq < index->seq; at->seq++) {
        trace_get(index->records.trace, at->seq + 1, &next);
        if (next.time != first.time || next.type == TRACE_PROCESS_EXITED ||
            (next.host != first.host && next.type != TRACE_SLOTS_DEFINED))
            return;
    }
}

/* Returns the last step of a move that has ended, or else a moment without a record. */
static Moment end_of(const SlotWalk *walk)
{
    uint32_t closes = 0;
    for (uint32_t i = 0; i < walk->count; i++) {
        SlotStepKind kind = walk->steps[i].kind;
        closes += kind == SLOT_STEP_TARGET_CLOSES || kind == SLOT_STEP_SOURCE_CLOSES ||
                  kind == SLOT_STEP_SWITCH || kind == SLOT_STEP_RELEASE;
        if (closes == 2 || kind == SLOT_STEP_ABORT) return walk->steps[i].at;
    }
    return (Moment){0};
}

uint32_t slot_walk_crash(const SlotWalk *walk)
{
    uint32_t step = 0;
    while (step < walk->count && walk->steps[step].kind != SLOT_STEP_CRASH) step++;
    return step;
}

bool slot_walk_find(const RunIndex *index, const SlotMigration *migration, uint16_t slot,
                    SlotWalk *walk)
{
    *walk =
        (SlotWalk){.migration = migration->begin.seq, .slot = slot, .atomic_slots = SLOTS_EMPTY};
    if (slot >= SLOT_COUNT) return false;
    snprintf(walk->rows, sizeof(walk->rows), "follow\t%u\nmigration\t%" PRIu64 "\nhide\tepochs\n",
             slot, migration->begin.seq);
    add_atomic(index, migration, walk);
    Moment end = end_of(walk);
    for (uint32_t i = 0; walk->count == 0 && i < migration->transfers.count; i++) {
        const SlotTransfer *transfer = &migration->transfers.items[i];
        if (transfer->slot != slot) continue;
        walk->from = transfer->from;
        walk->to = transfer->to;
        add_marks(index, transfer, walk);
        add_batch(index, transfer, walk);
        add_request(transfer, walk);
        end = transfer->closed;
    }
    TraceRecord exit;
    bool has_crash = walk->count > 0 &&
                     walk_crash_find(index, walk->from, walk->to, walk->steps[0].at, end, &exit);
    for (uint32_t i = 0; i < walk->count; i++) complete_turn(index, &walk->steps[i].at);
    if (has_crash) walk_crash_add(index, &exit, walk);
    return walk->count > 0;
}

/* --- slides --- */

static bool is_due(SimTime time, Moment until)
{
    return time <= until.time + 1; /* an episode ends just before the crash that follows it */
}

static bool has_crash(const RunIndex *index, const SlotTransfer *transfer, Moment until)
{
    TraceRecord exit;
    return walk_crash_find(index, transfer->from, transfer->to, transfer->opened, transfer->closed,
                           &exit) &&
           is_due(exit.time, until);
}

/* Chooses the example slot of a migration: an early one with several keys, or else the first one with any. A slot that
 * a crash interrupts before that is found becomes the example, so a crash in the close-up does not change its slot.
 * Returns SLOT_COUNT if none has begun to move. */
static uint16_t choose_slot(const RunIndex *index, const SlotMigration *migration, Moment until)
{
    if (migration->atomic.count > 0) {
        const AtomicEvent *best = migration->atomic.items, *end = best + migration->atomic.count;
        for (const AtomicEvent *at = best; at < end && is_due(at->time, until) && best->keys == 0;
             at++)
            if (at->keys > 0) best = at;
        return (uint16_t)bitset_next(bitpool_words(index->facts->outline.slots, best->slots),
                                     SLOT_COUNT, 0);
    }
    const SlotTransfer *all = migration->transfers.items, *best = NULL;
    if (!all) return SLOT_COUNT;
    uint32_t count = array_until(&migration->transfers, until.seq);
    uint32_t early = (migration->planned > 0 ? migration->planned : count) / 4;
    while (count < migration->transfers.count && is_due(all[count].opened.time, until)) count++;
    for (uint32_t i = 0; i < count && (!best || best->keys < (i < early ? ENOUGH_KEYS : 1)); i++) {
        if (i + 2 >= count && has_crash(index, &all[i], until)) return all[i].slot;
        if (!best || all[i].keys > best->keys) best = &all[i];
    }
    return best ? best->slot : SLOT_COUNT;
}

/* Returns a moment at which a little over half of the slots have moved. At exactly half, an evenly divided migration
 * would be just switching from one pair of nodes to the next. */
static Moment find_middle(const SlotMigration *migration, const MigrationSlides *slides)
{
    const MovedSlot *moves = migration->moves.items;
    uint32_t count = array_until(&migration->moves, slides->result.seq);
    bool is_midway = count < migration->planned &&
                     migration_status(migration, slides->result) == MIGRATION_RUNNING;
    if (count == 0 || is_midway) return (Moment){0};
    uint32_t before_last = array_until(&migration->moves, moves[count - 1].seq - 1);
    uint32_t at = count * 54 / 100;
    if (before_last == 0) return (Moment){0};
    if (at >= before_last) at = before_last - 1;
    Moment middle = {moves[at].seq, moves[at].time};
    const SlotWalk *walk = &slides->slot;
    if (walk->count > 0 && walk->steps[walk->count - 1].at.seq > middle.seq)
        middle = walk->steps[walk->count - 1].at;
    return middle.seq < moves[count - 1].seq ? middle : (Moment){0};
}

void migration_slides(const RunIndex *index, const SlotMigration *migration, Moment until,
                      MigrationSlides *slides)
{
    SlotWalk *walk = &slides->slot;
    *slides = (MigrationSlides){.plan = migration->begin, .result = until};
    slot_walk_find(index, migration, choose_slot(index, migration, until), walk);
    uint32_t crash = slot_walk_crash(walk);
    if (crash < walk->count && is_due(walk->steps[crash].at.time, until)) return;
    while (walk->count > 0 && walk->steps[walk->count - 1].at.seq > until.seq) walk->count--;
    walk->awaited = 0;
    slides->middle = find_middle(migration, slides);
}

/* --- requests --- */

bool slot_step_has_request(SlotStepKind kind)
{
    return kind == SLOT_STEP_ASK || kind == SLOT_STEP_SOURCE_CLOSES || kind == SLOT_STEP_COPY ||
           kind == SLOT_STEP_PAUSE || kind == SLOT_STEP_RELEASE;
}

static bool has_hops(const RequestPath *path, HostId first, HostId second)
{
    return path->hop_count == (second == HOST_NONE ? 1 : 2) && path->hops[0].node == first &&
           (second == HOST_NONE || path->hops[1].node == second);
}

/* A write that waits in the pause of an atomic migration is drawn only up to there. */
bool slot_walk_shows(const SlotWalk *walk, const Model *model, const RequestPath *path)
{
    bool is_atomic = walk->atomic_slots != SLOTS_EMPTY;
    bool is_redirected = has_hops(path, walk->from, walk->to);
    if (is_atomic ? !bitpool_has(model->state.slots, walk->atomic_slots, path->slot)
                  : path->slot != walk->slot)
        return false;
    if (path->has_changed) return is_atomic && is_redirected && path->plan.is_write;
    return is_redirected || has_hops(path, walk->to, walk->from) ||
           has_hops(path, walk->from, HOST_NONE) || has_hops(path, walk->to, HOST_NONE);
}

/* --- sentences --- */

/* A caption for a step of a migration. In its texts, $S is the source, $T the target, $N the slot, $C the slots of an
 * atomic migration, and $K the keys at the source. */
typedef struct StepText {
    const char *event, *effect;
} StepText;

static const StepText texts[] = {
    [SLOT_STEP_IMPORTING] = {"One slot in detail: $T marks **slot $N** as `IMPORTING`.",
                             "The slot still belongs to $S."},
    [SLOT_STEP_MIGRATING] = {"One slot in detail: $S marks **slot $N** as `MIGRATING`.",
                             "It has $K to move to $T."},
    [SLOT_STEP_KEYS] =
        {"One slot in detail: `MIGRATE` moves the keys of **slot $N** from $S to $T.",
         "$S still owns the slot, and serves the keys that it still has."},
    [SLOT_STEP_ASK] =
        {"One slot in detail: a client requests a key of **slot $N** that is not on $S.",
         "`ASK` redirects this one request to $T."},
    [SLOT_STEP_TARGET_CLOSES] = {"$T becomes the owner of **slot $N**, in place of $S.",
                                 "$S goes on replying `ASK` until it learns of this."},
    [SLOT_STEP_SOURCE_CLOSES] =
        {"$S learns of this, and gives up **slot $N**. Clients are not notified.",
         "From now on it replies `MOVED`, which redirects clients to $T."},
    [SLOT_STEP_CONNECT] = {"Atomic migration: $S and $T connect to move **$C** at once.",
                           "The owner is still $S."},
    [SLOT_STEP_COPY] = {"$S copies the keys of **$C** to $T, and then each new write.",
                        "It keeps all keys, so no request needs `ASK`."},
    [SLOT_STEP_PAUSE] = {"Atomic migration: $S has copied **$C** to $T, and pauses writes.",
                         "The owner changes when $T has the last write."},
    [SLOT_STEP_SWITCH] = {"$T becomes the owner of **$C** in one step.",
                          "Writes at $S wait until it learns of this."},
    [SLOT_STEP_RELEASE] = {"$S gives up **$C**, and resumes writes.",
                           "From now on it replies `MOVED`, which redirects clients to $T."},
    [SLOT_STEP_ABORT] = {"The atomic migration of **$C** from $S to $T is aborted.", ""}};
static const StepText target_cancels = {"$T stops importing **slot $N** from $S.",
                                        "It has not become the owner."};
static const StepText source_cancels = {"$S stops migrating **slot $N** to $T.",
                                        "It still claims the slot."};

static void append_count(Text *out, uint32_t count, const char *noun)
{
    text_append(out, "%s %s%s", count > 0 ? count_text(count).chars : "no", noun,
                count == 1 ? "" : "s");
}

static void expand(const SlotWalk *walk, const Model *model, const char *text, Text *out)
{
    const HostState *hosts = model->state.hosts.items;
    for (; *text; text++) {
        switch (*text == '$' ? *++text : 0) {
        case 'S': text_append(out, "*%s*", hosts[walk->from].name); break;
        case 'T': text_append(out, "*%s*", hosts[walk->to].name); break;
        case 'N': text_append(out, "%u", walk->slot); break;
        case 'C':
            append_count(out, bitpool_members(model->state.slots, walk->atomic_slots), "slot");
            break;
        case 'K': {
            OpenSlotModel open = {0};
            model_slot_is_open(model, walk->slot, walk->from, &open);
            append_count(out, open.source_keys, "key");
            break;
        }
        default: text_append(out, "%c", *text);
        }
    }
}

static void append_request(const SlotWalk *walk, const Model *model, const RequestPath *path,
                           Text *effect)
{
    bool succeeds = !request_is_harmful(path) && path->plan.is_write;
    if (succeeds && walk->steps[walk->shown].kind == SLOT_STEP_COPY &&
        has_hops(path, walk->from, HOST_NONE)) {
        expand(walk, model, "Meanwhile $S serves every key, so a write needs no redirect.", effect);
    } else {
        request_append_outcome(model, path, effect);
    }
}

void slot_walk_caption(const SlotWalk *walk, const Model *model, const RunIndex *index,
                       const RequestPath *path, Text *event, Text *effect)
{
    text_clear(event);
    text_clear(effect);
    SlotStepKind kind = walk->steps[walk->shown].kind;
    if (kind >= SLOT_STEP_CRASH) {
        walk_crash_caption(walk, model, index, event, effect);
        return;
    }
    const StepText *text = &texts[kind];
    if (kind == SLOT_STEP_TARGET_CLOSES && !migration_claims(model, walk->to, walk->slot))
        text = &target_cancels;
    if (kind == SLOT_STEP_SOURCE_CLOSES && migration_claims(model, walk->from, walk->slot))
        text = &source_cancels;
    if (path && path->is_estimate && kind != SLOT_STEP_ASK) text_append(effect, "Estimate: ");
    if (path && kind == SLOT_STEP_ASK) request_append_start(model, path, event);
    else expand(walk, model, text->event, event);
    if (path) append_request(walk, model, path, effect);
    else expand(walk, model, text->effect, effect);
}
