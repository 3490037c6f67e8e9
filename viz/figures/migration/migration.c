/* migration.c -- see migration.h. */
#include "viz/figures/migration/migration.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"
#include "sim/trace/narration/steps.h"

#include <string.h>

/* Most unrelated records (about other slots, or other commands of the operator) that a backward search skips. */
#define OTHER_MARKS_MAX 64u
#define CLAIMS_MAX      1024u /* most records examined for the change of owner */

Side migration_side(const Migration *migration, HostId host)
{
    if (host == migration->hosts[SIDE_SOURCE]) return SIDE_SOURCE;
    return host == migration->hosts[SIDE_TARGET] ? SIDE_TARGET : SIDE_COUNT;
}

static bool set_has(const Model *model, SlotsId set, uint16_t slot)
{
    return set != SLOTS_EMPTY && bitset_has(bitpool_words(model->state.slots, set), slot);
}

bool migration_claims(const Model *model, HostId host, uint16_t slot)
{
    return host < model->hosts.count && set_has(model, model->hosts.items[host].slots, slot);
}

bool migration_own_slots(const Model *model, const TraceRecord *record, uint16_t slot,
                         bool *has_slot)
{
    if (figure_host_of(model, record->u.PEER_SLOTS.peer) != record->host) return false;
    *has_slot = set_has(model, record->u.PEER_SLOTS.slots, slot);
    return true;
}

/* --- the slot --- */

int migration_named_slot(const FigureInput *input)
{
    uint32_t slot;
    TraceText key;
    if (figure_number(input, "slot", SLOT_COUNT - 1, &slot)) return (int)slot;
    return figure_option(input, "key", 0, &key) ? request_key_slot(key) : -1;
}

const SlotMigration *migration_followed(const FigureInput *input)
{
    uint32_t seq;
    if (!figure_number(input, "migration", UINT32_MAX, &seq) || seq > input->model->state.seq)
        return NULL;
    return migrations_last(&input->index->facts->migrations, seq);
}

static uint64_t last_record(const FigureInput *input, TraceType type)
{
    Records records = figure_records(input, (int)type, 0);
    return records.count > 0 ? records.seqs[records.count - 1] : 0;
}

/* The slot that is moving, else one that was left open, else the last one that moved. */
static int current_slot(const Model *model)
{
    const OperationModel *operation = &model->operation;
    uint16_t last = model->migration.slot;
    bool is_running = operation->seq > 0 && operation->ended == 0;
    if (last < SLOT_COUNT && (is_running || model_slot_is_open(model, last, HOST_NONE, NULL)))
        return last;
    if (model->open_slots.count > 0) return model->open_slots.items[0].slot;
    if (last < SLOT_COUNT) return last;
    return operation->plan.count > 0 ? operation->plan.items[0].first : -1;
}

/* --- the two nodes --- */

/* Returns the record at which a lesson chose this figure, or 0. A migration that ended before it is not shown. */
static uint64_t horizon(const FigureInput *input)
{
    return input->beats ? input->scene.seq : 0;
}

static bool find_atomic(const FigureInput *input, int named_slot, uint32_t followed,
                        Migration *migration)
{
    const Model *model = input->model;
    const AtomicModel *atomic = &model->operation.atomic;
    uint64_t last = last_record(input, TRACE_ATOMIC_MIGRATION);
    if (followed < SLOT_COUNT) {
        const SlotMigration *whole = migration_followed(input);
        if (whole) migration->followed = model_atomic_move(model, whole, followed);
        atomic = &migration->followed;
    }
    if (!atomic->is_there || atomic->set == SLOTS_EMPTY) return false;
    if (followed == SLOT_COUNT && last < last_record(input, TRACE_SLOT_OPENED)) return false;
    if (last < horizon(input) && atomic->released != SIM_TIME_NEVER) return false;
    if (named_slot >= 0 && !set_has(model, atomic->set, (uint16_t)named_slot)) return false;

    const uint64_t *slots = bitpool_words(model->state.slots, atomic->set);
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (named_slot >= 0 && slot != (uint32_t)named_slot) continue;
        if (migration->slot_count++ == 0) migration->slot = (uint16_t)slot;
        migration->last_slot = (uint16_t)slot;
    }
    migration->atomic = atomic;
    migration->hosts[SIDE_SOURCE] = atomic->source;
    migration->hosts[SIDE_TARGET] = atomic->target;
    migration->began = model->operation.seq;
    return true;
}

/* redis-cli --cluster fix sets the slot to IMPORTING on the source, which still has it MIGRATING, so that the source
 * accepts MIGRATE. This function recognises that case, which is not a migration in the other direction. */
static bool is_second_mark(const FigureInput *input, const Migration *migration,
                           const TraceRecord *earlier)
{
    if (migration->marked[SIDE_SOURCE] > 0 || earlier->u.SLOT_OPENED.importing ||
        earlier->host != migration->hosts[SIDE_TARGET])
        return false;
    Records records =
        records_between(&input->index->records, TRACE_SLOT_CLOSED, earlier->seq, migration->began);
    TraceRecord record;
    while (records_take_first(&records, &record)) {
        if (record.host == earlier->host && record.u.SLOT_CLOSED.slot == migration->slot)
            return false;
    }
    return true;
}

/* Reads the slot's SLOT_OPENED records backwards, as long as they name the same source and target. */
static void find_marks(const FigureInput *input, uint64_t until, Migration *migration)
{
    bool is_open = model_slot_is_open(input->model, migration->slot, HOST_NONE, NULL);
    Records records = records_between(&input->index->records, TRACE_SLOT_OPENED, 0, until);
    TraceRecord record;
    for (uint32_t others = 0; others < OTHER_MARKS_MAX && records_take_last(&records, &record);) {
        const TraceSLOT_OPENED *mark = &record.u.SLOT_OPENED;
        if (mark->slot != migration->slot) {
            others += migration->began > 0 || (!is_open && record.seq < input->scene.seq);
            continue;
        }
        Side side = mark->importing ? SIDE_TARGET : SIDE_SOURCE;
        HostId peer = figure_host_of(input->model, mark->peer);
        if (migration->began == 0 || is_second_mark(input, migration, &record)) {
            migration->marked[SIDE_TARGET] = 0;
            migration->hosts[side] = record.host;
            migration->hosts[!side] = peer;
        }
        if (migration->hosts[side] != record.host || migration->hosts[!side] != peer) break;
        if (migration->marked[side] == 0) migration->marked[side] = record.seq;
        migration->began = record.seq;
    }
}

/* Whether the slot left its MIGRATING and IMPORTING states before this figure began. A crash ends them too, without a
 * SLOT_CLOSED record. */
static bool is_past(const FigureInput *input, const Migration *migration)
{
    if (migration->began > horizon(input) ||
        model_slot_is_open(input->model, migration->slot, HOST_NONE, NULL))
        return false;
    return last_record(input, TRACE_SLOT_CLOSED) < horizon(input) &&
           last_record(input, TRACE_PROCESS_EXITED) < horizon(input);
}

/* Chooses the source and the target if no node has set the slot MIGRATING or IMPORTING yet: the slot's owner, and the
 * planned target or else another node of the figure. */
static void choose_nodes(const FigureInput *input, Migration *migration)
{
    const Model *model = input->model;
    HostId actors[64], *hosts = migration->hosts, owner = model->holder_host[migration->slot];
    uint32_t count = figure_actors(input, actors, ARRAY_LENGTH(actors));
    if (hosts[SIDE_SOURCE] == HOST_NONE && hosts[SIDE_TARGET] == HOST_NONE) {
        HostId planned = model->migration.target;
        if (figure_has_actor(input, owner)) hosts[SIDE_SOURCE] = owner;
        if (model->operation.ended == 0 && planned != owner && figure_has_actor(input, planned))
            hosts[SIDE_TARGET] = planned;
    }
    /* After a failover, the script can list the source's promoted replica as an actor, to serve as the source. */
    if (hosts[SIDE_SOURCE] != HOST_NONE && !figure_has_actor(input, hosts[SIDE_SOURCE]) &&
        owner != hosts[SIDE_TARGET] && figure_has_actor(input, owner))
        hosts[SIDE_SOURCE] = owner;
    for (uint32_t i = 0; i < count; i++) {
        if (figure_is_client(input, actors[i]) ||
            migration_side(migration, actors[i]) != SIDE_COUNT)
            continue;
        if (hosts[SIDE_SOURCE] == HOST_NONE) hosts[SIDE_SOURCE] = actors[i];
        else if (hosts[SIDE_TARGET] == HOST_NONE) hosts[SIDE_TARGET] = actors[i];
    }
}

/* --- progress --- */

static uint64_t find_taken(const FigureInput *input, const Migration *migration)
{
    Records records = figure_records(input, TRACE_PEER_SLOTS, migration->began);
    TraceRecord record;
    bool has_slot;
    if (migration->began == 0 || migration->owner != migration->hosts[SIDE_TARGET]) return 0;
    for (uint32_t i = 0; i < CLAIMS_MAX && records_take_first(&records, &record); i++) {
        if (record.host == migration->owner &&
            migration_own_slots(input->model, &record, migration->slot, &has_slot) && has_slot)
            return record.seq;
    }
    return migration->began;
}

/* Whether redis-cli was killed during this migration, and has not been started again. */
static bool is_operator_down(const FigureInput *input, const Migration *migration)
{
    Records ends = figure_records(input, TRACE_OPERATION_ENDED, migration->began);
    TraceRecord end, record;
    if (migration->began == 0 || !records_take_last(&ends, &end)) return false;
    if (strcmp(figure_text(end.u.OPERATION_ENDED.why).chars, OPERATION_KILLED) != 0) return false;
    if (last_record(input, TRACE_OPERATION_BEGUN) > end.seq) return false;
    const IndexEntries *orders = &input->index->orders;
    uint32_t first = array_until(orders, end.seq);
    for (uint32_t i = array_until(orders, input->model->state.seq), n = 0;
         i-- > first && n < OTHER_MARKS_MAX; n++) {
        trace_get(input->model->trace, orders->items[i].seq, &record);
        if (record.type != TRACE_CALL_SENT) continue;
        TraceText command = record.u.CALL_SENT.command;
        if (request_is_word(request_word(command, 0), "migrate") ||
            request_is_word(request_word(command, 1), "setslot"))
            return false;
    }
    return true;
}

static void read_state(const FigureInput *input, Migration *migration)
{
    const Model *model = input->model;
    migration->owner = model->holder_host[migration->slot];
    for (uint32_t i = 0; i < model->open_slots.count; i++) {
        const OpenSlotModel *open = &model->open_slots.items[i];
        if (open->slot != migration->slot) continue;
        if (open->migrating && open->source == migration->hosts[SIDE_SOURCE])
            migration->is_marked[SIDE_SOURCE] = true;
        if (open->importing && open->target == migration->hosts[SIDE_TARGET])
            migration->is_marked[SIDE_TARGET] = true;
    }
    migration->taken = find_taken(input, migration);
    migration->is_operator_down = is_operator_down(input, migration);
}

/* A replica records no key counts. It has the keys of its primary if none has been lost, or is still at risk. */
static HostId find_successor(const FigureInput *input, const Migration *migration, Side side)
{
    const RunFacts *facts = input->index->facts;
    const Model *model = input->model;
    const HostState *host = &model->state.hosts.items[migration->hosts[side]];
    HostId successor =
        failovers_successor(&facts->failovers, migration->hosts[side], model->state.seq);
    if (successor == HOST_NONE || host->status != PROCESS_DEAD || host->observed.keys_at_risk > 0 ||
        !state_runs_node(&model->state.hosts.items[successor]) || !model_has_observations(model))
        return HOST_NONE;
    Stretch since = {host->since, model->time + 1};
    return discards_within(&facts->lost_keys, migration->hosts[side], since) > 0 ? HOST_NONE
                                                                                 : successor;
}

void migration_show_successors(const FigureInput *input, Migration *migration)
{
    for (Side side = 0; side < SIDE_COUNT; side++) {
        if (migration->successors[side] == HOST_NONE) continue;
        migration->hosts[side] = migration->successors[side];
        migration->is_marked[side] = false;
        read_state(input, migration);
    }
}

bool migration_find(const FigureInput *input, Migration *migration)
{
    int slot = migration_named_slot(input);
    uint32_t followed = SLOT_COUNT; /* the slot in the option `follow`, which walkthroughs set */
    figure_number(input, "follow", SLOT_COUNT - 1, &followed);
    *migration = (Migration){.hosts = {HOST_NONE, HOST_NONE}, .successors = {HOST_NONE, HOST_NONE}};
    if (!find_atomic(input, slot, followed, migration)) {
        if (followed < SLOT_COUNT) slot = (int)followed;
        if (slot < 0) slot = current_slot(input->model);
        if (slot < 0 || slot >= SLOT_COUNT) return false;
        migration->slot = migration->last_slot = (uint16_t)slot;
        migration->slot_count = 1;
        Migration unmarked = *migration;
        uint32_t crash = UINT32_MAX; /* after it, Valkey marks the slot again on other nodes */
        bool is_late =
            figure_number(input, "crash", UINT32_MAX, &crash) && crash < input->model->state.seq;
        find_marks(input, is_late ? crash : input->model->state.seq, migration);
        if (is_past(input, migration)) *migration = unmarked;
        choose_nodes(input, migration);
    }
    uint32_t count = input->model->hosts.count;
    if (migration->hosts[SIDE_SOURCE] >= count || migration->hosts[SIDE_TARGET] >= count)
        return false;
    read_state(input, migration);
    for (Side side = 0; side < SIDE_COUNT && followed < SLOT_COUNT; side++)
        migration->successors[side] = find_successor(input, migration, side);
    return true;
}
