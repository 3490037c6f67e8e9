/* progress.c -- chooses the failover that the meters follow, and counts the nodes that know of it; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/fact.h"
#include "viz/scene/panel.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#define RESULT_SPAN     ((SimSpan)2 * SIM_SEC) /* how long the meters stay after a promotion */
#define SETTLE_SPAN     ((SimSpan)1200 * SIM_MS)
#define SEARCHED_SHARDS 64U
#define LIT_NODES_MIN   48U /* among fewer nodes, the lights of a slide show only suspicions */
#define JOIN_SPAN       ((SimSpan)30 * SIM_SEC) /* how long a node counts as new */

/* Returns the primary that has been replaced just now in the shard of `host`, or HOST_NONE. */
static HostId replaced_in(const ProtocolLayer *layer, HostId host)
{
    const Model *model = layer->model;
    const Failovers *failovers = &layer->index->facts->failovers;
    for (uint32_t i = array_until(&failovers->promotions, model->state.seq); i-- > 0;) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->time + RESULT_SPAN < model->time) break;
        if (promotion->host == host || promotion->replaced == host) return promotion->replaced;
    }
    return HOST_NONE;
}

/* Returns the primary of the host's shard if it is silent or has been replaced just now; otherwise HOST_NONE. */
static HostId subject_for(const ProtocolLayer *layer, HostId host)
{
    const Model *model = layer->model;
    if (host >= model->hosts.count || model->hosts.items[host].shard >= model->shards.count)
        return HOST_NONE;
    HostId owner = model->shards.items[model->hosts.items[host].shard].owner;
    if (owner == HOST_NONE) return HOST_NONE;
    return failover_severity(model, owner) > 1 || model->hosts.items[owner].worst_flag == FLAG_FAIL
               ? owner
               : replaced_in(layer, owner);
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

/* The selected shard comes first, and then one that is electing. A primary that is marked FAIL comes before one that
 * is only silent, and among equals, one that the caption names. */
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
        bool is_named = bitset_has(caption->named.words, host);
        if (!is_named && model->hosts.items[host].slot_count == 0) continue;
        HostId subject = subject_for(layer, (HostId)host);
        /* A finished failover gives way as soon as the caption is about another shard. */
        if (names_node && !is_named && subject != host &&
            !is_electing(layer, (HostId)host, waiting))
            continue;
        int rank = subject == HOST_NONE
                       ? 0
                       : 1 + is_named + 2 * (model->hosts.items[subject].worst_flag == FLAG_FAIL) +
                             4 * is_electing(layer, subject, waiting);
        if (rank <= best_rank) continue;
        best = subject;
        best_rank = rank;
    }
    return best;
}

/* After the FAIL, a large cluster shows only the votes. Finding the reporters would take most of a frame there. */
static Voters read_reports(const FigureInput *input, const Failover *failover)
{
    Voters meter = {.name = "suspects", .counts_reports = true};
    if (!failover->failed.seq || input->model->shards.count <= SEARCHED_SHARDS)
        return voters_of_suspicions(input, failover);
    snprintf(meter.answer, sizeof(meter.answer), "%s marked %s FAIL with %u reports.",
             panel_host(input->model, failover->decider),
             panel_host(input->model, failover->subject), failover->reports);
    return meter;
}

static void read_failover(ProtocolLayer *layer, HostId subject)
{
    ProtocolProgress *progress = &layer->progress;
    Failover *failover = &progress->failover;
    Text rows = {0};
    text_append(&rows, "subject\t%u\n", subject);
    FigureInput input = {.model = layer->model,
                         .index = layer->index,
                         .kind = FIGURE_ELECTION,
                         .rows = {text_chars(&rows), rows.size}};
    *failover = failover_find(&input);
    if (!failover->recovered.seq && failover->begin.seq) {
        progress->meters[progress->meter_count++] = read_reports(&input, failover);
        if (failover->failed.seq || failover->asked.seq)
            progress->meters[progress->meter_count++] = voters_of_votes(&input, failover);
        protocol_explain_meters(layer);
        progress->spread = failover->promoted.seq ? SPREAD_OWNER
                           : failover->failed.seq ? SPREAD_FAIL
                                                  : SPREAD_SUSPICION;
        progress->subject = failover->promoted.seq ? failover->candidate : subject;
    }
    text_deinit(&rows);
}

/* Returns the node that has started last, if it has a new ID and that was a short time ago. */
static HostId newest_node(const ProtocolLayer *layer)
{
    const Model *model = layer->model;
    Records starts =
        records_between(&layer->index->records, TRACE_PROCESS_STARTED, 0, model->state.seq);
    TraceRecord start;
    if (!records_take_last(&starts, &start) || !start.u.PROCESS_STARTED.fresh ||
        start.time + JOIN_SPAN < model->time)
        return HOST_NONE;
    return state_runs_node(&model->state.hosts.items[start.host]) ? start.host : HOST_NONE;
}

static bool knows(const Model *model, HostId host, const ProtocolProgress *progress)
{
    if (progress->spread > SPREAD_FAIL)
        return fact_is_known(model, progress->spread == SPREAD_OWNER ? FACT_SLOTS : FACT_NODE, host,
                             progress->subject);
    uint16_t flag = failover_flag(model, host, progress->subject);
    return progress->spread == SPREAD_FAIL ? flag == FLAG_FAIL : flag != 0;
}

static void count_informed(ProtocolLayer *layer)
{
    static const char *const phrases[][2] = {[SPREAD_SUSPICION] = {"suspect", ""},
                                             [SPREAD_FAIL] = {"have marked", " FAIL"},
                                             [SPREAD_OWNER] = {"know that", " is the owner"},
                                             [SPREAD_NODE] = {"know", ""}};
    const Model *model = layer->model;
    ProtocolProgress *progress = &layer->progress;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (host == progress->subject || !state_runs_node(&model->state.hosts.items[host]) ||
            model->hosts.items[host].is_apart)
            continue;
        progress->listeners++;
        if (!knows(model, (HostId)host, progress)) continue;
        bitset_add(progress->knows, host);
        progress->informed++;
    }
    bool is_known = progress->informed == progress->listeners;
    if (layer->is_slide)
        progress->is_settled = is_known || (progress->spread != SPREAD_SUSPICION &&
                                            progress->listeners < LIT_NODES_MIN);
    else
        progress->is_settled = is_known && progress->spread == SPREAD_FAIL &&
                               model->time > progress->failover.failed.time + SETTLE_SPAN;
    snprintf(progress->counter.chars, sizeof(progress->counter.chars),
             "%.5s of %.5s nodes %s %.23s%s", count_text(progress->informed).chars,
             count_text(progress->listeners).chars, phrases[progress->spread][0],
             panel_host(model, progress->subject), phrases[progress->spread][1]);
}

void protocol_read(ProtocolLayer *layer, const Episode *episode, const Caption *caption)
{
    ProtocolProgress *progress = &layer->progress;
    for (uint32_t i = 0; i < progress->meter_count; i++) voters_deinit(&progress->meters[i]);
    memset(progress, 0, sizeof(*progress));
    array_clear(&layer->messages);
    array_clear(&layer->requests);
    array_clear(&layer->timers);
    array_clear(&layer->numbers);
    layer->has_column = layer->is_sample = layer->hides_wave = false;
    layer->kind = episode ? episode->kind : EPISODE_END;
    layer->named = caption->named;
    if (layer->mode == PROTOCOL_OFF || layer->observer != HOST_NONE ||
        trace_header(layer->model->trace)->level == 0)
        return;
    HostId subject = choose_subject(layer, caption);
    if (subject != HOST_NONE) read_failover(layer, subject);
    if (progress->spread == SPREAD_NONE && layer->kind == EPISODE_JOIN) {
        progress->subject = newest_node(layer);
        if (progress->subject != HOST_NONE) progress->spread = SPREAD_NODE;
    }
    if (progress->spread != SPREAD_NONE) count_informed(layer);
}
