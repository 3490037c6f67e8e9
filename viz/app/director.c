/* director.c -- the director slows virtual time while something flies that is rare, and at the first of
 * what happens to a slot that moves. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/scene/film.h"

#define FLIGHT_WALL_MS 900                    /* how long the director lets a rare message fly */
#define SLOW_COPY      ((SimSpan)20 * SIM_MS) /* a copy that needs so long to its replica is slow */
#define FLIGHTS_MOST   1000u                  /* with more under way nobody follows one */
#define TROUBLED_MOST                                                                              \
    32u           /* nodes that are down or flagged; with more, rare messages are not rare */
#define CAUSES 4u /* followed from a message back to a request */

bool director_is_overrun(const App *app)
{
    const Model *model = &app->model;
    uint32_t troubled = 0;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        bool is_down = model->state.hosts.items[i].status == PROCESS_DEAD;
        troubled += is_down || model->hosts.items[i].worst_flag != 0;
    }
    return troubled > TROUBLED_MOST;
}

/* Which rare messages the director slows down for. A cluster being born sends a MEET to everybody,
 * and while slots move each of them is announced by PONG, or corrected by UPDATE. */
bool director_cares(const App *app, uint8_t kind)
{
    bool is_news = kind == MSG_PONG || kind == MSG_UPDATE;
    return kind != MSG_MEET && !(is_news && model_is_migrating(&app->model));
}

/* Wall ms for which what is said now should still stand. */
static uint64_t unread_ms(const App *app)
{
    TraceRecord record;
    if (app->model.state.say_seq == 0 || play_is_read(app)) return 0;
    trace_get(app->source.trace, app->model.state.say_seq, &record);
    return (uint64_t)record.u.SAY.text.size * LETTER_WALL_MS - app->read_ms;
}

/* Does the message carry what a client has just asked for, or the answer to that? */
static bool is_of_call(const App *app, const FlightState *flight)
{
    TraceRecord record;
    uint64_t seq = flight->seq;
    for (uint32_t i = 0; i < CAUSES && seq != 0; i++) {
        trace_get(app->source.trace, seq, &record);
        if (record.type == TRACE_CALL_SENT || record.type == TRACE_REQUEST_SENT) return true;
        seq = record.cause;
    }
    return false;
}

/* A copy that needs long to its replica is what a sentence is about: it flies as long as that is
 * read. 0: there is none. */
static int64_t copy_pace(const App *app)
{
    const Flights *flights = &app->model.state.flights;
    if (flights->count > FLIGHTS_MOST) return 0;
    for (const FlightState *flight = NULL; (flight = flights_next(flights, flight));) {
        bool is_slow = flight->kind == MSG_REPL && flight->due > app->time &&
                       flight->due - flight->sent >= SLOW_COPY;
        if (!is_slow || !is_of_call(app, flight)) continue;
        uint64_t wall = unread_ms(app);
        int64_t pace = (int64_t)((flight->due - flight->sent) / FLIGHT_WALL_MS);
        if (wall > 0) pace = (int64_t)((flight->due - app->time) / wall);
        return pace < 1 ? 1 : pace;
    }
    return 0;
}

/* The director's pace while rare messages are under way: the nearest to arrive takes
 * FLIGHT_WALL_MS. */
static int64_t director_pace(const App *app)
{
    SimSpan shortest = 0;
    const Flights *flights = &app->model.state.flights;
    int64_t copy = copy_pace(app);
    if (copy || director_is_overrun(app)) return copy;
    for (const FlightState *flight = NULL; (flight = flights_next(flights, flight));) {
        if (!flight->rare || flight->due <= app->time || !director_cares(app, flight->kind))
            continue;
        SimSpan flies = flight->due - flight->sent;
        if (shortest == 0 || flies < shortest) shortest = flies;
    }
    if (shortest == 0 || shortest > SIM_SEC) return 0;
    int64_t pace = (int64_t)(shortest / FLIGHT_WALL_MS);
    return pace < 1 ? 1 : pace;
}

/* Is it one of the moments of a move in which time nearly stands? */
static bool is_slow_moment(const App *app)
{
    const Film *film = &app->ui.film;
    for (uint32_t i = 0; i < film->count; i++) {
        if (app->time >= film->slow[i].from && app->time < film->slow[i].to) return true;
    }
    return false;
}

SimTime director_stop(const App *app, SimTime before)
{
    const Film *film = &app->ui.film;
    for (uint32_t i = 0; i < film->count; i++) {
        if (film->slow[i].from > before) return film->slow[i].from;
    }
    return SIM_TIME_NEVER;
}

void director_look(App *app)
{
    app->ui.film = (Film){0};
    if (app->director) film_find(&app->model, &app->ui, &app->ui.film);
}

/* How many times as fast the script wants to be played here. */
static int64_t haste(const App *app)
{
    const IndexEntry *entry = run_index_last(&app->index.paces, app->model.state.seq, HOST_NONE);
    TraceRecord record;
    if (!entry || !app->director) return 1;
    trace_get(app->source.trace, entry->seq, &record);
    return record.u.PACE.factor > 0 ? record.u.PACE.factor : 1;
}

/* By itself the director only ever slows down. */
void director_set_pace(App *app)
{
    int64_t hurry = haste(app), own = app->speed_permille * 1000;
    int64_t pace = app->director && hurry == 1 ? director_pace(app) : 0;
    if (is_slow_moment(app) && hurry == 1) pace = FILM_SLOW_PACE;
    app->slow_pace = pace < own ? pace : 0;
    app->ui.speed_permille = app->speed_permille * hurry;
    app->ui.slow_factor = app->slow_pace ? (uint32_t)(1000000 / app->slow_pace) : 0;
}
