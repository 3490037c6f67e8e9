/* queue.c -- the sentences that describe the queue figure, with their predicates; see sentence.h. */
#include "tests/beats/description/reading.h"

#include <math.h>
#include <stdlib.h>

#define LOAD_WINDOW    (80 * SIM_MS)
#define LOAD_AGE       (250 * SIM_MS)
#define LATENCY_WINDOW (60 * SIM_MS)

typedef struct MeanLoad {
    double percent, rate, waiting;
} MeanLoad;

static MeanLoad load_of(const Sentence *sentence, uint32_t host)
{
    Records samples = sentence_records(sentence, TRACE_LOAD_SAMPLED);
    MeanLoad sum = {0};
    TraceRecord record;
    double span = 0;
    if (sentence->state->hosts.items[host].status == PROCESS_DEAD) return sum;
    for (SimTime newest = 0; records_take_last(&samples, &record);) {
        const TraceLOAD_SAMPLED *sample = &record.u.LOAD_SAMPLED;
        if (newest == 0) newest = record.time;
        if (record.time + LOAD_WINDOW <= newest ||
            newest + LOAD_AGE < sentence->checker->model->time)
            break;
        if (record.host != host) continue;
        span += (double)sample->span;
        sum.percent += 100 * (double)sample->busy;
        sum.rate += (double)sample->executed * SIM_SEC;
        sum.waiting += (double)sample->waiting * (double)sample->span;
    }
    return span > 0 ? (MeanLoad){fmin(sum.percent / span, 100), sum.rate / span, sum.waiting / span}
                    : sum;
}

/* The first text field has the utilisation and perhaps the throughput; `argument` says whether a number of waiting
 * requests follows. */
static bool have_load(const Sentence *sentence)
{
    Sentence fields = {.state = sentence->state};
    const char *text = sentence->texts[0];
    bool has_rate = sentence_match(&fields, "(under |)#% busy at # requests a second", text);
    if (!has_rate && !sentence_match(&fields, "(under |)#% busy", text) &&
        !sentence_match(&fields, "idle", text))
        return false;
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        MeanLoad load = load_of(sentence, sentence->hosts[0].items[i]);
        if (fabs(load.percent - fields.numbers[0]) > 1 ||
            (has_rate && !reading_is_near(fields.numbers[1], load.rate, 0.5)) ||
            !reading_is_near(sentence->numbers[0], round(load.waiting),
                             sentence->argument ? 0.5 : 1))
            return false;
    }
    return true;
}

static bool are_down(const Sentence *sentence)
{
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        if (sentence->state->hosts.items[sentence->hosts[0].items[i]].status != PROCESS_DEAD)
            return false;
    }
    return true;
}

static bool serve_together(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    double rate = 0, count = 0;
    for (uint32_t host = 0; host < sentence->state->hosts.count; host++) {
        if (sentence->argument ? !figure_has_node(&options, host)
                               : !sentence_names_host(&sentence->hosts[0], (HostId)host))
            continue;
        rate += load_of(sentence, host).rate;
        count++;
    }
    return reading_is_near(sentence->numbers[sentence->argument], rate, 0.5) &&
           (!sentence->argument || count == sentence->numbers[0]);
}

static bool has_mean(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    double sum = 0, count = 0;
    for (uint32_t host = 0; host < sentence->state->hosts.count; host++) {
        if (!figure_has_node(&options, host)) continue;
        sum += load_of(sentence, host).percent;
        count++;
    }
    return fabs(sum - count * sentence->numbers[0]) <= 0.51 * count;
}

static bool stands_for_clients(const Sentence *sentence)
{
    Records samples = sentence_records(sentence, TRACE_LOAD_SAMPLED);
    SimTime newest = 0;
    TraceRecord record;
    double clients = 0;
    while (records_take_last(&samples, &record) && record.time >= newest) {
        newest = record.time;
        if (sentence->state->hosts.items[record.host].status == PROCESS_NEVER)
            clients += record.u.LOAD_SAMPLED.waiting;
    }
    return clients == sentence->numbers[0];
}

static bool is_stated_span(const Sentence *sentence, double span)
{
    double value = span / (double)(sentence->choices[0] == 0 ? SIM_MS : SIM_SEC);
    return reading_is_near(sentence->numbers[0], value, value < 3 ? 0.051 : 0.5);
}

static bool has_latency(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    WorkloadRequest request;
    double sum = 0, count = 0;
    for (uint64_t seq = sentence->state->seq; reading_take_request(sentence, &seq, &request) &&
                                              request.ended + LATENCY_WINDOW >= options.end.time;) {
        if (!request.is_ok || !figure_has_node(&options, request.node)) continue;
        sum += (double)request.took;
        count++;
    }
    return count > 0 && is_stated_span(sentence, sum / count);
}

static bool has_taken(const Sentence *sentence)
{
    WorkloadRequest request;
    for (uint64_t seq = sentence->state->seq; reading_take_request(sentence, &seq, &request);) {
        if (request.is_ok && is_stated_span(sentence, (double)request.took)) return true;
    }
    return false;
}

static bool is_serving(const Sentence *sentence)
{
    return load_of(sentence, reading_host(sentence, 0)).rate > 0;
}

static bool has_cores(const Sentence *sentence)
{
    return records_last_of(sentence_records(sentence, TRACE_MACHINE), reading_host(sentence, 0))
               .u.MACHINE.cores == sentence->numbers[0];
}

static bool shows_machines(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    return figure_lists(&options, "show", sentence->choices[0] == 0 ? "machine" : "machines");
}

/* The script names each cluster by one of its nodes. */
static bool form_cluster(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    for (uint32_t i = 0; i < 2; i++) {
        TraceText first;
        if (!figure_option(&options, "cluster", i, &first) ||
            sentence_names_host(&sentence->hosts[0],
                                (HostId)strtoul(figure_text(first).chars, NULL, 10)) !=
                (i == sentence->choices[1]))
            return false;
    }
    return true;
}

static bool has_limit(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    uint32_t limit;
    return figure_number(&options, "limit", 100, &limit) && limit == sentence->numbers[0];
}

/* Two requests to the node were sent that far apart: one that waited, and a later one that was as fast as any. */
static bool queue_lasts(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    ARRAY_OF(WorkloadRequest) requests = {0};
    SimSpan fastest = UINT64_MAX;
    TraceRecord sent, ended;
    for (Records all = figure_records(&options, TRACE_REQUEST_SENT, options.scene.seq);
         records_take_first(&all, &sent);) {
        Records ends = figure_records(&options, TRACE_REQUEST_ENDED, sent.seq);
        while (sent.u.REQUEST_SENT.to == reading_host(sentence, 0) &&
               records_take_first(&ends, &ended)) {
            if (ended.u.REQUEST_ENDED.call != sent.u.REQUEST_SENT.call) continue;
            array_push(NULL, &requests,
                       ((WorkloadRequest){ended.time, .took = ended.time - sent.time}));
            if (ended.time - sent.time < fastest) fastest = ended.time - sent.time;
        }
    }
    SimTime from = 0, to = 0;
    for (uint32_t i = 0; i < requests.count && to == 0; i++) {
        WorkloadRequest request = requests.items[i];
        bool waits = request.took >= fastest + SIM_US;
        if (waits && from == 0) from = request.ended - request.took;
        if (!waits && from > 0) to = request.ended - request.took;
    }
    array_deinit(NULL, &requests);
    return to > 0 && fabs((double)(to - from) / SIM_MS - sentence->numbers[0]) < 0.0051;
}

const SentencePattern queue_sentences[] = {
    {"@ is labelled \"*\".", reading_is_labelled, 0},
    {"@ (is|form) the (first|second) cluster.", form_cluster, 0},
    {"@ (is|are each) down.", are_down, 0},
    {"@ (is|are each) *, with a queue of about #.", have_load, true},
    {"@ (is|are each) *, with no queue.", have_load, false},
    {"@ (is|are each) *.", have_load, false},
    {"@ (serves|together serve) # requests a second.", serve_together, 0},
    {"The # nodes together serve # requests a second.", serve_together, 1},
    {"A column shows how busy each node is, #% on average.", has_mean, 0},
    {"The highest and the lowest column follow.", sentence_is_of_kind, FIGURE_QUEUE},
    {"A line marks the limit: #%.", has_limit, 0},
    {"@ stands for # clients.", stands_for_clients, 0},
    {"The latency is # (ms|s).", has_latency, 0},
    {"That request has taken # (ms|s).", has_taken, 0},
    {"A client sends one marked request to @.", is_serving, 0},
    {"@ sends the reply to one marked request back to its client.", is_serving, 0},
    {"@ keeps replying OK to its clients.", is_serving, 0},
    {"@ has # cores, and executes commands on only one.", has_cores, 0},
    {"(All nodes share one|Each node has its own) machine.", shows_machines, 0},
    {"* is in a slot of @.", reading_keys_belong, 0},
    {"A timeline for each node shows the arrivals of requests, and how many of them wait.",
     sentence_is_of_kind, FIGURE_QUEUE},
    {"The queue at @ lasts # ms.", queue_lasts, 0},
    {0}};
