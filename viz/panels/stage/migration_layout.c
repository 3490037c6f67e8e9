/* migration_layout.c -- see migration_layout.h. */
#include "viz/panels/stage/migration_layout.h"

#include "viz/panels/stage/stage.h"
#include "viz/scene/film.h"
#include "viz/scene/many.h"
#include "viz/ui/rect.h"

#include <math.h>

#define FEW_A_SECOND 5u
#define GLIDE_MS     400.0f /* of wall time */
#define RADIUS_MAX   40.0f
#define RADIUS_LOW   28.0f
#define RADIUS_LEAST 14.0f
#define SMALL_PART   0.62f /* radius of those who only look on */
#define SMALL_GAP    8.0f
#define SMALL_PITCH  190.0f
#define RAIL_TOP     70.0f /* below the two lines of the title */
#define RAIL_HEIGHT  44.0f
#define RAIL_LOW     26.0f
#define RAIL_GAP     10.0f
#define SIDE_GAP     12.0f
#define LIFTED_PART  0.46f /* of the field, for the two that are lifted out */
#define LIFTED_MOST  250.0f
#define LIFTED_LOW   0.62f  /* with the rail */
#define LEGS_PART    0.375f /* of their room, below them: for what clients ask */
#define ZONE_NAME    38.0f
#define APART        1.25f /* between the middles of two nodes that glide, of their radii */
#define APART_TURNS  6u
#define NOTE_HEIGHT  30.0f /* below a node, for a line or two of words */

/* ---- in time ---- */

/* 0 at a moment, 1 when the way has been made. */
static float glide_since(const Model *model, const UiState *ui, SimTime since)
{
    if (since >= model->time) return 0;
    float part = film_ms(ui, since, model->time) / GLIDE_MS;
    return part >= 1 ? 1 : 1 - (1 - part) * (1 - part) * (1 - part);
}

/* They go back in the last moments of the pause. */
static float taken_now(const Model *model, const UiState *ui)
{
    const MigrationModel *migration = &model->migration;
    float taken = glide_since(model, ui, migration->nodes.items[0].since);
    if (migration->ended == SIM_TIME_NEVER) return taken;
    float left = film_ms(ui, model->time, migration->ended + MIGRATION_PAUSE) / GLIDE_MS;
    return left >= 1 ? taken : fminf(taken, left * left * (3 - 2 * left));
}

/* ---- dividing the stage ---- */

bool migration_layout_is_lifted(const MigrationLayout *seats, HostId host)
{
    return seats->form != MOVE_NONE && seats->lifts && host != HOST_NONE &&
           (host == seats->source || host == seats->target);
}

HostPlace stage_seat(const Stage *stage, HostId host)
{
    const MigrationLayout *seats = &stage->map.seats;
    if (migration_layout_is_lifted(seats, host)) return seats->lifted[host == seats->target];
    return stage->plan->places.items[host];
}

/* Below the crowd there is a strip for the two; the crowd gives it up little by little. */
static void divide_field(StageMap *map)
{
    MigrationLayout *seats = &map->seats;
    bool has_rail = map->is_low || map->steps.procedure; /* that of an operation is in its place */
    float rail = has_rail ? 0 : seats->rail.h + RAIL_GAP;
    float strip = fminf((map->is_low ? LIFTED_LOW : LIFTED_PART) * map->field.h, LIFTED_MOST);
    float bottom = rect_bottom(map->field);
    map->field.y += rail * seats->taken;
    map->field.h -= (strip + rail) * seats->taken;
    seats->room = (Rect){map->field.x, bottom - strip, map->field.w, strip};
    if (map->is_low) seats->rail.y = seats->room.y;
}

typedef struct Column { /* of sources, or of targets */
    uint32_t count;
    HostId hosts[RING_HOSTS_MAX];
} Column;

static void seat_column(const Column *column, Rect room, float radius, bool is_right,
                        HostPlace *seats)
{
    if (column->count == 0) return;
    float pitch = room.h / (float)column->count;
    radius = fminf(radius, (pitch - SMALL_GAP) / (2 * NODE_REACH));
    radius = fmaxf(radius, RADIUS_LEAST);
    float inwards = SIDE_GAP + radius * NODE_REACH;
    float x = is_right ? rect_right(room) - inwards : room.x + inwards;
    for (uint32_t i = 0; i < column->count; i++) {
        float y = room.y + pitch * ((float)i + 0.5f);
        seats[column->hosts[i]] = (HostPlace){{x, y}, radius};
    }
}

/* The seats of the two that are lifted out; below them is room for what clients ask. */
static void find_lifted(StageMap *map)
{
    static const Column one = {1, {0}};
    Rect room = map->seats.room;
    if (map->is_low) rect_take_top(&room, map->seats.rail.h + SMALL_GAP / 2);
    rect_take_bottom(&room, map->is_low ? NOTE_HEIGHT : room.h * LEGS_PART);
    float radius = fminf(map->is_low ? RADIUS_LOW : RADIUS_MAX, room.h / (2 * NODE_REACH));
    for (uint32_t i = 0; i < 2; i++) seat_column(&one, room, radius, i == 1, &map->seats.lifted[i]);
}

void migration_layout_divide(StageMap *map, const Model *model, const UiState *ui, Rect stage)
{
    MigrationLayout *seats = &map->seats;
    *seats =
        (MigrationLayout){.form = move_form(model, ui), .source = HOST_NONE, .target = HOST_NONE};
    if (seats->form == MOVE_NONE) return;
    seats->taken = taken_now(model, ui);
    const MigrationModel *migration = &model->migration;
    SimTime last = migration->nodes.items[migration->nodes.count - 1].since;
    seats->joined = glide_since(model, ui, last);
    seats->sat_ms = film_ms(ui, last, model->time) - GLIDE_MS;
    if (model->migration.source < map->hosts) seats->source = model->migration.source;
    if (model->migration.target < map->hosts) seats->target = model->migration.target;
    bool is_another = migration->source_before != migration->source;
    seats->source_before =
        is_another && migration->source_before < map->hosts ? migration->source_before : HOST_NONE;
    seats->turned = 1;
    if (seats->source_before != HOST_NONE)
        seats->turned = glide_since(model, ui, migration->pair_since);
    seats->lifts = map->form != FORM_RING || map->has_zones;
    if (seats->form == MOVE_MANY_SLOTS && seats->lifts)
        many_keep_steady(model, ui, &seats->source, &seats->target);
    float top = map->is_low ? 8 : RAIL_TOP, high = map->is_low ? RAIL_LOW : RAIL_HEIGHT;
    seats->rail = (Rect){stage.x + 24, stage.y + top, stage.w - 32, high};
    if (seats->lifts) {
        divide_field(map);
        find_lifted(map);
        return;
    }
    float y = rect_bottom(seats->rail) + RAIL_GAP;
    seats->room = (Rect){map->field.x, y, map->field.w, rect_bottom(map->field) - y};
}

/* ---- the seats ---- */

static void add_to(Column *column, HostId host)
{
    if (column->count < RING_HOSTS_MAX) column->hosts[column->count++] = host;
}

/* Sources and targets of the last round up to a time, in the order in which they came; returns a set
 * of them. */
static uint64_t find_columns(const Model *model, SimTime until, Column *sources, Column *targets)
{
    uint64_t set = 0;
    uint32_t round = 0;
    const MigrationModel *migration = &model->migration;
    for (uint32_t i = 0; i < migration->nodes.count; i++) {
        if (migration->nodes.items[i].since <= until) round = migration->nodes.items[i].round;
    }
    for (uint32_t i = 0; i < migration->nodes.count; i++) {
        const MigrationNode *node = &migration->nodes.items[i];
        if (node->since > until || node->host >= RING_HOSTS_MAX || node->round != round) continue;
        add_to(node->is_target ? targets : sources, node->host);
        set |= UINT64_C(1) << node->host;
    }
    return set;
}

/* Those who look on stand in a row, shard by shard. Returns the height of the row. */
static float seat_others(const StageMap *map, uint64_t moving, float radius, HostPlace *seats)
{
    Rect room = map->seats.room;
    uint32_t count = 0, next = 0;
    moving |= map->seatless[0]; /* nor do clients look on from here */
    for (uint32_t i = 0; i < map->hosts; i++) count += !(moving >> i & 1);
    if (count == 0) return 0;
    float pitch = fminf(SMALL_PITCH, room.w / (float)count);
    radius = fminf(radius * SMALL_PART, (pitch - SMALL_GAP) / (2 * NODE_REACH));
    radius = fmaxf(radius, RADIUS_LEAST);
    float left = room.x + (room.w - pitch * (float)count) / 2, reach = radius * NODE_REACH;
    for (uint32_t column = 0; column < map->columns; column++) {
        for (uint32_t row = 0; row < map->rows; row++) {
            for (uint32_t i = 0; i < map->hosts; i++) {
                if ((moving >> i & 1) || map->column[i] != column || map->row[i] != row) continue;
                float x = left + pitch * ((float)next++ + 0.5f);
                seats[i] = (HostPlace){{x, room.y + reach}, radius};
            }
        }
    }
    return 2 * reach + SMALL_GAP;
}

/* Where all sit when those are known who came up to a time. */
static void seat_all(const StageMap *map, const Model *model, SimTime until, HostPlace *seats)
{
    Column sources = {0}, targets = {0};
    float radius = map->is_low ? RADIUS_LOW : RADIUS_MAX;
    uint64_t moving = find_columns(model, until, &sources, &targets);
    Rect room = map->seats.room;
    rect_take_top(&room, seat_others(map, moving, radius, seats));
    bool is_pair =
        sources.count <= 1 && targets.count <= 1; /* then there is room on a low stage, too */
    if (!map->is_low || is_pair) rect_take_bottom(&room, NOTE_HEIGHT);
    seat_column(&sources, room, radius, false, seats);
    seat_column(&targets, room, radius, true, seats);
}

static void mix(HostPlace *place, const HostPlace *seat, float part)
{
    place->at.x += (seat->at.x - place->at.x) * part;
    place->at.y += (seat->at.y - place->at.y) * part;
    place->radius += (seat->radius - place->radius) * part;
}

/* Whose ways cross while they glide go round each other. */
static void keep_apart(const StageMap *map, HostPlace *places)
{
    uint32_t count = map->hosts;
    for (uint32_t turn = 0; turn < APART_TURNS; turn++) {
        for (uint32_t i = 0; i < count; i++) {
            for (uint32_t k = i + 1; k < count; k++) {
                if (stage_is_seatless(map, i) || stage_is_seatless(map, k)) continue;
                Point *a = &places[i].at, *b = &places[k].at;
                float x = b->x - a->x, y = b->y - a->y, apart = hypotf(x, y);
                float missing = (places[i].radius + places[k].radius) * APART - apart;
                if (missing <= 0) continue;
                if (apart < 0.01f) x = 1, y = 0, apart = 1;
                a->x -= x / apart * missing / 2, a->y -= y / apart * missing / 2;
                b->x += x / apart * missing / 2, b->y += y / apart * missing / 2;
            }
        }
    }
}

/* Few nodes in zones: they stand side by side below the name of their zone, since it has become low.
 * Who is lifted out leaves a gap. */
static void line_up(const StageMap *map, HostPlace *places)
{
    uint32_t counts[ZONES_MAX] = {0}, next[ZONES_MAX] = {0};
    for (uint32_t i = 0; i < map->hosts; i++) counts[map->zone_of[i]] += !stage_is_seatless(map, i);
    for (uint32_t i = 0; i < map->hosts; i++) {
        if (stage_is_seatless(map, i)) continue;
        Rect band = map->zones[map->zone_of[i]];
        rect_take_top(&band, ZONE_NAME);
        float pitch = band.w / (float)counts[map->zone_of[i]];
        float radius = fminf(pitch - SMALL_GAP, band.h - SMALL_GAP / 2) / (2 * NODE_REACH);
        radius = fmaxf(RADIUS_LEAST, fminf(radius, RADIUS_MAX * SMALL_PART));
        float x = band.x + pitch * ((float)next[map->zone_of[i]]++ + 0.5f);
        HostPlace seat = {{x, band.y + band.h / 2}, radius};
        mix(&places[i], &seat, map->seats.taken);
    }
}

/* The two that are lifted out of a crowd. When the source is another one, it rises while the one before
 * goes back. */
static void lift(const StageMap *map, HostPlace *places)
{
    const MigrationLayout *seats = &map->seats;
    HostId before = seats->source_before;
    if (map->form == FORM_RING) line_up(map, places);
    if (seats->source != HOST_NONE)
        mix(&places[seats->source], &seats->lifted[0], seats->taken * seats->turned);
    if (seats->target != HOST_NONE) mix(&places[seats->target], &seats->lifted[1], seats->taken);
    if (before != HOST_NONE && before != seats->target)
        mix(&places[before], &seats->lifted[0], seats->taken * (1 - seats->turned));
}

void migration_layout_take(const StageMap *map, const Model *model, HostPlace *places)
{
    const MigrationModel *migration = &model->migration;
    HostPlace before[RING_HOSTS_MAX], now[RING_HOSTS_MAX];
    if (map->seats.form == MOVE_NONE) return;
    if (map->seats.lifts) {
        lift(map, places);
        return;
    }
    SimTime first = migration->nodes.items[0].since;
    SimTime last = migration->nodes.items[migration->nodes.count - 1].since;
    for (uint32_t i = 0; i < map->hosts; i++) now[i] = before[i] = places[i];
    seat_all(map, model, last, now);
    if (last > first) { /* somebody came later */
        seat_all(map, model, last - 1, before);
        for (uint32_t i = 0; i < map->hosts; i++) {
            mix(&before[i], &now[i], map->seats.joined);
            now[i] = before[i];
        }
    }
    for (uint32_t i = 0; i < map->hosts; i++) mix(&places[i], &now[i], map->seats.taken);
    if (map->seats.taken < 1 || map->seats.joined < 1) keep_apart(map, places);
}
