/* walk_crash.c -- see walk_crash.h. The captions take their numbers from the figure, so that both agree. */
#include "viz/figures/migration/walk_crash.h"

#include "sim/analysis/metrics/impact.h"
#include "sim/trace/record.h"
#include "viz/figures/migration/counts.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The other node notices a closed connection, and a new primary announces itself, within this time. */
constexpr SimSpan SETTLE_TIME = 200 * SIM_MS;
/* An outcome is awaited for two node timeouts and this time, which covers an election or a pause of writes. */
constexpr SimSpan OUTCOME_TIME = 12 * SIM_SEC;

/* --- steps --- */

bool walk_crash_find(const RunIndex *index, HostId from, HostId to, Moment begin, Moment end,
                     TraceRecord *exit)
{
    Records exits = records_between(&index->records, TRACE_PROCESS_EXITED, begin.seq, index->seq);
    while (records_take_first(&exits, exit) && (end.seq == 0 || exit->time <= end.time))
        if (exit->host == from || exit->host == to) return true;
    return false;
}

static bool has_restarted(const RunIndex *index, const TraceRecord *exit, uint64_t until)
{
    Records starts = records_between(&index->records, TRACE_PROCESS_STARTED, exit->seq, until);
    for (TraceRecord start; records_take_first(&starts, &start);)
        if (start.host == exit->host) return true;
    return false;
}

static const Promotion *find_promotion(const RunIndex *index, const TraceRecord *exit)
{
    const Failovers *failovers = &index->facts->failovers;
    for (uint32_t i = array_until(&failovers->promotions, exit->seq);
         i < failovers->promotions.count; i++)
        if (failovers->promotions.items[i].replaced == exit->host)
            return &failovers->promotions.items[i];
    return nullptr;
}

/* No replica stands for election in place of a primary without slots. */
static bool can_be_replaced(const TraceState *outline, HostId host)
{
    uint64_t claimed[BITSET_WORDS(SLOT_COUNT)] = {};
    bool has_replica = false;
    for (uint32_t i = 0; i < outline->hosts.count; i++) {
        if (!state_runs_node(&outline->hosts.items[i])) continue;
        const Belief *own = state_own_entry(outline, (HostId)i);
        const uint64_t *slots = bitpool_words(outline->slots, own->slots);
        has_replica |= state_host_of(outline, own->primary) == host;
        for (size_t k = 0; own->slots != SLOTS_EMPTY && k < ARRAY_LENGTH(claimed); k++)
            claimed[k] |= slots[k];
    }
    return has_replica && bitset_count(claimed, ARRAY_LENGTH(claimed)) < SLOT_COUNT;
}

/* Removes the steps after the exit, and returns the last of them that is a reaction to it: one that was under way, or
 * the abort of an atomic migration, which may wait for a timeout. It is zero if there is none. */
static Moment drop_later_steps(SlotWalk *walk, const TraceRecord *exit, SimTime limit)
{
    Moment reaction = {};
    while (walk->count > 0 && walk->steps[walk->count - 1].at.seq > exit->seq) {
        SlotStep step = walk->steps[--walk->count];
        SimTime latest = step.kind == SLOT_STEP_ABORT ? limit : exit->time + SETTLE_TIME;
        if (reaction.seq == 0 && step.at.time <= latest) reaction = step.at;
    }
    return reaction;
}

void walk_crash_add(const RunIndex *index, const TraceRecord *exit, SlotWalk *walk)
{
    const Trace *trace = index->records.trace;
    const TraceState *outline = &index->facts->outline;
    SimTime limit = exit->time + OUTCOME_TIME +
                    2 * (SimSpan)outline->hosts.items[exit->host].node_timeout_ms * SIM_MS;
    Moment outcome = drop_later_steps(walk, exit, limit);
    bool is_paused = walk->count > 0 && walk->steps[walk->count - 1].kind == SLOT_STEP_PAUSE &&
                     exit->host == walk->to && outcome.seq == 0;
    /* What the crash has destroyed is recorded after it, at the same time. */
    uint64_t last = trace_last_at(trace, exit->time);
    Moment crash = {last < index->seq ? last : index->seq, exit->time};
    size_t size = strlen(walk->rows);
    snprintf(walk->rows + size, sizeof(walk->rows) - size, "crash\t%" PRIu64 "\n", exit->seq);
    walk->crashed = exit->host;
    walk->is_killed = exit->u.PROCESS_EXITED.reason == EXIT_KILLED;
    walk->steps[walk->count++] = (SlotStep){crash, SLOT_STEP_CRASH};

    const Promotion *promotion = find_promotion(index, exit);
    if (promotion && promotion->time > limit) promotion = nullptr;
    if (has_restarted(index, exit, promotion ? promotion->seq : index->seq)) return;
    SimTime known = promotion ? promotion->time + SETTLE_TIME : exit->time + SETTLE_TIME;
    /* The outcome comes before a retry, which the close-up does not show. */
    if (promotion &&
        migrations_last(&index->facts->migrations, trace_last_at(trace, known))->begin.seq >
            promotion->seq)
        known = promotion->time;
    if (promotion && known > outcome.time) outcome = (Moment){trace_last_at(trace, known), known};
    if (is_paused || (!promotion && can_be_replaced(outline, exit->host))) known = limit;
    if (trace_last_at(trace, known) >= index->seq) walk->awaited = known;
    else if (outcome.seq > crash.seq)
        walk->steps[walk->count++] = (SlotStep){outcome, SLOT_STEP_OUTCOME};
}

/* --- sentences --- */

typedef struct Aftermath {
    const Model *model;
    Migration migration; /* with the new primaries as its hosts */
    KeyCounts counts;
} Aftermath;

static const char *name_of(const Aftermath *self, Side side)
{
    return self->model->state.hosts.items[self->migration.hosts[side]].name;
}

static bool runs(const Aftermath *self, Side side)
{
    return state_runs_node(&self->model->state.hosts.items[self->migration.hosts[side]]);
}

static void append_all_keys(const Aftermath *self, Side side, Text *out)
{
    uint32_t total = counts_total(&self->counts);
    text_append(out, "*%s* %s ", name_of(self, side), runs(self, side) ? "has" : "had");
    if (total > 1) text_append(out, "**all %s keys**", count_text(total).chars);
    else text_append(out, total == 1 ? "**the only key**" : "**all keys**");
}

/* An atomic migration marks no slot, and deletes no key before the switch. */
static void append_atomic(const Aftermath *self, Text *out)
{
    Side owner = migration_side(&self->migration, self->migration.owner);
    bool has_all =
        owner != SIDE_COUNT && counts_held(&self->counts, owner) == counts_total(&self->counts);
    text_append(out, "No slot is left open");
    if (has_all) {
        text_append(out, ", and the owner ");
        append_all_keys(self, owner, out);
    }
    text_append(out, ".");
}

/* Says how clients get to the keys at the target. */
static void append_redirection(const Aftermath *self, Text *out)
{
    const Migration *migration = &self->migration;
    OpenSlotModel open = {};
    if (migration->owner == migration->hosts[SIDE_TARGET]) {
        text_append(out, runs(self, SIDE_TARGET) ? ", which owns the slot" : ", the new owner");
    } else if (!runs(self, SIDE_TARGET) &&
               migration_claims(self->model, migration->hosts[SIDE_TARGET], migration->slot) &&
               !migration_claims(self->model, migration->hosts[SIDE_SOURCE], migration->slot)) {
        text_append(out, ", the new owner");
    } else if (!runs(self, SIDE_SOURCE) || migration->owner != migration->hosts[SIDE_SOURCE]) {
        text_append(out, ", which does not own the slot");
    } else if (model_slot_is_open(self->model, migration->slot, migration->owner, &open) &&
               open.migrating && open.target != HOST_NONE) {
        text_append(out, ", %s *%s* still replies `ASK` with *%s*",
                    open.target == migration->hosts[SIDE_TARGET] ? "and" : "but",
                    name_of(self, SIDE_SOURCE), self->model->state.hosts.items[open.target].name);
    } else {
        text_append(out, ", but the owner *%s* sends no client there", name_of(self, SIDE_SOURCE));
    }
}

static void append_classic(const Aftermath *self, Text *out)
{
    uint32_t moved = counts_held(&self->counts, SIDE_TARGET), total = counts_total(&self->counts);
    if (moved == 0) {
        if (total > 0) append_all_keys(self, SIDE_SOURCE, out);
        else text_append(out, self->counts.is_known ? "The slot has no keys" : "No key has moved");
        if (model_slot_is_open(self->model, self->migration.slot, HOST_NONE, nullptr))
            text_append(out, ", and the slot is still open");
    } else if (self->counts.copies > 0 && runs(self, SIDE_SOURCE) && runs(self, SIDE_TARGET) &&
               self->migration.successors[SIDE_SOURCE] != HOST_NONE) {
        text_append(out, "**%s key%s on both** *%s* and *%s*: the deletion was not replicated",
                    count_text(self->counts.copies).chars,
                    self->counts.copies == 1 ? " is" : "s are", name_of(self, SIDE_SOURCE),
                    name_of(self, SIDE_TARGET));
    } else {
        bool is_there = runs(self, SIDE_TARGET);
        text_append(out, "**%s of %s key%s** %s on *%s*", count_text(moved).chars,
                    count_text(total).chars, total == 1 ? "" : "s",
                    moved == 1 ? (is_there ? "is" : "was") : (is_there ? "are" : "were"),
                    name_of(self, SIDE_TARGET));
        append_redirection(self, out);
    }
    text_append(out, ".");
}

static void append_event(const SlotWalk *walk, const Aftermath *self, const RunIndex *index,
                         Text *out)
{
    const Model *model = self->model;
    const HostState *hosts = model->state.hosts.items;
    const char *role = walk->crashed == walk->from ? "source" : "target",
               *name = hosts[walk->crashed].name;
    const AtomicModel *atomic = self->migration.atomic;
    HostId successor =
        failovers_successor(&index->facts->failovers, walk->crashed, model->state.seq);
    SimSpan age = model->time - walk->steps[slot_walk_crash(walk)].at.time;
    if (walk->steps[walk->shown].kind == SLOT_STEP_CRASH)
        text_append(out, "The %s *%s* %s during the move of ", role, name,
                    walk->is_killed ? "crashes" : "goes down");
    else if (successor != HOST_NONE)
        text_append(out, "%s s later, *%s* has replaced *%s*, the %s of ",
                    impact_seconds(age).chars, hosts[successor].name, name, role);
    else if (atomic && atomic->taken == SIM_TIME_NEVER)
        text_append(out, "*%s* gives up on *%s*, and aborts the move of ",
                    hosts[walk->crashed == walk->from ? walk->to : walk->from].name, name);
    else text_append(out, "No replica has replaced *%s*, the %s of ", name, role);
    if (self->migration.slot_count > 1)
        text_append(out, "**%s slots**.", count_text(self->migration.slot_count).chars);
    else text_append(out, "**slot %u**.", walk->slot);
}

void walk_crash_caption(const SlotWalk *walk, const Model *model, const RunIndex *index,
                        Text *event, Text *effect)
{
    FigureInput input = {.model = model, .index = index, .rows = trace_text(walk->rows)};
    Aftermath self = {.model = model};
    bool is_found = migration_find(&input, &self.migration);
    append_event(walk, &self, index, event);
    if (!is_found) return;
    self.counts = counts_find(&input, &self.migration);
    migration_show_successors(&input, &self.migration);
    uint32_t lost = self.counts.lost[SIDE_SOURCE] + self.counts.lost[SIDE_TARGET];
    if (lost > 0)
        text_append(effect, "**%s key%s lost**: no replica or disk has a copy.",
                    count_text(lost).chars, lost == 1 ? " is" : "s are");
    else if (self.migration.atomic) append_atomic(&self, effect);
    else append_classic(&self, effect);
}
