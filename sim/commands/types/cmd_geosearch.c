/* cmd_geosearch.c -- places near a place: GEOSEARCH, GEOSEARCHSTORE, and the older GEORADIUS with its kin
 * (redis-server 7.0: geo.c, georadiusGeneric). */
#include "sim/commands/types/cmd_zset.h"
#include "sim/store/types/geo_area.h"
#include "sim/store/types/geo_order.h"
#include "sim/store/number.h"
#include "sim/config/rule.h"

typedef enum Centre { CENTRE_NONE, CENTRE_MEMBER, CENTRE_PLACE } Centre;

typedef struct Search {
    const Key *key; /* NULL: there is none, and the options are read for their errors */
    GeoArea area;
    Centre centre;
    bool has_size, is_searching; /* GEOSEARCH: centre and size are options */
    bool with_distance, with_hash, with_place;
    bool any, stores_distance;
    const Slice *store; /* the key for the result; NULL: a reply */
    GeoOrder order;
    int64_t count; /* 0: all */
} Search;

/* --- centre and size --- */

static bool read_number(Cmd *cmd, uint32_t arg, const char *name, double *value)
{
    if (number_read_argument(cmd->argv[arg], value, cmd->rules)) return true;
    reply_error(cmd->reply, "ERR need numeric %s", name);
    return false;
}

/* "200 km" */
static bool read_radius(Cmd *cmd, uint32_t arg, Search *search)
{
    search->has_size = true;
    if (!read_number(cmd, arg, "radius", &search->area.radius)) return false;
    if (search->area.radius >= 0) return geo_read_unit(cmd, cmd->argv[arg + 1], &search->area.unit);
    reply_error(cmd->reply, "ERR radius cannot be negative");
    return false;
}

/* "400 200 km" */
static bool read_box(Cmd *cmd, uint32_t arg, Search *search)
{
    GeoArea *area = &search->area;
    search->has_size = area->is_box = true;
    if (!read_number(cmd, arg, "width", &area->width) ||
        !read_number(cmd, arg + 1, "height", &area->height))
        return false;
    if (area->width >= 0 && area->height >= 0)
        return geo_read_unit(cmd, cmd->argv[arg + 2], &area->unit);
    reply_error(cmd->reply, "ERR height or width cannot be negative");
    return false;
}

static bool read_member(Cmd *cmd, uint32_t arg, Search *search)
{
    search->centre = CENTRE_MEMBER;
    if (!search->key || geo_find_place(search->key, cmd->argv[arg], &search->area.centre))
        return true;
    Slice member = cmd->argv[arg];
    if (rule_on(cmd->rules, RULE_REPLIES_OF_VALKEY))
        reply_error(cmd->reply, "ERR member %.*s does not exist", (int)member.size, member.chars);
    else reply_error(cmd->reply, "ERR could not decode requested zset member");
    return false;
}

static bool read_place(Cmd *cmd, uint32_t arg, Search *search)
{
    search->centre = CENTRE_PLACE;
    return geo_read_place(cmd, arg, &search->area.centre);
}

/* --- options --- */

typedef enum Taken { TAKEN_NOT, TAKEN, TAKEN_ERROR } Taken; /* an error is replied */

/* A word that stands alone. */
static bool take_flag(Slice word, Search *search)
{
    if (slice_is(word, "withdist")) search->with_distance = true;
    else if (slice_is(word, "withhash")) search->with_hash = true;
    else if (slice_is(word, "withcoord")) search->with_place = true;
    else if (slice_is(word, "any")) search->any = true;
    else if (slice_is(word, "asc")) search->order = GEO_NEAREST_FIRST;
    else if (slice_is(word, "desc")) search->order = GEO_FARTHEST_FIRST;
    else if (slice_is(word, "storedist") && search->is_searching && search->store)
        search->stores_distance = true;
    else return false;
    return true;
}

static bool read_result_count(Cmd *cmd, uint32_t arg, Search *search)
{
    if (!cmd_integer(cmd, arg, &search->count)) return false;
    if (search->count > 0) return true;
    reply_error(cmd->reply, "ERR COUNT must be > 0");
    return false;
}

/* A word with others behind it, `rest` at most; *i moves to the last of them. */
static Taken take_option(Cmd *cmd, uint32_t *i, Search *search)
{
    Slice word = cmd->argv[*i];
    uint32_t first = *i + 1, rest = cmd->argc - first, used;
    bool fine = true, stores = cmd->row->flags & CF_WRITE && !search->is_searching;
    if (slice_is(word, "count") && rest >= 1) {
        used = 1;
        fine = read_result_count(cmd, first, search);
    } else if (stores && rest >= 1 && (slice_is(word, "store") || slice_is(word, "storedist"))) {
        used = 1;
        search->store = &cmd->argv[first];
        search->stores_distance = slice_is(word, "storedist");
    } else if (!search->is_searching) {
        return TAKEN_NOT;
    } else if (slice_is(word, "frommember") && rest >= 1 && search->centre != CENTRE_PLACE) {
        used = 1;
        fine = read_member(cmd, first, search);
    } else if (slice_is(word, "fromlonlat") && rest >= 2 && search->centre != CENTRE_MEMBER) {
        used = 2;
        fine = read_place(cmd, first, search);
    } else if (slice_is(word, "byradius") && rest >= 2 && !search->area.is_box) {
        used = 2;
        fine = read_radius(cmd, first, search);
    } else if (slice_is(word, "bybox") && rest >= 3 && (search->area.is_box || !search->has_size)) {
        used = 3;
        fine = read_box(cmd, first, search);
    } else return TAKEN_NOT;
    *i += used;
    return fine ? TAKEN : TAKEN_ERROR;
}

/* What can only be judged after all options; false after an error reply. */
static bool check_options(Cmd *cmd, const Search *search)
{
    Slice name = cmd->argv[0];
    const char *shapes = rule_on(cmd->rules, RULE_REPLIES_OF_VALKEY)
                             ? "BYRADIUS, BYBOX and BYPOLYGON"
                             : "BYRADIUS and BYBOX";
    if (search->store && (search->with_distance || search->with_hash || search->with_place))
        reply_error(cmd->reply,
                    "ERR %s is not compatible with WITHDIST, WITHHASH and WITHCOORD options",
                    search->is_searching ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS");
    else if (search->is_searching && search->centre == CENTRE_NONE)
        reply_error(cmd->reply,
                    "ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for %.*s",
                    (int)name.size, name.chars);
    else if (search->is_searching && !search->has_size)
        reply_error(cmd->reply, "ERR exactly one of %s can be specified for %.*s", shapes,
                    (int)name.size, name.chars);
    else if (search->any && search->count == 0)
        reply_error(cmd->reply, "ERR the ANY argument requires COUNT argument");
    else return true;
    return false;
}

static bool read_options(Cmd *cmd, uint32_t first, Search *search)
{
    for (uint32_t i = first; i < cmd->argc; i++) {
        if (take_flag(cmd->argv[i], search)) continue;
        Taken taken = take_option(cmd, &i, search);
        if (taken == TAKEN_NOT) cmd_reply_syntax(cmd);
        if (taken != TAKEN) return false;
    }
    return check_options(cmd, search);
}

/* --- the search --- */

/* Stops at `limit` places; 0: at none. */
static void search_range(Cmd *cmd, const Search *search, GeoRange range, int64_t limit,
                         GeoFinds *finds)
{
    const Zset *zset = search->key->value.u.zset;
    uint32_t first = zset_lower(zset, range.low, true), i = first;
    for (; i < zset_count(zset) && (limit == 0 || finds->count < limit); i++) {
        ZsetItem item = zset_at(zset, i);
        GeoFind find = {.score = item.score, .member = item.member};
        if (item.score >= range.high) break;
        find.place = geohash_place(item.score);
        if (geo_area_has(&search->area, find.place, &find.metres))
            array_push(cmd->mem, finds, find);
    }
    /* For a box it is also measured how far east or west a place lies. */
    work_add(cmd_work(cmd), WORK_DISTANCE, (search->area.is_box ? 2 : 1) * (i - first));
}

static void search_places(Cmd *cmd, const Search *search, GeoFinds *finds)
{
    GeoRange ranges[GEO_RANGES_MAX];
    int64_t limit = search->any ? search->count : 0;
    uint32_t count = geo_area_ranges(&search->area, ranges);
    for (uint32_t i = 0; i < count && (limit == 0 || finds->count < limit); i++)
        search_range(cmd, search, ranges[i], limit, finds);
    GeoOrder order = search->order;
    if (order == GEO_AS_FOUND && search->count > 0 && !search->any) order = GEO_NEAREST_FIRST;
    uint32_t wanted = finds->count;
    if (search->count > 0 && search->count < wanted) wanted = (uint32_t)search->count;
    if (order != GEO_AS_FOUND) {
        work_sort(cmd_work(cmd), finds->count);
        geo_order(finds, order, wanted);
    }
    finds->count = wanted;
}

/* --- the result --- */

static void reply_find(Cmd *cmd, const Search *search, const GeoFind *find)
{
    uint32_t parts = 1u + search->with_distance + search->with_hash + search->with_place;
    if (parts > 1) reply_array(cmd->reply, parts);
    reply_bulk(cmd->reply, find->member);
    if (search->with_distance) geo_reply_distance(cmd, find->metres / search->area.unit);
    if (search->with_hash) reply_integer(cmd->reply, (int64_t)find->score);
    if (search->with_place) geo_reply_place(cmd, find->place);
}

static void store_finds(Cmd *cmd, const Search *search, const GeoFinds *finds)
{
    Value result = value_create(cmd->mem, VALUE_ZSET);
    for (uint32_t i = 0; i < finds->count; i++) {
        const GeoFind *find = &finds->items[i];
        double score = search->stores_distance ? find->metres / search->area.unit : find->score;
        zset_put(result.u.zset, find->member, score, cmd->mem);
    }
    cmd_store_ordered(cmd, *search->store, result);
    reply_integer(cmd->reply, finds->count);
}

static void answer(Cmd *cmd, const Search *search)
{
    GeoFinds finds = {0};
    if (search->key) search_places(cmd, search, &finds);
    if (search->store) {
        store_finds(cmd, search, &finds);
    } else {
        reply_array(cmd->reply, finds.count);
        for (uint32_t i = 0; i < finds.count; i++) reply_find(cmd, search, &finds.items[i]);
    }
    array_deinit(cmd->mem, &finds);
}

/* --- commands --- */

static bool find_source(Cmd *cmd, Slice name, Search *search)
{
    bool wrong;
    cmd->looks_up = true;
    search->key = zset_find_key(cmd, name, &wrong);
    return !wrong;
}

/* "key longitude latitude radius unit" */
void cmd_georadius(Cmd *cmd)
{
    Search search = {0};
    if (find_source(cmd, cmd->argv[1], &search) && read_place(cmd, 2, &search) &&
        read_radius(cmd, 4, &search) && read_options(cmd, 6, &search))
        answer(cmd, &search);
}

/* "key member radius unit"; the radius of a key that does not exist is not looked at. */
void cmd_georadiusbymember(Cmd *cmd)
{
    Search search = {0};
    if (find_source(cmd, cmd->argv[1], &search) && read_member(cmd, 2, &search) &&
        (!search.key || read_radius(cmd, 3, &search)) && read_options(cmd, 5, &search))
        answer(cmd, &search);
}

void cmd_geosearch(Cmd *cmd)
{
    Search search = {.is_searching = true};
    if (find_source(cmd, cmd->argv[1], &search) && read_options(cmd, 2, &search))
        answer(cmd, &search);
}

void cmd_geosearchstore(Cmd *cmd)
{
    Search search = {.is_searching = true, .store = &cmd->argv[1]};
    if (find_source(cmd, cmd->argv[2], &search) && read_options(cmd, 3, &search))
        answer(cmd, &search);
}
