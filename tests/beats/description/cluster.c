/* cluster.c -- the sentences that describe the cluster figure, with their predicates; see sentence.h and cluster.h. */
#include "tests/beats/description/cluster.h"

#include "sim/base/keyslot.h"

#include <stdio.h>
#include <string.h>

/* --- nodes --- */

static bool is_dead(const HostState *process)
{
    return process->status == PROCESS_DEAD || process->status == PROCESS_ABSENT;
}

static bool claims_slots(const TraceState *state, uint32_t host)
{
    return state_own_entry(state, (HostId)host)->slots != SLOTS_EMPTY;
}

static bool claims_range(const Sentence *sentence)
{
    SlotsId slots = state_own_entry(sentence->state, sentence->hosts[0].items[0])->slots;
    const uint64_t *words = bitpool_words(sentence->state->slots, slots);
    uint32_t first = (uint32_t)sentence->numbers[0], end = (uint32_t)sentence->numbers[1] + 1;
    return bitset_next(words, SLOT_COUNT, 0) == first &&
           bitset_next_clear(words, SLOT_COUNT, first) == end;
}

static bool counts_roles(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    uint32_t all = 0, primaries = 0, replicas = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!diagram_find(sentence->still, OBJECT_NODE, (HostId)i, NULL)) continue;
        all++;
        if (state_own_entry(state, (HostId)i)->flags & FLAG_REPLICA) replicas++;
        else primaries += claims_slots(state, i);
    }
    return all == sentence->numbers[0] && primaries == sentence->numbers[1] &&
           replicas == sentence->numbers[2];
}

static bool counts_stopped(const Sentence *sentence)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        const HostState *process = &sentence->state->hosts.items[i];
        count +=
            (sentence->choices[0] == 0 ? is_dead(process) : process->status == PROCESS_IS_FROZEN) &&
            diagram_find(sentence->still, OBJECT_NODE, (HostId)i, NULL);
    }
    return count == sentence->numbers[0];
}

typedef enum NodeClaim { IS_NODE, CAN_VOTE, CANNOT_VOTE, LACKS_LINK } NodeClaim;

static bool can_vote(const TraceState *state, HostId host)
{
    return state_runs_node(&state->hosts.items[host]) && claims_slots(state, host);
}

static bool node_is(const Sentence *sentence, HostId host, const char *unused)
{
    const TraceState *state = sentence->state;
    const HostState *process = &state->hosts.items[host];
    HostId primary = state_host_of(state, state_own_entry(state, host)->primary);
    (void)unused;
    switch ((NodeClaim)sentence->argument) {
    case IS_NODE: return !is_dead(process) && state_in_cluster(process);
    case CAN_VOTE: return can_vote(state, host);
    case CANNOT_VOTE: return !can_vote(state, host);
    case LACKS_LINK:
        return primary != HOST_NONE &&
               (process->repl != REPL_CONNECTED || is_dead(&state->hosts.items[primary]) ||
                !state_reachable_both_ways(state, host, primary) || state->rules.count > 0);
    }
    return false;
}

static bool nodes_are(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], "", node_is);
}

/* A crashed primary counts while a running node still assigns slots to it. */
static bool has_slots_or_had(const TraceState *state, uint32_t host)
{
    const HostState *process = &state->hosts.items[host];
    for (uint32_t i = 0; process->status == PROCESS_DEAD && i < state->hosts.count; i++) {
        if (state_belief(state, (HostId)i, process->node)->slots != SLOTS_EMPTY) return true;
    }
    return claims_slots(state, host);
}

/* Whether a node of the picture knows the host. A run can have other clusters. */
static bool is_member(const Sentence *sentence, uint32_t host)
{
    const TraceState *state = sentence->state;
    NodeId node = state->hosts.items[host].node;
    for (uint32_t i = 0; node != NODE_NONE && i < state->hosts.count; i++) {
        if ((i == host || state_belief(state, (HostId)i, node)->known) &&
            diagram_find(sentence->still, OBJECT_NODE, (HostId)i, NULL))
            return true;
    }
    return false;
}

/* The argument says whether the sentence is about one zone. Otherwise it also has the quorum. */
static bool counts_voters(const Sentence *sentence)
{
    uint32_t running = 0, all = 0;
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        if (sentence->argument &&
            strcmp(sentence->state->hosts.items[i].zone, sentence->texts[0]) != 0)
            continue;
        if (!is_member(sentence, i)) continue;
        running += can_vote(sentence->state, (HostId)i);
        all += has_slots_or_had(sentence->state, i);
    }
    uint32_t stated = (uint32_t)sentence->numbers[1];
    return running == sentence->numbers[0] && stated <= all && stated >= running &&
           (sentence->argument || (uint32_t)sentence->numbers[2] == stated / 2 + 1);
}

/* --- keys and files --- */

static bool is_in_slot(const Sentence *sentence, HostId unused, const char *key)
{
    (void)unused;
    return keyslot_of(key, (uint32_t)strlen(key)) == sentence->numbers[0];
}

static bool keys_belong(const Sentence *sentence)
{
    return sentence_each_item(sentence, &(NamedHosts){.count = 1}, sentence->texts[0], is_in_slot);
}

/* The contents of a disk are in the last FIGURE record, which has read them from the simulator. */
static bool disk_lists(const Sentence *sentence, const char *name, const char *word)
{
    Records figures = sentence_records(sentence, TRACE_FIGURE);
    TraceRecord record, last = {0};
    while (records_take_last(&figures, &record) && !last.seq) {
        if (figure_node_option(
                &(FigureInput){sentence->checker->model, .rows = record.u.FIGURE.rows}, "disk") ==
            sentence->hosts[0].items[0])
            last = record;
    }
    return figure_lists(&(FigureInput){.rows = last.u.FIGURE.rows}, name, word);
}

static bool file_has_key(const Sentence *sentence, HostId unused, const char *key)
{
    (void)unused;
    return disk_lists(sentence, "disk file", sentence->choices[0] ? "aof" : "rdb") &&
           disk_lists(sentence, "disk key", key) == (sentence->choices[1] == 0);
}

static bool file_has_keys(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], file_has_key);
}

static bool lacks_file(const Sentence *sentence)
{
    return !disk_lists(sentence, "disk file", "aof") && !disk_lists(sentence, "disk file", "rdb");
}

static bool file_has_slots(const Sentence *sentence)
{
    char count[16];
    snprintf(count, sizeof(count), "%.0f", sentence->numbers[0]);
    return disk_lists(sentence, "disk slots", count);
}

/* --- requests and writes --- */

static bool flow_holds(const Sentence *sentence, HostId client, HostId node)
{
    enum { SUCCEED, FAIL, WAIT, DO_NOT_ARRIVE, ANY };
    const TraceState *state = sentence->state;
    const RunIndex *index = sentence->checker->index;
    uint32_t result = sentence->choices[1];
    if (result == DO_NOT_ARRIVE) return !state_reachable(state, client, node);
    if (result == WAIT) return state->hosts.items[client].observed.waiting > 0;
    for (uint32_t i = array_until(&index->clients, state->seq); i-- > 0;) {
        const ClientEvent *event = &index->clients.items[i];
        bool has_failed = event->operation.end > CLIENT_REDIRECT;
        if (event->client == client &&
            (event->operation.to == node || (has_failed && event->operation.to == HOST_NONE)) &&
            (result == ANY || has_failed == (result == FAIL)))
            return true;
    }
    return false;
}

static bool sends_requests(const Sentence *sentence)
{
    const NamedHosts *clients = &sentence->hosts[0], *nodes = &sentence->hosts[1];
    for (uint32_t i = 0; i < clients->count * nodes->count; i++) {
        if (!flow_holds(sentence, clients->items[i / nodes->count], nodes->items[i % nodes->count]))
            return false;
    }
    return true;
}

static bool has_stale_map(const Sentence *sentence)
{
    const ClientMap *map = &sentence->state->hosts.items[sentence->hosts[0].items[0]].client_map;
    for (uint32_t i = 0; i < map->count; i++) {
        if (map->items[i].host != HOST_NONE &&
            is_dead(&sentence->state->hosts.items[map->items[i].host]))
            return true;
    }
    return false;
}

/* Counts the successful writes to a host in the records (after, until], each with the weight of its workload. */
static uint32_t count_served(const Sentence *sentence, HostId host, uint64_t after, uint64_t until)
{
    const RunIndex *index = sentence->checker->index;
    uint32_t count = 0;
    for (uint32_t i = array_until(&index->clients, after); i < array_until(&index->clients, until);
         i++) {
        ClientOperation operation = index->clients.items[i].operation;
        if (operation.to != host || operation.end != CLIENT_OK || operation.is_read) continue;
        TraceRecord weight = records_last_of(sentence_records(sentence, TRACE_WORKLOAD_WEIGHT),
                                             index->clients.items[i].client);
        count += weight.seq ? weight.u.WORKLOAD_WEIGHT.weight : 1;
    }
    return count;
}

bool has_isolated_writes(const Sentence *sentence, HostId host, double count, bool are_lost)
{
    uint64_t recorded = 0;
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        const Observed *observed = &sentence->state->hosts.items[i].observed;
        recorded += are_lost ? observed->discarded : observed->at_risk;
    }
    Records cuts = sentence_records(sentence, TRACE_NET_RULE_ADDED);
    if (count <= (double)recorded) return count > 0;
    if (cuts.count == 0) return false;
    Records changes = records_between(&sentence->checker->index->records, TRACE_KEY_CHANGED,
                                      cuts.seqs[0], sentence->state->seq);
    TraceRecord change;
    uint32_t stored = 0;
    while (records_take_first(&changes, &change))
        stored += change.host == host && change.u.KEY_CHANGED.change == KEY_STORED;
    return (count <= stored ||
            count <= count_served(sentence, host, cuts.seqs[0], sentence->state->seq)) &&
           (!are_lost || sentence_records(sentence, TRACE_ROLE_CHANGED).count > 0);
}

static bool has_writes(const Sentence *sentence)
{
    return has_isolated_writes(sentence, sentence->hosts[0].items[0], sentence->numbers[0],
                               sentence->choices[0] == 0);
}

/* Returns the first promotion after the last cut, or 0. Sets *cut to the record of that cut. */
static TraceRecord find_takeover(const Sentence *sentence, uint64_t *cut)
{
    Records cuts = sentence_records(sentence, TRACE_NET_RULE_ADDED),
            roles = sentence_records(sentence, TRACE_ROLE_CHANGED);
    TraceRecord record;
    *cut = cuts.count > 0 ? cuts.seqs[cuts.count - 1] : UINT64_MAX;
    while (records_take_first(&roles, &record)) {
        if (record.seq > *cut && record.u.ROLE_CHANGED.reason == ROLE_PROMOTED) return record;
    }
    return (TraceRecord){.host = HOST_NONE};
}

static bool history_forks(const Sentence *sentence)
{
    uint64_t cut;
    HostId winner = find_takeover(sentence, &cut).host;
    return winner == sentence->hosts[1].items[0] &&
           sentence_names_host(&sentence->hosts[0], winner);
}

static bool has_copied(const Sentence *sentence, HostId replica, HostId primary, uint64_t after)
{
    TraceRecord sync = records_last_of(sentence_records(sentence, TRACE_REPL_SYNCED), replica);
    return sync.seq > after && sync.u.REPL_SYNCED.full &&
           state_host_of(sentence->state, sync.u.REPL_SYNCED.primary) == primary;
}

static bool accepts_writes(const Sentence *sentence)
{
    uint64_t cut;
    TraceRecord takeover = find_takeover(sentence, &cut);
    HostId host = sentence->hosts[0].items[0];
    uint32_t count = sentence->choices[1] == 0
                         ? count_served(sentence, host, cut, takeover.seq)
                         : count_served(sentence, host, takeover.seq, sentence->state->seq);
    return count == sentence->numbers[0] &&
           has_copied(sentence, host, takeover.host, takeover.seq) == (sentence->choices[2] == 0);
}

static bool sends_copy(const Sentence *sentence)
{
    return has_copied(sentence, sentence->hosts[1].items[0], sentence->hosts[0].items[0], 0);
}

/* The node has been down, so that it has refused connections, or been started again. The argument is the record's
 * type. */
static bool has_record(const Sentence *sentence)
{
    const NamedHosts *nodes = &sentence->hosts[sentence->argument == TRACE_PROCESS_STARTED];
    for (uint32_t i = 0; i < nodes->count; i++) {
        if (records_last_of(sentence_records(sentence, sentence->argument), nodes->items[i]).time ==
            0)
            return false;
    }
    return true;
}

static bool is_refused(const Sentence *sentence)
{
    Records ends = sentence_records(sentence, TRACE_CONN_ENDED);
    TraceRecord record;
    HostId node = sentence->hosts[1].items[0];
    while (records_take_last(&ends, &record)) {
        if (record.host == sentence->hosts[0].items[0] && record.u.CONN_ENDED.to == node)
            return true;
    }
    return sentence->hosts[0].items[0] == HOST_NONE &&
           records_last_of(sentence_records(sentence, TRACE_PROCESS_EXITED), node).seq > 0;
}

static bool is_stale_reply(const Sentence *sentence)
{
    return sentence->state->hosts.items[sentence->hosts[0].items[0]].repl_primary != NODE_NONE &&
           sentence_names_messages(sentence);
}

/* A reply to CLUSTER NODES is reduced to one owner and its epoch. */
static bool replies_with_owner(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    const Belief *belief = state_belief(state, sentence->hosts[0].items[0],
                                        state->hosts.items[sentence->hosts[1].items[0]].node);
    MessageStatement request = {.verb = MESSAGE_SENDS,
                                state->hosts.items[sentence->hosts[2].items[0]].name,
                                state->hosts.items[sentence->hosts[0].items[0]].name,
                                .text = "CLUSTER NODES"};
    return belief->slots != SLOTS_EMPTY && belief->epoch == (uint64_t)sentence->numbers[0] &&
           sentence_count_messages(sentence, request) > 0;
}

/* --- slots --- */

/* Some slot bar has this many slots in this state; check_probes compares the bars with real writes. Anything but
 * service also needs a cause in the trace. */
static bool writes_get(const Sentence *sentence)
{
    const Diagram *still = sentence->still;
    const TraceState *state = sentence->state;
    RangeState result = range_state_of((ServiceState)sentence->choices[2]);
    bool has_cause = result == RANGE_SERVED || state->rules.count > 0 ||
                     sentence_records(sentence, TRACE_ROLE_CHANGED).count > 0;
    uint32_t claimed = 0, slots = 0, total = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *process = &state->hosts.items[i];
        claimed += bitpool_members(state->slots, state_own_entry(state, (HostId)i)->slots);
        has_cause =
            has_cause || (process->status != PROCESS_NEVER &&
                          (observed_result(process, ACCESS_WRITE) != RESULT_SERVED ||
                           process->slow_permille != 1000 || process->open_slots.count > 0));
    }
    for (const DiagramObject *range = still->objects.items;
         range < still->objects.items + still->objects.count; range++) {
        if (range->kind == OBJECT_NODE || strcmp(range->name, "slots") != 0) {
            slots = total = 0;
            continue;
        }
        uint32_t size = range->last_slot + 1U - range->first_slot;
        slots += range->state == result ? size : 0;
        total += size;
        if (total < SLOT_COUNT) continue;
        if (slots == sentence->numbers[0]) return has_cause || claimed != SLOT_COUNT;
        slots = total = 0;
    }
    return false;
}

static const Migrations *migrations_of(const Sentence *sentence)
{
    return &sentence->checker->index->facts->migrations;
}

/* Some consecutive migrations have moved and planned this many slots. Without a plan, the second number is 0. */
static bool counts_moves(const Sentence *sentence)
{
    const Migrations *all = migrations_of(sentence);
    for (uint32_t first = 0; first < all->list.count; first++) {
        uint32_t moved = 0, planned = 0;
        for (uint32_t i = first;
             i < all->list.count && all->list.items[i].begin.seq <= sentence->state->seq; i++) {
            moved += array_until(&all->list.items[i].moves, sentence->state->seq);
            planned += all->list.items[i].planned;
            if (moved == sentence->numbers[0] &&
                (!sentence->argument || planned == sentence->numbers[1]))
                return true;
        }
    }
    return false;
}

/* Whether a migration that has begun moves slots between the hosts. HOST_NONE matches any host. */
static bool migrates(const Sentence *sentence, HostId from, HostId to)
{
    const Migrations *all = migrations_of(sentence);
    for (const SlotMigration *migration = all->list.items;
         migration < all->list.items + all->list.count &&
         migration->begin.seq <= sentence->state->seq;
         migration++) {
        uint32_t planned = migration->plan.count, opened = migration->transfers.count;
        for (uint32_t i = 0; i < planned + opened + migration->atomic.count; i++) {
            PlannedRange pair =
                i < planned ? migration->plan.items[i]
                : i < planned + opened
                    ? (PlannedRange){.from = migration->transfers.items[i - planned].from,
                                     .to = migration->transfers.items[i - planned].to}
                    : (PlannedRange){.from = migration->atomic.items[i - planned - opened].source,
                                     .to = migration->atomic.items[i - planned - opened].target};
            if ((from == HOST_NONE || pair.from == from) && (to == HOST_NONE || pair.to == to))
                return true;
        }
    }
    return false;
}

static bool moves_slots(const Sentence *sentence)
{
    const NamedHosts *sources = &sentence->hosts[0], *targets = &sentence->hosts[1];
    for (uint32_t i = 0; i < sources->count * targets->count; i++) {
        if (!migrates(sentence, sources->items[i / targets->count],
                      targets->items[i % targets->count]))
            return false;
    }
    return true;
}

static bool is_planned_for(const Sentence *sentence)
{
    uint64_t hosts[BITSET_WORDS_HOSTS];
    uint32_t count = read_group(sentence, sentence->texts[0], hosts), found = 0;
    const Failovers *failovers = &sentence->checker->index->facts->failovers;
    for (uint32_t target = 0; target < sentence->state->hosts.count; target++) {
        HostId host = (HostId)target;
        if (!migrates(sentence, HOST_NONE, host)) continue;
        while (host != HOST_NONE && !bitset_has(hosts, host))
            host = failovers_successor(failovers, host, sentence->state->seq);
        found += host != HOST_NONE;
    }
    return count > 0 && found >= count;
}

/* Counts the slots that `believer` assigns to a host, and that no other primary claims with a higher epoch. */
static uint32_t count_unbeaten(const TraceState *state, HostId believer, HostId host)
{
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    const Belief *belief = state_belief(state, believer, state->hosts.items[host].node);
    memcpy(slots, bitpool_words(state->slots, belief->slots), sizeof(slots));
    for (uint32_t other = 0; other < state->hosts.count; other++) {
        const Belief *rival = state_own_entry(state, (HostId)other);
        if (!state_belief(state, (HostId)other, state->hosts.items[host].node)->known) continue;
        const uint64_t *claimed = bitpool_words(state->slots, rival->slots);
        for (size_t i = 0; i < ARRAY_LENGTH(slots) && other != host && rival->epoch > belief->epoch;
             i++)
            slots[i] &= ~claimed[i];
    }
    return bitset_count(slots, ARRAY_LENGTH(slots));
}

/* A source still claims a slot for a moment after it has moved. For a crashed node, any other's table counts. */
static bool own_count(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        HostId host = sentence->hosts[0].items[i];
        bool is_right = false;
        for (uint32_t believer = 0; believer < state->hosts.count && !is_right; believer++)
            is_right = (believer == host || !state_runs_node(&state->hosts.items[host])) &&
                       count_unbeaten(state, (HostId)believer, host) == sentence->numbers[0];
        if (!is_right) return false;
    }
    return true;
}

static bool copies_keys(const Sentence *sentence)
{
    return sentence_records(sentence, TRACE_ATOMIC_MIGRATION).count > 0 &&
           sentence->numbers[0] <= sentence->numbers[1];
}

/* What follows the count says that the last migration has stopped, or has moved no slot for the stated time. */
static bool has_progress(const Sentence *sentence)
{
    const SlotMigration *last = migrations_last(migrations_of(sentence), sentence->state->seq);
    Sentence label = {.state = sentence->state};
    if (!last || !counts_moves(sentence)) return false;
    uint32_t moved = array_until(&last->moves, sentence->state->seq);
    if (sentence_match(&label, "; no progress for # s", sentence->texts[0]))
        return (moved > 0 ? last->moves.items[moved - 1].time : last->begin.time) +
                   (SimSpan)label.numbers[0] * SIM_SEC <=
               sentence->checker->model->time;
    return !sentence->texts[0][0] || (last->end.seq > 0 && last->end.seq <= sentence->state->seq);
}

static bool is_hidden_outcome(const Sentence *sentence)
{
    const DiagramObject *button =
        diagram_find(sentence->still, OBJECT_SHAPE, HOST_NONE, "folded branch");
    return button && strcmp(button->value, sentence->texts[0]) == 0;
}

const SentencePattern cluster_sentences[] = {
    {"The other outcome, \"*\", is hidden behind a button.", is_hidden_outcome, 0},
    {"The picture shows # node(s|), with # in the role of primary and # of replica.", counts_roles,
     0},
    {"# nodes are (down|frozen).", counts_stopped, 0},
    {"@ (is a node|are nodes).", nodes_are, IS_NODE},
    {"@ also claims slots # to #.", claims_range, 0},
    {"@ can vote.", nodes_are, CAN_VOTE},
    {"@ cannot vote.", nodes_are, CANNOT_VOTE},
    {"@ (has|have) no working replication link.", nodes_are, LACKS_LINK},
    {"In zone *, # of # primaries can vote.", counts_voters, true},
    {"In all, # of # primaries can vote, and the quorum is #.", counts_voters, false},

    {"@ (is|are) labelled *.", has_note, NOTE_QUOTED},
    {"@ (is|are) marked FAIL.", has_note, NOTE_FAIL},
    {"@ (is|are) marked PFAIL.", has_note, NOTE_PFAIL},
    {"@ (shares|share) slots with a second owner.", has_note, NOTE_TWO_OWNERS},
    {"@ refuses the connection of @.", has_record, TRACE_PROCESS_EXITED},
    {"@ (refuses|refuse) *.", has_note, NOTE_REFUSES},
    {"@ (pauses|pause) *.", has_note, NOTE_PAUSES},
    {"@ voted for *.", has_note, NOTE_VOTED},
    {"@ (is|are) slowed by a factor of *.", has_note, NOTE_SLOWED},
    {"@ (has|have) a disk slowed by a factor of *.", has_note, NOTE_DISK_SLOWED},
    {"@ (has|have) epoch *.", has_note, NOTE_EPOCH},
    {"@ has restarted.", has_note, NOTE_RESTARTED},
    {"Together, * are labelled \"*\".", group_has_note, 0},
    {"@ has an arrow labelled \"*\" to @.", has_arrow, 0},

    {"(One side of a partition|Another side) has *.", is_side, 0},
    {"Cluster # has *.", is_cluster, 0},
    {"There are # more sides.", has_more_sides, 0},
    {"The side of @ reaches # of # primaries, which is (a|no) majority.", reaches_primaries, 0},
    {"The cluster reaches # of # primaries, which is (a|no) majority.", reaches_primaries, 0},
    {"The link from * to * is cut in both directions.", has_faulty_link, true},
    {"The link from * to * is cut.", has_faulty_link, false},
    {"The link from * to * has the fault \"*\" in both directions.", has_faulty_link, true},
    {"The link from * to * has the fault \"*\".", has_faulty_link, false},
    {"@ (is|are) in zone *.", is_in_named_zone, 0},

    {"* (belongs|belong) to slot #.", keys_belong, 0},
    {"On the disk of @, (dump.rdb|the append-only file) (has|lacks) *.", file_has_keys, 0},
    {"On the disk of @, there is no data file.", lacks_file, 0},
    {"On the disk of @, nodes.conf gives it # slot(s|).", file_has_slots, 0},

    {"@ (sends|send) requests to @(, which succeed|, which fail|, which wait for a reply|, which "
     "do not arrive|).",
     sends_requests, 0},
    {"@ still sends requests to a replaced node.", has_stale_map, 0},
    {"@ has (lost|the only copy of) # write(s|).", has_writes, 0},
    {"The writes of @ form one line, which forks where their link fails. Then @ takes over.",
     history_forks, 0},
    {"@ accepts # write(s|) (before|after) the takeover(, and loses them|).", accepts_writes, 0},
    {"@ sends a full copy of its data to @.", sends_copy, 0},
    {"@ restarts @.", has_record, TRACE_PROCESS_STARTED},
    {"@ sends \"*\" to @, but the connection is refused.", is_refused, 0},
    {"@ replies \"*\" to @, which is stale.", is_stale_reply, MESSAGE_REPLIES},
    {"@ replies \"@, epoch #\" to @.", replies_with_owner, 0},

    {"Writes* to (all |)# slot(s|) (are served|are served, but at risk|are slow|are paused|get no "
     "reply|are refused).",
     writes_get, 0},
    {"A migration has # of # slot(s|) moved*.", has_progress, true},
    {"A migration has # slot(s|) moved*.", has_progress, false},
    {"A migration has # of # key(s|) copied*.", copies_keys, 0},
    {"@ (is|are) moving slots to @.", moves_slots, 0},
    {"Further slots are planned for *.", is_planned_for, 0},
    {"@ (owns|each own) # slot(s|).", own_count, 0},
    {0}};
