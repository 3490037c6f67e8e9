/* election.c -- the election under way: who asks, who has voted (protocol.md §6.3, §6.6). */
#include "viz/model/internal.h"

#define AUTH_TIMEOUT_MIN_MS 2000

static SimTime asked_at(const Model *model, HostId candidate, uint64_t epoch)
{
    const Marks *marks = &model->cache->history.marks[MARK_ASKED];
    for (uint32_t i = array_until(marks, model->state.seq); i > 0; i--) {
        const Mark *mark = &marks->items[i - 1];
        if (mark->host == candidate && mark->value == epoch) return mark->time;
    }
    const HostState *host = &model->state.hosts.items[candidate];
    return model_time_of(host, host->auth_ms);
}

/* A candidate that has got another primary since then has lost: it follows the winner. */
static bool has_given_up(const Model *model, HostId id)
{
    SimTime asked = asked_at(model, id, model->state.hosts.items[id].auth_epoch);
    const Marks *marks = &model->cache->history.marks[MARK_ROLE];
    for (uint32_t i = array_until(marks, model->state.seq); i > 0; i--) {
        if (marks->items[i - 1].time < asked) return false;
        if (marks->items[i - 1].host == id) return true;
    }
    return false;
}

bool model_is_asking(const Model *model, HostId id)
{
    const HostState *host = &model->state.hosts.items[id];
    if (!model_is_live(host) || !host->auth_sent || model->hosts.items[id].is_primary) return false;
    uint64_t timeout_ms = (uint64_t)host->node_timeout_ms * 2;
    if (timeout_ms < AUTH_TIMEOUT_MIN_MS) timeout_ms = AUTH_TIMEOUT_MIN_MS;
    bool is_in_time = model->time <= model_time_of(host, host->auth_ms + timeout_ms);
    return is_in_time && !has_given_up(model, id);
}

/* Who voted for another candidate of this epoch may have done so before this one asked. Its own
 * lastVoteEpoch tells that from a vote of a former cluster, whose epochs were the same numbers. */
static void find_votes(Model *model)
{
    ElectionModel *election = &model->election;
    NodeId candidate = model->state.hosts.items[election->candidate].node;
    const Marks *marks = &model->cache->history.marks[MARK_VOTE];
    for (uint32_t i = array_until(marks, model->state.seq); i > 0; i--) {
        const Mark *mark = &marks->items[i - 1];
        bool is_new = mark->time >= election->asked_at;
        bool is_told = model->state.hosts.items[mark->host].last_vote_epoch == election->epoch;
        if (mark->value != election->epoch || !(is_new || is_told)) continue;
        if (mark->other == candidate) election->given++;
        HostModel *voter = &model->hosts.items[mark->host];
        if (voter->voted) continue;
        voter->voted = true;
        voter->voted_for = mark->other;
    }
}

void model_derive_election(Model *model)
{
    ElectionModel election = {.candidate = HOST_NONE};
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        model->hosts.items[i].voted = false;
        model->hosts.items[i].voted_for = NODE_NONE;
        if (!model_is_asking(model, (HostId)i)) continue;
        const HostState *host = &model->state.hosts.items[i];
        if (election.active && host->auth_epoch <= election.epoch) continue;
        election.active = true;
        election.candidate = (HostId)i;
        election.epoch = host->auth_epoch;
        election.votes = host->votes;
        election.needed = (uint16_t)(sides_quorum(host->size));
    }
    if (election.active) election.asked_at = asked_at(model, election.candidate, election.epoch);
    model->election = election;
    if (election.active) find_votes(model);
}
