/* choice.c -- chooses which figure the dashboard's main panel (the stage) shows, from the trace up to the moment shown
 * (docs/internals/view.md §6). A figure stays for FIGURE_HOLD after its last event, so that short events do not make
 * the stage flicker. */
#include "viz/panels/stage/stage.h"

#include "sim/trace/record.h"
#include "viz/scene/film.h"
#include "viz/scene/panel.h"

#include <math.h>

/* After this long without an event, a slot that was left half migrated is no longer shown in a migration figure. */
#define ABANDONED     ((SimSpan)60 * SIM_SEC)
#define RECORDS_MAX   64u  /* most records of one type that are searched for a recent event */
#define DRAG_DISTANCE 8.0f /* px that the mouse must move for a click to become a drag */

static Records records_until_now(const Model *model, const UiState *ui, TraceType type)
{
    return records_between(&ui->index->records, (int)type, 0, model->state.seq);
}

/* The time of the last record of a type; 0 if there is none. */
static SimTime last_time(const Model *model, const UiState *ui, TraceType type)
{
    TraceRecord record;
    Records records = records_until_now(model, ui, type);
    return records_take_last(&records, &record) ? record.time : 0;
}

/* --- failure detection and elections --- */

static bool has_running_replica(const Model *model, HostId primary)
{
    NodeId node = model->state.hosts.items[primary].node;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (model->hosts.items[i].primary == node && state_runs_node(&model->state.hosts.items[i]))
            return true;
    }
    return false;
}

/* Returns true if a primary with slots is down or suspected, and detection or an election is still to come. */
static bool awaits_failover(const Model *model, HostId host)
{
    const HostModel *facts = &model->hosts.items[host];
    if (facts->slot_count == 0 || facts->shard >= model->shards.count) return false;
    if (model->shards.items[facts->shard].owner != host) return false;
    if (state_runs_node(&model->state.hosts.items[host])) return facts->worst_flag != 0;
    return facts->failed_by == 0 || has_running_replica(model, host);
}

/* Adds to `shards` those whose primary was the subject of a recent record of `type`: PFAIL, FAIL or a won election. */
static void add_recent_shards(const Model *model, const UiState *ui, TraceType type,
                              uint64_t *shards)
{
    TraceRecord record;
    Records records = records_until_now(model, ui, type);
    for (uint32_t n = 0; n < RECORDS_MAX && records_take_last(&records, &record); n++) {
        if (record.time + FIGURE_HOLD <= model->time) return;
        HostId host = type == TRACE_SUSPECTED ? panel_node_host(model, record.u.SUSPECTED.peer)
                      : type == TRACE_FAILED  ? panel_node_host(model, record.u.FAILED.peer)
                                              : record.host;
        if (model_shard_of(model, host) < HOSTS_MAX && model->hosts.items[host].slot_count > 0)
            bitset_add(shards, model_shard_of(model, host));
    }
}

/* Returns true if exactly one shard is failing over, which is what the election figure can show. The failure of several
 * shards, or of a zone, needs the cluster figure. */
static bool is_one_failover(const Model *model, const UiState *ui)
{
    uint64_t shards[BITSET_WORDS_HOSTS] = {0};
    uint32_t down_in_zones = 0;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostState *process = &model->state.hosts.items[i];
        down_in_zones += process->status == PROCESS_DEAD && process->zone[0] != '\0';
        bool is_candidate = model->election.active && model->election.candidate == i;
        if ((is_candidate || awaits_failover(model, (HostId)i)) &&
            model_shard_of(model, i) < HOSTS_MAX)
            bitset_add(shards, model_shard_of(model, i));
    }
    add_recent_shards(model, ui, TRACE_SUSPECTED, shards);
    add_recent_shards(model, ui, TRACE_FAILED, shards);
    add_recent_shards(model, ui, TRACE_ELECTION_WON, shards);
    return down_in_zones < 2 && bitset_count(shards, BITSET_WORDS_HOSTS) == 1;
}

/* --- moving slots --- */

/* Returns true if the migration should still be shown. A finished one disappears at the script's next step. */
static bool is_migration_recent(const Model *model, const UiState *ui)
{
    static const TraceType events[] = {TRACE_SLOT_OPENED,   TRACE_SLOT_KEYS, TRACE_SLOT_CLOSED,
                                       TRACE_CALL_SENT,     TRACE_STEP,      TRACE_SAY,
                                       TRACE_PROCESS_EXITED};
    SimTime ended = model->migration.ended;
    if (ended != SIM_TIME_NEVER)
        return model->time < ended + FIGURE_HOLD && last_time(model, ui, TRACE_STEP) <= ended;
    if (model->open_slots.count == 0) return true;
    for (size_t i = 0; i < ARRAY_LENGTH(events); i++) {
        if (model->time < last_time(model, ui, events[i]) + ABANDONED) return true;
    }
    return false;
}

static FigureKind choose_migration(const Model *model, const UiState *ui)
{
    const OperationModel *operation = &model->operation, *many = many_slots(model, ui);
    MovingSlot moving;
    if (many && many->atomic.is_there) return FIGURE_MIGRATION;
    if (model->migration.nodes.count == 0 || !is_migration_recent(model, ui)) return FIGURE_CLUSTER;
    /* An operation that plans to move many slots counts as a large migration even before its first slots have moved. */
    bool begins = operation->seq > 0 && operation->ended == 0 && operation->planned > MANY_SLOTS &&
                  operation->moved < 2 && !ui->looks_closer;
    if (many || begins || model->open_slots.count > MANY_SLOTS)
        return model->shards.count > SHARD_HUES && !panel_has_few_nodes(model) ? FIGURE_CLUSTER
                                                                               : FIGURE_SLOTS;
    if (moving_slot_find(model, ui, &moving)) return FIGURE_MIGRATION;
    return FIGURE_CLUSTER;
}

/* --- the mesh --- */

/* Whether the gossip figure suits a new cluster: several nodes run, none has a slot, and no client needs drawing. */
static bool has_no_slots_yet(const Model *model)
{
    uint32_t nodes = 0;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (model->hosts.items[i].slot_count > 0) return false;
        if (model->state.hosts.items[i].status == PROCESS_NEVER) return false;
        nodes += state_runs_node(&model->state.hosts.items[i]);
    }
    return nodes > 1;
}

/* Returns true while nodes learn of each other after a MEET, until a later event such as a fault takes over. */
static bool is_meeting(const Model *model, const UiState *ui)
{
    static const TraceType ends[] = {TRACE_STEP,           TRACE_ROLE_CHANGED,
                                     TRACE_PROCESS_EXITED, TRACE_PROCESS_FROZEN,
                                     TRACE_NET_RULE_ADDED, TRACE_SLOT_OPENED};
    TraceRecord met;
    Records handshakes = records_until_now(model, ui, TRACE_HANDSHAKE_ADDED);
    if (!records_take_last(&handshakes, &met) || met.host >= model->hosts.count) return false;
    for (size_t i = 0; i < ARRAY_LENGTH(ends); i++) {
        if (records_between(&ui->index->records, (int)ends[i], met.seq, model->state.seq).count > 0)
            return false;
    }
    return model->state.hosts.items[met.host].handshakes.count > 0 ||
           model->time < last_time(model, ui, TRACE_PEER_ADDED) + FIGURE_HOLD;
}

/* Returns true if two running nodes are in different shards. A cut within a shard is better shown by the cluster
 * figure, on the replication link. */
static bool is_between_shards(const Model *model, uint32_t a, uint32_t b)
{
    const HostState *hosts = model->state.hosts.items;
    uint16_t shard = model_shard_of(model, a);
    return a < model->hosts.count && b < model->hosts.count && state_runs_node(&hosts[a]) &&
           state_runs_node(&hosts[b]) && (shard == SHARD_NONE || shard != model_shard_of(model, b));
}

static bool has_cut_links(const Model *model)
{
    for (uint32_t a = 0; a < model->hosts.count && model->state.rules.count > 0; a++) {
        for (uint32_t b = 0; b < a; b++) {
            if (is_between_shards(model, a, b) && !model_reachable(model, (HostId)a, (HostId)b))
                return true;
        }
    }
    return false;
}

/* Returns true if a cut link between two shards has recently healed. The gossip figure should then stay, because the
 * two ends clear their PFAIL flags one after the other. */
static bool has_healed_link(const Model *model, const UiState *ui)
{
    const FaultList *faults = &ui->index->facts->faults;
    uint32_t end = array_until(&faults->all, model->state.seq);
    for (uint32_t i = end; i-- > 0 && end - i <= RECORDS_MAX;) {
        const Fault *fault = &faults->all.items[i];
        if (!fault_is_cut(fault) || fault->end_seq > model->state.seq ||
            fault->to + FIGURE_HOLD <= model->time)
            continue;
        const uint64_t *from = fault->rule->from, *to = fault->rule->to;
        if (bitset_count(from, BITSET_WORDS_HOSTS) == 1 &&
            bitset_count(to, BITSET_WORDS_HOSTS) == 1 &&
            is_between_shards(model, bitset_next(from, HOSTS_MAX, 0),
                              bitset_next(to, HOSTS_MAX, 0)))
            return true;
    }
    return false;
}

/* Returns true if a failover is due, under way or just over, or if two nodes accept writes for the same slot. */
static bool is_replacing(const Model *model, const UiState *ui)
{
    SimTime won = last_time(model, ui, TRACE_ELECTION_WON);
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        DeadlineKind deadline = model->hosts.items[i].deadline;
        if (deadline == DEADLINE_ELECTION || deadline == DEADLINE_VOTES) return true;
        if (!state_runs_node(&model->state.hosts.items[i]) && awaits_failover(model, (HostId)i))
            return true;
    }
    return model->contest.total > 0 || (won > 0 && model->time < won + FIGURE_HOLD);
}

static bool shows_mesh(const Model *model, const UiState *ui)
{
    if (!panel_has_few_nodes(model) || procedure_now(model)) return false;
    if (has_no_slots_yet(model)) return true;
    return (has_cut_links(model) || has_healed_link(model, ui) || is_meeting(model, ui)) &&
           !is_replacing(model, ui);
}

/* --- the choice --- */

/* Returns true while the user drags slots to a node or draws a partition with the mouse, and so must see all nodes. */
static bool needs_all_nodes(const UiState *ui)
{
    float dragged = hypotf(ui->mouse.x - ui->drag_from.x, ui->mouse.y - ui->drag_from.y);
    return ui->has_choice || (ui->dragging_wall && dragged > DRAG_DISTANCE);
}

FigureKind stage_choose_figure(const Model *model, const UiState *ui)
{
    if (!ui->index || !panel_is_truth(model, ui)) return FIGURE_CLUSTER;
    if (stage_islands_count(model) > 1) return FIGURE_CLUSTER;
    FigureKind migration = choose_migration(model, ui);
    if (migration == FIGURE_CLUSTER && shows_mesh(model, ui)) return FIGURE_GOSSIP;
    if (needs_all_nodes(ui)) return FIGURE_CLUSTER;
    /* An unfinished migration outranks a failover: the keys of a crashed source or target matter more. */
    bool is_open = migration != FIGURE_CLUSTER &&
                   (model->migration.ended == SIM_TIME_NEVER || model->operation.atomic.is_there);
    if (!is_open && panel_has_few_nodes(model) && !procedure_now(model) &&
        is_one_failover(model, ui))
        return FIGURE_ELECTION;
    return migration;
}
