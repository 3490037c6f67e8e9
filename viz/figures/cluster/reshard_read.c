/* reshard_read.c -- reads a migration's sources and targets, and the slots' owners; see reshard_parts.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include "sim/trace/record.h"
#include "viz/figures/input/targets.h"

#include <string.h>

#define STALL_LEAST (2 * SIM_SEC)

static FigureText copy_text(const Model *model, const SlotMigration *migration)
{
    AtomicModel move = model_atomic_move(model, migration, SLOT_COUNT);
    if (!move.is_there || move.keys == 0 || move.taken != SIM_TIME_NEVER ||
        move.released != SIM_TIME_NEVER ||
        migration_status(migration, (Moment){model->state.seq, model->time}) != MIGRATION_RUNNING)
        return (FigureText){""};
    uint32_t keys =
        move.came > move.keys ? move.came : move.keys; /* clients add keys during the copy */
    return bands_text("%s of %s copied", count_text(move.came).chars,
                      bands_count(keys, "key").chars);
}

FigureText reshard_stall(const FigureInput *input, const SlotMigration *migration)
{
    static const TraceType types[] = {TRACE_SLOT_OPENED, TRACE_SLOT_KEYS, TRACE_ATOMIC_MIGRATION};
    Moment now = {input->model->state.seq, input->model->time};
    uint32_t moves = array_until(&migration->moves, now.seq);
    SimTime last = moves > 0 ? migration->moves.items[moves - 1].time : migration->begin.time;
    TraceRecord record;
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = figure_records(input, types[i], migration->begin.seq);
        if (records_take_last(&records, &record) && record.time > last) last = record.time;
    }
    if (migration_status(migration, now) != MIGRATION_RUNNING || now.time < last + STALL_LEAST)
        return (FigureText){""};
    return bands_text("no progress for %u s", (unsigned)((now.time - last) / SIM_SEC));
}

static void add_host(ReshardSide *side, HostId host, const PairProgress *pair)
{
    if (!bitset_has(side->members, host)) side->hosts[side->host_count++] = host;
    bitset_add(side->members, host);
    side->planned[host] += pair->planned;
}

static void read_progress(Reshard *self)
{
    const Model *model = self->input->model;
    MigrationProgress one = {0}, *all = &self->progress;
    all->status = MIGRATION_FINISHED;
    all->open_slot = SLOT_COUNT;
    self->has_plan = true;
    for (const SlotMigration *migration = self->first; migration <= self->last; migration++) {
        migration_progress(migration, (Moment){model->state.seq, model->time}, &one);
        if (all->status != MIGRATION_RUNNING && one.status != MIGRATION_FINISHED)
            all->status = one.status;
        if (one.open_slot < SLOT_COUNT) all->open_slot = one.open_slot;
        all->planned += one.planned;
        all->moved += one.moved;
        all->is_atomic = one.is_atomic;
        self->has_plan = self->has_plan && one.planned > 0;
        for (uint32_t i = 0; i < one.pairs.count; i++) {
            const PairProgress *pair = &one.pairs.items[i];
            array_push(NULL, &all->pairs, *pair);
            add_host(&self->sources, pair->from, pair);
            add_host(&self->targets, pair->to, pair);
        }
    }
    migration_progress_deinit(&one);
}

/* Reads the current slot owners: from the model for its main cluster, and otherwise from the primaries' claims. */
static void read_present_owners(Reshard *self)
{
    const Model *model = self->input->model;
    const HostModel *target = &model->hosts.items[self->targets.hosts[0]];
    HostId *now = self->owners[BAR_NOW];
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        now[slot] = target->is_apart ? HOST_NONE : model->holder_host[slot];
    for (uint32_t host = 0; target->is_apart && host < model->hosts.count; host++) {
        if (model->hosts.items[host].cluster != target->cluster) continue;
        const uint64_t *slots = bitpool_words(model->state.slots, model->hosts.items[host].slots);
        for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
             slot = bitset_next(slots, SLOT_COUNT, slot + 1))
            now[slot] = (HostId)host;
    }
}

/* For an unfinished migration, sets the owners of its slots in `bar`: the targets for BAR_PLAN, else the sources. */
static void apply_plan(Reshard *self, const SlotMigration *migration, ReshardBar bar)
{
    if (array_until(&migration->moves, self->input->model->state.seq) >= migration->planned) return;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        const PlannedRange *range = &migration->plan.items[i];
        bitset_add_range(self->moving, range->first, range->last + 1U);
        for (uint32_t slot = range->first; slot <= range->last; slot++)
            self->owners[bar][slot] = bar == BAR_PLAN ? range->to : range->from;
    }
}

static void read_owners(Reshard *self)
{
    read_present_owners(self);
    memcpy(self->owners[BAR_BEFORE], self->owners[BAR_NOW], sizeof(self->owners[0]));
    memcpy(self->owners[BAR_PLAN], self->owners[BAR_NOW], sizeof(self->owners[0]));
    for (ptrdiff_t k = 0; k <= self->last - self->first; k++) {
        const SlotMigration *undone = self->last - k;
        for (uint32_t i = array_until(&undone->moves, self->input->model->state.seq); i-- > 0;) {
            const MovedSlot *move = &undone->moves.items[i];
            self->owners[BAR_BEFORE][move->slot] = move->from;
            bitset_add(self->moving, move->slot);
        }
        apply_plan(self, undone, BAR_BEFORE);
        const SlotMigration *planned = self->first + k;
        apply_plan(self, planned, BAR_PLAN);
        for (uint32_t i = 0, count = array_until(&planned->moves, self->input->model->state.seq);
             i < count; i++)
            self->owners[BAR_PLAN][planned->moves.items[i].slot] = planned->moves.items[i].to;
    }
    if (self->progress.open_slot < SLOT_COUNT) bitset_add(self->moving, self->progress.open_slot);
}

/* Chooses the hue of each host. A source that has lost its last slot and now replicates a target keeps its old hue. */
static void read_hues(Reshard *self)
{
    const Model *model = self->input->model;
    uint16_t before[HOSTS_MAX];
    model_shards_at(model, 0, self->first->begin.seq, before);
    for (uint32_t host = 0; host < model->hosts.count; host++)
        self->shards[host] = model_shard_of(model, host);
    for (uint32_t i = 0; i < self->targets.host_count; i++) {
        HostId host = self->targets.hosts[i];
        self->shards[host] = figure_node_look(model, host).shard;
    }
    for (uint32_t i = 0; i < self->sources.host_count; i++) {
        HostId host = self->sources.hosts[i];
        if (model->hosts.items[host].slot_count == 0) self->shards[host] = before[host];
    }
    figure_color_targets(self->diagram, model, &self->progress);
}

/* Counts each host's slots before, now and as planned. */
static void read_shares(Reshard *self)
{
    for (ReshardBar bar = 0; bar < BAR_COUNT; bar++) {
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
            if (self->owners[bar][slot] != HOST_NONE) self->shares[bar][self->owners[bar][slot]]++;
    }
    /* `scale` chooses its slots again after each step, but keeps the totals. Those of several plans can overlap. */
    if (!self->has_plan || self->progress.status != MIGRATION_RUNNING || self->first != self->last)
        return;
    for (uint32_t host = 0; host < self->input->model->hosts.count; host++) {
        uint32_t most = self->shares[BAR_BEFORE][host] + self->targets.planned[host];
        if (most >= self->sources.planned[host])
            self->shares[BAR_PLAN][host] = (uint16_t)(most - self->sources.planned[host]);
    }
}

void reshard_read(Reshard *self)
{
    self->copy = copy_text(self->input->model, self->last);
    read_progress(self);
    read_owners(self);
    read_shares(self);
    read_hues(self);
}

bool reshard_takes_part(const Reshard *self, HostId host)
{
    return bitset_has(self->sources.members, host) || bitset_has(self->targets.members, host);
}
