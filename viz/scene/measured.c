/* measured.c -- see measured.h. */
#include "viz/scene/measured.h"

typedef struct Kept {
    SimTime from, to;
    SimSpan span;
    MetricsRows rows;
} Kept;

struct Measured {
    Kept series, lanes, rates, tables[METRIC_SLOT + 1];
    ClientImpact impact;
    SimTime impact_time;
    uint64_t impact_seq; /* of the index then */
};

void run_index_keep(RunIndex *index)
{
    if (!index->measured) index->measured = mem_alloc(NULL, sizeof(*index->measured));
}

void run_index_drop(RunIndex *index)
{
    if (!index->measured) return;
    array_deinit(NULL, &index->measured->series.rows);
    array_deinit(NULL, &index->measured->lanes.rows);
    array_deinit(NULL, &index->measured->rates.rows);
    for (uint32_t i = 0; i <= METRIC_SLOT; i++)
        array_deinit(NULL, &index->measured->tables[i].rows);
    mem_free(NULL, index->measured, sizeof(*index->measured));
    index->measured = NULL;
}

/* False: these are the rows that are there already. */
static bool is_new(Kept *kept, SimTime from, SimTime to, SimSpan span)
{
    if (kept->from == from && kept->to == to && kept->span == span) return false;
    kept->from = from;
    kept->to = to;
    kept->span = span;
    return true;
}

const MetricsRows *measured_series(const UiState *ui, SimTime from, SimTime to, SimSpan span)
{
    const RunIndex *index = ui->index;
    if (!index || !index->measure || !index->measured || from >= to) return NULL;
    Kept *kept = &index->measured->series;
    if (is_new(kept, from, to, span))
        metrics_series(index->measure, METRIC_ALL, 0, from, to, span, &kept->rows);
    return &kept->rows;
}

const MetricsRows *measured_table(const UiState *ui, MetricKind kind, SimTime from, SimTime to)
{
    const RunIndex *index = ui->index;
    if (!index || !index->measure || !index->measured || from >= to) return NULL;
    Kept *kept = &index->measured->tables[kind];
    if (is_new(kept, from, to, 0)) {
        metrics_table(index->measure, kind, from, to, &kept->rows);
        metrics_sort_busiest(&kept->rows);
    }
    return &kept->rows;
}

ClientImpact measured_impact(const UiState *ui, const Model *model)
{
    const RunIndex *index = ui->index;
    if (!index || !index->measure || !index->measured) return (ClientImpact){0};
    Measured *kept = index->measured;
    SimSpan tick = metrics_tick(index->measure);
    SimTime time = model->time >= trace_end(model->trace) ? model->time : model->time / tick * tick;
    if (kept->impact_time != time || kept->impact_seq != index->seq)
        kept->impact = impact_of(index->measure, time);
    kept->impact_time = time;
    kept->impact_seq = index->seq;
    return kept->impact;
}

/* Each bin has the numbers of the whole seconds in which its middle lies: bins themselves are no multiple of
 * the time in which requests are counted. */
static void fill_lane(Lane *lane, const Kept *kept, const LaneOptions *options)
{
    const MetricsRows *rows = &kept->rows;
    SimSpan bin = (options->to - options->from) / options->bins;
    lane->high = 1;
    for (uint32_t i = 0; i < options->bins; i++) {
        SimTime middle = options->from + bin * i + bin / 2;
        uint64_t index = (middle - kept->from) / kept->span;
        if (index >= rows->count || kept->from + (index + 1) * kept->span > kept->to) break;
        const MetricsRow *row = &rows->items[index];
        uint64_t value = lane->curve == CURVE_REQUESTS ? row->operations + row->failed
                                                       : row->p99 / (10 * SIM_US);
        uint32_t shown = value > UINT32_MAX / 2 ? UINT32_MAX / 2 : (uint32_t)value;
        array_push(NULL, &lane->values, shown);
        if (shown > lane->high) lane->high = shown;
    }
    lane->high += lane->high / 4; /* it does not touch the lane above */
}

void measured_lanes(Lanes *lanes, const UiState *ui, const LaneOptions *options, SimTime now)
{
    const RunIndex *index = ui->index;
    bool has_curves = false;
    if (options->until > now) now = options->until;
    SimTime until = now / SIM_SEC * SIM_SEC, from = options->from / SIM_SEC * SIM_SEC;
    for (uint32_t i = 0; i < lanes->lanes.count; i++)
        has_curves |= lanes->lanes.items[i].curve >= CURVE_REQUESTS;
    if (!has_curves || !index || !index->measured || options->bins == 0 || until <= from) return;
    SimSpan span = ((options->to - options->from) / options->bins / SIM_SEC + 1) * SIM_SEC;
    Kept *kept = &index->measured->lanes;
    if (is_new(kept, from, until, span))
        metrics_series(index->measure, METRIC_ALL, 0, from, until, span, &kept->rows);
    for (uint32_t i = 0; i < lanes->lanes.count; i++) {
        Lane *lane = &lanes->lanes.items[i];
        if (lane->curve >= CURVE_REQUESTS) fill_lane(lane, kept, options);
    }
}
