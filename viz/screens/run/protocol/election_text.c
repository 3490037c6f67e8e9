/* election_text.c -- says what an election is doing at the moment that is shown, in the meters and in the caption; see
 * protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/panel.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* A delay is played slowly only if no election has begun for this long. */
#define QUIET_SPAN ((SimSpan)3 * SIM_SEC)
/* A replica notices the end of its delay at its next tick. */
#define TICK_SPAN   ((SimSpan)150 * SIM_MS)
#define TALLIED_MAX 3U /* the most candidates whose votes a meter lists */

static SimSpan delay_of(const Model *model, HostId host)
{
    const HostModel *replica = &model->hosts.items[host];
    bool waits = replica->deadline == DEADLINE_ELECTION &&
                 replica->deadline_at > replica->deadline_from &&
                 model->time < replica->deadline_at + TICK_SPAN;
    return waits ? replica->deadline_at - replica->deadline_from : 0;
}

static DurationText delay_text(const Model *model, HostId host)
{
    return duration_text(delay_of(model, host) / SIM_MS * SIM_MS, DURATION_EXACT);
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

static HostBits voters_in(const Voters *meter, VoterState state)
{
    HostBits hosts = {{0}};
    for (uint32_t i = 0; i < meter->boxes.count; i++) {
        if (meter->boxes.items[i].state == state)
            bitset_add(hosts.words, meter->boxes.items[i].host);
    }
    return hosts;
}

/* --- the meters --- */

/* Appends a sentence to a meter's answer, if it fits. */
__attribute__((format(printf, 2, 3))) static void add_sentence(Voters *meter, const char *format,
                                                               ...)
{
    char sentence[VOTERS_TEXT_SIZE];
    size_t size = strlen(meter->answer);
    va_list arguments;
    va_start(arguments, format);
    size_t added = (size_t)vsnprintf(sentence, sizeof(sentence), format, arguments);
    va_end(arguments);
    if (size > 0 && size + 1 + added < sizeof(meter->answer)) meter->answer[size++] = ' ';
    if (size + added < sizeof(meter->answer)) memcpy(meter->answer + size, sentence, added + 1);
}

/* Replaces the answer with the votes of each candidate. The vote is split once all have arrived without a quorum. */
static void tally_candidates(const Model *model, const HostBits *candidates, Voters *meter)
{
    HostBits silent = voters_in(meter, VOTER_SILENT);
    uint32_t listed = 0, all = 0, most = 0;
    Text tally = {0};
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint32_t votes = model->state.hosts.items[host].votes;
        if (!hosts_has(candidates, host)) continue;
        all += votes;
        if (votes > most) most = votes;
        if (listed++ < TALLIED_MAX)
            text_append(&tally, "%s%u for %s", listed > 1 ? ", " : "", votes,
                        panel_host(model, (HostId)host));
    }
    if (listed > TALLIED_MAX) text_append(&tally, ", and %u more candidates", listed - TALLIED_MAX);
    bool is_split = most < voters_quorum(meter) && all + hosts_count(&silent) >= meter->size;
    meter->answer[0] = '\0';
    add_sentence(meter, "%s: %s.", is_split ? "Split vote" : "Votes", text_chars(&tally));
    add_sentence(meter, "A quorum is %u.", voters_quorum(meter));
    add_sentence(meter, "A primary has one vote in an epoch.");
    text_deinit(&tally);
}

static void explain_votes(const Model *model, ProtocolProgress *progress)
{
    const Failover *failover = &progress->failover;
    Voters *meter = &progress->meters[1];
    const char *name = panel_host(model, failover->candidate);
    if (delay_of(model, failover->candidate) > 0 && (failover->asked.seq || !meter->is_harm)) {
        meter->answer[0] = '\0';
        add_sentence(meter,
                     failover->asked.seq ? "%s had too few votes. It waits %s, and asks again."
                                         : "%s waits %s, so that FAIL reaches the voters first.",
                     name, delay_text(model, failover->candidate).chars);
        return;
    }
    if (!failover->asked.seq || failover->promoted.seq) return;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostState *process = &model->state.hosts.items[host];
        if (process->auth_sent && process->auth_epoch == failover->epoch)
            bitset_add(progress->candidates.words, host);
    }
    HostBits silent = voters_in(meter, VOTER_SILENT);
    uint32_t left = meter->size - hosts_count(&silent);
    if (hosts_count(&progress->candidates) > 1 &&
        hosts_has(&progress->candidates, failover->candidate))
        tally_candidates(model, &progress->candidates, meter);
    else if (left < voters_quorum(meter))
        add_sentence(meter, "Too many voters are down or cut off from %s.", name);
}

void protocol_explain_meters(ProtocolLayer *layer)
{
    ProtocolProgress *progress = &layer->progress;
    const Failover *failover = &progress->failover;
    Voters *reports = &progress->meters[0];
    if (!failover->failed.seq && reports->size > 0 && reports->counted >= voters_quorum(reports))
        add_sentence(reports, failover_flag(layer->model, failover->observer, failover->subject)
                                  ? "It checks the count when the next report arrives."
                                  : "It sets FAIL only after its own timeout.");
    if (progress->meter_count > 1 && failover->candidate != HOST_NONE)
        explain_votes(layer->model, progress);
}

/* --- the caption --- */

/* Appends a sentence about the hosts `who`, if there are any. `text` is a template of clause.h. */
static void say(const Model *model, Clause clause, const char *text, Text *out)
{
    uint8_t roles[HOSTS_MAX];
    for (uint32_t host = 0; host < model->hosts.count; host++)
        roles[host] = model->hosts.items[host].is_primary ? HOST_OWNER : HOST_REPLICA;
    clause.names_max = 3;
    if (hosts_count(&clause.who) > 0) clause_append(&clause, text, &model->state, roles, out);
}

/* Each replica begins its delay at a tick of its own, so the ends of two delays are compared, not their lengths. */
static void caption_delay(const Model *model, HostId subject, HostId waiting, Caption *caption)
{
    const HostModel *hosts = model->hosts.items;
    const char *name = panel_host(model, waiting);
    HostId rival = HOST_NONE;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (host != waiting && model_shard_of(model, host) == model_shard_of(model, waiting) &&
            delay_of(model, (HostId)host) > 0 &&
            (rival == HOST_NONE || hosts[host].deadline_at < hosts[rival].deadline_at))
            rival = (HostId)host;
    }
    text_append(&caption->event, "*%s* is marked FAIL. Its replica *%s* **waits %s**",
                panel_host(model, subject), name, delay_text(model, waiting).chars);
    if (rival == HOST_NONE) {
        text_append(&caption->event, " before it asks for votes.");
        text_append(&caption->reason, "The delay lets FAIL reach the voters first. It is partly "
                                      "random, and longer for a replica with a lower offset.");
        return;
    }
    text_append(&caption->event, " to ask for votes. The delay of *%s* ends %" PRIu64 " ms later.",
                panel_host(model, rival),
                (hosts[rival].deadline_at - hosts[waiting].deadline_at) / SIM_MS);
    text_append(&caption->reason, "A delay is partly random, and longer with a lower offset");
    if (trace_header(model->trace)->level == 2)
        text_append(&caption->reason, " (%s: %s, %s: %s)", name,
                    count_text(model->state.hosts.items[waiting].repl_offset).chars,
                    panel_host(model, rival),
                    count_text(model->state.hosts.items[rival].repl_offset).chars);
    text_append(&caption->reason, ". Each replica checks its own every 100 ms.");
}

static void caption_votes(const Model *model, const ProtocolProgress *progress, Caption *caption)
{
    const Voters *meter = &progress->meters[1];
    Clause clause = {.who = progress->candidates, .n = progress->failover.epoch};
    bool has_rivals = hosts_count(&clause.who) > 1;
    bitset_add(clause.other.words, progress->failover.candidate);
    say(model, clause, "{who} **{asks/ask} for votes** in epoch {n}.", &caption->event);
    memcpy(clause.who.words, meter->granted, sizeof(meter->granted));
    say(model, clause,
        has_rivals ? "{who} {votes/vote} for {other}." : "{who} {votes/vote} for it.",
        &caption->event);
    clause.who = voters_in(meter, VOTER_REFUSED);
    say(model, clause, "{who} {refuses/refuse}.", &caption->event);
    text_append(&caption->reason, "%s needs %u of the %u votes, and has received %u.",
                panel_host(model, progress->failover.candidate), voters_quorum(meter), meter->size,
                meter->counted);
    clause.who = voters_in(meter, VOTER_SILENT);
    uint32_t silent_others =
        hosts_count(&clause.who) - bitset_has(clause.who.words, progress->failover.subject);
    if (has_rivals || silent_others == 0)
        text_append(&caption->reason, " Each primary with slots has one vote in an epoch.");
    else say(model, clause, "No vote can arrive from {who}.", &caption->reason);
}

/* Whether playback slows for the vote requests of the election that began at `asked`. No later record changes this. */
static bool is_request_slowed(const DecisiveIndex *index, Moment asked)
{
    uint32_t next = array_until(&index->messages, asked.seq);
    return next < index->messages.count && index->messages.items[next].sent == asked.time &&
           index->messages.items[next].is_in_wave;
}

void protocol_caption_election(const ProtocolLayer *layer, Caption *caption)
{
    const Model *model = layer->model;
    const ProtocolProgress *progress = &layer->progress;
    const Failover *failover = &progress->failover;
    if (layer->mode != PROTOCOL_EXACT || layer->ui->speed_permille >= 1000 ||
        progress->meter_count < 2 || failover->promoted.seq)
        return;
    HostId waiting = protocol_waiting_replica(model, layer->index);
    bool waits = waiting != HOST_NONE &&
                 model_shard_of(model, waiting) == model_shard_of(model, failover->subject);
    bool asks = failover->asked.seq && hosts_has(&progress->candidates, failover->candidate) &&
                is_request_slowed(&layer->index->decisive, failover->asked) &&
                model->time < failover->asked.time +
                                  (protocol_is_in_wave(layer) ? QUIET_SPAN : ELECTION_SPAN);
    if (!waits && !asks) return;
    text_clear(&caption->event);
    text_clear(&caption->reason);
    if (waits) caption_delay(model, failover->subject, waiting, caption);
    else caption_votes(model, progress, caption);
}
