/* compact_tallies.c -- counts the nodes that have voted for a node, or have it in their tables; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"

#include <math.h>

static void add_note(Compact *self, HostId host, Remark note)
{
    const NodeBox *node = cluster_node(self->cluster, host);
    if (node) remark_add(&self->labels[node - self->cluster->nodes].notes, note);
}

static void add_tally(Compact *self, NodeTally tally)
{
    if (self->tally_count < ARRAY_LENGTH(self->tallies)) self->tallies[self->tally_count++] = tally;
}

/* --- members --- */

/* Shows what is left of the 60 s CLUSTER FORGET ban at the last primary that forgot the node during the lab's goal. */
static void find_ban(const Cluster *cluster, NodeTally *tally)
{
    Records removals =
        figure_records(cluster->input, TRACE_PEER_REMOVED, cluster->input->terminal->subject.begun);
    TraceRecord record;
    while (records_take_last(&removals, &record)) {
        if (figure_host_of(cluster->model, record.u.PEER_REMOVED.peer) != tally->subject ||
            !figure_is_voter(cluster->model, record.host))
            continue;
        SimSpan age = cluster->model->time - record.time;
        if (age >= FORGET_SPAN) {
            tally->after = bands_text("(60 s ban is over)");
            return;
        }
        tally->elapsed = 1 - (float)age / (float)FORGET_SPAN;
        tally->after = bands_text("ban: %.0f s", (double)(FORGET_SPAN - age) / SIM_SEC);
        return;
    }
}

/* Writes "bans NODE" beside each member that has forgotten the node while others still have it in their node tables. */
static void note_bans(Compact *self, HostId host, const uint64_t *listers)
{
    const Cluster *cluster = self->cluster;
    const char *name = cluster_process(cluster, host)->name;
    Records removals =
        figure_records(cluster->input, TRACE_PEER_REMOVED, cluster->input->terminal->subject.begun);
    TraceRecord record;
    while (records_take_last(&removals, &record) &&
           cluster->model->time < record.time + FORGET_SPAN) {
        if (figure_host_of(cluster->model, record.u.PEER_REMOVED.peer) != host ||
            bitset_has(listers, record.host) || compact_is_outside(cluster, record.host) ||
            cluster_process(cluster, record.host)->since > record.time)
            continue;
        double left = (double)(record.time + FORGET_SPAN - cluster->model->time) / SIM_SEC;
        add_note(
            self, record.host,
            (Remark){TONE_NOTICE,
                     {bands_text("bans %s: %.0f s", name, left), bands_text("bans %s", name)}});
    }
}

static void find_listers(Compact *self, HostId host)
{
    const Cluster *cluster = self->cluster;
    uint64_t listers[BITSET_WORDS_HOSTS] = {0};
    NodeTally tally = {host, .before = {"is listed by"}};
    compact_find_listers(cluster, host, listers);
    for (uint32_t i = 0; i < cluster->model->hosts.count; i++) {
        if (bitset_has(listers, i) && cluster_node(cluster, (HostId)i))
            tally.hosts[tally.count++] = (HostId)i;
    }
    if (tally.count == 0) {
        tally.before = bands_text("is listed by no member");
        find_ban(cluster, &tally);
    } else {
        note_bans(self, host, listers);
    }
    add_tally(self, tally);
}

/* Writes "met NODE first" beside the node with which `host` had its first handshake during the lab's goal. */
static void note_first_contact(Compact *self, HostId host)
{
    const Cluster *cluster = self->cluster;
    const TraceState *state = &cluster->model->state;
    Records handshakes = figure_records(cluster->input, TRACE_HANDSHAKE_ADDED,
                                        cluster->input->terminal->subject.begun);
    TraceRecord record;
    while (records_take_first(&handshakes, &record)) {
        const AddrState *target = &state->addrs.items[record.u.HANDSHAKE_ADDED.addr];
        for (uint32_t i = 0; i < self->tallies[0].count; i++) {
            HostId other = self->tallies[0].hosts[i];
            const AddrState *own =
                &state->addrs
                     .items[cluster_process(cluster, record.host == host ? other : host)->addr];
            if ((record.host != host && record.host != other) || !addr_same_ip(own, target) ||
                own->port != target->port)
                continue;
            const char *name = cluster_process(cluster, host)->name;
            add_note(self, other,
                     (Remark){TONE_NOTICE,
                              {bands_text("met %s first", name), bands_text("met %s", name)}});
            return;
        }
    }
}

static void note_peers(Compact *self, HostId host)
{
    const TraceState *state = &self->cluster->model->state;
    uint32_t count = 0;
    if (self->is_unformed || !state_runs_node(&state->hosts.items[host])) return;
    for (uint32_t i = 0; i < state->nodes.count; i++)
        count += i != state->hosts.items[host].node && state_belief(state, host, (NodeId)i)->known;
    if (count > 0)
        add_note(self, host,
                 (Remark){TONE_PLAIN,
                          {bands_text("knows %u other%s", count, count == 1 ? "" : "s"),
                           bands_text("knows %u", count)}});
}

/* --- votes --- */

static void note_vote(Compact *self, HostId voter, HostId candidate)
{
    add_note(self, voter,
             (Remark){TONE_NOTICE,
                      {bands_text("voted for %s", cluster_process(self->cluster, candidate)->name),
                       {"voted"}}});
}

static void note_epoch(Compact *self, HostId host)
{
    const RevealedNode *revealed = compact_revealed(self->cluster, host);
    uint64_t epoch = revealed ? revealed->epoch : cluster_host_model(self->cluster, host)->epoch;
    if (epoch > 0 && figure_is_voter(self->cluster->model, host))
        add_note(self, host,
                 (Remark){TONE_PLAIN, {bands_text("epoch %s", count_text(epoch).chars)}});
}

/* Adds a summary line for each FAILOVER TAKEOVER after record `since`. Returns the record of the last one, or 0. */
static uint64_t find_takeovers(Compact *self, uint64_t since)
{
    Records orders = figure_records(self->cluster->input, TRACE_MANUAL_FAILOVER, since);
    TraceRecord record;
    uint64_t last = 0;
    while (records_take_first(&orders, &record)) {
        if (!record.u.MANUAL_FAILOVER.takeover ||
            !figure_is_voter(self->cluster->model, record.host))
            continue;
        CountText epoch = count_text(cluster_host_model(self->cluster, record.host)->epoch);
        add_tally(self, (NodeTally){record.host, .before = {"took over without a vote"},
                                    .after = bands_text("(epoch %s)", epoch.chars)});
        last = record.seq;
    }
    return last;
}

static void note_winner(Compact *self, const TraceRecord *start)
{
    const Cluster *cluster = self->cluster;
    Records links =
        records_between(&cluster->input->index->records, TRACE_SELF_REPL, 0, start->seq);
    TraceRecord link = records_last_of(links, start->host);
    HostId old =
        link.seq > 0 ? figure_host_of(cluster->model, link.u.SELF_REPL.primary) : HOST_NONE;
    add_note(self, start->host, (Remark){TONE_NOTICE, {{"elected"}}});
    if (old != HOST_NONE && !compact_is_down(cluster, old))
        add_note(self, old, (Remark){TONE_PLAIN, {{"old primary"}}});
}

/* Adds a summary line with the votes of the last election in `starts`. False if none, or if its candidate is down. */
static bool find_election(Compact *self, Records starts, bool has_notes)
{
    const Cluster *cluster = self->cluster;
    TraceRecord start, vote;
    if (!records_take_last(&starts, &start) || compact_is_down(cluster, start.host)) return false;
    const HostState *candidate = cluster_process(cluster, start.host);
    uint64_t epoch = start.u.ELECTION_STARTED.epoch;
    NodeTally tally = {start.host, .needed = sides_quorum(candidate->size)};
    Records votes = figure_records(cluster->input, TRACE_VOTE_GRANTED, start.seq);
    while (tally.count < CLUSTER_NODES_MAX && records_take_first(&votes, &vote)) {
        if (vote.u.VOTE_GRANTED.candidate != candidate->node || vote.u.VOTE_GRANTED.epoch != epoch)
            continue;
        tally.hosts[tally.count++] = vote.host;
        if (has_notes) note_vote(self, vote.host, start.host);
    }
    bool has_won =
        records_last_of(figure_records(cluster->input, TRACE_ELECTION_WON, start.seq), start.host)
            .seq > 0;
    tally.before = bands_text(has_won ? "is elected:" : "is not elected:");
    if (has_won && !cluster->input->terminal->subject.names_keys)
        tally.before = bands_text("won epoch %s:", count_text(epoch).chars);
    tally.after =
        bands_text("%u vote%s, %u needed", tally.count, tally.count == 1 ? "" : "s", tally.needed);
    if (has_won && has_notes) note_winner(self, &start);
    add_tally(self, tally);
    return true;
}

/* Adds the summary line "Can vote:" while some primary cannot vote. So as not to give a diagnosis task away, the
 * learner must have found all slot owners, and a mere suspicion (PFAIL) counts only once the task names nodes. */
static void find_voters(Compact *self)
{
    const Cluster *cluster = self->cluster;
    NodeTally tally = {HOST_NONE, .before = {"Can vote:"}};
    uint32_t voters = 0, slots = 0;
    for (const NodeBox *node = cluster->nodes; node < cluster->nodes + cluster->node_count;
         node++) {
        const RevealedNode *revealed = compact_revealed(cluster, node->look.host);
        if (node->row > 0 || !figure_is_voter(cluster->model, node->look.host)) continue;
        if (revealed && revealed->flags & FLAG_PFAIL && !node->look.is_down) {
            if (cluster->input->terminal->subject.node_count == 0) return;
            tally.before = bands_text("In reach:");
        }
        voters++;
        slots += cluster_host_model(cluster, node->look.host)->slot_count;
        if (!node->look.is_down && !node->look.is_frozen &&
            !(revealed && revealed->flags & (FLAG_FAIL | FLAG_PFAIL)))
            tally.hosts[tally.count++] = node->look.host;
    }
    tally.needed = sides_quorum(voters);
    tally.after = bands_text("%u of %u primaries, %u needed", tally.count, voters, tally.needed);
    if (slots == SLOT_COUNT && tally.count < voters && cluster->side_count == 1)
        add_tally(self, tally);
}

/* Adds a timer for a primary that has stopped and is not suspected yet. Returns false if there is none. */
static bool find_silence(Compact *self)
{
    const Cluster *cluster = self->cluster;
    for (const NodeBox *node = cluster->nodes; node < cluster->nodes + cluster->node_count;
         node++) {
        HostId host = node->look.host;
        const HostState *process = cluster_process(cluster, host);
        SimSpan silence = cluster->model->time - process->since,
                timeout = process->node_timeout_ms * SIM_MS;
        if (process->status == PROCESS_RUNNING || !figure_is_voter(cluster->model, host) ||
            cluster_flag_of(cluster, host) != 0 || timeout == 0)
            continue;
        add_tally(self,
                  (NodeTally){host,
                              bands_text("silent for %s s", count_text(silence / SIM_SEC).chars),
                              bands_text("node timeout %g s", process->node_timeout_ms / 1000.0),
                              .elapsed = fminf(fmaxf((float)silence / (float)timeout, 0.01F), 1)});
        return true;
    }
    return false;
}

static bool has_come(const Compact *self, SimTime time)
{
    return time > 0 && time <= self->cluster->model->time;
}

/* Adds the failover timeline of the last primary that failed during the lab's goal and is still down or was replaced. A
 * running primary that is only suspected is shown if there is no other. */
static void find_timeline(Compact *self)
{
    const Cluster *cluster = self->cluster;
    const Failovers *failovers = &cluster->input->index->facts->failovers;
    TraceRecord goal;
    trace_get(cluster->model->trace, cluster->input->terminal->subject.begun, &goal);
    const NodeFailure *shown = NULL;
    for (uint32_t i = failovers->failures.count; self->tally_count == 0 && i-- > 0;) {
        const NodeFailure *failure = &failovers->failures.items[i];
        if (failure->down < goal.time || failure->suspect > cluster->model->time ||
            !cluster_node(cluster, failure->host))
            continue;
        if (failure->replaced == 0 &&
            (failure->is_cleared || !figure_is_voter(cluster->model, failure->host)))
            continue;
        bool has_failed = has_come(self, failure->failed) ||
                          !state_runs_node(cluster_process(cluster, failure->host));
        if (!shown || has_failed) shown = failure;
        if (has_failed) break;
    }
    if (shown) add_tally(self, (NodeTally){shown->host, .failure = shown});
}

/* Adds a line that lists the voters that suspect a node. FAIL follows once one of them has the reports of a quorum
 * (protocol.md §5.3). Returns false if too few voters run. */
static bool find_suspicions(Compact *self, const NodeFailure *failure)
{
    const Cluster *cluster = self->cluster;
    NodeTally tally = {HOST_NONE, .before = {"Suspected by"}};
    uint32_t running = 0;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        HostId host = cluster->nodes[i].look.host;
        const HostState *process = cluster_process(cluster, host);
        if (!state_runs_node(process) || !figure_is_voter(cluster->model, host)) continue;
        tally.needed = sides_quorum(process->size);
        running++;
        if (state_belief(&cluster->model->state, host, failure->node)->flags & FLAG_PFAIL)
            tally.hosts[tally.count++] = host;
    }
    if (running == 0 || running < tally.needed) return false;
    tally.after = tally.count < tally.needed ? bands_text("%u primaries needed", tally.needed)
                                             : bands_text("waiting for their gossip");
    add_tally(self, tally);
    return true;
}

/* Adds summary lines with the votes of the elections during a lab's goal and its setup. With two elections, the voters
 * get no "voted" text beside them, since it would be ambiguous. */
static bool find_elections(Compact *self, uint64_t takeover)
{
    const FigureInput *input = self->cluster->input;
    const FigureSubject *subject = &input->terminal->subject;
    Records before = records_between(&input->index->records, TRACE_ELECTION_STARTED,
                                     subject->prepared, subject->begun);
    Records during = figure_records(input, TRACE_ELECTION_STARTED,
                                    takeover > subject->begun ? takeover : subject->begun);
    bool has_earlier = find_election(self, before, during.count == 0 && takeover == 0);
    if (!has_earlier) find_timeline(self);
    const NodeFailure *failure = self->tallies[0].failure;
    if (failure && !has_come(self, failure->asked) && !has_come(self, failure->replaced))
        /* The failed node's replicas have not asked for votes yet, so any election so far was for another node. */
        return !has_come(self, failure->failed) && find_suspicions(self, failure);
    return find_election(self, during, !has_earlier && !failure) || has_earlier;
}

static void find_votes(Compact *self)
{
    const Cluster *cluster = self->cluster;
    const FigureTerminal *terminal = cluster->input->terminal;
    uint64_t since = terminal->subject.prepared,
             takeover = terminal->revealed ? 0 : find_takeovers(self, since);
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        HostId host = cluster->nodes[i].look.host;
        const RevealedNode *revealed = compact_revealed(cluster, host);
        if (!terminal->subject.names_keys) note_epoch(self, host);
        /* Show a vote that the learner has found in a server log only if it was cast for the lab's current goal. */
        if (revealed && revealed->has_voted &&
            records_last_of(figure_records(cluster->input, TRACE_VOTE_GRANTED, since), host).seq >
                0)
            note_vote(self, host, revealed->candidate);
    }
    if (terminal->revealed || !(find_silence(self) || find_elections(self, takeover)))
        find_voters(self);
}

void compact_find_tallies(Compact *self)
{
    const FigureTerminal *terminal = self->cluster->input->terminal;
    if (terminal->subject.shows_votes) find_votes(self);
    if (!terminal->subject.shows_members || terminal->revealed) return;
    for (uint32_t i = 0; i < terminal->subject.node_count; i++)
        find_listers(self, terminal->subject.nodes[i]);
    if (terminal->subject.node_count == 1) note_first_contact(self, terminal->subject.nodes[0]);
    for (uint32_t i = 0; terminal->subject.node_count == 0 && i < self->cluster->node_count; i++)
        note_peers(self, self->cluster->nodes[i].look.host);
}
