/* compact_notes.c -- the states of nodes, in words; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"
#include "viz/figures/input/outcomes.h"

#define RECENT_RECORDS 256U

/* --- membership --- */

static bool is_empty_and_alone(const Cluster *cluster, HostId host)
{
    if (cluster_host_model(cluster, host)->slot_count > 0) return false;
    if (compact_revealed(cluster, host) || !state_in_cluster(cluster_process(cluster, host)))
        return false;
    for (uint32_t i = 0; i < cluster->model->hosts.count; i++) {
        if (i != host && cluster_host_model(cluster, (HostId)i)->cluster ==
                             cluster_host_model(cluster, host)->cluster)
            return false;
    }
    return true;
}

/* Whether the host is a cluster member: some primary with slots knows it, or no slot has an owner yet. */
static bool is_member(const Cluster *cluster, HostId host)
{
    const Model *model = cluster->model;
    NodeId id = cluster_process(cluster, host)->node;
    for (uint32_t i = 0; id != NODE_NONE && i < model->hosts.count; i++) {
        if (figure_is_voter(model, (HostId)i) && state_belief(&model->state, (HostId)i, id)->known)
            return true;
    }
    return model->covered == 0;
}

void compact_find_listers(const Cluster *cluster, HostId host, uint64_t listers[BITSET_WORDS_HOSTS])
{
    const TraceState *state = &cluster->model->state;
    for (uint32_t id = 0; id < state->nodes.count; id++) {
        if (state_host_of(state, (NodeId)id) != host) continue;
        for (uint32_t i = 0; i < state->hosts.count; i++) {
            if (i != host && state_belief(state, (HostId)i, (NodeId)id)->known &&
                is_member(cluster, (HostId)i))
                bitset_add(listers, i);
        }
    }
}

/* Whether the host has been forgotten: a running node has removed it, and no member has it in its node table. */
static bool is_forgotten(const Cluster *cluster, HostId host)
{
    const TraceState *state = &cluster->model->state;
    uint64_t listers[BITSET_WORDS_HOSTS] = {0};
    Records removals = figure_records(cluster->input, TRACE_PEER_REMOVED, 0);
    TraceRecord record;
    if (removals.count == 0 || compact_revealed(cluster, host)) return false;
    compact_find_listers(cluster, host, listers);
    if (bitset_count(listers, BITSET_WORDS_HOSTS) > 0) return false;
    for (uint32_t i = 0; i < RECENT_RECORDS && records_take_last(&removals, &record); i++) {
        if (record.host != host && state_host_of(state, record.u.PEER_REMOVED.peer) == host &&
            !compact_is_down(cluster, record.host) && !is_empty_and_alone(cluster, record.host))
            return true;
    }
    return false;
}

/* Whether a node is not part of the cluster: it was forgotten, or is empty and alone. A node that is down can merely
 * look empty, because its nodes.conf is not read, so that test applies to it only if no shard exists. */
bool compact_is_outside(const Cluster *cluster, HostId host)
{
    if (cluster_host_model(cluster, host)->slot_count == 0 && is_forgotten(cluster, host))
        return true;
    return is_empty_and_alone(cluster, host) &&
           (!compact_is_down(cluster, host) || cluster->model->shards.count == 0);
}

bool compact_hides_role(const Cluster *cluster, const NodeBox *node)
{
    const RevealedNode *revealed = compact_revealed(cluster, node->look.host);
    return revealed && !(revealed->flags & (FLAG_PRIMARY | FLAG_REPLICA)) &&
           cluster->columns[node->column].count == 1;
}

/* --- notes --- */

static Remark flag_note(uint16_t flags)
{
    if (flags & FLAG_FAIL) return (Remark){TONE_ALARM, {{"FAIL"}}};
    return (Remark){TONE_NOTICE, {{"PFAIL (fail?)"}, {"PFAIL"}}};
}

static Remark revealed_note(const RevealedNode *node, NodeLook look, bool shows_votes)
{
    if (node->flags & (FLAG_FAIL | FLAG_PFAIL)) return flag_note(node->flags);
    if (look.is_down) return (Remark){TONE_HARM, {{"down"}}};
    if (node->has_open_slot) return remark_on_open_slot(node->open_slot);
    if (node->flags & FLAG_REPLICA) {
        if (node->link == REVEALED_DOWN) return (Remark){TONE_HARM, {{"link down"}, {"no link"}}};
        if (node->link == REVEALED_UP) return (Remark){TONE_PLAIN, {{"link up"}}};
        if (shows_votes) return (Remark){0};
        return (Remark){TONE_PLAIN, {{"link unknown"}, {"link?"}}};
    }
    if (look.role == NODE_OWNS_SLOTS) return (Remark){0};
    if (node->are_slots_known) return (Remark){TONE_PLAIN, {{"no slots"}, {"empty"}}};
    if (node->flags & FLAG_PRIMARY) return (Remark){TONE_PLAIN, {{"primary"}}};
    if (node->process == REVEALED_UP) return (Remark){TONE_PLAIN, {{"running"}, {"up"}}};
    return (Remark){0};
}

/* Returns the text beside a slot owner: a migrating slot, refused requests, or after a migration its slot count. */
static Remark owner_note(const Cluster *cluster, HostId host)
{
    const HostState *process = cluster_process(cluster, host);
    uint16_t slots = cluster_host_model(cluster, host)->slot_count;
    if (process->open_slots.count > 0) return remark_on_open_slot(process->open_slots.items[0]);
    if (observed_rejects(process, ACCESS_READ) && cluster->model->states_new > 0)
        return (Remark){TONE_PLAIN, {{"starting"}}};
    if (observed_result(process, ACCESS_READ) == RESULT_CLUSTERDOWN) /* as the terminal prints it */
        return (Remark){TONE_HARM, {{"CLUSTERDOWN"}, {"cluster down"}, {"errors"}}};
    Remarks service = remark_on_node(cluster->input, host, ABOUT_SERVICE);
    if (service.count > 0) return service.items[0];
    const FigureSubject *subject = &cluster->input->terminal->subject;
    if (cluster->model->migration.nodes.count == 0 || subject->shows_votes ||
        subject->shows_members || (subject->names_keys && !outcomes_exist(cluster->input)))
        return (Remark){0};
    return (Remark){TONE_PLAIN,
                    {bands_text("%s slot%s", count_text(slots).chars, slots == 1 ? "" : "s"),
                     bands_text("%s", count_text(slots).chars)}};
}

static bool is_new_replica(const Cluster *cluster, HostId host)
{
    TraceRecord change =
        records_last_of(figure_records(cluster->input, TRACE_ROLE_CHANGED, 0), host);
    TraceRecord sync = records_last_of(figure_records(cluster->input, TRACE_REPL_SYNCED, 0), host);
    return change.seq > sync.seq || cluster_process(cluster, host)->since > sync.time;
}

/* Whether the cluster bus still connects a replica to its primary. */
static bool has_bus_link(const Cluster *cluster, HostId host)
{
    const TraceState *state = &cluster->model->state;
    NodeId primary = state_own_entry(state, host)->primary;
    if (primary == NODE_NONE) return false;
    const Belief *belief = state_belief(state, host, primary);
    return belief->up && !(belief->flags & (FLAG_FAIL | FLAG_PFAIL));
}

static Remark note_of(const Compact *self, NodeLook look)
{
    const Cluster *cluster = self->cluster;
    const RevealedNode *revealed = compact_revealed(cluster, look.host);
    if (revealed)
        return revealed_note(revealed, look, cluster->input->terminal->subject.shows_votes);
    uint16_t flag = cluster_flag_of(cluster, look.host);
    bool is_outside = compact_is_outside(cluster, look.host);
    if (is_forgotten(cluster, look.host)) {
        if (look.role == NODE_WITHOUT_SLOTS || look.is_down)
            return (Remark){TONE_PLAIN, {{"removed"}, {"out"}}};
        return (Remark){TONE_PLAIN, {{"forgotten"}, {"out"}}};
    }
    if (flag != 0) return flag_note(flag);
    if (look.is_down || look.is_frozen)
        return remark_on_node(cluster->input, look.host, ABOUT_PROCESS).items[0];
    if (self->is_unformed || !state_in_cluster(cluster_process(cluster, look.host)))
        return (Remark){0};
    if (is_outside) return (Remark){TONE_PLAIN, {{"not joined"}, {"alone"}}};
    if (look.role == NODE_OWNS_SLOTS) return owner_note(cluster, look.host);
    if (look.role == NODE_WITHOUT_SLOTS) return (Remark){TONE_PLAIN, {{"no slots"}, {"empty"}}};
    if (cluster_link_is_up(cluster, look.host)) return (Remark){0};
    ReplState link = cluster_process(cluster, look.host)->repl;
    if (link == REPL_CONNECTING && is_new_replica(cluster, look.host))
        return (Remark){TONE_PLAIN, {{"connecting"}, {"linking"}}};
    if (link == REPL_SYNC) return remark_on_node(cluster->input, look.host, ABOUT_SYNC).items[0];
    if (has_bus_link(cluster, look.host))
        return (Remark){TONE_HARM, {{"bus link only"}, {"link down"}, {"no link"}}};
    return (Remark){TONE_HARM, {{"link down"}, {"no link"}}};
}

static bool never_fails_over(const Cluster *cluster, NodeLook look)
{
    if (compact_revealed(cluster, look.host)) return false; /* a diagnosis task hides this flag */
    return state_runs_node(cluster_process(cluster, look.host)) &&
           state_own_entry(&cluster->model->state, look.host)->flags & FLAG_NOFAILOVER;
}

/* Returns a note on the node's drawn keys, such as "data lost" or "old value". */
static Remark data_note(const Cluster *cluster, NodeLook look, const NodeLabels *labels)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    for (uint32_t i = 0; i < labels->card_count; i++) {
        if (labels->cards[i].is_hidden) continue;
        if (labels->cards[i].style == KEY_AT_RISK)
            return (Remark){TONE_HARM, {{"key stranded"}, {"stranded"}}};
        if (labels->cards[i].style == KEY_LOST)
            return (Remark){TONE_HARM, {{"data lost"}, {"lost"}}};
        if (labels->cards[i].style == KEY_STALE)
            return (Remark){TONE_HARM, {{"old value"}, {"stale"}}};
    }
    if (!look.is_down || look.role != NODE_OWNS_SLOTS || terminal->revealed ||
        terminal->subject.key_count == 0 || !model_has_observations(cluster->model) ||
        cluster_process(cluster, look.host)->observed.condition & CONDITION_DATA_ON_DISK)
        return (Remark){0};
    return (Remark){TONE_PLAIN, {{"no data on disk"}, {"no data"}}};
}

void compact_find_notes(Compact *self, uint32_t index)
{
    const Cluster *cluster = self->cluster;
    NodeLook look = cluster->nodes[index].look;
    NodeLabels *labels = &self->labels[index];
    const RevealedNode *revealed = compact_revealed(cluster, look.host);
    Remark state = note_of(self, look), manual = {0};
    if (never_fails_over(cluster, look))
        manual = (Remark){TONE_NOTICE, {{"nofailover"}, {"manual"}}};
    bool is_cause =
        look.role == NODE_REPLICATES && (state.tone == TONE_PLAIN || state.tone == TONE_HARM);
    remark_add(&labels->notes, is_cause ? manual : state);
    remark_add(&labels->notes, is_cause ? state : manual);
    if (!revealed)
        remark_add_all(&labels->notes, remark_on_node(cluster->input, look.host, ABOUT_MACHINE));
    if (compact_hides_role(cluster, &cluster->nodes[index]))
        remark_add(&labels->notes, (Remark){TONE_PLAIN, {{"role?"}}});
    HostId primary = cluster_primary_of(cluster, look.host);
    if (primary != HOST_NONE && !look.is_down && cluster_link_is_up(cluster, look.host) &&
        is_forgotten(cluster, look.host))
        remark_add(&labels->notes,
                   (Remark){TONE_HARM,
                            {bands_text("still copies %s", cluster_process(cluster, primary)->name),
                             {"still copies"},
                             {"copies"}}});
    remark_add(&labels->notes, data_note(cluster, look, labels));
    if (revealed && look.is_down && revealed->flags & (FLAG_FAIL | FLAG_PFAIL))
        remark_add(&labels->notes, (Remark){TONE_HARM, {{"not running"}, {"down"}}});
}
