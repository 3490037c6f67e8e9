/* film.c -- see film.h. */
#include "viz/scene/film.h"

#include "sim/trace/record.h"
#include "viz/scene/many.h"
#include "viz/scene/panel.h"
#include "viz/scene/request.h"

#include <string.h>

#define CHANGE_MS 600u  /* another figure, a role, a crash, a partition */
#define KEY_MS    1100u /* a key crosses, and lands */
#define ASK_MS    1500u
#define STREAM_MS 1200u /* of slots that go at once, the keys */
#define PAUSE_MS  900u  /* and the writes that wait */
#define OWNER_MS  700u
#define LOOKED_AT 1000u /* commands for the first key, and redirections for the first ASK */
#define NS_A_MS   1000u /* of virtual time, for each permille of speed */

static void add(Film *film, SimTime from, uint32_t ms)
{
    uint32_t at = film->count++;
    for (; at > 0 && film->slow[at - 1].from > from; at--) film->slow[at] = film->slow[at - 1];
    film->slow[at].from = from;
    film->slow[at].to = from + (SimSpan)ms * FILM_SLOW_PACE;
}

/* The plan of an operation tells from the start that nobody will follow single slots. */
static bool are_many(const Model *model, SimTime since)
{
    const OperationModel *operation = &model->operation;
    bool is_its = operation->seq > 0 && since >= operation->begun &&
                  (operation->ended == 0 || since <= operation->ended);
    return is_its && operation->planned > MANY_SLOTS;
}

/* Has the record answered a MIGRATE that carried keys? */
static bool has_carried(const Trace *trace, uint64_t seq)
{
    TraceRecord replied, sent;
    trace_get(trace, seq, &replied);
    if (replied.type != TRACE_CALL_REPLIED || replied.cause == 0) return false;
    TraceText reply = replied.u.CALL_REPLIED.reply;
    if (reply.size != 3 || memcmp(reply.chars, "+OK", 3) != 0) return false;
    trace_get(trace, replied.cause, &sent);
    return sent.type == TRACE_CALL_SENT &&
           request_is_word(request_word(sent.u.CALL_SENT.command, 0), "migrate");
}

static SimTime first_key(const Model *model, const RunIndex *index, SimTime since)
{
    uint32_t end = array_until(&index->orders, model->state.seq), at = end, n = 0;
    while (at > 0 && index->orders.items[at - 1].time >= since) at--;
    for (; at < end && n < LOOKED_AT; at++, n++) {
        const IndexEntry *order = &index->orders.items[at];
        if (order->is_end && has_carried(model->trace, order->seq)) return order->time;
    }
    return SIM_TIME_NEVER;
}

static SimTime first_ask(const Model *model, const RunIndex *index, SimTime since)
{
    uint32_t end, at = run_index_redirects(index, model->state.seq, since, &end);
    for (uint32_t n = 0; at < end && n < LOOKED_AT; at++, n++) {
        if (index->redirects.items[at].ask) return index->redirects.items[at].time;
    }
    return SIM_TIME_NEVER;
}

static void add_atomic(Film *film, const AtomicModel *atomic, SimTime since)
{
    add(film, since, CHANGE_MS);
    if (atomic->copied != SIM_TIME_NEVER) add(film, atomic->copied, STREAM_MS);
    if (atomic->paused != SIM_TIME_NEVER) add(film, atomic->paused, PAUSE_MS);
    if (atomic->taken != SIM_TIME_NEVER) add(film, atomic->taken, OWNER_MS);
}

static void add_migration(Film *out, const Model *model, const UiState *ui)
{
    const MigrationModel *migration = &model->migration;
    if (move_form(model, ui) == MOVE_NONE) return;
    SimTime since = migration->since;
    if (model->operation.atomic.is_there && many_slots(model, ui)) {
        add_atomic(out, &model->operation.atomic, since);
        return;
    }
    add(out, since, CHANGE_MS);
    if (are_many(model, since)) return;
    SimTime key = first_key(model, ui->index, since), ask = first_ask(model, ui->index, since);
    if (migration->first_migrated != SIM_TIME_NEVER) add(out, migration->first_migrated, CHANGE_MS);
    if (key != SIM_TIME_NEVER) add(out, key, KEY_MS);
    if (ask != SIM_TIME_NEVER) add(out, ask, ASK_MS);
}

/* The last record of a type, or the moment `delay` after it, once that has come. */
static void add_last(Film *film, const Model *model, const UiState *ui, TraceType type,
                     SimSpan delay)
{
    TraceRecord record;
    Records records = records_between(&ui->index->records, (int)type, 0, model->state.seq);
    if (records_take_last(&records, &record) && record.time > 0 &&
        record.time + delay <= model->time)
        add(film, record.time + delay, CHANGE_MS);
}

void film_find(const Model *model, const UiState *ui, Film *out)
{
    static const TraceType changes[] = {TRACE_PROCESS_EXITED, TRACE_ROLE_CHANGED,
                                        TRACE_NET_RULE_ADDED, TRACE_NET_RULE_REMOVED};
    *out = (Film){0};
    if (!ui->index) return;
    add_migration(out, model, ui);
    if (!panel_has_few_nodes(model)) return;
    for (size_t i = 0; i < ARRAY_LENGTH(changes); i++) add_last(out, model, ui, changes[i], 0);
    add_last(out, model, ui, TRACE_ELECTION_WON, FIGURE_HOLD);
    SimTime ended = model->migration.ended;
    if (model->migration.nodes.count > 0 && ended != SIM_TIME_NEVER &&
        ended + FIGURE_HOLD <= model->time)
        add(out, ended + FIGURE_HOLD, CHANGE_MS);
}

/* Virtual ns between two moments in which time nearly stands. Spans may overlap. */
static SimSpan slow_between(const Film *film, SimTime from, SimTime to)
{
    SimSpan slow = 0;
    for (uint32_t i = 0; i < film->count; i++) {
        SimTime first = film->slow[i].from > from ? film->slow[i].from : from;
        SimTime last = film->slow[i].to < to ? film->slow[i].to : to;
        if (last <= first) continue;
        slow += last - first;
        from = last;
    }
    return slow;
}

float film_ms(const UiState *ui, SimTime from, SimTime to)
{
    if (to <= from) return 0;
    if (ui->looks_closer) return FILM_LONG_MS; /* a still picture: nothing hangs in the air */
    float pace = (ui->speed_permille > 0 ? (float)ui->speed_permille : 1000) * NS_A_MS;
    SimSpan slow = slow_between(&ui->film, from, to);
    return (float)slow / FILM_SLOW_PACE + (float)(to - from - slow) / pace;
}

float film_part(const UiState *ui, SimTime from, SimTime to, float ms)
{
    float part = from == SIM_TIME_NEVER ? 1 : film_ms(ui, from, to) / ms;
    return part < 1 ? part : 1;
}
