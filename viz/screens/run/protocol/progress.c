/* progress.c -- chooses the decision that the meter follows, and finds how far it has come; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/panel.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>

/* A delay is played slowly only if no election has begun for this long. */
#define QUIET_SPAN ((SimSpan)3 * SIM_SEC)
/* A replica notices the end of its delay at its next tick. */
#define TICK_SPAN ((SimSpan)150 * SIM_MS)

#define SET_TEXT(text, ...) snprintf((text).chars, sizeof((text).chars), __VA_ARGS__)

static SimSpan delay_of(const Model *model, HostId host)
{
    const HostModel *replica = &model->hosts.items[host];
    bool waits = replica->deadline == DEADLINE_ELECTION &&
                 replica->deadline_at > replica->deadline_from &&
                 model->time < replica->deadline_at + TICK_SPAN;
    return waits ? replica->deadline_at - replica->deadline_from : 0;
}

HostId protocol_waiting_replica(const Model *model, const RunIndex *index)
{
    Records elections =
        records_between(&index->records, TRACE_ELECTION_STARTED, 0, model->state.seq);
    TraceRecord last;
    HostId first = HOST_NONE;
    if (records_take_last(&elections, &last) && last.time + QUIET_SPAN > model->time)
        return HOST_NONE;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (delay_of(model, (HostId)host) > 0 &&
            (first == HOST_NONE ||
             model->hosts.items[host].deadline_at < model->hosts.items[first].deadline_at))
            first = (HostId)host;
    }
    return first;
}

/* --- the subject --- */

static bool needs_successor(const Model *model, HostId owner)
{
    int severity = owner == HOST_NONE ? 0 : failover_severity(model, owner);
    return severity > 1 || (severity == 1 && model->hosts.items[owner].worst_flag == FLAG_FAIL);
}

/* Returns the primary that has been replaced in this step in the shard of `host`, or HOST_NONE. */
static HostId replaced_in(const ProtocolLayer *layer, HostId host)
{
    const Model *model = layer->model;
    const Failovers *failovers = &layer->index->facts->failovers;
    for (uint32_t i = array_until(&failovers->promotions, model->state.seq); i-- > 0;) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->time < layer->since) break;
        if (promotion->host == host || promotion->replaced == host) return promotion->replaced;
    }
    return HOST_NONE;
}

/* Returns the primary of the host's shard if it is silent or has been replaced in this step; otherwise HOST_NONE. */
static HostId subject_for(const ProtocolLayer *layer, HostId host)
{
    const Model *model = layer->model;
    if (host >= model->hosts.count || model->hosts.items[host].shard >= model->shards.count)
        return HOST_NONE;
    HostId owner = model->shards.items[model->hosts.items[host].shard].owner;
    if (owner == HOST_NONE) return HOST_NONE;
    bool is_suspect = layer->kind == EPISODE_DETECTION && hosts_has(&layer->named, owner) &&
                      failover_severity(model, owner) > 0;
    return is_suspect || needs_successor(model, owner) ? owner : replaced_in(layer, owner);
}

/* Whether the shard of `subject` has the replica `waiting`, or has begun or won the latest election a moment ago, so
 * that its messages are in flight. */
static bool is_electing(const ProtocolLayer *layer, HostId subject, HostId waiting)
{
    const Model *model = layer->model;
    const Promotion *last =
        failovers_last(&layer->index->facts->failovers, model->state.seq, HOST_NONE);
    if (waiting != HOST_NONE)
        return model->hosts.items[waiting].shard == model->hosts.items[subject].shard;
    if (model->election.active && model->time < model->election.asked_at + ELECTION_SPAN)
        return model->hosts.items[model->election.candidate].shard ==
               model->hosts.items[subject].shard;
    return last && last->replaced == subject && model->time < last->time + ELECTION_SPAN;
}

static bool names_defeat(const Caption *caption, uint32_t candidate)
{
    return (caption->cause.form == RECORDED_ELECTION_LOST ||
            caption->cause.form == RECORDED_VOTE_REFUSED) &&
           hosts_has(&caption->cause.data.who, candidate);
}

/* The selected shard comes first, then one whose lost election the caption gives, and then one that is electing. A
 * primary that the caption names comes before the others, and among equals, one that is marked FAIL. */
static HostId choose_subject(const ProtocolLayer *layer, const Caption *caption)
{
    const Model *model = layer->model;
    HostId best = subject_for(layer, layer->ui->selected);
    HostId waiting = protocol_waiting_replica(model, layer->index);
    int best_rank = best == HOST_NONE ? 0 : INT_MAX;
    bool names_node = false;
    for (uint32_t host = 0; host < model->hosts.count; host++)
        names_node |= bitset_has(caption->named.words, host) &&
                      state_in_cluster(&model->state.hosts.items[host]);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        bool is_named = hosts_has(&caption->named, host) || names_defeat(caption, host);
        if (!is_named && model->hosts.items[host].slot_count == 0) continue;
        HostId subject = subject_for(layer, (HostId)host);
        /* A finished failover gives way as soon as the caption is about another shard. */
        if (names_node && !is_named && subject != host &&
            !is_electing(layer, (HostId)host, waiting))
            continue;
        int rank = subject == HOST_NONE
                       ? 0
                       : 1 + 2 * is_named + (model->hosts.items[subject].worst_flag == FLAG_FAIL) +
                             4 * is_electing(layer, subject, waiting) +
                             8 * names_defeat(caption, host);
        if (rank <= best_rank) continue;
        best = subject;
        best_rank = rank;
    }
    return best;
}

/* --- the meter --- */

/* Takes the count and frees `voters`. Their names are ordered by host, so that none moves when it is counted. */
static void take_voters(ProtocolMeter *meter, Voters voters)
{
    meter->count = voters.counted;
    meter->total = voters_quorum(&voters);
    meter->voter_count = 0;
    uint32_t others = 0;
    for (uint32_t i = 0; i < voters.boxes.count; i++)
        others += voters.boxes.items[i].host != meter->failover.subject;
    for (uint32_t i = 0; i < voters.boxes.count && others <= METER_VOTERS_MAX; i++) {
        Voter voter = voters.boxes.items[i];
        if (voter.host == meter->failover.subject) continue;
        uint32_t place = meter->voter_count++;
        for (; place > 0 && meter->voters[place - 1].host > voter.host; place--)
            meter->voters[place] = meter->voters[place - 1];
        meter->voters[place] = voter;
    }
    SET_TEXT(meter->value, meter->count > meter->total ? "%u, with %u needed" : "%u of %u needed",
             meter->count, meter->total);
    voters_deinit(&voters);
}

/* The gauge has the reports that one node has collected. A named voter is marked as soon as it suspects, so the
 * heading must say why a quorum of marks is not yet a FAIL. */
static void read_reports(ProtocolMeter *meter, const FigureInput *input)
{
    const Failover *failover = &meter->failover;
    const Model *model = input->model;
    bool can_decide = model->islands.count <= 1;
    for (uint32_t i = 0; i < model->islands.count; i++)
        can_decide |= model->islands.items[i].has_majority;
    if (failover->observer == HOST_NONE || !can_decide) return;
    meter->kind = METER_REPORTS;
    uint32_t size = input->model->state.hosts.items[failover->observer].size;
    /* The search for the reporters of a FAIL is slow in a large cluster, and a gauge needs only their number. */
    take_voters(meter, failover->failed.seq && size > METER_VOTERS_MAX + 1
                           ? (Voters){.size = size, .counted = failover->reports}
                           : voters_of_suspicions(input, failover));
    uint32_t marked = 0;
    for (Voter *voter = meter->voters;
         voter < meter->voters + meter->voter_count && !failover->failed.seq; voter++) {
        bool suspects = state_runs_node(&input->model->state.hosts.items[voter->host]) &&
                        failover_flag(input->model, voter->host, failover->subject);
        voter->state = suspects ? VOTER_COUNTED : VOTER_PENDING;
        marked += suspects;
    }
    SET_TEXT(meter->title, "Failure reports");
    if (marked >= meter->total && meter->count < meter->total)
        SET_TEXT(meter->question, "Suspicions not yet shared:");
    else SET_TEXT(meter->question, "Who suspects %s?", panel_host(input->model, failover->subject));
}

static void read_delay(ProtocolMeter *meter, const Model *model)
{
    HostId host = meter->failover.candidate;
    meter->kind = METER_DELAY;
    meter->count =
        (uint32_t)(clock_since(model->time, model->hosts.items[host].deadline_from) / SIM_MS);
    meter->total = (uint32_t)(delay_of(model, host) / SIM_MS);
    SET_TEXT(meter->title, "Election delay of %s", panel_host(model, host));
    SET_TEXT(meter->value, "%s", duration_text(meter->total * SIM_MS, DURATION_EXACT).chars);
}

/* Turns a meter of votes into two tallies if the vote is split: all `possible` votes of the epoch have arrived, and
 * none of its candidates has a quorum. */
static void read_tallies(ProtocolMeter *meter, const Model *model, uint32_t possible)
{
    const HostState *hosts = model->state.hosts.items;
    HostId own = meter->failover.candidate, rival = HOST_NONE;
    uint32_t all = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (!hosts[host].auth_sent || hosts[host].auth_epoch != meter->failover.epoch ||
            model->hosts.items[host].cluster != model->hosts.items[own].cluster)
            continue;
        all += hosts[host].votes;
        if (host != own && (rival == HOST_NONE || hosts[host].votes > hosts[rival].votes))
            rival = (HostId)host;
    }
    if (rival == HOST_NONE || !hosts[own].auth_sent || all < possible ||
        hosts[own].votes >= meter->total || hosts[rival].votes >= meter->total)
        return;
    meter->kind = METER_TALLIES;
    meter->rivals[own > rival] = own;
    meter->rivals[own < rival] = rival;
    SET_TEXT(meter->title, "Split vote in epoch %" PRIu64, meter->failover.epoch);
    SET_TEXT(meter->value, "%u needed", meter->total);
}

static void read_votes(ProtocolMeter *meter, const FigureInput *input)
{
    const Failover *failover = &meter->failover;
    const char *name = panel_host(input->model, failover->candidate);
    Voters voters = voters_of_votes(input, failover);
    uint32_t possible = 0;
    for (uint32_t i = 0; i < voters.boxes.count; i++)
        possible += voters.boxes.items[i].state != VOTER_SILENT;
    meter->kind = METER_VOTES;
    take_voters(meter, voters);
    SET_TEXT(meter->title, "Votes for %s", name);
    SET_TEXT(meter->question, "Who voted for %s?", name);
    if (!failover->promoted.seq) read_tallies(meter, input->model, possible);
}

/* Counts the primaries that need a successor, and those that have got one while their failures overlapped. */
static void count_failovers(const ProtocolLayer *layer, uint32_t *done, uint32_t *total)
{
    const Model *model = layer->model;
    const Failovers *failovers = &layer->index->facts->failovers;
    SimTime since = layer->meter.failover.begin.time;
    HostBits primaries = {{0}};
    for (uint32_t i = array_until(&failovers->promotions, model->state.seq); i-- > 0;) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->time < since) break;
        if (promotion->kind == FAILOVER_MANUAL || promotion->replaced == HOST_NONE) continue;
        if (promotion->began < since) since = promotion->began;
        bitset_add(primaries.words, promotion->replaced);
    }
    *done = hosts_count(&primaries);
    for (uint32_t i = 0; i < model->shards.count; i++) {
        if (needs_successor(model, model->shards.items[i].owner))
            bitset_add(primaries.words, model->shards.items[i].owner);
    }
    *total = hosts_count(&primaries);
}

/* Several failovers share a gauge, unless the user selects one, or a split vote is the caption's cause or all that is
 * left. */
static bool read_failovers(ProtocolLayer *layer, const FigureInput *input, const Caption *caption)
{
    ProtocolMeter *meter = &layer->meter;
    const Failover *failover = &meter->failover;
    uint32_t done, total;
    count_failovers(layer, &done, &total);
    if (total < 2 || subject_for(layer, layer->ui->selected) != HOST_NONE) return false;
    if (failover->asked.seq && !failover->promoted.seq &&
        (total - done <= 2 || names_defeat(caption, failover->candidate)))
        read_votes(meter, input);
    if (meter->kind == METER_TALLIES) return true;
    meter->voter_count = 0;
    meter->kind = METER_FAILOVERS;
    meter->count = done;
    meter->total = total;
    SET_TEXT(meter->title, "Failovers");
    SET_TEXT(meter->value, "%u of %u", done, total);
    return true;
}

static void read_meter(ProtocolLayer *layer, const FigureInput *input, const Caption *caption)
{
    const Model *model = layer->model;
    ProtocolMeter *meter = &layer->meter;
    const Failover *failover = &meter->failover;
    HostId candidate = failover->candidate;
    bool runs = candidate != HOST_NONE && state_runs_node(&model->state.hosts.items[candidate]);
    bool waits = runs && !failover->promoted.seq && delay_of(model, candidate) > 0;
    bool has_asked = runs && failover->asked.seq;
    /* In a twin, a node can have the flag FAIL from the start, without a record of its detection. */
    bool is_detecting =
        !failover->promoted.seq &&
        (failover->failed.seq ? failover->failed.time + TICK_SPAN >= layer->since
                              : model->hosts.items[failover->subject].worst_flag != FLAG_FAIL);
    if (failover->recovered.seq || !failover->begin.seq) return;
    bool is_replacing = has_asked || (runs && is_detecting) || layer->kind == EPISODE_FAILOVER;
    for (uint32_t host = 0; host < model->hosts.count; host++)
        is_replacing |= delay_of(model, (HostId)host) > 0;
    if (failover->failed.seq && is_replacing && read_failovers(layer, input, caption)) return;
    if (waits) read_delay(meter, model);
    else if (has_asked) read_votes(meter, input);
    else if (is_detecting) read_reports(meter, input);
}

static bool is_resharding(const ProtocolLayer *layer)
{
    const Migrations *migrations = &layer->index->facts->migrations;
    Moment now = {layer->model->state.seq, layer->model->time};
    for (uint32_t i = array_until(&migrations->list, now.seq); i-- > 0;) {
        const SlotMigration *migration = &migrations->list.items[i];
        if (migration->planned > 0 && migration_status(migration, now) == MIGRATION_RUNNING)
            return true;
    }
    return false;
}

void protocol_read(ProtocolLayer *layer, const Episode *episode, const Caption *caption)
{
    layer->meter = (ProtocolMeter){0};
    array_clear(&layer->messages);
    array_clear(&layer->requests);
    array_clear(&layer->timers);
    array_clear(&layer->obstacles);
    layer->hides_wave = false;
    layer->kind = episode ? episode->kind : EPISODE_END;
    layer->named = caption->named;
    layer->is_resharding = is_resharding(layer);
    if (layer->mode == PROTOCOL_OFF || layer->observer != HOST_NONE ||
        trace_header(layer->model->trace)->level == 0)
        return;
    HostId subject = choose_subject(layer, caption);
    if (subject == HOST_NONE) return;
    FigureText rows;
    SET_TEXT(rows, "subject\t%u\n", subject);
    FigureInput input = {.model = layer->model,
                         .index = layer->index,
                         .kind = FIGURE_ELECTION,
                         .rows = trace_text(rows.chars)};
    layer->meter.failover = failover_find(&input);
    read_meter(layer, &input, caption);
}
