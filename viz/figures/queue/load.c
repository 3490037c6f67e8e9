/* load.c -- see load.h. */
#include "viz/figures/queue/load.h"

#include "sim/trace/record.h"
#include "viz/ui/axis.h"

#include <math.h>

#define WINDOW       (80 * SIM_MS)
#define LATENCY_SPAN (60 * SIM_MS)
#define SAMPLE_AGE   (250 * SIM_MS) /* load samples are ignored if even the newest is older */
#define PEAK_SAMPLES 200u

typedef struct Sum {
    NodeLoad load; /* the sum of a node's load samples, each weighted by its duration */
    double span;
} Sum;

typedef ARRAY_OF(Sum) Sums;

static void read_samples(const FigureInput *input, Sums *sums, Load *load)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_LOAD_SAMPLED, 0);
    SimTime newest = 0;
    while (records_take_last(&records, &record)) {
        const TraceLOAD_SAMPLED *sample = &record.u.LOAD_SAMPLED;
        if (newest == 0) newest = record.time;
        if (record.time + WINDOW <= newest || newest + SAMPLE_AGE < input->model->time) break;
        if (record.host >= sums->count) continue;
        if (figure_is_client(input, record.host) && record.time == newest) {
            load->clients += sample->waiting;
            load->client = record.host;
        }
        Sum *sum = &sums->items[record.host];
        sum->span += (double)sample->span;
        sum->load.waiting += (double)sample->waiting * (double)sample->span;
        sum->load.busy += (double)sample->busy;
        sum->load.throughput += (double)sample->executed * (double)SIM_SEC;
    }
}

static NodeLoad mean_of(const FigureInput *input, const Sum *sum, HostId host)
{
    if (sum->span <= 0 || figure_node_look(input->model, host).is_down)
        return (NodeLoad){.host = host};
    return (NodeLoad){host, sum->load.waiting / sum->span, sum->load.throughput / sum->span,
                      fmin(sum->load.busy / sum->span, 1)};
}

/* Adds a node's row to the figure, in host order. Beyond `most` rows, the least busy node is merged into *others. */
static void add_row(Load *load, NodeLoad node, uint32_t most, NodeLoad *others)
{
    load->throughput += node.throughput;
    load->busy += node.busy / load->nodes;
    load->rows[load->row_count++] = node;
    if (load->row_count <= most) return;
    uint32_t least = 0;
    for (uint32_t i = 1; i < load->row_count; i++) {
        if (load->rows[i].throughput <= load->rows[least].throughput) least = i;
    }
    others->waiting += load->rows[least].waiting;
    others->throughput += load->rows[least].throughput;
    load->others++;
    load->row_count--;
    for (uint32_t i = least; i < load->row_count; i++) load->rows[i] = load->rows[i + 1];
}

static void read_latency(const FigureInput *input, Load *load)
{
    const Model *model = input->model;
    SimTime from = clock_since(model->time, LATENCY_SPAN);
    uint32_t end, count = 0;
    SimSpan sum = 0;
    for (uint32_t i = run_index_clients(input->index, model->state.seq, from, &end); i < end; i++) {
        const ClientEvent *event = &input->index->clients.items[i];
        if (!event->operation.is_workload || event->operation.end != CLIENT_OK ||
            !figure_has_node(input, event->operation.to))
            continue;
        sum += event->operation.took;
        count++;
        if (load->client == HOST_NONE) load->client = event->client;
    }
    load->latency = count > 0 ? sum / count : 0;
}

/* Returns how many requests each symbol in a drawn queue represents: 1 for queues of up to 10, and otherwise at least
 * 10, so that queues of 40 and of 400 differ in length. */
static uint32_t pill_size(const FigureInput *input, const Load *load)
{
    TraceRecord record;
    Records records = records_between(&input->index->records, TRACE_LOAD_SAMPLED, input->begin.seq,
                                      input->end.seq);
    uint32_t room;
    double most = figure_number(input, "max", UINT32_MAX, &room) ? room : 0;
    for (uint32_t i = 0; i < load->row_count; i++) most = fmax(most, load->rows[i].waiting);
    for (uint32_t i = 0; i < PEAK_SAMPLES && records_take_last(&records, &record); i++) {
        if (figure_has_node(input, record.host)) most = fmax(most, record.u.LOAD_SAMPLED.waiting);
    }
    return most <= 10 ? 1 : (uint32_t)fmax(axis_step(most / (QUEUE_PILLS + 2)), 10);
}

Load queue_load(const FigureInput *input, uint32_t rows)
{
    Load load = {.client = HOST_NONE};
    NodeLoad others = {.host = HOST_NONE};
    Sums sums = {0};
    uint32_t hosts = input->model->state.hosts.count;
    for (uint32_t host = 0; host < hosts; host++) {
        array_push(NULL, &sums, ((Sum){0}));
        load.nodes += figure_has_node(input, host);
    }
    read_samples(input, &sums, &load);
    for (uint32_t host = 0; host < sums.count; host++) {
        if (figure_has_node(input, host))
            add_row(&load, mean_of(input, &sums.items[host], (HostId)host),
                    load.nodes > rows ? rows - 1 : rows, &others);
    }
    array_deinit(NULL, &sums);
    if (load.others > 0) load.rows[load.row_count++] = others;
    read_latency(input, &load);
    bool is_active = load.client != HOST_NONE && figure_has_actor(input, load.client);
    for (uint32_t host = hosts; !is_active && host-- > 0;) {
        bool is_better = load.client == HOST_NONE || figure_has_actor(input, (HostId)host);
        if (is_better && figure_is_client(input, (HostId)host)) load.client = (HostId)host;
    }
    load.pill_size = pill_size(input, &load);
    return load;
}

const ClientEvent *queue_followed_request(const FigureInput *input)
{
    const RunIndex *index = input->index;
    uint32_t end = array_until(&index->clients, input->end.seq);
    for (uint32_t i = array_until(&index->clients, input->messages); i < end; i++) {
        const ClientEvent *event = &index->clients.items[i];
        if (event->operation.is_workload && event->operation.end == CLIENT_OK &&
            event->operation.took > 0 && figure_has_node(input, event->operation.to) &&
            clock_since(event->time, event->operation.took) >= input->begin.time)
            return event;
    }
    return NULL;
}
