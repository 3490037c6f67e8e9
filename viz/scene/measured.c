/* measured.c -- see measured.h. */
#include "viz/scene/measured.h"

typedef struct Kept {
    SimTime from, to;
    SimSpan span;
    MetricsRows rows;
} Kept;

struct Measured {
    Kept series, rates, tables[METRIC_SLOT + 1];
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
    /* Requests are counted per tick, but a loss must appear at the moment at which the caption reports it. */
    const Discards *discards = &index->facts->discards;
    kept->impact.discarded = discards_within(discards, HOST_NONE, (Stretch){0, model->time + 1});
    kept->impact.at_risk = discards_at_risk(discards, model->time);
    return kept->impact;
}
