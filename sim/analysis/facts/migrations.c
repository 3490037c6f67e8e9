/* migrations.c -- see migrations.h. */
#include "sim/analysis/facts/migrations.h"

#include "sim/analysis/facts/slot_request.h"
#include "sim/base/bitset.h"
#include "sim/trace/record.h"

#include <stdlib.h>
#include <string.h>

#define SAVE_TIME (5 * SIM_MS) /* a node tries to save nodes.conf within this time of a change */

typedef struct RunningOperation {
    uint64_t seq;
    char name[MIGRATION_NAME_SIZE];
    bool has_steps;
} RunningOperation;

typedef struct TransferIndex {
    uint32_t migration; /* 1 + index in Migrations.list; 0 if the slot is not open */
    uint32_t transfer;
} TransferIndex;

static Moment moment_of(const TraceRecord *record)
{
    return (Moment){record->seq, record->time};
}

static SlotMigration *begin(Migrations *migrations, const RunningOperation *operation,
                            const TraceRecord *record)
{
    SlotMigration migration = {.begin = moment_of(record), .name = "migration"};
    if (operation) {
        migration.operation = operation->seq;
        memcpy(migration.name, operation->name, sizeof(migration.name));
    }
    array_push(NULL, &migrations->list, migration);
    return &migrations->list.items[migrations->list.count - 1];
}

static void end(SlotMigration *migration, bool is_finished, const TraceRecord *record)
{
    if (migration->status != MIGRATION_RUNNING) return;
    migration->end = moment_of(record);
    migration->status = is_finished ? MIGRATION_FINISHED : MIGRATION_STOPPED;
}

static void add_range(SlotMigration *migration, PlannedRange range)
{
    array_push(NULL, &migration->plan, range);
    migration->planned += range.last - range.first + 1U;
}

/* Returns how many slots precede the move of `slot` to the host `to` in the plan, or UINT32_MAX without that move. */
static uint32_t place_in_plan(const SlotMigration *migration, uint32_t slot, HostId to)
{
    for (uint32_t k = 0, before = 0; k < migration->plan.count; k++) {
        const PlannedRange *range = &migration->plan.items[k];
        if (range->to == to && range->first <= slot && slot <= range->last)
            return before + slot - range->first;
        before += range->last - range->first + 1U;
    }
    return UINT32_MAX;
}

/* Returns the last migration that plans to move the slot to the host `to`, or NULL. Concurrent plans can overlap, so it
 * prefers a running one that has reported the slot before this one. */
static SlotMigration *find_planned(const Migrations *migrations, uint32_t slot, HostId to)
{
    SlotMigration *last = NULL;
    for (uint32_t i = migrations->list.count; i-- > 0;) {
        SlotMigration *migration = &migrations->list.items[i];
        if (last && migration->status != MIGRATION_RUNNING) continue;
        uint32_t place = place_in_plan(migration, slot, to), moved = migration->moves.count;
        if (place == moved && migration->status == MIGRATION_RUNNING &&
            (moved == 0 || migration->moves.items[moved - 1].reported != UINT64_MAX))
            return migration;
        if (!last && place != UINT32_MAX) last = migration;
    }
    return last;
}

/* --- operations --- */

static RunningOperation *find_operation(const Migrations *migrations, uint64_t seq)
{
    for (uint32_t i = 0; i < migrations->operations.count; i++) {
        if (migrations->operations.items[i].seq == seq) return &migrations->operations.items[i];
    }
    return NULL;
}

SlotMigration *migrations_of_operation(const Migrations *migrations, uint64_t seq)
{
    for (uint32_t i = migrations->list.count; seq > 0 && i-- > 0;) {
        if (migrations->list.items[i].operation == seq) return &migrations->list.items[i];
    }
    return NULL;
}

static void take_begun(Migrations *migrations, const TraceRecord *record)
{
    RunningOperation operation = {.seq = record->seq};
    TraceText name = record->u.OPERATION_BEGUN.name;
    uint32_t size = name.size < MIGRATION_NAME_SIZE ? name.size : MIGRATION_NAME_SIZE - 1;
    if (size > 0) memcpy(operation.name, name.chars, size);
    array_push(NULL, &migrations->operations, operation);
}

static void take_steps(Migrations *migrations, const TraceRecord *record)
{
    RunningOperation *operation = find_operation(migrations, record->u.OPERATION_STEPS.operation);
    if (operation) operation->has_steps = true;
}

/* Begins a migration from a recorded plan such as "0-99=0>3 5462=1>3", where each word is slots=source>target. */
static void take_plan(Migrations *migrations, const TraceState *outline, const TraceRecord *record)
{
    uint32_t hosts = outline->hosts.count;
    const RunningOperation *operation =
        find_operation(migrations, record->u.OPERATION_PLAN.operation);
    TraceText text = record->u.OPERATION_PLAN.slots;
    if (!operation || text.size == 0) return;
    SlotMigration *migration = NULL;
    char *words = mem_alloc(NULL, (size_t)text.size + 1); /* zeroed, so the copy ends with NUL */
    memcpy(words, text.chars, text.size);
    for (char *at = words, *rest; *at; at = rest + strspn(rest, " ")) {
        unsigned long first = strtoul(at, &rest, 10), last = first;
        if (*rest == '-') last = strtoul(rest + 1, &rest, 10);
        unsigned long from = *rest == '=' ? strtoul(rest + 1, &rest, 10) : HOST_NONE;
        unsigned long to = *rest == '>' ? strtoul(rest + 1, &rest, 10) : HOST_NONE;
        if (first > last || last >= SLOT_COUNT || from >= hosts || to >= hosts) break;
        if (!migration) migration = begin(migrations, operation, record);
        add_range(migration,
                  (PlannedRange){(uint16_t)first, (uint16_t)last, (HostId)from, (HostId)to});
    }
    mem_free(NULL, words, (size_t)text.size + 1);
    if (migration) migrations_link_plan(migrations, outline);
}

/* Returns the last move of a slot if its operation has yet to report it, or else NULL. */
static MovedSlot *find_unreported(const SlotMigration *migration, uint16_t slot)
{
    for (uint32_t i = migration->transfers.count > 0 ? migration->moves.count : 0; i-- > 0;) {
        MovedSlot *move = &migration->moves.items[i];
        if (move->slot == slot) return move->reported == UINT64_MAX ? move : NULL;
    }
    return NULL;
}

/* Reads the report of an operation, such as a reshard, on a moved slot. Only in a trace without open slots is that move
 * new. `--cluster fix` has no plan and is ignored: it also reports a move when it only returns keys to their owner. */
static void take_moved(Migrations *migrations, uint32_t hosts, const TraceRecord *record)
{
    const TraceOPERATION_MOVED *moved = &record->u.OPERATION_MOVED;
    SlotMigration *migration = migrations_of_operation(migrations, moved->operation);
    if (!migration || migration->status != MIGRATION_RUNNING) return;
    if (migration->planned == 0 || migration->atomic.count > 0) return;
    if (moved->slot >= SLOT_COUNT || moved->from >= hosts || moved->to >= hosts) return;
    MovedSlot *move = find_unreported(migration, moved->slot);
    if (!move) {
        array_push(
            NULL, &migration->moves,
            ((MovedSlot){record->seq, record->time, moved->slot, moved->from, .to = moved->to}));
        move = &migration->moves.items[migration->moves.count - 1];
    }
    move->keys = moved->keys;
    move->reported = record->seq;
    if (migration->moves.count == migration->planned) end(migration, true, record);
}

/* --- open slots --- */

static bool is_series(const SlotMigration *migration)
{
    return migration->planned == 0 && migration->operation == 0;
}

static const RunningOperation *running_fix(const Migrations *migrations)
{
    for (uint32_t i = 0; i < migrations->operations.count; i++) {
        const RunningOperation *operation = &migrations->operations.items[i];
        if (strcmp(operation->name, "fix") == 0 || strcmp(operation->name, "repair_slots") == 0)
            return operation;
    }
    return NULL;
}

/* Returns the migration that gets a slot move which no operation has announced: that of a running `--cluster fix`, or
 * else the one that collects consecutive moves of this kind. Begins a new migration if there is none. */
static SlotMigration *need_unplanned(Migrations *migrations, const TraceRecord *record)
{
    const RunningOperation *fix = running_fix(migrations);
    for (uint32_t i = migrations->list.count; i-- > 0;) {
        SlotMigration *migration = &migrations->list.items[i];
        if (fix ? migration->operation != fix->seq : !is_series(migration)) continue;
        if (migration_status(migration, moment_of(record)) != MIGRATION_RUNNING) break;
        migration->status = MIGRATION_RUNNING;
        migration->end = (Moment){0};
        return migration;
    }
    return begin(migrations, fix, record);
}

static SlotTransfer *open_transfer(const Migrations *migrations, uint32_t slot)
{
    if (!migrations->open || slot >= SLOT_COUNT) return NULL;
    TransferIndex index = migrations->open[slot];
    if (index.migration == 0) return NULL;
    return &migrations->list.items[index.migration - 1].transfers.items[index.transfer];
}

static SlotMigration *of_open_slot(const Migrations *migrations, uint16_t slot)
{
    return &migrations->list.items[migrations->open[slot].migration - 1];
}

static void close_transfer(Migrations *migrations, SlotTransfer *transfer,
                           const TraceRecord *record)
{
    SlotMigration *migration = of_open_slot(migrations, transfer->slot);
    transfer->closed = moment_of(record);
    migrations->open[transfer->slot].migration = 0;
    if (--migration->open == 0 && is_series(migration))
        end(migration, migration->moves.count > 0, record);
}

/* Returns the running migration to which the move of a slot belongs, or NULL. An operation such as `scale` plans again
 * after each of its steps, so the slot need not be in the recorded plan. */
static SlotMigration *find_running(const Migrations *migrations, uint32_t slot, HostId to)
{
    SlotMigration *migration = find_planned(migrations, slot, to);
    if (migration && migration->status == MIGRATION_RUNNING) return migration;
    for (uint32_t i = migrations->operations.count; i-- > 0;) {
        const RunningOperation *operation = &migrations->operations.items[i];
        migration = migrations_of_operation(migrations, operation->seq);
        if (operation->has_steps && migration && migration->status == MIGRATION_RUNNING)
            return migration;
    }
    return NULL;
}

/* Returns whether a node has opened the slot for another reason than the start of a migration. */
static bool is_side_effect(const Migrations *migrations, const TraceState *outline,
                           const TraceRecord *record)
{
    const TraceSLOT_OPENED *mark = &record->u.SLOT_OPENED;
    /* A starting node opens the slots of its nodes.conf, and those in which it has loaded keys without owning them. */
    const HostState *host = &outline->hosts.items[record->host];
    if (record->time > 0 &&
        (host->since == record->time || host->observed.condition & CONDITION_LOADING))
        return true;
    /* `--cluster fix` sets IMPORTING only to move a node's keys to the slot's owner. */
    const RunningOperation *fix = running_fix(migrations);
    if (fix && strcmp(fix->name, "fix") == 0) return true;
    /* After a failover, Valkey opens the old primary's slots on the new one, and reopens them on their peers. */
    if (record->cause > 0 && record->cause == migrations->role_change) return true;
    if (migrations->closed.seq > 0 && migrations->closed.time == record->time &&
        migrations->closed_slot == mark->slot)
        return true;
    const SlotMigration *last = migrations_last(migrations, UINT64_MAX);
    if (!last || last->status != MIGRATION_STOPPED || last->transfers.count == 0) return false;
    return mark->importing && last->transfers.items[last->transfers.count - 1].slot == mark->slot;
}

static void take_opened(Migrations *migrations, const TraceState *outline,
                        const TraceRecord *record)
{
    const TraceSLOT_OPENED *mark = &record->u.SLOT_OPENED;
    if (mark->slot >= SLOT_COUNT || mark->peer >= outline->nodes.count) return;
    HostId peer = outline->nodes.items[mark->peer].host;
    SlotTransfer transfer = {.opened = moment_of(record),
                             .slot = mark->slot,
                             .from = mark->importing ? peer : record->host,
                             .to = mark->importing ? record->host : peer};
    SlotMigration *migration = find_running(migrations, transfer.slot, transfer.to);
    SlotTransfer *earlier = open_transfer(migrations, mark->slot);
    if (earlier && (!migration || migration == of_open_slot(migrations, mark->slot))) return;
    if (earlier) close_transfer(migrations, earlier, record);
    if (!migration && is_side_effect(migrations, outline, record)) return;
    if (!migration) migration = need_unplanned(migrations, record);
    if (!migrations->open) migrations->open = mem_alloc(NULL, SLOT_COUNT * sizeof(TransferIndex));
    migrations->open[mark->slot] = (TransferIndex){
        (uint32_t)(migration - migrations->list.items) + 1, migration->transfers.count};
    array_push(NULL, &migration->transfers, transfer);
    migration->open++;
}

static bool has_mark(const HostState *host, uint16_t slot)
{
    return service_open_slot(host, slot, false) || service_open_slot(host, slot, true);
}

static bool claims(const TraceState *outline, HostId host, uint16_t slot)
{
    return bitpool_has(outline->slots, state_own_entry(outline, host)->slots, slot);
}

/* Returns a node that claims the slot, other than `except`, or HOST_NONE. A node that is down claims nothing. */
static HostId find_claimant(const TraceState *outline, uint16_t slot, HostId except)
{
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < outline->hosts.count; host++)
        if (host != except && claims(outline, host, slot)) return host;
    return HOST_NONE;
}

static bool has_moved(const SlotMigration *migration, const SlotTransfer *transfer)
{
    for (uint32_t i = migration ? migration->moves.count : 0;
         i-- > 0 && migration->moves.items[i].seq > transfer->opened.seq;)
        if (migration->moves.items[i].slot == transfer->slot) return true;
    return false;
}

static void add_transfer(SlotMigration *migration, SlotTransfer transfer, const TraceRecord *record)
{
    MovedSlot move = {record->seq,
                      record->time,
                      transfer.slot,
                      transfer.from,
                      transfer.to,
                      transfer.keys,
                      .reported = migration->planned > 0 ? UINT64_MAX : 0};
    array_push(NULL, &migration->moves, move);
}

/* Counts a slot as moved when the target takes it. A concurrent plan with another target reports its own move. */
static void take_assigned(Migrations *migrations, const TraceState *outline, SlotTransfer transfer,
                          const TraceRecord *record)
{
    SlotMigration *migration = of_open_slot(migrations, transfer.slot);
    if (migration->planned > 0 && has_moved(migration, &transfer)) return;
    if (migration->status != MIGRATION_RUNNING) migration = need_unplanned(migrations, record);
    if (migration->planned > 0 && transfer.to != record->host) return;
    transfer.to = record->host;
    if (!claims(outline, transfer.from,
                transfer.slot)) { /* a replica may have replaced the source */
        HostId successor = find_claimant(outline, transfer.slot, transfer.to);
        if (successor != HOST_NONE) transfer.from = successor;
    }
    add_transfer(migration, transfer, record);
    if (migration->open == 0 && is_series(migration)) end(migration, true, record);
}

/* Counts the last slot of a stopped migration if it moves between other nodes than those that opened it. After a
 * failover, the new primary has taken the place of the source or target. */
static void take_inherited(Migrations *migrations, const TraceState *outline,
                           const TraceRecord *record)
{
    const SlotMigration *last = migrations_last(migrations, UINT64_MAX);
    if (!last || last->status != MIGRATION_STOPPED || last->transfers.count == 0) return;
    SlotTransfer transfer = last->transfers.items[last->transfers.count - 1];
    HostId source = find_claimant(outline, transfer.slot, record->host);
    if (transfer.slot != record->u.SLOT_CLOSED.slot || has_moved(last, &transfer) ||
        source == HOST_NONE || transfer.from == record->host)
        return;
    transfer.from = source;
    transfer.to = record->host;
    SlotMigration *migration = need_unplanned(migrations, record);
    add_transfer(migration, transfer, record);
    if (migration->open == 0 && is_series(migration)) end(migration, true, record);
}

static void take_closed(Migrations *migrations, const TraceState *outline,
                        const TraceRecord *record)
{
    uint16_t slot = record->u.SLOT_CLOSED.slot;
    SlotTransfer *transfer = open_transfer(migrations, slot);
    migrations->closed = moment_of(record);
    migrations->closed_slot = slot;
    bool is_taken = record->u.SLOT_CLOSED.importing && claims(outline, record->host, slot);
    if (is_taken && !transfer) take_inherited(migrations, outline, record);
    if (!transfer) return;
    if (is_taken) take_assigned(migrations, outline, *transfer, record);
    if (!has_mark(&outline->hosts.items[transfer->from], slot) &&
        !has_mark(&outline->hosts.items[transfer->to], slot))
        close_transfer(migrations, transfer, record);
}

/* Returns the primary that `host` replicates, as after a failover, or else `host` itself. */
static HostId primary_or_self(const TraceState *outline, HostId host)
{
    HostId primary = state_host_of(outline, state_own_entry(outline, host)->primary);
    return primary == HOST_NONE ? host : primary;
}

/* When `--cluster fix` ends, counts the open slots that it gave to their targets by ADDSLOTS, which shows no move. */
static void take_fixed(Migrations *migrations, const TraceState *outline, const TraceRecord *record)
{
    uint64_t fix = record->u.OPERATION_ENDED.operation;
    for (uint32_t i = array_until(&migrations->list, fix); i-- > 0;) {
        for (uint32_t k = 0; k < migrations->list.items[i].transfers.count; k++) {
            SlotTransfer transfer = migrations->list.items[i].transfers.items[k];
            if (transfer.closed.seq < fix) continue;
            HostId successor = primary_or_self(outline, transfer.to);
            if (!state_runs_node(&outline->hosts.items[transfer.to]) &&
                state_runs_node(&outline->hosts.items[transfer.from]))
                successor = find_claimant(outline, transfer.slot, transfer.from);
            if (successor != HOST_NONE && successor != primary_or_self(outline, transfer.from))
                transfer.to = successor;
            if (!claims(outline, transfer.to, transfer.slot) ||
                has_moved(&migrations->list.items[i], &transfer) ||
                has_moved(migrations_of_operation(migrations, fix), &transfer))
                continue;
            add_transfer(need_unplanned(migrations, record), transfer, record);
        }
    }
}

/* Counts the keys of a slot that a failed operation has moved but not reported. It can fail while it informs the other
 * nodes. If a concurrent operation plans the same move and goes on, the move was that operation's. */
static void take_last_slot(const Migrations *migrations, SlotMigration *migration,
                           const TraceRecord *record)
{
    MovedSlot *last =
        migration->moves.count > 0 ? &migration->moves.items[migration->moves.count - 1] : NULL;
    if (!last || last->reported != UINT64_MAX) return;
    last->reported = record->seq;
    for (uint32_t i = 0; i < migrations->list.count; i++) {
        const SlotMigration *other = &migrations->list.items[i];
        uint32_t place = place_in_plan(other, last->slot, last->to);
        if (other->status != MIGRATION_RUNNING || place > other->moves.count) continue;
        migration->moves.count--;
        return;
    }
}

static void take_ended(Migrations *migrations, const TraceState *outline, const TraceRecord *record)
{
    const RunningOperation *operation =
        find_operation(migrations, record->u.OPERATION_ENDED.operation);
    if (!operation) return;
    if (operation == running_fix(migrations)) take_fixed(migrations, outline, record);
    SlotMigration *migration = migrations_of_operation(migrations, operation->seq);
    if (migration) end(migration, record->u.OPERATION_ENDED.done, record);
    if (migration) take_last_slot(migrations, migration, record);
    array_remove(&migrations->operations, (uint32_t)(operation - migrations->operations.items));
}

static void take_keys(Migrations *migrations, const TraceRecord *record)
{
    SlotTransfer *transfer = open_transfer(migrations, record->u.SLOT_KEYS.slot);
    if (transfer && transfer->to == record->host) transfer->keys = record->u.SLOT_KEYS.keys;
}

/* A target that exits because it cannot save nodes.conf has not taken its last slots: no node or file knows of that. */
static void drop_unsaved_moves(SlotMigration *migration, const TraceRecord *exit)
{
    const MovedSlot *moves = migration->moves.items;
    uint32_t count = migration->moves.count;
    if (count == 0 || exit->u.PROCESS_EXITED.reason != EXIT_FAILED) return;
    MovedSlot last = moves[count - 1];
    bool is_confirmed = last.reported > 0 && last.reported < UINT64_MAX;
    if (is_confirmed || last.to != exit->host || last.time + SAVE_TIME < exit->time) return;
    while (count > 0 && moves[count - 1].seq == last.seq) count--;
    migration->moves.count = count;
}

/* Ends a series of unplanned moves as stopped when the source or target of one of its open slots exits. */
static void take_exit(Migrations *migrations, const TraceRecord *record)
{
    for (uint32_t i = 0; i < migrations->list.count; i++)
        drop_unsaved_moves(&migrations->list.items[i], record);
    for (uint32_t slot = 0; migrations->open && slot < SLOT_COUNT; slot++) {
        const SlotTransfer *transfer = open_transfer(migrations, slot);
        if (!transfer || (transfer->from != record->host && transfer->to != record->host)) continue;
        SlotMigration *migration = of_open_slot(migrations, transfer->slot);
        if (is_series(migration)) end(migration, false, record);
    }
}

/* --- atomic migration --- */

static void plan_atomic(SlotMigration *migration, const AtomicEvent *event, const uint64_t *slots)
{
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0), after; first < SLOT_COUNT;
         first = bitset_next(slots, SLOT_COUNT, after)) {
        after = bitset_next_clear(slots, SLOT_COUNT, first);
        add_range(migration, (PlannedRange){(uint16_t)first, (uint16_t)(after - 1), event->source,
                                            event->target});
    }
}

static void move_atomic(SlotMigration *migration, const AtomicEvent *event, const uint64_t *slots)
{
    MovedSlot move = {event->seq,    event->time,   0,
                      event->source, event->target, .keys = event->keys};
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        move.slot = (uint16_t)slot;
        array_push(NULL, &migration->moves, move);
        move.keys = 0;
    }
}

/* Returns the last migration that has had a phase of the same slots and target, or NULL. */
static SlotMigration *find_repeated(const Migrations *migrations, const AtomicEvent *event)
{
    for (uint32_t i = migrations->list.count; i-- > 0;) {
        SlotMigration *migration = &migrations->list.items[i];
        for (uint32_t k = migration->atomic.count; k-- > 0;) {
            const AtomicEvent *earlier = &migration->atomic.items[k];
            if (earlier->slots == event->slots && earlier->target == event->target)
                return migration;
        }
    }
    return NULL;
}

/* Returns the migration of a phase's slots, even an ended one. Returns NULL if the phase begins a new one, as a retry
 * does. */
static SlotMigration *find_atomic(const Migrations *migrations, const AtomicEvent *event,
                                  uint32_t slot)
{
    if (event->step == ATOMIC_CONNECTS) return find_running(migrations, slot, event->target);
    SlotMigration *migration = find_repeated(migrations, event);
    return migration ? migration : find_planned(migrations, slot, event->target);
}

/* A target of Redis retries a failed import by itself every second, also while the source is down. */
static bool is_futile_retry(const SlotMigration *migration, const AtomicEvent *event,
                            const TraceState *outline)
{
    if (migration->atomic.count == 0 || outline->hosts.items[event->source].status != PROCESS_DEAD)
        return false;
    const AtomicEvent *last = &migration->atomic.items[migration->atomic.count - 1];
    return last->is_target && last->step == ATOMIC_FAILED && last->slots == event->slots;
}

static void take_atomic(Migrations *migrations, const TraceState *outline,
                        const TraceRecord *record)
{
    const TraceATOMIC_MIGRATION *step = &record->u.ATOMIC_MIGRATION;
    if (step->peer >= outline->nodes.count || step->slots == SLOTS_EMPTY ||
        step->slots >= bitpool_count(outline->slots))
        return;
    HostId peer = outline->nodes.items[step->peer].host;
    AtomicEvent event = {.seq = record->seq,
                         .time = record->time,
                         .source = step->importing ? peer : record->host,
                         .target = step->importing ? record->host : peer,
                         .is_target = step->importing,
                         .step = step->step,
                         .slots = step->slots,
                         .keys = step->keys};
    const uint64_t *slots = bitpool_words(outline->slots, step->slots);
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0);
    const SlotMigration *earlier = find_repeated(migrations, &event);
    if (earlier && is_futile_retry(earlier, &event, outline)) return;
    SlotMigration *migration = find_atomic(migrations, &event, first);
    if (!migration) {
        migration = begin(migrations, NULL, record);
        plan_atomic(migration, &event, slots);
        migrations_link_plan(migrations, outline);
    }
    event.planned_source = event.source;
    for (uint32_t i = 0; i < migration->plan.count; i++)
        if (bitset_has(slots, migration->plan.items[i].first))
            event.planned_source = migration->plan.items[i].from;
    array_push(NULL, &migration->atomic, event);
    if (event.is_target && event.step == ATOMIC_DONE) move_atomic(migration, &event, slots);
    if (migration->operation == 0 && atomic_step_is_final(event.step))
        end(migration, event.step == ATOMIC_DONE, record);
}

void migrations_take(Migrations *migrations, const TraceState *outline, const TraceRecord *record)
{
    uint32_t hosts = outline->hosts.count;
    switch ((unsigned)record->type) {
    case TRACE_OPERATION_BEGUN: take_begun(migrations, record); break;
    case TRACE_OPERATION_STEPS: take_steps(migrations, record); break;
    case TRACE_OPERATION_PLAN: take_plan(migrations, outline, record); break;
    case TRACE_OPERATION_MOVED: take_moved(migrations, hosts, record); break;
    case TRACE_OPERATION_ENDED: take_ended(migrations, outline, record); break;
    default: break;
    }
    if (record->host >= hosts) return;
    switch ((unsigned)record->type) {
    case TRACE_ROLE_CHANGED: migrations->role_change = record->seq; break;
    case TRACE_SLOT_OPENED: take_opened(migrations, outline, record); break;
    case TRACE_SLOT_KEYS: take_keys(migrations, record); break;
    case TRACE_SLOT_CLOSED: take_closed(migrations, outline, record); break;
    case TRACE_PROCESS_EXITED: take_exit(migrations, record); break;
    case TRACE_ATOMIC_MIGRATION: take_atomic(migrations, outline, record); break;
    default: break;
    }
}

void migrations_deinit(Migrations *migrations)
{
    for (uint32_t i = 0; i < migrations->list.count; i++) {
        SlotMigration *migration = &migrations->list.items[i];
        array_deinit(NULL, &migration->plan);
        array_deinit(NULL, &migration->moves);
        array_deinit(NULL, &migration->transfers);
        array_deinit(NULL, &migration->atomic);
    }
    array_deinit(NULL, &migrations->list);
    array_deinit(NULL, &migrations->operations);
    if (migrations->open) mem_free(NULL, migrations->open, SLOT_COUNT * sizeof(TransferIndex));
    migrations->open = NULL;
}

const SlotMigration *migrations_last(const Migrations *migrations, uint64_t seq)
{
    uint32_t count = array_until(&migrations->list, seq);
    return count > 0 ? &migrations->list.items[count - 1] : NULL;
}
