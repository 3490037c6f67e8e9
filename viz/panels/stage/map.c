/* map.c -- the form of the stage, its room, and the zones and columns of many nodes. */
#include "viz/panels/stage/stage.h"

#include "viz/panels/pictures/pictures.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define STAGE_FLAT     260.0f /* one of two stages, too low for clients */
#define ELECTION_WIDTH 880.0f /* of the figure's area; its meters do not fit into less */
#define CUT_FLASH_MS   150.0f
#define CUT_DRIFT_MS   400.0f

/* ---- zones ---- */

static uint16_t zone_index(StageMap *map, const char *name)
{
    for (uint32_t i = 0; i < map->zone_count; i++) {
        if (strcmp(map->zone_names[i], name) == 0) return (uint16_t)i;
    }
    if (map->zone_count == ZONES_MAX) return ZONES_MAX;
    map->zone_names[map->zone_count] = name;
    return (uint16_t)map->zone_count++;
}

static void find_zones(StageMap *map, const Model *model)
{
    bool too_many = false;
    for (uint32_t i = 0; i < map->hosts; i++) {
        map->zone_of[i] = 0;
        if (stage_is_seatless(map, i)) continue;
        uint16_t zone = zone_index(map, model->state.hosts.items[i].zone);
        too_many = too_many || zone == ZONES_MAX;
        map->zone_of[i] = zone;
    }
    map->has_zones = map->zone_count > 1 || (map->zone_count == 1 && map->zone_names[0][0] != '\0');
    if (map->has_zones && !too_many) return;
    map->has_zones = false;
    map->zone_count = 1;
    map->zone_names[0] = "";
    memset(map->zone_of, 0, map->hosts * sizeof(map->zone_of[0]));
}

static uint16_t island_of(const Model *model, uint32_t host)
{
    return host < model->hosts.count ? model->hosts.items[host].island : 0;
}

/* Do all zones lie whole on one island each, and neighbours of one island side by side? */
static void match_islands(StageMap *map, const Model *model)
{
    bool seen[ZONES_MAX] = {false};
    map->zones_are_islands = map->has_zones;
    for (uint32_t i = 0; i < map->hosts; i++) {
        uint16_t zone = map->zone_of[i], island = island_of(model, i);
        if (stage_is_seatless(map, i)) continue;
        if (!seen[zone]) map->zone_island[zone] = island;
        else if (map->zone_island[zone] != island) map->zones_are_islands = false;
        seen[zone] = true;
    }
    for (uint32_t a = 0; a < map->zone_count; a++) {
        for (uint32_t b = a + 2; b < map->zone_count; b++) {
            bool parted = map->zone_island[a] == map->zone_island[b] &&
                          map->zone_island[b - 1] != map->zone_island[b];
            if (parted) map->zones_are_islands = false;
        }
    }
}

/* ---- the cut in time ---- */

uint32_t stage_islands_count(const Model *model)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->islands.count; i++) count += model->islands.items[i].hosts > 0;
    return count;
}

/* 0 at the cut, 1 when the islands have drifted apart: flash, then out-cubic, in wall time as far
 * as speed tells it. */
static float drift_now(const Model *model, const UiState *ui)
{
    if (stage_islands_count(model) < 2) return 0;
    SimTime since = model_cut_since(model);
    if (since == SIM_TIME_NEVER || since > model->time) return 1;
    float speed = ui->speed_permille > 0 ? (float)ui->speed_permille / 1000.0f : 1;
    float wall_ms = (float)(model->time - since) / 1e6f / speed;
    float part = (wall_ms - CUT_FLASH_MS) / CUT_DRIFT_MS;
    if (part <= 0) return 0;
    if (part >= 1) return 1;
    return 1 - (1 - part) * (1 - part) * (1 - part);
}

/* ---- seats ---- */

/* How many primaries so many nodes will probably have, before anybody owns a slot. */
static uint32_t guess_columns(const StageMap *map)
{
    uint32_t hosts = map->nodes, zones = map->zone_count;
    if (zones > 1 && hosts % zones == 0 && hosts / zones >= 3) return hosts / zones;
    if (hosts >= 6 && hosts % 2 == 0) return hosts / 2;
    if (hosts >= 9 && hosts % 3 == 0) return hosts / 3;
    return hosts;
}

static bool is_founder(const Model *model, uint32_t host, uint16_t shard)
{
    NodeId founder = model->shards.items[shard].founder;
    return founder < model->state.nodes.count && model->state.nodes.items[founder].host == host;
}

/* Seats of those whose shard is known: the founder first, the others by number. */
static uint32_t seat_known(StageMap *map, const Model *model, uint16_t *next)
{
    uint32_t known = 0;
    for (uint32_t i = 0; i < map->hosts; i++) {
        uint16_t shard = model_shard_of(model, i);
        if (shard == SHARD_NONE || shard >= model->shards.count) continue;
        known++;
        map->column[i] = shard;
        map->row[i] = is_founder(model, i, shard) ? 0 : next[shard]++;
    }
    return known;
}

/* The others get the seats that the usual way of creating a cluster would give them (protocol.md
 * §9.11: first the primaries, then the replicas, the first of them behind the last primary), so
 * that nothing moves when they are given their part. */
static void seat_others(StageMap *map, const Model *model, uint16_t *next)
{
    uint32_t columns = map->columns;
    uint32_t depth = (map->nodes - columns + columns - 1) / columns, node = 0;
    for (uint32_t i = 0; i < map->hosts; i++) {
        uint16_t shard = model_shard_of(model, i);
        if (stage_is_seatless(map, i)) continue;
        uint32_t n = node++;
        if (shard != SHARD_NONE && shard < model->shards.count) continue;
        if (n < columns && n >= model->shards.count) {
            map->column[i] = (uint16_t)n;
            map->row[i] = 0;
            continue;
        }
        uint32_t all = depth > 0 ? depth * columns : columns;
        uint32_t turn = (n + all * 2 - columns - 1) % all;
        uint32_t column = depth > 0 ? turn / depth : turn;
        map->column[i] = (uint16_t)column;
        map->row[i] = next[column]++;
    }
}

static void find_seats(StageMap *map, const Model *model)
{
    static const uint32_t known_of_four =
        3; /* when so many of four are known, nothing is guessed */
    uint16_t next[HOSTS_MAX];
    for (uint32_t i = 0; i < HOSTS_MAX; i++) next[i] = 1;
    uint32_t known = seat_known(map, model, next);
    map->seats_known = model->shards.count > 0 && known * 4 >= map->nodes * known_of_four;
    uint32_t guess = guess_columns(map);
    map->columns = model->shards.count;
    if (!map->seats_known && guess > map->columns) map->columns = guess;
    if (map->columns > map->nodes) map->columns = map->nodes;
    if (map->columns < model->shards.count) map->columns = model->shards.count;
    if (map->columns == 0) map->columns = 1;
    if (map->nodes >= map->columns) seat_others(map, model, next);
    map->rows = 1;
    for (uint32_t i = 0; i < map->hosts; i++) {
        if (stage_is_seatless(map, i)) map->column[i] = map->row[i] = 0;
        if (map->row[i] + 1u > map->rows) map->rows = map->row[i] + 1u;
    }
}

/* ---- all ---- */

static void count_hosts(StageMap *map, const Model *model)
{
    map->hosts = model->state.hosts.count;
    if (map->hosts > HOSTS_MAX) map->hosts = HOSTS_MAX;
    map->clients = 0;
    while (map->hosts > 0 && model->state.hosts.items[map->hosts - 1].status == PROCESS_NEVER) {
        map->hosts--;
        map->clients++;
    }
    /* Clients have no seat among the nodes. */
    memset(map->seatless, 0, sizeof(map->seatless));
    map->nodes = map->hosts;
    for (uint32_t i = 0; i < map->hosts; i++) {
        if (model->state.hosts.items[i].status != PROCESS_NEVER) continue;
        bitset_add(map->seatless, i);
        map->nodes--;
    }
}

/* Takes the title, the legend and the row of clients off the stage. A figure draws simulated
 * clients itself. */
static void find_field(StageMap *map, const Model *model, const UiState *ui, Rect rect)
{
    bool is_figure = map->form == FORM_FIGURE;
    map->programs = real_count(ui, model->state.seq);
    if (map->programs > PROGRAMS_SHOWN) map->programs = PROGRAMS_SHOWN;
    uint32_t machines = is_figure ? 0 : map->clients + map->hosts - map->nodes;
    uint32_t clients = machines + map->programs;
    map->is_low = rect.h < STAGE_LOW;
    map->steps.procedure = procedure_shown(model, ui);
    map->steps.hides_clients =
        (map->steps.procedure && !is_figure) || (ui->beside && rect.h < STAGE_FLAT);
    float edge = is_figure ? 0 : 8;
    float top = map->is_low ? edge : TITLE_HEIGHT, foot = map->is_low ? edge : LEGEND_HEIGHT;
    /* Where real clients can come, or will have come, nodes need not move for the first one. */
    bool has_row = clients > 0 || ui->is_served || real_pairs(ui) > 0;
    if (has_row && !map->steps.hides_clients) foot += map->is_low ? CLIENT_ROW_LOW : CLIENT_ROW;
    map->field =
        (Rect){rect.x + 24, rect.y + top, fmaxf(1, rect.w - 32), fmaxf(1, rect.h - top - foot)};
    float pitch = map->field.w / (float)(clients > 0 ? clients : 1);
    float widest = machines > 0 ? CLIENT_PITCH : PROGRAM_PITCH;
    map->client_pitch = fminf(widest, fmaxf(CLIENT_PITCH_LEAST, pitch));
    stage_steps_divide(map, model, ui, rect);
}

void stage_map(StageMap *map, const Model *model, const UiState *ui, Rect rect)
{
    const Model *own = model;
    map->figure = stage_choose_figure(model, ui);
    if (ui->beside) model = ui->beside;
    count_hosts(map, model);
    map->form = map->figure.is_shown               ? FORM_FIGURE
                : map->hosts <= CAPSULES_HOSTS_MAX ? FORM_CAPSULES
                                                   : FORM_TILES;
    find_field(map, model, ui, picture_room(model, ui, rect));
    map->zone_count = 0;
    map->zones_are_islands = false;
    if (map->figure.kind == FIGURE_ELECTION && stage_fit(map, ui).area.w < ELECTION_WIDTH)
        map->figure.kind = FIGURE_CLUSTER;
    if (map->form == FORM_FIGURE) return;
    find_zones(map, model);
    match_islands(map, own);
    map->drift = ui->beside ? 0 : drift_now(model, ui);
    map->columns = map->rows = 1;
    if (map->form == FORM_CAPSULES) find_seats(map, model);
}

void stage_map_places(StageMap *map, HostPlace *places)
{
    if (map->form == FORM_CAPSULES) stage_place_capsules(map, places);
    else stage_place_tiles(map, places);
    for (uint32_t i = 0; i < map->hosts; i++)
        places[i] = stage_round_place(places[i].at, map->radius);
}
