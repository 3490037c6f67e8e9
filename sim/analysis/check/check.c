/* check.c -- the invariants of votes, winners, epochs and owners. */
#include "sim/analysis/check/check.h"

#include "sim/analysis/facts/sides.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/base/text/format.h"
#include "sim/trace/acquainted.h"
#include "sim/trace/record.h"

#include <inttypes.h>

#define TEXT_MAX 20000 /* bytes of violations kept, but for the first of each rule */

typedef struct Vote {
    NodeId voter, candidate;
    uint64_t epoch, seq;
} Vote;

typedef struct Win {
    NodeId winner, before; /* before: whose slots it took */
    uint64_t epoch, seq;
    bool has_shrunk; /* it saw fewer primaries when it won than when it asked */
} Win;

/* The highest epochs seen of one identity; how many primaries it saw when it asked for votes. */
typedef struct Seen {
    uint64_t current, last_vote, config;
    uint64_t won, won_seq; /* the epoch that it has just won; 0: it was promoted since */
    uint64_t bumped;       /* the last epoch that it took without votes (§4.9, §4.10) */
    uint64_t sent_vote;    /* last_vote when it last sent a vote, or had a disk to save it on */
    uint16_t size;
} Seen;

typedef struct Finding {
    uint64_t seq, earlier;
    uint32_t at, size; /* in the text */
} Finding;

struct Check {
    TraceState state;
    uint64_t next; /* seq of the record to take next in check_trace */
    ARRAY_OF(Vote) votes;
    ARRAY_OF(Win) wins;
    ARRAY_OF(Seen) seen; /* by NodeId */
    /* Somebody was marked as failing: the message must leave at the same moment. */
    ARRAY_OF(TraceRecord) marked;
    TraceRecord cleared; /* SELF_EPOCHS with both epochs 0, until the next record */
    bool has_cleared;
    Finding findings[CHECK_RULE_COUNT];
    uint32_t count;
    Text text;
};

Check *check_create(void)
{
    Check *check = mem_alloc(NULL, sizeof(*check));
    check->next = 1;
    state_init(&check->state, NULL);
    return check;
}

void check_destroy(Check *check)
{
    if (!check) return;
    state_deinit(&check->state);
    array_deinit(NULL, &check->votes);
    array_deinit(NULL, &check->wins);
    array_deinit(NULL, &check->seen);
    array_deinit(NULL, &check->marked);
    text_deinit(&check->text);
    mem_free(NULL, check, sizeof(*check));
}

/* The host's name, for messages. */
static const char *name_of(const Check *check, NodeId node)
{
    if (node >= check->state.nodes.count) return "?";
    return check->state.hosts.items[check->state.nodes.items[node].host].name;
}

/* Counts a violation, and adds its line unless there are too many. `earlier`: the record that it contradicts, or 0. */
__attribute__((format(printf, 5, 6))) static void broken(Check *check, const TraceRecord *record,
                                                         CheckRule rule, uint64_t earlier,
                                                         const char *format, ...)
{
    Finding *finding = &check->findings[rule];
    char line[256];
    check->count++;
    if (finding->seq != 0 && check->text.size > TEXT_MAX) return;
    va_list args;
    va_start(args, format);
    uint32_t size = (uint32_t)format_into_v(line, sizeof(line), format, args);
    va_end(args);
    text_append_time(&check->text, record->time);
    text_append(&check->text, " record %" PRIu64 ": %s\n", record->seq, line);
    if (finding->seq == 0)
        *finding = (Finding){record->seq, earlier, check->text.size - size - 1, size};
}

static Seen *seen_of(Check *check, NodeId node)
{
    while (check->seen.count <= node) array_push(NULL, &check->seen, (Seen){0});
    return &check->seen.items[node];
}

static NodeId node_of(const Check *check, HostId host)
{
    return check->state.hosts.items[host].node;
}

static const Vote *find_vote(const Check *check, NodeId voter, uint64_t epoch)
{
    for (uint32_t i = 0; i < check->votes.count; i++) {
        const Vote *vote = &check->votes.items[i];
        if (vote->voter == voter && vote->epoch == epoch) return vote;
    }
    return NULL;
}

static void check_vote(Check *check, const TraceRecord *record)
{
    Vote vote = {.voter = node_of(check, record->host),
                 .candidate = record->u.VOTE_GRANTED.candidate,
                 .epoch = record->u.VOTE_GRANTED.epoch,
                 .seq = record->seq};
    const Vote *old = find_vote(check, vote.voter, vote.epoch);
    if (!old) array_push(NULL, &check->votes, vote);
    else
        broken(check, record, CHECK_VOTE, old->seq,
               "%s votes for %s in epoch %" PRIu64 " after it voted for %s",
               name_of(check, vote.voter), name_of(check, vote.candidate), vote.epoch,
               name_of(check, old->candidate));
}

static uint16_t size_of(const Check *check, HostId host)
{
    return check->state.hosts.items[host].size;
}

/* Did a primary vote that does not know yet that it is none any more, and its heir, too? */
static bool has_shard_voted_twice(const Check *check, uint64_t epoch)
{
    for (uint32_t i = 0; i < check->wins.count; i++) {
        const Win *win = &check->wins.items[i];
        if (find_vote(check, win->winner, epoch) && find_vote(check, win->before, epoch))
            return true;
    }
    return false;
}

/* The same node may win an epoch again (§6.14: its variables survive); another one may not, but for what §6.7
 * tells: a quorum that has shrunk while the winner waited for votes, and a shard that voted twice. */
static void check_win(Check *check, const TraceRecord *record)
{
    Win win = {.winner = node_of(check, record->host),
               .epoch = record->u.ELECTION_WON.epoch,
               .seq = record->seq};
    seen_of(check, win.winner)->won = win.epoch;
    seen_of(check, win.winner)->won_seq = record->seq;
    win.before = state_belief(&check->state, record->host, win.winner)->primary;
    win.has_shrunk = size_of(check, record->host) < seen_of(check, win.winner)->size;
    for (uint32_t i = 0; i < check->wins.count; i++) {
        const Win *old = &check->wins.items[i];
        if (old->epoch != win.epoch || old->winner == win.winner) continue;
        if (old->has_shrunk || win.has_shrunk || has_shard_voted_twice(check, win.epoch)) continue;
        HostId other = check->state.nodes.items[old->winner].host;
        if (!state_same_cluster(&check->state, record->host, other)) continue;
        broken(check, record, CHECK_WINNER, old->seq,
               "%s wins epoch %" PRIu64 ", which %s has already won", name_of(check, win.winner),
               win.epoch, name_of(check, old->winner));
        return;
    }
    array_push(NULL, &check->wins, win);
}

static void fell(Check *check, const TraceRecord *record, const char *what, uint64_t from,
                 uint64_t to)
{
    broken(check, record, CHECK_EPOCHS, 0, "%s of %s falls from %" PRIu64 " to %" PRIu64, what,
           name_of(check, node_of(check, record->host)), from, to);
}

static void check_epochs(Check *check, const TraceRecord *record)
{
    Seen *seen = seen_of(check, node_of(check, record->host));
    uint64_t current = record->u.SELF_EPOCHS.current, last_vote = record->u.SELF_EPOCHS.last_vote;
    if (current < seen->current) fell(check, record, "currentEpoch", seen->current, current);
    if (last_vote < seen->last_vote)
        fell(check, record, "lastVoteEpoch", seen->last_vote, last_vote);
    seen->current = current;
    seen->last_vote = last_vote;
    if (!check->state.hosts.items[record->host].disk_full) seen->sent_vote = last_vote;
}

/* A node that cannot save its vote exits before it sends it (§2.6), so the vote was never cast. */
static void take_exit(Check *check, const TraceRecord *record, NodeId node)
{
    if (record->u.PROCESS_EXITED.reason != EXIT_FAILED || node == NODE_NONE) return;
    Seen *seen = seen_of(check, node);
    seen->last_vote = seen->sent_vote;
    for (uint32_t i = check->votes.count; i-- > 0;) {
        const Vote *vote = &check->votes.items[i];
        if (vote->voter == node && vote->epoch > seen->sent_vote) array_remove(&check->votes, i);
    }
}

/* RESET HARD clears the epochs, and takes a new ID in the next record (invariant 3). */
static void take_epochs(Check *check, const TraceRecord *record)
{
    check->has_cleared = record->u.SELF_EPOCHS.current == 0 && record->u.SELF_EPOCHS.last_vote == 0;
    if (check->has_cleared) check->cleared = *record;
    else check_epochs(check, record);
}

/* `next` is NULL at the end of the trace. */
static void check_cleared(Check *check, const TraceRecord *next)
{
    if (!check->has_cleared) return;
    check->has_cleared = false;
    bool is_reset = next && next->type == TRACE_IDENTIFIED && next->host == check->cleared.host;
    if (!is_reset) check_epochs(check, &check->cleared);
}

/* The own configEpoch counts while the node is a primary; a replica's record holds its primary's.
 */
static void check_config_epoch(Check *check, const TraceRecord *record)
{
    NodeId node = node_of(check, record->host);
    const Belief *self = state_belief(&check->state, record->host, node);
    Seen *seen = seen_of(check, node);
    if (!self->known || !(self->flags & FLAG_PRIMARY)) return;
    if (self->epoch < seen->config) fell(check, record, "configEpoch", seen->config, self->epoch);
    seen->config = self->epoch;
}

/* The belief of a running process about itself when it is a primary with slots, else NULL. */
static const Belief *own_claim(const Check *check, HostId host)
{
    const Belief *self = state_own_entry(&check->state, host);
    return sides_is_voter(self) ? self : NULL;
}

/* What somebody takes without votes, behind a cut, another one may win meanwhile. The collision rule parts them when
 * they meet (§4.10). */
static bool is_without_votes(const Check *check, HostId host, uint64_t epoch)
{
    NodeId node = node_of(check, host);
    return node < check->seen.count && check->seen.items[node].bumped == epoch;
}

static void check_owners(Check *check, const TraceRecord *record)
{
    const Belief *mine = own_claim(check, record->host);
    if (!mine) return;
    for (uint32_t i = 0; i < check->state.hosts.count; i++) {
        const Belief *other = i == record->host ? NULL : own_claim(check, (HostId)i);
        if (!other || other->epoch != mine->epoch) continue;
        if (!service_share_slots(&check->state, mine->slots, other->slots)) continue;
        if (!state_same_cluster(&check->state, record->host, (HostId)i)) continue;
        if (is_without_votes(check, record->host, mine->epoch)) continue;
        if (is_without_votes(check, (HostId)i, mine->epoch)) continue;
        broken(check, record, CHECK_OWNER, 0,
               "%s and %s own a slot with the same configEpoch %" PRIu64,
               check->state.hosts.items[record->host].name, check->state.hosts.items[i].name,
               mine->epoch);
    }
}

/* In one node's table a slot has at most one owner (invariant 4). */
static void check_table(Check *check, const TraceRecord *record)
{
    const TraceState *state = &check->state;
    NodeId peer = record->u.PEER_SLOTS.peer;
    const Belief *changed = state_belief(state, record->host, peer);
    for (uint32_t i = 0; i < state->nodes.count && i < state->node_stride; i++) {
        const Belief *other = state_belief(state, record->host, (NodeId)i);
        if (i == peer || !other->known) continue;
        if (!service_share_slots(state, changed->slots, other->slots)) continue;
        broken(check, record, CHECK_TABLE, 0, "%s records both %s and %s as the owner of a slot",
               state->hosts.items[record->host].name, name_of(check, peer),
               name_of(check, (NodeId)i));
    }
}

/* Counts in one node's table: primaries with slots, and those of them that it can reach. */
static uint32_t count_voters(const Check *check, HostId host, uint32_t *reachable)
{
    const TraceState *state = &check->state;
    uint32_t voters = 0;
    *reachable = 0;
    for (uint32_t i = 0; i < state->nodes.count && i < state->node_stride; i++) {
        const Belief *belief = state_belief(state, host, (NodeId)i);
        if (!sides_is_voter(belief)) continue;
        voters++;
        *reachable += !(belief->flags & (FLAG_PFAIL | FLAG_FAIL));
    }
    return voters;
}

/* Who says that the cluster is well reaches a majority of the primaries (invariant 8). */
static void check_state(Check *check, const TraceRecord *record)
{
    if (record->u.SELF_STATE.state != STATE_OK) return;
    uint32_t reachable, voters = count_voters(check, record->host, &reachable);
    if (reachable >= sides_quorum(voters)) return;
    broken(check, record, CHECK_MAJORITY, 0,
           "%s reports cluster_state:ok but reaches only %" PRIu32 " of %" PRIu32 " primaries",
           check->state.hosts.items[record->host].name, reachable, voters);
}

/* Nobody marks a node as failing without suspecting it and without enough reports, its own word
 * included (invariant 6). */
static void check_failed(Check *check, const TraceRecord *record)
{
    const HostState *host = &check->state.hosts.items[record->host];
    const Belief *self = state_belief(&check->state, record->host, host->node);
    NodeId peer = record->u.FAILED.peer;
    uint32_t words = self->flags & FLAG_PRIMARY ? 1 : 0;
    words += reports_count_about(&host->reports, peer);
    /* In Valkey a primary without slots has no word of its own, and a node whose address another one has taken fails
     * without reports. */
    if (self->flags & FLAG_PRIMARY && self->slots == SLOTS_EMPTY &&
        words > record->u.FAILED.reports)
        words--;
    if (record->u.FAILED.quorum == 0) {
        if (state_belief(&check->state, record->host, peer)->flags & FLAG_NOADDR) return;
    } else if (words >= record->u.FAILED.quorum && words == record->u.FAILED.reports) {
        return;
    }
    broken(check, record, CHECK_REPORTS, 0,
           "%s marks %s as failing with %" PRIu32 " reports of the required %u", host->name,
           name_of(check, peer), words, record->u.FAILED.quorum);
}

/* --- who marks a node as failing tells everybody (§5.4) --- */

/* Has it a link to anybody but the failing one? */
static bool has_link(const Check *check, HostId host, NodeId but)
{
    const TraceState *state = &check->state;
    for (uint32_t i = 0; i < state->nodes.count && i < state->node_stride; i++) {
        const Belief *belief = state_belief(state, host, (NodeId)i);
        if (i != but && belief->known && belief->up) return true;
    }
    return false;
}

static void expect_message(Check *check, const TraceRecord *record)
{
    NodeId peer = record->u.FAILED.peer;
    if (has_link(check, record->host, peer)) array_push(NULL, &check->marked, *record);
}

/* A link that is closed in the same step discards the message in its buffer. */
static void take_link(Check *check, const TraceRecord *record)
{
    for (uint32_t i = check->marked.count; i-- > 0;) {
        const TraceRecord *marked = &check->marked.items[i];
        if (marked->host == record->host && !has_link(check, marked->host, marked->u.FAILED.peer))
            array_remove(&check->marked, i);
    }
}

static void take_message(Check *check, const TraceRecord *record)
{
    if (record->u.MSG_SENT.kind == MSG_AUTH_ACK) {
        Seen *seen = seen_of(check, node_of(check, record->host));
        seen->sent_vote = seen->last_vote;
    }
    if (record->u.MSG_SENT.kind != MSG_FAIL) return;
    for (uint32_t i = check->marked.count; i-- > 0;)
        if (check->marked.items[i].host == record->host) array_remove(&check->marked, i);
}

/* Time has gone on: what was not sent until now will not be sent. */
static void check_told(Check *check, SimTime now)
{
    for (uint32_t i = 0; i < check->marked.count;) {
        const TraceRecord *marked = &check->marked.items[i];
        if (marked->time == now) {
            i++;
            continue;
        }
        broken(check, marked, CHECK_TOLD, 0, "%s marks %s as failing and does not broadcast FAIL",
               check->state.hosts.items[marked->host].name, name_of(check, marked->u.FAILED.peer));
        array_remove(&check->marked, i);
    }
}

/* Who has won an election is promoted with that epoch, or a higher one (§6.7). */
static void check_promotion(Check *check, const TraceRecord *record)
{
    NodeId node = node_of(check, record->host);
    Seen *seen = seen_of(check, node);
    uint64_t won = seen->won, epoch = state_belief(&check->state, record->host, node)->epoch;
    seen->won = 0;
    if (record->u.ROLE_CHANGED.reason != ROLE_PROMOTED || epoch >= won) return;
    broken(check, record, CHECK_CLAIM, seen->won_seq,
           "%s has won epoch %" PRIu64 " and claims its slots with epoch %" PRIu64,
           name_of(check, node), won, epoch);
}

static bool is_about_self(const Check *check, const TraceRecord *record, NodeId peer)
{
    return peer == node_of(check, record->host);
}

bool check_record(Check *check, const TraceRecord *record)
{
    Error err = {0};
    uint32_t before = check->count;
    check_cleared(check, record);
    if (!state_apply(&check->state, record, &err)) {
        check->count++;
        text_append_time(&check->text, record->time);
        text_append(&check->text, " record %" PRIu64 ": the record is inconsistent: %s\n",
                    record->seq, err.text);
        return false;
    }
    if (check->marked.count > 0) check_told(check, record->time);
    switch (record->type) {
    /* A restart from disk may forget a currentEpoch that no save took along (§2.6); a new identity is new. */
    case TRACE_PROCESS_STARTED: seen_of(check, record->u.PROCESS_STARTED.node)->current = 0; break;
    case TRACE_PROCESS_EXITED: take_exit(check, record, node_of(check, record->host)); break;
    case TRACE_IDENTIFIED: seen_of(check, record->u.IDENTIFIED.node)->current = 0; break;
    case TRACE_VOTE_GRANTED: check_vote(check, record); break;
    case TRACE_ELECTION_STARTED:
        seen_of(check, node_of(check, record->host))->size = size_of(check, record->host);
        break;
    case TRACE_ELECTION_WON: check_win(check, record); break;
    case TRACE_SELF_STATE: check_state(check, record); break;
    case TRACE_FAILED:
        check_failed(check, record);
        expect_message(check, record);
        break;
    case TRACE_PEER_UP: take_link(check, record); break;
    case TRACE_MSG_SENT: take_message(check, record); break;
    case TRACE_ROLE_CHANGED: check_promotion(check, record); break;
    case TRACE_EPOCH_BUMPED:
        seen_of(check, node_of(check, record->host))->bumped = record->u.EPOCH_BUMPED.epoch;
        break;
    case TRACE_EPOCH_COLLISION:
        seen_of(check, node_of(check, record->host))->bumped = record->u.EPOCH_COLLISION.epoch;
        break;
    case TRACE_SELF_EPOCHS: take_epochs(check, record); break;
    case TRACE_PEER_EPOCH:
        if (!is_about_self(check, record, record->u.PEER_EPOCH.peer)) break;
        check_config_epoch(check, record);
        check_owners(check, record);
        break;
    case TRACE_PEER_SLOTS:
        check_table(check, record);
        if (is_about_self(check, record, record->u.PEER_SLOTS.peer)) check_owners(check, record);
        break;
    case TRACE_PEER_FLAGS:
        if (is_about_self(check, record, record->u.PEER_FLAGS.peer)) check_owners(check, record);
        break;
    default: break; /* nothing to check */
    }
    return check->count == before;
}

uint32_t check_trace(Check *check, const Trace *trace)
{
    TraceRecord record;
    for (; check->next <= trace_count(trace); check->next++) {
        trace_get(trace, check->next, &record);
        check_record(check, &record);
    }
    check_cleared(check, NULL);
    return check->count;
}

CheckFinding check_finding(const Check *check, CheckRule rule)
{
    const Finding *finding = &check->findings[rule];
    return (CheckFinding){finding->seq, finding->earlier, text_chars(&check->text) + finding->at,
                          finding->size};
}

static const struct {
    const char *name, *what;
} ROWS[] = {
#define CHECK_RULE(NAME, name, section, what) {name, what},
#include "sim/analysis/check/check_rules.def"
#undef CHECK_RULE
};
static_assert(sizeof(ROWS) / sizeof(ROWS[0]) == CHECK_RULE_COUNT, "one row a rule");

const char *check_rule_name(CheckRule rule)
{
    return ROWS[rule].name;
}

const char *check_rule_what(CheckRule rule)
{
    return ROWS[rule].what;
}

const char *check_text(const Check *check)
{
    return text_chars(&check->text);
}
